"""The sizes of a run, and its made-up spreadsheets and photographs."""

import base64
import csv
import dataclasses
import datetime
import pathlib
import random
import subprocess
from collections.abc import Iterable, Sequence

FIRST_NAMES = "Ada Bruno Cora Dario Edith Farid Gwen Hugo Ines Jurek Kira Leon Mina Noah Oda Piet Rosa Samir Thea Urs".split()
SYLLABLES = "al ben cor dal ek fen gar hol im jor kas lun mar nes ol per rud sel tor vik".split()
MATERIALS = "brass oak silver walnut porcelain bronze glass mahogany pewter marble".split()
THINGS = "chair table clock vase lamp mirror bowl chest figure print ring globe".split()
SMALL_PHOTO, CAMERA_PHOTO = (800, 800), (6000, 4000)  # pixels


@dataclasses.dataclass(frozen=True)
class Size:
    """The defaults are the usual size."""

    lots: int = 500
    buyers: int = 300
    consignors: int = 100
    bank_lines: int = 1000
    photographs: int = 10
    sales: int = 2
    auctions: int = 30
    items: int = 100  # Shop items, and also the bids that the sniffer records
    bids: int = 100_000
    watchers: int = 100
    archived_sales: int = 10
    messages: int = 30

    @classmethod
    def scaled(cls, scale: float) -> "Size":
        return cls(*(max(1, round(scale * usual)) for usual in dataclasses.astuple(cls())))

    @property
    def unsold(self) -> range:
        """The last fifth of the lots. Their number is even."""
        return range(self.lots - 2 * (self.lots // 10) + 1, self.lots + 1)

    @property
    def sold(self) -> range:
        return range(1, self.unsold.start)

    def paddle_for(self, lot: int) -> int:
        return (lot - 1) % self.buyers + 1


def encoded(file: pathlib.Path) -> str:
    return base64.b64encode(file.read_bytes()).decode()


def iban(serial: int) -> str:
    account = f"20000000{serial:010}"
    return f"DE{98 - int(account + '131400') % 97:02}{account}"


class Inputs:
    """Writes files to a folder. The same seed gives the same files."""

    def __init__(self, folder: pathlib.Path, seed: int) -> None:
        self.folder, self.random = folder, random.Random(seed)
        self.names: set[str] = set()

    def table(self, name: str, header: str, rows: Iterable[Sequence[object]]) -> pathlib.Path:
        with (self.folder / name).open("w", newline="") as file:
            csv.writer(file).writerows([header.split(), *rows])
        return self.folder / name

    def new_name(self) -> str:
        while (name := f"{self.random.choice(FIRST_NAMES)} {''.join(self.random.choices(SYLLABLES, k=4)).title()}") in self.names:
            pass
        self.names.add(name)
        return name

    def title(self) -> str:
        return f"{self.random.choice(MATERIALS).title()} {self.random.choice(THINGS)}"

    def text(self, words: int) -> str:
        return " ".join(self.random.choices(MATERIALS + THINGS + SYLLABLES, k=words))

    def people(self, role: str, count: int, with_bank: bool = False) -> pathlib.Path:
        return self.table(f"{role}.csv", "name email street postcode city country" + " iban" * with_bank, (
            [self.new_name(), f"{role}{n}@example.org", f"{role} Lane {n}", self.random.randrange(10000, 99999), "Kiel", "DE",
             *[iban(n)] * with_bank] for n in range(1, count + 1)))

    def lots(self, count: int, consignors: int = 0) -> pathlib.Path:
        """The consignors are the house's first people."""
        return self.table("lots.csv", "lot title start description" + " seller" * bool(consignors), (
            [n, f"{self.title()} {n}", 100, self.text(20), *([f"person:{n % consignors + 1}"] if consignors else [])]
            for n in range(1, count + 1)))

    def results(self, size: Size, lots: range) -> pathlib.Path:
        return self.table("results.csv", "lot paddle price", ([n, size.paddle_for(n), self.random.randrange(100, 1000, 10)] for n in lots))

    def statement(self, lines: int, invoices: dict[str, int]) -> pathlib.Path:
        """Pays these invoices, given in cents. The other lines are credits that match nothing."""
        credits = [(cents, f"Invoice {number}") for number, cents in invoices.items()]
        credits += [(self.random.randrange(100, 5000), f"{self.text(3)} x{n}") for n in range(len(credits), lines)]
        self.random.shuffle(credits)
        today = datetime.datetime.now(datetime.timezone.utc).date()
        return self.table("statement.csv", "Date Amount Currency Name Text",
                          ([today, f"{cents / 100:.2f}", "EUR", self.new_name(), text] for cents, text in credits))

    def photographs(self, name: str, count: int, pixels: tuple[int, int] = SMALL_PHOTO) -> list[pathlib.Path]:
        """Each is named after a lot. Enlarged noise compresses about as well as a photograph."""
        (self.folder / name).mkdir()
        files = [self.folder / name / f"{lot}.jpg" for lot in range(1, count + 1)]
        noise = [file.with_suffix(".ppm") for file in files]
        width, height = (side // 8 for side in pixels)
        for file in noise:
            file.write_bytes(f"P6 {width} {height} 255\n".encode() + self.random.randbytes(3 * width * height))
        subprocess.run(["vipsthumbnail", *noise, "--size", str(max(pixels)), "-o", "%s.jpg"], check=True, capture_output=True)
        for file in noise:
            file.unlink()
        return files
