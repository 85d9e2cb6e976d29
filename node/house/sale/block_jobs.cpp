#include "node/house/sale/block_jobs.hpp"

#include <set>
#include <utility>
#include <vector>

#include "common/wire/family.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/messages.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::sale {
namespace {

/// The sale records nothing. The people group knows whether an invitation is still open, so a new leader asks again.
class BlockJobs final : public outbox::Sequence {
 public:
  explicit BlockJobs(const SaleService& sale) : Sequence({100ms}), sale_(sale) {}

 private:
  /// An invitation can arrive after the block, from a user who chose the guests before it.
  static constexpr Duration kRecheckInterval = 1min;

  void begin(const outbox::View& view) override {
    if (!has(view.level, Feature::cluster_rules) || !view.is_open(ServiceKind::people)) return;
    const SaleBook& book = sale_.book();
    if (view.time >= recheck_at_ && book.record().archived == WallTime{}) {
      recheck_at_ = view.time + kRecheckInterval;
      checked_.clear();
    }
    std::set<people::PersonId> blocked;
    for (Paddle paddle = 1; paddle <= book.bidders(); ++paddle)
      if (book.bidder(paddle).blocked) blocked.insert(holder_of(book, paddle).key.person);
    std::erase_if(checked_, [&blocked](people::PersonId id) { return !blocked.contains(id); });
    people::AskInvitees question{book.terms().sale};
    for (const people::PersonId id : blocked)
      if (id != 0 && !checked_.contains(id) && question.people.size() < people::kPage) question.people.push_back(id);
    if (question.people.empty()) return;
    ask(ServiceKind::people, wire::encode_as<people::InvitationQuestion>(question),
        [this, question](const outbox::View& now, BytesView bytes) { on_invitees(now, question, bytes); });
  }

  void on_invitees(const outbox::View& view, const people::AskInvitees& question, BytesView bytes) {
    const wire::Decoded<people::InvitationAnswer> answer(bytes);
    const auto* found = answer.get_if<people::Invitees>();
    if (found == nullptr || found->people.size() != question.people.size()) return pause(view);
    std::vector<people::PersonId> invited;
    for (std::size_t i = 0; i < question.people.size(); ++i) {
      if (found->people[i].sale == question.sale)
        invited.push_back(question.people[i]);
      else
        checked_.insert(question.people[i]);
    }
    cancel_invitations(std::move(invited));
  }

  /// Withdrawing the approval cancels the invitation. It also reaches a guest who has used the link in the meantime.
  void cancel_invitations(std::vector<people::PersonId> invited) {
    if (invited.empty()) return;
    const people::PersonId id = invited.back();
    invited.pop_back();
    send(ServiceKind::people, wire::encode_as<people::Command>(people::ApprovePerson{{id}, false}),
         [this, id, invited](const outbox::View& now, BytesView bytes) {
           const wire::Decoded<people::Reply> reply(bytes);
           if (reply.get_if<people::Saved>() != nullptr)
             checked_.insert(id);
           else
             pause(now);
           cancel_invitations(invited);
         });
  }

  const SaleService& sale_;
  std::set<people::PersonId> checked_;  ///< The blocked people who had no invitation when they were last checked.
  WallTime recheck_at_;
};

}  // namespace

std::unique_ptr<outbox::Source> block_jobs(const SaleService& sale) { return std::make_unique<BlockJobs>(sale); }

}  // namespace gavel::sale
