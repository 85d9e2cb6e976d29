#include "node/services/file_setting.hpp"

#include <utility>

namespace gavel::files {

directory::Reply change(Setting& setting, const directory::SetFileStore& command) {
  using directory::Refusal;
  using directory::Refused;
  if (command.revision != setting.revision)
    return Refused{Refusal::conflict, "the file store was changed at the same time; check it with gavel files status"};
  const Location& to = command.current;
  if (const auto problem = problem_with(to); !problem.empty()) return Refused{Refusal::bad_text, problem};
  const Bytes& secret = command.secret.empty() ? setting.secret : command.secret;
  if (to.id.empty() || to.id.size() > directory::kMaxText || secret.size() != kSecretBytes)
    return Refused{Refusal::bad_text, "a file store needs an ID and a secret; set it up with gavel files move"};
  if (command.former && (command.former != setting.current || setting.former || command.former->id == to.id))
    return Refused{Refusal::conflict, "files can move only from the current store to another, one move at a time"};
  setting = {setting.revision + 1, to, command.former, secret};
  return without_secret(setting);
}

bool is_valid(const Setting& setting) {
  if (!setting.current) return !setting.former && setting.secret.empty();
  return problem_with(*setting.current).empty() && (!setting.former || problem_with(*setting.former).empty()) &&
         setting.secret.size() == kSecretBytes;
}

directory::FileStoreNow without_secret(Setting setting) {
  setting.secret.clear();
  return {std::move(setting)};
}

}  // namespace gavel::files
