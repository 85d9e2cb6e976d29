"""gavel-payment against the mock of Stripe. The test speaks the payment protocol in the place of a node."""

import pathlib
import shutil
import tempfile
import time
import unittest
from typing import Any

from patient_cluster import COMMAND_LIMIT, PATIENCE
from payment_test import PROGRAM, VERDICTS
from processes import run_program, wait_until
from stripe_mock import CREATE, EXPIRE, READ, REFUND, Stripe
from zmtp import Peer, sealed, unpack

CHARGE, CANCEL, REFUND_PART, ASK_UPDATES, ASK_PROVIDER, PENDING = 400, 401, 4500, 4501, 4502, 4510
REFUND_STATES = ("requested", "pending", "succeeded", "failed")
DISPUTE_STATES = ("open", "won", "lost")


class Adapter(unittest.TestCase):
    LANE = "idle"

    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)
        self.stripe = Stripe(self, self.directory)
        self.addCleanup(lambda: print(self.stripe.service.log.read_text()))

    def ask(self, kind: int, body: list[Any], level: int = 3) -> tuple[int, Any]:
        with Peer(self.stripe.address, timeout=30) as peer:
            peer.send(sealed(kind, body, incarnation=level))
            frame = unpack(peer.receive()[-1])
        return frame[5], frame[6]

    def charge(self, key: str, amount: int = 1250, currency: bytes = b"EUR") -> str:
        """The address of the checkout, or the verdict and its message."""
        kind, body = self.ask(CHARGE, [key.encode(), b"ann", [amount, currency], key.encode(), b"/shop?checkout=1"])
        return str(body[1].decode() if kind == PENDING else f"{VERDICTS[body[1]]} {body[3].decode()}".strip())

    def cancel(self, key: str) -> str:
        return VERDICTS[self.ask(CANCEL, [key.encode()])[1][1]]

    def refund(self, key: str, amount: int, name: str = "part") -> str:
        return REFUND_STATES[self.ask(REFUND_PART, [name.encode(), key.encode(), [amount, b"EUR"]])[1][1]]

    def update(self, key: str) -> list[tuple[int, str]]:
        """The amount and the state of each refund and dispute that the ledger would read."""
        for status in self.ask(ASK_UPDATES, [b"updates", 0])[1][3]:
            if status[0] == key.encode():
                return [(one[1], REFUND_STATES[one[2]]) for one in status[4]] + [(one[1], DISPUTE_STATES[one[2]]) for one in status[5]]
        return []

    def until(self, expected: object, function: Any, *arguments: Any) -> None:
        wait_until(f"{function.__name__}{arguments} is {expected}", lambda: function(*arguments) == expected, PATIENCE, interval=0.05)

    def paid(self, key: str) -> str:
        checkout = self.charge(key)
        self.assertTrue(self.stripe.do("pay", checkout))
        self.until("approved", self.charge, key)
        return checkout

    def test_webhooks(self) -> None:
        """Stripe's signed webhooks confirm a payment, also twice and out of order, and other requests change nothing"""
        self.stripe.start_service("--poll", "1h", webhooks=False)
        self.assertEqual(self.ask(ASK_PROVIDER, [])[1][0], [b"stripe", True, True])
        checkout = self.charge("a")
        self.assertEqual(self.charge("a"), checkout)
        self.assertEqual([one["success_url"] for one in self.stripe.do("state")["sessions"]], ["https://auctions.example/shop?checkout=1"])
        self.stripe.do("pay", checkout)
        self.stripe.do("refund in dashboard", checkout, amount=100)
        self.stripe.do("dispute", checkout, status="needs_response")
        self.stripe.do("dispute", checkout, status="won")
        for wrong in ({"secret": "whsec_other"}, {"suffix": " "}, {"timestamp": int(time.time()) - 400}, {"scheme": "v0"}):
            self.assertEqual(set(self.stripe.do("replay", url=self.stripe.webhook, **wrong)), {400})
        self.assertEqual(self.charge("a"), checkout)
        self.assertEqual(set(self.stripe.do("replay", url=self.stripe.webhook)), {200})
        self.until([(100, "succeeded"), (1250, "won")], self.update, "a")
        self.assertEqual(self.charge("a"), "approved")

        self.stripe.do("webhook", url=self.stripe.webhook)
        self.assertEqual([self.refund("a", 200), self.refund("a", 200), self.refund("a", 951, "too-much")],
                         ["succeeded", "succeeded", "failed"])
        self.assertEqual(self.stripe.movements("a"), [1250, -100, -200])
        self.stripe.do("fail refund", checkout)
        self.until("failed", self.refund, "a", 200)

        for key, fails in (("late", False), ("bounced", True)):
            checkout = self.charge(key)
            self.stripe.do("pay", checkout, delayed=True)
            if not fails:
                self.assertEqual(self.cancel(key), "undone")
            self.stripe.do("confirm", checkout, fails=fails)
        self.until([1250, -1250], self.stripe.movements, "late")
        self.until("declined the bank did not confirm the payment", self.charge, "bounced")

    def test_polling(self) -> None:
        """without any webhook, polling finds payments, expired checkouts, failed refunds and disputes"""
        self.stripe.start_service("--poll", "20ms", webhooks=False)
        refunded, disputed = self.paid("refunded"), self.paid("disputed")
        self.stripe.do("expire", self.charge("expired"))
        self.until("undone", self.charge, "expired")
        self.assertEqual(self.refund("refunded", 300), "succeeded")
        self.stripe.do("fail refund", refunded)
        self.stripe.do("dispute", disputed, status="lost")
        self.until([(300, "failed")], self.update, "refunded")
        self.until([(1250, "lost")], self.update, "disputed")

        # A refund that Stripe keeps putting off must not hide a dispute.
        stuck = self.paid("stuck")
        self.stripe.break_requests((REFUND, "stuck", "429"))
        self.assertEqual(self.refund("stuck", 300, "stuck"), "requested")
        self.stripe.do("dispute", stuck, status="needs_response")
        self.until([(300, "requested"), (1250, "open")], self.update, "stuck")

        for currency, ours, theirs in ((b"JPY", 500, 500), (b"ISK", 500, 50000), (b"KWD", 5120, 5120), (b"IDR", 10**11, 10**11)):
            key = currency.decode()
            self.stripe.do("pay", self.charge(key, ours, currency))
            self.until("approved", self.charge, key, ours, currency)
            self.assertEqual(self.stripe.movements(key), [theirs])
        self.assertRegex(self.charge("fils", 5121, b"KWD"), "^declined .* multiple of 0.010 KWD")
        self.assertRegex(self.charge("large", 100_000_000), "^declined .* at most 999999.99 EUR")
        self.assertRegex(self.charge("small", 10), "^declined .* at least 50 cents")
        old = self.ask(CHARGE, [b"old", b"ann", [1250, b"EUR"]], level=1)[1]
        self.assertEqual(VERDICTS[old[1]], "unavailable")
        self.assertIn(b"Upgrade every node", old[3])

    def test_kills(self) -> None:
        """killed before or after each request to Stripe, which then forgets its keys, the service moves all money exactly once"""
        self.stripe.start_service("--poll", "50ms", webhooks=False)
        kinds = ("lose request", "lose response", "500", "429")
        steps = {"create": CREATE, "read": READ, "expire": EXPIRE, "refund": REFUND, "cancel": REFUND}
        keys = {(step, kind): f"{step}-{kind.replace(' ', '-')}" for step in steps for kind in kinds}
        for kind in kinds:
            self.paid(keys["refund", kind])
            self.paid(keys["cancel", kind])
        checkouts = {key: self.charge(key) for (step, _), key in keys.items() if step in ("read", "expire")}
        self.stripe.break_requests(*((steps[step], key, kind) for (step, kind), key in keys.items()))
        for kind in kinds:
            self.assertRegex(self.charge(keys["create", kind]), "^unavailable .*Stripe")
            self.assertTrue(self.stripe.do("pay", checkouts[keys["read", kind]]))
            self.assertEqual(self.cancel(keys["expire", kind]), "unavailable")
            self.refund(keys["refund", kind], 300, kind.replace(" ", "-"))
            self.cancel(keys["cancel", kind])
        wait_until("every step is reached", self.stripe.has_hit_all_faults, PATIENCE)

        self.stripe.service.kill()
        paid_in_time = {kind: self.stripe.do("pay", checkouts[keys["expire", kind]]) for kind in kinds}
        self.assertEqual(set(paid_in_time.values()), {True, False})
        self.stripe.break_requests()
        self.stripe.do("forget keys")
        self.stripe.start_service("--poll", "50ms", webhooks=False)
        for kind in kinds:
            key = keys["create", kind]
            wait_until("the checkout opens", lambda key=key: self.charge(key).startswith("http"), PATIENCE, interval=0.05)
            self.paid(key)
            self.until("approved", self.charge, keys["read", kind])
            self.until("undone", self.cancel, keys["expire", kind])
            self.until("succeeded", self.refund, keys["refund", kind], 300, kind.replace(" ", "-"))
            self.until("undone", self.cancel, keys["cancel", kind])
            self.assertEqual({step: self.stripe.movements(keys[step, kind]) for step in steps},
                             {"create": [1250], "read": [1250], "expire": [1250, -1250] if paid_in_time[kind] else [],
                              "refund": [1250, -300], "cancel": [1250, -1250]})

    def test_dispute_states(self) -> None:
        """a prevented dispute is lost only if it took the money, and an inquiry allows a refund"""
        self.stripe.start_service("--poll", "1h")
        for case, status, state, refund in (("resolution", "prevented", "lost", "failed"), ("block", "prevented", "won", "succeeded"),
                                            ("inquiry", "warning_needs_response", "open", "succeeded"),
                                            ("chargeback", "needs_response", "open", "failed")):
            self.stripe.do("dispute", self.paid(case), status=status, case=case)
            self.until([(1250, state)], self.update, case)
            self.assertEqual(self.refund(case, 1250, case), refund)
        self.stripe.do("dispute", self.paid("reinstated"), status="lost", later=[{"amount": 250}])
        self.until([(1000, "lost")], self.update, "reinstated")

    def test_restored_journal(self) -> None:
        """with an old copy of its journal, the service finds its checkouts, refunds and disputes again"""
        self.check_recovery(has_copy=True)

    def test_lost_journal(self) -> None:
        """with an empty journal, the service finds its checkouts, refunds and disputes again"""
        self.check_recovery(has_copy=False)

    def test_throttled_recovery(self) -> None:
        """the search for lost checkouts resumes after a refused page, and no key gets a second checkout"""
        self.stripe.start_service("--poll", "1h")
        oldest, *_ = [self.charge(key) for key in "abcde"]
        self.stripe.service.kill()
        shutil.rmtree(self.stripe.service.data)
        self.stripe.do("forget keys")
        self.stripe.do("faults", faults=[{"route": "GET /v1/checkout/sessions", "kind": "every second 429"}])
        self.stripe.start_service("--poll", "50ms")
        self.until(oldest, self.charge, "a")
        state = self.stripe.do("state")
        self.assertEqual(len(state["sessions"]), 5)
        self.assertEqual(state["faults"][0]["hits"], 5, "three pages and two refusals")

    def check_recovery(self, has_copy: bool) -> None:
        data, copy = self.stripe.service.data, self.directory / "copy"
        self.stripe.start_service("--poll", "1h")
        self.charge("refunded")
        self.stripe.service.kill()
        shutil.copytree(data, copy)
        self.stripe.start_service("--poll", "1h")
        paid = {key: self.paid(key) for key in ("refunded", "disputed", "older", "foreign", "twice")}
        self.assertEqual(self.refund("refunded", 300), "succeeded")
        waiting, cancelled = self.charge("waiting"), self.charge("cancelled")
        self.stripe.service.kill()
        shutil.rmtree(data)
        if has_copy:
            copy.rename(data)
        for name, metadata in (("older", {"gavel_payment": "older"}), ("twice", {"gavel_payment": "waiting"}),
                               ("foreign", {"gavel_payment": "foreign", "gavel_journal": "other", "gavel_site": "https://other.example"})):
            self.stripe.do("edit session", paid[name], fields={"metadata": metadata})
        self.stripe.do("dispute", paid["disputed"], status="lost")
        self.stripe.do("pay", cancelled)
        self.stripe.do("forget keys")

        # These requests arrive before the service can search.
        self.stripe.do("account", revoked=True)
        self.stripe.start_service("--poll", "50ms")
        self.assertEqual([self.refund("refunded", 300), self.cancel("cancelled")], ["requested", "undone"])
        self.assertRegex(self.charge("waiting"), "^unavailable")
        self.stripe.do("account")
        self.until(waiting, self.charge, "waiting")
        self.paid("waiting")
        self.until([(300, "succeeded")], self.update, "refunded")
        self.assertEqual(self.refund("refunded", 300), "succeeded")
        self.assertEqual(self.stripe.movements("refunded"), [1250, -300])
        self.until([(1250, "lost")], self.update, "disputed")
        self.until([1250, -1250], self.stripe.movements, "cancelled")
        self.until("approved", self.charge, "older")
        self.until(["approved"], lambda: [state for key, state in self.stripe.service.journal().items() if key.startswith("found-")])
        self.assertNotIn("foreign", self.stripe.service.journal())
        self.assertEqual(len(self.stripe.do("state")["sessions"]), 7)

    def test_key_without_permission(self) -> None:
        """a key that may not open checkouts is reported after the buyer has given up, until a checkout opens"""
        def trouble() -> bytes:
            return b"".join(self.ask(ASK_PROVIDER, [], level=4)[1][4:5])  # An empty last field is omitted.

        self.stripe.start_service("--poll", "1h")
        self.stripe.do("faults", faults=[{"route": CREATE, "name": "a", "kind": "403"}])
        self.assertRegex(self.charge("a"), "^unavailable")
        self.until(True, lambda: b"permissions" in trouble())
        self.until("undone", self.cancel, "a")
        self.assertIn(b"cannot open a checkout", trouble())
        self.stripe.do("faults", faults=[])
        self.paid("b")
        self.until(b"", trouble)

    def test_wrong_setup(self) -> None:
        """a wrong key, a journal of another provider and missing options are reported without the secret"""
        def refusal(*options: str) -> tuple[int, str]:
            done = run_program([PROGRAM, "--data-dir", self.stripe.service.data, "--listen", "127.0.0.1", *options], COMMAND_LIMIT)
            return done.returncode, done.stderr

        key = self.directory / "stripe.key"
        key.write_text("sk_test_wrong")
        self.stripe.start_service()
        self.assertRegex(self.charge("a"), "^unavailable Stripe rejected the API key")
        self.stripe.service.kill()
        self.assertNotIn("sk_test_wrong", self.stripe.service.log.read_text())
        mock = ["--stripe-api", self.stripe.url]
        for code, message, options in ((1, "it has payments of Stripe in test mode", ["--provider", "simulator"]),
                                       (2, "require --provider stripe", [*mock, "--stripe-key", str(key)]),
                                       (2, "requires --stripe-key", [*mock, "--provider", "stripe"]),
                                       (2, "requires --site-url", [*mock, "--provider", "stripe", "--stripe-key", str(key)]),
                                       (2, "at least 30m", [*self.stripe.options, "--checkout-time", "5m"]),
                                       (2, "only the simulator", [*self.stripe.options, "--allow-faults"])):
            status, said = refusal(*options)
            self.assertIn(message, said)
            self.assertEqual(status, code)
        status, said = refusal("--provider", "stripe", *self.stripe.options[2:])
        self.assertEqual((status, "choose the provider stripe-test" in said, "sk_test_wrong" in said), (1, True, False))
        key.write_text("pk_test_public")
        status, said = refusal(*self.stripe.options)
        self.assertEqual((status, "starts with sk_" in said, "pk_test_public" in said), (1, True, False))
