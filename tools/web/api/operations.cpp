#include "tools/web/api/operations.hpp"

#include <algorithm>

#include "common/wire/sale/messages.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/likes.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::web {
namespace {

struct Table {
  template <class Message, class Reply>
  void add(Manner manner, std::string_view path, std::string_view summary) {
    rows.push_back({manner, scope, std::string(scope.path).append(path), summary, Message::kKind, shape_of(Message{}),
                    Reply::kKind, shape_of(Reply{})});
  }
  Scope scope;
  std::vector<Operation> rows;
};

void add_sales(Table& table) {
  using namespace sale;
  using enum Manner;
  table.scope = kSaleScope;
  table.add<AskStory, Story>(look, "/lots/{lot}", "A lot with its description, and what happened to it");
  table.add<AskBids, Bids>(look, "/lots/{lot}/bids", "Its public bids");
  table.add<AskChain, Chain>(look, "/lots/{lot}/chain",
                             "Get the hash chain's value after a bid, to compare with a receipt");
  table.add<Enrol, Done>(command, "/register", "Accept the terms, and get a paddle");
  table.add<Bid, BidReply>(command, "/lots/{lot}/bids", "Bid; the house may for others");
  table.add<Respond, Done>(command, "/lots/{lot}/respond", "Take or decline a lot that was offered");
  table.add<AskReceipt, Receipt>(ask, "/lots/{lot}/receipt", "The signed receipt of an own bid");
  table.add<AskMine, Mine>(ask, "/mine", "The own paddle, limit and lots");
  table.add<AskNotices, Notices>(ask, "/notices", "Outbid, won, extended; for the house, with bidder=, everybody's");
  table.add<AskInvoices, Invoices>(ask, "/invoices", "Invoices; for the house, with bidder=, everybody's");
  table.add<Pay, Done>(command, "/invoices/{invoice}/pay", "Pay through the payment service");
  table.add<chat::Enter, chat::RoomReply>(command, "/room/enter", "Enter the room, to talk");
  table.add<chat::Say, chat::RoomReply>(command, "/room/say", "Say something");
  table.add<chat::Mute, chat::RoomReply>(command, "/room/mute", "For the house: mute somebody");
  table.add<Desk, Done>(command, "/desk", "For the house: a call of the clerk");
  table.add<Intervene, Done>(command, "/intervene", "For the house: pause, resume, end, withdraw, reopen, offer");
  table.add<AskBook, Bids>(ask, "/lots/{lot}/book", "For the house: all bids, maxima too");
  table.add<VoidBid, Done>(command, "/lots/{lot}/void", "For the house: void a bid");
  table.add<AskBidders, Bidders>(ask, "/bidders", "For the house: who has which paddle");
  table.scope = kLikesScope;
  table.add<likes::Like, likes::Liked>(command, "/{sale}/{lot}", "Like a lot");
}

void add_accounts(Table& table) {
  using namespace customers;
  using enum Manner;
  table.scope = kAccountScope;
  table.add<desk::Enrol, Done>(password, "/create", "Open an account");
  table.add<desk::Enter, SessionNow>(password, "/login", "Log in; with `next`, change the password");
  table.add<LogOut, LoggedOut>(command, "/logout", "Log out");
  table.add<AskSession, SessionNow>(ask, "", "Who is logged in");
  table.add<Stay, SessionNow>(command, "/stay", "Stay logged in for five more minutes");
  table.add<AskCart, CartNow>(ask, "/cart", "The cart");
  table.add<AddToCart, CartNow>(command, "/cart/add", "Put units into it");
  table.add<RemoveFromCart, CartNow>(command, "/cart/remove", "Take units out");
  table.add<ClearCart, CartNow>(command, "/cart/clear", "Empty it");
  table.add<SaveCart, CartNow>(command, "/cart/save", "Keep it for the next log-in");
  table.add<GiveFeedback, Done>(command, "/feedback", "Rate an item that was bought");
  table.add<AskRating, Rating>(look, "/ratings/{seller}", "A seller's rating");
}

void add_shop(Table& table) {
  using namespace products;
  using enum Manner;
  table.scope = kShopScope;
  table.add<AskCategories, Categories>(look, "/categories", "In which there is something to buy");
  table.add<Search, Found>(look, "/search", "Items of a category, by keywords");
  table.add<AskItems, Items>(look, "/items", "Items by their ids");
  table.add<AskItemsOf, Items>(look, "/sellers/{seller}", "A seller's items");
  table.add<RegisterItem, ItemNow>(command, "/items", "Offer an item");
  table.add<ChangePrice, ItemNow>(command, "/items/{item}/price", "Change its price");
  table.add<ChangeUnits, ItemNow>(command, "/items/{item}/units", "Add or take away units");
  table.add<Buy, PurchaseNow>(command, "/purchases", "Buy, under a key that the buyer draws");
  table.add<AskPurchases, Purchases>(ask, "/purchases", "The own purchases");
  table.add<AskPurchase, PurchaseNow>(ask, "/purchases/{key}", "How far one is");
  table.add<Pay, PurchaseNow>(command, "/purchases/{key}/pay", "Pay for what was won in an auction");
  table.add<AskSales, Purchases>(ask, "/sold", "Purchases of the own items");
}

}  // namespace

bool Operation::is_in_path(std::string_view field) const {
  return path.find("{" + std::string(field) + "}") != std::string::npos;
}

Shape Operation::given() const {
  // This server or the gateway fills them in.
  constexpr std::array<std::string_view, 8> kFilled{"by",      "count", "cover",   "room",
                                                    "session", "thing", "vouched", "who"};
  Shape shape = request;
  std::erase_if(shape.parts, [&](const Shape& part) {
    return std::ranges::binary_search(kFilled, part.field) || is_in_path(part.field);
  });
  return shape;
}

const std::vector<Operation>& operations() {
  static const std::vector<Operation> kAll = [] {
    Table table;
    for (const auto add : {add_sales, add_accounts, add_shop}) add(table);
    return table.rows;
  }();
  return kAll;
}

std::optional<Fields> match(std::string_view pattern, const std::vector<std::string>& path) {
  const auto wanted = split(pattern, '/');
  if (wanted.size() != path.size()) return {};
  Fields named;
  for (std::size_t i = 0; i < path.size(); ++i) {
    if (wanted[i].starts_with('{'))
      named.emplace(wanted[i].substr(1, wanted[i].size() - 2), path[i]);
    else if (wanted[i] != path[i])
      return {};
  }
  return named;
}

}  // namespace gavel::web
