// A route is one method and path of the web server. The router and the OpenAPI document read the same list of routes.
#pragma once

#include <span>

#include "client/web/api/shape.hpp"
#include "client/web/http/exchange.hpp"
#include "client/web/services.hpp"
#include "common/requests/row.hpp"

namespace gavel::web {

enum class Access : std::uint8_t {
  anyone,
  login,  ///< The handler passes the visitor's login to the cluster, which checks it and its role.
  clerk,  ///< The router requires a clerk or an admin before it calls the handler or reads a streamed body.
  admin,  ///< The router requires an admin in the same way.
};

/// The body of a request or a response.
struct Payload {
  std::string_view media_types = {};  ///< Separated by commas. Empty if there is no body.
  const Shape* shape = nullptr;
  std::string_view schema = {};  ///< The name of a schema in openapi.base.json, for a body that has no C++ type.
};

template <class T>
Payload json_body() {
  return {kJson, &default_shape<T>()};
}
constexpr Payload json_body(std::string_view schema) { return {kJson, nullptr, schema}; }
inline constexpr Payload kAnyFile{"application/octet-stream"};

inline constexpr std::string_view kStringSchema = R"({"type": "string"})";
inline constexpr std::string_view kIntegerSchema = R"({"type": "integer"})";

/// A query parameter that the handler reads itself, or a path parameter that is not just any string.
struct Parameter {
  std::string_view name;
  std::string_view schema = kStringSchema;
  std::string_view description = {};
  bool required = false;
};

struct Route;

/// An HTTP request that has matched a route.
struct Call {
  Services& services;
  const Route& route;
  Fields named;  ///< The values of the path parameters.
  Visit visit;

  Link& link() const { return *services.link; }
};
/// Runs on the serving thread, so it must not block.
using Handler = void (*)(const Call&);

struct Route {
  std::string_view method;
  std::string_view path;  ///< Such as "/api/sales/{sale}".
  Access access = Access::admin;
  std::string_view summary = {};  ///< Empty for a page, which the OpenAPI document omits.
  Handler handle = nullptr;
  Payload request = {};  ///< For GET, the fields of its shape are query parameters.
  Payload reply = {};
  std::span<const Parameter> parameters = {};
  std::size_t weight = 1;              ///< How many requests it counts as for the rate limit.
  bool streams = false;                ///< The handler reads the body itself.
  bool needs_cluster = true;           ///< The route does not exist while the server shows a recording.
  const requests::Row* row = nullptr;  ///< Set if the route comes from the table of requests.

  // For the OpenAPI document. The tag and the operation ID are derived from the path unless they are set.
  std::string_view description = {};
  std::string_view tag = {};
  std::string_view operation_id = {};

  /// Returns the values of the path parameters if the segments of a request's path match.
  std::optional<Fields> match(std::span<const std::string> segments) const;
  bool is_in_path(std::string_view field) const;
  /// Whether the visitor sends this field of the request in the query or the body.
  bool accepts(std::string_view field) const;
  /// Whether a successful request begins a login.
  bool logs_in() const;
};
using Routes = std::vector<Route>;

/// The weight of a request that reads a whole sale, or all sales.
inline constexpr std::size_t kWeightOfBoard = 5;

/// Returns a route for each row of the table of requests that declares one.
Routes request_routes(Handler handle);
const Routes& all_routes();

}  // namespace gavel::web
