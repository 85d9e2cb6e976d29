#!/usr/bin/env python3
"""A node's configuration: flags, environment and file, what is wrong in them, and --check-config.   config_test.py GAVEL_NODE"""

import sys
import unittest

from program import ProgramTest

NODE = sys.argv.pop(1)

FULL = """# The house
cluster = "house"
name = "n1"
listen = "127.0.0.1:7400"
join = ["10.0.0.5:7400", "seed.example:7400"]
heartbeat = 20            # milliseconds
replace-after = 2.5
no-beacon = true
allow-restore = false
metrics = "127.0.0.1:9420"
cpus = "0"
log-format = "json"
"""

WRONG = [
    # what the file says, the line of the error, what the message must hold
    ('cluster = "a"\nhearbeat = 20', 2, "unknown setting 'hearbeat'; did you mean heartbeat?"),
    ('log_level = "info"', 1, "did you mean log-level?"),
    ("colour = 3", 1, "gavel-node --help lists them"),
    ('\n\nslots = "20"', 3, "slots cannot be a string; for example, write slots = 16"),
    ('heartbeat = "2h"', 1, "heartbeat: the value must be a duration from 5ms to 1m"),
    ('heartbeat = "fast"', 1, "heartbeat: "),
    ('heartbeat = "2xs"', 1, "'2xs': not a duration"),
    ('retain-closed = "1500ms"', 1, "'1500ms' is not a whole number of seconds"),
    ("heartbeat = 20.5", 1, "heartbeat cannot be a number with a fraction"),
    ("heartbeat = 1", 1, "heartbeat: the value must be a duration from 5ms to 1m"),
    ("slots = 123456789012", 1, "slots: "),
    ("name = 7", 1, 'name cannot be a whole number; for example, write name = "NAME"'),
    ('name = "two words"', 1, "1 to 64 visible ASCII characters"),
    ("no-beacon = 1", 1, "for example, write no-beacon = true"),
    ("join = [1, 2]", 1, "join cannot be a list with values that are not strings"),
    ('join = ["10.0.0.5"]', 1, "should be HOST:PORT"),
    ('cpus = "1-"', 1, "'1-' is not a valid CPU list"),
    ("cpus = 0", 1, 'cpus cannot be a whole number; for example, write cpus = "LIST"'),
    ('log-level = "loud"', 1, "log-level: 'loud' is not a valid choice; use one of trace, debug, info, warn, error"),
    ("[timing]\nheartbeat = 20", 1, "unknown setting 'timing'"),
    ("timing.heartbeat = 20", 1, "unknown setting 'timing'"),
    ("slots = 3\nslots = 4", 2, "cannot redefine"),
    ("slots = 3\nslots 4", 2, "expected"),
    ("bootstrap = true", 1, "bootstrap is not allowed in a configuration file"),
    ('restore = "house.gavel"', 1, "restore is not allowed in a configuration file"),
    ('config = "other.toml"', 1, "config is not allowed in a configuration file"),
    ("check-config = true", 1, "check-config is not allowed in a configuration file"),
    ("help = true", 1, "command line only"),
]


class Configuration(ProgramTest):
    PROGRAM = NODE

    def setUp(self):
        super().setUp()
        self.file = self.place / "gavel.toml"

    def check(self, text, *options, **environment):
        """The settings and where each is from, of a file that is right."""
        self.file.write_text(text)
        done = self.run_program("--config", "gavel.toml", "--data-dir", "nowhere", "--check-config", *options, env=environment)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        settings = {}
        for line in done.stdout.splitlines():
            if not line.startswith("#"):
                left, _, source = line.rpartition("  # ")
                key, _, value = left.partition(" = ")
                settings[key] = (value.strip(), source)
        self.output = done.stdout
        return settings

    def test_each_setting_is_told_with_where_it_comes_from(self):
        settings = self.check(FULL, "--heartbeat", "30", "--allow-faults", GAVEL_SLOTS="7", GAVEL_CLUSTER="other")
        for key, value, source in (("heartbeat", "30", "flag"), ("data-dir", '"nowhere"', "flag"), ("slots", "7", "environment GAVEL_SLOTS"),
                                   ("cluster", '"other"', "environment GAVEL_CLUSTER"), ("name", '"n1"', "gavel.toml:3"),
                                   ("join", '["10.0.0.5:7400", "seed.example:7400"]', "gavel.toml:5"),
                                   ("replace-after", "2.5", "gavel.toml:7"), ("no-beacon", "true", "gavel.toml:8"),
                                   ("allow-restore", "false", "gavel.toml:9"), ("cpus", '"0"', "gavel.toml:11"), ("allow-faults", "true", "flag"),
                                   ("suspect", "300", "default"), ("console", "false", "default")):
            self.assertEqual(settings[key], (value, source), key)
        self.assertFalse((self.place / "nowhere").exists())

    def test_durations_take_units_in_flags_environment_and_file(self):
        settings = self.check('hold-down = "1m30s"\nreplace-after = "2500ms"\n', "--heartbeat", "2s", "--retain-closed=2h",
                              "--fault-sync-delay", "0.5s", GAVEL_SUSPECT="6s", GAVEL_SCRUB_INTERVAL="10min")
        for key, value in (("heartbeat", "2000"), ("suspect", "6000"), ("hold-down", "90000"), ("replace-after", "2.5"),
                           ("retain-closed", "7200"), ("fault-sync-delay", "500"), ("scrub-interval", "600")):
            self.assertEqual(settings[key][0], value, key)

    def test_the_help_gives_ranges_in_plain_words(self):
        shown = self.run_program("--help").stdout
        self.assertRegex(shown, r"--priority N +\(from 0 to 65535\)")
        self.assertNotRegex(shown, "UINT|TEXT:|DURATION:")

    def test_the_failure_domain_comes_from_a_flag_the_environment_or_the_file(self):
        text = 'failure-domain = "paris"\nround-trip = "0.2s"\n'
        self.assertEqual([self.check(text)[key][0] for key in ("failure-domain", "round-trip")], ['"paris"', "200"])
        self.assertEqual(self.check(text, GAVEL_FAILURE_DOMAIN="oslo")["failure-domain"][0], '"oslo"')
        self.assertEqual(self.check(text, "--failure-domain", "rome", GAVEL_FAILURE_DOMAIN="oslo")["failure-domain"], ('"rome"', "flag"))
        for wrong in ("", "zone a", "a" * 64):
            self.refused("--data-dir", "nowhere", "--check-config", "--failure-domain", wrong, words=["1 to 63 letters"])

    def test_a_duration_without_a_unit_keeps_its_released_meaning(self):
        settings = self.check("retain-closed = 90\n", "--heartbeat", "010", GAVEL_REPLACE_AFTER="0.5")
        self.assertEqual([settings[key][0] for key in ("heartbeat", "replace-after", "retain-closed")], ["10", "0.5", "90"])

    def test_what_is_printed_is_a_file_that_says_the_same(self):
        settings = self.check(FULL)
        again = self.check(self.output.replace('data-dir = "nowhere"', "# "))
        self.assertEqual({key: value for key, (value, _) in settings.items()}, {key: value for key, (value, _) in again.items()})
        self.assertTrue(again["heartbeat"][1].startswith("gavel.toml:"))

    def test_the_file_is_named_by_the_environment_as_well(self):
        self.file.write_text('data-dir = "from the file"\n')
        done = self.run_program("--check-config", env={"GAVEL_CONFIG": "gavel.toml"})
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        self.assertRegex(done.stdout, r'data-dir = "from the file" +# gavel.toml:1')

    def test_one_time_acts_are_no_configuration_but_are_told(self):
        self.check("", "--bootstrap", "--restore", "house.gavel")
        self.assertIn("# --bootstrap", self.output)
        self.assertIn('# --restore "house.gavel"', self.output)

    def test_a_network_address_needs_a_key_or_the_choice_of_plaintext(self):
        for address in ("0.0.0.0", "10.0.0.7:7400", "[::]:7400", "[2001:db8::7]"):
            for environment in ({}, {"GAVEL_ALLOW_PLAINTEXT": "0"}):
                done = self.refused("--data-dir", "nowhere", "--bootstrap", "--listen", address, "--check-config", env=environment)
                self.assertRegex(done.stderr, "without encryption.*--key cluster.key.*--allow-plaintext")
        network = 'listen = "10.0.0.7:7400"\n'
        self.check(network, "--allow-plaintext")
        self.check(network, GAVEL_ALLOW_PLAINTEXT="1")
        self.check(network + "allow-plaintext = true\n")
        for address in ("127.0.0.9", "[::1]:7400", "lo", "localhost:7400"):
            self.check("", "--listen", address)

    def test_a_file_may_be_utf_16_and_a_code_page_is_refused(self):
        for encoding, code, words in (("utf-16", 0, 'data-dir = "Łódź"'), ("utf-8-sig", 0, 'data-dir = "Łódź"'),
                                      ("cp1250", 2, "gavel.toml: line 1 is not UTF-8")):
            self.file.write_text('data-dir = "Łódź"\r\n', encoding)
            done = self.run_program("--config", "gavel.toml", "--check-config")
            self.assertEqual(done.returncode, code, done.stderr)
            self.assertIn(words, done.stdout + done.stderr)

    def test_every_mistake_is_named_with_its_line(self):
        for text, line, words in WRONG:
            with self.subTest(text):
                self.file.write_text(text + "\n")
                done = self.refused("--config", "gavel.toml", "--data-dir", "nowhere")
                self.assertTrue(done.stderr.startswith(f"gavel-node: gavel.toml:{line}: "), done.stderr)
                self.assertIn(words, done.stderr)
                self.assertFalse((self.place / "nowhere").exists())

    def test_a_value_in_the_file_is_judged_even_if_a_flag_wins(self):
        self.file.write_text("heartbeat = 1\n")
        self.refused("--config", "gavel.toml", "--data-dir", "nowhere", "--heartbeat", "50", "--check-config",
                     words=["gavel.toml:1: heartbeat"])

    def test_settings_that_make_no_sense_together_are_named_with_their_places(self):
        self.file.write_text('cpus = "0,1023"\n')
        self.refused("--config", "gavel.toml", "--data-dir", "nowhere", "--check-config",
                     words=["--cpus 0,1023 (gavel.toml:1): this process is not allowed to run on CPU 1023; available CPUs:"])
        self.file.write_text("heartbeat = 200\n")
        self.refused("--config", "gavel.toml", "--data-dir", "nowhere", env={"GAVEL_SUSPECT": "310"},
                     words=["--suspect 310 (environment GAVEL_SUSPECT) is too short for --heartbeat 200 (gavel.toml:1)"])

    def test_wrong_usage_ends_with_code_2_before_anything_is_made(self):
        for options, words in ((["--join", "foo"], "'foo' should be HOST:PORT"), (["--join", "foo:0"], "HOST:PORT"),
                               (["--join", "foo:x"], "HOST:PORT"), (["--metrics", "here"], "not a valid IP address"),
                               (["--payment", "10.0.0.9"], "HOST:PORT"), (["--payment", "0.0.0.0:7430"], "not an address that a node can connect to"),
                               (["--config", "missing.toml"], "cannot read missing.toml"), (["--config", "."], "cannot read ."),
                               (["--cpus", "two"], "such as 0 or 0,2-3"), (["--cpus", "1023"], "not allowed to run on CPU 1023"),
                               (["--listen", "[::1:7400"], "not a valid IPv6 address"), (["--join", "[::1]"], "HOST:PORT"),
                               (["--join", "10.0.0.5:7400,seed"], "'seed' should be HOST:PORT"),
                               (["--advertise", "0.0.0.0"], "not an address that other nodes can connect to"),
                               (["--restore", "x"], "--bootstrap")):
            with self.subTest(options):
                self.refused("--data-dir", "nowhere", *options, words=[words])
                self.assertFalse((self.place / "nowhere").exists())
        self.refused("--data-dir", "somewhere", "--bootstrap", "--restore", ".", "--no-beacon", code=1,
                     words=[".: cannot be read: Is a directory"])
        self.refused(words=["set --data-dir, GAVEL_DATA_DIR, or data-dir in the --config file"])

    def test_a_node_runs_by_its_file(self):
        self.file.write_text('data-dir = "n1"\ncluster = "filed"\nno-beacon = true\nname = "solo"\n')
        node = self.start("--config", "gavel.toml", "--bootstrap")
        line = ""
        while "ready" not in line:
            line = node.stderr.readline()
            self.assertTrue(line, "the node ended")
        self.assertIn("cluster filed", line)
        node.terminate()
        self.assertEqual(node.wait(timeout=20), 0)


if __name__ == "__main__":
    unittest.main()
