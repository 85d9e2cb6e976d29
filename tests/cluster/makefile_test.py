"""The Makefile's cluster targets, and the README's walk-through in tmux."""

import argparse
import pathlib
import re
import runpy
import shlex
import shutil
import subprocess
import tempfile
import time
import unittest
from unittest import mock

import sample_auction
from harness import PATIENCE, ROOT
from local_cluster import LocalCluster, programs_directory
from patient_cluster import COMMAND_LIMIT
from processes import Process, stat_of, wait_until
from tmux import Tmux


class MakeTargets(unittest.TestCase):
    LANE = "patient"

    def setUp(self) -> None:
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(self.make, "down")

    def command(self, target: str) -> list[str]:
        """The target skips the build, and uses this test's cluster."""
        return ["env", "-u", "MAKELEVEL", "MAKEFLAGS=", f"XDG_STATE_HOME={self.directory}", "make", "--silent", "-C", str(ROOT),
                "--old-file=bus", "--old-file=deps-lab", f"cluster=tools/cluster/cluster --dir {self.directory / 'cluster'}",
                *target.split()]

    def make(self, target: str, code: int = 0) -> str:
        done = subprocess.run(self.command(target), capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def live_nodes(self) -> list:
        return LocalCluster.load(self.directory / "cluster").live()

    def test_readme(self) -> None:
        """the README's lab shows a bid, a failover, a refusal and the bot as rows in 80 by 23, without a key in the sniffer"""
        start, kill_leader, low_bid, bot = re.findall(r"(?m)^   \$ (.*)", (ROOT / "README.md").read_text())
        self.assertEqual(start, "make lab")
        lab = self.enterContext(Tmux(self.command("lab BIDDER=ann"), {"GAVEL_CLUSTER": "another"}, rows=23))
        lab.wait_for(r"rival-\d +bid ", 120)
        lab.wait_for("The high bidder is rival-")
        lab.wait_for(rf"(?s)Bid on the left.*{kill_leader}.*{low_bid}.*make restart N=.*make freeze.*make isolate.*make heal"
                     ".*e draws.*F9 quit")
        lab.wait_for("e election")
        lab.type("25\r")
        lab.wait_for(r"ann +bid 25.00 +lamp-1 .* accepted", 60)
        lab.wait_for("accepted: 25.00 EUR")
        lab.press("F2")
        lab.type(kill_leader + "\r")
        killed, = re.findall(r"killed (n\d)", lab.wait_for(r"killed n\d, the leader of lamp-1", 60))
        lab.wait_for(rf"n\d +replaces {killed} +lamp-1 .*elected", 60)
        lab.wait_for(f"{killed} .*frozen, down")
        lab.type(low_bid + "\r")
        lab.wait_for(r"python +bid 2.00 +lamp-1 .* refused \(too low\)", 90)
        lab.type(f"make restart N={killed}\r")
        lab.wait_for(f"{killed} runs as process", 60)
        lab.type(bot + "\r")
        lab.wait_for(r"bot +bid 1.00 .* accepted .* bot-[0-9a-f]{4}", PATIENCE)
        nodes = self.live_nodes()
        lab.press("F9")
        self.assertEqual(lab.wait_for_exit(), 0)
        self.assertEqual([node.alive() for node in nodes], [False] * 5)

    def test_lab_on_a_running_cluster(self) -> None:
        """the lab follows the mouse and the window's size, and leaves a running cluster to make bid and make sniff"""
        self.make("up N=3")
        lab = self.enterContext(Tmux(self.command("lab"), columns=160, rows=50))
        lab.wait_for("Latest bids", 90)
        lab.press("F4")
        lab.wait_for("F4 show all panes")
        lab.resize(80, 23)
        lab.wait_for(r"\A Gavel .* connected to n\d\n(.*\n){20} AMOUNT.*\n.*F4 show all panes")
        lab.press("F4")
        lab.wait_for(r"\A(.*\n){21} AMOUNT Enter bid  Tab chat.*\n F2")
        lab.press("q")
        lab.wait_for("Press Enter to reopen", 60)
        lab.press("Enter")
        lab.wait_for("minimum bid", 60)
        lab.click(70, 20)
        lab.type("echo $((6 * 7))nd\r")
        lab.wait_for("42nd")
        lab.click(30, 23)
        lab.wait_for("F4 show all panes")
        lab.click(77, 23)
        self.assertEqual(lab.wait_for_exit(), 0)
        self.assertEqual(len(self.live_nodes()), 3)
        for target, shown in (("bid", "The high bidder is rival-"), ("sniff", "lamp-1")):
            screen = self.enterContext(Tmux(self.command(target)))
            screen.wait_for(shown, 90)
            screen.press("q")
            self.assertEqual(screen.wait_for_exit(), 0)

    def test_lab_after_its_auction(self) -> None:
        """when the lab's auction ends, the rivals and a reopened screen continue in a new one, under any bidder's name"""
        self.make("up N=1")
        sample_auction.find_or_start(LocalCluster.load(self.directory / "cluster"), seconds=15)
        lab = self.enterContext(Tmux(self.command("lab BIDDER=O'Neil"), columns=160, rows=50))
        lab.wait_for(r"rival-\d +bid .*lamp-2", PATIENCE)
        lab.press("q")
        lab.wait_for("Press Enter to reopen", PATIENCE)
        lab.press("Enter")
        lab.wait_for("minimum bid", PATIENCE)
        lab.type("40\r")
        lab.wait_for(r"O'Neil +bid 40.00 +lamp-2 .* accepted", PATIENCE)

    def test_lab_on_a_new_cluster(self) -> None:
        """the lab's panes and rivals move to the new cluster after make down and make up, and the rivals have no limit"""
        self.make("up N=1")
        lab = self.enterContext(Tmux(self.command("lab"), columns=160, rows=50))
        lab.wait_for("Latest bids", 90)
        lab.press("F2")
        lab.type("make down && make --old-file=bus up N=1; echo $((6 * 7))nd\r")
        lab.wait_for("42nd", PATIENCE)
        name = LocalCluster.load(self.directory / "cluster").name
        lab.wait_for(rf"(?s)gavel-sniff [^\n]*{name}.*minimum bid.*Sample cluster {name}", PATIENCE)
        lab.type("gavel bid lamp-1 200 --as ann --yes --timeout 30\r")
        lab.wait_for(r"rival-\d +bid 20\d\.\d0 .* accepted", PATIENCE)
        lab.press("F9")
        self.assertEqual(lab.wait_for_exit(), 0)

    def test_lab_in_a_closed_terminal(self) -> None:
        """closing the terminal stops the lab's cluster and its tmux server"""
        with Tmux(self.command("lab")) as lab:
            lab.wait_for("Type tips", 120)
            lab.press("F2")
            lab.type("echo server $PPID.\r")
            server, = map(int, re.findall(r"server (\d+)\.", lab.wait_for(r"server \d+\.")))
            processes = [Process(server, stat_of(server)[1]), *(node.process for node in self.live_nodes())]
        wait_until("they have stopped", lambda: not any(process.alive() for process in processes), PATIENCE)
        wait_until("the lab has saved that", lambda: LocalCluster.load(self.directory / "cluster").node(1).process is None, PATIENCE)

    def test_web_in_a_closed_terminal(self) -> None:
        """closing the terminal stops the server of make web, so that its port is free again"""
        self.make("up N=1")
        programs = self.directory / "bin"
        programs.mkdir()
        # This wrapper chooses a free port, because another server may use the usual one.
        wrapper = programs / "gavel-web"
        wrapper.write_text(f'#!/bin/sh\nexec {shlex.quote(str(programs_directory() / "gavel-web"))} "$@" --listen 127.0.0.1:0\n')
        wrapper.chmod(0o700)
        for program in ("gavel", "gavel-node"):
            (programs / program).symlink_to((programs_directory() / program).resolve())
        with Tmux([ROOT / "tools/cluster/cluster", "--dir", self.directory / "cluster", "web"], {"GAVEL_BIN": str(programs)}) as web:
            web.wait_for("gavel-web serves", PATIENCE)
            server = Process(web.pid(), stat_of(web.pid())[1])
            self.addCleanup(server.kill)
        wait_until("the server has stopped", lambda: not server.alive(), PATIENCE)

    def test_nodes(self) -> None:
        """make's targets accept N= and NODE=, and their advice works as printed"""
        self.make("up N=3")
        for target, delays in (("slow N=2 DISK=7", (7, 0)), ("slow NODE=n2 NET=3", (7, 3)), ("slow N=2 MS=5 NET=0", (5, 0)),
                               ("slow N=2", (100, 100)), ("heal", (0, 0))):
            self.make(target)
            faults = LocalCluster.load(self.directory / "cluster").node(2).faults
            self.assertEqual((faults.sync_delay, faults.delay), delays, target)
        self.assertIn("n3 now drops 1%", self.make("drop N=3 PERCENT=1"))
        self.assertIn("make kill N=2", self.make("kill 2", code=2))
        self.assertIn("killed n3", self.make("kill NODE=3"))
        advice = self.make("slow N=3", code=2).split("`")[1]
        self.assertIn("n3 runs", subprocess.check_output(advice, shell=True, cwd=ROOT, text=True, timeout=COMMAND_LIMIT))
        self.assertIn("n2 runs", self.make("restart N=2"))
        self.assertIn("n4 runs", self.make("add"))

    def test_ids(self) -> None:
        """the nodes' IDs rise with their names, also for an added node and after a restart with kept data"""
        self.make("up N=3")
        self.make("add")
        self.make("down")
        subprocess.run([ROOT / "tools/cluster/cluster", "--dir", self.directory / "cluster", "up", "--keep"], check=True,
                       timeout=COMMAND_LIMIT)
        self.assertEqual([int(node.uid, 16) >> 48 for node in self.live_nodes()], [1, 2, 3, 4])

    def test_named_cluster(self) -> None:
        """with CLUSTER= or JOIN=, make bid asks before it starts a private cluster, and says so if one runs"""
        for variable, choice in (("CLUSTER=blue", "blue"), ("JOIN=127.0.0.1:9,127.0.0.1:10", "--node 127.0.0.1:9 --node 127.0.0.1:10")):
            with Tmux(self.command(f"bid {variable}"), columns=160) as screen:
                screen.wait_for(rf"gavel cluster use {choice}`.*\n.*\[y/N\]", PATIENCE)
                screen.press("Enter")
                self.assertEqual(screen.wait_for_exit(), 2)
        self.assertIn("gavel cluster use blue", self.make("sniff CLUSTER=blue", code=2))
        self.assertFalse((self.directory / "cluster").exists())
        self.make("up N=1")
        self.enterContext(Tmux(self.command("bid CLUSTER=blue"))).wait_for(r"(?s)Only `make node` reads.*q quit", PATIENCE)

    def test_ctrl_z(self) -> None:
        """a screen ignores Ctrl-Z under make, and returns to the prompt if the shell has started it"""
        self.make("up N=1")
        cluster = LocalCluster.load(self.directory / "cluster")
        shell = self.enterContext(Tmux(["bash", "--norc"], {**cluster.environment(), "PS1": "ready> ", "HISTFILE": ""}))
        for target in ("bid", "sniff"):
            shell.type(f"clear; {shlex.join(self.command(target))}; echo {target} exited with $?\r")
            shell.wait_for("q quit", PATIENCE)
            shell.press("C-z", "q")
            shell.wait_for(f"{target} exited with 0\nready>", PATIENCE)
        shell.type(f"{shlex.quote(str(cluster.programs / 'gavel-sniff'))} --screen\r")
        shell.wait_for("q quit", PATIENCE)
        shell.press("C-z")
        shell.wait_for(r"(?s)Stopped.*^ready>", PATIENCE)
        shell.type("fg\r")
        shell.wait_for("q quit", PATIENCE)

    def test_clean(self) -> None:
        """make clean stops the cluster in build/cluster, even without the programs"""
        shutil.copy(ROOT / "Makefile", self.directory)
        shutil.copytree(ROOT / "tools/cluster", self.directory / "tools/cluster")
        subprocess.run([ROOT / "tools/cluster/cluster", "--dir", self.directory / "build/cluster", "up", "1"], check=True,
                       timeout=COMMAND_LIMIT)
        node, = LocalCluster.load(self.directory / "build/cluster").live()
        self.addCleanup(node.process.kill)
        subprocess.run(["env", "-u", "GAVEL_BIN", "MAKEFLAGS=", "make", "-C", self.directory, "clean"], check=True, timeout=COMMAND_LIMIT)
        self.assertEqual((node.alive(), (self.directory / "build").exists()), (False, False))

    def test_partition(self) -> None:
        """make partition lists each auction's voters on each side, and says which side has a quorum"""
        self.make("up N=4")
        client = LocalCluster.load(self.directory / "cluster").client()
        client.start_auction(client.add_item("A lamp", "5.00", "0.50", "--id", "lamp"), 600)
        client.wait_for_voters("lamp", ["n1", "n2", "n3", "n4"], PATIENCE)
        self.assertIn("A: n1, n2\n  B: n3, n4\nNo side has a quorum", self.make("partition A=1,2 B=3,4"))
        self.assertIn("No side has a quorum", self.make("partition A=1 B=2,3,4"), "the first partition still applies")
        self.make("heal")
        self.assertIn("lamp needs 3 of its 4 voters:\n  A: n1\n  B: n2, n3, n4 (quorum)", self.make("partition A=1 B=2,3,4"))
        self.make("kill N=4")
        self.assertIn("B: n2, n3, n4 (down)\nNo side has a quorum", self.make("partition A=1 B=2,3,4"))

    def test_freeze_and_isolate(self) -> None:
        """make freeze and make isolate choose the auction's leader or node N, and make thaw and make heal undo them"""
        def state() -> tuple[list[str], dict[str, list[int]]]:
            nodes = self.live_nodes()
            return [one.name for one in nodes if one.process.stopped()], {one.name: one.faults.blocked for one in nodes if one.faults}

        self.make("up N=3")
        client = LocalCluster.load(self.directory / "cluster").client()
        client.start_auction(client.add_item("A lamp", "5.00", "0.50", "--id", "lamp"), 600)
        client.wait_for_voters("lamp", ["n1", "n2", "n3"], PATIENCE)
        wait_until("the highest ID leads", lambda: client.leader("lamp") == "n3", PATIENCE)
        self.assertIn("make freeze N=2", self.make("freeze 2", code=2))
        self.assertEqual(self.make("freeze"), "froze n3, the leader of lamp\n")
        self.assertIn("thaw 3", self.make("isolate N=1", code=2))
        self.assertEqual(state(), (["n3"], {}))
        client.ask("bid", "lamp", "5", "--as", "ann", "--timeout", PATIENCE, timeout=COMMAND_LIMIT)
        self.assertEqual([self.make("thaw"), self.make("thaw")], ["thawed n3\n", "nothing was frozen\n"])

        wait_until("the highest ID leads again", lambda: client.leader("lamp") == "n3", PATIENCE)
        self.assertIn("isolated n3, the leader of lamp\nlamp needs 2 of its 3 voters:\n  Isolated: n3\n  Others: n1, n2 (quorum)",
                      self.make("isolate"))
        client.ask("bid", "lamp", "6", "--as", "ben", "--timeout", PATIENCE, timeout=COMMAND_LIMIT)
        self.make("freeze N=1")
        self.assertEqual(state(), (["n1"], {"n1": [3], "n2": [3], "n3": [1, 2]}))
        self.assertEqual(self.make("heal"), "thawed n1\nn1, n2, n3 healed\n")
        self.assertEqual(state(), ([], {}))
        self.make("kill N=2")
        for target in ("freeze N=2", "thaw N=2", "isolate N=2"):
            self.assertIn("n2 is not running", self.make(target, code=2))
        self.assertIn("no node 9", self.make("isolate N=9", code=2))

    def test_named_auction(self) -> None:
        """AUCTION= chooses the leader, and the bid of make isolate stays uncommitted, is replaced, and never counts"""
        def row_of(node: str) -> dict:
            return wait_until(f"{node} responds", lambda: client.members("vase").get(node), PATIENCE)

        def state_of(node: str) -> str | None:
            cluster = LocalCluster.load(self.directory / "cluster")
            others = cluster.client([other for other in cluster.nodes if other.name != node])
            return next((row["state"] for row in others.try_ask("cluster", "nodes") or [] if row["node"] == node), None)

        self.make("up N=3")
        client = LocalCluster.load(self.directory / "cluster").client()
        for item in ("lamp", "vase"):
            client.start_auction(client.add_item(item, "5.00", "0.50", "--id", item), 600)
            client.wait_for_voters(item, ["n1", "n2", "n3"], PATIENCE)
        wait_until("the transfer begins", lambda: client.operate("cluster", "transfer-leader", "vase", "n1"), PATIENCE, interval=0.5)
        wait_until("n1 leads the vase", lambda: client.leader("vase") == "n1", PATIENCE)

        shown = self.make("isolate AUCTION=vase")
        self.assertRegex(shown, "(?s)^isolated n1, the leader of vase.*Sent n1 a bid")
        index, = map(int, re.findall(r"Entry (\d+) stays uncommitted", shown))
        wait_until("n1 steps down", lambda: row_of("n1")["role"] != "leader", PATIENCE)
        self.assertEqual((row_of("n1")["last"], row_of("n1")["commit"]), (index, index - 1))
        self.assertGreaterEqual(row_of(client.wait_for_leader("vase", PATIENCE))["last"], index, "the new term has taken that index")
        wait_until("n1 is marked down", lambda: state_of("n1") == "down", PATIENCE)
        time.sleep(6)  # After five seconds, a killed node would be lost, and would lose its replica.
        self.assertEqual((state_of("n1"), row_of("n1")["last"]), ("down", index))
        self.make("heal")
        wait_until("the bid is refused", lambda: (client.try_ask("auction", "show", "vase") or {}).get("rejected"), PATIENCE)
        self.assertEqual(client.ask("auction", "history", "vase"), [])
        self.assertEqual(len({replica["digest"] for replica in client.settled_replicas("vase", ["n1", "n2", "n3"], PATIENCE)}), 1)

        self.assertIn("not allowed with", self.make("freeze N=1 AUCTION=vase", code=2))
        self.assertRegex(self.make("freeze AUCTION=vase"), r"^froze n\d, the leader of vase")
        self.make("thaw")
        self.assertIn("cannot find the leader of urn", self.make("kill-leader AUCTION=urn", code=2))
        killed, = re.findall(r"^killed (n\d), the leader of vase", self.make("kill-leader AUCTION=vase"))
        wait_until("a killed node is still replaced", lambda: state_of(killed) == "lost", PATIENCE, interval=0.5)

    def test_isolate_during_a_transfer(self) -> None:
        """isolate cuts off the new leader if the leadership moves while it prepares"""
        def transfer(_cluster: LocalCluster) -> dict:
            if client.leader("lamp") != "n1":
                wait_until("a transfer", lambda: client.operate("cluster", "transfer-leader", "lamp", "n1"), PATIENCE, interval=0.5)
                wait_until("n1 leads", lambda: client.leader("lamp") == "n1", PATIENCE)
            return {}

        self.make("up N=3")
        client = LocalCluster.load(self.directory / "cluster").client()
        client.start_auction(client.add_item("A lamp", "5.00", "0.50", "--id", "lamp"), 600)
        client.wait_for_voters("lamp", ["n1", "n2", "n3"], PATIENCE)
        isolate = runpy.run_path(str(ROOT / "tools/cluster/cluster"))["isolate"]
        with mock.patch("partition_report.auction_voters", transfer):
            isolate(argparse.Namespace(dir=self.directory / "cluster", node=None, auction=None))
        self.assertEqual(self.live_nodes()[0].faults.blocked, [2, 3])

    def test_isolate_without_a_price(self) -> None:
        """make isolate sends no bid to an auction that would accept 0"""
        self.make("up N=2")
        client = LocalCluster.load(self.directory / "cluster").client()
        client.start_auction(client.add_item("A lamp", "0", "0.50", "--id", "lamp"), 600)
        self.assertNotIn("a bid", self.make("isolate"))

    def test_help(self) -> None:
        """make help lists every described target once, with the everyday ones first, in 80 columns"""
        listed = re.findall(r"(?m)^  (\S+)", self.make("help"))
        self.assertEqual(listed[:3], ["lab", "bid", "sniff"])
        self.assertLessEqual(max(map(len, self.make("help").splitlines())), 80)
        self.assertNotRegex(self.make("help"), r"(?m)^   ", "a description needs a second row")
        self.assertCountEqual(listed, re.findall(r"(?m)^([a-z-]+)[a-z -]*:.*## ", (ROOT / "Makefile").read_text()))
