#!/usr/bin/env python3
"""One node: its console, at its terminal, at a pipe, and not at all, and where it runs.   console_test.py GAVEL_NODE"""

import contextlib
import json
import os
import re
import subprocess
import sys
import unittest

from program import ProgramTest
from ports import own_ports
from processes import wait_until
from terminal import Terminal

NODE = sys.argv.pop(1)


class Console(ProgramTest):
    PROGRAM = NODE

    def setUp(self):
        super().setUp()
        self.options = ["--data-dir", f"{self.place}/n1", "--name", "solo", "--bootstrap", "--cluster",
                        "alone", "--beacon-port", str(own_ports())]

    def started(self, *options: str) -> subprocess.Popen:
        node = self.start(*self.options, *options)
        while "ready" not in node.stderr.readline():
            self.assertIsNone(node.poll())
        return node

    def another(self, name: str, *options: str) -> tuple[subprocess.Popen, str]:
        """A node with a console, on loopback and the test's beacon port, and its address."""
        self.options = ["--data-dir", f"{self.place}/{name}", "--name", name, "--listen", "127.0.0.1",
                        "--console", "--beacon-port", self.options[-1]]
        node = self.started(*options)
        with open(f"{self.place}/{name}/node.json") as card:
            return node, json.load(card)["endpoints"]["client"].removeprefix("tcp://")

    def answer(self, node: subprocess.Popen, command: str) -> str:
        """The answer to `log` marks the end of the output."""
        print(f"{command}\nlog", file=node.stdin, flush=True)
        lines = ""
        while not (line := node.stdout.readline()).startswith("log level:"):
            self.assertTrue(line, "the node exited")
            lines += line
        return lines

    def await_answer(self, node: subprocess.Popen, command: str, pattern: str) -> None:
        def matches():
            matches.problem = self.answer(node, command)
            return re.search(pattern, matches.problem)
        wait_until(f"{command} prints '{pattern}'", matches, 20, 0.05)

    def test_find_lists_members_and_other_nodes(self) -> None:
        first, address = self.another("first", "--cluster", "ours", "--bootstrap")
        second, _ = self.another("second", "--cluster", "ours")
        self.another("third", "--cluster", "theirs")
        self.await_answer(second, "find", rf"first +\w+ +{address} +ours +member +beacon")
        self.await_answer(first, "find", r"third .* theirs +other cluster +beacon")
        self.assertNotIn("first", self.answer(first, "find"))

    def test_join_adds_a_seed_and_exit_stops_the_node(self) -> None:
        _, seed = self.another("first", "--no-beacon", "--bootstrap")
        second, own = self.another("second", "--no-beacon")
        third, _ = self.another("third", "--no-beacon")
        self.assertIn("no other nodes found", self.answer(second, "find"))
        self.assertIn("has not joined", self.answer(second, "server"))
        self.assertIn("no clients", self.answer(second, "client"))
        for address, error in (("", "expected one address"), ("127.0.0.1:1 127.0.0.1:2", "expected one address"),
                               ("127.0.0.1", "should be HOST:PORT"), ("127.0.0.999:7400", "not a valid IPv4 address"),
                               ("127.0.0.1:65535", "three consecutive ports"), (own, "own address")):
            self.assertRegex(self.answer(second, f"join {address}"), f"^cannot join: .*{error}")
        for node, address in ((second, seed), (third, seed.replace("127.0.0.1", "localhost"))):
            self.assertIn(f"contacting {address}", self.answer(node, f"join {address}"))
            self.await_answer(node, "servers", "first")
        self.await_answer(second, "find", r"first .* member +connection")
        print("exit", file=second.stdin, flush=True)
        self.assertEqual(second.wait(timeout=20), 0)
        self.assertIn("draining", second.stderr.read())

    def test_it_keeps_to_its_processors(self):
        last = max(os.sched_getaffinity(0))
        node = self.started("--cpus", str(last))
        affinities = []
        for thread in os.listdir(f"/proc/{node.pid}/task"):
            with contextlib.suppress(ProcessLookupError):  # A short-lived thread can end after it is listed.
                affinities.append(os.sched_getaffinity(int(thread)))
        self.assertGreater(len(affinities), 2)
        self.assertEqual(affinities, [{last}] * len(affinities))

    def test_a_terminal_is_answered_and_its_end_is_not_the_nodes(self):
        t = Terminal([NODE, *self.options])
        t.wait_for("ready")
        t.type("report\r")
        t.wait_for("in cluster alone")
        while "solo (manager)" not in t.seen:  # until it is in its own list
            t.seen = ""
            t.type("servers\r")
            t.wait_for("servers\r\n")
            t.read(0.2)
        t.wait_for("solo (manager)")
        t.type("clients\r")
        t.wait_for("no clients are connected")
        t.type("nonsense\r")
        t.wait_for("type help to list")
        t.type("\x04")
        self.assertFalse(os.waitpid(t.pid, os.WNOHANG)[0])
        t.type("\x03")
        t.wait_for("drained")
        self.assertEqual(t.wait_for_end(), 0)

    def test_a_pipe_is_answered_when_that_was_asked_for(self):
        node = self.started("--console")
        print("help\nreport", file=node.stdin, flush=True)
        said = [node.stdout.readline() for _ in range(10)]
        self.assertIn("report", said[0])
        self.assertIn("solo, uid", said[9])
        node.stdin.close()
        node.terminate()
        self.assertEqual(node.wait(timeout=20), 0)

    def test_the_log_level_is_set_and_told(self):
        node = self.started("--console")
        print("log\nlog  trace\nlog loud\nreport", file=node.stdin, flush=True)
        said = [node.stdout.readline() for _ in range(6)]
        self.assertIn("log level: info", said[0])
        self.assertIn("log level: trace", said[1])
        self.assertIn("unknown log level 'loud'; the levels are trace, debug", said[2])
        self.assertTrue(any("log level: trace" in line for line in said[3:]), said)
        node.terminate()
        self.assertEqual(node.wait(timeout=20), 0)

    def test_a_pipe_is_not_read_otherwise(self):
        node = self.started()
        print("report", file=node.stdin, flush=True)
        node.terminate()
        self.assertEqual(node.wait(timeout=20), 0)
        self.assertEqual(node.stdout.read(), "")


if __name__ == "__main__":
    unittest.main()
