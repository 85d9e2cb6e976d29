// Fetches what an export needs from the ledger and the house's profile.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/house/documents/artwork.hpp"
#include "client/house/office/books/book_parts.hpp"
#include "client/house/office/books/ledger_books.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

/// A result is empty if there is no ledger. So are the house's settings for a user who is not staff.
class DocumentSource {
 public:
  DocumentSource(cli::Cluster& cluster, cli::FileClient& files);
  /// For a sale that was read from a backup. It has documents only if it is archived.
  DocumentSource() = default;

  /// Both are null for a backup.
  cli::Cluster* cluster() const { return cluster_; }
  cli::FileClient* files() const { return files_; }

  /// With `or_own`, a user who is not staff gets their own documents.
  cli::ClusterResult<office::Statements> statements(cli::RemoteSale& sale, bool or_own);
  cli::ClusterResult<ledger::Books> books(cli::RemoteSale& sale);
  cli::ClusterResult<ledger::SaleEntries> entries(const std::string& sale);
  cli::ClusterResult<ledger::Settings> settings();
  cli::ClusterResult<std::vector<ledger::AccountNumber>> account_numbers();

  cli::ClusterResult<office::Brand> brand();
  /// Call it before you lay out many documents.
  void read_ahead(const office::Statements& statements) {
    if (artwork_) artwork_->read_ahead(statements);
  }
  cli::ClusterResult<office::Document> lay_out(const ledger::Statement& statement);
  /// Gives lists the house's name, logo and paper size.
  cli::ClusterResult<office::Parts<office::Document>> on_house_paper(const office::Parts<office::Document>& lists);

 private:
  cli::Cluster* cluster_ = nullptr;
  cli::FileClient* files_ = nullptr;
  std::optional<documents::Artwork> artwork_;
};

}  // namespace gavel::staff
