"""Importing and inviting hundreds of people, and assigning many lots, need few requests."""

import collections
from typing import Any

import metrics
import people_test
from cli import REJECTED
from harness import no_faults
from patient_cluster import PATIENCE
from payout_runs_test import iban
from processes import wait_until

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
