"""Machines whose clocks are wrong, and a lot that nobody can bid for when it is to end."""

import datetime
import pathlib
import threading
import time

import faults
from client import bid_of
from harness import ClusterTest
from live_files import write_atomically
from local_cluster import Node
from patient_cluster import PATIENCE, PatientCluster
from processes import Process, wait_until
from shifted_clock import ShiftedClock

LIBRARY = "/usr/$LIB/faketime/libfaketime.so.1"  # the loader knows where
LENGTH = 7  # seconds that a lot is open


class WrongClocks(ClusterTest):
    LANE = "idle"
    NODES = 3

    def make_cluster(self) -> PatientCluster:
        return PatientCluster(self.directory, tied=True, options=self.OPTIONS, prefix=self.with_a_clock_of_its_own)

    def clock_of(self, node: Node) -> pathlib.Path:
        return self.directory / f"{node.name}.clock"

    def with_a_clock_of_its_own(self, node: Node) -> list[str]:
        self.set_clock(node, "+0s")
        return ["env", f"LD_PRELOAD={LIBRARY}", f"FAKETIME_TIMESTAMP_FILE={self.clock_of(node)}", "FAKETIME_NO_CACHE=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1"]

    def set_clock(self, node: Node, off: str) -> None:
        write_atomically(self.clock_of(node), off + "\n")

    def wait_for_close(self, auction: str) -> float:
        """Returns the last time at which the auction was certainly open. A slow client cannot make that later."""
        asked = [0.0]

        def has_closed() -> bool:
            asked.append(time.monotonic())
            return self.client.result(auction) is not None
        wait_until(f"{auction} is over", has_closed, PATIENCE)
        return asked[-2]

    def test_wrong_clock(self) -> None:
        """a lot is open for as long as it was told, though the clock of its auctioneer jumps by an hour, and health names it"""
        for off in ("+1h", "-1h"):
            item = self.client.add_item("a lamp", "10.00", "0.50")
            began = time.monotonic()
            auction = self.client.start_auction(item, LENGTH)["id"]
            started = time.monotonic()
            auctioneer = self.leader(auction)
            self.set_clock(auctioneer, off)
            self.say(f"the clock of {auctioneer.name}, which leads {auction}, is {off} off")
            self.client.ask("bid", auction, "11.00", "--as", "ann")
            time.sleep(max(0.0, began + LENGTH - 3 - time.monotonic()))  # the time itself is the matter
            self.client.ask("bid", auction, "12.00", "--as", "ben")
            last_open = self.wait_for_close(auction)
            lasted = time.monotonic() - began
            self.say(f"{auction} was open for {lasted:.1f} s of {LENGTH}")
            self.assertGreater(lasted, LENGTH - 0.1)
            self.assertLess(last_open - started, LENGTH + 2)
            self.wait_for_health_report(rf"{auctioneer.name}.*\[clock_offset\]")
            self.assertEqual([bid_of(row)["bidder"] for row in self.client.ask("auction", "history", auction)], ["ann", "ben"])
            self.set_clock(auctioneer, "+0s")


class LongDowntime(ClusterTest):
    LANE = "idle"
    NODES = 1
    RECORDS = False

    def make_cluster(self) -> PatientCluster:
        self.clock = ShiftedClock(self.directory)
        self.prefix = ["env", "-u", "GAVEL_TRUST_CLOCK", f"LD_PRELOAD={self.clock.env['LD_PRELOAD']}"]
        return PatientCluster(self.directory, tied=True, options=self.OPTIONS, prefix=lambda _: self.prefix)

    def setUp(self) -> None:
        super().setUp()
        self.node = self.cluster.node(1)
        self.lamp = self.auction()
        for words in ("sale add winter Winter", "lot add winter/1 --title Vase --start 100", "sale start winter --duration 1h",
                      "sale register winter --accept --as ann", "bid winter/1 100 --as ann --yes", f"bid {self.lamp} 11 --as ann"):
            self.client.ask(*words.split())
        self.kill(self.node)
        self.clock.set(days=400)

    def start_waiting(self) -> None:
        self.restart(self.node)
        self.wait_for_health_report(r"400 days after the node last ran.*--trust-clock.*\[clock_unconfirmed\]")
        self.assertRegex(self.node.log.read_text(), r"400 days after the node last ran.*\[clock_unconfirmed\]")
        self.assertNotEqual(self.client.run("--timeout", 1, "bid", self.lamp, "12.00", "--as", "ben")[0], 0)

    def assert_bidding_continues(self, days_ahead: int, cluster: PatientCluster | None = None) -> None:
        client = (cluster or self.cluster).client()
        client.ask("bid", "winter/1", 200, "--as", "ann", "--yes")
        client.ask("bid", self.lamp, "20.00", "--as", "cleo")
        self.assertEqual(client.ask("lot", "show", "winter/1")["state"], "open")
        stamped = datetime.datetime.fromisoformat(client.ask("auction", "history", self.lamp)[-1]["time"])
        self.assertEqual(round((stamped.timestamp() - time.time()) / 86400), days_ahead)

    def test_corrected(self) -> None:
        """a node whose clock is 400 days ahead waits, also after a restart, and keeps today's date once the clock is corrected"""
        self.start_waiting()
        self.assertTrue(self.node.process.end(PATIENCE))
        self.start_waiting()
        self.clock.set(days=0)
        self.assert_bidding_continues(0)

    def test_synchronized(self) -> None:
        """a waiting node continues when the kernel reports a synchronized clock, and 400 days of downtime close nothing"""
        self.start_waiting()
        self.clock.set(days=400, synchronized=True)
        self.assert_bidding_continues(400)

    def test_trusted(self) -> None:
        """--trust-clock confirms the date, and a backup that is 400 days ahead restores on a machine with today's date"""
        self.cluster.launch(self.node, ["--trust-clock"])
        self.cluster.wait_serving([self.node])
        self.client.ask("cluster", "backup", "--to", self.directory / "ahead.gavel")
        self.kill(self.node)
        restored = PatientCluster(self.directory / "restored", tied=True, options=self.OPTIONS)
        self.addCleanup(restored.kill_all)
        restored.start_from(self.directory / "ahead.gavel", 1)
        self.assert_bidding_continues(400, restored)

    def test_local_cluster(self) -> None:
        """the local cluster of make up never waits"""
        del self.prefix[1:3]
        self.restart(self.node)
        self.assert_bidding_continues(400)


class RestoreThenRestart(ClusterTest):
    """gavel serve and the packages restore in one run of the node, and serve in another."""
    LANE = "idle"
    NODES = 1
    RECORDS = False

    def restore_after(self, days: int, pause_minutes: int) -> None:
        """The auction and the lot have half an hour left at the restore, and must have about that when the node serves."""
        auction = self.client.start_with_bid(self.client.add_item("a lamp", "10.00", "0.50"), 1800, "11.00", "ann")
        for words in ("sale add winter Winter", "lot add winter/1 --title Vase --start 100",
                      f"sale start winter --duration {days * 1440 + 30}m"):
            self.client.ask(*words.split())
        backup = self.directory / "old.gavel"
        self.client.ask("cluster", "backup", "--to", backup)
        self.kill(self.cluster.node(1))
        clock = ShiftedClock(self.directory)
        clock.set(days=days)
        prefix = ["env", "-u", "GAVEL_TRUST_CLOCK", f"LD_PRELOAD={clock.env['LD_PRELOAD']}"]
        restored = PatientCluster(self.directory / "restored", tied=True, options=self.OPTIONS, prefix=lambda _: prefix)
        self.addCleanup(restored.kill_all)
        restored.directory.mkdir()
        node = Node(restored, 1)
        restored.nodes.append(node)
        # The long timeout keeps the first run from electing a leader, which would write today's date.
        restored.launch(node, ["--restore", backup, "--suspect", "30s"])
        wait_until("the restore is on disk", (node.data / "node.json").exists, PATIENCE, interval=0.001)
        restored.kill_all()
        shift = days + pause_minutes / 1440
        clock.set(days=shift)
        restored.launch(node)
        client = restored.client()
        wait_until("the node serves or waits",
                   lambda: "clock_unconfirmed" in node.log.read_text() or client.run("--timeout", 1, "auction", "show", auction)[0] == 0,
                   PATIENCE)
        self.assertNotIn("clock_unconfirmed", node.log.read_text())
        client.ask("bid", auction, "12.00", "--as", "ben")
        for name, end in (("auction", client.ask("auction", "show", auction)["end"]),
                          ("lot", client.ask("lot", "list", "winter")[0]["ends"])):
            with self.subTest(name):
                left = datetime.datetime.fromisoformat(end).timestamp() - time.time() - shift * 86400
                self.assertAlmostEqual(left, 1800, delta=600)

    def test_a_week_later(self) -> None:
        """only the pause between the two runs is an outage, and the age of the backup is not"""
        self.restore_after(7, pause_minutes=31)

    def test_forty_days_later(self) -> None:
        """the run after a restore does not wait for the clock"""
        self.restore_after(40, pause_minutes=0)


class OutageOverTheEnd(ClusterTest):
    LANE = "idle"
    NODES = 3

    def test_put_off(self) -> None:
        """a lot whose end comes while two of three nodes are away goes on after their return, and who watches is told"""
        auction = self.client.start_with_bid(self.client.add_item("a lamp", "10.00", "0.50"), LENGTH, "11.00", "ann")
        announced = self.client.ask("auction", "show", auction)["announced_end"]
        told = self.directory / "watch.log"
        watcher = Process.start(self.client.command("-o", "jsonl", "watch", auction, "-f"), told, tied=True)
        self.addCleanup(watcher.kill)
        wait_until("the watcher has begun", lambda: "{" in told.read_text(), PATIENCE)
        away = self.followers(auction)
        self.kill(*away)
        time.sleep(LENGTH + 1)  # the end has passed
        self.restart(*away)
        self.client.ask("bid", auction, "12.00", "--as", "ben")
        later = self.client.ask("auction", "show", auction)["end"]
        self.assertGreater(later, announced)
        listed = next(row for row in self.client.ask("--timeout", 25, "auction", "list") if row["id"] == auction)
        self.assertEqual((listed["end"], listed["announced_end"]), (later, announced))
        wait_until(f"{auction} is over", lambda: self.client.result(auction), 2 * LENGTH + 10)
        self.assertEqual(self.client.result(auction)["winner"], "ben")
        wait_until("who watches is told", lambda: all(word in told.read_text() for word in ('"put_off"', "is extended by")), PATIENCE)

    def test_stalled_disks(self) -> None:
        """a bid that waits for stalled disks until after the announced end still wins"""
        auction = self.client.start_auction(self.client.add_item("a lamp", "10.00", "0.50"), 8)["id"]
        end = time.monotonic() + 8
        self.client.ask("bid", auction, "11.00", "--as", "ann")
        time.sleep(max(0.0, end - 4 - time.monotonic()))
        for node in self.cluster.nodes:
            faults.inject(node, sync_delay=4500)
        healing = threading.Timer(4.5, lambda: [faults.inject(node, sync_delay=0) for node in self.cluster.nodes])
        healing.start()
        self.addCleanup(healing.join)
        self.client.ask("--timeout", 60, "bid", auction, "12.00", "--as", "ben")
        self.assertGreater(time.monotonic(), end)
