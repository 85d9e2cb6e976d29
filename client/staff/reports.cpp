#include "client/staff/reports.hpp"

#include <set>

#include "client/office/books/printed_books.hpp"
#include "client/office/books/reports.hpp"
#include "client/remote/ledger_queries.hpp"
#include "client/remote/pages.hpp"
#include "client/remote/people_queries.hpp"
#include "common/ledger/parties.hpp"
#include "common/ledger/totals.hpp"
#include "common/requests/transfers.hpp"
#include "common/wire/ledger/person_ref.hpp"

namespace gavel::staff {
namespace {

/// Finds whose lot each row of `unsettled lots` concerns. All rows of one lot get the same owner, who is the current
/// one.
class UnsettledOwners {
 public:
  UnsettledOwners(cli::Cluster& cluster, const office::Statements& statements)
      : cluster_(cluster), statements_(statements) {}

  cli::ClusterResult<void> read(const office::Journal& journal) {
    add_settled_lots();
    std::map<Key, sale::Amount> open;
    for (const ledger::JournalRow& row : journal)
      if (row.account == ledger::Account::unsettled) open[{row.sale, row.lot}] += row.amount;
    std::set<std::string> sales;
    for (const auto& [lot, amount] : open)
      if (amount != 0 && !lots_.contains(lot)) sales.insert(lot.first);
    for (const std::string& id : sales)
      if (auto done = id.empty() ? read_shop() : read_sale(id); !done) return done;
    return {};
  }

  office::LotOwner of(const ledger::JournalRow& row) {
    if (!row.sale.empty()) return lots_[{row.sale, row.lot}];
    return shop_lines_[{row.is_consignors ? "" : row.original, row.extra}];
  }

 private:
  using Key = std::pair<std::string, std::string>;

  static office::LotOwner owner_in(const ledger::LotResult& lot, const std::string& id) {
    if (lot.billing.ownership != sale::Ownership::consigned || lot.consignor.account.empty()) return {};
    return {ledger::display_name(lot.consignor), ledger::recipient_of({.sale = id, .party = lot.consignor}).text()};
  }

  void add_settled_lots() {
    for (const auto& [document, credited, payments] : statements_)
      for (const ledger::Line& line : document.lines) {
        if (line.kind != ledger::LineKind::lot || document.sale.empty()) continue;
        if (document.kind == ledger::DocumentKind::settlement_correction) lots_.erase({document.sale, line.lot});
        if (document.kind == ledger::DocumentKind::settlement)
          lots_[{document.sale, line.lot}] = {ledger::display_name(document.party),
                                              ledger::recipient_of(document).text()};
      }
  }

  cli::ClusterResult<void> read_sale(const std::string& id) {
    auto remote = cli::RemoteSale::open(cluster_, id);
    if (!remote && remote.error().kind == cli::ErrorKind::not_found) return {};
    if (!remote) return cli::fail(remote.error());
    const auto books = cli::read_books(cluster_, *remote);
    if (!books) return cli::fail(books.error());
    for (const ledger::LotResult& lot : books->results) lots_.try_emplace({id, lot.lot}, owner_in(lot, id));
    return {};
  }

  cli::ClusterResult<void> read_shop() {
    auto proceeds = cli::read_pages(cluster_, consigned::AskShopProceeds{}, &consigned::AskShopProceeds::after,
                                    &consigned::ProceedsPage::proceeds);
    if (!proceeds) return cli::fail(proceeds.error());
    std::vector<people::PersonRef> refs;
    for (const consigned::ShopProceeds& sold : *proceeds) refs.push_back(ledger::person_ref(sold.goods.lot.consignor));
    const auto found = cli::find_people(cluster_, refs);
    std::map<std::string, const ledger::Document*> invoices;
    for (const ledger::Statement& one : statements_) invoices[one.document.number] = &one.document;
    for (std::size_t i = 0; i < proceeds->size(); ++i) {
      consigned::ShopProceeds& sold = (*proceeds)[i];
      ledger::LotResult& lot = sold.goods.lot;
      if (found && i < found->size()) {
        lot.consignor.name = (*found)[i].details.name;
        lot.consignor.company = (*found)[i].details.company;
      }
      const office::LotOwner& owner = shop_lines_[{"", sold.id}] = owner_in(lot, {});
      if (!invoices.contains(sold.invoice)) continue;
      // The proceeds of one invoice are in the order of its lines.
      for (const ledger::Line& line : invoices[sold.invoice]->lines)
        if (line.description == lot.title && line.ownership == sale::Ownership::consigned &&
            shop_lines_.try_emplace({sold.invoice, line.extra}, owner).second)
          break;
    }
    return {};
  }

  cli::Cluster& cluster_;
  const office::Statements& statements_;
  std::map<Key, office::LotOwner> lots_;  ///< By sale and lot.
  /// By invoice and line number. For a settlement's line, by an empty text and the ID of its proceeds.
  std::map<std::pair<std::string, std::uint64_t>, office::LotOwner> shop_lines_;
};

cli::ClusterResult<office::Book> make_report(cli::Cluster& cluster, const ReportRequest& request) {
  const auto statements = cli::read_statements(cluster, {});
  if (!statements) return cli::fail(statements.error());
  const office::Journal journal = office::journal_in(*statements, request.period);
  if (request.name == "tax") return office::tax_report(journal, request.by_treatment);
  if (request.name == "open-items") return office::open_items_report(journal, *statements);
  if (request.name == "takings") {
    const auto cashiers = read_cashiers(cluster);
    if (!cashiers) return cli::fail(cashiers.error());
    return office::takings_report(journal, *cashiers);
  }
  UnsettledOwners owners(cluster, *statements);
  if (const auto read = owners.read(journal); !read) return cli::fail(read.error());
  return office::held_money_report(journal, [&owners](const ledger::JournalRow& row) { return owners.of(row); });
}

}  // namespace

cli::ClusterResult<std::map<std::uint64_t, std::string>> read_cashiers(cli::Cluster& cluster) {
  const auto rows = cli::empty_before_upgrade(cli::read_pages(
      cluster, ledger::AskTransfers{}, &ledger::AskTransfers::after, &ledger::TransferredPayments::payments));
  if (!rows) return cli::fail(rows.error());
  std::map<std::uint64_t, std::string> cashiers;
  for (const ledger::TransferredPayment& row : *rows) cashiers[row.payment] = row.recorded_by;
  return cashiers;
}

cli::ClusterResult<Export> export_report(cli::Cluster& cluster, cli::FileClient& files, ReportRequest request) {
  const std::map<std::string, std::string> titles{{"takings", "Takings"},
                                                  {"tax", "Tax by code"},
                                                  {"open-items", "Open items"},
                                                  {"consignors", "Money held for consignors"}};
  if (!titles.contains(request.name))
    return cli::fail(cli::ErrorKind::not_found, "there is no such report. Use takings, tax, open-items or consignors");
  if (request.by_treatment && request.name != "tax")
    return cli::fail(cli::ErrorKind::misused, "only the tax report can be split by treatment");
  office::Period& period = request.period;
  if (!period.from.empty() && request.name != "takings" && request.name != "tax")
    return cli::fail(cli::ErrorKind::misused, "this report shows balances at a date, so it has no first day");
  const auto rules = cluster.house_rules();
  if (!rules) return cli::fail(rules.error());
  const auto now = cluster.now();
  if (!now) return cli::fail(now.error());
  const std::string today = office::day_of(*now, rules->zone);
  if (request.name == "takings" && period.from.empty() && period.to.empty()) period = {today, today};
  auto book = make_report(cluster, request);
  if (!book) return cli::fail(book.error());

  const std::string last = period.to.empty() ? today : period.to;
  const std::string days =
      period.from == last ? "on " + last : (period.from.empty() ? "up to " : "from " + period.from + " to ") + last;
  Export made{titles.at(request.name) + ' ' + days};
  const std::size_t totals = request.printed || request.with_totals ? office::add_totals(*book) : 0;
  if (request.printed) {
    std::vector<office::Document> lists{office::printed_list(*book, {}, made.title, *now)};
    auto& rows = lists.front().table.rows;
    for (std::size_t i = rows.size() - totals; i < rows.size(); ++i) rows[i].style = office::RowStyle::total;
    auto printed = DocumentSource(cluster, files).on_house_paper(office::parts_of(std::move(lists)));
    if (!printed) return cli::fail(printed.error());
    made.printed = *std::move(printed);
  }
  made.book = office::in_one_part(*std::move(book));
  return made;
}

}  // namespace gavel::staff
