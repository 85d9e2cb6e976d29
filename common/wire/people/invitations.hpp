// Invitations: a link in an e-mail gives a login to a person whom staff have entered, such as a guest of a gala.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/wire/people/links.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::people {

/// How long a link works after its message was sent.
inline constexpr Duration kInvitationLifetime = std::chrono::hours(24 * 14);

/// Queues an invitation for each of up to kPage people who can get one. The reply is Invitees.
struct InviteGuests {
  static constexpr std::uint64_t kKind = 6620;
  static constexpr Level kSince = level_of(Feature::guest_invitations);
  std::string sale = {};
  std::vector<PersonId> people = {};
  bool again = false;  ///< Also sends one to those who are `pending`.
  /// Sends a notice to those who have a login, and invites those whose address another person's account has verified.
  /// The sender has checked that this other person has no paddle in the sale.
  bool returning = false;
  GAVEL_FIELDS(sale, people, again, returning);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::returning_guests) ? 4 : 3; }
};
/// From the mail adapter, as IssueLink. The reply is LinkOutcome.
struct IssueInvitation {
  static constexpr std::uint64_t kKind = 6621;
  static constexpr Level kSince = level_of(Feature::guest_invitations);
  PersonId person = 0;
  SignInAddress email = {};
  LinkToken token = {};
  GAVEL_FIELDS(person, email, token);
};
/// Links the guest to this account, and merges the account's person into the guest. It also verifies the address and
/// approves the guest. The reply is LinkOutcome, or Refused with the code `names_differ`.
struct AcceptInvitation {
  static constexpr std::uint64_t kKind = 6622;
  static constexpr Level kSince = level_of(Feature::guest_invitations);
  std::string account = {};
  LinkToken token = {};
  bool same_person = false;  ///< The account's owner confirms that they are the guest, although the names differ.
  GAVEL_FIELDS(account, token, same_person);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::confirmed_guests) ? 3 : 2; }
};
using InvitationCommand = std::variant<InviteGuests, IssueInvitation, AcceptInvitation>;

/// Which of up to kPage people can be invited? The response is Invitees.
struct AskInvitees {
  static constexpr std::uint64_t kKind = 6625;
  static constexpr Level kSince = level_of(Feature::guest_invitations);
  std::string sale = {};
  std::vector<PersonId> people = {};
  bool returning = false;  ///< As in InviteGuests.
  GAVEL_FIELDS(sale, people, returning);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::returning_guests) ? 3 : 2; }
};
/// Reads an invitation without using its link. The response is InvitedGuest.
struct AskInvitation {
  static constexpr std::uint64_t kKind = 6626;
  static constexpr Level kSince = level_of(Feature::guest_invitations);
  LinkToken token = {};
  GAVEL_FIELDS(token);
};
/// Has an account signed up with the invited address? The response is InvitedAccount.
struct AskInvitedAccount {
  static constexpr std::uint64_t kKind = 6627;
  static constexpr Level kSince = level_of(Feature::confirmed_guests);
  LinkToken token = {};
  GAVEL_FIELDS(token);
};
/// Has an account verified the invited address? Only that account can then accept. The response is InvitedAccount.
struct AskInvitedOwner {
  static constexpr std::uint64_t kKind = 6628;
  static constexpr Level kSince = level_of(Feature::returning_guests);
  LinkToken token = {};
  GAVEL_FIELDS(token);
};
using InvitationQuestion = std::variant<AskInvitees, AskInvitation, AskInvitedAccount, AskInvitedOwner>;

enum class InviteeStatus : std::uint8_t {
  ready = 0,
  invited = 1,  ///< By this command.
  pending = 2,  ///< An earlier invitation to this sale still works.
  has_login = 3,
  no_address = 4,
  shared_address = 5,
  deleted = 6,
  queue_full = 7,
  consignor = 8,  ///< The people group knows only bank accounts, so clients also check the sales.
  blocked = 9     ///< Only clients set this.
};
constexpr bool is_known(InviteeStatus status) { return status <= InviteeStatus::blocked; }
constexpr std::string_view words_for(InviteeStatus status) {
  constexpr std::array<std::string_view, 10> kWords{"ready",      "invited",        "pending", "has login",
                                                    "no address", "shared address", "deleted", "queue full",
                                                    "consignor",  "blocked"};
  return kWords[static_cast<std::size_t>(status)];
}

struct Invitee {
  InviteeStatus status = InviteeStatus::ready;
  std::string sale = {};  ///< Of the person's open invitation, if there is one.
  WallTime until = {};
  /// For `has_login` in a request with `returning`: the state of the guest's notice. `pending` means sent earlier.
  std::optional<InviteeStatus> notice = {};
  GAVEL_FIELDS(status, sale, until, notice);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::returning_guests) ? 4 : 3; }
};
/// In the order of the request.
struct Invitees {
  static constexpr std::uint64_t kKind = 6630;
  static constexpr Level kSince = level_of(Feature::guest_invitations);
  std::vector<Invitee> people = {};
  GAVEL_FIELDS(people);
};
/// The details that the holder of a link may read. Every field is empty if the link does not work.
struct InvitedGuest {
  static constexpr std::uint64_t kKind = 6631;
  static constexpr Level kSince = level_of(Feature::guest_invitations);
  std::string sale = {};
  std::string name = {};
  std::string email = {};
  GAVEL_FIELDS(sale, name, email);
};
struct InvitedAccount {
  static constexpr std::uint64_t kKind = 6632;
  static constexpr Level kSince = level_of(Feature::confirmed_guests);
  bool exists = false;  ///< False if the link does not work.
  GAVEL_FIELDS(exists);
};
using InvitationAnswer = std::variant<Invitees, InvitedGuest, InvitedAccount>;

}  // namespace gavel::people
