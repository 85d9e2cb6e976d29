// Security notices: the e-mails that report a change of an account's address, password or second factor.
//
// In the mail queue, a notice is a job of the kind `verify` whose `document` is the notice's name. Programs of version
// 1.1.0 cannot decode a further kind, but they can list such a job, and their adapter drops it as obsolete.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace gavel::mail {

enum class Notice : std::uint8_t {
  address_requested = 0,
  address_changed = 1,
  password_changed = 2,
  second_factor_on = 3,
  second_factor_off = 4
};
constexpr bool is_known(Notice notice) { return notice <= Notice::second_factor_off; }
/// These also name the templates.
inline constexpr std::array<std::string_view, 5> kNoticeNames{
    "address_requested", "address_changed", "password_changed", "second_factor_on", "second_factor_off"};
constexpr std::string_view words_for(Notice notice) { return kNoticeNames[static_cast<std::size_t>(notice)]; }

/// These travel in the same way. All but the first are followed by the ID of the sale.
inline constexpr std::string_view kBankAccountChanged = "bank_account_changed";
inline constexpr std::string_view kRescheduled = "rescheduled/";
inline constexpr std::string_view kReopened = "reopened/";
inline constexpr std::string_view kRestored = "restored/";
inline constexpr std::string_view kReturningGuest = "returning_guest/";
constexpr bool is_sale_notice(std::string_view document) {
  return document.starts_with(kRescheduled) || document.starts_with(kReopened) || document.starts_with(kRestored) ||
         document.starts_with(kReturningGuest);
}
/// The sale's note whose time a `restored/` notice shows. The backup has every bid up to that time.
inline constexpr std::string_view kBackupNote = "backed up";

/// For a Request, a Job or a stored job.
template <class Message>
bool is_notice(const Message& message) {
  return message.kind == decltype(message.kind)::verify && !message.document.empty();
}

/// In the same way, the message about a voided bid is a job of the kind `withdrawn` with this `document`.
inline constexpr std::string_view kVoidedBid = "voided";
template <class Message>
bool is_about_voided_bid(const Message& message) {
  return message.kind == decltype(message.kind)::withdrawn && message.document == kVoidedBid;
}

/// So is the message to the highest bidder of a lot that did not meet its reserve.
inline constexpr std::string_view kUnderReserve = "under_reserve";
template <class Message>
bool is_about_reserve(const Message& message) {
  return message.kind == decltype(message.kind)::withdrawn && message.document == kUnderReserve;
}

/// An invitation is a job of the kind `reset`, whose `document` is this text and then the ID of the sale.
inline constexpr std::string_view kInvitationTo = "invitation/";
template <class Message>
bool is_invitation(const Message& message) {
  return message.kind == decltype(message.kind)::reset && message.document.starts_with(kInvitationTo);
}

/// A payment receipt is a job of the kind `invoice`, whose `document` is this text and then the invoice's number.
inline constexpr std::string_view kReceiptFor = "receipt for ";
template <class Message>
bool is_payment_receipt(const Message& message) {
  return message.kind == decltype(message.kind)::invoice && message.document.starts_with(kReceiptFor);
}

/// The name of a message's template, which is also how lists and logs show its kind.
template <class Message>
std::string_view template_of(const Message& message) {
  if (is_payment_receipt(message)) return "receipt";
  if (is_about_voided_bid(message)) return kVoidedBid;
  if (is_about_reserve(message)) return kUnderReserve;
  if (is_invitation(message)) return "invitation";
  return is_notice(message) ? std::string_view(message.document).substr(0, message.document.find('/'))
                            : words_for(message.kind);
}

}  // namespace gavel::mail
