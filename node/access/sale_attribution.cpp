#include "node/access/sale_attribution.hpp"

#include <algorithm>
#include <variant>

#include "common/base/print.hpp"
#include "common/sale/paddle_name.hpp"
#include "common/sale/proof.hpp"
#include "common/sale/receipt.hpp"
#include "common/sale/terms.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/services/directory.hpp"
#include "node/access/likeness.hpp"

namespace gavel::access {
namespace {

template <class Message>
std::string attribute_to_bidder(Message& message, const std::string& bidder, const customers::SessionNow* log_in,
                                const directory::HouseRules& rules) {
  const bool own = log_in && bidder == log_in->account;
  if constexpr (requires { message.vouched; }) message.vouched = own;
  if (!log_in) return {};
  if constexpr (requires { message.cover.minor; })
    message.cover = own ? shop::in_effect(log_in->profile, rules).limit : Money{};
  if constexpr (requires { message.via; })
    message.via = own ? sale::Via::online : std::max(message.via, sale::Via::absentee);
  if (own) return {};
  if constexpr (std::same_as<Message, sale::Enrol> || std::same_as<Message, sale::Pay>)
    return "only " + gavel::quoted(bidder) + " can do that, but you are logged in as " + log_in->account;
  constexpr bool kAtDesk =
      std::same_as<Message, sale::Bid> || std::same_as<Message, sale::Register> || std::same_as<Message, sale::AskMine>;
  return objection_to({kAtDesk ? Role::clerk : Role::house, "acting for other bidders"},
                      {.log_in = log_in, .needs_account = true}, rules);
}

template <class Family>
std::string attribute_among(Bytes& body, const customers::SessionNow* log_in, const directory::HouseRules& rules) {
  auto message = wire::decode_any<Family>(body);
  if (!message) return {};
  std::string objection;
  std::visit(
      [&](auto& one) {
        if (const auto* bidder = name_in(one)) objection = attribute_to_bidder(one, *bidder, log_in, rules);
      },
      *message);
  body = wire::encode_any(*message);
  return objection;
}

void attribute_to_payer(Bytes& body, const customers::SessionNow& log_in) {
  const wire::Decoded<ledger::TransferCommand> command(body);
  if (const auto* pay = command.get_if<ledger::PayOwnInvoice>())
    body = wire::encode_as<ledger::TransferCommand>(ledger::PayOwnInvoice{log_in.account, pay->document, true});
}

/// The name could be mistaken for one that the gateway gives out, such as "Paddle 7".
bool looks_given(const std::string& name) {
  const std::string word = name.substr(0, name.find_last_not_of("0123456789 #-_.") + 1);
  return word != name && look_alike(likeness_of(word), likeness_of("Paddle"));
}

}  // namespace

std::string attribute_in_sale(Bytes& body, const customers::SessionNow* log_in, const directory::HouseRules& rules) {
  if (wire::claims_to_be<sale::Question>(body)) return attribute_among<sale::Question>(body, log_in, rules);
  if (log_in && wire::claims_to_be<sale::Command>(body)) return attribute_among<sale::Command>(body, log_in, rules);
  if (log_in) attribute_to_payer(body, *log_in);
  return {};
}

std::string name_in_sale(const chat::Speaker& who, const customers::SessionNow* log_in, sale::Paddle paddle,
                         BytesView sale_terms) {
  const bool has_alias = log_in && !log_in->profile.alias.empty();
  if (!has_alias && paddle != 0) return sale::paddle_name(paddle);
  const std::string& chosen = has_alias ? log_in->profile.alias : who.name;
  const bool is_account = log_in && !has_alias && !who.of_house;
  if (!is_account && !looks_given(chosen)) return chosen;
  // The terms hold the sale's secret, so the name cannot be computed from a guessed account.
  std::string digits = in_hex(sale::hash_of(Bytes(sale_terms) + who.name).substr(0, 3));
  std::ranges::transform(digits, digits.begin(),
                         [](char c) { return c >= 'a' ? static_cast<char>(c - 'a' + 'A') : c; });
  return "Guest " + digits;
}

void complete_for_level_3(Bytes& body, Level client, const directory::HouseRules& /*rules*/) {
  auto command = wire::decode_any<sale::Command>(body);
  if (!command) return;
  std::visit(
      [client](auto& one) {
        if constexpr (requires { one.from_level_2; }) one.from_level_2 = client < 3;
      },
      *command);
  body = wire::encode_any(*command);
}

void mark_as_clerks(Bytes& body) {
  const wire::Decoded<sale::Command> command(body);
  if (auto* bid = command.get_if<sale::Bid>()) bid->by_clerk = true;
  if (auto* call = command.get_if<sale::Desk>()) call->by_clerk = true;
  if (command) body = wire::encode_as<sale::Command>(*command);
}

void mark_if_copy(Bytes& body) {
  const wire::Decoded<sale::Command> command(body);
  if (auto* part = command.get_if<sale::Import>()) part->copies_sale = part->reason.empty();
  if (command) body = wire::encode_as<sale::Command>(*command);
}

void give_secret(Bytes& body, const Bytes& secret, const std::function<Bytes(BytesView)>& sign) {
  auto command = wire::decode_any<directory::Command>(body);
  if (!command) return;
  auto& add = std::get<directory::AddSale>(*command);
  auto terms = sale::read_terms(add.terms);
  if (!terms) return;  // the directory says why
  terms->secret = secret;
  terms->endorsement = sign ? sign(sale::endorsed_words(terms->sale, sale::signer_for(secret))) : Bytes();
  add.terms = wire::encode(*terms);
  body = wire::encode_any(*command);
}

}  // namespace gavel::access
