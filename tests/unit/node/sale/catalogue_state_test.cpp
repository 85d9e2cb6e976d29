// Photographs, the house's profile and watchlists in the replicated services.
#include <set>

#include "common/house/sale/proof.hpp"
#include "common/text/house/photo_rules.hpp"
#include "common/wire/family.hpp"
#include "node/directory/directory_service.hpp"
#include "tests/unit/client/photo/photo_fixtures.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::catalogue_state {
namespace {

using Catch::Contains;
using Names = std::vector<std::string>;

struct PhotographedSale : sale::Saleroom {
  PhotographedSale() {
    for (const char* number : {"1", "2"}) done(sale::PutLot{sale::lot_from(number, 100), {}});
  }
  sale::SetPhotos uploaded(const std::string& lot, const Names& names, bool append = false) const {
    return {lot, photos_named(names), append, {}, receipts_for(photos_named(names), now)};
  }
  Names shown(const std::string& lot) const {
    return names_of(answer_at_3<sale::Story>(sale::AskStory{lot}).lot.photos);
  }
  template <class Expected>
  Expected answer_at_3(const sale::Question& asked) const {
    return answer<Expected>(sale::Query{wire::encode_any(asked)});
  }
};

template <class Service>
std::set<files::Hash> files_of(const Service& service) {
  std::set<files::Hash> all;
  service.for_each_file([&all](const files::Hash& hash) { all.insert(hash); });
  return all;
}

TEST_CASE("the names of a lot's files are private, need no reason, and survive an edit without them") {
  sale::Saleroom room;
  sale::LotTerms lot = sale::lot_from("1", 100);
  room.done(sale::PutLot{lot, {}});
  room.done(sale::Schedule{room.now, room.now + 1h, {}});
  room.bid("1", "ann", 100);
  const auto stored = [&room] {
    return room
        .answer<sale::Catalogue>(sale::Query{wire::encode_any(sale::Question(sale::AskCatalogue{})), kLevel, true})
        .lots.at(0)
        .terms;
  };
  lot.picture_files = Names{"day1/a.jpg"};
  room.done(sale::PutLot{lot, {}});
  CHECK(room.question<sale::Story>(sale::AskStory{"1"}).notes.empty());

  lot.picture_files.reset();
  lot.title = "A lamp";
  room.done(sale::PutLot{lot, "a better title"});
  CHECK(stored().picture_files == Names{"day1/a.jpg"});
  room.pass(2h);
  const auto story = room.question<sale::Story>(sale::AskStory{"1"});
  CHECK_FALSE(story.lot.terms.picture_files);
  CHECK_FALSE(story.outcome.value().terms.picture_files);

  lot.picture_files = Names{};
  room.done(sale::PutLot{lot, {}});
  CHECK_FALSE(stored().picture_files);
}

TEST_CASE("a lot keeps its photographs in order, and lists show only the first") {
  PhotographedSale room;
  room.done(room.uploaded("1", {"front", "back"}));
  room.done(room.uploaded("01", {"back", "label"}, true));
  CHECK(room.shown("1") == Names{"front", "back", "label"});
  room.done(sale::SetPhotos{"1", photos_named({"label", "front"})});
  CHECK(room.shown("1") == Names{"label", "front"});
  CHECK(room.shown("2").empty());
  CHECK(names_of(room.answer_at_3<sale::Lots>(sale::AskLots{}).lots.at(0).photos) == Names{"label"});
  CHECK(room.question<sale::Catalogue>(sale::AskCatalogue{}).lots.at(0).photos.size() == 2);
  const auto listed = room.answer_at_3<sale::Lots>(sale::AskListedLots{{"2", "9", "1"}}).lots;
  REQUIRE(listed.size() == 2);
  CHECK(names_of(listed[1].photos) == Names{"label"});
  CHECK(listed[1].terms.seller.empty());
  CHECK(room.ask(room.uploaded("9", {"front"})).verdict == sale::Verdict::unknown_lot);
}

TEST_CASE("a known file from another path makes its folders unknown, and those of the photograph that was there") {
  using Folders = std::vector<std::vector<std::uint32_t>>;
  PhotographedSale room;
  const auto upload = [&room](const std::string& contents, const std::string& name,
                              const Folders::value_type& folders) {
    sale::SetPhotos set = room.uploaded("1", {contents}, true);
    set.photos[0].name = name;
    set.photos[0].folders = folders;
    room.done(set);
    Folders all;
    for (const Photo& photo : room.question<sale::Story>(sale::AskStory{"1"}).lot.photos) all.push_back(photo.folders);
    return all;
  };
  room.done(sale::Schedule{room.now, room.now + 1h, {}});
  room.bid("1", "ann", 100);
  upload("a", "1.jpg", {1});
  upload("b", "1.jpg", {2});
  upload("c", "1.jpg", {3});
  upload("d", "1-2.jpg", {3});
  for (const auto& same : Folders{{1}, {9, 1}, {}}) CHECK(upload("a", "1.jpg", same) == Folders{{1}, {2}, {3}, {3}});
  CHECK(upload("b", "1.jpg", {1}) == Folders{{}, {}, {3}, {3}});
  CHECK(upload("d", "1.jpg", {3}) == Folders(4));
  CHECK(room.question<sale::Story>(sale::AskStory{"1"}).notes.empty());
}

/// Photographs with the longest names that are allowed.
Photos numbered_photos(int first, int count) {
  Photos photos;
  for (int i = first; i < first + count; ++i) {
    photos.push_back(photo_named(std::to_string(i)));
    photos.back().name.resize(kMaxPhotoName, 'x');
  }
  return photos;
}

Photos rescaled(Photos photos) {
  for (Photo& photo : photos) {
    photo.hash = photo_id(photo.hash);
    photo.large.hash.back() = '2';
  }
  return photos;
}

TEST_CASE("250 photographs of a lot or an item are added, reordered and replaced in commands that fit a request") {
  PhotographedSale room;
  shop::Driver<shop::ProductsPlay> shop;
  const shop::Caller sid{"sid", {}};
  shop.expect<products::ItemNow>(products::RegisterItem{sid, "Car", "Cars", {}, {}, shop::eur(100)});
  const Photos all = numbered_photos(0, 250);
  Photos present;
  for (const Photos& wanted : {all, Photos(all.rbegin(), all.rend()), rescaled(all), numbered_photos(300, 250),
                               numbered_photos(310, 3), numbered_photos(200, 250)}) {
    auto receipts = receipts_for(wanted, std::max(room.now, shop.now) + 1h);
    for (files::Receipt& receipt : receipts) receipt.seal.resize(32);
    for (const PhotoChange& change : photo_changes(present, wanted, receipts)) {
      const sale::SetPhotos set{"1", change.photos, change.append, {}, change.receipts, change.order, {}, change.seen};
      CHECK(wire::encode(set).size() < wire::kMaxRequestBytes);
      room.done(set);
      CHECK(room.shown("1").size() >= std::min(present.size(), wanted.size()));
      shop.expect<products::Done>(
          products::SetItemPhotos{sid, 1, change.photos, change.append, change.receipts, change.order});
    }
    room.sale = sale::SaleService::read(*room.sale.snapshot().joined()).value();
    present = room.sale.book().galleries().of(0);
    CHECK((present == wanted));
    CHECK((shop.ask<products::ItemPhotos>(products::AskItemPhotos{{1}}).items.at(0).photos == wanted));
  }
  auto more = room.uploaded("1", {"one more"}, true);
  CHECK_THAT(room.refusal(more), Contains("the limit is 250"));
  for (const Photo& photo : present) more.order.push_back({photo.hash});
  more.order.push_back({hash_named("one more")});
  CHECK_THAT(room.refusal(more), Contains("the limit is 250"));
  more.order = {{hash_named("another")}};
  CHECK_THAT(room.refusal(more), Contains("not there"));
  const std::vector<std::uint64_t> page(50, 1);
  CHECK(shop.ask<products::ItemPhotos>(products::AskItemPhotos{page, true}).items.at(49).photos.size() == 1);
  CHECK_THAT(shop.ask<products::Refused>(products::AskItemPhotos{page}).message, Contains("25 at a time"));
}

TEST_CASE("uploading an original again replaces its outdated copies in place, with one note for an open lot") {
  PhotographedSale room;
  room.done(room.uploaded("1", {"front", "back"}));
  room.done(sale::Schedule{{}, {}, 1min, 10min});
  room.bid("1", "ann", 100);
  const Photos renewed = rescaled(photos_named({"front", "back"}));
  for (const Photo& photo : {renewed[1], renewed[0]})
    room.done(sale::SetPhotos{"1", {photo}, true, {}, receipts_for(renewed, room.now)});
  room.done(room.uploaded("1", {"front"}, true));
  CHECK((room.sale.book().galleries().of(0) == renewed));
  CHECK(room.answer<sale::Story>(sale::AskStory{"1"}).notes.size() == 1);
  CHECK((room.answer_at_3<sale::PhotoFound>(sale::AskPhoto{hash_named("back")}).photo == renewed[1]));
}

TEST_CASE("before the upgrade, a lot has at most fifty photographs") {
  PhotographedSale room;
  room.level = level_of(Feature::large_catalogues) - 1;
  for (int i = 0; i < 50; ++i) room.done(room.uploaded("1", {"photo " + std::to_string(i)}, true));
  CHECK_THAT(room.refusal(room.uploaded("1", {"one more"}, true)), Contains("'one more': the limit is 50"));
  CHECK(room.shown("1").size() == 50);
}

TEST_CASE("a sale refers to a file only with a valid receipt, or if it has that file already") {
  PhotographedSale room;
  CHECK_THAT(room.refusal(sale::SetPhotos{"1", photos_named({"front"})}), Contains("was not uploaded"));
  CHECK_THAT(room.refusal(sale::SetPresentation{.cover = photo_named("front")}), Contains("was not uploaded"));
  auto partly = room.uploaded("1", {"front"});
  partly.receipts.pop_back();
  CHECK_THAT(room.refusal(partly), Contains("was not uploaded"));
  const auto late = room.uploaded("1", {"front"});
  room.pass(1s);
  CHECK_THAT(room.refusal(late), Contains("expired"));
  CHECK(files_of(room.sale).empty());

  room.done(room.uploaded("1", {"front"}));
  room.done(sale::SetPhotos{"2", photos_named({"front"})});
  room.done(sale::SetPhotos{"1"});
  CHECK(room.sale.shows_file({}, hash_named("front small"), false));
  CHECK_FALSE(room.sale.shows_file({}, hash_named("front"), false));
  room.done(sale::SetPhotos{"2"});
  CHECK_FALSE(room.sale.shows_file({}, hash_named("front small"), false));
  CHECK_THAT(room.refusal(sale::SetPhotos{"1", photos_named({"front"})}), Contains("was not uploaded"));
}

TEST_CASE("a photograph with a malformed record is refused") {
  PhotographedSale room;
  const auto refusal = [&](const auto& spoil) {
    auto set = room.uploaded("1", {"front"});
    spoil(set.photos[0]);
    return room.refusal(set);
  };
  CHECK_THAT(refusal([](Photo& photo) { photo.type = "text/html"; }), Contains("image/jpeg"));
  CHECK_THAT(refusal([](Photo& photo) { photo.name = "a\x1b[2J"; }), Contains("plain text"));
  CHECK_THAT(refusal([](Photo& photo) { photo.hash = "short"; }), Contains("invalid hash"));
  CHECK_THAT(refusal([](Photo& photo) { photo.small.width = 0; }), Contains("invalid hash or size"));
}

TEST_CASE("removing a photograph from an open lot needs a reason, and the lot's proof still holds") {
  PhotographedSale room;
  room.done(sale::Schedule{{}, {}, 1min, 10min});
  room.bid("1", "ann", 100);
  room.done(room.uploaded("1", {"front", "crack"}));
  CHECK_THAT(room.refusal(sale::SetPhotos{"1", photos_named({"front"})}), Contains("a reason is required"));
  room.done(sale::SetPhotos{"1", photos_named({"front"}), false, "it showed another lamp"});
  CHECK(room.answer<sale::Story>(sale::AskStory{"1"}).notes.at(0).reason == "it showed another lamp");
  room.pass(1h);
  room.done(room.uploaded("1", {"back"}, true));
  const sale::Lot& lot = room.sale.book().lot(0);
  CHECK(sale::verify_lot(lot.story(), lot.offers(), room.sale.book().terms().steps));
}

TEST_CASE("photographs and the presentation survive a snapshot, and a correction of the lot") {
  PhotographedSale room;
  room.done(room.uploaded("2", {"front", "back"}));
  room.done(sale::SetPresentation{"Clocks", "https://video.example/live?id=1", photo_named("cover"), false,
                                  receipts_for(photos_named({"cover"}), room.now)});
  room.done(sale::PutLot{sale::lot_from("2", 200), {}, {}, true});
  const Bytes snapshot = *room.sale.snapshot().joined();
  room.sale = sale::SaleService::read(snapshot).value();
  CHECK(*room.sale.snapshot().joined() == snapshot);
  CHECK(room.shown("2") == Names{"front", "back"});
  CHECK(room.answer_at_3<sale::SaleView>(sale::AskSale{}).presentation.description == "Clocks");
  CHECK(files_of(room.sale).size() == 9);
  for (const char* hash : {"back", "back large"})
    CHECK(room.answer_at_3<sale::PhotoFound>(sale::AskPhoto{hash_named(hash)}).photo.name == "back");
  CHECK(room.answer_at_3<sale::PhotoFound>(sale::AskPhoto{hash_named("cover")}).photo.name == "cover");
  CHECK_THAT(room.answer_at_3<sale::Refused>(sale::AskPhoto{hash_named("other")}).message, Contains("no such"));
}

TEST_CASE("release 1.0.0 decodes what a sale with photographs answers, and a sale at level 2 takes none") {
  PhotographedSale room;
  room.level = 2;
  CHECK(std::holds_alternative<sale::Refused>(room.apply(room.uploaded("1", {"front"}))));
  room.level = 3;
  room.done(room.uploaded("1", {"front"}));
  room.done(sale::SetPresentation{"Clocks"});
  room.done(sale::Schedule{{}, {}, 1min, 10min});
  for (const sale::Question& asked :
       std::vector<sale::Question>{sale::AskSale{}, sale::AskLots{}, sale::AskStory{"1"}, sale::AskCatalogue{}})
    CHECK(wire::decode_any<sale::Answer>(room.sale.query(wire::encode_any(asked)), 2));
}

TEST_CASE("a video address must be an https URL with a plain host") {
  PhotographedSale room;
  for (const char* address :
       {"http://video.example", "javascript:alert(1)", "https://", "https://a.example; script-src *", "https://a;b/",
        "https://user@a.example/", "https://a.example/\"x"})
    CHECK_THAT(room.refusal(sale::SetPresentation{.video = address}), Contains("invalid video address"));
  room.done(sale::SetPresentation{"Clocks", "https://video.example:8443/live"});
  room.done(sale::SetPresentation{.video = ""});
  CHECK(room.sale.book().record().presentation == sale::Presentation{"Clocks"});
}

TEST_CASE("a sale reports when its remaining lots end") {
  PhotographedSale room;
  const auto ends = [&] {
    const auto view = room.answer_at_3<sale::SaleView>(sale::AskSale{});
    return std::pair(view.first_end, view.last_end);
  };
  CHECK(ends() == std::pair(WallTime{}, WallTime{}));
  const WallTime first = room.now + 10min;
  room.done(sale::Schedule{{}, first, 5min});
  CHECK(ends() == std::pair(first, first + 5min));
  room.pass(11min);
  CHECK(ends() == std::pair(first + 5min, first + 5min));
  room.pass(1h);
  CHECK(ends() == std::pair(first, first + 5min));
}

TEST_CASE("the public reads all descriptions in pages that fit into a frame, without sellers and reserves") {
  PhotographedSale room;
  for (int number = 1; number <= 300; ++number) {
    sale::LotTerms lot = sale::lot_from(std::to_string(number), 100);
    lot.description = std::string(sale::kMaxDescription, 'x');
    lot.condition = std::string(sale::kMaxConditionReport, 'x');
    lot.reserve = 50'000;
    room.done(sale::PutLot{lot, {}});
  }
  std::size_t read = 0;
  for (std::string after;;) {
    const auto page = room.answer_at_3<sale::Lots>(sale::AskDescribedLots{after});
    if (page.lots.empty()) break;
    CHECK(wire::encode(page).size() < wire::kMaxFrameBytes / 2);
    const sale::LotTerms& last = page.lots.back().terms;
    CHECK((last.description.size() == sale::kMaxDescription && last.seller.empty() && last.reserve == 0));
    read += page.lots.size();
    after = last.number;
  }
  CHECK(read == 300);
}

TEST_CASE("the house's profile changes field by field, refuses bad values whole, and survives a snapshot") {
  DirectoryService service;
  const WallTime now{1'000};
  const auto refusal = [&](const directory::SetHouseProfile& set, Level level = kLevel) {
    Events events;
    const Bytes reply = service.apply({Slot{1}, now, SessionId{7}, RequestNumber{1}, level},
                                      wire::encode_as<directory::Command>(set), events);
    const wire::Decoded<directory::Reply> decoded(reply);
    const auto* refused = decoded.get_if<directory::Refused>();
    return refused ? refused->message : std::string();
  };
  CHECK_THAT(refusal({"Moor"}, 2), !Catch::Equals(""));
  CHECK(refusal({.name = "Moor", .colour = "#1c3236", .legal = "One\n\nTwo"}) == "");
  CHECK(refusal({.logo = photo_named("logo"), .receipts = receipts_for(photos_named({"logo"}), now)}) == "");
  CHECK_THAT(refusal({.name = "Other", .colour = "red;}"}), Contains("invalid colour"));
  CHECK_THAT(refusal({.email = "office"}), Contains("invalid email address"));
  CHECK_THAT(refusal({.name = "Two\nlines"}), Contains("one line"));
  CHECK_THAT(refusal({.privacy = std::string(60'001, 'x')}), Contains("at most 60000 bytes"));
  CHECK_THAT(refusal({.logo = photo_named("other")}), Contains("was not uploaded"));
  DirectoryService restored;
  REQUIRE(restored.restore(service.snapshot()));
  CHECK(
      restored.state().profile ==
      directory::HouseProfile{.name = "Moor", .colour = "#1c3236", .legal = "One\n\nTwo", .logo = photo_named("logo")});
  CHECK(files_of(restored).size() == 3);
  CHECK(refusal({.remove_logo = true}) == "");
  CHECK(files_of(service).empty());
}

TEST_CASE("only its seller changes an item's photographs, and only with files that were uploaded for it") {
  shop::Driver<shop::ProductsPlay> shop;
  const shop::Caller sid{"sid", {}};
  for (int i = 0; i < 2; ++i)
    shop.expect<products::ItemNow>(products::RegisterItem{sid, "Lamp", "Lamps", {}, {}, shop::eur(100)});
  const Photos photos = photos_named({"front", "back"});
  const auto receipts = receipts_for(photos, shop.now);
  CHECK(shop.refused(products::SetItemPhotos{{"eve", {}}, 1, photos, false, receipts}).refusal ==
        shop::Refusal::not_yours);
  shop.expect<products::Done>(products::SetItemPhotos{sid, 1, photos, false, receipts});
  CHECK_THAT(shop.refused(products::SetItemPhotos{sid, 2, photos}).message, Contains("was not uploaded"));
  shop.expect<products::Done>(products::SetItemPhotos{sid, 1, photos_named({"back"})});
  const auto found = shop.ask<products::ItemPhotos>(products::AskItemPhotos{{2, 1}}).items;
  REQUIRE(found.size() == 1);
  CHECK(names_of(found[0].photos) == Names{"back"});
  CHECK(shop.machine.shows_file("1", hash_named("back small"), false));
  CHECK_FALSE(shop.machine.shows_file("2", hash_named("back small"), false));
  CHECK(files_of(shop.machine).size() == 3);
  CHECK(shop.machine.digest() == shop.machine.count_digest());
}

TEST_CASE("a watchlist belongs to an account, spans its logins and sales, and drops its oldest lot when it is full") {
  shop::Driver<shop::CustomersPlay> accounts;
  const auto log_in = [&](const std::string& name, const std::string& device) {
    accounts.apply(customers::CreateAccount{name, {"hash"}});
    const shop::Caller caller{name, {hash_named(device)}};
    accounts.expect<customers::SessionNow>(customers::LogIn{name, caller.session, true, "home"});
    return caller;
  };
  const auto phone = log_in("ann", "phone");
  const auto laptop = log_in("ann", "laptop");
  const auto watched = [&](const shop::Caller& by) {
    Names lots;
    for (const auto& one : accounts.ask<customers::Watchlist>(customers::AskWatchlist{by}).lots)
      lots.push_back(one.sale + "/" + one.lot);
    return lots;
  };
  const auto watch = [&](const std::string& sale, const std::string& lot) {
    accounts.pass(1ms);
    return accounts.expect<customers::Done>(customers::WatchLot{phone, sale, lot}).changed;
  };
  CHECK((watch("winter", "12A") && watch("spring", "1") && watch("autumn", "7") && !watch("winter", "12A")));
  CHECK(accounts.expect<customers::Done>(customers::UnwatchLot{laptop, "autumn", "7"}).changed);
  CHECK(watched(laptop) == Names{"winter/12A", "spring/1"});
  CHECK(watched(log_in("ben", "tablet")).empty());
  CHECK(accounts.refused(customers::WatchLot{{"ann", {hash_named("tablet")}}, "winter", "2"}).refusal ==
        shop::Refusal::no_session);
  CHECK(accounts.refused(customers::WatchLot{phone, "Not a sale", "2"}).refusal == shop::Refusal::bad_field);
  CHECK(accounts.refused(customers::WatchLot{phone, "winter", ""}).refusal == shop::Refusal::bad_field);

  for (std::size_t i = 1; i < customers::kMaxWatched; ++i) watch("summer", std::to_string(i));
  CHECK(watched(phone).size() == customers::kMaxWatched);
  CHECK(watched(phone).front() == "spring/1");
  CHECK(accounts.machine.digest() == accounts.machine.count_digest());
}

}  // namespace
}  // namespace gavel::catalogue_state
