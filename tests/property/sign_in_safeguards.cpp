// What keeps an account reachable by its owner: links, changes of address, security notices and the last admin.
#include <algorithm>

#include "common/text/house/link_keys.hpp"
#include "common/wire/family.hpp"
#include "common/wire/people/mail.hpp"
#include "node/house/people/jobs.hpp"
#include "node/house/people/people_service.hpp"
#include "node/outbox/outbox.hpp"
#include "tests/property/sign_in_site.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::access {
namespace {

using Mails = std::vector<std::string>;
constexpr Level kWithSafeguards = level_of(Feature::account_safeguards);

struct RecordsPlay {
  using Machine = people::PeopleService;
  using Command = people::Command;
  using Reply = people::Reply;
  using Refused = people::Refused;
  using Question = people::Question;
  using Answer = people::Answer;
};

template <class Wanted, class Family>
Wanted decoded_as(const Bytes& bytes) {
  return std::get<Wanted>(wire::decode_any<Family>(bytes).value());
}

/// The people group and the accounts group, with the real jobs between them. The test plays the mail adapter.
class AccountGroups {
 public:
  explicit AccountGroups(Level level = kLevel) {
    set_level(level);
    for (auto& source : people::job_sources()) outboxes_.emplace_back(std::move(source));
    for (auto& source : shop::account_job_sources()) outboxes_.emplace_back(std::move(source));
  }
  ~AccountGroups() {
    CHECK(records.machine.digest() == records.machine.count_digest());
    CHECK(accounts.machine.digest() == accounts.machine.count_digest());
  }

  void set_level(Level level) { records.level = accounts.level = level; }
  static shop::SessionKey key_of(std::string name) {
    name.resize(shop::kSessionKeyBytes, '.');
    return {name};
  }
  void sign_up(const std::string& name, const std::string& email = {}) {
    accounts.expect<customers::SessionNow>(customers::OpenAccount{name, {"hash"}, {}, "", {key_of(name), true}});
    enter(name, email);
  }
  void sign_up_verified(const std::string& name, const std::string& email) {
    sign_up(name, email);
    deliver();
    REQUIRE(verify(name, email) == people::LinkVerdict::ok);
  }
  void enter(const std::string& name, const std::string& email) {
    records.expect<people::Saved>(people::PutOwnDetails{name, {.email = email}});
  }
  people::LinkVerdict tell(const people::LinkCommand& command) {
    return decoded_as<people::LinkOutcome, people::LinkReply>(records.bytes(wire::encode_any(command))).verdict;
  }
  /// Uses the last link that was delivered to the address.
  people::LinkVerdict verify(const std::string& name, const std::string& email) {
    return tell(people::VerifyAddress{name, {tokens_.at(email)}});
  }
  std::string owner_of(const std::string& email) const {
    const people::LinkQuestion ask = people::AskAddressOwner{{people::address_hash(email)}};
    return decoded_as<people::LinkOwner, people::LinkAnswer>(records.machine.query(wire::encode_any(ask))).account;
  }
  people::Person person(const std::string& name) const {
    return records.ask<people::People>(people::AskOwnPerson{name}).people.at(0);
  }
  customers::SessionNow login(const std::string& name) const {
    return accounts.ask<customers::SessionNow>(customers::AskSession{{name, key_of(name)}});
  }

  /// Delivers every step of every job twice.
  void run_jobs() {
    const auto query = [this](ServiceKind service, BytesView question) {
      return service == ServiceKind::people ? records.machine.query(question) : accounts.machine.query(question);
    };
    for (int round = 0; round < 8; ++round) {
      clock_ += 1s;
      accounts.now = records.now = records.now + 1s;
      for (outbox::Outbox& box : outboxes_) {
        std::vector<payment::Call> payments;
        outbox::Turn turn{
            clock_, {records.level, records.now, directory_.auctions, query, &directory_}, ticket_, payments};
        box.run(turn);
        while (!turn.proposals.empty()) {
          const auto step = turn.proposals.back();
          turn.proposals.pop_back();
          const auto apply = [&] {
            return step.to == ServiceKind::people ? records.bytes(step.body) : accounts.bytes(step.body);
          };
          apply();
          box.on_reply(turn, step.ticket, apply());
        }
      }
    }
  }

  /// Returns "TEMPLATE to ADDRESS" for each message that is sent.
  Mails deliver() {
    run_jobs();
    Mails sent;
    const Bytes take = wire::encode_as<mail::Command>(mail::TakeMail{40s});
    while (const auto job = decoded_as<mail::MailTaken, mail::Reply>(records.bytes(take)).job) {
      const auto to = decoded_as<mail::MailRecipient, mail::Answer>(
                          records.machine.query(wire::encode_as<mail::Question>(mail::AskMailRecipient{job->id})))
                          .recipient;
      records.bytes(wire::encode_as<mail::Command>(mail::ReportMail{job->id, job->attempts}));
      if (!to) continue;
      const std::string name(mail::template_of(*job));
      if (name == "verify") {
        const std::string token = "token " + std::to_string(job->id);
        const people::IssueLink issue{
            people::LinkPurpose::verify, to->person, {people::address_hash(to->email)}, {token}};
        if (tell(issue) != people::LinkVerdict::ok) continue;
        tokens_[to->email] = token;
      }
      sent.push_back(name + " to " + to->email);
    }
    return sent;
  }

  shop::Driver<RecordsPlay> records;
  shop::Driver<shop::CustomersPlay> accounts;

 private:
  DirectoryState directory_;
  std::vector<outbox::Outbox> outboxes_;
  std::map<std::string, std::string> tokens_;
  std::uint64_t ticket_ = 0;
  TimePoint clock_;
};

}  // namespace

TEST_CASE("a verified address stays in use until its replacement is verified") {
  using enum people::LinkVerdict;
  AccountGroups house;
  house.sign_up_verified("ann", "ann@example.org");
  house.enter("ann", "new@example.org");
  CHECK(house.deliver() == Mails{"verify to new@example.org", "address_requested to ann@example.org"});
  CHECK(house.owner_of("ann@example.org") == "ann");
  CHECK(house.owner_of("new@example.org").empty());
  CHECK(house.person("ann").details.email == "ann@example.org");

  SECTION("the change survives other edits and a merge, and the old address is notified") {
    house.enter("ann", "ann@example.org");
    house.records.expect<people::Saved>(people::PutPeople{{{.details = {.name = "Ann", .email = "card@example.org"}}}});
    house.records.expect<people::Saved>(people::MergePeople{1, 2});
    CHECK(house.verify("ann", "new@example.org") == ok);
    CHECK(house.deliver() == Mails{"address_changed to ann@example.org"});
    CHECK(house.owner_of("ann@example.org").empty());
    CHECK(house.owner_of("new@example.org") == "ann");
    CHECK(house.person("ann").email_verified);
  }
  SECTION("a reset link goes only to the verified address") {
    for (const char* email : {"new@example.org", "ann@example.org"})
      house.tell(people::RequestReset{{people::address_hash(email)}});
    CHECK(house.deliver() == Mails{"reset to ann@example.org"});
  }
  SECTION("a link does not verify an address that was entered later") {
    house.enter("ann", "other@example.org");
    CHECK(house.verify("ann", "new@example.org") == link_invalid);
  }
  SECTION("the owner can cancel") {
    house.tell(people::CancelAddressChange{"ann"});
    CHECK(house.verify("ann", "new@example.org") == link_invalid);
    CHECK(house.tell(people::RequestVerification{"ann"}) == already_verified);
  }
  SECTION("another account's address cannot be taken") {
    house.sign_up("ben", "ben@example.org");
    house.deliver();
    // Once Ben has verified the address, Ann would get no link.
    house.enter("ann", "ben@example.org");
    REQUIRE(house.verify("ben", "ben@example.org") == ok);
    house.deliver();
    CHECK(house.verify("ann", "ben@example.org") == address_taken);
    CHECK(house.owner_of("ann@example.org") == "ann");
  }
  SECTION("the old address is notified of a removal") {
    house.enter("ann", "");
    CHECK(house.deliver() == Mails{"address_changed to ann@example.org"});
  }
  SECTION("the old address is notified of a change by staff") {
    house.records.expect<people::Saved>(people::PutPeople{{{.id = 1, .details = {.email = "office@example.org"}}}});
    CHECK(house.deliver() == Mails{"address_changed to ann@example.org"});
    CHECK(house.verify("ann", "new@example.org") == link_invalid);
  }
  SECTION("a deletion erases both addresses") {
    house.enter("ann", "other@example.org");
    house.records.expect<people::Saved>(people::DeleteOwnAccount{"ann"});
    CHECK(house.deliver().empty());
    CHECK(house.records.database.execAndGet("SELECT count(*) FROM address_changes").getInt() == 0);
  }
}

TEST_CASE("below level 4, a new address replaces a verified one immediately, and there are no security notices") {
  AccountGroups house(kWithSafeguards - 1);
  house.sign_up_verified("ann", "ann@example.org");
  house.accounts.expect<customers::LoggedOut>(customers::ReplacePassword{"ann", {"other"}});
  house.enter("ann", "new@example.org");
  CHECK(house.deliver() == Mails{"verify to new@example.org"});
  CHECK(house.owner_of("ann@example.org").empty());
  house.set_level(kWithSafeguards);
  CHECK(house.verify("ann", "new@example.org") == people::LinkVerdict::ok);
  CHECK(house.deliver().empty());
}

TEST_CASE("each change of the password or the second factor is reported once, and only to a verified address") {
  AccountGroups house;
  house.sign_up_verified("ann", "ann@example.org");
  const auto key = AccountGroups::key_of("ann");
  const auto mail_after = [&house](const customers::Command& command) {
    house.accounts.apply(command);
    return house.deliver();
  };
  const Bytes secret = totp::from_base32(kTotpSecret).value();
  const auto proof = [&](int steps_ahead) {
    return customers::Proof{
        "ann", true, {}, "", {totp::code_at(secret, totp::step_at(house.accounts.now) + steps_ahead)}};
  };
  const Mails changed{"password_changed to ann@example.org"};
  CHECK(mail_after(customers::SetPassword{{"ann", false}, key, {"0"}}).empty());
  CHECK(mail_after(customers::SetPassword{{"ann", true}, key, {"1"}}) == changed);
  CHECK(mail_after(customers::SetTotp{proof(0), key, {secret}}) == Mails{"second_factor_on to ann@example.org"});
  const customers::Command turn_off =
      GENERATE(false, true) ? customers::Command(customers::ResetTotp{"ann"}) : customers::SetTotp{proof(1), key};
  CHECK(mail_after(turn_off) == Mails{"second_factor_off to ann@example.org"});
  CHECK(mail_after(customers::LogIn{"ann", AccountGroups::key_of("other"), true, "", {}, {"2"}}) == changed);
  CHECK(mail_after(customers::SetPasswordByLink{"ann", house.accounts.now, {"3"}}) == changed);
  CHECK(mail_after(customers::ReplacePassword{"ann", {"4"}}) == changed);

  house.sign_up("eve", "stranger@example.org");
  house.deliver();
  CHECK(mail_after(customers::ReplacePassword{"eve", {"5"}}).empty());
}

TEST_CASE("from level 4 on, a mailbox gets five links an hour, however many accounts enter its address") {
  const Level level = GENERATE(as<Level>{}, kWithSafeguards - 1, kWithSafeguards);
  AccountGroups house(level);
  for (int i = 0; i < 12; ++i)
    house.sign_up("eve" + std::to_string(i),
                  i % 2 == 0 ? "ann@example.org" : "Ann+" + std::to_string(i) + "@example.org");
  CHECK(house.deliver().size() == (level == kWithSafeguards ? 5U : 12U));
}

TEST_CASE("other accounts that use up an address's links do not keep its owner from verifying it") {
  AccountGroups house;
  for (int i = 0; i < 5; ++i) house.sign_up("eve" + std::to_string(i), "ann@example.org");
  house.deliver();
  house.sign_up("ann", "ann@example.org");
  CHECK(house.deliver().empty());
  house.sign_up("ben", "ben@example.org");
  CHECK(house.verify("ben", "ann@example.org") == people::LinkVerdict::no_address);
  CHECK(house.verify("ann", "ann@example.org") == people::LinkVerdict::ok);
  CHECK(house.owner_of("ann@example.org") == "ann");
}

TEST_CASE("asking for a reset sends an unverified address a new verification link, and no reset link") {
  AccountGroups house;
  house.sign_up("ann", "ann@example.org");
  house.deliver();
  house.records.pass(people::kVerifyLinkLifetime);
  house.tell(people::RequestReset{{people::address_hash("ann@example.org")}});
  CHECK(house.deliver() == Mails{"verify to ann@example.org"});
  CHECK(house.verify("ann", "ann@example.org") == people::LinkVerdict::ok);
}

TEST_CASE("a required address needs a name or a company, also if it was entered before the upgrade") {
  AccountGroups house(kWithSafeguards - 1);
  house.accounts.apply(customers::SetRegistrationRules{{}, true});
  house.sign_up("ann");
  const auto lacks_address_with = [&house](const std::string& name, const std::string& company) {
    house.records.expect<people::Saved>(people::PutOwnDetails{
        "ann", {.name = name, .company = company, .billing = {"1 High Street", "", "Hereford", "", "GB"}}});
    house.run_jobs();
    return house.login("ann").eligibility.lacks_address;
  };
  CHECK_FALSE(lacks_address_with("", ""));
  house.set_level(kWithSafeguards);
  CHECK(lacks_address_with("", ""));
  CHECK_FALSE(lacks_address_with("Ann", ""));
  CHECK(lacks_address_with("", ""));
  CHECK_FALSE(lacks_address_with("", "Lee & Sons"));
}

TEST_CASE("one admin remains, even if all of them ask for their deletion at once") {
  AccountGroups house;
  for (const char* name : {"ann", "ben"}) {
    house.sign_up(name);
    house.accounts.expect<customers::AccountNow>(customers::SetRights{name, shop::AccountRole::house});
    house.records.expect<people::Saved>(people::DeleteOwnAccount{name});
  }
  house.run_jobs();
  const auto left = house.accounts.ask<customers::Accounts>(customers::AskAccounts{}).accounts;
  REQUIRE(left.size() == 1);
  const std::string& last = left[0].name;
  CHECK(house.login(last).profile.role == shop::AccountRole::house);
  CHECK(house.person(last).state == people::State::active);

  const customers::SetRights demote{.name = last, .clerk = true};
  CHECK_THAT(house.accounts.refused(demote).message, Catch::Contains("last admin"));
  house.accounts.expect<customers::AccountNow>(customers::SetRights{last, {}, Money{500, {}}});
  SECTION("until there is another") {
    house.accounts.apply(customers::CreateAccount{"cleo", {"hash"}, {}, shop::AccountRole::house});
  }
  SECTION("except in entries below level 4") { house.set_level(kWithSafeguards - 1); }
  house.accounts.expect<customers::AccountNow>(demote);
}

TEST_CASE("a request to delete the last admin is refused with the reason") {
  SignInSite site;
  const auto login = site.account("office", shop::AccountRole::house);
  const auto id = site.give_verified_address(login, "office@example.org");
  const auto refusal_of = [&](const auto& command) {
    auto admin = site.visit(1, 'g', login);
    return SignInSite::reply<people::Refused>(site.tell(admin, site.persons, command)).message;
  };
  CHECK_THAT(refusal_of(people::DeleteOwnAccount{}), Catch::Contains("last admin"));
  CHECK_THAT(refusal_of(people::DeletePerson{{id}}), Catch::Contains("last admin"));
  CHECK_THAT(refusal_of(people::DeletePerson{{0, "office"}}), Catch::Contains("last admin"));
}

TEST_CASE("a verification link logs in only with the password and the second factor") {
  SignInSite site;
  const auto login = site.sign_up("");
  const auto person = site.give_address(login, "ann@example.org");
  site.issue(people::LinkPurpose::verify, person, "ann@example.org", "link");
  site.guest = site.visit(1, 'g');
  const auto by_link = [&](const std::string& token, const std::string& password, const std::string& code = {}) {
    return site.send(desk::SignInByLink{{token}, {password}, site.new_session(), false, {}, {code}});
  };
  CHECK(site.tell(site.guest, site.persons, people::VerifyAddress{login.account, {"link"}}).status !=
        wire::AnswerStatus::ok);
  CHECK(by_link("other", kRightPassword) == "link invalid");
  CHECK(by_link("link", "") == "wrong password");
  SECTION("and guesses count") {
    for (std::uint32_t i = 1; i < customers::kMaxWrong; ++i) CHECK(by_link("link", kOtherPassword) == "wrong password");
    CHECK(by_link("link", kRightPassword) == "wait");
  }
  SECTION("and until it has verified the address") {
    REQUIRE(site.send(desk::EnableTotp{login, {kRightPassword}, {kTotpSecret}, {site.totp_code()}}) == "ok");
    CHECK(by_link("link", kRightPassword) == "code needed");
    site.world.run(30s);
    site.guest = site.visit(1, 'g');
    REQUIRE(by_link("link", kRightPassword, site.totp_code()) == "ok");
    CHECK(site.verify({login.account, site.last_session}, "link") == people::LinkVerdict::ok);
    site.guest = site.visit(1, 'g');
    CHECK(by_link("link", kRightPassword) == "link invalid");
  }
}

}  // namespace gavel::access
