#include "client/house/staff/imports.hpp"

#include <algorithm>

#include "client/house/staff/batches.hpp"
#include "client/house/staff/imported_payees.hpp"
#include "client/house/staff/standing_terms.hpp"

namespace gavel::staff {
namespace {

using cli::fail;

cli::Failed not_ready_to_import() {
  return fail(cli::ErrorKind::rejected,
              "the file has bad rows or unclear columns, so nothing was imported; check the preview");
}

/// Gives the new people's lines their IDs. It skips the lines that unlink an account.
ClusterResult<void> save_people(cli::Cluster& cluster, std::vector<office::PersonLine>& lines,
                                const Progress& progress) {
  std::vector<office::PersonLine*> sent;
  std::vector<people::Put> puts;
  for (office::PersonLine& line : lines) {
    if (line.finding == office::Finding::same || !line.unlinks.empty()) continue;
    sent.push_back(&line);
    puts.push_back(line.put);
  }
  const auto ids = put_people(cluster, puts, progress);
  if (!ids) return fail(ids.error());
  for (std::size_t i = 0; i < sent.size(); ++i) sent[i]->put.id = ids->at(i);
  return {};
}

bool changes_payee_details(const office::PersonLine& line) {
  return std::ranges::any_of(line.changes, [](const office::FieldChange& change) {
    return change.field == "bank_account" || change.field == "commission";
  });
}

/// The people group raises these doubts too, but only after the earlier batches are stored.
wire::Doubts old_access_doubts(const office::PeoplePlan& plan, const std::vector<ChangedAddress>& addresses) {
  wire::Doubts doubts;
  for (const ChangedAddress& one : addresses)
    if (!std::ranges::contains(plan.lines, one.person.account, &office::PersonLine::unlinks))
      doubts.push_back(wire::make_doubt("old_address_keeps_access"_code, describe_old_access({.person = one.person})));
  return doubts;
}

}  // namespace

std::string import_reason(const std::string& given) {
  return given.empty() ? "the catalogue was imported again" : given;
}

ClusterResult<void> import_lots(cli::RemoteSale& sale, const office::Comparison& plan, std::uint64_t edition,
                                const std::string& reason, const Progress& progress) {
  if (!plan.can_be_imported()) return not_ready_to_import();
  sale::Import whole;
  whole.edition = edition;
  whole.reason = import_reason(reason);
  whole.lots = plan.lots_to_send();
  if (whole.lots.empty()) return {};
  return sale.import(whole, {}, progress);
}

ClusterResult<void> import_people(cli::Cluster& cluster, office::PeoplePlan plan,
                                  const std::vector<ChangedAddress>& addresses, std::optional<Registrar>& registrar,
                                  const Progress& progress) {
  if (!plan.can_be_imported()) return not_ready_to_import();
  plan.drop_bad_lines();
  // A refusal after the people are stored would leave half of an import.
  if (registrar || std::ranges::any_of(plan.lines, changes_payee_details))
    if (auto ready = cluster.require_level(level_of(Feature::batched_people)); !ready) return ready;
  const wire::Doubts access = old_access_doubts(plan, addresses);
  if (auto resolved = resolve_commissions(cluster, changed_commissions(plan.lines), access); !resolved) return resolved;
  if (!access.empty()) accept_old_access(cluster);
  if (auto saved = save_people(cluster, plan.lines, progress); !saved) return saved;
  std::vector<UnlinkingChange> unlinking;
  for (const office::PersonLine& line : plan.lines)
    if (!line.unlinks.empty()) unlinking.push_back({line.unlinks, line.put});
  if (auto saved = unlink_and_save(cluster, unlinking); !saved) return saved;
  if (auto saved = save_payee_details(cluster, plan.lines, progress); !saved || !registrar) return saved;
  return registrar->add_all(std::move(plan.lines), progress);
}

}  // namespace gavel::staff
