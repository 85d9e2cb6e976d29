#include "client/remote/house/remote_sale.hpp"

#include <iterator>
#include <utility>

#include "client/remote/pages.hpp"
#include "common/bus/clock.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

template <class T>
void append_page(std::vector<T>& all, std::vector<T>& page) {
  all.insert(all.end(), std::make_move_iterator(page.begin()), std::make_move_iterator(page.end()));
}

void append_bids(sale::Bids& all, sale::Bids& page) {
  append_page(all.bids, page.bids);
  append_page(all.voided, page.voided);
  append_page(all.outbid, page.outbid);
  all.at_prices = all.at_prices || page.at_prices;
}

template <class Ask>
ClusterResult<void> visit_bid_pages(RemoteSale& sale, Ask ask, const RemoteSale::LotVisitor& visit) {
  if (auto ready = sale.require(Feature::paged_bids); !ready) return ready;
  sale.read_in_bulk();
  std::optional<sale::LotOnPage> current;
  for (bool more = true; more;) {
    auto page = sale.call(ask);
    if (!page) return fail(page.error());
    for (sale::LotOnPage& lot : page->lots) {
      if (current && current->number == lot.number)
        append_bids(current->bids, lot.bids);
      else if (auto complete = std::exchange(current, std::move(lot)))
        visit(*std::move(complete));
    }
    more = turn_page(ask.from, page->next);
  }
  if (current) visit(*std::move(current));
  return {};
}

}  // namespace

RemoteSale RemoteSale::in_backup(const std::string& id, Answerer query) {
  return {id, [query = std::move(query)](BytesView question) {
            if (!wire::claims_to_be<sale::Question>(question)) return query(question);
            return query(wire::encode_as<sale::Question>(sale::Query{Bytes(question), kLevel, true}));
          }};
}

ClusterResult<RemoteSale> RemoteSale::open(Cluster& cluster, const std::string& id) {
  const auto near =
      cluster.connection().local(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskSales{id}));
  if (auto error = error_in(near)) return fail(*error);
  const auto known = expect<directory::Sales, directory::Answer>(near);
  const auto found = known && !known->sales.empty() ? known->sales : cluster.sales(id);
  if (!found) return fail(found.error());
  if (found->empty() || id.empty())
    return fail(ErrorKind::not_found, "there is no sale " + gavel::quoted(id), {Remedy::list_sales});
  return RemoteSale(cluster, found->front());
}

ClusterResult<RemoteSale> RemoteSale::add(Cluster& cluster, sale::Terms terms, bool draft, std::uint32_t replicas) {
  terms.secret = bus::random_bytes(sale::kHashBytes);  // the gateway draws another
  directory::AddSale add{wire::encode(terms)};
  add.draft = draft;
  add.replicas = replicas;
  const auto listed = cluster.add(add);
  if (!listed) return fail(listed.error());
  RemoteSale added(cluster, *listed);
  if (const auto seen = added.view(); !seen)
    return fail(ErrorKind::unknown, "the sale was added, but it does not respond yet", {Remedy::see_sale, listed->id});
  return added;
}

/// Once more in the group that the directory names now, if the gateway does not know the one that it named before.
ClusterResult<void> RemoteSale::in_its_group(const std::function<client::Outcome(GroupId)>& make) {
  outcome_ = make(listed_.group);
  if (outcome_.kind == client::OutcomeKind::unknown_group) {
    const auto now = cluster_->sales(id());
    if (!now) return fail(now.error());
    if (now->empty()) return fail(ErrorKind::not_found, "sale " + id() + " no longer exists");
    const GroupId former = std::exchange(listed_, now->front()).group;
    if (!listed_.archived || listed_.group != former) outcome_ = make(listed_.group);
  }
  if (outcome_.kind == client::OutcomeKind::unknown_group && !outcome_.code.empty()) {
    ClusterError error{ErrorKind::not_found, harmless(outcome_.message)};
    error.code = outcome_.code;
    return fail(error);
  }
  if (listed_.archived &&
      (outcome_.kind == client::OutcomeKind::unknown_group || outcome_.kind == client::OutcomeKind::no_answer))
    return fail(
        ErrorKind::not_found,
        id() + " is archived. Download it with gavel cluster backup " + id() + " --to " + id() +
            ".gavel, or find it as archive/" + id() +
            ".gavel in a replica's data directory. Pass that file with --file to sale show, sale export or sale audit");
  return {};
}

ClusterResult<void> RemoteSale::send(AnyRequest request, Remedy shows_in, void* reply) {
  const requests::Row& row = requests::row_of(request.kind);
  const Bytes encoded = encode_request(request);
  if (answer_) {
    outcome_.kind = client::OutcomeKind::ok;
    outcome_.body = answer_(encoded);
    return read_reply(row, outcome_, {}, reply);
  }
  const bool is_bid = request.kind == sale::Bid::kKind;
  bool has_outcome = false;
  auto replied = cluster_->send_with_answers(encoded, [&](const Bytes& bytes) {
    auto sent = in_its_group([&](GroupId group) {
      if (row.mode == requests::Mode::query) return read(group, bytes);
      bulk_floor_.reset();
      return cluster_->connection().command(group, bytes, is_bid ? "the bid was not placed" : "nothing was done");
    });
    has_outcome = static_cast<bool>(sent);
    return sent ? read_reply(row, outcome_, {is_bid ? Remedy::see_mine : shows_in, id()}, reply) : sent;
  });
  if (replied || !has_outcome || !may_be_unknown_request(outcome_)) return replied;
  // A sale responds like this only to a command that it cannot decode. Its level rises just after the cluster's.
  if (row.mode == requests::Mode::command && wire::claimed_kind(outcome_.body) == sale::Refused::kKind)
    if (const Level needed = level_needed_by(encoded); needed > kOldestServedLevel) return upgrade_required(needed);
  return cluster_->explain_refusal(encoded, replied.error());
}

ClusterResult<void> RemoteSale::put_picture(const Bytes& hash, const Bytes& picture) {
  for (std::uint32_t at = 0; at < picture.size(); at += sale::kPicturePiece)
    if (auto done = call(sale::PutPicture{hash, static_cast<std::uint32_t>(picture.size()), at,
                                          picture.substr(at, sale::kPicturePiece)});
        !done)
      return fail(done.error());
  return {};
}

ClusterResult<void> RemoteSale::import(const sale::Import& whole, const std::map<Bytes, Bytes>& pictures,
                                       const Progress& progress) {
  std::size_t all = 0;
  for (const auto& lot : whole.lots) all += wire::encode(lot).size();
  for (const auto& [hash, picture] : pictures) all += picture.size();
  std::size_t gone = 0;
  const auto count = [&](std::size_t bytes) {
    gone += bytes;
    if (progress) progress(gone, all);
  };
  sale::Import part{bus::random_seed(), 0, {}, false, whole.edition, whole.reason};
  for (auto lot = whole.lots.begin(); lot != whole.lots.end(); ++part.part, part.lots.clear()) {
    std::size_t bytes = 0;
    for (; lot != whole.lots.end(); ++lot) {
      // One lot can fill two thirds of a request.
      const std::size_t size = wire::encode(*lot).size();
      if (bytes > 0 && bytes + size > wire::kMaxRequestBytes * 3 / 4) break;
      part.lots.push_back(*lot);
      bytes += size;
    }
    if (auto done = call(part); !done) return fail(done.error());
    count(bytes);
  }
  for (const auto& [hash, picture] : pictures) {
    if (auto done = put_picture(hash, picture); !done) return done;
    count(picture.size());
  }
  part.last = true;
  if (auto done = call(part); !done) return fail(done.error());
  return {};
}

// ---- questions ------------------------------------------------------------------------------------------------------

client::Outcome RemoteSale::read(GroupId group, const Bytes& question) {
  Connection& connection = cluster_->connection();
  if (!bulk_floor_) return connection.query(group, question);
  client::Outcome outcome = *bulk_floor_ ? connection.local(group, question) : client::Outcome{};
  // After a failover, the new gateway's replica may be behind.
  if (!*bulk_floor_ || outcome.kind != client::OutcomeKind::ok || outcome.slot < *bulk_floor_)
    outcome = connection.query(group, question);
  bulk_floor_ = outcome.kind == client::OutcomeKind::ok ? outcome.slot : Slot{};
  return outcome;
}

ClusterResult<sale::SaleView> RemoteSale::view() { return call(sale::AskSale{}); }

ClusterResult<std::vector<sale::LotEntry>> RemoteSale::lots() {
  for (std::vector<sale::LotEntry> all;;) {
    auto page = call(sale::AskLots{all.empty() ? "" : all.back().terms.number});
    if (!page) return fail(page.error());
    append_page(all, page->lots);
    if (page->lots.size() < sale::kMaxList) return all;
  }
}

ClusterResult<std::vector<sale::LotEntry>> RemoteSale::catalogue() {
  return catalogue_with_ids().map([](sale::Catalogue all) { return std::move(all.lots); });
}

ClusterResult<sale::Catalogue> RemoteSale::catalogue_with_ids() {
  for (sale::Catalogue all;;) {
    auto page = call(sale::AskCatalogue{all.lots.empty() ? "" : all.lots.back().terms.number});
    if (!page) return fail(page.error());
    if (page->lots.empty()) return all;  // A page of long descriptions has fewer than kMaxPage lots.
    append_page(all.lots, page->lots);
    append_page(all.ids, page->ids);
  }
}

ClusterResult<sale::Mine> RemoteSale::mine(const std::string& bidder) {
  auto all = call(sale::AskMine{bidder});
  while (all && all->next) {
    auto page = call(sale::AskMine{bidder, *all->next});
    if (!page) return page;
    append_page(all->lots, page->lots);
    all->next = page->next;
  }
  return all;
}

ClusterResult<std::vector<sale::Invoice>> RemoteSale::invoices(const std::string& bidder, std::uint32_t from) {
  if (from == 0) return {};
  return read_pages(*this, sale::AskInvoices{bidder, from}, &sale::AskInvoices::from, &sale::Invoices::invoices);
}

ClusterResult<std::vector<SaleParty>> RemoteSale::parties() {
  return read_pages(*this, sale::AskParties{}, &sale::AskParties::from, &sale::Parties::parties);
}

ClusterResult<sale::Bids> RemoteSale::bids(const std::string& lot, bool of_house) {
  sale::Bids all{{}, {}, 1};
  while (all.next != 0) {
    auto page = of_house ? call(sale::AskBook{lot, all.next}) : call(sale::AskBids{lot, all.next});
    if (!page) return page;
    append_bids(all, *page);
    all.next = page->next;
  }
  return all;
}

ClusterResult<void> RemoteSale::for_each_lot(sale::AskAuditPage ask, const LotVisitor& visit) {
  return visit_bid_pages(*this, std::move(ask), visit);
}

ClusterResult<void> RemoteSale::for_each_lot(sale::AskBookPage ask, const LotVisitor& visit) {
  return visit_bid_pages(*this, std::move(ask), visit);
}

ClusterResult<void> RemoteSale::require(Feature feature) {
  return cluster_ == nullptr ? ClusterResult<void>() : cluster_->require_level(level_of(feature));
}

ClusterResult<void> RemoteSale::more_bidders(std::vector<sale::BidderEntry>& known) {
  for (;;) {
    auto page = call(sale::AskBidders{static_cast<sale::Paddle>(known.size() + 1)});
    if (!page) return fail(page.error());
    append_page(known, page->bidders);
    if (page->bidders.size() < sale::kMaxPage) return {};
  }
}

}  // namespace gavel::cli
