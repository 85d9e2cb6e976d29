#!/usr/bin/env python3
"""tools/install-packages installs only what is missing, and gives advice without apt or root."""

import pathlib
import shutil
import subprocess
import tempfile
import unittest

SCRIPT = pathlib.Path(__file__).resolve().parents[2] / "tools/install-packages"
LIST = "[one]\nold-name  # renamed\ntool-package tool\n[two]\nother-package other\n"


class InstallPackages(unittest.TestCase):
    def run_with(self, commands: dict[str, str], packages: str = LIST) -> tuple[int, str]:
        """Runs the script for section one, on a system that has only these commands and the text utilities."""
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name in ("sh", "sed", "tr", "awk", "grep"):
            (folder / name).symlink_to(shutil.which(name) or name)
        for name, body in commands.items():
            (folder / name).write_text(f"#!/bin/sh\n{body}\n")
            (folder / name).chmod(0o755)
        (folder / "list").write_text(packages)
        done = subprocess.run([SCRIPT, folder / "list", "one"], env={"PATH": str(folder)}, capture_output=True, text=True, timeout=60)
        return done.returncode, done.stdout + done.stderr

    def test_a_renamed_package_counts_as_installed(self) -> None:
        code, output = self.run_with({"dpkg-query": "echo 'installed new-name, old-name (= 2)'", "apt-get": "echo $*", "id": "echo 0"})
        self.assertEqual(code, 0)
        self.assertIn("--no-install-recommends tool-package\n", output)

    def test_it_waits_for_another_installation(self) -> None:
        self.assertIn("DPkg::Lock::Timeout", self.run_with({"apt-get": "echo $*", "id": "echo 0"})[1])

    def test_an_optional_package_is_installed_only_where_it_exists(self) -> None:
        packages = "[one]\nplugin?\ntool-package tool\n"
        root = {"apt-get": 'echo "$*"', "id": "echo 0", "apt-cache": "exit 100"}
        self.assertEqual(self.run_with(root | {"tool": ""}, packages), (0, ""))
        self.assertIn("recommends plugin\n", self.run_with(root | {"tool": "", "apt-cache": ""}, packages)[1])
        self.assertIn("recommends tool-package ?exact-name(plugin)\n", self.run_with(root, packages)[1])

    def test_without_apt_it_lists_what_is_missing_and_continues_once_it_is_there(self) -> None:
        code, output = self.run_with({})
        self.assertEqual(code, 1)
        self.assertIn("tool (Debian package tool-package)", output)
        self.assertEqual(self.run_with({"tool": ""})[0], 0)

    def test_without_root_it_uses_sudo_or_prints_the_command(self) -> None:
        user = {"apt-get": "echo ran $*", "id": "echo 1000"}
        self.assertIn("ran install", self.run_with(user | {"sudo": '"$@"'})[1])
        for commands in (user, user | {"sudo": "exit 1"}):
            code, output = self.run_with(commands)
            self.assertEqual(code, 1)
            self.assertIn("apt-get install --no-install-recommends old-name tool-package", output)

    def test_every_failure_points_to_the_image(self) -> None:
        apt = {"apt-get": '[ $1 = update ] || { echo Unable to locate; exit 100; }', "id": "echo 1000"}
        for commands, expected in (({}, 1), (apt, 1), (apt | {"id": "echo 0"}, 100), (apt | {"sudo": '"$@"'}, 100),
                                   (apt | {"apt-get": "exit 100", "id": "echo 0"}, 100), ({"apt-get": "", "id": "echo 0"}, 0)):
            code, output = self.run_with(commands)
            self.assertEqual((code, '"make image". See tools/docs/how-to/install.md' in output), (expected, expected != 0), output)
            self.assertEqual("make lab CONTAINER=1" in output, expected != 0, output)


if __name__ == "__main__":
    unittest.main()
