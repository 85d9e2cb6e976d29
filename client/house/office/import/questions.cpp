#include "client/house/office/import/questions.hpp"

#include <algorithm>
#include <charconv>

#include "common/text/text.hpp"

namespace gavel::office {
namespace {

Result<std::string> choose_field(std::size_t column, const std::string& answer, const ColumnPlan& plan,
                                 CatalogueFile& file, const Vocabulary& vocabulary = lot_vocabulary()) {
  // The header helps to find the header row again. Only the position is exact where headers repeat.
  const std::string& header = plan.columns.at(column).header;
  const bool is_unique = !header.empty() && std::ranges::count(plan.columns, header, &ImportColumn::header) == 1;
  const auto choice = parse_column_choice((is_unique ? header : std::to_string(column + 1)) + "=" + answer, vocabulary);
  if (!choice) return tl::unexpected(choice.error());
  file.choices.push_back(*choice);
  return option_for_column(plan.columns, column, choice->field ? choice->field->key : "");
}

Result<std::string> choose_column(const char* field, const std::string& answer, const ColumnPlan& plan,
                                  CatalogueFile& file, const Vocabulary& vocabulary = lot_vocabulary()) {
  const auto named = plan.columns_named(answer);
  if (named.size() != 1)
    return fail(gavel::quoted(answer) + " does not name exactly one column; type its header or position");
  return choose_field(named.front(), field, plan, file, vocabulary);
}

}  // namespace

std::string prompt_for_column(const OpenQuestion& question, const ColumnPlan& plan) {
  if (!question.field.empty()) return "Type the header or position of the " + question.field + " column:";
  return "Type the field for " + plan.columns.at(question.column).label().text() + ", or 'ignore':";
}

Result<std::string> apply_column_answer(const OpenQuestion& question, const std::string& answer, const ColumnPlan& plan,
                                        CatalogueFile& file, const Vocabulary& vocabulary) {
  if (answer.empty()) return "";
  if (!question.field.empty()) return choose_column(question.field.c_str(), answer, plan, file, vocabulary);
  return choose_field(question.column, answer, plan, file, vocabulary);
}

std::string prompt_for(const OpenQuestion& question, const Comparison& plan) {
  switch (question.kind) {
    case OpenQuestion::Kind::guessed_column:
      return "Press Enter to accept, or type another field or 'ignore':";
    case OpenQuestion::Kind::money_column:
    case OpenQuestion::Kind::contact_column:
    case OpenQuestion::Kind::contradicted_column:
    case OpenQuestion::Kind::rival_column:
    case OpenQuestion::Kind::no_name:
    case OpenQuestion::Kind::no_column:
    case OpenQuestion::Kind::no_title:
      return prompt_for_column(question, plan);
    case OpenQuestion::Kind::no_lot_numbers:
      return "Type its header or position, or 'from " + std::to_string(plan.next_free_number) +
             "' to number the lots in order:";
    case OpenQuestion::Kind::no_start_price:
      return "Type a default start price:";
    case OpenQuestion::Kind::decimal_mark:
      return "Type 'point' if 1,200 is twelve hundred, or 'comma' if 1.200 is:";
  }
  return {};
}

Result<std::string> apply_answer(const OpenQuestion& question, const std::string& answer, const Comparison& plan,
                                 Currency currency, CatalogueFile& file) {
  if (answer.empty()) return "";
  switch (question.kind) {
    case OpenQuestion::Kind::guessed_column:
    case OpenQuestion::Kind::money_column:
    case OpenQuestion::Kind::contact_column:
    case OpenQuestion::Kind::contradicted_column:
    case OpenQuestion::Kind::rival_column:
    case OpenQuestion::Kind::no_name:
    case OpenQuestion::Kind::no_column:
    case OpenQuestion::Kind::no_title:
      return apply_column_answer(question, answer, plan, file, lot_vocabulary());
    case OpenQuestion::Kind::no_lot_numbers: {
      if (!answer.starts_with("from ") || !plan.columns_named(answer).empty())
        return choose_column("lot", answer, plan, file);
      const std::string digits = answer.substr(answer.rfind(' ') + 1);
      std::uint32_t first = 0;
      const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), first);
      if (read.ec != std::errc() || *read.ptr != '\0') return fail(gavel::quoted(digits) + " is not a whole number");
      file.number_from = first;
      return "--number-from " + digits;
    }
    case OpenQuestion::Kind::no_start_price: {
      const auto start = parse_default_start(answer, currency, file.decimal_mark);
      if (!start) return tl::unexpected(start.error());
      file.default_start = *start;
      return "--default-start " + format_amount({*start, currency});
    }
    case OpenQuestion::Kind::decimal_mark:
      if (answer != "point" && answer != "comma") return fail(gavel::quoted(answer) + " is not 'point' or 'comma'");
      file.decimal_mark = answer == "comma" ? ',' : '.';
      return "--decimal " + answer;
  }
  return "";
}

Result<sale::Amount> parse_default_start(const std::string& text, Currency currency, char decimal_mark) {
  sale::LotTerms lot;
  Reading reading{currency, decimal_mark};
  if (auto read = read_field(*find_field("start"), {text}, lot, reading); !read) return tl::unexpected(read.error());
  return lot.start_price.minor;
}

}  // namespace gavel::office
