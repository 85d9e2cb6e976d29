"""Reads and writes files that running programs use. A node renames and deletes files at any time, also during a listing."""

import contextlib
import pathlib


def contents_under(directory: pathlib.Path) -> dict[pathlib.Path, bytes]:
    """Returns the content of each file below the directory. A file that disappears meanwhile is left out."""
    contents = {}
    for path in sorted(directory.rglob("*")):
        with contextlib.suppress(FileNotFoundError):
            if path.is_file():
                contents[path] = path.read_bytes()
    return contents


def write_atomically(path: pathlib.Path, text: str) -> None:
    """A program that reads the file meanwhile gets the old text or the new one."""
    part = path.with_name(path.name + ".part")
    part.write_text(text)
    part.replace(path)
