"""A sale with very many bids, watchers or outbid notices."""

import contextlib
import json
import pathlib
import select
import statistics
import subprocess
import time
from typing import Any

import sale_rows
from house import OPERATOR, PATIENCE
from meter import Cost
from money_rows import wait_for_queued_mail
from processes import Failure, plain_environment, wait_until
from sale_rows import SALE
from scenario import CLI, HTTP, ZEROMQ, Bench, Row, Scenario, expect
from slow_smtp import SlowSmtp

DRIVER = pathlib.Path(__file__).with_name("bus_driver.py")
BIDS_PER_SECOND = 50
FEW_WATCHERS = 100
NOTICE_SECONDS = 3  # A notice waits this long for others that it can be combined with.
BID_MS = "node's CPU ms for each bid"
DELAY = f"median ms from response to event, at most {FEW_WATCHERS} watchers"
TO_AUDIT, MEGABYTES, REQUESTS = "CPU time, to that of the audit", "client's peak MB", "requests for each message"


class Crowd:
    """Bidders and watchers, which bus_driver.py runs. Their CPU time is not counted."""

    def __init__(self, bench: Bench) -> None:
        self.house = house = bench.house
        self.log = house.folder / "crowd.log"
        command = ["/usr/bin/python3", "-B", str(DRIVER), SALE, house.environment("")["GAVEL_KEY"]]
        with self.log.open("w") as log:
            self.driver = subprocess.Popen(command, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log,
                                           env=plain_environment() | house.environment(OPERATOR))

    def call(self, *message: object) -> Any:
        assert self.driver.stdout
        print(json.dumps(message), file=self.driver.stdin, flush=True)
        while not select.select([self.driver.stdout], [], [], self.house.seconds_left())[0]:
            pass
        if not (line := self.driver.stdout.readline()):
            raise Failure(f"the bidders failed: {self.log.read_text()[-300:]}")
        return json.loads(line)

    def close(self) -> None:
        self.driver.kill()
        self.driver.communicate()


def prepare(bench: Bench) -> None:
    """Without required accounts, one connection with the operator key can bid under many names, and has no rate limit."""
    sale_rows.name_house(bench.house)
    bench.house.run("cluster settings --accounts free", OPERATOR)
    bench.house.run(f"sale add {SALE} Winter --steps 0.01")
    bench.house.run(f"sale import {SALE} {bench.inputs.lots(bench.size.lots)} --yes")
    bench.house.run(f"sale start {SALE} --duration 24h --yes")


def bid_with_watchers(bench: Bench) -> None:
    size, delays = bench.size, []
    bids = min(5 * BIDS_PER_SECOND, 2 * size.watchers)
    with contextlib.closing(Crowd(bench)) as crowd:
        crowd.call("register", size.buyers)
        for watchers in sorted({min(FEW_WATCHERS, size.watchers), size.watchers}):
            crowd.call("watch", watchers)
            with bench.measure(bids) as cost:
                delays.append(1000 * statistics.median(crowd.call("bid_steadily", bids, BIDS_PER_SECOND, size.lots)))
            crowd.call("receive_all", bids)
    cost.figures = {"watchers": size.watchers, "bids a second": bids / cost.wall_seconds, BID_MS: 1000 * cost.cpu_seconds["node"] / bids,
                    "median ms from response to event": delays[-1], DELAY: delays[0]}


def place_bids(bench: Bench) -> None:
    """The wall time is mostly that of the Python client."""
    with contextlib.closing(Crowd(bench)) as crowd:
        crowd.call("register", bench.size.buyers)
        with bench.measure(bench.size.bids):
            crowd.call("fill", bench.size.bids, bench.size.lots)
    expect_all_bids(bench)


def expect_all_bids(bench: Bench) -> None:
    expect("bids", sum(lot["bids"] for lot in bench.house.gavel(f"lot list {SALE}")), bench.size.bids)


def audit(bench: Bench) -> Cost:
    with bench.measure(bench.size.bids) as cost:
        proven = bench.house.gavel(f"sale audit {SALE}")["proven"]
    expect("proven lots", proven, bench.size.lots)
    return cost


def export_bids(bench: Bench) -> None:
    audited = audit(bench)
    content = sale_rows.download(bench, bench.size.bids, "bids.csv", f"sale export {SALE} bids", "")
    expect("rows", content.count(b"\n") - 1, bench.size.bids)
    assert bench.cost
    bench.cost.figures = {"the audit's CPU s": audited.all_cpu_seconds, TO_AUDIT: bench.cost.all_cpu_seconds / audited.all_cpu_seconds,
                          "the same, in the client alone": bench.cost.cpu_seconds["client"] / audited.cpu_seconds["client"]}


def list_bids(options: str) -> Row:
    def action(bench: Bench) -> None:
        with bench.measure(bench.size.bids // 10) as cost:
            text = bench.house.run(f"lot bids {SALE}/1{options}")
        expect("the output has every bid", text.count("online"), cost.count)
        cost.figures = {MEGABYTES: cost.peak_megabytes["client"]}
    return Row(f"large: many bids, lot bids{options}", CLI, action, targets={MEGABYTES: 100})


def show_lot(bench: Bench) -> None:
    """Reads the lot that has the most bids."""
    visitor = bench.house.visitor()
    with bench.measure():
        lot = visitor.get(f"sales/{SALE}/lots/1")
    expect("bids", lot["lot"]["view"]["bids"], bench.size.bids // 10)


def restart_node(bench: Bench) -> None:
    with bench.measure(bench.size.bids):
        bench.house.restart("gavel-node")
        bench.house.run(f"lot show {SALE}/1 --timeout {PATIENCE}s")
    expect_all_bids(bench)


def end_sale(bench: Bench) -> None:
    with bench.measure(bench.size.bids):
        bench.house.run(f"sale end {SALE} --reason Over --yes")
    expect("sold lots", sale_rows.lots_in_state(bench, "sold"), bench.size.lots)


def prepare_outbid(bench: Bench) -> None:
    people = bench.size.messages + 1
    prepare(bench)
    bench.house.run(f"person import {bench.inputs.people('buyer', people)} --sale {SALE} --yes")
    with contextlib.closing(Crowd(bench)) as crowd:
        crowd.call("outbid_all", people)
    wait_for_queued_mail(bench, bench.size.messages)
    time.sleep(NOTICE_SECONDS)


def send_outbid_mail(bench: Bench) -> None:
    """The client is gavel-mail, with its default number of connections. The requests include those of the house's health checks."""
    people = bench.size.messages
    with SlowSmtp() as smtp, contextlib.ExitStack() as cleanup:
        with bench.measure(people) as cost:
            mail = bench.house.start_mail("--smtp", smtp.url, "--no-tls", "--from", "bids@example.org")
            cleanup.callback(mail.end, PATIENCE)
            bench.meter.clients = [mail.pid]
            wait_until("all mail has arrived", lambda: len(smtp.recipients) >= people, bench.house.seconds_left())
        wait_for_queued_mail(bench, 0)
    expect("messages and recipients", (len(smtp.recipients), len(set(smtp.recipients))), (people, people))
    cost.figures = {"messages a second": people / cost.wall_seconds, REQUESTS: cost.requests / people,
                    "SMTP replies for each message": len(smtp.replies) / people, "SMTP connections in all": len(smtp.sessions)}


SCENARIOS = [
    Scenario(prepare, [Row("large: a bid with direct watchers", ZEROMQ, bid_with_watchers, targets={BID_MS: 5, DELAY: 5})]),
    Scenario(prepare, [
        Row("large: many bids, place them", ZEROMQ, place_bids, needed=True),
        list_bids(""),
        list_bids(" -o json"),
        Row("large: many bids, read a lot", HTTP, show_lot),
        Row("large: many bids, restart the node", CLI, restart_node),
        Row("large: many bids, end the sale", CLI, end_sale, needed=True),
        Row("large: many bids, export bids.csv", CLI, export_bids, targets={TO_AUDIT: 4}),
    ]),
    Scenario(prepare_outbid, [Row("large: outbid mail", CLI, send_outbid_mail, targets={REQUESTS: 3})]),
]
