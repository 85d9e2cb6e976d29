"""Cut links: nodes in network namespaces of their own, on switches between which their ports are moved. Needs root."""

from harness import DIRECTORY
from local_cluster import LocalCluster
from switched import SwitchedTest


class Network(SwitchedTest):
    def cut(self, *nodes):
        self.cluster.machines.move("right", *[node.number for node in nodes])
        self.say(f"{LocalCluster.named(nodes)} cut off from the rest and from the bidders")

    def heal(self, *nodes):
        self.cluster.machines.move("left", *[node.number for node in nodes])
        self.say("the network is whole again")

    def test_auctioneer_cut_off(self):
        """an auctioneer that is cut off is replaced, and healed it follows, and nothing that it kept counts"""
        auction = self.auction()
        load = self.load(auction)
        lonely = self.leader(auction)
        self.cut(lonely)
        self.bids(load, 50)
        self.heal(lonely)
        self.bids(load, 30)
        self.assert_nothing_lost(auction, load)

    def test_minority_cut_off(self):
        """the manager and a follower cut off together elect nobody, and healed the cluster is one"""
        auction = self.auction()
        load = self.load(auction)
        manager = self.outsiders(auction)[0]
        self.client.ask("cluster", "transfer-leader", DIRECTORY, manager.name)  # The auction loses its quorum if two voters fail.
        side = [manager, self.followers(auction)[0]]
        self.cut(*side)
        self.bids(load, 50)
        rest = self.cluster.client([node for node in self.cluster.live() if node not in side])
        successor = rest.wait_for_leader(DIRECTORY, other_than=[node.name for node in side])
        self.say(f"{successor} is the idle node manager of the majority")
        self.heal(*side)
        self.bids(load, 30)
        self.cluster.wait_joined()
        self.assert_nothing_lost(auction, load)

    def test_cut_again_and_again(self):
        """whoever leads is cut off, three times in a row, and nothing is lost"""
        auction = self.auction()
        load = self.load(auction)
        for _ in range(3):
            lonely = self.leader(auction)
            self.cut(lonely)
            self.bids(load, 15)
            self.heal(lonely)
            self.bids(load, 15)
        self.assert_nothing_lost(auction, load)
