// A cluster in virtual time, with the requests that a person makes to sign in. The test plays the mail adapter.
#pragma once

#include <string>

#include "common/totp/codes.hpp"
#include "common/totp/totp.hpp"
#include "tests/property/access_house.hpp"

namespace gavel::access {

inline constexpr const char* kOtherPassword = "seven violins in the attic";
inline constexpr const char* kTotpSecret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

class SignInSite : public GuardedHouse {
 public:
  explicit SignInSite(std::uint64_t nodes = 1, int slowdown = 1) : GuardedHouse(nodes, true, 0, slowdown) {
    persons = reply<directory::StandingOpened>(tell(ops, kDirectoryGroup, directory::OpenStanding{"house/people"}))
                  .standing.group;
    world.run(1s);
    guest = visit(nodes, 'g');
  }

  shop::SessionKey new_session() {
    last_session = {std::to_string(++sessions_)};
    last_session.bytes.resize(shop::kSessionKeyBytes, '-');
    return last_session;
  }
  /// Returns the words for the refusal, or "ok".
  std::string send(const desk::Request& request) {
    last = std::visit([this](const auto& one) { return tell(guest, people, one); }, request);
    const auto decoded = wire::decode_any<customers::Reply>(last.body);
    INFO(last.message);
    REQUIRE(decoded);
    const auto* refused = std::get_if<customers::Refused>(&*decoded);
    return std::string(refused ? words_for(refused->refusal) : "ok");
  }
  shop::Caller sign_up(const std::string& name, const std::string& password = kRightPassword) {
    REQUIRE(send(desk::SignUp{name, {password}, new_session(), true}) == "ok");
    return {reply<customers::SessionNow>(last).account, last_session};
  }
  std::string sign_in(const std::string& name, const std::string& password = kRightPassword,
                      const std::string& code = {}) {
    return send(desk::SignIn{name, {password}, new_session(), true, "a phone", {code}});
  }
  bool is_logged_in(const shop::Caller& by) {
    return wire::claimed_kind(tell(guest, people, customers::Stay{by}).body) == customers::SessionNow::kKind;
  }
  std::string totp_code() const {
    return totp::code_at(totp::from_base32(kTotpSecret).value(), totp::step_at(world.true_time()));
  }

  /// Returns the person's ID.
  std::uint64_t give_address(const shop::Caller& by, const std::string& email) {
    auto owner = visit(guest.node, 'g', by);
    reply<people::Saved>(tell(owner, persons, people::PutOwnDetails{{}, {.name = "A bidder", .email = email}}));
    const auto own = world.call(
        owner.node, owner.routing_id,
        host::asking(persons, wire::CallKind::query, wire::encode_any(people::Question(people::AskOwnPerson{}))));
    return reply<people::People>(own).people.at(0).id;
  }
  people::LinkVerdict issue(people::LinkPurpose purpose, std::uint64_t person, const std::string& email,
                            const std::string& token) {
    auto adapter = visit(guest.node, 'o');
    return reply<people::LinkOutcome>(tell(adapter, persons, people::IssueLink{purpose, person, {email}, {token}}))
        .verdict;
  }
  people::LinkVerdict verify(const shop::Caller& by, const std::string& token) {
    auto owner = visit(guest.node, 'g', by);
    return reply<people::LinkOutcome>(tell(owner, persons, people::VerifyAddress{{}, {token}})).verdict;
  }
  std::uint64_t give_verified_address(const shop::Caller& by, const std::string& email) {
    const auto person = give_address(by, email);
    REQUIRE(issue(people::LinkPurpose::verify, person, email, "verify " + email) == people::LinkVerdict::ok);
    REQUIRE(verify(by, "verify " + email) == people::LinkVerdict::ok);
    world.run(100ms);
    return person;
  }

  GroupId persons;
  Visitor guest;  ///< Connected to the last node.
  wire::Answer last;
  shop::SessionKey last_session;

 private:
  std::uint64_t sessions_ = 0;
};

}  // namespace gavel::access
