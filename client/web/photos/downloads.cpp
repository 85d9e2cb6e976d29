// Serves photographs from the file store. An address names the photograph's owner, and the cache is consulted only
// after the owner has confirmed the photograph. So a hash alone never gives access to a file.
#include "client/web/api/json.hpp"
#include "client/web/options.hpp"
#include "client/web/photos/file_cache.hpp"
#include "client/web/photos/photo_routes.hpp"
#include "client/web/photos/store_access.hpp"
#include "client/web/photos/workers.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/profile.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::web {
namespace {

constexpr std::size_t kDownloadThreads = 4;
constexpr std::size_t kMostDownloads = 1'024;
/// A photograph that was removed from its owner may be served for this long.
constexpr Duration kOwnershipAge = 1min;
/// A browser has only six connections, so pictures from a store that hangs would keep its bids waiting.
constexpr Duration kLongestStall = 3s;

Response photo_not_found() {
  return refusal(404, "not_found", "photograph not found; use the hash of a photograph, and small, medium or large",
                 "unknown_photo"_code);
}

class Downloads {
 public:
  Downloads(Loop& loop, Link& link, cli::Settings settings, std::size_t cache_bytes)
      : link_(link),
        settings_(std::move(settings)),
        cache_(cache_bytes),
        stall_timer_(loop, [this] { check_stall(); }),
        workers_(loop, kDownloadThreads) {}

  void of_sale(const Reader& reader, const Fields& named, const Visit& visit) {
    const auto finder = [](const client::Outcome& outcome, const Bytes& /*hash*/) -> std::optional<Photo> {
      auto found = answer_in<sale::PhotoFound, sale::Answer>(outcome);
      return found ? std::optional(std::move(found->photo)) : std::nullopt;
    };
    confirm(reader, wire::encode_as<sale::Question>(sale::AskPhoto{hash_in(named)}), finder, {reader.group}, named,
            visit);
  }

  void of_item(GroupId shop, const Fields& named, const Visit& visit) {
    const auto finder = [](const client::Outcome& outcome, const Bytes& hash) -> std::optional<Photo> {
      if (const auto found = answer_in<products::ItemPhotos, products::Answer>(outcome))
        for (const products::ItemGallery& gallery : found->items)
          for (const Photo& photo : gallery.photos)
            if (photo.hash == hash || photo.hash == photo_id(hash)) return photo;
      return {};
    };
    const std::uint64_t item = number_in(named.at("item")).value_or(0);
    confirm({&link_, shop}, wire::encode_as<products::Question>(products::AskItemPhotos{{item}}), finder,
            {shop, std::to_string(item)}, named, visit);
  }

  void of_house(const std::optional<Photo>& logo, const Fields& named, const Visit& visit) {
    if (!logo || (logo->hash != hash_in(named) && logo->hash != photo_id(hash_in(named))))
      return visit->answer(photo_not_found());
    serve(*logo, named.at("size"), {kDirectoryGroup}, {}, visit);
  }

 private:
  using Loaded = std::function<void(const SharedBytes&, const cli::ClusterError&)>;
  struct Download {
    SharedBytes content;
    cli::ClusterError error;
  };

  static Bytes hash_in(const Fields& named) { return from_hex(named.at("hash")).value_or(""); }

  void confirm(const Reader& reader, const Bytes& question,
               std::optional<Photo> (*finder)(const client::Outcome&, const Bytes&), const files::Owner& owner,
               const Fields& named, const Visit& visit) {
    const Bytes hash = hash_in(named);
    if (hash.size() != files::kHashBytes) return visit->answer(photo_not_found());
    reader.look_current(
        question, reader.archived ? Reader::kArchiveAge : kOwnershipAge,
        [finder, hash](const client::Outcome& outcome) { return finder(outcome, hash).has_value(); },
        [this, finder, hash, owner, staff = reader.visitor, size = named.at("size"),
         visit](const client::Outcome& outcome) {
          if (const auto photo = finder(outcome, hash)) return serve(*photo, size, owner, staff, visit);
          visit->answer(is_outage(outcome) ? refusal_for(outcome) : photo_not_found());
        });
  }

  void serve(const Photo& photo, const std::string& size, const files::Owner& owner,
             const std::optional<wire::Visitor>& staff, const Visit& visit) {
    if (size != "small" && size != "medium" && size != "large") return visit->answer(photo_not_found());
    const Bytes& hash = (size == "small" ? photo.small : size == "medium" ? photo.medium : photo.large).hash;
    const Response found{200,
                         {photo.type == "image/png" ? "image/png" : "image/jpeg", {}},
                         {{"ETag", '"' + in_hex(hash) + '"'},
                          {"Cache-Control", staff ? "private, no-cache" : "public, max-age=31536000, immutable"}}};
    load(hash, owner, staff, [visit, found](const SharedBytes& content, const cli::ClusterError& error) {
      if (!content) return visit->answer(store_refusal("cannot read the photograph", error));
      visit->answer({200, {found.content.type, content}, found.headers});
    });
  }

  void load(const Bytes& hash, const files::Owner& owner, const std::optional<wire::Visitor>& staff, Loaded loaded) {
    if (const SharedBytes cached = cache_.find(hash)) return loaded(cached, {});
    if (waiting_.size() >= kMostDownloads && !waiting_.contains(hash))
      return loaded({}, {cli::ErrorKind::unavailable, "too many files are being read; retry in a moment"});
    if (waiting_.empty()) progress_at_ = bus::steady_now();
    if (is_stalled()) return loaded({}, stall_error());
    stall_timer_.within(kLongestStall);
    const auto [waiting, is_new] = waiting_.try_emplace(hash);
    waiting->second.push_back(std::move(loaded));
    if (!is_new) return;
    const auto download = std::make_shared<Download>();
    workers_.run(
        [this, download, hash, owner, staff] {
          auto file = file_client(settings_, staff).get(owner, hash);
          if (file)
            download->content = share(*std::move(file));
          else
            download->error = file.error();
        },
        [this, download, hash] {
          if (download->content) cache_.add(hash, download->content);
          if (download->content || download->error.kind != cli::ErrorKind::unavailable)
            progress_at_ = bus::steady_now();
          const auto all = waiting_.extract(hash);
          for (const Loaded& one : all.mapped()) one(download->content, download->error);
        });
  }

  static cli::ClusterError stall_error() {
    return {cli::ErrorKind::unavailable, "the file store does not respond; retry in a moment"};
  }

  bool is_stalled() const { return bus::steady_now() >= progress_at_ + kLongestStall; }

  /// Fails the waiting requests if no download has finished for a while. The downloads continue, and fill the cache.
  void check_stall() {
    if (waiting_.empty()) return;
    if (!is_stalled()) return stall_timer_.within(progress_at_ + kLongestStall - bus::steady_now());
    std::vector<Loaded> failed;
    for (auto& [hash, waiting] : waiting_) std::ranges::move(std::exchange(waiting, {}), std::back_inserter(failed));
    for (const Loaded& one : failed) one({}, stall_error());
  }

  Link& link_;
  const cli::Settings settings_;
  FileCache cache_;
  std::map<Bytes, std::vector<Loaded>> waiting_;
  TimePoint progress_at_ = kLongAgo;  ///< When the store last responded, or downloads began.
  Timer stall_timer_;
  Workers workers_;
};

Downloads& downloads_of(const Call& call) {
  const std::size_t cache_bytes = std::size_t{call.services.options.photo_cache} << 20U;
  return call.services.state<Downloads>(call.services.loop, call.link(), call.services.settings, cache_bytes);
}

void serve_sale_photo(const Call& call) {
  const auto serve = [call](const Reader& reader) { downloads_of(call).of_sale(reader, call.named, call.visit); };
  find_sale(call.link(), call.visit, call.named.at("sale"), or_refuse(call.visit, serve));
}

void serve_item_photo(const Call& call) {
  const auto serve = [call](GroupId shop) { downloads_of(call).of_item(shop, call.named, call.visit); };
  call.link().find_standing(requests::Group::products, false, or_refuse(call.visit, serve));
}

void serve_logo(const Call& call) {
  call.services.profile.when_read(
      [call] { downloads_of(call).of_house(call.services.profile.profile().logo, call.named, call.visit); });
}

}  // namespace

void add_download_routes(Routes& routes) {
  static constexpr Parameter kSize[]{{"size", R"({"type": "string", "enum": ["small", "medium", "large"]})"}};
  constexpr Payload kPicture{"image/jpeg, image/png"};
  routes.push_back({.method = "GET",
                    .path = "/api/sales/{sale}/photos/{hash}/{size}",
                    .access = Access::anyone,
                    .summary = "Get a photograph of a lot, or the sale's cover",
                    .handle = serve_sale_photo,
                    .reply = kPicture,
                    .parameters = kSize,
                    .operation_id = "getSalesPhoto"});
  routes.push_back({.method = "GET",
                    .path = "/api/shop/items/{item}/photos/{hash}/{size}",
                    .access = Access::anyone,
                    .summary = "Get a photograph of an item",
                    .handle = serve_item_photo,
                    .reply = kPicture,
                    .parameters = kSize,
                    .operation_id = "getShopItemsPhoto"});
  routes.push_back({.method = "GET",
                    .path = "/api/profile/logo/{hash}/{size}",
                    .access = Access::anyone,
                    .summary = "Get the house's logo",
                    .handle = serve_logo,
                    .reply = kPicture,
                    .parameters = kSize,
                    .tag = "Site",
                    .operation_id = "getProfileLogo"});
}

}  // namespace gavel::web
