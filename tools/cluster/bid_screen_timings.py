#!/usr/bin/env python3
"""Measures how soon the bidding screen echoes a key, and its memory, while gavel-bench bids in what it shows.

Uses the programs in $GAVEL_BIN or build/bin. Takes about a minute.
"""

import os
import pathlib
import pty
import select
import statistics
import subprocess
import tempfile
import termios
import time

from local_cluster import LocalCluster

LOADS = {"one auction": ["--clients", "1"], "500 lots": ["--lots", "500"]}


def read_until(terminal: int, text: bytes) -> None:
    deadline, output = time.monotonic() + 30, b""
    while text not in output:
        if not select.select([terminal], [], [], max(0, deadline - time.monotonic()))[0]:
            raise SystemExit(f"the screen did not show {text!r} within 30 s")
        output += os.read(terminal, 65536)


def measure(cluster: LocalCluster, load: list[str]) -> str:
    environment = {**os.environ, **cluster.environment(), "TERM": "vt100"}
    terminal, child = pty.openpty()
    termios.tcsetwinsize(child, (24, 80))
    screen = subprocess.Popen([cluster.programs / "gavel", "bid", "--screen"], stdin=child, stdout=child, env=environment)
    times = []
    try:
        with subprocess.Popen([cluster.programs / "gavel-bench", "bids", "--amounts", "rising", "--for", "20s", *load],
                              env=environment) as bench:
            read_until(terminal, b"Latest")
            while bench.poll() is None:
                for key in (b"@", b"%"):  # Nothing else on the screen contains these.
                    start = time.monotonic()
                    os.write(terminal, b"\b" + key)
                    read_until(terminal, key)
                    times.append(1000 * (time.monotonic() - start))
                    time.sleep(0.1)
        peak = int(pathlib.Path(f"/proc/{screen.pid}/status").read_text().partition("VmHWM:")[2].split()[0]) // 1024
    finally:
        screen.kill()
        screen.wait()
    return f"{len(times)} keys, median {statistics.median(times):.0f} ms, slowest {max(times):.0f} ms; peak memory {peak} MB"


def main() -> None:
    for name, load in LOADS.items():
        with tempfile.TemporaryDirectory(prefix="gavel-bid-screen-") as directory:
            cluster = LocalCluster(directory, tied=True)
            try:
                cluster.start(3)
                cluster.wait_joined()
                print(f"{name}: {measure(cluster, load)}", flush=True)
            finally:
                cluster.kill_all()


if __name__ == "__main__":
    main()
