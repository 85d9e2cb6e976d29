// Which messages are wanted: terms such as "lane=order,ack" or "node!=n3", joined as expression.hpp has it. A term
// names what people know, nodes and auctions by their names; a name that nobody has yet may become known later, and
// matches from then on.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "tools/sniffer/message/expression.hpp"
#include "tools/sniffer/message/moments.hpp"
#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/message/seen.hpp"
#include "tools/sniffer/message/selection.hpp"

namespace gavel::sniffer {

struct RequestRow;

class Filter final : public Selection {
 public:
  /// Error: what is wrong with a term, and what would be right.
  static Result<Filter> parse(const std::vector<std::string>& terms);

  /// Tap marks pass only where a term asks for their lane.
  bool passes(const Seen& seen, const Names& names) override;
  /// Whether a list of requests includes this row. A routine row needs `with_routine`, or a term that names its type.
  bool lists(const RequestRow& row, const Names& names, bool with_routine);
  bool names_type_of(const RequestRow& row) const;
  /// Whether a term is about something that only a single message has, such as a channel or the type of a frame.
  bool is_for_messages() const;
  /// Whether a term examines the commands and queries that frames carry.
  bool looks_inside() const { return looks_inside_; }
  /// Whether a term asks for heartbeats or other routine messages by their type or channel.
  bool names_routine_traffic() const;

  /// Nodes, groups and auctions that the terms name and that are not known (so far), as they were written.
  std::vector<std::string> unknown(const Names& names) override;

 private:
  enum class Key : std::uint8_t {
    node,
    from,
    to,
    group,
    auction,
    lane,
    type,
    slot,
    client,
    number,
    time,
    sale,
    lot,
    bidder,
    text,
    label
  };
  /// Of slots or of messages' numbers, both ends included.
  struct Range {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
  };
  struct Term {
    Key key = Key::node;
    bool negated = false;
    bool looks_inside = false;
    std::vector<std::string> texts;
    std::set<Lane> lanes;
    std::set<std::uint64_t> kinds;
    std::vector<Range> ranges;
    std::vector<Moments> times;
    // What the texts mean, as far as that is known.
    std::set<Uid> nodes;
    std::set<GroupId> groups;
  };

  static Result<Term> parse_term(const std::string& text);
  static Result<void> take_value(Term& term, const std::string& value);
  static Result<Range> parse_range(const std::string& value, const std::string& what);
  static bool matches(const Term& term, const Seen& seen, const Names& names);
  static bool matches(const Term& term, const RequestRow& row, const Names& names);
  static bool matches(const Term& term, ClientId client, const Names& names);
  void resolve(const Names& names);

  std::vector<Term> terms_;
  Expression expression_;  ///< of those, by their places
  bool shows_tap_ = false;
  bool looks_inside_ = false;
  std::uint64_t resolved_ = 0;  ///< the version of the names by which that was done
};

}  // namespace gavel::sniffer
