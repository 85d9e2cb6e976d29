#include "client/remote/call.hpp"

#include <array>
#include <memory>

#include "client/remote/cluster.hpp"
#include "common/base/check.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/requests/layouts.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/refusals.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::cli {
namespace {

ErrorKind error_of(shop::Refusal refusal) {
  switch (refusal) {
    case shop::Refusal::malformed:
      return ErrorKind::internal;
    case shop::Refusal::bad_field:
    case shop::Refusal::password_too_short:
    case shop::Refusal::password_too_common:
      return ErrorKind::misused;
    case shop::Refusal::no_session:
    case shop::Refusal::wrong_password:
    case shop::Refusal::wait:
    case shop::Refusal::code_needed:
    case shop::Refusal::wrong_code:
    case shop::Refusal::not_yours:
    case shop::Refusal::forbidden:
      return ErrorKind::not_allowed;
    case shop::Refusal::unknown_account:
    case shop::Refusal::unknown_item:
    case shop::Refusal::unknown_purchase:
      return ErrorKind::not_found;
    default:
      return ErrorKind::rejected;
  }
}

Help help_for(shop::Refusal refusal) {
  if (refusal == shop::Refusal::no_session) return {Remedy::log_in};
  if (refusal == shop::Refusal::wrong_password) return {Remedy::create_account};
  return {};
}

/// Decodes a message that is known to have the type of `message`.
std::optional<Error> decode_into(wire::Erased message, BytesView bytes) {
  const auto target = [](std::uint64_t kind, Level /*level*/, void* erased) {
    return wire::Alternative{*static_cast<wire::Erased*>(erased), kind, "reply"};
  };
  return wire::fill_any({&message, target}, bytes, kLevel);
}

template <class Message>
std::optional<Message> message_in(BytesView bytes) {
  if (wire::claimed_kind(bytes) != Message::kKind) return std::nullopt;
  Message message;
  if (decode_into(wire::erased(message), bytes)) return std::nullopt;
  return message;
}

ClusterError missing_or_rejected(bool is_missing, const std::string& message) {
  return {is_missing ? ErrorKind::not_found : ErrorKind::rejected, harmless(message)};
}

std::optional<ClusterError> refusal_in(const requests::Row& row, BytesView body) {
  const bool is_query = row.mode == requests::Mode::query;
  if (const auto one = message_in<directory::Refused>(body)) return refusal_of(*one);
  if (const auto one = message_in<customers::Refused>(body)) return refusal_of(*one);
  if (const auto one = message_in<products::Refused>(body)) return refusal_of(*one);
  if (const auto one = message_in<likes::Refused>(body)) return refusal_of(*one);
  if (const auto one = message_in<mail::Refused>(body)) return refusal_of(*one);
  if (const auto one = message_in<ledger::Refused>(body)) return missing_or_rejected(one->not_found, one->message);
  if (const auto one = message_in<ledger::OfficeRefused>(body))
    return missing_or_rejected(one->not_found, one->message);
  if (const auto one = message_in<filing::FilingRefused>(body))
    return missing_or_rejected(one->not_found, one->message);
  if (const auto one = message_in<cards::CardRefused>(body)) return missing_or_rejected(is_query, one->message);
  if (const auto one = message_in<sale::Refused>(body))
    return ClusterError{is_query ? ErrorKind::not_found : ErrorKind::internal, harmless(one->message)};
  if (const auto one = message_in<people::Refused>(body)) {
    if (one->refusal == people::Refusal::bad_field) return ClusterError{ErrorKind::misused, harmless(one->message)};
    return missing_or_rejected(one->refusal == people::Refusal::unknown_person, one->message);
  }
  // These replies also report success.
  if (const auto one = message_in<sale::Done>(body); one && one->verdict != sale::Verdict::accepted)
    return missing_or_rejected(one->verdict == sale::Verdict::unknown_lot && row.kind != sale::Bid::kKind,
                               one->message);
  if (const auto one = message_in<mail::MailDone>(body); one && one->verdict != mail::Verdict::ok)
    return missing_or_rejected(one->verdict == mail::Verdict::unknown, one->message);
  if (const auto one = message_in<people::LinkOutcome>(body);
      one && one->verdict != people::LinkVerdict::ok && one->verdict != people::LinkVerdict::already_verified)
    return ClusterError{ErrorKind::rejected, harmless(one->message)};
  return std::nullopt;
}

/// Returns nothing for a query to the ledger or the people group before that group's first command.
ClusterResult<std::optional<GroupId>> group_for(Cluster& cluster, const requests::Row& row) {
  if (row.group == requests::Group::directory) return kDirectoryGroup;
  const std::string name(requests::standing_name(row.group));
  if (row.mode == requests::Mode::query &&
      (row.group == requests::Group::ledger || row.group == requests::Group::people)) {
    const auto open = cluster.standing(name);
    if (!open) return fail(open.error());
    const std::optional<directory::StandingGroup>& standing = *open;
    return standing ? std::optional(standing->group) : std::nullopt;
  }
  const auto open = cluster.open_standing(name);
  if (!open) return fail(open.error());
  return open->group;
}

/// Sets the fields `despite` and `idempotency_key` of any encoded request that has them.
Bytes with_answers(BytesView request, const wire::Despite& despite) {
  const std::uint64_t kind = wire::claimed_kind(request).value_or(0);
  const wire::FamilyTable& family = requests::row_of(kind).family();
  const std::unique_ptr<void, void (*)(void*)> variant(family.create(), family.destroy);
  const wire::Erased message = family.emplace(kind, kLevel, variant.get()).message;
  GAVEL_CHECK(!decode_into(message, request), "the client has encoded this request");
  std::array<wire::Erased, wire::kMostFields> fields{};
  for (std::size_t i = 0, count = message.layout->fields(message.value, fields.data()); i < count; ++i) {
    const std::string_view name = wire::field_name(message.layout->names, i);
    if (name == "despite") *static_cast<wire::Despite*>(fields[i].value) = despite;
    if (name != "idempotency_key") continue;
    if (std::string& key = *static_cast<std::string*>(fields[i].value); key.empty()) key = new_idempotency_key();
  }
  return encode_request({message.value, kind});
}

}  // namespace

ClusterError refusal_of(shop::Refusal refusal, const std::string& message) {
  return {error_of(refusal), harmless(message), help_for(refusal)};
}

Bytes encode_request(AnyRequest request) {
  const wire::Layout* layout = requests::row_of(request.kind).family().layout_of(request.kind);
  return wire::encode_alternative({{const_cast<void*>(request.value), layout}, request.kind}, kLevel);
}

std::string new_idempotency_key() {
  constexpr std::size_t kKeyBytes = 16;
  return "confirmed-" + in_hex(bus::random_bytes(kKeyBytes));
}

Level level_needed_by(BytesView request) {
  const wire::FamilyTable& family = requests::row_of(wire::claimed_kind(request).value_or(0)).family();
  Level needed = kLevel;
  while (needed > kOldestServedLevel && wire::DecodedMessage(family, request, needed - 1)) --needed;
  return needed;
}

bool gives_money_back(BytesView request) {
  const std::uint64_t kind = wire::claimed_kind(request).value_or(0);
  if (kind != ledger::RecordPayment::kKind)
    return kind == cards::RefundCard::kKind || kind == ledger::CorrectDocument::kKind ||
           kind == ledger::WriteOff::kKind;
  const wire::Decoded<ledger::Command> command(request);
  const auto* payment = command.get_if<ledger::RecordPayment>();
  return payment != nullptr && payment->refund;
}

ClusterResult<void> read_reply(const requests::Row& row, const client::Outcome& outcome, const Help& shows_in,
                               void* reply) {
  if (const auto error = error_in(outcome, shows_in)) return fail(*error);
  if (auto refusal = refusal_in(row, outcome.body)) {
    refusal->code = wire::refusal_code_in(outcome.body);
    refusal->doubts = wire::doubts_in(outcome.body);
    if (refusal->code == "name_reserved"_code) refusal->kind = ErrorKind::not_allowed;
    if (refusal->code == "sale_archived"_code && row.permission.role == requests::Role::house)
      refusal->message +=
          ". To restore the sale, an operator runs gavel cluster backup SALE --to FILE, then gavel cluster restore "
          "FILE SALE";
    return fail(*refusal);
  }
  if (const auto kind = wire::claimed_kind(outcome.body); kind && *kind != row.reply_kind)
    return fail(ErrorKind::internal, unexpected_response(outcome.gateway_name));
  if (const auto error = decode_into({reply, requests::layout_of(row.reply_kind)}, outcome.body))
    return fail(ErrorKind::internal, undecodable_response(outcome.gateway_name, *error));
  return {};
}

bool may_be_unknown_request(const client::Outcome& outcome) {
  // A node that checks permissions forbids every request that it does not know.
  if (outcome.kind != client::OutcomeKind::ok)
    return outcome.kind == client::OutcomeKind::forbidden || outcome.kind == client::OutcomeKind::malformed;
  // The refusals of older sales and ledgers have no more specific code.
  const std::string code = wire::refusal_code_in(outcome.body);
  return code == "malformed" || code == "request_unknown" ||
         (code == "refused" && wire::claimed_kind(outcome.body) != sale::Done::kKind);
}

Failed upgrade_required(Level needed) {
  return fail("needs_upgrade"_code, ErrorKind::rejected,
              "the cluster cannot do this yet, because not every node has been upgraded to feature level " +
                  std::to_string(needed) + ". Finish the upgrade (gavel status shows the versions), then try again");
}

ClusterResult<Level> Cluster::level() {
  const client::Client& client = connection_->client();
  // A cluster's level never falls, and never exceeds that of the gateway's program.
  if (client.welcomed() && client.level() <= known_level_) return client.level();
  const auto outcome = connection_->status();
  if (const auto error = error_in(outcome)) return fail(*error);
  const auto report = wire::decode<wire::StatusReport>(outcome.body);
  if (!report) return fail(ErrorKind::internal, undecodable_response(outcome.gateway_name, report.error()));
  // Every node has a replica of the metadata group, and the other groups follow its level.
  for (const wire::GroupStatus& group : report->groups)
    known_level_ = std::max(known_level_, std::min(group.level, kLevel));
  return known_level_;
}

ClusterResult<void> Cluster::require_level(Level needed) {
  const auto now = level();
  if (!now) return fail(now.error());
  if (*now < needed) return upgrade_required(needed);
  return {};
}

Failed Cluster::explain_refusal(BytesView request, const ClusterError& error) {
  const Level needed = level_needed_by(request);
  if (needed > kOldestServedLevel && level().value_or(kLevel) < needed) return upgrade_required(needed);
  return fail(error);
}

ClusterResult<wire::Despite> Cluster::resolve(const wire::Doubts& doubts) {
  const auto is_answered = [this](const wire::Doubt& one) { return !wire::answer_to(one, answers_.despite).empty(); };
  wire::Doubts open = doubts;
  std::erase_if(open, is_answered);
  if (!open.empty() && answers_.ask) answers_.despite.append_range(answers_.ask(open));
  std::erase_if(open, is_answered);
  if (!open.empty()) {
    // Each interface adds its own advice.
    std::string facts;
    for (const wire::Doubt& one : open) facts += (facts.empty() ? "" : ". ") + harmless(one.message);
    return fail(
        ClusterError{.kind = ErrorKind::rejected, .message = facts, .code = open.front().code, .doubts = doubts});
  }
  wire::Despite given;
  for (const wire::Doubt& one : doubts) given.push_back(wire::answer_to(one, answers_.despite));
  return given;
}

ClusterResult<void> Cluster::send_with_answers(Bytes request,
                                               const std::function<ClusterResult<void>(const Bytes&)>& send) {
  // The facts can change before each attempt.
  constexpr int kMostAttempts = 5;
  for (int attempt = 1;; ++attempt) {
    auto sent = send(request);
    if (sent || sent.error().doubts.empty() || attempt == kMostAttempts) return sent;
    const auto despite = resolve(sent.error().doubts);
    if (!despite) return fail(despite.error());
    request = with_answers(request, *despite);
  }
}

ClusterResult<void> Cluster::send(AnyRequest request, const Help& shows_in, void* reply) {
  outcome_ = {};
  const requests::Row& row = requests::row_of(request.kind);
  const Bytes encoded = encode_request(request);
  if (gives_money_back(encoded))
    if (auto ready = require_level(level_of(Feature::doubts)); !ready) return ready;
  const auto found = group_for(*this, row);
  if (!found) {
    const ErrorKind kind = found.error().kind;
    return kind == ErrorKind::rejected || kind == ErrorKind::not_found ? explain_refusal(encoded, found.error())
                                                                       : fail(found.error());
  }
  const std::optional<GroupId> group = *found;
  if (!group) return {};
  // An older gateway must not get a request that it does not know, because the request may contain a password.
  if (connection_->client().welcomed() && connection_->client().level() < row.since) return upgrade_required(row.since);
  auto read = send_with_answers(encoded, [&](const Bytes& bytes) {
    outcome_ =
        row.mode == requests::Mode::query ? connection_->query(*group, bytes) : connection_->command(*group, bytes);
    return read_reply(row, outcome_, shows_in, reply);
  });
  if (read || !may_be_unknown_request(outcome_)) return read;
  return explain_refusal(encoded, read.error());
}

}  // namespace gavel::cli
