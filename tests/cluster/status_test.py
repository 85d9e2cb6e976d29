"""What an operator sees: status, health and ring while nodes die, gateways die and groups lose their leaders."""

import json
import resource
import signal
import subprocess
import threading

from faults import inject
from harness import DIRECTORY, ClusterTest
from patient_cluster import PATIENCE
from processes import plain_environment, wait_until
from tmux import Tmux
from zmtp import Gateway


class Followed:
    """`gavel status --follow -o json` at work, and its last picture."""

    def __init__(self, client, *options):
        self.process = subprocess.Popen(client.command("-o", "json", "status", "--follow", "--interval", "200ms", *options),
                                        stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, stdin=subprocess.DEVNULL,
                                        env=plain_environment())
        self.pictures = []
        self.reader = threading.Thread(target=self._read, daemon=True)
        self.reader.start()

    def _read(self):
        for line in self.process.stdout:
            self.pictures.append(json.loads(line))

    def wait_for(self, what, condition, timeout=PATIENCE):
        start = len(self.pictures)
        return wait_until(what, lambda: next((p for p in self.pictures[start:] if condition(p)), None), timeout)

    def end(self):
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGINT)
        try:
            return self.process.wait(PATIENCE)
        finally:
            self.process.kill()
            self.reader.join()
            self.process.stdout.close()


class Status(ClusterTest):
    def health(self, *options):
        """(exit code, what `gavel health -o json` prints)"""
        code, output, _ = self.client.run("-o", "json", "--timeout", "1", "health", *options)
        return code, json.loads(output)

    def test_health(self):
        """health is 0 for a cluster that lacks nothing, 1 while a follower is dead, 5 without a majority, and waits until all is well"""
        auction = self.auction()
        code, told = self.health("--wait", "15s")
        self.assertEqual((code, told["health"], told["findings"]), (0, "healthy", []))
        dead = self.followers(auction)[:2]
        self.kill(dead[0])
        wait_until("that one is found, and nothing else", lambda: (h := self.health())[0] == 1 and
                   {f["node"] for f in h[1]["findings"]} == {dead[0].name}, PATIENCE)
        self.check_small_terminals()
        self.kill(dead[1])
        _, told = wait_until("the majority is missed", lambda: (h := self.health())[0] == 5 and h, PATIENCE)
        self.assertIn(auction, {f["group"] for f in told["findings"] if f["health"] == "broken"})
        for node in dead:
            self.cluster.launch(node)
        code, told = self.health("--wait", "30s")
        self.assertEqual((code, told["findings"]), (0, []))

    def check_small_terminals(self):
        """While a node is down, status wraps no row and ends with its verdict. A pipe gets every column."""
        for columns in (80, 33):
            with Tmux(self.client.command("status"), columns=columns, rows=200) as terminal:
                terminal.wait_for_exit()
                shown = terminal.text()
                terminal.resize(200, 200)  # This would rejoin a row that the terminal has wrapped.
                self.assertEqual(terminal.text().strip(), shown.strip())
            self.assertRegex(" ".join(shown.split()), r"NODE STATE ROLE .*\[node_down\] .*nodes up, .* findings? \[exit code 0\]$")
        self.assertRegex(self.client.run("status")[1], r"\A.*nodes up(?s:.*)UPTIME +ENDPOINT +ALARMS(?s:.*)FIRST +LAST")

    def assert_told_at_once(self, auction):
        """Nobody has tried to bid since it came to a standstill."""
        code, told = self.health()
        self.say(told["summary"])
        self.assertEqual((code, told["nodes_up"]), (5, self.NODES))
        self.assertEqual({f["group"] for f in told["findings"] if f["health"] == "broken"}, {DIRECTORY, auction})
        code, _, message = self.client.run("--timeout", 1, "bid", auction, "12.00")
        self.assertNotEqual(code, 0, message)

    def test_health_with_full_disks(self):
        """health is 5 as soon as all disks are full, though all nodes are up and each group has a leader"""
        auction = self.auction()
        self.assertEqual(self.health("--wait", "15s")[0], 0)
        for node in self.cluster.nodes:
            resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (1, 1))
        self.assert_told_at_once(auction)

    def test_health_of_a_cut(self):
        """health is 5 as soon as no node hears another, though it reaches all of them, and 0 when they do again"""
        auction = self.auction()
        self.assertEqual(self.health("--wait", "15s")[0], 0)
        for node in self.cluster.nodes:
            inject(node, blocked=[other.number for other in self.cluster.nodes if other is not node])
        self.assert_told_at_once(auction)
        for node in self.cluster.nodes:
            inject(node, blocked=[])
        self.assertEqual(self.health("--wait", "20s")[0], 0)

    def test_standstill_under_load(self):
        """a group that orders nothing while bidders wait is broken in status too, by an alarm of its nodes, and told by a sniffer"""
        auction = self.auction()
        load = self.load(auction)
        leader = self.leader(auction)
        for node in self.cluster.nodes:
            inject(node, sync_delay=5000)
        # The bidders move on to another node before its alarm is due. This client keeps waiting at the leader.
        call, group, mark = 63, 2, 5
        self.enterContext(Gateway(leader.address(), self.cluster.name))._send(call, [1, group, mark, 0, 0, b""])

        def broken():
            findings = self.client.ask("status")["findings"]
            return next((f for f in findings if (f["finding"], f["group"]) == ("stalled", auction)), None)
        self.say(wait_until("status finds it", broken, 30, 0.1)["what"])
        for node in self.cluster.nodes:
            inject(node, sync_delay=0)
        self.bids(load, 20)
        wait_until("nobody says so any more", lambda: not broken(), PATIENCE, 0.1)
        if self.recorder:
            self.assertIn(f"in {auction}: nothing has been committed", self.recorder.said())
        self.assert_nothing_lost(auction, load)

    def test_health_of_a_deaf_member(self):
        """a member that does not hear its leader is found by its name, with what to do, though nobody suspects it"""
        auction = self.auction()
        self.assertEqual(self.health("--wait", "15s")[0], 0)
        leader, deaf = self.leader(auction), self.followers(auction)[0]
        inject(deaf, blocked=[leader.number])

        def found():
            code, told = self.health()
            return code == 1 and next((f for f in told["findings"] if (f["node"], f["group"]) == (deaf.name, auction)), None)
        finding = wait_until("it is found", found, 30)
        self.say(finding["what"])
        self.assertEqual(finding["finding"], "deaf")
        self.assertIn(f"restart {deaf.name}", finding["what"])
        inject(deaf, blocked=[])
        self.assertEqual(self.health("--wait", "15s")[0], 0)

    def test_follow(self):
        """status --follow goes on through the death of its gateway and of a leader, and shows who leads then"""
        auction = self.auction()
        leader = self.leader(auction)
        gateway = self.outsiders(auction)[0]  # and manages: both groups change their leaders
        followed = Followed(self.cluster.client([gateway]))
        self.addCleanup(followed.end)

        def led(picture, title):
            return next((r["leader"] for r in picture.get("rings", []) if r["group"] == title), None)
        first = followed.wait_for("all is well", lambda p: p["summary"]["health"] == "healthy")
        self.assertEqual((led(first, auction), first["summary"]["nodes_up"]), (leader.name, self.NODES))
        self.kill(gateway, leader)
        others = {node.name for node in self.cluster.live()}
        then = followed.wait_for("others lead", lambda p: led(p, auction) in others and led(p, DIRECTORY) in others and
                                 p["summary"]["nodes_up"] == self.NODES - 2)
        self.assertIn(leader.name, next(r["suspects"] for r in then["rings"] if r["group"] == auction))
        self.restart(leader, gateway)
        followed.wait_for("all is well again", lambda p: p["summary"]["health"] == "healthy")
        self.assertEqual(followed.end(), 130)

    def test_follow_nobody(self) -> None:
        """status --follow gives a finding while no node answers, and the picture once one does"""
        nodes = list(self.cluster.nodes)
        self.kill(*nodes)
        followed = Followed(self.client, "--timeout", "1")
        self.addCleanup(followed.end)
        blind = followed.wait_for("it says that nobody answers", lambda p: p["summary"]["health"] == "broken")
        self.assertEqual([finding["finding"] for finding in blind["findings"]], ["no_answer"])
        self.restart(*nodes)
        followed.wait_for("all is well", lambda p: p["summary"]["health"] == "healthy")

    def test_lag_and_ring(self):
        """status tells how far a stopped follower is behind, ring marks it, and the way of the next token leads past it"""
        auction = self.auction()
        load = self.load(auction)
        follower = self.followers(auction)[0]
        self.pause(follower)
        self.bids(load, 200)

        def member():
            rows = {row["node"]: row for row in self.client.status()["groups"] if row["group"] == auction}
            return rows

        def ring_without(node):
            """Returns None if another node misses the short timeout."""
            rows = self.client.try_ask("--timeout", "0.5", "cluster", "ring", auction) or []
            return next((row for row in rows if row["leader"] and row["suspects"] == [node.name] and row["heard"] == 3), None)
        ring = wait_until("only the stopped node is suspected", lambda: ring_without(follower), PATIENCE)
        self.assertEqual((len(ring["ring"]), ring["heard"], ring["majority"]), (4, 3, 3))
        self.assertNotIn(follower.name, member())  # it says nothing
        self.resume(follower)
        rows = wait_until("it has caught up", lambda: (m := member()).get(follower.name, {"lag": None})["lag"] in range(50) and m, PATIENCE)
        self.assertLess(rows[follower.name]["durable_lag"], 1000)

        former = self.leader(auction)
        self.kill(former)
        leader = self.client.wait_for_leader(auction, other_than=[former.name])
        ring = wait_until("only the killed node is suspected", lambda: ring_without(former), PATIENCE)
        self.assertEqual((ring["leader"], ring["way"][0]), (leader, leader))
        self.assertEqual(set(ring["way"]), set(ring["ring"]) - {former.name})
        self.assert_nothing_lost(auction, load)
