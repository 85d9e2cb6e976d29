#include "common/house/ledger/standing_lines.hpp"

namespace gavel::ledger {

StandingLines standing_lines(const std::vector<Statement>& statements, DocumentKind kind) {
  StandingLines standing;
  for (const Statement& statement : statements) {
    if (is_for_consignor(statement.document.kind) != is_for_consignor(kind)) continue;
    for (const Line& line : statement.document.lines) {
      if (is_reduction(line)) continue;
      if (statement.document.kind == kind)
        standing[item_of(line)] = {&statement, &line};
      else
        standing.erase(item_of(line));
    }
  }
  return standing;
}

}  // namespace gavel::ledger
