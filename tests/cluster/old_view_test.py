"""A node whose metadata may be outdated neither denies that a sale exists, nor stops the sales that it knows."""

import json
import os
import shlex
import subprocess
from typing import Any

from harness import PATIENCE, ClusterTest
from processes import wait_until
from web_user import fetch

NOT_FOUND, UNAVAILABLE = 4, 5


class OldViewTest(ClusterTest):
    LANE = "idle"
    RECORDS = False
    site = ""

    def gavel(self, line: str) -> Any:
        return self.client.ask("--timeout", 30, *shlex.split(line))

    def open_sale(self) -> None:
        for line in ("sale add may May --replicas 3", "lot add may/1 --title Jug --start 10", "sale start may --duration 1h",
                     "sale register may --accept --as ann"):
            self.gavel(line)

    def get(self, path: str) -> tuple[int, Any]:
        status, _, body = fetch(self.site + path, PATIENCE)
        return status, json.loads(body)


class WithoutMetadataQuorum(OldViewTest):
    def test_known_sales(self) -> None:
        """without a metadata quorum, bids, the list of sales and gavel show work, and only a miss is an outage"""
        self.client.wait_for_voters("directory", {node.name for node in self.cluster.nodes}, PATIENCE)
        self.gavel("cluster settings --replicas 3")
        self.open_sale()
        of_sale = set(self.replica_statuses("may", 3))
        for number in range(10):
            auction = self.client.start_auction(self.client.add_item(f"lamp {number}"), 600)["id"]
            if len(survivors := sorted(of_sale & self.member_names(auction))[:2]) == 2:
                break
        for group in ("directory", "may", auction):
            self.gavel(f"cluster verify {group}")
        self.kill(*(node for node in self.cluster.nodes if node.name not in survivors))
        self.site = self.start_web()
        wait_until("the list warns", lambda: self.get("/api/sales?state=current")[1].get("outdated"), PATIENCE)
        for line in ("bid may/1 10 --as ann", f"bid {auction} 20 --as ann", f"auction show {auction}", "auction show may"):
            self.gavel(line)
        self.assertEqual([self.get(f"/api/sales{rest}")[0] for rest in ("?state=past", "/may", "/june")], [200, 200, 503])


class RestartWithoutQuorum(OldViewTest):
    NODES = 3

    def test_exit_code(self) -> None:
        """a node that restarts without a quorum is an outage, also for the bidding screen, and health still describes it"""
        self.client.wait_for_voters("directory", {node.name for node in self.cluster.nodes}, PATIENCE)
        first = self.cluster.nodes[0]
        self.kill(*self.cluster.nodes)
        self.cluster.launch(first)
        wait_until("it listens", lambda: first.log.read_text().count("ready: uid") == 2, PATIENCE)
        client = self.cluster.client([first])
        wait_until("it names the cause", lambda: "has no quorum" in client.run("cluster", "nodes")[2], PATIENCE)
        self.assertEqual(client.run("cluster", "nodes")[0], UNAVAILABLE)
        screen = subprocess.run(["script", "-qec", shlex.join(map(str, client.command("bid", "--screen"))), "/dev/null"],
                                input="", env=os.environ | {"TERM": "xterm"}, capture_output=True, text=True,
                                timeout=PATIENCE, check=False)
        self.assertEqual((screen.returncode, "has no quorum" in screen.stdout), (UNAVAILABLE, True), screen.stdout)
        self.assertIn("[restart_waiting]", client.run("health")[1])
