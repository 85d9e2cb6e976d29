#include "client/cli/auction/auction_list.hpp"

#include <unistd.h>

#include <algorithm>
#include <map>

#include "client/print/rows.hpp"
#include "client/screen/frame.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

/// The metadata group knows neither bids nor extensions, so this queries the running auctions, in parallel. It omits
/// those that do not respond in time.
std::map<GroupId, auction::Summary> read_auction_summaries(Cluster& cluster,
                                                           const std::vector<directory::Auction>& auctions) {
  constexpr std::size_t kMostInFlight = 256;
  Connection& connection = cluster.connection();
  const Duration timeout = cluster.settings().timeout;
  const Duration patience = std::min(timeout, std::max<Duration>(timeout / 5, 500ms));
  const Bytes query = wire::encode_as<auction::Question>(auction::AskShow{connection.client().level()});
  std::map<GroupId, auction::Summary> summaries;
  for (auto next = auctions.begin(); next != auctions.end();) {
    std::vector<client::CallId> calls;
    std::size_t responses = 0;
    // Another callback can throw out of a turn, and a shell keeps the connection afterwards.
    const std::shared_ptr<void> forget_calls(nullptr, [&connection, &calls](void* /*unused*/) {
      for (const client::CallId call : calls) connection.forget(call);
    });
    for (; next != auctions.end() && calls.size() < kMostInFlight; ++next) {
      const auto on_response = [&summaries, &responses, group = next->group](const client::Outcome& outcome) {
        ++responses;
        if (const auto summary = expect<auction::Summary, auction::Answer>(outcome)) summaries[group] = *summary;
      };
      if (!next->outcome) calls.push_back(connection.begin_query(next->group, query, patience, on_response));
    }
    const TimePoint deadline = bus::steady_now() + patience + client::kRoundTripsToRequest * measured_round_trip();
    while (responses < calls.size() && !interrupted() && bus::steady_now() < deadline) connection.turn(deadline);
    if (interrupted()) fail_with(Exit::interrupted, "");
  }
  return summaries;
}

/// `summary` is null if the auction has ended or did not respond.
std::optional<Money> current_auction_price(const directory::Auction& listed, const auction::Summary* summary) {
  const auto& outcome = summary != nullptr ? summary->outcome : listed.outcome;
  if (outcome && outcome->winner) return outcome->price;
  if (outcome || summary == nullptr) return std::nullopt;
  return summary->leading ? summary->leading->amount : summary->terms.start_price;
}

std::size_t auction_column_width(const Section& section, const Column& column) {
  std::size_t width = column.heading.size();
  for (const Row& one : section.rows) {
    const Row& value = one.at(column.key);
    width = std::max(width, screen::width_of(column.shown ? column.shown(value) : cell(value)));
  }
  return width;
}

/// Shortens the end time, omits the nodes and then cuts the titles, until the table fits.
void fit_auction_table(Section& section, std::size_t columns) {
  constexpr std::size_t kGap = 2;
  constexpr std::size_t kLeastTitle = 8;
  const auto excess = [&] {
    std::size_t width = 0;
    for (const Column& column : section.columns) width += auction_column_width(section, column) + kGap;
    return width - std::min(width, columns + kGap);
  };
  const auto column_of = [&](const std::string& key) { return std::ranges::find(section.columns, key, &Column::key); };
  if (excess() == 0) return;
  column_of("end")->shown = [in_full = column_of("end")->shown](const Row& value) {
    const std::string text = in_full(value);
    const std::size_t countdown = text.find(", ");
    return countdown == std::string::npos ? text.substr(0, text.rfind(':')) : text.substr(countdown + 2);
  };
  for (const char* key : {"served_by", "auctioneer"})
    if (excess() > 0) section.columns.erase(column_of(key));
  const std::size_t cut = excess();
  if (cut == 0) return;
  const std::size_t width = std::max(auction_column_width(section, *column_of("title")), cut + kLeastTitle) - cut;
  column_of("title")->shown = [width](const Row& value) { return screen::fit(cell(value), width); };
}

}  // namespace

void list_auctions(Context& context, directory::Which which) {
  auto auctions = need(context.cluster().auctions(which));
  std::ranges::sort(auctions, counts_before, &directory::Auction::id);
  Section section = auctions_section(need(context.cluster().now()));
  const Names names = need(context.cluster().names());
  const auto summaries = read_auction_summaries(context.cluster(), auctions);
  for (const directory::Auction& listed : auctions) {
    const auto found = summaries.find(listed.group);
    const auction::Summary* summary = found == summaries.end() ? nullptr : &found->second;
    const auto price = current_auction_price(listed, summary);
    Row one = row(listed, names);
    one["announced_end"] = iso(listed.terms.end);
    if (summary != nullptr && summary->end != WallTime{}) one["end"] = iso(summary->end);
    one["current_price"] = price ? Row(format(*price)) : Row();
    section.rows.push_back(price ? with_minor_units(one, {{"current_price", *price}}) : one);
  }
  if (::isatty(STDOUT_FILENO) != 0) fit_auction_table(section, terminal_extent().columns);
  context.output().list(section);
}

}  // namespace gavel::cli
