#include "client/web/feed/board.hpp"

#include <algorithm>

#include "client/web/api/json.hpp"

namespace gavel::web {

bool Board::put(const std::string& section, const std::string& key, std::string json, Slot slot) {
  if (!key.empty()) json.insert(0, text_of(key) + ':');
  const auto place = pieces_.try_emplace({section, key}).first;
  Piece& piece = place->second;
  if (piece.member == json) {
    piece.slot = std::max(piece.slot, slot);  // another server may have shown something else in between
    return false;
  }
  by_version_.erase(piece.version);
  piece = {std::move(json), ++version_, slot};
  by_version_[version_] = &*place;
  return true;
}

void Board::touch(const std::string& section, const std::string& key, Slot slot) {
  if (const auto piece = pieces_.find({section, key}); piece != pieces_.end())
    piece->second.slot = std::max(piece->second.slot, slot);
}

void Board::drop(const std::string& section, const std::string& key) {
  if (const auto gone = pieces_.extract({section, key})) by_version_.erase(gone.mapped().version);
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

std::size_t Board::count_from(Slot slot) const {
  return static_cast<std::size_t>(
      std::ranges::count_if(pieces_, [slot](const auto& piece) { return piece.second.slot >= slot; }));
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
