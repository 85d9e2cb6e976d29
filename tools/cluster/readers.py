"""Linearizable reads of running auctions through random nodes, judged by what clients already knew when each read began."""

import random
import threading
from collections.abc import Callable
from typing import Protocol

from local_cluster import LocalCluster
from zmtp import Gateway, Refused, pack, unpack

PROMISE = "a read shows every bid that was acknowledged, or shown by another read, before it began"
CALL, ANSWER, QUERY, OK = 63, 64, 3, 1
ASK_SHOW, SUMMARY, BIDS_FIELD = 180, 190, 3
THREADS = 3  # Some of them keep reading while another waits for a faulty node.
READS_PER_CONNECTION = 10
PAUSE = 0.1


class Bidding(Protocol):
    def accepted(self) -> int:
        """Returns how many bids have been acknowledged."""


def read_bids(gateway: Gateway, group: int) -> int | None:
    """Returns the auction's number of bids, or None if the node cannot serve the read."""
    _, status, _, body, *_ = gateway.ask(CALL, ANSWER, group, QUERY, 0, 0, pack([ASK_SHOW, []]))
    kind, fields = unpack(body) if status == OK and body else (None, [])
    return int(fields[BIDS_FIELD]) if kind == SUMMARY else None


class ReadRecord:
    def __init__(self) -> None:
        self.checked = 0
        self.problems: list[str] = []
        self._shown: dict[int, int] = {}
        self._lock = threading.Lock()

    def check(self, node: str, group: int, acknowledged: int, read: Callable[[], int | None]) -> None:
        with self._lock:
            known = max(acknowledged, self._shown.get(group, 0))
        if (bids := read()) is None:
            return
        with self._lock:
            self.checked += 1
            self._shown[group] = max(bids, self._shown.get(group, 0))
            if bids < known:
                self.problems.append(f"{node} showed {bids} bids in group {group}, but {known} were known before the read")


class Readers:
    def __init__(self, cluster: LocalCluster, auctions: Callable[[], dict[int, Bidding]]) -> None:
        """`auctions` returns the running auctions by their group numbers. The readers run until stop()."""
        self.record = ReadRecord()
        self._cluster, self._auctions = cluster, auctions
        self._stopped = threading.Event()
        self._threads = [threading.Thread(target=self._run, daemon=True) for _ in range(THREADS)]
        for thread in self._threads:
            thread.start()

    def stop(self) -> ReadRecord:
        self._stopped.set()
        for thread in self._threads:
            thread.join()
        return self.record

    def _run(self) -> None:
        while not self._stopped.wait(PAUSE):
            try:
                self._read_through_one_node()
            except (OSError, Refused):
                continue  # The node is down, paused or cut off.
            except Exception as error:
                self.record.problems.append(f"a reader failed: {error!r}")
                return

    def _read_through_one_node(self) -> None:
        nodes = [(node.name, card) for node in self._cluster.live() if (card := node.card())]
        auctions = list(self._auctions().items())
        if not nodes or not auctions:
            return
        name, card = random.choice(nodes)
        with Gateway(card["endpoints"]["client"].removeprefix("tcp://"), self._cluster.name, timeout=2) as gateway:
            for group, bidding in random.choices(auctions, k=READS_PER_CONNECTION):
                self.record.check(name, group, bidding.accepted(), lambda: read_bids(gateway, group))
                if self._stopped.wait(PAUSE):
                    return
