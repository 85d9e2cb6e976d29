#include "client/house/documents/background_filer.hpp"

#include <algorithm>
#include <condition_variable>
#include <map>
#include <mutex>
#include <utility>

#include "client/house/documents/issued_files.hpp"
#include "client/print/output.hpp"
#include "common/bus/clock.hpp"

namespace gavel::documents {
namespace {

constexpr Duration kFilingInterval = 2s;
/// After failures, the interval doubles up to this.
constexpr Duration kLongestFilingInterval = 60s;
constexpr Duration kFontReportInterval = 10s;
constexpr Duration kFontReportValidity = 5min;

class Filer {
 public:
  Filer(const cli::Settings& settings, std::function<void(const std::string&)> log)
      : files_(settings, Access::operator_key), log_(std::move(log)) {}

  /// Tries each document that has no file. Returns false after an error. An unreachable cluster is not one, because
  /// the program's main loop reports it.
  bool store_all(const std::stop_token& stop) {
    const auto numbers = files_.unfiled();
    if (!numbers) return true;
    const bool retries_fonts = bus::steady_now() >= retry_fonts_at_;
    std::map<std::string, std::string> incomplete;
    std::string first_error;
    bool has_given_up = false;
    for (const std::string& number : *numbers) {
      has_given_up = has_given_up || stop.stop_requested();
      if (const auto known = incomplete_.find(number); known != incomplete_.end() && (has_given_up || !retries_fonts))
        incomplete.insert(*known);
      if (has_given_up || incomplete.contains(number)) continue;
      const auto stored = files_.store(number);
      if (lacks_font(stored)) incomplete[number] = stored.error().message;
      if (stored || lacks_font(stored)) continue;
      if (stored.error().kind == cli::ErrorKind::interrupted) return true;
      if (first_error.empty())
        first_error = "cannot store the PDF of " + number + ", retrying: " + stored.error().message;
      has_given_up = stored.error().kind != cli::ErrorKind::rejected;
    }
    if (retries_fonts) retry_fonts_at_ = bus::steady_now() + kLongestFilingInterval;
    incomplete_ = std::move(incomplete);
    report_missing_fonts();
    if (std::exchange(error_, first_error) != first_error && !first_error.empty()) log_(first_error);
    return first_error.empty();
  }

 private:
  void report_missing_fonts() {
    std::string text;
    if (!incomplete_.empty())
      text = "Gavel neither stores nor attaches the PDF of " + cli::plural(incomplete_.size(), "document") +
             ", because " + incomplete_.begin()->second;
    if (std::exchange(missing_font_, text) != text) {
      if (!text.empty()) log_(text);
      report_at_ = kLongAgo;
    }
    if (bus::steady_now() < report_at_) return;
    // The report is repeated, because its node forgets it at a restart.
    files_.report_missing_font(text, kFontReportValidity);
    report_at_ = text.empty() ? kNever : bus::steady_now() + kFontReportInterval;
  }

  IssuedFiles files_;
  std::function<void(const std::string&)> log_;
  std::map<std::string, std::string> incomplete_;  ///< What each document lacks, by its number.
  TimePoint retry_fonts_at_ = kLongAgo;
  TimePoint report_at_ = kNever;
  std::string missing_font_;
  std::string error_;
};

}  // namespace

BackgroundFiler::BackgroundFiler(const cli::Settings& settings, std::function<void(const std::string&)> log)
    : thread_([settings, write = std::move(log)](const std::stop_token& stop) {
        Filer filer(settings, write);
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any never;
        for (Duration interval = kFilingInterval; !stop.stop_requested();) {
          interval = filer.store_all(stop) ? kFilingInterval : std::min(2 * interval, kLongestFilingInterval);
          never.wait_for(lock, stop, interval, [] { return false; });
        }
      }) {}

}  // namespace gavel::documents
