"""One ZeroMQ connection to a gateway. It never reconnects, so that no stale message is delivered later."""

import contextlib
import time
from typing import Any

import msgpack  # type: ignore[import]
import zmq.backend  # type: ignore[import]

from .codec import BYE, Fields
from .keys import Key

_EVENTS, _POLLIN, _NOBLOCK = int(zmq.EVENTS), int(zmq.POLLIN), int(zmq.NOBLOCK)  # Enumerations are slow.
_send: Any = zmq.backend.Socket.send  # So is the wrapper in zmq.Socket.
_A_DAY_IN_MS = 86_400_000


class Link:
    def __init__(self, endpoint: tuple[str, int], cluster: str, client: int, level: int, key: Key | None, own_secret: bytes) -> None:
        self.endpoint = endpoint
        self.level = level  # The one that the client has announced
        self.gateway, self.gateway_level = "", 0  # From Welcome
        self.opened_at = self.sent_at = time.monotonic()
        self.handshake_seconds = 0.0
        self._cluster, self._client = cluster.encode(), client
        self._pack = msgpack.Packer().pack
        self._context = zmq.Context()
        dealer: Any = self._context.socket(zmq.DEALER)
        dealer.linger, dealer.sndhwm, dealer.reconnect_ivl, dealer.ipv6 = 0, 0, _A_DAY_IN_MS, ":" in endpoint[0]
        # A gateway of 2.0.0 silently drops events for a full queue. It stops sending after a minute without a frame from us.
        dealer.rcvhwm = 0
        if key:
            secret = key.secret or own_secret
            dealer.curve_serverkey, dealer.curve_secretkey, dealer.curve_publickey = key.server, secret, zmq.curve_public(secret)
        self._dealer, self._monitor = dealer, dealer.get_monitor_socket(zmq.EVENT_DISCONNECTED | zmq.EVENT_CONNECT_RETRIED)
        self._monitor.linger = 0
        # These signal only changes. Before you wait for them, has_frame() and is_broken() must have returned False.
        self.descriptors: list[int] = [dealer.fd, self._monitor.fd]
        host, port = endpoint
        with contextlib.suppress(zmq.ZMQError):  # An unusable address shows as silence.
            dealer.connect(f"tcp://{f'[{host}]' if ':' in host else host}:{port + (key.port_offset if key else 0)}")

    def send(self, kind: int, fields: Fields, level: int = 0) -> None:
        """Text in `fields` must be bytes."""
        self.sent_at = time.monotonic()
        try:
            _send(self._dealer, self._pack((1, self._cluster, 0, self._client, level or self.level, kind, fields)), _NOBLOCK)
        except zmq.Again:
            pass  # The connection is broken, which is_broken() or the silence shows.

    def has_frame(self) -> bool:
        return bool(self._dealer.get(_EVENTS) & _POLLIN)

    def is_broken(self) -> bool:
        return bool(self._monitor.get(_EVENTS) & _POLLIN)

    def receive(self) -> tuple[int, Fields]:
        """Returns the next message, or the kind 0 if there is none."""
        try:
            *_, kind, fields = msgpack.unpackb(self._dealer.recv(_NOBLOCK))
        except zmq.Again:
            return 0, []
        return kind, fields

    def wait(self, seconds: float) -> tuple[int, Fields]:
        zmq.select([self._dealer, self._monitor], [], [], seconds)
        return self.receive()

    def close(self) -> None:
        is_open = bool(self.gateway) and not self.is_broken()
        if is_open:
            self.send(BYE, [])
        self._dealer.disable_monitor()  # ZeroMQ's thread would block if it reported to a closed socket.
        self._monitor.close()
        self._dealer.close(linger=50 if is_open else 0)
        self._context.term()
