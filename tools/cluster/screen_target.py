"""Decides whether `make bid` and `make sniff` open on a cluster other than build/cluster."""

import dataclasses
import os
import pathlib
import shlex
import sys
from collections.abc import Sequence
from typing import NoReturn

import network_node
import sample_auction
import saved_choice
from client import Client, ClientError
from local_cluster import ROOT, LocalCluster, programs_directory
from processes import Failure, wait_until

JOIN_SECONDS = 10


@dataclasses.dataclass
class NetworkCluster:
    options: list[str]  # None are needed for the saved choice.
    has_own_node: bool  # The running node of `make node` is a member.

    def client(self, prefix: Sequence[str] = ()) -> Client:
        client = Client(programs_directory() / "gavel", "", [], 0, prefix)
        client.options = self.options
        return client

    def open_bidding(self, bidder: str | None, environment: dict[str, str]) -> NoReturn:
        """A cluster that this checkout only visits may be a real house, so it gets no sample auction."""
        command = self.client().command("bid", "--screen", *(["--as", bidder] if bidder else []))
        if self.has_own_node:
            network_node.check_not_suspended()
            wait_until_joined()
            anonymous = own_cluster().client(prefix=["env", f"XDG_STATE_HOME={network_node.DIRECTORY / 'seller'}"])
            try:
                command.append(sample_auction.find_or_start_with(anonymous, sample_auction.LESSON_SECONDS))
            except ClientError as error:
                print(f"cluster: cannot start the sample auction: {error}", file=sys.stderr, flush=True)
        os.execve(command[0], command, environment)


def wait_until_joined() -> None:
    if network_node.cluster_id() is None:
        print("Your node has not joined a cluster yet. One machine must run `make node FIRST=1`. "
              "If one does, see the output of your `make node`.", file=sys.stderr, flush=True)
        wait_until("your node has joined", network_node.cluster_id, JOIN_SECONDS)


def own_cluster() -> NetworkCluster:
    return NetworkCluster(network_node.client_options(), has_own_node=True)


@dataclasses.dataclass
class Target:
    network: NetworkCluster | None = None  # None means the local cluster.
    note: str = ""  # Names the cluster that the user may have expected instead.
    needs_consent: bool = False  # The user has joined or named a cluster, so a new private one would be a surprise.

    def environment(self) -> dict[str, str]:
        return {"GAVEL_SCREEN_NOTE": self.note}

    def confirm_private_cluster(self) -> None:
        if not self.needs_consent:
            return
        print(f"{self.note}\nStart a private sample cluster instead? No other laptop sees its bids. [y/N] ", end="", flush=True)
        if sys.stdin.readline().strip().lower() not in ("y", "yes"):
            raise Failure("no cluster was started. Run `make node` in another terminal, "
                          "or bid without a node after `build/bin/gavel cluster use`")


def for_lab() -> Target:
    is_member = network_node.is_running() and network_node.cluster_id() is not None
    return Target(note="The lab does not use the cluster of `make node`." if is_member else "")


def choose(directory: pathlib.Path, cluster: str, join: str) -> Target:
    """`cluster` and `join` are settings of `make node`. They choose nothing here, but show that the user expects a shared cluster."""
    target = choose_by_state(directory)
    if target.network or not (cluster or join):
        return target
    local = LocalCluster.load(directory)
    nodes = [word for node in join.split(",") if node for word in ("--node", node)]
    use = shlex.join(["build/bin/gavel", "cluster", "use", *([cluster] if cluster else []), *nodes])
    return Target(note=f"Only `make node` reads CLUSTER= and JOIN=. To use that cluster, run `{use}`.",
                  needs_consent=not (local and local.live()))


def choose_by_state(directory: pathlib.Path) -> Target:
    """The lab's shell, or any directory but build/cluster, always gets the local cluster in `directory`."""
    if "GAVEL_LAB_AUCTION" in os.environ or directory.resolve() != (ROOT / "build/cluster").resolve():
        return Target()
    local = LocalCluster.load(directory)
    local = local if local and local.live() else None
    if choice := saved_choice.load():
        if local and choice["cluster"] == local.name:
            return Target()
        own_id = network_node.cluster_id() if network_node.is_running() else None
        if own_id not in (None, choice["id"]) and saved_choice.offer_to_forget(choice):
            return Target(own_cluster())
        return Target(NetworkCluster([], has_own_node=choice["id"] == own_id))
    node = f"Your node of cluster '{network_node.card().get('cluster', '?')}'"
    started, joined = network_node.start_time(), network_node.cluster_id() is not None
    if started is None:
        return Target(note=f"{node} is stopped. To use that cluster, run `make node`.", needs_consent=not local) if joined else Target()
    if not local:
        return Target(own_cluster())
    if not joined:
        return Target(note=f"{node} has not joined yet. See the output of `make node`.")
    if started > local.started:
        return Target(own_cluster(), "The sample cluster in build/cluster also runs. To stop it, run `make down`.")
    return Target(note=f"{node} also runs. To use that cluster, quit and run `make down`.")
