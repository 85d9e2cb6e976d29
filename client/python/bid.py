#!/usr/bin/python3
"""Bid exactly once in an auction, and watch it, even if a node fails.

It uses the same cluster, key and login as the `gavel` command. The client is the folder `gavel`, next to this file.
"""

import argparse
import logging
import sys

try:
    import gavel
    from gavel.messages import auctions, directory
except ImportError as missing:
    sys.exit(f"bid.py: {missing}")


def bid(client: gavel.Client, auction: directory.Auction, name: str, amount: gavel.Money) -> bool:
    """Returns whether the bid was accepted."""
    reply = client.bid(auction, amount, name)
    if reply.verdict == auctions.Verdict.ACCEPTED:
        print(f"accepted: {amount}", flush=True)
        return True
    reason = reply.verdict.name.lower().replace("_", " ")
    print(f"refused ({reason})" + (f": the minimum bid is {reply.enough}" if reply.enough else ""), flush=True)
    return False


def watch(client: gavel.Client, auction: directory.Auction) -> None:
    """Prints the high bid, and then every later bid until the auction closes."""
    for event in client.follow_auction(auction):
        match event:
            case auctions.NewHighest(bid=record):
                print(f"bid {record.ordinal}: {record.amount} by {record.bidder}", flush=True)
            case auctions.Closed(outcome=outcome):
                print(f"closed: {outcome.winner} wins at {outcome.price}" if outcome.winner else "closed without a bid")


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
            auction = client.find_auction(options.auction)
            amount = gavel.Money.parse(options.amount, auction.terms.start_price.currency)
            accepted = bid(client, auction, options.name or client.account or "python", amount)
            if options.watch:
                watch(client, auction)
            return 0 if accepted else gavel.Refused.exit_code
    except gavel.Error as error:
        advice = f". Check your bid with `gavel auction history {options.auction}`" if isinstance(error, gavel.OutcomeUnknown) else ""
        print(f"bid.py: {error}{advice}", file=sys.stderr)
        return error.exit_code
    except KeyboardInterrupt:
        return 130


if __name__ == "__main__":
    sys.exit(main())
