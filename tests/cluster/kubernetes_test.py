"""The Kubernetes manifests, without Kubernetes."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tarfile
import tempfile
import unittest

from corruption_reports import fail_on_corruption
from harness import ROOT
from machines import CLIENT, may_make_namespaces
from patient_cluster import PATIENCE
from pods import MANIFESTS, Pods, kustomize, pod_spec, read_yaml, with_component
from processes import wait_until

SECRETS = {"gavel-node": ["cluster.key"], "gavel-operator": ["ops.key", "cluster.pub"], "gavel-web": ["web.key"]}
AS_BIDDER = ("--key", "/run/gavel/cluster.pub", "--node", "gavel:7400")
EXIT_NOT_AUTHORIZED = 7
PASSWORD = "seven green umbrellas\n"
PHOTOGRAPH = ROOT / "tools/docs/sample/clock.jpg"


class Claims(unittest.TestCase):
    LANE = "idle"

    def test_no_overlay_has_a_claim(self) -> None:
        """kubectl delete -k deletes no claim, and every claim that a pod mounts has a file of its own"""
        own = {one["metadata"]["name"] for file in MANIFESTS.glob("claims/*") for one in read_yaml(file)}
        overlays = {file.parent.name: read_yaml(file)[0]["kind"] for file in MANIFESTS.glob("*/kustomization.yaml")}
        objects = [kustomize(MANIFESTS / name) for name, kind in overlays.items() if kind == "Kustomization"]
        objects += [with_component(kustomize(MANIFESTS / "base"), name) for name in ("bucket", "file-volume")]
        self.assertEqual([name for overlay in objects for name in overlay if name.startswith("PersistentVolume")], [])
        self.assertNotIn("persistentVolumeClaimRetentionPolicy", json.dumps(objects))
        self.assertEqual(set(re.findall(r'"claimName": "(.*?)"', json.dumps(objects))), own)

    def test_compose_volumes(self) -> None:
        """docker compose down --volumes deletes no volume of a house, and the five nodes publish no port"""
        house, cluster = (read_yaml(MANIFESTS.parent / name / "compose.yaml")[0] for name in ("house", "cluster"))
        self.assertEqual([volume.get("external") for volume in house["volumes"].values()], [True, True])
        self.assertEqual([name for name, service in cluster["services"].items() if "ports" in service], [])

    def test_nodes_stay_apart(self) -> None:
        """no worker gets a second node, however many nodes there are"""
        nodes = kustomize(MANIFESTS / "base")["StatefulSet/gavel"]
        labels = nodes["spec"]["template"]["metadata"]["labels"]
        self.assertEqual(pod_spec(nodes)["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"],
                         [{"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": labels}}])

    def test_download(self) -> None:
        """the guide's download of the backups keeps earlier copies, and gives a partial one no final name"""
        guide = (ROOT / "tools/docs/how-to/run-on-kubernetes.md").read_text()
        command, = re.findall(r"^\$ (kubectl exec \S+ -- tar -c (?:.*&&\n)*.*)", guide, re.MULTILINE)
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "volume").mkdir()
        backup = folder / "volume/backup.gavel"
        backup.write_bytes(os.urandom(50_000))

        def download(day: int, transfer: str) -> list[list[str]]:
            """Returns the contents of each downloaded copy."""
            stand_ins = f'date() {{ echo {day}; }}; kubectl() {{ shift 3; (cd volume && {transfer}); }}; '
            subprocess.run(["sh", "-c", stand_ins + command], cwd=folder, capture_output=True, check=False)
            return [self.enterContext(tarfile.open(file)).getnames() for file in sorted(folder.glob("*.tar"))]

        complete = [".", "./backup.gavel"]
        self.assertEqual(download(1, '"$@"'), [complete])
        self.assertEqual(download(2, "false"), [complete])
        self.assertEqual(download(3, '"$@" | head -c 30000'), [complete])
        backup.unlink()
        self.assertEqual(download(4, '"$@"'), [complete, ["."]])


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
        return self.pods.run(self.pods.house["Deployment/gavel-cli"], "gavel", "--timeout", f"{PATIENCE}s", *args,
                             typed=PASSWORD)

    def log_in(self, name: str) -> None:
        self.succeeds(self.gavel("login", name, *AS_BIDDER))

    def bid(self) -> None:
        amount = f"{10 + len(self.acknowledged)}.00"
        self.log_in(("ann", "ben")[len(self.acknowledged) % 2])
        self.succeeds(self.gavel("bid", "lamp", amount, *AS_BIDDER))
        self.acknowledged.append(f"{amount} EUR")

    def assert_healthy_with_all_bids(self) -> None:
        self.succeeds(self.gavel("health", "--wait", f"{PATIENCE}s", "--expect", "3"))
        history = json.loads(self.succeeds(self.gavel("auction", "history", "lamp", "-o", "json")))
        self.assertEqual([bid["amount"] for bid in history], self.acknowledged)

    def assert_refuses(self, kustomization: str, reason: str) -> None:
        done = self.pods.run(kustomize(MANIFESTS / kustomization)["Job/gavel-bootstrap"])
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertIn(reason, done.stderr)

    def assert_web_waits_for_a_store(self) -> None:
        done = self.pods.run(self.pods.house["Deployment/gavel-web"], part="initContainers")
        self.assertEqual((done.returncode, "gavel files move" in done.stderr), (2, True), done.stderr)

    def test_failed_restore(self) -> None:
        """a Job that fails leaves its volume empty, and one that was interrupted is not taken for a cluster"""
        volume = self.pods.volume("data-gavel-0")
        (self.pods.volume("gavel-backups") / "backup-1.gavel").write_text("corrupt")
        done = self.pods.run(kustomize(MANIFESTS / "restore")["Job/gavel-bootstrap"])
        self.assertEqual((done.returncode, list(volume.iterdir())), (1, []), done.stderr)
        (volume / "node").mkdir()
        self.assert_refuses("restore", "delete the claim")
        self.assertTrue((volume / "node").exists())

    def test_ipv6(self) -> None:
        """the Job, the nodes and the web server work in pods that have only an IPv6 address"""
        if not pathlib.Path("/proc/net/if_inet6").exists():
            self.skipTest("this machine has no IPv6")
        pods = self.pods
        pods.use_only_ipv6()
        self.succeeds(pods.run(kustomize(MANIFESTS / "bootstrap")["Job/gavel-bootstrap"]))
        pods.start_nodes(0, 1, 2)
        self.succeeds(self.gavel("health", "--wait", f"{PATIENCE}s", "--expect", "3"))
        web = pods.house["Deployment/gavel-web"]
        pods.start(web, CLIENT, "gavel-web")
        wait_until("the web server reaches the cluster",
                   lambda: pods.responds(pods.address_of(CLIENT), pod_spec(web)["containers"][0], "http", "/api/health"), PATIENCE)

    def test_life_of_a_cluster(self) -> None:
        """the Kubernetes manifests keep every bid through new addresses, a lost volume and a restore"""
        pods = self.pods
        self.assert_refuses("restore", "the backup was not found")
        (pods.volume("data-gavel-0") / "lost+found").mkdir()
        self.succeeds(pods.run(kustomize(MANIFESTS / "bootstrap")["Job/gavel-bootstrap"]))
        self.assert_refuses("bootstrap", "apply the base")
        pods.start_nodes(0, 1, 2)
        stranger = self.gavel("auction", "item", "add", "Lamp", "--start", "10", "--as", "eve", *AS_BIDDER)
        self.assertEqual(stranger.returncode, EXIT_NOT_AUTHORIZED, stranger.stdout + stranger.stderr)
        for name, role in (("office", "house"), ("sue", "seller"), ("ann", "bidder"), ("ben", "bidder")):
            self.succeeds(self.gavel("account", "add", name, "--role", role))
        self.log_in("sue")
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
        self.assert_web_waits_for_a_store()
        self.succeeds(self.gavel("files", "move", str(pods.volume("data-gavel-1") / "photos"), "--on", "gavel-1"))
        self.assert_web_waits_for_a_store()
        self.succeeds(self.gavel("files", "move", str(pods.volume("gavel-files") / "store")))
        self.succeeds(pods.run(web, part="initContainers"))
        self.log_in("office")
        self.succeeds(self.gavel("cluster", "profile", "--name", "Moor", "--logo", str(PHOTOGRAPH), *AS_BIDDER))
        pods.start(web, CLIENT, "gavel-web")
        self.succeeds(pods.run(pods.house["CronJob/gavel-backup"]))
        backup, = pods.volume("gavel-backups").glob("backup-*.gavel")
        self.succeeds(pods.run(kustomize(MANIFESTS / "backups")["Deployment/gavel-backups"],
                               "gavel", "cluster", "verify", "--file", str(backup)))

        pods.delete_nodes(0, 1, 2)
        for ordinal in range(3):
            pods.delete_volume(ordinal)
        pods.has_services = False
        self.succeeds(pods.run(kustomize(MANIFESTS / "restore")["Job/gavel-bootstrap"]))
        pods.start_nodes(0, 1, 2)
        self.assert_web_waits_for_a_store()
        self.succeeds(self.gavel("files", "move", str(pods.volume("gavel-files") / "store"), "--take-over"))
        self.succeeds(pods.run(web, part="initContainers"))
        self.assertRegex(self.succeeds(self.gavel("files", "verify")), "intact: [1-9]")
        self.assert_healthy_with_all_bids()
        wait_until("the web server reaches the restored cluster",
                   lambda: pods.responds("127.0.0.1", pod_spec(web)["containers"][0], "http", "/api/health"), PATIENCE)
