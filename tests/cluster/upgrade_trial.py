"""A house of three machines is upgraded from 1.2.0 as upgrade.md describes. `make serve-trials` runs this test.

The repository has only `gavel` and `gavel-node` of 1.2.0, so by default they run with today's other programs. To use the
whole release, set GAVEL_RELEASED_BIN to a folder with its programs.
"""

import concurrent.futures
import os
import pathlib
import shlex
import shutil
import threading
from typing import Any

from served import DOMAIN, PHOTO, Served, ServeTest, until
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
READS = ("ledger list", "ledger journal", "lot list march", "lot photos march/1", "sale audit march", "sale export march bids",
         "sale export march results", "sale invoices march")


class Machine(Served):
    """A machine with its own installed programs."""

    def __init__(self, test: ServeTest, name: str, programs: pathlib.Path) -> None:
        super().__init__(test, name)
        self.programs = programs

    def command(self, line: str) -> list[str]:
        return [str(self.programs / "gavel"), *shlex.split(line)]

    def arguments(self, options: str) -> str:
        """After the first start, the command has no options, as in the systemd unit."""
        return f"serve {self.folder} {options}" if self.process else super().arguments(options)

    def levels(self) -> set[int]:
        return {group["level"] for group in self.ask("status")["groups"]}

    def books(self) -> dict[str, Any]:
        """The documents with their PDFs, and the archived sale."""
        books = {line: self.ask(line, "office") for line in READS}
        for number in (row["document"] for row in books["ledger list"]):
            pdf = self.test.directory / f"{number}.pdf"
            self.ask(f"ledger pdf {number} {pdf}", "office")
            books[number] = [self.ask(f"ledger show {number}", "office"), pdf.read_bytes()]
            pdf.unlink()
        return books


class Upgrade(ServeTest):
    def released_programs(self) -> pathlib.Path:
        if folder := os.environ.get("GAVEL_RELEASED_BIN"):
            return pathlib.Path(folder).resolve()
        programs = released.programs(self.directory / "released", released.FORMAT_4)
        for name in ("gavel-web", "gavel-mail", "gavel-payment", "gavel-pdf"):
            shutil.copy(self.programs / name, programs)
        return programs

    def open_house(self, first: Machine, *others: Machine) -> None:
        """The sale of March is archived, that of April is billed, and that of May is open."""
        retire = "--set 'machine.options=--retain-closed 1'"
        first.start(f"--domain {DOMAIN} --address 127.0.0.1 --set payment.provider=simulator --set files.store={self.directory}/shared"
                    f" --set backups.every=0 {retire}").open_sale()
        first.ask(f"cluster invite {first.folder}")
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
        until("all groups are at level 6", lambda: machine.levels() == {6})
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

    def test_three_machines(self) -> None:
        """an upgrade, a downgrade and a restore of a backup of 1.2.0 keep all bids, documents and settings"""
        old, new = self.released_programs(), self.programs
        north, south, west = (Machine(self, name, old) for name in ("north", "south", "west"))
        self.open_house(north, south, west)
        books, first_bids = north.books(), list(self.amounts)
        self.assertEqual([row["open_minor"] > 0 for row in books["ledger list"]], [True] * 6)
        shutil.copytree(north.ask(f"serve {north.folder} --back-up")["backup"], self.directory / "saved")

        self.install(new, north, site=south)
        self.install(new, south, site=north)
        north.ask(f"serve {north.folder} --back-up")
        self.install(old, north, site=west)
        north.ask(f"serve {north.folder} --back-up")
        self.assertEqual(north.books(), books)
        self.install(new, north, site=south)
        self.assertEqual(north.levels(), {4})
        self.install(new, west, site=north)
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
        self.check_upgraded(spare, books, first_bids)
