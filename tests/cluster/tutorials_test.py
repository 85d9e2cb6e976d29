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
from processes import plain_environment
from sample_sale import PASSWORD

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
        """the tutorial of a leader election works as written"""
        self.follow(TUTORIALS / "watch-an-election.md")


if __name__ == "__main__":
    unittest.main()
