// Forwards an HTTP request to its group as one message on behalf of the visitor, and turns the reply into a response.
#pragma once

#include "client/web/link.hpp"
#include "client/web/route.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::web {

/// The handler of every route from the table of requests. The gateway decides whether the visitor may send the request.
void forward_request(const Call& call);
/// Sends the request of such a route, without the limits and lookups that forward_request() adds for some of them.
void carry_out(Link& link, const Route& route, const Fields& named, const Visit& visit);
/// Adds SCOPE/sessions for each scope that has commands. A command in a session is applied once, through any server.
void add_session_routes(Routes& routes);
/// Returns the path at which a client opens the session for a command, such as /api/ledger/sessions.
std::string session_path_of(std::string_view command_path);
/// Calls `go_on` if the visitor is an admin, or a clerk where `access` allows one. Otherwise it refuses the request.
void require_staff(Link& link, const Visit& visit, Access access, const Task& go_on);

/// Sends a visitor's request. A command without a session gets a session of its own.
void call_for(Link& link, wire::VisitorCall visit, const Link::Done& done);
/// Returns nothing if a command to a sale or the shop, whose reply is Done, has succeeded.
std::optional<Response> refusal_of_command(const client::Outcome& outcome);

/// The response to a request that has doubts without an answer.
Response refusal_with_doubts(std::string_view message, std::string_view code, const wire::Doubts& doubts);

/// An object, of which an empty body is the empty one.
Result<Json> body_of(const Request& request);

}  // namespace gavel::web
