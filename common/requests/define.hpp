// The values that a row's columns can have. Only table.cpp includes this header, which makes GAVEL_REQUEST define the
// whole row.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "common/requests/declare.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/services/catalogue.hpp"

namespace gavel::requests {

constexpr Permission needs(Role role, std::string_view deed) { return {role, deed}; }
inline constexpr Permission kPublic = needs(Role::everybody, "reading");
inline constexpr Permission kInternal = needs(Role::nodes, "an internal message");

/// A subject that fits only the row of this message.
template <class Message>
struct SubjectOf {
  Subject subject;
};

/// The build fails if the gateway has no way to enforce the subject.
template <auto Field, class Message, class Type>
constexpr SubjectOf<Message> subject_at(Type Message::* /*field*/) {
  constexpr std::string_view kService = wire::service_of_kind(Message::kKind);
  Subject subject;
  if constexpr (std::same_as<Type, shop::Caller>) {
    static_assert(Field == &Message::by, "the shop's services check the login in the field `by`");
    subject.type = Subject::Type::caller;
  } else if constexpr (std::same_as<Type, chat::Speaker>) {
    static_assert(kService == "chat", "the gateway fills in speakers only in the messages of rooms");
    subject.type = Subject::Type::speaker;
    subject.speaker = [](void* request) -> chat::Speaker& { return static_cast<Message*>(request)->*Field; };
  } else {
    static_assert(kService == "sale" || kService == "auction" || kService == "people" || kService == "ledger" ||
                      std::same_as<Message, directory::AddItem> || std::same_as<Message, directory::StartAuction>,
                  "teach the service's rules in node/access to check account names in this message");
    static_assert(
        (kService != "people" && kService != "ledger") || wire::field_name(Message::kFieldNames, 0) == "account",
        "the gateway fills in the first field of a message to the people group or the ledger");
    subject.type = Subject::Type::name;
    subject.names_person = wire::field_name(Message::kFieldNames, 1) == "person";
    subject.name = [](void* request) -> std::string& { return static_cast<Message*>(request)->*Field; };
  }
  return {subject};
}

template <class Message>
constexpr SubjectOf<Message> without_alias_rule(SubjectOf<Message> field) {
  static_assert(wire::service_of_kind(Message::kKind) != "auction",
                "write kAliasSubject if the field names a bidder, or kAccountSubject if it names the seller");
  return field;
}

template <class Message>
constexpr SubjectOf<Message> with_alias_rule(SubjectOf<Message> field, bool is_alias) {
  static_assert(wire::service_of_kind(Message::kKind) == "auction", "only single auctions have this choice");
  field.subject.is_alias = is_alias;
  return field;
}

template <auto Field>
inline constexpr auto kSubject = without_alias_rule(subject_at<Field>(Field));
/// A single auction knows its seller by the account's name, and its bidders by their aliases.
template <auto Field>
inline constexpr auto kAccountSubject = with_alias_rule(subject_at<Field>(Field), false);
template <auto Field>
inline constexpr auto kAliasSubject = with_alias_rule(subject_at<Field>(Field), true);
inline constexpr Subject::Type kNoSubject = Subject::Type::none;
inline constexpr Subject::Type kAnonymous = Subject::Type::anonymous;

template <class Message>
concept NamesItsSender = requires(Message message) {
  message.by.session;
}
|| requires(Message message) { message.who.person; }
|| requires(Message message) { message.vouched; };

template <class Message>
constexpr Subject subject_column(SubjectOf<Message> field) {
  return field.subject;
}
template <class Message>
constexpr Subject subject_column(Subject::Type type) {
  static_assert(!NamesItsSender<Message>, "name the subject field of this request with kSubject");
  return {type};
}

struct NotLogged {
  operator LogEntry() const { return {}; }
};
inline constexpr NotLogged kNotLogged;

inline LogEntry log_as(std::string_view action, std::string subject = {}, std::string sale_id = {}) {
  return {action, std::move(subject), std::move(sale_id)};
}
inline LogEntry log_node(std::string_view action, Uid node) { return {.action = action, .node = node}; }
inline LogEntry log_group(std::string_view action, GroupId group) { return {.action = action, .group = group}; }
inline std::string only_one(const std::vector<std::string>& names) { return names.size() == 1 ? names.front() : ""; }
inline std::string person_name(people::PersonId id) { return id == 0 ? "" : "person:" + std::to_string(id); }
inline std::string person_name(const people::PersonRef& person) {
  return person.id == 0 ? person.name : person_name(person.id);
}

/// Logs each row of a batch. `person_of` gives the ID of the row's person.
template <class Batch, class PersonOf>
LogEntry log_rows(std::string_view action, const Batch& batch, PersonOf person_of) {
  LogEntry entry{.action = action};
  for (const auto& row : batch.rows) entry.row_subjects.push_back(person_name(std::invoke(person_of, row)));
  return entry;
}

constexpr auto log_column(LogEntry (*log)(const void*)) { return log; }
constexpr std::nullptr_t log_column(NotLogged (* /*log*/)(const void*)) { return nullptr; }

constexpr Secrets secret_except(std::string_view public_fields) { return {public_fields}; }
inline constexpr Secrets kAllSecret;

template <class Message>
inline constexpr Level kSinceOf = kFirstLevel;
template <class Message>
requires requires { Message::kSince; }
inline constexpr Level kSinceOf<Message> = Message::kSince;

template <class Message>
constexpr Row defined_row();

}  // namespace gavel::requests

#undef GAVEL_DEFINE_ROW
#define GAVEL_DEFINE_ROW(Message, Success, group, permission, subject, log, secrets, route) \
  template <>                                                                               \
  constexpr Row defined_row<Message>() {                                                    \
    const auto entry = [](const void* erased) {                                             \
      [[maybe_unused]] const auto& request = *static_cast<const Message*>(erased);          \
      return log;                                                                           \
    };                                                                                      \
    return {Message::kKind,                                                                 \
            #Message,                                                                       \
            Success::kKind,                                                                 \
            kSinceOf<Message>,                                                              \
            group,                                                                          \
            permission,                                                                     \
            subject_column<Message>(subject),                                               \
            log_column(+entry),                                                             \
            secrets,                                                                        \
            route};                                                                         \
  }
