// The requests to a sale. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/ledger/handover.hpp"
#include "common/wire/sale/ledger_messages.hpp"
#include "common/wire/sale/mail.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/sale/obligations.hpp"
#include "common/wire/sale/parties.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(sale::PutLot, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as(request.reason.empty() ? "edit_lot" : "correct_lot", request.lot.number), secret_except("lot"),
              post("/api/sales/{sale}/catalogue", "Add or correct a lot, if `edition` is still current"));
GAVEL_REQUEST(sale::RecordOwner, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("correct_lot", request.lot), secret_except("lot"), kNoRoute);
// Staff may type a bidder's real name. The log has only the ID, because the name must not outlive a deletion.
GAVEL_REQUEST(sale::Register, sale::Done, Group::sale, needs(Role::clerk, "running a sale"),
              kSubject<&sale::Register::bidder>, log_as("register_bidder", person_name(request.person)), kAllSecret,
              post("/api/sales/{sale}/bidders", "Register a bidder by name, or change a limit"));
GAVEL_REQUEST(sale::RegisterBidders, sale::Done, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject,
              log_rows("register_bidder", request, &sale::Register::person), kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::BlockBidder, sale::Done, Group::sale, needs(Role::house, "blocking a bidder"), kNoSubject,
              log_as(request.blocked ? "block_paddle" : "unblock_paddle", std::to_string(request.paddle)), kAllSecret,
              post("/api/sales/{sale}/block", "Refuse a paddle's further bids, or allow them again"));
GAVEL_REQUEST(sale::Schedule, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("schedule"), secret_except("start end every length"),
              post("/api/sales/{sale}/schedule", "Set when the planned lots open and end"));
// The sale's own record has the bids from the floor.
GAVEL_REQUEST(sale::Bid, sale::BidReply, Group::sale, needs(Role::bidder, "bidding"), kSubject<&sale::Bid::bidder>,
              request.via == sale::Via::floor ? kNotLogged : log_as("enter_bid", request.lot),
              secret_except("lot bidder"),
              post("/api/sales/{sale}/lots/{lot}/bids", "Place a bid; staff can bid for another bidder"));
GAVEL_REQUEST(sale::Intervene, sale::Done, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject,
              log_as(std::array{"pause", "resume", "end", "withdraw", "reopen", "offer_lot"}.at(
                         static_cast<std::size_t>(request.action)),
                     request.lot),
              secret_except("lot action until timed_only"),
              post("/api/sales/{sale}/intervene", "Pause, resume, end, withdraw, reopen or offer"));
GAVEL_REQUEST(sale::VoidBid, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("void_bid", request.lot), secret_except("lot ordinal"),
              post("/api/sales/{sale}/lots/{lot}/void", "Void a bid"));
GAVEL_REQUEST(sale::Respond, sale::Done, Group::sale, needs(Role::bidder, "bidding"), kSubject<&sale::Respond::bidder>,
              log_as("answer_offer", request.lot), secret_except("lot takes"),
              post("/api/sales/{sale}/lots/{lot}/respond", "Accept or decline a second-chance offer"));
GAVEL_REQUEST(sale::Desk, sale::Done, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject,
              request.call == sale::Call::hammer ? log_as("hammer", request.lot)
              : request.call == sale::Call::pass ? log_as("pass_lot", request.lot)
              : request.call == sale::Call::undo ? log_as("undo_call", request.lot)
                                                 : kNotLogged,
              secret_except("call lot"), post("/api/sales/{sale}/desk", "Perform a clerk's action"));
GAVEL_REQUEST(sale::KnockDown, sale::Done, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject, kNotLogged,
              secret_except("lot"),
              post("/api/sales/{sale}/lots/{lot}/knock-down",
                   "Stop the bidding on the live lot until its buyer is entered"));
GAVEL_REQUEST(sale::EnterResults, sale::Done, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject,
              request.check_only ? kNotLogged
                                 : log_as(request.replace ? "correct_result" : "enter_results",
                                          request.results.size() == 1 ? request.results.front().lot : ""),
              secret_except("replace force check_only"),
              post("/api/sales/{sale}/results", "Enter or correct the buyers and prices of lots"));
GAVEL_REQUEST(sale::SetTerms, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("change_terms"), secret_except("terms revision"),
              post("/api/sales/{sale}/terms", "Replace the terms of the given `revision`"));
GAVEL_REQUEST(sale::Import, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              request.last ? log_as("import_lots") : kNotLogged, secret_except("lots last"), kNoRoute);
GAVEL_REQUEST(sale::PutPicture, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject, kNotLogged,
              secret_except("size offset"), kNoRoute);
GAVEL_REQUEST(sale::Enrol, sale::Done, Group::sale, needs(Role::bidder, "bidding"), kSubject<&sale::Enrol::bidder>,
              kNotLogged, secret_except("revision"),
              post("/api/sales/{sale}/register", "Accept the terms and get a paddle"));
GAVEL_REQUEST(sale::IssueInvoices, sale::Done, Group::sale, needs(Role::cashier, "running a sale"), kNoSubject,
              log_as("issue_invoices"), kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::EnterPayment, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as(request.refund ? "record_refund" : "record_payment", std::to_string(request.invoice)),
              secret_except("invoice refund method"), kNoRoute);
GAVEL_REQUEST(sale::Pay, sale::Done, Group::sale, needs(Role::guest, "using an account"), kSubject<&sale::Pay::bidder>,
              kNotLogged, secret_except("invoice"),
              post("/api/sales/{sale}/invoices/{invoice}/pay", "Pay an invoice through the payment service"));
GAVEL_REQUEST(sale::Archive, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("archive_sale"), secret_except("unsettled"), kNoRoute);
GAVEL_REQUEST(sale::SetPhotos, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("change_photos", request.lot), secret_except("lot append"),
              post("/api/sales/{sale}/lots/{lot}/photo-order", "Reorder or remove photographs"));
GAVEL_REQUEST(sale::SetPresentation, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("change_terms"), kAllSecret,
              post("/api/sales/{sale}/presentation", "Set the summary, video, viewing and collection"));
GAVEL_REQUEST(sale::IssueSettlements, sale::Done, Group::sale, needs(Role::house, "keeping the books"), kNoSubject,
              log_as("issue_settlements"), secret_except("paid_only net limit reissue"), kNoRoute);
GAVEL_REQUEST(sale::PassResults, sale::Done, Group::sale, needs(Role::cashier, "keeping the books"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::CancelSale, sale::Done, Group::sale, needs(Role::house, "keeping the books"), kNoSubject,
              log_as("cancel_sale", request.lot), secret_except("lot"),
              post("/api/sales/{sale}/lots/{lot}/cancel", "Cancel the sale of a lot and credit it"));
GAVEL_REQUEST(sale::ConfirmParty, sale::Done, Group::sale, needs(Role::house, "identifying bidders and sellers"),
              kNoSubject, log_as("confirm_party", person_name(request.person)), kAllSecret, kNoRoute);
GAVEL_REQUEST(handover::MoveLots, sale::Done, Group::sale, needs(Role::house, "moving lots"), kNoSubject,
              log_as(request.to.sale.empty() ? "list_in_shop" : "move_lots", only_one(request.lots)), kAllSecret,
              kNoRoute);
GAVEL_REQUEST(handover::RecallLot, sale::Done, Group::sale, needs(Role::house, "moving lots"), kNoSubject,
              log_as("recall_lot", request.lot), secret_except("lot"), kNoRoute);
GAVEL_REQUEST(sale::EditLots, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              request.remove.empty() ? log_as("renumber_lots") : log_as("delete_lots", only_one(request.remove)),
              kAllSecret, post("/api/sales/{sale}/catalogue/edit", "Delete or renumber lots of a draft"));
GAVEL_REQUEST(sale::SetCurrency, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("change_currency"), kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::Reschedule, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("reschedule"), secret_except("start end every length"),
              post("/api/sales/{sale}/reschedule", "Change the times of all lots that have not ended"));
GAVEL_REQUEST(sale::ReopenLots, sale::Done, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              log_as("reopen"), secret_except("since end through count"),
              post("/api/sales/{sale}/reopen-lots",
                   "Reopen the unbilled English lots that closed by the clock since a time"));

// Queries.

// A sale shows its secrets only if the gateway says that staff ask (sale::Query).
GAVEL_REQUEST(sale::AskSale, sale::SaleView, Group::sale, kPublic, kNoSubject, kNotLogged, kAllSecret,
              get("/api/sales/{sale}/terms", "Get a sale's terms; admins also get the commission"));
GAVEL_REQUEST(sale::AskLots, sale::Lots, Group::sale, kPublic, kNoSubject, kNotLogged, secret_except("after limit"),
              kNoRoute);
GAVEL_REQUEST(sale::AskBids, sale::Bids, Group::sale, kPublic, kNoSubject, kNotLogged, secret_except("lot from limit"),
              public_get("/api/sales/{sale}/lots/{lot}/bids", "List a lot's public bids"));
GAVEL_REQUEST(sale::AskStory, sale::Story, Group::sale, kPublic, kNoSubject, kNotLogged, secret_except("lot"),
              public_get("/api/sales/{sale}/lots/{lot}", "Get a lot with its description and events"));
GAVEL_REQUEST(sale::AskPicture, sale::Picture, Group::sale, kPublic, kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::AskMine, sale::Mine, Group::sale, needs(Role::guest, "using an account"),
              kSubject<&sale::AskMine::bidder>, kNotLogged, secret_except("from"),
              get("/api/sales/{sale}/mine", "Get your paddle, bidding limit and lots"));
GAVEL_REQUEST(sale::AskNotices, sale::Notices, Group::sale, needs(Role::guest, "using an account"),
              kSubject<&sale::AskNotices::bidder>, kNotLogged, secret_except("after"),
              get("/api/sales/{sale}/notices", "List your notices; staff can list all with an empty bidder"));
GAVEL_REQUEST(sale::AskInvoices, sale::Invoices, Group::sale, needs(Role::guest, "using an account"),
              kSubject<&sale::AskInvoices::bidder>, kNotLogged, secret_except("from"),
              get("/api/sales/{sale}/invoices", "List your invoices; staff can list all with an empty bidder"));
GAVEL_REQUEST(sale::AskReceipt, sale::Receipt, Group::sale, needs(Role::guest, "using an account"),
              kSubject<&sale::AskReceipt::bidder>, kNotLogged, secret_except("lot"),
              get("/api/sales/{sale}/lots/{lot}/receipt", "Get the signed receipt for one of your bids"));
GAVEL_REQUEST(sale::AskBidders, sale::Bidders, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject,
              kNotLogged, secret_except("from"), get("/api/sales/{sale}/bidders", "List bidders and their paddles"));
GAVEL_REQUEST(sale::AskCatalogue, sale::Catalogue, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject,
              kNotLogged, secret_except("lot alone"),
              get("/api/sales/{sale}/catalogue", "List the lots after `lot` with all their terms"));
GAVEL_REQUEST(sale::AskBook, sale::Bids, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject, kNotLogged,
              secret_except("lot from"),
              get("/api/sales/{sale}/lots/{lot}/book", "List all bids, including maximum bids"));
GAVEL_REQUEST(sale::AskBookPage, sale::BidPage, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject,
              kNotLogged, secret_except("from skips_ended"), kNoRoute);
GAVEL_REQUEST(sale::AskAuditPage, sale::BidPage, Group::sale, kPublic, kNoSubject, kNotLogged, secret_except("from"),
              kNoRoute);
GAVEL_REQUEST(sale::AskDesk, sale::DeskView, Group::sale, needs(Role::clerk, "running a sale"), kNoSubject, kNotLogged,
              kAllSecret,
              get("/api/sales/{sale}/desk", "Get the live lot's high bid, and the step that undo reverses"));
GAVEL_REQUEST(sale::AskChain, sale::Chain, Group::sale, kPublic, kNoSubject, kNotLogged, secret_except("lot ordinal"),
              public_get("/api/sales/{sale}/lots/{lot}/chain",
                         "Get the hash chain's value after a bid, to compare with a receipt"));
GAVEL_REQUEST(sale::AskDescribedLots, sale::Lots, Group::sale, kPublic, kNoSubject, kNotLogged, secret_except("after"),
              kNoRoute);
GAVEL_REQUEST(sale::AskListedLots, sale::Lots, Group::sale, kPublic, kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::AskPhoto, sale::PhotoFound, Group::sale, kPublic, kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::AskMailLots, sale::Mine, Group::sale, needs(Role::owners, "sending e-mail"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::AskReopenable, sale::Reopenable, Group::sale, needs(Role::house, "running a sale"), kNoSubject,
              kNotLogged, secret_except("since"),
              get("/api/sales/{sale}/reopen-lots", "Preview which lots would reopen"));
GAVEL_REQUEST(sale::AskReopened, sale::Reopened, Group::sale, needs(Role::owners, "sending e-mail"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::AskArchivedDocuments, sale::ArchivedDocuments, Group::sale, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("after"), kNoRoute);
GAVEL_REQUEST(sale::AskParties, sale::Parties, Group::sale, needs(Role::house, "identifying bidders and sellers"),
              kNoSubject, kNotLogged, secret_except("from"),
              get("/api/sales/{sale}/parties", "List who the paddles and sellers are"));
GAVEL_REQUEST(handover::AskMatchingLots, handover::MatchingLots, Group::sale, needs(Role::house, "moving lots"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(handover::AskMoves, handover::LotMoves, Group::sale, needs(Role::house, "moving lots"), kNoSubject,
              kNotLogged, secret_except("from"), kNoRoute);

// Requests that only nodes send.

GAVEL_REQUEST(sale::ScheduleAnnounced, sale::Done, Group::sale, kInternal, kNoSubject, kNotLogged,
              secret_except("next"), kNoRoute);
GAVEL_REQUEST(sale::Tick, sale::Done, Group::sale, kInternal, kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::Charged, sale::Done, Group::sale, kInternal, kNoSubject, kNotLogged, secret_except("outcome"),
              kNoRoute);
GAVEL_REQUEST(sale::MailQueued, sale::Done, Group::sale, kInternal, kNoSubject, kNotLogged, secret_except("notices"),
              kNoRoute);
GAVEL_REQUEST(sale::RequestFinished, sale::Done, Group::sale, kInternal, kNoSubject, kNotLogged,
              secret_except("ticket first remaining"), kNoRoute);
GAVEL_REQUEST(sale::InvoicesMoved, sale::Done, Group::sale, kInternal, kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::KeepDocuments, sale::Done, Group::sale, kInternal, kNoSubject, kNotLogged,
              secret_except("ticket offset"), kNoRoute);
GAVEL_REQUEST(sale::FollowPeople, sale::PeopleFollowed, Group::sale, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(sale::RecordParties, sale::Done, Group::sale, kInternal, kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(sale::Query, AnyReply, Group::sale, kInternal, kNoSubject, kNotLogged, secret_except("level"), kNoRoute);
GAVEL_REQUEST(sale::AskObligations, sale::Obligations, Group::sale, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(sale::AskOutcome, sale::RequestOutcome, Group::sale, kInternal, kNoSubject, kNotLogged,
              secret_except("ticket"), kNoRoute);
GAVEL_REQUEST(handover::TakeLot, handover::MoveReply, Group::any, kInternal, kNoSubject, kNotLogged,
              secret_except("photos"), kNoRoute);
GAVEL_REQUEST(handover::TakePhotos, handover::MoveReply, Group::any, kInternal, kNoSubject, kNotLogged,
              secret_except("offset"), kNoRoute);
GAVEL_REQUEST(handover::GiveUpLot, handover::MoveReply, Group::any, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(handover::TargetReplied, handover::MoveReply, Group::sale, kInternal, kNoSubject, kNotLogged,
              secret_except("version"), kNoRoute);
GAVEL_REQUEST(handover::MovesRecorded, handover::MoveReply, Group::sale, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(handover::RecoverMoves, handover::MoveReply, Group::sale, kInternal, kNoSubject, kNotLogged,
              secret_except("last"), kNoRoute);
GAVEL_REQUEST(handover::ImportsChecked, handover::MoveReply, Group::sale, kInternal, kNoSubject, kNotLogged,
              secret_except("count"), kNoRoute);
GAVEL_REQUEST(handover::ClaimLot, handover::MoveReply, Group::sale, kInternal, kNoSubject, kNotLogged,
              secret_except("lot item"), kNoRoute);

}  // namespace gavel::requests
