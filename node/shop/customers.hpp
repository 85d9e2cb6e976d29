// The customers as a replicated service, whose state is a database: accounts with their sessions and carts, what they
// bought, and what they think of each other. It never sees a password, and no key with which somebody could speak for
// another. As the products, it has all that it knows in the database, within the host's transactions, and throws on an
// error of SQLite.
#pragma once

#include <SQLiteCpp/SQLiteCpp.h>

#include <optional>

#include "common/wire/shop/customers.hpp"
#include "node/services/service.hpp"
#include "node/shop/carts.hpp"
#include "node/shop/profiles.hpp"
#include "node/shop/purchase_book.hpp"
#include "node/shop/ratings.hpp"
#include "node/shop/sessions.hpp"
#include "node/shop/watchlists.hpp"

namespace gavel {

class CustomersService {
 public:
  /// Makes the tables that are not there yet.
  explicit CustomersService(SQLite::Database& database);
  /// Its parts know each other by their place.
  CustomersService(const CustomersService&) = delete;
  CustomersService& operator=(const CustomersService&) = delete;

  /// Within a transaction that the host opened.
  Bytes apply(const Context& context, BytesView command, Events& events);
  /// Reads only.
  Bytes query(BytesView question) const;

  /// The first session that is over then, unless somebody hears of it before.
  std::optional<WallTime> next_deadline() const { return sessions_.next_sweep(); }
  Bytes deadline_command() const { return wire::encode_any(customers::Command{customers::Sweep{}}); }

  /// Of all rows: as quick as reading a number.
  Digest digest() const;
  /// The same from the rows themselves.
  Digest count_digest() const;

 private:
  customers::Reply execute(const Context& context, BytesView bytes);
  customers::Reply on(const Context& context, const customers::CreateAccount& create);
  customers::Reply on(const Context& context, const customers::LogIn& log_in);
  customers::Reply on(const Context& context, const customers::RecordPurchase& record);
  customers::Reply on(const Context& context, const customers::FeedbackCounted& counted);
  customers::Reply on(const Context& context, const customers::Sweep& sweep);
  customers::Reply on(const Context& context, const customers::SetRights& set);
  customers::Reply on(const Context& context, const customers::ReplacePassword& replace);
  /// Those with a caller: the session is there.
  customers::Reply on(const shop::SessionRow& session, const customers::LogOut& log_out);
  customers::Reply on(const shop::SessionRow& session, const customers::Stay& stay);
  customers::Reply on(const shop::SessionRow& session, const customers::AddToCart& add);
  customers::Reply on(const shop::SessionRow& session, const customers::RemoveFromCart& remove);
  customers::Reply on(const shop::SessionRow& session, const customers::SaveCart& save);
  customers::Reply on(const shop::SessionRow& session, const customers::ClearCart& clear);
  customers::Reply on(const shop::SessionRow& session, const customers::GiveFeedback& give);
  customers::Reply on(const shop::SessionRow& session, const customers::TakeAlias& take);
  customers::Reply on(const shop::SessionRow& session, const customers::WatchLot& watch, WallTime now);
  customers::Reply on(const shop::SessionRow& session, const customers::UnwatchLot& unwatch);

  customers::Answer on(const customers::AskSession& ask) const;
  customers::Answer on(const customers::AskCart& ask) const;
  customers::Answer on(const customers::AskHistory& ask) const;
  customers::Answer on(const customers::AskRating& ask) const;
  customers::Answer on(const customers::AskPassword& ask) const;
  customers::Answer on(const customers::AskUncounted& ask) const;
  customers::Answer on(const customers::AskAccounts& ask) const;
  customers::Answer on(const customers::AskHolder& ask) const;
  customers::Answer on(const customers::AskWatchlist& ask) const;

  void end(const shop::SessionRow& session);
  customers::SessionNow told(const shop::SessionRow& session) const;
  customers::Account told(const shop::AccountRow& account) const;
  customers::CartNow cart_of(const shop::SessionRow& session) const { return {carts_.of(session.session)}; }

  shop::RowSum sum_;
  shop::Sessions sessions_;
  shop::Profiles profiles_;
  shop::Carts carts_;
  shop::Ratings ratings_;
  shop::PurchaseBook book_;
  shop::Watchlists watchlists_;
};

}  // namespace gavel
