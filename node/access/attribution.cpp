#include "node/access/attribution.hpp"

#include <sodium.h>

#include <variant>

#include "common/base/digest.hpp"
#include "common/base/plain_text.hpp"
#include "common/text/text.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/chat.hpp"
#include "node/access/likeness.hpp"
#include "node/access/people_access.hpp"
#include "node/access/sale_attribution.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::access {
namespace {

using cluster::broken;
using cluster::Mistake;

chat::Secret person_made_of(const Bytes& what) {
  chat::Secret person{Bytes(chat::kSecretBytes, '\0')};
  crypto_generichash(reinterpret_cast<unsigned char*>(person.bytes.data()), person.bytes.size(),
                     reinterpret_cast<const unsigned char*>(what.data()), what.size(), nullptr, 0);
  return person;
}

bool is_of_house(const customers::SessionNow& log_in) { return log_in.profile.role == shop::AccountRole::house; }

chat::Speaker speaker_for(const chat::Speaker& said, const Author& author, const directory::HouseRules& rules) {
  if (author.log_in)
    return {author.log_in->account, person_made_of("account " + author.log_in->account), is_of_house(*author.log_in)};
  if (rules.accounts_required) return {};
  if (author.key.empty() || said.person.bytes.size() != chat::kSecretBytes) return {said.name, said.person};
  return {said.name, person_made_of("key " + Bytes(author.key) + said.person.bytes), author.moderates};
}

template <class Family>
std::string of_room(Bytes& body, const Author& author, const directory::HouseRules& rules) {
  auto message = wire::decode_any<Family>(body);
  if (!message) return {};
  std::string objection;
  std::visit(
      [&]<class One>(One& one) {
        if (auto* who = speaker_in(one)) {
          *who = speaker_for(*who, author, rules);
          if (author.name_in_room && is_user_text(who->name, 1, shop::kMaxAccountBytes))
            who->name = author.name_in_room(*who);
        }
        if constexpr (std::same_as<One, chat::Appoint> || std::same_as<One, chat::SetRules>) {
          if (!one.room.starts_with(chat::kPrivateMark))
            objection = objection_to({Role::house, "managing a public room"},
                                     {.log_in = author.log_in, .needs_account = author.log_in != nullptr}, rules);
        }
      },
      *message);
  body = wire::encode_any(*message);
  return objection;
}

/// Nothing if that is no bid as this project writes one.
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
  if (limit.minor == 0 || broken(Mistake::knows_no_limit)) return {};
  if (amount.currency != limit.currency)
    return "the limit of " + account + " is in " + std::string(limit.currency.code()) + ", so it allows no bid in " +
           std::string(amount.currency.code()) + ". Ask the auction house to change the limit";
  if (amount.minor <= limit.minor) return {};
  return "the limit of " + account + " is " + format(limit) + ", which does not cover " + format(amount) +
         ". Ask the auction house to raise it";
}

}  // namespace

bool Attribution::depends_on_log_in(BytesView body) { return wire::claims_to_be<chat::Question>(body); }

std::string Attribution::attribute(std::uint64_t kind, Bytes& body, GroupId group, const Author& author,
                                   const DirectoryState& directory) {
  const bool has_name = requests::row_of(kind).subject.name != nullptr;
  if (is_own_person_message(kind)) return attribute_to_account(kind, body, author.log_in);
  if (kind == sale::Enrol::kKind)
    if (auto lacking = check_enrolment(body, author.log_in); !lacking.empty()) return lacking;
  if (has_name && wire::claims_to_be<auction::Command>(body)) return of_auction(body, group, author, directory);
  if (has_name && wire::claims_to_be<directory::Command>(body))
    return author.log_in ? of_directory(body, *author.log_in, directory) : std::string();
  if (wire::claims_to_be<chat::Command>(body)) return of_room<chat::Command>(body, author, directory.rules);
  if (wire::claims_to_be<chat::Question>(body)) return of_room<chat::Question>(body, author, directory.rules);
  return has_name ? attribute_in_sale(body, author.log_in, directory.rules) : std::string();
}

std::string Attribution::of_auction(Bytes& body, GroupId group, const Author& author, const DirectoryState& directory) {
  const auto* lot = auction_of(directory, group);
  if (const auto bidder = bidder_in(body); bidder && !author.log_in && lot && !are_one(*bidder, lot->terms.seller))
    return {};
  auto command = wire::decode_any<auction::Command>(body);
  if (!command) return {};
  auto* bid = std::get_if<auction::Bid>(&*command);
  std::string& name = *std::visit([](auto& one) { return name_in(one); }, *command);
  if (bid && lot && are_one(author.log_in ? author.log_in->account : name, lot->terms.seller)) {
    name = lot->terms.seller;  // whom the auction refuses
  } else if (author.log_in) {
    const auto profile = shop::in_effect(author.log_in->profile, directory.rules);
    if (bid)
      if (auto objection = above_limit(bid->amount, author.log_in->account, profile.limit); !objection.empty())
        return objection;
    if (!broken(Mistake::believes_names)) name = profile.alias.empty() ? author.log_in->account : profile.alias;
  } else {
    return {};
  }
  body = wire::encode_any(*command);
  return {};
}

std::string Attribution::of_directory(Bytes& body, const customers::SessionNow& log_in,
                                      const DirectoryState& directory) {
  auto command = wire::decode_any<directory::Command>(body);
  if (!command) return {};
  if (auto* add = std::get_if<directory::AddItem>(&*command)) {
    if (!is_of_house(log_in)) add->seller = log_in.account;
  } else {
    auto& start = std::get<directory::StartAuction>(*command);
    const auto item = directory.items.find(start.item);
    if (!is_of_house(log_in) && (item == directory.items.end() || !are_one(item->second.seller, log_in.account)))
      return gavel::quoted(start.item) + " is not an item of " + log_in.account +
             ". Only its seller or the auction house can start its auction";
    start.starter = log_in.account;
  }
  body = wire::encode_any(*command);
  return {};
}

bool Attribution::are_one(std::string_view name, std::string_view other) {
  if (last_answer_ && name == last_name_ && other == last_other_) return *last_answer_;
  if (likenesses_.size() >= kMostRemembered) likenesses_.clear();
  const auto remembered = [this](std::string_view one) -> const shop::Likeness& {
    auto& likeness = likenesses_[digest_of(one).value];
    if (likeness.empty()) likeness = likeness_of(one);
    return likeness;
  };
  last_name_ = name;
  last_other_ = other;
  return last_answer_.emplace(look_alike(remembered(name), remembered(other)));
}

}  // namespace gavel::access
