// Finds the party behind a paddle, a seller's name or a document of one sale.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/party.hpp"

namespace gavel::sale {

/// Within a sale, sellers' names that differ only in the case of ASCII letters are one seller.
std::string folded_seller(std::string_view seller);
/// The key of a seller that names no account: a person for "person:17", and otherwise a typed name.
PartyKey typed_seller(const std::string& seller);
/// Whether this is the party's current key or an earlier one.
bool has_had(const SaleParty& party, const PartyKey& key);

/// All parties of one sale. Each search returns null if it finds nothing.
class Roster {
 public:
  explicit Roster(std::vector<SaleParty> parties);

  bool empty() const { return parties_.empty(); }
  const std::vector<SaleParty>& all() const { return parties_; }
  const SaleParty* holder(std::uint32_t paddle) const;
  const SaleParty* seller(std::string_view name) const;
  /// The bidder who has or had one of these keys. Prefers the holder of `paddle`, but the bidder may have a new one.
  const SaleParty* bidder(std::uint32_t paddle, const std::vector<PartyKey>& keys) const;

 private:
  std::vector<SaleParty> parties_;
  // The values are positions in parties_.
  std::map<std::uint32_t, std::size_t> by_paddle_;
  std::map<std::string, std::size_t> by_seller_;
  std::map<std::string, std::size_t> bidders_by_key_;
};

}  // namespace gavel::sale
