"""Default and standing terms, bank accounts, drafts and rescheduling, from the CLI."""

import shlex
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import mail_test
from cli import USAGE, REJECTED
from harness import ClusterTest
from patient_cluster import PATIENCE
from processes import wait_until

IBAN = "DE89370400440532013000"


class Preparation(mail_test.MailTest):
    NODES = 1
    LANE = "patient"
    start_nodes = ClusterTest.start_nodes  # Fixed ports are safe only in the "idle" lane.

    def office(self, line: str, code: int = 0) -> Any:
        return self.typed("office", *shlex.split(line), code=code)

    def test_simultaneous_edits(self) -> None:
        """of simultaneous commands, only one adds a number, and no other addition or correction is refused or lost"""
        def exit_codes(lines: list[str]) -> list[int]:
            with ThreadPoolExecutor(len(lines)) as pool:
                return [done.returncode for done in pool.map(lambda line: self.run_as("office", line, None), lines)]

        self.office("sale add winter Winter")
        codes = exit_codes([f"lot add winter/1 --title Clock{i} --start 10" for i in range(8)])
        self.assertEqual(sorted(codes), [0] + [REJECTED] * 7)
        corrections = [f"lot correct winter/1 {option}" for option in ("--start 20", "--maker Breguet", "--category Clocks")]
        self.assertEqual(exit_codes([f"lot add winter/{i} --title Jug --start 10" for i in range(2, 14)] + corrections), [0] * 15)
        self.assertEqual(len(self.office("lot list winter")), 13)
        shown = str(self.office("lot show winter/1"))
        for value in (f"Clock{codes.index(0)}", "20.00", "Breguet", "Clocks"):
            self.assertIn(value, shown)

    def test_from_stock_to_settlement(self) -> None:
        """lots go from stock to a sale, bidders and consignors get e-mail about changes, and a standing commission survives a merge"""
        self.start_adapter()
        for line in ("account add office --role house", "login office", "sale defaults --premium 25 --commission 20",
                     "person add --name 'Sue Miller' --email sue@example.org", "person add --name 'S. Miller'",
                     "person terms 2 --commission 10", f"person bank 2 --holder 'Sue Miller' --number {IBAN}", "person merge 2 1 --yes",
                     "sale add stock Stock --draft", "sale add winter Winter --draft --premium 22 --viewing 'Friday, 10 to 6'",
                     "lot add stock/1 --title Clock --start 1000 --seller person:1", "lot add winter/1 --title Lamp --start 10",
                     "lot add winter/2 --title Duplicate --start 10", "lot assign stock 1 --to winter", "lot delete winter/2 --yes",
                     "lot renumber winter/1 7", "sale start winter --duration 9d", "sale start winter --duration 1d"):
            self.office(line)
        self.assertEqual(self.office("lot reorder winter 3 --before 7"), [{"lot": "3", "to": "1"}, {"lot": "7", "to": "2"}])
        self.assertEqual(self.office("person merge 2 1")["id"], 1)
        self.assertIn("given twice", self.office("person merge 1 1 --yes", REJECTED))
        sale = self.office("sale publish winter")
        self.assertEqual([sale["premium"], sale["commission"], sale["viewing"]], ["22%", "20%", "Friday, 10 to 6"])
        self.assertIn("the sale is published", self.office("lot delete winter/2 --yes", REJECTED))

        self.assertIn("check digits", self.office(f"person bank 1 --holder Sue --number {IBAN[:-1]}1", USAGE))
        self.assertEqual(self.office("person bank 1")["number"], IBAN)
        self.assertEqual(self.office("person export 1")["bank_account"]["number"], IBAN)
        self.assertNotIn(IBAN, self.inbox.wait_for("sue@example.org", "bank details")["text"])
        self.assertIn(("office", "change_bank_account"), [(row["account"], row["action"]) for row in self.office("account log")])

        self.office("person add --name 'Ann Lee' --email ann@example.org --sale winter")
        self.office("bid winter/1 1000 --bidder person:3")
        self.assertIn("cannot close earlier", self.office("sale reschedule winter --duration 1h --reason Storm", REJECTED))
        self.office("sale reschedule winter --duration 2d --reason Storm")
        self.assertIn("The first lot closes on", self.inbox.wait_for("ann@example.org", "New times for Winter")["text"])

        wait_until("the ledger knows of the merge", lambda: self.office("person terms 1")["commission"], PATIENCE)
        self.office("sale end winter --reason Done --yes")
        self.assertIn("in the sale winter, the commission changes", self.office("person terms 1 --commission 12", REJECTED))
        self.office("sale bill winter")
        for line in ("ledger settle winter --preview", "ledger settle winter"):
            self.assertIn("900.00", str(self.office(line)))
        self.assertEqual(self.office("person terms 1 --commission 12")["commission"], "12%")

        for line in ("person add --name 'Tom Gone'", f"person bank 4 --holder Tom --number {IBAN}", "person delete 4 --yes"):
            self.office(line)
        wait_until("the bank account is deleted with the person", lambda: not self.office("person bank 4")["number"], PATIENCE)
