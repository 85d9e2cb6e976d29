// A timeout or an I/O error is reported as what it is, never as the user's mistake, as corruption or as success.
#include <sys/resource.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <sstream>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/terminal/shell.hpp"
#include "client/remote/chat_secret.hpp"
#include "client/remote/pass.hpp"
#include "client/remote/private_file.hpp"
#include "client/remote/rooms.hpp"
#include "client/remote/state_place.hpp"
#include "common/keys/key_file.hpp"
#include "tests/terminal/scripted_gateway.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::cli::internal_failures {
namespace {

constexpr GroupId kGroup{7};

Settings settings_for(const ScriptedGateway& gateway) {
  Settings settings;
  settings.cluster = ScriptedGateway::kCluster;
  settings.nodes = {gateway.address()};
  settings.timeout = 1s;
  return settings;
}

Failure failure_in(const std::function<void()>& action) {
  try {
    action();
  } catch (const Failure& failure) {
    return failure;
  }
  return {Exit::ok, ""};
}

/// Runs a command and discards its standard output.
Failure run_command(const Settings& settings, const std::string& command) {
  Context context;
  context.settings = settings;
  args::Command app;
  add_commands(app, context);
  REQUIRE_FALSE(app.parse(split_words(command).value()));
  std::ostringstream discarded;
  auto* const standard_output = std::cout.rdbuf(discarded.rdbuf());
  auto failure = failure_in(context.action);
  std::cout.rdbuf(standard_output);
  return failure;
}

Bytes from_directory(const directory::Answer& answer) { return wire::encode_any(answer); }

/// The directory knows no such auction, and then stops responding.
std::optional<Bytes> sales_time_out(const wire::Call& call, const std::string& /*own_endpoint*/) {
  if (wire::claimed_kind(call.body) != directory::AskAuction::kKind) return std::nullopt;
  return from_directory(directory::Refused{directory::Refusal::unknown_auction, "there is no auction 'winter'"});
}

/// One node hosts lot-7 and shop/products. It responds to everything except reads of its own replica.
std::optional<Bytes> replica_times_out(const wire::Call& call, const std::string& own_endpoint) {
  if (call.kind == wire::CallKind::mark) return Bytes();
  if (call.group != kDirectoryGroup) {
    if (call.kind == wire::CallKind::local) return std::nullopt;
    return wire::encode_any(auction::Answer(auction::Summary{}));
  }
  if (wire::claimed_kind(call.body) == directory::AskNodes::kKind) {
    directory::NodeRecord node;
    node.uid = ScriptedGateway::kUid;
    node.name = "n1";
    node.endpoints.client = own_endpoint;
    return from_directory(directory::Nodes{{node}});
  }
  if (wire::claimed_kind(call.body) == directory::AskStanding::kKind) {
    directory::StandingGroup products;
    products.name = "shop/products";
    products.service = ServiceKind::products;
    products.group = kGroup;
    return from_directory(directory::Standing{{products}});
  }
  directory::AuctionAnswer found;
  found.auction.id = "lot-7";
  found.auction.group = kGroup;
  return from_directory(found);
}

wire::StatusReport report_of_only_replica() {
  wire::GroupStatus group;
  group.group = kGroup;
  group.role = wire::Role::leader;
  group.leader = ScriptedGateway::kUid;
  group.config.voters = {ScriptedGateway::kUid};
  group.marks = {{ScriptedGateway::kSlot, Digest{77}}};
  wire::StatusReport report;
  report.node = ScriptedGateway::kUid;
  report.groups = {group};
  return report;
}

/// Lowers one of the process's resource limits while it exists.
class LoweredLimit {
 public:
  using Resource = decltype(RLIMIT_FSIZE);
  LoweredLimit(Resource resource, rlim_t value) : resource_(resource), handler_(std::signal(SIGXFSZ, SIG_IGN)) {
    ::getrlimit(resource, &before_);
    const rlimit lowered{value, before_.rlim_max};
    ::setrlimit(resource, &lowered);
  }
  ~LoweredLimit() {
    ::setrlimit(resource_, &before_);
    static_cast<void>(std::signal(SIGXFSZ, handler_));
  }
  LoweredLimit(const LoweredLimit&) = delete;
  LoweredLimit& operator=(const LoweredLimit&) = delete;

 private:
  Resource resource_;
  void (*handler_)(int);
  rlimit before_{};
};

/// Replaces the user's state directory with an empty one while it exists.
class EmptyStateHome {
 public:
  EmptyStateHome() {
    if (const char* before = std::getenv("XDG_STATE_HOME")) before_ = before;
    ::setenv("XDG_STATE_HOME", directory_.path().c_str(), 1);
  }
  ~EmptyStateHome() { before_ ? ::setenv("XDG_STATE_HOME", before_->c_str(), 1) : ::unsetenv("XDG_STATE_HOME"); }
  EmptyStateHome(const EmptyStateHome&) = delete;
  EmptyStateHome& operator=(const EmptyStateHome&) = delete;

 private:
  store::Directory directory_;
  std::optional<std::string> before_;
};

}  // namespace

TEST_CASE("terminal: a sale whose lookup times out is not reported as missing") {
  const ScriptedGateway gateway(sales_time_out);
  const Settings settings = settings_for(gateway);
  auto cluster = need(Cluster::at(settings));
  CHECK(failure_in([&] { need(cluster.group("winter")); }).code == Exit::no_quorum);
  CHECK(failure_in([&] { need(find_room(cluster, "winter", false)); }).code == Exit::no_quorum);
}

TEST_CASE("terminal: a replica whose check times out neither agrees nor differs") {
  const ScriptedGateway gateway(replica_times_out, report_of_only_replica());
  for (const char* command : {"cluster verify lot-7", "cluster verify shop/products"}) {
    INFO(command);
    const Failure failure = run_command(settings_for(gateway), command);
    CHECK(failure.code == Exit::no_quorum);
    CHECK_THAT(failure.message, Catch::Contains("only 0 of 1 voters could be checked"));
  }
  CHECK_THAT(run_command(settings_for(gateway), "cluster replicas lot-7").message,
             Catch::Contains("no complete history came from n1"));
}

TEST_CASE("terminal: a backup that cannot be opened for lack of file descriptors is not reported as missing") {
  const store::Directory directory;
  const std::string file = directory.path() + "/backup.gavel";
  // This check must come first. UBSan opens a pipe when it first meets a type, and reports an error if it cannot.
  CHECK(failure_in([&] { read_archive(file); }).code == Exit::not_found);

  write_archive(file, {"house", {1}, {}});
  const Failure failure = failure_in([&] {
    const LoweredLimit limit(RLIMIT_NOFILE, 0);
    read_archive(file);
  });
  CHECK(failure.code == Exit::internal);
}

TEST_CASE("terminal: a private file that is written only in part reports the cause") {
  const store::Directory directory;
  const Failure failure = failure_in([&] {
    const LoweredLimit limit(RLIMIT_FSIZE, 4);
    need(write_private(directory.path() + "/secret", "more than four bytes"));
  });
  CHECK_THAT(failure.message, Catch::Contains(std::strerror(EFBIG)));
}

TEST_CASE("terminal: a chat identity that cannot be read is not reported as corrupt") {
  const store::Directory unreadable;
  const Failure failure = failure_in([&] { need(secret_kept_in(unreadable.path())); });
  CHECK_THAT(failure.message, Catch::Contains(std::strerror(EISDIR)) && !Catch::Contains("rm "));
}

TEST_CASE("terminal: a key pair that cannot be read is not replaced") {
  const EmptyStateHome home;
  const Settings settings;
  const auto key = keys::key_from(Bytes(keys::kKeyBytes, 'k'), 1);
  REQUIRE(keys::write_key(accepted_key_file(settings), keys::share_of(key, keys::Holder::everybody)));
  const std::string file = state_file("key-pair");
  std::filesystem::create_symlink(file, file);
  CHECK(pass_for(settings));
  CHECK(std::filesystem::is_symlink(file));
}

TEST_CASE("terminal: a corrupt trusted key is no usage error, but a bad --key is") {
  const EmptyStateHome home;
  Settings settings;
  store::write_file(accepted_key_file(settings), "rubbish");
  CHECK(failure_in([&] { need(check_key(settings)); }).code == Exit::internal);
  settings.key = accepted_key_file(settings);
  CHECK(failure_in([&] { need(check_key(settings)); }).code == Exit::usage);
}

}  // namespace gavel::cli::internal_failures
