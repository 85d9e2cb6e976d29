#!/usr/bin/env python3
"""Files that released programs wrote, read by today's.   files_test.py GAVEL GAVEL_NODE GAVEL_SNIFF"""

import collections
import json
import lzma
import pathlib
import subprocess
import sys
import tempfile
import tomllib
import unittest

import released

GAVEL, NODE, SNIFF = (pathlib.Path(program).resolve() for program in sys.argv[1:4])
del sys.argv[1:4]


class Files(unittest.TestCase):
    def run_program(self, *command: object) -> str:
        done = subprocess.run([str(word) for word in command], cwd=released.FORMAT_1, env={}, text=True, capture_output=True,
                              timeout=60, stdin=subprocess.DEVNULL, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def gavel(self, *command: str) -> object:
        return json.loads(self.run_program(GAVEL, *command, "-o", "json"))

    def test_backups_and_archives_hold_what_they_held(self):
        for file in ("house", "lamp.backup", "lamp.archive"):
            with self.subTest(file):
                self.assertEqual(released.lost(released.answer(file), self.gavel("cluster", "verify", "--file", f"{file}.gavel")), [])
        for auction, file in (("desk", "house"), ("lamp", "lamp.backup"), ("lamp", "lamp.archive")):
            with self.subTest(file):
                bids = self.gavel("auction", "history", auction, "--file", f"{file}.gavel")
                self.assertEqual(released.lost(released.answer(auction), bids), [])

    def test_the_data_of_a_released_node_are_read_as_they_lie(self):
        with tempfile.TemporaryDirectory() as directory:
            released.unpack("data.tar.xz", pathlib.Path(directory))
            for node in ("n1", "n2", "n3"):
                bids = self.gavel("auction", "history", "desk", "--data-dir", f"{directory}/{node}")
                self.assertEqual(released.lost(released.answer("desk"), bids), [])

    def test_a_configuration_means_what_it_meant(self):
        printed = self.run_program(NODE, "--config", "gavel.toml", "--check-config", "--allow-plaintext")
        was = tomllib.loads((released.FORMAT_1 / "answers" / "settings.toml").read_text())
        self.assertEqual(len(was), 26)
        self.assertEqual(released.lost(was, tomllib.loads(printed)), [])

    def test_a_recording_shows_what_it_showed(self):
        packed = released.FORMAT_1 / "bus.gsniff.xz"
        with tempfile.NamedTemporaryFile(suffix=".gsniff") as recording:
            recording.write(lzma.decompress(packed.read_bytes()))
            recording.flush()
            self.run_program(SNIFF, "--read", recording.name, "--check", "--quiet")
            self.assertEqual(self.run_program(SNIFF, "--read", packed), self.run_program(SNIFF, "--read", recording.name))
            lines = self.run_program(SNIFF, "--read", recording.name, "-o", "jsonl").splitlines()
            elected = self.run_program(SNIFF, "--read", recording.name, "-o", "jsonl", "type=Token").splitlines()
        seen = [json.loads(line) for line in lines]
        counts = collections.Counter(f"{message['lane']} {message['type']}" for message in seen)
        self.assertEqual(released.lost(released.answer("bus"), dict(counts)), [])
        self.assertEqual(released.lost(released.answer("election"), [json.loads(line) for line in elected]), [])

    def test_a_recording_keeps_labels_and_the_names_of_members(self):
        for samples, column, value in (("format-11", "label", "till"), ("format-11-library", "via", "localhost:7410")):
            with self.subTest(samples):
                rows = self.run_program(SNIFF, "--read", f"../{samples}/bus.gsniff.xz", "--requests", "-o", "jsonl").splitlines()
                self.assertIn(value, [json.loads(row)[column] for row in rows])

    def test_each_election_of_a_recording_can_be_drawn(self):
        packed = released.FORMAT_1 / "bus.gsniff.xz"
        elections = [json.loads(line) for line in self.run_program(SNIFF, "--read", packed, "--list", "-o", "jsonl").splitlines()]
        won = [election for election in elections if "won by" in election["title"]]
        self.assertEqual(len(won), 4)
        for election in won:
            drawn = self.run_program(SNIFF, "--read", packed, "--ladder", "--nth", election["nth"])
            self.assertEqual(drawn.splitlines()[0], election["title"])
            self.assertIn(" returns", drawn)


if __name__ == "__main__":
    unittest.main()
