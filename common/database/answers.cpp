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
struct KeptOutcome {
  Bytes reply;
  std::vector<KeptEvent> events;
  Digest digest;
  GAVEL_FIELDS(reply, events, digest);
};
struct KeptOutcomes {
  std::vector<KeptOutcome> outcomes;
  GAVEL_FIELDS(outcomes);
};
struct KeptEvents {
  std::vector<KeptEvent> events;
  Digest checksum = {};  ///< Of the row. Absent in rows of earlier levels.
  Bytes earlier = {};    ///< The KeptOutcomes of the commands before the row's last one, if there are any.
  GAVEL_FIELDS(events, checksum, earlier);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 1 : 3; }
};

template <class To, class From>
std::vector<To> events_as(std::vector<From> events) {
  std::vector<To> converted;
  converted.reserve(events.size());
  for (From& event : events) converted.push_back({std::move(event.body), std::move(event.topic), event.replaces});
  return converted;
}

Digest row_checksum(Slot slot, std::uint64_t number, const Outcome& outcome, BytesView earlier) {
  const Digest seed{outcome.digest.value ^ (slot.value << 20U) ^ number};
  Digest checksum = digest_of(seed, outcome.reply);
  for (const auto& event : outcome.events) {
    checksum.value += event.replaces ? 1 : 0;
    checksum = digest_of(digest_of(checksum, event.topic), event.body);
  }
  return earlier.empty() ? checksum : digest_of(checksum, earlier);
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

Bytes events_column(Slot slot, std::uint64_t number, const Outcome& outcome, std::span<Outcome> earlier, Level level) {
  if (outcome.events.empty() && level < 3) return {};
  KeptEvents kept{events_as<KeptEvent>(outcome.events)};
  if (!earlier.empty()) {
    KeptOutcomes all;
    all.outcomes.reserve(earlier.size());
    for (Outcome& one : earlier)
      all.outcomes.push_back({std::move(one.reply), events_as<KeptEvent>(std::move(one.events)), one.digest});
    kept.earlier = wire::encode(all);
  }
  if (level >= 3) kept.checksum = row_checksum(slot, number, outcome, kept.earlier);
  return wire::encode(kept);
}

std::vector<Outcome> outcomes_of(const SQLite::Statement& row) {
  const Place place = place_of(row, 0);
  Outcome last{bytes_of(row.getColumn(3)), {}, place.digest};
  const Bytes column = bytes_of(row.getColumn(4));
  if (column.empty()) return {last};
  auto kept = wire::decode<KeptEvents>(column);
  if (!kept) return {};
  last.events = events_as<ServiceEvent>(std::move(kept->events));
  const auto number = static_cast<std::uint64_t>(row.getColumn(2).getInt64());
  if (kept->checksum && kept->checksum != row_checksum(place.slot, number, last, kept->earlier)) return {};
  std::vector<Outcome> outcomes;
  if (!kept->earlier.empty()) {
    auto earlier = wire::decode<KeptOutcomes>(kept->earlier);
    if (!earlier) return {};
    for (KeptOutcome& one : earlier->outcomes)
      outcomes.push_back({std::move(one.reply), events_as<ServiceEvent>(std::move(one.events)), one.digest});
  }
  outcomes.push_back(std::move(last));
  return outcomes;
}

}  // namespace gavel::database
