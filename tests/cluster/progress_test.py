"""Three nodes make progress while the quorum is slow."""

import harness
import faults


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
