"""The office's work on a sale, from the import of its people to the moves of its unsold lots."""

import pathlib
from collections.abc import Callable

from house import House
from inputs import MATERIALS, encoded, iban
from scenario import CLI, Bench, expect

SALE = "winter"


def name_house(house: House) -> None:
    house.gavel(f"ledger house --name Moor --address 'Quay 1|24103 Kiel' --account-holder Moor --iban {iban(0)}")


def add_sale(house: House, sale: str) -> None:
    house.gavel(f"sale add {sale} {sale.title()} --premium 25 --commission 15 --tax 19")


def prepare(bench: Bench) -> None:
    name_house(bench.house)
    add_sale(bench.house, SALE)


def euros(amount: int) -> dict[str, object]:
    return {"minor": 100 * amount, "currency": "EUR"}


def lots_in_state(bench: Bench, state: str, sale: str = SALE) -> int:
    return sum(lot["state"] == state for lot in bench.house.gavel(f"lot list {sale}"))


def run_import(bench: Bench, file: pathlib.Path, command: str, route: str, **fields: object) -> None:
    """Previews the import and then commits it, as the CLI and the pages do."""
    if bench.via == CLI:
        bench.house.run(f"{command} {file} --yes")
        return
    plan = bench.house.admin.post(route, file=encoded(file), **fields)
    edition = {"edition": plan["edition"]} if "edition" in plan else {}
    bench.house.admin.post(route, file=encoded(file), commit=True, **edition, **fields)


def import_consignors(bench: Bench) -> None:
    file = bench.inputs.people("consignor", bench.size.consignors, with_bank=True)
    with bench.measure(bench.size.consignors):
        run_import(bench, file, "person import", "people/import")
    expect("people", len(bench.house.gavel("person list")), bench.size.consignors)


def import_buyers(bench: Bench) -> None:
    file = bench.inputs.people("buyer", bench.size.buyers)
    with bench.measure(bench.size.buyers):
        run_import(bench, file, f"person import --sale {SALE}", "people/import", sale=SALE)
    expect("paddles", len(bench.house.gavel(f"sale bidders {SALE}")), bench.size.buyers)


def import_lots(bench: Bench) -> None:
    file = bench.inputs.lots(bench.size.lots, bench.size.consignors)
    with bench.measure(bench.size.lots):
        run_import(bench, file, f"sale import {SALE}", f"sales/{SALE}/import")
    expect("lots", lots_in_state(bench, "planned"), bench.size.lots)


def start_sale(bench: Bench) -> None:
    with bench.measure(bench.size.lots):
        if bench.via == CLI:
            bench.house.run(f"sale start {SALE} --duration 24h --yes")
        else:
            bench.house.admin.post(f"sales/{SALE}/publish")
            bench.house.admin.post(f"sales/{SALE}/schedule", length=24 * 3600 * 1000)
    expect("open lots", lots_in_state(bench, "open"), bench.size.lots)


def invite(bench: Bench) -> None:
    with bench.measure(bench.size.buyers):
        if bench.via == CLI:
            guests = bench.house.gavel(f"sale invite {SALE} --yes")
        else:
            guests = bench.house.admin.post(f"sales/{SALE}/invitations")["guests"]
    expect("invited guests", sum(guest["status"] == "invited" for guest in guests), bench.size.buyers)


def lots_with_bids(bench: Bench) -> range:
    return bench.size.sold[:bench.size.lots // 10]


def enter_bids(bench: Bench) -> None:
    """Measures the first bids. In the CLI, they are lines for `gavel shell`."""
    def bidder(lot: int) -> str:
        return f"person:{bench.size.consignors + bench.size.paddle_for(lot)}"

    def post(lots: range) -> None:
        for lot in lots:
            bench.house.admin.post(f"sales/{SALE}/lots/{lot}/bids", bidder=bidder(lot), amount=euros(100), via="absentee")
    lots = lots_with_bids(bench)
    first = lots[:20]
    with bench.measure(len(first)):
        if bench.via == CLI:
            bench.house.run("shell", typed="".join(f"bid {SALE}/{lot} 100 --bidder {bidder(lot)}\n" for lot in first))
        else:
            post(first)
    post(lots[len(first):])
    expect("bids", sum(lot["bids"] for lot in bench.house.gavel(f"lot list {SALE}")), len(lots))


def end_sale(bench: Bench) -> None:
    with bench.measure(bench.size.lots):
        if bench.via == CLI:
            bench.house.run(f"sale end {SALE} --reason Over --yes")
        else:
            bench.house.admin.post(f"sales/{SALE}/intervene", action="end", reason="Over")
    expect("sold lots", lots_in_state(bench, "sold"), len(lots_with_bids(bench)))


def import_results(bench: Bench) -> None:
    lots = bench.size.sold[len(lots_with_bids(bench)):]
    file = bench.inputs.results(bench.size, lots)
    with bench.measure(len(lots)):
        run_import(bench, file, f"sale import-results --reason Sheets {SALE}", f"sales/{SALE}/results/import", reason="Sheets")
    expect("sold lots", lots_in_state(bench, "sold"), len(bench.size.sold))


def list_lots(bench: Bench) -> None:
    with bench.measure(bench.size.lots):
        lots = bench.house.gavel(f"lot list {SALE}") if bench.via == CLI else bench.house.admin.get(f"sales/{SALE}")["views"]
    expect("lots", len(lots), bench.size.lots)


def find_person(bench: Bench) -> None:
    address = f"buyer{bench.size.buyers}@example.org"
    with bench.measure():
        if bench.via == CLI:
            found = bench.house.gavel(f"person list {address}")
        else:
            found = bench.house.admin.get(f"people/search?q={address}")["people"]
    expect("people", len(found), 1)


def search_lots(bench: Bench) -> None:
    with bench.measure(len(MATERIALS)):
        found = {lot for word in MATERIALS for lot in bench.house.admin.get(f"sales/{SALE}/search?q={word}")["lots"]}
    expect("lots", len(found), bench.size.lots)


def audit(bench: Bench) -> None:
    with bench.measure(bench.size.lots):
        proven = bench.house.gavel(f"sale audit {SALE}")["proven"]
    expect("proven lots", proven, bench.size.lots)


def download(bench: Bench, count: int, name: str, command: str, route: str) -> bytes:
    """Measures an export to a file of that name."""
    file = bench.house.folder / name
    with bench.measure(count) as cost:
        if bench.via == CLI:
            bench.house.run(f"{command} {file}")
        else:
            file.write_bytes(bench.house.admin.request(route))
    cost.file_megabytes = file.stat().st_size / 1e6
    return file.read_bytes()


def export(name: str) -> Callable[[Bench], None]:
    """`name` is a file name, such as bids.csv."""
    def action(bench: Bench) -> None:
        content = download(bench, bench.size.lots, name, f"sale export {SALE} {name.partition('.')[0]}", f"sales/{SALE}/exports/{name}")
        if name.endswith(".csv"):
            rows = len(lots_with_bids(bench)) if name == "bids.csv" else bench.size.lots
            expect(f"rows of {name}", len(content.splitlines()) - 1, rows)
        else:
            expect(f"the start of {name}", content[:4], b"%PDF" if name.endswith(".pdf") else b"PK\3\4")
    return action


def assign_lots(bench: Bench) -> None:
    """Assigns half of the unsold lots. move_lots moves the other half."""
    lots = [str(lot) for lot in bench.size.unsold[::2]]
    add_sale(bench.house, "spring")
    with bench.measure(len(lots)):
        if bench.via == CLI:
            bench.house.run(f"lot assign {SALE} {' '.join(lots)} --to spring")
        else:
            bench.house.admin.post(f"sales/{SALE}/moves", to="spring", lots=lots)
    expect("assigned lots", lots_in_state(bench, "planned", "spring"), len(lots))


def move_lots(bench: Bench) -> None:
    count = len(bench.size.unsold) // 2
    add_sale(bench.house, "summer")
    with bench.measure(count):
        bench.house.run(f"lot move {SALE} summer --unsold")
    expect("moved lots", lots_in_state(bench, "planned", "summer"), count)
