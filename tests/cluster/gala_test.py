"""A charity sale at the terminal: invitations, pledges and their e-mail."""

import base64
import csv
import re
import shlex
import subprocess
import textwrap
from typing import Any

import mail_test
from cli import USAGE, REJECTED, NOT_FOUND
from harness import ROOT
from processes import wait_until

GUIDE = (ROOT / "tools/docs/how-to/run-a-charity-sale.md").read_text()


def text_of(pdf: bytes) -> str:
    return subprocess.check_output(["pdftotext", "-layout", "-", "-"], input=pdf).decode()


class Gala(mail_test.MailTest):
    NODES = 1

    def office(self, line: str, code: int = 0) -> Any:
        words = [self.directory / word if word.endswith(".csv") else word for word in shlex.split(line)]
        return self.typed("office", *words, code=code)

    def follow_guide(self) -> None:
        for name, text in zip(("lots.csv", "guests.csv"), re.findall(r"(?s)```csv\n(.*?) *```", GUIDE)):
            (self.directory / name).write_text(textwrap.dedent(text))
        for line in re.findall(r"(?m)^gavel (.*)", GUIDE):
            self.office(line)

    def test_invitations(self) -> None:
        """an invited guest keeps their paddle and gets US mail, and consignors and shared addresses are skipped"""
        self.start_adapter()
        self.follow_guide()
        invitation = self.inbox.wait_for(mail_test.ANN, "invitation")
        self.assertIn("paddle number is 101", invitation["text"])
        for words in (["account", "create", "ann"], ["login", "ann"], ["account", "details", "--name", "Annie Ash"]):
            self.typed("ann", *words)
        refusal = self.typed("ann", "account", "accept", invitation["links"][0], code=REJECTED)
        self.assertRegex(refusal, "Ann Ash.*Annie Ash.*--same-person.*ask staff")
        self.typed("ann", "account", "accept", invitation["links"][0], "--same-person")
        (self.directory / "more.csv").write_text("Name,Email\nSue Seller,sue@example.org\nDi Donor,di@example.org\n")
        self.office("person import more.csv --sale gala")
        people = {one["name"]: one["person"] for one in self.office("sale invite gala --dry-run")}
        self.office(f"person set {people['Cy Cole']} --email BO@example.org")
        self.office("sale add stock Stock --draft")
        self.office(f"lot add stock/1 --title Vase --start 5 --seller person:{people['Sue Seller']}")
        self.office(f"lot add stock/2 --title Cake --start 5 --seller person:{people['Di Donor']} --ownership donated")
        self.assertEqual({one["name"]: one["status"] for one in self.office("sale invite gala --yes")},
                         {"Ann Ash": "has login", "Bo Berg": "shared address", "Cy Cole": "shared address",
                          "Sue Seller": "consignor", "Di Donor": "invited"})
        self.assertIn("Publish the sale first", self.office("sale invite stock --yes", REJECTED))

        [paddle] = [one["paddle"] for one in self.office("sale invite gala --dry-run") if one["name"] == "Di Donor"]
        link = self.inbox.wait_for("di@example.org", "invitation")["links"][0]
        self.office(f"sale block gala {paddle}")
        for words in (["account", "create", "dido"], ["login", "dido"]):
            self.typed("dido", *words)
        self.assertIn("has expired", self.typed("dido", "account", "accept", link, code=REJECTED))
        self.office(f"sale unblock gala {paddle}")
        self.office("lot add stock/3 --title Jug --start 5 --seller Donor")
        self.office(f"person confirm stock --seller Donor --person {people['Di Donor']}")
        self.assertIn((paddle, "consignor"), [(one["paddle"], one["status"]) for one in self.office("sale invite gala --dry-run")])

        self.office("lot correct gala/1 --reserve 5000 --reason forgotten")
        wait_until("the paddle has the login", lambda: "'ann'" in str(self.office("sale bidders gala")), mail_test.PATIENCE)
        self.typed("ann", "bid", "gala/1", 50)
        self.office(f"bid gala/1 1200 --bidder person:{people['Di Donor']} --yes")
        outbid = self.inbox.wait_for(mail_test.ANN, "outbid")
        self.assertRegex(outbid["text"], r"Price: \$1,200.00\n.*\nCloses: \w{3} \d+, \d{4}, \d+:\d\d [AP]M ")
        self.office("lot end gala/1 --reason over --yes")
        self.assertIn("did not meet the reserve", self.inbox.wait_for("di@example.org", "Lot 1 was not sold")["text"])
        self.assertEqual(self.inbox.messages(mail_test.ANN, "not sold"), [])

    def warnings_of(self, who: str, line: str, code: int = 0) -> str:
        """Runs a command that exits with this code, and returns what it prints for people."""
        done = self.run_as(who, line, code, stdin="")
        return done.stdout + done.stderr

    def test_changed_addresses(self) -> None:
        """a replaced address keeps its access unless staff unlink it, and staff and consignors stay linked"""
        self.start_adapter()
        names = ("ann", "bo", "cy", "di", "ed", "flo")
        logins = {name: f"bidder-10000000{i}" for i, name in enumerate(names)}

        def write_list(domain: str, *listed: str) -> None:
            rows = [f"C-{name},{name.title()} Guest,{name}@{domain}\n" for name in listed]
            (self.directory / "guests.csv").write_text("Customer No,Name,Email\n" + "".join(rows))

        def linked() -> list[str]:
            accounts = {one["account"] for one in self.office("person list")}
            return [name for name in names if logins[name] in accounts]

        write_list("example.org", *names)
        for line in ("sale add gala Gala", "person import guests.csv --sale gala", "sale invite gala --yes"):
            self.office(line)
        for name, login in logins.items():
            link = self.inbox.wait_for(f"{name}@example.org", "invitation")["links"][0]
            for words in (["account", "create", login], ["login", login], ["account", "accept", link]):
                self.typed(name, *words)
        self.office(f"account set {logins['cy']} --role clerk")
        self.office("lot add gala/1 --title Vase --start 5 --seller person:4")

        for header, paddle, code in (("", "", 0), (",Paddle", ",1", 3)):
            (self.directory / "names.csv").write_text(f"Name,Email{header}\nAnn Guest,ann@example.net{paddle}\n")
            preview = self.warnings_of("office", "person import names.csv --sale gala --dry-run", code)
            self.assertIn("person set 1 --email ADDRESS --unlink-changed", preview)
        self.office("person set 1 --email not-an-address --unlink-changed", USAGE)
        self.assertIn("stays linked", self.warnings_of("office", "person set 1 --email ANN@example.org --unlink-changed"))
        self.assertEqual(linked(), list(names))
        moved = self.warnings_of("office", "person set 1 --email ann@example.net --unlink-changed")
        self.assertIn("invited ann@example.net to gala", moved)
        self.assertIn("paddle number is 1", self.inbox.wait_for("ann@example.net", "invitation")["text"])
        advice = "add --despite old_address_keeps_access"
        self.assertIn(advice, self.warnings_of("office", "person set 2 --email bo@example.net --yes", 3))
        kept = self.warnings_of("office", "person set 2 --email bo@example.net --despite old_address_keeps_access")
        self.assertRegex(kept, r"bo@example.org keeps its access.*person unlink 2")
        lockout = r"neither address logs in or gets a login link.* user name {} .*verify the new address"
        self.assertRegex(kept, lockout.format(logins["bo"]) + ".*no password, unlink")

        write_list("example.net", "flo")
        self.assertIn(advice, self.warnings_of("office", "person import guests.csv", 3))
        self.assertIn(advice, self.warnings_of("office", "person import guests.csv --yes", 3))
        self.assertEqual(self.office("person show 6")["email"], "flo@example.org")
        self.office("person import guests.csv --keep-linked --unlink-changed", USAGE)
        self.assertIn("flo@example.org keeps its access", self.warnings_of("office", "person import guests.csv --keep-linked"))
        write_list("example.net", "cy", "di", "ed")
        preview = self.warnings_of("office", "person import guests.csv --dry-run")
        for line in (r"Cy Guest\), because staff stay", r"Di Guest\), because consignors stay", r"Ed Guest.*--unlink-changed"):
            self.assertRegex(preview, line)
        for name, ending in (("cy", "\n"), ("di", "\n"), ("ed", ".*no password, unlink")):
            self.assertRegex(preview, lockout.format(logins[name]) + ending)
        self.office("person import guests.csv --unlink-changed --dry-run")
        self.assertEqual(linked(), ["bo", "cy", "di", "ed", "flo"])
        self.office("person import guests.csv --unlink-changed", 3)  # Staff and consignors would stay linked.
        self.office("person import guests.csv --unlink-changed --despite old_address_keeps_access")
        self.assertEqual(linked(), ["bo", "cy", "di", "flo"])
        self.assertEqual([one["email"] for one in self.office("person list")], [f"{name}@example.net" for name in names])

        self.assertEqual(re.findall(r"gavel: (\w+) Guest .* gets no login link", self.warnings_of("office", "sale invite gala --yes")),
                         ["Bo", "Cy", "Di", "Flo"])
        self.assertIn("/account/invitation", self.inbox.wait_for("ed@example.net", "invitation")["links"][0])
        notice = self.inbox.wait_for("bo@example.net", "invitation")["text"]
        self.assertIn("This address is not verified", notice)
        self.assertNotRegex(notice, "(?i)link|#email")
        self.assertEqual([self.inbox.messages(f"{name}@example.org", "has changed") for name in ("ann", "ed")], [[], []])

        self.typed("bo", "login", logins["bo"])
        self.typed("bo", "account", "verify")
        self.typed("bo", "account", "verify", self.inbox.wait_for("bo@example.net", "Verify")["links"][0])
        self.assertTrue(self.office("person show 2")["email_verified"])

        self.assertIn("start bidding", self.inbox.wait_for("ann@example.net", "invitation")["text"])
        for line in ("sale start gala --duration 1h", "sale end gala --reason over --yes"):
            self.office(line)
        self.office("person set 2 --email bo@example.com --unlink-changed")
        late = self.inbox.wait_for("bo@example.com", "invitation")
        self.assertIn("Gala has ended", late["text"])
        self.assertNotRegex(late["text"], "to bid in|start bidding")
        self.assertIn("/account/invitation", late["links"][0])

    def test_checkout(self) -> None:
        """the printed list names a guest with a generated login, and a guest who has paid gets a receipt with the invoice"""
        self.start_adapter()
        self.follow_guide()
        login, link = "bidder-123456789", self.inbox.wait_for(mail_test.ANN, "invitation")["links"][0]
        for words in (["account", "create", login], ["login", login], ["account", "accept", link]):
            self.typed("ann", *words)
        wait_until("the paddle has the login", lambda: login in str(self.office("sale bidders gala")), mail_test.PATIENCE)
        printed = self.directory / "bidders.pdf"
        self.office(f"sale export gala bidders {printed}")
        self.assertIn("Ann Ash", subprocess.check_output(["pdftotext", printed, "-"], text=True))

        self.office(f"person set {login} --street '5 Elm St' --postcode 22000 --city Testville --region VA")
        self.office("sale cashier gala 101 --bill --yes")
        self.office("sale paid gala-0001 --by cash")
        self.office("ledger send gala-0001")
        attachments = self.inbox.wait_for(mail_test.ANN, "gala-0001")["attachments"]
        self.assertIn("receipt-gala-0001.pdf", str(attachments))
        for file in attachments:  # The address has no country, and the house is American.
            self.assertIn("Testville VA 22000", text_of(base64.b64decode(file["base64"])))
        self.check_names_in_exports(login)

        self.office("account add cass --role cashier")
        self.office("cluster settings --accounts required")
        self.typed("cass", "login", "cass")
        listed = self.warnings_of("cass", "sale invoices gala")
        self.assertIn("gavel sale cashier gala PADDLE", listed)
        self.assertNotIn("no invoices yet", listed)

    def check_names_in_exports(self, login: str) -> None:
        self.typed("ann", "bid", "gala/1", 50)
        self.office("lot end gala/1 --reason over --yes")
        self.assertEqual(self.office("sale bidders gala")[0]["real_name"], "Ann Ash")
        for book, key in (("bidders", "bidder"), ("bids", "bidder"), ("results", "buyer"), ("invoices", "buyer"), ("payments", "buyer")):
            self.office(f"sale export gala {book} {book}.csv")
            row = next(csv.DictReader((self.directory / f"{book}.csv").read_text("utf-8-sig").splitlines()))
            self.assertEqual((row[key], list(row.items())[-1]), (login, ("real_name", "Ann Ash")), book)
        people = self.office("person list")
        self.office("person import bidders.csv --sale gala --yes")
        self.assertEqual(self.office("person list"), people)
        planned = self.office("sale import-results gala results.csv --reason check --dry-run")
        self.assertEqual([(one["paddle"], one["status"]) for one in planned], [(101, "unchanged")])

    def test_corrections(self) -> None:
        """the timed lots end alone, and receipts state the deductible part without a cancelled pledge"""
        self.start_adapter()
        self.follow_guide()
        printed = self.directory / "receipt.pdf"
        self.office("sale cashier gala 101 --bill --yes")
        self.office("sale paid gala-0001 --by cash")

        self.office("sale end gala --timed --reason dinner --yes")
        self.assertEqual([self.office(f"lot show gala/{lot}")["state"] for lot in "12"], ["passed", "planned"])
        self.office("lot sell gala/2 --paddle 101 --price 1000 --reason sheet --yes")
        self.office("sale raise gala 70 101 --yes")
        # The lot and the new pledge add to another guest's pledge of 250.
        self.assertEqual([(one["buyers_owe_minor"], one["uninvoiced_minor"]) for one in self.office("ledger summary")], [(0, 132000)])
        self.office("sale cashier gala 101 --bill --yes")
        self.office("sale pledges gala --cancel 3 --yes", USAGE)
        self.assertEqual(len(self.office("sale pledges gala --cancel 3 --reason misheard --yes")), 2)
        self.office("sale pledges gala --cancel 3 --reason misheard --yes", NOT_FOUND)
        self.office(f"sale cashier gala 101 --pay cash --receipt {printed} --mail --yes")
        self.assertRegex(text_of(printed.read_bytes()), r"above fair market value +\$350.00")
        mailed = wait_until("the receipt arrives", lambda: [
            file for mail in self.inbox.messages(mail_test.ANN) for file in mail["attachments"] if file["name"] == "receipt-gala-0002.pdf"
        ], mail_test.PATIENCE)
        self.assertRegex(text_of(base64.b64decode(mailed[0]["base64"])), r"above fair market value +\$100.00")

        self.office("lot withdraw gala/4 --reason mistake --yes")
        self.office("lot reopen gala/1 --reason mistake", USAGE)
        self.office("lot reopen gala/4 --reason mistake")
        self.assertIn("lot 4 is still open", self.office("sale end gala --reason over --yes", REJECTED))

    def test_pledges(self) -> None:
        """a wrong paddle records no pledge, a repeat doubles none, and only a draft can be deleted or change its currency"""
        self.follow_guide()
        self.assertIn("not registered: 7", self.office("sale raise gala 100 102 7 --yes", NOT_FOUND))
        self.office("sale raise gala 0 102 --yes", USAGE)
        self.office("sale raise gala 250 101,102 102 --yes")
        self.office("sale raise gala 100 101 --yes")
        self.assertEqual([(one["paddle"], one["amount_minor"]) for one in self.office("sale pledges gala --remove 2")],
                         [(101, 25000), (102, 25000), (101, 10000)])
        self.office("sale end gala --reason over --yes")
        self.assertIn("not billed", self.office("sale archive gala --yes", REJECTED))
        self.assertEqual(self.office("sale cashier gala 101 --bill --yes")["balance_minor"], 35000)
        self.assertIn("is invoiced", self.office("sale pledges gala --remove 1", REJECTED))

        for line in ("sale delete gala --yes", "sale set gala --currency EUR"):
            self.assertIn("it is published", self.office(line, REJECTED))
        self.office("sale add trial Trial --draft")
        self.office("lot add trial/1 --title Vase --start 5")
        self.office("sale set trial --currency USD")
        self.assertEqual(self.office("lot show trial/1")["currency"], "USD")
        self.office("sale delete trial --yes")
        wait_until("the draft is gone", lambda: len(self.office("sale list")) == 1, mail_test.PATIENCE)
