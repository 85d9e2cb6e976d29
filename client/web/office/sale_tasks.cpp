// Tasks on a sale's lots and paddles.
#include "client/office/import/photo_names.hpp"
#include "client/remote/people_queries.hpp"
#include "client/staff/lot_moves.hpp"
#include "client/staff/registrar.hpp"
#include "client/staff/unsold_lot.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

struct ShopRequest {
  sale::Amount price = 0;   ///< 0 means the start price. A lot with a reserve needs a price.
  std::string lot_id = {};  ///< If set, the listing fails unless the lot has this ID.
  GAVEL_FIELDS(price, lot_id);
};

products::ItemNow move_to_shop(TaskCall& call, const ShopRequest& request) {
  cli::RemoteSale sale = call.open_sale();
  return {must(staff::list_in_shop(call.cluster, sale, call.files, call.caller, call.named.at("lot"), request.price,
                                   request.lot_id))};
}

struct MoveRequest {
  std::string to = {};      ///< The ID of the sale that receives the lot.
  std::string number = {};  ///< The lot's number there. Empty: its current number.
  std::string lot_id = {};  ///< If set, the move fails unless the lot has this ID.
  GAVEL_FIELDS(to, number, lot_id);
};

handover::LotMove move_to_sale(TaskCall& call, const MoveRequest& request) {
  if (request.to.empty()) throw TaskFailure(cli::ErrorKind::misused, "set `to` to the sale that receives the lot");
  cli::RemoteSale sale = call.open_sale();
  const auto lots = must(sale.call(sale::AskCatalogue{call.named.at("lot"), true})).lots;
  staff::LotMover mover(call.cluster, sale);
  mover.expect({call.named.at("lot")}, {request.lot_id});
  return must(mover.move(lots, {request.to, request.number}, call.files)).at(0);
}

struct ChosenLots {
  std::string to = {};  ///< The ID of the sale that receives the lots.
  std::vector<std::string> lots = {};
  bool keep_numbers = false;              ///< A lot keeps its number if that is free there.
  std::vector<std::string> lot_ids = {};  ///< As in handover::MoveLots.
  GAVEL_FIELDS(to, lots, keep_numbers, lot_ids);
};

handover::LotMoves move_chosen_lots(TaskCall& call, const ChosenLots& request) {
  if (request.to.empty()) throw TaskFailure(cli::ErrorKind::misused, "set `to` to the sale that receives the lots");
  cli::RemoteSale sale = call.open_sale();
  staff::LotMover mover(call.cluster, sale);
  mover.expect(request.lots, request.lot_ids);
  return {must(mover.append_to(request.to, request.lots, request.keep_numbers, call.files))};
}

struct RecallRequest {
  std::string lot_id = {};  ///< If set, the recall fails unless the lot has this ID.
  GAVEL_FIELDS(lot_id);
};

handover::LotMove recall_moved_lot(TaskCall& call, const RecallRequest& request) {
  cli::RemoteSale sale = call.open_sale();
  staff::LotMover mover(call.cluster, sale);
  mover.expect({call.named.at("lot")}, {request.lot_id});
  return must(mover.recall(call.named.at("lot")));
}

handover::LotMoves moves_of_sale(TaskCall& call, const NoFields& /*none*/) {
  cli::RemoteSale sale = call.open_sale();
  return {must(staff::LotMover(call.cluster, sale).list())};
}

struct PaddleRequest {
  std::uint64_t person = 0;
  sale::Paddle paddle = 0;                 ///< 0 keeps the person's paddle, or assigns the lowest free one.
  std::optional<sale::Amount> limit = {};  ///< 0 sets the sale's usual limit.
  std::optional<sale::SeenPaddle> seen = {};
  GAVEL_FIELDS(person, paddle, limit, seen);
};

sale::BidderEntry assign_paddle(TaskCall& call, const PaddleRequest& request) {
  cli::RemoteSale sale = call.open_sale();
  const people::Person person = must(cli::find_person(call.cluster, {request.person}));
  return must(
      must(staff::Registrar::open(call.cluster, sale)).add(person, request.paddle, request.limit, request.seen));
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

void add_sale_tasks(Routes& routes) {
  routes.push_back(
      task<move_to_shop>("POST", "/api/sales/{sale}/lots/{lot}/shop", Access::admin, "List an unsold lot in the shop"));
  routes.push_back(task<move_to_sale>("POST", "/api/sales/{sale}/lots/{lot}/move", Access::admin,
                                      "Move an unsold lot to another sale"));
  routes.push_back(task<move_chosen_lots>("POST", "/api/sales/{sale}/moves", Access::admin,
                                          "Move lots to another sale, where they get free numbers"));
  routes.push_back(task<recall_moved_lot>("POST", "/api/sales/{sale}/lots/{lot}/recall", Access::admin,
                                          "Bring a lot back from another sale or from the shop"));
  routes.push_back(
      task<moves_of_sale>("GET", "/api/sales/{sale}/moves", Access::admin, "List the lots that have left a sale"));
  routes.push_back(task<assign_paddle>("POST", "/api/sales/{sale}/paddles", Access::clerk,
                                       "Register a person, or change their paddle or limit"));
  routes.push_back(task<match_photos>("POST", "/api/sales/{sale}/photo-names", Access::admin,
                                      "Match the names of picture files to lots"));
}

}  // namespace gavel::web
