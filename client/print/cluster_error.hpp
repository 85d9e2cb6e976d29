// The error of a request to the cluster: its kind, a message and a remedy. Programs branch on the kind or the code.
// advice.hpp turns it into advice and an exit code.
#pragma once

#include <cstdint>
#include <new>
#include <string>
#include <type_traits>
#include <utility>

#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::cli {

enum class ErrorKind : std::uint8_t {
  internal,     ///< An invalid response, or a failure on this machine.
  misused,      ///< The request is invalid. Nothing was done.
  rejected,     ///< Nothing was done.
  not_found,    ///< Nothing was done.
  not_allowed,  ///< The user lacks permission. Nothing was done.
  unavailable,  ///< There is no node, leader or quorum, or all nodes are busy. Nothing was done.
  unknown,      ///< The command may have been executed. The remedy says how to check.
  interrupted   ///< The user interrupted it. A pending command may have been executed.
};

/// What the user should do next. Some remedies use Help::about.
enum class Remedy : std::uint8_t {
  none,
  find_node,
  correct_node,  ///< Correct the address in --node.
  add_port,      ///< Add a port to that address.
  choose_cluster,
  wait_longer,
  try_later,
  list_things,
  list_rooms,
  enter_lobby,
  open_room,
  like_something,
  read_archive,
  read_former_node,  ///< Read the auction from the data directory of a former replica.
  follow_fewer,
  see_items,
  see_auctions,
  see_auction,
  see_bid,  ///< Look up the bid by its session and request number.
  see_nodes,
  see_members,
  see_room,
  see_likes,
  log_in,  ///< Help::about names the account, if it is known.
  create_account,
  see_login,
  see_house,
  see_accounts,
  see_account,
  see_own_items,
  see_cart,
  see_purchases,
  give_again,  ///< Repeat the feedback, which is recorded only once.
  fill_shop,
  list_sales,
  see_sales,
  see_sale,
  see_mine,
  see_document,
  see_extras,
  see_invoices
};

/// A remedy and its subject, such as an auction, a room or an item.
struct Help {
  Remedy remedy = Remedy::none;
  std::string about = {};
};

struct ClusterError {
  ErrorKind kind = ErrorKind::internal;
  std::string message;
  Help help = {};
  /// These two identify a command whose outcome is unknown.
  SessionId session = {};
  RequestNumber number = {};
  /// The stable code of a refusal (refusal_code.hpp). Empty if `kind` is all that is known.
  std::string code = {};
  /// All doubts of a request that is refused because some have no answer.
  wire::Doubts doubts = {};
};

/// What fail() returns. It converts to any ClusterResult.
struct Failed {
  ClusterError error;
  ~Failed();
};
using gavel::fail;
Failed fail(ErrorKind kind, std::string message, Help help = {});
Failed fail(RefusalCode code, ErrorKind kind, std::string message, Help help = {});
Failed fail(const ClusterError& error);

/// A value or a ClusterError, with the interface of tl::expected. The clients have about a hundred result types, and
/// tl::expected instantiates fifty functions for each, which was a fifth of their compile time.
template <class T>
class ClusterResult;

template <>
class [[nodiscard]] ClusterResult<void> {
 public:
  ClusterResult();
  ClusterResult(Failed&& failed);
  ClusterResult(const ClusterResult& other);
  ClusterResult& operator=(const ClusterResult& other);
  ~ClusterResult();

  explicit operator bool() const { return succeeded_; }
  ClusterError& error() { return error_; }
  const ClusterError& error() const { return error_; }

 private:
  bool succeeded_ = true;
  ClusterError error_;
};

template <class T>
class [[nodiscard]] ClusterResult {
 public:
  ClusterResult() : value_() {}
  template <class From = T>
  requires(!std::is_same_v<std::remove_cvref_t<From>, ClusterResult> && std::is_convertible_v<From, T>)
      ClusterResult(From&& value)  // NOLINT(bugprone-forwarding-reference-overload): the constraint prevents that
      : value_(std::forward<From>(value)) {}
  ClusterResult(Failed&& failed) : status_(std::move(failed)) {}
  ClusterResult(const ClusterResult& other) : status_(other.status_) {
    if (status_) new (&value_) T(other.value_);
  }
  ClusterResult(ClusterResult&& other) noexcept : status_(other.status_) {
    if (status_) new (&value_) T(std::move(other.value_));
  }
  ClusterResult& operator=(ClusterResult other) noexcept {
    if (status_) value_.~T();
    status_ = other.status_;
    if (status_) new (&value_) T(std::move(other.value_));
    return *this;
  }
  ~ClusterResult() {
    if (status_) value_.~T();
  }

  explicit operator bool() const { return static_cast<bool>(status_); }
  ClusterError& error() { return status_.error(); }
  const ClusterError& error() const { return status_.error(); }
  T* operator->() { return &value_; }
  const T* operator->() const { return &value_; }
  T& operator*() & { return value_; }
  const T& operator*() const& { return value_; }
  T&& operator*() && { return std::move(value_); }
  T value_or(T otherwise) const { return status_ ? value_ : otherwise; }

  /// Passes the value to a function that can fail, or keeps the error.
  template <class Next>
  auto and_then(Next next) && -> decltype(next(std::declval<T>())) {
    if (!status_) return fail(error());
    return next(std::move(value_));
  }
  /// Converts the value, or keeps the error.
  template <class Convert, class To = decltype(std::declval<Convert>()(std::declval<T>()))>
  ClusterResult<To> map(Convert convert) && {
    if (!status_) return fail(error());
    if constexpr (std::is_void_v<To>)
      return convert(std::move(value_)), ClusterResult<To>();
    else
      return convert(std::move(value_));
  }

 private:
  ClusterResult<void> status_;
  union {
    T value_;
  };
};

}  // namespace gavel::cli
