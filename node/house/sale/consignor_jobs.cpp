#include "node/house/sale/consignor_jobs.hpp"

#include <optional>
#include <set>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/messages.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::sale {
namespace {

/// A leader checks each consignor once. That is enough, because staff cannot invite a person who already consigns.
class ConsignorJobs final : public outbox::Sequence {
 public:
  explicit ConsignorJobs(const SaleService& sale) : Sequence({500ms}), sale_(sale) {}

 private:
  void begin(const outbox::View& view) override {
    if (!has(view.level, Feature::forgiving_guests) || view.directory == nullptr) return;
    if (sale_.book().record().archived != WallTime{} || !view.is_open(ServiceKind::people)) return;
    if (edition_ != sale_.book().record().edition) list_consignors();
    people::AskInvitees question;
    for (const people::PersonId person : unchecked_)
      if (question.people.size() < people::kPage) question.people.push_back(person);
    if (question.people.empty()) return;
    ask(ServiceKind::people, wire::encode_as<people::InvitationQuestion>(question),
        [this, asked = question.people](const outbox::View& now, BytesView bytes) { on_invitees(now, asked, bytes); });
  }

  void list_consignors() {
    const SaleBook& book = sale_.book();
    edition_ = book.record().edition;
    std::set<people::PersonId> current;
    for (LotIndex index = 0; index < book.size(); ++index)
      if (const LotTerms& lot = book.lot(index).terms(); lot.billing.ownership == Ownership::consigned)
        current.insert(seller_key(book, lot.seller).person);
    current.erase(0);
    for (const people::PersonId person : current)
      if (!consignors_.contains(person)) unchecked_.insert(person);
    consignors_ = std::move(current);
  }

  void on_invitees(const outbox::View& view, const std::vector<people::PersonId>& asked, BytesView bytes) {
    const wire::Decoded<people::InvitationAnswer> answer(bytes);
    const auto* found = answer.get_if<people::Invitees>();
    if (found == nullptr || found->people.size() != asked.size()) return pause(view);
    std::vector<people::PersonId> invited;
    for (std::size_t i = 0; i < asked.size(); ++i) {
      if (found->people[i].sale.empty())
        unchecked_.erase(asked[i]);
      else
        invited.push_back(asked[i]);
    }
    cancel_invitations(std::move(invited));
  }

  /// The people stay unchecked until the next query finds no invitation.
  void cancel_invitations(std::vector<people::PersonId> invited) {
    if (invited.empty()) return;
    const people::ApprovePerson withdrawal{{invited.back()}, false};
    invited.pop_back();
    send(ServiceKind::people, wire::encode_as<people::Command>(withdrawal),
         [this, rest = std::move(invited)](const outbox::View& /*view*/, BytesView /*reply*/) {
           cancel_invitations(rest);
         });
  }

  const SaleService& sale_;
  std::optional<std::uint64_t> edition_;  ///< Of the catalogue that `consignors_` was read from.
  std::set<people::PersonId> consignors_;
  std::set<people::PersonId> unchecked_;
};

}  // namespace

std::unique_ptr<outbox::Source> consignor_jobs(const SaleService& sale) {
  return std::make_unique<ConsignorJobs>(sale);
}

}  // namespace gavel::sale
