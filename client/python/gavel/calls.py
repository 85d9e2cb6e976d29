"""The requests of a client: their sessions, numbers, retries and deadlines."""

import bisect
import collections
import itertools
import math
import time
from collections.abc import Callable
from typing import Any, TypeVar

from . import codec
from .codec import COMMAND, OK, OPEN, Fields, Reply, make_reply, printable
from .errors import Error, NotAuthorized, NotFound, OutcomeUnknown, Refused, Unavailable
from .link import Link
from .source import Source

T = TypeVar("T")
UNKNOWN_GROUP_SECONDS = 1.0  # Gateways learn of a new group at different times.
_LONGEST_BODY = 64 * 1024
_FULL_FRAME = 32 * 1024
_WINDOW = 32  # A session remembers its last 64 replies, and a retry must find its own.
_MOST_SESSIONS, _MOST_IN_FLIGHT = 8, 256
_RESPONSE_SECONDS, _SLOW_DISK_SECONDS, _SPARE_SESSION_SECONDS = 2.0, 15.0, 60.0
_SCAN_SECONDS = 0.01  # The least time between two scans of all calls
_UNAVAILABLE = b"\xabunavailable"  # The MessagePack string "unavailable", with its first byte


def check_group(group: int) -> None:
    if not isinstance(group, int) or not 0 <= group < 1 << 64:
        raise Refused(f"{group!r} is not a valid group. Use its number, such as gavel.METADATA_GROUP")


class Call(Source[Reply[T]]):
    # These defaults are shared until an instance changes them, which makes a call cheap to create.
    reply: Reply[T] | None = None
    error: Exception | None = None
    is_done = False
    session: "_Session | None" = None
    order = number = id = 0
    unaccounted = 0  # The attempts that may have been executed
    retry_at = respond_by = unknown_since = math.inf

    def __init__(self, kind: int, group: int, body: bytes, timeout: float, level: int, needs: int = 0,
                 decode: Callable[[bytes], T] | None = None) -> None:
        """The reply has the fields of `level`. The gateway must have the level `needs`."""
        check_group(group)
        if len(body) > _LONGEST_BODY:
            raise Refused(f"the request has {len(body)} bytes, but the limit is {_LONGEST_BODY}", "too_large")
        self.listeners = []
        self.kind, self.group, self.body, self.level, self.needs, self.decode = kind, group, body, level, needs, decode
        self.timeout, self.deadline = timeout, time.monotonic() + timeout

    def poll(self) -> Reply[T] | None:
        if self.error:
            raise self.error
        return self.reply

    def close(self) -> None:
        """The call is never sent again."""
        self.is_closed = True


class _Session:
    def __init__(self, session_id: int) -> None:
        self.id, self.last_number, self.used_at = session_id, 0, time.monotonic()
        self.unsettled: dict[int, None] = {}  # Numbers, in ascending order


class _Group:
    """A backlog opens more sessions. A group orders commands by their connection, so that changes no order."""

    def __init__(self) -> None:
        self.sessions: list[_Session] = []
        self.most_sessions = _MOST_SESSIONS
        self.opening: Call[Any] | None = None
        self.waiting: collections.deque[Call[Any]] = collections.deque()  # Commands without a number


class Calls:
    """Finished calls go to `finished`. `complain` reports that another gateway may do better."""

    def __init__(self, finished: collections.deque[Source[Any]], complain: Callable[[str], None]) -> None:
        self.pending: dict[Call[Any], None] = {}
        self.in_flight: dict[int, Call[Any]] = {}
        self.due = math.inf
        self._finished, self._complain = finished, complain
        self._ready: collections.deque[Call[Any]] = collections.deque()
        self._groups: dict[int, _Group] = collections.defaultdict(_Group)
        self._causes: dict[int, str] = {}  # By group. A gateway's own words explain more than another one's silence.
        self._ids = itertools.count(1)

    def add(self, call: Call[Any]) -> None:
        call.order = next(self._ids)
        self.pending[call] = None
        if call.deadline < self.due:
            self.due = call.deadline
        if call.kind == COMMAND:
            self._groups[call.group].waiting.append(call)
            self._admit(call.group)
        else:
            self._ready.append(call)

    def flush(self, link: Link, now: float, announce: Callable[[Link, int], None]) -> None:
        """Sends the calls that are ready, in their order and in few frames."""
        ready, in_flight = self._ready, self.in_flight
        while ready and len(in_flight) < _MOST_IN_FLIGHT:
            level = ready[0].level
            if link.gateway_level < codec.LEVEL and level != link.level:  # Such a gateway has one level for each connection.
                if in_flight:
                    return
                announce(link, level)
            batch: list[Fields] = []
            size = 0
            while ready and ready[0].level == level and size < _FULL_FRAME and len(in_flight) < _MOST_IN_FLIGHT:
                call = ready.popleft()
                if call.is_done or call.is_closed:
                    self._fail(call, Error("the request was cancelled"))
                elif call.needs > link.gateway_level:
                    self._fail(call, Refused(f"the request needs feature level {call.needs}, but {link.gateway} has level "
                                             f"{link.gateway_level}. Upgrade the cluster", "unsupported"))
                else:
                    # Every attempt has the same session and number, by which the group recognizes a duplicate.
                    call.unaccounted += 1
                    call.id, call.respond_by = next(self._ids), now + _RESPONSE_SECONDS * call.unaccounted
                    in_flight[call.id] = call
                    batch.append([call.id, call.group, call.kind, call.session.id if call.session else 0, call.number, call.body])
                    size += len(call.body) + 48
            if batch:
                link.send(codec.CALLS if len(batch) > 1 else codec.CALL, [batch] if len(batch) > 1 else batch[0], level)
                self.due = min(self.due, now + _RESPONSE_SECONDS)

    def on_answer(self, answer: Fields, gateway: str) -> None:
        call = self.in_flight.pop(answer[0], None)
        if call is None:
            return
        if answer[1] != OK:
            return self._on_failure(call, gateway, *answer[1:8])
        self._causes.pop(call.group, None)
        if call.kind == OPEN:
            self._groups[call.group].sessions.append(_Session(answer[4]))
        elif call.kind == COMMAND and answer[7:8] == [b"too_large"]:  # It has run, but its reply does not fit a frame.
            call.error = OutcomeUnknown(printable(answer[6]), "too_large")
        else:
            call.reply = make_reply(answer[2], answer[8] if len(answer) > 8 else None, answer[3], call.decode)
        self._finish(call)

    def on_delay(self, call_id: int, cause: str) -> None:
        """The group's disks are slow, so another gateway would not help."""
        if delayed := self.in_flight.get(call_id):
            self._causes[delayed.group] = cause
            for call in self.in_flight.values():
                if call.group == delayed.group:
                    call.respond_by = time.monotonic() + _SLOW_DISK_SECONDS

    def on_disconnect(self) -> None:
        """Rebuilds the queue from `pending`, which is also correct after an interrupt in the middle of a method."""
        self.in_flight.clear()
        self._ready = collections.deque(one for one in self.pending if (one.kind != COMMAND or one.number) and one.retry_at == math.inf)

    def check_timers(self, now: float, problem: str) -> None:
        self.due = math.inf
        for call in list(self.pending):
            if now >= call.deadline or call.is_closed:
                self._fail(call, Unavailable(f"the cluster did not serve the request within {call.timeout:g} s "
                                             f"({self._explain(call, problem)}). "
                                             "Check its logs, or run `gavel health` if it is an auction cluster"))
            elif now >= call.retry_at:
                call.retry_at = math.inf
                self._ready.append(call)
            elif call.id in self.in_flight and now >= call.respond_by:
                self._complain("no response")
                call.respond_by = math.inf
            if not call.is_done:
                self.due = min(self.due, call.deadline, call.retry_at, call.respond_by if call.id in self.in_flight else math.inf)
        for group in self._groups.values():
            if group.opening and all(call.is_done for call in group.waiting):
                group.waiting.clear()
                self._finish(group.opening)
        self.due = max(self.due, now + _SCAN_SECONDS)

    def fail(self, calls: list[Call[Any]], error: Exception) -> None:
        for call in sorted(calls, key=lambda call: (call.kind == OPEN, bool(call.session))):  # No waiting one must move up.
            self._fail(call, error)

    def renew_sessions(self) -> None:
        """After a login. A session's ID is public, so it would link the two names."""
        for number, group in self._groups.items():
            group.sessions.clear()
            self._admit(number)

    def _explain(self, call: Call[Any], problem: str) -> str:
        cause = self._causes.get(call.group, "")
        return problem if cause in problem else f"{problem}. The last response was from {cause}"

    def _admit(self, number: int) -> None:
        """Numbers the group's waiting commands that fit a session's window, and opens a session for the rest."""
        group = self._groups[number]
        waiting = group.waiting
        for index, session in enumerate(group.sessions):
            if index:  # If only some sessions had expired, their commands would be overtaken.
                if time.monotonic() > session.used_at + _SPARE_SESSION_SECONDS:
                    del group.sessions[index:]
                    break
                session.used_at = time.monotonic()
            unsettled = session.unsettled
            while waiting and (not unsettled or session.last_number + 1 < next(iter(unsettled)) + _WINDOW):
                if not (call := waiting.popleft()).is_done:
                    session.last_number += 1
                    call.session, call.number, unsettled[session.last_number] = session, session.last_number, None
                    self._ready.append(call)
            if not waiting:
                return
        if waiting and not group.opening and len(group.sessions) < group.most_sessions:
            group.opening = Call(OPEN, number, b"", math.inf, waiting[0].level)
            self.add(group.opening)

    def _on_failure(self, call: Call[Any], gateway: str, status: int, _slot: int, body: bytes, _session: int, retry_after: int,
                    raw_message: bytes, raw_code: bytes = b"") -> None:
        now, message, code = time.monotonic(), printable(raw_message), printable(raw_code)
        call.unaccounted -= status != codec.LOST
        if status in (codec.EXPIRED, codec.STALE) and (session := call.session):
            group = self._groups[call.group]
            if session in group.sessions:
                group.sessions.clear()  # The others were idle for longer.
            if call.unaccounted:
                return self._fail(call, Refused("the session has expired"))
            call.session, call.number = None, 0  # It was certainly not executed, so a new number is safe.
            bisect.insort(group.waiting, call, key=lambda one: one.order)
            return self._admit(call.group)
        if status == codec.UNKNOWN_GROUP:
            if code or now > call.unknown_since + UNKNOWN_GROUP_SECONDS:
                return self._fail(call, NotFound(message if code else f"group {call.group} was not found on any node", code))
            call.unknown_since, message = min(call.unknown_since, now), f"group {call.group} is unknown"
        elif status not in (codec.LOST, codec.BUSY):
            return self._fail(call, (NotAuthorized if status in (codec.FORBIDDEN, codec.NEEDS_LOG_IN) else Refused)(message, code))
        if status == codec.BUSY and body != _UNAVAILABLE:
            message = f"the cluster is busy: {message}"
        else:  # This node may be on the wrong side of a partition.
            self._complain(message := message or "the request was lost")
        self._causes[call.group] = f"{gateway}: {message}"
        call.retry_at = now + min(max(retry_after / 1e6, 0.1), 1)
        self.due = min(self.due, call.retry_at)

    def _fail(self, call: Call[Any], error: Exception) -> None:
        if call.is_done:
            return
        call.error = error
        if call.kind == COMMAND and call.unaccounted:
            call.error = OutcomeUnknown(f"the command may or may not have been executed: {error}")
            call.error.__cause__ = error
        if call.kind == OPEN and (group := self._groups[call.group]).sessions:
            group.most_sessions = len(group.sessions)
        elif call.kind == OPEN:
            self.fail(list(group.waiting), error)
            group.waiting.clear()
        self._finish(call)

    def _finish(self, call: Call[Any]) -> None:
        self._finished.append(call)
        del self.pending[call]
        self.in_flight.pop(call.id, None)
        call.is_done = True
        if call.session:
            del call.session.unsettled[call.number]
        if call.kind == OPEN:
            self._groups[call.group].opening = None
        if (call.session or call.kind == OPEN) and self._groups[call.group].waiting:
            self._admit(call.group)
