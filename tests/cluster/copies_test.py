"""Nodes on old copies of their data directories: rolled back, restored, or started twice. Whoever knows better says so before
the copy takes part, and nothing acknowledged is lost."""

import shutil
import time

from harness import ClusterTest
from local_cluster import Node
from patient_cluster import PATIENCE
from processes import wait_until


class Copies(ClusterTest):
    NODES = 3

    def copy(self, node: Node, to: str) -> Node:
        """Of the data of a node that is stopped, for one that is not started yet."""
        other = Node(self.cluster, self.cluster.nodes[-1].number + 1)
        shutil.copytree(node.data, other.data)
        self.cluster.nodes.append(other)
        self.say(f"{node.name}'s data directory is copied, {to}")
        return other

    def follows(self, node: Node, auction: str) -> None:
        wait_until(f"{node.name} follows",
                   lambda: self.client.members(auction).get(node.name, {}).get("leader", "none") != "none", PATIENCE)

    def store_evidence(self, restarted: Node, other: Node) -> None:
        """Waits until the other node's disk has a log entry from this run of the restarted node. Heartbeats are not stored."""
        self.cluster.client([restarted]).add_item("a clock")
        last = max(row["durable"] for row in self.client.ask("cluster", "members", "directory"))
        wait_until(f"{other.name} has stored log index {last}",
                   lambda: any(row["node"] == other.name and row["durable"] >= last
                               for row in self.client.ask("cluster", "members", "directory")),
                   PATIENCE)

    def is_kept_out(self, node: Node, *options: str) -> None:
        """Started on what it has, it ends, and says why."""
        self.cluster.launch(node, options)
        self.ends(node)

    def ends(self, node: Node) -> None:
        code = wait_until(f"{node.name} ends", lambda: not node.alive() and node.process.exit_code(), 30)
        self.say(f"{node.name} ends with exit code {code}: {node.log_tail(1)}")
        self.assertEqual(code, 1)
        self.assertIn("data is stale", node.log_tail(2))
        self.assertLess(node.log_tail(2).count("data is stale"), 2)

    def test_rolled_back(self) -> None:
        """a node that is rolled back to an older copy of its data stays out, and no acknowledged bid is lost"""
        auction = self.auction()
        away, rolled, witness = self.cluster.nodes
        self.kill(rolled)
        before = self.copy(rolled, "as a backup")
        self.restart(rolled)
        self.bids(self.load(auction, count=1), 1)
        self.follows(rolled, auction)
        self.store_evidence(rolled, away)
        self.kill(away)
        load = self.load(auction, seed=2)
        self.bids(load, 20)
        self.kill(rolled, witness)
        shutil.rmtree(rolled.data)
        before.data.rename(rolled.data)
        self.cluster.nodes.remove(before)
        self.say(f"{rolled.name} is rolled back")
        self.cluster.launch(away)
        self.cluster.launch(rolled)
        wait_until(f"{rolled.name} says that its data are older than what {away.name} knows",
                   lambda: "Start the nodes that have the newer data" in self.client.run("health", "--timeout", "1")[1], PATIENCE)
        self.restart(witness)
        self.ends(rolled)
        self.bids(load, 5)
        self.kill(away, witness)
        self.is_kept_out(rolled, "--if-damaged", "stop")
        self.restart(away, witness)
        former = rolled.uid
        self.restart(rolled)
        self.assertNotEqual(rolled.uid, former, "it joins as a new node")
        self.assert_nothing_lost(auction, *self.loads, replicas={away.name, witness.name})

    def test_started_twice(self) -> None:
        """of a data directory and its copy the one goes on that was started first, and the other stays out"""
        auction = self.auction()
        node = self.followers(auction)[0]
        self.kill(node)
        copy = self.copy(node, "and both are started")
        self.restart(node)
        self.follows(node, auction)
        self.is_kept_out(copy)
        self.assertTrue(node.alive())
        self.kill(node)
        shutil.rmtree(copy.data)
        shutil.copytree(node.data, copy.data)
        self.restart(copy)
        self.follows(copy, auction)
        self.is_kept_out(node)
        self.kill(copy)
        self.is_kept_out(node, "--if-damaged", "stop")
        load = self.load(auction)
        self.bids(load, 5)
        self.assert_nothing_lost(auction, load)

    def test_all_at_once(self) -> None:
        """a cluster that is restarted as a whole lets itself in, and so does a majority of it"""
        auction = self.auction()
        load = self.load(auction)
        for nodes in (self.cluster.nodes, self.cluster.nodes[1:]):
            self.kill(*self.cluster.live())
            begun = time.monotonic()
            self.restart(*nodes)
            self.bids(load, 5)
            self.say(f"served again after {time.monotonic() - begun:.2f} s")
        self.assert_nothing_lost(auction, load)


class PutBackWhole(ClusterTest):
    NODES = 3
    RECORDS = False  # the sniffer would hear two histories, and rightly object

    def put_back(self, auction: str, which: list[Node]) -> None:
        """The cluster goes on from copies of all nodes; then these are put back on theirs. All are down afterwards."""
        nodes = list(self.cluster.nodes)
        self.kill(*nodes)
        for node in which:
            shutil.copytree(node.data, self.directory / f"old-{node.name}")
        for amount in ("500", "600"):
            self.restart(*nodes)
            self.is_well()
            self.assertEqual(self.client.run("bid", auction, amount, "--as", f"lost-{amount}")[0], 0)
            self.kill(*nodes)
        for node in which:
            node.data.rename(self.directory / f"abandoned-{node.name}")
            (self.directory / f"old-{node.name}").rename(node.data)

    def is_well(self) -> None:
        self.assertEqual(self.client.run("health", "--wait", "20s")[0], 0)

    def joins_anew(self, node: Node, empty: bool = False) -> None:
        """At another address; its former uid is struck off."""
        former = node.uid
        if empty:
            shutil.rmtree(node.data)
        self.restart(node)
        self.assertNotEqual(node.uid, former)
        wait_until("the former one is removed", lambda: self.client.run("cluster", "remove", former, "--shrink")[0] == 0, PATIENCE)
        self.is_well()

    def test_abandoned_data(self) -> None:
        """after a whole cluster was put back, a node on its abandoned data ends, however often the others started since"""
        auction = self.auction()
        stray, *others = nodes = list(self.cluster.nodes)
        self.put_back(auction, nodes)
        for _ in range(4):
            self.kill(*self.cluster.live())
            self.restart(*nodes)
            self.is_well()
        self.kill(*nodes)
        self.restart(*others)
        load = self.load(auction)
        self.bids(load, 5)

        shutil.rmtree(stray.data)
        (self.directory / f"abandoned-{stray.name}").rename(stray.data)
        self.cluster.launch(stray)
        wait_until("a node ends", lambda: len(self.cluster.live()) < 3, PATIENCE)
        self.assertEqual(self.cluster.live(), others)
        self.assertIn("after this data was written", stray.log_tail(2))
        self.joins_anew(stray)
        self.bids(load, 5)
        self.assert_nothing_lost(auction, load)

    def test_left_out(self) -> None:
        """a node that was not put back with the others waits and says why, and they go on"""
        auction = self.auction()
        stray, *others = nodes = list(self.cluster.nodes)
        self.put_back(auction, others)
        self.restart(*others)
        load = self.load(auction)
        self.bids(load, 5)

        self.restart(stray)

        def both_say_it() -> bool:
            told = self.client.run("health", "--timeout", "1")[1]
            return "its data are newer" in told and "serves, though its data are stale" in told
        wait_until("both sides say how it is, or a node ends", lambda: len(self.cluster.live()) < 3 or both_say_it(), PATIENCE)
        self.assertEqual(self.cluster.live(), nodes)
        self.assertNotRegex(self.client.run("health", "--timeout", "1")[1], r"restart n\d", "a plain restart would not help")
        self.bids(load, 5)
        self.kill(stray)
        self.joins_anew(stray, empty=True)
        self.assert_nothing_lost(auction, load)
