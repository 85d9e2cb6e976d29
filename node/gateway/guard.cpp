#include "node/gateway/guard.hpp"

#include <algorithm>
#include <utility>

#include "common/hosting/calls.hpp"
#include "common/keys/owner.hpp"
#include "common/wire/file_messages.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

std::optional<shop::Caller> caller_in(const wire::Credential& credential) {
  if (credential.account.empty() || credential.account.size() > shop::kMaxAccountBytes) return {};
  return shop::Caller{credential.account, digest_of_session({credential.log_in})};
}

/// Clients that share a key, or visitors that share an address, together get this many times one client's rate.
constexpr std::uint32_t kClientsOfKey = 5;

/// Staff get this many times the rate, because they import and change thousands of rows at a time.
constexpr std::uint32_t kStaffFactor = 50;

/// The rate above which frames are dropped unread. A client that obeys `retry_after` stays below it, even if all of its
/// pending calls are refused.
std::uint32_t heeded_rate(std::uint32_t rate) { return 3 * rate + 4 * static_cast<std::uint32_t>(Calls::kMostOfOne); }

/// A request counts once against the rate limit, plus once for each full KiB.
std::size_t weight_of(std::size_t bytes) { return 1 + bytes / 1024; }
/// A piece of a file does not enter the log, so it counts as one request.
std::size_t weight_of(const wire::Call& call) {
  const bool is_piece = call.kind == wire::CallKind::local && wire::claimed_kind(call.body) == files::PutPiece::kKind;
  return is_piece ? 1 : weight_of(call.body.size());
}

}  // namespace

// ---- identity ---------------------------------------------------------------------------------------------------

void Guard::identify(Client& client) const {
  if (setup_.client_key) client.key = setup_.client_key();
  if (setup_.client_address) client.address = setup_.client_address();
  if (!client.key.empty()) {
    client.owner = keys::owner_of(client.key, {});
    const bool former = setup_.client_has_former_key && setup_.client_has_former_key();
    client.key_used = former ? wire::KeyUsed::former : wire::KeyUsed::current;
  }
  client.is_operator = std::count(setup_.operators.begin(), setup_.operators.end(), client.key) > 0;
}

bool Guard::comes_from(const Client& client) const { return !setup_.client_key || setup_.client_key() == client.key; }

void Guard::on_credential(Now now, Client& client, const wire::Credential& credential, host::NodeEffects& effects) {
  client.owner = keys::owner_of(client.key, credential.secret);
  client.log_in = caller_in(credential);
  if (client.log_in && !charge(now.at, client, {})) log_ins_.expect(now, *client.log_in, effects);
}

bool Guard::may_serve_visitors() const {
  return !setup_.key_required || (setup_.client_key && std::ranges::count(setup_.web_servers, setup_.client_key()) > 0);
}

void Guard::as_visitor(Client& client, const wire::Visitor& visitor, const std::function<void()>& calls) const {
  // Omits the web server's key, so that a visitor's sessions stay valid on every server during a key rotation.
  auto owner = std::exchange(client.owner, keys::owner_of({}, visitor.credential.secret));
  auto log_in = std::exchange(client.log_in, caller_in(visitor.credential));
  client.visitor = visitor.address;
  calls();
  client.visitor.reset();
  client.log_in = std::move(log_in);
  client.owner = std::move(owner);
}

std::string Guard::address_of(const Client& client) const {
  if (client.visitor) return *client.visitor;
  return setup_.client_address ? setup_.client_address() : std::string();
}

access::Sender Guard::sender_of(const Client& client) const {
  if (client.visitor) return {.needs_account = true};
  // A web server shares what it reads with all its visitors, so it never gets admin rights.
  return {client.is_operator || !setup_.key_required, client.is_operator, nullptr, client.for_visitors};
}

void Guard::run(Now now, const Clients& clients, host::NodeEffects& effects) {
  knows_rules(now.at);
  log_ins_.has_caught_up(now.at);
  if (now.at < round_at_) return;
  round_at_ = now.at + kRound;
  for (const auto& [routing_id, client] : clients.all())
    if (client.log_in) log_ins_.find(now, *client.log_in, effects);
  log_ins_.forget_idle(now.at);
  std::erase_if(keys_, [&](const auto& each) { return each.second.is_whole(now.at); });
}

// ---- rate limits ------------------------------------------------------------------------------------------------

bool Guard::is_limited(const Client& client) const {
  return setup_.client_rate != 0 && !client.is_operator && !client.for_visitors;
}

/// The allowances count time, so staff use no larger share of their key's or their address's than other clients do.
std::uint32_t Guard::rate_of(const Client& client) const {
  return setup_.client_rate * (client.log_in && log_ins_.is_known_staff(*client.log_in) ? kStaffFactor : 1);
}

bool Guard::heeds(TimePoint at, Client& client, std::size_t bytes) {
  if (!is_limited(client)) return true;
  if (client.attention.is_spent(at)) {
    ++counters_.frames_unread;
    return false;
  }
  client.attention.spend(at, std::exchange(client.uploads, false) ? 1 : weight_of(bytes), heeded_rate(rate_of(client)));
  return true;
}

std::optional<wire::Answer> Guard::charge(TimePoint at, Client& client, const wire::Call& call) {
  if (client.visitor) return charge_visitor(at, client, call);
  if (!is_limited(client)) return {};
  Allowance& own = client.allowances.of(is_read(call));
  Allowance* of_key = client.key.empty() ? nullptr : &keys_[client.key].of(is_read(call));
  const std::uint32_t rate = rate_of(client);
  const std::uint32_t key_rate = kClientsOfKey * rate;
  const bool own_is_spent = own.is_spent(at);
  if (!own_is_spent && !(of_key && of_key->is_spent(at))) {
    own.spend(at, weight_of(call), rate);
    if (of_key) of_key->spend(at, weight_of(call), key_rate);
    return {};
  }
  ++counters_.calls_limited;
  client.attention.spend(at, 1, heeded_rate(rate));
  const std::string limit = own_is_spent ? "a client may make " + std::to_string(rate)
                                         : "the clients of one key may make " + std::to_string(key_rate);
  return declined(call, wire::AnswerStatus::busy,
                  "rate limit exceeded: " + limit + " requests a second, and each KiB counts as one more. Retry in 1 s",
                  1s);
}

std::optional<wire::Answer> Guard::charge_visitor(TimePoint at, const Client& client, const wire::Call& call) {
  if (setup_.client_rate == 0) return {};
  const std::uint32_t rate = rate_of(client);
  Allowance& of_address = keys_["at " + *client.visitor].of(is_read(call));
  if (!of_address.is_spent(at) && !keys_[client.owner].of(is_read(call)).is_spent(at)) {
    keys_[client.owner].of(is_read(call)).spend(at, weight_of(call), rate);
    of_address.spend(at, weight_of(call), kClientsOfKey * rate);
    return {};
  }
  ++counters_.calls_limited;
  return declined(call, wire::AnswerStatus::busy,
                  "rate limit exceeded: a visitor may make " + std::to_string(rate) +
                      " requests a second, and all visitors from one address " + std::to_string(kClientsOfKey * rate) +
                      ". Retry in 1 s",
                  1s);
}

// ---- permissions ------------------------------------------------------------------------------------------------

std::optional<wire::Answer> Guard::forbid(const wire::Call& call, RefusalCode code, std::string why,
                                          bool needs_log_in) {
  if (why.empty()) return {};
  ++counters_.calls_forbidden;
  const auto status = needs_log_in ? wire::AnswerStatus::needs_log_in : wire::AnswerStatus::forbidden;
  return with_code(code, declined(call, status, std::move(why)));
}

wire::Answer Guard::wait(const wire::Call& call, std::string_view why) {
  ++counters_.calls_busy;
  return declined(call, wire::AnswerStatus::busy, std::string(why), LogIns::kMoment);
}

bool Guard::knows_rules(TimePoint at) {
  knows_rules_ = knows_rules_ || !setup_.key_required || placement_.caught_up(at);
  return knows_rules_;
}

std::optional<wire::Answer> Guard::check(TimePoint at, Client& client, std::uint64_t kind, std::uint64_t id) {
  wire::Call call;
  call.id = id;
  call.kind = wire::CallKind::local;
  if (auto refusal = charge(at, client, call)) return refusal;
  const requests::Row& row = requests::row_of(kind);
  actor_ = actor_of(row, sender_of(client), client.log_in);
  const Error denial = access::denial_of(row.permission, sender_of(client), {});
  return forbid(call, denial.refusal, denial.message);
}

}  // namespace gavel::gateway
