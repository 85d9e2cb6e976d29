"""The command line and the payment journal of version 1.0.0, with today's nodes and payment service."""

import re
import subprocess
import sys

import cards_test  # Importing its classes would run their tests here too.
from harness import ROOT, no_faults
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from payment_test import PROGRAM, Service
from sales_test import UNKNOWN
from stripe_mock import WITHOUT_PROXY

sys.path.insert(0, str(ROOT / "tests" / "released"))
import released  # noqa: E402


@no_faults
class ReleasedShop(cards_test.CardTest):
    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        self.old = released.programs(self.directory / "released", released.FORMAT_2) / "gavel"
        self.payment = Service(released.unpack("data.tar.xz", self.directory / "data", released.FORMAT_2))
        self.payment.start("--cluster", cluster.name, "--checkout", "--http", "127.0.0.1", "--allow-faults")
        self.addCleanup(self.payment.kill)
        cluster.options += ["--payment", str(self.payment.address())]
        return cluster

    def by_old_client(self, line: str, password: str = "") -> tuple[int, str]:
        done = subprocess.run([self.old, *self.command(line)[1:]], input=password + "\n", capture_output=True, text=True,
                              env=self.environment(), timeout=COMMAND_LIMIT, check=False)
        self.say(f"$ gavel (1.0.0) {line}\n{done.stdout}{done.stderr}")
        return done.returncode, done.stdout + done.stderr

    def test_released(self) -> None:
        """a 1.0.0 client can read every response around a checkout, and a 1.0.0 journal keeps its payments"""
        earlier, = (key for key in self.payment.journal() if key.startswith("sale-"))
        self.open_shop("ada")

        # It cannot show the checkout, so it waits until the buyer has paid in another client.
        buying = subprocess.Popen([self.old, *self.command("buyer purchase 1 --as ada")[1:]],
                                  stdin=subprocess.DEVNULL, env=self.environment())
        self.addCleanup(buying.wait)
        self.addCleanup(buying.kill)
        checkout = self.until("the checkout opens", lambda: re.search(r"http://\S+", self.typed("shop purchases --as ada")))[0]
        self.assertEqual(self.by_old_client("buyer purchases --as ada")[0], 0)
        WITHOUT_PROXY.open(checkout, b"do=pay", timeout=PATIENCE).close()
        self.assertEqual(buying.wait(PATIENCE), 0)
        self.assertEqual(self.stock(), 2)

        invoice, = self.bill(1)
        self.assertEqual(self.by_old_client(f"sale pay {invoice} --as b1 --timeout 1")[0], UNKNOWN)
        paying = self.pay(invoice)
        WITHOUT_PROXY.open(paying.checkout(), b"do=pay", timeout=PATIENCE).close()
        self.assertEqual(paying.result()[0], 0)
        self.typed(f"ledger card refund {invoice} 40")
        self.assertIn("40.00 EUR", self.by_old_client("sale invoices winter")[1])

        subprocess.run([PROGRAM, "--cluster", self.cluster.name, "simulate", str(self.payment.address()), "dispute", earlier],
                       env=self.environment(), check=True, timeout=COMMAND_LIMIT)
        flagged, = self.until("the earlier payment is disputed", lambda: self.data("ledger card list --flagged"))
        self.assertEqual((flagged["key"], flagged["payer"], flagged["amount"]), (earlier, "ann", "272.48 EUR"))

        key, = (row["key"] for row in self.data("ledger card list") if row["payer"] == "ada")
        self.assertIn("has succeeded", self.typed(f"ledger card refund '{key}' 5"))

        self.typed("account policy --password-rules everywhere")
        for password, reason in (("too short", "15 characters"), ("passwordpassword", "easy to guess")):
            self.assertIn(reason, self.by_old_client("account create eve", password)[1])
