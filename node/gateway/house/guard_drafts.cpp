// Hides draft sales from everybody but staff. A sale is never made a draft again once it is published, so a gateway
// whose metadata is behind can only hide a sale for too long.
#include "common/base/print.hpp"
#include "common/hosting/calls.hpp"
#include "common/wire/family.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/gateway/guard.hpp"
#include "node/host/node_setup.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::gateway {

Guard::Staff Guard::is_staff(Now now, const Client& client, host::NodeEffects& effects) {
  auto sender = sender_of(client);
  if (sender.owns) return {true};
  const auto* directory = placement_.directory();
  if (!directory || !knows_rules(now.at)) return {false, "this node has not received the cluster settings yet"};
  const auto& rules = directory->state().rules;
  // A web server's own requests and watches are shared by all its visitors.
  if (client.log_in && (client.visitor || ((rules.accounts_required || !sender.operates) && !client.for_visitors))) {
    const auto [session, doubt] = log_ins_.find(now, *client.log_in, effects);
    if (!doubt.empty()) return {false, doubt};
    sender.log_in = session;
  }
  return {access::objection_to({access::Role::house, {}}, sender, rules).empty()};
}

bool Guard::is_unlisted_sale(GroupId group) const {
  const auto* directory = placement_.directory();
  if (directory && directory->state().sale_by_group.contains(group)) return false;
  const auto* hosted = replicas_.find(group);
  return hosted && hosted->serves() && hosted->machine().kind() == static_cast<std::uint16_t>(ServiceKind::sale);
}

bool Guard::is_draft(GroupId group) const {
  if (is_unlisted_sale(group)) return true;
  const auto* directory = placement_.directory();
  if (!directory || directory->state().drafts.empty()) return false;
  const auto* sale = sale_of(directory->state(), group);
  return sale && directory->state().drafts.contains(sale->id);
}

bool Guard::hides_draft(Now now, const Client& client, GroupId group, host::NodeEffects& effects) {
  return is_draft(group) && !is_staff(now, client, effects).yes &&
         !cluster::broken(cluster::Mistake::pushes_draft_events);
}

std::optional<wire::Answer> Guard::check_draft(Now now, const Client& client, const wire::Call& call,
                                               host::NodeEffects& effects) {
  if (call.group == kDirectoryGroup) return check_placement_query(now, client, call, effects);
  if (!is_draft(call.group) || cluster::broken(cluster::Mistake::answers_for_drafts)) return {};
  // These only show that the group orders. A backup and a clean-up of files need them, and may run without a login.
  if (call.kind == wire::CallKind::mark || (call.kind == wire::CallKind::query && call.body.empty())) return {};
  const bool unlisted = is_unlisted_sale(call.group);
  // Bids must not wait for the metadata group, and no lot of a draft is open.
  if (unlisted && (call.kind == wire::CallKind::open || wire::claimed_kind(call.body) == sale::Bid::kKind)) return {};
  const Staff staff = is_staff(now, client, effects);
  if (staff.yes) return {};
  if (unlisted) return wait(call, "this node has not received the list of sales yet");
  if (!staff.doubt.empty()) return wait(call, staff.doubt);
  return declined(call, wire::AnswerStatus::unknown_group, "group " + print(call.group) + " does not exist");
}

/// The placement names each sale that has its own number of replicas.
std::optional<wire::Answer> Guard::check_placement_query(Now now, const Client& client, const wire::Call& call,
                                                         host::NodeEffects& effects) {
  const auto* directory = placement_.directory();
  if (!directory || wire::claimed_kind(call.body) != directory::AskPlacement::kKind) return {};
  const DirectoryState& state = directory->state();
  directory::PlacementNow shown{state.placement};
  const auto hidden =
      std::erase_if(shown.placement.sales, [&](const auto& one) { return state.drafts.contains(one.sale); });
  if (hidden == 0 || is_staff(now, client, effects).yes) return {};
  wire::Answer answer;
  answer.id = call.id;
  answer.slot = replicas_.find(kDirectoryGroup)->replica->commit();
  answer.index = wire::kWholeSlot;
  answer.body = wire::encode_as<directory::Answer>(shown);
  return answer;
}

std::optional<wire::Answer> Guard::check_sales_query(Now now, const Client& client, wire::Call& call,
                                                     host::NodeEffects& effects) {
  const wire::Decoded<directory::Question> question(call.body);
  auto* ask = question.get_if<directory::AskSales>();
  if (!ask) return {};
  ask->staff_level = 0;
  const auto* directory = placement_.directory();
  if (directory) {
    const Staff staff = is_staff(now, client, effects);
    const auto& drafts = directory->state().drafts;
    // `gavel status` lists the sales with a local read, and has to work while the accounts have no quorum.
    const bool matters =
        ask->sale.empty() ? !drafts.empty() && call.kind != wire::CallKind::local : drafts.contains(ask->sale);
    if (!staff.doubt.empty() && matters) return wait(call, staff.doubt);
    if (staff.yes || cluster::broken(cluster::Mistake::lists_drafts)) ask->staff_level = client.level;
  }
  call.body = wire::encode_as<directory::Question>(*ask);
  return {};
}

}  // namespace gavel::gateway
