"""A cluster founded again from a backup, under its name and at its old addresses: who watched, and a node of before."""

import json
import pathlib
import re
import shutil
import threading
from typing import Any

from cli import OperatorTest
from patient_cluster import PATIENCE, PatientClient, PatientCluster
from harness import DIRECTORY
from local_cluster import Node
from processes import Process, wait_until
from upgrade_test import ReleasedClient, released


class EitherVersion(PatientCluster):
    """Runs the released programs while `released` is set."""

    def __init__(self, *arguments: object, **options: object) -> None:
        super().__init__(*arguments, **options)
        self.released: pathlib.Path | None = None

    def program_of(self, node: Node) -> pathlib.Path:
        return self.released / "gavel-node" if self.released else super().program_of(node)

    def client(self, nodes: list[Node] | None = None, prefix: Any = ()) -> PatientClient:
        client = super().client(nodes, prefix)
        if self.released:
            client = ReleasedClient(self.released / "gavel", self.name, client.addresses, self.beacon_port, prefix)
            client.cluster = self
        return client


class Former(OperatorTest):
    LANE = "idle"
    NODES = 3
    RECORDS = False  # a sniffer takes the slots of the second cluster for the first one's
    OPTIONS = ("--hold-down", "1000", "--replace-after", "1")

    def make_cluster(self) -> PatientCluster:
        return EitherVersion(self.directory, tied=True, options=self.OPTIONS)

    def start_nodes(self) -> None:
        self.cluster.keeps_addresses = True
        super().start_nodes()

    def told(self, *arguments: object) -> list[dict]:
        """What somebody is told who follows something, as it comes."""
        process = Process.start_piped(self.client.command("-o", "jsonl", *arguments), tied=True)
        self.addCleanup(process.popen.stdout.close)
        self.addCleanup(process.kill)
        events: list[dict] = []

        def read() -> None:
            for line in process.popen.stdout:
                events.append(json.loads(line))
        threading.Thread(target=read, daemon=True).start()
        return events

    def found_again(self, file: pathlib.Path, auction: str) -> tuple[Node, Node, Node]:
        """All nodes die; the first two lose their disks, and are the cluster from the backup on. The third is down."""
        cluster = self.cluster
        first, second, old = cluster.nodes
        self.client.settled_replicas(auction, {node.name for node in cluster.nodes})  # The third may not have been in the quorum.
        self.kill(*cluster.nodes)
        cluster.released = None
        for node in (first, second):
            shutil.rmtree(node.data)
        cluster.launch(first, ["--restore", file])
        cluster.wait_serving([first])
        self.restart(second)
        return first, second, old

    def test_former(self) -> None:
        """after a restore watchers are told what is gone, and a node of before comes in by the way that it names, with an archive"""
        cluster = self.cluster
        auction = self.auction()
        for amount in (11, 12, 13):
            self.gavel("bid", auction, f"{amount}.00", "--as", "ann")
        self.gavel("auction", "like", auction, 3)
        self.gavel("room", "say", auction, "before", "--as", "ann")
        file = self.directory / "house.gavel"
        self.gavel("cluster", "backup", "--to", file)
        for amount in (21, 22):
            self.gavel("bid", auction, f"{amount}.00", "--as", "ben")
        self.gavel("auction", "like", auction, 4)
        watcher, counts = self.told("watch", auction, "-f"), self.told("auction", "likes", auction, "-f")
        wait_until("they are told", lambda: len(watcher) >= 5 and counts and counts[-1]["total"] == 7, PATIENCE)

        first, second, old = self.found_again(file, auction)
        self.client.wait_for_voters(auction, [first.name, second.name])
        self.gavel("room", "say", auction, "after", "--as", "ann")
        self.gavel("bid", auction, "14.00", "--as", "eve")
        self.gavel("auction", "like", auction, 1)

        def bids(events: list[dict]) -> list[str]:
            return [event["amount"].split()[0] for event in events if event["event"] == "bid"]
        wait_until("the watcher is told of the new bid", lambda: "14.00" in bids(watcher), PATIENCE)
        wait_until("the new count is told", lambda: counts[-1]["total"] == 4, PATIENCE)
        at = next(place for place, event in enumerate(watcher) if event["event"] == "restored")
        self.assertEqual((watcher[at]["bids"], watcher[at]["lost"]), (3, 2))
        self.assertEqual(bids(watcher[:at]), ["11.00", "12.00", "13.00", "21.00", "22.00"])
        wait_until("the watcher is told what was said", lambda: [e["text"] for e in watcher if e.get("kind") == "said"] == ["after"],
                   PATIENCE)
        self.assertEqual(bids(watcher[at:]), ["14.00"])
        self.assertEqual([event["event"] for event in counts].count("restored"), 1)

        self.restart(old)
        way = wait_until("the old node says how it comes in",
                         lambda: re.search(r"move this node into the other cluster.*?(--leave-cluster [0-9a-f]+)", old.log.read_text()),
                         PATIENCE)
        told = wait_until("clients are told so too",
                          lambda: re.search(r"excluded from .*", cluster.client([old]).run("cluster", "nodes")[2]),
                          PATIENCE)
        self.assertIn(way[1], told[0])
        self.assertIn("has the newer bids", old.log.read_text())
        client = cluster.client([first, second])
        self.wait_for_health_report(r"belongs to a different cluster.*has the newer bids.*\[foreign_cluster\]", client)
        self.assertEqual(len(client.ask("cluster", "nodes")), 2)
        old.process.end(5)
        cluster.launch(old, way[1].split())
        self.client.wait_for_voters(DIRECTORY, [node.name for node in cluster.nodes])
        self.client.wait_for_voters(auction, [node.name for node in cluster.nodes])
        archive = next((old.data / "archive").glob("former-*.gavel"))
        self.assertIn(str(archive), old.log.read_text())
        self.assertIn("22.00", self.gavel("auction", "history", auction, "--file", archive))
        self.gavel("cluster", "verify", "--file", archive)
        self.gavel("health", "--wait", "15s")

        old.process.end(5)
        cluster.launch(old, way[1].split())  # said again it does no harm
        cluster.wait_serving([old])
        self.assertEqual(len(list((old.data / "archive").iterdir())), 1)
        self.assertEqual([event["event"] for event in watcher].count("restored"), 1)
        self.gavel("bid", auction, "15.00", "--as", "eve")
        wait_until("the watcher goes on", lambda: bids(watcher)[-1] == "15.00", PATIENCE)
        self.assertEqual(bids(watcher[at:]), ["14.00", "15.00"])


class FirstRelease(Former):
    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        cluster.released = released.programs(self.directory / "released")
        return cluster

    def test_former(self) -> None:
        """a node of the first release, whose clusters had no identity, comes back to an archive of what it held, and joins by itself"""
        auction = self.auction()
        file = self.directory / "house.gavel"
        self.gavel("cluster", "backup", "--to", file)
        self.gavel("bid", auction, "22.00", "--as", "ben")
        old = self.found_again(file, auction)[2]
        self.restart(old)
        self.client.wait_for_voters(auction, [node.name for node in self.cluster.nodes])
        archive = next((old.data / "archive").glob("former-*.gavel"))
        self.assertIn("22.00", self.gavel("auction", "history", auction, "--file", archive))
        self.assertEqual(self.client.ask("auction", "history", auction), [])
