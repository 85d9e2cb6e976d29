"""A house of three machines is upgraded as upgrade.md describes. `make serve-trials` runs these tests.

Set GAVEL_RELEASED_BIN to a folder with all programs of the previous release.
"""

import concurrent.futures
import json
import os
import pathlib
import shutil
import subprocess
import threading
import time
from typing import Any

from harness import NEWEST_LEVEL, ROOT
from payout_runs_test import HOUSE, iban
from served import DOMAIN, PASSWORD, PATIENCE, PHOTO, Served, ServeTest, until
from upgrade_test import released

SALE = """
sale add {sale} Sale --premium 22.5 --commission 15 --tax 19
lot add {sale}/1 --title Jug --start 103 --seller Estate --picture {photo}
lot add {sale}/2 --title Rug --start 207 --seller Estate
sale start {sale} --duration 1h
sale register {sale} --bidder ann
sale register {sale} --bidder Jones
bid {sale}/1 103 --bidder ann
bid {sale}/2 207 --bidder Jones
sale end {sale} --reason over
sale bill {sale}
sale paid {sale}-0002 50 --by cash --reference deposit
ledger settle {sale}
"""
PAYOUT_SALE = """
sale add june June --premium 20 --commission 10
lot add june/1 --title Vase --start 1000 --seller person:{seller}
sale start june --duration 1h
sale register june --bidder ben
bid june/1 1000 --bidder ben
sale end june --reason over
sale bill june
ledger settle june
ledger bank import statement.csv --yes
ledger payouts create --new-accounts
ledger payouts export 1 --to sent.xml
ledger pdf --store-missing
"""
READS = ("ledger list", "ledger journal", "lot list march", "lot photos march/1", "sale audit march", "sale export march bids",
         "sale export march results", "sale invoices march")


class Machine(Served):
    """A machine with its own installed programs."""

    def __init__(self, test: ServeTest, name: str, programs: pathlib.Path) -> None:
        super().__init__(test, name)
        self.programs = programs

    def program(self) -> pathlib.Path:
        return self.programs / "gavel"

    def arguments(self, options: str) -> str:
        """After the first start, the command has no options, as in the systemd unit."""
        return f"serve {self.folder} {options}" if self.process else super().arguments(options)

    def levels(self) -> set[int]:
        return {group["level"] for group in self.ask("status")["groups"]}

    def wait_for_new_level(self) -> None:
        until("all groups are at the newest level", lambda: self.levels() == {NEWEST_LEVEL})

    def books(self) -> dict[str, Any]:
        """The documents with their PDFs, and the archived sale."""
        books = {line: self.ask(line, "office") for line in READS}
        for number in (row["document"] for row in books["ledger list"]):
            pdf = self.test.directory / f"{number}.pdf"
            self.ask(f"ledger pdf {number} {pdf}", "office")
            books[number] = [self.ask(f"ledger show {number}", "office"), pdf.read_bytes()]
            pdf.unlink()
        return books


class OpenPages:
    """A browser whose pages stay open. open_pages.js has the steps, each of which has a time limit."""

    def __init__(self, test: ServeTest) -> None:
        self.test = test
        self.process: Any = test.enterContext(subprocess.Popen(
            ["node", ROOT / "tests/web/open_pages.js"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
            env={**os.environ, "PATIENCE": str(1000 * PATIENCE), "no_proxy": "127.0.0.1"}))

    def do(self, *step: object) -> None:
        print(json.dumps(step), file=self.process.stdin, flush=True)
        self.test.assertEqual(self.process.stdout.readline(), "done\n", step)

    def close(self) -> None:
        self.process.communicate(timeout=PATIENCE)


class UpgradeTest(ServeTest):
    domain = DOMAIN

    def open_house(self, first: Machine, *others: Machine) -> None:
        """The sale of March is archived, that of April is billed, and that of May is open."""
        retire = "--set 'machine.options=--retain-closed 1'"
        first.start(f"--domain {self.domain} --address 127.0.0.1 --set payment.provider=simulator --set files.store={self.directory}/shared"
                    f" --set backups.every=0 {retire}").open_sale()
        confirmation = "--store-is-shared" if "--store-is-shared" in first.run("cluster invite --help").stdout else ""
        first.ask(f"cluster invite {first.folder} {confirmation}")
        for machine in others:
            machine.start(f"--join {self.directory}/house.invite {retire}")
        first.ask("health --wait 100s --expect 3")
        until("the files are shared", lambda: (store := first.ask("files status"))["location"].endswith("/shared")
              and not store["moving_from"])
        first.ask("lot correct may/1 --steps 100 --reason Increments", "office")
        self.amounts = [100, 200]
        self.bidders = [first.new_bidder(name, amount) for name, amount in zip(("ann", "ben"), self.amounts)]
        first.ask("ledger house --name Moor --address 'Musterkai 12'", "office")
        for sale, photo in (("march", PHOTO.with_name("violin.jpg")), ("april", PHOTO)):
            for line in SALE.format(sale=sale, photo=photo).strip().splitlines():
                first.ask(line, "office")
        first.ask("ledger pdf --store-missing", "office")
        first.ask("sale archive march --unsettled", "office")
        for machine in (first, *others):
            until("the archived sale's replica has retired", (machine.folder / "data/node/archive/march.gavel").exists)
        self.assertEqual([row["open_minor"] > 0 for row in first.ask("ledger list", "office")], [True] * 6)

    def bid_until(self, done: threading.Event, site: Machine) -> None:
        """Every bid must be accepted at the first attempt."""
        while not done.wait(0.3):
            amount = self.amounts[-1] + 100
            site.bid(self.bidders[len(self.amounts) % 2], amount)
            self.amounts.append(amount)

    def install(self, programs: pathlib.Path, machine: Machine, site: Machine) -> None:
        """Restarts a machine with other programs, while bids arrive at another machine's site."""
        settings, bids, done = (machine.folder / "house.toml").read_text(), len(self.amounts), threading.Event()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            bidding = pool.submit(self.bid_until, done, site)
            try:
                machine.programs = programs
                machine.ask(f"serve {machine.folder} --check")
                machine.stop()
                machine.start()
                machine.ask("health --wait 60s --upgrading")
            finally:
                done.set()
            bidding.result()
        self.assertGreater(len(self.amounts), bids)
        self.assertTrue((programs / "gavel-node").samefile(f"/proc/{machine.children()['gavel-node']}/exe"))
        self.assertEqual((machine.folder / "house.toml").read_text(), settings)

    def check_upgraded(self, machine: Machine, books: dict[str, Any], amounts: list[int]) -> None:
        machine.wait_for_new_level()
        self.assertEqual(released.lost(books, machine.books()), [])
        self.assertEqual([bid["amount_minor"] // 100 for bid in machine.ask("sale export may bids", "office")], amounts)
        self.assertGreater(machine.ask("files verify")["files"], 6)
        self.assertIn("Jug", machine.http("/api/sales/march")[1])
        for invoice in ("march-0002", "april-0002"):
            due = books[invoice][0]["open_minor"]
            for line, balance in ((f"sale paid {invoice} --by bank --reference rest", 0),
                                  (f"ledger reverse {invoice} --reference rest", due),
                                  (f"ledger reverse {invoice} --reference deposit", due + 5000)):
                machine.ask(line, "office")
                self.assertEqual(machine.ask(f"ledger show {invoice}", "office")["open_minor"], balance, line)
        machine.ask("login ann", "ann")
        machine.ask("sale pay april-0001", "ann")
        self.assertEqual(machine.ask("ledger show april-0001", "office")["open_minor"], 0)
        for group in machine.ask("status")["groups"]:
            machine.ask(f"cluster verify {group['group']}")

    def use_upgraded_site(self, machine: Machine) -> None:
        """Runs after the last machine's upgrade, before any change to the books."""

    def restart(self, *machines: Machine) -> None:
        """Restarts the upgraded machines one at a time while bids arrive, and then all together."""
        machines[0].wait_for_new_level()
        for machine, site in zip(machines, (*machines[1:], machines[0])):
            self.install(machine.programs, machine, site)
        for machine in machines:
            machine.stop()
        for machine in machines:
            machine.launch()
        for machine in machines:
            machine.wait_until_ready()
        machines[0].ask("health --wait 100s --expect 3")
        for number, machine in enumerate(machines, len(self.amounts)):
            self.amounts.append(self.amounts[-1] + 100)
            machine.bid(self.bidders[number % 2], self.amounts[-1])

    def upgrade_and_restore(self, old: pathlib.Path, old_level: int) -> None:
        new = self.programs
        north, south, west = (Machine(self, name, old) for name in ("north", "south", "west"))
        self.open_house(north, south, west)
        books, first_bids = north.books(), list(self.amounts)
        shutil.copytree(north.ask(f"serve {north.folder} --back-up")["backup"], self.directory / "saved")

        self.install(new, north, site=south)
        self.install(new, south, site=north)
        north.ask(f"serve {north.folder} --back-up")
        self.install(old, north, site=west)
        north.ask(f"serve {north.folder} --back-up")
        self.assertEqual(north.books(), books)
        self.install(new, north, site=south)
        self.assertEqual(north.levels(), {old_level})
        self.install(new, west, site=north)
        self.use_upgraded_site(west)
        self.restart(north, south, west)
        self.check_upgraded(west, books, self.amounts)
        west.ask("health --wait 60s --expect 3")
        north.ask(f"serve {north.folder} --back-up")
        print(f"{len(self.amounts)} bids were accepted")

        for machine in (north, south, west):
            machine.stop()
            shutil.rmtree(machine.folder)
        shutil.rmtree(self.directory / "shared")
        spare = Machine(self, "spare", new).start(f"--restore {self.directory}/saved")
        spare.ask("login office", "office")
        spare.ask("ledger payouts mark-checked", "office")
        self.check_upgraded(spare, books, first_bids)


class FromPreviousRelease(UpgradeTest):
    domain = "127.0.0.1"  # The browser resolves no names.

    def open_house(self, first: Machine, *others: Machine) -> None:
        """A bank statement has paid the sale of June, and its payout run is open. So are three pages of the first machine."""
        super().open_house(first, *others)
        first.ask(HOUSE, "office")
        (self.directory / "people.csv").write_text(f"name,email,iban\nSue Brandt,sue@example.org,{iban(1)}\n")
        first.ask("person import people.csv --yes", "office")
        (seller,) = (row["id"] for row in first.ask("person list", "office") if row["name"] == "Sue Brandt")
        today = time.strftime("%F", time.gmtime())
        (self.directory / "statement.csv").write_text(f"Date,Amount,Currency,Name,Reference\n{today},1200.00,EUR,Ben,Invoice june-0001\n")
        for line in PAYOUT_SALE.format(seller=seller).strip().splitlines():
            first.ask(line, "office")

        self.amounts.append(self.amounts[-1] + 100)
        first.new_bidder("cleo", self.amounts[-1])
        self.pages = OpenPages(self)
        for page, path, user in (("lot", "sales/may/lots/1", "cleo"), ("catalogue", "sales/may", "ann"), ("office", "office", "office")):
            self.pages.do("open", page, f"{first.ready['url']}/{path}", {"name": user, "password": PASSWORD})
        self.pages.do("shows", "office", "#screen", "June")
        self.check_prices()

    def check_prices(self) -> None:
        for page, selector in (("lot", "#price"), ("catalogue", ".card")):
            self.pages.do("shows", page, selector, f"€{self.amounts[-1]:,}")

    def install(self, programs: pathlib.Path, machine: Machine, site: Machine) -> None:
        super().install(programs, machine, site)
        self.check_prices()

    def use_upgraded_site(self, machine: Machine) -> None:
        machine.wait_for_new_level()
        self.amounts.append(self.amounts[-1] + 100)
        self.pages.do("bid", "lot", str(self.amounts[-1]))
        self.check_prices()
        for link in ("Books", "Payout runs"):
            self.pages.do("follow", "office", link)
        self.pages.do("shows", "office", "#screen", "€900")

    def restart(self, *machines: Machine) -> None:
        super().restart(*machines)
        self.check_prices()
        self.pages.close()

    def check_upgraded(self, machine: Machine, books: dict[str, Any], amounts: list[int]) -> None:
        def balances() -> list[int]:
            return [machine.ask(f"ledger show {number}", "office")["open_minor"] for number in ("june-0001", "june-S0001")]
        super().check_upgraded(machine, books, amounts)
        self.assertEqual([row["status"] for row in machine.ask("ledger bank import statement.csv --yes", "office")], ["imported"])
        self.assertEqual(balances(), [0, 90000])
        machine.ask(f"ledger payouts export 1 --to {machine.name}.xml", "office")
        self.assertEqual((self.directory / f"{machine.name}.xml").read_bytes(), (self.directory / "sent.xml").read_bytes())
        machine.ask("ledger payouts confirm 1", "office")
        self.assertEqual(balances(), [0, 0])
        machine.ask("cluster verify house/ledger")

    def test_three_machines(self) -> None:
        """an upgrade, a downgrade and a restore keep all bids and documents, an open payout run, an imported statement and open pages"""
        self.upgrade_and_restore(released.previous_programs(), released.PREVIOUS_LEVEL)
