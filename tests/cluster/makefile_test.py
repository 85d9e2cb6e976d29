"""The Makefile's cluster targets, and the README's walk-through in tmux."""

import pathlib
import re
import subprocess
import tempfile
import unittest

from harness import ROOT
from local_cluster import LocalCluster
from tmux import Tmux


class MakeTargets(unittest.TestCase):
    LANE = "patient"

    def setUp(self) -> None:
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(self.make, "down")

    def command(self, target: str) -> list[str]:
        """The target skips the build, and uses this test's cluster."""
        return ["env", "MAKEFLAGS=", f"XDG_STATE_HOME={self.directory}", "make", "--silent", "-C", str(ROOT), "--old-file=house",
                f"cluster=tools/cluster/cluster --dir {self.directory / 'cluster'}", *target.split()]

    def make(self, target: str, code: int = 0) -> str:
        done = subprocess.run(self.command(target), capture_output=True, text=True, timeout=90, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def test_readme(self) -> None:
        """the README's first bid and failover work as written"""
        bid, sniff, kill_leader = re.findall(r"(?m)^ *\$ make (.*)", (ROOT / "README.md").read_text())
        bidding = self.enterContext(Tmux(self.command(bid)))
        bidding.wait_for("The high bidder is rival-", 90)
        bidding.type("25\r")
        bidding.wait_for("accepted: 25.00 EUR")
        sniffer = self.enterContext(Tmux(self.command(sniff)))
        sniffer.wait_for("lamp-1")
        killed, = re.findall(r"killed (n\d), the leader of lamp-1", self.make(kill_leader))
        bidding.wait_for(r"Failover: n\d replaced")
        bidding.wait_for(r"(?s)You were outbid by rival-.*\(you\) +25.00 EUR")
        sniffer.wait_for(f"{killed} .*frozen, down or unreachable")
        setup, python = re.search(r"\$ (eval .*)\n *\$ (client/python/.*)", (ROOT / "README.md").read_text()).groups()
        script = setup.replace(" env", f" env --dir {self.directory / 'cluster'}") + " && " + python
        refused = subprocess.run(script, shell=True, cwd=ROOT, capture_output=True, text=True, timeout=90, check=False)
        self.assertIn("refused (too low)", refused.stdout, refused.stderr)
        sniffer.type("/refused auction=lamp-1\r")
        sniffer.wait_for(r"(?s)filter: refused.*Answer +lamp-1 +refused \(too low\)")
        for screen in (bidding, sniffer):
            screen.press("q")
            self.assertEqual(screen.wait_for_exit(), 0)

    def test_nodes(self) -> None:
        """make's targets accept N= and NODE=, and their advice works as printed"""
        self.make("up N=3")
        for target, delays in (("slow N=2 DISK=7", (7, 0)), ("slow NODE=n2 NET=3", (7, 3)), ("slow N=2 MS=5 NET=0", (5, 0)),
                               ("slow N=2", (100, 100)), ("heal", (0, 0))):
            self.make(target)
            faults = LocalCluster.load(self.directory / "cluster").node(2).faults
            self.assertEqual((faults.sync_delay, faults.delay), delays, target)
        self.assertIn("n3 now drops 1%", self.make("drop N=3 PERCENT=1"))
        self.assertIn("killed n3", self.make("kill NODE=3"))
        advice = self.make("slow N=3", code=2).split("`")[1]
        self.assertIn("n3 runs", subprocess.check_output(advice, shell=True, cwd=ROOT, text=True, timeout=60))
        self.assertIn("n2 runs", self.make("restart N=2"))
        self.assertIn("n4 runs", self.make("add"))

    def test_help(self) -> None:
        """make help lists every described target once, with the everyday ones first"""
        listed = re.findall(r"(?m)^  (\S+)", self.make("help"))
        self.assertEqual(listed[:3], ["bid", "sniff", "kill-leader"])
        self.assertCountEqual(listed, re.findall(r"(?m)^([a-z-]+)[a-z -]*:.*## ", (ROOT / "Makefile").read_text()))
