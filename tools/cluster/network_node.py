"""The node of `make node`. Its data and settings are in .node/, because `make clean` deletes build/."""

import json
import os
import pathlib
import shlex
import subprocess
import sys
from typing import Any

import network_interfaces
from local_cluster import ROOT, LocalCluster, programs_directory
from processes import Failure, plain_environment, stat_of

PORT = 7400
MACHINE_BEACON_GROUP = "239.255.74.20"  # See common/bus/machine_beacons.hpp.
DIRECTORY = ROOT / ".node"
DATA = DIRECTORY / "data"
SETTINGS = DIRECTORY / "settings.json"
DEFAULTS = {"interface": "", "cluster": "gavel", "key": "", "join": ""}


def remembered() -> dict[str, str]:
    """An unreadable file is an error, because the defaults would start the node without its key."""
    if not SETTINGS.exists():
        return dict(DEFAULTS)
    try:
        stored = json.loads(SETTINGS.read_bytes())
        return {name: os.fspath(stored[name]) for name in DEFAULTS}
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise Failure(f"cannot read {SETTINGS} ({error}). Remove it, and run `make node` with all its settings again") from error


def remember(settings: dict[str, str]) -> None:
    DIRECTORY.mkdir(mode=0o700, exist_ok=True)
    partial = SETTINGS.with_suffix(".part")
    with partial.open("w") as file:
        print(json.dumps(settings, indent=1), file=file, flush=True)
        os.fsync(file)
    partial.replace(SETTINGS)


def card() -> dict[str, Any]:
    """Returns what the node wrote about its latest run."""
    try:
        return dict(json.loads((DATA / "node.json").read_bytes()))
    except (OSError, ValueError, TypeError):
        return {}


def is_running() -> bool:
    try:
        return os.fsencode(DATA) in pathlib.Path(f"/proc/{card()['pid']}/cmdline").read_bytes().split(b"\0")
    except (OSError, KeyError):
        return False


def check_not_suspended() -> None:
    if is_running() and (stat_of(card()["pid"]) or ("",))[0] == "T":
        raise Failure("your node is suspended, as after Ctrl-Z. Run `fg` in the terminal of `make node`")


def start_time() -> int | None:
    """Returns when the running node started, in clock ticks since boot."""
    stat = stat_of(card()["pid"]) if is_running() else None
    return stat[1] if stat else None


def local_cluster_runs() -> bool:
    try:
        local = LocalCluster.load(ROOT / "build/cluster")
    except Failure:
        return False  # Clients also ignore a state file that they cannot read.
    return bool(local and local.live())


def cluster_id() -> str | None:
    """Returns None until the node has joined or created a cluster."""
    try:
        return (DATA / "cluster").read_text(errors="replace").splitlines()[1]
    except (OSError, IndexError):
        return None


def client_options() -> list[str]:
    """Returns the options that point a client at the running node, even after its address changes."""
    running, key = card(), remembered()["key"]
    return ["--cluster", running["cluster"], "--node", running["endpoints"]["client"].removeprefix("tcp://"),
            "--beacon-address", MACHINE_BEACON_GROUP, *(["--key", key] if key else [])]


def describe_start(settings: dict[str, str], interface: network_interfaces.Interface, bootstraps: bool) -> str:
    name = settings["cluster"]
    lines = [f"Starting a node at {interface.address}:{PORT} on {interface.name}, with its data in {os.path.relpath(DATA)}. "
             "Ctrl-C stops it."]
    if bootstraps:
        lines.append(f"It creates the cluster '{name}'. If that exists, omit FIRST=1 to join it, or choose another name with CLUSTER=.")
    elif cluster_id():
        lines += [f"It is already a member of the cluster '{name}' (ID {cluster_id()}), so it creates and joins no other.",
                  "If it had partners, it waits for them until a quorum of that cluster runs.",
                  f"To start over, press Ctrl-C, delete its data and settings with `rm -r {os.path.relpath(DIRECTORY)}`, "
                  "and run this command again.",
                  f"Only if a log recommends --leave-cluster with this ID, run: make node ARGS=--leave-cluster={cluster_id()}"]
    else:
        lines.append(f"It joins the first cluster named '{name}' that it finds. To create one, run `make node FIRST=1` on one machine.")
    if not interface.broadcasts:
        lines.append(f"{interface.name} has no broadcasts, so a new node needs JOIN=HOST:{PORT}.")
    if not settings["key"]:
        lines.append("The traffic is open: without KEY=FILE, anyone on this network can read it, bid as any user and join.")
    if local_cluster_runs():
        lines.append("Warning: the sample cluster in build/cluster is running. Unless you have saved a choice, "
                     "plain `gavel` commands go there, and not to this node. Stop it with `make down`.")
    return "\n".join(lines)


def stop_with_terminal() -> None:
    """The node ignores SIGHUP, so a shell passes it on as SIGTERM, except under nohup. The pipe closes when the node exits."""
    reader, writer = os.pipe()
    os.set_inheritable(writer, True)
    subprocess.Popen(["sh", "-c", "trap 'kill $PPID' HUP; read -r line"], stdin=reader,
                     stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def run(first: bool, changes: dict[str, str], arguments: str) -> None:
    """Replaces this process with the node. An empty value in `changes` restores that setting's default."""
    check_not_suspended()
    if is_running():
        raise Failure(f"this checkout's node is already running. Stop it with Ctrl-C, or with: kill {card()['pid']}")
    settings = remembered() | {name: value or DEFAULTS[name] for name, value in changes.items()}
    if (former := card().get("cluster")) not in (None, settings["cluster"]):
        if cluster_id() is None:
            raise Failure(f"this node was started with CLUSTER={former}, but never joined a cluster, so it has no data to lose. "
                          f"Run `rm -r {os.path.relpath(DATA)}`, and try again")
        raise Failure(f"this node's data belongs to the cluster '{former}'. Run `make node CLUSTER={former}`, "
                      f"or delete {os.path.relpath(DATA)} to start a new node")
    interface = network_interfaces.choose(settings["interface"])
    settings["interface"] = interface.name
    if settings["key"]:
        settings["key"] = os.path.abspath(os.path.expanduser(settings["key"]))
    try:
        extra = shlex.split(arguments)
    except ValueError as error:
        raise Failure(f"invalid ARGS: {error}") from error
    command = [str(programs_directory() / "gavel-node"), "--data-dir", str(DATA), "--listen", f"{interface.name}:{PORT}",
               *(f"--{name}={settings[name]}" for name in ("cluster", "key", "join") if settings[name]), *extra]
    # A mistyped setting must not replace one that works.
    check = subprocess.run([*command, "--check-config"], env=plain_environment(), capture_output=True, text=True, check=False)
    if check.returncode != 0:
        raise Failure(check.stderr.strip())
    remember(settings)
    bootstraps = first and cluster_id() is None
    print(describe_start(settings, interface, bootstraps), file=sys.stderr, flush=True)
    stop_with_terminal()
    os.execve(command[0], command + ["--bootstrap"] * bootstraps, plain_environment())
