"""A slip of the hand costs nothing: prompts at a terminal, the logged-in name, and advice for the wrong kind of thing."""

import shlex
import time

from cli import NOT_FOUND, REJECTED, OneUserTest
from serve_settings_test import paused
from tmux import Tmux

PASSWORD = OneUserTest.STDIN
LOOK = 0.6  # seconds; longer than the reaction time that the clerk's desk allows for


class Slips(OneUserTest):
    LANE = "patient"
    NODES = 1
    RECORDS = False
    STDIN = ""
    script = OneUserTest.typed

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

    def test_load(self) -> None:
        """a load generator prompts at a terminal, and runs as before in a script"""
        self.auction()
        for line in ("load bids lot-7", "load chat lobby", "load likes lot-7"):
            self.answer(line, "This is a load generator", "")
        self.assertEqual((self.data("auction history lot-7"), self.data("auction likes lot-7")["total"]), ([], 0))
        self.answer("load bids lot-7 --duration 200ms", "gavel sale bidders", "y")
        self.unprompted("load bids lot-7 --duration 200ms --yes")
        self.assertIn("bidder-1", self.script("load bids lot-7 --duration 2s"))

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
        self.assertEqual(self.data("lot history winter/1"), self.data("auction history winter/1"))

    def test_shop(self) -> None:
        """a buyer sees the order and its total before a purchase, and a seller confirms a price that lost a digit"""
        self.log_in("sue")
        self.script("shop add Lamp --category Lamps --price 25 --units 3")
        self.script("shop add Vase --category Vases --price 10")
        self.answer("shop price 1 2.50", "from 25.00 EUR to 2.50 EUR?", "n")
        self.log_in("ann")
        self.assertIn("added 2 units of item 1 (Lamp) at 25.00 EUR each", self.script("shop cart add 1 2"))
        self.answer("shop buy 1 2", "1 unit of item 2 (Vase) at 10.00 EUR\r\npay 60.00 EUR as ann?", "n")
        self.answer("shop buy", "pay 50.00 EUR as ann?", "yesterday's price")
        self.assertEqual((self.data("shop purchases"), self.data("shop show 1")["units"]), ([], 3))
        agreed = self.terminal("shop buy")
        agreed.wait_for("[y/N] ")
        agreed.type("y\n")
        agreed.wait_for("purchase 1")  # and it waits there, because this cluster has no payment service
        agreed.type("\x03")
        agreed.wait_for_end()

    def test_clerk(self) -> None:
        """a key at the clerk's desk never records a mistyped number, or an amount that has only just appeared"""
        self.sale("--live")
        clerk = self.screen("sale clerk winter")
        clerk.wait_for("no lot is open")
        # Each second key is typed before the result of the first is on the screen.
        clerk.type("nf")
        clerk.wait_for("nothing was recorded")
        time.sleep(LOOK)
        clerk.type("ff")
        clerk.wait_for("high bid 200.00 EUR from the floor")
        clerk.wait_for("nothing was recorded")
        time.sleep(LOOK)
        clerk.press("Escape")
        clerk.wait_for(r"(?s)\A(?!.*nothing was recorded)")
        # The keys follow the online bid faster than a person could read its price.
        with paused(clerk.pid()):
            self.unprompted("bid winter/1 220 --as ann")
            clerk.type("\tfh")  # Tab makes the desk read the lot again.
        clerk.wait_for("(?s)asking 240.00.*nothing was recorded")
        self.assertEqual([(lot["state"], lot["price"]) for lot in self.data("lot list winter")], [("open", "220.00 EUR")])
        time.sleep(LOOK)
        clerk.press("C-s")
        for keys, refused in (("250df", "d"), ("25pf", "p"), ("1\x1bx250f", r"1\?250"), ("2w1h", "2w1"), ("1\x1b2h", r"1\?2"),
                              ("2\t1h", r"2\?1"), ("w1h", "w1"), ("1q2h", "1q2")):
            time.sleep(LOOK)
            clerk.type(keys)
            clerk.wait_for(f"'{refused}'")
        time.sleep(LOOK)
        clerk.type("300af")
        clerk.wait_for("high bid 300.00")
        clerk.type("h99\r")
        clerk.wait_for(r"^[^>\n].*\b99\b")
        clerk.type("1\r")
        clerk.wait_for("sold to paddle 1 for 300.00")
        clerk.type("25")
        clerk.wait_for("^> 25$")
        self.script("lot add winter/2 --title Rug --start 100")
        self.script("sale clerk winter", stdin="n")
        clerk.wait_for("Lot 2")
        clerk.type("0f")
        clerk.wait_for("lot 2 opened while you typed")
        clerk.type("q")
        self.assertEqual(clerk.wait_for_exit(), 0)

    def test_two_clerks(self) -> None:
        """undo and the hammer are refused after a colleague's step, and the desk shows that step"""
        self.sale("--live")
        self.script("sale clerk winter", stdin="nff")
        clerk = self.screen("sale clerk winter")
        clerk.wait_for("u undoes the floor bid of 220.00")
        time.sleep(LOOK)
        with paused(clerk.pid()):
            self.script("sale clerk winter", stdin="u")
            clerk.type("u")
        clerk.wait_for(r"(?s)latest.*step.*floor\sbid\sof\s200.00.*\n>")
        time.sleep(LOOK)
        clerk.press("Escape")
        clerk.wait_for(r"(?s)\A(?!.*latest)")
        clerk.type("2400au260ah")  # The clerk's own step needs no reading time.
        clerk.wait_for("(?s)high bid 200.00.*which paddle")
        self.script("sale pause winter --reason fire")
        clerk.wait_for("(?s)the sale is paused.*which paddle")
        self.script("sale resume winter --reason smoke")
        clerk.wait_for(r"(?s)\A(?!.*the sale is paused).*which paddle")
        self.script("sale clerk winter", stdin="uuut")
        clerk.wait_for("u undoes the telephone bid of 200.00")
        clerk.type("1\r")
        clerk.wait_for("the high bid has changed")
        self.assertEqual([(lot["state"], lot["price"]) for lot in self.data("lot list winter")], [("open", "200.00 EUR")])

    def test_clerk_enter(self) -> None:
        """after Enter the desk keeps a number, lets a new one replace it, and asks before it uses it as a paddle"""
        self.sale("--live")
        self.script("sale register winter --bidder cy --paddle 300")
        clerk = self.screen("sale clerk winter")
        clerk.wait_for("no lot is open")
        for keys, shown in (("\r", "only after a paddle"), ("1\r", "press n to open lot 1"), ("n", "asking 200.00"),
                            ("240\r", "not recorded.*\n> 240$"), ("f", "high bid 240.00"), ("26\r280f", "high bid 280.00"),
                            ("300\rh", "is 300 the buyer's paddle"), ("h\rn", "not recorded.*\n> 300$"),
                            ("\x7f0h", "is 300 the buyer's paddle"), ("y", "sold to paddle 300 for 280.00")):
            clerk.type(keys)
            clerk.wait_for(shown)
            time.sleep(LOOK)

    def test_paste(self) -> None:
        """lines that are pasted into the shell or a chat wait for Enter, and stay separate"""
        self.auction()
        shell = self.screen("shell --as ann")
        shell.wait_for("gavel>")
        shell.paste("bid lot-7 200\n")
        shell.wait_for("bid lot-7 200")
        shell.press("C-c")
        shell.wait_for(r"\^C\ngavel>")
        shell.paste("# a comment\nbdi\nbid lot-7 26")
        shell.press("Enter")
        shell.wait_for(r"(?s)unknown command 'bdi'.*gavel>\s*\Z")
        shell.type("bid lot-7 9000\r")
        shell.wait_for(r"\[y/N\]")
        shell.paste("bid lot-7 27\nbid lot-7 28\n")
        shell.wait_for(r"(?s)no bid was placed.*gavel>\s*\Z")
        shell.paste("bid lot-7 30\n")
        shell.paste("bid lot-7 40 --yes\naccount create ann")
        shell.press("Enter")
        for prompt in ("new password for ann:", "repeat the password:"):
            shell.wait_for(prompt)
            shell.paste(PASSWORD)
        shell.wait_for(r"gavel>\s*\Z")
        self.assertEqual([bid["amount"] for bid in self.data("auction history lot-7")], ["30.00 EUR", "40.00 EUR"])
        self.script("login ann", stdin=PASSWORD)
        chat = self.screen("room chat lobby")
        chat.wait_for("lobby>")
        chat.paste("first\nsecond")
        chat.wait_for("^lobby> first\nsecond")
        chat.type(" line\r")
        self.assertEqual(chat.wait_for("ann.* first\n.*ann.* second line").count("first"), 1)

    def test_clerk_input(self) -> None:
        """the desk takes no command from pasted text, Alt, Ctrl-Z or keys typed during a slow request, and works without a screen"""
        self.sale("--live")
        self.assertIn("asking 200.00", self.script("sale clerk winter", stdin="n"))
        self.assertIn("some keys were rejected", self.script("sale clerk winter", REJECTED, stdin="x"))
        clerk = self.screen("sale clerk winter", TERM="xterm-of-the-future")
        clerk.wait_for("asking 200.00")
        time.sleep(LOOK)
        clerk.paste("Ruth Meyer, phone 0171")
        clerk.wait_for("ignored the pasted text")
        clerk.type("f")
        clerk.wait_for(r"'\?'")
        clerk.press("Escape")  # A slow link delivers the first byte of a paste on its own.
        clerk.wait_for(r"(?s)\A(?!.*'\?')")
        clerk.type("[200~Ruth Tupper\x1b[201~")
        clerk.wait_for(r"^> \?$")
        clerk.press("C-u", "C-z", "M-f", "M-t", "KP4", "KP0", "KP0", "KP0", "Home", "2", "f")
        clerk.wait_for(r"24000.00\sEUR\son\slot\s1")
        self.pause(*self.cluster.nodes)
        clerk.type("240f260f")
        clerk.wait_for("^> 240$")
        time.sleep(2)  # longer than a request may take before the desk discards keys
        self.resume(*self.cluster.nodes)
        clerk.wait_for("meanwhile were ignored")
        self.assertEqual([bid["amount"] for bid in self.data("lot history winter/1")], ["240.00 EUR"])
        clerk.press("C-c")
        self.assertEqual(clerk.wait_for_exit(), 130)
        plain = self.screen("sale clerk winter", TERM="dumb")
        plain.wait_for("winter/1: open, high bid 240.00")
        plain.type("q")
        self.assertEqual(plain.wait_for_exit(), 0)

    def test_clerk_outage(self) -> None:
        """keys that the clerk typed during a read that timed out place no bid when the cluster returns"""
        self.sale("--live")
        self.script("sale clerk winter", stdin="n")
        clerk = self.screen("--timeout 4 sale clerk winter")
        clerk.wait_for("asking 200.00")
        self.pause(*self.cluster.nodes)
        clerk.type("1xff")  # The invalid amount makes the desk read the lot again.
        clerk.wait_for(r"asking 200.00.*\n\n+[^>\n]")
        self.resume(*self.cluster.nodes)
        clerk.type("q")
        self.assertEqual(clerk.wait_for_exit(), 0)
        self.assertEqual(self.data("lot history winter/1"), [])

    def test_screen_login(self) -> None:
        """a screen says when its login ends, picks up a new one of the same account, and resends nothing"""
        self.script("account add office --role house", stdin=PASSWORD)
        for name in ("ann", "bob"):
            self.script(f"account add {name} --role bidder", stdin=PASSWORD)
        self.sale("--duration 10m")
        self.script("lot add winter/2 --title Letter --start 100 --kind sealed")
        self.script("sale start winter --duration 10m")
        self.script("cluster settings --accounts required")
        visitor = self.screen("bid --screen winter/1")
        self.assertNotIn("bidding as", visitor.wait_for("You are not logged in"))
        self.script("login ann", stdin=PASSWORD)
        self.script("bid winter/1 --max 300")
        screen, view = self.screen("bid --screen winter/1"), self.screen("sale view winter")
        screen.wait_for("(?s)You are the high bidder.*500.00 EUR or more buys.*Your maximum is 300.00")
        view.wait_for("leads")
        self.script("logout")
        self.script("login bob", stdin=PASSWORD)
        self.script("sale register winter --accept")
        self.script("bid winter/1 240")
        self.assertNotRegex(screen.wait_for("(?s)260.00.*Your login has ended"), "You were outbid|Outbid on|bidding as")
        view.wait_for("Your login has ended")
        screen.type("max 400\r")
        screen.wait_for(r"^ \d\d:\d\d:\d\d no bid was placed \(max 400 on winter/1\): .*\n.*gavel login")
        self.script("login ann", stdin=PASSWORD)
        screen.wait_for("(?s)bidding as ann.*Your maximum is 300.00")
        view.wait_for(r"(?s)leads(?!.*login has ended)")
        screen.type("max 340\r")
        screen.wait_for("Your maximum is 340.00")
        self.script("bid winter/2 150")
        screen.type("/2\r")
        self.assertNotIn("0 bids", screen.wait_for("Your sealed bid is 150.00"))
        self.script("login office", stdin=PASSWORD)
        self.script("lot void winter/2 1 --reason slip")
        screen.wait_for("voided your bid")
        self.check_other_paddle(screen)

    def check_other_paddle(self, screen: Tmux) -> None:
        """The screen treats a paddle from staff as the user's own, and a bid raises its maximum but not the price."""
        for line in ("lot add winter/3 --title Rug --start 100", "sale start winter --duration 10m",
                     "person add --name Ann --sale winter --paddle 50", "bid winter/3 --max 300 --bidder person:1", "person link 1 ann"):
            self.script(line)
        screen.type("/3")
        screen.wait_for("winter/3")
        screen.type("\rmax 400\r")
        screen.wait_for(r"(?s) 100.00 EUR +You are the high bidder.*paddle 50 \(you\).*accepted.*400.00")
        for line in ("sale register winter --bidder bob", "bid winter/3 500 --bidder bob", "lot end winter/3 --reason early",
                     "lot offer winter/3 --duration 1h --reason unpaid"):
            self.script(line)
        screen.wait_for("(?s) 400.00 EUR +Offered to you.*gavel lot accept winter/3")

    def test_screen_lots(self) -> None:
        """the bidding screen says what a bid does, and reports that you are outbid on a lot or auction that is not selected"""
        self.auction()
        self.sale("--duration 10m")
        self.script("lot add winter/2 --title Tulips --start 100 --kind dutch --floor 10 --fall 10 --every 5m")
        self.script("lot add winter/3 --title Letter --start 100 --kind sealed")
        self.script("sale register winter --accept --as bob")
        screen = self.screen("bid --screen --as ann")
        for keys, shown in (("", "No bids yet"), ("30\r", "(?s)leads.*accepted"), ("/1\r200\r", "(?s)Your highest bid is 200.*accepted"),
                            ("/letter\r", "Sealed bids"), ("/tul\r9", "(?s)a bid buys it.*winter/2: 9$")):
            screen.type(keys)
            screen.wait_for(shown)
        self.script("bid winter/1 240 --as bob")
        screen.wait_for(r"Outbid on winter/1 \(now 240.00 EUR\)")
        self.script("bid lot-7 40 --as bob")
        screen.wait_for(r"(?s)Outbid on lot-7 \(now 40.00 EUR\) and 1 more.*Bid on winter/2: 9$")
        screen.press("BSpace", "*")
        screen.wait_for(r"Your lots \(2\).*\n.*\n +lot-7 .* 40.00 EUR .*outbid\n +winter/1 .* 240.00 EUR .*outbid")
        self.script("auction item add Rug --start 20 --id rug --seller sue")
        self.script("auction start rug --duration 6s")
        self.script("bid rug 20 --as ann")
        screen.wait_for("rug .* won")
        time.sleep(1.5)  # The screen reads the running auctions again within a second.
        self.assertRegex(screen.text(), "rug .* won")
        screen.type("/winter/1\r")
        self.script("bid winter/1 --max 400 --as bob")
        self.script("lot end winter/1 --reason early")
        self.script("lot offer winter/1 --duration 1h --reason unpaid")
        screen.wait_for("(?s) 200.00 EUR +Offered to you.*gavel lot accept winter/1.*max 400.00")
        self.script("lot decline winter/1 --as ann")
        self.script("lot reopen winter/1 --duration 10m --reason again")
        self.script("lot void winter/1 1 --reason slip")
        self.assertNotIn("You were outbid", screen.wait_for("voided your bid"))
        self.assertEqual(self.data("sale mine --as ann")["lots"][0]["standing"], "voided")
        self.script("bid winter/1 --max 480 --as ann")
        screen.wait_for(r"leading +paddle 1 \(you\)")

    def test_login(self) -> None:
        """after a login, commands act as that account unless --as names another, also in the shell"""
        self.auction()
        self.script("account create bob", stdin=PASSWORD)
        self.log_in("ann")
        self.script("bid lot-7 30")
        self.script("bid lot-7 31 --as eve")
        self.script("shell", stdin=f"login bob\n{PASSWORD}bid lot-7 32\nroom say lobby it's me, and it's 5\" tall\n")
        self.assertEqual([bid["bidder"] for bid in self.data("auction history lot-7")], ["ann", "eve", "bob"])
        self.assertRegex(self.script("room chat lobby --as eve"), "bob.* it's me, and it's 5\" tall")

    def test_kinds(self) -> None:
        """a command that is given a sale for an auction, or the reverse, names the right command"""
        self.auction()
        self.sale("--duration 10m")
        for line, right in (("auction start winter", "sale start winter"), ("sale view lot-7", "watch lot-7 -f"),
                            ("bid winter 30", "bid winter/LOT"),
                            ("auction join winter", "sale register winter"), ("sale show lot-7", "auction show lot-7"),
                            ("auction start winter/1", "sale start winter"), ("auction history winter", "lot history winter/LOT")):
            self.assertIn("run: gavel " + right, self.script(line, NOT_FOUND))
        self.assertIn("no sale 'nothing'", self.script("sale view nothing", NOT_FOUND))
