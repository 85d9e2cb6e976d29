"""The findings of `gavel serve`, and the alerts about them. The unit tests cover when an alert is due."""

import os
import shutil
import signal
import socket

from alerted import ADMIN, AlertTest, wait_for_finding
from processes import Process
from served import Served, until


class Alerts(AlertTest):
    def test_one_machine(self) -> None:
        """a bad certificate and a hung child reach health, the office and the admin, and a failed start alerts once"""
        house = self.with_smtp("north")
        house.authority = self.certificate(-80, 10)
        house.start(f"--set alerts.after=3s --set backups.every=0 --set site.certificate={house.authority}"
                    f" --set site.url=https://localhost:{house.port + 13}")
        admin = house.open_sale()
        house.refuses(f"serve {house.folder} --test-alert", 4, "no admin has a verified e-mail address")
        self.assertEqual([wait_for_finding(house, "certificate_expiring", options)["health"] for options in ("", "--production")],
                         ["healthy", "degraded"])
        self.verify_admin(house)
        mail = house.children()["gavel-mail"]
        os.kill(mail, signal.SIGSTOP)
        self.assertIn("certificate_expiring", [one["code"] for one in house.api("settings/readiness", token=admin)["problems"]])
        self.assertEqual(house.http("/api/settings/readiness", token=house.new_bidder("ann", 100))[0], 403)
        self.assertNotIn("one_user", self.wait_for_alert("certificate_expiring"))
        self.assertEqual(house.ask(f"serve {house.folder} --test-alert")["recipients"], [ADMIN])
        self.inbox.wait_for(ADMIN, "Test alert")

        self.certificate(-90, -1)
        os.kill(house.children()["gavel-web"], signal.SIGHUP)
        self.assertIn("the mail process", wait_for_finding(house, "child_hung")["what"])
        os.kill(mail, signal.SIGCONT)
        wait_for_finding(house, "certificate_missing")
        self.wait_for_alert("bidding_stopped", "Bidding has stopped")
        self.certificate(-1, 89)
        os.kill(house.children()["gavel-web"], signal.SIGHUP)
        self.inbox.wait_for(ADMIN, "All problems are resolved")
        self.inbox.respond({ADMIN: "550 5.1.1 no such user"})
        house.refuses(f"serve {house.folder} --test-alert", 5, "no such user")

        self.inbox.respond({})
        house.stop()
        state = house.folder / "data/alerts"
        before = state.read_bytes()
        with socket.create_server(("127.0.0.1", house.port + 13)):
            for _ in range(2):
                house.refuses(house.arguments(""), 1, "cannot listen")
        self.assertEqual(len(self.alerts("cannot_start", "north cannot start")), 1)
        state.write_bytes(before)  # A full disk leaves the file unchanged.
        house.start()
        self.wait_for_alert("cannot_start", "All problems are resolved")

        house.ask(f"serve {house.folder} --back-up")
        house.stop()
        with socket.create_server(("127.0.0.1", house.port + 13)):
            house.refuses(house.arguments(""), 1, "cannot listen")
        shutil.rmtree(house.folder / "data")
        house.start("--restore")
        until("the restored house reports that the outage is over",
              lambda: sum("Resolved:" in text for text in self.alerts("cannot_start")) == 2)

    def test_two_machines(self) -> None:
        """health explains differing settings and keys, and a machine that restarts without a quorum sends an alert"""
        north, south = self.with_smtp("north"), Served(self, "south")
        north.start("--address 127.0.0.1 --set alerts.after=3s --set backups.every=0").open_sale()
        north.ask(f"files move {self.directory}/shared")
        north.ask(f"cluster invite {north.folder} --store-is-shared")
        south.start(f"--join {self.directory}/house.invite --set mail.from=other@example.org")
        self.assertIn("(mail.from)", wait_for_finding(north, "settings_differ")["what"])
        self.verify_admin(north)
        state = south.folder / "data/alerts"
        until("south knows the admin", lambda: state.exists() and ADMIN.encode() in state.read_bytes())
        until("both nodes vote", lambda: not south.gaps() & {"too_few_replicas", "replica_moving"})

        north.ask(f"cluster keygen new.key --after {north.folder}/keys/cluster.key")
        north.process.send(signal.SIGTERM)
        south.stop()
        north.stop()
        (south.folder / "keys/cluster.key").rename(south.folder / "keys/former.key")
        shutil.copy(self.directory / "new.key", south.folder / "keys/cluster.key")
        south.process = Process.start(south.command(south.arguments("")), south.log, tied=True)
        self.assertIn("reaches no other machine", self.wait_for_alert("isolated", "Bidding may have stopped"))
        until("health mentions changed addresses", lambda: "DIR/peers" in south.run("health").stdout)

        north.start()
        self.assertEqual(wait_for_finding(south, "key_mismatch")["node"], "north")
        until("health reports no outage", lambda: south.run("health").returncode == 1)
        self.assertNotIn("node_hung", south.run("health").stdout)
