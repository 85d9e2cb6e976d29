"""An archived sale on three nodes: its reads, whose paddles it shows, a correction, and automatic archiving."""

import json
import pathlib
from typing import Any

import people_test
from cli import NOT_AUTHORISED, REJECTED, USAGE
from examples_test import commands
from harness import no_faults
from patient_cluster import PATIENCE
from processes import wait_until

PAGE = "tools/docs/how-to/archive-sales.md"
NOT_FOUND = 4


class ArchiveTest(people_test.PeopleTest):
    NODES = 1
    RECORDS = False
    OPTIONS = (*people_test.PeopleTest.OPTIONS, "--retain-closed", "1", "--allow-restore")

    def staff(self, *lines: str) -> None:
        for line in lines:
            self.gavel("office", line)

    def own_copies(self) -> list[pathlib.Path]:
        return [node.data / "archive" / "winter.gavel" for node in self.cluster.nodes]

    def wait_until_only_stored(self) -> None:
        for file in self.own_copies():
            wait_until("the replica has retired", file.exists, PATIENCE)
            file.unlink()

    def reopen(self) -> None:
        for command in commands(PAGE, "Correct an archived sale"):
            self.gavel("ops", command.removeprefix("gavel "))


@no_faults
class ArchivedSales(ArchiveTest):
    NODES = 3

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
                   "sale start winter --duration 1h", "bid winter/2 20 --bidder person:1")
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
        self.assertIn("is archived", self.gavel("office", "lot add winter/3 --title Rug --start 10", NOT_FOUND))
        self.assertIn("already archived", self.gavel("office", "sale archive winter --yes", NOT_FOUND))
        self.check_links()
        self.check_correction()
        self.check_automatic_archiving()

    def check_links(self) -> None:
        self.assertEqual(self.lots_of("bob"), [])
        self.staff("person merge 1 2 --yes", "person link 2 bob")
        wait_until("the link counts", lambda: self.data("bob", "sale mine")["lots"], PATIENCE, interval=0.2)
        self.assertEqual(self.lots_of("bob"), ["2"])
        for who, line in (("bob", "account export"), ("office", "person export 2")):
            self.assertEqual([one["sale"] for one in json.loads(self.run_as(who, line).stdout)["sales"]], ["winter"])
        self.staff("person unlink 2")
        wait_until("the unlink counts", lambda: not self.data("bob", "sale mine")["lots"], PATIENCE, interval=0.2)
        self.assertEqual(self.lots_of("bob"), [])

    def check_correction(self) -> None:
        self.staff("person confirm winter --seller Poe --person 3")
        self.reopen()
        self.assertEqual(self.data("office", "sale bill winter"), [])
        self.assertEqual(self.data("office", "ledger settle winter"), [])
        self.staff("lot cancel winter/2 --reason forgery --yes")

    def check_automatic_archiving(self) -> None:
        self.gavel("office", "cluster settings --archive-after 90", USAGE)
        self.gavel("ann", "cluster settings --archive-after 1s", NOT_AUTHORISED)
        self.staff("cluster settings --archive-after 1s", "sale add planned Planned", "lot add planned/1 --title Rug --start 10",
                   "sale add empty Empty", "lot add empty/1 --title Mat --start 10", "sale end empty --reason over --yes")
        wait_until("only the settled sale is archived",
                   lambda: [row["sale"] for row in self.data("guest", "sale list")] == ["planned", "winter"], PATIENCE, interval=0.2)
        for row in self.data("office", "ledger list winter"):
            if row["open_minor"]:
                command = "sale paid" if row["type"] == "invoice" else "ledger payout"
                self.staff(f"{command} {row['document']} --by bank")
        self.wait_until_only_stored()
        self.assertEqual(self.data("guest", "sale show winter")["sold"], 1)
        self.assertIn("latest archive", self.gavel("ops", "cluster restore winter.gavel winter", REJECTED))


class ChangedBuyers(ArchiveTest):
    def sell_to_ann(self) -> None:
        self.sign_up("ann")
        self.staff("lot add winter/1 --title Vase --start 10 --ownership own", "sale start winter --duration 1h",
                   "sale register winter --bidder ann")
        self.gavel("ann", "bid winter/1 --max 77")
        self.staff("sale end winter --reason over --yes", "sale bill winter", "sale paid winter-0001 --by bank",
                   "sale archive winter --yes")
        self.wait_until_only_stored()

    def wait_for_holder(self, holder: str) -> None:
        def readers(line: str) -> list[str]:
            return [who for who in ("ann", "bob", "cat") if self.data(who, line)["lots"]]

        wait_until(f"only {holder} sees bids", lambda: readers("sale mine winter") == readers("sale mine") == [holder], PATIENCE,
                   interval=0.2)

    def test_reassigned(self) -> None:
        """a paddle's bids follow its invoice after an unlink or a confirmation, also into the reopened sale"""
        self.sell_to_ann()
        for who in ("bob", "cat"):
            self.sign_up(who)
        self.staff("person add --name 'Bob Roe'", "person link 1 ann")
        wait_until("the ledger has the link", lambda: self.data("office", "ledger list --person 1"), PATIENCE, interval=0.2)
        self.staff("person unlink 1", "person link 1 bob")
        self.wait_for_holder("bob")
        self.assertEqual(len(self.data("office", "person export 1")["sales"]), 1)
        self.staff("person add --name 'Cat Poe'", "person link 2 cat", "person confirm winter --paddle 1 --person 2")
        self.wait_for_holder("cat")
        self.assertEqual([len(self.data("office", f"person export {person}")["sales"]) for person in (1, 2)], [0, 1])
        self.reopen()
        self.wait_for_holder("cat")
        self.assertEqual(self.gavel("office", "sale bill winter").strip(), "there are no sold lots left to bill")
        self.staff("person confirm winter --paddle 1 --account ann", "sale archive winter --yes")
        self.wait_until_only_stored()
        self.wait_for_holder("ann")

    def test_deleted(self) -> None:
        """a reopened sale has nothing to bill or reissue for a buyer who has deleted their account"""
        self.sell_to_ann()
        self.gavel("ann", "account delete --yes")
        wait_until("the account is deleted", lambda: self.data("office", "person show 1")["state"] == "deleted", PATIENCE, interval=0.2)
        self.reopen()
        self.assertNotIn("--reissue", self.gavel("office", "sale bill winter"))
        self.assertEqual(self.data("office", "sale bill winter --reissue --preview"), [])
        self.assertEqual(self.data("office", "sale bill winter --reissue"), [])


class StoreDown(ArchiveTest):
    OPTIONS = people_test.PeopleTest.OPTIONS

    def test_move(self) -> None:
        """an export names a sale that is not stored yet, and a late move reaches the store despite an outage and a restart"""
        store, away = self.path("store"), self.path("away")
        self.gavel("ops", f"files move {store}")
        store.rename(away)
        self.staff("person add --name 'Bob Roe'", "sale add spring Spring", "lot add winter/1 --title Vase --start 10",
                   "sale end winter --reason over --yes", "sale archive winter --yes")
        self.assertIn("already archived", self.gavel("office", "sale archive winter --yes", REJECTED))
        wait_until("the export names the sale", lambda: self.data("office", "person export 1").get("unavailable_sales") == ["winter"],
                   PATIENCE)
        away.rename(store)
        wait_until("the sale is stored", lambda: "unavailable_sales" not in self.data("office", "person export 1"), PATIENCE, interval=0.2)

        store.rename(away)
        self.staff("lot move winter/1 spring")
        node = self.cluster.nodes[0]
        node.process.end(30)
        self.cluster.launch(node, ["--retain-closed", "1"])
        self.staff("sale add summer Summer")
        away.rename(store)
        self.wait_until_only_stored()
        self.assertEqual([row["state"] for row in self.data("office", "sale moves winter")], ["moved"])
