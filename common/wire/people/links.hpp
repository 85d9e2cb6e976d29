// Messages of the people group for the links that are sent by e-mail: one verifies an address, the other resets a
// password. The group stores only a hash of each link's token.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "common/base/bytes.hpp"
#include "common/base/features.hpp"
#include "common/base/time.hpp"
#include "common/wire/codec.hpp"

namespace gavel::people {

enum class LinkPurpose : std::uint8_t { verify = 0, reset = 1 };
constexpr bool is_known(LinkPurpose purpose) { return purpose <= LinkPurpose::reset; }

/// How long a link works after its message was sent.
inline constexpr Duration kVerifyLinkLifetime = std::chrono::hours(72);
inline constexpr Duration kResetLinkLifetime = std::chrono::hours(1);

inline constexpr std::string_view kLinkInvalid = "this link has expired or was already used. Request a new one";

/// A client sends the token, as text. The gateway replaces it with its hash (BLAKE2b, 32 bytes).
struct LinkToken {
  Bytes bytes = {};
  bool operator==(const LinkToken&) const = default;
  GAVEL_FIELDS(bytes);
};
inline std::string shown(const LinkToken& /*token*/) { return "(secret)"; }

/// A client sends the address. The gateway replaces it with a hash, so that the log holds no stranger's address.
struct SignInAddress {
  Bytes bytes = {};
  bool operator==(const SignInAddress&) const = default;
  GAVEL_FIELDS(bytes);
};
inline std::string shown(const SignInAddress& /*address*/) { return "(private)"; }

/// Sends a verification link to the address of the account's person. The gateway fills in `account` from the login.
struct RequestVerification {
  static constexpr std::uint64_t kKind = 6650;
  static constexpr Level kSince = 3;
  std::string account = {};
  GAVEL_FIELDS(account);
};
/// Needs the login of the account that requested the link. Otherwise a stranger who receives the link after a typing
/// error could verify the address and then reset the password.
struct VerifyAddress {
  static constexpr std::uint64_t kKind = 6651;
  static constexpr Level kSince = 3;
  std::string account = {};
  LinkToken token = {};
  GAVEL_FIELDS(account, token);
};
/// Sends a reset link if an account has verified this address. Otherwise, from level 4 on, it sends a new verification
/// link for the accounts that have entered the address. The reply is always the same.
struct RequestReset {
  static constexpr std::uint64_t kKind = 6652;
  static constexpr Level kSince = 3;
  SignInAddress email = {};
  GAVEL_FIELDS(email);
};
/// From the mail adapter, before it sends a link to `email`. Earlier links stay valid. Any verdict other than `ok`
/// means that the message must not be sent.
struct IssueLink {
  static constexpr std::uint64_t kKind = 6653;
  static constexpr Level kSince = 3;
  LinkPurpose purpose = LinkPurpose::verify;
  std::uint64_t person = 0;
  SignInAddress email = {};
  LinkToken token = {};
  GAVEL_FIELDS(purpose, person, email, token);
};
/// Drops the address that waits for its verification. The account keeps its verified address.
struct CancelAddressChange {
  static constexpr std::uint64_t kKind = 6920;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  std::string account = {};
  GAVEL_FIELDS(account);
};
using LinkCommand = std::variant<RequestVerification, VerifyAddress, RequestReset, IssueLink, CancelAddressChange>;

enum class LinkVerdict : std::uint8_t {
  ok = 0,
  link_invalid = 1,  ///< The link is unknown, was used, or has expired.
  no_address = 2,
  already_verified = 3,
  address_taken = 4,  ///< Another account has verified it. Only the reader of the mailbox learns this.
  wait = 5,           ///< Too many links were requested.
};
constexpr bool is_known(LinkVerdict verdict) { return verdict <= LinkVerdict::wait; }
constexpr std::string_view words_for(LinkVerdict verdict) {
  constexpr std::array<std::string_view, 6> kWords{
      "ok", "link invalid", "no address", "already verified", "address taken", "wait"};
  return kWords[static_cast<std::size_t>(verdict)];
}
/// The reply to each LinkCommand.
struct LinkOutcome {
  static constexpr std::uint64_t kKind = 6655;
  static constexpr Level kSince = 3;
  LinkVerdict verdict = LinkVerdict::ok;
  std::string message = {};
  GAVEL_FIELDS(verdict, message);
};

using LinkReply = std::variant<LinkOutcome>;

/// For gateways: which account has verified this address?
struct AskAddressOwner {
  static constexpr std::uint64_t kKind = 6660;
  static constexpr Level kSince = 3;
  SignInAddress email = {};
  bool or_latest = false;  ///< If none has, the response names the latest sign-up with that address.
  GAVEL_FIELDS(email, or_latest);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::sign_up_logins) ? 2 : 1; }
};
/// For gateways: whose password does this link reset?
struct AskResetLink {
  static constexpr std::uint64_t kKind = 6661;
  static constexpr Level kSince = 3;
  LinkToken token = {};
  GAVEL_FIELDS(token);
};
/// For gateways: which account requested this verification link?
struct AskVerifyLink {
  static constexpr std::uint64_t kKind = 6921;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  LinkToken token = {};
  GAVEL_FIELDS(token);
};
/// The answer is AddressChange.
struct AskAddressChange {
  static constexpr std::uint64_t kKind = 6922;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  std::string account = {};
  GAVEL_FIELDS(account);
};
using LinkQuestion = std::variant<AskAddressOwner, AskResetLink, AskVerifyLink, AskAddressChange>;

/// The answer to the questions of gateways.
struct LinkOwner {
  static constexpr std::uint64_t kKind = 6665;
  static constexpr Level kSince = 3;
  std::string account = {};  ///< Empty if there is none.
  WallTime issued = {};      ///< Of a link.
  GAVEL_FIELDS(account, issued);
};
/// The address that will replace the account's verified address once it is verified too.
struct AddressChange {
  static constexpr std::uint64_t kKind = 6923;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  std::string email = {};  ///< Empty if there is none.
  GAVEL_FIELDS(email);
};

using LinkAnswer = std::variant<LinkOwner, AddressChange>;

}  // namespace gavel::people
