"""A house in trouble tells its admin, and restarts what hangs. `make serve-trials` runs these tests."""

import fcntl
import os
import pathlib
import pwd
import shutil
import signal
import subprocess
import time
from unittest import mock

from alerted import ADMIN, AlertTest, http_server, wait_for_finding
from file_store_test import stored_files
from house_backup_test import OffSiteTest
from processes import Process, stat_of
from served import DOMAIN, Served, until

# Listing, creating or measuring the folder of backups blocks while the file FLAG exists.
HUNG_BACKUP_FOLDER = """
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>
static void hang_on(const char* path) {
  while (strstr(path, "/backups") && access(FLAG, F_OK) == 0) usleep(100000);
}
int mkdir(const char* path, unsigned mode) {
  hang_on(path);
  return ((int (*)(const char*, unsigned))dlsym(RTLD_NEXT, "mkdir"))(path, mode);
}
int statvfs(const char* path, void* result) {
  hang_on(path);
  return ((int (*)(const char*, void*))dlsym(RTLD_NEXT, "statvfs"))(path, result);
}
struct dirent* readdir(DIR* folder) {
  int error = errno;
  while (access(FLAG, F_OK) == 0 && faccessat(dirfd(folder), ".gavel-backups", F_OK, 0) == 0) usleep(100000);
  errno = error;
  return ((struct dirent* (*)(DIR*))dlsym(RTLD_NEXT, "readdir"))(folder);
}
"""


def withhold_certificate(house: Served, name: str) -> None:
    """Caddy waits for this lock before it issues the certificate."""
    locks = house.folder / "caddy/storage/locks"
    locks.mkdir(parents=True, exist_ok=True)
    (locks / f"issue_cert_{name}.lock").write_text('{"updated": "2200-01-01T00:00:00Z"}')


class Trouble(AlertTest, OffSiteTest):
    def start_monitor(self) -> tuple[str, list[str]]:
        """Returns its URL and the requested paths. It has no TLS, so it also serves as a certificate authority that is out of order."""
        self.enterContext(mock.patch.dict(os.environ, no_proxy="127.0.0.1"))
        paths: list[str] = []
        port = self.enterContext(http_server(0, lambda path: paths.append(path) or (200, "")))
        return f"http://127.0.0.1:{port}", paths

    def test_alias(self) -> None:
        """a machine with an alias needs the main domain's certificate only if no other machine has it"""
        monitor, requests = self.start_monitor()
        north, south = Served(self, "north"), Served(self, "south")
        north.start(f"--domain {DOMAIN} --address 127.0.0.1 --set alerts.after=3s --set backups.every=0")
        north.ask(f"files move {self.directory}/shared")
        north.ask(f"cluster invite {north.folder} --store-is-shared")
        south.ask(south.arguments(f"--join house.invite --set machine.alias=south.example --set machine.monitor-url={monitor} --check"))
        withhold_certificate(south, DOMAIN)
        south.process = Process.start(south.command(south.arguments("")), south.log, tied=True)
        until("the monitor gets a request", lambda: requests)
        north.stop()
        until("the certificate is missing", (south.folder / "findings/certificate_missing.site").exists)

    def test_missing_alias(self) -> None:
        """a missing certificate for an alias does not mean that bidding has stopped"""
        house = self.with_smtp("north")
        withhold_certificate(house, "north.example")
        house.start(f"--domain {DOMAIN} --set machine.alias=north.example --set alerts.after=3s --set backups.every=0").open_sale()
        self.verify_admin(house)
        self.assertIn("north.example", self.wait_for_alert("certificate_missing"))
        self.assertEqual(self.alerts("certificate_missing", "Bidding has stopped"), [])

    def test_frozen_proxy(self) -> None:
        """a Caddy that does not respond is an outage of the site, and not a missing certificate"""
        house = self.with_smtp("north")
        house.start(f"--domain {DOMAIN} --set alerts.after=3s --set backups.every=0").open_sale()
        self.verify_admin(house)
        caddy = house.children()["caddy"]
        os.kill(caddy, signal.SIGSTOP)
        alert = self.wait_for_alert("bidding_stopped")
        os.kill(caddy, signal.SIGCONT)
        self.assertIn("[site_down]", alert)
        self.assertNotIn("certificate", alert)
        self.inbox.wait_for(ADMIN, "All problems are resolved")

    def test_removed_payment_machine(self) -> None:
        """after the machine with the payment service is removed, an alert advises moving the service"""
        north, south = self.with_smtp("north"), Served(self, "south")
        north.start("--address 127.0.0.1 --set alerts.after=3s --set backups.every=0").open_sale()
        north.ask(f"files move {self.directory}/shared")
        north.ask(f"cluster invite {north.folder} --store-is-shared")
        for machine in (south, Served(self, "west")):
            machine.start(f"--join {self.directory}/house.invite")
        north.ask("health --wait 100s --expect 3")
        north.stop()
        wait_for_finding(south, "no_payment_service", "--production")
        south.ask("cluster remove north --shrink --yes")
        south.ask("login office", "office")
        self.verify_admin(south)
        self.assertIn("move-payment", self.wait_for_alert("no_payment_service"))
        south.ask("cluster move-payment south --force")
        self.wait_for_alert("no_payment_service", "All problems are resolved")

    def test_hung_backup(self) -> None:
        """a backup that never finishes is a finding"""
        house = Served(self, "north").start("--set alerts.after=3s --set backups.every=5s --set machine.backup-command-timeout=1s")
        with (house.folder / "backups/.lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            self.assertIn("overdue", wait_for_finding(house, "backup_failed")["what"])
        until("the finding ends", lambda: "backup_failed" not in house.gaps())

    def test_hung_backup_disk(self) -> None:
        """while the backup disk hangs, the backup is reported, a crashed payment service is restarted, and the house can restart"""
        library, hangs = self.directory / "hung_disk.so", self.directory / "hangs"
        subprocess.run(["cc", "-shared", "-fPIC", "-x", "c", f'-DFLAG="{hangs}"', "-o", library, "-"],
                       input=HUNG_BACKUP_FOLDER, text=True, check=True, timeout=60)
        with mock.patch.dict(os.environ, LD_PRELOAD=str(library)):
            house = Served(self, "north").start("--set alerts.after=3s --set backups.every=20s --set machine.backup-command-timeout=1s")
        until("the first backup is finished", lambda: list(house.folder.glob("backups/backup-*")))
        time.sleep(3)
        hangs.touch()
        self.addCleanup(hangs.unlink, missing_ok=True)
        self.assertIn("overdue", wait_for_finding(house, "backup_failed")["what"])
        crashed = house.children()["gavel-payment"]
        os.kill(crashed, signal.SIGKILL)
        until("the payment service is back", lambda: house.children().get("gavel-payment", crashed) != crashed)
        self.assertNotIn("agent has not responded", house.log.read_text())
        house.stop()
        with mock.patch.dict(os.environ, LD_PRELOAD=str(library)):
            house.start()
        self.assertIn("backups does not respond", house.log.read_text())
        wait_for_finding(house, "backup_failed")
        hangs.unlink()
        until("the finding ends", lambda: "backup_failed" not in house.gaps())

    def test_unreadable_mail_file(self) -> None:
        """the monitor gets no requests while alerts cannot read a file that they need"""
        monitor, requests = self.start_monitor()
        house = self.with_smtp("north").start(f"--set alerts.after=3s --set backups.every=0 --set machine.monitor-url={monitor}")
        until("the monitor gets a request", lambda: requests)
        moved = pathlib.Path(self.inbox.certificate).rename(self.directory / "moved")
        until("the log has the reason", lambda: "gets no requests" in house.log.read_text())
        requests.clear()
        time.sleep(5)
        self.assertEqual(requests, [])
        moved.rename(self.inbox.certificate)
        until("the requests resume", lambda: requests)

    def test_user_of_a_manual_backup(self) -> None:
        """root runs no command from settings that another user can edit"""
        if os.geteuid() != 0:
            self.skipTest("needs root")
        house = Served(self, "north").start(f"--set backups.every=0 --set 'machine.backup-command=touch {self.directory}/ran'")
        for owner, words in ((pwd.getpwnam("daemon").pw_uid, "Permission denied"), (54321, "cannot switch to user 54321")):
            os.chown(house.folder / "run/house.toml", owner, 0)
            house.refuses(f"serve {house.folder} --back-up", 1, words)
        self.assertFalse((self.directory / "ran").exists())

    def test_four_losses(self) -> None:
        """three machines lose a backup disk, the file store, a certificate and the quorum; alerts name each, and restic restores"""
        monitor, requests = self.start_monitor()
        store, disk, after = self.directory / "shared", self.directory / "disk", 30
        north, south, west = self.with_smtp("north"), Served(self, "south"), Served(self, "west")
        self.house = north.start(f"--domain {DOMAIN} --address 127.0.0.1 --set files.store={store} --set alerts.after={after}s"
                                 " --set backups.every=0")
        self.wait_for_store(store)
        north.open_sale()
        north.new_bidder("ann", 100)
        photographs = {name: file.read_bytes() for name, file in stored_files(store).items()}
        self.assertGreater(len(photographs), 1)
        north.ask(f"cluster invite {north.folder} --store-is-shared")
        west.start(f"--join {self.directory}/house.invite")
        south.start(f"--join {self.directory}/house.invite --set backups.folder={disk} --set machine.monitor-url={monitor}/ping")
        self.set_up_off_site_copy(south)
        north.ask("health --wait 100s --expect 3")
        self.verify_admin(north)
        until("the monitor gets a request", lambda: "/ping" in requests)

        shutil.rmtree(disk)
        disk.mkdir()
        south.refuses(f"serve {south.folder} --back-up", 5, "not mounted")
        self.assertRegex(self.wait_for_alert("backup_failed"), "(?s)south: .*not mounted.*machine north")

        shutil.rmtree(store)
        wait_for_finding(west, "file_store_unreadable")

        south.stop()
        requests.clear()
        shutil.rmtree(south.folder / "caddy")
        authority = monitor.replace("http", "https")
        south.process = Process.start(south.command(f"{south.arguments('')} --set site.authority={authority}"), south.log, tied=True)
        wait_for_finding(west, "certificate_missing")
        time.sleep(after)
        self.assertEqual(len(self.alerts("backup_failed")), 1, "one machine sends, and at most hourly")

        for machine in (north, west):
            machine.stop()
        digest = self.wait_for_alert("isolated", "Bidding may have stopped")
        print(digest)
        for words in ("[backup_failed]", "[file_store_unreadable]", "[certificate_missing]", "machine south"):
            self.assertIn(words, digest)
        self.assertNotIn("Resolved", digest)
        self.assertNotIn("/ping", requests)
        self.assertEqual(south.ask(f"serve {south.folder} --test-alert")["recipients"], [ADMIN])

        south.stop()
        for folder in (north.folder, south.folder, west.folder, disk):
            shutil.rmtree(folder)
        self.restore_off_site_copy("spare")
        self.wait_for_store(store)
        self.assertEqual(self.house.ask("files verify")["files"], len(photographs))
        self.assertEqual({name: file.read_bytes() for name, file in stored_files(store).items()}, photographs)
        self.assertIn('"bids":1,', self.house.http("/api/sales/may")[1])
        self.assertNotIn(monitor, (self.house.folder / "house.toml").read_text())

    def test_hung_programs(self) -> None:
        """every program is restarted when it hangs, and none because it has no quorum"""
        north, south, west = (Served(self, name) for name in ("north", "south", "west"))
        north.start(f"--domain {DOMAIN} --address 127.0.0.1 --set backups.every=0").open_sale()
        north.ask(f"files move {self.directory}/shared")
        north.ask(f"cluster invite {north.folder} --store-is-shared")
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
