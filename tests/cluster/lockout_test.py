"""No lot closes while its bidders are locked out."""

from cli import REJECTED
from patient_cluster import PATIENCE
from processes import wait_until
from sales_test import SaleTest
from web_user import WebUser


class Lockout(SaleTest):
    OPTIONS = (*SaleTest.OPTIONS, "--allow-restore")

    def add_sale(self, sale):
        self.typed(f"sale add {sale} Sale --soft-close 0s")
        self.typed(f"lot add {sale}/1 --title Vase --start 100")
        self.typed(f"sale register {sale} --accept --as bob")

    def state(self, sale):
        return self.data(f"lot show {sale}/1")["state"]

    def wait_for(self, sale, state):
        wait_until(f"the lot of {sale} is {state}", lambda: self.state(sale) == state, PATIENCE, interval=0.3)

    def health(self):
        return self.typed("health", None)

    def test_web_servers(self):
        """a lot waits while no web server is connected, but only if its bidders use one"""
        for sale in ("winter", "terminals"):
            self.add_sale(sale)
        self.typed("sale start winter --duration 1h")
        ann = WebUser(self.start_web(), lambda: PATIENCE)
        ann.sign_up("ann")
        ann.post("sales/winter/register", revision=ann.get("sales/winter")["sale"]["revision"])
        self.web.kill()
        self.typed("lot end winter/1 --reason test")
        self.typed("lot reopen winter/1 --duration 4s --reason test")
        self.typed("sale start terminals --duration 6s")
        self.wait_for("terminals", "passed")
        self.assertEqual(self.state("winter"), "open")
        wait_until("health names the sale", lambda: "gavel sale end winter" in self.health(), PATIENCE, interval=0.3)
        self.typed("bid winter/1 900 --as bob")
        self.start_web()
        self.wait_for("winter", "sold")
        self.assertNotIn("no_web_server", self.health())

    def test_restore(self):
        """a restored lot takes bids, pauses instead of closing, and has time for bids after its release"""
        for sale, duration in (("later", "1h"), ("winter", "12s")):
            self.add_sale(sale)
            self.typed(f"bid {sale}/1 --max 100 --as bob")
            self.typed(f"sale start {sale} --duration {duration}")
        self.typed("cluster backup --to before.gavel")
        self.typed("cluster restore before.gavel later --force")
        self.typed("bid later/1 --max 200 --as bob")
        self.assertIn("gavel sale resume later", self.typed("health --wait 60s"))
        self.typed("cluster restore before.gavel winter --force")
        self.wait_for("winter", "paused")
        self.assertRegex(self.health(), "sale winter has lots on hold.* release it with: gavel sale resume winter")
        self.typed("bid winter/1 --max 900 --as bob", REJECTED)
        self.typed("sale resume winter --reason checked")
        self.typed("bid winter/1 --max 900 --as bob")
        self.wait_for("winter", "sold")
        self.typed("sale audit winter")
