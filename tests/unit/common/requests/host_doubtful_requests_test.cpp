// Every command that a client can send to the ledger or to a sale declares its doubts, or says here why it has none.
#include <algorithm>
#include <catch2/catch.hpp>
#include <set>
#include <sstream>

#include "common/requests/layouts.hpp"
#include "common/requests/row.hpp"

namespace gavel::requests::doubtful_requests_test {
namespace {

struct Exemption {
  std::string_view reason;
  std::string commands;  ///< Separated by spaces.
};
using Exemptions = std::vector<Exemption>;

Exemptions exemptions() {
  return {
      {"Its doubts span groups or requests, so client/house/staff decides them.",
       "sale::IssueInvoices sale::IssueSettlements consigned::SettleShop ledger::AddPledge ledger::SetStandingTerms "
       "ledger::ImportStandingTerms ledger::SetClosingDate ledger::KeepBankLines"},
      {"It records what the bank or the card provider has done.",
       "ledger::ReconcileBankLine ledger::MarkAdvance ledger::ReverseTransfer payouts::ConfirmPayoutRun "
       "payouts::ReturnPayout cards::AssignCardPayment"},
      {"The ledger refuses it if it has a doubt, and staff then send ledger::RecordPayment.", "sale::EnterPayment"},
      {"It only reserves settlements. Holds refuse it, and staff see its warnings before they export the file.",
       "payouts::CreatePayoutRun"},
      {"A buyer pays their own invoice, and never more than its balance.",
       "sale::Pay ledger::PayOwnInvoice filing::PayByLink"},
      {"It takes back one entry or result that it names, so a repeat changes nothing.",
       "ledger::RemoveExtra ledger::RemovePledge ledger::CancelPledge ledger::RemoveAdvance payouts::CancelPayoutRun "
       "sale::CancelSale sale::VoidBid handover::RecallLot"},
      {"It is the bidding itself, where a bidder or the clerk confirms an unusual amount with `meant`.",
       "sale::Bid sale::Respond sale::Desk sale::KnockDown"},
      {"It records a decision of staff, and moves no money.",
       "ledger::DismissBankLines ledger::ReopenBankLine ledger::ConfirmRecipient cards::ClearCardFlag "
       "payouts::CheckRestore sale::ConfirmParty sale::Archive sale::PassResults"},
      {"It changes settings or terms, and moves no money.",
       "ledger::PutSettings ledger::PutAgreement ledger::SetDefaultTerms ledger::SetAccountNumbers "
       "ledger::StoreBankLayout ledger::ForgetBankLayout payouts::SetHouseAccount payouts::SetPayerAddress "
       "sale::SetTerms sale::SetCurrency"},
      {"It stores or sends a file, and moves no money.",
       "filing::AttachFile filing::AttachFileAsOperator filing::ReplaceLostFile filing::SendDocuments "
       "filing::SendReceipt filing::AddPaymentLink filing::SetAutomaticMail"},
      {"It changes the catalogue, the schedule or the bidders, and moves no money.",
       "sale::PutLot sale::Import sale::EditLots sale::PutPicture sale::SetPhotos sale::SetPresentation "
       "handover::MoveLots sale::Schedule sale::Reschedule sale::Intervene sale::ReopenLots sale::Register "
       "sale::RecordOwner sale::RegisterBidders sale::Enrol sale::BlockBidder"}};
}

bool has_despite(const Row& row) {
  const std::string_view names = layout_of(row.kind)->names;
  for (std::size_t i = 0; i < wire::names_in(names); ++i)
    if (wire::field_name(names, i) == "despite") return true;
  return false;
}

/// One line for each command that declares nothing, and for each exemption that no command needs.
std::string faults_of(const Exemptions& all) {
  std::multiset<std::string> listed;
  for (const Exemption& one : all) {
    std::istringstream names(one.commands);
    for (std::string name; names >> name;) listed.insert(name);
  }
  std::string faults;
  for (const Row& row : all_rows()) {
    if (row.mode != Mode::command || row.permission.role == Role::nodes ||
        (row.group != Group::ledger && row.group != Group::sale) || has_despite(row))
      continue;
    if (listed.extract(std::string(row.name)).empty())
      faults += "give " + std::string(row.name) + " the field `despite`, or list it with its reason\n";
  }
  for (const std::string& name : listed) faults += "remove " + name + " from the list\n";
  return faults;
}

}  // namespace

TEST_CASE("every command to the ledger or a sale declares its doubts, or is listed with a reason") {
  CHECK(faults_of(exemptions()) == "");
}

TEST_CASE("the list of commands without doubts can neither omit a command nor have a stale one") {
  Exemptions changed = exemptions();
  std::erase_if(changed, [](const Exemption& one) { return one.commands == "sale::EnterPayment"; });
  changed.push_back({"It has the field.", "ledger::WriteOff"});
  changed.push_back({"It does not exist.", "ledger::PayTwice"});
  CHECK(faults_of(changed) ==
        "give sale::EnterPayment the field `despite`, or list it with its reason\n"
        "remove ledger::PayTwice from the list\n"
        "remove ledger::WriteOff from the list\n");
}

}  // namespace gavel::requests::doubtful_requests_test
