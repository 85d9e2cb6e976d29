"""Plain commands find the Makefile's cluster. They probe the default beacon port, so they run in a network namespace."""

import os
import pathlib
import subprocess
import tempfile
import unittest

from local_cluster import LocalCluster, programs_directory
from patient_cluster import COMMAND_LIMIT
from processes import plain_environment

NOTICE = "using the local cluster in"


class CheckoutCluster(unittest.TestCase):
    LANE = "patient"

    def setUp(self) -> None:
        holder = self.enterContext(subprocess.Popen(["unshare", "--net", "sh", "-c", "ip link set lo up && echo ready && exec cat"],
                                                    stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        if not holder.stdout.readline():
            self.skipTest("cannot create network namespaces")
        self.inside = ["nsenter", "--net", "--target", str(holder.pid)]
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.checkout = self.directory / "checkout"
        (self.checkout / "tools/cluster").mkdir(parents=True)
        (self.checkout / "tools/cluster/cluster").touch()

    def start(self, directory: pathlib.Path, **identity: object) -> LocalCluster:
        cluster = LocalCluster(directory, tied=True, prefix=lambda _: self.inside, **identity)
        self.addCleanup(cluster.kill_all)
        cluster.start(1)
        return cluster

    def typed(self, line: str, folder: str = ".", **variables: str) -> subprocess.CompletedProcess:
        program, *arguments = line.split()
        return subprocess.run([*self.inside, programs_directory().resolve() / program, *arguments], cwd=self.checkout / folder,
                              env={**plain_environment(), "XDG_STATE_HOME": str(self.directory / "state"), **variables},
                              input="a good password\n", capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False)

    def assert_not_found(self, options: str = "", folder: str = ".", **variables: str) -> None:
        done = self.typed(f"gavel --timeout 0.1 {options} auction list", folder, **variables)
        self.assertEqual((done.returncode, NOTICE in done.stderr), (5, False), done.stderr)

    def test_fallback(self) -> None:
        """gavel and gavel-sniff use the checkout's running cluster, unless another one is named or responds"""
        local = self.start(self.checkout / "build/cluster")
        for line in ("gavel account create ann", "gavel login ann", "gavel status", "gavel-sniff -n 1"):
            done = self.typed(line + " --timeout 30")
            self.assertEqual((done.returncode, NOTICE in done.stdout), (0, False), done.stderr)
            self.assertIn(f"{line.split()[0]}: {NOTICE} build/cluster\n", done.stderr)
        self.assertIn("ann", self.typed("gavel account whoami", "tools").stdout)
        self.assertIn("ann", self.typed("gavel account whoami", **local.environment()).stdout)
        self.assertEqual(self.typed("gavel version").stderr, "")
        self.assert_not_found("--cluster gavel")
        self.assert_not_found("--node 127.0.0.1:7401")
        self.assert_not_found(GAVEL_BEACON_PORT="7420")
        self.assert_not_found(folder="..")
        os.chown(local.state_file, 1, -1)
        self.assert_not_found()
        local.save()

        default = self.start(self.directory / "default", name="gavel", beacon_port=7420)
        self.assertEqual(self.typed("gavel --cluster gavel --timeout 30 auction list").returncode, 0)
        self.assertIn(default.node(1).uid, self.typed("gavel cluster nodes -o json").stdout)
        default.kill_all()
        local.kill_all()
        self.assert_not_found()
        local.state_file.write_text("{")
        self.assert_not_found()
