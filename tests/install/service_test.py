#!/usr/bin/python3
"""Runs the example service on real processes. PROGRAM must be linked with hosts_file.cpp.

    GAVEL_BIN=DIR service_test.py PROGRAM
"""

import concurrent.futures
import itertools
import json
import os
import re
import shutil
import signal
import socket
import stat
import subprocess
import sys
import threading
import unittest
import urllib.error
import urllib.request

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

    def invoke(self, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([PROGRAM, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE,
                              env=os.environ | {"GAVEL_TEST_HOSTS": str(self.folder / "hosts")} | variables)

    def offline(self, *arguments: str, code: int = 0, **variables: str) -> str:
        done = self.invoke(*arguments, **variables)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stderr

    def start(self, name: str, names: str, *options: str) -> None:
        self.members[name] = self.launch(name, [PROGRAM, "run", "--name", self.group, "--key", "key", "--data", name, "--address",
                                                *self.addresses(name), "--members", ",".join(self.addresses(names)), *options])

    def logged(self, name: str, pattern: str) -> str:
        log = self.folder / f"{name}.log"
        self.until(f"{name} logs {pattern}", lambda: re.search(pattern, log.read_text()))
        return re.findall(pattern, log.read_text())[-1]

    def get(self, url: str) -> tuple[int, str]:
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=PATIENCE) as response:
                return response.status, response.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()

    def client(self, name: str) -> gavel.Client:
        return gavel.Client(self.group, [f"{self.hosts[name]}:{self.port}"], self.folder / "client.key", timeout=10)

    def ask(self, name: str, request: str) -> str:
        if request == "status":
            return self.invoke("status", name).stdout
        with self.client(name) as client:
            response = send(client, request)
            return response if client.gateway.startswith(name) else "another member has responded"

    def matching(self, name: str, request: str, pattern: str) -> str:
        """Repeats a read until its response matches, and returns the match."""
        found: list[str] = []
        self.until(f"{request} on {name} matches {pattern}", lambda: found.extend(re.findall(pattern, self.ask(name, request))) or found)
        return found[0]

    def settled(self, name: str, count: int) -> None:
        self.matching(name, "status", rf"ADDRESS.*\n(?:\S+ +(?:leader|follower) +up .*\n){{{count}}}$")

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
        for kills, new_machine in enumerate((None, None, 99)):
            leader = self.matching("a", "status", r"(\w)\.test:\d+ +leader")
            self.members[leader].end()
            serve("abc".replace(leader, ""))
            if kills == 0:  # A member that has just restarted may not know the dead leader's address.
                self.matching("abc".replace(leader, "")[0], "status", rf"{leader}\.test:\d+ +follower +down +unknown")
            if new_machine:
                self.place(leader, new_machine)
            self.start(leader, "abc")
            self.settled(leader, 3)  # Its writers now use other members, so they do not show that it is back.
            serve("abc")

        for name in "de":
            add(name, "abcde")
        for name in "abc":
            self.offline("members", name, *self.addresses("abcde"))
        for name in "abcde":
            self.settled(name, 5)
        for name in "ab":
            self.members[name].end()
        serve("cde")
        self.matching("e", "status", r"a\.test:\d+ +follower +down")
        for name in "ab":
            self.start(name, "abc")  # The stored list wins.
            self.logged(name, "warning .*instead of --members")
        for name in "ab":
            self.settled(name, 5)
        serve("abcde")

        finished.set()
        for writer in writers:
            writer.result()
        for name, (key, record) in itertools.product("abcde", records.items()):
            applied = self.matching(name, f"get {key}", r"^([\d,]+),$").split(",")
            self.assertEqual(discrepancies(record, applied), [], f"{key} on {name}")

        # After its restart, c knows each dead member both by its address and by its ID. They still count as two of five.
        for name in "abc":
            self.members[name].end()
        self.start("c", "abcde")
        self.matching("c", "status", r"(?m)^unknown +follower +down")
        self.offline("members", "c", *self.addresses("cde"))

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
                self.settled(name, 3)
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
        self.assertNotIn("stopped", self.offline("backup", "b", "running.backup"))
        self.assertIn("removes most of the members", self.offline("members", "b", *self.addresses("b"), code=1))
        serve()
        for name in "ab":
            self.members[name].end()
            shutil.rmtree(self.folder / name)
        finished.set()
        self.assertRegex(self.offline("backup", "c", "survivor.backup", "--timeout", "0.2", code=1), "timed out|timeout")
        self.assertFalse((self.folder / "survivor.backup").exists())
        self.assertEqual(self.members["c"].end(signal.SIGTERM), 0)
        self.assertIn("list all of them with --members",
                      self.offline("run", "--name", self.group, "--key", "key", "--data", "c", "--address", *self.addresses("c"), code=1))
        for writer in writers:
            writer.result()
        self.assertTrue(any(in_survivor.values()))
        self.assertRegex(self.offline("backup", "c", "survivor.backup"), r"^term \d+, log index \d+\nThe member is stopped")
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
        self.matching("a", "status", f"(?s)is not ready.*Trouble: .*b.test:{self.port} does not resolve")
        with socket.socket(socket.AF_UNIX) as operator:
            operator.settimeout(PATIENCE)
            operator.connect(str(self.folder / "a/control"))
            operator.sendall(b'{"command": "backup", "timeout_us": 600000000}')
            operator.shutdown(socket.SHUT_WR)
            self.assertIn("is not ready", self.ask("a", "status"))
            self.assertEqual(self.members["a"].end(signal.SIGTERM), 0)
            self.assertIn(b"nothing was done", operator.recv(1000))
        self.assertFalse((self.folder / "a/control").exists())

    def test_a_signal_stops_a_member_that_waits_for_its_own_name(self) -> None:
        self.start("a", "a", "--metrics", "127.0.0.1")
        self.logged("a", "serving metrics")
        self.members["a"].child.terminate()
        self.assertEqual(self.members["a"].child.wait(PATIENCE / 2), 0)

    def test_the_log_the_metrics_and_the_probe_show_a_dead_follower_and_a_lost_quorum(self) -> None:
        for machine, name in enumerate("abc", 1):
            self.place(name, machine)
            self.start(name, "abc", "--metrics", "127.0.0.1", "--log-format", "json")
        for name in "abc":
            self.settled(name, 3)
        url = self.logged("a", r"(http://\S+)/metrics")
        self.assertEqual(self.get(url + "/health?ready"), (200, "ok\n"))

        def metric(name: str) -> float:
            return float(re.findall(rf"(?m)^gavel_member_{re.escape(name)} (.*)", self.get(url + "/metrics")[1])[0])

        with self.client("a") as client:
            self.assertEqual([send(client, request) for request in ("set lamp 20", "set lamp 25", "get lamp")], ["ok", "ok", "25"])
            self.until("the requests are counted", lambda: metric("commands_total") >= 2 and metric("queries_total") >= 1)
            self.assertEqual(metric("clients"), 1)
        self.assertGreater(metric("sync_seconds_count"), 0)
        self.assertGreater(metric("written_bytes_total"), 0)

        self.logged("a", "the leader is")
        follower = self.matching("a", "status", r"([bc])\.test:\d+ +follower")
        self.members[follower].end()
        self.logged("a", f'"level":"warning".*member {follower}.test:{self.port} is down')
        self.until("the metrics show it", lambda: metric(f'peer_up{{member="{follower}.test:{self.port}"}}') == 0)
        self.members["bc".replace(follower, "")].end()
        self.until("the probe fails", lambda: self.get(url + "/health?ready")[0] == 503)
        self.assertIn("no leader", self.get(url + "/health")[1])
        self.start(follower, "abc")  # It replaces the socket that the kill has left.
        self.logged("a", f"member {follower}.test:{self.port} is up again")
        self.matching(follower, "status", " is ready")
        self.until("the probe succeeds", lambda: self.get(url + "/health?ready")[0] == 200)
        levels = {json.loads(line)["level"] for line in (self.folder / "a.log").read_text().splitlines()}
        self.assertEqual(levels, {"info", "warning"})

    def test_variables_start_a_member_whose_socket_is_private_and_survives_wrong_requests(self) -> None:
        data, address = "long-name-" * 15, f"127.0.0.1:{self.port}"
        self.launch("a", ["sh", "-c", 'umask 0; exec env "$@"', "sh", f"GAVEL_GROUP_DATA={data}", f"GAVEL_GROUP_ADDRESS={address}",
                          "GAVEL_GROUP_NAME=jobs", "GAVEL_GROUP_KEY=key", "GAVEL_GROUP_LOG_LEVEL=error", PROGRAM, "run"])
        self.matching(data, "status", "in group 'jobs' is ready")
        self.assertEqual(stat.S_IMODE((self.folder / data / "control").stat().st_mode), 0o600)
        (self.folder / "short").symlink_to(data)
        for request in (b"", b"\xff", b"[]", b'{"command": "restart"}', b'{"command": "members", "members": 1}'):
            with socket.socket(socket.AF_UNIX) as operator:
                operator.settimeout(PATIENCE)
                operator.connect(str(self.folder / "short/control"))
                operator.sendall(request)
                operator.shutdown(socket.SHUT_WR)
                self.assertIn("error", json.loads(operator.recv(1000)))
        self.assertIn("omits this member", self.offline("members", data, "127.0.0.2:7500", code=1))
        self.offline("members", data, address, "two words:7500", code=1)
        self.assertFalse((self.folder / data / "members").exists())
        self.assertIn("in use", self.offline("run", "--data", data, "--address", address, code=1))
        status = json.loads(self.invoke("status", data, "--json").stdout)
        self.assertEqual((status["ready"], status["leader"], status["trouble"]), (True, address, ""))
        self.assertEqual((self.folder / "a.log").read_text(), "")

    def test_wrong_use_is_refused_with_advice(self) -> None:
        run = ("run", "--data", "a", "--address", f"127.0.0.1:{self.port}")
        self.assertIn("--key FILE", self.offline(*run, "--listen", f"0.0.0.0:{self.port}", code=1))
        self.assertIn("cannot be read", self.offline(*run, "--key", "missing", code=1))
        self.assertIn("empty", self.offline(*run, "--key", "", code=2))
        self.assertIn("requires --key", self.offline(*run, "--key-optional", code=2))
        self.assertIn("valid choice", self.offline(*run, code=2, GAVEL_GROUP_LOG_LEVEL="loud"))
        self.assertIn("--metrics", self.offline(*run, "--metrics", "9100", code=1))
        self.assertIn("--address is required", self.offline("run", "--data", "a", code=2))
        self.offline("key", "a", run[-1], code=2)
        for command in (("status", "a"), ("members", "a", run[-1])):
            self.assertIn("no member is running on a", self.offline(*command, code=1))
        self.assertIn("contains no group's log", self.offline("backup", "a", "file", code=1))
        self.assertFalse((self.folder / "a").exists())
        (self.folder / "a").mkdir()
        (self.folder / "a/members").write_text("127.0.0.2:7500\n")
        self.assertIn("delete that file", self.offline(*run, code=1))

    def test_the_example_client_finds_a_member_by_name_and_needs_the_client_key(self) -> None:
        self.place("a", 1)
        self.start("a", "a")
        self.matching("a", "get lamp", "none")
        for request, reply in (("set lamp 25 EUR", "ok"), ("get lamp", "25 EUR")):
            self.assertEqual(self.launch("client", [PROGRAM, "send", "client.key", request, *self.addresses("a")]).receive(), reply)
        request = ("get lamp", f"127.0.0.1:{self.port}")
        self.assertRegex(self.offline("send", "key", *request, code=1), "needs the client key.*`keygen GROUP-KEY client.key`")
        self.assertIn("ask its operator for that key", self.offline("send", "-", *request, code=1))
        self.assertIn("members cannot use",
                      self.offline("run", "--key", "client.key", "--data", "b", "--address", f"127.0.0.2:{self.port}", code=1))
        self.assertEqual(self.invoke("send", "client.key", "--query", "lamp", *self.addresses("a")).stdout, "25 EUR\n")
        done = subprocess.run([os.path.join(os.environ["GAVEL_BIN"], "gavel"), "cluster", "nodes", "--cluster", "group", "--key", "key",
                               "--node", f"127.0.0.1:{self.port}", "--timeout", "1s"], cwd=self.folder, capture_output=True, text=True)
        self.assertIn("'group' is a library group", done.stderr)


if __name__ == "__main__":
    unittest.main()
