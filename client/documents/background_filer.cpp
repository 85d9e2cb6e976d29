#include "client/documents/background_filer.hpp"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <utility>

#include "client/documents/issued_files.hpp"

namespace gavel::documents {
namespace {

constexpr Duration kFilingInterval = 2s;
/// After failures, the interval doubles up to this.
constexpr Duration kLongestFilingInterval = 60s;

/// Returns the first error. An unreachable cluster is not one, because the program's main loop reports it.
std::optional<std::string> store_all(IssuedFiles& files, const std::stop_token& stop) {
  std::optional<std::string> first_error;
  for (const std::string& number : files.unfiled().value_or({})) {
    if (stop.stop_requested()) break;
    const auto stored = files.store(number);
    if (stored) continue;
    if (stored.error().kind == cli::ErrorKind::interrupted) break;
    if (!first_error) first_error = "cannot store the PDF of " + number + ", retrying: " + stored.error().message;
    if (stored.error().kind != cli::ErrorKind::rejected) break;
  }
  return first_error;
}

}  // namespace

BackgroundFiler::BackgroundFiler(const cli::Settings& settings, std::function<void(const std::string&)> log)
    : thread_([settings, write = std::move(log)](const std::stop_token& stop) {
        IssuedFiles files(settings, Access::operator_key);
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any never;
        std::optional<std::string> logged;
        for (Duration interval = kFilingInterval; !stop.stop_requested();) {
          auto error = store_all(files, stop);
          if (error && error != logged) write(*error);
          interval = error ? std::min(2 * interval, kLongestFilingInterval) : kFilingInterval;
          logged = std::move(error);
          never.wait_for(lock, stop, interval, [] { return false; });
        }
      }) {}

}  // namespace gavel::documents
