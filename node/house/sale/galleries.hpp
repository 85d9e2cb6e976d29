// The photographs of a sale's lots. They are kept apart from the lots' terms, which the proof of a lot covers.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <utility>

#include "common/base/rope.hpp"
#include "common/wire/sale/records.hpp"
#include "node/house/sale/notice_board.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {

class Galleries {
 public:
  const Photos& of(LotIndex lot) const;
  void set(LotIndex lot, Photos photos);
  /// By its own hash, or by that of one of its files. Null if no lot has it.
  const Photo* find(const Bytes& hash) const { return find(hash, false); }
  bool has_file(const files::Hash& hash) const { return find(hash, true) != nullptr; }
  void for_each_file(const files::HashVisitor& visit) const;

  /// How many lots have photographs, and how many photographs they have together.
  std::size_t lots() const { return galleries_.size(); }
  std::size_t photos() const { return photos_; }

  /// Writes one record for each lot that has photographs.
  void append_to(RopeBuilder& snapshot) const;
  Result<void> read_from(RecordReader& reader, std::uint64_t records, std::size_t lots_of_sale);

 private:
  struct Gallery {
    Photos photos;
    SharedBytes record;  ///< Shared with snapshots, so that taking one encodes no photographs.
  };

  const Photo* find(const Bytes& hash, bool only_files) const;

  std::map<LotIndex, Gallery> galleries_;
  /// A digest of each hash, with each lot that has it. A web server looks up every photograph that it serves.
  std::set<std::pair<std::uint64_t, LotIndex>> by_hash_;
  std::size_t photos_ = 0;
};

}  // namespace gavel::sale
