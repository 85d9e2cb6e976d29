#!/usr/bin/env python3
"""Each rule of architecture.py fires on a bad example, and keeps quiet on the good one beside it."""

import pathlib
import re
import unittest

import architecture

HEAD = "// What it owns.\n#pragma once\n"

# rule: (path, text that breaks it, text that does not)
EXAMPLES = {
    "include-direction": [
        ("node/house/ledger/a.cpp", '#include "node/shop/shelf.hpp"', '#include "node/services/sql/table.hpp"'),
        ("node/house/people/a.cpp", '#include "node/accounts/sessions.hpp"', '#include "node/services/sql/table.hpp"'),
        ("common/order/a.cpp", '#include "node/services/auction.hpp"', '#include "common/wire/codec.hpp"'),
        ("common/order/a.cpp", '#include "common/wire/services/auction.hpp"', '#include "common/base/ids.hpp"'),
        ("common/wire/a.cpp", '#include "common/order/replica.hpp"', '#include "common/base/ids.hpp"'),
        ("common/store/a.cpp", '#include "common/wire/codec.hpp"', '#include "common/store/record.hpp"'),
        ("common/bus/a.cpp", '#include "common/wire/codec.hpp"', '#include "common/base/bytes.hpp"'),
        ("common/hosting/a.cpp", '#include "common/bus/bus.hpp"', '#include "common/store/log_store.hpp"'),
        ("common/group/a.cpp", '#include "node/host/node.hpp"', '#include "common/bus/bus.hpp"'),
        ("common/examples/a.cpp", '#include "common/bus/bus.hpp"', '#include "common/group/host.hpp"'),
        ("node/services/a.cpp", '#include "common/order/replica.hpp"', '#include "common/wire/services/auction.hpp"'),
        ("node/host/a.cpp", '#include "common/bus/bus.hpp"', '#include "common/order/replica.hpp"'),
        ("node/host/a.cpp", '#include "node/gateway/gateway.hpp"', '#include "node/directory/directory_service.hpp"'),
        ("node/gateway/a.cpp", '#include "node/core/node.hpp"', '#include "node/host/replicas.hpp"'),
        ("client/core/a.cpp", '#include "common/order/replica.hpp"', '#include "common/wire/services/auction.hpp"'),
        ("client/cli/a.cpp", '#include "node/host/node.hpp"', '#include "common/bus/bus.hpp"'),
        ("client/cli/a.cpp", '#include "node/host/restore.hpp"', '#include "node/survivor/held_group.hpp"'),
        ("node/survivor/a.cpp", '#include "client/cli/backup/unpacked_group.hpp"', '#include "node/host/restore.hpp"'),
        ("tools/sim/a.cpp", '#include "common/bus/bus.hpp"', '#include "node/host/node.hpp"'),
        ("tests/sim/a.cpp", '#include "common/bus/bus.hpp"', '#include "tools/sim/world.hpp"'),
    ],
    "service-unknown": [
        ("node/core/a.cpp", '#include "node/likes/likes_service.hpp"', '#include "node/directory/directory_service.hpp"'),
        ("node/gateway/a.cpp", '#include "common/wire/services/auction.hpp"', '#include "common/wire/services/directory.hpp"'),
        ("node/process/runtime.cpp", '#include "node/rooms/rooms.hpp"', '#include "node/host/node.hpp"'),
        ("node/core/node.cpp", '#include "node/auction/floor.hpp"', '#include "node/core/services.hpp"'),
    ],
    "house-user": [
        ("node/gateway/a.cpp", '#include "node/gateway/house/archiver.hpp"', '#include "node/gateway/guard.hpp"'),
        ("node/access/a.cpp", '#include "common/wire/sale/terms.hpp"', '#include "common/wire/shop/products.hpp"'),
    ],
    "stale-house-user": [
        (architecture.HOUSE_USERS, "node/gateway/user.cpp\nnode/gateway/gone.cpp\n", "# A comment\nnode/gateway/user.cpp\n"),
        ("node/gateway/user.cpp", '#include "node/gateway/guard.hpp"', '#include "common/wire/people/person.hpp"'),
    ],
    "include-from-root": [("common/order/a.cpp", '#include "replica.hpp"', '#include "common/order/replica.hpp"')],
    "zmq": [
        ("node/main.cpp", "#include <zmq.hpp>", "// what zmq does is not our concern"),
        ("node/host/a.cpp", "zmq_poll(items, 1, 0);", "bus.poll();"),
    ],
    "thread": [
        ("common/order/a.cpp", "#include <thread>", "// no <thread> here"),
        ("node/host/a.cpp", "#include <mutex>", "#include <map>"),
        ("client/core/a.cpp", "std::this_thread::sleep_for(1ms);", "return deadline;"),
    ],
    "clock": [("common/order/a.cpp", "auto t = std::chrono::steady_clock::now();", "auto t = now;")],
    "random": [("common/wire/a.cpp", "std::random_device seed;", "Random random(seed);")],
    "log": [("node/gateway/a.cpp", '#include <spdlog/spdlog.h>', "note(Note::Kind::elected);")],
    "unordered-iteration": [
        ("common/order/a.cpp", "std::unordered_map<int, int> held_;\nfor (auto& [k, v] : held_) use(v);",
         "std::map<int, int> held_;\nfor (auto& [k, v] : held_) use(v);"),
        ("common/order/a.cpp", "using Held = std::unordered_set<std::string>;\nHeld held;\nfor (const auto& k : state.held) use(k);",
         "using Held = std::set<std::string>;\nHeld held;\nfor (const auto& k : state.held) use(k);"),
        ("node/services/a.cpp", "std::unordered_map<int, int> held_;\nauto first = held_.begin();",
         "std::unordered_map<int, int> held_;\nauto one = held_.find(1);"),
        ("common/order/a.cpp", '#include "common/order/held.hpp"\nfor (auto& [k, v] : held_) use(v);',
         '#include "common/order/kept.hpp"\nfor (auto& [k, v] : held_) use(v);'),
    ],
    "literal-level": [
        ("node/house/sale/a.cpp", "if (context.level < 4) return;", "if (!has(context.level, Feature::party_ids)) return;"),
        ("node/house/sale/a.cpp", "return scope_level() > 3;", "return scope_level() >= 3;"),
        ("common/wire/a.cpp", "constexpr Level kSince = 4;", "constexpr Level kLevel = 4;"),
    ],
    "header-comment": [("common/base/a.hpp", "#pragma once\n", HEAD)],
    "pragma-once": [("common/base/a.hpp", "// What it owns.\n", HEAD)],
    "top-level": [("common.md", "text\n", None), ("scripts/run", "text\n", None)],
    "machine-path": [("README.md", "see /" + "home/ann/gavel", "see common/home/ann and /tmp/x")],
}
SURROUNDINGS = {"common/order/held.hpp": HEAD + "class Held { std::unordered_map<int, int> held_; };",
                architecture.HOUSE_USERS: "node/gateway/user.cpp\n",
                "node/gateway/user.cpp": '#include "node/gateway/house/archiver.hpp"',
                "node/gateway/house/archiver.cpp": '#include "node/gateway/house/archiver.hpp"'}


def rules_broken(path, text):
    return {v.rule for v in architecture.check_tree({**SURROUNDINGS, path: text})}


class ArchitectureTest(unittest.TestCase):
    def test_each_rule_fires_on_what_breaks_it_and_only_there(self):
        for rule, examples in EXAMPLES.items():
            for path, bad, good in examples:
                with self.subTest(rule=rule, path=path, text=bad[:80]):
                    self.assertEqual(rules_broken(path, bad), {rule})
                    if good is not None:
                        self.assertEqual(rules_broken(path, good), set())

    def test_each_rule_has_an_example(self):
        source = pathlib.Path(architecture.__file__).read_text()
        named = set(re.findall(r'\bViolation\(.*"([a-z-]+)",', source)) | set(architecture.BANNED_IN_PURE) | {"zmq"}
        self.assertEqual(named, set(EXAMPLES))


if __name__ == "__main__":
    unittest.main()
