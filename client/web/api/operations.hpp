// The addresses that stand for one message to a service each. Who may send it is for the gateway to say.
#pragma once

#include "client/web/api/shape.hpp"
#include "client/web/http/exchange.hpp"

namespace gavel::web {

/// The addresses of one group.
struct Scope {
  std::string_view path;
  std::string_view standing;  ///< the group's name; empty: it is the sale's
};
inline constexpr Scope kSaleScope{"/api/sales/{sale}", {}};
inline constexpr Scope kAccountScope{"/api/account", "shop/customers"};
inline constexpr Scope kShopScope{"/api/shop", "shop/products"};
inline constexpr Scope kLikesScope{"/api/likes", "likes"};
inline constexpr Scope kPersonScope{"/api/person", "house/people"};
inline constexpr Scope kLedgerScope{"/api/ledger", "house/ledger"};
inline constexpr Scope kPeopleScope{"/api/people", "house/people"};
inline constexpr Scope kAccountsScope{"/api/accounts", "shop/customers"};
inline constexpr Scope kSettingsScope{"/api/settings", "directory"};
/// The scopes that accept commands.
inline constexpr std::array<Scope, 9> kScopes{kSaleScope,   kAccountScope, kShopScope,     kLikesScope,   kPersonScope,
                                              kLedgerScope, kPeopleScope,  kAccountsScope, kSettingsScope};

enum class Manner : std::uint8_t {
  look,      ///< a question whose answer is the same for everybody
  ask,       ///< a question of who is logged in
  command,   ///< a command of who is logged in
  password,  ///< a command of who is not
};

struct Operation {
  Manner manner;
  Scope scope;
  std::string path;  ///< "/api/sales/{sale}/lots/{lot}"
  std::string_view summary;
  std::uint64_t kind = 0;
  Shape request;
  std::uint64_t reply_kind = 0;
  Shape reply;
  bool (*exists_at)(Level) = nullptr;  ///< Whether nodes of a feature level know the message.

  std::string_view method() const { return manner <= Manner::ask ? "GET" : "POST"; }
  /// Whether a successful request begins a login.
  bool logs_in() const;
  bool has_field(std::string_view field) const;
  bool is_in_path(std::string_view field) const;
  /// The request's fields that stand in the query or the body.
  Shape given() const;
};

struct OperationTable {
  template <class Message, class Reply>
  void add(Manner manner, std::string_view path, std::string_view summary) {
    add_row(manner, path, summary, Message::kKind, default_shape<Message>, Reply::kKind, default_shape<Reply>);
    rows.back().exists_at = wire::exists_at<Message>;
  }
  template <class Message>
  static Shape default_shape() {
    return shape_of(Message{});
  }
  void add_row(Manner manner, std::string_view path, std::string_view summary, std::uint64_t kind, Shape (*request)(),
               std::uint64_t reply_kind, Shape (*reply)());

  Scope scope;
  std::vector<Operation> rows;
};

/// Those of bidders and of the clerk's desk.
const std::vector<Operation>& operations();
const std::vector<Operation>& office_operations();

/// What stands in the braces, if the path is of that pattern.
std::optional<Fields> match(std::string_view pattern, const std::vector<std::string>& path);

}  // namespace gavel::web
