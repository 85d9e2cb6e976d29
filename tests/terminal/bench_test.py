#!/usr/bin/env python3
"""gavel-bench against clusters of its own, briefly: every command gives the figures that it promises, and leaves nothing.

    bench_test.py GAVEL-BENCH
"""

import json
import pathlib
import shutil
import signal
import sys
import tempfile
import time
import unittest
import xml.etree.ElementTree

from program import ProgramTest
from processes import stat_of, wait_until

BENCH = pathlib.Path(sys.argv.pop(1)).resolve()
LOAD = {"seconds", "operations", "per_second", "accepted", "refused", "failed", "unanswered", "p50_us", "p90_us", "p99_us",
        "p999_us", "max_us", "mean_us", "moves", "client_cpu_us", "node_cpu_us", "node_rss_mb"}


class BenchTest(ProgramTest):
    PROGRAM = BENCH
    TIMEOUT = 240  # Ends even where each sync takes 50 ms; some machines' disks do at times.

    def run_bench(self, *args, code=0):
        run = self.run_program(*args, "--dir", self.place, code=code)
        if code == 1:  # A failed run keeps its logs, and nothing else.
            self.assertEqual({file.suffix for file in self.place.glob("*/*")}, {".log"})
            for folder in self.place.iterdir():
                self.assertIn(f"the logs of the failed run are in {folder}", run.stderr)
                shutil.rmtree(folder)
        self.assertEqual(list(self.place.iterdir()), [], "its data are gone")
        return run

    def ask(self, *args, code=0):
        return json.loads(self.run_bench(*args, "-o", "json", code=code).stdout)

    def check_load(self, row):
        self.assertLessEqual(LOAD, row.keys())
        self.assertGreater(row["operations"], 0)
        self.assertEqual(row["operations"], row["accepted"] + row["refused"])
        self.assertEqual(row["failed"], 0)
        self.assertLessEqual(row["p50_us"], row["p90_us"])
        self.assertLessEqual(row["p90_us"], row["p99_us"])
        self.assertLessEqual(row["p99_us"], row["max_us"])
        self.assertGreater(row["node_cpu_us"], 0)
        self.assertGreater(row["client_cpu_us"], 0)


class Goals(BenchTest):
    def test_goals_with_those_of_peers(self):
        with tempfile.NamedTemporaryFile("w", suffix=".json") as peers:
            json.dump([{"what": "a peer", "value": 7, "unit": "/s", "goal": 9, "wanted": "at least"}], peers)
            peers.flush()
            rows = self.ask("goals", "--runs", 1, "--for", "200ms", "--peers", peers.name)
        self.assertGreaterEqual(len(rows), 15)
        for row in rows:
            self.assertEqual(row["verdict"] is None, row["goal"] is None, row)
        self.assertEqual((rows[-1]["what"], rows[-1]["verdict"]), ("a peer", "missed"))
        lost = next(row for row in rows if "lost or doubled" in row["what"])
        self.assertEqual(lost["value"], 0)


class Bench(BenchTest):
    def test_bids_in_a_closed_loop(self):
        [row] = self.ask("bids", "--for", "500ms", "--warm-up", "100ms", "--in-flight", 64)
        self.check_load(row)
        self.assertEqual((row["nodes"], row["in_flight"], row["rate"]), (3, 64, None))
        self.assertGreater(row["refused"], 0, "a race has those who come late")

    def test_one_bid_at_a_time_at_the_leader(self):
        running = self.start("bids", "--for", "60s", "--clients", "1", "--in-flight", "1", "--through", "leader", "--placement", "any",
                             "--dir", self.place)
        deadline = time.monotonic() + 30
        status, calls = None, {}
        while max(calls.values(), default=0) < 200 and time.monotonic() < deadline:  # more than it takes to begin
            time.sleep(0.1)
            status = self.status_of_its_nodes()
            calls = {node["node"]: node["counters"]["calls"] for node in status["nodes"] if node["counters"]} if status else {}
        running.send_signal(signal.SIGINT)
        running.communicate(timeout=30)
        leaders = {group["leader"] for group in status["groups"] if group["group"] == "lot-1"}
        self.assertEqual(leaders, {max(calls, key=calls.get)}, calls)
        self.assertEqual([name for name, many in calls.items() if many > max(50, max(calls.values()) / 2)], list(leaders), calls)

    def status_of_its_nodes(self):
        """As `gavel status` has it, through the first of the nodes that run now; None if it says nothing yet."""
        for file in self.place.glob("*/n1/node.json"):
            card = json.loads(file.read_text())
            run = self.run_program("-o", "json", "--cluster", card["cluster"], "--node", card["endpoints"]["client"].removeprefix("tcp://"),
                                   "status", program=BENCH.with_name("gavel"))
            return json.loads(run.stdout) if run.returncode == 0 else None
        return None

    def test_rising_bids_of_one_client_are_all_accepted(self):
        [row] = self.ask("bids", "--for", "500ms", "--warm-up", "100ms", "--amounts", "rising", "--durability", "memory")
        self.check_load(row)
        self.assertEqual((row["clients"], row["refused"]), (1, 0))

    def test_bids_in_an_open_loop_keep_the_rate(self):
        [row] = self.ask("bids", "--for", "2s", "--rate", 200)
        self.check_load(row)
        self.assertAlmostEqual(row["per_second"], 200, delta=40)
        self.assertEqual(row["unanswered"], 0)

    def test_a_sweep_gives_a_row_a_rate_and_a_picture(self):
        with tempfile.TemporaryDirectory() as other:
            picture = pathlib.Path(other) / "bids.svg"
            rows = self.ask("bids", "--for", "300ms", "--warm-up", "100ms", "--sweep", "100,300", "--plot", picture)
            self.assertEqual([row["rate"] for row in rows], [100, 300])
            self.assertTrue(xml.etree.ElementTree.parse(picture).getroot().tag.endswith("svg"))

    def test_more_clients_than_are_under_way_and_several_auctions(self):
        [row] = self.ask("bids", "--for", "500ms", "--warm-up", "100ms", "--clients", 200, "--in-flight", 50, "--auctions", 4)
        self.check_load(row)

    def test_lots_of_a_sale(self):
        [row] = self.ask("bids", "--lots", 20, "--for", "300ms")
        self.check_load(row)
        self.assertEqual(row["lots"], 20)

    def test_rising_bids_of_many_clients_in_a_sale_are_all_accepted(self):
        [row] = self.ask("bids", "--lots", 20, "--amounts", "rising", "--clients", 8, "--for", "300ms")
        self.assertGreater(row["accepted"], 0)
        self.assertEqual((row["refused"], row["failed"]), (0, 0))

    def test_buyers_share_connections_to_the_leader_and_wait_until_they_have_paid(self):
        found = self.ask("shop", "--only-buy", "--clients", "0+7", "--connections", 2, "--until-paid", "--through-leader",
                         "--deaths", "none", "--runs", 1, "--calls", 10)
        [row] = found["shop"]
        self.assertEqual((row["accepted"] + row["refused"], row["failed"]), (70, 0))
        self.assertTrue(found["stock"][0]["holds"])

    def test_visitors(self):
        alone, crowd = self.ask("web", "--visitors", 500, "--for", "500ms")
        self.assertEqual((alone["visitors"], crowd["visitors"], crowd["bids"]), (1, 500, 25))
        self.assertTrue(0 < crowd["p50_ms"] <= crowd["p99_ms"] <= crowd["max_ms"])
        self.assertLess(crowd["visitor_kb"], 60)

    def test_requests_over_https(self):
        rows = self.ask("https", "--runs", 1, "--for", "300ms", "--bidders", 4, "--connections", 4)
        figures = {row["what"]: row["today"] for row in rows}
        for load in ("accepted bids", "own lots in a sale", "own lots across sales", "lot page"):
            self.assertGreater(figures[f"{load}: per second"], 0)
            self.assertGreater(figures[f"{load}: CPU of all servers, us"], figures[f"{load}: CPU of gavel-web, us"])
        self.assertIn("must contain gavel-node", self.run_bench("https", "--against", self.place, code=2).stderr)

    def test_bidders_through_caddy(self):
        rows = self.ask("https", "--caddy", "--runs", 1, "--for", "300ms", "--bidders", 4, "--connections", 4)
        figures = {row["what"]: row["today"] for row in rows}
        self.assertGreater(figures["accepted bids: CPU of Caddy, us"], 0)
        self.assertGreater(figures["slowest bid while others connect, ms"], 0)
        [row] = self.ask("rush", "--caddy", "--bidders", 12, "--rate", 10, "--for", "1s")
        self.assertEqual((row["accepted"] + row["too_low"], row["failed"]), (10, 0))
        self.assertGreater(row["caddy_percent"], 0)

    def test_every_outbid_bidder_of_a_rush_gets_mail(self):
        [row] = self.ask("rush", "--bidders", 12, "--viewers", 9, "--rate", 10, "--for", "2s")
        self.assertEqual(row["prices_missed"], 0)
        self.assertGreaterEqual(row["prices"], 3 * 20, "three viewers show each lot")
        self.assertGreater(min(row["bidder_bytes"], row["viewer_bytes"], row["price_p99_ms"]), 0)
        self.assertEqual((row["accepted"] + row["too_low"], row["failed"]), (20, 0))
        self.assertGreater(row["outbid"], 0)
        self.assertEqual(row["mailed"], row["outbid"])
        self.assertIn("too few bidders", self.run_bench("rush", "--bidders", 12, code=2).stderr)

    def test_tables_lines_and_values(self):
        table = self.run_bench("bids", "--for", "300ms", "--warm-up", "100ms").stdout
        self.assertIn("OPS/S", table)
        lines = self.run_bench("bids", "--for", "300ms", "--warm-up", "100ms", "-o", "jsonl").stdout.splitlines()
        self.assertEqual(len(lines), 1)
        self.check_load(json.loads(lines[0]))
        keys, values = self.run_bench("bids", "--for", "300ms", "--warm-up", "100ms", "-o", "csv").stdout.splitlines()
        self.assertIn("p50_us", keys.split(","))
        self.assertTrue(values.startswith("3,fsync,1,8,512,"))

    def test_likes_are_counted_once(self):
        [row] = self.ask("likes", "--for", "2s", "--likers", 10, "--each", 1000)
        self.check_load(row)
        self.assertTrue(row["exact"])
        self.assertEqual(row["nodes"], 5)
        self.assertGreater(row["likes_per_second"], 5000)

    def test_limits(self):
        found = self.ask("limits", "--for", "200ms", "--turns", 1)
        self.assertEqual(len(found["figures"]), 8)
        for row in found["figures"]:
            self.assertGreater(row["per_second"], 0, row)
        self.assertEqual([row["ratio"] for row in found["ratios"]], ["throughput", "latency", "cpu"])
        for row in found["ratios"]:
            self.assertGreater(row["value"], 0, row)

    def test_losing_a_failure_domain_loses_nothing(self):
        found = self.ask("failover", "--domains", 3, "--delay", "20ms", "--lots", 5, "--runs", 1, "--rate", 50)
        self.assertEqual((found["summary"][0]["lost"], found["summary"][0]["doubled"]), (0, 0))
        self.assertRegex(found["runs"][0]["killed"], "^site-[123]$")
        self.assertGreater(found["runs"][0]["gap_ms"], 40)  # A bid needs a round trip between two domains.

    def test_failover_loses_nothing(self):
        found = self.ask("failover", "--runs", 2, "--rate", 500)
        self.assertEqual(len(found["runs"]), 2)
        self.assertEqual((found["summary"][0]["lost"], found["summary"][0]["doubled"]), (0, 0))
        for run in found["runs"]:
            self.assertGreater(run["gap_ms"], 0)
            self.assertLess(run["gap_ms"], 5000)

    def test_failover_waits_for_a_slow_survivor_and_loses_nothing(self) -> None:
        found = self.ask("failover", "--sync-delay", "50ms", "--runs", 1)
        run, = found["runs"]
        self.assertEqual((found["summary"][0]["lost"], found["summary"][0]["doubled"]), (0, 0))
        self.assertIn(run["slow"], {"n1", "n2", "n3"} - {run["killed"]})
        self.assertGreater(run["gap_ms"], 100)  # The vote and the bid each need a sync.

    def test_idle_nodes(self):
        rows = self.ask("idle", "--for", "1s", "--warm-up", "1s")
        self.assertEqual([row["node"] for row in rows], ["n1", "n2", "n3", "n4", "n5"])
        for row in rows:
            self.assertLess(row["cpu_percent"], 50)
            self.assertGreater(row["rss_mb"], 1)

    def test_a_pool_reports_its_cost_and_both_failovers(self):
        found = self.ask("pool", "--sizes", 9, "--auctions", 1, "--runs", 1, "--for", "1s", "--warm-up", "500ms")
        messages = {row["role"]: row["messages"] for row in found["idle"] if row["auctions"] == 0}
        self.assertLess(messages["learner"], messages["voter"])
        self.assertEqual([(row["leader"], row["lost"]) for row in found["failover"]], [("metadata", None), ("auction", 0)])

    def test_a_soak_that_passes_its_limit_says_so(self):
        found = self.ask("soak", "--for", "2s", "--every", "500ms", "--limit", 1, code=3)
        self.assertGreaterEqual(len(found["memory"]), 2)
        self.check_load(found["load"][0])

    def test_growth(self):
        rows = self.ask("growth", "--turns", 1, "--for", "300ms", "--log", 200, "--rate", 500)
        self.assertEqual({row["what"] for row in rows}, {"clients", "bids in the log", "auctions"})
        for row in rows:
            self.assertGreater(row["ratio"], 0)

    def test_a_shop_sells_what_it_has_while_nodes_die(self):
        with tempfile.TemporaryDirectory() as other:
            picture = pathlib.Path(other) / "shop.svg"
            found = self.ask("shop", "--clients", "1+1,2+3", "--runs", 1, "--calls", 40, "--plot", picture)
            self.assertTrue(xml.etree.ElementTree.parse(picture).getroot().tag.endswith("svg"))
        self.assertEqual([(row["clients"], row["dies"]) for row in found["shop"]],
                         [(clients, dies) for clients in ("1+1", "2+3") for dies in ("none", "front", "replica", "leader")])
        for row in found["shop"]:
            self.assertEqual((row["accepted"] + row["refused"], row["failed"]), (40 * (2 if row["clients"] == "1+1" else 5), 0), row)
            self.assertGreater(row["purchases_per_second"], 0)
            self.assertGreater(row["mean_us"], 0)
            if row["dies"] == "front":
                self.assertGreater(row["moves"], 0, "who had that front node goes on at another one")
        [stock] = found["stock"]
        self.assertTrue(stock["holds"])
        self.assertGreater(stock["sold"], 0)
        self.assertEqual(stock["offered"], stock["left"] + stock["sold"])

    def test_interrupted_it_ends_its_nodes(self):
        running = self.start("bids", "--for", "60s", "--dir", self.place)
        wait_until("the third node runs", lambda: list(self.place.glob("*/n3/node.json")), 30)
        running.send_signal(signal.SIGINT)
        _, errors = running.communicate(timeout=30)
        self.assertEqual(running.returncode, 130, errors)
        self.assertEqual(list(self.place.iterdir()), [])

    def test_reads_of_one_lot_report_the_syncs_that_they_cause(self) -> None:
        patient = "--node-option=--suspect=2000"  # After an election timeout, reads use the log.
        [row] = self.ask("reads", "--for", "1s", "--warm-up", "100ms", "--in-flight", 1, "--sync-delay", "10ms", patient)
        self.check_load(row)
        self.assertEqual((row["in_flight"], row["sync_delay_us"], row["refused"]), (1, 10_000, 0))
        self.assertLess(row["syncs_per_read"], 2, "a read in the log needs a sync on two nodes")

    def test_library_measures_a_full_load_and_lone_commands(self) -> None:
        rows = self.ask("library", "--runs", 1, "--for", "50ms", "--in-flight", 200)
        self.assertEqual(rows[0]["what"], "commands a second, 200 in flight")
        self.assertTrue(all(row["today"] > 0 for row in rows), rows)

    def test_library_accepts_an_ordering_policy(self) -> None:
        rows = self.ask("library", "--runs", 1, "--for", "50ms", "--policy", "raft")
        self.assertTrue(all(row["today"] > 0 for row in rows), rows)
        self.assertIn("sequencer", self.run_bench("library", "--policy", "paxos", code=2).stderr)

    def test_reads_refuse_a_sync_delay_that_cannot_apply(self) -> None:
        self.assertIn("at most 2s", self.run_bench("reads", "--sync-delay", "3s", code=2).stderr)
        self.assertIn("omit --durability", self.run_bench("reads", "--sync-delay", "1ms", "--durability", "memory", code=2).stderr)

    def test_each_ordering_policy_gets_a_row(self) -> None:
        rows = self.ask("policies", "--runs", 1, "--for", "1s")
        self.assertEqual([(row["policy"], row["failed"]) for row in rows], [("sequencer", 0), ("rotating", 0), ("raft", 0)])
        for row in rows:
            # A busy machine may complete none of 512 concurrent bids in this time.
            self.assertEqual(row["per_second"] > 0, row["p99_us"] > 0)
            self.assertGreater(row["single_p50_us"], 0)

    def test_keys_are_measured_beside_none(self) -> None:
        rows = self.ask("keys", "--lots", 5, "--runs", 1, "--for", "200ms")
        self.assertEqual(rows[0]["what"], "bids a second, 512 in flight")
        self.assertAlmostEqual(rows[0]["ratio"], rows[0]["keyed"] / rows[0]["plain"], delta=0.02)
        self.assertEqual((rows[-1]["what"], rows[-1]["keyed"]), ("in a flood: bids that failed", 0))

    def test_a_former_node_is_measured_beside_todays(self) -> None:
        node = BENCH.with_name("gavel-node")
        bids, *_ = self.ask("released", "--node-program", node, "--runs", 1, "--for", "200ms", "--at-least", 1000, code=3)
        self.assertAlmostEqual(bids["ratio"], bids["today"] / bids["released"], delta=0.02)
        self.assertIn("--node-program", self.run_bench("released", code=2).stderr)
        self.assertIn("is it a gavel-node?", self.run_bench("released", "--node-program", "/bin/true", code=1).stderr)
        self.assertIn("from 0 to 1000;", self.run_bench("released", "--node-program", node, "--at-least", "abc", code=2).stderr)
        self.assertIn("--at-least", self.run_bench("released", "--node-program", node, "--at-least", "nan", code=2).stderr)

    def test_killed_its_nodes_die_with_it(self):
        running = self.start("bids", "--for", "60s", "--dir", self.place)
        wait_until("three nodes run", lambda: len(list(self.place.glob("*/n?/node.json"))) == 3, 30)
        pids = [json.loads(card.read_text())["pid"] for card in self.place.glob("*/n?/node.json")]
        running.kill()
        wait_until("the nodes have exited", lambda: not any(map(stat_of, pids)), 10)


if __name__ == "__main__":
    unittest.main()
