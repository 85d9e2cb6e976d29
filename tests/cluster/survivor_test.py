"""Two of three nodes are gone for good: what the third holds is read as it lies, and a cluster is founded from it."""

import hashlib
import pathlib
import shutil

from checks import compare
from cli import OperatorTest
from client import EXIT_NOT_FOUND, bid_of
from harness import ClusterTest
from patient_cluster import PATIENCE, PatientCluster
from processes import wait_until

EXIT_USAGE = 2


def digests(directory: pathlib.Path) -> dict[str, str]:
    """Of every file in it, by name."""
    return {str(path.relative_to(directory)): hashlib.sha256(path.read_bytes()).hexdigest()
            for path in sorted(directory.rglob("*")) if path.is_file()}


class Survivor(OperatorTest):
    LANE = "patient"
    NODES = 3
    OPTIONS = (*ClusterTest.OPTIONS, "--retain-closed", "1")

    def test_survivor(self) -> None:
        """the data of one node of three found a cluster with every acknowledged bid in it, once, and bidding goes on"""
        ended = self.client.start_with_bid(self.client.add_item("a vase"), 4, "11.00", "ann")
        auction = self.auction()
        load = self.load(auction)
        self.bids(load, 100)
        load.end()
        self.client.settled_replicas(auction, {node.name for node in self.cluster.nodes})
        survivor = self.followers(auction)[0]
        lost = [node for node in self.cluster.nodes if node is not survivor]
        wait_until(f"{ended} is archived", (survivor.data / "archive" / f"{ended}.gavel").exists, PATIENCE)
        refused = self.gavel("auction", "history", auction, "--data-dir", survivor.data, code=EXIT_USAGE)
        self.assertIn(f"process {survivor.process.pid}", refused)

        self.kill(*lost)
        for node in lost:
            shutil.rmtree(node.data)
        self.cluster.stop()
        before = digests(survivor.data)
        self.assertIn("bids that this node never received, they are missing",
                      self.gavel("auction", "history", auction, "--data-dir", survivor.data))
        history = self.client.ask("auction", "history", auction, "--data-dir", survivor.data)
        held = {"node": survivor.name, "applied": 0, "digest": "", "trouble": None, "bids": [bid_of(row) for row in history]}
        comparison = compare(load.answers(), [held], load.open_at_most())
        self.say(f"its data: {comparison}")
        self.assertTrue(comparison.clean, comparison.problems)
        self.assertEqual({row["verdict"] for row in self.client.ask("cluster", "verify", "--data-dir", survivor.data)}, {"holds"})
        self.assertEqual([bid["bidder"] for bid in self.client.ask("auction", "history", ended, "--data-dir", survivor.data)], ["ann"])
        self.gavel("auction", "history", "lot-99", "--data-dir", survivor.data, code=EXIT_NOT_FOUND)
        self.gavel("auction", "history", "--data-dir", lost[0].data, code=EXIT_NOT_FOUND)
        file = self.directory / "house.gavel"
        self.assertIn("UNSURE", self.gavel("cluster", "backup", "--data-dir", survivor.data, "--to", file))
        self.assertEqual(digests(survivor.data), before, "reading has changed nothing")

        founded = PatientCluster(self.directory / "founded", tied=True, options=self.OPTIONS)
        self.addCleanup(founded.kill_all)
        founded.start_from(file, 3)
        client = founded.client()
        client.wait_for_leader(auction)
        self.assertEqual(client.ask("auction", "history", auction), history)
        amount = f"{int(float(history[-1]['amount'].split()[0])) + 10}.00"
        code, _, message = client.run("bid", auction, amount, "--as", "eve")
        self.assertEqual(code, 0, message)
        client.wait_for_voters(auction, [node.name for node in founded.nodes])
        wait_until("all replicas have the bid", lambda: len(client.replicas(auction)) == 3 and all(
            [bid["bidder"] for bid in replica["bids"]][-1:] == ["eve"] for replica in client.replicas(auction)), PATIENCE, 0.1)
