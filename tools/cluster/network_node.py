"""The node of `make node`. Its data and settings are in .node/, because `make clean` deletes build/."""

import contextlib
import json
import os
import pathlib
import shlex
import subprocess
import sys
import tempfile
from typing import Any

import join_code
import network_interfaces
import procfs
import saved_choice
from local_cluster import ROOT, LocalCluster, programs_directory
from processes import Failure, plain_environment, stat_of, stop_with_terminal

PORT = 7400
MACHINE_BEACON_GROUP = "239.255.74.20"  # See common/bus/machine_beacons.hpp.
DIRECTORY = ROOT / ".node"
DATA = DIRECTORY / "data"
SETTINGS = DIRECTORY / "settings.json"
CODE = DIRECTORY / "join-code"
CODE_KEY = DIRECTORY / "cluster.key"  # Each start derives it from the code.
DEFAULTS = {"interface": "", "cluster": "gavel", "key": "", "join": "", "name": ""}


def remembered() -> dict[str, str]:
    """An unreadable file is an error, because the defaults would start the node without its key."""
    if not SETTINGS.exists():
        return dict(DEFAULTS)
    try:
        stored = {"name": ""} | json.loads(SETTINGS.read_bytes())  # Version 2.0.0 stored no name.
        return {name: os.fspath(stored[name]) for name in DEFAULTS}
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise Failure(f"cannot read {SETTINGS} ({error}). Remove it, and run `make node` with all its settings again") from error


def write_private(target: pathlib.Path, text: str) -> None:
    DIRECTORY.mkdir(mode=0o700, exist_ok=True)
    partial = target.with_suffix(".part")
    with open(partial, "w", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
        print(text, file=file, flush=True)
        os.fsync(file)
    partial.replace(target)


def key_file(settings: dict[str, str]) -> str:
    return settings["key"] or (str(CODE_KEY) if CODE.exists() else "")


def saved_code() -> join_code.JoinCode:
    try:
        return join_code.parse(CODE.read_text(errors="replace"))
    except (OSError, Failure) as error:
        raise Failure(f"cannot use the join code in {os.path.relpath(CODE)}: {error}. "
                      "To type it again, remove that file and run `make node`") from error


def obtain_code(first: bool, settings: dict[str, str]) -> join_code.JoinCode:
    """A member keeps its code. A new cluster gets a new one, so that it shares no key with a cluster that the user tried to join."""
    is_member = cluster_id() is not None
    if is_member and CODE.exists():
        return saved_code()
    if is_member and remembered()["key"] and first:
        raise Failure(f"this node's cluster has the key {remembered()['key']}, and a new join code would lock the node out. "
                      f"Omit KEY=, or start over with `rm -r {os.path.relpath(DIRECTORY)}`")
    if first:
        return join_code.create()
    if CODE.exists():
        try:
            code = saved_code()
            join_code.check_against_network(code, settings["cluster"], settings["join"])
            return code
        except Failure as problem:
            print(f"The join code that you typed last time does not fit: {problem}.", file=sys.stderr)
    if is_member:
        print("This node has no join code yet. It keeps its data, and rejoins its partners once they all have the same code.\n"
              "If none of them has printed one, press Enter and run `make node FIRST=1` on one machine.", file=sys.stderr)
    elif os.isatty(0):
        print("Type the code that `make node FIRST=1` printed on the first machine.", file=sys.stderr)
    return join_code.ask(settings["cluster"], settings["join"])


def check_saved_choice(code: join_code.JoinCode) -> None:
    """A new node knows only its cluster's key. The file that a client saves for a join code has the fingerprint in its name."""
    with contextlib.suppress(Failure):  # An unreadable choice must not stop the node.
        if (choice := saved_choice.load()) and code.fingerprint not in (choice["key"] or ""):
            saved_choice.offer_to_forget(choice)


def card() -> dict[str, Any]:
    """Returns what the node wrote about its latest run."""
    try:
        return dict(json.loads((DATA / "node.json").read_bytes()))
    except (OSError, ValueError, TypeError):
        return {}


def is_running() -> bool:
    try:
        return str(DATA) in procfs.read(card()["pid"], "cmdline").split("\0")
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
    running, key = card(), key_file(remembered())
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
                  "and run this command again."]
        if settings["key"] or not CODE.exists():  # A node never meets a cluster with another join code.
            lines.append(f"Only if a log recommends --leave-cluster with this ID, run: make node ARGS=--leave-cluster={cluster_id()}")
    elif CODE.exists() and not settings["key"]:
        lines.append(f"It joins the cluster '{name}' that has its join code.")
    else:
        lines.append(f"It joins the first cluster named '{name}' that it finds. To create one, run `make node FIRST=1` on one machine.")
    if not interface.broadcasts:
        lines.append(f"{interface.name} has no broadcasts, so a new node needs JOIN=HOST:{PORT}.")
    if local_cluster_runs():
        lines.append("Warning: the sample cluster in build/cluster is running. Unless you have saved a choice, "
                     "plain `gavel` commands go there, and not to this node. Stop it with `make down`.")
    return "\n".join(lines)


def describe_code(code: join_code.JoinCode, first: bool) -> str:
    where = f"To see it again, run: cat {os.path.relpath(CODE)}"
    if not first:
        return f"The join code is saved. {where}"
    shown = f"\033[1m{code.text}\033[0m" if sys.stderr.isatty() and not os.environ.get("NO_COLOR") else code.text
    return (f"\n    Join code: {shown}\n\n"
            "The others type it into `make node` or `gavel cluster use`. It makes them operators, so give it only to your team.\n"
            f"{where}\n")


def check_settings(command: list[str], key: str) -> None:
    """A mistyped setting must not replace one that works, nor show only after the prompt. Until then, any key will do."""
    with tempfile.TemporaryDirectory(prefix="gavel-key-") as folder:
        if not key:
            key = f"{folder}/any.key"
            subprocess.run([programs_directory() / "gavel", "cluster", "keygen", key], env=plain_environment(), capture_output=True,
                           check=False)
        check = subprocess.run([*command, f"--key={key}", "--check-config"], env=plain_environment(), capture_output=True, text=True,
                               check=False)
    if check.returncode != 0:
        raise Failure(check.stderr.strip())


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
    given = {word.partition("=")[0] for word in extra}
    if "--key" in given:
        raise Failure("name the key with KEY=FILE instead of ARGS, so that `make bid` and the next start use it too")
    if both := [name for name, value in changes.items() if value and f"--{name}" in given]:
        raise Failure(f"{both[0].upper()}= and ARGS set the same option. Remove --{both[0]} from ARGS")
    bootstraps = first and cluster_id() is None
    # The lesson lets a bidder use any name, so the cluster requires no accounts.
    creation = ["--bootstrap", *([] if given & {"--require-accounts", "--restore"} else ["--allow-any-name"])]
    command = [str(programs_directory() / "gavel-node"), "--data-dir", str(DATA), "--listen", f"{interface.name}:{PORT}",
               *(f"--{name}={settings[name]}" for name in ("cluster", "join", "name") if settings[name] and f"--{name}" not in given),
               *creation * bootstraps, *extra]
    uses_code = not settings["key"] and (CODE.exists() or "--allow-plaintext" not in given)
    check_settings(command, settings["key"])
    code = obtain_code(first, settings) if uses_code else None
    if code:
        if cluster_id() is None:
            check_saved_choice(code)
        write_private(CODE_KEY, code.key_file)
        write_private(CODE, code.text)
    write_private(SETTINGS, json.dumps(settings, indent=1))
    print(describe_start(settings, interface, bootstraps), file=sys.stderr, flush=True)
    if code:
        print(describe_code(code, first), file=sys.stderr, flush=True)
    if key := key_file(settings):
        command.append(f"--key={key}")
    stop_with_terminal()
    os.execve(command[0], command, plain_environment())
