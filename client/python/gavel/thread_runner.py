"""Runs the engine for Client. A waiting thread steps it for all threads, so a lone request needs no second thread."""

import collections
import concurrent.futures
import contextlib
import functools
import math
import os
import queue
import select
import threading
import time
from typing import Any, TypeVar

import zmq  # type: ignore[import]

from .base_client import Runner, deadline_after
from .calls import Call
from .codec import Reply
from .errors import Error
from .settings import Settings
from .source import Source

T = TypeVar("T")
_LONGEST_WAIT = 60.0


class _Future(concurrent.futures.Future[Reply[T]]):
    def __init__(self, futures: "Futures", client: object) -> None:
        super().__init__()
        self._futures, self._client = futures, client  # An unreferenced client closes.
        self.set_running_or_notify_cancel()

    def result(self, timeout: float | None = None) -> Reply[T]:
        return super().result(self._futures.prepare_to_block(self, timeout))

    def exception(self, timeout: float | None = None) -> BaseException | None:
        return super().exception(self._futures.prepare_to_block(self, timeout))


class Futures(Source[Call[Any]]):
    """While futures are pending, a thread waits for their calls and completes them. Their callbacks never block the engine."""

    def __init__(self, runner: "ThreadRunner") -> None:
        super().__init__()
        self._runner = runner
        self._pending: dict[Call[Any], _Future[Any]] = {}
        self._finished: collections.deque[Call[Any]] = collections.deque()
        self._has_thread = threading.Lock()
        self._thread: threading.Thread | None = None

    def submit(self, call: Call[T], client: object) -> concurrent.futures.Future[Reply[T]]:
        future = self._pending[call] = _Future(self, client)
        call.listeners.append(functools.partial(self._on_finished, call))
        self._runner.start(call)
        self._runner.engine.wake()
        if self._has_thread.acquire(blocking=False):
            try:
                threading.Thread(target=self._run, name="gavel-futures", daemon=False).start()
            except RuntimeError:  # The interpreter is exiting, or has too many threads.
                self._run()
        return future

    def poll(self) -> Call[Any] | None:
        return self._finished.popleft() if self._finished else None

    def close(self) -> None:
        """Waits until every future is complete."""
        while (self._pending or self._has_thread.locked()) and self._thread is not threading.current_thread():
            time.sleep(0.001)

    def prepare_to_block(self, future: _Future[Any], timeout: float | None) -> float | None:
        """Returns the timeout that remains. In a callback, no other thread could complete the future."""
        if self._thread is threading.current_thread():
            deadline = deadline_after(timeout)
            while not future.done() and self._complete_one(deadline):
                pass
            return 0
        if self._runner.engine.pid != os.getpid() and not future.done():
            self._runner.check_process()
        return timeout

    def _on_finished(self, call: Call[Any]) -> None:
        call.listeners.clear()
        self._finished.append(call)
        self.signal()

    def _complete_one(self, deadline: float = math.inf) -> bool:
        if call := self.poll() or self._runner.wait(self, deadline):
            future = self._pending.pop(call)
            future.set_exception(call.error) if call.reply is None else future.set_result(call.reply)
        return bool(call)

    def _run(self) -> None:
        while True:
            self._thread = threading.current_thread()
            try:
                while self._pending:
                    with contextlib.suppress(SystemExit, Error):  # From a callback, or from a close() during submit()
                        self._complete_one()
            finally:
                self._thread = None
                self._has_thread.release()
            if not (self._pending and self._has_thread.acquire(blocking=False)):  # One may have come before the release.
                return


class ThreadRunner(Runner):
    def __init__(self, settings: Settings) -> None:
        super().__init__(settings)
        self._watch_descriptors([self.engine.wakeup])
        self._turn = threading.RLock()  # Its owner steps the engine. A signal handler may enter again.
        self._driver: int | None = None
        self._is_stepping = False
        self._sleepers: dict[queue.SimpleQueue[None], None] = {}
        self.futures = Futures(self)

    def wait(self, source: Source[T], deadline: float = math.inf) -> T | None:
        """Returns the source's next result, or None at the deadline."""
        try:
            while (result := source.poll()) is None:
                if self._turn.acquire(blocking=False):
                    try:
                        return self._drive(source, deadline)
                    finally:
                        self._turn.release()
                if time.monotonic() >= deadline or (result := self._sleep(source, deadline)) is not None:
                    break
            return result
        finally:
            if self._sleepers and self._driver is None:  # One of them must take over.
                for sleeper in tuple(self._sleepers)[:1]:
                    sleeper.put(None)

    def close(self) -> None:
        if self.engine.pid != os.getpid():
            return
        self.engine.is_closed = True
        self.engine.wake()
        with self._turn:
            if not self._is_stepping:  # Otherwise this is a signal handler, and the interrupted thread finishes the job.
                self._step()

    def _watch_descriptors(self, descriptors: list[int]) -> None:
        self._descriptors, self._poller = descriptors, getattr(select, "poll", zmq.Poller)()  # Windows has no poll().
        for descriptor in descriptors:
            self._poller.register(descriptor, zmq.POLLIN)

    def _step(self) -> None:
        try:
            self._is_stepping = True
            self.engine.step()
        finally:
            self._is_stepping = False
        if self.engine.finished:
            self.engine.signal_finished()

    def _drive(self, source: Source[T], deadline: float) -> T | None:
        if self._is_stepping:
            raise Error("a signal handler or a log handler cannot use the client that it has interrupted. Use a second client")
        engine, outer = self.engine, self._driver
        if outer:  # The interrupted wait may be using the poller.
            self._watch_descriptors(self._descriptors)
        try:
            self._driver = threading.get_ident()
            while True:
                was_closed = engine.is_closed
                self._step()
                if (result := source.poll()) is not None or (now := time.monotonic()) >= deadline:
                    return result
                if was_closed and not engine.inbox:
                    raise Error("the client is closed")
                if not engine.inbox and not engine.is_closed and (left := min(deadline, source.due, engine.due) - now) > 0:
                    for descriptor, _ in self._poller.poll(math.ceil(min(left, _LONGEST_WAIT) * 1000)):
                        if descriptor == engine.wakeup:
                            engine.clear_wakeup()
        finally:
            self._driver = outer
            if outer:  # The interrupted wait may be for a result or a descriptor that has changed.
                engine.wake()

    def _sleep(self, source: Source[T], deadline: float) -> T | None:
        """Waits while another thread steps the engine."""
        sleeper: queue.SimpleQueue[None] = queue.SimpleQueue()
        wake = functools.partial(sleeper.put, None)
        self._sleepers[sleeper] = None
        source.listeners.append(wake)
        try:
            if (result := source.poll()) is None:
                if self.engine.inbox:
                    self.engine.wake()
                # Without a driver, the turn is just changing hands, and its last owner may not have seen this thread.
                left = min(deadline, source.due) - time.monotonic()
                with contextlib.suppress(queue.Empty):
                    sleeper.get(timeout=max(0, min(left, _LONGEST_WAIT if self._driver else 0.001)))
            return result
        finally:
            source.listeners.remove(wake)
            del self._sleepers[sleeper]
