"""Prints each skipped or failed test in a folder of ctest's JUnit reports, with the part of its output that says why."""

import pathlib
import re
import sys
from xml.etree import ElementTree

LINES = 25
FAILURE = re.compile(r"^(FAIL:|ERROR:|\s*not ok |.*: FAILED:)", re.M)
SKIP_REASON = re.compile(r"""\bskipped ['"](.*)['"]$""", re.M)


def excerpt(output: str) -> list[str]:
    failure = FAILURE.search(output)
    return output[failure.start():].splitlines()[:LINES] if failure else output.splitlines()[-LINES:]


def show(outcome: str, test: ElementTree.Element, lines: list[str]) -> None:
    print(f"{outcome}: {test.get('name')}")
    for line in lines:
        print(f"    {line[:200]}")


tests = [test for report in sorted(pathlib.Path(sys.argv[1]).glob("*.xml")) for test in ElementTree.parse(report).iter("testcase")]
for test in tests:
    reasons = SKIP_REASON.findall(test.findtext("system-out", ""))
    if reasons or test.find("skipped") is not None:
        show("SKIPPED", test, reasons)
for test in tests:
    if test.find("failure") is not None:
        show("FAILED", test, excerpt(test.findtext("system-out", "")))
