// The requests to the shop. declare.hpp explains the columns.
// The sniffer never shows who buys or sells.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/shop/listings.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::requests {

// Commands.

GAVEL_REQUEST(products::RegisterItem, products::ItemNow, Group::products, needs(Role::seller, "selling"),
              kSubject<&products::RegisterItem::by>, kNotLogged,
              secret_except("name category keywords condition price units"),
              post("/api/shop/items", "Add an item for sale"));
GAVEL_REQUEST(products::ChangePrice, products::ItemNow, Group::products, needs(Role::seller, "selling"),
              kSubject<&products::ChangePrice::by>, kNotLogged, secret_except("item price"),
              post("/api/shop/items/{item}/price", "Change an item's price"));
GAVEL_REQUEST(products::ChangeUnits, products::ItemNow, Group::products, needs(Role::seller, "selling"),
              kSubject<&products::ChangeUnits::by>, kNotLogged, secret_except("item difference"),
              post("/api/shop/items/{item}/units", "Change an item's stock"));
// A purchase's key is secret, because it lets anyone watch the purchase.
GAVEL_REQUEST(products::Buy, products::PurchaseNow, Group::products, needs(Role::bidder, "buying"),
              kSubject<&products::Buy::by>, kNotLogged, secret_except("wanted"),
              post("/api/shop/purchases", "Buy items; `key` is an idempotency key that you generate"));
GAVEL_REQUEST(products::Pay, products::PurchaseNow, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::Pay::by>, kNotLogged, kAllSecret,
              post("/api/shop/purchases/{key}/pay", "Pay for an item that you won in an auction"));
GAVEL_REQUEST(products::SetItemPhotos, products::Done, Group::products, needs(Role::seller, "selling"),
              kSubject<&products::SetItemPhotos::by>, kNotLogged, secret_except("item append"),
              post("/api/shop/items/{item}/photo-order", "Reorder or remove an item's photographs"));
GAVEL_REQUEST(products::CancelCheckout, products::PurchaseNow, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::CancelCheckout::by>, kNotLogged, kAllSecret,
              post("/api/shop/purchases/{key}/cancel", "Abandon the checkout of a purchase"));
GAVEL_REQUEST(products::EditItem, products::ItemNow, Group::products, needs(Role::seller, "selling"),
              kSubject<&products::EditItem::by>, kNotLogged, secret_except("item listed"),
              post("/api/shop/items/{item}/edit", "Change an item's texts, or delist or list it"));
GAVEL_REQUEST(products::ListLot, products::ItemNow, Group::products, needs(Role::house, "listing a lot in the shop"),
              kSubject<&products::ListLot::by>, log_as("list_in_shop", request.lot, request.sale),
              secret_except("price"), kNoRoute);
GAVEL_REQUEST(products::MarkShipped, products::Done, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::MarkShipped::by>, kNotLogged, secret_except("purchase"),
              post("/api/shop/sold/{purchase}/ship", "Mark your items of a paid purchase as shipped"));

// Queries.

GAVEL_REQUEST(products::AskItem, products::ItemNow, Group::products, kPublic, kNoSubject, kNotLogged,
              secret_except("item"), kNoRoute);
GAVEL_REQUEST(products::AskItems, products::Items, Group::products, kPublic, kNoSubject, kNotLogged,
              secret_except("items"), public_get("/api/shop/items", "Get items by ID"));
GAVEL_REQUEST(products::AskItemsOf, products::Items, Group::products, kPublic, kNoSubject, kNotLogged,
              secret_except("from"), public_get("/api/shop/sellers/{seller}", "List a seller's items"));
GAVEL_REQUEST(products::Search, products::Found, Group::products, kPublic, kNoSubject, kNotLogged,
              secret_except("category"), public_get("/api/shop/search", "Search a category by keywords"));
GAVEL_REQUEST(products::AskCategories, products::Categories, Group::products, kPublic, kNoSubject, kNotLogged,
              secret_except("after"),
              public_get("/api/shop/categories", "List the categories that have items for sale"));
GAVEL_REQUEST(products::AskPurchase, products::PurchaseNow, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::AskPurchase::by>, kNotLogged, kAllSecret,
              get("/api/shop/purchases/{key}", "Get the status of a purchase"));
GAVEL_REQUEST(products::AskPurchases, products::Purchases, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::AskPurchases::by>, kNotLogged, secret_except("before"),
              get("/api/shop/purchases", "List your purchases"));
GAVEL_REQUEST(products::AskSales, products::Purchases, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::AskSales::by>, kNotLogged, secret_except("before"),
              get("/api/shop/sold", "List the purchases of items that you sell"));
GAVEL_REQUEST(products::AskDeclines, products::Declines, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::AskDeclines::by>, kNotLogged, kAllSecret,
              get("/api/shop/declines", "Get the reasons why your purchases were declined"));
GAVEL_REQUEST(products::AskItemPhotos, products::ItemPhotos, Group::products, kPublic, kNoSubject, kNotLogged,
              secret_except("items"), public_get("/api/shop/photos", "Get the photographs of items"));
GAVEL_REQUEST(products::AskCheckouts, products::Checkouts, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::AskCheckouts::by>, kNotLogged, kAllSecret,
              get("/api/shop/checkouts", "Get the addresses at which you can pay for your purchases"));
GAVEL_REQUEST(products::AskShopProvider, products::ShopProvider, Group::products, kPublic, kNoSubject, kNotLogged,
              kAllSecret, public_get("/api/shop/provider", "Get the shop's payment provider"));
GAVEL_REQUEST(products::FindItems, products::Items, Group::products, kPublic, kNoSubject, kNotLogged,
              secret_except("category"),
              public_get("/api/shop/find", "Find the items that have all words of `text`, newest first"));
GAVEL_REQUEST(products::AskListings, products::Listings, Group::products, kPublic, kNoSubject, kNotLogged,
              secret_except("items"),
              public_get("/api/shop/listings", "Get the descriptions of items, and whether they are listed"));
GAVEL_REQUEST(products::AskDeliveries, products::Deliveries, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::AskDeliveries::by>, kNotLogged, secret_except("purchases"),
              get("/api/shop/deliveries", "Get the addresses and shipments of your purchases or sales"));
GAVEL_REQUEST(products::AskManagedItems, products::Items, Group::products, needs(Role::guest, "using an account"),
              kSubject<&products::AskManagedItems::by>, kNotLogged, secret_except("from"),
              get("/api/shop/managed", "List the items that you can change; for an admin, all items"));
GAVEL_REQUEST(products::AskSalesForOthers, products::Purchases, Group::products,
              needs(Role::managers, "keeping the books"), kNoSubject, kNotLogged, secret_except("before"), kNoRoute);

// Requests that only nodes send.

GAVEL_REQUEST(products::SettleAuction, products::PurchaseNow, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("auction title price"), kNoRoute);
GAVEL_REQUEST(products::Charged, products::Done, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("purchase attempt charge"), kNoRoute);
GAVEL_REQUEST(products::Recorded, products::Done, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("purchase"), kNoRoute);
GAVEL_REQUEST(products::CountFeedback, products::Done, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("item up"), kNoRoute);
GAVEL_REQUEST(products::Expire, products::Done, Group::products, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(products::CheckoutOpened, products::Done, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("purchase attempt"), kNoRoute);
GAVEL_REQUEST(products::SetShopProvider, products::Done, Group::products, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(products::IndexItems, products::Done, Group::products, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(products::ForgetRecipients, products::Done, Group::products, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(products::AskDue, products::Purchases, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("after"), kNoRoute);
GAVEL_REQUEST(products::AskUnindexed, products::Items, Group::products, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(consigned::AssignOwners, products::Done, Group::products, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);
GAVEL_REQUEST(consigned::ClaimEnded, products::Done, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("item refused"), kNoRoute);
GAVEL_REQUEST(consigned::LotReturned, products::Done, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("item"), kNoRoute);
GAVEL_REQUEST(consigned::AskOwnerWork, consigned::OwnerWork, Group::products, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(consigned::AskGoodsOwners, consigned::GoodsOwners, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("purchase"), kNoRoute);
GAVEL_REQUEST(consigned::AskConsignedItem, products::Items, Group::products, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::PurchasesRecorded, products::Done, Group::products, kInternal, kNoSubject, kNotLogged,
              secret_except("purchases"), kNoRoute);
GAVEL_REQUEST(ledger::AskUnrecordedPurchases, products::Purchases, Group::products, kInternal, kNoSubject, kNotLogged,
              kAllSecret, kNoRoute);

}  // namespace gavel::requests
