// Sends commands and queries as staff and visitors do, through the gateway's real decisions about names.
#pragma once

#include <functional>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "common/wire/family.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"
#include "tests/property/house/cluster.hpp"

namespace gavel::house {

using Login = customers::SessionNow;

struct Response {
  Bytes bytes = {};
  std::string refusal = {};  ///< Empty if the request succeeded.

  template <class Expected, class Family>
  Expected as() const {
    const wire::Decoded<Family> message(bytes);
    if (auto* expected = message.template get_if<Expected>()) return std::move(*expected);
    throw std::runtime_error("unexpected response: " + refusal);
  }
};

class Client {
 public:
  explicit Client(Cluster& cluster) : submit(std::bind_front(&Cluster::submit, &cluster)), cluster_(cluster) {}

  /// Every command goes through this function.
  std::function<Bytes(Group&, BytesView)> submit;

  template <class Family>
  Response send(Group& to, wire::MessageRef<Family> command) {
    return read(submit(to, wire::encode_as(command)));
  }
  template <class Family>
  Response send(ServiceKind to, wire::MessageRef<Family> command) {
    return send(cluster_.group(to), command);
  }
  template <class Family>
  Response ask(ServiceKind to, wire::MessageRef<Family> question) {
    return read(cluster_.group(to).machine->query(wire::encode_as(question)));
  }

  /// Without a login, the sender is an admin. A billing command is only queued.
  Response to_sale(Group& to, wire::MessageRef<sale::Command> command, const Login* login = nullptr);
  /// Waits for the outcome of a queued command.
  Response await(Group& at, Response queued);

  /// Nothing if the account does not exist, or is being deleted.
  std::optional<Login> log_in(const std::string& account);
  /// All documents that the query selects.
  template <class Query>
  std::vector<ledger::Statement> documents(Query query) {
    std::vector<ledger::Statement> all;
    do {
      auto page = ask<ledger::Question>(ServiceKind::ledger, query).template as<ledger::Documents, ledger::Answer>();
      for (ledger::DocumentView& view : page.documents) all.push_back(std::move(view.statement));
      query.after = page.next;
    } while (query.after != 0);
    return all;
  }
  /// What the page of a sale shows to a visitor.
  std::vector<sale::Invoice> own_invoices(Group& in, const Login& login);

 private:
  static Response read(Bytes bytes);

  Cluster& cluster_;
  std::uint64_t logins_ = 0;
};

}  // namespace gavel::house
