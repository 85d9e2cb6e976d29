// Every message that there is, for what must know them all: the sniffer, the fuzz targets, the tests of WIRE.md. A new
// message belongs to one of these variants, and thereby is here.
#pragma once

#include <string_view>
#include <type_traits>
#include <variant>

#include "common/wire/client_messages.hpp"
#include "common/wire/file_messages.hpp"
#include "common/wire/ledger/bank.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/ledger/dated_payments.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/order_messages.hpp"
#include "common/wire/passed_messages.hpp"
#include "common/wire/payment.hpp"
#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/link_changes.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/people/record_changes.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/services/likes.hpp"
#include "common/wire/shop/approvals.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"
#include "common/wire/shop/rows.hpp"
#include "common/wire/tap_messages.hpp"

namespace gavel::wire {

enum class Form {
  frame,    ///< [version, cluster, group, from, incarnation, kind, body]
  service,  ///< [kind, body], within a frame
  record    ///< body, on a disk or within a frame
};

/// The form of a family, as the compiler knows it: who handles each family in its own form alone has half as much to
/// compile.
template <class Family, class... Frames>
inline constexpr bool kIsOneOf = (std::is_same_v<Family, Frames> || ...);
template <class Family>
inline constexpr Form kFormOf = kIsOneOf<Family, OrderMessage, Discovery, Passed, FromClient, ToClient, TapMessage,
                                         payment::Request, payment::Answer>
                                    ? Form::frame
                                    : Form::service;

/// Calls visit(family, form, std::type_identity<Variant>{}) for each variant of messages.
template <class Visit>
constexpr void for_each_family(Visit&& visit) {
  visit("order", Form::frame, std::type_identity<OrderMessage>{});
  visit("discovery", Form::frame, std::type_identity<Discovery>{});
  visit("passed", Form::frame, std::type_identity<Passed>{});
  visit("from-client", Form::frame, std::type_identity<FromClient>{});
  visit("to-client", Form::frame, std::type_identity<ToClient>{});
  visit("tap", Form::frame, std::type_identity<TapMessage>{});
  visit("payment-request", Form::frame, std::type_identity<payment::Request>{});
  visit("payment-answer", Form::frame, std::type_identity<payment::Answer>{});
  visit("directory-command", Form::service, std::type_identity<directory::Command>{});
  visit("directory-reply", Form::service, std::type_identity<directory::Reply>{});
  visit("directory-question", Form::service, std::type_identity<directory::Question>{});
  visit("directory-answer", Form::service, std::type_identity<directory::Answer>{});
  visit("directory-event", Form::service, std::type_identity<directory::Event>{});
  visit("auction-command", Form::service, std::type_identity<auction::Command>{});
  visit("auction-reply", Form::service, std::type_identity<auction::Reply>{});
  visit("auction-question", Form::service, std::type_identity<auction::Question>{});
  visit("auction-answer", Form::service, std::type_identity<auction::Answer>{});
  visit("auction-event", Form::service, std::type_identity<auction::Event>{});
  visit("chat-command", Form::service, std::type_identity<chat::Command>{});
  visit("chat-reply", Form::service, std::type_identity<chat::Reply>{});
  visit("chat-question", Form::service, std::type_identity<chat::Question>{});
  visit("chat-answer", Form::service, std::type_identity<chat::Answer>{});
  visit("chat-event", Form::service, std::type_identity<chat::Event>{});
  visit("likes-command", Form::service, std::type_identity<likes::Command>{});
  visit("likes-reply", Form::service, std::type_identity<likes::Reply>{});
  visit("likes-question", Form::service, std::type_identity<likes::Question>{});
  visit("likes-answer", Form::service, std::type_identity<likes::Answer>{});
  visit("likes-event", Form::service, std::type_identity<likes::Event>{});
  visit("products-command", Form::service, std::type_identity<products::Command>{});
  visit("products-reply", Form::service, std::type_identity<products::Reply>{});
  visit("products-question", Form::service, std::type_identity<products::Question>{});
  visit("products-answer", Form::service, std::type_identity<products::Answer>{});
  visit("products-event", Form::service, std::type_identity<products::Event>{});
  visit("customers-command", Form::service, std::type_identity<customers::Command>{});
  visit("customers-reply", Form::service, std::type_identity<customers::Reply>{});
  visit("customers-question", Form::service, std::type_identity<customers::Question>{});
  visit("customers-answer", Form::service, std::type_identity<customers::Answer>{});
  visit("desk-request", Form::service, std::type_identity<desk::Request>{});
  visit("people-link-command", Form::service, std::type_identity<people::LinkCommand>{});
  visit("people-link-reply", Form::service, std::type_identity<people::LinkReply>{});
  visit("people-link-question", Form::service, std::type_identity<people::LinkQuestion>{});
  visit("people-link-answer", Form::service, std::type_identity<people::LinkAnswer>{});
  visit("people-invitation-command", Form::service, std::type_identity<people::InvitationCommand>{});
  visit("people-invitation-question", Form::service, std::type_identity<people::InvitationQuestion>{});
  visit("people-invitation-answer", Form::service, std::type_identity<people::InvitationAnswer>{});
  visit("rows-question", Form::service, std::type_identity<rows::Question>{});
  visit("rows-answer", Form::service, std::type_identity<rows::Answer>{});
  visit("sale-command", Form::service, std::type_identity<sale::Command>{});
  visit("sale-reply", Form::service, std::type_identity<sale::Reply>{});
  visit("sale-question", Form::service, std::type_identity<sale::Question>{});
  visit("sale-answer", Form::service, std::type_identity<sale::Answer>{});
  visit("sale-event", Form::service, std::type_identity<sale::Event>{});
  visit("people-command", Form::service, std::type_identity<people::Command>{});
  visit("people-reply", Form::service, std::type_identity<people::Reply>{});
  visit("people-question", Form::service, std::type_identity<people::Question>{});
  visit("people-answer", Form::service, std::type_identity<people::Answer>{});
  visit("people-changes-question", Form::service, std::type_identity<people::ChangesQuestion>{});
  visit("people-changes-answer", Form::service, std::type_identity<people::ChangesAnswer>{});
  visit("people-bank-command", Form::service, std::type_identity<people::BankCommand>{});
  visit("people-bank-question", Form::service, std::type_identity<people::BankQuestion>{});
  visit("people-bank-answer", Form::service, std::type_identity<people::BankAnswer>{});
  visit("people-mail-command", Form::service, std::type_identity<mail::Command>{});
  visit("people-mail-reply", Form::service, std::type_identity<mail::Reply>{});
  visit("people-mail-question", Form::service, std::type_identity<mail::Question>{});
  visit("people-mail-answer", Form::service, std::type_identity<mail::Answer>{});
  visit("files-request", Form::service, std::type_identity<files::Request>{});
  visit("files-response", Form::service, std::type_identity<files::Response>{});
  visit("ledger-command", Form::service, std::type_identity<ledger::Command>{});
  visit("ledger-reply", Form::service, std::type_identity<ledger::Reply>{});
  visit("ledger-question", Form::service, std::type_identity<ledger::Question>{});
  visit("ledger-answer", Form::service, std::type_identity<ledger::Answer>{});
  visit("ledger-transfer-command", Form::service, std::type_identity<ledger::TransferCommand>{});
  visit("ledger-transfer-reply", Form::service, std::type_identity<ledger::TransferReply>{});
  visit("ledger-transfer-question", Form::service, std::type_identity<ledger::TransferQuestion>{});
  visit("ledger-transfer-answer", Form::service, std::type_identity<ledger::TransferAnswer>{});
  visit("ledger-office-command", Form::service, std::type_identity<ledger::OfficeCommand>{});
  visit("ledger-office-reply", Form::service, std::type_identity<ledger::OfficeReply>{});
  visit("ledger-office-question", Form::service, std::type_identity<ledger::OfficeQuestion>{});
  visit("ledger-office-answer", Form::service, std::type_identity<ledger::OfficeAnswer>{});
  visit("ledger-cards-command", Form::service, std::type_identity<cards::Command>{});
  visit("ledger-cards-reply", Form::service, std::type_identity<cards::Reply>{});
  visit("ledger-cards-question", Form::service, std::type_identity<cards::Question>{});
  visit("ledger-cards-answer", Form::service, std::type_identity<cards::Answer>{});
  visit("ledger-bank-command", Form::service, std::type_identity<ledger::BankCommand>{});
  visit("ledger-bank-reply", Form::service, std::type_identity<ledger::BankReply>{});
  visit("ledger-bank-question", Form::service, std::type_identity<ledger::BankQuestion>{});
  visit("ledger-bank-answer", Form::service, std::type_identity<ledger::BankAnswer>{});
  visit("ledger-filing-command", Form::service, std::type_identity<filing::Command>{});
  visit("ledger-filing-reply", Form::service, std::type_identity<filing::Reply>{});
  visit("ledger-filing-question", Form::service, std::type_identity<filing::Question>{});
  visit("ledger-filing-answer", Form::service, std::type_identity<filing::Answer>{});
  visit("ledger-payouts-command", Form::service, std::type_identity<payouts::Command>{});
  visit("ledger-payouts-question", Form::service, std::type_identity<payouts::Question>{});
  visit("ledger-payouts-reply", Form::service, std::type_identity<payouts::Reply>{});
  visit("sale-handover-command", Form::service, std::type_identity<handover::Command>{});
  visit("sale-handover-reply", Form::service, std::type_identity<handover::Reply>{});
  visit("sale-handover-question", Form::service, std::type_identity<handover::Question>{});
  visit("sale-handover-answer", Form::service, std::type_identity<handover::Answer>{});
  visit("ledger-consigned-command", Form::service, std::type_identity<consigned::Command>{});
  visit("ledger-consigned-question", Form::service, std::type_identity<consigned::Question>{});
  visit("ledger-consigned-answer", Form::service, std::type_identity<consigned::Answer>{});
  visit("products-consigned-command", Form::service, std::type_identity<consigned::ShopCommand>{});
  visit("products-consigned-question", Form::service, std::type_identity<consigned::ShopQuestion>{});
  visit("products-consigned-answer", Form::service, std::type_identity<consigned::ShopAnswer>{});
  visit("products-ledger-command", Form::service, std::type_identity<ledger::ShopCommand>{});
  visit("products-ledger-question", Form::service, std::type_identity<ledger::ShopQuestion>{});
  visit("ledger-dated-payments-question", Form::service, std::type_identity<ledger::DatedPaymentsQuestion>{});
  visit("ledger-dated-payments-answer", Form::service, std::type_identity<ledger::DatedPaymentsAnswer>{});
  visit("people-record-changes-question", Form::service, std::type_identity<people::RecordChangesQuestion>{});
  visit("people-record-changes-answer", Form::service, std::type_identity<people::RecordChangesAnswer>{});
  visit("customers-approval-question", Form::service, std::type_identity<customers::ApprovalQuestion>{});
  visit("customers-approval-answer", Form::service, std::type_identity<customers::ApprovalAnswer>{});
}

/// What stands without a kind: its place says what it is.
using Record = std::variant<RequestList, FullEntry, PromiseRecord, SnapshotRecord, auction::Terms>;

}  // namespace gavel::wire
