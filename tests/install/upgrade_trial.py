#!/usr/bin/python3
"""Upgrades a group of the previous release member by member under load, and rolls it back.

    GAVEL_RELEASED_BIN=DIR upgrade_trial.py SERVICE

DIR/service is the example service of version 1.8.0, which reads numbered requests from standard input.
"""

import concurrent.futures
import os
import signal
import subprocess
import sys
import threading
import unittest

from members import MembersTest, Process, discrepancies, gavel, own_ports, send

SERVICE = sys.argv.pop(1)
RELEASED = os.path.join(os.environ["GAVEL_RELEASED_BIN"], "service")


class UpgradeTrial(MembersTest):
    def test_no_command_is_lost_or_repeated_on_the_way_up_and_back(self) -> None:
        subprocess.run([RELEASED, "keygen", "key"], cwd=self.folder, check=True)
        subprocess.run([SERVICE, "keygen", "key", "client.key"], cwd=self.folder, check=True)
        addresses = {name: f"127.0.0.1:{own_ports(6)}" for name in "abc"}
        members: dict[str, Process] = {}
        released: set[str] = set()
        consoles = {name: threading.Lock() for name in addresses}
        records: dict[str, dict[str, str]] = {key: {} for key in (*addresses, "client")}
        finished = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(len(records)))
        self.addCleanup(finished.set)

        def start(name: str, program: str) -> None:
            if name in members:
                self.assertEqual(members[name].end(signal.SIGTERM), 0)
            with consoles[name]:
                members[name] = self.launch(name, [program, "key", name, addresses[name], *addresses.values()])
                (released.add if program == RELEASED else released.discard)(name)

        def ask(name: str, request: str) -> str | None:
            with consoles[name]:
                return members[name].ask(f"1 {request}").removeprefix("1 ") if name in released else None

        def write(key: str) -> None:
            with gavel.Client("group", list(addresses.values()), self.folder / "client.key", timeout=10) as client:
                while not finished.wait(0.01):
                    token = str(len(records[key]))
                    request = f"append {key} {token},"
                    if response := ask(key, request) if key in addresses else len(released) < 3 and send(client, request):
                        records[key][token] = response

        def serve() -> None:
            for key in released | ({"client"} if len(released) < 3 else set()):
                count = len(records[key])
                self.until(f"{key} is served", lambda: list(records[key].copy().values())[count:].count("ok") >= 20)

        for name in addresses:
            start(name, RELEASED)
        writers = [pool.submit(write, key) for key in records]
        serve()
        for program in (SERVICE, RELEASED):
            for name in addresses:
                start(name, program)
                serve()
        finished.set()
        for writer in writers:
            writer.result()
        for name in addresses:
            self.until(f"{name} is healthy", lambda: ask(name, "status").count(";") == ask(name, "status").count(" up ") == 3)
            self.assertNotIn("diverged", ask(name, "status"))
            for key, record in records.items():
                self.assertEqual(discrepancies(record, ask(name, f"get {key}").split(",")[:-1]), [], f"{key} on {name}")


if __name__ == "__main__":
    unittest.main()
