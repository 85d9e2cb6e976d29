// Tasks on a sale's lots and paddles.
#include "client/office/import/photo_names.hpp"
#include "client/staff/registrar.hpp"
#include "client/staff/unsold_lot.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

struct ShopRequest {
  sale::Amount price = 0;  ///< 0 means the start price. A lot with a reserve needs a price.
  GAVEL_FIELDS(price);
};

products::ItemNow move_to_shop(TaskCall& call, const ShopRequest& request) {
  cli::SaleCalls sale = call.open_sale();
  return {must(staff::list_in_shop(call.cluster, sale, call.files, call.caller, call.named.at("lot"), request.price))};
}

struct PaddleRequest {
  std::uint64_t person = 0;
  sale::Paddle paddle = 0;                 ///< 0 keeps the person's paddle, or assigns the lowest free one.
  std::optional<sale::Amount> limit = {};  ///< 0 sets the sale's usual limit.
  GAVEL_FIELDS(person, paddle, limit);
};

sale::BidderEntry assign_paddle(TaskCall& call, const PaddleRequest& request) {
  cli::SaleCalls sale = call.open_sale();
  const people::Person person = must(cli::PeopleCalls(call.cluster).find({request.person}));
  return must(must(staff::Registrar::open(call.cluster, sale)).add(person, request.paddle, request.limit));
}

struct PhotoNames {
  std::vector<std::string> names = {};
  GAVEL_FIELDS(names);
};
struct LotPhotoNames {
  std::string lot = {};
  std::vector<std::string> names = {};
  GAVEL_FIELDS(lot, names);
};
struct MatchedPhotos {
  std::vector<LotPhotoNames> lots = {};
  std::vector<std::string> unmatched = {};
  GAVEL_FIELDS(lots, unmatched);
};

MatchedPhotos match_photos(TaskCall& call, const PhotoNames& files) {
  std::vector<std::string> numbers;
  for (const sale::LotEntry& lot : must(call.open_sale().lots())) numbers.push_back(lot.terms.number);
  office::MatchedFiles matched = office::match_files(files.names, numbers);
  MatchedPhotos reply{{}, std::move(matched.unmatched)};
  for (auto& [lot, names] : matched.by_lot) reply.lots.push_back({lot, std::move(names)});
  return reply;
}

}  // namespace

void add_sale_tasks(OfficeTasks& tasks) {
  using enum TaskRole;
  tasks.insert(tasks.end(), {json_task("POST", "/api/sales/{sale}/lots/{lot}/shop", admin,
                                       "List an unsold lot in the shop", move_to_shop),
                             json_task("POST", "/api/sales/{sale}/paddles", clerk,
                                       "Register a person, or change their paddle or limit", assign_paddle),
                             json_task("POST", "/api/sales/{sale}/photo-names", admin,
                                       "Match the names of picture files to lots", match_photos)});
}

}  // namespace gavel::web
