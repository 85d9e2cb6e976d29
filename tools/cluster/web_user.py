"""An HTTP client for the web server's API."""

import contextlib
import http.client
import json
import time
import urllib.parse
from collections.abc import Callable
from typing import Any, NamedTuple

from processes import Failure

PASSWORD = "correct horse battery"


class Response(NamedTuple):
    status: int
    headers: http.client.HTTPMessage
    body: bytes


def fetch(url: str, timeout: float, body: bytes | None = None, headers: dict[str, str] | None = None) -> Response:
    """Sends a GET, or a POST if there is a body. It uses no proxy, and follows no redirect."""
    host = urllib.parse.urlsplit(url).netloc
    with contextlib.closing(http.client.HTTPConnection(host, timeout=timeout)) as connection:
        connection.request("GET" if body is None else "POST", url.partition(host)[2], body, headers or {})
        response = connection.getresponse()
        return Response(response.status, response.headers, response.read())


def body_of(response: Response, what: str) -> bytes:
    if response.status != http.client.OK:
        raise Failure(f"{what} returned {response.status}: {response.body[:300].decode(errors='replace')}")
    return response.body


class WebUser:
    """A user of the HTTP API. `site` is the web server's URL, and `seconds_left` returns the timeout of the next request."""

    def __init__(self, site: str, seconds_left: Callable[[], float]) -> None:
        self.site, self.seconds_left = site.rstrip("/"), seconds_left
        self.headers = {"Content-Type": "application/json", "Gavel-Token": "1"}

    def log_in(self, route: str, name: str, password: str = PASSWORD, **fields: Any) -> None:
        self.headers["Authorization"] = "Bearer " + self.post(route, name=name, password=password, **fields)["token"]

    def sign_up(self, name: str, **fields: Any) -> None:
        self.log_in("account/sign-up", name, remember=True, **fields)

    def sign_in(self, name: str) -> None:
        self.log_in("account/sign-in", name, remember=True)

    def get(self, path: str) -> Any:
        return json.loads(self.request(path))

    def post(self, path: str, /, **fields: Any) -> Any:
        return json.loads(self.request(path, json.dumps(fields).encode()))

    def send(self, path: str, body: bytes | None = None, headers: dict[str, str] | None = None) -> Response:
        return fetch(f"{self.site}/api/{path}", self.seconds_left(), body, self.headers | (headers or {}))

    def request(self, path: str, body: bytes | None = None, headers: dict[str, str] | None = None) -> bytes:
        """Repeats a request that the rate limit refuses, and raises Failure for any other error."""
        while (response := self.send(path, body, headers)).status == http.client.TOO_MANY_REQUESTS:
            time.sleep(float(response.headers.get("Retry-After", 1)))
        return body_of(response, f"/api/{path}")
