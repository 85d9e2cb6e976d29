// Finds all paddles of one person or account in constant time, because every bid needs them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "common/wire/sale/records.hpp"

namespace gavel::sale {

class PaddleIndex {
 public:
  /// A person's ID after all merges, or else the name of an account. Both are empty for a typed name.
  using Owner = std::pair<std::uint64_t, std::string>;

  PaddleIndex() = default;
  PaddleIndex(const PaddleIndex&) = delete;
  PaddleIndex& operator=(const PaddleIndex&) = delete;

  void assign(Paddle paddle, const Owner& owner) {
    if (paddle >= entries_.size()) entries_.resize(std::size_t{paddle} + 1);
    Entry*& entry = entries_[paddle];
    if (entry != nullptr) {
      if (entry->first == owner) return;
      std::erase(entry->second, paddle);
      if (entry->second.empty()) owners_.erase(owners_.find(entry->first));
    }
    entry = owner == Owner() ? nullptr : &*owners_.try_emplace(owner).first;
    if (entry != nullptr) entry->second.insert(std::ranges::lower_bound(entry->second, paddle), paddle);
  }

  void merge(std::uint64_t person, std::uint64_t into) {
    const auto found = owners_.find({person, {}});
    if (found == owners_.end()) return;
    for (const Paddle paddle : std::vector(found->second)) assign(paddle, {into, {}});
  }

  /// The paddles of this paddle's owner in ascending order, or none. Valid until a paddle changes its owner.
  std::span<const Paddle> with_same_owner(Paddle paddle) const {
    if (paddle >= entries_.size() || entries_[paddle] == nullptr) return {};
    return entries_[paddle]->second;
  }

 private:
  using Entry = std::pair<const Owner, std::vector<Paddle>>;

  std::map<Owner, std::vector<Paddle>> owners_;
  std::vector<Entry*> entries_;  ///< By paddle.
};

}  // namespace gavel::sale
