// The part of the ledger that records each document's PDF file, and queues documents for e-mail. A node renders
// nothing: clients render and upload the files, and the first one that is attached to a document stays.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "common/wire/ledger/files.hpp"
#include "node/outbox/job.hpp"
#include "node/services/service.hpp"

namespace SQLite {
class Database;
}
namespace gavel::shop {
class RowSum;
}

namespace gavel::ledger {

class DocumentFiles {
 public:
  using Lookup = std::function<std::optional<Statement>(const std::string& number)>;
  using SaleLookup = std::function<std::vector<Statement>(const std::string& sale)>;

  /// Creates its tables if they do not exist.
  DocumentFiles(SQLite::Database& database, shop::RowSum& sum, Lookup lookup, SaleLookup of_sale);
  ~DocumentFiles();

  /// For messages whose number satisfies filing::is_filing_kind. They return an encoded Reply or Answer.
  Bytes apply(const Context& context, BytesView command);
  Bytes query(BytesView question) const;

  /// A document that a sale issued before it had a ledger is not sent automatically.
  void on_issued(const Context& context, const Document& document, bool is_migrated);
  /// Holds back the e-mail of an invoice that was just issued, until it is paid or half an hour has passed.
  void defer_mail(const Context& context, const std::string& number);
  void on_payment(const Context& context, const std::string& number);
  /// Mails the receipt, unless the house sends its documents by hand.
  void on_card_payment(const Context& context, const std::string& number);
  std::optional<WallTime> next_deferred_mail() const;
  void send_deferred_mail(const Context& context);

  std::optional<DocumentFile> file_of(const std::string& number) const;
  /// `key` is DocumentFile::token. Staff need it too, because a clerk may not read the books.
  bool shows_file(const std::string& key, const files::Hash& hash, bool staff = false) const;
  std::string user_of_file(const files::Hash& hash) const;
  void for_each_file(const files::HashVisitor& visit) const;

  /// The sum of the hashes of all rows.
  std::uint64_t count() const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

/// Passes unqueued mail to the people group.
std::unique_ptr<outbox::Source> document_mail_jobs();

}  // namespace gavel::ledger
