#include "node/shop/products.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "common/base/features.hpp"
#include "common/text/house/photo_rules.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/services/refusals.hpp"
#include "common/wire/visit.hpp"
#include "node/services/edit_conflict.hpp"
#include "node/shop/legacy/released_words.hpp"
#include "node/shop/text.hpp"

namespace gavel {
namespace {

using namespace products;
using shop::check_account;
using shop::check_number;
using shop::check_price;
using shop::check_text;
using shop::check_word;
using shop::Objection;

Refused refused(const Objection& objection) { return {objection->refusal, objection->message, objection->code}; }
Refused unknown_item(std::uint64_t item) { return {Refusal::unknown_item, "there is no item " + std::to_string(item)}; }

Objection check_words(const std::vector<std::string>& keywords, std::size_t most, std::size_t longest) {
  if (auto wrong = check_number("keywords", keywords.size(), 0, most)) return wrong;
  for (const auto& word : keywords)
    if (auto wrong = check_word("keyword", word, longest)) return wrong;
  return {};
}

Objection check_texts(const RegisterItem& add, Level level) {
  if (auto wrong = check_text("name", add.name, 1, level < 3 ? kMaxName : kMaxLongNameBytes)) return wrong;
  if (auto wrong = check_number("bytes of the name", add.name.size(), 1, kMaxLongNameBytes)) return wrong;
  if (auto wrong = check_text("category", add.category, 1, kMaxCategory)) return wrong;
  if (level < 3) return check_words(add.keywords, kMaxKeywords, kMaxKeyword);
  if (auto wrong = check_words(add.keywords, kMaxItemKeywords, kMaxLongKeyword)) return wrong;
  const std::size_t longest = has(level, Feature::large_catalogues) ? kMaxDescriptionBytes : kMaxShortDescriptionBytes;
  if (is_user_lines(add.description, longest)) return {};
  return shop::Reason{Refusal::bad_field, "description: expected text of at most " + std::to_string(longest) +
                                              " bytes, without control characters or a space at either end"};
}

Objection check_item(const RegisterItem& add, Level level) {
  if (auto wrong = check_account("account", add.by.account)) return wrong;
  if (auto wrong = check_texts(add, level)) return wrong;
  if (auto wrong = check_price(add.price)) return wrong;
  return check_number("units", add.units, 1, shop::kMaxUnits);
}

bool acts_as_admin(const Context& context, const Caller& by) {
  return has(context.level, Feature::lot_handover) && is_admin(by);
}

/// The item if it exists and the caller may change it, and otherwise the refusal.
struct Owned {
  std::optional<ShopItem> item;
  Refused refusal;
};
Owned owned(const Context& context, const shop::Shelf& shelf, const shop::ItemOwners& owners, const Caller& by,
            std::uint64_t id) {
  auto item = shelf.find(id);
  if (!item) return {{}, unknown_item(id)};
  if (acts_as_admin(context, by)) return {std::move(item), {}};
  if (owners.is_of_house(id))
    return {{},
            {Refusal::not_yours,
             "cannot change item " + std::to_string(id) + ": it belongs to the auction house. Ask an admin"}};
  if (item->seller == by.account) return {std::move(item), {}};
  return {{},
          {Refusal::not_yours,
           worded(released::kNotOwnItem, "cannot change item {0}: it belongs to another seller", {id})}};
}

bool has_file(const Photos& photos, const files::Hash& hash) {
  return std::ranges::any_of(photos, [&](const Photo& photo) { return photo.has_file(hash); });
}

/// The caller fetches up to kPage + 1 purchases. The extra one shows that there is a next page.
Purchases page_of(std::vector<Purchase> purchases) {
  Purchases page{std::move(purchases), {}};
  if (page.purchases.size() > kPage) {
    page.purchases.resize(kPage);
    page.next = page.purchases.back().number;
  }
  return page;
}

/// One page of all purchases, newest first.
Purchases purchases_before(const shop::PurchaseBook& book, std::uint64_t before) {
  std::vector<Purchase> purchases;
  std::uint64_t number = before == 0 ? book.next_number() : std::min(before, book.next_number());
  while (--number > 0 && purchases.size() <= kPage)
    if (auto purchase = book.find(number)) purchases.push_back(*std::move(purchase));
  return page_of(std::move(purchases));
}

/// Removes these lines, and the purchases that have no other. The page can be empty and still have a next one.
template <class Hidden>
void hide_lines(Purchases& page, const Hidden& is_hidden) {
  for (Purchase& purchase : page.purchases) {
    std::erase_if(purchase.lines, is_hidden);
    purchase.total.minor = 0;
    for (const shop::Line& line : purchase.lines) purchase.total.minor += line.price.minor * line.units;
  }
  std::erase_if(page.purchases, [](const Purchase& purchase) { return purchase.lines.empty(); });
}

}  // namespace

ProductsService::ProductsService(SQLite::Database& database)
    : sum_(database),
      counters_(database, sum_),
      shelf_(database, sum_, counters_),
      book_(database, sum_, shop::PurchaseBook::SellerIndex::yes),
      declines_(database, sum_),
      checkouts_(database, sum_),
      galleries_(database, sum_),
      unrecorded_(database, sum_),
      owners_(database, sum_, {shelf_, book_, galleries_, counters_, unrecorded_}),
      purchasing_(shelf_, book_, declines_, checkouts_, owners_),
      deliveries_(database, sum_, book_, owners_, counters_) {}

Bytes ProductsService::apply(const Context& context, BytesView command, Events& events) {
  const WordingScope wording(context.level);
  sum_.load();
  auto handed_over = owners_.apply(context, command);
  Bytes reply = handed_over ? *std::move(handed_over) : wire::encode_any(execute(context, command, events));
  wire::fit_refusal_to_level(reply, context.level);
  sum_.store();
  return reply;
}

Reply ProductsService::execute(const Context& context, BytesView bytes, Events& events) {
  if (wire::claims_to_be<ledger::ShopCommand>(bytes) && context.level >= 3) {
    const wire::Decoded<ledger::ShopCommand> done(bytes);
    if (!done) return Done{};
    return wire::visit<Reply>(*done, [this](const ledger::PurchasesRecorded& recorded) {
      for (const std::uint64_t purchase : recorded.purchases) unrecorded_.remove(purchase);
      return Done{};
    });
  }
  const auto command = wire::decode_any<Command>(bytes, context.level);
  if (!command)
    return Refused{Refusal::malformed,
                   worded(released::kMalformedShopCommand, "invalid shop command: {0}", {command.error().message})};
  return std::visit([&](const auto& one) { return on(context, one, events); }, *command);
}

Reply ProductsService::add_item(const Context& context, const RegisterItem& add, const std::string& lot) {
  if (const auto wrong = check_item(add, context.level)) return refused(wrong);
  ShopItem item{0, add.by.account, add.name, add.category, add.keywords, add.condition, add.price, add.units, 0, 0};
  shelf_.add(item, {0, add.description, lot});
  if (context.level >= 3) shelf_.index_more(1);
  if (has(context.level, Feature::gala_corrections)) shelf_.join_more(1);
  if (has(context.level, Feature::lot_handover)) owners_.add(item.id, is_admin(add.by), lot);
  return ItemNow{std::move(item)};
}

Reply ProductsService::on(const Context& context, const RegisterItem& add, Events& /*events*/) {
  return add_item(context, add, {});
}

Reply ProductsService::on(const Context& context, const ListLot& list, Events& /*events*/) {
  if (!is_item_id(list.sale)) return Refused{Refusal::bad_field, gavel::quoted(list.sale) + " is not a valid sale ID"};
  if (const auto wrong = check_word("lot", list.lot, kMaxLongKeyword)) return refused(wrong);
  const std::string lot = list.sale + '/' + list.lot;
  if (auto known = owners_.find_lot(lot)) return ItemNow{*std::move(known)};
  return add_item(context, {list.by, list.name, list.category, {}, Condition::used, list.price, 1, list.description},
                  lot);
}

Reply ProductsService::on(const Context& context, const EditItem& edit, Events& /*events*/) {
  const auto [item, refusal] = owned(context, shelf_, owners_, edit.by, edit.item);
  if (!item) return refusal;
  const RegisterItem texts{.by = {},
                           .name = edit.name.value_or(item->name),
                           .category = edit.category.value_or(item->category),
                           .keywords = edit.keywords.value_or(item->keywords),
                           .price = {},
                           .description = edit.description.value_or("")};
  if (const auto wrong = check_texts(texts, context.level)) return refused(wrong);
  if (edit.listed.value_or(false))
    if (const auto wrong = owners_.check_restock(*item, 0)) return refused(wrong);
  return ItemNow{shelf_.edit(*item, edit)};
}

Reply ProductsService::on(const Context& context, const IndexItems& /*index*/, Events& /*events*/) {
  constexpr std::size_t kAtOnce = 50;  // Bids on this node wait while an entry is applied.
  if (shelf_.index_more(kAtOnce)) return Done{true};
  return Done{has(context.level, Feature::gala_corrections) && shelf_.join_more(kAtOnce)};
}

Reply ProductsService::on(const Context& context, const MarkShipped& mark, Events& /*events*/) {
  return deliveries_.mark_shipped(context.time, mark, acts_as_admin(context, mark.by));
}

Reply ProductsService::on(const Context& context, const ForgetRecipients& forget, Events& /*events*/) {
  return deliveries_.forget(context.time, forget.buyer);
}

Reply ProductsService::on(const Context& context, const ChangePrice& change, Events& /*events*/) {
  if (const auto wrong = check_price(change.price)) return refused(wrong);
  const auto [item, refusal] = owned(context, shelf_, owners_, change.by, change.item);
  if (!item) return refusal;
  ShopItem now = *item;
  now.price = change.price;
  shelf_.update(*item, now);
  return ItemNow{std::move(now)};
}

Reply ProductsService::on(const Context& context, const ChangeUnits& change, Events& /*events*/) {
  const auto [item, refusal] = owned(context, shelf_, owners_, change.by, change.item);
  if (!item) return refusal;
  if (shelf_.listing_of(item->id).delisted)
    return with_code("item_delisted"_code,
                     Refused{Refusal::conflict, "cannot change the stock of item " + std::to_string(item->id) +
                                                    ": it is delisted. List it again first"});
  constexpr auto kMost = std::int64_t{shop::kMaxUnits};
  const auto units = static_cast<std::int64_t>(item->units);
  if (change.difference < -units || (change.difference > 0 && change.difference > kMost - units))
    return Refused{
        Refusal::bad_field,
        worded(released::kInvalidStockChange,
               "units: cannot change the stock of item {0} by {3}; it has {1}, and the result must be 0 to {2}",
               {item->id, units, kMost, change.difference})};
  if (change.difference > 0)
    if (const auto wrong = owners_.check_restock(*item, static_cast<std::uint64_t>(change.difference)))
      return refused(wrong);
  ShopItem now = *item;
  now.units = static_cast<std::uint64_t>(units + change.difference);
  shelf_.update(*item, now);
  return ItemNow{std::move(now)};
}

Reply ProductsService::on(const Context& context, const SetItemPhotos& set, Events& /*events*/) {
  const auto [item, refusal] = owned(context, shelf_, owners_, set.by, set.item);
  if (!item) return refusal;
  const Photos before = galleries_.of(set.item);
  if (set.seen && !std::ranges::equal(*set.seen, before, {}, &PhotoRef::hash, &Photo::hash))
    return with_code("edit_conflict"_code, Refused{Refusal::conflict, kEditConflict});
  const auto after = changed_photos(before, set.photos, set.append, context.level, set.order);
  if (!after) return with_code(after.error().refusal, Refused{Refusal::bad_field, after.error().message});
  // Knowing the hash of another file, such as a photograph of a draft sale, must not be enough to publish it.
  const auto in_use = [&before](const files::Hash& hash) { return has_file(before, hash); };
  if (const auto stored = check_stored(*after, set.receipts, context.time, in_use); !stored)
    return with_code(stored.error().refusal, Refused{Refusal::bad_field, stored.error().message});
  galleries_.set(set.item, *after);
  return Done{*after != before};
}

Reply ProductsService::on(const Context& context, const Buy& buy, Events& events) {
  if (!buy.recipient) return purchasing_.buy(context, buy, events);
  if (const auto wrong = shop::check_recipient(*buy.recipient)) return refused(wrong);
  const std::uint64_t number = book_.next_number();
  Reply reply = purchasing_.buy(context, buy, events);
  // A retry returns an earlier purchase, which keeps its address.
  if (const auto* made = std::get_if<PurchaseNow>(&reply); made && made->purchase.number == number)
    deliveries_.add(made->purchase, *buy.recipient);
  return reply;
}
Reply ProductsService::on(const Context& context, const Pay& pay, Events& events) {
  return purchasing_.pay(context, pay, events);
}
Reply ProductsService::on(const Context& context, const SettleAuction& settle, Events& /*events*/) {
  return purchasing_.settle(context, settle);
}
Reply ProductsService::on(const Context& context, const Charged& charged, Events& events) {
  return purchasing_.charged(context, charged, events);
}
Reply ProductsService::on(const Context& context, const Recorded& recorded, Events& events) {
  Reply reply = purchasing_.recorded(recorded, events);
  const auto* done = std::get_if<Done>(&reply);
  if (done && done->changed && context.level >= 3)
    unrecorded_.add(recorded.purchase, has(context.level, Feature::lot_handover));
  return reply;
}
Reply ProductsService::on(const Context& context, const Expire& /*expire*/, Events& events) {
  return purchasing_.expire(context, events);
}
Reply ProductsService::on(const Context& /*context*/, const CancelCheckout& cancel, Events& events) {
  return purchasing_.cancel_checkout(cancel, events);
}
Reply ProductsService::on(const Context& context, const CheckoutOpened& opened, Events& events) {
  return purchasing_.checkout_opened(context, opened, events);
}
Reply ProductsService::on(const Context& /*context*/, const SetShopProvider& set, Events& /*events*/) {
  return Done{checkouts_.set_provider(set.provider)};
}

Reply ProductsService::on(const Context& /*context*/, const CountFeedback& count, Events& /*events*/) {
  const auto item = shelf_.find(count.item);
  if (!item) return unknown_item(count.item);
  return Done{shelf_.count_feedback(*item, count.buyer, count.up)};
}

Bytes ProductsService::query(BytesView question) const {
  if (auto answer = owners_.query(question)) return *std::move(answer);
  if (wire::claims_to_be<ledger::ShopQuestion>(question))
    if (const wire::Decoded<ledger::ShopQuestion> asked(question); asked)
      return wire::visit<Bytes>(*asked, [this](const ledger::AskUnrecordedPurchases&) {
        Purchases page;
        for (const std::uint64_t number : unrecorded_.oldest())
          if (auto purchase = book_.find(number)) page.purchases.push_back(*std::move(purchase));
        return wire::encode_as<Answer>(page);
      });
  const auto asked = wire::decode_any<Question>(question);
  if (!asked)
    return wire::encode_any(Answer{Refused{Refusal::malformed, "invalid shop query: " + asked.error().message}});
  return wire::encode_any(std::visit([this](const auto& one) { return on(one); }, *asked));
}

Answer ProductsService::on(const AskItem& ask) const {
  auto item = shelf_.find(ask.item);
  if (!item) return unknown_item(ask.item);
  return ItemNow{*std::move(item)};
}

Answer ProductsService::on(const AskItems& ask) const {
  if (const auto wrong = check_number("items", ask.items.size(), 0, kPage)) return refused(wrong);
  std::vector<std::uint64_t> ids = ask.items;
  std::sort(ids.begin(), ids.end());
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  Items found;
  for (const auto id : ids)
    if (auto item = shelf_.find(id)) found.items.push_back(*std::move(item));
  return found;
}

Answer ProductsService::on(const AskItemsOf& ask) const {
  Items page{shelf_.of_seller(ask.seller, ask.from, kPage + 1), {}};
  if (page.items.size() > kPage) {
    page.next = page.items.back().id;
    page.items.pop_back();
  }
  return page;
}

Answer ProductsService::on(const AskManagedItems& ask) const {
  if (!is_admin(ask.by)) {
    Items page = std::get<Items>(on(AskItemsOf{ask.by.account, ask.from}));
    std::erase_if(page.items, [this](const ShopItem& item) { return owners_.is_of_house(item.id); });
    return page;
  }
  Items page;
  auto item = shelf_.find(std::max<std::uint64_t>(ask.from, 1));
  for (; item && page.items.size() < kPage; item = shelf_.find(item->id + 1)) page.items.push_back(*item);
  if (item) page.next = item->id;
  return page;
}

Answer ProductsService::on(const AskSalesForOthers& ask) const {
  Purchases page = purchases_before(book_, ask.before);
  std::erase_if(page.purchases, [](const Purchase& one) { return one.state != shop::PurchaseState::done; });
  for (Purchase& purchase : page.purchases) {
    purchase.key.clear();
    for (shop::Line& line : purchase.lines) line.seller = owners_.third_party(line).value_or("");
  }
  hide_lines(page, [](const shop::Line& line) { return line.seller.empty(); });
  return page;
}

Answer ProductsService::on(const Search& ask) const {
  if (const auto wrong = check_text("category", ask.category, 1, kMaxCategory)) return refused(wrong);
  if (const auto wrong = check_words(ask.keywords, kMaxKeywords, kMaxLongKeyword)) return refused(wrong);
  return shelf_.search(ask);
}

Answer ProductsService::on(const FindItems& find) const {
  if (const auto wrong = check_text("category", find.category, 0, kMaxCategory)) return refused(wrong);
  if (const auto wrong = check_number("bytes of the search", find.text.size(), 0, kMaxSearchBytes))
    return refused(wrong);
  const auto words = shop::words_in(find.text, kMaxSearchBytes);
  if (const auto wrong = check_number("words of the search", words.size(), 0, kMaxSearchWords)) return refused(wrong);
  return shelf_.find_text(find, words);
}

Answer ProductsService::on(const AskUnindexed& /*ask*/) const {
  Items unindexed{{}, shelf_.first_unindexed()};
  if (auto item = shelf_.first_unjoined()) unindexed.items.push_back(*std::move(item));
  return unindexed;
}

Answer ProductsService::on(const AskListings& ask) const {
  if (const auto wrong = check_number("items", ask.items.size(), 0, kPage)) return refused(wrong);
  Listings found;
  for (const auto item : ask.items) {
    if (!shelf_.find(item)) continue;
    shop::ListingRow row = shelf_.listing_of(item);
    found.listings.push_back({item, std::move(row.description), !row.delisted});
  }
  return found;
}

Answer ProductsService::on(const AskDeliveries& ask) const {
  if (const auto wrong = check_number("purchases", ask.purchases.size(), 0, kPage)) return refused(wrong);
  Deliveries found;
  for (const auto number : ask.purchases)
    if (auto delivery = deliveries_.seen_by(ask.by, number)) found.deliveries.push_back(*std::move(delivery));
  return found;
}

Answer ProductsService::on(const AskCategories& ask) const { return shelf_.categories(ask.after); }

Answer ProductsService::on(const AskPurchase& ask) const {
  auto purchase = book_.find_key(ask.key);
  if (!purchase || purchase->buyer != ask.by.account)
    return Refused{Refusal::unknown_purchase, "you have no purchase with that key"};
  return PurchaseNow{*std::move(purchase)};
}

Answer ProductsService::on(const AskPurchases& ask) const {
  return page_of(book_.of_buyer(ask.by.account, ask.before, kPage + 1));
}

Answer ProductsService::on(const AskSales& ask) const {
  auto page = is_admin(ask.by) ? purchases_before(book_, ask.before)
                               : page_of(book_.of_seller(ask.by.account, ask.before, kPage + 1));
  if (!is_admin(ask.by)) hide_lines(page, [this](const shop::Line& line) { return owners_.is_of_house(line.item); });
  // A purchase's key gives access to its events, so only the buyer may see it. The key of an auction's order is public.
  for (auto& sale : page.purchases)
    if (!sale.key.starts_with(shop::kAuctionKey)) sale.key.clear();
  return page;
}

Answer ProductsService::on(const AskDue& ask) const { return page_of(book_.waiting(ask.after, kPage + 1)); }

Answer ProductsService::on(const AskDeclines& ask) const {
  if (const auto wrong = check_number("keys", ask.keys.size(), 0, kPage)) return refused(wrong);
  Declines found;
  for (const auto& key : ask.keys) {
    const auto purchase = book_.find_key(key);
    if (!purchase || purchase->buyer != ask.by.account) continue;
    if (purchase->state != shop::PurchaseState::declined && purchase->state != shop::PurchaseState::due) continue;
    if (auto reason = declines_.reason(purchase->number); !reason.empty())
      found.declines.push_back({key, std::move(reason)});
  }
  return found;
}

Answer ProductsService::on(const AskCheckouts& ask) const {
  if (const auto wrong = check_number("keys", ask.keys.size(), 0, kPage)) return refused(wrong);
  Checkouts found;
  for (const auto& key : ask.keys) {
    const auto purchase = book_.find_key(key);
    if (!purchase || purchase->buyer != ask.by.account || purchase->state != shop::PurchaseState::reserved) continue;
    if (const auto row = checkouts_.find(purchase->number)) found.checkouts.push_back({key, row->url, row->expires});
  }
  return found;
}

Answer ProductsService::on(const AskShopProvider& /*ask*/) const { return ShopProvider{checkouts_.provider()}; }

Answer ProductsService::on(const AskItemPhotos& ask) const {
  if (const auto wrong = check_number("items", ask.items.size(), 0, kPage)) return refused(wrong);
  ItemPhotos found;
  std::size_t bytes = 0;
  for (const auto item : ask.items) {
    Photos photos = galleries_.of(item);
    if (photos.empty()) continue;
    if (ask.first_only) photos.resize(1);
    found.items.push_back({item, std::move(photos)});
    bytes += wire::encode(found.items.back()).size();
  }
  if (bytes > wire::kMaxFrameBytes - wire::kMaxRequestBytes)
    return Refused{Refusal::bad_field, "these items have too many photographs for one response; ask for 25 at a time"};
  return found;
}

bool ProductsService::shows_file(const std::string& key, const files::Hash& hash, bool /*staff*/) const {
  std::uint64_t item = 0;
  std::from_chars(key.data(), key.data() + key.size(), item);
  return has_file(galleries_.of(item), hash);
}

std::string ProductsService::user_of_file(const files::Hash& hash) const {
  const std::uint64_t item = galleries_.item_with(hash);
  return item == 0 ? "" : "shop item " + std::to_string(item);
}

void ProductsService::for_each_file(const files::HashVisitor& visit) const {
  galleries_.each_photo([&visit](const Photo& photo) { photo.for_each_file(visit); });
}

Digest ProductsService::digest() const { return shop::digest_from(sum_.stored()); }

Digest ProductsService::count_digest() const {
  return shop::digest_from(unrecorded_.count() + shelf_.count() + book_.count() + declines_.count() +
                           checkouts_.count() + galleries_.count() + deliveries_.count() + counters_.count() +
                           owners_.count());
}

}  // namespace gavel
