#include "client/remote/sale_calls.hpp"

#include <iterator>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

template <class T>
void append_page(std::vector<T>& all, std::vector<T>& page) {
  all.insert(all.end(), std::make_move_iterator(page.begin()), std::make_move_iterator(page.end()));
}

std::string needs_upgrade_for(BytesView command) {
  Level needed = kLevel;
  while (needed > kFirstLevel && wire::Decoded<sale::Command>(command, needed - 1)) --needed;
  return "the cluster cannot store this yet, because not every node has been upgraded to feature level " +
         std::to_string(needed) + ". Finish the upgrade (gavel cluster nodes shows the versions), then try again";
}

}  // namespace

SaleCalls SaleCalls::in_backup(const std::string& id, Answerer query) {
  return {id, [query = std::move(query)](BytesView question) {
            return query(wire::encode_as<sale::Question>(sale::Query{Bytes(question), kLevel, true}));
          }};
}

ClusterResult<SaleCalls> SaleCalls::open(Cluster& cluster, const std::string& id) {
  const auto near =
      cluster.connection().local(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskSales{id}));
  if (auto error = error_in(near)) return fail(*error);
  const auto known = expect<directory::Sales, directory::Answer>(near);
  const auto found = known && !known->sales.empty() ? known->sales : cluster.sales(id);
  if (!found) return fail(found.error());
  if (found->empty() || id.empty())
    return fail(ErrorKind::not_found, "there is no sale " + gavel::quoted(id), {Remedy::list_sales});
  return SaleCalls(cluster, found->front());
}

ClusterResult<SaleCalls> SaleCalls::add(Cluster& cluster, sale::Terms terms, bool draft, std::uint32_t replicas) {
  terms.secret = bus::random_bytes(sale::kHashBytes);  // the gateway draws another
  directory::AddSale add{wire::encode(terms)};
  add.draft = draft;
  add.replicas = replicas;
  const auto listed = cluster.add(add);
  // The client has checked the terms, so the directory can object only to the id, or to a field that it does not know.
  if (!listed && listed.error().kind == ErrorKind::rejected && !wire::decode_at<sale::Terms>(wire::encode(terms), 2) &&
      is_item_id(terms.sale) && !open(cluster, terms.sale) && !cluster.auction(terms.sale))
    return fail(
        ErrorKind::rejected,
        listed.error().message +
            ". If an upgrade is in progress, finish it first: this currency or disclosure needs feature level 3");
  if (!listed) return fail(listed.error());
  SaleCalls calls(cluster, *listed);
  if (const auto seen = calls.view(); !seen)
    return fail(ErrorKind::unknown, "the sale was added, but it does not respond yet", {Remedy::see_sale, listed->id});
  return calls;
}

/// Once more in the group that the directory names now, if the gateway does not know the one that it named before.
ClusterResult<void> SaleCalls::call(const std::function<client::Outcome(GroupId)>& make) {
  outcome_ = make(listed_.group);
  if (outcome_.kind == client::OutcomeKind::unknown_group) {
    const auto now = cluster_->sales(id());
    if (!now) return fail(now.error());
    if (now->empty()) return fail(ErrorKind::not_found, "sale " + id() + " no longer exists");
    listed_ = now->front();
    if (!listed_.archived) outcome_ = make(listed_.group);
  }
  if (listed_.archived &&
      (outcome_.kind == client::OutcomeKind::unknown_group || outcome_.kind == client::OutcomeKind::no_answer))
    return fail(
        ErrorKind::not_found,
        id() + " is archived. Its replicas saved it as archive/" + id() +
            ".gavel in their data directories. Pass that file with --file to sale show, sale export or sale audit");
  return {};
}

ClusterResult<sale::Done> SaleCalls::tell(wire::MessageRef<sale::Command> command, Remedy shows_in) {
  bulk_floor_.reset();
  const Bytes encoded = wire::encode_as(command);
  const auto made = call([&](GroupId group) { return cluster_->connection().command(group, encoded); });
  if (!made) return fail(made.error());
  if (wire::claimed_kind(outcome_.body) == sale::Refused::kKind && !wire::Decoded<sale::Command>(encoded, 2))
    return fail(ErrorKind::rejected, needs_upgrade_for(encoded));
  auto done = expect<sale::Done, sale::Reply>(outcome_, {shows_in, id()});
  if (!done || done->verdict == sale::Verdict::accepted) return done;
  return fail(done->verdict == sale::Verdict::unknown_lot ? ErrorKind::not_found : ErrorKind::rejected,
              harmless(done->message));
}

ClusterResult<sale::BidReply> SaleCalls::bid(const sale::Bid& bid) {
  const auto made = call([&](GroupId group) {
    return cluster_->connection().command(group, wire::encode_as<sale::Command>(bid), "the bid was not placed");
  });
  if (!made) return fail(made.error());
  if (const auto refusal = expect<sale::Done, sale::Reply>(outcome_))
    return fail(ErrorKind::rejected, harmless(refusal->message));
  return expect<sale::BidReply, sale::Reply>(outcome_, {Remedy::see_mine, id()});
}

ClusterResult<void> SaleCalls::put_picture(const Bytes& hash, const Bytes& picture) {
  for (std::uint32_t at = 0; at < picture.size(); at += sale::kPicturePiece)
    if (auto done = tell(sale::PutPicture{hash, static_cast<std::uint32_t>(picture.size()), at,
                                          picture.substr(at, sale::kPicturePiece)});
        !done)
      return fail(done.error());
  return {};
}

ClusterResult<void> SaleCalls::import(const sale::Import& whole, const std::map<Bytes, Bytes>& pictures,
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
    if (auto done = tell(part); !done) return fail(done.error());
    count(bytes);
  }
  for (const auto& [hash, picture] : pictures) {
    if (auto done = put_picture(hash, picture); !done) return done;
    count(picture.size());
  }
  part.last = true;
  if (auto done = tell(part); !done) return fail(done.error());
  return {};
}

// ---- questions ------------------------------------------------------------------------------------------------------

client::Outcome SaleCalls::read(GroupId group, const Bytes& question) {
  Connection& connection = cluster_->connection();
  if (!bulk_floor_) return connection.query(group, question);
  client::Outcome outcome = *bulk_floor_ ? connection.local(group, question) : client::Outcome{};
  // After a failover, the new gateway's replica may be behind.
  if (!*bulk_floor_ || outcome.kind != client::OutcomeKind::ok || outcome.slot < *bulk_floor_)
    outcome = connection.query(group, question);
  bulk_floor_ = outcome.kind == client::OutcomeKind::ok ? outcome.slot : Slot{};
  return outcome;
}

ClusterResult<void> SaleCalls::query(const Bytes& question) {
  if (answer_) {
    outcome_.kind = client::OutcomeKind::ok;
    outcome_.body = answer_(question);
  } else if (auto made = call([&](GroupId group) { return read(group, question); }); !made) {
    return made;
  }
  if (wire::claimed_kind(outcome_.body) != sale::Refused::kKind) return {};
  auto refused = check_answer(outcome_, wire::Decoded<sale::Answer>(outcome_.body));
  refused.error().kind = ErrorKind::not_found;
  return refused;
}

ClusterResult<sale::SaleView> SaleCalls::view() { return ask<sale::SaleView>(sale::AskSale{}); }

ClusterResult<std::vector<sale::LotEntry>> SaleCalls::lots() {
  for (std::vector<sale::LotEntry> all;;) {
    auto page = ask<sale::Lots>(sale::AskLots{all.empty() ? "" : all.back().terms.number});
    if (!page) return fail(page.error());
    append_page(all, page->lots);
    if (page->lots.size() < sale::kMaxList) return all;
  }
}

ClusterResult<std::vector<sale::LotEntry>> SaleCalls::catalogue() {
  for (std::vector<sale::LotEntry> all;;) {
    auto page = ask<sale::Catalogue>(sale::AskCatalogue{all.empty() ? "" : all.back().terms.number});
    if (!page) return fail(page.error());
    if (page->lots.empty()) return all;  // A page of long descriptions has fewer than kMaxPage lots.
    append_page(all, page->lots);
  }
}

ClusterResult<sale::Mine> SaleCalls::mine(const std::string& bidder) {
  auto all = ask<sale::Mine>(sale::AskMine{bidder});
  while (all && all->next) {
    auto page = ask<sale::Mine>(sale::AskMine{bidder, *all->next});
    if (!page) return page;
    append_page(all->lots, page->lots);
    all->next = page->next;
  }
  return all;
}

ClusterResult<std::vector<sale::Invoice>> SaleCalls::invoices(const std::string& bidder, std::uint32_t from) {
  std::vector<sale::Invoice> all;
  while (from != 0) {
    auto page = ask<sale::Invoices>(sale::AskInvoices{bidder, from});
    if (!page) return fail(page.error());
    append_page(all, page->invoices);
    from = page->next;
  }
  return all;
}

ClusterResult<sale::Bids> SaleCalls::bids(const std::string& lot, bool of_house) {
  sale::Bids all{{}, {}, 1};
  while (all.next != 0) {
    auto page =
        of_house ? ask<sale::Bids>(sale::AskBook{lot, all.next}) : ask<sale::Bids>(sale::AskBids{lot, all.next});
    if (!page) return page;
    append_page(all.bids, page->bids);
    append_page(all.voided, page->voided);
    append_page(all.outbid, page->outbid);
    all.at_prices = all.at_prices || page->at_prices;
    all.next = page->next;
  }
  return all;
}

ClusterResult<void> SaleCalls::more_bidders(std::vector<sale::BidderEntry>& known) {
  for (;;) {
    auto page = ask<sale::Bidders>(sale::AskBidders{static_cast<sale::Paddle>(known.size() + 1)});
    if (!page) return fail(page.error());
    append_page(known, page->bidders);
    if (page->bidders.size() < sale::kMaxPage) return {};
  }
}

}  // namespace gavel::cli
