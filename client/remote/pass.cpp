#include "client/remote/pass.hpp"

#include <filesystem>
#include <iostream>
#include <system_error>
#include <utility>

#include "client/remote/private_file.hpp"
#include "client/remote/saved_cluster.hpp"
#include "client/remote/state_place.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_file.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::cli {
namespace {

/// Loads or generates the user's key pair, which is the same for all clusters.
bus::KeyPair own_pair() {
  const std::string file = state_file("key-pair");
  const auto kept = file.empty() ? std::optional<Bytes>() : read_private(file, "impersonate you");
  if (kept && *kept && (*kept)->size() == keys::kKeyBytes) return keys::own_pair(**kept);
  const Bytes secret = bus::random_bytes(keys::kKeyBytes);
  // A file that cannot be read now may be readable later, so it must not be replaced.
  if (!kept)
    std::cerr << "gavel: " + kept.error().message +
                     "; using a temporary identity, for which your logins are not valid\n";
  else if (!file.empty())
    static_cast<void>(write_private(file, secret));  // If this fails, the next run gets a new identity.
  return keys::own_pair(secret);
}

std::string join_key_file(const std::string& fingerprint) { return state_file("join-" + fingerprint + ".key"); }

}  // namespace

ClusterResult<std::string> save_join_key(const keys::Key& cluster_key) {
  const std::string file = join_key_file(keys::fingerprint(cluster_key.open));
  if (file.empty())
    return fail(ErrorKind::internal, "cannot save the key: set HOME or XDG_STATE_HOME to a directory that you own");
  const auto written = write_private(file, keys::text_of(keys::share_of(cluster_key, keys::Holder::operators)));
  if (!written) return fail(written.error());
  return std::filesystem::absolute(file).string();
}

std::string saved_join_key(const std::string& fingerprint) {
  // The fingerprint may come from a beacon, which anyone can send.
  if (fingerprint.find_first_not_of("0123456789abcdef-") != std::string::npos) return {};
  const std::string file = join_key_file(fingerprint);
  return keys::read_key(file) ? std::filesystem::absolute(file).string() : std::string();
}

std::string accepted_key_file(const Settings& settings) {
  return state_file("cluster-" + credentials_name(settings) + ".pub");
}

ClusterResult<std::optional<keys::Key>> key_for(const Settings& settings) {
  const std::string path = settings.key.empty() ? accepted_key_file(settings) : settings.key;
  std::error_code error;
  if (settings.key.empty() && (path.empty() || !std::filesystem::exists(path, error))) return std::nullopt;
  auto file = keys::read_key(path);
  if (!file && !settings.key.empty()) return fail(ErrorKind::misused, "--key " + file.error().message);
  if (!file)
    return fail(ErrorKind::internal, "cannot load the key that you trusted for cluster '" + settings.cluster +
                                         "': " + file.error().message +
                                         "; remove that file to trust the key again, or specify --key FILE");
  return std::move(file->key);
}

std::optional<bus::Pass> pass_for(const Settings& settings) {
  const auto key = key_for(settings);
  if (key && !*key) return std::nullopt;
  if (key && (*key)->holder != keys::Holder::everybody) return keys::pass_of(**key);
  const auto pair = own_pair();
  return key ? keys::pass_of(**key, pair) : bus::Pass{pair, pair.open, 0};
}

ClusterResult<void> check_key(const Settings& settings) {
  if (const auto key = key_for(settings); !key) return fail(key.error());
  return {};
}

}  // namespace gavel::cli
