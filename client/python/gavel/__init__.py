"""A client for any group of a Gavel cluster.

    with gavel.Client() as client:
        reply = client.command(group, request)
        state = client.query(group, request)
        for event in client.watch(group, state.position):
            print(event.message)

The client finds the cluster, its key and your login as the `gavel` command does. It retries through other nodes, and
the group executes each command only once. The logger "gavel" reports each connection and failover at level INFO.
"""

try:
    import msgpack  # type: ignore[import]  # noqa: F401
    import zmq  # type: ignore[import]  # noqa: F401
except ImportError as missing:
    raise ImportError(f"{missing}. Run `sudo apt install python3-zmq python3-msgpack` and use /usr/bin/python3, "
                      "or run `pip install pyzmq msgpack`") from missing

from .async_client import AsyncClient, AsyncWatch
from .client import Client, Watch
from .codec import METADATA_GROUP, Body, Fields, Position, Reply
from .errors import Error, EventsMissed, InvalidSetting, NotAuthorized, NotFound, OutcomeUnknown, Refused, Unavailable, WatchEnded
from .money import Money

__all__ = ["METADATA_GROUP", "AsyncClient", "AsyncWatch", "Body", "Client", "Error", "EventsMissed", "Fields", "InvalidSetting",
           "Money", "NotAuthorized", "NotFound", "OutcomeUnknown", "Position", "Refused", "Reply", "Unavailable", "Watch", "WatchEnded"]
