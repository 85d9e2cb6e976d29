#include "client/web/storefront/profile.hpp"

#include <algorithm>

#include "client/web/api/json.hpp"
#include "client/web/files.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::web {
namespace {

void serve_profile(const Call& call) {
  call.services.profile.when_read([call] { call.visit->answer(json_response(call.services.profile.json())); });
}

void serve_house_colour(const Call& call) {
  call.services.profile.when_read([call] {
    const std::string& colour = call.services.profile.profile().colour;
    call.visit->answer(revalidated("text/css; charset=utf-8", colour.empty() ? "" : ":root{--house:" + colour + "}\n"));
  });
}

}  // namespace

ProfileCache::ProfileCache(Loop& loop, Link* link) : link_(link), patience_(loop, [this] { release(); }) {
  when_read([] {});
}

void ProfileCache::when_read(Task task) {
  const TimePoint now = bus::steady_now();
  if (!link_ || now < fresh_until_) return task();
  waiting_.push_back(std::move(task));
  patience_.within(500ms);
  if (std::exchange(reading_, true)) return;
  read_shop();
  read_currency();
  link_->look(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskHouseProfile{}), {},
              [this, now](const client::Outcome& outcome) {
                if (auto answer = answer_in<directory::HouseProfileNow, directory::Answer>(outcome))
                  profile_ = std::move(answer->profile);
                json_.clear();
                reading_ = false;
                fresh_until_ = now + 1s;
                finish_read();
              });
}

void ProfileCache::read_shop() {
  if (std::exchange(reading_shop_, true)) return;
  const auto finish = [this](std::string_view state) {
    shop_ = state;
    reading_shop_ = false;
    finish_read();
  };
  link_->find_standing(requests::Group::products, false, [this, finish](const auto& group) {
    if (!group) return finish(shop_);
    link_->look(*group, wire::encode_as<products::Question>(products::AskCategories{}), {},
                [this, finish](const client::Outcome& outcome) {
                  const auto found = answer_in<products::Categories, products::Answer>(outcome);
                  finish(!found ? shop_ : found->categories.empty() ? "empty" : "open");
                });
  });
}

void ProfileCache::read_currency() {
  if (std::exchange(reading_currency_, true)) return;
  link_->look(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskSaleSummaries{}), {},
              [this](const client::Outcome& outcome) {
                const auto found = answer_in<directory::SaleSummaries, directory::Answer>(outcome);
                if (!found || found->sales.empty()) return read_usual_currency();
                const Currency first = found->sales.front().hammer.currency;
                const auto differs = [first](const auto& sale) { return sale.hammer.currency != first; };
                if (std::ranges::any_of(found->sales, differs)) return read_usual_currency();
                currency_ = first;
                reading_currency_ = false;
                finish_read();
              });
}

void ProfileCache::read_usual_currency() {
  link_->look(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskHouseRules{}), {},
              [this](const client::Outcome& outcome) {
                if (const auto settings = answer_in<directory::HouseRulesNow, directory::Answer>(outcome))
                  currency_ = settings->rules.limit.currency;
                reading_currency_ = false;
                finish_read();
              });
}

void ProfileCache::finish_read() {
  if (!reading_ && !reading_shop_ && !reading_currency_) release();
}

void ProfileCache::release() {
  for (const Task& task : std::exchange(waiting_, {})) task();
}

std::string ProfileCache::logo_address(std::string_view size) const {
  return profile_.logo ? ("/api/profile/logo/" + in_hex(profile_.logo->hash) + '/').append(size) : "";
}

const std::string& ProfileCache::json() {
  if (!json_.empty()) return json_;
  Json json;
  json["name"] = profile_.name;
  json["tagline"] = profile_.tagline;
  json["colour"] = profile_.colour;
  json["address"] = profile_.address;
  json["email"] = profile_.email;
  json["phone"] = profile_.phone;
  json["logo"] = logo_address("small");
  json["pages"] = Json::array();
  if (!profile_.legal.empty()) json["pages"].push_back("legal");
  if (!profile_.privacy.empty()) json["pages"].push_back("privacy");
  return json_ = text_of(json);
}

void ProfileCache::add_routes(Routes& routes) {
  routes.push_back({.method = "GET",
                    .path = "/api/profile",
                    .access = Access::anyone,
                    .summary = "Get the house's name, logo, colour and contact details",
                    .handle = serve_profile,
                    .reply = json_body("HouseProfile"),
                    .needs_cluster = false,
                    .tag = "Site"});
  routes.push_back({.method = "GET",
                    .path = "/house.css",
                    .access = Access::anyone,
                    .handle = serve_house_colour,
                    .needs_cluster = false});
}

}  // namespace gavel::web
