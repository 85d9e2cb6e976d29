#!/usr/bin/python3
"""Bid exactly once in an auction, and watch it, even if a node fails.

It uses the same cluster, key and login as the `gavel` command. The protocol is in gavel.py, next to this file.
"""

import argparse
import contextlib
import logging
import re
import sys
from decimal import Decimal

try:
    import gavel
except ImportError as missing:
    sys.exit(f"bid.py: {missing}")

# common/wire/WIRE.md lists the kinds and their fields.
ASK_AUCTION, AUCTION_ANSWER, BID, BID_REPLY, NEW_HIGHEST, CLOSED, ASK_SHOW = 123, 133, 152, 161, 170, 173, 180
VERDICTS = ("accepted", "too low", "below increment", "not open", "closed", "own item", "wrong currency", "unknown auction",
            "limit exceeded", "busy", "bad name")
DECIMALS = {0: b"BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF", 3: b"BHD IQD JOD KWD LYD OMR TND", 4: b"CLF UYW"}


def decimals_of(currency: bytes) -> int:
    return next((decimals for decimals, codes in DECIMALS.items() if currency in codes), 2)


def format_money(money: gavel.Fields) -> str:
    minor, currency = money
    return f"{Decimal(minor).scaleb(-decimals_of(currency))} {currency.decode()}"


def parse_money(text: str, currency: bytes) -> gavel.Fields:
    decimals = decimals_of(currency)
    if not re.fullmatch(rf"\d{{1,12}}(\.\d{{0,{decimals}}})?", text):
        raise gavel.InvalidSetting(f"'{text}' is not a valid amount. Use a number with at most {decimals} decimals, such as 25")
    return [int(Decimal(text).scaleb(decimals)), currency]


def find_auction(client: gavel.Client, auction: str) -> tuple[int, bytes]:
    """Returns the auction's group and currency."""
    kind, fields = client.query(gavel.METADATA_GROUP, [ASK_AUCTION, [auction]]).message
    if kind != AUCTION_ANSWER:
        raise gavel.NotFound(fields[1].decode())
    _, group, terms, *_ = fields[0]
    _, currency = terms[5]  # The start price
    return group, currency


def bid(client: gavel.Client, group: int, name: str, amount: gavel.Fields) -> bool:
    """Returns whether the bid was accepted."""
    kind, fields = client.command(group, [BID, [name, amount]]).message
    if kind != BID_REPLY:  # The auction could not decode the command.
        raise gavel.Refused(fields[0].decode())
    verdict, minimum, *_ = fields
    if verdict == 0:
        print(f"accepted: {format_money(amount)}", flush=True)
    else:
        print(f"refused ({VERDICTS[verdict]})" + (f": the minimum bid is {format_money(minimum)}" if minimum else ""), flush=True)
    return verdict == 0


def print_bid(record: gavel.Fields) -> None:
    number, _, _, bidder, amount, *_ = record
    print(f"bid {number}: {format_money(amount)} by {bidder.decode()}", flush=True)


def watch(client: gavel.Client, group: int) -> None:
    """Prints the high bid, and then every later bid until the auction closes."""
    known = 0
    while True:
        state = client.query(group, [ASK_SHOW, []])
        _, (_, high_bid, _, bids, _, _, _, outcome, *_) = state.message
        if bids > known:
            known = bids
            print_bid(high_bid)
        if outcome:
            print(f"closed: {outcome[0].decode()} wins at {format_money(outcome[1])}" if outcome[0] else "closed without a bid")
            return
        with contextlib.suppress(gavel.EventsMissed):
            for event in client.watch(group, state.slot):
                kind, fields = event.message
                if kind == CLOSED:
                    break
                if kind == NEW_HIGHEST and fields[1][0] > known:  # The query may already have counted this bid.
                    known = fields[1][0]
                    print_bid(fields[1])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("auction", help="the auction's ID, such as lamp-1")
    parser.add_argument("amount", help="the bid, such as 25.50")
    parser.add_argument("--as", dest="name", help="bid under this name (default: the account of `gavel login`, or else python)")
    parser.add_argument("--watch", action="store_true", help="then print the bids until the auction closes")
    parser.add_argument("--node", metavar="HOST:PORT", help="connect to this node instead of discovering one")
    options = parser.parse_args()
    logging.basicConfig(level=logging.INFO, format="%(message)s")
    try:
        with gavel.Client(nodes=[options.node] if options.node else [], account=options.name, timeout=60) as client:
            group, currency = find_auction(client, options.auction)
            accepted = bid(client, group, options.name or client.account or "python", parse_money(options.amount, currency))
            if options.watch:
                watch(client, group)
            return 0 if accepted else gavel.Refused.exit_code
    except gavel.Error as error:
        advice = f". Check your bid with `gavel auction history {options.auction}`" if isinstance(error, gavel.OutcomeUnknown) else ""
        print(f"bid.py: {error}{advice}", file=sys.stderr)
        return error.exit_code
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main())
