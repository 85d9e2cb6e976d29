"""The sniffer's screen in tmux, and `--diagnose`, on real nodes with injected faults."""

import itertools
import json
import os
import pathlib
import re
import signal
import unittest

from harness import ClusterTest, no_faults
import faults
from local_cluster import programs_directory
from patient_cluster import PATIENCE
from processes import wait_until
from sniffer_test import Sniffer
from tmux import Tmux
from zmtp import Gateway, Peer, pack, sealed

RECORDING = pathlib.Path(__file__).parents[1] / "released" / "format-1" / "bus.gsniff.xz"
COLOUR = r"\x1b\[(\d+;)*3[1-7]m"


class LiveScreen(ClusterTest):
    LANE = "patient"
    NODES = 4

    def open_screen(self, *arguments: object) -> Tmux:
        screen = Tmux([programs_directory() / "gavel-sniff", "--screen", *arguments], self.cluster.environment())
        self.addCleanup(screen.close)
        return screen

    def wait_until_recorded(self, recording: pathlib.Path, fault: str) -> None:
        """A replay assesses the cluster at other moments than the screen does, so it can need a fault to last longer."""
        def is_recorded() -> bool:
            replay = Sniffer(self, "so-far", "--diagnose", "--read", recording)
            replay.wait()
            return fault in replay.output.read_text()
        wait_until(f"the recording shows that {fault}", is_recorded, 30, interval=0.25)

    def test_network_faults(self) -> None:
        """the sniffer's screen and --diagnose name a one-way link, a partition and a silent node, live and in a recording"""
        n1, n2, n3, n4 = self.cluster.nodes
        auction = self.auction()
        recording = self.directory / "faults.gsniff"
        screen = self.open_screen("--record", recording)
        screen.wait_for("OK: no faults in 4 nodes")
        faults.partition(self.cluster, ([n2], [n1]), one_way=True)
        screen.wait_for("one-way link: n1 does not receive from n2, but n2 receives from n1")
        screen.wait_for(r"^n1 +up +\d+ +n3 n4 +n2$")
        self.wait_until_recorded(recording, "n1 does not receive from n2")
        faults.heal(self.cluster)
        faults.partition(self.cluster, ([n1, n2], [n3, n4]))
        script = Sniffer(self, "script", "--diagnose")
        screen.wait_for(rf"n1 and n2 cannot reach n3 and n4; .*{auction}.* no\squorum")
        self.assertEqual(script.wait(), 1, script.said())
        self.assertIn("n1 and n2 cannot reach n3 and n4", script.output.read_text())
        self.wait_until_recorded(recording, "n1 and n2 cannot reach n3 and n4")
        faults.heal(self.cluster)
        self.pause(n2)
        screen.wait_for("FAULT: n2 is frozen, down or unreachable from here")
        screen.wait_for(rf"^{auction} +n[134] +\d+\.n[134] .* n2 silent")
        screen.press("q")
        self.assertEqual(screen.wait_for_exit(), 0)

        replay = Sniffer(self, "replay", "--diagnose", "--read", recording, "-o", "json")
        self.assertEqual(replay.wait(), 1, replay.said())
        found = [(fault["code"], fault["nodes"], fault["peers"]) for fault in json.loads(replay.output.read_text())["faults"]]
        self.assertIn(("one_way_link", ["n1"], ["n2"]), found)
        self.assertIn(("partition", ["n1", "n2"], ["n3", "n4"]), found)

    def test_requests(self) -> None:
        """a bid, a failover and a refusal are rows on the screen and in --requests, live and from a recording"""
        auction = self.auction()
        recording = self.directory / "requests.gsniff"
        printer = Sniffer(self, "rows", "--requests", "--all", "-o", "jsonl", "--record", recording)
        screen = self.open_screen(f"auction={auction}")
        screen.resize(100, 50)
        screen.wait_for("OK: no faults in 4 nodes")

        def is_listening() -> bool:
            self.client.run("health")
            return len({row["via"] for row in printer.rows()} - {None}) == self.NODES
        wait_until("--requests has printed a read through every node", is_listening, PATIENCE, interval=0.5)
        self.client.ask("bid", auction, 25, "--as", "ann")
        screen.wait_for(rf"ann +bid 25.00 +{auction} +n\d +\d+ +accepted")
        leader = self.leader(auction)
        self.kill(leader)
        screen.wait_for(rf"n\d +replaces {leader.name} +{auction} +elected")
        self.assertEqual(self.client.run("bid", auction, 2, "--as", "ben")[0], 3)
        screen.wait_for(r"ben +bid 2.00 .* refused \(too low\)")
        wait_until("--requests prints the refusal", lambda: "too low" in printer.output.read_text(), PATIENCE)
        self.assertEqual(printer.end(), 0, printer.said())

        bids = [row for row in printer.rows() if row["type"] == "auction.Bid"]
        self.assertEqual([(row["who"], row["result"]) for row in bids], [("ann", "accepted"), ("ben", "refused (too low)")])
        replay = Sniffer(self, "replay", "--requests", "--read", recording, "-o", "jsonl", "type=Bid")
        self.assertEqual(replay.wait(60), 0, replay.said())
        self.assertEqual([(row["time"], row["request"], row["result"]) for row in replay.rows()],
                         [(row["time"], row["request"], row["result"]) for row in bids])

    @no_faults
    def test_malformed_requests(self) -> None:
        """the screen explains each mistake of a hand-written client in one refused row, and shows no value of it"""
        call, answer, open_session, command, query, bid = 63, 64, 1, 2, 3, 152
        auction = self.auction()
        group = next(row["group"] for row in self.client.auctions() if row["id"] == auction)
        address, name = self.cluster.nodes[0].address(), self.cluster.name.encode()
        printer = Sniffer(self, "rows", "--requests", "-o", "jsonl")
        screen = self.open_screen()
        gateway = self.enterContext(Gateway(address, self.cluster.name, timeout=PATIENCE))
        session = gateway.ask(call, answer, group, open_session, 0, 0, b"")[4]
        numbers = itertools.count(1)

        def send(body: bytes, kind: int = command) -> None:
            gateway.ask(call, answer, group, kind, session, next(numbers), body)

        def is_listening() -> bool:
            send(pack([bid, [b"ann", [1, b"EUR"]]]))
            return "too low" in printer.output.read_text() and "too low" in screen.text()
        wait_until("both sniffers show a request", is_listening, PATIENCE, interval=0.5)
        stranger = self.enterContext(Peer(address))
        amount = [987654, b"EUR"]
        mistakes = {
            "Bid.amount: an amount expected": lambda: send(pack([bid, [b"ann", 987654]])),
            "Bid.bidder: a byte string (bin) expected": lambda: send(pack([bid, [b"ann", amount]]).replace(b"\xc4\x03ann", b"\xa3ann")),
            "Bid: missing field amount": lambda: send(pack([bid, [b"ann"]])),
            "Bid: only 2 fields expected": lambda: send(pack([bid, [b"ann", amount, 987654]])),
            "unknown kind": lambda: send(pack([2499, []])),
            f"Bid (503) is for a sale, not for group {group}": lambda: send(
                pack([503, [b"1", b"ann", amount, False, False, 0, amount, False]])),
            "Call.body: msgpack expected": lambda: send(b"bid 987654", query),
            "frame: msgpack expected": lambda: stranger.send(b'{"bid": 987654}'),
            "Call: missing field body": lambda: stranger.send(sealed(call, [1, group, command, session, 987654], name)),
        }
        for why, make_mistake in mistakes.items():
            make_mistake()
            self.assertNotIn("9876", screen.wait_for(re.escape(why)))
            wait_until("--requests prints the row", lambda: why in printer.output.read_text(), PATIENCE)
        stranger.send(sealed(call, [1, group, open_session, 0, 0, b""], name, sender=2, incarnation=4))
        screen.wait_for(r"open a session .* refused \(no Hello\)")
        wait_until("--requests prints the call without a Hello", lambda: "Hello" in printer.output.read_text(), PATIENCE)
        self.assertEqual(printer.end(), 0, printer.said())
        results = [row["result"] for row in printer.rows() if row["result"].startswith(("refused", "no response", "waiting"))]
        self.assertEqual([result for result in results if "too low" not in result],
                         [f"refused (malformed: {why})" for why in mistakes] + ["refused (no Hello)"])
        self.say(screen.text())

    def test_slow_replica_and_elections(self) -> None:
        """the sniffer's screen names a slow replica, follows a bid to its late ack, and names repeated elections"""
        auction = self.auction()
        screen = self.open_screen()
        slow = self.followers(auction)[0]
        faults.inject(slow, sync_delay=400)
        prices = iter(range(11, 10000))

        def is_named() -> bool:
            self.client.ask("bid", auction, next(prices), "--as", "ann")
            return f"{slow.name} is slow" in screen.text()
        wait_until("the screen names the slow replica", is_named, 30)
        screen.press("f")
        screen.wait_for(rf"response ok[\s\S]*{slow.name} → all +ack")
        faults.heal(self.cluster)
        for _ in range(3):
            leader = self.leader(auction)
            self.kill(leader)
            self.client.wait_for_leader(auction, other_than=(leader.name,))
            self.restart(leader)
        screen.wait_for(r"repeated\selections")
        screen.press("e")
        screen.wait_for("election of .* won by")


class StalledNode(ClusterTest):
    LANE = "patient"
    NODES = 1

    def test_stalled_disk(self) -> None:
        """--diagnose names the stall of a single node, even after the bidder has given up"""
        auction = self.auction()
        faults.inject(self.cluster.nodes[0], sync_delay=60000)
        self.assertNotEqual(self.client.run("bid", auction, 11, "--as", "ann", "--timeout", "1s")[0], 0)

        def is_named() -> bool:
            sniffer = Sniffer(self, "stall", "--diagnose", "--duration", "4s")
            return sniffer.wait(30) == 1 and "stalled: requests are waiting" in sniffer.output.read_text()
        wait_until("the diagnosis names the stall", is_named, 30)


class RecordedScreen(unittest.TestCase):
    LANE = "patient"

    def open_screen(self, **env: str) -> Tmux:
        screen = Tmux([programs_directory() / "gavel-sniff", "--screen", "--read", RECORDING], {"NO_COLOR": "", **env})
        self.addCleanup(screen.close)
        screen.wait_for("ended at")
        return screen

    def test_keys(self) -> None:
        """the sniffer's screen opens a recording, responds to its keys and follows a resize"""
        screen = self.open_screen()
        self.assertRegex(screen.text(styles=True), COLOUR)
        screen.press("?")
        screen.wait_for("Draw the last failover")
        screen.type("/type=Bidé")
        screen.wait_for("^Filter: type=Bidé$")
        screen.press("BSpace", "Enter")
        screen.wait_for(r"filter: type=Bid [\s\S]*bid \d+")
        screen.press("Enter")
        screen.wait_for(r"TRACE of .* bid \d+[\s\S]*committed by")
        screen.press("m")
        screen.wait_for(r"SUMMARY[\s\S]*bid \d+")
        screen.press("Up", "Enter")
        screen.wait_for(r"PAUSED[\s\S]*^channel: ")
        screen.press("End")
        screen.wait_for("amount: ")
        screen.press("f")
        screen.wait_for("committed by")
        screen.resize(30, 5)
        screen.wait_for("too small")
        screen.resize(120, 40)
        screen.wait_for(r"\A(.*\n){39}.{113}q quit")
        screen.press("Escape")
        screen.wait_for("SUMMARY")
        screen.press("m")
        screen.wait_for("RECEIVES FROM")

    def test_plain_terminal(self) -> None:
        """the sniffer's screen works without colour and without UTF-8"""
        screen = self.open_screen(NO_COLOR="1", LC_ALL="C")
        self.assertNotRegex(screen.text(styles=True), COLOUR)
        screen.press("e")
        self.assertTrue(screen.wait_for(r"election of[\s\S]*(-->|<--)").isascii())

    def test_exits(self) -> None:
        """the sniffer's screen restores the terminal whichever signal stops it"""
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT, signal.SIGABRT):
            with self.subTest(number.name):
                screen = self.open_screen()
                os.kill(screen.pid(), number)
                self.assertEqual(screen.wait_for_exit(), 0 if number in (signal.SIGINT, signal.SIGTERM) else 128 + number)
