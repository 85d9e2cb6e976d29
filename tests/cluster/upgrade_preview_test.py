"""During an upgrade, a client follows the cluster's feature level, and not that of its gateway's program."""

import shlex

import upgrade_test
from patient_cluster import PATIENCE
from sales_test import REJECTED, SaleTest
from upgrade_test import MixedCluster, released


class PreviewDuringUpgrade(SaleTest, upgrade_test.MixedClusterTest):
    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_3)

    def command(self, line: str) -> list[str]:
        """The first node is the gateway."""
        return self.cluster.client(self.cluster.nodes[:1]).command("--timeout", PATIENCE, *shlex.split(line))

    def test_preview(self) -> None:
        """through an upgraded node of a 1.1.0 cluster, a preview equals the invoice, and new requests ask for the upgrade"""
        self.upgrade(self.cluster.nodes[0])
        # The tax is 3 x 0.19 if each line is rounded, as in 1.1.0, and 0.58 if the sum is.
        self.typed("sale add winter Winter --premium 1 --tax 19")
        for lot in (1, 2, 3):
            self.typed(f"lot add winter/{lot} --title Jug --start 102")
        self.typed("sale start winter --for 1h")
        self.typed("sale register winter --accept --as ann")
        for lot in (1, 2, 3):
            self.typed(f"bid winter/{lot} 102 --as ann")
        self.typed("sale end winter --reason over")

        [preview], [invoice] = self.data("sale bill winter --preview"), self.data("sale bill winter")
        self.assertEqual(preview["total"], invoice["total"])
        for line in ("person review winter", "person confirm winter --paddle 1 --no-account",
                     "sale paid winter-0001 --by cash --date 2020-01-02"):
            self.assertIn("feature level 4", self.typed(line, REJECTED))
