#include "node/ledger/document_table.hpp"

#include <utility>

#include "node/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

constexpr const char* kDocumentIndexes =
    "CREATE INDEX IF NOT EXISTS documents_by_number ON documents (number COLLATE NOCASE);"
    "CREATE INDEX IF NOT EXISTS documents_by_sale ON documents (sale, id);"
    "CREATE INDEX IF NOT EXISTS documents_by_position ON documents (sale, position);"
    "CREATE INDEX IF NOT EXISTS documents_by_account ON documents (account);"
    "CREATE INDEX IF NOT EXISTS documents_by_person ON documents (person);";

std::string page_by(const std::string& column) {
  return " ORDER BY " + column + " LIMIT " + std::to_string(DocumentTable::kPage);
}

std::string document_filter() {
  return "id > ?1 AND (?2 = 0 OR paddle = ?2) AND (?3 = '' OR account = ?3) AND (?4 = 0 OR person = ?4)" +
         page_by("id");
}

}  // namespace

DocumentTable::DocumentTable(SQLite::Database& database, shop::RowSum& sum)
    : rows_(database, sum, kDocumentIndexes),
      contents_(database, sum),
      payments_(database, sum, "CREATE INDEX IF NOT EXISTS payments_by_document ON payments (document, id);"),
      by_number_(database, "WHERE number = ?1 COLLATE NOCASE ORDER BY number = ?1 DESC, id"),
      in_sale_(database, "WHERE sale = ?5 AND " + document_filter()),
      anywhere_(database, "WHERE " + document_filter()),
      of_recipient_(database,
                    "WHERE +id > ?3 AND ((account = ?1 AND for_account) OR person = nullif(?2, 0))" + page_by("+id")),
      invoices_(database,
                "WHERE sale = ?1 AND position >= max(?3, 1) AND (?2 = '' OR account = ?2 OR person = nullif(?4, 0))" +
                    page_by("position")),
      payments_of_(database, "WHERE document = ? ORDER BY id"),
      last_document_(database, "SELECT max(id) FROM documents"),
      last_position_(database, "SELECT max(position) FROM documents WHERE sale = ?"),
      last_payment_(database, "SELECT max(id) FROM payments") {}

std::optional<Statement> DocumentTable::find(const std::string& number) const {
  const auto found = row(number);
  return found ? std::optional(statement(*found)) : std::nullopt;
}

Statement DocumentTable::statement(const DocumentRow& row) const {
  return {decoded<Document>(contents_.find(row.id).value_or(ContentRow{}).content), row.credited, payments_of(row.id)};
}

std::vector<DocumentRow> DocumentTable::select(const AskDocuments& ask) const {
  if (!ask.number.empty()) {
    const auto found = row(ask.number);
    const bool matches = found && found->id > ask.after && found->sale == ask.sale.value_or(found->sale) &&
                         (ask.paddle == 0 || found->paddle == ask.paddle) &&
                         (ask.account.empty() || found->account == ask.account) &&
                         (ask.person == 0 || found->person == ask.person);
    return matches ? std::vector{*found} : std::vector<DocumentRow>();
  }
  if (ask.sale) return in_sale_.all(ask.after, ask.paddle, ask.account, ask.person, *ask.sale);
  return anywhere_.all(ask.after, ask.paddle, ask.account, ask.person);
}

std::vector<DocumentRow> DocumentTable::of_recipient(const std::string& account, std::uint64_t person,
                                                     DocumentId after) const {
  return of_recipient_.all(account, person, after);
}

std::vector<DocumentRow> DocumentTable::invoices(const std::string& sale, const std::string& account,
                                                 std::uint64_t person, std::uint32_t from) const {
  return invoices_.all(sale, account, from, person);
}

std::vector<Statement> DocumentTable::of_sale(const std::string& sale, Paddle only) const {
  std::vector<Statement> all;
  for (AskDocuments ask{.sale = sale, .paddle = only};;) {
    const auto rows = select(ask);
    for (const DocumentRow& one : rows) all.push_back(statement(one));
    if (rows.size() < kPage) return all;
    ask.after = rows.back().id;
  }
}

void DocumentTable::add(Document& document, bool for_account, Amount credited) {
  document.id = last_document_.value_or(DocumentId{0}) + 1;
  const bool has_position = !document.sale.empty() && !is_for_consignor(document.kind);
  document.position = has_position ? last_position_.value_or(std::uint32_t{0}, document.sale) + 1 : 0;
  rows_.insert({document.id, document.number, document.sale, document.position, document.paddle, document.party.account,
                for_account, document.party.person, credited});
  contents_.insert({document.id, {wire::encode(document)}});
}

void DocumentTable::credit(DocumentId id, Amount amount) {
  const auto before = row(id);
  if (!before) return;
  DocumentRow after = *before;
  after.credited += amount;
  rows_.update(*before, after);
}

std::vector<Payment> DocumentTable::payments_of(DocumentId document) const {
  std::vector<Payment> all;
  payments_of_.each(
      [&all](PaymentRow one) {
        all.push_back({one.id, one.document, one.time, one.amount, one.method, one.state, std::move(one.reference),
                       std::move(one.reason)});
      },
      document);
  return all;
}

void DocumentTable::put(Payment payment) {
  if (payment.id == 0) payment.id = last_payment_.value_or(std::uint64_t{0}) + 1;
  put_row(payments_, payments_.find(payment.id),
          PaymentRow{payment.id, payment.document, payment.time, payment.amount, payment.method, payment.state,
                     std::move(payment.reference), std::move(payment.reason)});
}

}  // namespace gavel::ledger
