"""The part of Client and AsyncClient that does not wait."""

import abc
import math
import os
import secrets
import time
import weakref
from collections.abc import Callable, Sequence
from typing import Any, Generic, TypeVar

from .calls import Call
from .codec import COMMAND, LEVEL, QUERY, pack
from .discovery import Cluster
from .engine import Engine
from .errors import Error, NotAuthorized, Refused
from .operations import Command, Emit, Query, Steps, Subscribe, Task, operation
from .settings import Settings, checked_login
from .shortcuts import Shortcuts
from .source import Source
from .watches import Subscription

T = TypeVar("T")
R = TypeVar("R", bound="Runner")


def deadline_after(timeout: float | None) -> float:
    return math.inf if timeout is None else time.monotonic() + timeout


class Runner(abc.ABC):
    """Steps an engine while the program waits."""

    def __init__(self, settings: Settings) -> None:
        self.engine = Engine(settings, self._watch_descriptors)

    def start(self, call: Call[Any]) -> None:
        """The call leaves with the next step, which waiting for it causes."""
        self.engine.inbox.append((self.engine.calls.add, call))

    def update(self, subscription: Subscription[Any]) -> None:
        self.engine.inbox.append((self.engine.watches.update, subscription))
        self.engine.wake()

    def check_process(self) -> None:
        if self.engine.pid != os.getpid():
            raise Error("this request or watch belongs to the parent process. Start a new one after a fork")

    @abc.abstractmethod
    def close(self) -> None: ...

    @abc.abstractmethod
    def _watch_descriptors(self, descriptors: list[int]) -> None: ...


class BaseClient(Shortcuts, Generic[R]):
    _RUNNER: type[R]

    def __init__(self, cluster: str | None = None, nodes: Sequence[str] = (), key: str | os.PathLike[str] | None = None, *,
                 account: str | None = None, token: bytes | str | None = None, label: str | None = None, timeout: float = 30,
                 level: int = 4) -> None:
        """
        cluster, nodes, key: The cluster's name, addresses as HOST:PORT, and a key file. The defaults are GAVEL_CLUSTER,
            GAVEL_NODE and GAVEL_KEY, and then what `gavel cluster use` or `make node` saved.
        account: Prefer this account among the logins that `gavel login` saved. The default is the latest one.
        token: Send this token and `account` instead of a saved login, for a library service to check.
        label: The client's public name in the sniffer. The default is GAVEL_LABEL, or the program's name and a short ID.
        timeout: The seconds for which a request is retried.
        level: The highest feature level whose raw replies your program understands, from 3. It does not affect named messages.
        """
        self.timeout = timeout
        self._settings = Settings(Cluster.choose(cluster, [nodes] if isinstance(nodes, str) else nodes, key), level,
                                  label or os.environ.get("GAVEL_LABEL") or "", account,
                                  None if token is None else checked_login(account or "", token))
        self._runners: dict[int, R] = {}
        self._is_closed = False
        self._prepare()

    @property
    def gateway(self) -> str:
        """The name of the node that the client is connected to, or an empty text."""
        link = self._runner().engine.link if self._runners and not self._is_closed else None
        return link.gateway if link else ""

    @property
    def account(self) -> str:
        """The account whose login the client sends, or an empty text."""
        return self._settings.login[0]

    @property
    def _token(self) -> bytes:
        return self._settings.login[1]

    def set_token(self, account: str, token: bytes | str) -> None:
        """Sends this account and token with later requests, for example because the previous token expires."""
        self._settings.own_login = login = checked_login(account, token)
        engine = self._runner().engine
        engine.inbox.append((engine.change_login, login))
        engine.wake()

    @operation
    def log_in(self, name: str, password: str, code: str = "", remember: bool = False) -> Steps[None]:
        """Logs in for this client only. `code` is the second factor. With `remember`, the login lasts 30 days, not 5 minutes."""
        from .messages import shop  # It is large, and few programs need it.
        group, token = (yield from self._find_group("shop/customers", None)), secrets.token_bytes(32)
        reply = yield Command(group, shop.SignIn(name, shop.Password(password.encode()), shop.SessionKey(token), remember,
                                                 "Python client", shop.Password(code.encode())))
        try:
            self.set_token(reply.value.account, token)
        except Refused as refusal:
            raise NotAuthorized(str(refusal), refusal.code) from None

    def _prepare(self) -> None:
        """The constructor's last step."""

    def _runner(self) -> R:
        """A forked process gets its own connection, client ID and sessions, so it never repeats its parent's request numbers."""
        if self._is_closed:
            raise Error("the client is closed")
        if runner := self._runners.get(pid := os.getpid()):
            return runner
        runner = self._RUNNER(self._settings)
        self._runners.pop(next((other for other in tuple(self._runners) if other != pid), 0), None)  # Process IDs are reused.
        weakref.finalize(self, runner.close).atexit = False
        return self._runners.setdefault(pid, runner)  # Another thread may have been faster.

    def _close(self) -> None:
        self._is_closed = True
        if runner := self._runners.get(os.getpid()):
            runner.close()

    def _new_call(self, kind: int, group: int, request: Any, timeout: float | None) -> Call[Any]:
        seconds = self.timeout if timeout is None else timeout
        if hasattr(request, "decode_reply"):
            return Call(kind, group, request.encode(), seconds, LEVEL, request.LEVEL, request.decode_reply)
        return Call(kind, group, request if type(request) is bytes else pack(request), seconds, self._settings.level)

    def _subscribe(self, group: int, start: int | tuple[int, int] | None, topic: bytes | str,
                   decode: Callable[[bytes], T] | None) -> Subscription[T]:
        return Subscription(group, start, topic, decode, self._runner().update)

    def _task(self, steps: Steps[Any], is_stream: bool = False) -> Task:
        return Task(steps, self._begin, is_stream)

    def _begin(self, step: Query | Subscribe) -> Source[Any]:
        if isinstance(step, Subscribe):
            return self._subscribe(*step)
        call = self._new_call(COMMAND if isinstance(step, Command) else QUERY, *step)
        self._runner().start(call)
        return call


class BaseWatch(Generic[R]):
    def __init__(self, source: Source[Any], runner: R, client: object) -> None:
        self._source, self._runner = source, runner
        self._client = client  # An unreferenced client closes.

    def close(self) -> None:
        """Ends the watch, also for a thread or a task that is waiting for it."""
        self._source.close()

    __del__ = close

    @staticmethod
    def _item(result: Any) -> Any:
        return result.item if isinstance(result, Emit) else result
