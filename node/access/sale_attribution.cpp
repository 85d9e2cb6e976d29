#include "node/access/sale_attribution.hpp"

#include <variant>

#include "common/sale/receipt.hpp"
#include "common/sale/terms.hpp"
#include "common/wire/services/directory.hpp"
#include "node/services/text.hpp"

namespace gavel::access {
namespace {

template <class Message>
std::string attribute_to_bidder(Message& message, const customers::SessionNow* log_in,
                                const directory::HouseRules& rules) {
  const bool own = log_in && message.bidder == log_in->account;
  if constexpr (requires { message.vouched; }) message.vouched = own;
  if (!log_in) return {};
  if constexpr (requires { message.cover; })
    message.cover = own ? shop::in_effect(log_in->profile, rules).limit : Money{};
  if constexpr (requires { message.via; })
    message.via = own ? sale::Via::online : std::max(message.via, sale::Via::absentee);
  if (own) return {};
  if constexpr (std::same_as<Message, sale::Enrol> || std::same_as<Message, sale::Pay>)
    return "that is for " + gavel::quoted(message.bidder) + " to do, and " + log_in->account + " is logged in";
  return objection_to({Least::house, "acting for other bidders"}, {.log_in = log_in, .needs_account = true}, rules);
}

template <class Family>
std::string attribute_among(Bytes& body, const customers::SessionNow* log_in, const directory::HouseRules& rules) {
  auto message = wire::decode_any<Family>(body);
  if (!message) return {};
  std::string objection;
  std::visit(
      [&](auto& one) {
        if constexpr (requires { one.bidder; }) objection = attribute_to_bidder(one, log_in, rules);
      },
      *message);
  body = wire::encode_any(*message);
  return objection;
}

}  // namespace

std::string attribute_in_sale(Bytes& body, const customers::SessionNow* log_in, const directory::HouseRules& rules) {
  if (wire::claims_to_be<sale::Question>(body)) return attribute_among<sale::Question>(body, log_in, rules);
  if (log_in && wire::claims_to_be<sale::Command>(body)) return attribute_among<sale::Command>(body, log_in, rules);
  return {};
}

void give_secret(Bytes& body, const Bytes& secret, const std::function<Bytes(BytesView)>& sign) {
  const auto command = wire::decode_any<directory::Command>(body);
  if (!command) return;
  auto terms = sale::read_terms(std::get<directory::AddSale>(*command).terms);
  if (!terms) return;  // the directory says why
  terms->secret = secret;
  terms->endorsement = sign ? sign(sale::endorsed_words(terms->sale, sale::signer_for(secret))) : Bytes();
  body = wire::encode_any(directory::Command{directory::AddSale{wire::encode(*terms)}});
}

}  // namespace gavel::access
