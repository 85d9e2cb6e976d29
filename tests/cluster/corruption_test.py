"""Flips bits at seeded random places in a node's databases, log entries and snapshots, while it runs and while it is stopped."""

import os
import random
import sqlite3
import struct
from contextlib import closing

import metrics
from databases_test import database_of, log_in, open_shop, put_on_sale
from desk_test import Visitor
from harness import ClusterTest
from metrics_test import Scrape
from patient_cluster import PATIENCE
from processes import wait_until

ASK_ITEMS_OF = 332
ENTRY, SNAPSHOT = 2, 4  # kinds of records, see common/store/README.md
BLOCK, FRAME_HEADER, RECORD_HEADER = 4096, 64, 32


def records_in_head(node, kind):
    """The newest segment of the log, and the (offset, length) of each record of that kind in it."""
    def number(path):
        with path.open("rb") as file:
            magic, segment = struct.unpack("<8sQ", file.read(16).ljust(16, b"\0"))
        return segment if magic == b"GAVLSEG1" else 0
    head = max((node.data / "log").glob("segment-*"), key=number)
    data, frame, records = head.read_bytes(), BLOCK, []
    while data[frame:frame + 16] == struct.pack("<8sQ", b"GAVLFRM1", number(head)):
        at = frame + FRAME_HEADER
        end = at + struct.unpack_from("<Q", data, frame + 40)[0]
        while at < end:
            length, found = struct.unpack_from("<IB", data, at + 16)
            if found == kind:
                records.append((at, RECORD_HEADER + length))
            at += RECORD_HEADER + length
        frame = -(-end // BLOCK) * BLOCK
    return head, records


class Corruption(ClusterTest):
    NODES = 3
    LANE = "patient"
    OPTIONS = (*ClusterTest.OPTIONS, "--metrics", "127.0.0.1", "--scrub-interval", "1")

    def flip(self, path, start, length):
        offset = start + self.random.randrange(length)
        with path.open("r+b", buffering=0) as file:
            byte = os.pread(file.fileno(), 1, offset)[0]
            os.pwrite(file.fileno(), bytes([byte ^ 1 << self.random.randrange(8)]), offset)
        self.say(f"flipped a bit of {path.name} at offset {offset}")

    def flip_in_database(self, table):
        """In the last cell of the root page of a table or an index, which is in use."""
        path = database_of(self.victim, self.products)
        with closing(sqlite3.connect(path, timeout=20)) as database:
            wait_until("the database file is complete",
                       lambda: database.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0] == 0, PATIENCE)
            page, = database.execute("SELECT rootpage FROM sqlite_schema WHERE name = ?", (table,)).fetchone()
        self.flip(path, page * BLOCK - 8, 8)

    def store_entry(self, visitor):
        before = records_in_head(self.victim, ENTRY)
        visitor.add_log_entry(self.products)
        wait_until("the node has written an entry", lambda: records_in_head(self.victim, ENTRY) != before, PATIENCE, interval=0.1)

    def durable_record(self, visitor, kind):
        """The file, offset and length of a record. A later write follows it, so damage to it cannot pass as a torn write."""
        self.store_entry(visitor)
        head, records = records_in_head(self.victim, kind)
        self.store_entry(visitor)
        return head, *self.random.choice(records)

    def metric(self, name, **labels):
        return Scrape(metrics.read(self.victim.metrics_url)).of(name, **labels)

    def expect_right_answers_until(self, what, done):
        visitor = Visitor(self, self.victim)

        def check():
            finished = done()
            self.assertEqual(visitor.ask(self.products, ASK_ITEMS_OF, b"selma", 0), self.items)
            return finished
        wait_until(what, check, PATIENCE)

    def expect_repair(self, kind, count):
        self.expect_right_answers_until(f"the {kind} is repaired",
                                        lambda: self.metric("gavel_corruptions_repaired_total", kind=kind) == count)
        self.assertEqual(self.metric("gavel_corruptions_total", kind=kind), count)
        self.assertEqual(self.metric("gavel_replicas_repairing"), 0)

    def expect_health(self):
        code, output, errors = self.client.run("health", "--wait", "60s")
        self.assertEqual(code, 0, output + errors)
        return output + errors

    def test_flipped_bits(self):
        """a node repairs flipped bits in its database, log and snapshots by itself, reports them, and never answers wrongly"""
        seed = int(os.environ.get("GAVEL_SEED", "1"))
        self.say(f"GAVEL_SEED={seed}")
        self.random = random.Random(seed)
        self.victim = self.cluster.nodes[2]
        self.corruption.expect(self.victim.log)
        uid = self.victim.uid
        visitor = Visitor(self, self.cluster.nodes[0])
        self.products, customers = open_shop(visitor)
        selma = log_in(visitor, customers, b"selma")
        for number in range(10):
            put_on_sale(visitor, self.products, selma, f"Lamp {number}".encode())
        self.items = visitor.ask(self.products, ASK_ITEMS_OF, b"selma", 0)
        auction = self.auction()
        load = self.load(auction, count=1)
        self.expect_right_answers_until("the node has the items", lambda: True)

        self.kill(self.victim)
        self.flip_in_database("items")
        self.restart(self.victim)
        self.expect_repair("replica", 1)
        self.assertIn("rebuilt the database from its log", self.victim.log.read_text())

        self.flip_in_database("words")
        self.expect_repair("replica", 2)
        self.assertIn("has changed on disk", self.victim.log.read_text())
        self.assertIn("corruption_repaired", self.expect_health())

        self.kill(self.victim)
        self.flip_in_database("items_by_seller")
        self.restart(self.victim)
        self.expect_repair("replica", 1)
        self.assert_nothing_lost(auction, load)

        for count, kind in enumerate((ENTRY, SNAPSHOT), start=1):
            self.flip(*self.durable_record(visitor, kind))
            self.expect_repair("log", count)
        self.kill(self.victim)
        self.restart(self.victim)
        self.assertEqual(self.victim.uid, uid, "the rewritten log is intact, so the node keeps its ID")
        self.assert_nothing_lost(auction, load)

        record = self.durable_record(visitor, self.random.choice((SNAPSHOT, ENTRY)))
        self.kill(self.victim)
        self.flip(*record)
        self.restart(self.victim)
        self.assertNotEqual(self.victim.uid, uid, "a node that may have lost a vote joins under a new ID")
        self.expect_repair("log", 1)
        self.assertIn("corruption_repaired", self.expect_health())
        for group in ("shop/products", "shop/customers", auction):
            code, output, errors = self.client.run("cluster", "verify", group)
            self.assertEqual(code, 0, output + errors)
