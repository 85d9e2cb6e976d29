"""Keeps the lab's sample auction and its rivals in the current cluster, which `make down` and `make up` replace."""

import contextlib
import sys
import threading

import sample_auction
from client import ClientError
from local_cluster import LocalCluster
from processes import Failure


class LabAuction(contextlib.ExitStack):
    def __init__(self, cluster: LocalCluster) -> None:
        super().__init__()
        self.cluster = cluster
        self.id = ""
        self.rivals: threading.Thread | None = None
        try:
            self.start_in(cluster)
        except ClientError as error:
            print(f"cluster: cannot start the sample auction: {error}", file=sys.stderr)

    def start_in(self, cluster: LocalCluster) -> None:
        self.id = sample_auction.find_or_start(cluster, sample_auction.LESSON_SECONDS)
        self.close()
        self.rivals = self.enter_context(sample_auction.rivals(cluster, self.id, limited=False))

    def replace_if_ended(self) -> bool:
        """Returns whether it has started the next auction. It tries only once, because the lab cannot quit meanwhile."""
        if self.rivals is None or self.rivals.is_alive():
            return False
        self.rivals = None
        self.start_in(self.cluster)
        return True

    def move_to(self, cluster: LocalCluster) -> bool:
        """Returns whether the new cluster is ready. The auction waits for all nodes, to get all its replicas."""
        if not cluster.live() or not all(node.card() for node in cluster.nodes):
            return False
        self.cluster, self.id = cluster, ""
        with contextlib.suppress(Failure):  # The screens then show what is wrong with the cluster.
            cluster.wait_joined()
            self.start_in(cluster)
        return True
