"""The prices and the layout of gavel auction list."""

import subprocess

from harness import ClusterTest
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import wait_until
from tmux import Tmux


class AuctionList(ClusterTest):
    LANE = "patient"
    RECORDS = False

    def prices(self, timeout: int = 60) -> dict[str, tuple[str | None, str | None]]:
        return {row["id"]: (row["current_price"], row["price"])
                for row in self.client.try_ask("--timeout", timeout, "auction", "list") or []}

    def test_prices(self) -> None:
        """auction list shows current prices within 80 columns, and none for an auction that does not respond"""
        unsold = self.client.start_auction(self.client.add_item("a vase"), 1)["id"]
        auction = self.auction("A brass desk lamp with a green shade, rewired and in working order")
        self.assertEqual(self.prices()[auction], ("10.00 EUR", None))
        self.client.ask("bid", auction, 25, "--as", "ann")
        wait_until("the vase is unsold", lambda: self.prices() == {unsold: (None, None), auction: ("25.00 EUR", None)}, PATIENCE, 0.3)
        with Tmux(self.client.command("--timeout", 60, "auction", "list")) as terminal:
            terminal.wait_for(rf"^{auction} +A brass.*… +running +\w+ left +25.00 EUR$")
        self.assertRegex(subprocess.check_output(self.client.command("auction", "list"), text=True, timeout=COMMAND_LIMIT),
                         "(?s)PRICE +AUCTIONEER +SERVED BY.*in working order")
        self.kill(*self.followers(auction)[:2])  # Three of the five nodes are still a quorum of the metadata group.
        self.assertEqual(wait_until("the auctions are listed", lambda: self.prices(5), PATIENCE)[auction], (None, None))
