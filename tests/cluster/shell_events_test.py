"""The shell keeps announcing events while its commands listen to the same topics, and afterwards."""

from harness import ClusterTest, no_faults
from tmux import Tmux

PROMPT = r"gavel>\s*\Z"


@no_faults
class ShellEvents(ClusterTest):
    LANE = "patient"
    NODES = 1
    RECORDS = False

    def setUp(self) -> None:
        super().setUp()
        self.start("lamp")
        self.shell = self.enterContext(Tmux(self.client.command("--as", "ann", "shell"), {"XDG_STATE_HOME": str(self.directory / "ann")},
                                            columns=160, rows=100))
        self.shell.wait_for(PROMPT)

    def start(self, auction: str) -> None:
        self.client.start_auction(self.client.add_item("An item", "20", "1", "--id", auction), 300)

    def enter(self, command: str, expected: str) -> None:
        self.shell.type(command + "\r")
        self.shell.wait_for(expected)

    def test_after_following_likes(self) -> None:
        """the shell announces auctions and likes after `auction likes -f`, and prints each like once"""
        self.enter("join lamp", rf"(?s)has joined.*{PROMPT}")
        self.client.ask("auction", "like", "lamp")
        self.shell.wait_for("1 like")
        self.enter("auction likes lamp -f", r"(?s)likes lamp -f.*1 like")
        self.client.ask("auction", "like", "lamp")
        self.shell.wait_for("2 likes")
        self.shell.press("C-c")
        self.shell.wait_for(PROMPT)
        self.start("vase")
        self.shell.wait_for("auction vase runs")
        self.client.ask("auction", "like", "lamp")
        self.assertEqual(self.shell.wait_for("3 likes").count("2 likes"), 1)

    def test_room_of_joined_auction(self) -> None:
        """the shell prints an auction's chat once, before, during and after a visit to its room"""
        for command, done, text in (("join lamp", "has joined", "before"), ("room chat lamp", "ann", "during"),
                                    ("unchat lamp", "you have left", "after")):
            self.enter(command, rf"(?s){command}.*{done}.*{PROMPT}")
            self.client.ask("--as", "ben", "room", "say", "lamp", text)
            self.shell.wait_for(f"ben: {text}")
        shown = self.shell.text()
        self.assertEqual((shown.count("ben: during"), shown.count("ben: after")), (1, 1))
