// Writes a payout run for the bank. The same run always gives the same bytes.
#pragma once

#include <string>
#include <vector>

#include "client/house/office/books/flat_row.hpp"
#include "common/wire/ledger/payouts.hpp"

namespace gavel::office {

/// Whether a SEPA file can name this account and its holder.
bool is_sepa_account(const people::BankAccount& account);
/// The format is pain.001.001.09.
Bytes sepa_file(const payouts::PayoutRun& run, const payouts::PayerAddress& address);
Bytes payout_csv(const payouts::PayoutRun& run);

cli::Row payout_run_row(const payouts::PayoutRun& run);
/// One row for each transfer.
std::vector<FlatRow> payout_transfer_rows(const payouts::PayoutRun& run);

}  // namespace gavel::office
