// Whose a message is. Services believe the names in what is ordered, so the gateway puts in those that it can vouch
// for: the account's where accounts are required, and in rooms a person that only the sender's key or account can be.
// What depends on the contents of a message is refused here: a bid above the limit, another seller's item.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_map>

#include "node/access/permissions.hpp"
#include "node/directory/directory_state.hpp"

namespace gavel::access {

struct Author {
  /// Null where names are free, and of who is not logged in.
  const customers::SessionNow* log_in = nullptr;
  /// That the client has shown; empty: none.
  BytesView key;
  /// Every room, by that key, where names are free.
  bool moderates = false;
  /// In a sale's room: the name under which a speaker appears. Empty in other rooms.
  std::function<std::string(const chat::Speaker&)> name_in_room = {};
};

class Attribution {
 public:
  /// Whether a message that everybody may send is another one from who is logged in.
  static bool depends_on_log_in(BytesView body);

  /// Rewrites a message of that kind to a service. Returns why it is refused; empty if it is not. What cannot be read
  /// stays as it is: the service cannot read it either, and says why.
  std::string attribute(std::uint64_t kind, Bytes& body, GroupId group, const Author& author,
                        const DirectoryState& directory);

 private:
  std::string of_auction(Bytes& body, GroupId group, const Author& author, const DirectoryState& directory);
  std::string of_directory(Bytes& body, const customers::SessionNow& log_in, const DirectoryState& directory);
  bool are_one(std::string_view name, std::string_view other);

  /// By the digest of the name: each bid asks, and most are by somebody who has bid before.
  static constexpr std::size_t kMostRemembered = 16384;
  std::unordered_map<std::uint64_t, shop::Likeness> likenesses_;
  /// The bids of one frame ask the same.
  std::string last_name_, last_other_;
  std::optional<bool> last_answer_;
};

}  // namespace gavel::access
