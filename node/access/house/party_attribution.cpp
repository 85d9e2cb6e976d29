#include "node/access/house/party_attribution.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "common/house/sale/parties.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::access {
namespace {

/// Identifies the parties of one command. A missing response counts as "not found", and makes the result pending.
class PartyFinder {
 public:
  PartyFinder(const customers::SessionNow* log_in, const PartyLookup& lookup) : log_in_(log_in), lookup_(lookup) {}

  Identification result() const {
    return pending_ ? Identification{true} : Identification{false, objection_, is_forbidden_};
  }

  sale::SellerAccounts sellers(std::span<const sale::LotTerms> lots) {
    std::map<std::string, std::uint32_t> first_lot;
    std::vector<std::string> names;
    for (std::uint32_t i = 0; i < lots.size(); ++i)
      if (sale::typed_seller(lots[i].seller).kind == PartyKind::name && first_lot.emplace(lots[i].seller, i).second)
        names.push_back(lots[i].seller);
    std::vector<sale::SellerAccount> found;
    for (const NamedAccount& account : accounts(std::move(names)))
      found.push_back({first_lot[account.name], account.person});
    return found;
  }

  AccountLinks login(const std::string& account, const std::string& sale_id) {
    const auto found = accounts({account});
    PersonLinks links = links_of({0, account});
    if (found.empty() || pending_) return {};
    auto reassigned = ask<ledger::ReassignedPaddles, ledger::Answer>(
        ServiceKind::ledger,
        wire::encode_as<ledger::Question>(ledger::AskReassignedPaddles{sale_id, account, links.person}));
    if (links.person != 0) links.merged_ids.insert(links.merged_ids.begin(), links.person);
    return {account, found.front().created, std::move(links.merged_ids), std::move(reassigned.holders),
            std::move(reassigned.sales)};
  }

  void complete(sale::Enrol& enrol) {
    if (log_in_ != nullptr)
      enrol.identified = {PartyKey::of_account(log_in_->account, log_in_->eligibility.person)};
    else
      enrol.identified = {named(enrol.bidder).key};
  }

  void complete(sale::Register& registration) {
    const std::string& name = registration.bidder;
    const people::PersonId in_name = people::id_in(name);
    sale::Identified& party = registration.identified;
    if (registration.person != 0)
      party = person(registration.person);
    else if (in_name == 0 && registration.without_account.value_or(false))
      party = {PartyKey::of_name(name)};
    else
      party = named(name);
    party.by_clerk = log_in_ != nullptr && log_in_->profile.clerk;
    if (party.key.kind == PartyKind::name && !registration.without_account.value_or(true)) object_to_account(name);

    const PersonLinks& links = party.links;
    if (links.person == 0 || name == links.account || in_name == links.person ||
        std::ranges::count(links.merged_ids, in_name) > 0)
      return;
    is_forbidden_ = party.by_clerk;
    if (party.by_clerk || in_name != 0)
      objection_ = "cannot register person " + std::to_string(links.person) + " as " + gavel::quoted(name) +
                   ", which is not their account. Register them as " + people::name_for(links.person) +
                   ", or ask an admin to link the account";
    else if (accounts({name}).empty())
      registration.without_account = true;
  }

  /// An objection to one row refuses the whole batch. The sale refuses a batch that is too large.
  void complete(sale::RegisterBidders& batch) {
    if (batch.rows.size() > sale::kMaxPage) return;
    for (sale::Register& row : batch.rows) {
      complete(row);
      if (!objection_.empty() && !pending_) return;
    }
  }

  /// Gives an extra line or an agreement the key of the party that it names now.
  template <class Entry>
  void complete_entry(Entry& entry, const SaleLookup& in_sale) {
    ledger::Party& party = entry.party;
    if (party.key.is_set() || party.person != 0 || people::id_in(party.account) != 0 || !in_sale) return;
    if (entry.paddle == 0 && party.account.empty()) return;
    const Bytes question = wire::encode_as<sale::Question>(sale::AskParties{0, entry.paddle, party.account});
    const auto response = in_sale(entry.sale, wire::encode_as<sale::Question>(sale::Query{question, kLevel, true}));
    if (response && response->empty()) return;
    const auto found = read<sale::Parties, sale::Answer>(response).parties;
    if (!found.empty() && (party.account.empty() || party.account == found.front().name))
      party.key = found.front().key;
    else if (!pending_ && !party.account.empty())
      party.key = named(party.account).key;
  }

  /// The key is not set if staff named neither a person nor an account.
  sale::Identified chosen(people::PersonId id, const std::string& account) {
    if (id != 0 && !account.empty()) objection_ = "specify a person or an account, but not both";
    if (id != 0) return person(id);
    if (account.empty()) return {};
    sale::Identified party = named(account);
    if (party.key.kind == PartyKind::name) object_to_account(account);
    return party;
  }

 private:
  template <class Expected, class Family>
  Expected ask(ServiceKind service, const Bytes& question) {
    return read<Expected, Family>(lookup_(service, question));
  }

  template <class Expected, class Family>
  Expected read(const std::optional<Bytes>& response) {
    return read_response<Expected, Family>(response, pending_);
  }

  std::vector<NamedAccount> accounts(std::vector<std::string> names) {
    if (names.empty()) return {};
    auto found = ask<customers::NamedAccounts, customers::Answer>(
        ServiceKind::customers, wire::encode_as<customers::Question>(customers::AskNamedAccounts{std::move(names)}));
    std::erase_if(found.accounts, [](const NamedAccount& account) { return account.deleted; });
    return std::move(found.accounts);
  }

  PersonLinks links_of(const people::PersonRef& ref) {
    const auto found = ask<people::People, people::Answer>(
        ServiceKind::people, wire::encode_as<people::Question>(people::AskListedPeople{{ref}}));
    if (found.people.empty()) return {};
    const people::Person& one = found.people.front();
    return {one.id, one.account, one.merged_ids, one.state == people::State::deleted};
  }

  sale::Identified person(people::PersonId id) {
    const PersonLinks links = links_of({id});
    if (links.person == 0 || links.deleted)
      objection_ = "there is no person " + std::to_string(id) + ". To list people, run: gavel person list";
    return {PartyKey::of_person(links.person), links};
  }

  sale::Identified named(const std::string& name) {
    if (const people::PersonId id = people::id_in(name); id != 0) return person(id);
    if (accounts({name}).empty()) return {PartyKey::of_name(name)};
    const PersonLinks links = links_of({0, name});
    return {PartyKey::of_account(name, links.person), links};
  }

  void object_to_account(const std::string& name) {
    objection_ = "there is no account " + gavel::quoted(name) + ". To list accounts, run: gavel account list";
  }

  const customers::SessionNow* log_in_;
  const PartyLookup& lookup_;
  bool pending_ = false;
  bool is_forbidden_ = false;
  std::string objection_;
};

}  // namespace

bool names_party(std::uint64_t kind) {
  return kind == sale::Register::kKind || kind == sale::RegisterBidders::kKind || kind == sale::Enrol::kKind ||
         kind == sale::PutLot::kKind || kind == sale::Import::kKind || kind == sale::ConfirmParty::kKind ||
         kind == ledger::ConfirmRecipient::kKind || kind == ledger::AddExtra::kKind ||
         kind == ledger::AddPledge::kKind || kind == ledger::PutAgreement::kKind || kind == sale::RecordOwner::kKind;
}

Identification identify_parties(Bytes& body, const customers::SessionNow* log_in, const PartyLookup& lookup,
                                const SaleLookup& in_sale) {
  PartyFinder finder(log_in, lookup);
  if (wire::claims_to_be<ledger::OfficeCommand>(body)) {
    const wire::Decoded<ledger::OfficeCommand> entry(body);
    if (auto* add = entry.get_if<ledger::AddExtra>()) finder.complete_entry(add->extra, in_sale);
    if (auto* pledge = entry.get_if<ledger::AddPledge>()) finder.complete_entry(*pledge, in_sale);
    if (auto* put = entry.get_if<ledger::PutAgreement>()) finder.complete_entry(put->agreement, in_sale);
    if (entry && !finder.result().pending) body = wire::encode_as<ledger::OfficeCommand>(*entry);
    return finder.result();
  }
  if (wire::claimed_kind(body) == ledger::ConfirmRecipient::kKind) {
    const wire::Decoded<ledger::Command> command(body);
    if (const auto* one = command.get_if<ledger::ConfirmRecipient>()) finder.chosen(one->person, one->account);
    return finder.result();
  }
  const wire::Decoded<sale::Command> command(body);
  if (!command) return {};
  if (auto* put = command.get_if<sale::PutLot>()) put->seller_accounts = finder.sellers({&put->lot, 1});
  if (auto* owner = command.get_if<sale::RecordOwner>()) {
    sale::LotTerms lot;
    lot.seller = owner->seller;
    owner->seller_accounts = finder.sellers({&lot, 1});
  }
  if (auto* part = command.get_if<sale::Import>()) part->seller_accounts = finder.sellers(part->lots);
  if (auto* enrol = command.get_if<sale::Enrol>()) finder.complete(*enrol);
  if (auto* registration = command.get_if<sale::Register>()) finder.complete(*registration);
  if (auto* batch = command.get_if<sale::RegisterBidders>()) finder.complete(*batch);
  if (auto* one = command.get_if<sale::ConfirmParty>()) one->identified = finder.chosen(one->person, one->account);
  Identification result = finder.result();
  if (result.pending || !result.objection.empty()) return result;
  Bytes identified = wire::encode_as<sale::Command>(*command);
  if (identified.size() > wire::kMaxRequestBytes)
    return {false, "the request is too large; send fewer lots or bidders at once"};
  body = std::move(identified);
  return {};
}

std::optional<AccountLinks> account_links(const std::string& account, const std::string& sale_id,
                                          const PartyLookup& lookup) {
  PartyFinder finder(nullptr, lookup);
  AccountLinks links = finder.login(account, sale_id);
  if (finder.result().pending) return {};
  return links;
}

}  // namespace gavel::access
