#include "client/remote/like_counts.hpp"

#include <utility>

#include "client/remote/auction_ids.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "client/remote/pages.hpp"
#include "common/base/nearest.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

ClusterError no_such_thing(Cluster& cluster, const std::string& id) {
  const auto items = cluster.items();
  if (!items) return items.error();
  const auto auctions = cluster.auctions(directory::Which::all);
  if (!auctions) return auctions.error();
  std::vector<std::string> ids;
  for (const auto& item : *items) ids.push_back(item.id);
  for (const auto& auction : *auctions) ids.push_back(auction.id);
  ClusterError error{ErrorKind::not_found, "there is no item or auction '" + harmless(id) + "'"};
  if (const auto meant = nearest(id, ids); !meant.empty())
    error.message += "; did you mean " + meant + "?";
  else
    error.help = {Remedy::list_things};
  return error;
}

}  // namespace

ClusterResult<std::string> find_thing(Cluster& cluster, const std::string& typed) {
  if (const auto slash = typed.find('/'); slash != std::string::npos && is_item_id(typed.substr(0, slash)))
    return RemoteSale::open(cluster, typed.substr(0, slash))
        .and_then([&](RemoteSale sale) { return sale.call(sale::AskStory{typed.substr(slash + 1)}); })
        .map([&](const sale::Story& story) { return typed.substr(0, slash + 1) + story.number; });
  const std::string id = without_first_run(typed);
  if (id.size() > likes::kMaxThing || !is_item_id(id.substr(0, id.find('.'))))
    return fail(
        ErrorKind::misused,
        "'" + harmless(typed.substr(0, likes::kMaxThing)) +
            "' is not a valid item or auction ID; use an ID such as lot-7, or lot-7.2 for the item's second auction");
  const auto is_item = cluster.has_item(id);
  if (!is_item) return fail(is_item.error());
  if (*is_item) return id;
  const auto auction = cluster.auction(id);
  if (auction) return auction->id;
  return fail(auction.error().kind == ErrorKind::not_found ? no_such_thing(cluster, id) : auction.error());
}

ClusterResult<std::optional<GroupId>> likes_group(Cluster& cluster) {
  return cluster.standing("likes").map(
      [](const auto& open) { return open ? std::optional(open->group) : std::nullopt; });
}

ClusterResult<Told<likes::Count>> count_of(Cluster& cluster, GroupId group, const std::string& thing) {
  auto outcome = cluster.connection().query(group, wire::encode_as<likes::Question>(likes::AskCount{thing}));
  const auto answer = expect<likes::Counts, likes::Answer>(outcome);
  if (!answer) return fail(answer.error());
  return Told<likes::Count>{answer->counts.empty() ? likes::Count{thing, 0} : answer->counts.front(),
                            std::move(outcome)};
}

ClusterResult<std::vector<likes::Count>> all_counts(Cluster& cluster) {
  return read_pages(cluster, likes::AskCounts{}, &likes::AskCounts::from, &likes::Counts::counts);
}

// ---- CountWatch -----------------------------------------------------------------------------------------------------

ClusterResult<void> CountWatch::begin() {
  const auto open = likes_group(cluster_);
  if (!open) return fail(open.error());
  const auto group = *open;
  const bool restored = restored_;
  if (restored) watch_.reset();
  if (!group) return {};
  const bool was_missed = std::exchange(missed_, false);  // Another gap can open during the read.
  const auto told = count_of(cluster_, *group, thing_);
  missed_ = missed_ || (!told && was_missed);
  if (!told) return fail(told.error());
  if (restored) restored_ = false;
  if (restored) last_.reset();
  on_count(told->value, restored);
  if (watch_) return {};
  // The read may precede a like in the same log entry. on_count() skips a known count.
  watch_ = cluster_.connection().watch(*group, told->outcome.slot, 0, likes::topic_of(thing_),
                                       {[this](const client::Event& event) {
                                          const wire::Decoded<likes::Event> decoded(event.body);
                                          if (!decoded || restored_) return;
                                          const auto& counted = *decoded.get_if<likes::Counted>();
                                          on_count({counted.thing, counted.total});
                                        },
                                        [this](const client::Resync& resync) {
                                          missed_ = true;
                                          restored_ = restored_ || resync.restored;
                                        }});
  return {};
}

ClusterResult<void> CountWatch::catch_up() {
  if (missed_) return begin();
  return {};
}

void CountWatch::on_count(const likes::Count& count, bool restored) {
  // A count only grows; what was pushed late is old.
  if (last_ && count.total <= *last_) return;
  last_ = count.total;
  tell_(count, restored);
}

}  // namespace gavel::cli
