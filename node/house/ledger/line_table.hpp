// The stored lines of bank statements, and their links to transfers. The tables are empty below feature level 8.
#pragma once

#include <optional>

#include "common/wire/ledger/statement_lines.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

class LineTable {
 public:
  LineTable(SQLite::Database& database, shop::RowSum& sum);

  std::optional<StatementLine> find(std::uint64_t id) const;
  std::optional<StatementLine> with_key(const std::string& key) const;
  std::uint64_t last_id() const { return last_id_.value_or(std::uint64_t{0}); }
  StatementLines page(const AskStatementLines& ask) const;
  /// The open lines that fit a document or a run, oldest first.
  std::vector<StatementLine> fitting() const;
  /// Oldest first.
  std::vector<StatementLine> open_debits() const;
  std::vector<StatementLine> dismissed_debits() const;
  bool is_linked(TransferId transfer) const { return links_.find(transfer).has_value(); }

  /// Adds or replaces the line. A closed line and an unmatched debit lose their name and text.
  void put(StatementLine line);
  /// Opens the line, and frees its transfers to explain other lines.
  void reopen(StatementLine line);

  std::uint64_t count() const { return rows_.count() + links_.count() + debits_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "statement_lines";
    static constexpr Level kTableLevel = level_of(Feature::open_bank_lines);
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 2;
    std::uint64_t id = 0;
    std::string line = {};  ///< Its key.
    bool is_open = false;
    bool fits = false;
    shop::Blob record = {};
    GAVEL_FIELDS(id, line, is_open, fits, record);
  };
  struct LinkRow {
    static constexpr std::string_view kTable = "statement_links";
    static constexpr Level kTableLevel = level_of(Feature::open_bank_lines);
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    TransferId transfer = 0;
    std::uint64_t line = 0;
    GAVEL_FIELDS(transfer, line);
  };
  /// The fields that a debit has gained with feature level 10. Most lines have no such row.
  struct DebitRow {
    static constexpr std::string_view kTable = "statement_debits";
    static constexpr Level kTableLevel = level_of(Feature::explained_debits);
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint64_t line = 0;
    shop::Blob people = {};
    bool is_advance = false;
    WallTime dismissed_by_name = {};
    GAVEL_FIELDS(line, people, is_advance, dismissed_by_name);
  };

  StatementLine line_in(const Row& row) const;

  shop::Table<Row> rows_;
  shop::Table<LinkRow> links_;
  shop::Table<DebitRow> debits_;
  shop::Selection<Row> with_key_;
  shop::Selection<Row> page_;
  shop::Selection<Row> open_page_;
  shop::Selection<Row> fitting_;
  shop::Statement last_id_;
};

}  // namespace gavel::ledger
