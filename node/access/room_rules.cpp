// The gateway's rules for chat rooms: only the sender's key or account can produce a speaker, a sale's room hides
// account names, and only admins manage public rooms.
#include <sodium.h>

#include <algorithm>
#include <variant>

#include "common/base/ascii.hpp"
#include "common/base/plain_text.hpp"
#include "common/base/print.hpp"
#include "common/house/sale/paddle_name.hpp"
#include "common/house/sale/proof.hpp"
#include "common/text/text.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/access/rules.hpp"

namespace gavel::access {
namespace {

chat::Secret person_made_of(const Bytes& what) {
  chat::Secret person{Bytes(chat::kSecretBytes, '\0')};
  crypto_generichash(reinterpret_cast<unsigned char*>(person.bytes.data()), person.bytes.size(),
                     reinterpret_cast<const unsigned char*>(what.data()), what.size(), nullptr, 0);
  return person;
}

chat::Speaker speaker_for(const chat::Speaker& said, const Request& request) {
  if (request.log_in)
    return {request.log_in->account, person_made_of("account " + request.log_in->account), is_admin(*request.log_in)};
  if (request.metadata.rules.accounts_required) return {};
  if (request.client_key.empty() || said.person.bytes.size() != chat::kSecretBytes) return {said.name, said.person};
  return {said.name, person_made_of("key " + Bytes(request.client_key) + said.person.bytes),
          request.node.sender_moderates()};
}

/// The name could be mistaken for one that the gateway gives out, such as "Paddle 7".
bool looks_given(const std::string& name) {
  const std::string word = name.substr(0, name.find_last_not_of("0123456789 #-_.") + 1);
  return word != name && look_alike(likeness_of(word), likeness_of("Paddle"));
}

/// The name under which a speaker appears in a sale's room: the alias, else the paddle, else a name for a guest. Only
/// staff, and speakers without accounts or paddles, keep their own names. `paddle` is 0 if the speaker has none.
std::string name_in_sale(const chat::Speaker& who, const customers::SessionNow* log_in, sale::Paddle paddle,
                         BytesView sale_terms) {
  const bool has_alias = log_in && !log_in->profile.alias.empty();
  if (!has_alias && paddle != 0) return sale::paddle_name(paddle);
  const std::string& chosen = has_alias ? log_in->profile.alias : who.name;
  const bool is_account = log_in && !has_alias && !who.of_house;
  if (!is_account && !looks_given(chosen)) return chosen;
  // The terms hold the sale's secret, so the name cannot be computed from a guessed account.
  return "Guest " + upper_case(in_hex(sale::hash_of(Bytes(sale_terms) + who.name).substr(0, 3)));
}

std::string shown_name(const chat::Speaker& who, const customers::SessionNow* log_in, const LocalSale& local) {
  // An alias does not count if the sale has a bidder of that name, because the room would show that paddle.
  auto account = log_in ? std::optional(*log_in) : std::nullopt;
  if (account && !account->profile.alias.empty() && paddle_in(local, account->profile.alias, false) != 0)
    account->profile.alias.clear();
  return name_in_sale(who, account ? &*account : nullptr, paddle_in(local, who.name, log_in != nullptr), local.terms());
}

/// A name admits its user to private rooms, and a sale's room shows it as its paddle.
Ruling check_speaker(const Request& request, const std::string& name, const std::optional<LocalSale>& local) {
  if (request.claimant != nullptr && local && is_reserved_in(*local, name, name == request.claimant->login.account))
    return refuse_name(request, name);
  return check_name(request, name);
}

template <class Family>
Ruling name_speaker(const Request& request, const std::optional<LocalSale>& local) {
  auto message = wire::decode_any<Family>(request.body);
  if (!message) return {};
  if (auto* who = std::visit([](auto& one) { return speaker_in(one); }, *message))
    if (auto denial = check_speaker(request, who->name, local)) {
      if (request.row.mode == requests::Mode::command || denial->type == Denial::Type::busy) return denial;
      *who = {};  // Everybody may read the public rooms.
    }
  std::string objection;
  std::visit(
      [&]<class One>(One& one) {
        if (auto* who = speaker_in(one)) {
          *who = speaker_for(*who, request);
          if (local && is_user_text(who->name, 1, shop::kMaxAccountBytes))
            who->name = shown_name(*who, request.log_in, *local);
        }
        if constexpr (std::same_as<One, chat::Appoint> || std::same_as<One, chat::SetRules>) {
          // Without accounts, only the room's own rule for moderators applies.
          if (!one.room.starts_with(chat::kPrivateMark) && (request.log_in || request.metadata.rules.accounts_required))
            objection = objection_to({Role::house, "managing a public room"},
                                     {.log_in = request.log_in, .needs_account = request.log_in != nullptr},
                                     request.metadata.rules);
        }
      },
      *message);
  request.body = wire::encode_any(*message);
  return forbid_if("sender_not_allowed"_code, std::move(objection));
}

Ruling attribute_room_request(const Request& request) {
  if (!wire::claims_to_be<chat::Command>(request.body)) return name_speaker<chat::Question>(request, {});
  const auto local = request.node.target_sale();
  if (local && !local->has_state) return wait_for_sale();
  return name_speaker<chat::Command>(request, local);
}

}  // namespace

const ServiceRules kRoomRules{.attribute = attribute_room_request};

}  // namespace gavel::access
