"""Single auctions, the shop and chat."""

import time

import sale_rows
from bidding_rows import BIDDER, TURNS, add_bidder
from inputs import MATERIALS
from sale_rows import SALE, euros
from scenario import CLI, HTTP, Bench, Row, Scenario, expect


def prepare(bench: Bench) -> None:
    sale_rows.prepare(bench)
    bench.house.run(f"sale import {SALE} {bench.inputs.lots(bench.size.lots)} --yes")
    bench.house.run(f"sale start {SALE} --duration 24h --yes")
    add_bidder(bench)


def start_auctions(bench: Bench) -> None:
    lines = "".join(f"auction item add '{bench.inputs.title()}' --start 20 --id item{n}\nauction start item{n} --duration 1h\n"
                    for n in range(bench.size.auctions))
    with bench.measure(bench.size.auctions):
        bench.house.run("shell", typed=lines)
    expect("auctions", len(bench.house.gavel("auction list")), bench.size.auctions)


def list_auctions(bench: Bench) -> None:
    with bench.measure(bench.size.auctions):
        auctions = bench.house.gavel("auction list")
    expect("auctions", len(auctions), bench.size.auctions)


def bid_in_auction(bench: Bench) -> None:
    with bench.measure(TURNS):
        for turn in range(TURNS):
            bench.house.run(f"bid item0 {20 + turn}", BIDDER)
    expect("bids", len(bench.house.gavel("auction history item0")), TURNS)


def add_items(bench: Bench) -> None:
    """Each interface adds half of the items, to a category with its name."""
    names = [f"{MATERIALS[n % len(MATERIALS)]} {bench.inputs.text(2)}" for n in range(bench.size.items // 2)]
    with bench.measure(len(names)):
        if bench.via == CLI:
            bench.house.run("shell", typed="".join(f"shop add '{name}' --category {CLI} --price 25 --units 100\n" for name in names))
        else:
            for name in names:
                bench.house.admin.post("shop/items", name=name, category=HTTP, price=euros(25), units=100)
    expect("items", sum(item["category"] == bench.via for item in bench.house.gavel("shop list")), len(names))


def find_items(bench: Bench) -> None:
    """Each search shows up to one page."""
    with bench.measure(TURNS):
        for _ in range(TURNS):
            found = bench.house.gavel("shop find brass") if bench.via == CLI else bench.house.admin.get("shop/find?text=brass")["items"]
    expect("all items match", {"brass" in item["name"] for item in found}, {True})


def buy(bench: Bench) -> None:
    bidder = bench.house.visitor()
    bidder.sign_in(BIDDER)
    item = bidder.get("shop/find?text=brass")["items"][0]

    def stock() -> int:
        return int(bench.house.gavel(f"shop show {item['id']}")["units"])
    before = stock()
    with bench.measure(TURNS):
        for turn in range(TURNS):
            if bench.via == CLI:
                bench.house.run(f"shop buy {item['id']} --yes", BIDDER)
            else:
                bidder.post("shop/purchases", key=f"order-{turn:016}", wanted=[{"item": item["id"], "units": 1, "price": item["price"]}])
                while (state := bidder.get(f"shop/purchases/order-{turn:016}")["purchase"]["state"]) in ("due", "reserved"):
                    time.sleep(0.005)
                expect("the purchase is paid", state in ("paid", "done"), True)
    expect("the stock", stock(), before - TURNS)


def chat(bench: Bench) -> None:
    """A room limits each user's pace, so this sends a few messages to the room of a sale that grows with the scale."""
    texts = [f"{bench.inputs.text(8)} {turn}" for turn in range(2)]
    with bench.measure(len(texts)):
        if bench.via == CLI:
            bench.house.run(f"room chat {SALE}", BIDDER, "".join(f"{text}\n" for text in texts))
        else:
            bench.house.admin.post(f"sales/{SALE}/room/enter")
            for text in texts:
                bench.house.admin.post(f"sales/{SALE}/room/say", text=text)
    expect("the last message is in the room", texts[-1] in bench.house.run(f"room chat {SALE}", BIDDER), True)


def like(bench: Bench) -> None:
    with bench.measure(TURNS):
        for turn in range(1, TURNS + 1):
            if bench.via == CLI:
                total = bench.house.gavel("auction like item0", BIDDER)["total"]
            else:
                total = bench.house.admin.post(f"likes/{SALE}/{turn}")["total"]
    expect("likes", total, TURNS if bench.via == CLI else 1)


SCENARIOS = [Scenario(prepare, [
    Row("start auctions", CLI, start_auctions, needed=True),
    Row("list auctions", CLI, list_auctions),
    Row("bid in an auction", CLI, bid_in_auction),
    *(Row("like", via, like) for via in (CLI, HTTP)),
    *(Row("chat", via, chat) for via in (CLI, HTTP)),
    *(Row("add shop items", via, add_items, needed=True) for via in (CLI, HTTP)),
    *(Row("find shop items", via, find_items) for via in (CLI, HTTP)),
    *(Row("buy in the shop", via, buy) for via in (CLI, HTTP)),
])]
