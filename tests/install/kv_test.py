#!/usr/bin/env python3
"""The key-value store of common/examples, as its README has it: on one machine, and three members of which one is killed.

    kv_test.py PROGRAM
"""

import contextlib
import pathlib
import queue
import signal
import subprocess
import sys
import tempfile
import threading
import time
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "tools/cluster"))
from ports import own_ports  # noqa: E402

PROGRAM = sys.argv.pop(1) if len(sys.argv) > 1 else "kv"
PATIENCE = 30


class Member:
    def __init__(self, directory, address, members=()):
        self.words = [PROGRAM, directory, address, *members]
        self.notes = []
        self.start()

    def start(self):
        self.process = subprocess.Popen(self.words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                        text=True, bufsize=1)
        self.replies = queue.Queue()
        for stream, take in ((self.process.stdout, self.replies.put), (self.process.stderr, self.notes.append)):
            threading.Thread(target=lambda s=stream, t=take: [t(line.rstrip("\n")) for line in s], daemon=True).start()

    def ask(self, line):
        self.process.stdin.write(line + "\n")
        self.process.stdin.flush()
        try:
            return self.replies.get(timeout=PATIENCE)
        except queue.Empty:
            raise AssertionError(f"no reply to '{line}'; its notes:\n" + "\n".join(self.notes)) from None

    def end(self, how):
        self.process.send_signal(how)
        code = self.process.wait(PATIENCE)
        for stream in (self.process.stdin, self.process.stdout, self.process.stderr):
            with contextlib.suppress(BrokenPipeError):
                stream.close()
        return code


def free_addresses(count):
    return [f"127.0.0.1:{own_ports(3)}" for _ in range(count)]


class StoreTest(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.members = []

    def tearDown(self):
        for member in self.members:
            if member.process.poll() is None:
                member.end(signal.SIGKILL)

    def member(self, name, *words):
        self.members.append(Member(str(self.directory / name), *words))
        return self.members[-1]

    def test_one_member_keeps_what_it_was_told(self):
        one = self.member("one", *free_addresses(1))
        self.assertRegex(one.ask("set lamp 25 EUR"), "^ok")
        self.assertEqual(one.ask("get lamp"), "25 EUR")
        self.assertEqual(one.end(signal.SIGTERM), 0)
        one.start()
        self.assertEqual(one.ask("get lamp"), "25 EUR")

    def test_a_member_goes_on_while_a_line_is_empty_or_half_typed(self):
        one = self.member("one", *free_addresses(1))
        one.process.stdin.write("\n\nset lamp 25")
        self.assertRegex(one.ask(" EUR"), "^ok")
        for typed in "\n", "set lamp":
            self.assertEqual(one.ask("get lamp"), "25 EUR")  # it is up
            one.process.stdin.write(typed)
            one.process.stdin.flush()
            time.sleep(0.2)  # it reads that
            self.assertEqual(one.end(signal.SIGTERM), 0)
            one.start()
        self.assertEqual(one.ask("get lamp"), "25 EUR")

    def test_a_snapshot_holds_each_key_as_it_was(self):
        one = self.member("one", *free_addresses(1))
        self.assertRegex(one.ask("set lamp\tshade 25 EUR"), "^ok")
        for _ in range(320):  # more than fits the log before a snapshot
            one.ask("set long " + "x" * 60_000)
        one.end(signal.SIGKILL)
        one.start()
        self.assertEqual(one.ask("get lamp\tshade"), "25 EUR")

    def test_three_members_survive_the_death_of_each(self):
        addresses = free_addresses(3)
        members = [self.member(f"member-{i}", address, addresses) for i, address in enumerate(addresses)]
        for turn, victim in enumerate(members):
            others = [member for member in members if member is not victim]
            self.assertRegex(victim.ask(f"set turn {turn}"), "^ok")
            victim.end(signal.SIGKILL)
            self.assertEqual(others[0].ask("get turn"), str(turn))
            self.assertRegex(others[1].ask(f"set without-{turn} yes"), "^ok")
            victim.start()
            self.assertEqual(victim.ask(f"get without-{turn}"), "yes")


if __name__ == "__main__":
    unittest.main()
