#include "node/house/people/invitations.hpp"

#include <algorithm>
#include <variant>

#include "common/text/house/link_keys.hpp"
#include "common/text/house/person_details.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/notices.hpp"
#include "node/house/people/expired_invitations.hpp"
#include "node/house/people/invited_sales.hpp"
#include "node/house/people/notified_guests.hpp"

namespace gavel::people {

/// A guest's latest invitation.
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

const std::string& name_or_company(const Details& details) {
  return details.name.empty() ? details.company : details.name;
}

/// Ignores only spaces and the case of ASCII letters. The account's owner judges any other difference.
std::string guest_name_key(const Details& details) {
  std::string key = email_key(name_or_company(details));
  std::erase(key, ' ');
  return key;
}

Bytes invitation_reply(const LinkOutcome& outcome) { return wire::encode_any(LinkReply(outcome)); }

/// Older clients cannot decode a further LinkVerdict. Replies are stored, so this one contains neither name.
Bytes refuse_other_name(Level level) {
  const std::string condition =
      has(level, Feature::one_person_question) ? "If both names are one person" : "If you are that guest";
  return wire::encode_as<Reply>(with_code(
      "names_differ"_code,
      Refused{Refusal::conflict,
              "your account's name is not the invited guest's. " + condition +
                  ", open the link in a browser and "
                  "confirm it. Otherwise, use your own e-mail address, or ask staff for your own invitation"}));
}

class GuestInvitations final : public Part, public OpenInvitations {
 public:
  GuestInvitations(SQLite::Database& database, shop::RowSum& sum, Records& records, mail::Queue& queue, Links& links)
      : records_(records),
        mail_(queue),
        addresses_(links),
        invitations_(database, sum, "CREATE INDEX IF NOT EXISTS invitations_by_end ON invitations (until);"),
        links_(database, sum,
               "CREATE INDEX IF NOT EXISTS invitation_links_by_person ON invitation_links (person);"
               "CREATE INDEX IF NOT EXISTS invitation_links_by_end ON invitation_links (until);"),
        sales_(database, sum),
        expired_(database, sum),
        notified_(database, sum),
        all_invitations_(database, "ORDER BY person"),
        first_invitations_(database, "ORDER BY until, person LIMIT ?"),
        first_links_(database, "ORDER BY until, hash LIMIT ?"),
        links_of_(database, "WHERE person = ? ORDER BY until, hash"),
        with_address_(database, "SELECT count(*) FROM people WHERE email_key = ?"),
        unverified_entries_(database,
                            "SELECT count(*) FROM people JOIN login_addresses USING (account) "
                            "WHERE email_key = ? AND NOT verified"),
        signed_up_(database,
                   "SELECT id FROM people JOIN login_addresses USING (account) WHERE email_key = ? "
                   "ORDER BY verified DESC, id DESC LIMIT 1"),
        bank_accounts_(database, "SELECT count(*) FROM bank_accounts WHERE person = ?") {
    links.consult(*this);
  }

  std::optional<Bytes> apply(const Context& context, BytesView command) override {
    forgives_ = has(context.level, Feature::forgiving_guests);
    cancel_if_approval_withdrawn(context, command);
    if (!wire::claims_to_be<InvitationCommand>(command)) return {};
    const auto decoded = wire::decode_any<InvitationCommand>(command, context.level);
    if (!decoded) return {};
    if (forgives_) list_earlier_invitations();
    return std::visit([&](const auto& one) -> std::optional<Bytes> { return this->on(context, one); }, *decoded);
  }

  std::optional<Bytes> query(BytesView question) const override {
    if (!wire::claims_to_be<InvitationQuestion>(question)) return {};
    const auto decoded = wire::decode_any<InvitationQuestion>(question);
    if (!decoded) return {};
    return std::visit([this](const auto& ask) -> std::optional<Bytes> { return this->answer(ask); }, *decoded);
  }

  Bytes answer(const AskInvitation& ask) const { return wire::encode_any(InvitationAnswer(guest_with(ask.token))); }

  Bytes answer(const AskInvitedAccount& ask) const {
    return wire::encode_any(InvitationAnswer(InvitedAccount{!signed_up_account(ask.token).account.empty()}));
  }

  Bytes answer(const AskInvitedOwner& ask) const {
    return wire::encode_any(InvitationAnswer(InvitedAccount{has_owner(guest_with(ask.token).email)}));
  }

  std::optional<Bytes> answer(const AskInvitees& ask) const {
    if (ask.people.size() > kPage) return {};
    Invitees found;
    for (const PersonId id : ask.people) found.people.push_back(invitee(person_with(id), ask.sale, ask.returning));
    return wire::encode_any(InvitationAnswer(std::move(found)));
  }

  bool resend(const Context& context, const SignInAddress& address) override {
    if (!has(context.level, Feature::forgiving_guests)) return false;
    list_earlier_invitations();
    const auto open = sales_.latest_at(address);
    if (!open || open->until <= context.time || has_bank_account(open->person)) return false;
    const Person guest = person_with(open->person);
    if (addresses_.allows_link_to(context.time, guest.details.email))
      mail_.resend_invitation(context.time, guest, open->sale);
    return true;
  }

  void resend_expired(const Context& context, const SignInAddress& address) override {
    if (!has(context.level, Feature::lasting_invitations)) return;
    // The request may come just before the sweep.
    if (const auto open = sales_.latest_at(address); open && open->until <= context.time) expire(open->person);
    const auto expired = expired_.latest_at(address);
    if (!expired || expired->kept_until <= context.time) return;
    const Person guest = person_with(expired->person);
    // Months have passed, so the guest gets a link only if staff could invite them today.
    if (has_bank_account(guest.id) || is_shared(guest.details.email, true)) return;
    if (addresses_.allows_link_to(context.time, guest.details.email))
      mail_.resend_invitation(context.time, guest, expired->sale);
  }

  /// The link only names the account. Its reader must still enter that account's password.
  LinkOwner signed_up_account(const LinkToken& token) const override {
    const auto link = links_.find(token);
    if (!link || !sales_.of_link(token)) return {};
    const PersonId visitor = signed_up_.value_or(PersonId{0}, email_key(guest_with(token).email));
    // The gateway adds the lifetime of a verification link again.
    return {person_with(visitor).account, link->until + -kVerifyLinkLifetime};
  }

  void on_change(const Context& /*context*/, const Person& before, const Person& after) override {
    const bool has_new_address = email_key(before.details.email) != email_key(after.details.email);
    if (after.state != State::active || !after.account.empty() || (before.approved && !after.approved) ||
        has_new_address)
      cancel(after.id);
    // After staff have corrected an address, the guest needs the message again.
    if (after.state == State::deleted || (has_new_address && !after.email_verified)) notified_.forget(after.id);
  }

  void on_merge(const Context& /*context*/, PersonId duplicate, PersonId into) override {
    cancel(duplicate);
    cancel(into);
    notified_.merge(duplicate, into);
    mail_.drop_invitation(into);  // The queue has moved the duplicate's messages.
  }

  std::optional<WallTime> next_deadline() const override {
    std::optional<WallTime> next;
    const auto consider = [&next](WallTime time) { next = std::min(next.value_or(time), time); };
    if (const auto invitation = first_invitations_.first(1)) consider(invitation->until);
    if (const auto link = first_links_.first(1)) consider(link->until);
    if (const auto sale = sales_.first_to_end()) consider(sale->until);
    if (const auto expired = expired_.first_to_end()) consider(expired->kept_until);
    return next;
  }

  void sweep(const Context& context) override {
    const bool keeps_expired = has(context.level, Feature::lasting_invitations);
    if (keeps_expired) list_earlier_invitations();
    for (const InvitationRow& row : first_invitations_.all(kPage)) {
      if (row.until > context.time) continue;
      if (keeps_expired)
        expire(row.person);
      else
        cancel(row.person);
    }
    for (const InvitationLinkRow& row : first_links_.all(kPage))
      if (row.until <= context.time) remove_link(row);
    for (const InvitedSaleRow& row : sales_.remove_expired(context.time, kPage))
      if (keeps_expired) expired_.keep(row);
    expired_.remove_ended(context.time, kPage);
  }

  std::uint64_t count() const override {
    return invitations_.count() + links_.count() + sales_.count() + expired_.count() + notified_.count();
  }

 private:
  /// Each attempt to send makes a link, and an attempt that seems to fail may have arrived.
  static constexpr std::size_t kMostLinks = 20;

  Person person_with(PersonId id) const { return records_.find(id).value_or(Person{.state = State::deleted}); }

  bool has_bank_account(PersonId person) const { return bank_accounts_.value_or(std::uint64_t{0}, person) > 0; }

  bool has_owner(const std::string& email) const { return !email.empty() && !addresses_.owner_of(email).empty(); }

  /// Anyone can type a guest's address, so a visitor's unverified entry must not stop the invitation.
  bool is_shared(const std::string& email, bool ignores_owner) const {
    std::uint64_t ignored = forgives_ ? unverified_entries_.value_or(std::uint64_t{0}, email_key(email)) : 0;
    if (ignores_owner && has_owner(email)) ++ignored;
    return with_address_.value_or(std::uint64_t{0}, email_key(email)) > 1 + ignored;
  }

  /// Lists the invitations from before feature level 6 in `sales_`. From then on, every invitation is listed there.
  void list_earlier_invitations() {
    if (sales_.first_to_end()) return;
    for (const InvitationRow& row : all_invitations_.all()) {
      list_sale(row);
      for (const InvitationLinkRow& link : links_of_.all(row.person)) sales_.add_link({link.hash, row.sale});
    }
  }

  void list_sale(const InvitationRow& row) {
    sales_.put({row.person, row.sale, {address_hash(person_with(row.person).details.email)}, row.until});
  }

  /// The guest's invitation to this sale, or else their latest one. An expired invitation counts, because the sales
  /// must also cancel that one when they block its guest. The status is `pending` or `ready`.
  Invitee invitation_of(PersonId person, const std::string& sale) const {
    const auto as_expired = [](const ExpiredInvitationRow& row) {
      return Invitee{.sale = row.sale, .until = row.link_until};
    };
    if (const auto open = sales_.find(person, sale))
      return {.status = InviteeStatus::pending, .sale = sale, .until = open->until};
    if (const auto expired = expired_.find(person, sale)) return as_expired(*expired);
    if (const auto latest = invitations_.find(person))
      return {.status = latest->sale == sale ? InviteeStatus::pending : InviteeStatus::ready,
              .sale = latest->sale,
              .until = latest->until};
    return as_expired(expired_.latest_of(person).value_or(ExpiredInvitationRow{}));
  }

  Invitee invitee(const Person& person, const std::string& sale, bool returning) const {
    Invitee found = invitation_of(person.id, sale);
    const auto status = [&] {
      if (person.state != State::active) return InviteeStatus::deleted;
      if (!person.account.empty()) return InviteeStatus::has_login;
      if (person.details.email.empty()) return InviteeStatus::no_address;
      if (has_bank_account(person.id)) return InviteeStatus::consignor;
      if (is_shared(person.details.email, returning)) return InviteeStatus::shared_address;
      return found.status;
    };
    found.status = status();
    if (returning && found.status == InviteeStatus::has_login) found.notice = notice_status(person, sale);
    return found;
  }

  InviteeStatus notice_status(const Person& person, const std::string& sale) const {
    if (person.details.email.empty()) return InviteeStatus::no_address;
    return notified_.contains(person.id, sale) ? InviteeStatus::pending : InviteeStatus::ready;
  }

  /// The message has no token, because the guest logs in on the site.
  InviteeStatus send_notice(WallTime now, PersonId person, const std::string& sale) {
    if (!mail_.add(now, {.person = person, .document = std::string(mail::kReturningGuest) + sale}))
      return InviteeStatus::queue_full;
    notified_.add(now, person, sale);
    return InviteeStatus::invited;
  }

  /// Empty if the guest has no invitation, not even an expired one.
  std::string latest_sale_of(PersonId person) const { return invitation_of(person, {}).sale; }

  InvitedGuest guest_with(const LinkToken& token) const {
    const auto link = links_.find(token);
    const std::string latest_sale = link ? latest_sale_of(link->person) : "";
    if (!link || latest_sale.empty()) return {};
    const Details details = person_with(link->person).details;
    // Since the invitation, the guest may have become a consignor.
    if (has_bank_account(link->person)) return {};
    const auto listed = sales_.of_link(token);
    // Below feature level 6, an account that has verified the address cannot accept, and no other account may.
    if (!listed && !addresses_.owner_of(details.email).empty()) return {};
    return {listed ? listed->sale : latest_sale, name_or_company(details), details.email};
  }

  std::optional<Bytes> on(const Context& context, const InviteGuests& invite) {
    if (invite.people.size() > kPage || !is_item_id(invite.sale)) return {};
    return wire::encode_any(InvitationAnswer(invite_guests(context, invite)));
  }

  Invitees invite_guests(const Context& context, const InviteGuests& invite) {
    Invitees outcome;
    std::vector<PersonId> invited;
    for (const PersonId id : invite.people) {
      const Person person = person_with(id);
      Invitee& one = outcome.people.emplace_back(invitee(person, invite.sale, invite.returning));
      if (one.notice == InviteeStatus::ready || (one.notice == InviteeStatus::pending && invite.again))
        one.notice = send_notice(context.time, person.id, invite.sale);
      if (one.status == InviteeStatus::ready || (one.status == InviteeStatus::pending && invite.again))
        one = send(context.time, person.id, invite.sale);
      if (one.status == InviteeStatus::invited) invited.push_back(person.id);
    }
    if (invited.size() == 1 && has(context.level, Feature::confirmed_guests))
      mail_.expedite_invitation(invited.front());
    return outcome;
  }

  Invitee send(WallTime now, PersonId person, const std::string& sale) {
    mail_.drop_invitation(person, forgives_ ? sale : std::string());
    if (!mail_.add(now,
                   {.kind = mail::Kind::reset, .person = person, .document = std::string(mail::kInvitationTo) + sale}))
      return {InviteeStatus::queue_full};
    renew({person, sale, now + kInvitationLifetime});
    return {InviteeStatus::invited, sale, now + kInvitationLifetime};
  }

  void renew(const InvitationRow& row) {
    if (const auto earlier = invitations_.find(row.person)) invitations_.remove(*earlier);
    invitations_.insert(row);
    if (forgives_) list_sale(row);
  }

  Bytes on(const Context& context, const IssueInvitation& issue) {
    return invitation_reply(issue_link(context, issue));
  }

  LinkOutcome issue_link(const Context& context, const IssueInvitation& issue) {
    const std::string sale = latest_sale_of(issue.person);
    if (sale.empty() || address_hash(person_with(issue.person).details.email) != issue.email.bytes)
      return {LinkVerdict::no_address, "the invitation was cancelled"};
    if (links_.find(issue.token)) return {};
    if (forgives_) return issue_for_sale(context, issue, sale);
    add_link({issue.token, issue.person, context.time + kInvitationLifetime});
    renew({issue.person, sale, context.time + kInvitationLifetime});
    return {};
  }

  /// The message in the queue shows which sale the link is for. Only a message from staff moves the expiry.
  LinkOutcome issue_for_sale(const Context& context, const IssueInvitation& issue, const std::string& latest_sale) {
    const WallTime now = context.time;
    const auto job = mail_.invitation_being_sent(issue.person);
    const std::string sale = job ? job->document.substr(mail::kInvitationTo.size()) : latest_sale;
    const bool is_from_staff = job && mail::fixed_address_in(*job).empty();
    if (is_from_staff) renew({issue.person, sale, now + kInvitationLifetime});
    const auto open = sales_.find(issue.person, sale);
    const WallTime until = open ? open->until : grant_late_link(now, issue.person, sale);
    if (until <= now) return {LinkVerdict::no_address, "the invitation has expired"};
    add_link({issue.token, issue.person, until});
    sales_.add_link({issue.token, sale, !is_from_staff});
    if (has(context.level, Feature::returning_guests)) notified_.add(now, issue.person, sale);
    return {};
  }

  /// Returns when the link for an expired invitation ends. That is not after `now` if the guest can get none.
  WallTime grant_late_link(WallTime now, PersonId person, const std::string& sale) {
    const auto expired = expired_.find(person, sale);
    if (!expired) return {};
    const WallTime until = std::min(now + kResetLinkLifetime, expired->kept_until);
    expired_.record_link(*expired, until);
    return until;
  }

  /// Resent links make room first, so that a visitor cannot displace the link that staff have sent.
  void add_link(const InvitationLinkRow& link) {
    if (const auto earlier = links_of_.all(link.person); earlier.size() >= kMostLinks) {
      const auto resent = std::ranges::find_if(earlier, [this](const InvitationLinkRow& one) {
        return sales_.of_link(one.hash).value_or(LinkSaleRow{}).resent;
      });
      remove_link(resent != earlier.end() ? *resent : earlier.back());
    }
    links_.insert(link);
  }

  void remove_link(const InvitationLinkRow& link) {
    links_.remove(link);
    sales_.remove_link(link.hash);
  }

  LinkOutcome check_acceptance(const Context& context, const AcceptInvitation& accept,
                               const std::optional<Person>& own) const {
    const auto link = links_.find(accept.token);
    if (!link || link->until <= context.time || guest_with(accept.token).sale.empty())
      return {LinkVerdict::link_invalid, "this invitation has expired or was already used. Ask for a new one"};
    if (accept.account.empty() || (own && !forgives_) || records_.is_being_removed(accept.account))
      return {LinkVerdict::no_address,
              "this account already has personal details. Use a new account, or ask staff to merge the two records"};
    const Person person = person_with(link->person);
    if (const std::string owner = addresses_.owner_of(person.details.email); !owner.empty() && owner != accept.account)
      return {LinkVerdict::address_taken,
              "another account has verified the invited address. Accept the invitation with that account"};
    return {};
  }

  Bytes on(const Context& context, const AcceptInvitation& accept) {
    const auto own = records_.of_account(accept.account);
    if (const LinkOutcome checked = check_acceptance(context, accept, own); checked.verdict != LinkVerdict::ok)
      return invitation_reply(checked);
    Person person = person_with(links_.find(accept.token).value_or(InvitationLinkRow{}).person);
    // A link may have been forwarded, or have gone to a mailbox that two people share.
    const std::string own_name = own ? guest_name_key(own->details) : "";
    if (has(context.level, Feature::confirmed_guests) && !accept.same_person && !own_name.empty() &&
        own_name != guest_name_key(person.details))
      return refuse_other_name(context.level);
    // The link may be older than the list of notified guests.
    if (has(context.level, Feature::returning_guests))
      notified_.add(context.time, person.id, guest_with(accept.token).sale);
    if (own) return invitation_reply(merge_account(context, *own, std::move(person)));
    addresses_.add_verified(accept.account, person.details.email);
    // A person without an account gets no e-mail about the approval.
    person.approved = true;
    records_.save(context, person);
    person.account = accept.account;
    person.email_verified = true;
    records_.save(context, std::move(person));
    return invitation_reply({});
  }

  /// The details that staff have entered come first, but an account keeps an address that it has verified.
  LinkOutcome merge_account(const Context& context, const Person& own, Person guest) {
    guest.approved = true;
    Person merged = merged_person(guest, own);
    if (own.state != State::active)
      return {LinkVerdict::no_address, "this account is being deleted. Cancel the deletion, or use another account"};
    if (own.merged_ids.size() + guest.merged_ids.size() >= kMaxMergedIds || check(merged.staff))
      return {LinkVerdict::no_address, "this account's record is too large to merge. Ask the auction house for help"};
    merged.details.email = own.email_verified ? own.details.email : guest.details.email;
    merged.email_verified = true;
    if (!own.email_verified) addresses_.add_verified(own.account, guest.details.email);
    records_.save(context, std::move(guest));  // Without an account, the guest gets no e-mail about the approval.
    records_.merge(context, own, std::move(merged));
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
    if (latest_sale_of(person).empty()) return;
    expired_.remove_person(person);
    close(person);
  }

  /// Call it only if all of the guest's invitations have expired.
  void expire(PersonId person) {
    for (const InvitedSaleRow& row : sales_.of_person(person)) expired_.keep(row);
    close(person);
  }

  /// Removes the guest's open invitations, their links and their unsent messages.
  void close(PersonId person) {
    if (const auto invitation = invitations_.find(person)) invitations_.remove(*invitation);
    for (const InvitationLinkRow& link : links_of_.all(person)) remove_link(link);
    sales_.remove_person(person);
    mail_.drop_invitation(person);
  }

  Records& records_;
  mail::Queue& mail_;
  Links& addresses_;
  shop::Table<InvitationRow> invitations_;
  shop::Table<InvitationLinkRow> links_;
  InvitedSales sales_;
  ExpiredInvitations expired_;
  NotifiedGuests notified_;
  shop::Selection<InvitationRow> all_invitations_;
  shop::Selection<InvitationRow> first_invitations_;
  shop::Selection<InvitationLinkRow> first_links_;
  shop::Selection<InvitationLinkRow> links_of_;
  shop::Statement with_address_;
  shop::Statement unverified_entries_;
  shop::Statement signed_up_;
  shop::Statement bank_accounts_;
  bool forgives_ = true;  ///< Whether the latest command that reached this part had Feature::forgiving_guests.
};

}  // namespace

std::unique_ptr<Part> guest_invitations(SQLite::Database& database, shop::RowSum& sum, Records& records,
                                        mail::Queue& queue, Links& links) {
  return std::make_unique<GuestInvitations>(database, sum, records, queue, links);
}

}  // namespace gavel::people
