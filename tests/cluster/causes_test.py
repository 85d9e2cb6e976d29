"""The CLI prints the true cause when a node cannot serve a request."""

import resource

import procfs
from cli import USER, CliTest
from client import EXIT_NO_QUORUM

MAX_WRONG_PASSWORDS = 5


class CauseTest(CliTest):
    LANE = "idle"
    through = None  # The nodes that the client knows, if not all.

    def client_of(self, who):
        return self.cluster.client(self.through)

    def typed(self, line, code=0, timeout=20):
        return self.run_as(USER, f"--timeout {timeout} {line}", code).stderr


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
            self.through = [gateway]
            said = self.typed("--as ann bid winter/1 20", EXIT_NO_QUORUM, timeout=6)
            self.assertRegex(said, "sale winter has no quorum: 2 of 4 replicas are up; "
                                   f"start ({members[2]} or {members[3]}|{members[3]} or {members[2]})")
            self.assertNotIn("busy", said)
        self.through = None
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
        used = procfs.memory_bytes(pid, "VmSize")
        before = resource.prlimit(pid, resource.RLIMIT_AS)
        resource.prlimit(pid, resource.RLIMIT_AS, (used + (40 << 20), before[1]))
        for line in ["login ann"] * (MAX_WRONG_PASSWORDS + 1) + ["login nobody", "account create bob"]:
            self.assertIn("cannot process passwords: out of memory", self.typed(line, EXIT_NO_QUORUM, timeout=2))
        self.assertIn("cannot process passwords", self.cluster.nodes[0].log_tail(50))
        resource.prlimit(pid, resource.RLIMIT_AS, before)
        self.typed("login ann")
        self.typed("account create bob")
