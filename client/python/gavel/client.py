"""The blocking client."""

import contextlib
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from typing import Any, TypeVar, cast

from .base_client import BaseClient, BaseWatch, deadline_after
from .calls import Call
from .codec import COMMAND, QUERY, Body, Reply, Request
from .errors import WatchEnded
from .operations import Steps
from .thread_runner import ThreadRunner

T = TypeVar("T")


class Watch(BaseWatch[ThreadRunner], Iterator[T]):
    """An iterator and a context manager."""

    def get(self, timeout: float | None = None) -> T | None:
        """Returns the next item, or None after `timeout` seconds."""
        self._runner.check_process()
        return self._item(self._runner.wait(self._source, deadline_after(timeout)))

    def __next__(self) -> T:
        try:
            return cast(T, self.get())
        except WatchEnded:
            raise StopIteration from None

    def __enter__(self) -> "Watch[T]":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class Client(BaseClient[ThreadRunner]):
    """A connection to a cluster, which threads may share.

    A request is a named message, `bytes`, a `str`, or a list that is encoded as MessagePack.
    """
    _RUNNER = ThreadRunner

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, exception: object, *_: object) -> None:
        """Waits for the submitted requests, unless the block has raised an exception."""
        try:
            if exception is None and not self._is_closed:
                self._runner().futures.close()
        finally:
            self.close()

    def close(self) -> None:
        """Pending requests and watches raise an Error."""
        self._close()

    def query(self, group: int, body: Body | Request[T], timeout: float | None = None) -> Reply[T]:
        """A linearizable read."""
        return self._call(self._new_call(QUERY, group, body, timeout))

    def command(self, group: int, body: Body | Request[T], timeout: float | None = None) -> Reply[T]:
        """Executes the command once. After any Error but OutcomeUnknown, it was not executed."""
        return self._call(self._new_call(COMMAND, group, body, timeout))

    def submit_query(self, group: int, body: Body | Request[T], timeout: float | None = None) -> Future[Reply[T]]:
        """Starts query() without waiting."""
        return self._runner().futures.submit(self._new_call(QUERY, group, body, timeout), self)

    def submit_command(self, group: int, body: Body | Request[T], timeout: float | None = None) -> Future[Reply[T]]:
        """Starts command() without waiting. A group executes commands in the order of these calls, except for retries."""
        return self._runner().futures.submit(self._new_call(COMMAND, group, body, timeout), self)

    def watch(self, group: int, slot: int | tuple[int, int] | None, topic: bytes | str = b"", *,
              decode: Callable[[bytes], T] | None = None) -> Watch[Reply[T]]:
        """Yields each event once and in order. An outage only delays the events, but EventsMissed ends them.

        `slot` is the `position` of a query's reply or of an event, and the watch yields exactly the later events. It can also
        be a log index, and the watch then starts with that entry's first event. `decode` makes each event's `value`.
        """
        return Watch(self._subscribe(group, slot, topic, decode), self._runner(), self)

    def _prepare(self) -> None:
        self._settings.locate()

    def _call(self, call: Call[Any]) -> Any:
        runner = self._runner()
        try:
            runner.start(call)
            return runner.wait(call)
        finally:
            call.is_closed = True  # After Ctrl-C, the request must not be sent later.

    def _run(self, steps: Steps[Any]) -> Any:
        with contextlib.closing(self._task(steps)) as task:
            return BaseWatch._item(self._runner().wait(task))

    def _stream(self, steps: Steps[Any]) -> Watch[Any]:
        watch: Watch[Any] = Watch(self._task(steps, is_stream=True), self._runner(), self)
        watch.get()  # This is STARTED.
        return watch
