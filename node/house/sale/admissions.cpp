// Decides which party a registration gives a paddle to.
#include <algorithm>
#include <utility>

#include "common/house/sale/parties.hpp"
#include "common/text/text.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/party_keys.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// Refused bids would show how much of a chosen limit the sealed bids use.
bool could_reveal_sealed_bids(const SaleBook& book, const Participant& person, std::optional<Amount> limit) {
  return limit && *limit != person.staff_limit() &&
         std::ranges::any_of(person.lots(), [&book](LotIndex index) { return book.lot(index).is_sealed(); });
}

/// Includes the paddle itself. After a merge, a person can have several.
std::vector<Paddle> paddles_of_same_person(const SaleBook& book, Paddle paddle) {
  if (person_behind(book, book.bidder(paddle)) == 0) return {paddle};
  const auto paddles = book.paddles_with_same_owner(paddle);
  return {paddles.begin(), paddles.end()};
}

void set_blocked(SaleBook& book, const std::vector<Paddle>& paddles, bool blocked) {
  for (const Paddle paddle : paddles) {
    Bidder bidder = book.bidder(paddle);
    bidder.blocked = blocked;
    book.set_bidder(paddle, std::move(bidder));
  }
}

}  // namespace

void share_block(SaleBook& book, Paddle paddle) {
  const std::vector<Paddle> paddles = paddles_of_same_person(book, paddle);
  if (std::ranges::any_of(paddles, [&book](Paddle one) { return book.bidder(one).blocked; }))
    set_blocked(book, paddles, true);
}

Result<void> check_trust(const SaleBook& book, const std::string& name, Trust trust) {
  const Paddle paddle = trust == Trust::full ? 0 : book.paddle_of(name);
  if (paddle == 0) return {};
  const Bidder& bidder = book.bidder(paddle);
  if (trust == Trust::account && !bidder.without_account) return {};
  const bool is_typed_name = bidder.holder() == 0 && bidder.key.kind != PartyKind::account;
  if (is_typed_name && bidder.accepted != WallTime{} && !bidder.from_staff) return {};
  return fail("name_reserved"_code,
              "cannot use the name " + gavel::quoted(name) +
                  ": it belongs to an account, or staff have registered it. Log in with gavel "
                  "login, choose another name, or ask the auction house to link the paddle to your account");
}

Result<Admission> admission_for(SaleBook& book, const Register& registration, Level level) {
  const auto& [entered, links, by_clerk] = registration.identified;
  if (!entered.is_set()) return Admission{registration.bidder, registration.person};
  follow_person(book, links);
  const PartyKey key = current_key(book, entered);
  const Paddle paddle = book.paddle_of(registration.bidder);
  if (paddle == 0) return Admission{registration.bidder, key.person, key, book.paddle_of_person(key.person) == 0};

  const Bidder& bidder = book.bidder(paddle);
  const SaleParty holder = holder_of(book, paddle);
  const std::string which = "paddle " + std::to_string(paddle);
  if (by_clerk && could_reveal_sealed_bids(book, Participant(book, paddle, level), registration.limit))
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
  if (!admission.is_new) share_block(book, paddle);
}

Reply SaleService::on(const Context& /*context*/, const BlockBidder& block, Events& /*events*/) {
  if (!book_->has_paddle(block.paddle))
    return refused("unknown_paddle"_code,
                   "paddle " + std::to_string(block.paddle) + " is not registered; check the number");
  set_blocked(*book_, paddles_of_same_person(*book_, block.paddle), block.blocked);
  return Done{};
}

}  // namespace gavel::sale
