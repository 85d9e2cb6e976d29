#!/usr/bin/python3
"""Upgrades a serving group to a release with a changed rule and a changed snapshot format.

    [GAVEL_RELEASED_BIN=DIR] versions_test.py PROGRAM

PROGRAM is versioned_service.cpp. With GAVEL_RELEASED_BIN, the old release is the example service of Gavel 2.0.0.
"""

import concurrent.futures
import json
import os
import re
import shutil
import subprocess
import sys
import threading
import time
import unittest

from members import PATIENCE, MembersTest, discrepancies, gavel, own_ports, send

NEW = [os.path.abspath(sys.argv.pop(1))]
RELEASED = os.environ.get("GAVEL_RELEASED_BIN")
OLD = [os.path.join(RELEASED, "service")] if RELEASED else ["env", "OLD_RELEASE=1", *NEW]


class VersionsTest(MembersTest):
    def setUp(self):
        super().setUp()
        self.group = "group"
        self.addresses = {name: f"127.0.0.1:{own_ports(6)}" for name in "abc"}
        self.members = {}
        self.offline(NEW, "keygen", "key")
        self.offline(NEW, "keygen", "key", "client.key")

    def offline(self, release, *arguments):
        return subprocess.run([*release, *arguments], cwd=self.folder, capture_output=True, text=True, timeout=PATIENCE,
                              check=True).stdout

    def start(self, name, release):
        """Kills the member first, if it runs."""
        if name in self.members:
            self.members[name].end()
        arguments = ["key", name, self.addresses[name]] if release == OLD and RELEASED else [
            "run", "--name", self.group, "--key", "key", "--data", name, "--address", self.addresses[name], "--members"]
        self.members[name] = self.launch(name, [*release, *arguments, *self.addresses.values()])

    def status(self, name):
        try:
            return json.loads(self.offline(NEW, "status", name, "--json"))
        except subprocess.CalledProcessError as error:  # A member with trouble prints its status too.
            return json.loads(error.stdout or "{}")

    def client(self, name):
        return gavel.Client(self.group, [self.addresses[name]], self.folder / "client.key", timeout=PATIENCE)

    def read(self, name):
        with self.client(name) as client:
            return send(client, "get list")

    def log(self, name):
        return (self.folder / f"{name}.log").read_text()

    def check(self, name, replies):
        """Each command is in the member's state once, under the rule that its reply has named."""
        stored = re.findall(r"(\d+),(\+?)", self.read(name))
        verdicts = {token: reply.removesuffix(" +") for token, reply in replies.items()}
        self.assertEqual(discrepancies(verdicts, [token for token, _ in stored]), [])
        self.assertEqual([token for token, mark in stored if replies[token] == ("ok" if mark else "ok +")], [])

    def test_an_upgrade_with_kills_and_a_restore_loses_and_changes_no_result(self):
        replies = {}
        finished = threading.Event()
        pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(1))
        self.addCleanup(finished.set)

        def write():
            with self.client("a") as client:
                while not finished.wait(0.01):
                    token = str(len(replies))
                    replies[token] = send(client, f"append list {token},")

        def serve(reply):
            count = len(replies)
            self.until(f"the group replies {reply}", lambda: list(replies.copy().values())[count:].count(reply) >= 10)

        for name in "abc":
            self.start(name, OLD)
        writer = pool.submit(write)
        serve("ok")
        acknowledged = self.read("c")
        self.members["c"].end()
        self.offline(OLD, "backup", "c", "old.backup")

        # Until the last member is upgraded, any member can return to the old release.
        for name, release in ("c", OLD), ("a", NEW), ("b", NEW), ("a", OLD), ("a", NEW):
            self.start(name, release)
            self.read(name)
            serve("ok")
        self.until("c holds the version back", lambda: self.status("a").get("version_held_back_by") == [self.addresses["c"]])
        self.assertIn(f"held back by {self.addresses['c']}", self.offline(NEW, "status", "a"))
        self.assertNotIn("ok +", replies.copy().values())

        self.start("c", NEW)
        serve("ok +")
        for name in "abc":
            self.start(name, NEW)
            self.read(name)
        serve("ok +")
        finished.set()
        writer.result()
        for name in "abc":
            self.check(name, replies)
            self.assertEqual(self.status(name)["version"], 2)
            self.assertNotIn("differs", self.log(name))

        self.start("c", OLD)
        self.assertNotEqual(self.members["c"].child.wait(PATIENCE), 0)
        if not RELEASED:
            self.assertIn("this program is too old: the group has version 2", self.log("c"))

        # Gavel 2.0.0 cannot know that it is too old, so the others keep it out.
        shutil.rmtree(self.folder / "c")
        (self.folder / "c.log").unlink()
        self.start("c", OLD)
        self.until("a names c", lambda: f"{self.addresses['c']} cannot take part" in self.status("a").get("trouble", ""))
        time.sleep(1)
        self.assertNotRegex(self.log("c"), "follows term|moves to term|installs")
        self.start("c", NEW)
        self.check("c", replies)

        # The old release's backup has the old results, and the restored group upgrades by itself.
        for name in "abc":
            self.members[name].end()
            shutil.rmtree(self.folder / name)
        self.group = "restored"
        self.offline(NEW, "--name", self.group, "restore", "old.backup", "a")
        for name in "abc":
            self.start(name, NEW)
        self.until("the restored group has version 2", lambda: self.status("b").get("version") == 2)
        restored = self.read("b")
        self.assertTrue(restored.startswith(acknowledged), restored)
        self.check("b", {token: replies[token] for token in restored.split(",")[:-1]})
        with self.client("c") as client:
            self.assertEqual(send(client, "append list 0,"), "ok +")
        self.assertEqual(self.read("a"), restored + "0,+")

    def test_the_old_release_reads_a_group_that_the_new_release_has_bootstrapped_with_it(self):
        first, *others = sorted(self.addresses, key=self.addresses.get)
        self.start(first, NEW)
        for name in others:
            self.start(name, OLD)
        with self.client(first) as client:
            self.assertEqual(send(client, "append list 0,"), "ok")
        self.members[first].end()
        self.offline(OLD, "backup", first, "old.backup")


if __name__ == "__main__":
    unittest.main()
