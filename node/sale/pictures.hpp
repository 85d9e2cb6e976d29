// The pictures that came as files, each under its hash. They are part of the sale's state: replicated, and in its
// backups.
#pragma once

#include <map>
#include <set>

#include "common/base/rope.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {

class Pictures {
 public:
  /// One picture comes at a time: a first piece ends what was under way.
  Result<void> put(const PutPicture& put);
  /// Empty if there is none.
  BytesView find(const Bytes& hash) const;
  bool empty() const { return records_.empty(); }
  void keep_only(const std::set<Bytes>& hashes);

  void append_to(RopeBuilder& snapshot) const;
  Result<void> read_from(RecordReader& reader);

 private:
  void keep(const Bytes& hash, BytesView picture);

  std::map<Bytes, SharedBytes> records_;  ///< as they stand in snapshots
  PutPicture coming_;                     ///< with all its pieces so far
};

}  // namespace gavel::sale
