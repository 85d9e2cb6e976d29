#include "client/staff/result_import.hpp"

#include <algorithm>
#include <map>
#include <span>

#include "client/office/people/person_search.hpp"
#include "client/staff/buyers.hpp"
#include "common/sale/lot_number.hpp"
#include "common/text/text.hpp"

namespace gavel::staff {
namespace {

constexpr std::size_t kMostRefusedResults = 20;

class BuyerIndex {
 public:
  explicit BuyerIndex(const std::vector<Buyer>& buyers) {
    for (const Buyer& buyer : buyers) {
      by_paddle_[buyer.entry.paddle] = &buyer;
      if (buyer.person.id != 0 && by_person_.emplace(buyer.person.id, &buyer).second) records_.push_back(buyer.person);
    }
    by_email_ = office::ConsignorIndex(records_);
  }

  Result<const Buyer*> find(const office::ResultRow& row) const {
    if (!row.email.empty()) return with_email(row.email);
    const std::string paddle = "paddle " + std::to_string(row.paddle);
    const auto found = by_paddle_.find(row.paddle);
    if (found == by_paddle_.end()) return fail(paddle + " is not registered; check the number or register the bidder");
    const Buyer& buyer = *found->second;
    const auto typed = office::plain_words(row.name);
    const auto known = office::plain_words(buyer.name() + " " + buyer.person.details.company + " " + buyer.entry.name);
    if (!typed.empty() && std::ranges::find_first_of(typed, known) == typed.end())
      return fail(paddle + " belongs to " + gavel::quoted(buyer.name()) + ", not to " + gavel::quoted(row.name) +
                  "; check the number, or leave out the column of names");
    return &buyer;
  }

 private:
  Result<const Buyer*> with_email(const std::string& email) const {
    // The index would also match a name.
    if (email.find('@') == std::string::npos) return fail("invalid e-mail address " + gavel::quoted(email));
    const auto found = by_email_.find(email);
    if (found.size() == 1) return by_person_.at(found.front()->id);
    return fail(
        (found.empty() ? "no bidder of this sale has the confirmed address " : "several bidders have the address ") +
        gavel::quoted(email) + "; register the buyer, or give the paddle instead");
  }

  std::map<sale::Paddle, const Buyer*> by_paddle_;
  std::map<people::PersonId, const Buyer*> by_person_;
  std::vector<people::Person> records_;
  office::ConsignorIndex by_email_{records_};
};

sale::EnterResults with_results(sale::EnterResults command, std::span<const PlannedResult> rows) {
  for (const PlannedResult& row : rows)
    if (row.problem.empty() && !row.unchanged) command.results.push_back({row.lot, row.paddle, row.price});
  return command;
}

/// The sale reports only its first refusal, so this halves the rows until it has found each refused one.
cli::ClusterResult<void> mark_refused(cli::RemoteSale& sale, const sale::EnterResults& options,
                                      std::span<PlannedResult> rows, std::size_t& found) {
  sale::EnterResults check = with_results(options, rows);
  if (check.results.empty() || found >= kMostRefusedResults) return {};
  check.check_only = true;
  const auto checked = sale.call(check);
  if (checked) return {};
  const cli::ClusterError& error = checked.error();
  if (error.kind != cli::ErrorKind::rejected || error.code == "reason_required"_code ||
      error.code == "sale_archived"_code)
    return cli::fail(error);
  const std::size_t before = found;
  if (rows.size() > 1)
    for (const auto half : {rows.first(rows.size() / 2), rows.subspan(rows.size() / 2)})
      if (auto marked = mark_refused(sale, options, half, found); !marked) return marked;
  // Several rows can exceed a bidding limit together.
  if (found == before) {
    rows.back().problem = error.message;
    ++found;
  }
  return {};
}

}  // namespace

cli::ClusterResult<PlannedResults> plan_results(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                const office::ResultSheet& file, const sale::EnterResults& options) {
  if (const auto ready = cluster.require_level(sale::EnterResults::kSince); !ready) return cli::fail(ready.error());
  const auto lots = sale.lots();
  if (!lots) return cli::fail(lots.error());
  const auto buyers = list_buyers(cluster, sale);
  if (!buyers) return cli::fail(buyers.error());
  const BuyerIndex index(*buyers);
  std::map<std::string, const sale::LotEntry*> unlisted;
  for (const sale::LotEntry& lot : *lots) unlisted[sale::lot_key(lot.terms.number)] = &lot;

  PlannedResults plan;
  for (const office::ResultRow& row : file.rows) {
    PlannedResult& planned = plan.emplace_back(PlannedResult{row.row, row.lot, {}, row.price, row.paddle});
    const auto found = sale::is_lot_number(row.lot) ? unlisted.find(sale::lot_key(row.lot)) : unlisted.end();
    const sale::LotEntry* lot = found == unlisted.end() ? nullptr : std::exchange(found->second, nullptr);
    if (lot != nullptr) planned.title = lot->terms.title;
    if (!row.problem.empty()) {
      planned.problem = row.problem;
    } else if (lot == nullptr) {
      planned.problem = found == unlisted.end() ? "the sale has no such lot; check its number"
                                                : "the lot is listed twice; keep one result";
    } else if (const auto buyer = index.find(row); !buyer) {
      planned.problem = buyer.error().message;
    } else {
      planned.paddle = (*buyer)->entry.paddle;
      planned.buyer = (*buyer)->name();
      planned.unchanged = lot->view.state == sale::State::sold && lot->view.leader == planned.paddle &&
                          lot->view.price.minor == row.price;
    }
  }
  std::size_t refusals = 0;
  for (std::size_t at = 0; at < plan.size(); at += sale::kMaxResults) {
    const auto batch = std::span(plan).subspan(at, std::min(sale::kMaxResults, plan.size() - at));
    if (const auto marked = mark_refused(sale, options, batch, refusals); !marked) return cli::fail(marked.error());
  }
  return plan;
}

cli::ClusterResult<void> import_results(cli::RemoteSale& sale, const PlannedResults& plan,
                                        const sale::EnterResults& options, const Progress& progress) {
  for (const PlannedResult& row : plan)
    if (!row.problem.empty())
      return cli::fail(cli::ErrorKind::rejected,
                       "nothing was imported. Line " + std::to_string(row.row) + ": " + cli::harmless(row.problem));
  for (std::size_t at = 0; at < plan.size(); at += sale::kMaxResults) {
    const auto batch = std::span(plan).subspan(at, std::min(sale::kMaxResults, plan.size() - at));
    if (const sale::EnterResults command = with_results(options, batch); !command.results.empty())
      if (const auto done = sale.call(command); !done) return cli::fail(done.error());
    if (progress) progress(at + batch.size(), plan.size());
  }
  return {};
}

}  // namespace gavel::staff
