"""What a restored or copied house must not do, and how a house recovers from a lost PDF or a full disk."""

import contextlib
import hashlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import time

import mail_service
from file_store_test import REJECTED, UNAVAILABLE, FileStoreTest, stored_files
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from served import PASSWORD, PHOTO, Served, ServeTest, until


def put_file(store: str | pathlib.Path, contents: bytes) -> pathlib.Path:
    name = hashlib.sha256(contents).hexdigest()
    file = pathlib.Path(store, "files", name[:2], name)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(contents)
    return make_old(file)


def make_old(file: pathlib.Path) -> pathlib.Path:
    os.utime(file, (time.time() - 7200,) * 2)
    return file


class AfterRestore(FileStoreTest):
    NODES = 1
    OPTIONS = (*FileStoreTest.OPTIONS, "--allow-restore")

    def bill(self, sale: str) -> None:
        for line in ("sale add {} Sale", "lot add {}/1 --title Lamp --start 10", "sale register {} --person 1",
                     "sale start {} --duration 1h", "bid {}/1 10 --bidder person:1", "sale end {} --reason over", "sale bill {}"):
            self.gavel(line.format(sale))

    def stop_node(self) -> None:
        self.cluster.node(1).process.send(signal.SIGTERM)
        self.assertTrue(self.cluster.node(1).process.wait_gone(PATIENCE))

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
        self.cluster = PatientCluster(self.directory / "restored", name=self.cluster.name, tied=True, options=self.OPTIONS)
        self.cluster.start_from(backup, 1)
        mail_service.launch(self.cluster, "http://127.0.0.1")
        self.addCleanup(self.cluster.mail.kill)
        inbox = mail_service.folder_of(self.cluster)
        until("health reports both holds", lambda: self.holds() == {"sale_held", "mail_held"})
        self.assertIn("paused", self.gavel("bid winter/1 --max 50 --bidder person:1", REJECTED))
        self.assertIn("held after a restore", self.gavel("mail status"))
        until("the bidder is warned", lambda: list(inbox.glob("*.eml")))
        [warning] = mail_service.messages_in(inbox)
        self.assertEqual(warning["Subject"], "Check your bids in Winter")
        self.assertRegex(mail_service.text_of(warning), r"Bids placed after \d{4}-.* may be missing")
        self.gavel("lot end winter/1 --reason checked")
        self.gavel("mail release")
        until("the invoice is sent", lambda: any(b"autumn-0001.pdf" in file.read_bytes() for file in inbox.glob("*.eml")))
        until("health reports no hold", lambda: not self.holds())
        self.assertIn("1 of 1", self.gavel("files verify"))

    def test_one_sale(self) -> None:
        """restoring one sale holds its e-mail"""
        for line in ("person add --name Ann --email ann@example.org", "sale add winter Winter", "lot add winter/1 --title Lamp --start 10",
                     "sale register winter --person 1", "sale start winter --duration 1h", "bid winter/1 10 --bidder person:1",
                     f"cluster backup --to {self.directory}/backup.gavel", f"cluster restore {self.directory}/backup.gavel winter --force",
                     "sale end winter --reason over"):
            self.gavel(line)
        until("the winner's message is held", lambda: "1 message held" in self.gavel("mail status"))
        self.assertIn("1 message released", self.gavel("mail release"))

    def test_lost_corrections(self) -> None:
        """billing a restored sale warns of a lot whose cancellation was lost, but not of a later reissue"""
        self.gavel("person add --name Ann")
        self.bill("winter")
        backup = self.directory / "backup.gavel"
        for line in (f"cluster backup --to {backup}", "lot cancel winter/1 --reason Returned", f"cluster restore {backup} winter --force"):
            self.gavel(line)
        for option in ("--preview", "--yes"):
            self.assertIn("credited before the sale was restored: 1.", self.client.run("sale", "bill", "winter", option)[2])
        self.gavel("sale bill winter --despite credited_before_restore")
        self.assertIn("may have a new series", self.gavel("sale show winter"))
        self.gavel("ledger credit winter-0003 --reason Address")
        self.assertNotIn("restored", self.client.run("sale", "bill", "winter")[2])

    def test_unwritable_list(self) -> None:
        """a list that checks for a restore still fails if it cannot be written"""
        self.gavel("person add --name Ann")
        self.bill("winter")
        self.gavel("sale paid winter-0001 --by bank")
        self.gavel("lot cancel winter/1 --reason Returned")
        with open("/dev/full", "w") as full:
            for line in ("ledger list", "ledger payouts due"):
                self.assertEqual(subprocess.call(self.client.command("-o", "json", *line.split()), stdout=full, timeout=COMMAND_LIMIT), 1,
                                 line)

    def test_lost_photographs(self) -> None:
        """files verify names a shop item and the logo, and a backup takes their lost files from the previous one"""
        for verb in ("account create", "login"):
            subprocess.run(self.client.command(*verb.split(), "sue"), input=PASSWORD, env={"HOME": str(self.directory)}, text=True,
                           check=True, timeout=COMMAND_LIMIT)
        self.gavel(f"cluster profile --name Moor --logo {PHOTO.with_name('logo.png')}")
        for line in ("shop add Clock --category Clocks --price 25", f"shop photos 1 {PHOTO}"):
            subprocess.run(self.client.command(*line.split()), env={"HOME": str(self.directory), "PATH": os.environ["PATH"]},
                           check=True, timeout=COMMAND_LIMIT)
        first, second = self.directory / "first.gavel", self.directory / "second.gavel"
        self.gavel(f"cluster backup --to {first} --separate-files")
        for file in stored_files(self.status()["location"]).values():
            file.unlink()
        report = self.gavel("files verify", REJECTED)
        self.assertEqual({line for line in report.splitlines() if line.startswith("missing")},
                         {"missing: shop item 1", "missing: the house's logo"})
        self.assertIn("previous backup's copy", self.gavel(f"cluster backup --to {second} --separate-files --previous {first}"))
        self.gavel(f"cluster restore {second} --files")
        self.gavel("files verify")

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

        forgotten, unused = put_file(store, original + b"\n"), put_file(store, b"a photograph")
        plan = json.loads(self.gavel("files clean --dry-run -o json"))
        self.assertEqual((plan["removed"], plan["protected"]), (1, 1))
        node = self.cluster.node(1)
        self.stop_node()
        shutil.copytree(node.data.rename(self.directory / "original"), node.data)
        self.restart(node)
        self.assertIn("is a copy", self.gavel("files clean", UNAVAILABLE))
        self.assertNotIn("you can delete", self.gavel(f"files move {self.directory}/elsewhere"))
        self.assertIn(" open", pathlib.Path(store, "gavel-store").read_text())
        self.gavel(f"files move {store}")
        for file in (forgotten, unused):
            make_old(file)
        self.assertIn("is a copy", self.gavel("files clean", UNAVAILABLE))
        self.assertTrue(unused.exists())
        self.gavel(f"files use --take-over {store}")
        self.gavel("files clean")
        self.assertEqual((forgotten.exists(), unused.exists()), (True, False))

    def test_inherited_files(self) -> None:
        """the files of a store that was taken over stay protected after a move"""
        old, new = self.directory / "old", self.directory / "new"
        key = put_file(old, b"a piece of a forgotten archive").relative_to(old)
        (old / "gavel-store").write_text("gavel-store-1 1 2 open\n")
        self.gavel(f"files use --take-over {old}")
        self.gavel(f"files move {new}")
        make_old(new / key)
        self.gavel("files clean")
        self.assertTrue((new / key).exists())
        shutil.rmtree(new / "kept")
        self.gavel("files clean")
        self.assertFalse((new / key).exists())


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
        self.corruption.expect(house.log)  # The full disk makes a database fail.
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
