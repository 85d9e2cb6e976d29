"""Payout runs on real processes: a whole month, and what can happen between a bank file and its confirmation."""

import csv
import datetime
import shutil
from decimal import Decimal
from xml.etree import ElementTree

from processes import wait_until
from sales_test import NOT_FOUND, REJECTED, USAGE, SaleTest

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
        catalogue = [f"{i},Vase {i},10,person:{seller}" for i, (seller, _, _) in enumerate(lots, 1)]
        self.typed(f"sale import {sale} " + self.write("lots.csv", "lot,title,start,seller", catalogue))
        buyers = [f"Jörg Weiß {buyer},p{buyer}@example.org" for _, buyer, _ in lots]
        self.typed(f"person import --sale {sale} --yes " + self.write("buyers.csv", "name,email", buyers))
        results = [f"{i},{price},p{buyer}@example.org" for i, (_, buyer, price) in enumerate(lots, 1)]
        self.typed(f"sale import-results {sale} --reason Sheets --yes " + self.write("results.csv", "lot,price,email", results))
        self.data(f"sale bill {sale}")
        self.data(f"ledger settle {sale}")

    def bank_file(self, run: int) -> bytes:
        return (self.directory / str(self.data(f"ledger payouts export {run}")["file"])).read_bytes()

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
        reissued = self.data("ledger settle may --net")[-1]["settlement"]
        self.assertEqual(self.balances()[reissued], 99000)
        for line in (f"payout {reissued} --by cash --force", f"payout {reissued} --by bank --deduct",
                     f"write-off {reissued} 1 --reason Fee"):
            self.assertIn("reserved for payout run 1", self.typed("ledger " + line, REJECTED))
        self.typed(f"ledger payouts create --only {reissued}", NOT_FOUND)
        self.typed("person merge 1 4 --yes")
        self.assertEqual(self.bank_file(1), sent)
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

        wait_until("the ledger follows the merge", lambda: self.data("ledger payouts due")[-1]["person"] == 4, 30, interval=0.2)
        self.typed(f"ledger payouts create --only {reissued} --deduct")
        self.assertEqual(self.transfers(2), {iban(9): 790})
        self.assertNotIn("may-0002", self.balances())
        self.typed("ledger payouts cancel 2")
        self.typed("ledger payouts export 2", REJECTED)
        self.typed(f"ledger payout {reissued} 790 --by cash")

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
        self.typed("ledger payout may-S0001 --by bank")
        self.typed("ledger payouts create --new-accounts")

        self.typed("ledger collected june 1 --note Signed")
        self.assertNotIn("has since changed", self.typed("ledger payouts show 2"))
        self.typed("lot cancel june/1 --reason Returned")
        self.assertIn("has since changed", self.typed("ledger payouts export 2"))
        self.assertEqual([(row["lot"], row["note"]) for row in self.data("ledger pickup june --all")], [("1 (returned)", "Signed")])

    def test_restore(self) -> None:
        """a run in pounds has a CSV file, a restore needs a check of the bank statement, and a deletion erases the account"""
        self.add_people(1, 1)
        self.typed("person bank 1 --holder =Sue --number 01234567 --bank 20-00-00")
        self.hold_sale("may", [(1, 2, 1000)], "--currency GBP")
        for line in ("sale paid may-0001 --by bank", "sale archive may --unsettled"):
            self.typed(line)
        wait_until("the sale is listed as archived", lambda: self.data("sale list") == [], 60, interval=0.1)
        self.typed("cluster backup --to before.gavel")
        self.assertNotIn("restored", self.typed("ledger payouts due"))
        self.typed("ledger payouts create --new-accounts")
        self.typed("ledger payouts export 1 --to run.xml", REJECTED)
        [lost] = csv.DictReader(self.bank_file(1).decode("utf-8-sig").splitlines())
        self.assertEqual(list(lost.values())[:5], ["'=Sue", "01234567", "20-00-00", "900.00", "GBP"])

        [node] = self.cluster.nodes
        self.kill(node)
        shutil.rmtree(node.data)
        self.cluster.launch(node, ["--restore", str(self.directory / "before.gavel")])
        self.cluster.wait_serving([node])
        self.assertIn("may already have left", self.typed("ledger payouts due"))
        self.assertIn("mark-checked", self.typed("ledger payouts create --new-accounts", REJECTED))
        self.typed("ledger payouts mark-checked")
        self.typed("ledger payouts create --new-accounts")
        self.assertNotIn(lost["reference"].encode(), self.bank_file(1))
        self.assertNotIn("restored", self.typed("ledger payouts confirm 1"))
        self.assertEqual(self.balances(), {})

        self.assertEqual([row["account"] for row in self.data("person export 1")["payouts"]], ["01234567"])
        self.typed("person delete 1 --yes")
        wait_until("the account is erased", lambda: not self.data("ledger payouts show 1")[0]["account"], 60, interval=0.3)
        self.typed("verify house/ledger")
