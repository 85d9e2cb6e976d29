// A page's data, as keyed pieces of JSON of which only the latest value is kept. A watcher gets the pieces that changed
// since its last version, or since a log index if it comes from another server. Watchers therefore need no queues.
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
  /// Marks a piece that has no index in the group's log. It is sent again after every reconnection.
  static constexpr Slot kUnplaced{~std::uint64_t{0}};

  /// On the selective feed, a change reaches either everyone (a broadcast) or only the followers of its lot.
  enum class Reach : std::uint8_t { everyone, followers };

  /// With an empty key, the piece is the whole section. Returns false if nothing changed.
  bool put(const std::string& section, const std::string& key, std::string json, Slot slot = kUnplaced,
           Reach reach = Reach::everyone);
  /// As put() with the JSON that the piece already has.
  void touch(const std::string& section, const std::string& key, Slot slot);
  /// Removes a piece without notifying the watchers that already have it.
  void drop(const std::string& section, const std::string& key);

  Version version() const { return version_; }
  /// The pieces that changed after `version`, as JSON object members with a leading comma.
  std::string since(Version version) const;
  /// The same for the pieces that changed at or after this log index.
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
    std::string member;  ///< The JSON, preceded by the piece's key if it has one.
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
