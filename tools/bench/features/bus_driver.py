"""Bids and watches over ZeroMQ for crowd_rows.py. It needs Debian's interpreter, which has pyzmq.

Each line of input calls a method of Driver, as in ["watch", 100], and each line of output is a result. $GAVEL_KEY is the operator key.
"""

import collections
import itertools
import json
import os
import pathlib
import resource
import secrets
import sys
import time
from collections.abc import Iterator
from concurrent.futures import Future
from typing import Any

import msgpack  # type: ignore[import]
import zmq  # type: ignore[import]

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "client/python"))

import gavel  # type: ignore[import]  # noqa: E402
from gavel import codec  # type: ignore[import]  # noqa: E402
from gavel.keys import Key  # type: ignore[import]  # noqa: E402
from gavel.messages import sale  # type: ignore[import]  # noqa: E402

PATIENCE = 60  # seconds
IN_FLIGHT = 400
TIMED_WATCHERS = 10
START_PRICE = 10_000  # cents


class Watcher:
    """A visitor's own connection. A gavel.Client has several threads, so a thousand of them would load the machine more than the node."""

    def __init__(self, key: Key) -> None:
        host, _, port = os.environ["GAVEL_NODE"].rpartition(":")
        self.id, self.level = secrets.randbits(63) | 1, 4
        self.socket: Any = zmq.Context.instance().socket(zmq.DEALER)
        self.socket.linger, self.socket.rcvhwm, self.socket.rcvtimeo = 0, 0, 1000 * PATIENCE
        self.socket.curve_serverkey = key.server
        self.socket.curve_publickey, self.socket.curve_secretkey = zmq.curve_keypair()
        self.socket.connect(f"tcp://{host}:{int(port) + key.port_offset}")
        self.arrivals: list[float] = []  # Of each event
        self.level = min(codec.LEVEL, self.greet()[3])
        self.greet()

    def send(self, kind: int, *fields: object) -> None:
        self.socket.send(msgpack.packb([1, b"gavel", 0, self.id, self.level, kind, fields]))

    def receive(self) -> tuple[int, Any]:
        *_, kind, fields = msgpack.unpackb(self.socket.recv())
        if kind in (codec.REFUSED, codec.REDIRECT, codec.PUSHED_GAP, codec.WATCH_REFUSED):
            raise RuntimeError(f"a watcher received message {kind}: {fields}")
        if kind == codec.PUSHED:
            self.arrivals.append(time.monotonic())
        return kind, fields

    def wait_for(self, kind: int) -> Any:
        while (message := self.receive())[0] != kind:
            pass
        return message[1]

    def greet(self) -> Any:
        self.send(codec.HELLO, self.id, b"", False, 0)
        return self.wait_for(codec.WELCOME)


class Driver:
    def __init__(self, client: gavel.Client, name: str, public_key: str) -> None:
        self.client, self.group, self.key = client, client.find_sale(name).group, Key.read(public_key)
        self.bidders: list[bytes] = []
        self.watchers: list[Watcher] = []
        self.bids: collections.Counter[int] = collections.Counter()  # By lot

    def register(self, count: int) -> None:
        """These bidders have no e-mail address, so no mail is queued in the background."""
        self.bidders = [f"bidder-{number}".encode() for number in range(count)]
        revision = self.client.call(sale.AskSale(), self.group).revision
        for future in [self.client.submit_command(self.group, sale.Enrol(name.decode(), revision)) for name in self.bidders]:
            future.result()

    def next_bid(self, lot: int) -> bytes:
        """Each bid is one cent higher than the lot's last, and outbids another bidder. Named messages would take twice as long."""
        self.bids[lot] += 1
        bidder = self.bidders[(lot + self.bids[lot]) % len(self.bidders)]
        return bytes(msgpack.packb([sale.Bid.KIND, [str(lot).encode(), bidder, [START_PRICE + self.bids[lot], b"EUR"], False, True,
                                                    sale.Via.ONLINE, [0, b"EUR"], False]]))

    def place(self, lots: Iterator[int]) -> None:
        pending: collections.deque[Future[Any]] = collections.deque()
        for lot in lots:
            pending.append(self.client.submit_command(self.group, self.next_bid(lot)))
            if len(pending) == IN_FLIGHT:
                for _ in range(IN_FLIGHT // 2):
                    check_accepted(pending.popleft().result().body)
        for future in pending:
            check_accepted(future.result().body)

    def fill(self, bids: int, lots: int) -> None:
        """Every tenth bid is on lot 1."""
        others = itertools.cycle(range(2, lots + 1))
        self.place(next(others) if number % 10 else 1 for number in range(bids))

    def outbid_all(self, people: int) -> None:
        """Enters bids for the house's first people, who have paddles. All but the last are outbid."""
        self.bidders = [f"person:{number + 1}".encode() for number in range(people)]
        self.place(itertools.repeat(1, people))

    def watch(self, count: int) -> None:
        """Adds watchers of the whole sale, until there are `count`."""
        while len(self.watchers) < count:
            self.watchers.append(Watcher(self.key))
        for watcher in self.watchers:
            watcher.send(codec.WATCH, self.group, 0, 0, b"")
            watcher.send(codec.PING, 1)
        for watcher in self.watchers:
            watcher.wait_for(codec.PONG)
            watcher.arrivals.clear()

    def bid_steadily(self, bids: int, per_second: int, lots: int) -> list[float]:
        """Returns the seconds from each bid's response to its event at a few watchers. The others are read later."""
        timed = {watcher.socket: watcher for watcher in self.watchers[::max(1, len(self.watchers) // TIMED_WATCHERS)]}

        def read(seconds: float) -> None:
            """Waits for an event, and reads all that have arrived."""
            while ready := zmq.select(list(timed), [], [], seconds)[0]:
                for socket in ready:
                    timed[socket].receive()
                seconds = 0
        start, responses = time.monotonic(), []
        for number in range(bids):
            check_accepted(self.client.command(self.group, self.next_bid(number % lots + 1)).body)
            responses.append(time.monotonic())
            read(0)
            while (left := start + (number + 1) / per_second - time.monotonic()) > 0:
                read(left)
        while any(len(watcher.arrivals) < bids for watcher in timed.values()) and time.monotonic() < responses[-1] + PATIENCE:
            read(1)
        return [arrival - response for watcher in timed.values() for arrival, response in zip(watcher.arrivals, responses)]

    def receive_all(self, events: int) -> None:
        for watcher in self.watchers:
            while len(watcher.arrivals) < events:
                watcher.receive()


def check_accepted(body: bytes) -> None:
    kind, fields = msgpack.unpackb(body)
    if (kind, fields[0]) != (sale.BidReply.KIND, sale.Verdict.ACCEPTED):
        raise RuntimeError(f"a bid was refused: {fields}")


def main() -> None:
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    zmq.Context.instance().set(zmq.MAX_SOCKETS, 4096)
    with gavel.Client(timeout=PATIENCE) as client:
        driver = Driver(client, *sys.argv[1:])
        for method, *parameters in map(json.loads, sys.stdin):
            print(json.dumps(getattr(driver, method)(*parameters)), flush=True)


if __name__ == "__main__":
    main()
