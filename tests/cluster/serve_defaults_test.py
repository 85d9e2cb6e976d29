"""With its default settings, `gavel serve` books no simulated money, loses no e-mail and sends no password in clear."""

import os
import pty
import re
import subprocess
from unittest import mock

from alerted import AlertTest, wait_for_finding
from patient_cluster import PATIENCE
from processes import plain_environment
from served import Served, until
from shifted_clock import ShiftedClock
from smtp_inbox import PASSWORD, USER


class SafeDefaults(AlertTest):
    def test_local_house_goes_public(self) -> None:
        """a local house takes no card payment, and once it is public, its e-mail waits for an SMTP server"""
        house = Served(self, "north").start("--set backups.every=0")
        house.open_sale()
        house.new_bidder("ann", 100)
        until("a local house writes to its folder", lambda: house.has_mail_for("ann"))
        house.stop()
        unsent = sorted(house.folder.glob("mail/*.eml"))

        house.start(f"--set site.url=http://127.0.0.1:{house.port + 13}")
        self.assertEqual((house.ready["mail"], house.ready["payment"]), ("none", "none"))
        self.assertIn(f"has {len(unsent)} message", house.log.read_text())
        house.new_bidder("ben", 200)
        house.ask("sale end may --reason test", "office")
        files = house.ask("files verify")["files"]
        (self.directory / "gavel").write_bytes((self.programs / "gavel").read_bytes())
        (self.directory / "gavel").chmod(0o755)
        with mock.patch.object(self, "programs", self.directory), mock.patch.dict(os.environ, PATH="/nowhere"):
            self.assertIn("gavel-pdf is not installed", house.run("sale bill may", "office").stderr)
        until("the house still stores PDF files", lambda: house.ask("files verify")["files"] > files)
        house.ask("login ben", "ben")
        house.refuses("sale pay may-0001", 3, "takes no card payments", "ben")
        self.assertEqual(house.still_open(), "200.00 EUR")
        self.assertLessEqual({"mail_not_sent"}, house.gaps() - {"cannot_start"})
        house.stop()
        self.assertEqual(sorted(house.folder.rglob("*.eml")), unsent)

        house.start(f"--set mail.smtp=smtp://127.0.0.1:{self.inbox.port} --set mail.from=bids@example.org --set mail.user={USER}"
                    f" --set 'mail.password={PASSWORD}' --set 'mail.options=--smtp-ca {self.inbox.certificate}'")
        self.inbox.wait_for("ben@example.org", "Invoice")
        self.verify_admin(house)
        self.check_rehearsal(house)
        house.stop()

        house.start("--set mail.smtp= --set mail.user= --set mail.password=")
        house.refuses(f"serve {house.folder} --test-alert", 5, "set mail.smtp")
        house.stop()
        house.start("--set mail.folder=outbox --set 'payment.options=--approve 100'")
        house.ask(f"serve {house.folder} --test-alert")
        house.ask("sale pay may-0001", "ben")
        house.ask("ledger send may-0001", "office")
        until("the named folder has the alert and the invoice", lambda: len(list(house.folder.glob("outbox/*.eml"))) >= 2)

    def check_rehearsal(self, house: Served) -> None:
        """A rehearsal's mail goes to its own folder."""
        restore = "--rehearse --restore " + house.ask(f"serve {house.folder} --back-up")["backup"]
        copy = Served(self, "south").start(restore + " --set backups.every=0")
        token = copy.api("account/sign-up", {"name": "cy", "password": "seven green umbrellas"})["token"]
        copy.api("person", {"details": {"name": "Cy", "email": "cy@example.org"}}, token)
        until("the rehearsal writes to its folder", lambda: copy.has_mail_for("cy"))
        self.assertEqual(self.inbox.messages("cy@example.org"), [])
        copy.stop()
        copy.refuses(copy.arguments(restore), 3, "name a new folder")

    def test_plaintext(self) -> None:
        """a site on a network address needs HTTPS, a proxy or an explicit choice, which is not saved"""
        house = Served(self, "north")
        check = f"serve {house.folder} --listen 0.0.0.0:{house.port + 13} --set site.url=http://bid.example --set machine.port={house.port}"
        house.refuses(check, 2, "--allow-plaintext")
        self.assertFalse(house.folder.exists())
        house.ask(check + " --check --allow-plaintext")
        house.refuses(f"serve {house.folder}", 2, "Passwords would cross the network")
        self.assertFalse((house.folder / "data").exists())
        for choice, warns in (("1", False), ("0", True)):
            house.prefix = ["env", f"GAVEL_ALLOW_PLAINTEXT={choice}"]
            self.assertEqual("GAVEL_ALLOW_PLAINTEXT=1" in str(house.ask(check + " --check")["warnings"]), warns)
        house.prefix = []
        for options in ("--proxy 192.0.2.7", "--allow-plaintext"):
            house.ask(f"{check} --check --set 'site.options={options}'")

    def test_check_of_a_plaintext_site(self) -> None:
        """--check lacks the service's environment, so it refuses only a change into plaintext"""
        house = Served(self, "north")
        check, listen = f"serve {house.folder} --check", f"--listen 0.0.0.0:{house.port + 13} --set site.url=http://bid.example"
        house.refuses(f"{check} {listen}", 2, "--allow-plaintext")
        house.ask(f"{check} {listen} --set machine.port={house.port} --allow-plaintext")
        for options in ("", "--set backups.keep=31", "--set site.url=http://sale.example"):
            self.assertIn("GAVEL_ALLOW_PLAINTEXT=1", str(house.ask(f"{check} {options}")["warnings"]))
        self.assertRegex((house.folder / "house.toml").read_text(), "(?s)sale.example.*keep = .?31")
        house.refuses(f"{check} --set site.options=--no-such-option", 2, "--no-such-option")
        self.assertNotIn("PLAINTEXT", str(house.ask(f"{check} --set 'site.options=--proxy 192.0.2.7'")["warnings"]))
        house.refuses(f"{check} --set site.options=", 2, "Passwords would cross the network")

    def test_restore_of_an_old_backup(self) -> None:
        """a restore never waits for the clock, however old the backup is"""
        clock = ShiftedClock(self.directory)
        prefix = ["env", *(f"{name}={value}" for name, value in clock.env.items())]
        house = Served(self, "north", prefix).start("--set backups.every=0")
        house.open_sale()
        backup = house.ask(f"serve {house.folder} --back-up")["backup"]
        house.stop()
        clock.set(days=40)
        restored = Served(self, "south", prefix)
        restored.launch(f"--restore {backup}")
        until("the house serves or waits", lambda: re.search("clock_unconfirmed|(?m:^{)", restored.log.read_text()))
        self.assertNotIn("clock_unconfirmed", restored.log.read_text())
        restored.wait_until_ready()

    def test_wrong_clock(self) -> None:
        """after a long downtime, the house waits until the operator confirms the date, by an option or at a terminal"""
        clock = ShiftedClock(self.directory)
        house = Served(self, "north", ["env", *(f"{name}={value}" for name, value in clock.env.items())])
        house.start("--set backups.every=0").stop()
        clock.set(days=40)
        house.launch()
        wait_for_finding(house, "clock_unconfirmed")
        self.assertNotRegex(house.log.read_text(), "Is today|setup_url")
        house.stop()
        house.start("--trust-clock").stop()

        clock.set(days=80)
        for answer, result in (("n", "the house waits until"), ("y", "Gavel is serving")):
            terminal, device = pty.openpty()
            self.addCleanup(os.close, terminal)
            os.set_blocking(terminal, False)
            screen = bytearray()

            def shows(text: str) -> bool:
                try:
                    screen.extend(os.read(terminal, 65536))
                except BlockingIOError:
                    pass
                return text in screen.decode(errors="replace")
            with subprocess.Popen(["setsid", "--ctty", *house.command(house.arguments(""))], stdin=device, stdout=device, stderr=device,
                                  env=plain_environment()) as serve:
                try:
                    until("it asks", lambda: shows("Is today"))
                    os.write(terminal, f"{answer}\n".encode())
                    until(result, lambda: shows(result))
                finally:
                    print(screen.decode(errors="replace"))
                    serve.terminate()
                    serve.wait(PATIENCE)
                    os.close(device)
            self.assertEqual(b"Gavel is serving" in screen, answer == "y")
