"""Runs a full-screen program in a private tmux server, so that a test can press keys and read the screen."""

import os
import pathlib
import re
import shlex
import subprocess
import tempfile
import time
from typing import Mapping, Optional, Sequence

# The shell outlives the program, and records the terminal's modes before and after it.
WRAPPER = """trap : INT QUIT; ulimit -c 0; stty -g >{0}/before
sh -c 'echo $$ >{0}/pid; exec "$@"' sh {1}
code=$?; stty -g >{0}/after; echo; echo "[exit code $code]"; exec sleep 600"""


class Tmux:
    """One program in one terminal. `env` adds to the environment. Use it in a `with` statement, or call close()."""

    def __init__(self, command: Sequence[object], env: Optional[Mapping[str, str]] = None, columns: int = 80, rows: int = 24) -> None:
        self._directory = tempfile.TemporaryDirectory(prefix="gavel-tmux-")
        self._path = pathlib.Path(self._directory.name)
        self._env = {**os.environ, "LC_ALL": "C.UTF-8", **(env or {})}
        script = WRAPPER.format(self._path, shlex.join(map(str, command)))
        self._tmux("start-server", ";", "set", "-g", "status", "off", ";",
                   "new-session", "-d", "-x", str(columns), "-y", str(rows), "sh", "-c", script)

    def __enter__(self) -> "Tmux":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _tmux(self, *arguments: str) -> str:
        return subprocess.run(["tmux", "-u", "-f", os.devnull, "-S", str(self._path / "socket"), *arguments], env=self._env,
                              check=True, stdout=subprocess.PIPE, encoding="utf-8", timeout=30).stdout

    def close(self) -> None:
        self._tmux("kill-server")
        self._directory.cleanup()

    def press(self, *keys: str) -> None:
        """Presses keys by their names in tmux, such as q, Enter, Escape, Up, PPage and C-c."""
        self._tmux("send-keys", *keys)

    def type(self, text: str) -> None:
        self._tmux("send-keys", "-l", "--", text)

    def paste(self, text: str) -> None:
        """Pastes as a terminal does: between markers, if the program has asked for them."""
        self._tmux("set-buffer", "--", text, ";", "paste-buffer", "-p")

    def click(self, column: int, row: int) -> None:
        """Sends a click as a terminal reports it. Columns and rows count from 1."""
        self.type(f"\x1b[<0;{column};{row}M\x1b[<0;{column};{row}m")
        time.sleep(0.5)  # The next click must not make this a double click.

    def resize(self, columns: int, rows: int) -> None:
        self._tmux("resize-window", "-x", str(columns), "-y", str(rows))

    def text(self, styles: bool = False) -> str:
        """Returns the screen. With `styles`, it includes the escape sequences for colours and attributes."""
        return self._tmux("capture-pane", "-p", *(["-e"] if styles else []))

    def wait_for(self, pattern: str, seconds: float = 30) -> str:
        """Returns the first screen that matches the regular expression."""
        deadline = time.monotonic() + seconds
        while not re.search(pattern, screen := self.text(), re.MULTILINE):
            if time.monotonic() > deadline:
                raise AssertionError(f"the screen did not show {pattern!r} within {seconds} s:\n{screen}")
            time.sleep(0.05)
        return screen

    def pid(self) -> int:
        """Returns the program's process ID. Wait for its first output before you call this."""
        return int((self._path / "pid").read_text())

    def wait_for_exit(self) -> int:
        """Returns the exit code, or 128 plus the signal. Fails if the program did not restore the terminal."""
        pattern = r"\[exit code (\d+)\]"
        code = int(re.findall(pattern, self.wait_for(pattern))[-1])
        state = self._tmux("display-message", "-p", "alternate=#{alternate_on} cursor=#{cursor_flag} keypad=#{keypad_cursor_flag}").strip()
        if state != "alternate=0 cursor=1 keypad=0":
            raise AssertionError(f"the program did not restore the screen: {state}")
        if (self._path / "before").read_text() != (self._path / "after").read_text():
            raise AssertionError("the program did not restore the terminal's modes")
        return code
