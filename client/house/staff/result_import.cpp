#include "client/house/staff/result_import.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <span>

#include "client/house/office/import/lot_changes.hpp"
#include "client/house/office/import/name_likeness.hpp"
#include "client/house/office/people/person_search.hpp"
#include "client/house/staff/buyers.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/text/text.hpp"

namespace gavel::staff {
namespace {

constexpr std::size_t kMostRefusedResults = 1'000;

class BuyerIndex {
 public:
  explicit BuyerIndex(const std::vector<Buyer>& buyers) {
    for (const Buyer& buyer : buyers) {
      by_paddle_[buyer.entry.paddle] = &buyer;
      names_.insert(office::name_key({.name = buyer.name()}));
      if (buyer.person.id != 0 && by_person_.emplace(buyer.person.id, &buyer).second) records_.push_back(buyer.person);
    }
    by_email_ = office::ConsignorIndex(records_);
  }

  Result<const Buyer*> find(const office::ResultRow& row, const sale::LotTerms& lot) const {
    const Phrase key = row.email.empty() ? phrase("paddle {0}", row.paddle) : Phrase(gavel::quoted(row.email));
    if (row.email.empty() && !by_paddle_.contains(row.paddle))
      return fail(phrase("{0} is not registered; check the number or register the bidder", key));
    auto buyer =
        row.email.empty() ? Result<const Buyer*>(by_paddle_.at(row.paddle)) : with_email(row.email, row.paddle);
    for (const std::string& name : row.names)
      // A column "Name" can also have the titles.
      if (buyer && name != lot.title && contradicts(name, **buyer, !row.email.empty()))
        return fail(phrase("{0} belongs to {1}, not to {2}; correct the row, or leave out the column of names", key,
                           gavel::quoted((*buyer)->name()), gavel::quoted(name)));
    return buyer;
  }

 private:
  bool contradicts(const std::string& name, const Buyer& buyer, bool by_email) const {
    const people::Details& details = buyer.person.details;
    const std::array known{details.name, details.company, details.email, buyer.entry.name};
    const std::string key = office::name_key({.name = name});
    if (std::ranges::any_of(known, [&](const std::string& one) { return office::name_key({.name = one}) == key; }))
      return false;
    const bool is_one_word = name.find(' ') == std::string::npos;
    if (!is_one_word && names_.contains(key)) return true;
    // A marketplace has its own user names, as it has its own paddles.
    const bool is_user_name =
        is_one_word && ((name[0] >= 'a' && name[0] <= 'z') || name.find_first_of("0123456789_") != std::string::npos);
    if (by_email && (is_user_name || details.name.empty() || details.name == details.email)) return false;
    return !office::may_be_same_person(name, buyer.name()) && !office::may_be_same_person(name, details.company);
  }

  /// The paddle only chooses among bidders who share the address.
  Result<const Buyer*> with_email(const std::string& email, sale::Paddle paddle) const {
    // The index would also match a name.
    if (email.find('@') == std::string::npos) return fail(phrase("invalid e-mail address {0}", gavel::quoted(email)));
    const auto found = by_email_.find(email);
    for (const people::Person* person : found)
      if (const Buyer* buyer = by_person_.at(person->id); found.size() == 1 || buyer->entry.paddle == paddle)
        return buyer;
    return fail(phrase("{0}; register the buyer, or give the paddle instead",
                       found.empty()
                           ? phrase("no bidder of this sale has the confirmed address {0}", gavel::quoted(email))
                           : phrase("several bidders have the address {0}", gavel::quoted(email))));
  }

  std::map<sale::Paddle, const Buyer*> by_paddle_;
  std::map<people::PersonId, const Buyer*> by_person_;
  std::set<std::string> names_;
  std::vector<people::Person> records_;
  office::ConsignorIndex by_email_{records_};
};

sale::EnterResults with_results(sale::EnterResults command, std::span<const PlannedResult> rows) {
  for (const PlannedResult& row : rows)
    if (row.is_new()) command.results.push_back({row.lot, row.paddle, row.price, row.lot_id});
  return command;
}

/// Checks `rows` together with the same buyers' `earlier` rows, because they share a bidding limit. Returns the sale's
/// first refusal, or nothing.
cli::ClusterResult<std::string> refusal_of_results(cli::RemoteSale& sale, const sale::EnterResults& options,
                                                   std::span<const PlannedResult> earlier,
                                                   std::span<const PlannedResult> rows) {
  std::set<sale::Paddle> buyers;
  for (const PlannedResult& row : rows)
    if (row.is_new()) buyers.insert(row.paddle);
  if (buyers.empty()) return std::string();
  sale::EnterResults check = with_results(options, earlier);
  std::erase_if(check.results, [&](const sale::EnteredResult& result) { return !buyers.contains(result.paddle); });
  check.check_only = true;
  const auto checked = sale.call(with_results(std::move(check), rows));
  if (checked) return std::string();
  const cli::ClusterError& error = checked.error();
  if (error.kind != cli::ErrorKind::rejected || error.code == "reason_required"_code ||
      error.code == "sale_archived"_code || error.code == "move_pending"_code)
    return cli::fail(error);
  return error.message;
}

/// Checks fewer rows at a time after a refusal, until one is left, and more again after a success.
cli::ClusterResult<void> mark_refused(cli::RemoteSale& sale, const sale::EnterResults& options,
                                      std::span<PlannedResult> rows, std::size_t& found) {
  for (std::size_t at = 0, count = rows.size(); at < rows.size();) {
    count = std::min(count, rows.size() - at);
    const auto refusal = refusal_of_results(sale, options, rows.first(at), rows.subspan(at, count));
    if (!refusal) return cli::fail(refusal.error());
    if (refusal->empty()) {
      at += count;
      count *= 2;
    } else if (count > 1) {
      count /= 2;
    } else if (++found <= kMostRefusedResults) {
      rows[at++].problem = Phrase(*refusal);
    } else {
      return cli::fail(cli::ErrorKind::rejected, "nothing was imported, because the sale refuses more than " +
                                                     std::to_string(kMostRefusedResults) +
                                                     " rows. For example: " + *refusal);
    }
  }
  return {};
}

Result<void> plan_result(const office::ResultRow& row, const sale::LotEntry& lot,
                         std::span<const sale::LotEntry> catalogue, const BuyerIndex& buyers, PlannedResult& planned) {
  if (office::names_another_lot(row.title, lot.terms, catalogue))
    return fail(
        phrase("the row is for {0}, which is not this lot; check the lot number and the sale, or leave out the column "
               "of titles",
               gavel::quoted(row.title)));
  if (row.per_piece && __builtin_mul_overflow(row.price, lot.terms.quantity, &planned.price))
    return fail(phrase("the price times the quantity is too large; check the price"));
  const auto buyer = buyers.find(row, lot.terms);
  if (!buyer) return tl::unexpected(buyer.error());
  planned.paddle = (*buyer)->entry.paddle;
  planned.buyer = (*buyer)->name();
  planned.unchanged =
      lot.view.state == sale::State::sold && lot.view.leader == planned.paddle && lot.view.price.minor == planned.price;
  return {};
}

/// Maps the key of each lot number to the lot's ID.
cli::ClusterResult<std::map<std::string, std::string>> ids_by_lot_key(cli::RemoteSale& sale) {
  std::map<std::string, std::string> ids;
  const auto catalogue = sale.catalogue_with_ids();
  if (!catalogue) return cli::fail(catalogue.error());
  for (std::size_t at = 0; at < catalogue->lots.size(); ++at)
    ids[sale::lot_key(catalogue->lots[at].terms.number)] = catalogue->ids[at];
  return ids;
}

}  // namespace

cli::ClusterResult<PlannedResults> plan_results(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                const office::ResultSheet& file, const sale::EnterResults& options) {
  // The IDs are read first, so that any later renumbering is refused.
  auto ids = ids_by_lot_key(sale);
  if (!ids) return cli::fail(ids.error());
  const auto lots = sale.lots();
  if (!lots) return cli::fail(lots.error());
  const auto buyers = list_buyers(cluster, sale);
  if (!buyers) return cli::fail(buyers.error());
  const BuyerIndex index(*buyers);
  std::map<std::string, const sale::LotEntry*> by_key;
  for (const sale::LotEntry& lot : *lots) by_key[sale::lot_key(lot.terms.number)] = &lot;
  const auto key_of = [](const office::ResultRow& row) {
    return sale::is_lot_number(row.lot) ? sale::lot_key(row.lot) : std::string();
  };
  std::map<std::string, std::size_t> rows_of_lot;
  for (const office::ResultRow& row : file.rows) ++rows_of_lot[key_of(row)];

  PlannedResults plan;
  for (const office::ResultRow& row : file.rows) {
    PlannedResult& planned =
        plan.emplace_back(PlannedResult{row.row, row.lot, {}, row.price, row.email.empty() ? row.paddle : 0});
    const auto lot = by_key.find(key_of(row));
    if (lot != by_key.end()) planned.title = lot->second->terms.title;
    planned.lot_id = (*ids)[key_of(row)];
    if (!row.problem.empty())
      planned.problem = row.problem;
    else if (lot == by_key.end())
      planned.problem = phrase("the sale has no such lot; check its number");
    else if (rows_of_lot[lot->first] > 1)
      planned.problem = phrase("the lot is listed twice; keep one result");
    else if (const auto sound = plan_result(row, *lot->second, *lots, index, planned); !sound)
      planned.problem = Phrase(sound.error());
  }
  std::size_t refusals = 0;
  for (std::size_t at = 0; at < plan.size(); at += sale::kMaxResults) {
    const auto batch = std::span(plan).subspan(at, std::min(sale::kMaxResults, plan.size() - at));
    if (const auto marked = mark_refused(sale, options, batch, refusals); !marked) return cli::fail(marked.error());
  }
  return plan;
}

cli::ClusterResult<wire::Doubts> result_doubts(cli::RemoteSale& sale, const PlannedResults& plan,
                                               const sale::EnterResults& options) {
  wire::Doubts doubts;
  // These are the batches of import_results(), so the same answers fit them.
  for (std::size_t at = 0; at < plan.size(); at += sale::kMaxResults) {
    sale::EnterResults check =
        with_results(options, std::span(plan).subspan(at, std::min(sale::kMaxResults, plan.size() - at)));
    if (check.results.empty()) continue;
    check.check_only = true;
    const auto checked = sale.call(check);
    if (!checked) return cli::fail(checked.error());
    doubts.append_range(checked->doubts);
  }
  return doubts;
}

cli::ClusterResult<void> import_results(cli::Cluster& cluster, cli::RemoteSale& sale, const PlannedResults& plan,
                                        const sale::EnterResults& options, bool skip_bad, const Progress& progress) {
  for (const PlannedResult& row : plan)
    if (!row.problem.empty() && !skip_bad)
      return cli::fail(cli::ErrorKind::rejected, "nothing was imported. Line " + std::to_string(row.row) + ": " +
                                                     cli::harmless(row.problem.text()));
  const auto doubts = result_doubts(sale, plan, options);
  if (!doubts) return cli::fail(doubts.error());
  if (const auto answers = cluster.resolve(*doubts); !answers) return cli::fail(answers.error());
  for (std::size_t at = 0; at < plan.size(); at += sale::kMaxResults) {
    const auto batch = std::span(plan).subspan(at, std::min(sale::kMaxResults, plan.size() - at));
    if (const sale::EnterResults command = with_results(options, batch); !command.results.empty())
      if (const auto done = sale.call(command); !done) return cli::fail(done.error());
    if (progress) progress(at + batch.size(), plan.size());
  }
  return {};
}

}  // namespace gavel::staff
