// A run has these steps, and each can be repeated:
//
//   query each other sale -> move each original here -> record that these lots are checked
#include "node/house/sale/import_jobs.hpp"

#include <map>
#include <utility>

#include "common/house/ledger/fingerprint.hpp"
#include "common/wire/family.hpp"
#include "node/directory/directory_state.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

class ImportJobs final : public outbox::Source {
  using View = outbox::View;
  using Jobs = outbox::Jobs;

 public:
  explicit ImportJobs(const SaleService& sale) : Source({250ms}), sale_(sale) {}

  bool list(const View& view, Jobs& due) override {
    if (moves().checked == moves().imported.size() || view.directory == nullptr || !knows_its_moves(book()))
      return true;
    const auto run = std::make_shared<Run>();
    run->next = moves().checked;
    run->end =
        static_cast<std::uint32_t>(std::min(moves().imported.size(), run->next + handover::kFingerprintsPerQuery));
    // The key names the groups, so a run that waits for a sale starts again once that sale is restored or archived.
    run->key = "imports " + std::to_string(run->next);
    for (const auto& [id, other] : view.directory->sales) {
      if (other.archived || id == book().terms().sale) continue;
      run->groups[id] = other.group;
      run->key += ' ' + std::to_string(other.group.value);
    }
    due.push_back({run->key, search_after(run, {})});
    return true;
  }

 private:
  struct Run {
    std::string key = {};
    // The lots that are left, as positions in Moves::imported.
    std::uint32_t next = 0;
    std::uint32_t end = 0;
    std::map<std::string, GroupId> groups = {};
    std::vector<handover::MatchingLot> matches = {};
  };
  using SharedRun = std::shared_ptr<Run>;

  const SaleBook& book() const { return sale_.book(); }
  const Moves& moves() const { return book().record().moves; }

  const LotTerms* imported_lot(std::uint32_t position) const {
    const auto index = position < moves().imported.size() ? book().find(moves().imported[position].lot) : std::nullopt;
    return index ? &book().lot(*index).terms() : nullptr;
  }

  outbox::Command search_after(const SharedRun& run, const std::string& searched) const {
    const auto other = run->groups.upper_bound(searched);
    if (other == run->groups.end()) {
      // Version 1.1.0 left a lot in each sale that it was copied from, so the newest sale comes first.
      std::ranges::stable_sort(run->matches, std::greater(),
                               [&run](const handover::MatchingLot& one) { return run->groups.at(one.sale).value; });
      return claim_next(run);
    }
    handover::AskMatchingLots ask;
    for (std::uint32_t i = run->next; i < run->end; ++i)
      if (const LotTerms* lot = imported_lot(i)) ask.fingerprints.push_back(fingerprint_of(*lot));
    auto then = [this, run, id = other->first](const View& /*view*/, BytesView bytes, Jobs& next) {
      const wire::Decoded<handover::Answer> answer(bytes);
      const auto* found = answer.get_if<handover::MatchingLots>();
      if (found == nullptr) return;
      run->matches.insert(run->matches.end(), found->lots.begin(), found->lots.end());
      next.push_back({run->key, search_after(run, id)});
    };
    outbox::Command query{ServiceKind::sale, wire::encode_as<handover::Question>(ask), std::move(then), other->second};
    query.question = true;
    return query;
  }

  outbox::Command claim_next(const SharedRun& run) const {
    const auto then = [this, run](const View& /*view*/, BytesView bytes, Jobs& next) {
      const wire::Decoded<Reply> reply(bytes);
      if (const auto* done = reply.get_if<Done>(); done != nullptr && done->verdict != Verdict::busy)
        next.push_back({run->key, claim_next(run)});
    };
    while (run->next < run->end && !run->matches.empty()) {
      const std::uint32_t position = run->next++;
      const LotTerms* lot = imported_lot(position);
      if (lot == nullptr) continue;
      const bool is_copy = moves().imported[position].is_copy;
      const LotOrigin origin = origin_of(*lot, book().terms().sale, is_copy, run->matches);
      if (origin.unsold != nullptr) {
        const handover::MoveLots move{{origin.unsold->lot}, {book().terms().sale, lot->number}};
        return {ServiceKind::sale, wire::encode_as<handover::Command>(move), then, run->groups.at(origin.unsold->sale)};
      }
      // A web server of level 3 also copies lots that have moved elsewhere or have bids, and it shows no warning.
      if (is_copy && origin.conflict != nullptr) {
        const Intervene withdrawal{lot->number, Action::withdraw, {}, "the object is offered elsewhere"};
        return {ServiceKind::sale, wire::encode_as<Command>(withdrawal), then};
      }
    }
    return {ServiceKind::sale, wire::encode_as<handover::Command>(handover::ImportsChecked{run->end})};
  }

  const SaleService& sale_;
};

}  // namespace

std::unique_ptr<outbox::Source> import_jobs(const SaleService& sale) { return std::make_unique<ImportJobs>(sale); }

}  // namespace gavel::sale
