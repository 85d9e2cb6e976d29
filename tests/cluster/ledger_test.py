"""The ledger on real processes: the move from version 1.0.0, frozen parties, the shop, backups and archives."""

from typing import Any

import upgrade_test
from cli import UNKNOWN, USER
from harness import APPROVING
from patient_cluster import PATIENCE
from processes import wait_until
from sales_test import SaleTest
from upgrade_test import MixedCluster, released


class LedgerUpgrade(SaleTest, upgrade_test.MixedClusterTest):
    PAYMENT = APPROVING

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_2)

    def old(self, line: str, code: int = 0) -> Any:
        """Runs the client of 1.0.0."""
        return self.json_as(USER, line, code, program=self.cluster.released / "gavel")

    def test_invoices_move(self) -> None:
        """invoices of 1.0.0 move to the ledger once with a pending charge, and the sale then bills and pays as before"""
        self.winter(picture="")  # 1.0.0 has no file store.
        self.typed("sale start winter --duration 1h")
        for line in ("bid winter/7.10 50 --as ann", "bid winter/12A 1200 --as bob", "bid winter/7.1 300 --as ann",
                     "lot end winter/7.10 --reason due", "lot end winter/12A --reason due"):
            self.typed(line)
        self.old("sale bill winter")
        self.old("sale paid winter-0002 100 --by bank --reference 17")
        self.payment.kill()
        self.old("sale pay winter-0002 --as bob --timeout 2", UNKNOWN)
        before = self.old("sale invoices winter")
        self.assertEqual([row["state"] for row in before], ["open", "being paid"])

        self.upgrade_all()
        wait_until("the ledger has the invoices", lambda: len(self.data("ledger list")) == 2, PATIENCE, interval=0.3)
        self.assertEqual(released.lost(before, self.data("sale invoices winter")), [])

        self.restart_payment(*APPROVING)
        wait_until("the charge is made", lambda: self.data("sale invoices winter")[1]["state"] == "settled", PATIENCE, interval=0.3)
        self.assertRegex(*self.payment.journal(), r"^sale-\w+-2-2$")
        self.typed("sale pay winter-0001 --as ann")
        self.typed("lot end winter/7.1 --reason due")
        self.assertEqual([row["invoice"] for row in self.data("sale bill winter")], ["winter-0003"])
        self.typed("sale archive winter", 3)
        self.assertEqual(self.data("sale paid winter-0003 --by cash")["state"], "settled")
        self.assertEqual(list(self.payment.journal().values()), ["approved"] * 2)
        self.typed("cluster verify house/ledger")
        self.typed("sale archive winter", 3)  # Its consignors are not settled.
        self.typed("sale archive winter --unsettled")


class LedgerDocuments(SaleTest):
    NODES = 1
    OPTIONS = (*SaleTest.OPTIONS, "--retain-closed", "1")
    PAYMENT = APPROVING

    def printed(self, options: str = "") -> str:
        self.typed(f"sale export winter invoices invoices.html {options}")
        return (self.directory / "invoices.html").read_text()

    def test_frozen_parties(self) -> None:
        """an invoice keeps both parties' details as they were at its issue, and the sale's archive includes it"""
        self.winter()
        self.typed("person add --name 'Jan Meyer' --street 'Alte Gasse 1' --postcode 20457 --city Hamburg --country DE --sale winter")
        self.typed("ledger house --name 'Moor GmbH' --address 'Musterkai 12|20457 Hamburg'")
        for line in ("sale start winter --duration 1h", "bid winter/12A 1200 --bidder person:1", "bid winter/7.10 50 --as ann",
                     "sale end winter --reason due", "sale bill winter",
                     "person set 1 --street 'Neue Gasse 2'", "ledger house --address 'Neuer Kai 3|20457 Hamburg'"):
            self.typed(line)
        self.assertEqual(self.data("sale bill winter"), [])
        self.assertEqual([row["name"] for row in self.data("ledger list winter")], ["ann", "Jan Meyer"])
        live = self.printed()

        self.typed("sale archive winter --unsettled")
        archive = self.cluster.nodes[0].data / "archive" / "winter.gavel"
        wait_until("the archive is written", archive.exists, PATIENCE)
        self.assertIn("nothing is due", self.typed("sale paid winter-0002 --by cash"))
        self.cluster.kill_all()
        for page in (live, self.printed(f"--file {archive}")):
            self.assertEqual([text in page for text in ("Alte Gasse 1", "Musterkai 12", "Neue Gasse", "Neuer Kai")],
                             [True, True, False, False])

    def test_shop(self) -> None:
        """the shop does not open the ledger, and gets paid invoices once the auction house has entered its details"""
        self.log_in("sue")
        for name in ("Lamp", "Vase"):
            self.typed(f"shop add {name} --category Things --price 25 --units 5")
        self.log_in("ann")
        self.typed("shop buy 1")
        self.assertNotIn("house/ledger", self.typed("status"))
        self.typed("ledger house --name 'Moor GmbH'")
        self.typed("shop buy 1 2")
        wait_until("the purchase has an invoice", lambda: self.data("ledger list --shop"), PATIENCE, interval=0.2)
        self.assertEqual([(row["document"], row["account"], row["total"], row["state"]) for row in self.data("ledger list --shop")],
                         [("SHOP-0001", "ann", "50.00 EUR", "settled")])
