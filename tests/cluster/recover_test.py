"""Groups that have permanently lost their quorum: partial backups, `gavel cluster recover`, and nodes that return."""

import json
import pathlib
import shutil
import subprocess
import time

import metrics
from harness import ROOT
from local_cluster import Node
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from processes import plain_environment, wait_until
from sales_test import SaleTest
from web_user import fetch

CORRUPT, USAGE, REJECTED, NOT_FOUND, NO_QUORUM = 1, 2, 3, 4, 5
PHOTOGRAPH = ROOT / "tools/docs/sample/vase.jpg"


class RecoveryTest(SaleTest):
    OPTIONS = ("--hold-down", "600000", "--replace-after", "1", "--metrics", "127.0.0.1")

    def open_sale(self, sale: str = "winter") -> None:
        self.typed(f"sale add {sale} 'A sale'")
        self.typed(f"lot add {sale}/1 --title Vase --start 10")
        self.typed(f"sale start {sale} --duration 1h")
        for name in ("ann", "bob"):
            self.typed(f"sale register {sale} --accept --as {name}")

    def price(self, lot: str = "winter/1") -> str:
        return str(self.data(f"lot show {lot}")["price"])

    def voters(self, group: str) -> list[Node]:
        return [self.cluster.node(row["node"]) for row in self.data(f"cluster verify {group}") if row["role"] in ("leader", "follower")]

    def wait_for_replicas(self, group: str, count: int) -> None:
        def agree() -> bool:
            code, output, _ = self.client.run("-o", "json", "cluster", "verify", group)
            self.assertNotEqual(code, CORRUPT, output)
            rows = json.loads(output) if code == 0 else []
            return sum(row["verdict"] == "agrees" and row["role"] in ("leader", "follower") for row in rows) >= count
        wait_until(f"{count} voters of {group} agree", agree, PATIENCE, interval=0.3)

    def has_recent_backup(self) -> bool:
        return metrics.value(self.cluster.live()[0].metrics_url, "gavel_backup_age_seconds") < 600


class LostSale(RecoveryTest):
    NODES = 5

    def wait_for_web_health(self, plain: int, bidding: int) -> None:
        def status(query: str) -> int:
            return fetch(f"{self.site}/api/health{query}", PATIENCE).status
        wait_until(f"/api/health?bidding returns {bidding}", lambda: (status(""), status("?bidding")) == (plain, bidding), PATIENCE,
                   interval=0.3)

    def test_sale(self) -> None:
        """a sale that lost two of four replicas is backed up as uncertain, and recovered with every bid and no restart"""
        self.open_sale()
        self.typed("bid winter/1 20 --as ann")
        self.assertIn("has a leader", self.typed("cluster recover winter --yes", REJECTED))
        self.assertIn("no group has lost its quorum", self.typed("cluster recover"))
        self.typed("cluster recover summer --yes", NOT_FOUND)
        self.wait_for_replicas("winter", 4)
        leader = self.leader("winter")
        lost = [leader, next(node for node in self.voters("winter") if node is not leader)]
        self.typed("bid winter/1 30 --as bob")
        self.kill(*lost)
        processes = [node.process.pid for node in self.cluster.live()]
        self.site = self.start_web()
        self.wait_for_web_health(200, 503)

        self.assertIn("--yes", self.typed("cluster recover winter", USAGE))
        earlier = self.directory / "partial.gavel"
        earlier.write_text("an earlier backup")
        partial = self.typed("cluster backup --to partial.gavel --timeout 2", NO_QUORUM)
        self.assertEqual(earlier.read_text(), "an earlier backup")
        earlier.with_name("partial.gavel.partial").replace(earlier)
        self.assertIn("winter is uncertain", partial)
        self.assertNotIn("directory is uncertain", partial)
        self.assertIn("winter is uncertain", self.typed("cluster verify --file partial.gavel"))
        self.assertFalse(self.has_recent_backup())
        plan, = self.data("cluster recover winter --dry-run")
        self.assertEqual((plan["may_lose"], plan["recovered"], sorted(plan["lost_voters"])),
                         (False, False, sorted(node.name for node in lost)))

        for answer, code in (("n", REJECTED), ("y", 0)):
            terminal = self.terminal("cluster recover winter")
            terminal.wait_for("No acknowledged request is lost", 60)
            terminal.wait_for("[y/N]")
            terminal.type(answer + "\r")
            terminal.wait_for("recovered winter" if code == 0 else "nothing was changed", 60)
            self.assertEqual(terminal.wait_for_end(), code)
        self.assertEqual(self.price(), "30.00 EUR")
        self.typed("bid winter/1 40 --as ann")
        self.assertEqual([node.process.pid for node in self.cluster.live()], processes)
        self.wait_for_web_health(200, 200)

        self.restart(*lost)
        self.wait_for_replicas("winter", 4)
        self.assertEqual(self.price(), "40.00 EUR")
        self.assertNotIn("sale_held", self.typed("health --wait 60s"))
        self.typed("sale audit winter")
        kept, = (leader.data / "archive").glob("winter.index-*.gavel")
        self.typed(f"cluster verify --file {kept}")


class LostCluster(RecoveryTest):
    def sell(self, name: str) -> None:
        self.typed(f"shop add {name} --category Lamps --price 5 --as sue")

    def test_cluster(self) -> None:
        """one restarted node of three recovers the metadata, a sale, an auction and the shop, and the others rejoin it"""
        self.open_sale()
        auction = self.auction()
        self.log_in("sue")
        self.sell("Lamp")
        self.typed("bid winter/1 20 --as ann")
        self.typed(f"bid {auction} 20 --as ann")
        for group in ("winter", auction, "shop/customers", "shop/products", "directory"):
            self.wait_for_replicas(group, 3)
        survivor, *lost = self.cluster.nodes
        _, watched = self.background(f"watch {auction} --follow --no-chat", "watched.jsonl")
        wait_until("the watcher shows the first bid", lambda: "20.00" in watched.read_text(), PATIENCE)
        self.kill(survivor)
        for where in ("winter/1", auction):
            self.typed(f"bid {where} 30 --as bob")  # The survivor never receives this.
        wait_until("the watcher shows the second bid", lambda: "30.00" in watched.read_text(), PATIENCE)
        self.kill(*lost)
        self.restart(survivor)

        partial = self.typed("cluster backup --to partial.gavel --timeout 2", NO_QUORUM)
        for group in ("directory", "winter", auction, "shop/customers", "shop/products"):
            self.assertIn(f"{group} is uncertain", partial)
        bids = {row["group"]: row["bids"] for row in self.data("cluster verify --file partial.gavel")}
        self.assertEqual((bids["winter"], bids[auction]), (1, 1), "the backup includes entries that were not applied")

        recovered = self.data("cluster recover winter --yes")
        self.assertEqual({row["group"]: row["may_lose"] for row in recovered},
                         {"directory": True, "shop/customers": True, "shop/products": True, "winter": True})
        self.assertEqual([row["group"] for row in self.data("cluster recover --yes")], [auction])
        self.assertEqual(self.price(), "20.00 EUR")
        self.typed("bid winter/1 25 --as bob")
        self.sell("Lantern")
        self.typed(f"bid {auction} 25 --as bob")
        wait_until("the watcher shows the new second bid", lambda: "25.00" in watched.read_text(), PATIENCE)
        events = [json.loads(line) for line in watched.read_text().splitlines()]
        self.assertEqual([event["lost"] for event in events if event["event"] == "restored"], [1])

        self.restart(*lost)
        for group in ("winter", auction, "shop/customers", "shop/products", "directory"):
            self.wait_for_replicas(group, 3)
        self.assertIn("sale winter will pause its lots", self.typed("health --wait 60s"))
        self.kill(survivor)
        self.assertEqual(self.price(), "25.00 EUR")
        found = self.typed("shop search lamps")
        self.assertIn("Lamp", found)
        self.assertIn("Lantern", found)


class Backups(RecoveryTest):
    NODES = 1

    def scheduled(self, code: int = 0, **settings: str) -> list[str]:
        """Runs the timer's script, and returns the files that it keeps."""
        directory = self.directory / "scheduled"
        environment = {**plain_environment(), **self.cluster.environment(), "DIRECTORY": str(directory), "KEEP": "2",
                       "OPTIONS": "--timeout 20s", **settings}
        environment["PATH"] = f"{self.cluster.programs.resolve()}:{environment['PATH']}"
        done = subprocess.run([ROOT / "tools/package/gavel-backup"], env=environment, capture_output=True, text=True, timeout=COMMAND_LIMIT,
                              check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return sorted(path.name for path in directory.iterdir() if path.name != ".lock" and path.suffix != ".files")

    def check_schedule(self, stored: pathlib.Path) -> None:
        old = ["backup-20200101T030000Z.gavel", "backup-20200102T030000Z.gavel", "backup-by-hand.gavel"]
        (self.directory / "scheduled").mkdir()
        for name in old:
            (self.directory / "scheduled" / name).touch()
        self.assertEqual(self.scheduled(USAGE, KEEP="0"), old)
        contents = stored.read_bytes()
        stored.write_bytes(b"another file")
        *complete, partial = self.scheduled(NO_QUORUM)
        self.assertEqual(complete, old, "a partial backup removes no complete one")
        self.assertIn("1 file of the file store is missing", self.typed(f"cluster verify --file scheduled/{partial}"))
        stored.write_bytes(contents)
        kept = self.scheduled()
        self.assertEqual((len(kept), kept[0], kept[2:]), (4, old[1], [old[2], partial]))
        for _ in range(2):
            time.sleep(1)  # A backup is named after its second.
            kept = self.scheduled()
        copies = self.directory.glob(f"scheduled/backup-*.files/{stored.name}")
        self.assertEqual([copy.stat().st_nlink for copy in copies], [2, 2])
        self.typed(f"cluster verify --file scheduled/{kept[0]}")
        shutil.copy(self.directory / "scheduled" / kept[0], self.directory / "alone.gavel")
        self.assertIn("alone.gavel.files", self.typed("cluster verify --file alone.gavel", CORRUPT))

    def test_photographs(self) -> None:
        """a backup on stdout restores photographs, and a schedule keeps the newest backups"""
        self.log_in("sue")
        self.open_sale()
        self.typed("bid winter/1 20 --as ann")
        self.typed(f"lot photos winter/1 {PHOTOGRAPH}")
        node = self.cluster.nodes[0]
        stored = sorted(pathlib.Path(f"{node.data}-files").glob("*/files/*/*"))
        self.assertFalse(self.has_recent_backup())
        piped = subprocess.run(self.command("cluster backup --to -"), capture_output=True, timeout=COMMAND_LIMIT, check=True)
        self.assertIn(f"{len(stored)} file", piped.stderr.decode())
        wait_until("the metric shows the backup", self.has_recent_backup, PATIENCE)
        subprocess.run(self.command("cluster verify --file -"), input=piped.stdout, timeout=COMMAND_LIMIT, check=True)
        backup = self.directory / "backup.gavel"
        backup.write_bytes(piped.stdout)
        damaged = bytearray(piped.stdout)
        damaged[piped.stdout.index(stored[0].read_bytes()) + 100] ^= 1
        (self.directory / "damaged.gavel").write_bytes(damaged)
        self.assertIn(stored[0].name, self.typed("cluster verify --file damaged.gavel", CORRUPT))
        with open("/dev/full", "wb") as full:
            self.assertEqual(subprocess.run(self.command("cluster backup --to -"), stdout=full, timeout=COMMAND_LIMIT,
                                            check=False).returncode, 1)
        terminal = self.terminal("cluster backup --to -")
        terminal.wait_for("cannot write a backup to a terminal")
        self.assertEqual(terminal.wait_for_end(), USAGE)

        self.check_schedule(stored[0])
        for restore in ("--files", "winter --force"):
            stored[0].unlink()
            self.typed(f"cluster restore backup.gavel {restore}")
            self.typed("files verify")
        self.kill(node)
        self.assertIn(f"{len(stored)} file", self.typed(f"cluster backup --data-dir {node.data} --to stopped.gavel"))

        shutil.rmtree(f"{node.data}-files")
        self.cluster = PatientCluster(self.directory / "restored", name=self.cluster.name, tied=True, options=self.OPTIONS)
        self.cluster.start_from(backup, 1)
        self.typed("health --wait 60s")
        self.assertIn(str(len(stored)), self.typed("files verify"))
