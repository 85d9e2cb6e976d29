"""The order of the office's rows: in a house for each interface, far from three nodes, and among many sales."""

import dataclasses
from collections.abc import Callable

import file_rows
import money_rows as money
import sale_rows as sale
from inputs import Size
from report import CPU_GROWTH
from sale_rows import SALE
from scenario import BROWSER, CLI, HTTP, Bench, Row, Scenario


def page(name: str, address: str, selector: str, text: str = "") -> Row:
    def action(bench: Bench) -> None:
        browser = bench.browser()
        with bench.measure():
            browser.open(f"/office#/{address}", f"#screen:not([aria-busy]) {selector}", text)
    return Row(f"open {name}", BROWSER, action)


def office_rows(via: str) -> list[Row]:
    def read(feature: str, action: Callable[[Bench], None], only: str = via) -> list[Row]:
        return [Row(feature, via, action)] * (only == via)

    def change(feature: str, action: Callable[[Bench], None], only: str = via) -> list[Row]:
        return [Row(feature, via, action, needed=True)] * (only == via)

    def in_browser(*rows: Row) -> list[Row]:
        return list(rows) * (via == HTTP)

    pdfs = " with PDFs" * (via == CLI)
    return [
        *change("import consignors", sale.import_consignors),
        *change("import buyers", sale.import_buyers),
        *change("import lots", sale.import_lots),
        *change("start a sale", sale.start_sale),
        *read("invite buyers", sale.invite),
        *change("enter absentee bids", sale.enter_bids),
        *read("list lots", sale.list_lots),
        *read("search a sale", sale.search_lots, HTTP),
        *read("find a person", sale.find_person),
        *read("export catalogue.pdf", sale.export("catalogue.pdf")),
        *read("export auctioneer.csv", sale.export("auctioneer.csv")),
        *change("end a sale", sale.end_sale),
        *change("import results", sale.import_results),
        *read("audit", sale.audit, CLI),
        *read("export bids.csv", sale.export("bids.csv")),
        *read("export results.xlsx", sale.export("results.xlsx")),
        *change("lot assign", sale.assign_lots),
        *read("lot move", sale.move_lots, CLI),
        *change(f"bill{pdfs}", money.bill),
        *read("checkout", money.check_out),
        *read("checkout with a donation", money.check_out_with_donation, CLI),
        *in_browser(Row("checkout", BROWSER, money.check_out),
                    page("the office's lots", f"sales/{SALE}/lots", "tbody tr"),
                    page("the office's bidders", f"sales/{SALE}/bidders", "tbody tr"),
                    page("the office's invoices", f"sales/{SALE}/invoices", "tbody tr", f"{SALE}-"),
                    page("the office's people", "people", "tbody tr", "@example.org"),
                    page("the office's books", "books", "tbody tr", f"{SALE}-")),
        *read("report open items", money.report("open-items")),
        *change("import a bank statement", money.import_statement),
        *change(f"settle{pdfs}", money.settle),
        *read("look for missing PDFs", money.check_pdfs, CLI),
        *read("list due payouts", money.list_payouts),
        *in_browser(dataclasses.replace(page("the office's payouts", "books/payouts", "tbody tr", f"{SALE}-S"), targets={CPU_GROWTH: 1.5})),
        *read("create a payout run", money.create_payout_run),
        *read("report tax", money.report("tax")),
        *read("export the journal", money.export_journal),
        *read("send mail", money.send_mail, CLI),
        *change("back up", file_rows.back_up, CLI),
        *read("restore", file_rows.restore, CLI),
        *read("files move to a folder", file_rows.move_to_folder, CLI),
        *read("files verify in a folder", file_rows.verify, CLI),
        *read("archive a sale" + " with PDFs" * (via == HTTP), money.archive),
    ]


def prepare_distant(bench: Bench) -> None:
    sale.prepare(bench)
    bench.house.move_client_away()


def distant_rows() -> list[Row]:
    """The CLI's rows up to the first checkout."""
    rows = office_rows(CLI)
    return [Row(f"20 ms away: {row.feature}", CLI, row.action, row.needed)
            for row in rows[:[row.feature for row in rows].index("checkout") + 1]]


def prepare_season(bench: Bench) -> None:
    """The same buyers have invoices in all sales. The number of sales grows with the scale, but their size is at most the usual one."""
    house, size = bench.house, min(bench.size, Size(), key=lambda one: one.lots)
    buyers, lots, results = bench.inputs.people("buyer", size.buyers), bench.inputs.lots(size.lots), bench.inputs.results(size, size.sold)
    sale.name_house(house)
    for name in [f"week{number}" for number in range(1, bench.size.sales)] + [SALE]:
        sale.add_sale(house, name)
        house.run(f"person import {buyers} --sale {name} --yes")
        house.run(f"sale import {name} {lots} --yes")
        house.run(f"sale import-results {name} {results} --reason Sheets --yes")
        house.admin.post(f"sales/{name}/bill")


def prepare_consignors(bench: Bench) -> None:
    """The usual 100 consignors fit into one batch, which costs less than several. This sale has as many as it has buyers."""
    bench.size, bench.via = dataclasses.replace(bench.size, consignors=bench.size.buyers), HTTP
    sale.prepare(bench)
    for step in (sale.import_consignors, sale.import_buyers, sale.import_lots, sale.start_sale, sale.enter_bids, sale.end_sale,
                 sale.import_results, money.bill):
        step(bench)


SCENARIOS = [
    Scenario(sale.prepare, office_rows(CLI)),
    Scenario(sale.prepare, office_rows(HTTP)),
    Scenario(prepare_season, [Row("checkout among many sales", via, money.check_out) for via in (CLI, HTTP)]),
    Scenario(prepare_consignors, [Row("settle with many consignors", HTTP, money.settle)]),
    Scenario(prepare_distant, distant_rows(), machines=3),
]
