#include "node/gateway/staff_log.hpp"

#include <utility>

#include "common/base/digest.hpp"
#include "common/requests/batches.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/directory/directory_service.hpp"

namespace gavel::gateway {
namespace {

bool is_success(const wire::Answer& response, std::uint64_t reply_kind) {
  if (response.status != wire::AnswerStatus::ok || wire::claimed_kind(response.body) != reply_kind) return false;
  if (reply_kind != sale::BidReply::kKind) return wire::refusal_code_in(response.body).empty();
  const wire::Decoded<sale::Reply> reply(response.body);
  return reply && reply.get_if<sale::BidReply>()->ordinal != 0;
}

template <class Reply, class Family>
std::size_t rows_applied_by(BytesView body, std::size_t rows) {
  const wire::Decoded<Family> decoded(body);
  const auto* reply = decoded.template get_if<Reply>();
  return reply != nullptr ? requests::rows_applied(*reply, rows) : 0;
}

/// Some commands ignore a field that is invalid, so it is checked here as well.
std::string if_plain(const std::string& text) { return is_plain_text(text, 0, 64) ? text : std::string(); }

}  // namespace

std::optional<Actor> actor_of(const requests::Row& row, const access::Sender& sender,
                              const std::optional<shop::Caller>& log_in) {
  if (row.log == nullptr) return {};
  if (is_staff_login(sender.log_in)) return Actor{sender.log_in->account};
  if (row.permission.role < access::Role::house) return {};
  const bool operates = row.permission.role == access::Role::operators ? sender.operates : sender.owns;
  if (!operates && !log_in) return {};
  return Actor{{}, operates, log_in};
}

std::optional<GroupId> StaffLog::accounts_group() const {
  const auto* directory = placement_.directory();
  if (directory == nullptr) return {};
  const auto listed = directory->state().standing.find("shop/customers");
  return listed == directory->state().standing.end() ? std::nullopt : std::optional(listed->second.group);
}

void StaffLog::check_login(Now now, Actor& actor, host::NodeEffects& effects) {
  if (!actor.unchecked) return;
  const auto [session, doubt] = log_ins_.find(now, *actor.unchecked, effects);
  if (!doubt.empty()) return;
  if (is_staff_login(session)) actor.account = session->account;
  actor.unchecked.reset();
}

std::optional<StaffLog::Entry> StaffLog::describe(Now now, Actor actor, const requests::LogEntry& logged,
                                                  host::NodeEffects& effects) {
  if (logged.action.empty() || !accounts_group()) return {};
  // The request may end this login or remove this node, so both are looked up before it runs.
  check_login(now, actor, effects);
  const auto& metadata = *placement_.directory();
  customers::Change change{
      .action = std::string(logged.action), .sale = if_plain(logged.sale), .subject = if_plain(logged.subject)};
  if (const auto found = metadata.nodes().find(logged.node); found != metadata.nodes().end())
    change.subject = found->second.name;
  if (logged.group == kDirectoryGroup)
    change.subject = "directory";
  else if (const auto* of_sale = logged.group ? sale_of(metadata.state(), logged.group) : nullptr)
    change.sale = of_sale->id;
  else if (const auto listed = logged.group ? host::listed_group(metadata, logged.group) : std::nullopt)
    change.subject = listed->title;
  return Entry{std::move(actor), {0, std::move(change)}, 0, logged.row_subjects};
}

std::optional<StaffLog::Entry> StaffLog::entry_for(Now now, const Actor& actor, const wire::Call& call,
                                                   host::NodeEffects& effects) {
  if (call.kind != wire::CallKind::command) return {};
  auto entry = describe(now, actor, requests::log_entry_for(call.body), effects);
  if (!entry) return {};
  entry->reply_kind = requests::row_of(wire::claimed_kind(call.body).value_or(0)).reply_kind;
  customers::Change& change = entry->command.change;
  change.account = actor.account;
  if (const auto* listed = sale_of(placement_.directory()->state(), call.group)) change.sale = listed->id;
  // A restored group counts its sessions from an earlier point again, so the change itself is part of the key.
  const std::string key = std::to_string(call.group.value) + '/' + std::to_string(call.session.value) + '/' +
                          std::to_string(call.number.value) + wire::encode(change);
  // A browser uploads one photograph at a time, so a user's changes to one lot in one hour share an entry.
  const bool is_upload = wire::claimed_kind(call.body) == sale::SetPhotos::kKind && !actor.account.empty();
  entry->command.request =
      digest_of(is_upload ? std::to_string((now.wall - WallTime{}) / 1h) + wire::encode(change) : key).value;
  return entry;
}

std::optional<StaffLog::Entry> StaffLog::entry_for(Now now, const Actor& actor, const requests::LogEntry& logged,
                                                   ClientId client, std::uint64_t id, host::NodeEffects& effects) {
  auto entry = describe(now, actor, logged, effects);
  if (!entry) return {};
  const std::string key = std::string(logged.action) + '/' + logged.subject + '/' + std::to_string(logged.group.value) +
                          '/' + std::to_string(client.value) + '/' + std::to_string(id);
  entry->command.request = digest_of(key).value;
  return entry;
}

void StaffLog::record(Entry entry) {
  if (entry.actor.unchecked) {
    if (unchecked_.size() < kMostUnconfirmed) unchecked_.push_back(std::move(entry));
    return;
  }
  if (entry.actor.account.empty() && !entry.actor.operates) return;
  // The accounts ignore a duplicate too, but only after it has entered their log.
  if (std::exchange(last_request_, entry.command.request) == entry.command.request) return;
  entry.command.change.account = std::move(entry.actor.account);
  add(wire::encode_as<customers::Command>(entry.command));
}

void StaffLog::record_rows(Entry batch, BytesView reply) {
  const std::vector<std::string> subjects = std::exchange(batch.row_subjects, {});
  const std::size_t applied = rows_applied_by<sale::Done, sale::Reply>(reply, subjects.size()) +
                              rows_applied_by<people::Saved, people::Reply>(reply, subjects.size()) +
                              rows_applied_by<ledger::Finished, ledger::Reply>(reply, subjects.size());
  for (std::size_t i = 0; i < applied; ++i) {
    Entry row = batch;
    row.command.change.subject = subjects[i];
    row.command.request =
        digest_of(std::to_string(batch.command.request) + '/' + std::to_string(i) + subjects[i]).value;
    record(std::move(row));
  }
}

void StaffLog::finish(order::SubmitId call, const wire::Answer& response) {
  if (auto entry = expected_.extract(call); entry && is_success(response, entry.mapped().reply_kind))
    entry.mapped().row_subjects.empty() ? record(std::move(entry.mapped()))
                                        : record_rows(std::move(entry.mapped()), response.body);
}

void StaffLog::on_answer(order::SubmitId id, const wire::Answer& response) {
  if (response.status == wire::AnswerStatus::ok && wire::claimed_kind(response.body) != customers::Refused::kKind)
    unconfirmed_.erase(id);
}

void StaffLog::add(Bytes command) {
  if (unconfirmed_.size() < kMostUnconfirmed) unconfirmed_[ids_.next()] = {std::move(command)};
}

bool StaffLog::is_passed_entry(const wire::Call& call) {
  return call.kind == wire::CallKind::query && wire::claimed_kind(call.body) == customers::RecordChange::kKind;
}

void StaffLog::take_passed(const wire::Call& call) { add(call.body); }

void StaffLog::run(Now now, host::NodeEffects& effects) {
  for (Entry& entry : std::exchange(unchecked_, {})) {
    check_login(now, entry.actor, effects);
    record(std::move(entry));
  }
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
    const order::SubmitId id = ids_.next();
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
