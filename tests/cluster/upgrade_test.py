"""Today's nodes on older data. Below the oldest served feature level, commands wait until the level has risen."""

import contextlib
import json
import lzma
import pathlib
import random
import re
import shlex
import shutil
import sqlite3
import subprocess
import sys
from typing import Any

from client import DIRECTORY, EXIT_NO_QUORUM, Client
from harness import NEWEST_LEVEL, ROOT, ClusterTest
from local_cluster import Node
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientClient, PatientCluster
from processes import Process, wait_until

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "released"))

import released  # noqa: E402


class ReleasedClient(PatientClient):
    """Runs a client of formats 1 to 3, which has other names for some commands."""

    def command(self, *arguments: Any) -> list[str]:
        return super().command(*released.old_words([str(word) for word in arguments]))


class MixedCluster(PatientCluster):
    """A node runs the program of `samples`, or else of the previous release, until its name is in `upgraded`."""

    def __init__(self, directory: pathlib.Path, options: tuple[str, ...], samples: pathlib.Path | None = None):
        super().__init__(directory, tied=True, options=options)
        self.samples = samples
        self.released = released.programs(directory / "released", samples) if samples else released.previous_programs()
        self.upgraded: set[str] = set()

    def program_of(self, node: Node) -> pathlib.Path:
        return (self.programs if node.name in self.upgraded else self.released) / "gavel-node"

    def client(self, nodes: list[Node] | None = None, prefix: Any = ()) -> PatientClient:
        """Today's client refuses the nodes of formats 1 to 3, so they get their own."""
        client = super().client(nodes, prefix)
        if self.samples and not self.upgraded:
            client = ReleasedClient(self.released / "gavel", self.name, client.addresses, self.beacon_port, prefix)
            client.cluster = self
        return client

    def released_client(self) -> Client:
        client = self.client()
        client.program = str(self.released / "gavel")
        return client


class MixedClusterTest(ClusterTest):
    """Starts three released nodes."""

    NODES = 3
    cluster: MixedCluster

    def levels(self) -> set[int]:
        return {row["level"] for row in self.client.status()["groups"]}

    def wait_for_newest_level(self) -> None:
        wait_until("all groups are at the newest level", lambda: self.levels() == {NEWEST_LEVEL}, PATIENCE, interval=0.2)

    def upgrade_all(self) -> None:
        """Stops all nodes, and starts today's on their data."""
        for node in self.cluster.nodes:
            self.assertTrue(node.process.end(PATIENCE))
        self.cluster.upgraded = {node.name for node in self.cluster.nodes}
        self.restart(*self.cluster.nodes)
        self.wait_for_newest_level()


class WaitingBid(MixedClusterTest):
    LANE = "patient"

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_3)

    def test_bid(self) -> None:
        """a bid that is sent while two of three nodes start on old data waits for the third, and then counts once"""
        auction = self.auction()
        today = PatientCluster.client(self.cluster)
        self.assertIn("runs a release before 1.7.0", today.run("--timeout", 5, "auction", "show", auction)[2])
        self.cluster.stop(PATIENCE)
        self.cluster.upgraded = {node.name for node in self.cluster.nodes}
        *first, last = self.cluster.nodes
        self.restart(*first)
        log = self.directory / "bid.log"
        bid = Process.start(self.client.command("--timeout", PATIENCE, "--as", "ann", "bid", auction, "12.00"), log, tied=True)
        self.addCleanup(bid.kill)
        wait_until("another bid is told to wait", lambda: "still upgrading its data" in self.client.run(
            "--timeout", 3, "--as", "ben", "bid", auction, "11.00")[2], PATIENCE)
        self.assertEqual(self.client.ask("auction", "history", auction), [])
        self.assertIsNone(bid.exit_code(), log.read_text())

        self.restart(last)
        wait_until("the bid has a response", lambda: bid.exit_code() is not None, COMMAND_LIMIT)
        self.assertEqual(bid.exit_code(), 0, log.read_text())
        self.assertEqual([row["amount"] for row in self.client.ask("auction", "history", auction)], ["12.00 EUR"])


class SampleCluster(PatientCluster):
    def wait_joined(self, timeout: float = PATIENCE) -> None:
        """A missing node stays a voter."""
        if len(self.live()) > 1:
            self.client().wait_for_voters(DIRECTORY, [node.name for node in self.nodes], timeout)


class SampleTest(MixedClusterTest):
    """Starts the first NODES of a sample's three nodes. A missing node delays the upgrade for longer than a test runs."""

    LANE = "patient"
    RECORDS = False

    def unpack(self) -> None:
        released.unpack("data.tar.xz", self.directory, released.FORMAT_8)

    def make_cluster(self) -> PatientCluster:
        self.unpack()
        for key in self.directory.glob("*.key"):
            key.chmod(0o600)
        options = (*self.OPTIONS, "--key", str(self.directory / "house.key"))
        cluster = SampleCluster(self.directory, "samples", tied=True, options=options)
        # The data remembers ports on 127.0.0.1. If the nodes listened there, concurrent runs would join each other.
        cluster.host = "127." + ".".join(str(random.randint(1, 254)) for _ in range(3))
        cluster.operators_key = self.directory / "ops.key"
        cluster.nodes = [Node(cluster, number) for number in (1, 2, 3)]
        return cluster

    def start_nodes(self) -> None:
        self.restart(*self.cluster.nodes[:self.NODES])

    def gavel(self, line: str, code: int = 0) -> Any:
        """Returns the command's JSON, or its message if it must fail."""
        timeout = [] if "--timeout" in line else ["--timeout", PATIENCE]
        done = subprocess.run(self.client.command("-o", "json", *timeout, *shlex.split(line)),
                              input="correct horse\n", capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False,
                              cwd=self.directory, env={"HOME": str(self.directory)})
        self.say(f"$ gavel {line}\n{done.stderr}")
        self.assertEqual(done.returncode, code)
        return done.stderr if code else json.loads(done.stdout)


class OneNodeMissing(SampleTest):
    NODES = 2

    def test_remove(self) -> None:
        """two nodes of format 8 serve reads but no commands, until an operator removes the third"""
        self.assertIn("still upgrading its data", self.gavel("--timeout 3 login office", EXIT_NO_QUORUM))
        self.assertEqual(self.gavel("lot show storm/1")["bids"], 1)
        self.wait_for_health_report(r"accepts no changes until the data is upgraded.*\[alarm\]")
        wait_until("the node is listed as down", lambda: "down" in [row["state"] for row in self.gavel("cluster nodes")], PATIENCE, 0.2)
        self.gavel("cluster remove n3 --shrink --yes")
        self.wait_for_newest_level()
        self.gavel("login office")


class OneNodeLeft(SampleTest):
    NODES = 1

    def test_recover(self) -> None:
        """one node of format 8 without a quorum is backed up and recovered, and then serves"""
        answers = json.loads((released.FORMAT_8 / "answers.json").read_text())
        self.wait_for_health_report("no quorum")
        self.gavel("--timeout 5 cluster backup --to survivor.gavel", EXIT_NO_QUORUM)  # Without a quorum, a backup is partial.
        bids = "sale export winter bids"
        self.assertEqual([bid["amount"] for bid in self.gavel(f"{bids} --file survivor.gavel")], [bid["amount"] for bid in answers[bids]])
        self.gavel("--timeout 20 cluster recover --yes")
        self.wait_for_newest_level()
        self.gavel("login office")
        for query in (bids, "ledger list"):
            self.assertEqual(released.lost(answers[query], self.gavel(query)), [], query)


def tables_in(data: pathlib.Path) -> dict[str, set[str]]:
    """The definitions of each table in a node's databases."""
    tables: dict[str, set[str]] = {}
    for file in data.glob("*.db"):
        with contextlib.closing(sqlite3.connect(file)) as database:
            for name, definition in database.execute("SELECT name, sql FROM sqlite_schema WHERE type = 'table'"):
                tables.setdefault(name, set()).add(definition)
    return tables


class CompactedSample(SampleTest):
    def unpack(self) -> None:
        released.unpack("data.tar.xz", self.directory, released.FORMAT_9)  # It has the keys and the file store.
        for name in ("n1", "n2", "n3"):
            shutil.rmtree(self.directory / name)
        released.unpack("data.tar.xz", self.directory, released.COMPACTED)

    def test_content(self) -> None:
        """nodes continue from the snapshots and log tails of 1.8.0, and give the same responses"""
        self.wait_for_newest_level()
        (store,) = self.directory.glob("n?-files/*")
        self.gavel(f"files use {store} --yes")
        for account in ("ann", "sue", "office"):
            self.gavel(f"login {account}")
        answers = json.loads(lzma.decompress((released.COMPACTED / "answers.json.xz").read_bytes()))
        self.assertGreater(len(answers), 50)
        for query, answer in answers.items():
            now = self.gavel(query)
            if query == "account log":
                answer, now = ([row for row in rows if row["action"] != "change_file_store"] for rows in (answer, now))
            self.assertEqual(released.lost(answer, now), [], query)
        for group in {row["group"] for row in self.client.status()["groups"]}:
            self.gavel(f"cluster verify {group}")


class ReleasedTables(ClusterTest):
    NODES = 1
    LANE = "patient"
    RECORDS = False

    def test_definitions(self) -> None:
        """a new cluster defines each released table as before, and each table that 1.5.0 lacks states its level"""
        for line in ("account list", "person add --name Ann", "ledger house --name Moor --address Quay", "shop search lamp"):
            self.client.ask(*line.split())
        self.cluster.stop(PATIENCE)
        today = tables_in(self.cluster.node(1).data)
        self.assertIn("bank_lines", today)
        before = {samples: tables_in(released.unpack("data.tar.xz", self.directory / samples.name, samples) / "n1")
                  for samples in (released.FORMAT_7, released.FORMAT_8, released.FORMAT_9, released.FORMAT_10)}
        for tables in before.values():
            self.assertEqual([name for name in today.keys() & tables.keys() if not today[name] <= tables[name]], [])
        sources = "".join(file.read_text() for file in (ROOT / "node").rglob("*.?pp"))
        structs = [text.partition("GAVEL_FIELDS")[0] for text in sources.split("struct ")]
        shared = {name for text in structs if "kTableLevel" not in text for name in re.findall(r'kTable = "(\w+)"', text)}
        self.assertIn("bank_lines", shared)
        self.assertEqual(shared - before[released.FORMAT_7].keys(), set(), "these tables need a kTableLevel")
