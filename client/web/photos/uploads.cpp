// Accepts photographs. The server checks the visitor's role before it reads the body, and writes the body to a
// temporary file. A worker thread scales and stores it. Only then does a command add the photograph to its owner.
#include <algorithm>
#include <system_error>
#include <utility>

#include "client/house/office/import/photo_names.hpp"
#include "client/house/photo/storing.hpp"
#include "client/remote/call.hpp"
#include "client/web/api/calls.hpp"
#include "client/web/api/log_in.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/photos/photo_routes.hpp"
#include "client/web/photos/store_access.hpp"
#include "client/web/photos/temporary_file.hpp"
#include "client/web/photos/workers.hpp"
#include "client/web/reader.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::web {
namespace {

/// This bounds the temporary files, and the queue of the workers.
constexpr long kMostUploads = 16;
constexpr std::size_t kWeightOfUpload = 20;

struct UploadedPhoto {
  Photo photo = {};
  GAVEL_FIELDS(photo);
};

struct Upload {
  using Command = std::function<Bytes(const Photo&, const std::vector<files::Receipt>&)>;

  Seat seat;
  std::string name;
  std::vector<std::uint32_t> folders;
  wire::Visitor visitor;
  TemporaryFile file;
  // The worker sets these.
  Photo photo;
  std::vector<files::Receipt> receipts;
  std::optional<Response> refused;
};

/// Runs on a worker thread.
void scale_and_store(Upload& upload, const cli::Settings& settings, bool is_logo) {
  if (!photo::can_scale()) {
    upload.refused =
        refusal(501, "refused", "this web server cannot accept photographs: " + std::string(photo::kNeedsVips),
                "vips_missing"_code);
    return;
  }
  const auto scaled = photo::scale(upload.file.path(), upload.name, {.keep_transparency = is_logo});
  if (!scaled && scaled.error().code == ErrorCode::io) {
    upload.refused = refusal(503, "unavailable", scaled.error().message);
    return;
  }
  if (!scaled) {
    const bool too_large = scaled.error().code == ErrorCode::too_large;
    upload.refused = refusal(too_large ? 413 : 422, too_large ? "too_large" : "bad_photo", scaled.error().message);
    return;
  }
  auto stored = photo::store(file_client(settings, upload.visitor), *scaled, upload.name, upload.receipts);
  if (stored)
    upload.photo = *std::move(stored);
  else
    upload.refused = store_refusal("cannot store " + upload.name, stored.error());
  upload.photo.folders = upload.folders;
}

class Uploads {
 public:
  Uploads(Loop& loop, Link& link, cli::Settings settings)
      : link_(link),
        settings_(std::move(settings)),
        workers_(loop, std::clamp(std::thread::hardware_concurrency() / 2, 1U, 4U)) {}

  void to_sale(const Fields& named, const Visit& visit) {
    find_sale(link_, visit, named.at("sale"), or_refuse(visit, [this, named, visit](const Reader& reader) {
                named.contains("lot") ? to_lot(reader, named.at("lot"), visit) : to_cover(reader, visit);
              }));
  }

  void to_logo(const Visit& visit) {
    receive(kDirectoryGroup, visit, [](const Photo& photo, const std::vector<files::Receipt>& receipts) {
      return wire::encode_as<directory::Command>(directory::SetHouseProfile{.logo = photo, .receipts = receipts});
    });
  }

  void to_item(const Fields& named, const Visit& visit) {
    const std::uint64_t item = number_in(named.at("item")).value_or(0);
    find_session(link_, visit->request, or_refuse(visit, [this, item, visit](const customers::SessionNow& session) {
                   link_.find_standing(requests::Group::products, false,
                                       or_refuse(visit, [this, item, visit, session](GroupId shop) {
                                         to_own_item(shop, item, session, visit);
                                       }));
                 }));
  }

 private:
  void to_lot(const Reader& reader, const std::string& lot, const Visit& visit) {
    reader.story(lot, or_refuse(visit, [this, group = reader.group, visit](const StoryAt& story) {
                   receive(group, visit,
                           [number = story.number, id = visit->request.query["lot_id"]](
                               const Photo& photo, const std::vector<files::Receipt>& receipts) {
                             sale::SetPhotos command{number, {photo}, true};
                             command.lot_id = id;
                             command.receipts = receipts;
                             return wire::encode_as<sale::Command>(command);
                           });
                 }));
  }

  void to_cover(const Reader& reader, const Visit& visit) {
    receive(reader.group, visit, [](const Photo& photo, const std::vector<files::Receipt>& receipts) {
      sale::SetPresentation command;
      command.cover = photo;
      command.receipts = receipts;
      return wire::encode_as<sale::Command>(command);
    });
  }

  void to_own_item(GroupId shop, std::uint64_t item, const customers::SessionNow& session, const Visit& visit) {
    const LogIn log_in = LogIn::of(visit->request).value_or(LogIn{});
    const auto add = [log_in, item](const Photo& photo, const std::vector<files::Receipt>& receipts) {
      products::SetItemPhotos command{{log_in.account, {log_in.id}}, item, {photo}, true};
      command.receipts = receipts;
      return wire::encode_as<products::Command>(command);
    };
    Reader{&link_, shop}.ask(
        wire::encode_as<products::Question>(products::AskItem{item}),
        [this, shop, session, visit, add](const client::Outcome& outcome) {
          const auto now = answer_in<products::ItemNow, products::Answer>(outcome);
          if (!now)
            return visit->answer(is_outage(outcome) ? refusal_for(outcome)
                                                    : refusal(404, "unknown_item", "item not found in the shop"));
          if (now->item.seller != session.account && session.profile.role != shop::AccountRole::house)
            return visit->answer(refusal(403, "not_yours", "only the item's seller can add photographs to it"));
          receive(shop, visit, add);
        });
  }

  void receive(GroupId group, const Visit& visit, const Upload::Command& command) {
    if (media_type(visit->request.header("content-type")).starts_with("multipart/"))
      return visit->answer(refusal(415, "malformed",
                                   "multipart uploads are not supported; send the file itself as the body",
                                   "content_type_invalid"_code));
    if (seats_.use_count() > kMostUploads)
      return visit->answer(refusal(429, "busy", "too many uploads are in progress; retry in a moment"));
    const auto upload = std::make_shared<Upload>();
    upload->seat = seats_;
    upload->name =
        visit->request.query["name"].empty() ? "photograph" : visit->request.query["name"].substr(0, kMaxPhotoName);
    upload->folders = office::folders_of(visit->request.query["path"]);
    upload->visitor = visitor_of(visit->request);
    const auto write = [upload, visit](std::string_view piece) {
      upload->file.append(piece);
      if (const int error = upload->file.error())
        visit->answer(refusal(507, "refused",
                              "cannot write " + upload->name + " to a temporary file: " +
                                  std::generic_category().message(error) + "; check TMPDIR on the web server",
                              "temporary_file_failed"_code));
    };
    const auto process = [this, upload, group, visit, command] {
      workers_.run([this, upload, group] { scale_and_store(*upload, settings_, group == kDirectoryGroup); },
                   [this, upload, group, visit, command] { attach(upload, group, visit, command); });
    };
    visit->receive(
        photo::kMaxFileBytes,
        refusal(413, "too_large",
                upload->name + " is too large: the limit is " + std::to_string(photo::kMaxFileBytes >> 20U) + " MB"),
        write, process);
  }

  void attach(const std::shared_ptr<Upload>& upload, GroupId group, const Visit& visit,
              const Upload::Command& command) {
    if (upload->refused) return visit->answer(*upload->refused);
    call_for(link_,
             {upload->visitor, {0, group, wire::CallKind::command, {}, {}, command(upload->photo, upload->receipts)}},
             [this, upload, group, visit, command](const client::Outcome& outcome) {
               const auto refused = refusal_of_command(outcome);
               // Below Feature::photo_folders, a sale stores the photograph only without them.
               if (refused && cli::may_be_unknown_request(outcome) && !std::exchange(upload->photo.folders, {}).empty())
                 return attach(upload, group, visit, command);
               visit->answer(refused.value_or(json_response(json_of(UploadedPhoto{upload->photo}))));
             });
  }

  Link& link_;
  const cli::Settings settings_;
  Seat seats_ = std::make_shared<int>();
  Workers workers_;
};

Uploads& uploads_of(const Call& call) {
  return call.services.state<Uploads>(call.services.loop, call.link(), call.services.settings);
}

constexpr Parameter kFileName{"name", kStringSchema, "The file's name"};

Route upload_route(std::string_view path, Access access, std::string_view summary, Handler handle) {
  static constexpr Parameter kName[]{kFileName};
  return {
      .method = "POST",
      .path = path,
      .access = access,
      .summary = summary,
      .handle = handle,
      .request = kAnyFile,
      .reply = json_body<UploadedPhoto>(),
      .parameters = kName,
      .weight = kWeightOfUpload,
      .streams = true,
      .description = "The body is a JPEG, PNG, GIF, WebP, TIFF, HEIC or AVIF file of up to 50 MB and 100 megapixels."};
}

}  // namespace

void add_upload_routes(Routes& routes) {
  const Handler to_sale = [](const Call& call) { uploads_of(call).to_sale(call.named, call.visit); };
  const Handler to_logo = [](const Call& call) { uploads_of(call).to_logo(call.visit); };
  const Handler to_item = [](const Call& call) { uploads_of(call).to_item(call.named, call.visit); };
  routes.push_back(
      upload_route("/api/sales/{sale}/lots/{lot}/photos", Access::admin, "Add a photograph to a lot", to_sale));
  static constexpr Parameter kOfLot[]{
      kFileName,
      {"lot_id", kStringSchema, "Fail unless the lot still has this ID"},
      {"path", kStringSchema, "The file's path, beginning with the chosen folder, for `imported-photos`"}};
  routes.back().parameters = kOfLot;
  routes.push_back(upload_route("/api/sales/{sale}/cover", Access::admin, "Set the sale's cover", to_sale));
  routes.push_back(upload_route("/api/settings/logo", Access::admin, "Set the house's logo", to_logo));
  routes.push_back(upload_route("/api/shop/items/{item}/photos", Access::login,
                                "Add a photograph to an item that you sell", to_item));
}

}  // namespace gavel::web
