"""A temporary house of `gavel serve` with a logged-in admin, and its CLI."""

import contextlib
import json
import math
import os
import pathlib
import shlex
import signal
import subprocess
import time
from typing import Any

from awkward_bucket import REGION, AwkwardBucket
from delay_proxy import DelayProxy
from local_cluster import programs_directory
from ports import own_ports
from processes import Failure, Process, plain_environment, wait_until
from served_machine import SITE_OFFSET, ServedMachine
from web_user import PASSWORD, WebUser

PATIENCE = 60  # seconds
ADMIN, OPERATOR = "office", "operator"
NODE_PORTS = 9
ROUND_TRIP = 0.02  # seconds
S3_KEYS = {"AWS_ACCESS_KEY_ID": "bench", "AWS_SECRET_ACCESS_KEY": "bench"}


class Machine(ServedMachine):
    """It has the default settings, except for its ports, its metrics, its number of auctions, mail and card payments."""

    def __init__(self, folder: pathlib.Path, node_options: str, *options: str) -> None:
        super().__init__(folder, own_ports(SITE_OFFSET + 2))
        self.site, metrics = f"http://127.0.0.1:{self.port + SITE_OFFSET}", f"127.0.0.1:{self.port + SITE_OFFSET + 1}"
        self.metrics_url = f"http://{metrics}/metrics"
        self.launch(f"--set 'machine.options=--metrics {metrics} --slots 1000 {node_options}' --set 'mail.options=--cluster unused' "
                    f"--set payment.provider=simulator {shlex.join(options)}", S3_KEYS)


class House:
    def __init__(self, folder: pathlib.Path, cleanup: contextlib.ExitStack, node_options: str) -> None:
        self.folder, self.cleanup, self.node_options = folder, cleanup, node_options
        self.machines: list[Machine] = []
        self.host = "127.0.0.1"  # Where the CLI connects
        self.client_megabytes = 0.0  # The largest peak of any command since this was last set to 0
        self.deadline = 0.0

    def allow(self, seconds: float) -> None:
        """Sets the time after which commands fail."""
        self.deadline = time.monotonic() + seconds

    def seconds_left(self) -> float:
        if time.monotonic() >= self.deadline:
            raise Failure("the time limit has passed (--limit)")
        return self.deadline - time.monotonic()

    def start(self, machines: int) -> None:
        """Several machines need a shared file store, so they get a bucket."""
        shared = ["--address", "127.0.0.1"] if machines > 1 else []
        setup_token = self.add_machine(*shared)["setup_url"].rpartition("/")[2]
        self.admin = self.visitor()
        self.admin.sign_up(ADMIN, setup_token=setup_token)
        if machines > 1:
            self.gavel(f"files move {self.bucket().url} --region {REGION}", OPERATOR)
            self.gavel(f"cluster invite {self.machines[0].folder} --to house.invite", OPERATOR)
            for _ in range(1, machines):
                self.add_machine("--join", str(self.folder / "house.invite"))
            self.gavel(f"health --wait {PATIENCE}s --expect {machines}", OPERATOR)
        for machine in self.machines:
            self.run(f"serve {machine.folder} --back-up", OPERATOR)  # Otherwise the first backup would run during a row.
        self.log_in(ADMIN)

    def add_machine(self, *options: str) -> Any:
        machine = Machine(self.folder / f"n{len(self.machines) + 1}", self.node_options, *options)
        self.machines.append(machine)
        self.cleanup.callback(machine.process.end, PATIENCE)
        machine.wait_for_announcement(self.seconds_left())
        return machine.ready

    def bucket(self) -> AwkwardBucket:
        """Starts a stand-in for S3 in this script's memory."""
        bucket = self.cleanup.enter_context(AwkwardBucket())
        self.cleanup.callback(bucket.shutdown)
        bucket.refusals.append(-math.inf)  # Its second of refusals is over.
        return bucket

    def visitor(self) -> WebUser:
        return WebUser(self.machines[0].site, self.seconds_left)

    def log_in(self, name: str) -> None:
        self.run(f"login {name}", name, PASSWORD + "\n")

    def start_mail(self, *options: object) -> Process:
        """The house's own gavel-mail looks for another cluster, so that its work does not count for other features."""
        return Process.start([programs_directory() / "gavel-mail", "--site", self.machines[0].site, *options],
                             self.folder / "mail.log", tied=True, env=self.environment(OPERATOR))

    def restart(self, program: str) -> None:
        """Returns when `gavel serve` has started the program again, and the site works."""
        machine = self.machines[0]
        old = machine.children()[program]
        os.kill(old, signal.SIGTERM)
        wait_until(f"{program} runs again", lambda: machine.children().get(program, old) != old, PATIENCE)
        wait_until("the site works", self.admin_is_logged_in, PATIENCE)

    def admin_is_logged_in(self) -> bool:
        try:
            return bool(self.admin.get("account")["account"])
        except (Failure, OSError):
            return False

    def delayed(self, port: int, count: int = 1) -> str:
        """Returns a host at which these ports of 127.0.0.1 are ROUND_TRIP away."""
        proxy = self.cleanup.enter_context(contextlib.closing(DelayProxy()))
        for one in range(port, port + count):
            proxy.forward(("127.0.0.2", one), ("127.0.0.1", one), ROUND_TRIP)
        return "127.0.0.2"

    def move_client_away(self) -> None:
        self.host = self.delayed(self.machines[0].port, NODE_PORTS)

    def environment(self, user: str) -> dict[str, str]:
        """The operator has the operator key. Everyone else has the public key, and so the rate limit."""
        first = self.machines[0]
        return {"GAVEL_NODE": f"{self.host}:{first.port}", "XDG_STATE_HOME": str(self.folder / "users" / user), "TZ": "UTC",
                "GAVEL_KEY": str(first.folder / "keys" / ("operator.key" if user == OPERATOR else "cluster.pub"))}

    def run(self, line: str, user: str = ADMIN, typed: str = "", program: str = "gavel") -> str:
        """Returns the output. GNU time reports the memory, because a child of this script would inherit the script's peak."""
        peak, seconds = self.folder / "peak", self.seconds_left()
        command = ["time", "-q", "-f", "%M", "-o", str(peak), "timeout", "-s", "KILL", "--foreground", f"{seconds:.3f}",
                   str(programs_directory() / program), *shlex.split(line)]
        done = subprocess.run(command, input=typed, capture_output=True, text=True, errors="replace", cwd=self.folder,
                              env=plain_environment() | self.environment(user), check=False)
        self.client_megabytes = max(self.client_megabytes, int(peak.read_text()) * 1024 / 1e6)
        if done.returncode != 0:
            self.seconds_left()
            raise Failure(f"`{program} {line[:80]}` exited with code {done.returncode}: {(done.stderr or done.stdout).strip()[-300:]}")
        return done.stdout

    def gavel(self, line: str, user: str = ADMIN) -> Any:
        return json.loads(self.run(f"-o json {line}", user) or "null")
