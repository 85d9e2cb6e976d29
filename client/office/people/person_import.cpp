#include "client/office/people/person_import.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <span>

#include "client/office/people/person_columns.hpp"
#include "client/office/people/person_search.hpp"
#include "common/text/person_details.hpp"
#include "common/text/text.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

/// The cells of a row that are not empty, by field.
using Values = std::map<std::string, std::string, std::less<>>;

void append_value(Values& values, const char* to, const char* separator, const char* from) {
  const auto part = values.extract(from);
  if (!part || part.mapped() == "-") return;
  std::string& whole = values[to];
  whole.append(whole.empty() ? "" : separator).append(part.mapped());
}

/// Some programs write a column of digits as floating-point numbers: "101.0", or "4.94511E+10" with digits lost.
Result<void> restore_digits(std::string& text) {
  if (text.empty() || text.find_first_not_of("0123456789.,Ee+") != std::string::npos) return {};
  if (text.find("E+") != std::string::npos || text.find("e+") != std::string::npos)
    return fail(gavel::quoted(text) + " may have lost digits; format the column as text, and export the file again");
  if (text.ends_with(".0") && text.find_first_not_of("0123456789") == text.size() - 2) text.resize(text.size() - 2);
  return {};
}

Result<Values> values_in(const Line& line, const ColumnPlan& plan) {
  if (!line.fault.empty()) return fail(line.fault);
  Values values;
  for (const ImportColumn& column : plan.columns) {
    if (column.index >= line.cells.size() || column.field == nullptr) continue;
    const Cell& cell = line.cells[column.index];
    if (!cell.fault.empty()) return fail(column.label() + ": " + cell.fault);
    const std::string_view key = column.field->key;
    const bool multiline = key == "notes" || key.ends_with("_street");
    std::string text = tidied(cell.shown.empty() ? cell.text : cell.shown, multiline ? '\n' : ' ');
    if (key == "paddle" || key == "reference" || key == "phone" || key.ends_with("_postcode"))
      if (const auto restored = restore_digits(text); !restored)
        return fail(column.label() + ": " + restored.error().message);
    if (!text.empty()) values.emplace(key, normalized_detail(key, unicode::normalized(text, unicode::Form::nfc)));
  }
  // Beside a column of first names, "Name" holds the last name.
  if (plan.column_for("first_name") != nullptr && plan.column_for("last_name") == nullptr)
    append_value(values, "last_name", "", "name");
  if (!values.contains("name")) {
    append_value(values, "name", " ", "first_name");
    append_value(values, "name", " ", "last_name");
  }
  append_value(values, "billing_street", "\n", "billing_street_2");
  append_value(values, "delivery_street", "\n", "delivery_street_2");
  return values;
}

/// Returns the keys of the fields that have changed.
std::string apply_values(const Values& values, people::Put& put) {
  std::string changed;
  const auto apply = [&](std::string_view key, std::string& stored) {
    const auto given = values.find(key);
    if (given == values.end()) return;
    const std::string value = given->second == "-" ? "" : given->second;
    if (std::exchange(stored, value) != value) changed.append(changed.empty() ? "" : ", ").append(key);
  };
  for (const people::DetailField& field : people::kDetailFields) apply(field.key, field.in(put.details));
  apply("reference", put.staff.reference);
  apply("notes", put.staff.notes);
  return changed;
}

Result<sale::Paddle> paddle_in(const Values& values) {
  const auto given = values.find("paddle");
  if (given == values.end() || given->second == "-") return 0;
  const std::string& text = given->second;
  sale::Paddle paddle = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), paddle);
  if (read.ec == std::errc() && *read.ptr == '\0' && paddle >= 1 && paddle <= sale::kMaxPaddle) return paddle;
  return fail("invalid paddle " + gavel::quoted(text) + ": expected a number from 1 to " +
              std::to_string(sale::kMaxPaddle));
}

class PeoplePlanner {
 public:
  PeoplePlanner(const std::vector<people::Person>& present, const std::vector<sale::BidderEntry>* bidders)
      : present_(present), bidders_(bidders) {
    for (const people::Person& person : present) {
      index_.add(person.details);
      if (!person.staff.reference.empty()) by_reference_.emplace(person.staff.reference, &person);
    }
  }

  Result<void> plan(const Values& values, PersonLine& line) {
    apply_values(values, line.put);
    const auto paddle = bidders_ != nullptr ? paddle_in(values) : Result<sale::Paddle>(0);
    if (!paddle) return tl::unexpected(paddle.error());
    line.paddle = *paddle;
    if (const std::string& reference = line.put.staff.reference; !reference.empty()) {
      if (const auto [first, is_new] = references_.emplace(reference, line.number); !is_new)
        return fail("line " + std::to_string(first->second) + " has the same reference");
      if (by_reference_.count(reference) > 1) return fail("several people have this reference; merge them first");
    }
    const auto similar = index_.similar_to(line.put.details);
    const people::Person* person = match(line, similar);
    if (person != nullptr) {
      if (!matched_.insert(person->id).second) return fail("an earlier line is person " + std::to_string(person->id));
      line.put = {person->id, person->revision, person->details, person->staff};
      line.words = apply_values(values, line.put);
    } else if (line.put.details.name.empty() && line.put.details.company.empty()) {
      return fail("a new person needs a name or a company");
    }
    if (const auto refused = people::check(line.put.details)) return fail(refused->message);
    if (const auto refused = people::check(line.put.staff)) return fail(refused->message);
    if (auto free = claim_paddle(line, person); !free) return free;
    line.finding = person == nullptr ? Finding::added : line.words.empty() ? Finding::same : Finding::changed;
    if (person == nullptr) note_new(line, similar);
    return {};
  }

 private:
  const sale::BidderEntry* registration(const people::Person* person) const {
    return person != nullptr && bidders_ != nullptr ? registration_of(*person, *bidders_) : nullptr;
  }

  const people::Person* match(const PersonLine& line, const std::vector<Resemblance>& similar) const {
    const std::string& reference = line.put.staff.reference;
    if (const auto found = by_reference_.find(reference); found != by_reference_.end()) return found->second;
    for (const Resemblance& one : similar) {
      if (one.index >= present_.size() || !one.same_name) continue;
      const people::Person& person = present_[one.index];
      if (matched_.contains(person.id) || (!reference.empty() && !person.staff.reference.empty())) continue;
      if (one.same_contact) return &person;
      const sale::BidderEntry* entry = registration(&person);
      if (entry != nullptr && line.paddle != 0 ? entry->paddle == line.paddle : person.details == line.put.details)
        return &person;
    }
    return nullptr;
  }

  Result<void> claim_paddle(PersonLine& line, const people::Person* person) {
    if (bidders_ == nullptr) return {};
    const sale::BidderEntry* entry = registration(person);
    const bool keeps_paddle = entry != nullptr && (line.paddle == 0 || line.paddle == entry->paddle);
    if (person != nullptr && !keeps_paddle) line.words.append(line.words.empty() ? "" : ", ").append("paddle");
    if (line.paddle == 0) return {};
    if (const auto [first, is_new] = paddles_.emplace(line.paddle, line.number); !is_new)
      return fail("line " + std::to_string(first->second) + " has the same paddle");
    if (keeps_paddle || line.paddle > bidders_->size() || (*bidders_)[line.paddle - 1].name.empty()) return {};
    return fail("paddle " + std::to_string(line.paddle) + " belongs to " + (*bidders_)[line.paddle - 1].name);
  }

  void note_new(PersonLine& line, const std::vector<Resemblance>& similar) {
    if (!similar.empty()) {
      const std::size_t index = similar.front().index;
      line.words = "may duplicate " +
                   (index < present_.size() ? "person " + std::to_string(present_[index].id)
                                            : "line " + std::to_string(new_lines_[index - present_.size()])) +
                   ": " + similar.front().reason;
    }
    index_.add(line.put.details);
    new_lines_.push_back(line.number);
  }

  const std::vector<people::Person>& present_;
  const std::vector<sale::BidderEntry>* bidders_;
  DuplicateIndex index_;  ///< The stored people, followed by the new ones.
  std::vector<std::size_t> new_lines_;
  std::multimap<std::string, const people::Person*> by_reference_;
  std::set<people::PersonId> matched_;
  std::map<std::string, std::size_t> references_;  ///< The line that has each one.
  std::map<sale::Paddle, std::size_t> paddles_;
};

bool repeats_header(const PersonLine& line, const ColumnPlan& plan) {
  return std::ranges::equal(line.cells, plan.columns, {}, {}, &ImportColumn::header);
}

/// A row of punctuation, or a last row with only a word such as "Total" and numbers.
bool is_rule_or_total(const PersonLine& line, bool is_last) {
  std::string all;
  for (const std::string& cell : line.cells) all += cell;
  if (!unicode::is_ascii(all)) return false;
  std::string word = bare_word(all);
  if (word.empty()) return true;
  std::erase_if(word, [](char c) { return c >= '0' && c <= '9'; });
  return is_last && !word.empty() && is_among(word, "total totals grandtotal summe gesamt");
}

}  // namespace

std::size_t PeoplePlan::count(Finding finding) const {
  return static_cast<std::size_t>(std::ranges::count(lines, finding, &PersonLine::finding));
}

bool PeoplePlan::can_be_imported() const { return count(Finding::bad) == 0 && questions.empty(); }

bool is_registration_of(const people::Person& person, const sale::BidderEntry& entry) {
  if (!person.account.empty() && entry.name == person.account) return true;
  return entry.person != 0 && (entry.person == person.id || std::ranges::count(person.merged_ids, entry.person) > 0);
}

const sale::BidderEntry* registration_of(const people::Person& person, const std::vector<sale::BidderEntry>& bidders) {
  const sale::BidderEntry* found = nullptr;
  for (const sale::BidderEntry& entry : bidders) {
    if (entry.person == person.id) return &entry;
    if (is_registration_of(person, entry)) found = &entry;
  }
  return found;
}

Result<PeoplePlan> compare_people(const CatalogueFile& file, const std::vector<people::Person>& present,
                                  const std::vector<sale::BidderEntry>* bidders) {
  const Vocabulary& vocabulary = person_vocabulary();
  const auto table = table_in(file, vocabulary);
  if (!table) return tl::unexpected(table.error());
  const HeaderRow header = find_header(*table, file.choices, vocabulary);
  if (header.evidence == HeaderRow::Evidence::none)
    return fail("found no header row; add one with column names such as Name, E-mail and Phone");
  auto columns = plan_columns(*table, header, file.choices, false, vocabulary);
  if (!columns) return tl::unexpected(columns.error());
  PeoplePlan plan{*std::move(columns), {}, table->remarks};
  if (std::ranges::none_of(std::array{"name", "last_name", "company", "reference"},
                           [&plan](const char* key) { return plan.column_for(key) != nullptr; }))
    plan.questions.push_back({OpenQuestion::Kind::no_name, "no column has the names", "use --map \"HEADER=name\""});
  if (bidders == nullptr && plan.column_for("paddle") != nullptr)
    plan.remarks.emplace_back("the paddles are not used; to register the people for a sale, add --sale SALE");

  PeoplePlanner planner(present, bidders);
  for (const Line& row : std::span(table->lines).subspan(header.line + 1)) {
    PersonLine line{row.number};
    for (const Cell& cell : row.cells) line.cells.push_back(tidied(cell.text, ' '));
    line.cells.resize(plan.columns.size());
    if (repeats_header(line, plan)) continue;
    const auto values = values_in(row, plan);
    if (values && is_rule_or_total(line, &row == &table->lines.back())) {
      plan.remarks.push_back("line " + std::to_string(row.number) + " is a total or a separator, and is skipped");
      continue;
    }
    const auto planned = values ? planner.plan(*values, line) : tl::unexpected(values.error());
    if (!planned) line.words = planned.error().message;
    plan.lines.push_back(std::move(line));
  }
  if (plan.lines.empty()) return fail("there are no rows below the header");
  return plan;
}

}  // namespace gavel::office
