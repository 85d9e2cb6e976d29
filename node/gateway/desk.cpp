#include "node/gateway/desk.hpp"

#include <utility>
#include <variant>

#include "common/hosting/calls.hpp"
#include "common/unicode/search.hpp"
#include "common/unicode/unicode.hpp"
#include "common/wire/msgpack.hpp"
#include "common/wire/shop/approvals.hpp"
#include "common/wire/shop/products.hpp"
#include "common/wire/shop/rows.hpp"
#include "node/access/likeness.hpp"
#include "node/access/permissions.hpp"
#include "node/gateway/password_requests.hpp"

namespace gavel::gateway {
namespace {

using shop::Refusal;

wire::Answer busy(const wire::Call& call, std::string_view why) {
  return declined(call, wire::AnswerStatus::busy, std::string(why), LogIns::kMoment);
}

/// Encodes a refusal as the service would. Commands and queries use the same message.
template <class Refused>
wire::Answer refused(const wire::Call& call, Refusal refusal, std::string why, RefusalCode code = {}) {
  wire::Answer answer;
  answer.id = call.id;
  answer.body = wire::encode_any(std::variant<Refused>(with_code(code, Refused{refusal, std::move(why)})));
  return answer;
}

/// The message never quotes the body, which may contain a password.
std::string not_understood(const wire::Call& call) {
  const auto document = wire::Document::parse(call.body);
  if (!document || document->root().elements() != 2) return "malformed message: expected [kind, body]";
  const auto kind = document->root()[0].number();
  const bool command = call.kind == wire::CallKind::command;
  return (kind ? "kind " + std::to_string(*kind) : std::string("a message without a kind")) + " is not a valid " +
         (command ? "command" : "query") + " for this group, or has the wrong fields";
}

bool is_question(const wire::Call& call) {
  return call.kind == wire::CallKind::query || call.kind == wire::CallKind::local;
}

std::vector<std::vector<std::string>> cases_for(std::string text, const std::vector<std::string>& words) {
  constexpr std::size_t kLongest = 1024;  // The service refuses longer searches.
  for (const auto& word : words) text += word;
  return unicode::other_spellings(std::string_view(text).substr(0, kLongest));
}

}  // namespace

// ---- routing ----------------------------------------------------------------------------------------------------

ServiceKind Desk::service_of(GroupId group) const {
  const auto* hosted = replicas_.find(group);
  const auto kind = hosted ? static_cast<ServiceKind>(hosted->machine().kind()) : ServiceKind{};
  if (kind != ServiceKind{}) return kind;
  const auto* directory = placement_.directory();
  const auto* standing = directory ? directory->standing_of(group) : nullptr;
  return standing ? standing->service : kind;
}

bool Desk::serves(GroupId group) const {
  const auto service = service_of(group);
  return service == ServiceKind::products || service == ServiceKind::customers;
}

Desk::Seen Desk::look_at(Now now, wire::Call& call, Place place, host::NodeEffects& effects) {
  if (call.kind == wire::CallKind::local && wire::claims_to_be<rows::Question>(call.body)) return {};
  if (call.kind != wire::CallKind::command && !is_question(call)) {
    call.body.clear();  // Other kinds of call do not use the body, so keep it out of the log.
    return {};
  }
  return service_of(call.group) == ServiceKind::customers ? look_at_customers(now, call, place, effects)
                                                          : look_at_products(now, call, place, effects);
}

Desk::Seen Desk::look_at_customers(Now now, wire::Call& call, Place place, host::NodeEffects& effects) {
  if (place != Place::at_the_client) correct_case(call);
  if (place == Place::at_the_replica) {
    // A gateway sends AskSession only for an active client, so keep that session alive.
    if (const auto question = wire::decode_any<customers::Question>(call.body))
      if (const auto* ask = std::get_if<customers::AskSession>(&*question)) log_ins_.find(now, ask->by, effects);
    return {};
  }
  const auto pass_on = [&](auto& message) -> Seen {
    if (auto* by = shop::caller_of(message)) by->session = digest_of_session(by->session);
    call.body = wire::encode_any(message);
    return {};
  };
  if (is_question(call)) {
    if (auto question = wire::decode_any<customers::Question>(call.body)) return pass_on(*question);
    if (wire::decode_any<customers::ApprovalQuestion>(call.body)) return {};
  } else {
    if (auto command = wire::decode_any<customers::Command>(call.body)) {
      auto* take = std::get_if<customers::TakeAlias>(&*command);
      if (take && access::is_reserved(take->alias))
        return {refused<customers::Refused>(call, Refusal::bad_field, std::string(access::kReservedName))};
      if (take) take->likeness = access::likeness_of(take->alias);
      return pass_on(*command);
    }
    if (auto request = wire::decode_any<desk::Request>(call.body)) {
      auto wrong = PasswordRequests::check(*request);
      if (wrong.empty()) return {{}, *std::move(request)};
      return {refused<customers::Refused>(call, Refusal::bad_field, std::move(wrong))};
    }
  }
  return {refused<customers::Refused>(call, Refusal::malformed, not_understood(call)), {}};
}

Desk::Seen Desk::look_at_products(Now now, wire::Call& call, Place place, host::NodeEffects& effects) {
  const auto pass_on = [&](auto& message) -> Seen {
    auto* by = shop::caller_of(message);
    if (!by) return {};
    if (place != Place::at_the_replica) by->session = digest_of_session(by->session);
    auto seen = place == Place::at_the_client ? Seen() : check(now, call, *by, effects);
    if (!seen.answer) call.body = wire::encode_any(message);
    return seen;
  };
  if (is_question(call)) {
    if (auto question = wire::decode_any<products::Question>(call.body)) {
      if (auto* find = std::get_if<products::FindItems>(&*question)) {
        find->text = unicode::normalized(find->text, unicode::Form::nfc);
        find->cases = cases_for(find->category, {find->text});
        // No item has an ID below 1, so the service still checks the search, and then finds nothing.
        if (unicode::is_only_punctuation(find->text)) find->before = 1;
        call.body = wire::encode_any(*question);
        return {};
      }
      auto* search = std::get_if<products::Search>(&*question);
      if (!search) return pass_on(*question);
      search->cases = cases_for(search->category, search->keywords);
      call.body = wire::encode_any(*question);
      return {};
    }
  } else if (auto command = wire::decode_any<products::Command>(call.body)) {
    return pass_on(*command);
  }
  return {refused<products::Refused>(call, Refusal::malformed, not_understood(call)), {}};
}

// ---- logins -----------------------------------------------------------------------------------------------------

Desk::Seen Desk::check(Now now, const wire::Call& call, shop::Caller& by, host::NodeEffects& effects) {
  const auto [session, doubt] = log_ins_.find(now, by, effects);
  if (!doubt.empty()) return {busy(call, doubt)};
  if (!session)
    return {refused<products::Refused>(
        call, Refusal::no_session,
        "you are not logged in: your login was revoked, has expired, or was unused for " +
            std::to_string(customers::kIdle / std::chrono::minutes(1)) + " minutes; log in again")};
  const auto& permission = requests::row_of(wire::claimed_kind(call.body).value_or(0)).permission;
  // Without required accounts, the guard has already checked the connection's right to a staff request.
  const Error denial =
      access::denial_of(permission, {.operates = true, .log_in = session}, placement_.directory()->state().rules);
  if (!denial.message.empty())
    return {refused<products::Refused>(call, Refusal::forbidden, denial.message, denial.refusal)};
  by.session = {};
  if (session->profile.role == shop::AccountRole::house) by.session.bytes = products::kAdminSession;
  return {};
}

// ---- names ------------------------------------------------------------------------------------------------------

void Desk::correct_case(wire::Call& call) const {
  const auto correct = [&](std::string& name) {
    const auto& hosted = *replicas_.find(call.group);
    if (unicode::is_ascii(name) || !hosted.serves()) return;
    const std::string folded = unicode::folded(name);
    const auto answer = wire::decode_any<customers::Answer>(hosted.machine().query(
        wire::encode_any(customers::Question(customers::AskHolder{name, access::likeness_of(folded)}))));
    const auto* holder = answer ? std::get_if<customers::Holder>(&*answer) : nullptr;
    if (holder && holder->account && unicode::folded(*holder->account) == folded) name = *holder->account;
  };
  using Named = std::variant<customers::SetRights, customers::ResetTotp, customers::AskRating>;
  if (!wire::claims_to_be<Named>(call.body)) return;
  auto message = wire::decode_any<Named>(call.body);
  if (!message) return;
  std::visit(
      [&](auto& one) {
        if constexpr (requires { one.seller; })
          correct(one.seller);
        else
          correct(one.name);
      },
      *message);
  call.body = wire::encode_any(*message);
}

}  // namespace gavel::gateway
