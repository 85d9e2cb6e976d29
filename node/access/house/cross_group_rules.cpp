#include "node/access/house/cross_group_rules.hpp"

#include <optional>
#include <string>

#include "common/wire/family.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/people/messages.hpp"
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

  void apply(sale::RegisterBidders& batch) {
    if (batch.rows.size() > sale::kMaxPage) return;
    for (sale::Register& row : batch.rows) apply(row);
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

  void apply(sale::EnterResults& enter) {
    enter.handed_over.clear();
    const auto* listed = sale_of(others_.metadata, group_);
    if (!enter.replace || enter.results.empty() || enter.results.size() > sale::kMaxResults || listed == nullptr ||
        !has(others_.level, Feature::doubts))
      return;
    ledger::AskSaleEntries ask{.sale = listed->id};
    for (const sale::EnteredResult& result : enter.results) ask.lots.push_back(result.lot);
    const auto found = read<ledger::SaleEntries, ledger::OfficeAnswer>(
        others_.latest(ServiceKind::ledger, wire::encode_as<ledger::OfficeQuestion>(ask)));
    for (const ledger::Delivery& one : found.deliveries) enter.handed_over.push_back(one.lot);
  }

  void apply(const ledger::AddExtra& add) {
    if (is_archived(add.extra.sale))
      return refuse_entry(
          "sale_archived"_code,
          "cannot add the line: the sale is archived, so nothing would bill it. Restore the sale first");
    if (add.extra.paddle == 0 || add.extra.kind == ledger::LineKind::discount) return;
    if (const auto buyer = bidder_with(add.extra.sale, add.extra.paddle);
        buyer.blocked && is_deleted(buyer.party.person))
      refuse_entry("bidder_blocked"_code, "cannot add the line: the holder of paddle " + std::to_string(buyer.paddle) +
                                              " was deleted, so the invoice would have no recipient. Check the number");
  }

  void apply(const ledger::AddPledge& pledge) {
    if (is_archived(pledge.sale))
      return refuse_entry("sale_archived"_code, "cannot record pledges: the sale is archived");
    if (bidder_with(pledge.sale, pledge.paddle).blocked)
      refuse_entry("bidder_blocked"_code, "paddle " + std::to_string(pledge.paddle) + " is blocked; check the number");
  }

  /// The ledger does not know which people exist, and an unused ID would later belong to someone else.
  void apply(const ledger::RecordAdvance& advance) {
    const auto found = read<people::People, people::Answer>(others_.latest(
        ServiceKind::people,
        wire::encode_as<people::Question>(people::AskListedPeople{{people::PersonRef{advance.person}}})));
    if (found.people.empty() || found.people.front().id == 0 || found.people.front().state == people::State::deleted)
      refusal_ = wire::encode_as<ledger::Reply>(
          with_code("unknown_person"_code,
                    ledger::Refused{"there is no person " + std::to_string(advance.person) + "; check the ID", true}));
  }

  // The ledger decides holds from its copy of a sale's results, which can be a moment behind.

  void apply(const ledger::RecordPayment& payment) {
    if (!payment.refund && !payment.force) prepare_payout(payment.document);
  }

  void apply(const ledger::OffsetBalances& offset) {
    prepare_payout(offset.document);
    for (const ledger::TransferPart& part : offset.against) prepare_payout(part.document);
  }

  /// A buyer is waiting, so a sale that does not respond stops no release.
  void apply(const ledger::MarkLots& mark) {
    if (mark.state != ledger::Handover::waiting && !mark.force) await_results(mark.sale, IfSaleIsSilent::proceed);
  }

 private:
  void prepare_payout(const std::string& number) {
    if (number.empty() || pending_) return;
    const Bytes question = wire::encode_as<ledger::Question>(ledger::AskDocuments{.number = number});
    auto found = read<ledger::Documents, ledger::Answer>(others_.recent(ServiceKind::ledger, question)).documents;
    if (found.empty())
      found = read<ledger::Documents, ledger::Answer>(others_.latest(ServiceKind::ledger, question)).documents;
    for (const ledger::DocumentView& one : found)
      if (is_for_consignor(one.statement.document.kind))
        await_results(one.statement.document.sale, IfSaleIsSilent::wait);
  }

  void await_results(const std::string& id, IfSaleIsSilent if_silent) {
    const auto listed = others_.metadata.sales.find(id);
    if (listed == others_.metadata.sales.end() || listed->second.archived) return;
    if (!others_.pass_results(listed->second.group, if_silent)) pending_ = true;
  }

  sale::BidderEntry bidder_with(const std::string& id, sale::Paddle paddle) {
    const Bytes question = wire::encode_as<sale::Question>(sale::AskBidders{paddle});
    const auto page = read<sale::Bidders, sale::Answer>(
        others_.in_sale(id, wire::encode_as<sale::Question>(sale::Query{question, kLevel, true})));
    return !page.bidders.empty() && page.bidders.front().paddle == paddle ? page.bidders.front() : sale::BidderEntry();
  }

  bool is_deleted(people::PersonId person) {
    if (person == 0) return false;
    const auto found = read<people::People, people::Answer>(others_.recent(
        ServiceKind::people, wire::encode_as<people::Question>(people::AskListedPeople{{people::PersonRef{person}}})));
    return !found.people.empty() && found.people.front().state == people::State::deleted;
  }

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
    return kind == sale::Register::kKind || kind == sale::RegisterBidders::kKind || kind == sale::Archive::kKind ||
           kind == sale::SetCurrency::kKind || kind == ledger::AddExtra::kKind || kind == ledger::AddPledge::kKind ||
           kind == ledger::RecordPayment::kKind || kind == ledger::OffsetBalances::kKind ||
           kind == ledger::RecordAdvance::kKind || kind == ledger::MarkLots::kKind || kind == sale::EnterResults::kKind;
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
    if (const auto* mark = entry.get_if<ledger::MarkLots>()) rules.apply(*mark);
    return rules.result();
  }
  if (!wire::claims_to_be<sale::Command>(body)) {
    const wire::Decoded<ledger::Command> entry(body);
    const wire::Decoded<ledger::TransferCommand> transfer(body);
    if (const auto* payment = entry.get_if<ledger::RecordPayment>()) rules.apply(*payment);
    if (const auto* offset = transfer.get_if<ledger::OffsetBalances>()) rules.apply(*offset);
    if (const auto* advance = transfer.get_if<ledger::RecordAdvance>()) rules.apply(*advance);
    return rules.result();
  }
  const wire::Decoded<sale::Command> command(body);
  if (auto* registration = command.get_if<sale::Register>()) rules.apply(*registration);
  if (auto* batch = command.get_if<sale::RegisterBidders>()) rules.apply(*batch);
  if (auto* bid = command.get_if<sale::Bid>()) rules.apply(*bid);
  if (auto* archive = command.get_if<sale::Archive>()) rules.apply(*archive);
  if (auto* enter = command.get_if<sale::EnterResults>()) rules.apply(*enter);
  if (const auto* set = command.get_if<sale::SetCurrency>()) rules.apply(*set);
  if (command && !rules.result().pending) body = wire::encode_as<sale::Command>(*command);
  return rules.result();
}

}  // namespace gavel::access
