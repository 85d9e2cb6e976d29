"""Checks that tests/areas.txt gives every cluster and browser test a subject, and names only tests that exist."""

import pathlib
import re
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]


class AreasTest(unittest.TestCase):
    def setUp(self) -> None:
        self.rows = [line.split() for line in (TESTS / "areas.txt").read_text().splitlines() if line[:1].isalpha()]
        self.listed = {entry for row in self.rows for entry in row[1:]}
        self.modules = {path.name.removesuffix("_test.py") for path in TESTS.glob("cluster/*_test.py")}
        self.folders = {f"{path.parent.name}/" for path in TESTS.glob("*/CMakeLists.txt")
                        if re.search(r'LABELS\s+"?cluster', path.read_text())} - {"cluster/"}

    def test_every_test_has_a_subject(self) -> None:
        self.assertEqual((self.modules | self.folders) - self.listed, set(), "add these to tests/areas.txt")
        for folder in self.folders:
            self.assertTrue((TESTS / folder / "CMakeLists.txt").read_text().endswith(f"gavel_label_areas({folder})\n"), folder)

    def test_every_entry_exists(self) -> None:
        pages = {"web/" + path.name.removesuffix(".test.js") for path in TESTS.glob("web/*.test.js")}
        self.assertEqual(self.listed - self.modules - self.folders - pages, set(), "remove these from tests/areas.txt")

    def test_the_manual_names_every_subject(self) -> None:
        row = re.findall(r"(?m)^\| `make check AREA=.*", (TESTS.parent / "tools/docs/contributing.md").read_text())[0]
        self.assertEqual({subject for subject, *_ in self.rows if f"`{subject}`" not in row}, set())


if __name__ == "__main__":
    unittest.main()
