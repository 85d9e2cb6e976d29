#!/usr/bin/env python3
"""What new_files.py runs fires on a new file with a fault, and keeps quiet about a released one beside it."""

import pathlib
import subprocess
import tempfile
import unittest
from unittest import mock

import new_files

BASE = "struct Base {\n  virtual ~Base() = default;\n  virtual void act() {}\n};\n"
FAULT = "struct {name} : Base {{\n  virtual void act() {{}}\n}};\n"  # without "override"
FLAGS = ["-std=c++23"]


class NewFilesTest(unittest.TestCase):
    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = pathlib.Path(directory.name)

    def write(self, name: str, text: str) -> str:
        (self.directory / name).write_text(text)
        return str(self.directory / name)

    def test_clang_tidy_tells_the_faults_of_new_files_alone(self) -> None:
        self.write("released.hpp", "#pragma once\n" + BASE + FAULT.format(name="Old"))
        bad = self.write("bad.cpp", '#include "released.hpp"\n' + FAULT.format(name="New"))
        good = self.write("good.cpp", '#include "released.hpp"\n')
        found = new_files.tidy([bad, good], FLAGS)
        self.assertIn("bad.cpp:3", found)
        self.assertIn("modernize-use-override", found)
        self.assertNotIn("released.hpp:", found)
        self.assertEqual(new_files.tidy([good], FLAGS), "")

    def test_a_file_that_has_passed_is_read_again_only_after_a_change(self) -> None:
        self.enterContext(mock.patch.object(new_files, "PASSED", self.directory / "passed"))
        tidy = self.enterContext(mock.patch.object(new_files, "tidy", wraps=new_files.tidy))
        self.write("the base.hpp", "struct Base {};\n")
        files = [self.write("new.cpp", '#include "the base.hpp"\n' + FAULT.format(name="New"))]
        for flags, runs in ((FLAGS, 1), (FLAGS, 1), ([*FLAGS, "-DOTHER"], 2)):
            self.assertEqual(new_files.tidy_unless_passed(files, flags), "")
            self.assertEqual(tidy.call_count, runs)
        self.write("the base.hpp", BASE)
        for _ in range(2):
            self.assertIn("modernize-use-override", new_files.tidy_unless_passed(files, FLAGS))

    def test_a_killed_clang_tidy_is_a_failure(self) -> None:
        killed = subprocess.CompletedProcess([], -9, "", "")
        with mock.patch.object(subprocess, "run", return_value=killed):
            self.assertIn("exited with code -9", new_files.tidy(["new.cpp"], FLAGS))

    def test_files_with_the_same_names_of_their_own_are_read_apart(self) -> None:
        helper = "namespace gavel {{\nnamespace {{\n\n{}\n}}  // namespace\n}}  // namespace gavel\n"
        one, other, same = (self.write(f"{name}.cpp", helper.format(text)) for name, text in (
            ("one", "int twice(int of) {\n  return 2 * of;\n}\n"),
            ("other", "struct Pair final {};\nconstexpr int kMost = 1;\n"),
            ("same", "struct Pair : Base {};\n")))
        self.assertEqual(new_files.own_names(one), {("gavel", "twice")})
        self.assertEqual(new_files.own_names(other), {("gavel", "Pair"), ("gavel", "kMost")})
        self.assertEqual(new_files.units([one, other, same]), [[one, other], [same]])

    def test_files_that_do_not_get_along_all_the_same_are_read_one_by_one(self) -> None:
        names = [self.write(f"{name}.cpp", f"static int twice() {{ return 2; }}\nint {name}() {{ return twice(); }}\n")
                 for name in ("one", "other")]
        self.assertEqual(new_files.tidy(names, FLAGS), "")

    def test_python_is_checked_for_what_is_unused_and_for_types(self) -> None:
        found = new_files.check_python([self.write("bad.py", "import os\n\n\ndef act(x):\n    return x\n")])
        self.assertIn("F401", found)
        self.assertIn("missing a type annotation", found)
        self.assertEqual(new_files.check_python([self.write("good.py", "def act(x: int) -> int:\n    return x\n")]), "")

    def test_files_are_read_with_what_any_command_defines_or_includes(self) -> None:
        commands = ["/usr/bin/c++ -DX -I/a -O2 -std=c++23 -o c.o -c /a/c.cpp", "/usr/bin/c++ -I/a -isystem /s -o d.o -c /a/d.cpp"]
        self.assertEqual(new_files.flags_of(commands), ["-DX", "-I/a", "-std=c++23", "-isystem", "/s"])


if __name__ == "__main__":
    unittest.main()
