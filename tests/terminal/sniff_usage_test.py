#!/usr/bin/env python3
"""What gavel-sniff says and returns when it is used wrongly, when nobody is there, and when a file cannot be read.

    sniff_usage_test.py GAVEL-SNIFF
"""

import bz2
import contextlib
import gzip
import lzma
import os
import pathlib
import signal
import subprocess
import sys
import unittest

from program import ProgramTest
from ports import own_ports

SNIFF = sys.argv.pop(1)
HEAD = b"GAVLSNF1"
RECORDING = pathlib.Path(__file__).resolve().parents[1] / "released/format-1/bus.gsniff.xz"


class SniffTest(ProgramTest):
    PROGRAM = SNIFF


class Usage(SniffTest):
    def test_a_word_that_is_no_filter(self):
        self.refused("order", words=["'order'", "KEY=VALUE", "gavel-sniff --help"])

    def test_the_screen_and_the_diagnosis_refuse_what_they_cannot_do(self) -> None:
        self.refused("--screen", words=["needs a terminal", "--diagnose"])
        self.refused("--screen", "--diagnose", words=["choose one"])
        self.refused("--diagnose", "node=n1", words=["remove the filter"])
        self.refused("--diagnose", "--read", RECORDING, "--duration", "1s", code=5, words=["3s of heartbeats"])

    def test_requests_counts_rows_and_refuses_what_it_cannot_do(self) -> None:
        self.refused("--requests", "--top", words=["choose one"])
        self.refused("--requests", "type=Ack", words=["only messages"])
        self.refused("--all", words=["requires --requests"])
        run = self.run_program("--requests", "--read", RECORDING, "type=Bid", "-n", 2)
        self.assertRegex(run.stdout, r"\ATIME +WHO .*\n(.* bid \d+.* answered .*\n){2}\Z")
        self.assertIn("2 rows shown", run.stderr)
        self.refused("--requests", "--read", RECORDING, "sale=wintr", code=0, words=["'wintr'; check the filter"])

    def test_a_diagram_format_without_its_equals_sign_suggests_the_option(self):
        self.refused("--ladder", "svg", words=["invalid filter 'svg'", "--ladder=svg"])

    def test_an_unknown_key(self):
        self.refused("nod=n1", words=["'nod'", "did you mean node?"])

    def test_an_unknown_lane_names_those_that_there_are(self):
        self.refused("lane=ordr", words=["did you mean order?", "batch, order, ack, beat, unicast, client, beacon, tap"])

    def test_an_unknown_type(self):
        self.refused("type=Tokn", words=["did you mean Token?"])

    def test_a_range_of_slots_that_is_none(self):
        for slots in ("x", "5..2", "..", "1..2..3", "-4"):
            self.refused(f"slot={slots}", words=["slot"])

    def test_a_missing_value(self):
        self.refused("lane=", words=["a value is missing"])

    def test_an_unknown_option(self):
        self.refused("--lanes", words=["--lanes", "gavel-sniff --help"])

    def test_a_format_a_colour_a_form_and_a_story_that_there_are_not(self):
        self.refused("-o", "xml", words=["xml", "jsonl"])
        self.refused("--color", "pink", words=["pink", "always"])
        self.refused("--ladder=png", words=["png", "mermaid", "svg"])
        self.refused("--ladder", "--story", "epic", words=["epic", "election"])

    def test_numbers_that_are_none(self):
        for option in ("--count", "--nth", "--keep"):
            self.refused(option, "0", words=[option, "'0' is not a positive integer"])
        self.refused("-n", "many", words=["many"])
        self.refused("--for", "soon", words=["--for", "soon"])
        self.refused("--for", "0s", words=["--for"])
        self.refused("--duration", "soon", words=["--duration", "soon"])
        self.refused("--timeout", "-1", words=["--timeout", "0.001 to 86400"])

    def test_a_request_that_is_none(self):
        self.refused("--follow", "lot-7", words=["--follow", "lot-7"])

    def test_what_does_not_go_together(self):
        self.refused("--top", "--ladder", words=["choose one"])
        self.refused("--top", "--hex", words=["--hex"])
        self.refused("--story", "bid", words=["--ladder"])
        self.refused("--follow", "next", "-n", "3", words=["-n", "--duration"])
        self.refused("--record", "a", "--read", "b", words=["cannot be combined"])
        self.refused("--record", "-", "--lines", words=["standard output"])

        self.refused("--nth", "2", words=["--ladder"])
        self.refused("--list", "--ladder", words=["choose one"])
        self.refused("--list", "--top", words=["choose one"])
        self.refused("--ladder", "--story", "all", "--nth", "2", words=["--story all"])
        self.refused("--no-beats", words=["--record FILE"])
        self.refused("--record", "a", "--keep", "3", words=["--rotate-size"])
        self.refused("--record", "-", "--rotate-every", "1h", words=["standard output"])

    def test_sizes_and_times_of_files_that_are_none(self):
        for size in ("many", "5", "5T", "1k", "-1M", "99999999999999999999G"):
            self.refused("--record", "a", "--rotate-size", size, words=["--rotate-size", "100"])
        self.refused("--record", "a", "--rotate-every", "1ms", words=["--rotate-every", "1h"])
        self.refused("--record", "a", "--rotate-every", "soon", words=["--rotate-every", "soon"])

    def test_what_joins_filters_wrongly(self):
        self.refused("lane=order", "or", words=["missing after 'or'"])
        self.refused("(lane=order", words=["')'"])
        self.refused("number=x", words=["number"])
        self.refused("time=noon", words=["UTC", "22:48"])

    def test_a_cluster_name_that_cannot_be(self):
        self.refused("--cluster", "no such/name", words=["--cluster"])

    def test_a_node_that_cannot_be(self):
        self.refused("--node", "127.0.0.1", words=["host:port"])

    def test_another_shell(self):
        self.refused("--completion", "tcsh", words=["tcsh", "bash"])


class Help(SniffTest):
    def test_help_leads_with_examples(self):
        run = self.run_program("--help", code=0)
        self.assertEqual(run.stderr, "")
        self.assertLess(run.stdout.index("Examples:"), run.stdout.index("--record FILE"))
        for word in ("channel=order,ack", "Exit codes", "--follow", "node!=n3"):
            self.assertIn(word, run.stdout)

    def test_the_version(self):
        run = self.run_program("--version")
        self.assertRegex(run.stdout, r"^gavel-sniff \d+\.\d+\.\d+\n$")

    def test_the_completion_is_a_script_that_completes(self):
        script = self.run_program("--completion", "bash").stdout
        ask = 'COMP_WORDS=(gavel-sniff lane = o); COMP_CWORD=3; _gavel_sniff; echo "${COMPREPLY[@]}"'
        run = subprocess.run(["bash", "-c", script + ask], capture_output=True, text=True, check=True, timeout=30)
        self.assertEqual(run.stdout.split(), ["order"])
        ask = 'COMP_WORDS=(gavel-sniff --rec); COMP_CWORD=1; _gavel_sniff; echo "${COMPREPLY[@]}"'
        run = subprocess.run(["bash", "-c", script + ask], capture_output=True, text=True, check=True, timeout=30)
        self.assertEqual(run.stdout.split(), ["--record"])


class Nobody(SniffTest):
    def test_no_cluster_is_exit_code_5_within_the_timeout(self):
        self.refused("--beacon-port", own_ports(), "--timeout", "0.5", code=5, words=["no node of cluster 'gavel'", "--node"])

    def test_no_node_at_the_address_is_exit_code_5(self):
        self.refused("--beacon-port", own_ports(), "--node", "127.0.0.1:1", "--timeout", "0.5", code=5)


class Files(SniffTest):
    def test_a_file_that_is_not_there(self):
        self.refused("--read", self.place / "none", code=4, words=["No such file"])

    def test_a_file_that_is_no_recording(self):
        other = self.place / "notes"
        other.write_text("just some text")
        self.refused("--read", other, words=["not a recording"])
        self.refused("--read", self.place)

    def test_a_recording_never_takes_the_place_of_another_file(self):
        other = self.place / "notes"
        other.write_text("just some text")
        self.refused("--record", other, "--beacon-port", own_ports(), "--timeout", "0.5")
        self.assertEqual(other.read_text(), "just some text")

    def test_a_full_disk_is_named(self):
        self.refused("--record", "/dev/full", "--beacon-port", own_ports(), "--timeout", "0.5", code=1, words=["No space left"])

    def test_an_empty_recording_is_read_and_a_torn_one_told(self):
        whole = self.an_empty_recording()
        self.assertTrue(whole.read_bytes().startswith(HEAD))
        self.assertEqual(self.run_program("--read", whole, code=0, words=["0 messages seen"]).stdout, "")
        whole.write_bytes(whole.read_bytes() + b"\x10\x00\x00")
        self.run_program("--read", whole, code=0, words=["cut short"])
        whole.write_bytes(whole.read_bytes()[:-3] + bytes(20))
        self.refused("--read", whole, code=1, words=["corrupt"])

    def test_a_recording_that_was_compressed_is_read_whatever_its_name(self):
        whole = self.an_empty_recording()
        for pack in (gzip.compress, bz2.compress, lzma.compress):
            packed = self.place / "packed"
            packed.write_bytes(pack(whole.read_bytes()))
            self.run_program("--read", packed, code=0, words=["0 messages seen"])
            with packed.open("rb") as stream:
                self.run_program("--read", "-", stdin=stream, code=0)
            packed.write_bytes(packed.read_bytes()[:-12])
            run = self.run_program("--read", packed)
            self.assertIn(run.returncode, (1, 2), run.stderr)
            self.assertIn("decompression failed", run.stderr)
            packed.write_bytes(pack(b"just some text"))
            self.refused("--read", packed, words=["not a recording"])

    def an_empty_recording(self):
        name = self.place / "empty.gsniff"
        self.run_program("--record", name, "--beacon-port", own_ports(), "--timeout", "0.3")
        return name

    def test_what_was_not_found_is_exit_code_4_and_replaces_no_file(self):
        recording, drawn = self.an_empty_recording(), self.place / "drawn.svg"
        for found, said in ((("--ladder=svg",), "no election was seen"), (("--ladder", "--story", "bid"), "no bid was seen")):
            drawn.write_text("drawn before")
            self.refused("--read", recording, *found, "--out", drawn, code=4, words=[said])
            self.assertEqual(drawn.read_text(), "drawn before")
            drawn.unlink()
            self.run_program("--read", recording, *found, "--out", drawn)
            self.assertFalse(drawn.exists())
        self.refused("--read", recording, "--follow", "next", code=4, words=["no such request was seen"])

    def test_a_ladder_never_takes_the_place_of_its_recording(self):
        recording = self.an_empty_recording()
        before = recording.read_bytes()
        link = self.place / "link"
        link.symlink_to(recording)
        for how in ("--read", "--record"):
            for out in (recording, link, self.place / "." / "empty.gsniff"):
                self.refused(how, recording, "--ladder", "--out", out, "--beacon-port", own_ports(), "--timeout", "0.3",
                             words=["that is the recording"])
                self.assertEqual(recording.read_bytes(), before)

    def test_a_recording_in_several_files_is_read_by_its_name_and_none_of_them_replaced(self):
        whole = self.place / "bus.gsniff"
        for _ in range(2):
            self.refused("--record", whole, "--rotate-every", "1h", "--beacon-port", own_ports(), "--timeout", "0.3", code=5)
        pieces = [self.place / f"bus.00000{number}.gsniff" for number in (1, 2)]
        self.assertEqual(sorted(self.place.iterdir()), pieces)
        self.run_program("--read", whole, code=0)
        before = pieces[1].read_bytes()
        self.refused("--read", whole, "--ladder", "--out", pieces[1], words=["that is the recording"])
        self.assertEqual(pieces[1].read_bytes(), before)
        self.refused("--read", whole, "--ladder", "--nth", "3", code=4, words=["election number 3 was not seen"])

    def test_a_file_that_cannot_be_written_is_told_at_once(self):
        self.refused("--ladder", "--out", self.place / "none" / "ladder.svg", "--beacon-port", own_ports(), words=["No such file"])

    def test_a_check_of_a_recording_without_a_message_is_none(self):
        self.refused("--read", self.an_empty_recording(), "--check", code=5, words=["nothing was checked"])


class Interrupted(SniffTest):
    def ends(self, number, *args, says="", **streams):
        """The exit code after a signal, which comes while it waits, and after it has said that first of all."""
        process = self.start(*args, **streams)
        self.wait_for_handler(process, number)  # It catches the signal before it opens anything.
        if says:
            self.assertIn(says, process.stderr.readline())
        process.send_signal(number)
        return process.wait(timeout=10)

    def test_a_recording_that_does_not_come(self):
        for number in (signal.SIGINT, signal.SIGTERM):
            reader, writer = os.pipe()
            try:
                self.assertEqual(self.ends(number, "--read", "-", stdin=reader), 130)
                os.write(writer, HEAD)
                self.assertEqual(self.ends(number, "--read", "-", stdin=reader), 130)
            finally:
                os.close(reader)
                os.close(writer)

    def test_a_view_that_waits_for_what_does_not_come(self):
        for view, awaited in ((("--ladder",), "the next election"), (("--ladder", "--story", "bid"), "the next bid"),
                              (("--follow", "next"), "the next command"), (("--follow", "21/1"), "request 21/1")):
            code = self.ends(signal.SIGINT, *view, "--beacon-port", own_ports(), "--timeout", "60", says="waiting for " + awaited)
            self.assertEqual(code, 130)

    def test_a_check_that_heard_nobody(self):
        self.assertEqual(self.ends(signal.SIGINT, "--check", "--beacon-port", own_ports(), "--timeout", "60"), 5)

    def test_a_recording_that_nobody_takes(self):
        reader, writer = os.pipe()
        try:
            os.set_blocking(writer, False)
            with contextlib.suppress(BlockingIOError):
                while True:
                    os.write(writer, bytes(4096))
            os.set_blocking(writer, True)
            self.assertEqual(self.ends(signal.SIGINT, "--record", "-", "--beacon-port", own_ports(), "--timeout", "60", stdout=writer), 130)
        finally:
            os.close(reader)
            os.close(writer)


if __name__ == "__main__":
    unittest.main()
