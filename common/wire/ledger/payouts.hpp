// Payout runs: settlements that are reserved, sent to the bank in one file, and booked together. Kinds 7160 to 7179,
// and 7190 to 7199.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/wire/ledger/messages.hpp"
#include "common/wire/people/bank_accounts.hpp"

namespace gavel::payouts {

using ledger::Amount;

inline constexpr Level kPayoutLevel = level_of(Feature::payout_runs);
inline constexpr Level kChecksLevel = level_of(Feature::checked_payouts);
inline constexpr std::size_t kMaxTransfers = 400;

/// The account from which the house pays.
struct HouseAccount {
  std::string account_holder = {};
  std::string iban = {};  ///< In upper case and without spaces, like `bic`.
  std::string bic = {};
  GAVEL_FIELDS(account_holder, iban, bic);
  bool operator==(const HouseAccount&) const = default;
};

/// The house's postal address, which a SEPA transfer needs if either bank is outside the European Economic Area.
struct PayerAddress {
  std::string street = {};
  std::string postcode = {};
  std::string town = {};
  std::string country = {};  ///< Two capitals, such as "DE". Empty if there is no address.
  GAVEL_FIELDS(street, postcode, town, country);
  bool operator==(const PayerAddress&) const = default;
};

enum class LotRisk : std::uint8_t {
  not_invoiced = 0,
  unpaid = 1,
  written_off = 2,
  disputed = 3,
  uncovered = 4,   ///< The invoice is paid, but its money is less than the payouts of its lots.
  paid_before = 5  ///< An earlier settlement paid the lot out, and that money has not returned.
};
constexpr bool is_known(LotRisk risk) { return risk <= LotRisk::paid_before; }
constexpr std::string_view words_for(LotRisk risk) {
  constexpr std::array<std::string_view, 6> kWords{"not invoiced", "unpaid",    "written off",
                                                   "disputed",     "uncovered", "paid before"};
  return kWords[static_cast<std::size_t>(risk)];
}

/// Why the house would pay for these lots with its own money.
struct LotWarning {
  LotRisk risk = LotRisk::unpaid;
  std::string document = {};  ///< The buyer's invoice, or the earlier settlement.
  std::vector<std::string> lots = {};
  bool since_run = false;  ///< The money was taken back, or paid out, after the run was created.
  GAVEL_FIELDS(risk, document, lots, since_run);
};

struct PayoutPart {
  std::string settlement = {};  ///< Its number.
  Amount amount = 0;
  GAVEL_FIELDS(settlement, amount);
};

/// One line of the bank file.
struct Payout {
  people::PersonId person = 0;
  people::BankAccount bank_account = {};  ///< Empty once the person is deleted.
  std::vector<PayoutPart> parts = {};
  Amount deducted = 0;  ///< Of the person's debts.
  bool returned = false;
  Amount amount() const {
    Amount sum = 0;
    for (const PayoutPart& part : parts) sum += part.amount;
    return sum;
  }
  GAVEL_FIELDS(person, bank_account, parts, deducted, returned);
};

enum class RunState : std::uint8_t { open = 0, confirmed = 1, cancelled = 2 };
constexpr bool is_known(RunState state) { return state <= RunState::cancelled; }
constexpr std::string_view words_for(RunState state) {
  constexpr std::array<std::string_view, 3> kWords{"open", "confirmed", "cancelled"};
  return kWords[static_cast<std::size_t>(state)];
}

struct PayoutRun {
  static constexpr std::uint64_t kKind = 7170;
  static constexpr Level kSince = kPayoutLevel;
  std::uint64_t run = 0;
  std::string reference = {};  ///< Identifies the file to the bank. Unlike `run`, it is not reused after a restore.
  RunState state = RunState::open;
  WallTime created = {};
  std::string day = {};  ///< On which the bank is to pay, such as "2027-01-31".
  Money total = {};
  bool sepa = false;
  HouseAccount house = {};
  std::uint32_t count = 0;
  std::vector<Payout> transfers = {};  ///< Numbered from 1.
  /// Only in the reply to ConfirmPayoutRun: the day of the payouts, if the closing date has moved them.
  std::string moved_to = {};
  /// Both the file and the booked payments have this reference.
  std::string reference_of(std::size_t transfer) const { return reference + "-" + std::to_string(transfer); }
  GAVEL_FIELDS(run, reference, state, created, day, total, sepa, house, count, transfers, moved_to);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::closed_periods) ? 11 : 10; }
};

// Commands.

/// Fails unless the account is still `seen`.
struct SetHouseAccount {
  static constexpr std::uint64_t kKind = 7160;
  static constexpr Level kSince = kPayoutLevel;
  HouseAccount house = {};
  HouseAccount seen = {};
  GAVEL_FIELDS(house, seen);
};
/// Each part must be its settlement's whole balance. The stored parts are what remains after the deduction.
struct CreatePayoutRun {
  static constexpr std::uint64_t kKind = 7161;
  static constexpr Level kSince = kPayoutLevel;
  Currency currency = {};
  std::string day = {};
  bool sepa = false;
  std::vector<Payout> transfers = {};
  GAVEL_FIELDS(currency, day, sepa, transfers);
};
struct ConfirmPayoutRun {
  static constexpr std::uint64_t kKind = 7162;
  static constexpr Level kSince = kPayoutLevel;
  std::uint64_t run = 0;
  WallTime date = {};            ///< When the money moved. 0: the run's day, or now if that is earlier.
  std::string recorded_by = {};  ///< The gateway fills it in.
  GAVEL_FIELDS(run, date, recorded_by);
};
struct CancelPayoutRun {
  static constexpr std::uint64_t kKind = 7163;
  static constexpr Level kSince = kPayoutLevel;
  std::uint64_t run = 0;
  GAVEL_FIELDS(run);
};
struct ReturnPayout {
  static constexpr std::uint64_t kKind = 7164;
  static constexpr Level kSince = kPayoutLevel;
  std::uint64_t run = 0;
  std::uint32_t transfer = 0;
  WallTime date = {};
  std::string recorded_by = {};
  GAVEL_FIELDS(run, transfer, date, recorded_by);
};
/// This is a command because the ledger notices a restore only when it applies one.
struct CheckRestore {
  static constexpr std::uint64_t kKind = 7165;
  static constexpr Level kSince = kPayoutLevel;
  bool checked = false;  ///< Staff have recorded every payout on their bank statement, which ends the warning.
  GAVEL_FIELDS(checked);
};
/// An empty address removes it. Runs keep the address that they were created with.
struct SetPayerAddress {
  static constexpr std::uint64_t kKind = 7175;
  static constexpr Level kSince = kChecksLevel;
  PayerAddress address = {};
  std::optional<PayerAddress> seen = {};  ///< If set, the command fails unless this is still the address.
  GAVEL_FIELDS(address, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_sepa_address) ? 2 : 1; }
};

using Command = std::variant<SetHouseAccount, CreatePayoutRun, ConfirmPayoutRun, CancelPayoutRun, ReturnPayout,
                             CheckRestore, SetPayerAddress>;

// Queries.

struct AskHouseAccount {
  static constexpr std::uint64_t kKind = 7166;
  static constexpr Level kSince = kPayoutLevel;
  GAVEL_FIELDS();
};
struct AskDueSettlements {
  static constexpr std::uint64_t kKind = 7167;
  static constexpr Level kSince = kPayoutLevel;
  ledger::DocumentId after = 0;
  bool with_checks = false;  ///< Also fills in `hold`, `unpaid` and `debt`.
  GAVEL_FIELDS(after, with_checks);
};
/// Newest first, without their transfers. With `person`, only the runs that pay that person, with those transfers.
struct AskPayoutRuns {
  static constexpr std::uint64_t kKind = 7168;
  static constexpr Level kSince = kPayoutLevel;
  std::uint64_t before = 0;
  people::PersonId person = 0;
  GAVEL_FIELDS(before, person);
};
struct AskPayoutRun {
  static constexpr std::uint64_t kKind = 7169;
  static constexpr Level kSince = kPayoutLevel;
  std::uint64_t run = 0;
  GAVEL_FIELDS(run);
};
struct AskPayerAddress {
  static constexpr std::uint64_t kKind = 7176;
  static constexpr Level kSince = kChecksLevel;
  std::uint64_t run = 0;  ///< 0: the address for new runs.
  GAVEL_FIELDS(run);
};

/// The response covers at least the first settlement, and ends before another sale. Ask again for the others.
struct AskPayoutChecks {
  static constexpr std::uint64_t kKind = 7177;
  static constexpr Level kSince = kChecksLevel;
  std::vector<std::string> settlements = {};
  std::uint64_t run = 0;  ///< The run that LotWarning::since_run refers to, or 0.
  GAVEL_FIELDS(settlements, run);
};

struct AskDisputedInvoices {
  static constexpr std::uint64_t kKind = 7178;
  static constexpr Level kSince = kChecksLevel;
  std::string sale = {};
  std::string invoice = {};  ///< Selects one invoice instead of a sale.
  GAVEL_FIELDS(sale, invoice);
};

inline constexpr std::size_t kMaxConsignors = 200;

/// Asks for all settlements of at most kMaxConsignors people, and their corrections. The response is
/// ConsignorStatements.
struct AskConsignorStatements {
  static constexpr std::uint64_t kKind = 7179;
  static constexpr Level kSince = level_of(Feature::paged_books);
  std::vector<people::PersonId> people = {};
  ledger::DocumentId after = 0;
  GAVEL_FIELDS(people, after);
};

using Question = std::variant<AskHouseAccount, AskDueSettlements, AskPayoutRuns, AskPayoutRun, AskPayerAddress,
                              AskPayoutChecks, AskDisputedInvoices, AskConsignorStatements>;

// Responses.

struct HouseAccountNow {
  static constexpr std::uint64_t kKind = 7171;
  static constexpr Level kSince = kPayoutLevel;
  HouseAccount house = {};
  GAVEL_FIELDS(house);
};
struct RestoreStatus {
  static constexpr std::uint64_t kKind = 7172;
  static constexpr Level kSince = kPayoutLevel;
  bool restored = false;  ///< The ledger was restored or recovered since staff last checked their payouts.
  GAVEL_FIELDS(restored);
};
/// A settlement that has money to pay out and is not reserved.
struct DueSettlement {
  ledger::DocumentId id = 0;
  std::string number = {};
  std::string sale = {};
  people::PersonId person = 0;  ///< 0 if the seller has no record.
  std::string name = {};
  Money balance = {};
  std::string hold = {};   ///< Why it must not be paid out.
  bool unpaid = false;     ///< The house does not have a buyer's money for one of its lots.
  Amount debt = 0;         ///< What the person owes in this currency, in all sales.
  WallTime returned = {};  ///< When a payout of it was last reversed, or 0.
  GAVEL_FIELDS(id, number, sale, person, name, balance, hold, unpaid, debt, returned);
};
struct DueSettlements {
  static constexpr std::uint64_t kKind = 7173;
  static constexpr Level kSince = kPayoutLevel;
  std::vector<DueSettlement> settlements = {};
  ledger::DocumentId next = 0;  ///< The `after` of the next page, or 0. A page can be empty although more follow.
  GAVEL_FIELDS(settlements, next);
};
struct PayoutRuns {
  static constexpr std::uint64_t kKind = 7174;
  static constexpr Level kSince = kPayoutLevel;
  std::vector<PayoutRun> runs = {};
  std::uint64_t next = 0;  ///< The `before` of the next page, or 0.
  GAVEL_FIELDS(runs, next);
};
struct PayerAddressNow {
  static constexpr std::uint64_t kKind = 7190;
  static constexpr Level kSince = kChecksLevel;
  PayerAddress address = {};
  GAVEL_FIELDS(address);
};

struct PayoutCheck {
  DueSettlement settlement = {};
  std::vector<LotWarning> warnings = {};
  people::BankAccount last_paid = {};  ///< Of the person's latest booked transfer that did not come back.
  people::BankAccount returned = {};   ///< Of their latest booked transfer, if it came back.
  std::uint64_t bank_line = 0;         ///< The open debit that causes the settlement's hold, or 0.
  GAVEL_FIELDS(settlement, warnings, last_paid, returned, bank_line);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::explained_debits) ? 5 : 4; }
};

struct PayoutChecks {
  static constexpr std::uint64_t kKind = 7191;
  static constexpr Level kSince = kChecksLevel;
  std::vector<PayoutCheck> checks = {};
  GAVEL_FIELDS(checks);
};

struct DisputedInvoice {
  ledger::DocumentId id = 0;
  Amount amount = 0;  ///< Of the open disputes of all card payments whose money reached the invoice.
  GAVEL_FIELDS(id, amount);
};

struct DisputedInvoices {
  static constexpr std::uint64_t kKind = 7192;
  static constexpr Level kSince = kChecksLevel;
  std::vector<DisputedInvoice> invoices = {};
  GAVEL_FIELDS(invoices);
};

struct ConsignorStatements {
  static constexpr std::uint64_t kKind = 7193;
  static constexpr Level kSince = level_of(Feature::paged_books);
  std::vector<ledger::Statement> statements = {};  ///< In the order of issue. A page can be empty.
  ledger::DocumentId next = 0;                     ///< The `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(statements, next);
};

/// For commands and queries. A refusal is ledger::Refused.
using Reply = std::variant<PayoutRun, HouseAccountNow, RestoreStatus, DueSettlements, PayoutRuns, PayerAddressNow,
                           PayoutChecks, DisputedInvoices, ConsignorStatements>;

}  // namespace gavel::payouts

GAVEL_CODECS(extern, gavel::payouts::Command);
GAVEL_CODECS(extern, gavel::payouts::Question);
GAVEL_CODECS(extern, gavel::payouts::Reply);
