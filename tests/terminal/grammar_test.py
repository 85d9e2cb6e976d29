"""grammar_test.py GAVEL: the grammar NOUN VERB, its help and completion, and the options of 1.0.0. No node runs."""

import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import unittest
from typing import Iterator

from released_commands import Parameter, released_commands

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "tools/package"))
from from_help import helps  # noqa: E402

GAVEL = pathlib.Path(sys.argv.pop(1))
RELEASED = released_commands()
# The parser reports an unknown option last. If it reports only this one, it has accepted the rest, and nothing has run.
END = "--zzzzzzzz"


@functools.cache
def gavel(*words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([GAVEL, *words], capture_output=True, text=True, timeout=30, stdin=subprocess.DEVNULL, env={"LC_ALL": "C"})


def lines_of(parameters: list[Parameter]) -> Iterator[list[str]]:
    """Valid words after a command: one line with all its arguments, and one for each name of each option.
    In `make test`, options that exclude no other share a line, because starting the program takes most of the time."""
    def line(excluded: list[str], *option: str) -> list[str]:
        kept = [one for one in parameters if one.names()[-1] not in excluded]
        arguments = [one.sample()[0] for one in kept if not one.is_option()]
        required = [word for one in kept if one.is_option() and "REQUIRED" in one.shown for word in (one.names()[0], *one.sample())]
        return [*arguments, *required, *option]

    yield line(["--off"])
    shared: dict[int, list[str]] = {}
    for option in parameters:
        if option.is_option() and "--help" not in option.names():
            for index, name in enumerate(option.names()):
                if "GAVEL_FEWER_CASES" in os.environ and not option.related("Excludes") and "REQUIRED" not in option.shown:
                    shared.setdefault(index, []).extend([name, *option.sample()])
                else:
                    yield line([*option.related("Excludes"), option.names()[-1]], name, *option.sample())
    for options in shared.values():
        yield line([], *options)


def is_group(command: tuple[str, ...]) -> bool:
    return any(other[:-1] == command for other in RELEASED)


class Grammar(unittest.TestCase):
    def assert_parses(self, *words: str) -> None:
        self.assertIn(f"gavel: not expected: {END};", gavel(*words, END).stderr, shlex.join(words))

    def test_every_released_command_and_option_works_under_its_noun(self) -> None:
        for command, parameters in RELEASED.items():
            self.assertEqual(gavel("help", *command[1:]).returncode, 0, command)
            if not is_group(command):
                for line in lines_of(parameters):
                    self.assert_parses(*command[1:], *line)

    def test_released_global_options_and_short_aliases_work(self) -> None:
        for line in lines_of([one for one in RELEASED["gavel", ] if one.names() != ["--version"]]):
            self.assert_parses(*line, "auction", "list")
            self.assert_parses("auction", "item", "list", *line)
        for words in ("auction item ls", "shop payout"):
            self.assert_parses(*words.split())

    def test_the_check_notices_a_missing_command_option_or_argument(self) -> None:
        for words in ("auctions", "auction list --runing", "auction show a b", "auction show", "auction start a --for 1s"):
            self.assertRaises(AssertionError, self.assert_parses, *words.split())

    def test_yes_and_follow_have_the_same_names_everywhere(self) -> None:
        for words in ("sale notices w -f", "sale register w --yes", "bid a 1 -y", "shop buy -y", "load bids a --yes",
                      "cluster remove n1 --yes"):
            self.assert_parses(*words.split())

    def test_the_overview_fits_one_screen(self) -> None:
        lines = gavel("--help").stdout.splitlines()
        self.assertLessEqual(len(lines), 60)
        self.assertLessEqual(max(map(len, lines)), 80)
        self.assertEqual((gavel("help").stdout.splitlines(), gavel("--help").stderr), (lines, ""))
        self.assertEqual(" ".join(next(helps(GAVEL)).commands()),
                         "serve bid watch status health login logout shell version help completion "
                         "auction sale lot ledger account person room shop cluster files mail load")

    def test_every_help_starts_with_examples_that_parse(self) -> None:
        for page in helps(GAVEL):
            examples = re.findall(r"(?m)^  gavel (.*?)(?:  .*| [<>|#&].*)?$", page.about)
            self.assertIn("Examples:", page.about, page.words)
            for example in examples:
                self.assert_parses(*shlex.split(example))

    def test_a_help_lists_the_global_options_that_matter(self) -> None:
        def global_options(*command: str) -> set[str]:
            return set(re.findall(r"--[a-z-]+", gavel(*command, "--help").stdout.partition("Global options:")[2]))
        self.assertLessEqual({"--as", "--node", "--timeout"}, global_options("bid"))
        self.assertNotIn("--as", global_options("cluster", "drain"))
        self.assertIn("--beacon-port", global_options("cluster", "find"))
        self.assertEqual(global_options("cluster", "keygen"), {"--output"})

    def test_version_is_a_command(self) -> None:
        self.assertEqual(gavel("version").stdout, gavel("--version").stdout)
        self.assertEqual(json.loads(gavel("version", "-o", "json").stdout)["version"], gavel("version").stdout.split()[1])

    def test_a_mistake_names_what_was_meant(self) -> None:
        for typed, meant in (("backup --to x", "mean cluster backup?"), ("start lot-7", "mean auction start or sale start?"),
                             ("items add x", "mean auction item?"), ("auctions", "mean auction?"),
                             ("stauts", "mean status?"), ("nodes", "mean cluster nodes?"), ("sale imprt", "mean import?"),
                             ("help stauts", "mean status?"), ("watch --folow", "mean --follow?"),
                             ("bid 30 lot-7", "gavel bid lot-7 30"), ("bid 30 winter/1", "gavel bid winter/1 30"),
                             ("bid lot-7 1 000", "not expected: 000"), ("bid lot-7 30 all", "not expected: all"),
                             ("bid 30 lot-7 --as ann", "gavel bid lot-7 30 --as ann\n"),
                             ("bid lot-7 30 USD --currency EUR", "the amount is in USD"),
                             ("shop show lot-7", "gavel auction show lot-7"), ("shop cart add winter/1", "gavel lot show winter/1"),
                             ("sale end winter/1 --reason x", "gavel lot end winter/1")):
            run = gavel(*typed.split())
            self.assertEqual(run.returncode, 2, typed)
            self.assertIn(meant, run.stderr)

    def test_completion_offers_commands_and_their_arguments(self) -> None:
        script = gavel("completion", "bash").stdout + """
            gavel() { case "$*" in *"sale list"*) echo '{"sale":"winter"}';; *"cluster nodes"*) echo '{"node":"n1"}';; esac; }
            COMP_WORDS=(gavel "$@"); COMP_CWORD=$#; _gavel; echo "${COMPREPLY[*]}"
        """
        for typed, offered in (("s", "serve status sale shop shell"), ("server", ""),
                               ("cluster dr", "drain"), ("cluster drain n", "n1"),
                               ("sale clerk w", "winter"), ("lot list w", "winter"),
                               ("lot receipt get w", "winter/"), ("auction item a", "add"), ("auction start x --d", "--duration")):
            run = subprocess.run(["bash", "-c", script, "-", *typed.split()], capture_output=True, text=True, check=True)
            self.assertEqual(set(run.stdout.split()), set(offered.split()), typed)


if __name__ == "__main__":
    unittest.main()
