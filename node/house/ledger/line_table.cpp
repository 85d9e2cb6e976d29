#include "node/house/ledger/line_table.hpp"

#include <cstdint>
#include <utility>

#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

struct PeopleOfDebit {
  std::vector<std::uint64_t> ids = {};
  GAVEL_FIELDS(ids);
};

}  // namespace

LineTable::LineTable(SQLite::Database& database, shop::RowSum& sum)
    : rows_(database, sum,
            "CREATE INDEX IF NOT EXISTS statement_lines_by_line ON statement_lines (line);"
            "CREATE INDEX IF NOT EXISTS statement_lines_by_state ON statement_lines (is_open, id, fits);"),
      links_(database, sum),
      debits_(database, sum),
      with_key_(database, "WHERE line = ?"),
      page_(database, "WHERE id > ? ORDER BY id LIMIT ?"),
      open_page_(database, "WHERE is_open = 1 AND id > ? ORDER BY id LIMIT ?"),
      fitting_(database, "WHERE is_open = 1 AND fits = 1 ORDER BY id"),
      last_id_(database, "SELECT max(id) FROM statement_lines") {}

StatementLine LineTable::line_in(const Row& row) const {
  auto line = decoded<StatementLine>(row.record);
  if (line.amount.minor > 0) return line;
  if (const auto debit = debits_.find(row.id)) {
    line.people = decoded<PeopleOfDebit>(debit->people).ids;
    line.is_advance = debit->is_advance;
    line.dismissed_by_name = debit->dismissed_by_name;
  }
  return line;
}

std::optional<StatementLine> LineTable::find(std::uint64_t id) const {
  const auto row = rows_.find(id);
  return row ? std::optional(line_in(*row)) : std::nullopt;
}

std::optional<StatementLine> LineTable::with_key(const std::string& key) const {
  const auto row = with_key_.first(key);
  return row ? std::optional(line_in(*row)) : std::nullopt;
}

StatementLines LineTable::page(const AskStatementLines& ask) const {
  constexpr std::size_t kLinesPerPage = 1'000;
  constexpr std::size_t kBytesPerPage = 200'000;
  StatementLines found;
  std::size_t bytes = 0;
  for (const Row& row : (ask.only_open ? open_page_ : page_).all(ask.after, kLinesPerPage)) {
    if (ask.only_open && !row.fits && shop::broken(shop::Mistake::hides_unmatched_debits)) continue;
    found.lines.push_back(line_in(row));
    bytes += row.record.bytes.size();
    if (found.lines.size() < kLinesPerPage && bytes < kBytesPerPage) continue;
    found.next = row.id;
    break;
  }
  return found;
}

std::vector<StatementLine> LineTable::dismissed_debits() const {
  std::vector<StatementLine> lines;
  const auto keep = [&](const Row& row) {
    if (const auto line = decoded<StatementLine>(row.record);
        line.state == BankLineState::dismissed && line.amount.minor < 0)
      lines.push_back(line_in(row));
  };
  page_.each(keep, std::int64_t{0}, std::int64_t{-1});
  return lines;
}

std::vector<StatementLine> LineTable::fitting() const {
  std::vector<StatementLine> lines;
  for (const Row& row : fitting_.all()) lines.push_back(line_in(row));
  return lines;
}

std::vector<StatementLine> LineTable::open_debits() const {
  std::vector<StatementLine> lines;
  for (const Row& row : open_page_.all(0, INT64_MAX))
    if (StatementLine line = line_in(row); line.amount.minor < 0) lines.push_back(std::move(line));
  return lines;
}

void LineTable::put(StatementLine line) {
  const bool is_open = line.state == BankLineState::open;
  if (!is_open || is_unmatched_debit(line)) {
    line.name.clear();
    line.text.clear();
  }
  for (const TransferId transfer : line.transfers) links_.insert_if_new({transfer, line.id});
  if (const auto before = debits_.find(line.id)) debits_.remove(*before);
  if (!line.people.empty() || line.dismissed_by_name != WallTime{})
    debits_.insert({.line = line.id,
                    .people = {wire::encode(PeopleOfDebit{std::exchange(line.people, {})})},
                    .is_advance = std::exchange(line.is_advance, false),
                    .dismissed_by_name = std::exchange(line.dismissed_by_name, {})});
  const bool fits = !line.documents.empty() || !line.runs.empty();
  put_row(rows_, rows_.find(line.id), Row{line.id, line.key, is_open, fits, {wire::encode(line)}});
}

void LineTable::reopen(StatementLine line) {
  for (const TransferId transfer : line.transfers)
    if (const auto link = links_.find(transfer); link && link->line == line.id) links_.remove(*link);
  line.transfers.clear();
  line.state = BankLineState::open;
  line.dismissed_by_name = {};
  put(std::move(line));
}

}  // namespace gavel::ledger
