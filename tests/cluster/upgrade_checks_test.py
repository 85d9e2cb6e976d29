"""Version 1.1.0 damages records through its faults, and the manual's commands find and repair them after the upgrade."""

import json
import re
import subprocess

import upgrade_test
from harness import APPROVING, ROOT
from patient_cluster import PATIENCE
from processes import plain_environment, wait_until
from upgrade_test import MixedCluster, released

PAGE = ROOT / "tools/docs/how-to/check-old-data.md"
PRELUDE = """
as() { XDG_STATE_HOME=$HOME/$1 command gavel --timeout 30 "${@:2}" <<< "correct horse battery"; }
gavel() { as office "$@"; }
"""
DAMAGE = r"""
account() { gavel account add $1 --role $2; as $1 login $1 --remember; }
new() { gavel sale add $1 Sale --premium 25 --commission 15 ${2:---tax-treatment=standard}; }
lot() { gavel lot add $1 --title "Vase $1" --start $2 --seller "${@:3}"; }
buy() {
  [[ $3 = person:* ]] && bidder=--person=${3#*:} || bidder=--bidder=$3
  gavel sale register ${1%/*} $bidder; gavel bid $1 $2 --bidder $3
}
start() { gavel sale start $1 --duration 1h; }
end() { gavel sale end $1 --reason over; }
sell() { lot $1/1 1000 $2 "${@:4}"; start $1; buy $1/1 1000 $3; end $1; }
billed() { new $1 $3; sell $1 Estate $2; gavel sale bill $1; }

account office house; account ann bidder; account eve bidder; account Person:2 bidder
gavel ledger house --name Moor --address Quay; gavel ledger tax use de; gavel ledger tax set --checked
for name in Walt "Walter Kin" Mei "Mei Chen" "Bo Berg"; do gavel person add --name "$name"; done
printf 'Name,Tax exempt\nNora Berg,no\n' > people.csv; gavel person import people.csv

billed sound person:5; gavel sale paid sound-0001 --by bank; gavel ledger settle sound; gavel ledger payout sound-S0001 --by bank
gavel sale archive sound
billed old person:5; gavel sale paid old-0001 --by bank; gavel sale archive old

new jan; gavel lot add jan/1 --title "Bracket clock" --start 1000 --seller Estate
mkdir photos; cp "$SAMPLE/bottle.jpg" photos/1.jpg; gavel sale photos jan photos
start jan; end jan; gavel lot shop jan/1; as ann shop buy 1 --yes
gavel lot reopen jan/1 --duration 1h --reason again; buy jan/1 1000 person:5; end jan; gavel sale bill jan
billed feb person:1; gavel sale paid feb-0001 --by bank; gavel person merge 1 2; gavel sale bill feb
new mar; sell mar Estate person:3; gavel ledger buyer mar 1 --tax-status export; gavel person merge 3 4; gavel sale bill mar
new apr; sell apr miller person:5; account miller bidder; as miller account details --name "Max Other"
gavel sale bill apr; gavel ledger settle apr
new may; lot may/1 1000 person:2; lot may/2 100 Zeller; start may; buy may/1 1000 person:5; buy may/2 100 Person:2; end may
gavel sale bill may; gavel ledger settle may --net
new jun; sell jun Estate person:5 --tax-treatment reduced; gavel ledger extra add jun discount 500 --paddle 1; gavel sale bill jun
new jul; for n in {1..8}; do lot jul/$n 10 Estate; done; start jul; for n in {1..8}; do buy jul/$n 10 person:5; done; end jul
gavel sale bill jul
billed aug person:5; gavel ledger credit aug-0001 --reason returned; gavel sale bill aug
billed sep person:5 --tax=19; gavel ledger credit sep-0001 --amount 200 --reason damaged; gavel sale paid sep-0001 --by bank
gavel sale set sep --tax 21 --reason law; gavel sale bill sep
billed oct ann; as ann sale pay oct-0001; gavel lot withdraw oct/1 --reason copy; gavel sale bill oct
gavel sale paid oct-0001 --by bank --refund; gavel ledger card refund oct-0001 1487.50
billed nov person:5
for _ in 1 2; do
  gavel sale paid nov-0001 100 --by cash; gavel ledger credit nov-0001 --amount 50 --reason chipped
  gavel ledger extra add nov shipping 48 --paddle 1
done
gavel sale bill nov
billed dec person:5; gavel ledger settle dec; gavel lot void dec/1 1 --reason mistake; gavel ledger payout dec-S0001 --by bank
as eve account details --name "Greta Gold" --email greta@example.org
printf 'Customer No,Name,E-mail\nC-17,Greta Gold,greta@example.org\n' > people.csv; gavel person import people.csv
"""


def steps() -> list[tuple[str, str]]:
    """Returns each command of the page with its output. A command continues on the indented lines below it."""
    section = PAGE.read_text().split("\n## Data that 1.1.0 wrote\n")[1].split("\n## ")[0]
    blocks = re.findall(r"(?s)```console\n(.*?)```", section)
    return [step for block in blocks for step in re.findall(r"(?m)^\$ (.*\n(?:    .*\n)*)((?:(?!\$ ).*\n)*)", block)]


class DamagedRecords(upgrade_test.MixedClusterTest):
    LANE = "patient"
    NODES = 1
    RECORDS = False
    PAYMENT = APPROVING

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_3)

    def shell(self, script: str) -> str:
        programs = self.cluster.programs if self.cluster.upgraded else self.cluster.released
        environment = {"PATH": f"{programs}:{plain_environment()['PATH']}", "HOME": str(self.directory),
                       "SAMPLE": str(ROOT / "tools/docs/sample"), **self.cluster.environment()}
        done = subprocess.run(["bash", "-eo", "pipefail", "-c", PRELUDE + script], stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, timeout=600, check=False, cwd=self.directory, env=environment)
        self.assertEqual(done.returncode, 0, done.stderr[-2000:])
        return done.stdout

    def test_page(self) -> None:
        """the manual's commands find and repair the records that the faults of 1.1.0 damaged"""
        self.shell(DAMAGE)
        wait_until("the purchase is invoiced", lambda: "SHOP-0001" in self.shell("gavel ledger list"), PATIENCE, interval=0.2)
        self.shell("gavel ledger card refund SHOP-0001 119")
        self.upgrade_all()
        wait_until("the ledger knows the merges", lambda: "feb-0001" in self.shell("gavel ledger list --person 2"), PATIENCE, interval=0.2)
        self.assertGreater(len(steps()), 25)
        for command, shown in steps():
            with self.subTest(command):
                printed = self.shell(command)
                if shown:
                    # Since version 1.7, jq keeps the ".0" of a whole number.
                    self.assertEqual(re.sub(r"\.0\b", "", printed).split(), shown.split())
        balances = {row["document"]: row["open_minor"] for row in json.loads(self.shell("gavel ledger list -o json"))}
        repaired = {"feb-0001": 0, "feb-0003": 0, "aug-0003": 0, "sep-0004": 0, "SHOP-0001": 0, "may-0002": 14875, "may-S0001": 82150}
        self.assertEqual({number: balances[number] for number in repaired}, repaired)
