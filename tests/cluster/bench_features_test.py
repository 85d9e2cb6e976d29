"""The benchmark of all features, at tiny sizes."""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from typing import Any

from local_cluster import ROOT, programs_directory


class BenchFeatures(unittest.TestCase):
    LANE = "patient"

    def setUp(self) -> None:
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="gavel-bench-")))
        self.programs = programs_directory()

    def bench(self, *options: str, code: int = 0) -> str:
        done = subprocess.run([sys.executable, ROOT / "tools/bench/features/main.py", "--dir", self.directory / "houses",
                               "--json", self.directory / "results.json", *options], text=True, capture_output=True,
                              env={**os.environ, "GAVEL_BIN": str(self.programs)}, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def rows(self) -> dict[str, Any]:
        return {f"{row['feature']} ({row['via']})": row for row in json.loads((self.directory / "results.json").read_text())["rows"]}

    def test_every_row(self) -> None:
        """the benchmark of features runs each row at a tiny size, and leaves nothing behind"""
        only = ("--only", "^(?!20 ms away)|away: import buyers")  # The other distant rows repeat nearby ones.
        table = self.bench(*only, "--scale", "0.04")
        rows = self.rows()
        self.assertCountEqual(rows, self.bench(*only, "--list").splitlines())
        self.assertEqual({row["via"] for row in rows.values()}, {"cli", "http", "browser", "screen", "zeromq"})
        first_program = {"http": "web", "zeromq": "node"}
        for name, row in rows.items():
            with self.subTest(name):
                run, = row["runs"]
                self.assertIn(row["feature"], table)
                self.assertGreater(run["cpu_seconds"][first_program.get(row["via"], "client")] + run["cpu_seconds"]["other"], 0)
                self.assertGreater(run["peak_megabytes"]["node"], 0)
                for figure in row["targets"].keys() - {"growth of the CPU time"}:  # That needs two sizes.
                    self.assertIn(figure, run["figures"])
                    self.assertRegex(table, rf"{re.escape(figure)} .* (met|MISSED)")
        self.assertGreater(rows["audit (cli)"]["runs"][0]["requests"], 0)
        self.assertGreater(rows["export the journal (http)"]["runs"][0]["file_megabytes"], 0)
        self.assertEqual(list((self.directory / "houses").iterdir()), [])

    def test_growth_and_failure(self) -> None:
        """the benchmark of features lists a failed row first, and the others by their growth"""
        broken = self.directory / "programs"
        broken.mkdir()
        for program in self.programs.glob("gavel-*"):
            (broken / program.name).symlink_to(program)
        (broken / "gavel").write_text(f'#!/bin/sh\ncase "$*" in *"sale invite"*) exec echo [];; esac\nexec "{self.programs}/gavel" "$@"\n')
        (broken / "gavel").chmod(0o755)
        self.programs = broken
        table = self.bench("--only", r"^(import lots|invite buyers|list lots) \(cli", "--scale", "0.04", "0.08", "--seed", "7", code=1)
        self.assertIn("invite buyers (cli) failed at scale 0.08: invited guests: expected 24, but found 0", table)
        self.assertIn("Seed: 7", table)
        failed, first, second = self.rows().values()
        self.assertEqual((failed["feature"], failed["growth"]), ("invite buyers", None))
        self.assertGreaterEqual(max(first["growth"].values()), max(second["growth"].values()))
        small, large = first["runs"]
        self.assertEqual((small["count"], large["count"]), (20, 40))
        self.assertAlmostEqual(first["growth"]["wall"], large["wall_seconds"] / small["wall_seconds"] / 2)
