"""`gavel serve` on several machines, with outside services and with separate users. `make trials` runs these tests."""

import email
import os
import pathlib
import pwd
import re
import shutil
import signal
import subprocess
import unittest

from awkward_bucket import REGION, AwkwardBucket
from harness import ROOT
from machines import Machines, may_make_namespaces
from served import ADVICE, DOMAIN, PASSWORD, Served, ServeTest, until
from smtp_inbox import PASSWORD as SMTP_PASSWORD, USER, Inbox
from stripe_mock import KEY, SECRET, Stripe


class SeveralMachines(ServeTest):
    def namespaces(self, count: int) -> list[list[str]]:
        if not may_make_namespaces():
            self.skipTest("cannot create network namespaces")
        machines = Machines(self.directory, count)
        self.addCleanup(machines.remove)
        return [["ip", "netns", "exec", machines.namespace(number + 1)] for number in range(count)]

    def test_three_machines(self) -> None:
        """two machines join with one command each, carry on when the first is lost, and an empty one restores everything"""
        north, south, west, spare = (Served(self, *each) for each in zip(("north", "south", "west", "spare"), self.namespaces(4)))
        north.start(f"--domain {DOMAIN} --set payment.provider=simulator --set mail.folder=mail").open_sale()
        ann = north.new_bidder("ann", 100)
        north.stop()
        north.start(f"--address {Machines.address(1)} --set files.store={self.directory}/shared")
        until("the store has moved", lambda: north.ask("files status")["location"].endswith("/shared"))
        north.ask(f"cluster invite {north.folder} --store-is-shared --to house.invite")
        south.refuses(f"serve {south.folder} --join house.invite --name north --check", 3, "already has a node named north")
        for machine in (south, west):
            machine.start(f"--join {self.directory}/house.invite --set machine.alias={machine.name}.example")
        north.ask("health --wait 100s --expect 3")
        until("the files are shared", lambda: "file_store_local" not in south.gaps())

        children = north.children()
        subprocess.run([*north.prefix, "ip", "link", "set", "eth0", "down"], check=True)
        north.process.send(signal.SIGSTOP)
        for name in ("gavel-payment", "gavel", "gavel-node", "gavel-mail", "gavel-web", "caddy"):
            os.kill(children[name], signal.SIGKILL)
        north.process.kill()
        until("the others have a quorum", lambda: south.run("health").returncode == 1)
        west.ready["url"] = west.ready["url"].replace(DOMAIN, "west.example")
        south.new_bidder("ben", 200)
        west.bid(ann, 300)
        west.api("account/sign-in", {"name": "ben", "password": PASSWORD})
        until("mail continues", lambda: south.has_mail_for("ben") or west.has_mail_for("ben"))
        self.assertGreater(west.ask("files verify")["files"], 0)

        west.refuses(f"serve {west.folder} --back-up", 5, "is partial")
        west.refuses("cluster move-payment south", 5, "--force")
        until("health says that the payment service must move", lambda: "no_payment_service" in west.gaps())
        west.ask("cluster move-payment south --force")
        self.assertNotIn("no_payment_service", west.gaps())
        invoice = west.bill("ann")
        west.ask(f"sale pay {invoice}", "ann")
        subprocess.run([*north.prefix, "ip", "link", "set", "eth0", "up"], check=True)
        north.start()
        until("the first machine gives up its journal", lambda: list(north.folder.glob("data/payment-until-*")))
        self.assertNotIn("gavel-payment", north.children())

        west.ask(f"serve {west.folder} --back-up")
        for machine in (north, south, west):
            machine.stop()
        (west.folder / "backups").rename(self.directory / "saved")
        for name in ("north", "south", "west", "shared"):
            shutil.rmtree(self.directory / name)
        spare.start(f"--restore {self.directory}/saved")
        self.assertIn(DOMAIN, spare.ready["url"])
        self.assertEqual(spare.api("account", token=ann)["account"], "ann")
        self.assertIn('"bids":3,', spare.http("/api/sales/may")[1])
        self.assertGreater(spare.ask("files verify")["files"], 0)
        spare.ask(f"ledger card refund {invoice} 10 --despite refund_not_due,after_restore", "office")
        until("the restored journal allows the refund", lambda: spare.still_open() == "10.00 EUR")

    def test_outside_services(self) -> None:
        """SMTP, S3 and Stripe work from the settings, and an open checkout survives a move of the payment service"""
        stripe, inbox, bucket = Stripe(self, self.directory), Inbox(self.directory), AwkwardBucket()
        for stop in (inbox.stop, bucket.server_close, bucket.shutdown):
            self.addCleanup(stop)
        north, south = Served(self, "north"), Served(self, "south")
        north.folder.mkdir()
        (north.folder / "house.toml").write_text(f"""
[mail]
smtp = "smtp://127.0.0.1:{inbox.port}"
from = "bids@example.org"
user = "{USER}"
password = "{SMTP_PASSWORD}"
options = ["--smtp-ca", "{inbox.certificate}"]
[payment]
provider = "stripe-test"
stripe-key = "{KEY}"
webhook-secret = "{SECRET}"
options = ["--stripe-api", "{stripe.url}", "--poll", "1h"]
[files]
store = "{bucket.url}"
region = "{REGION}"
access-key = "id"
secret-key = "secret"
[backups]
keep = 2
""")
        north.start("--address 127.0.0.1")
        until("only the test key, the user and the admin's address are left",
              lambda: north.gaps() == {"payments_simulated", "one_user", "no_alert_recipient", *ADVICE})
        north.open_sale()
        ann = north.new_bidder("ann", 100)
        self.assertIn(north.ready["url"], inbox.wait_for("ann@example.org")["text"])
        self.assertTrue(any(key.startswith("files/") for key in list(bucket.objects)))
        invoice = north.bill("ann")
        north.api("sales/may/invoices/1/pay", {}, ann)
        checkout = until("the checkout opens", lambda: stripe.do("state")["sessions"])[0]["url"]

        north.ask(f"cluster invite {north.folder}")
        south.start(f"--join {self.directory}/house.invite --set payment.stripe-key= --set payment.webhook-secret= "
                    "--set payment.provider=")
        north.refuses("cluster move-payment south", 3, "south uses none")
        north.refuses("cluster move-payment east", 4, "no node is named east")
        south.stop()
        south.start(f"--set payment.stripe-key={KEY} --set payment.webhook-secret={SECRET} --set payment.provider=stripe-test")
        self.assertEqual(north.ask("cluster move-payment south")["node"], "south")
        self.assertNotIn("gavel-payment", north.children())
        until("an unsigned webhook reaches the service", lambda: north.http("/stripe/webhook", {})[0] == 400)
        stripe.do("pay", checkout)
        self.assertEqual(set(stripe.do("replay", url=north.ready["url"] + "/stripe/webhook")), {200})
        until("the invoice is paid", lambda: north.still_open() == "0.00 EUR")

        north.ask("cluster move-payment north")
        north.ask(f"ledger card refund {invoice} 10 --despite refund_not_due", "office")
        until("the refund is booked", lambda: north.still_open() == "10.00 EUR")
        self.assertEqual(len(stripe.do("state")["sessions"]), 1)
        backups = [north.ask(f"serve {north.folder} --back-up")["backup"] for _ in range(3)]
        self.assertEqual(sorted(map(str, north.folder.glob("backups/backup-*"))), backups[1:])

    def test_new_name_and_address(self) -> None:
        """the payment service stays on a machine whose name and address change together"""
        machine = Served(self, "north").start("--address 127.0.0.1")
        until("payment runs", lambda: "gavel-payment" in machine.children())
        machine.stop()
        machine.name = "east"
        machine.start("--address 127.0.0.2")
        until("payment runs again", lambda: "gavel-payment" in machine.children())
        host = machine.ask("cluster move-payment")
        self.assertEqual((host["node"], host["address"].split(":")[0]), ("east", "127.0.0.2"))

    def test_maintenance(self) -> None:
        """a house can come from a plain backup, use its own certificate, rename its node and rotate its key"""
        old = Served(self, "old").start()
        old.open_sale()
        old.ask("cluster backup --to plain.gavel")
        old.stop()
        north, south = Served(self, "north"), Served(self, "south")
        (self.directory / "cut.gavel").write_bytes((self.directory / "plain.gavel").read_bytes()[:-100])
        north.refuses(north.arguments("--restore cut.gavel"), 1, "the cluster was not created")
        north.start(f"--restore {self.directory}/plain.gavel --address 127.0.0.1")
        until("payment runs", lambda: "gavel-payment" in north.children())
        north.stop()
        north.name = "east"
        north.start()
        until("payment follows the name", lambda: north.ask("cluster move-payment")["node"] == "east")

        north.ask(f"files move {self.directory}/shared")
        north.ask(f"cluster invite {north.folder} --store-is-shared")
        south.authority = self.directory / "site.pem"
        subprocess.run([*"openssl req -x509 -newkey ed25519 -nodes -subj /CN=localhost".split(), "-keyout", south.authority,
                        "-out", south.authority], check=True, capture_output=True)
        south.start(f"--join {self.directory}/house.invite --set site.certificate={south.authority}"
                    f" --set site.url=https://localhost:{south.port + 13}")
        north.ask(f"cluster keygen new.key --after {north.folder}/keys/cluster.key")
        for machine in (north, south, north, south):
            machine.ask("health --wait 100s --expect 2")
            machine.stop()
            former, current = machine.folder / "keys/former.key", machine.folder / "keys/cluster.key"
            if former.exists():
                former.unlink()
            else:
                current.rename(former)
                shutil.copy(self.directory / "new.key", current)
            machine.start()
        south.new_bidder("ann", 100)
        south.ask("login office", "office")
        south.refuses(f"sale pay {south.bill('ann')}", 3, "takes no card payments", "ann")
        late = Served(self, "late")
        late.refuses(late.arguments("--join house.invite"), 5, "cannot join")

        north.stop()
        (north.folder / "data/payment/simulator").rename(north.folder / "data/payment/stripe-live")
        north.start()
        until("a missing live key keeps the service off", lambda: "has used a live Stripe key" in north.log.read_text())
        self.assertNotIn("gavel-payment", north.children())

    @unittest.skipUnless(os.geteuid() == 0, "needs root")
    def test_users(self) -> None:
        """a house runs without root, and with root each program has its own user and only its own secrets"""
        def as_user(name: str) -> list[str]:
            return ["setpriv", "--reuid", name, "--regid", str(pwd.getpwnam(name).pw_gid), "--clear-groups", "--pdeathsig", "keep"]

        def readable_by(name: str) -> list[str]:
            files = [str(path.relative_to(house.folder)) for path in house.folder.rglob("*") if path.is_file()]
            return subprocess.run([*as_user(name), "find", *files, "-readable"], cwd=house.folder, text=True, capture_output=True,
                                  check=False).stdout.split()
        namespace = self.namespaces(1)[0]
        self.directory.chmod(0o777)
        self.programs = shutil.copytree(self.programs, self.directory / "bin")
        house = Served(self, "north", namespace + as_user("nobody")).start()
        house.prefix = namespace
        house.open_sale()
        house.stop()
        house.refuses(f"serve {house.folder}", 2, "belongs to another user")
        subprocess.run(["chown", "-R", "root:", house.folder], check=True)

        unit = (ROOT / "tools/package/gavel-serve.service").read_text()
        allowed = "".join(f",+{name.lower()}" for name in re.findall(r"CAP_(\w+)", unit))
        house.prefix = [*namespace, "setpriv", "--no-new-privs", f"--bounding-set=-all{allowed}"]
        house.https_port = 443  # Caddy gets the privileged port, in this test's own namespace.
        house.start(f"--domain {DOMAIN} --set users.node=daemon --set users.web=www-data --set users.mail=mail --set users.caddy=proxy"
                    " --set mail.folder=mail")
        house.new_bidder("ann", 100)
        until("the link is mailed", lambda: house.has_mail_for("ann"))
        users = {"gavel-node": "daemon", "gavel": "daemon", "gavel-payment": "daemon", "gavel-web": "www-data", "gavel-mail": "mail",
                 "caddy": "proxy"}
        children = house.children()
        self.assertEqual({name: pathlib.Path(f"/proc/{children[name]}").owner() for name in users}, users)
        # The web server writes the search index itself, from public lots.
        self.assertEqual([name for name in readable_by("www-data") if not name.startswith("search/lots.sqlite")], ["run/web.key"])
        self.assertEqual(readable_by("nobody"), [])
        self.assertNotIn("one_user", house.gaps())
        house.ask("account details --name Owner --email owner@example.org", "office")
        until("the admin's link is mailed", lambda: house.has_mail_for("owner"))
        letter = next(file.read_bytes() for file in house.folder.glob("mail/*.eml") if b"owner@" in file.read_bytes())
        text = next(part for part in email.message_from_bytes(letter).walk() if not part.is_multipart()).get_payload(decode=True)
        house.ask("account verify " + re.findall(rb"http\S+token=\S+", text)[0].decode(), "office")
        house.ask(f"serve {house.folder} --test-alert")
        self.assertEqual([file.owner() for file in house.folder.glob("data/mail/*.eml")], ["daemon"])
        house.ask(f"serve {house.folder} --back-up")
        house.stop()
        shutil.rmtree(house.folder / "data")
        self.assertIn('"bids":1,', house.start("--restore").http("/api/sales/may")[1])
