#!/usr/bin/env python3
"""Open bank lines and a late opening as version 1.6.0 left them.   format_8_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import unittest

import format_7_test
import released


class Format8(format_7_test.Format7):
    samples = released.FORMAT_8
    groups = [*format_7_test.Format7.groups, "dawn", "harvest"]
    recovery_code = (samples / "recovery-code.txt").read_text().strip()
    timed_mail = {*format_7_test.Format7.timed_mail, "invitation/dawn"}

    def continue_the_books(self) -> None:
        self.dismiss_the_unmatched_debit()
        self.finish_the_open_lines()
        self.invite_the_returning_guest_again()
        super().continue_the_books()

    def open_lines(self) -> dict[str, int]:
        return {line["text"]: line["id"] for line in self.answer_to("ledger bank lines")}

    def dismiss_the_unmatched_debit(self) -> None:
        """Version 1.6.0 dropped the rent, so another import must store it."""
        lines = self.open_lines()
        before = self.answer_to("ledger bank lines")
        statement = ("ledger", "bank", "import", self.samples / "both-ways.csv", "--yes")
        self.gavel(*statement)
        after = self.answer_to("ledger bank lines")
        self.assertEqual([line for line in after if line["id"] in lines.values()], before)
        self.assertEqual([line["amount"] for line in after if line not in before], ["-900.00 EUR"], "the rent is open")

        self.gavel(*statement, "--dismiss-unmatched-debits")
        self.assertEqual([line["amount"] for line in self.answer_to("ledger bank lines --closed")], ["-900.00 EUR"])
        self.assertEqual(self.open_lines(), lines, "the ledger remembers the booked debit and the dismissed credit")

    def finish_the_open_lines(self) -> None:
        lines = self.open_lines()
        self.assertEqual(set(lines), {"harvest-S0002", "Catalogue"})
        self.assertRaisesRegex(AssertionError, f"bank line {lines['harvest-S0002']}",
                               self.answer_to, "ledger payouts create --only harvest-S0002 --new-accounts")
        self.answer_to(f"ledger bank book {lines['harvest-S0002']} --yes")
        self.assertEqual([self.balance(f"harvest-S000{number}") for number in (1, 2)], [0, 0])
        self.assertEqual(set(self.open_lines()), {"Catalogue"})

    def invite_the_returning_guest_again(self) -> None:
        (guest,) = self.answer_to("sale invite dawn 1 --yes")
        self.assertEqual(guest["notice"], "already invited")


if __name__ == "__main__":
    unittest.main()
