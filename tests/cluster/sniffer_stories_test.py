"""What gavel-sniff makes of a living cluster's traffic: the way of a bid that is refused, and elections."""

from harness import ClusterTest
from patient_cluster import PATIENCE
from processes import wait_until
from sniffer_test import Sniffer


class Stories(ClusterTest):
    NODES = 5

    def read(self, name, *arguments):
        """What a sniffer prints of the recording."""
        sniffer = Sniffer(self, name, "--read", self.directory / "own.gsniff", *arguments)
        self.assertEqual(sniffer.wait(), 0, sniffer.said())
        return sniffer

    def test_stories(self):
        """a refused bid is told as refused, and each election is drawn from the last beat to the majority, without the dead"""
        sniffer = Sniffer(self, "live", "--record", self.directory / "own.gsniff", "--no-beats", "-o", "jsonl")
        everybody = {node.name for node in self.cluster.nodes}
        wait_until("every node is heard", lambda: {row["from"] for row in sniffer.rows() if row["lane"] == "beat"} >= everybody, PATIENCE)
        auction = self.auction()
        self.client.ask("bid", auction, "12.00", "--as", "ann")
        self.assertEqual(self.client.run("bid", auction, "11.00", "--as", "ben")[0], 3)
        dead = []
        for _ in range(2):
            leader = self.leader(auction)
            dead.append(leader.name)
            self.kill(leader)
            self.client.wait_for_leader(auction, other_than=(leader.name,))
            if len(dead) == 1:  # it may lead at once, and be heard only after its view
                rows = len(sniffer.rows())
                self.restart(leader)
                wait_until("it is heard again", lambda: any(row["from"] == leader.name and row["lane"] != "beacon"
                                                            for row in sniffer.rows()[rows:]), PATIENCE)
        self.client.ask("bid", auction, "13.00", "--as", "ben")  # so the last election is over, too
        self.assertEqual(sniffer.end(), 0, sniffer.said())

        rows = sniffer.rows()
        refused = [row for row in rows if row["type"] == "Answer" and "refused" in row["words"]]
        self.assertEqual(len(refused), 1, refused)
        self.assertEqual(refused[0]["body"]["refusal"], "too low")
        call = next(row["body"] for row in rows if row["type"] == "Call" and row["client"] == refused[0]["client"]
                    and row["body"]["id"] == refused[0]["body"]["id"])
        way = self.read("way", "--follow", f"{call['session']}/{call['number']}").output.read_text()
        self.assertIn("response refused (too low)", way)
        self.assertNotIn("response ok", way)
        title, *_, last = way.splitlines()[0], *[line for line in way.splitlines() if "response refused" in line]
        self.assertEqual(title.rpartition(": ")[2], last.split()[1].removeprefix("+").replace("ms", " ms"), way)

        elections = self.read("elections", "--list", "-o", "jsonl", f"auction={auction}").rows()
        won = [election for election in elections if "won by" in election["title"]]
        self.assertGreaterEqual(len(won), 3, elections)  # the first one, and one for each that died
        for election in won:
            drawn = self.read("election", "--ladder", "--nth", election["nth"], f"auction={auction}").output.read_text()
            steps = [drawn.find(word) for word in (" returns", " from index ", "voters after")]
            self.assertEqual(steps, sorted(steps), drawn)
            self.assertNotIn(-1, steps, drawn)
        self.say(f"{len(won)} elections drawn")

    def test_raft(self):
        """of an auction that is ordered by Raft each bid is followed from the call to the answer, and its elections are drawn"""
        sniffer = Sniffer(self, "live", "--record", self.directory / "own.gsniff", "-o", "jsonl")
        everybody = {node.name for node in self.cluster.nodes}
        wait_until("every node is heard", lambda: {row["from"] for row in sniffer.rows() if row["lane"] == "beat"} >= everybody, PATIENCE)
        auction = self.auction(order="raft")
        wait_until("the sniffer has learned the auction's name", lambda: any(row["auction"] == auction for row in sniffer.rows()), PATIENCE)
        for price in (12, 14, 16):
            self.client.ask("bid", auction, f"{price}.00", "--as", "ann")
        leader = self.leader(auction)
        self.kill(leader)
        self.client.wait_for_leader(auction, other_than=(leader.name,))
        last = self.client.ask("bid", auction, "18.00", "--as", "ann")

        def is_answered():
            rows = [row for row in sniffer.rows() if row["type"] in ("Call", "Answer") and row["lane"] == "client"]
            own = {(row["client"], row["body"]["id"]) for row in rows
                   if row["body"]["session"] == last["session"] and row["body"]["number"]}
            return any(row["type"] == "Answer" and (row["client"], row["body"]["id"]) in own for row in rows)
        wait_until("the sniffer has heard the last answer", is_answered, PATIENCE)
        self.assertEqual(sniffer.end(), 0, sniffer.said())

        brought = [row["words"] for row in sniffer.rows() if row["type"] == "Entries" and "bid 12.00 EUR by ann" in row["words"]]
        self.assertGreaterEqual(len(brought), 2, "an entry is told with what is asked for in it, to each member")
        calls = {(row["body"]["session"], row["body"]["number"]) for row in sniffer.rows()
                 if row["type"] == "Call" and row["auction"] == auction and row["body"]["number"]}
        self.assertGreaterEqual(len(calls), 4)
        for session, number in calls:
            way = self.read("way", "--follow", f"{session}/{number}").output.read_text()
            steps = [way.find(word) for word in ("request ", "ordered at index", "ack ", "committed by ")]
            self.assertNotIn(-1, steps, way)
            self.assertEqual(steps, sorted(steps), way)
            self.assertIn("response ok", way)
            self.assertNotRegex(way, "not seen: (?!an ack from)")  # The killed voter sends no ack.
        elections = self.read("elections", "--list", "-o", "jsonl", f"auction={auction}").rows()
        won = [election for election in elections if "won by" in election["title"]]
        self.assertGreaterEqual(len(won), 2, elections)
        for election in won:
            drawn = self.read("election", "--ladder", "--nth", election["nth"], f"auction={auction}").output.read_text()
            steps = [drawn.find(word) for word in ("requests a pre-vote", "votes for", " from index ", "and the leader after")]
            self.assertNotIn(-1, steps, drawn)
            self.assertEqual(steps, sorted(steps), drawn)
        self.say(f"{len(calls)} bids followed, {len(won)} elections drawn")
