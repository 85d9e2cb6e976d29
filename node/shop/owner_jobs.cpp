#include "node/shop/owner_jobs.hpp"

#include <map>
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/shop/customers.hpp"
#include "node/directory/directory_state.hpp"

namespace gavel::shop {
namespace {

class OwnerJobs final : public outbox::Source {
 public:
  OwnerJobs() : Source({.interval = 100ms}) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    if (view.directory == nullptr) return true;
    const wire::Decoded<consigned::ShopAnswer> answer(
        view.query(ServiceKind::products, wire::encode_as<consigned::ShopQuestion>(consigned::AskOwnerWork{})));
    const auto* work = answer.get_if<consigned::OwnerWork>();
    if (work == nullptr) return true;
    if (work->unassigned && !admins_) admins_ = admin_accounts(view);
    if (work->unassigned && admins_)
      due.push_back({"assign", to_shop(consigned::AssignOwners{*admins_, view.directory->rules.accounts_required})});
    std::map<std::uint64_t, Attempts> current;
    for (const consigned::LotClaim& claim : work->claims)
      add(view, claim, current[claim.item] = claims_.try_emplace(claim.item, Attempts{view.time}).first->second, due);
    claims_ = std::move(current);
    return true;
  }

 private:
  /// An archived sale responds only until its replicas retire. After that, it cannot sell or move the lot either.
  static constexpr Duration kWaitForArchivedSale = std::chrono::seconds(10);

  struct Attempts {
    WallTime first = {};
    WallTime next = {};
  };

  static outbox::Command to_shop(wire::MessageRef<consigned::ShopCommand> command) {
    return {ServiceKind::products, wire::encode_as(command)};
  }

  void add(const outbox::View& view, const consigned::LotClaim& claim, const Attempts& attempts, outbox::Jobs& due) {
    const std::string key = "claim " + std::to_string(claim.item);
    const auto listed = view.directory->sales.find(claim.sale);
    const bool is_unknown = listed == view.directory->sales.end();
    if ((is_unknown || listed->second.archived) && view.time > attempts.first + kWaitForArchivedSale)
      return due.push_back(
          {"end " + key, to_shop(consigned::ClaimEnded{claim.item, !claim.before_upgrade && !is_unknown})});
    if (is_unknown || view.time < attempts.next) return;
    auto then = [this, key, item = claim.item](const outbox::View& now, BytesView bytes, outbox::Jobs& next) {
      const wire::Decoded<handover::Reply> reply(bytes);
      if (const auto* decided = reply.get_if<handover::MoveReply>(); decided && !decided->refusal.empty())
        next.push_back({key, to_shop(consigned::ClaimEnded{item, true})});
      else
        claims_[item] = {now.time, now.time + 1s};
    };
    due.push_back({key, outbox::Command{ServiceKind::sale,
                                        wire::encode_as<handover::Command>(handover::ClaimLot{claim.lot, claim.item}),
                                        std::move(then), listed->second.group}});
  }

  std::optional<std::vector<std::string>> admins_;
  std::map<std::uint64_t, Attempts> claims_;
};

}  // namespace

std::unique_ptr<outbox::Source> owner_jobs() { return std::make_unique<OwnerJobs>(); }

std::optional<std::vector<std::string>> admin_accounts(const outbox::View& view) {
  std::vector<std::string> admins;
  for (std::optional<std::string> after = ""; after;) {
    const wire::Decoded<customers::Answer> answer(
        view.query(ServiceKind::customers, wire::encode_as<customers::Question>(customers::AskAccounts{*after})));
    const auto* page = answer.get_if<customers::Accounts>();
    if (page == nullptr) return {};
    for (const customers::Account& account : page->accounts)
      if (account.profile.role == AccountRole::house) admins.push_back(account.name);
    after = page->next;
  }
  return admins;
}

}  // namespace gavel::shop
