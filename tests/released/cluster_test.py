#!/usr/bin/env python3
"""A cluster of today's nodes on the data of released ones.   cluster_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import datetime
import json
import pathlib
import sys
import tempfile
import unittest

import released

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / folder) for folder in ("tools/cluster", "tests/cluster")]

from client import EXIT_NOT_FOUND  # noqa: E402
from corruption_reports import fail_on_corruption  # noqa: E402
from patient_cluster import PATIENCE, PatientCluster  # noqa: E402
from processes import wait_until  # noqa: E402

A_YEAR = 366 * 86400  # the longest that a closed auction's log is kept


def desk_runs() -> bool:
    return datetime.datetime.now(datetime.timezone.utc) < released.DESK_ENDS


class ReleasedData(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="gavel-released-")))
        fail_on_corruption(self, self.directory)

    def start(self) -> None:
        released.unpack("data.tar.xz", self.directory)
        self.cluster = PatientCluster(self.directory, released.CLUSTER, tied=True, options=("--retain-closed", A_YEAR))
        self.addCleanup(self.cluster.kill_all)
        self.cluster.start(3)
        self.cluster.wait_joined()
        self.client = self.cluster.client()

    def history(self, auction: str) -> object:
        """Of the house, or of the archive that it names when the log was kept for long enough."""
        code, output, message = self.client.run("-o", "json", "auction", "history", auction)
        if code == EXIT_NOT_FOUND:
            file = next(self.directory.glob(f"n*/archive/{auction}.gavel"))
            code, output, message = self.client.run("-o", "json", "auction", "history", auction, "--file", file)
        self.assertEqual(code, 0, message)
        return json.loads(output)

    def room(self, name: str) -> list[dict]:
        """What was said there, and bid."""
        code, output, message = self.client.run("-o", "jsonl", "room", "chat", name, "--as", "newcomer")
        self.assertEqual(code, 0, message)
        return [row for row in map(json.loads, output.splitlines()) if row.get("kind") in ("said", "bid")]

    def test_three_data_directories_hold_what_they_held_and_the_sale_goes_on(self):
        self.start()
        items, rooms = released.answer("items"), released.answer("rooms")
        if not desk_runs():
            result = wait_until("the desk is sold", lambda: self.client.result("desk"), PATIENCE)
            self.assertEqual((result["winner"], result["bids"]), ("Zoë Müller", 2))
            items = [{**row, "state": "sold"} if row["id"] == "desk" else row for row in items]
            rooms = [row for row in rooms if row["room"] != "desk"]  # it goes with its auction
        self.assertEqual(released.lost(items, self.client.ask("auction", "item", "list")), [])
        self.assertEqual(released.lost(released.answer("likes"), self.client.ask("auction", "likes")), [])
        self.assertEqual(released.lost(released.answer("result"), self.client.ask("auction", "result", "lamp")), [])
        for auction in ("lamp", "desk"):
            self.assertEqual(released.lost(released.answer(auction), self.history(auction)), [])
        self.assertEqual(released.lost(rooms, self.room("lobby") + (self.room("desk") if desk_runs() else [])), [])

        if desk_runs():
            bid = self.client.ask("bid", "desk", "340.00", "--as", "cleo")
            self.assertEqual((bid["verdict"], bid["ordinal"]), ("accepted", 3))
        self.client.start_auction("later", 60)
        self.assertEqual(self.client.ask("bid", "later", "7.00", "--as", "ann")["verdict"], "accepted")
        self.assertEqual(self.client.ask("auction", "like", "desk", "5")["total"], 17)
        for group in ("directory", "later", "lobby", "likes"):
            code, output, message = self.client.run("-o", "json", "cluster", "verify", group)
            self.assertEqual(code, 0, message)
            self.assertEqual([row["verdict"] for row in json.loads(output)], ["agrees"] * 3)

    def test_a_cluster_is_founded_from_a_backup(self):
        self.cluster = PatientCluster(self.directory / "again", tied=True)
        self.addCleanup(self.cluster.kill_all)
        self.cluster.start_from(released.FORMAT_1 / "house.gavel", 1)
        self.client = self.cluster.client()
        self.client.wait_for_leader("directory")
        self.assertEqual(released.lost(released.answer("desk"), self.history("desk")), [])
        self.assertEqual(released.lost(released.answer("likes"), self.client.ask("auction", "likes")), [])


if __name__ == "__main__":
    unittest.main()
