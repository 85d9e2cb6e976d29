"""The base classes of the generated messages. A message's annotations determine how it is encoded."""

import dataclasses
import enum
import operator
import typing
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from typing import Any, ClassVar, Generic, NamedTuple, TypeVar

import msgpack  # type: ignore[import]

from ..codec import printable
from ..errors import Error, NotAuthorized, NotFound, Refused
from ..money import Money

R = TypeVar("R")

EPOCH = datetime.fromtimestamp(0, timezone.utc)  # In a message, this time means "not set".
_MICROSECOND = timedelta(microseconds=1)
_NOT_AUTHORIZED = ("no_session", "wrong_password", "wait", "code_needed", "wrong_code", "not_yours", "forbidden")
_BY_KIND: dict[int, type["Record"]] = {}


@dataclasses.dataclass(repr=False)
class Record:
    """A message, or a part of one."""
    KIND: ClassVar[int] = 0
    ORIGINAL_FIELDS: ClassVar[int | None] = None  # Later fields are omitted while they have their defaults.

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        if cls.KIND:
            _BY_KIND.setdefault(cls.KIND, cls)

    def __repr__(self) -> str:
        fields = (f"{one.name}={repr(getattr(self, one.name)) if one.repr else '<hidden>'}" for one in dataclasses.fields(self))
        return f"{type(self).__name__}({', '.join(fields)})"

    def encode(self) -> bytes:
        body: bytes = msgpack.packb([self.KIND, _codec(self.__class__).to_wire(self)])
        return body


class RefusalReply(Record):
    """A reply that `call` raises as an exception."""


class Unknown(NamedTuple):
    """An event of a later release."""
    kind: int


class Request(Record, Generic[R]):
    LEVEL: ClassVar[int]  # The lowest feature level that has the request
    GROUP: ClassVar[str]  # A built-in group's name, "directory", "auction", "sale" or "room"
    REPLY: ClassVar[type]

    def decode_reply(self, body: bytes) -> R:
        """Raises Refused if the service sent a refusal in place of the reply."""
        reply = decode(body)
        if isinstance(reply, self.REPLY):
            return typing.cast(R, reply)
        if not (isinstance(reply, RefusalReply) or getattr(reply, "verdict", None)):
            raise Error(f"{type(self).__name__} got the unexpected reply {reply!r}. Check that you sent it to the right group")
        fields = vars(reply)
        reason = getattr(fields.get("refusal", fields.get("verdict")), "name", "").lower()
        code = fields.get("code") or reason or "refused"
        is_missing = reason.startswith("unknown_") or code.startswith("unknown_")
        message = printable(fields.get("message", code).encode(errors="replace"))
        raise (NotFound if is_missing else NotAuthorized if reason in _NOT_AUTHORIZED else Refused)(message, code)


class Command(Request[R]):
    """A request that changes the group's state."""


class Query(Request[R]):
    """A linearizable read."""


def decode(body: bytes) -> Any:
    """Decodes a message of any module that has been imported. Fields of a later release are ignored."""
    kind, fields = msgpack.unpackb(body)
    return _codec(_BY_KIND[kind]).from_wire(fields) if kind in _BY_KIND else Unknown(kind)


class _Codec(NamedTuple):
    to_wire: Callable[[Any], Any]
    from_wire: Callable[[Any], Any]


def _time(microseconds: int) -> datetime:
    try:
        return EPOCH + microseconds * _MICROSECOND
    except OverflowError:
        return (datetime.max if microseconds > 0 else datetime.min).replace(tzinfo=timezone.utc)


def _elements(items: Any) -> Any:
    if isinstance(items, (str, bytes)):
        raise TypeError("text would be sent as a list of its characters")
    return items


_CODECS: dict[Any, _Codec] = {
    bool: _Codec({False: False, True: True}.__getitem__, bool),
    int: _Codec(operator.index, int),
    bytes: _Codec(lambda data: data.encode() if isinstance(data, str) else memoryview(data), bytes),
    str: _Codec(operator.methodcaller("encode", "utf-8", "surrogateescape"), operator.methodcaller("decode", "utf-8", "surrogateescape")),
    Money: _Codec(lambda money: [operator.index(money.minor), money.currency.encode()], lambda pair: Money(pair[0], pair[1].decode())),
    datetime: _Codec(lambda time: (time - EPOCH) // _MICROSECOND, _time),
    timedelta: _Codec(lambda duration: duration // _MICROSECOND, lambda microseconds: microseconds * _MICROSECOND),
}


def _codec(annotation: Any) -> _Codec:
    return _CODECS.get(annotation) or _CODECS.setdefault(annotation, _new_codec(annotation))


def _new_codec(annotation: Any) -> _Codec:
    if arguments := typing.get_args(annotation):
        to_wire, from_wire = _codec(arguments[0])
        if typing.get_origin(annotation) is list:
            return _Codec(lambda items: list(map(to_wire, _elements(items))), lambda items: list(map(from_wire, items)))
        return _Codec(lambda item: None if item is None else to_wire(item), lambda item: None if item is None else from_wire(item))
    if issubclass(annotation, enum.IntEnum):
        members = {member.value: member for member in annotation}
        return _Codec(operator.index, lambda number: members.get(number, number))  # A later release may add a value.
    return _record_codec(annotation)


def _record_codec(cls: type[Record]) -> _Codec:
    encoders = [(field, _codec(field.type).to_wire) for field in dataclasses.fields(cls)]
    decoders = [_codec(field.type).from_wire for field in dataclasses.fields(cls)]
    original = len(encoders) if cls.ORIGINAL_FIELDS is None else cls.ORIGINAL_FIELDS
    defaults = [encode(getattr(cls(), field.name)) for field, encode in encoders]

    def to_wire(record: Record) -> list[Any]:
        values = []
        for field, encode in encoders:
            value = getattr(record, field.name)
            try:
                values.append(encode(value))
            except (TypeError, AttributeError, KeyError) as error:
                expected = field.type.__name__ if type(field.type) is type else field.type
                hint = " with a time zone" if isinstance(value, datetime) else ""
                raise TypeError(f"{cls.__name__}.{field.name} must be a valid {expected}{hint}, not {type(value).__name__}") from error
        while len(values) > original and values[-1] == defaults[len(values) - 1]:
            values.pop()
        return values

    return _Codec(to_wire, lambda values: cls(*[from_wire(value) for from_wire, value in zip(decoders, values)]))
