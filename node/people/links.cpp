#include "node/people/links.hpp"

#include <algorithm>
#include <variant>

#include "common/text/link_keys.hpp"

namespace gavel::people {
namespace {

LinkOutcome invalid_link() { return {LinkVerdict::link_invalid, std::string(kLinkInvalid)}; }

}  // namespace

Links::Links(SQLite::Database& database, shop::RowSum& sum, Records& records, mail::Queue& mail)
    : records_(records),
      mail_(mail),
      addresses_(database, sum, "CREATE INDEX IF NOT EXISTS login_addresses_by_address ON login_addresses (address);"),
      links_(database, sum,
             "CREATE INDEX IF NOT EXISTS links_by_account ON links (account);"
             "CREATE INDEX IF NOT EXISTS links_by_end ON links (until);"),
      requests_(database, sum, "CREATE INDEX IF NOT EXISTS link_requests_by_end ON link_requests (until);"),
      verified_(database, "WHERE address = ? AND verified ORDER BY account"),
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
  return wire::encode_any(LinkAnswer(std::visit([this](const auto& one) { return on(one); }, *decoded)));
}

LinkOutcome Links::on(const Context& context, const RequestVerification& request) {
  const auto person = records_.of_account(request.account);
  if (!person || person->details.email.empty())
    return {LinkVerdict::no_address, "your account has no e-mail address. Add one to your details first"};
  const SignInAddress address{address_hash(person->details.email)};
  const auto before = addresses_.find(request.account);
  const bool is_known = before && before->address == address;
  if (is_known && before->verified) return {LinkVerdict::already_verified, "your e-mail address is already verified"};
  if (!allows(context.time, token_hash("account " + request.account)))
    return {LinkVerdict::wait, "you have requested too many links. Use one that you have received, or wait an hour"};
  if (!is_known) {
    forget(request.account);
    addresses_.insert({request.account, address, false});
  }
  // This limit is silent, because it would show that other accounts have the address. An account's first link is
  // exempt, so that another account cannot suppress it.
  if (allows(context.time, "verify " + address.bytes) || !is_known)
    mail_.add(context.time, {.kind = mail::Kind::verify, .person = person->id});
  return {};
}

LinkOutcome Links::on(const Context& context, const VerifyAddress& verify) {
  const auto link = links_.find(verify.token);
  if (!link || link->purpose != LinkPurpose::verify || link->until <= context.time) return invalid_link();
  if (link->account != verify.account)
    return {LinkVerdict::no_address, "another account requested this link. Log in to that account, then open the link"};
  const auto row = addresses_.find(link->account);
  auto person = row ? person_at(*row) : std::nullopt;
  if (!row || !person) return invalid_link();
  if (verified_owner(row->address))
    return {LinkVerdict::address_taken,
            "another account already uses this address. Log in with the address, or reset that account's password"};
  addresses_.remove(*row);
  addresses_.insert({row->account, row->address, true});
  remove_links(row->account);
  person->email_verified = true;
  records_.save(context, *person);
  return {};
}

/// Links that were sent earlier stay valid for as long as the limit lasts, so using it up does not lock the owner out.
LinkOutcome Links::on(const Context& context, const RequestReset& request) {
  const auto owner = verified_owner(request.email);
  if (owner && allows(context.time, "reset " + request.email.bytes))
    mail_.add(context.time, {.kind = mail::Kind::reset, .person = owner->id});
  return {};
}

LinkOutcome Links::on(const Context& context, const IssueLink& issue) {
  const auto person = records_.find(issue.person);
  const auto row = person ? addresses_.find(person->account) : std::nullopt;
  const bool resets = issue.purpose == LinkPurpose::reset;
  if (!row || row->address != issue.email || !person_at(*row) || (resets && !row->verified))
    return {LinkVerdict::no_address, "the person no longer has this address"};
  if (!resets && row->verified) return {LinkVerdict::already_verified, "the address is already verified"};
  if (!links_.find(issue.token))
    links_.insert({issue.token, issue.purpose, row->account, context.time,
                   context.time + (resets ? kResetLinkLifetime : kVerifyLinkLifetime)});
  return {};
}

LinkOwner Links::on(const AskAddressOwner& ask) const {
  const auto owner = verified_owner(ask.email);
  return {owner ? owner->account : std::string()};
}

/// The accounts group decides whether the link has expired or was used (customers::SetPasswordByLink).
LinkOwner Links::on(const AskResetLink& ask) const {
  const auto link = links_.find(ask.token);
  const auto row = link && link->purpose == LinkPurpose::reset ? addresses_.find(link->account) : std::nullopt;
  if (!link || !row || !person_at(*row)) return {};
  return {link->account, link->issued};
}

void Links::on_saved_by_owner(const Context& context, const Person& before, const Person& after) {
  if (address_hash(before.details.email) != address_hash(after.details.email))
    on(context, RequestVerification{after.account});
}

void Links::on_change(const Context& /*context*/, const Person& before, const Person& after) {
  const bool same = after.state != State::deleted && before.account == after.account &&
                    address_hash(before.details.email) == address_hash(after.details.email);
  if (!same) forget(before.account);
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

void Links::remove_links(const std::string& account) {
  for (const auto& link : links_of_.all(account)) links_.remove(link);
}

void Links::forget(const std::string& account) {
  if (const auto row = addresses_.find(account)) addresses_.remove(*row);
  remove_links(account);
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
