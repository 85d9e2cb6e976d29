"""Runs the services of a Compose file without a container engine. Needs root, Buildah and docker-compose.

Each container has a fresh copy of the image, and its own process, mount and network namespaces. Their network has no route out.
The image and the Compose file supply the user, command, environment, volumes, sysctls, health check and time to stop.
Published ports, restart policies and log drivers are not simulated.
"""

import contextlib
import itertools
import json
import os
import pathlib
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Sequence
from typing import TypeVar

import yaml  # type: ignore[import]

T = TypeVar("T")
PATIENCE = 120


def output(*command: str | pathlib.Path, typed: str = "") -> str:
    done = subprocess.run(command, input=typed, capture_output=True, text=True, timeout=PATIENCE)
    if done.returncode != 0:
        raise AssertionError(f"{' '.join(map(str, command))} exited with code {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout.strip()


def eventually(claim: str, check: Callable[[], T | None]) -> T:
    """Repeats the check until it returns a true value without a failed assertion."""
    deadline = time.monotonic() + PATIENCE
    error = None
    while time.monotonic() < deadline:
        try:
            if result := check():
                return result
        except AssertionError as failure:
            error = failure
        time.sleep(0.5)
    raise AssertionError(f"timed out waiting until {claim}") from error


class Project(contextlib.ExitStack):
    def __init__(self, file: pathlib.Path, *variables: str) -> None:
        super().__init__()
        config = output("env", *variables, "docker-compose", "--file", file, "--profile", "clients", "config")
        self.services = yaml.safe_load(config)["services"]
        self.folder = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.hosts = itertools.count(2)
        self.network = f"gavel-image-{os.getpid()}"
        output("ip", "netns", "add", self.network)
        self.callback(output, "ip", "netns", "delete", self.network)
        output("ip", "-n", self.network, "-batch", "-", typed="link add switch address 02:00:00:00:00:01 up type bridge\n"
                                                              "address add 10.0.0.1/24 dev switch\n")

    def volume(self, name: str) -> pathlib.Path:
        return self.folder / f"volume-{name}"

    def curl(self, *arguments: str | pathlib.Path) -> str:
        """Sends a request from outside the containers."""
        return output("ip", "netns", "exec", self.network, "curl", "-sS", "--fail-with-body", "--noproxy", "*", *arguments)

    def up(self, service: str) -> "Container":
        container = Container(self, service)
        container.start()
        return container

    def run(self, service: str, *command: str) -> str:
        with Container(self, service, command) as container:
            return output(*container.command)


class Container(contextlib.ExitStack):
    """A new container, with an address that no earlier one had. `command` runs it, and close() removes it."""

    def __init__(self, project: Project, service: str, command: Sequence[str] = ()) -> None:
        super().__init__()
        project.push(self)
        self.service = project.services[service]
        host = next(project.hosts)
        self.name = f"{project.network}-{host}"
        self.address = f"10.0.0.{host}"
        self.log = project.folder / f"{host}-{service}.log"
        output("buildah", "from", "--pull-never", "--name", self.name, self.service["image"])
        self.callback(output, "buildah", "rm", self.name)
        self.image = json.loads(output("buildah", "inspect", self.name))["Docker"]["config"]
        root = output("buildah", "mount", self.name)
        self.connect(project.network, f"port{host}")

        user, group = self.image["User"].split(":")
        variables = [f"{name}={value}" for name, value in self.service.get("environment", {}).items()]
        self.as_user = ["setpriv", "--reuid", user, "--regid", group, "--clear-groups", "--no-new-privs", "--bounding-set", "-all",
                        "env", "-i", "-C", self.image["WorkingDir"], "TERM=xterm", *self.image["Env"], *variables]
        self.command = ["/usr/bin/nsenter", f"--net=/run/netns/{self.name}", "unshare", "--mount", "--pid", "--fork",
                        "sh", "-ec", f'{self.mounts(project, root)}; exec chroot {root} "$@"', "sh", *self.as_user,
                        *self.service.get("entrypoint", self.image["Entrypoint"]),
                        *(command or self.service.get("command", self.image["Cmd"]))]

    def connect(self, network: str, port: str) -> None:
        output("ip", "netns", "add", self.name)
        self.callback(output, "ip", "netns", "delete", self.name)
        self.callback(self.kill)
        output("ip", "-n", network, "link", "add", port, "up", "master", "switch", "type", "veth", "peer", "eth0", "netns", self.name)
        output("ip", "-n", self.name, "-batch", "-",
               typed=f"address add {self.address}/24 brd + dev eth0\nlink set eth0 up\nlink set lo up\n")
        for name, value in self.service.get("sysctls", {}).items():
            output("ip", "netns", "exec", self.name, "tee", "/proc/sys/" + name.replace(".", "/"), typed=str(value))

    def mounts(self, project: Project, root: str) -> str:
        commands = [f"mount -t proc proc {root}/proc", f"mount --rbind /dev {root}/dev"]
        for volume in self.service.get("volumes", []):
            # Compose 1 prints a string, and later versions print a mapping.
            name, target = volume.split(":")[:2] if isinstance(volume, str) else (volume["source"], volume["target"])
            if not project.volume(name).exists():  # An engine also copies a new volume's owner from the image.
                output("cp", "-a", root + target, project.volume(name))
            commands.append(f"mount --bind {project.volume(name)} {root}{target}")
        return "; ".join(commands)

    def start(self) -> None:
        with self.log.open("w") as log:
            self.process = subprocess.Popen(self.command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.callback(self.process.wait)
        self.callback(self.kill)
        children = pathlib.Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children")
        self.init = int(eventually("the container starts", children.read_text))
        eventually("its init runs", lambda: pathlib.Path(f"/proc/{self.init}/comm").read_text() == "tini\n")

    def pids(self) -> list[int]:
        return [int(pid) for pid in output("ip", "netns", "pids", self.name).split()]

    def kill(self) -> None:
        for pid in self.pids():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)

    def execute(self, *command: str, typed: str = "") -> str:
        return output("nsenter", f"--target={self.init}", "--net", "--mount", "--pid", "--root", *self.as_user, *command, typed=typed)

    def check_health(self) -> bool:
        self.execute(*self.service.get("healthcheck", {}).get("test", self.image["Healthcheck"]["Test"])[1:])
        return True

    def wait_until_healthy(self) -> None:
        try:
            eventually("the container is healthy", self.check_health)
        except AssertionError as error:
            raise AssertionError(f"{error}. Its log:\n{self.log.read_text()}") from error

    def down(self) -> int:
        """Stops and removes the container, and returns its exit code."""
        minutes, _, seconds = self.service.get("stop_grace_period", "10s").rstrip("s").rpartition("m")
        os.kill(self.init, signal.SIGTERM)
        code = self.process.wait(60 * int(minutes or 0) + int(seconds or 0))
        self.close()
        return code
