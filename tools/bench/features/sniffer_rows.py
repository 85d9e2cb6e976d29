"""The sniffer, on the traffic of three nodes."""

import signal

import market_rows
from bidding_rows import BIDDER
from house import OPERATOR, PATIENCE
from local_cluster import programs_directory
from processes import Process, wait_until
from sale_rows import SALE, euros
from scenario import CLI, Bench, Row, Scenario, expect


def record(bench: Bench) -> None:
    """Counts the bids. The sniffer is the client, and prints a row for each request while it records."""
    house, bidder, log = bench.house, bench.house.visitor(), bench.house.folder / "sniffer.log"
    bidder.sign_in(BIDDER)
    sniffer = Process.start([programs_directory() / "gavel-sniff", "--record", house.folder / "bus.gsniff", "--requests", "-o", "jsonl"],
                            log, tied=True, env=house.environment(OPERATOR))
    house.cleanup.callback(sniffer.end, PATIENCE)

    def sees_a_request() -> bool:
        house.admin.post(f"likes/{SALE}/1")
        return "likes" in log.read_text()
    wait_until("the sniffer sees the traffic", sees_a_request, house.seconds_left(), 0.2)
    bench.meter.clients = [sniffer.pid]
    with bench.measure(bench.size.items):
        for lot in range(1, bench.size.items + 1):
            bidder.post(f"sales/{SALE}/lots/{lot}/bids", amount=euros(100))
        wait_until("the sniffer shows all bids", lambda: accepted_bids(log.read_text()) == bench.size.items, house.seconds_left())
    sniffer.send(signal.SIGINT)
    expect("the sniffer has exited", sniffer.wait_gone(PATIENCE), True)


def accepted_bids(rows: str) -> int:
    return sum('"sale.Bid"' in row and '"accepted"' in row for row in rows.splitlines())


def list_requests(bench: Bench) -> None:
    with bench.measure(bench.size.items) as cost:
        rows = bench.house.run("--read bus.gsniff --requests -o jsonl", OPERATOR, program="gavel-sniff")
    cost.file_megabytes = (bench.house.folder / "bus.gsniff").stat().st_size / 1e6
    expect("bids", accepted_bids(rows), bench.size.items)


def list_messages(bench: Bench) -> None:
    with bench.measure() as cost:
        lines = bench.house.run("--read bus.gsniff -o jsonl", OPERATOR, program="gavel-sniff").splitlines()
    cost.count = max(1, len(lines))
    expect("each bid has messages", len(lines) > bench.size.items, True)


SCENARIOS = [Scenario(market_rows.prepare, [
    Row("sniffer: record bids", CLI, record, needed=True),
    Row("sniffer: list recorded requests", CLI, list_requests),
    Row("sniffer: list recorded messages", CLI, list_messages),
], machines=3)]
