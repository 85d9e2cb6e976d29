"""The CLI prints the true cause when a node cannot serve a request."""

import pathlib
import resource
import subprocess

from client import EXIT_NO_QUORUM
from harness import ClusterTest
from patient_cluster import COMMAND_LIMIT
from processes import plain_environment

PASSWORD = "correct horse battery"
MAX_WRONG_PASSWORDS = 5


class CauseTest(ClusterTest):
    LANE = "idle"

    def typed(self, line, code=0, through=None, timeout=20):
        command = self.cluster.client(through).command("--timeout", timeout, *line.split())
        done = subprocess.run(command, input=PASSWORD + "\n", capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False,
                              env={**plain_environment(), "XDG_STATE_HOME": str(self.directory / "state")})
        self.say(f"$ gavel {line}\n{done.stdout}{done.stderr}")
        self.assertEqual(done.returncode, code)
        return done.stderr


class Quorum(CauseTest):
    def test_no_quorum(self):
        """a request to a sale without a quorum exits with code 5 and names the nodes to start, through any gateway"""
        for line in ("sale add winter Winter", "lot add winter/1 --title Lamp --start 10", "sale start winter --duration 1h",
                     "--as ann sale register winter --accept"):
            self.typed(line)
        members = sorted(self.replica_statuses("winter", 4))
        self.assertEqual(len(members), 4)
        dead = [self.cluster.node(name) for name in members[2:]]
        self.kill(*dead)
        for gateway in self.cluster.live():
            said = self.typed("--as ann bid winter/1 20", EXIT_NO_QUORUM, [gateway], timeout=6)
            self.assertRegex(said, "sale winter has no quorum: 2 of 4 replicas are up; "
                                   f"start ({members[2]} or {members[3]}|{members[3]} or {members[2]})")
            self.assertNotIn("busy", said)
        self.restart(dead[0])
        self.typed("--as ann bid winter/1 20")

        self.kill(dead[0], self.cluster.node(members[0]))
        said = self.typed("sale list", EXIT_NO_QUORUM, timeout=6)
        self.assertIn("metadata group has no quorum: 2 of 5 replicas are up; start ", said)


class Memory(CauseTest):
    NODES = 1

    def test_no_memory_for_passwords(self):
        """a node without memory for Argon2 says so, and the failed logins lock nobody out"""
        self.typed("account create ann")
        pid = self.cluster.nodes[0].process.pid
        used = int(pathlib.Path(f"/proc/{pid}/statm").read_text().split()[0]) * resource.getpagesize()
        before = resource.prlimit(pid, resource.RLIMIT_AS)
        resource.prlimit(pid, resource.RLIMIT_AS, (used + (40 << 20), before[1]))
        for line in ["login ann"] * (MAX_WRONG_PASSWORDS + 1) + ["login nobody", "account create bob"]:
            self.assertIn("cannot process passwords: out of memory", self.typed(line, EXIT_NO_QUORUM, timeout=2))
        self.assertIn("cannot process passwords", self.cluster.nodes[0].log_tail(50))
        resource.prlimit(pid, resource.RLIMIT_AS, before)
        self.typed("login ann")
        self.typed("account create bob")
