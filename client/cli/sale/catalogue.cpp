// sale import; lot add, correct, picture.
#include "client/sheet/catalogue.hpp"

#include <array>

#include "client/cli/question.hpp"
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/sheet/text_file.hpp"
#include "common/sale/terms.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kMostOfCatalogue = std::size_t{64} << 20U;
constexpr std::array<const char*, 4> kFindingNames{"new", "changed", "same", "bad"};

Section findings_of(const sheet::Comparison& comparison, Currency currency) {
  Section section = sale_section("lines", "line lot finding title start reserve what");
  for (const auto& line : comparison.lines) {
    const bool bad = line.finding == sheet::Finding::bad;
    section.rows.push_back(SaleRow(currency)
                               .count("line", line.number)
                               .text("lot", line.lot.number.substr(0, 24))
                               .text("finding", kFindingNames.at(static_cast<std::size_t>(line.finding)))
                               .text("title", line.lot.title)
                               .money_if_any("start", bad ? 0 : line.lot.start_price.minor)
                               .money_if_any("reserve", bad ? 0 : line.lot.reserve)
                               .text("what", line.words)
                               .row);
    if (!bad && line.lot.start_price.minor == 0) section.rows.back().update(SaleRow(currency).money("start", 0).row);
  }
  // What is wrong stands last, where it is seen.
  std::stable_partition(section.rows.begin(), section.rows.end(),
                        [](const Row& one) { return one["finding"] != "bad"; });
  section.ink = [](const Row& one, const std::string& /*key*/) {
    return one["finding"] == "bad" ? Ink::bad : one["finding"] == "same" ? Ink::faint : Ink::plain;
  };
  return section;
}

void import_catalogue(Context& context, const TypedWords& typed) {
  const std::string& name = typed["FILE"];
  auto bytes = sheet::read_file(name, kMostOfCatalogue);
  if (!bytes) fail_with(Exit::not_found, bytes.error().message);
  sheet::CatalogueFile file{*std::move(bytes), std::filesystem::path(name).parent_path(), typed["--sheet"],
                            typed["--encoding"]};
  if (typed.has("--pictures")) file.folder = typed["--pictures"];
  if (typed.has("--decimal")) file.decimal_mark = typed["--decimal"] == "comma" ? ',' : '.';
  auto opened = open_sale(context, typed["SALE"]);
  const auto comparison = sheet::compare_catalogue(file, opened.view.terms, need(opened.calls.catalogue()));
  if (!comparison) fail_with(Exit::rejected, harmless(name + ": " + comparison.error().message));
  context.output().list(findings_of(*comparison, opened.currency()));
  for (const auto& remark : comparison->remarks) std::cerr << "gavel: " << harmless(remark) << '\n';

  const auto count = [&](sheet::Finding finding) {
    return static_cast<std::uint64_t>(std::ranges::count(comparison->lines, finding, &sheet::CatalogueLine::finding));
  };
  if (const auto bad = count(sheet::Finding::bad); bad > 0) {
    const bool in_doubt = std::ranges::any_of(
        comparison->lines, [](const auto& line) { return line.words.find("whichever is meant") != std::string::npos; });
    fail_with(Exit::rejected, plural(bad, "bad line") + " in " + name + "; nothing was imported" +
                                  (in_doubt ? "; --decimal says how amounts are written" : ""));
  }
  const std::string sum = std::to_string(count(sheet::Finding::added)) + " new, " +
                          std::to_string(count(sheet::Finding::changed)) + " changed, " +
                          std::to_string(count(sheet::Finding::same)) + " the same";
  sale::Import whole;
  whole.edition = opened.view.edition;
  whole.reason = typed.has("--reason") ? typed["--reason"] : "the catalogue was imported again";
  for (const auto& line : comparison->lines)
    if (line.finding != sheet::Finding::same) whole.lots.push_back(line.lot);
  if (whole.lots.empty() || typed.has("--dry-run")) return context.output().text(sum + "; nothing was imported");
  if (!typed.has("--yes") && somebody_is_there(context) && !agrees(context, sum + "; import?"))
    fail_with(Exit::rejected, "nothing was imported");
  {
    ProgressLine progress("importing");
    need(opened.calls.import(whole, comparison->pictures,
                             [&](std::size_t done, std::size_t all) { progress.show(done, all); }));
  }
  context.output().text(
      "imported: " + sum +
      (count(sheet::Finding::added) > 0 ? "\nnew lots wait for: gavel sale start " + opened.id() : ""));
}

std::string option_for(const sheet::LotField& field) {
  std::string name = "--" + std::string(field.key);
  std::ranges::replace(name, '_', '-');
  return name;
}

void takes_fields(SaleCommand& command) {
  for (const auto& field : sheet::lot_fields()) {
    if (!field.about.empty()) command.takes(option_for(field), field.about);
    if (field.key == "kind") command.one_of({sale::kKindNames.begin(), sale::kKindNames.end()});
    if (field.key == "tax_on") command.one_of({"premium", "both"});
  }
}

void put_lot(Context& context, const TypedWords& typed, bool adds) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  const auto known = opened.calls.ask<sale::Catalogue>(sale::AskCatalogue{address.lot, true});
  if (adds && known)
    fail_with(Exit::rejected, "there is a lot " + typed["LOT"] + " already; gavel lot correct changes it");
  sale::LotTerms lot;
  lot.number = address.lot;
  lot.start_price.currency = opened.currency();
  if (!adds || known.error().kind != ErrorKind::not_found) lot = need(known).lots.at(0).terms;
  sheet::Reading reading{opened.currency()};
  bool any = false;
  for (const auto& field : sheet::lot_fields()) {
    const std::string option = option_for(field);
    if (field.about.empty() || !typed.has(option)) continue;
    typed_right(option, sheet::read_field(field, {typed[option] == "none" ? "" : typed[option]}, lot, reading));
    any = true;
  }
  if (adds) typed_right({}, sheet::complete_new(lot, typed.has("--start")));
  if (!any) fail_with(Exit::usage, "say what is to change; see gavel lot correct --help");
  if (!adds && !typed.has("--reason") && (known->lots[0].has_bids || known->lots[0].view.state != sale::State::planned))
    fail_with(Exit::usage, "the lot has opened or has bids: --reason is needed, which everybody sees");
  typed_right({}, sale::check_lot(lot, opened.view.terms));
  for (const auto& [hash, picture] : reading.pictures) need(opened.calls.put_picture(hash, picture));
  const auto now = need(opened.calls.tell(sale::PutLot{lot, adds ? "" : typed["--reason"],
                                                       adds ? std::nullopt : std::optional(opened.view.edition)}))
                       .lot.value();
  context.output().record(lot_row(opened.id(), now, lot.title).row,
                          (adds ? "added " : "corrected ") + describe_lot(opened.id(), now));
}

void save_picture(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale, typed["--file"]);
  const auto lot = need(opened.calls.ask<sale::Story>(sale::AskStory{address.lot})).lot.terms;
  if (lot.picture_hash.empty())
    fail_with(Exit::not_found,
              lot.picture.empty() ? "the lot has no picture" : "its picture is at " + harmless(lot.picture));
  const Bytes picture = need(opened.calls.ask<sale::Picture>(sale::AskPicture{lot.picture_hash})).bytes;
  save_file(typed["TO"], picture);
  context.output().record(SaleRow().text("file", typed["TO"]).count("bytes", picture.size()).row,
                          "written to " + typed["TO"]);
}

}  // namespace

void add_sale_catalogue(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, import_catalogue, "import",
              "For the house: take the catalogue from a spreadsheet, all of it or nothing",
              "sale import winter lots.xlsx\nsale import winter lots.csv --dry-run")
      .of_sale()
      .needs("FILE", "xlsx, CSV or TSV, with columns like lot, title, estimate, reserve, start, seller")
      .flag("--dry-run", "Only show what it would change")
      .flag("--yes", "Do not ask at a terminal")
      .takes("--sheet NAME", "Of a workbook that has several with lots")
      .takes("--decimal MARK", "What stands before decimals, if the amounts do not tell")
      .one_of({"comma", "point"})
      .takes("--encoding NAME", "If it is neither Unicode nor Windows-1252, e.g. MACINTOSH")
      .takes("--pictures DIRECTORY", "Where their files are (default: beside FILE)")
      .takes("--reason TEXT", "For lots that are open or have bids; everybody sees it");
  takes_fields(SaleCommand(
                   under.lot, context, [](Context& in, const TypedWords& typed) { put_lot(in, typed, true); }, "add",
                   "For the house: add a lot by hand",
                   "lot add winter/12A --title \"A lamp\" --start 100 --reserve 250\nlot add winter/13 --title Tulips "
                   "--kind dutch --start 90 --floor 40 --fall 5 --every 10s")
                   .of_lot());
  takes_fields(SaleCommand(
                   under.lot, context, [](Context& in, const TypedWords& typed) { put_lot(in, typed, false); },
                   "correct", "For the house: change a lot; 'none' takes something away",
                   "lot correct winter/12A --reserve 200 --reason \"the seller agrees\"")
                   .of_lot()
                   .takes("--reason TEXT", "Needed once it is open or has bids; everybody sees it"));
  SaleCommand(under.lot, context, save_picture, "picture", "Save a lot's picture", "lot picture winter/12A lamp.jpg")
      .of_lot()
      .needs("TO", "The file")
      .or_of_file();
}

}  // namespace gavel::cli
