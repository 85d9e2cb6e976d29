"""Networks that fall silent for a while between nodes, without any connection being closed: what a test of them does, and how
long it takes until bids count again. Needs root and nftables."""

from __future__ import annotations

import time
import unittest

from harness import ClusterTest
from local_cluster import LocalCluster, Node
from patient_cluster import PatientCluster
from switched import SUBNET, SwitchedCluster, may_make_namespaces

# From the network's return until a bid is accepted again.
RETURN_LIMIT = 2.0


class CutTest(ClusterTest):
    NODES = 3
    RECORDS = False  # its nodes live in networks of their own

    @classmethod
    def setUpClass(cls) -> None:
        if not may_make_namespaces():
            raise unittest.SkipTest("network namespaces need root and CAP_NET_ADMIN")

    def make_cluster(self) -> PatientCluster:
        cluster = SwitchedCluster(self.directory, tied=True, options=self.OPTIONS)
        self.addCleanup(cluster.remove_network)
        cluster.make_network(self.NODES)
        return cluster

    # -- who hears nothing of whom

    def all_apart(self) -> None:
        """No node hears another one; clients reach all of them."""
        for node in self.cluster.nodes:
            self.deaf(node)

    def deaf(self, node: Node) -> None:
        """It hears no other node, and all hear it."""
        others = [other for other in self.cluster.nodes if other is not node]
        self.cluster.drop(node, *[f"ip saddr {SUBNET}.{other.number}" for other in others])

    def mute(self, node: Node) -> None:
        """No other node hears it, and it hears all."""
        for other in self.cluster.nodes:
            if other is not node:
                self.cluster.drop(other, f"ip saddr {SUBNET}.{node.number}")

    def unpublished(self, node: Node) -> None:
        """Only what it publishes reaches nobody: that port is silent."""
        port = node.address("pub").rpartition(":")[2]
        for other in self.cluster.nodes:
            if other is not node:
                self.cluster.drop(other, f"ip saddr {SUBNET}.{node.number} tcp sport {port}")

    # -- what must come of it

    def silent_for(self, seconds: float, cut, *nodes: Node) -> float:
        """Cuts for so long while bidders go on; how long after the network's return a bid was accepted."""
        auction = self.auction()
        load = self.load(auction)
        cut(*nodes)
        self.say(f"{cut.__name__}({LocalCluster.named(nodes)}) for {seconds:g} s")
        time.sleep(seconds)
        self.cluster.let_pass(*self.cluster.nodes)
        returned, before = time.monotonic(), load.accepted()
        self.bids(load, 1)
        took = time.monotonic() - returned
        self.say(f"{load.accepted() - before} bids {took:.2f} s after the network's return")
        self.kill(self.leader(auction))  # a node that stayed deaf would be missed now
        self.bids(load, 30)
        self.assert_nothing_lost(auction, load)
        return took
