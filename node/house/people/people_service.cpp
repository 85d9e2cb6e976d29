#include "node/house/people/people_service.hpp"

#include <set>
#include <utility>

#include "common/text/generated_names.hpp"
#include "common/text/house/person_details.hpp"
#include "common/text/house/person_merge.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/family.hpp"
#include "common/wire/services/refusals.hpp"
#include "common/wire/shop/account.hpp"
#include "node/house/people/mistakes.hpp"
#include "node/house/people/parts.hpp"
#include "node/services/edit_conflict.hpp"
#include "node/services/sql/read_transaction.hpp"

namespace gavel::people {
namespace {

Refused no_such_person(const PersonRef& ref) {
  const PersonId id = ref.id != 0 ? ref.id : id_in(ref.name);
  return {Refusal::unknown_person, id != 0 ? "there is no person " + std::to_string(id)
                                           : "no person has the account " + gavel::quoted(ref.name)};
}

Refused person_conflict(RefusalCode code, PersonId id, const std::string& what) {
  return with_code(code, Refused{Refusal::conflict, "person " + std::to_string(id) + " " + what});
}

Refused too_many_people() {
  return with_code("batch_too_large"_code,
                   Refused{Refusal::malformed, "a request may name at most " + std::to_string(kPage) + " people"});
}

Refused unusable_account(const std::string& name) {
  return {Refusal::bad_field, gavel::quoted(name) + " is not the name of an account", "account"};
}

/// The reader of the old mailbox may have accepted an invitation, and a new address ends none of their logins.
bool keeps_old_access(const Person& person, const Details& details) {
  return person.email_verified && is_generated_name(person.account) &&
         email_key(person.details.email) != email_key(details.email);
}

void set_details(Person& person, const Details& details) {
  if (email_key(person.details.email) != email_key(details.email)) person.email_verified = false;
  person.details = details;
}

}  // namespace

PeopleService::PeopleService(SQLite::Database& database)
    : database_(database), sum_(database), records_(database, sum_), parts_(make_parts(database, sum_, records_)) {
  for (const auto& part : parts_) records_.notify(*part);
}

Bytes PeopleService::apply(const Context& context, BytesView command, Events& /*events*/) {
  const WordingScope wording(context.level);
  sum_.load();
  Bytes reply = dispatch(context, command);
  wire::fit_refusal_to_level(reply, context.level);
  sum_.store();
  return reply;
}

// A decoding error is not repeated in the reply, because it may quote the message.
Bytes PeopleService::dispatch(const Context& context, BytesView bytes) {
  for (const auto& part : parts_)
    if (auto reply = part->apply(context, bytes)) return *std::move(reply);
  const auto command = wire::decode_any<Command>(bytes, context.level);
  if (!command) return wire::encode_any(Reply(Refused{Refusal::malformed, "invalid command for house/people"}));
  return wire::encode_any(std::visit([&](const auto& one) { return on(context, one); }, *command));
}

std::optional<Person> PeopleService::existing(const PersonRef& ref) const {
  auto person = records_.find(ref);
  if (person && person->state == State::deleted) person.reset();
  return person;
}

std::optional<Person> PeopleService::for_account(const std::string& account) const {
  if (!is_user_text(account, 1, shop::kMaxAccountBytes) || id_in(account) != 0 || records_.is_being_removed(account))
    return {};
  return records_.of_account(account).value_or(Person{.account = account});
}

Saved PeopleService::save_if_changed(const Context& context, const Person& before, const Person& after) {
  if (before.id != 0 && before == after) return {{before.id}, false};
  return {{records_.save(context, after).id}, true};
}

// ---- staff ------------------------------------------------------------------------------------------------------

std::optional<Refused> PeopleService::check_put(const Put& put, bool keeps_email) const {
  if (auto refused = check(put.details)) return refused;
  if (auto refused = check(put.staff)) return refused;
  if (put.id == 0) {
    if (!put.details.name.empty() || !put.details.company.empty()) return {};
    return Refused{Refusal::bad_field, "a new person needs a name or a company", "name"};
  }
  const auto person = existing({put.id});
  if (!person) return no_such_person({put.id});
  if (person->id != put.id)
    return person_conflict("person_merged"_code, put.id, "was merged into person " + std::to_string(person->id));
  if (put.revision != 0 && put.revision != person->revision)
    return person_conflict("edit_conflict"_code, put.id, "has changed since you read the record. Try again");
  const std::string& email = person->details.email;
  if (keeps_email && !email.empty() && email_key(email) != email_key(put.details.email))
    return Refused{Refusal::bad_field,
                   "a clerk cannot change the e-mail address of person " + std::to_string(put.id) +
                       ", because invoices go there. Ask an admin to change it",
                   "email"};
  return {};
}

Reply PeopleService::on(const Context& context, const PutPeople& put) {
  if (put.people.size() > kPage) return too_many_people();
  std::set<PersonId> ids;
  wire::Doubts doubts;
  for (const Put& one : put.people) {
    if (auto refused = check_put(one, put.keeps_emails)) return *std::move(refused);
    if (one.id != 0 && !ids.insert(one.id).second)
      return person_conflict("person_repeated"_code, one.id, "is listed twice");
    if (has(context.level, Feature::doubts) && one.id != 0 &&
        keeps_old_access(records_.find(one.id).value(), one.details))
      doubts.push_back(wire::make_doubt(
          "old_address_keeps_access"_code,
          phrase("a login from the old e-mail address keeps its access to person {0}, unless you unlink the "
                 "account first",
                 one.id)));
  }
  if (const auto sure = wire::check_answered(doubts, put.despite); !sure)
    return with_code(sure.error().refusal,
                     Refused{.refusal = Refusal::conflict, .message = sure.error().message, .doubts = doubts});
  Saved saved;
  for (const Put& one : put.people) {
    const Person before = records_.find(one.id).value_or(Person{});
    Person after = before;
    set_details(after, one.details);
    after.staff = one.staff;
    const Saved result = save_if_changed(context, before, after);
    saved.ids.push_back(result.ids.front());
    saved.changed = saved.changed || result.changed;
  }
  return saved;
}

Reply PeopleService::on(const Context& context, const LinkAccount& link) {
  const auto person = existing({link.id});
  if (!person) return no_such_person({link.id});
  if (link.seen && (person->id != link.id || *link.seen != person->account))
    return with_code("edit_conflict"_code, Refused{Refusal::conflict, kEditConflict});
  if (person->account == link.name) return Saved{{person->id}, false};
  if (person->state == State::deleting) return person_conflict("deletion_pending"_code, person->id, "is being deleted");
  if (!link.name.empty()) {
    const auto holder = for_account(link.name);
    if (!holder) return unusable_account(link.name);
    if (holder->id != 0)
      return person_conflict("account_already_linked"_code, holder->id,
                             "already has this account. If they are the same person, merge the two");
    if (!person->account.empty())
      return person_conflict("account_already_linked"_code, person->id, "already has an account. Unlink it first");
  }
  Person after = *person;
  after.account = link.name;
  after.email_verified = false;  // The owner of another account may have verified it.
  return save_if_changed(context, *person, after);
}

Reply PeopleService::on(const Context& context, const MergePeople& merge) {
  const auto duplicate = existing({merge.duplicate});
  const auto into = existing({merge.into});
  if (!duplicate || !into) return no_such_person({duplicate ? merge.into : merge.duplicate});
  if (merge.duplicate == merge.into)
    return person_conflict("person_repeated"_code, merge.into, "is given twice. Name two different people");
  // After another merge, an ID leads to another record.
  if (merge.seen && (duplicate->id != merge.duplicate || into->id != merge.into ||
                     *merge.seen != SeenRecords{.duplicate = duplicate->revision, .into = into->revision}))
    return with_code("edit_conflict"_code, Refused{Refusal::conflict, kEditConflict});
  if (duplicate->id == into->id) return Saved{{into->id}, false};
  for (const Person* person : {&*duplicate, &*into})
    if (person->state == State::deleting)
      return person_conflict("deletion_pending"_code, person->id, "is being deleted");
  if (!duplicate->account.empty() && !into->account.empty())
    return with_code("account_already_linked"_code,
                     Refused{Refusal::conflict, "both people have an account. Unlink one of the accounts first"});
  if (duplicate->merged_ids.size() + into->merged_ids.size() >= kMaxMergedIds)
    return person_conflict("merge_too_large"_code, into->id,
                           "would have more than " + std::to_string(kMaxMergedIds) + " merged records");
  auto merged = merged_by_choice(*into, *duplicate, merge.take);
  if (!merged) return Refused{Refusal::bad_field, merged.error().message, "take"};
  if (check(merged->staff))
    return with_code("merge_too_large"_code,
                     Refused{Refusal::conflict, "the notes are too long to be combined. Shorten them"});
  records_.merge(context, *duplicate, *std::move(merged));
  return Saved{{into->id}, true};
}

Reply PeopleService::on(const Context& context, const ApprovePerson& approve) {
  auto person = existing(approve.person);
  // An account that has entered no details has no record yet.
  if (!person && approve.person.id == 0 && approve.approved) person = for_account(approve.person.name);
  if (!person) return no_such_person(approve.person);
  Person after = *person;
  after.approved = approve.approved;
  return save_if_changed(context, *person, after);
}

Reply PeopleService::on(const Context& context, const DeletePerson& request) {
  auto person = existing(request.person);
  if (!person && request.person.id == 0 && !request.cancel) person = for_account(request.person.name);
  if (!person) return no_such_person(request.person);
  return request_deletion(context, *person, request.cancel);
}

Reply PeopleService::request_deletion(const Context& context, const Person& person, bool cancel) {
  if (cancel && person.id == 0) return Saved{{0}, false};
  Person after = person;
  after.state = cancel ? State::active : State::deleting;
  if (cancel) after.waits_for.clear();
  return save_if_changed(context, person, after);
}

template <class Family, class Row>
Reply PeopleService::apply_rows(const Context& context, const std::vector<Row>& rows) {
  if (rows.size() > kPage) return too_many_people();
  Saved all;
  for (const Row& row : rows) {
    const wire::Decoded<Reply> reply(dispatch(context, wire::encode_as<Family>(row)));
    const auto* saved = reply.get_if<Saved>();
    if (saved == nullptr) return all.ids.empty() ? *reply : all;
    all.ids.push_back(saved->ids.front());
    all.changed = all.changed || saved->changed;
  }
  return all;
}

Reply PeopleService::on(const Context& context, const LinkAccounts& batch) {
  return apply_rows<Command>(context, batch.rows);
}

Reply PeopleService::on(const Context& context, const FillBankAccounts& batch) {
  return apply_rows<BankCommand>(context, batch.rows);
}

// ---- the person -------------------------------------------------------------------------------------------------

Reply PeopleService::on(const Context& context, const PutOwnDetails& put) {
  const auto before = for_account(put.account);
  if (!before) return unusable_account(put.account);
  if (put.seen && *put.seen != before->details)
    return with_code("edit_conflict"_code, Refused{Refusal::conflict, kEditConflict});
  Details details = put.details;
  details.tax_exemption = before->details.tax_exemption;
  const bool is_new_email = email_key(details.email) != email_key(before->details.email);
  if (put.keeps_email && is_new_email)
    return with_code("recent_login_required"_code,
                     Refused{Refusal::bad_field,
                             "changing your e-mail address needs a recent login. Log in again, then retry", "login"});
  if (auto refused = check(details)) return *std::move(refused);
  // A typing error must not cost the address with which the owner logs in.
  if (is_new_email && before->email_verified && !details.email.empty() &&
      has(context.level, Feature::account_safeguards))
    details.email = before->details.email;
  Person after = *before;
  set_details(after, details);
  const bool changed = before->id == 0 || after != *before;
  if (changed) after = records_.save(context, after);
  if (is_new_email)
    for (const auto& part : parts_) part->on_address_entered(context, after, put.details.email);
  return Saved{{after.id}, changed || is_new_email};
}

Reply PeopleService::on(const Context& context, const DeleteOwnAccount& request) {
  const auto person = for_account(request.account);
  if (!person) return unusable_account(request.account);
  return request_deletion(context, *person, request.cancel);
}

// ---- nodes ------------------------------------------------------------------------------------------------------

Reply PeopleService::on(const Context& /*context*/, const LookUpPeople& look_up) {
  if (look_up.people.size() > kPage) return too_many_people();
  return listed(look_up.people, false);
}

Reply PeopleService::on(const Context& context, const AccountUpdated& updated) {
  if (!records_.finish_update(updated.name, updated.version)) return Saved{};
  if (const auto admin = updated.last_admin ? records_.of_account(updated.name) : std::nullopt)
    request_deletion(context, *admin, true);
  if (auto person = updated.unknown ? records_.of_account(updated.name) : std::nullopt) {
    person->account.clear();
    records_.save(context, *std::move(person));
  }
  return Saved{{}, true};
}

Reply PeopleService::on(const Context& context, const DeletionChecked& checked) {
  const auto person = records_.find(checked.id);
  const bool is_current = person && person->state == State::deleting && person->revision == checked.revision;
  if (!person || (!is_current && !broken(Mistake::deletes_after_cancel))) return Saved{};
  Person after = *person;
  after.waits_for = checked.waits_for;
  if (checked.waits_for.empty())
    after = {.id = person->id, .state = State::deleted, .created = person->created, .merged_ids = person->merged_ids};
  if (broken(Mistake::keeps_details)) after.details = person->details;
  return save_if_changed(context, *person, after);
}

Reply PeopleService::on(const Context& context, const Sweep& /*sweep*/) {
  for (const auto& part : parts_) part->sweep(context);
  return Saved{};
}

Reply PeopleService::on(const Context& context, const RecheckAddresses& /*recheck*/) {
  return Saved{{}, records_.recheck_addresses(context)};
}

std::optional<WallTime> PeopleService::next_deadline() const {
  std::optional<WallTime> next;
  for (const auto& part : parts_)
    if (const auto deadline = part->next_deadline(); deadline && (!next || *deadline < *next)) next = deadline;
  return next;
}

Bytes PeopleService::deadline_command() const { return wire::encode_any(Command(Sweep{})); }

// ---- queries ----------------------------------------------------------------------------------------------------

Bytes PeopleService::query(BytesView question) const {
  return shop::in_read_transaction(database_, [&] { return dispatch_query(question); });
}

Bytes PeopleService::dispatch_query(BytesView question) const {
  for (const auto& part : parts_)
    if (auto answer = part->query(question)) return *std::move(answer);
  const auto asked = wire::decode_any<Question>(question);
  if (!asked) return wire::encode_any(Answer(Refused{Refusal::malformed, "invalid query for house/people"}));
  return wire::encode_any(std::visit([this](const auto& one) { return on(one); }, *asked));
}

People PeopleService::listed(const std::vector<PersonRef>& refs, bool with_notes) const {
  People found;
  for (const PersonRef& ref : refs) {
    found.people.push_back(records_.find(ref).value_or(Person{}));
    if (!with_notes) found.people.back().staff = {};
  }
  return found;
}

Answer PeopleService::on(const AskPeople& ask) const {
  People page{records_.after(ask.after, kPage)};
  if (page.people.size() == kPage) page.next = page.people.back().id;
  return page;
}

Answer PeopleService::on(const AskListedPeople& ask) const {
  if (ask.people.size() > kPage) return too_many_people();
  return listed(ask.people, true);
}

Answer PeopleService::on(const AskOwnPerson& ask) const {
  Person person = records_.of_account(ask.account).value_or(Person{.account = ask.account});
  if (!ask.with_notes) person.staff = {};
  return People{{std::move(person)}};
}

Answer PeopleService::on(const AskDueWork& /*ask*/) const {
  DueWork work{records_.account_updates(kPage)};
  for (Person& person : records_.being_deleted()) {
    if (records_.has_update(person.account)) continue;
    person.details = {};
    person.staff = {};
    work.deletions.push_back(std::move(person));
  }
  return work;
}

Digest PeopleService::digest() const { return shop::digest_from(sum_.stored()); }

Digest PeopleService::count_digest() const {
  std::uint64_t sum = records_.count();
  for (const auto& part : parts_) sum += part->count();
  return shop::digest_from(sum);
}

}  // namespace gavel::people
