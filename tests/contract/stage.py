"""The processes of the contract's tests: three members of the service in driver.cpp, and clients behind their drivers."""

import collections
import contextlib
import os
import pathlib
import queue
import signal
import subprocess
import sys
import tempfile
import threading
import time
import unittest
import unittest.mock
from typing import NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path[:0] = [str(ROOT / "tools/cluster"), str(ROOT / "client/python")]
import gavel  # noqa: E402
from ports import own_ports  # noqa: E402

PATIENCE = 60
DRIVER = os.environ.get("GAVEL_CONTRACT_DRIVER", str(ROOT / "build/quick/tests/contract_driver"))
CLIENTS = {"C++": [DRIVER, "client"],
           "Client": [sys.executable, "-B", HERE / "python_driver.py", "threads"],
           "AsyncClient": [sys.executable, "-B", HERE / "python_driver.py", "asyncio"]}


def freeze(process):
    process.send_signal(signal.SIGSTOP)
    os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WNOWAIT)


class Group:
    def __init__(self, folder):
        self.folder = folder
        self.addresses = [f"127.0.0.1:{own_ports(6)}" for _ in range(3)]
        self.members = [self.start(member) for member in range(3)]

    def start(self, member):
        with open(self.folder / f"{member}.log", "a") as log:
            process = subprocess.Popen([DRIVER, "member", f"data-{member}", self.addresses[member], *self.addresses], cwd=self.folder,
                                       stdout=subprocess.PIPE, stderr=log)
        with process.stdout:
            process.stdout.readline()  # It handles signals from now on.
        return process

    def client(self, member=0, kind=gavel.Client, **options):
        return kind("group", [self.addresses[member]], **{"timeout": PATIENCE, **options})

    def kill(self, member, how=signal.SIGKILL):
        self.members[member].send_signal(how)
        self.members[member].wait(PATIENCE)

    def stop(self, member):
        self.kill(member, signal.SIGTERM)

    def freeze(self, member):
        freeze(self.members[member])

    def isolate(self, member):
        self.members[member].send_signal(signal.SIGUSR1)

    def heal(self):
        """Returns when each member serves a read itself."""
        for member, process in enumerate(self.members):
            if process.returncode is None:
                process.send_signal(signal.SIGCONT)
                process.send_signal(signal.SIGUSR2)
            else:
                self.members[member] = self.start(member)
        deadline = time.monotonic() + PATIENCE
        for member in range(3):
            while not self.serves(member):
                assert time.monotonic() < deadline and self.members[member].poll() is None, (self.folder / f"{member}.log").read_text()
                time.sleep(0.05)

    def serves(self, member):
        with contextlib.suppress(gavel.Unavailable), self.client(member, timeout=5) as client:
            return client.query(1, "any") and client.gateway == self.addresses[member]

    def close(self):
        for member in range(3):
            self.kill(member)


class GroupTest(unittest.TestCase):
    """All tests of a class share one group, so each uses its own keys and topics."""

    @classmethod
    def setUpClass(cls):
        folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.enterClassContext(unittest.mock.patch.dict(os.environ, XDG_STATE_HOME=folder, PYTHONPATH=str(ROOT / "client/python")))
        os.environ.pop("GAVEL_KEY", None)
        cls.group = Group(pathlib.Path(folder))
        cls.addClassCleanup(cls.group.close)

    def setUp(self):
        self.group.heal()


class Line(NamedTuple):
    """`kind` is reply, event, gap or the code of an error."""
    kind: str
    number: int = 0
    position: tuple = ()


class Driver:
    """Controls one client. A request or a watch is the queue of the lines about it."""

    def __init__(self, command, address, login):
        self.process = subprocess.Popen([*command, address, *login], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.queues = collections.defaultdict(queue.SimpleQueue)
        self.reader = threading.Thread(target=self.read)
        self.reader.start()

    def read(self):
        for line in self.process.stdout:
            kind, name, *words = line.split()
            if kind in ("reply", "event"):
                self.queues[name].put(Line(kind, int(words[2]), tuple(int(word) for word in words[:2] if word != "-")))
            elif kind in ("gap", "error"):
                self.queues[name].put(Line(words[0] if words else kind))

    def send(self, verb, *words):
        name = str(len(self.queues))
        lines = self.queues[name]
        print(verb, name, *words, file=self.process.stdin, flush=True)
        return lines

    def command(self, body, seconds=PATIENCE):
        return self.send("command", int(seconds * 1000), body)

    def query(self, body, seconds=PATIENCE):
        return self.send("query", int(seconds * 1000), body)

    def watch(self, topic, start):
        """`start` is a position, or a log index alone."""
        return self.send("watch", topic, *start)

    @contextlib.contextmanager
    def frozen(self):
        freeze(self.process)
        yield
        self.process.send_signal(signal.SIGCONT)

    def close(self):
        with self.process:
            self.process.kill()
            self.reader.join()


def next_of(lines):
    try:
        return lines.get(timeout=PATIENCE)
    except queue.Empty:
        raise AssertionError(f"the client reported nothing for {PATIENCE} s") from None


def reply(request):
    line = next_of(request)
    assert line.kind == "reply", line
    return line


def events(watch, first, last, may_report_gap=False):
    """Checks that the watch yields exactly these numbers next. Returns the events, which end early at a permitted gap."""
    found = []
    for number in range(first, last + 1):
        line = next_of(watch)
        if line.kind == "gap" and may_report_gap:
            break
        assert line[:2] == ("event", number), f"expected event {number}, and got {line}"
        found.append(line)
    return found
