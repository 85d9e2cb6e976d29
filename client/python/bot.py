#!/usr/bin/python3
"""Starts an auction, and outbids every rival up to a limit. Usage: bot.py [LIMIT [SECONDS]]"""

import sys

import gavel
from gavel.messages.auctions import Closed, NewHighest

limit = gavel.Money.parse(sys.argv[1] if sys.argv[1:] else "20.00")
seconds = float(sys.argv[2]) if sys.argv[2:] else 120

with gavel.Client() as client:
    auction = client.start_auction("A robot's lamp", f"1 {limit.currency}", seconds, seller="shop")
    print(f"started {auction.id}. Bid against me: gavel bid {auction.id} AMOUNT", flush=True)
    if auction.terms.start_price <= limit:
        client.bid(auction, auction.terms.start_price, "bot")
    for event in client.follow_auction(auction):
        match event:
            case NewHighest(bid=bid):
                print(f"{bid.bidder} bids {bid.amount}", flush=True)
                if bid.bidder != "bot" and (amount := bid.amount + auction.terms.increment) <= limit:
                    client.bid(auction, amount, "bot")  # If a rival is faster, that bid is the next event.
            case Closed(outcome=outcome):
                print(f"{outcome.winner} wins at {outcome.price}" if outcome.winner else "the lamp is not sold")
