// Compares what the house has received for each lot of a sale with what it pays out for it.
#pragma once

#include <functional>
#include <optional>
#include <span>

#include "common/house/ledger/received_money.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "common/wire/ledger/payouts.hpp"

namespace gavel::ledger {

using payouts::LotRisk;
using payouts::LotWarning;

/// What the payout runs add to the books. Both functions are optional.
struct RunFacts {
  /// What an open run is paying on this settlement.
  std::function<Amount(const Document&)> in_open_run = {};
  /// Whether the payment was booked after the creation of the run that is being checked.
  std::function<bool(const Payment&)> is_since_run = {};
};

/// Reads the documents once, so that checking every settlement takes linear time. It keeps pointers to them.
class LotFunds {
 public:
  LotFunds(const std::vector<Statement>& statements, const Disputes& disputes, Level level);

  /// The settlement's lines for sold lots that no correction has cancelled.
  std::span<const StandingLine> lots_on(const Statement& settlement) const;
  const StandingLines& invoiced() const { return invoiced_; }
  const StandingLines& settled() const { return settled_; }
  const ReceivedMoney& received(const Statement& invoice) const { return received_.at(&invoice); }
  /// Every invoice and settlement that has had this lot, in the order of issue.
  std::span<const Statement* const> history_of(const std::string& lot, std::uint64_t extra = 0) const;

  /// Nothing if the house has the buyer's money for this lot. `advanced` is the part of the invoice's money that the
  /// house supplied itself.
  std::optional<LotWarning> missing_money(const std::string& lot, Amount advanced = 0) const;
  /// Whether money has left the lot's invoices since the run was created.
  bool was_taken_back(const std::string& lot, const RunFacts& runs) const;
  /// The shop's invoices do not name lots, so its settlements are checked only for earlier payouts.
  std::vector<LotWarning> warnings_for(const Statement& settlement, const RunFacts& runs = {}) const;

 private:
  StandingLines invoiced_;
  StandingLines settled_;
  std::map<const Statement*, std::vector<StandingLine>> lots_;
  std::map<const Statement*, ReceivedMoney> received_;
  std::map<const Statement*, Amount> payouts_;  ///< By invoice: the proceeds of its settled lots.
  std::map<std::pair<std::string, std::uint64_t>, std::vector<const Statement*>> history_;
};

/// A warning without lots if this is a settlement whose seller has, or is about to get, more than it still states.
std::optional<LotWarning> excess_payout(const Statement& earlier, const RunFacts& runs);
/// Joins the warnings that differ only in their lots.
std::vector<LotWarning> grouped_warnings(std::vector<LotWarning> warnings);
/// Such as "lots 1, 2: invoice winter-0001 is unpaid".
std::string describe_warning(const LotWarning& warning);

}  // namespace gavel::ledger
