"""A cluster with a key: who has it takes part, and nobody else; and how a running one gets its first key, and another."""

import copy
import pathlib
import subprocess
import sys

from cli import UsersTest
from client import Client
from harness import APPROVING, no_faults
from local_cluster import Node
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from processes import plain_environment, run_program, wait_until
from rolling import restart

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "terminal"))

from terminal import Terminal  # noqa: E402

EXIT_NOT_AUTHORISED = 7


class KeyTest(UsersTest):
    NODES = 3

    def with_key(self, key: str | None, nodes: list[Node] | None = None) -> Client:
        """A client with that key, or without any."""
        cluster = copy.copy(self.cluster)  # Other threads make clients with other keys.
        cluster.operators_key = self.path(key) if key else None
        return cluster.client(nodes)

    def refused(self, client: Client, *words: str, code: int = EXIT_NOT_AUTHORISED) -> None:
        got, _, message = client.run("--timeout", 2, "auction", "list")
        self.say(f"exit code {got}: {message.strip()}")
        self.assertEqual(got, code)
        for word in words:
            self.assertIn(word, message)

    def roll(self, what: str, *options: str) -> None:
        """Each node is started again, with these options besides its own."""
        for node in self.cluster.nodes:
            node.options = [*self.options_of(node.number), *options]
            restart(self.cluster, node, self.say, f" ({what})")


class KeyedClusterTest(KeyTest):
    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        cluster.require_key()
        cluster.keygen("other.key")
        return cluster

    def restart_payment(self, *options: str) -> None:
        if not self.path("pay.key").exists():
            self.cluster.keygen("--from", "house.key", "--payment", "pay.key")
        super().restart_payment(*options, "--key", str(self.path("pay.key")))

    def client_of(self, who: str) -> Client:
        """Every user but "ops" has only the public key."""
        return self.with_key("ops.key" if who == "ops" else "house.pub")


class Keys(KeyedClusterTest):
    LANE = "idle"

    def test_who_has_the_key(self) -> None:
        """a cluster with a key serves who has its public part, survives a death, and tells all others what is missing"""
        auction = self.auction()
        load = self.load(auction, client=self.with_key("house.pub"))
        self.refused(self.with_key(None), "requires a key", "--key")
        self.refused(self.with_key("other.pub"), "wrong cluster key (the cluster has …", "you have …")
        self.kill(self.leader(auction))
        self.bids(load, 50)
        self.assert_nothing_lost(auction, load)

    def test_strange_nodes(self) -> None:
        """a node without the key, or with another, is told so, and does not take part"""
        options = self.cluster.options
        strangers = []
        keys: list[list[str]] = [[], ["--key", str(self.path("other.key"))]]
        for key in keys:
            self.cluster.options = [*options[:-2], *key]
            strangers.append(self.cluster.add_node(["--priority", 9]))
        self.cluster.options = options
        for node in strangers:
            wait_until(f"{node.name} is told", lambda node=node: "wrong cluster key (theirs …" in node.log.read_text(), PATIENCE)
            self.say(next(line for line in node.log.read_text().splitlines() if "wrong cluster key" in line))
        first = self.cluster.nodes[0]
        wait_until("the cluster says so as well", lambda: f"node {strangers[1].name} at" in first.log.read_text(), PATIENCE)
        names = {row["node"] for row in self.client.ask("cluster", "nodes")}
        self.assertEqual(names, {"n1", "n2", "n3"})

    def test_strange_node_without_beacons(self) -> None:
        """a node that hears no beacons is told of its wrong key by the node that it is to join"""
        self.cluster.options = [*self.cluster.options[:-1], str(self.path("other.key"))]
        node = self.cluster.add_node(["--no-beacon", "--join", self.cluster.nodes[0].address()])
        wait_until(f"{node.name} is told", lambda: "wrong cluster key (theirs …" in node.log.read_text(), PATIENCE)

    @no_faults
    def test_first_contact(self) -> None:
        """who comes without a file is shown the key and asked once, and is warned when the key is another one later"""
        state = {"XDG_STATE_HOME": str(self.path("state"))}
        command = self.with_key(None).command("cluster", "nodes")
        terminal = Terminal(command, **state)
        terminal.wait_for("this is your first connection")
        terminal.wait_for("[y/N]")
        terminal.type("y\n")
        terminal.wait_for("n3")
        self.assertEqual(terminal.wait_for_end(), 0)
        shell = Terminal(self.with_key(None).command("shell"), XDG_STATE_HOME=str(self.path("another")))
        shell.wait_for("[y/N]")
        shell.type("y\n")
        shell.wait_for("gavel> ")
        shell.type("servers\nexit\n")
        self.assertEqual(shell.wait_for_end(), 0)

        def again() -> subprocess.CompletedProcess[str]:
            return run_program(command, COMMAND_LIMIT, env=state)
        self.assertEqual(again().returncode, 0)
        accepted = self.path("state") / "gavel" / f"cluster-{self.cluster.name}.pub"
        accepted.write_text(self.path("other.pub").read_text())
        warned = again()
        self.assertEqual(warned.returncode, EXIT_NOT_AUTHORISED)
        self.assertIn("differs from the one that you trusted", warned.stderr)

    @no_faults
    def test_who_listens(self) -> None:
        """nodes let operators listen, and a bidder's key opens nothing there"""
        command = [str(self.cluster.programs / "gavel-sniff"), "--cluster", self.cluster.name, "--beacon-port",
                   str(self.cluster.beacon_port), "--timeout", "4", "--for", "2s", "lane=beat", "--key"]

        def sniff(key: str) -> subprocess.CompletedProcess[str]:
            return run_program([*command, str(self.path(key))], COMMAND_LIMIT)
        self.assertIn("Beat", sniff("ops.key").stdout)
        bidder = sniff("house.pub")
        self.assertEqual(bidder.returncode, EXIT_NOT_AUTHORISED, bidder.stderr)
        self.assertIn("sniffing requires", bidder.stderr)
        stranger = subprocess.run(command[:-1], capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False, env=plain_environment())
        self.assertEqual(stranger.returncode, EXIT_NOT_AUTHORISED, stranger.stderr)


@no_faults
class KeyedPayment(KeyedClusterTest):
    """With a payment service that has a key too."""

    PAYMENT = APPROVING

    def test_purchase(self) -> None:
        """a purchase is paid by a payment service that lets in nodes of its house alone"""
        for who in ("sue", "ann"):
            self.sign_up(who)
        self.typed("sue", "shop add 'A lamp' --category Lamps --price 25 --units 3")
        self.typed("ann", "shop cart add 1 2")
        self.assertIn("done", self.typed("ann", "-o json shop buy"))


@no_faults
class PublicKeyTest(KeyedClusterTest):
    NODES = 1


class AnyName(PublicKeyTest):
    def test_staff_rights(self) -> None:
        """without required accounts, the public key bids under any name, and only the operator key or a login gives staff rights"""
        for line in ("sale add s Sale", "lot add s/1 --title Vase --start 100 --reserve 777", "sale start s --duration 1h",
                     "sale add hidden Hidden --draft", "account add office --role house", "account add desk --role clerk",
                     "account add sue --role seller"):
            self.typed("ops", line)
        for who in ("office", "desk", "sue"):
            self.typed(who, f"login {who}")
        self.typed("dan", "sale register s --as dan --yes")
        self.typed("dan", "bid s/1 --max 640 --as dan --yes")
        self.assertIn("640", self.typed("sue", "sale mine s --as dan"))
        for who in ("dan", "sue"):
            for line in ("sale export s catalogue", "lot void s/1 1 --reason none", "sale end s --reason none --yes", "sale add t T",
                         "sale register s --bidder Jones", "lot bids s/1"):
                self.assertIn("--key ops.key", self.typed(who, line, EXIT_NOT_AUTHORISED))
            self.assertNotIn("640.00", self.typed(who, "auction history s/1"))
            self.assertNotIn("hidden", self.typed(who, "sale list"))
        for who in ("ops", "office", "desk"):
            self.assertIn("777", self.typed(who, "sale export s catalogue"))
            self.assertIn("640.00", self.typed(who, "lot bids s/1"))
        for who in ("ops", "office"):
            self.assertIn("hidden", self.typed(who, "sale list"))
        self.typed("desk", "sale register s --bidder Jones")
        self.typed("desk", "sale end s --reason none --yes", EXIT_NOT_AUTHORISED)
        self.typed("office", "lot void s/1 1 --reason none")


class DefaultBootstrap(PublicKeyTest):
    RECORDS = False  # The node ends without its key.

    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        cluster.allows_any_name = False
        return cluster

    def test_accounts_and_key_stay(self) -> None:
        """a cluster that is bootstrapped with a key requires accounts, and its node does not restart without the key"""
        self.assertIn("gavel login", self.typed("dan", "auction item add Lamp --start 10 --as dan", EXIT_NOT_AUTHORISED))
        [node] = self.cluster.nodes
        self.assertTrue(node.process.end(PATIENCE))
        with_key = self.cluster.options
        self.cluster.options = list(self.OPTIONS)
        self.cluster.launch(node)
        wait_until("the node exits", lambda: node.process.exit_code() == 1, PATIENCE)
        self.assertIn("Restart it with --key FILE", node.log_tail())
        self.cluster.options = with_key
        self.restart(node)
        self.assertIn("accounts  required", self.typed("ops", "cluster settings -o table"))


class FirstKey(KeyTest):
    RECORDS = False  # a sniffer has one key, or none

    def test_first_key_and_another(self) -> None:
        """a running cluster gets its first key, and then another one, node by node, and no bid is lost on the way"""
        self.cluster.keygen("house.key")
        self.cluster.keygen("new.key", "--after", "house.key")
        house, new = str(self.path("house.key")), str(self.path("new.key"))
        auction = self.auction()
        load = self.load(auction)
        self.roll("both with a key and without", "--key", house, "--key-optional")
        self.bids(load, 20)
        load.end()
        self.cluster.operators_key = self.path("house.pub")
        keyed = self.load(auction, seed=2)
        self.roll("with the key alone", "--key", house)
        self.bids(keyed, 20)
        self.refused(self.with_key(None), "requires a key")
        self.roll("with both keys", "--key", new, "--former-key", house)
        self.bids(keyed, 20)
        keyed.end()
        self.cluster.operators_key = self.path("new.pub")
        newly = self.load(auction, seed=3)
        self.roll("with the new key alone", "--key", new)
        self.bids(newly, 20)
        self.refused(self.with_key("house.pub"), "wrong cluster key")
        self.assert_nothing_lost(auction, load, keyed, newly)
