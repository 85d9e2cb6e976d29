#!/usr/bin/env python3
"""Checks that each refusal has a code, that the manual lists exactly these codes, and that no program matches a message.

Prints each violation, and exits with code 1 if there is one.
"""

import pathlib
import re
import sys
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = "tools/docs/reference/error-codes.md"

# The names in these enums are codes too: a reply without a code of its own gets the name of its verdict.
# They are the enums called Refusal, and the types of the fields called verdict, whose value 0 is a success.
ENUM = re.compile(r"enum class (\w+) : [^{]*\{(.*?)\}", re.S)
VERDICT_FILES = re.compile(r"common/wire/(services/|sale/|shop/|people/(?!mail))")
OTHER_SUCCESSES = {"outbid"}

# Where each pattern builds a refusal that is too general to go without a code.
NEEDS_CODE = [
    (r"node/house/(ledger|sale)/", r"(?<![\w:])(?!chat::)(\w+::)?\w*Refused\{|Verdict::refused[,)}]|\bFinished\{\""),
    (r"node/(accounts|shop|house/people|gateway|access)/", r"(?<!directory::)Refusal::(conflict|forbidden),|\bdeclined\([^;]*::forbidden"),
    (r"node/house/(ledger|sale)/|common/(house/ledger/|house/sale/terms|text/house/photo_rules)", r"\bfail\("),
    (r"client/web/", r'\brefusal\(\d+, "(refused|forbidden)"'),
]
HAS_CODE = re.compile(r"_code\b|_code_in\(|\bcode\b|\.refusal\b|\bfail\(\w+\.error\(\)\)")
# These check snapshots, or serve only feature levels that have no codes.
EXEMPT_FILES = re.compile(r"/legacy/|node/house/sale/(lot|sale_book|notice_board)\.cpp")
EXEMPT_STATEMENTS = re.compile(r'fail\("the snapshot|fail\(head\.error')

# The payment protocol documents the prefix kNoCheckout, and kLength is an HTTP header.
MATCHES_MESSAGE = re.compile(r"""(message|hold|note\.text)\??\.(find|starts_with|ends_with|includes|startsWith|endsWith|match)"""
                             r"""\(["'/][^"'/]*\w \w"""
                             r"""|(message|hold|note\.text)\.(find|starts_with|ends_with)\((?!payment::kNoCheckout|kLength)(\w+::)*k[A-Z]"""
                             r"""|message [!=]==? ["']\w|/\.test\([\w.?]*message|["'] in str\(error\)""")
STATEMENT = re.compile(r"""(?:"(?:\\.|[^"\\\n])*"|'\\?.'|[^;])+""")
COMMENT_LINE = re.compile(r"^ *//.*", re.M)


def codes_in(path: str, text: str) -> set[str]:
    codes = set(re.findall(r'"([^"\n]+)"_code\b', text))
    if path.startswith("client/web/"):
        for statement in STATEMENT.findall(text):
            if '"_code' not in statement:
                for verdicts in re.findall(r'\brefusal\([^,"]*,[^,"]*"(\w+)"(?: : "(\w+)")?,', statement):
                    codes.update(filter(None, verdicts))
    if VERDICT_FILES.match(path):
        for name, body in ENUM.findall(text):
            if name == "Refusal":
                codes |= set(re.findall(r"(\w+) = \d", body))
            elif name.endswith("Verdict") or re.search(rf"\b{name} verdict\b", text):
                codes |= set(re.findall(r"(\w+) = [1-9]", body)) - OTHER_SUCCESSES
    return codes


def uncoded_refusals(path: str, text: str) -> Iterator[int]:
    """Yields the offset of each refusal whose statement names no code."""
    patterns = [pattern for folder, pattern in NEEDS_CODE if re.match(folder, path)]
    if not patterns or EXEMPT_FILES.search(path):
        return
    for statement in STATEMENT.finditer(text):
        found = re.search("|".join(patterns), statement[0])
        without_texts = re.sub(r'"(?:\\.|[^"\\\n])*"', '""', statement[0])
        if found and not HAS_CODE.search(without_texts) and not EXEMPT_STATEMENTS.search(statement[0]):
            yield statement.start() + found.start()


def violations(sources: dict[str, str], page: str) -> Iterator[str]:
    cells = re.findall(r"^\| ((?:`[a-z][a-z0-9_]*`,? )+)\| \S", page, re.M)
    listed = re.findall(r"\w+", " ".join(cells))
    used: set[str] = set()
    for path, source in sources.items():
        text = COMMENT_LINE.sub("", source)
        findings = [(match.start(), "this matches the text of a message; compare its code") for match in MATCHES_MESSAGE.finditer(text)]
        if path.endswith("pp"):
            findings += [(offset, 'this refusal has no code; add one such as "lot_ended"_code') for offset in uncoded_refusals(path, text)]
            codes = codes_in(path, text)
            findings += [(text.find(code), f"add the code {code} to {PAGE}") for code in sorted(codes - set(listed) - used)]
            used |= codes
        for offset, finding in findings:
            line = text.count("\n", 0, offset) + 1
            yield f"{path}:{line}: {finding}"
    for code in sorted(set(listed)):
        if code not in used:
            yield f"{PAGE}: nothing sends the code {code}; a released code must not be renamed"
        if listed.count(code) > 1:
            yield f"{PAGE}: the code {code} is listed twice"


def violations_in_tree() -> list[str]:
    paths = [path for folder in ("common", "node", "client", "tools") for path in sorted((ROOT / folder).rglob("*"))
             if path.suffix in (".cpp", ".hpp", ".js", ".py") and not {"node_modules", "vendor"} & set(path.parts)]
    sources = {str(path.relative_to(ROOT)): path.read_text(encoding="utf-8") for path in paths}
    return list(violations(sources, (ROOT / PAGE).read_text(encoding="utf-8")))


if __name__ == "__main__":
    sys.exit("\n".join(violations_in_tree()) or 0)
