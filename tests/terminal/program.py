"""The base class of tests that run one program. Importing it puts tools/cluster and tests/cluster on the module path."""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Sequence
from typing import Any
from unittest import mock

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / folder) for folder in ("tools/cluster", "tests/cluster")]

import procfs  # noqa: E402
from processes import plain_environment, wait_until  # noqa: E402


class ProgramTest(unittest.TestCase):
    """Programs run in the temporary folder `place`, without the developer's settings and saved cluster."""

    PROGRAM: str
    TIMEOUT = 60

    def setUp(self) -> None:
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        state = self.enterContext(tempfile.TemporaryDirectory())
        self.enterContext(mock.patch.dict(os.environ, plain_environment(), clear=True, XDG_STATE_HOME=state))

    def start(self, *args: object, program: str = "", env: dict[str, str] | None = None, **streams: Any) -> subprocess.Popen[str]:
        """The process is killed when the test ends. Its streams are pipes by default. `env` adds variables."""
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE) | streams
        process = self.enterContext(subprocess.Popen([os.path.abspath(program or self.PROGRAM), *map(str, args)], text=True,
                                                     cwd=self.place, env=os.environ | (env or {}), **streams))
        self.addCleanup(process.kill)
        return process

    def run_program(self, *args: object, code: int | None = None, words: Sequence[str] = (), typed: str | None = None,
                    **options: Any) -> subprocess.CompletedProcess[str]:
        """Checks the exit code if there is a `code`, and that stderr contains the words."""
        process = self.start(*args, **{"stdin": subprocess.DEVNULL if typed is None else subprocess.PIPE, **options})
        output, errors = process.communicate(typed, self.TIMEOUT)
        if code is not None:
            self.assertEqual(process.returncode, code, f"{args}: {output}{errors}")
        for word in words:
            self.assertIn(word, errors, args)
        return subprocess.CompletedProcess(args, process.returncode, output, errors)

    def refused(self, *args: object, code: int = 2, **options: Any) -> subprocess.CompletedProcess[str]:
        run = self.run_program(*args, code=code, **options)
        self.assertEqual(run.stdout, "", "messages belong to stderr")
        return run

    def wait_for_handler(self, process: subprocess.Popen[str], number: int) -> None:
        def catches() -> bool:
            self.assertIsNone(process.poll(), f"it exited without a handler for signal {number}")
            return procfs.catches(process.pid, number)
        wait_until(f"it handles signal {number}", catches, self.TIMEOUT)
