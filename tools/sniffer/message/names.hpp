// What people call nodes and groups: learnt from the cluster's directory and from beacons, kept in recordings, and used
// in everything that is printed and in what is typed. Also which clients are sniffers, whose questions nobody wants to
// see.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"

namespace gavel::sniffer {

/// The "voters" of this group are all the nodes that the cluster lists.
inline constexpr GroupId kWholeCluster{};

class Names {
 public:
  /// Both return whether that was news. Control characters in names are replaced.
  bool learn_node(Uid node, const std::string& name);
  bool learn_group(GroupId group, const std::string& auction);

  bool learn_sniffer(ClientId client);
  /// Labels are not encoded with the names, because the nodes repeat them.
  void learn_label(ClientId client, const std::string& label);
  /// Empty if the client has none.
  std::string label(ClientId client) const;
  /// Whose acks count in a group, by word of the cluster's directory or of a node.
  bool learn_voters(GroupId group, std::vector<Uid> voters, WallTime since = {});
  /// None if nobody told them.
  std::vector<Uid> voters(GroupId group) const;
  /// The voters at that time. Before the first that are known, it returns those.
  std::vector<Uid> voters_at(GroupId group, WallTime time) const;

  /// Its name; its uid in hexadecimal if none is known; "*" for 0.
  std::string node(Uid node) const;
  /// "directory", an auction's id, "lobby", "likes", "group 9", or "-" for 0.
  std::string group(GroupId group) const;

  /// All that the text may mean; a node by name or hexadecimal uid, a group by its auction's id, "directory" or number.
  /// A node that drew a new uid keeps its name, a restored auction its id.
  std::vector<Uid> nodes_called(std::string_view text) const;
  std::vector<GroupId> groups_called(std::string_view text) const;
  bool is_sniffer(ClientId client) const { return sniffers_.contains(client); }
  /// Grows whenever something is learnt.
  std::uint64_t version() const { return version_; }

  const std::map<Uid, std::string>& nodes() const { return nodes_; }
  const std::map<GroupId, std::string>& groups() const { return groups_; }

  /// For recordings (Channel::names): all of it, or what `known` lacks.
  Bytes encode() const { return encode_news({}); }
  Bytes encode_news(const Names& known) const;
  /// Adds what is there; false if it is not understood, and then nothing changes.
  bool learn_encoded(BytesView bytes);
  /// The same for voters, which hold from then on, not from the beginning; empty if there is nothing new.
  Bytes encode_voters_news(const Names& known) const;
  bool learn_encoded_voters(BytesView bytes, WallTime since = {});

 private:
  std::map<Uid, std::string> nodes_;
  std::map<GroupId, std::string> groups_;
  std::set<ClientId> sniffers_;
  std::map<ClientId, std::string> labels_;
  std::deque<ClientId> labelled_;  ///< The oldest is first.
  /// Each group's latest sets of voters, with the time at which the sniffer learned of them.
  std::map<GroupId, std::vector<std::pair<WallTime, std::vector<Uid>>>> voters_;
  std::uint64_t version_ = 1;
};

}  // namespace gavel::sniffer
