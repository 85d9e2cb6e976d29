// One sale as a program sees it: typed commands and questions, with all pages of what comes in pages. The questions can
// also be put to a sale that was read from a backup.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::cli {

class SaleCalls {
 public:
  static ClusterResult<SaleCalls> open(Cluster& cluster, const std::string& id);
  /// Returns when it takes commands.
  static ClusterResult<SaleCalls> add(Cluster& cluster, sale::Terms terms, bool draft = false,
                                      std::uint32_t replicas = 0);
  SaleCalls(Cluster& cluster, directory::Sale listed) : cluster_(&cluster), listed_(std::move(listed)) {}
  /// One that takes no commands.
  using Answerer = std::function<Bytes(BytesView question)>;
  SaleCalls(const std::string& id, Answerer answer) : answer_(std::move(answer)) { listed_.id = id; }
  /// The same for the state in a backup. Its owner can read all of it, and is therefore answered as the house.
  static SaleCalls in_backup(const std::string& id, Answerer query);

  const std::string& id() const { return listed_.id; }
  const directory::Sale& listed() const { return listed_; }
  /// Of the last call.
  const client::Outcome& outcome() const { return outcome_; }

  /// A refusal is an error. `shows_in`: where it shows whether it was done, if that stays unknown.
  ClusterResult<sale::Done> tell(wire::MessageRef<sale::Command> command, Remedy shows_in = Remedy::see_sale);
  /// A refusal is a verdict.
  ClusterResult<sale::BidReply> bid(const sale::Bid& bid);
  /// `progress` is told how many bytes have gone.
  using Progress = std::function<void(std::size_t done, std::size_t all)>;
  /// In as many parts as it takes, with the pictures by hash.
  ClusterResult<void> import(const sale::Import& whole, const std::map<Bytes, Bytes>& pictures = {},
                             const Progress& progress = {});
  ClusterResult<void> put_picture(const Bytes& hash, const Bytes& picture);

  /// For reading a whole sale. Only the next query goes through the log. Later ones read a replica that has applied at
  /// least as much, so they reflect every command that was acknowledged before this call.
  void read_in_bulk() { bulk_floor_ = Slot{}; }

  template <class Wanted>
  ClusterResult<Wanted> ask(wire::MessageRef<sale::Question> question) {
    if (const auto asked = query(wire::encode_as(question)); !asked) return fail(asked.error());
    return expect<Wanted, sale::Answer>(outcome_);
  }
  ClusterResult<sale::SaleView> view();
  ClusterResult<std::vector<sale::LotEntry>> lots();
  ClusterResult<sale::Mine> mine(const std::string& bidder);
  /// `bidder` empty: everybody's.
  ClusterResult<std::vector<sale::Invoice>> invoices(const std::string& bidder, std::uint32_t from = 1);
  /// `of_house`: also those that are not public yet.
  ClusterResult<sale::Bids> bids(const std::string& lot, bool of_house);
  // For the house.
  ClusterResult<std::vector<sale::LotEntry>> catalogue();
  /// Adds those that came after the ones that are known.
  ClusterResult<void> more_bidders(std::vector<sale::BidderEntry>& known);

 private:
  /// Leaves the answer in outcome(). A refusal is an error.
  ClusterResult<void> query(const Bytes& question);
  ClusterResult<void> call(const std::function<client::Outcome(GroupId)>& make);
  client::Outcome read(GroupId group, const Bytes& question);

  Cluster* cluster_ = nullptr;
  Answerer answer_;
  directory::Sale listed_;
  client::Outcome outcome_;
  std::optional<Slot> bulk_floor_;  ///< The log index of the last response. 0 before the first one.
};

}  // namespace gavel::cli
