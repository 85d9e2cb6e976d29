#include "client/house/staff/exports.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "client/house/office/books/printed_books.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/billing.hpp"
#include "client/house/staff/consignments.hpp"
#include "client/house/staff/ledger_pages.hpp"
#include "client/house/staff/sale_records.hpp"
#include "client/house/staff/takings.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/bus/clock.hpp"
#include "common/house/ledger/released.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::ErrorKind;
using cli::fail;
using PrintedDocuments = std::vector<office::Document>;

/// These are made from the ledger's documents.
constexpr std::array<std::string_view, 4> kLedgerExports{"journal", "pickup", "receipts", "reminders"};

constexpr std::array<std::string_view, 2> kConsignorExports{"consignments", "returns"};

ClusterResult<void> print_lists(DocumentSource& source, const office::Parts<office::Document>& lists, Export& made) {
  auto printed = source.on_house_paper(lists);
  if (!printed) return fail(printed.error());
  made.printed = *std::move(printed);
  return {};
}

ClusterResult<void> print_list(DocumentSource& source, office::Document list, Export& made) {
  return print_lists(source, office::parts_of(PrintedDocuments{std::move(list)}), made);
}

/// `add_documents` gives the journal its documents.
ClusterResult<void> make_journal(DocumentSource& source, const office::Period& period, bool printed, Export& made,
                                 const std::function<ClusterResult<void>(office::JournalBook&)>& add_documents) {
  auto numbers = source.account_numbers();
  if (!numbers) return fail(numbers.error());
  office::JournalBook journal(period, *std::move(numbers));
  if (auto added = add_documents(journal); !added) return added;
  made.book = journal.take_parts();
  if (!printed) return {};
  return print_list(source, office::printed_journal(made.book, bus::wall_now()), made);
}

/// A printed list has room for one name, and a user name tells its reader nothing.
void show_real_names(office::Book& book) {
  for (office::FlatRow& row : book.rows)
    for (const char* key : {"bidder", "buyer"})
      if (row.contains(key) && row.contains("real_name")) row[key] = row.value("real_name");
}

/// After a match or a merge, the catalogue names the consignor differently than the settlement does.
std::set<std::wstring> seller_keys_of(const ledger::Document& settlement) {
  std::set<std::wstring> names{office::seller_key(settlement.party.account)};
  if (const PartyKey& key = settlement.party.key; key.kind == PartyKind::person)
    names.insert(office::seller_key(key.text()));
  return names;
}

/// Fills in the book and the printed documents of one export.
class SaleExporter {
 public:
  SaleExporter(DocumentSource& source, cli::RemoteSale& sale, const ExportRequest& request, Export& made)
      : source_(source), sale_(sale), request_(request), made_(made), records_(*made.records) {}

  ClusterResult<void> run() {
    if (cli::Cluster* cluster = source_.cluster()) {
      const auto rules = cluster->house_rules();
      if (!rules) return fail(rules.error());
      records_.cluster_zone = rules->zone;
      const auto now = cluster->now();
      if (!now) return fail(now.error());
      now_ = *now;
    }
    auto done = std::ranges::count(kLedgerExports, request_.name) > 0      ? make_ledger_book()
                : std::ranges::count(kConsignorExports, request_.name) > 0 ? make_consignor_receipts()
                                                                           : make_sale_book();
    if (!done || !request_.printed || !request_.prints_empty_list || made_.printed.count > 0) return done;
    return print_list(source_, office::printed_list(made_.book.make(0), made_.currency, made_.title, now_), made_);
  }

 private:
  ClusterResult<void> fetch(unsigned needs) {
    const bool by_seller = request_.name == "settlements";
    if (by_seller) records_.seller = request_.party;
    if ((needs & office::kNeedsInvoices) != 0) {
      auto invoices = by_seller ? sale_.invoices({}) : visible_invoices(sale_, request_.party, request_.own_name);
      if (!invoices) return fail(invoices.error());
      records_.invoices = *std::move(invoices);
    }
    auto read = fetch_records(sale_, needs, records_, in_step(request_.progress, "reading the bids"));
    if (!read || (needs & office::kNeedsLedger) == 0) return read;
    auto books = source_.books(sale_);
    if (!books) return fail(books.error());
    records_.ledger = *std::move(books);
    // Only an admin gets the ledger's documents, and with them the IDs of the payments.
    if (request_.name != "payments" || source_.cluster() == nullptr || records_.ledger.statements.empty()) return {};
    auto cashiers = read_cashiers(*source_.cluster(), records_.ledger.statements);
    if (!cashiers) return fail(cashiers.error());
    records_.cashiers = *std::move(cashiers);
    return {};
  }

  ClusterResult<void> make_sale_book() {
    const office::BookType& type = office::book_type(request_.name);
    if (auto read = fetch(type.needs); !read) return read;
    const auto names = read_names();
    if (!names) return fail(names.error());
    if (type.name == "bids") return make_bids(*names);
    if (!request_.printed) office::name_photos(records_);
    if (type.name == "bidders" && source_.cluster() != nullptr)
      if (auto found = identify_bidders(*source_.cluster(), records_.bidders); !found) return found;
    if (request_.printed && sheet::is_among(request_.name, "auctioneer bidders catalogue results")) {
      const auto settings = source_.settings();
      if (!settings) return fail(settings.error());
      records_.language = settings->issuer.party.language;
    }
    office::Book book = type.make(records_);
    if (type.name == "bidders") book.columns += " person";
    names->add_column(book);
    if (cli::Cluster* cluster = source_.cluster()) name_people(*cluster, book, request_.printed);
    if (request_.printed) show_real_names(book);
    if (book.rows.empty() && !records_.seller.empty())
      return fail(ErrorKind::not_found, "no lot has the seller " + cli::harmless(records_.seller));
    if (request_.printed)
      if (auto done = print(book); !done) return done;
    made_.book = office::in_one_part(std::move(book));
    return {};
  }

  /// A backup of a sale has no people, and a buyer who exports their own invoices may not list the bidders.
  ClusterResult<BidderNames> read_names() {
    cli::Cluster* cluster = source_.cluster();
    if (cluster == nullptr) return BidderNames();
    if (!sheet::is_among(request_.name, "invoices payments")) return BidderNames(*cluster, records_.bidders);
    std::vector<sale::BidderEntry> bidders;
    const auto read = sale_.more_bidders(bidders);
    if (!read && read.error().kind != ErrorKind::not_allowed) return fail(read.error());
    return BidderNames(*cluster, bidders);
  }

  ClusterResult<void> make_bids(const BidderNames& names) {
    if (cli::Cluster* cluster = source_.cluster()) name_bidders(*cluster, records_.bidders, request_.printed);
    made_.book = names.with_column(office::bids_in_parts(records_));
    if (!request_.printed) return {};
    return print_lists(source_, office::printed_bids(records_, now_), made_);
  }

  ClusterResult<void> print(const office::Book& book) {
    if (!book.headers.empty())
      return fail(ErrorKind::misused, book.name + " is an upload format. End the file name with .csv or .xlsx");
    if (book.name == "invoices") return print_invoices();
    if (book.name == "settlements") return print_settlements(book);
    if (book.name == "catalogue") {
      auto read =
          fetch_pictures(sale_, source_.files(), records_, true, in_step(request_.progress, "reading the pictures"));
      if (!read) return read;
    }
    return print_lists(source_, office::parts_of(office::documents_of(book, records_, now_)), made_);
  }

  /// The ledger's document replaces the sale's own copy of an invoice.
  ClusterResult<void> print_invoices() {
    const auto issued = source_.statements(sale_, true);
    if (!issued) return fail(issued.error());
    std::map<std::string, const ledger::Statement*> by_number;
    for (const ledger::Statement& one : *issued) by_number.emplace(one.document.number, &one);
    office::Statements invoices;
    for (const sale::Invoice& invoice : records_.invoices) {
      const auto found = by_number.find(invoice.name);
      invoices.push_back(found != by_number.end()
                             ? *found->second
                             : office::statement_of(records_.view, invoice, records_.cluster_zone));
    }
    source_.read_ahead(invoices);
    const Progress progress = in_step(request_.progress, "laying out the invoices");
    PrintedDocuments all;
    for (const ledger::Statement& invoice : invoices) {
      auto document = source_.lay_out(invoice);
      if (!document) return fail(document.error());
      all.push_back(*std::move(document));
      progress(all.size(), records_.invoices.size());
    }
    made_.printed = office::parts_of(std::move(all));
    return {};
  }

  /// Prints the issued settlements, and then a preview for each seller who has none.
  ClusterResult<void> print_settlements(office::Book unsettled) {
    auto issued = source_.statements(sale_, true);
    if (!issued) return fail(issued.error());
    std::erase_if(*issued, [this](const ledger::Statement& one) {
      return !is_for_consignor(one.document.kind) ||
             (!records_.seller.empty() && !seller_keys_of(one.document).contains(office::seller_key(records_.seller)));
    });
    source_.read_ahead(*issued);
    PrintedDocuments all;
    for (const ledger::Statement& one : *issued) {
      const std::set<std::wstring> names = seller_keys_of(one.document);
      auto document = source_.lay_out(one);
      if (!document) return fail(document.error());
      all.push_back(*std::move(document));
      std::erase_if(unsettled.rows, [&](const office::FlatRow& row) {
        return names.contains(office::seller_key(row.cell("seller"))) ||
               std::ranges::count(one.document.lines, row.cell("lot"), &ledger::Line::lot) > 0;
      });
    }
    const auto previews = source_.on_house_paper(office::parts_of(office::documents_of(unsettled, records_, now_)));
    if (!previews) return fail(previews.error());
    for (std::size_t index = 0; index < previews->count; ++index) all.push_back(previews->make(index));
    made_.printed = office::parts_of(std::move(all));
    return {};
  }

  ClusterResult<void> make_consignor_receipts() {
    const bool is_return = request_.name == "returns";
    auto lots = consigned_lots(source_.cluster(), sale_, {is_return, request_.party, request_.lots});
    if (!lots) return fail(lots.error());
    records_.lots = *std::move(lots);
    if (request_.printed) {
      auto read =
          fetch_pictures(sale_, source_.files(), records_, false, in_step(request_.progress, "reading the pictures"));
      if (!read) return read;
    }
    const auto settings = request_.printed ? source_.settings() : ledger::Settings();
    if (!settings) return fail(settings.error());
    const auto consignments = by_consignor(source_.cluster(), records_.lots, settings->issuer.party);
    if (!consignments) return fail(consignments.error());
    made_.book = office::in_one_part(office::consignments_book(*consignments, made_.currency, is_return));
    if (!request_.printed) return {};
    PrintedDocuments all;
    for (const office::Consignment& one : *consignments)
      all.push_back(office::consignor_receipt(one, is_return, records_, settings->issuer, now_));
    return print_lists(source_, office::parts_of(std::move(all)), made_);
  }

  ClusterResult<office::Statements> selected_statements() {
    const bool is_receipts = request_.name == "receipts";
    auto all = source_.statements(sale_, is_receipts);
    if (!all) return all;
    if (all->empty() && !is_receipts) {
      // The sale may still keep its own invoices, as before feature level 3.
      const auto earlier = sale_.invoices({});
      if (!earlier) return fail(earlier.error());
      *all = ledger::from_released(*earlier, records_.view.restores, ledger::terms_of(records_.view.terms));
      for (ledger::Statement& one : *all)
        if (one.document.zone.empty()) one.document.zone = records_.cluster_zone;
    }
    if (!request_.party.empty())
      std::erase_if(*all, [buyer = office::seller_key(request_.party)](const ledger::Statement& one) {
        return office::seller_key(one.document.party.account) != buyer;
      });
    return all;
  }

  ClusterResult<void> make_ledger_book() {
    if (request_.name == "journal")
      return make_journal(source_, {}, request_.printed, made_, [this](office::JournalBook& journal) {
        return selected_statements().map([&journal](const office::Statements& all) { journal.add(all); });
      });
    const auto statements = selected_statements();
    if (!statements) return fail(statements.error());
    ClusterResult<ledger::Disputes> disputes;
    if (source_.cluster() != nullptr) disputes = cli::read_disputes(*source_.cluster(), sale_.id());
    // Only admins can see disputes.
    if (!disputes && disputes.error().kind != cli::ErrorKind::not_allowed) return fail(disputes.error());
    const ledger::Disputes known = disputes.value_or(ledger::Disputes());
    return request_.name == "pickup" ? make_pickup_list(*statements, known) : make_letters(*statements, known);
  }

  ClusterResult<void> make_pickup_list(const office::Statements& statements, const ledger::Disputes& disputes) {
    const auto entries = source_.entries(sale_.id());
    if (!entries) return fail(entries.error());
    const auto rows = ledger::pickup_list(statements, entries->deliveries, disputes);
    made_.book = office::in_one_part(office::pickup_book(rows, made_.currency));
    if (!request_.printed) return {};
    const auto settings = source_.settings();
    if (!settings) return fail(settings.error());
    return print_list(source_, office::printed_pickup_list(rows, records_, settings->issuer, now_), made_);
  }

  /// Donation receipts or payment reminders.
  ClusterResult<void> make_letters(const office::Statements& statements, const ledger::Disputes& disputes) {
    const bool is_receipts = request_.name == "receipts";
    made_.book = office::in_one_part(is_receipts ? office::receipts_book(statements, disputes)
                                                 : office::reminders_book(statements, now_));
    if (!request_.printed) return {};
    const auto house = source_.brand();
    if (!house) return fail(house.error());
    PrintedDocuments all;
    for (const ledger::Statement& one : statements) {
      if (is_receipts && office::has_receipt(one, disputes))
        all.push_back(office::receipt_document(office::after_corrections(one, statements), {*house}));
      if (!is_receipts && office::is_overdue(one, now_)) all.push_back(office::reminder_document(one, now_, {*house}));
    }
    made_.printed = office::parts_of(std::move(all));
    return {};
  }

  DocumentSource& source_;
  cli::RemoteSale& sale_;
  const ExportRequest& request_;
  Export& made_;
  office::SaleRecords& records_;
  WallTime now_ = bus::wall_now();
};

}  // namespace

std::vector<std::string> export_names() {
  std::vector<std::string> names;
  for (const office::BookType& type : office::book_types()) names.emplace_back(type.name);
  names.insert(names.end(), kLedgerExports.begin(), kLedgerExports.end());
  names.insert(names.end(), kConsignorExports.begin(), kConsignorExports.end());
  return names;
}

ClusterResult<void> check_export(const ExportRequest& request) {
  if (const auto names = export_names(); std::ranges::count(names, request.name) == 0)
    return fail(ErrorKind::not_found, "there is no such export. Use one of these: " + cli::joined(names));
  const bool is_for_consignors = std::ranges::count(kConsignorExports, request.name) > 0;
  if (!request.lots.empty() && !is_for_consignors)
    return fail(ErrorKind::misused, "a choice of lots applies only to consignments and returns");
  if (!request.party.empty() && !is_for_consignors &&
      !sheet::is_among(request.name, "invoices payments settlements pickup receipts reminders"))
    return fail(ErrorKind::misused,
                "a choice of one buyer or seller applies only to invoices, payments, settlements, pickup, receipts, "
                "reminders, consignments and returns");
  return {};
}

ClusterResult<Export> export_sale(DocumentSource& source, cli::RemoteSale& sale, const ExportRequest& request) {
  if (const auto valid = check_export(request); !valid) return fail(valid.error());
  const auto view = sale.view();
  if (!view) return fail(view.error());
  Export made{view->terms.title + ": " + request.name, view->terms.limit.currency};
  made.records = std::make_shared<office::SaleRecords>(office::SaleRecords{*view});
  if (const auto done = SaleExporter(source, sale, request, made).run(); !done) return fail(done.error());
  return made;
}

ClusterResult<Export> export_journal(cli::Cluster& cluster, cli::FileClient& files, const office::Period& period,
                                     bool printed) {
  DocumentSource source(cluster, files);
  Export made{"Journal"};
  const auto done = make_journal(source, period, printed, made, [&](office::JournalBook& journal) {
    return for_each_ledger_page_in(cluster, period, [&journal](office::Statements& page) { journal.add(page); });
  });
  if (!done) return fail(done.error());
  return made;
}

}  // namespace gavel::staff
