// The most recently used files of the file store, in memory.
#pragma once

#include <list>
#include <map>
#include <utility>

#include "common/base/bytes.hpp"

namespace gavel::web {

class FileCache {
 public:
  explicit FileCache(std::size_t most_bytes) : most_bytes_(most_bytes) {}

  /// Returns null if the file is not cached.
  SharedBytes find(const Bytes& hash) {
    const auto found = by_hash_.find(hash);
    if (found == by_hash_.end()) return {};
    by_use_.splice(by_use_.begin(), by_use_, found->second);
    return found->second->second;
  }

  /// Evicts the least recently used files until the rest fit.
  void add(const Bytes& hash, const SharedBytes& content) {
    if (content->size() > most_bytes_ || by_hash_.contains(hash)) return;
    by_hash_[hash] = by_use_.emplace(by_use_.begin(), hash, content);
    for (bytes_ += content->size(); bytes_ > most_bytes_; by_use_.pop_back()) {
      bytes_ -= by_use_.back().second->size();
      by_hash_.erase(by_use_.back().first);
    }
  }

 private:
  using Files = std::list<std::pair<Bytes, SharedBytes>>;
  std::size_t most_bytes_;
  std::size_t bytes_ = 0;
  Files by_use_;
  std::map<Bytes, Files::iterator> by_hash_;
};

}  // namespace gavel::web
