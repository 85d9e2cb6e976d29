// Creates, copies and publishes a draft sale.
#include <algorithm>
#include <map>

#include "client/office/new_sale.hpp"
#include "client/staff/lot_moves.hpp"
#include "client/staff/unsold_lot.hpp"
#include "client/web/office/tasks.hpp"
#include "common/sale/terms.hpp"

namespace gavel::web {
namespace {

struct NewSale {
  std::string sale = {};
  std::string title = {};
  std::string currency = {};
  std::string copy_of = {};  ///< Takes the terms and the currency of this sale.
  bool with_unsold = false;  ///< Also moves its unsold lots to the new sale.
  GAVEL_FIELDS(sale, title, currency, copy_of, with_unsold);
};
struct SaleChanged {
  std::string sale = {};
  GAVEL_FIELDS(sale);
};

void copy_photos(TaskCall& call, const cli::SaleCalls& from, const sale::LotEntry& lot, cli::SaleCalls& to) {
  if (lot.photos.empty()) return;
  must(to.tell(sale::SetPhotos{.lot = lot.terms.number,
                               .photos = lot.photos,
                               .receipts = must(staff::receipts_for(call.files, from.listed().group, lot.photos))}));
}

/// For a cluster at feature level 3. Adds only what `to` lacks, so that repeating an interrupted copy completes it.
void copy_unsold_lots(TaskCall& call, cli::SaleCalls& from, cli::SaleCalls& to) {
  std::vector<sale::LotEntry> lots = must(from.catalogue());
  std::erase_if(lots, [](const sale::LotEntry& lot) {
    return lot.view.state != sale::State::passed && lot.view.state != sale::State::planned;
  });
  std::map<std::string, bool> has_photos;
  for (const sale::LotEntry& lot : must(to.catalogue())) has_photos[lot.terms.number] = !lot.photos.empty();
  sale::Import whole;
  whole.edition = must(to.view()).edition;
  std::map<Bytes, Bytes> pictures;
  for (const sale::LotEntry& lot : lots) {
    if (has_photos.contains(lot.terms.number)) continue;
    whole.lots.push_back(lot.terms);
    if (const Bytes& hash = lot.terms.picture_hash; !hash.empty())
      pictures[hash] = must(from.ask<sale::Picture>(sale::AskPicture{hash})).bytes;
  }
  if (!whole.lots.empty()) must(to.import(whole, pictures));
  for (const sale::LotEntry& lot : lots)
    if (!has_photos[lot.terms.number]) copy_photos(call, from, lot, to);
}

void move_unsold_lots(TaskCall& call, cli::SaleCalls& from, cli::SaleCalls& to) {
  staff::LotMover mover(call.cluster, from);
  auto moved = mover.move(must(mover.unsold(true)), {to.id()}, call.files);
  if (mover.needs_upgrade()) return copy_unsold_lots(call, from, to);
  must(std::move(moved));
}

/// An earlier attempt may have created the sale already.
cli::SaleCalls add_or_resume(TaskCall& call, const sale::Terms& terms, bool may_resume) {
  auto earlier = cli::SaleCalls::open(call.cluster, terms.sale);
  if (may_resume && earlier && must(earlier->view()).terms.title == terms.title &&
      std::ranges::all_of(must(earlier->lots()), [](const auto& lot) { return lot.view.start == WallTime{}; }))
    return *std::move(earlier);
  return must(cli::SaleCalls::add(call.cluster, terms, true));
}

SaleChanged add_draft(TaskCall& call, const NewSale& wanted) {
  std::optional<cli::SaleCalls> original;
  if (!wanted.copy_of.empty()) original = must(cli::SaleCalls::open(call.cluster, wanted.copy_of));
  sale::Terms terms =
      original ? must(original->view()).terms
               : office::usual_terms(wanted.currency.empty() ? Currency() : must(Currency::parse(wanted.currency)));
  terms.sale = wanted.sale;
  terms.title = wanted.title;
  terms.endorsement.clear();
  terms.secret.resize(sale::kHashBytes);
  if (terms.zone.empty()) terms.zone = must(call.cluster.house_rules()).zone;
  must(sale::check_terms(terms));
  const bool copies_lots = original && wanted.with_unsold;
  cli::SaleCalls added = add_or_resume(call, terms, copies_lots);
  if (copies_lots) move_unsold_lots(call, *original, added);
  return {added.id()};
}

SaleChanged publish_draft(TaskCall& call, const NoFields& /*none*/) {
  const std::string id = call.open_sale().id();
  must(cli::expect<directory::Done, directory::Reply>(call.cluster.connection().command(
      kDirectoryGroup, wire::encode_as<directory::Command>(directory::PublishSale{id}))));
  return {id};
}

}  // namespace

void add_draft_tasks(OfficeTasks& tasks) {
  using enum TaskRole;
  tasks.insert(tasks.end(),
               {json_task("POST", "/api/sales", admin, "Create a draft sale, or copy a sale", add_draft),
                json_task("POST", "/api/sales/{sale}/publish", admin, "Make a draft public", publish_draft)});
}

}  // namespace gavel::web
