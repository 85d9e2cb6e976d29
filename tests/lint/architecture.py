#!/usr/bin/env python3
"""The architecture, as a test: who may include whom, what the pure directories must not touch, where things may stand.

    architecture.py [ROOT]      prints every violation as file:line: rule: what to do instead; exit code 1 if there is one

architecture_test.py proves that each rule fires.
"""

import functools
import pathlib
import re
import subprocess
import sys
from typing import NamedTuple

BASE, WIRE, ORDER, STORE, BUS = "common/base", "common/wire", "common/order", "common/store", "common/bus"
DATABASE = "common/database"  # a state machine's own file: SQLite
THREADS = "common/threads"  # the worker pool
KEYS = "common/keys"  # who is who: libsodium
HOSTING, GROUP = "common/hosting", "common/group"  # what every host of a replica needs; and a host for services of others
EXAMPLES = "common/examples"  # built against the installed library
MESSAGES = "common/wire/services"  # what clients say to services: bytes to everything that orders and carries it
SHOP_MESSAGES, SHOP = "common/wire/shop", "node/shop"  # the marketplace, whose services keep their state in a database
SERVICES, HOST, GATEWAY, WHOLE, MAIN = "node/services", "node/host", "node/gateway", "node/core", "node"
SALE_MESSAGES, SHEET = "common/wire/sale", "client/house/sheet"  # what is said to a sale; and spreadsheet formats
OFFICE = "client/house/office"  # import plans, books and documents, as functions over plain data
PHOTO = "client/house/photo"  # scales photographs with libvips, and stores the copies
SALE_RULES, SALE = "common/house/sale", "node/house/sale"  # what a sale is, for all who show or verify one; and the service
ACCOUNTS = "node/accounts"  # accounts, logins, second factors, watchlists and the staff log
ACCESS = "node/access"  # who may send which message, and under which name
OUTBOX = "node/outbox"  # jobs with an effect outside their group
SURVIVOR = "node/survivor"  # what a stopped node held: for clients, as a node would read it
CORE, PRINT, REMOTE, CLI = "client/core", "client/print", "client/remote", "client/cli"
SIM, TOOLS, WEB = "tools/sim", "tools", "client/web"
ARGS = "common/args"  # command-line parsing: CLI11
TEXT = "common/text"  # rules for text and rooms, which clients check too
DIRECTORY, AUCTION, ROOMS, LIKES = "node/directory", "node/auction", "node/rooms", "node/likes"
FILE_STORE, FILE_CLIENT = "node/house/files", "client/house/files"  # photographs and documents, outside the log
PEOPLE_MESSAGES, PEOPLE = "common/wire/people", "node/house/people"  # bidders and consignors, their links and their mail
LEDGER_MESSAGES, LEDGER = "common/wire/ledger", "node/house/ledger"  # invoices, payments and settlements
ACCOUNTING = "common/house/ledger"  # the arithmetic of tax, invoices and the journal
UNICODE, TOTP = "common/unicode", "common/totp"  # ICU, which no state machine may use; and one-time codes
DOCUMENTS, PDF = "client/house/documents", "client/house/pdf"  # stores issued documents; and gavel-pdf, which renders them
STAFF = "client/house/staff"  # tasks of several requests, for the CLI and the web server
HEALTH = "client/health"  # the cluster's health check
REQUESTS = "common/requests"  # one row for each request: its reply, role, log entry, secrets and route
SERVE = "client/house/serve"  # runs the programs of a whole house
SCREEN = "client/screen"  # full-screen terminal programs: ncurses
MAIL = "tools/mail"
GROUP_CLIENT = "client/library"  # the installed client of a library group
PROCESS, SERVER = "common/process", "common/server"  # a server's log, signals and metrics; and the main of a library service
SMALL_SERVICES = [DIRECTORY, AUCTION, ROOMS, LIKES]

NODE = [REQUESTS, OUTBOX, BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, ORDER, STORE, HOSTING, SERVICES, SALE_RULES, SALE,
        SHOP, ACCESS, HOST, GATEWAY, WHOLE, TEXT, PEOPLE_MESSAGES, PEOPLE, LEDGER_MESSAGES, LEDGER, ACCOUNTING, UNICODE, TOTP,
        ACCOUNTS, *SMALL_SERVICES]
EVERYTHING = NODE + [DOCUMENTS, PDF, MAIL, ARGS, BUS, KEYS, DATABASE, GROUP, SURVIVOR, MAIN, CORE, PRINT, REMOTE, SHEET, OFFICE, PHOTO, CLI, WEB, TOOLS]

# Directory: what it may include, itself apart. The longest name that fits a file is the file's.
MAY_INCLUDE = {
    BASE: [],
    WIRE: [BASE],
    MESSAGES: [BASE, WIRE, SHOP_MESSAGES, SALE_MESSAGES, PEOPLE_MESSAGES, LEDGER_MESSAGES],
    SALE_MESSAGES: [BASE, WIRE, MESSAGES],
    SHOP_MESSAGES: [BASE, WIRE, MESSAGES, PEOPLE_MESSAGES],
    ORDER: [BASE, WIRE],
    STORE: [BASE],
    BUS: [BASE],
    ARGS: [BASE],
    THREADS: [BASE],
    KEYS: [BASE, WIRE, BUS],
    DATABASE: [THREADS, BASE, WIRE, ORDER, STORE],
    HOSTING: [BASE, WIRE, ORDER, STORE],
    GROUP: [BASE, WIRE, ORDER, STORE, BUS, HOSTING],
    PROCESS: [BASE, WIRE, BUS, HOSTING, THREADS],
    SERVER: [BASE, WIRE, STORE, BUS, HOSTING, GROUP, GROUP_CLIENT, KEYS, ARGS, THREADS, PROCESS],
    EXAMPLES: [BASE, WIRE, ORDER, KEYS, GROUP, SERVER],
    TEXT: [BASE, MESSAGES, PEOPLE_MESSAGES],
    SERVICES: [BASE, WIRE, MESSAGES, TEXT],
    DIRECTORY: [BASE, WIRE, MESSAGES, TEXT, SERVICES, SALE_RULES],
    ROOMS: [BASE, WIRE, MESSAGES, TEXT, SERVICES],
    AUCTION: [BASE, WIRE, MESSAGES, TEXT, SERVICES, ROOMS],
    LIKES: [BASE, WIRE, MESSAGES, TEXT, SERVICES, SALE_RULES],
    # A job runs only on the leader, and puts what it gets from ICU into a command.
    OUTBOX: [BASE, WIRE, MESSAGES, PEOPLE_MESSAGES, LEDGER_MESSAGES, SERVICES, DIRECTORY, UNICODE, TEXT],
    SHOP: [DIRECTORY, OUTBOX, BASE, WIRE, MESSAGES, SHOP_MESSAGES, TEXT, SERVICES, PEOPLE_MESSAGES, LEDGER_MESSAGES],
    ACCOUNTS: [DIRECTORY, OUTBOX, BASE, WIRE, MESSAGES, SHOP_MESSAGES, TEXT, SERVICES, PEOPLE_MESSAGES, LEDGER_MESSAGES, TOTP, SHOP],
    SALE_RULES: [BASE, WIRE, SALE_MESSAGES, PEOPLE_MESSAGES, TEXT],
    SALE: [OUTBOX, BASE, WIRE, MESSAGES, SALE_MESSAGES, TEXT, SERVICES, ROOMS, AUCTION, SALE_RULES, SHOP_MESSAGES, PEOPLE_MESSAGES,
           LEDGER_MESSAGES, ACCOUNTING, DIRECTORY],
    HOST: [THREADS, OUTBOX, BASE, WIRE, MESSAGES, SHOP_MESSAGES, ORDER, STORE, DATABASE, HOSTING, TEXT, SERVICES, DIRECTORY, ACCESS],
    ACCESS: [BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_RULES, TEXT, SERVICES, DIRECTORY, SALE_MESSAGES, PEOPLE_MESSAGES,
             LEDGER_MESSAGES, UNICODE],
    GATEWAY: [BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, ORDER, STORE, HOSTING, TEXT, SERVICES, DIRECTORY, ACCESS, HOST,
              PEOPLE_MESSAGES, LEDGER_MESSAGES, UNICODE, TOTP],
    WHOLE: NODE,
    SURVIVOR: [BASE, WIRE, MESSAGES, ORDER, STORE, HOSTING, SERVICES, *SMALL_SERVICES, SALE, HOST, WHOLE, PEOPLE_MESSAGES,
               LEDGER_MESSAGES, LEDGER],
    FILE_STORE: [THREADS, BASE, WIRE, STORE, BUS, HOST, SALE_RULES],
    FILE_CLIENT: [BASE, WIRE, MESSAGES, BUS, PRINT, REMOTE],
    MAIN: NODE + [PROCESS, THREADS, FILE_STORE, ARGS, BUS, KEYS, DATABASE, SURVIVOR],
    CORE: [BASE, WIRE, MESSAGES],
    GROUP_CLIENT: [BASE, WIRE, BUS, HOSTING, GROUP, CORE],
    # Those after BUS read backups and the data of stopped nodes, as a replica would.
    PRINT: [ARGS, BASE, WIRE, MESSAGES],
    SCREEN: [BASE, PRINT, REMOTE],
    SHEET: [BASE],
    PHOTO: [BASE, MESSAGES, SALE_RULES, "client/house/files"],
    OFFICE: [BASE, SALE_MESSAGES, SALE_RULES, TEXT, PRINT, SHEET, WIRE, PEOPLE_MESSAGES, LEDGER_MESSAGES, ACCOUNTING, UNICODE],
    REMOTE: [BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, SALE_RULES, BUS, KEYS, TEXT, CORE, PRINT, PEOPLE_MESSAGES,
             LEDGER_MESSAGES, ACCOUNTING],
    CLI: [SERVE, FILE_CLIENT, ARGS, BASE, WIRE, MESSAGES, SHOP_MESSAGES, CORE, BUS, KEYS, ORDER, TEXT, STORE, SURVIVOR, PRINT, REMOTE,
          SALE_MESSAGES, SALE_RULES, SHEET, OFFICE, PHOTO, PEOPLE_MESSAGES, LEDGER_MESSAGES, ACCOUNTING, UNICODE, TOTP,
          DOCUMENTS, THREADS, STAFF],
    SERVE: [BASE, WIRE, MESSAGES, REQUESTS, BUS, KEYS, STORE, PRINT, REMOTE, STAFF, SURVIVOR],
    STAFF: [BASE, PRINT, SHEET, UNICODE, WIRE, DOCUMENTS, PEOPLE_MESSAGES, SHOP_MESSAGES, LEDGER_MESSAGES, SALE_RULES, ACCOUNTING, TEXT, BUS, REMOTE,
            OFFICE, FILE_CLIENT],
    HEALTH: [BASE, WIRE, BUS, PRINT, REMOTE, STAFF, FILE_CLIENT],
    WEB: [FILE_CLIENT, ARGS, BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, SALE_RULES, CORE, PRINT, REMOTE, OFFICE, PHOTO,
          BUS, KEYS, TOOLS, PEOPLE_MESSAGES, LEDGER_MESSAGES, ACCOUNTING, UNICODE, TOTP, DOCUMENTS, THREADS, STAFF, SHEET],
    PEOPLE_MESSAGES: [BASE, WIRE, MESSAGES],
    LEDGER_MESSAGES: [BASE, WIRE, MESSAGES, SALE_MESSAGES, SHOP_MESSAGES, PEOPLE_MESSAGES],
    REQUESTS: [BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, PEOPLE_MESSAGES, LEDGER_MESSAGES],
    UNICODE: [BASE],
    TOTP: [BASE],
    ACCOUNTING: [BASE, WIRE, SALE_MESSAGES, SHOP_MESSAGES, LEDGER_MESSAGES, SALE_RULES, TEXT],
    PEOPLE: [OUTBOX, BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, PEOPLE_MESSAGES, LEDGER_MESSAGES, SALE_RULES, TEXT,
             SERVICES, DIRECTORY],
    LEDGER: [OUTBOX, BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, PEOPLE_MESSAGES, LEDGER_MESSAGES, ACCOUNTING, SALE_RULES,
             TEXT, SERVICES, DIRECTORY],
    PDF: [BASE, WIRE, OFFICE],
    DOCUMENTS: [BASE, WIRE, MESSAGES, LEDGER_MESSAGES, ACCOUNTING, PRINT, REMOTE, OFFICE, FILE_CLIENT, PDF, BUS],
    MAIL: [ARGS, BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, PEOPLE_MESSAGES, LEDGER_MESSAGES, ACCOUNTING, SALE_RULES, TEXT,
           CORE, PRINT, REMOTE, OFFICE, DOCUMENTS, BUS, KEYS, TOOLS, UNICODE],
    SIM: NODE + [ARGS, CORE, "tests/sim"],
    TOOLS: [ARGS, BASE, WIRE, MESSAGES, SHOP_MESSAGES, SALE_MESSAGES, SALE_RULES, ORDER, STORE, CORE, PRINT, REMOTE, BUS, KEYS,
            PEOPLE_MESSAGES, LEDGER_MESSAGES, GROUP],
    "tests/sim": NODE + [CORE, SIM, TOOLS],
    "tests/trace": NODE + [CORE, SIM, "tests/sim"],
    "tests/property": NODE + [DATABASE, FILE_STORE, CORE, SIM, TOOLS, "tests"],
    "tests/property/house": NODE + [DATABASE, FILE_STORE, CORE, SIM, TOOLS, OFFICE, "tests", "tests/property"],
    "tests/property/office_reads": NODE + [OFFICE, REMOTE, STAFF, "tests", "tests/property/house"],
    "tests": EVERYTHING + [PROCESS, SERVER, SERVE, STAFF, THREADS, FILE_STORE, FILE_CLIENT, EXAMPLES, "tests/sim"],
}
for reader in (ACCESS, GATEWAY, REMOTE, FILE_CLIENT, DOCUMENTS, STAFF, CLI, WEB, MAIL, TOOLS):
    MAY_INCLUDE[reader].append(REQUESTS)
for reader in (REMOTE, EXAMPLES, "tests"):
    MAY_INCLUDE[reader].append(GROUP_CLIENT)
for reader in (CLI, SERVE, WEB, "tests"):
    MAY_INCLUDE[reader].append(HEALTH)
MAY_INCLUDE[GATEWAY].append(KEYS)
MAY_INCLUDE[TOOLS].append(EXAMPLES)  # A benchmark measures the example's store.
MAY_INCLUDE[SERVE] += [FILE_CLIENT, UNICODE]
for reader in (CLI, TOOLS, "tests"):
    MAY_INCLUDE[reader].append(SCREEN)

# A function of (state, now, event): no socket, no clock, no thread, no randomness of their own.
PURE = [OUTBOX, BASE, OFFICE, WIRE, MESSAGES, SHOP_MESSAGES, ORDER, HOSTING, SERVICES, SALE_RULES, SALE, SHOP, ACCESS, HOST, GATEWAY, WHOLE,
        SALE_MESSAGES, SURVIVOR, CORE, TEXT, PEOPLE, PEOPLE_MESSAGES, LEDGER, LEDGER_MESSAGES, ACCOUNTING, ACCOUNTS, *SMALL_SERVICES]
BANNED_IN_PURE = {
    "thread": (r"#\s*include\s*<(thread|mutex|shared_mutex|condition_variable|future|semaphore)>|\bsleep_(for|until)\b",
               "the program has the threads; a core has none"),
    "clock": (r"::now\(|\b(gettimeofday|clock_gettime)\b", "time is handed in"),
    "random": (r"\brandom_device\b|\bgetrandom\b|\bstd::rand\b", "randomness is handed in, as a seed"),
    "log": (r"\bspdlog\b", "a core tells what it does in notes"),
}

# What a node does for every group is the same whatever service the group runs: only the registration names them all. The
# directory alone is known everywhere, for by it the host places groups.
SERVICE = re.compile(r"(node|common/wire)/services/|node/(auction|rooms|likes)/")
REGISTRATION = ("node/core/services.hpp", "node/core/services.cpp")
KNOWN_TO_HOSTS = re.compile(r".*/services/(directory\w*|catalogue|kinds|refusals|replies|service|records|text|mistakes)\.hpp$")

# The auction house is an application on the bus. HOUSE_USERS lists the product's other files that include it.
HOUSE = re.compile(r"(.*/house|client/web|tools/mail|common/wire/(sale|ledger|people))/")
NOT_PRODUCT = ("tests/", "tools/sim/", "tools/bench/")
HOUSE_USERS = "tests/lint/house_users.txt"

TOP_LEVEL = set("CMakeLists.txt CMakePresets.json Makefile README.md LICENSE common node client tools tests "
                ".ci .dockerignore .gitattributes .gitignore .clang-format .clang-tidy .clangd .editorconfig".split())
MACHINE_PATH = re.compile(r"/(?<![\w./]/)([w]ork|[r]oot|[h]ome/\w+)/")

# Levels 2 and 3 were released before features had names. "Above 3" is another way to write level 4.
LEVEL = r"\b\w*(?:[lL]evel_?|Since)(?:\(\))?"
LITERAL_LEVEL = re.compile(rf"(?!kLevel = |kOldestServedLevel = ){LEVEL} (?:(?:[<>]=?|[=!]?=) [4-9]|(?:>|<=) 3)\b")

UNORDERED = r"(?:std::)?unordered_(?:multi)?(?:map|set)\s*<[^;{}()]*>"


class Violation(NamedTuple):
    path: str
    line: int
    rule: str
    advice: str

    def __str__(self):
        return f"{self.path}:{self.line}: {self.rule}: {self.advice}"


@functools.cache
def directory_of(path):
    """The directory of MAY_INCLUDE that a file belongs to, or None."""
    return max((d for d in MAY_INCLUDE if path.startswith(d + "/")), key=len, default=None)


@functools.cache
def without_comments(text):
    """The code with comments blanked, and line numbers kept."""
    def blank(match):
        return match[0] if match[0][0] in "\"'" else "\n".join(" " * len(line) for line in match[0].split("\n"))
    return re.sub(r'//[^\n]*|/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])+\'', blank, text, flags=re.DOTALL)


def includes(text):
    return [(text.count("\n", 0, m.start()) + 1, m[1]) for m in re.finditer(r'^\s*#\s*include\s*"([^"]+)"', text, re.MULTILINE)]


def check_includes(path, text, files):
    here = directory_of(path)
    for line, target in includes(text):
        there = directory_of(target)
        if target.endswith(".inc") and target not in files:
            continue  # The build generates it from data files.
        if here == EXAMPLES and f"{EXAMPLES}/{target}" in files:
            continue  # Users copy this folder out of the tree.
        if there is None:
            yield Violation(path, line, "include-from-root", f'write "{target}" as a path from the root of the tree')
        elif here and there != here and there not in MAY_INCLUDE[here]:
            yield Violation(path, line, "include-direction", f"{here} may not see {there} ({target})")
        if here in (HOST, GATEWAY, WHOLE, MAIN) and path not in REGISTRATION and SERVICE.match(target) and not KNOWN_TO_HOSTS.match(target):
            yield Violation(path, line, "service-unknown",
                            f"what a node does with a group does not depend on {target}: ask the service, through its concept")


def check_purity(path, text, files):
    here = directory_of(path)
    bans = dict(BANNED_IN_PURE) if here in PURE else {}
    if here not in (BUS, "tests"):
        bans["zmq"] = (r"\bzmq(_\w+)?\b", f"only {BUS} knows ZeroMQ")
    for rule, (pattern, advice) in bans.items():
        for match in re.finditer(pattern, text):
            yield Violation(path, text.count("\n", 0, match.start()) + 1, rule, advice)


@functools.cache
def unordered_names(text):
    """Names of variables, members and functions of an unordered container's type, named aliases of it included."""
    aliases = re.findall(rf"\busing\s+(\w+)\s*=\s*{UNORDERED}", text)
    types = "|".join([UNORDERED] + [rf"\b{alias}\b" for alias in aliases])
    return frozenset(re.findall(rf"(?:{types})\s*[&*]?\s*(\w+)", text))


def check_unordered(path, text, files):
    if directory_of(path) not in PURE:
        return
    names = unordered_names(text)
    for _, target in includes(text):
        names |= unordered_names(without_comments(files.get(target, "")))
    if not names:
        return
    loops = [(m.start(), m[1]) for m in re.finditer(r"\bfor\s*\([^;()]*?[^:]:(?!:)\s*[^;{]*?(\w+)(?:\(\))?\s*\)", text)]
    loops += [(m.start(), m[1]) for m in re.finditer(r"\b(\w+)\s*(?:\.|->)\s*c?begin\s*\(", text)]
    for start, name in loops:
        if name in names:
            yield Violation(path, text.count("\n", 0, start) + 1, "unordered-iteration",
                            f"'{name}' has no order that replicas share: use a sorted container, or never walk over it")


def check_levels(path, text, files):
    if path.startswith("tests/") or ("evel" not in text and "Since" not in text):
        return
    for match in LITERAL_LEVEL.finditer(text):
        yield Violation(path, text.count("\n", 0, match.start()) + 1, "literal-level",
                        "name the feature with has() or level_of() from common/base/features.hpp")


def check_header(path, text, files):
    if path.endswith(".hpp"):
        original = files[path]
        if not original.startswith("//"):
            yield Violation(path, 1, "header-comment", "a header opens with what it owns")
        if "#pragma once" not in original:
            yield Violation(path, 1, "pragma-once", "a header has #pragma once")


def check_place(path, text, files):
    top = path.split("/")[0]
    if top not in TOP_LEVEL:
        yield Violation(path, 1, "top-level", f"the top level is fixed, and '{top}' is not in it")
    if not MACHINE_PATH.search(files[path]):
        return
    for number, line in enumerate(files[path].splitlines(), 1):
        if match := MACHINE_PATH.search(line):
            yield Violation(path, number, "machine-path", f"'{match[0]}' is a place on somebody's machine")


def check_house_users(files):
    lines = enumerate(files.get(HOUSE_USERS, "").splitlines(), 1)
    listed = {path: line for line, path in lines if path and not path.startswith("#")}
    for path, text in sorted(files.items()):
        if not path.endswith((".cpp", ".hpp")) or path.startswith(NOT_PRODUCT) or HOUSE.match(path):
            continue
        used = [(line, target) for line, target in includes(without_comments(text)) if HOUSE.match(target)]
        if used and listed.pop(path, None) is None:
            yield Violation(path, used[0][0], "house-user",
                            f"{used[0][1]} belongs to the auction house: move this code into a house folder, or list it in {HOUSE_USERS}")
    for path, line in listed.items():
        yield Violation(HOUSE_USERS, line, "stale-house-user", f"{path} no longer includes the auction house from outside: delete this line")


def check_tree(files):
    """Every violation in a tree, given as {path from the root: text}."""
    found = list(check_house_users(files))
    for path, original in sorted(files.items()):
        found += check_place(path, original, files)
        if path.endswith((".cpp", ".hpp")):
            code = without_comments(original)
            for check in (check_includes, check_purity, check_unordered, check_levels, check_header):
                found += check(path, code, files)
    return found


def read_tree(root):
    """The tracked files, or without git all files that are not built ones."""
    git = subprocess.run(["git", "-C", root, "ls-files", "-z"], capture_output=True, text=True, check=False)
    if git.returncode == 0 and git.stdout:
        paths = [root / name for name in git.stdout.split("\0") if name]
    else:
        paths = [p for p in root.rglob("*") if not {".git", ".node", "build", "__pycache__", "node_modules"} & set(p.relative_to(root).parts)]
    return {p.relative_to(root).as_posix(): p.read_text(errors="replace") for p in paths if p.is_file()}


def main():
    root = pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else pathlib.Path(__file__).parents[2]).resolve()
    files = read_tree(root)
    violations = check_tree(files)
    for violation in violations:
        print(violation)
    print(f"architecture: {len(files)} files, {len(violations)} violations", file=sys.stderr)
    return 1 if violations or not files else 0


if __name__ == "__main__":
    sys.exit(main())
