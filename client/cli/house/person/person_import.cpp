// person import.
#include "client/house/office/people/person_import.hpp"

#include <algorithm>
#include <map>

#include "client/cli/house/person/person_commands.hpp"
#include "client/cli/house/sale/import_preview.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/office/people/person_columns.hpp"
#include "client/house/office/people/person_json.hpp"
#include "client/house/staff/changed_addresses.hpp"
#include "client/house/staff/imported_payees.hpp"
#include "client/house/staff/imports.hpp"
#include "client/remote/house/people_queries.hpp"

namespace gavel::cli {
namespace {

/// At a terminal, asks the open questions, and plans again after every answer.
office::PeoplePlan plan_people(Context& context, const TypedWords& typed, office::CatalogueFile file,
                               const std::vector<sale::BidderEntry>* bidders) {
  const auto present = need(all_people(context.cluster()));
  const auto compare = [&] {
    auto plan = office::compare_people(file, present, bidders);
    if (!plan)
      fail_with(plan.error().code == ErrorCode::not_found ? Exit::usage : Exit::rejected,
                harmless("cannot import " + typed["FILE"] + ": " + plan.error().message));
    return *std::move(plan);
  };
  office::PeoplePlan plan = compare();
  if (plan.questions.empty() || typed.has("--yes") || !somebody_is_there(context)) return plan;
  settle_columns(context, plan, file, office::person_vocabulary(), [&] { plan = compare(); });
  return plan;
}

void preview_people(Context& context, const office::PeoplePlan& plan, bool registers) {
  Output output = context.output();
  if (output.for_people()) {
    output.list(mapping_of(plan));
    std::cerr << '\n';
  }
  const auto row_of = [&plan](std::size_t index) {
    const office::PersonLine& line = plan.lines[index];
    const people::Details& details = line.put.details;
    return SaleRow()
        .count("line", line.number)
        .number("person", line.put.id)
        .text("finding", finding_name(line.finding))
        .text("name", details.name.empty() ? details.company : details.name)
        .number("paddle", line.paddle)
        .text("what", line.words.text())
        .row;
  };
  list_lines(
      context,
      sale_section("lines", registers ? "line person finding name paddle what" : "line person finding name what"), plan,
      planned_lines(plan), row_of);
  print_remarks(plan);
}

/// Adds a remark about each person whose old address has access to their record.
void remark_on_old_access(office::PeoplePlan& plan, const std::vector<staff::ChangedAddress>& addresses, bool unlinks) {
  for (const staff::ChangedAddress& one : addresses) {
    const bool is_guest = one.holder == staff::AccountHolder::guest;
    if (is_guest && unlinks) {
      plan.remarks.emplace_back("the import unlinks the account of " + one.person.details.email + " from person " +
                                std::to_string(one.person.id) + " (" + office::display_name(one.person) +
                                "). Afterwards, invite the new address with gavel sale invite");
      continue;
    }
    plan.remarks.emplace_back(
        staff::describe_old_access(one).text() + ". To end it, " +
        (is_guest ? "add --unlink-changed before the new address is saved. Once it is saved, " : "") +
        "run: gavel person unlink " + std::to_string(one.person.id));
    plan.remarks.push_back(staff::describe_kept_login(one));
  }
}

void import_people(Context& context, const TypedWords& typed) {
  if (typed.has("--unlink-changed") && typed.has("--keep-linked"))
    fail_with(Exit::usage, "specify either --unlink-changed or --keep-linked");
  office::CatalogueFile file = spreadsheet_of(typed, office::person_vocabulary());
  std::optional<OpenedSale> opened;
  std::optional<staff::Registrar> registrar;
  if (typed.has("--sale")) registrar = registrar_for(context, opened.emplace(open_sale(context, typed["--sale"])));
  office::PeoplePlan plan = plan_people(context, typed, std::move(file), registrar ? &registrar->bidders() : nullptr);
  need(staff::plan_payee_details(context.cluster(), plan));
  const bool unlinks = typed.has("--unlink-changed");
  const auto addresses = need(staff::plan_changed_addresses(context.cluster(), plan, unlinks));
  remark_on_old_access(plan, addresses, unlinks);
  preview_people(context, plan, registrar.has_value());
  if (!plan.can_be_imported())
    fail_with(Exit::rejected,
              why_not_imported(typed["FILE"], plan, plan.count(office::Finding::bad), plan.lines.size()));
  const std::string sum = import_summary(planned_lines(plan));
  plan.drop_bad_lines();
  if (plan.count(office::Finding::same) == plan.lines.size() || typed.has("--dry-run"))
    return context.output().text(sum + "; nothing was imported");
  // Scripts pass --yes for every import, so it cannot decide who has access.
  const bool asks = !typed.has("--yes") && somebody_is_there(context);
  const bool keeps_access = !unlinks && !addresses.empty();
  if (asks &&
      !agrees(context, sum + (keeps_access ? "; import, and let the old addresses keep their access?" : "; import?")))
    fail_with(Exit::rejected, "nothing was imported");
  if (typed.has("--keep-linked") || (asks && keeps_access)) staff::accept_old_access(context.cluster());
  {
    ProgressLine progress("importing");
    const auto show = [&progress](std::size_t done, std::size_t all) { progress.show(done, all); };
    need(staff::import_people(context.cluster(), std::move(plan), addresses, registrar, show));
  }
  context.output().text(
      "imported: " + sum +
      (registrar ? "\nTo list the paddles, run: gavel person list --sale " + harmless(typed["--sale"]) : ""));
}

}  // namespace

void add_person_import(args::Command& person, Context& context) {
  takes_spreadsheet_options(
      SaleCommand(person, context, import_people, "import",
                  "Import bidders or consignors from a spreadsheet if every row is valid (staff)",
                  "person import consignors.xlsx\nperson import bidders.csv --sale winter --dry-run\n"
                  "person import guests.csv --map \"Card=paddle\" --ignore Table --sale gala")
          .needs("FILE", "An xlsx, ods, CSV or TSV file")
          .takes("--sale SALE", "Also register the people for this sale, with the paddles in the file")
          .flag("--yes", "Skip the questions and the confirmation")
          .flag("--replace", "Allow a row to turn a stored person into a different one")
          .flag("--unlink-changed", "Unlink the accounts of guests whose verified address the file replaces (admin)")
          .flag("--keep-linked", "Keep those accounts linked, so that their logins keep their access"),
      office::person_vocabulary());
}

}  // namespace gavel::cli
