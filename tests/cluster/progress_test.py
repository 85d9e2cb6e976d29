"""Three nodes make progress while the quorum is slow, also beside voters of version 1.2.0."""

import harness
import faults
import upgrade_test


class SlowQuorum(harness.ClusterTest):
    LANE = "idle"
    NODES = 3

    def test_failover(self) -> None:
        """bidding continues after the leader dies, although one survivor has a slow disk and the other a slow link"""
        auction = self.auction()
        leader, followers = self.leader(auction), self.followers(auction)
        load = self.load(auction, count=1, client=self.cluster.client(followers))
        faults.inject(followers[0], sync_delay=400)
        faults.inject(followers[1], delay=400)
        self.kill(leader)
        self.bids(load, 3, timeout=60)
        faults.heal(self.cluster)
        self.assert_nothing_lost(auction, load)

    def test_transfer(self) -> None:
        """an operator can transfer the leadership while both followers have slow disks"""
        auction = self.auction()
        followers = self.followers(auction)
        load = self.load(auction, count=1)
        for node in followers:
            faults.inject(node, sync_delay=300)
        self.bids(load, 6)  # The leader's time limit for a transfer depends on the syncs that it has measured.
        self.client.ask("cluster", "transfer-leader", auction, followers[0].name, "--timeout", "25s")
        self.bids(load, 2)
        self.assertIs(self.leader(auction), followers[0])
        faults.heal(self.cluster)
        self.assert_nothing_lost(auction, load)


class MixedVoters(upgrade_test.MixedClusterTest):
    LANE = "patient"

    def make_cluster(self) -> upgrade_test.MixedCluster:
        return upgrade_test.MixedCluster(self.directory, self.OPTIONS, upgrade_test.released.FORMAT_4)

    def test_each_leader_fails(self) -> None:
        """voters of this version and of 1.2.0 elect each other, and lose no bid"""
        for node in self.cluster.nodes[::2]:
            self.upgrade(node)
        auction = self.auction()
        load = self.load(auction)
        for node in self.cluster.nodes:
            self.client.ask("cluster", "transfer-leader", auction, node.name, "--timeout", "25s")
            self.kill(node)
            self.bids(load, 10)
            self.restart(node)
            self.cluster.wait_joined()
        self.assert_nothing_lost(auction, load)
