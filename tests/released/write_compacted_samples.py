#!/usr/bin/env python3
"""Writes the two fixtures whose groups have a later snapshot and a log tail. README.md describes the files.

    write_compacted_samples.py PROGRAMS tests/released

PROGRAMS has gavel, gavel-node and the example `service` of version 1.8.0.
"""

import argparse
import json
import lzma
import os
import pathlib
import re
import subprocess
import tempfile
from typing import Any

import released
from write_samples import Failure, House, pack, wait_until
from local_cluster import Node

SNAPSHOT_ENTRIES = 16
# These commands stay in the logs, after the snapshots.
TAIL = """
account add tess --role bidder
person add --name "Tess Vale" --email tess@example.org
sale add encore Encore --premium 20 --commission 10
lot add encore/1 --title Globe --start 40 --seller Estate
sale start encore --duration 1h
sale register encore --bidder tess
bid encore/1 40 --bidder tess
sale end encore --reason over
sale bill encore
sale paid encore-0001 10 --by cash
lot correct storm/1 --maker Negretti --reason Signature
shop add Compass --category Instruments --price 30 --units 2 --as sue
"""
TAIL_QUERIES = ["account list", "person list", "sale show encore", "sale export encore bids", "ledger show encore-0001",
                "shop search Compass"]
MEMBERS = [f"localhost:{port}" for port in (7410, 7420, 7430)]


def write_node_sample(directory: pathlib.Path, samples: pathlib.Path) -> None:
    """Continues the house of format-9, so that the snapshots have every kind of record."""
    released.unpack("data.tar.xz", directory, released.FORMAT_9)
    for key in directory.glob("*.key"):
        key.chmod(0o600)
    house = House(directory)
    house.cluster.operators_key = directory / "ops.key"
    house.cluster.options = [*map(str, house.cluster.options)]
    options = ["--snapshot-entries", str(SNAPSHOT_ENTRIES), "--log-level", "debug"]
    house.cluster.nodes = [Node(house.cluster, number, options) for number in (1, 2, 3)]

    def uncompacted() -> set[str]:
        logs = {node.name: node.log.read_text() for node in house.cluster.nodes}
        return {row["group"] for row in house.gavel("status")["groups"]
                if not re.search(rf" group {row['id']} .*takes a snapshot", logs[row["node"]])}
    try:
        house.restart_nodes([])
        (store,) = directory.glob("n?-files/*")
        house.gavel(f"files use {store} --yes")
        for _ in range(SNAPSHOT_ENTRIES):
            for group in uncompacted():
                house.gavel(f"cluster verify {group}")  # Each adds an entry.
        wait_until("every replica has taken a snapshot", lambda: not uncompacted(), 10, interval=1)
        for node in house.cluster.nodes:
            node.options = []
        house.restart_nodes([])
        for name in ("ann", "sue", "office"):
            house.gavel(f"login {name} --remember")
        house.run_lines(TAIL)
        queries = [*json.loads((released.FORMAT_9 / "answers.json").read_text()), *TAIL_QUERIES]
        answers = {query: house.gavel(query) for query in map(released.current_spelling, queries)}
    finally:
        house.stop()
    samples.mkdir()
    (samples / "answers.json.xz").write_bytes(lzma.compress(json.dumps(answers, indent=1).encode()))
    pack(samples / "data.tar.xz", directory, ["n1", "n2", "n3"])


def write_library_sample(service: pathlib.Path, directory: pathlib.Path, samples: pathlib.Path) -> None:
    """library_test.cpp expects the result of these commands."""
    subprocess.run([service, "keygen", "key"], cwd=directory, check=True)
    members: list[Any] = [subprocess.Popen([service, "key", f"m{number}", address, *MEMBERS], cwd=directory, text=True,
                                           stdin=subprocess.PIPE, stdout=subprocess.PIPE) for number, address in enumerate(MEMBERS)]

    def ask(member: Any, request: str) -> str:
        print(1, request, file=member.stdin, flush=True)
        return str(member.stdout.readline().removeprefix("1 ").rstrip("\n"))

    def command(number: int, request: str) -> None:
        if (response := ask(members[number % 3], request)) != "ok":
            raise Failure(f"{request[:40]} failed: {response}")
    try:
        wait_until("the group has a leader", lambda: ask(members[0], "get key0") == "(none)", 60)
        for number in range(100):
            command(number, f"set key{number} value{number}")
        for number in range(300):  # A member takes a snapshot after 16 MiB of entries.
            command(number, f"set large {'x' * 60_000}")
        for number in range(50):
            command(number, f"append key{number} +tail")
        command(0, "set large small")
        command(0, "backup group.backup")
        for member in members:
            ask(member, "get large")  # Each member has applied everything.
        members[2].kill()
    finally:
        for member in members:
            member.terminate()
            member.communicate(timeout=60)
    samples.mkdir()
    pack(samples / "data.tar.xz", directory, ["key", "group.backup", "m0", "m1", "m2"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path)
    parser.add_argument("samples", type=pathlib.Path, help="the directory in which to create the fixtures that it lacks")
    arguments = parser.parse_args()
    programs, samples = arguments.programs.resolve(), arguments.samples.resolve()
    os.environ["GAVEL_BIN"] = str(programs)
    if not (samples / "format-9-compacted").exists():
        with tempfile.TemporaryDirectory(prefix="gavel-samples-") as name:
            write_node_sample(pathlib.Path(name), samples / "format-9-compacted")
    if not (samples / "format-9-library").exists():
        with tempfile.TemporaryDirectory(prefix="gavel-samples-") as name:
            write_library_sample(programs / "service", pathlib.Path(name), samples / "format-9-library")


if __name__ == "__main__":
    main()
