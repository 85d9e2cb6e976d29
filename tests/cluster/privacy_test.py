"""Secrets are planted in a sale, and then searched for in all that a stranger or a rival can fetch."""

import json
import pathlib
import re
import socket
import subprocess
import sys

from cli import NOT_AUTHORISED, REJECTED, UsersTest
from harness import ROOT, no_faults
from patient_cluster import PATIENCE
from visitor import Visitor
from web_user import fetch

sys.path.insert(0, str(ROOT / "tests" / "released"))
import released  # noqa: E402

INTERNAL = 1
NO_RATE_LIMIT = ("--rate", "99999")
WINNER = "annabel"
MAXIMUM_BIDS = {"1": "26013.57", "2": "4321.09", "3": "975.31", "4": "6543.21", "5": "3141.59", "6": "5791.35"}
RESERVES = {"1": "1357.91", "2": "8642.97", "3": "7531.86", "4": "246.81", "5": "9876.54", "6": "2468.13"}
KINDS = {"4": "vickrey", "5": "sealed"}
COMMISSION, SELLER = "13.579", "zedekiah"
AMOUNTS = [*MAXIMUM_BIDS.values(), *RESERVES.values(), COMMISSION]
# An amount as people read it, or in minor units.
SECRETS = re.compile("|".join([WINNER, SELLER, *(rf"(?<![\w.]){amount.replace('.', '[.]?')}(?!\w)" for amount in AMOUNTS)]))


class Secrets(UsersTest):
    LANE = "patient"
    NODES = 3
    RECORDS = False

    def add_accounts(self) -> None:
        for who in (WINNER, "rival"):
            self.sign_up(who)
        self.require_accounts()

    def set_up_sale(self) -> None:
        """Lot 1 is sold, 2 and 5 miss their reserves, 3 is withdrawn, 4 goes at the second price, and 6 never opens."""
        self.typed("office", f"sale add winter Winter --commission {COMMISSION} --factor 0")
        for lot, reserve in RESERVES.items():
            if lot == "6":
                self.typed("office", "sale start winter --duration 1h")
            self.typed("office", f"lot add winter/{lot} --title Lamp --start 100 --reserve {reserve} --seller {SELLER} "
                                 f"--kind {KINDS.get(lot, 'english')}")
        for who in (WINNER, "rival"):
            self.typed(who, f"sale register winter --accept --as {who}")

    def bid(self) -> str:
        """Returns the file of the rival's last receipt for lot 1."""
        for lot, amount in (("1", 2000), ("2", 200), ("3", 200), ("4", 500), ("5", 200), ("6", "--max 200")):
            self.typed("rival", f"bid winter/{lot} {amount} --as rival")
        for lot, amount in MAXIMUM_BIDS.items():
            self.typed(WINNER, f"bid winter/{lot} {'' if lot in KINDS else '--max'} {amount} --as {WINNER}")
        self.typed(WINNER, f"room say winter 'What a lamp' --as {WINNER}")
        return json.loads(self.run_as("rival", "-o json bid winter/1 --max 2700 --as rival", None).stdout)["receipt"]

    def close(self) -> None:
        for line in ("lot withdraw winter/3 --reason 'not genuine'", "sale end winter --reason 'it is late'",
                     "lot offer winter/2 --duration 1h --reason 'below the reserve'", "sale bill winter"):
            self.typed("office", line)

    def by_cli(self, who: str, program: pathlib.Path | None = None) -> str:
        lines = ["sale show winter", "sale list", "sale audit winter", "sale mine", "room show winter", "watch winter",
                 "sale invoices winter",
                 "sale bidders winter", "sale notices winter", f"lot receipt get winter/1 --bidder {WINNER}",
                 *(f"sale export winter {book}" for book in ("catalogue", "results", "bids", "invoices", "settlements")),
                 *(f"{verb} winter/{lot}" for lot in RESERVES for verb in ("lot show", "auction history", "sale audit", "lot bids"))]
        if program:
            lines = [released.old_spelling(line) for line in lines]
        answers = [self.run_as(who, f"-o json {line}", None, program=program or "") for line in lines]
        self.assertEqual([done.args for done in answers if done.returncode == INTERNAL or "failed verification" in done.stderr], [])
        # A refusal repeats the name that its command gave.
        return "\n".join(done.stdout + done.stderr.replace(WINNER, "") for done in answers)

    def by_http(self, url: str, headers: dict[str, str]) -> str:
        """Every GET route of a sale that the server's OpenAPI document lists."""
        def get(path: str) -> str:
            status, _, body = fetch(url + path, PATIENCE, headers=headers)
            return body.decode() if status == 200 else body.decode().replace(WINNER, "")
        routes = [path for path, methods in json.loads(get("/api/openapi.json"))["paths"].items()
                  if "get" in methods and path.startswith("/api/sales")]
        paths = {route.replace("{sale}", "winter").replace("{lot}", lot).replace("{hash}", "00") for route in routes for lot in RESERVES}
        self.assertGreater(len(paths), 20)
        return "\n".join(get(path + query) for path in sorted(paths) for query in ("", f"?bidder={WINNER}"))

    def assert_no_secret(self, where: str, text: str, shows: str) -> None:
        self.assertRegex(text, shows, f"{where} shows what is public")
        self.assertEqual([text[max(found.start() - 80, 0):found.end()] for found in SECRETS.finditer(text)], [], where)

    def test_with_accounts(self) -> None:
        """no planted secret is in anything that a stranger or a rival can fetch, before or after the close"""
        self.add_accounts()
        self.set_up_sale()
        url = self.start_web(*NO_RATE_LIMIT)
        rival = Visitor(url, "rival")
        events = rival.watch("sales/winter")
        self.addCleanup(events.close)
        watcher = subprocess.Popen(self.command("-o jsonl watch winter -f"), stdout=subprocess.PIPE, text=True,
                                   env=self.environment("stranger"))
        self.addCleanup(watcher.wait)
        self.addCleanup(watcher.kill)
        watched = watcher.stdout.readline()
        receipt = self.bid()
        for step in (lambda: None, self.close):
            step()
            for who, headers in (("stranger", {}), ("rival", rival.headers)):
                self.assert_no_secret(f"the CLI of the {who}", self.by_cli(who), "2900.00 EUR")
                self.assert_no_secret(f"HTTP for the {who}", self.by_http(url, headers), '"who":"Paddle 1"')
        self.assert_no_secret("the CLI's events", watched + watcher.communicate(timeout=PATIENCE)[0], '"state":"sold"')
        received = b""
        events.settimeout(20)
        while b'"offered_to":1' not in received:
            piece = events.recv(1 << 16, socket.MSG_NOSIGNAL)
            self.assertTrue(piece, "the web server has closed the WebSocket")
            received += piece
        self.assert_no_secret("the WebSocket", received.decode(errors="replace"), "290000")

        history = json.loads(self.typed("stranger", "-o json auction history winter/1"))
        self.assertEqual([(row["amount"], row["maximum"], row["outbid"]) for row in history],
                         [("2000.00 EUR", None, False), ("2200.00 EUR", None, False), ("2900.00 EUR", None, True)])
        own = self.typed(WINNER, "-o json sale mine")
        self.assertEqual([amount for amount in MAXIMUM_BIDS.values() if amount not in own], [MAXIMUM_BIDS["3"]], "but for a void bid")
        self.assertIn(COMMISSION, self.typed("office", "sale show winter"))
        self.assertIn("--receipt", self.typed("rival", "sale audit winter/1", NOT_AUTHORISED))
        self.assertIn("receipt matches", self.typed("rival", f"sale audit winter/1 --receipt {receipt}"))

        signer = rival.get("sales/winter")["sale"]["signer"]
        self.typed("auditor", f"lot receipt verify {receipt} --signer {signer}")
        self.typed("rival", "sale audit winter --export stolen.audit", NOT_AUTHORISED)
        self.typed("office", "sale audit winter --export winter.audit")
        self.assertRegex(self.typed("auditor", "sale audit winter --file winter.audit"), r"verified 6 of 6 lots\n.*produce a winner: 6\n")
        self.assertIn("They include the receipt's bid",
                      self.typed("auditor", f"sale audit winter/1 --file winter.audit --receipt {receipt}"))
        self.assertIn("Staff withdrew the lot", self.typed("auditor", "sale audit winter/3 --file winter.audit"))
        audit = (self.directory / "winter.audit").read_bytes()
        self.assertNotRegex(audit, f"{WINNER}|{SELLER}".encode())
        (self.directory / "forged.audit").write_bytes(audit.replace((2601357).to_bytes(4, "big"), (2601358).to_bytes(4, "big")))
        self.assertIn("failed verification", self.typed("auditor", "sale audit winter --file forged.audit", INTERNAL))
        (self.directory / "short.audit").write_bytes(audit[:-9])
        self.assertIn("is corrupt", self.typed("auditor", "sale audit winter --file short.audit", INTERNAL))

        self.typed("office", "sale set winter --disclosure full", REJECTED)
        self.typed("office", "sale set winter --disclosure full --reason 'a public tender'")
        self.assertIn(MAXIMUM_BIDS["1"], self.typed("stranger", "sale audit winter/1"))

    @no_faults
    def test_without_accounts(self) -> None:
        """where accounts are not required, the CLI counts as the house and a web server does not"""
        self.set_up_sale()
        self.bid()
        self.close()
        self.assert_no_secret("HTTP", self.by_http(self.start_web(*NO_RATE_LIMIT), {}), "290000")
        self.assertIn(MAXIMUM_BIDS["1"], self.typed("anyone", "sale audit winter/1"))

    @no_faults
    def test_names_in_chat(self) -> None:
        """in a sale's chat, people appear by paddle, by alias or as guests, and staff can mute a paddle"""
        self.add_accounts()
        self.typed("office", "sale add winter Winter")
        self.typed(WINNER, "room say winter 'before I register'")
        self.typed(WINNER, "sale register winter --accept")
        self.typed(WINNER, "room say winter 'with a paddle'")
        self.typed("rival", "account alias magpie")
        self.typed("rival", "room say winter 'under an alias'")
        self.typed("rival", "account alias 'paddle 1'")
        self.typed("rival", "room say winter 'as another bidder'")
        self.typed("office", "sale register winter --bidder 'Jane Doe'")
        self.typed("rival", "account alias 'Jane Doe'")
        self.typed("rival", "room say winter 'as a bidder on the floor'")
        winner = Visitor(self.start_web(*NO_RATE_LIMIT), WINNER)
        winner.command("sales/winter", "room/enter")
        lines = winner.get("sales/winter")["lines"].values()
        speakers = {line["text"]: re.sub(r"Guest \w{6}", "Guest", line["who"]) for line in lines}
        self.assertEqual(speakers, {"before I register": "Guest", "with a paddle": "Paddle 1", "under an alias": "magpie",
                                    "as another bidder": "Guest", "as a bidder on the floor": "Guest"})
        self.typed("office", "room mute winter 'Paddle 1'")
        self.assertEqual(winner.command("sales/winter", "room/say", text="again")["verdict"], "muted")

    @no_faults
    def test_released_client(self) -> None:
        """the client of 1.1.0 shows and bids, finds no secret, and never reports tampering"""
        old = released.programs(self.directory / "released", released.FORMAT_3) / "gavel"
        self.add_accounts()
        self.set_up_sale()
        self.bid()
        self.assertIn("outbid", self.typed("rival", "bid winter/1 3500", program=old))
        self.close()
        self.assert_no_secret("the released CLI", self.by_cli("rival", old), "3700.00 EUR")
        self.assertIn("the hash chain is intact", self.typed("office", "audit winter/1", program=old))
        self.typed("office", "lot sell winter/5 --paddle 2 --price 10000 --reason Sheet --despite unusual_amount")
        self.assertIn("Upgrade gavel", self.run_as("office", "audit winter/5", None, program=old).stderr)
