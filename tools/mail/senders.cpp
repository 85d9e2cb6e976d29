#include "tools/mail/senders.hpp"

#include <atomic>
#include <thread>
#include <utility>
#include <vector>

#include "client/house/documents/background_filer.hpp"
#include "client/print/advice.hpp"
#include "common/bus/watchdog.hpp"

namespace gavel::mail {
namespace {

/// The further adapters help once the first one has taken this many jobs without a break.
constexpr std::size_t kBacklogJobs = 20;

void help_with_backlog(const std::stop_token& stop, const Options& options, const Templates& templates,
                       const std::atomic<bool>& has_backlog) {
  try {
    auto cluster = cli::need(cli::Cluster::at(options.settings));
    const auto transport = transport_for(options);
    Adapter adapter(options, cluster, templates, *transport);
    for (bool is_busy = false; !stop.stop_requested() && !cli::interrupted();) {
      is_busy = (is_busy || has_backlog) && adapter.step();
      if (!is_busy) adapter.pause();
    }
  } catch (const cli::Failure& failure) {
    log_line("sending with one connection fewer: " + failure.message);
  }
}

}  // namespace

std::unique_ptr<Transport> transport_for(const Options& options) {
  if (!options.smtp.url.empty()) return smtp_transport(options.smtp);
  auto folder = folder_transport(options.folder);
  if (!folder) cli::fail_with(cli::Exit::internal, folder.error().message);
  return *std::move(folder);
}

void run_senders(const Options& options, cli::Cluster& cluster, const Templates& templates, Transport& transport) {
  const documents::BackgroundFiler filer(options.settings, log_line);
  Adapter first(options, cluster, templates, transport);
  std::atomic<bool> has_backlog = false;
  std::vector<std::jthread> others;
  bus::Watchdog::start();
  for (std::size_t taken = 0; !cli::interrupted();) {
    taken = first.step() ? taken + 1 : 0;
    has_backlog = taken >= kBacklogJobs;
    while (has_backlog && others.size() + 1 < options.connections)
      others.emplace_back(
          [&](const std::stop_token& stop) { help_with_backlog(stop, options, templates, has_backlog); });
    if (taken == 0) first.pause();
  }
}

}  // namespace gavel::mail
