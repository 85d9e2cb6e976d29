// Terms that outlast a sale: the house's defaults, and what it has agreed with a consignor. These messages belong to
// the families of office.hpp, except for ImportStandingTerms.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/sale/terms.hpp"

namespace gavel::ledger {

/// With these limits, all standing terms fit into one response.
inline constexpr std::size_t kMaxStandingTerms = 5'000;
inline constexpr std::size_t kMaxStandingBands = 8;

/// Replaces the terms that a new sale starts with. Their ID, title and keys are ignored. No terms remove the defaults.
struct SetDefaultTerms {
  static constexpr std::uint64_t kKind = 7430;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  std::optional<sale::Terms> terms = {};
  std::string seen = {};  ///< If set, the command fails unless this is still the TermsVersion.
  GAVEL_FIELDS(terms, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_edits) ? 2 : 1; }
};
struct AskDefaultTerms {
  static constexpr std::uint64_t kKind = 7431;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  GAVEL_FIELDS();
};
struct DefaultTerms {
  static constexpr std::uint64_t kKind = 7432;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  std::optional<sale::Terms> terms = {};
  GAVEL_FIELDS(terms);
};

/// Whether a settlement adds the treatment's payout rate to the hammer price.
enum class ConsignorVat : std::uint8_t { by_vat_id = 0, yes = 1, no = 2 };
constexpr bool is_known(ConsignorVat vat) { return vat <= ConsignorVat::no; }
inline constexpr std::array<std::string_view, 3> kConsignorVatNames{"default", "yes", "no"};
constexpr std::string_view words_for(ConsignorVat vat) { return kConsignorVatNames[static_cast<std::size_t>(vat)]; }

/// A consignor's terms in every sale. A lot's own commission and an agreement for one sale take precedence.
struct StandingTerms {
  std::uint64_t person = 0;
  std::optional<sale::Bands> commission = {};
  std::string currency = {};             ///< A commission of several bands applies only to sales in this currency.
  std::optional<ConsignorVat> vat = {};  ///< The ledger stores `by_vat_id` as no value.
  GAVEL_FIELDS(person, commission, currency, vat);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::stored_tax_facts) ? 4 : 3; }
};
/// Terms without a commission remove the stored one. Terms without `vat` keep it, because older clients omit it.
struct SetStandingTerms {
  static constexpr std::uint64_t kKind = 7433;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  StandingTerms terms = {};
  std::string seen = {};  ///< If set, the command fails unless this is still the TermsVersion.
  GAVEL_FIELDS(terms, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_edits) ? 2 : 1; }
};
/// A batch of up to people::kPage rows (see requests/batches.hpp). The reply is Finished or Refused.
struct ImportStandingTerms {
  static constexpr std::uint64_t kKind = 7189;
  static constexpr Level kSince = level_of(Feature::batched_people);
  std::vector<SetStandingTerms> rows = {};
  GAVEL_FIELDS(rows);
};
struct AskStandingTerms {
  static constexpr std::uint64_t kKind = 7434;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  std::uint64_t person = 0;  ///< 0 lists all.
  GAVEL_FIELDS(person);
};
/// Sorted by person, after merges.
struct StandingTermsList {
  static constexpr std::uint64_t kKind = 7435;
  static constexpr Level kSince = level_of(Feature::sale_preparation);
  std::vector<StandingTerms> terms = {};
  GAVEL_FIELDS(terms);
};

/// The version covers a sale's agreements. Read it before the record that you edit.
struct AskTermsVersion {
  static constexpr std::uint64_t kKind = 7436;
  static constexpr Level kSince = level_of(Feature::checked_edits);
  std::string sale = {};  ///< If empty, it covers the default and standing terms instead.
  GAVEL_FIELDS(sale);
};
struct TermsVersion {
  static constexpr std::uint64_t kKind = 7437;
  static constexpr Level kSince = level_of(Feature::checked_edits);
  std::string version = {};
  GAVEL_FIELDS(version);
};

}  // namespace gavel::ledger
