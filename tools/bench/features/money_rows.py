"""The office's work on the books, from invoices to the journal."""

import contextlib
from collections.abc import Callable
from typing import Any

from file_rows import stored_files
from house import PATIENCE
from inputs import encoded
from processes import wait_until
from sale_rows import SALE, download
from scenario import BROWSER, CLI, HTTP, Bench, expect

CHECKOUTS = 5
MOST_TRANSFERS = 400  # In one payout run


def documents(bench: Bench, kind: str) -> list[Any]:
    return [one for one in bench.house.admin.get(f"sales/{SALE}/documents")["documents"] if one["kind"] == kind]


def bill(bench: Bench) -> None:
    """The CLI also renders and stores the PDFs. Over HTTP, gavel-mail does that later."""
    with bench.measure(bench.size.buyers):
        if bench.via == CLI:
            bench.house.run(f"sale bill {SALE} --yes")
        else:
            bench.house.admin.post(f"sales/{SALE}/bill")
    expect("invoices", len(documents(bench, "invoice")), bench.size.buyers)


def settle(bench: Bench) -> None:
    with bench.measure(bench.size.consignors):
        if bench.via == CLI:
            bench.house.run(f"ledger settle {SALE}")
        else:
            bench.house.admin.post(f"sales/{SALE}/settle")
    expect("settlements", len(documents(bench, "settlement")), bench.size.consignors)


def check_pdfs(bench: Bench) -> None:
    with bench.measure(bench.size.buyers + bench.size.consignors):
        stored = bench.house.gavel("ledger pdf --store-missing")["stored"]
    expect("only the donations' PDFs were missing", stored <= CHECKOUTS, True)
    expect("stored PDFs", stored_files(bench), len(documents(bench, "invoice") + documents(bench, "settlement")))


def paddles(bench: Bench, turn: int) -> range:
    """Each of four turns has its own buyers."""
    count = min(CHECKOUTS, bench.size.buyers // 6)
    return range(turn * count + 1, (turn + 1) * count + 1)


def buyer_at(bench: Bench, paddle: int) -> Any:
    return bench.house.admin.get(f"sales/{SALE}/cashier/{paddle}")


def expect_checked_out(bench: Bench, queue: range) -> None:
    for buyer in (buyer_at(bench, paddle) for paddle in queue):
        expect("the buyer's debt", buyer["balance"] + buyer["uninvoiced"], 0)
        expect("the buyer's lots", {line["handover"] for line in buyer["lines"] if line["kind"] == "lot"}, {"collected"})


def check_out_over_http(bench: Bench, paddle: int) -> None:
    """Sends the requests of the cashier's page, which reads the buyer again after each step."""
    buyer = buyer_at(bench, paddle)
    bench.house.admin.post("ledger/transfers", method="cash",
                           parts=[{"document": invoice["number"], "amount": invoice["balance"]} for invoice in buyer["invoices"]])
    buyer = buyer_at(bench, paddle)
    bench.house.admin.post("ledger/deliveries", sale=SALE, lots=[line["lot"] for line in buyer["lines"]], state="collected")
    buyer_at(bench, paddle)


def check_out_in_browser(bench: Bench, paddle: int) -> None:
    browser = bench.browser()
    browser.call("fill", "#paddle", str(paddle))
    browser.press("Enter")
    for key in "ph":
        browser.call("click", f".cashier button[aria-keyshortcuts={key}]:enabled")
        browser.call("click", "dialog[open] button.main")
        browser.wait_for("body:not(:has(dialog[open]))")
    browser.wait_for(".cashier table", "Collected")


def check_out(bench: Bench) -> None:
    queue = paddles(bench, (CLI, HTTP, BROWSER).index(bench.via))
    if bench.via == BROWSER:
        queue = queue[:3]
        bench.browser().open(f"/office#/sales/{SALE}/cashier", "#paddle")
    with bench.measure(len(queue)):
        for paddle in queue:
            if bench.via == CLI:
                bench.house.run(f"sale cashier {SALE} {paddle} --pay cash --collect")
            else:
                (check_out_over_http if bench.via == HTTP else check_out_in_browser)(bench, paddle)
    expect_checked_out(bench, queue)


def check_out_with_donation(bench: Bench) -> None:
    queue = paddles(bench, 3)
    with bench.measure(len(queue)):
        for paddle in queue:
            bench.house.run(f"sale cashier {SALE} {paddle} --donation 20 --bill --pay cash --collect")
    expect_checked_out(bench, queue)


def unpaid(bench: Bench) -> dict[str, int]:
    return {one["number"]: one["balance"]["minor"] for one in documents(bench, "invoice") if one["balance"]["minor"]}


def import_statement(bench: Bench) -> None:
    file = bench.inputs.statement(bench.size.bank_lines, unpaid(bench))
    with bench.measure(bench.size.bank_lines):
        if bench.via == CLI:
            bench.house.run(f"ledger bank import {file} --yes")
        else:
            preview = bench.house.admin.post("ledger/bank/import", file=encoded(file))
            bench.house.admin.post("ledger/bank/import", file=encoded(file), confirm=preview["fingerprint"])
    expect("unpaid invoices", len(unpaid(bench)), 0)


def list_payouts(bench: Bench) -> None:
    with bench.measure(bench.size.consignors):
        due = bench.house.gavel("ledger payouts due") if bench.via == CLI else bench.house.admin.get("ledger/due-payouts")["due"]
    expect("due settlements", len(due), bench.size.consignors)


def create_payout_run(bench: Bench) -> None:
    """Both interfaces list the due settlements first."""
    count = min(bench.size.consignors, MOST_TRANSFERS)
    numbers = ",".join(one["number"] for one in documents(bench, "settlement")[:count])
    with bench.measure(bench.size.consignors):
        if bench.via == CLI:
            bench.house.run(f"ledger payouts create --new-accounts --only {numbers}")
        else:
            bench.house.admin.post("ledger/payout-runs", chosen=[
                {**one["bank_account"], "settlement": one["settlement"]["number"], "balance": one["settlement"]["balance"]["minor"]}
                for one in bench.house.admin.get("ledger/due-payouts")["due"][:count]])
    expect("transfers", len(bench.house.admin.get("ledger/payout-runs/1")["transfers"]), count)


def export_journal(bench: Bench) -> None:
    if bench.via == HTTP:
        bench.house.restart("gavel-web")  # Memory that it has kept from other rows would hide the journal's.
    content = download(bench, bench.size.buyers, "journal.csv", "ledger journal", "ledger/journal?format=csv")
    expect("the last invoice is in the journal", f"{SALE}-{bench.size.buyers:04}".encode() in content, True)


def report(name: str) -> Callable[[Bench], None]:
    def action(bench: Bench) -> None:
        content = download(bench, bench.size.buyers, f"{name}.csv", f"ledger report {name}", f"ledger/reports/{name}/file?format=csv")
        expect("the report has rows", len(content.splitlines()) > 1, True)
    return action


def queued_mail(bench: Bench) -> int:
    return int(bench.house.admin.get("people/mail")["waiting"])


def wait_for_queued_mail(bench: Bench, count: int) -> None:
    wait_until(f"{count} messages are queued", lambda: queued_mail(bench) == count, bench.house.seconds_left(), 0.1)


def send_mail(bench: Bench) -> None:
    """Sends all that the earlier rows have queued. The client is gavel-mail."""
    with contextlib.ExitStack() as cleanup, bench.measure(queued_mail(bench)) as cost:
        mail = bench.house.start_mail("--folder", bench.house.folder / "mail")
        cleanup.callback(mail.end, PATIENCE)
        bench.meter.clients = [mail.pid]
        wait_for_queued_mail(bench, 0)
    cost.count = max(1, len(list((bench.house.folder / "mail").glob("*.eml"))))
    expect("failed messages", bench.house.admin.get("people/mail")["failed"], 0)
    expect("each buyer has a message", cost.count >= bench.size.buyers, True)


def archive(bench: Bench) -> None:
    """This also renders and stores the PDFs that are still missing."""
    with bench.measure(bench.size.lots):
        if bench.via == CLI:
            bench.house.run(f"sale archive {SALE} --unsettled --yes")
        else:
            bench.house.admin.post(f"sales/{SALE}/archive", unsettled=True)
    wait_until("the board shows the sale as archived", lambda: bench.house.admin.get(f"sales/{SALE}")["sale"]["archived"], PATIENCE)
