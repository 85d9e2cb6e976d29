// Signing in through gateways: addresses, links, Unicode, and what released clients receive.
#include "common/base/random.hpp"
#include "node/access/house/people_rules.hpp"
#include "node/access/password_rules.hpp"
#include "node/services/sql/mistakes.hpp"
#include "tests/property/sign_in_site.hpp"
#include "tests/random_cases.hpp"

namespace gavel::access {
namespace {

using people::LinkPurpose;
using people::LinkVerdict;

std::string verdict_on(const std::string& password) {
  const auto weakness = weakness_of(password, "Margarethe", customers::kDefaultMinimumLength);
  return std::string(weakness ? words_for(weakness->refusal) : "ok");
}

/// Uses codes and links twice, and kills nodes in between. Returns the first broken invariant, or an empty string.
std::string first_violation(std::uint64_t seed) {
  Random random(seed);
  SignInSite site(3);
  auto login = site.sign_up("ann");
  const auto person = site.give_verified_address(login, "ann@example.org");
  REQUIRE(site.send(desk::EnableTotp{login, {kRightPassword}, {kTotpSecret}, {site.totp_code()}}) == "ok");
  std::string password = kRightPassword;
  const auto fail_over = [&] {
    const std::uint64_t node = 1 + random.next() % 3;
    site.world.kill(node);
    site.world.run(random.between(0s, 2s));
    site.start(node);
    site.world.run(3s);
    site.guest = site.visit(1 + random.next() % 3, 'g');
  };
  for (int round = 0; round < 2; ++round) {
    site.world.run(Duration(30'000'000 - site.world.true_time().micros % 30'000'000));
    const std::string code = site.totp_code();
    if (site.sign_in("ann@example.org", password, code) != "ok") return "a new code is refused";
    login.session = site.last_session;
    const std::string token = "reset " + std::to_string(round);
    REQUIRE(site.issue(LinkPurpose::reset, person, "ann@example.org", token) == LinkVerdict::ok);
    fail_over();
    if (site.sign_in("ann", password, code) == "ok") return "a code works twice";
    if (!site.is_logged_in(login)) return "a login is lost";
    const std::string old = std::exchange(password, kOtherPassword + std::to_string(round));
    if (site.send(desk::FinishReset{{token}, {password}}) != "ok") return "a new link is refused";
    fail_over();
    if (site.send(desk::FinishReset{{token}, {old}}) == "ok") return "a link works twice";
    if (site.is_logged_in(login)) return "a login survives a reset";
    if (site.sign_in("ann", old) != "wrong password") return "a password survives a reset";
    if (site.sign_in("ann", password) != "code needed") return "a reset removes the second factor";
  }
  return {};
}

/// Uses each link for a login and then again for both purposes, and kills a node in between.
std::string first_link_login_violation(std::uint64_t seed) {
  Random random(seed);
  SignInSite site(3);
  std::vector logins{site.sign_up("ann")};
  const auto person = site.give_verified_address(logins.front(), "ann@example.org");
  for (const std::string token : {"first", "second"}) {
    REQUIRE(site.issue(LinkPurpose::reset, person, "ann@example.org", token) == LinkVerdict::ok);
    const desk::SignInByResetLink request{{token}, site.new_session()};
    if (site.send(request) != "ok") return "a new link is refused";
    logins.push_back({"ann", request.session});
    const std::uint64_t node = 1 + random.next() % 3;
    site.world.kill(node);
    site.start(node);
    site.world.run(3s);
    site.guest = site.visit(1 + random.next() % 3, 'g');
    if (site.send(request) != "ok") return "a retry is refused";
    if (site.send(desk::SignInByResetLink{{token}, site.new_session()}) == "ok") return "a link logs in twice";
    if (site.send(desk::FinishReset{{token}, {kOtherPassword}}) == "ok") return "a used link sets a password";
    for (const shop::Caller& login : logins)
      if (!site.is_logged_in(login)) return "a login is lost";
  }
  return site.sign_in("ann") == "ok" ? "" : "a link changes the password";
}

}  // namespace

TEST_CASE("a reset link logs in exactly once, and the checker finds one that logs in twice") {
  for (std::uint64_t seed = 1; seed <= random_cases(3); ++seed)
    CHECK_THAT(first_link_login_violation(seed), Catch::Equals(""));
  const InjectedBug injected(shop::Mistake::accepts_used_link);
  CHECK(first_link_login_violation(1) == "a link logs in twice");
}

TEST_CASE("a node without the accounts logs in with a reset link, but never with a verification link") {
  SignInSite site(8);
  REQUIRE_FALSE(site.world.node(8).replica(site.people));
  const auto login = site.sign_up("ann");
  const auto person = site.give_address(login, "ann@example.org");
  REQUIRE(site.issue(LinkPurpose::verify, person, "ann@example.org", "verify") == LinkVerdict::ok);
  CHECK(site.send(desk::SignInByResetLink{{"verify"}, site.new_session()}) == "link invalid");
  REQUIRE(site.verify(login, "verify") == LinkVerdict::ok);
  REQUIRE(site.issue(LinkPurpose::reset, person, "ann@example.org", "reset") == LinkVerdict::ok);
  CHECK(site.send(desk::SignInByResetLink{{"reset"}, site.new_session()}) == "ok");
}

TEST_CASE("an old remembered login cannot change the e-mail address or delete the account") {
  SignInSite site(1, kIdleSlowdown);
  auto login = site.sign_up("ann");
  site.give_verified_address(login, "ann@example.org");
  const auto tell = [&](const auto& command) {
    auto owner = site.visit(1, 'g', login);
    return site.tell(owner, site.persons, command);
  };
  const people::PutOwnDetails new_address{{}, {.name = "Ann", .email = "eve@example.org"}};
  site.world.run(kRecentLogin + 1s);
  CHECK(SignInSite::reply<people::Refused>(tell(new_address)).field == "login");
  CHECK_THAT(tell(people::DeleteOwnAccount{}).message, Catch::Contains("needs a recent login"));
  CHECK(SignInSite::reply<people::Saved>(tell(people::PutOwnDetails{{}, {.name = "Ann", .email = "ann@example.org"}}))
            .changed);

  site.guest = site.visit(site.guest.node, 'g');  // The gateway has dropped the idle connection.
  REQUIRE(site.sign_in("ann@example.org") == "ok");
  login.session = site.last_session;
  CHECK(SignInSite::reply<people::Saved>(tell(new_address)).changed);
  CHECK(SignInSite::reply<people::Saved>(tell(people::DeleteOwnAccount{})).changed);
}

TEST_CASE("codes and reset links work exactly once, whichever node dies") {
  for (std::uint64_t seed = 1; seed <= random_cases(3); ++seed) CHECK_THAT(first_violation(seed), Catch::Equals(""));
}

TEST_CASE("the sign-in checker finds a code and a link that work twice") {
  const InjectedBug injected(shop::Mistake::accepts_used_code);
  CHECK(first_violation(1) == "a code works twice");
  active_mistake<shop::Mistake> = shop::Mistake::accepts_used_link;
  CHECK(first_violation(1) == "a link works twice");
}

TEST_CASE("a new password is measured in characters, and must not be easy to guess") {
  for (const char* password : {"", "password", "😀😀", "пароль пароля", "fourteen chars"})
    CHECK(verdict_on(password) == "password too short");
  for (const char* password : {"passwordpassword", "PASSWORD123456789", "ｐａｓｓｗｏｒｄｐａｓｓｗｏｒｄ",
                               "aaaaaaaaaaaaaaaa", "123456789012345", "qwertyuiopasdfgh", "zyxwvutsrqponmlk",
                               "margarethe 2026 ", "iloveyou sunshine", "😀😀😀😀😀😀😀😀😀😀😀😀😀😀😀", "               "}) {
    INFO(password);
    CHECK(verdict_on(password) == "password too common");
  }
  for (const char* password : {kRightPassword, kOtherPassword, "семь скрипок на чердаке", "Xk3#pq9Lm2vT8wRz"})
    CHECK(verdict_on(password) == "ok");
  CHECK(verdict_on("not valid UTF-8 \xff at all") == "bad field");
}

TEST_CASE("a password matches in any Unicode form, also if version 1.0.0 hashed it as typed") {
  const std::string composed = "cr\u00e8me br\u00fbl\u00e9e au caf\u00e9";
  const std::string decomposed = "cre\u0300me bru\u0302le\u0301e au cafe\u0301";
  SignInSite site;
  site.sign_up("ann", decomposed);
  CHECK(site.sign_in("ann", composed) == "ok");
  CHECK(site.send(desk::Enter{"ann", {decomposed}, site.new_session()}) == "ok");
  CHECK(site.sign_in("ann", "creme brulee au cafe") == "wrong password");
  CHECK(std::ranges::count(possible_forms(composed), decomposed) == 1);
  CHECK(std::ranges::count(possible_forms("\ufb01ne print"), "\ufb01ne print") == 1);
}

TEST_CASE("released requests accept a weak password until the policy applies everywhere") {
  SignInSite site;
  CHECK(site.send(desk::SignUp{"ann", {"password"}, site.new_session()}) == "password too short");
  CHECK(site.send(desk::Enrol{"ann", {"password"}}) == "ok");
  site.reply<customers::SignInPolicy>(site.tell(site.ops, site.people, customers::SetSignInPolicy{true, 8}));
  site.guest = site.visit(1, 'g');
  CHECK(site.send(desk::Enrol{"ben", {"password"}}) == "password too common");
  CHECK(site.send(desk::Enter{"ann", {"password"}, site.new_session(), {"iloveyou"}}) == "password too common");
  CHECK(site.sign_in("ann", "password") == "ok");
}

TEST_CASE("a node without the accounts signs in by name in any case, and by a verified address") {
  SignInSite site(8);
  REQUIRE_FALSE(site.world.node(8).replica(site.people));
  const auto login = site.sign_up("Łukasz-Σίσυφος");
  CHECK(site.sign_in("łukasz-ΣΊΣΥΦΟΣ") == "ok");
  CHECK(site.sign_in("łukaszσίσυφος") == "wrong password");
  CHECK(site.sign_up("").account.starts_with("bidder-"));
  site.give_verified_address(login, "Lukasz@example.org");
  CHECK(site.sign_in("lukasz@EXAMPLE.org") == "ok");
  CHECK(site.reply<customers::SessionNow>(site.last).account == login.account);
}

TEST_CASE("no response shows whether an address has an account") {
  SignInSite site;
  site.give_verified_address(site.sign_up("ann"), "ann@example.org");
  for (std::uint32_t attempt = 0; attempt < customers::kMaxWrong + 2; ++attempt) {
    site.sign_in("nobody@example.org", kOtherPassword);
    const Bytes unknown = site.last.body;
    CHECK(site.sign_in("ann@example.org", kOtherPassword) == "wrong password");
    CHECK(site.last.body == unknown);
    CHECK(site.tell(site.guest, site.persons, people::RequestReset{{"ann@example.org"}}).body ==
          site.tell(site.guest, site.persons, people::RequestReset{{"nobody@example.org"}}).body);
  }
  CHECK(site.sign_in("ann@example.org") == "wrong password");
  site.world.run(customers::kWrongWait + 1s);

  // An account with the address as its name neither shows the owner nor keeps the owner out.
  REQUIRE(site.send(desk::Enrol{"ann@example.org", {kOtherPassword}}) == "ok");
  CHECK(site.sign_in("ann@example.org", kOtherPassword) == "ok");
  CHECK(site.sign_in("ann@example.org") == "ok");
  CHECK(site.reply<customers::SessionNow>(site.last).account == "ann");
}

TEST_CASE("an address without an owner does not log in to an account whose name is invisible") {
  SignInSite site;
  site.send(desk::Enrol{"\u200d", {kRightPassword}});
  CHECK(site.sign_in("nobody@example.org") == "wrong password");
}

TEST_CASE("a login that is kept alive stops being recent") {
  SignInSite site(1, kIdleSlowdown);
  site.sign_up("ann");
  const auto login = site.log_in("ann");
  for (Duration age{}; age <= kRecentLogin; age += customers::kIdle / 2) {
    site.world.run(customers::kIdle / 2);
    site.guest = site.visit(1, 'g');
    REQUIRE(site.is_logged_in(login));
  }
  auto owner = site.visit(1, 'g', login);
  CHECK_THAT(site.tell(owner, site.persons, people::DeleteOwnAccount{}).message, Catch::Contains("a recent login"));
}

TEST_CASE("a retried message leaves its earlier link valid, until one of them is used") {
  SignInSite site;
  const auto ann = site.sign_up("ann");
  const auto person = site.give_address(ann, "ann@example.org");
  CHECK(site.issue(LinkPurpose::reset, person, "ann@example.org", "early") == LinkVerdict::no_address);
  for (const char* token : {"v1", "v2"}) site.issue(LinkPurpose::verify, person, "ann@example.org", token);
  CHECK(site.verify(site.sign_up("eve"), "v1") == LinkVerdict::no_address);
  CHECK(site.verify(ann, "v1") == LinkVerdict::ok);
  CHECK(site.verify(ann, "v2") == LinkVerdict::link_invalid);
  for (const char* token : {"r1", "r2"}) site.issue(LinkPurpose::reset, person, "ann@example.org", token);
  CHECK(site.verify(ann, "r1") == LinkVerdict::link_invalid);
  CHECK(site.send(desk::FinishReset{{"r1"}, {"short"}}) == "password too short");
  CHECK(site.send(desk::FinishReset{{"r1"}, {kOtherPassword}}) == "ok");
  CHECK(site.send(desk::FinishReset{{"r2"}, {kRightPassword}}) == "link invalid");
}

TEST_CASE("a link counts only for the address that the account's owner asked for") {
  SignInSite site;
  const auto ann = site.sign_up("ann");
  const auto person = site.give_verified_address(ann, "ann@example.org");
  site.issue(LinkPurpose::reset, person, "ann@example.org", "old");

  const auto eves_login = site.sign_up("eve");
  const auto eve = site.give_address(eves_login, "ann@example.org");
  site.issue(LinkPurpose::verify, eve, "ann@example.org", "second");
  CHECK(site.verify(eves_login, "second") == LinkVerdict::address_taken);
  CHECK(site.issue(LinkPurpose::verify, eve, "eve@example.org", "other") == LinkVerdict::no_address);

  people::PutPeople edit{{{}}};
  edit.people[0].id = person;
  edit.people[0].details = {.name = "Ann", .email = "clerk@example.org"};
  site.reply<people::Saved>(site.tell(site.ops, site.persons, edit));
  CHECK(site.issue(LinkPurpose::verify, person, "clerk@example.org", "theft") == LinkVerdict::no_address);
  site.guest = site.visit(1, 'g');
  CHECK(site.send(desk::FinishReset{{"old"}, {kOtherPassword}}) == "link invalid");
  CHECK(site.sign_in("clerk@example.org") == "wrong password");
}

TEST_CASE("no released message gets round a second factor") {
  SignInSite site;
  const auto earlier = site.account("office", shop::AccountRole::house);
  const auto login = site.log_in("office");
  site.guest = site.visit(1, 'g');
  REQUIRE(site.send(desk::EnableTotp{login, {kRightPassword}, {kTotpSecret}, {site.totp_code()}}) == "ok");
  CHECK_FALSE(site.is_logged_in(earlier));
  CHECK(site.send(desk::Enter{"office", {kRightPassword}, site.new_session()}) == "forbidden");
  CHECK(site.send(desk::Enter{"office", {kRightPassword}, site.new_session(), {kOtherPassword}}) == "forbidden");
  CHECK(site.send(desk::DisableTotp{login, {kRightPassword}}) == "code needed");
  site.reply<customers::LoggedOut>(site.tell(site.ops, site.people, desk::ResetPassword{"office", {kOtherPassword}}));
  site.guest = site.visit(1, 'g');
  CHECK(site.send(desk::Enter{"office", {kOtherPassword}, site.new_session()}) == "forbidden");
}

TEST_CASE("a client of level 3 can decode a cashier's account and login, and demote the cashier") {
  SignInSite site;
  const auto login = site.sign_up("carl");
  const customers::SetRights promote{.name = "carl", .clerk = true, .cashier = true};
  CHECK(site.reply<customers::AccountNow>(site.tell(site.ops, site.people, promote)).account.profile.cashier);

  Visitor old{1, "old", site.ops.key};
  site.world.client_sends_bytes(1, "old",
                                wire::seal({"gavel", {}, {99}, {3}}, wire::FromClient(wire::Hello{{77}, "old"})));
  for (const auto kind : {wire::CallKind::query, wire::CallKind::local}) {
    for (const customers::Question& question :
         {customers::Question(customers::AskAccounts{}), {customers::AskSession{login}}}) {
      const auto answer = site.world.call(1, "old", host::asking(site.people, kind, wire::encode_any(question)));
      const auto decoded = wire::decode_any<customers::Answer>(answer.body, 3);
      REQUIRE(decoded);
      CHECK_FALSE(std::holds_alternative<customers::Refused>(*decoded));
    }
  }
  CHECK(wire::decode_any<customers::Reply>(site.tell(old, site.people, customers::Stay{login}).body, 3));
  const customers::SetRights demote{"carl", shop::AccountRole::bidder};
  CHECK_FALSE(site.reply<customers::AccountNow>(site.tell(old, site.people, demote)).account.profile.clerk);
  CHECK_FALSE(
      site.reply<customers::SessionNow>(site.tell(site.ops, site.people, customers::Stay{login})).profile.clerk);
}

}  // namespace gavel::access
