"""Bank statements and the accountant's reports on real processes."""

import csv
import datetime
import json
import re
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from typing import Any

from examples_test import ManualTest
from harness import ROOT
from patient_cluster import PATIENCE

LOTS = "Lot,Title,Start,Consignor,Tax treatment\n" + "".join(
    f"{lot},Vase {lot},1000,{seller},{treatment}\n" for lot, (seller, treatment) in enumerate(
        [("person:1", "standard")] * 2 + [("Tom", "agent"), ("Tom", "margin-art"), ("person:1", "standard")], 1))
TODAY = datetime.datetime.now(datetime.timezone.utc).date()  # Read once, because the test may run past midnight.


def days_ago(days: int) -> str:
    return str(TODAY - datetime.timedelta(days=days))


class Bank(ManualTest):
    def data(self, line: str, code: int = 0) -> Any:
        done = self.shell(f"gavel --timeout {PATIENCE} -o json {line}")
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr if code else json.loads(done.stdout)

    def statuses(self, options: str) -> str:
        return " ".join(row["status"] for row in self.data(f"ledger bank import {options}"))

    def balances(self) -> list[int]:
        return [row["open_minor"] // 100 for row in self.data("sale invoices winter")]

    def hledger(self, query: str) -> int:
        done = self.shell(f"LANG=C.UTF-8 hledger -f books.csv balance not:clearing {query} -O csv")
        self.assertEqual(done.returncode, 0, done.stderr)
        return int(Decimal(list(csv.reader(done.stdout.splitlines()))[-1][1].split()[0]) * 100)

    def test_statement_to_reports(self) -> None:
        """each transfer is booked once, and the reports agree with hledger"""
        (self.directory / "lots.csv").write_text(LOTS)
        self.typed([f"gavel --timeout {PATIENCE} {line}" for line in (
            "ledger tax use de", "person add --name 'Sue Brandt' --vat-number DE000000003",
            "sale add winter Winter --premium 10 --commission 10", "sale import winter lots.csv", "sale start winter --duration 1h",
            *(line for lot in range(1, 6)
              for line in (f"sale register winter --bidder buyer{lot} --accept", f"bid winter/{lot} 1000 --bidder buyer{lot}")),
            "sale end winter --reason over", "ledger buyer winter 1 --tax-status export",
            "ledger buyer winter 2 --tax-status eu-business")])
        (self.directory / "early.csv").write_text(f"Date,Amount\n{days_ago(1)},5.00\n")
        self.assertEqual(self.data("ledger bank import early.csv")[0]["amount"], "5.00 EUR")
        self.data("sale bill winter --despite missing_vat_id")
        self.data("sale paid winter-0003 500 --by bank")
        self.assertEqual(self.balances(), [1100, 1100, 619, 1119, 1309])
        self.check_imports()
        self.check_reports()
        self.check_questions()
        self.data("cluster verify house/ledger")

    def test_garbled_statement(self) -> None:
        """a statement that was imported in the wrong code page is not booked or listed again, and then holds its payout"""
        self.typed([f"gavel --timeout {PATIENCE} {line}" for line in (
            "person add --name 'Michał Wałęsik'", "sale add winter Winter",
            "lot add winter/1 --title Vase --start 1000 --seller person:1", "sale start winter --duration 1h",
            "sale register winter --bidder ann --accept", "bid winter/1 1000 --bidder ann", "sale end winter --reason over",
            "sale bill winter --yes", "sale paid winter-0001 900 --by cash", "ledger settle winter")])
        text = f"Date,Amount (EUR),Name,Reference\n{TODAY},60.00,Łucja Żak,Wazon\n{TODAY},-50.00,Michał Wałęsik,Zaliczka\n"
        (self.directory / "bank.csv").write_text(text, "cp1250")
        (self.directory / "saved.csv").write_text(text, "utf-8")
        self.assertIn("--encoding windows-1252", self.data("ledger bank import bank.csv --yes", 2))
        self.assertEqual(self.statuses("bank.csv --encoding windows-1252 --assign 1=winter-0001 --yes"), "booked debit")
        for options in ("bank.csv --encoding windows-1250", "bank.csv", "saved.csv"):
            rows = self.data(f"ledger bank import {options} --yes")
            self.assertEqual([(row["status"], row["name"]) for row in rows], [("imported", "Łucja Żak"), ("debit", "Michał Wałęsik")])
            self.assertEqual(self.balances(), [40])
            self.assertEqual([line["name"] for line in self.data("ledger bank lines")], ["Michał Wałęsik"])

    def check_imports(self) -> None:
        day = days_ago(3)
        rows = ["1100,WINTER 0001", "1090,winter-2", "500,winter-0003", "100,deposit", "-9.90,fee"]

        def download() -> None:
            (self.directory / "december.csv").write_text("Date,Amount (EUR),Reference\n" + "".join(f"{day},{row}\n" for row in rows))
        download()
        page = (ROOT / "tools/docs/how-to/import-bank-statements.md").read_text()
        preview, booking = re.findall(r"\$ gavel ledger bank import (.*)", page)
        self.assertEqual(self.statuses(preview), "match suggestion recorded unmatched debit")
        for wrong in ("--accept 4", "--skip 6", "--accept x", "--assign 5=winter-0001", "--assign 4=winter-0099", "--map 2=price"):
            self.data(f"ledger bank import december.csv {wrong}", 2)
        [code] = re.findall(r"--preview \d+", self.shell(f"gavel ledger bank import {preview}").stderr)
        self.data(f"ledger bank import {preview} {code}")
        self.assertEqual(self.statuses(booking), "booked booked linked booked debit")
        self.assertEqual(self.balances(), [0, 10, 619, 1019, 1309])
        self.assertIn("nothing was booked", self.data(f"ledger bank import december.csv {code}", 3))

        self.kill(self.leader("house/ledger"))
        rows += ["100,deposit", "1309,winter-0005"]
        download()
        with ThreadPoolExecutor() as pool:
            results = " ".join(pool.map(self.statuses, ["december.csv --assign 6=winter-0004"] * 2))
        self.assertEqual(results.count("booked"), 2)
        self.assertEqual(self.balances(), [0, 10, 619, 919, 0])

        [payment] = self.data("ledger show winter-0005")["payments"]
        self.assertEqual(payment["time"][:10], day)
        self.data(f"ledger reverse winter-0005 --reference {payment['reference']}")
        self.assertRegex(self.statuses("december.csv"), "imported unmatched$")
        self.assertRegex(self.statuses("december.csv --assign 7=winter-0004,winter-0003"), "imported booked$")
        self.assertEqual(self.balances(), [0, 10, 229, 0, 1309])
        (self.directory / "future.csv").write_text(f"{days_ago(-5)},1309.00,winter-0005\n")
        for options in ("", "--accept 1"):
            self.assertIn("in the future", self.data(f"ledger bank import future.csv {options}", 3))
        self.assertEqual(self.statuses("future.csv --dry-run"), "suggestion")

    def check_questions(self) -> None:
        (self.directory / "undated.csv").write_text(f"Date,Amount,Name\n{days_ago(1)},0.40,Bank\n,-12.00,Sue Brandt\n")
        self.assertIn("row 3 has no date: -12.00 Sue Brandt", self.data("ledger bank import undated.csv --yes", 3))
        self.assertEqual(self.statuses("undated.csv --skip-bad-rows --dry-run"), "unmatched")
        (self.directory / "unclear.csv").write_text(
            f"When,First,Second,Who\n{days_ago(1)},0.50,10.00,buyer2\n{days_ago(1)},0.70,9.00,buyer3\n")
        [answer] = re.findall(r"(--map \S+) .*row 2 is \+10.00", self.data("ledger bank import unclear.csv", 2))
        self.data(f"ledger bank import unclear.csv {answer} --accept name_and_amount --dry-run")
        self.data("ledger bank import unclear.csv", 2)
        self.assertEqual(self.statuses(f"unclear.csv {answer} --accept name_and_amount"), "booked suggestion")
        self.assertEqual(self.statuses("unclear.csv --accept 2"), "imported booked")
        self.assertIn(answer, self.shell(f"gavel --timeout {PATIENCE} ledger bank import unclear.csv --dry-run").stderr)
        [layout] = [row["id"] for row in self.data("ledger bank layouts") if row["options"] == answer]
        for code in (0, 4):
            self.data(f"ledger bank forget {layout}", code)
        self.data("ledger bank import unclear.csv", 2)
        (self.directory / "held.csv").write_text(f"Date,Amount,Reference,Helyzet\n{days_ago(1)},220.00,winter-0003,Held\n")
        [held] = self.data("ledger bank import held.csv")
        self.assertEqual((held["status"], held["note"]), ("suggestion", "unknown word in Helyzet: Held"))
        self.assertEqual(self.statuses("held.csv --booked-word Helyzet=Held --dry-run"), "match")
        self.assertIn("--booked-word '4=Held'", self.shell(f"gavel --timeout {PATIENCE} ledger bank import held.csv --dry-run").stderr)
        typed = self.shell(f"gavel --timeout {PATIENCE} sale paid winter-0003 9 --by bank")
        self.assertEqual(typed.returncode, 3, typed.stderr)
        self.assertIn("already booked 9.00 EUR on winter-0003", typed.stderr)
        self.data("sale paid winter-0003 9 --by bank --despite already_imported")

    def check_reports(self) -> None:
        for line in ("sale paid winter-0005 300 --by cash", "ledger credit winter-0001 --amount 50 --reason chipped",
                     "ledger settle winter --consignor 1 --despite unconfirmed_vat",
                     "ledger payout winter-S0001 200 --by cash --despite unpaid_lots,open_debit",
                     "ledger accounts premium=4400 premium:export=4120", "ledger journal books.csv"):
            self.data(line)
        page = (ROOT / "tools/docs/how-to/export-the-journal.md").read_text()
        (self.directory / "books.csv.rules").write_text(page.split("```text\n")[1].split("```")[0])
        self.typed(re.findall(r"\$ (gavel ledger report .*)", page))
        self.assertEqual({row["supply_code"] for row in self.data("ledger journal") if row["account_number"] == "4120"}, {"export"})

        for first, last, methods in ((3, 3, ["bank"]), (2, -1, ["bank", "cash"])):
            takings = self.data(f"ledger report takings --from {days_ago(first)} --until {days_ago(last)}")
            end = f"-e {days_ago(last - 1)}"
            self.assertEqual({row["method"]: row["net_minor"] for row in takings},
                             {method: self.hledger(f"{method} -b {days_ago(first)} {end}") for method in methods})
            items = self.data(f"ledger report open-items --date {days_ago(last)}")
            held = self.data(f"ledger report consignors --date {days_ago(last)}")
            self.assertEqual(sum(row["buyer_owes_minor"] for row in items), self.hledger(f"buyers {end}"))
            self.assertEqual(sum(row["owed_to_consignor_minor"] for row in items), -self.hledger(f"consignors {end}"))
            self.assertEqual(sum(row["held_minor"] for row in held), -self.hledger(f"consignors unsettled {end}"))
        self.assertEqual((takings[1]["takings"], takings[1]["paid_out"]), (300, 200))
        self.assertEqual([(row["consignor"], row["unsettled"], row["settled"]) for row in held],
                         [("Tom", 2000, 0), ("Sue Brandt", 0, 3013)])

        tax = self.data("ledger report tax")
        self.assertEqual({row["supply_code"] for row in tax}, {"export", "intra-eu", "margin", "taxed", "untaxed"})
        for row in tax:
            code = f"'note: {row['supply_code']} *{row['tax_code'] or ''}$'"
            self.assertEqual((row["base_minor"], row["tax_minor"]), (-self.hledger(f"not:tax {code}"), -self.hledger(f"tax {code}")), row)
        self.assertEqual(sum(row["tax_minor"] for row in tax), -self.hledger("tax"))
        self.assertEqual(self.data(f"ledger report tax --until {days_ago(2)}"), [])
        self.assertEqual({row["seller_name"] for row in self.data("sale export winter settlements")}, {"Sue Brandt", "Tom"})
        self.data("sale archive winter --unsettled")
        self.assertEqual(self.data("ledger report consignors"), held)
