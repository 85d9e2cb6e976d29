"""Opens the sample sale of tools/docs/sample on a local cluster, with accounts to try it."""

import subprocess

from client import Client, ClientError
from local_cluster import ROOT
from processes import plain_environment

SALE = "sample"
CATALOGUE = ROOT / "tools/docs/sample/lots.csv"
PASSWORD = "going-twice"
ROLES = {"ann": "bidder", "ben": "bidder", "office": "house"}


def add_account(client: Client, name: str, role: str) -> None:
    done = subprocess.run(client.command("account", "add", name, "--role", role), input=f"{PASSWORD}\n", text=True,
                          capture_output=True, timeout=30, check=False, env=plain_environment())
    if done.returncode != 0:
        raise ClientError(done.returncode, done.stderr)


def create(client: Client) -> None:
    for name, role in ROLES.items():
        add_account(client, name, role)
    client.ask("sale", "add", SALE, "Art and antiques", "--soft-close", "2m", "--premium", "25", "--tax", "19", "--commission", "15")
    client.ask("sale", "import", SALE, CATALOGUE)
    client.ask("sale", "start", SALE, "--duration", "2h", "--every", "1m")
