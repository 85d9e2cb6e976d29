"""A user of the HTTP API."""

import base64
import http.client
import json
import pathlib
import time
from collections.abc import Callable
from typing import Any

from processes import Failure

PASSWORD = "nine quiet lighthouses"


def encoded(file: pathlib.Path) -> str:
    return base64.b64encode(file.read_bytes()).decode()


class WebUser:
    def __init__(self, address: str, seconds_left: Callable[[], float]) -> None:
        self.address, self.seconds_left = address, seconds_left
        self.headers = {"Gavel-Token": "1"}

    def sign_up(self, name: str, **fields: str) -> None:
        self.sign_in(name, "account/sign-up", **fields)

    def sign_in(self, name: str, route: str = "account/sign-in", **fields: str) -> None:
        token = self.post(route, name=name, password=PASSWORD, remember=True, **fields)["token"]
        self.headers["Authorization"] = f"Bearer {token}"

    def is_logged_in(self) -> bool:
        try:
            return bool(self.get("account")["account"])
        except (Failure, OSError):
            return False

    def get(self, path: str) -> Any:
        return json.loads(self.request(path))

    def post(self, path: str, /, **fields: Any) -> Any:
        return json.loads(self.request(path, json.dumps(fields).encode()))

    def request(self, path: str, body: bytes | None = None, content_type: str = "application/json") -> bytes:
        """Repeats a request that the rate limit refuses."""
        while True:
            connection = http.client.HTTPConnection(self.address, timeout=self.seconds_left())
            try:
                connection.request("GET" if body is None else "POST", f"/api/{path}", body, self.headers | {"Content-Type": content_type})
                response = connection.getresponse()
                content = response.read()
            finally:
                connection.close()
            if response.status == http.client.OK:
                return content
            if response.status != http.client.TOO_MANY_REQUESTS:
                raise Failure(f"/api/{path} returned {response.status}: {content[:300].decode(errors='replace')}")
            time.sleep(float(response.headers.get("Retry-After", 1)))
