#include "node/house/sale/parties.hpp"

#include <algorithm>
#include <utility>

#include "common/house/sale/parties.hpp"
#include "common/text/text.hpp"
#include "node/house/sale/party_keys.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {

PartyKey after_merges(const SaleBook& book, PartyKey key) {
  key.person = book.record().parties.resolve(key.person);
  return key;
}

PartyKey current_key(const SaleBook& book, const PartyKey& key) {
  if (key.kind != PartyKind::account) return after_merges(book, key);
  const auto& recent = book.record().parties.recent;
  const auto linked = std::ranges::find(recent, key.name, &PersonLinks::account);
  return linked == recent.end() ? key : after_merges(book, PartyKey::of_person(linked->person));
}

bool rests_on_name(const Bidder& bidder) {
  return !bidder.key.is_set() && bidder.person == 0 && !bidder.without_account && people::id_in(bidder.name) == 0;
}

PartyKey stored_key(const Bidder& bidder) {
  if (bidder.key.is_set()) return bidder.key;
  if (const auto person = bidder.person != 0 ? bidder.person : people::id_in(bidder.name); person != 0)
    return PartyKey::of_person(person);
  return bidder.without_account ? PartyKey::of_name(bidder.name) : PartyKey::of_account(bidder.name);
}

std::uint64_t person_behind(const SaleBook& book, const Bidder& bidder) {
  const auto person = bidder.holder();
  return person == 0 ? 0 : book.record().parties.resolve(person);
}

bool is_same_bidder(const SaleBook& book, Paddle paddle, Paddle other, Level level) {
  if (paddle == other) return true;
  if (!has(level, Feature::forgiving_guests) || std::ranges::count(book.paddles_with_same_owner(paddle), other) == 0)
    return false;
  return has(level, Feature::person_bids) || book.bidder(paddle).holder() != 0;
}

void assign_paddle(SaleBook& book, Paddle paddle, const PartyKey& key) {
  Bidder bidder = book.bidder(paddle);
  bidder.key = stored_key(bidder);
  replace_key(bidder, key);
  const Paddle first = book.paddle_of_person(key.person);
  bidder.person = first == 0 || first == paddle ? key.person : 0;
  if (key.kind == PartyKind::name) bidder.without_account = true;
  book.set_bidder(paddle, std::move(bidder));
  book.billing().link().touch();
}

void rename_paddle(SaleBook& book, Paddle paddle, const std::string& name, bool is_account) {
  Bidder bidder = book.bidder(paddle);
  if (bidder.name == name && bidder.without_account != is_account) return;
  bidder.key = stored_key(bidder);
  bidder.name = name;
  bidder.without_account = !is_account;
  book.set_bidder(paddle, std::move(bidder));
  book.billing().link().touch();
}

void detach_from_login(SaleBook& book, Paddle paddle) {
  const std::string plain = people::name_for(person_behind(book, book.bidder(paddle)));
  std::string name = plain;
  for (int copy = 2; book.paddle_of(name) != 0 && book.paddle_of(name) != paddle; ++copy)
    name = plain + " (" + std::to_string(copy) + ")";
  rename_paddle(book, paddle, name, false);
}

SaleParty holder_of(const SaleBook& book, Paddle paddle) {
  const Bidder& bidder = book.bidder(paddle);
  SaleParty party{paddle, bidder.name, stored_key(bidder), bidder.former, rests_on_name(bidder)};
  replace_key(party, after_merges(book, party.key));
  return party;
}

PartyKey seller_key(const SaleBook& book, const std::string& seller) {
  const SaleParty* entered = entered_seller(book, seller);
  return after_merges(book, entered != nullptr ? entered->key : typed_seller(seller));
}

std::vector<SaleParty> parties_of(const SaleBook& book) {
  std::vector<SaleParty> parties;
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle)
    if (book.has_paddle(paddle)) parties.push_back(holder_of(book, paddle));
  const auto& entered = book.record().parties.sellers;
  parties.insert(parties.end(), entered.begin(), entered.end());
  for (const auto& [folded, name] : sellers_of_lots(book))
    if (const PartyKey key = typed_seller(name); entered_seller(book, name) == nullptr)
      parties.push_back({0, name, key, {}, key.kind == PartyKind::name});
  return parties;
}

Parties page_of_parties(const SaleBook& book, const AskParties& ask) {
  constexpr std::size_t kPartiesPerPage = 4'096;
  if (ask.paddle != 0) return book.has_paddle(ask.paddle) ? Parties{{holder_of(book, ask.paddle)}} : Parties{};
  if (!ask.seller.empty()) {
    if (entered_seller(book, ask.seller) == nullptr && !sellers_of_lots(book).contains(folded_seller(ask.seller)))
      return {};
    return {{{0, ask.seller, seller_key(book, ask.seller)}}};
  }
  // An empty list tells the client that names still decide, as they do below level 4.
  if (!book.record().parties.keyed) return {};
  std::vector<SaleParty> all = parties_of(book);
  Parties page;
  std::size_t i = ask.from;
  for (; i < all.size() && page.parties.size() < kPartiesPerPage; ++i) page.parties.push_back(std::move(all[i]));
  if (i < all.size()) page.next = static_cast<std::uint32_t>(i);
  return page;
}

bool is_own_lot(const SaleBook& book, Paddle paddle, const LotTerms& lot, Level level) {
  if (lot.billing.ownership == Ownership::donated && has(level, Feature::gala_corrections)) return false;
  const Bidder& bidder = book.bidder(paddle);
  if (is_seller(bidder, lot)) return true;
  if (lot.seller.empty() || !book.record().parties.keyed || bidder.key.kind == PartyKind::name) return false;
  std::uint64_t seller = people::id_in(lot.seller);
  if (const SaleParty* entered = seller == 0 ? entered_seller(book, lot.seller) : nullptr) {
    if (entered->key == bidder.key) return true;
    seller = entered->key.person;
  }
  return seller != 0 && book.record().parties.resolve(seller) == person_behind(book, bidder);
}

}  // namespace gavel::sale
