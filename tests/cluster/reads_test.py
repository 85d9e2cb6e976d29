"""Linearizable reads outside the log: what they cost, and what still needs a commit."""

import faults
from client import DIRECTORY, EXIT_NO_QUORUM, Client
from harness import ClusterTest
from local_cluster import LocalCluster, Node
from patient_cluster import PATIENCE
from processes import wait_until
from readers import ANSWER, CALL, read_bids
from tmux import Tmux
from web_user import fetch
from zmtp import Gateway, pack

# A read enters the log after an election timeout without a quorum, which a busy machine must not cause.
REPORT_LIMIT = 30  # Seconds. The failure must show while the disks still hang.
PATIENT_NODES = (*ClusterTest.OPTIONS, "--suspect", "2000")


def replicas(client: Client, group: str) -> list[dict]:
    return [row for row in client.status()["groups"] if row["group"] == group]


def last_index(client: Client, group: str) -> int:
    return max(row["last"] for row in replicas(client, group))


def read_through(cluster: LocalCluster, node: Node, group: int, times: int = 1) -> set[int | None]:
    with Gateway(node.address(), cluster.name, timeout=PATIENCE) as gateway:
        return {read_bids(gateway, group) for _ in range(times)}


class Reads(ClusterTest):
    LANE = "patient"
    OPTIONS = PATIENT_NODES

    def test_no_entries(self) -> None:
        """reads through voters and observers add no log entry under any policy, and gavel bid at a terminal adds two"""
        for policy in ("sequencer", "rotating", "raft"):
            auction = self.auction(policy, policy)
            group = replicas(self.client, auction)[0]["id"]
            self.client.ask("bid", auction, "11.00", "--as", "ann")
            for node in self.cluster.nodes:  # A new observer's first read uses the log.
                wait_until(f"{node.name} serves", lambda: read_through(self.cluster, node, group) == {1}, PATIENCE)
            before = replicas(self.client, auction)
            self.assertIn("observer", [row["role"] for row in before])
            for node in self.cluster.nodes:
                self.assertEqual(read_through(self.cluster, node, group, 20), {1})
            self.assertEqual(last_index(self.client, auction), max(row["last"] for row in before), policy)

        self.client.ask("sale", "add", "winter", "Winter sale")
        self.client.ask("lot", "add", "winter/1", "--title", "A vase", "--start", 100)
        self.client.ask("sale", "register", "winter", "--accept", "--as", "ann")
        self.client.ask("sale", "start", "winter", "--duration", "1h")
        wait_until("the lot is open", lambda: self.client.ask("lot", "show", "winter/1")["state"] == "open", PATIENCE)
        voter = next(row["node"] for row in replicas(self.client, "winter") if row["role"] == "follower")
        bidder = self.cluster.client([self.cluster.node(voter)])
        entries = last_index(self.client, "winter") + last_index(self.client, DIRECTORY)
        with Tmux(bidder.command("bid", "winter/1", 100, "--as", "ann"), {"XDG_STATE_HOME": str(self.directory / "ann")}) as terminal:
            self.assertEqual(terminal.wait_for_exit(), 0, terminal.text())
        self.assertEqual(last_index(self.client, "winter") + last_index(self.client, DIRECTORY), entries + 2)


class HangingDisks(ClusterTest):
    LANE = "idle"
    NODES = 3
    OPTIONS = PATIENT_NODES

    def test_health(self) -> None:
        """while all disks hang, reads succeed, but gavel health and /api/health fail"""
        auction = self.auction()
        self.client.ask("bid", auction, "11.00", "--as", "ann")
        site = self.start_web()

        def web_health() -> int:
            return fetch(f"{site}/api/health", PATIENCE).status
        wait_until("/api/health succeeds", lambda: web_health() == 200, PATIENCE, 0.2)
        self.client.ask("health", "--wait", "20s")
        for node in self.cluster.nodes:
            faults.inject(node, sync_delay=60000)
        for node in self.cluster.nodes:
            self.assertEqual(len(self.cluster.client([node]).ask("auction", "history", auction)), 1)
        # This comes first, because the entries of `gavel health` would stall any kind of read.
        wait_until("/api/health fails", lambda: web_health() == 503, REPORT_LIMIT, 0.5)
        code, output, _ = self.client.run("health", "--timeout", "1s", timeout=PATIENCE)
        self.assertEqual(code, EXIT_NO_QUORUM, output)


class ReadBeforeBid(ClusterTest):
    LANE = "idle"
    NODES = 1

    def test_watch(self) -> None:
        """a shell that starts to watch an auction shows a bid that follows its read in the same log entry"""
        open_session, command, mark, bid = 1, 2, 5, 152
        auction, node = self.auction(), self.cluster.node(1)
        group = replicas(self.client, auction)[0]["id"]
        other = self.enterContext(Gateway(node.address(), self.cluster.name, timeout=PATIENCE))
        session = other.ask(CALL, ANSWER, group, open_session, 0, 0, b"")[4]
        shell = self.enterContext(Tmux(self.client.command("--as", "ann", "--timeout", "30s", "shell"), columns=160))
        shell.wait_for("gavel>")
        # The shell reads the auction before it bids. That read waits for this mark, until the other bid takes it into the log.
        faults.inject(node, sync_delay=2000)
        other._send(CALL, [0, group, mark, 0, 0, b""])
        shell.type(f"bid {auction} 11\n")
        wait_until("the shell has sent its read", lambda: any(
            row["name"] == "ann" and (row["calls"] or auction in row["watches"]) for row in self.client.ask("cluster", "clients")),
                   PATIENCE)
        faults.heal(self.cluster)
        other.ask(CALL, ANSWER, group, command, session, 1, pack([bid, [b"ben", [4200, b"EUR"]]]))
        shell.wait_for(rf"  {auction}: .*42\.00")
