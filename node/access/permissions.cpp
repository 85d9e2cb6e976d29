#include "node/access/permissions.hpp"

#include <array>

#include "common/wire/services/catalogue.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::access {
namespace {

template <class Message>
concept NamesCaller = requires(Message message) {
  message.by.session;
};

struct PermissionTable {
  template <class... Message>
  constexpr void allow(Least least, std::string_view deed) {
    ((by_kind[Message::kKind] = {least, deed, NamesCaller<Message>}), ...);
  }
  std::array<Permission, 600> by_kind{};
};

constexpr PermissionTable all_permissions() {
  using enum Least;
  PermissionTable table;

  // A call counts as what is in it.
  table.allow<wire::Hello, wire::Credential, wire::Ping, wire::Bye, wire::Call, wire::Calls, wire::VisitorCall>(
      everybody, "connecting");
  table.allow<wire::Watch, wire::Unwatch, wire::StatusQuery>(everybody, "watching");
  table.allow<directory::AskNodes, directory::AskItems, directory::AskAuctions, directory::AskAuction,
              directory::AskStanding, directory::AskHouseRules, directory::OpenStanding>(everybody, "looking");
  table.allow<auction::AskShow, auction::AskHistory, auction::AskResult, chat::AskRoom, chat::AskRooms, likes::AskCount,
              likes::AskCounts>(everybody, "looking");
  table.allow<products::AskItem, products::AskItems, products::AskItemsOf, products::Search, products::AskCategories,
              customers::AskRating>(everybody, "looking");
  table.allow<desk::Enrol, desk::Enter>(everybody, "logging in");

  table.allow<customers::LogOut, customers::Stay, customers::TakeAlias, customers::AskSession, customers::AddToCart,
              customers::RemoveFromCart, customers::SaveCart, customers::ClearCart, customers::AskCart,
              customers::AskHistory, customers::GiveFeedback>(guest, "using an account");
  table.allow<products::AskPurchase, products::AskPurchases, products::AskSales, products::Pay>(guest,
                                                                                                "using an account");
  table.allow<chat::Enter, chat::Stay>(guest, "being in a room");
  table.allow<chat::Leave, auction::Leave>(guest, "leaving");

  table.allow<auction::Join, auction::Bid>(bidder, "bidding");
  table.allow<chat::Say>(bidder, "talking");
  table.allow<likes::Like>(bidder, "liking");
  table.allow<products::Buy>(bidder, "buying");
  // The room knows its moderators. Of a public one the house appoints them, and sets the rules (attribution.cpp).
  table.allow<chat::OpenRoom, chat::Invite, chat::Mute, chat::Appoint, chat::SetRules>(bidder, "keeping a room");

  // Their own items; the house, everybody's.
  table.allow<directory::AddItem, directory::StartAuction>(seller, "selling");
  table.allow<products::RegisterItem, products::ChangePrice, products::ChangeUnits>(seller, "selling");

  table.allow<auction::Close, chat::Call, chat::Sweep>(house, "closing");

  table.allow<directory::AskSales, sale::AskSale, sale::AskLots, sale::AskBids, sale::AskStory, sale::AskPicture,
              sale::AskChain>(everybody, "looking");
  // In their own name; the house, in everybody's (sale_attribution.cpp).
  table.allow<sale::AskMine, sale::AskNotices, sale::AskInvoices, sale::AskReceipt, sale::Pay>(guest,
                                                                                               "using an account");
  table.allow<sale::Enrol, sale::Bid, sale::Respond>(bidder, "bidding");
  table.allow<directory::AddSale, sale::SetTerms, sale::PutLot, sale::Import, sale::PutPicture, sale::Register,
              sale::Schedule, sale::Intervene, sale::VoidBid, sale::Desk, sale::IssueInvoices, sale::EnterPayment,
              sale::Archive, sale::AskBidders, sale::AskCatalogue, sale::AskBook>(house, "running a sale");
  table.allow<directory::SaleArchived, sale::Tick, sale::Charged, sale::Query>(nodes, "speaking for a node");

  table.allow<directory::SetHouseRules>(managers, "changing the house rules");
  table.allow<desk::AddAccount, customers::SetRights, customers::AskAccounts>(managers, "managing accounts");
  table.allow<desk::ResetPassword>(owners, "setting somebody's password");

  table.allow<directory::DrainNode, directory::RemoveNode>(operators, "draining or removing a node");
  table.allow<wire::TransferLead>(operators, "moving a leader");
  table.allow<wire::BackupQuery>(operators, "a backup");
  table.allow<wire::RestorePiece>(operators, "restoring");
  table.allow<wire::SetFaults>(operators, "injecting faults");
  table.allow<wire::SetLogLevel>(operators, "changing the log level");
  table.allow<wire::ClientsQuery>(operators, "listing clients");
  table.allow<rows::AskRows>(operators, "counting a database's rows");
  // The directory itself refuses these to clients, with the answer that those of the first release know.
  table.allow<directory::RegisterNode, directory::NodeState, directory::LeaveNode, directory::AuctionClosed,
              directory::AuctionLed, directory::RestoreAuction, directory::IdentifyCluster>(operators,
                                                                                            "speaking for a node");

  table.allow<products::SettleAuction, products::Charged, products::Recorded, products::CountFeedback, products::Expire,
              products::AskDue, customers::CreateAccount, customers::LogIn, customers::ReplacePassword,
              customers::RecordPurchase, customers::FeedbackCounted, customers::Sweep, customers::AskPassword,
              customers::AskUncounted, customers::AskHolder>(nodes, "speaking for a node");
  return table;
}

constexpr PermissionTable kPermissions = all_permissions();

static_assert(static_cast<int>(Least::guest) == static_cast<int>(shop::AccountRole::guest) &&
              static_cast<int>(Least::house) == static_cast<int>(shop::AccountRole::house));

/// What the sender lacks; empty if nothing.
std::string lacking(Least least, const Sender& sender, const directory::HouseRules& rules) {
  constexpr const char* kOperatorsKey = "the operators' key (--key ops.key)";
  const char* const owners =
      sender.operates ? "a connection from the node's own machine, as this cluster requires no key" : kOperatorsKey;
  switch (least) {
    case Least::everybody:
      return {};
    case Least::managers:
      if (sender.owns || (sender.log_in && sender.log_in->profile.role == shop::AccountRole::house)) return {};
      return std::string("a log-in with the role house, or ") + owners;
    case Least::operators:
      return sender.operates ? "" : kOperatorsKey;
    case Least::owners:
      return sender.owns ? "" : owners;
    case Least::nodes:
      return "one of the cluster's own nodes";
    default:
      break;
  }
  if (!rules.accounts_required && !sender.needs_account) return {};
  if (!sender.log_in && sender.needs_account) return std::string(wire::kLacksLogIn);
  if (!sender.log_in) return "a log-in in this house, and you have none, or it has ended: gavel login NAME";
  const auto role = shop::in_effect(sender.log_in->profile, rules).role;
  const auto needed = static_cast<shop::AccountRole>(least);
  if (role >= needed || cluster::broken(cluster::Mistake::any_role_will_do)) return {};
  return "the role " + std::string(words_for(needed)) + ", and " + sender.log_in->account + " is a " +
         std::string(words_for(role)) + ": ask the house";
}

}  // namespace

const Permission& permission_for(std::uint64_t kind) {
  return kPermissions.by_kind[kind < kPermissions.by_kind.size() ? kind : 0];
}

std::string objection_to(const Permission& permission, const Sender& sender, const directory::HouseRules& rules) {
  std::string lack = lacking(permission.least, sender, rules);
  if (lack.empty()) return lack;
  return std::string(permission.deed.empty() ? "a message of an unknown kind" : permission.deed) + " needs " + lack;
}

}  // namespace gavel::access
