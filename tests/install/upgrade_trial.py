#!/usr/bin/python3
"""Upgrades a group of the previous release member by member under load, and rolls it back.

    GAVEL_RELEASED_BIN=DIR upgrade_trial.py SERVICE

DIR/service is the example service of version 2.0.0, which has no `run` command and reads `status` from standard input.
"""

import concurrent.futures
import json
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
        records: dict[str, dict[str, str]] = {name: {} for name in addresses}
        finished = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(len(records)))
        self.addCleanup(finished.set)

        def start(name: str, program: str) -> None:
            if name in members:
                self.assertEqual(members[name].end(signal.SIGTERM), 0)
            arguments = ["key", name, addresses[name]] if program == RELEASED else [
                "run", "--key", "key", "--data", name, "--address", addresses[name], "--members"]
            members[name] = self.launch(name, [program, *arguments, *addresses.values()])

        def client(name: str) -> gavel.Client:
            return gavel.Client("group", [addresses[name]], self.folder / "client.key", timeout=10)

        def write(name: str) -> None:
            while not finished.is_set():
                with client(name) as own:  # A new client returns to its member after that has restarted.
                    for _ in range(10):
                        token = str(len(records[name]))
                        records[name][token] = send(own, f"append {name} {token},")
                        finished.wait(0.01)

        def serve() -> None:
            for name, record in records.items():
                count = len(record)
                self.until(f"{name} is served", lambda: list(record.copy().values())[count:].count("ok") >= 20)

        def is_healthy(name: str, program: str) -> bool:
            if program == RELEASED:
                text = members[name].ask("status")
                return text.count(";") == text.count(" up ") == 3 and "diverged" not in text
            status = json.loads(subprocess.check_output([SERVICE, "status", name, "--json"], cwd=self.folder))
            return not status["trouble"] and [row["up"] and not row["diverged"] for row in status["members"]] == [True] * 3

        for name in addresses:
            start(name, RELEASED)
        writers = [pool.submit(write, name) for name in records]
        serve()
        for program in (SERVICE, RELEASED):
            for name in addresses:
                start(name, program)
                serve()
            for name in addresses:
                self.until(f"{name} is healthy", lambda: is_healthy(name, program))
        finished.set()
        for writer in writers:
            writer.result()
        for name in addresses:
            with client(name) as own:
                for key, record in records.items():
                    self.assertEqual(discrepancies(record, send(own, f"get {key}").split(",")[:-1]), [], f"{key} on {name}")


if __name__ == "__main__":
    unittest.main()
