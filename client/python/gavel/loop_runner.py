"""Runs the engine for AsyncClient, on the callbacks of an asyncio event loop."""

import asyncio
import functools
import math
import os
import time
from typing import TypeVar

from .base_client import Runner
from .errors import Error
from .settings import Settings
from .source import Source

T = TypeVar("T")


def _wake(sleeper: asyncio.Future[None]) -> None:
    if not sleeper.done():
        sleeper.set_result(None)


class LoopRunner(Runner):
    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        self._loop: asyncio.AbstractEventLoop | None = None
        self._descriptors = [self.engine.wakeup]
        self._timer: asyncio.TimerHandle | None = None
        self._timer_due = math.inf
        self._is_scheduled = False
        self._sleepers: set[asyncio.Future[None]] = set()

    async def wait(self, source: Source[T], deadline: float = math.inf) -> T | None:
        """Returns the source's next result, or None at the deadline. Cancelling it loses no result."""
        if (loop := asyncio.get_running_loop()) is not self._loop:
            self._move_to(loop)
        is_late = False
        while (result := source.poll()) is None and not is_late:
            if self.engine.is_closed:
                raise Error("the client is closed")
            if self.engine.inbox and not self._is_scheduled:  # The requests of all tasks that run until then share a frame.
                self._is_scheduled = True
                loop.call_soon(self._step)
            sleeper: asyncio.Future[None] = loop.create_future()
            wake, until = functools.partial(_wake, sleeper), min(deadline, source.due)
            timer = loop.call_later(until - time.monotonic(), wake) if until < math.inf else None
            source.listeners.append(wake)
            self._sleepers.add(sleeper)
            try:
                await sleeper
            finally:
                self._sleepers.remove(sleeper)
                source.listeners.remove(wake)
                if timer:
                    timer.cancel()
            is_late = time.monotonic() >= deadline
        return result

    def close(self) -> None:
        if self.engine.pid != os.getpid():
            return
        self.engine.is_closed = True
        if self._loop and self._loop.is_running():  # The garbage collector may call this in any thread, and within a step.
            self.engine.wake()
        else:
            self._step()

    def finish_closing(self) -> None:
        self._step()
        for sleeper in self._sleepers:
            _wake(sleeper)

    def _move_to(self, loop: asyncio.AbstractEventLoop) -> None:
        if self._loop and self._loop.is_running():
            raise Error("another event loop is using this AsyncClient. Create one for each loop")
        descriptors = self._descriptors
        self._watch_descriptors([])
        self._loop, self._is_scheduled, self._timer_due = loop, False, math.inf
        self._watch_descriptors(descriptors)
        loop.call_soon(self._step)

    def _watch_descriptors(self, descriptors: list[int]) -> None:
        if self._loop and not self._loop.is_closed():
            for descriptor in self._descriptors:
                self._loop.remove_reader(descriptor)
            for descriptor in descriptors:
                self._loop.add_reader(descriptor, self._on_wakeup if descriptor == self.engine.wakeup else self._step)
        self._descriptors = descriptors

    def _on_wakeup(self) -> None:
        self.engine.clear_wakeup()
        self._step()

    def _on_timer(self) -> None:
        self._timer_due = math.inf
        self._step()

    def _step(self) -> None:
        self._is_scheduled = False
        engine = self.engine
        engine.step()
        engine.signal_finished()
        if self._loop and (engine.due < self._timer_due or engine.is_closed):  # An early timer is cheaper than moving it.
            if self._timer:
                self._timer.cancel()
            self._timer_due = engine.due
            self._timer = None if engine.is_closed else self._loop.call_later(engine.due - time.monotonic(), self._on_timer)
