// The steps that a call passes before a group sees it. The rules for single requests are in node/access.
#include <utility>

#include "common/hosting/calls.hpp"
#include "common/wire/file_messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/access/house/clerk_limits.hpp"
#include "node/access/house/cross_group_rules.hpp"
#include "node/access/house/people_rules.hpp"
#include "node/access/house/sale_rules.hpp"
#include "node/access/rules.hpp"
#include "node/gateway/guard.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {

class Guard::Admission final : public access::NodeFacts {
 public:
  /// What the client receives instead of the group's response. Empty if the call continues.
  using Response = std::optional<wire::Answer>;

  Admission(Guard& guard, Now now, Client& client, wire::Call& call, host::NodeEffects& effects)
      : guard_(guard), now_(now), client_(client), call_(call), effects_(effects) {}

  Response run() {
    if (auto response = guard_.charge(now_.at, client_, call_)) return response;
    if (auto response = guard_.check_draft(now_, client_, call_, effects_)) return response;
    if (!has_request()) return check_new_session();
    if (is_filtered_list()) return filter_list();
    if (auto response = wait_for_settings()) return response;
    if (carries_own_login()) return {};
    if (auto response = authenticate()) return response;
    if (auto response = authorize()) return response;
    find_claimant();
    if (auto response = apply_service_rules()) return response;
    if (auto response = consult_other_groups()) return response;
    return wrap_sale_query();
  }

 private:
  /// An empty query only shows whether a group can order.
  bool has_request() const {
    return call_.kind != wire::CallKind::open && call_.kind != wire::CallKind::mark && !call_.body.empty();
  }

  /// A visitor can make up any number of tokens, so only a valid one opens a session.
  Response check_new_session() {
    if (call_.kind != wire::CallKind::open || !client_.visitor || !client_.log_in) return {};
    if (auto response = find_login()) return response;
    if (sender_.log_in) return {};
    return guard_.forbid(call_, "no_session"_code, "a command needs " + std::string(wire::kLacksLogIn), true);
  }

  /// Everybody may list sales, but the list depends on who asks.
  bool is_filtered_list() const {
    return kind_ == directory::AskSales::kKind || kind_ == directory::AskArchives::kKind;
  }

  Response filter_list() {
    return kind_ == directory::AskSales::kKind ? guard_.check_sales_query(now_, client_, call_, effects_)
                                               : guard_.check_archives_query(now_, client_, call_, effects_);
  }

  Response wait_for_settings() {
    if (!depends_on_settings_ || guard_.knows_rules(now_.at)) return {};
    return guard_.wait(call_, "this node has not received the cluster settings yet");
  }

  /// Such a request names a login in its body. The Desk checks the role of that account instead.
  bool carries_own_login() const {
    const access::Role role = row_.permission.role;
    return row_.subject.type == requests::Subject::Type::caller && role != access::Role::house &&
           (!client_.visitor || role == access::Role::guest);
  }

  /// Looks up the login only if it can change the decision, because the lookup may have to wait.
  Response authenticate() {
    const host::NodeSetup& setup = guard_.setup_;
    const access::Role role = row_.permission.role;
    const bool for_managers = role == access::Role::managers || role == access::Role::staff;
    sender_.needs_account = sender_.needs_account || access::is_own_person_message(kind_);
    if (!sender_.owns && !setup.key_required && !client_.visitor && (for_managers || role == access::Role::owners))
      sender_.owns = setup.client_is_local && setup.client_is_local();
    const bool uses_account = depends_on_settings_ && (metadata().rules.accounts_required || sender_.needs_account);
    if (uses_account || (for_managers && !sender_.owns)) return find_login();
    if (!depends_on_settings_ || sender_.operates) return {};
    // The cluster accepts any name, so a login matters only for the rights of staff.
    if (role > access::Role::seller) return find_login();
    if (!is_sale_query_) return {};
    auto response = find_login();
    if (sender_.log_in && !access::is_admin(*sender_.log_in) && !is_clerk()) sender_.log_in = nullptr;
    return response;
  }

  Response authorize() {
    const Error denial = access::denial_of(row_.permission, sender_, metadata().rules);
    if (denial.message.empty()) return {};
    const bool lacks_log_in = row_.permission.depends_on_rules() && sender_.needs_account && !sender_.log_in;
    return guard_.forbid(call_, denial.refusal, denial.message, lacks_log_in);
  }

  /// The login does not replace the typed name. It only proves a claim to it, so a doubt about it makes no call wait
  /// yet.
  void find_claimant() {
    const bool types_name = row_.subject.name != nullptr || row_.subject.speaker != nullptr;
    if (!types_name || sender_.operates || sender_.needs_account || sender_.log_in ||
        metadata().rules.accounts_required)
      return;
    const auto [session, doubt] =
        client_.log_in ? guard_.log_ins_.find(now_, *client_.log_in, effects_) : LogIns::Found{};
    if (session != nullptr && (access::is_admin(*session) || session->profile.clerk)) return;
    const auto* cluster = guard_.replicas_.find(kDirectoryGroup);
    claimant_ = {
        .login = {session != nullptr ? std::string_view(session->account) : std::string_view(), doubt},
        .cluster_reserves_names = cluster != nullptr && has(cluster->replica->level(), Feature::reserved_names)};
  }

  Response apply_service_rules() {
    const access::ServiceRules& rules = access::rules_for(kind_);
    const access::Request request{.kind = kind_,
                                  .row = row_,
                                  .body = call_.body,
                                  .group = call_.group,
                                  .log_in = sender_.log_in,
                                  .claimant = claimant_ ? &*claimant_ : nullptr,
                                  .client_key = client_.key,
                                  .client_level = client_.level,
                                  .from_visitor = client_.visitor.has_value(),
                                  .now = now_.wall,
                                  .metadata = metadata(),
                                  .node = *this,
                                  .names = guard_.names_};
    if (is_clerk())
      if (auto response = guard_.forbid(call_, "admin_required"_code,
                                        access::limit_clerk(row_, call_.body, sender_.log_in->account)))
        return response;
    guard_.actor_ = actor_of(row_, sender_, client_.log_in);
    client_.uploads = kind_ == files::PutPiece::kKind;
    if (rules.check)
      if (auto denial = rules.check(request)) return respond_with(*std::move(denial));
    if (rules.attribute && (depends_on_settings_ || is_sale_query_))
      if (auto denial = rules.attribute(request)) return respond_with(*std::move(denial));
    return {};
  }

  /// Identifies the parties that a command names, and applies the rules that span two groups.
  Response consult_other_groups() {
    if (!depends_on_settings_) return {};
    const bool names_party = access::names_party(kind_);
    const bool has_rule = access::has_cross_group_rule(kind_, call_.body, sender_.log_in, metadata().rules);
    if (!names_party && !has_rule) return {};
    auto found = guard_.parties_.identify(now_, call_, sender_.log_in, has_rule ? &metadata() : nullptr, effects_);
    if (found.pending)
      return guard_.wait(call_, names_party || kind_ == sale::Bid::kKind
                                    ? "this node is still looking up the accounts and people that you named"
                                    : "this node is still comparing the sale with the ledger. Both need a quorum");
    if (!found.reply.empty()) return respond_with({access::Denial::Type::reply, {}, std::move(found.reply)});
    if (found.objection.empty()) return {};
    if (found.is_forbidden) return guard_.forbid(call_, "admin_required"_code, std::move(found.objection));
    return declined(call_, wire::AnswerStatus::malformed, std::move(found.objection));
  }

  /// Tells the sale who asks, so that it can leave out what this client may not see or cannot decode.
  Response wrap_sale_query() {
    if (!is_sale_query_) return {};
    // Only `gavel audit` asks for a lot's bids directly after its story. A retry still follows the story.
    const bool asks_bids = kind_ == sale::AskBids::kKind;
    if (!asks_bids) client_.last_kind = kind_;
    const bool audits = asks_bids && client_.last_kind == sale::AskStory::kKind && !client_.for_visitors;
    const bool is_older = !has(client_.level, Feature::sale_day);
    const bool as_admin = access::objection_to({access::Role::house, {}}, sender_, metadata().rules).empty();
    sale::Query query{std::move(call_.body), client_.level, as_admin, audits && is_older, is_clerk()};
    // Another node may answer the query, and an older one does not know this field.
    if (claimant_ && claimant_->cluster_reserves_names) query.trust = access::trust_in(*claimant_);
    call_.body = wire::encode_any(sale::Question(std::move(query)));
    if (!sender_.log_in || row_.subject.type != requests::Subject::Type::name) return {};
    return guard_.add_account_if_archived(now_, sender_.log_in->account, call_, effects_);
  }

  // What the steps share.

  Response find_login() {
    if (!client_.log_in) return {};
    const auto [session, doubt] = guard_.log_ins_.find(now_, *client_.log_in, effects_);
    if (!doubt.empty()) return guard_.wait(call_, doubt);
    sender_.log_in = session;
    return {};
  }

  Response respond_with(access::Denial denial) {
    if (denial.type == access::Denial::Type::forbidden)
      return guard_.forbid(call_, denial.code, std::move(denial.text));
    if (denial.type == access::Denial::Type::busy) return guard_.wait(call_, denial.text);
    wire::Answer reply;
    reply.id = call_.id;
    reply.body = std::move(denial.text);
    return reply;
  }

  bool is_clerk() const { return sender_.log_in && sender_.log_in->profile.clerk; }

  const DirectoryState& metadata() const {
    if (directory_ != nullptr) return directory_->state();
    static const DirectoryState kNoMetadata;
    return kNoMetadata;
  }

  // What the rules can ask.

  bool target_is_draft() const override { return guard_.is_draft(call_.group); }

  std::optional<access::LocalSale> target_sale() const override {
    if (!sale_of(metadata(), call_.group) ||
        guard_.placement_.reach(now_, call_.group, effects_) != host::Placement::Reach::here)
      return {};
    const host::Hosted* hosted = guard_.replicas_.find(call_.group);
    if (!hosted->serves()) return access::LocalSale{};
    return access::LocalSale{true, [hosted](BytesView question) { return hosted->machine().query(question); },
                             [hosted] { return hosted->machine().terms(); }, hosted->replica->level()};
  }

  Bytes query_accounts(BytesView question) const override {
    const auto listed = metadata().standing.find("shop/customers");
    const auto* hosted = listed == metadata().standing.end() ? nullptr : guard_.replicas_.find(listed->second.group);
    return hosted != nullptr && hosted->serves() ? hosted->machine().query(question) : Bytes();
  }

  access::FoundAccount holder_of(const customers::AskHolder& ask) const override {
    return guard_.log_ins_.find_holder(now_, ask, effects_);
  }

  bool sender_moderates() const override { return client_.is_operator && !client_.visitor; }

  bool takes_payments() const override { return guard_.setup_.takes_payments; }

  std::optional<Bytes> new_secret() const override {
    return guard_.setup_.draw_secret ? std::optional(guard_.setup_.draw_secret()) : std::nullopt;
  }

  Bytes sign(BytesView words) const override { return guard_.setup_.sign ? guard_.setup_.sign(words) : Bytes(); }

  Guard& guard_;
  const Now now_;
  Client& client_;
  wire::Call& call_;
  host::NodeEffects& effects_;
  const DirectoryService* directory_ = guard_.placement_.directory();
  const std::uint64_t kind_ = wire::claimed_kind(call_.body).value_or(0);
  const requests::Row& row_ = requests::row_of(kind_);
  const bool is_sale_query_ = wire::claims_to_be<sale::Question>(call_.body);
  /// Whether it matters that the cluster requires accounts. It does not for a read that a web server's visitors share.
  const bool depends_on_settings_ = row_.permission.depends_on_rules() || access::depends_on_log_in(call_.body) ||
                                    (is_sale_query_ && (!client_.for_visitors || client_.visitor));
  access::Sender sender_ = guard_.sender_of(client_);
  std::optional<access::Claimant> claimant_;
};

std::optional<wire::Answer> Guard::check(Now now, Client& client, wire::Call& call, host::NodeEffects& effects) {
  actor_.reset();
  return Admission(*this, now, client, call, effects).run();
}

}  // namespace gavel::gateway
