"""From the last hammer to paid invoices and paid-out consignors, with the commands of the manual."""

import csv
import datetime
import json
import re
import subprocess
import sys
from decimal import Decimal
from typing import Any

from examples_test import ManualTest
from harness import ROOT

sys.path.insert(0, str(ROOT / "tests" / "terminal"))
from patient_cluster import PATIENCE  # noqa: E402
from terminal import Terminal  # noqa: E402

PAGE = "tools/docs/how-to/settle-a-sale.md"
JOURNAL_PAGE = "tools/docs/how-to/export-the-journal.md"
PEOPLE = """name,company,email,billing_street,billing_postcode,billing_city,billing_country,vat_number,language,paddle
Ines Halvorsen,Halvorsen Interiors,ines@example.org,Beispielweg 8,23552,Lübeck,DE,DE000000002,en,101
Jörg Weiß,,joerg@example.org,Musterstraße 1,10115,Berlin,DE,,de,102
Mei Chen,,mei@example.org,12 Example Street,10001,New York,US,,en,218
Sue Brandt,Brandt Antiques,sue@example.org,Am Markt 3,28195,Bremen,DE,DE000000003,en,104
Tom Adler,,tom@example.org,Deichweg 5,21129,Hamburg,DE,,en,105
"""
LOTS = """Lot,Title,Start,Consignor,Tax treatment,Buyer's premium,Resale right,Ownership
1,Bronze table lamp,1234.50,person:4,,,,
2,Steel chronograph,1234.50,person:5,margin-antiques,,,
3,Harbour at dusk,250000,person:5,margin-art,25 100000:20,buyer,
4,Oak stool,100,,,,,own
5,Tin jug,50,person:4,,,,
"""
WINNERS = {1: (1, "1234.50"), 2: (2, "1234.50"), 3: (3, "250000"), 4: (5, "100")}
USAGE, REJECTED, NOT_FOUND = 2, 3, 4


class Billing(ManualTest):
    def gavel(self, line: str, code: int = 0) -> str:
        done = self.shell(f"gavel --timeout {PATIENCE} {line}")
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr if code else done.stdout

    def data(self, line: str) -> Any:
        return json.loads(self.gavel(f"-o json {line}"))

    def follow(self, heading: str, page: str = PAGE) -> None:
        """Runs the commands of a section. Where the manual shows their output, it must match."""
        section = (ROOT / page).read_text().split(f"# {heading}\n")[1].split("\n#")[0]
        steps = re.findall(r"(?m)^ *\$ gavel ((?:.*\\\n)*.*)\n((?:(?! *(?:\$|```)).*\n)*)", section)
        self.assertTrue(steps, heading)
        for line, shown in steps:
            done = self.shell(f"gavel --timeout {PATIENCE} {line}")
            self.assertEqual(done.returncode, 0, done.stderr)
            for note in re.findall(r"gavel: .*\n", shown):
                self.assertIn(note, done.stderr)
                shown = shown.replace(note, "")
            if shown:
                self.assertEqual(done.stdout.split(), shown.split(), line)

    def answer(self, line: str, doubt: str, reply: str) -> None:
        terminal = Terminal([f"{self.cluster.programs}/gavel", "--timeout", str(PATIENCE), *line.split()], HOME=str(self.directory),
                            **self.cluster.environment())
        terminal.wait_for(doubt)
        terminal.wait_for("continue anyway? [y/N]")
        terminal.type(f"{reply}\n")
        self.assertEqual(terminal.wait_for_end(), 0 if reply == "y" else REJECTED)

    def pdf_text(self, number: str) -> str:
        self.gavel(f"ledger pdf {number} {number}.pdf")
        text = subprocess.run(["pdftotext", "-layout", f"{number}.pdf", "-"], cwd=self.directory, capture_output=True, text=True,
                              check=True).stdout
        return " ".join(text.split())

    def hold_sale(self) -> None:
        (self.directory / "people.csv").write_text(PEOPLE)
        (self.directory / "lots.csv").write_text(LOTS)
        self.gavel("person import people.csv --sale winter")
        self.gavel("sale import winter lots.csv")
        self.gavel("sale start winter --duration 1h")
        for lot, (person, amount) in WINNERS.items():
            self.gavel(f"bid winter/{lot} {amount} --bidder person:{person}")
        self.gavel("sale end winter --reason 'the last hammer'")

    def test_manual(self) -> None:
        """a sale with standard, margin-scheme and export buyers goes to paid invoices and paid-out consignors as the manual says"""
        self.follow("Set up billing")
        self.hold_sale()
        self.assertEqual(self.data("sale mine winter --as person:2")["lots"][0]["total_minor"], 160177)
        self.follow("Issue invoices")
        self.assertEqual([row["total_minor"] for row in self.data("sale invoices winter")], [183632, 160177, 14875, 31204800])
        self.assertIn("not paid in full", self.gavel("ledger collected winter --paddle 101", REJECTED))
        self.follow("Record payments")
        self.follow("Write off a balance")
        self.follow("Hand over the lots")
        self.kill(self.leader("house/ledger"))
        self.answer("ledger settle winter", "only because they have a VAT number", "n")
        self.follow("Settle with consignors")

        settled = self.data("ledger show winter-S0001")
        self.gavel("sale set winter --commission 30 --reason 'a later change'")
        self.assertEqual(self.data("ledger settle winter"), [])
        self.assertEqual(self.data("ledger show winter-S0001"), settled)
        self.assertEqual(self.data("sale export winter settlements")[1]["commission_minor"], 12345)

        self.follow("Correct an invoice or a settlement")
        self.follow("Export the books")
        self.assertEqual(self.data("ledger list winter --open"), [])
        self.check_documents()
        self.check_hledger()
        self.check_mistakes()
        self.follow("Cancel the sale of a lot")
        self.assertEqual(self.data("sale bill winter"), [])
        self.check_repeats_and_dates()
        self.check_questions()
        self.gavel("sale end winter --reason 'the last lot'")
        self.gavel("sale archive winter")
        self.assertIn("archived sale", self.gavel("ledger credit winter-0002 --reason typo", REJECTED))
        self.gavel("ledger credit winter-0001 --amount 5 --reason scratched")
        self.gavel("cluster verify house/ledger")

    def check_repeats_and_dates(self) -> None:
        credit = "ledger credit winter-0001 --amount 1 --reason dusty"
        for options, note in (("--idempotency-key k", "^$"), ("--idempotency-key k", "not booked again"),
                              ("--despite entry_repeated --idempotency-key again", "^$")):
            self.assertRegex(self.shell(f"gavel --timeout {PATIENCE} {credit} {options}").stderr, note)
        self.assertIn("add --despite entry_repeated --idempotency-key KEY", self.gavel(f"{credit} --yes", REJECTED))
        self.answer(credit, "the same entry was already booked", "n")
        self.answer("sale paid winter-0001 20 --by cash --refund", "20.00 EUR is more than the 2.00 EUR that is due back", "n")
        day = datetime.date.today() - datetime.timedelta(days=3)
        self.gavel("sale paid winter-0001 --by bank --refund --date 2026-02-30", USAGE)
        self.gavel(f"sale paid winter-0001 --by bank --refund --date {day} --despite early_date")
        refund = self.data("ledger show winter-0001")["payments"][-1]
        self.assertEqual((refund["amount_minor"], refund["time"][:10]), (-200, str(day)))
        self.assertIn("8.1875%", self.gavel("ledger tax treatment local --hammer 8.1875"))

    def check_questions(self) -> None:
        for line in ("sale add may May", "lot add may/1 --title Urn --start 10 --seller person:5",
                     "sale register may --person 1 --paddle 1",
                     "lot sell may/1 --paddle 1 --price 100 --reason Sheet"):
            self.gavel(line)
        self.answer("sale bill may", "invoiced without tax", "n")
        self.answer("sale cashier may 1 --bill --yes", "invoiced without tax", "n")
        self.assertEqual(self.data("ledger list may"), [])
        self.answer("sale bill may", "invoiced without tax", "y")
        self.gavel("ledger settle may")
        self.answer("ledger payout may-S0001 --by bank", "invoice may-0001 is unpaid", "n")

        payment = "sale paid may-0001 10 --by cash"
        self.gavel(payment)
        self.assertIn("add --despite payment_repeated --idempotency-key KEY", self.gavel(payment, REJECTED))
        self.answer(payment, "10.00 EUR is already recorded", "y")
        for option in ("--despite payment_repeated --idempotency-key third", "--idempotency-key till", "--idempotency-key till"):
            self.gavel(f"{payment} {option}")
        self.assertEqual(self.data("ledger show may-0001")["paid_minor"], 4000)
        self.gavel("ledger credit may-0001 --reason Address")
        self.answer("sale paid may-0001 --by cash --refund", "the money on may-0001 pays the next invoice", "n")

        for line in ("sale bill may --despite missing_tax", "ledger extra add may fee 200 --paddle 1", "sale bill may"):
            self.gavel(line)
        closing = "sale cashier may 1 --pay cash --amount 60"  # This closes the older of two invoices.
        due = self.data(closing)["balance_minor"]
        self.assertIn("already recorded on may-0003", self.gavel(closing, REJECTED))
        self.assertEqual(self.data(f"{closing} --idempotency-key desk")["balance_minor"], due - 6000)

    def check_documents(self) -> None:
        for number, present, absent in (("winter-0001", ["Halvorsen Interiors", "Beispielweg 8", "293.19", "1,836.32"], []),
                                        ("winter-0002", ["Antiquitäten/Sonderregelung", "367,27", "1.601,77"], ["58,64", "19 %"]),
                                        ("winter-0004", ["Exempt export", "7,000.00", "312,048.00"], ["Margin"]),
                                        ("winter-S0002", ["Tom Adler", "Steel chronograph", "1,014.14"], ["35.18"])):
            text = self.pdf_text(number)
            self.assertEqual([part for part in present + absent if part in text], present, text)
        with open(self.directory / "journal.csv", encoding="utf-8-sig", newline="") as file:
            rows = list(csv.DictReader(file))
        money = sum(Decimal(row["debit"] or 0) - Decimal(row["credit"] or 0) for row in rows
                    if row["account"] in ("bank", "cash", "card terminal"))
        [summary] = self.data("ledger summary winter")
        self.assertEqual(money * 100 + summary["written_off_minor"],
                         summary["income_minor"] + summary["tax_minor"] + summary["royalties_minor"])

    def check_hledger(self) -> None:
        for wrong in ("bank", "bnak=1", "tax:output-19.0=1", "bank==1+1"):
            self.gavel(f"ledger accounts {wrong}", USAGE)
        self.gavel("ledger accounts cash=1600 bank=1")
        self.gavel("ledger accounts cash=none")
        self.follow("Set your account numbers", JOURNAL_PAGE)
        self.follow("Export the journal", JOURNAL_PAGE)
        page = (ROOT / JOURNAL_PAGE).read_text()
        (self.directory / "books.csv.rules").write_text(page.split("```text\n")[1].split("```")[0])

        def balances(command: str) -> dict[str, Decimal]:
            done = self.shell(f"LANG=C.UTF-8 {command} --no-total -O csv")
            self.assertEqual(done.returncode, 0, done.stderr)
            return {row["account"]: Decimal(row["balance"].split()[0]) * 100 for row in csv.DictReader(done.stdout.splitlines())}
        trial, unbalanced, input_tax = map(balances, re.findall(r"\$ (hledger .*)", page))
        self.assertEqual(unbalanced, {})
        self.assertEqual(input_tax, {"1400 tax": 23456})  # 19% of the dealer's lot, which sold for 1,234.50.
        self.assertLessEqual({"1800 bank", "3806 tax", "4400 premium", "4000 premium"}, set(trial))
        self.assertEqual(-sum(amount for name, amount in trial.items() if name.endswith(" tax")),
                         self.data("ledger summary winter")[0]["tax_minor"])
        report = self.data("ledger report tax")
        sales = sum(row["base_minor"] for row in report if row["tax_code"] != "input-19")
        self.assertRegex(self.gavel("ledger report tax"), rf"Total +{sales / 100:.2f} EUR")
        rows = self.data("ledger journal")
        self.assertEqual({row["party_id"] for row in rows if row["document"] == "winter-0001"}, {"person:1"})
        self.assertNotIn("1600", [row["account_number"] for row in rows])

    def check_mistakes(self) -> None:
        (self.directory / "empty.txt").write_text(" \n")
        for line, code, advice in (("cluster profile --legal empty.txt", USAGE, "--legal none"),
                                   ("ledger buyer winter 999 --tax-status export", NOT_FOUND, "no paddle 999"),
                                   ("ledger buyer winter 101 --tax-status exprot", REJECTED, "no rule"),
                                   ("ledger consignor winter nobody --commission 5", NOT_FOUND, "seller"),
                                   ("ledger extra add winter fee 5", USAGE, "--paddle"),
                                   ("ledger tax use uk", REJECTED, "--replace"),
                                   ("ledger tax remove export", REJECTED, "still uses"),
                                   ("ledger payout winter-0001 --by bank", REJECTED, "sale paid"),
                                   ("sale paid winter-S0001 --by bank", REJECTED, "ledger payout"),
                                   ("ledger credit winter-0099 --reason typo", NOT_FOUND, "ledger list"),
                                   ("ledger collected winter 1", REJECTED, "already marked")):
            self.assertIn(advice, self.gavel(line, code))
        self.gavel("ledger buyer winter 105 --tax-status eu-business")
        self.assertIn("VAT ID of Tom Adler", self.shell(f"gavel --timeout {PATIENCE} sale bill winter --preview").stderr)
        self.answer("sale bill winter", "VAT ID of Tom Adler", "n")
        self.gavel("ledger buyer winter 105 --tax-status none")
        self.gavel("lot add winter/9 --title Urn --start 10 --tax-treatment reducd")
        self.assertIn("no treatment 'reducd'", self.shell(f"gavel --timeout {PATIENCE} sale start winter --duration 1h").stderr)
