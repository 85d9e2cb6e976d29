// Reads a group for a visitor. Everyone shares the responses of a public group. A draft sale is read with the login of
// a staff member, so the cluster checks each request, and no response is shared.
#pragma once

#include "client/web/link.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::web {

/// A lot's story, and the log index at which it was read.
struct StoryAt : sale::Story {
  Slot slot;
};

struct Reader {
  /// The usual limit for the age of a shared response.
  static constexpr Duration kFresh = 250ms;
  /// An archive never changes: a restore gives the sale a new group.
  static constexpr Duration kArchiveAge = 1h;

  Link* link = nullptr;
  GroupId group = {};
  std::string sale = {};                      ///< Empty for a built-in group.
  std::optional<wire::Visitor> visitor = {};  ///< Whose login the queries use. find_sale() sets it only for a draft.
  bool archived = false;

  /// Sends a new query.
  void ask(const Bytes& question, Link::Done done) const;
  /// As ask(), but the gateway responds from its replica, without a log entry.
  void ask_locally(const Bytes& question, Link::Done done) const;
  /// May use a shared response that is at most `age` old.
  void look(const Bytes& question, Duration age, Link::Done done) const;
  /// As look(). If a shared response fails `is_current`, `done` gets one that was requested after this call.
  void look_current(const Bytes& question, Duration age, const std::function<bool(const client::Outcome&)>& is_current,
                    const Link::Done& done, int retries = 2) const;

  void view(const Link::Found<sale::SaleView>& found) const;
  /// If `bids` is given, a shared response is used only if the lot has that many bids in it.
  void story(const std::string& lot, const Link::Found<StoryAt>& found, std::optional<std::uint64_t> bids = {}) const;
};

/// Finds the account that the request is logged in to. It needs no quorum.
void find_session(Link& link, const Request& request, const Link::Found<customers::SessionNow>& found);
/// Finds a sale that the visitor may see. For all but staff, a draft does not exist.
void find_sale(Link& link, const Visit& visit, const std::string& id, const Link::Found<Reader>& found);
/// Lists the sales that the visitor may see, ordered by ID. It omits those of Link::archives().
void find_sales(Link& link, const Visit& visit, const Link::Found<std::vector<Reader>>& found);
void find_public_sales(Link& link, const Link::Found<std::vector<Reader>>& found);

/// Adapts `then` to a search that may fail. A failure becomes the response to the request.
template <class Then>
auto or_refuse(Visit visit, Then then) {
  return [visit = std::move(visit), then = std::move(then)](const auto& found) {
    found ? then(*found) : visit->answer(found.error());
  };
}

}  // namespace gavel::web
