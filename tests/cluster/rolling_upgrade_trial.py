"""Nodes of the previous release beside today's. `make upgrade-trials` runs these tests, with GAVEL_RELEASED_BIN."""

import json
from typing import Any

import past_sale
import plaintext_test
from advice_nodes_test import NodeAdviceTest
from cli import REJECTED, CliTest
from client import Client
from harness import APPROVING
from local_cluster import Node
from old_view_test import NOT_FOUND, UNAVAILABLE, OldViewTest
from patient_cluster import PATIENCE
from processes import wait_until
from rolling import restart
from upgrade_test import MixedCluster, MixedClusterTest, released

GROUPS = ("directory", "house/people", "house/ledger", "shop/customers", "shop/products")


class RollingUpgradeTest(MixedClusterTest):
    """The cluster serves between two steps, with nodes of both releases."""

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS)

    def upgrade(self, node: Node) -> None:
        self.cluster.upgraded.add(node.name)
        restart(self.cluster, node, self.say, " (upgraded)")

    def go_back(self, node: Node) -> None:
        self.cluster.upgraded.remove(node.name)
        restart(self.cluster, node, self.say, " (back at the released program)")

    def lead(self, node: Node, *groups: str) -> None:
        for group in groups:
            self.client.ask("cluster", "transfer-leader", group, node.name)
        self.say(f"{node.name} leads {', '.join(groups)}")


class UpgradeWithBooks(CliTest, RollingUpgradeTest):
    LANE = "patient"
    RECORDS = False
    OPTIONS = (*RollingUpgradeTest.OPTIONS, *past_sale.OPTIONS)
    maxDiff = None

    PAYMENT = APPROVING
    STDIN = 2 * CliTest.STDIN

    def setUp(self) -> None:
        self.uses_released_client = True
        self.sales: list[str] = []
        super().setUp()

    def client_of(self, who: str) -> Client:
        return self.cluster.released_client() if self.uses_released_client else self.client

    def gavel(self, line: str, who: str = "office", code: int = 0) -> Any:
        """Runs a command with that user's login, and returns its JSON."""
        return self.json_as(who, line, code)

    def open_house(self) -> None:
        for name, role in (("office", "house"), ("ann", "bidder"), ("sue", "seller")):
            self.gavel(f"account add {name} --role {role}")
            self.gavel(f"login {name} --remember", name)
        self.gavel("cluster settings --accounts required")
        self.gavel("ledger house --name Moor --address 'Musterkai 12'")
        self.gavel("account details --name 'Ann Lee' --street '1 High Street' --city Bremen --country DE", "ann")
        self.gavel("account details --name 'Sue Roth'", "sue")
        self.gavel("shop add Lamp --category Lamps --price 25 --units 9", "sue")

    def give_money_back(self, line: str) -> None:
        """Today's client credits and pays out only after the upgrade, so the released one runs the command."""
        was_released = self.uses_released_client
        if not was_released:
            self.assertIn('"code":"needs_upgrade"', self.gavel(line, code=REJECTED))
        self.uses_released_client = True
        self.gavel(line)
        self.uses_released_client = was_released

    def bill_sale(self, sale: str) -> None:
        """An account and a walk-in buy from a person, an account and a typed name. The amounts make the tax round."""
        self.sales.append(sale)
        consignor, walk_in, duplicate = (self.gavel(f"person add --name {name}-{sale}")["id"] for name in ("Carl", "Walter", "Walt"))
        self.gavel(f"sale add {sale} Sale --premium 22.5 --commission 15 --tax 19")
        for lot, seller in enumerate((f"person:{consignor}", "sue", "miller", "miller"), 1):
            self.gavel(f"lot add {sale}/{lot} --title Jug --start 103 --seller {seller}")
        self.gavel(f"sale start {sale} --duration 1h")
        self.gavel(f"sale register {sale} --accept", "ann")
        self.gavel(f"sale register {sale} --person {duplicate} --paddle 900")
        for lot in (1, 2, 3):
            self.gavel(f"bid {sale}/{lot} 103", "ann")
        for line in (f"bid {sale}/4 103 --bidder person:{duplicate}", f"sale end {sale} --reason over",
                     f"ledger consignor {sale} {consignor} --commission 10", f"ledger extra add {sale} shipping 12.13 --paddle 900",
                     f"sale bill {sale}"):
            self.gavel(line)
        self.give_money_back(f"ledger credit {sale}-0002 4 --amount 5 --reason chipped")
        self.gavel(f"sale paid {sale}-0002 50 --by cash")
        self.gavel(f"sale pay {sale}-0001", "ann")
        self.gavel(f"ledger settle {sale}")
        self.give_money_back(f"ledger payout {sale}-S0001 --by bank")
        self.assertEqual(self.gavel(f"ledger summary {sale}")[0]["unsettled_minor"], 0)
        self.gavel(f"person merge {duplicate} {walk_in}")

    def work(self, sale: str) -> None:
        """Runs commands whose effects differ between levels, and compares all replicas."""
        self.gavel(f"account details --email {sale}@example.org", "ann")
        self.gavel("account password", "ann")
        self.gavel("shop cart add 1 1", "ann")
        self.gavel("shop buy", "ann")
        self.bill_sale(sale)
        self.gavel(f"sale paid {self.sales[0]}-0002 {len(self.sales)} --by bank")
        wait_until("the purchase is invoiced",
                   lambda: f"SHOP-{len(self.sales):04}" in [row["document"] for row in self.gavel("ledger list")], PATIENCE, interval=0.3)
        for group in (*GROUPS, *self.sales):
            self.gavel(f"cluster verify {group}")

    def books(self) -> dict[str, Any]:
        """Every document with its payments and balance, and the documents that each customer sees."""
        documents = [row["document"] for row in self.gavel("ledger list")]
        lines = ["ledger journal", "ledger card list", *(f"ledger summary {sale}" for sale in self.sales),
                 *(f"ledger show {number}" for number in documents)]
        return {"documents": documents, **{line: self.gavel(line) for line in lines},
                **{who: self.gavel("account export", who)["documents"] for who in ("ann", "sue")}}

    def test_node_by_node(self) -> None:
        """released nodes are upgraded one by one while the office works, replicas agree, and no document or balance changes"""
        self.open_house()
        self.work("spring")
        past = past_sale.PastSale(self, self.gavel)
        past.archive()
        first, second, third = self.cluster.nodes

        self.upgrade(first)
        self.lead(first, *GROUPS, "spring")
        self.work("summer")
        self.go_back(first)
        for group in GROUPS:
            self.gavel(f"cluster verify {group}")
        self.upgrade(first)
        self.upgrade(second)
        self.lead(third, *GROUPS, "spring")
        self.uses_released_client = False
        self.work("autumn")
        self.assertEqual(self.levels(), {released.PREVIOUS_LEVEL})
        refusal = self.run_as("office", "-o json ledger write-off summer-0002 1 --reason Rounding", REJECTED)
        self.assertIn("needs_upgrade", refusal.stderr)
        self.uses_released_client = True
        before = self.books()
        self.assertEqual([len(before[key]) for key in ("documents", "ann", "sue")], [22, 6, 3])

        self.upgrade(third)
        self.wait_for_newest_level()
        self.uses_released_client = False
        self.assertEqual(released.lost(before, self.books()), [])
        for sale in self.sales:
            self.gavel(f"sale bill {sale}")
            self.gavel(f"ledger settle {sale}")
        self.uses_released_client = True
        self.assertEqual(released.lost(before, self.books()), [])
        self.work("winter")
        self.gavel("account set office --role bidder", code=REJECTED)

        self.uses_released_client = False
        self.assertGreater(self.gavel("ledger show summer-0002")["open_minor"], 0)
        self.gavel("sale paid summer-0002 --by bank")
        self.assertEqual(self.gavel("ledger show summer-0002")["open_minor"], 0)
        past.check()


class FirstNodeBack(OldViewTest, RollingUpgradeTest):
    def test_upgraded_house(self) -> None:
        """after a power cut, the first node of an upgraded house reports an outage instead of its last snapshot"""
        for node in self.cluster.nodes:
            self.upgrade(node)
        self.wait_for_newest_level()
        self.open_sale()
        self.gavel("cluster verify directory")
        first, *others = self.cluster.nodes
        self.kill(first, *others)
        self.restart(first)
        self.assertIn("view of the cluster is", self.client.run("--timeout", 20, "cluster", "nodes")[2])
        self.site = self.start_web()
        self.assertEqual([self.get(path)[0] for path in ("/api/sales", "/api/sales/may")], [503, 503])
        self.assertEqual(self.client.run("--timeout", 1, "auction", "show", "may")[0], UNAVAILABLE)

        self.restart(*others)
        self.assertIn("May", json.dumps(self.gavel("auction show may")))
        wait_until("the list is current", lambda: self.get("/api/sales")[1].get("outdated") is False, PATIENCE)
        self.assertEqual([self.get(f"/api/sales/{sale}")[0] for sale in ("may", "june")], [200, 404])
        self.assertEqual(self.client.run("--timeout", 20, "auction", "show", "june")[0], NOT_FOUND)


class OneOldNode(NodeAdviceTest):
    cluster: MixedCluster

    def make_cluster(self) -> MixedCluster:
        cluster = MixedCluster(self.directory, self.OPTIONS)
        cluster.upgraded = {"n2", "n3"}
        return cluster

    def test_unfinished_upgrade(self) -> None:
        """the advice for mixed_versions leads to a healthy cluster"""
        # The finding compares versions, so common/base/version.hpp must already have the new one.
        self.wait_for_advice("mixed_versions", "upgrade n1")
        self.client.ask("health", "--wait", f"{PATIENCE}s", "--upgrading")
        node = self.cluster.node(1)
        self.stop(node)
        self.cluster.upgraded.add(node.name)
        self.restart(node)
        self.assert_healthy()

    def test_old_joiner(self) -> None:
        """the advice for version_too_old leads to a healthy cluster"""
        old = self.cluster.node(1)
        self.stop(old)
        self.cluster.upgraded.add(old.name)
        self.restart(old)
        self.assert_healthy()
        self.client.ask("sale", "add", "winter", "Winter")
        joiner = self.cluster.add_node()
        self.assertIn(f"node {joiner.name}", self.wait_for("version_too_old", old)["what"])
        self.kill(joiner)
        self.cluster.upgraded.add(joiner.name)
        self.restart(joiner)
        self.assert_healthy()


class KeylessUpgrade(plaintext_test.KeylessUpgrade):
    def make_cluster(self) -> plaintext_test.ReleasedNetwork:
        cluster = super().make_cluster()
        cluster.old_programs = released.previous_programs()
        return cluster
