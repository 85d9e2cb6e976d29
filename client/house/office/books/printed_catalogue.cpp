#include "client/house/office/books/printed_catalogue.hpp"

#include <algorithm>
#include <set>

#include "client/print/zones.hpp"

namespace gavel::office {
namespace {

void add_catalogue_line(std::string& text, const std::string& line) {
  if (!line.empty()) text.append(text.empty() ? "" : "\n").append(line);
}

/// Leaves out decimals that are all zero.
std::string round_price(sale::Amount amount, Currency currency, const Language& words) {
  std::string text = words.money({amount, currency});
  const auto scale = static_cast<sale::Amount>(currency.scale());
  const std::string digits = words.amount({amount, currency});
  if (amount % scale == 0) text.replace(text.find(digits), digits.size(), words.number(std::to_string(amount / scale)));
  return text;
}

/// A line for each time that is fixed, such as "Starts: 20 Dec 2026, 18:00 CET".
std::string sale_dates(const SaleRecords& records, const Language& words) {
  const sale::SaleView& view = records.view;
  const std::string& zone = view.terms.zone.empty() ? records.cluster_zone : view.terms.zone;
  std::string text;
  const auto add = [&](const char* key, WallTime time) {
    const std::string moment = cli::moment_at(time, zone);
    add_catalogue_line(text, words.say(key, {words.date(time, zone) + ',' + moment.substr(moment.find(' '), 6) +
                                             moment.substr(moment.rfind(' '))}));
  };
  if (view.start != WallTime{}) add("sale_starts", view.start);
  std::set<WallTime> ends;
  // Once a live lot has ended, its view has the time of the hammer. That is no closing time.
  for (const sale::LotEntry& lot : records.lots)
    if (lot.view.state != sale::State::withdrawn && lot.view.end != WallTime{} && !lot.terms.is_live() &&
        (!has_ended(lot.view.state) || view.last_end != WallTime{}))
      ends.insert(lot.view.end);
  if (!ends.empty()) add(ends.size() == 1 ? "sale_closes" : "first_lot_closes", *ends.begin());
  if (ends.size() > 1) add("last_lot_closes", *ends.rbegin());
  return text;
}

Bytes cover_picture(const SaleRecords& records) {
  if (const std::optional<Photo>& cover = records.view.presentation.cover;
      cover && records.pictures.contains(cover->large.hash))
    return records.pictures.at(cover->large.hash);
  const sale::LotTerms* best = nullptr;
  for (const sale::LotEntry& lot : records.lots)
    if (lot.view.state != sale::State::withdrawn && records.pictures.contains(lot.terms.picture_hash) &&
        (best == nullptr || lot.terms.estimate_low > best->estimate_low))
      best = &lot.terms;
  return best != nullptr ? picture_of(records, *best) : Bytes();
}

/// The records also have private fields. Only those that are named here are printed.
CatalogueEntry catalogue_entry(const SaleRecords& records, const sale::LotEntry& listed, const Language& words) {
  const sale::LotTerms& lot = listed.terms;
  if (listed.view.state == sale::State::withdrawn) return {lot.number, words.say("withdrawn_lot", {lot.title})};
  CatalogueEntry entry{lot.marks.empty() ? lot.number : lot.number + ' ' + lot.marks, lot.title, lot.maker,
                       lot.description};
  entry.picture = picture_of(records, lot);
  if (lot.picture_hash.empty()) entry.picture_url = lot.picture;
  if (lot.quantity > 1) add_catalogue_line(entry.text, words.say("quantity", {std::to_string(lot.quantity)}));
  if (!lot.condition.empty()) add_catalogue_line(entry.text, words.say("condition", {lot.condition}));
  if (std::string estimate = estimate_of(lot, records.currency(), words); !estimate.empty())
    entry.facts.push_back({words.say("estimate"), std::move(estimate), true});
  for (const auto& [key, amount] :
       {std::pair<const char*, sale::Amount>("fair_value", lot.fair_value), {"start_price", lot.start_price.minor}})
    if (amount != 0) entry.facts.push_back({words.say(key), round_price(amount, records.currency(), words)});
  if (lot.kind != sale::Kind::english)
    entry.facts.push_back({words.say("auction_kind"), std::string(words_for(lot.kind))});
  return entry;
}

}  // namespace

std::string estimate_of(const sale::LotTerms& lot, Currency currency, const Language& words) {
  const sale::Amount high = std::max(lot.estimate_low, lot.estimate_high);
  if (high == 0) return {};
  const bool is_range = lot.estimate_low != 0 && lot.estimate_low != high;
  return (is_range ? round_price(lot.estimate_low, currency, words) + "–" : "") + round_price(high, currency, words);
}

Bytes picture_of(const SaleRecords& records, const sale::LotTerms& lot) {
  const auto found = records.pictures.find(lot.picture_hash);
  return found != records.pictures.end() ? found->second : Bytes();
}

Document printed_catalogue(const SaleRecords& records, WallTime now) {
  const Language words(records.language);
  const sale::Terms& terms = records.view.terms;
  Document document{.language = words.code(),
                    .created = now,
                    .heading = words.say("catalogue"),
                    .cover = {cover_picture(records), terms.title, sale_dates(records, words)},
                    .above = records.view.presentation.description,
                    .footer = terms.title,
                    .page_label = words.say("page")};
  const sale::Presentation& about = records.view.presentation;
  if (!about.viewing.empty()) document.panels.push_back({words.say("viewing"), {}, about.viewing});
  if (!about.collection.empty()) document.panels.push_back({words.say("collection"), {}, about.collection});
  const std::size_t first_line = std::min(terms.letterhead.find('\n'), terms.letterhead.size());
  document.brand.name = terms.letterhead.substr(0, first_line);
  if (first_line < terms.letterhead.size())
    document.panels.push_back({document.brand.name, {}, terms.letterhead.substr(first_line + 1)});
  for (const sale::LotEntry& lot : records.lots) document.entries.push_back(catalogue_entry(records, lot, words));
  return document;
}

}  // namespace gavel::office
