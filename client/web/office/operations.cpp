// The back office's routes that stand for one message each.
#include "client/web/api/operations.hpp"

#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"

namespace gavel::web {
namespace {

void add_sale_setup(OperationTable& table) {
  using namespace sale;
  using enum Manner;
  table.scope = kSaleScope;
  table.add<AskSale, SaleView>(ask, "/terms", "Get a sale's terms; admins also get the commission");
  table.add<SetTerms, Done>(command, "/terms", "Replace the terms of the given `revision` (admins only)");
  table.add<SetPresentation, Done>(command, "/presentation", "Set the summary and the video (admins only)");
  table.add<AskCatalogue, Catalogue>(ask, "/catalogue", "List the lots after `lot` with all their terms (staff only)");
  table.add<PutLot, Done>(command, "/catalogue", "Add or correct a lot, if `edition` is still current (admins only)");
  table.add<SetPhotos, Done>(command, "/lots/{lot}/photo-order", "Reorder or remove photographs (admins only)");
  table.add<CancelSale, Done>(command, "/lots/{lot}/cancel", "Cancel the sale of a lot and credit it (admins only)");
  table.add<Schedule, Done>(command, "/schedule", "Set when the planned lots open and end (admins only)");
  table.add<Register, Done>(command, "/bidders", "Register a bidder by name, or change a limit (staff only)");
}

void add_person_records(OperationTable& table) {
  using namespace people;
  using enum Manner;
  table.scope = kPeopleScope;
  table.add<AskPeople, People>(ask, "", "List bidders and consignors (staff only)");
  table.add<PutPeople, Saved>(command, "", "Add people, or replace their details (staff only)");
  table.add<ApprovePerson, Saved>(command, "/approve", "Approve a bidder, or withdraw the approval (staff only)");
  table.add<MergePeople, Saved>(command, "/merge", "Merge a duplicate into another record (admins only)");
  table.add<mail::AskMailPause, mail::MailPause>(ask, "/mail/pause", "Get why e-mail is paused (admins only)");
  table.add<mail::AskMailStatus, mail::MailStatus>(ask, "/mail", "Get the state of the mail queue (admins only)");
}

void add_bookkeeping(OperationTable& table) {
  using namespace ledger;
  using enum Manner;
  table.scope = kLedgerScope;
  table.add<AskSettings, SettingsNow>(ask, "/settings", "Get the invoice details and the tax table (admins only)");
  table.add<PutSettings, OfficeDone>(command, "/settings", "Replace the invoice details and tax table (admins only)");
  table.add<RecordPayment, Done>(command, "/payments", "Record a payment, a refund or a payout (admins only)");
  table.add<WriteOff, Done>(command, "/write-offs", "Write off a balance (admins only)");
  table.add<CorrectDocument, OfficeDone>(command, "/corrections", "Issue a credit note (admins only)");
  table.add<AddExtra, OfficeDone>(command, "/extras", "Add a line to the next invoice or settlement (admins only)");
  table.add<RemoveExtra, OfficeDone>(command, "/extras/remove", "Remove an extra line (admins only)");
  table.add<AskSaleEntries, SaleEntries>(ask, "/entries", "List a sale's extra lines and handovers (admins only)");
  table.add<MarkLots, OfficeDone>(command, "/deliveries", "Mark lots as collected or shipped (admins only)");
  table.add<filing::SendDocuments, filing::DocumentsSent>(command, "/send",
                                                          "E-mail documents or reminders (admins only)");
  table.add<AskAccountNumbers, AccountNumbers>(ask, "/accounts", "List the journal's account numbers (admins only)");
  table.add<SetAccountNumbers, OfficeDone>(command, "/accounts", "Set account numbers for the journal (admins only)");
  table.add<cards::AssignCardPayment, cards::CardNow>(command, "/assignments",
                                                      "Book an unmatched card payment on an invoice (admins only)");
  table.add<cards::AskCardPayments, cards::CardPayments>(ask, "/cards", "List card payments (admins only)");
  table.add<cards::RefundCard, cards::CardNow>(command, "/refunds", "Return money to a card (admins only)");
}

void add_house_settings(OperationTable& table) {
  using namespace customers;
  using enum Manner;
  table.scope = kAccountsScope;
  table.add<AskAccounts, Accounts>(ask, "", "List the accounts (staff only)");
  table.add<desk::AddAccount, Done>(command, "", "Add an account with a role (admins only)");
  table.add<SetRights, AccountNow>(command, "/rights", "Change an account's role or limit (admins only)");
  table.add<SetRegistrationRules, RegistrationRules>(command, "/rules", "Set what registration needs (admins only)");
  table.add<AskChanges, Changes>(ask, "/log", "List what staff have changed, latest first (admins only)");
  table.scope = kSettingsScope;
  table.add<directory::AskHouseRules, directory::HouseRulesNow>(ask, "", "Get the cluster settings");
  table.add<directory::SetHouseRules, directory::HouseRulesNow>(command, "",
                                                                "Change the cluster settings (admins only)");
  table.add<directory::AskHouseProfile, directory::HouseProfileNow>(ask, "/profile",
                                                                    "Get the house's profile with its legal texts");
  table.add<directory::SetHouseProfile, directory::Done>(command, "/profile",
                                                         "Change the house's profile (admins only)");
}

}  // namespace

const std::vector<Operation>& office_operations() {
  static const std::vector<Operation> kAll = [] {
    OperationTable table;
    for (const auto add : {add_sale_setup, add_person_records, add_bookkeeping, add_house_settings}) add(table);
    return table.rows;
  }();
  return kAll;
}

}  // namespace gavel::web
