// A key-value state machine whose snapshots and digests stay cheap as it grows.
//
// The keys are hashed into buckets. Each bucket is an immutable string that is already in the snapshot's format, with
// one "KEY VALUE" line for each key. A write replaces one bucket, and a snapshot only shares the pointers.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "common/base/digest.hpp"
#include "common/order/state_machine.hpp"

namespace example {

using gavel::Bytes;
using gavel::BytesView;

/// Removes the text up to the next separator, and returns it.
inline BytesView take_until(BytesView& text, char separator) {
  const BytesView first = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(first.size() + 1, text.size()));
  return first;
}

class BucketStore final : public gavel::order::StateMachine {
 public:
  std::uint16_t kind() const override { return 1001; }

  /// Bad input gets a reply. An exception would stop every member, because all of them apply the command.
  Bytes apply(const gavel::order::CommandContext& /*context*/, BytesView command, gavel::Events& /*events*/) override {
    const bool is_one_line = command.find('\n') == BytesView::npos;
    const BytesView verb = take_until(command, ' ');
    const BytesView key = take_until(command, ' ');
    if (!is_one_line || key.empty() || (verb != "set" && verb != "append"))
      return "invalid command: expected set KEY VALUE or append KEY VALUE";
    gavel::SharedBytes& bucket = buckets_[bucket_of(key)];
    const BytesView old = line_of(*bucket, key);
    const Bytes line = (verb == "append" && !old.empty() ? Bytes(old) : Bytes(key) + ' ').append(command);
    Bytes copy;
    copy.reserve(bucket->size() + line.size() + 1 - old.size());
    for (BytesView rest = *bucket; !rest.empty();)
      if (const BytesView other = take_until(rest, '\n'); other.data() != old.data()) copy.append(other) += '\n';
    copy.append(line) += '\n';
    if (!old.empty()) sum_ -= gavel::digest_of(old).value;
    sum_ += gavel::digest_of(line).value;
    bucket = gavel::share(std::move(copy));
    return "ok";
  }

  Bytes query(BytesView key) const override {
    const BytesView line = line_of(*buckets_[bucket_of(key)], key);
    return line.empty() ? "(none)" : Bytes(line.substr(key.size() + 1));
  }

  gavel::Rope snapshot() const override {
    gavel::Rope rope;
    for (const auto& bucket : buckets_) rope.append(bucket);
    return rope;
  }

  gavel::Result<void> restore(BytesView snapshot) override {
    std::vector<Bytes> buckets(kBuckets);
    sum_ = 0;
    while (!snapshot.empty()) {
      const BytesView line = take_until(snapshot, '\n');
      buckets[bucket_of(line.substr(0, line.find(' ')))].append(line) += '\n';
      sum_ += gavel::digest_of(line).value;
    }
    for (std::size_t i = 0; i < kBuckets; ++i) buckets_[i] = gavel::share(std::move(buckets[i]));
    return {};
  }

  gavel::Digest digest() const override { return {sum_}; }

 private:
  /// With 200 MB of state, a write copies about 12 KB.
  static constexpr std::size_t kBuckets = 16'384;

  static std::size_t bucket_of(BytesView key) { return gavel::digest_of(key).value % kBuckets; }
  static BytesView line_of(BytesView bucket, BytesView key) {
    while (!bucket.empty())
      if (const BytesView line = take_until(bucket, '\n'); line.substr(0, line.find(' ')) == key) return line;
    return {};
  }

  std::vector<gavel::SharedBytes> buckets_{kBuckets, gavel::share(Bytes())};
  std::uint64_t sum_ = 0;  ///< The sum of all lines' digests, which each write updates.
};

}  // namespace example
