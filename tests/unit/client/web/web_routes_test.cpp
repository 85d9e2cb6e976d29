// The list of routes, and the OpenAPI document that is derived from it.
#include <catch2/catch.hpp>
#include <map>

#include "client/web/api/calls.hpp"
#include "client/web/api/openapi.hpp"

namespace gavel::web {
namespace {

std::vector<std::string> segments_of(std::string_view path) {
  const auto parts = split(path, '/');
  return {parts.begin(), parts.end()};
}

const Route* first_route_for(std::string_view method, std::string_view path) {
  const auto segments = segments_of(path);
  for (const Route& route : all_routes())
    if (route.method == method && route.match(segments)) return &route;
  return nullptr;
}

}  // namespace

TEST_CASE("a route matches whole paths, and returns their parameters") {
  const Route lot{"GET", "/sales/{sale}/lots/{lot}"};
  CHECK(lot.match(segments_of("/sales/winter/lots/12A")) == Fields{{"sale", "winter"}, {"lot", "12A"}});
  for (const char* other : {"/", "/sales/winter/lots", "/sales/winter/lot/1", "/sales/winter/lots/1/bids"})
    CHECK_FALSE(lot.match(segments_of(other)));
  const Route home{"GET", "/"};
  CHECK(home.match({}));
  CHECK_FALSE(home.match(segments_of("/shop")));
}

TEST_CASE("a route is never hidden by an earlier one") {
  for (const Route& route : all_routes()) {
    INFO(route.method << ' ' << route.path);
    CHECK(first_route_for(route.method, route.path) == &route);
  }
}

TEST_CASE("a route in the table of requests is served and documented") {
  const Json paths = Json::parse(openapi_document("")).at("paths");
  for (const requests::Row& row : requests::all_rows()) {
    if (row.route.manner == requests::Manner::none) continue;
    INFO(row.name);
    const bool posts = row.route.manner >= requests::Manner::command;
    const Route* route = first_route_for(posts ? "POST" : "GET", row.route.path);
    REQUIRE(route);
    CHECK(route->row == &row);
    const Json& operation = paths.at(std::string(row.route.path)).at(posts ? "post" : "get");
    CHECK(operation.at("summary").get<std::string>().starts_with(row.route.summary));
    CHECK_FALSE(row.route.summary.ends_with(" only)"));  // The role adds this.
    if (row.group == requests::Group::sale) CHECK(route->is_in_path("sale"));
  }
}

TEST_CASE("a route's summary says which staff may call it") {
  const Json paths = Json::parse(openapi_document("")).at("paths");
  const auto summary_at = [&](const char* path) { return paths.at(path).at("post").at("summary").get<std::string>(); };
  CHECK(summary_at("/api/ledger/write-offs") == "Write off a balance (admins only)");
  CHECK(summary_at("/api/ledger/extras/remove") == "Remove an extra line (admins and cashiers)");
  CHECK(summary_at("/api/sales/{sale}/desk") == "Perform a clerk's action (staff only)");
  CHECK(summary_at("/api/sales/{sale}/lots/{lot}/void") == "Void a bid (admins only)");
  CHECK_FALSE(summary_at("/api/sales/{sale}/lots/{lot}/bids").ends_with(" only)"));
}

TEST_CASE("a route documents the type of its download and the body of its errors") {
  const Json document = Json::parse(openapi_document(""));
  const auto returns = [&](const char* path, const char* type) {
    return document.at("paths").at(path).at("get").at("responses").at("200").at("content").contains(type);
  };
  CHECK(returns("/api/ledger/journal", "text/csv"));
  CHECK(returns("/api/sales/{sale}/exports/{file}", "application/pdf"));
  CHECK(returns("/api/sales/{sale}/cashier/{paddle}/receipt", "application/pdf"));
  CHECK(returns("/api/people/{person}/export", "application/json"));
  for (const Route& route : all_routes()) CHECK(route.reply.media_types != kAnyFile.media_types);
  for (const Json& error : document.at("components").at("responses"))
    CHECK(error.at("content").front().at("schema").at("$ref").get<std::string>() == "#/components/schemas/Refusal");
}

TEST_CASE("a route of a command has the prefix of its group, so that its session is valid") {
  std::map<std::string, requests::Group> groups;
  for (const requests::Row& row : requests::all_rows()) {
    if (row.route.manner != requests::Manner::command) continue;
    INFO(row.route.path);
    const std::string sessions = session_path_of(row.route.path);
    const requests::Group group = row.group == requests::Group::room ? requests::Group::sale : row.group;
    CHECK(groups.emplace(sessions, group).first->second == group);
    CHECK(first_route_for("POST", sessions));
  }
}

TEST_CASE("a route does not accept the fields that the path or the login decides") {
  const Route* bid = first_route_for("POST", "/api/sales/winter/lots/1/bids");
  const Route* details = first_route_for("POST", "/api/person");
  REQUIRE((bid && details));
  CHECK(bid->accepts("amount"));
  for (const char* field : {"lot", "cover", "vouched"}) CHECK_FALSE(bid->accepts(field));
  CHECK_FALSE(details->accepts("account"));
}

}  // namespace gavel::web
