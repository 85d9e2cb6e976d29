#!/usr/bin/env python3
"""Parties, moves and archives as version 1.2.0 left them.   format_4_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import unittest

import format_3_test
import released


class Format4(format_3_test.Format3):
    samples = released.FORMAT_4
    bidders = 2
    recovery_code = (samples / "recovery-code.txt").read_text().strip()
    mail_about_accounts = {"verify", "bank_account_changed"}

    def assert_holds_what_it_held(self) -> None:
        super().assert_holds_what_it_held()
        self.gavel("login", "office")
        self.gavel("files", "verify")
        documents = self.gavel("ledger", "list")
        self.gavel("sale", "paid", "winter-0002", 100, "--by", "cash", "--idempotency-key", "till-1")
        self.gavel("sale", "bill", "winter")
        self.assertEqual(self.gavel("ledger", "list"), documents, "the ledger remembers the key and the merged buyer")


if __name__ == "__main__":
    unittest.main()
