"""Invoices on real processes: they do not change, and a restore gives no number or payment key out twice."""

import shutil

from cli import NOT_FOUND, USER
from harness import APPROVING, no_faults
from patient_cluster import PATIENCE, PatientCluster
from processes import wait_until
from sales_test import SaleTest

SERIES = r"^winter-[A-Z][A-Z0-9]{3}-0001$"


class InvoiceRecords(SaleTest):
    RECORDS = False
    PAYMENT = APPROVING

    def sell(self, lot: str, amount: int, buyer: str) -> str:
        """Returns the number of the buyer's invoice."""
        self.typed(f"bid winter/{lot} {amount} --as {buyer}")
        self.typed(f"lot end winter/{lot} --reason 'it is time'")
        return self.data("sale bill winter")[0]["invoice"]

    @no_faults
    def test_frozen(self) -> None:
        """an issued invoice prints the same after the letterhead, the title and the time zone have changed"""
        for name, text in (("old", "Old House, VAT DE111"), ("new", "New House, VAT DE999")):
            (self.directory / name).write_text(text)
        self.typed("cluster settings --zone Pacific/Kiritimati")
        self.winter("--letterhead old")
        self.typed("sale start winter --duration 1h")
        self.sell("7.10", 50, "ann")

        def printed() -> list[str]:
            self.typed("sale export winter invoices invoices.html")
            return (self.directory / "invoices.html").read_text().split("<section>")[1:]
        before = printed()
        self.typed("cluster settings --zone Pacific/Pago_Pago")  # 25 hours behind: always another date
        self.typed("sale set winter --letterhead new --title Renamed --reason 'a new owner'")
        self.sell("12A", 1200, "bob")
        first, second = printed()
        self.assertEqual([first], before)
        self.assertIn("DE111", first)
        self.assertIn("DE999", second)

    @no_faults
    def test_case(self) -> None:
        """an invoice number may be typed in any case, and a sale whose ID looks like a series keeps its own invoices"""
        self.winter()
        self.typed("sale start winter --duration 1h")
        self.typed("cluster backup --to all.gavel")
        self.typed("cluster restore all.gavel winter --force")
        number = self.sell("7.10", 50, "ann")
        for amount, typed in enumerate((number.lower(), number.upper(), number.title()), 1):
            self.assertEqual(self.data(f"sale paid {typed} {amount} --by cash")["invoice"], number)
        lookalike = number.lower().removesuffix("-0001")
        self.typed(f"sale add {lookalike} Other")
        for line in (f"lot add {lookalike}/1 --title Lamp --start 10", f"sale start {lookalike} --duration 1h",
                     f"sale register {lookalike} --accept --as bob", f"bid {lookalike}/1 10 --as bob",
                     f"lot end {lookalike}/1 --reason late", f"sale bill {lookalike}"):
            self.typed(line)
        for typed in (number, number.lower()):
            self.assertEqual(self.data(f"sale paid {typed} 4 --by cash")["invoice"], typed)

    def test_restores(self) -> None:
        """a restored sale keeps the ledger, a recovered or restored ledger starts a new series, and every buyer is charged once"""
        self.winter()
        self.typed("sale start winter --duration 1h")
        self.assertEqual(self.sell("7.10", 50, "ann"), "winter-0001")
        self.typed("cluster backup --to all.gavel")
        self.assertEqual(self.data("sale invoices winter --file all.gavel"), self.data("sale invoices winter"))
        self.typed("cluster backup winter --to sale.gavel")
        self.assertIn("does not contain the ledger", self.typed("sale invoices winter --file sale.gavel", NOT_FOUND))
        self.typed("sale pay winter-0001 --as ann")
        self.typed(f"sale pay {self.sell('12A', 1200, 'ann')} --as ann")

        self.typed("cluster restore all.gavel winter --force")
        self.sell("12A", 1300, "bob")
        self.typed("sale pay winter-0004 --as bob")
        self.assertEqual([row["state"] for row in self.data("sale invoices winter")], ["settled", "to refund", "credit note", "settled"])

        self.typed("cluster verify house/ledger")
        self.kill(*self.cluster.nodes[1:])
        wait_until("the cluster is recovered",
                   lambda: self.try_line("cluster recover --yes") and self.try_line("ledger list --timeout 1"), PATIENCE)
        recovered = self.sell("7.1", 300, "bob")
        self.assertRegex(recovered, SERIES)

        self.cluster.kill_all()
        for node in self.cluster.nodes:
            shutil.rmtree(node.data)
        self.cluster = PatientCluster(self.directory, self.cluster.name, tied=True, options=self.cluster.options)
        self.cluster.start_from(self.directory / "all.gavel", 2)
        restored = self.sell("12A", 1300, "bob")
        self.assertRegex(restored, SERIES)
        self.assertNotEqual(restored, recovered)
        self.assertIn("restored", self.typed("sale pay winter-0002 --as bob", NOT_FOUND))
        self.typed(f"sale pay {restored} --as bob")
        wait_until("the payments of the lost invoices are flagged", lambda: len(self.data("ledger card list --flagged")) == 2, PATIENCE,
                   interval=0.3)
        wait_until("the first invoice is settled", lambda: self.data("sale invoices winter")[0]["state"] == "settled", PATIENCE,
                   interval=0.3)
        for line in ("sale show winter", "sale audit winter", "sale audit winter/12A"):
            self.assertIn("restored from a backup", self.typed(line))
        self.typed("cluster verify winter")
        self.assertEqual(list(self.payment.journal().values()), ["approved"] * 4)

    def try_line(self, line: str) -> bool:
        return self.run_as(USER, line, None).returncode == 0
