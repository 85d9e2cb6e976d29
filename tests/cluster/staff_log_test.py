"""What the staff log records on a node that requires no key."""

import json
import shlex
import subprocess
from typing import Any

from harness import ClusterTest
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import plain_environment, wait_until
from sniffer_test import Sniffer


class StaffLog(ClusterTest):
    NODES = 1
    LANE = "patient"

    def gavel(self, line: str, succeeds: bool = True) -> Any:
        command = self.cluster.client().command("--timeout", PATIENCE, "-o", "json", *shlex.split(line))
        done = subprocess.run(command, input="correct horse battery\n", capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False,
                              cwd=self.directory, env={**plain_environment(), "XDG_STATE_HOME": str(self.directory / "user")})
        self.assertEqual(done.returncode == 0, succeeds, f"{line}: {done.stderr}")
        return json.loads(done.stdout) if succeeds else None

    def entries(self) -> list[tuple[str, str, str]]:
        return [(row["account"], row["action"], row["subject"] or row["sale"] or "") for row in self.gavel("account log")]

    def test_local_admin_and_operator(self) -> None:
        """the log names a local admin, lists an operator's commands, and omits refused ones; the sniffer names a call"""
        self.gavel("account add office --role house")
        self.gavel("cluster log-level n1 info")
        self.gavel("login office")
        self.gavel("account add ann --role bidder")
        self.gavel("account reset ann")
        self.gavel("account reset nobody", succeeds=False)
        self.gavel("sale add winter Winter")
        self.gavel("cluster backup --to house.gavel")
        expected = [("(operator key)", "add_account", "office"), ("(operator key)", "change_log_level", "info"),
                    ("office", "add_account", "ann"), ("office", "reset_password", "ann"), ("office", "create_sale", "winter"),
                    ("office", "back_up", "")]
        wait_until("every action is logged", lambda: len(self.entries()) >= len(expected), PATIENCE)
        self.assertCountEqual(self.entries(), expected)

        live = Sniffer(self, "live", "-o", "jsonl", "type=Call")
        wait_until("the sniffer names the query",
                   lambda: self.entries() and any(row["words"].startswith("customers::AskChanges, ") for row in live.rows()), PATIENCE)
        self.assertEqual(live.end(), 0, live.said())
