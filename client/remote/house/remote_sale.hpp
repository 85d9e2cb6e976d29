// One sale as a program sees it: typed commands and questions, with all pages of what comes in pages. The questions can
// also be put to a sale that was read from a backup.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/requests/sale.hpp"

namespace gavel::cli {

class RemoteSale {
 public:
  static ClusterResult<RemoteSale> open(Cluster& cluster, const std::string& id);
  /// Returns when it takes commands.
  static ClusterResult<RemoteSale> add(Cluster& cluster, sale::Terms terms, bool draft = false,
                                       std::uint32_t replicas = 0);
  RemoteSale(Cluster& cluster, directory::Sale listed) : cluster_(&cluster), listed_(std::move(listed)) {}
  /// One that takes no commands.
  using Answerer = std::function<Bytes(BytesView question)>;
  RemoteSale(const std::string& id, Answerer answer) : answer_(std::move(answer)) { listed_.id = id; }
  /// The same for the state in a backup. Its owner can read all of it, and is therefore answered as the house.
  static RemoteSale in_backup(const std::string& id, Answerer query);

  const std::string& id() const { return listed_.id; }
  const directory::Sale& listed() const { return listed_; }
  /// Of the last call.
  const client::Outcome& outcome() const { return outcome_; }

  /// As Cluster::call(). A bid that the sale does not accept is not an error: its reply has the verdict.
  template <class Request>
  ClusterResult<requests::ReplyTo<Request>> call(const Request& request, Remedy shows_in = Remedy::see_sale) {
    static_assert(requests::Declared<Request>::kGroup == requests::Group::sale, "use Cluster::call() for this request");
    return call(RequestFor<requests::ReplyTo<Request>>(request), shows_in);
  }
  template <class Reply>
  ClusterResult<Reply> call(RequestFor<Reply> request, Remedy shows_in = Remedy::see_sale) {
    ClusterResult<Reply> reply;
    if (const auto sent = send(request, shows_in, &*reply); !sent) return fail(sent.error());
    return reply;
  }

  /// `progress` is told how many bytes have gone.
  using Progress = std::function<void(std::size_t done, std::size_t all)>;
  /// In as many parts as it takes, with the pictures by hash.
  ClusterResult<void> import(const sale::Import& whole, const std::map<Bytes, Bytes>& pictures = {},
                             const Progress& progress = {});
  ClusterResult<void> put_picture(const Bytes& hash, const Bytes& picture);

  /// For reading a whole sale. Only the next query is linearizable. Later ones read a replica that has applied at
  /// least as much, so they reflect every command that was acknowledged before this call.
  void read_in_bulk() { bulk_floor_ = Slot{}; }

  ClusterResult<sale::SaleView> view();
  ClusterResult<std::vector<sale::LotEntry>> lots();
  ClusterResult<sale::Mine> mine(const std::string& bidder);
  /// `bidder` empty: everybody's.
  ClusterResult<std::vector<sale::Invoice>> invoices(const std::string& bidder, std::uint32_t from = 1);
  /// `of_house`: also those that are not public yet.
  ClusterResult<sale::Bids> bids(const std::string& lot, bool of_house);
  /// Visits the lots that the query selects, in the order of their numbers. Each has the bids of all its pages.
  using LotVisitor = std::function<void(sale::LotOnPage lot)>;
  ClusterResult<void> for_each_lot(sale::AskAuditPage ask, const LotVisitor& visit);
  ClusterResult<void> for_each_lot(sale::AskBookPage ask, const LotVisitor& visit);
  /// A sale in a file has every feature.
  ClusterResult<void> require(Feature feature);
  // For the house.
  ClusterResult<std::vector<sale::LotEntry>> catalogue();
  ClusterResult<sale::Catalogue> catalogue_with_ids();
  /// Adds those that came after the ones that are known.
  ClusterResult<void> more_bidders(std::vector<sale::BidderEntry>& known);
  /// Empty below feature level 4.
  ClusterResult<std::vector<SaleParty>> parties();

 private:
  ClusterResult<void> send(AnyRequest request, Remedy shows_in, void* reply);
  ClusterResult<void> in_its_group(const std::function<client::Outcome(GroupId)>& make);
  client::Outcome read(GroupId group, const Bytes& question);

  Cluster* cluster_ = nullptr;
  Answerer answer_;
  directory::Sale listed_;
  client::Outcome outcome_;
  std::optional<Slot> bulk_floor_;  ///< The log index of the last response. 0 before the first one.
};

}  // namespace gavel::cli
