"""Clients that are given their nodes by host name, while the names gain and lose addresses."""

import pathlib
import subprocess

from client import EXIT_NO_QUORUM
from machines import CLIENT
from machines_test import PORT, MachinesTest
from patient_cluster import PATIENCE
from processes import Process, wait_until

EXIT_USAGE = 2
NAME = f"nodes.example:{PORT}"
# Much longer than the two seconds between two lookups.
FOLLOW_LIMIT = 30


class HostNames(MachinesTest):
    COUNT = 1

    def name_addresses(self, *numbers: int) -> None:
        """Sets the addresses of NAME on the client's machine."""
        place = pathlib.Path("/etc/netns") / self.machines.namespace(CLIENT)
        (place / "hosts").write_text("".join(f"{self.machines.address(number)} nodes.example\n" for number in numbers))

    def setUp(self) -> None:
        super().setUp()
        self.machines.name_hosts(CLIENT, nodes=self.machines.address(1))
        (pathlib.Path("/etc/netns") / self.machines.namespace(CLIENT) / "host.conf").write_text("multi on\n")
        self.found("--listen", self.at(1), "--no-beacon")

    def site_works(self) -> bool:
        fetch = ["ip", "netns", "exec", self.machines.namespace(CLIENT), "python3", "-c",
                 "import urllib.request; urllib.request.urlopen('http://127.0.0.1:8080/api/health')"]
        return subprocess.run(fetch, capture_output=True, timeout=PATIENCE, check=False).returncode == 0

    def test_web_server_follows(self) -> None:
        """a web server finds its node again when the node's name has a new address"""
        client = self.machines.client(NAME)
        web = Process.start([*client.prefix, str(self.machines.programs / "gavel-web"), *client.options, "--listen", "127.0.0.1:8080"],
                            self.machines.directory / "web.log", tied=True)
        self.addCleanup(web.kill)
        wait_until("the site works", self.site_works, PATIENCE, interval=0.5)
        self.machines.nodes[1].end(PATIENCE)
        wait_until("the site fails", lambda: not self.site_works(), PATIENCE, interval=0.5)
        self.machines.take_address(1)
        self.machines.give_address(1, self.machines.address(51))
        self.machines.start(1, "--listen", self.at(51), "--no-beacon")
        self.machines.wait_for_log(1, "ready", times=2)
        self.name_addresses(51)
        wait_until("the site works again", self.site_works, FOLLOW_LIMIT, interval=0.5)

    def test_services_at_boot(self) -> None:
        """gavel-web and gavel-mail treat a name that does not resolve as an outage, and a malformed one as a usage error"""
        services = {"gavel-web": ["--listen", "127.0.0.1:8080"],
                    "gavel-mail": ["--site", "http://127.0.0.1:8080", "--folder", self.machines.directory / "mail"]}
        missing = f"missing.example:{PORT}"
        for program, options in services.items():
            for nodes, code, cause in (([missing], EXIT_NO_QUORUM, "cannot resolve 'missing.example'"),
                                       ([missing, "nodes.example"], EXIT_USAGE, "should be host:port")):
                client = self.machines.client(*nodes)
                done = subprocess.run([*client.prefix, self.machines.programs / program, *client.options, *options],
                                      capture_output=True, text=True, timeout=PATIENCE, check=False)
                self.assertEqual((done.returncode, cause in done.stderr), (code, True), done.stderr)

    def test_every_address(self) -> None:
        """a command uses every address of a name, and fails on names only if none of them resolves"""
        # No node runs on the client's machine, and the system lists a machine's own address first.
        self.name_addresses(CLIENT, 1)
        self.machines.client(NAME).ask("--timeout", FOLLOW_LIMIT, "auction", "list")

        missing = f"missing.example:{PORT}"
        code, _, errors = self.machines.client(missing, NAME).run("--timeout", FOLLOW_LIMIT, "auction", "list")
        self.assertEqual(code, 0, errors)
        self.assertEqual(errors.count("cannot resolve 'missing.example'"), 1)
        for nodes, cause in (([missing], "cannot resolve 'missing.example'"), ([NAME, "nodes.example"], "should be host:port")):
            code, _, errors = self.machines.client(*nodes).run("auction", "list")
            self.assertEqual(code, EXIT_USAGE)
            self.assertIn(cause, errors)
