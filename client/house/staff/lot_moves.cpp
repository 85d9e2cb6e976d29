#include "client/house/staff/lot_moves.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>

#include "client/house/staff/unsold_lot.hpp"
#include "client/remote/pages.hpp"
#include "common/bus/clock.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/requests/directory.hpp"

namespace gavel::staff {

void pause_polling(cli::Cluster& cluster) { cluster.connection().turn(bus::now().at + 50ms); }

void LotMover::expect(const std::vector<std::string>& numbers, const std::vector<std::string>& ids) {
  for (std::size_t i = 0; i < std::min(numbers.size(), ids.size()); ++i)
    if (!ids[i].empty()) expected_ids_[sale::lot_key(numbers[i])] = ids[i];
}

cli::ClusterResult<sale::LotEntry> LotMover::read_lot(const std::string& number) {
  auto found = sale_.call(sale::AskCatalogue{number, true});
  if (!found) return cli::fail(found.error());
  if (found->lots.empty()) return cli::fail(cli::ErrorKind::not_found, "there is no such lot in sale " + sale_.id());
  expected_ids_.try_emplace(sale::lot_key(number), found->ids.at(0));
  return std::move(found->lots.front());
}

cli::ClusterResult<std::vector<sale::LotEntry>> LotMover::read_lots(const std::vector<std::string>& numbers) {
  auto all = sale_.catalogue_with_ids();
  if (!all) return cli::fail(all.error());
  std::map<std::string, std::size_t> positions;
  for (std::size_t i = 0; i < all->lots.size(); ++i) positions[sale::lot_key(all->lots[i].terms.number)] = i;
  std::vector<sale::LotEntry> chosen;
  std::set<std::string> seen;
  for (const std::string& number : numbers) {
    const std::string key = sale::lot_key(number);
    if (const auto listed = positions.find(key); listed != positions.end()) {
      expected_ids_.try_emplace(key, all->ids.at(listed->second));
      if (seen.insert(key).second) chosen.push_back(std::move(all->lots[listed->second]));
      continue;
    }
    // The sale words the refusal.
    auto added = read_lot(number);
    if (!added) return cli::fail(added.error());
    if (seen.insert(key).second) chosen.push_back(*std::move(added));
  }
  return chosen;
}

cli::ClusterResult<LotMoves> LotMover::list() {
  return cli::read_pages(sale_, handover::AskMoves{}, &handover::AskMoves::from, &handover::LotMoves::moves);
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

cli::ClusterResult<void> LotMover::tell(cli::RequestFor<sale::Done> command) {
  auto done = sale_.call(command, cli::Remedy::none);
  if (done) return {};
  const wire::Decoded<sale::Reply> reply(sale_.outcome().body);
  if (const auto* refused = reply.get_if<sale::Done>(); refused != nullptr && refused->verdict == sale::Verdict::busy)
    done.error().kind = cli::ErrorKind::unavailable;
  return cli::fail(done.error());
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
                                            cli::FileClient& files, const cli::RemoteSale::Progress& progress) {
  return move_as(lots, to, {}, files, progress);
}

cli::ClusterResult<LotMoves> LotMover::move_as(const std::vector<sale::LotEntry>& lots, const handover::Destination& to,
                                               const std::vector<std::string>& numbers, cli::FileClient& files,
                                               const cli::RemoteSale::Progress& progress) {
  if (!to.sale.empty()) {
    const auto target = cli::RemoteSale::open(cluster_, to.sale);
    if (!target) return cli::fail(target.error());
    if (target->listed().archived)
      return cli::fail(cli::ErrorKind::rejected,
                       "cannot move lots to sale " + to.sale + ": it is archived. Choose another sale");
  }
  LotMoves all;
  const auto summary = [&] {
    return std::to_string(std::ranges::count(all, handover::MoveState::moved, &handover::LotMove::state)) + " of " +
           std::to_string(lots.size()) + " lots moved; see gavel sale moves " + sale_.id();
  };
  while (all.size() < lots.size()) {
    handover::MoveLots batch{{}, to};
    for (std::size_t i = all.size(); i < lots.size() && batch.lots.size() < handover::kMovesPerMessage; ++i) {
      batch.lots.push_back(lots[i].terms.number);
      if (!numbers.empty()) batch.numbers.push_back(numbers[i]);
      if (!expected_ids_.empty()) batch.lot_ids.push_back(expected_ids_[sale::lot_key(batch.lots.back())]);
      // A clean-up may remove the photographs of an archived sale, but not those that were just stored.
      if (!sale_.listed().archived) continue;
      if (const auto stored = receipts_for(files, sale_.listed().group, lots[i].photos); !stored)
        return cli::fail(stored.error());
    }
    if (auto told = tell(batch); !told) {
      if (!all.empty()) told.error().message += ". " + summary() + ". Continue from lot " + batch.lots.front();
      return cli::fail(told.error());
    }
    const auto finished = await(batch.lots);
    if (!finished) return cli::fail(finished.error());
    all.insert(all.end(), finished->begin(), finished->end());
    if (progress) progress(all.size(), lots.size());
  }
  const auto stayed = std::ranges::find_if(all, [](const handover::LotMove& one) { return !is_away(one.state); });
  if (stayed == all.end()) return all;
  std::string message = "cannot move lot " + stayed->lot + ": " +
                        (stayed->reason.empty() ? "it was recalled" : cli::harmless(stayed->reason));
  if (all.size() > 1) message += ". " + summary();
  return cli::fail(cli::ErrorKind::rejected, std::move(message));
}

cli::ClusterResult<LotMoves> LotMover::append_to(const std::string& target, const std::vector<std::string>& numbers,
                                                 bool keep_numbers, cli::FileClient& files,
                                                 const cli::RemoteSale::Progress& progress) {
  if (const auto ready = cluster_.require_level(level_of(Feature::batched_people)); !ready)
    return cli::fail(ready.error());
  const auto chosen = read_lots(numbers);
  if (!chosen) return cli::fail(chosen.error());
  auto receiver = cli::RemoteSale::open(cluster_, target);
  if (!receiver) return cli::fail(receiver.error());
  const auto present = receiver->lots();
  if (!present) return cli::fail(present.error());
  std::uint64_t highest = 0;
  std::set<std::string> taken;
  const auto take = [&](const std::string& number) {
    std::uint64_t value = 0;
    std::from_chars(number.data(), number.data() + number.size(), value);
    highest = std::max(highest, value);
    return taken.insert(sale::lot_key(number)).second;
  };
  for (const sale::LotEntry& lot : *present) take(lot.terms.number);
  std::set<std::string> kept;
  for (const sale::LotEntry& lot : *chosen)
    if (keep_numbers && take(lot.terms.number)) kept.insert(lot.terms.number);
  std::vector<std::string> new_numbers;
  for (const sale::LotEntry& lot : *chosen)
    new_numbers.push_back(kept.contains(lot.terms.number) ? lot.terms.number : std::to_string(++highest));
  return move_as(*chosen, {target}, new_numbers, files, progress);
}

cli::ClusterResult<handover::LotMove> LotMover::recall(const std::string& lot) {
  const handover::RecallLot command{.lot = lot, .lot_id = expected_ids_[sale::lot_key(lot)]};
  if (const auto told = tell(command); !told) return cli::fail(told.error());
  const auto finished = await({lot});
  if (!finished) return cli::fail(finished.error());
  const handover::LotMove& now = finished->front();
  if (!is_away(now.state)) return now;
  return cli::fail(cli::ErrorKind::rejected, "cannot recall lot " + now.lot + ": " + cli::harmless(now.reason));
}

cli::ClusterResult<PublishedDraft> publish_without_moved_lots(cli::Cluster& cluster, cli::RemoteSale& draft) {
  const auto view = draft.view();
  if (!view) return cli::fail(view.error());
  const auto moves = LotMover(cluster, draft).list();
  if (!moves) return cli::fail(moves.error());
  sale::EditLots edit{.edition = view->edition};
  for (const handover::LotMove& one : *moves)
    if (is_away(one.state) && !one.to.sale.empty()) edit.remove.push_back(one.lot);
  if (!edit.remove.empty()) {
    if (const auto removed = draft.call(edit); !removed) {
      // These refusals are permanent, so they must not prevent publishing.
      const std::string& code = removed.error().code;
      const bool must_stay = code == "sale_published"_code || code == "sale_has_bids"_code ||
                             code == "lot_has_bids"_code || code == "unknown_lot"_code || draft.listed().archived;
      if (!must_stay) return cli::fail(removed.error());
      edit.remove.clear();
    }
  }
  const auto published = cluster.call(directory::PublishSale{draft.id()}, {cli::Remedy::see_sales});
  if (!published) return cli::fail(published.error());
  return PublishedDraft{published->changed, edit.remove.size()};
}

}  // namespace gavel::staff
