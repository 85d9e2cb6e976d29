// Changes who a bidder or a seller is, after a merge, a link or a confirmation by staff.
#include <algorithm>
#include <utility>

#include "common/house/sale/parties.hpp"
#include "common/text/text.hpp"
#include "node/house/sale/consignments.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/party_keys.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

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

void hand_paddle_to(SaleBook& book, const SaleParty& holder, const PartyKey& key, const std::string& account) {
  const Paddle paddle = holder.paddle;
  assign_paddle(book, paddle, key.is_set() ? key : PartyKey::of_name(holder.name));
  share_block(book, paddle);
  const Paddle of_account = book.paddle_of(account);
  if (!account.empty() && (of_account == 0 || of_account == paddle))
    rename_paddle(book, paddle, account, true);
  else if (key.kind == PartyKind::person)
    detach_from_login(book, paddle);
  else
    rename_paddle(book, paddle, holder.name, false);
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
  hand_paddle_to(book, holder, key, account);
  return {};
}

/// A guest who has a paddle from staff may also have registered online before their two records became one. If they
/// have not used the second paddle, they keep only the first.
void drop_spare_paddle(SaleBook& book, const PersonLinks& links) {
  const Paddle spare = book.paddle_of(links.account);
  if (spare == 0 || book.is_in_use(spare)) return;
  const Bidder online = book.bidder(spare);
  if (online.accepted == WallTime{} || online.limit != 0 || person_behind(book, online) != links.person) return;
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle) {
    if (book.bidder(paddle).accepted != WallTime{} || person_behind(book, book.bidder(paddle)) != links.person)
      continue;
    Bidder kept = book.bidder(paddle);
    kept.key = stored_key(kept);
    kept.accepted = online.accepted;
    kept.cover = online.cover;
    // An extra line in the ledger may name the account as it was before it had details.
    if (const PartyKey account = PartyKey::of_account(links.account); std::ranges::count(online.former, account) > 0)
      replace_key(kept, account);
    book.set_bidder(spare, {.name = {}, .blocked = true});  // The guest may still quote this number.
    book.set_bidder(paddle, std::move(kept));
    assign_paddle(book, paddle, PartyKey::of_person(links.person));
    return rename_paddle(book, paddle, links.account, true);
  }
}

/// A deleted person has no name for an invoice, so their paddle must not buy or pledge any more.
void block_deleted_person(SaleBook& book, std::uint64_t person) {
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle) {
    if (person_behind(book, book.bidder(paddle)) != person) continue;
    Bidder bidder = book.bidder(paddle);
    bidder.blocked = true;
    book.set_bidder(paddle, std::move(bidder));
  }
}

}  // namespace

void follow_person(SaleBook& book, const PersonLinks& links) {
  PartyRecord& record = book.record().parties;
  record.keyed = true;
  book.record_merges(links);
  if (links.person == 0 || record.resolve(links.person) != links.person) return;
  if (!links.account.empty()) absorb_account(book, links);
  std::vector<Paddle> own;
  for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle)
    if (person_behind(book, book.bidder(paddle)) == links.person) own.push_back(paddle);
  if (!own.empty() && book.paddle_of_person(links.person) == 0)
    assign_paddle(book, own.front(), PartyKey::of_person(links.person));
  if (own.size() > 1) share_block(book, own.front());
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

Reply SaleService::on(const Context& context, const FollowPeople& follow, Events& /*events*/) {
  PartyRecord& record = book_->record().parties;
  if (follow.changes.continues(record.version)) {
    for (const PersonLinks& links : follow.changes.people) {
      follow_person(*book_, links);
      if (links.person == 0 || !has(context.level, Feature::forgiving_guests)) continue;
      if (links.deleted)
        block_deleted_person(*book_, links.person);
      else if (!links.account.empty())
        drop_spare_paddle(*book_, links);
    }
    record.version = follow.changes.through;
  }
  return PeopleFollowed{record.version};
}

Reply SaleService::on(const Context& /*context*/, const RecordParties& decided, Events& /*events*/) {
  book_->record().parties.keyed = true;
  for (const SaleParty& party : decided.parties) {
    if (party.paddle == 0)
      seller_entry(*book_, party.name);
    else if (book_->has_paddle(party.paddle) && party.succeeds(holder_of(*book_, party.paddle)))
      hand_paddle_to(*book_, holder_of(*book_, party.paddle), current_key(*book_, party.key), party.name);
    else if (book_->paddle_of(party.name) == party.paddle && rests_on_name(book_->bidder(party.paddle)))
      assign_paddle(*book_, party.paddle, current_key(*book_, party.key));
  }
  book_->billing().link().touch();
  return Done{};
}

}  // namespace gavel::sale
