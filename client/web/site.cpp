#include "client/web/site.hpp"

#include "client/office/lot_fields.hpp"
#include "client/web/api/calls.hpp"
#include "client/web/api/documents.hpp"
#include "client/web/api/openapi.hpp"
#include "client/web/customer/routes.hpp"
#include "client/web/office/tasks.hpp"
#include "client/web/photos/photo_routes.hpp"
#include "client/web/storefront/routes.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/shop/desk.hpp"

namespace gavel::web {
namespace {

/// A setup token can be guessed, so a sign-up that has one is limited like a login.
bool is_plain_sign_up(const Operation& operation, const Request& request) {
  if (operation.kind != desk::SignUp::kKind && operation.kind != desk::Enrol::kKind) return false;
  const auto body = body_of(request);
  return body && !body->contains("setup_token");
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

}  // namespace

Site::Site(const WebOptions& options, Loop& loop, Door& door, Link* link, House* house)
    : door_(door),
      base_(options.base_path),
      files_(options.pages),
      profile_(loop, link),
      pages_(loop, link, files_, profile_),
      sign_ups_(loop) {
  routes_.push_back({"GET", "/api/openapi.json",
                     [document = compressed(kJson, share(openapi_document(base_)))](const Fields&, const Visit& visit) {
                       visit->answer({200, document});
                     }});
  routes_.push_back({"GET", "/api/health", [link, sees = options.house](const Fields&, const Visit& visit) {
                       const bool linked = !link || link->connection().client().welcomed();
                       visit->answer(linked ? json_response(text_of({{"house", sees}}))
                                            : refusal(503, "unavailable", "this web server cannot reach any node"));
                     }});
  profile_.add_routes(routes_);
  pages_.add_routes(routes_);
  if (link) add_cluster(options, loop, *link);
  add_house(house, options.house == "staff" ? link : nullptr);
}

void Site::add_cluster(const WebOptions& options, Loop& loop, Link& link) {
  Sales& sales = sales_.emplace(loop, link);
  for (const auto add : {add_sale_list_route, add_lot_routes, add_search_route, add_account_routes, add_crawler_routes,
                         add_total_routes})
    add(routes_, link);
  const cli::Settings settings = for_visitors(options.settings);
  add_download_routes(routes_, loop, link, profile_, settings, std::size_t{options.photo_cache} << 20U);
  add_upload_routes(routes_, loop, link, settings);
  add_document_routes(routes_, loop, link, settings);
  add_person_routes(routes_, link, profile_);
  add_office_routes(routes_, loop, link, settings);
  routes_.push_back({"GET", "/api/sales/{sale}",
                     [&](const Fields& named, const Visit& visit) { sales.board(named.at("sale"), visit); },
                     kWeightOfBoard});
  routes_.push_back({"GET", "/api/sales/{sale}/pictures/{hash}", [&](const Fields& named, const Visit& visit) {
                       sales.picture(named.at("sale"), named.at("hash"), visit);
                     }});
  routes_.push_back({"GET", "/api/sales/{sale}/invoices/{invoice}/document",
                     [&](const Fields& named, const Visit& visit) { serve_invoice(link, named, visit); },
                     kWeightOfBoard});
  routes_.push_back({"GET", "/api/lot-fields",
                     [](const Fields&, const Visit& visit) { visit->answer(json_response(lot_details_json())); }});
  for (const Scope& scope : kScopes)
    routes_.push_back({"POST", std::string(scope.path) + "/sessions",
                       [&](const Fields& named, const Visit& visit) { open_session(link, scope, named, visit); },
                       kWeightOfBoard});
  for (const auto* table : {&operations(), &office_operations()})
    for (const Operation& operation : *table)
      routes_.push_back({operation.method(), operation.path,
                         [&](const Fields& named, const Visit& visit) { serve(link, operation, named, visit); }});
}

void Site::serve(Link& link, const Operation& operation, const Fields& named, const Visit& visit) {
  if (is_plain_sign_up(operation, visit->request)) {
    if (auto refused = door_.charge_sign_up(bus::steady_now(), visit->request))
      return visit->answer(*std::move(refused));
    return sign_ups_.add(visit, [&link, &operation](const Visit& turn) { carry_out(link, operation, {}, turn); });
  }
  if (operation.manner == Manner::password || operation.has_field("password"))
    if (auto refused = door_.charge_password(bus::steady_now(), visit->request))
      return visit->answer(*std::move(refused));
  if (operation.scope.path == kLikesScope.path) return like_lot(link, operation, named, visit);
  if (operation.kind == customers::WatchLot::kKind) return watch_lot(link, operation, named, visit);
  carry_out(link, operation, named, visit);
}

void Site::add_house(House* house, Link* of_staff) {
  const auto guarded = [house, of_staff](void (House::*answer)(const Visit&)) {
    return [=](const Fields&, const Visit& visit) {
      if (!house)
        return visit->answer(
            refusal(404, "not_found", "the cluster page is disabled; restart gavel-web with --house staff"));
      const Task go_on = [=] { (house->*answer)(visit); };
      of_staff ? if_of_house(*of_staff, visit, go_on) : go_on();
    };
  };
  routes_.push_back({"GET", "/api/house", guarded(&House::board), kWeightOfBoard});
  routes_.push_back({"POST", "/api/house/faults", guarded(&House::fault)});
}

/// A proxy may have removed the base path already.
std::vector<std::string> Site::without_base(std::vector<std::string> path) const {
  const auto base = split(base_, '/');
  if (path.size() >= base.size() && std::equal(base.begin(), base.end(), path.begin()))
    path.erase(path.begin(), path.begin() + std::ssize(base));
  return path;
}

bool Site::streams(const Request& request) const {
  return std::ranges::any_of(routes_, [&](const Route& route) {
    return route.streams && route.method == request.method && match(route.path, without_base(request.path));
  });
}

void Site::handle(const Visit& visit) {
  const TimePoint now = bus::steady_now();
  Request& request = visit->request;
  request.base = base_;
  request.path = without_base(std::move(request.path));
  if (auto refused = door_.check(now, *visit)) return visit->answer(*std::move(refused));
  if (!sales_ && request.path.empty()) return visit->answer({302, {}, {{"Location", base_ + "/house"}}});
  if (request.method == "GET")
    if (auto file = files_.asset(request.path)) return visit->answer(*std::move(file));
  std::string allowed;
  for (const Route& route : routes_) {
    const auto named = match(route.path, request.path);
    if (!named) continue;
    allowed.append(allowed.empty() ? "" : ", ").append(route.method);
    if (route.method != request.method) continue;
    if (auto refused = door_.charge(now, request, route.weight + request.body.size() / 1024))
      return visit->answer(*std::move(refused));
    return route.answer(*named, visit);
  }
  if (allowed.empty() && request.method == "GET" && request.path.front() != "api") {
    auto refused = door_.charge(now, request, 1);
    return refused ? visit->answer(*std::move(refused)) : pages_.not_found(visit);
  }
  if (allowed.empty())
    return visit->answer(
        refusal(404, "not_found", "path not found; the web UI is at /, and /api/openapi.json lists the API endpoints"));
  visit->headers["Allow"] = allowed;
  visit->answer(refusal(405, "malformed", "method not allowed; use " + allowed));
}

}  // namespace gavel::web
