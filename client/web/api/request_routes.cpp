// Turns the rows of the table of requests into routes.
#include "client/web/route.hpp"
#include "common/requests/all.hpp"

namespace gavel::web {
namespace {

void add_route_of_row(Routes& routes, Handler handle, const requests::Row& row, const Shape& request,
                      const Shape& reply) {
  using enum requests::Manner;
  const requests::Manner manner = row.route.manner;
  routes.push_back({.method = manner == look || manner == ask ? "GET" : "POST",
                    .path = row.route.path,
                    .access = manner == look || manner == password ? Access::anyone : Access::login,
                    .summary = row.route.summary,
                    .handle = handle,
                    .request = {kJson, &request},
                    .reply = {kJson, &reply},
                    .row = &row});
}

}  // namespace

Routes request_routes(Handler handle) {
  Routes routes;
  requests::for_each_routed([&]<class Message>(std::type_identity<Message>) {
    add_route_of_row(routes, handle, requests::row_of(Message::kKind), default_shape<Message>(),
                     default_shape<requests::ReplyTo<Message>>());
  });
  return routes;
}

}  // namespace gavel::web
