// Creating, publishing and billing a sale, its paddles, and what the settings page shows.
#include <algorithm>

#include "client/office/books/tax_tables.hpp"
#include "client/office/import/photo_names.hpp"
#include "client/office/new_sale.hpp"
#include "client/remote/ledger_calls.hpp"
#include "client/staff/registrar.hpp"
#include "client/staff/unsold_lot.hpp"
#include "client/web/office/tasks.hpp"
#include "common/ledger/totals.hpp"
#include "common/sale/terms.hpp"

namespace gavel::web {
namespace {

struct NewSale {
  std::string sale = {};
  std::string title = {};
  std::string currency = {};
  std::string copy_of = {};  ///< Takes the terms and the currency of this sale.
  bool with_unsold = false;  ///< Also copies its lots that are not sold, with their photographs.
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

/// Adds only what `to` lacks, so that repeating an interrupted copy completes it.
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
  if (copies_lots) copy_unsold_lots(call, *original, added);
  return {added.id()};
}

SaleChanged publish_draft(TaskCall& call, const NoFields& /*none*/) {
  const std::string id = call.open_sale().id();
  must(cli::expect<directory::Done, directory::Reply>(call.cluster.connection().command(
      kDirectoryGroup, wire::encode_as<directory::Command>(directory::PublishSale{id}))));
  return {id};
}

struct ShopRequest {
  sale::Amount price = 0;  ///< 0 means the reserve, or else the start price.
  GAVEL_FIELDS(price);
};

products::ItemNow move_to_shop(TaskCall& call, const ShopRequest& request) {
  cli::SaleCalls sale = call.open_sale();
  return {must(staff::list_in_shop(call.cluster, sale, call.files, call.caller, call.named.at("lot"), request.price))};
}

struct PaddleRequest {
  std::uint64_t person = 0;
  sale::Paddle paddle = 0;                 ///< 0 keeps the person's paddle, or assigns the lowest free one.
  std::optional<sale::Amount> limit = {};  ///< 0 sets the sale's usual limit.
  GAVEL_FIELDS(person, paddle, limit);
};

sale::BidderEntry assign_paddle(TaskCall& call, const PaddleRequest& request) {
  cli::SaleCalls sale = call.open_sale();
  const people::Person person = must(cli::PeopleCalls(call.cluster).find({request.person}));
  return must(must(staff::Registrar::open(call.cluster, sale)).add(person, request.paddle, request.limit));
}

struct PhotoNames {
  std::vector<std::string> names = {};
  GAVEL_FIELDS(names);
};
struct LotPhotoNames {
  std::string lot = {};
  std::vector<std::string> names = {};
  GAVEL_FIELDS(lot, names);
};
struct MatchedPhotos {
  std::vector<LotPhotoNames> lots = {};
  std::vector<std::string> unmatched = {};
  GAVEL_FIELDS(lots, unmatched);
};

MatchedPhotos match_photos(TaskCall& call, const PhotoNames& files) {
  std::vector<std::string> numbers;
  for (const sale::LotEntry& lot : must(call.open_sale().lots())) numbers.push_back(lot.terms.number);
  office::MatchedFiles matched = office::match_files(files.names, numbers);
  MatchedPhotos reply{{}, std::move(matched.unmatched)};
  for (auto& [lot, names] : matched.by_lot) reply.lots.push_back({lot, std::move(names)});
  return reply;
}

struct DocumentsIssued {
  bool issued = false;  ///< False if nothing was due.
  GAVEL_FIELDS(issued);
};
struct SettlementRequest {
  std::string consignor = {};
  bool paid_only = false;
  bool net = false;
  GAVEL_FIELDS(consignor, paid_only, net);
};

DocumentsIssued bill_sale(TaskCall& call, const NoFields& /*none*/) {
  cli::SaleCalls sale = call.open_sale();
  return {must(cli::issue_invoices(sale, {})) != 0};
}

DocumentsIssued settle_sale(TaskCall& call, const SettlementRequest& request) {
  cli::SaleCalls sale = call.open_sale();
  return {must(cli::issue_settlements(sale, {request.consignor, request.paid_only, request.net})) != 0};
}

/// A document without its lines.
struct DocumentSummary {
  std::string number = {};
  ledger::DocumentKind kind = ledger::DocumentKind::invoice;
  std::string sale = {};
  std::string recipient = {};
  sale::Paddle paddle = 0;
  WallTime issued = {};
  WallTime due = {};
  Money total = {};
  Money balance = {};
  std::vector<ledger::Payment> payments = {};
  GAVEL_FIELDS(number, kind, sale, recipient, paddle, issued, due, total, balance, payments);
};
struct DocumentSummaries {
  std::vector<DocumentSummary> documents = {};
  GAVEL_FIELDS(documents);
};

DocumentSummaries summaries_of(TaskCall& call, const ledger::AskDocuments& filter) {
  DocumentSummaries all;
  for (const ledger::Statement& one : must(cli::LedgerCalls(call.cluster).statements(filter))) {
    const ledger::Document& document = one.document;
    all.documents.push_back({document.number, document.kind, document.sale, ledger::display_name(document.party),
                             document.paddle, document.issued, document.due,
                             Money{ledger::total_of(document), document.currency},
                             Money{ledger::balance_of(one), document.currency}, one.payments});
  }
  return all;
}

DocumentSummaries documents_of_sale(TaskCall& call, const NoFields& /*none*/) {
  return summaries_of(call, {.sale = call.open_sale().id()});
}

DocumentSummaries documents_of_person(TaskCall& call, const NoFields& /*none*/) {
  const std::uint64_t person = number_in(call.named.at("person")).value_or(0);
  if (person == 0) throw TaskFailure(cli::ErrorKind::misused, "invalid person: expected a person's ID");
  return summaries_of(call, {.person = person});
}

ledger::TaxTable tax_example(TaskCall& call, const NoFields& /*none*/) {
  auto table = office::example_tax_table(call.named.at("country"));
  if (!table) throw TaskFailure(cli::ErrorKind::not_found, "there is no such example; use de, uk or us");
  return *std::move(table);
}

struct NodeCount {
  std::uint32_t nodes = 0;
  std::uint32_t up = 0;
  GAVEL_FIELDS(nodes, up);
};

NodeCount count_nodes(TaskCall& call, const NoFields& /*none*/) {
  NodeCount count;
  for (const directory::NodeRecord& node : must(call.cluster.nodes_now())) {
    ++count.nodes;
    if (node.life == directory::Life::up) ++count.up;
  }
  return count;
}

}  // namespace

void add_sale_tasks(OfficeTasks& tasks) {
  using enum TaskRole;
  tasks.insert(
      tasks.end(),
      {json_task("POST", "/api/sales", admin, "Create a draft sale, or copy a sale", add_draft),
       json_task("POST", "/api/sales/{sale}/publish", admin, "Make a draft public", publish_draft),
       json_task("POST", "/api/sales/{sale}/lots/{lot}/shop", admin, "List an unsold lot in the shop", move_to_shop),
       json_task("POST", "/api/sales/{sale}/paddles", clerk, "Register a person, or change their paddle or limit",
                 assign_paddle),
       json_task("POST", "/api/sales/{sale}/photo-names", admin, "Match the names of picture files to lots",
                 match_photos),
       json_task("POST", "/api/sales/{sale}/bill", admin, "Issue the invoices and credit notes that are due",
                 bill_sale),
       json_task("POST", "/api/sales/{sale}/settle", admin, "Issue the settlements that are due", settle_sale),
       json_task("GET", "/api/sales/{sale}/documents", admin, "List a sale's invoices, credit notes and settlements",
                 documents_of_sale),
       json_task("GET", "/api/people/{person}/documents", admin, "List a person's invoices and settlements",
                 documents_of_person),
       json_task("GET", "/api/ledger/tax-examples/{country}", admin, "Get the example tax table for de, uk or us",
                 tax_example),
       json_task("GET", "/api/settings/nodes", clerk, "Count the cluster's nodes, and those that are up",
                 count_nodes)});
}

}  // namespace gavel::web
