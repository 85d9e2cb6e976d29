"""The local cluster and its client, adapted so that a busy machine cannot fail a test.

`make demo`, `make lab` and `make up` use the base classes, with the product's ports and timeouts.
"""

import functools
import pathlib
import sqlite3
from typing import Any

from client import Client
from local_cluster import LocalCluster, Node, programs_directory
from payment_service import PaymentService
from ports import PORTS, own_ports
from processes import Failure, run_program, wait_until

PATIENCE = 120  # Seconds, for every wait and request that claims no speed and expects no timeout.
COMMAND_LIMIT = 2 * PATIENCE  # A command gets the time to report that its request has timed out.
SLOW_HEARTBEATS = ("--heartbeat", "200", "--suspect", "1500")
NODE_PORTS = PORTS + 3  # A node accepts a second key on three more ports.
# These commands report on a cluster in any state. They wait for a stopped node or group until their timeout.
REPORTS = {"status", "health", "ring", "replicas", "nodes", "clients"}


@functools.cache
def is_quick_build(programs: pathlib.Path) -> bool:
    return b"+quick" in (programs / "gavel-node").read_bytes()


class PatientClient(Client):
    cluster: "PatientCluster"

    def run(self, *arguments: Any, timeout: float | None = None) -> tuple[int, str, str]:
        """To test the client's default timeout, pass a `timeout` for the process."""
        lists_auctions = ("auction", "list") in zip(arguments, arguments[1:])
        if timeout is None and not lists_auctions and (REPORTS | {"--timeout"}).isdisjoint(arguments):
            arguments = ("--timeout", PATIENCE, *arguments)
        return super().run(*arguments, timeout=timeout or COMMAND_LIMIT)

    def ask(self, *arguments: Any, timeout: float | None = None) -> Any:
        return super().ask(*arguments, timeout=timeout)

    def start_with_bid(self, item: str, seconds: int, amount: str, bidder: str) -> str:
        """Starts a short auction from the bidder's own process, so that the closing clock does not run while that connects."""
        done = run_program(self.command("--timeout", PATIENCE, "--as", bidder, "shell"), COMMAND_LIMIT,
                           f"auction start {item} --duration {seconds}s\nbid {item} {amount}\n")
        if "accepted" not in done.stdout:
            raise Failure(f"the first bid for {item} failed: {done.stdout}{done.stderr}")
        return item

    def status(self) -> dict[str, Any]:
        """Repeats the status until every listed node has responded, unless the test has stopped it or injected a fault."""
        timeout = 0.5

        def complete() -> Any:
            nonlocal timeout
            view = self.try_ask("--timeout", timeout, "status") or {"nodes": [], "groups": []}
            timeout = min(2 * timeout, 8)
            silent = self.silent_nodes(view["nodes"])
            setattr(complete, "problem", f"no response from {LocalCluster.named(silent)}")
            return not silent and view
        return wait_until("the running nodes report their status", complete, PATIENCE)

    def silent_nodes(self, rows: list[dict[str, Any]]) -> list[Node]:
        running = self.cluster.reachable()
        if not rows:
            return [node for node in running if node.address() in self.addresses]
        # Without the list of members, a row has only an address.
        return [node for node in running for row in rows if not row["answers"]
                if row["client_endpoint"] == f"tcp://{node.address()}" and (row["uid"] == node.uid or not row["node"])]

    def wait_for_leader(self, group: str, timeout: float = PATIENCE, other_than: Any = ()) -> str:
        return super().wait_for_leader(group, timeout, other_than)

    def wait_for_voters(self, group: str, names: Any, timeout: float = PATIENCE) -> None:
        super().wait_for_voters(group, names, timeout)

    def settled_replicas(self, auction: str, names: Any, timeout: float = PATIENCE) -> list[dict[str, Any]]:
        return super().settled_replicas(auction, names, timeout)


class PatientPayment(PaymentService):
    """A payment service that keeps its address, and outlives the cluster."""

    def __init__(self, directory: pathlib.Path) -> None:
        super().__init__(directory, f"127.0.0.1:{own_ports()}")

    def restart(self, *options: str, prefix: tuple[str, ...] = ()) -> None:
        """Kills the service if it runs, and starts it. The provider is the simulator, unless the options name one."""
        self.kill()
        provider = () if "--provider" in options else ("--provider", "simulator")
        self.start([*prefix, str(programs_directory() / "gavel-payment"), *provider, *options], True, PATIENCE)

    def journal(self) -> dict[str, str]:
        """The state of each charge, by its key."""
        with sqlite3.connect(f"file:{self.data}/payments.db?mode=ro", uri=True) as database:
            return dict(database.execute("SELECT key, state FROM charges"))


class PatientCluster(LocalCluster):
    CLIENT_TYPE = PatientClient

    def __init__(self, directory: pathlib.Path, name: str | None = None, beacon_port: int | None = None, **settings: Any) -> None:
        super().__init__(directory, name, beacon_port or own_ports(), **settings)
        self.ports: dict[str, int] = {}
        self.keeps_addresses = False  # Whether a node that has lost its data returns at its address.

    def use_slow_heartbeats(self) -> None:
        """Prevents unplanned elections among unoptimized nodes. Optimized nodes keep the product's defaults."""
        if is_quick_build(self.programs) and "--suspect" not in self.options:
            self.options += SLOW_HEARTBEATS

    def keygen(self, *arguments: object) -> None:
        """File names are relative to the cluster's directory."""
        done = run_program([self.programs / "gavel", "cluster", "keygen", *map(str, arguments)], COMMAND_LIMIT, cwd=self.directory)
        if done.returncode != 0:
            raise Failure(f"gavel cluster keygen failed: {done.stderr}")

    def require_key(self, name: str = "house.key") -> None:
        """Generates a cluster key for the nodes, and ops.key for the clients."""
        self.keygen(name, "--operator", "ops.key")
        self.options += ["--key", str(self.directory / name)]
        self.operators_key = self.directory / "ops.key"

    def reachable(self) -> list[Node]:
        return [node for node in self.live() if node.card() and not node.process.stopped() and not node.faults]

    def listen_address(self, node: Node) -> str:
        if self.host != "127.0.0.1":
            return self.host
        if node.name not in self.ports or not (self.keeps_addresses or node.address()):
            self.ports[node.name] = own_ports(NODE_PORTS)
        return f"{self.host}:{self.ports[node.name]}"

    def payment_address(self) -> str:
        return f"127.0.0.1:{own_ports()}"

    def wait_serving(self, nodes: list[Node], timeout: float = PATIENCE) -> None:
        super().wait_serving(nodes, timeout)

    def wait_joined(self, timeout: float = PATIENCE) -> None:
        """Also waits for the names in a cluster that has learners. Until a node has registered, the status shows its uid."""
        super().wait_joined(timeout)
        names = {node.name for node in self.live()}
        if len(names) > 7:
            wait_until("all nodes have registered", lambda: names <= {row["node"] for row in self.client().status()["nodes"]}, timeout)

    def client(self, nodes: list[Node] | None = None, prefix: Any = ()) -> PatientClient:
        client = super().client(nodes, prefix)
        client.cluster = self
        return client
