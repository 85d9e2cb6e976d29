// What a sale answers, and what it keeps secret from whom. Who may ask which question, and in whose name, is for the
// gateway to know (node/access). Every answer fits into a frame.
#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "common/sale/receipt.hpp"
#include "node/sale/sale_service.hpp"
#include "node/services/text.hpp"

namespace gavel::sale {
namespace {

Refused no_such_lot(const SaleBook& book, const std::string& lot) {
  return {"there is no lot " + gavel::quoted(lot) + " in " + book.terms().sale};
}

LotEntry whole_entry(const SaleBook& book, const Lot& lot) {
  return {lot.terms(), lot.view(book.now()), lot.size() > 0};
}

LotEntry public_entry(const SaleBook& book, const Lot& lot) {
  LotEntry entry{lot.terms(), lot.view(book.now())};
  entry.terms.seller.clear();
  entry.terms.reserve = 0;
  return entry;
}

std::vector<LotEntry> entries_after(const SaleBook& book, const std::string& number, std::size_t most,
                                    LotEntry (*entry)(const SaleBook&, const Lot&)) {
  std::vector<LotEntry> entries;
  entries.reserve(std::min(most, book.size()));
  for (auto at = book.by_number().upper_bound(number); at != book.by_number().end() && entries.size() < most; ++at)
    entries.push_back(entry(book, book.lot(at->second)));
  return entries;
}

Bids bids_from(const Lot& lot, std::uint64_t from, std::uint32_t most, bool (*shows)(const Lot&, const Offer&)) {
  Bids page;
  for (std::uint64_t ordinal = std::max<std::uint64_t>(from, 1); ordinal <= lot.offers().size(); ++ordinal) {
    if (!shows(lot, lot.offers()[ordinal - 1])) continue;
    if (page.bids.size() == std::clamp(most, 1U, kMaxPage)) {
      page.next = ordinal;
      break;
    }
    page.bids.push_back(lot.offers()[ordinal - 1]);
    if (lot.is_sealed()) page.bids.back().amount = 0;
    if (lot.is_voided(ordinal)) page.voided.push_back(ordinal);
  }
  return page;
}

/// A maximum is secret as long as it leads, or might again.
bool is_public(const Lot& lot, const Offer& offer) {
  if (has_ended(lot.state())) return true;
  if (lot.state() == State::planned || lot.is_sealed()) return false;
  const Standing standing = lot.standing();
  return !offer.maximum || (offer.paddle != standing.leader && offer.amount <= standing.price);
}

Answer answer(const SaleBook& book, const AskSale& /*ask*/) {
  const auto& record = book.record();
  SaleView view;
  view.terms = record.terms;
  view.terms.secret.clear();
  view.revision = record.revision;
  view.edition = record.edition;
  view.signer = book.signer();
  view.start = record.start;
  view.paused = record.paused;
  view.archived = record.archived;
  view.lots.resize(static_cast<std::size_t>(State::withdrawn) + 1);
  for (LotIndex i = 0; i < book.size(); ++i) {
    const LotRecord& lot = book.lot(i).record();
    ++view.lots[static_cast<std::size_t>(lot.state)];
    if (lot.state == State::sold) view.hammer += lot.price;
  }
  view.bidders = book.bidders();
  if (record.live) view.live = book.lot(*record.live).terms().number;
  view.notices = book.notices().last();
  view.notes = record.notes;
  return view;
}

Answer answer(const SaleBook& book, const AskLots& ask) {
  Lots page{book.size(), entries_after(book, ask.after, std::min(ask.limit, kMaxList), public_entry)};
  for (LotEntry& entry : page.lots) entry.terms.description.clear();
  return page;
}

Answer answer(const SaleBook& book, const AskCatalogue& ask) {
  if (!ask.alone) return Catalogue{entries_after(book, ask.lot, kMaxPage, whole_entry)};
  const auto index = book.find(ask.lot);
  if (!index) return no_such_lot(book, ask.lot);
  return Catalogue{{whole_entry(book, book.lot(*index))}};
}

Answer answer(const SaleBook& book, const AskPicture& ask) {
  const BytesView picture = book.pictures().find(ask.hash);
  if (picture.empty()) return Refused{"there is no such picture"};
  return Picture{Bytes(picture)};
}

Answer answer_of_lot(const SaleBook& /*book*/, const Lot& lot, const AskBids& ask) {
  return bids_from(lot, ask.from, ask.limit, is_public);
}

Answer answer_of_lot(const SaleBook& /*book*/, const Lot& lot, const AskBook& ask) {
  return bids_from(lot, ask.from, kMaxPage, [](const Lot& /*lot*/, const Offer& /*offer*/) { return true; });
}

Answer answer_of_lot(const SaleBook& book, const Lot& lot, const AskStory& /*ask*/) {
  Story story = lot.story();
  story.lot = public_entry(book, lot);
  return story;
}

Answer answer_of_lot(const SaleBook& book, const Lot& lot, const AskReceipt& ask) {
  const Paddle paddle = book.paddle_of(ask.bidder);
  const auto bid = std::find_if(lot.offers().rbegin(), lot.offers().rend(), [&](const Offer& one) {
    return one.paddle == paddle && (ask.ordinal == 0 || one.ordinal == ask.ordinal);
  });
  if (bid == lot.offers().rend() || (paddle == 0 && !ask.bidder.empty()))
    return Refused{"lot " + lot.terms().number + " has no such bid of " + gavel::quoted(ask.bidder)};
  const BytesView chain = lot.chain_at(bid->ordinal);
  if (lot.is_sealed() && !ask.vouched && ask.chain != chain)
    return Refused{"the bid is under seal: until the lot ends, its receipt is for who is logged in as its bidder"};
  const Terms& terms = book.terms();
  return signed_with(terms.secret,
                     {terms.sale, lot.terms().number, ask.bidder, std::string(terms.limit.currency.code()), *bid,
                      Bytes(chain), book.signer(), terms.endorsement});
}

Answer answer_of_lot(const SaleBook& /*book*/, const Lot& lot, const AskChain& ask) {
  if (!has_ended(lot.state())) return Refused{"lot " + lot.terms().number + " has not ended yet"};
  if (ask.ordinal == 0 || ask.ordinal > lot.offers().size())
    return Refused{"lot " + lot.terms().number + " has no bid " + std::to_string(ask.ordinal)};
  return Chain{Bytes(lot.chain_at(ask.ordinal))};
}

Answer answer(const SaleBook& /*book*/, const Query& /*query*/) { return Refused{"a query cannot hold another query"}; }

template <class Ask>
Answer answer(const SaleBook& book, const Ask& ask) {
  const auto index = book.find(ask.lot);
  if (!index) return no_such_lot(book, ask.lot);
  return answer_of_lot(book, book.lot(*index), ask);
}

Answer answer(const SaleBook& book, const AskMine& ask) {
  Mine mine;
  mine.paddle = book.paddle_of(ask.bidder);
  if (mine.paddle == 0) return mine;
  mine.limit = book.limit(mine.paddle);
  mine.committed = book.committed(mine.paddle);
  for (const LotIndex index : book.lots_of(mine.paddle)) {
    const Lot& lot = book.lot(index);
    const bool hidden = lot.is_sealed() && !ask.vouched;
    if (hidden) mine.committed -= lot.claim(mine.paddle);
    if (index < ask.from || mine.next) continue;
    if (mine.lots.size() == kMaxPage)
      mine.next = index;
    else
      mine.lots.push_back({lot.terms().title, lot.terms().taxed, lot.view(book.now()), lot.fate_of(mine.paddle),
                           hidden ? 0 : lot.highest_of(mine.paddle)});
  }
  return mine;
}

Answer answer(const SaleBook& book, const AskNotices& ask) {
  const NoticeBoard& board = book.notices();
  const Paddle only = book.paddle_of(ask.bidder);
  Notices page;
  page.paddle = only;
  page.missed = board.gone() - std::min(ask.after, board.gone());
  page.upto = only == 0 && !ask.bidder.empty() ? board.last() : std::clamp(ask.after, board.gone(), board.last());
  for (std::size_t told = 0; page.upto < board.last() && told < kMaxList;) {
    const auto& entry = board.at(++page.upto);
    const Lot& lot = book.lot(entry.lot);
    if (only != 0 && (entry.to != 0 ? entry.to != only : !std::ranges::binary_search(lot.paddles(), only))) continue;
    const Paddle to = only != 0 ? only : entry.to;
    page.notices.push_back({page.upto,
                            entry.time,
                            entry.occasion,
                            to != 0 ? std::vector{to} : lot.paddles(),
                            lot.terms().number,
                            lot.terms().title,
                            {entry.price, book.terms().limit.currency},
                            entry.end});
    told += page.notices.back().to.size();
  }
  page.more = page.upto < board.last();
  return page;
}

Answer answer(const SaleBook& book, const AskInvoices& ask) {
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

Answer answer(const SaleBook& book, const AskBidders& ask) {
  Bidders page{book.bidders(), {}};
  for (Paddle paddle = std::max<Paddle>(ask.from, 1); paddle <= book.bidders() && page.bidders.size() < kMaxPage;
       ++paddle)
    page.bidders.push_back({paddle, book.bidder(paddle).name, book.limit(paddle), book.bidder(paddle).accepted});
  return page;
}

}  // namespace

Bytes SaleService::query(BytesView question) const {
  if (wire::claims_to_be<chat::Question>(question)) return wire::encode_any(room_.answer(question));
  auto asked = wire::decode_any<Question>(question);
  if (!asked) return wire::encode_any(Answer{Refused{"not a question to a sale: " + asked.error().message}});
  const auto answer_to = [this](auto& ask) {
    // A namesake is answered as somebody who is not registered: no name is a space.
    if constexpr (requires { ask.vouched; })
      if (ask.vouched && book_->has_no_account(ask.bidder)) ask.bidder.assign(1, ' ');
    return answer(*book_, ask);
  };
  return wire::encode_any(std::visit(answer_to, *asked));
}

}  // namespace gavel::sale
