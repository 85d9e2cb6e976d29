"""`gavel serve` on one machine. serve_trial.py has the longer tests."""

import json
import os
import shutil
import signal
import ssl
import subprocess
from unittest import mock

import procfs
from alerted import wait_for_finding
from processes import Process, stat_of
from served import ADVICE, DOMAIN, Served, ServeTest, until


class OneMachine(ServeTest):
    def test_life_of_a_house(self) -> None:
        """gavel serve starts a secure house, restarts its programs, and survives a move and a restore"""
        with mock.patch.dict(os.environ, AWS_SECRET_ACCESS_KEY="for-the-node"):
            house = Served(self, "north").start("--set backups.every=0 --set payment.provider=simulator")
        self.assertEqual(["for-the-node" in procfs.read(house.children()[name], "environ")
                          for name in ("gavel-node", "gavel-web", "gavel-mail")], [True, False, False])
        house.refuses("sale add may May", 7, "log", "stranger")
        house.refuses(f"serve {house.folder}", 3, "another gavel serve is running")
        house.refuses(f"cluster invite {house.folder}", 3, "machine.address")
        self.assertEqual([path for path in (house.folder, *house.folder.glob("keys/*")) if path.stat().st_mode & 0o077], [])
        until("a new house archives its sales", lambda: "settled sales 90d after" in house.run("cluster settings -o table").stdout)
        admin = house.open_sale()
        killed = house.children()
        for name in ("gavel-web", "gavel"):
            os.kill(killed[name], signal.SIGKILL)
        until("the web server is back", lambda: "web was killed" in house.log.read_text() and house.http("/api/health")[0] == 200)
        house.new_bidder("ann", 100)
        until("the link is mailed", lambda: house.has_mail_for("ann"))
        invoice = house.bill("ann")
        house.ask(f"sale pay {invoice}", "ann")

        gaps = {"payments_simulated", "mail_not_sent", "backup_old", "file_store_local", "one_user", "no_alert_recipient", *ADVICE}
        until("health lists the gaps", lambda: house.gaps() == gaps)
        self.assertEqual({gap["code"] for gap in house.api("settings/readiness", token=admin)["gaps"]}, gaps)
        self.assertEqual([house.run("health --production", user).returncode for user in ("", "ann")], [1, 7])
        self.assertEqual(wait_for_finding(house, "one_user", "--production")["health"], "degraded")
        children = house.children()
        house.stop()
        self.assertEqual([name for name, pid in children.items() if stat_of(pid)], [])

        house.folder = house.folder.rename(self.directory / "moved")
        house.prefix = ["env", "GAVEL_IN_CONTAINER=1"]
        self.assertIsNone(house.start("--set backups.every=24h").ready["setup_url"])
        until("one user is only advice in the image", lambda: wait_for_finding(house, "one_user", "--production")["health"] == "healthy")
        self.assertGreater(house.ask("files verify")["files"], 0)
        until("the scheduled backup is written", lambda: "backup written" in house.log.read_text())
        self.assertNotIn("backup_old", house.gaps())
        house.stop()
        house.refuses(f"serve {house.folder} --restore", 3, "never replaces")
        shutil.rmtree(house.folder / "data")
        house.refuses(f"serve {house.folder}", 2, "--restore")

        restored = Served(self, "south").start(f"--restore {house.folder}/backups")
        self.assertEqual((restored.folder / "keys/cluster.pub").read_text(), (house.folder / "keys/cluster.pub").read_text())
        self.assertEqual(restored.still_open(), "0.00 EUR")
        self.assertGreater(restored.ask("files verify")["files"], 0)
        restored.ask(f"ledger card refund {invoice} 10 --despite refund_not_due,after_restore", "office")
        until("the restored journal allows the refund", lambda: restored.still_open() == "10.00 EUR")
        restored.ask("cluster settings --accounts free")
        self.assertIn("accounts_optional", restored.gaps())
        self.assertIn("[accounts_optional]", restored.run("health").stdout)

    def test_domain(self) -> None:
        """with a domain, gavel serve has HTTPS, a redirect and HSTS, and the simulator pays no invoice"""
        house = Served(self, "north").start(f"--domain {DOMAIN} --set backups.every=0")
        site = f"https://{DOMAIN}:{house.https_port}"
        self.assertIn(f"Location: {site}/shop?a=1", house.curl("-i", f"http://{DOMAIN}:{house.port + 14}/shop?a=1"))
        self.assertIn("strict-transport-security: max-age=31536000", house.curl("-i", site).lower())
        self.assertIn("admin endpoint disabled", house.log.read_text())
        house.open_sale()
        house.new_bidder("ann", 100)
        house.refuses(f"sale pay {house.bill('ann')}", 3, "takes no card payments", "ann")
        self.assertEqual(house.still_open(), "100.00 EUR")
        self.assertEqual(house.http("/stripe/webhook", {})[0], 503)

    def test_settings(self) -> None:
        """gavel serve saves options beside the operator's comments, and names each mistake"""
        house = Served(self, "north")
        check, file = house.arguments("--check"), house.folder / "house.toml"
        for wrong, code, words in (("--restore nowhere", 4, "no complete backup"), ("--set backups.keep=0", 2, "a number")):
            house.refuses(f"{check} {wrong}", code, words)
            self.assertFalse(house.folder.exists())
        house.ask(check)
        self.assertIn('\nevery = "1h"\n', file.read_text())
        file.write_text(file.read_text().replace("#keep = 14", "# Ask Ann.\nkeep=3").replace('every = "1h"', ""))
        house.ask(check + " --set backups.keep=30 --set 'mail.from=\"A, B\" <b@example.org>'")
        saved = file.read_text()
        self.assertNotIn("every =", saved, "an existing house keeps its schedule")
        self.assertIn("# Ask Ann.\nkeep = 30\n", saved)
        self.assertIn('\nfrom = "\\"A, B\\" <b@example.org>"\n', saved)
        for wrong, words in (("--set backups.kep=1", "did you mean backups.keep?"), ("--set backups.keep=0", "a number"),
                             ("--domain https://bid.example", "lowercase"), ("--set mail.user=bids", "also needs mail.password"),
                             ("--set payment.stripe-key=pk_test_1", "sk_"), ("--address 0.0.0.0", "one IP address"),
                             ("--set 'mail.options=[\"--language\", \"de\"]'", "without brackets"),
                             ("--set payment.provider=stripe", "stripe-key"), (f"--join {file}", "not a complete invitation")):
            house.refuses(f"{check} {wrong}", 2, words)
        self.assertEqual(file.read_text(), saved)
        house.refuses(check + " --restore", 4, "no complete backup")
        house.refuses(f"serve {self.directory} --check", 2, "not empty")
        file.write_text(saved.replace("[site]", '[site]\noptions = ["--no-such-option"]'))
        house.refuses(house.arguments(""), 2, "web exited with code 2")
        for text, words in (("[site]\nlisten = 80", "house.toml:2: site.listen must be text"), ("[site", "house.toml:1: invalid TOML")):
            file.write_text(text)
            house.refuses(check, 2, words)

    def test_newer_partial_backup(self) -> None:
        """a restore does not choose an old complete backup over a newer partial one"""
        house = Served(self, "north")
        for name, options, code, words in (("partial-20260301T000000Z", "", 2, "has keys or backups"),
                                           ("backup-20260101T000000Z", "--restore", 3, "the latest backup is partial")):
            (house.folder / "backups" / name).mkdir(parents=True)
            house.refuses(house.arguments(f"{options} --check"), code, words)
        (house.folder / "backups/backup-20260302T000000Z").mkdir()
        house.refuses(house.arguments("--restore --check"), 1, "backup-20260302T000000Z/cluster.gavel")

    def test_files_of_other_users(self) -> None:
        """gavel serve refuses settings and links that another user may have planted"""
        house = Served(self, "north")
        house.folder.mkdir()
        house.folder.chmod(0o777)
        house.ask(house.arguments("--check"))
        self.assertEqual(house.folder.stat().st_mode & 0o022, 0)
        if os.geteuid() == 0:
            os.chown(house.folder / "house.toml", 1, 1)
            house.refuses(house.arguments("--check"), 2, "house.toml belongs to another user")

        backup, restored = self.directory / "backup", Served(self, "south")
        backup.mkdir()
        (backup / "cluster.gavel").touch()
        (backup / "house.toml").write_text('[users]\nweb = "root"\n')
        restore = restored.arguments(f"--restore {backup} --check")
        restored.refuses(restore, 3, "runs a program as root")
        (backup / "house.toml").write_text("")
        (backup / "setup-token").symlink_to(house.folder / "keys/cluster.key")
        restored.refuses(restore, 3, "is a symbolic link")
        (backup / "setup-token").unlink()
        restored.refuses(restore, 1, "failed verification")  # Only the empty cluster.gavel is left to object to.

    def test_users_in_an_invitation(self) -> None:
        """an invitation ignores edits by the node's user, and cannot name root"""
        house, joining = Served(self, "north").start("--address 127.0.0.1 --set backups.every=0"), Served(self, "south")
        house.ask(f"files move {self.directory}/shared")
        running, file = house.folder / "run/house.toml", self.directory / "house.invite"
        edited = running.read_text().replace("[users]", '[users]\nweb = "root"')
        running.write_text(edited)
        house.ask(f"cluster invite {house.folder} --store-is-shared --to {file}")
        invitation = json.loads(file.read_text())
        self.assertNotIn('web = "root"', invitation["settings"])
        file.write_text(json.dumps({**invitation, "settings": edited}))
        joining.refuses(joining.arguments(f"--join {file} --check"), 3, "runs a program as root (users.web)")

    def test_separate_services(self) -> None:
        """health --production also checks programs that were started by hand"""
        node = f"127.0.0.1:{self.first_port}"
        client = Served(self, "client")

        def start(program: str, options: str) -> None:
            self.addCleanup(Process.start([str(self.programs / program), *options.split()], client.log, tied=True).kill)

        def gaps() -> dict[str, str]:
            report = json.loads(client.run(f"--node {node} health --production -o json").stdout or '{"findings": []}')
            return {one["code"]: str(one) for one in report["findings"]}
        start("gavel-node", f"--data-dir {self.directory}/n1 --bootstrap --no-beacon --listen {node}")
        expected = {"no_key", "accounts_optional", "mail_not_sent", "backup_old", "file_store_local"}
        until("health lists the gaps", lambda: gaps().keys() == expected)
        start("gavel-mail", f"--node {node} --site http://127.0.0.1 --folder {self.directory}/mail")
        until("health knows of the folder", lambda: "written to a folder" in gaps().get("mail_not_sent", ""))

    def test_own_certificate(self) -> None:
        """gavel-web warns of an expired or expiring certificate, and serves a renewed one without a signal"""
        chain, key, log = (self.directory / name for name in ("chain.pem", "key.pem", "web.log"))

        def issue(days_ago: int) -> None:
            clock = {"LD_PRELOAD": "/usr/$LIB/faketime/libfaketime.so.1", "FAKETIME": f"-{days_ago}d"}
            subprocess.run([*"openssl req -x509 -newkey ed25519 -nodes -subj /CN=test -days 90".split(), "-keyout", key, "-out", chain],
                           env={**os.environ, **clock}, check=True, capture_output=True)
        issue(100)
        web = Process.start([str(word) for word in (self.programs / "gavel-web", "--listen", f"127.0.0.1:{self.first_port}", "--node",
                            f"127.0.0.1:{self.first_port + 1}", "--certificate", chain, "--certificate-key", key)], log, tied=True)
        self.addCleanup(web.kill)
        until("it warns and serves", lambda: "has expired" in log.read_text() and "serves" in log.read_text())
        first = chain.read_text()
        chain.write_text(first[:100])
        until("it refuses half a file", lambda: "reload failed" in log.read_text())
        self.assertEqual(ssl.get_server_certificate(("127.0.0.1", self.first_port)), first)
        issue(80)
        until("it warns again", lambda: "expires in" in log.read_text())
        self.assertEqual(ssl.get_server_certificate(("127.0.0.1", self.first_port)), chain.read_text())
