// sale import; lot add, correct, picture.
#include <array>
#include <filesystem>
#include <map>
#include <set>
#include <thread>

#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/import_preview.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/site/photo_import.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/files/file_client.hpp"
#include "client/house/office/import/questions.hpp"
#include "client/house/staff/imported_lots.hpp"
#include "client/house/staff/imports.hpp"
#include "client/house/staff/seller_links.hpp"
#include "common/base/random.hpp"
#include "common/bus/clock.hpp"
#include "common/house/sale/picture_type.hpp"
#include "common/house/sale/terms.hpp"

namespace gavel::cli {
namespace {

using QuestionKind = office::OpenQuestion::Kind;

Row lot_finding_row(const office::CatalogueLine& line, Currency currency) {
  const bool bad = line.finding == office::Finding::bad;
  Row row = SaleRow(currency)
                .count("line", line.number)
                .text("lot", line.lot.number.substr(0, 24))
                .text("finding", finding_name(line.finding))
                .text("title", line.lot.title)
                .money_if_any("start", bad ? 0 : line.lot.start_price.minor)
                .money_if_any("reserve", bad ? 0 : line.lot.reserve)
                .text("what", line.words.text())
                .row;
  if (!bad && line.lot.start_price.minor == 0) row.update(SaleRow(currency).money("start", 0).row);
  return row;
}

Result<void> find_file(const std::filesystem::path& path) {
  if (std::error_code unknown; std::filesystem::is_regular_file(path, unknown)) return {};
  return fail(ErrorCode::not_found, "cannot find the picture " + path.string());
}

std::filesystem::path picture_folder(const TypedWords& typed) {
  return typed.has("--pictures") ? std::filesystem::path(typed["--pictures"])
                                 : std::filesystem::path(typed["FILE"]).parent_path();
}

std::vector<LotFiles> photos_to_import(const TypedWords& typed, const office::Comparison& plan) {
  const std::filesystem::path folder = picture_folder(typed);
  std::vector<LotFiles> wanted;
  std::vector<std::string> lots;
  for (const office::CatalogueLine& line : plan.lines) {
    lots.push_back(line.lot.number);
    if (line.files.empty()) continue;
    wanted.push_back({.lot = line.lot.number, .replace_picture = !line.replaced_picture().empty(), .folder = folder});
    for (const std::size_t file : line.files) wanted.back().files.push_back(folder / plan.picture_files[file].path);
  }
  if (typed.has("--pictures") && std::filesystem::is_directory(folder))
    warn_of_unused_pictures(folder, plan.picture_files, plan.unused_pictures, lots);
  return wanted;
}

office::CatalogueFile catalogue_file_of(const TypedWords& typed) {
  office::CatalogueFile file = spreadsheet_of(typed, office::lot_vocabulary());
  if (typed.has("--pictures") && typed.has("--no-pictures"))
    fail_with(Exit::usage, "--pictures cannot be used with --no-pictures");
  file.list_pictures = [&typed](const std::vector<std::string>& named) {
    return list_picture_folder(picture_folder(typed), named, typed.has("--pictures"));
  };
  file.without_pictures = typed.has("--no-pictures");
  file.join_rows = typed.has("--join-rows");
  if (typed.has("--number-from")) file.number_from = static_cast<std::uint32_t>(typed.number("--number-from"));
  return file;
}

/// At a terminal, asks each open question once, and plans again after every answer.
office::Comparison plan_import(Context& context, const TypedWords& typed, OpenedSale& opened,
                               office::CatalogueFile file) {
  const auto present = need(opened.sale.catalogue());
  file.stores_picture_files = has(need(context.cluster().level()), Feature::kept_pictures);
  file.seller_names = need(staff::names_of_linked_sellers(context.cluster(), opened.sale, present));
  const auto compare = [&] {
    auto plan = office::compare_catalogue(file, opened.view.terms, present);
    if (!plan)
      fail_with(plan.error().code == ErrorCode::not_found ? Exit::usage : Exit::rejected,
                harmless("cannot import " + typed["FILE"] + ": " + plan.error().message));
    return *std::move(plan);
  };
  office::Comparison plan = compare();
  if (plan.questions.empty() || typed.has("--yes") || !somebody_is_there(context)) return plan;
  context.output().list(mapping_of(plan));
  std::set<std::pair<QuestionKind, std::size_t>> asked;
  const auto is_new = [&](const office::OpenQuestion& one) { return asked.emplace(one.kind, one.column).second; };
  std::vector<std::string> options;
  for (auto next = std::ranges::find_if(plan.questions, is_new); next != plan.questions.end();
       next = std::ranges::find_if(plan.questions, is_new)) {
    std::string option = settle_question(
        context, *next, office::prompt_for(*next, plan),
        [&](const std::string& answer) { return office::apply_answer(*next, answer, plan, opened.currency(), file); });
    if (option.empty() && next->kind != QuestionKind::guessed_column) break;
    if (option.empty()) continue;
    options.push_back(std::move(option));
    plan = compare();
  }
  std::erase_if(plan.questions, [&](const office::OpenQuestion& one) {
    return one.kind == QuestionKind::guessed_column && !is_new(one);
  });
  if (!options.empty())
    std::cerr << "To skip these questions next time, add: " << harmless(joined(options, " ")) << '\n';
  std::cerr << '\n';
  return plan;
}

void show_preview(Context& context, const office::Comparison& plan, Currency currency) {
  Output output = context.output();
  if (output.for_people()) output.list(mapping_of(plan));
  // Without lot numbers every line is bad for the same reason.
  if (!output.for_people() ||
      std::ranges::count(plan.questions, QuestionKind::no_lot_numbers, &office::OpenQuestion::kind) == 0) {
    if (output.for_people()) std::cerr << '\n';
    list_lines(context, sale_section("lines", "line lot finding title start reserve what"), plan, planned_lines(plan),
               [&](std::size_t index) { return lot_finding_row(plan.lines[index], currency); });
  }
  print_remarks(plan);
}

void import_catalogue(Context& context, const TypedWords& typed) {
  office::CatalogueFile file = catalogue_file_of(typed);
  auto opened = open_sale(context, typed["SALE"]);
  if (typed.has("--default-start"))
    file.default_start = typed_right(
        "--default-start", office::parse_default_start(typed["--default-start"], opened.currency(), file.decimal_mark));
  office::Comparison plan = plan_import(context, typed, opened, std::move(file));
  staff::remark_on_known_lots(context.cluster(), opened.id(), plan);
  show_preview(context, plan, opened.currency());
  if (!plan.can_be_imported())
    fail_with(
        Exit::rejected,
        why_not_imported(typed["FILE"], plan, plan.count(office::Finding::bad), plan.lines.size()) +
            (plan.lacks_pictures ? "\nPictures must be inside the directory of --pictures, or else of the spreadsheet. "
                                   "Name a directory that contains them with --pictures, or add --no-pictures"
                                 : ""));

  const std::string sum = import_summary(planned_lines(plan));
  const bool changes_lots = !plan.lots_to_send().empty();
  const auto photos = photos_to_import(typed, plan);
  if (!photos.empty()) require_photos();
  std::size_t files = 0;
  for (const LotFiles& lot : photos) files += lot.files.size();
  const std::string planned = sum + (files == 0 ? "" : ", with " + plural(files, "picture file"));
  if ((!changes_lots && photos.empty()) || typed.has("--dry-run"))
    return context.output().text(planned + "; nothing was imported");
  if (!typed.has("--yes") && somebody_is_there(context) && !agrees(context, planned + "; import?"))
    fail_with(Exit::rejected, "nothing was imported");
  if (changes_lots) {
    ProgressLine progress("importing");
    need(staff::import_lots(opened.sale, plan, opened.view.edition, typed["--reason"],
                            [&](std::size_t done, std::size_t all) { progress.show(done, all); }));
  }
  const PhotoCounts counts =
      import_photos(context, opened, photos, staff::import_reason(typed["--reason"]), typed.has("--replace-photos"));
  const bool changed = changes_lots || counts.added + counts.replaced > 0;
  context.output().text((changed ? "imported: " + sum : sum + "; nothing was imported") +
                        (photos.empty() ? "" : "\n" + counts.summary()) +
                        (plan.count(office::Finding::added) > 0
                             ? "\nTo schedule the new lots, run: gavel sale start " + opened.id()
                             : ""));
  counts.require_success();
}

std::string option_for(const office::LotField& field) {
  std::string name = "--" + std::string(field.key);
  std::ranges::replace(name, '_', '-');
  return name;
}

void takes_fields(SaleCommand& command) {
  for (const auto& field : office::lot_fields()) {
    if (!field.help.empty()) command.takes(option_for(field), field.help);
    if (field.type == office::FieldType::kind) command.one_of({sale::kKindNames.begin(), sale::kKindNames.end()});
    if (field.type == office::FieldType::live) command.one_of({"yes", "no"});
    if (field.type == office::FieldType::tax_basis) command.one_of({"premium", "both"});
  }
}

/// Scales and stores the file of --picture, and returns the command that makes it the lot's first photograph. Returns
/// nothing if the option names no file.
std::optional<sale::SetPhotos> picture_as_photo(Context& context, const TypedWords& typed, const std::string& lot) {
  const std::string& file = typed["--picture"];
  if (!find_file(file)) return std::nullopt;
  sale::SetPhotos set{lot};
  const auto photo = try_upload_photo(context, file, set.receipts);
  if (photo) {
    set.photos = {*photo};
    return set;
  }
  // As in release 1.0.0, a small file that is not a picture at all is a usage error.
  const auto bytes = sheet::read_file(file, sale::kMaxPicture);
  const bool is_corrupt = photo.error().code == ErrorCode::corrupt && !(bytes && sale::picture_type(*bytes).empty());
  fail_with(is_corrupt ? Exit::rejected : Exit::usage, "--picture: " + harmless(photo.error().message));
}

/// Applies the typed options to the lot. Returns false if there are none.
bool read_lot_options(const TypedWords& typed, bool has_photo, sale::LotTerms& lot, office::Reading& reading) {
  bool any = false;
  for (const auto& field : office::lot_fields()) {
    const std::string option = option_for(field);
    if (field.help.empty() || !typed.has(option)) continue;
    const bool clears = typed[option] == "none" || (has_photo && option == "--picture");
    typed_right(option, office::read_field(field, {clears ? "" : typed[option]}, lot, reading));
    any = true;
  }
  return any;
}

/// A lot before and after `lot add` or `lot correct`.
struct SavedLot {
  sale::Catalogue before = {};  ///< Has no lot if the command added it.
  sale::LotTerms terms = {};
  sale::LotView view = {};
  std::optional<sale::SetPhotos> photos = {};  ///< The file of --picture, which the lot does not show yet.
};

/// The edition covers the whole catalogue, so a change to any other lot is a conflict too. Each attempt therefore reads
/// the lot again, and applies the options to what it finds.
SavedLot save_typed_lot(Context& context, const TypedWords& typed, OpenedSale& opened, const std::string& number,
                        bool adds) {
  constexpr int kMostAttempts = 100;
  SavedLot saved;
  for (int attempt = 1;; ++attempt) {
    const auto known = opened.sale.call(sale::AskCatalogue{number, true});
    if (adds && known)
      fail_with(Exit::rejected, "lot " + typed["LOT"] + " already exists; to change it, use gavel lot correct");
    sale::LotTerms& lot = saved.terms = {};
    lot.number = number;
    lot.start_price.currency = opened.currency();
    if (!adds || known.error().kind != ErrorKind::not_found) {
      lot = need(known).lots.at(0).terms;
      if (attempt > 1 && known->ids != saved.before.ids)
        fail_with(Exit::rejected,
                  "another user has just given this number to another lot; check the catalogue, and try again",
                  std::string("edit_conflict"_code));
      saved.before = *known;
    }
    if (attempt == 1) saved.photos = picture_as_photo(context, typed, lot.number);
    office::Reading reading{opened.currency()};
    const bool any = read_lot_options(typed, saved.photos.has_value(), lot, reading);
    if (attempt == 1)
      for (const auto& warning : reading.warnings) std::cerr << "gavel: " << harmless(warning.text()) << '\n';
    if (adds) typed_right({}, office::complete_new(lot, typed.has("--start")));
    if (!any) fail_with(Exit::usage, "no change was given; for the options, see gavel lot correct --help");
    if (!adds && !typed.has("--reason") &&
        (known->lots[0].has_bids || known->lots[0].view.state != sale::State::planned))
      fail_with(Exit::usage, "the lot has opened or has bids, so a change requires --reason; the reason is public");
    typed_right({}, sale::check_lot(lot, opened.view.terms));
    const auto done = opened.sale.call(sale::PutLot{lot, adds ? "" : typed["--reason"], opened.view.edition});
    if (done || done.error().code != "edit_conflict"_code || attempt == kMostAttempts) {
      saved.view = need(done).lot.value();
      return saved;
    }
    // A random pause keeps the commands that lost from colliding again.
    std::this_thread::sleep_for(1ms * Random(bus::random_seed()).between(0, 10 * attempt));
    opened.view = need(opened.sale.view());
  }
}

void put_lot(Context& context, const TypedWords& typed, bool adds) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  auto [before, lot, now, photos] = save_typed_lot(context, typed, opened, address.lot, adds);
  if (typed.has("--picture")) {
    // The option replaces the picture that the lot shows first, which may be a photograph.
    const Photos present = adds ? Photos() : before.lots[0].photos;
    const bool drops_first = !present.empty() && before.lots[0].terms.picture.empty();
    if (!photos && drops_first) photos = sale::SetPhotos{lot.number};
    if (photos) {
      Photos wanted = photos->photos;
      for (auto kept = present.begin() + (drops_first ? 1 : 0); kept != present.end(); ++kept)
        if (photos->photos.empty() || !is_same_original(kept->hash, wanted.front().hash)) wanted.push_back(*kept);
      need(save_lot_photos(opened.sale, lot.number, photo_changes(present, wanted, photos->receipts),
                           adds ? "" : typed["--reason"], before.ids.empty() ? "" : before.ids[0]));
    }
  }
  context.output().record(lot_row(opened.id(), now, lot.title).row,
                          (adds ? "added " : "corrected ") + describe_lot(opened.id(), now));
}

Bytes read_picture(OpenedSale& opened, const sale::LotTerms& lot) {
  if (lot.picture_hash.empty())
    fail_with(Exit::not_found, lot.picture.empty()
                                   ? "the lot has no picture"
                                   : "the sale does not store this picture; download it from " + harmless(lot.picture));
  return need(opened.sale.call(sale::AskPicture{lot.picture_hash})).bytes;
}

Bytes read_photo(Context& context, const OpenedSale& opened, const sale::LotEntry& lot, const TypedWords& typed) {
  const std::uint64_t number = typed.has("--photo") ? typed.number("--photo") : 1;
  if (number == 0 || number > lot.photos.size())
    fail_with(Exit::not_found, "the lot has no photograph " + std::to_string(number) +
                                   ". To list them, run: gavel lot photos " + harmless(typed["LOT"]));
  if (typed.has("--file"))
    fail_with(Exit::not_found, "photographs are in the cluster's file store. Leave out --file to read them");
  return need(FileClient(context.settings).get({opened.sale.listed().group}, lot.photos[number - 1].large.hash));
}

void save_picture(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale, typed["--file"]);
  const auto lot = need(opened.sale.call(sale::AskStory{address.lot})).lot;
  const bool wants_photo = typed.has("--photo") || (lot.terms.picture.empty() && !lot.photos.empty());
  const Bytes picture = wants_photo ? read_photo(context, opened, lot, typed) : read_picture(opened, lot.terms);
  save_file(typed["TO"], picture);
  context.output().record(SaleRow().text("file", typed["TO"]).count("bytes", picture.size()).row,
                          "written to " + typed["TO"]);
}

}  // namespace

void add_sale_catalogue(const SaleGroups& under, Context& context) {
  takes_spreadsheet_options(
      SaleCommand(under.sale, context, import_catalogue, "import",
                  "Import lots from a spreadsheet if every row is valid (admin)",
                  "sale import winter lots.xlsx\nsale import winter lots.csv --dry-run\n"
                  "sale import winter lots.csv --map \"Name=seller\" --ignore \"Sales Tax\"\n"
                  "sale import winter items.csv --number-from 1 --default-start 10")
          .of_sale()
          .needs("FILE", "An xlsx, ods, CSV or TSV file")
          .flag("--yes", "Skip the questions and the confirmation")
          .flag("--replace", "Allow a row to turn a stored lot into a different one")
          .flag("--join-rows", "Join rows with the same lot number into one mixed lot")
          .takes("--number-from N", "Number the lots in the order of the file, starting at N")
          .takes("--default-start AMOUNT", "Set the start price of new lots that have no start price or estimate")
          .takes(
              "--pictures DIRECTORY",
              "Look for picture files here, and add those that are named after a lot, such as 12A-2.jpg (default: look "
              "in the directory of FILE)")
          .flag("--no-pictures", "Import no picture files. gavel sale photos can add them later")
          .flag("--replace-photos",
                "Let a file replace the lot's photograph of the same name, even from another folder")
          .takes("--reason TEXT", "Give a public reason for changing lots that are open or have bids"),
      office::lot_vocabulary());
  takes_fields(SaleCommand(
                   under.lot, context, [](Context& in, const TypedWords& typed) { put_lot(in, typed, true); }, "add",
                   "Add one lot to a sale (admin)",
                   "lot add winter/12A --title \"A lamp\" --start 100 --reserve 250\nlot add winter/13 --title Tulips "
                   "--kind dutch --start 90 --floor 40 --fall 5 --every 10s")
                   .of_lot());
  takes_fields(SaleCommand(
                   under.lot, context, [](Context& in, const TypedWords& typed) { put_lot(in, typed, false); },
                   "correct", "Change a lot; the value 'none' clears a field (admin)",
                   "lot correct winter/12A --reserve 200 --reason \"the seller agrees\"")
                   .of_lot()
                   .takes("--reason TEXT", "Give a public reason; required once the lot is open or has bids"));
  SaleCommand(under.lot, context, save_picture, "picture", "Save a lot's picture", "lot picture winter/12A lamp.jpg")
      .of_lot()
      .needs("TO", "The file to write")
      .takes("--photo N", "Save the photograph with this number, as gavel lot photos lists it (default: the first)")
      .or_of_file();
}

}  // namespace gavel::cli
