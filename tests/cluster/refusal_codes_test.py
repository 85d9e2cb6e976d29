"""Refusal codes on real processes: in the CLI, over HTTP, and hidden from released clients."""

import json
import pathlib

from cli import NOT_AUTHORISED, NOT_FOUND, REJECTED, CliTest
from upgrade_test import released
from visitor import Visitor


# Who runs which command, with its exit code, its error code and a part of its message. Version 1.1.0 has them all.
REFUSALS = [
    ("office", "sale paid gala-0001 9999 --by cash", REJECTED, "payment_exceeds_balance", "exceeds the balance"),
    ("office", "sale resume gala --reason test", REJECTED, "sale_not_paused", "not paused"),
    ("office", "lot resume gala/2 --reason test", REJECTED, "lot_not_paused", "not paused"),
    ("ann", "bid gala/2 --max 200", REJECTED, "maximum_not_raised", "only be raised"),
    ("ann", "bid gala/3 --max 200", REJECTED, "maximum_not_allowed", "Bid the exact amount"),
    ("ann", "bid gala/1 200", REJECTED, "closed", "closed"),
    ("ann", "auction history gala/9", NOT_FOUND, "unknown_lot", "no lot"),
    ("ann", "sale pause gala --reason test", NOT_AUTHORISED, "staff_required", "admin"),
    ("ann", "sale pay gala-0001", NOT_AUTHORISED, "no_payment_service", "no payment service"),
    ("ann", "account create ann", REJECTED, "name_taken", "ann"),
]


class RefusalCodes(CliTest):
    NODES = 1
    LANE = "patient"

    def errors_of(self, who: str, line: str, code: int = 0, program: pathlib.Path | str = "") -> str:
        return self.run_as(who, "-o json " + line, code, program=program).stderr

    def bill_a_sale(self) -> None:
        """Ann owes 100 EUR for lot 1, and has a maximum bid on lot 2."""
        for name, role in (("office", "house"), ("ann", "bidder")):
            self.errors_of("office", f"account add {name} --role {role}")
            self.errors_of(name, f"login {name}")
        for line in ("cluster settings --accounts required", "sale add gala Gala", "lot add gala/1 --title Basket --start 100",
                     "lot add gala/2 --title Vase --start 100", "lot add gala/3 --title Letter --start 100 --kind sealed",
                     "sale start gala --duration 1h"):
            self.errors_of("office", line)
        for line in ("sale register gala --accept", "bid gala/1 100", "bid gala/2 --max 300"):
            self.errors_of("ann", line)
        for line in ("lot end gala/1 --reason over", "sale bill gala"):
            self.errors_of("office", line)

    def test_codes(self) -> None:
        """the CLI and HTTP show the code of a refusal, and the clients of 1.0.0 and 1.1.0 still read it"""
        self.bill_a_sale()
        for who, line, exit_code, code, _ in REFUSALS:
            self.assertEqual(json.loads(self.errors_of(who, line, exit_code).splitlines()[-1]), {"code": code, "exit": exit_code}, line)

        address = self.start_web()
        office, ann = Visitor(address, "office"), Visitor(address, "ann")
        for fields, code in (({"amount": 999900}, "payment_exceeds_balance"), ({"refund": True}, "not_overpaid")):
            reply = office.command("ledger", "payments", document="gala-0001", **fields)
            self.assertEqual((reply["verdict"], reply["code"]), ("refused", code))
        reply = ann.command("sales/gala", "lots/2/bids", amount={"minor": 20000, "currency": "EUR"}, maximum=True)
        self.assertEqual((reply["verdict"], reply["code"]), ("too_low", "maximum_not_raised"))
        reply = ann.command("sales/gala", "lots/3/bids", amount={"minor": 20000, "currency": "EUR"}, maximum=True)
        self.assertEqual((reply["verdict"], reply["code"]), ("refused", "maximum_not_allowed"))

        program = released.programs(self.directory / "released", released.FORMAT_3) / "gavel"
        for who, line, exit_code, _, words in REFUSALS:
            self.assertIn(words, self.errors_of(who, released.old_spelling(line), exit_code, program), line)
