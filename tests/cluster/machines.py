"""Machines of a test's own: network namespaces on one bridge, each with an address, a hosts file and a node if it likes."""

import os
import pathlib
import shutil
import subprocess

from client import Client
from local_cluster import programs_directory
from patient_cluster import PATIENCE
from ports import own_ports
from processes import Process, wait_until

SUBNET = "10.213.78"
CLIENT = 100


def ip(*arguments: str) -> None:
    subprocess.run(["ip", *arguments], check=True, capture_output=True, text=True)


def may_make_namespaces() -> bool:
    """Whether this process may; tried, because being root in a container need not be enough."""
    name = f"gavel{os.getpid()}"
    try:
        ip("netns", "add", name)
        ip("-n", name, "link", "add", "br0", "type", "bridge")
        ip("netns", "del", name)
        return True
    except (OSError, subprocess.CalledProcessError):
        subprocess.run(["ip", "netns", "del", name], check=False, capture_output=True)
        return False


class Machines:
    """Numbered from 1, and one for clients. Their nodes are started one by one, with the options that the test gives them."""

    def __init__(self, directory: pathlib.Path, count: int, broadcast: bool = True) -> None:
        self.directory = directory
        self.broadcast = broadcast
        self.programs = programs_directory()
        self.beacon_port = own_ports()
        self.cluster = f"machines-{os.getpid()}"
        self.nodes: dict[int, Process] = {}
        self.made: list[str] = []
        hub = self._make("hub")
        for switch in ("left", "right"):
            ip("-n", hub, "link", "add", switch, "type", "bridge", "forward_delay", "0")
            ip("-n", hub, "link", "set", switch, "up")
        for number in (*range(1, count + 1), CLIENT):
            own, port = self._make(number), f"port{number}"
            ip("-n", own, "link", "add", "eth0", "type", "veth", "peer", "name", port, "netns", hub)
            self.give_address(number)
            for device in ("lo", "eth0"):
                ip("-n", own, "link", "set", device, "up")
            ip("-n", hub, "link", "set", port, "master", "left", "up")

    def _make(self, name: object) -> str:
        full = self.namespace(name)
        ip("netns", "add", full)
        self.made.append(full)
        return full

    def namespace(self, name: object) -> str:
        return f"gavel{os.getpid()}m-{name}"

    def remove(self) -> None:
        for node in self.nodes.values():
            node.kill()
        for name in self.made:
            subprocess.run(["ip", "netns", "del", name], check=False, capture_output=True)
            shutil.rmtree(pathlib.Path("/etc/netns") / name, ignore_errors=True)

    # -- their network

    @staticmethod
    def address(number: int) -> str:
        return f"{SUBNET}.{number}"

    def move(self, switch: str, *numbers: int) -> None:
        """All machines begin on the switch "left". They cannot reach those on "right"."""
        for number in numbers:
            ip("-n", self.namespace("hub"), "link", "set", f"port{number}", "master", switch)

    def give_address(self, number: int, address: str = "") -> None:
        broadcast = ["broadcast", f"{SUBNET}.255"] if self.broadcast else []
        ip("-n", self.namespace(number), "addr", "add", f"{address or self.address(number)}/24", *broadcast, "dev", "eth0")

    def take_address(self, number: int) -> None:
        ip("-n", self.namespace(number), "addr", "flush", "dev", "eth0")

    def name_hosts(self, number: int, **names: str) -> None:
        """What names mean on that machine, also to a program that runs there already."""
        self.write_hosts(number, "".join(f"{to} {name}.example\n" for name, to in names.items()))

    def write_hosts(self, number: int, lines: str) -> None:
        place = pathlib.Path("/etc/netns") / self.namespace(number)
        place.mkdir(parents=True, exist_ok=True)
        for name, text in (("nsswitch.conf", "hosts: files\n"), ("hosts", "127.0.0.1 localhost\n" + lines)):
            # The file is mounted, so it cannot be replaced. A program that is starting must never find it empty.
            (place / name).touch()
            with (place / name).open("r+") as file:
                file.write(text)
                file.truncate()

    def filter(self, number: int, *rules: str) -> None:
        """nftables rules for what comes in at that machine; without any, all of its rules are gone."""
        self.set_rules(number, "add table inet test", "add chain inet test incoming { type filter hook input priority 0; }",
                       *(f"add rule inet test incoming {rule}" for rule in rules))

    def set_rules(self, number: int, *commands: str) -> None:
        text = "\n".join(("flush ruleset", *commands, ""))
        subprocess.run(["ip", "netns", "exec", self.namespace(number), "nft", "-f", "-"], input=text, text=True, check=True)

    # -- their nodes

    def log(self, number: int) -> str:
        path = self.directory / f"n{number}.log"
        return path.read_text(errors="replace") if path.exists() else ""

    def start(self, number: int, *options: object, prefix: tuple[str, ...] = ()) -> Process:
        command = ["ip", "netns", "exec", self.namespace(number), *prefix, self.programs / "gavel-node", "--data-dir",
                   self.directory / f"n{number}", "--name", f"n{number}", "--cluster", self.cluster,
                   "--beacon-port", self.beacon_port, "--allow-plaintext", *options]
        self.nodes[number] = Process.start([str(word) for word in command], self.directory / f"n{number}.log", tied=True)
        return self.nodes[number]

    def wait_for_log(self, number: int, words: str, timeout: float = PATIENCE, times: int = 1) -> str:
        """The line with those words, the last of so many."""
        def said() -> str:
            lines = [line for line in self.log(number).splitlines() if words in line]
            said.problem = self.log(number)[-2000:]
            return lines[times - 1] if len(lines) >= times else ""
        return wait_until(f"n{number} says '{words}'", said, timeout)

    def client(self, *addresses: str, machine: int = CLIENT) -> Client:
        return Client(self.programs / "gavel", self.cluster, list(addresses), self.beacon_port,
                      ["ip", "netns", "exec", self.namespace(machine)])

    def wait_for_members(self, address: str, *numbers: int, machine: int = CLIENT) -> None:
        """Until these are the voters of the cluster, as the node at that address hears it."""
        self.client(address, machine=machine).wait_for_voters("directory", [f"n{number}" for number in numbers])
