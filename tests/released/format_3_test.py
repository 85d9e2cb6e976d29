#!/usr/bin/env python3
"""People, the ledger, files and mail as version 1.1.0 left them.   format_3_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import lzma
import pathlib
import unittest
from typing import Any

import format_2_test
import released
from patient_cluster import PATIENCE
from processes import wait_until


class Format3(format_2_test.Format2):
    samples = released.FORMAT_3
    groups = [*format_2_test.Format2.groups, "spring", "house/ledger", "house/people"]
    bidders = 5
    recovery_code = "tcon-a733-jttv-5mot"
    mail_about_accounts = {"verify"}  # A restore does not hold these kinds.
    timed_mail: set[str] = set()  # The age of the samples decides whether the queue has messages about these.

    def file_store(self) -> pathlib.Path:
        (store,) = self.directory.glob("n?-files/*")
        return store

    def backup(self) -> pathlib.Path:
        backup = self.directory / "house.gavel"
        backup.write_bytes(lzma.decompress((self.samples / "house.gavel.xz").read_bytes()))
        return backup

    def test_a_backup_counts_bidders_instead_of_paddle_numbers(self) -> None:
        self.make_cluster(self.directory)
        self.assertIn(f", {self.bidders} bidders", str(self.gavel("cluster", "verify", "--file", self.backup())))

    def test_a_cluster_is_founded_from_the_backup(self) -> None:
        super().test_a_cluster_is_founded_from_the_backup()
        wait_until("the backup's e-mail is held", lambda: self.gavel("mail", "status")["held"] > 0, PATIENCE)
        mail = [row for row in self.answer_to("mail list") if row["about"] not in self.timed_mail]
        self.assertEqual({row["kind"] for row in mail if not row["held"]}, self.mail_about_accounts)

    def start_on_the_data(self) -> None:
        super().start_on_the_data()
        # The data names the store by the absolute path that it had when it was written.
        self.gavel("files", "use", self.file_store(), "--yes")

    def answer_to(self, command: str) -> Any:
        answer = super().answer_to(command)
        # The test's own `gavel files use` adds an entry to the log.
        return [row for row in answer if row["action"] != "change_file_store"] if command == "account log" else answer

    def assert_holds_what_it_held(self) -> None:
        issued = {file.read_bytes() for file in self.file_store().glob("files/*/*")}
        super().assert_holds_what_it_held()
        for row in self.gavel("ledger", "list"):
            pdf = self.directory / f"{row['document']}.pdf"
            self.gavel("ledger", "pdf", row["document"], pdf)
            self.assertTrue(pdf.read_bytes() in issued, f"{pdf.name} differs from the issued PDF")
        self.gavel("login", "carl", typed=f"correct horse\n{self.recovery_code}\n")
        self.assertEqual(self.gavel("account", "totp")["recovery_codes_left"], 9)


if __name__ == "__main__":
    unittest.main()
