#include "node/access/permissions.hpp"

#include "common/wire/ledger/cards.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/services/catalogue.hpp"
#include "node/access/permission_table.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::access {
namespace {

constexpr PermissionTable all_permissions() {
  using enum Least;
  PermissionTable table;

  // A call counts as what is in it.
  table.allow<everybody, wire::Hello, wire::Credential, wire::Ping, wire::Bye, wire::Call, wire::Calls,
              wire::VisitorCall>("connecting");
  table.allow<everybody, wire::Watch, wire::Unwatch, wire::StatusQuery>("watching");
  table.allow<everybody, directory::AskNodes, directory::AskItems, directory::AskAuctions, directory::AskAuction,
              directory::AskStanding, directory::AskHouseRules, directory::OpenStanding>("reading");
  table.allow<everybody, auction::AskShow, auction::AskHistory, auction::AskResult, likes::AskCount, likes::AskCounts>(
      "reading");
  table.allow_own<everybody, &chat::AskRoom::who, &chat::AskRooms::who>("reading");
  table.allow<everybody, products::AskItem, products::AskItems, products::AskItemsOf, products::Search,
              products::AskCategories, customers::AskRating>("reading");
  table.allow<everybody, desk::Enrol, desk::Enter, desk::SignUp, desk::SignIn, desk::FinishReset,
              customers::AskSignInPolicy, people::RequestReset>("logging in");
  table.allow_own<guest, &desk::ChangePassword::by, &desk::EnableTotp::by, &desk::DisableTotp::by,
                  &customers::AskLogins::by, &customers::RevokeLogin::by, &people::RequestVerification::account,
                  &people::VerifyAddress::account>("using an account");
  table.allow<everybody, desk::SignInByLink, desk::CheckPassword>("logging in");
  table.allow_own<guest, &people::AskAddressChange::account, &people::CancelAddressChange::account>("using an account");
  table.allow<nodes, people::AskVerifyLink, people::RecheckAddresses, customers::AskLastAdmin,
              customers::AskSecurityNotices, customers::SecurityNoticesQueued>("an internal message");
  table.allow<managers, customers::SetSignInPolicy>("changing the sign-in policy");
  table.allow<owners, customers::ResetTotp>("removing a second factor");
  table.allow<owners, people::IssueLink>("issuing a link");
  table
      .allow<nodes, customers::BeginLogin, customers::OpenAccount, customers::SetPassword, customers::SetPasswordByLink,
             customers::SetTotp, customers::AskCredentials, people::AskAddressOwner, people::AskResetLink>(
          "an internal message");

  table.allow_own<guest, &customers::LogOut::by, &customers::Stay::by, &customers::TakeAlias::by,
                  &customers::AskSession::by, &customers::AddToCart::by, &customers::RemoveFromCart::by,
                  &customers::SaveCart::by, &customers::ClearCart::by, &customers::AskCart::by,
                  &customers::AskHistory::by, &customers::GiveFeedback::by>("using an account");
  table.allow_own<guest, &products::AskPurchase::by, &products::AskPurchases::by, &products::AskDeclines::by,
                  &products::AskSales::by, &products::Pay::by>("using an account");
  table.allow_own<guest, &chat::Enter::who, &chat::Stay::who>("joining a room");
  table.allow_own<guest, &chat::Leave::who, &auction::Leave::name>("leaving");

  table.allow_own<bidder, &auction::Join::name, &auction::Bid::bidder>("bidding");
  table.allow_own<bidder, &chat::Say::who>("chatting");
  table.allow_without_subject<bidder, likes::Like>("liking");
  table.allow_own<bidder, &products::Buy::by>("buying");
  // The room knows its moderators. Of a public one the house appoints them, and sets the rules (attribution.cpp).
  table.allow_own<bidder, &chat::OpenRoom::who, &chat::Invite::who, &chat::Mute::who, &chat::Appoint::who,
                  &chat::SetRules::who>("managing a room");

  // Their own items; the house, everybody's.
  table.allow_own<seller, &directory::AddItem::seller, &directory::StartAuction::starter>("selling");
  table.allow_own<seller, &products::RegisterItem::by, &products::ChangePrice::by, &products::ChangeUnits::by>(
      "selling");

  table.allow<house, auction::Close, chat::Call, chat::Sweep>("closing");

  // The sale shows its secrets only if the gateway says that the house asks (sale::Query).
  table.allow<everybody, directory::AskSales, sale::AskSale, sale::AskLots, sale::AskBids, sale::AskStory,
              sale::AskPicture, sale::AskChain>("reading");
  // In their own name; the house, in everybody's (sale_attribution.cpp).
  table.allow_own<guest, &sale::AskMine::bidder, &sale::AskNotices::bidder, &sale::AskInvoices::bidder,
                  &sale::AskReceipt::bidder, &sale::Pay::bidder>("using an account");
  table.allow_own<bidder, &sale::Enrol::bidder, &sale::Bid::bidder, &sale::Respond::bidder>("bidding");
  table.allow_own<clerk, &sale::Register::bidder>("running a sale");
  table.allow<clerk, sale::Intervene, sale::Desk, sale::AskBidders, sale::AskCatalogue, sale::AskBook>(
      "running a sale");
  table.allow<house, directory::AddSale, sale::SetTerms, sale::PutLot, sale::Import, sale::PutPicture, sale::Schedule,
              sale::VoidBid, sale::IssueInvoices, sale::EnterPayment, sale::Archive>("running a sale");
  table.allow<nodes, directory::SaleArchived, sale::Tick, sale::Charged, sale::Query>("an internal message");

  // The ledger's documents hold addresses, so an account reads its own only after a login.
  table.allow<house, sale::IssueSettlements, sale::PassResults, sale::AskArchivedDocuments, ledger::RecordPayment,
              ledger::AskDocuments>("keeping the books");
  table.allow_own<guest, &ledger::AskOwnDocuments::account>("using an account");
  table.allow<nodes, sale::RequestFinished, sale::InvoicesMoved, sale::KeepDocuments, sale::AskOutcome,
              ledger::OfferResults, ledger::PutResults, ledger::MoveInvoices, ledger::RunSaleRequest,
              ledger::ExportDocuments, ledger::RecordPurchases, ledger::CheckUnpaid, ledger::AskSaleInvoices,
              ledger::AskUnrecordedPurchases, ledger::PurchasesRecorded>("an internal message");

  // A permit is given only for a file that its owner shows (gateway/file_requests.cpp).
  table.allow<everybody, files::AskPermit, files::ReadFile>("reading");
  table.allow_without_subject<seller, files::PutPiece, files::FinishPut>("uploading a file");
  table.allow<operators, directory::AskFileStore, files::CheckStore, files::ListFiles, files::AskFilesUsed,
              files::AskFileOwners, files::ExportFile, files::RestoreFilePiece, files::FinishRestore>(
      "managing the file store");
  table.allow<owners, directory::SetFileStore, files::PrepareStore, files::CloseFormerStore, files::RemoveFile>(
      "moving or removing files");

  table.allow<house, sale::CancelSale, ledger::WriteOff, ledger::AskLastBooked>("keeping the books");
  table.allow<nodes, ledger::AskUnbalanced>("an internal message");
  table.allow<everybody, ledger::AskTaxTable>("reading");
  table.allow<house, ledger::PutSettings, ledger::SetAccountNumbers, ledger::AskAccountNumbers, ledger::AddExtra,
              ledger::RemoveExtra, ledger::PutAgreement, ledger::CorrectDocument, ledger::MarkLots, ledger::AskSettings,
              ledger::AskSaleEntries>("keeping the books");

  table.allow<everybody, directory::AskPlacement>("reading");
  table.allow<house, directory::SetSaleReplicas>("running a sale");
  table.allow<managers, directory::SetHouseRules, directory::SetReplicas>("changing the cluster settings");

  // Card payments.
  table.allow<everybody, products::AskShopProvider, cards::AskCardProvider>("reading");
  table.allow_own<guest, &products::AskCheckouts::by, &products::CancelCheckout::by, &cards::AskMyCheckouts::account>(
      "using an account");
  table.allow<house, cards::RefundCard, cards::ClearCardFlag, cards::AssignCardPayment, cards::AskCardPayments>(
      "managing card payments");
  table.allow<nodes, products::CheckoutOpened, products::SetShopProvider, cards::CardCheckoutOpened, cards::CardEnded,
              cards::CardRefundChanged, cards::RecordCardUpdates, cards::SetCardProvider, cards::AskCardWork>(
      "an internal message");

  // Photographs, drafts, the house's profile and watchlists.
  table.allow<everybody, directory::AskHouseProfile, sale::AskDescribedLots, sale::AskListedLots, sale::AskPhoto,
              products::AskItemPhotos>("reading");
  table.allow_own<guest, &customers::WatchLot::by, &customers::UnwatchLot::by, &customers::AskWatchlist::by>(
      "using an account");
  table.allow_own<seller, &products::SetItemPhotos::by>("selling");
  table.allow<house, directory::PublishSale, sale::SetPhotos, sale::SetPresentation>("running a sale");
  table.allow<managers, directory::SetHouseProfile>("changing the house's profile");
  table.allow<managers, desk::AddAccount, customers::SetRights>("managing accounts");
  table.allow<staff, customers::AskAccounts>("listing accounts");
  table.allow<owners, desk::ResetPassword>("resetting a password");

  table.allow<operators, directory::DrainNode, directory::RemoveNode>("draining or removing a node");
  table.allow<operators, wire::TransferLead>("transferring leadership");
  table.allow<operators, wire::BackupQuery, directory::RecordBackup>("a backup");
  table.allow<operators, wire::RecoverGroup>("recovering a group");
  table.allow<operators, wire::RestorePiece>("restoring");
  table.allow<operators, wire::SetFaults>("injecting faults");
  table.allow<operators, wire::SyncTime>("correcting the cluster's time");
  table.allow<operators, wire::SetLogLevel>("changing the log level");
  table.allow<operators, wire::ClientsQuery>("listing clients");
  table.allow<operators, rows::AskRows>("counting a database's rows");
  // The directory itself refuses these to clients, with the answer that those of the first release know.
  table.allow<operators, directory::RegisterNode, directory::NodeState, directory::LeaveNode, directory::AuctionClosed,
              directory::AuctionLed, directory::RestoreAuction, directory::IdentifyCluster>("an internal message");

  table.allow<nodes, products::SettleAuction, products::Charged, products::Recorded, products::CountFeedback,
              products::Expire, products::AskDue, customers::CreateAccount, customers::LogIn,
              customers::ReplacePassword, customers::RecordPurchase, customers::FeedbackCounted, customers::Sweep,
              customers::AskPassword, customers::AskUncounted, customers::AskHolder>("an internal message");

  // People's details are never open to everybody, even where names are free.
  table.allow_own<guest, &people::PutOwnDetails::account, &people::DeleteOwnAccount::account,
                  &people::AskOwnPerson::account>("using an account");
  table.allow<staff, people::PutPeople, people::ApprovePerson, people::AskPeople, people::AskListedPeople>(
      "managing people");
  table.allow<managers, people::LinkAccount, people::MergePeople, people::DeletePerson>(
      "linking, merging or deleting people");
  table.allow<everybody, customers::AskRegistrationRules>("reading");
  table.allow<managers, customers::SetRegistrationRules>("changing the cluster settings");
  table.allow<nodes, people::LookUpPeople, people::AccountUpdated, people::DeletionChecked, people::Sweep,
              people::AskDueWork, customers::SetPerson, sale::AskObligations>("an internal message");
  table.allow<house, sale::ConfirmParty, sale::AskParties, ledger::ConfirmRecipient, ledger::AskRecipients>(
      "identifying bidders and sellers");
  table.allow<nodes, sale::FollowPeople, sale::RecordParties, ledger::FollowLinks, people::AskLinkChanges,
              customers::AskNamedAccounts>("an internal message");
  // E-mail.
  table.allow<everybody, mail::Unsubscribe>("unsubscribing");
  table.allow_own<guest, &mail::AskMailPreferences::account, &mail::SetMailPreferences::account>("using an account");
  table.allow<managers, mail::AskMailStatus, mail::AskMailPause, mail::AskMailJobs, mail::RetryMail, mail::DiscardMail>(
      "managing the mail queue");
  table.allow<owners, mail::TakeMail, mail::AddUnsubscribeLink, mail::ReportMail, mail::ReportMailTrouble,
              mail::RenewMailLease, mail::AskMailRecipient, sale::AskMailLots>("sending e-mail");
  table.allow<nodes, mail::QueueMail, sale::MailQueued, customers::ListWatchers>("an internal message");
  // The files of documents, and documents by e-mail.
  table.allow<house, filing::AttachFile, filing::SendDocuments, filing::SetAutomaticMail, filing::AskUnfiled>(
      "storing or sending documents");
  table.allow<operators, filing::AttachFileAsOperator, filing::AskUnfiledAsOperator, filing::AskDocumentAsOperator>(
      "storing or sending documents");
  table.allow<nodes, filing::DocumentMailQueued, filing::AskUnqueuedMail>("an internal message");
  // The shop's listings and deliveries, and the staff log.
  table.allow<everybody, products::FindItems, products::AskListings, customers::AskSetup>("reading");
  table.allow_own<guest, &products::AskDeliveries::by, &products::MarkShipped::by>("using an account");
  table.allow_own<seller, &products::EditItem::by>("selling");
  table.allow_own<house, &products::ListLot::by>("listing a lot in the shop");
  table.allow<managers, customers::AskChanges>("reading the staff log");
  table.allow<nodes, products::IndexItems, products::AskUnindexed, products::ForgetRecipients, customers::RecordChange>(
      "an internal message");
  // Lots that move, and what the shop sells for others.
  table.allow<house, handover::MoveLots, handover::RecallLot, handover::AskMoves>("moving lots");
  table.allow<house, consigned::SettleShop, consigned::AskShopProceeds>("keeping the books");
  table.allow<managers, products::AskSalesForOthers>("keeping the books");
  table.allow_own<guest, &products::AskManagedItems::by>("using an account");
  table.allow<nodes, handover::TakeLot, handover::TakePhotos, handover::GiveUpLot, handover::TargetReplied,
              handover::MovesRecorded, handover::RecoverMoves, handover::ClaimLot, consigned::IssueShopSettlements,
              consigned::RecordShopSales, consigned::ReturnReported, consigned::RecordMoves, consigned::ReadMoves,
              consigned::AskProceedsWork, consigned::AssignOwners, consigned::ClaimEnded, consigned::LotReturned,
              consigned::AskOwnerWork, consigned::AskGoodsOwners, consigned::AskConsignedItem>("an internal message");
  return table;
}

constexpr PermissionTable kPermissions = all_permissions();

static_assert(static_cast<int>(Least::guest) == static_cast<int>(shop::AccountRole::guest) &&
              static_cast<int>(Least::house) == static_cast<int>(shop::AccountRole::house));

/// Fails with what the sender lacks.
Result<void> lacking(Least least, const Sender& sender, const directory::HouseRules& rules) {
  constexpr const char* kOperatorsKey = "the operator key (--key ops.key)";
  constexpr const char* kSecondFactor =
      "a second factor, which this cluster requires for staff. Set one up with: gavel account totp enable";
  const char* const owners =
      sender.operates ? "a connection from the node's own machine, as this cluster requires no key" : kOperatorsKey;
  switch (least) {
    case Least::everybody:
      return {};
    case Least::staff:
    case Least::managers:
      if (sender.owns || (sender.log_in && sender.log_in->profile.role == shop::AccountRole::house)) return {};
      if (least == Least::staff && sender.log_in && sender.log_in->profile.clerk) return {};
      if (sender.log_in && sender.log_in->totp_missing) return fail("second_factor_required"_code, kSecondFactor);
      return fail(
          "staff_required"_code,
          std::string(least == Least::staff ? "an admin or clerk account, or " : "an admin account, or ") + owners);
    case Least::operators:
      if (sender.operates) return {};
      return fail("operator_required"_code, kOperatorsKey);
    case Least::owners:
      if (sender.owns) return {};
      return fail("operator_required"_code, owners);
    case Least::nodes:
      return fail("nodes_only"_code, "one of the cluster's own nodes");
    default:
      break;
  }
  if (!rules.accounts_required && !sender.needs_account) return {};
  if (!sender.log_in && sender.needs_account) return fail("no_session"_code, std::string(wire::kLacksLogIn));
  if (!sender.log_in)
    return fail("no_session"_code, "a login. You are not logged in, or your login has expired. Run: gavel login NAME");
  const auto profile = shop::in_effect(sender.log_in->profile, rules);
  const auto needed = least == Least::clerk ? shop::AccountRole::house : static_cast<shop::AccountRole>(least);
  if (profile.role >= needed || (least == Least::clerk && profile.clerk)) return {};
  if (cluster::broken(cluster::Mistake::any_role_will_do)) return {};
  if (sender.log_in->totp_missing) return fail("second_factor_required"_code, kSecondFactor);
  if (sender.log_in->eligibility.leaving)
    return fail("deletion_pending"_code, "an active account, but " + sender.log_in->account +
                                             " is being deleted. Cancel the deletion to continue");
  // The web UI of 1.1.0 recognizes a bidder who is not approved by the words "needs the role".
  const std::string required = least == Least::clerk   ? "an admin or clerk account"
                               : least == Least::house ? "an admin account"
                                                       : "the role " + std::string(words_for(needed));
  return fail(needed == shop::AccountRole::house ? "staff_required"_code : "role_required"_code,
              required + ", but " + sender.log_in->account + " has the role " + std::string(role_name(profile)) +
                  ". Ask the auction house to change it");
}

}  // namespace

const Permission& permission_for(std::uint64_t kind) { return kPermissions[kind]; }

std::string limit_clerk(Bytes& message) {
  if (wire::claimed_kind(message) == people::PutPeople::kKind) {
    auto command = wire::decode_any<people::Command>(message);
    if (!command) return "malformed message";
    std::get<people::PutPeople>(*command).keeps_emails = true;
    message = wire::encode_any(*command);
  }
  if (wire::claimed_kind(message) != sale::Intervene::kKind) return {};
  const auto command = wire::decode_any<sale::Command>(message);
  if (!command || std::get<sale::Intervene>(*command).action <= sale::Action::resume) return {};
  return "a clerk can only pause and resume lots. Ask an admin to end, withdraw, reopen or offer a lot";
}

Error denial_of(const Permission& permission, const Sender& sender, const directory::HouseRules& rules) {
  const auto allowed = lacking(permission.least, sender, rules);
  if (allowed) return {};
  Error denial = allowed.error();
  if (permission.deed.empty()) denial.refusal = "request_unknown"_code;
  denial.message.insert(
      0, std::string(permission.deed.empty() ? "a message of an unknown kind" : permission.deed) + " needs ");
  return denial;
}

std::string objection_to(const Permission& permission, const Sender& sender, const directory::HouseRules& rules) {
  return denial_of(permission, sender, rules).message;
}

}  // namespace gavel::access
