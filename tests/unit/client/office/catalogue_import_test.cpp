// Which picture files an import gives to which lot.
#include <catch2/catch.hpp>

#include "client/office/import/catalogue.hpp"
#include "client/office/import/photo_names.hpp"
#include "tests/unit/client/photo/photo_fixtures.hpp"

namespace gavel::catalogue_import {
namespace {

using Names = std::vector<std::string>;

/// Every file exists, unless its name begins with "missing".
office::Comparison plan_of(const std::string& text, const std::vector<sale::LotEntry>& present = {}) {
  office::CatalogueFile file{text};
  file.find_photo = [](const std::string& path) -> Result<void> {
    if (path.starts_with("missing") || path.find_first_of(";|,") != std::string::npos)
      return fail(ErrorCode::not_found, "cannot find the picture " + path);
    return {};
  };
  return office::compare_catalogue(file, {}, present).value();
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

TEST_CASE("an import keeps the photographs that it does not name, and replaces a file that has changed") {
  const auto merged = [](const Names& present, const Names& named) {
    return names_of(office::merged_photos(photos_named(present), photos_named(named)));
  };
  CHECK(merged({"a", "c"}, {"c", "b", "a"}) == Names{"c", "b", "a"});
  CHECK(merged({"a", "uploaded"}, {"b", "a"}) == Names{"a", "uploaded", "b"});
  CHECK(merged({"a"}, {}) == Names{"a"});
  Photo retouched = photo_named("retouched");
  retouched.name = "a";
  CHECK(office::merged_photos(photos_named({"a", "b"}), {retouched}) == Photos{retouched, photo_named("b")});
  Photo rescaled = photo_named("renamed");
  rescaled.hash = photo_id(hash_named("a"));
  CHECK(office::merged_photos(photos_named({"a", "b"}), {rescaled}) == Photos{rescaled, photo_named("b")});
}

TEST_CASE("every picture column is read in order, and a cell can name several files") {
  const auto plan = plan_of(
      "Lot,Title,Start,Picture,Image 2,ImageFile.3,ExtraImages,Picture credit\n"
      "1,Lamp,10,a.jpg,more\\b.jpg,\"c.jpg, d.jpg\",\"e.jpg; f.jpg|g.jpg\",Ann\n"
      "2,Vase,10,https://example.org/a.jpg,missing.jpg,f.jpg,https://example.org/b.jpg,\n"
      "3,Clock,10,missing.jpg,,,,\n");
  REQUIRE(plan.lines.size() == 3);
  CHECK(plan.lines[0].photos == Names{"a.jpg", "more/b.jpg", "c.jpg", "d.jpg", "e.jpg", "f.jpg", "g.jpg"});
  CHECK(plan.lines[0].lot.picture.empty());
  CHECK(plan.lines[1].photos == Names{"f.jpg"});
  CHECK(plan.lines[1].lot.picture == "https://example.org/a.jpg");
  CHECK(plan.lines[2].words == "Picture: cannot find the picture missing.jpg");
  CHECK(plan.count(office::Finding::bad) == 1);
  CHECK(plan.remarks == Names{"columns that are not imported: 'Picture credit'",
                              "line 3: cannot find the picture missing.jpg; the picture is skipped",
                              "line 3: a lot can have only one picture URL, so 'ExtraImages' is skipped"});
}

TEST_CASE("an exported catalogue imports without the files that the sale already has") {
  sale::LotEntry present;
  present.photos = photos_named({"missing-1.jpg", "missing-2.jpg"});
  present.terms.number = "1";
  const auto plan = plan_of("lot,picture\n1,missing-1.jpg; missing-2.jpg\n", {present});
  CHECK(plan.lines.at(0).finding == office::Finding::same);
  CHECK(plan.lines.at(0).photos.empty());
}

}  // namespace
}  // namespace gavel::catalogue_import
