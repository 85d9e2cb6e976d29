"""A cluster of version 1.0.0 is upgraded node by node while it runs a sale."""

import past_sale
from harness import NEWEST_LEVEL
from patient_cluster import PATIENCE
from processes import wait_until
from sales_test import REJECTED, SaleTest
import upgrade_test
from upgrade_test import MixedCluster, released


class UpgradeDuringSale(SaleTest, upgrade_test.MixedClusterTest):
    OPTIONS = (*SaleTest.OPTIONS, *past_sale.OPTIONS)

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_2)

    def levels(self) -> set[int]:
        return {row["level"] for row in self.client.status()["groups"]}

    def office_work(self, lot: int) -> None:
        """Commands whose effects or replies differ at level 3. All replicas must still agree."""
        (self.directory / "letterhead").write_text(f"House {lot}")
        for line in (f"lot add winter/{lot} --title Jug --start 10",
                     f"lot add winter/{lot}S --title Urn --start 10 --kind sealed --reserve 90",
                     "sale start winter --for 1h", f"bid winter/{lot} --max 50 --as ann", f"bid winter/{lot}S 40 --as bob",
                     f"lot end winter/{lot} --reason due", f"lot end winter/{lot}S --reason due", "sale bill winter",
                     "sale set winter --letterhead letterhead --reason moved", "say winter hello --as ann"):
            self.typed(line)
        self.typed(f"bid winter/{lot}S 45 --as ann", REJECTED)
        self.typed("verify winter")

    def test_node_by_node(self) -> None:
        """nodes of 1.0.0 are upgraded one by one during a sale, replicas agree throughout, and new fields wait for the last node"""
        self.winter(picture="")  # 1.0.0 has no file store.
        self.office_work(1)
        self.typed("sale paid winter-0001 5 --by cash")
        past = past_sale.PastSale(self, self.data)
        past.archive()
        first, second, third = self.cluster.nodes
        self.upgrade(first)
        self.lead(first, "winter")
        self.office_work(2)
        self.upgrade(second)
        self.office_work(3)
        self.go_back(second)
        self.lead(second, "winter")
        self.office_work(4)
        self.upgrade(second)
        self.assertEqual(self.levels(), {2})
        self.assertIn("feature level 3", self.typed("lot add winter/9 --title Jug --start 10 --maker Meissen", REJECTED))
        self.assertIn("feature level 3", self.typed("sale add tender Tender --disclosure full", REJECTED))
        self.assertIn("feature level 3", self.typed("sale add asia Asia --currency HKD", REJECTED))
        self.typed("verify directory")
        before = self.data("sale export winter results"), self.data("audit winter")

        self.upgrade(third)
        wait_until("all groups are at the newest level", lambda: self.levels() == {NEWEST_LEVEL}, PATIENCE)
        self.assertEqual((self.data("sale export winter results"), self.data("audit winter")), before)
        self.office_work(5)
        self.typed("lot add winter/9 --title Jug --start 10 --maker Meissen")
        self.typed("sale add asia Asia --currency HKD --disclosure full")
        self.assertEqual([row["invoice"] for row in self.data("sale invoices winter")], [f"winter-000{n}" for n in range(1, 6)])
        self.assertEqual(self.data("audit winter")["proven"], 10)
        self.typed("sale paid winter-0001 7.98 --by bank")
        self.assertEqual([row["open_minor"] for row in self.data("sale invoices winter")], [0, 1298, 1298, 1298, 1298])
        past.check()
