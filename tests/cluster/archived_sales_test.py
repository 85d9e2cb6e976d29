"""An archived sale on three nodes: its reads, whose paddles it shows, a correction, and automatic archiving."""

import json
import pathlib
from typing import Any

import people_test
from examples_test import commands
from people_test import NOT_AUTHORISED, REJECTED, USAGE
from processes import wait_until

PAGE = "tools/docs/how-to/archive-sales.md"


class ArchivedSales(people_test.PeopleTest):
    NODES = 3
    RECORDS = False
    OPTIONS = (*people_test.PeopleTest.OPTIONS, "--retain-closed", "1", "--allow-restore")

    def staff(self, *lines: str) -> None:
        for line in lines:
            self.gavel("office", line)

    def own_copies(self) -> list[pathlib.Path]:
        return [node.data / "archive" / "winter.gavel" for node in self.cluster.nodes]

    def wait_until_only_stored(self) -> None:
        for file in self.own_copies():
            wait_until("the replica has retired", file.exists, 90)
            file.unlink()

    def reads(self) -> list[Any]:
        return [self.data(who, line) for who, line in (
            ("office", "sale export winter bids"), ("office", "sale export winter results"), ("office", "sale bidders winter"),
            ("office", "sale audit winter"), ("guest", "lot show winter/1"), ("ann", "sale mine"), ("ann", "sale invoices winter"))]

    def lots_of(self, who: str) -> list[str]:
        lots = self.data(who, "sale mine")["lots"]
        self.assertEqual(self.data(who, "sale mine winter")["lots"], lots)
        return [row["lot"] for row in lots]

    def test_archive(self) -> None:
        """an archived sale responds as before, follows merges and unlinks, and can be corrected and archived again"""
        for who in ("ann", "bob"):
            self.sign_up(who)
        self.staff("person add --name 'Bob Roe' --sale winter", "person add --name 'Robert Roe'", "person add --name 'Sue Poe'",
                   "lot add winter/1 --title Vase --start 10 --reserve 55 --seller Poe", "lot add winter/2 --title Jug --start 10",
                   "sale start winter --duration 1h", "bid winter/2 20 --for person:1")
        self.gavel("ann", "sale register winter --accept")
        self.gavel("ann", "bid winter/1 --max 77")
        self.staff("sale end winter --reason over --yes", "sale bill winter", "ledger settle winter")
        before = self.reads()
        self.staff("sale archive winter --unsettled --yes")
        self.wait_until_only_stored()
        self.assertEqual(self.reads(), before)
        self.assertEqual([(row["title"], row["sold"]) for row in self.data("guest", "sale list --all")], [("Winter", 2)])
        self.gavel("ann", "sale bidders winter", NOT_AUTHORISED)
        self.gavel("office", "cluster backup winter --to secret.gavel", NOT_AUTHORISED)
        self.assertIn("is archived", self.gavel("office", "lot add winter/3 --title Rug --start 10", REJECTED))
        self.check_links()
        self.check_correction()
        self.check_automatic_archiving()

    def check_links(self) -> None:
        self.assertEqual(self.lots_of("bob"), [])
        self.staff("person merge 1 2 --yes", "person link 2 bob")
        wait_until("the link counts", lambda: self.data("bob", "sale mine")["lots"], 30, interval=0.2)
        self.assertEqual(self.lots_of("bob"), ["2"])
        for who, line in (("bob", "account export"), ("office", "person export 2")):
            self.assertEqual([one["sale"] for one in json.loads(self.run_as(who, line).stdout)["sales"]], ["winter"])
        self.staff("person unlink 2")
        wait_until("the unlink counts", lambda: not self.data("bob", "sale mine")["lots"], 30, interval=0.2)
        self.assertEqual(self.lots_of("bob"), [])

    def check_correction(self) -> None:
        self.staff("person confirm winter --seller Poe --person 3")
        for command in commands(PAGE, "Correct an archived sale"):
            self.gavel("ops", command.removeprefix("gavel "))
        self.assertEqual(self.data("office", "sale bill winter"), [])
        self.assertEqual(self.data("office", "ledger settle winter"), [])
        self.staff("lot cancel winter/2 --reason forgery --yes")

    def check_automatic_archiving(self) -> None:
        self.gavel("office", "cluster settings --archive-after 90", USAGE)
        self.gavel("ann", "cluster settings --archive-after 1s", NOT_AUTHORISED)
        self.staff("cluster settings --archive-after 1s", "sale add planned Planned", "lot add planned/1 --title Rug --start 10",
                   "sale add empty Empty", "lot add empty/1 --title Mat --start 10", "sale end empty --reason over --yes")
        wait_until("only the settled sale is archived",
                   lambda: [row["sale"] for row in self.data("guest", "sale list")] == ["planned", "winter"], 60, interval=0.2)
        for row in self.data("office", "ledger list winter"):
            if row["open_minor"]:
                command = "sale paid" if row["type"] == "invoice" else "ledger payout"
                self.staff(f"{command} {row['document']} --by bank")
        self.wait_until_only_stored()
        self.assertEqual(self.data("guest", "sale show winter")["sold"], 1)
        self.assertIn("latest archive", self.gavel("ops", "cluster restore winter.gavel winter", REJECTED))


class MovedAfterArchiving(people_test.PeopleTest):
    NODES = 1
    RECORDS = False

    def test_move(self) -> None:
        """the stored copy of an archived sale records a lot that moves out of it later"""
        def stored_copies() -> list[bytes]:
            files = (path.read_bytes() for path in self.path("store").rglob("?" * 64) if path.is_file())
            return [data for data in files if b"Vase" in data]

        self.gavel("ops", f"files move {self.path('store')}")
        for line in ("sale add spring Spring", "lot add winter/1 --title Vase --start 10", "sale end winter --reason over --yes",
                     "sale archive winter --yes"):
            self.gavel("office", line)
        wait_until("the sale is stored", stored_copies, 30, interval=0.2)
        self.gavel("office", "lot move winter/1 spring")
        wait_until("the sale is stored again", lambda: any(b"spring" in data for data in stored_copies()), 30, interval=0.2)
        node = self.cluster.nodes[0]
        self.gavel("office", "sale add summer Summer")  # This commits after the node's record of the copy.
        node.process.end(30)
        self.cluster.launch(node, ["--retain-closed", "1"])
        own_copy = node.data / "archive" / "winter.gavel"
        wait_until("the replica has retired", own_copy.exists, 90)
        own_copy.unlink()
        self.gavel("ops", "cluster backup winter --to winter.gavel")
        self.assertIn(b"spring", self.path("winter.gavel").read_bytes())
