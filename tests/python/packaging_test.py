"""Each way to install the Python package, offline and with Debian's packages."""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PACKAGE = ROOT / "client/python/gavel"


def files_in(package):
    return sorted(file.relative_to(package) for file in package.rglob("*") if file.is_file() and file.suffix != ".pyc")


class Packaging(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.source = self.folder / "checkout/client/python"
        shutil.copytree(PACKAGE.parent, self.source, ignore=shutil.ignore_patterns("__pycache__", "build", "*.egg-info"))

    def run_program(self, *command, **variables):
        environment = {"PATH": os.environ["PATH"], "HOME": str(self.folder), "PYTHONDONTWRITEBYTECODE": "1", **variables}
        done = subprocess.run(command, cwd=self.folder, env=environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout.strip()

    def assert_imports(self, python, below, **variables):
        program = "import gavel, gavel.messages.shop; gavel.Client.bid, gavel.AsyncClient.bid; print(gavel.__path__[0])"
        package = pathlib.Path(self.run_program(python, "-c", program, **variables))
        self.assertIn(below, package.parents)
        self.assertEqual(files_in(package), files_in(PACKAGE))

    def assert_installs(self, target):
        self.run_program(sys.executable, "-m", "venv", "--system-site-packages", "--without-pip", "venv")
        python = self.folder / "venv/bin/python"
        printed = self.run_program(python, "-m", "pip", "install", "--no-index", "--no-build-isolation", "--no-compile", target)
        version = re.search(r'kVersion = "(.*)"', (ROOT / "common/base/version.hpp").read_text())[1]
        self.assertIn(f"Successfully installed gavel-client-{version}", printed, "set the version in pyproject.toml")
        self.assert_imports(python, self.folder / "venv")

    def test_pip_installs_the_folder(self):
        self.assert_installs(self.source)

    def test_pip_installs_a_git_url(self):
        for command in (["init"], ["add", "."], ["-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "-m", "Test"]):
            self.run_program("git", "-C", "checkout", *command)
        self.assert_installs(f"git+{(self.folder / 'checkout').as_uri()}#subdirectory=client/python")

    def test_it_works_by_pythonpath(self):
        self.assert_imports(sys.executable, self.source, PYTHONPATH=str(self.source))

    def test_a_copied_folder_replaces_an_older_single_file(self):
        shutil.copy(ROOT / "tests/released/format-10-python/gavel.py", self.folder)
        shutil.copytree(self.source / "gavel", self.folder / "gavel")
        self.assert_imports(sys.executable, self.folder)

    def test_the_installed_manual_has_a_working_copy(self):
        self.run_program(ROOT / "tools/package/copy-manual", self.folder)
        self.assertIn("usage: bid.py", self.run_program(self.folder / "client/python/bid.py", "--help"))
        self.assertEqual(files_in(self.folder / "client/python/gavel"), files_in(PACKAGE))


if __name__ == "__main__":
    unittest.main()
