"""PDF files of the ledger's documents on real processes: who stores them, who may read them, and where they go."""

import datetime
import hashlib
import json
import os
import pathlib
import shutil
import subprocess
import time
import zipfile
from unittest import mock

import mail_service
from cli import NOT_AUTHORISED, NOT_FOUND, REJECTED, USAGE, OneUserTest
from client import Client
from harness import ROOT
from keys_test import KeyedClusterTest
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from processes import run_program, wait_until

SAMPLES = ROOT / "tools/docs/sample"


class Documents(OneUserTest, KeyedClusterTest):
    RECORDS = False

    def client_of(self, who: str) -> Client:
        return self.client

    def text_of(self, name: str) -> str:
        return subprocess.run(["pdftotext", "-layout", self.path(name), "-"], capture_output=True, text=True, check=True).stdout

    def issued(self, number: str, who: str = "office") -> bytes:
        self.typed(f"ledger pdf {number}", who=who)
        return self.path(f"{number}.pdf").read_bytes()

    def stored_pdfs(self) -> dict[str, pathlib.Path]:
        store = self.directory / "n1-files"
        return {file.name: file for file in store.glob("*/files/*/*") if file.read_bytes().startswith(b"%PDF")}

    def attachments(self, address: str, subject: str) -> dict[str, bytes]:
        def find() -> list[dict[str, bytes]]:
            messages = mail_service.messages_in(mail_service.folder_of(self.cluster))
            return [{part.get_filename(): part.get_content() for part in message.iter_attachments()}
                    for message in messages if address in message["to"] and message["subject"].startswith(subject)]
        found = wait_until(f"{address} has the message '{subject}'", find, PATIENCE, interval=0.1)
        self.assertEqual(len(found), 1)
        return found[0]

    def sell_two_lots(self) -> None:
        """Ann, who reads German, buys lot 1. Bob buys lot 2. Sue has consigned both."""
        self.typed("account add office --role house")
        self.typed("login office")
        self.typed(f"cluster profile --name Moor --logo {SAMPLES / 'logo.png'}")
        self.typed("ledger house --name 'Moor GmbH' --address 'Musterkai 12' --bank 'IBAN: DE00 1234'")
        self.typed("sale add winter Winter --premium 25 --commission 15 --tax 19")
        self.typed("person add --name Sue --email sue@example.org")
        for lot in (1, 2):
            self.typed(f"lot add winter/{lot} --title Lamp --start 100 --seller person:1")
        self.typed("sale start winter --duration 1h")
        for lot, (who, language) in enumerate((("ann", "de"), ("bob", "en")), 1):
            self.typed(f"account create {who}", who=who)
            self.typed(f"login {who}", who=who)
            self.typed(f"person add --name {who.title()} --email {who}@example.org --city Łódź --country PL --language {language}")
            self.typed(f"person link {lot + 1} {who}")
        self.typed("cluster settings --accounts required")
        for lot, who in enumerate(("ann", "bob"), 1):
            self.typed("sale register winter --accept", who=who)
            self.typed(f"bid winter/{lot} 100", who=who)
        self.typed("sale end winter --reason over")

    def test_issued_files(self) -> None:
        """each document's PDF is stored once, goes out by e-mail, is private, and survives a clean-up and a restore"""
        self.sell_two_lots()
        self.assertNotIn("warning", self.typed("sale bill winter --bidder ann"))
        self.assertEqual(len(self.stored_pdfs()), 1)
        invoice = self.issued("winter-0001")
        self.assertIn(hashlib.sha256(invoice).hexdigest(), self.stored_pdfs())
        for text in ("Rechnung", "Łódź", "Polen", "Musterkai 12", "129,75"):
            self.assertIn(text, self.text_of("winter-0001.pdf"))

        # This copy of the client has no renderer beside it, and so stores as little as a released one.
        bare = pathlib.Path(shutil.copy(self.cluster.programs / "gavel", self.directory))
        self.assertIn("gavel-pdf is not installed", self.typed("sale bill winter", program=bare))
        self.assertEqual(self.issued("winter-0002", "bob")[:4], b"%PDF")
        self.assertEqual(len(self.stored_pdfs()), 1)
        self.typed("ledger send --automatic off")
        self.typed("ledger settle winter", program=bare)
        self.kill(self.leader("house/ledger"))
        mail_service.launch(self.cluster, "http://127.0.0.1")
        self.addCleanup(self.cluster.mail.kill)
        self.assertEqual(self.attachments("ann@", "Rechnung"), {"winter-0001.pdf": invoice})
        self.assertEqual(self.attachments("bob@", "Invoice"), {"winter-0002.pdf": self.issued("winter-0002")})
        self.restart(*(node for node in self.cluster.nodes if not node.alive()))
        wait_until("gavel-mail stores the settlement", lambda: len(self.stored_pdfs()) == 3, PATIENCE, interval=0.5)
        self.typed("ledger send --sale winter")
        self.assertEqual(self.attachments("sue@", "Settlement"), {"winter-S0001.pdf": self.issued("winter-S0001")})

        self.typed("cluster profile --name Renamed")
        self.typed("sale paid winter-0001 --by cash")
        self.typed("sale paid winter-0002 29.75 --by cash")
        self.assertIn("nothing is due", self.typed("ledger remind winter-0001 WINTER-0002"))
        self.path("reminder.pdf").write_bytes(self.attachments("bob@", "Reminder")["reminder-winter-0002.pdf"])
        self.assertIn("€100.00", self.text_of("reminder.pdf"))
        self.typed("ledger send winter-0002 --receipt", NOT_AUTHORISED, "bob")
        self.typed("ledger send winter-0002 --receipt")
        self.path("receipt.pdf").write_bytes(self.attachments("bob@", "Receipt")["receipt-winter-0002.pdf"])
        self.assertIn("€29.75", self.text_of("receipt.pdf"))
        self.attachments("ann@", "Rechnung")
        self.cluster.mail.kill()

        self.check_privacy(invoice)
        self.check_exports()
        self.check_clean_up_and_restore(invoice)

    def font_findings(self) -> list[str]:
        done = run_program(self.client.command("health", "-o", "json"), COMMAND_LIMIT)
        return [one["what"] for one in json.loads(done.stdout)["findings"] if one["code"] == "font_missing"]

    def test_missing_font(self) -> None:
        """a PDF that lacks a character is neither stored nor mailed, but can be downloaded, and is stored once the font exists"""
        fonts = self.path("fonts")
        fonts.mkdir()
        system = dict(os.environ)

        def install(family: str) -> None:
            for file in subprocess.check_output(["fc-list", "--format=%{file}\n", family], env=system, text=True).splitlines():
                shutil.copy(file, fonts)
        install("Liberation Sans")
        self.path("fonts.conf").write_text(f"<fontconfig><dir>{fonts}</dir><cachedir>{self.path('font-cache')}</cachedir></fontconfig>")
        self.enterContext(mock.patch.dict(os.environ, FONTCONFIG_FILE=str(self.path("fonts.conf"))))
        self.sell_two_lots()
        self.typed("person set 3 --name 'Bob ა'")  # DejaVu has this Georgian letter, and Liberation lacks it.
        self.assertRegex(self.typed("sale bill winter"), "not all of their PDF files are stored.*U\\+10D0.*winter-0002")
        for who in ("office", "bob"):
            self.issued("winter-0002", who)
            self.assertRegex(self.text_of("winter-0002.pdf"), "Bob [^ ა]")
        self.assertIn("U+10D0", self.typed("ledger pdf --store-missing", REJECTED))

        mail_service.launch(self.cluster, "http://127.0.0.1")
        self.addCleanup(self.cluster.mail.kill)
        self.assertEqual(list(self.attachments("ann@", "Rechnung")), ["winter-0001.pdf"])
        self.assertEqual(self.attachments("bob@", "Invoice"), {})
        self.typed("ledger remind winter-0002")
        self.assertEqual(self.attachments("bob@", "Reminder"), {})
        texts = [mail_service.text_of(message) for message in mail_service.messages_in(mail_service.folder_of(self.cluster))]
        self.assertEqual(sum("invoice winter-0002, but could not attach it" in text for text in texts), 1)
        self.assertFalse(any("is attached" in text for text in texts))
        self.assertEqual(len(self.stored_pdfs()), 1)

        def is_reported() -> bool:
            return any("1 document" in text and "U+10D0" in text and "apt install" in text for text in self.font_findings())
        wait_until("health names the character", is_reported, PATIENCE, interval=0.5)
        for node in self.cluster.nodes:
            self.kill(node)
        self.restart(*self.cluster.nodes)
        wait_until("the finding returns after a restart", is_reported, PATIENCE, interval=0.5)

        install("DejaVu Sans")
        self.assertIn("1 PDF file stored", self.typed("ledger pdf --store-missing"))
        invoice = self.issued("winter-0002")
        self.assertIn("Bob ა", self.text_of("winter-0002.pdf"))
        wait_until("the finding ends", lambda: not self.font_findings(), PATIENCE, interval=0.5)
        for file in mail_service.folder_of(self.cluster).glob("*.eml"):
            file.unlink()
        self.typed("ledger send winter-0002")
        self.assertEqual(self.attachments("bob@", "Invoice"), {"winter-0002.pdf": invoice})

    def test_settlement_correction(self) -> None:
        """the e-mail of a settlement's correction does not call it a settlement"""
        self.sell_two_lots()
        for line in ("sale bill winter", "ledger settle winter", "ledger credit winter-S0001 --reason Typo"):
            self.typed(line)
        mail_service.launch(self.cluster, "http://127.0.0.1")
        self.addCleanup(self.cluster.mail.kill)
        self.assertEqual(list(self.attachments("sue@", "Settlement correction winter-S0002")), ["winter-S0002.pdf"])

    def test_only_own_files(self) -> None:
        """a command for one buyer or lot stores only its own PDFs, and one for a whole sale stores all missing ones"""
        self.sell_two_lots()
        bare = pathlib.Path(shutil.copy(self.cluster.programs / "gavel", self.directory))
        self.assertIn("gavel-pdf is not installed", self.typed("sale bill winter", program=bare))
        for line, stored in (("sale export winter invoices one.pdf --bidder ann", 0), ("ledger credit winter-0001 --reason Typo", 1),
                             ("sale bill winter --bidder ann --reissue", 2), ("ledger settle winter --consignor person:1", 3),
                             ("lot cancel winter/2 --reason Fake --yes", 5), ("ledger credit winter-0004 --reason Typo", 6),
                             ("sale bill winter", 9)):
            self.typed(line)
            self.assertEqual(len(self.stored_pdfs()), stored, line)

    def test_rerun_stores_files(self) -> None:
        """billing or settling again stores the missing PDFs, even if nothing is left to issue"""
        self.sell_two_lots()
        bare = pathlib.Path(shutil.copy(self.cluster.programs / "gavel", self.directory))
        for line, before, after in (("sale bill winter", 0, 2), ("ledger settle winter", 2, 3)):
            self.typed(line, program=bare)
            self.typed(line + " --preview")
            self.assertEqual(len(self.stored_pdfs()), before)
            self.assertRegex(self.typed(line), "left to (bill|settle)")
            self.assertEqual(len(self.stored_pdfs()), after)

    def check_privacy(self, invoice: bytes) -> None:
        self.assertEqual(self.issued("winter-0001", "ann"), invoice)
        self.typed("ledger pdf winter-0001", NOT_FOUND, "bob")
        self.typed("ledger pdf winter-0001", NOT_AUTHORISED, "stranger")
        for line in ("ledger pdf --store-missing", "ledger send winter-0002", "ledger journal", "sale export winter pickup"):
            self.typed(line, NOT_AUTHORISED, "bob")
        self.typed("sale export winter invoices own.pdf", who="bob")
        self.assertIn("winter-0002", self.text_of("own.pdf"))
        self.assertNotIn("winter-0001", self.text_of("own.pdf"))

    def check_exports(self) -> None:
        for what, text in (("invoices", "Vollständig bezahlt"), ("settlements", "winter-S0001"), ("pickup", "€100.00 due"),
                           ("journal", "premium"), ("catalogue", "Lamp"), ("results", "200.00"), ("payments", "29.75")):
            self.typed(f"sale export winter {what} book.pdf")
            self.assertIn(text, self.text_of("book.pdf"))
        self.assertIn("no invoice is overdue", self.typed("sale export winter reminders book.pdf", NOT_FOUND))
        rows = json.loads(self.typed("-o json ledger journal"))
        self.assertEqual(sum(row.get("debit_minor", 0) for row in rows), sum(row.get("credit_minor", 0) for row in rows))
        self.assertIn(f"{len(rows)} rows", self.typed("ledger journal journal.xlsx"))
        with zipfile.ZipFile(self.path("journal.xlsx")) as workbook:
            cells = workbook.read("xl/worksheets/sheet1.xml").decode()
        day = datetime.date.fromisoformat(rows[0]["date"]) - datetime.date(1899, 12, 30)
        for number in (day.days, 0.19):  # A workbook stores dates and rates as numbers.
            self.assertIn(f"<v>{number}</v>", cells)
        self.typed("ledger journal --from 2027-02-30", USAGE)

    def check_clean_up_and_restore(self, invoice: bytes) -> None:
        self.typed("sale archive winter --unsettled --yes")
        wait_until("the sale is listed as archived", lambda: "all sales are archived" in self.typed("sale list"), PATIENCE, interval=0.1)
        for file in self.stored_pdfs().values():
            os.utime(file, (time.time() - 7200,) * 2)
        self.typed("files clean --yes")
        self.assertEqual(len(self.stored_pdfs()), 3)
        self.typed("cluster backup --to all.gavel")
        self.assertIn("3 files", self.typed("cluster backup winter --to winter.gavel"))
        self.typed("sale export winter settlements saved.pdf --file winter.gavel")
        self.assertIn("winter-S0001", self.text_of("saved.pdf"))

        old = self.cluster
        old.kill_all()
        shutil.rmtree(self.path("n1-files"))
        self.cluster = PatientCluster(self.directory / "restored", name=old.name, tied=True, options=old.options)
        self.cluster.operators_key = old.operators_key
        self.cluster.start_from(self.path("all.gavel"), 1)
        self.typed("login ann", who="ann")
        self.assertEqual(self.issued("winter-0001", "ann"), invoice)
