"""Runs smtp_server.py for a test, with STARTTLS and a login, and reads what it received."""

import json
import pathlib
import subprocess
from typing import Any

from live_files import write_atomically
from patient_cluster import PATIENCE
from ports import own_ports
from processes import Process, wait_until

Mail = dict[str, Any]
USER, PASSWORD = "bids", "smtp secret"


class Inbox:
    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory / "inbox"
        self.log = directory / "smtp.log"
        self.certificate = directory / "smtp.pem"
        self.password_file = directory / "smtp-password"
        self.password_file.write_text(PASSWORD + "\n")
        self.port = own_ports()
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2",
                        "-subj", "/CN=smtp", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", self.certificate,
                        "-out", self.certificate], check=True, capture_output=True)
        self.start()

    def start(self, secure: bool = True) -> None:
        """Returns when the server listens. A restart keeps the port."""
        self.log.unlink(missing_ok=True)
        security = ["--certificate", str(self.certificate), "--login", f"{USER}:{PASSWORD}"] if secure else []
        self.process = Process.start(["/usr/bin/python3", "-B", str(pathlib.Path(__file__).with_name("smtp_server.py")),
                                      str(self.directory), "--port", str(self.port), *security], self.log, tied=True)
        wait_until("the SMTP server listens", lambda: self.log.read_text().startswith(f"{self.port}\n"), PATIENCE)

    def stop(self) -> None:
        self.process.kill()

    def options(self) -> list[str]:
        """The options with which gavel-mail sends here."""
        return ["--smtp", f"smtp://127.0.0.1:{self.port}", "--from", "bids@example.org", "--smtp-ca", str(self.certificate),
                "--smtp-user", USER, "--smtp-password-file", str(self.password_file)]

    def respond(self, responses: dict[str, str]) -> None:
        """Replaces the refusals, by address."""
        write_atomically(self.directory / "responses.json", json.dumps(responses))

    def messages(self, to: str | None = None, subject: str = "") -> list[Mail]:
        """The messages to that address whose subject contains the text, oldest first."""
        files = sorted(self.directory.glob("[0-9]*.json"), key=lambda file: int(file.stem))
        found = [json.loads(file.read_text()) for file in files]
        return [mail for mail in found if to in (None, mail["to"]) and subject in mail["subject"]]

    def wait_for(self, to: str, subject: str = "", count: int = 1, timeout: float = PATIENCE) -> Mail:
        """Waits for that many matching messages, and returns the last of them."""
        found: list[Mail] = wait_until(f"{to} has {count} message(s) with the subject '{subject}'",
                                       lambda: self.messages(to, subject)[count - 1:], timeout, interval=0.1)
        return found[0]
