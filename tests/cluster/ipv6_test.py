"""Nodes and clients that reach each other by IPv6."""

import socket
import unittest

from harness import ClusterTest
from patient_cluster import PatientCluster


class Ipv6(ClusterTest):
    NODES = 3

    @classmethod
    def setUpClass(cls) -> None:
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError as error:
            raise unittest.SkipTest(f"this machine has no IPv6: {error}") from error

    def make_cluster(self) -> PatientCluster:
        return PatientCluster(self.directory, tied=True, options=self.OPTIONS, host="::1")

    def test_a_leader_dies(self) -> None:
        """a cluster on IPv6 addresses serves its bidders there, and goes on when the auctioneer dies"""
        auction = self.auction()
        load = self.load(auction)
        self.bids(load, 30)
        self.assertTrue(self.leader(auction).address().startswith("[::1]:"))
        self.kill(self.leader(auction))
        self.bids(load, 50)
        self.assert_nothing_lost(auction, load)
