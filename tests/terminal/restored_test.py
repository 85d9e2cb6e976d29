#!/usr/bin/env python3
"""What is said in a cluster that was founded from a backup of what went before it.   restored_test.py GAVEL GAVEL_NODE"""

import os
import subprocess
import sys
import time
import unittest

from program import ProgramTest
from corruption_reports import fail_on_corruption
from patient_cluster import PATIENCE
from ports import own_ports
from processes import wait_until

NODE = sys.argv.pop(2)
GAVEL = sys.argv.pop(1)


class Restored(ProgramTest):
    PROGRAM = GAVEL

    def setUp(self):
        super().setUp()
        fail_on_corruption(self, self.place)
        os.environ.update(GAVEL_CLUSTER="restored", GAVEL_BEACON_PORT=str(own_ports()))

    def found(self, name: str, *options: str) -> subprocess.Popen:
        with open(self.place / f"{name}.log", "wb") as log:
            return self.start("--bootstrap", "--data-dir", name, "--name", name, *options, program=NODE, stdout=log, stderr=log)

    def gavel(self, *args: str) -> str:
        return self.run_program(*args, code=0).stdout

    def wait_for(self, *args: str):
        wait_until(f"gavel {' '.join(args)} succeeds", lambda: self.run_program(*args).returncode == 0, PATIENCE, 0.1)

    def test_of_an_auction_that_ended_before_the_backup_it_is_said_at_once_that_its_log_is_gone(self):
        former = self.found("former")
        self.wait_for("auction", "item", "list")
        self.gavel("auction", "item", "add", "A vase", "--start", "20.00", "--id", "vase")
        self.gavel("auction", "start", "vase", "--duration", "6s")
        self.wait_for("bid", "vase", "25.00", "--as", "ann")
        self.wait_for("auction", "result", "vase")
        wait_until("the metadata group has the result", lambda: "sold" in self.gavel("auction", "item", "show", "vase"), PATIENCE, 0.1)
        file = self.place / "house.gavel"
        self.gavel("cluster", "backup", "--to", file)
        former.kill()
        former.wait()

        self.found("anew", "--restore", file)
        self.wait_for("auction", "result", "vase")
        for command in ("auction history", "auction show", "watch", "cluster verify", "cluster replicas", "room show"):
            began = time.monotonic()
            self.run_program(*command.split(), "vase", "--timeout", "20", code=4,
                             words=["the nodes that stored its bids have left", "gavel auction result vase"])
            self.assertLess(time.monotonic() - began, 10, command)
        self.assertIn("ann", self.gavel("auction", "history", "vase", "--data-dir", self.place / "former"))


if __name__ == "__main__":
    unittest.main()
