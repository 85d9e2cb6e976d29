"""A bidding limit reveals no sealed bid to a clerk."""

import people_test
from cli import REJECTED
from harness import no_faults


@no_faults
class SealedLimit(people_test.PeopleTest):
    RECORDS = False

    def test_clerk(self) -> None:
        """a sealed bid counts in full for its bidder and for admins, but at its start price for a clerk"""
        self.gavel("ops", "account add carl --role clerk")
        self.gavel("carl", "login carl")
        self.sign_up("ann")
        for line in ("lot add winter/1 --title Vase --start 100 --kind sealed", "lot add winter/2 --title Jug --start 100",
                     "sale register winter --bidder ann --limit 1000", "sale start winter --duration 1h"):
            self.gavel("office", line)
        self.gavel("ann", "bid winter/1 800")
        self.assertIn("limit", self.gavel("ann", "bid winter/2 900", REJECTED))
        self.assertIn("limit", self.gavel("office", "bid winter/2 900 --bidder ann", REJECTED))
        self.assertIn("limit", self.gavel("carl", "bid winter/2 950 --bidder ann", REJECTED))
        self.gavel("carl", "bid winter/2 900 --bidder ann")
