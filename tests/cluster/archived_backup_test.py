"""Archived sales in backups, restores and clean-ups."""

import concurrent.futures
import os
import pathlib
import subprocess

import upgrade_test
from cli import NOT_FOUND, REJECTED
from examples_test import commands
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from processes import plain_environment, wait_until
from sales_test import SaleTest
from upgrade_test import MixedCluster, released

PARTIAL = 5


class ArchivedSaleTest(SaleTest):
    NODES = 1
    RECORDS = False

    def archive_winter(self, *more: str, picture: str = "vase.png") -> None:
        self.winter(picture=picture)
        for line in ("sale start winter --duration 1h", "bid winter/12A 1200 --as bob", "sale end winter --reason due", *more):
            self.typed(line)
        self.bids = self.data("sale export winter bids")
        self.assertEqual(len(self.bids), 1)
        self.typed("sale archive winter --unsettled")
        wait_until("the sale is listed as archived", lambda: self.data("sale list") == [], PATIENCE, interval=0.1)

    def wait_until_stored(self) -> None:
        """Waits until a node has copied the sale to the file store. Only then does the list show its title."""
        wait_until("the sale has its card", lambda: self.data("sale list --all")[0].get("title"), PATIENCE, interval=0.2)

    def check_bids(self, file: str) -> None:
        self.assertEqual(released.lost(self.bids, self.data(f"sale export winter bids --file {file}")), [])

    def stored_files(self) -> set[pathlib.Path]:
        return set(self.directory.glob("**/files/??/*"))


class RecentArchive(ArchivedSaleTest):
    def test_restore(self) -> None:
        """a sale that was just archived keeps its bids through a restore, and is in the next backup too"""
        self.archive_winter()
        self.typed("cluster backup --to first.gavel")
        self.cluster.kill_all()
        self.cluster = PatientCluster(self.directory / "restored", name=self.cluster.name, tied=True, options=self.cluster.options)
        self.addCleanup(self.cluster.kill_all)
        self.cluster.start_from(self.directory / "first.gavel", 1)
        self.assertEqual(self.data("sale export winter bids"), self.bids)
        self.assertNotIn("archived sale", self.typed("cluster backup --to backup.gavel"))
        for command in commands("tools/docs/how-to/back-up-and-restore.md", "Archived sales"):
            self.typed(command.removeprefix("gavel "))
        for file in ("backup.gavel", "winter.gavel"):
            self.check_bids(file)

    def test_archive_during_backup(self) -> None:
        """a backup is complete although staff archive sales while it runs"""
        sales = [f"sale{number}" for number in range(4)]
        for sale in sales:
            for line in (f"sale add {sale} Sale", f"lot add {sale}/1 --title Vase --start 10", f"sale start {sale} --duration 1h",
                         f"sale end {sale} --reason due"):
                self.typed(line)

        def archive_all() -> None:
            for sale in sales:
                self.typed(f"sale archive {sale} --unsettled")
            wait_until("all sales are listed as archived", lambda: self.data("sale list") == [], PATIENCE, interval=0.1)

        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            archiving = pool.submit(archive_all)
            while not archiving.done():
                self.assertNotIn("is missing", self.typed("cluster backup --to backup.gavel"))
        archiving.result()


class LostReplicas(ArchivedSaleTest):
    NODES = 3

    def test_reads(self) -> None:
        """a stored sale stays readable when its replicas lose their quorum before they retire"""
        self.archive_winter()
        self.wait_until_stored()
        self.typed(f"sale list --all --node {self.cluster.nodes[0].address()}")
        for node in self.cluster.nodes[1:]:
            self.kill(node)
        self.assertEqual(self.data("lot show winter/12A")["state"], "sold")


class ReleasedArchive(ArchivedSaleTest, upgrade_test.MixedClusterTest):
    OPTIONS = (*SaleTest.OPTIONS, "--retain-closed", "1")

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_3)

    def clean_with_released_client(self) -> None:
        before = self.stored_files()
        for file in before:
            os.utime(file, (1e9, 1e9))
        subprocess.run([str(self.cluster.released / "gavel"), *self.command("files clean --yes")[1:]],
                       capture_output=True, timeout=COMMAND_LIMIT, check=True, env=plain_environment())
        self.assertEqual(self.stored_files(), before)

    def test_upgrade(self) -> None:
        """a backup stores an archive of 1.1.0 once it is intact, and no clean-up removes it or its photographs"""
        self.archive_winter()
        node = self.cluster.nodes[0]
        archive = node.data / "archive" / "winter.gavel"
        wait_until("the archive is written", archive.exists, PATIENCE)
        intact = archive.read_bytes()
        archive.write_bytes(intact[:-20])
        self.upgrade_all()
        photographs = self.stored_files()
        self.assertTrue(photographs)
        self.clean_with_released_client()

        self.assertIn("the archived sale winter is missing", self.typed("cluster backup --to partial.gavel", PARTIAL))
        archive.unlink()
        self.assertIn("no node has the archived sale winter", self.typed("cluster backup --to lost.gavel"))
        self.assertIn("no node can read", self.typed("sale show winter", NOT_FOUND))
        self.assertIn("missing: the archived sale winter", self.typed("files verify", REJECTED))
        self.typed("files give-up winter --yes")
        self.assertEqual(self.data("files verify")["given_up"], ["winter"])
        self.assertNotIn("archived sale", self.typed("cluster backup --to lost.gavel"))
        self.assertIn("winter is unreadable", self.typed("files clean --yes", PARTIAL))
        self.clean_with_released_client()
        (waiver,) = self.stored_files() - photographs
        waiver.unlink()
        archive.write_bytes(intact)
        self.typed("cluster backup --to backup.gavel")
        self.assertGreaterEqual(self.data("files verify")["files"], len(photographs) + 2)  # The archive and its list of files.
        self.check_bids("backup.gavel")
        self.clean_with_released_client()
        self.assertEqual(self.data("files clean --dry-run")["removed"], 0)

        self.wait_until_stored()  # Otherwise, the node's next attempt could put the deleted files back.
        for file in self.stored_files() - photographs:
            file.unlink()
        report = self.typed("files verify", REJECTED)
        self.assertIn("missing: the archive of sale winter", report)
        self.assertIn("not checked: the files of the archived sale winter", report)
        self.typed("cluster backup --to repaired.gavel")
        self.check_bids("repaired.gavel")
        min(photographs).unlink()
        self.assertIn("missing: lot winter/7.1", self.typed("files verify", REJECTED))


class OldestArchive(ArchivedSaleTest, upgrade_test.MixedClusterTest):
    OPTIONS = (*ReleasedArchive.OPTIONS, "--allow-restore")

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_2)

    def test_upgrade(self) -> None:
        """a node stores an archive of 1.0.0 by itself and serves it, and a full backup can reopen the sale"""
        self.archive_winter("sale bill winter", picture="")  # 1.0.0 has no file store.
        node = self.cluster.nodes[0]
        archive = node.data / "archive" / "winter.gavel"
        wait_until("the archive is written", archive.exists, PATIENCE)
        self.upgrade_all()
        self.wait_until_stored()
        archive.unlink()
        self.assertEqual(released.lost(self.bids, self.data("sale export winter bids")), [])
        self.assertEqual([row["invoice"] for row in self.data("sale invoices winter")], ["winter-0001"])
        self.typed("cluster backup --to backup.gavel")
        self.typed("cluster restore backup.gavel winter")
        self.assertEqual(self.data("sale bill winter"), [])
        self.assertIn("nothing is due", self.typed("sale paid winter-0001 --by cash"))
