"""Reads a node's metrics. `url` is the address of its page /metrics."""

import re
import time

from web_user import body_of, fetch

PATIENCE = 120  # seconds
CACHE_SECONDS = 0.11  # A node reuses its metrics for 100 ms.


def read(url: str) -> str:
    return body_of(fetch(url, PATIENCE), url).decode()


def values(text: str, sample: str) -> list[float]:
    """`sample` is a name with its labels, as the node prints them."""
    return [float(value) for value in re.findall(rf"(?m)^{re.escape(sample)} (\S+)", text)]


def value(url: str, sample: str) -> float:
    """Fails unless the node reports the sample."""
    found, = values(read(url), sample)
    return found


def requests(url: str) -> int:
    """The number of requests that the node has received until now."""
    time.sleep(CACHE_SECONDS)
    return int(value(url, "gavel_calls_total"))
