#include "node/house/ledger/shop_jobs.hpp"

#include <optional>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/shop/products.hpp"
#include "node/outbox/parties.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::ledger {
namespace {

std::optional<consigned::ShopProceeds> first_proceeds(const outbox::View& view, const consigned::AskProceedsWork& ask) {
  const wire::Decoded<consigned::Answer> answer(
      view.query(ServiceKind::ledger, wire::encode_as<consigned::Question>(ask)));
  const auto* page = answer.get_if<consigned::ProceedsPage>();
  return page != nullptr && !page->proceeds.empty() ? std::optional(page->proceeds.front()) : std::nullopt;
}

class ShopSettlementJobs final : public outbox::Sequence {
 public:
  ShopSettlementJobs() : Sequence({100ms}) {}

 private:
  void begin(const outbox::View& view) override {
    if (first_proceeds(view, {.returns = false})) issue({});
  }

  void issue(std::vector<Party> parties) {
    send(ServiceKind::ledger, wire::encode_as<consigned::Command>(consigned::IssueShopSettlements{std::move(parties)}),
         [this](const outbox::View& view, BytesView bytes) {
           const wire::Decoded<Reply> reply(bytes);
           if (const auto* needed = reply.get_if<PartiesNeeded>())
             outbox::look_up_parties(*this, view, needed->parties,
                                     [this](std::vector<Party> found) { issue(std::move(found)); });
         });
  }
};

class ReturnedLotJobs final : public outbox::Sequence {
 public:
  ReturnedLotJobs() : Sequence({100ms}) {}

 private:
  void begin(const outbox::View& view) override {
    const auto sold = first_proceeds(view, {.returns = true});
    if (!sold) return;
    send(ServiceKind::products,
         wire::encode_as<consigned::ShopCommand>(consigned::LotReturned{sold->item, sold->purchase}),
         [this, id = sold->id](const outbox::View& now, BytesView reply) {
           if (wire::claimed_kind(reply) != products::Done::kKind) return pause(now);
           send(ServiceKind::ledger, wire::encode_as<consigned::Command>(consigned::ReturnReported{id}),
                [](const outbox::View& /*view*/, BytesView /*reply*/) {});
         });
  }
};

/// Tries each purchase that lacks its invoice immediately, and then once an hour. A new leader also tries them all, so
/// a refused invoice is issued after the upgrade that fixes its cause.
class UninvoicedPurchaseJobs final : public outbox::Sequence {
 public:
  UninvoicedPurchaseJobs() : Sequence({250ms}) {}

 private:
  void begin(const outbox::View& view) override {
    if (view.time >= restart_at_) tried_ = 0;
    const wire::Decoded<consigned::Answer> answer(
        view.query(ServiceKind::ledger, wire::encode_as<consigned::Question>(consigned::AskUninvoiced{tried_})));
    const auto* next = answer.get_if<consigned::Uninvoiced>();
    if (next == nullptr || next->position == 0) return;
    restart_at_ = view.time + 1h;
    if (const auto sold = wire::decode<consigned::RecordShopSales>(next->command)) record(next->position, *sold, {});
  }

  void record(std::uint64_t position, consigned::RecordShopSales sold, std::vector<Party> parties) {
    sold.record.parties = std::move(parties);
    send(ServiceKind::ledger, wire::encode_as<consigned::Command>(sold),
         [this, position, sold](const outbox::View& view, BytesView bytes) {
           const wire::Decoded<Reply> reply(bytes);
           if (const auto* needed = reply.get_if<PartiesNeeded>())
             outbox::look_up_parties(*this, view, needed->parties, [this, position, sold](std::vector<Party> found) {
               record(position, sold, std::move(found));
             });
           else
             tried_ = position;
         });
  }

  std::uint64_t tried_ = 0;
  WallTime restart_at_;
};

}  // namespace

void add_shop_jobs(outbox::Sources& sources) {
  sources.push_back(std::make_unique<ShopSettlementJobs>());
  sources.push_back(std::make_unique<ReturnedLotJobs>());
  sources.push_back(std::make_unique<UninvoicedPurchaseJobs>());
}

}  // namespace gavel::ledger
