"""The join code of `make node`. Only `gavel cluster keygen` knows its format, and how the key derives from it."""

import contextlib
import json
import os
import pathlib
import re
import select
import socket
import struct
import subprocess
import sys
import tempfile
import time
from typing import NamedTuple

import zmtp
from local_cluster import programs_directory
from processes import Failure, plain_environment

BEACON, PROBE, KEY_SHOWN = 50, 51, 54
BEACON_PORT = 7420
CLUSTER_NAME = rb"[\w.-]+"
LISTEN_SECONDS = 2.5  # Each node sends a beacon every second.


class JoinCode(NamedTuple):
    text: str
    fingerprint: str
    key_file: str  # The contents of the cluster key's file


def keygen(option: str, line: str) -> JoinCode:
    """This also saves the operator key for the user's clients."""
    with tempfile.TemporaryDirectory(prefix="gavel-key-") as folder:
        file = pathlib.Path(folder, "cluster.key")
        done = subprocess.run([programs_directory() / "gavel", "-o", "json", "cluster", "keygen", file, option], input=line,
                              capture_output=True, text=True, env=plain_environment(), check=False)
        if done.returncode != 0:
            raise Failure(done.stderr.partition("\n")[0].removeprefix("gavel: "))
        row = json.loads(done.stdout)[0]
        return JoinCode(row["join_code"], row["fingerprint"], file.read_text())


def create() -> JoinCode:
    return keygen("--new-join-code", "")


def parse(text: str) -> JoinCode:
    return keygen("--join-code", text)


def clusters_by_key(wanted: str, cluster: str, join: str) -> dict[str, str]:
    """Returns the names of the reachable clusters by their keys' fingerprints, as soon as it has found `wanted`."""
    found = {}
    for node in filter(None, join.split(",")):
        with contextlib.suppress(OSError, ValueError, LookupError, struct.error), zmtp.Peer(node, timeout=1) as peer:
            name = cluster.encode()
            for _ in range(2):  # A node of another cluster refuses the first probe, and its refusal has the right name.
                peer.send(zmtp.sealed(PROBE, [], name))
                _, name, _, _, _, kind, fields = zmtp.unpack(peer.receive()[-1])
            if kind == KEY_SHOWN and re.fullmatch(CLUSTER_NAME, name):
                found[re.findall(r"(?m)^fingerprint (\S+)", fields[0].decode())[0]] = name.decode()
    with contextlib.suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        udp.bind(("", BEACON_PORT))
        deadline = time.monotonic() + LISTEN_SECONDS
        while wanted not in found and (left := deadline - time.monotonic()) > 0 and select.select([udp], [], [], left)[0]:
            with contextlib.suppress(ValueError, TypeError, LookupError, AttributeError, RecursionError, struct.error):
                _, name, _, _, _, kind, fields = zmtp.unpack(udp.recv(1024))
                if kind == BEACON and fields[6] and re.fullmatch(CLUSTER_NAME, name):
                    found.update({key.decode(): name.decode() for key, _ in zmtp.unpack(fields[8])[3]})
    return found


def check_against_network(code: JoinCode, cluster: str, join: str) -> None:
    """Passes if no cluster of that name has a key, because the first node may be restarting."""
    found = clusters_by_key(code.fingerprint, cluster, join)
    name = found.get(code.fingerprint)
    if name and name != cluster:
        command = f"make node CLUSTER={name}" + (f" JOIN={join}" if join else "")
        raise Failure(f"that join code belongs to the cluster '{name}', and not to '{cluster}'. To join it, run `{command}`")
    if not name and cluster in found.values():
        raise Failure(f"that join code is valid, but the cluster '{cluster}' on this network has another one. "
                      "Check that your first node is running, and use the code that it printed last")


def ask(cluster: str, join: str) -> JoinCode:
    """Prompts at a terminal until the code fits. Otherwise it reads one line of standard input."""
    at_terminal = os.isatty(0)
    while True:
        if at_terminal:
            print("Join code: ", end="", file=sys.stderr, flush=True)
        line = sys.stdin.buffer.readline(4096).decode("ascii", "ignore") if sys.stdin else ""
        if not line.strip():
            raise Failure("no join code was given. Run `make node FIRST=1` on one machine, which prints the code. "
                          "Then run `make node` here, and type the code or pass it on standard input")
        try:
            code = parse(line)
            check_against_network(code, cluster, join)
            return code
        except Failure as problem:
            if not at_terminal:
                raise
            print(f"cluster: {problem}. Try again, or press Enter to cancel.", file=sys.stderr)
