"""A house in trouble tells its admin, and restarts what hangs. `make serve-trials` runs these tests."""

import http.server
import os
import shutil
import signal
import threading
import time
from unittest import mock

from alerted import ADMIN, AlertTest, wait_for_finding
from file_store_test import stored_files
from house_backup_test import OffSiteTest
from processes import Process, stat_of
from served import DOMAIN, Served, until


class Outside(http.server.ThreadingHTTPServer):
    """A monitor. It has no TLS, so it also serves as a certificate authority that is out of order."""

    def __init__(self) -> None:
        paths: list[str] = []

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                paths.append(self.path)
                self.send_response_only(200)
                self.end_headers()

            def log_message(self, *_: object) -> None:
                pass
        super().__init__(("127.0.0.1", 0), Handler)
        self.paths = paths
        self.url = f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Trouble(AlertTest, OffSiteTest):
    def test_four_losses(self) -> None:
        """three machines lose a backup disk, the file store, a certificate and the quorum; the admin is told, and restic has it all"""
        self.enterContext(mock.patch.dict(os.environ, no_proxy="127.0.0.1"))
        outside = Outside()
        self.addCleanup(outside.server_close)
        self.addCleanup(outside.shutdown)
        store, disk, after = self.directory / "shared", self.directory / "disk", 30
        north, south, west = self.with_smtp("north"), Served(self, "south"), Served(self, "west")
        self.house = north.start(f"--domain {DOMAIN} --address 127.0.0.1 --set files.store={store} --set alerts.after={after}s"
                                 " --set backups.every=0")
        self.wait_for_store(store)
        north.open_sale()
        north.new_bidder("ann", 100)
        photographs = {name: file.read_bytes() for name, file in stored_files(store).items()}
        self.assertGreater(len(photographs), 1)
        north.ask(f"cluster invite {north.folder}")
        west.start(f"--join {self.directory}/house.invite")
        south.start(f"--join {self.directory}/house.invite --set backups.folder={disk} --set machine.monitor-url={outside.url}/ping")
        self.set_up_off_site_copy(south)
        north.ask("health --wait 100s --expect 3")
        self.verify_admin(north)
        until("the monitor gets a request", lambda: "/ping" in outside.paths)

        shutil.rmtree(disk)
        disk.mkdir()
        south.refuses(f"serve {south.folder} --back-up", 5, "not mounted")
        self.assertRegex(self.wait_for_alert("backup_failed"), "(?s)south: .*not mounted.*machine north")

        shutil.rmtree(store)
        wait_for_finding(west, "file_store_unreadable")

        south.stop()
        outside.paths.clear()
        shutil.rmtree(south.folder / "caddy")
        authority = outside.url.replace("http", "https")
        south.process = Process.start(south.command(f"{south.arguments('')} --set site.authority={authority}"), south.log, tied=True)
        wait_for_finding(west, "certificate_missing")
        time.sleep(after)
        self.assertEqual(len(self.alerts("backup_failed")), 1, "one machine sends, and at most hourly")

        for machine in (north, west):
            machine.stop()
        digest = self.wait_for_alert("no_quorum", "Bidding has stopped")
        print(digest)
        for words in ("[backup_failed]", "[file_store_unreadable]", "[certificate_missing]", "machine south"):
            self.assertIn(words, digest)
        self.assertNotIn("Resolved", digest)
        self.assertNotIn("/ping", outside.paths)
        self.assertEqual(south.ask(f"serve {south.folder} --test-alert")["recipients"], [ADMIN])

        south.stop()
        for folder in (north.folder, south.folder, west.folder, disk, self.directory / "var"):
            shutil.rmtree(folder)
        self.restore_off_site_copy("spare")
        self.wait_for_store(store)
        self.assertEqual(self.house.ask("files verify")["files"], len(photographs))
        self.assertEqual({name: file.read_bytes() for name, file in stored_files(store).items()}, photographs)
        self.assertIn('"bids":1,', self.house.http("/api/sales/may")[1])
        self.assertNotIn(outside.url, (self.house.folder / "house.toml").read_text())

    def test_hung_programs(self) -> None:
        """every program is restarted when it hangs, and none because it has no quorum"""
        north, south, west = (Served(self, name) for name in ("north", "south", "west"))
        north.start(f"--domain {DOMAIN} --address 127.0.0.1 --set backups.every=0").open_sale()
        north.ask(f"cluster invite {north.folder}")
        for machine in (south, west):
            machine.start(f"--join {self.directory}/house.invite")
        north.ask("health --wait 100s --expect 3")
        time.sleep(5)  # Each program gives its first sign of life.
        waiting = west.children()
        hung = [*south.children().values(), *(north.children()[name] for name in ("gavel-node", "gavel-payment"))]
        self.assertEqual(len(hung), 7)
        for pid in hung:
            os.kill(pid, signal.SIGSTOP)
        time.sleep(50)
        self.assertTrue(all(map(stat_of, hung)))
        self.assertEqual(list(west.folder.glob("findings/child_hung*")), [])
        until("the hung programs are gone", lambda: not any(map(stat_of, hung)))
        west.ask("health --wait 100s --expect 3")
        self.assertEqual(west.children(), waiting)
        until("the site is back", lambda: south.http("/api/health?bidding")[0] == 200)
        south.new_bidder("ann", 100)
