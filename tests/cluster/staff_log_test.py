"""What the staff log records on a node that requires no key."""

from cli import NOT_FOUND, OneUserTest
from patient_cluster import PATIENCE
from processes import wait_until
from sniffer_test import Sniffer


class StaffLog(OneUserTest):
    NODES = 1
    LANE = "patient"

    def entries(self) -> list[tuple[str, str, str]]:
        return [(row["account"], row["action"], row["subject"] or row["sale"] or "") for row in self.data("account log")]

    def test_local_admin_and_operator(self) -> None:
        """the log names a local admin, lists an operator's commands, and omits refused ones; the sniffer names a call"""
        self.typed("account add office --role house")
        self.typed("cluster log-level n1 info")
        self.typed("login office")
        self.typed("account add ann --role bidder")
        self.typed("account reset ann")
        self.typed("account reset nobody", NOT_FOUND)
        self.typed("sale add winter Winter")
        self.typed("cluster backup --to house.gavel")
        expected = [("(operator key)", "add_account", "office"), ("(operator key)", "change_log_level", "info"),
                    ("office", "add_account", "ann"), ("office", "reset_password", "ann"), ("office", "create_sale", "winter"),
                    ("office", "back_up", "")]
        wait_until("every action is logged", lambda: len(self.entries()) >= len(expected), PATIENCE)
        self.assertCountEqual(self.entries(), expected)

        live = Sniffer(self, "live", "-o", "jsonl", "type=Call")
        wait_until("the sniffer names the query",
                   lambda: self.entries() and any(row["words"].startswith("customers::AskChanges, ") for row in live.rows()), PATIENCE)
        self.assertEqual(live.end(), 0, live.said())
