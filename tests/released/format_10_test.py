#!/usr/bin/env python3
"""An advance and a clerk's steps as version 2.0.0 left them.   format_10_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import json
import lzma
import shutil
import unittest

import format_9_test
import released


class Format10(format_9_test.Format9):
    samples = released.FORMAT_10
    groups = [*format_9_test.Format9.groups, "relic", "salon", "stock"]
    recovery_code = (samples / "recovery-code.txt").read_text().strip()
    mail_about_accounts = {*format_9_test.Format9.mail_about_accounts, "existing_account"}
    timed_mail = {*format_9_test.Format9.timed_mail, "invitation/salon"}

    def test_nodes_continue_from_snapshots(self) -> None:
        compacted = self.samples.with_name("format-10-compacted")
        for name in ("n1", "n2", "n3"):
            shutil.rmtree(self.directory / name)
        released.unpack("data.tar.xz", self.directory, compacted)
        self.start_on_the_data()
        for account in ("ann", "sue", "office"):
            self.gavel("login", account)
        answers = json.loads(lzma.decompress((compacted / "answers.json.xz").read_bytes()))
        self.assertGreater(len(answers), 50)
        for command, answer in answers.items():
            self.assertEqual(released.lost(answer, self.answer_to(command)), [], command)
        self.continue_the_salon()
        self.explain_the_debits()
        for group in self.groups:
            self.gavel("cluster", "verify", group)

    def continue_the_books(self) -> None:
        self.continue_the_salon()
        self.explain_the_debits()
        super().continue_the_books()

    def continue_the_salon(self) -> None:
        queued = {row["kind"] for row in self.answer_to("mail list")}
        self.assertLessEqual({"existing_account", "receipt"}, queued)

        # Only the stored name of the lot's picture connects this file with a lot.
        scans = self.directory / "pictures/scans"
        scans.mkdir(parents=True)
        (scans / "harp.jpg").write_bytes(b"\xff\xd8\xff")
        self.assertEqual([row["lot"] for row in self.gavel("sale", "photos", "salon", scans.parent, "--dry-run")], ["1"])

        steps = [json.loads(line) for line in self.output_of("sale", "clerk", "salon", typed="uuuuq").splitlines()]
        self.assertEqual([(lot["enough_minor"], lot["bids"], lot["reserve"]) for lot in steps],
                         [(15000, 1, "not met"), (14000, 1, "not met"), (13000, 1, "not met"), (12000, 0, "not met")])

    def explain_the_debits(self) -> None:
        """An advance and a debit with a consignor's name each hold a later settlement."""
        for line in ("sale add annex Annex", "lot add annex/1 --title Lute --start 100 --seller person:15",
                     "sale register annex --person 9 --paddle 1", "lot sell annex/1 --paddle 1 --price 100 --reason Sheet",
                     "sale cashier annex 1 --bill --pay cash"):
            self.answer_to(line)
        (settlement,) = self.answer_to("ledger settle annex")
        payout = f"ledger payout {settlement['settlement']} --by bank"
        debits = [line["id"] for line in self.answer_to("ledger bank lines") if line["people"] == ["Nils Brandt"]]
        self.assertEqual(len(debits), 2)
        for debit in debits:
            self.assertRaisesRegex(AssertionError, f"bank line {debit}", self.answer_to, payout)
            self.answer_to(f"ledger bank dismiss {debit} --yes")
        self.answer_to(payout)


if __name__ == "__main__":
    unittest.main()
