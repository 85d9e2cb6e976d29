// auctions, start, show, history, result.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <limits>

#include "client/cli/auction/auction_list.hpp"
#include "client/cli/backup/survivor.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "client/cli/commands.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/print/list_writer.hpp"
#include "client/print/rows.hpp"

namespace gavel::cli {
namespace {

struct StartOptions {
  std::string item, duration = "60s", order = std::string(words_for(wire::Policy::sequencer));
};

void start(Context& context, const StartOptions& options) {
  const auto length = parse_duration(options.duration);
  if (!length) fail_with(Exit::usage, "--duration " + length.error().message);
  if (*length > directory::kMaxAuction)
    fail_with(Exit::rejected, "--duration " + harmless(options.duration) +
                                  " is too long: an auction is open for at most " +
                                  std::to_string(directory::kMaxAuction / 24h) + "d");
  context.skip_echo({{"event", "item"}, {"id", options.item}});
  context.skip_echo({{"event", "auction"}, {"state", "running"}, {"starter", context.settings.as}});
  const auto started = need(
      context.cluster().start({options.item, *length, {}, context.settings.as, *wire::policy_named(options.order)}));
  const auto& a = started.auction;
  const Names names = need(context.cluster().names());
  const std::string served_by = harmless(joined(names.of(a.members)));
  Row all = row(a, names);
  all["clients"] = started.clients;
  all["failures_survived"] = started.failures_survived;
  all["safety"] = started.safety;
  context.output().record(all, a.id + " runs until " + until(a.terms.end, a.terms.start) + "; replicas on " +
                                   served_by + "; leader " + harmless(names.of(a.active)) + "\n" + started.safety +
                                   "\nbid with: gavel bid " + a.id + " " + format_amount(a.terms.start_price) +
                                   (context.settings.account.empty() ? " --as NAME" : ""));
}

/// The marketplace's groups have names too, and whoever knows them from other commands tries them here.
void refuse_group(const std::string& name) {
  if (!is_database(name)) return;
  const bool sells = standing_service(name) == ServiceKind::products;
  if (name.starts_with("house/"))
    fail_with(Exit::not_found, name + " is not an auction: it is a built-in group. See gavel " +
                                   (name == "house/ledger" ? "ledger" : "person") + " --help");
  fail_with(Exit::not_found,
            name + " is not an auction: it is the group that stores " +
                (sells ? "the shop's items (see gavel shop search)" : "accounts and carts (see gavel shop cart)") +
                "; to list its replicas, run: gavel cluster members " + name);
}

void show(Context& context, const std::string& id) {
  refuse_group(id);
  if (is_of_sale(context, id)) return show_of_sale(context, id, false);
  const auto found = need(context.cluster().running(id));
  const auto summary = need(context.cluster().show(found)).value;
  context.output().record(row(summary), describe(summary, need(context.cluster().now())));
}

struct HistoryOptions {
  std::string auction, file, data_dir;
  std::uint64_t from = 1, session = 0, number = 0;
};

/// The bids that a stopped node had; what they are worth is said beside them.
std::vector<auction::BidRecord> bids_of_survivor(const HistoryOptions& options) {
  const auto survivor = read_survivor(options.data_dir);
  const std::string id = options.auction.empty() ? "" : survivor.auction_called(options.auction);
  const auto missing = survivor.missing_auctions();
  if (const auto gone = missing.find(id); gone != missing.end())
    fail_with(Exit::not_found, options.data_dir + " does not contain " + gone->first + ": " + gone->second);
  const auto is_wanted = [&](const UnpackedGroup& one) { return one.auction && one.title() == id; };
  const auto archive = std::filesystem::path(options.data_dir) / "archive" / (id + ".gavel");
  if (std::none_of(survivor.groups.begin(), survivor.groups.end(), is_wanted) && std::filesystem::exists(archive))
    return auction_in(archive.string(), id).bids;  // it ended long ago
  const auto& found = auction_among(survivor.groups, options.data_dir, id);
  std::cerr << "gavel: " << doubt_about(survivor, found) << '\n';
  return found.auction->bids;
}

void list_history_of_lot(Context& context, const HistoryOptions& options) {
  if (!options.data_dir.empty() || options.session != 0 || options.number != 0)
    fail_with(Exit::usage,
              "--data-dir, --session and --number apply only to single auctions; to check your bid on a lot, run: "
              "gavel sale mine");
  Section section = history_of_lot(context, options.auction, options.file);
  std::erase_if(section.rows, [&](const Row& one) { return one["ordinal"].get<std::uint64_t>() < options.from; });
  context.output().list(section);
}

void list_history(Context& context, const HistoryOptions& options) {
  if (names_lot(options.auction)) return list_history_of_lot(context, options);
  std::vector<auction::BidRecord> bids;
  std::string as_of;
  if (options.file.empty() && options.data_dir.empty()) {
    const auto found = need(context.cluster().running(options.auction));
    auto told = need(context.cluster().history(found, options.from));
    bids = std::move(told.value);
    as_of = "log index " + std::to_string(told.outcome.slot.value);
  } else {
    as_of = options.file.empty() ? options.data_dir : options.file;
    bids = options.file.empty() ? bids_of_survivor(options) : auction_in(options.file, options.auction).bids;
    std::erase_if(bids, [&](const auto& bid) { return bid.ordinal < options.from; });
  }
  std::erase_if(bids, [&](const auto& bid) {
    return (options.session != 0 && bid.session.value != options.session) ||
           (options.number != 0 && bid.request.value != options.number);
  });
  Section section = history_section();
  const bool searched = options.session != 0 || options.number != 0;
  if (searched) section.if_empty.clear();
  // A row needs far more memory than its bid, so only one exists at a time.
  ListWriter writer(*context.out, section, context.settings.format, context.output().coloured());
  for (const auto& bid : bids) writer.add(std::vector<Row>(1, row(bid)));
  writer.finish();
  if (searched && bids.empty()) fail_with(Exit::not_found, "no accepted bid matches, as of " + as_of);
}

/// "; for the item's previous auction, run: gavel auction result cup.1". An item is auctioned again only when that one
/// is over.
std::string hint_at_former(const std::string& auction) {
  const auto point = auction.find('.');
  const auto run = point == std::string::npos ? 0 : std::strtoul(auction.c_str() + point + 1, nullptr, 10);
  if (run < 2) return {};
  return "; for the item's previous auction, run: gavel auction result " + auction.substr(0, point + 1) +
         std::to_string(run - 1);
}

void result(Context& context, const std::string& id) {
  if (is_of_sale(context, id)) return show_of_sale(context, id, true);
  const auto auction = need(context.cluster().auction(id));
  auto outcome = auction.outcome;
  if (!outcome) {
    const auto now = need(context.cluster().show(auction)).value;
    if (!now.outcome)
      fail_with(Exit::not_found, auction.id + " has no result yet: it runs until " +
                                     until(end_of(now), need(context.cluster().now())) + hint_at_former(auction.id));
    outcome = now.outcome;
  }
  Row all{{"auction", auction.id}};
  all.update(row(*outcome));
  context.output().record(all, describe(auction.id, *outcome));
}

/// A command whose only argument is an auction.
void add_simple(args::Command& auction, Context& context, const std::string& name, const std::string& about,
                void (*run)(Context&, const std::string&)) {
  auto* command = auction.add_subcommand(name, about + "\n\nExamples:\n  gavel auction " + name + " lot-7");
  auto* id = auction.keep<std::string>();
  command->add_option("AUCTION", *id, "The auction ID, such as lot-7")->required();
  command->callback(context.deferred([&context, id, run] { run(context, *id); }));
}

}  // namespace

void add_auction_commands(args::Command& auction, Context& context) {
  auto* list = auction.add_subcommand("list",
                                      "List running and ended auctions\n\n"
                                      "Examples:\n"
                                      "  gavel auction list --running");
  auto* which = auction.keep<directory::Which>(directory::Which::all);
  auto* running = list->add_flag_callback(
      "--running", [which] { *which = directory::Which::running; }, "List only running auctions");
  list->add_flag_callback(
          "--ended", [which] { *which = directory::Which::ended; }, "List only ended auctions")
      ->excludes(running);
  list->callback(context.deferred([&context, which] { list_auctions(context, *which); }));

  auto* begin = auction.add_subcommand("start",
                                       "Start the auction of an item\n\n"
                                       "Examples:\n"
                                       "  gavel auction start lot-7\n"
                                       "  gavel auction start lot-7 --duration 2m30s\n"
                                       "  gavel auction start lot-7 --order raft");
  auto* typed = auction.keep<StartOptions>();
  begin->add_option("ITEM", typed->item, "The item ID, such as lot-7")->required();
  begin->add_option("--duration", typed->duration, "Keep the auction open for this long")->capture_default_str();
  begin->add_option("--order", typed->order, "Order the bids with this protocol")
      ->check(args::IsMember(std::vector<std::string>(wire::kPolicyNames.begin(), wire::kPolicyNames.end())))
      ->capture_default_str();
  begin->callback(context.deferred([&context, typed] { start(context, *typed); }));

  add_simple(auction, context, "show", "Show the high bidder and the minimum bid", show);
  add_simple(auction, context, "result", "Show the winner and the final price", result);

  auto* past = auction.add_subcommand("history",
                                      "List the accepted bids in order\n\n"
                                      "Examples:\n"
                                      "  gavel auction history lot-7\n"
                                      "  gavel auction history lot-7 --session 21 --number 1   check one bid\n"
                                      "  gavel auction history --file n1/archive/lot-7.gavel   read an archive\n"
                                      "  gavel auction history lot-7 --data-dir /var/lib/gavel");
  auto* options = auction.keep<HistoryOptions>();
  past->add_option("AUCTION", options->auction, "The auction ID, such as lot-7");
  auto* file = past->add_option("--file", options->file, "Read from this backup or archive instead of the cluster");
  file->type_name("FILE");
  past->add_option("--data-dir", options->data_dir, "Read from the data directory of a stopped node")
      ->excludes(file)
      ->type_name("DIRECTORY");
  past->add_option("--from", options->from, "Start at this bid number")
      ->check(args::Range(std::int64_t{1}, std::numeric_limits<std::int64_t>::max()).description(""));
  past->add_option("--session", options->session, "List only the bids of this client session");
  past->add_option("--number", options->number, "List only the bid with this request number");
  past->callback([&context, options] {
    if (options->auction.empty() && options->file.empty() && options->data_dir.empty()) args::fail_required("AUCTION");
    context.action = [&context, options] { list_history(context, *options); };
  });
}

}  // namespace gavel::cli
