"""The methods of both clients that send named messages, and the short methods for auctions."""

import dataclasses
import functools
import math
from datetime import timedelta
from typing import TypeVar

from .codec import METADATA_GROUP
from .errors import EventsMissed, NotFound
from .messages import auctions, base, directory
from .money import Amount, Money
from .operations import STARTED, Command, Emit, Items, Next, Operations, Query, Sleep, Steps, Subscribe, operation, stream

R = TypeVar("R")

# An auction's record, or its ID. An item's ID means its latest auction.
AuctionOrId = directory.Auction | str
AuctionEvent = auctions.NewHighest | auctions.PutOff | auctions.Closed
_SHOW = auctions.AskShow(level=2)  # From this level on, the summary has the extended closing time.


class Shortcuts(Operations):
    """`timeout` limits each request that a method sends. An empty name means the account that is logged in."""

    @functools.cached_property
    def _built_in_groups(self) -> dict[str, int]:
        return {"directory": METADATA_GROUP}

    @operation
    def call(self, request: base.Request[R], group: int | None = None, *, timeout: float | None = None) -> Steps[R]:
        """Sends a named message and returns its reply. A request to an auction, a sale or their rooms needs `group`."""
        return self._call_named(request, group, timeout)

    @operation
    def find_group(self, name: str, *, timeout: float | None = None) -> Steps[int]:
        """Returns the built-in group "lobby", "likes", "shop/products" or "shop/customers", and creates it if necessary."""
        return self._find_group(name, timeout)

    @operation
    def find_sale(self, sale: str, *, timeout: float | None = None) -> Steps[directory.Sale]:
        for found in (yield from self._call_named(directory.AskSales(sale), None, timeout)).sales:
            if found.id == sale:
                return found
        raise NotFound(f"sale '{sale}' was not found. List the sales with `gavel sale list`", "unknown_sale")

    @operation
    def find_auction(self, auction: str, *, timeout: float | None = None) -> Steps[directory.Auction]:
        return self._find_auction(auction, timeout)

    @operation
    def list_auctions(self, which: directory.Which = directory.Which.ALL, *,
                      timeout: float | None = None) -> Steps[list[directory.Auction]]:
        found: list[directory.Auction] = []
        start: str | None = ""
        while start is not None:
            page = yield from self._call_named(directory.AskAuctions(which, start), None, timeout)
            found, start = found + page.auctions, page.next
        return found

    @operation
    def start_auction(self, title: str, start_price: Amount, duration: timedelta | float, *, increment: Amount = 1, seller: str = "",
                      id: str = "", timeout: float | None = None) -> Steps[directory.Auction]:
        """Adds an item and starts its auction. A number as `duration` means seconds. Without `id`, the cluster chooses one."""
        price, seller = Money.parse(start_price), seller or self.account
        duration = duration if isinstance(duration, timedelta) else timedelta(seconds=duration)
        item = directory.AddItem(id, title, seller, price, Money.parse(increment, price.currency))
        added = yield from self._call_named(item, None, timeout)
        return (yield from self._call_named(directory.StartAuction(added.id, duration, starter=seller), None, timeout)).auction

    @operation
    def show_auction(self, auction: AuctionOrId, *, timeout: float | None = None) -> Steps[auctions.Summary]:
        """The summary's `end` is the current closing time, and `enough` is the minimum bid."""
        found = yield from self._find_auction(auction, timeout)
        summary = yield from self._call_named(_SHOW, found.group, timeout)
        return dataclasses.replace(summary, end=max(summary.end, summary.terms.end))

    @operation
    def bid(self, auction: AuctionOrId, amount: Amount, bidder: str = "", *, timeout: float | None = None) -> Steps[auctions.BidReply]:
        """Bids once. Check the reply's `verdict`, because a bid that is too low or too late raises no exception."""
        found = yield from self._find_auction(auction, timeout)
        bid = auctions.Bid(bidder or self.account, Money.parse(amount, found.terms.start_price.currency))
        return (yield from self._call_named(bid, found.group, timeout))

    @stream
    def follow_auction(self, auction: AuctionOrId, first_bid: int | None = None) -> Items[AuctionEvent]:
        """Yields each bid once and in order, each extension, and finally Closed. It fills any gap from the history.

        It starts with the current high bid, or with the bid whose `ordinal` is `first_bid`.
        """
        found = yield from self._find_auction(auction, None)
        state = yield Query(found.group, _SHOW)
        next_bid, end = max(state.value.bids if first_bid is None else first_bid, 1), found.terms.end
        yield STARTED
        while True:  # From here on, it waits out any outage, as a watch does.
            summary: auctions.Summary = state.value
            while next_bid <= summary.bids:
                page = yield from self._call_named(auctions.AskHistory(next_bid), found.group, math.inf)
                for bid in page.bids:
                    yield Emit(auctions.NewHighest(found.id, bid))
                next_bid += len(page.bids)
            if summary.end > end:
                end = summary.end
                yield Emit(auctions.PutOff(found.id, end))
            if summary.outcome:
                yield Emit(auctions.Closed(found.id, summary.outcome))
                return
            events = yield Subscribe(found.group, state.position or state.slot, decode=auctions.decode_event)
            try:
                while True:
                    match event := (yield Next(events)).value:
                        case auctions.NewHighest() if event.bid.ordinal == next_bid:
                            next_bid += 1
                            yield Emit(event)
                        case auctions.PutOff() if event.end > end:
                            end = event.end
                            yield Emit(event)
                        case auctions.NewHighest() if event.bid.ordinal > next_bid:
                            break
                        case auctions.Closed():
                            break
            except EventsMissed:
                yield Sleep(0.1)
            finally:
                events.close()
            state = yield Query(found.group, _SHOW, math.inf)

    def _call_named(self, request: base.Request[R], group: int | None, timeout: float | None) -> Steps[R]:
        if group is None and request.GROUP in ("auction", "sale"):
            raise TypeError(f"{type(request).__name__} needs a group. Pass `client.find_{request.GROUP}(ID).group`")
        if group is None:
            group = yield from self._find_group("lobby" if request.GROUP == "room" else request.GROUP, timeout)
        if (caller := getattr(request, "by", None)) and caller == type(caller)():  # The shop ignores the connection's login.
            request = dataclasses.replace(request, by=type(caller)(self.account, type(caller.session)(self._token)))
        reply: R = (yield (Query if isinstance(request, base.Query) else Command)(group, request, timeout=timeout)).value
        return reply

    def _find_group(self, name: str, timeout: float | None) -> Steps[int]:
        if name not in self._built_in_groups:
            self._built_in_groups[name] = (yield from self._call_named(directory.OpenStanding(name), None, timeout)).standing.group
        return self._built_in_groups[name]

    def _find_auction(self, auction: AuctionOrId, timeout: float | None) -> Steps[directory.Auction]:
        if isinstance(auction, directory.Auction):
            return auction
        return (yield from self._call_named(directory.AskAuction(auction), None, timeout)).auction
