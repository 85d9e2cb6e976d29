// What a page shows, as pieces of JSON that replace their former selves. Whoever has seen it up to a version, or at
// another server up to a slot, is told the newest of each piece that changed since. So nothing is queued for anybody.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/base/ids.hpp"

namespace gavel::web {

class Board {
 public:
  using Version = std::uint64_t;
  /// Of a piece that is not in the order of the board's group: it is told after each break.
  static constexpr Slot kUnplaced{~std::uint64_t{0}};

  /// On the selective feed, a change reaches either everyone (a broadcast) or only the followers of its lot.
  enum class Reach : std::uint8_t { everyone, followers };

  /// With an empty key the piece is the whole section. False: it is as it was.
  bool put(const std::string& section, const std::string& key, std::string json, Slot slot = kUnplaced,
           Reach reach = Reach::everyone);
  /// As put() with the JSON that the piece already has.
  void touch(const std::string& section, const std::string& key, Slot slot);
  /// Only those who come later do not see it.
  void drop(const std::string& section, const std::string& key);

  Version version() const { return version_; }
  /// Each as members of an object, with a comma before them.
  std::string since(Version version) const;
  /// Those of that slot and later ones.
  std::string from(Slot slot) const;
  std::size_t count_from(Slot slot, bool only_broadcast = false) const;

  Version broadcast_version() const { return broadcast_version_; }
  /// As since(), for the pieces with a broadcast change, and for the views of `lots`. Each has its newest content.
  std::string broadcast_since(Version version, const std::vector<std::string>& lots) const;
  std::string broadcast_from(Slot slot) const;
  /// Whether the pieces with a broadcast change after that version have more than `bytes` bytes.
  bool broadcast_exceeds(Version version, std::size_t bytes) const;

 private:
  struct Piece {
    std::string member;  ///< with its key, if it has one
    Version version = 0;
    Slot slot;
    Version broadcast_version = 0;
    Slot broadcast_slot;
  };
  using Pieces = std::map<std::pair<std::string, std::string>, Piece>;
  static std::string members(std::vector<const Pieces::value_type*> pieces);

  Pieces pieces_;
  std::map<Version, const Pieces::value_type*> by_version_;
  std::map<Version, const Pieces::value_type*> by_broadcast_version_;
  Version version_ = 0;
  Version broadcast_version_ = 0;
};

}  // namespace gavel::web
