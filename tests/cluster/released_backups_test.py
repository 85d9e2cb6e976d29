"""The clients of 1.4.0 and 1.5.0 keep making backups of a cluster that stores newer data."""

import contextlib
import pathlib
import re
import sqlite3
import time

from client import Client
from file_store_test import UNAVAILABLE, FileStoreTest
from harness import PATIENCE, ROOT
from patient_cluster import PatientCluster
from processes import wait_until
from upgrade_test import released


def select_in(data: pathlib.Path, query: str) -> list[tuple]:
    """The rows that the query finds in all databases of a stopped node."""
    rows = []
    for file in data.rglob("group-*.db"):
        with contextlib.closing(sqlite3.connect(file)) as database:
            rows += database.execute(query).fetchall()
    return sorted(rows)


class ReleasedBackups(FileStoreTest):
    NODES = 1
    LANE = "patient"

    def released_client(self, samples: pathlib.Path) -> Client:
        client = self.cluster.client()
        client.program = str(released.programs(self.directory / samples.name, samples) / "gavel")
        return client

    def check_tables(self, data: pathlib.Path) -> None:
        """Each released table is unchanged, and each table that 1.5.0 lacks states its level."""
        query = "SELECT name, sql FROM sqlite_schema WHERE type = 'table'"
        schemas = {samples: select_in(released.unpack("data.tar.xz", self.directory / "samples" / samples.name, samples) / "n1", query)
                   for samples in (released.FORMAT_7, released.FORMAT_8, released.FORMAT_9)}
        for before in schemas.values():
            self.assertEqual([table for table in select_in(data, query) if table[0] in dict(before) and table not in before], [])
        names = {name for name, _ in schemas[released.FORMAT_7]}
        sources = "".join(file.read_text() for file in (ROOT / "node").rglob("*.?pp"))
        structs = [text.partition("GAVEL_FIELDS")[0] for text in sources.split("struct ")]
        shared = {name for text in structs if "kTableLevel" not in text for name in re.findall(r'kTable = "(\w+)"', text)}
        self.assertIn("bank_lines", shared)
        self.assertEqual(shared - names, set(), "these tables need a kTableLevel")

    def test_after_a_bank_import(self) -> None:
        """after a plain bank import, 1.4.0 and 1.5.0 take and verify backups, and a restore keeps the newer rows"""
        today, statement = time.strftime("%F", time.gmtime()), self.directory / "bank.csv"
        statement.write_text(f"Date,Amount,Currency,Name,Text\n{today},100.00,EUR,Cy Cole,may-0001\n{today},33.50,EUR,Di Dorn,Thanks\n")
        for line in ("person add --name 'Cy Cole'", "sale add may May", "lot add may/1 --title Desk --start 100",
                     "sale register may --person 1 --paddle 1", "lot sell may/1 --paddle 1 --price 100 --reason sheet", "sale bill may"):
            self.gavel(line)
        self.assertIn('"booked"', self.client.run("-o", "json", "ledger", "bank", "import", statement, "--yes")[1])
        backup = self.directory / "backup.gavel"
        clients = [self.client, self.released_client(released.FORMAT_7), self.released_client(released.FORMAT_6)]
        for maker in clients:
            self.gavel(f"cluster backup --to {backup}", client=maker)
            self.gavel(f"cluster verify --file {backup}", client=clients[1] if maker is clients[0] else clients[0])

        restored = PatientCluster(self.directory / "restored", self.cluster.name, tied=True)
        self.addCleanup(restored.kill_all)
        self.cluster.stop()
        restored.start_from(backup, 1)
        self.gavel("cluster verify house/ledger", client=restored.client())
        restored.stop()
        before, after = (select_in(one.node(1).data, "SELECT * FROM level_sums") for one in (self.cluster, restored))
        self.assertNotEqual(before, [])
        self.assertEqual(before, after)
        self.check_tables(self.cluster.node(1).data)

    def test_without_a_quorum(self) -> None:
        """without a quorum, 1.5.0 is too old to replay the ledger's log, and the current client is not"""
        second = self.cluster.add_node()
        self.cluster.add_node()
        self.cluster.wait_joined(PATIENCE)
        self.gavel("ledger house --name Moor")
        self.client.wait_for_voters("house/ledger", {"n1", "n2", "n3"}, PATIENCE)
        self.gavel("ledger house --name Heath")
        self.gavel("cluster verify house/ledger")
        self.kill(*self.cluster.nodes)
        self.restart(second)
        words = ("--timeout", 2, "cluster", "backup", "house/ledger", "--to", self.directory / "backup.gavel")
        wait_until("the current client copies it", lambda: "is uncertain" in self.client.run(*words)[2], PATIENCE)
        code, _, errors = self.released_client(released.FORMAT_7).run(*words)
        self.assertEqual((code, "too old" in errors), (UNAVAILABLE, True), errors)
