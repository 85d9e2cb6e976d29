#!/usr/bin/env python3
"""Measures bids during a closing rush: without a backup, during the first backup of many photographs, and during the next.

One `gavel serve` runs from $GAVEL_BIN or build/bin, in $TMPDIR. Bids arrive over HTTP at a fixed rate, each viewer follows one lot
over a WebSocket, and one lot closes every second. Latency counts from a bid's scheduled time. The sale has no soft close, so only an
outage can extend a lot. The exit code is 1 if a lot is extended, or if a bid or a backup fails.
"""

import argparse
import asyncio
import json
import os
import pathlib
import random
import re
import resource
import subprocess
import sys
import time
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "tools/cluster"))
from after_restore_test import put_file  # noqa: E402
from served import PASSWORD, PATIENCE, Served, ServeTest  # noqa: E402

LOTS = 1000
CONTESTED = 500  # Bids go to this many of the lots that close next.
FIRST_CLOSING = 10
BIDDERS = 100
PHOTOGRAPH_BYTES = 500_000
API = "/api/sales/rush"


class Connection:
    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self.reader, self.writer = reader, writer
        self.token = ""

    async def post(self, path: str, body: Any) -> Any:
        text = json.dumps(body)
        login = f"Authorization: Bearer {self.token}" if self.token else "Gavel-Token: 1"
        self.writer.write(f"POST {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n{login}\r\nContent-Type: application/json\r\n"
                          f"Content-Length: {len(text)}\r\n\r\n{text}".encode())
        (length,) = re.findall(rb"(?i)content-length: (\d+)", await self.reader.readuntil(b"\r\n\r\n"))
        return json.loads(await self.reader.readexactly(int(length)))

    def send_frame(self, payload: bytes, opcode: int = 1) -> None:
        self.writer.write(bytes([0x80 | opcode, 0x80 | len(payload), 0, 0, 0, 0]) + payload)

    async def follow(self, lot: int, place: str) -> None:
        self.writer.write(f"GET {API}?feed=selective&from={place} HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\n"
                          f"Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {'A' * 22}==\r\n\r\n".encode())
        head = await self.reader.readuntil(b"\r\n\r\n")
        assert b" 101 " in head, head
        self.send_frame(json.dumps({"selection": 1, "lots": [], "open": str(lot)}).encode())

    async def read_feed(self) -> None:
        ping, pong = 9, 10
        while True:
            kind, length = await self.reader.readexactly(2)
            if length > 125:
                length = int.from_bytes(await self.reader.readexactly(2 if length == 126 else 8), "big")
            payload = await self.reader.readexactly(length)
            if kind & 15 == ping:
                self.send_frame(payload, pong)
            elif ack := re.search(rb'"ack":\d+', payload):
                self.send_frame(b"{" + ack[0] + b"}")


class Rush:
    def __init__(self, house: Served, options: argparse.Namespace) -> None:
        self.house, self.options = house, options
        self.idle_bidders: asyncio.Queue[Connection] = asyncio.Queue()
        self.feeds: list[asyncio.Task[None]] = []
        self.random = random.Random(1)
        self.amount = self.failed = 0
        self.opened = 0.0

    async def connect(self) -> Connection:
        return Connection(*await asyncio.open_connection(*self.house.ready["url"].removeprefix("http://").split(":")))

    async def gather_crowd(self) -> None:
        sale = self.house.api("sales/rush")
        tokens, desk = [], await self.connect()
        for number in range(BIDDERS):
            desk.token = ""
            desk.token = (await desk.post("/api/account/sign-up", {"name": f"bidder{number}x", "password": PASSWORD}))["token"]
            await desk.post("/api/person", {"details": {"name": "Bidder", "email": f"{number}@example.org"}})
            await desk.post(f"{API}/register", {"revision": sale["sale"]["revision"]})
            tokens.append(desk.token)
        place = self.house.api("sales/rush")["place"]
        for number in range(self.options.viewers):
            viewer = await self.connect()
            await viewer.follow(1 + number % CONTESTED, place)
            self.feeds.append(asyncio.create_task(viewer.read_feed()))
        for token in tokens:
            bidder = await self.connect()
            bidder.token = token
            self.idle_bidders.put_nowait(bidder)

    async def bid(self, due: float) -> float:
        bidder = await self.idle_bidders.get()
        lot = 1 + int(time.monotonic() - self.opened) + self.random.randrange(CONTESTED)
        self.amount += 100
        reply = await bidder.post(f"{API}/lots/{lot}/bids", {"amount": {"minor": self.amount, "currency": "EUR"}, "meant": True})
        self.idle_bidders.put_nowait(bidder)
        if "verdict" not in reply:
            self.failed += 1
            print(reply, file=sys.stderr)
        return time.monotonic() - due

    async def measure(self, name: str, command: list[str]) -> None:
        """Bids until the command ends."""
        begun, end = time.monotonic(), self.opened + self.options.limit
        if begun >= end:
            return
        bids: list[asyncio.Task[float]] = []
        with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
            while (code := process.poll()) is None and (due := begun + len(bids) / self.options.rate) < end:
                await asyncio.sleep(due - time.monotonic())
                bids.append(asyncio.create_task(self.bid(due)))
            seconds = time.monotonic() - begun
            times = sorted(await asyncio.wait_for(asyncio.gather(*bids), PATIENCE))
            process.terminate()
        self.failed += bool(code)
        p50, p99, worst = (1000 * times[int(share * (len(times) - 1))] for share in (0.5, 0.99, 1))
        print(f"{name:13}{seconds:8.0f}{len(times):8}{p50:8.1f}{p99:8.1f}{worst:8.0f}" + "  unfinished" * (code is None), flush=True)

    def closing_times(self) -> list[str]:
        return [lot["ends"] for lot in self.house.ask("lot list rush", "office")]

    async def run(self) -> int:
        await self.gather_crowd()
        self.opened = time.monotonic()
        self.house.ask(f"sale start rush --duration {FIRST_CLOSING}s --every 1s", "office")
        planned = self.closing_times()
        await asyncio.sleep(3)  # The viewers receive the opening.
        print("PHASE         SECONDS    BIDS  P50 ms  P99 ms  MAX ms")
        await self.measure("no backup", ["sleep", str(self.options.baseline)])
        for name in ("first backup", "next backup"):
            await self.measure(name, self.house.command(f"serve {self.house.folder} --back-up"))
        self.failed += sum(feed.done() for feed in self.feeds) + len(list(self.house.folder.glob("findings/*_failed")))
        extended = sum(before != after for before, after in zip(planned, self.closing_times(), strict=True))
        print(f"{extended} lots extended, {self.failed} failures")
        return int(extended + self.failed > 0)


def prepare(house: Served, options: argparse.Namespace) -> None:
    restic = f" --set machine.restic-repository={house.folder}-copy --set machine.restic-password=measured"
    house.start("--set backups.every=0" + restic * options.restic).open_sale()
    catalogue = house.test.directory / "lots.csv"
    catalogue.write_text("lot,title,start\n" + "".join(f"{lot},Clock,1\n" for lot in range(1, LOTS + 1)))
    for line in ("sale add rush Rush --steps 1", f"sale import rush {catalogue}"):
        house.ask(line, "office")
    store = house.ask("files status")["location"]
    for _ in range(int(options.gigabytes * 1e9 / PHOTOGRAPH_BYTES)):
        put_file(store, os.urandom(PHOTOGRAPH_BYTES))
    os.sync()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter)
    parser.add_argument("--gigabytes", type=float, default=5, help="the size of the photographs, which are random data")
    parser.add_argument("--rate", type=int, default=200, help="bids per second")
    parser.add_argument("--viewers", type=int, default=2000, help="the number of WebSockets")
    parser.add_argument("--baseline", type=int, default=15, help="seconds of bidding without a backup")
    parser.add_argument("--limit", type=int, default=480, choices=range(10, 481), metavar="SECONDS", help="stop bidding after this long")
    parser.add_argument("--restic", action="store_true", help="also copy each backup to a restic repository on the same disk")
    options = parser.parse_args()
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    fixture = ServeTest()
    fixture.setUp()
    house = Served(fixture, "north")
    try:
        prepare(house, options)
        return asyncio.run(Rush(house, options).run())
    finally:
        if house.process:
            house.process.end(PATIENCE)
        fixture.doCleanups()


if __name__ == "__main__":
    sys.exit(main())
