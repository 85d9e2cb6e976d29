#include "node/house/ledger/document_table.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "common/house/sale/parties.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

constexpr const char* kDocumentIndexes =
    "CREATE INDEX IF NOT EXISTS documents_by_number ON documents (number COLLATE NOCASE);"
    "CREATE INDEX IF NOT EXISTS documents_by_sale ON documents (sale, id);"
    "CREATE INDEX IF NOT EXISTS documents_by_position ON documents (sale, position);"
    "CREATE INDEX IF NOT EXISTS documents_by_account ON documents (account);"
    "CREATE INDEX IF NOT EXISTS documents_by_person ON documents (person);";
static_assert(static_cast<int>(Method::service) == 2 && static_cast<int>(PaymentState::made) == 0);
constexpr const char* kPaymentIndexes =
    "CREATE INDEX IF NOT EXISTS payments_by_document ON payments (document, id);"
    "CREATE INDEX IF NOT EXISTS payments_by_time ON payments (time, id) WHERE state = 0;"
    "CREATE INDEX IF NOT EXISTS payments_by_card ON payments (time) WHERE method = 2 AND state = 0;";

/// Every change of an amount adds a row, except that a completed card payment replaces its attempt, with a new time.
constexpr const char* kChangedSales =
    "SELECT DISTINCT +sale FROM documents WHERE id IN (SELECT id FROM documents WHERE id > ?1 UNION ALL "
    "SELECT document FROM payments WHERE id > ?2 UNION ALL "
    "SELECT document FROM payments INDEXED BY payments_by_card "
    "WHERE method = 2 AND state = 0 AND time >= ?3) ORDER BY 1";

/// The documents that mention the account ?1, the person ?2, or an ID or account of that person.
constexpr const char* kRecipientCandidates =
    "WHERE +id > ?3 AND id IN (WITH "
    "ids AS (SELECT nullif(?2, 0) UNION SELECT id FROM merged_people WHERE person = ?2), "
    "names AS (SELECT nullif(?1, '') UNION SELECT account FROM linked_accounts WHERE person = nullif(?2, 0)) "
    "SELECT id FROM documents WHERE person IN ids UNION SELECT id FROM documents WHERE account IN names UNION "
    "SELECT id FROM document_owners WHERE person IN ids UNION SELECT id FROM document_owners WHERE name IN names) "
    "ORDER BY id";

std::string page_by(const std::string& column) {
  return " ORDER BY " + column + " LIMIT " + std::to_string(DocumentTable::kPage);
}

std::string document_filter() {
  return "id > ?1 AND (?2 = 0 OR paddle = ?2) AND (?3 = '' OR account = ?3)" + page_by("id");
}

}  // namespace

DocumentTable::DocumentTable(SQLite::Database& database, shop::RowSum& sum, SaleIndexes& indexes)
    : indexes_(indexes),
      parties_(database, sum, indexes),
      rows_(database, sum, kDocumentIndexes),
      contents_(database, sum),
      payments_(database, sum, kPaymentIndexes),
      by_number_(database, "WHERE number = ?1 COLLATE NOCASE ORDER BY number = ?1 DESC, id"),
      in_sale_(database, "WHERE sale = ?4 AND " + document_filter()),
      anywhere_(database, "WHERE " + document_filter()),
      of_recipient_(database, kRecipientCandidates),
      invoices_(database,
                "WHERE sale = ?1 AND position >= max(?3, 1) AND (?2 = '' OR account = ?2 OR person = nullif(?4, 0))" +
                    page_by("position")),
      shop_settlements_(database, "WHERE sale = '' AND for_account = 0 ORDER BY id"),
      payments_of_(database, "WHERE document = ? ORDER BY id"),
      last_document_(database, "SELECT max(id) FROM documents"),
      last_position_(database, "SELECT max(position) FROM documents WHERE sale = ?"),
      last_payment_(database, "SELECT max(id) FROM payments"),
      last_card_paid_(database,
                      "SELECT max(time) FROM payments INDEXED BY payments_by_card "
                      "WHERE method = 2 AND state = 0 AND time <= ?"),
      changed_sales_(database, kChangedSales) {}

std::optional<Statement> DocumentTable::find(const std::string& number) const {
  const auto found = row(number);
  return found ? std::optional(statement(*found)) : std::nullopt;
}

Statement DocumentTable::statement(const DocumentRow& row) const {
  auto document = decoded<Document>(contents_.find(row.id).value_or(ContentRow{}).content);
  document.party.key = parties_.key_of(row);
  return {std::move(document), row.credited, payments_of(row.id)};
}

std::vector<DocumentRow> DocumentTable::select(const AskDocuments& ask) const {
  if (ask.number.empty() && ask.person == 0)
    return ask.sale ? in_sale_.all(ask.after, ask.paddle, ask.account, *ask.sale)
                    : anywhere_.all(ask.after, ask.paddle, ask.account);
  std::vector<DocumentRow> page;
  const auto keep_match = [&](const DocumentRow& one) {
    if (page.size() < kPage && one.id > ask.after && one.sale == ask.sale.value_or(one.sale) &&
        (ask.paddle == 0 || one.paddle == ask.paddle) && (ask.account.empty() || one.account == ask.account) &&
        (ask.person == 0 || parties_.belongs_to(one, {}, ask.person)))
      page.push_back(one);
  };
  if (ask.number.empty())
    of_recipient_.each(keep_match, std::string(), parties_.resolve(PartyKey::of_person(ask.person)).person, ask.after);
  else if (const auto found = row(ask.number))
    keep_match(*found);
  return page;
}

std::vector<DocumentRow> DocumentTable::of_recipient(const std::string& account, std::uint64_t person,
                                                     DocumentId after) const {
  std::vector<DocumentRow> page;
  of_recipient_.each(
      [&](const DocumentRow& one) {
        if (page.size() < kPage && parties_.belongs_to(one, account, person)) page.push_back(one);
      },
      account, parties_.resolve(PartyKey::of_account(account, person)).person, after);
  return page;
}

std::vector<DocumentRow> DocumentTable::invoices(const std::string& sale, const SaleParty& party,
                                                 std::uint32_t from) const {
  const PartyKey wanted = parties_.resolve(party.key);
  std::map<std::uint32_t, DocumentRow> found;
  const auto keep_match = [&](const DocumentRow& one) {
    if (one.sale != sale || one.position < std::max(from, 1U)) return;
    // The sale may have linked the paddle a moment ago, and not passed that on yet.
    const PartyKey owner = parties_.recipient(one).key;
    if (parties_.resolve(owner) == wanted || (one.paddle == party.paddle && sale::has_had(party, owner)))
      found.emplace(one.position, one);
  };
  of_recipient_.each(keep_match, party.key.name, wanted.person, DocumentId{0});
  if (party.paddle != 0) std::ranges::for_each(rows_of(sale, party.paddle), keep_match);
  std::vector<DocumentRow> page;
  for (auto& [position, one] : found)
    if (page.size() < kPage) page.push_back(std::move(one));
  return page;
}

std::vector<DocumentRow> DocumentTable::invoices(const std::string& sale, const std::string& account,
                                                 std::uint64_t person, std::uint32_t from) const {
  return invoices_.all(sale, account, from, person);
}

std::vector<DocumentRow> DocumentTable::own_invoices(const std::string& sale, const std::string& account,
                                                     std::uint64_t person, std::uint32_t from) const {
  std::vector<DocumentRow> page;
  for (DocumentRow& one : rows_of(sale)) {
    if (one.position < std::max(from, 1U) || page.size() == kPage) continue;
    const bool has_name = one.account == account || (person != 0 && one.person == person);
    if (has_name ? !parties_.is_withheld_from(one, account) : parties_.belongs_to(one, account, 0))
      page.push_back(std::move(one));
  }
  return page;
}

std::vector<Statement> DocumentTable::of_sale(const std::string& sale, Paddle only) const {
  const std::vector<DocumentRow> rows = rows_of(sale, only);
  std::vector<Statement> all;
  all.reserve(rows.size());
  for (const DocumentRow& one : rows) all.push_back(statement(one));
  return all;
}

std::vector<DocumentRow> DocumentTable::rows_of(const std::string& sale, Paddle only, DocumentId after) const {
  std::vector<DocumentRow> all;
  for (AskDocuments ask{.sale = sale, .paddle = only, .after = after};;) {
    const auto rows = select(ask);
    all.insert(all.end(), rows.begin(), rows.end());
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
  PartyKey key = std::exchange(document.party.key, {});
  contents_.insert({document.id, {wire::encode(document)}});
  document.corrects != 0 ? parties_.inherit(document.id, document.corrects) : parties_.assign(document.id, key);
  document.party.key = std::move(key);
}

void DocumentTable::credit(DocumentId id, Amount amount) {
  const auto before = row(id);
  if (!before) return;
  DocumentRow after = *before;
  after.credited += amount;
  rows_.update(*before, after);
  indexes_.on_money_changed(id);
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

std::optional<Payment> DocumentTable::payment(std::uint64_t id) const {
  const auto one = payments_.find(id);
  if (!one) return {};
  return Payment{one->id, one->document, one->time, one->amount, one->method, one->state, one->reference, one->reason};
}

std::uint64_t DocumentTable::put(Payment payment) {
  if (payment.id == 0) payment.id = last_payment_.value_or(std::uint64_t{0}) + 1;
  put_row(payments_, payments_.find(payment.id),
          PaymentRow{payment.id, payment.document, payment.time, payment.amount, payment.method, payment.state,
                     std::move(payment.reference), std::move(payment.reason)});
  indexes_.on_money_changed(payment.document);
  return payment.id;
}

HistoryMark DocumentTable::mark_at(DocumentId document, std::uint64_t payment, WallTime time) const {
  const auto content = contents_.find(document);
  const PaymentRow paid = payments_.find(payment).value_or(PaymentRow{});
  return {content ? document : 0,
          content ? decoded<Document>(content->content).issued : WallTime{},
          paid.id,
          paid.document,
          paid.amount,
          last_card_paid_.value_or(WallTime{}, time)};
}

ChangedSales DocumentTable::changed_since(const HistoryMark& mark) const {
  ChangedSales changed;
  changed.now =
      mark_at(last_document_.value_or(DocumentId{0}), last_payment_.value_or(std::uint64_t{0}), WallTime{INT64_MAX});
  changed.is_complete = mark.document != 0 && mark == mark_at(mark.document, mark.payment, mark.card_paid);
  if (changed.is_complete)
    changed_sales_.each(
        [&changed](const SQLite::Statement& found) { changed.sales.push_back(found.getColumn(0).getString()); },
        mark.document, mark.payment, mark.card_paid);
  return changed;
}

}  // namespace gavel::ledger
