"""Measures how fast an auction responds to its bidders."""

import time


def answers_per_second(bidders, seconds):
    """That the auction itself gave, accepted or not, in so many seconds from now on."""
    before, start = len(bidders.answers()), time.monotonic()
    time.sleep(seconds)
    return (len(bidders.answers()) - before) / (time.monotonic() - start)
