// Fetches from the ledger and the house's profile what an export prints. A failure throws.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/cli/commands.hpp"
#include "client/documents/artwork.hpp"
#include "client/office/books/ledger_books.hpp"
#include "client/remote/sale_calls.hpp"

namespace gavel::cli {

/// Every result is empty if the cluster has no ledger.
class LedgerDocuments {
 public:
  /// `in_file` is a sale that was read from a backup. It has documents only if it is archived.
  explicit LedgerDocuments(Context& context, SaleCalls* in_file = nullptr);

  /// The documents of one sale, or of all sales and the shop. With `or_own`, a user who is not staff gets their own.
  office::Statements of_sale(const std::optional<std::string>& sale, bool or_own = true);
  std::vector<ledger::Delivery> deliveries(const std::string& sale);
  /// Empty for a user who is not staff.
  const ledger::Issuer& issuer();
  std::vector<ledger::AccountNumber> account_numbers();

  office::Brand brand();
  office::PrintOptions options_for(const ledger::Document& document);
  /// Gives a list the house's name, logo and paper size.
  office::Document on_house_paper(office::Document list);

 private:
  Context& context_;
  SaleCalls* in_file_;
  FileClient files_;
  std::optional<documents::Artwork> artwork_;
  std::optional<GroupId> group_;
  std::optional<ledger::Issuer> issuer_;
};

}  // namespace gavel::cli
