#!/usr/bin/env python3
"""Writes the two fixtures whose groups have a later snapshot and a log tail. README.md describes the files.

    write_compacted_samples.py build/release/bin build/quick/tests tests/released

First run write_samples.py.
"""

import argparse
import json
import lzma
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

import released
from write_samples import Failure, House, pack, record, wait_until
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
    """Continues the house of the newest format, so that the snapshots have every kind of record."""
    released.unpack("data.tar.xz", directory, released.NEWEST)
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
        queries = [*json.loads((released.NEWEST / "answers.json").read_text()), *TAIL_QUERIES]
        answers = {query: house.gavel(query) for query in queries}
    finally:
        house.stop()
    samples.mkdir()
    (samples / "answers.json.xz").write_bytes(lzma.compress(json.dumps(answers, indent=1).encode()))
    pack(samples / "data.tar.xz", directory, ["n1", "n2", "n3"])


def send(service: pathlib.Path, key: pathlib.Path | str, member: str, request: str) -> str:
    """Each request comes from a new network client, so each command has its own session."""
    return subprocess.run([service, "send", key, request, member], capture_output=True, text=True, timeout=60, check=False).stdout.strip()


def command(service: pathlib.Path, key: pathlib.Path | str, member: str, request: str) -> None:
    if send(service, key, member, request) != "ok":
        raise Failure(f"the command {request[:40]} failed")


def write_stores(service: pathlib.Path, directory: pathlib.Path) -> None:
    key = directory / "client.key"
    subprocess.run([service, "keygen", "key"], cwd=directory, check=True)
    subprocess.run([service, "keygen", "key", key], cwd=directory, check=True)
    members = [subprocess.Popen([service, "run", "--key", "key", "--data", f"m{number}", "--address", address, "--members", *MEMBERS],
                                cwd=directory) for number, address in enumerate(MEMBERS)]
    requests = [*(f"set key{number} value{number}" for number in range(100)),
                *[f"set large {'x' * 60_000}"] * 300,  # A member takes a snapshot after 16 MiB of entries.
                *(f"append key{number} +tail" for number in range(50)), "set large small"]
    try:
        wait_until("the group has a leader", lambda: all(send(service, key, member, "get key0") for member in MEMBERS), 60)
        for number, request in enumerate(requests):
            command(service, key, MEMBERS[number % 3], request)
        subprocess.run([service, "backup", "m0", "group.backup"], cwd=directory, check=True)
        for member in MEMBERS:
            send(service, key, member, "get large")  # Each member has applied everything.
        members[2].kill()
    finally:
        for process in members:
            process.terminate()
            process.wait(60)
    (directory / "m2/control").unlink()  # An archive cannot hold the killed member's socket.


def write_locks(examples: pathlib.Path, directory: pathlib.Path) -> None:
    """A timer ends the first lease."""
    service, address = examples / "example_service", MEMBERS[0]
    member = subprocess.Popen([examples / "example_locks", directory / "locks", address, address])
    try:
        wait_until("the member leads", lambda: send(service, "-", address, "get door") == "free", 60)
        command(service, "-", address, "lock door ann 1")
        wait_until("the lease ends", lambda: send(service, "-", address, "get door") == "free", 60)
        command(service, "-", address, "lock door bob 3600")
    finally:
        member.terminate()
        member.wait(60)


def write_versions(service: pathlib.Path, directory: pathlib.Path, samples: pathlib.Path) -> None:
    """One member starts with version 1 of a service's rules, and continues with version 2. A sniffer records that one."""
    address = MEMBERS[0]
    for release, key, reply in (({"OLD_RELEASE": "1"}, "old", "ok"), ({}, "new", "ok +")):
        member = subprocess.Popen([service, "run", "--data", "versions", "--address", address], cwd=directory, env=os.environ | release)
        try:
            wait_until("the version is in force", lambda: send(service, "-", address, f"set {key} value") == reply, 60, interval=0.5)
            if not release:
                options = ["--cluster", "group", "--node", address, "--beacon-port", "7409"]  # It must record no other cluster.
                record(samples, options, lambda: send(service, "-", address, "set new value"))
                subprocess.run([service, "backup", "versions", "versions.backup"], cwd=directory, check=True)
        finally:
            member.terminate()
            member.wait(60)


def write_library_sample(examples: pathlib.Path, directory: pathlib.Path, samples: pathlib.Path) -> None:
    """library_test.cpp expects the result of these commands."""
    (directory / "hosts").write_text("localhost 127.0.0.1\n")
    os.environ["GAVEL_TEST_HOSTS"] = str(directory / "hosts")  # example_service resolves only the names in this file.
    write_stores(examples / "example_service", directory)
    write_locks(examples, directory)
    (directory / "samples").mkdir()
    write_versions(examples / "versioned_service", directory, directory / "samples")
    names = ["key", "client.key", "group.backup", "m0", "m1", "m2", "locks", "versions", "versions.backup"]
    pack(directory / "samples/data.tar.xz", directory, names)
    shutil.move(directory / "samples", samples)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path, help="the directory with all programs of the release")
    parser.add_argument("examples", type=pathlib.Path, help="the directory with its example_service, example_locks and versioned_service")
    parser.add_argument("samples", type=pathlib.Path, help="the directory in which to create the fixtures that it lacks")
    arguments = parser.parse_args()
    programs, samples = arguments.programs.resolve(), arguments.samples.resolve()
    os.environ["GAVEL_BIN"] = str(programs)
    compacted, library = (samples / f"{released.NEWEST.name}-{kind}" for kind in ("compacted", "library"))
    if not compacted.exists():
        with tempfile.TemporaryDirectory(prefix="gavel-samples-") as name:
            write_node_sample(pathlib.Path(name), compacted)
    if not library.exists():
        with tempfile.TemporaryDirectory(prefix="gavel-samples-") as name:
            write_library_sample(arguments.examples.resolve(), pathlib.Path(name), library)


if __name__ == "__main__":
    main()
