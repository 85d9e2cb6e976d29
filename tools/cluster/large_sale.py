#!/usr/bin/env python3
"""Measures the audit of a large sale and the export of its bids, in a temporary cluster of three nodes.

The memory is the peak of the largest process, which for a PDF may be gavel-pdf.
"""

import argparse
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
sys.dont_write_bytecode = True

from client import Client  # noqa: E402
from local_cluster import ROOT, LocalCluster  # noqa: E402
from processes import Failure, plain_environment  # noqa: E402

RATE = 10_000  # bids per second
FILES = ("csv", "tsv", "xlsx", "json", "html", "pdf")
LISTS = ("table", "jsonl")
PATIENCE = 900  # seconds


def run_sale(cluster: LocalCluster, lots: int, bids: int) -> None:
    """Leaves one sale, which has ended."""
    client = cluster.client()
    subprocess.run([cluster.programs / "gavel-bench", "bids", *client.options, "--lots", str(lots), "--amounts", "rising",
                    "--rate", str(RATE), "--for", f"{1000 * bids // RATE}ms", "--warm-up", "1ms"],
                   stdout=subprocess.DEVNULL, env=plain_environment(), check=True)
    client.ask("--timeout", PATIENCE, "sale", "end", sale_id(client), "--reason", "The sale is over", "--yes", timeout=PATIENCE)
    print(sum(lot["bids"] for lot in client.ask("lot", "list", sale_id(client))), "bids on", lots, "lots")


def sale_id(client: Client) -> str:
    return str(client.ask("sale", "list")[0]["sale"])


def log_index(client: Client) -> int:
    return max(int(replica["applied"]) for replica in client.members(sale_id(client)).values())


def measure(client: Client, name: str, *arguments: object) -> None:
    before = log_index(client)
    start = time.monotonic()
    with subprocess.Popen(client.command(*arguments), stdout=subprocess.DEVNULL, env=plain_environment()) as process:
        _, status, usage = os.wait4(process.pid, 0)
    seconds = time.monotonic() - start
    if status != 0:
        raise Failure(f"{name} exited with code {os.waitstatus_to_exitcode(status)}")
    print(f"{name:14}{seconds:9.1f}{usage.ru_utime + usage.ru_stime:9.1f}{usage.ru_maxrss * 1024 / 1e6:9.0f}"
          f"{log_index(client) - before:13}", flush=True)


def measure_all(client: Client, directory: pathlib.Path, formats: list[str]) -> None:
    print(f"{'':14}{'SECONDS':>9}{'CPU s':>9}{'PEAK MB':>9}{'LOG ENTRIES':>13}")
    measure(client, "audit", "sale", "audit", sale_id(client))
    for name in formats:
        target = ["-o", name] if name in LISTS else [str(directory / f"bids.{name}")]
        measure(client, f"export {name}", "sale", "export", sale_id(client), "bids", *target)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lots", type=int, default=5000, help="the number of lots (5000)")
    parser.add_argument("--bids", type=int, default=100_000, help="the number of bids (100000)")
    parser.add_argument("--formats", nargs="+", choices=FILES + LISTS, default=FILES + LISTS, help="the formats to export (all)")
    parser.add_argument("--dir", type=pathlib.Path, default=ROOT / "build", help="where the temporary files go (build)")
    options = parser.parse_args()
    directory = pathlib.Path(tempfile.mkdtemp(prefix="large.", dir=options.dir)).resolve()
    cluster = LocalCluster(directory / "cluster", tied=True)
    try:
        cluster.start(3)
        cluster.wait_joined()
        run_sale(cluster, options.lots, options.bids)
        measure_all(cluster.client(), directory, options.formats)
    finally:
        cluster.kill_all()
        shutil.rmtree(directory, ignore_errors=True)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"large_sale.py: {failure}")
