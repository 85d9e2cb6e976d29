"""Finds reports of corruption in node logs. A cluster usually repairs itself, so a false report would otherwise go unnoticed."""

import os
import pathlib
import re
import unittest

# tests/web/house.js has the same pattern.
REPORT = re.compile(r': diverged: |"kind":"diverged"|\[(replica_corrupt|corruption_repaired)\]|corrupt at offset|was corrupt and')


class CorruptionReports:
    """The reports in all files named *.log below a directory."""

    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory.resolve()
        self.expected: set[pathlib.Path] = set()

    def expect(self, *logs: pathlib.Path) -> None:
        """Allows reports in these logs, because the caller corrupts those nodes' data or makes their databases fail."""
        self.expected.update(log.resolve() for log in logs)

    def unexpected(self) -> str:
        """Describes the first report in each of the other logs. Empty if there is none."""
        logs = {pathlib.Path(folder, name) for folder, _, names in os.walk(self.directory) for name in names if name.endswith(".log")}
        found = ""
        for log in sorted(logs - self.expected):
            if line := next(filter(REPORT.search, log.read_text(errors="replace").splitlines()), None):
                found += f"unexpected report of corruption in {log}: {line}\n"
        return found

    def check(self) -> None:
        if found := self.unexpected():
            raise AssertionError(found)


def fail_on_corruption(test: unittest.TestCase, directory: pathlib.Path) -> CorruptionReports:
    """Checks the logs when the test ends. Call it after you have registered the directory's removal, so that the check runs first."""
    reports = CorruptionReports(directory)
    test.addCleanup(reports.check)
    return reports
