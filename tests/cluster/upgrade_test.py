"""Released programs beside today's: a cluster is upgraded node by node while a sale goes on, and one node goes back."""

import json
import pathlib
import sys

from client import DIRECTORY, Client
from harness import NEWEST_LEVEL, ClusterTest
from load_process import LoadProcess
from local_cluster import Node
from patient_cluster import PATIENCE, PatientCluster
from processes import Process, wait_until
from rolling import restart

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "released"))

import released  # noqa: E402


class MixedCluster(PatientCluster):
    """Its nodes are of the released program, but for the upgraded ones. `client()` is today's, as elsewhere."""

    def __init__(self, directory: pathlib.Path, options: tuple[str, ...], samples: pathlib.Path = released.FORMAT_1):
        super().__init__(directory, tied=True, options=options)
        self.released = released.programs(directory / "released", samples)
        self.upgraded: set[str] = set()

    def program_of(self, node: Node) -> pathlib.Path:
        return (self.programs if node.name in self.upgraded else self.released) / "gavel-node"

    def released_client(self) -> Client:
        client = self.client()
        client.program = str(self.released / "gavel")
        return client


class MixedClusterTest(ClusterTest):
    """Three released nodes. What a test does between two steps is done by a cluster of both kinds."""

    NODES = 3
    cluster: MixedCluster

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS)

    def upgrade(self, node: Node) -> None:
        self.cluster.upgraded.add(node.name)
        restart(self.cluster, node, self.say, " (upgraded)")

    def go_back(self, node: Node) -> None:
        self.cluster.upgraded.remove(node.name)
        restart(self.cluster, node, self.say, " (back at the released program)")

    def lead(self, node: Node, *groups: str) -> None:
        for group in groups:
            self.client.ask("cluster", "transfer-leader", group, node.name)
        self.say(f"{node.name} leads {', '.join(groups)}")


class Upgrade(MixedClusterTest):
    LANE = "patient"

    def told(self) -> dict[str, object]:
        """What the cluster answers about what is settled."""
        return {" ".join(question): self.client.ask(*question)
                for question in (("items", "list"), ("likes", "settled"), ("history", "settled"), ("result", "settled"))}

    def watch(self, client: Client, auction: str) -> pathlib.Path:
        """Somebody watches the auction; the file of what they are told."""
        told = self.directory / "watcher"
        watcher = Process.start([str(word) for word in client.command("-o", "jsonl", "watch", auction, "-f", "--no-chat")], told,
                                tied=True)
        self.addCleanup(watcher.kill)
        return told

    def levels(self) -> set[int]:
        """The feature levels of all groups, as all their replicas have it."""
        return {row["level"] for row in self.client.status()["groups"]}

    @staticmethod
    def bids_told(told: pathlib.Path) -> list[tuple[int, int]]:
        whole = told.read_text().rpartition("\n")[0]
        events = [json.loads(line) for line in whole.splitlines() if line.startswith("{")]
        return [(event["session"], event["number"]) for event in events if event["event"] == "bid"]

    def test_node_by_node(self):
        """nodes are upgraded one by one under load, one goes back and is upgraded again, and nothing acknowledged is lost"""
        before = self.cluster.released_client()
        before.ask("items", "add", "A vase", "--start", "10.00", "--id", "settled")
        before.start_with_bid("settled", 4, "12.00", "ann")
        before.ask("like", "settled", "7")
        before.run("watch", "settled", "-f")  # until it is over
        auction = self.auction()
        told = self.told()
        watcher = self.watch(before, auction)
        likers = LoadProcess(before, "likers", auction, "--likers", 2, "--rate", 50, "--timeout", 30, seconds=10)
        self.loads.append(likers)
        load = self.load(auction, client=before)
        first, second, third = self.cluster.nodes

        self.upgrade(first)
        self.lead(first, auction, DIRECTORY)  # today's leader, released followers
        self.bids(load, 50)
        self.upgrade(second)
        later = self.load(auction, count=1, seed=2)
        self.lead(second, auction, DIRECTORY)
        self.bids(load, 50)
        self.go_back(second)  # on a log that today's program wrote
        self.lead(second, auction, DIRECTORY)
        self.bids(load, 50)
        self.upgrade(second)
        self.assertEqual(self.levels(), {1}, "as long as one node knows no more")
        findings = self.client.ask("health", "--wait", "25s", "--upgrading")["findings"]
        self.assertEqual([row["finding"] for row in findings], ["versions"])
        self.upgrade(third)
        wait_until("all groups take what the new programs can", lambda: self.levels() == {NEWEST_LEVEL}, PATIENCE)
        newest = self.load(auction, count=1, seed=3)  # under a session of its own, which only level 2 keeps
        self.bids(load, 50)
        self.bids(later, 5)

        self.assertEqual(released.lost(told, self.told()), [])
        held = [(bid["session"], bid["number"]) for bid in self.assert_nothing_lost(auction, load, later, newest)[0]["bids"]]
        wait_until("the watcher has heard of the last bid", lambda: held[-1] in self.bids_told(watcher), PATIENCE)
        self.assertEqual(self.bids_told(watcher), held, "each bid once, in order")
        likers.wait(PATIENCE)
        self.assertEqual([row for row in likers.rows() if not row["acknowledged"]], [])
        liked = sum(row["count"] for row in likers.rows())
        self.assertEqual(self.client.ask("likes", auction)["total"], liked)
        self.say(f"a watcher heard of all {len(held)} bids, and {liked} likes count")
