"""Commands that change thousands of rows, under the default rate limit."""

from typing import Any

import money_rows
import sale_rows
from sale_rows import SALE
from scenario import CLI, Bench, Row, Scenario, expect

WAITING = "wall time, to the CPU time"
TYPED = "spring"  # A draft whose sellers are typed names


def prepare(bench: Bench) -> None:
    """The sold lots have no seller. Each buyer is also a seller in the draft."""
    house, inputs, size = bench.house, bench.inputs, bench.size
    sale_rows.prepare(bench)
    house.run(f"person import {inputs.people('buyer', size.buyers)} --sale {SALE} --yes")
    sale_rows.add_sale(house, TYPED)
    sellers = enumerate(sorted(inputs.names), 1)
    lots = inputs.table("typed.csv", "lot title start seller", ([lot, inputs.title(), 100, name] for lot, name in sellers))
    house.run(f"sale import {TYPED} {lots} --yes")
    house.run(f"sale import {SALE} {inputs.lots(size.lots)} --yes")
    house.run(f"sale import-results {SALE} {inputs.results(size, size.sold)} --reason Sheets --yes")


def run(bench: Bench, count: int, line: str) -> Any:
    with bench.measure(count) as cost:
        output = bench.house.gavel(line)
    cost.figures = {WAITING: cost.wall_seconds / cost.all_cpu_seconds, "requests for each row": cost.requests / count}
    return output


def link_sellers(bench: Bench) -> None:
    run(bench, bench.size.buyers, f"person match-sellers {TYPED} --yes")
    expect("typed sellers", len(bench.house.gavel(f"person match-sellers {TYPED} --dry-run")), 0)


def record_owners(bench: Bench) -> None:
    lots = run(bench, len(bench.size.sold), f"ledger owner {SALE} --ownership donated")["lots"]
    expect("lots", len(lots), len(bench.size.sold))


def raise_paddles(bench: Bench) -> None:
    run(bench, bench.size.buyers, f"sale raise {SALE} 250 {' '.join(map(str, range(1, bench.size.buyers + 1)))} --yes")
    expect("pledges", len(bench.house.gavel(f"sale pledges {SALE}")), bench.size.buyers)


def import_statement(bench: Bench) -> None:
    """At the largest size, the statement has as many lines as one may have."""
    bench.house.admin.post(f"sales/{SALE}/bill")
    lines = 5 * bench.size.bank_lines
    run(bench, lines, f"ledger bank import {bench.inputs.statement(lines, money_rows.unpaid(bench))} --yes")
    expect("unpaid invoices", len(money_rows.unpaid(bench)), 0)


def send_receipts(bench: Bench) -> None:
    numbers = " ".join(invoice["number"] for invoice in money_rows.documents(bench, "invoice"))
    money_rows.wait_for_queued_mail(bench, 2 * bench.size.buyers)  # Each buyer gets a notice of the lots won, and an invoice.
    run(bench, bench.size.buyers, f"ledger send --receipt {numbers}")
    money_rows.wait_for_queued_mail(bench, 3 * bench.size.buyers)


SCENARIOS = [Scenario(prepare, [
    Row(f"large: bulk {feature}", CLI, action, needed=action is import_statement, targets={WAITING: 2}) for feature, action in (
        ("person match-sellers", link_sellers),
        ("ledger owner", record_owners),
        ("sale raise", raise_paddles),
        ("ledger bank import", import_statement),
        ("ledger send --receipt", send_receipts),
    )])]
