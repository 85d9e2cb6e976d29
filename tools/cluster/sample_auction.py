"""The sample auction of `make bid` and `make lab`, and the simulated rivals who bid in it."""

import contextlib
import itertools
import random
import threading
from collections.abc import Iterator

from client import Client, minor_of
from local_cluster import LocalCluster

SELLER = "sample-seller"
SECONDS = 15 * 60
LESSON_SECONDS = 2 * 60 * 60  # For the lab, and for laptops that still have to build Gavel.
# Each rival stops at a limit, in cents, so that you can win. In the lab they go on, because the sniffer needs traffic.
LIMITS = {"rival-1": 6000, "rival-2": 9000, "rival-3": 12000}
REMARKS = ("Does it still work?", "It would suit my desk.", "I am not giving up yet.")


def anonymous_client(cluster: LocalCluster) -> Client:
    """Returns a client with its own state directory, which therefore never acts under the user's login."""
    return cluster.client(prefix=["env", f"XDG_STATE_HOME={cluster.directory / 'rivals'}"])


def find_or_start(cluster: LocalCluster, seconds: int = SECONDS) -> str:
    """Returns the ID of the running sample auction."""
    return find_or_start_with(anonymous_client(cluster), seconds)


def find_or_start_with(client: Client, seconds: int) -> str:
    sellers = {item["id"]: item["seller"] for item in client.ask("auction", "item", "list")}
    for auction in client.auctions():
        if auction["state"] == "running" and sellers.get(auction["id"]) == SELLER:
            return str(auction["id"])
    item = next(name for number in itertools.count(1) if (name := f"lamp-{number}") not in sellers)
    client.add_item("A brass desk lamp", "5.00", "0.50", "--id", item, "--as", SELLER)
    return str(client.start_auction(item, seconds, "--as", SELLER)["id"])


def compete(client: Client, auction: str, limited: bool, stop: threading.Event) -> None:
    first_run = f"{auction}.1"  # The bare ID would also match a later auction of the same item.
    remarks = list(REMARKS)
    for name in itertools.cycle(LIMITS):
        state = client.try_ask("auction", "show", first_run)
        if state and state["outcome"]:
            return
        steps: list[tuple[str, ...]] = []
        if state and state["leader"] != name and (not limited or minor_of(state["enough"]) <= LIMITS[name]):
            steps.append(("bid", first_run, state["enough"]))
            if remarks:
                steps += [("room", "say", first_run, remarks.pop(0)), ("auction", "like", first_run)]
        for step in steps:
            if not stop.is_set():
                client.try_ask("--as", name, *step)
        if stop.wait(random.uniform(2, 5)):
            return


@contextlib.contextmanager
def rivals(cluster: LocalCluster, auction: str, limited: bool = True) -> Iterator[threading.Thread]:
    """The rivals run in a thread, so they cannot outlive this process. It ends with the auction."""
    stop = threading.Event()
    thread = threading.Thread(target=compete, args=(anonymous_client(cluster), auction, limited, stop), daemon=True)
    thread.start()
    try:
        yield thread
    finally:
        stop.set()
        thread.join()
