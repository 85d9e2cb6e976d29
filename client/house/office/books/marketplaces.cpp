#include "client/house/office/books/marketplaces.hpp"

#include <algorithm>

#include "client/house/sheet/text_file.hpp"

namespace gavel::office {
namespace {

std::vector<std::string> pictures_of(const sale::LotTerms& lot) {
  std::vector<std::string> names = sheet::split_at(lot.picture, ";");
  for (std::string& name : names) name = sheet::tidied(name, ' ');
  std::erase(names, "");
  return names;
}

SaleRow common_fields(const sale::LotTerms& lot, Currency currency) {
  SaleRow row(currency);
  row.text("lot", lot.number)
      .text("title", lot.title)
      .text("description", lot.description)
      .money_if_any("estimate_low", lot.estimate_low)
      .money_if_any("estimate_high", lot.estimate_high)
      .money("start", lot.start_price.minor)
      .money_if_any("reserve", lot.reserve)
      .money_if_any("buy_now", lot.buy_now)
      .count("quantity", lot.quantity);
  return row;
}

}  // namespace

Book liveauctioneers_book(const SaleRecords& records) {
  Book book{"liveauctioneers", "lot title description estimate_low estimate_high start condition seller"};
  book.headers = {"LotNum", "Title", "Description", "LowEst", "HighEst", "StartPrice", "Condition", "Consigner"};
  std::size_t most_pictures = 1;
  for (const sale::LotEntry& lot : records.lots) {
    SaleRow row = common_fields(lot.terms, records.currency());
    row.text("condition", lot.terms.condition).text("seller", lot.terms.seller).text("category", lot.terms.category);
    const std::vector<std::string> pictures = pictures_of(lot.terms);
    for (std::size_t i = 0; i < pictures.size(); ++i) row.row["picture_" + std::to_string(i + 1)] = pictures[i];
    most_pictures = std::max(most_pictures, pictures.size());
    book.rows.push_back(std::move(row.row));
  }
  for (std::size_t i = 1; i <= most_pictures; ++i) {
    book.columns.append(" picture_").append(std::to_string(i));
    book.headers.push_back("ImageFile." + std::to_string(i));
  }
  book.columns += " buy_now no_buy_now reserve quantity category";
  book.headers.insert(book.headers.end(),
                      {"Buy Now Price", "Exclude From Buy Now", "Reserve Price", "Quantity", "Category"});
  return book;
}

/// The columns for the platform's own rates, dates and category codes stay empty.
Book saleroom_book(const SaleRecords& records) {
  Book book{"the-saleroom",
            "lot title description hammer reserve start increment quantity estimate_low estimate_high category_code "
            "tax premium premium_ceiling surcharge surcharge_ceiling premium_tax surcharge_tax end_date end_time link "
            "picture more_pictures buy_now bulk resale_right"};
  book.headers = sheet::split_at(
      "Number,Title,Description,Hammer,Reserve,StartPrice,Increment,Quantity,LowEstimate,HighEstimate,CategoryCode,"
      "Sales Tax/VAT,BuyersPremiumRate,BuyersPremiumCeiling,InternetSurchargeRate,InternetSurchargeCeiling,"
      "BuyersPremiumVatRate,InternetSurchargeVatRate,End Date,End Time,Lot Link,Main Image,ExtraImages,BuyItNowPrice,"
      "IsBulk,Artist's Resale Right Applies",
      ",");
  for (const sale::LotEntry& lot : records.lots) {
    SaleRow row = common_fields(lot.terms, records.currency());
    if (const std::vector<std::string> pictures = pictures_of(lot.terms); !pictures.empty())
      row.text("picture", pictures.front())
          .text("more_pictures", cli::joined(std::vector(pictures.begin() + 1, pictures.end()), ","));
    if (lot.terms.billing.resale_right == sale::ResaleRight::buyer) row.text("resale_right", "TRUE");
    book.rows.push_back(std::move(row.row));
  }
  return book;
}

}  // namespace gavel::office
