"""What bidders and the clerk do in a sale. Each row has the same number of operations at every size."""

import contextlib
from collections.abc import Iterator

import sale_rows
from local_cluster import programs_directory
from sale_rows import SALE, euros, lots_in_state
from scenario import BROWSER, CLI, HTTP, SCREEN, Bench, Row, Scenario, expect
from tmux import Tmux

BIDDER, LIVE = "ann", "live"
TURNS = 5
REACTION_SECONDS = 0.85  # The pages ignore a click or a key that follows a change too soon.


def add_bidder(bench: Bench) -> None:
    bidder = bench.house.visitor()
    bidder.sign_up(BIDDER)
    bidder.post("person", details={"name": "Ann Roe", "email": "ann@example.org"})
    bench.house.log_in(BIDDER)
    bench.house.run(f"sale register {SALE} --accept", BIDDER)


def prepare(bench: Bench) -> None:
    house = bench.house
    buyers, lots = bench.inputs.people("buyer", bench.size.buyers), bench.inputs.lots(bench.size.lots)
    sale_rows.name_house(house)
    for sale, how in ((LIVE, "--live"), (SALE, "--duration 24h")):
        sale_rows.add_sale(house, sale)
        house.run(f"sale import {sale} {lots} --yes")
        house.run(f"sale start {sale} {how} --yes")
    house.run(f"person import {buyers} --sale {LIVE} --yes")
    add_bidder(bench)


def lots_for(bench: Bench) -> range:
    """Each interface bids on its own lots."""
    first = TURNS * (CLI, HTTP, SCREEN, BROWSER).index(bench.via) + 1
    return range(first, first + TURNS)


def expect_bids(bench: Bench) -> None:
    lots = {lot["lot"]: lot["bids"] for lot in bench.house.gavel(f"lot list {SALE}")}
    expect("bids", [lots[str(lot)] for lot in lots_for(bench)], [1] * TURNS)


def bid_by_command(bench: Bench) -> None:
    with bench.measure(TURNS):
        for lot in lots_for(bench):
            bench.house.run(f"bid {SALE}/{lot} 100", BIDDER)
    expect_bids(bench)


def bid_over_http(bench: Bench) -> None:
    bidder = bench.house.visitor()
    bidder.sign_in(BIDDER)
    with bench.measure(TURNS):
        for lot in lots_for(bench):
            bidder.post(f"sales/{SALE}/lots/{lot}/bids", amount=euros(100))
    expect_bids(bench)


@contextlib.contextmanager
def bidding_screen(bench: Bench, lot: int) -> Iterator[Tmux]:
    with Tmux([programs_directory() / "gavel", "bid", "--screen", f"{SALE}/{lot}"], bench.house.environment(BIDDER)) as screen:
        screen.wait_for(rf"Bid on {SALE}/{lot}\b", bench.house.seconds_left())
        bench.meter.clients = [screen.pid()]
        yield screen


def open_screen(bench: Bench) -> None:
    with contextlib.ExitStack() as stack, bench.measure():
        stack.enter_context(bidding_screen(bench, bench.size.lots))


def bid_on_screen(bench: Bench) -> None:
    with bidding_screen(bench, lots_for(bench)[0]) as screen, bench.measure(TURNS):
        for lot in lots_for(bench):
            screen.wait_for(rf"Bid on {SALE}/{lot}\b", bench.house.seconds_left())
            bench.pause(REACTION_SECONDS)
            screen.type("100\r")
            screen.wait_for("You are the high bidder", bench.house.seconds_left())
            screen.press("Down")
    expect_bids(bench)


def open_catalogue(bench: Bench) -> None:
    browser = bench.browser(BIDDER)
    with bench.measure():
        browser.open(f"/sales/{SALE}", f".card[aria-setsize='{bench.size.lots}']")


def browse_catalogue(bench: Bench) -> None:
    """Scrolls to the last lot, and then searches for the first."""
    browser = bench.browser(BIDDER)
    browser.open(f"/sales/{SALE}", ".card")
    browser.call("selectOption", "#sort", "number")
    with bench.measure(2):
        browser.call("evaluate", "scrollTo(0, document.body.scrollHeight)")
        browser.wait_for(f".card[data-lot='{bench.size.lots}']")
        browser.call("fill", "#q", "brass")
        browser.wait_for(f".card:not([aria-setsize='{bench.size.lots}'])")


def bid_in_browser(bench: Bench) -> None:
    """Each bid includes loading the lot's page."""
    browser = bench.browser(BIDDER)
    with bench.measure(TURNS):
        for lot in lots_for(bench):
            browser.open(f"/sales/{SALE}/lots/{lot}", "#review")
            browser.call("fill", "#amount", "100")
            browser.call("click", "#review")
            browser.wait_for("#confirm:not([hidden]) #yes", "100")
            bench.pause(REACTION_SECONDS)
            browser.call("click", "#yes")
            browser.wait_for("#confirm[hidden]")
    expect_bids(bench)


def clerk(bench: Bench) -> None:
    """Opens each lot, takes two floor bids, and sells it to paddle 1."""
    sold, desk = lots_in_state(bench, "sold", LIVE), bench.house.admin
    with bench.measure(TURNS):
        if bench.via == CLI:
            bench.house.run(f"sale clerk {LIVE}", typed="nff1h" * TURNS)
        else:
            for _ in range(TURNS):
                lot = desk.post(f"sales/{LIVE}/desk", call="next")["lot"]["number"]
                for amount in (100, 110):
                    view = desk.post(f"sales/{LIVE}/lots/{lot}/bids", bidder="", amount=euros(amount), via="floor")["lot"]
                desk.post(f"sales/{LIVE}/desk", call="hammer", lot=lot, paddle=1, amount=view["price"]["minor"], bids=view["bids"])
    expect("sold lots", lots_in_state(bench, "sold", LIVE) - sold, TURNS)


def open_desk(bench: Bench) -> None:
    browser = bench.browser()
    with bench.measure():
        browser.open(f"/sales/{LIVE}/desk", "#main", "Open lot")


def clerk_in_browser(bench: Bench) -> None:
    sold, browser, turns = lots_in_state(bench, "sold", LIVE), bench.browser(), 2
    browser.open(f"/sales/{LIVE}/desk", "#main", "Open lot")
    with bench.measure(turns):
        for _ in range(turns):
            bench.pause(REACTION_SECONDS)
            browser.press("n")
            browser.wait_for("#main", "Floor bid €100")
            bench.pause(REACTION_SECONDS)
            for amount in (100, 110):
                browser.press(" ")
                browser.wait_for("#have", f"€{amount}")
            browser.press("h")
            browser.call("fill", "dialog [name=paddle]", "1")
            browser.press("Enter")
            browser.wait_for("body:not(:has(dialog)) #main", "Open lot")
    expect("sold lots", lots_in_state(bench, "sold", LIVE) - sold, turns)


SCENARIOS = [Scenario(prepare, [
    Row("bid", CLI, bid_by_command),
    Row("bid", HTTP, bid_over_http),
    Row("open the bidding screen", SCREEN, open_screen),
    Row("bid", SCREEN, bid_on_screen),
    Row("open the catalogue", BROWSER, open_catalogue),
    Row("scroll and search the catalogue", BROWSER, browse_catalogue),
    Row("bid", BROWSER, bid_in_browser),
    Row("sell at the clerk's desk", CLI, clerk),
    Row("sell at the clerk's desk", HTTP, clerk),
    Row("open the clerk's desk", BROWSER, open_desk),
    Row("sell at the clerk's desk", BROWSER, clerk_in_browser),
])]
