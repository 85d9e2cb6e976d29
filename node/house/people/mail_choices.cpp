#include "node/house/people/mail_choices.hpp"

namespace gavel::mail {
namespace {

constexpr std::uint32_t bit_of(Kind kind) { return 1U << static_cast<unsigned>(kind); }

}  // namespace

Choices::Choices(SQLite::Database& database, shop::RowSum& sum)
    : rows_(database, sum),
      links_(database, sum,
             "CREATE INDEX IF NOT EXISTS mail_links_by_person ON mail_unsubscribe_links (person);"
             "CREATE INDEX IF NOT EXISTS mail_links_by_expiry ON mail_unsubscribe_links (expires)"),
      links_of_(database, "WHERE person = ? ORDER BY hash"),
      expired_links_(database, "WHERE expires <= ? ORDER BY expires, hash LIMIT 2") {}

bool Choices::wants(std::uint64_t person, Kind kind) const {
  return !is_optional(kind) || (row_of(person).kinds_off & bit_of(kind)) == 0;
}

MailPreferences Choices::preferences_of(std::uint64_t person) const {
  MailPreferences preferences;
  for (std::size_t number = 0; number < kKindNames.size(); ++number)
    if (const auto kind = static_cast<Kind>(number); is_optional(kind))
      (wants(person, kind) ? preferences.on : preferences.off).push_back(kind);
  return preferences;
}

void Choices::choose(std::uint64_t person, Kind kind, bool wanted) {
  if (!is_optional(kind)) return;
  ChoiceRow row = row_of(person);
  row.kinds_off = wanted ? row.kinds_off & ~bit_of(kind) : row.kinds_off | bit_of(kind);
  save(row);
}

void Choices::record_outbid(std::uint64_t person, WallTime now) {
  ChoiceRow row = row_of(person);
  row.last_outbid = now;
  save(row);
}

void Choices::add_link(WallTime now, const Bytes& hash, std::uint64_t person, Kind kind) {
  // Each new link removes two expired ones, which bounds the table without a timer.
  for (const UnsubscribeRow& expired : expired_links_.all(now)) links_.remove(expired);
  if (!links_.find(shop::Blob{hash})) links_.insert({{hash}, person, kind, now + kLinkLifetime});
}

std::optional<UnsubscribeRow> Choices::find_link(WallTime now, const Bytes& hash) const {
  auto link = links_.find(shop::Blob{hash});
  if (link && link->expires <= now) link.reset();
  return link;
}

void Choices::forget(std::uint64_t person) {
  if (const auto row = rows_.find(person)) rows_.remove(*row);
  for (const UnsubscribeRow& link : links_of_.all(person)) links_.remove(link);
}

void Choices::merge(std::uint64_t duplicate, std::uint64_t into) {
  if (const auto former = rows_.find(duplicate)) {
    ChoiceRow row = row_of(into);
    row.kinds_off |= former->kinds_off;
    save(row);
    rows_.remove(*former);
  }
  for (const UnsubscribeRow& link : links_of_.all(duplicate))
    links_.update(link, {link.hash, into, link.kind, link.expires});
}

void Choices::save(const ChoiceRow& row) {
  if (const auto before = rows_.find(row.person))
    rows_.update(*before, row);
  else
    rows_.insert(row);
}

}  // namespace gavel::mail
