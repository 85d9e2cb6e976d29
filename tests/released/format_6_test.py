#!/usr/bin/env python3
"""A joint invoice and a cancelled pledge as version 1.4.0 left them.   format_6_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import unittest

import format_5_test
import released


class Format6(format_5_test.Format5):
    samples = released.FORMAT_6
    groups = [*format_5_test.Format5.groups, "ball"]
    recovery_code = (samples / "recovery-code.txt").read_text().strip()
    timed_mail = {"invitation/gala", "invitation/ball"}

    def continue_the_books(self) -> None:
        super().continue_the_books()
        documents = self.gavel("ledger", "list")
        self.answer_to("sale bill ball")
        self.assertEqual(self.gavel("ledger", "list"), documents, "the pledge stays cancelled, and the invoice stays whole")
        self.assertGreater(self.balance("ball-0001"), 0)
        self.answer_to("sale cashier ball 2 --pay cash")
        self.assertEqual(self.balance("ball-0001"), 0)


if __name__ == "__main__":
    unittest.main()
