#include "client/house/office/import/result_columns.hpp"

#include <algorithm>
#include <array>

#include "client/house/office/import/lot_label.hpp"
#include "client/house/office/import/price_columns.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/text/text.hpp"

namespace gavel::office {
namespace {

/// The headers of lots are recognized too, for the fields that both have.
constexpr std::array kResultFields{
    LotField{.key = "lot", .names = "lotnumber lotno lotnum los losnummer losnr"},
    LotField{.key = "price",
             .type = FieldType::amount,
             .names = "hammer hammerprice hammeramount hammervalue saleprice saleamount sellingprice soldprice "
                      "soldamount soldfor soldat pricesold winningbid winningbidamount winningamount winningprice "
                      "finalbid finalbidamount finalprice closingbid zuschlag zuschlagspreis zuschlagpreis hammerpreis "
                      "preis hamerprijs prixmarteau adjudication"},
    LotField{.key = "paddle",
             .names = "paddlenumber paddleno paddlenr winningpaddle buyerpaddle buyernumber buyerno biddernumber "
                      "bidderno biddernum winnerno winnernumber winningbidderno winningbiddernumber bidcard bidcardno "
                      "winnerbiddernumber bieternummer bieternr kaeufernr kaeufernummer"},
    LotField{
        .key = "email",
        .names =
            "emailaddress mail buyeremail buyeremailaddress bidderemail winneremail winningbidderemail emailadresse"},
    LotField{.key = "name",
             .names = "customer client guest kunde buyername biddername winnername winningbiddername purchasername "
                      "guestname customername fullname "
                      "lastname last buyerlastname bidderlastname winnerlastname surname nachname"},
    LotField{.key = "first_name",
             .names = "firstname first buyerfirstname bidderfirstname winnerfirstname forename vorname"},
    LotField{.key = "title"},
    LotField{.key = "status",
             .names = "lotstatus itemstatus salestatus soldstatus bidstatus result outcome sold issold won reservemet "
                      "verkauft ergebnis"},
    LotField{.key = "not_sold"},
    LotField{.key = "currency"},
    LotField{.key = "quantity"},
    LotField{.key = "lot_suffix"}};

/// Only the values show whether such a column has paddles, names or e-mail addresses.
constexpr std::string_view kBuyerHeaders =
    "buyer bidder winner winningbidder highbidder purchaser soldto wonby bieter kaeufer";
constexpr std::string_view kChargeWords =
    "premium bp vat tax fee fees commission shipping total gross aufgeld mwst ust brutto gesamt frais";

const LotField* result_field(std::string_view key) {
  const auto* found = std::ranges::find(kResultFields, key, &LotField::key);
  return found == kResultFields.end() ? nullptr : found;
}

/// Drops the notes that leave a price the hammer price: its currency, "each" and "excl. premium".
std::string without_price_notes(const std::string& header, const std::string& unit) {
  const bool includes_some = has_word(header, "incl including includes inc inkl with mit");
  std::string rest;
  for (const std::string& word : plain_words(header)) {
    if (!includes_some && is_among(word, "excl excluding ex exc exkl without before ohne zzgl")) break;
    if (word != bare_word(unit) && !is_among(word, "in euro each ea per unit piece item lot net netto hammer"))
      rest += word;
  }
  return has_word(header, "hammer") ? "hammer" + rest : rest;
}

ColumnName recognize_result_column(const std::string& header) {
  constexpr std::size_t kLongestResultHeader = 200;
  if (header.size() > kLongestResultHeader) return {};
  const ColumnName of_lots = recognize_column(header);
  std::string spelled = header;
  replace_all(spelled, "#", " no");
  for (const char* possessive : {"'s", "’s"}) replace_all(spelled, possessive, "");
  const std::string word = bare_word(spelled.substr(0, spelled.find('(')));
  const std::string price = without_price_notes(spelled, of_lots.unit);
  for (const LotField& field : kResultFields)
    if (const std::string& name = field.is_money ? price : word; name == field.key || is_among(name, field.names))
      return {&field, Match::name, of_lots.unit, of_lots.per_piece};
  if (is_among(word, kBuyerHeaders)) return {result_field("paddle"), Match::vague_name};
  if (is_among(word, "itemno itemnumber")) return {result_field("lot"), Match::words};
  if (word == "item") return {result_field("lot"), Match::vague_name};
  if (word != "nobids" && means_not_sold(word)) return {result_field("not_sold"), Match::words};
  if (of_lots.field != nullptr && word != "id") {
    if (of_lots.field->key == "description") return {result_field("title"), Match::vague_words};
    if (const LotField* field = result_field(of_lots.field->key)) return {field, of_lots.match};
  }
  // Estimates, reserves and charges are never offered as the hammer price.
  return {.unit = of_lots.unit,
          .per_piece = of_lots.per_piece,
          .is_money_term = (of_lots.field != nullptr && of_lots.field->is_money) || has_word(header, kChargeWords)};
}

ValueKinds wrong_for_result_field(const ImportColumn& column) {
  const std::string key(column.field->key);
  if (is_among(key, "lot price title quantity")) return lot_vocabulary().wrong_kinds(column);
  if (key == "paddle") return kAmounts | kDates | kUrls;
  if (key == "email") return kAnswers | kNumbers | kDates;
  return key == "name" ? kAnswers | kNumbers | kAmounts | kDates : 0;
}

/// Headers such as "Item", "Winner" and "Sold" mean different fields in different files.
const LotField* field_by_values(const ImportColumn& column, const ColumnPlan& plan) {
  const std::string_view key = column.field->key;
  const ColumnValues& values = column.values;
  if (key == "lot" && bare_word(column.header) == "item" &&
      std::ranges::none_of(column.samples, [](const std::string& text) {
        return kinds_of({text}) != kWords && sale::is_lot_number(read_lot_label(text).number);
      }))
    return result_field("title");
  if (key == "title" && is_among(bare_word(column.samples.front()), "mr mrs ms miss dr prof")) return nullptr;
  if (key == "status" && values.are(kDates)) return nullptr;
  if (key == "status" && has_word(column.header, "sold result ergebnis") && values.are(kNumbers | kAmounts, 30) &&
      std::ranges::count(column.samples, "1") == 0)
    return plan.supplies("price") ? nullptr : result_field("price");
  if (key != "paddle" || column.match != Match::vague_name) return column.field;
  const bool has_rival = std::ranges::count(plan.columns, column.field, &ImportColumn::field) > 1;
  if (has_rival ? values.are(kNumbers, 50) : values.are(kNumbers | kCodes, 1)) return column.field;
  if (values.are(kEmails, 30)) return result_field("email");
  return result_field(values.are(kAnswers) ? "status" : "name");
}

void refine_result_columns(ColumnPlan& plan) {
  for (ImportColumn& column : plan.columns)
    if (column.field != nullptr && column.match != Match::mapped && !column.samples.empty())
      column.field = field_by_values(column, plan);
}

/// A plain "Price" can be a list price or a start price, so another column of amounts may have the result.
bool may_be_hammer_price(const ImportColumn& column, const ImportColumn* price, const ColumnPlan& plan) {
  const bool is_unexplained_total =
      bare_word(column.header) == "total" && std::ranges::count_if(plan.columns, [](const ImportColumn& one) {
                                               return has_word(one.header, kChargeWords);
                                             }) == 1;
  return price != nullptr && price->match != Match::mapped &&
         (price->samples.empty() || is_among(without_price_notes(price->header, price->unit), "price preis")) &&
         (column.named == nullptr || column.named->key == "status") &&
         (!column.is_money_term || is_unexplained_total) && !names_measure(column.header) &&
         column.values.are(kNumbers | kAmounts, 30) && !column.values.are(kPhones) &&
         !has_word(column.header, "invoice cost plz postal row line session seller consignor vendor");
}

void question_result_column(ColumnPlan& plan, const ImportColumn& column) {
  if (column.field != nullptr) return;
  if (const ImportColumn* price = plan.column_for("price"); may_be_hammer_price(column, price, plan))
    plan.ask_about(column, OpenQuestion::Kind::money_column,
                   phrase("{0} may have the hammer prices instead of {1}, for example {2}", column.label(),
                          price->label(), column.example()),
                   "price");
  if (!plan.supplies("email") && column.values.are(kEmails, 50) &&
      !has_word(column.header, "seller consignor vendor donor einlieferer"))
    plan.ask_about(
        column, OpenQuestion::Kind::contact_column,
        phrase("{0} may have the buyers' e-mail addresses, for example {1}", column.label(), column.example()),
        "email");
}

}  // namespace

const Vocabulary& result_vocabulary() {
  static const Vocabulary kVocabulary{kResultFields,          recognize_result_column, "lot",
                                      "name status not_sold", wrong_for_result_field,  refine_result_columns,
                                      question_result_column, "lot price paddle"};
  return kVocabulary;
}

void ask_for_missing_result_columns(ColumnPlan& plan) {
  constexpr auto kMissing = OpenQuestion::Kind::no_column;
  if (plan.column_for("lot") == nullptr)
    plan.ask_for_column(kMissing, phrase("no column has the lot numbers"), "lot", kNumbers | kCodes);
  if (plan.column_for("price") == nullptr) {
    plan.ask_for_column(kMissing, phrase("no column has the price at the hammer, without premium and tax"), "price",
                        kNumbers | kAmounts);
    if (std::ranges::any_of(plan.columns,
                            [](const ImportColumn& one) { return has_word(one.header, "realized realised paid"); }))
      plan.questions.back().problem.append(phrase("(a realized or paid price usually includes the premium)"), " ");
  }
  const bool has_buyers = plan.supplies("price") && std::ranges::any_of(plan.columns, &ImportColumn::is_open)
                              ? plan.supplies("paddle") || plan.supplies("email")
                              : plan.column_for("paddle") != nullptr || plan.column_for("email") != nullptr;
  if (!has_buyers)
    plan.ask_for_column(kMissing, phrase("no column has the paddle or the e-mail address of the buyer"), "paddle",
                        kNumbers);
}

std::string status_in_note(const std::string& note) {
  constexpr std::size_t kLongestNote = 200;
  if (note.size() > kLongestNote) return {};
  std::string status;
  for (const std::string& piece :
       split_at(note.substr(0, note.find_first_of("-:,;(", note.find_first_not_of("-( "))), " ")) {
    const std::string word = bare_word(piece);
    if (is_among(word, "by before after due vom durch wegen")) break;
    if (!is_among(word, "this the lot lots item items bid is was has been from sale auction los lose wurde"))
      status += word;
  }
  return status;
}

bool describes_object(const ImportColumn& column) {
  return has_word(column.header,
                  "provenance history literature exhibited markings postmark restrictions expiry expiration validity "
                  "provenienz herkunft literatur") &&
         !has_word(column.header, "status bid sale lot");
}

bool means_not_sold(const std::string& text) {
  constexpr std::size_t kLongestStatus = 200;
  constexpr std::string_view kNotSold =
      "unsold notsold nosale didnotsell pass passed passedin nobid nobids nobidsreceived rnm nobidder nowinner "
      "boughtin reservenotmet "
      "belowreserve withdrawn cancelled canceled salecancelled void voided rescinded refunded unverkauft nichtverkauft "
      "keingebot keinegebote keinzuschlag rueckgang zurueckgezogen storniert storno invendu onverkocht";
  // A reason can follow, as in "Void - entered twice".
  return text.size() <= kLongestStatus && (is_among(bare_word(text), kNotSold) ||
                                           is_among(bare_word(text.substr(0, text.find_first_of("-:,;("))), kNotSold));
}

}  // namespace gavel::office
