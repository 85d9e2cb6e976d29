#include "node/gateway/staff_log.hpp"

#include <utility>
#include <variant>

#include "common/base/digest.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/shop/products.hpp"
#include "node/directory/directory_service.hpp"

namespace gavel::gateway {
namespace {

using AnyRefusal =
    std::variant<sale::Refused, directory::Refused, customers::Refused, products::Refused, people::Refused,
                 mail::Refused, ledger::Refused, ledger::OfficeRefused, cards::CardRefused, filing::FilingRefused>;

/// Above the IDs of calls, and apart from those of LogIns.
constexpr std::uint64_t kEntryIds = std::uint64_t{3} << 61U;

bool is_success(const wire::Answer& response) {
  if (response.status != wire::AnswerStatus::ok || wire::claims_to_be<AnyRefusal>(response.body)) return false;
  if (!wire::claims_to_be<sale::Reply>(response.body)) return true;
  const wire::Decoded<sale::Reply> reply(response.body);
  if (const auto* bid = reply.get_if<sale::BidReply>()) return bid->ordinal != 0;
  const auto* done = reply.get_if<sale::Done>();
  return done != nullptr && done->verdict == sale::Verdict::accepted;
}

}  // namespace

std::optional<GroupId> StaffLog::accounts_group() const {
  const auto* directory = placement_.directory();
  if (directory == nullptr || replicas_.find(kDirectoryGroup)->replica->level() < customers::RecordChange::kSince)
    return {};
  const auto listed = directory->state().standing.find("shop/customers");
  return listed == directory->state().standing.end() ? std::nullopt : std::optional(listed->second.group);
}

std::optional<customers::RecordChange> StaffLog::entry_for(const std::string& account, const wire::Call& call) const {
  if (call.kind != wire::CallKind::command || !accounts_group()) return {};
  auto change = change_made_by(call.body);
  if (!change) return {};
  change->account = account;
  if (const auto* listed = sale_of(placement_.directory()->state(), call.group)) change->sale = listed->id;
  // A restored group counts its sessions from an earlier point again, so the change itself is part of the key.
  const std::string request = std::to_string(call.group.value) + '/' + std::to_string(call.session.value) + '/' +
                              std::to_string(call.number.value) + wire::encode(*change);
  return customers::RecordChange{digest_of(request).value, *std::move(change)};
}

void StaffLog::settle(order::SubmitId id, const wire::Answer& response) {
  if (const auto entry = expected_.extract(id); entry && is_success(response))
    add(wire::encode_as<customers::Command>(entry.mapped()));
  else if (unconfirmed_.contains(id) && is_success(response))
    unconfirmed_.erase(id);
}

void StaffLog::add(Bytes command) {
  if (unconfirmed_.size() < kMostUnconfirmed) unconfirmed_[{kEntryIds | ++last_id_}] = {std::move(command)};
}

bool StaffLog::is_passed_entry(const wire::Call& call) {
  return call.kind == wire::CallKind::query && wire::claimed_kind(call.body) == customers::RecordChange::kKind;
}

void StaffLog::take_passed(const wire::Call& call) { add(call.body); }

void StaffLog::run(Now now, host::NodeEffects& effects) {
  const auto group = unconfirmed_.empty() ? std::nullopt : accounts_group();
  if (!group) return;
  const auto reach = placement_.reach(now, *group, effects);
  std::map<order::SubmitId, Unconfirmed> sent;
  for (auto entry = unconfirmed_.begin(); entry != unconfirmed_.end();) {
    const bool passes = reach == host::Placement::Reach::elsewhere && passing_.has_room();
    const bool submits = reach == host::Placement::Reach::here && gathered_.has_room();
    if (now.at < entry->second.sent + kRetryAfter || !(passes || submits)) {
      ++entry;
      continue;
    }
    // Each attempt has its own ID, because the previous attempt may still be in flight.
    const order::SubmitId id{kEntryIds | ++last_id_};
    const Bytes& command = entry->second.command;
    if (passes)
      passing_.take(now.at, id, {0, *group, wire::CallKind::query, {}, {}, command}, {});
    else
      gathered_.add(*group, {id, {wire::RequestKind::proposal, {}, {}, command}});
    sent[id] = {command, now.at};
    entry = unconfirmed_.erase(entry);
  }
  unconfirmed_.merge(sent);
}

}  // namespace gavel::gateway
