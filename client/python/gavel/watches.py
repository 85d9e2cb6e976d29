"""The watches of a client. Each one gets every event once and in order, or ends with an error."""

import collections
import math
import time
from collections.abc import Callable
from typing import Any, TypeVar

from . import codec
from .calls import UNKNOWN_GROUP_SECONDS, check_group
from .codec import Reply, make_reply, printable
from .errors import EventsMissed, NotAuthorized, NotFound, Refused, WatchEnded
from .link import Link
from .source import Source

T = TypeVar("T")
_WHOLE_ENTRY = 0xFFFFFFFF
_MOST_QUEUED = 50_000  # A watch with that many unread events pauses, and continues when they are read.
_REFRESH_SECONDS = 1.0


class Subscription(Source[Reply[T]]):
    """The queue of one watch. `update` has the engine call Watches.update() with it."""

    def __init__(self, group: int, start: int | tuple[int, int] | None, topic: bytes | str, decode: Callable[[bytes], T] | None,
                 update: Callable[["Subscription[T]"], None]) -> None:
        super().__init__()
        check_group(group)
        if start is None:
            raise Refused("cannot watch from a reply that has no position. Only a query has one, and not from a node of 2.0.0. "
                          "Upgrade the cluster, or watch from the reply's `slot`", "unsupported")
        slot, index = (start, 0) if isinstance(start, int) else start
        if not (isinstance(slot, int) and isinstance(index, int) and 0 <= slot < 1 << 64 and 0 <= index <= _WHOLE_ENTRY):
            raise Refused(f"cannot watch from {start!r}. Use the `position` or the `slot` of a reply")
        self.topic = group, topic.encode() if isinstance(topic, str) else bytes(topic)
        self.received = max((slot, index), (0, 1))  # On the wire, (0, 0) means "from now on", which a failover would move.
        self.decode = decode
        self.events: collections.deque[Reply[T]] = collections.deque()
        self.error: Exception | None = None
        self.is_paused = False
        self._update = update
        update(self)

    def poll(self) -> Reply[T] | None:
        if self.is_closed:
            raise WatchEnded("the watch is closed")
        error, is_paused = self.error, self.is_paused  # Another thread sets these after it has queued the last event.
        try:
            return self.events.popleft()
        except IndexError:
            pass
        if error:
            raise error
        if is_paused:
            self.is_paused = False
            self._update(self)
        return None

    def close(self) -> None:
        if not self.is_closed:
            self.is_closed = True
            self._update(self)


class _Feed:
    """A gateway keeps one position for each topic of a connection, so the subscriptions of a topic share it."""

    def __init__(self) -> None:
        self.subscriptions: list[Subscription[Any]] = []
        self.is_stale = False  # The gateway's watch is for other subscriptions, and must end.
        self.fence = 0  # Frames before the Pong with this ID are from a watch that has ended.
        self.first_ping = 0  # The Ping after the first Watch, or 0 if the gateway has no watch
        self.ask_at = self.ping_at = 0.0
        self.unknown_since = math.inf


class Watches:
    """Subscriptions with news go to `finished`."""

    def __init__(self, finished: collections.deque[Source[Any]]) -> None:
        self.feeds: dict[tuple[int, bytes], _Feed] = {}
        self.due = math.inf
        self._finished = finished
        self._last_pong = 0

    def update(self, subscription: Subscription[Any]) -> None:
        """Starts, resumes or ends the subscription."""
        self._remove(subscription)
        if subscription.is_closed:
            self._finished.append(subscription)
        else:
            feed = self.feeds.setdefault(subscription.topic, _Feed())
            feed.subscriptions.append(subscription)
            self._restart(feed)

    def flush(self, link: Link, now: float, ping: Callable[[], int]) -> None:
        self.due = math.inf
        for (group, topic), feed in list(self.feeds.items()):
            if feed.is_stale:
                link.send(codec.UNWATCH, [group, topic])
                feed.is_stale, feed.first_ping, feed.fence, feed.ping_at = False, 0, ping(), now + _REFRESH_SECONDS
            if feed.fence > self._last_pong:
                if now >= feed.ping_at:  # A gateway of 2.0.0 can drop a Pong.
                    ping()
                    feed.ping_at = now + _REFRESH_SECONDS
                self.due = min(self.due, feed.ping_at)
                continue
            if not feed.subscriptions:
                del self.feeds[group, topic]
                continue
            if now >= feed.ask_at:  # In response, a gateway reports the progress or a stall of a silent topic.
                link.send(codec.WATCH, [group, *min(one.received for one in feed.subscriptions), topic])
                feed.first_ping, feed.ask_at = feed.first_ping or ping(), now + _REFRESH_SECONDS
            self.due = min(self.due, feed.ask_at)

    def on_pushed(self, group: int, slot: int, index: int, body: bytes | None, topic: bytes = b"", *_: object) -> None:
        """Without a body, this is progress: the topic has no further event up to this position."""
        if feed := self._live(group, topic):
            feed.unknown_since, feed.ask_at = math.inf, time.monotonic() + _REFRESH_SECONDS
            position = slot, index
            for one in tuple(feed.subscriptions):
                if position > one.received and body is None:
                    one.received = position
                elif position > one.received and body is not None:
                    event = make_reply(slot, index, body, one.decode)
                    one.received = position  # No call comes between this and append(), so no interrupt can.
                    one.events.append(event)
                    if len(one.events) >= _MOST_QUEUED:
                        self._remove(one)
                        one.is_paused = True
                    if one.listeners:
                        self._finished.append(one)

    def on_gap(self, group: int, slot: int, topic: bytes = b"", *_: object) -> None:
        if feed := self._live(group, topic):
            for one in [one for one in feed.subscriptions if one.received < (slot - 1, _WHOLE_ENTRY)]:
                self.fail([one], EventsMissed(f"the events of group {group} after log index {one.received[0]} are no longer available"))

    def on_watch_refused(self, group: int, topic: bytes, status: int, message: bytes, *_: object) -> None:
        if feed := self._live(group, topic):
            now = time.monotonic()
            if status != codec.UNKNOWN_GROUP:
                self.fail(feed.subscriptions, NotAuthorized(printable(message), "forbidden"))
            elif now > feed.unknown_since + UNKNOWN_GROUP_SECONDS:
                self.fail(feed.subscriptions, NotFound(f"group {group} was not found on any node"))
            else:
                feed.unknown_since, feed.ask_at, self.due = min(feed.unknown_since, now), now + 0.1, 0

    def on_refused(self, reason: str) -> bool:
        """A refusal names no request. It is about a new watch if it precedes that watch's first Pong."""
        unconfirmed = [feed for feed in self.feeds.values() if feed.first_ping > self._last_pong]
        if unconfirmed:
            self.fail(min(unconfirmed, key=lambda feed: feed.first_ping).subscriptions, Refused(reason))
        return bool(unconfirmed)

    def on_pong(self, ping_id: int) -> None:
        self._last_pong = max(self._last_pong, ping_id)
        if self.feeds:
            self.due = 0

    def on_disconnect(self) -> None:
        self.feeds = {topic: feed for topic, feed in self.feeds.items() if feed.subscriptions}
        for feed in self.feeds.values():
            feed.is_stale, feed.fence, feed.first_ping, feed.ask_at, self.due = False, 0, 0, 0, 0

    def fail(self, subscriptions: list[Subscription[Any]], error: Exception) -> None:
        for subscription in tuple(subscriptions):
            subscription.error = error
            self._remove(subscription)
            self._finished.append(subscription)

    def subscriptions(self) -> list[Subscription[Any]]:
        return [one for feed in tuple(self.feeds.values()) for one in feed.subscriptions]

    def _live(self, group: int, topic: bytes) -> _Feed | None:
        feed = self.feeds.get((group, topic))
        return feed if feed and feed.first_ping and not feed.is_stale else None

    def _remove(self, subscription: Subscription[Any]) -> None:
        if (feed := self.feeds.get(subscription.topic)) and subscription in feed.subscriptions:
            feed.subscriptions.remove(subscription)
            if not feed.subscriptions:
                self._restart(feed)

    def _restart(self, feed: _Feed) -> None:
        feed.is_stale, feed.ask_at, feed.unknown_since, self.due = bool(feed.first_ping), 0, math.inf, 0
