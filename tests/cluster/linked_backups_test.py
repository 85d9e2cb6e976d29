"""What a backup with --previous reads, trusts and repairs, and how long a backup waits for a node."""

import os
import pathlib
import subprocess
import time

from after_restore_test import put_file
from file_store_test import REJECTED, FileStoreTest, stored_files
from harness import PATIENCE

CORRUPT = 1


def decay(file: pathlib.Path) -> None:
    """Corrupts a file as a disk would, without changing its size or write time."""
    before = file.stat()
    file.write_bytes(bytes(before.st_size))
    os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))


class LinkedBackups(FileStoreTest):
    NODES = 1

    def back_up(self, number: int, options: str = "") -> str:
        previous = " ".join(f"--previous {self.directory}/{earlier}.gavel" for earlier in range(1, number))
        return self.gavel(f"cluster backup --separate-files --to {self.directory}/{number}.gavel {previous} {options}")

    def copy(self, number: int, name: str) -> pathlib.Path:
        return self.directory / f"{number}.gavel.files" / name

    def test_rotation(self) -> None:
        """unchanged files are not read until their turn, and damage is then repaired in the store and in every backup"""
        self.gavel("sale add winter Winter")
        self.add_lot(2)
        store = self.status()["location"]
        in_store, in_backups, overwritten = files = list(stored_files(store).values())
        removed = put_file(store, b"a photograph that only the first backup has")
        for file in files:
            os.utime(file, (time.time() - 90 * 86400,) * 2)
        self.back_up(1)
        removed.unlink()
        for file in (in_store, self.copy(1, in_backups.name), self.copy(1, removed.name)):
            decay(file)
        self.assertNotIn("corrupt", self.back_up(2))
        self.gavel("files verify", REJECTED)
        self.gavel(f"cluster verify --file {self.directory}/2.gavel", CORRUPT)

        intact = overwritten.read_bytes()
        for number, file in ((3, overwritten), (4, self.copy(1, overwritten.name))):
            file.write_bytes(bytes(len(intact)))
            self.assertIn("repaired", self.back_up(number))
            self.assertEqual(file.read_bytes(), intact)

        for number in range(1, 5):  # Four weeks pass without a backup.
            record = self.copy(number, ".checked")
            record.write_text(str(int(record.read_text()) - 28 * 86400 * 10**6))
        self.assertIn(f"{removed.name} is corrupt in the older backups", self.back_up(5))
        self.gavel("files verify")
        for number in range(1, 6):
            for file in files:
                copy = self.copy(number, file.name)
                self.assertEqual((copy.read_bytes(), copy.stat().st_nlink), (file.read_bytes(), 5))
        self.assertIn(removed.name, self.back_up(6), "damage that remains is reported again")
        self.copy(1, removed.name).unlink()
        self.assertIn("Copy it from", self.gavel(f"cluster verify --file {self.directory}/1.gavel", CORRUPT))
        self.assertNotIn("corrupt", self.back_up(7))

        for file in (in_store, self.copy(1, in_backups.name)):
            decay(file)
        self.back_up(8, "--verify-files")
        self.gavel("files verify")
        self.gavel(f"cluster verify --file {self.directory}/2.gavel")

    def test_paused_node(self) -> None:
        """a backup waits for a node that pauses during a copy, and starts a copy again that the node has dropped"""
        self.gavel("person add --name Ann")
        node = self.cluster.node(1)
        command = self.client.command("--timeout", PATIENCE, "cluster", "backup", "--to", self.directory / "backup.gavel")
        files = set(node.data.rglob("group-*"))
        with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as backup:
            deadline = time.monotonic() + PATIENCE
            while set(node.data.rglob("group-*")) == files and backup.poll() is None and time.monotonic() < deadline:
                time.sleep(0.002)  # The node's copy of its database exists only briefly.
            self.pause(node)
            time.sleep(11)  # A node keeps an idle export for ten seconds.
            self.resume(node)
            errors = backup.communicate(timeout=2 * PATIENCE)[1]
        self.assertEqual(backup.returncode, 0, errors)
