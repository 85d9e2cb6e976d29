"""Chooses the cluster as the `gavel` command does, and finds the addresses of its nodes."""

import contextlib
import dataclasses
import ipaddress
import json
import os
import pathlib
import re
import socket
import sys
import time
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import msgpack  # type: ignore[import]

from .codec import BEACON, PROBE, UNEXPECTED_SHAPE, pack, printable
from .errors import InvalidSetting, Unavailable
from .keys import Key, state_folder

CHOOSE_AGAIN = "Choose again with `gavel cluster use`, or run `gavel cluster use --forget`"
_LOOPBACK, _LOOPBACK_BROADCAST, _MACHINE_GROUP = "127.0.0.1", "127.255.255.255", "239.255.74.20"


class _Beacon(NamedTuple):
    cluster: str
    cluster_id: int
    address: str
    fingerprint: str


def checked_address(node: str) -> str:
    address = node.strip().removeprefix("tcp://")
    if not re.fullmatch(r"(\w[\w.-]*|\[[0-9a-fA-F:.]+\]):\d{1,5}", address, re.ASCII) or not 0 < int(address.rpartition(":")[2]) < 65536:
        raise InvalidSetting(f"'{node}' is not a valid node. Use a host and a port, such as 192.168.1.21:7400")
    return address


def _may_have_listener(host: str, port: int) -> bool:
    try:
        return f" {int.from_bytes(socket.inet_aton(host), sys.byteorder):08X}:{port:04X} " in pathlib.Path("/proc/net/udp").read_text()
    except OSError:
        return True


def _beacons(cluster: str, host: str, port: int) -> Iterator[_Beacon]:
    """Yields the beacons of members for a short time. It probes only on loopback, so no packet leaves this machine."""
    on_loopback = host in (_LOOPBACK_BROADCAST, _MACHINE_GROUP)
    if on_loopback and not _may_have_listener(host, port):
        return
    with contextlib.suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        udp.bind((host if on_loopback else "", port))
        if host and ipaddress.ip_address(host).is_multicast:
            interface = socket.inet_aton(_LOOPBACK if on_loopback else "0.0.0.0")
            udp.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(host) + interface)
            udp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, interface)
        if on_loopback:
            udp.sendto(pack([1, cluster, 0, 0, 0, PROBE, []]), (host, port))
        deadline = time.monotonic() + (1 if on_loopback else 3)
        while (left := deadline - time.monotonic()) > 0:
            udp.settimeout(left)
            try:
                _, name, _, _, _, kind, fields = msgpack.unpackb(udp.recv(1024))
                if kind != BEACON or not fields[6]:
                    continue
                _, cluster_id, _, *signed = msgpack.unpackb(fields[8])
                fingerprint = signed[0][0][0] if signed and signed[0] else b""
                beacon = _Beacon(printable(name), cluster_id, checked_address(printable(fields[5])), printable(fingerprint))
            except (*UNEXPECTED_SHAPE, InvalidSetting):
                continue  # Another program uses this port too.
            yield beacon


def _checkout_cluster() -> tuple[str, int] | None:
    """The name and the beacon port of the cluster of `make up`. Another user's file must not decide where passwords go."""
    with contextlib.suppress(OSError, ValueError, KeyError, StopIteration):
        folder = pathlib.Path.cwd()
        root = next(one for one in (folder, *folder.parents) if (one / "tools/cluster/cluster").exists())
        file = root / "build/cluster/cluster.json"
        if file.stat().st_uid == os.geteuid():
            state = json.loads(file.read_bytes())
            return state["cluster"], state["beacon_port"]
    return None


@dataclasses.dataclass
class Cluster:
    name: str
    addresses: list[str]  # The next one to try is first.
    key: Key | None
    beacon_port: int
    beacon_host: str | None = None  # Where to find new addresses. An empty text means all networks.
    id: int = 0
    is_saved: bool = False
    search: tuple[bool, tuple[str, int] | None] | None = None  # What locate() passes to find_on_this_machine()

    @property
    def credentials_name(self) -> str:
        return f"{self.name}@{self.id:x}" if self.is_saved else self.name

    @staticmethod
    def choose(name: str | None, nodes: Sequence[str], key_file: str | os.PathLike[str] | None) -> "Cluster":
        """Returns the first of these: the cluster that the arguments or variables name, the saved one, and one on this machine."""
        name = name or os.environ.get("GAVEL_CLUSTER")
        nodes = nodes or [node for node in os.environ.get("GAVEL_NODE", "").split(",") if node]
        key_file = key_file or os.environ.get("GAVEL_KEY")
        port = os.environ.get("GAVEL_BEACON_PORT", "")
        if port and not (port.isdecimal() and 0 < int(port) < 65536):
            raise InvalidSetting(f"GAVEL_BEACON_PORT is '{port}', but must be a port, such as 7420")
        cluster = Cluster(name or "gavel", list(map(checked_address, nodes)), Key.read(key_file) if key_file else None, int(port or 7420))
        saved = state_folder() / "saved-cluster"
        if not (name or nodes or port) and os.path.exists(saved):
            cluster.load(saved)
        elif not nodes:
            cluster.search = not name, None if name or port or key_file else _checkout_cluster()
        return cluster

    def locate(self) -> None:
        """Completes the choice. This is separate, because a search blocks for seconds."""
        if self.search:
            self.find_on_this_machine(*self.search)
        self.key = self.key or Key.saved(f"cluster-{self.credentials_name}.pub")

    def load(self, file: pathlib.Path) -> None:
        try:
            name, self.id, nodes, key_file, interface, host, self.beacon_port, *_ = msgpack.unpackb(file.read_bytes())
            self.name, self.addresses, self.is_saved = name.decode(), [checked_address(node.decode()) for node in nodes], True
            self.beacon_host = host.decode() or (_LOOPBACK_BROADCAST if interface.startswith(b"127.") else "")
            self.key = self.key or (Key.read(os.fsdecode(key_file)) if key_file else None)
        except (OSError, ValueError, TypeError, AttributeError, InvalidSetting) as error:
            raise InvalidSetting(f"cannot use the saved cluster in {file} ({error}). {CHOOSE_AGAIN}") from error

    def find_on_this_machine(self, any_name: bool, checkout: tuple[str, int] | None) -> None:
        places = [(self.name, _LOOPBACK_BROADCAST, self.beacon_port), (self.name, _MACHINE_GROUP, self.beacon_port)]
        if checkout:
            places.insert(1, (checkout[0], _LOOPBACK_BROADCAST, checkout[1]))
        for name, host, port in places * 3:
            found = {}
            for beacon in _beacons(name, host, port):
                found[beacon.cluster] = beacon
                if name in found:
                    break
            if any_name and host == _MACHINE_GROUP and len(found) == 1:
                name, = found
            if name in found:
                self.name, self.addresses, self.beacon_host, self.beacon_port = name, [found[name].address], host, port
                self.key = self.key or Key.of_join_code(found[name].fingerprint)
                return
        raise Unavailable(f"found no node of cluster '{self.name}' on this machine (UDP port {self.beacon_port}). "
                          "Start one with `make up` or `make node`, choose a cluster with `gavel cluster use`, or name a node as HOST:PORT")

    def discover(self) -> None:
        """Adds a node that has a new address."""
        if self.beacon_host is not None:
            for beacon in _beacons(self.name, self.beacon_host, self.beacon_port):
                if beacon.cluster == self.name and self.id in (0, beacon.cluster_id):
                    self.prefer([beacon.address])
                    return

    def prefer(self, addresses: list[str]) -> None:
        self.addresses = list(dict.fromkeys(addresses + self.addresses))
