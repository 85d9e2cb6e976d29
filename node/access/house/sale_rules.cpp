#include "node/access/house/sale_rules.hpp"

#include <algorithm>
#include <limits>
#include <variant>

#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/access/rules.hpp"

namespace gavel::access {
namespace {

template <class Message>
std::string attribute_to_bidder(Message& message, const std::string& bidder, const customers::SessionNow* log_in,
                                const directory::HouseRules& rules) {
  const bool own = log_in && bidder == log_in->account;
  if constexpr (requires { message.vouched; }) message.vouched = own;
  if (!log_in) return {};
  // An older client of an admin looks up the limit of the bidder whom it registers.
  if constexpr (requires { message.cover.minor; })
    if (own || !std::same_as<Message, sale::Register> || !is_admin(*log_in))
      message.cover = own ? shop::in_effect(log_in->profile, rules).limit : Money{};
  if constexpr (requires { message.cover_known; }) message.cover_known = false;
  if constexpr (requires { message.via; })
    message.via = own ? sale::Via::online : std::max(message.via, sale::Via::absentee);
  if (own) return {};
  if constexpr (std::same_as<Message, sale::Enrol> || std::same_as<Message, sale::Pay>)
    return "only " + gavel::quoted(bidder) + " can do that, but you are logged in as " + log_in->account;
  constexpr bool kAtDesk =
      std::same_as<Message, sale::Bid> || std::same_as<Message, sale::Register> || std::same_as<Message, sale::AskMine>;
  return objection_to({kAtDesk ? Role::clerk : Role::house, "acting for other bidders"},
                      {.log_in = log_in, .needs_account = true}, rules);
}

template <class Family>
std::string attribute_among(Bytes& body, const customers::SessionNow* log_in, const directory::HouseRules& rules,
                            bool from_web = false) {
  auto message = wire::decode_any<Family>(body);
  if (!message) return {};
  std::string objection;
  std::visit(
      [&](auto& one) {
        if (const auto* bidder = name_in(one)) objection = attribute_to_bidder(one, *bidder, log_in, rules);
        if constexpr (requires { one.from_web; }) one.from_web = from_web && one.vouched;
      },
      *message);
  body = wire::encode_any(*message);
  return objection;
}

/// A sale does not know whether it is a draft, so the gateway refuses in its place.
Ruling require_draft(const Request& request, const char* why) {
  if (request.node.target_is_draft()) return {};
  const auto refused = with_code("sale_published"_code, sale::Done{sale::Verdict::refused, why, {}});
  return Denial{Denial::Type::reply, {}, wire::encode_as<sale::Reply>(refused)};
}

Ruling check_sale_request(const Request& request) {
  switch (request.kind) {
    case sale::Pay::kKind:
      return require_payment_service(request);
    case sale::EditLots::kKind:
      return require_draft(request, "cannot delete or renumber lots: the sale is published. Withdraw a lot instead");
    case sale::SetCurrency::kKind:
      return require_draft(request, "cannot change the currency: the sale is published. Create a new sale instead");
    default:
      return {};
  }
}

void mark_as_clerks(Bytes& body) {
  const wire::Decoded<sale::Command> command(body);
  if (auto* bid = command.get_if<sale::Bid>()) bid->by_clerk = true;
  if (auto* call = command.get_if<sale::Desk>()) call->by_clerk = true;
  if (command) body = wire::encode_as<sale::Command>(*command);
}

/// A web server of level 3 gives a reason for an import, unless it is copying a sale.
void mark_if_copy(Bytes& body) {
  const wire::Decoded<sale::Command> command(body);
  if (auto* part = command.get_if<sale::Import>()) part->copies_sale = part->reason.empty();
  if (command) body = wire::encode_as<sale::Command>(*command);
}

/// The requirements are for getting a paddle. A guest who has one from staff only accepts the terms.
Ruling check_requirements(const Request& request) {
  std::string missing = check_enrolment(request.body, request.log_in);
  if (missing.empty()) return {};
  const auto local = request.node.target_sale();
  if (local && !local->has_state) return wait_for_sale();
  if (local && paddle_in(*local, request.log_in->account, true) != 0) return {};
  return forbid_if("sender_not_allowed"_code, std::move(missing));
}

/// A sale tells spellings apart, so a new account "Bob" must not take away the paddle that "bob" already has.
bool has_own_paddle(const Request& request, const std::string& name) {
  const auto [holder, doubt] = request.node.holder_of({name, {}});
  const auto local = request.node.target_sale();
  return doubt.empty() && holder != name && local && local->has_state && paddle_in(*local, name, false) != 0;
}

/// A bid does not wait for a lookup of the name, because the sale knows which paddles accounts and staff have
/// registered.
Ruling check_bidder_name(const Request& request, const std::string& name) {
  request.claimant->names_own_account = !name.empty() && name == request.claimant->login.account;
  if (name.empty() && request.row.mode == requests::Mode::query)
    return forbid_if("staff_required"_code,
                     "reading for all bidders needs the operator key (--key ops.key) or a staff account. To use an "
                     "account, run: gavel login NAME");
  if (people::id_in(name) != 0) return refuse_name(request, name);
  Ruling denial = check_name(request, name);
  if (denial && has_own_paddle(request, name)) return {};
  const bool leaves_to_sale = denial && denial->type == Denial::Type::busy && request.kind == sale::Bid::kKind &&
                              request.claimant->login.doubt.empty();
  return leaves_to_sale ? Ruling() : denial;
}

/// The sale checks the paddle in the same step that uses it. This node's replica does so earlier if the sale's level is
/// too low, or if a refusal must wait for the login. The guard puts the trust into a query when it wraps it.
template <class Message>
Ruling limit_trust(const Request& request, Message& message) {
  constexpr bool kIsCommand = requires { message.trust; };
  const Claimant& claimant = *request.claimant;
  if (!kIsCommand && claimant.cluster_reserves_names) return {};
  const auto local = request.node.target_sale();
  if (!local) return {};
  if (!local->has_state) return wait_for_sale();
  if constexpr (kIsCommand) {
    if (has(local->level, Feature::reserved_names)) {
      message.trust = trust_in(claimant);
      if constexpr (requires { message.from_web; }) message.from_web = false;
      request.body = wire::encode_as<sale::Command>(message);
      if (claimant.login.doubt.empty()) return {};
    }
  }
  return is_reserved_in(*local, message.bidder, claimant.names_own_account) ? refuse_name(request, message.bidder)
                                                                            : Ruling();
}

template <class Family>
Ruling check_claimant(const Request& request) {
  auto message = wire::decode_any<Family>(request.body);
  if (!message) return {};
  return std::visit(
      [&request](auto& one) -> Ruling {
        if constexpr (requires { one.vouched; }) {
          if (auto denial = check_bidder_name(request, one.bidder)) return denial;
          return limit_trust(request, one);
        } else {
          return {};
        }
      },
      *message);
}

Ruling attribute_sale_request(const Request& request) {
  const std::uint64_t kind = request.kind;
  if (request.claimant != nullptr)
    if (auto denial = request.row.mode == requests::Mode::query ? check_claimant<sale::Question>(request)
                                                                : check_claimant<sale::Command>(request))
      return denial;
  if (kind == sale::Enrol::kKind)
    if (auto denial = check_requirements(request)) return denial;
  bool from_web = false;
  // An older web server pings too rarely for the nodes to tell whether it runs.
  if (request.from_visitor && has(request.client_level, Feature::web_outages) &&
      (kind == sale::Enrol::kKind || kind == sale::Bid::kKind)) {
    const auto local = request.node.target_sale();
    if (local && !local->has_state && kind == sale::Enrol::kKind) return wait_for_sale();
    from_web = local && has(local->level, Feature::web_outages);
  }
  if (request.has_name())
    if (auto denial = forbid_if("sender_not_allowed"_code,
                                attribute_in_sale(request.body, request.log_in, request.metadata.rules, from_web)))
      return denial;
  if (request.log_in && request.log_in->profile.clerk && (kind == sale::Bid::kKind || kind == sale::Desk::kKind))
    mark_as_clerks(request.body);
  if (kind == sale::Import::kKind && request.from_visitor && !has(request.client_level, Feature::lot_handover))
    mark_if_copy(request.body);
  return {};
}

}  // namespace

const ServiceRules kSaleRules{check_sale_request, attribute_sale_request};

/// A request for no notices is the cheapest one that returns the paddle.
sale::Paddle paddle_in(const LocalSale& local, const std::string& bidder, bool logged_in) {
  const sale::Question question = sale::AskNotices{bidder, std::numeric_limits<std::uint64_t>::max(), logged_in};
  const auto answer = wire::decode_any<sale::Answer>(local.query(wire::encode_any(question)));
  const auto* notices = answer ? std::get_if<sale::Notices>(&*answer) : nullptr;
  return notices ? notices->paddle : 0;
}

bool is_reserved_in(const LocalSale& local, const std::string& name, bool is_own_account) {
  const sale::Query query{
      .question = wire::encode_as<sale::Question>(sale::AskNotices{name, std::numeric_limits<std::uint64_t>::max()}),
      .trust = trust_in({.names_own_account = is_own_account})};
  return wire::claimed_kind(local.query(wire::encode_as<sale::Question>(query))) != sale::Notices::kKind;
}

sale::Trust trust_in(const Claimant& claimant) {
  return claimant.names_own_account ? sale::Trust::account : sale::Trust::none;
}

std::string attribute_in_sale(Bytes& body, const customers::SessionNow* log_in, const directory::HouseRules& rules,
                              bool from_web) {
  if (wire::claims_to_be<sale::Question>(body)) return attribute_among<sale::Question>(body, log_in, rules);
  if (log_in && wire::claims_to_be<sale::Command>(body))
    return attribute_among<sale::Command>(body, log_in, rules, from_web);
  return {};
}

std::string check_enrolment(Bytes& body, const customers::SessionNow* log_in) {
  auto command = wire::decode_any<sale::Command>(body);
  auto* enrol = command ? std::get_if<sale::Enrol>(&*command) : nullptr;
  if (!enrol) return {};
  const customers::Eligibility person = log_in ? log_in->eligibility : customers::Eligibility{};
  enrol->person = person.person;
  body = wire::encode_any(*command);
  if (!person.lacks_email && !person.lacks_address) return {};
  return std::string("registering for a sale needs ") + (person.lacks_email ? "a verified e-mail address" : "") +
         (person.lacks_email && person.lacks_address ? " and " : "") +
         (person.lacks_address ? "a billing address with a name" : "") +
         ". Complete your account's details, then register again";
}

}  // namespace gavel::access
