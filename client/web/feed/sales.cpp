#include "client/web/feed/sales.hpp"

#include <numeric>

#include "client/web/api/json.hpp"
#include "common/sale/picture_type.hpp"

namespace gavel::web {
namespace {

Json brief_of(const std::string& id, const client::Outcome& outcome) {
  auto view = answer_in<sale::SaleView, sale::Answer>(outcome).value_or(sale::SaleView{});
  view.lots.resize(static_cast<std::size_t>(sale::State::withdrawn) + 1);
  const auto in = [&](sale::State state) { return view.lots[static_cast<std::size_t>(state)]; };
  return {{"sale", id},
          {"available", !view.terms.sale.empty()},
          {"title", view.terms.title.empty() ? id : view.terms.title},
          {"start", view.start.micros / 1000},
          {"lots", std::accumulate(view.lots.begin(), view.lots.end(), 0U)},
          {"planned", in(sale::State::planned)},
          {"open", in(sale::State::open) + in(sale::State::paused)}};
}

}  // namespace

void Sales::list(const Visit& visit) {
  link_.sales([this, visit](const auto& listed) {
    if (!listed) return visit->answer(listed.error());
    if (listed->empty()) return visit->answer(json_response(R"({"sales":[]})"));
    const auto briefs = std::make_shared<Fields>();
    for (const directory::Sale& one : *listed)
      link_.look(one.group, wire::encode_as<sale::Question>(sale::AskSale{}), 2s,
                 [visit, briefs, id = one.id, all = listed->size()](const client::Outcome& outcome) {
                   (*briefs)[id] = text_of(brief_of(id, outcome));
                   if (briefs->size() < all) return;
                   std::string list;
                   for (const auto& brief : *briefs) list.append(list.empty() ? "" : ",").append(brief.second);
                   visit->answer(json_response(R"({"sales":[)" + list + "]}"));
                 });
  });
}

void Sales::board(const std::string& sale, const Visit& visit) {
  if (const auto known = feeds_.find(sale); known != feeds_.end()) return known->second->serve_when_read(visit);
  link_.find_sale(sale, [this, sale, visit](const auto& group) {
    if (!group) return visit->answer(group.error());
    auto& feed = feeds_[sale];
    if (!feed) feed = std::make_shared<SaleFeed>(loop_, link_, sale, *group);
    feed->serve_when_read(visit);
    upkeep_.within(1s);
  });
}

void Sales::keep_up() {
  std::erase_if(feeds_, [](const auto& each) { return !each.second->is_wanted(); });
  if (feeds_.empty()) return;
  upkeep_.within(1s);
  for (const auto& [id, feed] : feeds_) feed->refresh();
  // One that was archived is over, and one that was restored has another group: its watchers come again.
  link_.sales([this](const auto& listed) {
    if (listed)
      std::erase_if(feeds_, [&](const auto& each) {
        return std::ranges::count(*listed, each.second->group(), &directory::Sale::group) == 0;
      });
  });
}

void Sales::picture(const std::string& sale, const std::string& hash, const Visit& visit) {
  const Bytes question = wire::encode_as<sale::Question>(sale::AskPicture{from_hex(hash).value_or("")});
  link_.find_sale(sale, [this, question, visit](const auto& group) {
    if (!group) return visit->answer(group.error());
    link_.look(*group, question, 1h, [this, group = *group, question, visit](const client::Outcome& outcome) {
      if (outcome.kind != client::OutcomeKind::ok) return visit->answer(refusal_for(outcome));
      std::erase_if(leaving_, [](const auto& each) { return each.second.expired(); });
      SharedBytes bytes = leaving_[question].lock();
      if (!bytes)
        leaving_[question] = bytes =
            share(answer_in<sale::Picture, sale::Answer>(outcome).value_or(sale::Picture{}).bytes);
      if (const auto type = sale::picture_type(*bytes); !type.empty())
        return visit->answer({200, {type, bytes}, {{"Cache-Control", "public, max-age=31536000, immutable"}}});
      link_.forget(group, question);
      visit->answer(refusal(404, "not_found", "picture not found; use the picture_hash of a lot"));
    });
  });
}

}  // namespace gavel::web
