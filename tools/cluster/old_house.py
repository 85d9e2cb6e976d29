#!/usr/bin/env python3
"""Compares a house that has many archived sales with a house that has none, and measures the search across sales.

Each house is one temporary node and one web server. tools/bench/README.md describes the method.
"""

import argparse
import concurrent.futures
import datetime
import itertools
import json
import os
import pathlib
import random
import re
import shutil
import statistics
import struct
import sys
import tempfile
import time
import zlib
from typing import Any, NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
sys.dont_write_bytecode = True

import metrics  # noqa: E402
import procfs  # noqa: E402
import web_server  # noqa: E402
from local_cluster import ROOT, LocalCluster  # noqa: E402
from processes import Failure, Process, wait_until  # noqa: E402
from web_user import PASSWORD, WebUser, body_of, fetch  # noqa: E402

PATIENCE = 300  # seconds
CACHE_SECONDS = 2.1  # The web server shares a node's response for up to two seconds.
STALE_SECONDS = 10.5  # After this time, a search waits for an update of the index.
OPEN_SALES = 2
CATALOGUES = 20
CONSIGNORS = 20
PHOTO_SIDE = 800  # pixels
TAKINGS_DAY = datetime.date.today() - datetime.timedelta(days=2)  # Only the latest finished sale is paid on this day.
MATERIALS = "brass oak silver walnut porcelain bronze glass mahogany pewter marble".split()
THINGS = "chair table clock vase lamp mirror bowl chest figure print ring globe".split()
PAGES = {
    "home page": ("", ["/", "/api/sales?state=current", "/api/sales?state=past&archived=include&limit=10"]),
    "my bids, without bids": ("newcomer", ["/api/account/bids?limit=5"]),
    "my bids, with a lot in every sale": ("regular", ["/api/account/bids?limit=5"]),
    "my bids, refreshed": ("regular", ["/api/account/bids?archived=exclude&limit=5", "/api/account/watchlist"]),
    "office: sales": ("office", ["/api/sales?archived=include&limit=25"]),
    "office: people": ("office", ["/api/people/search", "/api/people/duplicates", "/api/people/invalid-tax"]),
    "office: a person's lots": ("office", ["/api/people/1/lots"]),
    "office: one day's takings": ("office", [f"/api/ledger/reports/takings?from={TAKINGS_DAY}&until={TAKINGS_DAY}"]),
    "office: Books": ("office", [f"/api/ledger/{part}" for part in "summary open-documents accounts closing-date cards/search".split()]),
    "office: Books, the amounts not invoiced": ("office", ["/api/ledger/uninvoiced"]),
    "office: a sale's Bidders tab": ("office", ["/api/settings", "/api/sales/week0/bidders/search", "/api/sales/week0/parties/review"]),
    "office: finding one person": ("office", ["/api/people/search?q=buyer3@week0.example"]),
}
SEARCHES = {
    "no words": "",
    "a rare word": "q=word9000",
    "two words": "q=brass+clocks",
    "a word in every lot": "q=antique",
    "three words in every lot, by price": "q=antique+good+condition&sort=highest&status=sold",
    "two common words, never together": "q=english+french",
}


class SaleSize(NamedTuple):
    lots: int
    buyers: int  # They are new people, and have the paddles from 3.
    photos: int


def cpu_ms(process: Process) -> float:
    return 1000 * procfs.cpu_seconds(process.pid)


def resident_mb(process: Process) -> float:
    return procfs.memory_bytes(process.pid) / 1e6


def read_mb(*pids: int) -> float:
    """What the processes and their finished children have read from files, whether cached or not."""
    return sum(procfs.number(pid, "rchar", "io") for pid in pids) / 1e6


def noise_png(chance: random.Random) -> bytes:
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    rows = b"".join(b"\0" + chance.randbytes(3 * PHOTO_SIDE) for _ in range(PHOTO_SIDE))
    header = struct.pack(">IIBBBBB", PHOTO_SIDE, PHOTO_SIDE, 8, 2, 0, 0, 0)
    return b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IDAT", zlib.compress(rows, 0)) + chunk(b"IEND", b"")


def write_spreadsheets(directory: pathlib.Path, size: SaleSize) -> None:
    """Each description has 30 words, of which 25 follow Zipf's law. Four lots in five are sold, the first to paddle 1."""
    chance = random.Random(1)
    words = [f"word{rank}" for rank in range(1, 20_001)]
    weights = list(itertools.accumulate(1 / rank for rank in range(1, len(words) + 1)))
    lots = range(1, size.lots + 1)
    paddles = itertools.chain([1], itertools.cycle(range(2, size.buyers + 3)))
    buyers = dict(zip((lot for lot in lots if lot % 5), paddles))
    (directory / "consignors.csv").write_text("name\n" + "".join(f"Consignor {number}\n" for number in range(CONSIGNORS)))
    for number in range(CATALOGUES):
        (directory / f"lots{number}.csv").write_text("lot,title,start,seller,description\n" + "".join(
            f"{lot},{chance.choice(MATERIALS)} {chance.choice(THINGS)} {lot},100,person:{2 + lot // 5 % CONSIGNORS},"
            f"{('English', 'French')[lot % 2]} antique in good "
            f"condition {' '.join(chance.choices(words, cum_weights=weights, k=25))}\n" for lot in lots))
        (directory / f"results{number}.csv").write_text("lot,paddle,price\n" + "".join(
            f"{lot},{paddle},{chance.randrange(100, 900, 10)}\n" for lot, paddle in buyers.items()))


class House:
    def __init__(self, directory: pathlib.Path, size: SaleSize) -> None:
        self.size = size
        self.cluster = LocalCluster(directory, tied=True, options=["--metrics", "127.0.0.1", "--retain-closed", "1s"])
        self.users: dict[str, WebUser] = {}
        self.figures: dict[str, list[float]] = {}

    @property
    def node(self) -> Process:
        return self.cluster.node(1).process

    def record(self, name: str, value: float) -> None:
        self.figures.setdefault(name, []).append(value)

    def ask(self, *arguments: object) -> Any:
        return self.cluster.client().ask("--timeout", 60, *arguments, timeout=PATIENCE)

    def fill(self, archived: int, current: int) -> None:
        self.cluster.start(1)
        self.cluster.wait_joined()
        self.ask("person", "add", "--name", "Dealer")
        self.ask("person", "import", self.cluster.directory.parent / "consignors.csv", "--yes")
        for name, role in (("office", "house"), ("regular", "bidder"), ("newcomer", "bidder")):
            self.cluster.client().add_account(name, role, PASSWORD, PATIENCE)
        self.start_site()
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            for done, _ in enumerate(pool.map(lambda age: self.add_sale(age, age >= current), reversed(range(archived + current))), 1):
                if done % 50 == 0:
                    print(f"created {done} of {archived + current} sales", file=sys.stderr)
        self.cluster.web.end(PATIENCE)
        wait_until("the archived sales have left the node", lambda: self.hosted_sales() == current, PATIENCE, 0.5)

    def add_sale(self, age: int, archives: bool) -> None:
        sale, files = f"week{age}", self.cluster.directory.parent
        self.ask("sale", "add", sale, f"Weekly sale {age}", "--premium", 25, "--tax", 19)
        self.ask("sale", "import", sale, files / f"lots{age % CATALOGUES}.csv")
        self.ask("sale", "register", sale, "--bidder", "regular")
        self.ask("sale", "register", sale, "--person", 1)
        self.add_buyers(sale)
        self.add_photos(sale)
        if age < OPEN_SALES:
            self.ask("sale", "start", sale, "--duration", "24h")
            self.ask("bid", f"{sale}/1", 100, "--bidder", "regular")
            return
        self.ask("sale", "import-results", sale, files / f"results{age % CATALOGUES}.csv", "--reason", "Sold in the room", "--yes")
        self.ask("sale", "end", sale, "--reason", "The sale is over", "--yes")
        self.bill_and_pay(sale, age - OPEN_SALES)
        if archives:
            self.ask("sale", "archive", sale, "--unsettled", "--yes")

    def add_buyers(self, sale: str) -> None:
        for paddle in range(3, self.size.buyers + 3):
            details = {"name": f"Buyer {sale} {paddle}", "email": f"buyer{paddle}@{sale}.example",
                       "billing": {"street": f"{sale} Lane {paddle}", "postcode": "10115", "city": "Berlin", "country": "DE"}}
            person = self.users["office"].post("people", people=[{"details": details}])["ids"][0]
            self.users["office"].post(f"sales/{sale}/paddles", person=person, paddle=paddle)

    def add_photos(self, sale: str) -> None:
        if self.size.photos == 0:
            return
        chance = random.Random(sale)
        with tempfile.TemporaryDirectory(dir=self.cluster.directory.parent) as folder:
            for lot in range(1, self.size.photos + 1):
                (pathlib.Path(folder) / f"{lot}.png").write_bytes(noise_png(chance))
            self.ask("sale", "photos", sale, folder)

    def bill_and_pay(self, sale: str, weeks: int) -> None:
        """In every fifth sale, one invoice stays unpaid. A payment's date must be within a year of its invoice."""
        day = TAKINGS_DAY - datetime.timedelta(weeks=min(weeks, 50))
        noon = int(datetime.datetime.combine(day, datetime.time(12), datetime.timezone.utc).timestamp()) * 1000
        self.ask("sale", "bill", sale, "--yes")
        self.ask("ledger", "settle", sale)
        despite = ["early_date"] if weeks % 5 else ["early_date", "unpaid_lots"]
        for document in self.users["office"].get(f"sales/{sale}/documents")["documents"][0 if weeks % 5 else 1:]:
            number = document["number"]
            self.users["office"].post("ledger/payments", document=number, date=noon, force=True, despite=despite, idempotency_key=number)

    def hosted_sales(self) -> int:
        return len(set(re.findall(r'group="(week\d+)"', metrics.read(self.cluster.node(1).metrics_url))))

    def measure_start(self) -> None:
        self.node.end(PATIENCE)
        self.cluster.launch(self.cluster.node(1))
        self.cluster.wait_serving(self.cluster.nodes, PATIENCE)
        self.ask("lot", "show", "week0/1")
        time.sleep(1)
        self.record("node: start-up, CPU ms", cpu_ms(self.node))
        self.record("node: memory after start-up, MB", resident_mb(self.node))

    def start_site(self) -> None:
        options = ["--node", self.cluster.node(1).address(), "--rate", "100000"]
        self.cluster.web, site = web_server.launch(self.cluster, False, options, timeout=PATIENCE)
        self.users = {name: WebUser(site, lambda: PATIENCE) for name in ("", "office", "regular", "newcomer")}
        for name in filter(None, self.users):
            self.users[name].log_in("account/login", name)

    def visit(self, name: str) -> None:
        visitor, paths = PAGES[name]
        user = self.users[visitor]
        for path in paths:
            body_of(fetch(user.site + path, PATIENCE, headers=user.headers), path)

    def measure_page(self, name: str) -> None:
        requests = metrics.requests(self.cluster.node(1).metrics_url)
        before = cpu_ms(self.node) + cpu_ms(self.cluster.web)
        self.visit(name)
        self.record(f"{name}, CPU ms", cpu_ms(self.node) + cpu_ms(self.cluster.web) - before)
        self.record(f"{name}, requests", metrics.requests(self.cluster.node(1).metrics_url) - requests)

    def measure_health(self) -> None:
        before = cpu_ms(self.node)
        self.cluster.client().run("health")
        self.record("node: gavel health, CPU ms", cpu_ms(self.node) - before)

    def measure_backups(self) -> None:
        """The second backup has no new files."""
        with tempfile.TemporaryDirectory(dir=self.cluster.directory.parent) as folder:
            first, second = pathlib.Path(folder) / "first.gavel", pathlib.Path(folder) / "second.gavel"
            for name, options in (("first backup", ["--to", first]), ("backup with --previous", ["--to", second, "--previous", first])):
                before = read_mb(os.getpid(), self.node.pid)
                self.ask("cluster", "backup", "--separate-files", *options)
                self.record(f"{name}, MB read", read_mb(os.getpid(), self.node.pid) - before)
            files = pathlib.Path(f"{second}.files").rglob("*")
            self.record("backup: photographs and other files, MB", sum(path.stat().st_size for path in files if path.is_file()) / 1e6)
            self.record("backup: databases and current sales, MB", second.stat().st_size / 1e6)

    def search(self, query: str) -> tuple[float, Any]:
        """The milliseconds until the response, and the response."""
        start = time.monotonic()
        text = self.users[""].request(f"lots?{query}")
        return 1000 * (time.monotonic() - start), json.loads(text)


def compare(young: House, old: House, rounds: int, samples: int) -> None:
    houses = (young, old)
    for house in houses:
        for _ in range(rounds):
            house.measure_start()
        house.start_site()
        for page in PAGES:
            house.visit(page)
    for sample, page in itertools.product(range(samples), PAGES):
        before = [cpu_ms(house.node) for house in houses]
        time.sleep(CACHE_SECONDS)
        for house, earlier in zip(houses, before):
            house.record("node: idle, CPU ms per second", (cpu_ms(house.node) - earlier) / CACHE_SECONDS)
        for house in reversed(houses) if sample % 2 else houses:
            house.measure_page(page)
    for _, house in itertools.product(range(rounds), houses):
        house.measure_health()
        house.record("node: memory after these pages, MB", resident_mb(house.node))
    for house in houses:
        house.record("web server: memory after these pages, MB", resident_mb(house.cluster.web))
        house.measure_backups()
    print(f"{'':50}{'YOUNG':>9}{'OLD':>9}{'RATIO':>9}")
    for name in young.figures:
        first, second = (statistics.median(house.figures[name]) for house in houses)
        print(f"{name:50}{first:9.1f}{second:9.1f}" + (f"{second / first:9.2f}" if first else ""), flush=True)


def measure_search(house: House, lots: int) -> None:
    start = time.monotonic()
    wait_until("all sales are indexed", lambda: house.search("limit=1")[1]["pending_sales"] == 0, PATIENCE, 0.5)
    print(f"\nIndexed {lots} lots in {time.monotonic() - start:.1f} s. "
          f"The web server uses {resident_mb(house.cluster.web):.0f} MB, and the node {resident_mb(house.node):.0f} MB.")
    print(f"{'SEARCH':46}{'COUNTED':>9}{'P50 ms':>9}{'MAX ms':>9}")
    for name, query in SEARCHES.items():
        times, pages = zip(*(house.search(query) for _ in range(20)))
        print(f"{name:46}{pages[0]['count']:9}{statistics.median(times):9.1f}{max(times):9.1f}", flush=True)
    time.sleep(STALE_SECONDS)
    took, page = house.search("q=antique")
    print(f"{'the first after a pause':46}{page['count']:9}{took:9.1f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sales", type=int, default=500, help="the number of sales in the old house (500)")
    parser.add_argument("--current", type=int, default=25, help="the number of sales that are not archived, in both houses (25)")
    parser.add_argument("--lots", type=int, default=600, help="the number of lots in each sale (600)")
    parser.add_argument("--buyers", type=int, default=80, help="the number of new people who buy in each sale (80)")
    parser.add_argument("--photos", type=int, default=5, help="the number of lots in each sale that have a photograph (5)")
    parser.add_argument("--rounds", type=int, default=3, help="restart each node and check its health this many times (3)")
    parser.add_argument("--samples", type=int, default=11, help="measure each page this many times (11)")
    parser.add_argument("--dir", type=pathlib.Path, default=ROOT / "build", help="where the temporary files go (build)")
    options = parser.parse_args()
    if not OPEN_SALES <= options.current <= options.sales or options.lots < 5 or min(options.rounds, options.samples) < 1:
        parser.error(f"--current must be from {OPEN_SALES} to --sales, --lots at least 5, and --rounds and --samples at least 1")
    if options.buyers < 1 or not 0 <= options.photos <= options.lots:
        parser.error("--buyers must be at least 1, and --photos from 0 to --lots")
    size = SaleSize(options.lots, options.buyers, options.photos)
    directory = pathlib.Path(tempfile.mkdtemp(prefix="old-house.", dir=options.dir)).resolve()
    young, old = House(directory / "young", size), House(directory / "old", size)
    try:
        start = time.monotonic()
        write_spreadsheets(directory, size)
        young.fill(0, options.current)
        old.fill(options.sales - options.current, options.current)
        print(f"created both houses in {time.monotonic() - start:.0f} s", file=sys.stderr)
        compare(young, old, options.rounds, options.samples)
        measure_search(old, options.sales * options.lots)
    finally:
        for house in (young, old):
            house.cluster.kill_all()
        shutil.rmtree(directory, ignore_errors=True)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"old_house.py: {failure}")
