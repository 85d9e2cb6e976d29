#include "node/accounts/customers.hpp"

#include <utility>

#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/people/person.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/services/edit_conflict.hpp"
#include "node/shop/legacy/released_words.hpp"
#include "node/shop/text.hpp"

namespace gavel {
namespace {

using namespace customers;
using shop::SessionRow;

Refused refused(const shop::Objection& objection) { return {objection->refusal, objection->message, objection->code}; }

/// Sales use such names for people without an account.
shop::Objection check_not_person(const std::string& name) {
  if (scope_level() < 3 || people::id_in(name) == 0) return {};
  return shop::Reason{Refusal::bad_field, gavel::quoted(name) + " is reserved for a person's ID: choose another name"};
}

template <class T>
concept FromCaller = requires(T message) {
  message.by;
};

}  // namespace

Refused CustomersService::no_account(const std::string& name) {
  return {Refusal::unknown_account, "there is no account " + gavel::quoted(name)};
}

Refused CustomersService::no_session() {
  return {
      Refusal::no_session,
      worded(released::kNoSession,
             "you are not logged in: your login was revoked, has expired, or was unused for {0} minutes; log in again",
             {kIdle / std::chrono::minutes(1)})};
}

CustomersService::CustomersService(SQLite::Database& database)
    : sum_(database),
      sessions_(database, sum_),
      profiles_(database, sum_),
      approvals_(database),
      carts_(database, sum_),
      ratings_(database, sum_),
      book_(database, sum_, shop::PurchaseBook::SellerIndex::no),
      watchlists_(database, sum_),
      second_factors_(database, sum_),
      policy_(database, sum_),
      link_logins_(database, sum_),
      account_people_(database, sum_),
      changes_(database, sum_),
      counters_(database, sum_),
      notices_(database, sum_) {}

Bytes CustomersService::apply(const Context& context, BytesView command, Events& /*events*/) {
  const WordingScope wording(context.level);
  sum_.load();
  Bytes reply = wire::encode_any(execute(context, command));
  wire::fit_refusal_to_level(reply, context.level);
  sum_.store();
  return reply;
}

Reply CustomersService::execute(const Context& context, BytesView bytes) {
  const auto command = wire::decode_any<Command>(bytes, context.level);
  if (!command)
    return Refused{Refusal::malformed, worded(released::kMalformedAccountCommand, "invalid account command: {0}",
                                              {command.error().message})};
  return std::visit(
      [&]<class T>(const T& one) -> Reply {
        if constexpr (FromCaller<T>) {
          const auto session = sessions_.use(context, one.by);
          if (!session) return no_session();
          if constexpr (std::same_as<T, WatchLot>)
            return on(*session, one, context.time);
          else
            return on(*session, one);
        } else {
          return on(context, one);
        }
      },
      *command);
}

Reply CustomersService::on(const Context& context, const CreateAccount& create) {
  if (const auto wrong = check_not_person(create.name)) return refused(wrong);
  if (!sessions_.account(create.name))  // which is refused in plainer words
    if (const auto wrong = profiles_.check_free(create.name, create.likeness)) return refused(wrong);
  if (const auto wrong = sessions_.create(context, create)) return refused(wrong);
  profiles_.reserve(create.name, create.likeness);
  set_profile(context, create.name, {create.clerk ? shop::AccountRole::bidder : create.role, {}, {}, create.clerk});
  return Done{true};
}

Reply CustomersService::on(const Context& context, const SetRights& set) {
  const auto account = sessions_.account(set.name);
  if (!account) return no_account(set.name);
  if (set.limit && (set.limit->minor < 0 || set.limit->minor > shop::kMaxAmount))
    return Refused{Refusal::bad_field, worded(released::kInvalidAccountLimit,
                                              "the bidding limit must be between 0 (the cluster's default) and {0}",
                                              {format({shop::kMaxAmount, set.limit->currency})})};
  auto profile = profiles_.of(account->name);
  if (set.seen && *set.seen != profile)
    return with_code("edit_conflict"_code, Refused{Refusal::conflict, kEditConflict});
  if (set.role || set.clerk || set.cashier) {
    profile.clerk = set.clerk || set.cashier;
    profile.cashier = set.cashier;
    profile.role = profile.clerk ? shop::AccountRole::bidder : *set.role;
  }
  if (profile.role != shop::AccountRole::house)
    if (auto refusal = check_not_last_admin(context, account->name)) return *std::move(refusal);
  profile.limit = set.limit.value_or(profile.limit);
  end_mailed_logins_on_promotion(context, account->name, profile);
  set_profile(context, account->name, profile);
  return AccountNow{told(*account)};
}

Reply CustomersService::on(const Context& context, const ReplacePassword& replace) {
  const auto account = sessions_.account(replace.name);
  if (!account) return no_account(replace.name);
  set_password(context, *account, replace.password);
  return end_logins(account->name);
}

Reply CustomersService::on(const Context& context, const SetPerson& set) {
  const auto account = sessions_.account(set.name);
  if (!account || account->name != set.name) return no_account(set.name);
  if (set.leaving || set.remove)
    if (auto refusal = check_not_last_admin(context, set.name)) return *std::move(refusal);
  const bool changed = account_people_.update(set, profiles_);
  if (changed && set.remove) remove_account(set.name);
  return Done{changed};
}

Reply CustomersService::on(const Context& /*context*/, const SetRegistrationRules& set) {
  return account_people_.change(set);
}

SessionNow CustomersService::told(const SessionRow& session) const {
  SessionNow now{session.account, session.until, profiles_.of(session.account)};
  if (const auto login = sessions_.login(session.session)) {
    now.began = login->began;
    if (login->remembered) now.remembered_use = login->last_used;
  }
  now.totp_missing = needs_totp(now.profile) && !second_factors_.is_on(session.account);
  now.eligibility = account_people_.eligibility_of(session.account);
  if (now.totp_missing || now.eligibility.leaving) {
    now.profile.role = now.eligibility.leaving ? shop::AccountRole::guest : shop::AccountRole::bidder;
    now.profile.clerk = now.profile.cashier = false;
  }
  return now;
}

Account CustomersService::told(const shop::AccountRow& account) const {
  return {account.name, account.made, profiles_.of(account.name), profiles_.aliases_of(account.name),
          second_factors_.is_on(account.name)};
}

Reply CustomersService::on(const Context& context, const LogIn& log_in) {
  const NewLogin login{log_in.session};
  if (const auto wrong = shop::check_login(login)) return refused(wrong);
  const auto [account, objection] =
      sessions_.check_password(context, {log_in.name, log_in.matched, log_in.compared, log_in.place});
  if (objection) return refused(objection);
  if (second_factors_.is_on(account->name))
    return with_code("client_too_old"_code,
                     Refused{Refusal::forbidden,
                             "this account has a second factor, which this client cannot send. Upgrade the client"});
  if (!log_in.next.bytes.empty()) {
    if (sessions_.is_taken(log_in.session)) return refused(shop::session_key_taken());
    set_password(context, *account, log_in.next);
    end_logins(account->name);
  }
  return reply_to(sessions_.begin(context, *account, login, log_in.place));
}

Reply CustomersService::reply_to(const shop::Sessions::Begun& begun) {
  if (begun.objection) return refused(begun.objection);
  for (const auto& ended : begun.ended) carts_.clear(ended);
  if (begun.is_new) carts_.begin(begun.session->session, begun.session->account);
  return told(*begun.session);
}

Reply CustomersService::on(const Context& context, const Sweep& /*sweep*/) {
  const auto ended = sessions_.sweep(context);
  for (const auto& session : ended) carts_.clear(session);
  return Done{!ended.empty()};
}

Reply CustomersService::on(const Context& /*context*/, const RecordPurchase& record) {
  if (book_.find_key(record.purchase.key)) return Done{false};
  Purchase purchase = record.purchase;
  // The products' group may have gone on from a backup, and count from there again.
  if (purchase.number == 0 || book_.find(purchase.number)) purchase.number = book_.next_number();
  purchase.state = shop::PurchaseState::done;
  purchase.until = {};
  book_.add(purchase);
  ratings_.bought(purchase);
  return Done{true};
}

Reply CustomersService::on(const Context& /*context*/, const FeedbackCounted& counted) {
  return Done{ratings_.counted(counted.buyer, counted.item)};
}

void CustomersService::end(const SessionRow& session) {
  sessions_.end(session);
  carts_.clear(session.session);
}

Reply CustomersService::on(const SessionRow& session, const LogOut& log_out) {
  if (!log_out.everywhere) {
    end(session);
    return LoggedOut{1};
  }
  return end_logins(session.account);
}

Reply CustomersService::on(const SessionRow& session, const Stay& /*stay*/) { return told(session); }

Reply CustomersService::on(const SessionRow& session, const TakeAlias& take) {
  if (const auto wrong = check_not_person(take.alias)) return refused(wrong);
  if (sessions_.account(take.alias))
    return Refused{Refusal::name_taken, gavel::quoted(take.alias) + " is the name of an account: choose another alias"};
  if (const auto wrong = profiles_.take_alias(session.account, take.alias, take.likeness)) return refused(wrong);
  return told(session);
}

Reply CustomersService::on(const SessionRow& session, const AddToCart& add) {
  if (const auto wrong = carts_.add(session.session, add.line)) return refused(wrong);
  return cart_of(session);
}

Reply CustomersService::on(const SessionRow& session, const RemoveFromCart& remove) {
  if (const auto wrong = carts_.remove(session.session, remove.line)) return refused(wrong);
  return cart_of(session);
}

Reply CustomersService::on(const SessionRow& session, const SaveCart& /*save*/) {
  carts_.save(session.session, session.account);
  return cart_of(session);
}

Reply CustomersService::on(const SessionRow& session, const ClearCart& /*clear*/) {
  carts_.clear(session.session);
  return cart_of(session);
}

Reply CustomersService::on(const SessionRow& session, const GiveFeedback& give) {
  if (const auto wrong = ratings_.give(session.account, give.item, give.up)) return refused(wrong);
  return Done{true};
}

Reply CustomersService::on(const SessionRow& session, const WatchLot& watch, WallTime now) {
  constexpr std::size_t kMaxLotNumber = 16;
  if (!is_item_id(watch.sale))
    return Refused{Refusal::bad_field, gavel::quoted(watch.sale) + " is not a valid sale ID"};
  if (const auto wrong = shop::check_word("lot", watch.lot, kMaxLotNumber)) return refused(wrong);
  return Done{watchlists_.add({session.account, watch.sale, watch.lot, now})};
}

Reply CustomersService::on(const SessionRow& session, const UnwatchLot& unwatch) {
  return Done{watchlists_.remove(session.account, unwatch.sale, unwatch.lot)};
}

Bytes CustomersService::query(BytesView question) const {
  if (auto answer = approvals_.query(question)) return *std::move(answer);
  const auto asked = wire::decode_any<Question>(question);
  if (!asked)
    return wire::encode_any(Answer{Refused{Refusal::malformed, "invalid account query: " + asked.error().message}});
  return wire::encode_any(std::visit([this](const auto& one) { return on(one); }, *asked));
}

Answer CustomersService::on(const AskSession& ask) const {
  const auto session = sessions_.find(ask.by);
  if (!session) return no_session();
  return told(*session);
}

Answer CustomersService::on(const AskCart& ask) const {
  const auto session = sessions_.find(ask.by);
  if (!session) return no_session();
  return cart_of(*session);
}

Answer CustomersService::on(const AskHistory& ask) const {
  const auto session = sessions_.find(ask.by);
  if (!session) return no_session();
  History page{book_.of_buyer(session->account, ask.before, kPage + 1), {}};
  if (page.purchases.size() > kPage) {
    page.purchases.resize(kPage);
    page.next = page.purchases.back().number;
  }
  return page;
}

Answer CustomersService::on(const AskWatchlist& ask) const {
  const auto session = sessions_.find(ask.by);
  if (!session) return no_session();
  Watchlist list;
  for (auto& row : watchlists_.of(session->account))
    list.lots.push_back({std::move(row.sale), std::move(row.lot), row.added});
  return list;
}

Answer CustomersService::on(const AskRegistrationRules& /*ask*/) const { return account_people_.rules(); }

Answer CustomersService::on(const AskRating& ask) const { return ratings_.of(ask.seller); }

Answer CustomersService::on(const AskPassword& ask) const { return sessions_.password(ask.name, ask.place); }

Answer CustomersService::on(const AskHolder& ask) const {
  for (const auto& name : {ask.name, profiles_.name_like(ask.likeness).value_or(ask.name)})
    if (const auto account = sessions_.account(name)) return Holder{account->name};
  return Holder{profiles_.account_behind(ask.name)};
}

Answer CustomersService::on(const AskNamedAccounts& ask) const {
  NamedAccounts found;
  for (const std::string& name : ask.names) {
    const Eligibility known = account_people_.eligibility_of(name);
    if (const auto account = sessions_.account(name); account && account->name == name)
      found.accounts.push_back({name, known.person, account->made});
    else if (known.leaving)
      found.accounts.push_back({.name = name, .deleted = true});
  }
  if (ask.with_limits)
    for (const NamedAccount& one : found.accounts) {
      const auto account = sessions_.account(one.name);
      found.limits.push_back(account ? told(*account).profile.limit : Money());
    }
  return found;
}

Answer CustomersService::on(const AskAccounts& ask) const {
  Accounts page;
  for (const auto& account : sessions_.accounts_after(ask.after, kPage)) page.accounts.push_back(told(account));
  if (page.accounts.size() == kPage) page.next = page.accounts.back().name;
  return page;
}

Answer CustomersService::on(const AskUncounted& /*ask*/) const { return Uncounted{ratings_.uncounted(kPage)}; }

Digest CustomersService::digest() const { return shop::digest_from(sum_.stored()); }

Digest CustomersService::count_digest() const {
  return shop::digest_from(sessions_.count() + profiles_.count() + carts_.count() + ratings_.count() + book_.count() +
                           watchlists_.count() + second_factors_.count() + policy_.count() + account_people_.count() +
                           changes_.count() + counters_.count() + notices_.count() + link_logins_.count());
}

}  // namespace gavel
