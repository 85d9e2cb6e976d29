"""Older programs keep working beside built-in groups that they do not know, and leave a node that is cut off."""

import faults
from harness import ClusterTest
from patient_cluster import PATIENCE
from processes import wait_until
from upgrade_test import released


class OlderClients(ClusterTest):
    NODES = 1
    LANE = "patient"

    def test_people_group(self) -> None:
        """a 1.0.0 client uses accounts, rooms, likes and the shop beside the people group, and is too old to back it up"""
        old = self.cluster.client()
        old.program = str(released.programs(self.directory / "released", released.FORMAT_2) / "gavel")
        auction = self.auction()
        self.client.ask("person", "add", "--name", "Ann Lee")
        wait_until("the people group is listed", lambda: "house/people" in self.client.run("status")[1], PATIENCE)
        for command in ("status", "health", "account list", "rooms", f"like {auction}", "likes", "buyer search lamps"):
            code, output, errors = old.run(*command.split())
            self.assertEqual(code, 0, f"{command}: {output}{errors}")
        code, _, errors = old.run("backup", "--to", self.directory / "old.gavel")
        self.assertNotEqual(code, 0)
        self.assertIn("too old", errors)

    def test_closed_period(self) -> None:
        """an older client is too old to back up a ledger with a closed period, and does not call it corrupt"""
        old = self.cluster.client()
        old.program = str(released.programs(self.directory / "released", released.FORMAT_3) / "gavel")
        self.client.ask("cluster", "settings", "--zone", "UTC")
        self.client.ask("ledger", "close", "2025-12-31")
        code, _, errors = old.run("cluster", "backup", "--to", self.directory / "closed.gavel")
        self.assertNotEqual(code, 0)
        self.assertIn("too old", errors)
        self.assertNotIn("corrupt", errors)


class CutOffNode(ClusterTest):
    NODES = 3
    LANE = "idle"

    def test_bids_leave(self) -> None:
        """a 1.0.0 client leaves a node that knows that it is cut off, and each of its bids counts once"""
        auction = self.auction()
        cut_off, *others = self.cluster.nodes
        current, old = self.cluster.client([cut_off]), self.cluster.client([cut_off])
        old.program = str(released.programs(self.directory / "released", released.FORMAT_2) / "gavel")
        faults.partition(self.cluster, ([cut_off], others))
        wait_until("the node knows that it is cut off", lambda: "no quorum" in current.run("-v", "auction", "show", auction)[2], PATIENCE)
        amounts = ["11.00", "12.00", "13.00"]
        for number, amount in enumerate(amounts):
            code, output, errors = old.run("--timeout", 20, "--as", f"bidder{number}", "bid", auction, amount)
            self.assertEqual(code, 0, output + errors)
        faults.heal(self.cluster)
        self.assertEqual([bid["amount"] for bid in self.client.ask("auction", "history", auction)], [f"{amount} EUR" for amount in amounts])
