"""A web server that has met a mistakenly restored cluster returns to the real one."""

import json

from harness import ClusterTest
from patient_cluster import PATIENCE, PatientCluster
from processes import wait_until
from web_user import fetch


class UndoneRestore(ClusterTest):
    LANE = "patient"
    NODES = 1
    RECORDS = False

    def test_board(self) -> None:
        """after a restore is undone, a sale's board shows the real price and position, although its log is shorter"""
        def wait_for_price(amount: int) -> int:
            def place() -> int | None:
                response = fetch(f"{site}/api/sales/winter", PATIENCE)
                board = json.loads(response.body) if response.status == 200 else {}
                setattr(place, "problem", response.body.decode())
                return int(board["place"]) if board.get("available") and board["views"]["1"]["price"]["minor"] == amount * 100 else None
            return int(wait_until(f"the board shows {amount}", place, PATIENCE, interval=0.3))

        def bid(amount: int) -> None:
            self.client.ask("bid", "winter/1", amount, "--as", "ann" if amount % 20 else "ben", "--yes")

        for line in ("sale add winter Winter", "lot add winter/1 --title Lamp --start 10", "sale register winter --accept --as ann",
                     "sale register winter --accept --as ben", "sale start winter --duration 1h"):
            self.client.ask(*line.split())
        real, backup = self.cluster, self.path("house.gavel")
        self.client.ask("cluster", "backup", "--to", backup)
        bid(10)
        site = self.start_web()
        wait_for_price(10)

        real.kill_all()
        self.cluster = PatientCluster(self.path("restored"), real.name, real.beacon_port, tied=True, options=self.OPTIONS)
        self.cluster.start_from(backup, 1)
        for amount in range(10, 110, 10):
            bid(amount)
        restored_place = wait_for_price(100)

        self.cluster.kill_all()
        self.cluster = real
        self.restart(real.node(1))
        self.assertLess(wait_for_price(10), restored_place)
        bid(20)
        self.assertLess(wait_for_price(20), restored_place)
