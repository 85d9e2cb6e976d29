// The gateway's rules for the metadata group: sellers offer only their own items, and no client knows a sale's secret.
#include <variant>

#include "common/house/sale/proof.hpp"
#include "common/house/sale/receipt.hpp"
#include "common/house/sale/terms.hpp"
#include "common/text/text.hpp"
#include "common/wire/services/directory.hpp"
#include "node/access/rules.hpp"

namespace gavel::access {
namespace {

std::string name_seller(const Request& request, const customers::SessionNow& log_in) {
  auto command = wire::decode_any<directory::Command>(request.body);
  if (!command) return {};
  if (auto* add = std::get_if<directory::AddItem>(&*command)) {
    if (!is_admin(log_in)) add->seller = log_in.account;
  } else {
    auto& start = std::get<directory::StartAuction>(*command);
    const auto item = request.metadata.items.find(start.item);
    if (!is_admin(log_in) &&
        (item == request.metadata.items.end() || !request.names.are_alike(item->second.seller, log_in.account)))
      return gavel::quoted(start.item) + " is not an item of " + log_in.account +
             ". Only its seller or the auction house can start its auction";
    start.starter = log_in.account;
  }
  request.body = wire::encode_any(*command);
  return {};
}

/// The shop pays the account whose name looks like the seller's.
Ruling check_seller_name(const Request& request) {
  auto command = wire::decode_any<directory::Command>(request.body);
  if (!command) return {};
  if (const auto* add = std::get_if<directory::AddItem>(&*command))
    return check_name(request, add->seller, likeness_of(add->seller));
  return check_name(request, std::get<directory::StartAuction>(*command).starter);
}

void give_secret(const Request& request, const Bytes& secret) {
  auto command = wire::decode_any<directory::Command>(request.body);
  if (!command) return;
  auto& add = std::get<directory::AddSale>(*command);
  auto terms = sale::read_terms(add.terms);
  if (!terms) return;  // The metadata group reports the error.
  terms->secret = secret;
  terms->endorsement = request.node.sign(sale::endorsed_words(terms->sale, sale::signer_for(secret)));
  add.terms = wire::encode(*terms);
  request.body = wire::encode_any(*command);
}

Ruling attribute_directory_request(const Request& request) {
  if (request.kind == directory::AddSale::kKind)
    if (const auto secret = request.node.new_secret()) give_secret(request, *secret);
  if (request.claimant != nullptr) return check_seller_name(request);
  if (!request.has_name() || !request.log_in) return {};
  return forbid_if("sender_not_allowed"_code, name_seller(request, *request.log_in));
}

}  // namespace

const ServiceRules kDirectoryRules{.attribute = attribute_directory_request};

}  // namespace gavel::access
