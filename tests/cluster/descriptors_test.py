"""More connections than a node may have files open: clients are told that it is full, and its disk and its peers have theirs."""

import contextlib

import procfs
from harness import ClusterTest
from patient_cluster import PATIENCE, PatientCluster
from processes import wait_until
from viewers import Viewers
from zmtp import Gateway, Peer

LIMIT = 384


class Descriptors(ClusterTest):
    LANE = "idle"
    NODES = 3
    RECORDS = False  # a sniffer is a client too

    def make_cluster(self) -> PatientCluster:
        return PatientCluster(self.directory, tied=True, options=self.OPTIONS,
                              prefix=lambda node: ["prlimit", f"--nofile={LIMIT // 2}:{LIMIT}"])

    def room(self) -> int:
        return sum(self.node_status(node)["room"] for node in self.cluster.nodes)

    def open_files(self) -> dict[str, int]:
        return {node.name: len(procfs.open_files(node.process.pid)) for node in self.cluster.nodes}

    def strangers(self, address: str) -> int:
        """Connections that are well made and say nothing, until the node lets no more in."""
        count = 0
        with contextlib.suppress(OSError):
            while True:
                self.addCleanup(Peer(address, timeout=0.5).close)
                count += 1
        return count

    def test_crowd(self) -> None:
        """a crowd beyond a node's descriptors hears that all nodes are full, strangers wait outside, and bids go on"""
        auction = self.auction()
        load = self.load(auction)
        room = self.room()
        self.say(f"with {LIMIT} files a node there is room for {room} clients")
        self.assertIn("ulimit", self.cluster.nodes[0].log.read_text())
        viewers = Viewers(self.cluster.name)
        self.addCleanup(viewers.close)
        addresses = [node.address() for node in self.cluster.nodes]
        for number in range(room + 9):
            viewers.come(addresses[number % self.NODES])
        refused = wait_until("somebody is refused", lambda: [one.refused for one in viewers.all if one.refused], PATIENCE)
        self.assertIn("Busy, all nodes full", refused[0])
        self.bids(load, 20)
        self.say(f"{sum(map(self.strangers, addresses))} strangers got in; files open: {self.open_files()}")
        self.assertLess(max(self.open_files().values()), LIMIT - 16)
        self.bids(load, 20)
        viewers.close()
        self.assertEqual(wait_until("there is room again", lambda: self.client.try_ask("cluster", "nodes"), PATIENCE)[0]["state"], "up")
        self.assert_nothing_lost(auction, load)

    def test_silent(self) -> None:
        """whoever connects and says nothing makes room for those who wait"""
        node = self.cluster.nodes[0]

        def is_full() -> bool:  # A node that stalls for a moment also lets no stranger in.
            self.say(f"{self.strangers(node.address())} strangers got in")
            return "[connection_limit]" in node.log.read_text()
        wait_until("the node has reached its limit", is_full, PATIENCE)

        def served() -> bool:
            with contextlib.suppress(OSError), Gateway(node.address(), self.cluster.name, timeout=2):
                return True
            return False
        self.assertFalse(served(), "the strangers are in the way")
        wait_until("a client is served", served, 30)
