// Uploaded pictures, stored by hash. They are part of the sale's state, so they are replicated and backed up with it.
#pragma once

#include <map>
#include <set>

#include "common/base/rope.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {

class Pictures {
 public:
  /// Only one upload can be in progress. The first piece of a picture cancels an unfinished one.
  Result<void> put(const PutPicture& put);
  /// Empty if there is none.
  BytesView find(const Bytes& hash) const;
  bool empty() const { return records_.empty(); }
  void keep_only(const std::set<Bytes>& hashes);

  void append_to(RopeBuilder& snapshot) const;
  Result<void> read_from(RecordReader& reader);

 private:
  void keep(const Bytes& hash, BytesView picture);

  std::map<Bytes, SharedBytes> records_;  ///< Already encoded as snapshot records.
  PutPicture coming_;                     ///< The upload in progress, with its pieces joined.
};

}  // namespace gavel::sale
