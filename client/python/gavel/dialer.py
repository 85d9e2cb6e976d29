"""Finds a gateway that welcomes the client. Names, beacons and handshakes block, so each search has its own thread."""

import collections
import contextlib
import logging
import secrets
import socket
import threading
import time
from collections.abc import Callable

from .codec import FULL, HELLO, KEY_SHOWN, PROBE, REDIRECT, REFUSED, UNEXPECTED_SHAPE, WELCOME, Fields, printable
from .discovery import CHOOSE_AGAIN, checked_address
from .errors import Error, InvalidSetting, NotAuthorized, Refused, Unavailable
from .keys import Key, own_secret
from .link import Link
from .settings import Settings

Endpoint = tuple[str, int]
_SECONDS_BETWEEN_SEARCHES = 0.05
_log = logging.getLogger("gavel")


class Dialer:
    """While a search runs, only its thread uses this object and the cluster's addresses."""

    def __init__(self, settings: Settings, is_wanted: Callable[[], bool], wake: Callable[[], None]) -> None:
        self.client = secrets.randbits(64) | 1
        self.problem = "no node was found"  # The latest one
        self.logged: set[str] = set()
        self._settings, self._cluster, self._is_wanted, self._wake = settings, settings.cluster, is_wanted, wake
        self._own_secret = own_secret()
        self._left_at: dict[Endpoint, float] = {}
        self._ignored_key: set[Endpoint] = set()
        self._redirects = 0
        self._not_before = 0.0
        self._was_welcomed = self._is_searching = self._is_closed = False
        self._outcomes: collections.deque[tuple[float, Link | Exception | None]] = collections.deque()

    def poll(self) -> Link | Exception | None:
        """Returns the outcome of a search, or starts one, which calls `wake` when it ends."""
        if self._outcomes:
            (ended_at, outcome), self._is_searching = self._outcomes.pop(), False
            if isinstance(outcome, Link) or (outcome and time.monotonic() < ended_at + 1):  # An old error may no longer be true.
                return outcome
        if not self._is_searching:
            threading.Thread(target=self._run, name="gavel-dialer", daemon=True).start()
            self._is_searching = True
        return None

    def close(self) -> None:
        self._is_closed = True
        with contextlib.suppress(IndexError):
            if isinstance(link := self._outcomes.pop()[1], Link):
                link.close()

    def hello(self, link: Link, level: int) -> None:
        link.level = level
        link.send(HELLO, [self.client, b"", False, self._redirects])

    def add_gateways(self, gateways: list[bytes]) -> None:
        """Known gateways keep their order, so that two faulty ones cannot pass the client back and forth. The connected one is first."""
        known = self._cluster.addresses
        others = [checked_address(printable(gateway)) for gateway in gateways[1:] + gateways[:1]]  # The first one is this node.
        self._cluster.prefer([known[0], *(other for other in others if other not in known)])

    def leave(self, link: Link, problem: str, quietly: bool = False) -> None:
        """Disconnects, and moves the gateway to the end of the list."""
        self._left_at[link.endpoint] = time.monotonic()
        self._skip(link.gateway, problem, quietly)
        link.close()

    def follow(self, redirect: Fields) -> None:
        gateways, retry_after, *_ = redirect
        self._redirects += 1
        self._cluster.prefer([checked_address(printable(gateway)) for gateway in gateways])
        if not gateways:
            self._not_before = time.monotonic() + min(retry_after / 1e6, 1)

    def note(self, text: str) -> None:
        """Logs each text once until the cluster works again."""
        if text not in self.logged:
            self.logged.add(text)
            _log.info("%s", text)

    def _skip(self, name: str, problem: str, quietly: bool = False) -> None:
        addresses = self._cluster.addresses
        self.problem = f"{name or addresses[0]}: {problem}"
        if not quietly:
            self.note(f"{self.problem} (retrying)")
        addresses.append(addresses.pop(0))

    def _run(self) -> None:
        outcome: Link | Exception | None
        try:
            self._settings.locate()
            outcome = self._search()
        except Exception as error:  # The waiting requests raise it.
            outcome = error
        self._not_before = time.monotonic() + _SECONDS_BETWEEN_SEARCHES
        self._outcomes.append((time.monotonic(), outcome))
        if self._is_closed:
            self.close()
        self._wake()

    def _search(self) -> Link | None:
        """Each round tries all known gateways, and waits longer for each."""
        cluster, seconds = self._cluster, 1.0
        tried: dict[str, Error | None] = {}
        while True:
            time.sleep(max(self._not_before - time.monotonic(), 0))
            if set(cluster.addresses) <= set(tried):
                cluster.discover()
            if address := next((address for address in cluster.addresses if address not in tried), None):
                tried[address] = None
                for endpoint in self._resolve(address):
                    cluster.prefer([address])
                    if isinstance(outcome := self._greet(address, endpoint, seconds), Link):
                        return outcome
                    tried[address] = tried[address] or outcome
            else:
                refusals = [refusal for refusal in tried.values() if refusal]
                if refusals and (not self._was_welcomed or len(refusals) == len(tried)):
                    raise refusals[0]
                if not tried:
                    raise Unavailable(f"found no node of the saved cluster '{cluster.name}' (ID {cluster.id:x}). {CHOOSE_AGAIN}")
                tried, seconds = {}, min(2 * seconds, 4)
                self._not_before = max(self._not_before, time.monotonic() + 0.2)
            if self._is_closed or not self._is_wanted():
                return None

    def _resolve(self, address: str) -> list[Endpoint]:
        """Returns every address of the name. The one that failed last comes last."""
        host, _, port = address.rpartition(":")
        try:
            found = socket.getaddrinfo(host.strip("[]"), None, type=socket.SOCK_STREAM)
        except (OSError, UnicodeError) as error:
            self._cluster.prefer([address])
            self._skip(address, f"cannot resolve the name ({error})")
            return []
        return sorted(dict.fromkeys((str(one[4][0]), int(port)) for one in found), key=lambda endpoint: self._left_at.get(endpoint, 0))

    def _open(self, endpoint: Endpoint, key: Key | None) -> Link:
        return Link(endpoint, self._cluster.name, self.client, self._settings.level, key, self._own_secret)

    def _greet(self, address: str, endpoint: Endpoint, seconds: float) -> Link | Error | None:
        """Tries one gateway. Returns its refusal, unless a later attempt could succeed."""
        link = self._open(endpoint, self._cluster.key)
        self.hello(link, link.level)
        try:
            kind, fields = link.wait(seconds)
            if kind == WELCOME:
                return self._on_welcome(link, address, *fields)
            if kind == REDIRECT:
                self.follow(fields)
                self._cluster.prefer([address])
                self.leave(link, printable(fields[2]))
                return None
            reason = printable(fields[0]) if kind == REFUSED else "cannot connect" if link.is_broken() else "no response"
        except (*UNEXPECTED_SHAPE, InvalidSetting):
            kind, reason = 0, "its response is not valid"
        refusal = Refused(f"{address} refused the connection: {reason}") if kind == REFUSED and fields[1:2] != [FULL] else None
        self.leave(link, reason, quietly=bool(refusal))
        ours = self._cluster.key
        # A node refuses a client without a key, but cannot respond to one with a wrong key.
        if self._was_welcomed or bool(ours) == bool(refusal):
            return refusal
        responded, theirs = self._ask_for_key(endpoint)
        if theirs and not ours:
            self._cluster.key = Key.of_join_code(theirs.fingerprint)
            if self._cluster.key:
                self._settings.recall_login()
                self._cluster.prefer([address])
                return self._greet(address, endpoint, seconds)
            advice = "type its join code" if theirs.has_join_code else "trust the key, or set GAVEL_KEY to a key file"
            return NotAuthorized(f"cluster '{self._cluster.name}' requires a key. Run `gavel cluster use` and {advice}")
        if ours and theirs and theirs.server != ours.server:
            return NotAuthorized(f"wrong cluster key: {address} has {theirs.fingerprint}, and you have {ours.fingerprint}. "
                                 "Ask the cluster's operator for the current key")
        if ours and responded and not theirs:
            if endpoint in self._ignored_key:
                return NotAuthorized(f"{address} does not accept your key {ours.fingerprint}: it has no key, or another one. "
                                     "Check the address and your key file")
            self._ignored_key.add(endpoint)  # A node with an optional key shows none, and may just be slow or starting.
        return refusal

    def _on_welcome(self, link: Link, address: str, _node: int, name: bytes, gateways: list[bytes], level: int = 1,
                    cluster_id: int = 0, *_: object) -> Link | Error | None:
        cluster = self._cluster
        if cluster.id and not cluster_id:
            self.leave(link, "it has not joined the cluster")
            return None
        if cluster.id not in (0, cluster_id):
            self.leave(link, "it belongs to another cluster, or the cluster was restored from a backup", quietly=True)
            return Refused(self.problem + (f". {CHOOSE_AGAIN}" if cluster.is_saved else ""))
        self.add_gateways(gateways)
        link.gateway, link.gateway_level, link.handshake_seconds = printable(name) or address, level, time.monotonic() - link.opened_at
        cluster.id, self._was_welcomed, self._redirects = cluster_id, True, 0
        self.note(f"connected to {link.gateway}")
        return link

    def _ask_for_key(self, endpoint: Endpoint) -> tuple[bool, Key | None]:
        """Returns whether the node responded, and the public key that it requires. Anyone could send that, so it is not trusted."""
        with contextlib.closing(self._open(endpoint, None)) as link, contextlib.suppress(*UNEXPECTED_SHAPE):
            link.send(PROBE, [])
            kind, fields = link.wait(1)
            return bool(kind), Key.parse(fields[0].decode()) if kind == KEY_SHOWN else None
        return False, None
