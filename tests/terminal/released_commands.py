"""The commands, arguments and options that version 1.0.0 released, under today's names."""

import pathlib
import re
from typing import NamedTuple


class Parameter(NamedTuple):
    shown: str  # as the help printed it: "--order TEXT:{sequencer,rotating,raft}=sequencer"

    def names(self) -> list[str]:
        return self.shown.split()[0].split(",")

    def is_option(self) -> bool:
        return self.shown.startswith("-")

    def related(self, how: str) -> list[str]:
        """The names after "Needs" or "Excludes"."""
        return self.shown.partition(f" {how}: ")[2].split()

    def sample(self) -> list[str]:
        """A valid value, or nothing for a flag."""
        if choices := re.search(r"\{(\w+)", self.shown):
            return [choices[1]]
        if not re.match(r"\S+ (?!Needs:|Excludes:)", self.shown):
            return []
        return [{"SHELL": "bash", "THUMB": "up", "-o": "json"}.get(self.names()[0], "1")]


def released_commands() -> dict[tuple[str, ...], list[Parameter]]:
    """By the words of each command, such as ("gavel", "auction", "item", "add")."""
    commands: dict[tuple[str, ...], list[Parameter]] = {}
    parameters: list[Parameter] = []
    for line in pathlib.Path(__file__).with_name("commands-1.0.0.txt").read_text().splitlines():
        if line.startswith(" "):
            parameters.append(Parameter(line.strip()))
        elif not line.startswith("#"):
            parameters = commands.setdefault(tuple(line.split()), [])
    return commands
