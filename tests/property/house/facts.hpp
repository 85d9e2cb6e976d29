// What really happened, which the services never see. Every bid has its own amount, and every object and fee has its
// own title. So the lines of a document reveal whom it concerns, whatever party the ledger has written on it.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/wire/ledger/records.hpp"

namespace gavel::house {

using sale::Amount;
struct Identity;

inline constexpr sale::Rate kUsualCommission = 20'000;

struct Human {
  std::string name = {};      ///< Unique. The name in each of their records starts with it.
  sale::Rate commission = 0;  ///< What they pay if they have an agreement.
  Identity* account = nullptr;
  std::set<sale::Rate> standing_rates = {};  ///< Each standing commission that they have had.
  /// By sale, or "" for the shop: what they paid for invoices by bank, less what they got back.
  std::map<std::string, Amount> paid = {};
  Amount paid_out = 0;       ///< What they received for settlements, less what they returned.
  Amount bounced = 0;        ///< Payments for invoices that their bank took back. `paid_out` includes them.
  bool pools_sales = false;  ///< Staff have moved their money between sales, so one sale can refund what another got.
};

/// One way in which the house knows a human: an account, a customer record, or a name that was typed in one sale.
struct Identity {
  Human* human = nullptr;
  PartyKind kind = PartyKind::none;
  std::string name = {};  ///< What staff type to refer to it.
  std::uint64_t record = 0;
  Identity* joined = nullptr;  ///< What it was linked to, merged into or confirmed as.
  int joined_in_round = 0;
  Identity* confirmed_as = nullptr;  ///< Staff repeat this confirmation if a restore loses it.
  bool changed_paddle = false;
  bool asked_for_deletion = false;
  Identity* unlinked_account = nullptr;  ///< What this account became when staff took it from its record.
  /// A deletion erased the link to `unlinked_account`, so a restored sale may give its paddle to that account.
  bool may_be_account_again = false;

  /// After a restore, the house may take it for someone else: for its former account, or, if its confirmation was lost
  /// and it has had another paddle, for a namesake.
  bool is_in_doubt() const {
    return may_be_account_again || (confirmed_as != nullptr && joined == nullptr && changed_paddle);
  }
  /// Two identities have the same root once the house has been told that they are one party.
  Identity* root() { return joined != nullptr ? joined->root() : this; }
  /// The same, without what the house was told in this round, which jobs may still be passing on.
  Identity* root_before(int round) {
    return joined != nullptr && joined_in_round < round ? joined->root_before(round) : this;
  }
  std::string text() const {
    return human->name + " (" + (kind == PartyKind::person ? "" : std::string(words_for(kind)) + ' ') + name + ')';
  }
};

struct Object {
  std::string title = {};
  Identity* owner = nullptr;    ///< Null for the house's stock.
  std::string first_sale = {};  ///< Empty if it was only ever in the shop.
  std::string treatment = {};
  bool donated = false;
  bool has_moved = false;
  /// It moved to another sale under a typed name. Staff match the sellers of each sale separately.
  bool needs_new_match = false;
  // Whether something in this round justifies a correction.
  bool invoice_may_change = false;
  bool settlement_may_change = false;

  /// The owners that staff had entered by mistake, by the last document that was issued before the correction.
  std::map<ledger::DocumentId, Identity*> mistaken_owners = {};
  /// A correction changes one lot. These are the owners that the object's other lots still name, by lot and seller.
  std::map<std::pair<std::string, std::string>, Identity*> uncorrected_sellers = {};

  Identity* owner_on(ledger::DocumentId document) const {
    const auto mistaken = mistaken_owners.lower_bound(document);
    return mistaken != mistaken_owners.end() ? mistaken->second : owner;
  }
  void result_changed() { invoice_may_change = settlement_may_change = true; }
};

struct PlacedBid {
  Identity* bidder = nullptr;
  Object* object = nullptr;
  Amount reduction = 0;  ///< What staff took off the invoice for it.
};

struct Fee {
  Identity* payer = nullptr;
  std::string sale = {};
  bool may_lapse = false;  ///< A restore may have lost the payer's paddle or lot.
};

/// An export status of a buyer, or a commission of a consignor.
struct AgreedTerm {
  Identity* with = nullptr;
  std::string sale = {};
  bool is_export = false;
  WallTime since = {};
  bool may_lapse = false;  ///< A restore may have lost the confirmation of a typed name.
};

struct ShopOrder {
  Identity* buyer = nullptr;
  Object* object = nullptr;
};

/// What the bank file of a payout run says.
struct PayoutFile {
  std::uint64_t run = 0;
  bool is_open = true;
  std::vector<std::pair<Human*, Amount>> transfers = {};
  std::map<std::string, std::ptrdiff_t> earlier_payouts = {};  ///< How many each settlement had before the run.
  std::vector<std::pair<Human*, Amount>> cancelled = {};       ///< The bank may still pay these transfers.
  std::string reference = {};
};

/// Money that the bank has moved between the house and a buyer or consignor.
struct BankTransfer {
  std::int64_t day = 0;
  Amount amount = 0;      ///< Positive if it came in.
  std::string text = {};  ///< Empty if it is on the account of `bank_rows`.
  Amount fee = 0;
  bool is_unusual = false;  ///< Only staff know which settlement it pays. Its text is unique.
  std::uint64_t line = 0;   ///< The line under which staff first saw an unusual one.
};

/// The facts that a restore of the sale takes back.
struct SaleFacts {
  std::map<sale::Paddle, Identity*> paddles = {};
  std::map<std::string, Identity*> sellers = {};  ///< By the name that staff entered, in lower case.
  std::set<Amount> cancelled_bids = {};
  std::set<Identity*> confirmed = {};
  std::set<Object*> donated = {};

  /// Whether a merge may free this paddle: it belongs to an account whose person has another one.
  bool is_spare(sale::Paddle paddle) const {
    Identity* holder = paddles.at(paddle);
    return holder->kind == PartyKind::account && std::ranges::any_of(paddles, [&](const auto& other) {
             return other.first != paddle && other.second->root() == holder->root();
           });
  }
  /// Records a registration, and returns who holds its paddle.
  Identity* register_paddle(sale::Paddle paddle, Identity& to, Level level) {
    Identity*& holder = paddles.try_emplace(paddle, &to).first->second;
    if (has(level, Feature::forgiving_guests) && holder->root() != to.root() && is_spare(paddle)) holder = &to;
    return holder;
  }
};

/// Debits and credits, by day, account and tax code.
using DailyTotals = std::map<std::string, Amount>;

struct Facts {
  std::int64_t first_open_day = 0;  ///< In days since 1970. 0 if no period is closed.
  DailyTotals closed_totals;        ///< As they were when staff closed the period.
  std::deque<Human> humans;
  std::deque<Identity> identities;
  std::deque<PayoutFile> payout_files;
  std::map<std::string, Object> objects;  ///< By title.
  std::map<Amount, PlacedBid> bids;
  std::map<std::string, Fee> fees;  ///< By description.
  std::string bank_rows;  ///< The transfers that staff have imported, as CSV. Each later statement repeats them.
  std::vector<BankTransfer> bank;
  std::int64_t last_statement_day = 0;
  std::vector<AgreedTerm> terms;
  std::map<std::string, ShopOrder> orders;  ///< By payment key.
};

}  // namespace gavel::house
