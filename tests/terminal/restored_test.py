#!/usr/bin/env python3
"""What is said in a cluster that was founded from a backup of what went before it.   restored_test.py GAVEL GAVEL_NODE"""

import os
import pathlib
import subprocess
import sys
import tempfile
import time
import unittest

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / folder) for folder in ("tools/cluster", "tests/cluster")]

from corruption_reports import fail_on_corruption  # noqa: E402
from patient_cluster import PATIENCE  # noqa: E402
from ports import own_ports  # noqa: E402

NODE = sys.argv.pop(2)
GAVEL = sys.argv.pop(1)


class Restored(unittest.TestCase):
    def setUp(self):
        place = tempfile.TemporaryDirectory()
        self.addCleanup(place.cleanup)
        self.place = pathlib.Path(place.name)
        fail_on_corruption(self, self.place)
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith("GAVEL_")}
        self.environment.update(GAVEL_CLUSTER="restored", GAVEL_BEACON_PORT=str(own_ports()), XDG_STATE_HOME=place.name)

    def found(self, name: str, *options: str) -> subprocess.Popen:
        with open(self.place / f"{name}.log", "wb") as log:
            node = subprocess.Popen([NODE, "--bootstrap", "--data-dir", self.place / name, "--name", name, *options],
                                    env=self.environment, stdout=log, stderr=log)
        self.addCleanup(node.wait)
        self.addCleanup(node.kill)
        return node

    def run_gavel(self, *args: str) -> subprocess.CompletedProcess:
        return subprocess.run([GAVEL, *map(str, args)], env=self.environment, capture_output=True, text=True, timeout=60)

    def gavel(self, *args: str) -> str:
        run = self.run_gavel(*args)
        self.assertEqual(run.returncode, 0, run.stderr)
        return run.stdout

    def wait_for(self, *args: str):
        deadline = time.monotonic() + PATIENCE
        while (run := self.run_gavel(*args)).returncode != 0:
            self.assertLess(time.monotonic(), deadline, run.stderr)
            time.sleep(0.1)

    def test_of_an_auction_that_ended_before_the_backup_it_is_said_at_once_that_its_log_is_gone(self):
        former = self.found("former")
        self.wait_for("auction", "item", "list")
        self.gavel("auction", "item", "add", "A vase", "--start", "20.00", "--id", "vase")
        self.gavel("auction", "start", "vase", "--duration", "6s")
        self.wait_for("bid", "vase", "25.00", "--as", "ann")
        self.wait_for("auction", "result", "vase")
        deadline = time.monotonic() + PATIENCE
        while "sold" not in self.gavel("auction", "item", "show", "vase"):  # the directory has it as well
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.1)
        file = self.place / "house.gavel"
        self.gavel("cluster", "backup", "--to", file)
        former.kill()
        former.wait()

        self.found("anew", "--restore", file)
        self.wait_for("auction", "result", "vase")
        for command in ("auction history", "auction show", "watch", "cluster verify", "cluster replicas", "room show"):
            began = time.monotonic()
            run = self.run_gavel(*command.split(), "vase", "--timeout", "20")
            self.assertEqual(run.returncode, 4, f"{command}: {run.stderr}")
            self.assertIn("the nodes that stored its bids have left", run.stderr)
            self.assertIn("gavel auction result vase", run.stderr)
            self.assertLess(time.monotonic() - began, 10, command)
        self.assertIn("ann", self.gavel("auction", "history", "vase", "--data-dir", self.place / "former"))


if __name__ == "__main__":
    unittest.main()
