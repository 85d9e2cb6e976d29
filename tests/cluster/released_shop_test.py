"""The payment journal of version 1.0.0, with today's nodes and payment service."""

import subprocess
import sys

import cards_test  # Importing its classes would run their tests here too.
from harness import ROOT, no_faults
from patient_cluster import COMMAND_LIMIT, PatientPayment
from payment_test import PROGRAM

sys.path.insert(0, str(ROOT / "tests" / "released"))
import released  # noqa: E402


@no_faults
class ReleasedShop(cards_test.CardTest):
    PAYMENT = cards_test.CHECKOUTS

    def make_payment(self) -> PatientPayment:
        return PatientPayment(released.unpack("data.tar.xz", self.directory / "data", released.FORMAT_2))

    def test_released(self) -> None:
        """a journal of 1.0.0 keeps its payments, and the ledger receives a dispute of one"""
        earlier, = (key for key in self.payment.journal() if key.startswith("sale-"))
        self.bill(1)
        subprocess.run([PROGRAM, "--cluster", self.cluster.name, "simulate", self.payment.address, "dispute", earlier],
                       env=self.environment(), check=True, timeout=COMMAND_LIMIT)
        flagged, = self.until("the earlier payment is disputed", lambda: self.data("ledger card list --flagged"))
        self.assertEqual((flagged["key"], flagged["payer"], flagged["amount"]), (earlier, "ann", "272.48 EUR"))
