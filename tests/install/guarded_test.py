#!/usr/bin/python3
"""Runs a server that has its own settings.

    guarded_test.py PROGRAM
"""

import os
import subprocess
import sys
import unittest

from members import PATIENCE, MembersTest, own_ports

PROGRAM = sys.argv.pop(1)


class GuardedTest(MembersTest):
    def test_the_service_checks_tokens_that_no_log_shows_and_an_exception_stops_it(self) -> None:
        address = f"127.0.0.1:{own_ports(3)}"
        member = self.launch("a", [PROGRAM, "run", "--data", "a", "--address", address, "--log-level", "trace"])

        def send(request: str, token: str) -> str:
            return subprocess.run([PROGRAM, "send", "-", request, address, "--account", "ann", "--timeout", "2"], text=True,
                                  env=os.environ | {"GAVEL_GROUP_TOKEN": token}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout

        self.until("the right token is served", lambda: send("hello", "secret-of-ann") == "hello\n")
        self.until("a wrong token is refused", lambda: "the token is not valid" in send("throw", "secret-of-bob"))
        self.assertIsNone(member.child.poll())
        send("throw", "secret-of-ann")
        self.assertEqual(member.child.wait(PATIENCE), 1)
        log = (self.folder / "a.log").read_text()
        self.assertIn("a bug in apply", log)
        self.assertNotIn("secret-of", log)
        self.assertFalse((self.folder / "a/control").exists())


if __name__ == "__main__":
    unittest.main()
