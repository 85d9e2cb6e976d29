// The directory as a replicated service, the idle node manager's memory: which nodes there are, what is on offer, which
// auctions run where and how they ended, and where the standing services are. Every node applies it, so every node can
// tell what it has to host; its leader says which nodes live. Whatever changes what the nodes can do ends with seats
// being given anew (directory_staff.hpp). A group's number is given out once, and so is an auction's id.
#pragma once

#include <algorithm>
#include <optional>

#include "common/base/digest.hpp"
#include "common/wire/services/directory.hpp"
#include "node/directory/directory_state.hpp"
#include "node/directory/sale_index.hpp"
#include "node/services/service.hpp"

namespace gavel {

class DirectoryService {
 public:
  DirectoryService() = default;
  /// Of a new cluster with this identity.
  explicit DirectoryService(ClusterId cluster, const Bytes& setup_token = {}, bool accounts_required = false) {
    state_.cluster = cluster;
    state_.setup_token = setup_token;
    state_.rules.accounts_required = accounts_required;
  }

  Bytes apply(const Context& context, BytesView command, Events& events);
  Bytes query(BytesView question) const;

  /// None: what ends by itself are auctions, and their own groups see to that.
  std::optional<WallTime> next_deadline() const { return {}; }
  Bytes deadline_command() const { return {}; }

  Bytes snapshot() const;
  /// Error: malformed; the state is as before.
  Result<void> restore(BytesView snapshot);
  Digest digest() const { return digest_; }

  /// Makes this the directory of a new cluster, which begins with the one node `self` (restore from a backup): the
  /// nodes are forgotten, the running auctions and standing services of these groups are served by it alone, and the
  /// items of other running ones are on offer again; returns their ids. No group of the former cluster shares its
  /// number with a later one.
  std::vector<std::string> found_anew(Uid self, const std::set<GroupId>& groups, ClusterId cluster = {});
  /// For a recovery: groups that were created in lost log entries must not share a number with later ones.
  void skip_group_numbers();

  /// The only files of the directory are those of the house's logo.
  bool shows_file(const std::string& /*key*/, const files::Hash& hash, bool /*staff*/) const {
    return state_.profile.logo && state_.profile.logo->has_file(hash);
  }
  std::string user_of_file(const files::Hash& hash) const {
    for (const auto& [id, one] : state_.sales)
      if (const auto stored = state_.archives.find(one.group);
          stored != state_.archives.end() &&
          (stored->second.file_list == hash || std::ranges::count(stored->second.pieces, hash) > 0))
        return "the archive of sale " + id;
    return shows_file({}, hash, true) ? "the house's logo" : "";
  }
  void for_each_file(const files::HashVisitor& visit) const {
    if (state_.profile.logo) state_.profile.logo->for_each_file(visit);
    for (const auto& [group, archive] : state_.archives) {
      for (const files::Hash& piece : archive.pieces) visit(piece);
      if (!archive.file_list.empty()) visit(archive.file_list);
    }
  }

  const DirectoryState& state() const { return state_; }
  /// Counts the changes that may concern existing groups, unlike a new item, a new auction or its leader. It is not
  /// part of the replicated state.
  std::uint64_t general_changes() const { return general_changes_; }
  /// The first call after a change of the state builds it.
  const SaleIndex& sale_index() const;
  const std::map<Uid, directory::NodeRecord>& nodes() const { return state_.nodes; }
  const std::map<std::string, directory::Item>& items() const { return state_.items; }
  const std::map<std::string, directory::Auction>& auctions() const { return state_.auctions; }
  /// Ids of the auctions that run.
  const std::set<std::string>& running() const { return state_.running; }
  /// None until its leader has drawn one.
  ClusterId cluster() const { return state_.cluster; }
  std::vector<Uid> voters_wanted() const { return gavel::voters_wanted(state_); }
  /// Null if there is no such group.
  const directory::Auction* auction_of(GroupId group) const { return gavel::auction_of(state_, group); }
  const directory::StandingGroup* standing_of(GroupId group) const { return gavel::standing_of(state_, group); }

 private:
  directory::Reply execute(const Context& context, BytesView bytes, Events& events);
  directory::Reply on(const Context&, const directory::RegisterNode& node, Events& events);
  directory::Reply on(const Context&, const directory::NodeState& seen, Events& events);
  directory::Reply on(const Context&, const directory::LeaveNode& leave, Events& events);
  directory::Reply on(const Context&, const directory::AddItem& add, Events& events);
  directory::Reply on(const Context& context, const directory::StartAuction& start, Events& events);
  directory::Reply on(const Context&, const directory::AuctionClosed& closed, Events& events);
  directory::Reply on(const Context&, const directory::AuctionLed& led, Events& events);
  directory::Reply on(const Context&, const directory::DrainNode& drain, Events& events);
  directory::Reply on(const Context&, const directory::RemoveNode& remove, Events& events);
  directory::Reply on(const Context&, const directory::RestoreAuction& restore, Events& events);
  directory::Reply on(const Context&, const directory::OpenStanding& open, Events& events);
  directory::Reply on(const Context&, const directory::IdentifyCluster& identity, Events& events);
  directory::Reply on(const Context&, const directory::SetHouseRules& set, Events& events);
  directory::Reply on(const Context& context, const directory::AddSale& add, Events& events);
  directory::Reply on(const Context& context, const directory::SaleArchived& archived, Events& events);
  directory::Reply on(const Context&, const directory::SetReplicas& set, Events& events);
  directory::Reply on(const Context&, const directory::SetSaleReplicas& set, Events& events);
  directory::Reply on(const Context& context, const directory::RecordBackup& backup, Events& events);
  directory::Reply on(const Context& context, const directory::RecordArchive& record, Events& events);
  directory::Reply on(const Context&, const directory::SetArchiving& set, Events& events);
  directory::Reply on(const Context&, const directory::SetFileStore& set, Events& events);
  directory::Reply on(const Context&, const directory::ReportMachine& report, Events& events);
  directory::Reply on(const Context&, const directory::SetPaymentHost& set, Events& events);
  directory::Reply on(const Context&, const directory::PublishSale& publish, Events& events);
  directory::Reply on(const Context& context, const directory::SetHouseProfile& set, Events& events);
  std::string next_lot();
  void forget(Uid uid, Events& events);
  /// Moves the seats that are due, and tells of it.
  void staff(Events& events);
  void give_up_forerunners(const Context& context, const directory::NodeRecord& newcomer, Events& events);

  DirectoryState state_;
  mutable std::optional<SaleIndex> sale_index_;
  std::uint64_t general_changes_ = 0;
  Digest digest_ = digest_of("directory");
};

static_assert(Service<DirectoryService>);

}  // namespace gavel
