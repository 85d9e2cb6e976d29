// Tasks on a sale's lots and paddles.
#include "client/house/staff/lot_moves.hpp"
#include "client/house/staff/registrar.hpp"
#include "client/house/staff/unsold_lot.hpp"
#include "client/remote/house/people_queries.hpp"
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
  sale::Paddle paddle = 0;                    ///< 0 keeps the person's paddle, or assigns the lowest free one.
  std::optional<sale::Amount> limit = {};     ///< 0 sets the sale's usual limit.
  std::optional<sale::SeenPaddle> seen = {};  ///< With paddle 0, the person must not have a paddle yet.
  bool check_only = false;                    ///< Only checks that the paddle is free, and `seen` unused.
  GAVEL_FIELDS(person, paddle, limit, seen, check_only);
};

sale::BidderEntry assign_paddle(TaskCall& call, const PaddleRequest& request) {
  cli::RemoteSale sale = call.open_sale();
  staff::Registrar registrar = must(staff::Registrar::open(call.cluster, sale));
  const sale::SeenPaddle* edited = request.seen && request.seen->paddle != 0 ? &*request.seen : nullptr;
  if (request.check_only) {
    if (request.paddle > sale::kMaxPaddle)
      throw TaskFailure(cli::ErrorKind::rejected,
                        "a paddle number must be between 1 and " + std::to_string(sale::kMaxPaddle),
                        ("paddle_invalid"_code).name);
    if (const auto free = registrar.check_free(request.paddle); !free)
      throw TaskFailure(cli::ErrorKind::rejected, free.error().message, ("paddle_taken"_code).name);
    if (edited != nullptr && !must(sale.call(sale::AskMine{.bidder = edited->name})).lots.empty())
      throw TaskFailure(
          cli::ErrorKind::rejected,
          "this bidder has already bid with paddle " + std::to_string(edited->paddle) + ", so it cannot be changed",
          ("paddle_has_bids"_code).name);
    return {.paddle = request.paddle, .name = {}, .accepted = {}};
  }
  if (request.seen && request.seen->paddle == 0) must(call.cluster.require_level(level_of(Feature::chosen_details)));
  const people::Person person = must(cli::find_person(call.cluster, {request.person}));
  return must(registrar.add(person, request.paddle, request.limit, request.seen));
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
}

}  // namespace gavel::web
