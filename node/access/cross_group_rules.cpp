#include "node/access/cross_group_rules.hpp"

#include <optional>
#include <string>

#include "common/wire/family.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/access/rules.hpp"

namespace gavel::access {
namespace {

/// A floor bid must not wait for the accounts, so it uses the limit that the sale saw last.
bool is_left_with_staff(const sale::Bid& bid) {
  return !bid.bidder.empty() && bid.via != sale::Via::online && bid.via != sale::Via::floor;
}

/// Applies the rules to one command. A missing response makes the result pending.
class CrossGroupRules {
 public:
  CrossGroupRules(GroupId group, const OtherGroups& others) : group_(group), others_(others) {}

  Identification result() const { return pending_ ? Identification{true} : Identification{.reply = refusal_}; }

  /// A bidder without an account has the cluster's default limit, if the cluster requires accounts.
  void apply(sale::Register& registration) {
    const auto& [key, links, by_clerk] = registration.identified;
    const directory::HouseRules& rules = others_.metadata.rules;
    registration.cover = limit_of(key.kind == PartyKind::account ? key.name : links.account)
                             .value_or(rules.accounts_required ? rules.limit : Money());
  }

  /// The account's limit may have changed since the bidder registered.
  void apply(sale::Bid& bid) {
    const auto limit = is_left_with_staff(bid) ? limit_of(bid.bidder) : std::nullopt;
    bid.cover_known = limit && (limit->minor == 0 || limit->currency == bid.amount.currency);
    if (limit && bid.cover_known) bid.cover = *limit;
  }

  void apply(sale::Archive& archive) {
    archive.is_automatic = false;
    archive.has_charges = !archive.unsettled && has_charges();
  }

  void apply(const sale::SetCurrency& /*set*/) {
    if (!has_charges()) return;
    const std::string why =
        "cannot change the sale's currency: it has charges or pledges. Remove them, or create a new sale";
    refusal_ =
        wire::encode_as<sale::Reply>(with_code("sale_has_charges"_code, sale::Done{sale::Verdict::refused, why, {}}));
  }

  void apply(const ledger::AddExtra& add) {
    if (is_archived(add.extra.sale))
      refuse_entry("sale_archived"_code,
                   "cannot add the line: the sale is archived, so nothing would bill it. Restore the sale first");
  }

  void apply(const ledger::AddPledge& pledge) {
    if (is_archived(pledge.sale))
      return refuse_entry("sale_archived"_code, "cannot record pledges: the sale is archived");
    const Bytes question = wire::encode_as<sale::Question>(sale::AskBidders{pledge.paddle});
    const auto page = read<sale::Bidders, sale::Answer>(
        others_.in_sale(pledge.sale, wire::encode_as<sale::Question>(sale::Query{question, kLevel, true})));
    if (!page.bidders.empty() && page.bidders.front().paddle == pledge.paddle && page.bidders.front().blocked)
      refuse_entry("bidder_blocked"_code, "paddle " + std::to_string(pledge.paddle) + " is blocked; check the number");
  }

 private:
  template <class Expected, class Family>
  Expected read(const std::optional<Bytes>& response) {
    return read_response<Expected, Family>(response, pending_);
  }

  /// Returns nothing if there is no such account.
  std::optional<Money> limit_of(const std::string& account) {
    if (account.empty()) return {};
    const auto found = read<customers::NamedAccounts, customers::Answer>(others_.recent(
        ServiceKind::customers, wire::encode_as<customers::Question>(customers::AskNamedAccounts{{account}, true})));
    if (found.limits.empty() || found.accounts.empty() || found.accounts.front().deleted) return {};
    return shop::in_effect({.limit = found.limits.front()}, others_.metadata.rules).limit;
  }

  /// A pledge is an extra line too.
  bool has_charges() {
    const auto* listed = sale_of(others_.metadata, group_);
    if (listed == nullptr || listed->archived) return false;
    const Bytes question = wire::encode_as<ledger::OfficeQuestion>(ledger::AskSaleEntries{listed->id});
    return !read<ledger::SaleEntries, ledger::OfficeAnswer>(others_.latest(ServiceKind::ledger, question))
                .extras.empty();
  }

  bool is_archived(const std::string& id) const {
    const auto listed = others_.metadata.sales.find(id);
    return listed != others_.metadata.sales.end() && listed->second.archived;
  }

  void refuse_entry(RefusalCode code, const std::string& why) {
    refusal_ = wire::encode_as<ledger::OfficeReply>(with_code(code, ledger::OfficeRefused{why}));
  }

  GroupId group_;
  const OtherGroups& others_;
  bool pending_ = false;
  Bytes refusal_;
};

}  // namespace

bool has_cross_group_rule(std::uint64_t kind, BytesView body, const customers::SessionNow* log_in,
                          const directory::HouseRules& rules) {
  if (kind != sale::Bid::kKind)
    return kind == sale::Register::kKind || kind == sale::Archive::kKind || kind == sale::SetCurrency::kKind ||
           kind == ledger::AddExtra::kKind || kind == ledger::AddPledge::kKind;
  const bool is_staff = log_in != nullptr ? is_admin(*log_in) || log_in->profile.clerk : rules.accounts_required;
  if (!is_staff) return false;
  const wire::Decoded<sale::Command> command(body);
  const auto* bid = command.get_if<sale::Bid>();
  return bid != nullptr && is_left_with_staff(*bid);
}

Identification apply_cross_group_rules(Bytes& body, GroupId group, const OtherGroups& others) {
  CrossGroupRules rules(group, others);
  if (wire::claims_to_be<ledger::OfficeCommand>(body)) {
    const wire::Decoded<ledger::OfficeCommand> entry(body);
    if (const auto* add = entry.get_if<ledger::AddExtra>()) rules.apply(*add);
    if (const auto* pledge = entry.get_if<ledger::AddPledge>()) rules.apply(*pledge);
    return rules.result();
  }
  const wire::Decoded<sale::Command> command(body);
  if (auto* registration = command.get_if<sale::Register>()) rules.apply(*registration);
  if (auto* bid = command.get_if<sale::Bid>()) rules.apply(*bid);
  if (auto* archive = command.get_if<sale::Archive>()) rules.apply(*archive);
  if (const auto* set = command.get_if<sale::SetCurrency>()) rules.apply(*set);
  if (command && !rules.result().pending) body = wire::encode_as<sale::Command>(*command);
  return rules.result();
}

}  // namespace gavel::access
