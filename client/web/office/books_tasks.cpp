// The totals and the closing date of the books, standing terms, archiving a sale, and a person's data download.
#include "client/house/documents/issued_files.hpp"
#include "client/house/staff/archiving.hpp"
#include "client/house/staff/closing.hpp"
#include "client/house/staff/open_work.hpp"
#include "client/house/staff/person_data.hpp"
#include "client/house/staff/standing_terms.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/web/office/tasks.hpp"
#include "common/house/ledger/journal.hpp"

namespace gavel::web {
namespace {

struct TotalsRequest {
  std::optional<std::string> sale = {};
  GAVEL_FIELDS(sale);
};
/// As ledger::Summary.
struct CurrencyTotals {
  std::string currency = {};
  sale::Amount invoiced = 0;
  sale::Amount settled = 0;
  sale::Amount unsettled = 0;
  sale::Amount income = 0;
  sale::Amount tax = 0;
  sale::Amount royalties = 0;
  sale::Amount buyers_owe = 0;
  sale::Amount to_pay_out = 0;
  sale::Amount written_off = 0;
  sale::Amount to_refund = 0;
  sale::Amount to_reclaim = 0;
  GAVEL_FIELDS(currency, invoiced, settled, unsettled, income, tax, royalties, buyers_owe, to_pay_out, written_off,
               to_refund, to_reclaim);
};
struct BookTotals {
  std::vector<CurrencyTotals> totals = {};
  std::vector<std::string> accounts = {};
  GAVEL_FIELDS(totals, accounts);
  static constexpr FieldNote kNotes[]{{"accounts", "The names of the journal's accounts"}};
};

BookTotals book_totals(TaskCall& call, const TotalsRequest& request) {
  BookTotals all;
  for (const ledger::Summary& one :
       request.sale ? ledger::summaries_of(must(cli::read_statements(call.cluster, {.sale = request.sale})))
                    : must(call.books.totals(call.cluster)))
    all.totals.push_back({std::string(one.currency.code()), one.invoiced, one.settled, one.unsettled, one.income,
                          one.tax, one.royalties, one.to_collect(), one.to_pay_out(), one.written_off, one.to_refund,
                          one.to_reclaim});
  for (std::size_t i = 0; i < ledger::kAccounts; ++i)
    all.accounts.emplace_back(words_for(static_cast<ledger::Account>(i)));
  return all;
}

struct ClosingRequest {
  std::optional<std::string> last_day = {};
  std::optional<std::string> seen = {};
  wire::Despite despite = {};
  GAVEL_FIELDS(last_day, seen, despite);
  static constexpr FieldNote kNotes[]{{"last_day", "Such as 2026-12-31. An empty text removes the closing date"},
                                      {"seen", "If set, the request fails unless this is still the last day"}};
};

ledger::ClosedPeriod get_closing_date(TaskCall& call, const NoFields& /*none*/) {
  return must(staff::closed_period(call.cluster));
}

ledger::ClosedPeriod set_closing_date(TaskCall& call, const ClosingRequest& request) {
  if (!request.last_day)
    throw TaskFailure(cli::ErrorKind::misused, "last_day is required. To remove the closing date, send an empty text");
  return must(staff::close_books(call.cluster, *request.last_day, request.seen));
}

struct OpenWorkRequest {
  std::string last_day = {};
  GAVEL_FIELDS(last_day);
};

staff::OpenWork get_open_work(TaskCall& call, const OpenWorkRequest& request) {
  return must(staff::open_work(call.cluster, request.last_day));
}

/// As ledger::SetStandingTerms.
struct StandingTermsRequest {
  ledger::StandingTerms terms = {};
  std::string seen = {};
  wire::Despite despite = {};
  GAVEL_FIELDS(terms, seen, despite);
};

ledger::OfficeDone change_standing_terms(TaskCall& call, const StandingTermsRequest& request) {
  return must(staff::set_standing_terms(call.cluster, {.terms = request.terms, .seen = request.seen}));
}

struct ArchiveRequest {
  bool unsettled = false;  ///< As in sale::Archive.
  GAVEL_FIELDS(unsettled);
};

sale::Done archive_with_files(TaskCall& call, const ArchiveRequest& request) {
  cli::RemoteSale sale = call.open_sale();
  // The archive names the files that exist now. A file that cannot be stored is rendered when it is read.
  documents::store_missing_files(call.settings, documents::Access::staff, {.sale = sale.id(), .visitor = call.visitor});
  return must(staff::archive_sale(call.cluster, sale, request.unsettled));
}

Response download_person(TaskCall& call, const NoFields& /*none*/) {
  const std::uint64_t id = number_in(call.named.at("person")).value_or(0);
  if (id == 0) throw TaskFailure(cli::ErrorKind::misused, "invalid person: expected a person's ID");
  const cli::Row data = must(staff::person_data(call.cluster, must(cli::find_person(call.cluster, {id})), false));
  Response response = json_response(text_of(data, 2));
  response.headers["Content-Disposition"] = "attachment; filename=\"person-" + std::to_string(id) + ".json\"";
  return response;
}

}  // namespace

void add_books_tasks(Routes& routes) {
  routes.push_back(task<book_totals>("GET", "/api/ledger/summary", Access::admin,
                                     "Add up all documents, or those of one `sale`; an empty `sale` is the shop"));
  routes.push_back(
      task<get_closing_date>("GET", "/api/ledger/closing-date", Access::admin, "Get the closing date of the books"));
  routes.push_back(task<set_closing_date>("POST", "/api/ledger/closing-date", Access::admin,
                                          "Set, move or remove the closing date of the books"));
  routes.push_back(
      task<get_open_work>("GET", "/api/ledger/open-work", Access::admin,
                          "List the open bank lines and payout runs through `last_day`, and the uninvoiced sales"));
  routes.push_back(task<change_standing_terms>("POST", "/api/ledger/standing-terms", Access::admin,
                                               "Set a consignor's commission and VAT for all sales"));
  routes.push_back(task<archive_with_files>("POST", "/api/sales/{sale}/archive", Access::admin,
                                            "Close a sale's books and make it read-only"));
  routes.push_back(file_task<download_person>("/api/people/{person}/export", kJson, Access::admin,
                                              "Download all data about a person"));
}

}  // namespace gavel::web
