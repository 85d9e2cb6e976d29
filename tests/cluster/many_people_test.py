"""Staff tasks for hundreds of people or lots need few requests, or send them together."""

import collections
import contextlib
import re
import time
from collections.abc import Iterator
from typing import Any

import metrics
import people_test
from cli import REJECTED
from harness import no_faults
from patient_cluster import PATIENCE
from payout_runs_test import iban
from processes import Process, wait_until
from web_user import WebUser

NOT_FOUND = 4
PEOPLE, LOTS = 250, 150


class CountedRequests(people_test.PeopleTest):
    NODES = 1
    RECORDS = False
    OPTIONS = (*people_test.PeopleTest.OPTIONS, "--metrics", "127.0.0.1")

    def in_few_requests(self, line: str, who: str = "office") -> Any:
        before = metrics.requests(self.cluster.node(1).metrics_url)
        result = self.data(who, line) if "import" not in line else self.gavel(who, line)
        self.assertLess(metrics.requests(self.cluster.node(1).metrics_url) - before, 60, line)
        return result


@no_faults
class ManyPeople(CountedRequests):
    def write_people(self, columns: str, cells: Any) -> None:
        rows = (f"C-{n},Guest {n},guest{n}@example.org,{cells(n)}\n" for n in range(1, PEOPLE + 1))
        self.path("people.csv").write_text(f"Customer No,Name,Email,{columns}\n" + "".join(rows))

    def test_guests(self) -> None:
        """a clerk's import keeps chosen paddles and can be repeated, and a former consignor gets no invitation"""
        self.gavel("office", "account add desk --role clerk")
        self.gavel("desk", "login desk")
        self.write_people("Paddle", lambda n: 1 if n == PEOPLE else "")
        self.in_few_requests("person import people.csv --sale winter --yes", "desk")
        paddles = {person: paddle for paddle, (person, _) in self.paddles().items()}
        self.assertEqual(paddles, {n: n % PEOPLE + 1 for n in range(1, PEOPLE + 1)})
        self.assertIn(f"{PEOPLE} unchanged", self.in_few_requests("person import people.csv --sale winter --yes"))

        for line in ("ledger house --name Moor --address Quay", "sale add old Old", "sale register old --person 1",
                     "lot add old/1 --title Vase --start 10 --seller person:240", "sale start old --duration 1h",
                     "bid old/1 10 --bidder person:1", "sale end old --reason over --yes", "sale bill old", "ledger settle old",
                     "sale paid old-0001 --by cash", "ledger payout old-S0001 --by cash", "sale archive old --yes"):
            self.gavel("office", line)
        for option in ("--dry-run", "--yes"):
            guests = self.in_few_requests(f"sale invite winter {option}")
            self.assertEqual([one["person"] for one in guests if one["status"] == "consignor"], [240])
        self.assertEqual([one["status"] for one in guests].count("invited"), PEOPLE - 1)

    def test_consignors(self) -> None:
        """an import stores each bank account and commission, and the staff log has an entry for each"""
        self.write_people("IBAN,Commission", lambda n: f"{iban(n)},{n % 20 + 1}%")
        self.in_few_requests("person import people.csv --yes")
        self.assertIn(f"{PEOPLE} unchanged", self.in_few_requests("person import people.csv --yes"))
        self.in_few_requests("person import people.csv --sale winter --yes")
        self.assertRegex(self.gavel("office", f"person terms {PEOPLE}"), rf"\b{PEOPLE % 20 + 1} ?%")
        self.assertIn(iban(PEOPLE), self.gavel("office", f"person bank {PEOPLE}").replace(" ", ""))

        expected = collections.Counter((action, f"person:{n}") for n in range(1, PEOPLE + 1)
                                       for action in ("register_bidder", "change_bank_account", "change_standing_terms"))

        def logged() -> collections.Counter[tuple[str, str]]:
            rows = self.data("office", "account log --most 1000")
            return collections.Counter((row["action"], row["subject"]) for row in rows if str(row["subject"]).startswith("person:"))
        wait_until("the log has every row once", lambda: logged() == expected, PATIENCE, interval=0.3)

    def test_assigning(self) -> None:
        """assigned lots get their numbers in the typed order, and an unknown lot or a repetition moves nothing"""
        self.path("lots.csv").write_text("Lot,Title,Start\n" + "".join(f"{n},Vase {n},10\n" for n in range(1, LOTS + 1)))
        for line in ("sale add stock Stock --draft", "sale import stock lots.csv --yes", "lot add winter/5 --title Jug --start 10"):
            self.gavel("office", line)
        self.gavel("office", "lot assign stock 1 999 --to winter", NOT_FOUND)
        numbers = range(LOTS, 0, -1)
        assign = f"lot assign stock {' '.join(map(str, numbers))} 1 --to winter"
        before = metrics.requests(self.cluster.node(1).metrics_url)
        self.gavel("office", assign)
        # A slow machine polls more often, but no lot needs its own requests.
        self.assertLess(metrics.requests(self.cluster.node(1).metrics_url) - before, 2 * LOTS)
        self.assertIn("has moved", self.gavel("office", assign, REJECTED))
        self.assertEqual([(row["lot"], row["title"]) for row in self.data("office", "lot list winter")],
                         [("5", "Jug"), *((str(6 + i), f"Vase {n}") for i, n in enumerate(numbers))])

    def test_assigning_stops(self) -> None:
        """if a lot of a later batch cannot leave, the error says where to continue, and that keeps the order"""
        self.path("lots.csv").write_text("Lot,Title,Start\n" + "".join(f"{n},Vase {n},10\n" for n in range(1, 68)))
        for line in ("sale add stock Stock", "sale import stock lots.csv --yes", "person add --name Bo --sale stock --paddle 1",
                     "lot sell stock/66 --paddle 1 --price 10 --reason Sheet"):
            self.gavel("office", line)
        refusal = self.gavel("office", f"lot assign stock {' '.join(map(str, range(1, 68)))} --to winter", REJECTED)
        self.assertRegex(refusal, r"64 of 67 lots moved.*Continue from lot 65\b")
        self.gavel("office", "lot assign stock 65 67 --to winter")
        self.assertEqual([row["title"] for row in self.data("office", "lot list winter")], [f"Vase {n}" for n in (*range(1, 66), 67)])


@no_faults
class ManyRows(CountedRequests):
    OPTIONS = (*CountedRequests.OPTIONS, "--client-rate", "10")

    @contextlib.contextmanager
    def without_waiting(self, rows: int) -> Iterator[None]:
        """Commands that are sent one at a time need a sync each."""
        def counts() -> list[float]:
            time.sleep(metrics.CACHE_SECONDS)
            text = metrics.read(self.cluster.node(1).metrics_url)
            names = "gavel_disk_sync_seconds_count", 'gavel_calls_refused_total{reason="rate"}'
            return [sum(metrics.values(text, name)) for name in names]
        syncs, limited = counts()
        yield
        syncs_after, limited_after = counts()
        self.assertEqual(limited_after, limited)
        self.assertIn(syncs_after - syncs, range(1, rows))

    def admin_on_site(self) -> WebUser:
        self.cluster.keygen("--from", "house.key", "--web", "web.key")
        log = self.path("web.log")
        command = [self.cluster.programs / "gavel-web", "--listen", "127.0.0.1:0", *self.with_key("web.key").options]
        self.addCleanup(Process.start(command, log, tied=True).kill)
        address = wait_until("gavel-web listens", lambda: re.search(r"http://\S+", log.read_text()), PATIENCE)[0]
        admin = WebUser(address, lambda: PATIENCE)
        admin.sign_in("office")
        return admin

    def test_rows(self) -> None:
        """owners, pledges, sellers and receipts wait neither for the rate limit nor for each other"""
        numbers = range(1, LOTS + 1)
        for name, header, row in (("people", "Name,Paddle", "Guest {0},{0}"), ("typed", "Lot,Title,Start,Seller", "{0},Jug,10,Guest {0}"),
                                  ("lots", "Lot,Title,Start", "{0},Vase,10"), ("results", "Lot,Paddle,Price", "{0},{0},20")):
            self.path(f"{name}.csv").write_text("\n".join([header, *map(row.format, numbers[1:] if name == "results" else numbers)]))
        for line in ("ledger house --name Moor --address Quay", "sale add stock Stock --draft", "sale import stock typed.csv --yes",
                     "person import people.csv --sale winter --yes", "sale import winter lots.csv --yes",
                     "sale import-results winter results.csv --reason Sheets --yes", "sale start winter --duration 1h",
                     "bid winter/1 10 --bidder person:1", "sale end winter --reason over --yes"):
            self.gavel("office", line)
        web = self.admin_on_site()

        # Guest 1 has bid on lot 1, so the sale refuses that row and the client sends no later group of rows.
        self.assertRegex(self.gavel("office", "ledger owner winter --seller person:1", REJECTED),
                         r"lot 1\b.*These lots got the owner: " + ", ".join(map(str, range(2, 33))) + r"(?!,)")
        with self.without_waiting(LOTS - 31):
            self.assertEqual(len(web.post("sales/winter/owners", ownership="own")["lots"]), LOTS - 31)
        self.gavel("office", "sale raise winter 50 40 --yes")
        with self.without_waiting(LOTS):
            raised = self.data("office", f"sale raise winter 50 {' '.join(map(str, numbers))} --yes")
        self.assertEqual([one["paddle"] for one in raised if one["status"] != "recorded"], [40])
        with self.without_waiting(LOTS):
            self.gavel("office", "person match-sellers stock --yes")
        self.assertEqual(self.data("office", "person match-sellers stock --dry-run"), [])

        self.gavel("office", "sale cashier winter 1 --bill --yes")
        with self.without_waiting(LOTS):
            self.assertEqual(len(self.data("office", "ledger send --receipt" + " winter-0001" * LOTS)), LOTS)
        self.assertIn("winter-0001", self.run_as("office", "ledger send --receipt winter-0009 winter-0001", NOT_FOUND).stdout)

        def logged() -> list[int]:
            actions = [row["action"] for row in self.data("office", "account log --most 1000")]
            return [actions.count(action) for action in ("correct_lot", "add_pledge", "confirm_party", "send_receipt")]
        wait_until("the log has each row", lambda: logged() == [LOTS, LOTS + 1, LOTS, LOTS + 1], PATIENCE, interval=0.3)
