#include "client/office/books/printed_books.hpp"

#include <sodium.h>

#include "client/office/invoice.hpp"
#include "client/sheet/text_file.hpp"

namespace gavel::office {
namespace {

/// Prints the given columns of the rows. The book's name becomes the heading.
Document printed(const SaleRecords& records, Book book, bool with_sums = false) {
  if (with_sums) {
    cli::Row sums = SaleRow().text("title", "Total").row;
    for (const std::string& column : sheet::split_at(book.columns, " ")) {
      const std::string key = column + "_minor";
      for (const cli::Row& one : book.rows)
        if (one.contains(key)) sums[key] = sums.value(key, sale::Amount{0}) + one[key].get<sale::Amount>();
    }
    book.rows.push_back(sums);
  }
  const sale::Terms& terms = records.view.terms;
  return {terms.letterhead, book.name, terms.title + ". Amounts in " + std::string(records.currency().code()) + ".",
          as_table(book, records.currency()), with_sums};
}

/// Browsers detect the format from the bytes.
std::string data_url(const Bytes& picture) {
  std::string digits(sodium_base64_encoded_len(picture.size(), sodium_base64_VARIANT_ORIGINAL), '\0');
  return std::string("data:image/*;base64,") + sodium_bin2base64(digits.data(), digits.size(),
                                                                 reinterpret_cast<const unsigned char*>(picture.data()),
                                                                 picture.size(), sodium_base64_VARIANT_ORIGINAL);
}

Document printed_catalogue(const SaleRecords& records, std::vector<cli::Row> rows) {
  for (std::size_t i = 0; i < rows.size(); ++i)
    if (const Bytes& hash = records.lots[i].terms.picture_hash; !hash.empty())
      rows[i]["picture"] = data_url(records.pictures.at(hash));
  constexpr const char* kOrder =
      "lot marks picture title maker description condition quantity kind estimate_low estimate_high fair_value start";
  return printed(records, {"Catalogue", field_keys(kPrinted, kOrder), {}, std::move(rows)});
}

std::vector<Document> printed_settlements(const SaleRecords& records, const std::vector<cli::Row>& rows, WallTime now) {
  const sale::Terms& terms = records.view.terms;
  std::vector<Document> documents;
  for (auto next = rows.begin(); next != rows.end();) {
    const std::string seller = cli::cell(next->at("seller"));
    Book own{"Settlement", "lot title state buyer_paid hammer commission tax payout"};
    while (next != rows.end() && seller_key(cli::cell(next->at("seller"))) == seller_key(seller))
      own.rows.push_back(*next++);
    Document& document = documents.emplace_back(printed(records, std::move(own), true));
    document.above.insert(
        0, (seller.empty() ? "Lots without a seller" : seller) + "\nAs of " + records.date_of(now) + "\n");
    if (!terms.commission.empty())
      document.below =
          "Commission: " + print_bands(terms.commission, records.currency()) + "\nTax on it: " + print_rate(terms.tax);
  }
  return documents;
}

}  // namespace

std::vector<Document> documents_of(const Book& book, const SaleRecords& records, WallTime now) {
  if (book.name == "settlements") return printed_settlements(records, book.rows, now);
  std::vector<Document> documents;
  const auto add = [&](const char* heading, const char* columns, bool with_sums = false) {
    documents.push_back(printed(records, {heading, columns, {}, book.rows}, with_sums));
  };
  if (book.name == "catalogue") documents.push_back(printed_catalogue(records, book.rows));
  if (book.name == "results") add("Results", "lot title state paddle hammer", true);
  if (book.name == "bids") add("Bids", "lot ordinal time paddle bidder amount maximum via voided");
  if (book.name == "bidders") add("Bidders", "paddle bidder limit");
  if (book.name == "payments") add("Payments", "invoice buyer date amount method state reference");
  if (book.name == "invoices")
    for (const sale::Invoice& invoice : records.invoices)
      documents.push_back(invoice_document(records.view, invoice, records.cluster_zone));
  return documents;
}

}  // namespace gavel::office
