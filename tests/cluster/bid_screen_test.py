"""The bidding screen and the shell's short forms, in tmux against real nodes."""

import os
import select
import signal
import socket
import socketserver
import subprocess
import threading

from advice_test import FAKETIME
from faults import inject
from harness import ClusterTest, no_faults
from live_files import write_atomically
from local_cluster import programs_directory
from patient_cluster import COMMAND_LIMIT
from processes import wait_until
from tmux import Tmux
from zmtp import Gateway, _unpack, pack, unpack


class RecordingProxy(socketserver.ThreadingTCPServer):
    """Forwards connections to a node, and keeps what each client has sent."""
    daemon_threads = True
    block_on_close = False

    def __init__(self, address):
        host, _, port = address.rpartition(":")
        self.target, self.sent = (host, int(port)), []
        super().__init__(("127.0.0.1", 0), None)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, client, _address):
        self.sent.append(sent := bytearray())
        with socket.create_connection(self.target) as node:
            while (ready := select.select([client, node], [], [], COMMAND_LIMIT)[0]) and (data := ready[0].recv(1 << 16)):
                if ready[0] is client:
                    sent.extend(data)
                (node if ready[0] is client else client).sendall(data)

    def calls(self, cluster):
        """For each connection, the kind of each call and the kind of its request."""
        head = b"\x97\x01" + pack(cluster.encode())
        frames = [[_unpack(head + rest, 0)[0] for rest in bytes(sent).split(head)[1:]] for sent in self.sent]
        return [[(frame[6][2], unpack(frame[6][5])[0]) for frame in each if frame[5] == 63 and frame[6][5]] for each in frames]


class ReadsBeforeBid(ClusterTest):
    LANE = "patient"
    NODES = 1

    @no_faults
    def test_one_read(self):
        """the bidding screen makes one linearizable read before a bid, also when it first registers the bidder"""
        command, query = 2, 3
        self.client.ask("sale", "add", "winter", "Winter")
        self.client.ask("lot", "add", "winter/1", "--title", "A vase", "--start", "100")
        self.client.ask("sale", "start", "winter", "--duration", "1h")
        proxy = self.enterContext(RecordingProxy(self.cluster.node(1).address()))
        self.addCleanup(proxy.shutdown)
        screen = self.enterContext(Tmux([programs_directory() / "gavel", "--cluster", self.cluster.name, "--as", "ann", "--node",
                                         f"127.0.0.1:{proxy.server_address[1]}", "bid", "--screen", "winter/1"],
                                        {"XDG_STATE_HOME": str(self.directory / "ann")}))
        screen.wait_for("A vase")
        screen.type("100\r")
        screen.wait_for("accept these terms")
        screen.type("y\r")
        screen.wait_for("accepted: ann is the high bidder")
        calls = next(calls for calls in proxy.calls(self.cluster.name) if any(kind == command for kind, _ in calls))
        ordered = [kind for kind, _ in calls if kind in (command, query)]
        self.assertEqual(ordered[:3], [query, command, command], calls)


class BiddingClient(ClusterTest):
    LANE = "patient"
    NODES = 3

    def start(self, auction: str, seconds: int = 300) -> None:
        self.client.start_auction(self.client.add_item("A lamp", "20", "1", "--id", auction, "--seller", "sue"), seconds)

    def open(self, *arguments: str, **environment: str) -> Tmux:
        return self.enterContext(Tmux(self.client.command("--as", "ann", *arguments),
                                      {"XDG_STATE_HOME": str(self.directory / "ann"), **environment}))

    def enter(self, screen: Tmux, text: str, expected: str) -> str:
        screen.type(text + "\r")
        return screen.wait_for(expected)

    def amounts(self, auction: str) -> list[str]:
        return [bid["amount"] for bid in self.client.ask("auction", "history", auction)]

    @no_faults
    def test_auction(self) -> None:
        """the bidding screen bids, confirms slips, chats and likes, also without colour and UTF-8"""
        self.start("lot-10")
        screen = self.open("bid", "--screen", LC_ALL="C", NO_COLOR="1")
        screen.wait_for(r"20.00 EUR +No bids yet\n \dm\d+s left")
        screen.type("2")
        self.start("lot-2")
        screen.wait_for(r"   lot-2 .*\n > lot-10 ")
        self.enter(screen, "5", r"(?s)25.00 EUR +You are the high bidder.*accepted")
        self.client.ask("bid", "lot-10", "30", "EUR", "--as", "ben")
        screen.wait_for("You were outbid by ben")
        self.enter(screen, "3500", "far above the minimum bid")
        self.enter(screen, "", r"no bid was placed \(3500 on lot-10\)")
        self.enter(screen, "2", r"no bid was placed \(2 on lot-10\): too low")
        self.enter(screen, "I paid 40", r"press\s+Tab")
        self.enter(screen, "\t45", "(?s)ann: 45.*sent message")
        self.enter(screen, "\t400", "far above the minimum bid")
        self.enter(screen, "y", "accepted: 400.00 EUR")
        self.assertEqual((self.amounts("lot-10"), self.amounts("lot-2")), (["25.00 EUR", "30.00 EUR", "400.00 EUR"], []))

        screen.press("l")
        self.client.ask("room", "say", "lot-10", "schön", "--as", "ben")
        self.assertTrue(screen.wait_for(r"(?s)3 bids +1 like.*ben: sch\?n").isascii())
        self.assertNotRegex(screen.text(styles=True), r"\x1b\[3[0-7]m")
        screen.resize(20, 5)
        screen.wait_for("Enlarge")
        screen.resize(120, 40)
        screen.wait_for(r"\A(.*\n){38} Bid on lot-10:")
        screen.press("?")
        screen.wait_for("Switch between bidding and chat")
        screen.press("q")
        self.assertEqual(screen.wait_for_exit(), 0)
        self.assertEqual(self.client.run("bid", "--screen")[0], 2)

    @no_faults
    def test_unintended_bids(self) -> None:
        """neither pasted text nor keys in a window that is too small place a bid"""
        self.start("lot-7")
        screen = self.open("bid", "--screen")
        screen.wait_for("No bids yet")
        for pasted, shown in (("21\n200\n", "21 / 200"), ("quite\x1b\x15\t22\n", "quite / 22"), ("3500\ny\n", "3500 / y")):
            screen.paste(pasted)
            screen.wait_for(f"Bid on lot-7: {shown}$")
            screen.press("C-u")
        screen.press("Tab")
        screen.paste("\t23\n")
        self.enter(screen, "", "(?s)ann: 23.*sent message")
        screen.press("Tab")
        screen.paste("24\n")
        self.enter(screen, "", "accepted: 24.00 EUR")
        self.enter(screen, "30", "already the high bidder")
        screen.resize(20, 5)
        screen.wait_for("Enlarge")
        screen.type("y\rq")
        self.assertEqual(screen.wait_for_exit(), 0)
        self.assertEqual(self.amounts("lot-7"), ["24.00 EUR"])

    def test_sale(self) -> None:
        """the bidding screen registers for a sale, hides maximum bids, reports a failover, and stays on a lot that has closed"""
        (self.directory / "lots.csv").write_text("lot,title,start\n2,A clock,100\n10,A vase,100\n")
        self.client.ask("sale", "add", "winter", "Winter")
        self.client.ask("sale", "import", "winter", self.directory / "lots.csv")
        self.client.ask("sale", "start", "winter", "--duration", "1h")
        self.client.ask("sale", "register", "winter", "--accept", "--as", "ben")
        self.client.ask("bid", "winter/10", "--max", "777", "EUR", "--as", "ben")
        screen = self.open("bid", "--screen", "winter")
        screen.wait_for(r" > winter/2 .*\n   winter/10 ")
        screen.press("Down")
        self.assertNotRegex(screen.wait_for("The high bidder is paddle 1"), r"\b777\b")
        self.enter(screen, "200", "(?s)accept these terms.*a bid of 200.00 EUR on winter/10")
        self.assertNotRegex(self.enter(screen, "y", "(?s)You were outbid by paddle 1.*outbid immediately"), r"\b777\b")
        self.kill(self.leader("winter"))
        screen.wait_for(r"Leader n\d took over")
        self.enter(screen, "max 900", "(?s)You are the high bidder.*accepted")
        self.enter(screen, "\thello", "(?s): hello.*sent message")
        self.client.ask("sale", "end", "winter", "--reason", "closing time")
        screen.wait_for("(?s) > winter/10 .*You won")
        os.kill(screen.pid(), signal.SIGTERM)
        self.assertEqual(screen.wait_for_exit(), 130)

    def test_failover(self) -> None:
        """a bid from the screen is retried through a failover and counts once, and keys work meanwhile"""
        self.start("lot-7")
        screen = self.open("bid", "--screen", "lot-7")
        screen.wait_for("No bids yet")
        self.enter(screen, "25", "accepted")
        self.enter(screen, "30", "already the high bidder")
        leader, follower = self.leader("lot-7"), self.followers("lot-7")[0]
        self.pause(leader, follower)
        self.enter(screen, "y", "Retrying the same request")
        screen.type("35")
        screen.wait_for("Bid on lot-7: 35")
        self.kill(leader)
        self.resume(follower)
        screen.wait_for(rf"Leader n\d took over from {leader.name}. Bids continue.*\n.* accepted: 30.00 EUR")
        self.assertEqual(self.amounts("lot-7"), ["25.00 EUR", "30.00 EUR"])

        self.kill(follower)
        self.enter(screen, "", "(?s)May be out of date.*Retrying the same request")
        screen.press("q")
        self.assertEqual(screen.wait_for_exit(), 6)
        self.assertNotIn("lost the connection", screen.text())

    def test_clock_and_slow_disks(self) -> None:
        """the bidding screen keeps its countdown when the bidder's clock is set, and waits for slow disks with a warning"""
        self.start("lot-7")
        clock = self.directory / "clock"
        clock.write_text("+600\n")
        with_clock = ["env", "LD_PRELOAD=" + FAKETIME.replace(".so", "MT.so"), f"FAKETIME_TIMESTAMP_FILE={clock}", "FAKETIME_NO_CACHE=1",
                      "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0", f"XDG_STATE_HOME={self.directory / 'ann'}"]
        screen = self.enterContext(Tmux([*with_clock, *self.client.command("--as", "ann", "bid", "--screen")]))
        screen.wait_for(r"No bids yet\n \dm\d+s left")
        write_atomically(clock, "+0\n")
        self.client.ask("bid", "lot-7", "25", "--as", "ben")
        screen.wait_for(r"The high bidder is ben\n \dm\d+s left")

        self.start("lot-8")
        screen.wait_for("lot-8")
        call, mark, group = 63, 5, next(row["group"] for row in self.client.auctions() if row["id"] == "lot-8")
        for node in self.cluster.nodes:
            inject(node, sync_delay=6000)
        # A read waits for the disks only behind an uncommitted entry, such as this mark.
        self.enterContext(Gateway(self.cluster.node(1).address(), self.cluster.name))._send(call, [1, group, mark, 0, 0, b""])
        wait_until("a quorum has the mark", lambda: sum(row["last"] > row["commit"] for row in self.client.members("lot-8").values()) >= 2,
                   30)
        screen.press("Down")
        screen.wait_for("May be out of date")
        screen.wait_for("No bids yet", 90)

    @no_faults
    def test_shell(self) -> None:
        """the shell applies short commands to the one joined auction, and prints your own action once at a terminal"""
        self.start("lot-2")
        shell = self.open("shell")
        shell.resize(160, 100)
        shell.wait_for("gavel>")
        for command, expected in (("bid 25", "joined no auction"), ("list", "lot-2 .*running"), ("join lot-2", "ann has joined"),
                                  ("bid 2..5", "not an amount"), ("bid 3 EUR", "too low"), ("bid 1 000", "without spaces"),
                                  ("bid 25", "accepted: 25.00 EUR"), ("like", "1 like"), ("room say lot-2 hello", "sent message"),
                                  ("history", "ann +25.00 EUR"), ("auction item add Vase --start 1 --id lot-10", "added item"),
                                  ("auction start lot-10", "bid with"), ("join lot-10", "has joined lot-10"),
                                  ("bid 30", r"several \(lot-2, lot-10\)"), ("leave lot-10", "has left lot-10")):
            self.enter(shell, command, rf"(?s){expected}.*gavel>\s*\Z")
        self.client.ask("bid", "lot-2", "26", "--as", "ann")
        shell.wait_for("ann is the high bidder at 26.00 EUR")
        shown = self.enter(shell, "leave", "has left lot-2")
        self.assertNotRegex(shown, r"ann joined|ann left|high bidder at 25|ann: hello|\(Vase\)|auction lot-10 runs")
        self.assertEqual(shown.count("1 like"), 1)

        script = "help list\njoin lot-2\nbid -o table 40 --yes\nhistory\n"
        piped = subprocess.run(self.client.command("--as", "ben", "shell"), input=script,
                               capture_output=True, text=True, timeout=COMMAND_LIMIT, check=True).stdout
        self.assertIn("auction list", piped)
        self.assertIn("accepted: 40.00 EUR", piped)
        self.assertIn("lot-2: ben joined", piped)
