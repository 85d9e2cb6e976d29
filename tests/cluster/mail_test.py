"""gavel-mail with real nodes and a real SMTP server that requires STARTTLS and a login."""

import email
import email.policy
import pathlib
import re
import shlex
import subprocess
import time
from typing import Any

import advice_test
import mail_service
import metrics
from cli import CliTest
from patient_cluster import PATIENCE, PatientCluster
from processes import run_program, wait_until
from smtp_inbox import Inbox

SITE = "https://bid.example.org/auctions"
ANN, BEN = "ann@example.org", "ben@example.org"
TITLE = "Vase <b>{{house}}</b> & Łódź 花瓶"


class MailTest(CliTest, advice_test.AdviceTest):
    OPTIONS = ("--hold-down", "600000", "--replace-after", "600", "--metrics", "127.0.0.1")

    def setUp(self) -> None:
        super().setUp()
        self.inbox = Inbox(self.directory)
        self.addCleanup(self.inbox.stop)

    def typed(self, who: str, *words: object, code: int = 0) -> Any:
        """Runs gavel with that user's login, and returns its JSON."""
        return self.json_as(who, shlex.join(map(str, words)), code)

    def staff(self, *words: object) -> Any:
        return self.typed("office", *words)

    def start_adapter(self, *options: str) -> None:
        mail_service.launch(self.cluster, SITE, [*self.inbox.options(), *options])

    def wait_for_status(self, **wanted: int) -> None:
        def reached() -> bool:
            setattr(reached, "problem", status := self.staff("mail", "status"))
            return bool(wanted.items() <= status.items())
        wait_until(f"the mail queue has {wanted}", reached, PATIENCE, interval=0.3)


class Notices(MailTest):
    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        cluster.require_key()
        return cluster

    def add_bidder(self, name: str, *details: str) -> None:
        self.sign_up(name)
        self.typed(name, "account", "details", "--email", f"{name}@example.org", *details)
        self.typed(name, "sale", "register", "winter", "--yes")

    def test_sale(self) -> None:
        """bidders get each kind of e-mail once and in their language, although the sale's leader is killed and the sale is archived"""
        self.start_adapter()
        self.staff("account", "add", "office", "--role", "house")
        self.staff("login", "office")
        self.staff("cluster", "settings", "--accounts", "required", "--zone", "Europe/Berlin")
        self.staff("cluster", "profile", "--name", "Lindqvist & Söhne", "--email", "office@example.org")
        self.staff("sale", "add", "winter", "Winter sale")
        for number in "1234":
            self.staff("lot", "add", f"winter/{number}", "--title", TITLE if number == "1" else f"Lamp {number}", "--start", "1000")
        self.add_bidder("ann", "--name", 'Ann "Bcc: x" Lée')
        self.add_bidder("ben", "--name", "Ben Roth", "--language", "de")
        self.typed("ann", "account", "verify", self.inbox.wait_for(ANN, "Verify")["links"][0])
        self.staff("person", "approve", "ann")
        self.staff("sale", "start", "winter", "--duration", "1h")

        for lot in "1234":
            self.typed("ann", "bid", f"winter/{lot}", 1000)
        self.inbox.wait_for(ANN, "approved")
        self.cluster.mail.end(patience=30)  # The burst below must not depend on the speed of this machine.
        for lot in "1234":
            self.typed("ben", "bid", f"winter/{lot}", 1200)
        self.typed("ann", "bid", "winter/3", 1500)
        self.kill(self.leader("winter"))
        self.staff("lot", "withdraw", "winter/4", "--reason", "a forgery", "--yes")
        wait_until("the withdrawal is queued", lambda: "withdrawn" in str(self.staff("mail", "list")), PATIENCE, interval=0.3)
        self.start_adapter()

        outbid = self.inbox.wait_for(ANN, "outbid")
        self.say(outbid["text"])
        self.assertEqual((outbid["subject"], outbid["defects"]), ("You have been outbid on 2 lots", []))
        self.assertEqual(outbid["links"][:3], [f"{SITE}/sales/winter{page}" for page in ("/lots/1", "/lots/2", "")])
        self.assertRegex(outbid["text"], re.escape(TITLE) + r".*\nPrice: 1,200.00 EUR\n.*\nCloses: .* CES?T\n")
        self.assertIn("Vase &lt;b&gt;{{house}}&lt;/b&gt; &amp; Łódź 花瓶", outbid["html"])
        self.assertEqual({name: outbid["headers"][name] for name in ("from", "to", "reply-to", "list-unsubscribe")},
                         {"from": "Lindqvist & Söhne <bids@example.org>", "to": f'"Ann \\"Bcc: x\\" Lée" <{ANN}>',
                          "reply-to": "office@example.org", "list-unsubscribe": f"<{outbid['links'][3]}>"})
        self.assertIn("Preis: 1.500,00 EUR", self.inbox.wait_for(BEN, "bei Los 3 überboten")["text"])
        self.inbox.wait_for(ANN, "Lot 4 has been withdrawn")

        self.typed("ben", "mail", "settings", "--off", "won")
        self.staff("lot", "end", "winter/1", "--reason", "time is up", "--yes")
        self.staff("lot", "offer", "winter/1", "--duration", "1d", "--reason", "the buyer does not pay", "--yes")
        offer = self.inbox.wait_for(ANN, "second chance")
        self.assertTrue(offer["subject"].endswith(TITLE))
        self.assertIn("Hammer price: 1,000.00 EUR", offer["text"])
        self.typed("ann", "lot", "decline", "winter/1", "--yes")
        self.staff("sale", "end", "winter", "--reason", "time is up", "--yes")
        self.staff("sale", "archive", "winter", "--unsettled", "--yes")
        self.inbox.wait_for(ANN, "You have won lot 3")
        self.wait_for_status(waiting=0, failed=0)
        self.assertEqual(self.inbox.messages(BEN, "Zuschlag"), [])
        subjects = [(mail["to"], mail["subject"]) for mail in self.inbox.messages()]
        self.assertEqual(len(subjects), len(set(subjects)))
        for log in self.directory.glob("*.log"):
            self.assertNotIn(ANN, log.read_text(errors="replace"), log)


class Failures(MailTest):
    NODES = 1
    make_cluster = advice_test.Clocks.make_cluster
    set_clocks = advice_test.Clocks.set_clocks

    def skip(self, seconds: int) -> None:
        """Moves the cluster's time forward."""
        self.offset = getattr(self, "offset", -300) + seconds
        self.set_clocks(self.offset)
        wait_until("the cluster's time has moved", lambda: not self.staff("cluster", "sync-time", "--yes")["corrected"], PATIENCE)

    def metric(self, name: str) -> float:
        return metrics.value(self.cluster.node(1).metrics_url, name)

    def run_test_message(self, *options: str, **environment: str) -> tuple[int, str]:
        done = run_program([self.cluster.programs / "gavel-mail", "test", BEN, *options], PATIENCE, env=environment)
        return done.returncode, done.stderr

    def check_test_messages(self) -> None:
        options = self.inbox.options()
        self.assertEqual(self.run_test_message(*options), (0, ""))
        self.assertRegex(self.inbox.wait_for(BEN, "Test message")["ehlo"], r"^(\[127\.0\.0\.1\]|[\w-]+(\.[\w-]+)+)$")
        short = ["--smtp", f"127.0.0.1:{self.inbox.port}", "--from", '"Moor, Lee" <bids@example.org>']
        self.assertEqual(self.run_test_message(*short, *options[4:]), (0, ""))
        self.assertEqual(self.inbox.wait_for(BEN, count=2)["headers"]["from"], short[3])
        self.assertIn("requires TLS", self.run_test_message(*short, "--no-tls")[1])
        self.inbox.respond({BEN: "slow"})  # By the faster clock, the server confirms after a minute.
        self.assertEqual(self.run_test_message(*options, LD_PRELOAD=advice_test.FAKETIME, FAKETIME="+0 x30")[0], 0)
        self.inbox.respond({BEN: "hang"})
        self.assertIn("Timeout", self.run_test_message(*options, "--smtp-timeout", "500ms")[1])
        self.inbox.respond({BEN: "554 5.7.1 Relay access denied"})
        self.assertEqual(self.run_test_message(*options)[0], 3)
        self.inbox.respond({})
        for wrong, reason in ((options[:4] + options[6:], "certificate"), ([*options[:7], "eve", *options[8:]], "login"),
                              (options[:6], "login")):
            code, message = self.run_test_message(*wrong)
            self.assertEqual(code, 5, message)
            self.assertIn(reason, message)
        self.assertEqual(self.run_test_message(*options, "--no-tls")[0], 2)
        code, message = self.run_test_message()
        self.assertEqual((code, "--smtp or --folder is required" in message), (2, True))
        self.assertEqual(self.run_test_message("--folder", str(self.directory / "eml"))[0], 0)
        (file,) = pathlib.Path(self.directory / "eml").glob("*.eml")
        self.assertEqual(email.message_from_bytes(file.read_bytes(), policy=email.policy.default)["to"], BEN)

    def test_joined_wins(self) -> None:
        """later wins share a message, which omits reopened and corrected lots, also in an archived sale"""
        self.start_adapter()
        for person, (sale, address) in enumerate((("winter", ANN), ("spring", BEN)), 1):
            sheet = self.directory / "buyer.csv"
            sheet.write_text(f"Name,Email\nBuyer {person},{address}\n")
            self.staff("sale", "add", sale, "Sale")
            for lot in "1234":
                self.staff("lot", "add", f"{sale}/{lot}", "--title", "Lamp", "--start", 10)
            self.staff("sale", "start", sale, "--duration", "1d")
            self.staff("person", "import", sheet, "--sale", sale, "--yes")
            for lot in "1234":
                self.staff("bid", f"{sale}/{lot}", 10, "--bidder", f"person:{person}", "--yes")
            self.staff("lot", "end", f"{sale}/1", "--reason", "time is up", "--yes")
        for sale, address in (("winter", ANN), ("spring", BEN)):
            self.inbox.wait_for(address, "You have won lot 1")
            self.staff("sale", "end", sale, "--reason", "time is up", "--yes")
        wait_until("the later wins wait", lambda: sum("/4" in job["about"] for job in self.staff("mail", "list")) == 2, PATIENCE)
        self.staff("lot", "reopen", "winter/3", "--duration", "1d", "--reason", "a dispute", "--yes")
        self.staff("lot", "change-result", "spring/3", "--unsold", "--force", "--reason", "a mistake", "--yes")
        self.staff("sale", "archive", "spring", "--unsettled", "--yes")
        self.skip(400)
        wait_until("the wait is measured", lambda: self.metric("gavel_mail_oldest_seconds") > 300, PATIENCE)
        self.assertNotIn("mail_backlog", subprocess.run(self.client.command("health", "-o", "json"), capture_output=True, text=True,
                                                        timeout=PATIENCE, check=False).stdout)
        self.skip(250)
        for address in (ANN, BEN):
            self.assertEqual(re.findall(r"Lot (\d): Lamp", self.inbox.wait_for(address, "You have won 2 lots")["text"]), ["2", "4"])
            self.assertEqual(len(self.inbox.messages(address, "You have won")), 2)

    def test_failures(self) -> None:
        """no e-mail is lost while the adapter or the SMTP server fails, and health's advice empties the queue"""
        self.check_test_messages()
        self.typed("ann", "account", "create", "ann")
        self.typed("ann", "login", "ann", "--remember")
        self.typed("ann", "account", "details", "--email", ANN)
        self.skip(400)
        self.assertIn("Start gavel-mail", self.wait_for("mail_backlog")["what"])
        self.assertGreater(self.metric("gavel_mail_oldest_seconds"), 300)
        self.assertEqual(self.metric('gavel_mail_queue{state="waiting"}'), 1)

        self.inbox.stop()
        self.inbox.start(secure=False)  # The adapter must not fall back to an unencrypted connection.
        self.start_adapter()
        wait_until("the message is deferred", lambda: "STARTTLS" in self.staff("mail", "list")[0]["reason"], PATIENCE, interval=0.2)
        self.follow(self.wait_for("mail_backlog"))
        self.inbox.stop()
        self.inbox.respond({ANN: "451 Try again later"})
        self.inbox.start()
        self.retry_until("451")
        self.inbox.respond({"bids@example.org": "553 Not your address"})
        self.retry_until("check --from")
        self.wait_for_status(waiting=1, failed=0)

        self.inbox.respond({ANN: f"550 No such user {ANN}"})
        self.retry_until("550 No such user")
        self.wait_for_status(waiting=0, failed=1)
        self.follow(self.wait_for("mail_failed"))
        self.assertEqual(self.inbox.messages(ANN), [])

        self.inbox.respond({ANN: "hang"})
        self.staff("mail", "retry", "all")
        first = self.inbox.wait_for(ANN)
        self.cluster.mail.kill()
        self.inbox.respond({})
        self.skip(60)
        self.start_adapter()
        second = self.inbox.wait_for(ANN, count=2)
        self.assertEqual(first["message_id"], second["message_id"])
        self.assertNotEqual(first["links"][0], second["links"][0])
        self.typed("ann", "account", "verify", first["links"][0])
        self.wait_for_status(waiting=0, failed=0, sent=1)
        self.assertEqual([one for one in self.findings() if one["code"].startswith("mail_")], [])
        self.assert_healthy()
        self.assertNotIn(ANN, (self.directory / "mail.log").read_text())
        self.check_watched_lot()
        self.check_quota()
        self.check_deferrals()

    def check_deferrals(self) -> None:
        """Full mailboxes or one deferred recipient are no backlog, but a server that defers everyone's mail is one."""
        addresses = {name: f"{name}@example.org" for name in ("cat", "dan")}

        def defer(response: str) -> None:
            self.inbox.respond(dict.fromkeys(addresses.values(), response))
            self.staff("mail", "retry", "all")
            wait_until("both messages are deferred",
                       lambda: sum(response in (job["reason"] or "") for job in self.staff("mail", "list")) == 2, PATIENCE, interval=0.3)
        self.inbox.respond(dict.fromkeys(addresses.values(), "451 Try again later"))
        for name, address in addresses.items():
            self.typed(name, "account", "create", name)
            self.typed(name, "login", name)
            self.typed(name, "account", "details", "--email", address)
        self.wait_for_status(waiting=2)
        self.skip(400)
        defer("452 4.2.2 The mailbox is full")
        self.assert_healthy()
        defer("451 4.3.0 Local error")
        self.wait_for("mail_backlog")
        self.staff("mail", "discard", self.staff("mail", "list")[0]["id"])
        self.assert_healthy()

    def check_quota(self) -> None:
        address = "info@xn--mller-kva.example"
        self.inbox.respond({"DATA": f"550-5.4.5 Nothing more today, nor for {address}.\r\n550 5.4.5 See https://help.example/1"})
        self.typed("ben", "account", "create", "ben")
        self.typed("ben", "login", "ben")
        self.typed("ben", "account", "details", "--email", "info@müller.example")
        self.assertIn("(550-5.4.5 Nothing more today, nor for recipient. 550 5.4.5 See https://help.example/1)",
                      self.wait_for("mail_paused")["what"])
        self.assertEqual(self.metric("gavel_mail_paused"), 1)
        self.wait_for_status(waiting=1, failed=0, paused=True)
        self.inbox.respond({})
        self.inbox.wait_for(address, "Verify")
        self.wait_for_status(waiting=0, failed=0, paused=False)

    def retry_until(self, reason: str) -> None:
        def shown() -> bool:
            found = reason in self.staff("mail", "list")[0]["reason"]
            if not found:
                self.staff("mail", "retry", "all")
            return found
        wait_until(f"staff see {reason}", shown, PATIENCE, interval=0.3)

    def check_watched_lot(self) -> None:
        self.staff("sale", "add", "winter", "Winter sale")
        for number in "123":
            self.staff("lot", "add", f"winter/{number}", "--title", f"Lamp {number}", "--start", "10")
        for number in "12":
            self.typed("ann", "sale", "watchlist", "--add", f"winter/{number}")
        self.staff("sale", "start", "winter", "--duration", "8h", "--every", "5m")
        # A jump of the time is an outage, and a long one postpones the lots that are due within an hour.
        self.skip(6 * 3600 + 1800)
        self.staff("sale", "register", "winter", "--bidder", "Smith")
        time.sleep(15)  # Outages within ten seconds of each other count as one.
        self.staff("sale", "register", "winter", "--bidder", "Jones")
        self.skip(1860)
        self.inbox.wait_for(ANN, "2 lots on your watchlist close soon")
