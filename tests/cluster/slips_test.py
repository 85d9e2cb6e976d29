"""A slip of the hand costs nothing: prompts at a terminal, the logged-in name, and advice for the wrong kind of thing."""

import json
import shlex
import subprocess
import sys
import time
from typing import Any

from harness import ROOT, ClusterTest
from processes import plain_environment

sys.path.insert(0, str(ROOT / "tests" / "terminal"))
from terminal import Terminal  # noqa: E402

REJECTED, NOT_FOUND = 3, 4
PASSWORD = "a good password\n"
LOOK = 0.6  # seconds; longer than the reaction time that the clerk's desk allows for


class Slips(ClusterTest):
    LANE = "patient"
    NODES = 1
    RECORDS = False

    def command(self, line: str) -> list[str]:
        return self.client.command("--timeout", 20, *shlex.split(line))

    def script(self, line: str, code: int = 0, stdin: str = "") -> str:
        done = subprocess.run(self.command(line), input=stdin, capture_output=True, text=True, timeout=90, check=False,
                              env={**plain_environment(), "XDG_STATE_HOME": str(self.directory / "state")})
        self.assertEqual(done.returncode, code, f"{line}: {done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def data(self, line: str) -> Any:
        return json.JSONDecoder().raw_decode(self.script("-o json " + line))[0]

    def terminal(self, line: str) -> Terminal:
        return Terminal(self.command(line), XDG_STATE_HOME=str(self.directory / "state"), NO_COLOR="1")

    def answer(self, line: str, question: str, answer: str) -> None:
        terminal = self.terminal(line)
        terminal.wait_for(question)
        terminal.wait_for("[y/N] ")
        terminal.type(answer + "\n")
        self.assertEqual(terminal.wait_for_end(), 0 if answer == "y" else REJECTED, line)

    def unprompted(self, line: str) -> None:
        self.assertEqual(self.terminal(line).wait_for_end(), 0, line)

    def auction(self) -> None:
        self.script("auction item add Lamp --start 26 --id lot-7 --seller sue")
        self.script("auction start lot-7 --duration 10m")

    def sale(self, start: str) -> None:
        self.script("sale add winter Winter --steps 20")
        self.script("lot add winter/1 --title Lamp --start 200 --buy-now 500 --seller sue")
        self.script("sale register winter --accept --as ann")
        self.script("sale start winter " + start)

    def log_in(self, name: str) -> None:
        self.script(f"account create {name}", stdin=PASSWORD)
        self.script(f"login {name}", stdin=PASSWORD)

    def test_load(self) -> None:
        """a load generator prompts at a terminal, under either spelling, and runs as before in a script"""
        self.auction()
        for line in ("bidders lot-7", "load bids lot-7", "talkers lobby", "load likes lot-7"):
            self.answer(line, "This is a load generator", "")
        self.assertEqual((self.data("auction history lot-7"), self.data("auction likes lot-7")["total"]), ([], 0))
        self.answer("load bids lot-7 --duration 200ms", "gavel sale bidders", "y")
        self.unprompted("load bids lot-7 --duration 200ms --yes")
        self.assertIn("bidder-1", self.script("bidders lot-7 --for 2s"))

    def test_renumbered(self) -> None:
        """a result is not recorded for a lot that took over its number during the prompt"""
        for line in ("sale add winter Winter --draft", "person add --name Bo --sale winter --paddle 4",
                     "lot add winter/1 --title Lamp --start 10", "lot add winter/2 --title Rug --start 10"):
            self.script(line)
        sheet = self.directory / "results.csv"
        sheet.write_text("Lot,Price,Paddle\n1,20,4\n")
        for line in ("lot sell winter/1 --paddle 4 --price 20", f"sale import-results winter {shlex.quote(str(sheet))}"):
            with self.subTest(line):
                terminal = self.terminal(line + " --reason paper")
                terminal.wait_for("[y/N] ")
                for old, new in ("13", "21", "32"):
                    self.script(f"lot renumber winter/{old} {new}")
                terminal.type("y\n")
                self.assertEqual(terminal.wait_for_end(), REJECTED)
                self.assertEqual([lot["state"] for lot in self.data("lot list winter")], ["planned", "planned"])

    def test_bids(self) -> None:
        """a bid far above the price, a maximum bid that buys the lot, and the end of a sale need a yes at a terminal"""
        self.auction()
        self.answer("bid lot-7 2600000 --as ann", "far above the minimum bid of 26.00 EUR", "n")
        self.unprompted("bid lot-7 260 --as ann")
        self.answer("bid lot-7 3000 --as bob", "bid 3000.00 EUR anyway?", "y")
        self.unprompted("bid lot-7 40000 --as ann --yes")
        self.script("bid lot-7 2600000 --as bob")
        self.sale("--duration 10m")
        self.answer("sale start winter --duration 2", "it means 2 seconds", "n")
        for line in ("sale end winter --reason x", "lot end winter/1 --reason x", "lot withdraw winter/1 --reason x"):
            self.answer(line, "winter", "n")
        self.answer("bid winter/1 --max 500 --as ann", "buy winter/1 for 500.00 EUR now?", "n")
        self.answer("bid winter/1 550 --as ann", "buy winter/1 for 500.00 EUR now?", "n")
        self.unprompted("bid winter/1 --max 480 --as ann")
        self.assertEqual([lot["state"] for lot in self.data("lot list winter")], ["open"])
        self.answer("bid winter/1 --max 600 --as ann", "buy winter/1 for 500.00 EUR now?", "y")
        self.assertEqual([lot["state"] for lot in self.data("lot list winter")], ["sold"])
        self.assertEqual(self.data("lot history winter/1"), self.data("history winter/1"))

    def test_shop(self) -> None:
        """a buyer sees the order and its total before a purchase, and a seller confirms a price that lost a digit"""
        self.log_in("sue")
        self.script("shop add Lamp --category Lamps --price 25 --units 3")
        self.script("shop add Vase --category Vases --price 10")
        self.answer("shop price 1 2.50", "from 25.00 EUR to 2.50 EUR?", "n")
        self.log_in("ann")
        self.assertIn("added 2 units of item 1 (Lamp) at 25.00 EUR each", self.script("shop cart add 1 2"))
        self.answer("buyer purchase 1 2", "1 unit of item 2 (Vase) at 10.00 EUR\r\npay 60.00 EUR as ann?", "n")
        self.answer("shop buy", "pay 50.00 EUR as ann?", "n")
        self.assertEqual((self.data("shop purchases"), self.data("shop show 1")["units"]), ([], 3))
        agreed = self.terminal("shop buy")
        agreed.wait_for("[y/N] ")
        agreed.type("y\n")
        agreed.wait_for("purchase 1")  # and it waits there, because this cluster has no payment service
        agreed.type("\x03")
        agreed.wait_for_end()

    def test_clerk(self) -> None:
        """a key at the clerk's desk never records an amount that has only just appeared"""
        self.sale("--live")
        clerk = self.terminal("sale clerk winter")
        clerk.wait_for("no lot is open")
        # Each second key is typed before the result of the first is on the screen.
        clerk.type("nf")
        clerk.wait_for("nothing was recorded")
        time.sleep(LOOK)
        clerk.type("ff")
        clerk.wait_for("high bid 200.00 EUR from the floor")
        clerk.wait_for("nothing was recorded")
        time.sleep(LOOK)
        # The keys follow the online bid faster than a person could read its price.
        online = self.terminal("bid winter/1 220 --as ann")
        clerk.wait_for("asking 240.00")
        clerk.type("fh")
        clerk.wait_for("nothing was recorded")
        self.assertEqual(online.wait_for_end(), 0)
        self.assertEqual([(lot["state"], lot["price"]) for lot in self.data("lot list winter")], [("open", "220.00 EUR")])
        time.sleep(LOOK)
        clerk.type("300af1h")
        clerk.wait_for("sold to paddle 1 for 300.00")
        clerk.type("q")
        self.assertEqual(clerk.wait_for_end(), 0)

    def test_login(self) -> None:
        """after a login, commands act as that account unless --as names another, also in the shell"""
        self.auction()
        self.script("account create bob", stdin=PASSWORD)
        self.log_in("ann")
        self.script("bid lot-7 30")
        self.script("bid lot-7 31 --as eve")
        self.script("shell", stdin=f"login bob\n{PASSWORD}bid lot-7 32\nsay lobby it's me, and it's 5\" tall\n")
        self.assertEqual([bid["bidder"] for bid in self.data("auction history lot-7")], ["ann", "eve", "bob"])
        self.assertRegex(self.script("room chat lobby --as eve"), "bob.* it's me, and it's 5\" tall")

    def test_kinds(self) -> None:
        """a command that is given a sale for an auction, or the reverse, names the right command"""
        self.auction()
        self.sale("--duration 10m")
        for line, right in (("start winter", "sale start winter"), ("view lot-7", "watch lot-7 -f"), ("bid winter 30", "bid winter/LOT"),
                            ("auction join winter", "sale register winter"), ("sale show lot-7", "auction show lot-7"),
                            ("start winter/1", "sale start winter"), ("history winter", "lot history winter/LOT")):
            self.assertIn("run: gavel " + right, self.script(line, NOT_FOUND))
        self.assertIn("no sale 'nothing'", self.script("view nothing", NOT_FOUND))
