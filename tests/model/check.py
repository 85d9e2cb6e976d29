#!/usr/bin/env python3
"""Check the model of the ordering protocol (common/order/protocol.pml) with Spin.

Each configuration must pass an exhaustive search, and each injected bug must violate the expected property.
"""

import argparse
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, replace
from pathlib import Path

MODEL = Path(__file__).resolve().parents[2] / "common/order/protocol.pml"
TIMEOUT_SECONDS = 1200


@dataclass(frozen=True)
class Bounds:
    """The model's first comment explains these."""

    members: int = 3
    voters: int = 3
    owners: int = 1
    terms: int = 2
    batches: int = 1
    changes: int = 0
    crashes: int = 0


@dataclass(frozen=True)
class Search:
    bounds: Bounds
    bug: str = "no_bug"
    violates: str | None = None
    optimize: bool = False
    max_depth: int = 10_000
    max_megabytes: int = 2048


SMALL = {
    "elections": Bounds(terms=3),
    "short_rotation": Bounds(owners=3),
    "rotation": Bounds(owners=3, batches=2, crashes=1),
    "membership": Bounds(changes=2),
}
LARGE = {
    "four_terms": Bounds(terms=4),
    "two_crashes": Bounds(batches=2, crashes=2),
    "elections_with_crash": Bounds(terms=3, crashes=1),
    "long_rotation": Bounds(owners=3, terms=3, batches=3),
    "four_voters": Bounds(members=4, voters=4, batches=2),
    "growth": Bounds(voters=2, terms=3, batches=0, changes=2),
    "replacement": Bounds(members=4, batches=0, changes=2),
    "membership_with_crash": Bounds(changes=2, crashes=1),
    "membership_in_rotation": Bounds(owners=2, batches=3, changes=2),
}
# Each bug runs in a configuration that passes without it.
BUGS = {
    "skipped_recovery": ("elections", "committed_entry_stays"),
    "ack_from_another_term": ("elections", "committed_entry_stays"),
    "ack_before_sync": ("rotation", "committed_entry_stays"),
    "restarted_owner": ("rotation", "one_entry_per_index"),
    "overlapping_changes": ("membership", "committed_entry_stays"),
    "read_without_quorum": ("elections", "read_is_current"),
    "read_trusts_leader": ("short_rotation", "read_is_current"),
    "read_trusts_match_index": ("rotation", "read_is_current"),
    "read_before_apply": ("short_rotation", "read_is_current"),
    "read_under_old_config": ("membership", "read_is_current"),
}


class CheckFailed(Exception):
    pass


def searches(quick: bool) -> dict[str, Search]:
    configurations = SMALL if quick else SMALL | LARGE
    safe = {name: Search(bounds, optimize=name in LARGE) for name, bounds in configurations.items()}
    return safe | {bug: replace(safe[name], bug=bug, violates=violates) for bug, (name, violates) in BUGS.items()}


def run(command: list[str], folder: str) -> str:
    try:
        result = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)
    except FileNotFoundError:
        raise CheckFailed(f"{command[0]} is not installed. Run `make model`, which installs it.") from None
    except subprocess.TimeoutExpired:
        raise CheckFailed(f"{command[0]} did not finish in {TIMEOUT_SECONDS} s. Lower the bounds, or use an idle machine.") from None
    if result.returncode != 0:
        raise CheckFailed(f"{command[0]} exited with code {result.returncode}:\n{result.stdout}{result.stderr}")
    return result.stdout


def judge(search: Search, report: str) -> str:
    """Spin's verifier exits with code 0 even after a violation or a partial search, so only its report counts."""
    if violation := re.search(r"assertion violated\s+(.*) \(at depth", report):
        if violation[1] != search.violates:
            raise CheckFailed(f"unexpected violation of {violation[1]}. Run this check with --trace to see the steps.")
        return f"violates {search.violates}, as expected"
    states = re.search(r"(\S+) states, stored", report)
    if not states or "errors: 0" not in report or re.search("Search not completed|depth too small|MEMLIM|out of memory", report):
        raise CheckFailed(f"the search is incomplete. Lower the bounds, or raise the limit that Spin reports:\n{report}")
    if search.violates:
        raise CheckFailed(f"no counterexample to {search.violates}. Check that the model still reaches the injected bug.")
    return f"no violation in {float(states[1]):,.0f} states"


def check(search: Search, trace: bool = False) -> str:
    settings = asdict(search.bounds) | {"bug": search.bug, "reads": int(search.violates in (None, "read_is_current"))}
    with tempfile.TemporaryDirectory(prefix="gavel-model-") as folder:
        Path(folder, MODEL.name).write_bytes(MODEL.read_bytes())
        run(["spin", "-o2", *(f"-D{name.upper()}={value}" for name, value in settings.items()), "-a", MODEL.name], folder)
        # All steps share their state, so partial-order reduction would only cost time.
        run(["gcc", "-O1" if search.optimize else "-O0", "-w", "-DSAFETY", "-DNOREDUCE", "-DNOCOMP", "-DNOFAIR",
             f"-DMEMLIM={search.max_megabytes}", "-o", "pan", "pan.c"], folder)
        # -E: a run may end when it has used up its bounds.
        report = run(["./pan", "-E", "-n", "-w22", f"-m{search.max_depth}"], folder)
        if trace and Path(folder, f"{MODEL.name}.trail").exists():
            replay = run(["./pan", "-S"], folder)
            print("\n".join(line for line in replay.splitlines() if line.startswith("member ")))
        return judge(search, report)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help="run only these configurations or injected bugs")
    parser.add_argument("--quick", action="store_true", help="omit the large configurations")
    parser.add_argument("--jobs", type=int, default=1, metavar="N", help="run N searches concurrently")
    parser.add_argument("--trace", action="store_true", help="print the steps of each counterexample")
    options = parser.parse_args()
    known = searches(options.quick)
    if unknown := set(options.names) - known.keys():
        parser.error(f"unknown check {min(unknown)}: expected one of {', '.join(known)}")

    def passes(name: str) -> bool:
        try:
            print(f"ok      {name}: {check(known[name], options.trace)}", flush=True)
        except CheckFailed as failure:
            print(f"FAILED  {name}: {failure}", flush=True)
            return False
        return True

    with ThreadPoolExecutor(max(options.jobs, 1)) as pool:
        results = list(pool.map(passes, options.names or known))
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
