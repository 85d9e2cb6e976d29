// The issued PDF files of the ledger's documents. Every function blocks. Use one IssuedFiles for each thread.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/house/office/document.hpp"
#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/ledger/messages.hpp"

namespace gavel::documents {

enum class Access : std::uint8_t {
  recipient,     ///< Reads the logged-in account's own documents, and stores nothing.
  staff,         ///< Has a login with the role house, where accounts are required.
  operator_key,  ///< Has the operator key and no login.
};

/// "winter-0007.pdf". Characters that are unsafe in a path or a header become "_".
std::string file_name_of(const std::string& number);

/// Whether a PDF was withheld, because no installed font has one of its characters. The error's message names it.
template <class T>
bool lacks_font(const cli::ClusterResult<T>& result) {
  return !result && result.error().code == "font_missing";
}

class IssuedFiles {
 public:
  /// Connects on first use.
  IssuedFiles(const cli::Settings& settings, Access access);
  ~IssuedFiles();

  /// A web server reads files for this visitor.
  void act_for(std::optional<wire::Visitor> visitor);

  cli::ClusterResult<ledger::DocumentView> find(const std::string& number);
  /// Returns the stored file. If there is none, this renders the document as it was issued, and stores and records the
  /// file unless the access is `recipient`. Of two callers that do so at once, both return the file of the first.
  /// A lost file is rendered but not recorded, because a backup may still bring back the original. A file that
  /// lacks characters is returned but not stored, because a stored file never changes.
  cli::ClusterResult<Bytes> pdf_of(const ledger::DocumentView& view);
  /// The same, but it fails instead of returning a file that lacks characters. So do all the functions below.
  cli::ClusterResult<Bytes> complete_pdf_of(const ledger::DocumentView& view);
  /// Reminders and payment receipts have no numbers of their own, and are not stored. A receipt needs the operator key.
  cli::ClusterResult<Bytes> receipt_for(const ledger::Statement& invoice, WallTime now);
  cli::ClusterResult<Bytes> reminder_for(const ledger::Statement& invoice, WallTime now);

  /// The numbers of the documents without a file. Empty if the cluster has no ledger.
  cli::ClusterResult<std::vector<std::string>> unfiled(const std::optional<std::string>& sale = {});
  /// Stores the document's file if it has none.
  cli::ClusterResult<void> store(const std::string& number);
  /// Reads many documents in few requests. For staff.
  cli::ClusterResult<std::vector<ledger::Statement>> find_all(const std::vector<std::string>& numbers);
  /// Reads the photographs of the documents that are rendered next, in few requests.
  void read_ahead(const std::vector<ledger::Statement>& statements);
  /// The documents whose file a node finds missing or corrupt. Confirm each with replace_if_lost(). For staff.
  cli::ClusterResult<std::vector<ledger::DocumentView>> with_lost_files(std::vector<ledger::DocumentView> views);
  /// Reads the stored file. If it is missing or corrupt, renders and records a new one, and returns true. For staff.
  cli::ClusterResult<bool> replace_if_lost(const ledger::DocumentView& view);
  /// A page of all documents. For staff.
  cli::ClusterResult<ledger::Documents> documents_after(ledger::DocumentId after);
  /// Has a node show `text` as the finding font_missing, if the cluster can. It needs the operator key.
  void report_missing_font(const std::string& text, Duration valid_for);

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

struct FilingOptions {
  std::optional<std::string> sale = {};                                  ///< Only this sale's documents.
  std::optional<std::set<std::string>> numbers = {};                     ///< Only these documents.
  std::function<void(std::size_t done, std::size_t all)> progress = {};  ///< Called on the caller's thread.
  std::optional<wire::Visitor> visitor = {};                             ///< For whom a web server stores the files.
};
struct FilingReport {
  std::size_t stored = 0;
  std::size_t missing = 0;                      ///< Documents that still have no file.
  std::optional<cli::ClusterError> error = {};  ///< The first one.
};
/// Stores the file of each document that has none. A document that cannot be printed does not stop the others.
FilingReport store_missing_files(const cli::Settings& settings, Access access, const FilingOptions& options = {});

}  // namespace gavel::documents
