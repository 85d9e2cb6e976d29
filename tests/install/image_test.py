#!/usr/bin/python3 -B
"""Runs both Compose files on Buildah's image GAVEL_IMAGE (default: localhost/gavel). `make check-image` builds the image first."""

import json
import os
import pathlib
import re
import shutil
import signal
import sys
import unittest

from compose_project import PATIENCE, Container, Project, eventually

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/terminal"))
from terminal import Terminal  # noqa: E402

HOUSE = "/var/lib/gavel-house"
PASSWORD = "seven green umbrellas"
NODES = ("n2", "n3", "n4", "n5", "n1")


class House(unittest.TestCase):
    def setUp(self) -> None:
        self.project = self.enterContext(Project(ROOT / "tools/package/house/compose.yaml", "GAVEL_DOMAIN=bid.example"))

    def up(self) -> None:
        self.house = self.project.up("house")
        self.house.wait_until_healthy()

    def down(self) -> None:
        self.assertEqual(self.house.down(), 0)
        self.assertIn("stopping", self.house.log.read_text())

    def api(self, path: str, **body: object) -> str:
        cookies = self.project.folder / "cookies"
        authority = self.project.volume("data") / "caddy/storage/pki/authorities/local/root.crt"
        return self.project.curl("--cacert", authority, "--resolve", f"bid.example:443:{self.house.address}", "-b", cookies, "-c", cookies,
                                 "-H", "Origin: https://bid.example", f"https://bid.example/api/{path}",
                                 *(("--json", json.dumps(body)) if body else ()))

    def bid(self, bidder: str, euros: int) -> None:
        self.api("account/sign-up", name=bidder, password=PASSWORD)
        self.api("account/sign-in", name=bidder, password=PASSWORD)
        self.api("sales/may/register", revision=0)
        self.assertIn('"accepted"', self.api("sales/may/lots/1/bids", amount={"minor": 100 * euros, "currency": "EUR"}))

    def test_a_bid_over_https_survives_a_new_container_and_a_restore(self) -> None:
        # The default authority is public, so the test must choose the internal one before Caddy starts.
        self.project.run("house", "gavel", "serve", HOUSE, "--check", "--set", "site.authority=internal")
        self.up()
        token = eventually("the link is printed", lambda: re.search(r"https://bid.example/office#/setup/(\w+)", self.house.log.read_text()))
        self.api("account/sign-up", name="office", password=PASSWORD, setup_token=token[1])
        self.house.execute("gavel", "login", "office", typed=PASSWORD)
        self.house.execute("sh", "-ec", """
            gavel sale add may May; gavel lot add may/1 --title Clock --start 100 --ownership own; gavel sale start may --duration 1h
            vips black clock.jpg 800 600; gavel lot photos may/1 clock.jpg""")
        self.bid("ann", 100)

        programs = {pathlib.Path(f"/proc/{pid}/comm").read_text().strip(): pid for pid in self.house.pids()}
        for name in ("tini", "gavel", "gavel-node", "gavel-web", "gavel-mail", "caddy"):
            self.assertIn("Uid:\t999\t999", pathlib.Path(f"/proc/{programs[name]}/status").read_text())
        os.kill(programs["caddy"], signal.SIGSTOP)
        self.assertRaisesRegex(AssertionError, "exited with code 1", self.house.check_health)
        os.kill(programs["caddy"], signal.SIGCONT)

        findings = json.loads(self.house.execute("sh", "-c", "gavel health --production -o json 2>/dev/null || true"))["findings"]
        self.assertEqual([one["health"] for one in findings if one["code"] == "one_user"], ["healthy"])
        self.house.execute("ssh-keygen", "-t", "ed25519", "-N", "", "-f", ".ssh/id_ed25519")

        self.down()
        self.up()
        self.assertIn("ssh-ed25519", self.house.execute("cat", ".ssh/id_ed25519.pub"))
        self.assertIn('"bids":1,', self.api("sales/may"))
        self.bid("ben", 200)
        self.house.close()  # This kills the container.
        self.up()
        self.assertIn('"bids":2,', self.api("sales/may"))

        self.house.execute("gavel", "serve", HOUSE, "--check", "--set", "machine.restic-repository=/mnt",
                           "--set", "machine.restic-password=test")
        self.down()
        self.project.volume("backups").mkdir()
        os.chown(self.project.volume("backups"), 999, 999)
        self.project.services["house"]["volumes"].append("backups:/mnt")
        self.up()
        self.house.execute("gavel", "serve", HOUSE, "--back-up")
        self.down()
        shutil.rmtree(self.project.volume("data"))
        self.project.run("house", "env", "RESTIC_REPOSITORY=/mnt", "RESTIC_PASSWORD=test",
                         "gavel", "serve", HOUSE, "--restore", "restic:latest", "--check")
        self.project.services["house"]["volumes"].pop()
        self.assertRegex((self.project.volume("data") / "house.toml").read_text(), r"(?m)^authority = .internal")
        self.up()
        self.assertIn('"bids":2,', self.api("sales/may"))
        self.assertRegex(self.house.execute("gavel", "files", "verify"), "intact: [1-9]")
        self.down()

    def test_the_default_command_serves_http_and_keeps_changed_settings(self) -> None:
        self.project.services["house"] = {key: self.project.services["house"][key] for key in ("image", "volumes", "stop_grace_period")}
        self.up()
        self.assertIn("<html", self.project.curl(f"http://{self.house.address}:7480/office"))
        self.house.execute("gavel-start-house", "--check", "--listen", "0.0.0.0:8080", "--set", "payment.provider=simulator")
        self.down()
        self.up()
        self.project.curl(f"http://{self.house.address}:8080/api/health")
        eventually("payments are simulated", lambda: "Card payments: simulator" in self.house.log.read_text())
        self.down()

    def test_the_compose_file_requires_a_domain(self) -> None:
        with self.assertRaisesRegex(AssertionError, "set GAVEL_DOMAIN"):
            Project(ROOT / "tools/package/house/compose.yaml", "GAVEL_DOMAIN=")


class FiveNodes(unittest.TestCase):
    def setUp(self) -> None:
        self.project = self.enterContext(Project(ROOT / "tools/package/cluster/compose.yaml"))

    def gavel(self, command: str) -> str:
        return self.project.run("gavel", "--timeout", "30s", *command.split())

    def column(self, name: str, command: str) -> list[str]:
        return [json.loads(line)[name] for line in self.gavel(f"{command} -o jsonl").splitlines()]

    def leader(self) -> str | None:
        rows = map(json.loads, self.gavel("cluster replicas lamp -o jsonl").splitlines())
        return next((row["node"] for row in rows if row["role"] == "leader"), None)

    def screen(self, service: str) -> Terminal:
        terminal = Terminal(Container(self.project, service).command)
        self.addCleanup(os.close, terminal.fd)
        return terminal

    def test_the_cluster_survives_the_loss_of_its_leader_and_bootstraps_only_once(self) -> None:
        nodes = {name: self.project.up(name) for name in NODES}
        bidding = self.screen("bid")
        bidding.wait_for("A lamp", PATIENCE)
        for node in nodes.values():
            node.wait_until_healthy()
        bidding.type("25\r")
        bidding.wait_for("accepted", PATIENCE)
        sniffer = self.screen("sniff")
        sniffer.wait_for("lamp", PATIENCE)
        for terminal in (bidding, sniffer):
            terminal.type("q")
            self.assertEqual(terminal.wait_for_end(), 0)

        leader = eventually("the auction has a leader", self.leader)
        lost = nodes[leader]
        lost.close()
        self.assertIn("accepted", self.gavel("bid lamp 30 --as ben"))
        nodes[leader] = self.project.up(leader)
        self.assertIn("5 nodes up", self.gavel("health --wait 90s --expect 5"))
        status = self.gavel("status")
        self.assertRegex(status, rf"{leader} .*{nodes[leader].address}:7400")
        self.assertNotIn(f"{lost.address}:7400", status)
        self.assertIn("accepted", self.gavel(f"--node {nodes[leader].address}:7400 bid lamp 35 --as ann"))

        # All five get new containers and addresses, as after `docker compose down`.
        self.assertEqual([node.down() for node in nodes.values()], [0] * 5)
        nodes = {name: self.project.up(name) for name in NODES}
        self.assertIn("5 nodes up", self.gavel("health --wait 90s --expect 5"))

        # The first node must not create a second cluster when it loses its volume.
        nodes["n1"].close()
        shutil.rmtree(self.project.volume("n1"))
        nodes["n1"] = self.project.up("n1")
        nodes["n1"].wait_until_healthy()
        self.assertEqual(self.column("amount", f"--node {nodes['n1'].address}:7400 auction history lamp"),
                         ["25.00 EUR", "30.00 EUR", "35.00 EUR"])
        self.assertEqual(sum(log.read_text().count("bootstrapping cluster") for log in self.project.folder.glob("*.log")), 1)


if __name__ == "__main__":
    unittest.main(verbosity=2)
