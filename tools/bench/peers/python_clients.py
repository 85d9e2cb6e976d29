#!/usr/bin/python3
"""Compares Gavel's Python client with python3-etcd3 on etcd. Each writes durably to three local nodes, through the leader.

It uses the programs in $GAVEL_BIN or build/bin, and the etcd in PATH. The exit code is 3 if Gavel misses a goal.
"""

import argparse
import asyncio
import contextlib
import functools
import itertools
import pathlib
import shutil
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "tools/cluster"), str(ROOT / "client/python")]
sys.dont_write_bytecode = True

try:
    import etcd3  # type: ignore[import]
    import gavel  # type: ignore[import]
except ImportError as missing:
    sys.exit(f"{missing}. Run `make deps-peers`")
from gavel.messages import auctions  # type: ignore[import]  # noqa: E402
from local_cluster import LocalCluster  # noqa: E402
from ports import own_ports  # noqa: E402
from processes import Failure, Process, wait_until  # noqa: E402

VALUE = "v" * 128  # etcd's value, and the bidder's name
KEYS = 10_000


class Result(NamedTuple):
    rate: float  # Writes per second
    cpu: float  # The microseconds of all the client's threads for each write
    latency: float  # The median, in milliseconds


Results = dict[int, Result]  # By the number of writes in flight


class Meter:
    """Times closed loops. A result includes the writes that were in flight at the deadline, and the time that they took."""

    def __init__(self, seconds: float) -> None:
        self.latencies: list[float] = []
        self.began, self.cpu = time.perf_counter(), time.process_time()
        self.deadline = self.began + seconds

    def turns(self) -> Iterator[None]:
        while (start := time.perf_counter()) < self.deadline:
            yield
            self.latencies.append(time.perf_counter() - start)

    def result(self) -> Result:
        count = len(self.latencies)
        return Result(count / (time.perf_counter() - self.began), (time.process_time() - self.cpu) / count * 1e6,
                      statistics.median(self.latencies) * 1e3)


def in_threads(write: Callable[[], object], threads: int, seconds: float) -> Result:
    meter = Meter(seconds)
    with ThreadPoolExecutor(threads) as pool:
        list(pool.map(lambda _: [write() for _ in meter.turns()], range(threads)))
    return meter.result()


def warmed_up(measure: Callable[[int, float], Result], options: argparse.Namespace) -> Results:
    results = {}
    for in_flight in (1, *options.in_flight):
        measure(in_flight, options.seconds / 4)
        results[in_flight] = measure(in_flight, options.seconds)
    return results


def measure_gavel(folder: pathlib.Path, options: argparse.Namespace) -> Results:
    cluster = LocalCluster(folder, tied=True, options=["--hold-down", "600000"])
    try:
        cluster.start(3)
        cluster.wait_joined()
        with gavel.Client(cluster.name, [cluster.node(1).address()]) as client:
            auction = client.start_auction("A lamp", "0.01", 3600, increment="0.01", seller="seller")
        cluster.client().wait_for_voters(auction.id, ["n1", "n2", "n3"])
        leader = [cluster.node(cluster.client().wait_for_leader(auction.id)).address()]
        amounts = (gavel.Money(cents, "EUR") for cents in itertools.count(1))

        def check(reply: auctions.BidReply) -> None:
            if reply.verdict != auctions.Verdict.ACCEPTED:
                raise Failure(f"a bid was refused, so the measurement is invalid: {reply}")

        async def in_tasks(tasks: int, seconds: float) -> Result:
            async def loop() -> None:
                for _ in meter.turns():
                    check((await client.command(auction.group, auctions.Bid(VALUE, next(amounts)))).value)

            async with gavel.AsyncClient(cluster.name, leader) as client:
                await client.bid(auction, next(amounts), VALUE)  # This connects, and opens the session.
                meter = Meter(seconds)
                await asyncio.gather(*(loop() for _ in range(tasks)))
                return meter.result()

        def measure(in_flight: int, seconds: float) -> Result:
            if in_flight > 1:
                return asyncio.run(in_tasks(in_flight, seconds))
            with gavel.Client(cluster.name, leader) as client:
                client.bid(auction, next(amounts), VALUE)
                return in_threads(lambda: check(client.command(auction.group, auctions.Bid(VALUE, next(amounts))).value), 1, seconds)

        return warmed_up(measure, options)
    finally:
        cluster.kill_all()


def measure_etcd(folder: pathlib.Path, options: argparse.Namespace) -> Results:
    first = own_ports(6)
    ports = {f"e{number}": first + 2 * number for number in range(3)}
    members = ",".join(f"{name}=http://127.0.0.1:{port + 1}" for name, port in ports.items())
    with contextlib.ExitStack() as cleanup:
        for name, port in ports.items():
            clients, peers = f"http://127.0.0.1:{port}", f"http://127.0.0.1:{port + 1}"
            command = ["etcd", "--name", name, "--data-dir", str(folder / name), "--initial-cluster", members,
                       "--listen-client-urls", clients, "--advertise-client-urls", clients,
                       "--listen-peer-urls", peers, "--initial-advertise-peer-urls", peers]
            cleanup.callback(Process.start(command, folder / f"{name}.log", True).kill)

        def leader() -> Any:
            with contextlib.suppress(etcd3.Etcd3Exception), etcd3.client("127.0.0.1", first, timeout=2) as client:
                return client.status().leader
            return None

        client = cleanup.enter_context(etcd3.client("127.0.0.1", ports[wait_until("etcd has a leader", leader, 60).name], timeout=15))
        numbers = itertools.count()
        results = warmed_up(functools.partial(in_threads, lambda: client.put(f"bench/{next(numbers) % KEYS}", VALUE)), options)
    return results


def report(rounds: list[tuple[Results, Results]]) -> bool:
    """Prints the round with the median ratio for each figure, and returns whether Gavel meets all goals."""
    best = [[max(results.values()) for results in both] for both in rounds]
    rows: list[tuple[str, list[tuple[float, float]], str, Callable[[float, float], bool]]] = [
        ("Durable writes/s, each at its best concurrency", [(ours.rate, theirs.rate) for ours, theirs in best],
         "a ratio of 5 or more", lambda ours, theirs: ours >= 5 * theirs),
        ("Client CPU time for each of those writes, in µs", [(ours.cpu, theirs.cpu) for ours, theirs in best],
         "40 µs or less", lambda ours, _: ours <= 40),
        ("Median latency of one write at a time, in ms", [(ours[1].latency, theirs[1].latency) for ours, theirs in rounds],
         "a ratio of 1 or less", lambda ours, theirs: ours <= theirs)]
    print("| Measurement | python3-etcd3 | Gavel | Ratio | Goal |\n| --- | ---: | ---: | ---: | --- |")
    verdicts = []
    for title, pairs, goal, is_met in rows:
        ours, theirs = sorted(pairs, key=lambda pair: pair[0] / pair[1])[len(pairs) // 2]
        verdicts.append(is_met(ours, theirs))
        figures = " | ".join(f"{float(f'{figure:.3g}'):,g}" for figure in (theirs, ours, ours / theirs))
        print(f"| {title} | {figures} | {'Met' if verdicts[-1] else 'Missed'}: {goal} |")
    return all(verdicts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=3, help="measure both systems in this many rounds (3)")
    parser.add_argument("--seconds", type=float, default=2, help="measure each concurrency for this long (2)")
    parser.add_argument("--in-flight", type=int, nargs="+", default=[8, 32, 128, 512], help="try these concurrencies (8 32 128 512)")
    parser.add_argument("--dir", type=pathlib.Path, help="store the data here, which must be on a disk (TMPDIR or /tmp)")
    options = parser.parse_args()
    if options.runs < 1 or options.seconds < 0.1 or min(options.in_flight) < 2:
        parser.error("use at least 1 for --runs, 0.1 for --seconds and 2 for --in-flight")
    if not shutil.which("etcd"):
        sys.exit("etcd was not found in PATH. Run `make deps-peers`")
    measured: dict[str, list[Results]] = {"Gavel": [], "etcd": []}
    for _, (name, measure) in itertools.product(range(options.runs), (("Gavel", measure_gavel), ("etcd", measure_etcd))):
        with tempfile.TemporaryDirectory(prefix="gavel-bench-", dir=options.dir) as folder:
            measured[name].append(measure(pathlib.Path(folder), options))
        for in_flight, (rate, cpu, latency) in measured[name][-1].items():
            print(f"{name:5} {in_flight:5} in flight: {rate:7,.0f} writes/s, {cpu:4.0f} µs of CPU, {latency:7.2f} ms", file=sys.stderr)
    return 0 if report(list(zip(measured["Gavel"], measured["etcd"]))) else 3


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (Failure, gavel.Error, etcd3.Etcd3Exception) as failure:
        sys.exit(f"the benchmark failed: {failure!r}")
