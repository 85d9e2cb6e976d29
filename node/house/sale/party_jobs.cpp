#include "node/house/sale/party_jobs.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/shop/customers.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::sale {
namespace {

class PartyJobs final : public outbox::Sequence {
 public:
  explicit PartyJobs(const SaleService& sale) : Sequence({100ms}), sale_(sale) {}

 private:
  static constexpr std::size_t kNamesPerStep = 200;

  void begin(const outbox::View& view) override {
    if (view.directory == nullptr) return;
    if (sale_.book().record().archived != WallTime{}) return;
    if (!asked_ledger_ && !sale_.book().record().restores.empty() && view.is_open(ServiceKind::ledger))
      return read_reassigned();
    if (!reassigned_.empty()) return reassign_next();
    if (!std::exchange(listed_, true))
      for (SaleParty& party : parties_of(sale_.book()))
        if (party.unconfirmed) waiting_.push_back(std::move(party));
    if (waiting_.empty()) {
      if (!sale_.book().record().parties.keyed && sale_.book().size() + sale_.book().bidders() > 0) record({});
      return;
    }
    if (!view.is_open(ServiceKind::customers)) return record({});
    customers::AskNamedAccounts question;
    for (std::size_t i = batch_start(); i < waiting_.size(); ++i) question.names.push_back(waiting_[i].name);
    ask(ServiceKind::customers, wire::encode_as<customers::Question>(question),
        [this](const outbox::View& now, BytesView bytes) {
          const wire::Decoded<customers::Answer> answer(bytes);
          const auto* found = answer.get_if<customers::NamedAccounts>();
          found != nullptr ? record(found->accounts) : pause(now);
        });
  }

  /// While the sale was archived, only the ledger learned of new holders.
  void read_reassigned() {
    ask(ServiceKind::ledger, wire::encode_as<ledger::Question>(ledger::AskReassignedPaddles{sale_.book().terms().sale}),
        [this](const outbox::View& now, BytesView bytes) {
          const wire::Decoded<ledger::Answer> answer(bytes);
          const auto* found = answer.get_if<ledger::ReassignedPaddles>();
          if (found == nullptr) return pause(now);
          asked_ledger_ = true;
          for (const SaleParty& one : found->holders)
            if (sale_.book().has_paddle(one.paddle) && one.succeeds(holder_of(sale_.book(), one.paddle)))
              reassigned_.push_back(one);
        });
  }

  void reassign_next() {
    const PartyKey& key = reassigned_.back().key;
    if (key.kind != PartyKind::person) return reassign_to(key.kind == PartyKind::account ? key.name : std::string());
    ask(ServiceKind::people,
        wire::encode_as<people::Question>(people::AskListedPeople{{people::PersonRef{key.person}}}),
        [this](const outbox::View& now, BytesView bytes) {
          const wire::Decoded<people::Answer> answer(bytes);
          const auto* found = answer.get_if<people::People>();
          if (found == nullptr) return pause(now);
          reassign_to(found->people.empty() ? std::string() : found->people.front().account);
        });
  }

  void reassign_to(const std::string& account) {
    RecordParties decided{{reassigned_.back()}};
    reassigned_.pop_back();
    decided.parties.front().name = account;
    send(ServiceKind::sale, wire::encode_as<Command>(decided),
         [](const outbox::View& /*view*/, BytesView /*reply*/) {});
  }

  std::size_t batch_start() const { return waiting_.size() - std::min(waiting_.size(), kNamesPerStep); }

  void record(const std::vector<NamedAccount>& accounts) {
    RecordParties decided;
    for (std::size_t i = batch_start(); i < waiting_.size(); ++i) {
      const SaleParty& party = waiting_[i];
      const auto account = std::ranges::find(accounts, party.name, &NamedAccount::name);
      if (account == accounts.end())
        decided.parties.push_back({party.paddle, party.name, PartyKey::of_name(party.name)});
      else if (sale_.book().has_paddle(party.paddle) && account->created <= sale_.book().bidder(party.paddle).accepted)
        decided.parties.push_back({party.paddle, party.name, PartyKey::of_account(party.name, account->person)});
    }
    waiting_.resize(batch_start());
    if (decided.parties.empty() && sale_.book().record().parties.keyed) return;
    send(ServiceKind::sale, wire::encode_as<Command>(decided),
         [](const outbox::View& /*view*/, BytesView /*reply*/) {});
  }

  const SaleService& sale_;
  bool asked_ledger_ = false;
  bool listed_ = false;
  std::vector<SaleParty> reassigned_;
  std::vector<SaleParty> waiting_;
};

}  // namespace

std::unique_ptr<outbox::Source> party_jobs(const SaleService& sale) { return std::make_unique<PartyJobs>(sale); }

}  // namespace gavel::sale
