#include "node/gateway/guard.hpp"

#include <sodium.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "common/wire/file_messages.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/access/cashier.hpp"
#include "node/access/link_access.hpp"
#include "node/access/people_access.hpp"
#include "node/access/recent_login.hpp"
#include "node/access/sale_attribution.hpp"
#include "node/gateway/calls.hpp"
#include "node/gateway/last_admin.hpp"
#include "node/gateway/older_clients.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

/// Under which word a client's sessions are kept: made of the key that it has shown and of its secret, either of which
/// may be empty. It stands in the log and in every replica's state, and gives neither away.
Bytes owner_of(BytesView key, BytesView secret) {
  const auto raw = [](BytesView bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); };
  Bytes word(crypto_generichash_BYTES_MIN, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(word.data()), word.size(), raw(secret), secret.size(), raw(key),
                     key.size());
  return word;
}

std::optional<shop::Caller> caller_in(const wire::Credential& credential) {
  if (credential.account.empty() || credential.account.size() > shop::kMaxAccountBytes) return {};
  return shop::Caller{credential.account, digest_of_session({credential.log_in})};
}

/// Who share a key, or as visitors an address, may make as many calls as so many clients.
constexpr std::uint32_t kClientsOfKey = 5;

/// One, and one more for each KiB.
std::size_t weight_of(std::size_t bytes) { return 1 + bytes / 1024; }
/// A piece of a file does not enter the log, so it counts as one request.
std::size_t weight_of(const wire::Call& call) {
  const bool is_piece = call.kind == wire::CallKind::local && wire::claimed_kind(call.body) == files::PutPiece::kKind;
  return is_piece ? 1 : weight_of(call.body.size());
}

/// The gateway needs the state of a sale to complete these commands.
bool depends_on_sale(std::uint64_t kind, BytesView body) {
  return kind == sale::PutLot::kKind || kind == sale::Import::kKind || kind == sale::SetTerms::kKind ||
         kind == sale::IssueInvoices::kKind || wire::claims_to_be<chat::Command>(body);
}

/// Returns 0 if the bidder is not registered. A request for no notices is the cheapest one that returns the paddle.
sale::Paddle paddle_in(const host::ServiceMachine& machine, const std::string& bidder, bool logged_in) {
  const sale::Question question = sale::AskNotices{bidder, std::numeric_limits<std::uint64_t>::max(), logged_in};
  const auto answer = wire::decode_any<sale::Answer>(machine.query(wire::encode_any(question)));
  const auto* notices = answer ? std::get_if<sale::Notices>(&*answer) : nullptr;
  return notices ? notices->paddle : 0;
}

/// Refuses a command as its sale would, for a reason that only the gateway knows.
wire::Answer sale_refusal(const wire::Call& call, RefusalCode code, std::string why) {
  wire::Answer answer = declined(call, wire::AnswerStatus::ok, {});
  answer.body = wire::encode_any(sale::Reply(with_code(code, sale::Done{sale::Verdict::refused, std::move(why), {}})));
  return answer;
}

/// Tells the sale who asks, so that it can leave out what this client may not see or cannot decode.
void wrap_sale_question(Client& client, std::uint64_t kind, Bytes& body, bool house, bool clerk, bool has_sale_day) {
  // Only `gavel audit` asks for a lot's bids directly after its story.
  if (kind != sale::AskBids::kKind) client.last_kind = kind;  // A retry of AskBids still follows the story.
  const bool follows_story = client.last_kind == sale::AskStory::kKind;
  const bool is_older = client.level < 3 || (has_sale_day && !has(client.level, Feature::sale_day));
  const bool released_audit = is_older && !client.for_visitors && follows_story && kind == sale::AskBids::kKind;
  body = wire::encode_any(sale::Question(sale::Query{std::move(body), client.level, house, released_audit, clerk}));
}

}  // namespace

// ---- who it is --------------------------------------------------------------------------------------------------

void Guard::identify(Client& client) const {
  if (setup_.client_key) client.key = setup_.client_key();
  if (setup_.client_address) client.address = setup_.client_address();
  if (!client.key.empty()) {
    client.owner = owner_of(client.key, {});
    const bool former = setup_.client_has_former_key && setup_.client_has_former_key();
    client.key_used = former ? wire::KeyUsed::former : wire::KeyUsed::current;
  }
  client.is_operator = std::count(setup_.operators.begin(), setup_.operators.end(), client.key) > 0;
}

bool Guard::comes_from(const Client& client) const { return !setup_.client_key || setup_.client_key() == client.key; }

void Guard::on_credential(Now now, Client& client, const wire::Credential& credential, host::NodeEffects& effects) {
  client.owner = owner_of(client.key, credential.secret);
  client.log_in = caller_in(credential);
  if (client.log_in && !charge(now.at, client, {})) log_ins_.expect(now, *client.log_in, effects);
}

bool Guard::may_serve_visitors() const {
  return !setup_.key_required || (setup_.client_key && std::ranges::count(setup_.web_servers, setup_.client_key()) > 0);
}

void Guard::as_visitor(Client& client, const wire::Visitor& visitor, const std::function<void()>& calls) const {
  // Without the server's key, so that a visitor's sessions hold at every server while the key is being changed.
  auto owner = std::exchange(client.owner, owner_of({}, visitor.credential.secret));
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
  // A web server shares what it reads with all its visitors, so it never counts as the house.
  return {client.is_operator || !setup_.key_required, client.is_operator, nullptr, client.for_visitors};
}

void Guard::run(Now now, const Clients& clients, host::NodeEffects& effects) {
  knows_rules(now.at);
  if (now.at < round_at_) return;
  round_at_ = now.at + kRound;
  for (const auto& [routing_id, client] : clients.all())
    if (client.log_in) log_ins_.find(now, *client.log_in, effects);
  log_ins_.forget_idle(now.at);
  std::erase_if(keys_, [&](const auto& each) { return each.second.is_whole(now.at); });
}

// ---- how much ---------------------------------------------------------------------------------------------------

bool Guard::is_limited(const Client& client) const {
  return setup_.client_rate != 0 && !client.is_operator && !client.for_visitors;
}

/// Who waits as told stays below it, with all calls refused that a client may have open.
std::uint32_t Guard::heeded_rate() const {
  return 3 * setup_.client_rate + 4 * static_cast<std::uint32_t>(Calls::kMostOfOne);
}

bool Guard::heeds(TimePoint at, Client& client, std::size_t bytes) {
  if (!is_limited(client)) return true;
  if (client.attention.is_spent(at)) {
    ++counters_.frames_unread;
    return false;
  }
  client.attention.spend(at, std::exchange(client.uploads, false) ? 1 : weight_of(bytes), heeded_rate());
  return true;
}

std::optional<wire::Answer> Guard::charge(TimePoint at, Client& client, const wire::Call& call) {
  if (client.visitor) return charge_visitor(at, client, call);
  if (!is_limited(client)) return {};
  Allowance& own = client.allowances.of(is_read(call));
  Allowance* of_key = client.key.empty() ? nullptr : &keys_[client.key].of(is_read(call));
  const std::uint32_t key_rate = kClientsOfKey * setup_.client_rate;
  const bool own_is_spent = own.is_spent(at);
  if (!own_is_spent && !(of_key && of_key->is_spent(at))) {
    own.spend(at, weight_of(call), setup_.client_rate);
    if (of_key) of_key->spend(at, weight_of(call), key_rate);
    return {};
  }
  ++counters_.calls_limited;
  client.attention.spend(at, 1, heeded_rate());
  const std::string limit = own_is_spent ? "a client may make " + std::to_string(setup_.client_rate)
                                         : "the clients of one key may make " + std::to_string(key_rate);
  return declined(call, wire::AnswerStatus::busy,
                  "rate limit exceeded: " + limit + " requests a second, and each KiB counts as one more. Retry in 1 s",
                  1s);
}

std::optional<wire::Answer> Guard::charge_visitor(TimePoint at, const Client& client, const wire::Call& call) {
  if (setup_.client_rate == 0) return {};
  Allowance& of_address = keys_["at " + *client.visitor].of(is_read(call));
  if (!of_address.is_spent(at) && !keys_[client.owner].of(is_read(call)).is_spent(at)) {
    keys_[client.owner].of(is_read(call)).spend(at, weight_of(call), setup_.client_rate);
    of_address.spend(at, weight_of(call), kClientsOfKey * setup_.client_rate);
    return {};
  }
  ++counters_.calls_limited;
  return declined(call, wire::AnswerStatus::busy,
                  "rate limit exceeded: a visitor may make " + std::to_string(setup_.client_rate) +
                      " requests a second, and all visitors from one address " +
                      std::to_string(kClientsOfKey * setup_.client_rate) + ". Retry in 1 s",
                  1s);
}

// ---- what -------------------------------------------------------------------------------------------------------

std::optional<wire::Answer> Guard::forbid(const Client& client, const wire::Call& call, RefusalCode code,
                                          std::string why, bool needs_log_in) {
  if (why.empty()) return {};
  ++counters_.calls_forbidden;
  const auto status =
      needs_log_in && client.level >= 3 ? wire::AnswerStatus::needs_log_in : wire::AnswerStatus::forbidden;
  return with_code(code,
                   declined(call, client.level > kFirstLevel ? status : wire::AnswerStatus::malformed, std::move(why)));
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
  return forbid(client, call, denial.refusal, denial.message);
}

std::optional<wire::Answer> Guard::check(Now now, Client& client, wire::Call& call, host::NodeEffects& effects) {
  actor_.reset();
  if (auto refusal = charge(now.at, client, call)) return refusal;
  if (auto refusal = check_draft(now, client, call, effects)) return refusal;

  if (call.kind == wire::CallKind::open && client.visitor && client.log_in) {  // a token costs nothing to make up
    const auto [session, doubt] = log_ins_.find(now, *client.log_in, effects);
    if (!doubt.empty()) return wait(call, doubt);
    if (!session)
      return forbid(client, call, "no_session"_code, "a command needs " + std::string(wire::kLacksLogIn), true);
  }
  // These say nothing to a service. An empty question shows whether a group orders.
  if (call.kind == wire::CallKind::open || call.kind == wire::CallKind::mark || call.body.empty()) return {};
  const std::uint64_t kind = wire::claimed_kind(call.body).value_or(0);
  if (kind == directory::AskArchives::kKind) return check_archives_query(now, client, call, effects);
  if (kind == directory::AskSales::kKind) return check_sales_query(now, client, call, effects);
  if (const auto* metadata = call.group == kDirectoryGroup ? placement_.directory() : nullptr)
    if (auto known = standing_for(metadata->state(), replicas_.find(call.group)->replica->commit(), client.level, call))
      return known;
  const requests::Row& row = requests::row_of(kind);
  const auto& permission = row.permission;
  const bool asks_sale = wire::claims_to_be<sale::Question>(call.body);
  const bool is_shared_read = client.for_visitors && !client.visitor;
  const bool by_rules = permission.depends_on_rules() || access::Attribution::depends_on_log_in(call.body) ||
                        (asks_sale && !is_shared_read);
  if (by_rules && !knows_rules(now.at)) return wait(call, "this node has not received the cluster settings yet");
  // The desk asks the table about that account, but by the house rules alone.
  if (row.subject.type == requests::Subject::Type::caller && permission.role != access::Role::house &&
      (!client.visitor || permission.role == access::Role::guest))
    return {};

  static const DirectoryState kNoDirectory;
  const auto* directory = placement_.directory();
  const DirectoryState& state = directory ? directory->state() : kNoDirectory;
  const bool for_managers = permission.role == access::Role::managers || permission.role == access::Role::staff;
  auto sender = sender_of(client);
  sender.needs_account = sender.needs_account || access::is_own_person_message(kind);
  if (!sender.owns && !setup_.key_required && !client.visitor &&
      (for_managers || permission.role == access::Role::owners))
    sender.owns = setup_.client_is_local && setup_.client_is_local();
  if (client.log_in &&
      ((by_rules && (state.rules.accounts_required || sender.needs_account)) || (for_managers && !sender.owns))) {
    const auto [session, doubt] = log_ins_.find(now, *client.log_in, effects);
    if (!doubt.empty()) return wait(call, doubt);
    sender.log_in = session;
  }
  const bool lacks_log_in = permission.depends_on_rules() && sender.needs_account && !sender.log_in;
  const Error denial = access::denial_of(permission, sender, state.rules);
  if (auto refusal = forbid(client, call, denial.refusal, denial.message, lacks_log_in)) return refusal;
  if (sender.log_in && sender.log_in->profile.clerk)
    if (auto refusal = forbid(client, call, "admin_required"_code, access::limit_clerk(call.body))) return refusal;
  actor_ = actor_of(row, sender, client.log_in);
  if (deletes_person(kind))
    if (auto refusal = refuse_deleting_last_admin(replicas_, state, call, sender.log_in ? sender.log_in->account : ""))
      return refusal;
  access::hash_link_secrets(call.body);
  client.uploads = kind == files::PutPiece::kKind;
  if ((kind == sale::Pay::kKind || kind == filing::PayByLink::kKind || kind == ledger::PayOwnInvoice::kKind) &&
      !setup_.takes_payments)
    return forbid(client, call, "no_payment_service"_code,
                  "this cluster has no payment service. Pay by bank transfer or in cash");
  if (!by_rules && !asks_sale) return {};
  if (kind == sale::EditLots::kKind && !is_draft(call.group))
    return sale_refusal(call, "sale_published"_code,
                        "cannot delete or renumber lots: the sale is published. Withdraw a lot instead");
  if (kind == sale::SetCurrency::kKind && !is_draft(call.group))
    return sale_refusal(call, "sale_published"_code,
                        "cannot change the currency: the sale is published. Create a new sale instead");
  if (kind == directory::AddSale::kKind && setup_.draw_secret)
    access::give_secret(call.body, setup_.draw_secret(), setup_.sign);
  // Rooms of the first release know nobody who is of the house.
  const bool moderates = client.is_operator && !client.visitor && directory &&
                         replicas_.find(kDirectoryGroup)->replica->level() > kFirstLevel;
  access::Author author{sender.log_in, client.key, moderates};
  if (depends_on_sale(kind, call.body) && sale_of(state, call.group) &&
      placement_.reach(now, call.group, effects) == host::Placement::Reach::here) {
    const auto& hosted = *replicas_.find(call.group);
    if (!hosted.serves())
      return wait(call, "this node has not received the sale's state yet. Check the sale's quorum with gavel health");
    if (hosted.replica->level() >= 3) access::complete_for_level_3(call.body, client.level, state.rules);
    author.name_in_room = [&machine = hosted.machine(), log_in = sender.log_in](const chat::Speaker& who) {
      // An alias does not count if the sale has a bidder of that name, because the room would show that paddle.
      auto account = log_in ? std::optional(*log_in) : std::nullopt;
      if (account && !account->profile.alias.empty() && paddle_in(machine, account->profile.alias, false) != 0)
        account->profile.alias.clear();
      return access::name_in_sale(who, account ? &*account : nullptr, paddle_in(machine, who.name, log_in != nullptr),
                                  machine.terms());
    };
  }
  if (auto refusal = forbid(client, call, "sender_not_allowed"_code,
                            attribution_.attribute(kind, call.body, call.group, author, state)))
    return refusal;
  const auto target_has = [&](Feature feature) {
    const auto* hosted = replicas_.find(call.group);
    if (hosted == nullptr) hosted = replicas_.find(kDirectoryGroup);
    return hosted != nullptr && has(hosted->replica->level(), feature);
  };
  if (sender.log_in && sender.log_in->profile.clerk && (kind == sale::Bid::kKind || kind == sale::Desk::kKind) &&
      target_has(Feature::party_ids))
    access::mark_as_clerks(call.body);
  if (row.group == requests::Group::ledger)
    access::name_cashier(call.body,
                         sender.log_in && target_has(Feature::customer_balances) ? sender.log_in->account : "");
  if (kind == sale::Import::kKind && client.visitor && !has(client.level, Feature::lot_handover) &&
      target_has(Feature::lot_handover))
    access::mark_if_copy(call.body);
  if (access::names_party(kind)) {
    auto identified = parties_.identify(now, call, sender.log_in, effects);
    if (identified.pending) return wait(call, "this node is still looking up the accounts and people that you named");
    if (identified.is_forbidden) return forbid(client, call, "admin_required"_code, std::move(identified.objection));
    if (!identified.objection.empty())
      return declined(call, wire::AnswerStatus::malformed, std::move(identified.objection));
  }
  if (sender.log_in && access::changes_own_account(kind) && !access::is_recent(*sender.log_in, now.wall))
    return forbid(client, call, "recent_login_required"_code, access::limit_old_login(call.body));
  if (asks_sale)
    wrap_sale_question(client, kind, call.body,
                       access::objection_to({access::Role::house, {}}, sender, state.rules).empty(),
                       sender.log_in && sender.log_in->profile.clerk, target_has(Feature::sale_day));
  if (asks_sale && sender.log_in && row.subject.type == requests::Subject::Type::name)
    return add_account_if_archived(now, sender.log_in->account, call, effects);
  return {};
}

}  // namespace gavel::gateway
