#include "node/house/people/links.hpp"

#include <algorithm>
#include <variant>

#include "common/text/house/link_keys.hpp"
#include "common/text/house/person_details.hpp"
#include "common/wire/people/notices.hpp"

namespace gavel::people {
namespace {

LinkOutcome invalid_link() { return {LinkVerdict::link_invalid, std::string(kLinkInvalid)}; }

/// Most providers deliver ann+anything@example.org to ann@example.org, so the two share a limit.
Bytes mailbox_hash(std::string email) {
  const std::size_t plus = email.find('+');
  if (const std::size_t at = email.find('@'); plus < at) email.erase(plus, at - plus);
  return address_hash(email);
}

}  // namespace

Links::Links(SQLite::Database& database, shop::RowSum& sum, Records& records, mail::Queue& mail)
    : records_(records),
      mail_(mail),
      addresses_(database, sum, "CREATE INDEX IF NOT EXISTS login_addresses_by_address ON login_addresses (address);"),
      links_(database, sum,
             "CREATE INDEX IF NOT EXISTS links_by_account ON links (account);"
             "CREATE INDEX IF NOT EXISTS links_by_end ON links (until);"),
      requests_(database, sum, "CREATE INDEX IF NOT EXISTS link_requests_by_end ON link_requests (until);"),
      changes_(database, sum),
      verified_(database, "WHERE address = ? AND verified ORDER BY account"),
      unverified_(database, "WHERE address = ? AND NOT verified ORDER BY account LIMIT ?"),
      latest_(database,
              "WHERE address = ? ORDER BY (SELECT id FROM people WHERE people.account = login_addresses.account) DESC "
              "LIMIT ?"),
      links_of_(database, "WHERE account = ? ORDER BY hash"),
      first_links_(database, "ORDER BY until, hash LIMIT ?"),
      first_requests_(database, "ORDER BY until, subject LIMIT ?") {}

std::optional<Bytes> Links::apply(const Context& context, BytesView command) {
  if (!wire::claims_to_be<LinkCommand>(command)) return {};
  const auto decoded = wire::decode_any<LinkCommand>(command, context.level);
  if (!decoded) return {};
  return wire::encode_any(LinkReply(std::visit([&](const auto& one) { return on(context, one); }, *decoded)));
}

std::optional<Bytes> Links::query(BytesView question) const {
  if (!wire::claims_to_be<LinkQuestion>(question)) return {};
  const auto decoded = wire::decode_any<LinkQuestion>(question);
  if (!decoded) return {};
  return wire::encode_any(std::visit([this](const auto& one) { return LinkAnswer(on(one)); }, *decoded));
}

LinkOutcome Links::on(const Context& context, const RequestVerification& request) {
  const auto person = records_.of_account(request.account);
  if (!person || person->details.email.empty())
    return {LinkVerdict::no_address, "your account has no e-mail address. Add one to your details first"};
  const SignInAddress address{address_hash(person->details.email)};
  const auto before = addresses_.find(request.account);
  const bool is_known = before && before->address == address;
  const auto change = changes_.find(request.account);
  if (!change && is_known && before->verified)
    return {LinkVerdict::already_verified, "your e-mail address is already verified"};
  if (!allows(context.time, token_hash("account " + request.account)))
    return {LinkVerdict::wait, "you have requested too many links. Use one that you have received, or wait an hour"};
  if (!change && !is_known) {
    forget(request.account);
    addresses_.insert({request.account, address, false});
  }
  const std::string& email = change ? change->email : person->details.email;
  if (notify_owner(context, person->id, email)) return {};
  // An invitation verifies the address too. A verification link would lead the guest to a second paddle.
  if (!change && invitations_->resend(context, address)) return {};
  if (has(context.level, Feature::account_safeguards))
    send_verification(context.time, person->id, email);
  else if (allows(context.time, "verify " + address.bytes) || !is_known)
    mail_.add(context.time, {.kind = mail::Kind::verify, .person = person->id});
  return {};
}

void Links::add_verified(const std::string& account, const std::string& email) {
  forget(account);
  addresses_.insert({account, {address_hash(email)}, true});
}

std::string Links::owner_of(const std::string& email) const {
  return on(AskAddressOwner{{address_hash(email)}}).account;
}

bool Links::allows_link_to(WallTime now, const std::string& email) {
  return allows(now, "verify " + mailbox_hash(email));
}

bool Links::notify_owner(const Context& context, PersonId visitor, const std::string& email) {
  const auto owner = verified_owner({address_hash(email)});
  if (!has(context.level, Feature::honest_sign_ups) || !owner || owner->id == visitor) return false;
  if (allows_link_to(context.time, email))
    mail_.add_for_address(context.time, owner->id, owner->details.email, mail::kExistingAccount);
  return true;
}

void Links::send_verification(WallTime now, PersonId person, const std::string& email) {
  if (allows_link_to(now, email)) mail_.add_for_address(now, person, email);
}

std::string Links::address_to_verify(const std::string& account) const {
  if (const auto change = changes_.find(account)) return change->email;
  const auto row = addresses_.find(account);
  const auto person = row && !row->verified ? person_at(*row) : std::nullopt;
  return person ? person->details.email : std::string();
}

LinkOutcome Links::on(const Context& context, const VerifyAddress& verify) {
  const auto link = links_.find(verify.token);
  if (!link || link->purpose != LinkPurpose::verify || link->until <= context.time) return invalid_link();
  const std::string email = address_to_verify(verify.account);
  // Other accounts can use up the links of an address. Each of those links still proves who reads the mailbox.
  const bool is_same_address = has(context.level, Feature::account_safeguards) && !email.empty() &&
                               email_key(email) == email_key(address_to_verify(link->account));
  if (link->account != verify.account && !is_same_address)
    return {LinkVerdict::no_address, "another account requested this link. Log in to that account, then open the link"};
  auto person = records_.of_account(verify.account);
  if (email.empty() || !person) return invalid_link();
  const SignInAddress address{address_hash(email)};
  if (verified_owner(address))
    return {LinkVerdict::address_taken,
            "another account already uses this address. Log in with the address, or reset that account's password"};
  links_.remove(*link);
  forget(verify.account);
  person->details.email = email;
  person->email_verified = true;
  records_.save(context, *person);
  addresses_.insert({verify.account, address, true});
  invitations_->resend(context, address);  // Only the invitation's own link gives the paddle.
  return {};
}

LinkOutcome Links::on(const Context& /*context*/, const CancelAddressChange& cancel) {
  if (const auto change = changes_.find(cancel.account)) {
    changes_.remove(*change);
    remove_verification_links(cancel.account);
  }
  return {};
}

/// Links that were sent earlier stay valid for as long as the limit lasts, so using it up does not lock the owner out.
LinkOutcome Links::on(const Context& context, const RequestReset& request) {
  const auto owner = verified_owner(request.email);
  if (owner && allows(context.time, "reset " + request.email.bytes))
    mail_.add(context.time, {.kind = mail::Kind::reset, .person = owner->id});
  if (invitations_->resend(context, request.email)) return {};
  // An expired invitation may be for a sale that is long over, so it replaces no other message.
  invitations_->resend_expired(context, request.email);
  if (owner || !has(context.level, Feature::account_safeguards)) return {};
  // The address may be a typing error, so its reader gets only a link that needs the password.
  for (const AddressRow& row : unverified_.all(request.email, kMaxRequests))
    if (const auto person = person_at(row)) send_verification(context.time, person->id, person->details.email);
  return {};
}

LinkOutcome Links::on(const Context& context, const IssueLink& issue) {
  const auto person = records_.find(issue.person);
  const auto row = person ? addresses_.find(person->account) : std::nullopt;
  const bool resets = issue.purpose == LinkPurpose::reset;
  const auto change = person && !resets ? changes_.find(person->account) : std::nullopt;
  const bool has_address = change ? address_hash(change->email) == issue.email.bytes
                                  : row && row->address == issue.email && person_at(*row) && (!resets || row->verified);
  if (!person || !has_address) return {LinkVerdict::no_address, "the person no longer has this address"};
  if (!resets && !change && row && row->verified)
    return {LinkVerdict::already_verified, "the address is already verified"};
  if (!links_.find(issue.token))
    links_.insert({issue.token, issue.purpose, person->account, context.time,
                   context.time + (resets ? kResetLinkLifetime : kVerifyLinkLifetime)});
  return {};
}

/// A mistyped password leaves a later sign-up without a name, which must not hide the account that the visitor uses.
LinkOwner Links::on(const AskAddressOwner& ask) const {
  constexpr std::size_t kMostSignUps = 16;
  auto owner = verified_owner(ask.email);
  if (!owner && ask.or_latest)
    for (const AddressRow& row : latest_.all(ask.email, kMostSignUps)) {
      const auto person = person_at(row);
      if (person && (!person->details.name.empty() || !person->details.company.empty())) return {person->account};
      if (!owner) owner = person;
    }
  return {owner ? owner->account : std::string()};
}

/// The accounts group decides whether the link has expired or was used (customers::SetPasswordByLink).
LinkOwner Links::on(const AskResetLink& ask) const {
  const auto link = links_.find(ask.token);
  const auto row = link && link->purpose == LinkPurpose::reset ? addresses_.find(link->account) : std::nullopt;
  if (!link || !row || !person_at(*row)) return {};
  return {link->account, link->issued};
}

/// The gateway decides whether the link has expired.
LinkOwner Links::on(const AskVerifyLink& ask) const {
  const auto link = links_.find(ask.token);
  if (!link) return invitations_->signed_up_account(ask.token);
  if (link->purpose != LinkPurpose::verify) return {};
  return {link->account, link->issued};
}

AddressChange Links::on(const AskAddressChange& ask) const {
  return {changes_.find(ask.account).value_or(ChangeRow{}).email};
}

void Links::on_address_entered(const Context& context, const Person& person, const std::string& email) {
  const auto change = changes_.find(person.account);
  if (email != person.details.email && (!change || email_key(change->email) != email_key(email))) {
    if (change) changes_.remove(*change);
    remove_verification_links(person.account);
    changes_.insert({person.account, email});
    // Entering an address costs no password check, so these notices have the same limit as links.
    if (allows(context.time, "notice " + address_hash(person.details.email)))
      mail_.add_for_address(context.time, person.id, person.details.email, words_for(mail::Notice::address_requested));
  }
  on(context, RequestVerification{person.account});
}

void Links::on_change(const Context& context, const Person& before, const Person& after) {
  const bool deleted = after.state == State::deleted;
  const bool same_address = address_hash(before.details.email) == address_hash(after.details.email);
  if (deleted || before.account != after.account || !same_address) forget(before.account);
  if (!deleted && !same_address && before.email_verified && has(context.level, Feature::account_safeguards))
    mail_.add_for_address(context.time, after.id, before.details.email, words_for(mail::Notice::address_changed));
  // A merge can replace an account's unverified address. Its owner may not know the generated user name, and can then
  // log in again only by requesting a link to the address that was kept.
  const bool was_merged = after.merged_ids.size() > before.merged_ids.size();
  if (was_merged && has(context.level, Feature::forgiving_guests) && !after.account.empty() && !after.email_verified &&
      !after.details.email.empty()) {
    const SignInAddress kept{address_hash(after.details.email)};
    if (const auto row = addresses_.find(after.account); !row || row->address == kept) return;
    forget(after.account);
    addresses_.insert({after.account, kept, false});
  }
}

std::optional<Person> Links::person_at(const AddressRow& row) const {
  auto person = records_.of_account(row.account);
  if (!person || address_hash(person->details.email) != row.address.bytes) return {};
  return person;
}

std::optional<Person> Links::verified_owner(const SignInAddress& address) const {
  for (const auto& row : verified_.all(address))
    if (auto person = person_at(row)) return person;
  return {};
}

bool Links::allows(WallTime now, const Bytes& subject) {
  const shop::Blob key{subject};
  const auto before = requests_.find(key);
  const bool is_current = before && before->until > now;
  if (is_current && before->requests >= kMaxRequests) return false;
  const RequestsRow row{key, is_current ? before->requests + 1 : 1,
                        is_current ? before->until : now + kResetLinkLifetime};
  if (before)
    requests_.update(*before, row);
  else
    requests_.insert(row);
  return true;
}

void Links::remove_verification_links(const std::string& account) {
  for (const auto& link : links_of_.all(account))
    if (link.purpose == LinkPurpose::verify) links_.remove(link);
}

void Links::forget(const std::string& account) {
  if (const auto row = addresses_.find(account)) addresses_.remove(*row);
  if (const auto change = changes_.find(account)) changes_.remove(*change);
  for (const auto& link : links_of_.all(account)) links_.remove(link);
}

std::optional<WallTime> Links::next_deadline() const {
  const auto link = first_links_.first(1);
  const auto requests = first_requests_.first(1);
  if (link && requests) return std::min(link->until, requests->until);
  if (link) return link->until;
  return requests ? std::optional(requests->until) : std::nullopt;
}

void Links::sweep(const Context& context) {
  constexpr std::size_t kAtOnce = 256;
  for (const auto& link : first_links_.all(kAtOnce))
    if (link.until <= context.time) links_.remove(link);
  for (const auto& row : first_requests_.all(kAtOnce))
    if (row.until <= context.time) requests_.remove(row);
}

}  // namespace gavel::people
