#!/usr/bin/python3
"""Bid exactly once in an auction, and watch it, even if a node fails.

GAVEL_CLUSTER and GAVEL_BEACON_PORT name a cluster with a node on this machine. For any other, add --node.
The cluster must not require a key or accounts.
The numbers in the comments are the steps of tools/docs/how-to/write-a-client.md.
"""

import argparse
import os
import re
import secrets
import select
import socket
import sys
import time
from collections.abc import Iterator
from decimal import Decimal
from typing import Any, NamedTuple

try:
    import msgpack  # type: ignore[import]
    import zmq  # type: ignore[import]
except ImportError as error:
    sys.exit(f"{error}. Run: sudo apt install python3-zmq python3-msgpack, and start this program with /usr/bin/python3")

Fields = list[Any]

FEATURE_LEVEL, METADATA_GROUP = 3, 1
BEACON, PROBE, HELLO, WELCOME, REFUSED, CALL, ANSWER, WATCH, PUSHED, PUSHED_GAP, PING = 50, 51, 60, 61, 62, 63, 64, 65, 67, 68, 69
REDIRECT, BYE, ANSWERS, CREDENTIAL, WATCH_STALLED = 73, 74, 85, 86, 1030
ASK_AUCTION, AUCTION_ANSWER, BID, NEW_HIGHEST, CLOSED, ASK_SHOW = 123, 133, 152, 170, 173, 180
OPEN, COMMAND, QUERY = 1, 2, 3
OK, BUSY, UNKNOWN_GROUP, LOST = 1, 4, 5, 7
VERDICTS = ("accepted", "too low", "below increment", "not open", "closed", "own item", "wrong currency", "unknown auction",
            "limit exceeded", "busy", "bad name")
DECIMALS = {0: b"BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF", 3: b"BHD IQD JOD KWD LYD OMR TND", 4: b"CLF UYW"}
EXIT_USAGE, EXIT_REJECTED, EXIT_NOT_FOUND, EXIT_NO_QUORUM, EXIT_UNKNOWN, EXIT_INTERRUPTED = 2, 3, 4, 5, 6, 130
RESPONSE_SECONDS, PROBE_SECONDS, RETRY_SECONDS = 2, 1, 60
LOOPBACK, LOOPBACK_BROADCAST, MACHINE_GROUP = "127.0.0.1", "127.255.255.255", "239.255.74.20"


class Failure(Exception):
    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code


class Answer(NamedTuple):
    id: int
    status: int
    slot: int
    body: bytes
    session: int
    retry_after: int
    message: bytes


class Client:
    """All text is `bytes`, because Gavel does not accept MessagePack's `str`."""

    def __init__(self, cluster: str, beacon_port: int, node: str | None) -> None:
        self.cluster = cluster.encode()
        self.id = secrets.randbits(64) | 1
        self.secret = secrets.token_bytes(16)
        self.cluster_id = 0
        self.last_call = 0
        self.gateways = [f"tcp://{node}".encode() if node else self.discover(beacon_port)]
        self.context = zmq.Context()
        self.dealer: Any = None
        self.connected = False

    def frame(self, kind: int, fields: Fields) -> bytes:
        return msgpack.packb([1, self.cluster, 0, self.id, FEATURE_LEVEL, kind, fields])

    def discover(self, port: int) -> bytes:
        """1. Prefers nodes that listen on loopback to those that listen on a network."""
        for host in (LOOPBACK_BROADCAST, MACHINE_GROUP) * 3:
            if endpoint := self.probe(host, port):
                return endpoint
        raise Failure(EXIT_NO_QUORUM, f"found no node of cluster '{self.cluster.decode()}' on this machine (UDP port {port}). "
                                      "Add --node HOST:PORT, or set GAVEL_CLUSTER. "
                                      'For the cluster of make up or make bid, first run: eval "$(tools/cluster/cluster env)"')

    def probe(self, host: str, port: int) -> bytes | None:
        """Returns the endpoint of the first member that responds. No packet leaves this machine."""
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            udp.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            udp.bind((host, port))
            if host == MACHINE_GROUP:
                udp.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(host) + socket.inet_aton(LOOPBACK))
                udp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton(LOOPBACK))
            udp.sendto(self.frame(PROBE, []), (host, port))
            deadline = time.monotonic() + PROBE_SECONDS
            while (left := deadline - time.monotonic()) > 0 and select.select([udp], [], [], left)[0]:
                try:
                    _, cluster, _, _, _, kind, fields = msgpack.unpackb(udp.recv(1024))
                except (ValueError, TypeError):
                    continue  # Another program uses this port too.
                if cluster == self.cluster and kind == BEACON and fields[6]:
                    return fields[5]
        return None

    def send(self, kind: int, fields: Fields) -> None:
        self.dealer.send(self.frame(kind, fields))

    def receive(self, seconds: float) -> Iterator[tuple[int, Fields]]:
        """Yields messages until the time is over, or the gateway turns this client away."""
        deadline = time.monotonic() + seconds
        while (left := deadline - time.monotonic()) > 0 and self.dealer.poll(left * 1000):
            *_, kind, fields = msgpack.unpackb(self.dealer.recv())
            if kind == REDIRECT:
                self.gateways = fields[0] or self.gateways
            if kind in (REFUSED, REDIRECT, WATCH_STALLED):
                self.connected = False
                time.sleep(max(fields[1] / 1e6 if kind == REDIRECT else 0, 0.2))
                return
            yield kind, fields

    def connect(self) -> bool:
        """2. Tries the next gateway on a new socket, so that no stale message is delivered later."""
        if self.dealer is not None:
            self.dealer.close(linger=0)
        self.dealer = self.context.socket(zmq.DEALER)
        self.dealer.connect(self.gateways[0].decode())
        self.gateways.append(self.gateways.pop(0))
        self.send(HELLO, [self.id, b"", False, 0])
        for kind, fields in self.receive(RESPONSE_SECONDS):
            if kind == WELCOME:
                _, name, gateways, _, cluster_id = fields
                if self.cluster_id and cluster_id not in (0, self.cluster_id):
                    raise Failure(EXIT_UNKNOWN, "the cluster was restored from a backup. Check your bid with: gavel auction history")
                self.cluster_id = cluster_id or self.cluster_id
                self.gateways[:0] = [gateway for gateway in gateways if gateway not in self.gateways]
                self.send(CREDENTIAL, [self.secret])
                self.connected = True
                print(f"connected to {name.decode()}", file=sys.stderr)
                break
        return self.connected

    def attempt(self, request: Fields, seconds: float) -> Answer | None:
        """3. Sends one call under a new ID. Returns None if no response arrives."""
        self.last_call += 1
        self.send(CALL, [self.last_call, *request])
        for kind, fields in self.receive(seconds):
            for answer in [fields] if kind == ANSWER else fields[0] if kind == ANSWERS else []:
                if answer[0] == self.last_call:
                    return Answer(*answer)
        return None

    def call(self, group: int, kind: int, body: Fields | None = None, session: int = 0, number: int = 0) -> Answer:
        """6. Every retry has the same session and number, so the group executes a command only once."""
        request = [group, kind, session, number, msgpack.packb(body) if body else b""]
        failure = Failure(EXIT_NO_QUORUM, "the cluster did not respond. Check it with: gavel health")
        unanswered = 0
        deadline = time.monotonic() + RETRY_SECONDS
        while time.monotonic() < deadline:
            if not (self.connected or self.connect()):
                continue
            answer = self.attempt(request, RESPONSE_SECONDS * (1 + unanswered))
            if answer is None or answer.status == LOST:
                unanswered += 1
                self.connected = False
            elif answer.status == OK:
                return answer
            elif answer.status in (BUSY, UNKNOWN_GROUP):
                self.connected = answer.body != b"unavailable"
                time.sleep(max(answer.retry_after / 1e6, 0.1))
            else:
                failure = Failure(EXIT_REJECTED, answer.message.decode())
                break
        if kind == COMMAND and unanswered:
            raise Failure(EXIT_UNKNOWN, "the bid may or may not have been placed. Check it with: gavel auction history")
        raise failure

    def events(self, group: int, slot: int) -> Iterator[Fields]:
        """7. Yields the events from the start of this log index on. Returns if the gateway no longer has them."""
        place = [group, slot, 0]
        while True:
            if not (self.connected or self.connect()):
                continue
            self.send(WATCH, [*place, b""])
            self.send(PING, [0])
            self.connected = False  # Any message shows that the gateway is still up.
            for kind, fields in self.receive(RESPONSE_SECONDS):
                self.connected = True
                if kind == PUSHED_GAP:
                    return
                if kind == PUSHED and fields[:3] > place:
                    place = fields[:3]
                    yield msgpack.unpackb(fields[3])

    def close(self) -> None:
        if self.dealer is not None:
            self.send(BYE, [])
        self.context.destroy(linger=100)


def decimals_of(currency: bytes) -> int:
    return next((decimals for decimals, codes in DECIMALS.items() if currency in codes), 2)


def format_money(money: Fields) -> str:
    minor, currency = money
    return f"{Decimal(minor).scaleb(-decimals_of(currency))} {currency.decode()}"


def parse_money(text: str, currency: bytes) -> Fields:
    decimals = decimals_of(currency)
    if not re.fullmatch(rf"\d{{1,12}}(\.\d{{0,{decimals}}})?", text):
        raise Failure(EXIT_USAGE, f"'{text}' is not a valid amount. Use a number with at most {decimals} decimals, such as 25")
    return [int(Decimal(text).scaleb(decimals)), currency]


def find_auction(client: Client, auction: str) -> tuple[int, bytes]:
    """Returns the auction's group and currency."""
    kind, fields = msgpack.unpackb(client.call(METADATA_GROUP, QUERY, [ASK_AUCTION, [auction.encode()]]).body)
    if kind != AUCTION_ANSWER:
        raise Failure(EXIT_NOT_FOUND, fields[1].decode())
    _, group, terms, *_ = fields[0]
    _, currency = terms[5]  # The start price
    return group, currency


def bid(client: Client, group: int, name: str, amount: Fields) -> bool:
    """4 and 5. Returns whether the bid was accepted."""
    session = client.call(group, OPEN).session
    answer = client.call(group, COMMAND, [BID, [name.encode(), amount]], session, number=1)
    _, (verdict, minimum, *_) = msgpack.unpackb(answer.body)
    if verdict == 0:
        print(f"accepted: {format_money(amount)}", flush=True)
    else:
        print(f"refused ({VERDICTS[verdict]})" + (f": the minimum bid is {format_money(minimum)}" if minimum else ""), flush=True)
    return verdict == 0


def print_bid(record: Fields) -> None:
    number, _, _, bidder, amount, *_ = record
    print(f"bid {number}: {format_money(amount)} by {bidder.decode()}", flush=True)


def watch(client: Client, group: int) -> None:
    """Prints the high bid, and then every later bid until the auction closes."""
    known = 0
    while True:
        answer = client.call(group, QUERY, [ASK_SHOW, []])
        _, (_, high_bid, _, bids, _, _, _, outcome, *_) = msgpack.unpackb(answer.body)
        if bids > known:
            known = bids
            print_bid(high_bid)
        if outcome:
            print(f"closed: {outcome[0].decode()} wins at {format_money(outcome[1])}" if outcome[0] else "closed without a bid")
            return
        for kind, fields in client.events(group, answer.slot):
            if kind == CLOSED:
                break
            if kind == NEW_HIGHEST and fields[1][0] > known:  # The query may already have counted this bid.
                known = fields[1][0]
                print_bid(fields[1])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("auction", help="the auction's ID, such as lamp-1")
    parser.add_argument("amount", help="the bid, such as 25.50")
    parser.add_argument("--as", dest="name", default="python", help="bid under this name (default: python)")
    parser.add_argument("--watch", action="store_true", help="then print the bids until the auction closes")
    parser.add_argument("--node", metavar="HOST:PORT", help="connect to this node instead of discovering one")
    options = parser.parse_args()
    if options.node and not re.fullmatch(r"\w[\w.-]*:\d{1,5}", options.node):
        parser.error(f"'{options.node}' is not a valid node. Use a host and a port, such as 192.168.1.21:7400")
    client = Client(os.environ.get("GAVEL_CLUSTER") or "gavel", int(os.environ.get("GAVEL_BEACON_PORT") or 7420), options.node)
    try:
        group, currency = find_auction(client, options.auction)
        accepted = bid(client, group, options.name, parse_money(options.amount, currency))
        if options.watch:
            watch(client, group)
        return 0 if accepted else EXIT_REJECTED
    finally:
        client.close()


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Failure as problem:
        print(f"bid.py: {problem}", file=sys.stderr)
        sys.exit(problem.code)
    except KeyboardInterrupt:
        sys.exit(EXIT_INTERRUPTED)
