#!/usr/bin/python3
"""Python and C++ clients increment a counter while its members fail.

    GAVEL_BIN=DIR clients_test.py COUNTER
"""

import concurrent.futures
import os
import re
import resource
import signal
import subprocess
import sys
import threading
import time
import unittest

from members import GROUP, MembersTest, Process, gavel, own_ports

COUNTER = sys.argv.pop(1)
GAVEL = os.path.join(os.environ["GAVEL_BIN"], "gavel")
FEWER_CASES = "GAVEL_FEWER_CASES" in os.environ


def faults_in(events: list[str]) -> list[str]:
    """Each event must follow the previous one, unless a gap was reported between them."""
    found, last, has_gap = [], 0, False
    for event in events:
        if event != "gap":
            if int(event) <= last or (int(event) > last + 1 and not has_gap):
                found.append(f"{event} after {last}")
            last = int(event)
        has_gap = event == "gap"
    return found


class ClientsTest(MembersTest):
    def setUp(self) -> None:
        super().setUp()
        self.addresses = [f"127.0.0.1:{own_ports(6)}" for _ in range(3)]
        self.members: dict[int, Process] = {}
        subprocess.run([GAVEL, "cluster", "keygen", "group.key"], cwd=self.folder, check=True, capture_output=True)
        subprocess.run([GAVEL, "cluster", "keygen", "--from", "group.key", "--client", "client.key"], cwd=self.folder, check=True,
                       capture_output=True)

    def start_group(self, policy: str, sessions: int = 65536) -> None:
        self.options = [policy, str(sessions)]
        for member in range(3):
            self.start(member)

    def start(self, member: int) -> None:
        self.members[member] = self.launch(
            str(member), [COUNTER, "member", "group.key", f"data-{member}", *self.options, self.addresses[member], *self.addresses])

    def run_cpp(self, mode: str, *arguments: str) -> Process:
        with open(self.folder / mode, "w") as output:
            return self.launch(mode, [COUNTER, mode, "client.key", *arguments, *self.addresses], output)

    def printed(self, mode: str) -> list[str]:
        return (self.folder / mode).read_text().split("\n")[:-1]

    def python_client(self, first: int = 0, key: str | None = "client.key") -> gavel.Client:
        return gavel.Client("group", self.addresses[first:] + self.addresses[:first], key and self.folder / key, timeout=120)

    def leader_for(self, member: int) -> str:
        return ["", *re.findall(r"(?m)^leader: (.*)", (self.folder / f"{member}.log").read_text())][-1]

    def leader(self) -> int:
        agreed: list[set[str]] = []
        self.until("all members have one leader", lambda: agreed.append({self.leader_for(member) for member in range(3)})
                   or (len(agreed[-1]) == 1 and "" not in agreed[-1]))
        return self.addresses.index(agreed[-1].pop())

    def kill(self, member: int) -> None:
        self.members[member].end()
        with open(self.folder / f"{member}.log", "a") as log:
            log.write("\nleader: \n")

    def count_through_faults(self, policy: str) -> None:
        self.start_group(policy)
        finished = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(3))
        self.addCleanup(finished.set)
        replies: list[list[str]] = [[], [], []]

        def increment(first: int) -> None:
            with self.python_client(first) as client:
                while not finished.wait(0.02):
                    replies[first].append(client.command(GROUP, b"add").body.decode())
                    self.assertGreaterEqual(int(client.query(GROUP, b"count").body), int(replies[first][-1]))

        def serve() -> None:
            def counts() -> list[int]:
                return [len(self.printed("clients")) // 20, *map(len, replies)]
            before = counts()
            self.until("all clients are served", lambda: any(writer.done() and writer.result() for writer in writers)
                       or all(now > then + 1 for now, then in zip(counts(), before)))

        cpp = self.run_cpp("clients", "3")
        self.run_cpp("watch")
        writers = [pool.submit(increment, first) for first in range(3)]
        serve()
        for kill in range(4 if FEWER_CASES else 20):
            leader = self.leader()
            victim = leader if kill % 2 == 0 else kill % 3
            self.kill(victim)
            time.sleep(0.1)
            self.start(victim)
            if kill % 4 == 3:
                serve()
        for begin, end in ((signal.SIGSTOP, signal.SIGCONT), (signal.SIGUSR1, signal.SIGUSR2)):
            leader = self.leader()
            self.members[leader].child.send_signal(begin)
            self.until("another member leads", lambda: self.leader_for((leader + 1) % 3) not in ("", self.addresses[leader]))
            serve()
            self.members[leader].child.send_signal(end)
            serve()

        finished.set()
        for writer in writers:
            writer.result()
        self.assertEqual(cpp.end(signal.SIGTERM), 0)
        everything = sorted(map(int, self.printed("clients") + sum(replies, [])))
        self.assertEqual(everything, list(range(1, len(everything) + 1)))
        with self.python_client() as client:
            state = client.query(GROUP, b"count")
            self.assertEqual(int(state.body), len(everything))
            last = client.command(GROUP, b"add")
            self.assertEqual(next(client.watch(GROUP, last.slot)), last)
        self.until("the watcher has the last event", lambda: self.printed("watch")[-1:] == [last.body.decode()])
        self.assertEqual(faults_in(self.printed("watch")), [])
        self.assertGreater(len(self.printed("watch")), len(everything) // 2)

    def test_the_replies_are_1_to_n_under_the_sequencer(self) -> None:
        self.count_through_faults("sequencer")

    def test_the_replies_are_1_to_n_under_rotating_owners(self) -> None:
        self.count_through_faults("rotating")

    def test_the_replies_are_1_to_n_under_raft(self) -> None:
        self.count_through_faults("raft")

    def test_200_clients_that_share_64_sessions_duplicate_nothing(self) -> None:
        resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
        self.start_group("sequencer", sessions=64)
        self.leader()
        cpp = self.run_cpp("clients", "200")
        for _ in range(1 if FEWER_CASES else 3):
            before = len(self.printed("clients"))
            self.until("the clients are served", lambda: len(self.printed("clients")) > before + 800)
            self.kill(leader := self.leader())
            self.start(leader)
        self.assertEqual(cpp.end(signal.SIGTERM), 0)
        results = self.printed("clients")
        replies = [int(result) for result in results if result != "outcome_unknown"]
        self.assertEqual(len(replies), len(set(replies)))
        with self.python_client() as client:
            self.assertIn(int(client.query(GROUP, b"count").body), range(max(replies), len(results) + 1))

    def test_python_learns_why_its_key_is_refused(self) -> None:
        self.start_group("sequencer")
        self.leader()
        for key in (None, "group.pub", "group.key"):
            with self.python_client(key=key) as client, self.assertRaisesRegex(gavel.Refused, "only its client key"):
                client.command(GROUP, b"add")
        with self.python_client() as client:
            self.assertEqual(client.query(GROUP, b"count").body, b"0")

    def test_python_learns_that_a_reply_is_too_large(self) -> None:
        self.start_group("sequencer")
        with self.python_client() as client:
            with self.assertRaisesRegex(gavel.Refused, "5000000 bytes"):
                client.query(GROUP, b"large")
            for body in ("large", bytearray(b"large")):  # These must reach the service as the same five bytes.
                with self.assertRaisesRegex(gavel.Refused, "5000000 bytes"):
                    client.query(GROUP, body)
            with self.assertRaisesRegex(gavel.OutcomeUnknown, "^the command has run") as raised:
                client.command(GROUP, b"large")
            self.assertEqual(raised.exception.code, "too_large")
            self.assertEqual(client.query(GROUP, b"count").body, b"1")

    def test_python_learns_of_a_wrong_key(self) -> None:
        self.start_group("sequencer")
        self.leader()
        for arguments in (["other.key"], ["--from", "other.key", "--client", "other-client.key"]):
            subprocess.run([GAVEL, "cluster", "keygen", *arguments], cwd=self.folder, check=True, capture_output=True)
        with self.python_client(key="other-client.key") as client, self.assertRaisesRegex(gavel.NotAuthorized, "or another one"):
            client.query(GROUP, b"count")

    def test_python_learns_of_a_lost_quorum(self) -> None:
        self.start_group("sequencer")
        with self.python_client() as client:
            client.query(GROUP, b"count")
            self.kill(1)
            self.kill(2)
            client.timeout = 10
            with self.assertRaisesRegex(gavel.Unavailable, "quorum"):
                client.query(GROUP, b"count")

    def test_the_check_of_events_finds_a_loss_and_a_repeat(self) -> None:
        self.assertEqual(faults_in(["1", "2", "gap", "7", "8"]), [])
        for events in (["2"], ["1", "3"], ["1", "1"], ["1", "2", "gap", "2"]):
            self.assertTrue(faults_in(events), events)


if __name__ == "__main__":
    unittest.main()
