#include "client/web/feed/board.hpp"

#include <algorithm>

#include "client/web/api/json.hpp"

namespace gavel::web {

bool Board::put(const std::string& section, const std::string& key, std::string json, Slot slot, Reach reach) {
  if (!key.empty()) json.insert(0, text_of(key) + ':');
  const auto place = pieces_.try_emplace({section, key}).first;
  Piece& piece = place->second;
  if (reach == Reach::everyone) piece.broadcast_slot = std::max(piece.broadcast_slot, slot);
  if (piece.member == json) {
    piece.slot = std::max(piece.slot, slot);  // another server may have shown something else in between
    return false;
  }
  by_version_.erase(piece.version);
  piece.member = std::move(json);
  piece.version = ++version_;
  piece.slot = slot;
  by_version_[version_] = &*place;
  if (reach == Reach::everyone) {
    by_broadcast_version_.erase(piece.broadcast_version);
    piece.broadcast_version = broadcast_version_ = version_;
    by_broadcast_version_[version_] = &*place;
  }
  return true;
}

void Board::touch(const std::string& section, const std::string& key, Slot slot) {
  const auto piece = pieces_.find({section, key});
  if (piece == pieces_.end()) return;
  piece->second.slot = std::max(piece->second.slot, slot);
  piece->second.broadcast_slot = std::max(piece->second.broadcast_slot, slot);
}

void Board::drop(const std::string& section, const std::string& key) {
  const auto gone = pieces_.extract({section, key});
  if (!gone) return;
  by_version_.erase(gone.mapped().version);
  by_broadcast_version_.erase(gone.mapped().broadcast_version);
}

std::string Board::since(Version version) const {
  std::vector<const Pieces::value_type*> changed;
  for (auto at = by_version_.upper_bound(version); at != by_version_.end(); ++at) changed.push_back(at->second);
  return members(std::move(changed));
}

std::string Board::from(Slot slot) const {
  std::vector<const Pieces::value_type*> changed;
  for (const auto& piece : pieces_)
    if (piece.second.slot >= slot) changed.push_back(&piece);
  return members(std::move(changed));
}

std::size_t Board::count_from(Slot slot, bool only_broadcast) const {
  return static_cast<std::size_t>(std::ranges::count_if(pieces_, [=](const auto& piece) {
    return (only_broadcast ? piece.second.broadcast_slot : piece.second.slot) >= slot;
  }));
}

std::string Board::broadcast_since(Version version, const std::vector<std::string>& lots) const {
  std::vector<const Pieces::value_type*> changed;
  for (auto at = by_broadcast_version_.upper_bound(version); at != by_broadcast_version_.end(); ++at)
    changed.push_back(at->second);
  for (const std::string& lot : lots)
    if (const auto view = pieces_.find({"views", lot});
        view != pieces_.end() && view->second.broadcast_version <= version)
      changed.push_back(&*view);
  return members(std::move(changed));
}

std::string Board::broadcast_from(Slot slot) const {
  std::vector<const Pieces::value_type*> changed;
  for (const auto& piece : pieces_)
    if (piece.second.broadcast_slot >= slot) changed.push_back(&piece);
  return members(std::move(changed));
}

bool Board::broadcast_exceeds(Version version, std::size_t bytes) const {
  std::size_t total = 0;
  for (auto at = by_broadcast_version_.upper_bound(version); at != by_broadcast_version_.end() && total <= bytes; ++at)
    total += at->second->second.member.size();
  return total > bytes;
}

std::string Board::members(std::vector<const Pieces::value_type*> pieces) {
  std::sort(pieces.begin(), pieces.end(), [](const auto* one, const auto* other) { return one->first < other->first; });
  std::string out;
  for (std::size_t i = 0; i < pieces.size(); ++i) {
    const auto& [section, key] = pieces[i]->first;
    out += ',';
    if (i == 0 || pieces[i - 1]->first.first != section)
      out.append("\"").append(section).append(key.empty() ? "\":" : "\":{");
    out += pieces[i]->second.member;
    if (!key.empty() && (i + 1 == pieces.size() || pieces[i + 1]->first.first != section)) out += '}';
  }
  return out;
}

}  // namespace gavel::web
