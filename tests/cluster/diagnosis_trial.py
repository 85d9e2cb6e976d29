"""The sniffer diagnoses random faults that it is not told about. `make sniffer-trials` runs these rounds.

GAVEL_TRIAL_SEED repeats an earlier run.
"""

import json
import os
import random

from harness import ClusterTest
from bidders import Bidders
import faults
from local_cluster import Node
from processes import wait_until
from sniffer_test import Sniffer

ROUNDS = 20
SEED = int(os.environ.get("GAVEL_TRIAL_SEED") or random.randrange(1_000_000))
CODES = {"kill": "silent_node", "partition": "partition", "slow": "slow_replica", "drop": "message_loss", "nothing": None}


class RandomFaults(ClusterTest):
    LANE = "alone"
    RECORDS = False

    def inject(self, fault: str, victim: Node, chance: random.Random) -> None:
        if fault == "kill":
            self.kill(victim)
        elif fault == "partition":
            faults.partition(self.cluster, ([victim], [node for node in self.cluster.nodes if node is not victim]))
        elif fault == "slow":
            parts = chance.choice((["delay"], ["sync_delay"], ["delay", "sync_delay"]))
            faults.inject(victim, **dict.fromkeys(parts, chance.choice((200, 200, 400, 1000))))
        elif fault == "drop":
            faults.inject(victim, drop=chance.choice((20, 20, 30, 50, 80)))

    def play(self, number: int) -> None:
        """The diagnosis must name the fault and its node once, and blame no other node at any time."""
        chance = random.Random(f"{SEED}/{number}")
        fault = random.Random(SEED).sample(list(CODES) * (ROUNDS // len(CODES)), ROUNDS)[number]
        order, pause = chance.choice(("sequencer", "sequencer", "rotating", "raft")), chance.choice(("100ms", "1s"))
        auction = self.auction(order=order)
        for node in self.cluster.nodes:
            self.loads.append(Bidders(self.cluster.client([node]), auction, 1, 120, node.number, extra=("--pause", pause)))
        wait_until("every node has served a bid", lambda: all(load.answers() for load in self.loads), 30)
        victim = self.cluster.node(chance.choice(sorted(self.member_names(auction))))
        self.inject(fault, victim, chance)
        self.say(f"seed {SEED}, {order}, pauses of up to {pause}: {fault} at {victim.name}, {victim.faults}")

        sniffer = Sniffer(self, "diagnosis", "--diagnose", "--duration", "10s", "-o", "json", "--record", self.directory / "bus.gsniff")
        code = sniffer.wait(60)
        report = json.loads(sniffer.output.read_text())
        self.say(f"diagnosis: {report['diagnosis']}")
        blamed = [(found["code"], found["nodes"], found["until"]) for found in report["faults"] if found["nodes"]]
        self.assertEqual((code, blamed), (1, [(CODES[fault], [victim.name], None)]) if CODES[fault] else (0, []))


def add_round(number: int) -> None:
    def test(self: RandomFaults) -> None:
        self.play(number)
    test.__doc__ = f"the diagnosis is right in random round {number + 1}"
    setattr(RandomFaults, f"test_round_{number + 1:02}", test)


for index in range(ROUNDS):
    add_round(index)
