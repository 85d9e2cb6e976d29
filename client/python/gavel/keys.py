"""Key files, and the keys and logins that the `gavel` command has saved."""

import contextlib
import dataclasses
import hashlib
import os
import pathlib
import re

import msgpack  # type: ignore[import]
import zmq  # type: ignore[import]
from zmq.utils import z85  # type: ignore[import]

from .errors import InvalidSetting


def state_folder() -> pathlib.Path:
    return pathlib.Path(os.environ.get("XDG_STATE_HOME") or os.path.expanduser("~/.local/state"), "gavel")


@dataclasses.dataclass(frozen=True)
class Key:
    fingerprint: str
    server: bytes  # The nodes' public key, in Z85
    secret: bytes = dataclasses.field(repr=False)  # In Z85. Empty in a public key.
    port_offset: int
    has_join_code: bool

    @staticmethod
    def parse(text: str) -> "Key":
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
        return Key(values["fingerprint"], server, z85.encode(secret), 3 * int(values["door"]), values.get("origin") == "join-code")

    @staticmethod
    def read(file: str | os.PathLike[str]) -> "Key":
        try:
            return Key.parse(pathlib.Path(file).read_text(encoding="utf-8"))
        except OSError as error:
            raise InvalidSetting(f"cannot read the key {file}: {error.strerror}") from error
        except (KeyError, ValueError) as error:
            raise InvalidSetting(f"{file} is not a complete Gavel key file. Copy it again") from error

    @staticmethod
    def saved(name: str) -> "Key | None":
        file = state_folder() / name
        return Key.read(file) if "/" not in name and os.path.exists(file) else None

    @staticmethod
    def of_join_code(fingerprint: str) -> "Key | None":
        """The operator key that `make node` or `gavel cluster use` saved."""
        return Key.saved(f"join-{fingerprint}.key")


def own_secret() -> bytes:
    """With a public key, a saved login is valid only together with the user's key pair."""
    with contextlib.suppress(OSError):
        if len(secret := (state_folder() / "key-pair").read_bytes()) == 32:
            return bytes(z85.encode(secret))
    return bytes(zmq.curve_keypair()[1])


def saved_login(cluster: str, fingerprint: str, account: str | None) -> tuple[str, bytes]:
    """Returns the name and the token of that account's login, or else of the latest one."""
    logins = []
    for file in state_folder().glob("session-*"):
        with contextlib.suppress(OSError, ValueError, TypeError, AttributeError):
            of_cluster, (name, (token,)), since, of_key, *_ = msgpack.unpackb(file.read_bytes())
            if not file.suffix and (of_cluster.decode(), of_key.decode()) == (cluster, fingerprint):
                logins.append((name.decode().lower() == (account or "").lower(), since, name.decode(), token))
    return max(logins)[2:] if logins else ("", b"")
