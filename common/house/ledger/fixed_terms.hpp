// Finds the terms that a line is priced with. A lot's first invoice fixes its tax table, and its first settlement fixes
// the consignor's standing commission. What staff set for the lot or the sale is never fixed.
#pragma once

#include <map>
#include <memory>
#include <set>

#include "common/house/ledger/books.hpp"
#include "common/house/ledger/standing_lines.hpp"

namespace gavel::ledger {

/// The keys that Books::tax_tables needs. Empty below feature level 5.
std::set<std::uint32_t> earlier_tax_revisions(const Books& books);

/// Chooses the commission of a lot whose `billing.commission` includes an agreement for its sale. `earlier` is the
/// lot's latest settlement with this consignor, or empty. Fails if that did not record its rate, and neither `standing`
/// nor `usual` explains its amount.
Result<LineTerms> commission_terms(const LotResult& lot, const std::optional<Bands>& standing, const Bands& usual,
                                   const StandingLine& earlier);
/// The commission in this consignor's agreement, if there is one.
std::optional<Bands> agreed_commission(const std::vector<Agreement>& agreements, const Party& consignor);

/// Keeps a reference to the books.
class FixedTerms {
 public:
  /// `kind` is `invoice` or `settlement`. With `reissue`, and below feature level 5, today's terms apply.
  FixedTerms(const Books& books, DocumentKind kind, bool reissue = false);

  struct Tax {
    std::shared_ptr<const TaxTable> table = {};
    std::optional<LineTerms> terms = {};  ///< What a line that is priced with the table records.
  };
  Tax tax_of(const LotResult& lot) const { return tax_of(Key{lot.lot, 0}); }
  Tax tax_of(const Extra& extra) const { return tax_of(Key{"", extra.id}); }

  /// The lot's latest line for this consignor, even if it was cancelled. Empty below feature level 5.
  StandingLine last_settled(const LotResult& lot) const;
  /// The line that a new settlement would have for this lot.
  Result<Line> proceeds_of(const LotResult& lot) const;

 private:
  /// A lot with its royalty, or an extra line.
  using Key = std::pair<std::string, std::uint64_t>;

  Tax tax_of(const Key& key) const;

  const Books& books_;
  bool reissue_;
  std::shared_ptr<const TaxTable> current_;
  std::map<std::uint32_t, std::shared_ptr<const TaxTable>> earlier_;
  std::map<Key, std::vector<StandingLine>> issued_;  ///< In the order of issue, including cancelled lines.
};

}  // namespace gavel::ledger
