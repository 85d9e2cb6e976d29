// Shares the JSON of lots' public terms between the bidders who list their bids at about the same time.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <unordered_map>

#include "common/base/ids.hpp"
#include "common/base/time.hpp"

namespace gavel::web {

class TermsCache {
 public:
  /// By lot number.
  using Lots = std::unordered_map<std::string, std::string>;

  /// A new photograph does not change the catalogue's edition, so entries also expire.
  static constexpr Duration kMaxAge = 2s;
  static constexpr std::size_t kMaxLots = 20'000;

  /// The caller adds the lots that it misses. A cache that is old or full starts again from empty.
  std::shared_ptr<Lots> of(TimePoint now, GroupId sale, std::uint64_t edition) {
    std::size_t count = 0;
    for (const auto& [key, lots] : sales_) count += lots->size();
    if (now >= expires_ || count > kMaxLots) {
      sales_.clear();
      expires_ = now + kMaxAge;
    }
    auto& lots = sales_[{sale, edition}];
    if (!lots) lots = std::make_shared<Lots>();
    return lots;
  }

 private:
  std::map<std::pair<GroupId, std::uint64_t>, std::shared_ptr<Lots>> sales_;
  TimePoint expires_ = kLongAgo;
};

}  // namespace gavel::web
