"""Logins, links, the second factor and the clerk role, through the command line and real processes."""

import base64
import hmac
import json
import os
import re
import struct
import subprocess
import time

import keys_test
import mail_service
from cli import USAGE, REJECTED, NOT_AUTHORISED
from live_files import contents_under
from patient_cluster import PATIENCE
from processes import wait_until

PASSWORD, NEXT_PASSWORD = "planted horse battery", "planted staple again"


def totp_code(secret: str, steps_ahead: int = 0) -> str:
    """Computes the code of RFC 6238, independently of Gavel."""
    mac = hmac.digest(base64.b32decode(secret), struct.pack(">Q", int(time.time()) // 30 + steps_ahead), "sha1")
    return f"{(struct.unpack_from('>I', mac, mac[-1] & 15)[0] & 0x7fffffff) % 10**6:06}"


class SignIn(keys_test.KeyedClusterTest):
    LANE = "patient"
    STDIN = ""

    def start(self, who: str, line: str, stdin: int = subprocess.PIPE) -> subprocess.Popen[str]:
        """Each `who` is a machine with its own state directory."""
        self.say(f"{who}$ gavel {line}")
        return subprocess.Popen(self.command(line, who), stdin=stdin, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                                env=self.environment(who))

    def typed(self, who: str, line: str, *stdin: str, code: int = 0) -> str:
        done = self.run_as(who, line, code, "".join(one + "\n" for one in stdin))
        return done.stderr if code else done.stdout

    def enable_totp(self, who: str) -> tuple[str, list[str]]:
        with self.start(who, "-o json account totp enable") as process:
            assert process.stdin and process.stderr
            process.stdin.write(PASSWORD + "\n")
            process.stdin.flush()
            secret = process.stderr.readline().split()[-1]
            out, _ = process.communicate(totp_code(secret) + "\n", timeout=PATIENCE)
        return secret, json.loads(out)["recovery_codes"]

    def link(self, path: str) -> str:
        def find() -> str | None:
            texts = map(mail_service.text_of, mail_service.messages_in(self.path("mail")))
            return next((link for text in texts for link in re.findall(rf"http\S*{path}\?token=\w+", text)), None)
        return wait_until(f"a message with a link to {path}", find, PATIENCE)

    def test_sign_in(self) -> None:
        """a bidder verifies an address and resets a password, and staff use a second factor and the clerk role"""
        self.typed("ops", "account add office --role house", PASSWORD)
        self.typed("office", "login office --remember", PASSWORD)
        self.typed("office", "cluster settings --accounts required")
        self.check_links_and_logins()
        self.check_admin()
        self.check_clerk()
        self.check_second_factor()

    def check_links_and_logins(self) -> None:
        mail_service.launch(self.cluster, "http://127.0.0.1:8080")
        self.typed("phone", "account create Łukasz", PASSWORD)
        self.assertIn("logged in as Łukasz", self.typed("phone", "login łukasz --remember", PASSWORD))
        self.assertEqual(self.data("office", "account set ŁUKASZ --limit 500")["account"], "Łukasz")
        self.typed("phone", "account verify", code=REJECTED)
        self.typed("phone", "account details --email Lukasz@example.org --as łukasz")
        self.typed("laptop", "login lukasz@example.org", PASSWORD, code=NOT_AUTHORISED)
        verify = self.link("verify")
        self.typed("tablet", f"account verify {verify}", NEXT_PASSWORD, code=NOT_AUTHORISED)
        self.assertIn("address of Łukasz", self.typed("tablet", f"account verify {verify}", PASSWORD))
        self.typed("tablet", "logout")
        details = self.data("phone", "account details --email typo@example.org")
        self.assertEqual((details["email"], details["new_email"]), ("Lukasz@example.org", "typo@example.org"))
        self.assertTrue(self.data("phone", "account verify --cancel")["cancelled"])
        self.typed("phone", f"account verify {verify}", code=REJECTED)
        self.typed("laptop", "login lukasz@example.org", PASSWORD)

        phone, = (login for login in self.data("laptop", "account logins") if not login["current"])
        self.assertTrue(phone["remembered"])
        self.typed("laptop", f"account revoke {phone['login']}")
        self.assertIn("not logged in", self.typed("phone", "account show", code=NOT_AUTHORISED))

        known, unknown = (self.typed("phone", f"account recover {name}@example.org").replace(name, "")
                          for name in ("lukasz", "stranger"))
        self.assertEqual(known, unknown)
        reset = self.link("reset")
        self.assertIn("easy to guess", self.typed("phone", "account recover --link", reset, "passwordpassword", code=USAGE))
        self.typed("phone", "account recover --link", reset, NEXT_PASSWORD)
        self.typed("phone", "account recover --link", reset, PASSWORD, code=REJECTED)
        self.typed("laptop", "account show", code=NOT_AUTHORISED)
        self.typed("phone", "login Łukasz", NEXT_PASSWORD)

        secrets = [link.split("=")[1] for link in (verify, reset)] + [PASSWORD, NEXT_PASSWORD, "stranger@example.org"]
        for file, content in contents_under(self.directory).items():
            if self.path("mail") not in file.parents:
                self.assertEqual([secret for secret in secrets if secret.encode() in content], [], file)

    def check_admin(self) -> None:
        self.assertEqual(self.data("office", "account export")["account"]["role"], "house")
        for line in ("account set office --role clerk", "account delete --yes"):
            self.assertIn("last admin", self.typed("office", line, code=REJECTED))

        keyboard, terminal = os.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        for who, line, keys in (("office", "account add boss --role house", "password\n"), ("ops", "account reset OFFICE", "password\n"),
                                ("office", "account password", f"{PASSWORD}\npassword\n")):
            os.write(keyboard, keys.encode())
            with self.start(who, line, terminal) as process:
                try:
                    self.assertIn("at least 15 characters", process.communicate(timeout=PATIENCE)[1])
                finally:
                    process.kill()
            self.assertEqual(process.returncode, USAGE)
        with self.start("office", "account add script --role house") as process:
            self.assertIn("warning: weak password", process.communicate("password\n", timeout=PATIENCE)[1])
        self.assertEqual(process.returncode, 0)

    def check_clerk(self) -> None:
        self.typed("office", "account add carl --role clerk", PASSWORD)
        self.assertEqual([row["account"] for row in self.data("office", "account list --role clerk")], ["carl"])
        self.typed("carl", "login carl", PASSWORD)
        self.typed("office", "sale add winter Winter")
        self.typed("office", "lot add winter/1 --title Lamp --start 10 --seller Susanna")
        self.typed("office", "sale start winter --duration 1h")
        self.typed("carl", "sale register winter --bidder علی\u200cرضا")
        self.typed("carl", "bid winter/1 10 --bidder علی\u200cرضا")
        walk_in = self.data("carl", "person add --name Walker")["id"]
        self.typed("carl", f"person set {walk_in} --email walker@example.org")
        self.assertIn("Ask an admin", self.typed("carl", f"person set {walk_in} --email carl@example.org", code=USAGE))
        self.typed("office", f"person set {walk_in} --email walker@example.net")
        self.assertNotIn("Susanna", self.typed("carl", "sale export winter catalogue"))
        self.typed("office", "lot end winter/1 --reason sold")
        self.typed("office", "sale bill winter")
        self.assertNotIn("10.00", self.typed("carl", "sale export winter invoices"))
        for line in ("sale export winter settlements", "sale invoices winter --bidder Łukasz", "sale bill winter",
                     "lot withdraw winter/1 --reason x",
                     "account set carl --role house"):
            self.typed("carl", line, code=NOT_AUTHORISED)

    def check_second_factor(self) -> None:
        self.typed("office", "account policy --staff-totp required --password-rules everywhere")
        self.assertIn("15 characters", self.typed("eve", "account create eve", "😀😀", code=USAGE))
        self.assertIn("totp enable", self.typed("office", "account list", code=NOT_AUTHORISED))
        secret, recovery_codes = self.enable_totp("office")
        self.typed("office", "account list")
        self.assertIn("no second-factor code", self.typed("home", "login office", PASSWORD, code=USAGE))
        code = totp_code(secret, 1)
        self.typed("home", "login office", PASSWORD, code)
        self.assertIn("already used", self.typed("eve", "login office", PASSWORD, code, code=NOT_AUTHORISED))
        self.typed("home", "login office --remember", PASSWORD, recovery_codes[0])
        self.typed("home", "account password", PASSWORD, NEXT_PASSWORD)
        self.assertEqual(self.data("home", "account totp")["recovery_codes_left"], 9)
        self.typed("home", "account totp reset office", code=NOT_AUTHORISED)
        self.typed("ops", "account totp reset office")
        self.typed("home", "login office", NEXT_PASSWORD)
