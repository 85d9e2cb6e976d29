"""The manual's examples are typed into a shell as they stand, and its metrics and settings held against real nodes."""

import pathlib
import re
import subprocess
import tempfile
import unittest

import metrics
from harness import APPROVING, PACED, ROOT, ClusterTest, no_faults
from local_cluster import programs_directory
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from processes import plain_environment, wait_until

PASSWORD = "correct horse\n"
CLI = "tools/docs/reference/cli.md"
SNIFFER = "tools/docs/reference/sniffer.md"


def example(page: str, beginning: str) -> list[str]:
    """The lines of the first block of code that has one which begins so, without what explains them."""
    blocks = (ROOT / page).read_text().split("```")[1::2]
    block = next(block for block in blocks if f"\n{beginning}" in block)
    return [line for line in (re.split(r"  +", line)[0] for line in block.splitlines()[1:]) if line]


def commands(page: str, heading: str) -> list[str]:
    """Returns the commands that follow a prompt in the section with this heading."""
    section = (ROOT / page).read_text().split(f"# {heading}\n")[1].split("\n#")[0]
    return re.findall(r"(?m)^ *\$ (.*)", section)


class ManualTest(ClusterTest):
    LANE = "patient"
    NODES = 3
    OPTIONS = (*ClusterTest.OPTIONS, "--metrics", "127.0.0.1")

    def shell(self, script: str) -> subprocess.CompletedProcess[str]:
        environment = {"PATH": f"{self.cluster.programs}:{plain_environment()['PATH']}", "HOME": str(self.directory),
                       **self.cluster.environment()}
        done = subprocess.run(["bash", "-ec", script], input=PASSWORD * 2, capture_output=True, text=True, timeout=COMMAND_LIMIT,
                              check=False,
                              cwd=self.directory, env=environment)
        self.say(f"$ {script}\n{done.stdout[:600]}{done.stderr}")
        return done

    def typed(self, lines: list[str]) -> None:
        """Those that call `gavel`. Each ends with 0."""
        commands = [command for line in lines for command in line.split(" && ") if command.startswith("gavel ")]
        self.assertGreater(len(commands), 2)
        for command in commands:
            self.assertEqual(self.shell(command).returncode, 0, command)


class Examples(ManualTest):
    @no_faults
    def test_auction(self) -> None:
        """the manual's first auction goes as it is written"""
        self.typed([line.replace("5m", "10s") for line in example(CLI, "gavel auction item add")])

    @no_faults
    def test_sale(self) -> None:
        """the manual's first sale goes as it is written"""
        (self.directory / "lots.csv").write_text("lot,title,start\n12A,A lamp,100\n")
        self.typed(["gavel sale add autumn Autumn", "gavel sale import autumn lots.csv", "gavel sale export autumn catalogue lots.xlsx"])
        steps = commands("tools/docs/how-to/manage-a-sale.md", "Run a sale from start to finish")
        lines = [line + " --accept" * ("register" in line) for line in steps]  # no terminal
        lines.insert(lines.index("gavel sale bill winter"), "gavel sale end winter --reason 'two hours have passed'")
        self.typed(lines)
        self.assertIn("winter-0001", (self.directory / "invoices.html").read_text())

    @no_faults
    def test_pages(self) -> None:
        """the manual's sale for the pages takes its bid by HTTP as it is written"""
        self.typed(commands("tools/docs/how-to/serve-the-web-ui.md", "Serve it locally"))
        url = self.start_web(picture=True)
        script = "\n".join(example("tools/docs/reference/http-api.md", "post()")).replace("http://127.0.0.1:7480", url)
        self.assertIn('"verdict":"accepted"', self.shell(script).stdout)

    def test_sniffer(self) -> None:
        """the flags in the table of the sniffer's page show something of a recording, as far as they stand alone"""
        load = self.load(self.auction(), extra=PACED)
        self.kill(self.manager())
        self.client.wait_for_leader("directory", other_than=[node.name for node in self.cluster.nodes if node not in self.cluster.live()])
        load.end()  # Otherwise each command has a longer recording to read.
        table = (ROOT / SNIFFER).read_text().split("| To see | Use |")[1].split("\n\n")[0]
        ways = [way for way in re.findall(r"`(-[^`]*)`", table) if not re.search("FILE|SESSION|--story|--nth", way)]
        self.assertGreater(len(ways), 10)
        for way in ways:
            done = self.shell(f"gavel-sniff --read bus.gsniff {way}")
            self.assertEqual((done.returncode, bool(done.stdout)), (0, True), way)

    @no_faults
    def test_metrics(self) -> None:
        """the metrics of the manual, with their types, are those that a node tells"""
        self.load(self.auction(), extra=PACED)
        self.cluster.client(self.cluster.nodes[:1]).ask("shop", "search", "lamps")  # This creates a database.
        wait_until("n1 has a database", lambda: "gavel_database_wal_bytes" in metrics.read(self.cluster.node(1).metrics_url), PATIENCE)
        self.client.ask("person", "add", "--name", "Ann")  # The leader of house/people reports the mail queue.
        leader = self.cluster.node(self.client.wait_for_leader("house/people"))
        reported = "".join(metrics.read(node.metrics_url) for node in (self.cluster.node(1), leader))
        rows = re.findall(r"(?m)^\| (`gavel_.*?) \| (\w+) \|", (ROOT / "tools/docs/reference/monitoring.md").read_text())
        documented = {name: kind for names, kind in rows for name in re.findall(r"`(\w+)", names)}
        self.maxDiff = None
        self.assertEqual(dict(re.findall(r"(?m)^# TYPE (\w+) (\w+)", reported)), documented)


@no_faults
class Shop(ManualTest):
    PAYMENT = APPROVING

    def test_day(self) -> None:
        """the manual's changes to an item work, and a buyer finds the changed item"""
        self.typed(["gavel account create sue && gavel login sue", "gavel shop add Lamp --category Lamps --price 25 --units 3"])
        self.typed(example("tools/docs/reference/shop.md", "gavel shop edit"))
        self.assertRegex(self.shell("gavel shop find silk lamp").stdout, r"Lamp .* 22\.50 EUR +8 ")


class Accounts(ManualTest):
    NODES = 1

    def make_cluster(self) -> PatientCluster:
        cluster = super().make_cluster()
        cluster.require_key("cluster.key")
        return cluster

    def test_house(self) -> None:
        """the manual's house with a key and accounts goes as it is written"""
        self.client.start_auction(self.client.add_item("A lamp", "20", "1", "--id", "lot-7"), 300)
        export, *lines = commands("tools/docs/how-to/manage-accounts.md", "Require accounts")
        for line in lines:
            elsewhere = "export HOME=$PWD/ann; " if line.startswith(("gavel account create", "gavel bid")) else ""
            self.assertEqual(self.shell(f"{elsewhere}{export}; {line}").returncode, 0, line)
        self.assertEqual([row["bidder"] for row in self.client.ask("auction", "history", "lot-7")], ["ann"])


class Survivor(ManualTest):
    NODES = 1

    def test_founds_anew(self) -> None:
        """the manual's steps found a cluster from the data of a node that is left"""
        auction = self.auction()
        self.client.ask("--as", "ann", "bid", auction, "20.00")
        [left] = self.cluster.nodes
        self.kill(left)
        *steps, founding = commands("tools/docs/how-to/troubleshooting.md", "Rebuild the cluster from a surviving node")
        for step in steps:
            self.assertEqual(self.shell(step.replace("/var/lib/gavel", str(left.data))).returncode, 0, step)
        flags = founding.replace("rescue.gavel", str(self.directory / "rescue.gavel")).split()[3:]
        self.cluster.wait_serving([self.cluster.add_node(flags)])
        wait_until("the bid is there", lambda: [row["bidder"]
                                                for row in self.client.try_ask("auction", "history", auction) or []] == ["ann"],
                   PATIENCE)


class Settings(unittest.TestCase):
    def test_file(self) -> None:
        """a node takes the manual's configuration file, and has each of its keys"""
        lines = example("tools/docs/reference/node.md", "data-dir = ")
        file = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "gavel.toml"
        key = file.with_name("cluster.key")
        subprocess.run([programs_directory() / "gavel", "cluster", "keygen", key], check=True, capture_output=True)
        file.write_text("\n".join(lines).replace("/etc/gavel/cluster.key", str(key)))
        said = subprocess.run([programs_directory() / "gavel-node", "--config", file, "--check-config"], capture_output=True, text=True,
                              env=plain_environment(), check=True).stdout
        self.assertEqual(said.count("gavel.toml:"), len(lines))
