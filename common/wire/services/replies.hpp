// Declares each reply to a command a success or a refusal. Refusal codes, the staff log and the sniffer all depend on
// this. common/requests/table.cpp stops the build if a reply is in none of the three lists.
#pragma once

#include <cstdint>
#include <string>

#include "common/wire/services/catalogue.hpp"

namespace gavel::wire {

template <class... Reply>
struct ReplyList {
  static constexpr bool contains(std::uint64_t kind) { return ((kind == Reply::kKind) || ...); }
};

/// These never refuse. Some tell the sender of an internal command to take a further step.
using SuccessReplies =
    ReplyList<directory::Done, directory::ItemAdded, directory::AuctionStarted, directory::StandingOpened,
              directory::HouseRulesNow, directory::Sales, directory::FileStoreNow, auction::CloseReply,
              products::ItemNow, products::PurchaseNow, products::Done, customers::Done, customers::SessionNow,
              customers::LoggedOut, customers::CartNow, customers::AccountNow, customers::SignInPolicy,
              customers::RegistrationRules, customers::Watchers, people::Saved, people::People, people::Invitees,
              sale::Deferred, sale::PeopleFollowed, mail::MailTaken, mail::MailPreferences, files::Working, files::Done,
              files::Stored, files::Permit, files::FilePiece, files::FileList, files::Prepared, files::FilesUsed,
              files::FileOwners, files::FileUsers, files::LostFiles, files::Permits, files::FilePieces, ledger::Done,
              ledger::Missing, ledger::Stale, ledger::PartiesNeeded, ledger::Unpaid, ledger::Documents,
              ledger::LinksFollowed, ledger::TransferBooked, ledger::OfficeDone, ledger::BankLinesBooked,
              ledger::BankLinesKept, cards::CardNow, cards::CardsDone, filing::FileAttached, filing::DocumentsSent,
              filing::LinkedInvoice, payouts::PayoutRun, payouts::HouseAccountNow, payouts::RestoreStatus,
              payouts::DueSettlements, payouts::PayoutRuns, payouts::PayerAddressNow, payouts::PayoutChecks,
              payouts::DisputedInvoices, payouts::ConsignorStatements, handover::LotMoves>;

/// These always refuse.
using RefusalReplies = ReplyList<directory::Refused, auction::Refused, chat::Refused, likes::Refused, products::Refused,
                                 customers::Refused, sale::Refused, people::Refused, mail::Refused, files::FileRefused,
                                 ledger::Refused, ledger::OfficeRefused, cards::CardRefused, filing::FilingRefused>;

/// These refuse unless their field `verdict` has the value 0. One that reports its outcome in another way needs an
/// overload of code_of_verdict() in refusals.cpp.
using VerdictReplies =
    ReplyList<auction::BidReply, auction::Presence, chat::RoomReply, chat::NoRoom, likes::Liked, sale::BidReply,
              sale::Done, people::LinkOutcome, mail::MailDone, ledger::Finished, handover::MoveReply>;

constexpr bool is_declared_reply(std::uint64_t kind) {
  return SuccessReplies::contains(kind) || RefusalReplies::contains(kind) || VerdictReplies::contains(kind);
}

/// Why the reply refuses, in a few words that reveal nothing private, such as "too low". Empty if it does not refuse.
std::string refusal_words_in(BytesView reply);

}  // namespace gavel::wire
