// Registers people for a sale.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/cli/sale/command.hpp"
#include "client/remote/people_calls.hpp"

namespace gavel::cli {

/// Reads "17", "person:17" or the name of an account.
people::PersonRef person_named(const std::string& typed);
/// Reads --paddle. Returns 0 if it was not given.
sale::Paddle typed_paddle(const TypedWords& typed);

class Registrar {
 public:
  Registrar(Context& context, OpenedSale& opened);

  /// The sale's bidders when this object was created, by paddle.
  const std::vector<sale::BidderEntry>& bidders() const { return bidders_; }
  /// Throws Failure{rejected} if the paddle is taken.
  void require_free(sale::Paddle paddle) const;
  /// With `paddle` 0, the person keeps their paddle or gets the lowest free one. Returns their name and paddle.
  sale::BidderEntry add(const people::Person& person, sale::Paddle paddle, std::optional<sale::Amount> limit = {});

 private:
  Money account_limit(const std::string& account);

  Context& context_;
  OpenedSale& opened_;
  directory::HouseRules rules_;
  std::vector<sale::BidderEntry> bidders_;
  std::optional<std::vector<customers::Account>> accounts_;
};

/// After a merge or a link, gives the person's paddle in each open sale their present ID and account.
void update_paddles(Context& context, const people::Person& person);

}  // namespace gavel::cli
