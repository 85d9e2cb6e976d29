#include "client/remote/account_queries.hpp"

#include "client/remote/pages.hpp"

namespace gavel::cli {

ClusterResult<customers::SessionNow> own_session(Cluster& cluster) {
  const auto open = cluster.open_standing("shop/customers");
  if (!open) return fail(open.error());
  const customers::AskSession question{{cluster.settings().account, {cluster.settings().log_in}}};
  return expect<customers::SessionNow, customers::Answer>(
      cluster.connection().local(open->group, wire::encode_as<customers::Question>(question)));
}

ClusterResult<OwnNames> own_names(Cluster& cluster) {
  const Settings& settings = cluster.settings();
  const auto rules = settings.account.empty() ? directory::HouseRules{} : cluster.house_rules_near();
  if (!rules) return fail(rules.error());
  if (!rules->accounts_required) return OwnNames{settings.as, settings.as};
  const auto session = own_session(cluster);
  // Whoever needs the log-in is told by the gateway that it has ended.
  if (!session && session.error().kind != ErrorKind::not_allowed) return fail(session.error());
  const shop::Profile profile = session ? session->profile : shop::Profile{};
  return OwnNames{settings.account, profile.alias.empty() ? settings.account : profile.alias,
                  profile.role == shop::AccountRole::house};
}

ClusterResult<std::vector<customers::Account>> all_accounts(Cluster& cluster) {
  return read_pages(cluster, customers::AskAccounts{}, &customers::AskAccounts::after, &customers::Accounts::accounts);
}

ClusterResult<std::vector<customers::Change>> read_staff_log(Cluster& cluster, const std::string& sale,
                                                             std::size_t limit) {
  return read_pages(cluster, customers::AskChanges{sale}, &customers::AskChanges::before, &customers::Changes::changes,
                    limit);
}

}  // namespace gavel::cli
