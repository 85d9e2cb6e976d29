"""Opens the sample sale of tools/docs/sample on a local cluster, with accounts to try it."""

from client import Client
from local_cluster import ROOT

SALE = "sample"
SAMPLE = ROOT / "tools/docs/sample"
CATALOGUE = SAMPLE / "lots.csv"
PASSWORD = "going-twice"
ROLES = {"ann": "bidder", "ben": "bidder", "office": "house"}
BIDDERS = {"ann": "Ann Lee", "ben": "Ben Okafor"}


def set_profile(client: Client) -> None:
    client.ask("cluster", "profile", "--name", "Lindqvist & Moor", "--tagline", "Auctioneers since 1921", "--colour", "#1c3236",
               "--address", "Musterkai 12\n20457 Hamburg, Germany\nMon to Fri, 10:00 to 18:00", "--email", "office@example.com",
               "--phone", "+49 40 66969 000", "--legal", SAMPLE / "legal.txt", "--privacy", SAMPLE / "privacy.txt")


def create(client: Client) -> None:
    for name, role in ROLES.items():
        client.add_account(name, role, PASSWORD)
    for name, full_name in BIDDERS.items():
        person = client.ask("person", "add", "--name", full_name, "--email", f"{name}@example.org")
        client.ask("person", "link", person["id"], name)
    set_profile(client)
    client.ask("sale", "add", SALE, "Art and antiques", "--soft-close", "2m", "--premium", "25", "--tax", "19", "--commission", "15",
               "--summary", "Clocks, paintings and instruments from two collections, in twelve lots.")
    client.ask("sale", "import", SALE, CATALOGUE, timeout=120)
    client.ask("cluster", "profile", "--logo", SAMPLE / "logo.png")
    client.ask("sale", "set", SALE, "--cover", SAMPLE / "cover.jpg")
    client.ask("sale", "start", SALE, "--duration", "2h", "--every", "1m")
