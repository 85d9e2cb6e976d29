"""What a restored or copied house must not do, and how a house recovers from a lost PDF or a full disk."""

import contextlib
import json
import os
import shutil
import signal
import subprocess
import time

import mail_service
from file_store_test import REJECTED, UNAVAILABLE, FileStoreTest, stored_files
from local_cluster import LocalCluster
from served import PASSWORD, Served, ServeTest, until


class AfterRestore(FileStoreTest):
    NODES = 1

    def bill(self, sale: str) -> None:
        for line in ("sale add {} Sale", "lot add {}/1 --title Lamp --start 10", "sale register {} --person 1",
                     "sale start {} --duration 1h", "bid {}/1 10 --bidder person:1", "sale end {} --reason over", "sale bill {}"):
            self.gavel(line.format(sale))

    def stop_node(self) -> None:
        self.cluster.node(1).process.send(signal.SIGTERM)
        self.assertTrue(self.cluster.node(1).process.wait_gone(60))

    def holds(self) -> set[str]:
        report = self.client.run("-o", "json", "health")[1]
        return {code for code in ("sale_held", "mail_held") if code in report}

    def test_holds(self) -> None:
        """after a restore, an overdue sale and old e-mail wait until staff release them"""
        self.gavel("person add --name Ann --email ann@example.org")
        self.bill("autumn")
        for line in ("sale add winter Winter", "lot add winter/1 --title Lamp --start 10", "sale register winter --person 1",
                     "bid winter/1 --max 10 --bidder person:1", "sale start winter --duration 8s"):
            self.gavel(line)
        node, backup = self.cluster.node(1), self.directory / "backup.gavel"
        self.stop_node()
        overdue = time.time() + 8
        self.gavel(f"cluster backup --data-dir {node.data} --to {backup} --separate-files")
        until("the lot is overdue", lambda: time.time() > overdue)
        self.cluster = LocalCluster(self.directory / "restored", name=self.cluster.name, tied=True, options=self.OPTIONS)
        self.cluster.start_from(backup, 1)
        mail_service.launch(self.cluster, "http://127.0.0.1")
        self.addCleanup(self.cluster.mail.kill)
        inbox = mail_service.folder_of(self.cluster)
        until("health reports both holds", lambda: self.holds() == {"sale_held", "mail_held"})
        self.assertIn("paused", self.gavel("bid winter/1 --max 50 --bidder person:1", REJECTED))
        self.assertIn("held after a restore", self.gavel("mail status"))
        self.assertEqual(list(inbox.glob("*.eml")), [])
        self.gavel("sale end winter --reason checked")
        self.gavel("mail release")
        until("the invoice is sent", lambda: any(b"autumn-0001.pdf" in file.read_bytes() for file in inbox.glob("*.eml")))
        self.assertEqual(self.holds(), set())
        self.assertIn("1 of 1", self.gavel("files verify"))

    def test_lost_pdf_and_copy(self) -> None:
        """a lost PDF is rendered again, and a copy of a data directory removes no files"""
        self.gavel("person add --name Ann")
        self.bill("autumn")
        store = self.status()["location"]
        (pdf,) = stored_files(store).values()
        original = pdf.read_bytes()
        pdf.unlink()
        self.assertIn("missing: document autumn-0001", self.gavel("files verify", REJECTED))
        self.gavel(f"ledger pdf autumn-0001 {self.directory}/copy.pdf")
        self.assertIn("1 PDF file stored", self.gavel("ledger pdf --store-missing"))
        self.gavel(f"cluster backup --to {self.directory}/complete.gavel")

        forgotten, unused = (pdf.with_name(pdf.name[:2] + digit * 62) for digit in "01")
        for file, contents in ((forgotten, original), (unused, b"a photograph")):
            file.write_bytes(contents)
            os.utime(file, (time.time() - 7200,) * 2)
        plan = json.loads(self.gavel("files clean --dry-run -o json"))
        self.assertEqual((plan["removed"], plan["protected"]), (1, 1))
        node = self.cluster.node(1)
        self.stop_node()
        shutil.copytree(node.data.rename(self.directory / "original"), node.data)
        self.restart(node)
        self.assertIn("is a copy", self.gavel("files clean", UNAVAILABLE))
        self.assertTrue(unused.exists())
        self.gavel(f"files use --take-over {store}")
        self.gavel("files clean")
        self.assertEqual((forgotten.exists(), unused.exists()), (True, False))


class FullDisk(ServeTest):
    def test_resumes(self) -> None:
        """/api/health fails while the disk is full, and bidding resumes by itself once it has room"""
        house = Served(self, "north")
        house.folder.mkdir()
        if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=400m,mode=700", "tmpfs", house.folder], check=False).returncode != 0:
            self.skipTest("mounting a small file system needs root")
        self.addCleanup(subprocess.run, ["umount", "--lazy", house.folder], check=True)
        house.start("--set backups.every=0").open_sale()
        house.new_bidder("ann", 100)
        filler = house.folder / "filler"
        with contextlib.suppress(OSError), filler.open("wb", buffering=0) as file:
            while True:
                file.write(bytes(1 << 20))
        house.http("/api/account/sign-up", {"name": "cleo", "password": PASSWORD})  # This needs new space in a database.
        until("the health check fails", lambda: house.http("/api/health")[0] == 503)
        filler.unlink()
        until("the health check succeeds", lambda: house.http("/api/health")[0] == 200)
        house.new_bidder("bob", 200)
        self.assertIn('"bids":2,', house.http("/api/sales/may/lots/1")[1])
