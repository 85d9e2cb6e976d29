"""What the tests of library services share. They need Debian's interpreter, which has python3-zmq."""

import collections
import contextlib
import os
import pathlib
import select
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import unittest.mock
from collections.abc import Callable

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tools/cluster"), str(ROOT / "client/python")]
import gavel  # noqa: E402
from ports import own_ports  # noqa: E402, F401

PATIENCE = 60
GROUP = 1


class Process:
    """One run of a program, which logs to NAME.log. One thread at a time may talk to it."""

    def __init__(self, folder: pathlib.Path, name: str, command: list[str], output: object = subprocess.PIPE) -> None:
        with open(folder / f"{name}.log", "a") as log:
            self.child = subprocess.Popen(command, cwd=folder, stdin=subprocess.PIPE, stdout=output, stderr=log, bufsize=0,
                                          env=os.environ | {"GAVEL_TEST_HOSTS": str(folder / "hosts")})

    def receive(self) -> str:
        assert select.select([self.child.stdout], [], [], PATIENCE)[0], "a request has hung"
        return self.child.stdout.readline().decode().rstrip("\n") or "UNKNOWN the process has ended"

    def ask(self, request: str) -> str:
        with contextlib.suppress(BrokenPipeError):
            self.child.stdin.write(f"{request}\n".encode())
        return self.receive()

    def end(self, how: signal.Signals = signal.SIGKILL) -> int:
        self.child.send_signal(how)
        return self.child.wait(2 * PATIENCE)

    def close(self) -> None:
        with self.child:
            self.end()


def send(client: gavel.Client, request: str) -> str:
    """Sends a request to the example service. A failure starts with FAILED if it has not run, and with UNKNOWN if it may have."""
    try:
        if request.startswith("get "):
            return client.query(GROUP, request.removeprefix("get ").encode()).body.decode()
        return client.command(GROUP, request.encode()).body.decode()
    except gavel.Error as error:
        return f"{'UNKNOWN' if isinstance(error, gavel.OutcomeUnknown) else 'FAILED'} {error}"


def discrepancies(responses: dict[str, str], applied: list[str]) -> list[str]:
    """Compares one thread's own record of its commands with those that the service has applied."""
    allowed = {"ok": (1,), "FAILED": (0,), "UNKNOWN": (0, 1)}
    counts = collections.Counter(applied)
    found = [f"{token} was applied {counts[token]} times after '{response}'" for token, response in responses.items()
             if counts[token] not in allowed[response.split()[0]]]
    found += [f"{token} was never sent" for token in counts if token not in responses]
    if [token for token in applied if responses.get(token) == "ok"] != [token for token in responses if responses[token] == "ok"]:
        found.append("the acknowledged commands are not in their order")
    return found


class MembersTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(unittest.mock.patch.dict(os.environ, XDG_STATE_HOME=str(self.folder)))
        os.environ.pop("GAVEL_KEY", None)

    def launch(self, name: str, command: list[str], output: object = subprocess.PIPE) -> Process:
        process = Process(self.folder, name, command, output)
        self.addCleanup(process.close)
        return process

    def until(self, what: str, condition: Callable[[], object]) -> None:
        end = time.monotonic() + PATIENCE
        while not condition():
            if time.monotonic() > end:
                logs = "".join(f"\n{log.name}:\n{log.read_text()[-2000:]}" for log in sorted(self.folder.glob("*.log")))
                self.fail(f"timed out waiting until {what}{logs}")
            time.sleep(0.05)
