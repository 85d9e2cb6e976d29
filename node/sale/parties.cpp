#include "node/sale/parties.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "common/sale/parties.hpp"
#include "common/text/text.hpp"
#include "node/sale/consignments.hpp"
#include "node/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

constexpr std::size_t kMostFormerKeys = 6;

PartyKey after_merges(const SaleBook& book, PartyKey key) {
  key.person = book.record().parties.resolve(key.person);
  return key;
}

/// Brings a key from a gateway up to date.
PartyKey current_key(const SaleBook& book, const PartyKey& key) {
  if (key.kind != PartyKind::account) return after_merges(book, key);
  const auto& recent = book.record().parties.recent;
  const auto linked = std::ranges::find(recent, key.name, &PersonLinks::account);
  return linked == recent.end() ? key : after_merges(book, PartyKey::of_person(linked->person));
}

/// Takes a Bidder or a SaleParty. The first key always stays, because extra lines may still refer to it.
template <class Holder>
void replace_key(Holder& holder, const PartyKey& key) {
  if (holder.key == key) return;
  std::erase(holder.former, key);
  if (holder.former.size() >= kMostFormerKeys) holder.former.erase(holder.former.begin() + 1);
  holder.former.push_back(std::exchange(holder.key, key));
}

// Sellers.

bool precedes_in_any_case(std::string_view one, std::string_view other) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : static_cast<unsigned char>(c); };
  return std::ranges::lexicographical_compare(one, other, {}, lower, lower);
}

const SaleParty* entered_seller(const SaleBook& book, const std::string& name) {
  const auto& sellers = book.record().parties.sellers;
  const auto found = std::ranges::lower_bound(sellers, name, precedes_in_any_case, &SaleParty::name);
  return found == sellers.end() || precedes_in_any_case(name, found->name) ? nullptr : &*found;
}

/// Adds the seller as a typed name if there is no entry yet.
SaleParty& seller_entry(SaleBook& book, const std::string& name) {
  auto& sellers = book.record().parties.sellers;
  const auto place = std::ranges::lower_bound(sellers, name, precedes_in_any_case, &SaleParty::name);
  if (entered_seller(book, name) != nullptr) return *place;
  return *sellers.insert(place, SaleParty{0, name, PartyKey::of_name(name)});
}

/// The first spelling of each seller of the catalogue, by folded name.
std::map<std::string, std::string> sellers_of_lots(const SaleBook& book) {
  std::map<std::string, std::string> sellers;
  for (LotIndex i = 0; i < book.size(); ++i)
    if (const std::string& name = book.lot(i).terms().seller; !name.empty()) sellers.emplace(folded_seller(name), name);
  return sellers;
}

// Bidders.

bool rests_on_name(const Bidder& bidder) {
  return !bidder.key.is_set() && bidder.person == 0 && !bidder.without_account && people::id_in(bidder.name) == 0;
}

/// A registration from before level 4 has no key, so its other fields decide.
PartyKey stored_key(const Bidder& bidder) {
  if (bidder.key.is_set()) return bidder.key;
  if (const auto person = bidder.person != 0 ? bidder.person : people::id_in(bidder.name); person != 0)
    return PartyKey::of_person(person);
  return bidder.without_account ? PartyKey::of_name(bidder.name) : PartyKey::of_account(bidder.name);
}

std::uint64_t person_behind(const SaleBook& book, const Bidder& bidder) {
  const auto person = bidder.key.is_set() ? bidder.key.person : bidder.person;
  return person == 0 ? 0 : book.record().parties.resolve(person);
}

/// Bidder::person is unique in a sale, so only the first of a person's paddles has it.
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

/// Names a person's paddle after their ID, so that no login reaches it.
void detach_from_login(SaleBook& book, Paddle paddle) {
  const std::string plain = people::name_for(person_behind(book, book.bidder(paddle)));
  std::string name = plain;
  for (int copy = 2; book.paddle_of(name) != 0 && book.paddle_of(name) != paddle; ++copy)
    name = plain + " (" + std::to_string(copy) + ")";
  rename_paddle(book, paddle, name, false);
}

// Changes in the people group.

void record_merges(PartyRecord& record, const PersonLinks& links) {
  const std::uint64_t into = record.resolve(links.person);
  for (const std::uint64_t merged : links.merged_ids) {
    const std::uint64_t id = record.resolve(merged);
    if (id == into) continue;
    for (MergedId& earlier : record.merges)
      if (earlier.into == id) earlier.into = into;
    record.merges.insert(std::ranges::lower_bound(record.merges, id, {}, &MergedId::id), MergedId{id, into});
  }
}

void remember_account(PartyRecord& record, const PersonLinks& links) {
  std::erase_if(record.recent, [&](const PersonLinks& one) { return record.resolve(one.person) == links.person; });
  for (PersonLinks& one : record.recent)
    if (one.account == links.account) one.account.clear();
  if (record.recent.size() >= PartyRecord::kMostRecent) record.recent.erase(record.recent.begin());
  record.recent.push_back({links.person, links.account});
}

/// What the account had without details now belongs to its person. A former person's paddle leaves the account.
void absorb_account(SaleBook& book, const PersonLinks& links) {
  const PartyKey account = PartyKey::of_account(links.account);
  const PartyKey person = PartyKey::of_person(links.person);
  for (SaleParty& seller : book.record().parties.sellers) {
    if (seller.key != account) continue;
    replace_key(seller, person);
    book.billing().link().touch();
  }
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle)
    if (book.bidder(paddle).key == account) assign_paddle(book, paddle, person);
  const Paddle named = book.paddle_of(links.account);
  const std::uint64_t holder = named == 0 ? 0 : person_behind(book, book.bidder(named));
  if (holder != 0 && holder != links.person) detach_from_login(book, named);
}

void follow_person(SaleBook& book, const PersonLinks& links) {
  PartyRecord& record = book.record().parties;
  record.keyed = true;
  record_merges(record, links);
  if (links.person == 0 || record.resolve(links.person) != links.person) return;
  if (!links.account.empty()) absorb_account(book, links);
  std::vector<Paddle> own;
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle)
    if (person_behind(book, book.bidder(paddle)) == links.person) own.push_back(paddle);
  if (!own.empty() && book.paddle_of_person(links.person) == 0)
    assign_paddle(book, own.front(), PartyKey::of_person(links.person));
  // The paddle of a deleted account keeps its name, which no other account can get.
  if (links.deleted) return;
  remember_account(record, links);
  const Paddle first = book.paddle_of_person(links.person);
  for (const Paddle paddle : own) {
    const Bidder& bidder = book.bidder(paddle);
    if (bidder.name == links.account) continue;
    if (paddle == first && !links.account.empty() && book.paddle_of(links.account) == 0)
      rename_paddle(book, paddle, links.account, true);
    else if (paddle == first || !bidder.without_account)
      detach_from_login(book, paddle);
  }
}

// Confirmations.

Result<void> confirm_seller(SaleBook& book, const std::string& name, const PartyKey& key) {
  std::vector<LotIndex> lots;
  for (LotIndex i = 0; i < book.size(); ++i)
    if (is_seller(name, book.lot(i).terms())) lots.push_back(i);
  if (lots.empty()) {
    if (key.is_set() && seller_key(book, name) == key) return {};
    return fail("unknown_seller"_code,
                "no lot has the seller " + gavel::quoted(name) + "; check the name in the catalogue");
  }
  if (typed_seller(name).kind == PartyKind::person)
    return fail("party_already_identified"_code,
                "the seller " + gavel::quoted(name) + " is already a person; merge the records, or correct the lots");
  SaleParty& seller = seller_entry(book, book.lot(lots.front()).terms().seller);
  replace_key(seller, key.is_set() ? key : PartyKey::of_name(seller.name));
  if (key.kind != PartyKind::person) return {};
  // The seller is no part of a lot's proof.
  for (const LotIndex index : lots) {
    LotTerms terms = book.lot(index).terms();
    terms.seller = people::name_for(key.person);
    book.change(index, [&terms](Lot& lot) { lot.correct(std::move(terms)); });
    update_consignment(book, book.lot(index).terms());
  }
  ++book.record().edition;
  return {};
}

Result<void> confirm_paddle(SaleBook& book, Paddle paddle, const PartyKey& key, const std::string& account) {
  const std::string which = "paddle " + std::to_string(paddle);
  if (!book.has_paddle(paddle))
    return fail("unknown_paddle"_code, "there is no " + which + "; check the sale's list of bidders");
  const SaleParty holder = holder_of(book, paddle);
  if (holder.key != key && !holder.unconfirmed && holder.key.kind != PartyKind::name &&
      book.bidder(paddle).accepted != WallTime{})
    return fail("party_already_identified"_code,
                "cannot reassign " + which + ": its holder registered with their own account. If two records are " +
                    "the same person, merge them");
  if (key.kind != PartyKind::person && people::id_in(holder.name) != 0)
    return fail("party_required"_code,
                "cannot reassign " + which + ": it has no typed name. Specify the person who holds it");
  assign_paddle(book, paddle, key.is_set() ? key : PartyKey::of_name(holder.name));
  const Paddle of_account = book.paddle_of(account);
  if (!account.empty() && (of_account == 0 || of_account == paddle))
    rename_paddle(book, paddle, account, true);
  else if (key.kind == PartyKind::person)
    detach_from_login(book, paddle);
  else
    rename_paddle(book, paddle, holder.name, false);
  return {};
}

bool has_sealed_bid(const SaleBook& book, Paddle paddle) {
  return std::ranges::any_of(book.lots_of(paddle), [&book](LotIndex index) { return book.lot(index).is_sealed(); });
}

}  // namespace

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

bool is_own_lot(const SaleBook& book, Paddle paddle, const LotTerms& lot) {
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

void enter_sellers(SaleBook& book, const std::vector<LotTerms>& lots, const SellerAccounts& accounts) {
  if (!accounts) return;
  book.record().parties.keyed = true;
  const auto lacks_entry = [&book](const LotTerms& lot) {
    return typed_seller(lot.seller).kind == PartyKind::name && entered_seller(book, lot.seller) == nullptr;
  };
  if (std::ranges::none_of(lots, lacks_entry)) return;
  // A seller from before level 4 has lots but no entry. Editing a lot does not confirm that seller.
  const auto present = sellers_of_lots(book);
  const auto enter = [&](const LotTerms& lot, const PartyKey& key) {
    if (lacks_entry(lot) && !present.contains(folded_seller(lot.seller))) seller_entry(book, lot.seller).key = key;
  };
  if (auto& sellers = book.record().parties.sellers; sellers.size() > 2 * kMaxLots)
    std::erase_if(sellers, [&present](const SaleParty& one) {
      return one.former.empty() && !present.contains(folded_seller(one.name));
    });
  for (const auto& [position, person] : *accounts)
    if (position < lots.size())
      enter(lots[position], current_key(book, PartyKey::of_account(lots[position].seller, person)));
  for (const LotTerms& lot : lots) enter(lot, PartyKey::of_name(lot.seller));
}

std::string adopt_seller(SaleBook& book, const std::string& name, const PartyKey& key, const std::string& from_sale) {
  PartyKey party = current_key(book, key);
  if (!party.is_set()) return name;
  book.record().parties.keyed = true;
  if (party.kind == PartyKind::person) return people::name_for(party.person);
  if (party.kind == PartyKind::name) {
    // A typed name identifies a party only in the sale where it was typed. In any other, its key is "SALE/NAME".
    if (folded_seller(party.name) == folded_seller(name))
      party.name = from_sale + '/' + party.name;
    else if (const std::string here = book.terms().sale + '/'; party.name.starts_with(here))
      party.name.erase(0, here.size());
    for (const SaleParty& seller : book.record().parties.sellers)
      if (has_had(seller, party)) return seller.name;
  }
  const auto present = sellers_of_lots(book);
  std::string chosen = name;
  for (int copy = 2; entered_seller(book, chosen) != nullptr || present.contains(folded_seller(chosen)); ++copy) {
    if (seller_key(book, chosen) == party) return chosen;
    const std::string suffix = " (" + std::to_string(copy) + ")";
    chosen = (name.size() + suffix.size() <= kMaxName ? name : "Consignor") + suffix;
  }
  seller_entry(book, chosen).key = party;
  return chosen;
}

Result<Admission> admission_for(SaleBook& book, const Register& registration) {
  const auto& [entered, links, by_clerk] = registration.identified;
  if (!entered.is_set()) return Admission{registration.bidder, registration.person};
  follow_person(book, links);
  const PartyKey key = current_key(book, entered);
  const Paddle paddle = book.paddle_of(registration.bidder);
  if (paddle == 0) return Admission{registration.bidder, key.person, key, book.paddle_of_person(key.person) == 0};

  const Bidder& bidder = book.bidder(paddle);
  const SaleParty holder = holder_of(book, paddle);
  const std::string which = "paddle " + std::to_string(paddle);
  // Refused bids would show how much of a chosen limit the sealed bids use.
  if (by_clerk && registration.limit.value_or(bidder.limit) != bidder.limit && has_sealed_bid(book, paddle))
    return fail("admin_required"_code,
                "a clerk cannot change the limit of " + which + " while it has sealed bids. Ask an admin to change it");
  const bool changes_login = registration.without_account.value_or(bidder.without_account) != bidder.without_account;
  const bool names_party = registration.person != 0 || registration.without_account.has_value();
  if (!changes_login && (!names_party || (holder.key == key && !holder.unconfirmed))) return Admission{bidder.name};
  if (by_clerk)
    return fail("admin_required"_code,
                "a clerk cannot change who holds " + which + ". Ask an admin to confirm its holder");
  if (holder.key.kind == PartyKind::person) {
    if (key.kind != PartyKind::person || key == holder.key) return Admission{bidder.name};
    return fail("party_already_identified"_code, which + " belongs to person " + std::to_string(holder.key.person) +
                                                     ". If the two records are the same person, merge them");
  }
  if (holder.key.kind == PartyKind::name && !registration.without_account)
    return fail("holder_unconfirmed"_code,
                which + " has the typed name " + gavel::quoted(bidder.name) +
                    ", which may be someone else. Confirm its holder first: gavel person confirm " + book.terms().sale +
                    " --paddle " + std::to_string(paddle) + " --person ID");
  return Admission{bidder.name, 0, key};
}

Result<Admission> admission_for(SaleBook& book, const Enrol& enrolment) {
  const Paddle own = book.paddle_of(enrolment.bidder);
  if (!enrolment.identified.key.is_set()) {
    // After a merge a person can have two paddles. The account then keeps its own.
    const bool has_two = own != 0 && book.paddle_of_person(enrolment.person) != 0;
    return Admission{enrolment.bidder, has_two ? 0 : enrolment.person};
  }
  book.record().parties.keyed = true;
  if (own != 0) return Admission{enrolment.bidder};
  const PartyKey key = current_key(book, enrolment.identified.key);
  const auto& recent = book.record().parties.recent;
  const auto known = std::ranges::find(recent, key.person, &PersonLinks::person);
  if (known != recent.end() && known->account != enrolment.bidder && people::id_in(enrolment.bidder) == 0)
    return fail("person_changed"_code,
                "the auction house has just changed your account's record; register again in a moment");
  return Admission{enrolment.bidder, key.person, key, book.paddle_of_person(key.person) == 0};
}

void complete_admission(SaleBook& book, Paddle paddle, const Admission& admission) {
  if (!admission.key.is_set()) return;
  if (admission.is_new) {
    Bidder bidder = book.bidder(paddle);
    bidder.key = admission.key;
    book.set_bidder(paddle, std::move(bidder));
  }
  assign_paddle(book, paddle, admission.key);
}

Reply SaleService::on(const Context& /*context*/, const ConfirmParty& confirm, Events& /*events*/) {
  const Identified& identified = confirm.identified;
  if ((confirm.paddle == 0) == confirm.seller.empty())
    return refused("party_required"_code, "specify either a paddle or a seller");
  if (!identified.key.is_set() && (confirm.person != 0 || !confirm.account.empty()))
    return refused("the gateway has not finished its upgrade; try again", Verdict::busy);
  follow_person(*book_, identified.links);
  const PartyKey key = current_key(*book_, identified.key);
  const std::string& account = identified.key.person != 0 ? identified.links.account : identified.key.name;
  const auto confirmed = confirm.paddle == 0 ? confirm_seller(*book_, confirm.seller, key)
                                             : confirm_paddle(*book_, confirm.paddle, key, account);
  if (!confirmed) return done_if(confirmed);
  // The ledger may have agreements under the earlier name, so it must not wait for the first billing to learn this.
  book_->billing().link().started = true;
  book_->billing().link().touch();
  return Done{.message = {}, .lot = {}, .paddle = confirm.paddle};
}

Reply SaleService::on(const Context& /*context*/, const FollowPeople& follow, Events& /*events*/) {
  PartyRecord& record = book_->record().parties;
  if (follow.changes.continues(record.version)) {
    for (const PersonLinks& links : follow.changes.people) follow_person(*book_, links);
    record.version = follow.changes.through;
  }
  return PeopleFollowed{record.version};
}

Reply SaleService::on(const Context& /*context*/, const RecordParties& decided, Events& /*events*/) {
  book_->record().parties.keyed = true;
  for (const SaleParty& party : decided.parties) {
    if (party.paddle == 0)
      seller_entry(*book_, party.name);
    else if (book_->paddle_of(party.name) == party.paddle && rests_on_name(book_->bidder(party.paddle)))
      assign_paddle(*book_, party.paddle, current_key(*book_, party.key));
  }
  book_->billing().link().touch();
  return Done{};
}

}  // namespace gavel::sale
