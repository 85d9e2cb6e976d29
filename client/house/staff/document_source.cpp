#include "client/house/staff/document_source.hpp"

#include "client/remote/house/ledger_queries.hpp"

namespace gavel::staff {
namespace {

template <class T>
cli::ClusterResult<T> empty_unless_staff(cli::ClusterResult<T> result) {
  if (!result && result.error().kind == cli::ErrorKind::not_allowed) return T();
  return result;
}

}  // namespace

DocumentSource::DocumentSource(cli::Cluster& cluster, cli::FileClient& files)
    : cluster_(&cluster), files_(&files), artwork_(std::in_place, cluster, files) {}

cli::ClusterResult<office::Statements> DocumentSource::statements(cli::RemoteSale& sale, bool or_own) {
  if (cluster_ == nullptr) return cli::archived_statements(sale);
  auto all = cli::read_statements(*cluster_, {.sale = sale.id()});
  if (all || !or_own || all.error().kind != cli::ErrorKind::not_allowed) return all;
  auto own = cli::own_statements(*cluster_);
  if (own) std::erase_if(*own, [&sale](const ledger::Statement& one) { return one.document.sale != sale.id(); });
  return own;
}

cli::ClusterResult<ledger::Books> DocumentSource::books(cli::RemoteSale& sale) {
  // A sale that issued its invoices without the ledger rounded the tax of each line, as the first level does.
  if (cluster_ == nullptr) {
    auto archived = cli::archived_statements(sale);
    if (!archived) return cli::fail(archived.error());
    return archived->empty() ? ledger::Books{.level = kFirstLevel} : ledger::Books{.statements = *std::move(archived)};
  }
  const auto open = cluster_->standing(std::string(ledger::kGroupName));
  if (!open) return cli::fail(open.error());
  if (!*open) return ledger::Books{.level = kFirstLevel};
  return empty_unless_staff(cli::read_books(*cluster_, sale));
}

cli::ClusterResult<ledger::SaleEntries> DocumentSource::entries(const std::string& sale) {
  if (cluster_ == nullptr) return {};
  return cli::read_entries(*cluster_, sale);
}

cli::ClusterResult<ledger::Settings> DocumentSource::settings() {
  if (cluster_ == nullptr) return {};
  return empty_unless_staff(cluster_->call(ledger::AskSettings{})).map([](auto now) {
    return std::move(now.settings);
  });
}

cli::ClusterResult<std::vector<ledger::AccountNumber>> DocumentSource::account_numbers() {
  if (cluster_ == nullptr) return {};
  return empty_unless_staff(
      cluster_->call(ledger::AskAccountNumbers{}).map([](auto reply) { return std::move(reply.numbers); }));
}

cli::ClusterResult<office::Brand> DocumentSource::brand() {
  if (!artwork_) return {};
  return artwork_->brand();
}

cli::ClusterResult<office::Document> DocumentSource::lay_out(const ledger::Statement& statement) {
  if (!artwork_) return office::ledger_document(statement);
  const auto options = artwork_->options_for(statement.document);
  if (!options) return cli::fail(options.error());
  return office::ledger_document(statement, *options);
}

cli::ClusterResult<office::Parts<office::Document>> DocumentSource::on_house_paper(
    const office::Parts<office::Document>& lists) {
  const auto house = brand();
  if (!house) return cli::fail(house.error());
  const auto now = settings();
  if (!now) return cli::fail(now.error());
  return office::on_house_paper(lists, *house, now->issuer);
}

}  // namespace gavel::staff
