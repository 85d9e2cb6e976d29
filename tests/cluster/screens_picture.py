"""Takes the README's picture of the lab after a bid, a failover, a refused bid and the bot's start.   screens_picture.py FILE.svg"""

import html
import pathlib
import re
import sys
import tempfile
from collections.abc import Iterator

from harness import ROOT
from tmux import Tmux

COLUMNS, ROWS = 116, 40
CELL_WIDTH, CELL_HEIGHT, MARGIN = 8.4, 17, 14
PAPER, INK, FAINT = "#14191f", "#d8dee6", "#808b98"
# By their SGR codes.
BOLD, DIM, REVERSE, BLUE_PAPER, USUAL_PAPER = 1, 2, 7, 44, 49
COLOURS = {31: "#ff7b72", 32: "#6fdd8b", 33: "#e8c35a"}


def spans(capture: str) -> Iterator[tuple[int, int, str, set[int]]]:
    """Yields the row, column, text and SGR codes of each run of one style."""
    style: set[int] = set()
    for row, line in enumerate(capture.splitlines()):
        column = 0
        for codes, text in re.findall(r"\x1b\[([\d;]+)m|([^\x1b]+)", line):
            for code in map(int, re.findall(r"\d+", codes)):
                style = set() if code == 0 else (style - set(COLOURS) if code // 10 in (3, 9) else style) | {code}
                if code == USUAL_PAPER:
                    style -= {BLUE_PAPER}
            if text:
                yield row, column, text, style
            column += len(text)


def picture(capture: str) -> str:
    shapes = []
    for row, column, text, style in spans(capture):
        colour = next((COLOURS[code] for code in style if code in COLOURS), FAINT if DIM in style else INK)
        top = MARGIN + row * CELL_HEIGHT
        if style & {REVERSE, BLUE_PAPER}:
            # The capture omits the spaces at the end of a row.
            cells = len(text) if "│" in capture.splitlines()[row] else COLUMNS - column
            shapes.append(f'<rect x="{MARGIN + column * CELL_WIDTH:g}" y="{top}" width="{cells * CELL_WIDTH:g}" height="{CELL_HEIGHT}" '
                          f'fill="{"#303c4a" if REVERSE in style else "#1f4f8f"}"/>')
        weight = ' font-weight="bold"' if BOLD in style else ""
        for words in re.finditer(r"│|[^\s│]+( [^\s│]+)*", text):
            shapes.append(f'<text x="{MARGIN + (column + words.start()) * CELL_WIDTH:g}" y="{top + 13}" fill="{colour}"{weight} '
                          f'textLength="{len(words[0]) * CELL_WIDTH:g}">{html.escape(words[0])}</text>')
    width, height = COLUMNS * CELL_WIDTH + 2 * MARGIN, len(capture.splitlines()) * CELL_HEIGHT + 2 * MARGIN
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" width="{width:g}" height="{height}" viewBox="0 0 {width:g} {height}" '
                      'font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="14">',
                      f'<rect width="100%" height="100%" rx="8" fill="{PAPER}"/>', *shapes, "</svg>\n"])


def capture_screens(directory: str) -> str:
    tool = [str(ROOT / "tools/cluster/cluster"), "--dir", f"{directory}/cluster"]
    environment = {"XDG_STATE_HOME": directory, "NO_COLOR": ""}
    with Tmux([*tool, "lab", "--as", "ann"], environment, COLUMNS, ROWS) as lab:
        lab.wait_for("3 likes", 120)
        lab.type("25\r")
        lab.wait_for("accepted: 25.00")
        lab.press("F2")
        lab.type("make kill-leader\r")
        lab.wait_for(r"killed n\d.*\n.*\$")
        lab.type("client/python/bid.py lamp-1 2\r")
        lab.wait_for(r"Leader n\d took over")
        lab.wait_for("frozen, down")
        lab.wait_for(r"(?s)ann +bid 25.00.*replaces.*python +bid 2.00[^\n]*refused.*the minimum bid")
        lab.type("client/python/bot.py\r")
        lab.wait_for(r"bid .* accepted .* bot-[0-9a-f]{4}")
        capture = lab.text(styles=True)
        lab.press("F9")
        lab.wait_for_exit()
    return capture


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        pathlib.Path(sys.argv[1]).write_text(picture(capture_screens(scratch)), encoding="utf-8")
