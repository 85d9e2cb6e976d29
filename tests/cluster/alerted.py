"""A house under `gavel serve` whose admin receives alerts through an SMTP server."""

import contextlib
import http.server
import json
import pathlib
import re
import subprocess
import threading
import time
from collections.abc import Callable, Iterator

from served import Served, ServeTest, until
from smtp_inbox import PASSWORD, USER, Inbox

ADMIN = "owner@example.org"


@contextlib.contextmanager
def http_server(port: int, respond: Callable[[str], tuple[int, str]]) -> Iterator[int]:
    """Yields its port. `respond` returns the status and the Location for a path."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            status, location = respond(self.path)
            self.send_response_only(status)
            self.send_header("Location", location)
            self.end_headers()

        def log_message(self, *_: object) -> None:
            pass
    with http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


class AlertTest(ServeTest):
    def setUp(self) -> None:
        super().setUp()
        self.inbox = Inbox(self.directory)
        self.addCleanup(self.inbox.stop)

    def with_smtp(self, name: str) -> Served:
        house = Served(self, name)
        house.folder.mkdir()
        (house.folder / "house.toml").write_text(f"""[mail]
smtp = "smtp://127.0.0.1:{self.inbox.port}"
from = "bids@example.org"
user = "{USER}"
password = "{PASSWORD}"
options = ["--smtp-ca", "{self.inbox.certificate}"]
""")
        return house

    def certificate(self, first_day: int, last_day: int) -> pathlib.Path:
        """Replaces the site's certificate. The days count from today."""
        (self.directory / "index").write_text("")
        (self.directory / "ca.conf").write_text("[own]\ndatabase=index\nserial=serial\npolicy=names\n[names]\ncommonName=supplied\n")
        start, end = (time.strftime("%y%m%d%H%M%SZ", time.gmtime(time.time() + 86400 * day)) for day in (first_day, last_day))
        for line in ("req -newkey ed25519 -nodes -subj /CN=localhost -keyout key -out request",
                     "ca -batch -config ca.conf -name own -selfsign -keyfile key -in request -out signed -outdir . -rand_serial"
                     f" -md default -notext -startdate {start} -enddate {end}"):
            subprocess.run(["openssl", *line.split()], cwd=self.directory, check=True, capture_output=True)
        (self.directory / "both").write_text("".join((self.directory / name).read_text() for name in ("signed", "key")))
        return (self.directory / "both").replace(self.directory / "site.pem")

    def verify_admin(self, house: Served) -> None:
        house.ask(f"account details --name Owner --email {ADMIN}", "office")
        house.ask("account verify " + re.findall(r"http\S+token=\S+", self.inbox.wait_for(ADMIN)["text"])[0], "office")

    def alerts(self, code: str, subject: str = "") -> list[str]:
        """The texts of the alerts that name this finding."""
        return [mail["text"] for mail in self.inbox.messages(ADMIN, subject) if f"[{code}]" in mail["text"]]

    def wait_for_alert(self, code: str, subject: str = "") -> str:
        return str(until(f"an alert names {code}", lambda: self.alerts(code, subject))[0])


def wait_for_finding(house: Served, code: str, options: str = "") -> dict[str, str]:
    def matches() -> list[dict[str, str]]:
        findings = json.loads(house.run(f"health {options} -o json").stdout or "{}").get("findings", [])
        return [finding for finding in findings if finding["code"] == code]
    return dict(until(f"health lists {code}", matches)[0])
