"""What both clients wait for: a response, an event, or the result of several steps."""

import abc
import math
from collections.abc import Callable
from typing import Generic, TypeVar

T = TypeVar("T", covariant=True)


class Source(abc.ABC, Generic[T]):
    due = math.inf  # When to poll it again without a signal, by time.monotonic()
    is_closed = False

    def __init__(self) -> None:
        self.listeners: list[Callable[[], object]] = []

    @abc.abstractmethod
    def poll(self) -> T | None:
        """Returns the next result, or None if there is none yet. Any thread may call it."""

    @abc.abstractmethod
    def close(self) -> None:
        """Gives up on further results. Any thread may call it."""

    def signal(self) -> None:
        for listener in tuple(self.listeners):
            listener()
