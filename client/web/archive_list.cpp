#include "client/web/archive_list.hpp"

#include <algorithm>

#include "client/web/link.hpp"

namespace gavel::web {
namespace {

directory::SaleSummary summary_of_card(const directory::ArchiveCard& card) {
  return {.sale = card.sale,
          .group = card.group,
          .title = card.title,
          .description = card.description,
          .cover = card.cover ? card.cover->hash : Bytes(),
          .zone = card.zone,
          .start = card.start,
          .first_end = card.first_end,
          .last_end = card.closed == WallTime{} ? card.last_end : card.closed,
          .archived = card.archived,
          .lots = card.lots,
          .sold = card.sold,
          .live = card.start != WallTime{} && card.first_end == WallTime{},
          .hammer = card.hammer};
}

}  // namespace

const directory::SaleSummary* ArchiveList::Version::find(const std::string& sale) const {
  const auto found = positions.find(sale);
  return found == positions.end() ? nullptr : &sales[found->second];
}

void ArchiveList::read(const Found& found, Duration age) {
  const Bytes question = wire::encode_as<directory::Question>(directory::AskArchives{.limit = 0});
  link_.look(kDirectoryGroup, question, age, [this, found](const client::Outcome& outcome) {
    if (is_outage(outcome)) return found(tl::unexpected(refusal_for(outcome)));
    const auto current = answer_in<directory::Archives, directory::Answer>(outcome);
    if (!current || current->version == latest_->number || (current->total == 0 && latest_->sales.empty()))
      return found(latest_);
    waiting_.push_back(found);
    // If the list changes between two pages, this number is outdated, and the next call reads it again.
    if (waiting_.size() == 1) read_page(std::make_shared<Version>(Version{current->version}));
  });
}

void ArchiveList::read_page(const std::shared_ptr<Version>& list) {
  const directory::AskArchives ask{.offset = static_cast<std::uint32_t>(list->sales.size())};
  const auto add = [this, list](const client::Outcome& outcome) {
    const auto page = answer_in<directory::Archives, directory::Answer>(outcome);
    if (!page) return finish(tl::unexpected(refusal_for(outcome)));
    for (const directory::ArchiveCard& card : page->cards) list->sales.push_back(summary_of_card(card));
    if (!page->cards.empty() && list->sales.size() < page->total) return read_page(list);
    std::ranges::stable_sort(list->sales, std::greater(), &directory::SaleSummary::last_end);
    for (std::size_t i = 0; i < list->sales.size(); ++i) list->positions[list->sales[i].sale] = i;
    latest_ = list;
    finish(latest_);
  };
  link_.connection().begin_local(kDirectoryGroup, wire::encode_as<directory::Question>(ask), Link::kTimeout, add);
}

void ArchiveList::finish(const tl::expected<Shared, Response>& result) {
  for (const Found& found : std::exchange(waiting_, {})) found(result);
}

}  // namespace gavel::web
