#!/usr/bin/env python3
"""Today's programs on the data of each release from 1.0.0. Each class also runs the checks of the previous one.

    formats_test.py [Format11]   (the programs: $GAVEL_BIN, or build/bin)
"""

import datetime
import json
import lzma
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import unittest
from typing import Any

import released

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / folder) for folder in ("tools/cluster", "tests/cluster")]

from corruption_reports import fail_on_corruption  # noqa: E402
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster, PatientPayment  # noqa: E402
from processes import wait_until  # noqa: E402

INVITATION_DAYS = 14
RETENTION_DAYS = 183


class Format2(unittest.TestCase):
    """Sales, accounts and the shop as version 1.0.0 left them."""

    samples = released.FORMAT_2
    groups = ["winter", "shop/products", "shop/customers"]

    def setUp(self) -> None:
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="gavel-released-")))
        fail_on_corruption(self, self.directory)
        self.is_restored = False
        released.unpack("data.tar.xz", self.directory, self.samples)
        for key in self.directory.glob("*.key"):
            key.chmod(0o600)

    def make_cluster(self, directory: pathlib.Path) -> None:
        self.cluster = PatientCluster(directory, "samples", tied=True, options=("--key", str(self.directory / "house.key")))
        # The data remembers ports on 127.0.0.1. If the nodes listened there, concurrent runs would join each other.
        self.cluster.host = "127." + ".".join(str(random.randint(1, 254)) for _ in range(3))
        self.cluster.operators_key = self.directory / "ops.key"
        self.addCleanup(self.cluster.kill_all)

    def output_of(self, *words: object, typed: str) -> str:
        done = subprocess.run(self.cluster.client().command("-o", "json", "--timeout", PATIENCE, *words), input=typed, text=True,
                              capture_output=True, env={"HOME": str(self.directory)}, timeout=COMMAND_LIMIT, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def gavel(self, *words: object, typed: str = "correct horse\n") -> Any:
        return json.loads(self.output_of(*words, typed=typed))

    def answer_to(self, command: str) -> Any:
        answer = self.gavel(*command.split())
        if not self.is_restored:
            return answer
        # A restore adds a note to each unfinished sale, and warns its bidders.
        if command.startswith("sale show"):
            answer["notes"] = [note for note in answer["notes"] if note["what"] != "backed up"]
        return [row for row in answer if row["kind"] != "restored"] if command == "mail list" else answer

    def assert_holds_what_it_held(self) -> None:
        for account in ("ann", "sue", "office"):
            self.gavel("login", account)
        answers = json.loads((self.samples / "answers.json").read_text())
        self.assertGreater(len(answers), 5)
        for command, answer in answers.items():
            self.assertEqual(released.lost(answer, self.answer_to(released.current_spelling(command))), [], command)
        self.gavel("sale", "audit", "winter/1", "--receipt", self.samples / "receipt.json")
        self.gavel("lot", "receipt", "verify", self.samples / "receipt.json")

    def backup(self) -> pathlib.Path:
        return self.samples / "house.gavel"

    def start_on_the_data(self) -> None:
        self.make_cluster(self.directory)
        self.cluster.start(3)
        self.cluster.wait_joined()

    def test_nodes_go_on_with_the_data(self) -> None:
        self.start_on_the_data()
        self.assert_holds_what_it_held()
        for group in self.groups:
            self.gavel("cluster", "verify", group)

    def test_a_cluster_is_founded_from_the_backup(self) -> None:
        self.make_cluster(self.directory / "again")
        self.cluster.start_from(self.backup(), 1)
        self.is_restored = True
        self.assert_holds_what_it_held()

    def test_the_payment_service_opens_its_journal(self) -> None:
        self.make_cluster(self.directory)
        service = PatientPayment(self.directory)
        self.addCleanup(service.kill)
        service.restart("--cluster", "samples")
        self.assertTrue(service.journal())


class Format3(Format2):
    """People, the ledger, files and mail as version 1.1.0 left them."""

    samples = released.FORMAT_3
    groups = [*Format2.groups, "spring", "house/ledger", "house/people"]
    bidders = 5
    mail_about_accounts = {"verify"}  # A restore does not hold these kinds.
    timed_mail: set[str] = set()  # The age of the samples decides whether the queue has messages about these.

    def recovery_code(self) -> str:
        return "tcon-a733-jttv-5mot"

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
        self.gavel("login", "carl", typed=f"correct horse\n{self.recovery_code()}\n")
        self.assertEqual(self.gavel("account", "totp")["recovery_codes_left"], 9)


class Format4(Format3):
    """Parties, moves and archives as version 1.2.0 left them."""

    samples = released.FORMAT_4
    bidders = 2
    mail_about_accounts = {"verify", "bank_account_changed"}

    def recovery_code(self) -> str:
        return (self.samples / "recovery-code.txt").read_text().strip()

    def assert_holds_what_it_held(self) -> None:
        super().assert_holds_what_it_held()
        self.gavel("login", "office")
        self.gavel("files", "verify")
        documents = self.gavel("ledger", "list")
        self.gavel("sale", "paid", "winter-0002", 100, "--by", "cash", "--idempotency-key", "till-1")
        self.gavel("sale", "bill", "winter")
        self.assertEqual(self.gavel("ledger", "list"), documents, "the ledger remembers the key and the merged buyer")


class Format5(Format4):
    """Transfers, payout runs and a gala as version 1.3.0 left them."""

    samples = released.FORMAT_5
    groups = [*Format4.groups, "gala", "summer"]
    mail_about_accounts = {"bank_account_changed"}
    timed_mail = {"invitation/gala"}

    def balance(self, document: str) -> int:
        return int(self.gavel("ledger", "show", document)["open_minor"])

    def test_nodes_go_on_with_the_data(self) -> None:
        super().test_nodes_go_on_with_the_data()
        self.continue_the_books()

    def test_a_cluster_is_founded_from_the_backup(self) -> None:
        super().test_a_cluster_is_founded_from_the_backup()
        self.answer_to("ledger payouts mark-checked")
        self.continue_the_books()

    def continue_the_books(self) -> None:
        documents = self.gavel("ledger", "list")
        self.assertIn("'status': 'imported'", str(self.gavel("ledger", "bank", "import", self.samples / "statement.csv")))
        self.answer_to("sale raise gala 250 101 103 --yes")
        self.answer_to("sale bill gala")
        self.assertEqual(self.gavel("ledger", "list"), documents, "the ledger remembers the bank's line and the pledges")

        self.gavel("ledger", "payouts", "export", 3, "--to", self.directory / "payouts.xml")
        self.assertEqual((self.directory / "payouts.xml").read_text(), (self.samples / "payouts.xml").read_text())
        self.answer_to("ledger payouts confirm 3")
        self.assertEqual(self.balance("summer-S0001"), 0)

        self.assertLess(self.balance("gala-0001"), self.answer_to("ledger show gala-0001")["total_minor"])
        self.answer_to("ledger reverse summer-0002")
        self.assertEqual(self.balance("gala-0001"), self.answer_to("ledger show gala-0001")["total_minor"], "the offset is undone")

        # The corrections keep 19% tax and 15% commission, although the house now has 21% and 30%.
        self.answer_to("lot change-result summer/1 --price 200 --reason Misread")
        self.assertEqual(self.answer_to("sale bill summer")[-1]["total_minor"], 29750)
        self.answer_to("ledger settle summer")
        self.assertEqual(sum(row["open_minor"] for row in self.answer_to("ledger list --person 8")), 8215)


class Format6(Format5):
    """A joint invoice and a cancelled pledge as version 1.4.0 left them."""

    samples = released.FORMAT_6
    groups = [*Format5.groups, "ball"]
    timed_mail = {"invitation/gala", "invitation/ball"}

    def continue_the_books(self) -> None:
        super().continue_the_books()
        documents = self.gavel("ledger", "list")
        self.answer_to("sale bill ball")
        self.assertEqual(self.gavel("ledger", "list"), documents, "the pledge stays cancelled, and the invoice stays whole")
        self.assertGreater(self.balance("ball-0001"), 0)
        self.answer_to("sale cashier ball 2 --pay cash")
        self.assertEqual(self.balance("ball-0001"), 0)


class Format7(Format6):
    """Closed books and postponed lots as version 1.5.0 left them."""

    samples = released.FORMAT_7
    groups = [*Format6.groups, "storm", "fair", "estate"]

    def test_nodes_go_on_with_the_data(self) -> None:
        super().test_nodes_go_on_with_the_data()
        self.reopen_the_fair()
        lots = self.answer_to("sale show fair")["catalogue"]
        self.assertEqual([(lot["state"], lot["price_minor"]) for lot in lots], [("open", 7000), ("open", 2000)])

    def test_a_cluster_is_founded_from_the_backup(self) -> None:
        super().test_a_cluster_is_founded_from_the_backup()
        # The lots may have been billed after the backup.
        self.assertRaisesRegex(AssertionError, "no_lots_left", self.reopen_the_fair)

    def reopen_the_fair(self) -> None:
        since = self.answer_to("ledger close")["last_day"] + " 12:00"
        self.gavel("lot", "reopen", "fair", "--since", since, "--duration", "1h", "--reason", "Outage", "--yes")

    def assert_refused(self, command: str, code: str) -> None:
        self.assertRaisesRegex(AssertionError, f'"code":"{code}"', self.answer_to, command)

    def continue_the_books(self) -> None:
        super().continue_the_books()
        self.pay_in_the_closed_period()
        self.settle_the_waiting_lot()
        self.continue_the_postponed_sale()

    def pay_in_the_closed_period(self) -> None:
        closed = self.answer_to("ledger close")
        day = datetime.date.fromisoformat(closed["last_day"])
        self.assert_refused(f"sale paid estate-0002 --by bank --date {day}", "period_closed")

        # Only the stored layout explains the cents, the fourth column and the status.
        statement = self.directory / "savings.csv"
        statement.write_text(f"Date,Amount,Name,Info 2,Status\n{day:%m/%d/%Y},28250,Cy Cole,estate-0002,Zugeteilt\n")
        self.gavel("ledger", "bank", "import", statement)
        invoice = self.answer_to("ledger show estate-0002")
        self.assertEqual(invoice["open_minor"], 0)
        self.assertEqual(invoice["payments"][-1]["time"][:10], closed["first_open_day"])

    def settle(self, options: str = "") -> int:
        """Returns what the house then owes the consignor who charges VAT."""
        self.answer_to(f"ledger settle estate --consignor 11 {options}")
        return sum(row["open_minor"] for row in self.answer_to("ledger list --person 11"))

    def settle_the_waiting_lot(self) -> None:
        self.assertEqual(self.settle("--paid-only"), 20230, "200 plus 19% VAT, less the commission and its tax")
        self.answer_to("person terms 11 --vat no")
        self.assertEqual(self.settle(), 20230, "settled lots keep their VAT")
        self.assertEqual(self.settle("--reissue"), 20230 - 3800 - 1900, "a reissue removes the VAT of both lots")

    def continue_the_postponed_sale(self) -> None:
        self.answer_to("sale resume storm --reason Repaired")
        postponed = self.answer_to("lot show storm/1")["ends"]
        # A sale with bids can close earlier only if its lots remember that an outage postponed them.
        self.answer_to("sale reschedule storm --duration 30m --reason Repaired --yes")
        self.assert_refused("bid storm/1 --max 600 --bidder person:10", "bidding_limit_exceeded")
        self.answer_to("bid storm/1 --max 400 --bidder person:9")
        lot = self.answer_to("lot show storm/1")
        self.assertLess(lot["ends"], postponed)
        self.assertEqual((lot["leader"], lot["price_minor"]), (2, 10000), "one person's paddles do not outbid each other")


class Format8(Format7):
    """Open bank lines and a late opening as version 1.6.0 left them."""

    samples = released.FORMAT_8
    groups = [*Format7.groups, "dawn", "harvest"]
    timed_mail = {*Format7.timed_mail, "invitation/dawn"}

    def continue_the_books(self) -> None:
        self.dismiss_the_unmatched_debit()
        self.finish_the_open_lines()
        self.invite_the_returning_guest_again()
        super().continue_the_books()

    def open_lines(self) -> dict[str, int]:
        return {line["text"]: line["id"] for line in self.answer_to("ledger bank lines")}

    def dismiss_the_unmatched_debit(self) -> None:
        """Version 1.6.0 dropped the rent, so another import must store it."""
        lines = self.open_lines()
        before = self.answer_to("ledger bank lines")
        statement = ("ledger", "bank", "import", self.samples / "both-ways.csv", "--yes")
        self.gavel(*statement)
        after = self.answer_to("ledger bank lines")
        self.assertEqual([line for line in after if line["id"] in lines.values()], before)
        self.assertEqual([line["amount"] for line in after if line not in before], ["-900.00 EUR"], "the rent is open")

        self.gavel(*statement, "--dismiss-unmatched-debits")
        self.assertEqual([line["amount"] for line in self.answer_to("ledger bank lines --closed")], ["-900.00 EUR"])
        self.assertEqual(self.open_lines(), lines, "the ledger remembers the booked debit and the dismissed credit")

    def finish_the_open_lines(self) -> None:
        lines = self.open_lines()
        self.assertEqual(set(lines), {"harvest-S0002", "Catalogue"})
        self.assertRaisesRegex(AssertionError, f"bank line {lines['harvest-S0002']}",
                               self.answer_to, "ledger payouts create --only harvest-S0002 --new-accounts")
        self.answer_to(f"ledger bank book {lines['harvest-S0002']} --yes")
        self.assertEqual([self.balance(f"harvest-S000{number}") for number in (1, 2)], [0, 0])
        self.assertEqual(set(self.open_lines()), {"Catalogue"})

    def invite_the_returning_guest_again(self) -> None:
        (guest,) = self.answer_to("sale invite dawn 1 --yes")
        self.assertEqual(guest["notice"], "already invited")


class Format9(Format8):
    """Unmatched debits and an expired invitation as version 1.7.0 left them."""

    samples = released.FORMAT_9
    groups = [*Format8.groups, "viewing"]

    def continue_the_books(self) -> None:
        self.request_a_link_for_the_expired_invitation()
        super().continue_the_books()

    def unmatched_debits(self, options: str = "") -> dict[str, int]:
        return {line["amount"]: line["id"] for line in self.answer_to(f"ledger bank lines {options}")
                if line["amount_minor"] < 0 and not line["documents"]}

    def dismiss_the_unmatched_debit(self) -> None:
        self.gavel("ledger", "bank", "import", self.samples / "both-ways.csv", "--yes")
        self.assertEqual(set(self.unmatched_debits()), {"-45.00 EUR"}, "the rent stays dismissed")

        self.answer_to(f"ledger bank reopen {self.unmatched_debits('--closed')['-900.00 EUR']}")
        debits = self.unmatched_debits()
        self.assertEqual(set(debits), {"-45.00 EUR", "-900.00 EUR"})
        self.gavel("ledger", "bank", "dismiss", *debits.values(), "--yes")

    def request_a_link_for_the_expired_invitation(self) -> None:
        created = datetime.datetime.fromisoformat(self.answer_to("person show 14")["created"])
        days_left = INVITATION_DAYS + RETENTION_DAYS - (datetime.datetime.now(datetime.timezone.utc) - created) / datetime.timedelta(days=1)
        self.answer_to("account recover una@example.org")
        links = [row for row in self.answer_to("mail list") if row["about"] == "invitation/viewing"]
        # The invitation is a few seconds younger than the record, so the last hour allows either result.
        if abs(days_left) > 1 / 24:
            self.assertEqual(len(links), 1 if days_left > 0 else 0)


class Format10(Format9):
    """An advance and a clerk's steps as version 2.0.0 left them."""

    samples = released.FORMAT_10
    groups = [*Format9.groups, "relic", "salon", "stock"]
    mail_about_accounts = {*Format9.mail_about_accounts, "existing_account"}
    timed_mail = {*Format9.timed_mail, "invitation/salon"}

    def test_nodes_continue_from_snapshots(self) -> None:
        compacted = self.samples.with_name(f"{self.samples.name}-compacted")
        for name in ("n1", "n2", "n3"):
            shutil.rmtree(self.directory / name)
        released.unpack("data.tar.xz", self.directory, compacted)
        self.start_on_the_data()
        for account in ("ann", "sue", "office"):
            self.gavel("login", account)
        answers = json.loads(lzma.decompress((compacted / "answers.json.xz").read_bytes()))
        self.assertGreater(len(answers), 50)
        for command, answer in answers.items():
            self.assertEqual(released.lost(answer, self.answer_to(command)), [], command)
        self.continue_the_later_records()
        for group in self.groups:
            self.gavel("cluster", "verify", group)

    def continue_the_books(self) -> None:
        self.continue_the_later_records()
        super().continue_the_books()

    def continue_the_later_records(self) -> None:
        self.continue_the_salon()
        self.explain_the_debits()

    def continue_the_salon(self) -> None:
        queued = {row["kind"] for row in self.answer_to("mail list")}
        self.assertLessEqual({"existing_account", "receipt"}, queued)

        # Only the stored name of the lot's picture connects this file with a lot.
        scans = self.directory / "pictures/scans"
        scans.mkdir(parents=True)
        (scans / "harp.jpg").write_bytes(b"\xff\xd8\xff")
        self.assertEqual([row["lot"] for row in self.gavel("sale", "photos", "salon", scans.parent, "--dry-run")], ["1"])

        steps = [json.loads(line) for line in self.output_of("sale", "clerk", "salon", typed="uuuuq").splitlines()]
        self.assertEqual([(lot["enough_minor"], lot["bids"], lot["reserve"]) for lot in steps],
                         [(15000, 1, "not met"), (14000, 1, "not met"), (13000, 1, "not met"), (12000, 0, "not met")])

    def explain_the_debits(self) -> None:
        """An advance and a debit with a consignor's name each hold a later settlement."""
        for line in ("sale add annex Annex", "lot add annex/1 --title Lute --start 100 --seller person:15",
                     "sale register annex --person 9 --paddle 1", "lot sell annex/1 --paddle 1 --price 100 --reason Sheet",
                     "sale cashier annex 1 --bill --pay cash"):
            self.answer_to(line)
        (settlement,) = self.answer_to("ledger settle annex")
        payout = f"ledger payout {settlement['settlement']} --by bank"
        debits = [line["id"] for line in self.answer_to("ledger bank lines") if line["people"] == ["Nils Brandt"]]
        self.assertEqual(len(debits), 2)
        for debit in debits:
            self.assertRaisesRegex(AssertionError, f"bank line {debit}", self.answer_to, payout)
            self.answer_to(f"ledger bank dismiss {debit} --yes")
        with self.assertRaisesRegex(AssertionError, "open debits that name no consignor") as refusal:
            self.answer_to(payout)
        self.assertNotIn("may have paid", str(refusal.exception))
        self.answer_to(f"{payout} --despite open_debit")


class Format11(Format10):
    """Recorded advances and a restored sale as version 3.0.0 left them."""

    samples = released.FORMAT_11
    groups = [*Format10.groups, "attic", "quay"]
    mail_about_accounts = {*Format10.mail_about_accounts, "verify"}

    def continue_the_later_records(self) -> None:
        super().continue_the_later_records()
        self.deduct_the_waiting_advance()
        self.continue_the_restored_sale()
        self.replace_the_photograph()
        self.bid_with_the_public_key()

    def deduct_the_waiting_advance(self) -> None:
        for line in ("sale add export Export --currency USD", "lot add export/1 --title Sled --start 100 --seller person:16",
                     "sale register export --person 9 --paddle 1", "lot sell export/1 --paddle 1 --price 100 --reason Sheet",
                     "sale cashier export 1 --bill --pay cash"):
            self.answer_to(line)
        (settlement,) = self.answer_to("ledger settle export")
        self.assertEqual(self.answer_to(f"ledger show {settlement['settlement']}")["paid_minor"], 2000)

        self.answer_to("ledger advance add person:16 7 --currency CHF --by cash")
        self.assertEqual([row["id"] for row in self.answer_to("ledger advance list")], [4], "the removed advance keeps its ID")

    def findings_about_the_quay(self) -> set[str]:
        _, output, _ = self.cluster.client().run("-o", "json", "--timeout", PATIENCE, "health", timeout=COMMAND_LIMIT)
        return {row["code"] for row in json.loads(output)["findings"] if "sale quay " in str(row)}

    def continue_the_restored_sale(self) -> None:
        # This ends the staff's own pause, which releases no lot. After a second restore, the pause is that restore's hold.
        self.answer_to("sale resume quay --reason Repaired")
        expected = {"no_web_server"} if self.is_restored else {"no_web_server", "sale_held"}
        wait_until(f"health reports {expected}", lambda: self.findings_about_the_quay() == expected, PATIENCE, interval=0.5)

        # The first Undo reverses the asking price that the online bid has ended, and the second one the opening.
        steps = [json.loads(line) for line in self.output_of("sale", "clerk", "quay", typed="uuq").splitlines()]
        self.assertEqual([lot["state"] for lot in steps], ["open", "planned"])

    def replace_the_photograph(self) -> None:
        """Only the stored folder shows that the new file has the old one's path."""
        front = self.directory / "front"
        front.mkdir()
        shutil.copy(ROOT / "tools/docs/sample/ring.jpg", front / "1.jpg")
        self.assertEqual(self.gavel("sale", "photos", "quay", front)["replaced"], 1)

    def bid_with_the_public_key(self) -> None:
        self.answer_to("cluster settings --accounts free")
        stranger = self.cluster.client(prefix=["env", f"XDG_STATE_HOME={self.directory}/stranger"])  # It has no login.
        stranger.options[-1] = str(self.directory / "house.pub")
        bid = ("--timeout", PATIENCE, "bid", "quay/1", "--max", 200, "--as")
        self.assertIn("name_reserved", stranger.run("-o", "json", *bid, "walter", timeout=COMMAND_LIMIT)[2])
        stranger.ask(*bid, "wanda", timeout=COMMAND_LIMIT)
        self.answer_to("cluster settings --accounts required")


if __name__ == "__main__":
    unittest.main()
