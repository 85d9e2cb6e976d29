#include "client/staff/lot_moves.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "client/staff/unsold_lot.hpp"
#include "common/bus/clock.hpp"
#include "common/sale/lot_number.hpp"

namespace gavel::staff {

bool is_unknown_request(const client::Outcome& outcome) { return outcome.code == "request_unknown"_code; }

void pause_polling(cli::Cluster& cluster) { cluster.connection().turn(bus::now().at + 50ms); }

cli::ClusterResult<LotMoves> LotMover::list() {
  LotMoves all;
  handover::AskMoves ask;
  do {
    const auto outcome = cluster_.connection().query(sale_.listed().group, wire::encode_as<handover::Question>(ask));
    if (is_unknown_request(outcome) || wire::claimed_kind(outcome.body) == sale::Refused::kKind) break;
    if (auto error = cli::error_in(outcome)) return cli::fail(*error);
    const wire::Decoded<handover::Answer> answer(outcome.body);
    const auto* page = answer.get_if<handover::LotMoves>();
    if (page == nullptr) return cli::fail(cli::ErrorKind::internal, cli::unexpected_response(outcome.gateway_name));
    all.insert(all.end(), page->moves.begin(), page->moves.end());
    ask.from = page->next;
  } while (ask.from != 0);
  return all;
}

cli::ClusterResult<std::vector<sale::LotEntry>> LotMover::unsold(bool with_planned) {
  auto lots = sale_.catalogue();
  if (!lots) return lots;
  const auto moves = list();
  if (!moves) return cli::fail(moves.error());
  std::set<std::string> away;
  for (const handover::LotMove& one : *moves)
    if (is_away(one.state)) away.insert(one.lot);
  std::erase_if(*lots, [&](const sale::LotEntry& lot) {
    if (lot.view.state == sale::State::planned) return !with_planned || lot.has_bids;
    return lot.view.state != sale::State::passed || lot.view.offered_to != 0 || away.contains(lot.terms.number);
  });
  return lots;
}

cli::ClusterResult<void> LotMover::tell(wire::MessageRef<handover::Command> command) {
  const auto outcome = cluster_.connection().command(sale_.listed().group, wire::encode_as(command));
  needs_upgrade_ = is_unknown_request(outcome) || wire::claimed_kind(outcome.body) == sale::Refused::kKind;
  if (needs_upgrade_)
    return cli::fail(
        cli::ErrorKind::rejected,
        "the cluster cannot move lots until every node is upgraded. Check the versions with gavel cluster nodes");
  const auto done = cli::expect<sale::Done, sale::Reply>(outcome);
  if (!done) return cli::fail(done.error());
  if (done->verdict == sale::Verdict::accepted) return {};
  return cli::fail(done->verdict == sale::Verdict::unknown_lot ? cli::ErrorKind::not_found
                   : done->verdict == sale::Verdict::busy      ? cli::ErrorKind::unavailable
                                                               : cli::ErrorKind::rejected,
                   cli::harmless(done->message));
}

cli::ClusterResult<LotMoves> LotMover::await(const std::vector<std::string>& lots) {
  std::size_t most_finished = 0;
  for (TimePoint progressed = bus::now().at;; pause_polling(cluster_)) {
    const auto moves = list();
    if (!moves && moves.error().kind == cli::ErrorKind::interrupted) return cli::fail(moves.error());
    std::map<std::string, const handover::LotMove*> latest;
    for (std::size_t i = 0; moves && i < moves->size(); ++i)
      if (auto& known = latest[sale::lot_key((*moves)[i].lot)]; !known || known->started <= (*moves)[i].started)
        known = &(*moves)[i];
    LotMoves finished;
    for (const std::string& lot : lots)
      if (const auto* one = latest[sale::lot_key(lot)]; one && !awaits_target(one->state)) finished.push_back(*one);
    if (finished.size() == lots.size()) return finished;
    if (finished.size() > most_finished) progressed = bus::now().at;
    most_finished = std::max(most_finished, finished.size());
    if (bus::now().at > progressed + cluster_.settings().timeout)
      return cli::fail(cli::ErrorKind::unknown,
                       "the target or the ledger has not responded yet. The sale keeps trying, and cannot sell the lot "
                       "meanwhile. Check with gavel sale moves " +
                           sale_.id());
  }
}

cli::ClusterResult<LotMoves> LotMover::move(const std::vector<sale::LotEntry>& lots, const handover::Destination& to,
                                            cli::FileClient& files, const cli::SaleCalls::Progress& progress) {
  if (!to.sale.empty()) {
    const auto target = cli::SaleCalls::open(cluster_, to.sale);
    if (!target) return cli::fail(target.error());
    if (target->listed().archived)
      return cli::fail(cli::ErrorKind::rejected,
                       "cannot move lots to sale " + to.sale + ": it is archived. Choose another sale");
  }
  LotMoves all;
  while (all.size() < lots.size()) {
    handover::MoveLots batch{{}, to};
    for (std::size_t i = all.size(); i < lots.size() && batch.lots.size() < handover::kMovesPerMessage; ++i) {
      batch.lots.push_back(lots[i].terms.number);
      // A clean-up may remove the photographs of an archived sale, but not those that were just stored.
      if (!sale_.listed().archived) continue;
      if (const auto stored = receipts_for(files, sale_.listed().group, lots[i].photos); !stored)
        return cli::fail(stored.error());
    }
    if (const auto told = tell(batch); !told) return cli::fail(told.error());
    const auto finished = await(batch.lots);
    if (!finished) return cli::fail(finished.error());
    all.insert(all.end(), finished->begin(), finished->end());
    if (progress) progress(all.size(), lots.size());
  }
  const auto stayed = std::ranges::find_if(all, [](const handover::LotMove& one) { return !is_away(one.state); });
  if (stayed == all.end()) return all;
  std::string message = "cannot move lot " + stayed->lot + ": " +
                        (stayed->reason.empty() ? "it was recalled" : cli::harmless(stayed->reason));
  if (all.size() > 1)
    message += ". " + std::to_string(std::ranges::count(all, handover::MoveState::moved, &handover::LotMove::state)) +
               " of " + std::to_string(all.size()) + " lots moved; see gavel sale moves " + sale_.id();
  return cli::fail(cli::ErrorKind::rejected, std::move(message));
}

cli::ClusterResult<handover::LotMove> LotMover::recall(const std::string& lot) {
  if (const auto told = tell(handover::RecallLot{lot}); !told) return cli::fail(told.error());
  const auto finished = await({lot});
  if (!finished) return cli::fail(finished.error());
  const handover::LotMove& now = finished->front();
  if (!is_away(now.state)) return now;
  return cli::fail(cli::ErrorKind::rejected, "cannot recall lot " + now.lot + ": " + cli::harmless(now.reason));
}

}  // namespace gavel::staff
