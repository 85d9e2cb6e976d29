"""Faults that a node overcomes without an operator, or whose cause `gavel health` names."""

import fcntl
import os
import resource

from advice_nodes_test import NodeAdviceTest
from faults import inject
from patient_cluster import PATIENCE
from processes import wait_until


class LoneNode(NodeAdviceTest):
    NODES = 1

    def test_disk_error_passes(self) -> None:
        """the only node resumes by itself after a disk error, even if its first restart fails, and keeps its bids"""
        auction, node = self.auction_with_bid(), self.cluster.node(1)
        uid = node.uid
        limits = resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE)
        resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (1, limits[1]))
        self.wait_for("disk_failed")
        error = self.client.run("--timeout", 2, "bid", auction, "5.00", "--as", "eve")[2]
        self.assertIn("the disk of n1 has failed", error)
        self.assertNotIn("start", error)

        obstacle = node.data / "life.part"  # A start must write this file.
        obstacle.mkdir()
        resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, limits)
        wait_until("the first restart fails", lambda: self.logs(node, "the restart has failed"), PATIENCE)
        obstacle.rmdir()
        self.assert_healthy()
        self.client.ask("bid", auction, "12.00", "--as", "ben")
        self.assertEqual((node.uid, self.bidders_of(auction)), (uid, ["ann", "ben"]))

    def test_unread_log(self) -> None:
        """a supervised node accepts bids and stops on request while nothing reads its stderr, and its last line arrives"""
        node, path = self.cluster.node(1), self.directory / "stderr"
        self.stop(node)
        os.mkfifo(path)
        pipe = os.open(path, os.O_RDWR | os.O_NONBLOCK)
        self.addCleanup(os.close, pipe)
        os.write(pipe, b"\n" * fcntl.fcntl(pipe, fcntl.F_GETPIPE_SZ))
        self.cluster.prefix = lambda _: ["sh", "-c", 'GAVEL_WATCHDOG=$PPID exec "$@" 2>"$0"', path]
        self.restart(node)
        self.auction_with_bid()
        self.stop(node)
        self.assertRegex(os.read(pipe, 1 << 20), rb"(?s)ready: uid.*\x11.*drained")


class SlowLeader(NodeAdviceTest):
    OPTIONS = ("--hold-down", "600000", "--suspect", "2000")

    def test_distant_leader(self) -> None:
        """health names a leader that alone has a round trip of 300 ms, and its advice ends the finding"""
        self.assert_healthy()
        leader = self.manager()
        inject(leader, delay=300)
        self.follow(self.wait_for("leader_slow", node=leader.name, group="directory", health="healthy"))
        self.client.wait_for_leader("directory", PATIENCE, other_than=[leader.name])
        self.assertNotIn(("leader_slow", leader.name, "directory"),
                         [(one["code"], one["node"], one["group"]) for one in self.findings()])
