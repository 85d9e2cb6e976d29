#include "client/house/staff/reports.hpp"

#include <algorithm>
#include <tuple>

#include "client/house/office/books/printed_books.hpp"
#include "client/house/office/books/reports.hpp"
#include "client/house/staff/ledger_pages.hpp"
#include "client/house/staff/open_runs.hpp"
#include "client/house/staff/takings.hpp"
#include "client/house/staff/unsettled_owners.hpp"
#include "client/remote/house/ledger_queries.hpp"

namespace gavel::staff {
namespace {

/// Keeps one row for all rows that the report does not tell apart.
cli::ClusterResult<office::Book> read_tax_report(cli::Cluster& cluster, const ReportRequest& request) {
  std::map<std::tuple<Currency, ledger::Account, std::string, std::string, std::string>, std::size_t> positions;
  office::Journal sums;
  const auto read = for_each_ledger_page_in(cluster, request.period, [&](const office::Statements& page) {
    for (const ledger::JournalRow& row : office::journal_in(page, request.period)) {
      const auto [entry, is_new] = positions.try_emplace(
          {row.currency, row.account, row.supply_code, office::tax_code_of(row), row.treatment}, sums.size());
      if (is_new)
        sums.push_back(row);
      else
        sums[entry->second].amount += row.amount;
    }
  });
  if (!read) return cli::fail(read.error());
  return office::tax_report(sums, request.by_treatment);
}

/// Keeps only the documents that have a balance so far.
cli::ClusterResult<office::Book> read_open_items(cli::Cluster& cluster, const office::Period& period) {
  struct OpenItem {
    sale::Amount balance = 0;
    office::Statements documents = {};
  };
  std::map<std::string, OpenItem> items;
  const auto read = for_each_ledger_page_in(cluster, period, [&](office::Statements& page) {
    for (const ledger::JournalRow& row : office::journal_in(page, period))
      if (row.account == ledger::Account::buyers || row.account == ledger::Account::consignors)
        items[row.original].balance += row.amount;
    std::erase_if(items, [](const auto& item) { return item.second.balance == 0; });
    for (ledger::Statement& one : page)
      if (const auto item = items.find(one.document.number); item != items.end())
        item->second.documents.push_back(std::move(one));
  });
  if (!read) return cli::fail(read.error());
  office::Journal balances;
  office::Statements open;
  // A correction on a later page can reopen a document that was discarded.
  std::set<std::string> discarded;
  for (const auto& [number, item] : items)
    if (item.documents.empty()) discarded.insert(number);
  auto reopened = cli::find_statements(cluster, discarded);
  if (!reopened) return cli::fail(reopened.error());
  for (auto& [number, item] : items) {
    if (item.documents.empty()) item.documents.push_back(std::move(reopened->at(number)));
    balances.push_back({.account = ledger::Account::buyers, .amount = item.balance, .original = number});
    for (ledger::Statement& one : item.documents) open.push_back(std::move(one));
  }
  std::ranges::sort(open, {}, [](const ledger::Statement& one) { return one.document.id; });
  auto runs = open_runs_of(cluster, open);
  if (!runs) return cli::fail(runs.error());
  office::Book book = office::open_items_report(balances, open);
  for (auto [column, numbers] : {std::pair("payout_run", runs->paying), std::pair("waits_for_run", runs->blocking)}) {
    if (numbers.empty()) continue;
    book.columns.append(" ").append(column);
    for (office::FlatRow& row : book.rows) {
      const auto number = numbers[row.cell("document")];
      row[column] = number == 0 ? cli::Row() : cli::Row(number);
    }
  }
  return book;
}

/// Keeps one sum for each unsettled lot, and one for each consignor in each sale.
class HeldMoneySums {
 public:
  void add(const ledger::JournalRow& row) {
    const bool is_settled = row.account == ledger::Account::consignors;
    if (!is_settled && row.account != ledger::Account::unsettled) return;
    const auto subject = is_settled ? UnsettledOwners::Key{row.sale, row.party_id, 0} : UnsettledOwners::key_of(row);
    Sum& sum = sums_[{row.currency, is_settled, subject}];
    sum.amount += row.amount;
    const Position position{row.time.micros, ++rows_};
    if (position < sum.latest) return;
    sum.latest = position;
    if (is_settled) sum.name = row.party;
  }

  /// In the order of their latest rows.
  std::vector<office::HeldAmount> amounts(const UnsettledOwners& owners) const {
    std::map<Position, const Sums::value_type*> ordered;
    for (const auto& entry : sums_) ordered[entry.second.latest] = &entry;
    std::vector<office::HeldAmount> all;
    all.reserve(ordered.size());
    for (const auto& [position, entry] : ordered) {
      const auto& [currency, is_settled, subject] = entry->first;
      const Sum& sum = entry->second;
      all.push_back({.owner = is_settled ? office::LotOwner{sum.name, std::get<1>(subject)} : owners.of(subject),
                     .sale = std::get<0>(subject),
                     .currency = currency,
                     .is_settled = is_settled,
                     .amount = sum.amount});
    }
    return all;
  }

 private:
  /// A row's time and arrival, which give its place in the whole journal.
  using Position = std::pair<std::int64_t, std::uint64_t>;
  struct Sum {
    sale::Amount amount = 0;
    Position latest = {INT64_MIN, 0};
    std::string name = {};
  };
  using Sums = std::map<std::tuple<Currency, bool, UnsettledOwners::Key>, Sum>;

  Sums sums_;
  std::uint64_t rows_ = 0;
};

cli::ClusterResult<office::Book> read_held_money(cli::Cluster& cluster, const office::Period& period) {
  HeldMoneySums sums;
  UnsettledOwners owners;
  // A settlement after the period also names the owner of its lots.
  auto read = for_each_ledger_page(cluster, {}, [&](const office::Statements& page) {
    const office::Journal journal = office::journal_in(page, period);
    owners.add(page, journal);
    for (const ledger::JournalRow& row : journal) sums.add(row);
  });
  if (read) read = owners.read_missing(cluster);
  if (!read) return cli::fail(read.error());
  return office::held_money_report(sums.amounts(owners));
}

cli::ClusterResult<office::Book> make_report(cli::Cluster& cluster, const ReportRequest& request) {
  if (request.name == "takings") return read_takings(cluster, request.period, request.cashier);
  if (request.name == "tax") return read_tax_report(cluster, request);
  if (request.name == "open-items") return read_open_items(cluster, request.period);
  return read_held_money(cluster, request.period);
}

}  // namespace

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
