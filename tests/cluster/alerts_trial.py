"""Injects each lasting fault, alone, into a house of one machine and of three. `make serve-trials` runs this trial.

For each fault, it compares the admin's message and the monitor's requests with real bids through every machine.
To run only some faults, name them in the environment, as in FAULTS=isolated,no_certificates.
"""

import collections
import contextlib
import ctypes
import json
import os
import re
import shutil
import signal
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, ContextManager, Iterator, NamedTuple
from unittest import mock

from advice_test import FAKETIME
from alerted import ADMIN, AlertTest, http_server
from machines import may_make_namespaces
from served import ADVICE, DOMAIN, PATIENCE, PHOTO, Served, until
from trouble_trial import withhold_certificate

AFTER = 8  # alerts.after, in seconds. A machine requests its monitor a little more often than this.
NORTH_GROUP = 54321  # North's programs have this group, so that a firewall can tell their packets from the others'.
CLONE_NEWNET = 0x40000000
ALL, OTHERS, NONE = "north south west", "south west", ""


@contextlib.contextmanager
def own_network() -> Iterator[None]:
    """Moves this thread, and all that it starts, into a network that has only loopback."""
    libc = ctypes.CDLL(None, use_errno=True)
    with open("/proc/thread-self/ns/net", "rb") as former:
        if libc.unshare(CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "cannot create a network namespace")
        try:
            subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
            yield
        finally:
            libc.setns(former.fileno(), CLONE_NEWNET)


def on_each(machines: list[Served], work: Callable[[Served], Any]) -> list[Any]:
    with ThreadPoolExecutor(len(machines)) as pool:
        return list(pool.map(work, machines))


def crash(machine: Served, program: str) -> None:
    os.kill(until(f"{program} runs", lambda: machine.children().get(program)), signal.SIGKILL)


@contextlib.contextmanager
def replaced_by_a_file(folder: Any) -> Iterator[None]:
    """Not even root can then write into the folder."""
    aside = folder.rename(folder.with_name("aside"))
    folder.touch()
    yield
    folder.unlink()
    aside.rename(folder)


@contextlib.contextmanager
def edited_settings(machine: Served, heading: str, line: str) -> Iterator[None]:
    """The machine is stopped when the block begins, and runs with its former settings after it."""
    file = machine.folder / "house.toml"
    valid = file.read_text()
    machine.stop()
    file.write_text(valid.replace(heading, f"{heading}\n{line}"))
    yield
    if machine.process.alive():
        machine.stop()
    file.write_text(valid)
    machine.start()


# Each fault begins when its block is entered, and is repaired when the block is left.

@contextlib.contextmanager
def backup_disk_gone(house: "Faults") -> Iterator[None]:
    disk = house.directory / "disk"
    unmounted = disk.rename(house.directory / "unmounted")
    disk.mkdir()
    house.north.refuses(f"serve {house.north.folder} --back-up", 5, "not mounted")
    yield
    shutil.rmtree(disk)
    unmounted.rename(disk)
    house.north.ask(f"serve {house.north.folder} --back-up")


@contextlib.contextmanager
def no_certificates(house: "Faults") -> Iterator[None]:
    for machine in house.houses:
        shutil.rmtree(machine.folder / "caddy/storage/certificates")
        withhold_certificate(machine, DOMAIN)
        crash(machine, "caddy")
    yield
    for machine in house.houses:
        (machine.folder / f"caddy/storage/locks/issue_cert_{DOMAIN}.lock").unlink()
    house.restart()


@contextlib.contextmanager
def caddy_exits(house: "Faults") -> Iterator[None]:
    with contextlib.ExitStack() as faults:
        for machine in house.houses:
            faults.enter_context(replaced_by_a_file(machine.folder / "caddy/storage/certificates"))
            crash(machine, "caddy")
        yield
    house.restart()  # Caddy has crashed repeatedly, and that finding would stay for ten minutes.


@contextlib.contextmanager
def isolated(house: "Faults") -> Iterator[None]:
    rules = ["add table inet trial", "add chain inet trial out { type filter hook output priority 0; }"]
    for machine in house.houses:
        senders = f"!= {NORTH_GROUP}" if machine is house.north else NORTH_GROUP
        rules.append(f"add rule inet trial out meta skgid {senders} tcp dport {machine.port}-{machine.port + 10} drop")
    subprocess.run(["nft", "-f", "-"], input="\n".join(rules), text=True, check=True)
    yield
    subprocess.run(["nft", "delete table inet trial"], check=True)


@contextlib.contextmanager
def web_port_taken(house: "Faults", machines: list[Served]) -> Iterator[None]:
    with contextlib.ExitStack() as strangers:
        for machine in machines:
            machine.process.send(signal.SIGSTOP)
            strangers.callback(machine.process.send, signal.SIGCONT)
            crash(machine, "gavel-web")

            def take_port(port: int = machine.port + 13) -> bool:
                with contextlib.suppress(OSError):
                    return bool(strangers.enter_context(http_server(port, lambda _: (404, ""))))
                return False
            until("the port is free", take_port)
            machine.process.send(signal.SIGCONT)
        yield
    house.restart()


def one_web_port_taken(house: "Faults") -> ContextManager[None]:
    return web_port_taken(house, [house.north])


def all_web_ports_taken(house: "Faults") -> ContextManager[None]:
    return web_port_taken(house, house.houses)


@contextlib.contextmanager
def node_stays_down(house: "Faults") -> Iterator[None]:
    (house.north.folder / "run/cluster.key").unlink()
    crash(house.north, "gavel-node")
    yield
    house.north.stop()
    house.north.start()


@contextlib.contextmanager
def machine_off(house: "Faults") -> Iterator[None]:
    house.north.stop()
    yield
    house.north.start()


@contextlib.contextmanager
def failed_start(house: "Faults") -> Iterator[None]:
    with edited_settings(house.north, "[machine]", 'options = ["--no-such-option"]'):
        for _ in range(3):
            house.north.refuses(house.north.arguments(""), 2, "cannot start the house")
        house.assertEqual(len([mail for mail in house.new_alerts() if "cannot start" in mail["subject"]]), 1)
        yield


@contextlib.contextmanager
def store_unwritable(house: "Faults") -> Iterator[None]:
    house.north.ask("login office", "office")  # The earlier faults can outlast an idle login.
    with replaced_by_a_file(house.store / "tmp"):
        upload = house.north.run(f"lot add may/2 --title Rug --start 5 --picture {PHOTO.with_name('rug.jpg')}", "office")
        house.assertIn("file store", upload.stderr)
        house.assertNotEqual(upload.returncode, 0)
        yield


@contextlib.contextmanager
def crash_loop(house: "Faults") -> Iterator[None]:
    for count in (1, 2, 3):
        crash(house.north, "gavel-web")
        until("the web server is back", lambda: house.north.log.read_text().count("web was killed") == count
              and house.north.http("/api/health")[0] == 200)
    yield
    house.restart()  # Otherwise the finding would stay for ten minutes.


@contextlib.contextmanager
def mistyped_alert_setting(house: "Faults") -> Iterator[None]:
    with edited_settings(house.north, "[alerts]", "aftr = 5 min"):
        house.north.refuses(house.north.arguments("--check"), 2, "invalid TOML")
        house.north.start()
        yield


@contextlib.contextmanager
def alert_refused(house: "Faults") -> Iterator[None]:
    house.inbox.respond({ADMIN: "451 4.3.0 Try again later"})
    with backup_disk_gone(house):
        until("each machine has tried", lambda: all("cannot send an alert" in one.log.read_text() for one in house.houses))
        yield
        house.inbox.respond({})
        until("the alert arrives", house.new_alerts)


@contextlib.contextmanager
def mail_settings_unusable(house: "Faults") -> Iterator[None]:
    aside = house.inbox.certificate.rename(house.directory / "aside.pem")
    yield
    aside.rename(house.inbox.certificate)


@contextlib.contextmanager
def full_mailbox(house: "Faults") -> Iterator[None]:
    house.inbox.respond({"full@example.org": "452 4.2.2 The mailbox is full"})
    house.north.new_bidder("full", house.amount)
    until("the message is deferred", lambda: any("is full" in (job["reason"] or "") for job in house.north.ask("mail list")))
    # The clocks stay ahead from here on, so this fault is the last in the table.
    # The web server keeps the real clock, because libfaketime would make Asio lose timers that are already due.
    house.enterContext(mock.patch.dict(os.environ, LD_PRELOAD=FAKETIME, FAKETIME="+600", FAKETIME_DONT_FAKE_MONOTONIC="1",
                                       FAKETIME_FORCE_MONOTONIC_FIX="0", NO_FAKE_STAT="1", FAKETIME_SKIP_CMDS="gavel-web"))
    house.restart()
    yield
    house.assertIn("full@example.org", house.north.run("mail list").stdout)
    house.assertNotIn("mail_backlog", house.north.gaps())


class Outcome(NamedTuple):
    subject: str  # A pattern for the subject of the admin's alert. Empty: no alert arrives.
    words: tuple[str, ...] = ()  # What the alert contains.
    bids: str = ALL  # The machines that accept a bid.
    warns_by_monitor: bool = False  # No alert can arrive, so even those machines stop their requests.


STOPPED, DIGEST = "Bidding has stopped", r"\d problems?"
BACKUP_FAILED = Outcome("1 problem", ("north: ", "[backup_failed]"))
UNWRITABLE = Outcome(DIGEST, ("cannot write to the file store", "[file_store_unwritable]"))  # Each node that tries reports it.
CRASHING = Outcome("1 problem", ("north: the web process keeps crashing", "[child_crashing]"))
MISTYPED = Outcome("1 problem", ("house.toml:", "[setting_invalid]"))
NO_CERTIFICATE = Outcome(STOPPED, ("[bidding_stopped]", "[certificate_missing]"), NONE)
NO_CADDY = Outcome(STOPPED, ("[bidding_stopped]", "[site_down]", "[child_crashing]"), NONE)
SITE_DOWN = Outcome(STOPPED, ("[bidding_stopped]", "status 404", "[site_down]"), NONE)
NORTH_DOWN = ("north: ", "[node_down]")

# The fault, and its outcome with one machine and with three. None: it does not apply, or another row covers it.
# A fault of one machine strikes north, which sends the alerts if it can.
TABLE: list[tuple[Callable[["Faults"], ContextManager[None]], Outcome | None, Outcome | None]] = [
    (backup_disk_gone, BACKUP_FAILED, BACKUP_FAILED),
    (no_certificates, NO_CERTIFICATE, NO_CERTIFICATE),
    (caddy_exits, NO_CADDY, NO_CADDY),
    (isolated, None, Outcome("Bidding may have stopped", ("reaches no other machine", "Only if the others are permanently lost"), OTHERS)),
    (all_web_ports_taken, SITE_DOWN, SITE_DOWN),
    (one_web_port_taken, None, Outcome(DIGEST, ("north: ",), OTHERS)),
    (node_stays_down, Outcome(STOPPED, ("[bidding_stopped]", "[no_response]"), NONE), Outcome(DIGEST, NORTH_DOWN)),
    (machine_off, Outcome("", (), NONE), Outcome(DIGEST, NORTH_DOWN, OTHERS)),
    (failed_start, Outcome(f"{STOPPED}: north cannot start", ("[cannot_start]", "--restore"), NONE),
     Outcome("north cannot start", ("[cannot_start]", "Do not restore"), OTHERS)),
    (store_unwritable, UNWRITABLE, UNWRITABLE),
    (crash_loop, CRASHING, CRASHING),
    (mistyped_alert_setting, MISTYPED, MISTYPED),
    (alert_refused, Outcome("", warns_by_monitor=True), Outcome("", warns_by_monitor=True)),
    (mail_settings_unusable, Outcome("", warns_by_monitor=True), Outcome("", warns_by_monitor=True)),
    (full_mailbox, Outcome(""), Outcome("")),
]


class Faults(AlertTest):
    def setUp(self) -> None:
        if not may_make_namespaces():
            self.skipTest("cannot create network namespaces")
        self.enterContext(own_network())
        self.enterContext(mock.patch.dict(os.environ, no_proxy="127.0.0.1"))
        super().setUp()
        self.requests: collections.Counter[str] = collections.Counter()
        self.monitor = self.enterContext(http_server(0, self.respond_as_monitor))
        self.store = self.directory / "shared"
        self.earlier_alerts = 0
        self.amount = 110  # The next valid bid.

    def respond_as_monitor(self, path: str) -> tuple[int, str]:
        """A request counts only if it follows the redirect."""
        if not path.endswith("/"):
            return 301, path + "/"
        self.requests[path.strip("/")] += 1
        return 200, ""

    def open_house(self, names: list[str]) -> None:
        def monitor(name: str) -> str:
            return f"--set machine.monitor-url=http://127.0.0.1:{self.monitor}/{name}"
        self.north = self.with_smtp("north")
        self.north.prefix = ["setpriv", f"--regid={NORTH_GROUP}", "--clear-groups", "--pdeathsig=keep"]
        self.north.start(f"--domain {DOMAIN} --set alerts.after={AFTER}s --set files.store={self.store} {monitor('north')}"
                         f" --set backups.folder={self.directory}/disk" + (" --address 127.0.0.1" if names[1:] else ""))
        until("the files are in the store", lambda: self.north.ask("files status")["location"] == str(self.store))
        self.north.open_sale()
        self.token = self.north.new_bidder("ann", 100)
        until("health says that alerts reach no one", lambda: "no_alert_recipient" in self.north.gaps())
        self.verify_admin(self.north)
        if names[1:]:
            self.north.ask(f"cluster invite {self.north.folder} --store-is-shared")
        for name in names[1:]:
            Served(self, name).start(f"--join {self.directory}/house.invite --set backups.folder= {monitor(name)}")
        until("each machine has a backup", lambda: all("backup written" in one.log.read_text() for one in self.houses))
        until("only standing advice is left", lambda: self.north.gaps() <= {"one_user", "file_store_local", "payments_simulated", *ADVICE})

    def restart(self, forget_alerts: bool = False) -> None:
        on_each(self.houses, Served.stop)
        for machine in self.houses:
            if forget_alerts:
                (machine.folder / "data/alerts").unlink(missing_ok=True)
                (machine.folder / "findings/.sent-alerts").unlink(missing_ok=True)
            machine.launch()
        on_each(self.houses, Served.wait_until_ready)

    def new_alerts(self) -> list[dict[str, Any]]:
        return self.inbox.messages(ADMIN, f"[{DOMAIN}")[self.earlier_alerts:]

    def accepts_a_bid(self, machine: Served) -> bool:
        """An earlier bid without a response may have raised the price, so a bid that is too low is repeated."""
        for _ in range(3):
            bid = json.dumps({"amount": {"minor": 100 * self.amount, "currency": "EUR"}})
            text = machine.curl("-m", "10", "--json", bid, "-H", f"Authorization: Bearer {self.token}",
                                machine.ready["url"] + "/api/sales/may/lots/1/bids")
            if '"enough"' not in text:
                print(f"no bid through {machine.name}: {text[:200] or 'no response'}", flush=True)
                return False
            reply = json.loads(text)
            self.amount = reply["lot"]["enough"] // 100
            if reply["verdict"] == "accepted":
                return True
        self.fail(f"the bid is refused: {text}")

    def check_bids_and_monitor(self, outcome: Outcome) -> None:
        bidding = {one.name for one in self.houses if self.accepts_a_bid(one)}
        self.assertEqual(bidding, {one.name for one in self.houses if one.name in outcome.bids})
        expected = set() if outcome.warns_by_monitor else bidding
        self.requests.clear()
        time.sleep(1.5 * AFTER)
        until(f"the monitor gets requests from {expected}", lambda: expected <= self.requests.keys())
        self.assertEqual(set(self.requests), expected)

    def begin_afresh(self, is_urgent: bool) -> None:
        """An urgent alert must arrive just after the previous all-clear. Any other would wait for the hourly digest."""
        for _ in range(3):
            self.earlier_alerts += len(self.new_alerts())
            if not is_urgent:
                self.restart(forget_alerts=True)
            self.north.ask(f"health --wait {PATIENCE - 20}s --expect {len(self.houses)}")
            self.requests.clear()
            until("the monitor gets requests from every machine", lambda: len(self.requests) == len(self.houses))
            if not self.new_alerts():  # A slow restart can cause one.
                return
        self.fail(f"the healthy house sends alerts: {self.new_alerts()}")

    def check_fault(self, fault: Callable[["Faults"], ContextManager[None]], outcome: Outcome) -> None:
        def matching() -> list[dict[str, Any]]:
            setattr(matching, "problem", self.new_alerts())
            return [mail for mail in self.new_alerts() if re.search(rf"\] {outcome.subject}$", mail["subject"])]
        self.begin_afresh(is_urgent=outcome.subject.startswith("Bidding"))
        with fault(self):
            if outcome.subject:
                alert = until(f"the admin reads '{outcome.subject}'", matching)[0]
                print(f"{alert['subject']}\n{alert['text']}", flush=True)
                for words in outcome.words:
                    self.assertIn(words, alert["text"])
            else:
                time.sleep(AFTER)
            self.check_bids_and_monitor(outcome)
            subjects = [mail["subject"] for mail in self.new_alerts()]
            self.assertEqual(bool(subjects), bool(outcome.subject), subjects)
            self.assertEqual(any(STOPPED in subject for subject in subjects), bool(subjects) and outcome.bids == NONE, subjects)
        if self.new_alerts():
            until("the admin reads the all-clear", lambda: "All problems are resolved" in self.new_alerts()[-1]["subject"])

    def run_table(self, *names: str) -> None:
        self.open_house(list(names))
        chosen = os.environ.get("FAULTS", "")
        for fault, with_one, with_three in TABLE:
            outcome = with_three if names[1:] else with_one
            if outcome and (not chosen or fault.__name__ in chosen.split(",")):
                print(f"\n=== {time.strftime('%T')} {fault.__name__}", flush=True)
                self.check_fault(fault, outcome)

    def test_one_machine(self) -> None:
        """with one machine, the alert and the monitor agree with a real bid during each lasting fault"""
        self.run_table("north")

    def test_three_machines(self) -> None:
        """with three machines, the alert and the monitor agree with real bids during each lasting fault"""
        self.run_table("north", "south", "west")
