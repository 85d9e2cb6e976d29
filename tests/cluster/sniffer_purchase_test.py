"""Checks what gavel-sniff shows of a purchase on a running cluster."""

from harness import APPROVING, ClusterTest, no_faults
from patient_cluster import PATIENCE
from processes import wait_until
from purchases_test import BUY, CENTS, DIRECTORY_GROUP, OPEN_STANDING, REGISTER_ITEM, Shopper
from sniffer_test import Sniffer


@no_faults
class SniffedPurchase(ClusterTest):
    NODES = 3
    LANE = "patient"
    PAYMENT = APPROVING

    def test_follow(self) -> None:
        """--follow shows all four commits of a purchase, and no line shows an account or a purchase key"""
        shopper = Shopper(self.cluster, patience=20)
        products, customers = (shopper.say(DIRECTORY_GROUP, [OPEN_STANDING, [name]])[1][0][2]
                               for name in (b"shop/products", b"shop/customers"))
        recording = self.directory / "own.gsniff"
        live = Sniffer(self, "live", "--record", recording, "-o", "jsonl")
        wait_until("every node is heard", lambda: len({row["from"] for row in live.rows() if row["lane"] == "beat"}) >= 3, PATIENCE)
        seller, buyer = shopper.log_in(customers, b"susanna"), shopper.log_in(customers, b"annabel")
        shopper.say(products, [REGISTER_ITEM, [seller, b"A lamp", b"Lamps", [], 0, [CENTS, b"EUR"], 5]])
        for key in (b"first-purchase", b"second-purchase"):
            shopper.say(products, [BUY, [buyer, key, [[1, 1, [CENTS, b"EUR"]]]]])

        def is_recorded() -> bool:
            entries = [row for row in live.rows() if row["type"] == "Entries" and row["group"] == products]
            slots = [row["last_slot"] for row in entries if "Recorded" in row["words"]]
            return len(set(slots)) >= 2 and any(row["body"]["commit"] >= max(slots) for row in entries)
        wait_until("both purchases are recorded", is_recorded, PATIENCE)
        self.assertEqual(live.end(), 0, live.said())
        self.assertNotRegex(live.output.read_text(), r"susanna|annabel|-purchase|\d+ bytes \(session|propose: \d+ bytes")

        trace = Sniffer(self, "trace", "--read", recording, "--follow", "next", "type=Buy", "-o", "jsonl")
        self.assertEqual(trace.wait(), 0, trace.said())
        hops = trace.rows()
        self.assertEqual(hops[0]["hop"], "call", hops)
        self.assertEqual([hop["step"] for hop in hops if hop["hop"] == "commit"], [None, "Charged", "RecordPurchase", "Recorded"], hops)
