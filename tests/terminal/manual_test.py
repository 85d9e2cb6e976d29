"""manual_test.py BIN [--tools]: the commands, flags, make targets and links that the pages name are there.

--tools also checks gavel-bench and gavel-sim, which the quick tests do not build.
"""

import pathlib
import re
import sys
import unittest
from typing import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/package"))
from from_help import helps, output  # noqa: E402
from manual_tables import BEGIN, END, current_pages, setting_table, with_generated_part  # noqa: E402

BIN = pathlib.Path(sys.argv.pop(1))
PROGRAMS = ["gavel", "gavel-node", "gavel-web", "gavel-payment", "gavel-mail", "gavel-sniff"]
if "--tools" in sys.argv:
    sys.argv.remove("--tools")
    PROGRAMS += ["gavel-bench", "gavel-sim"]
HELPS = {tuple(page.words): page for program in PROGRAMS for page in helps(BIN / program)}
FLAG = re.compile(r"(?<![\w=-])--[a-z][\w-]*")
FLAGS = {words: set(FLAG.findall(output(BIN / words[0], *words[1:], "--help"))) for words in HELPS}
TARGETS = " ".join(re.findall(r"(?m)^([a-z][a-z -]*):", (ROOT / "Makefile").read_text())).split()
PAGES = [ROOT / "README.md", *(page for folder in ("common", "node", "client", "tools", "tests")
                               for page in sorted((ROOT / folder).rglob("*.md")) if "node_modules" not in page.parts)]


def typed_in(text: str) -> Iterator[list[str]]:
    """The words of whatever is set as code, command by command, without what explains it."""
    parts = text.split("```")
    prose = "".join(parts[::2])
    lines = "".join(parts[1::2]).splitlines() + re.findall(r"(?m)^    (.*)", prose)
    for line in lines + [" ".join(code.split()) for code in re.findall(r"`([^`]*)`", prose)]:
        bare = re.sub(r'"[^"]*"', "TEXT", re.split(r"  | #", line.strip())[0])
        for command in re.split(r"&&|;| \| ", bare):
            if words := command.removeprefix("$ ").removeprefix("build/bin/").split():
                yield words


def objections_to(words: list[str]) -> Iterator[str]:
    if words[0] == "make":
        yield from (f"no target {word}" for word in words[1:] if re.fullmatch(r"[a-z][a-z-]*", word) and word not in TARGETS)
    if words[0] not in PROGRAMS:
        return
    command: tuple[str, ...] = (words[0],)
    known = set(FLAGS[command])
    for place, word in enumerate(words[1:], 1):
        here = HELPS[command]
        if (*command, word) in HELPS:
            command += (word,)
            known |= FLAGS[command]
        elif place == len(command) and re.fullmatch(r"[a-z][a-z-]*", word) and here.commands() and "Positionals" not in here.lists:
            yield f"no command {' '.join(command)} {word}"
    yield from (f"no flag {flag} of {' '.join(command)}" for flag in FLAG.findall(" ".join(words)) if flag not in known)


def anchors_of(page: pathlib.Path) -> set[str]:
    return {re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-") for title in re.findall(r"(?m)^#+ (.*)", page.read_text())}


def mistakes_in(page: pathlib.Path, text: str) -> list[str]:
    found = [objection for words in typed_in(text) for objection in objections_to(words)]
    for file, anchor in re.findall(r"\]\(([\w./-]*)(?:#([\w-]+))?\)", re.sub(r"(?s)```.*?```", "", text)):
        target = page.parent / file if file else page
        if not target.exists() or (anchor and anchor not in anchors_of(target)):
            found.append(f"no page {file}#{anchor}")
    return found


def finding_codes() -> list[str]:
    headers = "".join((ROOT / "common/wire" / name).read_text() for name in ("finding_codes.hpp", "machine_findings.hpp"))
    return re.findall(r'(?m)^inline constexpr .* = "(.*)";', headers)


class Manual(unittest.TestCase):
    def test_what_the_pages_name_is_there(self) -> None:
        found = [f"{page.relative_to(ROOT)}: {mistake}" for page in PAGES for mistake in mistakes_in(page, page.read_text())]
        self.assertFalse(found, "\n".join(["", *found]))

    def test_the_generated_tables_are_up_to_date(self) -> None:
        stale = [page.name for page, current in current_pages(BIN).items() if page.read_text() != current]
        self.assertEqual(stale, [], "run make generate")

    def test_generating_replaces_only_the_marked_part(self) -> None:
        self.assertEqual(with_generated_part(f"before\n{BEGIN}old\n{END}after\n", "new\n"), f"before\n{BEGIN}\nnew\n\n{END}after\n")

    def test_no_setting_is_left_out_or_unexplained(self) -> None:
        self.assertIn("| `a.b` | `7` | One two. |", setting_table('kSettings = {"a.b", Type::number, "One " "two.", "7", true}'))
        with self.assertRaisesRegex(ValueError, "a.b has no comment"):
            setting_table('kSettings = {"a.b", Type::number, "", "7"}')
        with self.assertRaisesRegex(ValueError, "cannot parse"):
            setting_table('kSettings = {"a.b", Type::number, kComment, "7"}')

    def test_the_index_links_to_every_page_of_the_manual(self) -> None:
        manual = ROOT / "tools/docs"
        linked = set(re.findall(r"\]\(([\w./-]+)\)", (manual / "README.md").read_text()))
        pages = {str(page.relative_to(manual)) for page in manual.rglob("*.md") if page.name != "README.md"}
        self.assertEqual(pages - linked, set())

    def test_the_troubleshooting_page_has_a_section_for_every_code_and_for_no_other(self) -> None:
        codes = finding_codes()
        sections = re.findall(r"(?m)^### `(.*)`\n\n[^#]", (ROOT / "tools/docs/how-to/troubleshooting.md").read_text())
        self.assertIn("no_quorum", codes)
        self.assertEqual(sorted(codes), sorted(set(sections)))

    def test_a_cluster_test_causes_every_code(self) -> None:
        codes = finding_codes()
        tests = "".join(path.read_text() for path in (ROOT / "tests/cluster").glob("*_test.py"))
        tests += (ROOT / "tests/cluster/rolling_upgrade_trial.py").read_text()  # These need the previous release.
        # Only an injected bug causes this finding, and a cluster test cannot turn one on.
        codes.remove("document_unbalanced")
        self.assertIn('"document_unbalanced"', (ROOT / "tests/unit/node/ledger/sale_corrections_test.cpp").read_text())
        self.assertEqual([code for code in codes if not re.search(rf'["\[]{code}\\?["\]]', tests)], [])

    def test_alarms_take_their_codes_from_the_list(self) -> None:
        sources = (path for folder in ("node", "client") for path in (ROOT / folder).rglob("*.[ch]pp"))
        literal = re.compile(r'(alarms\.push_back\(|wire::Alarm)\s*\{\s*"')
        self.assertEqual([str(path) for path in sources if literal.search(path.read_text())], [])

    def test_each_kind_of_mistake_is_found(self) -> None:
        text = "```\nmake upp && gavel sale ad\n```\n`gavel bid lot-7 5 --as ann --az`, [a](#limits), [b](#limit), [c](NO.md)"
        self.assertEqual(mistakes_in(ROOT / "README.md", text),
                         ["no target upp", "no command gavel sale ad", "no flag --az of gavel bid", "no page #limit", "no page NO.md#"])


if __name__ == "__main__":
    unittest.main()
