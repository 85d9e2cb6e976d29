#!/usr/bin/env python3
"""Runs a build, and estimates its remaining time from this machine's progress.

    progress.py cmake --build --preset PRESET --target TARGET...

Translation units differ greatly in size, so progress is measured in bytes of source code. Only objects that do not
exist yet count, so a rebuild has no estimate.
"""

import argparse
import pathlib
import re
import subprocess
import sys
import time

HEADER_BYTES = 15_000  # A unit's headers take about as long to compile as this much of its own code.
LEAST_SHARE = 0.15  # An estimate from a smaller share of the work is unreliable.


def size_of(source: pathlib.Path) -> int:
    if not source.exists():  # The build generates it.
        return HEADER_BYTES
    parts = re.findall(r'^#include "(/.*\.cpp)"', source.read_text(encoding="utf-8"), re.M)
    return HEADER_BYTES + sum(pathlib.Path(part).stat().st_size for part in [source, *parts])


def missing_objects(build: pathlib.Path, targets: list[str]) -> dict[str, int]:
    """Maps each object that has yet to be compiled to the size of its sources."""
    commands = subprocess.run(["ninja", "-C", build, "-t", "commands", *targets], capture_output=True, text=True).stdout
    return {output: size_of(build / source.strip("\"'")) for output, source in re.findall(r" -o (\S+) -c (.+)", commands)
            if not (build / output).exists()}


def estimate(seconds: float, done: int, total: int) -> str:
    if not LEAST_SHARE * total <= done < total:
        return ""
    left = seconds * (total - done) / done
    return f"about {round(left / 60)} min left" if left >= 60 else "under a minute left"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--preset", required=True)
    parser.add_argument("--target", nargs="+", required=True)
    options, _ = parser.parse_known_args()
    missing = missing_objects(pathlib.Path("build", options.preset), options.target)
    total, started = sum(missing.values()), time.monotonic()
    if missing:
        print("Building Gavel. An estimate of the remaining time follows after the first steps.", flush=True)
    with subprocess.Popen(sys.argv[1:], stdout=subprocess.PIPE, text=True, errors="replace") as build:
        for line in build.stdout or ():
            # In a pipe, Ninja prints a step when it has finished.
            missing.pop(line.strip().rpartition(" ")[2], None)
            if left := estimate(time.monotonic() - started, total - sum(missing.values()), total):
                line = re.sub(r"^(\[\d+/\d+)\]", rf"\1, {left}]", line)
            print(line, end="", flush=True)
    return build.returncode


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
