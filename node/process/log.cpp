#include "node/process/log.hpp"

#include <array>

#include "common/hosting/note_level.hpp"
#include "node/process/settings/settings.hpp"

namespace gavel::node {
namespace {

constexpr std::array<std::string_view, 26> kKinds{
    "suspected",     "stalled",       "candidate",          "token_sent",     "token_passed",
    "swallowed",     "promised",      "token_home",         "asked_directly", "recovering",
    "adopted",       "elected",       "election_failed",    "stepped_down",   "followed",
    "cut",           "ordered",       "committed",          "configured",     "handing_over",
    "handed_over",   "snapshot_made", "snapshot_installed", "repaired",       "diverged",
    "storage_failed"};
static_assert(static_cast<std::size_t>(order::NoteKind::storage_failed) + 1 == kKinds.size());

}  // namespace

Log::Log(const Settings& settings)
    : Logger("gavel-node", log_level_of(settings.log_level).value_or(LogLevel::info), settings.log_json) {}

void Log::note(const host::NodeNote& note, const std::string& group_name) {
  const auto level = note.warns ? LogLevel::warn : note.kind ? hosting::note_level(*note.kind) : LogLevel::info;
  const auto kind = note.kind ? kKinds[static_cast<std::size_t>(*note.kind)] : std::string_view();
  const std::string group = note.group ? std::to_string(note.group.value) : std::string();
  remember((group.empty() ? "" : "group " + group + ": ") + std::string(kind) + " " + note.text);
  write({level, note.text, kind, group, group_name, note.term});
}

}  // namespace gavel::node
