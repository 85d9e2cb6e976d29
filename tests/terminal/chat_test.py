#!/usr/bin/env python3
"""Three people talk in the lobby of a real cluster while the node that leads its group dies.   chat_test.py GAVEL"""

import json
import os
import pathlib
import re
import sys
import time
import unittest

from program import ProgramTest
from corruption_reports import fail_on_corruption
from patient_cluster import PATIENCE, PatientCluster
from processes import wait_until
from terminal import Terminal

GAVEL = sys.argv.pop(1)
PEOPLE = ("ann", "ben", "cid")


class Chat(ProgramTest):
    PROGRAM = GAVEL

    def setUp(self):
        super().setUp()
        fail_on_corruption(self, self.place)
        self.cluster = PatientCluster(self.place / "cluster", tied=True)
        self.cluster.programs = pathlib.Path(GAVEL).parent
        self.cluster.start(5)
        self.addCleanup(self.cluster.stop)
        self.cluster.wait_joined(PATIENCE)
        os.environ.update(GAVEL_CLUSTER=self.cluster.name, GAVEL_BEACON_PORT=str(self.cluster.beacon_port))

    def gavel(self, *args: str, code: int = 0, state: str = "test", said: str = "") -> str:
        run = self.run_program(*args, code=code, typed=said, env={"XDG_STATE_HOME": str(self.place / state)})
        return run.stdout if code == 0 else run.stderr

    def at_terminal(self, name: str) -> Terminal:
        terminal = Terminal([GAVEL, "room", "chat", "lobby", "--as", name], XDG_STATE_HOME=str(self.place / name))
        terminal.wait_for("lobby> ")
        return terminal

    def wait_until(self, what: str, holds, terminals: dict[str, Terminal]):
        deadline = time.monotonic() + PATIENCE
        while not all(holds(terminal) for terminal in terminals.values()):
            for terminal in terminals.values():
                terminal.read(0.02)
            if time.monotonic() > deadline:
                self.fail(f"{what}: " + "\n".join(f"{n}: {t.lines()}" for n, t in terminals.items()))

    @staticmethod
    def said(terminal: Terminal) -> list[str]:
        """"ann: text" of every line said, in the order in which they showed."""
        found = (re.fullmatch(r"\d\d:\d\d:\d\d (\w+: .*)", line) for line in terminal.lines())
        return [match[1] for match in found if match]

    def test_nobody_types_anything_twice_because_the_leader_died(self):
        self.gavel("room", "rules", "lobby", "--pace", "0s")
        self.cluster.client().wait_for_voters("lobby", [node.name for node in self.cluster.nodes], PATIENCE)
        # On a busy machine, the highest node can miss the first election.
        leader = max(self.cluster.nodes, key=lambda node: int(node.uid, 16))
        self.wait_for_leader(leader.name)
        people = {name: self.at_terminal(name) for name in PEOPLE}
        self.assertEqual(json.loads(self.gavel("room", "show", "lobby", "-o", "json"))["present"], 3)

        # The room's history can include earlier changes of leader.
        history = {terminal: len(terminal.lines()) - 1 for terminal in people.values()}

        def since_entering(terminal: Terminal) -> list[str]:
            return terminal.lines()[history[terminal]:]

        people["ben"].type("half a thou")
        typed = {name: [] for name in PEOPLE}
        for number in range(12):
            for name in ("ann", "cid"):
                typed[name].append(f"{name}: this is {number} of {name}")
                people[name].type(f"this is {number} of {name}\r")
            if number == 4:
                leader.process.kill()
            for terminal in people.values():
                terminal.read(0.02)
        everything = sum(map(len, typed.values()))
        self.wait_until("all hear all", lambda t: len(self.said(t)) >= everything, people)
        people["ben"].type("ght\r")
        typed["ben"].append("ben: half a thought")
        self.wait_until("all hear the half-typed line", lambda t: "ben: half a thought" in self.said(t), people)

        heard = self.said(people["ann"])
        for name in PEOPLE:
            self.assertEqual(self.said(people[name]), heard, f"{name} sees other lines than ann, or in another order")
            self.assertEqual([line for line in heard if line.startswith(name + ":")], typed[name])
        self.assertEqual(len(heard), everything + 1, "nothing is lost, nothing is doubled")
        after = f"now hosts the room, replacing {leader.name}"
        self.wait_until("all see the failover", lambda t: any(line.endswith(after) for line in since_entering(t)), people)
        for terminal in people.values():
            self.assertEqual(sum(line.endswith(after) for line in since_entering(terminal)), 1, terminal.lines())

        self.cluster.launch(leader)
        again = f"— {leader.name} now hosts the room, replacing "
        self.wait_until("the highest leads again, and all see it said",
                        lambda t: any(line.startswith(again) for line in since_entering(t)), people)
        for terminal in people.values():
            terminal.type("\x04")
        for terminal in people.values():
            self.assertEqual(terminal.wait_for_end(), 0)
        self.wait_for_leader(leader.name)
        self.assertEqual(json.loads(self.gavel("room", "show", "lobby", "-o", "json"))["present"], 0)
        self.assertIn("agree", self.gavel("cluster", "verify", "lobby"))

    def wait_for_leader(self, name: str):
        wait_until(f"{name} leads the lobby", lambda: json.loads(self.gavel("room", "show", "lobby", "-o", "json"))["leader"] == name,
                   PATIENCE, 0.1)

    def test_private_rooms_moderators_likes_and_what_a_watcher_sees(self):
        gavel = self.gavel
        self.assertIn("not open yet", gavel("room", "show", "lobby", code=4))
        self.assertEqual(gavel("auction", "likes", "-o", "json").strip(), "[]")
        gavel("room", "open", "@friends", "--as", "ann", state="ann")
        self.assertIn("not invited", gavel("room", "chat", "@friends", "--as", "eve", state="eve", code=7))
        self.assertIn("not a valid private room name", gavel("room", "open", "friends", code=2))

        ben = Terminal([GAVEL, "shell", "--as", "ben"], XDG_STATE_HOME=str(self.place / "ben"))
        ben.wait_for("gavel> ")
        gavel("room", "invite", "@friends", "ben", "--as", "ann", state="ann")
        ben.wait_for("ann invites you to @friends: room chat @friends")
        ben.type("room chat @friends\r")
        ben.wait_for("@friends: ann, ben are here")
        ben.type("room say @friends hello\r")
        ben.wait_for("[@friends] ")
        ben.wait_for("ben: hello")
        gavel("room", "mute", "@friends", "ben", "--duration", "1m", "--as", "ann", state="ann")
        ben.wait_for("— ann mutes ben for 60 s")
        ben.type("room say @friends again\r")
        ben.wait_for("muted")
        ben.type("unchat @friends\r")
        ben.wait_for("you have left @friends")
        self.assertNotIn("ben", [m["name"] for m in json.loads(
            gavel("room", "show", "@friends", "--as", "ann", "-o", "json", state="ann"))["members"]])

        gavel("auction", "item", "add", "A lamp", "--start", "20.00", "--id", "lot-7")
        self.assertIn("lot-7", gavel("auction", "like", "lot-77", code=4))
        self.assertEqual(json.loads(gavel("auction", "like", "lot-7.1", "3", "-o", "json"))["total"], 3)
        gavel("auction", "start", "lot-7", "--duration", "60s")
        ben.type("watch lot-7\r")
        ben.wait_for("lot-7: 3 likes")
        gavel("room", "say", "lot-7", "is it brass?", "--as", "ann", state="ann")
        ben.wait_for("ann: is it brass?")
        gavel("auction", "like", "lot-7", "2000000")
        ben.wait_for("lot-7: 2000003 likes")
        ben.type("room chat lot-7\r")
        ben.wait_for("lot-7: ben is here")
        ben.type("room say lot-7 it is\r")
        ben.wait_for("ben: it is")
        ben.type("unchat lot-7\r")
        ben.wait_for("you have left lot-7")
        gavel("room", "say", "lot-7", "good", "--as", "ann", state="ann")
        ben.wait_for("ann: good")
        ben.type("exit\r")
        self.assertEqual(ben.wait_for_end(), 0)
        self.assertEqual(sum("ben: it is" in line for line in ben.lines()), 1, ben.lines())

    def test_a_pipe_says_its_lines_in_order_and_what_many_do_at_once_adds_up(self):
        texts = [f"text {number}" for number in range(8)]
        told = [json.loads(line) for line in
                self.gavel("room", "chat", "lobby", "--as", "ann", "-o", "jsonl", said="\n".join(texts)).splitlines()]
        self.assertEqual([t["text"] for t in told if t["event"] == "chat" and t["kind"] == "said"], texts)
        late = self.gavel("room", "chat", "lobby", "--as", "ben", "--history", "3", said="/who\n", state="ben")
        self.assertEqual(re.findall(r"ann: (.*)", late), texts[-3:])

        self.gavel("room", "rules", "lobby", "--pace", "0s", "--as", "ann")
        lines = [json.loads(line) for line in self.gavel("load", "chat", "lobby", "--talkers", "3", "--duration", "1s", "--listen",
                                                         "-o", "jsonl").splitlines()]
        said = {t["line"]: t["text"] for t in lines if t["event"] == "said"}
        self.assertTrue(all(t["verdict"] == "done" for t in lines if t["event"] == "said"))
        for talker in (1, 2, 3):
            heard = [(t["number"], t["text"]) for t in lines
                     if t["event"] == "heard" and t["talker"] == f"talker-{talker}" and t["kind"] == "said"]
            self.assertEqual(heard, sorted(heard), "in order, none twice")
            self.assertTrue(set(heard) <= set(said.items()))
            own = [text for _, text in heard if text.startswith(f"talker-{talker} ")]
            self.assertEqual(own, [f"talker-{talker} {n}" for n in range(1, len(own) + 1)])

        self.gavel("auction", "item", "add", "A lamp", "--start", "20.00", "--id", "lot-7")
        for option in ([], ["--rate", "300"]):
            before = json.loads(self.gavel("auction", "likes", "lot-7", "-o", "json"))["total"]
            answers = [json.loads(line) for line in self.gavel("load", "likes", "lot-7", "--duration", "1s", "-o", "jsonl",
                                                               *option).splitlines()]
            self.assertTrue(all(a["counted"] for a in answers))
            after = json.loads(self.gavel("auction", "likes", "lot-7", "-o", "json"))["total"]
            self.assertEqual(after - before, sum(a["count"] for a in answers))
        self.gavel("cluster", "backup", "--to", str(self.place / "house.gavel"))
        groups = {g["group"]: g for g in json.loads(
            self.gavel("cluster", "verify", "--file", str(self.place / "house.gavel"), "-o", "json"))}
        self.assertEqual({name: g["verdict"] for name, g in groups.items()},
                         {"directory": "holds", "lobby": "holds", "likes": "holds"})
        self.assertEqual(groups["likes"]["what"], f"1 thing, {after} likes")


if __name__ == "__main__":
    unittest.main()
