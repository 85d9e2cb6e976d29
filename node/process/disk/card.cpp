#include "node/process/disk/card.hpp"

#include <unistd.h>

#include <charconv>
#include <nlohmann/json.hpp>

#include "common/base/print.hpp"
#include "common/base/version.hpp"
#include "node/process/disk/whole_file.hpp"
#include "node/process/node_name.hpp"
#include "node/process/settings/settings.hpp"

namespace gavel::node {
namespace {

nlohmann::ordered_json as_object(const bus::Endpoints& at) {
  return {{"client", at.client}, {"peer", at.peer}, {"pub", at.pub}};
}

/// The host and port for clients in a result of as_object(). Both are empty if it is invalid.
bus::HostAndPort client_address_in(const nlohmann::ordered_json& endpoints) {
  if (!endpoints.contains("client") || !endpoints["client"].is_string()) return {};
  const auto endpoint = endpoints["client"].get<std::string>();
  return bus::parse_host(endpoint.substr(endpoint.rfind('/') + 1)).value_or(bus::HostAndPort{});
}

}  // namespace

std::string as_json(const Card& card) {
  nlohmann::ordered_json out{
      {"uid", hex(card.uid.value)},
      {"name", card.name},
      {"cluster", card.cluster},
      {"pid", ::getpid()},
      {"version", kVersion},
      {"durability", card.durable ? "fsync" : "memory"},
      {"endpoints", as_object(card.endpoints)},
  };
  if (card.bound != card.endpoints) out["listening"] = as_object(card.bound);
  if (!card.metrics.empty()) out["metrics"] = card.metrics;
  out["listen"] = card.listen;
  if (!card.key.empty()) out["key"] = card.key;
  return out.dump(1) + "\n";
}

std::string former_name(const std::string& file) {
  const auto card = nlohmann::ordered_json::parse(read_whole_file(file).value_or(Bytes()), nullptr, false);
  if (!card.is_object() || !card.contains("name") || !card["name"].is_string()) return {};
  auto name = card["name"].get<std::string>();
  std::uint64_t uid = 0;
  const auto text = card.contains("uid") && card["uid"].is_string() ? card["uid"].get<std::string>() : std::string();
  std::from_chars(text.data(), text.data() + text.size(), uid, 16);
  return is_node_name(name) && name != name_from({uid}) ? name : std::string();
}

std::string former_address(const std::string& file) {
  const auto card = nlohmann::ordered_json::parse(read_whole_file(file).value_or(Bytes()), nullptr, false);
  return card.contains("endpoints") ? client_address_in(card["endpoints"]).host : std::string();
}

std::uint16_t former_port(const std::string& file, Uid uid) {
  const auto text = read_whole_file(file);
  const auto card = nlohmann::ordered_json::parse(text.value_or(Bytes()), nullptr, false);
  if (!card.is_object() || card.value("uid", nlohmann::ordered_json()) != hex(uid.value)) return 0;
  const auto& at = card.contains("listening") ? card["listening"] : card.value("endpoints", nlohmann::ordered_json());
  return client_address_in(at).port;
}

Result<std::vector<std::string>> dropped_options(const std::string& file, const Settings& settings) {
  const auto card = nlohmann::ordered_json::parse(read_whole_file(file).value_or(Bytes()), nullptr, false);
  const auto text_at = [&card](const char* path) {
    const nlohmann::ordered_json::json_pointer at(path);
    return card.contains(at) && card[at].is_string() ? card[at].get<std::string>() : std::string();
  };
  std::string listen = text_at("/listen");
  if (listen.empty()) {  // Version 1.5.0 wrote only the endpoints.
    listen = text_at(card.contains("listening") ? "/listening/client" : "/endpoints/client");
    listen.erase(0, listen.rfind('/') + 1);
  }
  std::vector<std::string> warnings;
  const auto former = bus::parse_host(listen);
  if (settings.listen == Settings().listen && former && former->host != settings.listen)
    warnings.push_back("this node now listens only on " + settings.listen +
                       ", which other machines cannot reach. To listen as in its last run, restart it with --listen " +
                       listen);
  if (!settings.keys.empty() || text_at("/key").empty()) return warnings;
  const std::string lost_key = "this node had the cluster key " + text_at("/key") +
                               " in its last run, and now has none. Anyone who can reach it could read its data, and "
                               "nodes that require the key ignore it. Restart it with --key FILE";
  if (!settings.allow_plaintext) return fail(lost_key + ", or with --allow-plaintext to give up the key");
  warnings.push_back(lost_key);
  return warnings;
}

}  // namespace gavel::node
