"""Chaos: whatever can go wrong with a cluster goes wrong, at random, while auctions start, are bid in and end.

It goes in rounds. In the first part of a round faults come one after another, up to two nodes at a time, each for a moment;
in the second everything is healed, and every sale that ended is checked (account.py). A seed chooses the faults; when they
strike is up to the machine. Readers check all the time that no node serves a stale read (readers.py).

In every other round, starting with the first, one node's disk and another node's link stay slow while all the other faults
happen. A restart does not cure them.

Each round ends with lots that close during one more fault, while the auctions continue (closings.py). That fault strikes a
healed cluster, because the promise to bidders depends on a bid's usual time, which must be measured first.
"""

import itertools
import json
import pathlib
import random
import signal
import time
from collections.abc import Callable

import closings
import faults
import readers
from account import Account
from checks import failover_milliseconds
from client import DIRECTORY, ClientError
from corruption_reports import CorruptionReports
from local_cluster import LocalCluster, Node
from processes import Failure, wait_until
from recorder import Recorder
from trade import Trade

NODES = 5
MOST_NODES = 7
ROUND_SECONDS = 20     # of faults, between two moments of calm
AT_ONCE = 2            # nodes that something is wrong with, apart from the death of all
# The choices for a lasting fault, in milliseconds. A failover takes several syncs, and time_failover waits for 20 seconds.
LASTING = (("disk", "sync_delay", (200, 400, 800)), ("link", "delay", (100, 200, 400)))
OPTIONS = ("--log-format", "json", "--hold-down", "1000", "--retain-closed", "120", "--replace-after", "3")


class Chaos:
    def __init__(self, cluster, seed=1, say=print, lanes=3, nodes_come_and_go=True):
        """`cluster` runs. It is left healed and whole, but with other nodes than it had if they come and go."""
        self.cluster, self.say, self.seed = cluster, say, seed
        self.chance = random.Random(seed)
        self.trade = Trade(cluster, lanes, seed=seed)
        self.account = Account(cluster)
        self.account.invariants["closings"] = closings.PROMISE
        self.account.invariants["reads"] = readers.PROMISE
        self.closings = 0
        self.wrong = {}            # node -> (until, how it is put right)
        self.slow = {}             # node -> its lasting faults in this round
        self.gone = []             # nodes that were killed for good and are still listed
        self.forgetful = None      # the node that lost its data in this round
        self.corruption = CorruptionReports(cluster.directory)
        self.struck = 0
        self.acts = [(self.kill_leader, 4), (self.kill_any, 3), (self.kill_all, 1), (self.pause, 3), (self.terminate, 2),
                     (self.part, 3), (self.part_one_way, 1), (self.make_slow, 2), (self.make_lossy, 2), (self.drain, 2),
                     (self.transfer, 2)]
        if nodes_come_and_go:
            self.acts += [(self.replace_for_good, 1), (self.join, 1), (self.spoil, 1)]

    # -- the whole

    def run(self, seconds):
        """True if nothing was broken."""
        end = time.monotonic() + seconds
        with_slow_nodes = itertools.cycle((True, False))
        reading = readers.Readers(self.cluster, lambda: {int(sale.group): sale for sale in self.trade.now_running()})
        try:
            while time.monotonic() < end:
                if next(with_slow_nodes):
                    self.slow_down_for_the_round()
                self.faults_until(min(end, time.monotonic() + ROUND_SECONDS))
                self.calm()
                self.close_lots()
                self.calm()
                self.check_finished()
            self.trade.stop()
            self.check_finished()
            self.account.check_directory([f"item-{self.seed}-{i + 1}" for i in range(self.trade.items)])
        except (Failure, ClientError) as failure:
            self.account.blame("closed", f"the cluster did not recover: {failure}")
        finally:
            self.trade.abandon()
            reads = reading.stop()
        self.account.checked["reads"] = reads.checked
        for problem in reads.problems:
            self.account.blame("reads", problem)
        if reports := self.corruption.unexpected():
            self.say(reports)
        return not reports and self.account.clean and self.account.acknowledged > 0 and reads.checked > 0

    def report(self):
        for line in self.account.lines():
            self.say(line)
        return f"{self.account}, elections {elections(self.cluster)}, {self.account.worst_failover()}"

    def faults_until(self, end):
        while time.monotonic() < end:
            self.put_right(lambda until: until <= time.monotonic())
            if len(self.wrong) < AT_ONCE:
                acts, weights = zip(*self.acts)
                self.chance.choices(acts, weights)[0]()
                self.struck += 1
            time.sleep(self.chance.uniform(0.2, 1.5))

    def put_right(self, due=lambda until: True):
        for node, (until, right) in list(self.wrong.items()):
            if due(until):
                del self.wrong[node]
                right()

    def calm(self):
        """Everything is put right, and every node is where it should be."""
        self.put_right()
        self.slow.clear()
        faults.heal(self.cluster)
        names = [node.name for node in self.cluster.live()]
        running = [DIRECTORY, *(sale.auction for sale in self.trade.now_running())]

        def whole():
            whole.problem = self.cluster.client().behind(names, running)
            return not whole.problem
        wait_until("all nodes have caught up", whole, 40, 0.3)
        self.forget_the_dead()
        self.forgetful = None

    def check_finished(self):
        sales = self.trade.take_finished()
        for sale in sales:
            self.account.check_sale(sale)
        self.say(f"recovered after {self.struck} faults: {len(sales)} auctions checked, {self.account}")

    def forget_the_dead(self):
        """What was killed for good is taken out of the directory, as an operator would."""
        while self.gone:
            node = self.gone.pop()
            wait_until(f"{node.name} can be removed",
                       lambda name=node.name: self.cluster.client().operate("cluster", "remove", name), 20, 0.5)
            self.cluster.nodes.remove(node)
            self.cluster.save()

    # -- faults

    def victim(self, group=None):
        """A node that nothing is wrong with yet: the leader of that group, or any; None without one."""
        sound = [node for node in self.cluster.live() if node not in self.wrong]
        if group is None:
            return self.chance.choice(sound) if sound else None
        name = self.cluster.client(sound).leader(group) if sound else None
        return next((node for node in sound if node.name == name), None)

    def is_complete(self, group: str) -> bool:
        """Whether all voters of the group are running. Otherwise one more fault may cost the quorum, and no failover is due."""
        if self.wrong or self.gone or self.forgetful is not None:
            return False
        members = self.cluster.client().members(group)
        return any(row["role"] == "leader" and len(row["voters"]) >= 3 and set(row["voters"]) <= set(members)
                   for row in members.values())

    def some_group(self):
        sales = self.trade.now_running()
        sale = self.chance.choice(sales) if sales and self.chance.random() < 0.7 else None
        return sale, sale.auction if sale else DIRECTORY

    def impair(self, node, seconds, right):
        self.wrong[node] = (time.monotonic() + seconds, right)

    def moment(self):
        """Mostly short; sometimes so long that the node is replaced."""
        return self.chance.uniform(4, 8) if self.chance.random() < 0.15 else self.chance.uniform(0.3, 3)

    def start_again(self, node):
        if not node.alive():
            self.cluster.launch(node)
            self.cluster.wait_serving([node])
            faults.inject(node, **self.slow.get(node, {}))

    def kill_leader(self):
        sale, group = self.some_group()
        node = self.victim(group)
        if node is None:
            return
        alone = self.is_complete(group)
        strike = node.process.kill()
        self.say(f"SIGKILL to {node.name}, which leads {group}")
        if sale and alone:
            self.time_failover(sale, *strike)
        self.impair(node, self.moment(), lambda: self.start_again(node))

    def time_failover(self, sale, before, dead):
        """Until the next bid is acknowledged: no other fault until then, so that the figure is that of this one alone."""
        def next_bid():
            return failover_milliseconds(sale.answers(), before, dead) or sale not in self.trade.now_running()
        took = wait_until(f"a bid is acknowledged in {sale.auction}, or it is closed", next_bid, 20, 0.01)
        if took is not True:
            self.account.failovers.append(took)

    def kill_any(self):
        node = self.victim()
        if node is None:
            return
        node.process.kill()
        self.say(f"SIGKILL to {node.name}")
        self.impair(node, self.moment(), lambda: self.start_again(node))

    def kill_all(self):
        self.put_right()
        self.cluster.kill_all()
        self.say("SIGKILL to all nodes")
        for node in self.cluster.nodes:
            if node not in self.gone:
                self.start_again(node)

    def pause(self):
        sale, group = self.some_group()
        leading = self.chance.random() < 0.5
        node = self.victim(group if leading else None)
        if node is None:
            return
        alone, before = leading and self.is_complete(group), time.monotonic()
        node.process.send(signal.SIGSTOP)
        wait_until("the process is stopped", node.process.stopped, 5, 0.001)
        stopped = time.monotonic()
        self.say(f"SIGSTOP to {node.name}{f', which leads {group}' if leading else ''}")
        if sale and leading and alone:
            self.time_failover(sale, before, stopped)
        self.impair(node, self.moment(), lambda: node.process.send(signal.SIGCONT))

    def terminate(self):
        node = self.victim()
        if node is None:
            return
        if not node.process.end(patience=10):
            raise Failure(f"{node.name} did not stop on SIGTERM")
        self.say(f"SIGTERM to {node.name}")
        self.impair(node, self.chance.uniform(0, 1), lambda: self.start_again(node))

    def part(self, one_way=False):
        sound = [node for node in self.cluster.live() if node not in self.wrong]
        if len(sound) < 2 or self.wrong:
            return
        self.chance.shuffle(sound)
        cut = self.chance.randint(1, max(1, len(sound) // 2))
        faults.partition(self.cluster, (sound[:cut], sound[cut:]), one_way)
        self.say(f"{LocalCluster.named(sound[cut:])} {'receive nothing from' if one_way else 'and'} "
                 f"{LocalCluster.named(sound[:cut])}{'' if one_way else ' are partitioned'}")
        self.impair(sound[0], self.moment(), lambda: self.unblock())

    def part_one_way(self):
        self.part(one_way=True)

    def unblock(self):
        for node in self.cluster.live():
            if not node.process.stopped():
                faults.inject(node, blocked=[])

    def slow_down_for_the_round(self) -> None:
        """The slow nodes can still be victims of other faults, and a quorum that needs them must make progress."""
        for node, (part, fault, choices) in zip(self.chance.sample(self.cluster.live(), len(LASTING)), LASTING):
            self.slow[node] = {fault: self.chance.choice(choices)}
            faults.inject(node, **self.slow[node])
            self.say(f"{node.name} has a slow {part} for the whole round: {self.slow[node]}")

    def make_slow(self):
        self.inject_for_a_moment("is slow", delay=self.chance.choice([0, 20, 100]), sync_delay=self.chance.choice([50, 300]))

    def make_lossy(self):
        self.inject_for_a_moment("loses messages", drop=self.chance.choice([5, 30, 60]))

    def inject_for_a_moment(self, what, **fault):
        node = self.victim()
        if node is None:
            return
        healed = {name: self.slow.get(node, {}).get(name, 0) for name in fault}
        fault = {name: max(value, healed[name]) for name, value in fault.items()}
        faults.inject(node, **fault)
        self.say(f"{node.name} {what}: {fault}")
        self.impair(node, self.moment(), lambda: node.alive() and faults.inject(node, **healed))

    # -- lots that close during a fault

    def close_lots(self) -> None:
        """Every other fault stalls all disks. The first of a run lasts from before the bids until after the lots' ends."""
        self.closings += 1
        first = self.closings == 1
        fault = self.stall_disks if self.closings % 2 else self.chance.choice([self.stall_disks, self.freeze, self.crash])
        whom = "all" if self.closings % 2 else self.chance.choice(["all", "leader", "followers"])
        lead, seconds = (0.5, 6.0) if first else (self.chance.uniform(-0.5, 1.5), self.chance.uniform(0.5, 8))

        sale = closings.ClosingSale(self.cluster, f"closing-{self.seed}-{self.closings}")
        leader = self.cluster.client().wait_for_leader(sale.name, 40)
        nodes = [node for node in self.cluster.live() if whom == "all" or (node.name == leader) == (whom == "leader")]
        closings.sleep_until(sale.start() - lead)
        self.say(f"{fault.__name__.replace('_', ' ')}: {LocalCluster.named(nodes)} for {seconds:.1f} s, "
                 f"while the lots of {sale.name} close")
        heal = fault(nodes, seconds)
        self.struck += 1
        time.sleep(seconds)
        heal()
        for bid in sale.finish():
            self.account.checked["closings"] += bid.is_timely()
            if problem := bid.broken_promise():
                self.account.blame("closings", problem)

    def stall_disks(self, nodes: list[Node], seconds: float) -> Callable[[], object]:
        """The stalled sync outlasts the fault a little. Otherwise the next sync would begin a second stall."""
        for node in nodes:
            faults.inject(node, sync_delay=int(seconds * 1000) + 500)
        return lambda: faults.heal(self.cluster)

    def freeze(self, nodes: list[Node], _seconds: float) -> Callable[[], object]:
        for node in nodes:
            node.process.send(signal.SIGSTOP)
        return lambda: [node.process.send(signal.SIGCONT) for node in nodes]

    def crash(self, nodes: list[Node], _seconds: float) -> Callable[[], object]:
        for node in nodes:
            node.process.kill()
        return lambda: [self.start_again(node) for node in nodes]

    # -- the operator's part

    def drain(self):
        node = self.victim()
        if node is None:
            return
        self.cluster.client().operate("cluster", "drain", node.name, "--no-wait")  # it may be drained even if we were not told so
        self.say(f"{node.name} is drained")

        def undrain():
            wait_until(f"{node.name} is back in the pool", lambda: self.cluster.client().operate("cluster", "undrain", node.name), 30, 0.3)
        self.impair(node, self.chance.uniform(1, 4), undrain)

    def transfer(self):
        _, group = self.some_group()
        members = [name for name, row in self.cluster.client().members(group).items() if row["role"] == "follower"]
        if members:
            name = self.chance.choice(members)
            done = self.cluster.client().operate("cluster", "transfer-leader", group, name)
            self.say(f"transfer of {group} to {name}: {'started' if done else 'refused'}")

    def join(self):
        if len(self.cluster.nodes) - len(self.gone) >= MOST_NODES:
            return
        node = self.cluster.add_node(["--priority", self.chance.randint(0, 100)])
        self.cluster.wait_serving([node])
        self.say(f"{node.name} joins")

    def one_may_forget(self):
        """One node a round may lose what it knew, in a quiet moment: a majority must be left of those who remember."""
        return not self.wrong and not self.gone and self.forgetful is None

    def spoil(self):
        """A node dies, its newest log file is damaged, and it comes back as another node."""
        node = self.victim()
        if not self.one_may_forget() or node is None:
            return
        node.process.kill()
        self.corruption.expect(node.log)
        former = node.uid
        segment = max((node.data / "log").glob("segment-*"), key=lambda path: path.stat().st_mtime)
        content = bytearray(segment.read_bytes())
        used = len(content.rstrip(b"\0"))
        for _ in range(8):
            content[self.chance.randrange(used)] ^= 255
        segment.write_bytes(content)
        self.start_again(node)
        self.forgetful = node
        self.say(f"SIGKILL to {node.name}, and {segment.name} corrupted: it restarts "
                 f"{'with the same identity' if node.uid == former else 'as a new node'}")

    def replace_for_good(self):
        """A node dies and never comes back; another joins in its place. It is removed in the next calm."""
        if not self.one_may_forget():
            return
        node = self.victim()
        node.process.kill()
        self.gone.append(node)
        self.say(f"SIGKILL to {node.name}, permanently")
        self.join()


def elections(cluster):
    """Won in all groups, by what the nodes noted (--log-format json), those of removed nodes too."""
    won = 0
    for log in pathlib.Path(cluster.directory).glob("n*.log"):
        for line in log.read_text(errors="replace").splitlines():
            if '"elected"' in line:
                try:
                    won += json.loads(line).get("kind") == "elected"
                except ValueError:
                    continue  # torn by a SIGKILL
    return won


def run(directory, minutes, seed, record=None):
    """`cluster chaos`: True if nothing was broken; else the directory stays. `record`: a file for all that the nodes say."""
    print(f"SEED={seed} MINUTES={minutes:g}", flush=True)
    start = time.monotonic()
    cluster = LocalCluster(directory, tied=True, options=OPTIONS)

    def say(text):
        print(f"{time.monotonic() - start:7.1f}s  {text}", flush=True)
    recorder = Recorder.start(cluster, record, check=True) if record else None
    clean = False
    try:
        cluster.start(NODES)
        cluster.wait_joined()
        chaos = Chaos(cluster, seed, say)
        clean = chaos.run(minutes * 60)
        print(f"chaos: {chaos.report()}", flush=True)
    finally:
        if recorder is not None:
            clean = recorder.close(lambda text: print(text, flush=True)) and clean
        cluster.kill_all()
        if clean:
            cluster.remove()
        else:
            print(f"the node logs are in {directory}; to repeat these faults, run: make chaos SEED={seed}", flush=True)
    return clean
