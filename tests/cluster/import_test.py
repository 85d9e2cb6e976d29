"""Catalogue imports on real processes: every sample file runs as a sale, and a terminal settles what is unclear."""

import json
import zipfile
from decimal import Decimal

import sales_test
from cli import NOT_FOUND, REJECTED, USAGE, USER
from harness import ROOT, no_faults

SAMPLES = ROOT / "tests" / "unit" / "client" / "office" / "catalogues"
# For each file: the options that it needs, its lots, and the hammer price of the first lot after a maximum bid of 1,100.
SALES = {
    "auctionflex.csv": ("", "1 2", 180),
    "charity.csv": ("", "101", 50),
    "easylive.csv": ("--default-start 10", "1 2", 200),
    "formats.xlsx": ("", "1.10 007 12A 13 14", 10),
    "formulas.xlsx": ("", "1 2 3", 90),
    "hidden.xlsx": ("--skip-bad-rows", "1 2 4", 150),
    "invaluable-ext.csv": ("", "1 1A", 100),
    "item-is-stock.csv": ("--map Description=title", "1 2", 100),
    "liveauctioneers.csv": ("--ignore ImageFile.2", "1 2A", 120),
    "name.csv": ("--map Name=seller", "1", 200),
    "pounds.csv": ("", "1 2", 1000),
    "proxibid-min.csv": ("--default-start 10", "1", 10),
    "saleroom.csv": ("--ignore ExtraImages --ignore 'Sales Tax/VAT' --ignore 'BuyersPremium*' --ignore 'InternetSurcharge*' "
                     "--ignore \"Artist's Resale Right Applies\"", "1 2", 180),
    "template-filler.csv": ("", "1", 100),
    "total.csv": ("", "1 2 3", 100),
    "words.csv": ("", "1 2 3 4 5 6 7 8 9 10A 11 12", 1000),
    "yes-no.csv": ("", "1 2", 100),
}


class Samples(sales_test.SaleTest):
    def path_of(self, name: str) -> str:
        if name != "words.csv":
            return str(SAMPLES / name)
        # Two of its cells are rightly refused, so the user corrects them first.
        self.assertIn("2 bad lines", self.typed(f"sale import words {SAMPLES / name}", REJECTED))
        (self.directory / name).write_text((SAMPLES / name).read_text().replace("Disc.", "£900").replace(" (plus 24% BP)", ""))
        return name

    def test_sales(self) -> None:
        """a sale runs from each sample catalogue through bids and the death of its leader to invoices"""
        self.assertEqual(set(SALES), {path.name for path in SAMPLES.iterdir() if path.suffix in (".csv", ".xlsx")})
        sales = {name.split(".")[0]: name for name in SALES}
        for sale, name in sales.items():
            options, lots, _ = SALES[name]
            self.typed(f"sale add {sale} Sale --premium 25 --currency {'USD' if sale == 'charity' else 'GBP'}")
            lines = self.data(f"sale import {sale} {self.path_of(name)} {options}")
            if name == "hidden.xlsx":
                self.assertEqual(lines.pop()["finding"], "bad")
                self.assertIn("struck-through", self.typed(f"sale import {sale} {self.path_of(name)} --yes", REJECTED))
            self.assertEqual([(line["lot"], line["finding"]) for line in lines], [(lot, "new") for lot in lots.split()])
            self.typed(f"sale start {sale} --duration 1h")
            self.typed(f"sale register {sale} --accept --as ann")
            self.typed(f"bid {sale}/{lots.split()[0]} --max 1100 --yes --as ann")

        # Sales share leaders, so each death serves several of them.
        led: dict[str, list[str]] = {}
        for sale in sales:
            led.setdefault(self.leader(sale).name, []).append(sale)
        for leader, its_sales in led.items():
            node = self.cluster.node(leader)
            self.kill(node)
            for sale in its_sales:
                self.client.wait_for_leader(sale, other_than=(leader,))
                self.finish(sale, *SALES[sales[sale]][1:])
            self.restart(node)

    def finish(self, sale: str, lots: str, hammer: int) -> None:
        hammers = {lots.split()[0]: Decimal(hammer)}
        if " " in lots:
            last = lots.split()[-1]
            hammers[last] = Decimal(self.data(f"bid {sale}/{last} --max 1000 --yes --as ann")["price"].split()[0])
        self.typed(f"sale end {sale} --reason 'it is late'")
        [invoice] = self.data(f"sale bill {sale}")
        self.assertEqual(Decimal(invoice["total"].split()[0]), sum(hammers.values()) * Decimal("1.25"))


class ResultsAndPeople(sales_test.SaleTest):
    NODES = 1

    def sheet(self, *lines: str) -> str:
        (self.directory / "sheet.csv").write_text("\n".join(lines))
        return "sheet.csv"

    def test_results(self) -> None:
        """every refused result is listed, and the valid ones can be imported without them"""
        self.typed("sale add winter Winter --currency USD")
        self.typed("sale import winter " + self.sheet("Lot,Title,Start,Qty", *(f"{lot},Oak chest,50,2" for lot in range(1, 41))))
        self.typed("person import --sale winter " + self.sheet("Paddle,Name,Email", "1,Ann Lee,a@example.org", "2,Bo Reed,b@example.org"))
        self.typed("sale register winter --person 1 --limit 250")
        command = "sale import-results winter --reason Sheets " + self.sheet(
            "Lot,Title,Hammer (each),Paddle,Buyer,Email", "1,Chest,50,1,Mrs Lee,", "2,,60,1,Bo Reed,b@example.org", "3,Tractor,50,2,,",
            "4,,50,1,Ann Moss,", "5,,50,2,,", "5,,55,2,,", *(f"{lot},,1,2,," for lot in range(6, 36)), "36,,90,1,,", "37,,70,1,,")
        self.assertIn("correct 35 lines", self.typed(command, REJECTED))
        self.typed(command + " --skip-bad-rows")
        self.assertEqual([(row["lot"], row["hammer"], row["buyer"]) for row in self.exported("results") if row["paddle"]],
                         [("1", "100.00", "Ann Lee"), ("2", "120.00", "Bo Reed"), ("37", "140.00", "Ann Lee")])
        self.assertEqual([row["status"] for row in self.data("sale import-results winter results.csv --reason Again")], ["unchanged"] * 3)

        terminal = self.terminal(f"sale import-results winter {self.directory / self.sheet('40,80,2')} --reason Sheets --no-header")
        for question, answer in ("lot column", "1"), ("price column", "2"), ("paddle column", "3"), ("record 1 result?", "y"):
            terminal.wait_for(question)
            terminal.type(answer + "\n")
        self.assertEqual(terminal.wait_for_end(), 0)

    def test_exports(self) -> None:
        """the auctioneer's sheet comes back as results, and the catalogue and the bidders go into the next sale unchanged"""
        self.assertIn("0.19 is less than 1%", self.typed("sale add winter Winter --currency USD --tax 0.19"))
        self.assertRegex(self.typed("sale start winter --duration soon", USAGE), "^gavel: --duration")
        self.typed("lot add winter/1 --title 'Sign <b> &amp; post' --start '$1,200'")
        self.typed("person add --name 'Ann Lee' --email a@example.org --sale winter --paddle 7")
        [row] = self.exported("auctioneer")
        self.assertEqual((row["start"], row["hammer"], row["paddle"]), ("1200.00", "", ""))
        row.update(hammer="1300", paddle="7")
        self.sheet(",".join(row), ",".join(row.values()))
        self.assertIn("recorded 1", self.typed("sale import-results winter sheet.csv --reason Room"))
        for line in ("sale export winter catalogue lots.csv", "sale export winter bidders bidders.xlsx",
                     "sale add spring Spring --currency USD", "sale import spring lots.csv", "person import bidders.xlsx --sale spring"):
            self.typed(line)
        self.assertEqual(self.data("sale export spring catalogue")[0]["title"], "Sign <b> &amp; post")
        self.assertEqual([(one["paddle"], one["person"]) for one in self.data("sale export spring bidders")], [(7, 1)])

    def test_bank_accounts(self) -> None:
        """an import fills empty bank accounts by customer number, and replaces none"""
        first, second = "DE89370400440532013000", "NL91ABNA0417164300"
        header = "Customer No,Name,Email,IBAN,Commission"
        self.assertIn("check digits", self.typed("person import " + self.sheet(header, f"C1,Ann,,{first[:-1]}1,"), REJECTED))
        self.typed("person import " + self.sheet(header, f"C1,Ann,,{first},12%", "C2,Bo,,,", "C3,Cy,c@example.org,,"))
        command = "person import " + self.sheet(header, f"C1,,,{second},12", f"C2,,,{second},", f",Cy,c@example.org,{second},5")
        self.assertRegex(self.typed(command), "line 2: the bank account is left out.*\n.*line 4: the bank account is left out")
        self.assertEqual([self.data(f"person bank {person}")["number"] for person in (1, 2, 3)], [first, second, None])
        self.assertEqual([self.data(f"person terms {person}")["commission"] for person in (1, 3)], ["12%", None])
        self.assertIn("3 unchanged", self.typed(command))

        self.sheet(header, f"C3,,,{second},")
        terminal = self.terminal(f"person import {self.directory}/sheet.csv")
        terminal.wait_for("import? [y/N]")
        self.typed(f"person bank 3 --holder Cy --number {first}")
        terminal.type("y\n")
        self.assertEqual(terminal.wait_for_end(), REJECTED)
        self.assertEqual(self.data("person bank 3")["number"], first)


@no_faults
class Commands(sales_test.SaleTest):
    def test_preview(self) -> None:
        """an import shows its mapping, stops at an unmapped money column, and gives each failure its exit code"""
        self.typed("sale add winter Winter --currency GBP")
        self.assertRegex(self.typed(f"sale import winter {SAMPLES}/name.csv --dry-run"), r"2 +Name +title +Mrs A\. Example")
        [line] = self.data(f"sale import winter {SAMPLES}/name.csv --dry-run --map Name=seller")
        self.assertEqual(line["columns"][1],
                         {"column": 2, "header": "Name", "field": "seller", "status": "mapped", "sample": "Mrs A. Example"})
        stopped = self.run_as(USER, f"-o json sale import winter {SAMPLES}/saleroom.csv --yes", REJECTED)
        self.assertIn("unmapped", [column["status"] for column in json.loads(stopped.stdout)[0]["columns"]])
        self.assertEqual(self.data("sale show winter")["lots"], 0)
        self.typed(f"sale import winter {SAMPLES}/saleroom.csv " + stopped.stderr.split("columns, add: ")[1].splitlines()[0])

        self.typed(f"sale import winter {SAMPLES}/name.csv --map Name=colour", USAGE)
        self.typed(f"sale import winter {SAMPLES}/name.csv --ignore Colour", USAGE)
        self.typed("sale import winter absent.csv", NOT_FOUND)
        with open(self.directory / "huge.csv", "wb") as huge:
            huge.truncate(65 << 20)
        self.assertIn("64 MiB", self.typed("sale import winter huge.csv", REJECTED))

    def test_long_descriptions(self) -> None:
        """a catalogue of long descriptions that exceeds one frame is imported and exported whole"""
        texts = [("x" * (32_000 if lot % 2 else 24_000 - lot), "y" * 8_000) for lot in range(130)]
        (self.directory / "cars.csv").write_text("Lot,Title,Start,Description,Condition\n" + "".join(
            f"{lot},Car,5,{description},{condition}\n" for lot, (description, condition) in enumerate(texts, 1)))
        self.typed("sale add winter Winter")
        self.typed("sale import winter cars.csv")
        self.assertTrue([(lot["description"], lot["condition"]) for lot in self.exported("catalogue")] == texts)

    def test_options(self) -> None:
        """options skip bad rows, join a mixed lot and read a file without a header, and a replacement shows both values"""
        self.typed("sale add winter Winter")
        (self.directory / "lots.csv").write_text("1,Clos,50\n1,Mont,50\n2,Hock,ten\n")
        command = "sale import winter lots.csv --no-header --map 1=lot --map 2=title --map 3=start --join-rows"
        self.assertIn("--skip-bad-rows", self.typed(command, REJECTED))
        self.assertIn("1 skipped (line 3)", self.typed(command + " --skip-bad-rows"))
        self.assertEqual([lot["title"] for lot in self.exported("catalogue")], ["Clos; Mont"])

        self.typed("person add --name 'Gesa Thiel' --reference 1")
        (self.directory / "people.csv").write_text("Consignor No,Name,Tax Exempt\n1,Hugo Marsh,no\n2,Ida Roe,no\n")
        self.assertRegex(self.typed("person import people.csv --yes", REJECTED), "name +Gesa Thiel +Hugo Marsh")
        self.typed("person import people.csv --skip-bad-rows --sale winter")
        self.assertEqual([(one["name"], one["tax_exemption"]) for one in self.data("person list")],
                         [("Gesa Thiel", None), ("Ida Roe", None)])
        self.assertEqual(self.data("person import people.csv --replace")[0]["changes"][0]["old"], "Gesa Thiel")
        self.assertEqual(self.data("person show 1")["name"], "Hugo Marsh")

    def test_encodings(self) -> None:
        """a file in a code page is refused until the code page is named, and a photograph is found without its accents"""
        self.typed("sale add winter Winter")
        for name in ("Łódź.png", "Bär.png", "Bar.png"):
            (self.directory / name).write_bytes(sales_test.PICTURE)
        (self.directory / "lots.csv").write_text("Lot,Title,Start,Picture\n1,Wałęsik,5,LODZ.PNG\n2,Cub,5,BÄR\n", "cp1250")
        (self.directory / "people.csv").write_text("Name\nMichał Wałęsik\n", "cp1250")
        for command in ("sale import winter lots.csv", "person import people.csv"):
            self.assertRegex(self.typed(command, REJECTED), "line 2 is not UTF-8.*--encoding windows-1252")
            self.typed(command + " --encoding windows-1250")
        self.assertEqual([(lot["title"], lot["picture"]) for lot in self.data("lot list winter")],
                         [("Wałęsik", "Łódź.png"), ("Cub", "Bär.png")])
        self.assertEqual(self.data("person show 1")["name"], "Michał Wałęsik")

        for command, key in (("sale set winter --conditions", "conditions"), ("cluster profile --legal", "legal")):
            (self.directory / "terms.txt").write_text("Łódź\r\n", "cp1250")
            self.assertRegex(self.typed(command + " terms.txt", USAGE), "line 1 is not UTF-8.*Save it as UTF-8\\s*$")
            (self.directory / "terms.txt").write_text("Łódź\r\n", "utf-16")
            self.assertEqual(self.data(command + " terms.txt")[key], "Łódź")

    @no_faults
    def test_later_pictures(self) -> None:
        """a missing picture stops an import, later files follow the Picture column, and a repeated import keeps the consignor"""
        self.typed("sale add winter Winter")
        (self.directory / "lots.csv").write_text("Lot,Title,Start,Seller,Picture\n1,Jug,5,Carl Consign,Day1\\a.PNG\n"
                                                 "2,Cup,5,Carl Consign,day2/a.png\n3,Rug,5,,1.png\n")
        self.assertRegex(self.typed("sale import winter lots.csv", REJECTED), "(?s)cannot find the picture day2/a.png.*--no-pictures")
        self.typed("sale import winter lots.csv --no-pictures")
        for name in ("day1/a.png", "day2/a.png", "1.png"):
            path = self.directory / "photos" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(sales_test.PICTURE + name.encode())
        self.assertIn("cannot tell", self.typed("sale photos winter photos/day1", REJECTED))
        self.assertEqual([(row["lot"], row["file"]) for row in self.data("sale photos winter photos --dry-run")],
                         [("1", "photos/day1/a.png"), ("2", "photos/day2/a.png"), ("3", "photos/1.png")])
        self.typed("sale photos winter photos")
        self.typed("person add --name 'C. Consign' --phone 111 --email old@example.org")
        self.typed("person add --name Carl --phone 222 --email new@example.org")
        self.typed("person confirm winter --seller 'Carl Consign' --person 2")
        self.assertIn("keeps the phone 111 and deletes 222", self.typed("person merge 2 1 --take email --yes"))
        self.assertEqual([self.data("person show 1")[key] for key in ("phone", "email")], ["111", "new@example.org"])
        self.assertIn("0 changed, 3 unchanged; nothing was imported", self.typed("sale import winter lots.csv --pictures photos"))

        (self.directory / "more.csv").write_text("Lot,Title,Start,Seller\n4,Map,5,Carl Consign\n")
        self.typed("sale import winter more.csv")
        self.assertEqual([row["lot"] for row in self.data("sale export winter consignments --bidder 1")], ["1", "2", "4"])

    def test_large_files(self) -> None:
        """every row of a long list is read, and a small workbook that unpacks to gigabytes of cells is refused"""
        (self.directory / "many.csv").write_text("Name\n" + "".join(f"Guest {number}\n" for number in range(20_100)))
        self.assertIn("20100 new", self.typed("person import many.csv --dry-run")[-200:])
        with zipfile.ZipFile(self.directory / "large.xlsx", "w", zipfile.ZIP_DEFLATED) as book:
            book.writestr("xl/workbook.xml", "<workbook><sheets><sheet name='People' id='a'/></sheets></workbook>")
            book.writestr("xl/_rels/workbook.xml.rels",
                          "<Links><Link Id='a' Target='a.xml'/><Link Id='b' Type='/sharedStrings' Target='b.xml'/></Links>")
            book.writestr("xl/b.xml", f"<sst><si><t>{'x' * 30_000}</t></si></sst>")
            book.writestr("xl/a.xml", "<sheet><sheetData>" + "<row><c t='s'><v>0</v></c></row>" * 100_000 + "</sheetData></sheet>")
        self.assertIn("100 MiB", self.typed("person import large.xlsx", REJECTED))

    def test_round_trip(self) -> None:
        """maker, category, condition, fair value and marks survive an export, in a currency with four decimals"""
        self.typed("sale add winter Winter --currency CLF")
        self.typed("lot add winter/8 --title Jug --start 1.2340 --maker Meissen --category Ceramics --condition 'Chipped.\nGlued.' "
                   "--fair-value 2.5 --marks '*†'")
        self.typed("lot correct winter/8 --category none --maker Sèvres")
        [lot] = self.exported("catalogue")
        self.assertEqual([lot[key] for key in ("start", "maker", "category", "condition", "fair_value", "marks")],
                         ["1.2340", "Sèvres", "", "Chipped.\nGlued.", "2.5000", "*†"])
        for sale, file in (("workbook", "out.xlsx"), ("commas", "out.csv --decimal comma")):
            self.typed(f"sale export winter catalogue {file}")
            self.assertIn("0 new, 0 changed, 1 unchanged", self.typed(f"sale import winter {file}"))
            self.typed(f"sale add {sale} Copy --currency CLF")
            self.typed(f"sale import {sale} {file}")
            self.assertEqual(self.data(f"sale export {sale} catalogue"), self.data("sale export winter catalogue"))

    def test_questions(self) -> None:
        """a terminal asks about unclear columns, lot numbers and start prices, and names the options for next time"""
        file = self.directory / "lots.csv"
        file.write_text("Name,Description,Lowest price,VAT\nMrs Example,Oak chest,180,20\n")
        self.typed("sale add winter Winter")
        unanswered = self.terminal(f"sale import winter {file}")
        for question, answer in (("Press Enter to accept", ""), ("field for 'Lowest price'", "")):
            unanswered.wait_for(question)
            unanswered.type(answer + "\n")
        self.assertEqual(unanswered.wait_for_end(), REJECTED)
        self.assertEqual(self.terminal(f"sale import winter {file} --yes").wait_for_end(), REJECTED)

        terminal = self.terminal(f"sale import winter {file}")
        for question, answer in (("Press Enter to accept", "seller"), ("field for 'Lowest price'", "colour"),
                                 ("unknown field", "reserve"), ("field for 'VAT'", "ignore"), ("to number the lots in order", "from 7"),
                                 ("default start price", "25"), ("import? [y/N]", "y")):
            terminal.wait_for(question)
            terminal.type(answer + "\n")
        self.assertEqual(terminal.wait_for_end(), 0)
        [lot] = self.exported("catalogue")
        self.assertEqual([lot[key] for key in ("lot", "title", "seller", "reserve", "start")],
                         ["7", "Oak chest", "Mrs Example", "180.00", "25.00"])
        [options] = [line.split("add: ")[1] for line in terminal.lines() if "next time" in line]
        self.assertIn("0 new, 0 changed, 1 unchanged", self.typed(f"sale import winter {file} {options}"))
