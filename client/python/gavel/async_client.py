"""The client for asyncio."""

import asyncio
import contextlib
import math
import os
from collections.abc import AsyncIterator, Callable
from typing import Any, TypeVar, cast

from .base_client import BaseClient, BaseWatch, deadline_after
from .calls import Call
from .codec import COMMAND, QUERY, Body, Reply, Request
from .errors import WatchEnded
from .loop_runner import LoopRunner
from .operations import STARTED, Steps

T = TypeVar("T")


class AsyncWatch(BaseWatch[LoopRunner], AsyncIterator[T]):
    """An asynchronous iterator and context manager."""
    _is_started = True

    async def get(self, timeout: float | None = None) -> T | None:
        """Returns the next item, or None after `timeout` seconds. Cancelling it loses no item."""
        self._runner.check_process()
        deadline = deadline_after(timeout)
        await self._start(deadline)
        return self._item(await self._runner.wait(self._source, deadline)) if self._is_started else None

    async def _start(self, deadline: float) -> None:
        self._is_started = self._is_started or await self._runner.wait(self._source, deadline) is STARTED

    async def __anext__(self) -> T:
        try:
            return cast(T, await self.get())
        except WatchEnded:
            raise StopAsyncIteration from None

    async def __aenter__(self) -> "AsyncWatch[T]":
        await self._start(math.inf)
        return self

    async def __aexit__(self, *_: object) -> None:
        self.close()


class AsyncClient(BaseClient[LoopRunner]):
    """Client for one event loop. Its methods have the same arguments and results, and none of them blocks the loop.

    A cancelled request is not sent again, but a command may have been executed already.
    """
    _RUNNER = LoopRunner

    async def __aenter__(self) -> "AsyncClient":
        await asyncio.to_thread(self._settings.locate)
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def close(self) -> None:
        """Pending requests and watches raise an Error."""
        self._close()
        if runner := self._runners.get(os.getpid()):
            runner.finish_closing()

    async def query(self, group: int, body: Body | Request[T], timeout: float | None = None) -> Reply[T]:
        """A linearizable read."""
        return await self._call(self._new_call(QUERY, group, body, timeout))

    async def command(self, group: int, body: Body | Request[T], timeout: float | None = None) -> Reply[T]:
        """Executes the command once. After any Error but OutcomeUnknown, it was not executed."""
        return await self._call(self._new_call(COMMAND, group, body, timeout))

    def watch(self, group: int, slot: int | tuple[int, int] | None, topic: bytes | str = b"", *,
              decode: Callable[[bytes], T] | None = None) -> AsyncWatch[Reply[T]]:
        """See Client.watch()."""
        return AsyncWatch(self._subscribe(group, slot, topic, decode), self._runner(), self)

    async def _call(self, call: Call[Any]) -> Any:
        runner = self._runner()
        try:
            runner.start(call)
            return await runner.wait(call)
        finally:
            call.close()

    async def _run(self, steps: Steps[Any]) -> Any:
        if not self._settings.is_located:  # The method may need the account.
            await self.__aenter__()
        with contextlib.closing(self._task(steps)) as task:
            return BaseWatch._item(await self._runner().wait(task))

    def _stream(self, steps: Steps[Any]) -> AsyncWatch[Any]:
        watch: AsyncWatch[Any] = AsyncWatch(self._task(steps, is_stream=True), self._runner(), self)
        watch._is_started = False
        return watch
