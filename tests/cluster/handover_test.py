"""A node with a higher uid joins, or returns: the lead is handed over to it after the hold-down, and no bidder notices."""

import time

from harness import DIRECTORY, ClusterTest

HOLD_DOWN = 300  # milliseconds
NOTICEABLE = 500  # milliseconds; what it is on a quiet machine, `measure --only handover` says


class HandOver(ClusterTest):
    OPTIONS = ("--hold-down", HOLD_DOWN)

    def assert_unnoticed(self, load, since):
        """From then on every bid was answered by the auction itself, at once."""
        answers = [answer for answer in load.answers() if answer["sent"] >= since]
        self.assertEqual([answer for answer in answers if not answer["acknowledged"]], [])
        worst = max((answer["acked"] - answer["sent"]) * 1000 for answer in answers)
        self.say(f"{len(answers)} bids meanwhile, all answered; the slowest after {worst:.0f} ms")
        self.assertLess(worst, NOTICEABLE)

    def test_directory(self):
        """a node with a higher uid joins and becomes idle node manager after the hold-down, and no bid is lost or refused"""
        auction = self.auction()
        load = self.load(auction)
        # A busy node ranks behind an idle one, whatever its uid: n1 is the only idle one.
        self.client.wait_for_leader(DIRECTORY, 15, other_than=["n2", "n3", "n4", "n5"])
        since = time.monotonic()
        added = self.cluster.add_node(["--priority", "60000"])
        self.cluster.wait_serving([added])
        started = time.monotonic()
        successor = self.client.wait_for_leader(DIRECTORY, 20, other_than=[f"n{i}" for i in range(1, 6)])
        self.say(f"{successor} is the idle node manager {time.monotonic() - started:.2f} s after it served")
        self.assertGreater(time.monotonic() - started, HOLD_DOWN / 1000)
        self.bids(load, 30)
        self.assert_unnoticed(load, since)
        self.assert_nothing_lost(auction, load)

    def test_auction(self):
        """the highest member returns and becomes active auctioneer after the hold-down, and no bid is lost or refused"""
        auction = self.auction()
        highest = self.cluster.node("n5")
        self.client.wait_for_leader(auction, 15, other_than=["n2", "n3", "n4"])
        load = self.load(auction, client=self.cluster.client([self.cluster.node("n1")]))
        for _ in range(3):
            self.kill(highest)
            self.bids(load, 30)
            self.assertNotEqual(self.leader(auction).name, highest.name)
            since = time.monotonic()
            self.restart(highest)
            self.client.wait_for_leader(auction, other_than=["n2", "n3", "n4"])
            self.say(f"{highest.name} leads again {time.monotonic() - since:.2f} s after its start")
            self.bids(load, 30)
            self.assert_unnoticed(load, since)
        self.assert_nothing_lost(auction, load)
