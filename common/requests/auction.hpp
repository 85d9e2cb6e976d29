// The requests to a single auction. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/services/auction.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(auction::Join, auction::Presence, Group::auction, needs(Role::bidder, "bidding"),
              kAliasSubject<&auction::Join::name>, kNotLogged, secret_except("name"), kNoRoute);
GAVEL_REQUEST(auction::Leave, auction::Presence, Group::auction, needs(Role::guest, "leaving"),
              kAliasSubject<&auction::Leave::name>, kNotLogged, secret_except("name"), kNoRoute);
GAVEL_REQUEST(auction::Bid, auction::BidReply, Group::auction, needs(Role::bidder, "bidding"),
              kAliasSubject<&auction::Bid::bidder>, kNotLogged, secret_except("bidder amount"), kNoRoute);
GAVEL_REQUEST(auction::Close, auction::CloseReply, Group::auction, needs(Role::house, "closing"), kNoSubject,
              kNotLogged, kAllSecret, kNoRoute);

// Queries.

GAVEL_REQUEST(auction::AskShow, auction::Summary, Group::auction, kPublic, kNoSubject, kNotLogged,
              secret_except("level"), kNoRoute);
GAVEL_REQUEST(auction::AskHistory, auction::History, Group::auction, kPublic, kNoSubject, kNotLogged,
              secret_except("from limit"), kNoRoute);
GAVEL_REQUEST(auction::AskResult, auction::ResultAnswer, Group::auction, kPublic, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);

}  // namespace gavel::requests
