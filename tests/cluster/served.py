"""Runs `gavel serve` for a test, and uses it as an operator and as a visitor."""

import json
import pathlib
import shlex
import shutil
import signal
import subprocess
import tempfile
import unittest
from typing import Any, Callable, Sequence

from corruption_reports import fail_on_corruption
from patient_cluster import PATIENCE
from ports import own_ports
from local_cluster import programs_directory
from processes import run_program, wait_until
from served_machine import ServedMachine
from web_user import PASSWORD

DOMAIN = "bid.example"
PHOTO = pathlib.Path(__file__).resolve().parents[2] / "tools/docs/sample/clock.jpg"
ADVICE = {"no_off_site_copy", "no_monitor"}  # These findings fail no check.


def until(what: str, condition: Callable[[], Any]) -> Any:
    return wait_until(what, condition, PATIENCE, interval=0.1)


class Served(ServedMachine):
    def __init__(self, test: "ServeTest", name: str, prefix: Sequence[str] = ()) -> None:
        super().__init__(test.directory / name, test.first_port + 16 * len(test.houses), prefix)
        self.test = test
        self.https_port = self.port + 15
        self.authority = self.folder / "caddy/storage/pki/authorities/local/root.crt"
        test.houses.append(self)

    def arguments(self, options: str) -> str:
        """Caddy always stays on loopback and uses its own authority."""
        return (f"{super().arguments(options)} --set site.authority=internal --set machine.bind=127.0.0.1"
                f" --set site.http-port={self.port + 14} --set site.https-port={self.https_port}")

    def start(self, options: str = "") -> "Served":
        self.launch(options)
        return self.wait_until_ready()

    def launch(self, options: str = "", env: dict[str, str] | None = None) -> None:
        self.test.corruption.check()
        super().launch(options, env)

    def wait_until_ready(self) -> "Served":
        self.wait_for_announcement(PATIENCE)
        until("the site responds", lambda: self.http("/api/health")[0] == 200)
        return self

    def stop(self) -> None:
        self.process.send(signal.SIGTERM)
        self.test.assertTrue(self.process.wait_gone(PATIENCE))
        self.test.assertEqual(self.process.exit_code(), 0)

    def program(self) -> pathlib.Path:
        return self.test.programs / "gavel"

    def run(self, line: str, user: str = "") -> "subprocess.CompletedProcess[str]":
        """Runs the client as that user, or as the operator."""
        env = self.folder / "env"
        environment = {"XDG_STATE_HOME": str(self.test.directory / "state" / (user or "operator"))}
        environment.update(word.partition("=")[::2] for word in (shlex.split(env.read_text())[1:] if env.exists() else []))
        if user:
            environment["GAVEL_KEY"] = str(self.folder / "keys/cluster.pub")
        return run_program(self.command("--timeout 30s " + line), PATIENCE, PASSWORD + "\n", self.test.directory, environment)

    def ask(self, line: str, user: str = "") -> Any:
        run = self.run(line + " -o json", user)
        self.test.assertEqual(run.returncode, 0, f"{line}: {run.stdout}{run.stderr}")
        return json.loads(run.stdout or "null")

    def refuses(self, line: str, code: int, words: str, user: str = "") -> None:
        run = self.run(line, user)
        self.test.assertIn(words, run.stderr)
        self.test.assertEqual(run.returncode, code, run.stderr)

    def gaps(self) -> set[str]:
        return {one["code"] for one in json.loads(self.run("health --production -o json").stdout)["findings"]}

    def curl(self, *arguments: str) -> str:
        trust = ["--cacert", str(self.authority)] if self.authority.exists() else []
        return subprocess.run([*self.prefix, "curl", "-s", "-m", "60", "--noproxy", "*", "--connect-to", "::127.0.0.1:", *trust,
                               *arguments], text=True, errors="replace", capture_output=True, check=False).stdout

    def http(self, path: str, body: Any = None, token: str = "") -> tuple[int, str]:
        posted = [] if body is None else ["--json", json.dumps(body), "-H", "Gavel-Token: 1", "-H", f"Origin: {self.ready['url']}"]
        login = ["-H", f"Authorization: Bearer {token}"] if token else []
        text = self.curl("-w", "%{http_code}", *posted, *login, self.ready["url"] + path)
        return int(text[-3:]), text[:-3]

    def api(self, path: str, body: Any = None, token: str = "") -> Any:
        status, text = self.http(f"/api/{path}", body, token)
        self.test.assertEqual(status, 200, f"{path}: {text}")
        return json.loads(text)

    def open_sale(self) -> str:
        """Creates the admin with the printed link, and opens a lot that has a photograph. Returns the admin's token."""
        admin = self.api("account/sign-up", {"name": "office", "password": PASSWORD, "setup_token": self.ready["setup_url"][-32:]})
        for line in ("login office", "sale add may May", "lot add may/1 --title Clock --start 100", f"lot photos may/1 {PHOTO}",
                     "sale start may --duration 1h"):
            self.ask(line, "office")
        return str(admin["token"])

    def new_bidder(self, name: str, amount: int) -> str:
        """Signs up, enters an e-mail address and bids. Returns the login token."""
        token = str(self.api("account/sign-up", {"name": name, "password": PASSWORD, "remember": True})["token"])
        self.api("person", {"details": {"name": name.title(), "email": f"{name}@example.org"}}, token)
        self.api("sales/may/register", {"revision": self.api("sales/may")["sale"]["revision"]}, token)
        self.bid(token, amount)
        return token

    def bid(self, token: str, amount: int) -> None:
        reply = self.api("sales/may/lots/1/bids", {"amount": {"minor": 100 * amount, "currency": "EUR"}}, token)
        self.test.assertEqual(reply["verdict"], "accepted")

    def bill(self, winner: str) -> str:
        self.ask("sale end may --reason test", "office")
        self.ask(f"login {winner}", winner)
        return str(self.ask("sale bill may", "office")[0]["invoice"])

    def still_open(self) -> str:
        return str(self.ask("sale invoices may", "office")[0]["open"])

    def has_mail_for(self, name: str) -> bool:
        return any(f"{name}@example.org" in file.read_text() for file in (self.folder / "mail").glob("*.eml"))


class ServeTest(unittest.TestCase):
    LANE = "idle"

    def setUp(self) -> None:
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="gavel-serve-"))
        self.addCleanup(shutil.rmtree, self.directory)
        self.corruption = fail_on_corruption(self, self.directory)
        self.programs = programs_directory()
        self.first_port = own_ports(80)
        self.houses: list[Served] = []

    def tearDown(self) -> None:
        for house in self.houses:
            if house.process:
                house.process.end(PATIENCE)
                print(f"\n--- {house.name}\n{house.log.read_text()[-6000:]}")
