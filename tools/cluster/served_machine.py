"""Runs one machine of a house with `gavel serve`, on loopback."""

import json
import pathlib
import re
import shlex
from collections.abc import Sequence
from typing import Any

import procfs
from local_cluster import programs_directory
from processes import Failure, Process, wait_until

SITE_OFFSET = 13  # The node and the payment service use the ports below the site's.


class ServedMachine:
    """It listens on the ports from `port`. `prefix` is a command that runs its programs, such as `ip netns exec`."""

    def __init__(self, folder: pathlib.Path, port: int, prefix: Sequence[str] = ()) -> None:
        self.folder, self.name, self.port, self.prefix = folder, folder.name, port, list(prefix)
        self.log = folder.with_name(f"{self.name}.log")
        self.process: Any = None
        self.ready: dict[str, Any] = {}  # What `gavel serve` printed when it was ready

    def program(self) -> pathlib.Path:
        return programs_directory() / "gavel"

    def command(self, line: str) -> list[str]:
        return [*self.prefix, str(self.program()), *shlex.split(line)]

    def arguments(self, options: str) -> str:
        return (f"serve {shlex.quote(str(self.folder))} {options} --name {self.name} --listen 127.0.0.1:{self.port + SITE_OFFSET}"
                f" --set machine.port={self.port}")

    def launch(self, options: str = "", env: dict[str, str] | None = None) -> None:
        self.log.unlink(missing_ok=True)
        self.process = Process.start(self.command(self.arguments(options) + " -o jsonl"), self.log, tied=True, env=env)

    def wait_for_announcement(self, timeout: float) -> None:
        def announcement() -> Any:
            if not self.process.alive():
                raise Failure(f"gavel serve has exited: {self.log.read_text()[-2000:]}")
            return re.search(r"(?m)^\{.*\}$", self.log.read_text())
        self.ready = json.loads(wait_until(f"{self.name} is ready", announcement, timeout)[0])

    def children(self) -> dict[str, int]:
        """The process IDs of its children and theirs, by program. A child hides a grandchild. The agent is "gavel"."""
        children = procfs.children(self.process.pid)
        return {procfs.program_of(pid): pid for pid in [*(one for child in children for one in procfs.children(child)), *children]}
