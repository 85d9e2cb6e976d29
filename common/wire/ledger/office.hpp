// The ledger's messages for the back office: settings, extra lines, agreements, corrections by hand and deliveries.
// Kinds 7350 to 7449. Only AskTaxTable is public.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/ledger/closing.hpp"
#include "common/wire/ledger/pledges.hpp"
#include "common/wire/ledger/records.hpp"
#include "common/wire/ledger/standing_terms.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::ledger {

/// Limits of one sale.
inline constexpr std::size_t kMaxExtras = 20'000;
inline constexpr std::size_t kMaxAgreements = 20'000;
/// The most elements of each list in SaleEntries.
inline constexpr std::uint32_t kEntriesPerPage = 256;

/// Whether a cashier may add this line.
inline bool is_cashiers_line(const Extra& extra) {
  return extra.paddle != 0 && extra.treatment.empty() &&
         (extra.kind == LineKind::donation || extra.kind == LineKind::shipping);
}

// Commands.

/// Replaces the settings. Their `revision` must be the current one.
struct PutSettings {
  static constexpr std::uint64_t kKind = 7350;
  static constexpr Level kSince = 3;
  Settings settings = {};
  GAVEL_FIELDS(settings);
};
/// The ledger chooses the ID.
struct AddExtra {
  static constexpr std::uint64_t kKind = 7351;
  static constexpr Level kSince = 3;
  Extra extra = {};
  std::string idempotency_key = {};  ///< As in RecordPayment.
  wire::Despite despite = {};
  GAVEL_FIELDS(extra, idempotency_key, despite);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::doubts) ? 3 : has(level, Feature::ledger_corrections) ? 2 : 1;
  }
};
/// If the line is on a document, the next billing or settling corrects that document.
struct RemoveExtra {
  static constexpr std::uint64_t kKind = 7352;
  static constexpr Level kSince = 3;
  std::string sale = {};
  std::uint64_t id = 0;
  bool by_clerk = false;  ///< The gateway sets it for a cashier, who may not remove an invoiced line.
  GAVEL_FIELDS(sale, id, by_clerk);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::sale_day) ? 3 : 2; }
};
/// Replaces the agreement with that buyer or consignor. One without a tax status and a commission removes it.
struct PutAgreement {
  static constexpr std::uint64_t kKind = 7353;
  static constexpr Level kSince = 3;
  Agreement agreement = {};
  std::string seen = {};  ///< If set, the command fails unless this is still the TermsVersion.
  GAVEL_FIELDS(agreement, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_edits) ? 2 : 1; }
};
/// Issues a credit note or a settlement correction. Without lots or an amount, it cancels the whole document.
struct CorrectDocument {
  static constexpr std::uint64_t kKind = 7354;
  static constexpr Level kSince = 3;
  std::string document = {};  ///< Its number.
  std::vector<std::string> lots = {};
  Amount amount = 0;  ///< Including tax.
  std::string reason = {};
  std::string idempotency_key = {};  ///< As in RecordPayment.
  wire::Despite despite = {};
  GAVEL_FIELDS(document, lots, amount, reason, idempotency_key, despite);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::doubts) ? 6 : has(level, Feature::ledger_corrections) ? 5 : 4;
  }
};
/// Records that invoiced lots were collected or shipped, or takes that back.
struct MarkLots {
  static constexpr std::uint64_t kKind = 7355;
  static constexpr Level kSince = 3;
  std::string sale = {};
  std::vector<std::string> lots = {};  ///< Empty: all lots of `paddle` that are still waiting.
  Paddle paddle = 0;
  Handover state = Handover::collected;
  std::string note = {};
  bool allow_unpaid = false;
  bool force = false;  ///< Releases the lots although their invoice is outdated or its payment is disputed.
  wire::Despite despite = {};
  GAVEL_FIELDS(sale, lots, paddle, state, note, allow_unpaid, force, despite);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::doubts) ? 8 : has(level, Feature::ledger_corrections) ? 7 : 6;
  }
};
/// The number of one of the journal's accounts in the house's chart of accounts.
struct AccountNumber {
  std::string account = {};  ///< Such as "premium".
  std::string tax_code =
      {};  ///< Only rows with this tax code, such as "output-19", or "output" for any rate. Empty: all.
  std::string number = {};
  GAVEL_FIELDS(account, tax_code, number);
};
/// Sets these numbers and keeps all others. An empty `number` removes one.
struct SetAccountNumbers {
  static constexpr std::uint64_t kKind = 7390;
  static constexpr Level kSince = level_of(Feature::journal_accounts);
  std::vector<AccountNumber> numbers = {};
  GAVEL_FIELDS(numbers);
};
using OfficeCommand =
    std::variant<PutSettings, AddExtra, RemoveExtra, PutAgreement, CorrectDocument, MarkLots, SetAccountNumbers,
                 SetDefaultTerms, SetStandingTerms, AddPledge, RemovePledge, CancelPledge, SetClosingDate>;

// Replies.

struct OfficeRefused {
  static constexpr std::uint64_t kKind = 7380;
  static constexpr Level kSince = 3;
  std::string message = {};
  bool not_found = false;
  std::string code = {};  ///< See refusal_code.hpp.
  wire::Doubts doubts = {};
  GAVEL_FIELDS(message, not_found, code, doubts);
  static constexpr std::size_t fields_at(Level at) {
    return has(at, Feature::doubts) ? 4 : has(at, Feature::refusal_codes) ? 3 : 2;
  }
};
struct OfficeDone {
  static constexpr std::uint64_t kKind = 7381;
  static constexpr Level kSince = 3;
  std::uint64_t extra = 0;             ///< The ID of a new extra line.
  std::string document = {};           ///< The number of a new correction.
  std::vector<std::string> lots = {};  ///< The lots that were marked.
  GAVEL_FIELDS(extra, document, lots);
};
using OfficeReply = std::variant<OfficeRefused, OfficeDone>;

// Queries.

struct AskSettings {
  static constexpr std::uint64_t kKind = 7400;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// For the mailer, which may not read the other settings.
struct AskHouseLanguage {
  static constexpr std::uint64_t kKind = 7403;
  static constexpr Level kSince = level_of(Feature::mail_languages);
  GAVEL_FIELDS();
};
struct AskTaxTable {
  static constexpr std::uint64_t kKind = 7401;
  static constexpr Level kSince = 3;
  std::optional<std::uint32_t> revision = {};  ///< Selects the table that this revision of the settings had.
  GAVEL_FIELDS(revision);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::fixed_terms) ? 1 : 0; }
};
struct AskSaleEntries {
  static constexpr std::uint64_t kKind = 7402;
  static constexpr Level kSince = 3;
  std::string sale = {};
  std::uint32_t from = 0;              ///< Skips this many elements of each list.
  std::vector<std::string> lots = {};  ///< If there are any, the reply has only their handovers.
  GAVEL_FIELDS(sale, from, lots);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::doubts) ? 3 : 2; }
};
struct AskAccountNumbers {
  static constexpr std::uint64_t kKind = 7391;
  static constexpr Level kSince = level_of(Feature::journal_accounts);
  GAVEL_FIELDS();
};
/// For the cashier's desk. Send sale::PassResults first, so that the ledger has the latest results.
struct AskBuyerAccount {
  static constexpr std::uint64_t kKind = 7443;
  static constexpr Level kSince = level_of(Feature::sale_day);
  std::string sale = {};
  Paddle paddle = 0;
  std::string tax_exemption = {};  ///< The buyer's, for the tax of the drafts.
  GAVEL_FIELDS(sale, paddle, tax_exemption);
};
using OfficeQuestion =
    std::variant<AskSettings, AskTaxTable, AskSaleEntries, AskAccountNumbers, AskBuyerAccount, AskDefaultTerms,
                 AskStandingTerms, AskPledges, AskTermsVersion, AskClosingDate, AskHouseLanguage>;

// Responses.

struct SettingsNow {
  static constexpr std::uint64_t kKind = 7420;
  static constexpr Level kSince = 3;
  Settings settings = {};
  GAVEL_FIELDS(settings);
};
struct HouseLanguage {
  static constexpr std::uint64_t kKind = 7423;
  static constexpr Level kSince = level_of(Feature::mail_languages);
  std::string language = {};  ///< Of documents, such as "de" or "en-US". Empty if the house has chosen none.
  GAVEL_FIELDS(language);
};
struct TaxTableNow {
  static constexpr std::uint64_t kKind = 7421;
  static constexpr Level kSince = 3;
  TaxTable table = {};
  GAVEL_FIELDS(table);
};
/// A page of what staff have entered for a sale.
struct SaleEntries {
  static constexpr std::uint64_t kKind = 7422;
  static constexpr Level kSince = 3;
  std::vector<Extra> extras = {};
  std::vector<Agreement> agreements = {};
  std::vector<Delivery> deliveries = {};
  std::uint32_t next = 0;  ///< The `from` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(extras, agreements, deliveries, next);
};
struct AccountNumbers {
  static constexpr std::uint64_t kKind = 7392;
  static constexpr Level kSince = level_of(Feature::journal_accounts);
  std::vector<AccountNumber> numbers = {};
  GAVEL_FIELDS(numbers);
};
/// One buyer's invoices and credit notes in one sale, as that buyer may see them.
struct BuyerAccount {
  static constexpr std::uint64_t kKind = 7444;
  static constexpr Level kSince = level_of(Feature::sale_day);
  std::vector<Statement> documents = {};
  std::vector<Document> drafts = {};  ///< What billing this buyer would issue now.
  std::vector<Delivery> deliveries = {};
  GAVEL_FIELDS(documents, drafts, deliveries);
};
using OfficeAnswer = std::variant<OfficeRefused, SettingsNow, TaxTableNow, SaleEntries, AccountNumbers, BuyerAccount,
                                  DefaultTerms, StandingTermsList, Pledges, TermsVersion, ClosingDate, HouseLanguage>;

}  // namespace gavel::ledger

GAVEL_CODECS(extern, gavel::ledger::OfficeCommand);
GAVEL_CODECS(extern, gavel::ledger::OfficeReply);
GAVEL_CODECS(extern, gavel::ledger::OfficeQuestion);
GAVEL_CODECS(extern, gavel::ledger::OfficeAnswer);
