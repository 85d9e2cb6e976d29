"""Reads the files of running nodes. A node renames and deletes files at any time, also between a listing and a read."""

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
