// The lines of invoices or settlements that no correction has cancelled.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// What a line charges for. Each item stands on at most one invoice and one settlement.
using Item = std::tuple<LineKind, std::string, std::uint64_t>;
inline Item item_of(const Line& line) { return {line.kind, line.lot, line.extra}; }

/// An allowance, or a lot's share of a discount (reductions.hpp).
inline bool is_reduction(const Line& line) {
  return line.kind == LineKind::allowance || (line.kind == LineKind::discount && !line.lot.empty());
}

/// Points into the statements that it was found in.
struct StandingLine {
  const Statement* statement = nullptr;
  const Line* line = nullptr;
};
using StandingLines = std::map<Item, StandingLine>;

/// `kind` is `invoice` or `settlement`. The statements are those of one sale, in the order of issue. Reductions are
/// not items.
StandingLines standing_lines(const std::vector<Statement>& statements, DocumentKind kind);

}  // namespace gavel::ledger
