#!/usr/bin/env python3
"""Writes the fixtures of a release with that release's programs. README.md describes the files.

    write_samples.py build/release/bin tests/released/format-11
"""

import argparse
import contextlib
import datetime
import hashlib
import json
import lzma
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tools/cluster"), str(ROOT / "tests/cluster")]

import mail_service  # noqa: E402
import web_server  # noqa: E402
from local_cluster import LocalCluster  # noqa: E402
from payment_service import PaymentService  # noqa: E402
from processes import Failure, Process, wait_until  # noqa: E402
from web_user import WebUser  # noqa: E402

PASSWORD = "correct horse"
GUEST = "bidder-000000016"  # The site generates such names for guests.
ROLES = {"office": "house", "ann": "bidder", "sue": "seller", "carl": "cashier", "gina": "bidder", GUEST: "bidder"}
DATA = ["n1", "n2", "n3", "payment", "house.key", "house.pub", "ops.key", "pay.key", "web.key"]
FAKE_CLOCK = ["env", "LD_PRELOAD=/usr/$LIB/faketime/libfaketime.so.1", "FAKETIME_DONT_FAKE_MONOTONIC=1"]
CLOSING_DATE = datetime.date.today() - datetime.timedelta(days=4)  # The next day has also ended in every time zone.
DAWN = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(minutes=90)  # This is during the long outage.

SHEETS = {
    "guests.csv": "Name,Email,Paddle\nGina Ash,gina@example.org,101\nBo Berg,bo@example.org,102\nCy Cole,cy@example.org,103\n",
    "consignors.csv": "Name,Email,Account holder,IBAN\nDora Falk,dora@example.org,Dora Falk,GB82WEST12345698765432\n",
    "statement.csv": f"Date,Amount,Currency,Name,Text\n{datetime.date.today()},148.75,EUR,Bo Berg,summer-0001\n",
    "savings.csv": f"Date,Amount,Name,Info 2,Status\n{CLOSING_DATE:%m/%d/%Y},15125,Bo Berg,estate-0001,Zugeteilt\n",
    "old-bank.csv": f"Date,Amount,Name,Info 3\n{CLOSING_DATE},20.00,Cy Cole,estate-0002\n",
    "both-ways.csv": "Date,Amount,Currency,Name,Text\n" + "".join(f"{datetime.date.today()},{line}\n" for line in (
        "148.75,EUR,Bo Berg,harvest-0001", "297.50,EUR,Cy Cole,harvest-0002", "-82.15,EUR,Jon Pike,harvest-S0001",
        "-164.30,EUR,Kim Rose,harvest-S0002", "12.00,EUR,Lea Stein,Catalogue", "7.00,EUR,Bank,Interest", "-900.00,EUR,Landlord,Rent")),
    "costs.csv": f"Date,Amount,Currency,Name,Text\n{datetime.date.today()},-45.00,EUR,Stadtwerke,Electricity\n",
    "payees.csv": "Name,Commission,Account holder,IBAN\nNils Brandt,10%,Nils Brandt,AT611904300234573201\n",
    "salon.csv": "Lot,Title,Start,Reserve,Picture\n1,Harp,100,500,scans/harp.jpg\n",
    "advances.csv": "Date,Amount,Currency,Name,Text\n" + "".join(f"{datetime.date.today()},{line}\n" for line in (
        "-61.00,EUR,Cash,Cheque 7", "-62.00,EUR,Nils Brandt,Transport")),
}

# Each line is a command of the admin, unless it has --as. The e-mail of SETUP is sent, and later e-mail stays queued.
LAST_YEAR = """
cluster settings --accounts required --zone Europe/Berlin
sale add relic "Forgotten sale"
lot add relic/1 --title Sundial --start 10 --ownership own
sale start relic --duration 1h
"""

TWO_WEEKS_AGO = """
sale pause relic --reason Repairs
account details --name "Ann Lee" --email ann@example.org --street "Kai 1" --city Bremen --country DE --as ann
person add --name "Jörg Weiß" --email weiss@example.org
person add --name "Mei Chen" --email mei@example.org
person add --name "M. Chen"
person import guests.csv
person import consignors.csv
person add --name "Eva Roth"
person add --name "E. Roth"
person add --name "Ida Voss"
person add --name "Jon Pike"
person add --name "Kim Rose"
person add --name "Una Lind" --email una@example.org
person import payees.csv
person add --name "Ola Dahl" --email ola@example.org
sale add viewing "Private viewing"
lot add viewing/1 --title Easel --start 10 --ownership own
sale register viewing --person 14 --paddle 1
sale invite viewing 1 --yes
"""

BEFORE_LONG_OUTAGE = f"""
sale add storm "Postponed sale"
lot add storm/1 --title Barometer --start 100 --ownership own
lot add storm/2 --title Roses --kind dutch --start 90 --floor 10 --fall 5 --every 5m --ownership own
sale start storm --duration 1h
sale add dawn "Late opening"
lot add dawn/1 --title Lantern --start 10 --ownership own
sale start dawn --at {DAWN:%FT%TZ} --duration 6h
"""

SETUP = """
cluster profile --name "Lindqvist & Moor" --email office@example.org
ledger house --name "Moor GmbH" --address "Musterkai 12|Hamburg" --vat-id DE000000001
ledger house --account-holder "Moor GmbH" --iban DE89370400440532013000
ledger payouts address --street "Musterkai 12" --postcode 20457 --town Hamburg --country DE
ledger tax use de
ledger tax treatment local --hammer 8.1875 --premium 8.1875 --commission 19
ledger tax set --checked
ledger accounts bank=1800 tax:output-19=3806 premium:export=4120
sale defaults --premium 25 --commission 15 --tax-treatment standard

sale add gala "Spring gala" --draft --currency USD
lot add gala/1 --title "Wine basket" --start 50 --ownership donated --fair-value 30
lot add gala/2 --title Dinner --start 200 --ownership donated --live yes
sale set gala --currency EUR
sale publish gala
sale start gala --duration 1h
person import guests.csv --sale gala
sale invite gala 101 102 --yes
sale add salon "Live salon"
sale register salon --person 16 --paddle 2
sale invite salon 2 --yes
"""

HOUSE = """
person terms 2 --commission 12
person bank 2 --holder "Jörg Weiß" --number DE89370400440532013000
mail settings --off closing --as ann

sale add autumn "Autumn sale"
lot add autumn/1 --title "Oak stool" --start 100 --reserve 120 --seller person:2
lot photos autumn/1 bottle.jpg
sale start autumn --duration 1h
sale register autumn --accept --as ann
bid autumn/1 --max 300 --as ann
sale end autumn --reason over
sale bill autumn
sale paid autumn-0001 --by bank
ledger settle autumn
ledger payout autumn-S0001 --by bank
sale archive autumn

sale add spring "Spring sale" --draft
sale add winter "Winter sale"
lot add winter/1 --title Violin --start 100 --seller person:2
lot add winter/2 --title Painting --start 200 --seller miller --tax-treatment margin-art
lot add winter/3 --title Rug --start 300 --seller sue --tax-treatment local
lot add winter/4 --title Vase --start 40 --seller person:2
lot add winter/5 --title Clock --start 50 --seller person:2
lot add winter/6 --title Ring --start 60 --seller person:2
lot photos winter/1 violin.jpg
sale start winter --duration 1h
sale register winter --accept --as ann
sale register winter --person 4 --paddle 17
sale watchlist --add winter/2 --as ann
bid winter/1 --max 150 --bidder person:4
bid winter/1 200 --as ann
bid winter/2 200 --bidder person:4
bid winter/6 60 --as ann
sale reschedule winter --duration 2h --reason storm
sale end winter --reason over
lot sell winter/3 --paddle 17 --price 333 --reason After-sale
sale block winter 17
lot move winter/4 spring
lot shop winter/5 --price 119
ledger consignor winter 2 --commission 10
ledger extra add winter shipping 48 --paddle 17
ledger extra add winter discount 20 --paddle 17
sale bill winter
person merge 4 3
sale pay winter-0001 --as ann
sale paid winter-0002 100 --by cash --idempotency-key till-1
ledger write-off winter-0002 5 --reason Rounding
ledger settle winter
ledger collected winter 6
lot cancel winter/6 --reason Returned
ledger card refund winter-0001 89.25
ledger payout winter-S0001 --by bank
ledger collected winter 1

sale invite gala 103 --yes
bid gala/1 50 --bidder person:5
sale raise gala 250 101 103 --yes
sale end gala --reason over
sale cashier gala 101 --bill --as carl
sale cashier gala 103 --bill --as carl

sale add summer "Summer sale"
lot add summer/1 --title Mirror --start 100 --seller person:8
lot add summer/2 --title Chair --start 100 --reserve 80 --seller person:8
lot add summer/3 --title Jug --start 20
sale register summer --person 6 --paddle 1
sale register summer --person 5 --paddle 2
lot sell summer/1 --paddle 1 --price 100 --reason Sheet
lot sell summer/2 --paddle 2 --price 90 --reason Sheet
lot sell summer/3 --paddle 2 --price 20 --reason Sheet
sale bill summer
ledger owner summer --ownership own
ledger bank import statement.csv
sale cashier summer 2 --all-sales --pay cheque --reference bounced --as carl
ledger reverse summer-0002 --reference bounced
sale paid summer-0002 200 --by bank --excess
ledger offset summer-0002 gala-0001
ledger settle summer
ledger payouts create --only summer-S0001
ledger payouts cancel 1
ledger payouts create --only summer-S0001
ledger payouts confirm 2
ledger payouts return 2 1
ledger payouts create --only summer-S0001
person terms 8 --commission 30
ledger tax treatment standard --hammer 21 --premium 21

shop add "Silk lamp" --category Lamps --price 25 --units 3 --as sue
shop photos 2 bottle.jpg --as sue
shop cart add 1 1 --as ann
shop cart add 2 1 --as ann
shop buy --deliver --as ann
shop ship 1 --tracking "Post 123" --as sue

sale add ball "Charity ball"
lot add ball/1 --title Hamper --start 40 --ownership donated
lot add ball/2 --title Cake --start 30 --ownership donated
lot add ball/3 --title Tulips --kind dutch --start 90 --floor 10 --fall 5 --every 5m --ownership donated
lot add ball/4 --title Cruise --start 500 --ownership donated --live yes
sale start ball --duration 1h
sale register ball --person 9 --paddle 1
sale register ball --person 10 --paddle 2
sale register ball --person 6 --paddle 3
sale invite ball 3 --yes
bid ball/1 40 --bidder person:9
bid ball/2 30 --bidder person:10
sale register storm --person 9 --paddle 1
sale register storm --person 10 --paddle 2
bid storm/1 --max 200 --bidder person:10
"""

AFTER_OUTAGE = """
sale end ball --timed --reason Dinner
sale raise ball 100 1 --yes
sale end ball --reason over
person merge 10 9 --take name
sale bill ball
sale pledges ball --cancel 1 --reason Misheard --yes

sale add fair "Book fair"
lot add fair/1 --title Atlas --start 70 --ownership own
lot add fair/2 --title Almanac --start 20 --ownership own
sale register fair --accept --as gina
bid fair/1 --max 90 --as gina
bid fair/2 --max 30 --as gina
sale start fair --duration 2s --every 1s
"""

ESTATE = f"""
person terms 11 --vat yes
person terms 2 --vat no
sale add estate "Estate sale"
lot add estate/1 --title Table --start 100 --seller person:11
lot add estate/2 --title Bench --start 200 --seller person:11
lot add estate/3 --title Etching --start 40 --seller person:2 --tax-treatment margin-art
sale register estate --person 6 --paddle 1
sale register estate --person 7 --paddle 2
sale register estate --person 11 --paddle 3
lot sell estate/1 --paddle 1 --price 100 --reason Sheet
lot sell estate/2 --paddle 2 --price 200 --reason Sheet
lot sell estate/3 --paddle 3 --price 40 --reason Sheet
sale bill estate
ledger credit estate-0003 3 --amount 5.95 --reason Foxed
ledger close {CLOSING_DATE} --despite open_work
ledger bank import old-bank.csv --currency EUR --map "Info 3=text" --assign 1=estate-0002
ledger bank import savings.csv --currency EUR --map "Info 2=text" --date-order mdy --decimal cents --booked-word Status=Zugeteilt
ledger settle estate --paid-only
ledger payout estate-S0001 --by bank --deduct --date {CLOSING_DATE + datetime.timedelta(days=2)} --despite early_date
"""

HARVEST = """
person bank 12 --holder "Jon Pike" --number NL91ABNA0417164300
person bank 13 --holder "Kim Rose" --number BE68539007547034
ledger tax treatment standard --hammer 19 --premium 19
sale add harvest "Harvest sale"
lot add harvest/1 --title Scythe --start 100 --seller person:12
lot add harvest/2 --title Plough --start 200 --seller person:13
sale register harvest --person 6 --paddle 1
sale register harvest --person 7 --paddle 2
lot sell harvest/1 --paddle 1 --price 100 --reason Sheet
lot sell harvest/2 --paddle 2 --price 200 --reason Sheet
sale bill harvest
ledger settle harvest
ledger tax treatment standard --hammer 21 --premium 21
ledger bank import both-ways.csv --yes
ledger bank import costs.csv --yes
sale register dawn --person 5 --paddle 1
sale invite dawn 1 --yes
"""

SALON = """
person set 16 --email dahl@example.org --unlink-changed
account details --name "Gina Ash" --email gina@example.org --as sue
sale import salon salon.csv --no-pictures --yes
lot correct salon/1 --seller person:15
sale add stock Stock --draft
lot add stock/7 --title Flute --start 30 --ownership own
lot add stock/9 --title Drum --start 20 --ownership own
lot assign stock 9 7 --to salon
sale start salon --live
ledger bank import advances.csv --yes
"""

ATTIC = """
ledger advance add person:16 30 --currency EUR --by cheque --reference 100234
ledger advance add person:16 20 --currency USD --by cash
ledger advance add person:16 5 --currency EUR --by cash
ledger advance remove 3
sale add attic "Attic sale"
lot add attic/1 --title Trunk --start 100 --seller person:16
sale register attic --person 9 --paddle 1
sale register attic --person 3 --paddle 2
lot sell attic/1 --paddle 1 --price 100 --reason Sheet
sale cashier attic 1 --bill --pay cash
ledger collected attic 1
"""

QUAY = """
sale bill attic --despite already_handed_over
sale cashier attic 2 --pay cash
ledger collected attic 1 --despite already_handed_over
ledger settle attic

sale add quay "Harbour sale"
lot add quay/1 --title Anchor --start 100 --ownership own
lot add quay/2 --title Bell --start 50 --ownership own --live yes
sale photos quay front
sale start quay --duration 1h
cluster backup --to quay.gavel
cluster restore quay.gavel quay --force
cluster settings --accounts free
sale register quay --bidder walter
sale register quay --accept --as walter
"""

# The pauses keep the lots open on any later date.
LAST_BIDS = """
sale register storm --bidder person:9 --limit 500
bid storm/1 --max 300 --bidder person:9
sale pause storm --reason Repairs
sale pause dawn --reason Repairs
sale pause quay --reason Repairs
"""

# The output of these commands must not depend on the date.
QUERIES = [
    "account list", "account log --sale winter", "cluster profile", "cluster settings", "mail settings --as ann",
    "sale defaults", "sale moves winter", "sale bidders winter", "sale show spring", "sale watchlist --as ann",
    *(f"person {what}" for what in ("list", "show 1", "show 3", "terms 2", "bank 2", "review", "show 5", "bank 8")),
    "sale bidders gala", "sale pledges gala", "sale export gala catalogue", "sale export summer payments", "ledger balance --person 5",
    "sale bidders ball", "sale pledges ball", "sale audit ball", "sale show ball", "lot show ball/3",
    "sale bidders storm", "lot bids storm/1", "lot show storm/1", "lot show storm/2", "sale show fair", "sale audit fair",
    "lot show fair/1", "ledger close", "ledger bank layouts", "person terms 11", "sale export estate payments",
    "ledger bank lines", "sale export harvest payments", "sale bidders dawn", "sale show dawn", "lot show dawn/1",
    "ledger bank lines --closed", "sale bidders viewing",
    "sale show relic", "sale show salon", "sale bidders salon", "sale moves stock", "lot show salon/1", "lot bids salon/1",
    "person show 9", "person terms 15", "person bank 15", "person show 16",
    "ledger advance list", "sale export attic payments", "ledger pickup attic --all",
    "sale bidders quay", "lot show quay/1", "lot show quay/2", "lot bids quay/2", "lot photos quay/1",
    *(f"ledger payouts {what}" for what in ("address", "list", "show 1", "show 2", "show 3")),
    *(f"ledger {what}" for what in ("accounts", "agreements winter", "card list", "extra list winter", "house", "journal", "list",
                                    "pickup winter --all", "shop", "summary", "tax show")),
    *(f"shop {what}" for what in ("find silk --as ann", "orders --as sue", "photos 2", "purchases --as ann", "sales --as sue")),
    *(query.format(sale) for sale in ("autumn", "winter")
      for query in ("sale show {}", "sale audit {}", "lot photos {}/1", "sale export {} bids", "sale export {} catalogue",
                    "sale export {} invoices", "sale export {} payments", "sale export {} settlements")),
]


def without_restores(record: dict[str, Any]) -> dict[str, Any]:
    """The answers must also hold for a restored cluster, which counts one more restore."""
    return {key: value for key, value in record.items() if key != "restores"}


class House:
    """Three encrypted nodes and a payment service."""

    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory
        self.cluster = LocalCluster(directory, "samples", tied=True, options=("--key", directory / "house.key", "--retain-closed", 1))
        self.payment = PaymentService(directory)

    def launch(self, line: str) -> "subprocess.Popen[str]":
        return subprocess.Popen(self.cluster.client().command("-o", "json", "--timeout", 60, *shlex.split(line)), cwd=self.directory,
                                env={"HOME": str(self.directory), "PATH": os.environ["PATH"]}, text=True,
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def output_of(self, line: str, typed: str) -> str:
        process = self.launch(line)
        output, errors = process.communicate(typed, timeout=180)
        if process.returncode != 0:
            raise Failure(f"gavel {line} exited with code {process.returncode}: {errors}")
        return output

    def gavel(self, line: str) -> Any:
        return json.loads(self.output_of(line, f"{PASSWORD}\n") or "null", object_hook=without_restores)

    def start(self) -> None:
        self.gavel("cluster keygen house.key --operator ops.key --web web.key --payment pay.key")
        self.cluster.operators_key = self.directory / "ops.key"
        self.payment.start([str(self.cluster.programs / "gavel-payment"), "--cluster", "samples", "--approve", "100",
                            "--key", str(self.directory / "pay.key")], True, 30)
        self.cluster.options = [*map(str, self.cluster.options), "--payment", self.payment.address]
        self.cluster.prefix = lambda node: [*FAKE_CLOCK, "FAKETIME=-400d"]
        self.cluster.start(3)
        self.cluster.wait_joined(60)

    def run_lines(self, lines: str) -> None:
        for line in filter(None, lines.splitlines()):
            self.gavel(line)

    def send_mail(self) -> dict[str, str]:
        """Sends the queued e-mail to a folder, and returns each recipient's link."""
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.directory))
        _, *options = self.cluster.client().command("--site", "http://localhost", "--folder", folder)
        sender = Process.start([str(self.cluster.programs / "gavel-mail"), *options], self.directory / "mail.log", tied=True)
        try:
            wait_until("the e-mail is sent", lambda: not self.gavel("mail list"), 60, interval=0.3)
        finally:
            sender.end(30)
        return {message["To"].addresses[0].username: link for message in mail_service.messages_in(folder)
                for link in re.findall(r"http://\S+token=\S+", mail_service.text_of(message))}

    @contextlib.contextmanager
    def web_site(self) -> Iterator[WebUser]:
        server, site = web_server.launch(self.cluster, False, ["--key", str(self.directory / "web.key")], timeout=30)
        try:
            yield WebUser(site, lambda: 60)
        finally:
            server.end(30)

    def accept_invitations(self) -> None:
        links = self.send_mail()
        self.gavel(f"account accept {links['ola']} --same-person --as {GUEST}")
        self.gavel(f"account accept {links['gina']} --same-person --as gina")
        with self.web_site() as user:
            user.post("person/reset", email="gina@example.org")
            user.post("account/sign-in/reset-link", token=self.send_mail()["gina"].partition("token=")[2])

    def sell_below_reserve(self) -> None:
        """Leaves steps that a clerk can undo: a floor bid of 120, asking prices of 140 and 150, and the sale to a walk-in."""
        self.output_of("sale clerk salon", typed="n120af140a150a160auq")
        with self.web_site() as user:
            user.log_in("account/sign-in", "office", PASSWORD)
            user.post("sales/salon/paddles", person=9, paddle=1, seen={"paddle": 0})
            user.post("sales/salon/lots/1/knock-down", leading=1)
            user.post("sales/salon/desk", call="hammer", lot="1", paddle=1, leading=1, below_reserve="Agreed")

    def mark_advance(self) -> None:
        (cheque,) = (line for line in self.gavel("ledger bank lines") if line["amount"] == "-61.00 EUR")
        self.gavel(f"ledger bank advance {cheque['id']} person:15")

    def bid_with_the_public_key(self) -> None:
        stranger = self.cluster.client(prefix=["env", f"XDG_STATE_HOME={self.directory}/stranger"])  # It has no login.
        stranger.options[-1] = str(self.directory / "house.pub")
        for line in ("sale register quay --accept", "bid quay/1 100"):
            stranger.ask(*line.split(), "--as", "wanda", "--timeout", 60, timeout=180)
        self.gavel("cluster settings --accounts required")

    def correct_and_bid_online(self) -> None:
        """Gives a collected lot another buyer. Then an online bid ends an asking price of 60, which a clerk can still undo."""
        with self.web_site() as user:
            user.log_in("account/sign-in", "office", PASSWORD)
            result = {"lot": "1", "paddle": 2, "price": 10000, "seen": {"paddle": 1, "price": 10000}}
            user.post("sales/attic/results", results=[result], reason="Misread", replace=True, despite=["already_handed_over"])
            self.run_lines(QUAY)
            self.bid_with_the_public_key()
            self.output_of("sale clerk quay", typed="ngq")
            self.gavel("lot pause quay/2 --reason Query")
            self.output_of("sale clerk quay", typed="r60aq")
            user.sign_up("nora")
            user.post("person", details={"name": "Nora Quist", "email": "nora@example.org"})
            user.sign_up("nora2", email="nora@example.org")  # This logs in to the first account.
            user.post("sales/quay/register", revision=user.get("sales/quay")["sale"]["revision"])
            user.post("sales/quay/lots/2/bids", amount={"minor": 6000, "currency": "EUR"})

    def reconcile(self) -> None:
        """Books a payout, and dismisses a credit and the two debits that fit nothing. It then reopens one of those."""
        lines = {line["text"] or line["amount"]: line["id"] for line in self.gavel("ledger bank lines")}
        self.gavel(f"ledger bank book {lines['harvest-S0001']} --yes")
        for line in ("Interest", "-900.00 EUR", "-45.00 EUR"):
            self.gavel(f"ledger bank dismiss {lines[line]} --yes")
        self.gavel(f"ledger bank reopen {lines['-45.00 EUR']}")

    def restart_nodes(self, prefix: list[str]) -> None:
        self.cluster.stop(30)
        self.cluster.prefix = lambda node: prefix
        for node in self.cluster.nodes:
            self.cluster.launch(node)
        self.cluster.wait_serving(self.cluster.nodes)
        self.cluster.wait_joined(60)

    def log_in(self) -> None:
        for name in reversed(ROLES):
            self.gavel(f"login {name} --remember")

    def cause_long_outage(self) -> None:
        """Restarts the nodes on the real clock. They have then missed two hours, which postpones the sale storm."""
        self.restart_nodes([])
        wait_until("the outage postpones the sale, which needs libfaketime",
                   lambda: any(note["what"] == "rescheduled" for note in self.gavel("sale show storm")["notes"]), 30, interval=0.3)
        time.sleep(11)  # Outages within ten seconds of each other count as one.

    def wait_for_end(self, sale: str) -> None:
        wait_until(f"the sale {sale} ends", lambda: self.gavel(f"sale show {sale}")["state"] == "ended", 120, interval=0.3)

    def cause_outage(self) -> None:
        """Freezes all nodes briefly, which extends the Dutch lot."""
        end = self.gavel("lot show ball/3")["ends"]
        for signal_number in (signal.SIGSTOP, signal.SIGCONT):
            for node in self.cluster.live():
                node.process.send(signal_number)
            time.sleep(1.5)
        wait_until("the outage extends the Dutch lot", lambda: self.gavel("lot show ball/3")["ends"] > end, 30, interval=0.3)

    def fill(self) -> None:
        for name, text in SHEETS.items():
            (self.directory / name).write_text(text)
        for photograph in ("bottle.jpg", "violin.jpg"):
            shutil.copy(ROOT / "tools/docs/sample" / photograph, self.directory)
        (self.directory / "front").mkdir()
        shutil.copy(self.directory / "bottle.jpg", self.directory / "front/1.jpg")
        for name, role in ROLES.items():
            self.gavel(f"account add {name} --role {role}")
        self.log_in()
        self.run_lines(LAST_YEAR)
        self.restart_nodes([*FAKE_CLOCK, "FAKETIME=-15d", "GAVEL_TRUST_CLOCK=1"])
        self.log_in()
        self.run_lines(TWO_WEEKS_AGO)
        self.restart_nodes([*FAKE_CLOCK, "FAKETIME=-2h"])  # The invitation has expired by then.
        self.log_in()
        self.run_lines(BEFORE_LONG_OUTAGE)
        self.cause_long_outage()
        self.log_in()
        self.run_lines(SETUP)
        self.accept_invitations()
        self.run_lines(HOUSE)
        self.gavel("ledger payouts export 3 --to payouts.xml")  # The debits that come later would stop this.
        self.cause_outage()
        self.run_lines(AFTER_OUTAGE)
        self.wait_for_end("fair")
        self.gavel(f"lot reopen fair --since '{CLOSING_DATE} 12:00' --duration 3s --reason Outage --yes")
        self.wait_for_end("fair")
        self.run_lines(ESTATE)
        (old_bank,) = (layout for layout in self.gavel("ledger bank layouts") if "Info 3" in layout["headers"])
        self.gavel(f"ledger bank forget {old_bank['id']} --yes")
        self.run_lines(HARVEST)
        self.reconcile()
        self.run_lines(SALON)
        self.sell_below_reserve()
        self.mark_advance()
        self.run_lines(ATTIC)
        self.correct_and_bid_online()
        self.run_lines(LAST_BIDS)
        wait_until("the purchase is invoiced", lambda: self.gavel("ledger list --shop"), 60, interval=0.3)
        self.gavel("ledger settle --shop")
        self.gavel("ledger pdf --store-missing")
        wait_until("the archived sale has no replicas", lambda: all(row["group"] != "autumn" for row in self.gavel("status")["groups"]),
                   120, interval=0.5)

    def enable_second_factor(self) -> str:
        """Returns a recovery code of the account carl."""
        from sign_in_test import totp_code  # This import needs $GAVEL_BIN.
        process = self.launch("account totp enable --as carl")
        assert process.stdin and process.stderr
        print(PASSWORD, file=process.stdin, flush=True)
        output, _ = process.communicate(totp_code(process.stderr.readline().split()[-1]) + "\n", timeout=180)
        return str(json.loads(output)["recovery_codes"][0])

    def stop(self) -> None:
        """Kills the third node, so that the samples also have a data directory that was not closed."""
        for node in self.cluster.live()[2:]:
            node.process.kill()
        self.cluster.stop(30)
        if self.payment.process:
            self.payment.process.end(30)


def pack(archive: pathlib.Path, directory: pathlib.Path, names: list[str]) -> None:
    subprocess.run(["tar", "-I", "xz -9", "-cf", archive, "--sparse", "--exclude=payment.json", "-C", directory, *names], check=True)


def record(samples: pathlib.Path, options: list[str], send: Callable[[], object], *filters: str) -> None:
    """Records the bus, and repeats `send` until the recording has a request that matches the filters."""
    sniffer = os.path.join(os.environ["GAVEL_BIN"], "gavel-sniff")

    def has_request() -> bool:
        send()
        read = subprocess.run([sniffer, "--read", file, "--requests", "-o", "jsonl", *filters], capture_output=True, check=False)
        return bool(read.stdout)
    with tempfile.TemporaryDirectory(prefix="gavel-samples-") as folder:
        file = pathlib.Path(folder, "bus.gsniff")
        recorder = Process.start([sniffer, *options, "--record", str(file)], file.with_suffix(".log"), tied=True)
        try:
            wait_until("the recording has the request", has_request, 60, interval=1)
        finally:
            recorder.end(30)
        (samples / "bus.gsniff.xz").write_bytes(lzma.compress(file.read_bytes()))


def vector_fingerprints() -> str:
    """Lists the wire vectors of this checkout, as fingerprint_of() in wire_vectors_test.cpp identifies them."""
    lines = []
    for vector in json.loads((ROOT / "common/wire/vectors.json").read_text())["vectors"]:
        text = f"{vector['family']} {vector['kind'] or '-'} {vector['message']} {vector['hex']}"
        lines.append(f"{hashlib.sha256(text.encode()).hexdigest()[:16]} {vector['message'].partition('{')[0]}\n")
    return "".join(lines)


def write_samples(directory: pathlib.Path, samples: pathlib.Path) -> None:
    house = House(directory)
    try:
        house.start()
        house.fill()
        (samples / "recovery-code.txt").write_text(house.enable_second_factor() + "\n")
        (samples / "receipt.json").write_text(json.dumps(house.gavel("lot receipt get winter/1 --as ann")) + "\n")
        for name in ("statement.csv", "both-ways.csv", "payouts.xml"):
            shutil.copy(directory / name, samples)
        labelled = "sale watchlist --add winter/2 --as ann --label till"
        record(samples, house.cluster.client().options, lambda: house.gavel(labelled), "label=till")
        queries = [*QUERIES, *(f"ledger show {row['document']}" for row in house.gavel("ledger list"))]
        answers = {query: house.gavel(query) for query in queries}
        (samples / "answers.json").write_text(json.dumps(answers, indent=1, ensure_ascii=False) + "\n")
        house.gavel("cluster backup --to house.gavel")
    finally:
        house.stop()
    (samples / "vectors.txt").write_text(vector_fingerprints())
    (samples / "house.gavel.xz").write_bytes(lzma.compress((directory / "house.gavel").read_bytes()))
    pack(samples / "data.tar.xz", directory, [*DATA, *(store.name for store in directory.glob("n?-files"))])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path, help="the directory with all programs of the release")
    parser.add_argument("samples", type=pathlib.Path, help="the directory to create")
    arguments = parser.parse_args()
    if arguments.samples.exists():
        parser.error(f"{arguments.samples} already exists, and released samples must not change. Name a new directory")
    os.environ["GAVEL_BIN"] = str(arguments.programs.resolve())
    with tempfile.TemporaryDirectory(prefix="gavel-samples-") as name:
        samples = pathlib.Path(name) / "samples"
        samples.mkdir()
        try:
            write_samples(samples.parent, samples)
        except Failure as failure:
            sys.exit(f"no samples were written: {failure}")
        shutil.move(samples, arguments.samples)
    print(f"samples written to {arguments.samples}")


if __name__ == "__main__":
    main()
