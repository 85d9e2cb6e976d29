#include "node/likes/likes_service.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <utility>

#include "common/base/features.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/likes/legacy/released_words.hpp"
#include "node/services/mistakes.hpp"
#include "node/services/records.hpp"

namespace gavel {
namespace {

/// The lots of archived sales keep their likes.
constexpr std::size_t max_liked_things(Level level) {
  return has(level, Feature::stored_archives) ? 16 * likes::kMaxThings : likes::kMaxThings;
}

struct LikesHeader {
  std::uint64_t things = 0;
  GAVEL_FIELDS(things);
};

/// "2", "3", …: an item's first auction has the item's own id.
bool is_later_run(std::string_view run) {
  std::uint32_t number = 0;
  const char* const end = run.data() + run.size();
  const auto read = std::from_chars(run.data(), end, number);
  return read.ec == std::errc() && read.ptr == end && number >= 2 && run.front() != '0';
}

/// An item's id, or that of one of its auctions: each thing has one id only.
bool is_thing(std::string_view id) {
  const auto point = id.find('.');
  if (!is_item_id(id.substr(0, point))) return false;
  return point == std::string_view::npos || is_later_run(id.substr(point + 1));
}

/// "winter/12A".
bool is_lot(std::string_view id) {
  const auto slash = id.find('/');
  return slash != std::string_view::npos && is_item_id(id.substr(0, slash)) &&
         sale::is_lot_number(id.substr(slash + 1));
}

}  // namespace

Bytes LikesService::apply(const Context& context, BytesView command, Events& events) {
  const WordingScope wording(context.level);
  Bytes reply = wire::encode_any(execute(context, command, events));
  digest_ = fold(digest_, context, command, reply);
  return reply;
}

likes::Reply LikesService::execute(const Context& context, BytesView bytes, Events& events) {
  const auto command = wire::decode_any<likes::Command>(bytes, context.level);
  if (!command)
    return likes::Refused{
        worded(released::kMalformedLikesCommand, "invalid likes command: {0}", {command.error().message})};
  return std::visit([&](const auto& one) -> likes::Reply { return this->on(one, context.level, events); }, *command);
}

likes::Liked LikesService::on(const likes::Like& like, Level level, Events& events) {
  if (!is_thing(like.thing) && !(level > kFirstLevel && is_lot(like.thing)))
    return refuse(likes::Verdict::bad_thing, like.thing,
                  worded(released::kInvalidLikeTarget,
                         "{0} is not a valid item, auction or lot ID; use an ID such as lot-7, lot-7.2 or winter/12A",
                         {quoted(like.thing)}));
  if (like.count == 0 || like.count > likes::kMostAtOnce)
    return refuse(likes::Verdict::bad_count, like.thing,
                  worded(released::kInvalidLikeCount, "cannot add {0} likes in one request; send 1 to {1}",
                         {like.count, likes::kMostAtOnce}));
  const auto before = total_of(like.thing);
  if (before == 0 && totals_.size() >= max_liked_things(level))
    return refuse(
        likes::Verdict::limit_exceeded, like.thing,
        worded(released::kTooManyLiked, "cannot count the like: the cluster has reached its limit of {0} liked items",
               {max_liked_things(level)}));
  const auto room = std::numeric_limits<std::uint64_t>::max() - before;
  if (like.count > room)
    return refuse(
        likes::Verdict::limit_exceeded, like.thing,
        worded(released::kLikeOverflow, "cannot count the likes: {0} has {1}, and its counter allows only {2} more",
               {like.thing, before, room}));
  const bool maximum = cluster::broken(cluster::Mistake::likes_maxima);
  const auto total = maximum ? std::max<std::uint64_t>(before, like.count) : before + like.count;
  totals_[like.thing] = total;
  events.push_back(
      {wire::encode_any(likes::Event{likes::Counted{like.thing, total}}), likes::topic_of(like.thing), true});
  return {likes::Verdict::counted, total, {}};
}

likes::Liked LikesService::refuse(likes::Verdict verdict, const std::string& thing, std::string message) const {
  return {verdict, total_of(thing), std::move(message)};
}

std::uint64_t LikesService::total_of(const std::string& thing) const {
  const auto at = totals_.find(thing);
  return at == totals_.end() ? 0 : at->second;
}

Bytes LikesService::query(BytesView question) const {
  const auto asked = wire::decode_any<likes::Question>(question);
  if (!asked) return wire::encode_any(likes::Answer(likes::Refused{"invalid likes query: " + asked.error().message}));
  return wire::encode_any(std::visit([this](const auto& ask) -> likes::Answer { return this->answer(ask); }, *asked));
}

likes::Counts LikesService::answer(const likes::AskCount& ask) const {
  return {{{ask.thing, total_of(ask.thing)}}, {}};
}

likes::Counts LikesService::answer(const likes::AskCounts& ask) const {
  likes::Counts page;
  for (auto at = totals_.lower_bound(ask.from); at != totals_.end(); ++at) {
    if (page.counts.size() == likes::kPage) {
      page.next = at->first;
      break;
    }
    page.counts.push_back({at->first, at->second});
  }
  return page;
}

Bytes LikesService::snapshot() const {
  Bytes snapshot;
  append_record(snapshot, wire::encode(SnapshotHead{digest_}));
  append_record(snapshot, wire::encode(LikesHeader{totals_.size()}));
  for (const auto& [thing, total] : totals_) append_record(snapshot, wire::encode(likes::Count{thing, total}));
  return snapshot;
}

Result<void> LikesService::restore(BytesView snapshot) {
  RecordReader reader(snapshot);
  const auto head = reader.next_as<SnapshotHead>();
  if (!head) return tl::unexpected<Error>(head.error());
  const auto header = reader.next_as<LikesHeader>();
  if (!header) return tl::unexpected<Error>(header.error());
  if (header->things > max_liked_things(kLevel)) return fail("the snapshot contains too many like counters");
  std::map<std::string, std::uint64_t> totals;
  for (std::uint64_t i = 0; i < header->things; ++i) {
    auto count = reader.next_as<likes::Count>();
    if (!count) return tl::unexpected<Error>(count.error());
    const bool in_order = totals.empty() || totals.rbegin()->first < count->thing;
    if (!in_order || !(is_thing(count->thing) || is_lot(count->thing)) || count->total == 0)
      return fail("the snapshot's like counters are invalid or out of order");
    totals.emplace_hint(totals.end(), std::move(count->thing), count->total);
  }
  if (!reader.done()) return fail("the snapshot has unexpected data after its last record");
  totals_ = std::move(totals);
  digest_ = head->digest;
  return {};
}

}  // namespace gavel
