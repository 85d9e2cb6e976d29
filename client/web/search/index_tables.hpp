// The tables of the search index. LotIndex owns their file, and catches the SQLite::Exception of these functions.
#pragma once

#include "client/web/search/lot_index.hpp"

namespace gavel::web {

/// Raise this when the tables, FoundLot or findable_words() change. An index of another format is built again.
inline constexpr int kIndexFormat = 4;

void create_index_tables(SQLite::Database& database);
std::map<std::string, std::string> indexed_versions(SQLite::Database& database);
void put_indexed_sale(SQLite::Database& database, const SaleToIndex& sale);
void remove_indexed_sale(SQLite::Database& database, const std::string& sale);
LotMatches find_indexed_lots(SQLite::Database& database, const LotQuery& query);

}  // namespace gavel::web
