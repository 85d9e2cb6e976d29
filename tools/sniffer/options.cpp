#include "tools/sniffer/options.hpp"

#include <charconv>
#include <iostream>

#include "client/print/options.hpp"
#include "client/print/output.hpp"
#include "client/print/rows.hpp"
#include "common/args/args.hpp"
#include "common/base/version.hpp"
#include "common/wire/envelope.hpp"
#include "tools/sniffer/completion.hpp"
#include "tools/sniffer/message/nearest.hpp"
#include "tools/sniffer/screen/filter_line.hpp"

namespace gavel::sniffer {
namespace {

constexpr const char* kAbout =
    "Capture, decode and check the traffic of a Gavel cluster.\n\n"
    "Examples:\n"
    "  gavel-sniff --screen                        open the live screen\n"
    "  gavel-sniff --requests                      print one row per request\n"
    "  gavel-sniff --requests bidder=ann text=refused -o jsonl\n"
    "  gavel-sniff --diagnose -o json              listen for 5s and report faults\n"
    "  gavel-sniff                                 print one line per message\n"
    "  gavel-sniff -q group=directory              show one group, without heartbeats\n"
    "  gavel-sniff channel=order,ack node!=n3 auction=lot-7 index=10..20\n"
    "  gavel-sniff 'channel=order or (type=Token and to=n3)' time=16:20..16:25\n"
    "  gavel-sniff type=Token,TokenAck --duration 10s\n"
    "  gavel-sniff --top                           show message and byte rates\n"
    "  gavel-sniff --follow next                   trace the next request, hop by hop\n"
    "  gavel-sniff --follow next bidder=ann        trace ann's next bid\n"
    "  gavel-sniff auction=lot-7 text=refused      show why bids are refused\n"
    "  gavel-sniff --ladder=svg --story election --out election.svg\n"
    "  gavel-sniff --record bus.gsniff             record to a file until Ctrl-C\n"
    "  gavel-sniff --record bus.gsniff --no-beats --rotate-size 100M --keep 24\n"
    "  gavel-sniff --read bus.gsniff channel=unicast -o jsonl\n"
    "  gavel-sniff --read bus.gsniff.xz --list     list the recorded elections\n"
    "  gavel-sniff --check --duration 60s          check the protocol's invariants";

constexpr const char* kFooter =
    "\nA filter is KEY=VALUE[,VALUE...] or KEY!=VALUE[,VALUE...]. A message is shown if\n"
    "it matches every filter. You can also combine filters with `or`, `and`, `not`\n"
    "and parentheses (quote them in the shell). `and` takes precedence over `or`.\n"
    "  node, from, to     a node's name or uid (node matches sender or receiver)\n"
    "  group, auction     an auction ID, `directory`, or a group number\n"
    "  sale, lot          a sale's ID; a lot in a request: 12 or spring/12\n"
    "  bidder             the name in a bid; add --follow next to see the response\n"
    "  text               a part of the summary, in any case: refused\n"
    "  channel, lane      batch, order, ack, heartbeat (or beat), unicast, client,\n"
    "                     beacon, tap\n"
    "  type               a type's name or number: Heartbeat, Order, sale.Bid, ...\n"
    "  index, slot        a log index or a range: 17, 10..20, 10.. or ..20\n"
    "  number             a message number or a range, as printed in the output\n"
    "  time               the arrival time in UTC: 16:20, 16:20:05.25..16:21,\n"
    "                     2026-11-21T16:20:00Z..\n"
    "  client             the first digits of a client ID\n"
    "  label              the start of a client's label: bot\n"
    "With --requests, a filter applies to the whole row, including its result.\n\n"
    "Exit codes:\n"
    "  0    success, also after Ctrl-C\n"
    "  1    --check or --diagnose found a problem, or the recording is corrupt\n"
    "  2    usage error\n"
    "  4    the file does not exist, or --follow or --ladder found no match\n"
    "  5    no node was found, or --check or --diagnose saw too little\n"
    "  7    the operator key is missing or wrong\n"
    "  130  interrupted before --follow or --ladder found a match";

/// Says what is wrong and where to read what would be right; the exit code.
int refuse(const std::string& what) {
  std::cerr << "gavel-sniff: " << what << (what.ends_with('?') ? " See" : "; see") << " gavel-sniff --help\n";
  return 2;
}

/// As typed; what it means is looked at when all of it is there.
struct Typed {
  std::vector<std::string> terms;
  std::string format = "table";
  std::string colour = "auto";
  std::string follow;
  std::string ladder;
  std::string story = "election";
  std::string time_limit;
  bool no_beats = false;
  std::string piece_size;
  std::string piece_lasts;
  std::string completion;
  std::string timeout = "5";
};

void declare(args::Command& app, SniffOptions& options, Typed& typed) {
  app.footer(kFooter);
  app.add_option("FILTER", typed.terms, "Show only matching messages (default: all)");

  const auto flag = [&app](const char* group, const char* name, bool& value, const char* about) {
    return app.add_flag(name, value, about)->group(group);
  };
  const auto option = [&app](const char* group, const char* name, auto& value, const char* about, const char* type) {
    return app.add_option(name, value, about)->type_name(type)->group(group);
  };

  const char* what = "Display";
  option(what, "-o,--output", typed.format, "Print a table, or JSON lines with json or jsonl", "FORMAT");
  flag(what, "--screen", options.screen,
       "Open a screen with the diagnosis, nodes, groups\nand requests. Press ? there to list its keys");
  flag(what, "--requests", options.requests, "Print one row for each request, election and\nchange of members");
  flag(what, "--all", options.all_requests, "With --requests, also print reads, new sessions\nand room presence");
  flag(what, "--diagnose", options.diagnose, "Print the faults seen in 5s (see --duration),\nor in a recording");
  flag(what, "--hex", options.hex, "Print a hex dump below each message");
  flag(what, "--raw", options.raw, "Append each frame to its line, in hexadecimal");
  flag(what, "-q,--quiet", options.quiet, "Hide heartbeats and other routine traffic");
  option(what, "--color", typed.colour, "Use color: always, never or auto (default: auto, which respects NO_COLOR)",
         "WHEN");
  flag(what, "--top", options.top, "Show rates by channel, node and type, every second");
  option(what, "--follow", typed.follow, "Trace one request: SESSION/NUMBER, or `next`", "REQUEST");
  app.add_flag("--ladder{text}", typed.ladder,
               "Draw a sequence diagram: --ladder (text), --ladder=mermaid or --ladder=svg")
      ->type_name("[=FORM]")
      ->group(what);
  option(what, "--story", typed.story, "Choose what to draw: election (default), recovery, bid or all", "STORY");
  option(what, "--nth", options.nth, "Draw the Nth match, in order of completion (default: 1)", "N")
      ->check(cli::at_least_one);
  flag(what, "--list", options.list, "List the matches of --story instead of drawing one");
  option(what, "--out", options.out, "Write the diagram to this file (default: standard output)", "FILE");
  flag(what, "--check", options.check, "Exit with code 1 if an invariant is violated");

  const char* when = "Limits";
  option(when, "-n,--count", options.most, "Stop after this many messages or rows", "COUNT")->check(cli::at_least_one);
  option(when, "--duration,--for", typed.time_limit, "Stop this long after the first message from a node, e.g. 10s",
         "DURATION");

  const char* files = "Files";
  option(files, "--record", options.record.file,
         "Record all traffic, ignoring filters.\nAdd --lines or a display option to print it too", "FILE");
  flag(files, "--lines", options.lines, "Print messages while recording");
  flag(files, "--no-beats", typed.no_beats, "Omit heartbeats and beacons (half of idle traffic)");
  option(files, "--rotate-size", typed.piece_size,
         "Start a new file at this size, e.g. 100M.\nbus.gsniff becomes bus.000001.gsniff, and so on", "SIZE");
  option(files, "--rotate-every", typed.piece_lasts, "Start a new file at this interval, e.g. 1h", "DURATION");
  option(files, "--keep", options.record.most_pieces, "Keep only this many rotated files", "COUNT")
      ->check(cli::at_least_one);
  option(files, "--read", options.read,
         "Read a recording instead of live traffic. It may be\nrotated or compressed (gzip, bzip2, xz, zstd)", "FILE");

  const char* where = "Connection";
  auto& settings = options.settings;
  option(where, "--cluster", settings.cluster, "Connect to the cluster with this name", "NAME")
      ->envname("GAVEL_CLUSTER")
      ->capture_default_str();
  option(where, "--node", settings.nodes, "Connect to this node without discovery (repeatable)", "HOST:PORT")
      ->envname("GAVEL_NODE")
      ->delimiter(',')
      ->allow_extra_args(false);
  option(where, "--key", settings.key, "Use this operator key (see gavel cluster keygen)", "FILE")
      ->envname("GAVEL_KEY")
      ->check(cli::given);
  option(where, "--timeout", typed.timeout, "Wait this long for the first node (default: 5s)", "S")
      ->check(cli::timeout_given);
  option(where, "--beacon-port", settings.beacon_port, "Discover nodes on this UDP port", "PORT")
      ->envname("GAVEL_BEACON_PORT")
      ->check(args::Range(1, 65535).description(""))
      ->capture_default_str();
  option(where, "--beacon-address", settings.beacon_address, "Discover nodes at this broadcast or multicast address",
         "ADDRESS")
      ->envname("GAVEL_BEACON_ADDRESS");
  option(where, "--beacon-interface", settings.beacon_interface, "Listen for beacons on this interface or address",
         "ADDRESS")
      ->envname("GAVEL_BEACON_INTERFACE")
      ->capture_default_str();

  app.set_version_flag("--version", std::string("gavel-sniff ") + kVersion);
  app.add_option("--completion", typed.completion, "Print a completion script: bash")->type_name("SHELL");
}

std::vector<std::string> names_of_options(const args::Command& app) {
  std::vector<std::string> names;
  for (const args::Option* option : app.get_options())
    for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
  return names;
}

/// "500k", "100M", "2G": thousands, as disks count.
Result<std::uint64_t> parse_size(const std::string& text) {
  constexpr std::uint64_t kLeast = 100'000;
  constexpr std::uint64_t kMost = 1'000'000'000'000'000;
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const std::string unit(error == std::errc() ? end : text.data(), text.data() + text.size());
  const std::uint64_t times = unit == "k" || unit == "K" ? 1'000
                              : unit == "M"              ? 1'000'000
                              : unit == "G"              ? 1'000'000'000
                                                         : 0;
  if (error != std::errc() || times == 0 || number > kMost / times)
    return fail("'" + cli::harmless(text.substr(0, 40)) + "' is not a valid size; use a size such as 500k, 100M or 2G");
  if (number * times < kLeast) return fail("'" + text + "' is too small; use at least 100k");
  return number * times;
}

Result<void> understand_recording(const Typed& typed, KeepingOptions& record) {
  record.beats = !typed.no_beats;
  if (!typed.piece_size.empty()) {
    const auto size = parse_size(typed.piece_size);
    if (!size) return fail("--rotate-size: " + size.error().message);
    record.piece_bytes = *size;
  }
  if (typed.piece_lasts.empty()) return {};
  const auto lasts = cli::parse_duration(typed.piece_lasts);
  if (!lasts) return fail("--rotate-every: " + lasts.error().message);
  if (*lasts < 1s) return fail("--rotate-every must be at least 1s, e.g. --rotate-every 1h");
  record.piece_lasts = *lasts;
  return {};
}

/// Error: what is wrong, and what would be right.
Result<void> understand(const Typed& typed, SniffOptions& options) {
  auto filter = Filter::parse(typed.terms);
  if (!filter) return tl::unexpected<Error>(filter.error());
  options.filter = *std::move(filter);
  options.filter_text = filter_line_of(typed.terms);
  if (options.diagnose && options.read.empty()) options.time_limit = 5s;

  if (typed.format != "table" && typed.format != "json" && typed.format != "jsonl")
    return fail("-o: " + unknown_word(typed.format, "format", {"table", "json", "jsonl"}));
  options.jsonl = typed.format != "table";
  if (typed.colour == "always")
    options.colour = Colour::always;
  else if (typed.colour == "never")
    options.colour = Colour::never;
  else if (typed.colour != "auto")
    return fail("--color: " + unknown_word(typed.colour, "choice", {"always", "never", "auto"}));
  if (!typed.follow.empty()) {
    const auto request = parse_follow(typed.follow);
    if (!request) return fail("--follow: " + request.error().message);
    options.follow = *request;
  }
  if (!typed.ladder.empty()) {
    options.ladder = ladder_format_of(typed.ladder);
    if (!options.ladder) return fail("--ladder: " + unknown_word(typed.ladder, "form", {"text", "mermaid", "svg"}));
  }
  const auto story = story_kind_of(typed.story);
  if (!story) return fail("--story: " + unknown_word(typed.story, "story", {"election", "recovery", "bid", "all"}));
  options.story = *story;
  if (!typed.time_limit.empty()) {
    const auto limit = cli::parse_duration(typed.time_limit);
    if (!limit) return fail("--duration (--for): " + limit.error().message);
    if (*limit <= 0s) return fail("--duration (--for) must be greater than zero, e.g. --duration 10s");
    options.time_limit = *limit;
  }
  if (auto recording = understand_recording(typed, options.record); !recording) return recording;
  options.settings.timeout = *cli::parse_timeout(typed.timeout);
  const auto cluster = wire::checked_cluster_name(options.settings.cluster);
  if (!cluster) return fail("--cluster: " + cluster.error().message);
  return {};
}

Result<void> check_together(const SniffOptions& options, const args::Command& app) {
  const auto given = [&app](const char* name) { return app.count(name) > 0; };
  if (options.all_requests && !options.requests) return fail("--all requires --requests");
  if (options.requests) {
    for (const char* other :
         {"--screen", "--diagnose", "--top", "--follow", "--ladder", "--list", "--hex", "--raw", "--lines"})
      if (given(other)) return fail(std::string("--requests cannot be combined with ") + other + "; choose one");
    if (options.filter.is_for_messages())
      return fail(
          "from=, to=, channel=, number= and types such as Ack match only messages; omit --requests, or use "
          "a filter such as node=n1 or type=Bid");
  }
  if (options.screen || options.diagnose) {
    const std::string view = options.screen ? "--screen" : "--diagnose";
    for (const char* other :
         {"--diagnose", "--top", "--follow", "--ladder", "--list", "--hex", "--raw", "--count", "--lines"})
      if (given(other) && other != view) return fail(view + " cannot be combined with " + other + "; choose one");
  }
  if (options.screen && options.jsonl) return fail("--screen cannot print JSON; use --diagnose -o json");
  if (options.screen && options.read == "-")
    return fail("--screen reads keys from the standard input; use --read FILE");
  if (options.diagnose && !options.filter_text.empty()) return fail("--diagnose needs all messages; remove the filter");
  if (options.list && (given("--ladder") || given("--nth")))
    return fail("--list prints every match, while --ladder and --nth draw a single one; choose one");
  const bool tells_stories = options.ladder || options.list;
  if ((options.top ? 1 : 0) + (options.follow ? 1 : 0) + (tells_stories ? 1 : 0) > 1)
    return fail("--top, --follow, --ladder and --list are different views: choose one");
  const bool lines = !options.top && !options.follow && !tells_stories;
  if ((options.hex || options.raw) && !lines)
    return fail("--hex and --raw cannot be combined with --top, --follow, --ladder or --list");
  if (options.hex && options.jsonl)
    return fail("--hex cannot be combined with JSON output; use --raw to include the frame");
  if (options.ladder && options.jsonl)
    return fail("--ladder cannot be combined with JSON output; omit --ladder to get the messages as JSON");
  if ((given("--story") || given("--nth") || given("--out")) && !tells_stories)
    return fail("--story, --nth and --out require --ladder");
  if (options.story == StoryKind::all && (options.list || given("--nth")))
    return fail(
        "--story all draws every matching message in one diagram, so it cannot be combined with --list or --nth");
  if (options.most > 0 && (options.follow || tells_stories))
    return fail("-n cannot be combined with --follow, --ladder or --list; limit them with --duration");
  const auto& record = options.record;
  if (!record.file.empty() && !options.read.empty()) return fail("--record and --read cannot be combined");
  for (const char* name : {"--no-beats", "--rotate-size", "--rotate-every", "--keep"})
    if (given(name) && record.file.empty()) return fail(std::string(name) + " requires --record FILE");
  if (record.most_pieces > 0 && !record.in_pieces()) return fail("--keep requires --rotate-size or --rotate-every");
  if (record.file == "-" && record.in_pieces())
    return fail("cannot rotate a recording on standard output; use --record FILE");
  if (record.file == "-" && options.shows() && options.out.empty())
    return fail("cannot write both the recording and the display to standard output; use --record FILE");
  return {};
}

}  // namespace

bool SniffOptions::shows() const {
  return record.file.empty() || lines || jsonl || hex || raw || quiet || top || follow || ladder || list || screen ||
         diagnose || requests;
}

std::variant<SniffOptions, int> parse_options(int argc, char** argv) {
  SniffOptions options;
  Typed typed;
  args::Command app(kAbout, "gavel-sniff");
  declare(app, options, typed);
  if (const auto stop = app.parse(argc, argv)) return stop->is_error() ? refuse(cli::what_is_wrong(app, *stop)) : 0;
  if (!typed.completion.empty()) {
    if (typed.completion != "bash") return refuse("--completion: " + unknown_word(typed.completion, "shell", {"bash"}));
    std::cout << bash_completion(names_of_options(app));
    return 0;
  }
  options.cluster_options = cli::cluster_options(app);
  auto understood = understand(typed, options);
  if (understood) understood = check_together(options, app);
  if (!understood) return refuse(understood.error().message);
  return options;
}

}  // namespace gavel::sniffer
