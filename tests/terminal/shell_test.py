#!/usr/bin/env python3
"""The shell at a pseudo-terminal and at a pipe, with no node there.   shell_test.py GAVEL"""

import re
import shlex
import socket
import subprocess
import sys
import tempfile
import unittest

from terminal import Terminal

GAVEL = sys.argv.pop(1)


def a_free_port() -> str:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return str(probe.getsockname()[1])


def terminal(state: str) -> Terminal:
    return Terminal([GAVEL, "--beacon-port", a_free_port(), "--timeout", "0.2", "--as", "ann", "shell"],
                    XDG_STATE_HOME=state)


class Shell(unittest.TestCase):
    def setUp(self):
        self.state = tempfile.TemporaryDirectory()
        self.addCleanup(self.state.cleanup)

    def test_a_password_is_asked_for_and_never_shown(self):
        t = Terminal([GAVEL, "--beacon-port", a_free_port(), "--timeout", "0.2", "account", "create", "ann"],
                     XDG_STATE_HOME=self.state.name)
        for asked in ("new password for ann: ", "repeat the password: "):
            t.wait_for(asked)
            t.type("correct horse\n")
        self.assertEqual(t.wait_for_end(), 5)
        self.assertNotIn("horse", t.everything)

    def test_a_password_in_the_shell_is_no_command(self):
        t = terminal(self.state.name)
        t.wait_for("gavel> ")
        t.type("account login ann\r")
        t.wait_for("password for ann: ")
        t.type("correct horse\n")
        t.wait_for("gavel> ")
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 5)
        self.assertNotIn("horse", t.everything)
        piped = subprocess.run([GAVEL, "--beacon-port", a_free_port(), "--timeout", "0.2", "shell"], text=True,
                               input="account login ann\ncorrect horse\n", capture_output=True, timeout=60)
        self.assertEqual(piped.returncode, 5, piped.stderr)
        self.assertNotIn("correct", piped.stderr)

    def test_commands_are_read_with_quotes_and_errors_leave_the_shell_running(self):
        t = terminal(self.state.name)
        t.wait_for("gavel> ")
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
        t = terminal(self.state.name)
        t.wait_for("gavel> ")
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
        t = Terminal(["/bin/sh", "-i"], XDG_STATE_HOME=self.state.name)
        t.type(f"{shlex.quote(GAVEL)} --beacon-port {a_free_port()} --timeout 0.2 --as ann shell; fg; exit\n")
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
        t = terminal(self.state.name)
        t.wait_for("gavel> ")
        t.type("\x1b[200~bid lot-7 -5\nreport\x1b[201~\r")
        t.wait_for("the remaining pasted lines were not run")
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 2)

    def test_tab_completes_commands_and_history_survives(self):
        t = terminal(self.state.name)
        t.wait_for("gavel> ")
        t.type("repo\t\r")
        t.wait_for("you are ann")
        t.type("exit\r")
        t.wait_for_end()
        again = terminal(self.state.name)
        again.wait_for("gavel> ")
        again.type("\x1b[A\x1b[A\r")
        again.wait_for("you are ann")
        again.type("exit\r")
        again.wait_for_end()

    def test_rooms_are_entered_and_left_by_name(self):
        t = terminal(self.state.name)
        t.wait_for("gavel> ")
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
        t = terminal(self.state.name)
        for line, shown in (("load likes lot-7 --yes", "no node"), ("load likes lot-7", "start liking?"), ("n", "gavel> "),
                            ("bid winter/1 --max 5", "no node"), ("bid winter/1", "AMOUNT is required"),
                            ("report -o json", '"name"'), ("report", "you are ann")):
            t.type(line + "\r")
            t.wait_for(shown)
        t.type("exit\r")
        self.assertEqual(t.wait_for_end(), 0)

    def test_short_commands_need_no_noun_only_in_the_shell(self):
        for short in ("list", "join", "leave", "like", "history", "report", "find", "servers", "clients"):
            run = subprocess.run([GAVEL, "--beacon-port", a_free_port(), "--timeout", "0.2", "shell"], capture_output=True, text=True,
                                 input=f"help {short}\n{short} --help\n", timeout=30)
            self.assertEqual(len(re.findall(r"Usage: (auction|cluster) \w", run.stdout)), 2, short)
            self.assertIn("unknown command", subprocess.run([GAVEL, short], capture_output=True, text=True).stderr)

    def test_a_pipe_gets_no_prompt_and_the_last_exit_code(self):
        run = subprocess.run([GAVEL, "--beacon-port", a_free_port(), "--timeout", "0.2", "--as", "ann", "shell"],
                             input="report\n# a comment\nbid lot-7 -5", capture_output=True, text=True, timeout=30)
        self.assertIn("you are ann", run.stdout)
        self.assertNotIn("gavel>", run.stdout)
        self.assertIn("cannot be negative", run.stderr)
        self.assertEqual(run.returncode, 2)


if __name__ == "__main__":
    unittest.main()
