"""The keys of JSON that the manual names are held against what the programs print."""

import json
import re
import subprocess
from typing import Any, Iterator

from examples_test import CLI, SNIFFER, ManualTest
from harness import ROOT, no_faults
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import plain_environment, wait_until
from sniffer_test import Sniffer


def passage(page: str, beginning: str, end: str) -> str:
    text = (ROOT / page).read_text()
    start = text.index(beginning) + len(beginning)
    return text[start:text.index(end, start)]


def keys_in(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        yield from value
    for part in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from keys_in(part)


@no_faults
class Keys(ManualTest):
    OPTIONS = (*ManualTest.OPTIONS, "--log-format", "json")

    def assert_printed(self, text: str, printed: Any) -> None:
        """What the text sets as a word of code, or as a key in JSON."""
        named = {*re.findall(r"`([a-z_]+)`", text), *re.findall(r'(?:[{,`]) ?\n? ?"([a-z_]+)"', text)}
        self.assertGreater(len(named), 1, text)
        self.assertEqual(named - set(keys_in(printed)), set(), text)

    def lines_of(self, *arguments: str, count: int = 1) -> list[Any]:
        """What a command that goes on has printed, once that is so many lines."""
        file = self.directory / "lines"
        with file.open("w") as out, subprocess.Popen(self.client.command("-o", "jsonl", *arguments), stdout=out, stdin=subprocess.DEVNULL,
                                                     env=plain_environment()) as running:
            try:
                wait_until(f"{arguments} prints", lambda: file.read_text().count("\n") >= count, PATIENCE)
            finally:
                running.kill()
        return [json.loads(line) for line in file.read_text().splitlines()[:count]]

    def test_keys(self) -> None:
        """the keys of JSON in the manual are those that client, node and sniffer print"""
        lines, top = Sniffer(self, "lines", "-o", "jsonl", "--raw", "-q"), Sniffer(self, "top", "-o", "jsonl", "--top")
        auction = self.auction()
        bid = self.client.ask("--as", "ann", "bid", auction, "20.50")
        self.assert_printed(passage(CLI, "appear in minor units:", "\n"), bid)
        self.assert_printed(passage(CLI, "identifies each bid by", "\n"), self.lines_of("load", "bids", auction, count=3))
        said = subprocess.run(self.client.command("-o", "jsonl", "--as", "ann", "room", "chat", "lobby"), input="hello\n",
                              capture_output=True,
                              text=True, timeout=COMMAND_LIMIT, check=True, env=plain_environment()).stdout
        self.assert_printed(passage(CLI, "a message has the keys", "\n"),
                            [json.loads(line) for line in said.splitlines()])

        monitoring = "tools/docs/reference/monitoring.md"
        self.assert_printed(passage(monitoring, "The JSON output has the keys", "\n"), self.lines_of("status", "-f"))
        self.assert_printed(passage(monitoring, "counters include", "\n"), self.node_status(self.cluster.node(1)))
        logged = [json.loads(line) for node in self.cluster.nodes for line in node.log.read_text().splitlines() if line.endswith("}")]
        self.assert_printed("{" + passage("tools/docs/reference/node.md", "\n{", "```"), logged)

        (self.directory / "lots.csv").write_text("lot,title,start\n1,A lamp,100\n")
        self.typed(["gavel sale add winter Winter", "gavel sale import winter lots.csv", "gavel sale start winter --duration 1h",
                    *(f"gavel sale register winter --accept --as {name} && gavel bid winter/1 {amount} --as {name}"
                      for name, amount in (("ann", 100), ("ben", 150)))])
        self.assert_printed(passage("tools/docs/how-to/manage-a-sale.md", "Each line has the keys", "."),
                            self.lines_of("sale", "notices", "winter", "--after", "0", "--follow"))

        self.assert_printed(passage(SNIFFER, "- Messages:", "\n"), wait_until("a line", lines.rows, PATIENCE)[0])
        self.assert_printed(passage(SNIFFER, "- Rates:", "\n"), wait_until("a table", top.rows, PATIENCE)[0])
