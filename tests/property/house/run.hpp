// One seeded run of a whole auction house.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/digest.hpp"
#include "common/base/level.hpp"

namespace gavel::house {

enum class Rule : std::uint8_t {
  person,   ///< A person pays for a lot once, gets back no more than they paid, and sees exactly their own documents.
  object,   ///< An object has at most one buyer, and its owner is owed the proceeds.
  billing,  ///< Billing again changes nothing unless a result or an agreed term changed.
  balance,  ///< Every balance can be brought to zero by documented commands.
  closing,  ///< The totals of a closed period never change.
  bank,     ///< Every debit is a line, and holds or warns a run. Once none is open, the books agree with the bank.
  doubt,    ///< No doubtful command passes unnamed, a refused one changes nothing, and a named one books once.
  payout  ///< No lot is paid out twice or without its buyer's money, except after that warning. Every paid lot can be.
};

struct Options {
  std::uint64_t seed = 1;
  Level level = kLevel;
  std::optional<Rule> only = {};  ///< Ignores violations of the other rules.
  bool reloads = true;            ///< A new leader starts from a snapshot.
  bool draws_corrections = true;  ///< Staff also unlink accounts and correct sellers.
  /// Adds the actions of bookkeeping, such as changed terms. Without them, a seed that found a fault stays the same.
  bool draws_bookkeeping = false;
  bool draws_payout_risks = false;     ///< In the same way, adds bank fees, large credits and changes to open runs.
  bool draws_closings = false;         ///< In the same way, days pass, and staff backdate entries and close periods.
  bool draws_statements = false;       ///< In the same way, the bank moves money that staff have not recorded.
  bool draws_unusual_payouts = false;  ///< In the same way, it also pays advances, rounded sums and cheques.
  bool draws_doubts = false;           ///< In the same way, staff repeat commands, and act despite open debits.
  bool prints_ledger = false;          ///< The story ends with the ledger even if the run passes.
  bool compares_reads = false;         ///< A second ledger reads whole sales, and must decide in the same way.
  /// These actions, by name, make up most of the run.
  std::set<std::string> focus = {};
};

struct Report {
  std::string failure = {};         ///< Empty if the run passed.
  std::optional<Rule> broken = {};  ///< Not set for other failures, such as a job that never ends.
  std::string story = {};
  /// How often each action succeeded, and each of their later effects was seen. It also lists those that never were.
  std::map<std::string, int> successes = {};
  std::vector<Digest> digests = {};  ///< Of each group at the end.
};

Report run(const Options& options);

}  // namespace gavel::house
