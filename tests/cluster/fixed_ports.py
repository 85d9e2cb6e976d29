"""Ports for nodes that must return at the same address.

Nodes and outgoing connections pick ports from 20000 up, so no other test takes one of these while its node is down.
Use them only in the "idle" lane, whose tests run one at a time.
"""

import contextlib
import random
import socket

from processes import Failure

PORTS = 6  # of a node: for clients, peers and subscribers, without and with the key


def free_ports(count: int, *hosts: str) -> int:
    """The first of that many consecutive TCP ports that are free on all of these hosts."""
    for first in random.sample(range(10000, 20000 - count), 200):
        with contextlib.suppress(OSError), contextlib.ExitStack() as probes:
            for port in range(first, first + count):
                for host in hosts:
                    probes.enter_context(socket.socket()).bind((host, port))
            return first
    raise Failure(f"there are no {count} consecutive free ports between 10000 and 20000")
