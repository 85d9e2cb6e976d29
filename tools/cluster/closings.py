"""Lots that close during a fault, judged from the bidder's side.

Each lot gets one last bid, which begins just early enough for the promise to apply. All times come from this process's
monotonic clock. What the cluster reports about its outages is never used.
"""

import concurrent.futures
import dataclasses
import time

from client import EXIT_NO_QUORUM, EXIT_NOT_FOUND, EXIT_REJECTED, EXIT_UNKNOWN, ClientError
from local_cluster import LocalCluster

PROMISE = "a retried bid that allows 2 s plus its usual time is counted, or its lot is extended"
ALLOWANCE = 2.0
SLACK = 0.2  # A bidder's thread can wake up late.
LOTS = 2     # They end one second apart.
DURATION = 6
PATIENCE = 90
OPENING_BID, LAST_BID = 100, 200


def sleep_until(moment: float) -> None:
    time.sleep(max(0.0, moment - time.monotonic()))


@dataclasses.dataclass
class LastBid:
    """What one bidder did and saw."""

    lot: str
    due: float                # The lot was not to end before this moment.
    usual: float              # How long a bid took before the fault.
    began: float
    response: str = "no response"
    extended: bool = False    # The bidder saw the lot open, with a later end than was announced.
    price: int | None = None  # In cents, once the lot has closed.

    def is_timely(self) -> bool:
        return self.began + ALLOWANCE + self.usual <= self.due

    def broken_promise(self) -> str:
        """Returns an empty string if the promise was kept."""
        if self.price is None:
            return f"{self.lot} did not close within {PATIENCE} s of its end"
        if self.price == LAST_BID * 100:
            return ""
        outcome = f"{self.lot} closed at {self.price / 100:.2f}"
        if self.response == "accepted":
            return f"{outcome}, although a bid of {LAST_BID} was accepted"
        if self.is_timely() and not self.extended:
            return (f"{outcome}, although a bid of {LAST_BID} began {self.due - self.began:.1f} s before the end "
                    f"and usually takes {self.usual:.2f} s. The bidder received: {self.response}")
        return ""


class ClosingSale:
    def __init__(self, cluster: LocalCluster, name: str) -> None:
        self.name = name
        self.client = cluster.client(prefix=["env", f"XDG_STATE_HOME={cluster.directory / 'receipts'}"])
        self.lots = [f"{name}/{number + 1}" for number in range(LOTS)]
        self.bidders: list[concurrent.futures.Future[LastBid]] = []
        self._ask("sale", "add", name, "Closing lots")
        for lot in self.lots:
            self._ask("lot", "add", lot, "--title", "A vase", "--start", OPENING_BID)
        for bidder in ("ann", "ben"):
            self._ask("sale", "register", name, "--accept", "--as", bidder)

    def start(self) -> float:
        """Opens the lots, and schedules their last bids. Returns when the first of those begins."""
        due = time.monotonic() + DURATION
        self._ask("sale", "start", self.name, "--duration", f"{DURATION}s", "--every", "1s")
        usual = 0.0
        for lot in self.lots:
            began = time.monotonic()
            self._bid(lot, OPENING_BID, "ann", due + PATIENCE)
            usual = max(usual, time.monotonic() - began)
        ends = [self._ask("lot", "show", lot)["ends"] for lot in self.lots]
        threads = concurrent.futures.ThreadPoolExecutor(LOTS)
        self.bidders = [threads.submit(self._bid_last, lot, due + i, usual, ends[i]) for i, lot in enumerate(self.lots)]
        threads.shutdown(wait=False)
        return due - ALLOWANCE - usual - SLACK

    def finish(self) -> list[LastBid]:
        """Waits until the lots have closed."""
        return [bidder.result() for bidder in self.bidders]

    def _ask(self, *command: object) -> dict:
        return self.client.ask("--timeout", "30s", *command, timeout=2 * PATIENCE)

    def _bid(self, lot: str, amount: int, bidder: str, deadline: float) -> str:
        """Retries until the sale decides. Returns "accepted", or the last error."""
        while True:
            try:
                return self._ask("bid", lot, amount, "--as", bidder, "--yes")["verdict"]
            except ClientError as error:
                if error.code == EXIT_REJECTED or time.monotonic() > deadline:
                    return str(error)
                if error.code not in (EXIT_NO_QUORUM, EXIT_NOT_FOUND, EXIT_UNKNOWN):
                    raise
            time.sleep(0.1)

    def _bid_last(self, lot: str, due: float, usual: float, announced_end: str) -> LastBid:
        sleep_until(due - ALLOWANCE - usual - SLACK)
        bid = LastBid(lot, due, usual, time.monotonic())
        bid.response = self._bid(lot, LAST_BID, "ben", due + PATIENCE)
        while bid.price is None and time.monotonic() < due + PATIENCE:
            row = self.client.try_ask("lot", "show", lot)
            if row and row["state"] != "open":
                bid.price = row["price_minor"]
            elif row and row["ends"] > announced_end:
                bid.extended = True
            time.sleep(0.5)
        return bid
