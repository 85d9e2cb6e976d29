"""No server listens on a network without encryption unless it was told to, and a cluster without a key can be upgraded."""

import pathlib
import subprocess
import unittest

import keys_test
from harness import NEWEST_LEVEL
from local_cluster import Node, programs_directory
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import wait_until
from switched import SwitchedCluster, may_make_namespaces

EXIT_USAGE = 2


class WebServer(unittest.TestCase):
    def check(self, *options: str, **variables: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([programs_directory() / "gavel-web", "--check-config", *options], env=variables, text=True,
                              capture_output=True, timeout=COMMAND_LIMIT, check=False)

    def test_refusal(self) -> None:
        """the web server refuses a network address without TLS, a proxy or the choice of plaintext"""
        for address in ("0.0.0.0:7480", "10.0.0.7", "[::]:7480"):
            refused = self.check("--listen", address, GAVEL_ALLOW_PLAINTEXT="0")
            self.assertEqual(refused.returncode, EXIT_USAGE, address)
            self.assertRegex(refused.stderr, "--certificate.*--proxy.*--allow-plaintext")
        network = ("--listen", "0.0.0.0:7480")
        for done in (self.check(), self.check(*network, "--proxy", "10.0.0.1"), self.check(*network, "--allow-plaintext"),
                     self.check(*network, GAVEL_ALLOW_PLAINTEXT="1")):
            self.assertEqual(done.returncode, 0, done.stderr)


class ReleasedNetwork(SwitchedCluster):
    """A node runs `old_programs`, and may use plaintext, until its name is in `upgraded`."""

    old_programs: pathlib.Path
    upgraded: frozenset[str] = frozenset()

    def program_of(self, node: Node) -> pathlib.Path:
        return (self.programs if node.name in self.upgraded else self.old_programs) / "gavel-node"

    def enter(self, node: Node) -> list[str]:
        return [*super().enter(node), *([] if node.name in self.upgraded else ["GAVEL_ALLOW_PLAINTEXT=1"])]


class KeylessUpgrade(keys_test.KeyTest):
    """The changelog's two ways, for nodes that listen on a network without a key. rolling_upgrade_trial.py uses released ones."""

    LANE = "patient"
    RECORDS = False  # Its nodes have their own networks.
    cluster: ReleasedNetwork

    @classmethod
    def setUpClass(cls) -> None:
        if not may_make_namespaces():
            raise unittest.SkipTest("network namespaces need root and CAP_NET_ADMIN")

    def make_cluster(self) -> ReleasedNetwork:
        cluster = ReleasedNetwork(self.directory, tied=True, options=self.OPTIONS)
        cluster.old_programs = cluster.programs
        cluster.variables = []
        self.addCleanup(cluster.remove_network)
        cluster.make_network(self.NODES)
        return cluster

    def upgrade_all(self, *options: str) -> None:
        self.cluster.upgraded = frozenset(node.name for node in self.cluster.nodes)
        self.roll("upgraded", *options)
        wait_until("all groups have the newest level", lambda: {row["level"] for row in self.client.status()["groups"]} == {NEWEST_LEVEL},
                   PATIENCE, 0.2)

    def test_with_a_key(self) -> None:
        """a serving cluster gets its first key during the upgrade, loses no bid, and then keeps strangers out"""
        self.cluster.keygen("cluster.key", "--operator", "ops.key")
        key = ("--key", str(self.path("cluster.key")))
        auction = self.auction()
        before = self.load(auction)
        self.upgrade_all(*key, "--key-optional")
        self.bids(before, 20)
        self.cluster.operators_key = self.path("ops.key")
        after = self.load(auction, client=self.with_key("cluster.pub"), seed=2)
        before.end()
        self.roll("with the key alone", *key)
        self.bids(after, 20)
        self.refused(self.with_key(None), "requires a key")
        self.assert_nothing_lost(auction, before, after)

    def test_with_plaintext(self) -> None:
        """an upgraded node refuses to start until plaintext is chosen, and no bid is lost"""
        auction = self.auction()
        load = self.load(auction)
        first = self.cluster.nodes[0]
        self.assertTrue(first.process.end(PATIENCE))
        self.cluster.upgraded = frozenset([first.name])
        self.cluster.launch(first)
        wait_until(f"{first.name} exits", lambda: first.process.exit_code() == EXIT_USAGE, PATIENCE)
        self.assertIn("GAVEL_ALLOW_PLAINTEXT=1", first.log_tail())
        self.cluster.variables = ["GAVEL_ALLOW_PLAINTEXT=1"]
        self.restart(first)
        self.upgrade_all()
        self.bids(load, 20)
        self.assert_nothing_lost(auction, load)
