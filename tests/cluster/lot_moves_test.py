"""Lots that move between sales and to the shop, and the shop's books, on real nodes."""

from typing import Any

import people_test
from cli import NOT_AUTHORISED, REJECTED, USAGE
from examples_test import commands
from harness import APPROVING, no_faults
from patient_cluster import PATIENCE
from processes import wait_until

PAGE = "tools/docs/how-to/move-unsold-lots.md"


@no_faults
class LotMoves(people_test.PeopleTest):
    RECORDS = False
    PAYMENT = APPROVING

    def follow(self, who: str, heading: str, page: str = PAGE) -> None:
        for command in commands(page, heading):
            self.gavel(who, command.removeprefix("gavel "))

    def column(self, line: str, key: str) -> list[Any]:
        return [row[key] for row in self.data("office", line)]

    def test_moves(self) -> None:
        """a lot moves, returns and sells in the shop after its sale is archived, and its consignor is settled and corrected"""
        self.gavel("ops", "account add former --role house")
        self.gavel("former", "login former")
        self.sign_up("ann")
        for line in ("ledger house --name Auctions", "ledger tax use de", "person add --name 'Carl Roe'", "sale add spring Spring",
                     "lot add winter/1 --title Vase --start 10 --seller person:1 --tax-treatment margin-art --commission 10",
                     "lot add winter/2 --title Jug --start 10", "sale end winter --reason over --yes"):
            self.gavel("office", line)
        self.gavel("ann", "lot move winter/1 spring", NOT_AUTHORISED)
        self.gavel("office", "lot move winter spring", USAGE)
        self.follow("office", "Move lots to another sale")
        self.assertEqual(self.column("lot list spring", "lot"), ["2", "40"])
        self.assertIn("has moved", self.gavel("office", "lot shop winter/1", REJECTED))
        self.follow("office", "Recall a lot")
        self.assertIn("--number", self.gavel("office", "lot move winter/1 spring --number 2", REJECTED))
        self.gavel("office", "sale add summer Summer")
        self.gavel("office", "lot add summer/9 --title Cabin --start 10 --live yes")
        self.assertIn("a live lot gets no closing time", self.gavel("office", "lot move summer/9 spring"))
        self.gavel("office", "sale archive winter --yes")
        self.follow("former", "Sell a lot in the shop")

        self.gavel("office", "account set former --role bidder")
        self.gavel("ann", "shop buy 1")
        wait_until("the former admin sees no orders", lambda: self.data("former", "shop orders") == [], PATIENCE, interval=0.2)
        self.assertEqual(self.column("shop list", "item"), [1])
        self.assertEqual(self.column("shop orders --open", "buyer"), ["ann"])
        wait_until("the sale is invoiced", lambda: self.column("ledger shop", "seller") == ["Carl Roe"], PATIENCE, interval=0.2)
        self.assertIn(("Carl Roe", 400), [(row["consignor"], row["unsettled"]) for row in self.data("office", "ledger report consignors")])
        self.follow("office", "Settlements", "tools/docs/reference/shop.md")
        settlement = self.data("office", "ledger show SHOP-S0001")
        self.assertEqual((settlement["name"], settlement["paid"]), ("Carl Roe", "352.40 EUR"))  # 400 less 10% and its tax
        self.assertEqual(self.data("office", "ledger shop --earlier"), [])

        self.gavel("office", "lot recall winter/1", REJECTED)
        self.follow("office", "Refunds", "tools/docs/reference/shop.md")
        wait_until("only the payout is open", lambda: self.column("ledger list --open", "open") == ["-352.40 EUR"], PATIENCE, interval=0.2)
        self.wait_for_exit("office", "lot recall winter/1")

    def test_import_again(self) -> None:
        """an import takes an unsold lot from its earlier sale, and warns of one that is on offer"""
        self.path("lots.csv").write_text("lot,title,start,seller\n1,Vase,10,Miller\n")
        for line in ("sale import winter lots.csv", "sale end winter --reason over --yes",
                     "sale add spring Spring", "sale add summer Summer"):
            self.gavel("office", line)
        self.assertIn("1 (from winter/1)", self.gavel("office", "sale import spring lots.csv"))
        wait_until("the lot has moved", lambda: self.column("sale moves winter", "state") == ["moved"], PATIENCE, interval=0.2)
        self.assertIn("has moved", self.gavel("office", "lot shop winter/1", REJECTED))
        self.assertIn("could sell twice", self.gavel("office", "sale import summer lots.csv --dry-run"))
