"""The sniffer's views of one client, of the logs and of an election's steps, and its notices, in tmux at 80 by 24 without colour."""

import os
import re
import signal
import subprocess

from harness import ROOT, ClusterTest, no_faults
import faults
import metrics
import stranded_bid
from local_cluster import programs_directory
from patient_cluster import PATIENCE, PatientCluster
from processes import wait_until
from slow_test import ANSWER, CALL, MARK
from tmux import Tmux
from zmtp import Gateway

QUERY = 3  # a kind of call
VOTER = re.compile(r"(?m)^(n\d) +(?:no )?[a-z]+ +(\d+) +(\d+) ")


class ScreenTest(ClusterTest):
    LANE = "patient"

    def open_screen(self, *arguments):
        program = programs_directory().resolve() / "gavel-sniff"
        command = ["env", "-C", self.directory, program, "--screen", "--timeout", PATIENCE, *arguments]
        screen = Tmux(command, {**self.cluster.environment(), "NO_COLOR": "1"})
        self.addCleanup(screen.close)
        return screen

    def expect(self, screen, pattern):
        text = screen.wait_for(pattern, PATIENCE)
        print(text.rstrip(), flush=True)
        return text


def drawn_logs(text):
    """Returns each voter's stored index, its commit index, and its cells by index."""
    heading = re.search(r"(?m)^NODE +ROLE.*", text)[0]
    logs = {}
    for row in VOTER.finditer(text):
        line = text[row.start():].partition("\n")[0]
        cells = {int(re.match(r"\d+", heading[cell.start() + 1:])[0]): cell[0] for cell in re.finditer(r"[\[(<]\S+", line)}
        logs[row[1]] = int(row[2]), int(row[3]), cells
    return logs


class Views(ScreenTest):
    NODES = 4

    def wait_until_logs_agree(self, screen, auction):
        def agrees():
            own = {name: (row["last"], row["commit"], row["last"]) for name, row in self.client.members(auction).items()}
            logs = drawn_logs(screen.text())
            drawn = {name: (stored, commit, max(cells)) for name, (stored, commit, cells) in logs.items()}
            agrees.problem = f"drawn {drawn}, reported {own}"
            return len(own) == self.NODES and drawn == own and logs
        return wait_until("the drawn logs agree with the nodes' status", agrees, PATIENCE, interval=0.3)

    def test_logs_steps_and_saving(self):
        """the sniffer draws the logs as the nodes report them through a partition, steps through the election, and saves it all"""
        auction = self.auction()
        self.client.ask("bid", auction, 20, "--as", "ben")
        screen = self.open_screen()
        screen.wait_for("OK: no faults in 4 nodes", PATIENCE)
        self.client.ask("bid", auction, 25, "--as", "ann")
        screen.press("l")
        self.assertRegex(self.expect(screen, f"LOGS of {auction}"), r"\[\d*\?\]")
        old = self.leader(auction)
        old_round = self.client.members(auction)[old.name]["term"].partition("/")[0]
        with stranded_bid.prepare(old, auction, None) as bid:
            faults.partition(self.cluster, ([old], [node for node in self.cluster.nodes if node is not old]), then=bid.send)
        new = self.client.wait_for_leader(auction, PATIENCE, other_than=(old.name,))
        self.cluster.client([self.cluster.node(new)]).ask("bid", auction, 30, "--as", "ben")
        new_round = self.client.members(auction)[new]["term"].partition("/")[0]
        index = int(re.search(r"has entry (\d+)", self.expect(screen, rf"{old.name} has entry \d+ of term {old_round}\.{old.name},"))[1])
        logs = self.wait_until_logs_agree(screen, auction)
        self.assertEqual((logs[old.name][2][index], logs[new][2][index]), (f"({old_round})", f"[{new_round}]"))

        faults.heal(self.cluster)
        replaced = rf"{old.name} replaced entry {index}: term {old_round}\.{old.name} became term {new_round}\.{new}"
        self.expect(screen, replaced)
        self.assertEqual(self.wait_until_logs_agree(screen, auction)[old.name][2][index], f"[{new_round}*]")
        screen.press("Right")
        screen.wait_for("LOGS of directory")

        screen.press("e")
        screen.wait_for(f"election of {auction}")
        for step in (1, 2, 3):
            screen.press("s")
            self.assertEqual(len(re.findall(r"(?m)^\+\d", self.expect(screen, f"s step {step} of"))), step)

        screen.press("w")
        self.expect(screen, r"Saved \d+ messages[\s\S]*saved-1.gsniff")
        replay = self.open_screen("--read", "saved-1.gsniff")
        self.assertNotIn("missed", replay.wait_for("ended at", PATIENCE))
        replay.press("l")
        self.expect(replay, replaced)
        self.wait_until_logs_agree(replay, auction)
        replay.press("e")
        replay.wait_for(f"election of {auction}, won by {new}")

    def test_one_client(self):
        """the sniffer labels the Python bot, one key follows a client through a failover, and no user's name reaches the tap"""
        auction = self.auction()
        recording = self.directory / "client.gsniff"
        screen = self.open_screen("--record", recording)
        screen.wait_for("OK: no faults in 4 nodes", PATIENCE)
        watch = self.client.command("--label", "my-bot", "--as", "private-name", "watch", "-f", auction)
        watcher = self.enterContext(subprocess.Popen(watch, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL))
        self.addCleanup(watcher.kill)
        environment = {**os.environ, **self.cluster.environment(), "XDG_STATE_HOME": str(self.directory)}
        bot = self.enterContext(subprocess.Popen([ROOT / "client/python/bot.py"], stdout=subprocess.DEVNULL, env=environment))
        self.addCleanup(bot.kill)
        self.expect(screen, r"bot +bid 1.00 .* accepted .* bot-[0-9a-f]{4}$")
        screen.resize(80, 60)
        screen.type("r/label=my-bot\rh")
        screen.wait_for(rf"watch +{auction} .*my-bot", PATIENCE)
        screen.press("c")
        screen.wait_for("filter: client=[0-9a-f]{8}[\\s\\S]*Following my-bot")
        self.client.ask("bid", auction, 25, "--as", "ann")
        text = self.expect(screen, rf"connect [\s\S]*read [\s\S]*event NewHighest +{auction} +n\d +\d+ +sent")
        self.assertNotRegex(text, "bid 25|bot-[0-9a-f]{4}")
        gateway = re.findall(r"NewHighest +\S+ +(n\d)", text)[-1]
        self.kill(self.cluster.node(gateway))
        self.expect(screen, rf"fail over from {gateway} .*connected[\s\S]*watch +{auction}")
        screen.press("Escape")
        self.assertNotIn("fail over", self.expect(screen, r"ann +bid 25.00 .* accepted .* gavel-[0-9a-f]{4}$"))
        self.assertIn(b"my-bot", recording.read_bytes())
        self.assertNotIn(b"private-name", recording.read_bytes())


class Notices(ScreenTest):
    NODES = 1
    RECORDS = False
    OPTIONS = (*ClusterTest.OPTIONS, "--metrics", "127.0.0.1")

    @no_faults
    def test_notices(self):
        """on the sniffer's screen, a gap is a lasting row, a health check is no error, and another cluster is one notice"""
        auction = self.auction()
        node = self.cluster.nodes[0]
        screen = self.open_screen()
        screen.wait_for("OK: no faults in 1 node", PATIENCE)
        self.client.run("--label", "ann", "health")
        self.client.ask("bid", auction, 25, "--as", "ann")
        self.assertNotRegex(screen.wait_for("bid 25.00 .* accepted"), "malformed|health")
        screen.type("/health\rh")
        self.expect(screen, r"health check .* answered")
        screen.press("Escape")

        group = self.client.members(auction)[node.name]["id"]
        with Gateway(node.address(), self.cluster.name, timeout=PATIENCE) as bot:
            bot.ask(CALL, ANSWER, group, QUERY, 0, 0, b"")
        self.expect(screen, r"refused \(malformed")

        os.kill(screen.pid(), signal.SIGSTOP)
        try:
            with Gateway(node.address(), self.cluster.name, timeout=PATIENCE) as gateway:
                def is_dropped():
                    for _ in range(8):  # The node drops a subscriber whose buffers stay full.
                        gateway.ask(CALL, ANSWER, group, MARK, 0, 0, bytes(60_000))
                    return re.search(r"(?m)^gavel_tap_open 0$", metrics.read(node.metrics_url))
                wait_until("the node drops the stopped sniffer", is_dropped, PATIENCE, interval=0.3)
        finally:
            os.kill(screen.pid(), signal.SIGCONT)
        screen.wait_for("gap: the sniffer missed", PATIENCE)

        neighbour = PatientCluster(self.directory / "neighbour", self.cluster.name, tied=True)
        self.addCleanup(neighbour.kill_all)
        neighbour.start(1)  # It would refuse to bootstrap next to a cluster of the same name.
        neighbour.kill_all()
        neighbour.beacon_port = self.cluster.beacon_port
        neighbour.launch(neighbour.nodes[0])
        self.client.ask("bid", auction, 30, "--as", "ben")
        text = self.expect(screen, r"OK: no faults in 1 node[\s\S]*another cluster[\s\S]*bid 25.00[\s\S]*gap: [\s\S]*bid 30.00")
        self.assertEqual(text.count("another cluster"), 1)
