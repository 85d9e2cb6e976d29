// person add, set, show, list, duplicates, merge, link, unlink, approve, requirements, export, delete.
#include <algorithm>
#include <iostream>

#include "client/cli/house/person/person_commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/office/people/person_json.hpp"
#include "client/house/office/people/person_search.hpp"
#include "client/house/office/people/tax_warnings.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/changed_addresses.hpp"
#include "client/house/staff/person_lots.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/text/house/bank_details.hpp"
#include "common/text/house/person_merge.hpp"
#include "common/text/text.hpp"
#include "common/wire/ledger/person_ref.hpp"

namespace gavel::cli {
namespace {

people::Person typed_person(Context& context, const TypedWords& typed, const char* argument = "PERSON") {
  return need(find_person(context.cluster(), person_named(typed[argument])));
}

/// Sends a command about one person, and prints the record as JSON, or the sentence with the person in place of {}.
people::Person change_person(Context& context, RequestFor<people::Saved> command, std::string sentence) {
  people::Person person = need(find_person(context.cluster(), {need(context.cluster().call(command)).ids.at(0)}));
  context.output().record(office::person_json(person),
                          sentence.replace(sentence.find("{}"), 2, describe_person(person)));
  return person;
}

/// Any visitor can type a guest's name and address into an account.
bool is_unverified_visitor(const people::Person& person) { return !person.account.empty() && !person.email_verified; }

std::vector<office::Resemblance> resembling(const people::Details& details, const std::vector<people::Person>& others) {
  constexpr std::size_t kMostShown = 3;
  office::DuplicateIndex index;
  for (const people::Person& other : others) index.add(other.details);
  auto similar = index.similar_to(details);
  std::stable_partition(similar.begin(), similar.end(),
                        [&others](const auto& one) { return !is_unverified_visitor(others[one.index]); });
  similar.resize(std::min(similar.size(), kMostShown));
  return similar;
}

void warn_of_duplicates(const people::Person& added, const std::vector<people::Person>& others) {
  for (const office::Resemblance& one : resembling(added.details, others)) {
    const people::Person& other = others[one.index];
    std::cerr << "gavel: " << describe_person(other) << " has the " << one.reason.text()
              << (is_unverified_visitor(other) ? ", but anyone may have typed that: the account is not verified" : "")
              << ". If they are one person, run: gavel person merge " << added.id << ' ' << other.id << '\n';
  }
}

/// At a terminal, asks whether a walk-in already has a record.
std::optional<people::Person> existing_record(Context& context, const people::Details& walk_in,
                                              const std::vector<people::Person>& others) {
  if (!needs_confirmation(context)) return {};
  for (const office::Resemblance& one : resembling(walk_in, others)) {
    const people::Person& other = others[one.index];
    if (is_unverified_visitor(other) || other.state != people::State::active) continue;
    const std::string address = other.details.email.empty() ? "" : ", " + harmless(other.details.email) + ",";
    if (agrees(context,
               describe_person(other) + address + " has the " + one.reason.text() + ". Register that record instead?"))
      return other;
  }
  return {};
}

void add_person(Context& context, const TypedWords& typed) {
  people::Put put;
  read_details(typed, true, put);
  if (put.details.name.empty() && put.details.company.empty()) fail_with(Exit::usage, "give --name or --company");
  const sale::Paddle paddle = typed_paddle(typed);
  if (paddle != 0 && !typed.has("--sale")) fail_with(Exit::usage, "--paddle requires --sale");
  std::optional<OpenedSale> opened;
  std::optional<staff::Registrar> registrar;
  if (typed.has("--sale"))
    need(registrar.emplace(registrar_for(context, opened.emplace(open_sale(context, typed["--sale"]))))
             .check_free(paddle));
  const auto others = need(all_people(context.cluster()));
  const auto known = registrar ? existing_record(context, put.details, others) : std::nullopt;
  const people::Person person =
      known ? *known
            : need(find_person(context.cluster(), {need(context.cluster().call(people::PutPeople{{put}})).ids.at(0)}));
  if (!known) warn_of_duplicates(person, others);
  Row row = office::person_json(person);
  std::string sentence = (known ? "registered " : "added ") + describe_person(person);
  if (registrar) {
    const sale::Paddle given = need(registrar->add(person, paddle)).paddle;
    row.update(SaleRow().text("sale", typed["--sale"]).number("paddle", given).row);
    sentence += " with paddle " + std::to_string(given) + " in " + harmless(typed["--sale"]);
  }
  context.output().record(row, sentence);
}

void move_access_to_new_address(Context& context, const people::Person& before, const people::Put& put) {
  need(staff::unlink_and_save(context.cluster(), {{before.account, put}}));
  const people::Person person = need(find_person(context.cluster(), {put.id}));
  context.output().record(office::person_json(person),
                          "changed " + describe_person(person) + ", and unlinked the account of the old address");
  if (const std::string sale = need(staff::invite_to_latest_sale(context.cluster(), put.id)); !sale.empty())
    std::cerr << "gavel: invited " << harmless(person.details.email) << " to " << harmless(sale) << '\n';
  else
    std::cerr << "gavel: sent no invitation, because the person has no paddle in a published sale, or cannot be "
                 "invited to it. To check, run: gavel sale invite SALE --dry-run\n";
}

void set_person(Context& context, const TypedWords& typed) {
  const people::Person person = typed_person(context, typed);
  people::Put put{person.id, person.revision, person.details, person.staff};
  if (!read_details(typed, true, put))
    fail_with(Exit::usage, "no change was given; for the options, see gavel person set --help");
  const bool unlinks = typed.has("--unlink-changed");
  const auto changed = need(staff::find_changed_addresses(context.cluster(), {put}, unlinks));
  const bool is_guest = !changed.empty() && changed.front().holder == staff::AccountHolder::guest;
  if (unlinks && is_guest) return move_access_to_new_address(context, changed.front().person, put);
  if (is_guest && context.cluster().answers().despite.empty())
    std::cerr << "gavel: to end the access of the old address, add --unlink-changed\n";
  change_person(context, people::PutPeople{{put}}, "changed {}");
  if (!changed.empty())
    std::cerr << "gavel: " << harmless(staff::describe_old_access(changed.front()).text());
  else if (unlinks && !person.account.empty())
    std::cerr << "gavel: the account stays linked, because --unlink-changed applies only when you replace the verified "
                 "address of an account with a generated name";
  else
    return;
  std::cerr << ". To end that account's access, run: gavel person unlink " << person.id
            << (is_guest ? ". Then invite the new address with gavel sale invite\n" : "\n");
  if (!changed.empty()) std::cerr << "gavel: " << harmless(staff::describe_kept_login(changed.front()).text()) << '\n';
}

void show_record(Context& context, const TypedWords& typed) {
  const people::Person person = typed_person(context, typed);
  show_person(context, person);
  for (const std::string& warning : office::tax_warnings({&person, 1}))
    std::cerr << "gavel: " << harmless(warning) << '\n';
}

void list_people(Context& context, const TypedWords& typed) {
  std::string words = typed["TEXT"];
  std::ranges::replace(words, '\n', ' ');
  const bool filters = !words.empty() || typed.has("--unapproved") || typed.has("--deleting") || typed.has("--sale") ||
                       typed.has("--invalid-tax");
  Section section = sale_section(
      "people",
      std::string(typed.has("--sale") ? "paddle " : "") + "id name company email phone account " +
          (typed.has("--deleting")      ? "waits_for"
           : typed.has("--invalid-tax") ? "vat_number tax_exemption"
                                        : "billing_city"),
      filters ? "no person matches" : "no people yet. Add them with gavel person add or gavel person import");
  std::vector<people::Person> with_invalid_tax;
  const auto list = [&](const people::Person& person) {
    const bool has_invalid_tax = !office::ignored_tax_values({&person, 1}).empty();
    const bool wanted = (!typed.has("--invalid-tax") || has_invalid_tax) &&
                        (!typed.has("--unapproved") || !person.approved) &&
                        (!typed.has("--deleting") || person.state == people::State::deleting) &&
                        (words.empty() || office::matches_search(person, words));
    if (wanted) section.rows.push_back(office::person_json(person));
    if (wanted && has_invalid_tax) with_invalid_tax.push_back(person);
    return wanted;
  };
  if (typed.has("--sale")) {
    std::vector<sale::BidderEntry> bidders;
    need(open_sale(context, typed["--sale"]).sale.more_bidders(bidders));
    std::erase_if(bidders, [](const sale::BidderEntry& entry) { return entry.name.empty(); });
    std::vector<people::PersonRef> refs;
    for (const sale::BidderEntry& entry : bidders)
      refs.push_back(ledger::person_ref({.person = entry.person, .account = entry.name, .key = entry.party}));
    auto found = need(find_people(context.cluster(), refs));
    for (std::size_t i = 0; i < bidders.size(); ++i) {
      if (found[i].id == 0) found[i].details.name = bidders[i].name;
      if (list(found[i])) section.rows.back()["paddle"] = bidders[i].paddle;
    }
  } else {
    std::ranges::for_each(need(all_people(context.cluster())), list);
  }
  context.output().list(section);
  for (const std::string& warning : office::tax_warnings(with_invalid_tax))
    std::cerr << "gavel: " << harmless(warning) << '\n';
}

void list_duplicates(Context& context, const TypedWords& /*typed*/) {
  const auto everyone = need(all_people(context.cluster()));
  Section section = sale_section("duplicates", "id name other_id other_name reason", "no likely duplicates");
  for (const office::DuplicatePair& pair : office::likely_duplicates(everyone))
    section.rows.push_back(SaleRow()
                               .number("id", pair.newer->id)
                               .text("name", office::display_name(*pair.newer))
                               .number("other_id", pair.older->id)
                               .text("other_name", office::display_name(*pair.older))
                               .text("reason", pair.reason)
                               .row);
  context.output().list(section);
}

void warn_of_two_bank_accounts(Context& context, people::PersonId duplicate, people::PersonId into) {
  const auto account_of = [&context](people::PersonId person) {
    const auto stored = context.cluster().call(people::AskBankAccount{person});
    // The merge itself reports a missing role or record.
    if (!stored && stored.error().kind != ErrorKind::unavailable) return people::BankAccount();
    return need(stored).bank_account;
  };
  const people::BankAccount lost = account_of(duplicate);
  const people::BankAccount kept = account_of(into);
  if (lost.number.empty() || kept.number.empty() || people::is_same_account(lost, kept)) return;
  std::cerr << "gavel: warning: the records have different bank accounts. The merge keeps " << harmless(kept.number)
            << " and deletes " << harmless(lost.number)
            << ". Ask the consignor which is right, and set it with gavel person bank " << into << '\n';
}

void warn_of_two_guests(Context& context, const people::Person& duplicate, const people::Person& into) {
  // The merge itself reports a missing role, and needs no sale.
  const auto paddles_of = [&context](const people::Person& person) {
    return staff::person_lots(context.cluster(), person, {}).value_or(staff::PersonLots()).registrations;
  };
  const std::vector<staff::PersonPaddle> of_duplicate = paddles_of(duplicate);
  if (of_duplicate.empty() || duplicate.id == into.id) return;
  for (const staff::PersonPaddle& other : paddles_of(into))
    for (const staff::PersonPaddle& one : of_duplicate)
      if (one.sale == other.sale)
        std::cerr << "gavel: warning: they have paddles " << one.bidder.paddle << " and " << other.bidder.paddle
                  << " in the sale " << harmless(one.sale)
                  << ". If both pledge the same amount after the merge, it counts only once. If both have bid on one "
                     "lot, void the lower bid, because it still competes\n";
}

void warn_of_discarded_details(const people::Person& duplicate, const people::Person& into,
                               const std::vector<std::string>& take) {
  for (const people::MergeConflict& one : people::merge_conflicts(into, duplicate)) {
    const bool takes = one.takes_duplicate || std::ranges::count(take, one.field) > 0;
    const bool is_address = one.field == "billing" || one.field == "delivery";
    std::cerr << "gavel: warning: the merge keeps the " << one.field << (is_address ? " address " : " ")
              << harmless(takes ? one.of_duplicate : one.of_into) << " and deletes "
              << harmless(takes ? one.of_into : one.of_duplicate)
              << (takes || one.is_fixed ? "" : ". To keep that instead, add --take " + one.field) << '\n';
  }
}

void merge_people(Context& context, const TypedWords& typed) {
  const people::Person duplicate = typed_person(context, typed, "DUPLICATE");
  const people::Person into = typed_person(context, typed, "INTO");
  if (duplicate.id == into.id && !into.merged_ids.empty() && typed["DUPLICATE"] != typed["INTO"]) {
    context.output().record(office::person_json(into),
                            "these records are already merged into " + describe_person(into));
    return update_paddles(context, into);
  }
  people::MergePeople merge{.duplicate = duplicate.id, .into = into.id, .take = sheet::split_at(typed["--take"], ", ")};
  if (!merge.take.empty()) need(context.cluster().require_level(level_of(Feature::chosen_details)));
  if (has(need(context.cluster().level()), Feature::chosen_details))
    merge.seen = {.duplicate = duplicate.revision, .into = into.revision};
  if (const auto merged = people::merged_by_choice(into, duplicate, merge.take); !merged)
    fail_with(Exit::usage, "--take: " + merged.error().message);
  warn_of_discarded_details(duplicate, into, merge.take);
  warn_of_two_bank_accounts(context, duplicate.id, into.id);
  warn_of_two_guests(context, duplicate, into);
  confirm(context, "merge " + describe_person(duplicate) + " into " + describe_person(into) + " permanently?");
  update_paddles(context, change_person(context, merge, "merged person " + std::to_string(duplicate.id) + " into {}"));
}

void link_person(Context& context, const TypedWords& typed) {
  const people::Person person = typed_person(context, typed);
  require_account(context, typed["ACCOUNT"]);
  update_paddles(context, change_person(context, people::LinkAccount{person.id, typed["ACCOUNT"]},
                                        "linked {} to the account " + harmless(typed["ACCOUNT"])));
}

void unlink_person(Context& context, const TypedWords& typed) {
  update_paddles(context,
                 change_person(context, people::LinkAccount{typed_person(context, typed).id}, "{} has no account now"));
}

void approve_person(Context& context, const TypedWords& typed) {
  const bool approves = !typed.has("--withdraw");
  change_person(context, people::ApprovePerson{{typed_person(context, typed).id}, approves},
                approves ? "approved {}" : "withdrew the approval of {}");
}

void delete_person(Context& context, const TypedWords& typed) {
  const people::PersonRef ref = person_named(typed["PERSON"]);
  if (typed.has("--cancel")) {
    change_person(context, people::DeletePerson{ref, true}, "{} will not be deleted");
    return;
  }
  const auto person = find_person(context.cluster(), ref);
  const bool only_account = !person && person.error().kind == ErrorKind::not_found && ref.id == 0;
  if (only_account) require_account(context, ref.name);
  confirm(context, "delete " + (only_account ? harmless(ref.name) : describe_person(need(person))) +
                       " and their account permanently?");
  change_person(context, people::DeletePerson{ref},
                "{} will be deleted as soon as they have no open bids and no unpaid invoices. To follow this, run: "
                "gavel person list --deleting");
}

void show_requirements(Context& context, const TypedWords& typed) {
  const auto choice = [&typed](const char* option) {
    return typed.has(option) ? std::optional(typed[option] == "required") : std::nullopt;
  };
  Cluster& cluster = context.cluster();
  const customers::SetRegistrationRules change{choice("--email"), choice("--address")};
  customers::RegistrationRules rules;
  if (change.email_required || change.address_required) {
    need(open_people(cluster));
    rules = need(cluster.call(change));
  } else if (need(cluster.standing(std::string(people::kGroupName)))) {
    rules = need(cluster.call(customers::AskRegistrationRules{}));
  }
  const auto settings =
      need(typed.has("--approval") ? cluster.set(directory::SetHouseRules{.bidders_approved = choice("--approval")})
                                   : cluster.house_rules());
  const auto word = [](bool required) { return std::string(required ? "required" : "optional"); };
  context.output().record({{"email", word(rules.email_required)},
                           {"address", word(rules.address_required)},
                           {"approval", word(settings.bidders_approved)}},
                          "verified e-mail  " + word(rules.email_required) + "\nbilling address  " +
                              word(rules.address_required) + "\napproval         " + word(settings.bidders_approved));
  if (!settings.accounts_required && (rules.email_required || rules.address_required || settings.bidders_approved))
    std::cerr << "gavel: this applies only in the web UI until you run: gavel cluster settings --accounts required\n";
}

SaleCommand of_person(SaleCommand command) { return command.needs("PERSON", "A person's ID, or an account's name"); }

}  // namespace

void require_account(Context& context, const std::string& name) {
  const auto accounts = need(all_accounts(context.cluster()));
  if (std::ranges::count(accounts, name, &customers::Account::name) == 0)
    fail_with(Exit::not_found,
              "there is no account " + gavel::quoted(name) + ". To list them, run: gavel account list");
}

void add_person_commands(args::Command& app, Context& context) {
  args::Command& person =
      SaleCommand::group(app, "person", "Manage the records of bidders and consignors",
                         "person add --name \"John Smith\" --sale winter --paddle 101\nperson list smith\n"
                         "person import bidders.xlsx --sale winter");
  takes_details(
      SaleCommand(person, context, add_person, "add", "Add a bidder or a consignor, who needs no account (staff)",
                  "person add --name \"Ann Lee\" --email ann@example.org\n"
                  "person add --name \"John Smith\" --sale winter --paddle 101")
          .takes("--sale SALE", "Also register the person for this sale")
          .takes("--paddle NUMBER", "With --sale, choose the paddle (default: the lowest free number)"),
      true);
  takes_details(
      of_person({person, context, set_person, "set", "Change a record; the value 'none' clears a field (staff)",
                 "person set 17 --phone \"+44 20 7946 0000\" --company none\n"
                 "person set 17 --email ann@example.org --unlink-changed"})
          .flag("--unlink-changed",
                "Unlink the guest's account from a replaced address, and invite the new one (admin)"),
      true);
  of_person(
      {person, context, show_record, "show", "Show a person's record (staff)", "person show 17\nperson show ann"});
  SaleCommand(person, context, list_people, "list", "List or search people (staff)",
              "person list\nperson list smith\nperson list --sale winter")
      .takes("TEXT", "List only people whose record contains all of these words")
      .takes("--sale SALE", "List the bidders of this sale, with their paddles")
      .flag("--unapproved", "List only people who have not been approved")
      .flag("--invalid-tax", "List only people whose VAT number or tax exemption is a word such as 'no'")
      .flag("--deleting", "List only people whose deletion is waiting, with the reason");
  add_person_import(person, context);
  add_party_commands(person, context);
  const SaleCommand duplicates(person, context, list_duplicates, "duplicates",
                               "List records that are probably the same person (staff)", "person duplicates");
  SaleCommand(person, context, merge_people, "merge", "Merge a duplicate into another record (admin)",
              "person merge 23 17\nperson merge 23 17 --take email,billing")
      .needs("DUPLICATE", "The record to remove. Its ID then refers to the other one")
      .needs("INTO", "The record to keep. The duplicate fills its empty fields")
      .takes("--take FIELDS", "Keep the duplicate's values of these fields, such as email,phone,billing");
  of_person({person, context, link_person, "link", "Link a person to an account (admin)", "person link 17 john"})
      .needs("ACCOUNT", "The account's name");
  of_person(
      {person, context, unlink_person, "unlink", "Separate a person from their account (admin)", "person unlink 17"});
  of_person({person, context, approve_person, "approve", "Approve a person as a bidder (staff)",
             "person approve 17\nperson approve ann --withdraw"})
      .flag("--withdraw", "Withdraw the approval");
  SaleCommand(person, context, show_requirements, "requirements",
              "Show or change what an account needs to register for a sale",
              "person requirements\nperson requirements --email required --address required")
      .takes("--email RULE", "Set whether a verified e-mail address is needed (admin)")
      .one_of({"required", "optional"})
      .takes("--address RULE", "Set whether a name and a billing address are needed (admin)")
      .one_of({"required", "optional"})
      .takes("--approval RULE", "Set whether staff must approve the person (admin)")
      .one_of({"required", "optional"});
  of_person(
      {person, context,
       [](Context& in, const TypedWords& typed) { export_person(in, typed_person(in, typed), false, typed["FILE"]); },
       "export", "Write all data about a person as JSON (admin)", "person export 17 john-smith.json"})
      .takes("FILE", "The file to write (default: standard output)");
  of_person({person, context, delete_person, "delete", "Delete a person and their account (admin)",
             "person delete 17\nperson delete 17 --cancel"})
      .flag("--cancel", "Cancel a deletion that is still waiting");
  add_own_person_commands(*app.find_subcommand("account"), context);
}

}  // namespace gavel::cli
