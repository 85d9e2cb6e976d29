// status: the whole cluster, asked of every node itself: once, or again and again in the place of the former picture.
#include <unistd.h>

#include <algorithm>
#include <sstream>

#include "client/cli/cluster/narrow_output.hpp"
#include "client/cli/cluster/ring.hpp"
#include "client/cli/cluster/status_rows.hpp"
#include "client/cli/commands.hpp"
#include "client/health/health_findings.hpp"
#include "client/print/rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

struct StatusOptions {
  bool follow = false;
  bool all = false;
  std::string interval = "1s";
};

/// What there is to show of one moment.
struct Picture {
  Sight sight;
  std::vector<GroupView> groups;
  std::vector<Finding> findings;

  explicit Picture(Sight seen)
      : sight(std::move(seen)), groups(groups_in(sight)), findings(findings_in(sight, groups)) {}
  Picture(const Picture&) = delete;
  Picture& operator=(const Picture&) = delete;
};

/// `prefix` is the time of a picture of --follow.
std::string headline(const Picture& picture, bool coloured, const std::string& prefix = {}) {
  const Health worst = worst_of(picture.findings);
  const Ink ink = worst == Health::healthy ? Ink::good : worst == Health::degraded ? Ink::warning : Ink::bad;
  const std::string summary = summary_of(picture.sight, picture.groups, picture.findings);
  return painted(folded_text(prefix + summary, output_width()), ink, coloured);
}

void show_status_tables(const Picture& picture, Output output, bool all) {
  const std::size_t width = output_width();
  Section nodes = nodes_for_people(picture.sight, picture.groups);
  Section groups = groups_for_people(picture.groups, all);
  auto hidden = narrow_table(nodes, {"uptime", "endpoint", "clients", "version", "slots", "leads", "alarms"}, width);
  for (const std::string& heading :
       narrow_table(groups, {"first", "last", "commit", "durable_lag", "remark", "term", "lag"}, width))
    hidden.push_back(heading);
  output.text("\n" + painted("nodes", Ink::strong, output.coloured()));
  output.list(nodes);
  output.text("\n" + painted("groups (members in ring order)", Ink::strong, output.coloured()));
  output.list(groups);
  if (hidden.empty()) return;
  const std::string note = "To also see " + joined(hidden) + ", widen the window or use a pipe.";
  output.text(painted(folded_text(note, width), Ink::faint, output.coloured()));
}

void show_verdict_first(const Picture& picture, Output output, bool all, const std::string& prefix = {}) {
  output.text(headline(picture, output.coloured(), prefix));
  print_findings(output, findings_table(picture.findings), output_width());
  show_status_tables(picture, output, all);
}

/// A terminal scrolls, so only the last lines are sure to stay in view.
void show_verdict_last(const Picture& picture, const Context& context, bool all) {
  Output output = context.output();
  show_status_tables(picture, output, all);
  *context.out << '\n';
  print_findings(output, findings_table(picture.findings), output_width());
  output.text(headline(picture, output.coloured()));
}

std::vector<Section> sections_of(const Picture& picture) {
  Section summary{"summary", {}, {summary_row(picture.sight, picture.groups, picture.findings)}, ""};
  return {std::move(summary),
          nodes_section(picture.sight, picture.groups),
          groups_section(picture.groups),
          rings_section(picture.groups, names_in(picture.sight)),
          healing_section(picture.groups),
          findings_section(picture.findings)};
}

/// Everything as one object.
Row whole(const Picture& picture) {
  Row row = Row::object();
  for (const Section& section : sections_of(picture))
    row[section.name] = section.name == "summary" ? section.rows.front() : Row(section.rows);
  return row;
}

void show_once(Context& context, bool all) {
  const Picture picture(need(look_around(context.cluster())));
  Output output = context.output();
  if (output.for_people() && output_width() != 0)
    show_verdict_last(picture, context, all);
  else if (output.for_people())
    show_verdict_first(picture, output, all);
  else if (output.format() == Format::json)
    output.record(whole(picture), "");
  else
    output.lists(sections_of(picture));
  if (!picture.sight.any_answer())
    fail_with(Exit::no_quorum,
              "no node responded; check that the nodes are running and that this machine can reach them");
}

// ---- --follow -------------------------------------------------------------------------------------------------------

/// Changes when something happens, and not while positions and times just go on.
std::string gist(const Picture& picture) {
  std::string text = summary_of(picture.sight, picture.groups, picture.findings);
  for (const Finding& finding : picture.findings)
    if (finding.kind != "lag") text += "\n" + finding.node + finding.group + finding.what;
  for (const GroupView& group : picture.groups) {
    text += "\n" + group.title + (group.ended ? " ended" : "");
    for (const MemberView& member : group.members) text += " " + member.name + member.role;
  }
  return text;
}

class Following {
 public:
  Following(Context& context, const StatusOptions& options) : context_(context), all_(options.all) {
    if (context.output().for_people() && ::isatty(STDOUT_FILENO) != 0) repainter_.emplace();
  }

  void look() {
    const WallTime now = bus::wall_now();
    auto seen = look_around(context_.cluster(), picture_ ? &picture_->sight : nullptr);
    if (!seen && seen.error().kind == ErrorKind::interrupted) fail_with(seen.error());
    if (!seen) return show_failure(now, seen.error());
    picture_ = std::make_unique<Picture>(*std::move(seen));
    show(now);
  }

 private:
  void show(WallTime now) {
    Output output = context_.output();
    if (!output.for_people()) {
      Row row{{"at", iso(now)}};
      row.update(whole(*picture_));
      return output.line(row, "");
    }
    const std::string gist_now = gist(*picture_);
    if (!repainter_ && gist_now == shown_) return;
    std::ostringstream text;
    show_verdict_first(*picture_, Output(text, Format::table, output.coloured()), all_, moment(now) + "  ");
    draw(text.str());
    shown_ = gist_now;
  }

  /// Nobody tells which nodes there are, and none is known from before.
  void show_failure(WallTime now, const ClusterError& why) {
    Output output = context_.output();
    const Finding finding = no_sight(why);
    if (!output.for_people())
      return output.line(
          {{"at", iso(now)}, {"summary", summary_row(why)}, {"findings", findings_section({finding}).rows}}, "");
    const std::string& what = finding.what;
    if (repainter_ || shown_ != what) draw(folded_text(moment(now) + "  " + what, output_width()) + "\n");
    shown_ = what;
  }

  void draw(const std::string& text) {
    if (repainter_)
      repainter_->show(text);
    else
      std::cout << text << '\n' << std::flush;
  }

  Context& context_;
  bool all_;
  std::unique_ptr<Picture> picture_;
  std::string shown_;
  std::optional<Repainter> repainter_;
};

void follow_status(Context& context, const StatusOptions& options) {
  const auto interval = parse_duration(options.interval);
  if (!interval) fail_with(Exit::usage, "--interval " + interval.error().message);
  constexpr Duration kShortest = 100ms;
  if (*interval < kShortest)
    fail_with(Exit::usage, "--interval " + options.interval + " is too short: use at least 100ms");
  // It goes on when its gateway ends; and a picture that is late shows what was.
  if (!context.made) {
    context.settings.stays = true;
    context.settings.timeout = std::min<Duration>(context.settings.timeout, 1s);
  }
  Following following(context, options);
  for (;;) {
    const TimePoint next = bus::steady_now() + *interval;
    following.look();
    if (!std::cout.flush()) fail_with(Exit::internal, "cannot write to standard output");
    while (bus::steady_now() < next) {
      if (interrupted()) fail_with(Exit::interrupted, "");
      context.cluster().connection().turn(next);
    }
  }
}

}  // namespace

void add_status_command(args::Command& app, Context& context) {
  auto* command = app.add_subcommand("status",
                                     "Show the cluster's nodes, groups, leaders and problems\n\n"
                                     "Examples:\n"
                                     "  gavel status\n"
                                     "  gavel status --follow           refresh the display every second\n"
                                     "  gavel status --follow -o json   print one JSON line every second\n"
                                     "  gavel status -o json            include each node's counters\n\n"
                                     "The command queries every node directly, so it works without a quorum.");
  auto* options = app.keep<StatusOptions>();
  command->add_flag("-f,--follow", options->follow, "Refresh until Ctrl-C (in a pipe, only on changes)");
  command->add_option("--interval", options->interval, "Set the time between refreshes of --follow")
      ->capture_default_str();
  command->add_flag("--all", options->all, "Include observers and closed auctions");
  command->callback(context.deferred(
      [&context, options] { options->follow ? follow_status(context, *options) : show_once(context, options->all); }));
}

}  // namespace gavel::cli
