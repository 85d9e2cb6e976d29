#!/usr/bin/env python3
"""The program against three real nodes: every command, every exit code, and the shell.   commands_test.py GAVEL GAVEL_NODE"""

import json
import os
import pathlib
import signal
import sys
import tempfile
import time
import unittest

from program import ProgramTest
from corruption_reports import CorruptionReports
from patient_cluster import PatientCluster
from processes import wait_until
from terminal import Terminal

NODE = sys.argv.pop(2)
GAVEL = sys.argv.pop(1)


class Commands(ProgramTest):
    PROGRAM = GAVEL

    @classmethod
    def setUpClass(cls):
        folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.addClassCleanup(CorruptionReports(folder).check)
        cls.cluster = PatientCluster(folder, "house", tied=True, options=("--slots", "64"))  # Most auctions outlast their test.
        cls.cluster.programs = pathlib.Path(NODE).parent
        cls.addClassCleanup(cls.cluster.kill_all)
        cls.cluster.start(3)
        cls.cluster.wait_joined()

    def setUp(self):
        super().setUp()
        os.environ.update(GAVEL_CLUSTER="house", GAVEL_BEACON_PORT=str(self.cluster.beacon_port))
        self.settled_ring()  # The tests share the cluster.

    def settled_ring(self):
        """Waits until the metadata group has three voters and a leader, and suspects no node."""
        def settled():
            ring = self.data("cluster", "ring", "directory", "--timeout", "20")[0]
            settled.problem = ring
            return len(ring["ring"]) == 3 and ring["leader"] in ring["ring"] and not ring["suspects"] and ring
        return wait_until("the ring is complete", settled, 60, interval=0.1)

    def gavel(self, *args: str, code: int = 0) -> str:
        run = self.run_program(*args, code=code)
        return run.stdout if code == 0 else run.stderr

    def data(self, *args: str):
        return json.loads(self.gavel(*args, "-o", "json"))

    def open_lot(self, lot: str, length: str = "60s"):
        self.gavel("auction", "item", "add", "A lamp", "--start", "20.00", "--id", lot, "--seller", "sue")
        self.gavel("auction", "start", lot, "--duration", length)

    def test_an_item_is_added_started_bid_for_and_sold(self):
        self.open_lot("sold", "8s")  # The calls come after 6 and 7 seconds.
        bid = self.data("bid", "sold", "25.00", "--as", "ann")
        self.assertEqual((bid["verdict"], bid["ordinal"]), ("accepted", 1))
        found = self.data("auction", "history", "sold", "--session", str(bid["session"]), "--number", str(bid["number"]))
        self.assertEqual([(b["bidder"], b["amount"]) for b in found], [("ann", "25.00 EUR")])
        told = [json.loads(line) for line in self.gavel("watch", "sold", "-f", "-o", "jsonl").splitlines()]
        self.assertEqual([t["event"] for t in told if t["event"] != "chat"], ["bid", "closed"])
        self.assertEqual([t["text"] for t in told if t["event"] == "chat"],
                         ["going once at 25.00 EUR", "going twice at 25.00 EUR"])
        self.assertEqual(self.data("auction", "result", "sold")["winner"], "ann")
        self.assertIn("ann won for 25.00 EUR", self.gavel("auction", "result", "sold"))

    def test_of_an_item_that_is_auctioned_again_each_result_can_be_asked_for(self):
        self.open_lot("cup", "1s")
        wait_until("the cup is unsold", lambda: self.data("auction", "item", "show", "cup")["state"] == "unsold", 20, 0.1)
        self.gavel("auction", "start", "cup", "--duration", "60s")
        told = self.gavel("auction", "result", "cup", code=4)
        self.assertIn("cup.2 has no result yet", told)
        self.assertIn("gavel auction result cup.1", told)
        self.assertEqual(self.data("auction", "result", "cup.1")["auction"], "cup")
        # Whatever is asked, the item's id means the newest.
        for typed, meant in (("cup", "cup.2"), ("cup.1", "cup"), ("cup.2", "cup.2")):
            self.assertEqual(self.data("auction", "show", typed)["auction"], meant)
            self.assertEqual(self.data("cluster", "ring", typed)[0]["group"], meant)
            self.assertEqual({row["group"] for row in self.data("cluster", "members", typed)}, {meant})
            self.assertEqual(self.data("room", "show", typed)["room"], meant)

    def test_what_is_refused_says_why_and_what_would_be_enough(self):
        self.open_lot("refused")
        self.gavel("bid", "refused", "25", "--as", "ann")
        self.assertIn("26.00 EUR", self.gavel("bid", "refused", "25", "--as", "bob", code=3))
        self.assertIn("EUR", self.gavel("bid", "refused", "30 USD", "--as", "bob", code=3))
        self.assertIn("own item", self.gavel("bid", "refused", "30", "--as", "sue", code=3))
        self.assertIn("already", self.gavel("auction", "item", "add", "Another", "--start", "1", "--id", "refused", code=3))
        self.assertIn("is already running", self.gavel("auction", "start", "refused", code=3))

    def test_who_leads_and_bids_again_is_asked_at_a_terminal_and_told_elsewhere(self):
        self.open_lot("twice")
        self.gavel("bid", "twice", "25", "--as", "ann")
        again = self.run_program("bid", "twice", "26", "--as", "ann")
        self.assertEqual((again.returncode, again.stderr), (0, "gavel: ann was already the high bidder, at 25.00 EUR\n"))
        for answer, code, price in (("n", 3, "26.00 EUR"), ("y", 0, "30.00 EUR")):
            t = Terminal([GAVEL, "bid", "twice", "30", "--as", "ann"])
            t.wait_for("you are already the high bidder in twice, at 26.00 EUR; bid 30.00 EUR anyway? [y/N] ")
            t.type(answer + "\n")
            self.assertEqual(t.wait_for_end(), code)
            self.assertEqual(self.data("auction", "show", "twice")["price"], price)

    def test_a_bid_that_was_taken_does_not_look_refused_because_nobody_reads(self):
        self.open_lot("unread")
        with open("/dev/full", "w", encoding="utf-8") as full:
            self.run_program("bid", "unread", "25", "--as", "ann", stdout=full, code=0, words=["the command succeeded"])
        self.assertEqual(self.data("auction", "show", "unread")["leader"], "ann")

    def test_watch_tells_how_an_auction_stands(self):
        self.open_lot("stands")
        self.assertRegex(self.gavel("watch", "stands"), r"open until \d{4}-\d\d-\d\d [\d:]{8} \w+, \d+s left\nno bid yet; the minimum bid is 20.00 EUR")
        self.gavel("bid", "stands", "25", "--as", "ann")
        told = [json.loads(line) for line in self.gavel("watch", "stands", "-o", "jsonl").splitlines()]
        self.assertEqual([(t["event"], t.get("leader")) for t in told], [("bid", None), ("state", "ann")])

    def test_what_is_unknown_is_not_found(self):
        self.assertIn("'nowhere'", self.gavel("bid", "nowhere", "5", code=4))
        self.assertIn("'nothing'", self.gavel("auction", "start", "nothing", code=4))
        self.assertIn("'nowhere'", self.gavel("auction", "show", "nowhere", code=4))

    def test_participants_come_and_go(self):
        self.open_lot("presence")
        self.gavel("auction", "join", "presence", "--as", "ann")
        self.assertEqual(self.data("auction", "show", "presence")["present"], ["ann"])
        self.gavel("auction", "leave", "presence", "--as", "ann")
        self.assertEqual(self.data("auction", "show", "presence")["present"], [])

    def test_many_bidders_and_every_replica_agree(self):
        self.open_lot("busy")
        lines = self.gavel("load", "bids", "busy", "--bidders", "3", "--duration", "2s", "-o", "jsonl").splitlines()
        accepted = {(b["session"], b["number"]) for b in map(json.loads, lines) if b["accepted"]}
        self.assertGreater(len(accepted), 0)
        replicas = self.data("cluster", "replicas", "busy")
        self.assertEqual(len(replicas), 3)
        for replica in replicas:
            self.assertEqual({(b["session"], b["number"]) for b in replica["bids"]}, accepted)
            self.assertEqual(replica["count"], len(accepted))

    def test_status_shows_nodes_roles_and_the_ring(self):
        ring = self.settled_ring()
        groups = [g for g in self.data("status")["groups"] if g["group"] == "directory"]
        self.assertEqual(len(groups), 3)
        self.assertEqual(sum(g["role"] == "leader" for g in groups), 1)
        self.assertTrue(all(g["lag"] is not None for g in groups))
        self.assertIn("3 nodes up", self.gavel("status").splitlines()[0])
        drawn = self.gavel("cluster", "ring", "directory")
        for word in ("┌─", "[n", "◀─", "last election token"):
            self.assertIn(word, drawn)
        self.assertEqual((sorted(ring["ring"]), ring["suspects"]), (["n1", "n2", "n3"], []))
        self.assertIn(ring["leader"], ring["ring"])
        self.assertIn("directory", self.gavel("cluster", "ring", "nowhere", code=4))

    def test_health_is_a_line_or_an_object_and_an_exit_code(self):
        self.assertEqual(self.data("health", "--wait", "20s")["health"], "healthy")
        self.assertEqual(len(self.gavel("health", "--expect", "3", "--wait", "20s").splitlines()), 1)
        self.assertIn("has 3 nodes of the 4 expected", self.run_program("health", "--expect", "4", code=1).stdout)

    def test_a_log_level_is_set_on_one_node_or_on_all(self):
        self.assertEqual(self.data("cluster", "log-level", "n2", "debug")[0]["level"], "debug")
        self.assertEqual([row["node"] for row in self.data("cluster", "log-level", "all", "info")], ["n1", "n2", "n3"])
        self.assertIn("trace, debug, info, warn", self.gavel("cluster", "log-level", "n2", code=2))
        self.assertIn("'loud'", self.gavel("cluster", "log-level", "all", "loud", code=2))
        self.assertIn("n1, n2, n3", self.gavel("cluster", "log-level", "n9", "info", code=4))

    def test_status_follows_in_place_at_a_terminal_until_it_is_interrupted(self):
        t = Terminal([GAVEL, "status", "--follow", "--interval", "200ms"])
        for _ in range(3):  # again and again, each in the place of the former one
            t.wait_for("\x1b[H")
            t.wait_for("nodes up")
            t.wait_for("directory")
        t.type("\x03")
        t.wait_for("\x1b[?7h")
        self.assertEqual(t.wait_for_end(), 130)
        t = Terminal([GAVEL, "status"], NO_COLOR="1")
        t.wait_for("nodes up")
        self.assertNotIn("\x1b[", t.seen)

    def test_who_is_whose(self):
        shell = self.start("--as", "ann", "shell")
        print("report -o jsonl", file=shell.stdin, flush=True)
        report = json.loads(next(line for line in shell.stdout if line.startswith("{")))
        self.assertEqual(report["name"], "ann")
        servers = {s["node"]: s for s in self.data("cluster", "nodes")}
        self.assertEqual(servers[report["gateway"]]["uid"], report["gateway_uid"])
        self.assertEqual(sum(s["manager"] for s in servers.values()), 1)
        mine = [c for c in self.data("cluster", "clients") if c["id"] == report["client"]]
        self.assertEqual([(c["name"], c["node"], c["stays"], c["watches"]) for c in mine],
                         [("ann", report["gateway"], True, ["directory"])])
        self.assertEqual([c["id"] for c in self.data("cluster", "clients", report["gateway"]) if c["name"] == "ann"], [report["client"]])
        shell.communicate("exit\n", timeout=30)
        wait_until("the shell has left", lambda: all(c["name"] != "ann" for c in self.data("cluster", "clients")), 3)
        self.assertIn("n1, n2, n3", self.gavel("cluster", "clients", "n9", code=4))

    def test_clients_that_stay_are_shared_out(self):
        # One after the other: nodes learn of each other's clients by beats, so what comes at one moment goes to one node.
        shells, served = [], []
        deadline = time.monotonic() + 30
        for n in range(6):
            shells.append(self.start("--as", f"c{n}", "shell"))
            while len(served) <= n:
                self.assertLess(time.monotonic(), deadline, served)
                served = [c["node"] for c in self.data("cluster", "clients") if c["stays"]]
        for shell in shells:
            shell.communicate("exit\n", timeout=30)
        counts = [served.count(node) for node in ("n1", "n2", "n3")]
        self.assertLessEqual(max(counts) - min(counts), 2, counts)

    def test_a_node_that_nobody_can_replace_keeps_its_seat_when_it_is_drained(self):
        self.open_lot("drained")
        self.assertIn("drained", self.gavel("cluster", "drain", "n2", code=3))
        self.assertIn("draining", [s["state"] for s in self.data("cluster", "nodes")])
        self.assertIn("capacity to replace n2", " ".join(h["what"] for h in self.data("status")["healing"]))
        self.assertTrue(self.data("cluster", "undrain", "n2")["changed"])
        self.assertEqual({s["state"] for s in self.data("cluster", "nodes")}, {"up"})
        self.assertIn("is still up", self.gavel("cluster", "remove", "n2", code=3))
        self.assertIn("n1", self.gavel("cluster", "drain", "nobody", code=4))

    def test_the_lead_is_handed_over_and_bids_only_take_longer(self):
        self.open_lot("handed")
        self.gavel("bid", "handed", "25", "--as", "ann")
        for node in ("n1", "n3", "n2"):
            self.assertEqual(self.data("cluster", "transfer-leader", "handed", node)["leader"], node)
            leaders = [m["node"] for m in self.data("cluster", "members", "handed") if m["role"] == "leader"]
            self.assertEqual(leaders, [node])
        self.assertIn("already", self.gavel("cluster", "transfer-leader", "handed", "n2"))
        self.assertEqual(self.data("bid", "handed", "30", "--as", "bob")["verdict"], "accepted")
        self.assertIn("no auction 'nothing'", self.gavel("cluster", "transfer-leader", "nothing", "n1", code=4))

    def test_every_replica_has_the_same_state_and_so_has_a_backup(self):
        self.open_lot("verified")
        self.gavel("bid", "verified", "25", "--as", "ann")
        for group in ("verified", "directory"):
            rows = self.data("cluster", "verify", group)
            self.assertEqual({r["verdict"] for r in rows}, {"agrees"})
            self.assertEqual(len({r["digest"] for r in rows}), 1)
            self.assertEqual(len(rows), 3)
        file = f"{self.place}/house.gavel"
        written = {g["group"]: g for g in self.data("cluster", "backup", "--to", file)}
        self.assertIn("directory", written)
        self.assertEqual(written["verified"]["bids"], 1)
        self.assertEqual(self.data("cluster", "verify", "--file", file)[-1]["verdict"], "holds")
        self.assertEqual([b["bidder"] for b in self.data("auction", "history", "verified", "--file", file)], ["ann"])
        self.assertIn("gavel-node --bootstrap --restore", self.gavel("cluster", "restore", file))
        backup = pathlib.Path(file)
        whole = backup.read_bytes()
        backup.write_bytes(whole[:200] + bytes([whole[200] ^ 1]) + whole[201:])
        self.assertIn("corrupt", self.gavel("cluster", "verify", "--file", file, code=1))
        self.gavel("cluster", "restore", file, code=1)

    def test_find_hears_the_nodes_and_a_stranger_is_told_the_names(self):
        self.assertEqual(len(self.data("cluster", "find")), 3)
        node = self.data("cluster", "find")[0]["client_endpoint"].removeprefix("tcp://")
        said = self.gavel("--cluster", "other", "--node", node, "auction", "item", "list", code=5)
        self.assertIn("'other'", said)
        self.assertIn("'house'", said)

    def test_events_show_above_the_prompt_and_leave_what_is_being_typed(self):
        self.open_lot("shown")
        shell = Terminal([GAVEL, "--as", "ann", "shell"])
        shell.wait_for("gavel> ")
        shell.type("join shown\r")
        shell.wait_for("ann has joined")
        shell.wait_for("gavel> ")
        shell.type("bid shown 30.")
        shell.wait_for("30.")
        self.gavel("bid", "shown", "25", "--as", "bob")
        shell.wait_for("bob is the high bidder at 25.00 EUR")
        shell.wait_for("bid shown 30.")
        shell.type("50\r")
        shell.wait_for("30.50 EUR is the high bid")
        shell.type("his\tsho\t\r")
        shell.wait_for("30.50 EUR")
        shell.type("exit\r")
        self.assertEqual(shell.wait_for_end(), 0)

    def test_the_shell_completes_what_can_be_started_and_how(self):
        self.open_lot("tab-running")
        self.gavel("auction", "item", "add", "A lamp", "--start", "20.00", "--id", "tab-offered")
        shell = Terminal([GAVEL, "--as", "ann", "shell"])
        shell.wait_for("gavel> ")
        shell.type("auction start tab-\t")
        shell.wait_for("offered ")
        shell.type("--order ro\t")
        shell.wait_for("tating ")
        shell.type("--duration 5s\r")
        shell.wait_for("tab-offered runs until")
        shell.type("exit\r")
        self.assertEqual(shell.wait_for_end(), 0)

    def test_the_shell_at_a_pipe_does_the_same_commands(self):
        self.open_lot("piped")
        run = self.run_program("--as", "ann", "shell", typed="join piped\nbid piped 25\nauction show piped\nexit\n", code=0)
        self.assertIn("ann is the high bidder at 25.00 EUR", run.stdout)

    def test_the_shell_keeps_no_value_of_a_line_for_the_next(self):
        lines = ["auction item add Jug --start 20 --id kept-1 --increment 7", "auction item add Jug --start 20 --id kept-2",
                 "auction start kept-1 --order raft", "auction start kept-2", "sale add kept-3 Sale --premium 17",
                 "sale add kept-4 Sale"]
        self.assertEqual(self.run_program("shell", typed="\n".join(lines)).stderr, "")
        self.assertEqual(["7.00" in self.gavel("auction", "item", "show", item) for item in ("kept-1", "kept-2")], [True, False])
        self.assertEqual([row["order"] for row in self.data("auction", "list") if row["id"].startswith("kept-")], ["raft", "sequencer"])
        self.assertEqual(["17" in str(self.data("sale", "show", sale)["premium"]) for sale in ("kept-3", "kept-4")], [True, False])

    def test_an_unknown_outcome_names_the_command_that_finds_out(self):
        self.open_lot("doubt")
        shell = self.start("--as", "ann", "--timeout", "4", "shell")
        print("bid doubt 25", file=shell.stdin, flush=True)
        while "25.00 EUR is the high bid" not in (line := shell.stdout.readline()):
            self.assertTrue(line, "the shell ended before it printed the bid")
        stopped = [node.process for node in self.cluster.nodes[1:]]
        try:
            for node in stopped:
                node.send(signal.SIGSTOP)
            _, said = shell.communicate("bid doubt 30\n", timeout=30)
        finally:
            for node in stopped:
                node.send(signal.SIGCONT)
        self.assertEqual(shell.returncode, 6, said)
        self.assertIn("outcome unknown", said)
        command = said.split("to find out: gavel ")[1].splitlines()[0].split()
        found = self.run_program(*command, "--timeout", "20")
        self.assertIn(found.returncode, (0, 4), found.stderr)


if __name__ == "__main__":
    unittest.main()
