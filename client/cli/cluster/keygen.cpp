// cluster keygen: generates a cluster key, and derives the operator, web, payment, client and public keys from it.
#include <array>
#include <filesystem>

#include "client/cli/cluster/join_code_prompt.hpp"
#include "client/cli/commands.hpp"
#include "client/print/advice.hpp"
#include "client/remote/pass.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_file.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::cli {
namespace {

struct Wanted {
  std::string house;  ///< The file for a new cluster key.
  std::string after;  ///< The file of the key that the new one replaces.
  std::string from;   ///< The file of an existing key.
  std::string operators;
  std::string payments;
  std::string web;
  std::string clients;
  std::string everybody;
  bool new_join_code = false;
  bool join_code = false;
};

std::string with_extension(const std::string& path, const char* extension) {
  return std::filesystem::path(path).replace_extension(extension).string();
}

keys::Key nodes_key_in(const std::string& option, const std::string& path) {
  const auto file = keys::read_key(path);
  if (!file) fail_with(Exit::usage, option + ": " + file.error().message);
  if (file->key.holder != keys::Holder::nodes)
    fail_with(Exit::usage, option + ": " + path + " is " + keys::what_is(file->key.holder) +
                               "; specify the cluster key, which the nodes use");
  if (file->others_can_read)
    std::cerr << "gavel: other users can read " << path
              << " and could use it to join the cluster as a node; run: chmod 600 " << path << '\n';
  return file->key;
}

/// During a key rotation, nodes accept both keys, so the new key must use the other port range.
keys::Key draw_key(const std::string& after) {
  const std::uint32_t door = after.empty() ? 1 : nodes_key_in("--after", after).open.door % keys::kDoors + 1;
  return keys::key_from(bus::random_bytes(keys::kKeyBytes), door);
}

/// Scripts may compare the JSON value, so it keeps the words of version 1.0.0.
std::string kind_of_key(const Output& output, keys::Holder holder) {
  constexpr std::array kReleasedKinds{"a house's public key",    "the house's key",    "an operators' key",
                                      "a payment service's key", "a web server's key", "a client key"};
  return output.for_people() ? keys::what_is(holder) : kReleasedKinds.at(static_cast<std::size_t>(holder));
}

void make_keys(const Context& context, const Wanted& wanted) {
  if (wanted.house.empty() == wanted.from.empty())
    fail_with(
        Exit::usage,
        wanted.house.empty()
            ? "specify a file for a new key (gavel cluster keygen cluster.key) or an existing key (--from cluster.key)"
            : "FILE generates a new key and --from reads an existing one; specify only one of them");
  if (!wanted.after.empty() && wanted.house.empty())
    fail_with(Exit::usage,
              "--after requires a file for the new key, e.g. gavel cluster keygen new.key --after cluster.key");
  const bool only_looks = wanted.operators.empty() && wanted.payments.empty() && wanted.web.empty() &&
                          wanted.clients.empty() && wanted.everybody.empty();
  const auto any = keys::read_key(wanted.from);
  std::optional<keys::JoinCode> code;
  if (wanted.new_join_code) code = keys::JoinCode::generate();
  if (wanted.join_code) code = read_join_code();
  const auto house = code                    ? code->cluster_key()
                     : !wanted.house.empty() ? draw_key(wanted.after)
                     : only_looks && any && any->key.holder != keys::Holder::nodes
                         ? any->key
                         : nodes_key_in("--from", wanted.from);
  std::vector<std::pair<std::string, keys::Holder>> files;
  if (!wanted.house.empty()) {
    files.emplace_back(wanted.house, keys::Holder::nodes);
    if (wanted.everybody.empty()) files.emplace_back(with_extension(wanted.house, ".pub"), keys::Holder::everybody);
    if (files.front().first == files.back().first && files.size() > 1)
      fail_with(Exit::usage, "cannot write the cluster key to " + wanted.house +
                                 ": the .pub name is used for its public key; choose another name, e.g. cluster.key");
  }
  if (!wanted.everybody.empty()) files.emplace_back(wanted.everybody, keys::Holder::everybody);
  if (!wanted.operators.empty()) files.emplace_back(wanted.operators, keys::Holder::operators);
  if (!wanted.payments.empty()) files.emplace_back(wanted.payments, keys::Holder::payments);
  if (!wanted.web.empty()) files.emplace_back(wanted.web, keys::Holder::web);
  if (!wanted.clients.empty()) files.emplace_back(wanted.clients, keys::Holder::clients);
  for (const auto& [path, holder] : files)  // Check every path before writing any file.
    if (std::filesystem::exists(std::filesystem::symlink_status(path)))
      fail_with(Exit::usage, path + " already exists, and keygen never overwrites a key; choose another name");

  Section section{"keys", {{"file", "FILE"}, {"holds", "HOLDS"}, {"fingerprint", "FINGERPRINT"}}, {}, ""};
  const auto name = keys::fingerprint(house.open);
  if (code) need(save_join_key(house));
  for (const auto& [path, holder] : files) {
    if (const auto written = keys::write_key(path, keys::share_of(house, holder)); !written)
      fail_with(Exit::internal, written.error().message);
    section.rows.push_back({{"file", path}, {"holds", kind_of_key(context.output(), holder)}, {"fingerprint", name}});
  }
  if (files.empty())
    section.rows.push_back(
        {{"file", wanted.from}, {"holds", kind_of_key(context.output(), house.holder)}, {"fingerprint", name}});
  if (code) {
    section.columns.push_back({"join_code", "JOIN CODE"});
    section.rows.front()["join_code"] = code->text();
  }
  context.output().list(section);
}

}  // namespace

void add_keygen_command(args::Command& app, Context& context) {
  auto* command =
      app.add_subcommand("keygen",
                         "Generate a cluster key, or derive other keys from one\n\n"
                         "Examples:\n"
                         "  gavel cluster keygen cluster.key          also writes cluster.pub, for bidders\n"
                         "  gavel cluster keygen --from cluster.key   print the key's fingerprint\n"
                         "  gavel cluster keygen --from cluster.key --operator ops.key\n"
                         "  gavel cluster keygen --from cluster.key --payment pay.key --web web.key\n"
                         "  gavel cluster keygen new.key --after cluster.key\n\n"
                         "The command works offline and never overwrites a file.");
  auto* wanted = app.keep<Wanted>();
  command->add_option("FILE", wanted->house,
                      "Write a new cluster key to this file, and its public key to a .pub file next to it");
  auto* after =
      command->add_option("--after", wanted->after, "Generate a key that can replace this one while the cluster runs")
          ->check(given)
          ->type_name("FILE");
  auto* from =
      command->add_option("--from", wanted->from, "Derive keys from this cluster key")->check(given)->type_name("FILE");
  auto* new_code =
      command
          ->add_flag(
              "--new-join-code", wanted->new_join_code,
              "Derive the new key from a new join code, as make node does, and save its operator key for your commands")
          ->excludes(after)
          ->excludes(from);
  command
      ->add_flag("--join-code", wanted->join_code,
                 "Do the same with a join code that you type, or pass on standard input")
      ->excludes(after)
      ->excludes(from)
      ->excludes(new_code);
  command->add_option("--operator", wanted->operators, "Write the operator key to this file")
      ->check(given)
      ->type_name("FILE");
  command->add_option("--payment", wanted->payments, "Write the key for gavel-payment to this file")
      ->check(given)
      ->type_name("FILE");
  command->add_option("--web", wanted->web, "Write the key for gavel-web to this file")
      ->check(given)
      ->type_name("FILE");
  command->add_option("--client", wanted->clients, "Write the key for clients of a library group to this file")
      ->check(given)
      ->type_name("FILE");
  command->add_option("--public", wanted->everybody, "Write the public key to this file")
      ->check(given)
      ->type_name("FILE");
  command->callback(context.deferred([&context, wanted] { make_keys(context, *wanted); }));
}

}  // namespace gavel::cli
