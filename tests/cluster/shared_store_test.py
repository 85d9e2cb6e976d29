"""New photographs need a file store that several machines have."""

import pathlib
import shlex

from file_store_test import REJECTED, stored_files
from harness import ROOT
from machines_test import MachinesTest
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import wait_until

SAMPLE = ROOT / "tools/docs/sample"
OWN_DISK = "/proc/self/cwd/photos"  # Each node has its own working directory.


class SharedStore(MachinesTest):
    COUNT = 3

    def start(self, number: int, *options: str) -> None:
        folder = self.machines.directory / f"disk-{number}"
        folder.mkdir()
        self.machines.start(number, "--listen", self.at(number), *options, prefix=("env", "-C", str(folder)))

    def gavel(self, line: str, code: int = 0, node: int = 1) -> str:
        client = self.machines.client(self.at(node), machine=node)
        got, output, errors = client.run("--timeout", PATIENCE, *shlex.split(line), timeout=COMMAND_LIMIT)
        self.assertEqual(got, code, f"{line}: {output}{errors}")
        return output + errors

    def has_file(self, store: pathlib.Path, start: bytes) -> bool:
        return any(file.read_bytes().startswith(start) for file in stored_files(store).values())

    def test_directory_on_one_machine(self) -> None:
        """a directory on one machine of three accepts documents and archives, but no new photograph until it has moved"""
        store = self.machines.directory / "disk-1/photos"
        self.start(1, "--bootstrap")
        self.machines.wait_for_log(1, "ready")
        for line in (f"files move {OWN_DISK}", "sale add may May", "lot add may/2 --title Vase --start 5 --ownership own",
                     f"lot add may/1 --title Clock --start 5 --ownership own --picture {SAMPLE}/clock.jpg"):
            self.gavel(line)
        before = stored_files(store)
        for number in (2, 3):
            self.start(number, "--join", self.at(1))
        self.machines.wait_for_members(self.at(1), 1, 2, 3)

        add_vase = f"lot photos may/2 {SAMPLE}/vase.jpg"
        for line, node in ((add_vase, 1), (add_vase, 3), (f"sale set may --cover {SAMPLE}/cover.jpg", 2)):
            self.assertIn("gavel files move", self.gavel(line, REJECTED, node))
        self.assertEqual(stored_files(store), before)
        self.gavel(f"lot photos may/2 {SAMPLE}/clock.jpg", node=2)
        self.gavel(f"lot picture may/2 {self.machines.directory}/saved.jpg", node=3)
        for line in ("sale start may --duration 1h", "sale register may --accept --as ann", "bid may/1 5 --as ann --yes",
                     "sale end may --reason over", "ledger house --name Moor --address 'Musterkai 12'", "sale bill may"):
            self.gavel(line)
        self.assertTrue(self.has_file(store, b"%PDF"))
        for line in ("sale add june June", "lot add june/1 --title Rug --start 5", "sale start june --duration 1h",
                     "sale end june --reason over", "sale archive june --yes"):
            self.gavel(line)
        wait_until("the archive is stored", lambda: self.has_file(store, b"GAVLARC"), PATIENCE)

        self.gavel(f"files move {self.machines.directory}/shared")
        self.gavel(f"cluster profile --name Moor --logo {SAMPLE}/logo.png")
        self.gavel(f"files move {OWN_DISK}")
        self.gavel(f"cluster profile --logo {SAMPLE}/lamp.jpg", REJECTED)
