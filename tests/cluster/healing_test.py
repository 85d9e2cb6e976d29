"""Dead members are replaced from the pool, without stopping the auction; who comes back is idle; the directory keeps seven
voters.
"""

import shutil
import time

import faults
from patient_cluster import PATIENCE
from harness import DIRECTORY, PACED, SET_UP, ClusterTest, no_faults
from processes import wait_until

REPLACE_AFTER = 1  # seconds


class Healing(ClusterTest):
    LANE = "patient"
    NODES = 6
    OPTIONS = ("--hold-down", "600000", "--replace-after", REPLACE_AFTER, "--retain-closed", "2")

    def progress(self, auction):
        """(voters, learners) as its leader has them; None without one."""
        rows = [row for row in self.client.members(auction).values() if row["role"] == "leader"]
        return (sorted(rows[0]["voters"]), sorted(rows[0]["learners"])) if rows else None

    def watch_replacement(self, auction, dead, timeout=PATIENCE):
        """Until the group consists of four that live; returns the steps that the status showed on the way."""
        seen = []

        def replaced():
            now = self.progress(auction)
            if now and (not seen or seen[-1] != now):
                seen.append(now)
                self.say(f"voters {' '.join(now[0])}" + (f", learners {' '.join(now[1])}" if now[1] else ""))
            replaced.problem = f"it stands at {now}"
            return now and dead.name not in now[0] and len(now[0]) == 4 and not now[1]
        wait_until(f"{dead.name} is replaced in {auction}", replaced, timeout, 0.01)
        return seen

    def used(self, node):
        row = next(row for row in self.client.status()["nodes"] if row["node"] == node.name)
        return row["used"]

    def replace(self, choose):
        auction = self.auction()
        load = self.load(auction, count=2, extra=PACED)
        before = self.member_names(auction)
        dead = choose(auction)
        for node in self.outsiders(auction):
            faults.inject(node, sync_delay=750)  # Each look at the status waits half a second for the dead node.
        self.kill(dead)
        steps = self.watch_replacement(auction, dead)
        faults.heal(self.cluster)
        added = set(steps[-1][0]) - before
        self.assertEqual(len(added), 1)
        new = self.cluster.node(added.pop())
        wait_until("the metadata group has the new members", lambda: self.member_names(auction) == before - {dead.name} | {new.name},
                   PATIENCE)
        self.assertTrue(any(new.name in learners for _, learners in steps) or
                        any(new.name in voters and dead.name in voters for voters, _ in steps), "the status shows it under way")
        self.bids(load, 30)
        self.restart(dead)
        wait_until(f"{dead.name} is listed as up", lambda: self.node_status(dead)["alive"], PATIENCE)
        wait_until(f"{dead.name} is idle", lambda: self.used(dead) == 0, PATIENCE)
        self.assertNotIn(dead.name, self.member_names(auction))
        second = self.auction("a vase")
        self.assertIn(dead.name, self.member_names(second), "a node that came back is in the pool")
        self.assert_nothing_lost(auction, load)

    def test_passive(self):
        """a follower that is killed for good is replaced from the pool while bids flow, and comes back as an idle node"""
        self.replace(lambda auction: self.followers(auction)[0])

    def test_active(self):
        """an active auctioneer that is killed for good is replaced from the pool, and comes back as an idle node"""
        self.replace(self.leader)

    def test_one_after_another(self):
        """three members killed for good, one after another, are replaced by nodes that join, and no bid is lost"""
        auction = self.auction()
        load = self.load(auction)
        for _ in range(3):
            dead = self.chosen(auction)
            self.kill(dead)
            added = self.cluster.add_node()
            self.cluster.wait_serving([added])
            self.watch_replacement(auction, dead)
            self.bids(load, 20)
        self.assert_nothing_lost(auction, load)

    def chosen(self, auction):
        return self.followers(auction)[-1]

    def test_drained(self):
        """a node that is drained hands its seats to others, and has none when it is drained"""
        auction = self.auction()
        load = self.load(auction)
        node = self.leader(auction)
        self.client.ask("cluster", "drain", node.name)
        self.watch_replacement(auction, node)
        self.assertEqual(self.used(node), 0)
        self.bids(load, 20)
        self.client.ask("cluster", "undrain", node.name)
        self.assertIn(node.name, self.member_names(self.auction("a vase")))
        self.assert_nothing_lost(auction, load)


class NobodyFree(ClusterTest):
    LANE = "patient"
    NODES = 4
    OPTIONS = ("--hold-down", "600000", "--replace-after", REPLACE_AFTER)

    def test_no_free_node(self):
        """with no free node a group of four drops its lost member, survives another failure, and grows back"""
        auction = self.auction()
        load = self.load(auction)
        names = sorted(self.member_names(auction))
        dead = self.followers(auction)[0]
        self.kill(dead)
        wait_until(f"{dead.name} is lost", lambda: self.life(dead) == "lost", REPLACE_AFTER + 15, 0.1)
        others = [name for name in names if name != dead.name]
        for group in (auction, DIRECTORY):
            self.client.wait_for_voters(group, others)
        self.assertEqual(sorted(self.member_names(auction)), others)
        self.wait_for_health_report(rf"{dead.name} .*\[node_down\]")
        self.assertNotIn("no_spare_node", self.client.run("health")[1])
        self.bids(load, 20)
        second = self.leader(auction)
        self.kill(second)
        self.bids(load, 30)
        self.restart(dead, second)
        self.client.wait_for_voters(auction, names)
        self.bids(load, 20)
        wait_until("it is a follower again", lambda: dead.name in self.client.members(auction), PATIENCE)
        self.assert_nothing_lost(auction, load)

    def life(self, node):
        return next(row for row in self.client.status()["nodes"] if row["node"] == node.name)["state"]


class NewDisk(ClusterTest):
    LANE = "idle"
    NODES = 3

    def start_nodes(self) -> None:
        self.cluster.keeps_addresses = True
        super().start_nodes()

    def test_back_at_once(self):
        """a node that is back at once with an empty disk takes its own former seat, and another may die"""
        auction = self.auction()
        load = self.load(auction)
        emptied = next(node for node in self.followers(auction) if node.number != 1)
        self.kill(emptied)
        shutil.rmtree(emptied.data)
        self.restart(emptied)
        for group in (DIRECTORY, auction):
            wait_until(f"the new one votes in {group}", lambda group=group: self.client.members(group).get(emptied.name, {}).get("role")
                       in ("follower", "leader"), PATIENCE)
            self.client.wait_for_voters(group, ["n1", "n2", "n3"])
        self.wait_for_health_report("(?s)3 of 4 nodes up.*gavel cluster remove")
        self.kill(next(node for node in self.cluster.live() if node is not emptied))
        self.bids(load, 20)
        self.assert_nothing_lost(auction, load)


@no_faults
class OneSlot(ClusterTest):
    LANE = "patient"
    NODES = 6
    OPTIONS = ("--hold-down", "600000", "--slots", "1", "--retain-closed", "2")

    def start(self, title, seconds):
        item = self.client.add_item(title)
        return self.client.start_auction(item, seconds)["id"]

    def used(self):
        return [row["used"] for row in self.client.status()["nodes"]]

    def test_one_node_one_auction(self):
        """with --slots 1 a node serves one auction, and returns to the pool when that one ends"""
        first, second, third = (self.client.add_item(title) for title in ("a lamp", "a vase", "a clock"))
        rows = self.client.start_auction(first, 8), self.client.start_auction(second, SET_UP + 11)
        of_first, of_second = ({node.name for node in self.cluster.nodes if node.uid in row["members"]} for row in rows)
        self.say(f"{first} on {' '.join(sorted(of_first))}, {second} on {' '.join(sorted(of_second))}")
        self.assertEqual((len(of_first), len(of_second), of_first & of_second), (4, 2, set()))
        code, _, message = self.client.run("auction", "start", third, "--duration", "5s")
        self.say(f"a third: exit code {code}: {message.strip()}")
        self.assertEqual(code, 3)
        self.assertIn("free slot", message.lower())
        load = self.load(second, extra=PACED)
        wait_until(f"{first} is closed", lambda: self.client.result(first), PATIENCE)
        wait_until(f"{second} has four members", lambda: len(self.member_names(second)) == 4, PATIENCE, 0.05)
        self.assertTrue(of_second < self.member_names(second), "those that were free now are added")
        self.assertLessEqual(max(self.used()), 1)
        wait_until(f"{second} is closed", lambda: self.client.result(second), PATIENCE)
        wait_until("all nodes are in the pool again", lambda: sum(self.used()) == 0, PATIENCE, 0.1)
        load.wait(PATIENCE)
        self.assertEqual(len(self.member_names(self.start("a clock", 2))), 4)


class BigDirectory(ClusterTest):
    LANE = "patient"
    NODES = 9
    OPTIONS = ("--hold-down", "600000", "--replace-after", REPLACE_AFTER)

    def parts(self):
        rows = [row for row in self.client.members(DIRECTORY).values() if row["role"] == "leader"]
        return (set(rows[0]["voters"]), set(rows[0]["learners"])) if rows else (set(), set())

    def settles(self, what, dead=()):
        # The status shows a member by its uid until the member has registered its name, so counting members is not enough.
        names = {node.name for node in self.cluster.nodes}

        def settled():
            voters, learners = self.parts()
            settled.problem = f"voters {sorted(voters)}, learners {sorted(learners)}"
            return len(voters) == 7 and not voters & set(dead) and voters | learners | set(dead) == names and (voters, learners)
        start = time.monotonic()
        voters, learners = wait_until(what, settled, PATIENCE, 0.1)
        self.say(f"after {time.monotonic() - start:.1f} s: voters {' '.join(sorted(voters))}, "
                 f"learners {' '.join(sorted(learners))}")
        return voters, learners

    def test_seven_voters(self):
        """of nine nodes seven are voters of the directory; a lost voter is replaced by a learner, and comes back as one"""
        voters, learners = self.settles("seven voters and two learners")
        dead = self.cluster.node(next(name for name in sorted(voters) if name != self.manager().name))
        item = self.client.add_item("a vase that must not be forgotten")
        self.kill(dead)
        now, _ = self.settles("a learner is a voter in its place", dead=[dead.name])
        self.assertEqual(len(now & learners), 1)
        self.restart(dead)
        after, learning = self.settles("it is back")
        self.assertEqual(after, now)
        self.assertIn(dead.name, learning)
        self.assertIn(item, {row["id"] for row in self.client.ask("auction", "item", "list")})
        self.client.start_auction(item, 60)
