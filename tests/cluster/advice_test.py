"""Each test causes a fault, checks the code that `gavel health` reports, and follows its advice to a healthy cluster."""

import functools
import json
import os
import re
import shutil
from typing import Any

from harness import ClusterTest
from faults import heal, inject
from live_files import write_atomically
from patient_cluster import PATIENCE, PatientCluster
from ports import own_ports
from local_cluster import Node
from processes import wait_until

Finding = dict[str, Any]
FAKETIME = "/usr/$LIB/faketime/libfaketime.so.1"


class AdviceTest(ClusterTest):
    LANE = "idle"
    NODES = 3
    RECORDS = False
    OPTIONS = ("--hold-down", "600000", "--replace-after", "1")

    def start_nodes(self) -> None:
        self.cluster.keeps_addresses = True
        super().start_nodes()

    def findings(self, *through: Node) -> list[Finding]:
        client = self.cluster.client(list(through) or [node for node in self.cluster.live() if node.address()])
        return json.loads(client.run("-o", "json", "--timeout", "1", "health", timeout=PATIENCE)[1])["findings"]

    def wait_for(self, code: str, *through: Node, **keys: str) -> Finding:
        """Waits for a finding with this code that gives advice. `keys` are further values that it must have."""
        def found() -> Finding | None:
            findings = self.findings(*through)
            setattr(found, "problem", json.dumps(findings, indent=1))
            return next((one for one in findings if one["code"] == code and keys.items() <= one.items()), None)
        finding = wait_until(f"health reports {code}", found, PATIENCE, interval=0.3)
        self.say(f"{finding['node'] or finding['group'] or 'cluster'}: {finding['what']} [{code}]")
        return finding

    def follow(self, finding: Finding, **placeholders: object) -> None:
        """Runs the last command that the finding names."""
        words = [placeholders.get(word, word) for word in finding["what"].rpartition(": gavel ")[2].split()]
        prompts = words[1] in ("recover", "remove", "sync-time")
        code, output, errors = self.client.run(*words, *(["--yes"] if prompts else []), timeout=PATIENCE)
        self.say(f"$ gavel {' '.join(map(str, words))}\n{output}{errors}")
        self.assertEqual(code, 0)

    def assert_healthy(self) -> None:
        code, output, _ = self.client.run("health", "--wait", f"{PATIENCE}s", "--expect", len(self.cluster.live()))
        self.assertEqual(code, 0, output)

    def logs(self, node: Node, pattern: str) -> bool:
        return re.search(pattern, node.log.read_text()) is not None

    def bidders_of(self, auction: str) -> list[str]:
        return [row["bidder"] for row in self.client.ask("auction", "history", auction)]


class Disks(AdviceTest):
    NODES = 5

    def test_stalled_disks(self) -> None:
        """health names a disk that hangs while idle or while it writes the log, and is content when the disks respond"""
        idle, busy = self.cluster.node(2), self.cluster.node(3)
        pipe = self.directory / "pipe"
        os.mkfifo(pipe)
        pipe = pipe.rename(idle.data / "probe")  # Opening a pipe that has no reader blocks, as a frozen file system does.
        inject(busy, sync_delay=9000)
        self.client.add_item("a lamp")
        wait_until("the idle node notices without any request", lambda: "[disk_stalled]" in idle.log.read_text(), PATIENCE, interval=0.2)
        self.assertIn(str(idle.data), self.wait_for("disk_stalled", node=idle.name)["what"])
        self.wait_for("disk_stalled", node=busy.name)
        heal(self.cluster)
        reader = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
        self.addCleanup(os.close, reader)
        pipe.unlink()
        self.assert_healthy()


class Nodes(AdviceTest):
    def test_deleted_data_directory(self) -> None:
        """a leader whose data directory is deleted stops leading, and health's advice replaces it without losing a bid"""
        auction = self.auction()
        self.client.ask("bid", auction, "11.00", "--as", "ann")
        leader = self.leader(auction)
        others = [node for node in self.cluster.nodes if node is not leader]
        self.corruption.expect(leader.log)
        shutil.rmtree(leader.data, ignore_errors=True)
        self.assertIn("restart the node", self.wait_for("data_directory_missing", node=leader.name)["what"])
        self.wait_for_health_report(rf"(?m)^degraded +{leader.name} .*\[data_directory_missing\]$")
        self.client.wait_for_leader(auction, PATIENCE, other_than=[leader.name])
        self.cluster.client(others).ask("bid", auction, "12.00", "--as", "ben")
        self.assertTrue(leader.process.end(PATIENCE))
        self.restart(leader)
        self.follow(self.wait_for("node_replaced", finding="node"))
        self.assert_healthy()
        self.assertEqual(self.bidders_of(auction), ["ann", "ben"])

    def test_paused_drained_and_lost(self) -> None:
        """health tells a paused node from a stopped one, and its commands for a drained and a lost node succeed"""
        self.auction()
        node, first = self.cluster.node(3), self.cluster.node(1)
        self.pause(node)
        self.assertNotIn("start the node", self.wait_for("node_hung", first, node=node.name)["what"])
        self.resume(node)
        self.assert_healthy()
        self.client.ask("cluster", "drain", node.name, "--no-wait")
        self.follow(self.wait_for("draining"))
        self.kill(node)
        self.wait_for("no_spare_node")
        self.follow(self.wait_for("node_down", node=node.name))
        self.assert_healthy()


class LostData(AdviceTest):
    def test_two_corrupt_logs(self) -> None:
        """with two of three logs corrupt, health advises cluster recover through a survivor and an empty node, which restores every bid"""
        auction = self.auction()
        self.client.ask("bid", auction, "11.00", "--as", "annabelle")
        self.client.ask("bid", auction, "12.00", "--as", "ben")
        self.client.settled_replicas(auction, {"n1", "n2", "n3"})
        self.kill(*self.cluster.nodes)
        for node in self.cluster.nodes[1:]:
            self.corruption.expect(node.log)
            for segment in (node.data / "log").glob("segment-*"):
                segment.write_bytes(segment.read_bytes().replace(b"annabelle", b"annabelme"))
        self.restart(*self.cluster.nodes)
        for node in self.cluster.nodes[:2]:
            finding = self.wait_for("quorum_lost", node, group="directory", finding="no_majority")
            self.assertIn("n2, n3 have lost their data", finding["what"])
        self.assertNotRegex(" ".join(one["what"] for one in self.findings()), "[Ss]tart |remove")
        survivor = self.cluster.client(self.cluster.nodes[:1])
        wait_until("a client is told the same", lambda: "n2 and n3 started without data" in survivor.run("cluster", "nodes")[2], PATIENCE)
        self.follow(finding)
        self.assert_healthy()
        self.assertEqual(self.bidders_of(auction), ["annabelle", "ben"])

    def test_no_replica_survives(self) -> None:
        """health advises a restore when no replica of an auction survives, and that brings it back"""
        for name in ("n1", "n2"):
            self.client.ask("cluster", "drain", name, "--no-wait")
        auction = self.auction()
        self.client.ask("bid", auction, "11.00", "--as", "ann")
        backup = self.directory / "backup.gavel"
        self.client.ask("cluster", "backup", "--to", backup)
        only = self.cluster.node(3)
        self.kill(only)
        self.assertIn("start n3", self.wait_for("no_quorum", group=auction, finding="no_majority")["what"])
        shutil.rmtree(only.data)
        self.restart(only)
        for name in ("n1", "n2"):
            self.client.ask("cluster", "undrain", name)
        self.follow(self.wait_for("replicas_lost", group=auction, finding="no_majority"), FILE=backup, NODE="n1")
        self.follow(self.wait_for("node_replaced"))
        self.assert_healthy()
        self.assertEqual(self.bidders_of(auction), ["ann"])


class Survivor(AdviceTest):
    NODES = 1

    def test_unsure_bids_of_a_sale(self) -> None:
        """the data of a killed node counts the bids of a sale that it does not know to be committed"""
        lots = self.directory / "lots.csv"
        lots.write_text("lot,title,start\n1,A lamp,10\n2,A vase,10\n")
        self.client.ask("sale", "add", "winter", "Winter sale")
        self.client.ask("sale", "import", "winter", lots)
        self.client.ask("sale", "start", "winter", "--duration", "1h")
        self.client.ask("sale", "register", "winter", "--accept", "--as", "ann")
        slots = [self.client.ask("bid", f"winter/{lot}", "10", "--as", "ann")["slot"] for lot in (1, 2)]
        client, (node,) = self.client, self.cluster.nodes
        self.kill(node)
        row = next(row for row in client.ask("cluster", "verify", "--data-dir", node.data) if row["group"] == "winter")
        self.say(f"bids at {slots}: {row}")
        self.assertEqual(row["unsure"], sum(slot > row["committed"] for slot in slots))


class Clocks(AdviceTest):
    def make_cluster(self) -> PatientCluster:
        self.clock = self.directory / "clock"
        self.set_clocks(-300)
        environment = ["env", f"LD_PRELOAD={FAKETIME}", f"FAKETIME_TIMESTAMP_FILE={self.clock}", "FAKETIME_NO_CACHE=1",
                       "FAKETIME_DONT_FAKE_MONOTONIC=1"]
        return PatientCluster(self.directory, tied=True, options=self.OPTIONS, prefix=lambda node: environment)

    def set_clocks(self, seconds: int) -> None:
        write_atomically(self.clock, f"{seconds:+}\n")

    def test_all_clocks_corrected(self) -> None:
        """when all clocks are corrected during an auction, health blames the cluster's time, and sync-time corrects it"""
        auction = self.client.start_auction(self.client.add_item("a lamp"), 3600)["id"]
        end = self.client.ask("auction", "show", auction)["end"]
        self.assertEqual(self.client.ask("cluster", "sync-time")["corrected"], False)
        self.set_clocks(0)
        self.wait_for_health_report(r"is (299|300|301) s behind the system clocks of n1, n2, n3.*\[cluster_time_offset\]")
        finding = self.wait_for("cluster_time_offset")
        self.assertEqual([one["code"] for one in self.findings() if "clock" in one["what"]], ["cluster_time_offset"])
        self.follow(finding)
        self.assert_healthy()
        self.client.ask("bid", auction, "11.00", "--as", "ann")
        self.assertEqual(self.client.ask("auction", "show", auction)["end"], end)


class Addresses(AdviceTest):
    NODES = 1

    def test_unreachable_addresses(self) -> None:
        """health and the logs name --advertise when nodes announce addresses that cannot be reached"""
        first, wrong = self.cluster.node(1), f"127.0.0.1:{own_ports(3)}"
        joiner = self.cluster.add_node(["--no-beacon", "--join", first.address(), "--advertise", wrong])
        twin = self.cluster.add_node(["--no-beacon", "--join", first.address(), "--advertise", first.address()])
        for advice in (rf"node n2, .*{wrong}.*restart it with --advertise", "node n3, because both nodes advertise .* with --advertise"):
            wait_until(f"n1 logs '{advice}'", functools.partial(self.logs, first, advice), PATIENCE, interval=0.2)
        self.wait_for("address_unreachable", first, finding="alarm")
        self.kill(first, joiner, twin)

        # Clients reach this node, but not at the address that it announces.
        reached = self.cluster.client([first])
        self.cluster.launch(first, ["--advertise", f"127.0.0.1:{own_ports(3)}"])
        self.cluster.wait_serving([first])
        pattern = re.compile(r"restart it with (--advertise [\d.:]+),.*\[address_unreachable\]")
        option = wait_until("health reports the address", lambda: pattern.search(reached.run("health")[1]), PATIENCE)[1]
        self.kill(first)
        first.options += option.split()
        joiner.options = twin.options = joiner.options[:3]
        self.restart(first, joiner, twin)
        self.assert_healthy()
