#include "tools/sniffer/screen/message_text.hpp"

#include "tools/sniffer/message/body_json.hpp"
#include "tools/sniffer/message/words.hpp"
#include "tools/sniffer/rows/row_text.hpp"
#include "tools/sniffer/view/lines.hpp"

namespace gavel::sniffer {
namespace {

/// Decoding all requests of a full batch would block the keyboard.
constexpr std::size_t kMostOpenedRequests = 32;

void add_field_lines(const cli::Row& parent, std::size_t indent, std::vector<std::string>& lines) {
  for (const auto& field : parent.items()) {
    const cli::Row& value = field.value();
    lines.push_back(std::string(indent, ' ') + field.key() + ": ");
    if (value.empty())
      lines.back() += "-";
    else if (value.is_structured())
      add_field_lines(value, indent + 2, lines);
    else
      lines.back() += value.is_string() ? value.get<std::string>() : value.dump();
  }
}

}  // namespace

std::string route_of(const Seen& seen, const Names& names) {
  const bool from_client = seen.kind == wire::Probe::kKind && !names.nodes().contains(seen.from);
  const std::string from = from_client ? "client" : names.node(seen.from);
  if (seen.lane == Lane::client) return seen.incoming ? "client → " + from : from + " → client";
  return from + " → " + (seen.to ? names.node(seen.to) : seen.lane == Lane::unicast ? "?" : "all");
}

std::string type_name_of(const Seen& seen) { return seen.kind == wire::Beat::kKind ? "Heartbeat" : seen.type; }

std::vector<std::string> field_lines(const Seen& seen, const Names& names) {
  const cli::Row fields{{"number", seen.number},
                        {"time", shown_moment(seen.at)},
                        {"route", route_of(seen, names)},
                        {"channel", seen.lane == Lane::beat ? "heartbeat" : name_of(seen.lane)},
                        {"type", type_name_of(seen)},
                        {"group", names.group(seen.group)},
                        {"term", shown_term(seen.term.value_or(wire::Term{}), names)},
                        {"log index", shown_slots(seen.slots)},
                        {"bytes", seen.size},
                        {"summary", words_for(seen, names)},
                        {"body", body_as_json(seen, names, kMostOpenedRequests)}};
  std::vector<std::string> lines;
  add_field_lines(fields, 0, lines);
  return lines;
}

std::vector<std::string> field_lines(const RequestRow& row, const Names& names) {
  std::vector<std::string> lines;
  add_field_lines(row_as_json(row, names), 0, lines);
  return lines;
}

}  // namespace gavel::sniffer
