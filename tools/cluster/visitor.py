"""Somebody at gavel-web, by tools/docs/reference/http-api.md: logged in, and with commands that count once however often they are sent."""

from __future__ import annotations

import http.client
import json
import socket
from typing import Any

from processes import Failure, wait_until

PATIENCE = 90  # seconds
LATER = (429, 503, 504)
SERVICE_SAID_NO = 409


class Visitor:
    def __init__(self, address: str, name: str) -> None:
        """`address`: "host:port" of the web server. Opens an account."""
        self.address, self.name = address, name
        self.headers = {"Content-Type": "application/json", "Gavel-Token": "1"}
        self.sessions: dict[str, tuple[str, int]] = {}
        account = {"name": name, "password": "correct horse"}
        self._call("account/create", account)
        self.headers["Authorization"] = "Bearer " + self._call("account/login", account)["token"]

    def get(self, path: str) -> Any:
        return self._call(path)

    def command(self, scope: str, path: str, **fields: Any) -> Any:
        """What the service said, a refusal too. `scope`: "shop", or "sales/winter"."""
        session, number = self.sessions.get(scope) or (self._call(f"{scope}/sessions", {})["session"], 0)
        self.sessions[scope] = session, number + 1
        return self._call(f"{scope}/{path}", fields, {"Gavel-Request": f"{session}/{number + 1}"})

    def watch(self, path: str) -> socket.socket:
        """A WebSocket that nobody reads, as that of a page in a pocket."""
        connection = http.client.HTTPConnection(self.address, timeout=PATIENCE)
        connection.request("GET", f"/api/{path}", headers={"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
                                                           "Sec-WebSocket-Key": "A" * 22 + "=="})
        return connection.sock

    def _call(self, path: str, body: Any = None, headers: dict[str, str] | None = None) -> Any:
        def answered() -> list[Any]:
            connection = http.client.HTTPConnection(self.address, timeout=PATIENCE)
            try:
                connection.request("GET" if body is None else "POST", f"/api/{path}", None if body is None else json.dumps(body),
                                   self.headers | (headers or {}))
                response = connection.getresponse()
                status, said = response.status, json.load(response)
            finally:
                connection.close()
            if status not in (200, SERVICE_SAID_NO, *LATER):
                raise Failure(f"{self.name} at /api/{path}: {status} {said}")
            return [] if status in LATER else [said]
        return wait_until(f"/api/{path} is answered", answered, PATIENCE, 0.2)[0]
