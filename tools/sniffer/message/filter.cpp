#include "tools/sniffer/message/filter.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <limits>

#include "client/print/output.hpp"
#include "common/base/ascii.hpp"
#include "common/base/numbers.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/kind_ranges.hpp"
#include "tools/sniffer/message/contents.hpp"
#include "tools/sniffer/message/nearest.hpp"
#include "tools/sniffer/message/public_fields.hpp"
#include "tools/sniffer/message/words.hpp"
#include "tools/sniffer/rows/row_text.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::array<std::string_view, 16> kKeys{"node", "from",   "to",     "group",  "auction", "lane",
                                                 "type", "slot",   "client", "number", "time",    "sale",
                                                 "lot",  "bidder", "text",   "label"};
/// Hexadecimal digits that a client's id has, and that are enough to name it.
constexpr std::size_t kIdDigits = 16;
constexpr std::size_t kFewestDigits = 4;

std::vector<std::string> key_names() {
  std::vector<std::string> names(kKeys.begin(), kKeys.end());
  names.insert(names.end(), {"channel", "index"});
  return names;
}

std::vector<std::string> lane_names() {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < kLanes; ++i) names.emplace_back(name_of(static_cast<Lane>(i)));
  return names;
}

std::vector<std::string> type_names() {
  std::vector<std::string> names;
  for (const Schema* schema : all_schemas())
    if (schema != nullptr && is_frame(schema->kind)) names.emplace_back(schema->short_name());
  names.emplace_back("Heartbeat");
  return names;
}

/// Adds the kinds that a name such as "Order", "Bid" or "sale.Bid" means. Returns false if there are none.
bool add_kinds_named(const std::string& name, bool of_frames, std::set<std::uint64_t>& kinds) {
  const auto dot = name.find('.');
  bool found = false;
  for (const Schema* schema : all_schemas()) {
    if (schema == nullptr || is_frame(schema->kind) != of_frames) continue;
    if (dot != std::string::npos && !equal_ignoring_case(name.substr(0, dot), wire::service_of_kind(schema->kind)))
      continue;
    if (!equal_ignoring_case(name.substr(dot + 1), schema->short_name())) continue;
    kinds.insert(schema->kind);
    found = true;
  }
  return found;
}

/// Whether one of the numbers is among these lots, each written as "3" or "spring/3".
bool includes_lot(const std::vector<std::string>& lots, const std::vector<Bytes>& numbers, const std::string& sale) {
  for (const Bytes& number : numbers)
    for (const std::string& lot : lots)
      if (equal_ignoring_case(lot, number) || equal_ignoring_case(lot, sale + "/" + number)) return true;
  return false;
}

/// Whether the frame carries a request about one of these lots.
bool is_about_lot(const std::vector<std::string>& lots, const Seen& seen, const Names& names) {
  return std::ranges::any_of(messages_in(seen), [&](const Bytes& message) {
    return includes_lot(lots, lots_in(message), names.group(seen.group));
  });
}

/// Whether the frame carries a request that names one of these bidders in a public field.
bool is_by_bidder(const std::vector<std::string>& bidders, const Seen& seen) {
  return std::ranges::any_of(messages_in(seen), [&bidders](const Bytes& message) {
    const Schema* schema = schema_claimed_by(message);
    if (schema == nullptr || !is_public(*schema, "bidder")) return false;
    const Bytes name = value_at(message, "bidder");
    return std::ranges::any_of(bidders,
                               [&name](const std::string& bidder) { return equal_ignoring_case(bidder, name); });
  });
}

/// Also searches the requests that the summary of a long batch omits.
bool summary_contains(const std::vector<std::string>& texts, const Seen& seen, const Names& names) {
  const auto has_text = [&texts](const std::string& summary) {
    return std::ranges::any_of(
        texts, [&summary](const std::string& text) { return ::strcasestr(summary.c_str(), text.c_str()) != nullptr; });
  };
  return has_text(words_for(seen, names)) || std::ranges::any_of(messages_in(seen), [&](const Bytes& message) {
           return !message.empty() && has_text(words_for_message(message, names));
         });
}

std::string quoted(const std::string& text) { return "'" + cli::harmless(text.substr(0, 60)) + "'"; }

std::vector<std::string> split(std::string_view text) {
  std::vector<std::string> parts;
  for (;;) {
    const auto comma = text.find(',');
    parts.emplace_back(text.substr(0, comma));
    if (comma == std::string_view::npos) return parts;
    text.remove_prefix(comma + 1);
  }
}

std::string padded_hex(std::uint64_t id) {
  std::string digits = wire::shown(ClientId{id});
  return std::string(kIdDigits - std::min(kIdDigits, digits.size()), '0') + digits;
}

// Who speaks and who is spoken to: on the client lane one of them is the client, which is no node.
Uid sender(const Seen& seen) { return seen.lane == Lane::client && seen.incoming ? Uid{} : seen.from; }
Uid receiver(const Seen& seen) { return seen.lane == Lane::client && seen.incoming ? seen.from : seen.to; }

}  // namespace

Result<Filter> Filter::parse(const std::vector<std::string>& terms) {
  Filter filter;
  auto expression = Expression::parse(Expression::words_of(terms), [&filter](const std::string& text) -> Result<void> {
    auto term = parse_term(text);
    if (!term) return tl::unexpected<Error>(term.error());
    if (term->key == Key::lane && !term->negated && term->lanes.contains(Lane::tap)) filter.shows_tap_ = true;
    if (term->key == Key::type && !term->negated && std::ranges::any_of(term->kinds, [](std::uint64_t kind) {
          return kind == wire::TapMark::kKind || kind == wire::TappedLabel::kKind || kind == wire::TappedMembers::kKind;
        }))
      filter.shows_tap_ = true;
    filter.looks_inside_ = filter.looks_inside_ || term->looks_inside;
    filter.terms_.push_back(*std::move(term));
    return {};
  });
  if (!expression) return tl::unexpected<Error>(expression.error());
  filter.expression_ = *std::move(expression);
  return filter;
}

Result<Filter::Term> Filter::parse_term(const std::string& text) {
  const auto equals = text.find('=');
  if (equals == std::string::npos || equals == 0)
    return fail("invalid filter " + quoted(text) + ": expected KEY=VALUE or KEY!=VALUE" +
                (text == "svg" || text == "mermaid" || text == "text"
                     ? "; did you mean --ladder=" + text + "?"
                     : ", e.g. channel=order,ack or node!=n3; text=WORD searches the summaries"));
  Term term;
  term.negated = text[equals - 1] == '!';
  const std::string key = text.substr(0, equals - (term.negated ? 1 : 0));
  const auto known = std::find(kKeys.begin(), kKeys.end(), key == "channel" ? "lane" : key == "index" ? "slot" : key);
  if (known == kKeys.end()) return fail(quoted(text) + ": " + unknown_word(key, "filter key", key_names()));
  term.key = static_cast<Key>(known - kKeys.begin());
  for (const std::string& value : split(std::string_view(text).substr(equals + 1))) {
    if (value.empty()) return fail(quoted(text) + ": a value is missing, e.g. " + key + "=VALUE or " + key + "=A,B");
    if (const auto taken = take_value(term, value); !taken) return fail(quoted(text) + ": " + taken.error().message);
  }
  return term;
}

Result<void> Filter::take_value(Term& term, const std::string& value) {
  switch (term.key) {
    case Key::lane: {
      const auto lane = lane_of(value == "heartbeat" ? "beat" : value);
      if (!lane) return fail(unknown_word(value, "channel", lane_names()));
      term.lanes.insert(*lane);
      return {};
    }
    case Key::type: {
      if (const auto number = number_in(value))
        term.kinds.insert(*number);
      else if (equal_ignoring_case(value, "Heartbeat"))
        term.kinds.insert(wire::Beat::kKind);
      else if (!add_kinds_named(value, true, term.kinds) && !add_kinds_named(value, false, term.kinds))
        return fail(unknown_word(value, "message type", type_names()) +
                    "; a request such as Bid or sale.Bid is valid too");
      term.looks_inside = !std::all_of(term.kinds.begin(), term.kinds.end(), is_frame);
      return {};
    }
    case Key::slot:
    case Key::number: {
      const auto range = parse_range(value, term.key == Key::slot ? "log index" : "number");
      if (!range) return tl::unexpected<Error>(range.error());
      term.ranges.push_back(*range);
      return {};
    }
    case Key::time: {
      const auto moments = parse_moments(value);
      if (!moments) return tl::unexpected<Error>(moments.error());
      term.times.push_back(*moments);
      return {};
    }
    case Key::client: {
      const bool hexadecimal = value.find_first_not_of("0123456789abcdef") == std::string::npos;
      if (!hexadecimal || value.size() < kFewestDigits || value.size() > kIdDigits)
        return fail(quoted(value) + " is not a valid client ID; use its first 4 to 16 hexadecimal digits");
      term.texts.push_back(value);
      return {};
    }
    default:
      term.looks_inside = term.key == Key::lot || term.key == Key::bidder || term.key == Key::text;
      term.texts.push_back(value);
      return {};
  }
}

Result<Filter::Range> Filter::parse_range(const std::string& value, const std::string& what) {
  const auto dots = value.find("..");
  const std::string first = value.substr(0, dots);
  const std::string last = dots == std::string::npos ? first : value.substr(dots + 2);
  const auto from = first.empty() ? std::optional<std::uint64_t>(0) : number_in(first);
  const auto to =
      last.empty() ? std::optional<std::uint64_t>(std::numeric_limits<std::uint64_t>::max()) : number_in(last);
  if (!from || !to || value == "..")
    return fail(quoted(value) + " is not a valid " + what + " or range; use a form such as 17, 10..20, 10.. or ..20");
  if (*from > *to) return fail(quoted(value) + " ends before it begins; did you mean " + last + ".." + first + "?");
  return Range{*from, *to};
}

void Filter::resolve(const Names& names) {
  if (resolved_ == names.version()) return;
  resolved_ = names.version();
  for (Term& term : terms_) {
    term.nodes.clear();
    term.groups.clear();
    for (const std::string& text : term.texts) {
      if (term.key == Key::node || term.key == Key::from || term.key == Key::to)
        for (const Uid node : names.nodes_called(text)) term.nodes.insert(node);
      if (term.key == Key::group || term.key == Key::auction || term.key == Key::sale)
        for (const GroupId group : names.groups_called(text)) term.groups.insert(group);
    }
  }
}

bool Filter::matches(const Term& term, const Seen& seen, const Names& names) {
  switch (term.key) {
    case Key::node:
      return term.nodes.contains(sender(seen)) || term.nodes.contains(receiver(seen));
    case Key::from:
      return term.nodes.contains(sender(seen));
    case Key::to:
      return term.nodes.contains(receiver(seen));
    case Key::group:
    case Key::auction:
    case Key::sale:
      return term.groups.contains(seen.group);
    case Key::lot:
      return is_about_lot(term.texts, seen, names);
    case Key::bidder:
      return is_by_bidder(term.texts, seen);
    case Key::text:
      return summary_contains(term.texts, seen, names);
    case Key::lane:
      return term.lanes.contains(seen.lane);
    case Key::type:
      if (term.looks_inside)
        for (const Bytes& message : messages_in(seen))
          if (const Schema* schema = schema_claimed_by(message); schema && term.kinds.contains(schema->kind))
            return true;
      return term.kinds.contains(seen.kind);
    case Key::slot:
      return seen.slots && std::any_of(term.ranges.begin(), term.ranges.end(), [&seen](const Range& range) {
               return seen.slots->first.value <= range.last && seen.slots->last.value >= range.first;
             });
    case Key::number:
      return std::any_of(term.ranges.begin(), term.ranges.end(), [&seen](const Range& range) {
        return seen.number >= range.first && seen.number <= range.last;
      });
    case Key::time:
      return std::any_of(term.times.begin(), term.times.end(),
                         [&seen](const Moments& moments) { return moments.contains(seen.at); });
    case Key::client:
    case Key::label:
      return matches(term, seen.client, names);
  }
  return false;
}

bool Filter::matches(const Term& term, ClientId client, const Names& names) {
  if (!client) return false;
  const std::string name = term.key == Key::label ? names.label(client) : padded_hex(client.value);
  return std::ranges::any_of(term.texts, [&name](const std::string& text) { return name.starts_with(text); });
}

bool Filter::passes(const Seen& seen, const Names& names) {
  if (seen.lane == Lane::tap && seen.fault.empty() && !shows_tap_) return false;
  resolve(names);
  return expression_.evaluate(
      [&](std::size_t term) { return matches(terms_[term], seen, names) != terms_[term].negated; });
}

bool Filter::matches(const Term& term, const RequestRow& row, const Names& names) {
  using std::ranges::any_of;
  switch (term.key) {
    case Key::node:
      return any_of(nodes_in(row), [&term](Uid node) { return term.nodes.contains(node); });
    case Key::group:
    case Key::auction:
    case Key::sale:
      return term.groups.contains(row.group);
    case Key::lot:
      return includes_lot(term.texts, summary_of(row, names).lots, names.group(row.group));
    case Key::bidder:
      return any_of(term.texts,
                    [&](const std::string& name) { return equal_ignoring_case(name, summary_of(row, names).bidder); });
    case Key::text:
      return any_of(term.texts, [whole = searchable_text(row, names)](const std::string& text) {
        return ::strcasestr(whole.c_str(), text.c_str()) != nullptr;
      });
    case Key::type:
      return term.kinds.contains(row.type);
    case Key::slot:
      return row.index && any_of(term.ranges, [&row](const Range& range) {
               return row.index.value >= range.first && row.index.value <= range.last;
             });
    case Key::time:
      return any_of(term.times, [&row](const Moments& moments) { return moments.contains(row.at); });
    case Key::client:
    case Key::label:
      return matches(term, row.client, names) ||
             (!term.negated && any_of(row.affected, [&](ClientId client) { return matches(term, client, names); }));
    case Key::from:
    case Key::to:
    case Key::lane:
    case Key::number:
      break;
  }
  return false;
}

bool Filter::names_type_of(const RequestRow& row) const {
  return std::ranges::any_of(terms_,
                             [&row](const Term& term) { return !term.negated && term.kinds.contains(row.type); });
}

bool Filter::lists(const RequestRow& row, const Names& names, bool with_routine) {
  if (!with_routine && is_routine(row) && !names_type_of(row)) return false;
  if (terms_.empty() || row.kind == RequestRow::Kind::gap) return true;
  resolve(names);
  return expression_.evaluate(
      [&](std::size_t term) { return matches(terms_[term], row, names) != terms_[term].negated; });
}

bool Filter::is_for_messages() const {
  return std::ranges::any_of(terms_, [](const Term& term) {
    return term.key == Key::from || term.key == Key::to || term.key == Key::lane || term.key == Key::number ||
           std::ranges::any_of(term.kinds, is_frame);
  });
}

bool Filter::names_routine_traffic() const {
  return std::ranges::any_of(terms_, [](const Term& term) {
    return !term.negated && (term.lanes.contains(Lane::beat) || term.lanes.contains(Lane::beacon) ||
                             std::ranges::any_of(term.kinds, is_routine_kind));
  });
}

std::vector<std::string> Filter::unknown(const Names& names) {
  std::vector<std::string> found;
  for (const Term& term : terms_) {
    const bool of_nodes = term.key == Key::node || term.key == Key::from || term.key == Key::to;
    const bool of_groups = term.key == Key::group || term.key == Key::auction || term.key == Key::sale;
    for (const std::string& text : term.texts)
      if ((of_nodes && names.nodes_called(text).empty()) || (of_groups && names.groups_called(text).empty()))
        found.push_back(text);
  }
  return found;
}

}  // namespace gavel::sniffer
