// Joins the statements of one file: gives each line its key, drops repetitions, and notices missing parts.
#include <algorithm>
#include <map>
#include <set>

#include "client/house/office/bank/readers.hpp"
#include "client/print/output.hpp"
#include "common/base/digest.hpp"

namespace gavel::bank {
namespace {

/// The ledger stores these digests, so a change makes it forget which lines it has booked.
std::string digest_of_parts(const std::vector<std::string>& parts) {
  std::string all = cli::joined(parts, "\n");
  std::erase(all, ' ');
  return std::to_string(digest_of(all).value);
}

/// Appends a count to each key, so that identical transfers differ.
void count_identical_lines(std::vector<AccountStatement>& statements) {
  using Counts = std::map<std::string, std::size_t>;
  std::map<std::pair<std::string, std::int64_t>, Counts> by_closing_balance;
  // For each account, statement and key: the count at the end of each page.
  std::map<std::array<std::string, 3>, std::map<std::size_t, std::size_t>> by_page;
  std::vector<AccountStatement*> ordered;
  for (AccountStatement& statement : statements) ordered.push_back(&statement);
  std::ranges::stable_sort(ordered, {}, &AccountStatement::page);
  for (AccountStatement* statement : ordered) {
    const auto previous = statement->opening ? by_closing_balance.find({statement->account, *statement->opening})
                                             : by_closing_balance.end();
    Counts counts;
    std::int64_t shared = 0;
    for (const Line& line : statement->lines) {
      if (previous == by_closing_balance.end() || !previous->second.contains(line.key)) continue;
      counts[line.key] = previous->second.at(line.key);
      shared += line.amount_with_fee().minor;
    }
    // A statement that opens with another's closing balance continues it, so its identical lines are further transfers.
    // The balances prove nothing if those lines add up to zero.
    if (shared == 0) counts.clear();
    for (Line& line : statement->lines) {
      std::size_t& count = counts[line.key];
      auto& pages = by_page[{statement->account, statement->id, line.key}];
      if (const auto own = pages.lower_bound(statement->page); own != pages.begin())
        count = std::max(count, std::prev(own)->second);
      pages[statement->page] = ++count;
      line.key += '-' + std::to_string(count);
    }
    if (statement->closing && statement->closing != statement->opening)
      by_closing_balance[{statement->account, *statement->closing}] = std::move(counts);
  }
}

std::string in_account(const std::string& account) { return account.empty() ? "" : " in account " + account; }

/// Neighbouring pages share the statement's ID, or a balance.
void warn_of_missing_pages(StatementFile& file) {
  std::set<std::pair<std::size_t, std::string>> ids;
  std::set<std::pair<std::size_t, std::int64_t>> balances;
  for (const AccountStatement& one : file.statements) {
    ids.emplace(one.page, one.id);
    for (const auto& balance : {one.opening, one.closing})
      if (balance) balances.emplace(one.page, *balance);
  }
  std::set<std::string> warnings;
  for (const AccountStatement& one : file.statements) {
    const auto require = [&](std::size_t page, std::optional<std::int64_t> balance) {
      if (!ids.contains({page, one.id}) && !(balance && balances.contains({page, *balance})))
        warnings.insert("page " + std::to_string(page) + " of a statement" + in_account(one.account) +
                        " is missing. Import all its pages in one ZIP file");
    };
    if (one.page > 1) require(one.page - 1, one.opening);
    if (!one.is_last_page) require(one.page + 1, one.closing);
  }
  file.warnings.insert(file.warnings.end(), warnings.begin(), warnings.end());
}

/// Only an account's first statement may open with a balance that no other statement reaches.
void warn_of_gaps(StatementFile& file) {
  struct Balances {
    std::set<std::int64_t> openings;
    std::set<std::int64_t> reached;
  };
  std::map<std::pair<std::string, Currency>, Balances> accounts;
  for (const AccountStatement& one : file.statements) {
    Balances& balances = accounts[{one.account, one.currency}];
    if (one.closing && one.closing != one.opening) balances.reached.insert(*one.closing);
    if (!one.opening) continue;
    const std::int64_t opening = *one.opening;
    balances.openings.insert(opening);
    std::multimap<Day, std::int64_t> changes;
    for (const Line& line : one.lines) changes.emplace(line.day, line.amount_with_fee().minor);
    std::int64_t sum = 0;
    for (const auto& [day, change] : changes) {
      sum += change;
      if (sum != 0) balances.reached.insert(opening + sum);
    }
  }
  for (const auto& [account, balances] : accounts) {
    std::vector<std::string> starts;
    for (const std::int64_t opening : balances.openings)
      if (!balances.reached.contains(opening)) starts.push_back(format({opening, account.second}));
    if (starts.size() > 1)
      file.warnings.push_back("a day or a page is missing" + in_account(account.first) +
                              ": there is a gap between the statements that open with " + cli::joined(starts, " and ") +
                              ". Download the whole period");
  }
}

}  // namespace

void identify_line(Line& line, const std::string& account, const std::string& layout) {
  line.source = digest_of_parts({account, layout});
  line.key =
      digest_of_parts({account, std::to_string(line.day), format(line.amount), line.name, line.text, line.reference});
}

void merge_statements(StatementFile& file) {
  count_identical_lines(file.statements);
  std::set<std::string> listed;
  std::size_t repeated = 0;
  for (const AccountStatement& statement : file.statements)
    for (const Line& line : statement.lines) {
      if (listed.insert(line.key).second)
        file.lines.push_back(line);
      else
        ++repeated;
    }
  if (repeated > 0)
    file.remarks.push_back("skipped " + cli::plural(repeated, "line") + " that overlapping statements repeat");
  warn_of_missing_pages(file);
  warn_of_gaps(file);
}

}  // namespace gavel::bank
