#!/usr/bin/env python3
"""What gavel-bench says and returns when it is used wrongly.   bench_usage_test.py GAVEL-BENCH"""

import sys
import unittest

from program import ProgramTest

BENCH = sys.argv.pop(1)


class Usage(ProgramTest):
    PROGRAM = BENCH
    TIMEOUT = 300

    def test_an_unknown_policy_durability_format_and_kind_of_amounts(self):
        self.refused("bids", "--policy", "paxos", words=["'paxos'", "sequencer", "gavel-bench bids --help"])
        self.refused("bids", "--durability", "paper", words=["'paper'", "fsync", "memory"])
        self.refused("bids", "-o", "xml", words=["'xml'", "jsonl", "csv"])
        self.refused("bids", "--amounts", "falling", words=["'falling'", "race", "rising"])
        self.refused("bids", "--through", "two", words=["'two'", "all", "one", "leader"])
        self.refused("pool", "--sizes", "50,25", words=["--sizes", "ascending"])
        self.refused("idle", "--placement", "0", words=["'0'", "spread", "any"])

    def test_more_under_way_than_a_session_allows(self):
        self.refused("bids", "--clients", 2, "--in-flight", 1000, words=["500", "64", "--clients 16"])
        self.refused("bids", "--clients", 1, "--in-flight", 513, words=["513", "512"])

    def test_a_rate_and_a_number_under_way_exclude_each_other(self):
        self.refused("bids", "--rate", 100, "--in-flight", 8, words=["--rate", "--in-flight"])

    def test_a_length_of_time_that_is_none(self):
        self.refused("bids", "--for", "0s", words=["--for"])
        self.refused("bids", "--for", "soon", words=["--for", "soon"])

    def test_sweeps(self):
        self.refused("bids", "--plot", "x.svg", words=["--sweep"])
        self.refused("bids", "--sweep", "10,5", words=["ascend"])
        self.refused("bids", "--sweep", "10,x", words=["'x'"])
        self.refused("bids", "--sweep", "10", "--rate", 5, words=["--sweep", "--rate"])

    def test_a_shop_without_buyers_and_with_unknown_deaths(self):
        self.refused("shop", "--clients", "10", words=["'10'", "10+10"])
        self.refused("shop", "--clients", "1+0", words=["'1+0'"])
        self.refused("shop", "--deaths", "everybody", words=["'everybody'", "front", "replica", "leader"])
        self.refused("shop", "--nodes", 2, words=["--nodes", "--deaths none"])

    def test_options_of_its_own_cluster_beside_another_one(self):
        self.refused("bids", "--node", "127.0.0.1:1", "--nodes", 3, words=["--nodes", "temporary cluster"])
        self.refused("failover", "--node", "127.0.0.1:1", words=["temporary cluster", "kills nodes"])

    def test_slow_survivors_need_a_valid_delay_and_three_nodes(self) -> None:
        self.refused("failover", "--slow-survivors", 2, words=["--sync-delay"])
        self.refused("failover", "--sync-delay", "3s", words=["--sync-delay", "at most 2s"])
        self.refused("failover", "--sync-delay", "1s", "--nodes", 5, words=["--sync-delay", "--nodes"])

    def test_a_node_program_that_there_is_not(self):
        self.refused("bids", "--node-program", "/nowhere/gavel-node", words=["/nowhere/gavel-node", "--node-program"])

    def test_nobody_is_there(self):
        self.refused("bids", "--node", "127.0.0.1:1", "--timeout", 0.5, code=5)

    def test_files_that_cannot_be(self):
        self.refused("bids", "--sweep", "10", "--plot", "/nowhere/x.svg", words=["--plot", "/nowhere"])
        self.refused("goals", "--peers", "/nowhere/p.json", code=4, words=["--peers", "/nowhere"])

    def test_help_leads_with_examples(self):
        for command in ("bids", "likes", "limits", "failover", "idle", "pool", "soak", "growth", "shop", "goals"):
            run = self.run_program(command, "--help", code=0)
            self.assertIn("Examples:", run.stdout)
            self.assertEqual(run.stderr, "")


if __name__ == "__main__":
    unittest.main()
