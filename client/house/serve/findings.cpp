#include "client/house/serve/findings.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "client/house/serve/supervisor.hpp"
#include "common/base/utf8.hpp"

namespace gavel::serve {
namespace {

fs::path finding_file(const House& house, const std::string& code, const std::string& subject) {
  return findings_folder(house) / (subject.empty() ? code : code + "." + subject);
}

bool finding_has_text(const fs::path& file, const std::string& text) {
  const Descriptor in(::open(file.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
  std::string stored(text.size() + 1, '\0');
  return in && ::read(in.get(), stored.data(), stored.size()) == std::ssize(text) && stored.starts_with(text);
}

}  // namespace

void prepare_findings(const House& house) {
  const fs::path folder = findings_folder(house);
  fs::create_directory(folder);
  fs::permissions(folder, fs::perms::owner_all);
  for (const auto& entry : fs::directory_iterator(folder))
    if (entry.path().filename().string().find('.') != std::string::npos && entry.path() != sent_alerts_copy(house))
      ::unlink(entry.path().c_str());
  give_to(house.user("node"), folder);
}

void raise_finding(const House& house, const char* code, const std::string& text, const std::string& subject) {
  std::string line(utf8_prefix(text, wire::finding::kLongestText));
  std::ranges::replace(line, '\n', ' ');
  const fs::path file = finding_file(house, code, subject);
  if (finding_has_text(file, line)) return;
  // Root also writes here, although the folder belongs to the node's user, so no step may follow a link.
  std::string draft = findings_folder(house) / ".XXXXXX";
  const Descriptor out(::mkostemp(draft.data(), O_CLOEXEC));
  if (out && ::write(out.get(), line.data(), line.size()) == std::ssize(line) && ::fchmod(out.get(), 0644) == 0 &&
      ::rename(draft.c_str(), file.c_str()) == 0)
    return;
  log("serve", "cannot record the finding " + file.string() + ": " + std::generic_category().message(errno) +
                   ". Its text is: " + line);
  if (out) ::unlink(draft.c_str());
  // A full disk still has room for an empty file, whose name gives the node the code.
  const Descriptor empty(::open(file.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
}

bool has_finding(const House& house, const char* code, const std::string& subject) {
  return ::access(finding_file(house, code, subject).c_str(), F_OK) == 0;
}

void clear_finding(const House& house, const char* code, const std::string& subject) {
  ::unlink(finding_file(house, code, subject).c_str());
}

}  // namespace gavel::serve
