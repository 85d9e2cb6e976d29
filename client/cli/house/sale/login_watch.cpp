#include "client/cli/house/sale/login_watch.hpp"

#include "client/remote/shop_memory.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {

void adopt_saved_login(Cluster& cluster) {
  const Settings& settings = cluster.settings();
  if (settings.account.empty()) return;
  const auto saved = ShopMemory::of_user(settings).logged_in(settings.account);
  if (saved && *saved && (*saved)->account == settings.account && (*saved)->session.bytes != settings.log_in)
    cluster.set_log_in(**saved);
}

ClusterResult<void> LoginWatch::catch_up() {
  if (bus::steady_now() < check_at_) return {};
  const auto rules = cluster_.house_rules_near();
  ClusterResult<void> checked;
  Duration pause = 30s;
  if (!rules) {
    checked = fail(rules.error());
  } else if (!rules->accounts_required) {
    user_ = {cluster_.settings().as, cluster_.settings().as};
    problem_.clear();
  } else if (cluster_.settings().account.empty()) {
    user_ = {};
    problem_ = "You are not logged in. To bid, quit and run: gavel login NAME";
  } else {
    checked = check_session();
    pause = 2s;
  }
  check_at_ = bus::steady_now() + (checked ? pause : 5s);
  return checked;
}

ClusterResult<void> LoginWatch::check_session() {
  adopt_saved_login(cluster_);
  const std::string& account = cluster_.settings().account;
  const auto session = own_session(cluster_);
  if (session) {
    user_ = {account, session->profile.alias.empty() ? account : session->profile.alias};
    problem_.clear();
  } else if (session.error().kind == ErrorKind::not_allowed) {
    user_ = {};
    problem_ = "Your login has ended. In another terminal, run: gavel login " + account;
  } else {
    return fail(session.error());
  }
  return {};
}

}  // namespace gavel::cli
