#include "client/cli/person/registrar.hpp"

#include <algorithm>

#include "client/office/people/person_import.hpp"
#include "client/remote/shop_calls.hpp"

namespace gavel::cli {

people::PersonRef person_named(const std::string& typed) {
  const people::PersonId id = std::max(people::id_in(typed), people::id_in(std::string(people::kPersonPrefix) + typed));
  return {id, id != 0 ? "" : typed};
}

sale::Paddle typed_paddle(const TypedWords& typed) {
  const auto paddle = static_cast<sale::Paddle>(typed.number("--paddle"));
  if (typed.has("--paddle") && (paddle == 0 || paddle > sale::kMaxPaddle))
    fail_with(Exit::usage, "--paddle must be between 1 and " + std::to_string(sale::kMaxPaddle));
  return paddle;
}

Registrar::Registrar(Context& context, OpenedSale& opened)
    : context_(context), opened_(opened), rules_(need(context.cluster().house_rules())) {
  need(opened.calls.more_bidders(bidders_));
}

void Registrar::require_free(sale::Paddle paddle) const {
  if (paddle != 0 && paddle <= bidders_.size() && !bidders_[paddle - 1].name.empty())
    fail_with(Exit::rejected, "paddle " + std::to_string(paddle) + " is taken; choose another number");
}

/// A clerk cannot list accounts. The account's own limit then applies from its first bid on.
Money Registrar::account_limit(const std::string& account) {
  if (!rules_.accounts_required) return {};
  if (account.empty()) return rules_.limit;
  if (!accounts_) accounts_ = ShopCalls(context_.cluster()).accounts().value_or(std::vector<customers::Account>());
  const auto found = std::ranges::find(*accounts_, account, &customers::Account::name);
  return found == accounts_->end() ? rules_.limit : shop::in_effect(found->profile, rules_).limit;
}

sale::BidderEntry Registrar::add(const people::Person& person, sale::Paddle paddle, std::optional<sale::Amount> limit) {
  if (person.state != people::State::active)
    fail_with(Exit::rejected, "cannot register person " + std::to_string(person.id) + ": the record is " +
                                  (person.state == people::State::deleted ? "deleted" : "being deleted"));
  sale::Register registration{person.account.empty() ? people::name_for(person.id) : person.account, limit};
  registration.cover = account_limit(person.account);
  registration.paddle = paddle;
  registration.person = person.id;
  // The sale does not know of merges. A paddle under a merged ID first passes to the person, under its old name.
  const sale::BidderEntry* entry = office::registration_of(person, bidders_);
  if (entry != nullptr && entry->person != 0 && entry->person != person.id)
    need(opened_.calls.tell(sale::Register{.bidder = entry->name, .cover = registration.cover, .person = person.id}));
  return {need(opened_.calls.tell(registration)).paddle, registration.bidder, 0, {}, person.id};
}

void update_paddles(Context& context, const people::Person& person) {
  for (const directory::Sale& listed : need(context.cluster().sales())) {
    if (listed.archived) continue;
    OpenedSale opened = open_sale(context, listed.id);
    Registrar registrar(context, opened);
    const auto paddles = std::ranges::count_if(registrar.bidders(), [&person](const sale::BidderEntry& entry) {
      return office::is_registration_of(person, entry);
    });
    if (paddles == 1) registrar.add(person, 0);
    if (paddles > 1)
      std::cerr << "gavel: the person keeps " << paddles << " paddles in " << harmless(listed.id) << '\n';
  }
}

}  // namespace gavel::cli
