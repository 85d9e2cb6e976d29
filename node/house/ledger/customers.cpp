#include "node/house/ledger/customers.hpp"

#include "common/house/ledger/balances.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/text.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kOpenDocumentsPerPage = 1'000;

bool spans_sales(const PartyKey& key) { return key.kind == PartyKind::person || key.kind == PartyKind::account; }

Result<std::vector<DocumentRow>> documents_asked_for(const DocumentTable& documents, const AskBalance& ask) {
  if (ask.document.empty() && ask.login.empty() && ask.person == 0)
    return fail("party_required"_code, "a balance needs a customer; give a document, a person or a login");
  if (ask.document.empty()) return documents_of_customer(documents, PartyKey::of_account(ask.login, ask.person));
  const auto row = documents.row(ask.document);
  if (!row)
    return fail("unknown_document"_code, "there is no document " + gavel::quoted(ask.document), ErrorCode::not_found);
  if (const PartyKey key = customer_of(documents, *row); spans_sales(key)) return documents_of_customer(documents, key);
  std::vector<DocumentRow> rows = row->sale.empty() ? std::vector{*row} : documents.rows_of(row->sale);
  std::erase_if(rows, [&](const DocumentRow& other) { return !have_same_customer(documents, *row, other); });
  return rows;
}

}  // namespace

PartyKey customer_of(const DocumentTable& documents, const DocumentRow& row) {
  return documents.parties().resolve(documents.parties().recipient(row).key);
}

bool have_same_customer(const DocumentTable& documents, const DocumentRow& one, const DocumentRow& other) {
  if (one.id == other.id) return true;
  const PartyKey first = customer_of(documents, one);
  const PartyKey second = customer_of(documents, other);
  if (spans_sales(first) || spans_sales(second) || sale::broken(sale::Mistake::names_span_sales))
    return first == second;
  // The shop settles with sellers from many sales, so a name there identifies no one.
  if (one.sale != other.sale || one.sale.empty() || first.name.empty()) return false;
  if (one.paddle != 0 && other.paddle != 0) return first == second;
  return sale::folded_seller(first.name) == sale::folded_seller(second.name);
}

std::vector<DocumentRow> documents_of_customer(const DocumentTable& documents, const PartyKey& key) {
  const PartyKey customer = documents.parties().resolve(key);
  std::vector<DocumentRow> all;
  if (!spans_sales(customer)) return all;
  for (DocumentId after = 0;;) {
    const std::vector<DocumentRow> page = documents.of_recipient(customer.name, customer.person, after);
    for (const DocumentRow& row : page)
      if (customer_of(documents, row) == customer) all.push_back(row);
    if (page.size() < DocumentTable::kPage) return all;
    after = page.back().id;
  }
}

Result<CustomerBalance> customer_balance(const DocumentTable& documents, const AskBalance& ask) {
  return documents_asked_for(documents, ask).map([&](const std::vector<DocumentRow>& rows) {
    CustomerBalance page;
    for (const DocumentRow& row : rows) {
      if (row.id <= ask.after || page.next != 0) continue;
      if (OpenDocument open = as_open_document(documents.statement(row)); open.owed != 0)
        page.documents.push_back(std::move(open));
      if (page.documents.size() == kOpenDocumentsPerPage) page.next = row.id;
    }
    return page;
  });
}

}  // namespace gavel::ledger
