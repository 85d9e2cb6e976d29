"""The backups and the file store of `gavel serve`: last copies, repairs, disks, buckets and the off-site copy."""

import contextlib
import fcntl
import json
import os
import pathlib
import re
import shutil
import subprocess
import textwrap
import time
from unittest import mock

import procfs
from after_restore_test import make_old, put_file
from awkward_bucket import REGION, AwkwardBucket
from examples_test import commands
from file_store_test import REJECTED, UNAVAILABLE, stored_files
from harness import ROOT
from live_files import write_atomically
from processes import plain_environment, stat_of
from restic_repository import create_repository
from served import ADVICE, PATIENCE, Served, ServeTest, until

CORRUPT, NOT_FOUND = 1, 4
SIZES = 2  # The files that make up the sample photograph.
OFF_SITE = "tools/docs/how-to/copy-backups-off-site.md"


def dated(folder: pathlib.Path, days_ago: int) -> pathlib.Path:
    return folder / time.strftime("backup-%Y%m%dT%H%M%SZ", time.gmtime(time.time() - 86400 * days_ago))


def day_of(backup: pathlib.Path) -> str:
    return backup.name.partition("T")[0]


def contents_of(folder: pathlib.Path) -> dict[pathlib.Path, bytes]:
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


class KeyedBucket(AwkwardBucket):
    """It accepts one access key, and records downloads."""

    def __init__(self, key: str) -> None:
        super().__init__()
        self.key = key
        self.downloads: set[str] = set()
        self.refusals.append(0)
        self.settings = f"--set files.store={self.url} --set files.region={REGION} --set files.access-key={key} --set files.secret-key=x"

    def respond(self, method: str, target: str, authorization: str, body: bytes) -> tuple[int, bytes]:
        if f"Credential={self.key}/" not in authorization:
            return 403, b""
        if method == "GET" and target.startswith("/photos/files/"):
            self.downloads.add(target)
        return super().respond(method, target, authorization, body)

    def files(self) -> dict[str, bytes]:
        return {key: data for key, data in list(self.objects.items()) if key.startswith("files/")}


class HouseBackupTest(ServeTest):
    def open_house(self, options: str = "") -> Served:
        self.house = Served(self, "north").start(f"--set backups.every=0 --set 'machine.options=--retain-closed 1' {options}")
        self.house.open_sale()
        return self.house

    def store(self) -> pathlib.Path:
        return pathlib.Path(self.house.ask("files status")["location"])

    def wait_for_store(self, location: object) -> None:
        def has_moved() -> bool:
            status = json.loads(self.house.run("files status -o json").stdout or "{}")
            return status.get("location") == str(location) and not status["moving_from"]
        until(f"the files are in {location}", has_moved)

    def archive_sale(self) -> pathlib.Path:
        """Returns the node's own copy."""
        for line in ("sale end may --reason test", "sale archive may --unsettled"):
            self.house.ask(line, "office")
        copy = self.house.folder / "data/node/archive/may.gavel"
        until("the sale's replica has retired", copy.exists)
        return copy

    def back_up(self) -> pathlib.Path:
        return pathlib.Path(self.house.ask(f"serve {self.house.folder} --back-up")["backup"])

    def fail_to_back_up(self, words: str) -> None:
        self.house.refuses(f"serve {self.house.folder} --back-up", UNAVAILABLE, words)

    def backups(self, kind: str) -> list[pathlib.Path]:
        return sorted(self.house.folder.glob(f"backups/{kind}-*"))

    def lose_everywhere(self, file: pathlib.Path) -> None:
        for copy in list(self.house.folder.rglob(file.name)):
            copy.unlink()

    def wait_for_findings(self, *codes: str) -> None:
        known = {"backup_failed", "backup_command_failed", "off_site_copy_failed", "file_missing"}
        until(f"health reports {codes}", lambda: self.house.gaps() & known == set(codes))


class LastCopies(HouseBackupTest):
    def test_archived_sale(self) -> None:
        """a backup repairs an archived sale and its photographs, and is partial until what is lost everywhere is given up"""
        house = self.open_house("--set backups.keep=1")
        store = self.store()
        photographs = {file: file.read_bytes() for file in stored_files(store).values()}
        own_copy = self.archive_sale()

        def pieces() -> list[pathlib.Path]:
            return [file for file in stored_files(store).values() if file.read_bytes().startswith(b"GAVLARC")]
        for piece in pieces():
            piece.write_bytes(b"damaged")
        self.back_up()  # Only the node has a copy.
        house.ask("files verify")
        own_copy.unlink()

        lost, damaged = photographs
        lost.unlink()
        for file in (damaged, *pieces()):
            file.write_bytes(b"damaged")
        self.assertEqual([self.back_up()], self.backups("backup"))
        self.assertEqual({file: file.read_bytes() for file in photographs}, photographs)
        house.ask("files verify")

        for file in (lost, *pieces()):
            self.lose_everywhere(file)
        unused = put_file(store, b"an unused photograph")
        self.fail_to_back_up("2 files of the file store are missing")
        self.wait_for_findings("backup_failed", "file_missing")
        house.refuses("files clean --yes", UNAVAILABLE, "may is unreadable")
        house.refuses(f"files give-up {damaged.name} --yes", NOT_FOUND, "not a lost file")
        self.assertEqual(house.ask(f"files give-up {lost.name} --yes")["given_up"], [lost.name])
        house.refuses("files verify", REJECTED, "give-up")
        house.ask("files give-up --yes")
        self.assertTrue(unused.exists())
        for file in stored_files(store).values():
            make_old(file)
        house.ask("files clean --yes")
        self.assertEqual((unused.exists(), damaged.exists()), (False, True))
        self.assertEqual(len(house.ask("files verify")["given_up"]), 2)
        house.ask(f"cluster verify --file {self.back_up()}")
        self.assertEqual(self.backups("partial"), [])
        self.wait_for_findings()

    def test_failed_move(self) -> None:
        """a move to the store of the settings is soon tried again after it fails"""
        store = self.directory / "store"
        store.mkdir()
        (store / "gavel-store").mkdir()  # The node cannot write its marker.
        house = self.open_house(f"--set files.store={store}")
        until("the move has failed", lambda: "failed; retrying" in house.log.read_text())
        (store / "gavel-store").rmdir()
        self.wait_for_store(store)
        self.assertEqual(len(stored_files(store)), 2)

    def test_lost_store(self) -> None:
        """partial backups keep the last copy of a file and of the journal, and nothing writes to a lost store's mount point"""
        old, new = self.directory / "old", self.directory / "new"
        house = self.open_house(f"--set files.store={old}")
        self.wait_for_store(old)
        lost, *others = stored_files(old).values()
        lost.unlink()
        self.fail_to_back_up("is partial")
        shutil.rmtree(old)
        old.mkdir()
        self.fail_to_back_up("is partial")
        _, last_with_journal = self.backups("partial")
        broken = house.folder / "data/payment/stripe-test"
        broken.mkdir()
        (broken / "payments.db").write_text("damaged")
        for words in ("is partial", "cannot copy the payment journal", "; the photographs and other files are missing"):
            self.fail_to_back_up(words)
        self.assertEqual(self.backups("partial")[:-3], [last_with_journal])

        house.ask(f"files use {new} --yes")
        house.ask(f"cluster restore {self.backups('partial')[-1]} --files")
        self.assertEqual(stored_files(new).keys(), {file.name for file in others})
        house.stop()
        house.start()
        until("the log explains the setting", lambda: f"the files stay in {new}" in house.log.read_text())
        self.assertEqual((self.store(), list(old.iterdir())), (new, []))


class Disks(HouseBackupTest):
    def test_backup_disk(self) -> None:
        """a backup notices that its disk is not mounted, does not fill it, and makes room without losing a file"""
        disk = self.directory / "disk"
        house = self.open_house(f"--set backups.folder={disk}")
        first = self.back_up()
        covered = disk.rename(self.directory / "covered")  # The backups move to a new disk, but the marker stays.
        disk.mkdir()
        (covered / first.name).rename(first)
        self.back_up()
        disk.rename(self.directory / "unplugged")
        covered.rename(disk)
        self.fail_to_back_up("not mounted")
        shutil.rmtree(disk)
        disk.mkdir()
        self.fail_to_back_up("not mounted")
        self.assertEqual(list(disk.iterdir()), [])
        self.wait_for_findings("backup_failed")
        house.stop()
        self.assertNotIn("backup_failed", house.start().gaps(), "without a schedule, the finding would never end")

        shutil.copytree(self.directory / "unplugged", disk, dirs_exist_ok=True)  # These stay under the mount point.
        if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=8m,mode=700", "tmpfs", disk], check=False).returncode != 0:
            self.skipTest("mounting a small file system needs root")
        self.addCleanup(subprocess.run, ["umount", "--lazy", disk], check=False, capture_output=True)
        (disk / ".gavel-backups").touch()
        kept = self.back_up()
        self.wait_for_findings()
        large = put_file(self.store(), bytes(shutil.disk_usage(disk).free - 500_000))
        self.fail_to_back_up("too full")
        self.assertEqual([path for path in disk.iterdir() if path.is_dir()], [kept])

        large.unlink()
        old = [dated(disk, days) for days in range(35, 20, -1)]  # The first two are surplus.
        for backup in old:
            (backup / "cluster.gavel.files").mkdir(parents=True)
        name, lost = stored_files(self.store()).popitem()
        lost.unlink()
        (kept / "cluster.gavel.files" / name).rename(old[0] / "cluster.gavel.files" / name)
        (old[0] / "cluster.gavel").touch()
        (old[1] / "cluster.gavel").write_bytes(bytes(shutil.disk_usage(disk).free))
        house.refuses(f"serve {house.folder} --back-up", 0, f"keeping {old[0].name}")
        *others, latest = sorted(disk.glob("backup-*"))
        self.assertEqual(others, [*old[2 if day_of(kept) == day_of(latest) else 3:], kept])
        house.ask("files verify")

        house.stop()
        house.start("--set backups.every=24h")
        subprocess.run(["umount", "--lazy", disk], check=True)
        self.wait_for_findings("backup_failed")
        self.assertEqual(len(list(disk.glob("backup-*"))), 2)


class History(HouseBackupTest):
    def test_extra_backups_and_restores(self) -> None:
        """extra backups spare the history, and a restore says what it chose and kept, and is backed up at once"""
        house = self.open_house("--set backups.keep=6 --set payment.provider=none")
        folder, first = house.folder / "backups", self.back_up()
        history = [shutil.copytree(first, dated(folder, days)) for days in (9, 8, 7, 5, 4, 3, 2)]
        for _ in range(3):
            latest = self.back_up()
        self.assertEqual([backup.exists() for backup in (*history, first)], [False, False, day_of(first) == day_of(latest), *[True] * 5])
        shutil.rmtree(history[2], ignore_errors=True)
        house.stop()

        # Another machine takes the backup that is due, while this one waits for the lock.
        with (folder / ".lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            for backup in self.backups("backup")[4:]:
                backup.rename(self.directory / backup.name)
            house.start(f"--set backups.every=1h --set 'machine.backup-command=echo $BACKUP > {self.directory}/copied'")
            until("the scheduled backup waits", lambda: "waiting for another backup" in house.log.read_text())
            (self.directory / latest.name).rename(latest)
        until("this machine copies it off site", (house.folder / "data/backup-copied").exists)
        self.assertEqual((self.directory / "copied").read_text(), f"{latest}\n")
        self.assertEqual(self.backups("backup")[4:], [latest])

        future = shutil.copytree(latest, dated(folder, -400))
        written_last = self.back_up()
        house.stop()
        shutil.rmtree(house.folder / "data/node/log")
        house.refuses(house.arguments(""), CORRUPT, "If it is the only node, restore a backup")
        house.refuses(f"serve {house.folder} --restore", REJECTED, f"gavel serve {house.folder} --restore {house.folder}.old/backups")
        shutil.rmtree(house.folder / "data")
        house.refuses(f"serve {house.folder} --restore", REJECTED, f"{written_last}, which was written last, or {future}")

        before = self.backups("backup")
        house.start(f"--restore {before[0]}")
        self.assertIn(f"{before[0]}, taken ", house.log.read_text())
        self.assertRegex(house.log.read_text(), r"(?s)[45] days ago.*backup's: backups.every, machine.backup-command\. ")
        self.assertNotIn("cluster key", house.log.read_text())
        until("the restored house is backed up", lambda: "backup written" in house.log.read_text())
        self.assertEqual((len(self.backups("backup")), all(backup.exists() for backup in before)), (8, True))
        latest = self.back_up()
        self.assertEqual((len(self.backups("backup")), future.exists()), (8, False))
        house.stop()

        other = Served(self, "south")
        other.ask(other.arguments("--check --set backups.every=2h"))
        log = other.start(f"--restore {folder}").log.read_text()
        self.assertRegex(log, rf"(?s)using the backup {latest}.*payment.provider, backups.every, backups.keep")
        other.stop()
        subprocess.run(re.findall(r"run: (cp .*)", log)[0].split(), check=True)
        other.start().ask(f"--key {house.folder}/keys/operator.key files verify")


class Rehearsal(HouseBackupTest):
    def test_beside_the_house(self) -> None:
        """a rehearsal only warns of a missing certificate, and changes neither the real store nor the real backups"""
        real = self.directory / "real"
        self.open_house(f"--set files.store={real}/store --set backups.folder={real}/backups --set backups.keep=1")
        self.wait_for_store(real / "store")
        until("the node has recorded that it reads the store", lambda: any(real.glob("store/readers/*")))
        self.back_up()
        before = contents_of(real)
        self.house = house = Served(self, "south")
        site = "--set site.certificate=gone.pem --set site.certificate-key=gone.pem --set site.url=https://bid.example"
        house.refuses(house.arguments(f"--restore {real}/backups --check {site}"), 0, "gone.pem")
        house.start(re.sub(r"=\S+", "=", site))
        until("the store refuses the rehearsal", lambda: "file store of another cluster" in house.log.read_text())
        house.ask("files verify")
        self.assertEqual([self.back_up()], self.backups("backup"))
        self.assertEqual(contents_of(real), before)


class Timer(ServeTest):
    def test_last_copy(self) -> None:
        """the timer's script keeps the newest copy of a missing group"""
        client = self.directory / "gavel"
        client.write_text('#!/bin/sh\ntouch "$4"; echo "  may is missing: no replica" >&2; exit 5\n')
        client.chmod(0o755)
        old = [self.directory / f"partial-2020010{day}T030000Z.gavel" for day in range(1, 6)]
        for file, missing in zip(old, ("june", "june", "may", "may", "may")):
            file.touch()
            file.with_suffix(".gavel.missing").write_text(missing + "\n")
        environment = {"PATH": f"{self.directory}:{os.environ['PATH']}", "DIRECTORY": str(self.directory)}
        done = subprocess.run([ROOT / "tools/package/gavel-backup"], env=environment, capture_output=True, timeout=PATIENCE, check=False)
        self.assertEqual((done.returncode, done.stderr), (UNAVAILABLE, b"  may is missing: no replica\n"))
        self.assertEqual(sorted(self.directory.glob("*.gavel"))[:-1], [old[1], *old[3:]])

    def test_wrong_clock(self) -> None:
        """backups from a clock that was ahead push out neither the new backup nor the history"""
        client = self.directory / "gavel"
        client.write_text('#!/bin/sh\necho new > "$4"\n')
        client.chmod(0o755)
        for year, text in ((2020, "past"), (2998, "future"), (2999, "future")):
            (self.directory / f"backup-{year}0101T030000Z.gavel").write_text(text)
        environment = {"PATH": f"{self.directory}:{os.environ['PATH']}", "DIRECTORY": str(self.directory), "KEEP": "2"}
        subprocess.run([ROOT / "tools/package/gavel-backup"], env=environment, capture_output=True, timeout=PATIENCE, check=True)
        self.assertEqual([file.read_text() for file in sorted(self.directory.glob("*.gavel"))], ["past", "new\n"])


class Buckets(HouseBackupTest):
    def test_providers(self) -> None:
        """a backup downloads only changed files, repairs a bucket, and the files move to a provider with other keys"""
        self.enterContext(mock.patch.dict(os.environ, no_proxy="127.0.0.1"))
        old, new = KeyedBucket("old"), KeyedBucket("new")
        for stop in (old.server_close, old.shutdown, new.server_close, new.shutdown):
            self.addCleanup(stop)
        house = self.open_house(old.settings)
        self.wait_for_store(old.url)
        files = old.files()
        for downloads in (SIZES, 0):
            old.downloads.clear()
            self.back_up()
            self.assertEqual(len(old.downloads), downloads)
        house.ask(f"serve {house.folder} --back-up --verify-files")
        self.assertEqual(len(old.downloads), SIZES)
        del old.objects[min(files)]
        old.objects[max(files)] = b"cut"
        self.back_up()
        self.assertEqual(old.files(), files)

        house.stop()
        house.start(f"{new.settings} --set files.former-access-key=old --set files.former-secret-key=x")
        self.wait_for_store(new.url)
        self.assertEqual(new.files(), files)
        house.ask(f"files move {new.url} --take-over")  # The region comes from the settings.

    def test_second_machine(self) -> None:
        """files.store takes effect on a machine that does not run the payment service, and one machine's copy is enough"""
        house = self.open_house(f"--address 127.0.0.1 --set backups.folder={self.directory}/disk --set machine.backup-command=true")
        default = self.store()
        house.ask(f"files move {self.directory}/for-the-invitation")
        house.ask(f"cluster invite {house.folder} --store-is-shared --to house.invite")
        house.ask(f"files move {default}")  # As in a house that grew with an older release.
        shutil.rmtree(self.directory / "disk")
        south = Served(self, "south").start(f"--join {self.directory}/house.invite --set files.store={self.directory}/shared")
        self.assertIn(f"warning: backups.folder is {self.directory}/disk, which is missing", south.log.read_text())
        until("health advises only a monitor", lambda: south.gaps() & ADVICE == {"no_monitor"})
        self.wait_for_store(self.directory / "shared")
        self.assertEqual(len(stored_files(self.directory / "shared")), SIZES)
        house.ask(f"files move {default}")
        house.ask(f"cluster invite {house.folder} --to replacement.invite")


class OffSiteTest(HouseBackupTest):
    def setUp(self) -> None:
        super().setUp()
        self.repository = self.directory / "gavel-backups"
        self.variables = {"RESTIC_REPOSITORY": str(self.repository), "RESTIC_PASSWORD": "s3cret"}
        self.settings = f"--set machine.restic-repository={self.repository} --set machine.restic-password=s3cret"

    def localized(self, text: str, house: Served) -> str:
        """Puts the manual's house and bucket into the test's folder."""
        text = re.sub(r"s3:https://[^/]+", str(self.directory), text)
        return text.replace("/var/lib/gavel-house", str(house.folder)).replace("...", "s3cret")

    def shell(self, line: str, house: Served) -> str:
        environment = {**plain_environment(), "PATH": f"{self.programs}:{os.environ['PATH']}", "HOME": str(self.directory)}
        done = subprocess.run(["sh", "-ec", self.localized(line, house)], env=environment, text=True, capture_output=True, check=False,
                              timeout=PATIENCE)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr

    def restic(self, *arguments: str, folder: pathlib.Path | None = None) -> str:
        return subprocess.check_output(["restic", "--no-cache", *arguments], env={**plain_environment(), **self.variables}, cwd=folder,
                                       text=True, timeout=PATIENCE)

    def snapshots(self) -> dict[str, str]:
        """The IDs, by the name of the folder that was copied."""
        return {pathlib.Path(one["paths"][0]).name: one["id"][:8] for one in json.loads(self.restic("snapshots", "--json"))}

    def let_a_day_pass(self) -> None:
        (record,) = self.house.folder.glob("data/restic-copied-*")
        write_atomically(record, "0 " + record.read_text().split()[1])

    def set_up_off_site_copy(self, house: Served) -> None:
        (settings,) = re.findall(r"(?s)```toml\n(.*?) *```", (ROOT / OFF_SITE).read_text())
        file = house.folder / "house.toml"
        file.write_text(file.read_text().replace("[machine]\n", "[machine]\n" + self.localized(textwrap.dedent(settings), house)))
        check, restart, back_up = commands(OFF_SITE, "Set up the copy")
        self.assertIn("password and keys away from this machine", self.shell(check, house))
        self.assertEqual(restart, "systemctl restart gavel-serve")
        house.stop()
        house.start()
        self.assertRegex(self.shell(back_up, house), r"copied backup-\w+ to the restic repository")
        self.assertEqual(list(house.folder.glob("findings/*_failed")), [])

    def restore_off_site_copy(self, name: str) -> None:
        self.house = Served(self, name)
        *download, start = commands(OFF_SITE, "Restore from the copy")
        self.shell("\n".join(download), self.house)
        self.assertEqual(start, "systemctl enable --now gavel-serve")
        self.house.start()


class ResticUpkeep(OffSiteTest):
    def test_daily_work(self) -> None:
        """the daily work prunes only Gavel's snapshots, also after a restore, and reports damage and a missing repository"""
        house = self.open_house("--set backups.keep=1")
        self.back_up()
        create_repository(self.repository, "s3cret")
        self.restic("backup", ".", folder=house.folder / "backups")  # The script for version 1.4.0 copied the whole folder.
        house.stop()
        with mock.patch.dict(os.environ, self.variables):
            self.house = house = Served(self, "south").start(f"--restore {self.settings}")
        for pid in house.children().values():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                self.assertNotIn("s3cret", procfs.read(pid, "environ"))
        older = self.back_up().name
        house.ask("login office", "office")
        house.ask("sale add june June", "office")
        self.back_up()
        house.stop()

        with mock.patch.dict(os.environ, self.variables):
            self.house = house = Served(self, "west").start(f"--restore restic:{self.snapshots()[older]} {self.settings}")
        self.assertEqual([house.http(f"/api/sales/{sale}")[0] for sale in ("may", "june")], [200, 404])
        latest = self.back_up().name
        self.assertEqual(len(self.snapshots()), 4)
        self.let_a_day_pass()
        until("the repository is pruned", lambda: "checked and pruned" in house.log.read_text())
        self.assertEqual(self.snapshots().keys(), {"backups", latest})

        # The largest pack has file contents. Restic would retry a missing pack of directory entries for minutes.
        max(self.repository.glob("data/*/*"), key=lambda pack: pack.stat().st_size).unlink()
        self.let_a_day_pass()
        self.wait_for_findings("off_site_copy_failed")
        self.assertIn("restic check exited", house.run("health --production").stdout)
        shutil.rmtree(self.repository)
        house.refuses(f"serve {house.folder} --back-up", 0, "no longer exists")
        self.assertFalse(self.repository.exists())
        house.stop()
        house.start(f"--set machine.restic-repository={self.directory}/another")
        until("the backup is copied again", lambda: f"copied {self.backups('backup')[-1].name}" in house.log.read_text())
        self.wait_for_findings()
        self.assertEqual(len(list(self.directory.glob("another/snapshots/*"))), 1)

    def test_mistakes_on_a_new_server(self) -> None:
        """a wrong password and an empty house leave the copy alone, and the advice restores into the service's folder"""
        create_repository(self.repository, "s3cret")
        old = self.open_house(self.settings)
        old.ask(f"serve {old.folder} --check --set backups.keep=20")
        old.refuses(f"serve {old.folder} --back-up", 0, "house.toml has changed")
        self.house.stop()
        before, house = contents_of(self.repository), Served(self, "south")
        house.refuses(house.arguments("--restore restic:latest"), 2, "export RESTIC_REPOSITORY")
        for wrong in ("password=", "environment=KEY", "repository=bucket/backups", f"repository={house.folder}/copy"):
            house.refuses(house.arguments(f"--check {self.settings} --set machine.restic-{wrong}"), 2, "restic-" + wrong.split("=")[0])
        for name, code, words in (("RESTIC_PASSWORD", UNAVAILABLE, "wrong password"), ("RESTIC_REPOSITORY", NOT_FOUND, "no repository")):
            with mock.patch.dict(os.environ, {**self.variables, name: "mistyped"}):
                house.refuses(house.arguments("--restore"), code, words)
            self.assertFalse(house.folder.exists())
        house.start(f"--set backups.every=0 {self.settings} --set 'machine.backup-command=touch {self.directory}/ran'")
        house.refuses(f"serve {house.folder} --back-up", 0, "a house with another cluster key")
        self.assertTrue((self.directory / "ran").exists())
        house.stop()
        with mock.patch.dict(os.environ, self.variables):
            (advice,) = re.findall(r"run: (mv .* && .*)", house.run(f"serve {house.folder} --restore --check").stderr)
            self.shell(advice, house)
        house.start().api("sales/may")
        self.assertEqual(contents_of(self.repository), before)


class OffSite(OffSiteTest):
    def test_restic(self) -> None:
        """the manual's restic copy alone restores a house with every photograph, and --check finds damage"""
        house = self.open_house()
        self.archive_sale()
        files = {name: file.read_bytes() for name, file in stored_files(self.store()).items()}
        self.set_up_off_site_copy(house)
        until("health advises only a monitor", lambda: house.gaps() & ADVICE == {"no_monitor"})
        house.stop()
        shutil.rmtree(house.folder)

        before = contents_of(self.repository)
        self.restore_off_site_copy("south")
        house = self.house
        self.assertEqual(house.ask("files verify")["files"], SIZES + 2)  # The archive and its list of files.
        self.assertEqual({name: file.read_bytes() for name, file in stored_files(self.store()).items()}, files)
        self.assertEqual({file.name for file in contents_of(house.folder / "downloaded")}, {"house.toml", "cluster.key"})
        backup = self.back_up()
        self.assertEqual(contents_of(self.repository), before)

        def advice() -> set[str]:
            findings = json.loads(house.run("health --production -o json").stdout)["findings"]
            return {one["code"] for one in findings if one["health"] == "healthy"}
        until("health says that the copies have ended, without failing for it", lambda: advice() >= {"no_off_site_copy", "no_monitor"})

        spare = Served(self, "west")
        for file in (backup / "cluster.gavel", backup / "cluster.gavel.files" / min(files), next(backup.glob("payment/*/*"))):
            intact = file.read_bytes()
            file.write_bytes(intact[:len(intact) // 2])
            spare.refuses(spare.arguments(f"--restore {backup} --check"), CORRUPT, file.name)
            self.assertFalse(spare.folder.exists())
            file.write_bytes(intact)

    def test_failing_command(self) -> None:
        """a backup command that fails or hangs is a finding, the backup still counts, and only the command is retried"""
        script, pid = self.directory / "copy", self.directory / "pid"
        house = self.open_house(f"--set 'machine.backup-command=sh {script}' --set machine.backup-command-timeout=3s")
        for text, words in (("exit 7", "exited with code 7"), (f"sleep 300 & echo $! > {pid}; wait", "did not finish within 3s")):
            script.write_text(text)
            house.refuses(f"serve {house.folder} --back-up", 0, words)
        until("the command's child has ended", lambda: (stat_of(int(pid.read_text())) or "Z")[0] == "Z")
        self.wait_for_findings("backup_command_failed")
        backups = self.backups("backup")
        pid.unlink()
        house.stop()
        house.start("--set machine.backup-command-timeout=1h")
        until("the failed command runs again", pid.exists)
        house.stop()
        script.write_text(f'test "$BACKUP" = {backups[-1]} && cd "$BACKUP" && sha256sum --check SHA256SUMS')
        house.start()
        self.wait_for_findings()
        self.assertEqual(self.backups("backup"), backups)
