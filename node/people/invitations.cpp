#include "node/people/invitations.hpp"

#include <variant>

#include "common/text/link_keys.hpp"
#include "common/text/person_details.hpp"
#include "common/text/text.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/notices.hpp"

namespace gavel::people {

struct InvitationRow {
  static constexpr std::string_view kTable = "invitations";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  PersonId person = 0;
  std::string sale = {};
  WallTime until = {};
  GAVEL_FIELDS(person, sale, until);
};

struct InvitationLinkRow {
  static constexpr std::string_view kTable = "invitation_links";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 2;
  LinkToken hash = {};
  PersonId person = 0;
  WallTime until = {};
  GAVEL_FIELDS(hash, person, until);
};

namespace {

class GuestInvitations final : public Part {
 public:
  GuestInvitations(SQLite::Database& database, shop::RowSum& sum, Records& records, mail::Queue& queue, Links& links)
      : records_(records),
        mail_(queue),
        addresses_(links),
        invitations_(database, sum, "CREATE INDEX IF NOT EXISTS invitations_by_end ON invitations (until);"),
        links_(database, sum,
               "CREATE INDEX IF NOT EXISTS invitation_links_by_person ON invitation_links (person);"
               "CREATE INDEX IF NOT EXISTS invitation_links_by_end ON invitation_links (until);"),
        first_invitations_(database, "ORDER BY until, person LIMIT ?"),
        first_links_(database, "ORDER BY until, hash LIMIT ?"),
        links_of_(database, "WHERE person = ? ORDER BY until, hash"),
        with_address_(database, "SELECT count(*) FROM people WHERE email_key = ?"),
        bank_accounts_(database, "SELECT count(*) FROM bank_accounts WHERE person = ?") {}

  std::optional<Bytes> apply(const Context& context, BytesView command) override {
    cancel_if_approval_withdrawn(context, command);
    if (!wire::claims_to_be<InvitationCommand>(command)) return {};
    const auto decoded = wire::decode_any<InvitationCommand>(command, context.level);
    if (!decoded) return {};
    if (const auto* invite = std::get_if<InviteGuests>(&*decoded)) {
      if (invite->people.size() > kPage || !is_item_id(invite->sale)) return {};
      return wire::encode_any(InvitationAnswer(on(context, *invite)));
    }
    const auto* issue = std::get_if<IssueInvitation>(&*decoded);
    return wire::encode_any(
        LinkReply(issue != nullptr ? on(context, *issue) : on(context, std::get<AcceptInvitation>(*decoded))));
  }

  std::optional<Bytes> query(BytesView question) const override {
    if (!wire::claims_to_be<InvitationQuestion>(question)) return {};
    const auto decoded = wire::decode_any<InvitationQuestion>(question);
    if (!decoded) return {};
    if (const auto* link = std::get_if<AskInvitation>(&*decoded))
      return wire::encode_any(InvitationAnswer(guest_with(link->token)));
    const auto& ask = std::get<AskInvitees>(*decoded);
    if (ask.people.size() > kPage) return {};
    Invitees found;
    for (const PersonId id : ask.people) found.people.push_back(invitee(person_with(id), ask.sale));
    return wire::encode_any(InvitationAnswer(std::move(found)));
  }

  void on_change(const Context& /*context*/, const Person& before, const Person& after) override {
    if (after.state != State::active || !after.account.empty() || (before.approved && !after.approved) ||
        email_key(before.details.email) != email_key(after.details.email))
      cancel(after.id);
  }

  void on_merge(const Context& /*context*/, PersonId duplicate, PersonId into) override {
    cancel(duplicate);
    cancel(into);
    mail_.drop_invitation(into);  // The queue has moved the duplicate's messages.
  }

  std::optional<WallTime> next_deadline() const override {
    const auto invitation = first_invitations_.first(1);
    if (!invitation) return {};
    const auto link = first_links_.first(1);
    return link ? std::min(link->until, invitation->until) : invitation->until;
  }

  void sweep(const Context& context) override {
    for (const InvitationRow& row : first_invitations_.all(kPage))
      if (row.until <= context.time) cancel(row.person);
    for (const InvitationLinkRow& row : first_links_.all(kPage))
      if (row.until <= context.time) links_.remove(row);
  }

  std::uint64_t count() const override { return invitations_.count() + links_.count(); }

 private:
  /// Each attempt to send makes a link, and an attempt that seems to fail may have arrived.
  static constexpr std::size_t kMostLinks = 20;

  Person person_with(PersonId id) const { return records_.find(id).value_or(Person{.state = State::deleted}); }

  bool has_bank_account(PersonId person) const { return bank_accounts_.value_or(std::uint64_t{0}, person) > 0; }

  Invitee invitee(const Person& person, const std::string& sale) const {
    const InvitationRow open = invitations_.find(person.id).value_or(InvitationRow{});
    const auto status = [&] {
      if (person.state != State::active) return InviteeStatus::deleted;
      if (!person.account.empty()) return InviteeStatus::has_login;
      if (person.details.email.empty()) return InviteeStatus::no_address;
      if (has_bank_account(person.id)) return InviteeStatus::consignor;
      if (with_address_.value_or(std::uint64_t{0}, email_key(person.details.email)) > 1)
        return InviteeStatus::shared_address;
      return open.person != 0 && open.sale == sale ? InviteeStatus::pending : InviteeStatus::ready;
    };
    return {status(), open.sale, open.until};
  }

  InvitedGuest guest_with(const LinkToken& token) const {
    const auto link = links_.find(token);
    const auto invitation = link ? invitations_.find(link->person) : std::nullopt;
    if (!invitation) return {};
    const Details details = person_with(invitation->person).details;
    // Since the invitation, the guest may have become a consignor, or signed up without it.
    if (has_bank_account(invitation->person) || addresses_.is_verified(details.email)) return {};
    return {invitation->sale, details.name.empty() ? details.company : details.name, details.email};
  }

  Invitees on(const Context& context, const InviteGuests& invite) {
    Invitees outcome;
    for (const PersonId id : invite.people) {
      const Person person = person_with(id);
      Invitee& one = outcome.people.emplace_back(invitee(person, invite.sale));
      if (one.status == InviteeStatus::ready || (one.status == InviteeStatus::pending && invite.again))
        one = send(context.time, person.id, invite.sale);
    }
    return outcome;
  }

  Invitee send(WallTime now, PersonId person, const std::string& sale) {
    mail_.drop_invitation(person);
    if (!mail_.add(now,
                   {.kind = mail::Kind::reset, .person = person, .document = std::string(mail::kInvitationTo) + sale}))
      return {InviteeStatus::queue_full};
    if (const auto earlier = invitations_.find(person)) invitations_.remove(*earlier);
    invitations_.insert({person, sale, now + kInvitationLifetime});
    return {InviteeStatus::invited, sale, now + kInvitationLifetime};
  }

  LinkOutcome on(const Context& context, const IssueInvitation& issue) {
    const auto invitation = invitations_.find(issue.person);
    if (!invitation || address_hash(person_with(issue.person).details.email) != issue.email.bytes)
      return {LinkVerdict::no_address, "the invitation was cancelled"};
    if (links_.find(issue.token)) return {};
    if (const auto earlier = links_of_.all(issue.person); earlier.size() >= kMostLinks) links_.remove(earlier.back());
    const WallTime until = context.time + kInvitationLifetime;
    links_.insert({issue.token, issue.person, until});
    invitations_.update(*invitation, {issue.person, invitation->sale, until});
    return {};
  }

  LinkOutcome on(const Context& context, const AcceptInvitation& accept) {
    const auto link = links_.find(accept.token);
    if (!link || link->until <= context.time || guest_with(accept.token).sale.empty())
      return {LinkVerdict::link_invalid, "this invitation has expired or was already used. Ask for a new one"};
    if (accept.account.empty() || records_.of_account(accept.account) || records_.is_being_removed(accept.account))
      return {LinkVerdict::no_address,
              "this account already has personal details. Use a new account, or ask staff to merge the two records"};
    Person person = person_with(link->person);
    addresses_.add_verified(accept.account, person.details.email);
    // A person without an account gets no e-mail about the approval.
    person.approved = true;
    records_.save(context, person);
    person.account = accept.account;
    person.email_verified = true;
    records_.save(context, std::move(person));
    return {};
  }

  /// An invited guest is usually not approved yet, so this command changes no record and on_change() does not see it.
  void cancel_if_approval_withdrawn(const Context& context, BytesView command) {
    if (wire::claimed_kind(command) != ApprovePerson::kKind) return;
    const auto decoded = wire::decode_any<Command>(command, context.level);
    const auto* approve = decoded ? std::get_if<ApprovePerson>(&*decoded) : nullptr;
    if (approve == nullptr || approve->approved) return;
    if (const auto person = records_.find(approve->person)) cancel(person->id);
  }

  void cancel(PersonId person) {
    const auto invitation = invitations_.find(person);
    if (!invitation) return;
    invitations_.remove(*invitation);
    for (const InvitationLinkRow& link : links_of_.all(person)) links_.remove(link);
    mail_.drop_invitation(person);
  }

  Records& records_;
  mail::Queue& mail_;
  Links& addresses_;
  shop::Table<InvitationRow> invitations_;
  shop::Table<InvitationLinkRow> links_;
  shop::Selection<InvitationRow> first_invitations_;
  shop::Selection<InvitationLinkRow> first_links_;
  shop::Selection<InvitationLinkRow> links_of_;
  shop::Statement with_address_;
  shop::Statement bank_accounts_;
};

}  // namespace

std::unique_ptr<Part> guest_invitations(SQLite::Database& database, shop::RowSum& sum, Records& records,
                                        mail::Queue& queue, Links& links) {
  return std::make_unique<GuestInvitations>(database, sum, records, queue, links);
}

}  // namespace gavel::people
