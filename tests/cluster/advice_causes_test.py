"""Findings, logs and errors name the node that causes a problem."""

from unittest import mock

from advice_test import AdviceTest
from client import DIRECTORY, EXIT_NO_QUORUM
from faults import heal, inject
from patient_cluster import PATIENCE
from processes import Process, wait_until


class NamedCauses(AdviceTest):
    OPTIONS = ("--hold-down", "600000", "--replace-after", "600")

    def test_slow_disk(self) -> None:
        """health, the log and an error from another gateway name a slow disk and its sync time, until it recovers"""
        auction = self.auction()
        leader = self.leader(auction)
        slow, other = self.followers(auction)
        sync_time = r"\((8\d\d|9\d\d|\d{4}) ms per sync\)"
        inject(slow, sync_delay=800)
        self.assertRegex(self.wait_for("disk_slow", node=slow.name)["what"], sync_time)
        wait_until("the node logs it", lambda: self.logs(slow, sync_time + r".*\[disk_slow\]"), PATIENCE)
        inject(other, sync_delay=800)  # Every quorum now includes a slow disk.

        def error_about_disk() -> str:
            # This timeout ends before the client tries another gateway.
            code, _, errors = self.cluster.client([leader]).run("--timeout", "550ms", "bid", auction, "11.00", "--as", "ann")
            self.say(errors.strip())
            return errors if code == EXIT_NO_QUORUM and "slow on" in errors else ""
        self.assertRegex(wait_until("an error names the disk", error_about_disk, PATIENCE), f"slow on .*{slow.name} {sync_time}")

        # Opening a session and bidding now need more than the default timeout.
        for node in (slow, other):
            inject(node, sync_delay=1900)
        code, _, errors = self.cluster.client([leader]).run("bid", auction, "50.00", "--as", "ben", timeout=60)
        self.assertEqual(code, 0, errors)

        heal(self.cluster)
        self.assert_healthy()
        wait_until("the node logs the recovery", lambda: self.logs(slow, "resolved: the disk is no longer slow"), PATIENCE)

    def test_names_after_a_power_cut(self) -> None:
        """after a power cut, health and errors name the nodes to start, and the election is logged with names"""
        first, second, _ = self.cluster.nodes
        saved = first.data / "names"
        wait_until("n1 has saved both names", lambda: saved.exists() and len(saved.read_text().splitlines()) == 2, PATIENCE)
        uids = "|".join(node.uid for node in self.cluster.nodes)
        self.kill(*self.cluster.nodes)
        before = len(first.log.read_text())
        self.restart(first)
        self.assertIn("start n2 or n3", self.wait_for("no_quorum", finding="no_majority")["what"])
        wait_until("an error names them", lambda: "start n2 or n3" in self.client.run("--timeout", 1, "sale", "list")[2], PATIENCE)
        self.restart(second)
        self.client.wait_for_leader(DIRECTORY, PATIENCE)
        log = first.log.read_text()[before:]
        self.assertRegex(log, r"moves to term \d+\.n[12]\b")
        self.assertNotRegex(log, f"n({uids})")

    def test_duplicate_name(self) -> None:
        """health reports two running nodes with one name, and a restart under another name resolves it"""
        _, second, third = self.cluster.nodes
        self.kill(third)
        start = Process.start

        def start_renamed(command: list[str], *more: object) -> Process:
            return start([second.name if word == third.name else word for word in command], *more)
        with mock.patch.object(Process, "start", start_renamed):
            self.restart(third)
        what = self.wait_for("duplicate_name", node=second.name)["what"]
        for node in (second, third):
            self.assertIn(f"{node.uid} at {node.address()}", what)
        self.kill(third)
        self.restart(third)
        self.assert_healthy()
