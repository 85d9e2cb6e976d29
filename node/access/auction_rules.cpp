// The gateway's rules for single auctions: an account bids in its own name, within its limit, and not on its own item.
#include <variant>

#include "common/text/text.hpp"
#include "common/wire/services/auction.hpp"
#include "node/access/rules.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::access {
namespace {

/// Reads the bidder's name without decoding the bid. Returns nothing for another message or an unusual encoding.
std::optional<BytesView> bidder_in(BytesView body) {
  wire::Cursor cursor(body);
  std::size_t fields = 0;
  std::uint64_t kind = 0;
  BytesView name;
  const bool bids = cursor.array(fields) && cursor.number(kind) && kind == auction::Bid::kKind &&
                    cursor.array(fields) && cursor.bin(name);
  return bids ? std::optional(name) : std::nullopt;
}

std::string above_limit(const Money& amount, const std::string& account, const Money& limit) {
  if (limit.minor == 0 || cluster::broken(cluster::Mistake::knows_no_limit)) return {};
  if (amount.currency != limit.currency)
    return "the limit of " + account + " is in " + std::string(limit.currency.code()) + ", so it allows no bid in " +
           std::string(amount.currency.code()) + ". Ask the auction house to change the limit";
  if (amount.minor <= limit.minor) return {};
  return "the limit of " + account + " is " + format(limit) + ", which does not cover " + format(amount) +
         ". Ask the auction house to raise it";
}

std::string name_auction_sender(const Request& request) {
  const auto* lot = auction_of(request.metadata, request.group);
  if (const auto bidder = bidder_in(request.body);
      bidder && !request.log_in && lot && !request.names.are_alike(*bidder, lot->terms.seller))
    return {};
  auto command = wire::decode_any<auction::Command>(request.body);
  if (!command) return {};
  auto* bid = std::get_if<auction::Bid>(&*command);
  std::string& name = *std::visit([](auto& one) { return name_in(one); }, *command);
  if (bid && lot && request.names.are_alike(request.log_in ? request.log_in->account : name, lot->terms.seller)) {
    name = lot->terms.seller;  // The auction refuses this name.
  } else if (request.log_in) {
    const auto profile = shop::in_effect(request.log_in->profile, request.metadata.rules);
    if (bid)
      if (auto objection = above_limit(bid->amount, request.log_in->account, profile.limit); !objection.empty())
        return objection;
    if (!cluster::broken(cluster::Mistake::believes_names))
      name = request.row.subject.is_alias && !profile.alias.empty() ? profile.alias : request.log_in->account;
  } else {
    return {};
  }
  request.body = wire::encode_any(*command);
  return {};
}

Ruling check_auction_name(const Request& request) {
  if (const auto bidder = bidder_in(request.body)) return check_name(request, *bidder);
  auto command = wire::decode_any<auction::Command>(request.body);
  return command ? check_name(request, *std::visit([](auto& one) { return name_in(one); }, *command)) : Ruling();
}

Ruling attribute_auction_request(const Request& request) {
  if (!request.has_name()) return {};
  if (request.claimant != nullptr)
    if (auto denial = check_auction_name(request)) return denial;
  return forbid_if("sender_not_allowed"_code, name_auction_sender(request));
}

}  // namespace

const ServiceRules kAuctionRules{.attribute = attribute_auction_request};

}  // namespace gavel::access
