"""What a client connects to, and as whom."""

import dataclasses
import pathlib
import sys

from .discovery import Cluster
from .errors import InvalidSetting
from .keys import saved_login

_LONGEST_LABEL, _LONGEST_ACCOUNT, _LONGEST_TOKEN = 32, 256, 8192


def checked_login(account: str, token: bytes | str) -> tuple[str, bytes]:
    token = token.encode() if isinstance(token, str) else bytes(token)
    if len(account.encode()) > _LONGEST_ACCOUNT or len(token) > _LONGEST_TOKEN:
        raise InvalidSetting(f"the account or the token is too long. The limits are {_LONGEST_ACCOUNT} and {_LONGEST_TOKEN} bytes")
    return account, token


@dataclasses.dataclass(repr=False)
class Settings:
    cluster: Cluster
    level: int  # Of raw replies
    label: str
    preferred_account: str | None
    own_login: tuple[str, bytes] | None  # An account and a token from the program, which override a saved login
    saved_login: tuple[str, bytes] = ("", b"")
    is_located: bool = False

    def __post_init__(self) -> None:
        if not self.label.isprintable() or len(self.label.encode()) > _LONGEST_LABEL:
            raise InvalidSetting(f"{self.label!r} is not a valid label. Use at most {_LONGEST_LABEL} bytes, without control characters")

    @property
    def login(self) -> tuple[str, bytes]:
        return self.own_login or self.saved_login

    def locate(self) -> None:
        """Finds the cluster, its key and the saved login. The first call can block for seconds."""
        if not self.is_located:
            self.cluster.locate()
            self.recall_login()
            self.is_located = True

    def recall_login(self) -> None:
        key = self.cluster.key
        self.saved_login = saved_login(self.cluster.credentials_name, key.fingerprint if key else "", self.preferred_account)

    def label_of(self, client: int) -> bytes:
        """The default is the program's name and the start of the client ID, such as bot-3f2a."""
        path = pathlib.PurePath(next(iter(sys.argv), ""))
        name = path.parent.name if path.name == "__main__.py" else path.name.removesuffix(".py")
        name = "".join(filter(str.isprintable, name)).encode()[:_LONGEST_LABEL - 5].decode(errors="ignore")
        return (self.label or f"{name if name and not name.startswith('-') else 'python'}-{client >> 48:04x}").encode()
