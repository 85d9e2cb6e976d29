// What is unfinished in a period that staff are closing.
#pragma once

#include "client/house/staff/uninvoiced.hpp"
#include "common/wire/ledger/messages.hpp"

namespace gavel::staff {

struct OpenBankTotal {
  std::uint32_t count = 0;
  Money amount = {};  ///< Negative for debits.
  GAVEL_FIELDS(count, amount);
};
struct UnconfirmedRun {
  std::uint64_t run = 0;
  std::string day = {};
  Money total = {};
  GAVEL_FIELDS(run, day, total);
};
struct OpenWork {
  std::vector<OpenBankTotal> bank_lines = {};  ///< The debits and the credits of each currency.
  std::vector<UnconfirmedRun> payout_runs = {};
  std::vector<UninvoicedSale> uninvoiced = {};  ///< Of any date.
  GAVEL_FIELDS(bank_lines, payout_runs, uninvoiced);
};

/// Lists the lines and runs through `last_day`, such as "2026-12-31".
cli::ClusterResult<OpenWork> open_work(cli::Cluster& cluster, const std::string& last_day);
/// One doubt for each item.
wire::Doubts open_work_doubts(const OpenWork& work);

}  // namespace gavel::staff
