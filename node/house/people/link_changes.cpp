#include "node/house/people/link_changes.hpp"

#include <algorithm>

#include "common/base/features.hpp"
#include "common/wire/people/link_changes.hpp"
#include "common/wire/visit.hpp"

namespace gavel::people {

/// The latest change of one person's links.
struct LinkChangeRow {
  static constexpr std::string_view kTable = "link_changes";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  PersonId person = 0;
  std::uint64_t version = 0;
  GAVEL_FIELDS(person, version);
};

/// A link that staff have undone, with the last version at which it held. A group that has missed it, such as a
/// restored sale, must still apply it, because the account's paddles and consignments stay with the person.
struct EndedLinkRow {
  static constexpr std::string_view kTable = "ended_links";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t version = 0;
  PersonId person = 0;
  std::string account = {};
  GAVEL_FIELDS(version, person, account);
};

namespace {

/// Versions follow the clock, so that they also rise after a restore. A person whose links date from before feature
/// level 4 has no row, and counts as a change whose version is their ID. All such versions are below this one.
constexpr std::uint64_t kFirstTimedVersion = std::uint64_t{1} << 40U;

class LinkChangeLog final : public Part {
 public:
  LinkChangeLog(SQLite::Database& database, shop::RowSum& sum, const Records& records)
      : records_(records),
        rows_(database, sum, "CREATE INDEX IF NOT EXISTS link_changes_by_version ON link_changes (version);"),
        ended_(database, sum),
        ended_from_(database, "WHERE version >= ? ORDER BY version"),
        latest_(database, "SELECT max(version) FROM link_changes"),
        timed_(database,
               "SELECT person, version FROM link_changes WHERE version > ?1 AND (?3 = 0 OR version < ?3) AND "
               "(version >= ?2 OR +person IN (SELECT person FROM merged_ids)) ORDER BY version LIMIT 200"),
        untimed_(database,
                 "SELECT id, id FROM people WHERE id > ?1 AND "
                 "((?2 = 0 AND account != '') OR id IN (SELECT person FROM merged_ids)) "
                 "AND id NOT IN (SELECT person FROM link_changes) ORDER BY id LIMIT 200") {}

  std::optional<Bytes> apply(const Context& /*context*/, BytesView /*command*/) override { return {}; }

  std::optional<Bytes> query(BytesView question) const override {
    if (!wire::claims_to_be<ChangesQuestion>(question)) return {};
    const auto ask = wire::decode_any<ChangesQuestion>(question);
    if (!ask) return {};
    return wire::visit<Bytes>(*ask, [this](const AskLinkChanges& links) {
      return wire::encode_any(ChangesAnswer(LinkChangesPage{changes(links)}));
    });
  }

  void on_change(const Context& context, const Person& before, const Person& after) override {
    if (!has(context.level, Feature::party_ids)) return;
    if (after.state == State::deleted)
      for (const EndedLinkRow& row : ended_from_.all(0))
        if (row.person == after.id || std::ranges::count(before.merged_ids, row.person) > 0) ended_.remove(row);
    // The ledger erases a deleted person's bank account from its payout runs.
    const bool reports_deletion = has(context.level, Feature::payout_runs) && after.state == State::deleted;
    if (before.account == after.account && before.merged_ids == after.merged_ids && !reports_deletion) return;
    const std::uint64_t version = std::max(latest_.value_or(std::uint64_t{0}) + 1, version_at(context.time) + 1);
    if (const auto row = rows_.find(after.id)) {
      if (!before.account.empty() && after.account.empty() && after.state != State::deleted)
        ended_.insert({row->version, after.id, before.account});
      rows_.remove(*row);
    }
    rows_.insert({after.id, version});
  }

  std::uint64_t count() const override { return rows_.count() + ended_.count(); }

 private:
  static std::uint64_t version_at(WallTime time) {
    return kFirstTimedVersion + static_cast<std::uint64_t>(time.micros);
  }

  LinkChanges changes(const AskLinkChanges& ask) const {
    LinkChanges page{ask.after, ask.after};
    std::size_t bytes = 0;
    const auto add = [&](const SQLite::Statement& row) {
      if (bytes >= wire::kMaxRequestBytes / 2) return;
      PersonId id = 0;
      shop::read(row.getColumn(0), id);
      shop::read(row.getColumn(1), page.through);
      const Person person = records_.find(id).value_or(Person{});
      page.people.push_back({person.id, person.account, person.merged_ids, person.state == State::deleted});
      bytes += wire::encode(page.people.back()).size();
    };
    const std::uint64_t since = ask.accounts_since.micros <= 0 ? 0 : version_at(ask.accounts_since);
    if (ask.after < kFirstTimedVersion) untimed_.each(add, ask.after, since);
    const auto ended = ended_from_.first(std::max(ask.after + 1, since));
    if (page.people.empty()) timed_.each(add, ask.after, since, ended.value_or(EndedLinkRow{}).version);
    // An ended link has its own page, because a group applies a whole page if it lacks any change in it.
    if (page.people.empty() && ended) {
      const Person person = records_.find(ended->person).value_or(Person{});
      return {ask.after, ended->version, {{person.id, ended->account, person.merged_ids}}};
    }
    // Moving past what was skipped spares the next query from reading it again.
    if (page.people.empty()) page.through = std::max({ask.after, kFirstTimedVersion, latest_.value_or(ask.after)});
    return page;
  }

  const Records& records_;
  shop::Table<LinkChangeRow> rows_;
  shop::Table<EndedLinkRow> ended_;
  shop::Selection<EndedLinkRow> ended_from_;
  shop::Statement latest_;
  shop::Statement timed_;
  shop::Statement untimed_;
};

}  // namespace

std::unique_ptr<Part> link_change_log(SQLite::Database& database, shop::RowSum& sum, const Records& records) {
  return std::make_unique<LinkChangeLog>(database, sum, records);
}

}  // namespace gavel::people
