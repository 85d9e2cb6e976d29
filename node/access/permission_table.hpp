// Builds the table of permissions at compile time. A message that an ordinary account may send must name its subject:
// the field that says in whose name it is sent. The gateway checks or fills in exactly that field. The build fails if a
// subject is missing, or if the gateway has no way to enforce it.
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>

#include "common/wire/kind_ranges.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory.hpp"
#include "node/access/permissions.hpp"

namespace gavel::access {

/// Roles whose holders act only in their own names.
constexpr bool acts_for_itself(Least least) { return least >= Least::guest && least <= Least::seller; }

class PermissionTable {
 public:
  /// For messages that are public, or that act for any account.
  template <Least Role, class... Message>
  constexpr void allow(std::string_view deed) {
    static_assert(!acts_for_itself(Role), "name the subject field of each message with allow_own");
    allow_without_subject<Role, Message...>(deed);
  }

  /// For messages that record nothing about their sender.
  template <Least Role, class... Message>
  constexpr void allow_without_subject(std::string_view deed) {
    static_assert(!(kSeemsToHaveSubject<Message> || ...), "name the subject field of this message with allow_own");
    (add(Message::kKind, {Role, deed}), ...);
  }

  /// For messages that are sent in the name of an account. Each argument is a message's subject field.
  template <Least Role, auto... Field>
  constexpr void allow_own(std::string_view deed) {
    (add_with_subject<Field>(Field, {Role, deed}), ...);
  }

  /// A message that the table does not know is for operators.
  constexpr const Permission& operator[](std::uint64_t kind) const {
    return permissions_[kind < place_.size() ? place_[kind] : 0];
  }

 private:
  template <class Message>
  static constexpr bool kSeemsToHaveSubject = requires(Message message) {
    message.by.session;
  }
  || requires(Message message) { message.who.person; }
  || requires(Message message) { message.vouched; };

  template <auto Field, class Message, class Type>
  constexpr void add_with_subject(Type Message::* /*field*/, Permission permission) {
    constexpr std::string_view kService = wire::service_of_kind(Message::kKind);
    if constexpr (std::same_as<Type, shop::Caller>) {
      static_assert(Field == &Message::by, "the shop's services check the login in the field `by`");
      permission.names_caller = true;
    } else if constexpr (std::same_as<Type, chat::Speaker>) {
      static_assert(kService == "chat", "the gateway fills in speakers only in the messages of rooms");
      permission.speaker = [](void* message) -> chat::Speaker& { return static_cast<Message*>(message)->*Field; };
    } else {
      static_assert(kService == "sale" || kService == "auction" || kService == "people" || kService == "ledger" ||
                        std::same_as<Message, directory::AddItem> || std::same_as<Message, directory::StartAuction>,
                    "teach attribution.cpp to check account names in this message");
      static_assert(
          (kService != "people" && kService != "ledger") || wire::field_name(Message::kFieldNames, 0) == "account",
          "the gateway fills in the first field of a message to the people group or the ledger");
      permission.names_person = wire::field_name(Message::kFieldNames, 1) == "person";
      permission.name = [](void* message) -> std::string& { return static_cast<Message*>(message)->*Field; };
    }
    add(Message::kKind, permission);
  }

  /// A full table stops the build, because the index is out of bounds.
  constexpr void add(std::uint64_t kind, const Permission& permission) {
    permissions_[++size_] = permission;
    place_[kind] = size_;
  }

  std::array<Permission, 512> permissions_{};
  std::array<std::uint16_t, wire::kKindLimit> place_{};
  std::uint16_t size_ = 0;
};

}  // namespace gavel::access
