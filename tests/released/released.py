"""What released programs wrote, those programs themselves, and what they answered about it (README.md)."""

import datetime
import json
import os
import pathlib
import subprocess
import tarfile
import unittest

FORMAT_1 = pathlib.Path(__file__).resolve().parent / "format-1"
FORMAT_2 = FORMAT_1.with_name("format-2")
FORMAT_3 = FORMAT_1.with_name("format-3")
FORMAT_4 = FORMAT_1.with_name("format-4")
FORMAT_5 = FORMAT_1.with_name("format-5")
FORMAT_6 = FORMAT_1.with_name("format-6")
FORMAT_7 = FORMAT_1.with_name("format-7")
FORMAT_8 = FORMAT_1.with_name("format-8")
FORMAT_9 = FORMAT_1.with_name("format-9")
FORMAT_10 = FORMAT_1.with_name("format-10")
FORMAT_11 = FORMAT_1.with_name("format-11")
NEWEST = FORMAT_11
COMPACTED = FORMAT_1.with_name("format-9-compacted")
PREVIOUS_LEVEL = 10  # The feature level of the previous release.
CLUSTER = "local-509e825c"  # of the data directories
DESK_ENDS = datetime.datetime(2027, 12, 17, 20, 28, 42, tzinfo=datetime.timezone.utc)  # the auction that runs
# The names that the programs of formats 1 and 2 have for the commands that the tests give to both them and today's.
OLD_NAMES = {"auction history": "history", "cluster settings": "house", "lot receipt": "receipt", "room show": "who",
             "sale audit": "audit", "sale mine": "mine", "shop purchases": "buyer purchases", "shop sales": "seller sales",
             "shop search": "buyer search", "auction item add": "items add", "auction start": "start", "cluster backup": "backup",
             "cluster replicas": "replicas"}


def renamed(line: str, names: dict[str, str]) -> str:
    return next((names[name] + line[len(name):] for name in names if f"{line} ".startswith(f"{name} ")), line)


def old_spelling(line: str) -> str:
    """A command line of today, for the programs of formats 1 to 3."""
    return renamed(line, OLD_NAMES).replace(" --bidder ", " --for ")


def old_words(words: list[str]) -> list[str]:
    """The same for a list of words, in which options may come first."""
    words = ["--for" if word == "--duration" else word for word in words]
    for name, old in OLD_NAMES.items():
        length = len(name.split())
        for at in range(len(words)):
            if words[at:at + length] == name.split():
                return [*words[:at], *old.split(), *words[at + length:]]
    return words


def current_spelling(line: str) -> str:
    """A key of a frozen answers.json, for today's program."""
    return renamed(line, {old: name for name, old in OLD_NAMES.items()})


def unpack(archive: str, directory: pathlib.Path, samples: pathlib.Path = FORMAT_1) -> pathlib.Path:
    directory.mkdir(parents=True, exist_ok=True)
    with tarfile.open(samples / archive) as files:
        files.extractall(directory)
    return directory


def programs(directory: pathlib.Path, samples: pathlib.Path = FORMAT_1) -> pathlib.Path:
    """Where the released `gavel-node` and `gavel` are now. They are built for Debian 12 on x86-64: elsewhere the test is
    skipped. With GAVEL_REQUIRE_RELEASED, which CI sets, it fails instead."""
    unpack("programs.tar.xz", directory, samples)
    for program in ("gavel-node", "gavel"):
        try:
            subprocess.run([directory / program, "--version"], check=True, capture_output=True, timeout=20)
        except (OSError, subprocess.CalledProcessError) as error:
            outcome = AssertionError if os.environ.get("GAVEL_REQUIRE_RELEASED") else unittest.SkipTest
            raise outcome(f"the released {program} does not run on this system: {error}") from error
    return directory


def previous_programs() -> pathlib.Path:
    """The folder with all programs of the previous release. They are not in the repository."""
    folder = os.environ.get("GAVEL_RELEASED_BIN")
    if not folder:
        raise unittest.SkipTest("set GAVEL_RELEASED_BIN to a folder with the programs of 2.0.0")
    return pathlib.Path(folder).resolve()


def answer(name: str) -> object:
    """What a released program answered."""
    return json.loads((FORMAT_1 / "answers" / f"{name}.json").read_text())


def lost(was: object, now: object, where: str = "") -> list[str]:
    """What of an answer is missing or another now, each with its place. Objects may have got new keys."""
    if isinstance(was, dict) and isinstance(now, dict):
        return [line for key, value in was.items()
                for line in (lost(value, now[key], f"{where}.{key}") if key in now else [f"{where}.{key} is missing"])]
    if isinstance(was, list) and isinstance(now, list) and len(was) == len(now):
        return [line for at, pair in enumerate(zip(was, now)) for line in lost(*pair, f"{where}[{at}]")]
    return [] if was == now and type(was) is type(now) else [f"{where} was {was!r:.200}, and is {now!r:.200}"]
