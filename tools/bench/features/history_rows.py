"""What visitors read in a house with many sales: archived lots, and the search across sales."""

import re

import metrics
import sale_rows
from inputs import SYLLABLES, Size
from meter import Cost
from processes import wait_until
from scenario import HTTP, Bench, Row, Scenario, expect
from web_user import body_of, fetch

FEW_SALES = 16
PAGES_FOR_EACH_SALE = 3
RATIO = f"node's CPU time, to that among {FEW_SALES} sales"
COMMON, RARE = "antique", "xylophone"  # In every lot, and in the first of each sale
MOST_COUNTED = 1000  # The search stops counting here.


def prepare_archive(bench: Bench) -> None:
    """The number of sales grows with the scale, but their size is at most the usual one."""
    house, lots = bench.house, bench.inputs.lots(min(bench.size.lots, Size().lots))
    steps = ("add {} Weekly", f"import {{}} {lots} --yes", "start {} --duration 1h --yes", "end {} --reason Over --yes",
             "archive {} --unsettled --yes")
    for number in range(bench.size.archived_sales):
        house.run("shell", typed="".join(f"sale {step.format(f'week{number}')}\n" for step in steps))
    wait_until("the sales have left the node", lambda: not re.search(r'group="week\d', metrics.read(house.machines[0].metrics_url)),
               house.seconds_left(), 0.2)


def crawl(bench: Bench, sales: int, first_lot: int) -> Cost:
    """Visits the sales in turn, after one round that fills the caches. No lot is read twice, so the web server asks the node each time."""
    def visit(lots: range) -> None:
        for lot in lots:
            for path in (f"/sales/week{number}/lots/{lot}" for number in range(sales)):
                page = body_of(fetch(bench.house.machines[0].site + path, bench.house.seconds_left()), path)
                expect(f"{path} has the lot's title", bool(re.search(rf"[A-Z][a-z]+ [a-z]+ {lot}\b", page.decode())), True)
    rounds = PAGES_FOR_EACH_SALE * bench.size.archived_sales // sales
    visit(range(first_lot, first_lot + 1))
    with bench.measure(rounds * sales) as cost:
        visit(range(first_lot + 1, first_lot + 1 + rounds))
    return cost


def visit_archived_lots(bench: Bench) -> None:
    few = crawl(bench, min(FEW_SALES, bench.size.archived_sales), 2 + PAGES_FOR_EACH_SALE)
    many = crawl(bench, bench.size.archived_sales, 1)
    few_ms, many_ms = (1000 * cost.cpu_seconds["node"] / cost.count for cost in (few, many))
    many.figures = {f"node's CPU ms among {FEW_SALES} sales": few_ms, "node's CPU ms among all": many_ms, RATIO: many_ms / few_ms}


def prepare_search(bench: Bench) -> None:
    """The lots are spread over the sales. Each has 20 frequent words, and 10 of 8,000 made-up ones."""
    house, inputs, size = bench.house, bench.inputs, bench.size

    def description(lot: int) -> str:
        words = ["".join(inputs.random.choices(SYLLABLES, k=3)) for _ in range(10)]
        return " ".join([COMMON, inputs.text(20), *words, *[RARE] * (lot <= size.sales)])
    for number in range(size.sales):
        lots = inputs.table("lots.csv", "lot title start description",
                            ([lot, inputs.title(), 100, description(lot)] for lot in range(1 + number, size.lots + 1, size.sales)))
        sale_rows.add_sale(house, f"week{number}")
        house.run(f"sale import week{number} {lots} --yes")
        house.run(f"sale start week{number} --duration 24h --yes")


def build_index(bench: Bench) -> None:
    def is_complete() -> bool:
        page = bench.house.admin.get(f"lots?q={RARE}&limit=1")
        return bool(page["count"] == bench.size.sales and page["pending_sales"] == 0)
    with bench.measure(bench.size.lots) as cost:
        wait_until("all sales are indexed", is_complete, bench.house.seconds_left(), 0.1)
    cost.file_megabytes = sum(file.stat().st_size for file in (bench.house.machines[0].folder / "search").iterdir()) / 1e6


def search(name: str, word: str) -> Row:
    def action(bench: Bench) -> None:
        visitor, searches = bench.house.visitor(), bench.size.items // 10 + 1
        visitor.get(f"lots?q={word}")
        with bench.measure(searches) as cost:
            counts = {visitor.get(f"lots?q={word}")["count"] for _ in range(searches)}
        expect("matches", counts, {min(MOST_COUNTED, bench.size.lots) if word in COMMON else bench.size.sales})
        cost.figures = {"web server's CPU ms for each search": 1000 * cost.cpu_seconds["web"] / searches}
    return Row(f"large: search across sales, {name}", HTTP, action)


SCENARIOS = [
    Scenario(prepare_archive, [Row("large: a lot's page among archived sales", HTTP, visit_archived_lots, targets={RATIO: 2})],
             node_options="--retain-closed 1s"),
    Scenario(prepare_search, [
        Row("large: search across sales, build the index", HTTP, build_index, needed=True),
        search("a common word", COMMON),
        search("a rare word", RARE),
        search("part of a common word", COMMON[1:-1]),
        search("part of a rare word", RARE[1:-2]),
    ]),
]
