"""Sales and a shop, through the pages' server: the second load of a soak, beside the auctions of trade.py.

One sale follows the other, from its catalogue to its archive. Its bidders buy in the shop between their bids. What they were told
is held against the sale's record and the seller's books each time, and what differs goes into the account.
"""

from __future__ import annotations

import collections
import random
import threading
import time
from typing import Any

import web_server
from account import Account
from client import EXIT_NO_QUORUM, EXIT_NOT_FOUND, EXIT_REJECTED, EXIT_UNKNOWN, ClientError
from local_cluster import LocalCluster
from processes import Failure, wait_until
from visitor import PATIENCE, Visitor

INVARIANTS = {
    "sales": "each acknowledged bid of a sale is in its record, once, and its page shows the last",
    "invoices": "the invoices of a sale add up to its hammer prices, and were paid",
    "stock": "the decrease in the shop's stock equals the confirmed purchases",
}
LOTS, BIDS, BIDS_A_PURCHASE, UNITS = 5, 40, 5, 100
PRICE = {"minor": 500, "currency": "EUR"}


class Commerce:
    """The cluster needs a payment service."""

    def __init__(self, cluster: LocalCluster, account: Account, seed: int) -> None:
        self.cluster, self.account = cluster, account
        account.invariants |= INVARIANTS
        self.chance = random.Random(seed)
        self.sales = self.purchases = 0
        self.failure: Exception | None = None
        self.over = threading.Event()
        self.server, self.site = web_server.launch(cluster, picture=False)  # as on a public address
        self.lane = threading.Thread(target=self._run, daemon=True)
        self.lane.start()

    def check(self) -> None:
        if self.failure is not None:
            raise Failure(f"the sale and shop load failed: {self.failure!r}")

    def stop(self) -> None:
        """After the sale that runs."""
        self.over.set()
        self.lane.join(2 * PATIENCE)
        self.check()
        if self.lane.is_alive():
            raise Failure("the last sale did not end in time")

    def abandon(self) -> None:
        self.over.set()
        self.server.kill()

    def _run(self) -> None:
        try:
            seller, *bidders = (Visitor(self.site, name) for name in ("sue", "ann", "bob"))
            self._insist("account", "set", seller.name, "--role", "seller")
            while not self.over.is_set():
                self._sell(f"sale-{self.sales + 1}", seller, bidders)
                self.sales += 1
        except Exception as failure:  # told by check(): a thread's own traceback would drown
            self.failure = failure

    def _sell(self, sale: str, seller: Visitor, bidders: list[Visitor]) -> None:
        scope = f"sales/{sale}"
        self._insist("sale", "add", sale, "A sale", "--steps", "1", "--premium", "25")
        for lot in range(1, LOTS + 1):
            self._insist("lot", "add", f"{sale}/{lot}", "--title", "A thing", "--start", "1", "--ownership", "own")
        self._insist("sale", "start", sale, "--duration", "1h")
        item = seller.command("shop", "items", name="A thing", category=sale, price=PRICE, units=UNITS)["item"]["id"]
        for bidder in bidders:
            bidder.command(scope, "register", revision=bidder.get(scope)["sale"]["revision"])
        told: list[tuple[str, int]] = []
        bought = 0
        with seller.watch(scope):
            for turn in range(1, BIDS + 1):
                bidder, number = self.chance.choice(bidders), str(self.chance.randint(1, LOTS))
                reply = bidder.command(scope, f"lots/{number}/bids", amount={"minor": 100 * turn, "currency": "EUR"}, meant=True)
                if reply["verdict"] == "accepted":
                    told.append((number, 100 * turn))
                if turn % BIDS_A_PURCHASE == 0:
                    bought += self._buy(bidder, item)
                time.sleep(0.05)
            self._insist("sale", "end", sale, "--reason", "it is late")
            self._check_bids(sale, told, seller)
        self._check_stock(seller, item, bought)
        self._settle(sale, bidders, sum(dict(told).values()))
        self._insist("sale", "archive", sale)
        for bidder in bidders:
            del bidder.sessions[scope]

    def _buy(self, buyer: Visitor, item: int) -> bool:
        """False: the payment was declined."""
        self.purchases += 1
        key = f"purchase-{self.purchases}"
        buyer.command("shop", "purchases", key=key, wanted=[{"item": item, "units": 1, "price": PRICE}])
        ends = {"done", "declined", "expired"}
        return "done" in wait_until(f"{key} ends", lambda: ends & {buyer.get(f"shop/purchases/{key}")["purchase"]["state"]}, PATIENCE)

    def _check_bids(self, sale: str, told: list[tuple[str, int]], visitor: Visitor) -> None:
        recorded = collections.Counter((row["lot"], row["amount_minor"]) for row in self._insist("sale", "export", sale, "bids"))
        self.account.checked["sales"] += len(told)
        if not told or recorded != collections.Counter(told):
            self.account.blame("sales", f"{sale}: acknowledged {sorted(told)}, recorded {sorted(recorded.elements())}")

        def shown() -> bool:
            views = visitor.get(f"sales/{sale}")["views"]
            return all(views[lot]["price"]["minor"] == price for lot, price in dict(told).items())
        wait_until(f"the page of {sale} shows the last bids", shown, PATIENCE, 0.2)

    def _check_stock(self, seller: Visitor, item: int, bought: int) -> None:
        left = seller.command("shop", f"items/{item}/price", price=PRICE)["item"]["units"]
        self.account.checked["stock"] += bought
        if left != UNITS - bought:
            self.account.blame("stock", f"item {item}: {bought} of {UNITS} units were bought, and {left} are left")

    def _settle(self, sale: str, bidders: list[Visitor], hammer: int) -> None:
        self._insist("sale", "bill", sale)

        def settled() -> Any:
            invoices = self._insist("sale", "invoices", sale)
            unpaid = [row for row in invoices if row["state"] != "settled"]
            for row in unpaid:  # one charge in ten is declined
                number = int(row["invoice"].rpartition("-")[2])
                next(one for one in bidders if one.name == row["buyer"]).command(f"sales/{sale}", f"invoices/{number}/pay")
            return not unpaid and invoices
        invoices = wait_until(f"the invoices of {sale} are paid", settled, PATIENCE, 0.3)
        self.account.checked["invoices"] += len(invoices)
        if sum(row["total_minor"] for row in invoices) != hammer * 125 // 100:
            self.account.blame("invoices", f"{sale}: hammer prices of {hammer}, and {invoices}")

    def _insist(self, *command: str) -> Any:
        """What it prints; None if it is refused as done, after an attempt whose outcome is not known."""
        tried = False

        def done() -> list[Any]:
            nonlocal tried
            try:
                return [self.cluster.client().ask(*command)]
            except ClientError as error:
                if error.code == EXIT_REJECTED and tried:
                    return [None]
                if error.code not in (EXIT_NO_QUORUM, EXIT_UNKNOWN, EXIT_NOT_FOUND):
                    raise
                tried = True
                return []
        return wait_until(f"gavel {' '.join(command)} is answered", done, PATIENCE, 0.2)[0]
