// sale photos, lot photos, shop photos.
#include <algorithm>

#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/site/photo_import.hpp"
#include "client/cli/house/site/site_commands.hpp"
#include "client/cli/shop/shopping.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/remote/shop_items.hpp"
#include "common/base/numbers.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

/// Reads a list such as "3,1" as indexes into a list of `count` photographs.
std::vector<std::size_t> positions_in(const TypedWords& typed, const std::string& option, std::size_t count) {
  std::vector<std::size_t> positions;
  for (const std::string& word : sheet::split_at(typed[option], ", ")) {
    const std::size_t number = number_in<std::size_t>(word).value_or(0);
    if (number == 0 || number > count)
      fail_with(Exit::usage, option + ": there is no photograph " + gavel::quoted(word) +
                                 (count == 0 ? "" : "; use numbers from 1 to " + std::to_string(count)));
    if (std::ranges::count(positions, number - 1) > 0) fail_with(Exit::usage, option + ": " += word + " appears twice");
    positions.push_back(number - 1);
  }
  return positions;
}

/// Applies --first and --remove, whose numbers both refer to the present order.
Photos rearranged(const Photos& present, const TypedWords& typed) {
  std::vector<std::size_t> order = positions_in(typed, "--first", present.size());
  for (std::size_t i = 0; i < present.size(); ++i)
    if (std::ranges::count(order, i) == 0) order.push_back(i);
  for (const std::size_t removed : positions_in(typed, "--remove", present.size())) std::erase(order, removed);
  Photos photos;
  for (const std::size_t i : order) photos.push_back(present[i]);
  return photos;
}

void list_photos(Context& context, const Photos& photos) {
  Section section = sale_section("photos", "number name width height", "there are no photographs");
  section.rows = photo_rows(photos);
  context.output().list(section);
}

void change_lot_photos(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  const auto read = [&] { return need(opened.sale.call(sale::AskStory{address.lot})).lot; };
  const sale::LotEntry before = read();
  const Photos after = rearranged(before.photos, typed);
  if (typed.has("FILE")) require_photos();
  if (after.size() < before.photos.size() && !typed.has("--reason") && before.view.state != sale::State::planned)
    fail_with(Exit::usage, "the lot has opened, so removing a photograph requires --reason; the reason is public");
  need(save_lot_photos(opened.sale, address.lot, photo_changes(before.photos, after, {}), typed["--reason"]));
  PhotoCounts counts;
  if (const auto files = sheet::split_at(typed["FILE"], "\n"); !files.empty())
    counts = import_photos(context, opened,
                           {{.lot = address.lot, .files = {files.begin(), files.end()}, .append = true}}, {});
  list_photos(context, read().photos);
  if (after.size() < before.photos.size() && context.output().for_people())
    context.output().text(
        "The next import adds a removed photograph again, unless you take its file out of the folder.");
  if (!before.terms.picture.empty())
    context.output().text(harmless("The picture " + before.terms.picture +
                                   " is shown first. To remove it, run: gavel lot correct " + typed["LOT"] +
                                   " --picture none"));
  counts.require_success();
}

std::vector<LotFiles> files_for_lots(const std::filesystem::path& folder, const std::vector<sale::LotEntry>& catalogue,
                                     const std::vector<std::string>& lots) {
  std::vector<std::string> named;
  for (const sale::LotEntry& lot : catalogue)
    if (const auto& paths = lot.terms.picture_files) named.insert(named.end(), paths->begin(), paths->end());
  const office::PictureFiles files(list_picture_folder(folder, named, true));
  const office::PictureMatch match = files.match(catalogue);
  std::vector<LotFiles> wanted;
  for (const office::LotPictures& lot : match.lots) {
    if (!lot.ambiguous.empty())
      fail_with(Exit::rejected, harmless("nothing was imported. Lot " + lot.lot + ": " + lot.ambiguous.front().text()));
    if (!lot.files.empty()) wanted.push_back({.lot = lot.lot, .folder = folder});
    for (const std::size_t file : lot.files) wanted.back().files.push_back(folder / files.all()[file].path);
  }
  warn_of_unused_pictures(folder, files.all(), match.unused, lots);
  return wanted;
}

void import_folder(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  const std::vector<sale::LotEntry> catalogue = need(opened.sale.catalogue());
  std::vector<std::string> lots;
  for (const sale::LotEntry& lot : catalogue) lots.push_back(lot.terms.number);
  const std::vector<LotFiles> wanted = files_for_lots(typed["DIRECTORY"], catalogue, lots);
  if (wanted.empty())
    fail_with(Exit::not_found,
              harmless("no picture in " + typed["DIRECTORY"] + " is named after a lot of " + opened.id() +
                       (lots.empty() ? ". Import the lots first" : ". Use names such as " + lots.front() + ".jpg")));
  if (typed.has("--dry-run")) {
    Section section = sale_section("files", "lot file");
    for (const LotFiles& lot : wanted)
      for (const auto& file : lot.files)
        section.rows.push_back(SaleRow().text("lot", lot.lot).text("file", harmless(file.string())).row);
    return context.output().list(section);
  }
  require_photos();
  const PhotoCounts counts =
      import_photos(context, opened, wanted, typed.has("--reason") ? typed["--reason"] : "a photograph was replaced",
                    typed.has("--replace-photos"));
  context.output().record(SaleRow()
                              .text("sale", opened.id())
                              .count("added", counts.added)
                              .count("replaced", counts.replaced)
                              .count("unchanged", counts.unchanged)
                              .count("failed", counts.failed)
                              .row,
                          counts.summary());
  counts.require_success();
}

void change_item_photos(Context& context, const TypedWords& typed) {
  Shopping shopping(context);
  const products::ShopItem item =
      need(shopping.cluster().call(products::AskItem{typed.number("ITEM", INT64_MAX)})).item;
  const auto read = [&] { return need(photos_of(shopping.cluster(), item.id)); };
  const auto send = [&](const products::SetItemPhotos& set) { shopping.call(set, {Remedy::see_own_items}); };
  const Photos before = read();
  for (const PhotoChange& change : photo_changes(before, rearranged(before, typed), {}))
    send({shopping.by(), item.id, change.photos, change.append, {}, change.order, change.seen});
  PhotoCounts counts;
  for (const std::string& file : sheet::split_at(typed["FILE"], "\n")) {
    products::SetItemPhotos set{shopping.by(), item.id, {}, true};
    if (auto photo = try_upload_photo(context, file, set.receipts)) {
      set.photos = {*std::move(photo)};
      send(set);
    } else {
      std::cerr << "gavel: " << harmless(photo.error().message) << '\n';
      ++counts.failed;
    }
  }
  list_photos(context, read());
  counts.require_success();
}

SaleCommand& takes_photo_changes(SaleCommand& command) {
  return command.takes_many("FILE", "Add these JPEG, PNG, GIF, WebP, TIFF, HEIC or AVIF files, of up to 50 MB each")
      .takes("--first NUMBERS", "Move these photographs to the front, in this order, such as 3,1")
      .takes("--remove NUMBERS", "Remove these photographs, such as 2,4");
}

}  // namespace

std::vector<Row> photo_rows(const Photos& photos) {
  std::vector<Row> rows;
  for (const Photo& photo : photos)
    rows.push_back(SaleRow()
                       .count("number", rows.size() + 1)
                       .text("name", photo.name)
                       .count("width", photo.large.width)
                       .count("height", photo.large.height)
                       .text("hash", in_hex(photo.hash))
                       .row);
  return rows;
}

void add_photo_commands(args::Command& app, Context& context) {
  SaleCommand(*app.find_subcommand("sale"), context, import_folder, "photos",
              "Add photographs to lots, matched by file name (admin)",
              "sale photos winter photos/\nsale photos winter photos/ --dry-run")
      .of_sale()
      .needs("DIRECTORY", "A directory with files such as 12A.jpg, 12A-2.jpg and 12A_3.jpg")
      .flag("--dry-run", "Show which file belongs to which lot, and change nothing")
      .flag("--replace-photos", "Let a file replace the lot's photograph of the same name, even from another folder")
      .takes("--reason TEXT", "Give a public reason for replacing photographs of lots that are open or have bids");
  takes_photo_changes(SaleCommand(*app.find_subcommand("lot"), context, change_lot_photos, "photos",
                                  "List, add, reorder or remove a lot's photographs",
                                  "lot photos winter/12A\nlot photos winter/12A front.jpg back.heic\n"
                                  "lot photos winter/12A --first 3 --remove 2")
                          .of_lot())
      .takes("--reason TEXT", "Give a public reason; required to remove one once the lot is open or has bids");
  takes_photo_changes(SaleCommand(*app.find_subcommand("shop"), context, change_item_photos, "photos",
                                  "List an item's photographs, or change those of your own item",
                                  "shop photos 7\nshop photos 7 front.jpg back.jpg\nshop photos 7 --remove 2")
                          .needs("ITEM", "The item's number"));
}

void add_site_commands(args::Command& app, Context& context) {
  add_photo_commands(app, context);
  add_profile_command(*app.find_subcommand("cluster"), context);
  add_watchlist_command(*app.find_subcommand("sale"), context);
}

}  // namespace gavel::cli
