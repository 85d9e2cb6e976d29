// The rows of all services. To call one service, include only its file.
#pragma once

#include <type_traits>

#include "common/requests/accounts.hpp"
#include "common/requests/auction.hpp"
#include "common/requests/bank.hpp"
#include "common/requests/chat.hpp"
#include "common/requests/directory.hpp"
#include "common/requests/files.hpp"
#include "common/requests/gateway.hpp"
#include "common/requests/ledger.hpp"
#include "common/requests/likes.hpp"
#include "common/requests/office_queries.hpp"
#include "common/requests/payouts.hpp"
#include "common/requests/people.hpp"
#include "common/requests/sale.hpp"
#include "common/requests/shop.hpp"
#include "common/requests/transfers.hpp"
#include "common/wire/services/catalogue.hpp"

namespace gavel::requests {

template <class Message, class Visit>
void visit_if_routed(Visit& visit) {
  if constexpr (Declared<Message>::kHasRoute) visit(std::type_identity<Message>{});
}

/// Calls visit(std::type_identity<Message>{}) for each request that has an HTTP route.
template <class Visit>
void for_each_routed(Visit&& visit) {
  wire::for_each_family(
      [&]<class... Message>(std::string_view, wire::Form, std::type_identity<std::variant<Message...>>) {
        if constexpr ((Request<Message> && ...)) (visit_if_routed<Message>(visit), ...);
      });
}

}  // namespace gavel::requests
