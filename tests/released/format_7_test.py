#!/usr/bin/env python3
"""Closed books and postponed lots as version 1.5.0 left them.   format_7_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import datetime
import unittest

import format_6_test
import released


class Format7(format_6_test.Format6):
    samples = released.FORMAT_7
    groups = [*format_6_test.Format6.groups, "storm", "fair", "estate"]
    recovery_code = (samples / "recovery-code.txt").read_text().strip()

    def test_nodes_go_on_with_the_data(self) -> None:
        super().test_nodes_go_on_with_the_data()
        self.reopen_the_fair()
        lots = self.answer_to("sale show fair")["catalogue"]
        self.assertEqual([(lot["state"], lot["price_minor"]) for lot in lots], [("open", 7000), ("open", 2000)])

    def test_a_cluster_is_founded_from_the_backup(self) -> None:
        super().test_a_cluster_is_founded_from_the_backup()
        # The lots may have been billed after the backup.
        self.assertRaisesRegex(AssertionError, "no_lots_left", self.reopen_the_fair)

    def reopen_the_fair(self) -> None:
        since = self.answer_to("ledger close")["last_day"] + " 12:00"
        self.gavel("lot", "reopen", "fair", "--since", since, "--duration", "1h", "--reason", "Outage", "--yes")

    def assert_refused(self, command: str, code: str) -> None:
        self.assertRaisesRegex(AssertionError, f'"code":"{code}"', self.answer_to, command)

    def continue_the_books(self) -> None:
        super().continue_the_books()
        self.pay_in_the_closed_period()
        self.settle_the_waiting_lot()
        self.continue_the_postponed_sale()

    def pay_in_the_closed_period(self) -> None:
        closed = self.answer_to("ledger close")
        day = datetime.date.fromisoformat(closed["last_day"])
        self.assert_refused(f"sale paid estate-0002 --by bank --date {day}", "period_closed")

        # Only the stored layout explains the cents, the fourth column and the status.
        statement = self.directory / "savings.csv"
        statement.write_text(f"Date,Amount,Name,Info 2,Status\n{day:%m/%d/%Y},28250,Cy Cole,estate-0002,Zugeteilt\n")
        self.gavel("ledger", "bank", "import", statement)
        invoice = self.answer_to("ledger show estate-0002")
        self.assertEqual(invoice["open_minor"], 0)
        self.assertEqual(invoice["payments"][-1]["time"][:10], closed["first_open_day"])

    def settle(self, options: str = "") -> int:
        """Returns what the house then owes the consignor who charges VAT."""
        self.answer_to(f"ledger settle estate --consignor 11 {options}")
        return sum(row["open_minor"] for row in self.answer_to("ledger list --person 11"))

    def settle_the_waiting_lot(self) -> None:
        self.assertEqual(self.settle("--paid-only"), 20230, "200 plus 19% VAT, less the commission and its tax")
        self.answer_to("person terms 11 --vat no")
        self.assertEqual(self.settle(), 20230, "settled lots keep their VAT")
        self.assertEqual(self.settle("--reissue"), 20230 - 3800 - 1900, "a reissue removes the VAT of both lots")

    def continue_the_postponed_sale(self) -> None:
        self.answer_to("sale resume storm --reason Repaired")
        postponed = self.answer_to("lot show storm/1")["ends"]
        # A sale with bids can close earlier only if its lots remember that an outage postponed them.
        self.answer_to("sale reschedule storm --duration 30m --reason Repaired --yes")
        self.assert_refused("bid storm/1 --max 600 --bidder person:10", "bidding_limit_exceeded")
        self.answer_to("bid storm/1 --max 400 --bidder person:9")
        lot = self.answer_to("lot show storm/1")
        self.assertLess(lot["ends"], postponed)
        self.assertEqual((lot["leader"], lot["price_minor"]), (2, 10000), "one person's paddles do not outbid each other")


if __name__ == "__main__":
    unittest.main()
