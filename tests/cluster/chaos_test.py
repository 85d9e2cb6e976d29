"""Faults drawn at random, while auctions start and end: `make chaos`, in short. GAVEL_CHAOS_SEED chooses another run (it is
printed), GAVEL_CHAOS_SECONDS a longer one.
"""

import os

from chaos import OPTIONS, Chaos
from harness import ClusterTest
from processes import wait_until

SEED = int(os.environ.get("GAVEL_CHAOS_SEED", "1"))
SECONDS = float(os.environ.get("GAVEL_CHAOS_SECONDS", "15"))


class RandomFaults(ClusterTest):
    LANE = "patient"
    OPTIONS = OPTIONS

    def test_random_faults(self):
        """random deaths, pauses, partitions, slow disks, drains and joins break no invariant in any of the auctions"""
        self.say(f"GAVEL_CHAOS_SEED={SEED} GAVEL_CHAOS_SECONDS={SECONDS:g}")
        chaos = Chaos(self.cluster, SEED, self.say)
        clean = chaos.run(SECONDS)
        self.corruption.expect(*chaos.corruption.expected)
        self.say(chaos.report())
        self.assertTrue(clean, chaos.account.violations)


class SecondFault(ClusterTest):
    LANE = "patient"
    NODES = 4  # No spare node can replace the dead one.
    OPTIONS = OPTIONS

    def test_no_false_alarm(self) -> None:
        """chaos expects no failover when it kills a leader while another of the four replicas is dead"""
        chaos = Chaos(self.cluster, SEED, self.say, lanes=0)
        self.addCleanup(chaos.trade.abandon)
        auction = self.auction()
        wait_until("the auction has all its voters", lambda: chaos.is_complete(auction), 15)
        self.kill(self.followers(auction)[0])
        chaos.some_group = lambda: ("a running sale", auction)
        chaos.time_failover = lambda *_: self.fail("chaos waits for a bid without a quorum")
        wait_until("the leader is killed", lambda: chaos.kill_leader() or chaos.wrong, 15)
