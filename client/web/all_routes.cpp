// The list of all routes, with those of the server itself, the live feeds and the cluster page.
#include "client/house/office/lot_fields.hpp"
#include "client/web/api/calls.hpp"
#include "client/web/api/documents.hpp"
#include "client/web/api/openapi.hpp"
#include "client/web/cluster_page/cluster_page.hpp"
#include "client/web/customer/routes.hpp"
#include "client/web/feed/sales.hpp"
#include "client/web/health.hpp"
#include "client/web/office/tasks.hpp"
#include "client/web/options.hpp"
#include "client/web/photos/photo_routes.hpp"
#include "client/web/search/routes.hpp"
#include "client/web/storefront/pages.hpp"
#include "client/web/storefront/routes.hpp"
#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

struct CompressedOpenApi {
  explicit CompressedOpenApi(const std::string& base_path)
      : content(compressed(kJson, share(openapi_document(base_path)))) {}
  Content content;
};

void serve_openapi(const Call& call) {
  call.visit->answer({200, call.services.state<CompressedOpenApi>(call.services.options.base_path).content});
}

void add_server_routes(Routes& routes) {
  static constexpr Parameter kOfHealth[]{
      {"bidding", kStringSchema,
       "If present, also fail while bidders cannot log in, or cannot bid in a published sale"}};
  routes.push_back({.method = "GET",
                    .path = "/api/openapi.json",
                    .access = Access::anyone,
                    .handle = serve_openapi,
                    .needs_cluster = false});
  routes.push_back({.method = "GET",
                    .path = "/api/health",
                    .access = Access::anyone,
                    .summary = "Check that this web server can reach a node, and that the cluster commits",
                    .handle = serve_health,
                    .reply = json_body("ServerHealth"),
                    .parameters = kOfHealth,
                    .needs_cluster = false,
                    .tag = "Server"});
}

/// The fields that a lot's page lists as its details.
std::string lot_details_json() {
  Json fields = Json::array();
  for (const office::LotField& field : office::lot_fields()) {
    if (field.label.empty()) continue;
    Json& one = fields.emplace_back();
    one["key"] = field.key;
    one["money"] = field.is_money;
    one["label"]["en"] = field.label;
    one["label"]["de"] = field.german_label;
  }
  return R"({"fields":)" + text_of(fields) + "}";
}

Sales& live_sales(const Call& call) { return call.services.state<Sales>(call.services.loop, call.link()); }
void serve_board(const Call& call) { live_sales(call).board(call.named.at("sale"), call.visit); }
void serve_picture(const Call& call) {
  live_sales(call).picture(call.named.at("sale"), call.named.at("hash"), call.visit);
}

void add_sale_routes(Routes& routes) {
  static constexpr Parameter kOfBoard[]{
      {"from", kStringSchema,
       "Resume the WebSocket from the last `place` that you received from any server. With `now`, a selective "
       "WebSocket omits the catalogue."},
      {"feed", R"({"type": "string", "enum": ["whole", "selective"], "default": "whole"})",
       "A selective WebSocket carries only the bids on the lots that you select"}};
  static constexpr Parameter kOfInvoice[]{{"invoice", kIntegerSchema},
                                          {"bidder"},
                                          {"language", R"({"type": "string", "enum": ["en", "de"], "default": "en"})"}};
  routes.push_back(
      {.method = "GET",
       .path = "/api/sales/{sale}",
       .access = Access::anyone,
       .summary = "Get a sale's current state, or stream its changes over a WebSocket",
       .handle = serve_board,
       .reply = json_body("SaleBoard"),
       .parameters = kOfBoard,
       .weight = kWeightOfBoard,
       .description = "Each WebSocket message contains only the fields that changed. The server sends one at least "
                      "every 5 seconds. Merge lots, views, notes, likes and lines by key. Replace every other field."});
  routes.push_back({.method = "GET",
                    .path = "/api/sales/{sale}/pictures/{hash}",
                    .access = Access::anyone,
                    .summary = "Get a picture by a lot's picture_hash",
                    .handle = serve_picture,
                    .reply = {"image/*"}});
  routes.push_back(
      {.method = "GET",
       .path = "/api/sales/{sale}/invoices/{invoice}/document",
       .access = Access::login,
       .summary = "Get your invoice or credit note as a printable page; staff can get any with an empty bidder",
       .handle = [](const Call& call) { serve_invoice(call.link(), call.named, call.visit); },
       .reply = {"text/html"},
       .parameters = kOfInvoice,
       .weight = kWeightOfBoard});
  routes.push_back({.method = "GET",
                    .path = "/api/lot-fields",
                    .access = Access::anyone,
                    .summary = "List the fields that a lot's page shows as its details",
                    .handle = [](const Call& call) { call.visit->answer(json_response(lot_details_json())); },
                    .reply = json_body("LotFields"),
                    .tag = "Sales"});
}

/// The option --house decides who may use the cluster page, so the router cannot check the role.
void serve_house(const Call& call, void (ClusterPage::*answer)(const Visit&)) {
  ClusterPage* const house = call.services.house;
  if (!house)
    return call.visit->answer(refusal(404, "not_found",
                                      "the cluster page is disabled; restart gavel-web with --house staff",
                                      "feature_disabled"_code));
  const Task go_on = [house, answer, visit = call.visit] { (house->*answer)(visit); };
  if (call.services.options.house != "staff" || !call.services.link) return go_on();
  require_staff(call.link(), call.visit, Access::admin, go_on);
}

void add_house_routes(Routes& routes) {
  routes.push_back({.method = "GET",
                    .path = "/api/house",
                    .access = Access::login,
                    .summary = "Get the cluster's state, or stream its changes over a WebSocket",
                    .handle = [](const Call& call) { serve_house(call, &ClusterPage::board); },
                    .reply = json_body("HouseBoard"),
                    .weight = kWeightOfBoard,
                    .needs_cluster = false});
  routes.push_back({.method = "POST",
                    .path = "/api/house/faults",
                    .access = Access::login,
                    .summary = "Inject a fault into a node, or clear its faults",
                    .handle = [](const Call& call) { serve_house(call, &ClusterPage::fault); },
                    .request = json_body("Fault"),
                    .reply = json_body("FaultResult"),
                    .needs_cluster = false});
}

}  // namespace

const Routes& all_routes() {
  static const Routes kAll = [] {
    Routes routes = request_routes(forward_request);
    for (const auto add :
         {add_session_routes, add_server_routes, add_sale_routes, add_house_routes, ProfileCache::add_routes,
          Pages::add_routes, add_sale_list_route, add_lot_routes, add_search_route, add_lot_search_route,
          add_account_routes, add_crawler_routes, add_total_routes, add_download_routes, add_upload_routes,
          add_document_routes, add_person_routes, add_webhook_route, add_office_routes})
      add(routes);
    return routes;
  }();
  return kAll;
}

}  // namespace gavel::web
