"""The ledger on real processes: the move from version 1.0.0, frozen parties, the shop, backups and archives."""

import json
import subprocess
from typing import Any

import upgrade_test
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from payment_test import Service
from processes import plain_environment, wait_until
from recover_test import enter
from sales_test import UNKNOWN, SaleTest
from upgrade_test import MixedCluster, released


class LedgerUpgrade(SaleTest, upgrade_test.MixedClusterTest):
    def make_cluster(self) -> MixedCluster:
        cluster = MixedCluster(self.directory, self.OPTIONS, released.FORMAT_2)
        self.payment = Service(self.directory)
        self.payment.start("--cluster", cluster.name, "--approve", "100")
        self.addCleanup(self.payment.kill)
        self.paid_at = self.payment.address()
        cluster.options += ["--payment", self.paid_at]
        return cluster

    def old(self, line: str, code: int = 0) -> Any:
        """Runs the client of 1.0.0."""
        command = [str(self.cluster.released / "gavel"), *self.command("-o json " + line)[1:]]
        done = subprocess.run(command, capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False, env=plain_environment())
        self.say(f"$ gavel-1.0.0 {line}\n{done.stderr}")
        self.assertEqual(done.returncode, code)
        return json.loads(done.stdout) if code == 0 else None

    def test_invoices_move(self) -> None:
        """invoices of 1.0.0 move to the ledger once with a pending charge, and the client of 1.0.0 bills and pays as before"""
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
        self.assertEqual(self.old("sale invoices winter"), before)

        self.payment.start("--cluster", self.cluster.name, "--approve", "100", listen=self.paid_at)
        wait_until("the charge is made", lambda: self.old("sale invoices winter")[1]["state"] == "settled", PATIENCE, interval=0.3)
        self.assertRegex(*self.payment.journal(), r"^sale-\w+-2-2$")
        self.old("sale pay winter-0001 --as ann")
        self.old("lot end winter/7.1 --reason due")
        self.assertEqual([row["invoice"] for row in self.old("sale bill winter")], ["winter-0003"])
        self.old("sale archive winter", 3)
        self.assertEqual(self.old("sale paid winter-0003 --by cash")["state"], "settled")
        self.assertEqual(list(self.payment.journal().values()), ["approved"] * 2)
        self.typed("cluster verify house/ledger")
        self.old("sale archive winter", 3)  # Its consignors are not settled.
        self.old("sale archive winter --unsettled")


class LedgerDocuments(SaleTest):
    NODES = 1
    OPTIONS = (*SaleTest.OPTIONS, "--retain-closed", "1")

    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        payment = Service(self.directory)
        payment.start("--cluster", cluster.name, "--approve", "100")
        self.addCleanup(payment.kill)
        cluster.options += ["--payment", payment.address()]
        return cluster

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
        enter(self, "sue")
        for name in ("Lamp", "Vase"):
            self.typed(f"shop add {name} --category Things --price 25 --units 5")
        enter(self, "ann")
        self.typed("shop buy 1")
        self.assertNotIn("house/ledger", self.typed("status"))
        self.typed("ledger house --name 'Moor GmbH'")
        self.typed("shop buy 1 2")
        wait_until("the purchase has an invoice", lambda: self.data("ledger list --shop"), PATIENCE, interval=0.2)
        self.assertEqual([(row["document"], row["account"], row["total"], row["state"]) for row in self.data("ledger list --shop")],
                         [("SHOP-0001", "ann", "50.00 EUR", "settled")])
