"""An audit and the exports of a large sale need few requests, also with a photograph for each lot."""

import base64
import re
import subprocess

from cli import NOT_AUTHORISED
from harness import no_faults
from many_people_test import NOT_FOUND, CountedRequests
from patient_cluster import COMMAND_LIMIT

LOTS, PHOTOGRAPHS = 300, 70


@no_faults
class LargeExports(CountedRequests):
    def import_lots(self, count: int) -> None:
        self.path("lots.csv").write_text("Lot,Title,Start\n" + "".join(f"{n},Vase {n},10\n" for n in range(1, count + 1)))
        for line in ("ledger house --name Moor --address Quay", "sale import winter lots.csv --yes", "sale register winter --bidder Jones"):
            self.gavel("office", line)

    def test_audit_and_bids(self) -> None:
        """an admin audits and exports a sale before and after its archiving, and a bidder can do neither"""
        self.import_lots(LOTS)
        for line in ("sale start winter --duration 1h", "bid winter/7 --max 500 --bidder Jones --yes",
                     f"bid winter/{LOTS} 20 --bidder Jones"):
            self.gavel("office", line)
        sheets = self.in_few_requests("sale export winter auctioneer")
        self.assertEqual({row["lot"]: row["absentee_bids"] for row in sheets if row["absentee_bids"]},
                         {"7": "500.00 (paddle 1)", str(LOTS): "20.00 (paddle 1)"})
        self.gavel("office", "sale end winter --reason over --yes")
        self.sign_up("ann")
        for line in ("sale audit winter", "sale export winter bids"):
            self.assertNotIn("500", self.gavel("ann", line, NOT_AUTHORISED))

        audit = self.in_few_requests("sale audit winter --export winter.audit")
        self.assertEqual([row["lot"] for row in audit["lots"] if row["proof"] == "holds"], [str(n) for n in range(1, LOTS + 1)])
        self.assertEqual(self.data("ann", "sale audit winter --file winter.audit"), audit)
        bids = self.in_few_requests("sale export winter bids")
        self.assertEqual([(row["lot"], row["amount_minor"]) for row in bids], [("7", 50000), (str(LOTS), 2000)])
        self.gavel("office", "sale archive winter --unsettled --yes")
        self.assertEqual(self.in_few_requests("sale audit winter"), audit)
        self.assertEqual(self.in_few_requests("sale export winter bids"), bids)

    def test_photographs(self) -> None:
        """a printed catalogue and printed invoices show each lot's own photograph, and a lost one is reported"""
        self.import_lots(PHOTOGRAPHS)
        self.path("photos").mkdir()
        for n in range(1, PHOTOGRAPHS + 1):
            subprocess.run(["vips", "black", self.path("photos") / f"{n}.jpg", str(20 + n), "20"], check=True, timeout=COMMAND_LIMIT)
        self.path("results.csv").write_text("lot,paddle,price\n" + "".join(f"{n},1,10\n" for n in range(1, 51)))
        for line in ("sale photos winter photos", "sale import-results winter results.csv --reason Sheets --yes", "sale bill winter"):
            self.gavel("office", line)

        def widths_in(book: str) -> list[int]:
            self.in_few_requests(f"sale export winter {book} {book}.html")
            files = map(base64.b64decode, re.findall(r'base64,([^"]+)', self.path(f"{book}.html").read_text()))
            # A JPEG file's frame header has the height, which is 20, and then the width.
            return [int.from_bytes(re.findall(rb"(?s)\xff[\xc0\xc2]..\x08\x00\x14(..)", file)[0], "big") for file in files]

        self.assertEqual(widths_in("catalogue")[-PHOTOGRAPHS:], list(range(21, 21 + PHOTOGRAPHS)))
        self.assertEqual(widths_in("invoices"), list(range(21, 71)))
        for file in self.directory.glob("**/files/??/*"):
            file.unlink()
        self.assertIn("missing from the file store", self.gavel("office", "sale export winter catalogue lost.html", NOT_FOUND))
