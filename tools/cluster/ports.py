"""Gives each test process its own ports.

A process owns a block of ports while it listens on the block's first port, so the kernel ends the claim when the process exits.
The blocks are below 20000. Nodes and outgoing connections pick higher ports, so they cannot take a stopped server's port.
tests/web/ports.js and tests/own_ports.hpp claim the same blocks.
"""

import contextlib
import os
import random
import socket
from collections.abc import Iterable

BLOCK = 100
BLOCKS = range(10000, 20000, BLOCK)
PORTS = 6  # Ports per node: client, peer and subscriber, each plain and encrypted.

_claims: list[int] = []  # File descriptors
_unused: list[int] = []


def _probe(ports: Iterable[int]) -> None:
    """Raises OSError if another program uses one of the ports."""
    for port in ports:
        with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
            tcp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # An earlier test's closed connections do not count.
            tcp.bind(("", port))
            udp.bind(("", port))


def _claim_block() -> range:
    for first in random.SystemRandom().sample(BLOCKS, len(BLOCKS)):
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", first)) as claim:
            ports = range(first + 1, first + BLOCK)
            _probe(ports)
            _claims.append(claim.detach())
            return ports
    raise OSError(f"every block of ports from {BLOCKS.start} to {BLOCKS.stop} is in use. Run fewer tests at the same time.")


def own_ports(count: int = 1) -> int:
    """Returns the first of `count` consecutive TCP and UDP ports that no other call or test gets."""
    assert count < BLOCK
    if len(_unused) < count:
        _unused[:] = _claim_block()
    first = _unused[0]
    del _unused[:count]
    return first


def release_ports() -> None:
    """Ends all claims, so that a process can run any number of tests."""
    _unused.clear()
    while _claims:
        os.close(_claims.pop())
