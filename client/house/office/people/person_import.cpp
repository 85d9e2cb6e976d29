#include "client/house/office/people/person_import.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <span>

#include "client/house/office/import/name_likeness.hpp"
#include "client/house/office/import/result_columns.hpp"
#include "client/house/office/people/person_columns.hpp"
#include "client/house/office/people/person_json.hpp"
#include "client/house/office/people/person_row.hpp"
#include "client/house/office/people/person_search.hpp"
#include "client/house/office/people/repeated_people.hpp"
#include "client/house/office/people/tax_warnings.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "client/print/output.hpp"
#include "common/text/generated_names.hpp"
#include "common/text/house/person_details.hpp"
#include "common/text/house/tax_ids.hpp"
#include "common/text/text.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

using Values = decltype(PersonRow::values);

void apply_row(const PersonRow& row, people::Put& put) {
  const auto apply = [&row](std::string_view key, std::string& stored) {
    if (const auto given = row.values.find(key); given != row.values.end())
      stored = given->second == "-" ? "" : given->second;
  };
  for (const people::DetailField& field : people::kDetailFields) apply(field.key, field.in(put.details));
  apply("reference", put.staff.reference);
  std::string& notes = put.staff.notes;
  apply("notes", notes);
  for (const std::string& line : row.further)
    if (notes.find(line) == std::string::npos) notes.append(notes.empty() ? "" : "\n").append(line);
}

void record_changes(const people::Person& person, PersonLine& line) {
  const auto compare = [&line](std::string_view key, const std::string& before, const std::string& after) {
    if (before == after) return;
    line.changes.push_back(field_change(key, before, after));
    line.words.append(Phrase::field(key), ", ");
  };
  for (const people::DetailField& field : people::kDetailFields)
    compare(field.key, field.of(person.details), field.of(line.put.details));
  compare("reference", person.staff.reference, line.put.staff.reference);
  compare("notes", person.staff.notes, line.put.staff.notes);
}

/// Whether a row with a stored person's reference is another person, as when two lists both count from 1. The other
/// person would get the bids, the invoices and the account.
bool is_another_person(const people::Details& stored, const people::Details& given) {
  bool shares_contact = false;
  bool has_other_contact = false;
  for (const auto& [before, after] : {std::pair(&stored.email, &given.email),
                                      {&stored.phone, &given.phone},
                                      {&stored.billing.street, &given.billing.street}})
    if (!before->empty() && !after->empty())
      (bare_word(*before) == bare_word(*after) ? shares_contact : has_other_contact) = true;
  const bool contacts_conflict = has_other_contact && !shares_contact;
  const bool has_name = !is_provisional_name(stored.name) && stored.name != stored.email;
  const bool by_company = (!has_name || given.name.empty()) && !stored.company.empty() && !given.company.empty();
  const std::string& before = by_company || !has_name ? stored.company : stored.name;
  const std::string& after = by_company || given.name.empty() ? given.company : given.name;
  if (after.empty()) return false;
  if (before.empty()) return contacts_conflict;
  const NameLikeness likeness = compare_names(before, after);
  if (likeness >= NameLikeness::corrected) return likeness != NameLikeness::same && contacts_conflict;
  // The row adds a company to a person, or a person to a company.
  if (!by_company && (!has_name || given.name.empty())) return !shares_contact;
  // A new last name keeps the first name and a contact. A spouse shares the contact, but not the first name.
  const std::string first_name = before.substr(0, before.find(' ') + 1);
  return !shares_contact || first_name.empty() || !after.starts_with(first_name) ||
         first_name.find_first_of(",.") != std::string::npos ||
         before.substr(before.rfind(' ')) == after.substr(after.rfind(' '));
}

std::string filled_value(const PersonRow& row, std::string_view field) {
  const auto given = row.values.find(field);
  return given == row.values.end() || people::means_none(given->second) ? "" : given->second;
}

Result<sale::Paddle> paddle_in(const Values& values) {
  const auto given = values.find("paddle");
  if (given == values.end() || given->second == "-") return 0;
  const std::string& text = given->second;
  sale::Paddle paddle = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), paddle);
  if (read.ec == std::errc() && *read.ptr == '\0' && paddle >= 1 && paddle <= sale::kMaxPaddle) return paddle;
  return fail(phrase("invalid paddle {0}: expected a number from 1 to {1}", gavel::quoted(text), sale::kMaxPaddle));
}

/// Address books and mailing lists have entries without a name.
bool is_address_book(const ColumnPlan& plan) {
  return plan.column_for("first_name") != nullptr || is_mailchimp_export(plan);
}

class PeoplePlanner {
 public:
  PeoplePlanner(const std::vector<people::Person>& present, const std::vector<sale::BidderEntry>* bidders,
                const ColumnPlan& columns, bool may_replace)
      : present_(present),
        bidders_(bidders),
        columns_(columns),
        may_replace_(may_replace),
        is_address_book_(is_address_book(columns)),
        has_donor_ids_(has_donor_ids(columns)) {
    for (const people::Person& person : present) {
      index_.add(person.details);
      by_id_[std::to_string(person.id)] = &person;
      if (person.email_verified && is_generated_name(person.account))
        guests_with_logins_.emplace(name_key(person.details), &person);
      for (const people::PersonId id : person.merged_ids) by_id_[std::to_string(id)] = &person;
      // A stored reference can have the apostrophe of the export that it came from.
      if (const std::string& reference = person.staff.reference; !reference.empty())
        by_reference_.emplace(reference.substr(reference.size() > 1 && reference.front() == '\'' ? 1 : 0), &person);
    }
  }

  Result<void> plan(PersonRow row, PersonLine& line) {
    if (has_donor_ids_) {
      if (const std::string id = filled_value(row, "reference"); !id.empty())
        row.values["reference"] = kDonorPrefix + id;
      if (!can_use_donor_id(row)) row.values.erase("reference");
    }
    const auto identified = person_with_id(row);
    if (!identified) return tl::unexpected(identified.error());
    if (*identified != nullptr) row.values.erase("name");
    line.bank_account = {filled_value(row, "account_holder"), filled_value(row, "bank_account"),
                         filled_value(row, "bank_code")};
    if (row.values.contains("commission")) line.commission = row.values["commission"];
    apply_row(row, line.put);
    const auto paddle = bidders_ != nullptr ? paddle_in(row.values) : Result<sale::Paddle>(0);
    if (!paddle) return tl::unexpected(paddle.error());
    line.paddle = *paddle;
    if (const std::string& reference = line.put.staff.reference; !reference.empty()) {
      if (const auto [first, is_new] = references_.emplace(reference, line.number); !is_new)
        return fail(phrase("line {0} has the same reference", first->second));
      if (by_reference_.count(reference) > 1)
        return fail(phrase("several people have this reference; merge them first"));
    }
    const people::Details given = line.put.details;
    const bool is_nameless = given.name.empty() && given.company.empty();
    if (is_nameless && is_address_book_) line.put.details.name = given.email.empty() ? given.phone : given.email;
    const auto similar = index_.similar_to(line.put.details);
    const people::Person* person = *identified != nullptr ? *identified : match(line, similar);
    line.found_by_number = *identified != nullptr || by_reference_.contains(line.put.staff.reference);
    if (person == nullptr && !present_.empty()) person = match_other_form(row, line, similar, is_nameless);
    if (person != nullptr) {
      if (!matched_.insert(person->id).second) return fail(phrase("an earlier line is person {0}", person->id));
      line.put = {person->id, person->revision, person->details, person->staff};
      apply_row(row, line.put);
      record_changes(*person, line);
      line.replaces = !line.changes.empty() && columns_.column_for("reference") != nullptr &&
                      is_another_person(person->details, given);
      if (line.replaces && !may_replace_)
        return fail(
            phrase("the row would turn person {0} into another person with the same reference; to add a new person, "
                   "change the reference or {1}, or to overwrite the record, {2}",
                   person->id, columns_.how_to_choose(*columns_.column_for("reference")),
                   advice_for(columns_.audience, "use --replace", phrase("allow this in the import options"))));
    } else if (line.put.details.name.empty() && line.put.details.company.empty()) {
      return fail(phrase("a new person needs a name or a company"));
    } else if (has_number_as_name(given)) {
      return fail(phrase("the name is only a number; correct it, or to keep it, {0}",
                         columns_.how_to_choose(*columns_.column_for("name"), "name")));
    }
    for (const auto& [key, address] :
         {std::pair("billing_country", &given.billing), {"delivery_country", &given.delivery}})
      if (address->country.size() > 2)
        return fail(phrase(
            "invalid {0}: {1} is not a known country; use its English name or its two-letter ISO 3166 code, such as DE",
            Phrase::field(key), gavel::quoted(address->country)));
    if (const auto invalid = people::find_invalid_field(line.put.details)) return fail(invalid->why);
    if (const auto invalid = people::find_invalid_field(line.put.staff)) return fail(invalid->why);
    const Phrase old_access = person == nullptr ? advice_on_old_address(given) : Phrase();
    if (const auto free = claim_paddle(line, person); !free) return fail(Phrase(free.error()).append(old_access));
    line.finding = person == nullptr ? Finding::added : line.words.empty() ? Finding::same : Finding::changed;
    if (person == nullptr) note_new(line, similar);
    line.words.append(old_access);
    if (person == nullptr && is_nameless) line.words.append(phrase("has no name, so the contact is used as one"));
    return {};
  }

 private:
  /// The stored person whom the row describes, if any.
  const people::Person* stored_person_in(const PersonRow& row) const {
    PersonLine line;
    apply_row(row, line.put);
    line.paddle = bidders_ != nullptr ? paddle_in(row.values).value_or(0) : 0;
    const auto similar = index_.similar_to(line.put.details);
    const people::Person* person = match(line, similar);
    const bool is_nameless = line.put.details.name.empty() && line.put.details.company.empty();
    return person != nullptr ? person : match_other_form(row, line, similar, is_nameless);
  }

  /// A donor ID can be a spouse's from an earlier list. So it never overrules a match by the other details, and it
  /// finds only a person of the same name.
  bool can_use_donor_id(const PersonRow& row) const {
    const std::string id = filled_value(row, "reference");
    if (id.empty() || !filled_value(row, "person").empty() || by_reference_.count(id) > 1) return false;
    PersonRow without_id = row;
    without_id.values.erase("reference");
    if (const people::Person* known = stored_person_in(without_id)) return stored_person_in(row) == known;
    const auto holder = by_reference_.find(id);
    return holder == by_reference_.end() ||
           name_key(holder->second->details) ==
               name_key({.name = filled_value(row, "name"), .company = filled_value(row, "company")});
  }

  /// The name only checks the ID, which may be that of another house. An export names an account's holder by their
  /// login.
  Result<const people::Person*> person_with_id(const PersonRow& row) const {
    const std::string id = filled_value(row, "person");
    if (id.empty()) return nullptr;
    const Phrase remedy = phrase("correct the row, or if the IDs are not this house's, {0}",
                                 columns_.how_to_choose(*columns_.column_for("person")));
    const auto found = by_id_.find(id);
    if (found == by_id_.end()) return fail(phrase("no person has the ID {0}; {1}", gavel::quoted(id), remedy));
    const people::Person& person = *found->second;
    const std::string name = filled_value(row, row.values.contains("name") ? "name" : "company");
    if (name.empty()) return fail(phrase("a row with a person ID also needs the name or the company; {0}", remedy));
    if (name != person.account && people::id_in(name) == 0 && !may_be_same_person(name, person.details.name) &&
        !may_be_same_person(name, person.details.company))
      return fail(phrase("person {0} is {1}, not {2}; {3}", id, gavel::quoted(display_name(person)),
                         gavel::quoted(name), remedy));
    if (const auto other = by_reference_.find(filled_value(row, "reference"));
        other != by_reference_.end() && other->second != &person)
      return fail(phrase("the reference belongs to person {0}; {1}", other->second->id, remedy));
    return &person;
  }

  /// A name alone identifies no one. Such a row only repeats an earlier import, and gives the person nothing new.
  bool has_same_details(const PersonLine& line, const people::Person& person) const {
    const people::Details& details = line.put.details;
    if (person.details != details) return false;
    if (details != people::Details{.name = details.name} && details != people::Details{.company = details.company})
      return true;
    return line.put.staff.reference.empty() && (bidders_ == nullptr || registration(&person) != nullptr);
  }

  /// A paddle or a customer number has slipped into the column. An address book can name an entry by a phone number.
  bool has_number_as_name(const people::Details& given) const {
    if (is_address_book_ || given.name.empty() || given.name.find_first_not_of("0123456789") != std::string::npos)
      return false;
    const ImportColumn* column = columns_.column_for("name");
    return column != nullptr && column->match != Match::mapped;
  }

  const sale::BidderEntry* registration(const people::Person* person) const {
    return person != nullptr && bidders_ != nullptr ? registration_of(*person, *bidders_) : nullptr;
  }

  /// The holder of an account can type any details. A row is theirs only if it has their verified address, or if it
  /// gives them nothing new.
  bool is_safe_for_account(const PersonLine& line, const people::Person& person) const {
    const people::Put& row = line.put;
    if (person.email_verified && people::email_key(person.details.email) == people::email_key(row.details.email))
      return true;
    const sale::BidderEntry* entry = registration(&person);
    if (bidders_ != nullptr && (entry == nullptr || (line.paddle != 0 && line.paddle != entry->paddle))) return false;
    return row.staff.reference.empty() && (row.staff.notes.empty() || row.staff.notes == person.staff.notes) &&
           std::ranges::all_of(people::kDetailFields, [&](const people::DetailField& field) {
             return field.of(row.details).empty() || field.of(row.details) == field.of(person.details);
           });
  }

  const people::Person* match(const PersonLine& line, const std::vector<Resemblance>& similar) const {
    const std::string& reference = line.put.staff.reference;
    if (const auto found = by_reference_.find(reference); found != by_reference_.end()) return found->second;
    for (const Resemblance& one : similar) {
      if (one.index >= present_.size() || !one.same_name) continue;
      const people::Person& person = present_[one.index];
      const bool has_number = !person.staff.reference.empty() && !person.staff.reference.starts_with(kDonorPrefix);
      if (matched_.contains(person.id) || (!reference.empty() && has_number)) continue;
      if (!person.account.empty() && !is_safe_for_account(line, person)) continue;
      if (one.same_contact) return &person;
      const sale::BidderEntry* entry = registration(&person);
      if (entry != nullptr && line.paddle != 0 ? entry->paddle == line.paddle : has_same_details(line, person))
        return &person;
    }
    return nullptr;
  }

  /// Finds a person who is stored without the middle name or with an unsplit address, or whom the row does not name.
  const people::Person* match_other_form(const PersonRow& row, PersonLine line, const std::vector<Resemblance>& similar,
                                         bool is_nameless) const {
    people::Details& details = line.put.details;
    if (!row.short_name.empty()) details.name = row.short_name;
    if (is_nameless && !details.email.empty() && similar.size() == 1 && similar.front().index < present_.size())
      if (const people::Details& stored = present_[similar.front().index].details; stored.email == details.email)
        details.name = stored.name;
    details.billing.street = row.written_street;
    if (columns_.column_for("billing_postcode") == nullptr && columns_.column_for("billing_city") == nullptr)
      details.billing = {row.written_street};
    return match(line, index_.similar_to(details));
  }

  Result<void> claim_paddle(PersonLine& line, const people::Person* person) {
    if (bidders_ == nullptr) return {};
    const sale::BidderEntry* entry = registration(person);
    const bool keeps_paddle = entry != nullptr && (line.paddle == 0 || line.paddle == entry->paddle);
    if (person != nullptr && !keeps_paddle) line.words.append(Phrase::field("paddle"), ", ");
    if (line.paddle == 0) return {};
    if (const auto [first, is_new] = paddles_.emplace(line.paddle, line.number); !is_new)
      return fail(phrase("line {0} has the same paddle", first->second));
    if (keeps_paddle || line.paddle > bidders_->size() || (*bidders_)[line.paddle - 1].name.empty()) return {};
    return fail(phrase("paddle {0} belongs to {1}", line.paddle, (*bidders_)[line.paddle - 1].name));
  }

  /// A name alone never changes the address of an account. A merge would keep the old address, because it is verified.
  Phrase advice_on_old_address(const people::Details& given) const {
    const std::string name = name_key(given);
    const auto guest = guests_with_logins_.find(name);
    if (name.empty() || given.email.empty() || guest == guests_with_logins_.end()) return {};
    const people::Person& person = *guest->second;
    if (people::email_key(person.details.email) == people::email_key(given.email)) return {};
    const std::string id = std::to_string(person.id);
    return phrase("the address {0} has access to person {1}, so if the row corrects it, first {2}",
                  person.details.email, id,
                  advice_for(columns_.audience, "run: gavel person set " + id + " --email ADDRESS --unlink-changed",
                             phrase("edit the address in that record")));
  }

  void note_new(PersonLine& line, const std::vector<Resemblance>& similar) {
    if (!similar.empty()) {
      const std::size_t index = similar.front().index;
      line.words =
          index < present_.size()
              ? phrase("may duplicate person {0}: {1}", present_[index].id, similar.front().reason)
              : phrase("may duplicate line {0}: {1}", new_lines_[index - present_.size()], similar.front().reason);
    }
    index_.add(line.put.details);
    new_lines_.push_back(line.number);
  }

  const std::vector<people::Person>& present_;
  const std::vector<sale::BidderEntry>* bidders_;
  const ColumnPlan& columns_;
  bool may_replace_;
  bool is_address_book_;
  bool has_donor_ids_;
  DuplicateIndex index_;  ///< The stored people, followed by the new ones.
  std::vector<std::size_t> new_lines_;
  std::multimap<std::string, const people::Person*> by_reference_;
  std::map<std::string, const people::Person*> guests_with_logins_;  ///< By name.
  std::map<std::string, const people::Person*> by_id_;
  std::set<people::PersonId> matched_;
  std::map<std::string, std::size_t> references_;  ///< The line that has each one.
  std::map<sale::Paddle, std::size_t> paddles_;
};

bool names_no_person(const PersonRow& row) {
  return row.further.empty() && std::ranges::all_of(row.values, [](const auto& entry) {
           return entry.second == "-" || means_not_sold(entry.second);
         });
}

bool repeats_header(const PersonLine& line, const ColumnPlan& plan) {
  return std::ranges::all_of(plan.columns,
                             [&line](const ImportColumn& column) { return line.text(column.index) == column.header; });
}

/// A row of punctuation, or a last row with only a word such as "Total" and numbers, or with the time of a report.
bool is_rule_or_total(const PersonLine& line, bool is_last) {
  std::string all;
  const auto filled = line.row->cells.filled();
  for (const std::size_t column : filled) all += line.text(column);
  if (is_last && filled.size() == 1 && all.find(':') != std::string::npos && has_word(all, "gmt utc am pm"))
    return true;
  if (!unicode::is_ascii(all)) return false;
  std::string word = bare_word(all);
  if (word.empty()) return true;
  std::erase_if(word, [](char c) { return c >= '0' && c <= '9'; });
  return is_last && !word.empty() && is_among(word, "total totals grandtotal summe gesamt");
}

/// Whether the text names a part of a list, as "Table 4" and "Gold sponsors" do.
bool names_group_of_people(const std::string& text) {
  constexpr std::string_view kGroups =
      "guests sponsors donors bidders buyers sellers consignors vendors members volunteers attendees "
      "customers vips subtotal gaste gaeste sponsoren mitglieder einlieferer kunden zwischensumme";
  std::string rest;
  for (const std::string& word : plain_words(text))
    if (!is_among(word,
                  "new other vip gold silver bronze platinum corporate board phone telephone online absentee room"))
      rest += word;
  const bool has_number = std::erase_if(rest, [](char c) { return c >= '0' && c <= '9'; }) > 0;
  return is_among(rest, kGroups) || (has_number && is_among(rest, "table tisch group gruppe session day page"));
}

/// In a report of buyers, the commission is what they paid.
void leave_out_commission(ColumnPlan& plan) {
  for (ImportColumn& column : plan.columns)
    if (column.named != nullptr && column.named->key == "commission" && column.match != Match::mapped) {
      column.unmap();
      std::erase_if(plan.questions,
                    [&column](const OpenQuestion& question) { return question.column == column.index; });
    }
}

/// Reports the words that were not taken as a VAT number or a tax exemption.
void note_tax_words(PeoplePlan& plan) {
  constexpr std::size_t kMostWords = 10;
  for (const ImportColumn& column : plan.columns) {
    if (column.field == nullptr || !is_among(std::string(column.field->key), "vat_number tax_exemption")) continue;
    std::set<std::string> seen{"", "-"};
    std::vector<std::string> dropped;
    std::vector<std::string> kept;
    for (const PersonLine& line : plan.lines) {
      const std::string text = line.text(column.index);
      const bool is_none = normalized_detail(column.field->key, text).empty();
      if ((!is_none && text.find_first_of("123456789") != std::string::npos) || !seen.insert(text).second) continue;
      auto& list = is_none ? dropped : kept;
      if (list.size() <= kMostWords) list.push_back(list.size() == kMostWords ? "…" : gavel::quoted(text));
    }
    if (!dropped.empty())
      plan.remarks.push_back(phrase("these values of {0} are read as none: {1}", column.label(), cli::joined(dropped)));
    if (!kept.empty())
      plan.remarks.push_back(
          phrase("these values of {0} exempt a person from tax: {1}", column.label(), cli::joined(kept)));
  }
}

/// Eventbrite keeps the row of a ticket that was refunded or cancelled.
bool is_marked_not_attending(const SheetRow& row) {
  const PlannedLine line{.row = &row};
  return std::ranges::any_of(row.cells.filled(),
                             [&line](std::size_t column) { return bare_word(line.text(column)) == "notattending"; });
}

/// Names the people who have only such rows.
void note_absent_people(PeoplePlan& plan, const RepeatedPeople& repeated) {
  std::set<std::size_t> attending;
  for (const SheetRow& row : plan.body()) {
    if (is_marked_not_attending(row)) continue;
    const auto first = repeated.first_lines.find(row.number);
    attending.insert(first == repeated.first_lines.end() ? row.number : first->second);
  }
  for (const PersonLine& line : plan.lines) {
    if (line.finding == Finding::bad || attending.contains(line.number)) continue;
    const people::Details& details = line.put.details;
    plan.note_line(
        line.number,
        phrase("{0} is marked 'Not Attending', but is still imported and can be invited; to leave them out, {1}",
               details.name.empty() ? details.company : details.name,
               advice_for(plan.audience, "delete the row", phrase("skip the row"))));
  }
}

}  // namespace

std::size_t PeoplePlan::count(Finding finding) const {
  return static_cast<std::size_t>(std::ranges::count(lines, finding, &PersonLine::finding));
}

bool PeoplePlan::can_be_imported() const {
  return !needs_answers() && count(Finding::bad) < (skips_bad ? lines.size() : 1);
}

void PeoplePlan::drop_bad_lines() {
  std::erase_if(lines, [](const PersonLine& line) { return line.finding == Finding::bad; });
}

bool is_registration_of(const people::Person& person, const sale::BidderEntry& entry) {
  if (const PartyKey& key = entry.party; key.is_set())
    return key == PartyKey::of_account(person.account) || key == PartyKey::of_person(person.id) ||
           std::ranges::count(person.merged_ids, key.person) > 0;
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
  auto columns = columns_in(file, person_vocabulary());
  if (!columns) return tl::unexpected(columns.error());
  PeoplePlan plan{*std::move(columns), {}, file.skip_bad};
  if (bidders != nullptr) leave_out_commission(plan);
  plan.note_unused_columns();
  plan.note_struck_rows();
  // The back office lists these values on its page of people.
  if (file.audience == Audience::command_line)
    for (const std::string& warning : tax_warnings(present)) plan.remarks.emplace_back(warning);
  if (!is_mailchimp_export(plan) && (plan.column_for("reference") == nullptr || has_donor_ids(plan)) &&
      std::ranges::none_of(std::array{"name", "last_name", "display_name", "company"},
                           [&plan](const char* key) { return plan.column_for(key) != nullptr; }))
    plan.ask_for_column(OpenQuestion::Kind::no_name, phrase("no column has the names"), "name", kWords);
  if (bidders == nullptr && plan.column_for("paddle") != nullptr)
    plan.remarks.push_back(
        phrase("the paddles are not used; to register the people for a sale, {0}",
               advice_for(file.audience, "add --sale SALE", phrase("import them on that sale's page of bidders"))));

  PeoplePlanner planner(present, bidders, plan, file.replace);
  const PersonRowReader reader(plan);
  const RepeatedPeople repeated = find_repeated_people(plan);
  std::size_t with_further = 0;
  // A report of results also has rows for unsold lots.
  const bool lists_lots = std::ranges::any_of(
      plan.columns, [](const ImportColumn& column) { return has_word(column.header, "lot item los"); });
  const bool has_details =
      std::ranges::any_of(plan.body(), [](const SheetRow& row) { return row.cells.filled().size() > 1; });
  std::vector<std::size_t> bare_lines;  // These add a person from a single cell.
  plan.lines.reserve(plan.body().size());
  for (const SheetRow& row : plan.body()) {
    sheet::stop_if_cancelled();
    PersonLine line;
    line.number = row.number;
    line.row = &row;
    if (repeats_header(line, plan)) continue;
    if (const auto first = repeated.first_lines.find(row.number); first != repeated.first_lines.end()) {
      plan.remarks.push_back(phrase("line {0} is the same person as line {1}", row.number, first->second));
      continue;
    }
    const auto joined = repeated.joined.find(row.number);
    const auto values = joined == repeated.joined.end() ? reader.read(row) : Result<PersonRow>(joined->second);
    if (values && is_rule_or_total(line, &row == &plan.body().back())) {
      plan.remarks.push_back(phrase("line {0} is a total or a separator, and is skipped", row.number));
      continue;
    }
    if (values && names_no_person(*values) && (is_address_book(plan) || lists_lots)) {
      plan.remarks.push_back(phrase("line {0} has no name or contact, and is skipped", row.number));
      continue;
    }
    const auto filled = row.cells.filled();
    const bool may_be_heading = values && has_details && filled.size() == 1;
    if (may_be_heading && names_group_of_people(line.text(filled.front()))) {
      plan.remarks.push_back(phrase("line {0} is a heading, and is skipped", row.number));
      continue;
    }
    const auto planned = values ? planner.plan(*values, line) : tl::unexpected(values.error());
    if (planned && !values->further.empty()) ++with_further;
    if (may_be_heading && line.finding == Finding::added && line.put.details.email.empty() &&
        line.put.details.phone.empty())
      bare_lines.push_back(row.number);
    plan.note_missing_cells(row);
    if (!planned) line.words = Phrase(planned.error());
    plan.lines.push_back(std::move(line));
  }
  if (plan.lines.empty()) return fail(phrase("there are no rows below the header"));
  if (bidders != nullptr && plan.lines.size() > sale::kMaxPaddle)
    return fail(ErrorCode::too_large,
                phrase("a sale can have at most {0} bidders; import the people {1}", sale::kMaxPaddle,
                       advice_for(file.audience, "without --sale", phrase("under People instead"))));
  std::erase(bare_lines, plan.lines.back().number);  // A heading has a person below it.
  if (!bare_lines.empty())
    plan.remarks.push_back(
        phrase("found {0} without other details, starting with line {1}; check that none is a heading",
               bare_lines.size() == 1 ? phrase("1 new name") : phrase("{0} new names", bare_lines.size()),
               bare_lines.front()));
  note_tax_words(plan);
  note_absent_people(plan, repeated);
  if (with_further > 0)
    plan.remarks.push_back(
        phrase("further phone numbers, e-mail addresses and other details go into the staff notes of {0}",
               with_further == 1 ? phrase("1 person") : phrase("{0} people", with_further)));
  return plan;
}

}  // namespace gavel::office
