"""A program that follows events never shows an old state without saying so."""

import pathlib

import faults
from client import Client
from keys_test import KeyedClusterTest, KeyTest
from patient_cluster import PATIENCE
from processes import Process, wait_until

NOTICE_LIMIT = 30  # Seconds until a watcher leaves a node that is cut off, or reports an outage.
LOST = "lost the connection, so what you see may be out of date"


class WatcherTest(KeyTest):
    LANE = "idle"

    def follow(self, client: Client, auction: str, name: str) -> pathlib.Path:
        """Starts a watcher, and returns the file with its output once it is connected."""
        output = self.path(f"{name}.out")
        self.addCleanup(Process.start(client.command("--as", name, "watch", auction, "--follow"), output, tied=True).kill)
        wait_until(f"{name} watches", lambda: any(row["name"] == name and row["watches"] for row in self.clients()), PATIENCE)
        return output

    def clients(self, *options: str) -> list[dict[str, object]]:
        return list(self.client.try_ask("cluster", "clients", *options) or [])

    def shows(self, output: pathlib.Path, text: str) -> None:
        wait_until(f"{output.name} shows '{text}'", lambda: text in output.read_text(), NOTICE_LIMIT)


class WithdrawnKey(WatcherTest, KeyedClusterTest):
    RECORDS = False  # The sniffer has only one key.

    def test_withdrawn_key(self) -> None:
        """operators can list the clients with the former key, and a watcher says so when that key is withdrawn"""
        self.cluster.keygen("new.key", "--after", "house.key", "--operator", "new-ops.key")
        auction = self.auction()
        self.cluster.options = self.cluster.options[:-2]
        self.roll("with both keys", "--key", str(self.path("new.key")), "--former-key", str(self.path("house.key")))
        self.cluster.operators_key = self.path("new-ops.key")
        old = self.follow(self.with_key("house.pub"), auction, "ann")
        new = self.follow(self.with_key("new.pub"), auction, "ben")
        self.assertEqual([(row["name"], row["key"], row["address"]) for row in self.clients("--former-key")],
                         [("ann", "former", "127.0.0.1")])
        self.assertIn(("ben", "current"), [(row["name"], row["key"]) for row in self.clients()])

        self.roll("with the new key alone", "--key", str(self.path("new.key")))
        self.shows(old, LOST)
        self.assertIn("restart with the new key", old.read_text())
        self.client.ask("bid", auction, "77.00", "--as", "cat")
        self.shows(new, "77.00")
        self.assertEqual(self.clients("--former-key"), [])


class Outage(WatcherTest):
    def test_no_quorum(self) -> None:
        """a watcher leaves a node that is cut off, and reports it when no node has a quorum"""
        auction = self.auction()
        output = self.follow(self.client, auction, "ann")
        gateway = self.cluster.node(next(str(row["node"]) for row in self.clients() if row["name"] == "ann"))
        others = [node for node in self.cluster.nodes if node is not gateway]
        faults.partition(self.cluster, ([gateway], others), False)
        wait_until("the others accept a bid", lambda: self.cluster.client(others).run("bid", auction, "77.00", "--as", "cat")[0] in (0, 3),
                   PATIENCE)
        self.shows(output, "77.00")

        faults.heal(self.cluster)
        wait_until("the watcher is connected", lambda: output.read_text().count(LOST) == output.read_text().count("is restored"), PATIENCE)
        outages = output.read_text().count(LOST)
        self.kill(*others)
        wait_until("the watcher reports the outage", lambda: output.read_text().count(LOST) > outages, NOTICE_LIMIT)
        self.say(output.read_text())
        self.assertIn("no quorum", output.read_text())
        self.restart(*others)
        wait_until("the watcher reports the end", lambda: output.read_text().count("is restored") > outages, PATIENCE)
