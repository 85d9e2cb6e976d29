"""The kinds of the client protocol, and the encoding of bodies. See common/wire/WIRE.md."""

from collections.abc import Callable, Sequence
from typing import Any, ClassVar, Generic, NamedTuple, Protocol, TypeVar

import msgpack  # type: ignore[import]

T = TypeVar("T", covariant=True)
Fields = list[Any]
Body = bytes | bytearray | str | Sequence[Any]

METADATA_GROUP = 1
LEVEL = 11  # The feature level that this package implements

BEACON, PROBE, KEY_SHOWN = 50, 51, 54
HELLO, WELCOME, REFUSED, CALL, ANSWER, WATCH, UNWATCH, PUSHED, PUSHED_GAP, PING, PONG = range(60, 71)
REDIRECT, BYE, OPERATED, CALLS, ANSWERS, CREDENTIAL = 73, 74, 79, 84, 85, 86
LABEL, WATCH_STALLED, WATCH_PROGRESS, WATCH_REFUSED = 1023, 1030, 1033, 1034
OPEN, COMMAND, QUERY = 1, 2, 3  # The kinds of a call
OK, EXPIRED, STALE, BUSY, UNKNOWN_GROUP, MALFORMED, LOST, FORBIDDEN, NEEDS_LOG_IN = range(1, 10)  # The status of a response
NOT_UNDERSTOOD, FULL, TOO_MUCH = 1, 3, 4  # Why a gateway sends Refused
UNEXPECTED_SHAPE = (ValueError, TypeError, LookupError, AttributeError)  # What reading a malformed frame can raise


class Request(Protocol[T]):
    """A named request, such as those in gavel.messages. LEVEL is the lowest feature level that has it."""
    LEVEL: ClassVar[int]

    def encode(self) -> bytes: ...

    def decode_reply(self, body: bytes) -> T: ...


class Position(NamedTuple):
    """A point in a group's events: after the event with that `index` in the log entry `slot`."""
    slot: int
    index: int  # type: ignore[assignment]


class _RawReply(NamedTuple):
    slot: int
    body: bytes


class Reply(_RawReply, Generic[T]):
    """A reply or an event. `slot` is its log index."""
    _index: int | None = None
    _decode: Callable[[bytes], T] | None = None

    @property
    def position(self) -> Position | None:
        """A watch from here yields exactly the later events. None for a command, and for a query to a node of 2.0.0."""
        return None if self._index is None else Position(self.slot, self._index)

    @property
    def message(self) -> Any:
        """The decoded body. For Gavel's own services, it is `[kind, fields]`, and its text is `bytes`."""
        return msgpack.unpackb(self.body)

    @property
    def value(self) -> T:
        """The named message, if the request was one or the watch has a decoder. Otherwise it is `message`."""
        return self._decode(self.body) if self._decode else self.message

    def __repr__(self) -> str:
        return f"Reply(slot={self.slot}, body=<{len(self.body)} bytes>)"  # The body may contain a maximum bid.


def make_reply(slot: int, index: int | None, body: bytes, decode: Callable[[bytes], T] | None) -> Reply[T]:
    reply: Reply[T] = tuple.__new__(Reply, (slot, body))
    reply._index, reply._decode = index, decode
    return reply


def _as_bin(value: Any) -> Any:
    """Gavel does not accept MessagePack's `str`."""
    if isinstance(value, (list, tuple)):
        return [_as_bin(element) for element in value]
    return value.encode() if isinstance(value, str) else value


def pack(body: Body) -> bytes:
    plain = _as_bin(body)
    return bytes(plain if isinstance(plain, (bytes, bytearray, memoryview)) else msgpack.packb(plain))


def printable(raw: bytes) -> str:
    """Anyone on the network can send text, so it must not control the terminal."""
    return "".join(character if character.isprintable() else " " for character in raw.decode(errors="replace"))
