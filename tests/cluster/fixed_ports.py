"""Ports for nodes that must return at the same address.

These ports are below 20000. Nodes and outgoing connections pick higher ones, so they cannot take a stopped node's port.
Use them only in the "idle" lane, whose tests run one at a time.
"""

import contextlib
import random
import socket

from local_cluster import LocalCluster
from processes import Failure

PORTS = 6  # Ports per node: client, peer and subscriber, each plain and encrypted.


def free_ports(count: int, *hosts: str) -> int:
    """Returns the first of `count` consecutive TCP ports that are free on all of these hosts."""
    for first in random.sample(range(10000, 20000 - count), 200):
        with contextlib.suppress(OSError), contextlib.ExitStack() as probes:
            for port in range(first, first + count):
                for host in hosts:
                    probes.enter_context(socket.socket()).bind((host, port))
            return first
    raise Failure(f"there are no {count} consecutive free ports between 10000 and 20000")


def pin_addresses(cluster: LocalCluster, nodes: int) -> None:
    """Makes the first nodes of a cluster return at the same addresses, even after they lose their data."""
    first = free_ports(nodes * PORTS, "127.0.0.1")
    addresses = {f"n{i + 1}": f"127.0.0.1:{first + i * PORTS}" for i in range(nodes)}
    setattr(cluster, "listen_address", lambda node: addresses.get(node.name, "127.0.0.1"))
