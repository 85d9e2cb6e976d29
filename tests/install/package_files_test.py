#!/usr/bin/env python3
"""What the packages bring besides the programs, each read by the program that it is for.

    package_files_test.py PROGRAMS
"""

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/terminal"))
from terminal import Terminal  # noqa: E402

PROGRAMS = pathlib.Path(sys.argv.pop(1))
EXAMPLES = ROOT / "tools/package/examples"


class Files(unittest.TestCase):
    def setUp(self) -> None:
        self.place = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {"PATH": f"{PROGRAMS}:{os.environ['PATH']}", "HOME": str(self.place)}

    def output(self, *command: object) -> str:
        done = subprocess.run([str(word) for word in command], capture_output=True, text=True, cwd=self.place, env=self.environment)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def test_a_node_takes_each_example(self) -> None:
        self.output("gavel", "cluster", "keygen", "cluster.key")
        for name in ("one-machine", "three-machines", "containers"):
            text = (EXAMPLES / f"{name}.toml").read_text()
            (self.place / "gavel.toml").write_text(re.sub(r'"/\S+/cluster.key"', '"cluster.key"', text))
            self.assertIn("/var/lib/gavel", self.output("gavel-node", "--config", "gavel.toml", "--check-config"))

    def test_alerts_and_dashboard_ask_for_metrics_that_there_are(self) -> None:
        panels = json.loads((EXAMPLES / "grafana-dashboard.json").read_text())["panels"]
        rules = [{"record": f"panel{panel['id']}", "expr": panel["targets"][0]["expr"]} for panel in panels]
        (self.place / "panels.yml").write_text(json.dumps({"groups": [{"name": "panels", "rules": rules}]}))
        documented = (ROOT / "tools/docs/reference/monitoring.md").read_text()
        for file in (self.place / "panels.yml", EXAMPLES / "prometheus-alerts.yml"):
            self.output("promtool", "check", "rules", file)
            self.assertLessEqual(set(re.findall(r"(gavel_\w+?)(?:_bucket)?\b", file.read_text())), set(re.findall(r"\w+", documented)))

    def test_a_cut_between_two_nodes_is_an_alert_that_a_dead_node_does_not_raise(self) -> None:
        def case(heard: dict[str, int], alerted: str) -> dict[str, object]:
            series = [{"series": f'gavel_group_voters_heard{{group="directory",instance="{node}"}}', "values": f"{count}x5"}
                      for node, count in heard.items()]
            samples = [{"labels": f'{{instance="{node}"}}', "value": 1} for node in alerted]
            firing = 'sum by (instance) (ALERTS{alertname="GavelLinkCut",alertstate="firing"})'
            return {"interval": "1m", "input_series": series,
                    "promql_expr_test": [{"expr": firing, "eval_time": "4m", "exp_samples": samples}]}
        self.check_rules([case({"a": 3, "b": 2, "c": 2}, "bc"), case({"a": 2, "b": 2}, "")])

    def test_a_mail_backlog_is_an_alert_that_one_old_message_does_not_raise(self) -> None:
        firing = 'count(ALERTS{alertname="GavelMailLate",alertstate="firing"}) or vector(0)'
        self.check_rules([{"interval": "1m", "input_series": [{"series": series, "values": f"{value}x9"}],
                           "promql_expr_test": [{"expr": firing, "eval_time": "8m", "exp_samples": [{"labels": "{}", "value": alerts}]}]}
                          for series, value, alerts in (("gavel_mail_oldest_seconds", 900, 0), ('gavel_alarm{code="mail_backlog"}', 1, 1))])

    def check_rules(self, cases: list[dict[str, object]]) -> None:
        (self.place / "cases.yml").write_text(json.dumps({"rule_files": [str(EXAMPLES / "prometheus-alerts.yml")], "tests": cases}))
        self.output("promtool", "test", "rules", "cases.yml")

    def test_each_command_has_a_page_and_each_shell_completes(self) -> None:
        for program in ("gavel", "gavel-web", "gavel-mail"):
            self.output(sys.executable, "-B", ROOT / "tools/package/from_help.py", PROGRAMS / program, self.place)
        self.assertIn(r"\-\-dry\-run", (self.place / "man/man1/gavel-sale-import.1").read_text())
        self.assertIn("gavel mail", (self.place / "man/man1/gavel-mail.1").read_text())
        self.assertIn(r"\-\-smtp", (self.place / "man/man8/gavel-mail.8").read_text())
        zsh = Terminal([shutil.which("zsh") or "", "-f"], **self.environment)
        zsh.type(f"fpath+={self.place}/zsh/vendor-completions; autoload compinit; compinit -u; PS1=rea''dy\r")
        for typed, rest in (("gavel shop purc", "hases"), ("gavel-web --per-a", "ddress")):
            self.assertIn(rest, self.output("fish", "-c", f"cat fish/vendor_completions.d/* | source; complete -C '{typed}'"))
            zsh.wait_for("ready")
            zsh.type(f"{typed}\t")
            zsh.wait_for(rest)
            zsh.type("\x15\r")
        zsh.type("exit\r")
        zsh.wait_for_end()


if __name__ == "__main__":
    unittest.main()
