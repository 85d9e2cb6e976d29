"""Payments that go wrong, on real processes: declines, refunds that fail, and orders after a restore."""

import sqlite3
import subprocess

import sales_test  # Importing its classes would run their tests here too.
from cli import NOT_FOUND, REJECTED, UNKNOWN
from harness import no_faults
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from payment_test import PROGRAM
from processes import plain_environment, wait_until

REASONS = "insufficient funds|the card has expired|the card's limit is exceeded"


class PaymentFailures(sales_test.SaleTest):
    LANE = "idle"
    PAYMENT = ()

    def clear_faults(self) -> None:
        subprocess.run([PROGRAM, "--cluster", self.cluster.name, "faults", self.payment.address], env=plain_environment(), check=True,
                       timeout=COMMAND_LIMIT)

    def refund_alarms(self) -> list[str]:
        _, output, _ = self.client.run("health", "-o", "table")
        return [line for line in output.splitlines() if "[refund_failed]" in line]

    def wait_for_alarm(self, key: str, subject: str) -> None:
        # A former leader reports the refund too, but only the current one knows its subject.
        alarms = wait_until("health reports the refund", lambda: [one for one in self.refund_alarms() if subject in one], PATIENCE,
                            interval=0.5)
        self.say(alarms[0])
        self.assertIn(f"payment for {subject}: the payment service reports \"the merchant's balance is too low", alarms[0])
        self.assertIn(f"the key {key}.", alarms[0])
        self.assertEqual(self.payment.journal(), {key: "approved"})

    def test_failing_refund(self) -> None:
        """an invoice's refund that fails stays open and shows in health, also under a new leader, until it succeeds"""
        self.restart_payment("--allow-faults", "--approve", "100", "--outage", "mute")
        self.winter()
        self.typed("bid winter/7.1 --max 400 --bidder ann")
        self.typed("sale start winter --duration 1h")
        self.typed("sale end winter --reason 'it is late'")
        self.typed("sale bill winter")
        self.typed("sale pay winter-0001 --as ann --timeout 3", UNKNOWN)
        key, = wait_until("the charge is made", self.payment.journal, PATIENCE)
        self.payment.kill()
        self.typed("sale paid winter-0001 --by cash")  # This cancels the charge, whose answer was lost.
        self.restart_payment("--allow-faults", "--outage", "refunds")
        self.wait_for_alarm(key, "invoice winter-0001")
        leader = self.leader("winter")
        self.kill(leader)
        self.restart(leader)
        self.wait_for_alarm(key, "invoice winter-0001")
        self.assertEqual(self.data("sale invoices winter")[0]["state"], "being paid")

        self.clear_faults()
        wait_until("the alarm clears", lambda: not self.refund_alarms(), PATIENCE, interval=0.5)
        wait_until("the invoice is settled", lambda: self.data("sale invoices winter")[0]["state"] == "settled", PATIENCE, interval=0.5)
        self.assertEqual(self.payment.journal(), {key: "undone"})
        self.client.ask("health", "--wait", "60s")

    def test_decline_reason(self) -> None:
        """a buyer sees why a payment was declined, also later and after the leader's death"""
        self.restart_payment("--allow-faults", "--approve", "0")
        self.log_in("selma")
        self.log_in("ada")
        self.typed("shop add 'A lamp' --category Lamps --price 25 --as selma")
        message = self.typed("shop buy 1 --as ada", REJECTED)
        self.assertRegex(message, rf"the payment was declined \(({REASONS})\)")
        self.typed("cluster verify shop/products")
        self.typed("cluster backup --to house.gavel")
        self.typed("cluster verify --file house.gavel")
        self.kill(self.leader("shop/products"))
        reason = self.data("shop purchases --as ada")[0]["decline_reason"]
        self.assertIn(f"({reason})", message)
        self.assertIn(reason, self.typed("shop purchases --as ada"))

    @no_faults
    def test_lot_of_a_sale(self) -> None:
        """paying for a sale, its lot or its invoice in the shop names gavel sale pay"""
        self.log_in("ada")
        self.winter()
        for what in ("winter/7.1", "winter", "winter-0001"):
            self.assertIn("gavel sale pay", self.typed(f"shop pay {what} --as ada", NOT_FOUND))
        self.assertNotIn("gavel sale pay", self.typed("shop pay lot-7 --as ada", NOT_FOUND))

    def test_restored_auction(self) -> None:
        """a winner who paid before a restore, after which the auction ends at another price, pays only the new price"""
        def wait_for_order() -> None:
            wait_until("the winner has an order", lambda: self.data("shop purchases --as ada"), PATIENCE, interval=1)

        self.restart_payment("--allow-faults", "--approve", "100")
        self.log_in("ada")
        self.typed("shop purchases --as ada")
        auction = self.client.start_auction(self.client.add_item("a lamp"), 20)["id"]
        self.typed(f"bid {auction} 12 --as ada")
        self.typed("cluster backup --to house.gavel")
        self.typed(f"bid {auction} 15 --as ada")
        wait_for_order()
        self.assertIn("15.00 EUR", self.typed(f"shop pay {auction} --as ada"))

        self.cluster.kill_all()
        self.restart_payment("--allow-faults", "--approve", "100", "--outage", "refunds")
        self.cluster = PatientCluster(self.directory / "restored", name=self.cluster.name, tied=True, options=self.cluster.options)
        self.addCleanup(self.cluster.kill_all)
        self.cluster.start_from(self.directory / "house.gavel", 3)
        wait_for_order()
        paying = subprocess.Popen(self.command(f"shop pay {auction} --as ada"), env=self.environment(), stdin=subprocess.DEVNULL)
        self.addCleanup(paying.wait)
        self.addCleanup(paying.kill)
        self.wait_for_alarm(f"auction:{auction}#1", "shop purchase 1")
        self.clear_faults()
        self.assertEqual(paying.wait(PATIENCE), 0)
        self.assertEqual(self.refund_alarms(), [])
        with sqlite3.connect(f"file:{self.payment.data}/payments.db?mode=ro", uri=True) as journal:
            charges = journal.execute("SELECT state, minor FROM charges ORDER BY key").fetchall()
        self.assertEqual(charges, [("undone", 1500), ("approved", 1200)])
