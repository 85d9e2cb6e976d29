"""Make passes on each cluster variable, or refuses it. These are dry runs, which need no cluster."""

import re
import shlex
import subprocess
import unittest

from harness import ROOT


def dry_run(words: str, *environment: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["env", "-u", "MAKELEVEL", "MAKEFLAGS=", "JOBS=1", *environment, "make", "--dry-run", *shlex.split(words)],
                          cwd=ROOT, capture_output=True, text=True, check=False)


class Variables(unittest.TestCase):
    LANE = "patient"

    def test_table(self) -> None:
        """each variable changes the commands of every target that the Makefile's table lists for it, and the table omits no recipe"""
        makefile = (ROOT / "Makefile").read_text()
        table = dict(re.findall(r"(?m)^use\.(\w+) *= ([a-z -]+)$", makefile))
        self.assertGreater(len(table), 15)
        for targets, recipe in re.findall(r"(?m)^([a-z][a-z -]*):.*((?:\n\t.*)+)", makefile):
            for name in table.keys() & re.findall(r"\$\((\w+)\)", recipe):
                self.assertLessEqual(set(targets.split()), set(table[name].split()), name)
        for name, targets in (table | {"NODE": "kill freeze logs"}).items():
            for target in (word for word in targets.split() if not word.startswith("--")):
                with self.subTest(name=name, target=target):
                    needed = ("A=1", "B=2", "N=1")  # In the environment, where make never refuses them
                    done = dry_run(f"{target} {name}=7", *needed)
                    self.assertEqual(done.returncode, 0, done.stderr)
                    self.assertNotEqual(done.stdout, dry_run(target, *needed).stdout)

    def test_refusals(self) -> None:
        """make runs nothing if no named target uses a variable, or if a word lacks its variable"""
        for words, advice in (("kill-leader N=2", "does not use N=.*freeze"), ("down up AUCTION=vase", "kill-leader freeze isolate\\."),
                              ("bid NAME=ann", "does not use NAME="), ("up ARGS=--help", "node serve"), ("N=3", "does not use N="),
                              ("kill-leader vase", "make kill-leader AUCTION=vase"), ("isolate 2", "make isolate N=2")):
            done = dry_run(words)
            self.assertEqual((done.returncode, done.stdout), (2, ""), words)
            self.assertRegex(done.stderr, advice)

    def test_exemptions(self) -> None:
        """build variables, the environment, a sub-make and a variable of another named target pass"""
        for words, *environment in (("status JOBS=2 WERROR=ON",), ("kill-leader", "AUCTION=vase", "N=2"), ("node", "NAME=laptop"),
                                    ("status N=2", "MAKELEVEL=1"), ("up status N=3",)):
            done = dry_run(words, *environment)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertNotRegex(done.stdout, "--auction|--name")

    def test_manual(self) -> None:
        """make accepts every command with a variable that the manual shows"""
        pages = [ROOT / "README.md", *(ROOT / "tools/docs").rglob("*.md")]
        pattern = r"""\bmake ((?:[a-z][a-z-]* )+[A-Z_]+=(?:"[^"\n]*"|[^\s`;]*)(?: [A-Z_]+=(?:"[^"\n]*"|[^\s`;]*))*)"""
        commands = {command for page in pages for command in re.findall(pattern, page.read_text())}
        self.assertGreater(len(commands), 20)
        for command in sorted(commands):
            self.assertNotIn("does not use", dry_run(command).stderr, command)
