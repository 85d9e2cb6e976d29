// How the screen writes a message. It uses the same summary and body as `-o jsonl`, so it shows nothing more.
#pragma once

#include <string>
#include <vector>

#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/message/seen.hpp"
#include "tools/sniffer/rows/row.hpp"

namespace gavel::sniffer {

/// "n1 → n2", "client → n1" or "n1 → all".
std::string route_of(const Seen& seen, const Names& names);
/// The message's type, in the glossary's words.
std::string type_name_of(const Seen& seen);
/// One line for each field, indented by its depth.
std::vector<std::string> field_lines(const Seen& seen, const Names& names);
std::vector<std::string> field_lines(const RequestRow& row, const Names& names);

}  // namespace gavel::sniffer
