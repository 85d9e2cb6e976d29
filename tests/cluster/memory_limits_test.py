"""Connections that would exhaust a node's memory are reset, and its other clients are served."""

import contextlib
import itertools
import os
import struct
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

from harness import ClusterTest, no_faults
from patient_cluster import PATIENCE
from procfs import peak_bytes, reset_peak
from zmtp import CLIENT_LEVEL, Gateway, Peer, Refused, sealed

CAP = 512_000_000
CONNECTIONS = 20
CLIENTS_QUERY, CLIENT_LIST = 75, 76


def framed(body: bytes) -> bytes:
    return b"\x02" + struct.pack(">Q", len(body)) + body


def is_reset(peer: Peer, chunks: Iterator[bytes]) -> bool:
    """Sends without reading, until the node ends the connection or the chunks run out."""
    deadline = time.monotonic() + PATIENCE
    with peer, contextlib.suppress(TimeoutError):
        try:
            while time.monotonic() < deadline and (chunk := next(chunks, None)):
                peer.socket.sendall(chunk)
        except ConnectionError:
            return True
    return False


class MemoryLimits(ClusterTest):
    LANE = "patient"
    NODES = 1
    RECORDS = False

    def withstands(self, what: str, connect: Callable[[], Peer], chunks: Callable[[], Iterator[bytes]]) -> None:
        pid = self.cluster.nodes[0].process.pid
        reset_peak(pid)
        peers = [connect() for _ in range(CONNECTIONS)]
        with ThreadPoolExecutor(CONNECTIONS) as pool:
            resets = pool.map(lambda peer: is_reset(peer, chunks()), peers)
            self.assertGreater(self.bystander.ask(CLIENTS_QUERY, CLIENT_LIST)[2], 0)
            self.assertEqual(sum(resets), CONNECTIONS, what)
        self.say(f"{what}: at most {peak_bytes(pid) // 1_000_000} MB")
        self.assertLess(peak_bytes(pid), CAP, what)

    @no_faults
    def test_twenty_connections(self) -> None:
        """twenty connections that send without end or never read leave a node below 512 MB, and serving"""
        node = self.cluster.nodes[0]

        def client(name: str) -> Gateway:
            return self.enterContext(Gateway(node.address(), self.cluster.name, name, PATIENCE))

        def port(name: str, kind: bytes = b"DEALER") -> Callable[[], Peer]:
            return lambda: Peer(node.address(name), kind, PATIENCE)

        def repeated(chunk: bytes, times: int) -> Callable[[], Iterator[bytes]]:
            return lambda: itertools.repeat(chunk, times)

        self.bystander = client("bystander")
        empty_parts = repeated(b"\x01\x00" * 50_000, 400)
        self.withstands("endless messages from clients", port("client"), empty_parts)
        self.withstands("endless messages from peers", port("peer"), empty_parts)
        self.withstands("endless messages from subscribers", port("pub", b"SUB"), empty_parts)
        self.withstands("endless subscriptions", port("pub", b"SUB"),
                        lambda: (framed(b"\x01" + os.urandom(500)) for _ in range(50_000)))

        with self.assertRaisesRegex(Refused, "at most 1024 bytes"):
            client("n" * 1025)
        for _ in range(200):  # Their names make each list of clients 200 kB long.
            client("n" * 1024)
        query = framed(sealed(CLIENTS_QUERY, [1], self.cluster.name.encode(), incarnation=CLIENT_LEVEL))

        def queries() -> Iterator[bytes]:
            yield query * 900
            while True:  # A write is how the sender learns of the reset.
                time.sleep(0.1)
                yield query

        self.withstands("clients that never read", lambda: client("deaf").peer, queries)
        self.bids(self.load(self.auction(), count=1), 1)
