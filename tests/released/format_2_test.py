#!/usr/bin/env python3
"""Sales, accounts and the shop as version 1.0.0 left them.   format_2_test.py   (the programs: $GAVEL_BIN, or build/bin)"""

import json
import pathlib
import random
import subprocess
import sys
import tempfile
import unittest
from typing import Any

import released

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[2] / folder) for folder in ("tools/cluster", "tests/cluster")]

from corruption_reports import fail_on_corruption  # noqa: E402
from local_cluster import Node  # noqa: E402
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster, PatientPayment  # noqa: E402


class Format2(unittest.TestCase):
    samples = released.FORMAT_2
    groups = ["winter", "shop/products", "shop/customers"]

    def setUp(self) -> None:
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="gavel-released-")))
        fail_on_corruption(self, self.directory)
        self.is_restored = False
        released.unpack("data.tar.xz", self.directory, self.samples)
        for key in self.directory.glob("*.key"):
            key.chmod(0o600)

    def make_cluster(self, directory: pathlib.Path) -> None:
        self.cluster = PatientCluster(directory, "samples", tied=True, options=("--key", str(self.directory / "house.key")))
        # The data remembers ports on 127.0.0.1. If the nodes listened there, concurrent runs would join each other.
        self.cluster.host = "127." + ".".join(str(random.randint(1, 254)) for _ in range(3))
        self.cluster.operators_key = self.directory / "ops.key"
        self.addCleanup(self.cluster.kill_all)

    def output_of(self, *words: object, typed: str) -> str:
        done = subprocess.run(self.cluster.client().command("-o", "json", "--timeout", PATIENCE, *words), input=typed, text=True,
                              capture_output=True, env={"HOME": str(self.directory)}, timeout=COMMAND_LIMIT, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def gavel(self, *words: object, typed: str = "correct horse\n") -> Any:
        return json.loads(self.output_of(*words, typed=typed))

    def answer_to(self, command: str) -> Any:
        answer = self.gavel(*command.split())
        if not self.is_restored:
            return answer
        # A restore adds a note to each unfinished sale, and warns its bidders.
        if command.startswith("sale show"):
            answer["notes"] = [note for note in answer["notes"] if note["what"] != "backed up"]
        return [row for row in answer if row["kind"] != "restored"] if command == "mail list" else answer

    def assert_holds_what_it_held(self) -> None:
        for account in ("ann", "sue", "office"):
            self.gavel("login", account)
        answers = json.loads((self.samples / "answers.json").read_text())
        self.assertGreater(len(answers), 5)
        for command, answer in answers.items():
            self.assertEqual(released.lost(answer, self.answer_to(released.current_spelling(command))), [], command)
        self.gavel("sale", "audit", "winter/1", "--receipt", self.samples / "receipt.json")
        self.gavel("lot", "receipt", "verify", self.samples / "receipt.json")

    def backup(self) -> pathlib.Path:
        return self.samples / "house.gavel"

    def start_on_the_data(self) -> None:
        self.make_cluster(self.directory)
        for number in (1, 2, 3):
            self.cluster.nodes.append(Node(self.cluster, number))
            self.cluster.launch(self.cluster.nodes[-1])
        self.cluster.wait_serving(self.cluster.nodes)
        self.cluster.wait_joined()

    def test_nodes_go_on_with_the_data(self) -> None:
        self.start_on_the_data()
        self.assert_holds_what_it_held()
        for group in self.groups:
            self.gavel("cluster", "verify", group)

    def test_a_cluster_is_founded_from_the_backup(self) -> None:
        self.make_cluster(self.directory / "again")
        self.cluster.start_from(self.backup(), 1)
        self.is_restored = True
        self.assert_holds_what_it_held()

    def test_the_payment_service_opens_its_journal(self) -> None:
        self.make_cluster(self.directory)
        service = PatientPayment(self.directory)
        self.addCleanup(service.kill)
        service.restart("--cluster", "samples")
        self.assertTrue(service.journal())


if __name__ == "__main__":
    unittest.main()
