// The mail queue in the people service, and how a sale's outbox fills it.
#include "node/house/people/mail_queue.hpp"

#include <catch2/catch.hpp>
#include <set>

#include "common/house/sale/proof.hpp"
#include "common/text/house/link_keys.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/family.hpp"
#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/notices.hpp"
#include "common/wire/recovery.hpp"
#include "common/wire/restored_slots.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/house/people/expired_invitations.hpp"
#include "node/house/people/people_service.hpp"
#include "node/house/sale/live_session.hpp"
#include "node/house/sale/mail_jobs.hpp"
#include "node/outbox/outbox.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::mail {
namespace {

/// A people service in which ann is person 1 and bob is person 2.
struct PostOffice {
  explicit PostOffice(Level first = kLevel) : level(first) {
    for (const char* name : {"ann", "bob"}) add_person(name);
  }

  SQLite::Database database{":memory:", SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE};
  people::PeopleService service{database};
  WallTime now = WallTime{} + 1h;
  Slot slot;
  Level level;
  Level adapter = kLevel;
  people::PersonId people_added = 0;

  Bytes apply(const Bytes& command) {
    Events events;
    return service.apply({++slot, now, {}, {}, level}, command, events);
  }
  void change(wire::MessageRef<people::Command> command) {
    REQUIRE(wire::claimed_kind(apply(wire::encode_as(command))) == people::Saved::kKind);
  }
  void add_person(const std::string& name, const std::string& domain = "example.org") {
    change(people::PutPeople{{{.details = {.name = name, .email = name + "@" + domain}}}});
    change(people::LinkAccount{++people_added, name});
  }
  template <class Wanted = MailDone>
  Wanted tell(wire::MessageRef<Command> command) {
    const wire::Decoded<Reply> reply(apply(wire::encode_as(command)));
    REQUIRE(reply.get_if<Wanted>());
    return *reply.get_if<Wanted>();
  }
  template <class Wanted>
  Wanted ask(wire::MessageRef<Question> question) const {
    const wire::Decoded<Answer> answer(service.query(wire::encode_as(question)));
    REQUIRE(answer.get_if<Wanted>());
    return *answer.get_if<Wanted>();
  }
  std::uint64_t queue(Kind kind, const std::string& lot, const std::string& key = {},
                      const std::string& account = "ann") {
    return tell(QueueMail{{{.key = key, .kind = kind, .account = account, .sale = "winter", .lot = lot}}}).jobs;
  }
  std::optional<Job> take_after(Duration wait) {
    now = now + wait;
    return tell<MailTaken>(TakeMail{40s, has(level, Feature::mailer_levels) ? adapter : 0}).job;
  }
  void report(const Job& job, Outcome outcome) { tell(ReportMail{job.id, job.attempts, outcome, "451 later"}); }
  void refuse(const Job& job, bool certain) {
    tell(ReportMailTrouble{job.id, job.attempts, certain, "550 5.4.5 used up"});
  }
  void win(const std::string& lot, const std::string& sale = "winter", people::PersonId buyer = 1) {
    tell(QueueMail{{{.kind = Kind::won, .person = buyer, .sale = sale, .lot = lot, .timed_win = true}}});
  }
  /// Sends all that is due, and returns the lots or else the template of each message, as in "1 2, verify".
  std::string send_all_after(Duration wait) {
    std::string sent;
    for (auto job = take_after(wait); job; job = take_after(0s)) {
      std::string lots;
      for (const LotId& lot : job->lots) lots += ' ' + lot.lot;
      sent.append(sent.empty() ? "" : ", ").append(lots.empty() ? std::string(template_of(*job)) : lots.substr(1));
      report(*job, Outcome::sent);
    }
    return sent;
  }
  MailPause pause() const { return ask<MailPause>(AskMailPause{}); }
  MailStatus status() const { return ask<MailStatus>(AskMailStatus{}); }
};

/// Gus is person 3, and has an invitation whose link has the token "first". Person 4 is his duplicate.
struct InvitingOffice : PostOffice {
  explicit InvitingOffice(Level first = kLevel) : PostOffice(first) {
    change(people::PutPeople{{{.details = {.name = "Gus", .email = "gus@example.org"}}, {.details = {.name = "G."}}}});
    invite({3});
    REQUIRE(issue("first") == people::LinkVerdict::ok);
  }

  void invite(std::vector<people::PersonId> guests, bool again = false, const std::string& sale = "winter") {
    apply(wire::encode_as<people::InvitationCommand>(people::InviteGuests{sale, std::move(guests), again}));
  }
  people::LinkVerdict verdict_on(wire::MessageRef<people::InvitationCommand> command) {
    return std::get<0>(wire::decode_any<people::LinkReply>(apply(wire::encode_as(command))).value()).verdict;
  }
  people::LinkVerdict issue(const Bytes& token) {
    return verdict_on(people::IssueInvitation{3, {people::address_hash("gus@example.org")}, {token}});
  }
  people::LinkVerdict accept(const std::string& account, const Bytes& token = "first") {
    return verdict_on(people::AcceptInvitation{account, {token}});
  }
};

constexpr Level kBeforeForgiving = level_of(Feature::forgiving_guests) - 1;

/// Gus's invitation has gone out, and visitors now use his address.
struct ForgivingOffice : InvitingOffice {
  explicit ForgivingOffice(Level first = kLevel) : InvitingOffice(first) {
    report(take_after(0s).value(), Outcome::sent);
  }

  void sign_up(const std::string& account, const std::string& email = "gus@example.org") {
    change(people::PutOwnDetails{account, {.name = "GUS", .email = email, .phone = "555 0100"}});
  }
  Bytes reset(const std::string& email = "gus@example.org") {
    return apply(wire::encode_as<people::LinkCommand>(people::RequestReset{{people::address_hash(email)}}));
  }
  /// Sends the next message as the adapter does, and returns the name of its template.
  std::string send(const Bytes& token, const std::string& email = "gus@example.org") {
    const auto job = take_after(0s);
    if (!job) return {};
    if (is_invitation(*job)) issue(token);
    if (template_of(*job) == "verify")
      apply(wire::encode_as<people::LinkCommand>(
          people::IssueLink{people::LinkPurpose::verify, job->person, {people::address_hash(email)}, {token}}));
    report(*job, Outcome::sent);
    return std::string(template_of(*job));
  }
  void verify(const std::string& account, const Bytes& token) {
    apply(wire::encode_as<people::LinkCommand>(people::VerifyAddress{account, {token}}));
    REQUIRE(record_of(account).email_verified);
  }

  template <class Wanted, class Family>
  Wanted read(const Bytes& question) const {
    return std::get<Wanted>(wire::decode_any<Family>(service.query(question)).value());
  }
  people::Person record_of(const std::string& account) const {
    return read<people::People, people::Answer>(wire::encode_as<people::Question>(people::AskOwnPerson{account}))
        .people.at(0);
  }
  std::string sale_of(const Bytes& token) const {
    return read<people::InvitedGuest, people::InvitationAnswer>(
               wire::encode_as<people::InvitationQuestion>(people::AskInvitation{{token}}))
        .sale;
  }
  people::Invitee invitation_to(const std::string& sale) const {
    return read<people::Invitees, people::InvitationAnswer>(
               wire::encode_as<people::InvitationQuestion>(people::AskInvitees{sale, {3}}))
        .people.at(0);
  }
  bool has_account(const Bytes& token) const {
    return read<people::InvitedAccount, people::InvitationAnswer>(
               wire::encode_as<people::InvitationQuestion>(people::AskInvitedAccount{{token}}))
        .exists;
  }
  /// Empty if the account has accepted the invitation.
  std::string refusal_for(const std::string& account, bool same_person = false) {
    return wire::refusal_code_in(
        apply(wire::encode_as<people::InvitationCommand>(people::AcceptInvitation{account, {"first"}, same_person})));
  }
  std::string account_named_by(const Bytes& token) const {
    return read<people::LinkOwner, people::LinkAnswer>(
               wire::encode_as<people::LinkQuestion>(people::AskVerifyLink{{token}}))
        .account;
  }
};

/// A sale whose leader's outbox delivers to a PostOffice.
struct MailingSale : sale::Saleroom {
  MailingSale() {
    done(sale::MailQueued{});
    lead_again();
  }

  PostOffice office;
  std::vector<outbox::Outbox> outboxes;
  std::uint64_t ticket = 0;
  TimePoint clock;
  std::size_t commands = 0;

  void lead_again() {
    outboxes.clear();
    for (auto& source : sale::with_mail_sources(sale, {})) outboxes.emplace_back(std::move(source));
  }
  /// With `records` false, the leader fails before the sale has recorded what the queue accepted.
  void run_outbox(bool records = true) { run(outboxes.front(), records); }
  void run_all_outboxes() {
    for (int turns = 0; turns < 4; ++turns)
      for (outbox::Outbox& one : outboxes) run(one, true);
  }
  void run(outbox::Outbox& one, bool records) {
    const std::map<std::string, directory::Auction> auctions;
    std::vector<payment::Call> payments;
    outbox::Turn turn{clock += 1s, {level, now, auctions, {}}, ticket, payments};
    one.run(turn);
    for (std::size_t next = 0; next < turn.proposals.size(); ++next, ++commands) {
      const auto proposal = turn.proposals[next];
      const bool to_sale = proposal.to == ServiceKind::sale;
      if (to_sale && !records) return lead_again();
      REQUIRE(proposal.body.size() < wire::kMaxRequestBytes);
      Events pushed;
      const Bytes reply =
          to_sale ? sale.apply({++slot, now, {}, {}}, proposal.body, pushed) : office.apply(proposal.body);
      one.on_reply(turn, proposal.ticket, reply);
    }
  }
  void drain() {
    for (int turns = 0; turns < 100 && sale.book().notices().owes_mail(); ++turns) run_outbox();
    REQUIRE_FALSE(sale.book().notices().owes_mail());
  }
};

}  // namespace

TEST_CASE("an invitation gives one new account a verified address, whichever of its links is used") {
  InvitingOffice office;
  office.issue("second");
  CHECK(office.accept("gus", "guessed") == people::LinkVerdict::link_invalid);
  CHECK(office.accept("gus") == people::LinkVerdict::ok);
  for (const char* token : {"first", "second"}) CHECK(office.accept("eve", token) == people::LinkVerdict::link_invalid);
  CHECK(office.status().waiting == 0);
  office.apply(wire::encode_as<people::LinkCommand>(people::RequestReset{{people::address_hash("gus@example.org")}}));
  CHECK(office.take_after(0s).value().kind == Kind::reset);
}

TEST_CASE("after a merge replaces an unverified address, its account can verify the address that was kept") {
  const Level level = GENERATE(as<Level>(), kBeforeForgiving, kLevel);
  ForgivingOffice office(level);
  office.sign_up("gus", "home@example.org");
  REQUIRE(office.send("home", "home@example.org") == "verify");
  office.change(people::MergePeople{5, 3});
  office.apply(wire::encode_as<people::LinkCommand>(people::VerifyAddress{"gus", {"home"}}));
  CHECK_FALSE(office.record_of("gus").email_verified);  // That link went to another mailbox.
  office.reset();
  REQUIRE(office.send("kept") == (level == kLevel ? "verify" : ""));
  if (level == kLevel) office.verify("gus", "kept");
}

TEST_CASE("a changed address, a merge, a deletion and time each cancel an invitation") {
  InvitingOffice office;
  CHECK(office.service.digest() == office.service.count_digest());
  SECTION("the address changes, and changes back") {
    for (const char* email : {"new@example.org", "gus@example.org"})
      office.change(people::PutPeople{{{.id = 3, .details = {.name = "Gus", .email = email}}}});
  }
  SECTION("the guest is the duplicate") { office.change(people::MergePeople{3, 4}); }
  SECTION("the guest remains") { office.change(people::MergePeople{4, 3}); }
  SECTION("staff withdraw an approval") {
    for (const bool approved : {true, false}) office.change(people::ApprovePerson{{3}, approved});
  }
  SECTION("deletion") { office.change(people::DeletePerson{{3}}); }
  SECTION("time") {
    office.now = office.now + people::kInvitationLifetime;
    CHECK(office.accept("gus") == people::LinkVerdict::link_invalid);
    office.change(people::Sweep{});
    office.now = office.now + people::kExpiredInvitationRetention;
    office.change(people::Sweep{});
  }
  CHECK(office.accept("gus") == people::LinkVerdict::link_invalid);
  CHECK(office.issue("late") == people::LinkVerdict::no_address);
  CHECK(office.status().waiting == 0);
  CHECK_FALSE(office.service.next_deadline());
}

TEST_CASE("for six months after an invitation has expired, a request sends a link that works for an hour") {
  ForgivingOffice office(GENERATE(as<Level>(), kBeforeForgiving, level_of(Feature::lasting_invitations) - 1, kLevel));
  office.level = kLevel;
  const WallTime expiry = office.now + people::kInvitationLifetime;
  office.now = expiry;
  if (GENERATE(false, true)) office.change(people::Sweep{});
  for (const WallTime time : {expiry, expiry + people::kExpiredInvitationRetention + -2h}) {
    office.now = time;
    const Bytes token = std::to_string(time.micros);
    CHECK(office.reset() == office.reset("stranger@example.org"));
    REQUIRE(office.send(token) == "invitation");
    CHECK(office.sale_of(token) == "winter");
    CHECK(office.sale_of("first").empty());
    CHECK(office.invitation_to("winter").status == people::InviteeStatus::ready);
    CHECK(office.invitation_to("winter").until == time + 1h);
    CHECK(office.service.next_deadline() == time + 1h);
    CHECK(office.service.digest() == office.service.count_digest());
    office.now = time + 1h;
    CHECK(office.accept("gus", token) == people::LinkVerdict::link_invalid);
    office.change(people::Sweep{});
  }
  office.now = expiry + people::kExpiredInvitationRetention;
  office.reset();
  CHECK(office.send("too late").empty());
  office.change(people::Sweep{});
  CHECK(office.invitation_to("winter").sale.empty());
  CHECK_FALSE(office.service.next_deadline());
}

TEST_CASE("what cancels an open invitation also cancels an expired one, with its link and its unsent message") {
  ForgivingOffice office;
  office.now = office.now + people::kInvitationLifetime;
  office.reset();
  REQUIRE(office.send("late") == "invitation");
  office.reset();
  SECTION("the address changes, and changes back") {
    for (const char* email : {"new@example.org", "gus@example.org"})
      office.change(people::PutPeople{{{.id = 3, .details = {.name = "Gus", .email = email}}}});
  }
  SECTION("the guest is the duplicate") { office.change(people::MergePeople{3, 4}); }
  SECTION("the guest remains") { office.change(people::MergePeople{4, 3}); }
  SECTION("a sale reports a block") { office.change(people::ApprovePerson{{3}, false}); }
  SECTION("deletion") { office.change(people::DeletePerson{{3}}); }
  office.reset();
  CHECK(office.status().waiting == 0);
  CHECK(office.accept("gus", "late") == people::LinkVerdict::link_invalid);
  CHECK(office.invitation_to("winter").sale.empty());
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE("an expired invitation sends no link to a shared address, to a consignor, or below its feature level") {
  ForgivingOffice office;
  SECTION("shared") { office.change(people::PutPeople{{{.details = {.name = "Ida", .email = "gus@example.org"}}}}); }
  SECTION("consignor") {
    office.apply(wire::encode_as<people::BankCommand>(people::SetBankAccount{3, {"Gus", "DE89370400440532013000"}}));
    REQUIRE(office.send("notice") == "bank_account_changed");
  }
  SECTION("level") { office.level = level_of(Feature::lasting_invitations) - 1; }
  office.now = office.now + people::kInvitationLifetime;
  office.change(people::Sweep{});
  office.reset();
  CHECK(office.status().waiting == 0);
}

TEST_CASE("staff can invite an expired guest again, and the sale of an expired invitation still finds it") {
  ForgivingOffice office;
  office.now = office.now + people::kInvitationLifetime;
  office.change(people::Sweep{});
  office.invite({3}, false, "spring");
  CHECK(office.invitation_to("winter").sale == "winter");
  REQUIRE(office.send("spring") == "invitation");
  office.invite({3});
  REQUIRE(office.send("again") == "invitation");
  CHECK(office.invitation_to("winter").status == people::InviteeStatus::pending);
  office.now = office.now + 24h;
  CHECK(office.accept("gus", "again") == people::LinkVerdict::ok);
  CHECK_FALSE(office.service.next_deadline());
}

TEST_CASE("a sign-up with an invited address resends the invitation, and only its link merges the records") {
  ForgivingOffice office(GENERATE(as<Level>(), kBeforeForgiving, kLevel));
  office.level = kLevel;
  office.sign_up("gus", "GUS@example.org");
  CHECK(office.send("again") == "invitation");
  CHECK(office.send("more").empty());
  CHECK(office.record_of("gus").id == 5);
  CHECK(office.invitation_to("winter").status == people::InviteeStatus::pending);
  CHECK(office.account_named_by("guessed").empty());

  const Bytes token = GENERATE("first", "again");
  CHECK(office.account_named_by(token) == "gus");
  CHECK(office.accept("gus", token) == people::LinkVerdict::ok);
  const people::Person gus = office.record_of("gus");
  CHECK(gus.id == 3);
  CHECK(gus.merged_ids == std::vector<people::PersonId>{5});
  CHECK(gus.details == people::Details{.name = "Gus", .email = "gus@example.org", .phone = "555 0100"});
  CHECK((gus.email_verified && gus.approved));
  CHECK(office.account_named_by(token).empty());
  office.reset();
  CHECK(office.send("reset") == "reset");
  CHECK(office.status().waiting == 0);
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE("a guest who has a login gets one notice for each sale, after more urgent mail") {
  ForgivingOffice office(GENERATE(as<Level>(), level_of(Feature::returning_guests) - 1, kLevel));
  office.level = kLevel;
  REQUIRE(office.accept("gus") == people::LinkVerdict::ok);
  const auto invite = [&office](const std::string& sale) {
    office.apply(wire::encode_as<people::InvitationCommand>(people::InviteGuests{sale, {3}, false, true}));
  };
  invite("winter");
  office.invite({3}, true, "spring");  // As a released client sends it.
  CHECK(office.status().waiting == 0);
  invite("spring");
  office.adapter = 0;
  CHECK_FALSE(office.take_after(0s));
  office.adapter = kLevel;
  office.win("7");
  CHECK(office.send_all_after(1min) == "7, returning_guest");
  // A sale withdraws the approval of a consignor who has an open invitation. A notice is none.
  CHECK(office.invitation_to("spring").sale.empty());
  office.change(people::MergePeople{3, 4});
  office.now = office.now + 2 * people::kInvitationLifetime;
  office.change(people::Sweep{});
  invite("spring");
  CHECK(office.send_all_after(0s) == "approved");  // The merge has approved person 4.
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE("login links are offered only while an adapter states that it delivers mail") {
  PostOffice office;
  const auto is_offered_after = [&office](const TakeMail& take) {
    office.tell<MailTaken>(take);
    return office.ask<LoginLinks>(AskLoginLinks{}).offered;
  };
  CHECK_FALSE(is_offered_after({40s}));
  CHECK(is_offered_after({40s, kLevel, true}));
  CHECK(is_offered_after({40s}));
  CHECK(office.service.digest() == office.service.count_digest());
  CHECK_FALSE(is_offered_after({40s, kLevel, false}));
}

TEST_CASE("an invitation merges two names only after a confirmation") {
  ForgivingOffice office;
  const auto typed = GENERATE(people::Details{.name = "Sam"}, people::Details{.company = "Sam Ltd"});
  office.change(people::PutOwnDetails{"sam", typed});
  const Digest before = office.service.digest();
  CHECK(office.refusal_for("sam") == "names_differ");
  CHECK(office.service.digest() == before);
  SECTION("the guest can still accept") {
    CHECK(office.refusal_for("gus").empty());
    CHECK(office.refusal_for("sam", true) == "link_invalid");
    CHECK(office.record_of("sam").details == typed);
  }
  SECTION("the owner confirms") {
    CHECK(office.refusal_for("sam", true).empty());
    CHECK(office.record_of("sam").details.name == "Gus");
  }
}

TEST_CASE("an invitation needs no confirmation without a name, with the guest's name, or at level 6") {
  const auto [name, level] = GENERATE(table<std::string, Level>({{"", kLevel}, {"gus", kLevel}, {"Sam", Level{6}}}));
  ForgivingOffice office(level);
  CHECK_FALSE(office.has_account("first"));
  office.change(people::PutOwnDetails{"sam", {.name = name, .email = "gus@example.org"}});
  CHECK(office.has_account("first"));
  CHECK_FALSE(office.has_account("guessed"));
  CHECK(office.refusal_for("sam").empty());
  CHECK(office.record_of("sam").id == 3);
}

TEST_CASE("links and single invitations go before outbid messages, and bulk mail does not") {
  ForgivingOffice office(GENERATE(Level{6}, kLevel));
  for (const char* email : {"5@example.org", "6@example.org", "7@example.org"})
    office.change(people::PutPeople{{{.details = {.name = "Guest", .email = email}}}});
  office.invite({5, 6});
  office.queue(Kind::outbid, "1");
  office.now = office.now + 1min;
  office.tell(QueueMail{{{.person = 2, .document = std::string(kRescheduled) + "winter"}}});
  office.invite({5, 6, 7});  // Only the last guest is new.
  office.sign_up("eve", "eve@example.org");
  office.sign_up("gus");
  office.queue(Kind::reset, "");
  CHECK(office.send_all_after(0s) ==
        (office.level == kLevel ? "invitation, verify, invitation, reset, 1, rescheduled, invitation, invitation"
                                : "1, rescheduled, verify, invitation, reset, invitation, invitation, invitation"));
}

TEST_CASE("of many single invitations, only ten go before an outbid message") {
  PostOffice office;
  office.queue(Kind::outbid, "1");
  for (people::PersonId guest = 3; guest < 30; ++guest) {
    office.change(people::PutPeople{{{.details = {.name = "Guest", .email = std::to_string(guest) + "@example.org"}}}});
    office.apply(wire::encode_as<people::InvitationCommand>(people::InviteGuests{"winter", {guest}}));
  }
  for (int sent = 0; sent < 10; ++sent) CHECK(is_invitation(office.take_after(kBurst).value()));
  CHECK(office.take_after(0s).value().kind == Kind::outbid);
}

TEST_CASE_METHOD(MailingSale, "a buyer's first timed win goes out alone, and later wins share a message") {
  level = office.level = GENERATE(Level{kOldestServedLevel}, kLevel);
  std::vector<std::string> sent;
  for (const char* lot : {"1", "2", "3"}) {
    put_up(sale::lot_from(lot, 100));
    bid(lot, "ann", 100);
    done(sale::Intervene{lot, sale::Action::end, {}, "time is up"});
    office.now = now;
    drain();
    sent.push_back(office.send_all_after(kBurst));
    pass(1min);
  }
  sent.push_back(office.send_all_after(kWinGap));
  using Sent = std::vector<std::string>;
  CHECK(sent == Sent{"1", "", "", "2 3"});
}

TEST_CASE("later wins wait until ten minutes after the last message") {
  PostOffice office;
  office.win("1");
  REQUIRE(office.send_all_after(4min) == "1");
  office.win("2");
  SECTION("another sale, another buyer and a live summary do not wait") {
    office.queue(Kind::won, "live");
    office.win("spring", "spring");
    office.win("bob", "winter", 2);
    CHECK(office.send_all_after(kBurst) == "live, spring, bob");
    office.win("3");
    CHECK(office.send_all_after(kWinGap - kBurst - 1ms).empty());
    CHECK(office.send_all_after(1ms) == "2 3");
  }
  SECTION("a win after a quiet time does not wait") {
    CHECK(office.send_all_after(kWinGap) == "2");
    office.now = office.now + kWinGap;
    office.win("3");
    CHECK(office.send_all_after(kBurst) == "3");
  }
  SECTION("lots beyond a full message follow in the next one") {
    for (int lot = 3; lot <= 53; ++lot) office.win(std::to_string(lot));
    CHECK(office.send_all_after(kWinGap).ends_with("50 51"));
    CHECK(office.send_all_after(kWinGap) == "52 53");
  }
  SECTION("the wait follows a merge") {
    office.change(people::LinkAccount{2, ""});
    office.change(people::MergePeople{1, 2});
    CHECK(office.send_all_after(kWinGap) == "2");
    office.win("3", "winter", 2);
    CHECK(office.send_all_after(kBurst).empty());
  }
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE("a stranger who signs up with an invited address gets nothing when the guest accepts") {
  ForgivingOffice office;
  office.sign_up("eve");
  CHECK(office.accept("gus") == people::LinkVerdict::ok);
  CHECK(office.record_of("gus").details.phone.empty());
  CHECK(office.record_of("eve").id == 5);
  CHECK_FALSE(office.record_of("eve").email_verified);
}

TEST_CASE("a resent invitation obeys the limit on links, and changes neither the expiry nor the response") {
  ForgivingOffice office;
  const WallTime until = office.invitation_to("winter").until;
  for (int hour = 0; hour < 6; ++hour) {
    office.now = office.now + 1h;
    int sent = 0;
    for (int i = 0; i < 8; ++i) {
      CHECK(office.reset() == office.reset("stranger@example.org"));
      sent += office.send(std::to_string(10 * hour + i)) == "invitation" ? 1 : 0;
    }
    CHECK(sent == 5);
  }
  CHECK(office.invitation_to("winter").until == until);
  CHECK(office.sale_of("first") == "winter");
  CHECK(office.sale_of("54") == "winter");

  office.now = until;
  CHECK(office.accept("gus", "54") == people::LinkVerdict::link_invalid);
  office.sign_up("gus");
  CHECK(office.send("late") == "verify");
}

TEST_CASE("an account keeps its verified address when it accepts an invitation") {
  ForgivingOffice office;
  office.sign_up("gus", "home@example.org");
  office.send("home", "home@example.org");
  office.verify("gus", "home");
  SECTION("it gets the guest's record") {
    CHECK(office.accept("gus") == people::LinkVerdict::ok);
    CHECK(office.record_of("gus").id == 3);
    office.reset("home@example.org");
    CHECK(office.send("reset") == "reset");
  }
  SECTION("unless it is being deleted") {
    office.change(people::DeleteOwnAccount{"gus"});
    CHECK(office.accept("gus") == people::LinkVerdict::no_address);
    CHECK(office.sale_of("first") == "winter");
  }
}

TEST_CASE("verifying an invited address gives no paddle, and reserves the invitation for that account") {
  ForgivingOffice office(kBeforeForgiving);
  office.sign_up("gus");
  CHECK(office.send("old") == "verify");
  CHECK(office.account_named_by("first").empty());
  CHECK(office.accept("gus") == people::LinkVerdict::no_address);

  office.level = kLevel;
  office.verify("gus", "old");
  CHECK(office.record_of("gus").id == 5);
  CHECK(office.send("again") == "invitation");
  CHECK(office.accept("other", "again") == people::LinkVerdict::address_taken);
  CHECK(office.accept("gus", "again") == people::LinkVerdict::ok);
}

TEST_CASE("a second sign-up with a verified address gets the usual reply, and the owner is told about the account") {
  ForgivingOffice office;
  office.sign_up("eva", "eva@example.org");
  REQUIRE(office.send("own", "eva@example.org") == "verify");
  office.verify("eva", "own");
  const auto request_link = [&office](const std::string& account) {
    return office.apply(wire::encode_as<people::LinkCommand>(people::RequestVerification{account}));
  };

  SECTION("the replies are those of a new address, up to the limit on links") {
    office.sign_up("second", "EVA@example.org");
    const Job notice = office.take_after(0s).value();
    CHECK(template_of(notice) == "existing_account");
    CHECK(notice.person == office.record_of("eva").id);
    office.sign_up("other", "other@example.org");
    for (int attempt = 0; attempt < 6; ++attempt) CHECK(request_link("second") == request_link("other"));
  }
  SECTION("the notice waits for a mailer that knows it") {
    office.sign_up("second", "eva@example.org");
    office.adapter = level_of(Feature::honest_sign_ups) - 1;
    CHECK(office.send_all_after(0s).empty());
    office.adapter = kLevel;
    CHECK(office.send_all_after(0s) == "existing_account");
  }
  SECTION("an older entry still sends a verification link") {
    office.level = level_of(Feature::honest_sign_ups) - 1;
    office.sign_up("second", "eva@example.org");
    CHECK(office.send_all_after(0s) == "verify");
  }
}

TEST_CASE("an invitation to a second sale leaves the first one as it was") {
  ForgivingOffice office(GENERATE(as<Level>(), kBeforeForgiving, kLevel));
  office.level = kLevel;
  office.now = office.now + 24h;
  office.invite({3}, false, "spring");
  office.send("second");
  CHECK(office.sale_of("first") == "winter");
  CHECK(office.sale_of("second") == "spring");
  CHECK(office.invitation_to("winter").status == people::InviteeStatus::pending);

  office.now = office.invitation_to("winter").until;
  office.change(people::Sweep{});
  CHECK(office.invitation_to("winter").status == people::InviteeStatus::ready);
  CHECK(office.sale_of("first").empty());
  CHECK(office.accept("gus", "second") == people::LinkVerdict::ok);
  CHECK_FALSE(office.service.next_deadline());
}

TEST_CASE("an invitation stops working when its guest gets a bank account") {
  InvitingOffice office;
  office.apply(wire::encode_as<people::BankCommand>(people::SetBankAccount{3, {"Gus", "DE89370400440532013000"}}));
  CHECK(office.accept("gus") == people::LinkVerdict::link_invalid);
}

TEST_CASE("hundreds of invitations all go out once, after password links and outbid notices") {
  ForgivingOffice office;
  for (people::PersonId guest = 5; guest < 304; ++guest) {
    office.change(people::PutPeople{{{.details = {.name = "Guest", .email = std::to_string(guest) + "@example.org"}}}});
    office.invite({guest, guest}, true);
  }
  office.queue(Kind::reset, "");
  office.queue(Kind::outbid, "1");
  office.now = office.now + kBurst;
  std::vector<people::PersonId> order;
  while (const auto job = office.take_after(0s)) {
    order.push_back(job->person);
    office.report(*job, Outcome::sent);
  }
  REQUIRE(order.size() == 301);
  CHECK((order[0] == 1 && order[1] == 1));
  office.invite({3});
  CHECK(office.status().waiting == 0);
}

TEST_CASE("after a restore, mail about sales waits for staff, and account links go out") {
  PostOffice office;
  office.queue(Kind::won, "1");
  REQUIRE(office.take_after(1min));
  office.slot.value += wire::kSlotsSkipped;
  CHECK_FALSE(office.take_after(1h));
  office.tell(QueueMail{{}, {}, "winter", office.now});
  office.queue(Kind::won, "2", {}, "bob");
  office.queue(Kind::reset, "");
  const Job link = office.take_after(1min).value();
  CHECK(link.kind == Kind::reset);
  office.report(link, Outcome::sent);
  office.tell(RetryMail{});
  CHECK_FALSE(office.take_after(1h));
  CHECK(office.pause().held == 2);
  CHECK(office.status().waiting == 0);

  const bool discard = GENERATE(false, true);
  CHECK(office.tell(ReleaseMail{discard}).jobs == 2);
  CHECK(office.take_after(1s).has_value() == !discard);
  office.queue(Kind::offered, "3");
  CHECK(office.pause().held == 0);
  CHECK(office.status().waiting == (discard ? 1U : 3U));
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE("a replaced house sends no mail until its claim, whatever staff retry or release") {
  PostOffice office;
  office.queue(Kind::won, "1");
  office.tell(SetHouseReplaced{.replaced = true});
  office.queue(Kind::reset, "");
  office.tell(RetryMail{});
  office.tell(ReleaseMail{});
  CHECK(office.send_all_after(100h).empty());
  CHECK(office.pause().is_house_replaced());
  CHECK(office.status().next_due > office.now);
  CHECK(office.service.digest() == office.service.count_digest());

  office.tell(SetHouseReplaced{.replaced = false});
  CHECK_FALSE(office.pause().paused);
  CHECK(office.send_all_after(1s) == "reset, 1");
}

TEST_CASE("a restored backup of a replaced house holds only what every restore holds") {
  PostOffice office;
  office.queue(Kind::won, "1");
  office.tell(SetHouseReplaced{.replaced = true});
  office.queue(Kind::reset, "");
  office.slot.value += wire::kSlotsSkipped;
  CHECK(office.send_all_after(1min) == "reset");
  CHECK_FALSE(office.pause().paused);
}

TEST_CASE("a cluster at level 8 does not hold the mail of a replaced house") {
  PostOffice office(level_of(Feature::replaced_houses) - 1);
  office.queue(Kind::won, "1");
  CHECK_FALSE(wire::claims_to_be<Reply>(office.apply(wire::encode_as<Command>(SetHouseReplaced{.replaced = true}))));
  CHECK(office.send_all_after(1min) == "1");
}

TEST_CASE("a backup from before level 4 holds its mail, and an upgrade after an old restore does not") {
  PostOffice office(3);
  office.queue(Kind::won, "1");
  const bool restored = GENERATE(false, true);
  office.slot.value += wire::kSlotsSkipped + (restored ? kRestoredPeopleSlot.value : 0);
  office.level = kLevel;
  CHECK(office.take_after(1min).has_value() == !restored);
}

TEST_CASE("after a restore, new outbid notices and mail about new sales go out") {
  PostOffice office;
  const WallTime before = office.now;
  office.queue(Kind::outbid, "1");
  office.slot.value += wire::kSlotsSkipped;
  office.now = office.now + 1h;
  office.tell(QueueMail{{}, {}, "winter", office.now});
  const auto goes_out = [&](Request request) {
    request.account = "ann";
    REQUIRE(office.tell(QueueMail{{request}}).jobs == 1);
    const auto job = office.take_after(1h);
    if (job) CHECK(job->lots.size() <= 1);
    if (job) office.report(*job, Outcome::sent);
    return job.has_value();
  };
  CHECK(goes_out({.kind = Kind::outbid, .sale = "winter", .lot = "2"}));
  CHECK_FALSE(goes_out({.kind = Kind::outbid, .sale = "winter", .lot = "3", .time = before}));
  CHECK_FALSE(goes_out({.kind = Kind::won, .sale = "winter", .lot = "2"}));
  CHECK(goes_out({.kind = Kind::won, .sale = "spring", .lot = "2"}));
  CHECK_FALSE(goes_out({.kind = Kind::invoice, .sale = "winter", .document = "winter-0001"}));
  CHECK(goes_out({.kind = Kind::invoice, .document = "shop-0002"}));
  CHECK_FALSE(goes_out({.kind = Kind::invoice, .document = "shop-0001", .time = before}));
  CHECK_FALSE(goes_out({.kind = Kind::reminder, .document = "shop-0001"}));
}

TEST_CASE("restoring one sale holds its results until staff release them") {
  MailingSale room;
  room.put_up(sale::lot_from("1", 100));
  room.bid("1", "ann", 100);
  room.office.queue(Kind::won, "1", {}, "bob");
  const WallTime restored = room.office.now = room.now;
  room.sale.hold_overdue(room.slot, restored);
  room.pass(1h);
  room.drain();
  CHECK_FALSE(room.office.take_after(2h));
  CHECK(room.office.tell(ReleaseMail{}).jobs == 2);
  room.office.tell(QueueMail{{}, {}, "winter", restored});  // A new leader reports the same restore.
  CHECK(room.office.take_after(1s));
  CHECK(room.office.service.digest() == room.office.service.count_digest());
}

TEST_CASE("a restore warns each bidder once, although the sale's mail is held and its leader changes") {
  MailingSale room;
  room.put_up(sale::lot_from("1", 100));
  std::multiset<people::PersonId> registered{1, 2};
  while (registered.size() <= kMaxBatch) {
    const std::string name = "guest" + std::to_string(registered.size());
    room.office.add_person(name);
    room.done(sale::Register{name});
    registered.insert(room.office.people_added);
  }
  SECTION("the sale is open") {}
  SECTION("the sale had ended") {
    room.pass(1h);
    registered.clear();
  }
  room.office.now = room.now;
  room.now = room.now + 2s;  // The sale's clock is ahead.
  room.sale.hold_overdue(room.slot, room.now);
  std::multiset<people::PersonId> warned;
  for (const Duration later : {Duration(1min), JobTable::kKeyLifetime, Duration()}) {
    room.lead_again();
    room.run_all_outboxes();
    while (const auto job = room.office.take_after(0s)) {
      if (template_of(*job) == "restored") warned.insert(job->person);
      room.office.report(*job, Outcome::sent);
    }
    CHECK(warned == registered);
    room.office.now = room.now = room.now + later;
  }
}

TEST_CASE("a new leader does not warn a bidder who has registered since the restore") {
  MailingSale room;
  room.put_up(sale::lot_from("1", 100));
  room.sale.hold_overdue(room.slot, room.now);
  room.office.now = room.now = room.now + 1s;
  room.office.add_person("late");
  room.done(sale::Enrol{.bidder = "late", .revision = room.sale.book().record().revision});
  room.lead_again();
  room.run_all_outboxes();
  CHECK(room.office.send_all_after(0s) == "restored, restored");
}

TEST_CASE("a newer message waits for an adapter that states its level, and blocks no other message") {
  PostOffice office;
  office.adapter = 0;
  office.tell(QueueMail{{{.person = 1, .document = "restored/winter"}, {.person = 1, .document = "reopened/winter"}}});
  if (GENERATE(false, true)) office.refuse(office.take_after(0s).value(), true);
  CHECK(office.send_all_after(1min) == "reopened");
  CHECK(office.status().waiting == 1);
  office.adapter = kLevel;
  CHECK(office.send_all_after(0s) == "restored");
}

TEST_CASE("a restore holds the overdue lots and those right behind them, while later lots take bids") {
  sale::Saleroom room;
  const std::map<std::string, Duration> ends{{"1", 10min}, {"2", 64min}, {"3", 68min}, {"4", 3h}};
  for (const auto& [number, end] : ends) {
    room.done(sale::PutLot{sale::lot_from(number, 100), {}});
    room.done(sale::Schedule{room.now, room.now + end, {}});
  }
  const WallTime last_end = room.sale.book().lot(3).record().end;
  room.now = room.now + 1h;
  room.sale.hold_overdue(room.slot, room.now);
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  for (const char* number : {"1", "2", "3"}) CHECK(room.bid(number, "bob", 200).verdict == sale::Verdict::paused);
  CHECK(room.bid("4", "bob", 200).verdict == sale::Verdict::accepted);
  room.done(sale::Intervene{"2", sale::Action::end, {}, "checked"});
  CHECK(room.sale.book().waits_after_restore());
  room.done(sale::Intervene{"", sale::Action::resume, {}, "checked"});
  CHECK_FALSE(room.sale.book().waits_after_restore());
  CHECK(room.bid("1", "bob", 200).verdict == sale::Verdict::accepted);
  CHECK(room.bid("2", "bob", 200).verdict == sale::Verdict::closed);
  CHECK(room.sale.book().lot(3).record().end == last_end);
}

TEST_CASE("an offer that expired after the backup cannot be accepted until staff resume the sale") {
  sale::Saleroom room;
  room.put_up(sale::lot_from("1", 100));
  room.bid("1", "ann", 100);
  room.bid("1", "bob", 200);
  room.pass(1h);
  room.done(sale::Intervene{"1", sale::Action::offer_next, room.now + 1h, "unpaid"});
  room.now = room.now + 2h;
  room.sale.hold_overdue(room.slot, room.now);
  const sale::Respond accept{"1", "ann", true};
  CHECK(std::get<sale::Done>(room.apply(accept)).verdict == sale::Verdict::refused);
  room.done(sale::Intervene{"", sale::Action::resume, {}, "checked"});
  room.done(accept);
}

TEST_CASE("a recovery holds no mail, and neither does a restore below level 4") {
  PostOffice office;
  office.queue(Kind::won, "1");
  office.level = GENERATE(Level{3}, kLevel);
  office.slot.value += office.level == 3 ? wire::kSlotsSkipped : 2 * wire::kRecoverySlots;
  CHECK(office.take_after(1min));
}

TEST_CASE("a restored sale with an overdue lot takes no bids and names no winner until staff resume it") {
  sale::Saleroom room;
  room.put_up(sale::lot_from("1", 100));
  room.bid("1", "ann", 100);
  room.sale.hold_overdue(room.slot, room.now);
  CHECK_FALSE(room.sale.book().is_paused());
  room.now = room.sale.book().lot(0).record().end + 1h;
  room.sale.mark_restored(1, room.slot, room.now);
  room.sale.hold_overdue(room.slot, room.now);
  CHECK(room.bid("1", "bob", 200).verdict == sale::Verdict::paused);
  CHECK(room.sale.book().is_held());
  room.done(sale::Intervene{"", sale::Action::resume, {}, "checked"});
  CHECK(room.bid("1", "bob", 200).verdict == sale::Verdict::accepted);
  CHECK_FALSE(room.sale.book().is_held());
}

TEST_CASE("a burst of outbid notices becomes one message, and the next one keeps its distance") {
  PostOffice office;
  for (const char* lot : {"1", "2", "1"}) office.queue(Kind::outbid, lot);
  CHECK_FALSE(office.take_after(kBurst - 1ms));
  const Job job = office.take_after(1ms).value();
  CHECK(job.lots == std::vector<LotId>{{"winter", "1", "ann"}, {"winter", "2", "ann"}});
  office.report(job, Outcome::sent);
  office.queue(Kind::outbid, "3");
  CHECK_FALSE(office.take_after(kOutbidGap - 1ms));
  CHECK(office.take_after(1ms));
}

TEST_CASE("a job that is not reported is taken again unchanged, and a later notice gets its own job") {
  PostOffice office;
  office.queue(Kind::won, "1");
  const Job first = office.take_after(kBurst).value();
  office.queue(Kind::won, "2");
  office.report(office.take_after(kBurst).value(), Outcome::sent);
  CHECK_FALSE(office.take_after(30s));
  const Job again = office.take_after(10s).value();
  CHECK(std::tie(again.id, again.queued, again.lots) == std::tie(first.id, first.queued, first.lots));
  office.report(first, Outcome::rejected);  // The first adapter's report comes late.
  CHECK(office.status().failed == 0);
}

TEST_CASE("temporary failures are retried less and less often, and become permanent after three days") {
  PostOffice office;
  office.queue(Kind::won, "1");
  office.report(office.take_after(kBurst).value(), Outcome::deferred);
  for (const Duration delay : {2s, 4s, 8s}) {
    CHECK_FALSE(office.take_after(delay - 1ms));
    office.report(office.take_after(1ms).value(), Outcome::deferred);
  }
  office.report(office.take_after(kRetryFor).value(), Outcome::deferred);
  CHECK_FALSE(office.take_after(1h));
  const auto failed = office.ask<MailJobs>(AskMailJobs{0, true}).jobs;
  REQUIRE(failed.size() == 1);
  CHECK(failed.front().reason == "451 later");
  CHECK(office.tell(RetryMail{}).jobs == 1);
  office.report(office.take_after({}).value(), Outcome::deferred);
  CHECK(office.status().waiting == 1);
  CHECK(office.status().failed == 0);
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE_METHOD(MailingSale, "a live sale sends each bidder one summary, and other notices do not wait for it") {
  using Sent = std::vector<std::string>;
  const auto sent_after = [this](Duration time) {
    pass(time);
    office.now = now;
    for (int turns = 0; turns < 3; ++turns) run_outbox();
    Sent sent;
    while (const auto job = office.take_after(kBurst)) {
      sent.push_back(job->lots.at(0).bidder + ' ' + std::string(words_for(job->kind)));
      for (const LotId& lot : job->lots) sent.back() += ' ' + lot.lot;
      office.report(*job, Outcome::sent);
    }
    std::ranges::sort(sent);
    return sent;
  };
  for (const char* lot : {"1", "2", "3", "4"}) done(sale::PutLot{sale::lot_from(lot, 100), {}});
  for (const char* lot : {"1", "2"}) {
    done(sale::clerk(sale::Call::next));
    bid(lot, "ann", 100);
    bid(lot, "bob", 150);
    bid(lot, "ann", 200);
    done(sale::clerk(sale::Call::hammer));
    CHECK(sent_after(5min).empty());
  }
  maximum("3", "bob", 100);
  done(sale::Intervene{"3", sale::Action::withdraw, {}, "broken"});
  CHECK(sent_after(1min) == Sent{"bob withdrawn 3"});
  lead_again();
  CHECK(sent_after(1min).empty());

  const Sent summaries{"ann won 1 2", "bob outbid 1 2"};
  SECTION("after the last lot") {
    done(sale::clerk(sale::Call::next));
    done(sale::clerk(sale::Call::pass));
    CHECK(sent_after(1s) == summaries);
  }
  SECTION("after a long break") { CHECK(sent_after(sale::kLongestSessionBreak) == summaries); }
  CHECK_FALSE(sale.book().notices().owes_mail());
}

TEST_CASE("a password reset does not wait behind invoices") {
  PostOffice office;
  for (const char* number : {"1", "2"})
    office.tell(QueueMail{{{.kind = Kind::invoice, .person = 1, .document = number}}});
  office.queue(Kind::reset, {});
  CHECK(office.take_after({}).value().kind == Kind::reset);
  CHECK(office.take_after({}).value().document == "1");
  CHECK(office.take_after({}).value().document == "2");
}

TEST_CASE("an unsubscribe link turns off its kind until it expires, and a retry leaves earlier links valid") {
  PostOffice office;
  office.queue(Kind::outbid, "1");
  const Job job = office.take_after(kBurst).value();
  for (const char* token : {"first", "second"}) office.tell(AddUnsubscribeLink{job.id, sale::hash_of(token)});
  CHECK(office.tell(Unsubscribe{"guess"}).verdict == Verdict::unknown);
  CHECK(office.tell<MailPreferences>(Unsubscribe{"first"}).off == std::vector{Kind::outbid});
  CHECK_FALSE(office.ask<MailRecipient>(AskMailRecipient{job.id}).recipient);
  CHECK(office.queue(Kind::outbid, "2") == 0);
  CHECK(office.queue(Kind::outbid, "2", {}, "bob") == 1);
  CHECK(office.tell<MailPreferences>(Unsubscribe{"second", true}).on.empty());
  CHECK(office.tell(SetMailPreferences{"ann", {}, {Kind::reset}}).verdict == Verdict::invalid);
  CHECK(office.queue(Kind::reset, {}) == 1);
  office.now = office.now + Choices::kLinkLifetime;
  CHECK(office.tell(Unsubscribe{"first"}).verdict == Verdict::unknown);
}

TEST_CASE("an approval queues a message, and a deletion removes the person's rows from every mail table") {
  PostOffice office;
  office.change(people::ApprovePerson{{1}});
  const Job job = office.take_after({}).value();
  CHECK(job.kind == Kind::approved);
  office.tell(AddUnsubscribeLink{job.id, sale::hash_of("token")});
  office.tell<MailPreferences>(SetMailPreferences{"ann", {}, {Kind::closing}});
  office.queue(Kind::won, "1", "key");
  office.change(people::DeletePerson{{1}});
  const wire::Decoded<people::Answer> listed(
      office.service.query(wire::encode_as<people::Question>(people::AskListedPeople{{{1}}})));
  office.change(people::DeletionChecked{1, listed.get_if<people::People>()->people.at(0).revision});
  for (const std::string table : {"mail_jobs", "mail_keys", "mail_choices", "mail_unsubscribe_links"})
    CHECK(office.database.execAndGet("SELECT count(*) FROM " + table).getInt() == 0);
  CHECK(office.status().waiting == 0);
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE("a person gets no message about what happened before the record was made") {
  PostOffice office;
  CHECK(office
            .tell(QueueMail{
                {{.kind = Kind::won, .person = 1, .sale = "winter", .lot = "1", .time = office.now + -10min}}})
            .jobs == 0);
}

TEST_CASE("a new leader repeats what the queue has accepted, and only later notices are sent") {
  MailingSale room;
  room.level = room.office.level = GENERATE(Level{kOldestServedLevel}, kLevel);
  room.put_up(sale::lot_from("1", 100));
  room.bid("1", "ann", 100);
  room.bid("1", "bob", 110);
  room.run_outbox(false);
  room.office.report(room.office.take_after(kBurst).value(), Outcome::obsolete);
  room.run_outbox(false);
  CHECK(room.office.status().waiting == 0);
  room.bid("1", "ann", 120);
  room.bid("1", "bob", 130);
  room.drain();
  CHECK(room.office.status().waiting == 2);
}

TEST_CASE_METHOD(MailingSale, "a bidding war takes one batch, and each lot waits in one message for each bidder") {
  constexpr int kLots = 120;
  for (int number = 1; number <= kLots; ++number) put_up(sale::lot_from(std::to_string(number), 100));
  sale::Amount amount = 1'000;
  for (int war = 0; war < 2; ++war) {
    for (const char* bidder : {"ann", "bob", "ann", "bob"}) {
      amount += 100;
      for (int number = 1; number <= kLots; ++number)
        apply(sale::Bid{std::to_string(number), bidder, sale::euros(amount), false, true});
    }
    now = now + 1s;
    drain();
  }
  CHECK(commands == 4);
  CHECK(office.status().waiting == 6);
  std::set<std::pair<std::uint64_t, std::string>> mailed;
  for (const Duration wait : {kBurst, kOutbidGap, kOutbidGap}) {
    for (const Job& job : {office.take_after(wait).value(), office.take_after({}).value()}) {
      for (const LotId& one : job.lots) mailed.emplace(job.person, one.lot);
      office.report(job, Outcome::sent);
    }
    CHECK_FALSE(office.take_after({}));
  }
  CHECK(mailed.size() == 2 * std::size_t{kLots});
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE_METHOD(MailingSale, "joined notices that exceed one command all reach the queue") {
  constexpr int kLots = 90;
  constexpr int kBidders = 70;
  const auto number_of = [](int index) { return std::to_string(10'000 + index); };
  for (int index = 0; index < kLots; ++index) put_up(sale::lot_from(number_of(index), 100));
  for (sale::Amount bidder = 0; bidder <= kBidders; ++bidder) {
    const std::string name = "bidder" + std::to_string(bidder);
    office.add_person(name);
    done(sale::Register{name});
    for (int index = 0; index < kLots; ++index)
      apply(sale::Bid{number_of(index), name, sale::euros(1'000 + 100 * bidder), false, true});
  }
  drain();
  CHECK(commands == 4);
  std::size_t listed = 0;
  for (const ListedJob& one : office.ask<MailJobs>(AskMailJobs{}).jobs) listed += one.job.lots.size();
  CHECK(listed == std::size_t{kLots} * kBidders);
}

TEST_CASE("joined notices are ignored only if their own series has had them, or if the bidder turned them off") {
  PostOffice office;
  const auto queue = [&](const char* series, std::vector<OutbidLot> lots) {
    return office.tell(QueueMail{{}, {series, "winter", {{0, "ann", office.now, std::move(lots)}}}}).jobs;
  };
  queue("first", {{"1", 7}});
  office.report(office.take_after(kBurst).value(), Outcome::sent);
  CHECK(queue("first", {{"1", 5}}) == 0);
  queue("first", {{"1", 7}, {"2", 8}});
  queue("restored", {{"3", 1}});
  CHECK(office.take_after(kOutbidGap).value().lots ==
        std::vector<LotId>{{"winter", "2", "ann"}, {"winter", "3", "ann"}});
  office.tell<MailPreferences>(SetMailPreferences{"ann", {}, {Kind::outbid}});
  CHECK(queue("first", {{"4", 9}}) == 0);
}

TEST_CASE("notices that the board drops while the queue is unreachable are still queued, also after a snapshot") {
  MailingSale room;
  for (const char* lot : {"1", "2"}) room.put_up(sale::lot_from(lot, 100));
  room.bid("1", "ann", 100);
  room.done(sale::Intervene{"1", sale::Action::end, {}, "sold early"});
  for (sale::Amount bid = 0; bid < static_cast<sale::Amount>(sale::NoticeBoard::kMost) + 100; ++bid)
    room.apply(sale::Bid{"2", bid % 2 == 0 ? "bob" : "cleo", sale::euros(1'000 + 100 * bid)});
  REQUIRE(room.sale.book().notices().gone() > 50);
  CHECK(room.sale.book().notices().mail().dropped().size() == 3);
  const Bytes snapshot = *room.sale.snapshot().joined();
  REQUIRE(room.sale.restore(snapshot));
  CHECK(*room.sale.snapshot().joined() == snapshot);
  room.drain();
  CHECK(room.commands < 10);
  CHECK(room.office.take_after(kBurst).value().kind == Kind::outbid);
  CHECK(room.office.take_after({}).value().kind == Kind::won);
  CHECK(room.sale.book().notices().mail().dropped().empty());
}

TEST_CASE("a withdrawal reaches more bidders than one command holds, also after the sale is archived") {
  MailingSale room;
  room.put_up(sale::lot_from("1", 100));
  const auto bidders = static_cast<sale::Amount>(kMaxBatch) + 20;
  for (sale::Amount bidder = 0; bidder < bidders; ++bidder) {
    const std::string name = "bidder" + std::to_string(bidder);
    room.office.add_person(name);
    room.done(sale::Register{name});
    room.bid("1", name, 1'000 + 100 * bidder);
  }
  room.done(sale::Intervene{"1", sale::Action::withdraw, {}, "a forgery"});
  room.done(sale::Archive{true});
  room.drain();
  CHECK(room.office.database.execAndGet("SELECT count(DISTINCT person) FROM mail_jobs WHERE kind = 6").getInt() ==
        bidders);
}

TEST_CASE("trouble with the account pauses all mail, which resumes by itself") {
  PostOffice office;
  for (const char* name : {"ann", "bob"}) office.queue(Kind::won, "1", {}, name);
  const Job first = office.take_after(kBurst).value();
  office.refuse(first, true);
  CHECK(office.pause().reason == "550 5.4.5 used up");
  CHECK(office.status().next_due == office.now + kFirstRetry);
  CHECK_FALSE(office.take_after(1s));

  const Job second = office.take_after(1s).value();
  CHECK(second.id != first.id);
  CHECK_FALSE(office.take_after(1s));  // A second adapter waits for the result.
  office.refuse(second, true);
  CHECK_FALSE(office.take_after(kFirstRetry));
  office.tell(RetryMail{});
  office.report(office.take_after(0s).value(), Outcome::sent);
  CHECK_FALSE(office.pause().paused);
  office.report(office.take_after(0s).value(), Outcome::sent);
  CHECK(office.status().sent == 2);
  CHECK(office.service.digest() == office.service.count_digest());
}

TEST_CASE("pauses do not count towards a message's 72 hours, however many there are") {
  PostOffice office;
  office.queue(Kind::won, "1");
  for (int i = 0; i < 210; ++i) {
    office.refuse(office.take_after(kLongestRetry).value(), true);
    office.refuse(office.take_after(100h).value(), true);
    office.report(office.take_after(1h).value(), Outcome::deferred);
  }
  office.report(office.take_after(kRetryFor - 211 * kLongestRetry).value(), Outcome::deferred);
  CHECK(office.status().failed == 0);
  office.report(office.take_after(kLongestRetry).value(), Outcome::deferred);
  CHECK(office.status().failed == 1);
}

TEST_CASE("a refused recipient pauses the sender only if another domain fails too") {
  PostOffice office;
  office.add_person("eve", "example.net");
  const auto attempt = [&](const char* name) {
    office.queue(Kind::approved, {}, {}, name);
    return office.take_after(0s).value();
  };
  office.refuse(attempt("ann"), false);
  office.refuse(attempt("bob"), false);
  CHECK_FALSE(office.pause().paused);
  office.refuse(attempt("eve"), false);
  CHECK(office.pause().paused);

  SECTION("a new message goes first and ends the pause, and the bad addresses do not begin another") {
    office.now = office.now + kLongestDoubtfulPause;
    const Job fresh = attempt("bob");
    CHECK(fresh.attempts == 1);
    office.report(fresh, Outcome::sent);
    for (int i = 0; i < 6; ++i) office.refuse(office.take_after(kLongestRetry).value(), false);
    CHECK_FALSE(office.pause().paused);
    CHECK(office.status().waiting == 3);
  }
  SECTION("discarding the messages ends the pause") {
    for (std::uint64_t job = 1; job <= 3; ++job) office.tell(DiscardMail{job});
    CHECK_FALSE(office.pause().paused);
    CHECK(attempt("bob").id == 4);
  }
}

TEST_CASE("no other adapter gets a message while its lease is renewed") {
  PostOffice office;
  office.queue(Kind::won, "1");
  const Job job = office.take_after(kBurst).value();
  for (int i = 0; i < 20; ++i) {
    CHECK_FALSE(office.take_after(30s));
    office.tell(RenewMailLease{job.id, job.attempts, 40s});
  }
  CHECK(office.take_after(40s));
  CHECK(office.tell(RenewMailLease{job.id, job.attempts, 40s}).jobs == 0);
  office.refuse(job, true);
  CHECK_FALSE(office.pause().paused);
}

TEST_CASE("one command reports a message, leases the next one and stores its unsubscribe link") {
  PostOffice office;
  for (const char* name : {"ann", "bob"}) office.queue(Kind::outbid, "1", {}, name);
  const Job first = office.take_after(kBurst).value();
  ReportAndTakeMail both{.report = {first.id, first.attempts}, .take = {40s, kLevel}, .hash = "short"};
  CHECK(office.tell(both).verdict == Verdict::invalid);
  both.hash = sale::hash_of("token");
  office.level = level_of(Feature::mail_bursts) - 1;
  CHECK(office.apply(wire::encode_as<Command>(both)) == office.apply("no command"));
  CHECK(office.status().sent == 0);

  office.level = kLevel;
  CHECK(office.tell<MailTaken>(both).job.value().person == 2);
  CHECK(office.status().sent == 1);
  CHECK_FALSE(office.take_after(39s));
  office.tell<MailPreferences>(Unsubscribe{"token"});
  CHECK(office.ask<MailPreferences>(AskMailPreferences{"bob"}).off == std::vector{Kind::outbid});
}

TEST_CASE("a recipient that was read ahead matches its job's fingerprint only while it is unchanged") {
  PostOffice office;
  office.queue(Kind::outbid, "1");
  office.queue(Kind::outbid, "2", {}, "bob");
  const Job first = office.take_after(kBurst).value();
  const auto ahead = office.ask<MailRecipient>(AskMailRecipient{.job = first.id, .reads_ahead = true});
  CHECK(ahead.next_lots == std::vector<LotId>{{"winter", "2", "bob"}});
  REQUIRE(ahead.next_recipients.size() == 1);
  const auto still_matches = [&] {
    const ReportAndTakeMail both{{first.id, first.attempts}, {40s, kLevel}, sale::hash_of("token")};
    return office.tell<MailTaken>(both).fingerprint == fingerprint_of(ahead.next_recipients[0]);
  };
  SECTION("nothing changes") { CHECK(still_matches()); }
  SECTION("the person turns the kind off") {
    office.tell<MailPreferences>(SetMailPreferences{.account = "bob", .off = {Kind::outbid}});
    CHECK_FALSE(still_matches());
  }
  SECTION("the address changes") {
    office.change(people::PutOwnDetails{"bob", {.name = "bob", .email = "robert@example.org"}});
    CHECK_FALSE(still_matches());
  }
}

TEST_CASE("before the upgrade, the queue refuses to pause as release 1.1.0 does") {
  PostOffice office;
  office.level = level_of(Feature::mail_pauses) - 1;
  const Bytes unknown = office.apply("no command");
  CHECK(office.apply(wire::encode_as<Command>(ReportMailTrouble{})) == unknown);
  CHECK(office.apply(wire::encode_as<Command>(RenewMailLease{})) == unknown);
}

}  // namespace gavel::mail
