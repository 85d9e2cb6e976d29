"""The bid that `make isolate` sends to a leader as it is cut off, so that its log ends with an entry that no peer has.

The node offers every pending request to the next leader once the network heals. This bid is therefore for 0, so that it is too low.
"""

import contextlib
from collections.abc import Iterator

from local_cluster import Node
from processes import Failure, wait_until
from zmtp import Gateway, Refused, pack

CALL, ANSWER, BID = 63, 64, 152
OPEN, COMMAND, OK = 1, 2, 1
BIDDER = b"isolate"
PATIENCE = 3  # seconds


class StrandedBid:
    """It opens its session beforehand, because the leader steps down one election timeout after the cut."""

    def __init__(self, leader: Node, gateway: Gateway, auction: dict[str, str]) -> None:
        self.leader, self.gateway, self.auction = leader, gateway, auction
        _, status, _, _, self.session, *_ = gateway.ask(CALL, ANSWER, auction["group"], OPEN, 0, 0, b"")
        if status != OK:
            raise Refused(f"the session was declined with status {status}")

    def send(self) -> None:
        bid = pack([BID, [BIDDER, [0, self.auction["currency"].encode()]]])
        self.gateway.send(CALL, self.auction["group"], COMMAND, self.session, 1, bid)

    def describe(self) -> str:
        """Waits for the next leader, because a `heal` before its election would commit the entry. The lines fit the lab's shell."""
        client = self.leader.cluster.client([self.leader])
        with contextlib.suppress(Failure):  # The other nodes may lack a quorum.
            client.wait_for_leader(self.auction["id"], 2 * PATIENCE, other_than=[self.leader.name])

        def uncommitted() -> int | None:
            row = client.members(self.auction["id"]).get(self.leader.name)
            return int(row["last"]) if row and row["last"] > row["commit"] else None
        try:
            result = f"Entry {wait_until('the bid is in the log', uncommitted, PATIENCE)} stays uncommitted there."
        except Failure:
            result = "It has no uncommitted entry."
        return f"Sent {self.leader.name} a bid as it was cut off.\n{result}\nThe bid is too low to ever count."


@contextlib.contextmanager
def prepare(node: Node, named: str | None, preferred: str | None) -> Iterator[StrandedBid | None]:
    """Yields None unless the node leads a running single auction with a quorum and a price above 0.

    Only the `named` auction counts, if there is one. Otherwise, `preferred` comes first.
    """
    client = node.cluster.client([node])
    led = {row["group"] for row in client.partial_status()["groups"] if (row["node"], row["role"]) == (node.name, "leader")}
    listed = client.try_ask("--timeout", PATIENCE, "auction", "list") if led else None
    auctions = [row for row in listed or [] if row["state"] == "running" and row["id"] in led and row.get("current_price_minor")]
    auctions = [row for row in auctions if not named or row["id"] == named]
    with contextlib.ExitStack() as stack:
        bid = None
        if auctions:
            with contextlib.suppress(OSError, Refused):
                gateway = stack.enter_context(Gateway(node.address(), node.cluster.name, "isolate", PATIENCE))
                bid = StrandedBid(node, gateway, min(auctions, key=lambda row: row["id"] != preferred))
        yield bid
