#include "client/house/staff/standing_terms.hpp"

#include <algorithm>
#include <format>
#include <map>
#include <utility>

#include "client/house/office/books/sale_row.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/house/ledger/fixed_terms.hpp"
#include "common/house/ledger/standing_terms.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/terms.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::staff {
namespace {

struct RepricedLots {
  std::vector<std::string> lots = {};
  std::string before = {};
  std::string after = {};
};

Phrase describe_repriced_lots(const std::string& sale_id, const std::map<std::uint64_t, RepricedLots>& by_person) {
  std::vector<std::string> changes;
  for (const auto& [person, one] : by_person) {
    if (by_person.size() == 1)
      return phrase("in the sale {0}, the commission changes from {1} to {2} for these sold, unsettled lots: {3}",
                    sale_id, one.before, one.after, wire::listed_facts(one.lots));
    changes.push_back(std::format("{} ({} → {})", wire::listed_facts(one.lots), one.before, one.after));
  }
  return phrase("in the sale {0}, the commission changes for these sold, unsettled lots: {1}", sale_id,
                wire::listed_facts(changes));
}

cli::ClusterResult<std::vector<CommissionChange>> find_commission_changes(cli::Cluster& cluster,
                                                                          std::vector<ledger::StandingTerms> wanted) {
  std::vector<CommissionChange> changes;
  if (wanted.empty()) return changes;
  const auto stored = cluster.call(ledger::AskStandingTerms{});
  if (!stored) return cli::fail(stored.error());
  std::erase_if(wanted, [&stored](const ledger::StandingTerms& terms) {
    const auto old = std::ranges::find(stored->terms, terms.person, &ledger::StandingTerms::person);
    if (old == stored->terms.end()) return !terms.commission;
    return old->commission == terms.commission &&
           (!terms.commission || terms.commission->size() <= 1 || old->currency == terms.currency);
  });
  if (wanted.empty()) return changes;
  std::ranges::sort(wanted, {}, &ledger::StandingTerms::person);
  const auto sales = cluster.current_sales();
  if (!sales) return cli::fail(sales.error());
  for (const directory::Sale& listed : *sales) {
    if (listed.archived) continue;
    const auto version = cluster.call(ledger::AskTermsVersion{listed.id});
    if (!version) return cli::fail(version.error());
    cli::RemoteSale remote(cluster, listed);
    auto books = cli::read_books(cluster, remote);
    if (!books && books.error().kind == cli::ErrorKind::not_found) continue;
    if (!books) return cli::fail(books.error());
    if (auto change = commission_change_in(*std::move(books), {wanted})) {
      // Each agreement changes the version, so only the first can check for a colleague's edit.
      change->agreements.front().seen = version->version;
      changes.push_back(*std::move(change));
    }
  }
  return changes;
}

}  // namespace

std::optional<CommissionChange> commission_change_in(ledger::Books books, const ledger::StandingTermsList& wanted) {
  const std::vector<ledger::Agreement> present = std::exchange(books.standing, {});
  ledger::add_standing_terms(books, wanted);
  const ledger::FixedTerms fixed(books, ledger::DocumentKind::settlement, false);
  const auto printed = [&books](const sale::Bands& bands) {
    return office::print_bands(bands.empty() ? sale::Bands{{}} : bands, books.terms.currency);
  };
  CommissionChange change;
  std::map<std::uint64_t, RepricedLots> by_person;
  for (const ledger::LotResult& lot : books.results) {
    const ledger::Party& party = lot.consignor;
    const std::uint64_t person = party.key.is_set() ? party.key.person : party.person;
    // A lot that was settled once keeps that commission, even after a correction.
    if (!std::ranges::binary_search(wanted.terms, person, {}, &ledger::StandingTerms::person) ||
        lot.state != sale::State::sold || lot.billing.ownership != sale::Ownership::consigned ||
        lot.billing.commission || ledger::agreed_commission(books.agreements, party) ||
        fixed.last_settled(lot).line != nullptr)
      continue;
    const sale::Bands before = ledger::agreed_commission(present, party).value_or(books.terms.commission);
    const sale::Bands after = ledger::agreed_commission(books.standing, party).value_or(books.terms.commission);
    if (sale::share_by(before, lot.hammer) == sale::share_by(after, lot.hammer)) continue;
    const auto [entry, is_new] =
        by_person.try_emplace(person, RepricedLots{.before = printed(before), .after = printed(after)});
    entry->second.lots.push_back(lot.lot);
    if (is_new)
      change.agreements.push_back({{.sale = books.terms.sale,
                                    .party = {.person = party.person, .account = party.account, .key = party.key},
                                    .commission = before}});
  }
  if (by_person.empty()) return {};
  change.doubt = wire::make_doubt("new_commission"_code, describe_repriced_lots(books.terms.sale, by_person),
                                  "old_commission"_code);
  return change;
}

cli::ClusterResult<void> resolve_commissions(cli::Cluster& cluster, std::vector<ledger::StandingTerms> wanted,
                                             wire::Doubts other_doubts) {
  const auto changes = find_commission_changes(cluster, std::move(wanted));
  if (!changes) return cli::fail(changes.error());
  for (const CommissionChange& change : *changes) other_doubts.push_back(change.doubt);
  const auto answers = cluster.resolve(other_doubts);
  if (!answers) return cli::fail(answers.error());
  for (const CommissionChange& change : *changes)
    if (std::ranges::contains(*answers, change.doubt.otherwise))
      for (const ledger::PutAgreement& put : change.agreements)
        if (const auto done = cluster.call(put); !done) return cli::fail(done.error());
  return {};
}

cli::ClusterResult<ledger::OfficeDone> set_standing_terms(cli::Cluster& cluster,
                                                          const ledger::SetStandingTerms& command) {
  const auto version = cluster.call(ledger::AskTermsVersion{});
  if (!version) return cli::fail(version.error());
  ledger::StandingTerms terms = command.terms;
  // The ledger refuses an invalid or outdated command, which must raise no doubt and store no agreement.
  if (terms.person == 0 || (terms.commission && !sale::are_bands(*terms.commission)) ||
      (!command.seen.empty() && command.seen != version->version))
    return cluster.call(command);
  const auto person = cli::find_person(cluster, {.id = terms.person});
  if (!person && person.error().kind != cli::ErrorKind::not_found) return cli::fail(person.error());
  if (person) terms.person = person->id;  // The command may name a merged record.
  if (const auto resolved = resolve_commissions(cluster, {terms}); !resolved) return cli::fail(resolved.error());
  return cluster.call(command);
}

}  // namespace gavel::staff
