#include "node/shop/ledger_jobs.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/shop/products.hpp"
#include "node/outbox/parties.hpp"
#include "node/outbox/sequence.hpp"
#include "node/shop/owner_jobs.hpp"

namespace gavel::shop {
namespace {

class InvoicingJobs final : public outbox::Sequence {
 public:
  InvoicingJobs() : Sequence({100ms}) {}

 private:
  static constexpr std::size_t kMostBytes = std::size_t{16} << 10U;

  void begin(const outbox::View& view) override {
    if (!view.is_open(ServiceKind::ledger)) return;
    const wire::Decoded<products::Answer> answer(
        view.query(ServiceKind::products, wire::encode_as<ledger::ShopQuestion>(ledger::AskUnrecordedPurchases{})));
    const auto* found = answer.get_if<products::Purchases>();
    if (found == nullptr || found->purchases.empty()) return;
    batch_ = {.zone = outbox::cluster_zone(view), .restored_cluster = outbox::is_restored_cluster(view)};
    owners_.clear();
    for (std::size_t i = 0, size = 0; i < found->purchases.size() && size < kMostBytes; ++i) {
      const Purchase& purchase = batch_.purchases.emplace_back(found->purchases[i]);
      size += wire::encode(purchase).size();
      const auto owners = owners_of(view, purchase);
      if (!owners) return;
      for (const consigned::GoodsOwner& one : *owners) size += wire::encode(owners_.emplace_back(one)).size();
    }
    pass({});
  }

  /// Returns nothing if the owners are not known yet.
  static std::optional<std::vector<consigned::GoodsOwner>> owners_of(const outbox::View& view,
                                                                     const Purchase& purchase) {
    if (!has(view.level, Feature::lot_handover)) return std::vector<consigned::GoodsOwner>();
    const wire::Decoded<consigned::ShopAnswer> answer(view.query(
        ServiceKind::products, wire::encode_as<consigned::ShopQuestion>(consigned::AskGoodsOwners{purchase.number})));
    auto* found = answer.get_if<consigned::GoodsOwners>();
    if (found == nullptr || !found->known) return {};
    // What an admin sells in a single auction is the house's, too.
    if (purchase.key.starts_with(kAuctionKey) && !found->owners.empty()) {
      const auto admins = admin_accounts(view);
      if (!admins) return {};
      if (std::ranges::count(*admins, purchase.lines.front().seller) > 0) found->owners.clear();
    }
    return std::move(found->owners);
  }

  void pass(std::vector<ledger::Party> parties) {
    batch_.parties = std::move(parties);
    send(ServiceKind::ledger,
         owners_.empty() ? wire::encode_as<ledger::Command>(batch_)
                         : wire::encode_as<consigned::Command>(consigned::RecordShopSales{batch_, owners_}),
         [this](const outbox::View& view, BytesView reply) { on_reply(view, reply); });
  }

  void on_reply(const outbox::View& view, BytesView bytes) {
    const wire::Decoded<ledger::Reply> reply(bytes);
    if (const auto* needed = reply.get_if<ledger::PartiesNeeded>())
      return outbox::look_up_parties(*this, view, needed->parties,
                                     [this](std::vector<ledger::Party> found) { pass(std::move(found)); });
    if (reply.get_if<ledger::Done>() == nullptr) return pause(view);
    ledger::PurchasesRecorded recorded;
    for (const Purchase& purchase : batch_.purchases) recorded.purchases.push_back(purchase.number);
    batch_ = {};
    send(ServiceKind::products, wire::encode_as<ledger::ShopCommand>(recorded),
         [](const outbox::View& /*view*/, BytesView /*reply*/) {});
  }

  ledger::RecordPurchases batch_;
  std::vector<consigned::GoodsOwner> owners_;
};

}  // namespace

std::unique_ptr<outbox::Source> ledger_jobs() { return std::make_unique<InvoicingJobs>(); }

}  // namespace gavel::shop
