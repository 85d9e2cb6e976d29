"""A group of web servers beside a local cluster, and the supervisor process that restarts those that exit.

    DIRECTORY/web-group.json    the servers' command, addresses and processes, and the supervisor's process
    DIRECTORY/webN.log          what server N printed; supervisor.log lists the crashes and restarts

While a supervisor runs, only it writes web-group.json. The servers outlive it, and the next supervisor takes them over.
"""

from __future__ import annotations

import dataclasses
import json
import os
import pathlib
import re
import signal
import socket
import sys
import threading
import time
from typing import Any
from urllib.parse import urlsplit

from advice import command_for, restart_command
from processes import Failure, Process, stat_of, wait_until

USUAL_PORT = 7480
ADDRESS = re.compile(r"http://\S+")
SUPERVISOR = "the web supervisor"

# In seconds. A server that exits before it has run for STABLE_AFTER doubles its delay.
FIRST_DELAY = 0.25
LONGEST_DELAY = 30.0
STABLE_AFTER = 10.0


@dataclasses.dataclass
class Server:
    name: str
    address: str = ""  # Empty until it first listens. A restart keeps it, because clients know it.
    process: Process | None = None
    listens: bool = False
    restarts: int = 0

    def alive(self) -> bool:
        return self.process is not None and self.process.alive()


@dataclasses.dataclass
class State:
    command: list[str] = dataclasses.field(default_factory=list)
    servers: list[Server] = dataclasses.field(default_factory=list)
    supervisor: Process | None = None

    def supervised(self) -> bool:
        return self.supervisor is not None and self.supervisor.alive()


def _stored(process: Process | None) -> list[int] | None:
    return [process.pid, process.started] if process else None


def _restored(stored: Any) -> Process | None:
    return Process(*stored) if stored else None


def _is_free(port: int) -> bool:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


class WebGroup:
    """The group as the cluster tool controls it. A cluster without web-group.json has an empty group."""

    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory
        self.state_file = directory / "web-group.json"
        self.log = directory / "supervisor.log"

    def load(self) -> State:
        try:
            state = json.loads(self.state_file.read_text())
        except FileNotFoundError:
            return State()
        except ValueError as error:
            raise Failure(f"{self.state_file} cannot be read ({error}): stop its web servers and remove the file") from error
        servers = [Server(entry["name"], entry["address"], _restored(entry["process"]), entry["listens"], entry["restarts"])
                   for entry in state["servers"]]
        return State(state["command"], servers, _restored(state["supervisor"]))

    def save(self, state: State) -> None:
        servers = [{**vars(server), "process": _stored(server.process)} for server in state.servers]
        part = self.state_file.with_suffix(".part")
        part.write_text(json.dumps({"command": state.command, "servers": servers, "supervisor": _stored(state.supervisor)}) + "\n")
        part.replace(self.state_file)

    def servers(self) -> list[Server]:
        return self.load().servers

    def log_of(self, name: str) -> pathlib.Path:
        return self.directory / f"{name}.log"

    def launch(self, command: list[str], count: int) -> list[str]:
        """Starts a group that is not running, on its previous or usual ports where those are free. Returns the addresses."""
        previous = [urlsplit(server.address).port for server in self.servers()]
        servers: list[Server] = []
        for index in range(count):
            port = (previous[index] if index < len(previous) else None) or USUAL_PORT + index
            address = f"http://127.0.0.1:{port}"
            usable = _is_free(port) and all(address != server.address for server in servers)
            servers.append(Server(f"web{index + 1}", address if usable else ""))
        self.save(State(command, servers))
        self._start_supervisor()
        try:
            self._wait_listening([server.name for server in servers], first_start=True)
        except Failure:
            self.stop(patience=0)
            raise
        return [server.address for server in self.servers()]

    def restart(self, target: str) -> None:
        """Replaces the supervisor too, which clears the delays of a crash loop. `target` is as for select()."""
        self._named(target)
        self._stop_supervisor()
        state = self.load()
        names = [] if target == "supervisor" else [server.name for server in self._named(target)]
        for server in state.servers:
            if server.name in names and server.process:
                server.process.end(patience=5)
        self._start_supervisor()
        self._wait_listening(names or [server.name for server in state.servers])

    def stop(self, patience: float) -> None:
        """Stops the supervisor first, so that it cannot start a server behind our back."""
        self._stop_supervisor()
        running = [server.process for server in self.servers() if server.process]
        for process in running:
            process.send(signal.SIGTERM)
        deadline = time.monotonic() + patience
        for process in running:
            process.end(max(0.0, deadline - time.monotonic()))

    def select(self, target: str) -> list[tuple[str, Process | None]]:
        """The names and processes that `supervisor`, `web` (all servers) or a name such as `web2` stands for."""
        servers = self._named(target)
        return [(SUPERVISOR, self.load().supervisor)] if target == "supervisor" else [(one.name, one.process) for one in servers]

    def logs(self, target: str) -> list[pathlib.Path]:
        servers = self._named(target)
        return [self.log] if target == "supervisor" else [self.log_of(server.name) for server in servers]

    def running(self) -> list[str]:
        state = self.load()
        return [SUPERVISOR] * state.supervised() + [server.name for server in state.servers if server.alive()]

    def status(self) -> list[str]:
        state = self.load()
        if not state.servers:
            return []
        lines = [f"{SUPERVISOR} is up, pid {state.supervisor.pid}" if state.supervisor and state.supervised()
                 else f"{SUPERVISOR} is down: start it with `{restart_command(self.directory, 'supervisor')}`"]
        for server in state.servers:
            if server.process and server.alive():
                word = "stopped" if server.process.stopped() else "up" if server.listens else "starting"
                condition = f"{word}, pid {server.process.pid}"
            else:
                condition = "down, waiting to restart" if state.supervised() else "down"
            lines.append(f"{server.name} is {condition}, at {server.address or 'no address yet'}"
                         + (f", restarts: {server.restarts}" if server.restarts else ""))
        return lines

    def _named(self, target: str) -> list[Server]:
        servers = self.servers()
        if not servers:
            start = command_for(self.directory, "shop --web 4", "shop WEB=4")
            raise Failure(f"this cluster has no group of web servers: start a cluster with `{start}`")
        named = [server for server in servers if target in ("supervisor", "web", server.name)]
        if not named:
            raise Failure(f"there is no {target}: the cluster has {', '.join(server.name for server in servers)}")
        return named

    def _start_supervisor(self) -> None:
        process = Process.start([sys.executable, "-B", str(pathlib.Path(__file__).resolve()), str(self.directory)], self.log)

        def registered() -> bool:
            if not process.alive():
                raise Failure(f"{SUPERVISOR} exited; see {self.log}")
            return _stored(self.load().supervisor) == _stored(process)
        try:
            wait_until(f"{SUPERVISOR} runs", registered, 15)
        except BaseException:
            process.end(patience=5)
            raise

    def _stop_supervisor(self) -> None:
        """Always with SIGTERM first, so that the supervisor records a server that it is just starting."""
        if supervisor := self.load().supervisor:
            supervisor.end(patience=5)

    def _wait_listening(self, names: list[str], first_start: bool = False) -> None:
        for name in names:
            def listens(name: str = name) -> bool:
                server = self._named(name)[0]
                if first_start and server.restarts >= 2:
                    raise Failure(f"{name} did not start; see {self.log_of(name)}")
                return server.listens and server.alive()
            wait_until(f"{name} listens; see {self.log_of(name)}", listens, 15)


class Keeper:
    """Keeps one server running, in the supervisor process."""

    def __init__(self, server: Server, command: list[str], log: pathlib.Path) -> None:
        self.server = server
        self.command = command
        self.log = log
        self.log_offset = 0
        self.started_at = time.monotonic()
        self.delay = FIRST_DELAY
        self.start_at: float | None = None if server.alive() else self.started_at

    def step(self, now: float) -> bool:
        """True if the server's record changed."""
        if self.start_at is not None:
            if now < self.start_at:
                return False
            self._start(now)
            return True
        if not self.server.alive():
            code = self.server.process.exit_code() if self.server.process else None
            self._back_off(now, "exited" if code is None else f"died of signal {-code}" if code < 0 else f"exited with code {code}")
            return True
        return not self.server.listens and self._read_address()

    def _start(self, now: float) -> None:
        server = self.server
        server.restarts += server.process is not None
        server.listens = False
        self.started_at, self.start_at = now, None
        try:
            self.log_offset = self.log.stat().st_size if self.log.exists() else 0
            process = Process.start([*self.command, "--listen", urlsplit(server.address).netloc or "127.0.0.1:0"], self.log)
        except OSError as error:  # A build may be replacing the program.
            self._back_off(now, f"cannot start ({error})")
            return
        server.process = process
        self._report(f"runs as process {process.pid}")

    def _back_off(self, now: float, reason: str) -> None:
        if now - self.started_at >= STABLE_AFTER:
            self.delay = FIRST_DELAY
        self._report(f"{reason}; restarting it in {self.delay:g} s")
        self.server.listens = False
        self.start_at = now + self.delay
        self.delay = min(2 * self.delay, LONGEST_DELAY)

    def _read_address(self) -> bool:
        try:
            with self.log.open("rb") as log:
                log.seek(self.log_offset)
                found = ADDRESS.findall(log.read().decode(errors="replace").rpartition("\n")[0])
        except OSError:
            return False
        if found:
            self.server.address, self.server.listens = self.server.address or found[0], True
        return bool(found)

    def _report(self, text: str) -> None:
        print(f"{time.strftime('%Y-%m-%d %H:%M:%S')} {self.server.name} {text}", flush=True)


def supervise(group: WebGroup) -> None:
    """Runs until SIGTERM, or until the cluster's directory is deleted."""
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    state = group.load()
    state.supervisor = Process(os.getpid(), stat_of(os.getpid())[1])
    group.save(state)
    keepers = [Keeper(server, state.command, group.log_of(server.name)) for server in state.servers]
    while not stopping.is_set():
        for keeper in keepers:
            if keeper.step(time.monotonic()) and group.state_file.exists():
                group.save(state)
        if not group.state_file.exists():  # Without the file, `down` could not find the servers.
            for server in state.servers:
                if server.process:
                    server.process.end(patience=5)
            return
        time.sleep(0.1)


if __name__ == "__main__":
    supervise(WebGroup(pathlib.Path(sys.argv[1])))
