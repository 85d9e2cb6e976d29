"""A cluster whose nodes and client each have a network namespace, so that a test can cut links and drop packets. Needs root."""

import unittest

from harness import ClusterTest
from machines import CLIENT, Machines, may_make_namespaces
from patient_cluster import PatientCluster


class SwitchedCluster(PatientCluster):
    def __init__(self, *arguments, **keywords):
        super().__init__(*arguments, prefix=self.enter, **keywords)
        self.variables = ["GAVEL_ALLOW_PLAINTEXT=1"]  # The nodes' environment

    def make_network(self, count):
        self.machines = Machines(self.directory, count)

    def remove_network(self):
        self.machines.remove()

    def enter(self, node):
        return ["ip", "netns", "exec", self.machines.namespace(node.number), "env", *self.variables]

    def reachable(self):
        """A test can cut the client off from any node."""
        return []

    def listen_address(self, node):
        return self.machines.address(node.number)

    def client(self, nodes=None, prefix=()):
        return super().client(nodes, prefix or ["ip", "netns", "exec", self.machines.namespace(CLIENT)])


class SwitchedTest(ClusterTest):
    RECORDS = False  # its nodes live in networks of their own

    @classmethod
    def setUpClass(cls):
        if not may_make_namespaces():
            raise unittest.SkipTest("network namespaces need root and CAP_NET_ADMIN")

    def make_cluster(self):
        cluster = SwitchedCluster(self.directory, tied=True, options=self.OPTIONS)
        cluster.make_network(self.NODES)
        self.addCleanup(cluster.remove_network)
        return cluster
