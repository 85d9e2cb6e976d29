"""Starts the mock of Stripe (tests/web/stripe_mock.js), and a payment service that uses it."""

import json
import pathlib
import subprocess
import unittest
import urllib.parse
import urllib.request
from typing import Any

from local_cluster import ROOT
from patient_cluster import PATIENCE, PatientPayment

KEY, SECRET = "sk_test_mock", "whsec_mock"
CREATE, READ, EXPIRE = "POST /v1/checkout/sessions", "GET /v1/checkout/sessions/ID", "POST /v1/checkout/sessions/ID/expire"
REFUND = "POST /v1/refunds"
WITHOUT_PROXY = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Stripe:
    def __init__(self, test: unittest.TestCase, directory: pathlib.Path, *options: str) -> None:
        mock = subprocess.Popen(["node", ROOT / "tests/web/stripe_mock.js", KEY, SECRET],
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        test.addCleanup(mock.communicate)
        assert mock.stdout
        self.url = mock.stdout.readline().strip()
        test.assertRegex(self.url, r"^http://127\.0\.0\.1:\d+$", "the mock did not start; run: npm ci --prefix tests/web")
        (directory / "stripe.key").write_text(KEY + "\n")
        (directory / "webhook.secret").write_text(f"whsec_former\r\n{SECRET}\r\n")
        self.options = ["--provider", "stripe-test", "--stripe-api", self.url, "--stripe-key", str(directory / "stripe.key"),
                        "--http", "127.0.0.1", "--site-url", "https://auctions.example/",
                        "--stripe-webhook-secret", str(directory / "webhook.secret"), *options]
        self.service = PatientPayment(directory)
        test.addCleanup(self.service.kill)
        self.address = self.service.address
        self.webhook = ""

    def start_service(self, *options: str, webhooks: bool = True) -> None:
        """Kills the service first if it is running."""
        self.service.restart(*self.options, *options)
        self.webhook = json.loads((self.service.data / "payment.json").read_text())["http"] + "/stripe/webhook"
        self.do("webhook", **({"url": self.webhook} if webhooks else {}))

    def do(self, action: str, checkout: str = "", **arguments: Any) -> Any:
        body = json.dumps({"checkout": checkout, **arguments}).encode()
        with WITHOUT_PROXY.open(f"{self.url}/mock/{urllib.parse.quote(action)}", body, timeout=PATIENCE) as response:
            return json.load(response).get("result")

    def break_requests(self, *faults: tuple[str, str, str]) -> None:
        """Each fault has a route, the description of a payment, and what happens. They replace all earlier ones."""
        self.do("faults", faults=[{"route": route, "name": name, "kind": kind} for route, name, kind in faults])

    def has_hit_all_faults(self) -> bool:
        return all(fault["hits"] for fault in self.do("state")["faults"])

    def movements(self, name: str) -> list[int]:
        """What was charged and refunded for the payment with this description."""
        state = self.do("state")
        intents = {one["id"]: one["amount"] for one in state["intents"]
                   if state["names"][one["id"]] == name and one["status"] == "succeeded"}
        refunds = [-one["amount"] for one in state["refunds"] if one["payment_intent"] in intents and one["status"] != "failed"]
        return [*intents.values(), *refunds]
