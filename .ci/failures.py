"""Prints each failed test in a folder of ctest's JUnit reports, with the part of its output that says why."""

import pathlib
import re
import sys
from xml.etree import ElementTree

LINES = 25
FAILURE = re.compile(r"^(FAIL:|ERROR:|\s*not ok |.*: FAILED:)", re.M)


def excerpt(output: str) -> list[str]:
    failure = FAILURE.search(output)
    return output[failure.start():].splitlines()[:LINES] if failure else output.splitlines()[-LINES:]


for report in sorted(pathlib.Path(sys.argv[1]).glob("*.xml")):
    for test in ElementTree.parse(report).iterfind(".//testcase[failure]"):
        print(f"FAILED: {test.get('name')}")
        for line in excerpt(test.findtext("system-out", "")):
            print(f"    {line[:200]}")
