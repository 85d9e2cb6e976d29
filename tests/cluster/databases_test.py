"""The marketplace's databases: served by nodes that hold none, and checked for what was changed by hand."""

import secrets
import sqlite3
import threading

from desk_test import ADD_TO_CART, DIRECTORY, ENROL, ENTER, OPEN_STANDING, Visitor
from harness import ClusterTest
from patient_cluster import PATIENCE
from processes import wait_until

REGISTER_ITEM, ITEM_NOW, CART_NOW = 300, 321, 379


def databases(node):
    return sorted(node.data.glob("group-*.db"))


def database_of(node, group):
    return max(node.data.glob(f"group-{group}.*.db"), key=lambda path: path.stat().st_mtime)


def open_shop(visitor):
    """The products' group and the customers'."""
    return [visitor.tell(DIRECTORY, OPEN_STANDING, name)[1][0][2] for name in (b"shop/products", b"shop/customers")]


def log_in(visitor, customers, who):
    password, session = b"correct horse battery", secrets.token_bytes(32)
    visitor.tell(customers, ENROL, who, [password])
    visitor.tell(customers, ENTER, who, [password], [session])
    return [who, [session]]


def put_on_sale(visitor, products, seller, name):
    kind, fields = visitor.tell(products, REGISTER_ITEM, seller, name, b"Lamps", [], 0, [250, b"EUR"], 10)
    if kind != ITEM_NOW:
        raise AssertionError(f"{name} was refused: {fields}")


class FrontNode(ClusterTest):
    NODES = 8  # of which seven are voters
    LANE = "alone"

    def test_deaths(self):
        """a node that holds none of the marketplace serves it, while each node that does is killed in turn: all counts once"""
        opener = Visitor(self, self.cluster.nodes[0])
        products, customers = open_shop(opener)

        def one_without():
            without = [node for node in self.cluster.nodes if not databases(node)]
            one_without.problem = f"{len(without)} nodes have no database"
            return without if len(without) == 1 else None
        front, = wait_until("seven nodes serve the marketplace", one_without, PATIENCE)
        self.say(f"{front.name} has no database")
        visitor = Visitor(self, front)
        selma = log_in(visitor, customers, b"selma")
        self.assertEqual(visitor.tell(customers, ADD_TO_CART, selma, [7, 2]), [CART_NOW, [[[7, 2]]]])
        sold, stop, failures = [], threading.Event(), []

        def sell():
            try:
                while not stop.is_set():
                    name = f"lamp {len(sold)}".encode()
                    put_on_sale(visitor, products, selma, name)
                    sold.append(name.decode())
            except Exception as error:  # pylint: disable=broad-except
                failures.append(error)

        def more(count):
            upto = len(sold) + count
            wait_until(f"{count} more items are for sale", lambda: failures or len(sold) >= upto, PATIENCE)
            self.assertEqual(failures, [])

        seller = threading.Thread(target=sell, daemon=True)
        seller.start()
        try:
            more(20)
            for node in [node for node in self.cluster.nodes if node is not front]:
                self.kill(node)
                more(20)
                self.restart(node)
                more(5)
        finally:
            stop.set()
            seller.join(30)
        self.say(f"{len(sold)} items were put on sale through {front.name}")
        self.assertEqual(databases(front), [])

        def all_have_them():
            for node in self.cluster.nodes:
                if node is front:
                    continue
                with sqlite3.connect(f"file:{database_of(node, products)}?mode=ro", uri=True) as database:
                    names = [name for name, in database.execute("SELECT name FROM items ORDER BY id")]
                all_have_them.problem = f"{node.name} has {len(names)}"
                if names != sold:
                    return False
            return True
        wait_until("every replica has each item once, in their order", all_have_them, PATIENCE)


class ChangedByHand(ClusterTest):
    NODES = 3

    def test_row(self):
        """a row that somebody changes in one node's database is found and repaired, and no other node is blamed"""
        visitor = Visitor(self, self.cluster.nodes[0])
        products, customers = open_shop(visitor)
        selma = log_in(visitor, customers, b"selma")
        put_on_sale(visitor, products, selma, b"A lamp")
        for group in ("shop/products", "shop/customers"):
            code, _, errors = self.client.run("cluster", "verify", group)
            self.assertEqual(code, 0, errors)
        changed = self.cluster.nodes[1]

        def has_lamp():
            with sqlite3.connect(database_of(changed, products)) as database:
                return database.execute("UPDATE items SET price = price - 1").rowcount == 1
        wait_until("the row is there to be changed", has_lamp, PATIENCE)

        def repaired():
            self.client.run("cluster", "verify", "shop/products")
            return "corruption_repaired" in changed.log.read_text()
        wait_until("the node has repaired its database", repaired, PATIENCE)
        self.assertIn("has found corruption", changed.log.read_text())
        self.assertNotIn("corrupt", self.cluster.nodes[2].log.read_text())
        self.assertRaisesRegex(AssertionError, "n2.log: .* has found corruption", self.corruption.check)  # until it is declared
        self.corruption.expect(changed.log)
        with sqlite3.connect(f"file:{database_of(changed, products)}?mode=ro", uri=True) as database:
            self.assertEqual(database.execute("SELECT price FROM items").fetchall(), [(250,)])
        for group in ("shop/products", "shop/customers"):
            code, _, errors = self.client.run("cluster", "verify", group)
            self.assertEqual(code, 0, errors)
