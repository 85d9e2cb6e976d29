#include "client/house/staff/imported_payees.hpp"

#include <map>
#include <set>

#include "client/house/office/books/sale_row.hpp"
#include "client/house/staff/bank_accounts.hpp"
#include "client/house/staff/batches.hpp"
#include "common/requests/ledger.hpp"
#include "common/requests/people.hpp"
#include "common/text/house/bank_details.hpp"

namespace gavel::staff {
namespace {

void add_payee_change(office::PersonLine& line, const char* field, const std::string& before,
                      const std::string& after) {
  line.changes.push_back(office::field_change(field, before, after));
  if (line.finding == office::Finding::added) return;
  line.finding = office::Finding::changed;
  line.words.append(Phrase::field(field), ", ");
}

void refuse_payee(office::PersonLine& line, const Phrase& problem) {
  line.finding = office::Finding::bad;
  line.words = problem;
}

/// If the caller may not store the field, the rest of the file is still imported.
bool leave_out_if_refused(office::PeoplePlan& plan, const char* field, const cli::ClusterError& error) {
  if (error.kind != cli::ErrorKind::not_allowed) return false;
  office::ImportColumn& column = plan.columns[plan.column_for(field)->index];
  plan.remarks.push_back(phrase("{0} is not imported, because that needs an admin account", column.label()));
  column.unmap();
  return true;
}

/// A name never decides who is paid, or how much.
Phrase missing_customer_number(const office::PersonLine& line) {
  return phrase(
      "the row has no customer number that is stored for person {0}; add that, or a column 'person' with the ID {0}",
      line.put.id);
}

/// Returns why the row's account is left out, if the user should know.
Phrase plan_bank_account(office::PersonLine& line, const people::BankAccount& stored) {
  people::BankAccount& account = line.bank_account;
  if (sheet::bare_word(stored.number) == sheet::bare_word(account.number) && !stored.number.empty()) return {};
  if (!stored.number.empty()) return phrase("the person has another one; if it has changed, change it in their record");
  if (line.put.id != 0 && !line.found_by_number) return missing_customer_number(line);
  const people::Details& details = line.put.details;
  if (account.holder.empty()) account.holder = details.company.empty() ? details.name : details.company;
  if (const auto invalid = people::find_invalid_field(account))
    refuse_payee(line, invalid->why);
  else
    add_payee_change(line, "bank_account", {}, account.number + ", " + account.holder);
  return {};
}

/// A spreadsheet drops the leading zeros of a British account, which has no check digits.
bool has_lost_zeros(const people::BankAccount& account, const office::PeoplePlan& plan) {
  return !account.bank.empty() && sheet::bare_word(plan.column_for("bank_code")->header) == "sortcode" &&
         (account.bank.size() < 6 || account.number.size() < 8);
}

cli::ClusterResult<void> plan_bank_accounts(cli::Cluster& cluster, office::PeoplePlan& plan) {
  // The gateway checks the caller's role before the group looks for the person.
  if (const auto probe = cluster.call(people::AskBankAccount{});
      !probe && leave_out_if_refused(plan, "bank_account", probe.error()))
    return {};
  std::set<people::PersonId> ids;
  for (const office::PersonLine& line : plan.lines)
    if (line.put.id != 0 && !line.bank_account.number.empty()) ids.insert(line.put.id);
  auto stored = read_bank_accounts(cluster, ids);
  if (!stored) return cli::fail(stored.error());
  for (office::PersonLine& line : plan.lines) {
    if (line.finding == office::Finding::bad || line.bank_account.number.empty()) continue;
    if (has_lost_zeros(line.bank_account, plan)) {
      refuse_payee(line, phrase("a sort code has 6 digits, and its account number has 8; format both columns as text"));
      continue;
    }
    const bool lacks_holder = line.bank_account.holder.empty();
    if (const Phrase why = plan_bank_account(line, (*stored)[line.put.id].bank_account); !why.empty())
      plan.note_line(line.number, phrase("the bank account is left out, because {0}", why));
    if (const people::Details& details = line.put.details; lacks_holder && !line.bank_account.holder.empty() &&
                                                           !details.name.empty() &&
                                                           line.bank_account.holder != details.name)
      plan.note_line(line.number, phrase("the company is used as the account holder. If the account is the contact's "
                                         "own, add a column 'account holder'"));
  }
  return {};
}

/// "-" removes the standing commission.
Result<std::optional<sale::Bands>> standing_commission_in(const std::string& text) {
  sale::LotTerms terms;
  office::Reading reading{};
  if (const auto read = office::read_field(*office::find_field("commission"), {text}, terms, reading); !read)
    return tl::unexpected(read.error());
  if (text.find(':') != std::string::npos || (terms.billing.commission && terms.billing.commission->size() > 1))
    return gavel::fail(phrase("write one rate, and set a sliding scale in the person's record"));
  return terms.billing.commission;
}

cli::ClusterResult<void> plan_commissions(cli::Cluster& cluster, office::PeoplePlan& plan) {
  const auto listed = cluster.call(ledger::AskStandingTerms{});
  if (!listed && leave_out_if_refused(plan, "commission", listed.error())) return {};
  if (!listed) return cli::fail(listed.error());
  std::map<people::PersonId, ledger::StandingTerms> stored;
  for (const ledger::StandingTerms& terms : listed->terms) stored[terms.person] = terms;
  for (office::PersonLine& line : plan.lines) {
    if (line.finding == office::Finding::bad || line.commission.empty() ||
        sheet::is_among(sheet::bare_word(line.commission), "na default standard"))
      continue;
    const ledger::StandingTerms& before = stored[line.put.id];
    const auto printed = [&before](const std::optional<sale::Bands>& bands) {
      return bands ? office::print_bands(*bands, Currency::parse(before.currency).value_or(Currency())) : std::string();
    };
    if (const auto after = standing_commission_in(line.commission); !after) {
      refuse_payee(line, phrase("invalid commission: {0}", after.error()));
    } else if (*after != before.commission && line.put.id != 0 && !line.found_by_number) {
      plan.note_line(line.number, phrase("the commission is left out, because {0}", missing_customer_number(line)));
    } else if (*after != before.commission) {
      add_payee_change(line, "commission", printed(before.commission), printed(*after));
    }
  }
  return {};
}

}  // namespace

cli::ClusterResult<void> plan_payee_details(cli::Cluster& cluster, office::PeoplePlan& plan) {
  if (plan.supplies("bank_account"))
    if (auto planned = plan_bank_accounts(cluster, plan); !planned) return planned;
  return plan.supplies("commission") ? plan_commissions(cluster, plan) : cli::ClusterResult<void>();
}

std::vector<ledger::StandingTerms> changed_commissions(const std::vector<office::PersonLine>& lines) {
  std::vector<ledger::StandingTerms> changed;
  for (const office::PersonLine& line : lines)
    if (line.put.id != 0 && std::ranges::contains(line.changes, "commission", &office::FieldChange::field))
      changed.push_back({line.put.id, standing_commission_in(line.commission).value()});
  return changed;
}

cli::ClusterResult<void> save_payee_details(cli::Cluster& cluster, const std::vector<office::PersonLine>& lines,
                                            const Progress& progress) {
  people::FillBankAccounts accounts;
  for (const office::PersonLine& line : lines)
    if (std::ranges::contains(line.changes, "bank_account", &office::FieldChange::field))
      accounts.rows.push_back({line.put.id, line.bank_account});
  ledger::ImportStandingTerms commissions;
  for (const ledger::StandingTerms& terms : changed_commissions(lines)) commissions.rows.push_back({terms});
  if (auto saved = send_in_batches(cluster, accounts, progress); !saved) return saved;
  return send_in_batches(cluster, commissions, progress);
}

}  // namespace gavel::staff
