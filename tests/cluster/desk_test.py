"""Accounts through a node's gateway: a password and a session's id get as far as that, whoever looks at the disks."""

import secrets
import time

from harness import ClusterTest, no_faults
from live_files import contents_under
from zmtp import Gateway, pack, unpack

CALL, ANSWER = 63, 64
OPEN, COMMAND, QUERY = 1, 2, 3  # kinds of calls
OK, BUSY, UNKNOWN_GROUP, LOST = 1, 4, 5, 7  # statuses of answers
DIRECTORY, OPEN_STANDING, STANDING_OPENED = 1, 114, 115
ENROL, ENTER, ADD_TO_CART, ASK_SALES = 420, 421, 364, 337
REFUSED, DONE, SESSION_NOW, CART_NOW, PURCHASES = 375, 376, 377, 379, 343
WRONG_PASSWORD = 4


class Visitor:
    """Somebody at one node, who waits when told to."""

    def __init__(self, test, node):
        self.gateway = Gateway(node.address(), test.cluster.name, timeout=20)
        test.addCleanup(self.gateway.peer.close)
        self.sessions = {}
        self.number = 0

    def call(self, group, kind, session=0, number=0, body=b""):
        deadline = time.monotonic() + 20
        unknown_until = deadline
        while True:
            _, status, _, said, opened, wait, message = self.gateway.ask(CALL, ANSWER, group, kind, session, number, body)
            if status == OK:
                return unpack(said) if said else opened
            if status == UNKNOWN_GROUP:  # A node that lags may not know a group yet. The real client waits as long.
                unknown_until = min(unknown_until, time.monotonic() + 0.6)
            if time.monotonic() > {BUSY: deadline, LOST: deadline, UNKNOWN_GROUP: unknown_until}.get(status, 0):
                raise AssertionError(f"status {status}: {message.decode()}")
            time.sleep(max(wait / 1e6, 0.005))

    def tell(self, group, kind, *fields):
        """The reply's kind and fields."""
        if group not in self.sessions:
            self.sessions[group] = self.call(group, OPEN)
        self.number += 1
        return self.call(group, COMMAND, self.sessions[group], self.number, pack([kind, list(fields)]))

    def add_log_entry(self, group: int) -> None:
        self.call(group, OPEN)

    def ask(self, group, kind, *fields):
        return self.call(group, QUERY, body=pack([kind, list(fields)]))


@no_faults
class Desk(ClusterTest):
    NODES = 3

    def test_accounts(self):
        """who logs in at one node is known at the others, and no file of theirs has the password or the session's id"""
        first, second = (Visitor(self, node) for node in self.cluster.nodes[:2])
        groups = {}
        for name in (b"shop/products", b"shop/customers"):
            kind, (standing,) = first.tell(DIRECTORY, OPEN_STANDING, name)
            self.assertEqual(kind, STANDING_OPENED)
            groups[name] = standing[2]
        products, customers = groups.values()
        password, session = b"correct horse battery", secrets.token_bytes(32)

        self.assertEqual(first.tell(customers, ENROL, b"ann", [password]), [DONE, [True]])
        began = time.monotonic()
        kind, fields = first.tell(customers, ENTER, b"ann", [b"wrong horse battery"], [session])
        self.say(f"a wrong password was refused after {time.monotonic() - began:.3f} s: {fields[1].decode()}")
        self.assertEqual((kind, fields[0]), (REFUSED, WRONG_PASSWORD))
        kind, fields = first.tell(customers, ENTER, b"ann", [password], [session])
        self.assertEqual((kind, fields[0]), (SESSION_NOW, b"ann"))

        by = [b"ann", [session]]
        self.assertEqual(second.tell(customers, ADD_TO_CART, by, [7, 2]), [CART_NOW, [[[7, 2]]]])
        self.assertEqual(second.ask(products, ASK_SALES, by, 0)[0], PURCHASES)

        files = contents_under(self.directory)
        self.assertTrue(any(b"$argon2id$" in held for held in files.values()), "the account is on the disks")
        for path, held in files.items():
            for secret in (password, session, session.hex().encode()):
                self.assertNotIn(secret, held, path)
        self.say(f"{len(files)} files have neither the password nor the session's id")
