"""Decides whether `make bid` and `make sniff` open on a cluster other than build/cluster."""

import dataclasses
import os
import pathlib
import sys
from collections.abc import Sequence
from typing import NoReturn

import network_node
import sample_auction
from client import EXIT_NOT_FOUND, Client, ClientError
from local_cluster import ROOT, LocalCluster, programs_directory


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
            anonymous = own_cluster().client(prefix=["env", f"XDG_STATE_HOME={network_node.DIRECTORY / 'seller'}"])
            try:
                command.append(sample_auction.find_or_start_with(anonymous, sample_auction.LESSON_SECONDS))
            except ClientError as error:
                print(f"cluster: cannot start the sample auction: {error}", file=sys.stderr, flush=True)
        os.execve(command[0], command, environment)


def own_cluster() -> NetworkCluster:
    return NetworkCluster(network_node.client_options(), has_own_node=True)


def saved_choice() -> dict[str, str] | None:
    try:
        return dict(NetworkCluster([], has_own_node=False).client().ask("cluster", "use", "--show"))
    except ClientError as error:
        if error.code == EXIT_NOT_FOUND:
            return None
        raise


def network_cluster(directory: pathlib.Path) -> NetworkCluster | None:
    """Returns None for the local cluster in `directory`. The lab's shell, or any directory but build/cluster, always gets that."""
    if "GAVEL_LAB_AUCTION" in os.environ or directory.resolve() != (ROOT / "build/cluster").resolve():
        return None
    local = LocalCluster.load(directory)
    local_name = local.name if local and local.live() else None
    if (choice := saved_choice()) and choice["cluster"] != local_name:
        return NetworkCluster([], has_own_node=network_node.is_running() and choice["id"] == network_node.cluster_id())
    return own_cluster() if not local_name and network_node.is_running() else None
