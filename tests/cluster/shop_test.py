"""`cluster shop`, as somebody who sells and buys has it: started, used by what it says, stopped, and started again."""

import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request

from corruption_reports import fail_on_corruption
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import Failure, plain_environment, stat_of, wait_until
from web_group import WebGroup

ROOT = pathlib.Path(__file__).resolve().parents[2]


class Shop(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="gavel-shop-"))
        self.addCleanup(shutil.rmtree, self.directory, ignore_errors=True)
        fail_on_corruption(self, self.directory)
        self.addCleanup(self.cluster, "down")

    def cluster(self, *arguments: str) -> str:
        environment = {**plain_environment(), **{key: value for key, value in os.environ.items() if key == "GAVEL_BIN"}}
        done = subprocess.run([sys.executable, "-B", str(ROOT / "tools/cluster/cluster"), "--dir", str(self.directory / "cluster"),
                               *arguments], env=environment, cwd=ROOT, capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout + done.stderr

    def typed(self, lines: str) -> str:
        """What a person's shell says to them; they type the same password whenever one is asked for, and are patient
        where other tests leave Argon2id little of a processor."""
        environment = {**plain_environment(), "XDG_STATE_HOME": str(self.directory / "state")}
        done = subprocess.run(["bash", "-ec", "gavel() { command gavel --timeout 60 \"$@\" <<< 'correct horse'; }\n" + lines],
                              env=environment, cwd=ROOT, capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False)
        self.assertIn(done.returncode, (0, 3), done.stderr)  # 3: the payment was declined
        return done.stdout + done.stderr

    def test_day(self) -> None:
        """what `make shop` says is all that it takes to sell and to buy, and the shop is there again after a stop"""
        said = self.cluster("shop", "3")
        commands = "\n".join(line for line in said.splitlines() if line.startswith("  "))
        self.assertIn("gavel shop add", commands)
        told = self.typed(commands)
        print(told, flush=True)
        self.assertRegex(told, "purchase 1|payment was declined")
        self.assertIn("the payment service is up", self.cluster("status"))
        address = self.cluster("restart", "web").split()[-1]
        for service, name in (("payment", "the payment service"), ("web", "the web server")):
            self.cluster("kill", service)
            self.assertIn(f"{name} is down", self.cluster("status"))
            self.cluster("restart", service)
            self.assertIn(f"{name} is up", self.cluster("status"))
        self.assertIn(f"at {address}", self.cluster("status"))
        self.assertIn("the payment service", self.cluster("down"))
        self.cluster("shop", "--keep")
        again = next(line for line in commands.splitlines() if "env" in line)
        self.assertIn("A lamp", self.typed(again + "\ngavel shop purchases --as ann"))

    def web_servers(self) -> dict[str, tuple[int, str]]:
        """The pid and the address of each one that is up."""
        found = re.findall(r"^(web\d+) is up, pid (\d+), at ([^\s,]+)", self.cluster("status"), re.M)
        return {name: (int(pid), address) for name, pid, address in found}

    def test_web_group(self) -> None:
        """`make shop WEB=2` restarts a web server that crashes, and `make down` stops all of them, even without their supervisor"""
        said = self.cluster("shop", "1", "--web", "2")
        before = self.web_servers()
        self.assertEqual(list(before), ["web1", "web2"])
        self.cluster("kill", "web2")
        after = wait_until("web2 is up again", lambda: "web2" in (now := self.web_servers()) and now, PATIENCE)
        self.assertEqual(after["web1"], before["web1"])
        self.assertNotEqual(after["web2"][0], before["web2"][0])
        for _, address in before.values():
            self.assertIn(address, said)
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{address}/api/openapi.json") as response:
                self.assertEqual(response.status, 200)

        self.cluster("kill", "supervisor")
        self.cluster("kill", "web1")
        self.assertRegex(self.cluster("status"), "the web supervisor is down.*\nweb1 is down")
        self.cluster("restart", "supervisor")
        last = self.web_servers()
        self.assertEqual((last["web1"][1], last["web2"]), (before["web1"][1], after["web2"]))

        self.cluster("kill", "supervisor")
        self.assertIn("web1, web2", self.cluster("down"))
        for pid, _ in last.values():
            self.assertIn((stat_of(pid) or "X")[0], "ZX")

    def test_crash_loop(self) -> None:
        """a web server that keeps crashing is restarted after longer and longer delays, until its group stops"""
        group = WebGroup(self.directory)
        self.addCleanup(group.stop, 5)
        broken = self.directory / "broken"
        group.launch(["sh", "-c", f"[ -e {broken} ] && exit 1; echo serves http://127.0.0.1:1; exec sleep 60"], 1)
        broken.touch()
        began = time.monotonic()
        group.servers()[0].process.kill()
        delays = wait_until("the fourth crash", lambda: (found := re.findall(r"in ([\d.]+) s", group.log.read_text()))[3:] and found,
                            PATIENCE)
        self.assertEqual(delays[:4], ["0.25", "0.5", "1", "2"])
        self.assertGreater(time.monotonic() - began, 1.75)
        group.stop(5)
        self.assertEqual(group.running(), [])
        with self.assertRaisesRegex(Failure, "web1 did not start"):
            group.launch(["false"], 1)


if __name__ == "__main__":
    unittest.main()
