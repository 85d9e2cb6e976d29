#include "common/database/answers.hpp"

#include <SQLiteCpp/SQLiteCpp.h>

#include <utility>
#include <vector>

#include "common/wire/codec.hpp"

namespace gavel::database {
namespace {

struct KeptEvent {
  Bytes body;
  Bytes topic;
  bool replaces = false;
  GAVEL_FIELDS(body, topic, replaces);
};
struct KeptEvents {
  std::vector<KeptEvent> events;
  Digest checksum = {};  ///< Of the row. Absent in rows of earlier levels.
  GAVEL_FIELDS(events, checksum);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 1 : 2; }
};

Digest row_checksum(Slot slot, std::uint64_t number, const Outcome& outcome) {
  const Digest seed{outcome.digest.value ^ (slot.value << 20U) ^ number};
  Digest checksum = digest_of(seed, outcome.reply);
  for (const auto& event : outcome.events) {
    checksum.value += event.replaces ? 1 : 0;
    checksum = digest_of(digest_of(checksum, event.topic), event.body);
  }
  return checksum;
}

Bytes bytes_of(const SQLite::Column& column) {
  const auto* const bytes = static_cast<const char*>(column.getBlob());
  return bytes != nullptr ? Bytes(bytes, static_cast<std::size_t>(column.getBytes())) : Bytes();
}

}  // namespace

Place place_of(const SQLite::Statement& row, int column) {
  return {Slot{static_cast<std::uint64_t>(row.getColumn(column).getInt64())},
          Digest{static_cast<std::uint64_t>(row.getColumn(column + 1).getInt64())}};
}

Bytes events_column(Slot slot, std::uint64_t number, const Outcome& outcome, Level level) {
  if (outcome.events.empty() && level < 3) return {};
  KeptEvents kept;
  for (const auto& event : outcome.events) kept.events.push_back({event.body, event.topic, event.replaces});
  if (level >= 3) kept.checksum = row_checksum(slot, number, outcome);
  return wire::encode(kept);
}

std::optional<Outcome> outcome_of(const SQLite::Statement& row) {
  const Place place = place_of(row, 0);
  Outcome outcome{bytes_of(row.getColumn(3)), {}, place.digest};
  const Bytes column = bytes_of(row.getColumn(4));
  if (column.empty()) return outcome;
  auto kept = wire::decode<KeptEvents>(column);
  if (!kept) return std::nullopt;
  for (auto& event : kept->events)
    outcome.events.push_back({std::move(event.body), std::move(event.topic), event.replaces});
  const auto number = static_cast<std::uint64_t>(row.getColumn(2).getInt64());
  if (kept->checksum && kept->checksum != row_checksum(place.slot, number, outcome)) return std::nullopt;
  return outcome;
}

}  // namespace gavel::database
