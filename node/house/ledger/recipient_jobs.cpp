#include <algorithm>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/shop/customers.hpp"
#include "node/directory/directory_state.hpp"
#include "node/house/ledger/recipients.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::ledger {
namespace {

class RecipientJobs final : public outbox::Sequence {
 public:
  RecipientJobs() : Sequence({100ms}) {}

 private:
  static constexpr std::size_t kNamesPerStep = 200;

  void begin(const outbox::View& view) override {
    if (view.directory == nullptr) return;
    if (waiting_.empty() && batch_.empty()) read_next_sale(view);
    for (; !waiting_.empty() && batch_.size() < kNamesPerStep; waiting_.pop_back()) batch_.push_back(waiting_.back());
    if (batch_.empty() || !view.is_open(ServiceKind::customers)) return record_next();
    customers::AskNamedAccounts question;
    for (const SaleParty& party : batch_) question.names.push_back(party.name);
    ask(ServiceKind::customers, wire::encode_as<customers::Question>(question),
        [this](const outbox::View& now, BytesView bytes) {
          const wire::Decoded<customers::Answer> answer(bytes);
          const auto* found = answer.get_if<customers::NamedAccounts>();
          if (found == nullptr) return pause(now);
          std::erase_if(batch_, [found](const SaleParty& party) {
            return std::ranges::count(found->accounts, party.name, &NamedAccount::name) > 0;
          });
          record_next();
        });
  }

  void read_next_sale(const outbox::View& view) {
    const auto next = view.directory->sales.upper_bound(sale_);
    if (next == view.directory->sales.end()) return;
    sale_ = next->first;
    if (!next->second.archived) return;
    const wire::Decoded<Answer> answer(
        view.query(ServiceKind::ledger, wire::encode_as<Question>(AskRecipients{sale_})));
    if (auto* found = answer.get_if<Recipients>()) waiting_ = std::move(found->parties);
    std::erase_if(waiting_,
                  [](const SaleParty& one) { return !one.unconfirmed || one.key.kind != PartyKind::account; });
  }

  void record_next() {
    if (batch_.empty()) return;
    const ConfirmRecipient typed{sale_, batch_.back().paddle};
    batch_.pop_back();
    send(ServiceKind::ledger, wire::encode_as<Command>(typed),
         [this](const outbox::View& /*view*/, BytesView /*reply*/) { record_next(); });
  }

  std::string sale_;  ///< Each leader goes through the sales once, in the order of their IDs.
  std::vector<SaleParty> waiting_;
  std::vector<SaleParty> batch_;
};

}  // namespace

std::unique_ptr<outbox::Source> recipient_jobs() { return std::make_unique<RecipientJobs>(); }

}  // namespace gavel::ledger
