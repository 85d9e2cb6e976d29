#!/usr/bin/python3
"""Follows the tutorial "Embed the library" with a built lock service.

    tutorial_test.py LOCKS
"""

import doctest
import re
import signal
import sys
import time
import unittest

from members import ROOT, MembersTest, own_ports

LOCKS = sys.argv.pop(1)


class TutorialTest(MembersTest):
    def test_the_lock_service_has_under_80_lines(self) -> None:
        self.assertLess(len((ROOT / "common/examples/locks.cpp").read_text().splitlines()), 80)

    def test_a_lock_survives_a_failover_and_then_expires(self) -> None:
        ports = {port: str(own_ports(3)) for port in ("7500", "7510", "7520")}
        page = re.sub("|".join(ports), lambda port: ports[port[0]], (ROOT / "tools/docs/tutorials/embed-the-library.md").read_text())
        (self.folder / "build/examples").mkdir(parents=True)
        first, _, _ = [self.launch(f"member-{number}", [LOCKS, *arguments.split()])
                       for number, arguments in enumerate(re.findall(r"(?m)^ *build/examples/locks (.*)", page))]
        names: dict[str, object] = {}

        def type_in(block: str) -> None:
            typed = doctest.DocTestParser().get_doctest(block, names, "tutorial", None, 0)
            self.assertEqual(doctest.DocTestRunner().run(typed, clear_globs=False).failed, 0)
            names.update(typed.globs)

        lock, after_failover, expire = re.findall(r"(?s)```pycon\n(.*?) *```", page)
        self.until("the group has three voters", lambda: re.search(r"voters \[\w+ \w+ \w+\]", (self.folder / "member-0.log").read_text()))
        type_in(lock)
        self.addCleanup(names["client"].close)
        self.assertEqual(names["client"].gateway, f"127.0.0.1:{ports['7500']}")
        first.end(signal.SIGINT)
        type_in(after_failover)
        began = time.monotonic()
        type_in(expire)
        self.assertGreater(time.monotonic() - began, 2.9)


if __name__ == "__main__":
    unittest.main()
