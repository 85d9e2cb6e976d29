#!/usr/bin/env python3
"""Measures the sniffer's screen on five local nodes: how soon it names a fault, and its keys and memory under load.

Uses the programs in $GAVEL_BIN or build/bin, including gavel-bench. Takes about a minute.
"""

import os
import pty
import select
import signal
import statistics
import subprocess
import tempfile
import termios
import time
from typing import Callable

import faults
import procfs
from bidders import Bidders
from local_cluster import LocalCluster

REDRAW = "\f"  # Otherwise the screen sends only the characters that have changed.
LOAD_SECONDS = 20
KEYS = [("?", "KEYS"), ("g", "ROLE"), ("f", "Esc back"), ("/accepted\n", "filter: accepted"), ("/\x15\nm", "SUMMARY"),
        ("/type=Bid\n", "filter: type=Bid"), ("p", "PAUSED"), ("\n", "FIELDS"), ("pd", "FAULTS"), ("/\x15\n", "SUMMARY"),
        ("m", "VOTERS")]


class Screen:
    def __init__(self, cluster: LocalCluster) -> None:
        self.terminal, child = pty.openpty()
        termios.tcsetwinsize(child, (24, 80))
        self.process = subprocess.Popen([cluster.programs / "gavel-sniff", "--screen"], stdin=child, stdout=child,
                                        env={**os.environ, **cluster.environment(), "TERM": "vt100"})
        os.close(child)

    def read(self, seconds: float, until: str = "") -> bool:
        deadline, output = time.monotonic() + seconds, b""
        while select.select([self.terminal], [], [], max(0, deadline - time.monotonic()))[0]:
            output += os.read(self.terminal, 65536)
            if until and until.encode() in output:
                return True
        return False

    def seconds_until(self, text: str, keys: str = "") -> float:
        self.read(0)
        start = time.monotonic()
        os.write(self.terminal, (REDRAW + keys).encode())
        while not self.read(0.1, text):
            if time.monotonic() - start > 30:
                raise SystemExit(f"the screen did not show {text!r} within 30 s")
            os.write(self.terminal, REDRAW.encode())
        return time.monotonic() - start


def measure_faults(cluster: LocalCluster, screen: Screen) -> None:
    nodes, client = cluster.nodes, cluster.client()
    auction = client.start_auction(client.add_item("A lamp", "10.00", "0.50", "--seller", "sam"), 600)["id"]

    def measure(name: str, text: str, inject: Callable[[], object]) -> None:
        screen.seconds_until("OK:")
        inject()
        print(f"{name}: named after {screen.seconds_until(text):.1f} s", flush=True)
        nodes[0].process.send(signal.SIGCONT)
        faults.heal(cluster)

    leader = cluster.node(client.wait_for_leader(auction))
    bidders = Bidders(client, auction, 1)
    measure("slow disk", "is slow", lambda: faults.inject(leader, sync_delay=faults.SLOW))
    bidders.close()
    measure("one-way link", "one-way", lambda: faults.partition(cluster, (nodes[1:2], nodes[2:3]), one_way=True))
    measure("partition", "cannot reach", lambda: faults.partition(cluster, (nodes[:2], nodes[2:])))
    measure("frozen node", "frozen", lambda: nodes[0].process.send(signal.SIGSTOP))


def measure_load(cluster: LocalCluster, screen: Screen) -> None:
    screen.seconds_until("OK:")
    times, alarms = [], 0
    with subprocess.Popen([cluster.programs / "gavel-bench", "bids", "--for", f"{LOAD_SECONDS}s"],
                          env={**os.environ, **cluster.environment()}) as bench:
        screen.read(3)
        while bench.poll() is None:
            for keys, text in KEYS:
                times.append(1000 * screen.seconds_until(text, keys))
                os.write(screen.terminal, REDRAW.encode())
                alarms += screen.read(0.1, "FAULT:")
    peak = procfs.peak_bytes(screen.process.pid) >> 20
    print(f"{len(times)} keys: median {statistics.median(times):.0f} ms, 95th percentile {statistics.quantiles(times, n=20)[-1]:.0f} ms, "
          f"slowest {max(times):.0f} ms; peak memory {peak} MB; {alarms} screens showed a fault")


def main() -> None:
    for measurement in (measure_faults, measure_load):
        with tempfile.TemporaryDirectory(prefix="gavel-sniffer-") as directory:
            cluster = LocalCluster(directory, tied=True)
            try:
                cluster.start(5)
                cluster.wait_joined()
                screen = Screen(cluster)
                try:
                    measurement(cluster, screen)
                finally:
                    screen.process.kill()
                    screen.process.wait()
            finally:
                cluster.kill_all()


if __name__ == "__main__":
    main()
