#!/usr/bin/env python3
"""Runs the example service on real processes. PROGRAM must be linked with hosts_file.cpp.

    service_test.py PROGRAM
"""

import collections
import concurrent.futures
import contextlib
import itertools
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from collections.abc import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "cluster"))
from ports import own_ports  # noqa: E402

PROGRAM = sys.argv.pop(1) if len(sys.argv) > 1 else "service"
PATIENCE = 60
THREADS = 4


class Process:
    """One run of a member. Any thread may send it requests."""

    def __init__(self, folder: pathlib.Path, name: str, arguments: list[str]) -> None:
        with open(folder / f"{name}.log", "a") as log:
            self.child = subprocess.Popen([PROGRAM, *arguments], cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                          stderr=log, env=os.environ | {"GAVEL_TEST_HOSTS": str(folder / "hosts")})
        self.ids = itertools.count()
        self.responses: dict[str, str] = {}
        self.ended = False
        self.changed = threading.Condition()
        self.writing = threading.Lock()
        self.reader = threading.Thread(target=self.read)
        self.reader.start()

    def read(self) -> None:
        for line in self.child.stdout:
            request, _, response = line.decode().rstrip("\n").partition(" ")
            with self.changed:
                self.responses[request] = response
                self.changed.notify_all()
        with self.changed:
            self.ended = True
            self.changed.notify_all()

    def send(self, request: str) -> str:
        with self.writing, contextlib.suppress(BrokenPipeError, ValueError):
            number = str(next(self.ids))
            self.child.stdin.write(f"{number} {request}\n".encode())
            self.child.stdin.flush()
        return number

    def receive(self, number: str) -> str:
        with self.changed:
            assert self.changed.wait_for(lambda: self.ended or number in self.responses, PATIENCE), "a request has hung"
            return self.responses.pop(number, "UNKNOWN the process has ended")

    def ask(self, request: str) -> str:
        return self.receive(self.send(request))

    def end(self, how: signal.Signals = signal.SIGKILL) -> int:
        self.child.send_signal(how)
        code = self.child.wait(PATIENCE)
        self.reader.join()
        self.child.stdout.close()
        with self.writing, contextlib.suppress(BrokenPipeError):
            self.child.stdin.close()
        return code


def discrepancies(responses: dict[str, str], applied: list[str]) -> list[str]:
    """Compares one thread's own record of its commands with those that the service has applied."""
    allowed = {"ok": (1,), "FAILED": (0,), "UNKNOWN": (0, 1)}
    counts = collections.Counter(applied)
    found = [f"{token} was applied {counts[token]} times after '{response}'" for token, response in responses.items()
             if counts[token] not in allowed[response.split()[0]]]
    found += [f"{token} was never sent" for token in counts if token not in responses]
    if [token for token in applied if responses.get(token) == "ok"] != [token for token in responses if responses[token] == "ok"]:
        found.append("the acknowledged commands are not in their order")
    return found


class ServiceTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.port = own_ports(6)
        self.hosts: dict[str, str] = {}
        self.members: dict[str, Process] = {}
        subprocess.run([PROGRAM, "keygen", self.folder / "key"], check=True)

    def place(self, name: str, machine: int) -> None:
        self.hosts[name] = f"{name}.test 127.0.0.{machine}\n"
        (self.folder / "hosts.new").write_text("".join(self.hosts.values()))
        (self.folder / "hosts.new").rename(self.folder / "hosts")

    def addresses(self, names: str) -> list[str]:
        return [f"{name}.test:{self.port}" for name in names]

    def offline(self, *arguments: str, code: int = 0) -> str:
        done = subprocess.run([PROGRAM, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr

    def start(self, name: str, names: str, *options: str) -> None:
        self.members[name] = Process(self.folder, name, [*options, "key", name, *self.addresses(name + names)])
        self.addCleanup(self.members[name].end)

    def until(self, what: str, condition: Callable[[], object]) -> None:
        end = time.monotonic() + PATIENCE
        while not condition():
            if time.monotonic() > end:
                logs = "".join(f"\n{log.name}:\n{log.read_text()[-2000:]}" for log in sorted(self.folder.glob("*.log")))
                self.fail(f"timed out waiting until {what}{logs}")
            time.sleep(0.05)

    def matching(self, name: str, request: str, pattern: str) -> str:
        """Repeats a read until its response matches, and returns the match."""
        found: list[str] = []
        self.until(f"{request} on {name} matches {pattern}",
                   lambda: found.extend(re.findall(pattern, self.members[name].ask(request))) or found)
        return found[0]

    def test_each_acknowledged_command_applies_once_through_kills_a_new_address_and_growth(self) -> None:
        records: dict[str, dict[str, str]] = {}
        finished = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(5 * THREADS))
        self.addCleanup(finished.set)
        writers = []

        def write(key: str) -> None:
            while not finished.wait(0.02):
                token = str(len(records[key]))
                records[key][token] = self.members[key[0]].ask(f"append {key} {token},")

        def add(name: str, names: str) -> None:
            self.start(name, names)  # Its name does not resolve yet.
            self.place(name, len(self.members))
            for key in (f"{name}{thread}" for thread in range(THREADS)):
                records[key] = {}
                writers.append(pool.submit(write, key))

        def serve(names: str) -> None:
            for key, count in [(key, len(record)) for key, record in records.items() if key[0] in names]:
                self.until(f"{key} is served", lambda: list(records[key].values())[count:].count("ok") >= 3)

        for name in "abc":
            add(name, "abc")
        serve("abc")
        for new_machine in (None, None, 99):
            leader = self.matching("a", "status", r"(\w)\.test:\d+ leader")
            self.members[leader].end()
            serve("abc".replace(leader, ""))
            if new_machine:
                self.place(leader, new_machine)
            self.start(leader, "abc")
            serve("abc")

        for name in "de":
            add(name, "abcde")
        for name in "abc":
            self.assertEqual(self.members[name].ask("members " + " ".join(self.addresses("abcde"))), "ok")
        for name in "abcde":
            self.matching(name, "status", r"^term \d+(?:; \S+ (?:leader|follower) up lag \d+){5}$")
        for name in "ab":
            self.members[name].end()
        serve("cde")
        self.matching("e", "status", r"a\.test:\d+ follower down")
        for name in "ab":
            self.start(name, "abcde")
        serve("abcde")

        finished.set()
        for writer in writers:
            writer.result()
        for name, (key, record) in itertools.product("abcde", records.items()):
            applied = self.matching(name, f"get {key}", r"^([\d,]+),$").split(",")
            self.assertEqual(discrepancies(record, applied), [], f"{key} on {name}")

    def test_after_two_of_three_disks_are_lost_a_backup_and_the_survivor_each_restore_the_group(self) -> None:
        records: dict[str, dict[str, str]] = {f"{name}{thread}": {} for name in "abc" for thread in range(THREADS - 1)}
        finished = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(len(records)))
        self.addCleanup(finished.set)

        def write(key: str) -> None:
            while not finished.wait(0.002):
                token = str(len(records[key]))
                records[key][token] = self.members[key[0]].ask(f"append {key} {token},")

        def acknowledged() -> dict[str, set[str]]:
            return {key: {token for token, response in record.copy().items() if response == "ok"} for key, record in records.items()}

        def serve() -> None:
            before = acknowledged()
            self.until("all writers are served", lambda: all(len(tokens - before[key]) >= 10 for key, tokens in acknowledged().items()))

        def recover(file: str, group: str, names: str, required: dict[str, set[str]]) -> None:
            self.offline("--name", group, "restore", file, names[1])
            for name in names:
                self.start(name, names, "--name", group)
            for name in names:
                self.matching(name, "status", r"^term \d+(?:; \S+ (?:leader|follower) up lag \d+){3}$")
            for name, (key, record) in itertools.product(names, records.items()):
                applied = self.matching(name, f"get {key}", r"^([\d,]+),$").split(",")
                # The file may lack any other command that has run.
                owed = {token: "UNKNOWN" if response == "ok" and token not in required[key] else response
                        for token, response in record.items()}
                self.assertEqual(discrepancies(owed, applied), [], f"{key} on {name} from {file}")
            self.members[names[1]].end()
            self.matching(names[0], "set lamp 25", "^ok$")
            self.matching(names[2], "get lamp", "^25$")

        for machine, name in enumerate("abcdef", 1):
            self.place(name, machine)
        for name in "abc":
            self.start(name, "abc")
        writers = [pool.submit(write, key) for key in records]
        serve()
        in_backup = acknowledged()
        self.matching("b", "backup running.backup", "^ok$")
        serve()
        for name in "ab":
            self.members[name].end()
            shutil.rmtree(self.folder / name)
        finished.set()
        self.assertIn("in use by a running member", self.offline("backup", "c", "survivor.backup", code=1))
        self.assertEqual(self.members["c"].end(signal.SIGTERM), 0)
        for writer in writers:
            writer.result()
        in_survivor = {key: tokens if key[0] == "c" else set() for key, tokens in acknowledged().items()}
        self.assertRegex(self.offline("backup", "c", "survivor.backup"), r"^term \d+, log index \d+")
        (self.folder / "link.backup").symlink_to("running.backup")
        self.assertIn("symbolic link", self.offline("backup", "c", "link.backup", code=1))

        self.assertIn("give all members a new name", self.offline("restore", "running.backup", "e", code=1))
        recover("running.backup", "second", "def", in_backup)
        (self.folder / "c").rename(self.folder / "survivor")
        recover("survivor.backup", "third", "abc", in_survivor)

    def test_the_record_shows_a_lost_repeated_reordered_or_refused_command(self) -> None:
        record = {"0": "ok", "1": "UNKNOWN", "2": "FAILED", "3": "ok"}
        for applied in ("03", "013"):
            self.assertFalse(discrepancies(record, list(applied)))
        for applied in ("0", "003", "0113", "30", "023", "034"):
            self.assertTrue(discrepancies(record, list(applied)), applied)

    def test_a_signal_releases_a_worker_that_waits_for_a_quorum(self) -> None:
        self.place("a", 1)
        self.start("a", "ab")
        member = self.members["a"]
        waiting = member.send("set lamp 25")
        self.assertIn(f"b.test:{self.port} does not resolve", member.ask("status"))
        self.assertEqual(member.end(signal.SIGTERM), 0)
        self.assertRegex(member.receive(waiting), "^FAILED .*nothing was done")


if __name__ == "__main__":
    unittest.main()
