"""The client protocol, which Client and AsyncClient share. It never blocks: its owner waits, and then calls step()."""

import collections
import contextlib
import math
import os
import secrets
import socket
import time
from collections.abc import Callable
from typing import Any

from . import codec
from .calls import Calls
from .codec import Fields, printable
from .dialer import Dialer
from .errors import Error, InvalidSetting, Refused
from .link import Link
from .settings import Settings
from .source import Source
from .watches import Watches

_PING_FOR_CALLS, _PING_FOR_WATCHES = 0.25, 1.0  # The seconds of silence after which the client sends a Ping
_PONG_SECONDS = 0.75  # This grows with each gateway that was silent, because the network may be slow.
_KEEP_ALIVE_SECONDS, _IDLE_SECONDS = 10.0, 30.0  # A gateway forgets a client after a minute of silence.
# Every gateway reports a group without a quorum. So the client stays a while, longer if other groups work, and lets requests finish.
_LEAST_STAY, _LEAST_USEFUL_STAY, _DRAIN_SECONDS = 0.2, 1.0, 0.3
_FRAMES_PER_STEP = 256


class Engine:
    """One thread at a time calls step(). Any thread may append to `inbox`, set `is_closed`, and call wake().

    The owner steps when a descriptor is readable, when `due` has come, and when the inbox has work. `on_descriptors` gets
    the new descriptors before the old ones are closed.
    """

    def __init__(self, settings: Settings, on_descriptors: Callable[[list[int]], None]) -> None:
        self.pid = os.getpid()
        self.inbox: collections.deque[tuple[Callable[[Any], None], Any]] = collections.deque()
        self.finished: collections.deque[Source[Any]] = collections.deque()
        self.calls, self.watches = Calls(self.finished, self._complain), Watches(self.finished)
        self.link: Link | None = None
        self.due = math.inf
        self.is_closed = False
        self._settings, self._on_descriptors = settings, on_descriptors
        self._dialer = Dialer(settings, self._has_work, self.wake)
        self._secret = secrets.token_bytes(16)
        self._wakeup_reader, self._wakeup_writer = socket.socketpair()
        self._wakeup_reader.setblocking(False)
        self._wakeup_writer.setblocking(False)
        self.wakeup = self._wakeup_reader.fileno()  # If this descriptor is readable, call clear_wakeup() before step().
        self._is_woken = False
        self._last_ping = self._silent_gateways = 0
        self._linked_at = self._heard_at = self._looked_at = 0.0
        self._pinged_at = self._leave_at = math.inf
        self._has_served = False
        self._complaint = ""

    def wake(self) -> None:
        if not self._is_woken and self.pid == os.getpid():
            self._is_woken = True
            with contextlib.suppress(OSError):  # It is full or closed.
                self._wakeup_writer.send(b"!")

    def clear_wakeup(self) -> None:
        with contextlib.suppress(OSError):
            self._wakeup_reader.recv(4096)

    def step(self) -> None:
        self._is_woken = False
        try:
            self._step(time.monotonic())
        except BaseException:  # After Ctrl-C, a frame may be half handled. A new connection repeats everything.
            self._leave("the client was interrupted", quietly=True)
            self.due = 0
            raise

    def signal_finished(self) -> None:
        """This is not part of step(), so that a listener may use the client."""
        while self.finished:
            if (source := self.finished.popleft()).listeners:
                source.signal()

    def change_login(self, login: tuple[str, bytes]) -> None:
        self.calls.renew_sessions()
        if self.link:
            self.link.send(codec.CREDENTIAL, [self._secret, login[0].encode(), login[1]])

    def _step(self, now: float) -> None:
        calls, watches = self.calls, self.watches
        # A request that directly follows a response goes out first. What has arrived meanwhile is noticed below.
        if self.link and not (self.inbox and now < self._looked_at + 0.002):
            self._receive(self.link, now)
        if not (calls.pending or watches.feeds):
            self._heard_at, self.due = now, math.inf
            if not (self.inbox or self.is_closed):
                return
        while self.inbox:
            action, argument = self.inbox.popleft()
            action(argument)
        if self.is_closed:
            return self._shut_down()
        if now >= calls.due:
            calls.check_timers(now, f"{self.link.gateway}: no response" if self.link else self._dialer.problem)
        link_due = self._check_link(self.link, now) if self.link else now
        if not (link := self.link or self._connect(now)):
            self.due = calls.due
            return
        if now < self._leave_at:
            calls.flush(link, now, self._dialer.hello)
        if now >= watches.due:
            watches.flush(link, now, self._ping)
        self.due = now if link.has_frame() else min(calls.due, watches.due, link_due)

    def _has_work(self) -> bool:
        return bool(self.calls.pending or self.watches.feeds)

    def _receive(self, link: Link, now: float) -> None:
        self._looked_at = now
        for count in range(_FRAMES_PER_STEP):
            try:
                kind, fields = link.receive() if not count or link.has_frame() else (0, [])
                if kind:
                    self._heard_at, self._pinged_at = now, math.inf
                    self._handle(link, kind, fields)
            except (*codec.UNEXPECTED_SHAPE, InvalidSetting):
                return self._leave("its response is not valid")
            if not kind and (not count or self.inbox) and link.is_broken():  # Otherwise its descriptor causes another step.
                self._leave("connection lost")
            elif not kind and now > link.sent_at + _IDLE_SECONDS:
                self._leave("the client was idle", quietly=True)
            if not kind or self.link is not link or not (self.calls.pending or self.watches.feeds or self.inbox):
                return

    def _handle(self, link: Link, kind: int, fields: Fields) -> None:
        if kind in (codec.ANSWER, codec.ANSWERS):
            for answer in fields[0] if kind == codec.ANSWERS else (fields,):
                self.calls.on_answer(answer, link.gateway)
                if answer[1] == codec.OK and not self._has_served:
                    self._on_served()
        elif kind == codec.PUSHED:
            self._on_served()
            self.watches.on_pushed(*fields)
        elif kind == codec.WATCH_PROGRESS:
            self.watches.on_pushed(fields[0], fields[1], fields[2], None, *fields[3:])
        elif kind == codec.PUSHED_GAP:
            self.watches.on_gap(*fields)
        elif kind == codec.WATCH_REFUSED:
            self.watches.on_watch_refused(*fields)
            if fields[2] == codec.UNKNOWN_GROUP:
                self._complain(f"group {fields[0]} is unknown")
        elif kind == codec.WATCH_STALLED:
            self._complain(printable(fields[1]))
        elif kind == codec.PONG:
            self._silent_gateways = 0
            self.watches.on_pong(fields[0])
        elif kind == codec.OPERATED:
            self.calls.on_delay(fields[0], f"{link.gateway}: {printable(fields[2])}")
        elif kind == codec.WELCOME:  # A node has joined or moved.
            self._dialer.add_gateways(fields[2])
        elif kind == codec.REDIRECT:
            self._leave(printable(fields[2]))
            self._dialer.follow(fields)
        elif kind == codec.REFUSED and fields[1:2] not in ([codec.NOT_UNDERSTOOD], [codec.TOO_MUCH]):
            self._leave(printable(fields[0]))  # The gateway has forgotten this client.
        elif kind == codec.REFUSED and not self.watches.on_refused(printable(fields[0])):
            self.calls.fail(list(self.calls.in_flight.values()), Refused(printable(fields[0])))

    def _check_link(self, link: Link, now: float) -> float:
        """Leaves a gateway that is silent or cannot serve. Returns when to check again."""
        if self._complaint:
            leave_at = self._leave_at + (_DRAIN_SECONDS if self.calls.in_flight else 0)
            if now >= leave_at:
                self._leave(self._complaint)
            return leave_at
        if self._pinged_at == math.inf:
            ping_at = min(self._heard_at + (_PING_FOR_CALLS if self.calls.pending else _PING_FOR_WATCHES),
                          link.sent_at + _KEEP_ALIVE_SECONDS)
            if now < ping_at:
                return ping_at
            self._ping()
            self._pinged_at = now
        leave_at = self._pinged_at + _PONG_SECONDS * (1 + self._silent_gateways) + 2 * link.handshake_seconds
        if now >= leave_at:
            self._silent_gateways = min(self._silent_gateways + 1, 10)
            self._leave("no response")
        return leave_at

    def _ping(self) -> int:
        assert self.link
        self._last_ping += 1
        self.link.send(codec.PING, [self._last_ping])
        return self._last_ping

    def _complain(self, problem: str) -> None:
        if not self._complaint:
            self._complaint = problem
            self._leave_at = max(time.monotonic(), self._linked_at + (_LEAST_USEFUL_STAY if self._has_served else _LEAST_STAY))

    def _on_served(self) -> None:
        self._has_served, self._silent_gateways = True, 0
        self._dialer.logged.clear()

    def _connect(self, now: float) -> Link | None:
        self.watches.on_disconnect()
        outcome = self._dialer.poll() if self._has_work() else None
        if isinstance(outcome, Exception):
            self._fail_all(outcome)
        elif outcome:
            self.link, self._linked_at, self._heard_at, self._looked_at = outcome, now, now, 0
            self._on_descriptors([self.wakeup, *outcome.descriptors])
            if outcome.gateway_level >= codec.LEVEL:
                # Now each frame's own level decides which fields a reply's body has, and the rest follows this level.
                self._dialer.hello(outcome, max(codec.LEVEL, outcome.level))
                outcome.send(codec.LABEL, [self._settings.label_of(self._dialer.client)])
            account, token = self._settings.login
            outcome.send(codec.CREDENTIAL, [self._secret, account.encode(), token])
        return self.link

    def _leave(self, problem: str, quietly: bool = False) -> None:
        if link := self.link:
            self.link, self._complaint, self._has_served = None, "", False
            self._pinged_at = self._leave_at = math.inf
            self.calls.on_disconnect()
            self.watches.on_disconnect()
            self._on_descriptors([self.wakeup])
            self._dialer.leave(link, problem, quietly)

    def _fail_all(self, error: Exception) -> None:
        self.calls.fail(list(self.calls.pending), error)
        self.watches.fail(self.watches.subscriptions(), error)

    def _shut_down(self) -> None:
        self._fail_all(Error("the client is closed"))
        self._leave("the client is closed", quietly=True)
        self._on_descriptors([])
        self._dialer.close()
        self._wakeup_reader.close()
        self._wakeup_writer.close()
        self.due = math.inf
