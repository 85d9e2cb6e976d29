"""Follows the advice for groups that are silent, stalled or without a leader, until the cluster is healthy."""

from advice_nodes_test import NodeAdviceTest
from faults import heal, inject


class Groups(NodeAdviceTest):
    OPTIONS = ("--hold-down", "600000", "--replace-after", "600")

    def test_broken_network(self) -> None:
        """the advice for heartbeats_missing, no_leader and no_response leads to a healthy cluster"""
        auction = self.auction_with_bid()
        deaf = self.followers(auction)[0]
        inject(deaf, blocked=[self.leader(auction).number])
        self.assertIn("network", self.wait_for("heartbeats_missing", node=deaf.name)["what"])
        heal(self.cluster)
        self.assert_healthy()

        # Each node receives only from the next one, so all of them see a quorum, but none can collect its votes.
        nodes = list(self.cluster.nodes)
        for node, blocked in zip(nodes, nodes[1:] + nodes[:1]):
            inject(node, blocked=[blocked.number])
        self.assertIn("check the network", self.wait_for("no_leader", group=auction)["what"])
        heal(self.cluster)
        self.assert_healthy()

        self.kill(*nodes)
        self.wait_for("no_response", *nodes)
        self.restart(*nodes)
        self.assert_healthy()

    def test_stalled_group(self) -> None:
        """the advice for stalled leads to a healthy cluster"""
        auction = self.auction()
        load = self.load(auction, count=1)
        for node in self.cluster.nodes:
            inject(node, sync_delay=6000)
        self.assertIn("check the disks", self.wait_for("stalled", group=auction, finding="stalled")["what"])
        heal(self.cluster)
        self.assert_healthy()
        self.assert_nothing_lost(auction, load)

    def test_new_replica_is_cut_off(self) -> None:
        """the advice for replica_moving leads to a healthy cluster"""
        target, *others = self.cluster.nodes
        self.client.ask("cluster", "drain", target.name, "--no-wait")
        auction = self.auction()
        inject(target, blocked=[node.number for node in others])
        self.cluster.client(others).ask("cluster", "undrain", target.name)
        self.wait_for_advice("replica_moving", f"adding a replica on {target.name}", group=auction)
        heal(self.cluster)
        self.assert_healthy()
        self.client.settled_replicas(auction, {"n1", "n2", "n3"})
