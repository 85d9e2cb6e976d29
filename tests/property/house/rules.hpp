// The checkers of the rules in run.hpp. The `check_` functions that take papers expect that all jobs have ended,
// and that staff have just billed and settled everything.
#pragma once

#include <set>
#include <string>

#include "common/wire/ledger/payouts.hpp"
#include "tests/property/house/paperwork.hpp"

namespace gavel::house {

void check_people(World& world, const Papers& papers);
/// The numbers of the documents in a visitor's account. None may be another person's, even while jobs are running.
std::set<std::string> documents_seen_by(World& world, const Papers& papers, const Human& human, const Login& login);

void check_objects(World& world, const Papers& papers);
/// This holds after every action.
void check_single_offer(World& world);

/// Checks the documents from the position `first_new` on, which are those of this round.
void check_billing(World& world, const Papers& papers, std::size_t first_new);
void check_fixed_terms(World& world, const Papers& papers);

/// What staff are shown before they pay this settlement, or export the run that pays it.
payouts::PayoutCheck shown_before_payout(World& world, const std::string& settlement, std::uint64_t run = 0);
/// Without `is_billed`, documents can be out of date, so a paid lot may be on hold.
void check_payouts(World& world, const Papers& papers, bool is_billed);
/// The codes of the doubts that the documents alone justify for a payout of this one.
std::set<std::string> payout_doubts(const Papers& papers, const Paper& settlement);

/// Sends a command. If it has doubts, checks wrong answers, and returns the response to the right ones.
Bytes send_with_doubts(World& world, Group& to, BytesView command);

/// No bank line may be open.
void check_bank_account(World& world);

/// Pays, refunds, pays out and reclaims what the ledger shows as open, without --force and without write-offs.
void clear_balances(World& world);
void check_balances(World& world, const Papers& papers);

}  // namespace gavel::house
