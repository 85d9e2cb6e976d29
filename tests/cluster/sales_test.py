"""Sales on real processes: from a spreadsheet to paid invoices, through deaths, backups and terminals."""

import csv
import json
import pathlib
import shutil
import subprocess
import time
from decimal import Decimal

from cli import REJECTED, UNKNOWN, USAGE, OneUserTest
from harness import APPROVING, ROOT, no_faults
from patient_cluster import PATIENCE
from processes import plain_environment, wait_until

CATALOGUE = """Winterauktion;;;;;

Los-Nr.;Titel;Ausruf (€);Limit;Einlieferer;Bild
12A;"Kommode; Föhre";1.200,00;;sue;
7.1;=Vase;100;250,50;sue;vase.png
7.10;Uhr;50;;tom;https://example.org/uhr.jpg
"""
PICTURE = (ROOT / "tools/docs/sample/logo.png").read_bytes()


class SaleTest(OneUserTest):
    LANE = "patient"
    NODES = 3
    STDIN = ""
    VARIABLES = {"TZ": "Asia/Tokyo"}

    def exported(self, what: str) -> list[dict[str, str]]:
        self.typed(f"sale export winter {what} {what}.csv")
        with open(self.directory / f"{what}.csv", encoding="utf-8-sig", newline="") as file:
            return list(csv.DictReader(file))

    def background(self, line: str, name: str) -> tuple[subprocess.Popen[bytes], pathlib.Path]:
        with open(self.directory / name, "ab") as out:
            process = subprocess.Popen(self.command("-o jsonl " + line), stdout=out, env=plain_environment())
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process, self.directory / name

    def winter(self, options: str = "", picture: str = "vase.png") -> None:
        (self.directory / "lots.csv").write_bytes(CATALOGUE.replace("vase.png", picture).encode("utf-16"))
        (self.directory / "vase.png").write_bytes(PICTURE)
        self.typed(f"sale add winter 'Winter sale' --steps '10 1000:100' --premium '25 1000:20' --tax 19 --commission 15 {options}")
        self.typed("sale import winter lots.csv")
        for name in ("ann", "bob"):
            self.typed(f"sale register winter --accept --as {name}")


class Week(SaleTest):
    OPTIONS = (*SaleTest.OPTIONS, "--retain-closed", "1")
    PAYMENT = APPROVING

    def test_week(self) -> None:
        """a sale goes from a spreadsheet through bids and corrections to paid invoices, and into its archive"""
        self.winter()
        self.assertIn("gavel cluster settings --zone", self.typed("sale start winter --at '2030-01-01 18:00' --duration 1h", USAGE))
        self.typed("cluster settings --zone Europe/Berlin")
        self.assertIn("does not exist", self.typed("sale start winter --at '2030-03-31 02:30' --duration 1h", USAGE))
        self.typed("bid winter/7.1 --max 400 --bidder ann")
        self.assertIn("--max", self.typed("bid winter/7.1 100 --as bob", REJECTED))
        self.typed("sale start winter --duration 1h --every 1m")
        _, mail = self.background("sale notices winter --follow", "mail.jsonl")
        self.assertIn("sale register", self.typed("bid winter/7.1 300 --as eve", REJECTED))
        self.assertIn("outbid immediately", self.typed("bid winter/7.1 300 --as bob"))
        self.assertIn("--yes", self.typed("bid winter/7.1 5000 --as bob", REJECTED))
        self.typed("bid winter/7.1 10000000000000 --as bob --yes", REJECTED)
        self.typed("bid winter/7.1 5000 --as bob --yes")
        self.assertIn("high bid 310.00 EUR from paddle 1", self.typed("lot void winter/7.1 3 --reason 'a slip'"))
        receipt = self.data("bid winter/12a 1200 --as ann")["receipt"]
        self.typed("sale end winter --reason 'it is late'")
        self.assertEqual(self.data("sale bill winter")[0]["total"], "1947.33 EUR")  # 310 + 77.50 + 14.73, and 1200 + 290 + 55.10

        self.assertIn("sale bill", self.typed("lot offer winter/7.1 --duration 1h --reason 'the buyer steps back'"))
        self.assertIn("has corrected it", self.typed("sale pay winter-0001 --as ann", REJECTED))
        self.typed("lot accept winter/7.1 --as bob")
        self.assertEqual([row["total"] for row in self.data("sale bill winter")], ["-402.23 EUR", "389.25 EUR"])
        self.assertEqual(self.data("sale mine --as ann")["sales"][0]["owed"], "1545.10 EUR")
        self.typed("sale archive winter", REJECTED)
        self.assertIn("nothing is due", self.typed("sale paid winter-0001 --by bank --reference 17"))
        self.payment.kill()
        self.typed("sale pay winter-0003 --as bob --timeout 1", UNKNOWN)
        self.kill(self.leader("winter"))
        self.restart_payment(*APPROVING)
        wait_until("it is paid", lambda: self.data("sale invoices winter")[2]["state"] == "settled", PATIENCE, interval=0.2)
        self.assertEqual(list(self.payment.journal().values()), ["approved"])
        self.assertEqual([(row["payout"], row["buyer_paid"]) for row in self.exported("settlements")],
                         [("246.45", "yes"), ("985.80", "yes"), ("", "")])
        self.typed("sale export winter invoices invoices.html")
        self.assertIn("Credit note winter-0002", (self.directory / "invoices.html").read_text())
        wait_until("all are told", lambda: len(mail.read_text().splitlines()) == 8, PATIENCE)
        self.assertEqual([(row["bidder"], row["notice"]) for row in map(json.loads, mail.read_text().splitlines())],
                         [("ann", "outbid"), ("bob", "revoked"), ("ann", "leads"), ("ann", "won"), ("ann", "won"), ("ann", "revoked"),
                          ("bob", "offered"), ("bob", "won")])

        self.assertIn("consignors are not settled", self.typed("sale archive winter", REJECTED))
        self.typed("sale archive winter --unsettled")
        archive = self.cluster.live()[0].data / "archive" / "winter.gavel"
        wait_until("its archive is written", archive.exists, PATIENCE)
        self.assertEqual(self.data("sale show winter")["state"], "archived")
        self.assertIn("a slip", self.typed(f"sale audit winter/7.1 --file {archive}"))
        self.assertIn("They include the receipt's bid", self.typed(f"sale audit winter/12A --file {archive} --receipt {receipt}"))
        self.typed(f"lot receipt verify {receipt} --signer " + self.data(f"sale show winter --file {archive}")["signer"])
        (self.directory / "forged.json").write_text(pathlib.Path(receipt).read_text().replace("1200.00", "1300.00"))
        self.assertIn("failed verification", self.typed("lot receipt verify forged.json", REJECTED))


class Catalogues(SaleTest):
    @no_faults
    def test_imports(self) -> None:
        """a catalogue is imported whole or not at all, and what was exported comes back the same"""
        self.winter()
        self.assertEqual([(row["lot"], row["title"], row["start"]) for row in self.exported("catalogue")],
                         [("7.1", "'=Vase", "100.00"), ("7.10", "Uhr", "50.00"), ("12A", "Kommode; Föhre", "1200.00")])
        (self.directory / "vase.png").unlink()
        for file in ("out.xlsx", "out.tsv", "out.csv --decimal comma"):
            self.typed(f"sale export winter catalogue {file}")
            self.assertIn("0 new, 0 changed, 3 unchanged", self.typed(f"sale import winter {file}"))
        self.typed("bid winter/7.10 --max 60 --as ann")
        (self.directory / "more.csv").write_text("lot,title,start\n1,New,5\n7.10,Clock,40\n")
        self.assertIn("has bids", self.typed("sale import winter more.csv", REJECTED))
        self.assertEqual(self.data("sale show winter")["lots"], 3)
        for lot, seller in (("20", "Müller"), ("21", "MÜLLER")):
            self.typed(f"lot add winter/{lot} --title Jug --start 5 --seller {seller}")
        self.assertEqual([row["lot"] for row in self.data("sale export winter settlements --bidder müller")], ["20", "21"])
        self.typed("auction item add skis --start 5 --id winter", REJECTED)
        self.typed("lot picture winter/7.1 again.png")
        self.assertEqual((self.directory / "again.png").read_bytes()[:2], b"\xff\xd8")

    def test_backups(self) -> None:
        """a sale goes on from a backup, in the cluster that runs and in one that is founded from it"""
        self.winter()
        self.typed("sale start winter --duration 1h")
        self.typed("bid winter/7.10 --max 90 --as ann")
        self.typed("cluster backup --to all.gavel")
        self.typed("bid winter/7.10 200 --as bob")
        self.assertIn("is still running", self.typed("cluster restore all.gavel winter", REJECTED))
        self.typed("cluster restore all.gavel winter --force")
        self.assertEqual(self.data("bid winter/7.10 70 --as bob")["price"], "80.00 EUR")
        self.typed("health --wait 20s")
        self.assertEqual(self.recorder.end() if self.recorder else "", "")
        self.recorder = None
        self.cluster.kill_all()
        for node in self.cluster.nodes:
            shutil.rmtree(node.data)
        self.cluster = self.make_cluster()
        self.cluster.start_from(self.directory / "all.gavel", 2)
        self.assertEqual(self.data("bid winter/7.10 60 --as bob")["price"], "70.00 EUR")


@no_faults
class Terminals(SaleTest):
    def test_live(self) -> None:
        """a clerk sells by single keys, while one bidder looks at the whole screen and another sits in a shell"""
        self.winter("--patience 3s")
        self.typed("sale start winter --live")
        clerk, view = (self.screen(line) for line in ("sale clerk winter", "sale view winter --as ann"))
        shell = self.terminal("shell --as ann")

        def press(keys: str, shown: str) -> None:
            time.sleep(0.6)  # the desk ignores a key that follows a new price too quickly
            clerk.type(keys)
            clerk.wait_for(shown)

        view.wait_for("Kommode")
        clerk.wait_for("no lot is open")
        press("n", "asking 100.00 EUR")
        self.assertIn("█", clerk.text())
        shell.wait_for("gavel> ")
        shell.type("bid win\t7.1 3000\r")
        shell.wait_for("winter/7.1: ")
        shell.wait_for("bid 3000.00 EUR anyway? [y/N]")
        shell.type("n\n")
        shell.wait_for("gavel> ")
        shell.type("bid winter/7.1 300\r")
        view.wait_for("leads")
        clerk.wait_for("high bid 300.00 EUR from paddle 1")
        press("f", "high bid 310.00 EUR from the floor")
        shell.wait_for("outbid: winter/7.1")
        view.wait_for("outbid")
        press("g", "going once")
        press("h", r"which paddle\?")
        self.assertEqual(self.data("lot show winter/7.1")["state"], "paused")
        press("2", "> 2  bob")
        press("u", "asking 320.00")
        self.typed("bid winter/7.1 320 --as ann")
        clerk.wait_for("high bid 320.00")
        press("350a", "asking 350.00")
        press("t2h", "sold to paddle 2 for 350.00")
        press("uu", "nothing was undone")  # The second press comes before the clerk can read the next step.
        clerk.wait_for("high bid 350.00 EUR")
        time.sleep(0.3)
        press("u", "high bid 320.00 EUR from paddle 1")
        press("h", "sold to paddle 1 for 320.00")
        shell.wait_for("won: winter/7.1")
        press("n", "Lot 7.10")
        press("p", "passed")
        press("n", "asking 1200.00")
        press("f2h", "sold to paddle 2 for 1200.00")
        self.assertEqual(self.data("sale mine --as bob")["sales"][0]["owed"], "1545.10 EUR")
        press("u", "high bid 1200.00 EUR from the floor")
        clerk.type("q")
        view.wait_for("the clerk is disconnected")
        view.resize(32, 10)
        view.type("m")
        view.wait_for("7.1 320.00  sold   won")
        view.type("q")
        shell.type("exit\r")
        self.assertEqual([clerk.wait_for_exit(), view.wait_for_exit(), shell.wait_for_end()], [0, 0, 0])
        self.assertNotIn("\x1b", self.typed("sale view winter --as ann"))


class Large(SaleTest):
    LANE = "timed"
    NODES = 5
    OPTIONS = ("--hold-down", "600000", "--replace-after", "1")

    def test_deaths(self) -> None:
        """a sale of 300 lots and 50 bidders loses two leaders and no bid, and its invoices add up to its results"""
        kinds = ("english", "english", "english", "sealed", "vickrey")
        (self.directory / "lots.csv").write_text("lot,title,start,reserve,kind\n" + "".join(
            f"{i},Lot {i},{10 + i},{(i % 7 == 0) * 9 * i},{kinds[i % 5]}\n" for i in range(1, 301)))
        self.typed("sale add winter Winter --soft-close 200ms --cap 1s --premium '25 500:20' --tax 7.7 --limit 50000")
        self.typed("sale import winter lots.csv")
        self.typed("sale start winter --duration 1h")
        bidders, told = self.background("load bids winter --bidders 50 --duration 200s --pause 100ms", "told.jsonl")

        def more_bids() -> None:
            before = told.read_text().count('"accepted"')
            wait_until("more bids are accepted", lambda: told.read_text().count('"accepted"') > before + 300, PATIENCE, interval=0.1)

        more_bids()
        self.kill(self.cluster.node(self.client.wait_for_leader("winter")))
        self.client.wait_for_voters("winter", [node.name for node in self.cluster.live()])
        self.kill(self.cluster.node(self.client.wait_for_leader("winter")))
        more_bids()
        self.typed("sale end winter --reason 'it is late'")
        bidders.terminate()
        bidders.wait(PATIENCE)

        recorded = {(row["session"], row["number"]): row for row in self.data("sale export winter bids")}
        self.assertEqual(len(recorded), len(self.exported("bids")), "no bid is there twice")
        for answer in map(json.loads, told.read_text().splitlines()):
            found = recorded.get((answer["session"], answer["number"]))
            if answer["acknowledged"]:
                self.assertEqual(found and [found[key] for key in ("lot", "ordinal", "bidder", "amount_minor")],
                                 answer["ordinal"] and [answer[key] for key in ("lot", "ordinal", "bidder", "amount_minor")])
        self.data("sale bill winter")
        sold, billed = [row for row in self.exported("results") if row["state"] == "sold"], self.exported("invoices")
        self.assertGreater(len(sold), 150)
        self.assertEqual(sum(Decimal(row["hammer"]) for row in billed), Decimal(self.data("sale show winter")["hammer_minor"]) / 100)
        self.assertCountEqual(*([(row["lot"], row["buyer"], row["hammer"]) for row in rows] for rows in (sold, billed)))
        before = self.data("cluster verify winter")
        self.assertEqual(self.data("sale audit winter")["proven"], 300)
        self.assertEqual(len(recorded), len(self.exported("bids")))
        self.assertLess(self.data("cluster verify winter")[0]["slot"] - before[0]["slot"], 50, "reading a lot adds no log entry")
