#!/usr/bin/env python3
"""Transfers, payout runs and a gala as version 1.3.0 left them.   format_5_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import unittest

import format_4_test
import released


class Format5(format_4_test.Format4):
    samples = released.FORMAT_5
    groups = [*format_4_test.Format4.groups, "gala", "summer"]
    recovery_code = (samples / "recovery-code.txt").read_text().strip()
    mail_about_accounts = {"bank_account_changed"}
    timed_mail = {"invitation/gala"}

    def balance(self, document: str) -> int:
        return int(self.gavel("ledger", "show", document)["open_minor"])

    def test_nodes_go_on_with_the_data(self) -> None:
        super().test_nodes_go_on_with_the_data()
        self.continue_the_books()

    def test_a_cluster_is_founded_from_the_backup(self) -> None:
        super().test_a_cluster_is_founded_from_the_backup()
        self.answer_to("ledger payouts mark-checked")
        self.continue_the_books()

    def continue_the_books(self) -> None:
        documents = self.gavel("ledger", "list")
        self.assertIn("'status': 'imported'", str(self.gavel("ledger", "bank", "import", self.samples / "statement.csv")))
        self.answer_to("sale raise gala 250 101 103 --yes")
        self.answer_to("sale bill gala")
        self.assertEqual(self.gavel("ledger", "list"), documents, "the ledger remembers the bank's line and the pledges")

        self.gavel("ledger", "payouts", "export", 3, "--to", self.directory / "payouts.xml")
        self.assertEqual((self.directory / "payouts.xml").read_text(), (self.samples / "payouts.xml").read_text())
        self.answer_to("ledger payouts confirm 3")
        self.assertEqual(self.balance("summer-S0001"), 0)

        self.assertLess(self.balance("gala-0001"), self.answer_to("ledger show gala-0001")["total_minor"])
        self.answer_to("ledger reverse summer-0002")
        self.assertEqual(self.balance("gala-0001"), self.answer_to("ledger show gala-0001")["total_minor"], "the offset is undone")

        # The corrections keep 19% tax and 15% commission, although the house now has 21% and 30%.
        self.answer_to("lot change-result summer/1 --price 200 --reason Misread")
        self.assertEqual(self.answer_to("sale bill summer")[-1]["total_minor"], 29750)
        self.answer_to("ledger settle summer")
        self.assertEqual(sum(row["open_minor"] for row in self.answer_to("ledger list --person 8")), 8215)


if __name__ == "__main__":
    unittest.main()
