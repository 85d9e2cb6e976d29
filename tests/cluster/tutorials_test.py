"""Runs the commands of the tutorials in a shell, and compares the results with the output that the pages show.

The library tutorial needs a compiler: tests/install builds and runs its program.
"""

import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import textwrap
import unittest

from corruption_reports import fail_on_corruption
from harness import ROOT
from local_cluster import programs_directory
from patient_cluster import PATIENCE, SLOW_HEARTBEATS
from processes import plain_environment
from sample_sale import PASSWORD
from tmux import Tmux

TUTORIALS = ROOT / "tools/docs/tutorials"
END = "end of command, exit code"
PAYS = ("gavel shop buy", "gavel sale pay")
REJECTED = 3
STABLE = re.compile(r"\d+\.\d\d EUR|\b[A-Z]{4,}\b")  # amounts and column names
# The programs are built already, so make only calls the cluster tool. One payment in ten is declined, and the reader tries again.
PRELUDE = f"""\
exec 2>&1
make() {{ tools/cluster/cluster "$@"; }}
gavel() {{ command gavel "$@" <<< {PASSWORD}; }}
until_approved() {{ for _ in 1 2 3 4 5 6 7 8; do "$@"; code=$?; [ $code = {REJECTED} ] || break; done; return $code; }}
"""
# A block of output, a text to type, or a key. Outside its blocks, the page names a key only where the reader presses it.
LAB_STEP = re.compile(r"(?s)```\w+\n(?P<block>.*?) *```|(?i:type|press) `(?P<text>.*?)`|\b(?P<key>F\d|Enter)\b(?P<twice> twice)?")
# These depend on the order in which the sniffer receives the messages.
VARYING_WORDS = {"announces", "the", "commit", "Ack", "last", "heartbeat", "lost", "returns"}


def steps_of(page: pathlib.Path) -> list[tuple[str, str]]:
    """Returns each command that follows a prompt, with the output below it."""
    blocks = (textwrap.dedent(block) for block in re.findall(r"(?s)```console\n(.*?) *```", page.read_text()))
    return [step for block in blocks for step in re.findall(r"(?m)^\$ (.*)\n((?:(?!\$ ).*\n)*)", block)]


def run_in(directory: pathlib.Path, commands: list[str]) -> list[tuple[str, str]]:
    """Runs the commands in one shell, in a directory that looks like a built checkout. Returns their outputs and exit codes."""
    tool = directory / "tools/cluster/cluster"
    tool.parent.mkdir(parents=True)
    real = [sys.executable, str(ROOT / "tools/cluster/cluster"), "--dir", str(directory / "build/cluster")]
    tool.write_text(f'#!/bin/sh\nexec {shlex.join(real)} "$@"\n')
    tool.chmod(0o755)
    (directory / "tools/docs").symlink_to(ROOT / "tools/docs")
    (directory / "build").mkdir()
    (directory / "build/bin").symlink_to(programs_directory().resolve())
    environment = {**plain_environment(), "GAVEL_BIN": str(directory / "build/bin"), "XDG_STATE_HOME": str(directory / "state")}
    script = PRELUDE + "".join(f"{'until_approved ' * line.startswith(PAYS)}{line}\necho \"{END} $?\"\n" for line in commands)
    try:
        # timeout ends the shell's background jobs too.
        done = subprocess.run(["timeout", "120", "bash", "-c", script], cwd=directory, env=environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, text=True, check=False)
    finally:
        subprocess.run([tool, "down"], env=environment, capture_output=True, check=False)
    return re.findall(rf"(?s)(.*?){END} (\d+)\n", done.stdout)


def open_lab(directory: pathlib.Path, command: str) -> Tmux:
    """Runs the make command as the lab's container does, with only its three programs."""
    programs = directory / "bin"
    programs.mkdir()
    for name in ("gavel", "gavel-sniff"):
        (programs / name).symlink_to(programs_directory().resolve() / name)
    node = [str(programs_directory().resolve() / "gavel-node"), *SLOW_HEARTBEATS]
    (programs / "gavel-node").write_text(f'#!/bin/sh\nexec {shlex.join(node)} "$@"\n')
    (programs / "gavel-node").chmod(0o755)
    environment = {"IN_LAB_IMAGE": "1", "GAVEL_BIN": str(programs), "XDG_STATE_HOME": str(directory), "MAKEFLAGS": ""}
    return Tmux([*command.split(), "-C", ROOT, f"cluster=tools/cluster/cluster --dir {directory / 'cluster'}"], environment, rows=50)


def follow_block(lab: Tmux, block: str) -> None:
    """Runs the block's command in the lab's shell, if it has one, and waits until the screen has the block's words."""
    if block.startswith("$ "):
        command, _, block = block[2:].partition("\n")
        lab.type(f"clear; {command} && echo {len(command)} succeeded\r")
        lab.wait_for(f"^{len(command)} succeeded", PATIENCE)
    words = set(re.findall(r"\b[A-Za-z]{3,}\b", block)) - VARYING_WORDS
    print(lab.wait_for(r"(?s)\A" + "".join(rf"(?=.*\b{word}\b)" for word in words), PATIENCE).rstrip(), flush=True)


class Tutorials(unittest.TestCase):
    LANE = "patient"

    def follow(self, page: pathlib.Path) -> None:
        steps = steps_of(page)
        self.assertGreater(len(steps), 5)
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        fail_on_corruption(self, directory)
        results = run_in(directory, [command for command, _ in steps])
        for (command, shown), (output, code) in zip(steps, results):
            print(f"$ {command}\n{output}", end="", flush=True)
            self.assertEqual(int(code), REJECTED if shown.startswith("gavel:") else 0, command)
            self.assertEqual(set(STABLE.findall(shown)) - set(STABLE.findall(output)), set(), command)
        self.assertEqual(len(results), len(steps), "a command did not finish")

    def test_first_auction(self) -> None:
        """the tutorial of a first auction works as written"""
        self.follow(TUTORIALS / "first-auction.md")

    def test_run_a_sale(self) -> None:
        """the tutorial of running a sale works as written"""
        self.follow(TUTORIALS / "run-a-sale.md")

    def test_bid_in_a_sale(self) -> None:
        """the tutorial of bidding in the sample sale works as written"""
        self.follow(TUTORIALS / "bid-in-a-sale.md")

    def test_shop(self) -> None:
        """the tutorial of the shop works as written"""
        self.follow(TUTORIALS / "shop.md")

    def test_watch_an_election(self) -> None:
        """the tutorial of a leader election works as written, with only the lab's programs"""
        start, *steps = LAB_STEP.finditer((TUTORIALS / "watch-an-election.md").read_text())
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        fail_on_corruption(self, directory)
        lab = self.enterContext(open_lab(directory, start["block"].strip().removeprefix("$ ")))
        lab.wait_for(r"(?s)(OK|FAULT): .*rival-\d +bid .*The high bidder is rival-", PATIENCE)
        for step in steps:
            if step["block"]:
                follow_block(lab, textwrap.dedent(step["block"]))
            elif step["text"]:
                lab.type(step["text"])
            else:
                lab.press(*[step["key"]] * (2 if step["twice"] else 1))
        self.assertEqual(lab.wait_for_exit(), 0)


if __name__ == "__main__":
    unittest.main()
