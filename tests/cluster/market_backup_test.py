"""A day's marketplace in a backup, and another cluster that goes on from it: everybody's accounts, stock and purchases."""

import itertools
import pathlib
import subprocess
import sys
import threading

import purchases_test  # whose tests would be this module's, were the class imported
from cli import OperatorTest
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from processes import wait_until
from purchases_test import BUY, CENTS, DECLINED, DONE, ENTER, EXPIRED, ITEM_NOW, PURCHASE_NOW, REGISTER_ITEM, STOCK, Shopper

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "released"))

import released  # noqa: E402

ENTERED, REFUSED = 377, 375


class MarketBackup(OperatorTest):
    LANE = "patient"
    NODES = 3
    rows = purchases_test.Purchases.rows
    open_shop = purchases_test.Purchases.open_shop

    PAYMENT = ()

    def buy(self, shopper: Shopper, products: int, who: list, key: str, item: int) -> None:
        kind, _ = shopper.say(products, [BUY, [who, key.encode(), [[item, 1, [CENTS, b"EUR"]]]]])
        self.assertEqual(kind, PURCHASE_NOW)

    def states(self, products: int) -> dict[str, int]:
        return dict(self.rows(products, "SELECT key, state FROM purchases"))

    def over(self, products: int, count: int) -> dict[str, int]:
        """What became of purchases, once all are over."""
        def known() -> dict[str, int] | None:
            states = self.states(products)
            known.problem = states
            return states if len(states) >= count and set(states.values()) <= {DONE, DECLINED, EXPIRED} else None
        return wait_until("every purchase is over", known, 60)  # Less than a reservation lasts.

    def assert_right(self, products: int, customers: int, states: dict[str, int]) -> None:
        done = {key for key, state in states.items() if state == DONE}
        self.say(f"{len(done)} of {len(states)} purchases are done")
        charged = {key.removesuffix("#1") for key, state in self.payment.journal().items() if state == "approved"}
        self.assertEqual(charged & set(states), done, "who is charged has bought, and who has bought is charged")
        self.assertEqual(self.rows(products, "SELECT units FROM items"), [(STOCK - len(done),)])
        wait_until("the customers have the same",
                   lambda: sorted(key for key, in self.rows(customers, "SELECT key FROM purchases")) == sorted(done), PATIENCE)

    def found_from(self, file: pathlib.Path, name: str) -> Shopper:
        """Another cluster is the one of this test from here on."""
        self.cluster.kill_all()
        house = PatientCluster(self.directory / name, name=self.cluster.name, tied=True, options=self.cluster.options)
        self.addCleanup(house.kill_all)
        house.start_from(file, 3)
        self.cluster = house
        return Shopper(house, patience=15)

    def test_market(self) -> None:
        """a backup made while people buy brings the marketplace back: accounts, stock, and each purchase charged once"""
        shopper = Shopper(self.cluster, patience=15)
        products, customers = self.open_shop(shopper)
        ada, selma = (shopper.log_in(customers, who) for who in (b"ada", b"selma"))
        kind, body = shopper.say(products, [REGISTER_ITEM, [selma, b"A lamp", b"Lamps", [b"brass"], 0, [CENTS, b"EUR"], STOCK]])
        self.assertEqual(kind, ITEM_NOW)
        item = body[0][0]
        for number in range(20):
            self.buy(shopper, products, ada, f"morning-{number}", item)
        self.over(products, 20)
        self.payment.kill()
        for number in range(5):
            self.buy(shopper, products, ada, f"at-noon-{number}", item)
        stop = threading.Event()

        def go_on() -> None:
            other = Shopper(self.cluster, patience=15)
            for number in itertools.count():
                if stop.is_set():
                    return
                self.buy(other, products, ada, f"meanwhile-{number}", item)
        buyer = threading.Thread(target=go_on, daemon=True)
        self.restart_payment()
        buyer.start()
        file = self.directory / "house.gavel"
        try:
            self.assertIn("a database of", self.gavel("cluster", "backup", "--to", file))
        finally:
            stop.set()
            buyer.join(40)
        self.assertNotIn("not included", self.gavel("cluster", "restore", file))
        self.gavel("cluster", "verify", "--file", file)

        with self.subTest("damage is found and named"):
            damaged = self.directory / "damaged.gavel"
            whole = bytearray(file.read_bytes())
            whole[whole.index(b"SQLite format 3") + 5000] ^= 1
            damaged.write_bytes(whole)
            self.assertRegex(self.gavel("cluster", "verify", "--file", damaged, code=1),
                             r"the database of group \d+ has changed in piece 1 of")
        with self.subTest("a released program refuses it"):
            program = released.programs(self.directory / "released") / "gavel"
            refused = subprocess.run([program, "verify", "--file", file], capture_output=True, text=True, timeout=COMMAND_LIMIT,
                                     check=False)
            self.assertEqual(refused.returncode, 1, refused.stdout)
            self.assertIn("is of version 2", refused.stderr)

        shopper = self.found_from(file, "founded")
        kind, _ = shopper.say(customers, [ENTER, [b"ada", [b"wrong horse"], [b"a" * 32]]])
        self.assertEqual(kind, REFUSED)
        kind, _ = shopper.say(customers, [ENTER, [b"ada", [b"correct horse"], [b"b" * 32]]])
        self.assertEqual(kind, ENTERED)
        states = self.over(products, 25)
        self.assertLessEqual({f"morning-{number}" for number in range(20)} | {f"at-noon-{number}" for number in range(5)}, set(states))
        self.assert_right(products, customers, states)
        self.buy(shopper, products, [b"ada", [b"b" * 32]], "evening-0", item)
        self.buy(shopper, products, [b"ada", [b"b" * 32]], "morning-0", item)  # said again: it is the same purchase
        self.assertEqual(len(self.over(products, len(states) + 1)), len(states) + 1)
        wait_until("three nodes serve the marketplace",
                   lambda: all(list(node.data.glob(f"group-{products}.*.db")) for node in self.cluster.nodes), PATIENCE)
        wait_until("their digests are equal", lambda: self.client.run("cluster", "verify", "shop/products")[0] == 0, PATIENCE)

        left = self.cluster.nodes[0]
        self.cluster.stop()
        survivor = self.directory / "survivor.gavel"
        self.gavel("cluster", "backup", "--data-dir", left.data, "--to", survivor)
        self.assertIn("a database of", self.gavel("cluster", "verify", "--file", survivor))
        self.gavel("cluster", "verify", "--data-dir", left.data)
        shopper = self.found_from(survivor, "again")
        self.assert_right(products, customers, self.over(products, len(states) + 1))
