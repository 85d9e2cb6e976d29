#include "node/house/ledger/results.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {

Results::Results(SQLite::Database& database, shop::RowSum& sum, SaleIndexes& indexes)
    : indexes_(indexes),
      sales_(database, sum),
      pages_(database, sum),
      pieces_(database, sum),
      confirmed_(database, sum, indexes),
      all_sales_(database, "ORDER BY sale"),
      pages_of_(database, "WHERE sale = ? ORDER BY page"),
      page_before_(database, "WHERE sale = ? AND page < ? ORDER BY page DESC LIMIT 1"),
      pieces_of_(database, "WHERE sale = ? ORDER BY start"),
      last_piece_(database, "WHERE sale = ? ORDER BY start DESC LIMIT 1") {}

std::optional<SaleState> Results::sale(const std::string& id) const {
  const auto row = sales_.find(id);
  return row ? std::optional(decoded<SaleState>(row->state)) : std::nullopt;
}

std::vector<SaleState> Results::open_sales() const {
  std::vector<SaleState> open;
  all_sales_.each([&open](const SaleRow& row) {
    if (auto state = decoded<SaleState>(row.state); !state.closed) open.push_back(std::move(state));
  });
  return open;
}

std::vector<std::string> Results::closed_sales() const {
  std::vector<std::string> closed;
  all_sales_.each([&closed](const SaleRow& row) {
    if (decoded<SaleState>(row.state).closed) closed.push_back(row.sale);
  });
  return closed;
}

void Results::put(const SaleState& state) {
  put_row(sales_, sales_.find(state.terms.sale), SaleRow{state.terms.sale, {wire::encode(state)}});
  if (state.closed) indexes_.discard(state.terms.sale);
}

std::vector<PassedLot> Results::lots_of(const std::string& id) const {
  std::vector<std::vector<PassedLot>> pages;
  std::size_t count = 0;
  pages_of_.each([&](const PageRow& row) { count += pages.emplace_back(decoded<ResultsPage>(row.lots).lots).size(); },
                 id);
  std::vector<PassedLot> all;
  all.reserve(count);  // A lot is large, so growing the vector would cost as much as decoding it.
  for (std::vector<PassedLot>& page : pages) all.append_range(page | std::views::as_rvalue);
  return all;
}

sale::Roster Results::roster_of(const std::string& id) const {
  std::vector<SaleParty> all;
  pages_of_.each(
      [&all](const PageRow& row) {
        auto page = decoded<ResultsPage>(row.lots);
        for (SaleParty& party : page.parties) all.push_back(std::move(party));
      },
      id);
  if (const auto state = sale(id); state && !state->epoch.empty())
    for (SaleParty& party : all) confirmed_.recall(id, party);
  return sale::Roster(std::move(all));
}

std::vector<PartyKey> Results::sellers_of(const std::string& id) const {
  std::vector<PartyKey> sellers;
  for (auto row = page_before_.first(id, std::uint32_t{UINT32_MAX}); row; row = page_before_.first(id, row->page)) {
    const auto page = decoded<ResultsPage>(row->lots);
    for (const SaleParty& party : page.parties)
      if (party.paddle == 0) sellers.push_back(party.key);
    if (!page.lots.empty()) break;
  }
  return sellers;
}

Reply Results::on(const OfferResults& offer) {
  const Stamp& stamp = offer.stamp;
  if (stamp.sale.empty() || offer.terms.sale != stamp.sale)
    return with_code("malformed"_code, Refused{"the results do not name their sale"});
  SaleState state =
      sale(stamp.sale).value_or(SaleState{.identity = offer.identity, .series = stamp.epoch, .epoch = stamp.epoch});
  if (state.identity != offer.identity)
    return with_code("sale_id_reused"_code, Refused{"the ledger has the documents of another sale with the ID " +
                                                    stamp.sale + ". Create the sale again under a new ID"});
  if (state.epoch != stamp.epoch && std::ranges::count(state.former_epochs, stamp.epoch) == 0) {
    state.former_epochs.push_back(std::exchange(state.epoch, stamp.epoch));
    state.version = 0;
    state.ticket = 0;
    state.closed = false;
  }
  if (!state.accepts(stamp)) return Stale{};

  std::vector<Digest> stored(offer.pages.size());
  for (const PageRow& row : pages_of_.all(stamp.sale)) {
    if (row.page < stored.size()) {
      stored[row.page] = digest_of(row.lots.bytes);
    } else {
      pages_.remove(row);
      indexes_.discard(stamp.sale);
    }
  }
  Missing missing{{}, offer.invoices != Digest{} && offer.invoices != state.moved};
  for (std::uint32_t page = 0; page < stored.size(); ++page) {
    const bool overlooked = stored[page] != Digest{} && sale::broken(sale::Mistake::misses_corrections);
    if (stored[page] != offer.pages[page] && !overlooked) missing.pages.push_back(page);
  }
  state.terms = offer.terms;
  if (std::exchange(state.version, stamp.version) != stamp.version) state.closed = false;
  state.complete = missing.pages.empty() && !missing.invoices;
  put(state);
  return missing;
}

Reply Results::on(const PutResults& put_results) {
  const std::string& id = put_results.stamp.sale;
  auto state = sale(id);
  if (!state || !state->accepts(put_results.stamp)) return Stale{};
  const auto before = pages_.find(id, put_results.index);
  const PageRow row{id, put_results.index, {wire::encode(put_results.page)}};
  if (before && before->lots.bytes == row.lots.bytes) return Done{};
  put_row(pages_, before, row);
  indexes_.discard(id);
  confirmed_.remember(id, put_results.page.parties);
  state->complete = false;
  put(*state);
  return Done{};
}

bool Results::keep(const MoveInvoices& move) {
  const std::string& id = move.stamp.sale;
  if (const auto kept = pieces_.find(id, move.offset); kept && kept->whole == move.whole.value) return true;
  if (move.offset == 0) {
    take_pieces(id);
  } else {
    const auto last = last_piece_.first(id);
    if (!last || last->whole != move.whole.value || last->start + last->piece.bytes.size() != move.offset) return false;
  }
  pieces_.insert({id, move.offset, move.whole.value, {move.piece}});
  return true;
}

Bytes Results::take_pieces(const std::string& id) {
  Bytes whole;
  for (const PieceRow& row : pieces_of_.all(id)) {
    whole += row.piece.bytes;
    pieces_.remove(row);
  }
  return whole;
}

}  // namespace gavel::ledger
