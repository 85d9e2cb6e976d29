"""Methods of several steps, written once for both clients.

Such a method is a generator. It yields a step, and gets the step's result or its exception. `operation` makes it block on a
Client, and makes it awaitable on an AsyncClient. `stream` turns what it emits into a watch.
"""

import abc
import functools
import math
import threading
import time
from collections.abc import Callable, Coroutine, Generator
from typing import TYPE_CHECKING, Any, Concatenate, Generic, NamedTuple, ParamSpec, TypeVar, overload

from .codec import Body, Request
from .errors import WatchEnded
from .source import Source

if TYPE_CHECKING:
    from .async_client import AsyncClient, AsyncWatch
    from .client import Client, Watch

T = TypeVar("T")
P = ParamSpec("P")


class Query(NamedTuple):
    """Results in a Reply."""
    group: int
    request: Body | Request[Any]
    timeout: float | None = None


class Command(Query):
    """Results in a Reply."""


class Subscribe(NamedTuple):
    """Results in a subscription, which ends with its close() or with the method."""
    group: int
    start: int | tuple[int, int] | None
    topic: bytes = b""
    decode: Callable[[bytes], Any] | None = None


class Next(NamedTuple):
    """Results in the subscription's next Reply, or in None after the timeout."""
    subscription: Source[Any]
    timeout: float | None = None


class Sleep(NamedTuple):
    seconds: float


class Emit(Generic[T]):
    """Hands an item of a stream to the program."""

    def __init__(self, item: T) -> None:
        self.item = item


STARTED: Emit[Any] = Emit(None)  # A stream yields this first, as soon as it has fixed where it starts.
Steps = Generator[Query | Subscribe | Next | Sleep | Emit[Any], Any, T]
Items = Generator[Query | Subscribe | Next | Sleep | Emit[T], Any, None]


class Task(Source[Emit[Any]]):
    """Runs a generator as far as it can. The result of an operation is its only item."""

    def __init__(self, steps: Steps[Any], begin: Callable[[Query | Subscribe], Source[Any]], is_stream: bool) -> None:
        super().__init__()
        self._steps, self._begin, self._is_stream = steps, begin, is_stream
        self._awaited: Source[Any] | None = None
        self._call: Source[Any] | None = None
        self._subscriptions: list[Source[Any]] = []
        self._lock = threading.RLock()

    def poll(self) -> Emit[Any] | None:
        with self._lock:
            try:
                return self._advance()
            except StopIteration as end:
                self.close()
                if not self._is_stream:
                    return Emit(end.value)
            except Exception:
                self.close()
                raise
        raise WatchEnded("the watch has ended")

    def close(self) -> None:
        self.is_closed = True
        for source in filter(None, [self._call, *self._subscriptions]):
            source.close()
        self.signal()

    def _advance(self) -> Emit[Any] | None:
        while not self.is_closed:
            try:
                result = self._awaited.poll() if self._awaited else None
            except Exception as error:
                self._await(None)
                step = self._steps.throw(error)
            else:
                if result is None and (self._awaited or self.due < math.inf) and time.monotonic() < self.due:
                    return None
                self._await(None)
                step = self._steps.send(result)
            if emitted := self._take(step):
                return emitted
        raise WatchEnded("the watch is closed")

    def _take(self, step: Query | Subscribe | Next | Sleep | Emit[Any]) -> Emit[Any] | None:
        while isinstance(step, (Query, Subscribe)):
            try:
                source = self._begin(step)
            except Exception as error:
                step = self._steps.throw(error)
                continue
            if isinstance(step, Query):
                self._call = source
                self._await(source)
                return None
            self._subscriptions = [one for one in self._subscriptions if not one.is_closed] + [source]
            step = self._steps.send(source)
        if isinstance(step, Next):
            self._await(*step)
        elif isinstance(step, Sleep):
            self._await(None, step.seconds)
        return step if isinstance(step, Emit) else None

    def _await(self, source: Source[Any] | None, seconds: float | None = None) -> None:
        if self._awaited:
            self._awaited.listeners.remove(self.signal)
        self._awaited, self.due = source, math.inf if seconds is None else time.monotonic() + seconds
        if source:
            source.listeners.append(self.signal)


class Operations(abc.ABC):
    """What such a method can use of its client."""
    timeout: float

    @property
    @abc.abstractmethod
    def account(self) -> str: ...

    @property
    @abc.abstractmethod
    def _token(self) -> bytes: ...

    @abc.abstractmethod
    def _run(self, steps: Steps[Any]) -> Any: ...

    @abc.abstractmethod
    def _stream(self, steps: Steps[Any]) -> Any: ...


class _Method:
    def __init__(self, steps: Callable[..., Steps[Any]]) -> None:
        self.steps = steps

    def _bind(self, client: Operations | None, runner: str) -> Any:
        if client is None:  # Another method can `yield from Class.method(self)`.
            return self.steps
        run = getattr(client, runner)
        return functools.wraps(self.steps.__get__(client))(lambda *args, **kwargs: run(self.steps(client, *args, **kwargs)))


class operation(_Method, Generic[P, T]):
    def __init__(self, steps: Callable[Concatenate[Any, P], Steps[T]]) -> None:
        super().__init__(steps)

    @overload
    def __get__(self, client: "Client", owner: type) -> Callable[P, T]: ...

    @overload
    def __get__(self, client: "AsyncClient", owner: type) -> Callable[P, Coroutine[Any, Any, T]]: ...

    @overload
    def __get__(self, client: None, owner: type) -> Callable[Concatenate[Any, P], Steps[T]]: ...

    def __get__(self, client: Operations | None, owner: type) -> Any:
        return self._bind(client, "_run")


class stream(_Method, Generic[P, T]):
    def __init__(self, steps: Callable[Concatenate[Any, P], Items[T]]) -> None:
        super().__init__(steps)

    @overload
    def __get__(self, client: "Client", owner: type) -> Callable[P, "Watch[T]"]: ...

    @overload
    def __get__(self, client: "AsyncClient", owner: type) -> Callable[P, "AsyncWatch[T]"]: ...

    def __get__(self, client: Operations | None, owner: type) -> Any:
        return self._bind(client, "_stream")
