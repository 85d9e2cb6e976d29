// The requests to the likes group. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/services/likes.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(likes::Like, likes::Liked, Group::likes, needs(Role::bidder, "liking"), kAnonymous, kNotLogged,
              secret_except("thing count"), post("/api/likes/{sale}/{lot}", "Like a lot"));

// Queries.

GAVEL_REQUEST(likes::AskCount, likes::Counts, Group::likes, kPublic, kNoSubject, kNotLogged, secret_except("thing"),
              kNoRoute);
GAVEL_REQUEST(likes::AskCounts, likes::Counts, Group::likes, kPublic, kNoSubject, kNotLogged, secret_except("from"),
              kNoRoute);

}  // namespace gavel::requests
