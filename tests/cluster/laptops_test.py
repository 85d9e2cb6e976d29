"""`make node`, its join code and `gavel cluster use`. Each laptop is a network namespace with its own home folder and built checkout."""

import json
import os
import pathlib
import re
import shlex
import shutil
import signal

from harness import ROOT
from machines import CLIENT, ip
from machines_test import MachinesTest
from patient_cluster import PATIENCE
from processes import Process, plain_environment, run_program, stat_of, wait_until
from tmux import Tmux

LAPTOPS = {"ann": 1, "ben": 2, "cat": 3, "dan": CLIENT}
# It skips the build, and its node exits even if the test is killed.
MAKE = "make --silent --old-file=bus JOBS=1 install=true 'cluster=setpriv --pdeathsig KILL tools/cluster/cluster' "


class LaptopsTest(MachinesTest):
    def home(self, laptop: int) -> pathlib.Path:
        home = self.machines.directory / f"laptop{laptop}"
        if not home.exists():
            shutil.copytree(ROOT / "tools/cluster", home / "tools/cluster", ignore=shutil.ignore_patterns("__pycache__"))
            shutil.copytree(ROOT / "client/python", home / "client/python", ignore=shutil.ignore_patterns("__pycache__"))
            shutil.copy(ROOT / "Makefile", home)
            (home / "build").mkdir()
            (home / "build/bin").symlink_to(self.machines.programs.resolve())
        return home

    def command(self, laptop: int, line: str) -> list[str]:
        home = self.home(laptop)
        return ["ip", "netns", "exec", self.machines.namespace(laptop), "env", "-C", str(home), "-u", "GAVEL_BIN", "MAKEFLAGS=",
                f"HOME={home}", f"XDG_STATE_HOME={home}/state", f"PATH={home}/build/bin:{plain_environment()['PATH']}",
                *shlex.split(re.sub(r"^make ", MAKE, line))]

    def run_on(self, laptop: int, line: str, code: int = 0, typed: str = "a good password\n") -> str:
        done = run_program(self.command(laptop, line), 2 * PATIENCE, typed)
        print(f"{laptop}$ {line}\n{done.stderr}{done.stdout}", end="", flush=True)
        self.assertEqual(done.returncode, code, line)
        return done.stderr + done.stdout

    def terminal(self, laptop: int, line: str, columns: int = 160) -> Tmux:
        command = self.command(laptop, line)
        return self.enterContext(Tmux(["env", *(f"--unset={name}" for name in os.environ if name.startswith("GAVEL_")), *command],
                                      columns=columns))

    def join_code(self, laptop: int = 1) -> str:
        """Returns the code that the laptop printed last."""
        return re.findall(r"Join code: (\S+)", self.machines.log(laptop))[-1]

    def unused_join_code(self) -> str:
        return re.findall(r'"join_code": ?"(.*?)"', self.run_on(1, "gavel -o json cluster keygen unused.key --new-join-code"))[0]

    def start(self, laptop: int, line: str, typed: str = "") -> Process:
        """Starts a node, and waits until it is ready. make passes SIGTERM on to it."""
        starts = self.machines.log(laptop).count("ready: uid")
        (keys := self.home(laptop) / "input.txt").write_text(typed)
        command = ["sh", "-c", 'exec "$@" <"$0"', str(keys), *self.command(laptop, line)]
        node = Process.start(command, self.machines.directory / f"n{laptop}.log", tied=True)
        self.addCleanup(node.end, 30)
        self.machines.wait_for_log(laptop, "ready: uid", times=starts + 1)
        return node

    def cluster_id(self, laptop: int, data: str = ".node/data") -> str:
        file = self.home(laptop) / data / "cluster"
        wait_until("the node has a cluster", file.exists, PATIENCE)
        return file.read_text().splitlines()[1]

    def add_docker(self, laptop: int) -> None:
        for words in ("link add docker0 type veth peer name container", "addr add 172.17.0.1/16 brd + dev docker0",
                      "link set container up", "link set docker0 up"):
            ip("-n", self.machines.namespace(laptop), *words.split())
        wait_until("docker0 has a link", lambda: "state UP" in self.run_on(laptop, "ip link show docker0"), PATIENCE, interval=0.3)

    def count_packets_of_bidder(self) -> None:
        self.machines.set_rules(CLIENT, "add table ip test", "add chain ip test sent { type filter hook output priority 0; }",
                                "add rule ip test sent oifname != lo counter")

    def packets_of_bidder(self) -> int:
        return int(re.findall(r"packets (\d+)", self.run_on(CLIENT, "nft list chain ip test sent"))[0])

    def move(self, laptop: int, address: str) -> None:
        self.machines.take_address(laptop)
        ip("-n", self.machines.namespace(laptop), "addr", "add", f"{address}/24", "brd", "+", "dev", "eth0")


class Tutorial(LaptopsTest):
    LANE = "patient"
    COUNT = 4

    def step(self, containing: str) -> tuple[int, str]:
        """Returns the page's next command. A loaded machine needs more than the default timeout."""
        who, line = self.steps.pop(0)
        self.assertIn(containing, line)
        return LAPTOPS[who], line + " --timeout 30" * line.startswith("build/bin/gavel")

    def test_three_laptops(self) -> None:
        """the tutorial of three laptops works as written, and its bidder keeps to the cluster that he chose"""
        self.steps = re.findall(r"(?m)^(\w+)\$ (.*)", (ROOT / "tools/docs/tutorials/three-laptops.md").read_text())
        in_readme = re.findall(r"(?m)^(.*?) +# on ", (ROOT / "README.md").read_text())
        self.assertEqual(len(set(in_readme) & {line for _, line in self.steps}), 3)
        self.add_docker(2)
        for laptop in (2, CLIENT):
            ip("-n", self.machines.namespace(laptop), "route", "add", "default", "via", self.machines.address(254))
        self.count_packets_of_bidder()
        nodes = [self.start(*self.step("make node"))]
        code = self.join_code()
        nodes += [self.start(*self.step("make node"), typed=typed) for typed in (code.lower(), code.replace("0", "O").replace("-", " "))]
        self.assertIn("using this machine's node", self.run_on(*self.step("health")))
        self.run_on(2, "gavel health --wait 60s --expect 3")
        self.run_on(2, "gavel-sniff -n 1 --timeout 30")
        self.assertCountEqual(re.findall(r"tcp://(\S+)", self.run_on(2, "gavel cluster find --duration 3s")), map(self.at, (1, 2, 3)))
        screen = self.terminal(*self.step("make bid"))
        screen.wait_for(r"(?s)A brass desk lamp.*1h5\dm left", PATIENCE)

        self.choose()
        self.assertIn(f"using the saved cluster 'gavel' (ID {self.cluster_id(1)})", self.run_on(*self.step("bid lamp-1 25")))
        screen.wait_for(r"dan +25.00 EUR", PATIENCE)
        screen.press("q")
        for _ in range(2):
            self.assertIn("accepted", self.run_on(*self.step("bid.py")))
        self.assertIn("too low", self.run_on(CLIENT, f"client/python/bid.py lamp-1 2 --node {self.at(1)}", code=3))
        self.keep_out_a_stranger()
        self.lose_the_leader()
        for laptop in (3, CLIENT):
            for target, shown in (("sniff", "lamp-1"), ("bid", r"A brass desk lamp.*30\.00")):
                screen = self.terminal(laptop, f"make {target}")
                screen.wait_for(shown, PATIENCE)
                screen.press("q")

        for node in nodes:
            node.end(30)
        shutil.rmtree(self.home(1) / ".node")
        self.start(1, "make node FIRST=1")
        for line in ("gavel auction list", "gavel health", "gavel-sniff -n 1"):
            self.assertIn("gavel cluster use --forget", self.run_on(CLIENT, f"{line} --timeout 1.2", code=5))
        self.run_on(*self.step("--forget"))
        self.run_on(CLIENT, "gavel cluster use --show", code=4)
        self.assertEqual(self.steps, [])

    def choose(self) -> None:
        self.run_on(*self.step("make bus"))
        self.assertIn("gavel cluster use", self.run_on(CLIENT, "make sniff", code=2))
        for line in ("gavel status --timeout 1.2", "gavel-sniff --timeout 1.2", "gavel cluster find"):
            self.assertRegex(self.run_on(CLIENT, line, code=5), "on this machine .*not chosen.*`gavel cluster use`")
        choosing = self.terminal(*self.step("cluster use"), columns=80)
        nodes = "".join(rf" +\S+ at {self.at(laptop)}\n" for laptop in (1, 2, 3))
        choosing.wait_for(rf"1 +gavel +{self.cluster_id(1)} +yes{nodes}Use which cluster\? \[1\]", PATIENCE)
        self.assertEqual(self.packets_of_bidder(), 0)
        choosing.press("Enter")
        choosing.wait_for("Join code:", PATIENCE)
        choosing.type(self.join_code()[:-1] + "\r")
        choosing.wait_for("this one has 15", PATIENCE)
        choosing.type(self.join_code() + "\r")
        self.assertEqual(choosing.wait_for_exit(), 0)
        self.assertGreater(self.packets_of_bidder(), 0)

    def keep_out_a_stranger(self) -> None:
        """The fifth machine has no code. Anyone can get the public key, so the test gives it that."""
        for line in ("sale add winter Winter", "lot add winter/1 --title Clock --start 10 --reserve 7654",
                     "sale start winter --duration 1h"):
            self.run_on(CLIENT, f"gavel {line} --timeout 30")
        self.run_on(1, f"gavel cluster keygen --from .node/cluster.key --public {self.home(4)}/cluster.pub")
        backup, export = "cluster backup --to taken.backup", "sale export winter catalogue"
        self.run_on(CLIENT, f"gavel {backup} --timeout 30")
        self.assertIn("7654", self.run_on(CLIENT, f"gavel {export} --timeout 30"))
        self.assertIn("no join code", self.run_on(4, "gavel cluster use gavel --timeout 30", code=7, typed=""))
        for line in (f"gavel {backup}", f"gavel {export}", "client/python/bid.py lamp-1 99"):
            self.assertIn("join code", self.run_on(4, f"{line} --node {self.at(1)}", code=7))
        self.run_on(4, "gavel cluster use gavel --key cluster.pub --timeout 30")
        self.run_on(4, f"gavel {backup} --timeout 30", code=7)
        self.run_on(4, "gavel-sniff -n 1", code=7)
        self.assertNotIn("7654", self.run_on(4, f"gavel {export} --timeout 30", code=7))
        shown = self.run_on(4, "gavel lot show winter/1 -o json --timeout 30")
        self.assertIn("Clock", shown)
        self.assertNotIn("7654", shown)

    def lose_the_leader(self) -> None:
        self.assertIn("lamp-1", self.run_on(*self.step("status")))
        laptops = {json.loads((self.home(number) / ".node/data/node.json").read_text())["name"]: number for number in (1, 2, 3)}
        self.machines.cluster = "gavel"
        observer = self.machines.client(self.at(1))
        observer.options += ["--key", str(self.home(1) / ".node/cluster.key")]
        for group in ("directory", "lamp-1"):
            observer.wait_for_voters(group, laptops, PATIENCE)
        leader = laptops[observer.wait_for_leader("lamp-1", PATIENCE)]
        self.machines.take_address(leader)
        self.run_on(*self.step("bid lamp-1 30"))
        history = self.run_on(*self.step("history"))
        self.assertEqual(re.findall(r"(\S+) +(\d+)\.00 EUR", history), [("dan", "25"), ("python", "26"), ("ben", "27"), ("eve", "30")])
        self.move(leader, self.machines.address(53))
        self.run_on(*self.step("health"))
        self.assertIn(self.at(53), self.run_on(CLIENT, "gavel cluster nodes -o json --timeout 30"))


class DroppedBroadcasts(LaptopsTest):
    def test_join(self) -> None:
        """without broadcasts, JOIN= and --node connect the laptops, and a peer names --listen for a node on loopback"""
        for laptop in (1, 2, CLIENT):
            self.machines.filter(laptop, "iifname eth0 udp dport 7420 drop")
        self.start(1, "make node FIRST=1")
        self.assertIn("has another one", self.run_on(2, f"make node JOIN={self.at(1)}", code=2, typed=self.unused_join_code()))
        self.assertIn(f"run `make node CLUSTER=gavel JOIN={self.at(1)}`",
                      self.run_on(2, f"make node CLUSTER=red JOIN={self.at(1)}", code=2, typed=self.join_code()))
        second = self.start(2, f"make node JOIN={self.at(1)}", typed=self.join_code())
        self.run_on(2, "gavel health --wait 60s --expect 2")
        self.assertIn("--node", self.run_on(CLIENT, "gavel cluster use --duration 1.2s", code=5))
        self.run_on(CLIENT, f"gavel cluster use {self.cluster_id(1)} --node {self.at(1)} --timeout 30", typed=self.join_code())
        self.run_on(CLIENT, "client/python/bid.py piano 1", code=4)
        self.run_on(CLIENT, "gavel-sniff lane=beat -n 1 --timeout 30")
        second.end(30)
        self.start(2, f"gavel-node --data-dir .node/data --key .node/cluster.key --join {self.at(1)}")
        self.assertIn("--listen", self.machines.wait_for_log(1, "advertises the loopback address"))


class NextWeek(LaptopsTest):
    LANE = "patient"
    COUNT = 2

    def test_start_over(self) -> None:
        """make node with old data says that it waits for its partners, and its advice on starting over works as printed"""
        nodes = [self.start(1, "make node FIRST=1"), self.start(2, "make node", typed=self.join_code())]
        old, old_code = self.cluster_id(2), self.join_code()
        self.assertNotIn("requires a key", self.run_on(1, f"gavel health --node {self.at(1)} --wait 60s --expect 2"))
        for node in nodes:
            node.end(30)
        self.start(1, "make node FIRST=1").end(30)
        self.assertEqual(self.join_code(), old_code)
        self.run_on(1, re.findall(r"waits for them.*\n.*`(rm .*)`", self.machines.log(1))[0])
        self.start(1, "make node FIRST=1")
        self.assertNotEqual(self.cluster_id(1), old)
        stale = self.start(2, "make node")
        self.machines.wait_for_log(2, "need the same join code")
        stale.end(30)
        self.run_on(2, re.findall(r"waits for them.*\n.*`(rm .*)`", self.machines.log(2))[0])
        self.start(2, "make node", typed=self.join_code())
        self.run_on(2, "gavel health --wait 60s --expect 2")
        self.assertEqual(self.cluster_id(2), self.cluster_id(1))

    def test_data_without_a_key(self) -> None:
        """a cluster that ran without a key, as in version 1.8.0, starts only with a join code, and keeps its bids"""
        nodes = [self.start(1, "make node FIRST=1 ARGS=--allow-plaintext"), self.start(2, "make node ARGS=--allow-plaintext")]
        for line in ("health --wait 60s --expect 2", "auction item add Lamp --start 1 --id lamp", "auction start lamp --duration 1h",
                     "bid lamp 5 --as ann"):
            self.run_on(2, f"gavel {line} --timeout 30")
        for node in nodes:
            node.end(30)
        self.assertRegex(self.run_on(2, "make node", code=2, typed=""), "(?s)keeps its data.*make node FIRST=1")
        self.start(1, "make node FIRST=1")
        self.start(2, "make node", typed=self.join_code())
        self.run_on(2, "gavel health --wait 60s --expect 2")
        self.assertRegex(self.run_on(2, "gavel auction history lamp --timeout 30"), r"ann +5\.00")
        self.run_on(CLIENT, f"gavel auction history lamp --node {self.at(2)}", code=7)

    def test_wrong_codes(self) -> None:
        """make node and gavel cluster use explain each wrong code, save none of them, and ask for the right one only once"""
        self.start(1, "make node FIRST=1 CLUSTER=blue")
        code, unused = self.join_code(), self.unused_join_code()
        mistyped = ("1" if code[0] != "1" else "2") + code[1:]
        for typed, line, problem in (("", "make node", "no join code"), (mistyped, "make node", "typing mistake"),
                                     (code, "make node", "make node CLUSTER=blue"), (code, "make node ARGS=--nonsense", "--nonsense")):
            self.assertIn(problem, self.run_on(2, line, code=2, typed=typed))
        self.assertFalse((self.home(2) / ".node").exists())
        with Tmux(self.command(2, "make node CLUSTER=blue"), columns=200, rows=50) as terminal:
            for typed, shown in ((mistyped, "typing mistake"), (unused, "has another one"), (code, "ready: uid")):
                terminal.wait_for(r"^Join code: *$", PATIENCE)
                terminal.type(typed + "\r")
                print(terminal.wait_for(shown, PATIENCE))
            self.run_on(2, "gavel health --wait 60s --expect 2")
            terminal.press("C-c")
            terminal.wait_for_exit()
        self.assertEqual([(self.home(2) / ".node" / name).stat().st_mode & 0o077 for name in ("join-code", "cluster.key")], [0, 0])
        shutil.rmtree(self.home(2) / "state")
        self.start(2, "make node")
        self.run_on(2, "gavel health --wait 60s --expect 2")
        self.run_on(2, "client/python/bid.py piano 1", code=4)

        use = "gavel cluster use blue --duration 1.5s --timeout 30"
        self.assertIn("another cluster", self.run_on(CLIENT, use, code=7, typed=unused))
        self.run_on(CLIENT, "gavel cluster use --show", code=4)
        for laptop, typed in ((CLIENT, code), (CLIENT, ""), (2, "")):
            self.run_on(laptop, use, typed=typed)


class TwoTeams(LaptopsTest):
    LANE = "patient"
    COUNT = 3

    def test_two_teams(self) -> None:
        """another team is one notice, a join code chooses between two clusters, and make offers to forget the other team's"""
        def findings() -> list[dict[str, str]]:
            report = json.loads(run_program(self.command(1, "gavel -o json health --timeout 30"), 2 * PATIENCE).stdout)
            return [one for one in report["findings"] if one["code"] == "key_mismatch"]

        self.start(1, "make node FIRST=1 NAME=ann")
        ben = self.start(2, "make node NAME=ben", typed=self.join_code())
        self.run_on(1, "gavel health --wait 60s --expect 2")
        self.start(3, "make node FIRST=1 NAME=zoe")
        for laptop in (1, 2):
            self.assertNotIn("wrong cluster key", self.machines.wait_for_log(laptop, "node zoe at"))
        notice, = findings()
        self.assertIn(f"node zoe at {self.at(3)}", notice["what"])
        self.run_on(1, "gavel health --wait 60s --expect 2")

        choosing = self.terminal(2, "gavel cluster use --duration 2s --timeout 30")
        for typed, shown in (("", "Type your join code"), (self.join_code(3)[:-1] + "\r", "this one has 15"),
                             (self.unused_join_code() + "\r", "No listed cluster"), (self.join_code(3).replace("-", " ") + "\r", "")):
            choosing.type(typed)
            choosing.wait_for(shown, PATIENCE)
        self.assertEqual(choosing.wait_for_exit(), 0)
        for answer, laptop in (("n", 3), ("y", 1)):
            self.assertIn(self.cluster_id(3), self.run_on(2, "gavel cluster use --show"))
            screen = self.terminal(2, "make bid")
            screen.wait_for(r"Forget it.*\[y/N\]", PATIENCE)
            screen.type(answer + "\r")
            screen.wait_for(rf"Cluster 'gavel' \(ID {self.cluster_id(laptop)}", PATIENCE)
            screen.press("q")
        self.run_on(2, "gavel cluster use --show", code=4)

        ben.end(30)
        ben = self.start(2, "make node")
        self.assertEqual(json.loads((self.home(2) / ".node/data/node.json").read_text())["name"], "ben")
        ben.end(30)
        self.run_on(2, "gavel cluster keygen other.key")
        self.start(2, "make node KEY=other.key")
        self.machines.wait_for_log(1, "wrong cluster key")  # A member with another key is still an alarm.

        self.run_on(CLIENT, f"gavel cluster use --node {self.at(3)} --timeout 30", typed=self.join_code(3))
        self.start(CLIENT, "make node", typed=self.join_code())
        self.assertIn("gavel cluster use --forget", self.machines.log(CLIENT))


class TwoClusters(LaptopsTest):
    """A laptop that has both build/cluster and the node of `make node`."""
    LANE = "patient"
    COUNT = 1
    SHARED, PRIVATE = r"Cluster 'gavel' \(ID \w+\)", r"Sample cluster local-\w+, only on this machine"

    def setUp(self) -> None:
        super().setUp()
        self.addCleanup(self.run_on, 1, "make down")

    def start_node(self) -> Process:
        node = self.start(1, "make node FIRST=1")
        self.run_on(1, f"gavel health --node {self.at(1)} --wait 60s")
        return node

    def open_screen(self, target: str, *shown: str, amount: int = 0) -> None:
        screen = self.terminal(1, f"make {target}" + f" BIDDER=bidder{amount}" * (target == "bid"))
        for pattern in ("q quit", *shown):
            screen.wait_for(pattern, PATIENCE)
        if amount:
            screen.wait_for("minimum bid", PATIENCE)
            screen.type(f"{amount}\r")
            screen.wait_for(f"accepted: {amount}.00", PATIENCE)
        screen.press("q")
        self.assertEqual(screen.wait_for_exit(), 0)

    def shared_bids(self) -> list[str]:
        return re.findall(r"(\d+)\.00 EUR", self.run_on(1, f"gavel auction history lamp-1 --node {self.at(1)} --timeout 30"))

    def test_bid_first(self) -> None:
        """after make bid and make node, the screens use the saved choice or else the later cluster, and name the other"""
        self.open_screen("bid", self.PRIVATE)
        node = self.start_node()
        self.open_screen("bid", self.SHARED, "build/cluster also runs", amount=30)
        self.assertRegex(self.machines.log(1), "Warning: .*build/cluster.*`make down`")
        self.open_screen("sniff", "gavel-sniff .*gavel", "build/cluster also runs")
        node.end(30)
        self.open_screen("bid", self.PRIVATE, "'gavel' is stopped.*`make node`")
        self.start_node()
        self.run_on(1, "make rolling-restart")
        self.open_screen("bid", self.SHARED, amount=40)
        self.assertEqual(self.shared_bids(), ["30", "40"])
        local = json.loads((self.home(1) / "build/cluster/cluster.json").read_text())
        self.run_on(1, f"gavel cluster use {local['cluster']} --beacon-port {local['beacon_port']} --timeout 30")
        self.open_screen("bid", self.PRIVATE)

    def test_node_first(self) -> None:
        """after make node and a stop, make bid asks before it starts a private cluster, and a restart returns to the shared one"""
        node = self.start_node()
        self.assertNotIn("make down", self.machines.log(1))
        self.open_screen("bid", self.SHARED, amount=30)
        node.end(30)
        self.assertIn("`make node`", self.run_on(1, "make sniff", code=2))
        for answer, result in (("", "exit code 2"), ("y", self.PRIVATE)):
            screen = self.terminal(1, "make bid")
            screen.wait_for(r"(?s)`make node`.*\[y/N\]", PATIENCE)
            self.assertFalse((self.home(1) / "build/cluster").exists())
            screen.type(answer + "\r")
            screen.wait_for(result, PATIENCE)
        screen.press("q")
        self.assertEqual(screen.wait_for_exit(), 0)
        self.start_node()
        self.open_screen("bid", self.SHARED, amount=35)

        self.run_on(1, "make down")
        self.run_on(1, "make up N=1")
        self.open_screen("bid", self.PRIVATE, "'gavel' also runs", amount=40)
        self.open_screen("sniff", "gavel-sniff .*local-", "'gavel' also runs")
        lab = self.terminal(1, "make --assume-old=deps-lab lab")
        lab.wait_for("The lab does not use the cluster of `make node`", PATIENCE)
        lab.press("F9")
        self.assertEqual(lab.wait_for_exit(), 0)
        self.run_on(1, f"gavel cluster use --node {self.at(1)} --timeout 30")
        self.open_screen("bid", self.SHARED, amount=45)
        self.assertEqual(self.shared_bids(), ["30", "35", "45"])

    def test_node_without_a_cluster(self) -> None:
        """a node that has not joined names the clusters whose beacons it receives, and leaves make bid to build/cluster"""
        self.run_on(1, "make up N=1")
        self.start(1, "make node", typed=self.unused_join_code())
        self.machines.wait_for_log(1, "no beacon received")
        self.start(CLIENT, "gavel-node --data-dir data --bootstrap --cluster blue --listen eth0:7400 --allow-plaintext")
        self.assertNotIn("no beacon received", self.machines.wait_for_log(1, "'blue'"))
        self.open_screen("bid", self.PRIVATE, "has not joined")
        self.run_on(1, "make down")
        self.terminal(1, "make bid").wait_for("not joined.*`make node FIRST=1`", PATIENCE)


class OneLaptop(LaptopsTest):
    COUNT = 1

    def test_settings(self) -> None:
        """make node asks for an unclear interface, remembers its settings, and bootstraps only once"""
        self.add_docker(1)
        self.assertRegex(self.run_on(1, "make node", code=2), "INTERFACE=eth0.*\n.*INTERFACE=docker0")
        self.run_on(1, "gavel cluster keygen 'our house.key'")
        self.start(1, "make node INTERFACE=eth0 CLUSTER=blue 'KEY=~/our house.key'").end(30)
        for mistake, error in (("KEY=none.key", "none.key"), ("CLUSTER=red", "never joined"), ("INTERFACE=wlan9", "INTERFACE=eth0")):
            self.assertIn(error, self.run_on(1, f"make node {mistake}", code=2))
        self.start(1, "make node FIRST=1").end(30)
        created = self.cluster_id(1)
        self.assertIn("make node CLUSTER=blue", self.run_on(1, "make node CLUSTER=red", code=2))
        node = self.start(1, "make node FIRST=1")
        (pid,) = map(int, re.findall(r"already running.*kill (\d+)", self.run_on(1, "make node", code=2)))
        os.kill(pid, signal.SIGSTOP)
        try:
            self.assertIn("Run `fg`", self.run_on(1, "make node", code=2))
        finally:
            os.kill(pid, signal.SIGCONT)
        self.assertIn("gavel status", self.run_on(1, "make status", code=2))
        self.assertNotRegex(self.machines.log(1), "Join code|its last run")
        self.assertIn("node of cluster 'blue'", self.run_on(1, "gavel --key 'our house.key' health --wait 60s"))
        waiting = self.terminal(1, f"XDG_STATE_HOME={self.home(1)}/other gavel health --wait 1h")
        waiting.wait_for("Trust this key", PATIENCE)
        waiting.type("y\r")
        self.assertEqual(waiting.wait_for_exit(), 0)

        self.assertIn("--key", self.run_on(CLIENT, f"gavel cluster use blue --node {self.at(1)} --timeout 30", code=7))
        trusting = self.terminal(CLIENT, f"gavel cluster use blue --node {self.at(1)} --timeout 30")
        trusting.wait_for("Trust this key", PATIENCE)
        trusting.type("y\r")
        self.assertEqual(trusting.wait_for_exit(), 0)
        self.assertIn(created, self.run_on(CLIENT, "gavel auction list --timeout 30"))
        self.run_on(1, f"gavel cluster use {created[:6]} --key 'our house.pub' --timeout 30")
        self.run_on(1, "env -C / gavel auction list --timeout 30")
        self.assertIn(created, self.run_on(1, "gavel-sniff --key 'our house.key' lane=beat -n 1 --timeout 30"))

        node.end(30)
        self.start(1, "gavel-node --data-dir .node/data --cluster blue --allow-plaintext")
        self.assertRegex(self.machines.log(1), "restart it with --listen eth0:7400\n.*Restart it with --key FILE")

    def test_closed_terminal(self) -> None:
        """closing the terminal stops the node of make node"""
        with Tmux(self.command(1, "make node FIRST=1")) as terminal:
            terminal.wait_for("ready: uid", PATIENCE)
            pid = json.loads((self.home(1) / ".node/data/node.json").read_text())["pid"]
            node = Process(pid, stat_of(pid)[1])
            self.addCleanup(node.kill)
        wait_until("the node has stopped", lambda: not node.alive(), PATIENCE)

    def test_new_address(self) -> None:
        """a node follows a new address only within its subnet, and never away from a typed one"""
        self.start(1, "gavel-node --data-dir any --bootstrap --listen 0.0.0.0:7400 --allow-plaintext")
        self.start(CLIENT, f"gavel-node --data-dir typed --bootstrap --cluster typed --listen {self.at(CLIENT)} --allow-plaintext")
        self.add_docker(1)
        self.move(1, "10.213.79.1")
        self.move(CLIENT, self.machines.address(52))
        self.machines.wait_for_log(1, "Reconnect eth0 to the network 10.213.78.0/24")
        self.machines.wait_for_log(CLIENT, "with the new one in --listen")
        self.move(1, self.machines.address(51))
        self.assertIn(self.at(51), self.machines.wait_for_log(1, "ready: uid", times=2))
        self.run_on(CLIENT, "gavel --beacon-interface eth0 health --wait 60s")
        self.assertEqual(self.machines.log(CLIENT).count("ready: uid"), 1)

    def test_order(self) -> None:
        """a client prefers variables, the saved choice, the loopback cluster, build/cluster and a network node, in that order"""
        def assert_uses(node: str, variables: str = "") -> None:
            self.assertRegex(self.run_on(1, f"{variables} gavel -v health --wait 60s"), f"connected: {node} at")
        early = self.terminal(1, "gavel health --wait 90s --timeout 2")
        early.wait_for("waiting", PATIENCE)
        self.start(1, "make node FIRST=1 'ARGS=--name network'")
        self.assertEqual(early.wait_for_exit(), 0)
        assert_uses("network")
        self.addCleanup(self.run_on, 1, "make down")
        self.run_on(1, "make up N=1")
        assert_uses("n1")
        self.start(1, "gavel-node --data-dir loopback --name loopback --bootstrap")
        assert_uses("loopback")
        for name in ("", "gavel"):
            listed = self.run_on(1, f"gavel cluster use {name}", code=2)
            self.assertCountEqual(re.findall(r"(?m)^ *\d +gavel +(\w+)", listed), [self.cluster_id(1), self.cluster_id(1, "loopback")])
        self.run_on(1, f"gavel cluster use --node {self.at(1)} --timeout 30")
        assert_uses("network")
        assert_uses("loopback", "GAVEL_CLUSTER=gavel")
        self.assertIn("because GAVEL_CLUSTER is set", self.run_on(1, "GAVEL_CLUSTER=gone gavel status --timeout 0.1", code=5))

    def test_choice_on_loopback(self) -> None:
        """a choice on loopback sends nothing to the network, and neither the lab's shell nor a file's reader uses a choice"""
        self.count_packets_of_bidder()
        self.start(CLIENT, "gavel-node --data-dir data --bootstrap --listen 127.0.0.1:7400")
        self.run_on(CLIENT, "gavel health --wait 60s")
        self.assertIn("--node", self.run_on(CLIENT, "gavel cluster use 127.0.0.1:7400", code=2))
        for choice in ("gavel", "--node 127.0.0.1:7400", "--node localhost:7400"):
            for line in (f"gavel cluster use {choice}", "gavel auction list", "gavel-sniff -n 1"):
                self.run_on(CLIENT, f"{line} --timeout 30")
        self.assertEqual(self.packets_of_bidder(), 0)
        self.assertIn("no cluster runs in build/cluster", self.run_on(CLIENT, "make sniff GAVEL_LAB_AUCTION=lamp-1", code=2))
        self.assertIn("saved cluster", self.run_on(CLIENT, "gavel cluster backup --to copy.backup --timeout 30"))
        self.assertNotIn("saved cluster", self.run_on(CLIENT, "gavel cluster verify --file copy.backup"))

    def test_namesake(self) -> None:
        """a chosen cluster gets no sample auction, and another one at its address gets neither requests nor its login"""
        choose = f"gavel cluster use --node {self.at(1)} --timeout 30"
        node = self.start(1, "gavel-node --data-dir first --bootstrap --listen eth0:7400 --allow-plaintext")
        self.run_on(CLIENT, choose)
        screen = self.terminal(CLIENT, "make bid")
        screen.wait_for("q quit", PATIENCE)
        screen.press("q")
        self.assertIn("no items", self.run_on(CLIENT, "gavel auction item list --timeout 30"))
        for line in ("account create dan", "login dan", "cluster report"):
            self.assertIn("dan", self.run_on(CLIENT, f"gavel {line} --timeout 30"))
        node.end(30)

        self.start(1, "gavel-node --data-dir second --bootstrap --listen eth0:7400 --allow-plaintext")
        for line in ("gavel auction list", "gavel-sniff -n 1"):
            self.assertIn("--forget", self.run_on(CLIENT, f"{line} --timeout 1.5", code=5))
        (self.home(CLIENT) / "state/gavel/saved-cluster").write_text("corrupt")
        self.assertIn("--forget", self.run_on(CLIENT, "gavel auction list", code=1))
        self.run_on(CLIENT, choose)
        self.assertNotIn("dan", self.run_on(CLIENT, "gavel cluster report --timeout 30"))
