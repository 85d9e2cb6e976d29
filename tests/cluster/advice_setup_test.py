"""Follows the advice for a wrong clock, key, limit, payment service or file store, until the cluster is healthy."""

import contextlib
import json

from advice_nodes_test import NodeAdviceTest
from advice_test import FAKETIME
from harness import APPROVING
from live_files import write_atomically
from local_cluster import Node
from patient_cluster import PATIENCE, PatientCluster
from processes import Process, wait_until
from served import PHOTO
from zmtp import Peer

FILE_LIMIT = 384


class Machines(NodeAdviceTest):
    def make_cluster(self) -> PatientCluster:
        self.clock = self.directory / "clock"
        self.set_clock(0)
        self.prefixes = {"n2": ["prlimit", f"--nofile={FILE_LIMIT}"],
                         "n3": ["env", f"LD_PRELOAD={FAKETIME}", f"FAKETIME_TIMESTAMP_FILE={self.clock}", "FAKETIME_NO_CACHE=1",
                                "FAKETIME_DONT_FAKE_MONOTONIC=1"]}
        return PatientCluster(self.directory, tied=True, options=self.OPTIONS, prefix=lambda node: self.prefixes.get(node.name, []))

    def set_clock(self, seconds: int) -> None:
        write_atomically(self.clock, f"{seconds:+}\n")

    def connect(self, node: Node, connections: contextlib.ExitStack, timeout: int) -> None:
        """Opens as many idle connections as the low limit allows files. Raises OSError if the node does not accept one."""
        for _ in range(FILE_LIMIT):
            connections.callback(Peer(node.address(), timeout=timeout).close)

    def test_clock_and_file_limit(self) -> None:
        """the advice for clock_offset and connection_limit leads to a healthy cluster"""
        self.auction_with_bid()
        self.set_clock(300)
        self.wait_for("clock_offset", node="n3")
        self.set_clock(0)
        self.assert_healthy()

        # `gavel health` cannot connect to a node at its limit either, so the test reads the log.
        node = self.cluster.node(2)

        def at_limit() -> bool:
            with contextlib.suppress(OSError):
                self.connect(node, connections, timeout=2)
            return self.logs(node, r"ulimit -n.*\[connection_limit\]")
        with contextlib.ExitStack() as connections:
            wait_until("n2 logs connection_limit", at_limit, PATIENCE)
        self.stop(node)
        self.prefixes[node.name] = ["prlimit", f"--nofile={2 * FILE_LIMIT}"]
        self.restart(node)
        with contextlib.ExitStack() as connections:
            self.connect(node, connections, timeout=PATIENCE)
            self.assert_healthy()


class Keys(NodeAdviceTest):
    NODES = 1

    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        for arguments in (["right.key"], ["wrong.key"], ["--from", "right.key", "--operator", "ops.key"]):
            cluster.keygen(*arguments)
        cluster.operators_key = self.directory / "ops.key"
        return cluster

    def options_of(self, number: int) -> list[str]:
        return ["--key", str(self.directory / "right.key")]

    def test_wrong_key(self) -> None:
        """the advice for key_mismatch leads to a healthy cluster"""
        first = self.cluster.node(1)
        joiner = self.cluster.add_node(["--key", str(self.directory / "wrong.key")])
        self.wait_for("key_mismatch", first)
        self.stop(joiner)
        joiner.options = self.options_of(joiner.number)
        self.restart(joiner)
        self.assert_healthy()


class Services(NodeAdviceTest):
    NODES = 1

    def restart_with(self, *options: str) -> None:
        node = self.cluster.node(1)
        self.stop(node)
        node.options = [*self.options_of(node.number), *options]
        self.restart(node)

    def test_payments(self) -> None:
        """the advice for no_payment_service and payments_pending leads to a healthy cluster and a paid invoice"""
        address = self.start_payment(*APPROVING)
        self.restart_with("--payment", address)
        for line in ("sale add winter Winter", "lot add winter/1 --title Clock --start 50", "sale register winter --accept --as ann",
                     "sale start winter --duration 1h", "bid winter/1 50 --as ann", "sale end winter --reason late --yes",
                     "sale bill winter"):
            self.client.ask(*line.split())
        self.payment.kill()
        payer = Process.start(self.client.command("--timeout", PATIENCE, "sale", "pay", "winter-0001", "--as", "ann"),
                              self.directory / "payer.log", tied=True)
        self.addCleanup(payer.kill)
        self.wait_for("payments_pending")
        payer.kill()

        self.restart_with()
        self.wait_for_advice("no_payment_service", "Restart it with --payment HOST:PORT")
        self.restart_with("--payment", address)
        self.wait_for("payments_pending")
        self.restart_payment(*APPROVING)
        wait_until("the invoice is settled", lambda: self.client.ask("sale", "invoices", "winter")[0]["state"] == "settled", PATIENCE,
                   interval=0.3)
        self.assert_healthy()
        self.assertEqual(list(self.payment.journal().values()), ["approved"])

    def test_unmounted_file_store(self) -> None:
        """the advice for file_store_unreadable and file_store_unwritable leads to a healthy cluster"""
        store = self.directory / "photos"
        self.client.ask("files", "move", store)
        self.assert_healthy()
        unmounted = store.rename(self.directory / "unmounted")
        self.wait_for("file_store_unreadable")
        status = json.loads(self.client.run("--timeout", 20, "-o", "json", "files", "status")[1])
        self.assertEqual([node["readable"] for node in status["nodes"]], [False])
        unmounted.rename(store)
        self.assert_healthy()

        (store / "files").touch()  # Not even root can create a file below it.
        self.client.ask("sale", "add", "spring", "Spring")
        self.assertNotEqual(self.client.run("lot", "add", "spring/1", "--title", "Clock", "--start", 5, "--picture", PHOTO)[0], 0)
        self.wait_for("file_store_unwritable")
        (store / "files").unlink()
        self.assert_healthy()
        self.assertEqual(list(store.glob("files/*/*")), [])
