#!/usr/bin/python3
"""Runs a server that has its own settings.

    guarded_test.py PROGRAM
"""

import json
import os
import signal
import subprocess
import sys
import unittest
import unittest.mock

from members import PATIENCE, MembersTest, Process, own_ports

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

    def test_the_sniffer_lists_commands_under_each_policy_and_names_a_member_that_was_already_dead(self) -> None:
        for policy in ("sequencer", "rotating", "raft"):
            with self.subTest(policy), unittest.mock.patch.dict(os.environ, GAVEL_TEST_POLICY=policy, GAVEL_GROUP_TOKEN="secret-of-ann"):
                self.sniff(policy)

    def sniff(self, policy: str) -> None:
        addresses = [f"127.0.0.1:{own_ports(3)}" for _ in range(3)]
        sniffer = [f"{os.environ['GAVEL_BIN']}/gavel-sniff", "--cluster", "group", "--beacon-port", str(own_ports()), "-o", "jsonl",
                   "--timeout", str(PATIENCE), *(word for address in addresses for word in ("--node", address))]

        def start(number: int) -> Process:
            name = f"{policy}-{number}"
            return self.launch(name, [PROGRAM, "run", "--data", name, "--address", addresses[number], "--members", ",".join(addresses)])

        members = [start(number) for number in range(3)]
        output = self.folder / f"{policy}.rows"
        with output.open("w") as file:
            printer = self.launch("sniffer", [*sniffer, "--requests"], file)

        def lists_a_command_through(address: str) -> bool:
            subprocess.run([PROGRAM, "send", "-", "hello", address, "--account", "ann"], capture_output=True, check=False)
            rows = [json.loads(line) for line in output.read_text().splitlines(keepends=True) if line.endswith("\n")]
            return ("command", address, "committed") in {(row["kind"], row["via"], row["result"]) for row in rows}

        for address in addresses:  # The leader's own commands take another path under raft.
            self.until(f"a command through {address} is a row", lambda: lists_a_command_through(address))
        self.assertEqual(printer.end(signal.SIGINT), 0)
        self.assertNotIn("VIOLATION", (self.folder / "sniffer.log").read_text())
        members[2].end()
        if policy == "raft":  # A restarted member has never heard from the dead one.
            members[0].end()
            members[1].end()
            members[0] = start(0)
        done = subprocess.run([*sniffer, "--diagnose", "--duration", "4s"], capture_output=True, text=True, check=False)
        silent = [set(fault["nodes"]) for fault in json.loads(done.stdout)["faults"] if fault["code"] == "silent_node"]
        self.assertIn(set(addresses[1 if policy == "raft" else 2:]), silent, done.stdout)
        for member in members:
            member.end()


if __name__ == "__main__":
    unittest.main()
