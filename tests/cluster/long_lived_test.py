"""A house whose background work runs every few seconds, so that a short test sees how that work and ordinary use interact."""

import concurrent.futures
import re
import threading

import metrics
import people_test
from local_cluster import Node
from metrics_test import Scrape
from patient_cluster import PATIENCE
from processes import wait_until

DATABASES = ("house/people", "house/ledger", "shop/customers", "shop/products")


class LongLived(people_test.ShopErasureTest):
    RECORDS = False
    OPTIONS = (*people_test.PeopleTest.OPTIONS, "--scrub-interval", "1", "--retain-closed", "1",
               "--metrics", "127.0.0.1", "--log-level", "debug")

    def options_of(self, number: int) -> list[object]:
        """The last node keeps its whole log until the erasure, which therefore frees many pages at once."""
        return [*super().options_of(number), *(["--snapshot-entries", 16] if number < self.NODES else [])]

    def do(self, who: str, *lines: str) -> None:
        for line in lines:
            self.gavel(who, line)

    def back_up_until(self, done: threading.Event) -> int:
        """Returns the number of backups."""
        count = 0
        while not done.wait(2):
            count += 1
            self.do("ops", f"cluster backup --to {count}.gavel", f"cluster verify --file {count}.gavel")
        return count

    def wait_for_scrubbing(self) -> None:
        """Waits until each node has checked as many bytes as its databases have."""
        def scrubbed(node: Node) -> float:
            return float(Scrape(metrics.read(node.metrics_url)).of("gavel_scrubbed_bytes_total", kind="database"))
        goals = {node: scrubbed(node) + sum(file.stat().st_size for file in node.data.glob("group-*[0-9].*.db*"))
                 for node in self.cluster.nodes}
        wait_until("the databases are scrubbed", lambda: all(scrubbed(node) >= goal for node, goal in goals.items()), PATIENCE, 0.3)
        self.corruption.check()

    def trade(self, number: int) -> None:
        """A new customer wins a lot, pays for it, buys in the shop, bids in an auction, chats and likes."""
        who, sale, auction = f"buyer{number}", f"sale{number}", f"lamp{number}"
        self.sign_up(who)
        self.do(who, f"account details --name 'Buyer {number}' --email {who}@example.org")
        self.path("guests.csv").write_text("Name,E-mail\n" + "".join(f"Guest {i},{i}-{number}@example.org\n" for i in range(50)))
        self.do("office", "person import guests.csv", f"sale add {sale} Sale",
                f"lot add {sale}/1 --title Clock --start 10 --seller Poe --picture {people_test.ROOT}/tools/docs/sample/logo.png",
                f"lot add {sale}/2 --title Vase --start 10", f"sale start {sale} --duration 1h",
                f"auction item add Lamp --start 10 --id {auction}", f"auction start {auction} --duration 1h")
        self.do(who, f"sale register {sale} --accept", f"bid {sale}/1 --max 50", f"bid {auction} 10", f"auction like {auction}",
                "room say lobby hello")
        self.do("office", f"sale end {sale} --reason over --yes", f"sale bill {sale}", f"sale paid {sale}-0001 --by cash",
                f"ledger settle {sale}", f"lot shop {sale}/2 --price 20")
        self.do(who, f"shop buy {number}")
        self.do("office", f"sale archive {sale} --unsettled --yes")

    def delete_a_person(self) -> None:
        """The erasure frees the stored responses of the edits, so the database file shrinks."""
        self.sign_up("zeb")
        self.do("zeb", f"account details --name '{people_test.PLANTED['name']}'")
        edits = "".join(f"person set zeb --notes {number}\n" for number in range(80))
        self.run_as("office", "shell", stdin=edits)
        self.do("office", "person delete zeb --yes")
        self.wait_for_erasure(*self.cluster.nodes)
        self.do("office", "person add --name Newcomer")  # This resets the write-ahead log, and is too small to regrow the file.
        self.wait_for_scrubbing()

    def test_background_work(self) -> None:
        """a house trades and deletes a person during frequent scrubbing, checkpoints, snapshots and backups, and stays intact"""
        done = threading.Event()
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            backups = pool.submit(self.back_up_until, done)
            try:
                self.trade(1)
                self.delete_a_person()
                self.trade(2)
                self.wait_for_scrubbing()
            finally:
                done.set()
        self.assertGreater(backups.result(), 0)
        self.assertEqual(len(self.data("office", "shop orders")), 2)
        self.do("ops", *(f"cluster verify {group}" for group in DATABASES))
        for node in self.cluster.nodes[:-1]:
            self.assertLessEqual(set(DATABASES), set(re.findall(r"\((\S+)\).*snapshot_made", node.log.read_text())))
