// The commands that the staff log records, and what it says about each. Nothing else of a command enters the log.
#include <array>
#include <variant>

#include "common/text/text.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"
#include "node/gateway/staff_log.hpp"

namespace gavel::gateway {
namespace {

using Logged = std::optional<customers::Change>;

/// Some commands ignore a field that is invalid, so it is checked here as well.
std::string if_plain(const std::string& text) { return is_plain_text(text, 0, 64) ? text : std::string(); }

Logged did(const char* action, const std::string& subject = {}, const std::string& sale = {}) {
  return customers::Change{.action = action, .sale = if_plain(sale), .subject = if_plain(subject)};
}

std::string person_name(people::PersonId id) { return id == 0 ? std::string() : "person:" + std::to_string(id); }
std::string person_name(const people::PersonRef& person) {
  return person.id == 0 ? person.name : person_name(person.id);
}

std::string only_one(const std::vector<std::string>& names) { return names.size() == 1 ? names.front() : ""; }

template <class Other>
Logged logged(const Other& /*command*/) {
  return {};
}

Logged logged(const directory::AddSale& add) {
  return did("create_sale", {}, wire::decode<sale::Terms>(add.terms).value_or(sale::Terms{}).sale);
}
Logged logged(const directory::PublishSale& publish) { return did("publish_sale", {}, publish.sale); }
Logged logged(const directory::SetSaleReplicas& set) { return did("change_replicas", {}, set.sale); }
Logged logged(const directory::SetReplicas& /*set*/) { return did("change_replicas"); }
Logged logged(const directory::SetHouseRules& /*set*/) { return did("change_settings"); }
Logged logged(const directory::SetHouseProfile& /*set*/) { return did("change_profile"); }

Logged logged(const sale::SetTerms& /*set*/) { return did("change_terms"); }
Logged logged(const sale::SetPresentation& /*set*/) { return did("change_terms"); }
Logged logged(const sale::PutLot& put) { return did(put.reason.empty() ? "edit_lot" : "correct_lot", put.lot.number); }
Logged logged(const sale::Import& import) { return import.last ? did("import_lots") : std::nullopt; }
Logged logged(const sale::SetPhotos& set) { return did("change_photos", set.lot); }
Logged logged(const sale::Schedule& /*schedule*/) { return did("schedule"); }
/// Staff may type a bidder's real name, which must not outlive the person's deletion.
Logged logged(const sale::Register& one) { return did("register_bidder", person_name(one.person)); }
Logged logged(const sale::ConfirmParty& one) { return did("confirm_party", person_name(one.person)); }
Logged logged(const ledger::ConfirmRecipient& one) { return did("confirm_party", person_name(one.person), one.sale); }
/// The sale's own record has the bids from the floor.
Logged logged(const sale::Bid& bid) { return bid.via == sale::Via::floor ? std::nullopt : did("enter_bid", bid.lot); }
Logged logged(const sale::VoidBid& one) { return did("void_bid", one.lot); }
Logged logged(const sale::Respond& respond) { return did("answer_offer", respond.lot); }
Logged logged(const sale::Intervene& one) {
  constexpr std::array kActions{"pause", "resume", "end", "withdraw", "reopen", "offer_lot"};
  return did(kActions.at(static_cast<std::size_t>(one.action)), one.lot);
}
Logged logged(const sale::Desk& desk) {
  if (desk.call == sale::Call::hammer) return did("hammer", desk.lot);
  if (desk.call == sale::Call::pass) return did("pass_lot", desk.lot);
  return desk.call == sale::Call::undo ? did("undo_call", desk.lot) : std::nullopt;
}
Logged logged(const sale::IssueInvoices& /*issue*/) { return did("issue_invoices"); }
Logged logged(const sale::IssueSettlements& /*issue*/) { return did("issue_settlements"); }
Logged logged(const sale::EnterPayment& one) {
  return did(one.refund ? "record_refund" : "record_payment", std::to_string(one.invoice));
}
Logged logged(const sale::Archive& /*archive*/) { return did("archive_sale"); }

Logged logged(const ledger::RecordPayment& one) {
  return did(one.refund ? "record_refund" : "record_payment", one.document);
}
Logged logged(const sale::CancelSale& cancel) { return did("cancel_sale", cancel.lot); }
Logged logged(const ledger::WriteOff& one) { return did(one.undo ? "undo_write_off" : "write_off", one.document); }
Logged logged(const ledger::PutSettings& /*put*/) { return did("change_invoice_settings"); }
Logged logged(const ledger::AddExtra& add) { return did("add_line", {}, add.extra.sale); }
Logged logged(const ledger::RemoveExtra& remove) { return did("remove_line", {}, remove.sale); }
Logged logged(const ledger::PutAgreement& put) { return did("change_agreement", {}, put.agreement.sale); }
Logged logged(const ledger::CorrectDocument& correct) { return did("issue_credit_note", correct.document); }
Logged logged(const ledger::MarkLots& mark) { return did("mark_lots", only_one(mark.lots), mark.sale); }
Logged logged(const cards::RefundCard& refund) { return did("refund_card", refund.payment); }
Logged logged(const ledger::SetAccountNumbers& /*set*/) { return did("change_invoice_settings"); }
Logged logged(const cards::AssignCardPayment& assign) { return did("record_payment", assign.document); }
Logged logged(const cards::ClearCardFlag& clear) { return did("clear_card_flag", clear.payment); }
Logged logged(const filing::SendDocuments& send) {
  return did(send.reminders ? "send_reminders" : "send_documents", only_one(send.numbers));
}
Logged logged(const filing::SetAutomaticMail& /*set*/) { return did("change_invoice_settings"); }

Logged logged(const people::PutPeople& put) {
  return did("save_people", person_name(put.people.size() == 1 ? put.people.front().id : 0));
}
Logged logged(const people::ApprovePerson& one) {
  return did(one.approved ? "approve_person" : "withdraw_approval", person_name(one.person));
}
Logged logged(const people::LinkAccount& link) { return did("link_account", person_name(link.id)); }
Logged logged(const people::MergePeople& merge) { return did("merge_people", person_name(merge.into)); }
Logged logged(const people::DeletePerson& one) {
  return did(one.cancel ? "cancel_deletion" : "delete_person", person_name(one.person));
}

Logged logged(const desk::AddAccount& add) { return did("add_account", add.name); }
Logged logged(const desk::ResetPassword& reset) { return did("reset_password", reset.name); }
Logged logged(const customers::SetRights& set) { return did("change_rights", set.name); }
Logged logged(const customers::ResetTotp& reset) { return did("reset_second_factor", reset.name); }
Logged logged(const customers::SetSignInPolicy& /*set*/) { return did("change_settings"); }
Logged logged(const customers::SetRegistrationRules& /*set*/) { return did("change_settings"); }
Logged logged(const products::ListLot& list) { return did("list_in_shop", list.lot, list.sale); }
Logged logged(const handover::MoveLots& move) {
  return did(move.to.sale.empty() ? "list_in_shop" : "move_lots", only_one(move.lots));
}
Logged logged(const handover::RecallLot& recall) { return did("recall_lot", recall.lot); }
Logged logged(const consigned::SettleShop& /*settle*/) { return did("issue_settlements"); }

template <class... Family>
Logged logged_in_one_of(BytesView body) {
  Logged found;
  const auto look = [&]<class One>(std::type_identity<One> /*family*/) {
    if (!wire::claims_to_be<One>(body)) return;
    if (const auto command = wire::decode_any<One>(body))
      found = std::visit([](const auto& one) { return logged(one); }, *command);
  };
  (look(std::type_identity<Family>()), ...);
  return found;
}

}  // namespace

std::optional<customers::Change> change_made_by(BytesView command) {
  return logged_in_one_of<directory::Command, sale::Command, ledger::Command, ledger::OfficeCommand, cards::Command,
                          filing::Command, people::Command, desk::Request, customers::Command, products::Command,
                          handover::Command, consigned::Command>(command);
}

}  // namespace gavel::gateway
