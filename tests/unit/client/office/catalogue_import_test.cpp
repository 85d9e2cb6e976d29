// Which picture files an import gives to which lot.
#include <catch2/catch.hpp>

#include "client/house/office/import/catalogue.hpp"
#include "client/house/office/import/photo_names.hpp"
#include "tests/unit/client/photo/photo_fixtures.hpp"

namespace gavel::catalogue_import {
namespace {

using Names = std::vector<std::string>;

using Lots = std::vector<sale::LotEntry>;

office::CatalogueFile sheet_with(const std::string& text, const Names& paths) {
  office::CatalogueFile file{text};
  file.stores_picture_files = true;
  file.without_pictures = paths.empty();
  file.list_pictures = [paths](const Names& /*named*/) {
    std::vector<office::PictureFile> files;
    for (const std::string& path : paths) files.push_back({.path = path});
    return files;
  };
  return file;
}

office::Comparison plan_of(const office::CatalogueFile& file, const Lots& present = {}) {
  return office::compare_catalogue(file, {}, present).value();
}

Names remarks_of(const office::Comparison& plan) {
  Names texts;
  for (const Phrase& remark : plan.remarks) texts.push_back(remark.text());
  return texts;
}

/// For each line, its files or its error.
Names outcome_of(const office::Comparison& plan) {
  Names lines;
  for (const office::CatalogueLine& line : plan.lines) {
    std::string& text = lines.emplace_back(line.finding == office::Finding::bad ? line.words.text() : "");
    for (const std::size_t file : line.files) text += (text.empty() ? "" : " ") + plan.picture_files[file].path;
  }
  return lines;
}

/// Lot 1 names the first path, lot 2 the second, and so on.
std::string sheet_naming(const Names& cells) {
  std::string text = "Lot,Title,Start,Picture\n";
  for (std::size_t i = 0; i < cells.size(); ++i) text += std::to_string(i + 1) + ",Vase,10,\"" + cells[i] + "\"\n";
  return text;
}

Names given(const Names& cells, const Names& paths) {
  return outcome_of(plan_of(sheet_with(sheet_naming(cells), paths)));
}

Lots lots_after(const office::Comparison& plan) {
  Lots lots;
  for (const sale::LotTerms& terms : plan.lots_to_send()) lots.emplace_back().terms = terms;
  return lots;
}

TEST_CASE("files are matched to lots by name, in the order of their numbers") {
  const auto matched = office::match_files(
      {"12a_3.JPG", "12A-10.png", "12A (4).heic", "12A.jpg", "012A-2.jpg", "12.tiff", "12-2.jpg", "12-3.jpg", "7.1.jpg",
       "7.1-2.jpg", "123.jpg", "12A.CR2", "IMG_0012.jpg", "._12A.jpg", "lots.csv", "12-.jpg", "12-99999999999.jpg"},
      {"12A", "12", "12-2", "7.1"});
  CHECK(matched.by_lot ==
        std::map<std::string, Names>{{"12A", {"12A.jpg", "012A-2.jpg", "12a_3.JPG", "12A (4).heic", "12A-10.png"}},
                                     {"12", {"12.tiff", "12-3.jpg"}},
                                     {"12-2", {"12-2.jpg"}},
                                     {"7.1", {"7.1.jpg", "7.1-2.jpg"}}});
  CHECK(matched.unmatched == Names{"12-.jpg", "12-99999999999.jpg", "123.jpg", "12A.CR2", "IMG_0012.jpg"});
}

TEST_CASE("a picture's name may have the word Lot, a dot or a view") {
  const auto matched = office::match_files(
      {"4_back.jpg", "4.1.jpg", "4_front.jpg", "Lot 5.jpg", "lot_5-2.jpg", "4_b.jpg", "lot.jpg", "9_front.jpg"},
      {"4", "5"});
  CHECK(matched.by_lot.at("4") == Names{"4_front.jpg", "4.1.jpg", "4_back.jpg"});
  CHECK(matched.by_lot.at("5") == Names{"Lot 5.jpg", "lot_5-2.jpg"});
  CHECK(matched.unmatched == Names{"4_b.jpg", "9_front.jpg", "lot.jpg"});
}

TEST_CASE("an import keeps the photographs that it does not name, and renews outdated copies in place") {
  const auto merged = [](const Names& present, const Photos& named) {
    sale::LotEntry lot;
    lot.photos = photos_named(present);
    return names_of(office::merged_photos(lot, named).photos);
  };
  CHECK(merged({"a", "c"}, photos_named({"c", "b", "a"})) == Names{"c", "b", "a"});
  CHECK(merged({"a", "uploaded"}, photos_named({"b", "a"})) == Names{"a", "uploaded", "b"});
  CHECK(merged({"a"}, {}) == Names{"a"});
  Photo rescaled = photo_named("renamed");
  rescaled.hash = photo_id(hash_named("a"));
  CHECK(merged({"a", "b"}, {rescaled}) == Names{"renamed", "b"});
}

TEST_CASE("a changed file replaces only the photograph of its path, or the one that staff choose") {
  const auto from = [](const std::string& folder, const std::string& contents) {
    Photo photo = photo_named(contents);
    photo.name = "1.jpg";
    photo.folders = office::folders_of(folder + "1.jpg");
    return photo;
  };
  const Photo front = from("front/", "front");
  const Photo back = from("back/", "back");
  sale::LotEntry lot;
  const auto check = [&lot](const Photo& file, const Photos& expected, std::size_t unclear) {
    const office::PhotoMerge merge = office::merged_photos(lot, {file});
    CHECK(merge.photos == expected);
    CHECK(merge.unclear.size() == unclear);
    CHECK(merge.replaced == (expected.size() == lot.photos.size() && expected != lot.photos ? 1 : 0));
  };
  lot.photos = {front};
  check(front, {front}, 0);
  check(back, {front, back}, 1);
  check(from("", "loose"), {front, from("", "loose")}, 1);
  CHECK(office::merged_photos(lot, {back}, {{{front.hash}, {back.hash}}}).photos == Photos{back});
  lot.photos = {from("", "of release 2.0.0")};
  check(from("", "loose"), {lot.photos[0], from("", "loose")}, 1);
  lot.photos = {front};
  check(from("Front\\", "new"), {from("front/", "new")}, 0);

  // Staff may have swapped the two folders, so the new file may be the retouched back. Its neighbour settles that.
  lot.photos = {front, back};
  const Photo changed = from("front/", "new");
  check(changed, {from("", "front"), back, changed}, 1);
  CHECK(office::merged_photos(lot, {changed}, {{{front.hash}, {changed.hash}}}).photos == Photos{changed, back});
  CHECK(office::merged_photos(lot, {changed, back}).photos == Photos{changed, back});
  CHECK(office::merged_photos(lot, {changed, from("back/", "other")}).replaced == 2);
  CHECK(office::merged_photos(lot, {changed, front}).photos == Photos{front, back, changed});
  check(from("new/", "new"), {front, back, from("new/", "new")}, 2);

  for (const Names& row : {Names{"front/1.jpg", "back/1.jpg"}, Names{"C:/all/front/1.jpg", "C:/all/back/1"}}) {
    lot.terms.picture_files = row;
    lot.photos = {front};
    check(back, {front, back}, 0);
    CHECK(office::merged_photos(lot, {back}, {{{front.hash}, {back.hash}}}).photos == Photos{front, back});
    lot.photos = {front, back};
    check(from("all/front/", "new"), {from("", "front"), back, from("all/front/", "new")}, 1);
    CHECK(office::merged_photos(lot, {from("all/front/", "new"), back}).replaced == 1);
  }
  lot.terms.picture_files = Names{"large/1.jpg"};
  lot.photos = {from("shoot/front/large/", "front")};
  check(from("shoot/back/large/", "back"), {lot.photos[0], from("shoot/back/large/", "back")}, 1);
  lot.terms.picture_files = {"front/large/1.jpg", "back/large/1.jpg"};
  lot.photos = {from("front/large/", "front")};
  check(from("back/large/", "back"), {lot.photos[0], from("back/large/", "back")}, 0);
  check(from("large/", "back"), {lot.photos[0], from("large/", "back")}, 1);
}

TEST_CASE("every picture column is read in order, and a cell can name several files") {
  const std::string text =
      "Lot,Title,Start,Picture,Image 2,ImageFile.3,ExtraImages,Picture credit\n"
      "1,Lamp,10,a.jpg,more\\b.jpg,\"c.jpg, d.jpg\",\"e.jpg; f.jpg|g.jpg\",Ann\n"
      "2,Vase,10,https://example.org/a.jpg,,f.jpg,https://example.org/b.jpg,\n"
      "3,Clock,10,missing.jpg,lost.jpg,,,\n";
  const auto plan = plan_of(sheet_with(text, {"a.jpg", "more/b.jpg", "c.jpg", "d.jpg", "e.jpg", "f.jpg", "g.jpg"}));
  CHECK(outcome_of(plan) ==
        Names{"a.jpg more/b.jpg c.jpg d.jpg e.jpg f.jpg g.jpg", "f.jpg",
              "Picture: cannot find the picture missing.jpg; Image 2: cannot find the picture lost.jpg"});
  CHECK(plan.lines[0].lot.picture.empty());
  CHECK(plan.lines[1].lot.picture == "https://example.org/a.jpg");
  CHECK(remarks_of(plan) == Names{"columns that are not imported: 'Picture credit'",
                                  "line 3: a lot can have only one picture URL, so 'ExtraImages' is skipped"});
}

TEST_CASE("a platform's export imports without the pictures that the platform keeps") {
  const auto plan = plan_of(sheet_with("Lot,Title,Start,ImageFile.2\n1,Lamp,10,kept.jpg\n", {"notes.txt"}));
  CHECK(plan.can_be_imported());
  CHECK(remarks_of(plan) == Names{"line 2: cannot find the picture kept.jpg; the picture is skipped"});
}

TEST_CASE("an exported catalogue imports without the files that the sale already has") {
  sale::LotEntry present;
  present.photos = photos_named({"missing-1.jpg", "missing-2.jpg"});
  present.terms.number = "1";
  const auto plan = plan_of(sheet_with("lot,picture\n1,missing-1.jpg; Old\\MISSING-2\n", {"notes.txt"}), {present});
  CHECK(plan.lines.at(0).finding == office::Finding::same);
  CHECK(plan.lines.at(0).photos.empty());
  CHECK(plan.lots_to_send().empty());
}

TEST_CASE("folders tell files of one name apart, and a file never serves a row that names another folder") {
  const Names cells{"day1/IMG.jpg", "Day2\\img.JPG"};
  CHECK(given(cells, {"all/day2/IMG.jpg", "all/day1/IMG.jpg"}) == Names{"all/day1/IMG.jpg", "all/day2/IMG.jpg"});
  CHECK(given(cells, {"day1/IMG.jpg"}) == Names{"day1/IMG.jpg", "Picture: cannot find the picture Day2/img.JPG"});
  for (const Names& loose : {Names{"IMG.jpg"}, Names{"IMG.jpg", "IMG.jpg"}})
    for (const std::string& line : given(cells, loose)) CHECK_THAT(line, Catch::StartsWith("cannot tell "));
  CHECK_THAT(given({"IMG.jpg"}, {"day1/IMG.jpg", "day2/IMG.jpg"})[0], Catch::StartsWith("several files fit"));
  CHECK_THAT(given({""}, {"day1/1.jpg", "day2/1.jpg"})[0], Catch::StartsWith("several files are named 1.jpg"));
  CHECK(given({"a.jpg"}, {"all/old/a.jpg", "all/a.jpg"}) == Names{"all/a.jpg"});
  CHECK(given({"logo.png", "LOGO"}, {"all/logo.png"}) == Names{"all/logo.png", "all/logo.png"});
}

TEST_CASE("a path finds its file in another case, Unicode form or spelling, unless that file is another row's") {
  CHECK(
      given({"C:\\Photos\\A.JPG", "\u00c9", "LODZ.png", "x, y.jpg", "p/b.jpg;q/c.jpg", "1-2.jpg"},
            {"a.jpg", "e\u0301.jpg", "Łódź.png", "x, y.jpg", "b.jpg", "c.jpg", "12.jpg"}) ==
      Names{"a.jpg", "e\u0301.jpg", "Łódź.png", "x, y.jpg", "b.jpg c.jpg", "Picture: cannot find the picture 1-2.jpg"});
  CHECK(given({"Bar.png", "BÄR.png"}, {"Bär.png"}) == Names{"Picture: cannot find the picture Bar.png", "Bär.png"});
  CHECK_THAT(given({"a"}, {"a.jpg", "a.png"})[0], Catch::StartsWith("several files fit"));
}

TEST_CASE("a file that a skipped or bad row names goes to no other lot") {
  office::CatalogueFile file = sheet_with(sheet_naming({"", "1.jpg"}), {"1.jpg", "1-2.jpg", "2.jpg"});
  SECTION("skipped") { file.skipped = {3}; }
  SECTION("bad") { file.fixes = {{.row = 3, .column = 0, .text = ""}}; }
  CHECK(outcome_of(plan_of(file)).at(0) == "1-2.jpg");
}

TEST_CASE("a lot remembers the files of its row, and importing the sheet again sends nothing") {
  const Names paths = GENERATE(Names{}, Names{"1.jpg", "c.jpg"});
  const office::CatalogueFile file = sheet_with(sheet_naming({"", "1.jpg", "c.jpg"}), paths);
  const Lots lots = lots_after(plan_of(file));
  REQUIRE(lots.size() == 3);
  CHECK(lots[2].terms.picture_files == Names{"c.jpg"});
  const office::PictureMatch later = office::PictureFiles({{"1.jpg"}}).match(lots);
  CHECK(later.lots[0].files.empty());
  CHECK(later.lots[1].files == std::vector<std::size_t>{0});
  CHECK(plan_of(file, lots).lots_to_send().empty());

  const auto corrected = plan_of(sheet_with(sheet_naming({"", "b.jpg"}), {"b.jpg", "1.jpg"}), lots);
  CHECK(outcome_of(corrected) == Names{"1.jpg", "b.jpg"});
  CHECK(corrected.count(office::Finding::same) == 2);
  CHECK(corrected.lots_to_send().at(0).picture_files == Names{"b.jpg"});
}

/// For each lot, the file that it gets, or its error.
Names dropped_on(const Lots& lots, const std::string& path) {
  Names outcome;
  for (const office::LotPictures& lot : office::PictureFiles({{path}}).match(lots).lots)
    outcome.push_back(!lot.ambiguous.empty() ? lot.ambiguous.front().text() : lot.files.empty() ? "" : path);
  return outcome;
}

TEST_CASE("a later file that fits several lots is refused, unless they already share its photograph") {
  const std::string refusal =
      "the picture a.jpg could belong to lot 1 or lot 2; leave it out, or import its spreadsheet again together with "
      "its pictures";
  Lots lots = lots_after(plan_of(sheet_with(sheet_naming({"a.jpg", "A"}), {})));
  CHECK(dropped_on(lots, "a.jpg") == Names{refusal, refusal});
  lots[0].photos = photos_named({"a.jpg"});
  CHECK(dropped_on(lots, "a.jpg") == Names{refusal, refusal});
  lots[1].photos = lots[0].photos;
  CHECK(dropped_on(lots, "a.jpg") == Names{"a.jpg", "a.jpg"});
  lots[1].photos[0].hash = hash_named("another");
  CHECK(dropped_on(lots, "a.jpg") == Names{refusal, refusal});

  lots[1].terms.picture_files = Names{"b/a.jpg"};
  CHECK(dropped_on(lots, "a.jpg") == Names{refusal, ""});
  CHECK(dropped_on(lots, "b/a.jpg") == Names{"", "b/a.jpg"});
  lots[0].terms.picture_files.reset();
  CHECK(dropped_on(lots, "a.jpg") == Names{"", refusal});
}

TEST_CASE("a file that comes with an export goes to neither of two lots that have different photographs of its name") {
  const office::CatalogueFile file = sheet_with(sheet_naming({"a.jpg", "a.jpg", "b.jpg"}), {"a.jpg", "b.jpg"});
  Lots lots = lots_after(plan_of(file));
  lots[0].photos = lots[1].photos = photos_named({"a.jpg"});
  lots[2].photos = photos_named({"b.jpg"});
  CHECK(outcome_of(plan_of(file, lots)) == Names{"a.jpg", "a.jpg", "b.jpg"});
  lots[1].photos[0].hash = hash_named("another");
  const Names outcome = outcome_of(plan_of(file, lots));
  for (const std::size_t lot : {0U, 1U}) CHECK_THAT(outcome.at(lot), Catch::Contains("could belong to lot 1 or lot 2"));
  CHECK(outcome.at(2) == "b.jpg");
  CHECK(outcome_of(plan_of(sheet_with(sheet_naming({"a.jpg"}), {"a.jpg"}), lots)) == Names{"a.jpg"});
}

TEST_CASE("files that come with a sheet go to its rows, whatever other lots remember") {
  const std::string earlier = GENERATE("a.jpg", "one/a.jpg");
  const std::string named = GENERATE("a.jpg", "two/a.jpg");
  const Lots lots = lots_after(plan_of(sheet_with(sheet_naming({earlier}), {})));
  CHECK(outcome_of(plan_of(sheet_with("Lot,Title,Start,Picture\n51,Jug,5," + named, {"a.jpg"}), lots)) ==
        Names{"a.jpg"});
  CHECK(outcome_of(plan_of(sheet_with(sheet_naming({"", named}), {"a.jpg"}), lots)) == Names{"", "a.jpg"});
}

TEST_CASE("a row without a picture gets its remembered file only if staff chose it, and no other lot could own it") {
  office::CatalogueFile file = sheet_with(sheet_naming({""}), {"a.jpg"});
  const Lots one = lots_after(plan_of(sheet_with(sheet_naming({"a.jpg"}), {})));
  const Lots two = lots_after(plan_of(sheet_with(sheet_naming({"a.jpg", "a.jpg"}), {})));
  CHECK(outcome_of(plan_of(file, one)) == Names{"a.jpg"});
  CHECK_THAT(outcome_of(plan_of(file, two)).at(0), Catch::Contains("could belong to lot 1 or lot 2"));
  file.list_pictures = [](const Names& /*named*/) {
    return std::vector<office::PictureFile>{{.path = "a.jpg", .by_name = false}};
  };
  CHECK(outcome_of(plan_of(file, one)) == Names{""});
}

TEST_CASE("a repeated import keeps a linked consignor, but a different name replaces them") {
  office::CatalogueFile file{"Lot,Title,Start,Consignor\n1,Vase,10,Carl Consign\n2,Lamp,10,Dora Dahl\n"};
  Lots lots = lots_after(plan_of(file));
  for (sale::LotEntry& lot : lots) lot.terms.seller = "person:21";
  file.seller_names = {{"person:21", "carl consign"}};
  const auto plan = plan_of(file, lots);
  CHECK(plan.lines.at(0).finding == office::Finding::same);
  CHECK(plan.lines.at(1).lot.seller == "Dora Dahl");
}

}  // namespace
}  // namespace gavel::catalogue_import
