"""`cluster shop`, as somebody who sells and buys has it: started, used by what it says, stopped, and started again."""

import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

from processes import plain_environment

ROOT = pathlib.Path(__file__).resolve().parents[2]


class Shop(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="gavel-shop-"))
        self.addCleanup(shutil.rmtree, self.directory, ignore_errors=True)
        self.addCleanup(self.cluster, "down")

    def cluster(self, *arguments: str) -> str:
        environment = {**plain_environment(), **{key: value for key, value in os.environ.items() if key == "GAVEL_BIN"}}
        done = subprocess.run([sys.executable, "-B", str(ROOT / "tools/cluster/cluster"), "--dir", str(self.directory / "cluster"),
                               *arguments], env=environment, cwd=ROOT, capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout + done.stderr

    def typed(self, lines: str) -> str:
        """What a person's shell says to them; they type the same password whenever one is asked for, and are patient
        where other tests leave Argon2id little of a processor."""
        environment = {**plain_environment(), "XDG_STATE_HOME": str(self.directory / "state")}
        done = subprocess.run(["bash", "-ec", "gavel() { command gavel --timeout 60 \"$@\" <<< 'correct horse'; }\n" + lines],
                              env=environment, cwd=ROOT, capture_output=True, text=True, timeout=120, check=False)
        self.assertIn(done.returncode, (0, 3), done.stderr)  # 3: the payment was declined
        return done.stdout + done.stderr

    def test_day(self) -> None:
        """what `make shop` says is all that it takes to sell and to buy, and the shop is there again after a stop"""
        said = self.cluster("shop", "3")
        commands = "\n".join(line for line in said.splitlines() if line.startswith("  "))
        self.assertIn("gavel seller register", commands)
        told = self.typed(commands)
        print(told, flush=True)
        self.assertRegex(told, "purchase 1|payment was declined")
        self.assertIn("the payment service is up", self.cluster("status"))
        address = self.cluster("restart", "web").split()[-1]
        for service, name in (("payment", "the payment service"), ("web", "the web server")):
            self.cluster("kill", service)
            self.assertIn(f"{name} is down", self.cluster("status"))
            self.cluster("restart", service)
            self.assertIn(f"{name} is up", self.cluster("status"))
        self.assertIn(f"at {address}", self.cluster("status"))
        self.assertIn("the payment service", self.cluster("down"))
        self.cluster("shop", "--keep")
        again = next(line for line in commands.splitlines() if "env" in line)
        self.assertIn("A lamp", self.typed(again + "\ngavel buyer purchases --as ann"))


if __name__ == "__main__":
    unittest.main()
