#!/usr/bin/env python3
"""What the program says and returns when it is used wrongly, or when nobody is there.   usage_test.py GAVEL"""

import fcntl
import json
import os
import pathlib
import signal
import subprocess
import sys
import unittest

from program import ProgramTest
from ports import own_ports

GAVEL = sys.argv.pop(1)


class Usage(ProgramTest):
    PROGRAM = GAVEL

    def test_output_waits_for_a_full_nonblocking_pipe(self):
        reader, writer = os.pipe2(os.O_CLOEXEC)
        os.set_blocking(writer, False)
        filled = os.write(writer, bytes(fcntl.fcntl(writer, fcntl.F_GETPIPE_SZ)))
        with subprocess.Popen([GAVEL, "--help"], stdout=writer) as process, open(reader, "rb") as pipe:
            os.close(writer)
            self.assertRaises(subprocess.TimeoutExpired, process.wait, 0.5)
            self.assertEqual(pipe.read()[filled:].split(), self.run_program("--help").stdout.encode().split())
        self.assertEqual(process.returncode, 0)

    def test_a_negative_bid(self):
        self.refused("bid", "lot-7", "-5", code=2, words=["'-5'", "cannot be negative", "120.00"])

    def test_too_many_decimals(self):
        self.refused("bid", "lot-7", "1.123456789", code=2, words=["at most 2 decimals", "1.12"])

    def test_an_amount_that_is_none(self):
        self.refused("bid", "lot-7", "lots", code=2, words=["'lots'", "120.00"])

    def test_a_currency_that_nobody_knows(self):
        self.refused("bid", "lot-7", "5 XXX", code=2, words=["XXX", "EUR"])

    def test_keys_are_drawn_once_and_told_apart(self):
        drawn = json.loads(self.run_program("cluster", "keygen", "house.key", "-o", "json").stdout)
        self.assertEqual([row["file"] for row in drawn], ["house.key", "house.pub"])
        self.assertEqual((self.place / "house.key").stat().st_mode & 0o777, 0o600)
        self.refused("cluster", "keygen", "house.key", code=2, words=["house.key already exists", "another name"])
        taken = json.loads(self.run_program("cluster", "keygen", "--from", "house.key", "--operator", "ops.key", "--payment", "pay.key",
                                            "-o", "json").stdout)
        self.assertEqual({row["fingerprint"] for row in drawn + taken}, {drawn[0]["fingerprint"]})
        self.refused("cluster", "keygen", "--from", "ops.key", "--operator", "other.key", code=2,
                     words=["ops.key is an operator key", "specify the cluster key"])
        (self.place / "cut.key").write_text((self.place / "house.key").read_text()[:150])
        self.refused("cluster", "keygen", "--from", "cut.key", code=2, words=["cut.key", "incomplete", "copy it again"])
        self.refused("cluster", "keygen", code=2, words=["gavel cluster keygen cluster.key"])
        self.refused("cluster", "keygen", "none/house.key", code=1, words=["none/house.key cannot be created", "No such"])

    def test_an_unknown_command(self):
        self.refused("bidd", "lot-7", "5", code=2, words=["gavel --help"])
        self.refused("leader", code=2, words=["did you mean status?"])
        self.refused("sniff", code=2, words=["gavel-sniff"])

    def test_a_missing_argument_names_it_and_the_help_to_read(self):
        self.refused("bid", "lot-7", code=2, words=["AMOUNT", "gavel bid --help"])

    def test_what_is_missing_or_too_much_is_told_as_it_is_typed(self):
        self.refused("bid", code=2, words=["AUCTION and AMOUNT are required", "gavel bid --help"])
        self.refused("auction", "show", "lot-7", "one", "two", "three", code=2, words=["not expected: one two three"])

    def test_a_command_of_a_group_that_there_is_not_names_those_that_there_are(self):
        self.refused("room", "create", "@x", code=2, words=["'room create'", "open, add, invite, uninvite", "gavel room --help"])
        self.refused("room", code=2, words=["open, add, invite, uninvite"])
        self.refused("bidd", "lot-7", "5", code=2, words=["did you mean bid?"])
        self.refused("--bogus", code=2, words=["not expected: --bogus"])

    def test_a_timeout_that_is_none(self):
        for wrong in ("soon", "0", "2d"):
            self.refused("--timeout", wrong, "auction", "item", code=2, words=["--timeout", f"'{wrong}'", "0.001 to 86400", "500ms"])

    def test_an_auction_that_is_too_long(self):
        self.refused("auction", "start", "lot-7", "--duration", "1000000d", code=3,
                     words=["--duration 1000000d is too long", "at most 365d"])

    def test_an_unknown_format(self):
        self.refused("auction", "item", "list", "-o", "xml", code=2, words=["xml", "jsonl"])

    def test_a_format_by_its_number(self):
        self.refused("auction", "item", "list", "-o", "1", code=2, words=["'1'", "jsonl"])

    def test_a_command_of_operators_without_its_node(self):
        for command in ("drain", "undrain", "remove"):
            self.refused("cluster", command, code=2, words=["NODE", f"gavel cluster {command} --help"])
        self.refused("cluster", "transfer-leader", "lot-7", code=2, words=["NODE"])

    def test_what_operators_look_at(self):
        nobody = ["--beacon-port", own_ports(), "--timeout", "0.3"]
        for command in (["status"], ["health"], ["cluster", "ring"]):
            self.refused(*command, "-o", "xml", code=2, words=["xml", "jsonl"])
        self.refused("status", "--follow", "--interval", "often", code=2, words=["'often'", "60s"])
        self.refused("status", "--follow", "--interval", "1ms", code=2, words=["100ms"])
        self.refused("health", "--wait", "long", code=2, words=["'long'", "60s"])
        self.refused("health", "--lag", "-1", code=2, words=["--lag"])
        self.refused("cluster", "log-level", code=2, words=["NODE", "gavel cluster log-level --help"])
        self.refused("cluster", "log-level", "n1", code=2, words=["LEVEL", "trace, debug, info, warn and error"])
        self.refused("cluster", "log-level", "n1", "loud", code=2, words=["'loud'", "trace, debug, info, warn and error"])
        for command in (["status"], ["cluster", "ring"], ["cluster", "log-level", "all", "info"]):
            self.refused(*nobody, *command, code=5, words=["no node was found"])

    def test_a_cluster_that_is_not_there_is_not_healthy(self):
        run = self.run_program("--beacon-port", own_ports(), "--timeout", "0.3", "health", "--wait", "1s", "-o", "json", code=5)
        told = json.loads(run.stdout)
        self.assertEqual((told["health"], [f["finding"] for f in told["findings"]]), ("broken", ["no_answer"]))
        self.assertIn("waiting", run.stderr)

    def test_status_that_is_followed_goes_on_without_a_node_and_is_interrupted(self):
        run = self.start("--beacon-port", own_ports(), "--timeout", "0.2", "status", "-f", "-o", "jsonl", "--interval", "100ms")
        for _ in range(2):
            self.assertEqual(json.loads(run.stdout.readline())["summary"]["health"], "broken")
        run.send_signal(signal.SIGINT)
        run.communicate(timeout=10)
        self.assertEqual(run.returncode, 130)

    def test_rooms_and_names_that_cannot_be(self):
        for room in ("", "@", "Lobby", "@Friends", "a b", "@" + "x" * 33):
            for command in (["room", "chat", room], ["room", "say", room, "hello"], ["room", "show", room], ["load", "chat", room],
                            ["room", "mute", room, "ben"]):
                self.refused("--beacon-port", own_ports(), "--timeout", "0.2", *command, code=2,
                             words=["@friends"])
        self.refused("room", "open", "friends", code=2, words=["'friends'", "@friends"])
        self.refused("room", code=2, words=["gavel room --help"])
        self.refused("room", "mute", "lobby", code=2, words=["NAME"])
        self.refused("room", "mute", "lobby", "eve", "--duration", "long", code=2, words=["'long'", "60s"])
        self.refused("room", "mute", "lobby", "eve", "--duration", "0s", code=2, words=["unmute"])
        self.refused("room", "rules", "lobby", "--pace", "slow", code=2, words=["'slow'", "60s"])
        self.refused("room", "say", "lobby", code=2, words=["TEXT"])
        self.refused("room", "say", "lobby", "  ", code=2, words=["TEXT is empty"])
        self.refused("room", "chat", "lobby", "--history", "1001", code=2, words=["--history", "1000"])
        for name in ("auctioneer", " ann", "x" * 33):
            for command in (["room", "chat", "lobby"], ["room", "say", "lobby", "hello"], ["room", "open", "@friends"]):
                self.refused(*command, "--as", name, code=2, words=["not a valid chat name"])

    def test_likes_that_cannot_be(self):
        for count in ("0", "-1", "many", "1.5"):
            self.refused("auction", "like", "lot-7", count, code=2, words=["N"])
        for thing in ("", "Lot 7", "@x", "x" * 60):
            self.refused("auction", "like", thing, code=2, words=["lot-7.2"])
        self.refused("auction", "like", code=2, words=["THING"])
        self.refused("auction", "likes", "-f", code=2, words=["THING"])
        self.refused("load", "likes", "lot-7", "--each", "0", code=2, words=["--each"])
        self.refused("load", "likes", "lot-7", "--rate", "0", code=2, words=["--rate"])

    def test_nobody_to_talk_to(self):
        nobody = ["--beacon-port", own_ports(), "--timeout", "0.3"]
        for command in (["room", "chat", "lobby"], ["room", "say", "lobby", "hello"], ["room", "show", "lobby"], ["room", "list"],
                        ["auction", "like", "lot-7"],
                        ["auction", "likes"], ["auction", "likes", "lot-7", "-f"]):
            self.refused(*nobody, *command, code=5, words=["no node was found"])

    def test_who_one_is_to_the_chat_is_kept_for_oneself(self):
        command = ["--beacon-port", own_ports(), "--timeout", "0.2", "room", "say", "lobby", "hello", "-v"]
        first = self.run_program(*command)
        kept = pathlib.Path(os.environ["XDG_STATE_HOME"]) / "gavel/person"
        secret = kept.read_bytes()
        self.assertEqual((len(secret), kept.stat().st_mode & 0o777), (16, 0o600))
        self.run_program(*command)
        self.assertEqual(kept.read_bytes(), secret)
        self.assertNotIn(secret.hex(), first.stdout + first.stderr)
        kept.chmod(0o644)
        self.run_program(*command, words=["chmod 600"])
        kept.write_bytes(b"short")
        self.run_program(*command, code=1, words=["16 bytes"])

    def test_what_to_verify_or_to_show(self):
        self.refused("cluster", "verify", code=2, words=["GROUP or --file"])
        self.refused("auction", "history", code=2, words=["AUCTION"])
        self.refused("cluster", "backup", code=2, words=["--to"])
        self.refused("cluster", "restore", code=2, words=["FILE"])
        for option in (["--to", "n1"], ["--force"]):
            self.refused("cluster", "restore", "house.gavel", *option, code=2, words=["gavel cluster restore house.gavel AUCTION"])

    def test_a_file_that_is_not_there_and_one_that_is_no_backup(self):
        for command in (["cluster", "verify", "--file"], ["auction", "history", "--file"], ["cluster", "restore"]):
            self.refused(*command, "/nowhere/at/all", code=4, words=["/nowhere/at/all"])
            self.refused(*command, os.path.abspath(__file__), code=1, words=["not a Gavel backup"])

    def test_a_name_that_is_far_too_long(self):
        self.refused("--timeout", "0.3", "--beacon-port", own_ports(), "auction", "show", "a" * 100_000, code=2,
                     words=["the limit is"])

    def test_a_duration_that_is_none(self):
        self.refused("auction", "start", "lot-7", "--duration", "soon", code=2, words=["'soon'", "60s"])

    def test_a_node_without_a_port(self):
        self.refused("--node", "127.0.0.1", "auction", "item", "list", code=2, words=["port"])

    def test_a_bad_cluster_name(self):
        self.refused("--cluster", "a b", "auction", "item", "list", code=2, words=["a b"])

    def test_a_node_that_is_not_there(self):
        node = f"127.0.0.1:{own_ports()}"
        self.refused("--node", node, "--beacon-port", own_ports(), "--timeout", "0.3", "auction", "item", "list",
                     code=5, words=["gavel cluster find"])

    def test_no_node_at_all(self):
        self.refused("--beacon-port", own_ports(), "--timeout", "0.3", "bid", "lot-7", "5", code=5,
                     words=["no node was found", "--node"])

    def test_find_hears_nobody(self):
        run = self.run_program("--beacon-port", own_ports(), "cluster", "find", "--duration", "300ms", "-o", "json", code=5)
        self.assertEqual(run.stdout.strip(), "[]")

    def test_find_that_is_interrupted(self):
        run = self.start("--beacon-port", own_ports(), "cluster", "find", "--duration", "20s")
        self.wait_for_handler(run, signal.SIGINT)
        run.send_signal(signal.SIGINT)
        run.communicate(timeout=10)
        self.assertEqual(run.returncode, 130)

    def test_environment_names_the_node_and_flags_win(self):
        self.run_program("version", env={"GAVEL_BEACON_PORT": "70000"}, words=["--beacon-port"])
        self.run_program("auction", "item", "list", env={"GAVEL_NODE": "127.0.0.1"}, code=2, words=["127.0.0.1"])
        self.run_program("--node", "127.0.0.2", "auction", "item", "list", env={"GAVEL_NODE": "127.0.0.1"}, words=["127.0.0.2"])

    def test_completion_knows_the_commands(self):
        run = self.run_program("completion", "bash", code=0)
        for word in ("bid", "item", "chat", "lobby", "--cluster", "complete -F"):
            self.assertIn(word, run.stdout)
        self.assertEqual(subprocess.run(["bash", "-n"], input=run.stdout, text=True).returncode, 0)

    def completed(self, *words: str) -> list:
        """What bash offers for the last word; the cluster has three items."""
        items = "".join(json.dumps({"id": name, "title": "a", "state": state}, separators=(",", ":")) + "\n"
                        for name, state in (("desk", "on offer"), ("lamp", "running"), ("vase", "unsold"), ("cup", "sold")))
        script = self.run_program("completion", "bash").stdout + """
            gavel() { printf %s "$ITEMS"; }
            COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _gavel; printf '%s\\n' "${COMPREPLY[@]}"
        """
        run = subprocess.run(["bash", "-c", script, "-", *words], env={**os.environ, "ITEMS": items}, capture_output=True, text=True)
        self.assertEqual(run.stderr, "")
        return run.stdout.split()

    def test_completion_knows_the_words_that_an_option_takes(self):
        self.assertEqual(self.completed("gavel", "auction", "start", "desk", "--order", ""), ["sequencer", "rotating", "raft"])
        self.assertEqual(self.completed("gavel", "auction", "start", "desk", "--order", "=", "ra"), ["raft"])
        self.assertEqual(self.completed("gavel", "auction", "start", "--order", "="), ["sequencer", "rotating", "raft"])
        self.assertEqual(self.completed("gavel", "auction", "item", "-o", "json"), ["json", "jsonl"])
        self.assertEqual(self.completed("gavel", "--as", "ann", "auction", "star"), ["start"])

    def test_completion_goes_on_within_commands(self):
        self.assertEqual(self.completed("gavel", "shop", "car"), ["cart"])
        self.assertEqual(self.completed("gavel", "--as", "ann", "shop", "cart", "re"), ["remove"])
        self.assertEqual(self.completed("gavel", "shop", "search", "lamps", "--mo"), ["--most"])
        self.assertEqual(self.completed("gavel", "shop", "cart", "login"), [])

    def test_completion_knows_the_groups(self):
        for command in ("members", "verify", "ring", "transfer-leader"):
            self.assertEqual(self.completed("gavel", "cluster", command, "shop/"), ["shop/products", "shop/customers"])
        self.assertEqual(self.completed("gavel", "cluster", "members", "l"), ["lamp", "lobby", "likes"])

    def test_a_group_of_the_marketplace_is_no_auction(self):
        self.refused("auction", "show", "shop/products", code=4,
                     words=["not an auction", "gavel shop search", "gavel cluster members shop/products"])
        self.refused("auction", "show", "shop/customers", code=4,
                     words=["not an auction", "gavel shop cart", "gavel cluster members shop/customers"])

    def test_completion_offers_for_a_start_what_can_be_started(self):
        offered = self.completed("gavel", "--as", "ann", "auction", "start", "")
        self.assertEqual([word for word in offered if not word.startswith("-")], ["desk", "vase"])


if __name__ == "__main__":
    unittest.main()
