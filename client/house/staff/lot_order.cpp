#include "client/house/staff/lot_order.hpp"

#include <algorithm>
#include <set>

#include "common/house/sale/lot_number.hpp"
#include "common/text/text.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<sale::NewLotNumber>> reorder_lots(cli::RemoteSale& draft,
                                                                 const std::vector<std::string>& lots,
                                                                 const std::string& before,
                                                                 std::optional<std::uint64_t> edition) {
  const auto view = draft.view();
  if (!view) return cli::fail(view.error());
  const auto catalogue = draft.catalogue();
  if (!catalogue) return cli::fail(catalogue.error());
  std::vector<std::string> order;
  std::set<std::string> fixed;
  for (const sale::LotEntry& lot : *catalogue) {
    if (lot.has_bids || lot.view.state > sale::State::open)
      fixed.insert(sale::lot_key(lot.terms.number));
    else
      order.push_back(lot.terms.number);
  }
  const auto find = [&order](const std::string& number) {
    return std::ranges::find_if(order,
                                [&](const std::string& one) { return sale::compare_lot_numbers(one, number) == 0; });
  };
  const auto unusable = [](const std::string& number) {
    return cli::fail("unknown_lot"_code, cli::ErrorKind::not_found,
                     "cannot place lot " + gavel::quoted(number) +
                         ". Name each lot once, and only planned or open lots without bids");
  };
  for (const std::string& number : lots) {
    const auto found = find(number);
    if (found == order.end()) return unusable(number);
    order.erase(found);
  }
  if (!before.empty() && find(before) == order.end()) return unusable(before);
  order.insert(find(before), lots.begin(), lots.end());

  sale::EditLots edit{.edition = edition.value_or(view->edition)};
  std::size_t next = 0;
  for (const std::string& number : order) {
    std::string to = std::to_string(++next);
    while (fixed.contains(sale::lot_key(to))) to = std::to_string(++next);
    if (to != number) edit.renumber.push_back({number, std::move(to)});
  }
  if (const auto done = draft.call(edit); !done) return cli::fail(done.error());
  return std::move(edit.renumber);
}

}  // namespace gavel::staff
