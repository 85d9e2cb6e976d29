// The requests to a chat room. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/services/chat.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(chat::Enter, chat::RoomReply, Group::room, needs(Role::guest, "joining a room"),
              kSubject<&chat::Enter::who>, kNotLogged, secret_except("room who"),
              post("/api/sales/{sale}/room/enter", "Join the sale's chat"));
GAVEL_REQUEST(chat::Leave, chat::RoomReply, Group::room, needs(Role::guest, "leaving"), kSubject<&chat::Leave::who>,
              kNotLogged, secret_except("room who"), kNoRoute);
// The sniffer hides the text in a private room.
GAVEL_REQUEST(chat::Say, chat::RoomReply, Group::room, needs(Role::bidder, "chatting"), kSubject<&chat::Say::who>,
              kNotLogged, secret_except("room who text"), post("/api/sales/{sale}/room/say", "Send a chat message"));
GAVEL_REQUEST(chat::Stay, chat::RoomReply, Group::room, needs(Role::guest, "joining a room"),
              kSubject<&chat::Stay::who>, kNotLogged, secret_except("room who"), kNoRoute);
// A room checks its own moderators. The gateway leaves public rooms to admins (node/access/room_rules.cpp).
GAVEL_REQUEST(chat::OpenRoom, chat::RoomReply, Group::room, needs(Role::bidder, "managing a room"),
              kSubject<&chat::OpenRoom::who>, kNotLogged, secret_except("room who"), kNoRoute);
GAVEL_REQUEST(chat::Invite, chat::RoomReply, Group::room, needs(Role::bidder, "managing a room"),
              kSubject<&chat::Invite::who>, kNotLogged, secret_except("room who name invited"), kNoRoute);
GAVEL_REQUEST(chat::Mute, chat::RoomReply, Group::room, needs(Role::bidder, "managing a room"),
              kSubject<&chat::Mute::who>,
              log_as(request.length > Duration{} ? "mute_user" : "unmute_user", request.name),
              secret_except("room who name length"),
              post("/api/sales/{sale}/room/mute", "As a moderator, mute a chat user"));
GAVEL_REQUEST(chat::Appoint, chat::RoomReply, Group::room, needs(Role::bidder, "managing a room"),
              kSubject<&chat::Appoint::who>, kNotLogged, secret_except("room who name moderator"), kNoRoute);
GAVEL_REQUEST(chat::SetRules, chat::RoomReply, Group::room, needs(Role::bidder, "managing a room"),
              kSubject<&chat::SetRules::who>, kNotLogged, secret_except("room who rules"), kNoRoute);
GAVEL_REQUEST(chat::Sweep, chat::RoomReply, Group::room, needs(Role::house, "closing"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(chat::Call, chat::RoomReply, Group::room, needs(Role::house, "closing"), kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);

// Queries.

GAVEL_REQUEST(chat::AskRoom, chat::RoomState, Group::room, kPublic, kSubject<&chat::AskRoom::who>, kNotLogged,
              secret_except("room who lines"), kNoRoute);
GAVEL_REQUEST(chat::AskRooms, chat::Rooms, Group::room, kPublic, kSubject<&chat::AskRooms::who>, kNotLogged,
              secret_except("who"), kNoRoute);

}  // namespace gavel::requests
