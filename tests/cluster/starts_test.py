"""What a start of a node leaves behind, and what the next one finds: in which cluster, under which name, how much of its log counts."""

import subprocess

from harness import DIRECTORY, SET_UP, ClusterTest, no_faults
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import wait_until


class Starts(ClusterTest):
    LANE = "idle"
    NODES = 3
    OPTIONS = ("--hold-down", "600000", "--replace-after", "600", "--retain-closed", "1")

    def node_command(self, data: str, *options: object) -> list[str]:
        return [str(word) for word in (self.cluster.programs / "gavel-node", "--data-dir", self.directory / data, "--beacon-port",
                                       self.cluster.beacon_port, "--listen", "127.0.0.1", *options)]

    @no_faults
    def test_refused(self) -> None:
        """a start that is refused leaves a new data directory free for another cluster"""
        refused = subprocess.run(self.node_command("new", "--bootstrap", "--cluster", self.cluster.name), capture_output=True, text=True,
                                 timeout=COMMAND_LIMIT, check=False)
        self.assertEqual(refused.returncode, 2, refused.stderr)
        self.assertIn("already exists", refused.stderr)
        missing = subprocess.run(self.node_command("new", "--bootstrap", "--cluster", "third", "--restore", self.directory / "no-file"),
                                 capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False)
        self.assertEqual(missing.returncode, 1, missing.stderr)
        log = self.directory / "new.log"
        with log.open("w") as out, subprocess.Popen(self.node_command("new", "--bootstrap", "--cluster", "another"), stderr=out) as node:
            try:
                wait_until("it founds another cluster", lambda: "ready: uid" in log.read_text(), PATIENCE)
            finally:
                node.terminate()
                node.wait(PATIENCE)
        self.assertEqual(node.returncode, 0, log.read_text())

    def test_health_of_a_joining_node(self) -> None:
        """health says that no node answers when none does, and not when one answers that it is joining"""
        nobody = self.cluster.client()
        self.kill(*self.cluster.nodes)
        code, output, _ = nobody.run("--timeout", 1, "health")
        self.assertEqual((code, output.splitlines()[0]), (5, "no node responds"))
        node = self.cluster.add_node()
        self.cluster.wait_serving([node])
        code, output, _ = self.cluster.client([node]).run("--timeout", 1, "health")
        self.say(output)
        self.assertEqual((code, output.splitlines()[0]), (5, "no node can report the cluster's status"))
        self.assertIn("joining", output)
        self.assertNotIn("no node responds", output)

    def test_name(self) -> None:
        """a node that is started again without --name keeps the one that it had"""
        node = self.cluster.nodes[2]
        node.process.end(5)
        log = self.directory / "again.log"
        with log.open("w") as out, subprocess.Popen(self.node_command(node.name, "--cluster", self.cluster.name), stderr=out) as again:
            try:
                wait_until("it is back under its name", lambda: log.read_text().count(f" {node.name}: ready: uid"), PATIENCE)
                self.client.wait_for_voters(DIRECTORY, [each.name for each in self.cluster.nodes])
            finally:
                again.terminate()
                again.wait(PATIENCE)

    def test_committed(self) -> None:
        """the data of a node that was stopped say that all of it was committed"""
        auction = self.auction()
        self.assertEqual(self.client.run("bid", auction, "11.00", "--as", "ann")[0], 0)
        node = self.followers(auction)[0]
        self.client.settled_replicas(auction, {each.name for each in self.cluster.nodes})
        node.process.end(5)
        rows = {row["id"]: row for row in self.client.ask("cluster", "verify", "--data-dir", node.data)}
        self.say(str(rows))
        self.assertTrue(rows)
        for row in rows.values():
            self.assertGreater(row["committed"], 0)
        self.assertEqual([row["unsure"] for row in rows.values() if row["unsure"] is not None], [0])

    def test_late(self) -> None:
        """a node that was away while an auction ended and was archived is well again soon after it is back"""
        auction = self.client.start_auction(self.client.add_item("a vase", "10.00"), SET_UP + 3)["id"]
        self.client.wait_for_leader(auction)
        node = self.followers(auction)[0]
        self.kill(node)
        others = [each for each in self.cluster.nodes if each is not node]
        wait_until("the others have archived it", lambda: all((each.data / "archive" / f"{auction}.gavel").exists() for each in others),
                   PATIENCE)
        self.restart(node)
        code, output, problem = self.client.run("health", "--wait", "10s")
        self.assertEqual(code, 0, output + problem)
        wait_until("it has let go of it", lambda: "removed this node's replica" in node.log.read_text(), 10)
