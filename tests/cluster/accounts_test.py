"""A house with a key that requires accounts, as its people type it; and where their secrets end up."""

import pathlib
import re
import sqlite3
import subprocess
from contextlib import closing

import keys_test
from cli import USAGE, REJECTED, NOT_FOUND, NOT_AUTHORISED
from harness import no_faults
from live_files import contents_under
from patient_cluster import PATIENCE
from processes import wait_until
from zmtp import unpack

PASSWORD, NEXT_PASSWORD = "planted-horse-battery", "planted-staple-again"


class Accounts(keys_test.KeyedClusterTest):
    LANE = "patient"

    def setUp(self) -> None:
        super().setUp()
        self.printed = ""
        self.require_accounts("--bidders approved --limit 100")
        self.typed("office", "account add sue --role seller")
        self.typed("ann", "account create ann")
        for who in ("sue", "ann"):
            self.typed(who, f"login {who}")

    def run_as(self, who: str, line: str, code: int | None = 0, stdin: str = PASSWORD) -> subprocess.CompletedProcess[str]:
        done = super().run_as(who, line, code, stdin + "\n")
        self.printed += done.stdout + done.stderr
        return done

    @no_faults
    def test_sale(self) -> None:
        """in a sale bidders act and look for themselves alone, and neither the house nor a recording has a sealed amount"""
        self.typed("sue", "sale add winter Winter", NOT_AUTHORISED)
        for line in ("sale add winter Winter", "lot add winter/1 --title Lamp --start 200000 --kind vickrey --seller Sue",
                     "lot add winter/2 --title Vase --start 200000", "sale start winter --duration 1h"):
            self.typed("office", line)
        self.typed("ann", "sale register winter --accept", NOT_AUTHORISED)
        self.typed("office", "account set ann --role bidder --limit 900000")
        for who in ("ann", "sue"):
            self.typed(who, "sale register winter --accept")
        self.assertIn("own item", self.typed("sue", "bid winter/1 200000", REJECTED))
        receipt = self.data("ann", "bid winter/1 876543.21")["receipt"]
        self.assertIn("bidding limit of 900000.00", self.typed("ann", "bid winter/2 200000", REJECTED))
        for line in ("bid winter/2 200000 --bidder ann", "lot bids winter/1", "sale bidders winter", "sale export winter catalogue",
                     "sale notices winter", "sale invoices winter --bidder ann", "lot receipt get winter/1 --bidder ann",
                     "sale clerk winter",
                     "lot void winter/1 1 --reason x", "sale register winter --bidder sue --limit 5000", "sale bill winter"):
            self.typed("sue", line, NOT_AUTHORISED)
        self.assertIn("has no account", self.typed("office", "sale register winter --bidder dora --limit 300000"))
        self.typed("office", "bid winter/2 --max 250000 --bidder dora")
        self.typed("office", "account add dora --role bidder")
        self.typed("dora", "login dora")
        self.assertEqual(self.data("dora", "sale mine")["lots"], [])
        self.typed("dora", "bid winter/2 --max 260000", REJECTED)
        self.typed("office", "sale register winter --bidder dora --link")
        self.typed("dora", "bid winter/2 --max 260000")
        self.typed("eve", "sale mine --as ann", NOT_AUTHORISED)
        self.typed("office", "lot receipt get winter/1 --bidder ann", NOT_FOUND)
        for line in ("lot bids winter/1", "sale export winter bids", "sale bidders winter", "sale audit winter/1", "sale mine --as ann"):
            self.assertNotIn("876543", self.typed("office", "-o json " + line))
        self.assertNotIn("Sue", self.typed("eve", "-o json sale show winter"))
        self.assertIn("876543.21", self.typed("ann", "sale mine"))
        self.assertIn("certifies it", self.typed("eve", f"lot receipt verify {receipt}"))
        self.assertEqual(self.with_key("other.pub").run("lot", "receipt", "verify", receipt)[0], REJECTED)
        if self.recorder:
            self.assertEqual(self.recorder.end(), "")
            recording, self.recorder = self.recorder.file.read_bytes(), None
            self.assertIn(b"Lamp", recording)
            self.assertNotIn(b"\xce" + (87654321).to_bytes(4, "big"), recording)
        self.typed("office", "lot end winter/1 --reason late")
        self.assertNotIn("876543.21", self.typed("eve", "sale audit winter/1", NOT_AUTHORISED))
        self.assertIn("876543.21", self.typed("office", "sale audit winter/1"))

    def test_roles(self) -> None:
        """where accounts are required each does what the role allows, under the own name, through a node's death"""
        self.assertIn("gavel login", self.typed("eve", "auction item add vase --start 20", NOT_AUTHORISED))
        self.assertEqual(self.data("sue", "auction item add lamp --start 20 --id lamp")["seller"], "sue")
        self.typed("ann", "auction start lamp --duration 5m", NOT_AUTHORISED)
        self.typed("sue", "auction start lamp --duration 5m")
        for line in ("bid lamp 25 --as ann", "auction like lamp", "room say lamp hello", "cluster settings --accounts free",
                     "account list"):
            self.typed("eve", line, NOT_AUTHORISED)
        self.typed("eve", "watch lamp")
        self.typed("eve", "health --wait 20s")
        self.assertIn("ann has the role guest", self.typed("ann", "bid lamp 25", NOT_AUTHORISED))
        self.typed("ann", "account set ann --role house", NOT_AUTHORISED)
        self.typed("office", "account set anne --role bidder", NOT_FOUND)
        self.typed("office", "account set ann --limit 0", USAGE)
        self.typed("office", "account set ann --role bidder")
        self.assertEqual(self.data("ann", "bid lamp 25 --as ben")["leader"], "ann")
        self.assertIn("limit of ann is 100.00 EUR", self.typed("ann", "bid lamp 101", NOT_AUTHORISED))
        self.assertIn("own item", self.typed("sue", "bid lamp 30 --as ben", REJECTED))
        self.assertIn("looks like 'ann'", self.typed("eve", "account create \u0430nn", REJECTED))
        self.typed("ann", "room rules lobby --pace 1h", NOT_AUTHORISED)
        self.typed("office", "room rules lobby --pace 2s")
        for line in ("cluster drain n1", "cluster remove n1", "cluster log-level n1 debug", "cluster clients",
                     "cluster verify shop/customers",
                     f"cluster backup --to {self.path('stolen.gavel')}"):
            self.assertIn("operator key", self.typed("office", line, NOT_AUTHORISED))

        self.kill(self.leader("lamp"))
        self.typed("office", "account set ann --limit 500")
        self.assertEqual(self.data("ann", "account whoami")["account"]["limit_minor"], 50000)
        self.typed("ann", "bid lamp 101")
        self.typed("ann", "logout")
        self.typed("ann", "bid lamp 110", NOT_AUTHORISED)
        shell = self.typed("ann", "shell", NOT_AUTHORISED,
                           stdin=f"login ann\n{PASSWORD}\nroom chat lobby\nbid lamp 120\nlogout\nbid lamp 130")
        self.assertIn("accepted: 120.00 EUR", shell)
        self.typed("ann", "shell", stdin=f"login ann\n{PASSWORD}\nbid lamp 140\naccount alias crow\nbid lamp 150")
        own, aliased = self.data("eve", "auction history lamp")[-2:]
        self.assertEqual((own["bidder"], aliased["bidder"]), ("ann", "crow"))
        self.assertNotEqual(own["session"], aliased["session"])

    @no_faults
    def test_alias(self) -> None:
        """who wins under an alias gets the order, and only the house can tell who it is"""
        self.typed("office", "account set ann --role bidder")
        self.typed("ann", "account alias magpie")
        self.typed("ann", "shop purchases")
        self.typed("office", "auction item add lamp --start 20 --id lamp --seller S-ue")
        self.typed("sue", "auction start lamp --duration 7s")
        self.assertEqual(self.data("ann", "bid lamp 25")["bidder"], "magpie")
        watched = self.typed("eve", "watch lamp -f")
        self.assertIn("magpie", watched)
        self.assertNotRegex(watched, r"\bann\b")
        self.assertEqual([row["aliases"] for row in self.data("office", "account list --role bidder")], [["magpie"]])
        wait_until("ann has an order", lambda: "lamp" in self.typed("ann", "shop purchases"), PATIENCE)
        self.assertIn("ann", self.typed("sue", "shop sales"))

    def test_secrets(self) -> None:
        """passwords, tokens and keys are in no log, recording, listing, event or error"""
        self.typed("ops", "cluster log-level all trace")
        self.typed("office", "account set ann --role bidder")
        self.typed("ann", "account password", stdin=f"{PASSWORD}\n{NEXT_PASSWORD}")
        self.typed("eve", "login ann", NOT_AUTHORISED)
        self.typed("ops", "account reset sue", stdin=NEXT_PASSWORD)
        self.assertIn("your login has expired", self.typed("sue", "account whoami"))
        self.typed("sue", "login sue", stdin=NEXT_PASSWORD)
        for line in ("auction item add lamp --start 20 --id lamp", "auction start lamp --duration 5m",
                     "shop add vase --category vases --price 5"):
            self.typed("sue", line)
        for line in ("bid lamp 25 -v", "room open @friends", "room say lamp hello", "shop cart add 1", "watch lamp", "cluster report",
                     "room show lamp"):
            self.typed("ann", line)
        self.cluster.add_node(self.options_of(4))  # which is sent all that there is
        self.cluster.wait_joined()
        for line in ("cluster clients", "status -o json", "account list -o json", f"cluster backup --to {self.path('house.gavel')}"):
            self.typed("ops", line)
        self.assertEqual(self.recorder.end(), "")
        recording, self.recorder = self.recorder.file, None
        self.assertIn(b"@friends", recording.read_bytes())

        nowhere = [PASSWORD.encode(), NEXT_PASSWORD.encode()]
        for file in self.path("users").glob("*/gavel/*"):
            if file.name.startswith("session-"):
                nowhere.append(unpack(file.read_bytes())[1][1][0])
            elif file.name == "key-pair":
                nowhere.append(file.read_bytes())
        for name in ("house.key", "ops.key"):
            nowhere += set(re.findall(rb"\S{40,}", self.path(name).read_bytes())) - set(self.path("house.pub").read_bytes().split())
        kept = [b"$argon2id$", *self.keys_of_sessions()]
        self.assertGreaterEqual(len(nowhere), 10)
        self.assertGreaterEqual(len(kept), 4)

        self.path("printed").write_text(self.printed)
        for file, content in contents_under(self.directory).items():
            if file.suffix == ".key" or self.path("users") in file.parents:
                continue
            is_data = file.parent != self.directory or file.suffix == ".gavel"
            self.assert_without(file, content, nowhere if is_data else nowhere + kept)

    def keys_of_sessions(self) -> list[bytes]:
        for file in self.cluster.nodes[0].data.glob("group-*.db"):
            with closing(sqlite3.connect(f"file:{file}?mode=ro", uri=True)) as database:
                if database.execute("SELECT 1 FROM sqlite_schema WHERE name = 'sessions'").fetchone():
                    return [row[0] for row in database.execute("SELECT session FROM sessions")]
        return []

    def assert_without(self, file: pathlib.Path, content: bytes, secrets: list[bytes]) -> None:
        content = content.rstrip(b"\0")
        self.assertEqual([secret for secret in secrets if secret in content or secret.hex().encode() in content], [], file)
