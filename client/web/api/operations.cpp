#include "client/web/api/operations.hpp"

#include <algorithm>

#include "common/wire/ledger/cards.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/likes.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::web {
namespace {

void add_sales(OperationTable& table) {
  using namespace sale;
  using enum Manner;
  table.scope = kSaleScope;
  table.add<AskStory, Story>(look, "/lots/{lot}", "Get a lot with its description and events");
  table.add<AskBids, Bids>(look, "/lots/{lot}/bids", "List a lot's public bids");
  table.add<AskChain, Chain>(look, "/lots/{lot}/chain",
                             "Get the hash chain's value after a bid, to compare with a receipt");
  table.add<Enrol, Done>(command, "/register", "Accept the terms and get a paddle");
  table.add<Bid, BidReply>(command, "/lots/{lot}/bids", "Place a bid; staff can bid for another bidder");
  table.add<Respond, Done>(command, "/lots/{lot}/respond", "Accept or decline a second-chance offer");
  table.add<AskReceipt, Receipt>(ask, "/lots/{lot}/receipt", "Get the signed receipt for one of your bids");
  table.add<AskMine, Mine>(ask, "/mine", "Get your paddle, bidding limit and lots");
  table.add<AskNotices, Notices>(ask, "/notices", "List your notices; staff can list all with an empty bidder");
  table.add<AskInvoices, Invoices>(ask, "/invoices", "List your invoices; staff can list all with an empty bidder");
  table.add<Pay, Done>(command, "/invoices/{invoice}/pay", "Pay an invoice through the payment service");
  table.add<chat::Enter, chat::RoomReply>(command, "/room/enter", "Join the sale's chat");
  table.add<chat::Say, chat::RoomReply>(command, "/room/say", "Send a chat message");
  table.add<chat::Mute, chat::RoomReply>(command, "/room/mute", "Mute a chat user (staff only)");
  table.add<Desk, Done>(command, "/desk", "Perform a clerk's action (staff only)");
  table.add<Intervene, Done>(command, "/intervene", "Pause, resume, end, withdraw, reopen or offer (staff only)");
  table.add<AskBook, Bids>(ask, "/lots/{lot}/book", "List all bids, including maximum bids (staff only)");
  table.add<VoidBid, Done>(command, "/lots/{lot}/void", "Void a bid (staff only)");
  table.add<AskBidders, Bidders>(ask, "/bidders", "List bidders and their paddles (staff only)");
  table.scope = kLikesScope;
  table.add<likes::Like, likes::Liked>(command, "/{sale}/{lot}", "Like a lot");
}

void add_accounts(OperationTable& table) {
  using namespace customers;
  using enum Manner;
  table.scope = kAccountScope;
  table.add<desk::Enrol, Done>(password, "/create", "Create an account");
  table.add<desk::Enter, SessionNow>(password, "/login", "Log in; set `next` to change the password");
  table.add<desk::SignUp, SessionNow>(password, "/sign-up", "Create an account with a strong password, and log in");
  table.add<desk::SignIn, SessionNow>(password, "/sign-in",
                                      "Log in by name or e-mail address; with `remember`, for 30 days");
  table.add<desk::SignInByLink, SessionNow>(password, "/sign-in/link",
                                            "Log in with the token from a verification link, and the password");
  table.add<LogOut, LoggedOut>(command, "/logout", "Log out");
  table.add<AskLogins, Logins>(ask, "/logins", "List your logins, and get the state of your second factor");
  table.add<RevokeLogin, LoggedOut>(command, "/logins/revoke", "End one of your logins");
  table.add<AskSignInPolicy, SignInPolicy>(look, "/policy", "Get the rules for passwords and second factors");
  table.add<AskSetup, Setup>(look, "/setup", "Find out whether sign-up accepts a `setup_token`");
  table.add<desk::ChangePassword, LoggedOut>(command, "/password", "Change your password and end your other logins");
  table.add<desk::FinishReset, AccountNow>(password, "/password/reset",
                                           "Set a new password with the token from a reset link");
  table.add<desk::EnableTotp, LoggedOut>(command, "/totp/enable", "Turn on your second factor");
  table.add<desk::DisableTotp, LoggedOut>(command, "/totp/disable", "Turn off your second factor");
  table.add<AskSession, SessionNow>(ask, "", "Get the logged-in account");
  table.add<Stay, SessionNow>(command, "/stay", "Extend the login by five minutes");
  table.add<AskCart, CartNow>(ask, "/cart", "Get your cart");
  table.add<AddToCart, CartNow>(command, "/cart/add", "Add units of an item to your cart");
  table.add<RemoveFromCart, CartNow>(command, "/cart/remove", "Remove units of an item from your cart");
  table.add<ClearCart, CartNow>(command, "/cart/clear", "Empty your cart");
  table.add<SaveCart, CartNow>(command, "/cart/save", "Save your cart for your next login");
  table.add<GiveFeedback, Done>(command, "/feedback", "Rate an item that you bought");
  table.add<WatchLot, Done>(command, "/watchlist/add", "Add a lot to your watchlist");
  table.add<UnwatchLot, Done>(command, "/watchlist/remove", "Remove a lot from your watchlist");
  table.add<AskRating, Rating>(look, "/ratings/{seller}", "Get a seller's rating");
}

void add_shop(OperationTable& table) {
  using namespace products;
  using enum Manner;
  table.scope = kShopScope;
  table.add<AskCategories, Categories>(look, "/categories", "List the categories that have items for sale");
  table.add<Search, Found>(look, "/search", "Search a category by keywords");
  table.add<FindItems, Items>(look, "/find", "Find the items that have all words of `text`, newest first");
  table.add<AskListings, Listings>(look, "/listings", "Get the descriptions of items, and whether they are listed");
  table.add<AskItems, Items>(look, "/items", "Get items by ID");
  table.add<AskItemPhotos, ItemPhotos>(look, "/photos", "Get the photographs of items");
  table.add<AskItemsOf, Items>(look, "/sellers/{seller}", "List a seller's items");
  table.add<AskManagedItems, Items>(ask, "/managed", "List the items that you can change; for an admin, all items");
  table.add<RegisterItem, ItemNow>(command, "/items", "Add an item for sale");
  table.add<ChangePrice, ItemNow>(command, "/items/{item}/price", "Change an item's price");
  table.add<ChangeUnits, ItemNow>(command, "/items/{item}/units", "Change an item's stock");
  table.add<EditItem, ItemNow>(command, "/items/{item}/edit", "Change an item's texts, or delist or list it");
  table.add<Buy, PurchaseNow>(command, "/purchases", "Buy items; `key` is an idempotency key that you generate");
  table.add<AskPurchases, Purchases>(ask, "/purchases", "List your purchases");
  table.add<AskPurchase, PurchaseNow>(ask, "/purchases/{key}", "Get the status of a purchase");
  table.add<Pay, PurchaseNow>(command, "/purchases/{key}/pay", "Pay for an item that you won in an auction");
  table.add<CancelCheckout, PurchaseNow>(command, "/purchases/{key}/cancel", "Abandon the checkout of a purchase");
  table.add<AskCheckouts, Checkouts>(ask, "/checkouts", "Get the addresses at which you can pay for your purchases");
  table.add<AskShopProvider, ShopProvider>(look, "/provider", "Get the shop's payment provider");
  table.add<AskDeclines, Declines>(ask, "/declines", "Get the reasons why your purchases were declined");
  table.add<AskSales, Purchases>(ask, "/sold", "List the purchases of items that you sell");
  table.add<AskDeliveries, Deliveries>(ask, "/deliveries",
                                       "Get the addresses and shipments of your purchases or sales");
  table.add<MarkShipped, Done>(command, "/sold/{purchase}/ship", "Mark your items of a paid purchase as shipped");
}

void add_people(OperationTable& table) {
  using namespace people;
  using enum Manner;
  table.scope = kPersonScope;
  table.add<AskOwnPerson, People>(ask, "", "Get your details; the ID is 0 if you have none");
  table.add<PutOwnDetails, Saved>(
      command, "", "Replace your details; a verified e-mail address stays until the new one is verified");
  table.add<AskAddressChange, AddressChange>(ask, "/new-email",
                                             "Get the new e-mail address that waits for its verification");
  table.add<CancelAddressChange, LinkOutcome>(command, "/new-email/cancel", "Cancel the change of your e-mail address");
  table.add<DeleteOwnAccount, Saved>(command, "/delete", "Request the deletion of your account, or cancel the request");
  table.add<RequestVerification, LinkOutcome>(command, "/verify/send", "Send a link that verifies your e-mail address");
  table.add<VerifyAddress, LinkOutcome>(command, "/verify", "Verify your e-mail address with the token from its link");
  table.add<RequestReset, LinkOutcome>(password, "/reset", "Request a link that resets a password");
  table.add<mail::AskMailPreferences, mail::MailPreferences>(ask, "/notifications",
                                                             "Get the kinds of e-mail you receive");
  table.add<mail::SetMailPreferences, mail::MailPreferences>(command, "/notifications",
                                                             "Turn kinds of e-mail on or off");
  table.add<mail::Unsubscribe, mail::MailPreferences>(password, "/unsubscribe",
                                                      "Turn off e-mail with the token from an unsubscribe link");
}

void add_ledger(OperationTable& table) {
  using namespace cards;
  using enum Manner;
  table.scope = kLedgerScope;
  table.add<AskMyCheckouts, CardPayments>(ask, "/checkouts", "Get the addresses at which you can pay your invoices");
  table.add<AskCardProvider, CardProvider>(look, "/provider", "Get the payment provider for invoices");
}

}  // namespace

void OperationTable::add_row(Manner manner, std::string_view path, std::string_view summary, std::uint64_t kind,
                             Shape (*request)(), std::uint64_t reply_kind, Shape (*reply)()) {
  rows.push_back({manner, scope, std::string(scope.path).append(path), summary, kind, request(), reply_kind, reply()});
}

bool Operation::logs_in() const {
  return kind == desk::Enter::kKind || kind == desk::SignIn::kKind || kind == desk::SignUp::kKind ||
         kind == desk::SignInByLink::kKind;
}

bool Operation::has_field(std::string_view field) const {
  return std::ranges::count(request.parts, field, &Shape::field) > 0;
}

bool Operation::is_in_path(std::string_view field) const {
  return path.find("{" + std::string(field) + "}") != std::string::npos;
}

Shape Operation::given() const {
  // This server or the gateway fills them in.
  constexpr std::array<std::string_view, 16> kFilled{
      "account", "by",       "count", "cover",           "from_level_2", "identified", "keeps_email", "keeps_emails",
      "logo",    "receipts", "room",  "seller_accounts", "session",      "thing",      "vouched",     "who"};
  Shape shape = request;
  std::erase_if(shape.parts, [&](const Shape& part) {
    return std::ranges::binary_search(kFilled, part.field) || is_in_path(part.field);
  });
  return shape;
}

const std::vector<Operation>& operations() {
  static const std::vector<Operation> kAll = [] {
    OperationTable table;
    for (const auto add : {add_sales, add_accounts, add_shop, add_people, add_ledger}) add(table);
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
