#include "node/house/sale/notice_board.hpp"

#include <algorithm>
#include <vector>

namespace gavel::sale {
namespace {

struct NoticesRecord {
  std::uint64_t last = 0;
  std::vector<NoticeBoard::Entry> entries;
  std::optional<MailBacklog::Record> mail = {};
  GAVEL_FIELDS(last, entries, mail);
  static constexpr std::size_t fields_at(Level level) { return level < 3 ? 2 : 3; }
};

Paddle buyer_in(const LotView& lot) { return lot.state == State::sold ? lot.leader : 0; }
Paddle leader_in(const LotView& lot) { return has_ended(lot.state) ? 0 : lot.leader; }

}  // namespace

void NoticeBoard::post(WallTime now, const Change& change) {
  const LotView& before = change.before;
  const LotView& after = change.after;
  const auto add = [&](Occasion occasion, Paddle to) {
    if (entries_.size() == kMost) {
      if (mail_.is_active()) mail_.keep(mail_item(gone() + 1));
      entries_.pop_front();
    }
    entries_.push_back({now, occasion, change.index, to, after.price.minor, after.end});
    ++last_;
  };
  const auto tell_all = [&](Occasion occasion) {
    if (!change.lot.paddles().empty()) add(occasion, 0);
  };
  const auto tell = [&](Occasion occasion, Paddle to) {
    if (to != 0) add(occasion, to);
  };
  if (after.state == State::planned) return;
  if (after.state == State::withdrawn) {
    if (before.state != State::withdrawn) tell_all(Occasion::withdrawn);
    return;
  }
  if (before.state == State::planned) {  // The bids from before the opening now compete.
    for (const Paddle paddle : change.lot.paddles())
      if (paddle != after.leader && std::ranges::count(change.leaders_paddles, paddle) == 0)
        tell(Occasion::outbid, paddle);
  } else if (after.leader != before.leader) {
    tell(change.bid ? Occasion::outbid : Occasion::revoked, leader_in(before));
    if (!change.bid) tell(Occasion::leads, leader_in(after));
  } else if (change.bid && change.bid->via == Via::absentee && after.bids != 0 && change.bid->paddle != after.leader) {
    tell(Occasion::outbid, change.bid->paddle);  // Staff entered the bid, so the bidder sees no reply.
  }
  if (buyer_in(after) != buyer_in(before)) tell(Occasion::revoked, buyer_in(before));
  if (buyer_in(after) != buyer_in(before) || after.price != before.price) tell(Occasion::won, buyer_in(after));
  if (after.offered_to != before.offered_to) tell(Occasion::offered, after.offered_to);
  if (after.state != State::open) return;
  if (has_ended(before.state))
    tell_all(Occasion::reopened);
  else if (after.end > before.end)
    tell_all(Occasion::extended);
}

MailBacklog::Item NoticeBoard::mail_item(std::uint64_t number) const {
  const Entry& entry = at(number);
  return {number, entry.time, entry.occasion, entry.lot, entry.to};
}

/// Writes a NoticesRecord in small pieces, which fit into memory that the process has already used.
void NoticeBoard::append_to(RopeBuilder& snapshot) const {
  constexpr std::size_t kPieceBytes = 1900;  // The writer gathers this much on the stack, and allocates once.
  const std::optional<MailBacklog::Record> mail = mail_.record();
  RopeBuilder record;
  wire::Writer writer(record);
  writer.array(mail ? 3 : 2);
  writer.number(last_);
  writer.array(entries_.size());
  for (auto entry = entries_.begin(); entry != entries_.end();) {
    Bytes piece;
    wire::Writer::append(piece, [&](wire::Writer& out) {
      for (; entry != entries_.end() && out.size() < kPieceBytes; ++entry) wire::put(out, *entry);
    });
    record.add(std::move(piece));
  }
  if (mail) wire::put(writer, *mail);
  const Rope whole = std::move(record).finish();
  snapshot.text() += record_header(whole.size());
  snapshot.add(whole);
}

Result<void> NoticeBoard::read_from(RecordReader& reader, std::size_t lots) {
  const auto record = reader.next_as<NoticesRecord>();
  if (!record) return fail(record.error().message);
  const auto& all = record->entries;
  if (all.size() != std::min<std::uint64_t>(record->last, kMost) ||
      std::any_of(all.begin(), all.end(), [lots](const Entry& entry) { return entry.lot >= lots; }))
    return fail("the snapshot contains invalid notices");
  if (record->mail && !mail_.restore(*record->mail, record->last, lots))
    return fail("the snapshot contains an invalid mail backlog");
  entries_.assign(all.begin(), all.end());
  last_ = record->last;
  return {};
}

}  // namespace gavel::sale
