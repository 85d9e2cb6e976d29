"""Follows the advice for a full disk, corrupt data and conflicting histories, until the cluster is healthy."""

import mmap
import os
import pathlib
import shutil
import sqlite3
import struct
import subprocess
from contextlib import closing
from typing import Iterator

from advice_nodes_test import NodeAdviceTest
from databases_test import database_of, log_in, open_shop, put_on_sale
from desk_test import Visitor
from local_cluster import Node
from patient_cluster import PATIENCE
from processes import wait_until

MIB = 1 << 20
PAGE = 4096
PRESENT_OR_SWAPPED = 3 << 62


def used_heap_pages(process: pathlib.Path) -> Iterator[int]:
    """The addresses of the anonymous pages that are in memory or in swap. Most of a node's heap is only reserved."""
    with (process / "pagemap").open("rb") as pagemap:
        for line in (process / "maps").read_text().splitlines():
            addresses, permissions, _, _, inode = line.split()[:5]
            if permissions != "rw-p" or inode != "0":
                continue
            first, end = (int(address, 16) // mmap.PAGESIZE for address in addresses.split("-"))
            entries = memoryview(os.pread(pagemap.fileno(), 8 * (end - first), 8 * first)).cast("Q")
            yield from (page * mmap.PAGESIZE for page, entry in enumerate(entries, first) if entry & PRESENT_OR_SWAPPED)


def replace_in_memory(node: Node, old: int, new: int) -> int:
    """Changes each copy of a 64-bit number in the node's heap, as faulty memory might. Returns the number of copies."""
    process, copies = pathlib.Path(f"/proc/{node.process.pid}"), 0
    pattern = struct.pack("<q", old)
    with (process / "mem").open("r+b", buffering=0) as memory:
        for start in used_heap_pages(process):
            contents = os.pread(memory.fileno(), mmap.PAGESIZE, start)
            at = contents.find(pattern)
            while at >= 0:
                os.pwrite(memory.fileno(), struct.pack("<q", new), start + at)
                copies += 1
                at = contents.find(pattern, at + 1)
    return copies


class OneDisk(NodeAdviceTest):
    NODES = 1
    OPTIONS = (*NodeAdviceTest.OPTIONS, "--retain-closed", "1s")

    def test_archive_cannot_be_written(self) -> None:
        """the advice for log_warning leads to a healthy cluster"""
        node = self.cluster.node(1)
        obstacle = node.data / "archive"
        shutil.rmtree(obstacle, ignore_errors=True)
        obstacle.touch()
        self.client.start_auction(self.client.add_item("a lamp"), 1)
        self.assertIn(str(obstacle), self.wait_for("log_warning")["what"])
        obstacle.unlink()
        self.stop(node)
        self.restart(node)
        wait_until("the archive is written", lambda: list(obstacle.glob("*.gavel")), PATIENCE)
        self.assert_healthy()

    def test_disk_is_nearly_full(self) -> None:
        """the advice for disk_space_low leads to a healthy cluster"""
        node = self.cluster.node(1)
        self.stop(node)
        data = node.data.rename(self.directory / "data")
        node.data.mkdir()
        if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=400m,mode=700", "tmpfs", node.data], check=False).returncode != 0:
            self.skipTest("mounting a small file system needs root")
        self.addCleanup(subprocess.run, ["umount", "--lazy", node.data], check=True)
        shutil.copytree(data, node.data, dirs_exist_ok=True)
        self.restart(node)
        filler = node.data / "filler"
        with filler.open("wb") as file:
            os.posix_fallocate(file.fileno(), 0, shutil.disk_usage(node.data).free - 60 * MIB)
        self.wait_for("disk_space_low", node=node.name)
        filler.unlink()
        self.assert_healthy()

    def test_forgotten_reader(self) -> None:
        """the advice for wal_large leads to a healthy cluster, and the write-ahead log shrinks"""
        node = self.cluster.node(1)
        visitor = Visitor(self, node)
        products, customers = open_shop(visitor)
        selma = log_in(visitor, customers, b"selma")
        put_on_sale(visitor, products, selma, b"A lamp")
        path = database_of(node, products)
        wal = pathlib.Path(f"{path}-wal")

        def has_grown() -> bool:
            put_on_sale(visitor, products, selma, b"A lamp")
            return wal.stat().st_size > 40 * MIB
        with closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True, isolation_level=None)) as reader:
            reader.execute("BEGIN")
            reader.execute("SELECT count(*) FROM items").fetchone()
            wait_until("the write-ahead log has grown", has_grown, 10 * PATIENCE, interval=0.001)
            self.assertIn(f"fuser {path}", self.wait_for("wal_large")["what"])
        self.assert_healthy()
        wait_until("the write-ahead log shrinks", lambda: wal.stat().st_size <= 40 * MIB, PATIENCE)


class Replicas(NodeAdviceTest):
    OPTIONS = ("--hold-down", "600000", "--replace-after", "600", "--scrub-interval", "1", "--snapshot-entries", "16")

    def test_corrupt_while_alone(self) -> None:
        """the advice for replica_corrupt ends in corruption_repaired and a healthy cluster"""
        victim, *others = self.cluster.nodes
        self.corruption.expect(victim.log)
        visitor = Visitor(self, victim)
        products, customers = open_shop(visitor)
        put_on_sale(visitor, products, log_in(visitor, customers, b"selma"), b"A lamp")
        for _ in range(60):  # After a snapshot, the node cannot rebuild the database from its log.
            visitor.add_log_entry(products)
        self.assert_healthy()
        self.kill(*others)
        path = database_of(victim, products)
        with closing(sqlite3.connect(path, timeout=PATIENCE)) as database:
            wait_until("the database file is complete",
                       lambda: database.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0] == 0, PATIENCE)
            page, = database.execute("SELECT rootpage FROM sqlite_schema WHERE name = 'items'").fetchone()
        with path.open("r+b", buffering=0) as file:
            os.pwrite(file.fileno(), b"garbage!", page * PAGE - 8)
        wait_until("the node has reopened the database in vain",
                   lambda: "restore a backup" in self.wait_for("replica_corrupt", node=victim.name)["what"], PATIENCE)
        self.assertIn(b"garbage!", path.read_bytes())
        self.restart(*others)
        self.wait_for("corruption_repaired", node=victim.name, health="healthy")
        self.assert_healthy()
        self.client.ask("cluster", "verify", "shop/products")

    def test_two_replicas_disagree(self) -> None:
        """the advice for replica_diverged repairs the replica whose memory is wrong"""
        victim, witness, absent = self.cluster.nodes
        self.corruption.expect(victim.log, witness.log)  # Neither can tell which of the two is wrong.
        auction = self.auction()
        self.client.ask("bid", auction, "7654321.09", "--as", "ann")
        self.client.settled_replicas(auction, {"n1", "n2", "n3"})
        self.kill(absent)
        self.client.wait_for_leader(auction, PATIENCE, other_than=[absent.name])
        self.pause(victim)
        self.assertGreater(replace_in_memory(victim, 765432109, 765432000), 0)
        self.resume(victim)
        self.client.run("bid", auction, "20.00", "--as", "ben")
        self.wait_for("replica_diverged", group=auction)
        self.restart(absent)
        self.wait_for("corruption_repaired", node=victim.name)
        self.assert_healthy()
        self.client.ask("cluster", "verify", auction)
        self.assertIn("7654321.09", self.cluster.client([victim]).run("auction", "show", auction)[1])

    def test_one_node_was_not_rolled_back(self) -> None:
        """the advice for history_conflict keeps the rolled-back history, and leads to a healthy cluster"""
        auction = self.auction_with_bid()
        newer, *others = nodes = list(self.cluster.nodes)
        self.kill(*nodes)
        for node in nodes:
            shutil.copytree(node.data, self.directory / f"snapshot-{node.name}")

        def roll_back(node: Node) -> None:
            shutil.rmtree(node.data)
            (self.directory / f"snapshot-{node.name}").rename(node.data)
        for amount in ("500", "600"):
            self.restart(*nodes)
            self.assert_healthy()
            self.client.ask("bid", auction, amount, "--as", f"lost-{amount}")
            self.kill(*nodes)
        for node in others:
            roll_back(node)
        self.restart(*others)
        self.client.ask("bid", auction, "12.00", "--as", "ben")
        self.restart(newer)
        self.wait_for("history_conflict", *others)
        self.kill(newer)
        roll_back(newer)
        self.restart(newer)
        self.assert_healthy()
        self.client.ask("cluster", "verify", auction)
        self.assertEqual(self.bidders_of(auction), ["ann", "ben"])
