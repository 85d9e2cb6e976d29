#!/usr/bin/env python3
"""Measures an import of camera files into a temporary cluster: its duration, the nodes' memory, and the latency of bids.

By default it imports 300 lots with three 24-megapixel photographs each, and needs about 1 GB of disk for the file store and 6 GB
for the originals.
"""

import argparse
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
sys.dont_write_bytecode = True

from client import Client  # noqa: E402
from local_cluster import ROOT, LocalCluster  # noqa: E402
from processes import Failure, plain_environment  # noqa: E402

SALE = "photographs"


def write_photographs(folder: pathlib.Path, lots: int, each: int, megapixels: float) -> None:
    """The files differ slightly from each other, so that the store has to keep each one."""
    height = round((megapixels * 1e6 / 1.5) ** 0.5)
    width = height * 3 // 2
    folder.mkdir()
    base = folder.parent / "base.jpg"
    # Noise makes the file about as large, and as slow to decode, as a camera's.
    shutil.copy(ROOT / "tools/docs/sample/cover.jpg", base)
    for command in (f"gaussnoise noise.v {width} {height} --mean 0 --sigma 6",
                    f"thumbnail base.jpg large.v {width} --height {height} --size force",
                    "add large.v noise.v sum.v", "cast sum.v base.jpg[Q=92] uchar"):
        subprocess.run(["vips", *command.split(" ")], cwd=folder.parent, check=True)
    for temporary in folder.parent.glob("*.v"):
        temporary.unlink()
    picture = bytearray(base.read_bytes())
    # The first entries of the quantization table scale the coarsest frequencies. Changing them changes every pixel a little.
    table = picture.index(b"\xff\xdb") + 6
    for number in range(lots * each):
        for digit in range(6):
            picture[table + digit] = 2 + number // 4**digit % 4
        (folder / f"{number // each + 1}-{number % each + 1}.jpg").write_bytes(picture)


def resident_megabytes(cluster: LocalCluster) -> float:
    """Of the node that uses the most."""
    pages = (int(pathlib.Path(f"/proc/{node.process.pid}/statm").read_text().split()[1]) for node in cluster.nodes)
    return max(pages) * os.sysconf("SC_PAGE_SIZE") / 1e6


class Bidder:
    """Times whole runs of `gavel bid` on a lot of the sale that receives the photographs."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.amount = 0

    def bid(self) -> float:
        time.sleep(0.2)
        self.amount += 10
        start = time.monotonic()
        self.client.ask("bid", f"{SALE}/1", self.amount, "--as", "ann")
        return 1000 * (time.monotonic() - start)


def measure(cluster: LocalCluster, folder: pathlib.Path, lots: int) -> dict[str, float]:
    client = cluster.client()
    catalogue = folder.parent / "lots.csv"
    catalogue.write_text("lot,title,start\n" + "".join(f"{number},Lot {number},10\n" for number in range(1, lots + 1)))
    client.ask("sale", "add", SALE, "Photographs", "--steps", "10")
    client.ask("sale", "import", SALE, catalogue)
    client.ask("sale", "start", SALE, "--duration", "24h")
    client.ask("sale", "register", SALE, "--accept", "--as", "ann")
    bidder = Bidder(client)
    idle = [bidder.bid() for _ in range(20)]
    memory = [resident_megabytes(cluster)]
    busy: list[float] = []
    start = time.monotonic()
    command = client.command("-o", "json", "sale", "photos", SALE, folder)
    with subprocess.Popen(command, stdout=subprocess.PIPE, env=plain_environment()) as running:
        while not busy or running.poll() is None:
            busy.append(bidder.bid())
            memory.append(resident_megabytes(cluster))
        output = running.communicate()[0]
    if running.returncode != 0:
        raise Failure(f"the import exited with code {running.returncode}")
    resumed = time.monotonic()
    client.ask("sale", "photos", SALE, folder, timeout=3600)
    return {"photographs": json.loads(output)["added"], "import_seconds": resumed - start,
            "second_run_seconds": time.monotonic() - resumed,
            "node_megabytes_before": memory[0], "node_megabytes_peak": max(memory), "node_megabytes_after": memory[-1],
            "bid_median_ms_before": statistics.median(idle), "bid_median_ms_during": statistics.median(busy),
            "bid_worst_ms_before": max(idle), "bid_worst_ms_during": max(busy)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--lots", type=int, default=300, help="the number of lots (300)")
    parser.add_argument("--each", type=int, default=3, help="photographs for each lot (3)")
    parser.add_argument("--megapixels", type=float, default=24, help="the size of each photograph (24)")
    parser.add_argument("--dir", type=pathlib.Path, default=ROOT / "build", help="where the temporary files go (build)")
    options = parser.parse_args()
    directory = pathlib.Path(tempfile.mkdtemp(prefix="photographs.", dir=options.dir)).resolve()
    cluster = LocalCluster(directory / "cluster", tied=True)
    try:
        write_photographs(directory / "originals", options.lots, options.each, options.megapixels)
        cluster.start(3)
        cluster.wait_joined()
        for name, value in measure(cluster, directory / "originals", options.lots).items():
            print(f"{name:24} {value:8.1f}")
    finally:
        cluster.kill_all()
        shutil.rmtree(directory, ignore_errors=True)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"photo_import.py: {failure}")
