// Uploads a single photograph, and checks that the cluster and this machine can handle photographs.
#include <algorithm>

#include "client/cli/site/photo_import.hpp"
#include "client/cli/site/site_commands.hpp"
#include "client/photo/storing.hpp"
#include "client/remote/node_answers.hpp"

namespace gavel::cli {
namespace {

bool is_upgraded(Context& context) {
  const wire::StatusReport report = need(report_of(context.cluster().connection()));
  return std::ranges::any_of(report.groups, [](const wire::GroupStatus& status) {
    return status.group == kDirectoryGroup && status.level >= sale::SetPhotos::kSince;
  });
}

}  // namespace

void require_upgraded_cluster(Context& context) {
  if (!is_upgraded(context)) fail_with(Exit::rejected, std::string("the cluster cannot do this yet: ") + kNotUpgraded);
}

std::string obstacle_to_photos(Context& context) {
  if (!is_upgraded(context)) return kNotUpgraded;
  return photo::can_scale() ? std::string() : std::string(photo::kNeedsVips);
}

void require_photos(Context& context) {
  if (const std::string obstacle = obstacle_to_photos(context); !obstacle.empty())
    fail_with(Exit::rejected, "cannot add photographs: " + obstacle);
}

Result<Photo> try_upload_photo(Context& context, const std::string& file, std::vector<files::Receipt>& receipts,
                               bool keep_transparency) {
  require_photos(context);
  const auto scaled = photo::scale(file, file, {.keep_transparency = keep_transparency});
  if (!scaled) return tl::unexpected(scaled.error());
  FileClient files(context.cluster().settings());
  return need(photo::store(files, *scaled, file, receipts));
}

Photo upload_photo(Context& context, const std::string& file, std::vector<files::Receipt>& receipts,
                   bool keep_transparency) {
  auto photo = try_upload_photo(context, file, receipts, keep_transparency);
  if (!photo)
    fail_with(photo.error().code == ErrorCode::not_found ? Exit::not_found : Exit::rejected,
              harmless(photo.error().message));
  return *std::move(photo);
}

}  // namespace gavel::cli
