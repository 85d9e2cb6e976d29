#include "client/cli/house/sale/rows.hpp"

#include <algorithm>
#include <numeric>
#include <sstream>

#include "client/screen/frame.hpp"
#include "common/base/ascii.hpp"
#include "common/base/print.hpp"
#include "common/house/sale/reckoning.hpp"

namespace gavel::cli {
namespace {

std::string shown_value(const std::string& key, const Row& value) {
  const bool is_time =
      key == "time" || key == "starts" || key == "ends" || key == "ended" || key == "accepted" || key == "added";
  std::string text = is_time ? moment_in(value) : cell(value);
  if (is_time && text.find('.') != std::string::npos) text.erase(text.find('.'), 4);
  return text;
}

/// Only the house and the bidder concerned see the price of a second-chance offer.
bool has_private_offer(const sale::LotView& lot) { return lot.offered_to != 0 && lot.price.minor == 0; }

}  // namespace

Section sale_section(const char* name, const std::string& keys, const std::string& if_empty) {
  constexpr std::size_t kTitleWidth = 36;
  Section section{name, {}, {}, if_empty};
  std::istringstream words(keys);
  for (std::string key; words >> key;) {
    std::string heading = key;
    for (char& c : heading) c = c == '_' ? ' ' : ascii_upper(c);
    section.columns.push_back({key, heading, [key](const Row& value) {
                                 const std::string text = shown_value(key, value);
                                 return key == "title" && width_of(text) > kTitleWidth ? fitted(text, kTitleWidth)
                                                                                       : text;
                               }});
  }
  return section;
}

bool is_paragraphs(const std::string& key) {
  const office::LotField* field = office::find_field(key);
  return field && field->type == office::FieldType::paragraphs;
}

std::string as_lines(const Row& row, const std::string& keys) {
  std::vector<std::string> lines;
  std::istringstream words(keys);
  for (std::string key; words >> key;) {
    const std::string value = is_paragraphs(key) ? "" : shown_value(key, row.at(key));
    std::ranges::replace(key, '_', ' ');
    if (!value.empty()) lines.push_back(fitted(key, 15) + value);
  }
  return joined(lines, "\n");
}

SaleRow sale_row(const sale::SaleView& view, bool draft) {
  using sale::State;
  const auto lots = [&](State state) { return view.lots.at(static_cast<std::size_t>(state)); };
  const auto all = std::accumulate(view.lots.begin(), view.lots.end(), 0U);
  const auto open = lots(State::open) + lots(State::paused);
  const char* state = view.archived != WallTime{}       ? "archived"
                      : draft                           ? "draft"
                      : view.paused != WallTime{}       ? "paused"
                      : lots(State::planned) == all     ? "planned"
                      : open + lots(State::planned) > 0 ? "running"
                                                        : "ended";
  const sale::Terms& terms = view.terms;
  const Currency currency = terms.limit.currency;
  return SaleRow(currency)
      .text("sale", terms.sale)
      .text("title", terms.title)
      .text("state", state)
      .time("starts", view.start)
      .text("zone", terms.zone)
      .count("lots", all)
      .count("open", open)
      .count("sold", lots(State::sold))
      .money("hammer", view.hammer)
      .count("bidders", view.bidders)
      .text("steps", print_steps(terms.steps, currency))
      .span("soft_close", terms.window)
      .span("cap", terms.cap)
      .money_if_any("limit", terms.limit.minor)
      .number("factor", terms.factor)
      .span("patience", terms.patience)
      .text("premium", print_bands(terms.premium, currency))
      .text("tax", terms.tax_rate() == sale::TaxRate() ? "" : print_rate(terms.tax_rate()))
      .text("commission", print_bands(terms.commission, currency))
      .text("disclosure", terms.full_disclosure ? "full" : "private")
      .text("conditions", terms.conditions)
      .text("signer", signer_name(view.signer))
      .flag("draft", draft)
      .text("summary", view.presentation.description)
      .text("viewing", view.presentation.viewing)
      .text("collection", view.presentation.collection)
      .text("video", view.presentation.video)
      .text("cover", view.presentation.cover ? view.presentation.cover->name : "")
      .text("tax_treatment", terms.tax_treatment);
}

Row restore_rows(const sale::SaleView& view) {
  Row rows = Row::array();
  for (const auto& restore : view.restores)
    rows.push_back(SaleRow().time("time", restore.time).text("series", restore.series).row);
  return rows;
}

SaleRow lot_row(const std::string& sale, const sale::LotView& lot, const std::string& title) {
  SaleRow out(lot.price.currency);
  out.text("sale", sale).text("lot", lot.number);
  if (!title.empty()) out.text("title", title);
  out.text("state", lot.offered_to != 0 ? "offered" : words_for(lot.state))
      .money("price", lot.price.minor)
      .money_if_any("enough", lot.enough)
      .count("bids", lot.bids)
      .number("leader", lot.state == sale::State::passed ? 0 : lot.leader)
      .text("reserve", std::array{"", "not met", "met", "untold"}.at(static_cast<std::size_t>(lot.reserve)))
      .time("starts", lot.start)
      .time("ends", lot.end)
      .count("calls", lot.calls)
      .number("offered_to", lot.offered_to);
  if (has_private_offer(lot)) out.text("price", {}).row.erase("price_minor");
  return out;
}

SaleRow lot_row(const std::string& sale, const sale::LotEntry& lot, WallTime now) {
  return lot_row(sale, view_at(lot, now), lot.terms.title)
      .fields(lot.terms, office::kListed)
      .text("picture", first_picture(lot));
}

std::string first_picture(const sale::LotEntry& lot) {
  return lot.terms.picture.empty() && !lot.photos.empty() ? lot.photos.front().name : lot.terms.picture;
}

sale::LotView view_at(const sale::LotEntry& lot, WallTime now) {
  sale::LotView view = lot.view;
  if (lot.terms.fall > 0 && lot.terms.every > Duration{} && view.state == sale::State::open && now != WallTime{})
    view.price.minor = view.enough = sale::fallen_price(lot.terms, now - view.start);
  return view;
}

std::string describe_lot(const std::string& sale, const sale::LotView& lot) {
  const std::string name = harmless(sale + "/" + lot.number) + ": ";
  const std::string who = lot.leader == 0 ? "the floor" : "paddle " + std::to_string(lot.leader);
  const std::string reserve = lot.reserve == sale::Reserve::not_met && lot.bids > 0 ? ", reserve not met" : "";
  if (lot.offered_to != 0)
    return name + "offered to paddle " + std::to_string(lot.offered_to) +
           (has_private_offer(lot) ? "" : " for " + format(lot.price)) + " until " + moment(lot.end);
  if (lot.state == sale::State::sold) return name + "sold to " + who + " for " + format(lot.price);
  if (has_ended(lot.state)) return name + std::string(words_for(lot.state)) + reserve;
  const std::string state = lot.calls == 0 ? std::string(words_for(lot.state)) : time_left(lot, {});
  return name + state +
         (lot.bids == 0 ? ", bidding from " + format(lot.price) : ", high bid " + format(lot.price) + " from " + who) +
         reserve;
}

std::string describe_note(const sale::Note& note) {
  return harmless(note.what + (note.reason.empty() ? "" : ": " + note.reason));
}

std::string time_left(const sale::LotView& lot, WallTime now) {
  const auto span_to = [now](WallTime time) {
    const Duration left = std::max<Duration>(std::chrono::ceil<std::chrono::seconds>(time - now), 1s);
    return left >= 48h ? std::to_string(left / 24h) + "d" : print(left >= 1h ? left - left % 1min : left);
  };
  if (lot.offered_to != 0) return "offered";
  if (lot.calls == sale::kKnockedDown) return "knocked down";
  if (lot.state == sale::State::planned && lot.start != WallTime{}) return "in " + span_to(lot.start);
  if (lot.state != sale::State::open) return std::string(words_for(lot.state));
  if (lot.end != WallTime{}) return span_to(lot.end);
  return lot.calls == 0 ? "live" : lot.calls == 1 ? "going once" : "going twice";
}

std::string signer_name(BytesView signer) { return in_hex(signer.substr(0, 16)); }

std::string fitted(const std::string& text, std::size_t width) {
  const std::string shown = screen::head(text, width);
  return shown + std::string(width - width_of(shown), ' ');
}

}  // namespace gavel::cli
