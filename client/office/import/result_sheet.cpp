#include "client/office/import/result_sheet.hpp"

#include <array>
#include <charconv>

#include "client/office/import/lot_label.hpp"
#include "common/text/text.hpp"

namespace gavel::office {
namespace {

constexpr std::array kResultFields{
    LotField{.key = "lot", .names = "lotnumber lotno lotnum item itemnumber itemno los losnummer losnr"},
    LotField{
        .key = "price",
        .names = "hammer hammerprice saleprice soldprice soldfor winningbid finalbid zuschlag zuschlagspreis preis"},
    LotField{.key = "paddle",
             .names = "paddlenumber paddleno buyer buyernumber buyerno bidder biddernumber bidderno winner "
                      "winningbidder bieter bieternummer bieternr kaeufer"},
    LotField{.key = "email", .names = "emailaddress buyeremail bidderemail winneremail emailadresse"},
    LotField{.key = "name", .names = "buyername biddername winnername lastname surname nachname"}};

ColumnName recognize_result_column(const std::string& header) {
  const std::string word = bare_word(header.substr(0, header.find('(')));
  // Beside a paddle's column, these are names or titles.
  const Match match = is_among(word, "item buyer bidder winner") ? Match::vague_name : Match::name;
  for (const LotField& field : kResultFields)
    if (word == field.key || (!word.empty() && is_among(word, field.names)))
      return {&field, match, recognize_column(header).unit};
  return {};
}

std::string problem_with_result_columns(const ColumnPlan& plan) {
  if (!plan.questions.empty()) {
    const OpenQuestion& question = plan.questions.front();
    return question.problem + "; " + plan.how_to_choose(plan.columns[question.column]);
  }
  for (const std::string field : {"lot", "price", plan.column_for("email") != nullptr ? "email" : "paddle"})
    if (plan.column_for(field) == nullptr)
      return "no column has the " + field + "; " + advice_for(plan.audience, "use --map HEADER=" + field, "choose one");
  return {};
}

Cell result_cell(const ColumnPlan& plan, const SheetRow& line, std::string_view field) {
  const ImportColumn* column = plan.column_for(field);
  if (column == nullptr) return {};
  Cell cell = line.cells.at(column->index);
  cell.text = tidied(cell.text, ' ');
  if (cell.unit.empty() && cell.text.find_first_not_of("0123456789., ") == std::string::npos) cell.unit = column->unit;
  return cell;
}

ResultRow result_in(const ColumnPlan& plan, const SheetRow& line, Reading& reading) {
  const Cell lot = result_cell(plan, line, "lot");
  ResultRow row{.row = line.number,
                .lot = read_lot_label(!lot.shown.empty()     ? lot.shown
                                      : !lot.rounded.empty() ? lot.rounded
                                                             : lot.text)
                           .number,
                .email = result_cell(plan, line, "email").text,
                .name = result_cell(plan, line, "name").text,
                .problem = plan.fault_of(line)};
  if (!row.problem.empty()) return row;
  if (const Cell price = result_cell(plan, line, "price");
      !is_among(bare_word(price.text), "unsold passed notsold withdrawn unverkauft")) {
    sale::LotTerms amounts;
    if (const auto read = read_field(*find_field("reserve"), price, amounts, reading); !read)
      row.problem = "invalid price: " + read.error().message;
    row.price = amounts.reserve;
  }
  const std::string buyer = result_cell(plan, line, "paddle").text;
  if (row.email.empty() && buyer.find('@') != std::string::npos) row.email = buyer;
  if (row.email.empty() && !buyer.empty() && buyer != "-") {
    const auto [end, error] = std::from_chars(buyer.data(), buyer.data() + buyer.size(), row.paddle);
    if (error != std::errc() || end != buyer.data() + buyer.size())
      row.problem = "invalid buyer " + gavel::quoted(buyer) + ": expected a paddle number or an e-mail address";
  }
  if (row.problem.empty() && (row.price == 0) != (row.paddle == 0 && row.email.empty()))
    row.problem = "a sold lot needs both a price and a buyer; fill in both, or neither";
  return row;
}

}  // namespace

const Vocabulary& result_vocabulary() {
  static const Vocabulary kVocabulary{kResultFields,
                                      recognize_result_column,
                                      "lot",
                                      "name",
                                      [](const ImportColumn& /*column*/) { return ValueKinds{0}; },
                                      [](ColumnPlan& /*plan*/) {},
                                      [](ColumnPlan& /*plan*/, const ImportColumn& /*column*/) {}};
  return kVocabulary;
}

Result<ResultSheet> read_results(const CatalogueFile& file, Currency currency) {
  auto plan = columns_in(file, result_vocabulary());
  if (!plan) return tl::unexpected(plan.error());
  ResultSheet results{*std::move(plan)};
  results.problem = problem_with_result_columns(results.plan);
  if (!results.problem.empty()) return results;
  std::vector<std::string> prices;
  for (const SheetRow& line : results.plan.body())
    if (Cell price = result_cell(results.plan, line, "price"); !price.is_number)
      prices.push_back(std::move(price.text));
  Reading reading{currency, file.decimal_mark != 0 ? file.decimal_mark : evident_decimal_mark(prices, currency)};
  for (const SheetRow& line : results.plan.body())
    if (ResultRow row = result_in(results.plan, line, reading); row.price != 0 || !row.problem.empty())
      results.rows.push_back(std::move(row));
  if (results.rows.size() > sale::kMaxLots)
    return fail("the file has more results than a sale has lots; check that it is for this sale only");
  return results;
}

}  // namespace gavel::office
