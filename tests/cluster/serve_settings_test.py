"""`gavel serve` with mistakes in its settings, under systemd, and behind Caddy."""

import contextlib
import json
import os
import shutil
import signal
import socket
import ssl
import subprocess
import unittest
from typing import Iterator
from unittest import mock

import procfs
from advice_test import FAKETIME
from processes import Process
from served import DOMAIN, PATIENCE, Served, ServeTest, until

USERS = "--set users.node=daemon --set users.web=www-data --set users.mail=mail --set users.caddy=proxy"


@contextlib.contextmanager
def paused(pid: int) -> Iterator[None]:
    os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


def failed_services(house: Served) -> set[str]:
    findings = json.loads(house.run("health -o json").stdout)["findings"]
    return {name for name in ("mail", "payment") for one in findings if one["code"] == "cannot_start" and f"the {name} " in one["what"]}


class Settings(ServeTest):
    def test_check(self) -> None:
        """--check runs each program's validation, saves only valid settings and creates no data"""
        house = Served(self, "north")
        house.ask(house.arguments("--check"))
        check, file = f"serve {house.folder} --check", house.folder / "house.toml"
        saved, entries = file.read_text(), sorted(house.folder.iterdir())
        for wrong, words in (("machine.options=--alow-restore", "--alow-restore"),
                             ("site.certificate=chian.pem --set site.url=https://bid.example", "chian.pem"),
                             ("mail.smtp=127.0.0.1:58x --set mail.from=bids@example.org", "expected HOST:PORT"),
                             ("'payment.options=--poll soon'", "--poll"), ("backups.folder=house.toml/a", "is not a folder"),
                             (f"site.listen=127.0.0.1:{house.port + 1}", "both use port")):
            house.refuses(f"{check} --set {wrong}", 2, words)
        house.refuses(f"serve {house.folder} --set mail.options=--langage", 2, "nothing was saved")
        self.assertEqual(file.read_text(), saved)
        metrics = house.port + 16
        with contextlib.ExitStack() as others:
            for port in (house.port + 13, house.port + 3, metrics):
                others.enter_context(socket.create_server(("127.0.0.1", port)))
            hidden, missing, busy, node, metered = house.ask(
                f"{check} --domain {DOMAIN} --set backups.folder=/var/tmp/{self.directory.name}/b"
                f" --set machine.options=--metrics=127.0.0.1:{metrics}")["warnings"]
        self.assertIn("/b does not exist", missing)
        self.assertIn(f"machine.port: another program listens on 127.0.0.1:{house.port + 3}", node)
        self.assertIn(f"machine.options: another program listens on 127.0.0.1:{metrics}", metered)
        self.assertIn("backups.folder: the service gavel-serve cannot see /var/tmp", hidden)
        self.assertIn("site.listen: another program", busy)
        self.assertEqual(sorted(house.folder.iterdir()), entries)
        self.assertFalse((house.folder / "data").exists())

    @unittest.skipUnless(os.geteuid() == 0, "only root can run programs as other users")
    def test_folders(self) -> None:
        """folders are checked as their user, who can enter the parents that Gavel creates, and use a restore on a new disk"""
        self.directory.chmod(0o755)
        (self.directory / "bin").mkdir()
        for name in ("gavel", "gavel-node", "gavel-web", "gavel-mail", "gavel-payment"):
            shutil.copy(self.programs / name, self.directory / "bin")
        self.programs = self.directory / "bin"
        house = Served(self, "north")
        (self.directory / "private").mkdir(0o700)
        for name, words in (("backups.folder", "daemon cannot enter"), ("files.store", "daemon cannot write"),
                            ("site.certificates", "proxy cannot enter")):
            house.refuses(house.arguments(f"--check {USERS} --domain {DOMAIN} --set {name}={self.directory}/private/a"), 2, words)
        house.start(f"{USERS} --set backups.every=0 --set backups.folder={self.directory}/srv/backups/gavel/")
        house.ask(f"serve {house.folder} --back-up")

        house.stop()
        shutil.rmtree(house.folder / "data")
        (house.folder / "data").symlink_to(self.directory / "disk")
        house.refuses(house.arguments("--restore"), 1, "which does not exist. Mount its disk")
        (self.directory / "disk/lost+found").mkdir(parents=True)
        house.refuses(f"serve {house.folder} --check", 2, "missing or empty")
        house.start("--restore").ask(f"serve {house.folder} --back-up")  # A complete backup needs the payment journal.

        findings = house.folder / "findings"
        if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=4k", "tmpfs", findings], check=False).returncode != 0:
            self.skipTest("cannot mount a small file system")
        self.addCleanup(subprocess.run, ["umount", "--lazy", findings], check=False)
        with contextlib.suppress(OSError):  # Another finding may have used the only block.
            (findings / ".filler").write_text("x")
        shutil.rmtree(self.directory / "srv/backups/gavel")
        house.refuses(f"serve {house.folder} --back-up", 5, "No space left")
        until("health reports the failure despite the full disk", lambda: "backup_failed" in house.gaps())

    def test_bidding_continues(self) -> None:
        """mistakes in mail, payment, backups and alerts become findings, and nothing runs with a default instead"""
        house = Served(self, "north")
        house.ask(house.arguments("--check"))
        file = house.folder / "house.toml"
        valid = file.read_text()
        file.write_text(valid.replace("[mail]", '[mail]\nsmtp = "smpt://127.0.0.1"\nfrom = "bids@example.org"')
                        .replace("[payment]", '[payment]\nstripe_key = "sk_test_1"').replace("#keep = 14", 'keep = "90"')
                        .replace('#after = "5m"', "after = 5m"))
        house.refuses(f"serve {house.folder} --check", 2, "[alerts]")
        house.start().open_sale()
        house.new_bidder("ann", 100)
        until("health names both services", lambda: failed_services(house) == {"mail", "payment"})
        self.assertLessEqual({"backup_failed", "setting_invalid"}, house.gaps())
        house.refuses(f"serve {house.folder} --back-up", 2, "backups.keep must be")
        self.assertNotIn("gavel-payment", house.children())
        self.assertFalse(house.has_mail_for("ann"))
        house.stop()

        file.write_text(valid)
        house.ask(house.arguments(f"--check --set alerts.after=5s --set 'machine.options=--metrics 127.0.0.1:{house.port + 14}'"))
        with socket.create_server(("127.0.0.1", house.port + 10)):
            house.start()
            until("only the payment service lacks its port", lambda: failed_services(house) == {"payment"})
        until("the findings end", lambda: not house.gaps() & {"cannot_start", "backup_failed", "setting_invalid", "child_crashing"})
        until("the waiting link is mailed", lambda: house.has_mail_for("ann"))
        self.assertEqual(house.ask(f"serve {house.folder} --check")["warnings"], [])

        for count in (1, 2, 3):
            os.kill(until("the web server runs", lambda: house.children().get("gavel-web")), signal.SIGKILL)
            until("the crash is logged", lambda: house.log.read_text().count("web was killed") == count)
        until("health reports the crashes", lambda: "child_crashing" in house.gaps())
        until("the web server is back", lambda: house.http("/api/health")[0] == 200)
        with paused(house.children()["gavel-web"]):
            until("health reports the site", lambda: "site_down" in house.gaps())

    def test_systemd(self) -> None:
        """systemd learns when the house serves, or its status after a minute; machine settings stay on their machine"""
        north, south = Served(self, "north"), Served(self, "south")
        systemd = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.addCleanup(systemd.close)
        systemd.bind(str(self.directory / "notify"))
        systemd.settimeout(PATIENCE)

        def start(house: Served, options: str, **environment: str) -> str:
            with mock.patch.dict(os.environ, environment, NOTIFY_SOCKET=systemd.getsockname()):
                house.process = Process.start(house.command(house.arguments(options)), house.log, tied=True)
            return next(text for text in iter(lambda: systemd.recv(1000).decode(), "") if "READY=1" in text)
        own = f"--set machine.backup-command=true --set machine.monitor-url=http://127.0.0.1:{north.port + 13}/api/health"
        self.assertIn("STATUS=serving http", start(north, f"--address 127.0.0.1 --set backups.every=0 {own}"))
        for options in ("", "--store-is-shared"):
            north.refuses(f"cluster invite {north.folder} {options}", 3, "Set files.store")
        north.ask(f"files move {self.directory}/shared")
        north.refuses(f"cluster invite {north.folder}", 3, "add --store-is-shared")
        omitted = north.ask(f"cluster invite {north.folder} --store-is-shared")["omitted"]
        self.assertLessEqual({"machine.backup-command", "machine.monitor-url"}, set(omitted))
        south.ask(south.arguments("--join house.invite --check"))
        rehearsal, backup = Served(self, "west"), north.ask(f"serve {north.folder} --back-up")["backup"]
        self.assertRegex(rehearsal.run(rehearsal.arguments(f"--restore {backup} --check")).stderr, "omits .*backup-command.*monitor-url")
        for other in (south, rehearsal):
            self.assertNotRegex((other.folder / "house.toml").read_text(), "(?m)^(backup-command|monitor-url)")
        north.stop()

        # Only the supervisor gets the faster clock, because it hides HOME from its children.
        (self.directory / ".faketimerc").write_text("+0 x20\n")
        self.assertIn("STATUS=waiting for the node and a quorum", start(south, "", LD_PRELOAD=FAKETIME, HOME=str(self.directory)))
        self.assertTrue(south.process.alive())

    def test_caddy(self) -> None:
        """Caddy keeps its certificate in a new folder, reuses its connections and logs no token"""
        house = Served(self, "north").start(f"--domain {DOMAIN} --set backups.every=0")
        trust = ssl.create_default_context(cafile=house.authority)

        def connect() -> ssl.SSLSocket:
            link = trust.wrap_socket(socket.create_connection(("127.0.0.1", house.https_port), PATIENCE), server_hostname=DOMAIN)
            self.addCleanup(link.close)
            return link
        certificate = connect().getpeercert()
        house.stop()
        house.start(f"--set site.certificates={self.directory}/shared/certificates")
        self.assertEqual(connect().getpeercert(), certificate)
        self.assertTrue(list(self.directory.glob(f"shared/certificates/**/{DOMAIN}.key")))

        def upstream_connections() -> int:
            return len({one.local for one in procfs.connections(os.getpid()) if one.remote == f"0100007F:{house.port + 13:04X}"})
        web, links = house.children()["gavel-web"], [connect() for _ in range(12)]
        with paused(web):
            for link in links:
                link.sendall(f"GET /robots.txt HTTP/1.1\r\nHost: {DOMAIN}\r\n\r\n".encode())
            until("each request has a connection", lambda: upstream_connections() >= len(links))
        for link in links:
            self.assertIn(b"200 OK", link.recv(1000))
        self.assertGreater(upstream_connections(), len(links) // 2)

        with paused(house.process.pid):
            os.kill(web, signal.SIGKILL)
            house.curl("--referer", f"https://{DOMAIN}/pay?token=private", house.ready["url"] + "/account/reset?token=private")
        until("Caddy logs the error", lambda: "/account/reset" in house.log.read_text())
        self.assertNotIn("token=private", house.log.read_text())
