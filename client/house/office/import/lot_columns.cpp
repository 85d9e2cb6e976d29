// What the column matcher knows about the values of a lot's fields.
#include <algorithm>

#include "client/house/office/import/cell_values.hpp"
#include "client/house/office/import/price_columns.hpp"
#include "common/text/text.hpp"

namespace gavel::office {
namespace {

bool has_vague_header(const ImportColumn& column) { return column.match <= Match::vague_name; }

ValueKinds wrong_for_lot_field(const ImportColumn& column) {
  const std::string key(column.field->key);
  constexpr ValueKinds kNeverText = kAnswers | kAmounts | kUrls;
  if (column.field->is_money) return kAnswers | kDates | kUrls | kEmails;
  if (key == "lot")
    return kNeverText | kEmails | (has_word(column.header, "id objectid itemid lotid") ? kDatabaseIds : 0);
  if (key == "title") return kAnswers | kUrls | kEmails | (has_vague_header(column) ? kNumbers | kAmounts | kDates : 0);
  if (is_among(key, "seller maker category quantity")) return kNeverText;
  if (is_among(key, "premium commission")) return kAnswers | kAmounts;
  return key == "picture" ? kAnswers : 0;
}

/// In a catalogue of silver or porcelain, "Marks" describes hallmarks. Gavel's own export spells the header "marks".
bool describes_hallmarks(const ImportColumn& column) {
  constexpr std::size_t kLongestSymbol = 3;
  return column.match == Match::words && column.field->key == "marks" && column.header != "marks" &&
         std::ranges::any_of(column.samples,
                             [](const std::string& text) { return bare_word(text).size() > kLongestSymbol; });
}

void ask_about_guess(ColumnPlan& plan, const ImportColumn& column) {
  plan.ask_about(column, OpenQuestion::Kind::guessed_column,
                 phrase("{0} is read as the public {1}, for example {2}", column.label(),
                        Phrase::field(column.field->key), column.example()));
}

void guess_field(ColumnPlan& plan, ImportColumn& column, const char* field) {
  column.field = find_field(field);
  column.match = Match::words;
  ask_about_guess(plan, column);
}

/// "Wine Name" names the goods, but "Client Name" is private. An unknown word counts only if nothing else has titles.
void find_title_column(ColumnPlan& plan) {
  if (plan.column_for("title") != nullptr) return;
  std::vector<ImportColumn*> goods;
  std::vector<ImportColumn*> unknown;
  for (ImportColumn& column : plan.columns) {
    if (!column.is_open() || column.values.are(kNumbers | kAmounts | kAnswers | kUrls | kEmails | kDates) ||
        !has_word(column.header, "name title"))
      continue;
    if (plain_words(column.header).size() == 2 &&
        (has_word(column.header, "wine whisky book coin stamp card horse watch artwork painting asset listing prize") ||
         (has_word(column.header, "car vehicle") && has_word(column.header, "name"))))
      goods.push_back(&column);
    else if (!has_word(column.header,
                       "first last full given family user client customer contact buyer bidder winner owner seller "
                       "consignor vendor donor sponsor company business file image sale auction event location status"))
      unknown.push_back(&column);
  }
  if (goods.empty() && plan.column_for("description") == nullptr) goods = unknown;
  if (goods.size() == 1) guess_field(plan, *goods.front(), "title");
}

/// Charities head this column "Type", "Section" or "Auction", so its values identify it. "Status" is about a web site.
void find_live_column(ColumnPlan& plan) {
  const auto is_format = [](const std::string& text) { return live_or_timed(text).has_value(); };
  for (ImportColumn& column : plan.columns) {
    const bool is_free = column.is_open() || (column.field == find_field("category") && has_vague_header(column));
    if (plan.column_for("live") != nullptr || !is_free || has_word(column.header, "status state") ||
        std::ranges::count_if(column.samples, is_format) < 2)
      continue;
    column.field = find_field("live");
    column.match = Match::words;
  }
}

/// Beside "lot_id" or "lot_number_text", a plain "ID" is the database's own.
void prefer_lot_over_id(ColumnPlan& plan) {
  const auto is_lot = [](const ImportColumn& column) {
    return column.field == find_field("lot") && !column.samples.empty();
  };
  const bool has_better = std::ranges::any_of(
      plan.columns, [&](const ImportColumn& column) { return is_lot(column) && has_word(column.header, "lot"); });
  for (ImportColumn& column : plan.columns)
    if (has_better && is_lot(column) && column.match == Match::vague_words && !has_word(column.header, "lot"))
      column.unmap();
}

/// An "ID" that begins at 4411 is the database's own if another column counts the rows from 1.
void question_id_beside_count(ColumnPlan& plan) {
  const ImportColumn* id = plan.column_for("lot");
  if (id == nullptr || !has_vague_header(*id) || !has_word(id->header, "id") || id->samples.empty() ||
      id->samples.front().size() < 3)
    return;
  const auto counts_rows = [&plan](const ImportColumn& column) {
    const auto top = plan.body().first(std::min<std::size_t>(plan.body().size(), 5));
    std::size_t count = 0;
    return column.is_open() && top.size() > 1 && std::ranges::all_of(top, [&](const SheetRow& row) {
             return row.cells.text(column.index) == std::to_string(++count);
           });
  };
  if (const auto found = std::ranges::find_if(plan.columns, counts_rows); found != plan.columns.end())
    plan.ask_about(*found, OpenQuestion::Kind::contradicted_column,
                   phrase("{0} looks more like the lot numbers than {1}", found->label(), id->label()), "lot");
}

/// A database exports "has a reserve" as 1 or 0.
bool has_flags_for_prices(const ImportColumn& column) {
  return column.field != nullptr && column.match != Match::mapped &&
         is_among(std::string(column.field->key), "reserve buy_now") && column.samples.size() == 2 &&
         is_among(column.samples[0] + '/' + column.samples[1], "0/1 1/0");
}

/// A donor is a seller who gets no proceeds.
void separate_donors(ColumnPlan& plan, ImportColumn& column) {
  if (column.field != find_field("seller") || has_word(column.header, "consignor consigner seller vendor") ||
      !has_word(column.header, "donor donors donorname donated donatedby spender gespendet"))
    return;
  if (column.match != Match::mapped)
    column.field = find_field("donor");
  else
    plan.remarks.push_back(phrase("{0} is read as the seller, who is paid out; for donated lots, {1}", column.label(),
                                  plan.how_to_choose(column, "donor")));
}

void refine_lot_columns(ColumnPlan& plan) {
  for (ImportColumn& column : plan.columns) {
    separate_donors(plan, column);
    if (describes_hallmarks(column)) column.unmap();
    if (!has_flags_for_prices(column)) continue;
    column.contradiction = kAnswers;
    column.unmap();
  }
  prefer_lot_over_id(plan);
  find_live_column(plan);
  find_title_column(plan);
}

/// A vague header can put a consignor's name or a private valuation on the public page.
bool is_doubtful_guess(const ImportColumn& column, const ColumnPlan& plan) {
  if (!has_vague_header(column)) return false;
  if (column.field->key == "lot") return has_word(column.header, "id") || column.values.are(kDatabaseIds);
  if (column.field->key == "title")
    return is_among(bare_word(column.header), "name item") && plan.column_for("description") != nullptr;
  return column.field->key == "fair_value";
}

/// Other percentages, such as the strength of a whisky, are harmless.
bool has_fee_rates(const ImportColumn& column) {
  return column.values.are(kPercentages) && has_word(column.header,
                                                     "comm commissie commissione comision comissao kommission provisie "
                                                     "provvigione prowizja courtage opgeld diritti moms rate");
}

/// Words, dates and ticks set no amount, unless they say which lots bear VAT or a royalty.
bool may_set_terms(const ImportColumn& column) {
  if (column.values.empty()) return false;
  return !column.values.are(kWords | kDates | kAnswers | kUrls | kEmails, 100) ||
         has_word(column.header, "vat gst mwst ust tva iva btw margin resale arr royalty droit folgerecht");
}

/// The fields that the values could be, and that no other column supplies.
std::string fitting_money_fields(const ImportColumn& column, const ColumnPlan& plan) {
  const std::string& header = column.header;
  const char* fitting = "start estimate buy_now fair_value reserve";
  if (has_word(header, "resale arr royalty droit folgerecht tax taxes taxrate vat gst mwst ust tva surcharge deposit"))
    fitting = "";
  else if (column.values.are(kPercentages) || has_word(header, "rate premium commission fee"))
    fitting = column.values.are(kAmounts) || !column.unit.empty() ? "" : "premium commission";
  else if (has_word(header, "increment raise"))
    fitting = "steps";
  else if (names_lower_limit(header) || has_word(header, "reserve"))
    fitting = "reserve";
  std::string fields;
  for (const std::string& field : split_at(fitting, " "))
    if (!plan.supplies(field) && (field != "estimate" || !plan.supplies("estimate_low")))
      fields.append(field).append(" ");
  return column.named != nullptr ? std::string(column.named->key) : fields;
}

void question_lot_column(ColumnPlan& plan, const ImportColumn& column) {
  using enum OpenQuestion::Kind;
  if (column.field != nullptr) {
    if (column.field->key == "lot") question_id_beside_count(plan);
    if (is_doubtful_guess(column, plan)) ask_about_guess(plan, column);
  } else if ((column.is_money_term || has_fee_rates(column)) && column.contradiction == 0) {
    if (may_set_terms(column))
      plan.ask_about(column, money_column,
                     phrase("{0} looks like a money term but is not mapped to a field", column.label()),
                     fitting_money_fields(column, plan));
  } else if (looks_like_prices(column, plan)) {
    plan.ask_about(column, money_column,
                   phrase("{0} is not mapped to a field but looks like {1}, for example {2}", column.label(),
                          phrase("prices"), column.example()),
                   fitting_money_fields(column, plan));
  }
}

}  // namespace

const Vocabulary& lot_vocabulary() {
  static const Vocabulary kVocabulary{
      lot_fields(),        recognize_column, "lot", "", wrong_for_lot_field, refine_lot_columns,
      question_lot_column, "lot title start"};
  return kVocabulary;
}

}  // namespace gavel::office
