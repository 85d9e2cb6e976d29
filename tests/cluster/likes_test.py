"""Likes under kills, cuts and restarts: each counts exactly once, on every node, whatever node took it."""

import json
import random
import subprocess
import time

import faults
from harness import ClusterTest
from load_process import LoadProcess
from local_cluster import LocalCluster
from patient_cluster import PATIENCE
from processes import plain_environment, wait_until


class Likes(ClusterTest):
    def setUp(self):
        super().setUp()
        self.thing = self.client.add_item("a lamp", "10.00", "0.50")
        self.client.ask("auction", "like", self.thing)
        self.liked = 1

    def likers(self, count, seconds, *options):
        load = LoadProcess(self.client, "likes", self.thing, "--likers", count, *options, "--timeout", 60, seconds=seconds)
        self.loads.append(load)
        wait_until("the first likes are counted", lambda: len(load.rows()) >= count, PATIENCE)
        return load

    def more_likes(self, commands, likers):
        """Waits for this many more responses. On a slow machine, the likers' time can run out first, and new ones take over."""
        def answered():
            if self.loads[-1].ended():
                self.assertEqual(self.loads[-1].process.exit_code(), 0, self.loads[-1].messages())
                self.likers(likers, 9)
            return sum(len(load.rows()) for load in self.loads)
        goal = answered() + commands
        wait_until("likes go on", lambda: answered() >= goal, 30)

    def add_up(self, load, timeout=PATIENCE):
        """Waits for the load's end: everything that it said was answered."""
        load.wait(timeout)
        rows = load.rows()
        self.assertTrue(all(row["acknowledged"] for row in rows), [row for row in rows if not row["acknowledged"]][:3])
        self.liked += sum(row["count"] for row in rows)
        self.say(f"{self.liked} likes acknowledged, in {len(rows)} commands, {max(row['sends'] for row in rows)} sends at most")
        return rows

    def count_on(self, node):
        rows = self.cluster.client([node]).try_ask("--timeout", 20, "auction", "likes", self.thing)
        rows = rows if isinstance(rows, list) else [rows] if rows else []
        return {row["thing"]: row["total"] for row in rows}.get(self.thing)

    def assert_exact(self):
        counts = {node.name: self.count_on(node) for node in self.cluster.live()}
        self.say(f"counted: {counts}")
        self.assertEqual(set(counts.values()), {self.liked})
        code, out, message = self.client.run("cluster", "verify", "likes")
        self.assertEqual(code, 0, out + message)

    def test_kills(self):
        """likes from all gateways count exactly once while leaders and followers of their group are killed in turn"""
        self.likers(12, 9)
        for round_ in range(4):
            dead = self.leader("likes") if round_ % 2 == 0 else random.choice(self.cluster.live())
            self.kill(dead)
            start = time.monotonic()
            self.more_likes(300, likers=12)
            self.say(f"300 more commands answered {time.monotonic() - start:.2f} s after the kill")
            self.restart(dead)
        for load in self.loads:
            self.add_up(load)
        self.assert_exact()

    def test_partition(self):
        """likes taken on both sides of a cut count exactly once when it is healed, those of the lesser side too"""
        self.likers(10, 8)
        leader = self.leader("likes")
        minority = [leader, next(node for node in self.cluster.nodes if node is not leader)]
        rest = [node for node in self.cluster.nodes if node not in minority]
        faults.partition(self.cluster, [minority, rest])
        self.say(f"{LocalCluster.named(minority)} and {LocalCluster.named(rest)} hear nothing of each other")
        others = self.cluster.client(rest)
        successor = others.wait_for_leader("likes", other_than=[node.name for node in minority])
        self.more_likes(101, likers=10)
        self.say(f"likes continue under {successor}")
        faults.heal(self.cluster)
        for load in self.loads:
            self.add_up(load)
        self.assert_exact()

    def test_all_die(self):
        """likes that were acknowledged are there after every node was killed at once and started again"""
        load = self.likers(6, 3)
        self.add_up(load)
        self.kill(*self.cluster.nodes)
        self.restart(*self.cluster.nodes)
        self.assert_exact()
        self.add_up(self.likers(3, 1))
        self.assert_exact()

    def test_a_hundred_thousand_a_second(self):
        """100,000 likes a second cost few entries, and who watches the count is told at most 20 times a second"""
        entries = self.committed()
        start = time.monotonic()
        with open(self.directory / "watcher", "w") as output:
            watcher = subprocess.Popen(self.client.command("-o", "jsonl", "auction", "likes", self.thing, "-f"), stdout=output,
                                       env=plain_environment())
        self.addCleanup(watcher.wait)
        self.addCleanup(watcher.kill)
        rows = self.add_up(self.likers(50, 5, "--rate", 2000))

        def heard():
            return [json.loads(line)["total"] for line in (self.directory / "watcher").read_text().splitlines()]
        wait_until("the watcher hears of the last like", lambda: heard()[-1:] == [self.liked], PATIENCE)
        heard, seconds = heard(), time.monotonic() - start
        liked = sum(row["count"] for row in rows)
        entries = self.committed() - entries
        self.say(f"{liked / 5:.0f} likes a second in {entries} entries; the watcher was told {len(heard)} times in {seconds:.1f} s")
        self.assertGreater(liked, 250_000)  # all of it on this machine: the figure is measured elsewhere
        self.assertLess(entries, liked / 100)
        self.assertEqual(heard, sorted(set(heard)))
        # Besides the count that it read, it may be told once more by each gateway that it came to (it is sent on twice at most).
        self.assertLessEqual(len(heard), 20 * seconds + 4)
        self.assert_exact()

    def committed(self):
        """Slots of the likes' group."""
        return max(row["commit"] for row in self.replica_statuses("likes", self.NODES).values())
