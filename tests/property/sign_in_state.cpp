// The accounts group and the links over days, played without a cluster.
#include "common/text/house/link_keys.hpp"
#include "common/totp/codes.hpp"
#include "common/totp/totp.hpp"
#include "common/unicode/unicode.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/mail.hpp"
#include "node/house/people/people_service.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop {
namespace {

constexpr BytesView kRfcSecret = "12345678901234567890";

SessionKey session_key(char letter) { return {Bytes(kSessionKeyBytes, letter)}; }

struct AccountsDriver : Driver<CustomersPlay> {
  AccountsDriver() {
    expect<customers::SessionNow>(
        customers::OpenAccount{"ann", {"hash"}, {}, "home", {session_key('a'), true, "phone"}});
  }
  ~AccountsDriver() { CHECK(machine.digest() == machine.count_digest()); }

  /// Returns the words for the refusal, or "ok".
  std::string outcome(const customers::Command& command) {
    const auto reply = apply(command);
    const auto* refusal = std::get_if<customers::Refused>(&reply);
    return std::string(refusal ? words_for(refusal->refusal) : "ok");
  }
  std::string attempt(bool matched, const std::string& place, const Bytes& code = {}) {
    return outcome(customers::BeginLogin{{"ann", matched, {}, place, {code}}, {session_key('b')}});
  }
  std::string code(int steps_ahead = 0) const { return totp::code_at(kRfcSecret, totp::step_at(now) + steps_ahead); }

  const Caller ann{"ann", session_key('a')};
};

struct LinksPlay {
  using Machine = people::PeopleService;
  using Command = people::LinkCommand;
  using Reply = people::LinkReply;
  using Refused = people::LinkOutcome;
  using Question = people::LinkQuestion;
  using Answer = people::LinkAnswer;
};

}  // namespace

TEST_CASE("TOTP codes match the test vectors of RFC 6238") {
  CHECK(totp::from_base32("gezd gnbv GY3T-QOJQ GEZDGNBVGY3TQOJQ") == kRfcSecret);
  for (const auto& [seconds, code] : {std::pair<std::int64_t, const char*>{59, "287082"},
                                      {1111111109, "081804"},
                                      {1234567890, "005924"},
                                      {20000000000, "353130"}})
    CHECK(totp::code_at(kRfcSecret, totp::step_at({seconds * 1'000'000})) == code);
  CHECK(totp::uri("ABC", "Lee & Sons", "ł:x") ==
        "otpauth://totp/Lee%20%26%20Sons:%C5%82%3Ax?secret=ABC&issuer=Lee%20%26%20Sons");
}

TEST_CASE("a remembered login lasts 30 days whether it is used or not, and another login five minutes") {
  AccountsDriver service;
  const WallTime end = service.now + customers::kRemembered;
  REQUIRE(service.attempt(true, "work") == "ok");
  CHECK(service.ask<customers::Logins>(customers::AskLogins{service.ann}).logins.size() == 2);
  service.pass(customers::kRemembered - 1s);
  service.meet_deadlines();
  CHECK(service.expect<customers::SessionNow>(customers::Stay{service.ann}).until == end);
  const auto logins = service.ask<customers::Logins>(customers::AskLogins{service.ann}).logins;
  REQUIRE(logins.size() == 1);
  CHECK(logins[0].device == "phone");
  CHECK(logins[0].last_used == service.now);
  service.pass(1s);
  CHECK(service.outcome(customers::Stay{service.ann}) == "no session");
}

TEST_CASE("only its owner can revoke a login") {
  AccountsDriver service;
  service.expect<customers::SessionNow>(customers::OpenAccount{"eve", {"hash"}, {}, "", {session_key('e')}});
  const auto id = service.ask<customers::Logins>(customers::AskLogins{service.ann}).logins.at(0).id;
  CHECK(service.outcome(customers::RevokeLogin{{"eve", session_key('e')}, id}) == "unknown item");
  CHECK(service.outcome(customers::RevokeLogin{service.ann, id}) == "ok");
  CHECK(service.outcome(customers::Stay{service.ann}) == "no session");
}

TEST_CASE("guessing from many addresses stops after 100 failures, and does not lock the owner out") {
  AccountsDriver service;
  for (std::uint32_t i = 0; i < FailureCap::kMaxFailures; ++i)
    REQUIRE(service.outcome(customers::LogIn{"ann", session_key('x'), false, std::to_string(i)}) == "wrong password");
  CHECK(service.attempt(true, "hotel") == "wait");
  SECTION("at a known address") { CHECK(service.attempt(true, "home") == "ok"); }
  SECTION("after a pause, which allows one more guess") {
    service.pass(FailureCap::kWait);
    CHECK(service.attempt(false, "thief") == "wrong password");
    CHECK(service.attempt(false, "thief") == "wait");
    service.pass(FailureCap::kWait);
    CHECK(service.attempt(true, "hotel") == "ok");
  }
  SECTION("after a reset by link, even if the guessing continues") {
    CHECK(service.outcome(customers::SetPasswordByLink{"ann", service.now, {"new"}, "hotel"}) == "ok");
    for (std::uint32_t i = 0; i <= FailureCap::kMaxFailures; ++i) service.attempt(false, std::to_string(i));
    CHECK(service.attempt(true, "hotel") == "ok");
  }
}

TEST_CASE("wrong codes make the app's codes wait, and a recovery code still works once") {
  AccountsDriver service;
  const Bytes recovery = totp::recovery_digest(totp::new_recovery_codes().at(0)).value();
  customers::SetTotp enable{
      {"ann", true, {}, "home", {"000000"}}, service.ann.session, {Bytes(kRfcSecret)}, {{recovery}}};
  CHECK(service.outcome(enable) == "wrong code");
  enable.proof.code = {service.code()};
  REQUIRE(service.outcome(enable) == "ok");
  CHECK(service.attempt(false, "home", service.code(1)) == "wrong password");
  for (std::uint32_t i = 0; i < SecondFactors::kMaxFailures; ++i)
    CHECK(service.attempt(true, "home", service.code(2)) == "wrong code");
  CHECK(service.attempt(true, "home", service.code(1)) == "wait");
  CHECK(service.attempt(true, "home", recovery) == "ok");
  CHECK(service.attempt(true, "home", recovery) == "wrong code");
  CHECK(service.attempt(true, "home", service.code(1)) == "ok");
}

TEST_CASE("a reset link works for an hour, and not after the password has changed") {
  AccountsDriver service;
  const WallTime issued = service.now;
  service.pass(people::kResetLinkLifetime - 1s);
  const WallTime later = service.now;
  service.pass(1s);
  CHECK(service.outcome(customers::SetPasswordByLink{"ann", issued, {"new"}}) == "link invalid");
  CHECK(service.outcome(customers::SetPassword{{"ann", true}, service.ann.session, {"changed"}}) == "ok");
  CHECK(service.outcome(customers::SetPasswordByLink{"ann", later, {"new"}}) == "link invalid");
  const customers::SetPasswordByLink from_fast_clock{"ann", service.now + 5s, {"new"}};
  CHECK(service.outcome(from_fast_clock) == "ok");
  CHECK(service.outcome(from_fast_clock) == "link invalid");
}

TEST_CASE("a link login can be retried until the link expires, the login ends or the password changes") {
  AccountsDriver service;
  const WallTime issued = service.now;
  const auto log_in = [&](char session, const Bytes& retry_key) {
    return service.outcome(
        customers::BeginLoginByLink{"ann", issued, {session_key(session), true}, "hall", {retry_key}});
  };
  CHECK(log_in('b', "phone") == "ok");
  CHECK(log_in('c', "laptop") == "link invalid");
  CHECK(log_in('c', "phone") == "ok");
  const Caller phone{"ann", session_key('c')};
  SECTION("time") { service.pass(people::kResetLinkLifetime); }
  SECTION("logout") { service.outcome(customers::LogOut{phone}); }
  SECTION("password") { service.outcome(customers::SetPassword{{"ann", true}, phone.session, {"changed"}}); }
  CHECK(log_in('d', "phone") == "link invalid");
}

TEST_CASE("staff and accounts with a second factor can use a link only to choose a password") {
  AccountsDriver service;
  customers::SetRights rights{};
  rights.name = "ann";
  SECTION("admin") { rights.role = AccountRole::house; }
  SECTION("clerk") { rights.clerk = true; }
  SECTION("cashier") { rights.cashier = true; }
  SECTION("second factor") {
    service.outcome(
        customers::SetTotp{{"ann", true, {}, {}, {service.code()}}, service.ann.session, {Bytes(kRfcSecret)}});
  }
  REQUIRE(service.outcome(rights) == "ok");
  const WallTime issued = service.now;
  CHECK(service.outcome(customers::BeginLoginByLink{"ann", issued, {session_key('b'), true}}) == "forbidden");
  CHECK(service.outcome(customers::SetPasswordByLink{"ann", issued, {"new"}}) == "ok");
}

TEST_CASE("a first staff role ends the latest login by link, or every login of an account with a generated name") {
  AccountsDriver service;
  service.level = GENERATE(as<Level>(), level_of(Feature::staff_promotions) - 1, kLevel);
  const std::string name = GENERATE("fay", "bidder-123456789");
  const auto is_logged_in = [&](char session) {
    return service.outcome(customers::Stay{{name, session_key(session)}}) == "ok";
  };
  REQUIRE(service.outcome(customers::OpenAccount{name, {"hash"}, {}, "home", {session_key('f'), true}}) == "ok");
  REQUIRE(service.outcome(customers::BeginLoginByLink{name, service.now + 1s, {session_key('g'), true}}) == "ok");
  REQUIRE(service.outcome(customers::SetRights{.name = name, .role = AccountRole::seller}) == "ok");
  CHECK((is_logged_in('f') && is_logged_in('g')));

  REQUIRE(service.outcome(customers::SetRights{.name = name, .clerk = true}) == "ok");
  const bool ends_logins = service.level == kLevel;
  CHECK(is_logged_in('f') == (!ends_logins || name == "fay"));
  CHECK(is_logged_in('g') == !ends_logins);

  REQUIRE(service.outcome(customers::BeginLogin{{name, true, {}, "home"}, {session_key('h')}}) == "ok");
  REQUIRE(service.outcome(customers::SetRights{.name = name, .role = AccountRole::house}) == "ok");
  CHECK(is_logged_in('h'));
}

TEST_CASE("a verification link expires, and an account can request five links an hour") {
  Driver<LinksPlay> service;
  service.bytes(
      wire::encode_any(people::Command(people::PutOwnDetails{"ann", {.name = "Ann", .email = "ann@example.org"}})));
  const auto verdict = [&](const people::LinkCommand& command) { return service.refused(command).verdict; };
  const auto queue = service.machine.query(wire::encode_any(mail::Question(mail::AskMailJobs{})));
  CHECK(std::get<mail::MailJobs>(wire::decode_any<mail::Answer>(queue).value()).jobs.size() == 1);
  for (int i = 1; i < 5; ++i) CHECK(verdict(people::RequestVerification{"ann"}) == people::LinkVerdict::ok);
  CHECK(verdict(people::RequestVerification{"ann"}) == people::LinkVerdict::wait);
  const people::SignInAddress address{people::address_hash("ann@example.org")};
  CHECK(verdict(people::IssueLink{people::LinkPurpose::verify, 1, address, {"hash"}}) == people::LinkVerdict::ok);
  service.pass(people::kVerifyLinkLifetime);
  CHECK(verdict(people::VerifyAddress{"ann", {"hash"}}) == people::LinkVerdict::link_invalid);
  service.meet_deadlines();
  CHECK(service.database.execAndGet("SELECT count(*) FROM links").getInt() == 0);
  CHECK(verdict(people::RequestVerification{"ann"}) == people::LinkVerdict::ok);
  CHECK(service.machine.digest() == service.machine.count_digest());
}

TEST_CASE("a Persian name may contain a non-joiner between its letters, from level 3 on") {
  Driver<CustomersPlay> service;
  const customers::CreateAccount create{"علی\u200cرضا", {"hash"}};
  service.level = 2;
  CHECK(service.refused(create).refusal == Refusal::bad_field);
  service.level = 3;
  service.expect<customers::Done>(create);
  for (const char* name : {"an\u200cn", "\u200cعلی", "علی\u200c", "علی\u200c\u200cرضا", "علی\u200c\xd8"})
    CHECK(service.refused(customers::CreateAccount{name, {"hash"}}).refusal == Refusal::bad_field);
}

TEST_CASE("a search of the shop ignores case in every script, and counts each keyword once") {
  Driver<ProductsPlay> service;
  const auto add = [&](const std::string& category, std::vector<std::string> keywords) {
    service.expect<products::ItemNow>(
        products::RegisterItem{{"sue", {}}, "A lamp", category, std::move(keywords), {}, eur(100)});
  };
  add("Лампы", {"Łódź", "ŁÓDŹ"});
  add("ЛАМПЫ", {"łódź", "ΦΩΣ"});
  add("Лапы", {"łódź"});
  const auto matches = [&](const std::string& category, const std::vector<std::string>& keywords) {
    std::string text = category;
    for (const auto& word : keywords) text += word;
    return service.ask<products::Found>(products::Search{category, keywords, {}, unicode::other_cases(text)}).matches;
  };
  CHECK(matches("лампы", {}).size() == 2);
  CHECK(matches("лАмпы", {"łÓdź", "Łódź", "φως"}) == std::vector<std::uint32_t>{2, 1});
  CHECK(matches("ламп", {}).empty());
  CHECK(matches("лампы", {"łód"}).empty());
}

}  // namespace gavel::shop
