#!/usr/bin/env python3
"""Runs the programs of `make check-arm64` under qemu-user, beside those in build/bin. Only one node is emulated, to save time."""

import pathlib
import shlex
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests/released"), str(ROOT / "tests/cluster"), str(ROOT / "tools/cluster")]
import formats_test  # noqa: E402
import procfs  # noqa: E402
from local_cluster import LocalCluster  # noqa: E402
from tmux import Tmux  # noqa: E402

PATIENCE = 120
SLOW_TIMERS = ["--heartbeat", "2s", "--suspect", "10s"]


class Arm64(formats_test.Format11):
    def emulated(self, program: str) -> pathlib.Path:
        command = ["qemu-aarch64", "-cpu", "cortex-a72", "-L", f"{ROOT}/build/arm64-sysroot", f"{ROOT}/build/arm64/bin/{program}"]
        script = self.directory / program
        script.write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
        script.chmod(0o755)
        return script

    def emulate_third_node(self) -> None:
        arm64, native = self.emulated("gavel-node"), self.cluster.programs / "gavel-node"
        self.cluster.program_of = lambda node: arm64 if node.number == 3 else native
        self.cluster.options += SLOW_TIMERS

    def make_cluster(self, directory: pathlib.Path) -> None:
        super().make_cluster(directory)
        self.emulate_third_node()

    def assert_all_agree(self, *groups: str) -> None:
        self.assertIn("qemu-aarch64", procfs.read(self.cluster.node(3).process.pid, "cmdline"))
        for group in groups:
            verdicts = {row["node"]: row["verdict"] for row in self.gavel("cluster", "verify", group)}
            self.assertEqual(verdicts, dict.fromkeys(("n1", "n2", "n3"), "agrees"), group)

    def test_the_node_continues_the_released_sample(self) -> None:
        self.test_nodes_go_on_with_the_data()
        self.assert_all_agree("directory", *self.groups)

    def test_a_new_node_joins_and_the_sniffer_shows_the_clients_bid(self) -> None:
        self.cluster = LocalCluster(self.directory / "new", tied=True)
        self.addCleanup(self.cluster.kill_all)
        self.emulate_third_node()
        self.cluster.start(3)
        self.cluster.wait_joined(PATIENCE)
        self.gavel("auction", "item", "add", "A lamp", "--id", "lamp", "--start", "5")
        self.gavel("auction", "start", "lamp", "--duration", "1h")
        client = self.cluster.client([self.cluster.node(3)])
        client.wait_for_voters("lamp", ["n1", "n2", "n3"], PATIENCE)
        with Tmux([self.emulated("gavel-sniff"), "--screen", *client.options, "--timeout", PATIENCE]) as sniffer:
            sniffer.wait_for(r"(?s)n1 +up.*n2 +up.*n3 +up.*lamp", PATIENCE)
            client.program = str(self.emulated("gavel"))
            self.assertEqual(client.ask("bid", "lamp", 25, "--as", "ann", "--timeout", 60, timeout=PATIENCE)["verdict"], "accepted")
            sniffer.wait_for(r"ann +bid 25.00 +lamp .*accepted", PATIENCE)
        self.assert_all_agree("directory", "lamp")


if __name__ == "__main__":
    unittest.main(defaultTest=[f"Arm64.{name}" for name in vars(Arm64) if name.startswith("test_")], verbosity=2)
