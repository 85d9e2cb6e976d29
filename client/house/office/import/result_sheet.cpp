#include "client/house/office/import/result_sheet.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "client/house/office/import/lot_label.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "common/text/house/tax_ids.hpp"
#include "common/text/text.hpp"

namespace gavel::office {
namespace {

/// Whether an unused column has answers such as "Purchased: N".
bool asks_whether_sold(const ImportColumn& column) {
  // "Sold after sale" and "Won by phone" ask when or how.
  if (has_word(column.header, "after before online internet phone telephone absentee proxy commission room floor"))
    return false;
  if (column.samples.empty() ||
      !std::ranges::all_of(column.samples, [](const std::string& text) { return parse_yes_no(text).has_value(); }))
    return false;
  return is_among(
      status_in_note(column.header),
      "purchased bought sold won win winning iswinner iswinning success successful awarded accepted confirmed valid "
      "metreserve reservereached gekauft ersteigert zugeschlagen vendu verkocht");
}

/// An unknown header may mean "sold", so the import reports each unused column that has both yes and no.
void note_unused_answers(ColumnPlan& plan) {
  for (const ImportColumn& column : plan.columns) {
    if (!column.is_open() || column.is_money_term || asks_whether_sold(column) ||
        has_word(column.header, "paid invoiced collected picked shipped emailed taxable online bezahlt"))
      continue;
    const auto has = [&column](bool answer) {
      return std::ranges::any_of(column.samples,
                                 [answer](const std::string& text) { return parse_yes_no(text) == answer; });
    };
    if (column.samples.size() == 2 && has(true) && has(false))
      plan.remarks.push_back(phrase("{0} has yes and no, and is not used; if it marks the sold lots, {1}",
                                    column.label(), plan.how_to_choose(column, "status")));
  }
}

/// Reads one row, and adds its remarks to the plan.
class ResultRowReader {
 public:
  ResultRowReader(ResultSheet& results, const SheetRow& line, Reading& reading)
      : plan_(results.plan), unclear_(results.unclear), earlier_(results.rows), line_(line), reading_(reading) {}

  /// Returns nothing if the row records no sale.
  std::optional<ResultRow> read() {
    row_ = {.row = line_.number, .lot = lot_number(), .title = cell("title").text, .problem = plan_.fault_of(line_)};
    if (!row_.problem.empty()) return row_;
    read_price();
    read_buyer();
    const bool has_buyer = row_.paddle != 0 || !row_.email.empty();
    if (row_.price == 0 && !has_buyer && row_.problem.empty()) return {};
    if (is_heading_or_total(has_buyer)) {
      plan_.remarks.push_back(phrase("line {0} is a heading or a total, and is skipped", line_.number));
      return {};
    }
    for (const ImportColumn& column : plan_.columns) {
      if (!marks_not_sold(column)) continue;
      plan_.remarks.push_back(phrase("line {0} has {1} under {2}, and is left out as not sold", line_.number,
                                     gavel::quoted(text_in(column)), column.label()));
      contradict_earlier_sale();
      return {};
    }
    for (const ImportColumn& column : plan_.columns) check_status(column);
    if (line_.is_struck) refuse(phrase("the row has struck-through text; delete the row, or remove the strikethrough"));
    if (const Cell lot = cell("lot"); lot.has_fault()) refuse(phrase("lot number: {0}", lot.problem()));
    if (row_.price == 0 || !has_buyer)
      refuse(phrase("a sold lot needs both a price and a buyer; fill in both, or neither"));
    check_currency(cell("currency").text);
    check_currency(plan_.column_for("price")->unit);
    plan_.note_missing_cells(line_);
    return row_;
  }

 private:
  std::string text_in(const ImportColumn& column) const {
    return tidied(std::string(line_.cells.text(column.index)), ' ');
  }

  Cell cell(std::string_view field) const {
    const ImportColumn* column = plan_.column_for(field);
    if (column == nullptr) return {};
    Cell found = line_.cells.at(column->index);
    found.text = text_in(*column);
    return found;
  }

  static bool is_blank(const std::string& text) { return people::means_none(text) || means_not_sold(text); }
  void refuse(const Phrase& problem) {
    if (row_.problem.empty()) row_.problem = problem;
  }

  std::string lot_number() const {
    const Cell lot = cell("lot");
    return with_lot_suffix(read_lot_label(!lot.shown.empty()     ? lot.shown
                                          : !lot.rounded.empty() ? lot.rounded
                                                                 : lot.text),
                           cell("lot_suffix").text)
        .number;
  }

  void read_price() {
    const Cell price = cell("price");
    if (!price.has_fault() && !price.text.starts_with('#') && is_blank(price.text)) return;
    sale::LotTerms terms;
    if (plan_.column_for("price")->per_piece) {
      row_.per_piece = cell("quantity").text.empty();
      if (const auto counted = read_field(*find_field("quantity"), cell("quantity"), terms, reading_); !counted)
        refuse(phrase("invalid quantity: {0}", counted.error()));
    }
    reading_.pieces = terms.quantity;
    if (const auto priced = read_field(*find_field("reserve"), price, terms, reading_); !priced)
      refuse(phrase("invalid price: {0}", priced.error()));
    row_.price = terms.reserve;
    for (const Phrase& warning : std::exchange(reading_.warnings, {})) plan_.note_line(line_.number, warning);
  }

  void check_currency(const std::string& unit) {
    if (unit.empty() || unit == "-") return;
    const auto one = parse_money("1 " + (bare_word(unit) == "euro" ? "EUR" : unit), reading_.currency);
    if (!one || one->currency != reading_.currency)
      refuse(phrase("the sale is in {0}, but the price is in {1}; check that the file is for this sale",
                    reading_.currency.code(), gavel::quoted(unit)));
  }

  void read_buyer() {
    const std::string first_name = cell("first_name").text;
    for (const ImportColumn& column : plan_.columns)
      if (column.field != nullptr && column.field->key == "name" && !is_blank(text_in(column)))
        row_.names.push_back(text_in(column));
    if (row_.names.size() == 1 && !first_name.empty() && !is_among(first_name, row_.names[0]))
      row_.names[0].insert(0, first_name + ' ');
    if (const std::string email = cell("email").text; !is_blank(email)) row_.email = email;
    const std::string buyer = cell("paddle").text;
    if (is_blank(buyer)) return;
    if (row_.email.empty() && buyer.find('@') != std::string::npos) row_.email = buyer;
    sale::Paddle paddle = 0;
    const auto [end, error] =
        std::from_chars(buyer.data() + (buyer.starts_with('#') ? 1 : 0), buyer.data() + buyer.size(), paddle);
    if (error == std::errc() && (*end == '\0' || std::string_view(end) == ".0"))
      row_.paddle = paddle;
    else if (row_.email.empty())
      refuse(phrase("invalid buyer {0}: expected a paddle number or an e-mail address", gavel::quoted(buyer)));
  }

  bool is_heading_or_total(bool has_buyer) const {
    constexpr std::string_view kSums = "total totals subtotal sum raised summe gesamt gesamtsumme zwischensumme";
    const auto& columns = plan_.columns;
    if (has_word(row_.lot, kSums) ||
        std::ranges::all_of(columns, [this](const ImportColumn& one) { return text_in(one) == one.header; }))
      return true;
    return (row_.lot.empty() || has_word(row_.lot, "lots items lose")) && !has_buyer &&
           ((row_.title.empty() && row_.names.empty()) ||
            std::ranges::any_of(columns, [&](const ImportColumn& one) { return has_word(text_in(one), kSums); }));
  }

  bool marks_not_sold(const ImportColumn& column) const {
    if (column.field == nullptr) return false;
    const std::string key(column.field->key);
    const std::string text = text_in(column);
    if (text.empty()) return false;
    if (key == "status" && !parse_yes_no(text).value_or(true)) return true;
    if (key == "not_sold" && parse_yes_no(text).value_or(false)) return true;
    // Pass is also a last name.
    return (is_among(key, "status not_sold price paddle") ||
            (key == "name" && row_.paddle == 0 && row_.email.empty())) &&
           means_not_sold(text);
  }

  /// A report can list a sale, and its cancellation further down.
  void contradict_earlier_sale() {
    for (ResultRow& sold : earlier_)
      if (sold.paddle == row_.paddle && sold.price == row_.price && sold.lot == row_.lot && sold.email == row_.email)
        sold.problem = phrase("line {0} marks this result as not sold; keep one of the rows", line_.number);
  }

  /// No list has every word for "not sold", so an unknown status needs a decision. So does "void" in any other column.
  void check_status(const ImportColumn& column) {
    if (column.ignored) return;
    const std::string text = text_in(column);
    bool is_doubtful = column.field == nullptr &&
                       (means_not_sold(text) || (means_not_sold(status_in_note(text)) && !describes_object(column)) ||
                        (asks_whether_sold(column) && !parse_yes_no(text).value_or(true)));
    if (column.field != nullptr && column.field->key == "not_sold") is_doubtful = !people::means_none(text);
    if (column.field != nullptr && column.field->key == "status") {
      const auto is_tick = [](const std::string& value) { return parse_yes_no(value).value_or(false); };
      is_doubtful =
          text.empty()
              ? std::ranges::any_of(column.samples, is_tick)
              : !is_tick(text) && !is_among(bare_word(text),
                                            "sold soldphone soldbyphone soldroom soldabsentee soldinternet soldonline "
                                            "soldinroom aftersale won winner winning awarded closed ended "
                                            "complete completed ok paid unpaid notpaid partiallypaid awaitingpayment "
                                            "paymentpending invoiced collected pickedup shipped delivered verkauft "
                                            "zuschlag zugeschlagen nachverkauf bezahlt vendu verkocht");
    }
    if (!is_doubtful) return;
    unclear_.insert(column.index);
    const Phrase problem = text.empty()
                               ? phrase("{0} is not ticked, so the lot may not be sold", column.label())
                               : phrase("{0} has {1}, so the lot may not be sold", column.label(), gavel::quoted(text));
    // Leaving out a column of statuses would also sell the lots that it marks as passed.
    if (column.field != nullptr && column.samples.size() > 1)
      refuse(phrase("{0}; write yes or no in that cell, or skip the row", problem));
    else if (column.field == nullptr && asks_whether_sold(column))
      refuse(phrase("{0}; to leave out such rows, {1}, or if they are sold, {2}", problem,
                    plan_.how_to_choose(column, "status"), plan_.how_to_choose(column)));
    else
      refuse(phrase("{0}; correct or skip the row, or if all rows with a price are sold, {1}", problem,
                    plan_.how_to_choose(column)));
  }

  ColumnPlan& plan_;
  std::set<std::size_t>& unclear_;
  std::vector<ResultRow>& earlier_;
  const SheetRow& line_;
  Reading& reading_;
  ResultRow row_;
};

/// The text of a row that has only words, or a title such as "Session 2", in its first cell. Empty for all other rows.
std::string heading_of_results(const SheetRow& line) {
  const std::string text = tidied(std::string(line.cells.text(0)), ' ');
  const bool has_number = text.find_first_of("0123456789") < text.find('(');
  const auto names_part = [](const std::string& word) { return is_among(word, "session day part sitzung tag teil"); };
  return line.cells.filled().size() == 1 && (!has_number || std::ranges::any_of(plain_words(text), names_part)) ? text
                                                                                                                : "";
}

bool heads_unsold_lots(const std::string& heading) {
  std::string status;
  for (const std::string& word : plain_words(heading.substr(0, heading.find('('))))
    if (!is_among(word, "lots items lose with")) status += word;
  return means_not_sold(status) || is_among(status, "unverkaufte nichtverkaufte");
}

char decimal_mark_of_prices(const ColumnPlan& plan, Currency currency) {
  std::vector<std::string> prices;
  for (const SheetRow& line : plan.body())
    if (Cell price = line.cells.at(plan.column_for("price")->index); !price.is_number)
      prices.push_back(std::move(price.text));
  return evident_decimal_mark(prices, currency);
}

}  // namespace

Result<ResultSheet> read_results(const CatalogueFile& file, Currency currency) {
  auto columns = columns_in(file, result_vocabulary());
  if (!columns) return tl::unexpected(columns.error());
  ResultSheet results{*std::move(columns)};
  ColumnPlan& plan = results.plan;
  ask_for_missing_result_columns(plan);
  plan.note_unused_columns();
  note_unused_answers(plan);
  for (const OpenQuestion& question : plan.questions) {
    results.problem.append(question.problem);
    if (question.field.empty()) results.unclear.insert(question.column);
  }
  if (!results.problem.empty()) return results;
  Reading reading{currency, file.decimal_mark != 0 ? file.decimal_mark : decimal_mark_of_prices(plan, currency)};
  std::string unsold_heading;
  for (const SheetRow& line : plan.body()) {
    sheet::stop_if_cancelled();
    if (const std::string heading = heading_of_results(line); !heading.empty())
      unsold_heading = heads_unsold_lots(heading) ? heading : "";
    if (auto row = ResultRowReader(results, line, reading).read()) {
      if (row->problem.empty() && !unsold_heading.empty())
        row->problem = phrase("the row is below {0}, so the lot may not be sold; move or skip the row",
                              gavel::quoted(unsold_heading));
      results.rows.push_back(*std::move(row));
    }
    if (results.rows.size() > sale::kMaxLots)
      return fail(phrase("the file has more results than a sale has lots; check that it is for this sale only"));
  }
  if (reading.needs_decimal_mark)
    plan.remarks.push_back(phrase(
        "the file does not show whether its decimal mark is a point or a comma; {0}",
        advice_for(file.audience, "use --decimal point or --decimal comma", phrase("set it in the import options"))));
  return results;
}

}  // namespace gavel::office
