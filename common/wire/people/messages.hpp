// The messages about people's records. The group has no events, and its replies to clients' commands contain no
// personal details, because a group keeps replies in its snapshots. In a message with the field `account`, the gateway
// fills in the account that is logged in.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/person.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::people {

inline constexpr std::string_view kGroupName = "house/people";
/// The most people in one message.
inline constexpr std::size_t kPage = 200;

// Commands of staff.

/// Adds a person if `id` is 0. Otherwise replaces the person's details and notes.
struct Put {
  PersonId id = 0;
  std::uint64_t revision = 0;  ///< The revision that the change is based on. 0 skips the check.
  Details details = {};
  StaffNotes staff = {};
  GAVEL_FIELDS(id, revision, details, staff);
};
/// Applies all changes or none. The reply is Saved.
struct PutPeople {
  static constexpr std::uint64_t kKind = 6500;
  static constexpr Level kSince = 3;
  std::vector<Put> people = {};
  /// Refuses to replace or remove an e-mail address (bad_field "email"). The gateway sets this for a clerk.
  bool keeps_emails = false;
  wire::Despite despite = {};
  GAVEL_FIELDS(people, keeps_emails, despite);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::doubts) ? 3 : 2; }
};
/// Gives a person a login. An empty `name` removes the link.
struct LinkAccount {
  static constexpr std::uint64_t kKind = 6501;
  static constexpr Level kSince = 3;
  PersonId id = 0;
  std::string name = {};
  std::optional<std::string> seen = {};  ///< If set, the command fails unless the person still has this account.
  GAVEL_FIELDS(id, name, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_edits) ? 3 : 2; }
};
/// The revisions of the two records that staff compared.
struct SeenRecords {
  std::uint64_t duplicate = 0;
  std::uint64_t into = 0;
  GAVEL_FIELDS(duplicate, into);
  bool operator==(const SeenRecords&) const = default;
};
/// Fills the empty fields of `into` from `duplicate`, whose ID refers to `into` from then on.
struct MergePeople {
  static constexpr std::uint64_t kKind = 6502;
  static constexpr Level kSince = 3;
  PersonId duplicate = 0;
  PersonId into = 0;
  std::vector<std::string> take = {};    ///< The fields in which the duplicate's value replaces that of `into`.
  std::optional<SeenRecords> seen = {};  ///< If set, the command fails unless both records are unchanged.
  GAVEL_FIELDS(duplicate, into, take, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::chosen_details) ? 4 : 2; }
};
/// Approves a person as a bidder, or withdraws the approval.
struct ApprovePerson {
  static constexpr std::uint64_t kKind = 6503;
  static constexpr Level kSince = 3;
  PersonRef person = {};
  bool approved = true;
  GAVEL_FIELDS(person, approved);
};
/// Requests a person's deletion, or cancels the request. An account that has no person yet gets one.
struct DeletePerson {
  static constexpr std::uint64_t kKind = 6504;
  static constexpr Level kSince = 3;
  PersonRef person = {};
  bool cancel = false;
  GAVEL_FIELDS(person, cancel);
};

// Batches of up to kPage rows (see requests/batches.hpp). The reply is Saved, with one ID for each applied row.

struct LinkAccounts {
  static constexpr std::uint64_t kKind = 6505;
  static constexpr Level kSince = level_of(Feature::batched_people);
  std::vector<LinkAccount> rows = {};
  GAVEL_FIELDS(rows);
};
struct FillBankAccounts {
  static constexpr std::uint64_t kKind = 6506;
  static constexpr Level kSince = level_of(Feature::batched_people);
  std::vector<FillBankAccount> rows = {};
  GAVEL_FIELDS(rows);
};

// Commands of the person. If the account has no person yet, they create one.

/// Replaces the details, except for the tax exemption. A new e-mail address is not verified. From level 4 on, a
/// verified address stays in the record until the new one is verified (AskAddressChange).
struct PutOwnDetails {
  static constexpr std::uint64_t kKind = 6510;
  static constexpr Level kSince = 3;
  std::string account = {};
  Details details = {};
  /// Refuses a new e-mail address (bad_field "login"). The gateway sets this if the login is not recent.
  bool keeps_email = false;
  std::optional<Details> seen = {};  ///< If set, the command fails unless the person still has these details.
  GAVEL_FIELDS(account, details, keeps_email, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::cluster_rules) ? 4 : 3; }
};
struct DeleteOwnAccount {
  static constexpr std::uint64_t kKind = 6511;
  static constexpr Level kSince = 3;
  std::string account = {};
  bool cancel = false;
  GAVEL_FIELDS(account, cancel);
};

// Commands of nodes. Each one is idempotent.

/// Reads up to kPage people for another group's job. The reply is People, in the same order and without staff notes.
/// A merged ID gives the person that it was merged into. An unknown person has the ID 0.
struct LookUpPeople {
  static constexpr std::uint64_t kKind = 6520;
  static constexpr Level kSince = 3;
  std::vector<PersonRef> people = {};
  GAVEL_FIELDS(people);
};
/// The accounts' group has applied this version of the account's link.
struct AccountUpdated {
  static constexpr std::uint64_t kKind = 6521;
  static constexpr Level kSince = 3;
  std::string name = {};
  std::uint64_t version = 0;
  bool unknown = false;     ///< There is no such account, so the link is removed.
  bool last_admin = false;  ///< The account is the last admin, so its deletion is cancelled.
  GAVEL_FIELDS(name, version, unknown, last_admin);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::account_safeguards) ? 4 : 3; }
};
/// The result of checking a deletion. If `waits_for` is empty, the person is deleted.
struct DeletionChecked {
  static constexpr std::uint64_t kKind = 6522;
  static constexpr Level kSince = 3;
  PersonId id = 0;
  std::uint64_t revision = 0;  ///< Of the person when the check began.
  std::string waits_for = {};
  GAVEL_FIELDS(id, revision, waits_for);
};
/// Below level 4, a billing address counted as complete without a name. This updates the accounts of the next page of
/// people. `changed` is false in the reply once all pages are done.
struct RecheckAddresses {
  static constexpr std::uint64_t kKind = 6924;
  static constexpr Level kSince = level_of(Feature::account_safeguards);
  GAVEL_FIELDS();
};
/// The leader proposes this when a deadline of the mail queue or of a link has passed.
struct Sweep {
  static constexpr std::uint64_t kKind = 6523;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
using Command = std::variant<PutPeople, LinkAccount, MergePeople, ApprovePerson, DeletePerson, PutOwnDetails,
                             DeleteOwnAccount, LookUpPeople, AccountUpdated, DeletionChecked, Sweep, RecheckAddresses,
                             LinkAccounts, FillBankAccounts>;

// Replies.

enum class Refusal : std::uint8_t { malformed = 0, bad_field = 1, unknown_person = 2, conflict = 3 };
constexpr bool is_known(Refusal refusal) { return refusal <= Refusal::conflict; }

/// The message never repeats a personal detail.
struct Refused {
  static constexpr std::uint64_t kKind = 6540;
  static constexpr Level kSince = 3;
  Refusal refusal = Refusal::malformed;
  std::string message = {};
  std::string field = {};  ///< For bad_field: the field's key, such as "email" or "billing_country".
  std::string code = {};   ///< See refusal_code.hpp.
  wire::Doubts doubts = {};
  GAVEL_FIELDS(refusal, message, field, code, doubts);
  static constexpr std::size_t fields_at(Level at) {
    return has(at, Feature::doubts) ? 5 : has(at, Feature::refusal_codes) ? 4 : 3;
  }
};
/// The people that a command concerned, in its order.
struct Saved {
  static constexpr std::uint64_t kKind = 6541;
  static constexpr Level kSince = 3;
  std::vector<PersonId> ids = {};
  bool changed = false;
  GAVEL_FIELDS(ids, changed);
};
struct People {
  static constexpr std::uint64_t kKind = 6542;
  static constexpr Level kSince = 3;
  std::vector<Person> people = {};
  PersonId next = 0;  ///< For AskPeople: the `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(people, next);
};
using Reply = std::variant<Refused, Saved, People>;

// Queries. The response is People.

/// For staff: a page of the people who are not deleted, by ID.
struct AskPeople {
  static constexpr std::uint64_t kKind = 6550;
  static constexpr Level kSince = 3;
  PersonId after = 0;
  GAVEL_FIELDS(after);
};
/// For staff: as LookUpPeople, but with staff notes.
struct AskListedPeople {
  static constexpr std::uint64_t kKind = 6551;
  static constexpr Level kSince = 3;
  std::vector<PersonRef> people = {};
  GAVEL_FIELDS(people);
};
/// The account's own person. Its ID is 0 if there is none yet.
struct AskOwnPerson {
  static constexpr std::uint64_t kKind = 6552;
  static constexpr Level kSince = 3;
  std::string account = {};
  bool with_notes = false;  ///< For the data download.
  GAVEL_FIELDS(account, with_notes);
};
/// For the group's own jobs. The response is DueWork.
struct AskDueWork {
  static constexpr std::uint64_t kKind = 6553;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
using Question = std::variant<AskPeople, AskListedPeople, AskOwnPerson, AskDueWork>;

/// What the accounts' group has yet to learn about an account.
struct AccountUpdate {
  std::string name = {};
  std::uint64_t version = 0;
  PersonId person = 0;  ///< 0: the account has no person.
  bool email_verified = false;
  bool has_address = false;
  bool approved = false;
  State state = State::active;
  bool nameless = false;  ///< The person has an address, but neither a name nor a company.
  GAVEL_FIELDS(name, version, person, email_verified, has_address, approved, state, nameless);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::account_safeguards) ? 8 : 7; }
  bool operator==(const AccountUpdate&) const = default;
};
struct DueWork {
  static constexpr std::uint64_t kKind = 6560;
  static constexpr Level kSince = 3;
  std::vector<AccountUpdate> accounts = {};
  /// Without details and notes. A person is listed only after the accounts' group has stopped the account's bidding.
  std::vector<Person> deletions = {};
  GAVEL_FIELDS(accounts, deletions);
};
using Answer = std::variant<Refused, People, DueWork>;

}  // namespace gavel::people

GAVEL_CODECS(extern, gavel::people::Command);
GAVEL_CODECS(extern, gavel::people::Reply);
GAVEL_CODECS(extern, gavel::people::Question);
GAVEL_CODECS(extern, gavel::people::Answer);
