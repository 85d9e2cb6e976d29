"""Purchases while the products' leader and the payment service are killed: what was charged was sold and recorded, once, and
nothing else was."""

import collections
import itertools
import secrets
import sqlite3
import threading
import time

from harness import ClusterTest
from patient_cluster import PATIENCE
from processes import wait_until
from zmtp import Gateway, Refused, pack, unpack

CALL, ANSWER = 63, 64
OPEN, COMMAND = 1, 2
OK = 1
DIRECTORY_GROUP = 1
OPEN_STANDING, REGISTER_ITEM, BUY, ENROL, ENTER = 114, 300, 303, 420, 421
ITEM_NOW, PURCHASE_NOW = 321, 322
DONE, DECLINED, EXPIRED = 4, 5, 6
STOCK, CENTS = 1000, 250


class Shopper:
    """Says commands to a group through whichever node answers, until one does. Each may be said again."""

    def __init__(self, cluster, patience=2):
        self.cluster = cluster
        self.patience = patience  # seconds, with one node: a password takes long to hash on a busy machine
        self.nodes = itertools.cycle(cluster.nodes)

    def say(self, group, command):
        """The reply: its kind and its fields."""
        def answered():
            node = next(self.nodes)
            try:
                with Gateway(node.address(), self.cluster.name, timeout=self.patience) as gateway:
                    opened = gateway.ask(CALL, ANSWER, group, OPEN, 0, 0, b"")
                    if opened[1] != OK:
                        return None
                    answer = gateway.ask(CALL, ANSWER, group, COMMAND, opened[4], 1, pack(command))
                    return unpack(answer[3]) if answer[1] == OK else None
            except (OSError, Refused):
                return None
        return wait_until("a node answers", answered, PATIENCE)

    def log_in(self, customers, who):
        """A new account's caller: its name, and the id of a session."""
        password, session = [b"correct horse"], [secrets.token_bytes(32)]
        self.say(customers, [ENROL, [who, password]])
        self.say(customers, [ENTER, [who, password, session]])
        return [who, session]


class Purchases(ClusterTest):
    NODES = 3
    PAYMENT = ()

    def rows(self, group, question):
        """What one node's database of the group says, while the node runs."""
        files = wait_until("the node has the database", lambda: list(self.cluster.live()[0].data.glob(f"group-{group}.*.db")), PATIENCE)
        file = max(files, key=lambda path: path.stat().st_mtime)
        with sqlite3.connect(f"file:{file}?mode=ro", uri=True) as database:
            return database.execute(question).fetchall()

    def open_shop(self, shopper):
        """The products' group and the customers'."""
        return [shopper.say(DIRECTORY_GROUP, [OPEN_STANDING, [name]])[1][0][2] for name in (b"shop/products", b"shop/customers")]

    def test_order_of_a_winner(self):
        """an auction that ended becomes one order of its winner, if that is a customer, also when the products' leader dies"""
        shopper = Shopper(self.cluster)
        products, customers = self.open_shop(shopper)
        shopper.log_in(customers, b"ada")

        def won_by(bidder):
            auction = self.client.start_with_bid(self.client.add_item("a lamp", "10.00", "0.50"), 4, "12.00", bidder)
            return f"auction:{auction}", bidder, 1200

        def has(*orders):
            found = self.rows(products, "SELECT key, buyer, total FROM purchases ORDER BY number")
            has.problem = f"there are {found}"
            return found == list(orders)
        won_by("zoe")
        first = won_by("ada")
        wait_until("the winner has an order", lambda: has(first), PATIENCE)
        self.kill(self.leader("shop/products"))
        second = won_by("ada")  # whoever makes an order of that has seen the others, too
        wait_until("the winner has another order", lambda: has(first, second), PATIENCE)

    def test_deaths(self):
        """purchases go on when the products' leader and the payment service are killed: nothing is charged twice, lost or given away"""
        shopper = Shopper(self.cluster)
        products, customers = self.open_shop(shopper)
        ada, selma = (shopper.log_in(customers, who) for who in (b"ada", b"selma"))
        kind, body = shopper.say(products, [REGISTER_ITEM, [selma, b"A lamp", b"Lamps", [], 0, [CENTS, b"EUR"], STOCK]])
        self.assertEqual(kind, ITEM_NOW)
        item, bought, stop = body[0][0], [], threading.Event()

        def buy():
            while not stop.is_set():
                key = f"purchase-{len(bought)}".encode()
                kind, _ = shopper.say(products, [BUY, [ada, key, [[item, 1, [CENTS, b"EUR"]]]]])
                self.assertEqual(kind, PURCHASE_NOW)
                bought.append(key.decode())

        def more(count):
            upto = len(bought) + count
            wait_until(f"{count} more purchases are made", lambda: len(bought) >= upto, PATIENCE)

        buyer = threading.Thread(target=buy, daemon=True)
        buyer.start()
        try:
            more(30)
            self.payment.kill()
            self.say("the payment service is killed")
            more(20)
            dead = self.leader("shop/products")
            self.kill(dead)
            more(20)
            self.restart_payment()
            self.say("the payment service is back")
            more(20)
            self.restart(dead)
            more(20)
        finally:
            stop.set()
            buyer.join(40)

        def over():
            states = dict(self.rows(products, "SELECT key, state FROM purchases"))
            over.problem = collections.Counter(states.values())
            return states if len(states) == len(bought) and set(states.values()) <= {DONE, DECLINED, EXPIRED} else None
        start = time.monotonic()
        states = wait_until("every purchase is over", over, 60)  # Less than a reservation lasts.
        done = {key for key, state in states.items() if state == DONE}
        self.say(f"{len(done)} of {len(states)} purchases are done, the others declined, after {time.monotonic() - start:.2f} s")
        self.assertEqual(set(states), set(bought))
        charged = {key.removesuffix("#1") for key, state in self.payment.journal().items() if state == "approved"}
        self.assertEqual(charged, done, "who is charged has bought, and who has bought is charged")
        self.assertEqual(self.rows(products, "SELECT units FROM items"), [(STOCK - len(done),)])
        recorded = wait_until("the customers have all",
                              lambda: len(found := self.rows(customers, "SELECT key FROM purchases")) >= len(done) and found, PATIENCE)
        self.assertEqual(sorted(key for key, in recorded), sorted(done))
