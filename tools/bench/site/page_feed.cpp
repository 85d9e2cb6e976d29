#include "tools/bench/site/page_feed.hpp"

#include <charconv>
#include <cstring>
#include <optional>
#include <utility>

namespace gavel::bench {
namespace {

/// Returns the number after the next `label`, and removes the text before that number.
std::optional<std::int64_t> take_number_after(std::string_view& text, std::string_view label) {
  const auto* found = static_cast<const char*>(::memmem(text.data(), text.size(), label.data(), label.size()));
  if (!found) return {};
  text.remove_prefix(static_cast<std::size_t>(found - text.data()) + label.size());
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

}  // namespace

void PageFeed::on_message(std::string_view text) {
  if (!std::exchange(has_message_, true) || is_selective_) {
    std::string_view rest = text;
    if (take_number_after(rest, R"("selection":)")) {
      is_selective_ = true;
      is_selecting_ = false;
      send_selection();
    }
    if (const auto ack = take_number_after(rest, R"("ack":)"))
      clients_.send_message(connection_, R"({"ack":)" + std::to_string(*ack) + "}");
  }
  if (awaited_.empty() || !take_number_after(text, R"("views":)")) return;
  while (const auto number = take_number_after(text, R"({"number":")")) {
    const auto lot = static_cast<std::size_t>(*number - 1);
    auto next = awaited_.lower_bound({lot, 0});
    if (next == awaited_.end() || next->first.first != lot) continue;
    const std::pair shown(lot, take_number_after(text, R"("price":{"minor":)").value_or(0));
    while (next != awaited_.end() && next->first <= shown) awaited_.extract(next++).mapped()();
    if (awaited_.empty()) return;
  }
}

void PageFeed::follow(const std::set<std::size_t>& lots, std::size_t open) {
  std::string list;
  for (const std::size_t lot : lots) list.append(list.empty() ? "\"" : ",\"").append(std::to_string(lot + 1)) += '"';
  unsent_selection_ =
      R"(,"lots":[)" + list + R"(],"open":")" + (open == kNoLot ? "" : std::to_string(open + 1)) + "\"}";
  send_selection();
}

void PageFeed::send_selection() {
  if (!is_selective_ || is_selecting_ || unsent_selection_.empty()) return;
  is_selecting_ = true;
  clients_.send_message(connection_,
                        R"({"selection":)" + std::to_string(++selections_) + std::exchange(unsent_selection_, {}));
}

void PageFeed::await_price(std::size_t lot, std::int64_t price, std::function<void()> then) {
  awaited_.emplace(std::pair(lot, price), std::move(then));
}

}  // namespace gavel::bench
