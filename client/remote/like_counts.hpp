// Likes as a program sees them: which things there are, and calls that wait.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/requests/likes.hpp"

namespace gavel::cli {

/// The item or auction that is meant, by the id under which its likes are counted. Errors: nothing can be called so, or
/// the directory knows none; then with the nearest that it does.
ClusterResult<std::string> find_thing(Cluster& cluster, const std::string& typed);

/// Nothing if nothing was liked yet, so that nobody counts.
ClusterResult<std::optional<GroupId>> likes_group(Cluster& cluster);

ClusterResult<Told<likes::Count>> count_of(Cluster& cluster, GroupId group, const std::string& thing);
ClusterResult<std::vector<likes::Count>> all_counts(Cluster& cluster);

/// Follows the count of one thing.
class CountWatch {
 public:
  /// `restored`: the count is that of a backup from which the cluster was restored.
  using Tell = std::function<void(const likes::Count& count, bool restored)>;
  CountWatch(Cluster& cluster, std::string thing, Tell tell)
      : cluster_(cluster), thing_(std::move(thing)), tell_(std::move(tell)) {}
  CountWatch(const CountWatch&) = delete;
  CountWatch& operator=(const CountWatch&) = delete;

  /// Tells the count as it is if it is another than the last one told, and from then on what is pushed. Without effect
  /// as long as the likes are not open.
  ClusterResult<void> begin();
  /// To be called now and then: reads anew after a gap.
  ClusterResult<void> catch_up();
  bool is_watching() const { return static_cast<bool>(watch_); }
  /// Whether something else on this connection follows the same count.
  bool is_shared() const { return watch_.is_shared(); }

 private:
  void on_count(const likes::Count& count, bool restored = false);

  Cluster& cluster_;
  std::string thing_;
  Tell tell_;
  Subscription watch_;
  std::optional<std::uint64_t> last_;
  bool missed_ = false;
  bool restored_ = false;
};

}  // namespace gavel::cli
