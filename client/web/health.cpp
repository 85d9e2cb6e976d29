#include "client/web/health.hpp"

#include "client/web/api/calls.hpp"
#include "client/web/link.hpp"
#include "client/web/options.hpp"
#include "client/web/services.hpp"
#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

/// Test reads through the logs of groups. Requests share them, so visitors cannot make a log grow faster.
class HealthProbe {
 public:
  void check(Link& link, bool bidding, std::function<void(bool)> respond) {
    if (waiting_.empty() && bus::steady_now() < finished_ + kValidFor) return respond(commits_);
    waiting_.push_back(std::move(respond));
    if (waiting_.size() > 1) return;
    commits_ = true;
    pending_ = bidding ? 3 : 1;
    read(link, kDirectoryGroup);
    if (bidding) {
      link.find_standing(requests::Group::customers, false, [this, &link](const auto& accounts) {
        if (accounts) read(link, *accounts);
        finish(accounts || accounts.error().status == 404);  // The first sign-up creates the group.
      });
      link.sales([this, &link](const auto& sales) {
        if (sales)
          for (const directory::Sale& one : *sales) read(link, one.group);
        finish(sales.has_value());
      });
    }
    finish(true);
  }

 private:
  static constexpr Duration kValidFor = 2s;

  /// Unlike other reads, an empty query gets its response only after the group has committed it.
  void read(Link& link, GroupId group) {
    ++pending_;
    link.connection().begin_query(group, {}, Link::kTimeout,
                                  [this](const client::Outcome& outcome) { finish(!is_outage(outcome)); });
  }

  void finish(bool succeeded) {
    commits_ = commits_ && succeeded;
    if (--pending_ > 0) return;
    finished_ = bus::steady_now();
    for (const auto& respond : std::exchange(waiting_, {})) respond(commits_);
  }

  TimePoint finished_ = kLongAgo;
  bool commits_ = false;
  int pending_ = 0;
  std::vector<std::function<void(bool)>> waiting_;
};

struct HealthProbes {
  HealthProbe metadata;
  HealthProbe bidding;
};

}  // namespace

void serve_health(const Call& call) {
  const bool bidding = call.visit->request.query.contains("bidding");
  const auto respond = [visit = call.visit, &options = call.services.options, bidding](bool commits) {
    visit->answer(commits ? json_response(text_of({{"house", options.house}}))
                          : refusal(503, "unavailable",
                                    bidding ? "bidders cannot log in or bid. Run: gavel health"
                                            : "the cluster cannot commit changes. Run: gavel health"));
  };
  if (call.services.link == nullptr) return respond(true);
  if (!call.link().connection().client().welcomed())
    return call.visit->answer(refusal(503, "unavailable", "this web server cannot reach any node"));
  auto& probes = call.services.state<HealthProbes>();
  (bidding ? probes.bidding : probes.metadata).check(call.link(), bidding, respond);
}

}  // namespace gavel::web
