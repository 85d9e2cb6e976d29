"""The manager's own death forgets nothing: items, auctions and assignments, also those that were just being made."""

from account import Account
from client import EXIT_REJECTED
from harness import DIRECTORY, FEWER_CASES, ClusterTest
from patient_cluster import PATIENCE
from processes import wait_until
from trade import Sale, Trade

ROUNDS = 2 if FEWER_CASES else 6
LANES = 4
KEEP_AUCTIONS = ("--hold-down", "600000", "--retain-closed", "600")


class ManagerDeath(ClusterTest):
    LANE = "patient"
    OPTIONS = KEEP_AUCTIONS

    def start_nodes(self):
        # Each failover wakes up to 32 groups. At the default interval, their heartbeats overload unoptimized nodes.
        self.cluster.use_slow_heartbeats()
        super().start_nodes()

    def refuse_sold(self, sales):
        """A sold item cannot be sold again. An auction that closes before its first bid sells nothing."""
        for sale in filter(Sale.accepted, sales):
            code, _, message = self.client.run("auction", "start", sale.item, "--duration", "2s")
            self.assertEqual(code, EXIT_REJECTED, f"{sale.item}: {message}")

    def test_while_auctions_start(self):
        """the manager is killed again and again while auctions start: no item is sold twice, forgotten or left in between"""
        # The final check reads each auction's replicas, and the nodes keep those of only the last 32 auctions.
        trade = Trade(self.cluster, lanes=LANES, seconds=(2, 3.5), bidders=1, seed=1, most_unchecked=31 - ROUNDS * LANES)
        self.addCleanup(trade.abandon)
        sold = []
        for _ in range(ROUNDS):
            more = self.wait_for_sales(trade, 3)
            sold += more
            for _ in range(LANES):
                trade.checked()
            dead = self.manager()
            self.kill(dead)
            successor = self.client.wait_for_leader(DIRECTORY, other_than=[dead.name])
            self.say(f"{successor} is the idle node manager now; {len(sold)} items are sold")
            self.refuse_sold(more)
            self.restart(dead)
        self.assertTrue(any(sale.accepted() for sale in sold), "no item was sold")
        trade.stop()
        sold += trade.take_finished()
        account = Account(self.cluster)
        for sale in sold:
            account.check_sale(sale)
        account.check_directory([f"item-1-{i + 1}" for i in range(trade.items)])
        for line in account.lines():
            self.say(line)
        self.say(str(account))
        self.assertEqual(account.violations, [])
        self.assertTrue(account.clean)

    def wait_for_sales(self, trade, count):
        found = []

        def enough():
            found.extend(trade.take_finished())
            return len(found) >= count
        wait_until(f"{count} more auctions are closed", enough, PATIENCE, 0.05)
        return found


class AbsentVoter(ClusterTest):
    NODES = 3
    LANE = "patient"
    OPTIONS = KEEP_AUCTIONS

    def test_misses_a_whole_auction(self) -> None:
        """an auction keeps its result if one of its voters is down from its start until after its end"""
        sale = Sale(self.client.add_item("a lamp"))
        manager = self.manager()
        absent = next(node for node in self.cluster.nodes if node is not manager)
        self.pause(absent)
        sale.auction = self.cluster.client([manager]).start_auction(sale.item, 2)["id"]
        self.kill(absent)
        account = Account(self.cluster)
        account.check_sale(sale)
        self.restart(absent)
        account.check_sale(sale)
        self.assertEqual((account.violations, account.checked["results"]), ([], 2))
