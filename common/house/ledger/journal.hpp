// The double-entry journal of documents and payments. The rows of each document and each payment add up to zero.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

enum class Account : std::uint8_t {
  buyers,      ///< What buyers owe.
  consignors,  ///< What settlements owe to consignors.
  unsettled,   ///< Hammer prices that are invoiced but not on a settlement yet.
  tax,
  royalties,
  premium,  ///< The first of the income accounts.
  commission,
  own_lots,
  donated_lots,
  shop,
  shipping,
  fees,
  discounts,
  donations,  ///< The last of the income accounts.
  bank,
  cash,
  card_online,
  card_terminal,
  cheques,
  transfers,  ///< Offsets and netting, which add up to zero.
  write_offs  ///< Balances that were cleared without a payment.
};
inline constexpr std::size_t kAccounts = static_cast<std::size_t>(Account::write_offs) + 1;
std::string_view words_for(Account account);
constexpr bool is_income(Account account) { return account >= Account::premium && account <= Account::donations; }
constexpr bool is_money(Account account) { return account >= Account::bank && account <= Account::cheques; }

/// The house charges output tax on what it sells, and pays input tax on what a consignor sells to it.
enum class TaxSide : std::uint8_t { output, input };

struct JournalRow {
  /// The same for all rows that balance each other, and in every export: "winter-0001" for a document, and
  /// "winter-0001/2" for its second payment.
  std::string transaction = {};
  WallTime time = {};
  std::string zone = {};
  std::string document = {};  ///< Its number.
  std::string entry = {};     ///< The kind of document, or "payment", "refund", "payout", "write-off" and so on.
  std::string sale = {};
  std::string party = {};
  std::string party_id = {};
  std::string vat_id = {};
  std::string lot = {};
  std::string description = {};
  Account account = Account::buyers;
  Amount amount = 0;  ///< Positive: debit. Negative: credit.
  Currency currency = {};
  std::string treatment = {};
  TaxRate tax_rate = {};
  TaxSide tax_side = TaxSide::output;
  std::string supply_code = {};  ///< Such as "taxed" or "export". Empty for a row that is neither a supply nor its tax.
  std::string original = {};     ///< The invoice or settlement that the row belongs to, also through a correction.
  bool is_consignors = false;    ///< That document is a settlement.
  std::uint64_t extra = 0;       ///< Line::extra.
  std::uint64_t payment = 0;     ///< Payment::id.
  WallTime supplied = {};        ///< The date of supply that the document prints. 0 for a payment.
};
/// In the order of time.
std::vector<JournalRow> journal_of(const std::vector<Statement>& statements);

/// Where the money of one currency goes. `invoiced` always equals the sum of the next five fields.
struct Summary {
  Currency currency = {};
  Amount invoiced = 0;   ///< Invoices less credit notes.
  Amount settled = 0;    ///< Settlements less their corrections.
  Amount unsettled = 0;  ///< Hammer prices that still need a settlement.
  Amount income = 0;
  Amount tax = 0;
  Amount royalties = 0;
  Amount buyers_owe = 0;          ///< Less `to_refund`.
  Amount owed_to_consignors = 0;  ///< Less `to_reclaim`.
  Amount written_off = 0;         ///< What the house has lost by write-offs. `income` is before this.
  Amount to_refund = 0;           ///< The excess on invoices.
  Amount to_reclaim = 0;          ///< What consignors owe on settlements.

  Amount to_collect() const { return buyers_owe + to_refund; }
  Amount to_pay_out() const { return owed_to_consignors + to_reclaim; }
};
/// One for each currency.
std::vector<Summary> summaries_of(const std::vector<Statement>& statements);

}  // namespace gavel::ledger
