#include "client/staff/imports.hpp"

#include "client/staff/changed_addresses.hpp"
#include "client/staff/imported_payees.hpp"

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
  constexpr std::size_t kBatchBytes = std::size_t{32} << 10U;
  for (std::size_t next = 0; next < lines.size();) {
    people::PutPeople batch;
    std::vector<office::PersonLine*> sent;
    for (std::size_t bytes = 0; next < lines.size() && bytes < kBatchBytes && sent.size() < people::kPage; ++next) {
      if (lines[next].finding == office::Finding::same || !lines[next].unlinks.empty()) continue;
      sent.push_back(&lines[next]);
      batch.people.push_back(lines[next].put);
      bytes += wire::encode(lines[next].put).size();
    }
    if (sent.empty()) break;
    const auto saved = cluster.call(batch);
    if (!saved) return fail(saved.error());
    for (std::size_t i = 0; i < sent.size(); ++i) sent[i]->put.id = saved->ids.at(i);
    if (progress) progress(next, lines.size());
  }
  return {};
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

ClusterResult<void> import_people(cli::Cluster& cluster, office::PeoplePlan plan, std::optional<Registrar>& registrar,
                                  const Progress& progress) {
  if (!plan.can_be_imported()) return not_ready_to_import();
  plan.drop_bad_lines();
  if (auto saved = save_people(cluster, plan.lines, progress); !saved) return saved;
  for (const office::PersonLine& line : plan.lines) {
    if (line.unlinks.empty()) continue;
    if (auto saved = unlink_and_save(cluster, line.unlinks, line.put); !saved) return saved;
  }
  if (auto saved = save_payee_details(cluster, plan.lines, progress); !saved || !registrar) return saved;
  return registrar->add_all(std::move(plan.lines), progress);
}

}  // namespace gavel::staff
