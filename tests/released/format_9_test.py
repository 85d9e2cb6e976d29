#!/usr/bin/env python3
"""Unmatched debits and an expired invitation as version 1.7.0 left them.   format_9_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import datetime
import unittest

import format_8_test
import released

INVITATION_DAYS = 14
RETENTION_DAYS = 183


class Format9(format_8_test.Format8):
    samples = released.FORMAT_9
    groups = [*format_8_test.Format8.groups, "viewing"]
    recovery_code = (samples / "recovery-code.txt").read_text().strip()

    def continue_the_books(self) -> None:
        self.request_a_link_for_the_expired_invitation()
        super().continue_the_books()

    def unmatched_debits(self, options: str = "") -> dict[str, int]:
        return {line["amount"]: line["id"] for line in self.answer_to(f"ledger bank lines {options}")
                if line["amount_minor"] < 0 and not line["documents"]}

    def dismiss_the_unmatched_debit(self) -> None:
        self.gavel("ledger", "bank", "import", self.samples / "both-ways.csv", "--yes")
        self.assertEqual(set(self.unmatched_debits()), {"-45.00 EUR"}, "the rent stays dismissed")

        self.answer_to(f"ledger bank reopen {self.unmatched_debits('--closed')['-900.00 EUR']}")
        debits = self.unmatched_debits()
        self.assertEqual(set(debits), {"-45.00 EUR", "-900.00 EUR"})
        self.gavel("ledger", "bank", "dismiss", *debits.values(), "--yes")

    def request_a_link_for_the_expired_invitation(self) -> None:
        created = datetime.datetime.fromisoformat(self.answer_to("person show 14")["created"])
        days_left = INVITATION_DAYS + RETENTION_DAYS - (datetime.datetime.now(datetime.timezone.utc) - created) / datetime.timedelta(days=1)
        self.answer_to("account recover una@example.org")
        links = [row for row in self.answer_to("mail list") if row["about"] == "invitation/viewing"]
        # The invitation is a few seconds younger than the record, so the last hour allows either result.
        if abs(days_left) > 1 / 24:
            self.assertEqual(len(links), 1 if days_left > 0 else 0)


if __name__ == "__main__":
    unittest.main()
