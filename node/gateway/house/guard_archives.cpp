// Adds a login's current person to queries about archived sales, because merges and links do not update an archive.
#include "common/wire/family.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/gateway/guard.hpp"

namespace gavel::gateway {
namespace {

constexpr std::string_view kLookingUpAccount = "this node is still looking up your account";

}  // namespace

std::optional<wire::Answer> Guard::check_archives_query(Now now, const Client& client, wire::Call& call,
                                                        host::NodeEffects& effects) {
  const wire::Decoded<directory::Question> question(call.body);
  auto* ask = question.get_if<directory::AskArchives>();
  if (ask == nullptr) return {};
  ask->account = {};
  const auto* metadata = placement_.directory();
  if (ask->own && client.log_in && (metadata == nullptr || !metadata->state().archives.empty())) {
    const auto [session, doubt] = log_ins_.find(now, *client.log_in, effects);
    if (!doubt.empty()) return wait(call, doubt);
    auto links = session != nullptr ? parties_.links_of(now, call.group, session->account, effects) : AccountLinks();
    if (!links) return wait(call, kLookingUpAccount);
    ask->account = *std::move(links);
  }
  call.body = wire::encode_as<directory::Question>(*ask);
  return {};
}

std::optional<wire::Answer> Guard::add_account_if_archived(Now now, const std::string& account, wire::Call& call,
                                                           host::NodeEffects& effects) {
  const auto* listed = placement_.keeps_archives() ? sale_of(placement_.directory()->state(), call.group) : nullptr;
  if (listed == nullptr || !listed->archived) return {};
  const wire::Decoded<sale::Question> question(call.body);
  auto* query = question.get_if<sale::Query>();
  if (query == nullptr) return {};
  query->account = parties_.links_of(now, call.group, account, effects);
  if (!query->account) return wait(call, kLookingUpAccount);
  call.body = wire::encode_as<sale::Question>(*query);
  return {};
}

}  // namespace gavel::gateway
