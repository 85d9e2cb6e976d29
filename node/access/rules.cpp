#include "node/access/rules.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "common/text/text.hpp"
#include "common/wire/kind_ranges.hpp"

namespace gavel::access {
namespace {

struct RulesOfKinds {
  wire::ServiceKinds kinds = {};
  const ServiceRules* rules = nullptr;
};

constexpr RulesOfKinds rules_of(std::string_view service, const ServiceRules* rules) {
  return {*std::ranges::find(wire::kServiceKinds, service, &wire::ServiceKinds::service), rules};
}

/// The services with bids come first.
constexpr std::array kRulesOfServices{rules_of("auction", &kAuctionRules), rules_of("sale", &kSaleRules),
                                      rules_of("chat", &kRoomRules),       rules_of("directory", &kDirectoryRules),
                                      rules_of("people", &kPeopleRules),   rules_of("ledger", &kLedgerRules)};
constexpr ServiceRules kNoRules;

}  // namespace

const ServiceRules& rules_for(std::uint64_t kind) {
  for (const RulesOfKinds& service : kRulesOfServices)
    if (service.kinds.contains(kind)) return *service.rules;
  return kNoRules;
}

bool depends_on_log_in(BytesView body) { return wire::claims_to_be<chat::Question>(body); }

Ruling require_payment_service(const Request& request) {
  if (request.node.takes_payments()) return {};
  return forbid_if("no_payment_service"_code, "this cluster has no payment service. Pay by bank transfer or in cash");
}

Ruling wait_for_sale() {
  return Denial{Denial::Type::busy,
                {},
                "this node has not received the sale's state yet. Check the sale's quorum with gavel health"};
}

Ruling check_name(const Request& request, std::string_view name, shop::Likeness likeness) {
  if (request.claimant == nullptr || name.empty() || name == request.claimant->login.account) return {};
  const auto [holder, doubt] = request.node.holder_of({std::string(name), std::move(likeness)});
  if (!doubt.empty()) return Denial{Denial::Type::busy, {}, std::string(doubt)};
  if (holder.empty() || holder == request.claimant->login.account) return {};
  return refuse_name(request, name);
}

Ruling refuse_name(const Request& request, std::string_view name) {
  if (const auto doubt = request.claimant->login.doubt; !doubt.empty())
    return Denial{Denial::Type::busy, {}, std::string(doubt)};
  return forbid_if("name_reserved"_code,
                   "cannot use the name " + gavel::quoted(name) +
                       ": it belongs to an account, or staff have registered it. Log in with gavel "
                       "login, choose another name, or ask the auction house to link the paddle to your account");
}

}  // namespace gavel::access
