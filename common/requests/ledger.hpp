// The requests to the ledger. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/ledger/handover.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/parties.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(ledger::RecordPayment, ledger::Done, Group::ledger, needs(Role::cashier, "keeping the books"), kNoSubject,
              log_as(request.refund ? "record_refund" : "record_payment", request.document),
              secret_except("document refund method"),
              post("/api/ledger/payments", "Record a payment, a refund or a payout"));
GAVEL_REQUEST(ledger::WriteOff, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"), kNoSubject,
              log_as(request.undo ? "undo_write_off" : "write_off", request.document), secret_except("document undo"),
              post("/api/ledger/write-offs", "Write off a balance"));
GAVEL_REQUEST(ledger::ConfirmRecipient, ledger::Done, Group::ledger,
              needs(Role::house, "identifying bidders and sellers"), kNoSubject,
              log_as("confirm_party", person_name(request.person), request.sale), kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::PutSettings, ledger::OfficeDone, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("change_invoice_settings"), kAllSecret,
              post("/api/ledger/settings", "Replace the invoice details and tax table"));
GAVEL_REQUEST(ledger::AddExtra, ledger::OfficeDone, Group::ledger, needs(Role::cashier, "keeping the books"),
              kNoSubject, log_as("add_line", {}, request.extra.sale), kAllSecret,
              post("/api/ledger/extras", "Add a line to the next invoice or settlement"));
GAVEL_REQUEST(ledger::RemoveExtra, ledger::OfficeDone, Group::ledger, needs(Role::cashier, "keeping the books"),
              kNoSubject, log_as("remove_line", {}, request.sale), secret_except("sale id"),
              post("/api/ledger/extras/remove", "Remove an extra line"));
GAVEL_REQUEST(ledger::AddPledge, ledger::OfficeDone, Group::ledger, needs(Role::clerk, "a paddle raise"), kNoSubject,
              log_as("add_pledge", {}, request.sale), kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::RemovePledge, ledger::OfficeDone, Group::ledger, needs(Role::clerk, "a paddle raise"), kNoSubject,
              log_as("remove_pledge", {}, request.sale), secret_except("sale id"),
              post("/api/ledger/pledges/remove", "Remove a pledge that is not invoiced"));
GAVEL_REQUEST(ledger::CancelPledge, ledger::OfficeDone, Group::ledger, needs(Role::house, "cancelling a pledge"),
              kNoSubject, log_as("cancel_pledge", {}, request.sale), secret_except("sale id"),
              post("/api/ledger/pledges/cancel", "Cancel a pledge or a donation, and credit it if it is invoiced"));
GAVEL_REQUEST(ledger::PutAgreement, ledger::OfficeDone, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("change_agreement", {}, request.agreement.sale), kAllSecret,
              post("/api/ledger/agreements", "Set a buyer's tax status or a consignor's commission"));
GAVEL_REQUEST(ledger::CorrectDocument, ledger::OfficeDone, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("issue_credit_note", request.document), secret_except("document"),
              post("/api/ledger/corrections", "Issue a credit note"));
GAVEL_REQUEST(ledger::MarkLots, ledger::OfficeDone, Group::ledger, needs(Role::cashier, "keeping the books"),
              kNoSubject, log_as("mark_lots", only_one(request.lots), request.sale), secret_except("sale state"),
              post("/api/ledger/deliveries", "Mark lots as collected or shipped"));
GAVEL_REQUEST(ledger::SetAccountNumbers, ledger::OfficeDone, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("change_invoice_settings"), kAllSecret,
              post("/api/ledger/accounts", "Set account numbers for the journal"));
GAVEL_REQUEST(cards::RefundCard, cards::CardNow, Group::ledger, needs(Role::house, "managing card payments"),
              kNoSubject, log_as("refund_card", request.payment), kAllSecret,
              post("/api/ledger/refunds", "Return money to a card"));
GAVEL_REQUEST(cards::ClearCardFlag, cards::CardNow, Group::ledger, needs(Role::house, "managing card payments"),
              kNoSubject, log_as("clear_card_flag", request.payment), kAllSecret,
              post("/api/ledger/cards/resolve", "Clear the flag of a card payment"));
GAVEL_REQUEST(cards::AssignCardPayment, cards::CardNow, Group::ledger, needs(Role::house, "managing card payments"),
              kNoSubject, log_as("record_payment", request.document), kAllSecret,
              post("/api/ledger/assignments", "Book an unmatched card payment on an invoice"));
GAVEL_REQUEST(filing::AttachFile, filing::FileAttached, Group::ledger,
              needs(Role::house, "storing or sending documents"), kNoSubject, kNotLogged, secret_except("number"),
              kNoRoute);
GAVEL_REQUEST(filing::ReplaceLostFile, filing::FileAttached, Group::ledger,
              needs(Role::house, "storing or sending documents"), kNoSubject,
              log_as("replace_lost_file", request.number), secret_except("number"), kNoRoute);
GAVEL_REQUEST(filing::AttachFileAsOperator, filing::FileAttached, Group::ledger,
              needs(Role::operators, "storing or sending documents"), kNoSubject, kNotLogged, secret_except("number"),
              kNoRoute);
GAVEL_REQUEST(filing::SendDocuments, filing::DocumentsSent, Group::ledger,
              needs(Role::house, "storing or sending documents"), kNoSubject,
              log_as(request.reminders ? "send_reminders" : "send_documents", only_one(request.numbers)),
              secret_except("numbers reminders unless_within"),
              post("/api/ledger/send", "E-mail documents or reminders"));
GAVEL_REQUEST(filing::AddPaymentLink, filing::LinkedInvoice, Group::ledger, needs(Role::owners, "sending e-mail"),
              kNoSubject, kNotLogged, secret_except("number job"), kNoRoute);
GAVEL_REQUEST(filing::PayByLink, filing::LinkedInvoice, Group::ledger, needs(Role::everybody, "paying"), kNoSubject,
              kNotLogged, kAllSecret,
              public_post("/api/ledger/link/pay", "Pay an invoice by card with the token from its e-mail"));
GAVEL_REQUEST(filing::SendReceipt, filing::DocumentsSent, Group::ledger, needs(Role::cashier, "sending a receipt"),
              kNoSubject, log_as("send_receipt", request.number), secret_except("number"),
              post("/api/ledger/send-receipt", "E-mail a receipt for an invoice's payments"));
GAVEL_REQUEST(filing::SetAutomaticMail, filing::DocumentsSent, Group::ledger,
              needs(Role::house, "storing or sending documents"), kNoSubject, log_as("change_invoice_settings"),
              secret_except("on"), post("/api/ledger/automatic-mail", "Choose whether new documents are e-mailed"));
GAVEL_REQUEST(consigned::SettleShop, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"), kNoSubject,
              log_as("issue_settlements"), kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::SetDefaultTerms, ledger::OfficeDone, Group::ledger, needs(Role::house, "running a sale"),
              kNoSubject, log_as("change_default_terms"), kAllSecret,
              post("/api/ledger/default-terms", "Set the terms that a new sale starts with"));
GAVEL_REQUEST(ledger::SetStandingTerms, ledger::OfficeDone, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("change_standing_terms", person_name(request.terms.person)), kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::ImportStandingTerms, ledger::Finished, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_rows("change_standing_terms", request, [](const auto& row) { return row.terms.person; }),
              kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::SetClosingDate, ledger::OfficeDone, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject,
              log_as(request.closed.last_day.empty() ? "remove_closing_date" : "set_closing_date",
                     request.closed.last_day),
              kAllSecret, kNoRoute);

// Queries.

GAVEL_REQUEST(ledger::AskDocuments, ledger::Documents, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("sale number after"), kNoRoute);
GAVEL_REQUEST(ledger::AskSettledPeople, ledger::SettledPeople, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskChangedSales, ledger::ChangedSales, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskOwnDocuments, ledger::Documents, Group::ledger, needs(Role::guest, "using an account"),
              kSubject<&ledger::AskOwnDocuments::account>, kNotLogged, secret_except("after"), kNoRoute);
GAVEL_REQUEST(ledger::AskLastBooked, ledger::LastBooked, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskRecipients, ledger::Recipients, Group::ledger,
              needs(Role::house, "identifying bidders and sellers"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskReassignedPaddles, ledger::ReassignedPaddles, Group::ledger,
              needs(Role::house, "identifying bidders and sellers"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskSettings, ledger::SettingsNow, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret,
              get("/api/ledger/settings", "Get the invoice details and the tax table"));
GAVEL_REQUEST(ledger::AskBuyerAccount, ledger::BuyerAccount, Group::ledger, needs(Role::cashier, "the cashier's desk"),
              kNoSubject, kNotLogged, secret_except("sale"), kNoRoute);
GAVEL_REQUEST(ledger::AskHouseLanguage, ledger::HouseLanguage, Group::ledger, kPublic, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskTaxTable, ledger::TaxTableNow, Group::ledger, kPublic, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(ledger::AskSaleEntries, ledger::SaleEntries, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("sale from"),
              get("/api/ledger/entries", "List a sale's extra lines and handovers"));
GAVEL_REQUEST(ledger::AskPledges, ledger::Pledges, Group::ledger, needs(Role::clerk, "a paddle raise"), kNoSubject,
              kNotLogged, secret_except("sale from"),
              get("/api/ledger/pledges", "List the pledges of a sale's paddle raise"));
GAVEL_REQUEST(ledger::AskAccountNumbers, ledger::AccountNumbers, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret, get("/api/ledger/accounts", "List the journal's account numbers"));
GAVEL_REQUEST(cards::AskCardPayments, cards::CardPayments, Group::ledger, needs(Role::house, "managing card payments"),
              kNoSubject, kNotLogged, secret_except("flagged"), get("/api/ledger/cards", "List card payments"));
GAVEL_REQUEST(cards::AskLatestCardPayments, cards::CardPayments, Group::ledger,
              needs(Role::house, "managing card payments"), kNoSubject, kNotLogged, secret_except("before"),
              get("/api/ledger/cards/latest", "List card payments, newest first"));
GAVEL_REQUEST(cards::AskMyCheckouts, cards::CardPayments, Group::ledger, needs(Role::guest, "using an account"),
              kSubject<&cards::AskMyCheckouts::account>, kNotLogged, kAllSecret,
              get("/api/ledger/checkouts", "Get the addresses at which you can pay your invoices"));
GAVEL_REQUEST(cards::AskCardProvider, cards::CardProvider, Group::ledger, kPublic, kNoSubject, kNotLogged, kAllSecret,
              public_get("/api/ledger/provider", "Get the payment provider for invoices"));
GAVEL_REQUEST(filing::AskLinkedInvoice, filing::LinkedInvoice, Group::ledger, kPublic, kNoSubject, kNotLogged,
              kAllSecret,
              public_get("/api/ledger/link", "Get an invoice's number and balance with the token from its e-mail"));
GAVEL_REQUEST(filing::AskUnfiled, filing::Unfiled, Group::ledger, needs(Role::house, "storing or sending documents"),
              kNoSubject, kNotLogged, secret_except("sale after"), kNoRoute);
GAVEL_REQUEST(filing::AskUnfiledAsOperator, filing::Unfiled, Group::ledger,
              needs(Role::operators, "storing or sending documents"), kNoSubject, kNotLogged,
              secret_except("sale after"), kNoRoute);
GAVEL_REQUEST(filing::AskDocumentAsOperator, filing::FoundDocument, Group::ledger,
              needs(Role::operators, "storing or sending documents"), kNoSubject, kNotLogged, secret_except("number"),
              kNoRoute);
GAVEL_REQUEST(consigned::AskShopProceeds, consigned::ProceedsPage, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, kNotLogged, secret_except("after"), kNoRoute);
GAVEL_REQUEST(ledger::AskDefaultTerms, ledger::DefaultTerms, Group::ledger, needs(Role::house, "running a sale"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskStandingTerms, ledger::StandingTermsList, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, kNotLogged, kAllSecret,
              get("/api/ledger/standing-terms", "List consignors' standing terms"));
GAVEL_REQUEST(ledger::AskTermsVersion, ledger::TermsVersion, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret,
              get("/api/ledger/terms-version", "Get the version of the terms or of a sale's agreements"));
GAVEL_REQUEST(ledger::AskClosingDate, ledger::ClosingDate, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);

// Requests that only nodes send.

GAVEL_REQUEST(ledger::OfferResults, ledger::Missing, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("stamp"), kNoRoute);
GAVEL_REQUEST(ledger::PutResults, ledger::Done, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("stamp index"), kNoRoute);
GAVEL_REQUEST(ledger::MoveInvoices, ledger::Done, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("stamp offset last"), kNoRoute);
GAVEL_REQUEST(ledger::RunSaleRequest, ledger::Finished, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("stamp ticket"), kNoRoute);
GAVEL_REQUEST(ledger::ExportDocuments, ledger::Documents, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("sale after"), kNoRoute);
GAVEL_REQUEST(ledger::RecordPurchases, ledger::Done, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(ledger::CheckUnpaid, ledger::Unpaid, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(ledger::FollowLinks, ledger::LinksFollowed, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(ledger::AskSaleInvoices, sale::Invoices, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("sale from level"), kNoRoute);
GAVEL_REQUEST(ledger::AskUnbalanced, ledger::Unbalanced, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(cards::CardCheckoutOpened, cards::CardsDone, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(cards::CardEnded, cards::CardsDone, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("state"), kNoRoute);
GAVEL_REQUEST(cards::CardRefundChanged, cards::CardsDone, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("state"), kNoRoute);
GAVEL_REQUEST(cards::RecordCardUpdates, cards::CardsDone, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("after position"), kNoRoute);
GAVEL_REQUEST(cards::SetCardProvider, cards::CardsDone, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(cards::AskCardWork, cards::CardWork, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(filing::ExpirePaymentLinks, filing::DocumentsSent, Group::ledger, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(filing::DocumentMailQueued, filing::DocumentsSent, Group::ledger, kInternal, kNoSubject, kNotLogged,
              secret_except("through"), kNoRoute);
GAVEL_REQUEST(filing::AskUnqueuedMail, filing::UnqueuedMail, Group::ledger, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(consigned::IssueShopSettlements, ledger::Done, Group::ledger, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(consigned::RecordShopSales, ledger::Done, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(consigned::ReturnReported, ledger::Done, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(consigned::RecordMoves, ledger::Done, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(consigned::ReadMoves, handover::LotMoves, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(consigned::AskUninvoiced, consigned::Uninvoiced, Group::ledger, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(consigned::AskProceedsWork, consigned::ProceedsPage, Group::ledger, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);

}  // namespace gavel::requests
