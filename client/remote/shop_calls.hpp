// The marketplace as a program sees it: log-ins, what sellers and buyers ask and command, and a purchase followed to
// its end. Calls that need a log-in take the caller: the account, and the id of its session.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::cli {

inline constexpr const char* kNotUpgraded =
    "not every node has been upgraded to feature level 3. Finish the upgrade (gavel cluster nodes shows the versions)";

/// What a password may be, said before anybody is asked.
ClusterResult<void> check_password(const desk::Password& password);

/// A purchase in this state is not over: somebody is still to pay, to refund or to record it.
bool is_under_way(shop::PurchaseState state);

/// Of a new purchase; nobody else draws the same.
std::string draw_purchase_key();

/// Under which names the cluster takes what this user says: by Settings::as, or where accounts are required by the
/// log-in.
struct OwnNames {
  std::string name;
  std::string bidder;  ///< an alias, or the same
  bool may_name_sellers = true;
};
ClusterResult<OwnNames> own_names(Cluster& cluster);
/// Of the log-in in the settings, as the gateway has it.
ClusterResult<customers::SessionNow> own_session(Cluster& cluster);

class ShopCalls {
 public:
  explicit ShopCalls(Cluster& cluster) : cluster_(cluster) {}

  // Accounts.
  ClusterResult<void> create(const std::string& name, const desk::Password& password);
  /// How many sessions ended.
  ClusterResult<std::uint32_t> log_out(const shop::Caller& by, bool everywhere);
  /// Says that the caller is there, and until when that counts.
  ClusterResult<customers::SessionNow> stay(const shop::Caller& by);
  ClusterResult<customers::Rating> rating(const std::string& seller);
  ClusterResult<customers::SessionNow> take_alias(const shop::Caller& by, const std::string& alias);

  // The house.
  ClusterResult<void> add(const desk::AddAccount& account);
  /// How many sessions ended.
  ClusterResult<std::uint32_t> reset(const desk::ResetPassword& password);
  ClusterResult<customers::Account> set(const customers::SetRights& rights);
  ClusterResult<std::vector<customers::Account>> accounts();
  /// The latest entries of the staff log. `sale` may be empty.
  ClusterResult<std::vector<customers::Change>> changes(const std::string& sale, std::size_t most);

  // Sellers.
  ClusterResult<products::ShopItem> add(const products::RegisterItem& item);
  ClusterResult<products::ShopItem> change(const products::ChangePrice& change);
  ClusterResult<products::ShopItem> change(const products::ChangeUnits& change);
  ClusterResult<products::ShopItem> change(const products::EditItem& edit);
  ClusterResult<products::ShopItem> list_lot(const products::ListLot& list);
  ClusterResult<void> set_photos(const products::SetItemPhotos& set);
  ClusterResult<void> mark_shipped(const products::MarkShipped& mark);
  ClusterResult<std::vector<products::ShopItem>> items_of(const std::string& seller);
  /// An admin manages all items. Below feature level 4, these are the items that the caller listed.
  ClusterResult<std::vector<products::ShopItem>> managed_items(const shop::Caller& by);
  ClusterResult<std::vector<shop::Purchase>> sales(const shop::Caller& by);
  ClusterResult<std::vector<shop::Purchase>> sales_for_others();

  // Buyers.
  struct Hit {
    products::ShopItem item;
    std::uint32_t matches = 0;
  };
  struct Hits {
    std::vector<Hit> hits;
    bool more = false;
  };
  /// The best `most`.
  ClusterResult<Hits> search(products::Search search, std::size_t most);
  /// The newest `most`.
  ClusterResult<Hits> find(products::FindItems find, std::size_t most);
  ClusterResult<std::vector<std::string>> categories();
  /// A cluster below level 3 has no descriptions.
  ClusterResult<products::Listing> listing_of(std::uint64_t item);
  ClusterResult<Photos> photos_of(std::uint64_t item);
  /// The addresses and shipments of these purchases, by number. A cluster below level 3 has none.
  ClusterResult<std::map<std::uint64_t, products::Delivery>> deliveries(const shop::Caller& by,
                                                                        const std::vector<shop::Purchase>& purchases);
  ClusterResult<products::ShopItem> item(std::uint64_t id);
  /// Those that there are.
  ClusterResult<std::vector<products::ShopItem>> items(std::vector<std::uint64_t> ids);
  ClusterResult<std::vector<customers::CartLine>> cart(const shop::Caller& by);
  /// AddToCart, RemoveFromCart, SaveCart or ClearCart: the cart after it.
  ClusterResult<std::vector<customers::CartLine>> change_cart(wire::MessageRef<customers::Command> command);
  ClusterResult<void> give_feedback(const customers::GiveFeedback& feedback);
  ClusterResult<std::vector<shop::Purchase>> purchases(const shop::Caller& by);

  ClusterResult<shop::Purchase> purchase(const shop::Caller& by, const std::string& key);
  /// Why these purchases were declined, by key. A cluster below level 3 keeps no reasons.
  ClusterResult<std::map<std::string, std::string>> decline_reasons(const shop::Caller& by,
                                                                    const std::vector<shop::Purchase>& purchases);

  /// How it stands after the command, which is not yet how it ends.
  ClusterResult<Told<shop::Purchase>> buy(const products::Buy& buy);
  ClusterResult<Told<shop::Purchase>> pay(const products::Pay& pay);
  /// How it ends; how it stands at `until` if it has not ended by then. `waiting` is called once, when it takes longer
  /// than a person expects. If a checkout opens, `at_checkout` is called once, and the wait lasts until it ends.
  ClusterResult<shop::Purchase> follow(const shop::Caller& by, Told<shop::Purchase> begun, TimePoint until,
                                       const std::function<void()>& waiting,
                                       const std::function<void(const products::Checkout&)>& at_checkout = {});
  /// The open checkouts of these purchases. A cluster below level 3 has none.
  ClusterResult<std::vector<products::Checkout>> checkouts(const shop::Caller& by,
                                                           const std::vector<shop::Purchase>& purchases);
  ClusterResult<Told<shop::Purchase>> cancel(const products::CancelCheckout& cancel);

 private:
  template <class Wanted>
  ClusterResult<Told<Wanted>> tell(wire::MessageRef<products::Command> command, const Help& shows_in);
  template <class Wanted>
  ClusterResult<Wanted> tell(wire::MessageRef<customers::Command> command, const Help& shows_in);
  template <class Wanted>
  ClusterResult<Wanted> ask(wire::MessageRef<products::Question> question);
  template <class Wanted>
  ClusterResult<Wanted> ask(wire::MessageRef<customers::Question> question);
  template <class Wanted>
  ClusterResult<Wanted> at_desk(const desk::Request& request, const Help& shows_in);
  template <class Ask>
  ClusterResult<std::vector<products::ShopItem>> all_items(Ask question);
  template <class Ask>
  ClusterResult<std::vector<shop::Purchase>> all_purchases(Ask ask);

  Cluster& cluster_;
};

}  // namespace gavel::cli
