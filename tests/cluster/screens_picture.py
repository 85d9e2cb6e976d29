"""Takes the README's picture of the bidding screen and the sniffer after a failover.   screens_picture.py FILE.svg"""

import html
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator

from harness import ROOT
from tmux import Tmux

COLUMNS, ROWS = 100, 24
CELL_WIDTH, CELL_HEIGHT, MARGIN = 8.4, 17, 14
PAPER, INK, FAINT = "#14191f", "#d8dee6", "#808b98"
# By their SGR codes.
BOLD, DIM, REVERSE = 1, 2, 7
COLOURS = {31: "#ff7b72", 32: "#6fdd8b", 33: "#e8c35a"}


def spans(capture: str) -> Iterator[tuple[int, int, str, set[int]]]:
    """Yields the row, column, text and SGR codes of each run of one style."""
    style: set[int] = set()
    for row, line in enumerate(capture.splitlines()):
        column = 0
        for codes, text in re.findall(r"\x1b\[([\d;]+)m|([^\x1b]+)", line):
            for code in map(int, re.findall(r"\d+", codes)):
                style = set() if code == 0 else (style - set(COLOURS) if 30 <= code <= 39 else style) | {code}
            if text:
                yield row, column, text, style
            column += len(text)


def picture(capture: str) -> str:
    shapes = []
    for row, column, text, style in spans(capture):
        colour = next((COLOURS[code] for code in style if code in COLOURS), FAINT if DIM in style else INK)
        top = MARGIN + row * CELL_HEIGHT
        if REVERSE in style:
            shapes.append(f'<rect x="{MARGIN}" y="{top}" width="{COLUMNS * CELL_WIDTH:g}" height="{CELL_HEIGHT}" fill="#303c4a"/>')
        weight = ' font-weight="bold"' if BOLD in style else ""
        for words in re.finditer(r"\S+( \S+)*", text):
            shapes.append(f'<text x="{MARGIN + (column + words.start()) * CELL_WIDTH:g}" y="{top + 13}" fill="{colour}"{weight} '
                          f'textLength="{len(words[0]) * CELL_WIDTH:g}">{html.escape(words[0])}</text>')
    width, height = COLUMNS * CELL_WIDTH + 2 * MARGIN, len(capture.splitlines()) * CELL_HEIGHT + 2 * MARGIN
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" width="{width:g}" height="{height}" viewBox="0 0 {width:g} {height}" '
                      'font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="14">',
                      f'<rect width="100%" height="100%" rx="8" fill="{PAPER}"/>', *shapes, "</svg>\n"])


def capture_screens(directory: str) -> str:
    tool = [str(ROOT / "tools/cluster/cluster"), "--dir", f"{directory}/cluster"]
    environment = {"XDG_STATE_HOME": directory, "NO_COLOR": ""}
    try:
        with Tmux([*tool, "bid", "--as", "ann"], environment, COLUMNS, ROWS - 4) as bidding:
            bidding.wait_for("rival-1", 90)
            with Tmux([*tool, "sniff"], environment, COLUMNS, ROWS) as sniffer:
                bidding.wait_for("3 likes", 60)
                subprocess.run([*tool, "kill-leader"], check=True)
                sniffer.wait_for("frozen, down or unreachable")
                bidding.type("25\r")
                bidding.wait_for(r"(?s)\(you\).*Failover.*accepted")
                return f"$ make bid\n{bidding.text(styles=True)}\x1b[0m\n$ make sniff\n{sniffer.text(styles=True)}"
    finally:
        subprocess.run([*tool, "down"], check=False)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        pathlib.Path(sys.argv[1]).write_text(picture(capture_screens(scratch)), encoding="utf-8")
