// Carries operations out: a request becomes a message, goes to its group for the visitor, and the reply becomes a
// response.
#pragma once

#include "client/web/api/operations.hpp"
#include "client/web/link.hpp"

namespace gavel::web {

/// `named`: what stands in the path.
void carry_out(Link& link, const Operation& operation, const Fields& named, const Visit& visit);
/// The same, if there is such a lot: the likes take any name, and only so many.
void like_lot(Link& link, const Operation& operation, const Fields& named, const Visit& visit);
/// The same for adding to the watchlist, which accepts any name, too.
void watch_lot(Link& link, const Operation& operation, const Fields& named, const Visit& visit);
/// For commands that are to count once, through however many servers they are sent.
void open_session(Link& link, const Scope& scope, const Fields& named, const Visit& visit);
/// Goes on if the visitor has the role house, and answers otherwise.
void if_of_house(Link& link, const Visit& visit, const Task& go_on);

/// Sends a visitor's request. A command without a session gets a session of its own.
void call_for(Link& link, wire::VisitorCall visit, const Link::Done& done);
/// Returns nothing if a command to a sale or the shop, whose reply is Done, has succeeded.
std::optional<Response> refusal_of_command(const client::Outcome& outcome);

/// An object, of which an empty body is the empty one.
Result<Json> body_of(const Request& request);

}  // namespace gavel::web
