"""A cluster of gavel-node processes on this machine, in a directory of its own.

    DIRECTORY/cluster.json    which nodes there are, their pids and start times, the cluster's name and beacon port
    DIRECTORY/nN/             the data directory of node N; nN.log beside it is what the node printed
    DIRECTORY/payment/        of the payment service, if the cluster has one
    DIRECTORY/web-group.json  its supervised web servers, if it has any

Nodes are numbered from 1; node 1 founds the cluster, the others find it by beacon. Every cluster has a name and a beacon
port of its own, so that several on one machine do not meet. Nodes listen on loopback, on ports they pick themselves.
client/remote/checkout_cluster.cpp reads cluster.json too.
"""

import dataclasses
import functools
import json
import os
import pathlib
import random
import shutil
import signal
import socket
import subprocess
import time

from client import DIRECTORY, Client
from faults import Faults
from payment_service import PaymentService
from processes import Failure, Process, wait_until
from web_group import WebGroup

ROOT = pathlib.Path(__file__).resolve().parents[2]


def programs_directory():
    """Where gavel-node and gavel are: $GAVEL_BIN, else build/bin."""
    path = pathlib.Path(os.environ.get("GAVEL_BIN", ROOT / "build" / "bin"))
    for program in ("gavel-node", "gavel"):
        if not os.access(path / program, os.X_OK):
            raise Failure(f"there is no {program} in {path}: run `make build` first, or set GAVEL_BIN")
    return path


def free_beacon_port():
    """A UDP port below the system's ephemeral ones on which nobody listens now."""
    for port in random.sample(range(20000, 30000), 200):
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
            try:
                probe.bind(("0.0.0.0", port))
                return port
            except OSError:
                continue
    raise Failure("no free UDP port between 20000 and 30000 for the beacon")


class Node:
    """One node: its number, its data directory, and the process of its present life, if any."""

    def __init__(self, cluster, number, options=(), process=None):
        self.cluster = cluster
        self.number = number
        self.options = list(options)
        self.process = process
        self.faults = Faults()  # of its present life

    @property
    def name(self):
        return f"n{self.number}"

    @property
    def data(self):
        return self.cluster.directory / self.name

    @property
    def log(self):
        return self.cluster.directory / f"{self.name}.log"

    def alive(self):
        return self.process is not None and self.process.alive()

    def card(self):
        """What the node wrote about its present life (node.json: uid, pid, endpoints); None until it serves."""
        card = self.card_of_any_life()
        return card if card and self.process is not None and card.get("pid") == self.process.pid else None

    @property
    def uid(self):
        """Hexadecimal, as everywhere in what nodes and clients print."""
        card = self.card_of_any_life()
        return card["uid"] if card else None

    def card_of_any_life(self):
        try:
            return json.loads((self.data / "node.json").read_text())
        except (OSError, ValueError):
            return None

    def address(self, socket_name="client"):
        """"host:port" of its socket for clients ("client"), nodes ("peer") or what it publishes ("pub")."""
        card = self.card_of_any_life()
        return card["endpoints"][socket_name].removeprefix("tcp://") if card else None

    @property
    def metrics_url(self):
        return self.card()["metrics"]

    def log_tail(self, lines=5):
        try:
            return "\n".join(self.log.read_text(errors="replace").splitlines()[-lines:])
        except OSError:
            return ""


class LocalCluster:
    CLIENT_TYPE = Client

    def __init__(self, directory, name=None, beacon_port=None, tied=False, options=(), host="127.0.0.1", prefix=None):
        """`tied`: its nodes die with this process. `options`: further ones of gavel-node, for every node. `prefix(node)`:
        a command that starts another one, such as `ip netns exec`."""
        self.directory = pathlib.Path(directory).resolve()
        self.name = name or f"local-{random.randrange(16**8):08x}"
        self.beacon_port = beacon_port or free_beacon_port()
        self.tied = tied
        self.options = list(options)
        self.host = host
        self.prefix = prefix or (lambda node: [])
        self.operators_key = None  # a file, if the nodes have a key: for clients and the sniffer
        self.allows_any_name = True  # With a key, a new cluster would require accounts, which the scripts' bidders lack.
        self.nodes = []
        self.started = 0  # When its first running node started, in clock ticks since boot
        self.payment = None  # a PaymentService, of a cluster that is a shop
        self.web = None  # the Process of a web server that stops with the cluster
        self.mail = None  # the same for gavel-mail
        self.web_group = WebGroup(self.directory)

    @functools.cached_property
    def programs(self):
        """Looked up on first use, because stopping a cluster needs no programs."""
        return programs_directory()

    def program(self, name):
        if not os.access(self.programs / name, os.X_OK):
            raise Failure(f"there is no {name} in {self.programs}: run `make build` first, or set GAVEL_BIN")
        return str(self.programs / name)

    # -- its state on disk

    @property
    def state_file(self):
        return self.directory / "cluster.json"

    def save(self):
        state = {
            "cluster": self.name, "beacon_port": self.beacon_port, "options": self.options, "started": self.started,
            "nodes": [{"number": n.number, "options": n.options, "pid": n.process.pid if n.process else None,
                       "started": n.process.started if n.process else None, "faults": dataclasses.asdict(n.faults)}
                      for n in self.nodes],
            "payment": self.payment and {
                "address": self.payment.address, "pid": self.payment.process.pid if self.payment.process else None,
                "started": self.payment.process.started if self.payment.process else None},
            "web": self.web and {"pid": self.web.pid, "started": self.web.started},
            "mail": self.mail and {"pid": self.mail.pid, "started": self.mail.started},
        }
        part = self.state_file.with_suffix(".part")
        part.write_text(json.dumps(state, indent=1) + "\n")
        part.replace(self.state_file)

    @classmethod
    def load(cls, directory):
        """The cluster in this directory, or None."""
        path = pathlib.Path(directory) / "cluster.json"
        try:
            state = json.loads(path.read_text())
        except FileNotFoundError:
            return None
        except ValueError as error:
            raise Failure(f"{path} cannot be read ({error}): remove the directory if no cluster runs in it") from error
        try:
            return cls._loaded(directory, state)
        except (KeyError, TypeError) as error:
            raise Failure(f"{path} is from another version ({error} is missing): stop its nodes and remove the directory") \
                from error

    @classmethod
    def _loaded(cls, directory, state):
        cluster = cls(directory, name=state["cluster"], beacon_port=state["beacon_port"], options=state["options"])
        cluster.started = state.get("started", 0)
        for entry in state["nodes"]:
            process = Process(entry["pid"], entry["started"]) if entry["pid"] else None
            cluster.nodes.append(Node(cluster, entry["number"], entry["options"], process))
            cluster.nodes[-1].faults = Faults(**entry["faults"])
        if payment := state.get("payment"):
            process = Process(payment["pid"], payment["started"]) if payment["pid"] else None
            cluster.payment = PaymentService(cluster.directory, payment["address"], process)
        if web := state.get("web"):
            cluster.web = Process(web["pid"], web["started"])
        if mail := state.get("mail"):
            cluster.mail = Process(mail["pid"], mail["started"])
        return cluster

    # -- nodes

    def node(self, which):
        """By its number or its name."""
        for node in self.nodes:
            if which in (node.number, node.name):
                return node
        raise Failure(f"there is no node {which}: the cluster has {self.named(self.nodes)}")

    @staticmethod
    def named(nodes):
        return ", ".join(node.name for node in nodes) or "none"

    def live(self):
        return [node for node in self.nodes if node.alive()]

    def start(self, count, options_of=lambda number: ()):
        """Founds a cluster of `count` nodes in an empty or new directory; returns when all of them serve."""
        self.directory.mkdir(parents=True, exist_ok=True)
        for number in range(1, count + 1):
            self.nodes.append(Node(self, number, options_of(number)))
        self.save()
        for node in self.nodes:
            self.launch(node)
        self.wait_serving(self.nodes)

    def launch_payment(self):
        """Starts the payment service, a new one if the cluster has none. Nodes that are launched from then on know of it."""
        self.directory.mkdir(parents=True, exist_ok=True)
        known = self.payment is not None
        self.payment = self.payment or PaymentService(self.directory, self.payment_address())
        self.payment.start([self.program("gavel-payment"), "--cluster", self.name, "--provider", "simulator"], self.tied, 10)
        if not known:
            self.options += ["--payment", self.payment.address]
        self.save()

    def start_from(self, backup, count):
        """A cluster of `count` nodes whose first one restores the backup; returns when all of them serve."""
        self.directory.mkdir(parents=True, exist_ok=True)
        first = Node(self, 1)
        self.nodes.append(first)
        self.launch(first, ["--restore", backup])
        self.wait_serving([first])
        for number in range(2, count + 1):
            self.nodes.append(Node(self, number))
            self.launch(self.nodes[-1])
        self.wait_serving(self.nodes)

    def next_number(self):
        return max((node.number for node in self.nodes), default=0) + 1

    def add_node(self, options=()):
        """One more node, which joins by itself."""
        node = Node(self, self.next_number(), options)
        self.nodes.append(node)
        self.launch(node)
        return node

    def launch(self, node, extra=()):
        """Starts a node that does not run, on the data that it has."""
        if node.alive():
            raise Failure(f"{node.name} is already running as process {node.process.pid}")
        founds = node.number == 1 and not (node.data / "node.json").exists() and not self.live()
        command = [*self.prefix(node), self.program_of(node), "--data-dir", node.data, "--cluster", self.name,
                   "--name", node.name, "--listen", self.listen_address(node), "--beacon-port", self.beacon_port,
                   "--allow-faults", "--allow-restore", *(["--bootstrap"] if founds else []), *self.options,
                   *node.options, *extra]
        if founds and self.allows_any_name and "--key" in command:
            command.append("--allow-any-name")
        node.faults = Faults()
        # A cluster for experiments never waits for the date. Older programs would reject --trust-clock.
        node.process = Process.start([str(word) for word in command], node.log, self.tied, {"GAVEL_TRUST_CLOCK": "1"})
        if self.live() == [node]:
            self.started = node.process.started
        self.save()

    def listen_address(self, _node):
        return self.host

    def payment_address(self):
        return "127.0.0.1"

    def program_of(self, _node):
        return self.programs / "gavel-node"

    def wait_serving(self, nodes, timeout=15):
        for node in nodes:
            def serves(node=node):
                if not node.alive():
                    code = node.process.exit_code()
                    raise Failure(f"{node.name} exited{'' if code is None else f' with code {code}'}; "
                                  f"the end of {node.log}:\n{node.log_tail()}")
                return node.card()
            wait_until(f"{node.name} is ready", serves, timeout)

    def stop(self, patience=5):
        """Ends all of its nodes and its payment service, all at once, and forgets them. Returns the names of those that had to be
        killed."""
        for node in self.live():
            node.process.send(signal.SIGCONT)
            node.process.send(signal.SIGTERM)
        if self.payment and self.payment.alive():
            self.payment.process.end(patience)
            self.payment.process = None
        self.web_group.stop(patience)
        if self.web:
            self.web.end(patience)
            self.web = None
        if self.mail:
            self.mail.end(patience)
            self.mail = None
        deadline = time.monotonic() + patience
        killed = []
        for node in self.nodes:
            if node.process is None:
                continue
            if not node.process.wait_gone(max(0.0, deadline - time.monotonic())):
                node.process.kill()
                killed.append(node.name)
            node.process = None
        if self.directory.exists():
            self.save()
        return killed

    def kill_all(self):
        """SIGKILL to all of them at once."""
        for node in self.live():
            node.process.send(signal.SIGKILL)
        for node in self.nodes:
            if node.process is not None:
                node.process.kill()
        if self.payment:
            self.payment.kill()
        self.web_group.stop(patience=0)
        if self.web:
            self.web.kill()
        if self.mail:
            self.mail.kill()

    def remove(self):
        """Its directory, when it is one (it has a cluster.json) and nothing runs in it any more."""
        if self.live():
            raise Failure(f"{self.named(self.live())} still run in {self.directory}")
        if self.state_file.exists():
            shutil.rmtree(self.directory)

    def wait_joined(self, timeout=20):
        """Until all nodes that live are voters of the directory, which has at most seven."""
        names = [node.name for node in self.live()]
        if len(names) <= 7:
            self.client().wait_for_voters(DIRECTORY, names, timeout)

    # -- clients

    def client(self, nodes=None, prefix=()):
        """A client that is told of these nodes (all that live, if not given)."""
        addresses = [node.address() for node in (self.live() if nodes is None else nodes)]
        client = self.CLIENT_TYPE(self.programs / "gavel", self.name, [a for a in addresses if a], self.beacon_port, prefix)
        if self.operators_key:
            client.options += ["--key", str(self.operators_key)]
        return client

    def environment(self):
        """What a person's shell needs, so that `gavel` finds this cluster."""
        addresses = [node.address() for node in self.live()]
        return {"GAVEL_CLUSTER": self.name, "GAVEL_NODE": ",".join(a for a in addresses if a),
                "GAVEL_BEACON_PORT": str(self.beacon_port)}

    def run_client(self, *arguments):
        """`gavel ARGUMENTS` with its output on ours; its exit code."""
        return subprocess.run(self.client().command(*arguments), check=False).returncode
