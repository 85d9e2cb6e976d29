// What a sale answers. The gateway decides who may ask which question, and in whose name (node/access). privacy.hpp
// decides what the public sees. Every answer fits into a frame.
#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include "common/house/sale/charges.hpp"
#include "common/house/sale/paddle_name.hpp"
#include "common/house/sale/picture_metadata.hpp"
#include "common/house/sale/public_fields.hpp"
#include "common/house/sale/receipt.hpp"
#include "common/text/text.hpp"
#include "node/house/sale/archive.hpp"
#include "node/house/sale/desk.hpp"
#include "node/house/sale/mail_jobs.hpp"
#include "node/house/sale/moves.hpp"
#include "node/house/sale/obligations.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/privacy.hpp"
#include "node/house/sale/reopening.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

Refused no_such_lot(const SaleBook& book, const std::string& lot) {
  return with_code("unknown_lot"_code, Refused{"there is no lot " + gavel::quoted(lot) + " in " + book.terms().sale});
}

LotView view_for(const SaleBook& book, const Query& reader, const Lot& lot) {
  return reader.house ? lot.view(book.now()) : public_view(lot, book.now());
}

/// The close opens sealed bids to admins, but not to clerks.
bool is_sealed_for(const Query& reader, const Lot& lot) {
  return lot.is_sealed() || (reader.clerk && takes_sealed_bids(lot) && !is_disclosed(lot));
}

bool sees_proof(const Query& reader, const Lot& lot) { return reader.house || is_disclosed(lot); }

/// Only AskCatalogue returns the seller and the reserve, so that the house can hand its other lists to anyone.
LotEntry entry_for(const SaleBook& book, const Query& reader, const Lot& lot) {
  LotEntry entry = public_entry(lot, book.now());
  if (reader.house) entry.view = lot.view(book.now());
  return entry;
}

/// A lot in a list has only its first photograph.
LotEntry described_entry(const SaleBook& book, const Query& reader, LotIndex index) {
  LotEntry entry = entry_for(book, reader, book.lot(index));
  if (const Photos& photos = book.galleries().of(index); !photos.empty()) entry.photos = {photos.front()};
  return entry;
}

LotEntry brief_entry(const SaleBook& book, const Query& reader, LotIndex index) {
  LotEntry entry = described_entry(book, reader, index);
  entry.terms.description.clear();
  entry.terms.condition.clear();
  return entry;
}

/// A clerk needs the reserve to run the desk, but may not see the seller or the commission.
LotEntry whole_entry(const SaleBook& book, const Query& reader, LotIndex index) {
  const Lot& lot = book.lot(index);
  if (reader.clerk) {
    LotTerms terms = Public(lot.terms()).record();
    terms.reserve = lot.terms().reserve;
    return {std::move(terms), public_view(lot, book.now()), lot.size() > 0, book.galleries().of(index)};
  }
  return {lot.terms(), lot.view(book.now()), lot.size() > 0, book.galleries().of(index)};
}

void add_to_catalogue(Catalogue& page, const SaleBook& book, const Query& reader, LotIndex index) {
  page.lots.push_back(whole_entry(book, reader, index));
  if (has(reader.level, Feature::checked_edits)) page.ids.push_back(std::to_string(lasting_identity(book.lot(index))));
  if (!has(reader.level, Feature::gala_corrections)) return;
  std::vector<std::string>& timed = page.timed ? *page.timed : page.timed.emplace();
  if (const LotRecord& lot = book.lot(index).record(); lot.end != WallTime{}) timed.push_back(lot.terms.number);
}

/// An upper bound on the bytes of an entry's long texts and photographs.
std::size_t bulk_of(const LotEntry& entry) {
  constexpr std::size_t kPhotoBytes = 512;
  return entry.terms.description.size() + entry.terms.condition.size() + kPhotoBytes * entry.photos.size();
}

void add_ends(const SaleBook& book, SaleView& view) {
  for (const bool ended : {false, true}) {
    bool any = false;
    for (LotIndex i = 0; i < book.size(); ++i) {
      const LotRecord& lot = book.lot(i).record();
      if (has_ended(lot.state) != ended || lot.state == State::withdrawn) continue;
      any = true;
      if (ended) view.closed = std::max(view.closed, lot.closed);
      if (lot.end == WallTime{}) continue;
      view.first_end = view.first_end == WallTime{} ? lot.end : std::min(view.first_end, lot.end);
      view.last_end = std::max(view.last_end, lot.end);
    }
    if (any) return;
  }
}

void add_bid(Bids& page, const Lot& lot, const Offer& offer, bool is_sealed) {
  page.bids.push_back(offer);
  if (is_sealed) page.bids.back().amount = 0;
  if (lot.is_voided(offer.ordinal)) page.voided.push_back(offer.ordinal);
}

Bids bids_from(const Lot& lot, std::uint64_t from, std::uint32_t most, bool (*shows)(const Lot&, const Offer&)) {
  Bids page;
  for (std::uint64_t ordinal = std::max<std::uint64_t>(from, 1); ordinal <= lot.offers().size(); ++ordinal) {
    if (!shows(lot, lot.offers()[ordinal - 1])) continue;
    if (page.bids.size() == std::clamp(most, 1U, kMaxPage)) {
      page.next = ordinal;
      break;
    }
    add_bid(page, lot, lot.offers()[ordinal - 1], lot.is_sealed());
  }
  return page;
}

/// For the house's history. AskBook also has the maximum bids that lead, or might again.
bool is_decided(const Lot& lot, const Offer& offer) {
  if (has_ended(lot.state())) return true;
  if (lot.state() == State::planned || lot.is_sealed()) return false;
  const Standing standing = lot.standing();
  return !offer.maximum || (offer.paddle != standing.leader && offer.amount <= standing.price);
}

Answer answer(const SaleBook& book, const Query& reader, const AskSale& /*ask*/) {
  const auto& record = book.record();
  SaleView view;
  view.terms = reader.house ? record.terms : Public(record.terms).record();
  view.terms.secret.clear();
  view.restores = record.restores;
  view.revision = record.revision;
  view.edition = record.edition;
  view.signer = book.signer();
  view.start = record.start;
  view.paused = record.paused;
  view.held = book.waits_after_restore();
  view.archived = record.archived;
  view.lots.resize(static_cast<std::size_t>(State::withdrawn) + 1);
  for (LotIndex i = 0; i < book.size(); ++i) {
    const LotRecord& lot = book.lot(i).record();
    ++view.lots[static_cast<std::size_t>(lot.state)];
    if (lot.state == State::sold) view.hammer += lot.price;
  }
  view.bidders = book.registered();
  if (record.live) view.live = book.lot(*record.live).terms().number;
  view.last_live = last_live_lot(book);
  view.notices = book.notices().last();
  view.notes = record.notes;
  view.presentation = record.presentation;
  add_ends(book, view);
  return view;
}

Answer answer(const SaleBook& book, const Query& reader, const AskLots& ask) {
  Lots page{book.size(), {}};
  const std::size_t most = std::min(ask.limit, kMaxList);
  for (auto at = book.by_number().upper_bound(ask.after); at != book.by_number().end() && page.lots.size() < most; ++at)
    page.lots.push_back(brief_entry(book, reader, at->second));
  return page;
}

Answer answer(const SaleBook& book, const Query& reader, const AskDescribedLots& ask) {
  Lots page{book.size(), {}};
  std::size_t bulk = 0;
  for (auto at = book.by_number().upper_bound(ask.after);
       at != book.by_number().end() && page.lots.size() < kMaxPage && bulk < wire::kMaxFrameBytes / 4; ++at)
    bulk += bulk_of(page.lots.emplace_back(described_entry(book, reader, at->second)));
  return page;
}

Answer answer(const SaleBook& book, const Query& reader, const AskListedLots& ask) {
  Lots page{book.size(), {}};
  for (const std::string& number : std::span(ask.lots).first(std::min<std::size_t>(ask.lots.size(), kMaxList)))
    if (const auto index = book.find(number)) page.lots.push_back(brief_entry(book, reader, *index));
  return page;
}

Answer answer(const SaleBook& book, const Query& /*reader*/, const AskPhoto& ask) {
  const auto& cover = book.record().presentation.cover;
  const bool is_cover = cover && (cover->hash == ask.hash || cover->has_file(ask.hash));
  if (const Photo* photo = is_cover ? &*cover : book.galleries().find(ask.hash)) return PhotoFound{*photo};
  // The address of an outdated copy leads to its replacement.
  const Bytes renewed = photo_id(ask.hash);
  if (const Photo* photo = cover && cover->hash == renewed ? &*cover : book.galleries().find(renewed))
    return PhotoFound{*photo};
  return with_code("unknown_photo"_code, Refused{"there is no such photograph"});
}

/// A client of level 2 takes a short page for the last one. It gets a full page, without condition reports, or none.
Answer catalogue_after(const SaleBook& book, const Query& reader, const std::string& number) {
  Catalogue page;
  std::size_t text = 0;
  for (auto at = book.by_number().upper_bound(number);
       at != book.by_number().end() && page.lots.size() < kMaxPage && text < wire::kMaxFrameBytes / 2; ++at) {
    add_to_catalogue(page, book, reader, at->second);
    text += reader.level >= 3 ? bulk_of(page.lots.back()) : page.lots.back().terms.description.size();
  }
  static_assert(kMaxPage * kMaxShortDescription < wire::kMaxFrameBytes / 2);
  if (reader.level < 3 && text >= wire::kMaxFrameBytes / 2)
    return with_code(
        "client_too_old"_code,
        Refused{"cannot list the catalogue: its descriptions are too long for this client. Upgrade gavel"});
  return page;
}

Answer answer(const SaleBook& book, const Query& reader, const AskCatalogue& ask) {
  if (!ask.alone) return catalogue_after(book, reader, ask.lot);
  const auto index = book.find(ask.lot);
  if (!index) return no_such_lot(book, ask.lot);
  Catalogue page;
  add_to_catalogue(page, book, reader, *index);
  return page;
}

Answer answer(const SaleBook& book, const Query& reader, const AskPicture& ask) {
  const BytesView picture = book.pictures().find(ask.hash);
  if (picture.empty()) return with_code("unknown_photo"_code, Refused{"there is no such picture"});
  // Staff need the original to copy the lot, because its terms name the hash of the whole file.
  return Picture{reader.house ? Bytes(picture) : without_metadata(picture)};
}

Answer answer_of_lot(const SaleBook& /*book*/, const Query& reader, const Lot& lot, const AskBids& ask) {
  // The proof covers all fields of the lot. A client that cannot see some of them would report tampering.
  const bool has_later_fields = (sees_proof(reader, lot) && lot.record().entered) ||
                                (reader.level < 3 && wire::fields_that_speak(lot.terms()) > LotTerms::fields_at(2));
  if (reader.released_audit && has_ended(lot.state()) && has_later_fields)
    return with_code("client_too_old"_code, Refused{"cannot audit lot " + lot.terms().number +
                                                    ": it has fields that this client does not know. Upgrade gavel"});
  if (sees_proof(reader, lot)) return bids_from(lot, ask.from, ask.limit, is_decided);
  if (reader.released_audit && reader.level < 3 && has_ended(lot.state()))
    return with_code(
        "bids_private"_code,
        Refused{"cannot audit lot " + lot.terms().number +
                ": its bids and its reserve are private. Ask the auction house for an audit file, or upgrade gavel "
                "to check a receipt"});
  return public_history(lot, ask.from, ask.limit);
}

Answer answer_of_lot(const SaleBook& /*book*/, const Query& reader, const Lot& lot, const AskBook& ask) {
  Bids page = bids_from(lot, ask.from, kMaxPage, [](const Lot& /*lot*/, const Offer& /*offer*/) { return true; });
  if (is_sealed_for(reader, lot))
    for (Offer& bid : page.bids) bid.amount = 0;
  return page;
}

Story story_for(const SaleBook& book, const Query& reader, const Lot& lot) {
  Story story = sees_proof(reader, lot) ? lot.story() : public_story(lot);
  story.lot = entry_for(book, reader, lot);
  if (const auto index = book.find(story.number)) story.lot.photos = book.galleries().of(*index);
  return story;
}

Answer answer_of_lot(const SaleBook& book, const Query& reader, const Lot& lot, const AskStory& /*ask*/) {
  return story_for(book, reader, lot);
}

/// Fills one BidPage. A bid uses the page's room even if it is not shown, so the room also limits the node's work.
class BidPager {
 public:
  /// Calls `add_lot(lot, ordinal)` for each lot from `from` on, until the page is full.
  template <class AddLot>
  BidPage fill(const SaleBook& book, const BidPosition& from, const AddLot& add_lot) {
    const auto& lots = book.by_number();
    const auto first = lots.find(from.lot);
    for (auto at = lots.lower_bound(from.lot); at != lots.end() && !page_.next; ++at) {
      const Lot& lot = book.lot(at->second);
      const std::uint64_t ordinal = at == first ? std::max<std::uint64_t>(from.ordinal, 1) : 1;
      if (used_ < kRoom)
        add_lot(lot, ordinal);
      else
        page_.next = {lot.terms().number, ordinal};
    }
    return std::move(page_);
  }

  Bids& begin_lot(const Lot& lot, std::optional<Story> story) {
    used_ += story ? std::max(kMinStoryBytes, wire::encode(*story).size()) : kLotBytes;
    page_.lots.push_back({.number = lot.terms().number, .story = std::move(story)});
    return page_.lots.back().bids;
  }

  /// Returns the bids from `ordinal` on that fit, and at least one if there is one. The next page gets the others.
  std::vector<Offer> take_bids(const Lot& lot, std::uint64_t ordinal) {
    if (ordinal > lot.record().offers) return {};
    const std::uint64_t left = lot.record().offers - ordinal + 1;
    const std::uint64_t count = std::clamp<std::uint64_t>((kRoom - std::min(used_, kRoom)) / kBidBytes, 1, left);
    used_ += count * kBidBytes;
    if (count < left) page_.next = {lot.terms().number, ordinal + count};
    return lot.offers_from(ordinal, count);
  }

 private:
  // A page has at most 8,192 bids, 1,024 lots or 256 stories.
  static constexpr std::size_t kRoom = std::size_t{512} << 10U;
  static constexpr std::size_t kBidBytes = 64;
  static constexpr std::size_t kLotBytes = kRoom / kMaxList;
  static constexpr std::size_t kMinStoryBytes = kRoom / kMaxPage;

  BidPage page_;
  std::size_t used_ = 0;
};

Answer answer(const SaleBook& book, const Query& reader, const AskAuditPage& ask) {
  BidPager pager;
  return pager.fill(book, ask.from, [&](const Lot& lot, std::uint64_t ordinal) {
    Bids& bids = pager.begin_lot(lot, ordinal == 1 ? std::optional(story_for(book, reader, lot)) : std::nullopt);
    bids.at_prices = !sees_proof(reader, lot);
    if (bids.at_prices) return;
    for (const Offer& offer : pager.take_bids(lot, ordinal))
      if (is_decided(lot, offer)) add_bid(bids, lot, offer, lot.is_sealed());
  });
}

Answer answer(const SaleBook& book, const Query& reader, const AskBookPage& ask) {
  BidPager pager;
  return pager.fill(book, ask.from, [&](const Lot& lot, std::uint64_t ordinal) {
    if (lot.record().offers == 0 || (ask.skips_ended && has_ended(lot.state()))) return;
    Bids& bids = pager.begin_lot(lot, {});
    for (const Offer& offer : pager.take_bids(lot, ordinal)) add_bid(bids, lot, offer, is_sealed_for(reader, lot));
  });
}

Answer answer_of_lot(const SaleBook& book, const Query& /*reader*/, const Lot& lot, const AskReceipt& ask) {
  const Paddle paddle = book.paddle_of(ask.bidder);
  const Participant person(book, paddle, book.level());
  const auto bid = std::find_if(lot.offers().rbegin(), lot.offers().rend(), [&](const Offer& one) {
    return person.holds(one.paddle) && (ask.ordinal == 0 || one.ordinal == ask.ordinal);
  });
  if (bid == lot.offers().rend() || (paddle == 0 && !ask.bidder.empty()))
    return with_code("unknown_bid"_code, Refused{"lot " + lot.terms().number + " has no such bid by " +
                                                 gavel::quoted(ask.bidder) + "; check the bid number"});
  const Bytes chain = lot.chain_at(bid->ordinal);
  if (lot.is_sealed() && !ask.vouched && ask.chain != chain)
    return with_code(
        "bids_private"_code,
        Refused{"the bid is sealed. Until the lot ends, you must log in as its bidder to get its receipt"});
  const Terms& terms = book.terms();
  return signed_with(terms.secret,
                     {terms.sale, lot.terms().number, ask.bidder, std::string(terms.limit.currency.code()), *bid, chain,
                      book.signer(), terms.endorsement});
}

Answer answer_of_lot(const SaleBook& /*book*/, const Query& /*reader*/, const Lot& lot, const AskChain& ask) {
  if (!has_ended(lot.state()))
    return with_code("lot_not_ended"_code, Refused{"lot " + lot.terms().number + " has not ended yet"});
  if (ask.ordinal == 0 || ask.ordinal > lot.record().offers)
    return with_code("unknown_bid"_code,
                     Refused{"lot " + lot.terms().number + " has no bid " + std::to_string(ask.ordinal)});
  return Chain{lot.chain_at(ask.ordinal)};
}

Answer answer(const SaleBook& /*book*/, const Query& /*reader*/, const Query& /*nested*/) {
  return with_code("malformed"_code, Refused{"a query cannot hold another query"});
}

Answer answer(const SaleBook& book, const Query& /*reader*/, const AskDesk& /*ask*/) { return desk_view(book); }
Answer answer(const SaleBook& book, const Query& /*reader*/, const AskMailLots& ask) { return mail_lots(book, ask); }

template <class Ask>
Answer answer(const SaleBook& book, const Query& reader, const Ask& ask) {
  const auto index = book.find(ask.lot);
  if (!index) return no_such_lot(book, ask.lot);
  return answer_of_lot(book, reader, book.lot(*index), ask);
}

Answer answer(const SaleBook& book, const Query& reader, const AskMine& ask) {
  Mine mine;
  mine.paddle = book.paddle_of(ask.bidder);
  if (mine.paddle == 0) return mine;
  const Participant person(book, mine.paddle, kLevel);
  // Below level 7, the list has the person's lots, but the limit and a new bid concern only the named paddle.
  const Participant bidder(book, mine.paddle, book.level());
  mine.limit = bidder.limit();
  mine.committed = bidder.committed();
  std::ranges::remove_copy(person.paddles(), std::back_inserter(mine.other_paddles), mine.paddle);
  std::set<LotIndex> named;
  for (const std::string& number : ask.lots)
    if (const auto index = book.find(number)) named.insert(*index);
  if (ask.lots.empty() && ask.from == 0)
    mine.lots.reserve(std::min<std::size_t>(book.lots_of(mine.paddle).size(), kMaxPage));
  for (const LotIndex index : person.lots()) {
    const Lot& lot = book.lot(index);
    const bool waits = lot.fate_of(mine.paddle) == Fate::waits;
    if (waits && !bidder.has_bid_on(lot)) continue;
    const bool hidden = !ask.vouched && is_sealed_for(reader, lot);
    if (hidden) mine.committed -= bidder.claim(lot);
    if (index < ask.from || mine.next || (!ask.lots.empty() && !named.contains(index))) continue;
    const Fate fate = lot.fate_of(person.paddle_on(lot));
    if (mine.lots.size() == kMaxPage)
      mine.next = index;
    else
      mine.lots.push_back(
          {lot.terms().title, lot.terms().taxed,
           fate == Fate::offered && (ask.vouched || !reader.clerk) ? lot.view(book.now()) : view_for(book, reader, lot),
           fate, hidden ? 0 : (waits ? bidder : person).highest_bid_on(lot)});
  }
  return mine;
}

Answer answer(const SaleBook& book, const Query& reader, const AskNotices& ask) {
  const NoticeBoard& board = book.notices();
  const Paddle only = book.paddle_of(ask.bidder);
  const Participant person(book, only, book.level());
  Notices page;
  page.paddle = only;
  page.missed = board.gone() - std::min(ask.after, board.gone());
  page.upto = only == 0 && !ask.bidder.empty() ? board.last() : std::clamp(ask.after, board.gone(), board.last());
  for (std::size_t told = 0; page.upto < board.last() && told < kMaxList;) {
    const auto& entry = board.at(++page.upto);
    const Lot& lot = book.lot(entry.lot);
    if (only != 0 && !(entry.to != 0 ? person.holds(entry.to) : person.has_bid_on(lot))) continue;
    const Paddle to = entry.to != 0 ? entry.to : only;
    // When a lot is taken from a bidder, its price may be that of an offer to the next one.
    const bool hides_price = !reader.house && entry.occasion != Occasion::won && entry.occasion != Occasion::offered &&
                             (entry.occasion == Occasion::revoked || !lot.shows_prices());
    page.notices.push_back({page.upto,
                            entry.time,
                            entry.occasion,
                            to != 0 ? std::vector{to} : lot.paddles(),
                            lot.terms().number,
                            lot.terms().title,
                            {hides_price ? 0 : entry.price, book.terms().limit.currency},
                            entry.end});
    told += page.notices.back().to.size();
  }
  page.more = page.upto < board.last();
  return page;
}

Answer answer(const SaleBook& book, const Query& /*reader*/, const AskReopenable& ask) {
  return preview_reopening(book, ask);
}

Answer answer(const SaleBook& book, const Query& /*reader*/, const AskReopened& ask) {
  return reopened_lots(book, ask);
}

Answer answer(const SaleBook& book, const Query& /*reader*/, const AskOutcome& ask) {
  return outcome_of(book.billing().link(), ask.ticket);
}

Answer answer(const SaleBook& book, const Query& /*reader*/, const AskArchivedDocuments& ask) {
  return archived_documents(book, ask.after);
}

Answer answer(const SaleBook& book, const Query& reader, const AskInvoices& ask) {
  if (has_invoices_in_ledger(book)) return invoices_in_ledger(book, ask, reader.level);
  Invoices page;
  std::size_t lines = 0;
  for (const Invoice& invoice : book.billing().invoices()) {
    if (invoice.number < ask.from || (!ask.bidder.empty() && invoice.bidder != ask.bidder)) continue;
    if (lines >= kMaxList) {
      page.next = invoice.number;
      break;
    }
    lines += invoice.lines.size() + invoice.payments.size();
    page.invoices.push_back(invoice);
  }
  return page;
}

/// Clients find a paddle by its position in the list, so an unused paddle has an entry too, with an empty name.
Answer answer(const SaleBook& book, const Query& /*reader*/, const AskBidders& ask) {
  Bidders page{book.registered(), {}};
  for (Paddle paddle = std::max<Paddle>(ask.from, 1); paddle <= book.bidders() && page.bidders.size() < kMaxPage;
       ++paddle) {
    const Bidder& bidder = book.bidder(paddle);
    page.bidders.push_back(
        {paddle, bidder.name, Participant(book, paddle, book.level()).limit(), bidder.accepted, bidder.person});
    page.bidders.back().blocked = bidder.blocked;
    if (!book.record().parties.keyed || !book.has_paddle(paddle)) continue;
    if (SaleParty holder = holder_of(book, paddle); !holder.unconfirmed)
      page.bidders.back().party = std::move(holder.key);
  }
  return page;
}

Answer answer(const SaleBook& book, const Query& /*reader*/, const AskParties& ask) {
  return page_of_parties(book, ask);
}

Answer answer(const SaleBook& book, const Query& /*reader*/, const AskObligations& ask) {
  return obligations_in(book, ask);
}

/// Lines that 1.0.0 stored have account names, also in the notices of moderators.
void name_by_paddles(const SaleBook& book, chat::RoomState& room) {
  const auto shown = [&book](const std::string& name) {
    const Paddle paddle = book.paddle_of(name);
    return paddle == 0 ? name : paddle_name(paddle);
  };
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kAroundName{{{"mutes ", " for "},
                                                                                      {"lets ", " speak again"},
                                                                                      {"makes ", " a moderator"},
                                                                                      {"takes moderating from ", ""},
                                                                                      {"removes ", " as a moderator"}}};
  for (auto& member : room.members) member.name = shown(member.name);
  for (chat::Line& line : room.lines) {
    line.who = shown(line.who);
    for (const auto& [before, after] : kAroundName) {
      const std::size_t end = line.text.rfind(after);
      if (line.kind != chat::LineKind::notice || !line.text.starts_with(before) || end == std::string::npos) continue;
      line.text.replace(before.size(), end - before.size(),
                        shown(line.text.substr(before.size(), end - before.size())));
    }
  }
}

/// Replaces a login's name with that of its paddle. Without a paddle, it becomes a space, which matches no name.
template <class Ask>
void name_own_paddle(const SaleBook& book, const Query& reader, Ask& ask) {
  // The ledger knows the current links itself.
  const bool asks_ledger = std::same_as<Ask, AskInvoices> && has_invoices_in_ledger(book);
  if (reader.account && !asks_ledger) {
    const Paddle own = archived_paddle_of(book, *reader.account);
    ask.bidder = own == 0 ? std::string(" ") : book.bidder(own).name;
  } else if (book.has_no_account(ask.bidder)) {
    ask.bidder.assign(1, ' ');
  }
}

Answer answer_to(const SaleBook& book, const Query& reader) {
  auto asked = wire::decode_any<Question>(reader.question);
  if (!asked) return with_code("malformed"_code, Refused{"invalid sale query: " + asked.error().message});
  if (const Currency currency = book.terms().limit.currency; currency.since() > reader.level)
    return with_code("client_too_old"_code,
                     Refused{"sale " + book.terms().sale + " is in " + std::string(currency.code()) +
                             ", which this client does not know. Upgrade the client"});
  return std::visit(
      [&]<class Ask>(Ask& ask) -> Answer {
        if constexpr (requires { ask.vouched; }) {
          if (const auto allowed = check_trust(book, ask.bidder, reader.trust); !allowed)
            return with_code(allowed.error().refusal, Refused{allowed.error().message});
          // An invoice keeps the name that its paddle had, so a name without a paddle could find another bidder's.
          if (std::same_as<Ask, AskInvoices> && reader.trust == Trust::none && book.paddle_of(ask.bidder) == 0)
            return Invoices{};
          if (ask.vouched) name_own_paddle(book, reader, ask);
        }
        return answer(book, reader, ask);
      },
      *asked);
}

}  // namespace

Bytes SaleService::query(BytesView question) const {
  if (wire::claims_to_be<handover::Question>(question)) return list_moves(*book_, question);
  if (wire::claims_to_be<chat::Question>(question)) {
    chat::Answer room = room_.answer(question);
    if (auto* state = std::get_if<chat::RoomState>(&room)) name_by_paddles(*book_, *state);
    return wire::encode_any(room);
  }
  const auto asked = wire::decode_any<Question>(question);
  const auto* wrapped = asked ? std::get_if<Query>(&*asked) : nullptr;
  const Query reader = wrapped ? *wrapped : Query{Bytes(question), AskSale::kSince};
  const Answer response = answer_to(*book_, reader);
  return wire::encode_any_at(response, std::holds_alternative<InLedger>(response) ? kLevel : reader.level);
}

}  // namespace gavel::sale
