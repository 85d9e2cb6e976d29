#include "client/house/serve/store_setting.hpp"

#include <sys/vfs.h>

#include <algorithm>
#include <array>

#include "client/house/serve/programs.hpp"
#include "common/bus/clock.hpp"
#include "common/requests/directory.hpp"

namespace gavel::serve {
namespace {

// The first retry is early, because a move also fails if the first upload creates the default store at the same time.
constexpr Duration kFirstStoreMoveRetry = 5s;
constexpr Duration kLongestStoreMoveRetry = 10min;
constexpr Duration kStoreMoveStagger = 4s;

std::string wanted_store(const Config& config) {
  std::string address = config["files.store"];
  while (address.size() > 1 && address.ends_with('/')) address.pop_back();
  return address;
}

bool is_default_store(const files::Location& store) {
  const std::string parent = fs::path(store.address).parent_path();
  return parent.ends_with("/data/node-files") || parent.ends_with("/data/node/files");
}

/// FUSE is not listed, because it also serves local disks. The folder need not exist yet.
bool is_on_network_file_system(fs::path folder) {
  // NFS, CIFS, SMB2, CephFS, GFS2, OCFS2, Lustre and GPFS.
  constexpr std::array<std::uint32_t, 8> kTypes{0x6969,     0xFF534D42, 0xFE534D42, 0x00C36400,
                                                0x01161970, 0x7461636F, 0x0BD00BD0, 0x47504653};
  struct statfs status {};
  for (; ::statfs(folder.c_str(), &status) != 0; folder = folder.parent_path())
    if (!folder.has_relative_path()) return false;
  return std::ranges::count(kTypes, static_cast<std::uint32_t>(status.f_type)) > 0;
}

}  // namespace

std::string s3_credentials(const Config& config) {
  if (!config.has("files.access-key")) return {};
  const auto pair = [&config](const std::string& prefix) {
    return "AWS_ACCESS_KEY_ID=" + config[prefix + "access-key"] +
           "\nAWS_SECRET_ACCESS_KEY=" + config[prefix + "secret-key"] + '\n';
  };
  std::string text = pair(config.has("files.former-access-key") ? "files.former-" : "files.");
  if (const std::string store = wanted_store(config); store.starts_with("http"))
    text += '[' + store + "]\n" + pair("files.") + "AWS_REGION=" + config["files.region"] + '\n';
  return text;
}

void require_store_for_machines(const House& house, cli::Cluster& cluster, bool store_is_shared) {
  const auto store = cli::need(cluster.call(directory::AskFileStore{})).setting.current;
  const std::string wanted = wanted_store(house.config);
  const auto refuse = [](const std::string& step) {
    fail_with(Exit::rejected,
              "cannot invite a machine: photographs and documents would be stored only on this one, and be lost with "
              "its disk. " +
                  step);
  };
  const std::string move = "Set files.store in " + house.settings_file().string() +
                           " to an S3 bucket, or to a folder that all machines mount, and restart gavel serve";
  if (store ? is_default_store(*store) : wanted.empty())
    refuse(wanted.empty() ? move : "Wait until the files have moved to " + wanted + "; see gavel files status");
  const std::string address = store ? store->address : wanted;
  if (address.starts_with('/') && !store_is_shared && !is_on_network_file_system(address))
    refuse(move + ". The store " + cli::harmless(address) +
           " is not on a known network file system. If every machine mounts it at that path, add --store-is-shared");
}

void StoreMove::turn(bool goes_first) {
  const TimePoint now = bus::steady_now();
  if (now < check_at_) return;
  // A failure leaves the agent time for its other work.
  check_at_ = now + 1min;
  if (!is_needed()) {
    check_at_ = kNever;
    return;
  }
  if (own_turn_at_ == kNever) own_turn_at_ = now + delay_of_this_machine();
  check_at_ = now < retry_at_ ? now + 5s : now;
  if ((goes_first || now >= own_turn_at_) && now >= retry_at_ && !supervisor_.has(kStoreMoveJob)) start();
}

bool StoreMove::is_needed() {
  const std::string wanted = wanted_store(house_.config);
  const files::Setting store = cli::need(cluster_.call(directory::AskFileStore{})).setting;
  const bool is_current = store.current && store.current->address == wanted;
  const fs::path record = house_.data() / "applied-file-store";
  const bool has_record = fs::exists(record);
  const bool is_applied = has_record && read_file(record) == wanted + '\n';
  if (!wanted.empty() && !is_current) {
    // A machine without a record has just joined or been upgraded, so its value may be older than the cluster's.
    if (!store.current || (has_record ? !is_applied : is_default_store(*store.current))) return true;
    log(kStoreMoveJob, "the files stay in " + cli::harmless(store.current->address) + ", although files.store is " +
                           wanted + ". Correct house.toml, or run: gavel files move " + wanted);
  }
  if (!is_applied) write_file(record, wanted + '\n');
  return is_current && store.former;
}

Duration StoreMove::delay_of_this_machine() {
  const std::string name = house_.config["machine.name"];
  const auto nodes = cli::need(cluster_.nodes());
  return kStoreMoveStagger * std::ranges::count_if(nodes, [&name](const auto& node) { return node.name <= name; });
}

void StoreMove::start() {
  const Config& config = house_.config;
  Program move =
      operator_command(house_, kStoreMoveJob, {"files", "move", config["files.store"], "--on", config["machine.name"]});
  if (!config["files.store"].starts_with('/')) move.add({"--region", config["files.region"]});
  move.on_exit = [this](int code) {
    retry_delay_ = std::clamp(2 * retry_delay_, kFirstStoreMoveRetry, kLongestStoreMoveRetry);
    retry_at_ = bus::steady_now() + retry_delay_;
    check_at_ = kLongAgo;
    if (code != 0) log(kStoreMoveJob, "failed; retrying in " + std::to_string(retry_delay_ / 1s) + " seconds");
    return false;
  };
  supervisor_.start(std::move(move));
}

}  // namespace gavel::serve
