#include <catch2/catch.hpp>
#include <string>

#include "common/group/calls.hpp"
#include "common/wire/limits.hpp"

namespace gavel::group {
namespace {

using wire::AnswerStatus;
using wire::RequestKind;

order::Answered ok(const order::Submission& submission, Bytes body = {}) {
  return {submission.id, AnswerStatus::ok, Slot{1}, {}, std::move(body)};
}
order::Answered refused(const order::Submission& submission, AnswerStatus status) {
  return {submission.id, status, Slot{1}, {}, {}};
}

/// Its session is open.
void open(Calls& calls, std::uint64_t session) {
  const auto opening = calls.take();
  REQUIRE(opening.size() == 1);
  REQUIRE(opening[0].request.kind == RequestKind::open);
  CHECK(calls.take().empty());
  auto answer = ok(opening[0]);
  answer.session = {session};
  calls.answered(answer);
}

struct Heard {
  std::vector<std::string> replies;
  Then then() {
    return
        [this](const Result<Bytes>& reply) { replies.push_back(reply ? *reply : "error: " + reply.error().message); };
  }
};

}  // namespace

TEST_CASE("calls leave in the order in which they were asked, commands numbered within a session") {
  Calls calls(64);
  Heard heard;
  calls.command("a", heard.then());
  calls.query("b", heard.then());
  calls.command("c", heard.then());
  open(calls, 7);
  const auto left = calls.take();
  REQUIRE(left.size() == 3);
  CHECK(left[0].request.session == SessionId{7});
  CHECK(left[0].request.number == RequestNumber{1});
  CHECK(left[1].request.kind == RequestKind::query);
  CHECK(left[2].request.number == RequestNumber{2});
  for (const auto& each : left) calls.answered(ok(each, each.request.body + "!"));
  CHECK(heard.replies == std::vector<std::string>{"a!", "b!", "c!"});
  CHECK(calls.open() == 0);
}

TEST_CASE("no call is further ahead of an unanswered one than the session remembers replies") {
  Calls calls(4);
  Heard heard;
  for (int i = 0; i < 6; ++i) calls.command(std::to_string(i), heard.then());
  open(calls, 7);
  const auto left = calls.take();
  REQUIRE(left.size() == 4);
  calls.answered(ok(left[1]));
  CHECK(calls.take().empty());
  calls.answered(ok(left[0]));
  CHECK(calls.take().size() == 2);
}

TEST_CASE("what was refused as busy goes out again under its number") {
  Calls calls(64);
  Heard heard;
  calls.command("a", heard.then());
  open(calls, 7);
  const auto first = calls.take();
  calls.answered(refused(first.at(0), AnswerStatus::busy));
  const auto second = calls.take();
  REQUIRE(second.size() == 1);
  CHECK(second[0].request.number == first[0].request.number);
  CHECK(heard.replies.empty());
}

TEST_CASE("a command of an expired session goes on under the next, unless it may have taken effect") {
  Calls calls(64);
  Heard heard;
  calls.command("a", heard.then());
  open(calls, 7);
  const auto first = calls.take();
  const bool covered = GENERATE(false, true);
  if (covered) calls.covered();
  calls.answered(refused(first.at(0), AnswerStatus::expired));
  if (covered) {
    REQUIRE(heard.replies.size() == 1);
    CHECK(heard.replies[0].find("outcome unknown") != std::string::npos);
    return;
  }
  open(calls, 8);
  const auto second = calls.take();
  REQUIRE(second.size() == 1);
  CHECK(second[0].request.session == SessionId{8});
  CHECK(second[0].request.number == RequestNumber{1});
}

TEST_CASE("a command that no member could take is refused, and not from within the call") {
  Calls calls(64);
  Heard heard;
  calls.command(Bytes(wire::kMaxRequestBytes + 1, 'x'), heard.then());
  CHECK(heard.replies.empty());
  calls.tell_refused();
  REQUIRE(heard.replies.size() == 1);
  CHECK(heard.replies[0].find("nothing was done") != std::string::npos);
  CHECK(calls.open() == 0);
}

TEST_CASE("calls that wait are bounded in bytes, and who is refused may ask again at once") {
  Calls calls(64);
  Heard heard;
  const Bytes large(wire::kMaxRequestBytes, 'x');
  while (!calls.has_refused() && calls.open() < 65'536) calls.command(large, heard.then());
  CHECK((calls.open() - 1) * large.size() <= std::size_t{64} << 20U);
  int refusals = 0;
  const Then again = [&](const Result<Bytes>& reply) {
    if (reply) return;
    if (++refusals < 1000) calls.command(large, again);
  };
  calls.command(large, again);
  calls.tell_refused();
  CHECK(refusals == 1);
  open(calls, 7);
  const auto left = calls.take();
  calls.answered(ok(left.at(0)));
  calls.tell_refused();  // the one that asked again before there was room
  CHECK(refusals == 2);
  CHECK_FALSE(calls.has_refused());
}

}  // namespace gavel::group
