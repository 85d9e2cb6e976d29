// One command in the marketplace: its cluster, and the login under which it sends requests.
#pragma once

#include <string>
#include <utility>

#include "client/cli/commands.hpp"
#include "client/remote/shop_memory.hpp"
#include "common/requests/accounts.hpp"
#include "common/requests/shop.hpp"

namespace gavel::cli {

class Shopping {
 public:
  explicit Shopping(Context& context)
      : context_(context), cluster_(context.cluster()), memory_(ShopMemory::of_user(context.settings)) {}

  Cluster& cluster() { return cluster_; }
  const ShopMemory& memory() const { return memory_; }
  /// Who is logged in: in a shell as whom that was, otherwise --as, otherwise whoever logged in last. Throws
  /// Failure{not_authorised} if nobody is.
  const shop::Caller& by();
  /// What a call made as by() gave. A session that has ended is forgotten.
  template <class T>
  T done(ClusterResult<T> result) {
    if (!result) fail_with(as_caller(std::move(result.error())));
    if constexpr (!std::is_void_v<T>) return *std::move(result);
  }

  /// Sends a request that names by(). A failure throws.
  template <class Request>
  auto call(const Request& request, const Help& shows_in = {}) {
    return done(cluster_.call(request, shows_in));
  }

  /// The error of a call made as by(), with whose log-in would help. A session that has ended is forgotten.
  ClusterError as_caller(ClusterError error);

  /// At a terminal, shows the order and its total. Throws Failure{rejected} unless the buyer agrees.
  void confirm_order(const std::vector<products::Wanted>& order);

 private:
  Context& context_;
  Cluster& cluster_;
  ShopMemory memory_;
  std::optional<shop::Caller> by_;
};

/// "2 units of item 1 (A lamp) at 25.00 EUR each".
std::string describe_units(std::uint64_t units, const products::ShopItem& item);
/// For ->check() of an argument that is the number of a shop item.
std::string shop_item_number(const std::string& text);

void add_account_management(args::Command& account, Context& context);
void add_sign_in_commands(args::Command& account, Context& context);
void add_purchase_commands(args::Command& shop, Context& context);

}  // namespace gavel::cli
