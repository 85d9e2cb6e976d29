// A sniffer view that fills the board of the /house page with snapshots of the cluster (moments), the steps of each
// election, and the path of a sampled bid. It does no I/O, and leaves all wording to the page.
#pragma once

#include <functional>

#include "client/web/api/json.hpp"
#include "client/web/cluster_page/bid_account.hpp"
#include "tools/sniffer/sniffing.hpp"
#include "tools/sniffer/stories/election.hpp"
#include "tools/sniffer/stories/request.hpp"

namespace gavel::web {

/// The board keeps only this many of the latest moments and elections.
inline constexpr std::uint64_t kMostMoments = 600;
inline constexpr std::uint64_t kMostElections = 100;

class Chronicle final : public sniffer::View {
 public:
  /// Receives a Board's section, key and JSON. Empty JSON removes the piece.
  using Put = std::function<void(std::string, std::string, std::string)>;

  Chronicle(const sniffer::Sniffing& sniffing, Duration between_moments, Put put)
      : sniffing_(sniffing), names_(sniffing.names()), between_moments_(between_moments), put_(std::move(put)) {}

  void show(const sniffer::Seen& seen) override;
  void tick(WallTime now) override;
  void end() override { write_moment(); }

 private:
  static constexpr std::size_t kMostGroups = 1024;
  static constexpr Duration kAnswersKept = 5s;
  /// A moment shows only the most recently active groups.
  static constexpr std::size_t kShownGroups = 8;

  struct Member {
    WallTime heard;
    Slot last;
    std::vector<Uid> hears;
    wire::Term leads;
  };
  /// A finished election that is waiting for the first response to a bid, to measure the failover.
  struct Elected {
    std::uint64_t number = 0;
    WallTime begun;
    WallTime viewed;
    Json json;
  };
  struct Group {
    Group(const sniffer::Names& names, GroupId id) : election(names, id) {}
    sniffer::Election election;
    std::map<Uid, Member> members;
    WallTime heard;
    WallTime active;
    std::string_view order;  ///< The ordering policy, once the messages have revealed it.
    std::size_t leaders_orders = 0;
    Json before;                    ///< The group's state before the current election.
    std::vector<WallTime> answers;  ///< The times of bid responses since that election began.
    std::optional<Elected> elected;
  };

  static void tell_order_by(const sniffer::Seen& seen, Group& group);
  Json picture_of(GroupId id, const Group& group) const;
  Json nodes() const;
  Json named(const std::vector<Uid>& uids) const;
  void write_moment();
  void write_election(GroupId id, Group& group);
  void write_first_answer(Group& group);
  void follow_a_bid();
  void add(const std::string& section, std::uint64_t number, std::uint64_t most, const Json& json) const;

  const sniffer::Sniffing& sniffing_;
  const sniffer::Names& names_;
  const Duration between_moments_;
  const Put put_;
  BidAccount account_;
  std::map<GroupId, Group> groups_;
  std::map<Uid, WallTime> heard_;
  std::map<Uid, Duration> pace_;  ///< The interval between a quiet learner's reports.
  std::optional<sniffer::RequestWay> way_;
  WallTime now_;
  WallTime moment_at_;
  WallTime flown_at_;
  std::uint64_t moments_ = 0;
  std::uint64_t elections_ = 0;
};

}  // namespace gavel::web
