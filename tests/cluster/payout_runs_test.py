"""Payout runs on real processes: a whole month, and what can happen between a bank file and its confirmation."""

import csv
import datetime
import re
import shutil
from decimal import Decimal
from typing import Any
from xml.etree import ElementTree

import metrics
from cli import NOT_FOUND, REJECTED, USAGE
from patient_cluster import PATIENCE
from processes import wait_until
from sales_test import SaleTest

HOUSE = "ledger house --name 'Moor GmbH' --account-holder 'Moor & Söhne' --iban 'de89 3704 0044 0532 0130 00'"


def iban(serial: int) -> str:
    account = f"10000000{serial:010}"
    return f"DE{98 - int(account + '131400') % 97:02}{account}"


class PayoutTest(SaleTest):
    NODES = 1

    def write(self, name: str, header: str, rows: list[str]) -> str:
        (self.directory / name).write_text("\n".join([header, *rows]) + "\n", encoding="utf-8")
        return name

    def add_people(self, consignors: int, buyers: int) -> None:
        """The consignors have the first IDs. Person N has the address pN@example.org."""
        rows = [f"Jörg Weiß {i},p{i}@example.org,{iban(i) if i <= consignors else ''}" for i in range(1, consignors + buyers + 1)]
        self.typed("person import --yes " + self.write("people.csv", "name,email,iban", rows))

    def hold_sale(self, sale: str, lots: list[tuple[int, int, int]], options: str = "") -> None:
        """Sells and bills lots, each given as its seller, buyer and price. The commission is 10%."""
        self.typed(f"sale add {sale} {sale} --commission 10 {options}")
        catalogue = [f"{i},Vase {i},{price},person:{seller}" for i, (seller, _, price) in enumerate(lots, 1)]
        self.typed(f"sale import {sale} " + self.write("lots.csv", "lot,title,start,seller", catalogue))
        buyers = [f"Jörg Weiß {buyer},p{buyer}@example.org" for _, buyer, _ in lots]
        self.typed(f"person import --sale {sale} --yes " + self.write("buyers.csv", "name,email", buyers))
        results = [f"{i},{price},p{buyer}@example.org" for i, (_, buyer, price) in enumerate(lots, 1)]
        self.typed(f"sale import-results {sale} --reason Sheets --yes " + self.write("results.csv", "lot,price,email", results))
        self.data(f"sale bill {sale}")
        self.data(f"ledger settle {sale}")

    def confirm(self, line: str, doubts: str, fact: str) -> None:
        """The command is refused with this fact, and passes despite these doubts."""
        self.assertIn(fact, self.typed(line, REJECTED))
        self.typed(f"{line} --despite {doubts}")

    def bank_file(self, run: int, options: str = "") -> bytes:
        return (self.directory / str(self.data(f"ledger payouts export {run} {options}")["file"])).read_bytes()

    def transfers(self, run: int) -> dict[str, Decimal]:
        found = ElementTree.fromstring(self.bank_file(run))
        amounts = {one.findtext(".//{*}IBAN", ""): Decimal(one.findtext(".//{*}InstdAmt", ""))
                   for one in found.iterfind(".//{*}CdtTrfTxInf")}
        self.assertEqual([one.text for one in found.iterfind(".//{*}NbOfTxs")], [str(len(amounts))] * 2)
        self.assertEqual([one.text for one in found.iterfind(".//{*}CtrlSum")], [str(sum(amounts.values()))] * 2)
        return amounts

    def balances(self) -> dict[str, int]:
        return {row["document"]: row["open_minor"] for row in self.data("ledger list --open")}


class MonthEnd(PayoutTest):
    def test_month(self) -> None:
        """a month with two sales, 200 transfers and 80 consignors closes with one import and one payout run"""
        self.typed(HOUSE)
        self.add_people(80, 100)
        lots = [(1 + i % 80, 81 + i % 100, 100 + 10 * i) for i in range(200)]
        self.hold_sale("early", lots[:100], "--premium 20")
        self.hold_sale("late", lots[100:], "--premium 20")
        yesterday = datetime.datetime.now(datetime.timezone.utc).date() - datetime.timedelta(days=1)
        lines = [f"{yesterday},{row['total'].replace(' ', ',')},{row['name']},Invoice {row['document']}"
                 for row in self.data("ledger list") if "-S" not in row["document"]]
        self.assertEqual(len(lines), 200)
        self.data("ledger bank import --yes " + self.write("bank.csv", "Date,Amount,Currency,Name,Reference", lines))

        self.typed("ledger payouts create --new-accounts")
        self.assertEqual(self.transfers(1), {
            iban(person): Decimal("0.9") * sum(price for seller, _, price in lots if seller == person) for person in range(1, 81)})
        self.typed("ledger payouts confirm 1")
        self.assertEqual(self.balances(), {})


class ManyConsignors(PayoutTest):
    OPTIONS = (*PayoutTest.OPTIONS, "--metrics", "127.0.0.1")
    COUNT = 210

    def in_few_requests(self, line: str) -> Any:
        before = metrics.requests(self.cluster.node(1).metrics_url)
        result = self.data(line)
        used = metrics.requests(self.cluster.node(1).metrics_url) - before
        self.say(f"{used} requests")
        self.assertLess(used, self.COUNT, line)
        return result

    def test_requests(self) -> None:
        """no command of the books asks once for each consignor, document or file"""
        self.typed(HOUSE)
        self.add_people(self.COUNT, 1)
        self.hold_sale("may", [(seller, self.COUNT + 1, 100) for seller in range(1, self.COUNT + 1)])
        self.typed("sale paid may-0001 --by bank")
        today = datetime.datetime.now(datetime.timezone.utc).date()
        statement = self.write("bank.csv", "Date,Amount,Name,Text", [f"{today},-90.00,,Cheque 1"])
        self.in_few_requests(f"ledger bank import {statement} --yes")
        self.typed("ledger bank dismiss 1 --yes")
        self.assertEqual(len(self.in_few_requests("ledger payouts due")), self.COUNT)
        numbers = [f"may-S{number:04}" for number in range(1, self.COUNT + 1)]
        self.in_few_requests("ledger payouts create --new-accounts --only " + ",".join(numbers))
        self.in_few_requests("ledger payouts export 1")
        self.typed(f"person bank {self.COUNT} --holder Weiß --number {iban(999)}")
        self.assertRegex(self.typed("ledger payouts export 1 --to again.xml", REJECTED),
                         f"transfer {self.COUNT}: .*account has since changed")
        self.assertEqual([row["document"] for row in self.in_few_requests("ledger send " + " ".join(numbers))], numbers)

        files = {file: file.read_bytes() for file in self.directory.glob("n1-files/*/files/*/*")}
        self.assertEqual(len(files), self.COUNT + 1)
        self.typed("cluster backup --to all.gavel")
        missing, corrupt, *_ = files
        missing.unlink()
        corrupt.write_bytes(files[corrupt][:-1] + b"?")
        self.assertEqual(self.in_few_requests("ledger pdf --store-missing"), {"stored": 2, "missing": 0})
        for file in files:
            file.unlink(missing_ok=True)
        self.assertEqual(self.in_few_requests("cluster restore all.gavel --files"), {"files": len(files)})
        self.assertEqual({file: file.read_bytes() for file in files}, files)


class OpenBankLines(PayoutTest):
    def test_debits(self) -> None:
        """open debits hold payout runs and survive a restore, and staff finish them without the file"""
        self.typed(HOUSE)
        self.add_people(3, 3)
        self.hold_sale("may", [(1, 4, 1000), (2, 5, 200), (3, 6, 300)])
        for invoice in (1, 2, 3):
            self.typed(f"sale paid may-000{invoice} --by bank")
        today = datetime.datetime.now(datetime.timezone.utc).date()
        day = today - datetime.timedelta(days=2)
        rows = ["-900.00,Weiss,may-S0001", "-208.00,Secret,Cheque may-0002", "1.20,,Interest", "-70.00,Lee,Wages"]
        statement = "ledger bank import " + self.write("bank.csv", "Date,Amount,Name,Text", [f"{day},{row}" for row in rows])
        self.typed(statement + " --dry-run")
        self.assertEqual(self.data("ledger bank lines"), [])
        self.assertEqual([(row["id"], row["state"]) for row in self.data(statement + " --yes")],
                         [(1, "open"), (2, "open"), (3, "open"), (4, "open")])
        self.assertIn(f"bank line 4 (70.00 EUR on {day})", self.typed("ledger payouts create --new-accounts", REJECTED))
        self.assertEqual(self.data(f"ledger bank dismiss --before {today}"), {"dismissed": [3, 4], "skipped": [1, 2]})
        self.assertRegex(self.typed("ledger payouts create --new-accounts"), r"(?s)may-S0001: bank line 1.*may-S0002: bank line 2")
        self.assertEqual(self.transfers(1), {iban(3): 270})
        for line, code, words in (("sale cashier may 2", 0, "take back the payment for lot 2"),
                                  ("ledger collected may 2", REJECTED, "taken back the payment for these lots: 2")):
            warning = self.typed(line, code)
            self.assertIn(words, warning)
            self.assertNotIn("Secret", warning)
        self.typed("ledger collected may 2 --despite payment_debited")
        self.confirm("ledger payout may-S0002 10 --by cash", "open_debit", "bank line 2, a debit of 208.00 EUR")
        self.confirm(f"ledger close {day}", "open_work", "2 open bank lines")

        self.typed("ledger bank advance 4 2")
        before = self.data("ledger bank lines")
        self.assertEqual(before[-1]["people"], ["Jörg Weiß 2"])
        self.typed("cluster backup --to lines.gavel")
        [node] = self.cluster.nodes
        self.kill(node)
        shutil.rmtree(node.data)
        self.cluster.launch(node, ["--restore", str(self.directory / "lines.gavel")])
        self.cluster.wait_serving([node])
        self.assertEqual(self.data("ledger bank lines"), before)

        for line, code in (("book 1 --dry-run", 0), ("book 1", 0), ("book 1", REJECTED), ("book 9", NOT_FOUND), ("book 2", REJECTED),
                           ("book 2 --as reversal", 0), ("dismiss", USAGE), ("dismiss 4 9", NOT_FOUND), ("dismiss --before soon", USAGE),
                           ("advance 1 2", REJECTED), ("advance 3 2", REJECTED), ("advance 4 99", NOT_FOUND), ("advance 4", USAGE)):
            self.typed("ledger bank " + line, code)
        for limit, skipped in ((day, []), (today, [4])):
            self.assertEqual(self.data(f"ledger bank dismiss --before {limit}"), {"dismissed": [], "skipped": skipped})
        self.typed("ledger bank dismiss 4")
        self.assertNotIn("ledger reverse", self.typed(statement))
        self.assertEqual(self.data("ledger bank lines"), [])
        self.assertEqual(self.balances(), {"may-0002": 20000, "may-S0002": 17000, "may-S0003": 27000})

    def test_unusual_payouts(self) -> None:
        """every debit is a line that holds or stops a run, and staff dismiss wages in one step and reopen mistakes"""
        self.typed(HOUSE)
        self.add_people(3, 1)
        self.typed(f"person bank 2 --holder 'Miller Client Account' --number {iban(2)}")
        today = datetime.datetime.now(datetime.timezone.utc).date()
        rows = [f"{today},-300.00,Jörg Weiß 1,Advance", f"{today},-150.00,Miller Client Account,Proceeds", f"{today},-270.00,,Cheque 77",
                f"{today},-70.00,Lee Lord,Wages", f"{today - datetime.timedelta(days=5)},-9.00,,VAT RETURN"]
        statement = "ledger bank import " + self.write("bank.csv", "Date,Amount,Name,Text", rows)
        self.assertNotIn("ledger reverse", self.typed(statement + " --currency EUR"))
        self.hold_sale("may", [(1, 4, 1000), (2, 4, 200), (3, 4, 300)])
        self.typed("sale paid may-0001 --by cash")

        def selected() -> list[str]:
            return [row["settlement"] for row in self.data("ledger payouts due --new-accounts") if row["selected"]]

        self.assertEqual(selected(), ["may-S0001", "may-S0002"])
        self.assertRegex(self.typed("ledger payouts due"), "4 open debits fit nothing .* line 5 .* line 4 .* line 2 .* line 1 ")
        self.assertRegex(self.typed(statement), r"bank line 4: \S+ -70.00 EUR, Lee Lord, Wages")
        self.assertEqual([(row["text"] or "", row["book_as"] or "") for row in self.data("ledger bank lines")],
                         [("", ""), ("Advance", ""), ("Proceeds", ""), ("", ""), ("", "")])
        self.assertEqual(selected(), [])
        self.assertIn("2 open debits", self.typed("ledger payouts create --new-accounts", REJECTED))

        self.typed(statement + " --dismiss-unmatched-debits --dry-run")
        self.assertEqual(self.data("ledger bank lines --closed"), [])
        for line in ("book 1 --as payout", "book 2 --as payout", "book 3 may-S0001"):
            self.typed("ledger bank " + line)
        self.assertEqual([row["state"] for row in self.data(statement + " --dismiss-unmatched-debits")],
                         ["reconciled"] * 3 + ["dismissed"] * 2)
        self.assertNotIn("open debit", self.typed("ledger payouts due"))

        self.assertIn("booked on may-S0001", self.typed("ledger bank reopen 3", REJECTED))
        self.typed("ledger reverse may-S0001 --reference 'bank line 3'")
        self.typed("sale archive may --unsettled")
        wait_until("the sale is listed as archived", lambda: self.data("sale list") == [], PATIENCE, interval=0.1)
        self.assertEqual([row["id"] for row in self.data("ledger bank lines --closed")], [4, 3, 5])
        for line, code in (("reopen 9", NOT_FOUND), ("reopen 3", 0), ("reopen 4", 0), ("book 3 may-S0003", 0)):
            self.typed("ledger bank " + line, code)
        self.assertIn("1 open debit fits nothing", self.typed("ledger payouts due"))
        self.assertEqual(self.balances(), {"may-S0001": 60000, "may-S0002": 3000})
        self.typed("cluster verify house/ledger")

    def test_wages(self) -> None:
        """an import prints each wage once, its advice to dismiss works, and a refused run lists the newest debits"""
        self.add_people(1, 1)
        self.hold_sale("may", [(1, 2, 1000)])
        self.typed("sale paid may-0001 --by cash")
        today = datetime.datetime.now(datetime.timezone.utc).date()
        rows = [f"{today},-2400.00,Jörg Weiß 1,Salary"]
        rows += [f"{today},-{100 + i}.00,Lee Lord,Wages for the evening of the preview of week {i}" for i in range(11)]
        statement = "ledger bank import " + self.write("bank.csv", "Date,Amount,Name,Text", rows)

        def shown_once(line: str) -> str:
            output = self.typed(line)
            self.assertEqual((output.count("Lee Lord"), output.count("of the preview of week")), (11, 11), output)
            return output

        [preview] = re.findall(r"--preview \d+", shown_once(statement + " --dry-run"))
        imported = shown_once(f"{statement} {preview}")
        self.assertRegex(imported, "gavel ledger bank book 1.*wage.*gavel ledger bank dismiss 1")
        self.assertIn("with --dismiss-unmatched-debits and without --preview", imported)
        self.assertIn("gavel ledger bank dismiss ID", self.typed("ledger bank lines"))
        self.assertIn("gavel ledger bank dismiss 1", self.typed("ledger bank book 1", REJECTED))
        self.assertRegex(self.typed("ledger payouts due"), r"11 open debits .*: bank line 12 \(.* line 3 \(.* and 1 more\.")

        self.assertIn("dismissed 11 debits", shown_once(statement + " --dismiss-unmatched-debits"))
        self.typed("ledger bank dismiss 1")
        self.assertEqual([row["selected"] for row in self.data("ledger payouts due --new-accounts")], [True])

    def test_cheques(self) -> None:
        """an import asks once about the debits that fit nothing, and no run pays again what a cheque or an advance has paid"""
        self.typed(HOUSE)
        self.add_people(4, 1)
        self.typed("sale add june June")
        self.typed("lot add june/1 --title Desk --start 100 --seller person:4")
        today = datetime.datetime.now(datetime.timezone.utc).date()

        def statement(*rows: str) -> str:
            name = self.write("bank.csv", "Date,Amount (EUR),Name,Text", [f"{today},{row}" for row in rows])
            return f"ledger bank import {self.directory / name}"

        def warnings() -> dict[str, str]:
            return {row["settlement"]: row["warnings"] for row in self.data("ledger payouts due --new-accounts") if not row["selected"]}

        early = statement("-900.00,,Cheque 1", "-70.00,Lee Lord,Wages", "-50.00,JOERG WEISS 4,Advance")
        for answer, left in (("", [1, 2, 3]), ("y", [3])):
            terminal = self.terminal(early + " --yes")
            terminal.wait_for("Lee Lord, Wages")
            terminal.wait_for("dismiss 2 debits?")
            terminal.type(answer + "\n")
            self.assertEqual(terminal.wait_for_end(), 0)
            self.assertEqual([row["id"] for row in self.data("ledger bank lines")], left)

        self.hold_sale("may", [(1, 5, 1000), (2, 5, 200), (3, 5, 300), (4, 5, 400)])
        self.typed("sale paid may-0001 --by cash")
        rows = self.data(statement("-180.00,WEISS,Proceeds", "-12.50,,Fee") + " --dismiss-unmatched-debits")
        self.assertEqual([(row["reason"], row["state"]) for row in rows], [("payout_amount", "open"), (None, "dismissed")])
        self.assertRegex(self.typed(statement("-180.00,WEISS,Proceeds")), r"only the amount .*\n.*bank line 4: .*WEISS, Proceeds")
        self.assertRegex(str(warnings()), "S0001': 'dismissed debit.*S0002': 'held.*S0004': 'held")
        self.assertEqual({row["id"]: row["equals"] for row in self.data("ledger bank lines --closed")}, {1: ["may-S0001"], 2: [], 5: []})
        self.assertIn("another consignor: bank line 4 (180.00 EUR", self.typed("ledger payouts create --new-accounts", REJECTED))
        self.typed("ledger bank advance 4 person:2")
        self.typed("ledger payouts create --new-accounts")
        self.assertEqual(self.transfers(1), {iban(3): 270})

        self.typed(statement("-33.00,,Cheque 2") + " --yes")
        for options in ("", " --force"):
            self.assertIn("gavel ledger bank advance", self.typed("ledger payouts export 1" + options, REJECTED))
        self.typed("ledger bank advance 6 person:4")
        self.assertEqual(self.transfers(1), {iban(3): 270})
        for line in ("book 3 --as payout", "book 6", "dismiss 4"):
            self.typed("ledger bank " + line)
        self.typed(statement("-900.00,Quay Estates,Rent"))
        self.typed("ledger bank dismiss 7")
        self.typed("ledger credit may-S0001 --reason Address")
        self.typed("ledger settle may")
        self.assertRegex(self.typed("ledger payouts due"), "(?s)dismissed bank line 1 .*dismissed bank line 7 .*--include may-S0006")
        self.typed("ledger payouts create --new-accounts --include may-S0006")
        self.assertEqual({row["id"]: row["equals"] for row in self.data("ledger bank lines --closed")}[1], ["may-S0006"])
        self.assertEqual(self.transfers(2), {iban(1): 900, iban(2): 180, iban(4): 277})

    def test_advance_of_another_amount(self) -> None:
        """an advance without a name that equals another consignor's settlement stops every run until it is finished"""
        self.typed(HOUSE)
        self.add_people(2, 1)
        self.hold_sale("may", [(1, 3, 1000), (2, 3, 200)])
        self.typed("sale paid may-0001 --by cash")
        self.typed("ledger payouts create --new-accounts --only may-S0001")
        today = datetime.datetime.now(datetime.timezone.utc).date()
        statement = self.write("bank.csv", "Date,Amount,Text", [f"{today},-180.00,Cheque 1"])
        self.typed(f"ledger bank import {statement} --dismiss-unmatched-debits")
        self.assertIn("bank line 1 (180.00 EUR", self.typed("ledger payouts export 1 --force", REJECTED))
        self.typed("ledger payouts cancel 1")
        self.assertIn("gavel ledger bank advance", self.typed("ledger payouts create --new-accounts", REJECTED))
        self.typed("ledger bank book 1 may-S0001 --as payout")
        self.typed("ledger payouts create --new-accounts")
        self.assertEqual(self.transfers(2), {iban(1): 720, iban(2): 180})

    def test_recorded_advance(self) -> None:
        """a settlement deducts the advance that staff recorded, and links the cheque's debit"""
        self.typed(HOUSE)
        self.add_people(2, 1)
        self.assertIn("no person 9", self.typed("ledger advance add 9 300 --by cheque", NOT_FOUND))
        self.typed("ledger advance add 1 300 --by cheque --reference 100234")
        self.typed("ledger advance add 2 50 --by cash")
        self.assertIn("entry_repeated", self.typed("ledger advance add 2 50 --by cash", REJECTED))
        self.typed("ledger advance remove 2")
        self.assertEqual([(row["name"], row["amount_minor"]) for row in self.data("ledger advance list")], [("Jörg Weiß 1", 30000)])
        today = datetime.datetime.now(datetime.timezone.utc).date()
        self.typed("ledger bank import " + self.write("bank.csv", "Date,Amount,Text", [f"{today},-300.00,Cheque"]))
        self.typed("ledger bank advance 1 1")
        self.hold_sale("may", [(1, 3, 1000), (2, 3, 200)])
        self.assertEqual(self.data("ledger advance list"), [])
        self.assertIn("Record a payout", self.typed("ledger advance add 1 100 --by cash", REJECTED))
        self.typed("ledger credit may-S0002 --reason Address")
        self.typed("ledger advance add 2 50 --by cash")
        self.assertIn("Weiß 2 has an advance of 50.00 EUR", self.typed("ledger settle may --preview"))
        self.typed("ledger settle may")
        self.typed("sale paid may-0001 --by cash")
        self.typed("ledger payouts create --new-accounts")
        self.assertEqual(self.transfers(1), {iban(1): 600, iban(2): 130})

    def test_single_payouts(self) -> None:
        """a later fee ends no hold, a script does not repeat what a debit has paid, and the advice on a debit works"""
        self.add_people(5, 1)
        self.hold_sale("may", [(1, 6, 1000), (2, 6, 1000), (3, 6, 300), (4, 6, 2000)])
        self.typed("sale paid may-0001 --by cash")
        today = datetime.datetime.now(datetime.timezone.utc).date()
        rows = ["-900.00,A SCHULZE-DEL,", "-270.00,,Cheque 1", "-400.00,Jörg Weiß 4,Part", "-33.00,,Cheque 2"]
        self.typed("ledger bank import --yes " + self.write("bank.csv", "Date,Amount,Name,Text", [f"{today},{row}" for row in rows]))
        self.assertIn("after you have settled", self.typed("ledger bank advance 4 5"))

        refusal = self.typed("ledger payout may-S0001 --by bank", REJECTED)
        self.assertRegex(refusal, "bank line 1, .* may have paid may-S0001 .*add --despite open_debit")
        self.assertNotIn("single payout", self.typed("ledger payouts due"))

        self.typed("ledger bank dismiss 2")
        self.typed("ledger credit may-S0003 --reason Address")
        for consignor in (2, 3):
            self.typed(f"ledger extra add may fee 25 --consignor {consignor}")
        self.typed("ledger settle may")
        due = {row["person"]: row for row in self.data("ledger payouts due --new-accounts")}
        self.assertEqual([row["selected"] for row in due.values()], [False] * 4)
        doubted = f"ledger payout {due[3]['settlement']} --by bank"
        terminal = self.terminal(doubted)
        terminal.wait_for("continue anyway?")
        terminal.type("n\n")
        self.assertEqual(terminal.wait_for_end(), REJECTED)
        self.confirm(doubted + " --yes", "open_debit,dismissed_debit", "the dismissed bank line 2,")

        for line, choice in ((1, -1), (3, 0)):
            refusal = self.typed(f"ledger bank book {line}", REJECTED)
            self.typed(re.findall(r"gavel (ledger bank book \d+ \S+\d(?: --as \w+)?)", refusal)[choice])
        self.assertEqual(sorted(self.balances().values()), [-2500, 90000, 140000])
        self.confirm("ledger payout may-S0004 400 --by bank", "already_imported", "already booked 400.00 EUR on may-S0004")

        self.typed("ledger bank import --yes " + self.write("bank.csv", "Date,Amount,Name,Text", [f"{today},-20.00,,may-0001"]))
        self.typed("ledger bank book 5 --as refund")
        self.assertIn("already booked 20.00 EUR on may-0001", self.typed("sale paid may-0001 20 --by bank --refund", REJECTED))


class PayoutRuns(PayoutTest):
    def test_open_run(self) -> None:
        """a payout run reserves its settlements, and books what its file said after a correction, a merge and a new account"""
        self.add_people(2, 2)
        self.hold_sale("may", [(1, 3, 1000), (2, 1, 200)])
        self.typed("sale paid may-0001 --by bank")
        self.assertEqual([(row["warnings"], row["debt"], row["selected"]) for row in self.data("ledger payouts due --new-accounts")],
                         [("new bank account", "200.00 EUR", True), ("unpaid lots, new bank account", None, False)])
        self.assertIn("no settlement is selected", self.typed("ledger payouts create", REJECTED))
        self.assertIn("--iban", self.typed("ledger payouts create --new-accounts", REJECTED))
        self.assertIn("typing error", self.typed(HOUSE.replace("de89", "de88"), REJECTED))
        self.assertEqual(self.data(HOUSE)["bank"], "Moor & Söhne\nIBAN DE89 3704 0044 0532 0130 00")
        self.typed("ledger payouts create --new-accounts --exclude may-S0009", NOT_FOUND)
        self.typed("ledger payouts create --new-accounts --date 2020-01-01", USAGE)
        self.assertIn("owes 200.00 EUR", self.typed("ledger payouts create --new-accounts"))
        sent = self.bank_file(1)
        self.assertEqual([one.text for one in ElementTree.fromstring(sent).iterfind(".//{*}Nm")],
                         ["Moor + Soehne", "Moor + Soehne", "Joerg Weiss 1"])

        self.typed(f"person bank 1 --holder 'Jörg Weiß' --number {iban(9)}")
        self.typed("lot change-result may/1 --price 1100 --reason Typo --yes")
        self.typed("sale bill may")
        reissued = self.data("ledger settle may --net --despite unpaid_lots")[-1]["settlement"]
        self.assertEqual(self.balances()[reissued], 99000)
        for line in (f"payout {reissued} --by cash --force", f"payout {reissued} --by bank --deduct",
                     f"write-off {reissued} 1 --reason Fee"):
            self.assertIn("reserved for payout run 1", self.typed("ledger " + line, REJECTED))
        self.typed(f"ledger payouts create --only {reissued}", NOT_FOUND)
        self.typed("person merge 1 4 --yes")
        self.assertIn("bank account has since changed", self.typed("ledger payouts export 1", REJECTED))
        self.assertEqual(self.bank_file(1, "--force"), sent)
        self.assertIn("has since changed", self.typed("ledger payouts show 1"))

        self.typed("ledger payouts return 1 1", REJECTED)
        self.typed("ledger payouts confirm 1")
        self.assertEqual(self.balances()[reissued], 9000)
        for line in ("confirm 1", "cancel 1"):
            self.assertIn("already confirmed", self.typed("ledger payouts " + line, REJECTED))
        self.typed("ledger payouts return 1 2", NOT_FOUND)
        self.typed("ledger payouts return 1 1")
        self.typed("ledger payouts return 1 1", REJECTED)
        self.assertEqual(self.balances()[reissued], 99000)

        wait_until("the ledger follows the merge", lambda: self.data("ledger payouts due")[-1]["person"] == 4, PATIENCE, interval=0.2)
        self.typed(f"ledger payouts create --only {reissued} --deduct")
        self.assertEqual(self.transfers(2), {iban(9): 790})
        self.assertNotIn("may-0002", self.balances())
        self.typed("ledger payouts cancel 2")
        self.typed("ledger payouts export 2", REJECTED)
        self.typed(f"ledger payout {reissued} 790 --by cash --despite unpaid_lots")

    def test_later_changes(self) -> None:
        """the desk pays its own sale first, and a returned payout or a returned lot leaves a warning and the handover note"""
        self.typed(HOUSE)
        self.add_people(1, 1)
        for sale in ("may", "june"):
            self.hold_sale(sale, [(1, 2, 100)])
        [buyer] = self.data("sale cashier june --find Weiß")
        self.typed(f"sale cashier june {buyer['paddle']} --all-sales --pay cash --amount 100")
        self.assertEqual(set(self.balances()), {"may-0001", "may-S0001", "june-S0001"})
        for line in ("create --only may-S0001", "confirm 1", "return 1 1"):
            self.typed("ledger payouts " + line)
        later = self.data("ledger payouts due --new-accounts")[-1]
        self.assertIn("payout returned", later["warnings"])
        self.assertFalse(later["selected"])
        self.typed("ledger payout may-S0001 --by bank --despite unpaid_lots")
        self.typed("ledger payouts create --new-accounts")

        self.typed("ledger collected june 1 --note Signed")
        self.assertNotIn("has since changed", self.typed("ledger payouts show 2"))
        self.typed("lot cancel june/1 --reason Returned")
        self.assertIn("has since changed", self.typed("ledger payouts export 2", REJECTED))
        self.assertEqual([(row["lot"], row["note"]) for row in self.data("ledger pickup june --all")], [("1 (returned)", "Signed")])

    def test_checked_export(self) -> None:
        """a bounced payment, a corrected seller, a cancelled run that the bank paid and a refund that is due each stop an export"""
        self.typed(HOUSE)
        self.add_people(2, 1)
        self.hold_sale("may", [(1, 3, 1000)])
        self.typed("ledger payouts create --new-accounts --unpaid")
        self.assertIn("lot 1: invoice may-0001 is unpaid", self.typed("ledger payouts export 1"))
        self.assertIn("may already have the file", self.typed("ledger payouts cancel 1"))
        for line in ("sale paid may-0001 --by cheque", "ledger payouts create --new-accounts", "ledger reverse may-0001"):
            self.typed(line)
        self.assertIn("taken back", self.typed("ledger payouts export 2 --to stopped.csv", REJECTED))
        self.assertFalse((self.directory / "stopped.csv").exists())
        self.typed("sale paid may-0001 --by bank")
        self.assertEqual(self.transfers(2), {iban(1): 900})

        self.typed("lot correct may/1 --seller person:2 --reason Typo")
        self.assertIn("may-S0001 is out of date", self.typed("ledger payouts export 2", REJECTED))
        self.typed("ledger settle may")
        self.assertIn("paid before", self.typed("ledger payouts create --new-accounts --unpaid", REJECTED))
        for line in ("cancel 2", "create --new-accounts", "export 3", "confirm 2"):
            self.typed("ledger payouts " + line)
        self.assertIn("settlement may-S0001 was paid out", self.typed("ledger payouts export 3", REJECTED))
        self.typed("ledger payout may-S0001 --by bank --refund")
        self.assertEqual(self.transfers(3), {iban(2): 900})

        self.typed("ledger credit may-0001 --amount 50 --reason Chipped")
        self.assertEqual(self.transfers(3), {iban(2): 900})
        self.typed("ledger credit may-0001 --amount 500 --reason Copy")
        self.assertIn("does not cover", self.typed("ledger payouts export 3", REJECTED))
        for line in ("sale register may --person 1 --paddle 9", "lot change-result may/1 --paddle 9 --reason Typo", "sale bill may"):
            self.typed(line)
        self.assertIn("is unpaid", self.typed("ledger payouts export 3", REJECTED))

    def test_unpaid_lots(self) -> None:
        """every way to pay a consignor names the lots without money, and --paid-only names those that it skips"""
        self.add_people(1, 1)
        self.hold_sale("may", [(1, 2, 1000), (2, 1, 100)])
        unpaid = "lot 1: invoice may-0001 is unpaid"
        self.typed("ledger credit may-S0001 --reason Address")
        for options in ("--paid-only --preview", "--paid-only"):
            self.assertIn("left out " + unpaid, self.typed("ledger settle may " + options))
        for options in ("--preview", ""):
            self.assertIn("warning: " + unpaid, self.typed("ledger settle may " + options))
        doubt = "invoice may-0001 is unpaid, and has these lots: 1"
        self.confirm("ledger settle may --net --consignor 1", "unpaid_lots", doubt)
        self.confirm("ledger payout may-S0004 1 --by cash", "unpaid_lots", doubt)
        self.hold_sale("june", [(2, 1, 100)])
        self.confirm("ledger offset june-0001 --yes", "unpaid_lots", doubt)
        self.typed("ledger credit may-0001 --amount 1000 --reason Forgery")
        self.assertEqual({row["settlement"]: row["lot_warnings"] for row in self.data("ledger payouts due --sale may")},
                         {"may-S0002": [{"risk": "uncovered", "document": "may-0002", "lots": ["2"]}],  # It was netted.
                          "may-S0004": [{"risk": "uncovered", "document": "may-0001", "lots": ["1"]}]})
        self.confirm("ledger payout may-S0004 --by bank --deduct", "unpaid_lots", "does not cover")
        self.hold_sale("winter", [(1, 2, 100)])
        self.typed("ledger write-off winter-0001 100 --reason Insolvent")
        self.assertEqual([row["buyer_paid"] for row in self.exported("settlements")], ["no"])

    def test_money_in_other_sales(self) -> None:
        """a payout has a warning if a netting lacks its money, or if the lot was paid out before it moved"""
        def warnings() -> list[tuple[str, str]]:
            return [(one["risk"], one["document"]) for row in self.data("ledger payouts due --sale june") for one in row["lot_warnings"]]

        self.typed(HOUSE)
        self.add_people(2, 1)
        self.hold_sale("may", [(1, 3, 1000)])
        self.hold_sale("june", [(2, 1, 100)])
        for line in ("sale paid may-0001 --by cheque", "ledger offset june-0001 --yes",
                     "ledger payouts create --new-accounts --only june-S0001", "ledger reverse may-0001"):
            self.typed(line)
        self.assertIn("june-0001 does not cover", self.typed("ledger payouts export 1", REJECTED))
        for line in ("ledger payouts cancel 1", "ledger credit may-S0001 --reason Address", "ledger settle may",
                     "ledger credit june-0001 --reason Address", "sale bill june"):
            self.typed(line)
        self.assertEqual(warnings(), [("uncovered", "june-0003")])
        self.typed("sale paid may-0001 995 --by bank")
        self.typed("ledger write-off may-0001 --reason Fee")
        self.assertEqual(warnings(), [])
        self.assertIn("write-off of 5.00 EUR does not move", self.typed("ledger credit may-0001 --reason Address"))

        for line in ("sale bill may", "ledger payout may-S0003 --by bank --despite unpaid_lots",
                     "ledger payout june-S0001 --by bank --despite unpaid_lots",
                     "lot cancel may/1 --reason Returned", "lot move may/1 june --number 2a",
                     "sale register june --person 3 --paddle 9", "lot sell june/2a --paddle 9 --price 1000 --reason Sheet --yes",
                     "sale bill june", "sale paid june-0004 --by bank", "ledger settle june"):
            self.typed(line)
        self.assertEqual(warnings(), [("paid before", "may-S0003")])
        self.typed("ledger payouts create --new-accounts", REJECTED)
        self.typed("ledger payout may-S0003 --by bank --refund")
        self.assertEqual(warnings(), [])

    def test_chain_of_nettings(self) -> None:
        """a bounced cheque gives a warning to a payout that is two nettings away"""
        self.add_people(3, 1)
        for sale, lot in (("may", (1, 4, 1000)), ("june", (2, 1, 500)), ("july", (3, 2, 100))):
            self.hold_sale(sale, [lot])
        for line in ("sale paid may-0001 --by cheque", "ledger offset june-0001 --yes", "ledger offset july-0001 --yes"):
            self.typed(line)
        self.assertEqual(self.data("ledger payouts due --sale july")[0]["lot_warnings"], [])
        self.typed("ledger reverse may-0001")
        self.assertEqual(self.data("ledger payouts due --sale july")[0]["lot_warnings"],
                         [{"risk": "uncovered", "document": "july-0001", "lots": ["1"]}])

    def test_accounts(self) -> None:
        """staff learn of a company's account, two merged accounts, and what a SEPA file needs outside the EEA"""
        british = "GB29NWBK60161331926819"
        self.typed(HOUSE)
        self.add_people(1, 1)
        for sale in ("may", "june"):
            self.hold_sale(sale, [(1, 2, 100)])
        for line in ("create --only may-S0001", "confirm 1"):
            self.typed("ledger payouts " + line)
        company = self.write("company.csv", "name,company,iban", [f"Eva Roe,Art Ltd,{british}"])
        self.assertIn("the company is used as the account holder", self.typed("person import --yes " + company))
        self.assertIn(f"keeps {british} and deletes {iban(1)}", self.typed("person merge 1 3 --yes"))
        wait_until("the ledger follows the merge", lambda: self.data("ledger payouts due")[0]["person"] == 3, PATIENCE, interval=0.2)
        create = "ledger payouts create --new-accounts --unpaid"
        self.assertIn("not the account last paid, no payer address", self.typed(create, REJECTED))
        self.typed("ledger payouts address --street 'Kai 12' --town Köln --country Germany", REJECTED)
        self.typed("ledger payouts address --street 'Kai 12' --town Köln --country de")
        self.typed(create)
        self.typed("ledger payouts address --clear")
        self.assertRegex(self.bank_file(2).decode(), r"(?s)<StrtNm>Kai 12</StrtNm><TwnNm>Koeln</TwnNm><Ctry>DE<.*<Nm>Art Ltd<")
        self.typed("ledger house --iban TR330006100519786457841326")
        self.assertIn("your own bank account", self.typed("ledger payouts export 2", REJECTED))
        self.typed("ledger payouts cancel 2")
        self.assertIn("not a valid SEPA account", self.typed("ledger payouts create --only june-S0001"))

    def test_restore(self) -> None:
        """a run in pounds has a CSV file, a restore needs a check of the bank statement, and a deletion erases the account"""
        self.add_people(1, 1)
        self.typed("person bank 1 --holder =Sue --number 01234567 --bank 20-00-00")
        self.hold_sale("may", [(1, 2, 1000)], "--currency GBP")
        for line in ("sale paid may-0001 --by bank", "sale archive may --unsettled"):
            self.typed(line)
        wait_until("the sale is listed as archived", lambda: self.data("sale list") == [], PATIENCE, interval=0.1)
        self.typed("cluster backup --to before.gavel")
        self.assertNotIn("restored", self.typed("ledger payouts due"))
        self.typed("ledger payouts create --new-accounts")
        self.typed("ledger payouts export 1 --to run.xml", REJECTED)
        [lost] = csv.DictReader(self.bank_file(1).decode("utf-8-sig").splitlines())
        self.assertEqual(list(lost.values())[:5], ["'=Sue", "01234567", "20-00-00", "900.00", "GBP"])

        def restore(backup: str) -> None:
            [node] = self.cluster.nodes
            self.kill(node)
            shutil.rmtree(node.data)
            self.cluster.launch(node, ["--restore", str(self.directory / backup)])
            self.cluster.wait_serving([node])

        self.typed("cluster backup --to open.gavel")
        sent = self.bank_file(1)
        restore("open.gavel")
        for line in ("ledger payouts export 1 --to again.csv", "ledger payouts export 1 --to again.csv --force"):
            self.assertIn("your bank may already have paid it", self.typed(line, REJECTED))
        self.assertFalse((self.directory / "again.csv").exists())
        self.typed("ledger payouts mark-checked")
        self.assertEqual(self.bank_file(1), sent)

        restore("before.gavel")
        self.assertIn("may already have left", self.typed("ledger payouts due"))
        self.assertIn("mark-checked", self.typed("ledger payouts create --new-accounts", REJECTED))
        self.typed("ledger payouts mark-checked")
        self.typed("ledger payouts create --new-accounts")
        self.assertNotIn(lost["reference"].encode(), self.bank_file(1))
        self.assertNotIn("restored", self.typed("ledger payouts confirm 1"))
        self.assertEqual(self.balances(), {})

        self.assertEqual([row["account"] for row in self.data("person export 1")["payouts"]], ["01234567"])
        self.typed("person delete 1 --yes")
        wait_until("the account is erased", lambda: not self.data("ledger payouts show 1")[0]["account"], PATIENCE, interval=0.3)
        self.typed("cluster verify house/ledger")
