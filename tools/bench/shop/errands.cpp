#include "tools/bench/shop/errands.hpp"

#include <algorithm>
#include <utility>

#include "client/remote/shop_purchases.hpp"

namespace gavel::bench {
namespace {

constexpr std::array kBuyersDay{Errand::search,   Errand::look,       Errand::add_to_cart, Errand::show_cart,
                                Errand::purchase, Errand::clear_cart, Errand::search,      Errand::look,
                                Errand::look,     Errand::rating};
constexpr std::array kSellersDay{Errand::offer,        Errand::change_price, Errand::change_units, Errand::own_items,
                                 Errand::change_price, Errand::change_units, Errand::sales,        Errand::change_price,
                                 Errand::change_units, Errand::rating};

constexpr std::array kCategories{"Lamps", "Chairs", "Clocks", "Books"};
constexpr std::array kKeywords{"red", "blue", "brass", "oak", "old", "small", "large", "signed"};
constexpr std::size_t kKeywordsOfItem = 3;
constexpr std::size_t kKeywordsOfSearch = 2;

std::vector<std::string> some_keywords(std::size_t count, Random& random) {
  const auto from = static_cast<std::size_t>(random.next() % kKeywords.size());
  std::vector<std::string> words;
  for (std::size_t i = 0; i < count; ++i) words.emplace_back(kKeywords[(from + 3 * i) % kKeywords.size()]);
  return words;
}

Money some_price(Random& random) { return {random.between(100, 10'000), {}}; }

template <class T>
const T& any_of(const std::vector<T>& all, Random& random) {
  return all[random.next() % all.size()];
}

}  // namespace

products::RegisterItem some_item(const shop::Caller& seller, std::size_t number, std::uint32_t units, Random& random) {
  products::RegisterItem item;
  item.by = seller;
  item.name = "thing " + std::to_string(number);
  item.category = kCategories[number % kCategories.size()];
  item.keywords = some_keywords(kKeywordsOfItem, random);
  item.price = some_price(random);
  item.units = units;
  return item;
}

Errands::Errands(const ShopGroups& groups, std::vector<Visitor> visitors, ShopLedger& ledger,
                 std::vector<products::ShopItem> only_buy)
    : groups_(groups),
      visitors_(std::move(visitors)),
      ledger_(ledger),
      only_buy_(std::move(only_buy)),
      states_(visitors_.size()) {
  for (std::size_t i = 0; i < states_.size(); ++i) states_[i].hour = i;
}

Errands::Request Errands::ask(Errand errand, const products::Question& question) const {
  return {errand, groups_.products, false, wire::encode_any(question)};
}
Errands::Request Errands::ask(Errand errand, const customers::Question& question) const {
  return {errand, groups_.customers, false, wire::encode_any(question)};
}
Errands::Request Errands::tell(Errand errand, const products::Command& command) const {
  return {errand, groups_.products, true, wire::encode_any(command)};
}
Errands::Request Errands::tell(Errand errand, const customers::Command& command) const {
  return {errand, groups_.customers, true, wire::encode_any(command)};
}

Errand Errands::errand_at_this_hour(std::size_t visitor) {
  State& state = states_[visitor];
  if (!only_buy_.empty()) return Errand::purchase;
  if (visitors_[visitor].sells) return kSellersDay[state.hour++ % kSellersDay.size()];
  const Errand errand = kBuyersDay[state.hour % kBuyersDay.size()];
  if (errand != Errand::search && !state.seen) return Errand::search;  // The other requests need an item.
  ++state.hour;
  return errand;
}

Errands::Request Errands::next(std::size_t visitor) {
  const Errand errand = errand_at_this_hour(visitor);
  states_[visitor].errand = errand;
  return visitors_[visitor].sells ? of_seller(visitor, errand) : of_buyer(visitor, errand);
}

Errands::Request Errands::of_buyer(std::size_t visitor, Errand errand) {
  const shop::Caller& by = visitors_[visitor].by;
  State& state = states_[visitor];
  switch (errand) {
    case Errand::look:
      return ask(errand, products::AskItem{state.seen->id});
    case Errand::add_to_cart:
      return tell(errand, customers::AddToCart{by, {state.seen->id, 1}});
    case Errand::show_cart:
      return ask(errand, customers::AskCart{by});
    case Errand::clear_cart:
      return tell(errand, customers::ClearCart{by});
    case Errand::rating:
      return ask(errand, customers::AskRating{state.seen->seller});
    case Errand::purchase:
      return purchase_of(visitor);
    default:
      break;
  }
  const std::size_t keywords = state.seen ? kKeywordsOfSearch : 0;
  return ask(Errand::search,
             products::Search{kCategories[random_.next() % kCategories.size()], some_keywords(keywords, random_), {}});
}

Errands::Request Errands::purchase_of(std::size_t visitor) {
  State& state = states_[visitor];
  const products::ShopItem& item = only_buy_.empty() ? *state.seen : any_of(only_buy_, random_);
  state.purchase = {};
  state.purchase.key = cli::draw_purchase_key();
  return tell(Errand::purchase, products::Buy{visitors_[visitor].by, state.purchase.key, {{item.id, 1, item.price}}});
}

Errands::Request Errands::of_seller(std::size_t visitor, Errand errand) {
  const Visitor& seller = visitors_[visitor];
  State& state = states_[visitor];
  const auto item = any_of(seller.items, random_).id;
  switch (errand) {
    case Errand::offer: {
      const auto offered =
          some_item(seller.by, state.hour, static_cast<std::uint32_t>(random_.between(1, 20)), random_);
      state.units = offered.units;
      return tell(errand, offered);
    }
    case Errand::change_price:
      return tell(errand, products::ChangePrice{seller.by, item, some_price(random_)});
    case Errand::change_units:
      state.units = random_.chance(0.2) ? -1 : random_.between(1, 5);
      return tell(errand, products::ChangeUnits{seller.by, item, state.units});
    case Errand::sales:
      return ask(errand, products::AskSales{seller.by, 0});
    case Errand::rating:
      return ask(errand, customers::AskRating{seller.by.account});
    default:
      return ask(Errand::own_items, products::AskItemsOf{seller.by.account, 0});
  }
}

Judged Errands::judge(std::size_t visitor, const client::Outcome& outcome) {
  const Errand errand = states_[visitor].errand;
  const bool changes_units = errand == Errand::offer || errand == Errand::change_units || errand == Errand::purchase;
  if (outcome.kind != client::OutcomeKind::ok) {
    if (changes_units && outcome.kind == client::OutcomeKind::unknown) ++ledger_.uncertain;
    return Judged::failed;
  }
  switch (errand) {
    case Errand::purchase:
    case Errand::offer:
    case Errand::change_price:
    case Errand::change_units: {
      const auto reply = wire::decode_any<products::Reply>(outcome.body);
      return reply ? learn(visitor, *reply) : Judged::failed;
    }
    case Errand::search:
    case Errand::look:
    case Errand::own_items:
    case Errand::sales: {
      auto answer = wire::decode_any<products::Answer>(outcome.body);
      return answer ? learn(visitor, *answer) : Judged::failed;
    }
    case Errand::add_to_cart:
    case Errand::clear_cart: {
      const auto reply = wire::decode_any<customers::Reply>(outcome.body);
      if (!reply) return Judged::failed;
      return std::holds_alternative<customers::Refused>(*reply) ? Judged::refused : Judged::accepted;
    }
    case Errand::show_cart:
    case Errand::rating:
      break;
  }
  const auto answer = wire::decode_any<customers::Answer>(outcome.body);
  if (!answer) return Judged::failed;
  return std::holds_alternative<customers::Refused>(*answer) ? Judged::refused : Judged::accepted;
}

Judged Errands::learn(std::size_t visitor, const products::Reply& reply) {
  State& state = states_[visitor];
  if (std::holds_alternative<products::Refused>(reply)) return Judged::refused;
  if (const auto* begun = std::get_if<products::PurchaseNow>(&reply)) state.purchase = begun->purchase;
  if (state.errand == Errand::offer || state.errand == Errand::change_units) ledger_.offered += state.units;
  return Judged::accepted;
}

Judged Errands::learn(std::size_t visitor, products::Answer& answer) {
  State& state = states_[visitor];
  if (std::holds_alternative<products::Refused>(answer)) return Judged::refused;
  if (auto* found = std::get_if<products::Found>(&answer); found != nullptr && !found->items.empty())
    state.seen = any_of(found->items, random_);
  if (auto* item = std::get_if<products::ItemNow>(&answer)) state.seen = std::move(item->item);
  return Judged::accepted;
}

products::AskPurchase Errands::ask_purchase(std::size_t visitor) const {
  return {visitors_[visitor].by, states_[visitor].purchase.key};
}

Judged Errands::end_purchase(std::optional<shop::PurchaseState> state) {
  if (!state) {
    ++ledger_.uncertain;
    return Judged::failed;
  }
  if (*state != shop::PurchaseState::done && *state != shop::PurchaseState::paid) return Judged::refused;
  ++ledger_.bought;
  return Judged::accepted;
}

}  // namespace gavel::bench
