"""Bidders get their time back after an outage of the site, and admins learn of a dead proxy."""

import contextlib
import http.client
import http.server
import os
import signal
import ssl
import threading
import time
from typing import Any

from alerted import AlertTest, wait_for_finding
from processes import Process
from serve_settings_test import paused
from served import DOMAIN, PATIENCE, Served, ServeTest, until


def lot_view(house: Served, lot: str) -> dict[str, Any]:
    return dict(house.ask(f"lot show {lot}", "office"))


def open_dutch_lot(house: Served) -> None:
    """Every outage moves a Dutch lot, so a test need not race against a closing."""
    house.open_sale()
    for line in ("sale add june June", "lot add june/1 --title Tulips --start 100 --kind dutch --floor 10 --fall 1 --every 1m",
                 "sale start june --duration 1h"):
        house.ask(line, "office")


def wait_for_extensions(house: Served) -> None:
    """A lasting outage moves the lot every second, which a single stall of a busy machine does not."""
    ends: set[str] = set()

    def keeps_moving() -> bool:
        ends.add(lot_view(house, "june/1")["ends"])
        return len(ends) > 3
    until("the lot is extended repeatedly", keeps_moving)


class Proxy(http.server.ThreadingHTTPServer):
    """An operator's own proxy. `mode` is "dead", "working" or "hiding the host"."""

    def __init__(self, web_port: int, port: int = 0, tls: ssl.SSLContext | None = None) -> None:
        self.mode = "dead"
        proxy = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                status, body = 502, b""
                headers = {name: value for name, value in self.headers.items() if name != "Host" or proxy.mode == "working"}
                if tls:
                    headers["X-Forwarded-Proto"] = "https"
                # A request without an origin is the test's own.
                if proxy.mode != "dead" or "Origin" not in headers:
                    with contextlib.suppress(OSError), contextlib.closing(http.client.HTTPConnection("127.0.0.1", web_port, 60)) as web:
                        web.request("GET", self.path, headers=headers)
                        response = web.getresponse()
                        status, body = response.status, response.read()
                self.send_response_only(status)
                self.end_headers()
                self.wfile.write(body)
        super().__init__(("127.0.0.1", port), Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Extensions(ServeTest):
    def test_one_machine(self) -> None:
        """lots are extended while the web server hangs"""
        house = Served(self, "north").start("--set backups.every=0")
        open_dutch_lot(house)
        with paused(house.children()["gavel-web"]):
            wait_for_extensions(house)

    def test_two_machines(self) -> None:
        """lots are extended only once each machine has lost its Caddy or its web server"""
        north, south = Served(self, "north"), Served(self, "south")
        open_dutch_lot(north.start(f"--domain {DOMAIN} --address 127.0.0.1 --set backups.every=0"))
        north.ask(f"files move {self.directory}/shared")
        north.ask(f"cluster invite {north.folder} --store-is-shared")
        south.start(f"--join {self.directory}/house.invite")
        north.ask("health --wait 100s --expect 2")
        before = lot_view(north, "june/1")["ends"]
        with paused(north.children()["caddy"]):
            time.sleep(6)
            self.assertIn("site does not respond", north.log.read_text())
            self.assertEqual(lot_view(north, "june/1")["ends"], before)
            with paused(south.children()["gavel-web"]):
                wait_for_extensions(north)


def wait_for_log(house: Served, words: str) -> None:
    until(f"{house.name} logs: {words}", lambda: words in house.log.read_text())


class BehindFront(Served):
    """A machine of a house whose domain points only to the first machine."""

    def arguments(self, options: str) -> str:
        front = self.test.houses[0]
        self.https_port, self.authority = front.https_port, front.authority
        return super().arguments(options).replace("bind=127.0.0.1", f"bind=127.0.0.{1 + self.test.houses.index(self)}")


class AddressFaults(AlertTest):
    def test_expired_certificate(self) -> None:
        """lots are extended while the certificate has expired, but not behind the operator's own proxy"""
        house = Served(self, "north")
        house.authority = self.certificate(-1, 89)
        house.start(f"--set backups.every=0 --set site.certificate={house.authority} --set site.url=https://localhost:{house.port + 13}")
        open_dutch_lot(house)

        def replace_certificate(last_day: int) -> None:
            self.certificate(-90, last_day)
            os.kill(house.children()["gavel-web"], signal.SIGHUP)
        replace_certificate(-1)
        wait_for_log(house, "certificate has expired")
        wait_for_extensions(house)
        replace_certificate(89)
        until("the outage ends", lambda: "site responds" in house.log.read_text().rpartition("has expired")[2])
        house.stop()
        house.start("--set alerts.after=3s --set 'site.options=--proxy 127.0.0.1'")
        replace_certificate(-1)
        wait_for_finding(house, "certificate_missing")
        time.sleep(6)  # One check of the address can take five seconds.
        self.assertNotIn("certificate has expired; lots", house.log.read_text())

    def test_lost_front_machine(self) -> None:
        """lots are extended while the domain's machine is lost or cut off, also after a restart of another machine"""
        north, south, west = Served(self, "north"), BehindFront(self, "south"), BehindFront(self, "west")
        open_dutch_lot(north.start("--domain localhost --address 127.0.0.1 --set alerts.after=3s --set backups.every=0"))
        north.ask(f"files move {self.directory}/shared")
        north.ask(f"cluster invite {north.folder} --store-is-shared")
        for machine in (south, west):
            machine.start(f"--join {self.directory}/house.invite")
            wait_for_log(machine, "watching the public address")
        north.ask("health --wait 100s --expect 3")
        north.stop()
        for machine in (south, west):
            wait_for_log(machine, "the public address is down")
        wait_for_extensions(south)
        until("health names the cause", lambda: "a machine is unreachable" in south.run("health").stdout)
        west.stop()
        (west.folder / "data/site-lost").unlink(missing_ok=True)  # It may have lost power together with the first machine.
        west.launch()
        wait_for_log(west, "the public address is down")
        wait_for_extensions(south)

        # The address now leads to another server, such as a router, whose own certificate has expired.
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.certificate(-90, -1))
        front = self.enterContext(Proxy(south.port + 13, north.https_port, tls))
        self.addCleanup(front.shutdown)
        until("another page is no outage", lambda: "site responds" in south.log.read_text().rpartition("address is down")[2])
        self.assertNotIn("certificate has expired", south.log.read_text())

        # Gavel now responds behind that certificate.
        front.mode = "working"
        wait_for_log(south, "certificate has expired")
        until("health says so", lambda: "has expired. Lots are extended" in south.run("health").stdout)
        wait_for_extensions(south)
        tls.load_cert_chain(self.certificate(-1, 89))
        until("the outage ends", lambda: "site responds" in south.log.read_text().rpartition("has expired")[2])

        # Only the first machine's link to the others is down, so its web server responds, but refuses every bid.
        front.shutdown()
        front.server_close()
        command = [str(self.programs / "gavel-web"), "--listen", f"127.0.0.1:{north.https_port}", "--node", f"127.0.0.1:{north.port}",
                   "--certificate", str(self.certificate(-1, 89))]
        cut_off = Process.start(command, self.directory / "cut-off.log", tied=True)
        self.addCleanup(cut_off.end, PATIENCE)
        until("it refuses visitors", lambda: "any node" in north.curl("--insecure", f"https://localhost:{north.https_port}/api/health"))
        time.sleep(3)  # The other machines still report the time in which the port was closed.
        wait_for_extensions(south)


class PublicAddress(ServeTest):
    def test_proxy(self) -> None:
        """a dead proxy is only advice until it has worked once, but a proxy that makes Gavel refuse bids is always a fault"""
        house = Served(self, "north")
        proxy = Proxy(house.port + 13)
        self.addCleanup(proxy.server_close)
        self.addCleanup(proxy.shutdown)
        house.start(f"--set alerts.after=3s --set backups.every=0 --set site.url=http://127.0.0.1:{proxy.server_port}")
        self.assertEqual(wait_for_finding(house, "site_unconfirmed", "--production")["health"], "healthy")

        def wait_for_fault(words: str) -> None:
            until(f"health says {words}", lambda: words in wait_for_finding(house, "site_down")["what"])
        proxy.mode = "hiding the host"
        wait_for_fault("Make your proxy send Host")
        proxy.mode = "working"
        until("the findings end", lambda: not house.gaps() & {"site_down", "site_unconfirmed"})
        until("the success is recorded", (house.folder / "data/site-reached").exists)
        house.stop()
        proxy.mode = "dead"
        house.start()
        wait_for_fault("status 502")


class Reopening(AlertTest):
    def test_reopen(self) -> None:
        """an admin previews and reopens closed lots, each bidder gets one message, and the new result is mailed"""
        house = self.with_smtp("north").start("--set backups.every=0")
        house.open_sale()
        house.new_bidder("ann", 100)
        house.new_bidder("ben", 200)
        for line in ("sale add june June --soft-close none --disclosure full", "lot add june/1 --title Vase --start 100",
                     "lot add june/2 --title Rug --start 100"):
            house.ask(line, "office")
        for name in ("ann", "ben"):
            house.ask(f"login {name}", name)
            house.ask("sale register june --accept", name)
        for lot in (1, 2):
            house.ask(f"bid june/{lot} --max 100", "ann")
        house.ask("sale start june --duration 1s", "office")
        self.inbox.wait_for("ann@example.org", "won")

        reopen = "lot reopen june --since '2020-01-01 00:00 +00:00' --duration 1h --reason outage"
        house.refuses(reopen, 7, "admin", "ben")
        house.refuses("lot reopen june --duration 1h --reason outage", 2, "give --since", "office")
        in_the_past = reopen.replace("--duration 1h", "--until '2020-01-02 00:00 +00:00'")
        house.refuses(f"{in_the_past} --dry-run", 3, "in the future", "office")
        house.refuses(f"{reopen} --dry-run", 0, "maximum bids", "office")
        self.assertEqual([(row["lot"], row["result"]) for row in house.ask(reopen, "office")], [("1", "sold"), ("2", "sold")])
        house.refuses(reopen, 3, "no unbilled English lot", "office")
        self.assertRegex(self.inbox.wait_for("ann@example.org", "reopened")["text"], r"(?s)win is withdrawn.*Vase.*Rug")
        self.assertNotIn("withdrawn", self.inbox.wait_for("ben@example.org", "reopened")["text"])
        house.ask("bid june/1 200", "ben")
        house.ask("sale end june --reason test", "office")
        self.inbox.wait_for("ben@example.org", "won lot 1")
        self.assertEqual(len(self.inbox.messages(subject="reopened")), 2)
