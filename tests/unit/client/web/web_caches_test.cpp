// What the web server keeps between requests.
#include <catch2/catch.hpp>

#include "client/web/api/spare_sessions.hpp"
#include "client/web/storefront/page_cache.hpp"

namespace gavel::web {
namespace {

TEST_CASE("a spare session serves one bid at a time, for its own login and sale") {
  const auto key = [](const char* secret, std::uint64_t group) {
    wire::VisitorCall bid;
    bid.who.credential.secret = secret;
    bid.call.group = GroupId{group};
    return SpareSessions::key_of(bid);
  };
  SpareSessions spares;
  wire::Call call;
  spares.put({}, key("ann", 1), {7}, {3});
  CHECK_FALSE(spares.take({}, key("ben", 1), call));
  CHECK_FALSE(spares.take({}, key("ann", 2), call));
  REQUIRE(spares.take({}, key("ann", 1), call));
  CHECK(call.session.value == 7);
  CHECK(call.number.value == 4);
  CHECK_FALSE(spares.take({}, key("ann", 1), call));
}

TEST_CASE("spare sessions are limited in number and age") {
  SpareSessions spares;
  wire::Call call;
  for (std::uint64_t n = 0; n <= SpareSessions::kMaxSessions; ++n) spares.put({}, std::to_string(n), {n + 1}, {1});
  CHECK_FALSE(spares.take({}, std::to_string(SpareSessions::kMaxSessions), call));
  const TimePoint later = TimePoint{} + SpareSessions::kMaxIdle;
  CHECK_FALSE(spares.take(later, "0", call));
  for (const char* key : {"ann", "ben"}) spares.put(later, key, {1}, {1});
  CHECK(spares.take(later, "ben", call));
}

TEST_CASE("a page is assembled again if any value differs, or if the cache was full") {
  PageCache cache;
  const auto page = [&cache](const char* file, const Fields& markup, const std::string& html) {
    return cache.get(file, markup, [&] { return Response{200, {"text/html", share(html)}}; }).content.plain;
  };
  CHECK(*page("sale", {{"a", "x"}, {"b", ""}}, "first") == "first");
  CHECK(*page("sale", {{"a", "x"}, {"b", ""}}, "second") == "first");
  CHECK(*page("sale", {{"a", ""}, {"b", "x"}}, "moved") == "moved");
  CHECK(*page("hall", {{"a", "x"}, {"b", ""}}, "hall") == "hall");
  page("text", {}, std::string(PageCache::kMaxBytes, 'x'));
  CHECK(*page("sale", {{"a", "x"}, {"b", ""}}, "third") == "third");
}

}  // namespace
}  // namespace gavel::web
