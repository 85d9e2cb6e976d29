#include "tests/sim/message_filter.hpp"

#include <algorithm>
#include <map>
#include <string>

namespace gavel::sim {

std::optional<MessagePattern> read_message_pattern(std::istream& words) {
  static const std::map<std::string, std::uint64_t> kKinds = {
      {"ack", wire::Ack::kKind},         {"batch", wire::Batch::kKind}, {"beat", wire::Beat::kKind},
      {"entries", wire::Entries::kKind}, {"fetch", wire::Fetch::kKind}, {"order", wire::Order::kKind},
      {"token", wire::Token::kKind}};
  MessagePattern pattern;
  std::string word;
  for (auto* node : {&pattern.from, &pattern.to}) {
    if (!(words >> word)) return std::nullopt;
    for (Index i = 0; i < kMaxNodes; ++i)
      if (word == std::to_string(i + 1)) *node = i;
    if (!*node && word != "*") return std::nullopt;
  }
  if (!(words >> word) || (word != "*" && !kKinds.contains(word))) return std::nullopt;
  if (word != "*") pattern.kind = kKinds.at(word);
  return pattern;
}

MessageFilter::MessageFilter(GroupWorld& world) : network_(world.network) {
  world.intercept = [this](Index from, Index to, std::uint64_t kind, const SharedBytes& frame) {
    for (auto& [pattern, holds, held] : rules_) {
      if (pattern.from.value_or(from) != from || pattern.to.value_or(to) != to || pattern.kind.value_or(kind) != kind)
        continue;
      if (holds) held.push_back({from, to, frame});
      return true;
    }
    return network_.is_cut(from, to);  // The network itself lets half of the messages in flight through a new cut.
  };
}

bool MessageFilter::add(const MessagePattern& pattern, bool holds) {
  if (std::ranges::find(rules_, pattern, &Rule::pattern) != rules_.end()) return false;
  rules_.push_back({pattern, holds, {}});
  return true;
}

bool MessageFilter::pass(const MessagePattern& pattern) {
  const auto rule = std::ranges::find(rules_, pattern, &Rule::pattern);
  if (rule == rules_.end()) return false;
  for (const Message& message : rule->held) network_.send(message.from, message.to, Path::unicast, message.frame);
  rules_.erase(rule);
  return true;
}

}  // namespace gavel::sim
