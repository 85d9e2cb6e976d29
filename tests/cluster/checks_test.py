"""The comparison that all other tests end with: each of its complaints fires on a history that deserves it."""

import copy
import dataclasses
import pathlib
import tempfile
import unittest

import harness  # noqa: F401 (finds the tools)
from account import Account
from checks import compare, failover_milliseconds
from closings import LastBid
from corruption_reports import CorruptionReports
from readers import ReadRecord


def answer(number, verdict="accepted", **other):
    return {"session": 7, "number": number, "bidder": "ann", "amount": f"{10 + number}.00 EUR", "slot": 20 + number,
            "verdict": verdict, "acknowledged": True, "unknown": False, "sent": number, "acked": number + 0.5} | other


def bid(number, **other):
    return {"session": 7, "number": number, "bidder": "ann", "amount": f"{10 + number}.00 EUR", "minor": 1000 + 100 * number,
            "slot": 20 + number, "ordinal": number} | other


def replica(node, bids, **other):
    return {"node": node, "applied": 30, "digest": "d", "trouble": None, "bids": copy.deepcopy(bids)} | other


class Checks(unittest.TestCase):
    def compare(self, answers, *replicas, most_unacknowledged=0):
        return compare(answers, replicas, most_unacknowledged)

    def test_closing_check_fires(self) -> None:
        """the check of closing lots fires when a timely bid neither counts nor gets an extension, and excuses a late bid"""
        lost = LastBid("s/1", due=100, usual=0.5, began=97.5, response="closed", price=10000)
        self.assertIn("began 2.5 s before the end", lost.broken_promise())
        for excuse in ({"price": 20000}, {"extended": True}, {"began": 97.6}, {"usual": 0.6}):
            self.assertEqual(dataclasses.replace(lost, **excuse).broken_promise(), "", excuse)
        self.assertIn("was accepted", dataclasses.replace(lost, response="accepted", began=99, extended=True).broken_promise())
        self.assertIn("did not close", dataclasses.replace(lost, price=None, extended=True).broken_promise())

    def test_corruption_reports(self) -> None:
        """a dispute in the log of an intact node fails a test, even if the test has corrupted another node"""
        log = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()), "intact.log")
        reports = CorruptionReports(log.parent)
        dispute = "n3: diverged: its state differs from another voter's at log index 8\n"
        log.write_text(dispute)
        reports.expect(log.with_name("corrupted.log"))
        self.assertIn(dispute, reports.unexpected())
        reports.expect(log)
        self.assertEqual(reports.unexpected(), "")

    def test_no_failover(self) -> None:
        """chaos reports a failover time only if it has measured one"""
        account = Account(None)
        self.assertEqual(account.worst_failover(), "no failover timed")
        account.failovers += [12.0, 340.2]
        self.assertEqual(account.worst_failover(), "worst failover 340 ms")

    def test_checks_fire(self):
        """the comparison accepts a true history, and fires on each kind of a false one"""
        told, held = [answer(1), answer(2), answer(3, "too low")], [bid(1), bid(2)]
        self.assertTrue(self.compare(told, replica("n1", held), replica("n2", held)).clean)
        self.assertEqual(str(self.compare(told, replica("n1", held))),
                         "acknowledged 2, present on every replica 2, lost 0, doubled 0")

        lost = self.compare(told, replica("n1", held), replica("n2", held[:1]))
        self.assertEqual((lost.clean, lost.lost, lost.present), (False, 1, 1))
        doubled = self.compare(told, replica("n1", held + [bid(2, minor=1300)]))
        self.assertEqual((doubled.clean, doubled.doubled, doubled.present), (False, 1, 1))
        for name, wrong in {
                "another amount": self.compare(told, replica("n1", [bid(1), bid(2, amount="99.00 EUR")])),
                "another bidder": self.compare(told, replica("n1", [bid(1), bid(2, bidder="eve")])),
                "another slot": self.compare(told, replica("n1", [bid(1), bid(2, slot=29)])),
                "a refused bid counts": self.compare(told, replica("n1", held + [bid(3)]), most_unacknowledged=9),
                "a bid from nowhere": self.compare(told, replica("n1", held + [bid(4)])),
                "a falling price": self.compare(told, replica("n1", [bid(1), bid(2, minor=1)])),
                "another order": self.compare(told, replica("n1", held), replica("n2", held[::-1])),
                "another digest": self.compare(told, replica("n1", held), replica("n2", held, digest="e")),
                "another position": self.compare(told, replica("n1", held), replica("n2", held, applied=29)),
                "a broken chain": self.compare(told, replica("n1", held, trouble="the chain is broken at bid 1")),
                "one bid acknowledged twice": self.compare([*told, answer(1)], replica("n1", held)),
                "no replica": self.compare(told)}.items():
            with self.subTest(name):
                self.assertFalse(wrong.clean)
                self.assertNotEqual(wrong.problems, [])
        self.assertTrue(self.compare(told, replica("n1", held + [bid(4)]), most_unacknowledged=1).clean,
                        "a bid in flight when its bidder ended may stand")

    def test_failover(self):
        """a failover ends with the first acknowledged bid that was sent after the death, whatever was under way before"""
        told = [answer(1, sent=0.9, acked=1.1), answer(2, sent=1.2, acked=1.3), answer(3, "too low", sent=1.15, acked=1.2)]
        self.assertAlmostEqual(failover_milliseconds(told, killed=1.0, dead=1.05), 300)
        self.assertIsNone(failover_milliseconds(told, killed=2.0, dead=2.0))


class StaleReads(unittest.TestCase):
    def test_stale_reads(self) -> None:
        """chaos reports a read that lacks a bid that was acknowledged, or that an earlier read showed"""
        record = ReadRecord()
        record.check("n1", 2, 3, lambda: 5)
        record.check("n1", 3, 0, lambda: 0)
        record.check("n1", 2, 9, lambda: None)
        self.assertEqual((record.checked, record.problems), (2, []))
        record.check("n2", 2, 3, lambda: 4)
        record.check("n3", 2, 6, lambda: 5)
        self.assertEqual([problem.split()[0] for problem in record.problems], ["n2", "n3"])
