#include <csignal>
#include <iostream>
#include <thread>

#include "client/house/documents/background_filer.hpp"
#include "client/print/advice.hpp"
#include "client/remote/pass.hpp"
#include "client/remote/service_start.hpp"
#include "common/base/quick_build.hpp"
#include "common/bus/standard_streams.hpp"
#include "common/bus/watchdog.hpp"
#include "tools/mail/senders.hpp"

namespace gavel::mail {
namespace {

template <class T>
T value_or_exit(Result<T> result, cli::Exit code) {
  if (!result) cli::fail_with(code, result.error().message);
  return *std::move(result);
}

void require_sent(const Delivery& delivery, const std::string& what) {
  if (delivery.outcome == Outcome::sent) return;
  cli::fail_with(
      delivery.outcome == Outcome::rejected ? cli::Exit::rejected : cli::Exit::no_quorum,
      what + " was not sent: " + delivery.reason + (delivery.response.empty() ? "" : " (" + delivery.response + ")"));
}

void store_pdfs(const Options& options, cli::Output& output) {
  cli::need(cli::key_for(options.settings));
  cli::catch_interrupts();
  output.line({{"destination", nullptr}}, "gavel-mail stores PDF files, and sends no e-mail");
  std::cout.flush();
  const documents::BackgroundFiler filer(options.settings, log_line);
  for (bus::Watchdog::start(); !cli::interrupted(); std::this_thread::sleep_for(200ms)) bus::Watchdog::feed();
}

void run(const Options& options) {
  cli::Output output(std::cout, options.settings.format);
  if (options.action == Options::Action::alert) {
    require_sent(send_alert_message(options, *transport_for(options)), "the alert");
    return output.record({{"to", options.alert.to}}, options.smtp.url.empty()
                                                         ? "wrote the alert to the folder " + options.folder
                                                         : "sent the alert to " + options.alert.to);
  }
  if (options.action == Options::Action::write_templates) {
    const std::size_t files = value_or_exit(Templates::write_built_in(options.templates), cli::Exit::internal);
    return output.record({{"directory", options.templates}, {"files", files}},
                         "wrote " + cli::plural(files, "template") + " to " + options.templates);
  }
  const auto templates = value_or_exit(Templates::load(options.templates, options.language), cli::Exit::usage);
  if (options.check_config) {
    cli::need(cli::key_for(options.settings));
    return;
  }
  if (options.action == Options::Action::store_pdfs) return store_pdfs(options, output);
  const bool uses_smtp = !options.smtp.url.empty();
  const auto transport = transport_for(options);
  const std::string destination = uses_smtp ? options.smtp.url : options.folder;
  if (options.action == Options::Action::test) {
    require_sent(send_test_message(options, templates, *transport), "the test message");
    return output.record({{"to", options.test_address}, {"destination", destination}},
                         uses_smtp
                             ? destination + " accepted the test message for " + options.test_address
                             : "wrote the test message to the folder " + destination + "; to send it, add --smtp");
  }
  auto cluster = cli::connect_service(cli::Cluster::at, options.settings);
  cli::catch_interrupts();
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
  output.line({{"destination", destination}},
              (uses_smtp ? "gavel-mail sends through " : "gavel-mail writes messages to the folder ") + destination);
  std::cout.flush();
  if (kIsQuickBuild) std::cerr << "gavel-mail: " << kQuickBuildNotice << '\n';
  run_senders(options, cluster, templates, *transport);
}

}  // namespace
}  // namespace gavel::mail

int main(int argc, char** argv) {
  using namespace gavel;
  bus::keep_standard_streams();
  const auto parsed = mail::parse_options(argc, argv);
  if (const int* code = std::get_if<int>(&parsed)) return *code;
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
  try {
    mail::run(std::get<mail::Options>(parsed));
  } catch (const cli::Failure& failure) {
    std::cerr << "gavel-mail: " << cli::harmless(failure.message) << '\n';
    return static_cast<int>(failure.code);
  }
  return 0;
}
