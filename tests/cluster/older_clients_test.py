"""The clients of earlier releases, with today's node."""

from harness import ClusterTest
from upgrade_test import released


class OlderClients(ClusterTest):
    NODES = 1
    LANE = "patient"

    def test_refused(self) -> None:
        """the clients of 0.1.0 and 1.0.0 are told to upgrade, and place no bid"""
        auction = self.auction()
        old = self.cluster.client()
        for samples in (released.FORMAT_1, released.FORMAT_2):
            old.program = str(released.programs(self.directory / samples.name, samples) / "gavel")
            code, _, errors = old.run("--timeout", 5, "--as", "ann", "bid", auction, "11.00")
            self.say(f"{samples.name}: exit code {code}\n{errors}")
            self.assertNotEqual(code, 0)
            self.assertIn("must announce 3 or higher. Upgrade it", errors)
        self.assertEqual(self.client.ask("auction", "history", auction), [])

    def test_closed_period(self) -> None:
        """an older client is too old to back up a ledger with a closed period, and does not call it corrupt"""
        old = self.cluster.client()
        old.program = str(released.programs(self.directory / "released", released.FORMAT_3) / "gavel")
        self.client.ask("cluster", "settings", "--zone", "UTC")
        self.client.ask("ledger", "close", "2025-12-31")
        code, _, errors = old.run("cluster", "backup", "--to", self.directory / "closed.gavel")
        self.assertNotEqual(code, 0)
        self.assertIn("too old", errors)
        self.assertNotIn("corrupt", errors)
