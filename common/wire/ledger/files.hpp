// The ledger's messages about the stored PDF files of its documents, and about sending them by e-mail. Kinds 7300 to
// 7349. Staff are recognized by their login. gavel-mail has the operator key and no login, so it has its own messages.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/ledger/records.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::ledger {

inline constexpr std::size_t kFileTokenBytes = 16;

struct DocumentFile {
  files::Hash hash = {};
  /// A random secret. The file store serves the file only for this files::Owner::key. The ledger returns it only with
  /// the document, so exactly those who may read the document may read its file.
  Bytes token = {};
  GAVEL_FIELDS(hash, token);
  bool operator==(const DocumentFile&) const = default;
};

}  // namespace gavel::ledger

namespace gavel::filing {

/// The most documents in one SendDocuments or Unfiled.
inline constexpr std::size_t kMaxNumbers = 500;

inline constexpr Duration kPaymentLinkLifetime = std::chrono::hours(24 * 60);

// Commands.

/// Records a document's PDF file, unless it has one already. The reply is FileAttached.
struct AttachFile {
  static constexpr std::uint64_t kKind = 7300;
  static constexpr Level kSince = 3;
  std::string number = {};
  ledger::DocumentFile file = {};
  std::vector<files::Receipt> receipts = {};
  GAVEL_FIELDS(number, file, receipts);
};
struct AttachFileAsOperator {
  static constexpr std::uint64_t kKind = 7301;
  static constexpr Level kSince = 3;
  std::string number = {};
  ledger::DocumentFile file = {};
  std::vector<files::Receipt> receipts = {};
  GAVEL_FIELDS(number, file, receipts);
};
/// Records a new file in place of one that the store has lost, if the document still has that one. The reply is
/// FileAttached.
struct ReplaceLostFile {
  static constexpr std::uint64_t kKind = 7306;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  std::string number = {};
  ledger::DocumentFile file = {};
  std::vector<files::Receipt> receipts = {};
  files::Hash lost = {};
  GAVEL_FIELDS(number, file, receipts, lost);
};
/// Sends documents to their recipients by e-mail, or reminders for invoices. The reply is DocumentsSent.
struct SendDocuments {
  static constexpr std::uint64_t kKind = 7302;
  static constexpr Level kSince = 3;
  std::vector<std::string> numbers = {};
  bool reminders = false;
  Duration unless_within = {};  ///< Skips a document for which the same message was sent more recently than this.
  GAVEL_FIELDS(numbers, reminders, unless_within);
};
/// Chooses whether a document is sent as soon as it is issued, which is the default. The reply is DocumentsSent.
struct SetAutomaticMail {
  static constexpr std::uint64_t kKind = 7303;
  static constexpr Level kSince = 3;
  bool on = true;
  GAVEL_FIELDS(on);
};
/// From the outbox: the mail queue has accepted the messages up to this ID. The reply is DocumentsSent.
struct DocumentMailQueued {
  static constexpr std::uint64_t kKind = 7304;
  static constexpr Level kSince = 3;
  std::uint64_t through = 0;
  GAVEL_FIELDS(through);
};
/// From gavel-mail: stores a link with which anyone can pay one invoice of a sale. The reply is LinkedInvoice.
struct AddPaymentLink {
  static constexpr std::uint64_t kKind = 7340;
  static constexpr Level kSince = level_of(Feature::bidder_messages);
  std::string number = {};
  std::uint64_t job = 0;  ///< The message in the mail queue. Each attempt to send it has a new link.
  Bytes hash = {};        ///< sale::hash_of the link's token.
  GAVEL_FIELDS(number, job, hash);
};
/// Starts a card payment, unless one is in progress. It needs no login. The reply is LinkedInvoice.
struct PayByLink {
  static constexpr std::uint64_t kKind = 7341;
  static constexpr Level kSince = level_of(Feature::bidder_messages);
  std::string token = {};   ///< The gateway replaces it with its hash, so that no log contains it.
  std::int64_t amount = 0;  ///< The balance that the payer has seen, in minor units.
  GAVEL_FIELDS(token, amount);
};
/// The ledger sends this to itself when a link expires. The reply is DocumentsSent.
struct ExpirePaymentLinks {
  static constexpr std::uint64_t kKind = 7342;
  static constexpr Level kSince = level_of(Feature::bidder_messages);
  GAVEL_FIELDS();
};
/// E-mails the buyer a receipt for an invoice's payments. The reply is DocumentsSent, which lists a document as skipped
/// unless it is an invoice with a payment.
struct SendReceipt {
  static constexpr std::uint64_t kKind = 7305;
  static constexpr Level kSince = level_of(Feature::sale_day);
  std::string number = {};
  GAVEL_FIELDS(number);
};
using Command = std::variant<AttachFile, AttachFileAsOperator, SendDocuments, SetAutomaticMail, DocumentMailQueued,
                             AddPaymentLink, PayByLink, ExpirePaymentLinks, SendReceipt, ReplaceLostFile>;

// Replies.

struct FilingRefused {
  static constexpr std::uint64_t kKind = 7310;
  static constexpr Level kSince = 3;
  std::string message = {};
  bool not_found = false;
  std::string code = {};  ///< See refusal_code.hpp.
  GAVEL_FIELDS(message, not_found, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 3 : 2; }
};
struct FileAttached {
  static constexpr std::uint64_t kKind = 7311;
  static constexpr Level kSince = 3;
  ledger::DocumentFile file = {};  ///< The document's file, which may be an earlier one.
  GAVEL_FIELDS(file);
};
struct DocumentsSent {
  static constexpr std::uint64_t kKind = 7312;
  static constexpr Level kSince = 3;
  std::vector<std::string> queued = {};
  std::vector<std::string> without_address = {};  ///< Sent only if the recipient has added an address since the issue.
  std::vector<std::string> skipped = {};          ///< Sent recently, or a reminder for an invoice without a balance.
  GAVEL_FIELDS(queued, without_address, skipped);
};
/// All that the holder of a payment link may know. It is both a reply and a response.
struct LinkedInvoice {
  static constexpr std::uint64_t kKind = 7344;
  static constexpr Level kSince = level_of(Feature::bidder_messages);
  std::string number = {};
  Money balance = {};         ///< Never negative.
  bool cancelled = false;     ///< The whole invoice is credited.
  bool paying = false;        ///< A card payment is in progress.
  bool failed = false;        ///< The latest card payment ended without money.
  std::string checkout = {};  ///< Where to complete the payment, once the provider has opened its page.
  GAVEL_FIELDS(number, balance, cancelled, paying, failed, checkout);
};
using Reply = std::variant<FilingRefused, FileAttached, DocumentsSent, LinkedInvoice>;

// Queries.

/// Lists the documents that have no file yet. The response is Unfiled.
struct AskUnfiled {
  static constexpr std::uint64_t kKind = 7320;
  static constexpr Level kSince = 3;
  std::optional<std::string> sale = {};
  ledger::DocumentId after = 0;
  GAVEL_FIELDS(sale, after);
};
struct AskUnfiledAsOperator {
  static constexpr std::uint64_t kKind = 7321;
  static constexpr Level kSince = 3;
  std::optional<std::string> sale = {};
  ledger::DocumentId after = 0;
  GAVEL_FIELDS(sale, after);
};
/// The response is FoundDocument.
struct AskDocumentAsOperator {
  static constexpr std::uint64_t kKind = 7322;
  static constexpr Level kSince = 3;
  std::string number = {};
  bool with_corrections = false;
  GAVEL_FIELDS(number, with_corrections);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::gala_corrections) ? 2 : 1; }
};
/// From the outbox. The response is UnqueuedMail.
struct AskUnqueuedMail {
  static constexpr std::uint64_t kKind = 7323;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// It needs no login. The response is LinkedInvoice.
struct AskLinkedInvoice {
  static constexpr std::uint64_t kKind = 7343;
  static constexpr Level kSince = level_of(Feature::bidder_messages);
  std::string token = {};  ///< The gateway replaces it with its hash.
  GAVEL_FIELDS(token);
};
using Question =
    std::variant<AskUnfiled, AskUnfiledAsOperator, AskDocumentAsOperator, AskUnqueuedMail, AskLinkedInvoice>;

struct Unfiled {
  static constexpr std::uint64_t kKind = 7330;
  static constexpr Level kSince = 3;
  std::vector<std::string> numbers = {};  ///< In the order of issue.
  ledger::DocumentId next = 0;            ///< The `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(numbers, next);
};
struct FoundDocument {
  static constexpr std::uint64_t kKind = 7331;
  static constexpr Level kSince = 3;
  ledger::Statement statement = {};
  std::optional<ledger::DocumentFile> file = {};
  std::vector<ledger::Statement> corrections = {};  ///< Only if the query asks for them, and not for the shop.
  GAVEL_FIELDS(statement, file, corrections);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::gala_corrections) ? 3 : 2; }
};
/// The oldest messages that the people group's mail queue has not accepted yet, at most mail::kMaxBatch.
struct UnqueuedMail {
  static constexpr std::uint64_t kKind = 7332;
  static constexpr Level kSince = 3;
  std::vector<mail::Request> requests = {};
  std::uint64_t through = 0;  ///< The ID of the last one.
  GAVEL_FIELDS(requests, through);
};
using Answer = std::variant<FilingRefused, Unfiled, FoundDocument, UnqueuedMail, LinkedInvoice>;

constexpr bool is_filing_kind(std::uint64_t kind) { return kind >= 7300 && kind < 7350; }

}  // namespace gavel::filing

GAVEL_CODECS(extern, gavel::filing::Command);
GAVEL_CODECS(extern, gavel::filing::Reply);
GAVEL_CODECS(extern, gavel::filing::Question);
GAVEL_CODECS(extern, gavel::filing::Answer);
