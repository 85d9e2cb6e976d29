"""Faults drawn at random, while auctions start and end: `make chaos`, in short. GAVEL_CHAOS_SEED chooses another run (it is
printed), GAVEL_CHAOS_SECONDS a longer one.
"""

import os

from chaos import OPTIONS, Chaos
from harness import ClusterTest
from patient_cluster import PATIENCE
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
    NODES = 4
    OPTIONS = (*OPTIONS[:OPTIONS.index("--replace-after")], "--replace-after", "600")  # A dead node stays a member.

    def test_slow_nodes_stay_slow(self) -> None:
        """a lasting slow disk and link outlast short faults and restarts, until chaos heals the cluster"""
        chaos = Chaos(self.cluster, SEED, self.say, lanes=0)
        chaos.slow_down_for_the_round()
        (disk, disk_fault), (_, link_fault) = chaos.slow.items()
        chaos.kill_all()
        chaos.victim = lambda: disk
        chaos.make_slow()
        chaos.put_right()
        for node, words in zip(chaos.slow, (f"disk {disk_fault['sync_delay']} ms slower", f"delayed by {link_fault['delay']} ms")):
            wait_until(f"{node.name} is slow again", lambda: node.log.read_text().count(words) >= 2, PATIENCE)
        self.assertEqual(disk.faults.sync_delay, disk_fault["sync_delay"])
        chaos.calm()
        self.assertFalse(any(node.faults for node in self.cluster.nodes))

    def test_no_false_alarm(self) -> None:
        """chaos expects no failover when it kills a leader while another of the four replicas is dead"""
        chaos = Chaos(self.cluster, SEED, self.say, lanes=0)
        self.addCleanup(chaos.trade.abandon)
        auction = self.auction()
        wait_until("the auction has all its voters", lambda: chaos.is_complete(auction), PATIENCE)
        self.kill(self.followers(auction)[0])
        chaos.some_group = lambda: ("a running sale", auction)
        chaos.time_failover = lambda *_: self.fail("chaos waits for a bid without a quorum")
        wait_until("the leader is killed", lambda: chaos.kill_leader() or chaos.wrong, PATIENCE)
