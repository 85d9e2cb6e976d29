#!/usr/bin/python3
"""Runs the example service on real processes. PROGRAM must be linked with hosts_file.cpp.

    service_test.py PROGRAM
"""

import concurrent.futures
import itertools
import re
import shutil
import signal
import subprocess
import sys
import threading
import unittest

from members import PATIENCE, MembersTest, Process, discrepancies, gavel, own_ports, send

PROGRAM = sys.argv.pop(1) if len(sys.argv) > 1 else "service"
THREADS = 4


class ServiceTest(MembersTest):
    def setUp(self) -> None:
        super().setUp()
        self.port = own_ports(6)
        self.group = "group"
        self.hosts: dict[str, str] = {}
        self.members: dict[str, Process] = {}
        self.offline("keygen", "key")
        self.offline("keygen", "key", "client.key")

    def place(self, name: str, machine: int) -> None:
        self.hosts[name] = f"127.0.0.{machine}"
        (self.folder / "hosts.new").write_text("".join(f"{name}.test {address}\n" for name, address in self.hosts.items()))
        (self.folder / "hosts.new").rename(self.folder / "hosts")

    def addresses(self, names: str) -> list[str]:
        return [f"{name}.test:{self.port}" for name in names]

    def offline(self, *arguments: str, code: int = 0) -> str:
        done = subprocess.run([PROGRAM, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr

    def start(self, name: str, names: str) -> None:
        self.members[name] = self.launch(name, [PROGRAM, "--name", self.group, "key", name, *self.addresses(name + names)])

    def client(self, name: str) -> gavel.Client:
        return gavel.Client(self.group, [f"{self.hosts[name]}:{self.port}"], self.folder / "client.key", timeout=10)

    def ask(self, name: str, request: str) -> str:
        if request.split()[0] in ("status", "backup"):
            return self.members[name].ask(request)
        with self.client(name) as client:
            response = send(client, request)
            return response if client.gateway.startswith(name) else "another member has responded"

    def matching(self, name: str, request: str, pattern: str) -> str:
        """Repeats a read until its response matches, and returns the match."""
        found: list[str] = []
        self.until(f"{request} on {name} matches {pattern}", lambda: found.extend(re.findall(pattern, self.ask(name, request))) or found)
        return found[0]

    def test_each_acknowledged_command_applies_once_through_kills_a_new_address_and_growth(self) -> None:
        records: dict[str, dict[str, str]] = {}
        finished = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(5 * THREADS))
        self.addCleanup(finished.set)
        writers = []

        def write(key: str) -> None:
            with self.client(key[0]) as client:
                while not finished.wait(0.02):
                    token = str(len(records[key]))
                    records[key][token] = send(client, f"append {key} {token},")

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
        in_survivor: dict[str, set[str]] = {key: set() for key in records}
        finished = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(len(records)))
        self.addCleanup(finished.set)

        def write(key: str) -> None:
            with self.client(key[0]) as client:
                while not finished.wait(0.002):
                    token = str(len(records[key]))
                    records[key][token] = send(client, f"append {key} {token},")
                    if records[key][token] == "ok" and client.gateway.startswith("c"):
                        in_survivor[key].add(token)

        def acknowledged() -> dict[str, set[str]]:
            return {key: {token for token, response in record.copy().items() if response == "ok"} for key, record in records.items()}

        def serve() -> None:
            before = acknowledged()
            self.until("all writers are served", lambda: all(len(tokens - before[key]) >= 10 for key, tokens in acknowledged().items()))

        def recover(file: str, group: str, names: str, required: dict[str, set[str]]) -> None:
            self.offline("--name", group, "restore", file, names[1])
            self.group = group
            for name in names:
                self.start(name, names)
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
        self.matching("c", "set lamp 20", "^ok$")  # A client would leave a member that does not serve yet.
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
        self.assertTrue(any(in_survivor.values()))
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

    def test_a_signal_releases_an_operator_who_waits_for_a_quorum(self) -> None:
        self.place("a", 1)
        self.start("a", "ab")
        member = self.members["a"]
        self.assertIn(f"b.test:{self.port} does not resolve", member.ask("status\nbackup waiting.backup"))
        self.assertEqual(member.end(signal.SIGTERM), 0)
        self.assertRegex(member.receive(), "^FAILED .*nothing was done")

    def test_the_example_client_finds_a_member_by_name_and_needs_the_client_key(self) -> None:
        self.place("a", 1)
        self.start("a", "a")
        self.matching("a", "get lamp", "none")
        for request, reply in (("set lamp 25 EUR", "ok"), ("get lamp", "25 EUR")):
            self.assertEqual(self.launch("client", [PROGRAM, "send", "client.key", request, *self.addresses("a")]).receive(), reply)
        self.assertIn("needs the client key", self.offline("send", "key", "get lamp", f"127.0.0.1:{self.port}", code=1))
        self.assertIn("members cannot use", self.offline("client.key", "b", f"127.0.0.2:{self.port}", code=1))


if __name__ == "__main__":
    unittest.main()
