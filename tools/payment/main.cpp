// `gavel-payment`, the payment service. It runs until SIGTERM or SIGINT. After a stop or a crash, it resumes from its
// journal.
#include <sys/signalfd.h>
#include <unistd.h>

#include <clocale>
#include <csignal>
#include <iostream>

#include "common/base/check.hpp"
#include "common/base/quick_build.hpp"
#include "common/bus/standard_streams.hpp"
#include "common/bus/watchdog.hpp"
#include "common/store/file.hpp"
#include "tools/payment/key.hpp"
#include "tools/payment/log.hpp"
#include "tools/payment/options.hpp"
#include "tools/payment/order_faults.hpp"
#include "tools/payment/service.hpp"

namespace {

using namespace gavel;
using namespace gavel::payment;

/// Returns a descriptor that becomes readable on SIGTERM or SIGINT. Call it before starting threads, which inherit the
/// signal mask.
int end_signals() {
  for (const int ignored : {SIGPIPE, SIGXFSZ, SIGHUP}) std::signal(ignored, SIG_IGN);
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGTERM);
  sigaddset(&set, SIGINT);
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
  const int fd = ::signalfd(-1, &set, SFD_NONBLOCK | SFD_CLOEXEC);
  GAVEL_CHECK(fd >= 0, "the kernel gives a signalfd");
  return fd;
}

/// Writes this process's ID and addresses to payment.json, so that tools can find it.
Result<void> write_card(const std::string& directory, const Service& service) {
  const std::string http = service.http_url().empty() ? "" : R"(", "http": ")" + service.http_url();
  return store::replace_file(
      directory, "payment.json",
      R"({"pid": )" + std::to_string(::getpid()) + R"(, "endpoint": ")" + service.endpoint() + http + "\"}\n");
}

Result<void> check_key_files(const Settings& settings) {
  if (!settings.key.empty())
    if (const auto key = payment_key(settings.key); !key) return fail(key.error().message);
  if (is_stripe_provider(settings.provider))
    if (const auto secrets = stripe::read_secrets(settings); !secrets) return fail(secrets.error().message);
  return {};
}

Result<void> run(const Settings& settings) {
  if (settings.check_config) return check_key_files(settings);
  const int end = end_signals();
  auto service = Service::open(settings);
  if (!service) return tl::unexpected<Error>(service.error());
  if (auto written = write_card(settings.data_directory, **service); !written) return written;
  (*service)->stop_at(end);
  say("serving cluster '" + settings.cluster + "' at " + (*service)->endpoint() + ", " + (*service)->description());
  if (kIsQuickBuild) say(kQuickBuildNotice);
  bus::Watchdog::start();
  while (!(*service)->stopped()) {
    bus::Watchdog::feed();
    if (auto turned = (*service)->turn(bus::steady_now() + 1s); !turned) return turned;
  }
  say("stopped");
  return {};
}

}  // namespace

int main(int argc, char** argv) {
  bus::keep_standard_streams();
  std::setlocale(LC_ALL, "");
  std::setlocale(LC_NUMERIC, "C");
  const auto parsed = parse_options(argc, argv);
  if (const int* code = std::get_if<int>(&parsed)) return *code;
  if (const auto* order = std::get_if<FaultsOrder>(&parsed)) return order_faults(*order);
  const auto ended = run(std::get<Settings>(parsed));
  if (ended) return 0;
  std::cerr << "gavel-payment: " << ended.error().message << '\n';
  return 1;
}
