#!/usr/bin/env python3
"""The shell at a pseudo-terminal and at a pipe, with no node there.   shell_test.py GAVEL"""

import re
import shlex
import sys
import unittest

from program import ProgramTest
from ports import own_ports
from terminal import Terminal

GAVEL = sys.argv.pop(1)


class Shell(ProgramTest):
    PROGRAM = GAVEL

    def setUp(self):
        super().setUp()
        self.nobody = ["--beacon-port", str(own_ports()), "--timeout", "0.2"]

    def at_prompt(self) -> Terminal:
        terminal = Terminal([GAVEL, *self.nobody, "--as", "ann", "shell"])
        terminal.wait_for("gavel> ")
        return terminal

    def test_a_password_is_asked_for_and_never_shown(self):
        t = Terminal([GAVEL, *self.nobody, "account", "create", "ann"])
        for asked in ("new password for ann: ", "repeat the password: "):
            t.wait_for(asked)
            t.type("correct horse\n")
        self.assertEqual(t.wait_for_end(), 5)
        self.assertNotIn("horse", t.everything)

    def test_a_password_in_the_shell_is_no_command(self):
        t = self.at_prompt()
        t.type("account login ann\r")
        t.wait_for("password for ann: ")
        t.type("correct horse\n")
        t.wait_for("gavel> ")
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 5)
        self.assertNotIn("horse", t.everything)
        piped = self.run_program(*self.nobody, "shell", typed="account login ann\ncorrect horse\n", code=5)
        self.assertNotIn("correct", piped.stderr)

    def test_commands_are_read_with_quotes_and_errors_leave_the_shell_running(self):
        t = self.at_prompt()
        t.type("bid lot-7 -5\r")
        t.wait_for("cannot be negative")
        t.wait_for("gavel> ")
        t.type("unchat 25\x1b10\x1b[1;5D\x1b[15~9\r")  # with Alt-1, Ctrl-Left and F5
        t.wait_for("you are not in '92510'")
        t.wait_for("gavel> ")
        t.type("report\r")
        t.wait_for("you are ann")
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 0)

    def test_interrupt_clears_the_line_and_end_of_input_leaves(self):
        t = self.at_prompt()
        t.type("half a li")
        t.wait_for("li")
        t.type("\x03")
        t.wait_for("gavel> ")
        t.type("report\r")
        t.wait_for("you are ann")
        t.wait_for("gavel> ")
        t.type("\x04")
        self.assertEqual(t.wait_for_end(), 0)

    def test_enter_after_a_suspension_only_shows_the_line_again(self):
        t = Terminal(["/bin/sh", "-i"])
        t.type(f"{shlex.join([GAVEL, *self.nobody])} --as ann shell; fg; exit\n")
        t.wait_for("gavel> ")
        t.type("unchat lob")
        t.wait_for("lob")
        t.type("\x1a")
        t.wait_for("\x1b[?2004h")  # Bracketed paste is on again.
        t.type("\r")
        t.wait_for("gavel> ")
        t.type("by\r")
        t.wait_for("you are not in 'lobby'")
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 4)

    def test_the_shell_reports_pasted_lines_that_it_drops_after_an_error(self):
        t = self.at_prompt()
        t.type("\x1b[200~bid lot-7 -5\nreport\x1b[201~\r")
        t.wait_for("the remaining pasted lines were not run")
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 2)

    def test_tab_completes_commands_and_history_survives(self):
        t = self.at_prompt()
        t.type("repo\t\r")
        t.wait_for("you are ann")
        t.type("exit\r")
        t.wait_for_end()
        again = self.at_prompt()
        again.type("\x1b[A\x1b[A\r")
        again.wait_for("you are ann")
        again.type("exit\r")
        again.wait_for_end()

    def test_rooms_are_entered_and_left_by_name(self):
        t = self.at_prompt()
        t.type("unchat lobby\r")
        t.wait_for("you are in no room")
        t.type("room chat @\r")
        t.wait_for("not a valid private room name")
        t.type("unc\t")
        t.wait_for("hat ")
        t.type("lob\t\r")
        t.wait_for("you are not in 'lobby'")
        t.type("room unm\t")
        t.wait_for("ute ")
        t.type("\x03")
        t.wait_for("gavel> ")
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 4)

    def test_an_option_changes_nothing_for_the_next_line(self):
        t = self.at_prompt()
        for line, shown in (("load likes lot-7 --yes", "no node"), ("load likes lot-7", "start liking?"), ("n", "gavel> "),
                            ("bid winter/1 --max 5", "no node"), ("bid winter/1", "AMOUNT is required"),
                            ("report -o json", '"name"'), ("report", "you are ann")):
            t.type(line + "\r")
            t.wait_for(shown)
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 0)

    def test_short_commands_need_no_noun_only_in_the_shell(self):
        for short in ("list", "join", "leave", "like", "history", "report", "find", "servers", "clients"):
            run = self.run_program(*self.nobody, "shell", typed=f"help {short}\n{short} --help\n")
            self.assertEqual(len(re.findall(r"Usage: (auction|cluster) \w", run.stdout)), 2, short)
            self.run_program(short, words=["unknown command"])

    def test_a_pipe_gets_no_prompt_and_the_last_exit_code(self):
        run = self.run_program(*self.nobody, "--as", "ann", "shell", typed="report\n# a comment\nbid lot-7 -5", code=2)
        self.assertIn("you are ann", run.stdout)
        self.assertNotIn("gavel>", run.stdout)
        self.assertIn("cannot be negative", run.stderr)


if __name__ == "__main__":
    unittest.main()
