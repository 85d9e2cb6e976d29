"""Follows the advice for nodes that are slow, stopped, removed, copied or misplaced, until the cluster is healthy."""

import json
import resource
import shutil
from typing import Any

from advice_test import AdviceTest, Finding
from faults import heal, inject
from local_cluster import Node
from patient_cluster import PATIENCE
from processes import wait_until


class NodeAdviceTest(AdviceTest):
    def wait_for_with(self, code: str, *options: object) -> Finding:
        """Waits for a finding that `gavel health` reports only with these options."""
        def found() -> Finding | None:
            output = self.client.run("-o", "json", "--timeout", "1", "health", *options, timeout=PATIENCE)[1]
            setattr(found, "problem", output)
            return next((one for one in json.loads(output)["findings"] if one["code"] == code), None)
        finding = wait_until(f"health reports {code}", found, PATIENCE, interval=0.3)
        self.say(f"{finding['what']} [{code}]")
        return finding

    def wait_for_advice(self, code: str, advice: str, **keys: str) -> Finding:
        """Waits until the finding contains this advice, which depends on how long a node has been down."""
        def advised() -> Finding | None:
            finding = self.wait_for(code, **keys)
            return finding if advice in finding["what"] else None
        return wait_until(f"{code} advises '{advice}'", advised, PATIENCE, interval=0.3)

    def wait_until_lost(self, uid: str) -> None:
        def lost() -> bool:
            rows = self.client.try_ask("cluster", "nodes") or []
            return any(row["uid"] == uid and row["state"] == "lost" for row in rows)
        wait_until(f"{uid} is lost", lost, PATIENCE, interval=0.3)

    def assert_exits(self, node: Node, reason: str) -> None:
        """Waits until the node has logged this reason and exited with code 1."""
        wait_until(f"{node.name} exits", lambda: node.process.exit_code() is not None, PATIENCE)
        self.say(node.log_tail(2))
        self.assertEqual(node.process.exit_code(), 1)
        self.assertRegex(node.log_tail(10), reason)

    def stop(self, node: Node) -> None:
        self.assertTrue(node.process.end(PATIENCE))

    def auction_with_bid(self) -> str:
        """Returns an auction with a bid from ann, in a healthy cluster."""
        auction = self.auction()
        self.client.ask("bid", auction, "11.00", "--as", "ann")
        self.assert_healthy()
        return auction


class Outages(NodeAdviceTest):
    def test_slow_and_failed_disk(self) -> None:
        """the advice for replica_lag, faults_injected and disk_failed leads to a healthy cluster"""
        auction = self.auction_with_bid()
        node = self.cluster.node(2)
        inject(node, sync_delay=3000)
        self.wait_for("faults_injected", node=node.name)
        # The test reads of `gavel health` are the log entries that the slow disk falls behind on.
        self.assertIn("check its disk", self.wait_for_with("replica_lag", "--lag", 2)["what"])
        heal(self.cluster)
        self.client.ask("health", "--wait", f"{PATIENCE}s", "--lag", 2)

        resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (1, 1))  # Every further write of this process fails.
        self.wait_for_advice("disk_failed", "restart the node", node=node.name)
        self.kill(node)
        self.restart(node)
        self.assert_healthy()
        self.assertEqual(self.bidders_of(auction), ["ann"])

    def test_one_node_returns_first(self) -> None:
        """the advice for no_quorum, restart_waiting, isolated and too_few_nodes leads to a healthy cluster"""
        auction = self.auction_with_bid()
        first, *others = self.cluster.nodes
        self.kill(*self.cluster.nodes)
        self.restart(first)
        self.wait_for_advice("no_quorum", "start ", group="directory", finding="no_majority")
        self.wait_for_advice("restart_waiting", "start the nodes that are down", node=first.name)
        self.wait_for_advice("isolated", "start the nodes that are stopped", node=first.name)
        self.restart(*others)
        self.assert_healthy()
        self.assertEqual(self.bidders_of(auction), ["ann"])

        self.assertIn("3 nodes of the 4 expected; start the missing nodes", self.wait_for_with("too_few_nodes", "--expect", 4)["what"])
        self.cluster.wait_serving([self.cluster.add_node()])
        self.assert_healthy()


class Identities(NodeAdviceTest):
    def test_removed_and_emptied(self) -> None:
        """the advice for node_removed, and for node_down after a node rejoins empty at a new port, leads to a healthy cluster"""
        auction = self.auction_with_bid()
        node = self.cluster.node(3)
        others = self.cluster.client(self.cluster.nodes[:2])
        self.pause(node)  # Only a node that keeps running reports its removal. A stopped one rejoins at its next start.
        wait_until("the node is removed", lambda: others.run("cluster", "remove", node.uid, "--shrink", "--yes")[0] == 0, PATIENCE,
                   interval=0.3)
        others.wait_for_voters("directory", ["n1", "n2"], PATIENCE)
        self.resume(node)
        self.assert_exits(node, r"was removed from cluster .* restart it to rejoin.*\[node_removed\]")
        self.restart(node)
        self.assert_healthy()

        old_id = node.uid
        self.kill(node)
        self.wait_until_lost(old_id)
        shutil.rmtree(node.data)
        del self.cluster.ports[node.name]
        self.restart(node)
        self.follow(self.wait_for_advice("node_down", f"rejoined with a new ID. Remove its old ID with: gavel cluster remove {old_id}"))
        self.assert_healthy()
        self.assertEqual(self.bidders_of(auction), ["ann"])

    def test_rolled_back_and_cloned(self) -> None:
        """the steps for stale_data and duplicate_node lead to a healthy cluster whose replicas agree"""
        auction = self.auction_with_bid()
        node, snapshot = self.cluster.node(3), self.directory / "snapshot"
        old_id = node.uid
        self.kill(node)
        shutil.copytree(node.data, snapshot)
        self.restart(node)
        self.assert_healthy()
        self.client.ask("bid", auction, "12.00", "--as", "ben")
        self.kill(node)
        shutil.rmtree(node.data)
        snapshot.rename(node.data)
        self.cluster.launch(node)
        self.assert_exits(node, r"data is stale.*\[stale_data\]")
        wait_until("no finding is broken", lambda: all(one["health"] != "broken" for one in self.findings()), PATIENCE, interval=0.3)
        self.restart(node)
        self.assertNotEqual(node.uid, old_id)
        self.assertTrue(list(node.data.glob("log.damaged-*")))
        self.wait_until_lost(old_id)
        wait_until("the old ID is removed", lambda: self.client.run("cluster", "remove", old_id, "--yes")[0] == 0, PATIENCE, interval=0.3)
        self.assert_healthy()
        for group in ("directory", auction):
            self.client.ask("cluster", "verify", group)
        self.assertEqual(self.bidders_of(auction), ["ann", "ben"])

        clone = Node(self.cluster, 4)
        self.cluster.nodes.append(clone)
        self.pause(node)  # A snapshot of the disk of a running machine.
        shutil.copytree(node.data, clone.data, ignore=shutil.ignore_patterns("probe"))
        self.resume(node)
        self.cluster.launch(clone)
        loser = wait_until("one of the two exits", lambda: next((one for one in (node, clone) if not one.alive()), None), PATIENCE)
        # The copy is stale if the original has written since.
        self.assert_exits(loser, r"data directory is a duplicate.*\[duplicate_node\]|data is stale.*\[stale_data\]")
        shutil.rmtree(loser.data)
        self.restart(loser)
        self.assert_healthy()


class Placement(NodeAdviceTest):
    def options_of(self, number: int) -> list[Any]:
        return ["--priority", number, *(["--failure-domain", f"zone-{number}"] if number < 3 else [])]

    def test_domains_and_replicas(self) -> None:
        """the advice for no_failure_domain, too_few_replicas, no_spare_node and domain_risk leads to a healthy cluster"""
        node = self.cluster.node(3)
        self.wait_for_advice("no_failure_domain", "restart it with --failure-domain NAME", node=node.name)
        self.stop(node)
        node.options += ["--failure-domain", "zone-3"]
        self.restart(node)
        self.assert_healthy()

        auction = self.auction_with_bid()
        self.client.ask("cluster", "settings", "--replicas", 5)
        self.wait_for_advice("too_few_replicas", "choose a lower number", group=auction)
        self.client.ask("cluster", "settings", "--replicas", 3)
        self.assert_healthy()

        self.kill(node)
        self.wait_for("no_spare_node", group=auction)
        self.cluster.wait_serving([self.cluster.add_node(["--failure-domain", "zone-1"])])
        self.client.wait_for_voters(auction, ["n1", "n2", "n4"], PATIENCE)
        self.wait_for("domain_risk", group=auction)
        self.restart(node)
        self.assert_healthy()
        self.assertEqual(self.bidders_of(auction), ["ann"])
