#!/usr/bin/env python3
"""Measures each feature through each interface, at the usual size and at ten times that.

It uses the programs in $GAVEL_BIN or build/bin. tools/bench/README.md describes the method and the columns.
"""

import argparse
import contextlib
import json
import pathlib
import random
import re
import signal
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[2] / "tools/cluster"))
sys.dont_write_bytecode = True

import bidding_rows  # noqa: E402
import bulk_rows  # noqa: E402
import crowd_rows  # noqa: E402
import file_rows  # noqa: E402
import history_rows  # noqa: E402
import market_rows  # noqa: E402
import office_scenarios  # noqa: E402
import report  # noqa: E402
import sniffer_rows  # noqa: E402
from inputs import Size  # noqa: E402
from local_cluster import ROOT, programs_directory  # noqa: E402
from processes import Failure  # noqa: E402
from scenario import Row, Scenario  # noqa: E402

MODULES = (office_scenarios, bidding_rows, file_rows, market_rows, sniffer_rows, history_rows, crowd_rows, bulk_rows)
SCENARIOS = [one for module in MODULES for one in module.SCENARIOS]
SMALLEST_SCALE, LARGEST_SCALE = 0.04, 10  # A sale has at most 5,000 lots.


def label(row: Row) -> str:
    return f"{row.feature} ({row.via})"


def parse_options() -> tuple[argparse.Namespace, list[tuple[Scenario, list[Row]]]]:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", default="", metavar="PATTERN", help="run the rows whose names match this regular expression")
    parser.add_argument("--list", action="store_true", help="print the names of the rows, and run nothing")
    parser.add_argument("--scale", type=float, nargs="+", default=[1, 10], help="run at these multiples of the usual size (1 10)")
    parser.add_argument("--seed", type=int, default=random.randrange(10**9), help="generate the input from this number (random)")
    parser.add_argument("--limit", type=float, default=120, metavar="SECONDS", help="fail a row after this time (120)")
    parser.add_argument("--json", type=pathlib.Path, metavar="FILE", help="also write the results to this file")
    parser.add_argument("--dir", type=pathlib.Path, default=ROOT / "build", help="put the temporary houses here (build)")
    options = parser.parse_args()
    if not all(SMALLEST_SCALE <= scale <= LARGEST_SCALE for scale in options.scale):
        parser.error(f"--scale must be from {SMALLEST_SCALE} to {LARGEST_SCALE}")
    try:
        pattern = re.compile(options.only)
    except re.error as error:
        parser.error(f"--only is not a valid regular expression: {error}")
    plan = [(scenario, rows) for scenario in SCENARIOS if (rows := [row for row in scenario.rows if pattern.search(label(row))])]
    if not plan:
        parser.error("--only matches no row. Run --list to see their names")
    return options, plan


def main() -> int:
    options, plan = parse_options()
    if options.list:
        print("\n".join(label(row) for _, rows in plan for row in rows))
        return 0
    print(f"Measuring {programs_directory()} with seed {options.seed}", file=sys.stderr)
    options.dir.mkdir(parents=True, exist_ok=True)
    folder = pathlib.Path(tempfile.mkdtemp(prefix="features.", dir=options.dir)).resolve()
    results: dict[Row, report.Result] = {}
    interrupted = False
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        for number, (scenario, rows) in enumerate(plan, 1):
            for scale in sorted(set(options.scale)):
                house = folder / f"house{number}-x{scale:g}"
                for row, outcome in scenario.run(rows, house, Size.scaled(scale), options.seed, options.limit):
                    results.setdefault(row, report.Result(row.feature, row.via, row.targets)).outcomes[scale] = outcome
                    said = f"{outcome.cost.wall_seconds:.2f} s" if outcome.cost and not outcome.error else f"FAILED: {outcome.error}"
                    print(f"{label(row)} at scale {scale:g}: {said}", file=sys.stderr, flush=True)
    except KeyboardInterrupt:
        interrupted = True
    print(report.as_table(list(results.values()), options.seed))
    if options.json:
        options.json.write_text(json.dumps(report.as_json(list(results.values()), options.seed), indent=2) + "\n")
    with contextlib.suppress(OSError):
        folder.rmdir()
    if folder.exists():
        print(f"The data and logs of the unfinished or failed runs are in {folder}", file=sys.stderr)
    return 130 if interrupted else int(any(result.failed() for result in results.values()))


if __name__ == "__main__":
    try:
        sys.exit(main())
    except Failure as failure:
        sys.exit(f"bench-features: {failure}")
