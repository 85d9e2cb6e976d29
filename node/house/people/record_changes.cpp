#include "node/house/people/record_changes.hpp"

#include "common/wire/family.hpp"
#include "common/wire/people/record_changes.hpp"
#include "common/wire/visit.hpp"
#include "node/house/people/mistakes.hpp"

namespace gavel::people {

struct RecordChangeRow {
  static constexpr std::string_view kTable = "record_changes";
  static constexpr Level kTableLevel = level_of(Feature::office_queries);
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t number = 0;
  PersonId person = 0;
  std::uint64_t digest = 0;  ///< Of the times and IDs of all changes up to this one.
  GAVEL_FIELDS(number, person, digest);

  RecordsMark mark() const { return {.number = number, .digest = digest}; }
};

namespace {

class RecordChangeLog final : public Part {
 public:
  RecordChangeLog(SQLite::Database& database, shop::RowSum& sum, const Records& records)
      : sum_(sum),
        records_(records),
        rows_(database, sum),
        latest_(database, "ORDER BY number DESC LIMIT 1"),
        after_(database, "WHERE number > ? ORDER BY number LIMIT ?") {}

  std::optional<Bytes> apply(const Context& /*context*/, BytesView /*command*/) override { return {}; }

  std::optional<Bytes> query(BytesView question) const override {
    if (!wire::claims_to_be<RecordChangesQuestion>(question)) return {};
    const wire::Decoded<RecordChangesQuestion> asked(question);
    if (!asked) return {};
    return wire::visit<Bytes>(*asked, [this](const AskChangedPeople& ask) {
      return wire::encode_as<RecordChangesAnswer>(changes_since(ask.since));
    });
  }

  void on_change(const Context& context, const Person& /*before*/, const Person& after) override {
    append(context, after.id);
  }
  void on_merge(const Context& context, PersonId duplicate, PersonId /*into*/) override {
    if (!broken(Mistake::hides_merged_record)) append(context, duplicate);
  }

  std::uint64_t count() const override { return rows_.count(); }

 private:
  void append(const Context& context, PersonId person) {
    if (!has(context.level, Feature::office_queries)) return;
    const RecordChangeRow last = latest_.first().value_or(RecordChangeRow{});
    const std::string change = std::to_string(context.time.micros) + ' ' + std::to_string(person);
    const std::uint64_t number = last.number + 1;
    const std::uint64_t digest = broken(Mistake::repeats_marks) ? 1 : digest_of(Digest{last.digest}, change).value;
    rows_.insert({.number = number, .person = person, .digest = digest});
    if (number <= kRetainedRecordChanges) return;
    if (const auto oldest = rows_.find(number - kRetainedRecordChanges)) rows_.remove(*oldest);
  }

  /// Changes below feature level 8 are not logged. While the log is empty, only the digest of the whole database can
  /// show that the records are the same.
  RecordsMark current_mark() const {
    const auto last = latest_.first();
    return last ? last->mark() : RecordsMark{.digest = shop::digest_from(sum_.stored()).value};
  }

  ChangedPeople changes_since(const RecordsMark& since) const {
    const RecordsMark now = current_mark();
    const auto seen = rows_.find(since.number);
    if (since != (seen ? seen->mark() : now)) return {.through = now};
    ChangedPeople page{.knows_mark = true, .through = since};
    for (const RecordChangeRow& row : after_.all(since.number, kPage)) {
      Person person = records_.find(row.person).value_or(Person{});
      if (person.id == row.person && person.state != State::deleted)
        page.people.push_back(std::move(person));
      else
        page.removed.push_back(row.person);
      page.through = row.mark();
    }
    page.more = page.through != now;
    return page;
  }

  const shop::RowSum& sum_;
  const Records& records_;
  shop::Table<RecordChangeRow> rows_;
  shop::Selection<RecordChangeRow> latest_;
  shop::Selection<RecordChangeRow> after_;
};

}  // namespace

std::unique_ptr<Part> record_change_log(SQLite::Database& database, shop::RowSum& sum, const Records& records) {
  return std::make_unique<RecordChangeLog>(database, sum, records);
}

}  // namespace gavel::people
