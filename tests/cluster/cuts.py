"""Networks that fall silent for a while between nodes, without any connection being closed: what a test of them does, and how
long it takes until bids count again. Needs root and nftables."""

from __future__ import annotations

import time

from local_cluster import LocalCluster, Node
from machines import SUBNET
from switched import SwitchedTest

# From the network's return until a bid is accepted again.
RETURN_LIMIT = 2.0


class CutTest(SwitchedTest):
    NODES = 3

    def drop(self, node: Node, *matches: str) -> None:
        """The node drops the incoming packets that match one of these nftables expressions. No connection is closed."""
        self.cluster.machines.filter(node.number, *(f"{match} drop" for match in matches))

    # -- who hears nothing of whom

    def all_apart(self) -> None:
        """No node hears another one; clients reach all of them."""
        for node in self.cluster.nodes:
            self.deaf(node)

    def deaf(self, node: Node) -> None:
        """It hears no other node, and all hear it."""
        others = [other for other in self.cluster.nodes if other is not node]
        self.drop(node, *[f"ip saddr {SUBNET}.{other.number}" for other in others])

    def mute(self, node: Node) -> None:
        """No other node hears it, and it hears all."""
        for other in self.cluster.nodes:
            if other is not node:
                self.drop(other, f"ip saddr {SUBNET}.{node.number}")

    def unpublished(self, node: Node) -> None:
        """Only what it publishes reaches nobody: that port is silent."""
        port = node.address("pub").rpartition(":")[2]
        for other in self.cluster.nodes:
            if other is not node:
                self.drop(other, f"ip saddr {SUBNET}.{node.number} tcp sport {port}")

    # -- what must come of it

    def silent_for(self, seconds: float, cut, *nodes: Node) -> float:
        """Cuts for so long while bidders go on; how long after the network's return a bid was accepted."""
        auction = self.auction()
        load = self.load(auction)
        cut(*nodes)
        self.say(f"{cut.__name__}({LocalCluster.named(nodes)}) for {seconds:g} s")
        time.sleep(seconds)
        for node in self.cluster.nodes:
            self.drop(node)
        returned, before = time.monotonic(), load.accepted()
        self.bids(load, 1)
        took = time.monotonic() - returned
        self.say(f"{load.accepted() - before} bids {took:.2f} s after the network's return")
        self.kill(self.leader(auction))  # a node that stayed deaf would be missed now
        self.bids(load, 30)
        self.assert_nothing_lost(auction, load)
        return took
