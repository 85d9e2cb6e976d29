#!/usr/bin/env python3
"""Moves the auction house into folders named house, and rewrites the paths that name its files.

Run it in the root of a branch that began before the move, and then merge.
"""

import pathlib
import re
import subprocess

FOLDERS = {"common": "sale ledger", "node": "sale ledger people files",
           "client": "office sheet photo pdf documents files serve staff", "client/cli": "sale ledger person site files"}
FILES = {
    "node/gateway": "archive_cache archiver default_store file_requests gateway_archives guard_archives guard_drafts ledger_relay "
                    "party_lookups sale_lists site_reports",
    "node/access": "clerk_limits cross_group_rules file_receipts file_seals ledger_rules party_attribution people_rules sale_rules",
    "client/remote": "archive_cards card_payments ledger_queries people_queries remote_sale sale_board sale_notices",
    "client/cli/backup": "archived_sales needed_files previous_backups store_reader stored_files",
    "common/text": "bank_details link_keys person_details person_merge photo_rules sepa tax_ids"}
RULES = [(r"client/staff/(?=health_)", "client/health/"),
         (r"client/web/house/house\b", "client/web/cluster_page/cluster_page"), (r"client/web/house\b", "client/web/cluster_page")]
RULES += [(rf"{parent}/(?=({'|'.join(names.split())})\b)", f"{parent}/house/") for parent, names in [*FOLDERS.items(), *FILES.items()]]
# The folders of tests/unit keep their names.
START = r"(?<!unit/)(?<!data/)(?<![\w-])"
UNCHANGED = ("tools/move_house.py", "tests/unit/CMakeLists.txt", "tests/released/format-", "tests/fuzz/corpus/")


def moved(text: str) -> str:
    for pattern, replacement in RULES:
        text = re.sub(START + pattern, replacement, text)
    return text


def sort_includes(text: str) -> str:
    return re.sub(r'(?:^#include "[^"]+".*\n)+', lambda block: "".join(sorted(block[0].splitlines(True))), text, flags=re.M)


for name in subprocess.run(["git", "ls-files"], capture_output=True, text=True, check=True).stdout.splitlines():
    path = pathlib.Path(name)
    if name.startswith(UNCHANGED):
        continue
    old = path.read_bytes().decode(errors="surrogateescape")
    if (new := moved(old)) != old:
        path.write_bytes((sort_includes(new) if name.endswith("pp") else new).encode(errors="surrogateescape"))
    if (target := pathlib.Path(moved(name))) != path:
        target.parent.mkdir(parents=True, exist_ok=True)
        path.rename(target)
