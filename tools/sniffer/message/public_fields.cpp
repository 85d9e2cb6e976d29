#include "tools/sniffer/message/public_fields.hpp"

#include <string>

namespace gavel::sniffer {
namespace {

struct Listing {
  std::string_view record;
  std::string_view fields;
};

// clang-format off
constexpr Listing kListings[]{
    {"wire::Beacon", "name pub peer client"}, {"wire::Returning", "peer"}, {"wire::TappedClient", "refusal"},
    {"auction::Join", "name"}, {"auction::Leave", "name"}, {"auction::Bid", "bidder amount"},
    {"auction::Outcome", "winner price bids slot closed_at"}, {"auction::AskShow", "level"},
    {"auction::AskHistory", "from limit"},
    {"directory::RegisterNode", "uid name slots version domain"}, {"directory::NodeState", "uid life"},
    {"directory::LeaveNode", "uid"}, {"directory::AddItem", "id title start_price increment"},
    {"directory::StartAuction", "item duration end order"}, {"directory::AuctionClosed", "auction outcome group"},
    {"directory::AuctionLed", "auction active since group"}, {"directory::DrainNode", "uid draining"},
    {"directory::RemoveNode", "uid shrink"}, {"directory::RestoreAuction", "auction uid former"},
    {"directory::OpenStanding", "name"}, {"directory::IdentifyCluster", "cluster"},
    {"directory::SetHouseRules", "accounts_required bidders_approved zone"}, {"directory::AddSale", "terms replicas"},
    {"directory::SetReplicas", "replicas"}, {"directory::SetSaleReplicas", "sale replicas"},
    {"directory::SaleArchived", "group"}, {"directory::AskItems", "from"}, {"directory::AskAuctions", "which from"},
    {"directory::AskAuction", "auction"}, {"directory::AskSales", "sale"},
    {"directory::RecordBackup", ""},
    {"mail::QueueMail", ""}, {"mail::TakeMail", "lease"}, {"mail::AddUnsubscribeLink", "job"},
    {"mail::ReportMailTrouble", "job attempt certain"}, {"mail::RenewMailLease", "job attempt lease"},
    {"mail::ReportMail", "job attempt outcome"}, {"mail::RetryMail", "job"}, {"mail::DiscardMail", "job"},
    {"mail::SetMailPreferences", ""}, {"mail::Unsubscribe", "all"}, {"mail::AskMailJobs", "after only_failed"},
    {"mail::AskMailPreferences", ""}, {"mail::AskMailRecipient", "job"}, {"sale::MailQueued", "notices"},
    {"sale::AskMailLots", ""}, {"customers::ListWatchers", ""},
    {"chat::Speaker", "name"}, {"chat::RoomRules", "keep bytes burst pace lease"}, {"chat::Enter", "room who"},
    {"chat::Leave", "room who"},
    {"chat::Say", "room who text"},  // The walker hides the text in a private room.
    {"chat::Stay", "room who"}, {"chat::OpenRoom", "room who"}, {"chat::Invite", "room who name invited"},
    {"chat::Mute", "room who name length"}, {"chat::Appoint", "room who name moderator"},
    {"chat::SetRules", "room who rules"}, {"chat::AskRoom", "room who lines"}, {"chat::AskRooms", "who"},
    {"likes::Like", "thing count"}, {"likes::AskCount", "thing"}, {"likes::AskCounts", "from"},
    // The shop never shows who buys or sells. A purchase's key is secret, because it lets anyone watch the purchase.
    {"shop::Line", "item name units price"}, {"shop::Purchase", "number lines total state attempt"},
    {"products::RegisterItem", "name category keywords condition price units"},
    {"products::ChangePrice", "item price"}, {"products::ChangeUnits", "item difference"},
    {"products::Wanted", "item units price"}, {"products::Buy", "wanted"}, {"products::Pay", ""},
    {"products::SettleAuction", "auction title price"}, {"products::Charged", "purchase attempt charge"},
    {"products::Recorded", "purchase"}, {"products::CountFeedback", "item up"}, {"products::AskItem", "item"},
    {"products::AskItems", "items"}, {"products::AskItemsOf", "from"}, {"products::Search", "category"},
    {"products::AskCategories", "after"}, {"products::AskPurchase", ""}, {"products::AskPurchases", "before"},
    {"products::AskSales", "before"}, {"products::AskDue", "after"}, {"products::AskDeclines", ""},
    {"desk::SignUp", "remember"}, {"desk::SignIn", "remember"}, {"desk::ChangePassword", ""}, {"desk::FinishReset", ""},
    {"desk::EnableTotp", ""}, {"desk::DisableTotp", ""}, {"customers::RevokeLogin", ""}, {"customers::AskLogins", ""},
    {"customers::SetSignInPolicy", "strong_passwords minimum_length staff_totp"}, {"customers::ResetTotp", ""},
    {"customers::BeginLogin", ""}, {"customers::OpenAccount", ""}, {"customers::SetPassword", ""},
    {"customers::SetPasswordByLink", ""}, {"customers::SetTotp", ""}, {"customers::AskCredentials", ""},
    {"people::RequestVerification", ""}, {"people::VerifyAddress", ""}, {"people::RequestReset", ""},
    {"desk::SignInByLink", "remember"}, {"desk::CheckPassword", ""}, {"people::CancelAddressChange", ""},
    {"people::AskVerifyLink", ""}, {"people::AskAddressChange", ""}, {"customers::SecurityNoticesQueued", ""},
    {"people::IssueLink", "purpose"}, {"people::AskAddressOwner", ""}, {"people::AskResetLink", ""},
    // A checkout's address and a payment's key are secret.
    {"products::CancelCheckout", ""}, {"products::CheckoutOpened", "purchase attempt"}, {"products::AskCheckouts", ""},
    {"products::SetShopProvider", ""}, {"products::AskShopProvider", ""}, {"cards::RefundCard", ""},
    {"cards::ClearCardFlag", ""}, {"cards::CardCheckoutOpened", ""}, {"cards::CardEnded", "state"},
    {"cards::CardRefundChanged", "state"}, {"cards::RecordCardUpdates", "after position"},
    {"cards::SetCardProvider", ""}, {"cards::AskCardPayments", "flagged"}, {"cards::AskMyCheckouts", ""},
    {"cards::AssignCardPayment", ""}, {"ledger::SetAccountNumbers", ""},
    {"cards::AskCardProvider", ""}, {"cards::AskCardWork", ""},
    {"customers::CartLine", "item units"}, {"customers::CreateAccount", "role"}, {"customers::LogIn", "matched"},
    {"customers::LogOut", "everywhere"}, {"customers::Stay", ""}, {"customers::AddToCart", "line"},
    {"customers::RemoveFromCart", "line"}, {"customers::SaveCart", ""}, {"customers::ClearCart", ""},
    {"customers::GiveFeedback", "item up"}, {"customers::TakeAlias", ""}, {"customers::SetRights", "role"},
    {"customers::ReplacePassword", ""}, {"customers::RecordPurchase", "purchase"},
    {"customers::FeedbackCounted", "item"}, {"customers::AskSession", ""}, {"customers::AskCart", ""},
    {"customers::AskHistory", "before"}, {"customers::AskRating", ""}, {"customers::AskPassword", ""},
    {"customers::AskAccounts", ""}, {"customers::AskHolder", ""}, {"desk::Enrol", ""}, {"desk::Enter", ""},
    {"desk::AddAccount", "role"}, {"desk::ResetPassword", ""}, {"rows::AskRows", "count"},
    {"sale::IssueSettlements", "paid_only net limit"}, {"sale::RequestFinished", "ticket first remaining"},
    {"sale::KeepDocuments", "ticket offset"}, {"sale::AskOutcome", "ticket"}, {"sale::AskArchivedDocuments", "after"},
    {"ledger::Stamp", "sale epoch version"}, {"ledger::RecordPayment", "document refund method"},
    {"ledger::OfferResults", "stamp"}, {"ledger::PutResults", "stamp index"},
    {"ledger::MoveInvoices", "stamp offset last"}, {"ledger::RunSaleRequest", "stamp ticket"},
    {"ledger::ExportDocuments", "sale after"}, {"ledger::RecordPurchases", ""}, {"ledger::CheckUnpaid", ""},
    {"ledger::AskDocuments", "sale number after"}, {"ledger::AskOwnDocuments", "after"},
    {"ledger::AskSaleInvoices", "sale from level"}, {"ledger::PurchasesRecorded", "purchases"},
    {"filing::AttachFile", "number"}, {"filing::AttachFileAsOperator", "number"},
    {"filing::SendDocuments", "numbers reminders unless_within"}, {"filing::SetAutomaticMail", "on"},
    {"filing::DocumentMailQueued", "through"}, {"filing::AskUnfiled", "sale after"},
    {"filing::AskUnfiledAsOperator", "sale after"}, {"filing::AskDocumentAsOperator", "number"},
    {"filing::AskUnqueuedMail", ""},
    // A file's hash, contents, seals and upload ID are never shown, because the file may belong to a draft.
    {"directory::SetFileStore", "revision"}, {"files::Piece", "offset"}, {"files::Whole", "size"},
    {"files::Owner", "group"}, {"files::PutPiece", "piece"}, {"files::FinishPut", "whole"},
    {"files::RestoreFilePiece", "piece"}, {"files::FinishRestore", "whole"}, {"files::AskPermit", "owner"},
    {"files::ReadFile", "offset former"}, {"files::ExportFile", "offset former"},
    {"files::ListFiles", "former"}, {"files::RemoveFile", ""}, {"files::PrepareStore", "take_over"},
    {"files::CheckStore", "former"}, {"files::AskFilesUsed", "group slot"}, {"files::AskFileOwners", "slot"},
    {"ledger::PutSettings", ""}, {"ledger::AddExtra", ""}, {"ledger::RemoveExtra", "sale id"},
    {"ledger::PutAgreement", ""}, {"ledger::CorrectDocument", "document"}, {"ledger::MarkLots", "sale state"},
    {"ledger::AskSaleEntries", "sale from"},
    {"sale::CancelSale", "lot"}, {"ledger::WriteOff", "document undo"}, {"ledger::AskLastBooked", ""},
    // Bid, PutLot and Import list no numbers, because without_secrets() replaces all of theirs with 0.
    {"sale::Terms", "sale title"}, {"sale::LotTerms", "number title"}, {"sale::Bid", "lot bidder"},
    {"sale::PutLot", "lot"}, {"sale::Import", "lots last"}, {"sale::Register", ""},
    {"sale::Schedule", "start end every length"}, {"sale::Intervene", "lot action until"},
    {"sale::VoidBid", "lot ordinal"}, {"sale::Respond", "lot takes"}, {"sale::Desk", "call lot"},
    {"sale::ConfirmParty", ""}, {"sale::FollowPeople", ""}, {"sale::RecordParties", ""}, {"sale::AskParties", "from"},
    {"ledger::FollowLinks", ""}, {"ledger::ConfirmRecipient", ""}, {"ledger::AskRecipients", ""},
    {"people::AskLinkChanges", ""}, {"customers::AskNamedAccounts", ""},
    {"sale::SetTerms", "terms revision"}, {"sale::PutPicture", "size offset"}, {"sale::Enrol", "revision"},
    {"sale::IssueInvoices", ""}, {"sale::EnterPayment", "invoice refund method"}, {"sale::Pay", "invoice"},
    {"sale::Charged", "outcome"}, {"sale::Archive", "unsettled"}, {"sale::AskLots", "after limit"},
    {"sale::AskBids", "lot from limit"}, {"sale::AskStory", "lot"}, {"sale::AskPicture", ""},
    {"sale::AskMine", "from"}, {"sale::AskNotices", "after"}, {"sale::AskInvoices", "from"},
    {"sale::AskReceipt", "lot"}, {"sale::AskBidders", "from"}, {"sale::AskCatalogue", "lot alone"},
    {"sale::AskBook", "lot from"}, {"sale::AskChain", "lot ordinal"}, {"sale::Query", "level"},
    {"sale::SetPhotos", "lot append"}, {"sale::SetPresentation", ""}, {"sale::AskDescribedLots", "after"},
    {"sale::AskListedLots", ""}, {"sale::AskPhoto", ""}, {"directory::SetHouseProfile", "name"},
    {"directory::PublishSale", "sale"}, {"products::SetItemPhotos", "item append"},
    {"products::AskItemPhotos", "items"}, {"customers::WatchLot", ""}, {"customers::UnwatchLot", ""},
    {"customers::AskWatchlist", ""},
    {"products::EditItem", "item listed"}, {"products::ListLot", "price"}, {"products::MarkShipped", "purchase"},
    {"products::ForgetRecipients", ""}, {"products::FindItems", "category"}, {"products::AskListings", "items"},
    {"products::AskDeliveries", "purchases"}, {"customers::RecordChange", ""}, {"customers::AskChanges", "before"},
    {"products::AskManagedItems", "from"}, {"products::AskSalesForOthers", "before"}, {"handover::MoveLots", ""},
    {"handover::RecallLot", "lot"}, {"handover::TakeLot", "photos"}, {"handover::TakePhotos", "offset"},
    {"handover::GiveUpLot", ""}, {"handover::TargetReplied", "version"}, {"handover::MovesRecorded", ""},
    {"handover::RecoverMoves", "last"}, {"handover::ClaimLot", "lot item"}, {"handover::AskMoves", "from"},
    {"consigned::SettleShop", ""}, {"consigned::IssueShopSettlements", ""}, {"consigned::RecordShopSales", ""},
    {"consigned::ReturnReported", ""}, {"consigned::RecordMoves", ""}, {"consigned::ReadMoves", ""},
    {"consigned::AskShopProceeds", "after"}, {"consigned::AskProceedsWork", ""}, {"consigned::AssignOwners", ""},
    {"consigned::ClaimEnded", "item refused"}, {"consigned::LotReturned", "item"},
    {"consigned::AskGoodsOwners", "purchase"}, {"consigned::AskConsignedItem", ""},
    // Nothing about a person is shown.
    {"people::PutPeople", ""}, {"people::LinkAccount", ""}, {"people::MergePeople", ""}, {"people::ApprovePerson", ""},
    {"people::DeletePerson", ""}, {"people::PutOwnDetails", ""}, {"people::DeleteOwnAccount", ""},
    {"people::LookUpPeople", ""}, {"people::AccountUpdated", ""}, {"people::DeletionChecked", ""},
    {"people::AskPeople", ""}, {"people::AskListedPeople", ""}, {"people::AskOwnPerson", ""},
    {"customers::SetPerson", ""}, {"customers::SetRegistrationRules", "email_required address_required"},
    {"sale::AskObligations", ""},
};
// clang-format on

}  // namespace

std::optional<std::string_view> public_fields_of(const Schema& record) {
  const std::string_view name = record.name();
  for (const Listing& listing : kListings)
    if (listing.record == name) return listing.fields;
  return std::nullopt;
}

bool is_public(const Schema& record, std::string_view field) {
  const std::string listed = " " + std::string(public_fields_of(record).value_or("")) + " ";
  return listed.find(" " + std::string(field) + " ") != std::string::npos;
}

}  // namespace gavel::sniffer
