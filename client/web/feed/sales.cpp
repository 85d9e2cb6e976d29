#include "client/web/feed/sales.hpp"

#include "client/web/api/json.hpp"
#include "client/web/api/log_in.hpp"
#include "common/house/sale/picture_metadata.hpp"
#include "common/house/sale/picture_type.hpp"

namespace gavel::web {

void Sales::board(const std::string& sale, const Visit& visit) {
  if (const auto known = feeds_.find({sale, {}}); known != feeds_.end()) return known->second->serve_when_read(visit);
  find_sale(link_, visit, sale, or_refuse(visit, [this, visit](const Reader& reader) {
              auto& feed = feeds_[{reader.sale, reader.visitor ? LogIn::of(visit->request)->token() : ""}];
              if (!feed) feed = std::make_shared<SaleFeed>(loop_, reader);
              feed->serve_when_read(visit);
              upkeep_.within(1s);
            }));
}

void Sales::keep_up() {
  std::erase_if(feeds_, [](const auto& each) { return !each.second->is_wanted(); });
  if (feeds_.empty()) return;
  upkeep_.within(1s);
  for (const auto& [id, feed] : feeds_) feed->refresh();
  // Watchers reconnect after a restore gives the sale a new group, and after a draft is published.
  std::vector<decltype(feeds_)::key_type> keys;
  for (const auto& [key, feed] : feeds_) keys.push_back(key);
  for (const auto& key : keys) {
    link_.find_sale(key.first, [this, key](const auto& group) {
      const auto feed = feeds_.find(key);
      if (feed == feeds_.end() || (!group && group.error().status != 404)) return;
      if ((group && *group == feed->second->group()) == feed->second->is_draft()) feeds_.erase(feed);
    });
  }
}

void Sales::picture(const std::string& sale, const std::string& hash, const Visit& visit) {
  const Bytes question = wire::encode_as<sale::Question>(sale::AskPicture{from_hex(hash).value_or("")});
  find_sale(link_, visit, sale, or_refuse(visit, [this, question, visit](const Reader& reader) {
              reader.look(question, 1h, [this, reader, question, visit](const client::Outcome& outcome) {
                send_picture(reader, question, outcome, visit);
              });
            }));
}

void Sales::send_picture(const Reader& reader, const Bytes& question, const client::Outcome& outcome,
                         const Visit& visit) {
  if (outcome.kind != client::OutcomeKind::ok) return visit->answer(refusal_for(outcome));
  std::erase_if(leaving_, [](const auto& each) { return each.second.expired(); });
  // The key includes the group, or another sale's address would serve a draft's picture while it is being sent.
  std::weak_ptr<const Bytes>& shared = leaving_[print(reader.group) + '/' + question];
  SharedBytes bytes = shared.lock();
  if (!bytes) {
    // A node sends the original to staff.
    const auto stored = answer_in<sale::Picture, sale::Answer>(outcome).value_or(sale::Picture{});
    shared = bytes = share(sale::without_metadata(stored.bytes));
  }
  if (const auto type = sale::picture_type(*bytes); !type.empty())
    return visit->answer(
        {200,
         {type, bytes},
         {{"Cache-Control", reader.visitor ? "private, no-cache" : "public, max-age=31536000, immutable"}}});
  link_.forget(reader.group, question);
  visit->answer(refusal(404, "not_found", "picture not found; use the picture_hash of a lot", "unknown_photo"_code));
}

}  // namespace gavel::web
