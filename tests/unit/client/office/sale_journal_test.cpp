// The journal's transaction numbers, tax codes and account numbers.
#include <catch2/catch.hpp>

#include "client/house/office/books/book_parts.hpp"
#include "client/house/office/books/ledger_books.hpp"
#include "common/house/ledger/account_numbers.hpp"
#include "common/house/ledger/journal.hpp"

namespace gavel::ledger {
namespace {

using JournalLines = std::vector<std::string>;

JournalLines journal_lines(const std::vector<Statement>& statements, const std::vector<AccountNumber>& numbers = {}) {
  JournalLines lines;
  for (const auto& row : office::JournalBook({}, numbers).add(statements).take_parts().make(0).rows) {
    std::string& line = lines.emplace_back();
    for (const char* column : {"transaction", "account", "tax_code", "account_number"})
      if (const cli::Row cell = row.value(column); cell.is_string() && cell != "")
        line += (line.empty() ? "" : " ") + cell.get<std::string>();
  }
  return lines;
}

}  // namespace

TEST_CASE("journal: tax on a consignor's proceeds is input tax, and tax on the commission is output tax") {
  Line line{.kind = GENERATE(LineKind::lot, LineKind::goods),
            .amount = 10'000,
            .premium = -1'000,
            .amount_tax = 763,
            .premium_tax = -190,
            .extra = 1};
  line.treatment.set_line_rates({76'255}, {190'000});
  const Statement settlement{{.number = "S1", .kind = DocumentKind::settlement, .zone = "UTC", .lines = {line}}};
  CHECK(journal_lines({settlement},
                      {{"tax", "", "1"}, {"tax", "input", "2"}, {"tax", "output", "3"}, {"tax", "output-19", "4"}}) ==
        JournalLines{"S1 consignors", "S1 unsettled lots input-7.6255", "S1 tax input-7.6255 2",
                     "S1 commission output-19", "S1 tax output-19 4"});
}

TEST_CASE("journal: a backdated payment renumbers nothing, and a write-off has its own account") {
  Statement invoice{{.number = "1", .zone = "UTC", .lines = {{.kind = LineKind::goods, .amount = 100}}}};
  invoice.payments = {{.time = {20}, .amount = 1, .method = Method::offset, .reference = std::string(kWriteOff)},
                      {.time = {10}, .amount = 99}};
  CHECK(journal_lines({invoice}) ==
        JournalLines{"1 buyers", "1 shop", "1/2 bank", "1/2 buyers", "1/1 write-offs", "1/1 buyers"});
}

TEST_CASE("journal: a long journal comes in parts, is sorted across pages, and prints as one list") {
  const auto invoice = [](std::string number, WallTime issued, std::size_t lines) {
    Statement made{{.number = std::move(number), .zone = "UTC"}};
    made.document.issued = issued;
    made.document.lines.resize(lines, {.kind = LineKind::goods, .amount = 100});
    return made;
  };
  // Only the last part has a lot.
  Statement late = invoice("late", {30}, 1);
  late.document.lines[0].lot = "7";
  const office::Parts<office::Book> parts = office::JournalBook()
                                                .add({late, invoice("long", {10}, office::kRowsInPart)})
                                                .add({invoice("early", {5}, 1), invoice("tied", {10}, 1)})
                                                .take_parts();
  REQUIRE(parts.count == 2);
  office::Book whole = parts.make(0);
  CHECK(whole.rows.size() == office::kRowsInPart);
  for (const office::FlatRow& row : parts.make(1).rows) whole.rows.push_back(row);
  JournalLines documents;
  for (const office::FlatRow& row : whole.rows) documents.push_back(row.cell("document"));
  CHECK(documents.size() == office::kRowsInPart + 7);
  documents.erase(std::unique(documents.begin(), documents.end()), documents.end());
  CHECK(documents == JournalLines{"early", "long", "tied", "late"});

  const office::Document printed = office::printed_journal(parts, {});
  CHECK(printed.table.rows.empty());
  CHECK((html_section(printed) == html_section(office::printed_journal(office::in_one_part(whole), {}))));
}

TEST_CASE("journal: the summary does not net one consignor's debt against another's payout") {
  const auto settlement = [](Amount amount) {
    return Statement{{.kind = DocumentKind::settlement, .lines = {{.amount = amount}}}};
  };
  const Summary sum = summaries_of({settlement(364), settlement(-667)}).at(0);
  CHECK(std::vector{sum.to_pay_out(), sum.to_reclaim} == std::vector<Amount>{364, 667});
}

TEST_CASE("journal: an account number for a supply code waits for the upgrade") {
  CHECK(with_account_numbers({}, {{"premium", "export", "4120"}}));
  CHECK_FALSE(with_account_numbers({}, {{"premium", "export", "4120"}}, level_of(Feature::journal_accounts)));
}

TEST_CASE("journal: an account number is refused if it could never apply or is not plain") {
  CHECK(with_account_numbers({}, {{"card online", "input-5.5", "1460.01"}}));
  for (const char* code : {"19", "output-", "output-019", "output-5.50", "output-5.", "output-1.2.3"})
    CHECK_FALSE(with_account_numbers({}, {{"tax", code, "1"}}));
  for (const char* number : {"-1", "=A1", "1 2", "1\n"}) CHECK_FALSE(with_account_numbers({}, {{"tax", "", number}}));
  CHECK_FALSE(with_account_numbers({}, {{"taxes", "", "1"}}));
}

}  // namespace gavel::ledger
