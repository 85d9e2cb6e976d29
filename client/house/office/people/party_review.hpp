// Compares a sale's bidders and sellers with the people's records, and reports what staff should decide.
#pragma once

#include <string>
#include <vector>

#include "common/wire/people/person.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::office {

struct SalePeople {
  std::vector<SaleParty> parties = {};
  std::vector<sale::LotEntry> lots = {};
  std::vector<people::Person> people = {};
  std::vector<std::string> accounts = {};
};

/// A seller whom the catalogue does not name by ID.
struct SellerMatch {
  std::string seller = {};
  std::uint32_t lots = 0;
  std::uint64_t person = 0;  ///< 0 unless exactly one record is a safe match.
  std::string name = {};
  bool is_account = false;                     ///< The seller was an existing account when it was entered.
  std::vector<std::uint64_t> candidates = {};  ///< Without a match: the people among whom staff can choose.
  std::string what = {};                       ///< Why there is no match.
  GAVEL_FIELDS(seller, lots, person, name, is_account, candidates, what);
};
std::vector<SellerMatch> match_sellers(const SalePeople& sale);

struct PartyFinding {
  std::string finding = {};  ///< "name_only", "ambiguous", "like_consignor" or "own_lot".
  std::uint32_t paddle = 0;  ///< 0 for a seller.
  std::string name = {};     ///< Of the bidder or seller in the sale.
  std::string other = {};    ///< The account, the person, the consignor or the lot that the finding is about.
  std::string what = {};
  GAVEL_FIELDS(finding, paddle, name, other, what);
};
std::vector<PartyFinding> review_parties(const SalePeople& sale);

}  // namespace gavel::office
