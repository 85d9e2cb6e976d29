"""Base classes for tests that run `gavel` as its users do. Each user has a state directory, which keeps their login."""

import json
import pathlib
import shlex
import subprocess
import sys
from typing import Any

from client import Client
from harness import ROOT, ClusterTest
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import plain_environment, run_program
from tmux import Tmux
from web_user import PASSWORD

sys.path.insert(0, str(ROOT / "tests" / "terminal"))
from terminal import Terminal  # noqa: E402

USAGE, REJECTED, NOT_FOUND, UNAVAILABLE, UNKNOWN, NOT_AUTHORISED = 2, 3, 4, 5, 6, 7
USER = "office"


class CliTest(ClusterTest):
    STDIN = PASSWORD + "\n"  # A command's input, unless the test passes its own.
    VARIABLES: dict[str, str] = {}

    def client_of(self, who: str) -> Client:
        return self.client

    def state_of(self, who: str = USER) -> dict[str, str]:
        return {"XDG_STATE_HOME": str(self.path("users") / who)}

    def environment(self, who: str = USER) -> dict[str, str]:
        return plain_environment() | self.state_of(who)

    def command(self, line: str, who: str = USER) -> list[str]:
        return self.client_of(who).command(*([] if "--timeout" in line else ["--timeout", PATIENCE]), *shlex.split(line))

    def run_as(self, who: str, line: str, code: int | None = 0, stdin: str | None = None, program: pathlib.Path | str = "",
               **variables: str) -> subprocess.CompletedProcess[str]:
        """Checks the exit code, unless `code` is None. `program` replaces the client, for example with that of a release."""
        command = self.command(line, who)
        done = run_program([program or command[0], *command[1:]], COMMAND_LIMIT, self.STDIN if stdin is None else stdin, self.directory,
                           self.state_of(who) | self.VARIABLES | variables)
        if code is not None:
            self.say(f"{who}$ gavel {line}\n{'' if line.startswith('-o') else done.stdout[:1500]}{done.stderr}")
            self.assertEqual(done.returncode, code, f"gavel {line}: {done.stdout[:1500]}{done.stderr}")
        return done

    def json_as(self, who: str, line: str, code: int = 0, **options: Any) -> Any:
        """Returns the command's JSON, or its message if it must fail."""
        done = self.run_as(who, "-o json " + line, code, **options)
        return done.stderr if code else json.loads(done.stdout)

    def sign_up(self, name: str, who: str = "") -> None:
        """Creates an account, and logs in as the user `who`, or else as the user `name`."""
        for line in (f"account create {name}", f"login {name}"):
            self.run_as(who or name, line, stdin=PASSWORD + "\n")


class UsersTest(CliTest):
    """Each command names its user."""

    def typed(self, who: str, line: str, code: int = 0, **options: Any) -> str:
        done = self.run_as(who, line, code, **options)
        return done.stdout + done.stderr

    def data(self, who: str, line: str) -> Any:
        return self.json_as(who, line)

    def require_accounts(self, settings: str = "") -> None:
        """Adds the admin "office", and logs in."""
        self.typed("ops", "account add office --role house")
        self.typed("office", "login office")
        self.typed("office", f"cluster settings --accounts required {settings}")


class OneUserTest(CliTest):
    """Commands run as USER, unless they name another user."""

    def typed(self, line: str, code: int = 0, who: str = USER, **options: Any) -> str:
        done = self.run_as(who, line, code, **options)
        return done.stdout + done.stderr

    def data(self, line: str) -> Any:
        return self.json_as(USER, line)

    def log_in(self, name: str) -> None:
        self.sign_up(name, USER)

    def terminal(self, line: str) -> Terminal:
        return Terminal(self.command(line), NO_COLOR="1", **self.state_of())

    def screen(self, line: str, **variables: str) -> Tmux:
        command = ["env", *(f"{name}={value}" for name, value in variables.items()), *self.command(line)]
        return self.enterContext(Tmux(command, self.state_of()))


class OperatorTest(ClusterTest):
    """Commands run without a login, and reports such as `status` keep their default timeout."""

    def gavel(self, *arguments: object, code: int = 0) -> str:
        got, output, message = self.client.run(*arguments)
        self.say(f"gavel {' '.join(map(str, arguments))}: exit code {got}\n{(message or output)[:1500]}")
        self.assertEqual(got, code, message)
        return output + message
