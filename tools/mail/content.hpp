// Fetches what a message shows from the cluster, at the time when it is sent.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/documents/issued_files.hpp"
#include "client/remote/people_queries.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/house_profile.hpp"
#include "tools/mail/message.hpp"
#include "tools/mail/template.hpp"

namespace gavel::mail {

struct Content {
  Values values = {};
  std::vector<Attachment> attachments = {};
  /// The message is no longer true, and must not be sent.
  bool obsolete = false;
};

/// What a burst of messages reads only once. Prices and a bidder's standing are always read afresh.
struct SharedContent {
  struct Sale {
    std::string title = {};
    std::string zone = {};
    std::map<std::string, std::string> picture_urls = {};  ///< By lot number.
  };
  std::optional<directory::HouseProfile> house = {};
  std::map<std::string, Sale> sales = {};
};

/// Like Cluster::call(), but saves the round trip that looks up the queue's group.
template <class Message>
cli::ClusterResult<requests::ReplyTo<Message>> call_queue(cli::Cluster& cluster, GroupId queue,
                                                          const Message& message) {
  const requests::Row& row = requests::row_of(Message::kKind);
  const Bytes body = cli::encode_request({&message, Message::kKind});
  const client::Outcome outcome = row.mode == requests::Mode::query ? cluster.connection().query(queue, body)
                                                                    : cluster.connection().command(queue, body);
  requests::ReplyTo<Message> reply;
  if (const auto read = cli::read_reply(row, outcome, {}, &reply); !read) return cli::fail(read.error());
  return reply;
}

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
};

Fields house_fields(const directory::HouseProfile& house, const std::string& site);

/// Whether a message of that kind is still true of the lot.
bool is_still_true(Kind kind, const sale::MyLot& lot);

/// "2026-12-20", or "20.12.2026" in German.
std::string day_text(WallTime time, const std::string& zone, const std::string& language);

/// A random secret for a link.
std::string new_token();

/// "1,234.50 EUR", or "1.234,50 EUR" in German.
std::string money_text(Money money, const std::string& language);

/// Adds the job's lots, links and documents. It commits the hash of each new token before it returns.
cli::ClusterResult<void> gather(const Gathering& from, Content& content);

}  // namespace gavel::mail
