"""The Kubernetes manifests, without Kubernetes."""

import json
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from corruption_reports import fail_on_corruption
from machines import CLIENT, may_make_namespaces
from patient_cluster import PATIENCE
from pods import MANIFESTS, Pods, kustomize, pod_spec
from processes import wait_until

SECRETS = {"gavel-node": ["cluster.key"], "gavel-operator": ["ops.key", "cluster.pub"], "gavel-web": ["web.key"]}
AS_BIDDER = ("--key", "/run/gavel/cluster.pub", "--node", "gavel:7400")
EXIT_NOT_AUTHORIZED = 7


class Manifests(unittest.TestCase):
    LANE = "patient"

    def setUp(self) -> None:
        if not may_make_namespaces():
            self.skipTest("network namespaces need root and CAP_NET_ADMIN")
        directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="gavel-pods-")))
        fail_on_corruption(self, directory)
        self.pods = Pods(directory)
        self.addCleanup(self.pods.machines.remove)
        self.acknowledged: list[str] = []
        subprocess.run([self.pods.machines.programs / "gavel", "cluster", "keygen", "cluster.key", "--operator", "ops.key",
                        "--web", "web.key"], cwd=directory, capture_output=True, check=True)
        for secret, files in SECRETS.items():
            for file in files:
                shutil.copy(directory / file, self.pods.volume(secret))

    def succeeds(self, done: subprocess.CompletedProcess[str]) -> str:
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def gavel(self, *args: str) -> subprocess.CompletedProcess[str]:
        return self.pods.run(self.pods.house["Deployment/gavel-cli"], "gavel", "--timeout", f"{PATIENCE}s", *args)

    def bid(self) -> None:
        amount = f"{10 + len(self.acknowledged)}.00"
        self.succeeds(self.gavel("bid", "lamp", amount, "--as", f"bidder{len(self.acknowledged)}", *AS_BIDDER))
        self.acknowledged.append(f"{amount} EUR")

    def assert_healthy_with_all_bids(self) -> None:
        self.succeeds(self.gavel("health", "--wait", f"{PATIENCE}s", "--expect", "3"))
        history = json.loads(self.succeeds(self.gavel("history", "lamp", "-o", "json")))
        self.assertEqual([bid["amount"] for bid in history], self.acknowledged)

    def assert_refuses(self, kustomization: str, reason: str) -> None:
        done = self.pods.run(kustomize(MANIFESTS / kustomization)["Job/gavel-bootstrap"])
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertIn(reason, done.stderr)

    def test_life_of_a_cluster(self) -> None:
        """the Kubernetes manifests keep every bid through new addresses, a lost volume and a restore"""
        pods = self.pods
        self.assert_refuses("restore", "the backup was not found")
        (pods.volume("data-gavel-0") / "lost+found").mkdir()
        self.succeeds(pods.run(kustomize(MANIFESTS / "bootstrap")["Job/gavel-bootstrap"]))
        self.assert_refuses("bootstrap", "holds data")
        pods.start_nodes(0, 1, 2)
        self.succeeds(self.gavel("auction", "item", "add", "Lamp", "--id", "lamp", "--start", "10", *AS_BIDDER))
        self.succeeds(self.gavel("auction", "start", "lamp", "--duration", "1h", *AS_BIDDER))
        self.bid()

        # As soon as the replacement is ready, a rollout may stop another node.
        pods.delete_nodes(0)
        pods.delete_volume(0)
        self.assert_refuses("bootstrap", "the Service gavel exists")
        pods.start_nodes(0)
        pods.delete_nodes(2)
        self.bid()
        pods.start_nodes(2)
        advice = wait_until("health names the old ID", lambda: re.search(
            r"Remove its old ID with: gavel (cluster remove \w+) \[", self.gavel("health").stdout), PATIENCE)
        self.succeeds(self.gavel(*advice[1].split(), "--yes"))

        pods.delete_nodes(0, 1, 2)
        pods.start_nodes(0, 1, 2)
        self.bid()
        self.assert_healthy_with_all_bids()

        web = pods.house["Deployment/gavel-web"]
        self.succeeds(pods.run(web, part="initContainers"))
        self.assertEqual(self.gavel("bid", "lamp", "99", "--as", "ann", *AS_BIDDER).returncode, EXIT_NOT_AUTHORIZED)
        pods.start(web, CLIENT, "gavel-web")
        self.succeeds(pods.run(pods.house["CronJob/gavel-backup"]))

        pods.delete_nodes(0, 1, 2)
        for ordinal in range(3):
            pods.delete_volume(ordinal)
        pods.has_services = False
        self.succeeds(pods.run(kustomize(MANIFESTS / "restore")["Job/gavel-bootstrap"]))
        pods.start_nodes(0, 1, 2)
        self.assert_healthy_with_all_bids()
        wait_until("the web server reaches the restored cluster",
                   lambda: pods.responds("127.0.0.1", pod_spec(web)["containers"][0], "http", "/api/health"), PATIENCE)
