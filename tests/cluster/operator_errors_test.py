"""The operator's commands report the true cause when the local disk is full or the cluster has no quorum."""

from cli import CliTest
from keys_test import KeyTest
from patient_cluster import PatientCluster

EXIT_INTERNAL, EXIT_NO_QUORUM = 1, 5
# Files may grow to 8 KiB: enough for a backup without databases, too little for any database.
FULL_DISK = ("bash", "-c", 'trap "" XFSZ; ulimit -f 8; exec "$@"', "bash")


class FullDisk(CliTest):
    NODES = 1
    RECORDS = False

    def setUp(self) -> None:
        super().setUp()
        self.run_as("ann", "account create ann")
        self.file = self.directory / "backup.gavel"
        self.cramped = self.cluster.client(prefix=FULL_DISK)

    def fails_locally(self, *arguments: object) -> str:
        code, _, message = self.cramped.run(*arguments)
        self.say(message)
        self.assertEqual(code, EXIT_INTERNAL, message)
        self.assertFalse(self.file.exists())
        return message

    def test_backup(self) -> None:
        """a backup onto a full disk blames the disk, not the nodes"""
        self.assertIn("File too large", self.fails_locally("cluster", "backup", "--to", self.file))

    def test_stopped_node(self) -> None:
        """a full disk neither drops the databases from a stopped node's backup nor makes its data look corrupt"""
        data = self.cluster.nodes[0].data
        self.cluster.stop()
        self.assertIn("free space", self.fails_locally("cluster", "backup", "--data-dir", data, "--to", self.file))
        self.assertIn("TMPDIR", self.fails_locally("cluster", "verify", "--data-dir", data))
        code, _, message = self.cramped.run("cluster", "backup", "directory", "--data-dir", data, "--to", self.file)
        self.assertEqual(code, 0, message)


class OptionalKey(KeyTest):
    RECORDS = False

    def make_cluster(self) -> PatientCluster:
        self.cluster = super().make_cluster()
        self.cluster.keygen("cluster.key")
        self.cluster.options = [*self.cluster.options, "--key", str(self.path("cluster.key")), "--key-optional"]
        return self.cluster

    def test_no_quorum(self) -> None:
        """a lost quorum is not blamed on a key that the cluster has accepted"""
        survivor, *others = self.cluster.nodes
        self.kill(*others)
        self.refused(self.with_key("cluster.pub", [survivor]), code=EXIT_NO_QUORUM)
