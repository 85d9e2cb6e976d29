"""People on real nodes: records, paddles, registration rules, privacy, and what a deletion leaves on the disks."""

import shutil

import keys_test
from cli import USAGE, REJECTED, NOT_AUTHORISED
from examples_test import commands
from harness import APPROVING, ROOT, no_faults
from live_files import contents_under
from local_cluster import Node
from patient_cluster import PATIENCE
from processes import wait_until

PAGE = "tools/docs/how-to/manage-people.md"
# No other bytes of a node look like these.
PLANTED = {"name": "Zebedee Quillfeather", "email": "zq-planted@example.org", "phone": "+44 7700 900731",
           "street": "9 Xylophone Mews", "city": "Ubbeston", "vat-number": "GB999123987"}
FORMER_STREET, NOTE = "4 Yodelling Yard", "Collects ocarinas"
DEVICE = "gavel on "  # The label of a remembered login, which shop/customers stores.
SECRETS = [*PLANTED.values(), FORMER_STREET, NOTE]


class PeopleTest(keys_test.KeyedClusterTest):
    LANE = "patient"
    gavel = keys_test.KeyedClusterTest.typed

    def setUp(self) -> None:
        super().setUp()
        self.require_accounts()
        self.gavel("office", "sale add winter Winter")

    def wait_for_exit(self, who: str, line: str, code: int = 0) -> None:
        """The accounts learn of a change in a record a moment later."""
        wait_until(f"`gavel {line}` exits with {code}", lambda: self.run_as(who, line, None).returncode == code, PATIENCE, interval=0.2)

    def paddles(self) -> dict[int, tuple[int, str]]:
        return {row["paddle"]: (row["id"], row["name"]) for row in self.data("office", "person list --sale winter")}


@no_faults
class Records(PeopleTest):
    RECORDS = False

    def follow(self, heading: str) -> None:
        for command in commands(PAGE, heading):
            self.gavel("office", command.removeprefix("gavel "))

    def test_records(self) -> None:
        """two John Smiths get two paddles, imports and merges keep them, and registration needs what the house requires"""
        self.follow("Register a bidder at the desk")
        self.assertEqual(self.paddles(), {101: (1, "John Smith"), 102: (2, "John Smith")})
        self.assertIn("is taken", self.gavel("office", "person add --name Late --sale winter --paddle 101", REJECTED))
        self.gavel("office", "sale register winter --bidder dora")
        self.assertEqual([row["paddle"] for row in self.data("office", "sale bidders winter")], [1, 101, 102])

        self.path("bidders.csv").write_text((ROOT / PAGE).read_text().split("```csv\n")[1].split("```")[0])
        self.follow("Import a spreadsheet")
        self.assertEqual(self.paddles()[201], (3, "Łukasz Nowak"))
        self.assertIn("0 new, 0 changed, 3 unchanged", self.gavel("office", "person import bidders.csv --sale winter"))
        self.assertEqual([row["id"] for row in self.data("office", "person list ŁUKASZ")], [3])

        self.gavel("office", "lot add winter/1 --title Lamp --start 10 --seller C-17")
        self.follow("Record the consignor of a lot")
        self.gavel("office", "sale start winter --duration 1h")
        self.assertIn("own item", self.gavel("office", "bid winter/1 10 --bidder person:3", REJECTED))
        self.gavel("office", "bid winter/1 --max 50 --bidder person:1")
        self.gavel("office", "sale register winter --person 1 --paddle 7", REJECTED)

        self.sign_up("john")
        self.gavel("john", "person list", NOT_AUTHORISED)
        self.gavel("john", "person show 1", NOT_AUTHORISED)
        self.gavel("nobody", "account details", NOT_AUTHORISED)
        self.gavel("john", "account details --name 'Smith, John' --phone '020 7946 0001'")
        self.follow("Merge duplicates")
        self.assertEqual(self.data("office", "person show 1")["id"], 6)
        self.assertEqual(self.paddles()[101], (6, "Smith, John"))
        self.sign_up("ann")
        self.gavel("office", "person link 4 john", REJECTED)
        self.gavel("office", "person link 4 ann")
        self.assertEqual(self.data("ann", "sale mine winter")["sales"][0]["paddle"], 202)

        self.gavel("office", "person requirements --address required --approval required")
        self.wait_for_exit("john", "sale register winter --accept", NOT_AUTHORISED)
        self.gavel("office", "person approve john")
        self.gavel("office", "sale add spring Spring")
        wait_until("only the address is missing",
                   lambda: "a billing address" in self.run_as("john", "sale register spring --accept", None).stderr, PATIENCE)
        self.gavel("john", "sale register winter --accept")  # He has a paddle there, so he only accepts the terms.
        self.assertEqual([(row["paddle"], len(row["lots"])) for row in self.data("john", "account export")["sales"]], [(101, 1)])
        self.gavel("john", "account details --street '1 High St' --city Leeds --country England")
        self.wait_for_exit("john", "sale register spring --accept")
        self.gavel("office", "person requirements --email required")
        self.gavel("office", "sale add summer Summer")
        self.assertIn("a verified e-mail address", self.gavel("john", "sale register summer --accept", NOT_AUTHORISED))


@no_faults
class Parties(PeopleTest):
    RECORDS = False

    def test_namesakes(self) -> None:
        """a later account gets a typed name's documents only after a confirmation, and they then follow a merge"""
        def documents(who: str) -> list[str]:
            return [one["document"] for one in self.data(who, "account export")["documents"]]

        for line in ("lot add winter/1 --title Lamp --start 10 --seller miller", "sale start winter --duration 1h",
                     "sale register winter --bidder jones --paddle 12", "bid winter/1 10 --bidder jones"):
            self.gavel("office", line)
        for who in ("miller", "jones"):
            self.sign_up(who)
            self.gavel(who, f"account details --name 'Alex {who}'")
        self.gavel("miller", "sale register winter --accept")
        for line in ("sale end winter --reason over --yes", "sale bill winter", "ledger settle winter"):
            self.gavel("office", line)
        self.assertEqual(documents("miller") + documents("jones"), [])
        self.assertEqual(self.data("office", "person export miller")["documents"], [])
        self.assertEqual([(row["name"], row["finding"]) for row in self.data("office", "person review")], [("miller", "like_consignor")])
        self.gavel("miller", "person confirm winter --seller miller --no-account", NOT_AUTHORISED)
        self.gavel("office", "person confirm winter --seller miller", USAGE)

        self.gavel("office", "person add --name 'Alex Miller'")
        for command in commands(PAGE, "Confirm who a name is"):
            self.gavel("office", command.removeprefix("gavel "))
        self.assertEqual(documents("jones"), ["winter-0001"])
        self.gavel("office", "person merge 3 1")
        wait_until("the settlement follows the merge", lambda: documents("miller") == ["winter-S0001"], PATIENCE)
        self.assertEqual(self.data("office", "ledger settle winter --consignor 1 --preview"), [])
        self.gavel("office", "sale bill winter")
        self.gavel("office", "ledger settle winter")
        self.assertEqual(len(self.data("office", "ledger list")), 2)

    def test_joint_invoice(self) -> None:
        """staff and the buyer find a joint invoice by either paddle"""
        self.sign_up("joy")
        self.gavel("joy", "account details --name 'Joy Young'")
        self.gavel("joy", "sale register winter --accept")
        self.gavel("office", "person add --name Young --sale winter --paddle 5")
        for lot, paddle in ((1, 5), (2, 1)):
            self.gavel("office", f"lot add winter/{lot} --title Lamp --start 10")
            self.gavel("office", f"lot sell winter/{lot} --paddle {paddle} --price 10 --reason Sheet")
        self.assertRegex(self.gavel("office", "person merge 2 1"), "paddles 5 and 1 .* void the lower bid")
        wait_until("the sale follows the merge", lambda: len(self.data("office", "sale bill winter --preview")) == 1, PATIENCE)
        self.gavel("office", "sale bill winter")
        for who in ("office", "joy"):
            for paddle in (1, 5):
                self.assertEqual([row["invoice"] for row in self.data(who, f"sale invoices winter --paddle {paddle}")], ["winter-0001"])


class ErasureTest(PeopleTest):
    def traces(self, node: Node) -> list[str]:
        files = {**contents_under(node.data), node.log: node.log.read_bytes()}
        return [f"{path}: {secret}" for path, content in files.items() for secret in [*SECRETS, DEVICE]
                if secret.encode() in content]

    def wait_for_erasure(self, *nodes: Node) -> None:
        for node in nodes:
            wait_until(f"{node.name} overwrites its log", lambda node=node: "overwrote the log" in node.log.read_text(), PATIENCE)
            wait_until(f"{node.name} keeps no details", lambda node=node: not self.traces(node), PATIENCE, interval=0.5)

    def waits_for(self, text: str, person: int) -> None:
        wait_until(f"the deletion waits for {text}",
                   lambda: text in (self.data("office", f"person show {person}")["waits_for"] or ""), PATIENCE, interval=0.3)


class ShopErasureTest(ErasureTest):
    PAYMENT = APPROVING


@no_faults
class Orders(ShopErasureTest):
    def test_delivery(self) -> None:
        """an unsold lot is found in the shop, delivered and shipped, and its buyer's deletion erases the address"""
        self.gavel("office", "lot add winter/1 --title 'Латунная лампа из читального зала библиотеки' --start 10 --reserve 30")
        self.gavel("office", "lot shop winter/1", REJECTED)
        for line in ("sale start winter --duration 1h", "sale end winter --reason late --yes"):
            self.gavel("office", line)
        self.sign_up("zeb")
        self.gavel("zeb", "lot shop winter/1", NOT_AUTHORISED)
        self.assertIn("has a reserve", self.gavel("office", "lot shop winter/1", USAGE))
        self.assertEqual(self.data("office", "lot shop winter/1 --price 35")["price"], "35.00 EUR")
        self.gavel("office", "shop edit 1 --description 'With a silk shade'")
        for line in ("find ЛАМПА silk", "search латунная"):
            self.assertEqual([row["item"] for row in self.data("zeb", f"shop {line}")], [1])
        self.gavel("office", "shop delist 1")
        self.assertIn("no longer for sale", self.gavel("zeb", "shop buy 1", REJECTED))
        self.gavel("office", "shop relist 1")
        self.gavel("zeb", "shop buy 1 --deliver", REJECTED)
        self.gavel("zeb", "account details --country GB " + " ".join(f"--{key} '{value}'" for key, value in PLANTED.items()))
        self.gavel("zeb", "shop buy 1 --deliver")
        self.assertEqual(self.data("office", "shop orders --open")[0]["recipient"]["street"], PLANTED["street"])
        self.gavel("zeb", "account delete --yes")
        self.waits_for("the shipment of purchase 1", 1)
        self.gavel("office", "shop ship 1 --tracking 'Post 123'")
        self.wait_for_erasure(*self.cluster.nodes)
        self.assertIsNone(self.data("office", "shop orders")[0]["recipient"])
        self.assertEqual([(row["account"], row["action"], row["subject"]) for row in self.data("office", "account log --sale winter")],
                         [("office", "list_in_shop", "1"), ("office", "end", ""), ("office", "schedule", ""),
                          ("office", "edit_lot", "1"), ("office", "create_sale", "")])
        self.assertEqual(self.data("ops", "account log")[-1]["action"], "add_account")


class Erasure(ErasureTest):
    LANE = "timed"  # This balances the lanes. The tests have no deadlines.

    def test_erasure(self) -> None:
        """a deletion waits for bids and invoices, and then no byte of the details is left, also on a node that was down"""
        self.sign_up("zeb")
        self.sign_up("ann")
        self.gavel("zeb", f"account details --street '{FORMER_STREET}'")
        self.gavel("zeb", "account details " + " ".join(f"--{key} '{value}'" for key, value in PLANTED.items()))
        self.gavel("office", f"person set zeb --notes '{NOTE}'")
        self.gavel("ann", "account details --name 'Ann Lee'")
        self.gavel("ops", "account set zeb --role seller")
        self.wait_for_exit("zeb", "shop add Vase --category Vases --price 25 --units 3")
        self.gavel("zeb", "login zeb --remember")
        # So many rows make SQLite move the planted one between pages.
        self.path("many.csv").write_text("Name,E-mail\n" + "".join(f"Guest {i},z{i}@example.org\n" for i in range(300)))
        self.gavel("office", "person import many.csv")
        self.assertEqual(self.data("zeb", "account export")["person"]["notes"], NOTE)
        self.assertNotIn(NOTE, self.gavel("zeb", "account details"))
        for line in ("lot add winter/1 --title Lamp --start 10", "sale start winter --duration 1h"):
            self.gavel("office", line)
        for who, amount in (("zeb", 10), ("ann", 20)):
            self.gavel(who, "sale register winter --accept")
            self.gavel(who, f"bid winter/1 {amount}")
        for node in self.cluster.nodes:
            self.assertTrue(self.traces(node))

        for who, person in (("zeb", 1), ("ann", 2)):
            self.gavel(who, "account delete --yes")
            self.waits_for("an open bid on lot 1 in sale winter", person)
        self.assertIn("is being deleted", self.gavel("zeb", "bid winter/1 30", NOT_AUTHORISED))
        absent = self.leader("house/people")
        self.kill(absent)
        self.gavel("office", "lot end winter/1 --reason late --yes")
        self.waits_for("the invoice", 2)
        self.gavel("office", "sale bill winter")
        self.waits_for("winter-0001", 2)
        self.wait_for_exit("zeb", "login zeb", NOT_AUTHORISED)
        self.assertEqual(self.data("office", "person show 1")["state"], "deleted")
        self.gavel("zeb", "account create zeb", REJECTED)
        self.assertEqual(self.data("office", "shop show 1")["units"], 0)
        self.wait_for_erasure(*self.cluster.live())
        self.assertTrue(self.traces(absent))
        self.restart(absent)
        self.wait_for_erasure(absent)

        self.gavel("office", "sale paid winter-0001 --by cash")
        self.wait_for_exit("ann", "login ann", NOT_AUTHORISED)
        self.assertEqual(self.data("office", "person export 2")["documents"][0]["recipient"]["name"], "Ann Lee")
        self.assertNotIn("log_warning", absent.log.read_text())
        self.gavel("ops", "cluster verify house/people")
        self.assertEqual(len(self.data("office", "person list")), 300)
        self.gavel("ops", "cluster backup --to backup.gavel")
        self.assertEqual([secret for secret in SECRETS if secret.encode() in self.path("backup.gavel").read_bytes()], [])
        if self.recorder:
            self.assertEqual(self.recorder.end(), "")
            recording, self.recorder = self.recorder.file.read_bytes(), None
            self.assertIn(b"Lamp", recording)
            self.assertEqual([secret for secret in [*SECRETS, DEVICE, "Ann Lee"] if secret.encode() in recording], [])

    def test_drained_node(self) -> None:
        """a node whose replicas have moved to another node still erases a person who is deleted later"""
        self.sign_up("zeb")
        self.gavel("zeb", f"account details --name '{PLANTED['name']}'")
        drained = self.cluster.nodes[0]
        wait_until("the node has the details", lambda: self.traces(drained), PATIENCE)
        self.cluster.wait_serving([self.cluster.add_node() for _ in range(3)])  # One of five would keep its vote.
        self.cluster.wait_joined()
        self.gavel("ops", f"cluster drain {drained.name}")
        wait_until("the node no longer votes", lambda: not any(
            row["node"] == drained.name and row["role"] in ("leader", "voter")
            for row in self.data("ops", "cluster members house/people")), PATIENCE, interval=0.3)
        self.gavel("zeb", "account delete --yes")
        self.wait_for_erasure(*self.cluster.nodes)

    def test_cancel_and_restore(self) -> None:
        """a deletion waits for a single auction and can be cancelled, and a restore skips IDs"""
        self.sign_up("zeb")
        self.gavel("zeb", f"account details --name '{PLANTED['name']}'")
        self.gavel("ops", "cluster backup --to backup.gavel")
        for line in ("auction item add Lamp --start 10 --id lamp", "auction start lamp --duration 1h"):
            self.gavel("office", line)
        self.gavel("zeb", "bid lamp 10")
        self.gavel("office", "person delete zeb")
        self.waits_for("an open bid in auction lamp", 1)
        self.gavel("zeb", "account delete --cancel")
        self.wait_for_exit("zeb", "bid lamp 20")

        self.cluster.kill_all()
        for node in self.cluster.nodes:
            shutil.rmtree(node.data)
        self.cluster.nodes.clear()
        self.cluster.start_from(self.path("backup.gavel"), 1)
        self.assertEqual(self.data("ops", "person show zeb")["name"], PLANTED["name"])
        self.assertEqual(self.data("ops", "person add --name Later")["id"], 100_002)
