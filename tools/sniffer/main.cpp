// The program `gavel-sniff`: shows what goes over a cluster's bus.
#include <unistd.h>

#include <clocale>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <iostream>
#include <sstream>

#include "client/print/advice.hpp"
#include "client/print/failure.hpp"
#include "client/print/output.hpp"
#include "client/print/paint.hpp"
#include "client/print/rows.hpp"
#include "client/remote/cluster_selection.hpp"
#include "client/remote/connection.hpp"
#include "client/remote/pass.hpp"
#include "client/screen/terminal.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/standard_streams.hpp"
#include "common/keys/inquiry.hpp"
#include "common/keys/key_text.hpp"
#include "tools/sniffer/capture/keeping.hpp"
#include "tools/sniffer/capture/live.hpp"
#include "tools/sniffer/capture/pieces.hpp"
#include "tools/sniffer/capture/recorded.hpp"
#include "tools/sniffer/capture/secrets.hpp"
#include "tools/sniffer/diagnosis/report.hpp"
#include "tools/sniffer/options.hpp"
#include "tools/sniffer/rows/row_printer.hpp"
#include "tools/sniffer/screen/screen_view.hpp"
#include "tools/sniffer/sniffing.hpp"
#include "tools/sniffer/view/descriptor_buffer.hpp"
#include "tools/sniffer/view/lines.hpp"
#include "tools/sniffer/view/out_file.hpp"
#include "tools/sniffer/view/top.hpp"

namespace {

using namespace gavel;
using namespace gavel::sniffer;

constexpr Duration kTickEvery = 100ms;
/// A diagnosis prefers losing messages to reading old ones.
constexpr int kDiagnosisQueue = 2000;

bool wants_colour(Colour colour, int fd) {
  return colour == Colour::automatic ? cli::wants_colour(fd) : colour == Colour::always;
}

/// For a terminal that does not tell.
constexpr std::size_t kUsualRows = 24;
std::size_t rows_of(int fd) {
  const auto rows = cli::terminal_extent(fd).rows;
  return rows > 0 ? rows : kUsualRows;
}

std::unique_ptr<View> make_view(const SniffOptions& options, int fd, std::ostream& out, Sniffing& sniffing) {
  const Names& names = sniffing.names();
  const bool colour = wants_colour(options.colour, fd);
  if (options.diagnose) return make_report(out, names, options.jsonl);
  if (options.screen)
    return make_screen(names, sniffing.cluster(),
                       options.read.empty() ? "cluster " + options.settings.cluster
                                            : std::filesystem::path(options.read).filename().string(),
                       options.filter_text, colour);
  const auto terminal = cli::terminal_extent(fd);
  if (options.requests)
    return make_row_printer(out, names,
                            {.filter = options.filter,
                             .with_routine = options.all_requests,
                             .jsonl = options.jsonl,
                             .colour = colour,
                             .columns = terminal.columns,
                             .most = options.most});
  // A filter on the contents of a request can judge it only after its batch has revealed the command.
  const auto picks = [&sniffing, needs_command = options.filter.looks_inside()](const Seen& seen) {
    return !(needs_command && seen.lane == Lane::client && seen.command.empty()) && sniffing.wants(seen);
  };
  if (options.follow) {
    FollowOptions follow;
    follow.jsonl = options.jsonl;
    follow.colour = colour;
    follow.width = terminal.columns;
    // All of a request's way, whatever lanes and nodes it takes: the filters only say which request.
    follow.picks = picks;
    return make_follow(out, names, *options.follow, follow);
  }
  if (options.ladder || options.list) {
    LadderOptions ladder;
    ladder.story = options.story;
    ladder.format = options.ladder.value_or(LadderFormat::text);
    ladder.nth = options.nth;
    ladder.list = options.list;
    ladder.jsonl = options.jsonl;
    ladder.width = terminal.columns;
    ladder.colour = colour;
    ladder.picks = picks;
    return make_ladder(out, names, ladder);
  }
  if (options.top) {
    TopOptions top;
    top.jsonl = options.jsonl;
    top.colour = colour;
    if (::isatty(fd) == 1) top.rows = [fd] { return rows_of(fd); };
    return make_top(out, names, std::move(top));
  }
  return make_lines(out, names, {options.jsonl, colour, options.hex, options.raw});
}

/// Where the view writes: the standard output, or memory, for a file that is to be there only once it is whole.
class Sink {
 public:
  explicit Sink(const std::string& file)
      : file_(file), out_(file.empty() ? static_cast<std::streambuf*>(&standard_output_) : &memory_) {}

  /// None, if it is a file.
  int fd() const { return file_.empty() ? STDOUT_FILENO : -1; }
  std::ostream& out() { return out_; }
  /// Whether somebody still reads. Throws if it cannot be written for another reason.
  bool flush() {
    if (!file_.empty()) return true;
    out_.flush();
    const int error = standard_output_.error();
    if (error != 0 && error != EPIPE && error != EINTR)
      cli::fail_with(cli::Exit::internal, std::string("cannot write to the standard output: ") + std::strerror(error));
    return error == 0;
  }
  /// The file, if there is anything to be in it.
  Result<void> finish() {
    if (file_.empty() || memory_.str().empty()) return {};
    return write_out_file(file_, memory_.str());
  }

 private:
  const std::string file_;
  DescriptorBuffer standard_output_{STDOUT_FILENO};
  std::stringbuf memory_;
  std::ostream out_;
};

void check_out(const SniffOptions& options) {
  if (options.out.empty()) return;
  for (const std::string* recording : {&options.read, &options.record.file}) {
    if (recording->empty() || *recording == "-") continue;
    bool is_recording = same_file(options.out, *recording);
    for (const Piece& piece : pieces_of(*recording)) is_recording = is_recording || same_file(options.out, piece.name);
    if (is_recording)
      cli::fail_with(cli::Exit::usage, "--out " + options.out + ": that is the recording; choose another name");
  }
  if (const auto possible = check_out_file(options.out); !possible)
    cli::fail_with(cli::Exit::usage, "--out: " + possible.error().message);
}

void require(const Result<void>& written) {
  if (!written)
    cli::fail_with(cli::interrupted() ? cli::Exit::interrupted : cli::Exit::internal, written.error().message);
}

/// Nodes do not let others listen.
void check_operators_key(const cli::Settings& settings) {
  const auto key = cli::need(cli::key_for(settings));
  if (key && key->holder != keys::Holder::operators && key->holder != keys::Holder::nodes)
    cli::fail_with(cli::Exit::not_authorised,
                   "--key " + settings.key + " is " + keys::what_is(key->holder) +
                       "; sniffing requires the operator key: gavel cluster keygen --from cluster.key --operator FILE");
}

/// Whether it is for want of their key that nothing came from these publishers.
void check_key_of_nodes(const cli::Settings& settings, const std::vector<std::string>& publishers) {
  constexpr int kPortsBefore = 2;
  std::vector<std::string> gateways;
  for (const auto& endpoint : publishers)
    if (const auto at = bus::parse_endpoint(endpoint))
      gateways.push_back(bus::to_endpoint({at->host, static_cast<std::uint16_t>(at->port - kPortsBefore)}));
  const auto theirs = keys::ask_distant_nodes_for_key(settings.cluster, gateways, cli::measured_round_trip()).key;
  const auto ours = cli::need(cli::key_for(settings));
  if (theirs && !(ours && ours->open == theirs->open))
    cli::fail_with(cli::Exit::not_authorised, "cluster '" + settings.cluster + "' has the key " +
                                                  keys::fingerprint(theirs->open) +
                                                  "; sniffing requires its operator key: --key ops.key");
}

/// `waited`: for as long as the options say, and not only until somebody wanted an end.
[[noreturn]] void say_nobody_is_there(const SniffOptions& options, const Live& live, bool waited) {
  const auto tried = live.endpoints();
  check_key_of_nodes(options.settings, {tried.begin(), tried.end()});
  std::string said = tried.empty() ? "no node of cluster '" + options.settings.cluster + "' was found"
                                   : "no traffic of cluster '" + options.settings.cluster + "' came from " +
                                         cli::joined({tried.begin(), tried.end()});
  if (waited) said += " in " + cli::print(options.settings.timeout);
  if (!live.others().empty())
    said += "; other clusters are: " + cli::joined({live.others().begin(), live.others().end()}) +
            " (choose one with --cluster NAME)";
  else if (tried.empty())
    said += "; check that a node is running and that the beacon options match, or use --node HOST:PORT";
  else
    said += options.settings.nodes.empty()
                ? "; check that this machine can reach that address"
                : "; check that a node runs there. --node takes the client port, which is two lower";
  cli::fail_with(cli::Exit::no_quorum, said + "\ngavel-sniff: " + options.settings.search_note);
}

Result<void> take_without_secrets(Sniffing& sniffing, const Capture& capture) {
  auto blanked = capture.channel == Channel::published ? without_secrets(capture.payload) : std::nullopt;
  return blanked ? sniffing.take({capture.at, capture.channel, capture.topic, *std::move(blanked)})
                 : sniffing.take(capture);
}

/// Until it is over, somebody interrupts, or nobody reads any more.
void sniff_live(const SniffOptions& options, Sniffing& sniffing, Live& live, Sink& sink) {
  const TimePoint give_up = bus::steady_now() + options.settings.timeout;
  Result<void> written;
  const std::function<void(const Capture&)> take = [&](const Capture& capture) {
    if (written) written = take_without_secrets(sniffing, capture);
  };
  while (!sniffing.over() && !cli::interrupted()) {
    Duration wait = options.screen ? kReadKeysEvery : kTickEvery;
    if (const auto end = sniffing.ends_at()) wait = std::clamp(*end - bus::wall_now(), Duration(0), wait);
    live.turn(bus::steady_now() + wait, take);
    if (written) written = sniffing.flush();
    require(written);
    sniffing.tick(bus::wall_now());
    if (!sink.flush()) break;
    if (sniffing.nodes_heard() == 0 && bus::steady_now() >= give_up) say_nobody_is_there(options, live, true);
  }
  // What was checked is nothing then, and nothing is not well.
  if ((options.check || options.diagnose) && sniffing.nodes_heard() == 0) say_nobody_is_there(options, live, false);
}

/// All names of a recording, so that its first messages have those that were learnt after them. Only of a file: what
/// comes through a pipe can be read once.
void learn_names_in(const std::string& name, Sniffing& sniffing) {
  if (name == "-" || (std::filesystem::exists(name) && !std::filesystem::is_regular_file(name))) return;
  auto recording = Recorded::open(name);
  if (!recording) return;
  while (const auto capture = recording->next())
    if (capture->channel == Channel::names && capture->topic.empty()) sniffing.learn_names(capture->payload);
}

/// False: the recording is damaged.
bool sniff_recorded(Recorded& recording, Sniffing& sniffing, Sink& sink) {
  while (!sniffing.over() && !cli::interrupted()) {
    const auto capture = recording.next();
    for (const std::string& problem : recording.take_problems())
      std::cerr << "gavel-sniff: " << cli::harmless(problem) << '\n';
    if (!capture) break;
    if (sniffing.pace(capture->at) && !sink.flush()) return true;
    require(take_without_secrets(sniffing, *capture));
  }
  return !recording.damaged();
}

Recorded open_recording(const std::string& name) {
  auto opened = Recorded::open(name);
  if (opened) return *std::move(opened);
  if (cli::interrupted()) cli::fail_with(cli::Exit::interrupted, "interrupted while waiting for the recording");
  cli::fail_with(opened.error().why == Unreadable::missing ? cli::Exit::not_found : cli::Exit::usage,
                 cli::harmless(opened.error().message));
}

std::string name_of(StoryKind story) {
  switch (story) {
    case StoryKind::election:
      return "election";
    case StoryKind::recovery:
      return "recovery";
    case StoryKind::bid:
      return "bid";
    case StoryKind::all:
      break;
  }
  return "story";
}

/// What a view that ends by itself waits for; nothing if it shows whatever comes.
std::string wanted_by(const SniffOptions& options) {
  if (options.follow)
    return options.follow->next
               ? "the next command"
               : "request " + std::to_string(options.follow->session.value) + "/" + print(options.follow->number);
  if (!options.ladder || options.story == StoryKind::all) return {};
  return "the next " + name_of(options.story) + (options.nth > 1 ? ", number " + std::to_string(options.nth) : "");
}

std::string not_seen(const SniffOptions& options) {
  if (options.follow) return "no such request was seen";
  if (options.story == StoryKind::all) return "no message matched the filters";
  if (options.nth > 1)
    return name_of(options.story) + " number " + std::to_string(options.nth) +
           " was not seen; use --list to see how many there are";
  return "no " + name_of(options.story) + " was seen";
}

int run(const SniffOptions& options) {
  check_out(options);
  if (options.screen && !screen::is_available())
    cli::fail_with(cli::Exit::usage, "--screen needs a terminal; in a script, use --requests or --diagnose");
  std::optional<Recorded> recording;
  if (!options.read.empty()) recording.emplace(open_recording(options.read));
  const bool records_only = !options.record.file.empty() && !options.shows();
  const bool diagnoses = options.screen || options.diagnose;

  SniffingOptions how;
  how.cluster = recording ? recording->head().cluster : options.settings.cluster;
  how.quiet = options.quiet;
  how.watches = options.check || !(records_only || diagnoses);
  how.most = options.requests ? 0 : options.most;
  how.time_limit = options.time_limit;
  how.filters = !diagnoses && !options.requests && !options.follow &&
                !((options.ladder || options.list) && options.story == StoryKind::bid);
  how.colours_messages = wants_colour(options.colour, STDERR_FILENO);
  const bool only_diagnoses = diagnoses && !options.check && options.record.file.empty();
  std::ostream discarded(nullptr);
  Sniffing sniffing(std::move(how), std::make_unique<Filter>(options.filter), only_diagnoses ? discarded : std::cerr);
  Sink sink(options.out);
  if (!records_only) sniffing.show_in(make_view(options, sink.fd(), sink.out(), sniffing));
  if (!options.record.file.empty()) {
    auto kept = Keeping::open(options.record, {options.settings.cluster, bus::wall_now()});
    if (!kept) cli::fail_with(cli::Exit::usage, kept.error().message);
    sniffing.record_in(*std::move(kept));
  }

  bool whole = true;
  if (recording) {
    learn_names_in(options.read, sniffing);
    whole = sniff_recorded(*recording, sniffing, sink);
  } else {
    check_operators_key(options.settings);
    Live live(options.settings, only_diagnoses ? kDiagnosisQueue : bus::SubscriberOptions().queue);
    if (const auto wanted = wanted_by(options); !wanted.empty())
      std::cerr << "gavel-sniff: waiting for " << wanted << " …" << std::endl;
    sniff_live(options, sniffing, live, sink);
  }
  sniffing.end_view();
  sink.flush();
  if (sniffing.told_anything()) require(sink.finish());
  require(sniffing.end());
  if (whole && options.check && sniffing.nodes_heard() == 0)
    cli::fail_with(cli::Exit::no_quorum, "the recording contains no messages from nodes, so nothing was checked");
  if (whole && !sniffing.told_anything()) {
    if (cli::interrupted()) return static_cast<int>(cli::Exit::interrupted);
    if (options.diagnose)
      cli::fail_with(
          cli::Exit::no_quorum,
          "a diagnosis needs more than 3s of heartbeats; listen or record for longer, and without --no-beats");
    cli::fail_with(cli::Exit::not_found, not_seen(options));
  }
  return !whole || sniffing.found_fault() || (options.check && sniffing.violations() > 0)
             ? static_cast<int>(cli::Exit::internal)
             : 0;
}

}  // namespace

int main(int argc, char** argv) {
  gavel::bus::keep_standard_streams();
  std::setlocale(LC_ALL, "");
  // Output goes to pipes and programs too: numbers look the same everywhere.
  std::setlocale(LC_NUMERIC, "C");
  auto parsed = parse_options(argc, argv);
  if (const int* code = std::get_if<int>(&parsed)) return *code;
  cli::catch_interrupts();
  std::signal(SIGPIPE, SIG_IGN);  // whoever reads may go; a recording goes on to its end
  try {
    auto& options = std::get<SniffOptions>(parsed);
    if (options.read.empty()) cli::need(cli::select_cluster(options.settings, options.cluster_options, "gavel-sniff"));
    return run(options);
  } catch (const cli::Failure& failure) {
    std::cerr << "gavel-sniff: " << failure.message << '\n';
    return static_cast<int>(failure.code);
  } catch (const std::exception& error) {
    std::cerr << "gavel-sniff: internal error: " << error.what() << '\n';
    return static_cast<int>(cli::Exit::internal);
  }
}
