#include "node/gateway/desk.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "common/base/digest.hpp"
#include "common/wire/msgpack.hpp"
#include "common/wire/shop/products.hpp"
#include "common/wire/shop/rows.hpp"
#include "node/access/likeness.hpp"
#include "node/access/permissions.hpp"
#include "node/gateway/calls.hpp"

namespace gavel::gateway {
namespace {

using shop::Refusal;

/// What Argon2id takes of a processor, about: for who has to wait.
constexpr Duration kOneHash = 60ms;

wire::Answer busy(const wire::Call& call, std::string_view why) {
  return declined(call, wire::AnswerStatus::busy, std::string(why), LogIns::kMoment);
}

/// In the words of the service: of a reply to a command, or of an answer to a question, which are the same.
template <class Refused>
wire::Answer refused(const wire::Call& call, Refusal refusal, std::string why) {
  wire::Answer answer;
  answer.id = call.id;
  answer.body = wire::encode_any(std::variant<Refused>(Refused{refusal, std::move(why)}));
  return answer;
}

/// Nothing of what was in it is repeated: it may be a password.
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

const Bytes& password_in(const desk::Request& request) {
  return std::visit([](const auto& one) -> const Bytes& { return one.password.bytes; }, request);
}

std::string words_for_wait(Now now, WallTime until) {
  return "too many wrong passwords: try again in " + std::to_string((until - now.wall) / std::chrono::seconds(1) + 1) +
         " s";
}

const std::string& name_in(const desk::Request& request) {
  return std::visit([](const auto& one) -> const std::string& { return one.name; }, request);
}

constexpr const char* kReserved = "that name is reserved for the auctioneer; choose another";

std::string wrong_with(const desk::Request& request) {
  const auto* enter = std::get_if<desk::Enter>(&request);
  const auto next = enter && !enter->next.bytes.empty() ? enter->next.bytes.size() : desk::kLeastPassword;
  for (const auto password : {password_in(request).size(), next})
    if (password < desk::kLeastPassword || password > desk::kMostPassword)
      return "password: expected " + std::to_string(desk::kLeastPassword) + " to " +
             std::to_string(desk::kMostPassword) + " bytes, got " + std::to_string(password);
  if (!enter && access::is_reserved(name_in(request))) return kReserved;
  if (enter && enter->session.bytes.size() != shop::kSessionKeyBytes)
    return "session: expected " + std::to_string(shop::kSessionKeyBytes) + " random bytes, got " +
           std::to_string(enter->session.bytes.size());
  return {};
}

}  // namespace

// ---- which calls ------------------------------------------------------------------------------------------------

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

Desk::Seen Desk::look_at(Now now, wire::Call& call, Place place, const std::string& address,
                         host::NodeEffects& effects) {
  if (call.kind == wire::CallKind::local && wire::claims_to_be<rows::Question>(call.body)) return {};
  if (call.kind != wire::CallKind::command && !is_question(call)) {
    call.body.clear();  // which says nothing, and would be ordered
    return {};
  }
  return service_of(call.group) == ServiceKind::customers ? look_at_customers(now, call, place, address, effects)
                                                          : look_at_products(now, call, place, effects);
}

Desk::Seen Desk::look_at_customers(Now now, wire::Call& call, Place place, const std::string& address,
                                   host::NodeEffects& effects) {
  if (place == Place::at_the_replica) {
    // A node asks that about whoever is connected to it, and so is active.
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
  } else {
    if (auto command = wire::decode_any<customers::Command>(call.body)) {
      auto* take = std::get_if<customers::TakeAlias>(&*command);
      if (take && access::is_reserved(take->alias))
        return {refused<customers::Refused>(call, Refusal::bad_field, kReserved)};
      if (take) take->likeness = access::likeness_of(take->alias);
      return pass_on(*command);
    }
    if (auto request = wire::decode_any<desk::Request>(call.body))
      return look_at_request(now, call, *std::move(request), place, address);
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
    if (auto question = wire::decode_any<products::Question>(call.body)) return pass_on(*question);
  } else if (auto command = wire::decode_any<products::Command>(call.body)) {
    return pass_on(*command);
  }
  return {refused<products::Refused>(call, Refusal::malformed, not_understood(call)), {}};
}

// ---- who is logged in -------------------------------------------------------------------------------------------

Desk::Seen Desk::check(Now now, const wire::Call& call, shop::Caller& by, host::NodeEffects& effects) {
  const auto [session, doubt] = log_ins_.find(now, by, effects);
  if (!doubt.empty()) return {busy(call, doubt)};
  if (!session)
    return {refused<products::Refused>(call, Refusal::no_session,
                                       "you are not logged in: a session ends at logout or after " +
                                           std::to_string(customers::kIdle / std::chrono::minutes(1)) +
                                           " minutes of inactivity")};
  const auto& permission = access::permission_for(wire::claimed_kind(call.body).value_or(0));
  auto objection = access::objection_to(permission, {.log_in = session}, placement_.directory()->state().rules);
  if (!objection.empty()) return {refused<products::Refused>(call, Refusal::forbidden, std::move(objection))};
  by.session = {};
  return {};
}

// ---- passwords --------------------------------------------------------------------------------------------------

customers::Password Desk::password_of(GroupId group, const std::string& name, const std::string& place) const {
  const auto* hosted = replicas_.find(group);
  if (!hosted || !hosted->machine().has_state()) return {};
  const auto said = hosted->machine().query(wire::encode_any(customers::Question(customers::AskPassword{name, place})));
  auto answer = wire::decode_any<customers::Answer>(said);
  auto* password = answer ? std::get_if<customers::Password>(&*answer) : nullptr;
  return password ? std::move(*password) : customers::Password{};
}

Desk::Seen Desk::look_at_request(Now now, const wire::Call& call, desk::Request request, Place place,
                                 const std::string& address) const {
  if (auto wrong = wrong_with(request); !wrong.empty())
    return {refused<customers::Refused>(call, Refusal::bad_field, std::move(wrong)), {}};
  if (place == Place::at_the_client) return {{}, std::move(request)};
  const auto& hosted = *replicas_.find(call.group);
  if (hosted.replica->blank() || !hosted.machine().has_state()) return {busy(call, LogIns::kNoAccountsYet), {}};
  if (std::holds_alternative<desk::Enter>(request)) {
    const WallTime wait = password_of(call.group, name_in(request), address).wait;
    // A failed read looks like an unknown account, which would count as a wrong password.
    if (!hosted.machine().has_state()) return {busy(call, LogIns::kNoAccountsYet), {}};
    if (wait > now.wall)  // whatever the password: nothing is to be computed for it
      return {refused<customers::Refused>(call, Refusal::wait, words_for_wait(now, wait))};
  }
  return {{}, std::move(request)};
}

std::optional<Duration> Desk::wait_for(BytesView routing_id, const std::string& address) const {
  const auto own = std::count_if(waiting_.begin(), waiting_.end(), [&](const auto& each) {
    return each.second.routing_id == routing_id && each.second.place == address;
  });
  if (waiting_.size() < kMostHashing && static_cast<std::size_t>(own) < kMostHashingOfOne) return {};
  return kOneHash * static_cast<std::int64_t>(waiting_.size() / 2 + 1);
}

std::optional<Bytes> Desk::begin(order::SubmitId id, BytesView routing_id, const std::string& address,
                                 const Bytes& owner, const wire::Call& call, desk::Request request, Place place,
                                 host::NodeEffects& effects) {
  auto& waiting = waiting_[id];
  waiting = {Bytes(routing_id), call.group, call.session, call.number, std::move(request), address, owner, {}};
  waiting.asks = place == Place::at_the_client && std::holds_alternative<desk::Enter>(waiting.request);
  if (waiting.asks)
    return wire::encode_any(customers::Question(customers::AskPassword{name_in(waiting.request), waiting.place}));
  ask(id, waiting, effects);
  return {};
}

bool Desk::asks(order::SubmitId id) const {
  const auto found = waiting_.find(id);
  return found != waiting_.end() && found->second.asks;
}

std::optional<wire::Answer> Desk::on_known(Now now, order::SubmitId id, wire::Answer answer,
                                           host::NodeEffects& effects) {
  auto& waiting = waiting_.at(id);
  waiting.asks = false;
  const auto said = wire::decode_any<customers::Answer>(answer.body);
  const auto* known = said ? std::get_if<customers::Password>(&*said) : nullptr;
  if (answer.status == wire::AnswerStatus::ok && known && known->wait <= now.wall) {
    compare(id, waiting, *known, effects);
    return {};
  }
  if (known)
    answer.body =
        wire::encode_any(customers::Reply(customers::Refused{Refusal::wait, words_for_wait(now, known->wait)}));
  waiting_.erase(id);
  return answer;
}

void Desk::ask(order::SubmitId id, Waiting& waiting, host::NodeEffects& effects) const {
  if (const auto* enter = std::get_if<desk::Enter>(&waiting.request))
    return compare(id, waiting, password_of(waiting.group, enter->name, waiting.place), effects);
  effects.hashing.push_back({id.value, password_in(waiting.request), {}});
}

void Desk::compare(order::SubmitId id, Waiting& waiting, const customers::Password& known, host::NodeEffects& effects) {
  waiting.compared_with = known.hash ? known.hash->bytes : Bytes();
  effects.hashing.push_back({id.value, password_in(waiting.request), waiting.compared_with});
}

bool Desk::hashes_again(order::SubmitId id, Waiting& waiting, bool matched, host::NodeEffects& effects) const {
  const auto& enter = std::get<desk::Enter>(waiting.request);
  waiting.matched = matched;
  if (matched) {
    if (!enter.next.bytes.empty()) effects.hashing.push_back({id.value, enter.next.bytes, {}});
    return !enter.next.bytes.empty();
  }
  // The account may have been opened a moment before, and this node has heard of it only now.
  const auto known = password_of(waiting.group, enter.name, waiting.place);
  if (!known.hash || known.hash->bytes == waiting.compared_with) return false;
  compare(id, waiting, known, effects);
  return true;
}

std::optional<Desk::Ready> Desk::on_hashed(host::Hashed hashed, host::NodeEffects& effects) {
  const auto found = waiting_.find(order::SubmitId{hashed.id});
  if (found == waiting_.end()) return {};
  auto& waiting = found->second;
  const std::string& name = name_in(waiting.request);
  customers::Command command;
  if (const auto* enter = std::get_if<desk::Enter>(&waiting.request)) {
    if (!waiting.matched && hashes_again(found->first, waiting, hashed.matched, effects)) return {};
    command = customers::LogIn{name,
                               digest_of_session(enter->session),
                               waiting.matched,
                               waiting.place,
                               digest_of(waiting.compared_with),
                               {waiting.matched && !enter->next.bytes.empty() ? std::move(hashed.hash) : Bytes()}};
  } else if (std::holds_alternative<desk::ResetPassword>(waiting.request)) {
    command = customers::ReplacePassword{name, {std::move(hashed.hash)}};
  } else {
    const auto* added = std::get_if<desk::AddAccount>(&waiting.request);
    command = customers::CreateAccount{
        name, {std::move(hashed.hash)}, access::likeness_of(name), added ? added->role : shop::AccountRole::usual};
  }
  Ready ready{waiting.group,
              {found->first, {wire::RequestKind::command, waiting.session, waiting.number, wire::encode_any(command)}},
              std::move(waiting.owner)};
  waiting_.erase(found);
  return ready;
}

void Desk::forget(GroupId group) {
  std::erase_if(waiting_, [&](const auto& each) { return each.second.group == group; });
}

}  // namespace gavel::gateway
