// Fetches what a message shows from the cluster, at the time when it is sent.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/house/documents/issued_files.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/requests/sale.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/house_profile.hpp"
#include "tools/mail/message.hpp"
#include "tools/mail/pending.hpp"
#include "tools/mail/template.hpp"

namespace gavel::mail {

struct Content {
  Values values = {};
  std::vector<Attachment> attachments = {};
  /// The message is no longer true, and must not be sent.
  bool obsolete = false;
  /// Why a PDF is not attached.
  std::string missing_font = {};
};

/// What a burst of messages reads only once. Prices and a bidder's standing are always read afresh.
struct SharedContent {
  struct Sale {
    GroupId group = {};
    std::string title = {};
    std::string zone = {};
    std::map<std::string, std::string> picture_urls = {};  ///< By lot number.
    bool archived = false;
  };
  std::optional<directory::HouseProfile> house = {};
  std::map<std::string, Sale> sales = {};
  MailRecipient ahead = {};  ///< The last answer that has read ahead.
};

/// The requests for a message's content that do not depend on its recipient.
struct RequestedContent {
  /// A bidder's lots in one sale.
  struct Sale {
    std::string id = {};
    sale::AskMailLots ask = {};
    std::optional<Pending<sale::AskMailLots>> lots = {};        ///< Empty if the sale is not read.
    std::optional<Pending<sale::AskListedLots>> pictures = {};  ///< Empty if those of all its lots are known.
  };
  std::vector<Sale> sales = {};
  std::string unsubscribe_token = {};
  std::optional<Pending<AddUnsubscribeLink>> unsubscribe_link = {};
};

/// Starts those requests, so that they share one round trip with the request for the recipient. `token` is that of
/// the job's unsubscribe link, or empty if it has none yet.
cli::ClusterResult<RequestedContent> request_content(cli::Cluster& cluster, GroupId queue, const Job& job,
                                                     const std::string& token, SharedContent& shared);

/// What the functions that gather a message's content share.
struct Gathering {
  cli::Cluster& cluster;
  GroupId queue;
  const Job& job;
  const Recipient& recipient;
  std::string site;      ///< The site's address, without a final slash.
  std::string language;  ///< Of the template.
  documents::IssuedFiles& files;
  SharedContent& shared;
  const RequestedContent& requested;
};

Fields house_fields(const directory::HouseProfile& house, const std::string& site);

/// Whether a message of that kind is still true of the lot.
bool is_still_true(Kind kind, const sale::MyLot& lot);

/// "2026-12-20", "20.12.2026" in German, or "Dec 20, 2026" in English about a sale in US dollars.
std::string day_text(WallTime time, const std::string& zone, const std::string& language, Currency currency);
/// The day, followed by "18:00 CET" or "6:00 PM EST".
std::string time_text(WallTime time, const std::string& zone, const std::string& language, Currency currency);

/// A random secret for a link.
std::string new_token();

/// "1,234.50 EUR", "$1,234.50", or "1.234,50 EUR" in German.
std::string money_text(Money money, const std::string& language);

/// Adds the job's lots, links and documents. It commits the hash of each new token before it returns.
cli::ClusterResult<void> gather(const Gathering& from, Content& content);

}  // namespace gavel::mail
