// Tasks that decide who a bidder or a seller is.
#include "client/house/office/people/person_search.hpp"
#include "client/house/staff/merges.hpp"
#include "client/house/staff/parties.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

office::SalePeople people_of(TaskCall& call, cli::RemoteSale& sale) {
  return must(staff::read_for_review(call.cluster, sale, call.records));
}

struct PartyReview {
  std::vector<office::SellerMatch> sellers = {};
  std::vector<office::PartyFinding> findings = {};
  GAVEL_FIELDS(sellers, findings);
};

PartyReview review_sale(TaskCall& call, const NoFields& /*none*/) {
  cli::RemoteSale sale = call.open_sale();
  const office::SalePeople known = people_of(call, sale);
  return {office::match_sellers(known), office::review_parties(known)};
}

struct MatchRequest {
  bool add_missing = false;  ///< Adds a person for each typed name that resembles no record.
  GAVEL_FIELDS(add_missing);
};

PartyReview match_sale_sellers(TaskCall& call, const MatchRequest& request) {
  cli::RemoteSale sale = call.open_sale();
  std::vector<office::SellerMatch> matches = office::match_sellers(people_of(call, sale));
  for (office::SellerMatch& match : matches)
    if (match.is_account) match.person = 0;  // Without a preview, an account stays the seller.
  if (request.add_missing) must(staff::add_missing_sellers(call.cluster, matches));
  must(staff::link_sellers(call.cluster, sale, matches));
  return review_sale(call, {});
}

/// As sale::ConfirmParty.
struct PartyChoice {
  sale::Paddle paddle = 0;
  std::string seller = {};
  std::uint64_t person = 0;
  std::string account = {};
  GAVEL_FIELDS(paddle, seller, person, account);
};

PartyReview confirm_choice(TaskCall& call, const PartyChoice& choice) {
  cli::RemoteSale sale = call.open_sale();
  must(staff::confirm_party(call.cluster, sale, {choice.paddle, choice.seller, choice.person, choice.account}));
  return review_sale(call, {});
}

struct LikelyDuplicate {
  std::uint64_t id = 0;
  std::uint64_t other_id = 0;  ///< The older record.
  std::string reason = {};
  GAVEL_FIELDS(id, other_id, reason);
};
struct LikelyDuplicates {
  std::vector<LikelyDuplicate> duplicates = {};
  GAVEL_FIELDS(duplicates);
};

LikelyDuplicates find_duplicates(TaskCall& call, const NoFields& /*none*/) {
  const auto everyone = must(call.records.everyone(call.cluster));
  LikelyDuplicates found;
  for (const office::DuplicatePair& pair : office::likely_duplicates(everyone))
    found.duplicates.push_back({pair.newer->id, pair.older->id, pair.reason});
  return found;
}

struct MergePair {
  people::PersonId duplicate = 0;
  people::PersonId into = 0;
  GAVEL_FIELDS(duplicate, into);
};

staff::MergePreview preview_merge(TaskCall& call, const MergePair& pair) {
  return must(staff::preview_merge(call.cluster, pair.duplicate, pair.into));
}

staff::DetailConflicts complete_person(TaskCall& call, const staff::TypedDetails& typed) {
  return must(staff::complete_person(call.cluster, typed));
}

}  // namespace

void add_party_tasks(Routes& routes) {
  routes.push_back(task<review_sale>("GET", "/api/sales/{sale}/parties/review", Access::admin,
                                     "List unmatched sellers, and bidders and sellers whose identity is in doubt"));
  routes.push_back(task<match_sale_sellers>("POST", "/api/sales/{sale}/parties/match", Access::admin,
                                            "Match a sale's sellers to people"));
  routes.push_back(task<confirm_choice>("POST", "/api/sales/{sale}/parties/confirm", Access::admin,
                                        "Confirm who a paddle or a seller is"));
  routes.push_back(task<preview_merge>("GET", "/api/people/merge-preview", Access::admin,
                                       "List the details of which a merge can keep only one value"));
  routes.push_back(task<complete_person>("POST", "/api/people/complete", Access::clerk,
                                         "Fill the empty fields of a record, and list those that differ"));
  routes.push_back(task<find_duplicates>("GET", "/api/people/duplicates", Access::clerk,
                                         "List records that are probably the same person"));
}

}  // namespace gavel::web
