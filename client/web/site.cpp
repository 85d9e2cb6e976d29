#include "client/web/site.hpp"

#include "client/web/api/calls.hpp"
#include "client/web/search/routes.hpp"
#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

std::optional<Response> charge_for_route(Door& door, TimePoint now, const Request& request, const Route& route) {
  if (route.access == Access::anyone && route.reply.media_types.starts_with("image/"))
    return door.charge_photo(now, request);
  return door.charge(now, request, route.weight + request.body.size() / 1024);
}

}  // namespace

Site::Site(const WebOptions& options, Loop& loop, Door& door, Link* link, ClusterPage* house)
    : door_(door),
      base_(options.base_path),
      files_(options.pages),
      profile_(loop, link),
      pages_(loop, link, files_, profile_),
      services_{options, for_visitors(options.settings), loop, door, link, house, profile_, pages_} {
  for (const Route& route : all_routes())
    if (link || !route.needs_cluster) routes_[split(route.path, '/').size()].push_back(route);
  if (link && !options.search_index.empty()) prepare_lot_search(services_);
}

/// A proxy may have removed the base path already.
std::vector<std::string> Site::without_base(std::vector<std::string> path) const {
  const auto base = split(base_, '/');
  if (path.size() >= base.size() && std::equal(base.begin(), base.end(), path.begin()))
    path.erase(path.begin(), path.begin() + std::ssize(base));
  return path;
}

std::span<const Route> Site::routes_for(const std::vector<std::string>& path) const {
  const auto found = routes_.find(path.size());
  return found == routes_.end() ? std::span<const Route>() : found->second;
}

bool Site::streams(const Request& request) const {
  const auto is_upload = [&](const std::vector<std::string>& path) {
    return std::ranges::any_of(routes_for(path), [&](const Route& route) {
      return route.streams && route.method == request.method && route.match(path);
    });
  };
  return base_.empty() ? is_upload(request.path) : is_upload(without_base(request.path));
}

void Site::handle(const Visit& visit) {
  const TimePoint now = bus::steady_now();
  Request& request = visit->request;
  request.base = base_;
  request.path = without_base(std::move(request.path));
  if (auto refused = door_.check(now, *visit)) return visit->answer(*std::move(refused));
  if (!services_.link && request.path.empty()) return visit->answer({302, {}, {{"Location", base_ + "/house"}}});
  if (request.method == "GET")
    if (auto file = files_.asset(request.path)) return visit->answer(*std::move(file));
  std::string allowed;
  for (const Route& route : routes_for(request.path)) {
    auto named = route.match(request.path);
    if (!named) continue;
    allowed.append(allowed.empty() ? "" : ", ").append(route.method);
    if (route.method != request.method) continue;
    if (auto refused = charge_for_route(door_, now, request, route)) return visit->answer(*std::move(refused));
    const Call call{services_, route, *std::move(named), visit};
    if (route.access < Access::clerk) return route.handle(call);
    return require_staff(call.link(), visit, route.access, [call] { call.route.handle(call); });
  }
  if (allowed.empty() && request.method == "GET" && request.path.front() != "api") {
    auto refused = door_.charge(now, request, 1);
    return refused ? visit->answer(*std::move(refused)) : pages_.not_found(visit);
  }
  if (allowed.empty())
    return visit->answer(refusal(404, "not_found",
                                 "path not found; the web UI is at /, and /api/openapi.json lists the API endpoints",
                                 "unknown_path"_code));
  visit->headers["Allow"] = allowed;
  visit->answer(refusal(405, "malformed", "method not allowed; use " + allowed, "method_not_allowed"_code));
}

}  // namespace gavel::web
