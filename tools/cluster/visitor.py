"""A logged-in user of the HTTP API who repeats requests during an outage. Each command is applied once."""

import http.client
import json
import socket
from typing import Any

from processes import wait_until
from web_user import PASSWORD, Response, WebUser, body_of

PATIENCE = 90  # seconds
LATER = (429, 503, 504)


class Visitor(WebUser):
    def __init__(self, site: str, name: str) -> None:
        """Creates the account if it does not exist."""
        super().__init__(site, lambda: PATIENCE)
        self.name = name
        self.sessions: dict[str, tuple[str, int]] = {}
        self.post("account/create", name=name, password=PASSWORD)
        self.log_in("account/login", name)

    def command(self, scope: str, path: str, **fields: Any) -> Any:
        """Returns the service's reply, which may be a refusal. `scope` is "shop", or like "sales/winter"."""
        session, number = self.sessions.get(scope) or (self.post(f"{scope}/sessions")["session"], 0)
        self.sessions[scope] = session, number + 1
        return json.loads(self.request(f"{scope}/{path}", json.dumps(fields).encode(), {"Gavel-Request": f"{session}/{number + 1}"}))

    def watch(self, path: str) -> socket.socket:
        """Opens a WebSocket, and reads nothing from it."""
        connection = http.client.HTTPConnection(self.site.removeprefix("http://"), timeout=PATIENCE)
        connection.request("GET", f"/api/{path}", headers={"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
                                                           "Sec-WebSocket-Key": "A" * 22 + "=="})
        return connection.sock

    def request(self, path: str, body: bytes | None = None, headers: dict[str, str] | None = None) -> bytes:
        """Also returns a service's refusal."""
        def final_response() -> Response | None:
            response = self.send(path, body, headers)
            return None if response.status in LATER else response
        response = wait_until(f"/api/{path} responds", final_response, PATIENCE, 0.2)
        return response.body if response.status == http.client.CONFLICT else body_of(response, f"/api/{path} for {self.name}")
