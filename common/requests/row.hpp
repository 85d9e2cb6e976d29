// The facts about each request that a client can send. Permissions, the staff log, the sniffer and HTTP read them here.
// This header does not include the rows, so its users are not recompiled when a row changes.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/level.hpp"

namespace gavel::chat {
struct Speaker;
}
namespace gavel::wire {
struct FamilyTable;
}

namespace gavel::requests {

/// How a request travels. This follows from its family in common/wire/services/catalogue.hpp.
enum class Mode : std::uint8_t {
  command,
  query,
  local,  ///< A call to the file store, which does not enter the log.
  frame   ///< A message to the gateway itself.
};

/// The group that handles a request.
enum class Group : std::uint8_t {
  gateway,  ///< No group.
  directory,
  auction,
  room,  ///< The lobby, or the auction or sale that has the room.
  likes,
  products,
  customers,
  sale,
  people,
  ledger,
  any  ///< Several services accept it.
};

/// The name of a built-in group, such as "house/ledger". Empty for the other groups.
std::string_view standing_name(Group group);

/// The minimum role that may send a request.
enum class Role : std::uint8_t {
  everybody,
  // An account with this role. Without required accounts, everybody up to `seller`, and operators above it.
  guest,
  bidder,
  seller,
  house,      ///< An admin.
  cashier,    ///< As `house`, or a clerk who may use the cashier's desk. See node/access/house/clerk_limits.cpp.
  clerk,      ///< As `house`, or a clerk.
  staff,      ///< As `managers`, or a clerk.
  managers,   ///< As `owners`, or an admin.
  operators,  ///< The operator key. If the cluster requires no key, everybody.
  owners,     ///< The operator key. If the cluster requires no key, a client on the node's own machine.
  nodes       ///< No client.
};

struct Permission {
  Role role = Role::operators;
  std::string_view deed = {};  ///< Begins a refusal, as in "bidding needs a login".

  bool depends_on_rules() const { return role >= Role::guest && role <= Role::clerk; }
};

/// The field that says in whose name a request is sent. The gateway checks it or fills it in.
struct Subject {
  enum class Type : std::uint8_t {
    none,
    anonymous,  ///< An ordinary account sends the request, but the service records nothing about it.
    caller,     ///< A shop::Caller. That login counts, and not the connection's.
    speaker,
    name
  };
  Type type = Type::none;
  std::string& (*name)(void* request) = nullptr;
  chat::Speaker& (*speaker)(void* request) = nullptr;
  bool names_person = false;  ///< The field after the name is the ID of the account's person.
  bool is_alias = false;      ///< The name is the account's bidding alias, if it has one.
};

/// What the staff log says about a request. It has only identifiers, never amounts or personal details.
struct LogEntry {
  std::string_view action = {};  ///< A code such as "void_bid". Empty if the request is not logged.
  std::string subject = {};
  std::string sale = {};  ///< The gateway fills it in for a request to a sale.
  // The gateway puts their names into the entry.
  Uid node = {};
  GroupId group = {};
  /// For a batch: the subject of each row. Each row that is applied gets its own entry.
  std::vector<std::string> row_subjects = {};
};

/// A field is secret unless it is listed, so that a new field cannot leak into the sniffer's output or a recording.
struct Secrets {
  std::string_view public_fields = {};  ///< Separated by spaces.
};

enum class Manner : std::uint8_t {
  none,      ///< There is no route.
  look,      ///< A GET request whose response is the same for everybody.
  ask,       ///< A GET request with a login.
  command,   ///< A POST request with a login.
  password,  ///< A POST request without a login.
};

struct Route {
  Manner manner = Manner::none;
  std::string_view path = {};  ///< Such as "/api/sales/{sale}/lots/{lot}".
  std::string_view summary = {};
};

struct Row {
  std::uint64_t kind = 0;
  std::string_view name = {};    ///< Such as "sale::Bid".
  std::uint64_t reply_kind = 0;  ///< The reply on success. 0 if there is no single one.
  Level since = kFirstLevel;
  Group group = Group::any;
  Permission permission = {};
  Subject subject = {};
  LogEntry (*log)(const void* request) = nullptr;  ///< Null if the request is never logged.
  Secrets secrets = {};
  Route route = {};
  Mode mode = Mode::command;
  const wire::FamilyTable& (*family)() = nullptr;  ///< Decodes the request. Null for a frame.
};

/// For a number that is not a request, returns a row of kind 0. It allows only operators, and shows no field.
const Row& row_of(std::uint64_t kind);
std::span<const Row> all_rows();

/// The staff log's entry for an encoded request to a service.
LogEntry log_entry_for(BytesView request);

}  // namespace gavel::requests
