#!/usr/bin/env python3
"""The model's runner rejects searches that prove nothing. These tests run Spin."""

import unittest

from check import Bounds, CheckFailed, Search, check


class Runner(unittest.TestCase):
    def test_a_search_that_reaches_its_depth_limit_fails(self) -> None:
        with self.assertRaisesRegex(CheckFailed, "incomplete"):
            check(Search(Bounds(), max_depth=40))

    def test_a_search_that_runs_out_of_memory_fails(self) -> None:
        with self.assertRaisesRegex(CheckFailed, "MEMLIM"):
            check(Search(Bounds(terms=3), max_megabytes=34))

    def test_a_bug_without_a_counterexample_fails(self) -> None:
        # A fixed sequencer has every entry of its term, so this bug needs a rotation.
        with self.assertRaisesRegex(CheckFailed, "no counterexample"):
            check(Search(Bounds(), "read_trusts_leader", "read_is_current"))

    def test_an_unexpected_violation_fails(self) -> None:
        with self.assertRaisesRegex(CheckFailed, "unexpected violation of read_is_current"):
            check(Search(Bounds(), "read_without_quorum"))


if __name__ == "__main__":
    unittest.main()
