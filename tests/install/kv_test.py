#!/usr/bin/python3
"""The key-value store of common/examples, as its README has it: on one machine, and three members of which one is killed.

    kv_test.py PROGRAM
"""

import signal
import sys
import time
import unittest

from members import MembersTest, own_ports

PROGRAM = sys.argv.pop(1)


def free_addresses(count):
    return [f"127.0.0.1:{own_ports(3)}" for _ in range(count)]


class StoreTest(MembersTest):
    def member(self, name, *addresses):
        return self.launch(name, [PROGRAM, name, *addresses])

    def test_one_member_keeps_what_it_was_told(self):
        one = self.member("one", *free_addresses(1))
        self.assertRegex(one.ask("set lamp 25 EUR"), "^ok")
        self.assertEqual(one.ask("get lamp"), "25 EUR")
        self.assertEqual(one.end(signal.SIGTERM), 0)
        one = self.launch("one", one.child.args)
        self.assertEqual(one.ask("get lamp"), "25 EUR")

    def test_a_member_goes_on_while_a_line_is_empty_or_half_typed(self):
        one = self.member("one", *free_addresses(1))
        one.child.stdin.write(b"\n\nset lamp 25")
        self.assertRegex(one.ask(" EUR"), "^ok")
        for typed in b"\n", b"set lamp":
            self.assertEqual(one.ask("get lamp"), "25 EUR")  # it is up
            one.child.stdin.write(typed)
            time.sleep(0.2)  # it reads that
            self.assertEqual(one.end(signal.SIGTERM), 0)
            one = self.launch("one", one.child.args)
        self.assertEqual(one.ask("get lamp"), "25 EUR")

    def test_a_snapshot_holds_each_key_as_it_was(self):
        one = self.member("one", *free_addresses(1))
        self.assertRegex(one.ask("set lamp\tshade 25 EUR"), "^ok")
        for _ in range(320):  # more than fits the log before a snapshot
            one.ask("set long " + "x" * 60_000)
        one.end(signal.SIGKILL)
        one = self.launch("one", one.child.args)
        self.assertEqual(one.ask("get lamp\tshade"), "25 EUR")

    def test_three_members_survive_the_death_of_each(self):
        addresses = free_addresses(3)
        members = [self.member(f"member-{i}", address, *addresses) for i, address in enumerate(addresses)]
        for turn, victim in enumerate(members):
            others = [member for member in members if member is not victim]
            self.assertRegex(victim.ask(f"set turn {turn}"), "^ok")
            victim.end(signal.SIGKILL)
            self.assertEqual(others[0].ask("get turn"), str(turn))
            self.assertRegex(others[1].ask(f"set without-{turn} yes"), "^ok")
            victim = members[turn] = self.launch(f"member-{turn}", victim.child.args)
            self.assertEqual(victim.ask(f"get without-{turn}"), "yes")


if __name__ == "__main__":
    unittest.main()
