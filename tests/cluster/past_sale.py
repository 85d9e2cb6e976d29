"""A sale that a released version archived with an open invoice, for the upgrade tests."""

import pathlib
from typing import Any, Callable

from client import ClientError
from patient_cluster import PATIENCE
from processes import wait_until
from upgrade_test import MixedClusterTest, released

OPTIONS = ("--retain-closed", "1")
READS = ("lot list past", "sale export past bids", "sale export past results", "sale audit past", "sale invoices past")


class PastSale:
    """`gavel` runs a command as an admin, and returns its JSON. The nodes need OPTIONS."""

    def __init__(self, test: MixedClusterTest, gavel: Callable[[str], Any]) -> None:
        self.test, self.gavel = test, gavel
        self.before: dict[str, Any] = {}

    def read(self) -> dict[str, Any]:
        return {line: self.gavel(line) for line in READS}

    def archive(self) -> None:
        """Returns when the sale exists only as a file on each node."""
        for line in ("sale add past Past --premium 20 --commission 10", "lot add past/1 --title Jug --start 100 --seller Estate",
                     "sale start past --duration 1h", "sale register past --bidder Jones", "bid past/1 100 --bidder Jones",
                     "sale end past --reason over", "sale bill past", "sale paid past-0001 50 --by cash"):
            self.gavel(line)
        self.before = self.read()
        self.gavel("sale archive past --unsettled")
        for node in self.test.cluster.nodes:
            wait_until("the replica has retired", (node.data / "archive/past.gavel").exists, PATIENCE)

    def try_restore(self, file: pathlib.Path) -> bool:
        """After an upgrade, the nodes move their archives to the file store in the background. A restore needs that."""
        try:
            self.test.client.ask("cluster", "restore", file, "past")
        except ClientError as error:
            if "not in the file store yet" not in str(error):
                raise
            return False
        return True

    def check(self) -> None:
        """After the upgrade, the sale reads as it did. A restore lets staff collect the invoice and settle the consignor."""
        wait_until("the archived sale is readable", lambda: self.test.client.try_ask("lot", "list", "past"), PATIENCE, interval=0.3)
        self.test.assertEqual(released.lost(self.before, self.read()), [])
        file = self.test.directory / "past.gavel"
        self.gavel(f"cluster backup past --to {file}")
        wait_until("the sale is restored", lambda: self.try_restore(file), PATIENCE, interval=0.3)
        self.gavel("sale paid past-0001 70 --by bank")
        self.test.assertEqual(self.gavel("sale bill past"), [])
        self.test.assertEqual([row["open_minor"] for row in self.gavel("sale invoices past")], [0])
        self.test.assertEqual([row["total_minor"] for row in self.gavel("ledger settle past")], [9000])
