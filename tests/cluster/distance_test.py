"""Clients and tools far from a cluster with a key. A proxy on loopback adds the delay."""

import concurrent.futures
import re
import shlex

import keys_test
from client import EXIT_NO_QUORUM, Client
from delay_proxy import DelayProxy
from harness import APPROVING
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from ports import PORTS, own_ports
from processes import Process, run_program, wait_until
from web_user import WebUser

FAR = 0.6  # seconds, the longest supported round trip
CLIENT_PORTS = (0, 3)
NEAR, ADVERTISED, DISTANT = "127.0.0.1", "127.0.0.2", "127.0.0.3"


class DistantTest(keys_test.KeyedClusterTest):
    """Each node listens at NEAR and advertises the proxy. Through DISTANT, all of its ports are FAR away."""

    LANE = "idle"
    RECORDS = False

    def round_trip(self, number: int, port: int) -> float:
        """To that port of that node, at its advertised address."""
        return FAR if port in CLIENT_PORTS else 0

    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        self.proxy = DelayProxy()
        self.addCleanup(self.proxy.close)
        self.first_port = own_ports(self.NODES * PORTS)
        for number in range(1, self.NODES + 1):
            for offset in range(PORTS):
                port = self.port(number) + offset
                self.proxy.forward((ADVERTISED, port), (NEAR, port), self.round_trip(number, offset))
                self.proxy.forward((DISTANT, port), (NEAR, port), FAR)
        setattr(cluster, "listen_address", lambda node: f"{NEAR}:{self.port(node.number)}")
        setattr(cluster, "wait_joined", self.wait_healthy)
        return cluster

    def wait_healthy(self) -> None:
        self.at(ADVERTISED, "ops.key", 1).ask("health", "--wait", "60s", "--expect", self.NODES)

    def options_of(self, number: int) -> list[object]:
        return [*super().options_of(number), "--advertise", f"{ADVERTISED}:{self.port(number)}"]

    def port(self, number: int) -> int:
        return self.first_port + (number - 1) * PORTS

    def at(self, host: str, key: str | None, *numbers: int) -> Client:
        """A client that is given these nodes (by default all) at that address, and receives no beacons."""
        addresses = [f"{host}:{self.port(number)}" for number in numbers or range(1, self.NODES + 1)]
        client = Client(self.cluster.programs / "gavel", self.cluster.name, addresses, own_ports())
        client.options += ["--key", str(self.path(key))] if key else []
        return client

    def start_auction(self) -> str:
        near = self.at(NEAR, "ops.key", 1)
        return str(near.start_auction(near.add_item("a lamp"), 300)["id"])

    def tool(self, name: str, key: str, *arguments: str) -> list[str]:
        return [str(self.cluster.programs / name), *arguments, *self.at(DISTANT, key, 1).options]


class DistantClients(DistantTest):
    def test_commands(self) -> None:
        """at a round trip of 600 ms, bidders and operators use a cluster with a key and default flags"""
        auction = self.start_auction()
        self.assertEqual(self.at(DISTANT, "house.pub").run("bid", auction, "20.00", "--as", "ann")[0], 0)
        operator = self.at(DISTANT, "ops.key")
        commands = [["health"], ["status"], ["cluster", "clients"], ["auction", "list"], ["auction", "history", auction],
                    ["cluster", "verify", auction],
                    ["cluster", "replicas", auction], ["cluster", "backup", "--to", str(self.path("far.gavel"))],
                    ["cluster", "log-level", "all", "info"]]
        with concurrent.futures.ThreadPoolExecutor(len(commands)) as pool:
            results = list(pool.map(lambda command: operator.run(*command, timeout=120), commands))
        for command, (code, output, errors) in zip(commands, results):
            self.assertEqual(code, 0, f"{command}: {output}{errors}")

    def test_dead_node(self) -> None:
        """at a round trip of 600 ms, a bid succeeds after a node's death, and an unreachable cluster is named as such"""
        auction = self.start_auction()
        self.kill(self.cluster.node(3))
        code, _, errors = self.at(DISTANT, "house.pub").run("bid", auction, "20.00", "--as", "ann", timeout=60)
        self.assertEqual(code, 0, errors)
        code, _, errors = self.at(NEAR, "house.pub", 3).run("--timeout", 1, "auction", "list")
        self.assertEqual(code, EXIT_NO_QUORUM)
        self.assertIn(f"cannot connect to {NEAR}:{self.port(3)}: connection refused", errors)

    def test_first_contact(self) -> None:
        """at a round trip of 600 ms, a client without the key or with a wrong one learns which key is required"""
        for key, words in ((None, "--key"), ("other.pub", "wrong")):
            code, _, errors = self.at(DISTANT, key, 1).run("auction", "list", timeout=60)
            self.assertEqual(code, keys_test.EXIT_NOT_AUTHORISED, errors)
            self.assertIn(words, errors)

    def test_tools(self) -> None:
        """at a round trip of 600 ms, the web server, the sniffer and the benchmark work with default timeouts"""
        self.cluster.keygen("--from", "house.key", "--web", "web.key")
        self.at(NEAR, "ops.key", 1).ask("sale", "add", "winter", "Winter sale")
        log = self.path("web.log")
        web = Process.start(self.tool("gavel-web", "web.key", "--listen", "127.0.0.1:0"), log, tied=True)
        self.addCleanup(web.kill)
        address = wait_until("gavel-web listens", lambda: re.search(r"http://\S+", log.read_text()), PATIENCE)[0]
        self.assertIn("winter", WebUser(address, lambda: PATIENCE).request("sales/winter").decode())
        for command in (self.tool("gavel-sniff", "ops.key", "--for", "1s"),
                        self.tool("gavel-bench", "ops.key", "bids", "--rate", "20", "--for", "2s", "--clients", "2")):
            done = run_program(command, COMMAND_LIMIT)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertTrue(done.stdout)


class TwoSites(DistantTest):
    def round_trip(self, number: int, port: int) -> float:
        return 0 if number == 1 else 0.07

    def test_health(self) -> None:
        """health reports a cluster with 70 ms between its sites as healthy"""
        code, output, errors = self.at(NEAR, "ops.key", 1).run("health")
        self.assertEqual(code, 0, output + errors)


class DistantPayments(DistantTest):
    NODES = 1

    def round_trip(self, number: int, port: int) -> float:
        return 0

    PAYMENT = APPROVING

    def start_payment(self, *options: str) -> str:
        port = int(super().start_payment(*options).rpartition(":")[2])
        self.proxy.forward((DISTANT, port), (NEAR, port), FAR)
        return f"{DISTANT}:{port}"

    def command(self, line: str, who: str = "") -> list[str]:
        """Commands keep their default timeout."""
        return self.at(DISTANT, "house.pub").command(*shlex.split(line))

    def test_purchase(self) -> None:
        """a buyer 600 ms from the node pays through a payment service that is 600 ms from the node"""
        for who in ("sue", "ann"):
            self.sign_up(who)
        self.typed("sue", "shop add 'A lamp' --category Lamps --price 25 --units 3")
        self.assertIn("done", self.typed("ann", "-o json shop buy 1"))
