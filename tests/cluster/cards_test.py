"""Card payments on a real cluster: checkouts, refunds and disputes, with the mock of Stripe and with the simulator."""

import json
import pathlib
import re
import subprocess
from typing import Any

import sales_test  # Importing its classes would run their tests here too.
from cli import NOT_FOUND, REJECTED, USAGE, USER
from harness import no_faults
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from payment_test import PROGRAM
from processes import plain_environment, wait_until
from stripe_mock import CREATE, EXPIRE, READ, REFUND, WITHOUT_PROXY, Stripe
from zmtp import Peer, sealed, unpack

CHECKOUTS = ("--checkout", "--http", "127.0.0.1", "--allow-faults")


class Paying:
    """A `pay` or `buy` command that runs in the background."""

    def __init__(self, test: "CardTest", line: str) -> None:
        test.commands += 1
        self.output: pathlib.Path = test.directory / f"command-{test.commands}.log"
        with open(self.output, "wb") as out:
            self.process = subprocess.Popen(test.command(line), stdin=subprocess.DEVNULL, stdout=out, stderr=out, env=test.environment())
        test.addCleanup(self.process.wait)
        test.addCleanup(self.process.kill)

    def checkout(self) -> str:
        def address() -> Any:
            text = self.output.read_text()
            found = re.search(r"http://\S+(?=\n)", text)
            assert found or self.process.poll() is None, text
            return found
        return str(wait_until("the command shows the checkout", address, PATIENCE, interval=0.05)[0])

    def result(self) -> tuple[int, str]:
        return self.process.wait(PATIENCE), self.output.read_text()


class CardTest(sales_test.SaleTest):
    LANE = "idle"
    commands = 0

    def open_shop(self, *buyers: str) -> None:
        for name in ("sue", *buyers):
            self.log_in(name)
        self.typed("shop add 'A lamp' --category Lamps --price 25 --units 3 --as sue")

    def bill(self, count: int) -> list[str]:
        """Invoices of 100.00 EUR. The buyer of winter-0001 is b1."""
        (self.directory / "lots.csv").write_text("lot,title,start\n" + "".join(f"{n},Vase,100\n" for n in range(1, count + 1)))
        self.typed("sale add winter 'Winter sale'")
        self.typed("sale import winter lots.csv")
        self.typed("sale start winter --duration 1h")
        for n in range(1, count + 1):
            self.typed(f"sale register winter --accept --as b{n}")
            self.typed(f"bid winter/{n} 100 --as b{n}")
        self.typed("sale end winter --reason 'it is late'")
        return [row["invoice"] for row in self.data("sale bill winter")]

    def pay(self, invoice: str) -> Paying:
        return Paying(self, f"sale pay {invoice} --as b{int(invoice[-4:])}")

    def until(self, what: str, condition: Any) -> Any:
        return wait_until(what, condition, PATIENCE, interval=0.25)

    def balances(self) -> dict[str, str]:
        return {row["invoice"]: row["open"] for row in self.data("sale invoices winter")}

    def stock(self) -> int:
        return int(self.data("shop list --as sue")[0]["units"])

    def flags(self) -> dict[str, str]:
        return {row["invoice"] or row["description"]: row["flag"] for row in self.data("ledger card list --flagged")}

    def findings(self) -> list[str]:
        return sorted(re.findall(r"\[(payment_(?:disputed|flagged))\]", self.client.run("health", "-o", "table")[1]))


class StripeTest(CardTest):
    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        self.stripe = Stripe(self, self.directory, "--cluster", cluster.name, "--poll", "200ms")
        self.stripe.start_service()
        cluster.options += ["--payment", self.stripe.address]
        return cluster


class StripeTrouble(StripeTest):
    NODES = 1

    def health(self) -> str:
        return " ".join(self.client.run("health", "-o", "table")[1].split())

    def test_account_and_lost_payment(self) -> None:
        """health reports a refused key, a refused checkout and a payment that the ledger lacks, which staff then assign"""
        with Peer(self.stripe.address, timeout=30) as peer:
            peer.send(sealed(400, [b"lost", b"b2", [10000, b"EUR"], b"Invoice old-0002", b"/"], self.cluster.name.encode(), incarnation=3))
            self.assertTrue(self.stripe.do("pay", unpack(peer.receive()[-1])[6][1].decode()))
        self.until("the payment arrives", lambda: self.stripe.service.journal() == {"lost": "approved"})
        self.stripe.do("account", revoked=True)
        self.stripe.start_service()
        refused, lost = self.bill(2)
        self.until("health reports the key", lambda: "rejected the API key" in self.health())

        self.stripe.do("account", refusal="Your account cannot make live charges.")
        code, said = self.pay(refused).result()
        self.assertEqual(code, REJECTED)
        self.assertIn("cannot accept cards", said)
        self.assertNotRegex(said, "declined|live charges")
        self.until("health reports the refusal", lambda: "cannot make live charges" in self.health())
        self.stripe.do("account")
        self.pay(refused).checkout()
        self.until("the finding ends", lambda: "payment_provider" not in self.health())

        self.until("health reports the payment", lambda: self.findings() == ["payment_flagged"])
        self.typed("ledger card assign lost winter-0099", NOT_FOUND)
        self.typed(f"ledger card assign lost {lost}")
        self.assertIn("already belongs", self.typed(f"ledger card assign lost {refused}", REJECTED))
        self.assertEqual((self.balances(), self.flags()), ({refused: "100.00 EUR", lost: "0.00 EUR"}, {}))

        for _ in range(2):
            self.typed(f"ledger card refund {lost} 10 --despite refund_not_due --idempotency-key scratch")
        refund = f"ledger card refund {lost} 5 --despite refund_not_due"
        self.typed(refund)
        self.assertIn("the same entry was already booked", self.typed(refund, REJECTED))
        self.typed(f"{refund},entry_repeated --idempotency-key again")
        self.assertEqual(self.stripe.movements("Invoice old-0002"), [10000, -1000, -500, -500])


class WithStripe(StripeTest):
    def test_kills(self) -> None:
        """when the client, the leaders or the payment service die at any step, nothing is charged twice and nothing paid stays open"""
        invoices = self.bill(10)
        self.open_shop("ada")
        self.kill_at_each_step(invoices[:5], 1, self.stripe.start_service)

        def kill_leaders() -> None:
            for leader in {self.leader(group) for group in ("house/ledger", "shop/products")}:
                self.kill(leader)
                self.restart(leader)
        self.kill_at_each_step(invoices[5:], 2, kill_leaders)
        self.assertEqual((self.stock(), self.flags()), (1, {}))
        self.typed("cluster verify house/ledger")

    def kill_at_each_step(self, invoices: list[str], purchase: int, kill: Any) -> None:
        """Holds one invoice at each step of a payment, and a purchase just after its buyer has paid. Then it calls `kill`."""
        creating, waiting, confirming, refunding, cancelling = invoices
        faults = [(CREATE, f"Invoice {creating}", "lose response"), (READ, f"Invoice {confirming}", "lose response"),
                  (REFUND, f"Invoice {refunding}", "lose response"), (EXPIRE, f"Invoice {cancelling}", "lose request"),
                  (READ, f"Invoice {cancelling}", "lose request"), (READ, f"Purchase {purchase}", "lose response")]
        self.stripe.break_requests(faults[0], faults[2])
        commands = {invoice: self.pay(invoice) for invoice in invoices} | {"shop": Paying(self, "shop buy 1 --as ada")}
        checkouts = {name: command.checkout() for name, command in commands.items() if name != creating}
        self.until("the first response is lost", lambda: self.stripe.do("state")["faults"][0]["hits"])
        self.stripe.break_requests(*faults)
        for name in (confirming, refunding, cancelling, "shop"):
            self.assertTrue(self.stripe.do("pay", checkouts[name]))
        self.typed(f"sale paid {cancelling} --by cash")
        self.assertEqual(commands[refunding].result()[0], 0)
        refund = Paying(self, f"ledger card refund {refunding} 30 --despite refund_not_due")
        self.until("every step is reached", self.stripe.has_hit_all_faults)

        for command in (*commands.values(), refund):
            command.process.kill()
        kill()
        self.stripe.do("forget keys")
        self.stripe.break_requests()
        again = [self.pay(creating), self.pay(waiting)]
        self.assertEqual(again[1].checkout(), checkouts[waiting])
        for command in again:
            self.assertTrue(self.stripe.do("pay", command.checkout()))
        self.assertEqual([command.result()[0] for command in again], [0, 0])
        self.assertIn(f"purchase {purchase} is", self.typed("shop buy 1 --as ada"))
        expected = dict.fromkeys(invoices, "0.00 EUR") | {refunding: "30.00 EUR"}
        self.until("the late payment is returned", lambda: self.data(f"ledger card list {cancelling}")[0]["state"] == "returned")
        self.until("the invoices are settled", lambda: expected.items() <= self.balances().items())
        self.assertEqual([self.stripe.movements(f"Invoice {invoice}") for invoice in invoices],
                         [[10000], [10000], [10000], [10000, -3000], [10000, -10000]])
        self.assertEqual(self.stripe.movements(f"Purchase {purchase}"), [2500])


@no_faults
class WithSimulator(CardTest):
    PAYMENT = CHECKOUTS

    def simulate(self, incident: str, key: str) -> None:
        subprocess.run([PROGRAM, "--cluster", self.cluster.name, "simulate", self.payment.address, incident, key],
                       env=plain_environment(), check=True, timeout=COMMAND_LIMIT)

    def test_offset_between_sales(self) -> None:
        """a chargeback reopens the invoice of another sale that its money paid, also after both were reissued"""
        self.open_shop("b1")
        [paid] = self.bill(1)
        for button, code in ((b"do=decline", REJECTED), (b"do=pay", 0)):
            paying = self.pay(paid)
            WITHOUT_PROXY.open(paying.checkout(), button, timeout=PATIENCE).close()
            self.assertEqual(paying.result()[0], code)
            if code:
                self.typed("ledger owner winter --ownership own")
                self.assertTrue(self.data("sale invoices winter")[0]["decline_reason"])
        for line in ("ledger credit winter-0001 --reason Address", "sale bill winter", "lot cancel winter/1 --reason Returned",
                     "sale add may May", "lot add may/1 --title Jug --start 150", "sale start may --duration 1h",
                     "sale register may --accept --as b1", "bid may/1 150 --as b1", "sale end may --reason Over", "sale bill may",
                     "sale paid may-0001 50 --by cash", "ledger offset winter-0003",
                     "ledger credit may-0001 --reason Address", "sale bill may"):
            self.typed(line)
        self.assertEqual(self.data("ledger list --open"), [])
        [key] = [row["key"] for row in self.data("ledger card list") if row["state"] == "paid"]
        self.simulate("dispute", key)
        self.until("the dispute is open", lambda: self.flags() == {paid: "disputed"})
        refund = "sale paid may-0003 1 --by bank --refund --despite refund_not_due"
        self.assertIn("is disputed", self.typed(refund, REJECTED))
        self.typed(f"{refund},refund_disputed")
        self.typed("sale paid may-0003 --by bank")
        self.simulate("lose-dispute", key)
        self.until("the dispute is lost", lambda: self.flags() == {paid: "dispute lost"})
        self.assertEqual([(row["document"], row["open"]) for row in self.data("ledger list --open")], [("may-0003", "100.00 EUR")])

    def test_pending_refund(self) -> None:
        """a credit cannot be refunded again or offset while its card refund is in progress"""
        self.open_shop("b1")
        [paid] = self.bill(1)
        paying = self.pay(paid)
        WITHOUT_PROXY.open(paying.checkout(), b"do=pay", timeout=PATIENCE).close()
        self.assertEqual(paying.result()[0], 0)
        self.payment.kill()
        self.typed(f"ledger credit {paid} --amount 10 --reason Scratch")
        self.typed(f"ledger card refund {paid} --timeout 5", 6)  # The outcome is unknown.
        for line in ("sale add may May", "lot add may/1 --title Jug --start 150", "sale start may --duration 1h",
                     "sale register may --accept --as b1", "bid may/1 150 --as b1", "sale end may --reason Over", "sale bill may"):
            self.typed(line)
        for line in (f"sale paid {paid} --refund --by cash", f"sale paid {paid} 10 --refund --by cash", f"ledger offset {paid}",
                     f"ledger card refund {paid} 10"):
            self.assertIn("being refunded to a card", self.typed(line, REJECTED))
        self.typed("ledger extra add winter shipping 20 --paddle 1")
        [second] = [row["invoice"] for row in self.data("sale bill winter")]
        self.assertEqual(self.data(f"ledger show {second}")["open_minor"], 2000)

    def test_outcomes(self) -> None:
        """late payments are refunded, and failed refunds and disputes are booked and flagged until staff resolve them"""
        self.open_shop("ada")
        buying = Paying(self, "shop buy 1 --as ada")
        checkout = buying.checkout()
        self.assertIn(checkout, self.typed("shop purchases --as ada"))
        self.assertEqual(self.stock(), 2)
        self.typed("shop cancel 1 --as ada")
        self.assertEqual(buying.result()[0], REJECTED)
        self.assertEqual(self.stock(), 3)
        purchase, = self.payment.journal()
        self.simulate("pay", purchase)
        self.simulate("fail-refund", purchase)
        self.until("the purchase is flagged", lambda: self.flags() == {"Purchase 1": "refund failed"})
        self.assertIn("25.00 EUR", self.typed(f"ledger card refund '{purchase}'"))

        paid, declined, late = invoices = self.bill(3)
        commands = [self.pay(invoice) for invoice in invoices]
        for command, button in zip(commands, (b"do=pay", b"do=decline", None), strict=True):
            with WITHOUT_PROXY.open(command.checkout(), button, timeout=PATIENCE) as page:
                self.assertIn("No money moves", page.read().decode())
        self.assertEqual([command.result()[0] for command in commands[:2]], [0, REJECTED])
        keys = {row["invoice"]: row["key"] for row in self.data("ledger card list")}
        self.simulate("expire", keys[late])
        self.assertIn("expired", commands[2].result()[1])
        self.typed(f"sale paid {late} --by cash")
        self.simulate("pay", keys[late])
        self.simulate("fail-refund", keys[late])

        self.assertIn("not overpaid", self.typed(f"ledger card refund {paid}", REJECTED))
        self.assertIn("at most 100.00 EUR", self.typed(f"ledger card refund {paid} 100.01", REJECTED))
        self.typed(f"ledger card refund {paid} 0", USAGE)
        self.typed(f"ledger card refund {declined} 1", REJECTED)
        self.typed("ledger card refund winter-0099 1", NOT_FOUND)
        self.assertIn("has succeeded", self.typed(f"ledger card refund {paid} 40 --despite refund_not_due"))
        self.simulate("dispute", keys[paid])
        self.until("health reports both", lambda: self.findings() == ["payment_disputed", "payment_flagged"])
        self.simulate("lose-dispute", keys[paid])
        self.until("the dispute is lost", lambda: self.flags() == {paid: "dispute lost", late: "refund failed"})
        self.assertEqual(self.balances(), {paid: "100.00 EUR", declined: "100.00 EUR", late: "-100.00 EUR"})
        self.say(self.typed("ledger card list"))
        self.typed(f"sale paid {late} --by bank --refund")
        for invoice in (paid, late):
            self.assertEqual(json.loads(self.run_as(USER, f"-o json ledger card resolve {invoice} --note done").stdout)["note"], "done")
        self.until("health is clear", lambda: not self.findings())
