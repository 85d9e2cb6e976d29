"""Prints the CPU time of each phase of .ci/run, and of its most expensive tests, from a folder of results."""

import pathlib
import sys

TESTS_SHOWN = 20


def rows_of(name: str) -> list[list[str]]:
    path = pathlib.Path(sys.argv[1]) / name
    return [line.split("\t") for line in path.read_text(errors="replace").splitlines()] if path.exists() else []


def shortened(command: list[str]) -> str:
    words = (pathlib.Path(word).name if word.startswith("/") else word for word in command)
    return " ".join(words).split(" --warn ")[0].replace("\\", "")[:120]


def show(title: str, costs: list[tuple[float, float, str]]) -> None:
    print(f"\n  CPU s  Elapsed s  {title}")
    for cpu, elapsed, name in costs:
        print(f"{cpu:7.0f}  {elapsed:9.0f}  {name}")


phases = [(float(user) + float(system), float(elapsed), name) for user, system, elapsed, name in rows_of("phases.tsv")]
show("Phase", phases)
print(f"{sum(cpu for cpu, _, _ in phases):7.0f}  {'':9}  total")
tests = [(float(cpu), float(elapsed), shortened(command)) for cpu, elapsed, *command in rows_of("tests.tsv")]
show("Test", sorted(tests, reverse=True)[:TESTS_SHOWN])
print()
