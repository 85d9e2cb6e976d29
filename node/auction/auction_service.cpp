#include "node/auction/auction_service.hpp"

#include <algorithm>
#include <utility>

#include "common/base/digest.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/family.hpp"
#include "common/wire/services/auction_chain.hpp"
#include "node/auction/legacy/released_words.hpp"
#include "node/services/mistakes.hpp"
#include "node/services/records.hpp"

namespace gavel {
namespace {

using auction::Verdict;
using cluster::broken;
using cluster::Mistake;

void push(Events& events, const auction::Event& event) { events.push_back({wire::encode_any(event)}); }

/// Into the memory of the one before. False: it is another command, or for decode_any() to judge.
[[gnu::flatten]] bool take_bid(BytesView bytes, Level level, auction::Bid& bid) {
  static_assert(!wire::Grown<auction::Bid>, "an absent field would keep its former value");
  wire::Cursor cursor(bytes, {}, level);
  std::size_t elements = 0;
  std::uint64_t kind = 0;
  return cursor.array(elements) && elements == 2 && cursor.number(kind) && kind == auction::Bid::kKind &&
         wire::take(cursor, bid) && cursor.done();
}

Verdict judge_name(const std::string& name) {
  if (name.size() > auction::kMaxName) return Verdict::limit_exceeded;
  return is_user_text(name, 1, auction::kMaxName) ? Verdict::accepted : Verdict::bad_name;
}

bool over_limit(const AuctionBook& book, const auction::Bid& bid) {
  return bid.bidder.size() > auction::kMaxName || bid.amount.minor > auction::kMaxAmount ||
         book.bids().size() >= kMaxBids ||
         (book.participants().size() >= kMaxParticipants && !book.participants().contains(bid.bidder));
}

std::string which_limit(const AuctionBook& book, const auction::Bid& bid) {
  if (bid.bidder.size() > auction::kMaxName)
    return "the name has " + std::to_string(bid.bidder.size()) + " bytes, at most " +
           std::to_string(auction::kMaxName) + " are allowed";
  const Money most{auction::kMaxAmount, book.terms().start_price.currency};
  if (bid.amount.minor > most.minor)
    return worded(released::kAuctionBidTooLarge, "{0} is too high; a bid must not exceed {1}",
                  {format(bid.amount), format(most)});
  if (book.bids().size() >= kMaxBids)
    return worded(released::kAuctionFull, "the auction has reached its limit of {0} bids", {kMaxBids});
  return worded(released::kTooManyParticipants, "the auction has reached its limit of {0} participants",
                {kMaxParticipants});
}

/// What was wrong, and what would have been right.
std::string explain(Verdict verdict, const AuctionBook& book, WallTime now, const auction::Bid& bid) {
  const auto& terms = book.terms();
  switch (verdict) {
    case Verdict::not_open:
      return "the auction has not started yet";
    case Verdict::closed:
      return "the auction has ended";
    case Verdict::own_item:
      return bid.bidder + " sells this item, and cannot bid for it";
    case Verdict::wrong_currency:
      return "this auction is in " + std::string(terms.start_price.currency.code()) + ", not in " +
             std::string(bid.amount.currency.code()) + "; at least " +
             format(book.rules().enough(terms, book.lead(), now)) + " is needed";
    case Verdict::limit_exceeded:
      return which_limit(book, bid);
    case Verdict::bad_name:
      return worded(
          released::kInvalidParticipant,
          "{0} is not a valid name; use 1 to {1} bytes of UTF-8, without control characters or a space at either end",
          {quoted(bid.bidder), auction::kMaxName});
    case Verdict::accepted:
    case Verdict::too_low:
    case Verdict::below_increment:
    case Verdict::unknown_auction:
    case Verdict::busy:
      break;
  }
  return std::string(words_for(verdict));
}

/// Accepted as far as the kind of auction does not matter.
Verdict check_bid(const AuctionBook& book, WallTime now, const auction::Bid& bid) {
  if (bid.bidder.size() <= auction::kMaxName && !is_user_text(bid.bidder, 1, auction::kMaxName))
    return Verdict::bad_name;
  if (!book.has_started(now)) return Verdict::not_open;
  if (book.has_ended(now)) return Verdict::closed;
  if (bid.bidder == book.terms().seller) return Verdict::own_item;
  if (bid.amount.currency != book.terms().start_price.currency) return Verdict::wrong_currency;
  return over_limit(book, bid) ? Verdict::limit_exceeded : Verdict::accepted;
}

auction::Judgement judge(const AuctionBook& book, WallTime now, const auction::Bid& bid) {
  const Verdict verdict = check_bid(book, now, bid);
  if (verdict != Verdict::accepted) return {verdict, explain(verdict, book, now, bid)};
  return book.rules().judge(book.terms(), book.lead(), now, bid);
}

}  // namespace

AuctionService::AuctionService(auction::Terms terms)
    : AuctionService{auction::rules_of(terms.kind), std::move(terms)} {}

AuctionService::AuctionService(const auction::Rules& rules, auction::Terms terms)
    : book_(rules, std::move(terms)), digest_(book_.chain()) {}

Bytes AuctionService::apply(const Context& context, BytesView command, Events& events) {
  const WordingScope wording(context.level);
  Bytes reply = execute(context, command, events);
  digest_ = fold(digest_, context, command, reply);
  return reply;
}

Bytes AuctionService::execute(const Context& context, BytesView bytes, Events& events) {
  if (take_bid(bytes, context.level, bid_)) return on(context, bid_, events);
  const auto command = wire::decode_any<auction::Command>(bytes, context.level);
  if (!command)
    return wire::encode_any(auction::Reply(auction::Refused{
        worded(released::kMalformedAuctionCommand, "invalid auction command: {0}", {command.error().message})}));
  if (!std::holds_alternative<auction::Bid>(*command)) refusal_.reset();
  return std::visit([&](const auto& one) { return this->on(context, one, events); }, *command);
}

void AuctionService::welcome(const std::string& name, Events& events) {
  if (book_.add_participant(name))
    push(events, auction::Joined{book_.terms().auction, name, book_.participants().size()});
}

Bytes AuctionService::on(const Context& context, const auction::Join& join, Events& events) {
  const bool known = book_.participants().contains(join.name);
  Verdict verdict = judge_name(join.name);
  if (verdict == Verdict::accepted && book_.has_ended(context.time)) verdict = Verdict::closed;
  if (verdict == Verdict::accepted && !known && book_.participants().size() >= kMaxParticipants)
    verdict = Verdict::limit_exceeded;
  std::string message = verdict != Verdict::accepted ? explain(verdict, book_, context.time, {join.name, {}})
                        : known ? worded(released::kAlreadyJoined, "{0} has already joined", {join.name})
                                : worded(released::kJoined, "{0} has joined", {join.name});
  if (verdict == Verdict::accepted) welcome(join.name, events);
  return wire::encode_as<auction::Reply>(auction::Presence{verdict, join.name, known || verdict == Verdict::accepted,
                                                           book_.participants().size(), std::move(message)});
}

Bytes AuctionService::on(const Context& /*context*/, const auction::Leave& leave, Events& events) {
  const bool left = book_.remove_participant(leave.name);
  const std::uint64_t participants = book_.participants().size();
  if (left) push(events, auction::Left{book_.terms().auction, leave.name, participants});
  const auto* leading = book_.leading();
  const bool leads = leading != nullptr && leading->bidder == leave.name;
  std::string message = left ? quoted(leave.name) + " has left"
                             : worded(released::kNeverJoined, "{0} is not a participant", {quoted(leave.name)});
  if (leads && !book_.outcome())
    message += worded(released::kBidStands, "; the high bid of {0} remains valid", {format(book_.price())});
  return wire::encode_as<auction::Reply>(
      auction::Presence{Verdict::accepted, leave.name, false, participants, std::move(message)});
}

Bytes AuctionService::on(const Context& context, const auction::Bid& bid, Events& events) {
  auto judgement = judge(book_, context.time, bid);
  const Verdict verdict = judgement.verdict;
  if (verdict != Verdict::accepted) {
    book_.count_rejection(verdict);
    if (!judgement.message.empty()) return reply_to_bid(context, std::move(judgement), 0);
    if (!refusal_ || refusal_->slot != context.slot || refusal_->time != context.time || refusal_->verdict != verdict)
      refusal_ = {context.slot, context.time, verdict, reply_to_bid(context, std::move(judgement), 0)};
    return refusal_->reply;
  }
  refusal_.reset();
  welcome(bid.bidder, events);
  const WallTime end = book_.end();
  const auto& record = book_.record(context, bid);
  if (book_.is_public()) push(events, auction::NewHighest{book_.terms().auction, record});
  if (book_.end() > end) push(events, auction::PutOff{book_.terms().auction, book_.end(), {}});
  return reply_to_bid(context, std::move(judgement), record.ordinal);
}

Bytes AuctionService::reply_to_bid(const Context& context, auction::Judgement judgement, std::uint64_t ordinal) const {
  auction::BidReply reply;
  reply.verdict = judgement.verdict;
  reply.slot = context.slot;
  reply.ordinal = ordinal;
  reply.message = std::move(judgement.message);
  if (!book_.has_ended(context.time)) reply.enough = book_.rules().enough(book_.terms(), book_.lead(), context.time);
  if (const auto* leading = book_.leading()) reply.leader = leading->bidder;
  reply.price = book_.price();
  return wire::encode_any(auction::Reply(std::move(reply)));
}

Bytes AuctionService::on(const Context& context, const auction::Close& /*close*/, Events& events) {
  if (!book_.outcome() && context.time >= book_.end())
    push(events, auction::Closed{book_.terms().auction, book_.close(context)});
  return wire::encode_as<auction::Reply>(auction::CloseReply{book_.outcome()});
}

Duration AuctionService::make_up_for(Duration outage, const Context& context, Events& events) {
  const auto end = book_.end_after(context.time, outage, context.level);
  if (!end || broken(Mistake::outage_counts)) return {};
  const Duration delay = *end - book_.end();
  extend(delay, outage, events);
  return delay;
}

void AuctionService::extend(Duration delay, Duration outage, Events& events) {
  refusal_.reset();
  book_.put_off(book_.end() + delay);
  push(events, auction::PutOff{book_.terms().auction, book_.end(), outage});
}

Bytes AuctionService::query(BytesView question) const {
  const auto asked = wire::decode_any<auction::Question>(question);
  if (!asked)
    return wire::encode_as<auction::Answer>(auction::Refused{"invalid auction query: " + asked.error().message});
  return std::visit([this](const auto& ask) { return wire::encode_as<auction::Answer>(this->answer(ask)); }, *asked);
}

auction::ResultAnswer AuctionService::answer(const auction::AskResult& /*ask*/) const {
  return {book_.terms().auction, book_.outcome()};
}

auction::Summary AuctionService::answer(const auction::AskShow& ask) const {
  auction::Summary summary;
  summary.terms = book_.terms();
  if (const auto* leading = book_.leading()) summary.leading = *leading;
  // A question has no time of its own; the last bid's is the latest that the book knows of.
  const auto* last = book_.bids().last();
  summary.enough = book_.rules().enough(book_.terms(), book_.lead(), last ? last->time : book_.terms().start);
  summary.bids = book_.is_public() ? book_.bids().size() : 0;
  summary.participants = book_.participants().size();
  for (const auto& name : book_.participants()) {
    if (summary.present.size() == auction::kMaxPage) break;
    summary.present.push_back(name);
  }
  summary.rejections = book_.rejections();
  summary.outcome = book_.outcome();
  summary.chain = book_.is_public() ? book_.chain() : auction::chain_start(book_.terms());
  if (ask.level >= 2 && book_.end() != book_.terms().end) summary.end = book_.end();
  return summary;
}

auction::History AuctionService::answer(const auction::AskHistory& ask) const {
  const auto& bids = book_.bids();
  if (!book_.is_public()) return {};
  return {bids.size(), bids.page(ask.from == 0 ? 0 : ask.from - 1, std::min(ask.limit, auction::kMaxPage))};
}

std::optional<WallTime> AuctionService::next_deadline() const {
  if (book_.outcome()) return {};
  return book_.end();
}

Bytes AuctionService::deadline_command() const { return wire::encode_any(auction::Command{auction::Close{}}); }

Rope AuctionService::snapshot() const {
  RopeBuilder snapshot;
  append_record(snapshot.text(), wire::encode(SnapshotHead{digest_}));
  book_.append_to(snapshot);
  return std::move(snapshot).finish();
}

Result<void> AuctionService::restore(BytesView snapshot) {
  RecordReader reader(snapshot);
  const auto head = reader.next_as<SnapshotHead>();
  if (!head) return tl::unexpected<Error>(head.error());
  auto book = AuctionBook::read_from(reader, book_.rules(), book_.terms());
  if (!book) return tl::unexpected<Error>(book.error());
  if (!reader.done()) return fail("the snapshot has unexpected data after its last record");
  refusal_.reset();
  book_ = *std::move(book);
  digest_ = head->digest;
  return {};
}

}  // namespace gavel
