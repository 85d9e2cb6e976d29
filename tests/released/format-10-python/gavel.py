"""A client for any group of a Gavel cluster. Copy this file or import it. It needs pyzmq and msgpack.

    with gavel.Client() as client:
        reply = client.command(group, [KIND, [FIELD, ...]])
        state = client.query(group, [KIND, []])
        for event in client.watch(group, state.slot):
            kind, fields = event.message

The client finds the cluster, its key and your login as the `gavel` command does. It retries through other nodes, and
the group executes each command only once. The logger "gavel" reports each connection and failover at level INFO.

The numbers in the comments are the steps of tools/docs/how-to/write-a-client.md.
"""

import collections
import contextlib
import dataclasses
import hashlib
import ipaddress
import json
import logging
import os
import pathlib
import re
import secrets
import select
import socket
import sys
import time
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

try:
    import msgpack  # type: ignore[import]
    import zmq  # type: ignore[import]
    from zmq.utils import z85  # type: ignore[import]
except ImportError as missing:
    raise ImportError(f"{missing}. Run `sudo apt install python3-zmq python3-msgpack` and use /usr/bin/python3, "
                      "or run `pip install pyzmq msgpack`") from missing

Fields = list[Any]
Body = bytes | bytearray | str | Sequence[Any]

METADATA_GROUP = 1

_BEACON, _PROBE, _KEY_SHOWN = 50, 51, 54
_HELLO, _WELCOME, _REFUSED, _CALL, _ANSWER, _WATCH, _UNWATCH, _PUSHED, _PUSHED_GAP, _PING = range(60, 70)
_REDIRECT, _BYE, _OPERATED, _ANSWERS, _CREDENTIAL, _WATCH_STALLED = 73, 74, 79, 85, 86, 1030
_OPEN_STANDING, _STANDING_OPENED, _SESSION_NOW, _SIGN_IN = 114, 115, 377, 5001
_OPEN, _COMMAND, _QUERY = 1, 2, 3  # The kinds of a call
_OK, _EXPIRED, _STALE, _BUSY, _UNKNOWN_GROUP, _MALFORMED, _LOST, _FORBIDDEN, _NEEDS_LOG_IN = range(1, 10)  # An answer's status
_NOT_UNDERSTOOD, _FULL, _TOO_MUCH = 1, 3, 4  # Why a gateway sends Refused
_UNAVAILABLE = b"\xabunavailable"  # The MessagePack string "unavailable", with its first byte
_LONGEST_BODY = 64 * 1024
_RESPONSE_SECONDS, _IDLE_SECONDS = 2.0, 30.0
_LOOPBACK, _LOOPBACK_BROADCAST, _MACHINE_GROUP = "127.0.0.1", "127.255.255.255", "239.255.74.20"
_CHOOSE_AGAIN = "Choose again with `gavel cluster use`, or run `gavel cluster use --forget`"

_log = logging.getLogger("gavel")


class Error(Exception):
    """`code` is the cluster's error code, if it sent one. `exit_code` is what the `gavel` command would exit with."""
    exit_code = 1

    def __init__(self, message: str, code: str = "") -> None:
        super().__init__(message)
        self.code = code


class InvalidSetting(Error):
    """An address, a key file or the saved cluster cannot be used."""
    exit_code = 2


class Refused(Error):
    """The request had no effect, and would be refused again. A service's own refusal is a Reply instead."""
    exit_code = 3


class NotFound(Refused):
    exit_code = 4


class NotAuthorized(Refused):
    exit_code = 7


class Unavailable(Error):
    """No node could serve the request in time. It had no effect."""
    exit_code = 5


class OutcomeUnknown(Error):
    """The command may have been executed. Read the state before you send it again."""
    exit_code = 6


class EventsMissed(Error):
    """The gateway no longer has the next event. Read the state, and watch again from there."""


class Reply(NamedTuple):
    """A reply or an event. `slot` is its log index."""
    slot: int
    body: bytes

    @property
    def message(self) -> Any:
        """The decoded body. For Gavel's own services, it is `[kind, fields]`, and its text is `bytes`."""
        return msgpack.unpackb(self.body)


def _as_bin(value: Any) -> Any:
    """Gavel does not accept MessagePack's `str`."""
    if isinstance(value, (list, tuple)):
        return [_as_bin(element) for element in value]
    return value.encode() if isinstance(value, str) else value


def _pack(body: Body) -> bytes:
    plain = _as_bin(body)
    return bytes(plain if isinstance(plain, (bytes, bytearray, memoryview)) else msgpack.packb(plain))


def _text(raw: bytes) -> str:
    """Anyone on the network can send text, so it must not control the terminal."""
    return "".join(character if character.isprintable() else " " for character in raw.decode(errors="replace"))


# Keys, and what the `gavel` command has saved

def _state_folder() -> pathlib.Path:
    return pathlib.Path(os.environ.get("XDG_STATE_HOME") or os.path.expanduser("~/.local/state"), "gavel")


@dataclasses.dataclass(frozen=True)
class _Key:
    fingerprint: str
    server: bytes  # The nodes' public key, in Z85
    secret: bytes  # In Z85. Empty in a public key.
    port_offset: int
    has_join_code: bool

    @staticmethod
    def parse(text: str) -> "_Key":
        values = dict(re.findall(r"(?m)^\s*(\w+) +(.*\S)", text.lstrip("\ufeff")))
        secret = bytes.fromhex(values.get("secret", ""))

        def derive(number: int) -> bytes:
            return hashlib.blake2b(digest_size=32, key=secret, salt=number.to_bytes(8, "little"), person=b"gavelkey").digest()

        if values["gavel"] == "house key 1":  # The cluster key, which connects as an operator
            server, secret = zmq.curve_public(z85.encode(derive(1))), derive(3)
        else:
            server = z85.encode(bytes.fromhex(values["nodes"]))
        if len(server) != 40 or len(secret) != (0 if values["gavel"] == "public key 1" else 32):
            raise ValueError("a key is incomplete")
        return _Key(values["fingerprint"], server, z85.encode(secret), 3 * int(values["door"]), values.get("origin") == "join-code")

    @staticmethod
    def read(file: str | os.PathLike[str]) -> "_Key":
        try:
            return _Key.parse(pathlib.Path(file).read_text(encoding="utf-8"))
        except OSError as error:
            raise InvalidSetting(f"cannot read the key {file}: {error.strerror}") from error
        except (KeyError, ValueError) as error:
            raise InvalidSetting(f"{file} is not a complete Gavel key file. Copy it again") from error

    @staticmethod
    def saved(name: str) -> "_Key | None":
        file = _state_folder() / name
        return _Key.read(file) if "/" not in name and os.path.exists(file) else None

    @staticmethod
    def of_join_code(fingerprint: str) -> "_Key | None":
        """The operator key that `make node` or `gavel cluster use` saved."""
        return _Key.saved(f"join-{fingerprint}.key")


def _own_secret() -> bytes:
    """With a public key, a saved login is valid only together with the user's key pair."""
    with contextlib.suppress(OSError):
        if len(secret := (_state_folder() / "key-pair").read_bytes()) == 32:
            return bytes(z85.encode(secret))
    return bytes(zmq.curve_keypair()[1])


def _saved_login(cluster: str, fingerprint: str, account: str | None) -> tuple[str, bytes]:
    """Returns the name and the token of that account's login, or else of the latest one."""
    logins = []
    for file in _state_folder().glob("session-*"):
        with contextlib.suppress(OSError, ValueError, TypeError, AttributeError):
            of_cluster, (name, (token,)), since, of_key, *_ = msgpack.unpackb(file.read_bytes())
            if not file.suffix and (of_cluster.decode(), of_key.decode()) == (cluster, fingerprint):
                logins.append((name.decode().lower() == (account or "").lower(), since, name.decode(), token))
    return max(logins)[2:] if logins else ("", b"")


# 1. Finding a gateway

class _Beacon(NamedTuple):
    cluster: str
    cluster_id: int
    address: str
    fingerprint: str


def _address(node: str) -> str:
    address = node.strip().removeprefix("tcp://")
    if not re.fullmatch(r"(\w[\w.-]*|\[[0-9a-fA-F:.]+\]):\d{1,5}", address, re.ASCII) or not 0 < int(address.rpartition(":")[2]) < 65536:
        raise InvalidSetting(f"'{node}' is not a valid node. Use a host and a port, such as 192.168.1.21:7400")
    return address


def _may_have_listener(host: str, port: int) -> bool:
    try:
        return f" {int.from_bytes(socket.inet_aton(host), sys.byteorder):08X}:{port:04X} " in pathlib.Path("/proc/net/udp").read_text()
    except OSError:
        return True


def _beacons(cluster: str, host: str, port: int) -> Iterator[_Beacon]:
    """Yields the beacons of members for a short time. It probes only on loopback, so no packet leaves this machine."""
    on_loopback = host in (_LOOPBACK_BROADCAST, _MACHINE_GROUP)
    if on_loopback and not _may_have_listener(host, port):
        return
    with contextlib.suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        udp.bind((host if on_loopback else "", port))
        if host and ipaddress.ip_address(host).is_multicast:
            interface = socket.inet_aton(_LOOPBACK if on_loopback else "0.0.0.0")
            udp.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_aton(host) + interface)
            udp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, interface)
        if on_loopback:
            udp.sendto(_pack([1, cluster, 0, 0, 0, _PROBE, []]), (host, port))
        deadline = time.monotonic() + (1 if on_loopback else 3)
        while (left := deadline - time.monotonic()) > 0 and select.select([udp], [], [], left)[0]:
            try:
                _, name, _, _, _, kind, fields = msgpack.unpackb(udp.recv(1024))
                if kind != _BEACON or not fields[6]:
                    continue
                _, cluster_id, _, *signed = msgpack.unpackb(fields[8])
                fingerprint = signed[0][0][0] if signed and signed[0] else b""
                beacon = _Beacon(_text(name), cluster_id, _address(_text(fields[5])), _text(fingerprint))
            except (ValueError, TypeError, LookupError, AttributeError, InvalidSetting):
                continue  # Another program uses this port too.
            yield beacon


def _checkout_cluster() -> tuple[str, int] | None:
    """The name and the beacon port of the cluster of `make up`. Another user's file must not decide where passwords go."""
    with contextlib.suppress(OSError, ValueError, KeyError, StopIteration):
        folder = pathlib.Path.cwd()
        root = next(one for one in (folder, *folder.parents) if (one / "tools/cluster/cluster").exists())
        file = root / "build/cluster/cluster.json"
        if file.stat().st_uid == os.geteuid():
            state = json.loads(file.read_bytes())
            return state["cluster"], state["beacon_port"]
    return None


@dataclasses.dataclass
class _Cluster:
    name: str
    addresses: list[str]  # The next one to try is first.
    key: _Key | None
    beacon_port: int
    beacon_host: str | None = None  # Where to find new addresses. An empty text means all networks.
    id: int = 0
    is_saved: bool = False

    @property
    def credentials_name(self) -> str:
        return f"{self.name}@{self.id:x}" if self.is_saved else self.name

    @staticmethod
    def choose(name: str | None, nodes: Sequence[str], key_file: str | os.PathLike[str] | None) -> "_Cluster":
        """Returns the first of these: the cluster that the arguments or variables name, the saved one, and one on this machine."""
        name = name or os.environ.get("GAVEL_CLUSTER")
        nodes = nodes or [node for node in os.environ.get("GAVEL_NODE", "").split(",") if node]
        key_file = key_file or os.environ.get("GAVEL_KEY")
        port = os.environ.get("GAVEL_BEACON_PORT", "")
        if port and not (port.isdecimal() and 0 < int(port) < 65536):
            raise InvalidSetting(f"GAVEL_BEACON_PORT is '{port}', but must be a port, such as 7420")
        cluster = _Cluster(name or "gavel", list(map(_address, nodes)), _Key.read(key_file) if key_file else None, int(port or 7420))
        saved = _state_folder() / "saved-cluster"
        if not (name or nodes or port) and os.path.exists(saved):
            cluster.load(saved)
        elif not nodes:
            cluster.find_on_this_machine(any_name=not name, checkout=None if name or port or key_file else _checkout_cluster())
        cluster.key = cluster.key or _Key.saved(f"cluster-{cluster.credentials_name}.pub")
        return cluster

    def load(self, file: pathlib.Path) -> None:
        try:
            name, self.id, nodes, key_file, interface, host, self.beacon_port, *_ = msgpack.unpackb(file.read_bytes())
            self.name, self.addresses, self.is_saved = name.decode(), [_address(node.decode()) for node in nodes], True
            self.beacon_host = host.decode() or (_LOOPBACK_BROADCAST if interface.startswith(b"127.") else "")
            self.key = self.key or (_Key.read(os.fsdecode(key_file)) if key_file else None)
        except (OSError, ValueError, TypeError, AttributeError, InvalidSetting) as error:
            raise InvalidSetting(f"cannot use the saved cluster in {file} ({error}). {_CHOOSE_AGAIN}") from error

    def find_on_this_machine(self, any_name: bool, checkout: tuple[str, int] | None) -> None:
        places = [(self.name, _LOOPBACK_BROADCAST, self.beacon_port), (self.name, _MACHINE_GROUP, self.beacon_port)]
        if checkout:
            places.insert(1, (checkout[0], _LOOPBACK_BROADCAST, checkout[1]))
        for name, host, port in places * 3:
            found = {}
            for beacon in _beacons(name, host, port):
                found[beacon.cluster] = beacon
                if name in found:
                    break
            if any_name and host == _MACHINE_GROUP and len(found) == 1:
                name, = found
            if name in found:
                self.name, self.addresses, self.beacon_host, self.beacon_port = name, [found[name].address], host, port
                self.key = self.key or _Key.of_join_code(found[name].fingerprint)
                return
        raise Unavailable(f"found no node of cluster '{self.name}' on this machine (UDP port {self.beacon_port}). "
                          "Start one with `make up` or `make node`, choose a cluster with `gavel cluster use`, or name a node as HOST:PORT")

    def discover(self) -> None:
        """Adds a node that has a new address."""
        if self.beacon_host is not None:
            for beacon in _beacons(self.name, self.beacon_host, self.beacon_port):
                if beacon.cluster == self.name and self.id in (0, beacon.cluster_id):
                    self.prefer([beacon.address])
                    return

    def prefer(self, addresses: list[str]) -> None:
        self.addresses = list(dict.fromkeys(addresses + self.addresses))


# The client

class _Answer(NamedTuple):
    status: int
    slot: int
    body: bytes
    session: int
    retry_after: int
    message: bytes
    code: bytes = b""


@dataclasses.dataclass
class _Session:
    id: int
    last_number: int = 0


@dataclasses.dataclass
class _Watch:
    place: Fields  # The log index and the number of the last event
    events: collections.deque[Reply] = dataclasses.field(default_factory=collections.deque)
    has_gap: bool = False


class Client:
    """A connection to a cluster, for one thread. A body is `bytes`, or a list that is encoded as MessagePack.

    cluster, nodes, key: The cluster's name, addresses as HOST:PORT, and a key file. The defaults are GAVEL_CLUSTER,
        GAVEL_NODE and GAVEL_KEY, and then what `gavel cluster use` or `make node` saved.
    account: Prefer this account among the logins that `gavel login` saved. The default is the latest one.
    timeout: The seconds for which a request is retried.
    level: The highest feature level whose messages your program understands, from 3.
    """

    def __init__(self, cluster: str | None = None, nodes: Sequence[str] = (), key: str | os.PathLike[str] | None = None, *,
                 account: str | None = None, timeout: float = 30, level: int = 4) -> None:
        self.timeout = timeout
        self.gateway = ""  # The name of the node that the client is connected to
        self._cluster = _Cluster.choose(cluster, [nodes] if isinstance(nodes, str) else nodes, key)
        self._level = level
        self._id = secrets.randbits(64) | 1
        self._secret = secrets.token_bytes(16)
        self._own_secret = _own_secret()
        self._preferred_account = account
        self._recall_login()
        self._sessions: dict[int, _Session] = {}
        self._watches: dict[tuple[int, bytes], _Watch] = {}
        self._last_call = 0
        self._redirects = 0
        self._was_welcomed = False
        self._received_at = 0.0
        self._problem = "no node was found"
        self._logged: set[str] = set()
        self._context = zmq.Context()
        self._socket: Any = None

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        self._disconnect()
        self._context.destroy()

    @property
    def account(self) -> str:
        """The account whose login the client sends, or an empty text."""
        return self._login[0]

    def query(self, group: int, body: Body) -> Reply:
        """3. A linearizable read."""
        answer = self._call(time.monotonic() + self.timeout, group, _QUERY, _pack(body))
        return Reply(answer.slot, answer.body)

    def command(self, group: int, body: Body) -> Reply:
        """4 and 5. Executes the command once. After any Error but OutcomeUnknown, it was not executed."""
        deadline = time.monotonic() + self.timeout
        packed = _pack(body)
        while True:
            if group not in self._sessions:
                self._sessions[group] = _Session(self._call(deadline, group, _OPEN, b"").session)
            session = self._sessions[group]
            session.last_number += 1
            answer = self._call(deadline, group, _COMMAND, packed, session.id, session.last_number)
            if answer.status == _OK and answer.code == b"too_large":  # It has run, but its reply does not fit a frame.
                raise OutcomeUnknown(_text(answer.message), "too_large")
            if answer.status == _OK:
                return Reply(answer.slot, answer.body)
            del self._sessions[group]  # It had expired before the first attempt, so a new number is safe.

    def watch(self, group: int, slot: int, topic: bytes = b"") -> Iterator[Reply]:
        """7. Yields each event once and in order, from the start of the log index `slot`, which a query returns.

        The query may already include events of that index. You can send requests between events. An outage only delays
        the events, but EventsMissed ends them.
        """
        watch = self._watches[group, topic] = _Watch([slot, 0])
        refresh_at = 0.0
        try:
            while self._watches.get((group, topic)) is watch:
                if watch.events:
                    self._logged.clear()
                    yield watch.events.popleft()
                elif watch.has_gap:
                    raise EventsMissed(f"the events of group {group} after log index {watch.place[0]} are no longer available")
                elif not self.gateway or time.monotonic() >= refresh_at:
                    self._connect(float("inf"))
                    self._send(_WATCH, [group, *watch.place, topic])
                    self._send(_PING, [0])
                    asked_at = time.monotonic()
                    refresh_at = asked_at + _RESPONSE_SECONDS
                else:
                    self._wait_for_events(group, watch, asked_at, refresh_at)
            raise Error(f"a later watch of group {group} has replaced this one")
        finally:
            if self._watches.get((group, topic)) is watch:
                del self._watches[group, topic]
                if self.gateway:
                    self._send(_UNWATCH, [group, topic])

    def log_in(self, name: str, password: str, code: str = "", remember: bool = False) -> None:
        """Logs in for this client only. `code` is the second factor. With `remember`, the login lasts 30 days, not 5 minutes."""
        kind, fields = self.command(METADATA_GROUP, [_OPEN_STANDING, ["shop/customers"]]).message
        if kind != _STANDING_OPENED:
            raise Refused(_text(fields[1]))
        token = secrets.token_bytes(32)
        kind, fields = self.command(fields[0][2], [_SIGN_IN, [name, [password], [token], remember, "Python client", [code]]]).message
        if kind != _SESSION_NOW:
            raise NotAuthorized(_text(fields[1]), _text(b"".join(fields[2:3])))
        self._login = fields[0].decode(), token
        self._sessions.clear()  # A session's ID is public, so it would link the two names.
        self._send_credential()

    def _recall_login(self) -> None:
        key = self._cluster.key
        self._login = _saved_login(self._cluster.credentials_name, key.fingerprint if key else "", self._preferred_account)

    # 6. Retries

    def _call(self, deadline: float, group: int, kind: int, body: bytes, session: int = 0, number: int = 0) -> _Answer:
        """Returns an answer with the status ok, or that of an expired session if the command was certainly not executed."""
        if len(body) > _LONGEST_BODY:
            raise Refused(f"the request has {len(body)} bytes, but the limit is {_LONGEST_BODY}")
        unaccounted = 0  # The attempts that may have been executed
        unknown_since = float("inf")
        cause = ""  # From a gateway that has responded. It explains more than another gateway's silence.
        try:
            while True:
                self._connect(deadline)
                # Every attempt has the same session and number, by which the group recognizes a duplicate.
                answer = self._attempt([group, kind, session, number, body], _RESPONSE_SECONDS * (1 + unaccounted), deadline)
                if answer is None:
                    unaccounted += 1
                    continue
                message, code = _text(answer.message), _text(answer.code)
                if answer.status == _OK:
                    self._logged.clear()
                    return answer
                if answer.status in (_EXPIRED, _STALE):
                    if unaccounted or kind != _COMMAND:
                        raise Refused("the session has expired")
                    return answer
                if answer.status == _LOST:
                    unaccounted += 1
                    self._leave(message or "the request was lost")
                    cause = self._problem
                elif answer.status == _BUSY and answer.body == _UNAVAILABLE:
                    self._leave(message)  # This node may be on the wrong side of a partition.
                    cause = self._problem
                elif answer.status == _BUSY:
                    self._problem = f"the cluster is busy: {message}"
                elif answer.status == _UNKNOWN_GROUP:  # Gateways learn of a new group at different times.
                    if code or time.monotonic() > unknown_since + 1:
                        raise NotFound(message if code else f"group {group} was not found on any node", code)
                    unknown_since = min(unknown_since, time.monotonic())
                    self._leave(f"group {group} is unknown")
                else:
                    raise (NotAuthorized if answer.status in (_FORBIDDEN, _NEEDS_LOG_IN) else Refused)(message, code)
                time.sleep(min(max(answer.retry_after / 1e6, 0.1), 1))
        except Error as error:
            if isinstance(error, Unavailable) and cause not in str(error):
                error.args = (f"{error}. The last response was from {cause}",)
            if kind == _COMMAND and unaccounted:
                raise OutcomeUnknown(f"the command may or may not have been executed: {error}") from error
            raise

    def _attempt(self, request: Fields, seconds: float, deadline: float) -> _Answer | None:
        """Sends one call under a new ID. Without a response, it leaves the gateway and returns None."""
        self._last_call += 1
        self._send(_CALL, [self._last_call, *request])
        until, problem = min(time.monotonic() + seconds, deadline), "no response"
        while received := self._receive(until):
            kind, fields = received
            for answer in [fields] if kind == _ANSWER else fields[0] if kind == _ANSWERS else []:
                if answer[0] == self._last_call:
                    return _Answer(*answer[1:8])
            if kind == _OPERATED and fields[0] == self._last_call:  # The disks are slow, so another gateway would not help.
                until, problem = min(time.monotonic() + 15, deadline), _text(fields[2])
            if kind == _REFUSED and fields[1:2] == [_NOT_UNDERSTOOD]:
                raise Refused(_text(fields[0]))
            if kind == _REFUSED:  # The gateway has forgotten this client.
                problem = _text(fields[0])
                break
        self._leave(problem)
        return None

    def _wait_for_events(self, group: int, watch: _Watch, asked_at: float, until: float) -> None:
        while not (watch.events or watch.has_gap) and self.gateway:
            received = self._receive(until)
            if received is None:
                if self._received_at < asked_at:  # Not even the Pong has arrived.
                    self._leave("no response")
                return
            kind, fields = received
            if kind == _REFUSED and fields[1:2] in ([_NOT_UNDERSTOOD], [_TOO_MUCH]):
                raise Refused(_text(fields[0]))
            if kind == _REFUSED or (kind == _WATCH_STALLED and fields[0] == group):
                self._leave(_text(fields[0 if kind == _REFUSED else 1]))
                time.sleep(0.2)

    # 2. Connections

    def _connect(self, deadline: float) -> None:
        """Returns once a gateway has welcomed the client. Each round tries all known gateways, and waits longer for each."""
        if time.monotonic() > self._received_at + _IDLE_SECONDS:
            self._disconnect()  # The gateway may have stopped, or forgotten this client.
        cluster, seconds = self._cluster, 1.0
        tried: dict[str, Error | None] = {}
        while time.monotonic() < deadline:
            if self.gateway:
                return
            untried = [address for address in cluster.addresses if address not in tried]
            if not untried:
                cluster.discover()
                untried = [address for address in cluster.addresses if address not in tried]
            if untried:
                cluster.prefer(untried[:1])
                tried[untried[0]] = self._greet(untried[0], min(seconds, deadline - time.monotonic()))
                continue
            refusals = [refusal for refusal in tried.values() if refusal]
            if refusals and (not self._was_welcomed or len(refusals) == len(tried)):
                raise refusals[0]
            if not tried:
                raise Unavailable(f"found no node of the saved cluster '{cluster.name}' (ID {cluster.id:x}). {_CHOOSE_AGAIN}")
            tried, seconds = {}, min(2 * seconds, 4)
            time.sleep(0.2)
        raise Unavailable(f"the cluster did not serve the request within {self.timeout:g} s ({self._problem}). "
                          "Check its logs, or run `gavel health` if it is an auction cluster")

    def _greet(self, address: str, seconds: float) -> Error | None:
        """Tries one gateway. Returns its refusal, unless a later attempt could succeed."""
        self._socket = self._dealer(address, self._cluster.key)
        self._send(_HELLO, [self._id, b"", False, self._redirects])
        kind, fields = self._receive(time.monotonic() + seconds) or (None, [])
        if self._socket is None:  # It has redirected the client.
            return None
        if kind == _WELCOME:
            return self._on_welcome(address, *fields)
        reason = _text(fields[0]) if kind == _REFUSED else "no response"
        refusal = Refused(f"{address} refused the connection: {reason}") if kind == _REFUSED and fields[1:2] != [_FULL] else None
        self._leave(reason, quietly=bool(refusal))
        ours = self._cluster.key
        # A node refuses a client without a key, but cannot respond to one with a wrong key.
        if self._was_welcomed or bool(ours) == bool(refusal):
            return refusal
        responded, theirs = self._ask_for_key(address)
        if theirs and not ours:
            self._cluster.key = _Key.of_join_code(theirs.fingerprint)
            if self._cluster.key:
                self._recall_login()
                self._cluster.prefer([address])
                return self._greet(address, seconds)
            advice = "type its join code" if theirs.has_join_code else "trust the key, or set GAVEL_KEY to a key file"
            return NotAuthorized(f"cluster '{self._cluster.name}' requires a key. Run `gavel cluster use` and {advice}")
        if ours and theirs and theirs.server != ours.server:
            return NotAuthorized(f"wrong cluster key: {address} has {theirs.fingerprint}, and you have {ours.fingerprint}. "
                                 "Ask the cluster's operator for the current key")
        if ours and responded and not theirs and seconds > 1:  # A node with an optional key shows none, and may just be slow.
            return NotAuthorized(f"{address} does not accept your key {ours.fingerprint}: it has no key, or another one. "
                                 "Check the address and your key file")
        return refusal

    def _on_welcome(self, address: str, _node: int, name: bytes, gateways: list[bytes], _level: int = 1, cluster_id: int = 0,
                    *_: object) -> Error | None:
        cluster = self._cluster
        if cluster.id and not cluster_id:
            self._leave("it has not joined the cluster")
            return None
        if cluster.id not in (0, cluster_id):
            self._leave("it belongs to another cluster, or the cluster was restored from a backup", quietly=True)
            return Refused(self._problem + (f". {_CHOOSE_AGAIN}" if cluster.is_saved else ""))
        cluster.id, self.gateway, self._was_welcomed, self._redirects = cluster_id, _text(name) or address, True, 0
        self._add_gateways(gateways)
        self._send_credential()
        self._note(f"connected to {self.gateway}")
        return None

    def _add_gateways(self, gateways: list[bytes]) -> None:
        """Known gateways keep their order, so that two faulty ones cannot pass the client back and forth. The connected one is first."""
        known = self._cluster.addresses
        others = [_address(_text(gateway)) for gateway in gateways]
        self._cluster.prefer([known[0], *(other for other in others if other not in known)])

    def _ask_for_key(self, address: str) -> tuple[bool, _Key | None]:
        """Returns whether the node responded, and the public key that it requires. Anyone could send that, so it is not trusted."""
        with self._dealer(address, None) as dealer:
            dealer.send(self._frame(_PROBE, []))
            with contextlib.suppress(ValueError, TypeError, LookupError, AttributeError):
                *_, kind, fields = msgpack.unpackb(dealer.recv() if dealer.poll(1000) else b"")
                return True, _Key.parse(fields[0].decode()) if kind == _KEY_SHOWN else None
        return False, None

    def _dealer(self, address: str, key: _Key | None) -> Any:
        """Each connection has a new socket, so that no stale message is delivered later."""
        host, _, port = address.rpartition(":")
        dealer = self._context.socket(zmq.DEALER)
        dealer.linger, dealer.ipv6 = 0, host.startswith("[")
        if key:
            secret = key.secret or self._own_secret
            dealer.curve_serverkey, dealer.curve_secretkey, dealer.curve_publickey = key.server, secret, zmq.curve_public(secret)
        dealer.connect(f"tcp://{host}:{int(port) + (key.port_offset if key else 0)}")
        return dealer

    def _frame(self, kind: int, fields: Fields) -> bytes:
        return _pack([1, self._cluster.name, 0, self._id, self._level, kind, fields])

    def _send(self, kind: int, fields: Fields) -> None:
        with contextlib.suppress(zmq.Again):  # A broken connection shows as silence.
            self._socket.send(self._frame(kind, fields), zmq.NOBLOCK)

    def _send_credential(self) -> None:
        self._send(_CREDENTIAL, [self._secret, *self._login])

    def _receive(self, until: float) -> tuple[int, Fields] | None:
        """Returns the next message, or None after the time or a redirect. It queues events for their watches."""
        if self._socket is None or (left := until - time.monotonic()) <= 0 or not self._socket.poll(left * 1000 + 1):
            return None
        *_, kind, fields = msgpack.unpackb(self._socket.recv())
        self._received_at = time.monotonic()
        if kind == _REDIRECT:
            self._leave(_text(fields[2]))
            self._redirects += 1
            self._cluster.prefer([_address(_text(gateway)) for gateway in fields[0]])
            time.sleep(min(max(fields[1] / 1e6, 0.05), 1))
            return None
        if kind == _WELCOME and self.gateway:  # A node has joined or moved.
            self._add_gateways(fields[2])
        if kind == _PUSHED and (watch := self._watches.get((fields[0], fields[4]))) and fields[1:3] > watch.place and not watch.has_gap:
            watch.place = fields[1:3]
            watch.events.append(Reply(fields[1], fields[3]))
        if kind == _PUSHED_GAP and (watch := self._watches.get((fields[0], fields[2]))):
            watch.has_gap = True
        return kind, fields

    def _leave(self, problem: str, quietly: bool = False) -> None:
        """Disconnects, and moves the gateway to the end of the list."""
        if self._socket is None:
            return
        addresses = self._cluster.addresses
        self._problem = f"{self.gateway or addresses[0]}: {problem}"
        if not quietly:
            self._note(f"{self._problem} (retrying)")
        addresses.append(addresses.pop(0))
        self._disconnect()

    def _disconnect(self) -> None:
        if self.gateway:
            self._send(_BYE, [])
        if self._socket is not None:
            self._socket.close(linger=50 if self.gateway else 0)
        self._socket, self.gateway = None, ""

    def _note(self, text: str) -> None:
        """Logs each text once until the cluster works again."""
        if text not in self._logged:
            self._logged.add(text)
            _log.info("%s", text)
