#!/usr/bin/env python3
"""Measures how long `gavel sale bill` takes to issue invoices and store their PDF files, in a temporary cluster of three nodes.

Each buyer has an address and wins one lot with a photograph. The house has a logo.
"""

import argparse
import concurrent.futures
import pathlib
import shutil
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
sys.dont_write_bytecode = True

from client import Client  # noqa: E402
from local_cluster import ROOT, LocalCluster  # noqa: E402
from processes import Failure  # noqa: E402

SALE = "billing"
SAMPLES = ROOT / "tools/docs/sample"
PHOTOGRAPHS = ("watch.jpg", "book.jpg", "lamp.jpg", "vase.jpg")
PATIENCE = 900  # seconds


def run_sale(client: Client, directory: pathlib.Path, buyers: int) -> None:
    numbers = range(1, buyers + 1)
    for name in PHOTOGRAPHS:
        shutil.copy(SAMPLES / name, directory)
    (directory / "lots.csv").write_text("lot,title,start,picture\n" + "".join(
        f"{n},Antique {n},100,{PHOTOGRAPHS[n % len(PHOTOGRAPHS)]}\n" for n in numbers))
    (directory / "buyers.csv").write_text("name,email,street,postcode,city\n" + "".join(
        f"Buyer {n},buyer{n}@example.org,Beispielweg {n},23552,Lübeck\n" for n in numbers), encoding="utf-8")
    client.ask("cluster", "profile", "--name", "Moor", "--logo", SAMPLES / "logo.png")
    client.ask("ledger", "house", "--name", "Moor GmbH", "--address", "Musterkai 12|20457 Hamburg", "--bank", "IBAN: DE00 0000")
    client.ask("sale", "add", SALE, "Billing", "--premium", "25", "--tax", "19")
    client.ask("sale", "import", SALE, directory / "lots.csv", timeout=PATIENCE)
    client.ask("person", "import", directory / "buyers.csv", "--sale", SALE, timeout=PATIENCE)
    client.ask("sale", "start", SALE, "--duration", "24h")
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda n: client.ask("bid", f"{SALE}/{n}", 100, "--bidder", f"person:{n}"), numbers))
    client.ask("sale", "end", SALE, "--reason", "The sale is over", "--yes", timeout=PATIENCE)


def measure(client: Client, directory: pathlib.Path, buyers: int) -> dict[str, float]:
    start = time.monotonic()
    invoices = client.ask("sale", "bill", SALE, timeout=PATIENCE)
    billed = time.monotonic()
    left = client.ask("ledger", "pdf", "--store-missing", timeout=PATIENCE)["stored"]
    if len(invoices) != buyers or left != 0:
        raise Failure(f"billing issued {len(invoices)} of {buyers} invoices, and left {left} without a PDF file")
    exporting = time.monotonic()
    client.ask("sale", "export", SALE, "invoices", directory / "invoices.pdf", timeout=PATIENCE)
    return {"invoices": len(invoices), "billing_seconds": billed - start, "export_seconds": time.monotonic() - exporting,
            "export_megabytes": (directory / "invoices.pdf").stat().st_size / 1e6}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--buyers", type=int, default=1000, help="the number of buyers (1000)")
    parser.add_argument("--dir", type=pathlib.Path, default=ROOT / "build", help="where the temporary files go (build)")
    options = parser.parse_args()
    directory = pathlib.Path(tempfile.mkdtemp(prefix="billing.", dir=options.dir)).resolve()
    cluster = LocalCluster(directory / "cluster", tied=True)
    try:
        cluster.start(3)
        cluster.wait_joined()
        run_sale(cluster.client(), directory, options.buyers)
        for name, value in measure(cluster.client(), directory, options.buyers).items():
            print(f"{name:24} {value:8.1f}")
    finally:
        cluster.kill_all()
        shutil.rmtree(directory, ignore_errors=True)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"billing_run.py: {failure}")
