"""The off-site copy with a wrong key, an append-only repository, and a replaced server that returns."""

import email.policy
import json
import os
import pathlib
import re
import shutil
import time
from unittest import mock

from alerted import wait_for_finding
from harness import ROOT
from house_backup_test import OffSiteTest
from restic_repository import create_repository
from served import Served, until

REJECTED, UNAVAILABLE = 3, 5
# Restic 0.18 behaves like this if the storage refuses the key.
RETRIES_FOREVER = """trap 'echo "Fatal: context canceled"; echo "Is there a repository at the following location?"; exit 1' TERM
echo "Stat(<config/>) returned error, retrying: The signature does not match your key."
sleep 900 & wait"""


def mail_to(name: str, *machines: Served) -> str:
    """The subjects and texts of the messages and alerts that these machines have written for that person."""
    files = [file for machine in machines for file in machine.folder.rglob("*.eml")]
    messages = [email.message_from_bytes(file.read_bytes(), policy=email.policy.default) for file in files]
    return "\n".join(f"{one['Subject']}\n{one.get_body(('plain',)).get_content()}" for one in messages
                     if f"{name}@example.org" in one["To"])


class OffSiteFaults(OffSiteTest):
    def wait_for_daily_work(self) -> None:
        def count() -> int:
            return len(re.findall("checked (?:and pruned )?the restic repository", self.house.log.read_text()))
        (record,) = self.house.folder.glob("data/restic-copied-*")
        before = count()
        self.let_a_day_pass()
        until("the daily work is done", lambda: count() > before and not record.read_text().startswith("0 "))

    def wrap_restic(self) -> tuple[pathlib.Path, pathlib.Path]:
        """Returns a script that runs before each restic command, and the file that lists those commands."""
        wrapper, fault, calls = (self.directory / name for name in ("restic", "fault", "calls"))
        wrapper.write_text(f'#!/bin/sh\necho $1 >>{calls}\n. {fault}\nexec {shutil.which("restic")} "$@"\n')
        wrapper.chmod(0o755)
        self.enterContext(mock.patch.dict(os.environ, PATH=f"{self.directory}:{os.environ['PATH']}"))
        fault.write_text("")
        return fault, calls

    def test_mail_waits_for_the_first_check(self) -> None:
        """a server that may be replaced sends no e-mail while it reads the repository, but a hanging one holds none for long"""
        fault, _ = self.wrap_restic()
        self.house = house = Served(self, "north").start(f"{self.settings} --set backups.every=0")
        house.open_sale()
        self.back_up()
        house.stop()
        fault.write_text(RETRIES_FOREVER)
        house.start()
        self.assertNotIn("gavel-mail", house.children())
        house.new_bidder("ann", 100)
        until("the bidder gets her e-mail", lambda: house.has_mail_for("ann"))

    def test_refusing_storage(self) -> None:
        """a refused key is shown at once and creates no repository, and a refused deletion is only advice"""
        fault, calls = self.wrap_restic()
        fault.write_text(RETRIES_FOREVER)
        self.house = house = Served(self, "north").start(f"{self.settings} --set backups.keep=1")
        until("the log has the storage's reason", lambda: "signature does not match" in house.log.read_text())
        self.assertNotIn("off-site copy failed", house.log.read_text())
        house.stop()
        house.start("--set backups.every=0 --set machine.backup-command-timeout=1s")
        self.assertIn("cannot open the repository within 1s", wait_for_finding(house, "off_site_copy_failed")["what"])
        house.refuses(f"serve {house.folder} --back-up --claim-repository", UNAVAILABLE, "was not claimed")
        house.stop()
        self.assertEqual(set(calls.read_text().split()), {"cat"})

        fault.write_text("")
        house.start("--set machine.backup-command-timeout=1h")
        until("the backup is copied", lambda: "copied backup" in house.log.read_text())
        self.back_up()
        self.assertNotIn("claimed", house.log.read_text())
        for code in (0, 1):  # Those of restic 0.18 and 0.14.
            fault.write_text(f"[ $1 != forget ] || exit {code}")
            self.wait_for_daily_work()
            self.assertEqual(wait_for_finding(house, "off_site_not_pruned", "--production")["health"], "healthy")
            self.wait_for_findings()
        self.assertNotIn("prune", calls.read_text())
        fault.write_text("")
        self.wait_for_daily_work()
        self.assertIn("checked and pruned", house.log.read_text())
        until("the advice ends", lambda: "off_site_not_pruned" not in house.gaps())

    def test_returning_server(self) -> None:
        """a replaced server that copies again stops the expiry and makes a restore ask, until the repository is claimed"""
        create_repository(self.repository, "s3cret")
        self.house = old = Served(self, "north").start(f"{self.settings} --set backups.every=0 --set backups.keep=1")
        old.open_sale()
        self.back_up()
        self.enterContext(mock.patch.dict(os.environ, self.variables))
        new, spare = Served(self, "south"), Served(self, "west")
        new.name = old.name
        self.house = new.start(f"--restore restic:latest {self.settings}")
        wanted = self.back_up().name
        self.assertEqual(list(new.folder.glob("findings/off_site_*")), [])
        self.assertEqual(len(json.loads(self.restic("snapshots", "--json", "--tag", "gavel-restored=yes"))), 1)

        self.house = old
        self.back_up()
        self.assertEqual(wait_for_finding(old, "off_site_conflict", "--production")["health"], "degraded")
        self.wait_for_daily_work()
        self.assertEqual(len(list(self.repository.glob("snapshots/*"))), 3)
        old.stop()
        restore = spare.arguments("--restore restic:latest --check")
        spare.refuses(restore, REJECTED, f"restic:{self.snapshots()[wanted]}")

        new.ask(f"serve {new.folder} --back-up")
        advice = wait_for_finding(new, "off_site_conflict")["what"].rpartition(": gavel ")[2]
        new.ask(advice.replace("DIR", str(new.folder)))
        until("the alert ends", lambda: "off_site_conflict" not in new.gaps())
        spare.ask(restore)

        # The replaced server writes the last complete snapshot, and the next claim has only a partial backup.
        old.start()
        self.back_up()
        old.stop()
        self.house = new
        complete = self.backups("backup")[-1].name
        self.store().rename(self.directory / "unmounted")
        new.refuses(advice.replace("DIR", str(new.folder)), UNAVAILABLE, "claimed the restic repository")
        spare.refuses(restore, REJECTED, f"complete restic:{self.snapshots()[complete]}")

    def test_replaced_house_holds_mail(self) -> None:
        """a replaced house that returns mails no winner from any machine, but alerts its admin, until it claims the repository"""
        create_repository(self.repository, "s3cret")
        self.house = north = Served(self, "north").start(f"{self.settings} --address 127.0.0.1 --set backups.every=0 --set alerts.after=3s"
                                                         " --set mail.folder=mail")
        north.open_sale()
        north.new_bidder("ann", 100)
        north.ask("account details --name Owner --email owner@example.org", "office")
        link = until("the admin's link arrives", lambda: re.search(r"http\S+token=\S+", mail_to("owner", north)))[0]
        north.ask(f"account verify {link}", "office")
        north.ask(f"files move {self.directory}/shared")
        north.ask(f"cluster invite {north.folder} --store-is-shared")
        south = Served(self, "south").start(f"--join {self.directory}/house.invite")
        north.ask("health --wait 100s --expect 2")
        self.back_up()
        old = [north, south]
        for machine in old:
            machine.stop()

        self.enterContext(mock.patch.dict(os.environ, self.variables))
        self.house = new = Served(self, "west").start(f"--restore restic:latest {self.settings}")
        self.assertIn("change the SMTP password and the Stripe key", new.log.read_text())
        self.back_up()
        new.stop()

        for machine in old:
            machine.launch()
        for machine in old:
            machine.wait_until_ready()
        advice = wait_for_finding(south, "house_replaced")["what"].rpartition(": gavel ")[2]
        # An operator who undoes a mistaken restore is in the same state, so that section must give the same command.
        manual = (ROOT / "tools/docs/how-to/troubleshooting.md").read_text()
        self.assertIn(f"`gavel {advice}`", manual.partition("### `foreign_cluster`")[2].partition("\n#")[0])
        north.ask("sale end may --reason test", "office")
        until("the win is queued", lambda: any(row["kind"] == "won" for row in north.ask("mail list", "office")))
        north.ask("mail retry all", "office")
        north.ask("mail release", "office")
        until("the admin is alerted", lambda: "[house_replaced]" in mail_to("owner", *old))
        time.sleep(5)  # A win is due three seconds after it is queued.
        self.assertNotIn("won lot 1", mail_to("ann", *old))

        self.house = north
        self.back_up()
        new.start()
        new.ask(f"serve {new.folder} --back-up")
        self.assertFalse(new.ask("mail status")["paused"])
        new.stop()
        self.assertTrue(north.ask("mail status")["paused"])
        north.ask(advice.replace("DIR", str(north.folder)))
        until("the winner is told", lambda: "won lot 1" in mail_to("ann", *old))
