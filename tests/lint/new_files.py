#!/usr/bin/env python3
"""Checks the files that are not in released.txt: clang-tidy for C++, flake8 for Python, mypy for Python that is no test.

    new_files.py BUILD [PATH ...]    BUILD has a compile_commands.json; PATHs: only new files below these
    new_files.py --released COMMIT   prints what belongs into released.txt: what was there at COMMIT, by its name of today

Exit code 1 if something was found. Most of the time goes into the headers that files share, so as many as get along are read
together. Files that have passed clang-tidy are not read again until they, their headers or the settings change.
"""

import hashlib
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

ROOT = pathlib.Path(__file__).resolve().parents[2]
LIST = ROOT / "tests/lint/released.txt"
SUFFIXES = (".cpp", ".hpp", ".py")
TOGETHER = 300  # files in one run of clang-tidy
APART = ("tests/install/",)  # projects of their own, which include the installed headers
ALONE = ("common/requests/table.cpp", "client/screen/terminal.cpp",  # Their macros change other headers.
         "common/bus/listener_memory.cpp",  # <linux/tcp.h> clashes with <netinet/tcp.h>.
         # The constants of sniffer_frames.hpp are ambiguous beside those of sniffer_bus.hpp.
         "tests/unit/tools/sniffer/sniffer_keeping_test.cpp", "tests/unit/tools/sniffer/sniffer_services_test.cpp")
HARMLESS = r"using [\w: ]+;|static_assert|TEST_CASE|#|//"  # lines that define no name
MODULES = f"{ROOT}/tools/cluster"  # where Python programs have their modules
PASSED = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "gavel-tidy"


class Unit(NamedTuple):
    """Files to be read together, with what makes others unfit to join them."""
    files: list[str]
    own: set[tuple[str, str]]
    opened: set[str]


def git(*words: str) -> list[str]:
    output = subprocess.run(["git", "-C", ROOT, *words], capture_output=True, text=True, check=True).stdout
    return [line for line in output.splitlines() if line.endswith(SUFFIXES)]


def released_since(commit: str) -> list[str]:
    new = set(git("diff", "--diff-filter=A", "-M", "-l0", "--name-only", commit))
    return [path for path in git("ls-files") if path not in new]


def new_files(below: list[str]) -> list[str]:
    released = set(LIST.read_text().splitlines())
    paths = [path for top in ("common", "node", "client", "tools", "tests") for path in (ROOT / top).rglob("*")]
    names = [path.relative_to(ROOT).as_posix() for path in paths if path.suffix in SUFFIXES and "node_modules" not in path.parts]
    return sorted(name for name in names if name not in released and (not below or name.startswith(tuple(below))))


def flags_of(commands: list[str]) -> list[str]:
    """The language, the definitions and the folders of headers of all that is compiled: every file can do with them."""
    options = re.findall(r"-isystem \S+|-[DI]\S+|-std=\S+|--gcc-install-dir=\S+", " ".join(commands))
    return shlex.split(" ".join(dict.fromkeys(options)))


def own_names(name: str) -> set[tuple[str, str]]:
    """What a file keeps to itself, in its unnamed namespaces: no other file beside it may have the same."""
    text = (ROOT / name).read_text()
    outer = re.search(r"^namespace ([\w:]+) \{", text, re.M)
    inner = re.findall(r"^namespace \{$(.*?)^\}  // namespace$", text, re.M | re.S)
    names = re.findall(rf"^(?!{HARMLESS})(?=\S).*?(\w+)(?: final)?(?: ?[({{=;]| :(?!:))", "".join(inner), re.M)
    entries = re.findall(r'^(?:extern "C" )?int (main|LLVMFuzzerTestOneInput)\(', text, re.M)
    return {(outer[1] if outer else "", word) for word in names} | {("", word) for word in entries}


def opened(name: str) -> set[str]:
    """The namespaces whose names a file uses as if they were its own; beside other such names they are ambiguous."""
    return set(re.findall(r"^using namespace (?!std::)([\w:]+);", (ROOT / name).read_text(), re.M))


def side_of(name: str) -> str:
    """Files of one side include much the same."""
    if name in ALONE:
        return name
    top = name.split("/")[0]
    return {"common": "node", "tools": "client"}.get(top, top)


def units(new: list[str]) -> list[list[str]]:
    """The C++ files among them, as many together as get along. Those that open the same namespaces end a unit."""
    found: list[Unit] = []
    for name in sorted((name for name in new if not name.endswith(".py") and not name.startswith(APART)),
                       key=lambda name: sorted(opened(name))):
        own, open_here = own_names(name), opened(name)
        unit = next((unit for unit in found if len(unit.files) < TOGETHER and own.isdisjoint(unit.own)
                     and unit.opened in (set(), open_here) and side_of(name) == side_of(unit.files[0])), None)
        if unit is None:
            unit = Unit([], set(), set())
            found.append(unit)
        unit.files.append(name)
        unit.own.update(own)
        unit.opened.update(open_here)
    return [unit.files for unit in found]


def source_of(files: list[str]) -> str:
    # Debian 12's SQLiteCpp omits <cstdint>. The build has it in the precompiled headers.
    return "#include <cstdint>\n" + "".join(f'#include "{ROOT / name}"\n' for name in files)


def digest_of_inputs(files: list[str], flags: list[str]) -> str | None:
    """Covers everything that clang-tidy's result depends on. None if the preprocessor fails."""
    rule = subprocess.run(["clang++-22", *flags, "-M", "-MT", "unit", "-x", "c++", "-"], input=source_of(files),
                          capture_output=True, text=True, check=False)
    if rule.returncode != 0:
        return None
    version = subprocess.run(["clang-tidy-22", "--version"], capture_output=True, text=True, check=True).stdout
    paths = [__file__, str(ROOT / ".clang-tidy"), *shlex.split(rule.stdout.replace("\\\n", " "))[1:]]
    contents = {path: hashlib.sha256(pathlib.Path(path).read_bytes()).hexdigest() for path in paths}
    return hashlib.sha256(json.dumps([version, files, flags, contents]).encode()).hexdigest()


def tidy_unless_passed(files: list[str], flags: list[str]) -> str:
    digest = digest_of_inputs(files, flags)
    if digest and (PASSED / digest).exists():
        return ""
    found = tidy(files, flags)
    if digest and not found and digest == digest_of_inputs(files, flags):  # A file can change during the run.
        PASSED.mkdir(parents=True, exist_ok=True)
        (PASSED / digest).touch()
    return found


def tidy(files: list[str], flags: list[str]) -> str:
    """What clang-tidy says of these files, and of no other."""
    with tempfile.NamedTemporaryFile("w", suffix=".cpp") as source:
        source.write(source_of(files))
        source.flush()
        only = json.dumps([{"name": name} for name in files])
        said = subprocess.run(["clang-tidy-22", "--quiet", f"--config-file={ROOT / '.clang-tidy'}",
                               "--header-filter=.*", f"--line-filter={only}", source.name, "--", *flags],
                              capture_output=True, text=True, check=False,
                              env={**os.environ, "GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"})
    if said.returncode == 0:
        return ""
    if len(files) > 1 and "clang-diagnostic-error" in said.stdout:  # they do not get along after all
        errors = re.findall(r"^.*clang-diagnostic-error.*$", said.stdout, re.M)
        print(f"read apart, which takes longer: {errors[0]}", file=sys.stderr)
        apart = [name for name in files[1:] if any(name in error for error in errors)] or files[len(files) // 2:]
        return tidy([name for name in files if name not in apart], flags) + tidy(apart, flags)
    return said.stdout or said.stderr or f"clang-tidy exited with code {said.returncode} for {files[0]} and its unit\n"


def check_python(new: list[str]) -> str:
    found = ""
    commands = [(["flake8", "--isolated", "--max-line-length=140"], [name for name in new if name.endswith(".py")]),
                (["mypy", "--no-error-summary", "--follow-imports=silent", "--disallow-untyped-defs", "--cache-dir=/dev/null"],
                 [name for name in new if name.endswith(".py") and not name.startswith("tests/")])]
    for command, names in commands:
        if names:
            found += subprocess.run([*command, *names], cwd=ROOT, capture_output=True, text=True, check=False,
                                    env={**os.environ, "MYPYPATH": MODULES}).stdout
    return found


def main() -> int:
    if len(sys.argv) < 2:
        print(__doc__, file=sys.stderr)
        return 2
    if sys.argv[1] == "--released":
        print("\n".join(released_since(sys.argv[2])))
        return 0
    new = new_files(sys.argv[2:])
    found = check_python(new)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        compiled = json.loads((pathlib.Path(sys.argv[1]) / "compile_commands.json").read_text())
        flags = flags_of([entry["command"] for entry in compiled])
        found += "".join(pool.map(lambda files: tidy_unless_passed(files, flags), units(new)))
    print(found, end="")
    print(f"new files: {len(new)} checked, {'something' if found else 'nothing'} found", file=sys.stderr)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
