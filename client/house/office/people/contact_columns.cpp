#include "client/house/office/people/contact_columns.hpp"

#include <algorithm>
#include <set>

#include "common/text/house/bank_details.hpp"

namespace gavel::office {
namespace {

constexpr const char* kContactDigits = "0123456789";

bool has_word_starting_with(const std::string& header, std::string_view stems) {
  for (const std::string& word : plain_words(header))
    for (const std::string& stem : split_at(stems, " "))
      if (word.starts_with(stem)) return true;
  return false;
}

bool mentions_phone(const std::string& text) {
  return has_word(text, "tel tlf tfn ph mob gsm sms cell handy natel movil portable") ||
         has_word_starting_with(text, "phone teleph telefo mobi cellul celul puhelin");
}

bool has_digits_of_phone(const std::string& text) {
  const auto digits = std::ranges::count_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return digits >= 7 && (kinds_of({text}) & (kDates | kUrls | kEmails)) == 0;
}

/// "Tel. 030 1234567" or "555-0109 (home)".
bool is_labelled_phone(const std::string& text) {
  constexpr std::size_t kLongestLabelled = 40;
  return text.size() <= kLongestLabelled && has_digits_of_phone(text) &&
         (mentions_phone(text) || has_word(text, "home work office privat"));
}

/// A column such as "Contact" can have an e-mail address for one person and a phone number for the next.
bool has_contacts_of_kind(const ImportColumn& column, ValueKinds kind) {
  return column.values.are(kEmails | kPhones, 50) && column.values.are(kind, 20);
}

bool looks_like_phones(const ImportColumn& column) {
  const auto& samples = column.samples;
  if (has_word(column.header, "fax telefax pager")) return false;
  if (mentions_phone(column.header) && std::ranges::any_of(samples, has_digits_of_phone)) return true;
  if (std::ranges::all_of(samples, [](const std::string& text) {
        return is_labelled_phone(text) || (text.starts_with('+') && (kinds_of({text}) & kPhones) != 0);
      }))
    return true;
  return has_contacts_of_kind(column, kPhones) &&
         !has_word(column.header,
                   "id leid account konto ref card member membership licence license passport tax steuernummer order "
                   "invoice created updated time timestamp balance total");
}

/// Returns the name in "Vinohradská 3a" or "4 Kings Row". Empty if the text is not a name with a house number.
std::string street_name_in(const std::string& text) {
  constexpr std::size_t kShortestName = 6;
  constexpr std::size_t kLongestName = 40;
  const std::size_t first = text.find_first_of(kContactDigits);
  if (first == std::string::npos || (first > 0 && text[first - 1] != ' ')) return {};
  const std::size_t end = std::min(text.find_first_not_of(kContactDigits, first), text.size());
  std::string name = tidied(first == 0 ? text.substr(end) : text.substr(0, first), ' ');
  const bool has_shape =
      end - first <= 3 && (first == 0 ? name.find(' ') != std::string::npos : text.size() - end <= 4);
  if (!has_shape || name.size() < kShortestName || name.size() > kLongestName || (name[0] >= 'a' && name[0] <= 'z') ||
      name.find_first_of(kContactDigits) != std::string::npos ||
      has_word(name, "january february august september october november december lot lots table sale"))
    return {};
  return name;
}

bool looks_like_addresses(const ImportColumn& column) {
  if (column.values.are(kAddresses, 40)) return true;
  if (has_word_starting_with(column.header,
                             "addr adres anschrift osoite indirizzo direcci endereco morada domicil ulic") &&
      std::ranges::any_of(column.samples, [](const std::string& text) {
        return kinds_of({text}) == 0 && text.find_first_of(kContactDigits) != std::string::npos;
      }))
    return true;
  // Streets differ in their names, and values such as "Section 3" only in their numbers.
  std::set<std::string> names;
  for (const std::string& text : column.samples) names.insert(street_name_in(text));
  return names.size() > 1 && names.size() == column.samples.size() && !names.contains("");
}

/// A country's prefix, and then 8 to 12 characters that are mostly digits.
bool has_shape_of_vat_number(const std::string& text) {
  std::string word = bare_word(text);
  if (word.starts_with("che")) word = word.substr(0, 12);
  return word.size() >= 10 && word.size() <= 14 && has_digits_of_phone(word) &&
         word.find_first_of(kContactDigits) <= 4 &&
         is_among(word.substr(0, 2),
                  "at be bg ch cy cz de dk ee el es fi fr gb hr hu ie it lt lu lv mt nl no pl pt ro se si sk xi");
}

}  // namespace

bool looks_like_contacts(const ImportColumn& column, ValueKinds kind) {
  if (kind == kPhones) return looks_like_phones(column);
  return kind == kAddresses ? looks_like_addresses(column) : has_contacts_of_kind(column, kind);
}

bool looks_like_vat_numbers(const ImportColumn& column, const ColumnPlan& plan) {
  constexpr std::size_t kMostJudged = 200;
  const std::string header = bare_word(column.header);
  const bool is_named = has_word(column.header, "vat tva iva btw mva moms alv nip nif cif dic cvr abn gst gstin") ||
                        header.starts_with("ust") || header.starts_with("mwst") || header.starts_with("moms") ||
                        header.starts_with("umsatzsteuer") ||
                        (!plan.supplies("vat_number") && is_among(header, "taxid taxno taxnumber"));
  std::size_t judged = 0;
  std::size_t found = 0;
  for (const SheetRow& row : plan.body()) {
    const std::string text(row.cells.text(column.index));
    if (text.find_first_of("123456789") == std::string::npos) continue;
    if (has_shape_of_vat_number(text) || (is_named && has_digits_of_phone(text))) ++found;
    if (++judged == kMostJudged) break;
  }
  return found > 0 && 4 * found >= judged;
}

bool looks_like_ibans(const ImportColumn& column) {
  return std::ranges::any_of(column.samples, [](const std::string& text) {
    const std::string word = bare_word(text);
    return word.size() >= 15 && word.size() <= 31 && word.find_first_of(kContactDigits) == 2 && word[3] <= '9' &&
           !people::is_mistyped_iban(word, kFirstLevel);  // A wrong length is reported for its row.
  });
}

}  // namespace gavel::office
