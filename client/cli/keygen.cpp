// keygen: draws the key of a house, and takes the keys of operators, web servers and the payment service from it.
#include <filesystem>

#include "client/cli/commands.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_file.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::cli {
namespace {

struct Wanted {
  std::string house;  ///< to draw
  std::string after;  ///< the one whose place it takes
  std::string from;   ///< the house's key that is there
  std::string operators;
  std::string payments;
  std::string web;
  std::string everybody;
};

std::string with_extension(const std::string& path, const char* extension) {
  return std::filesystem::path(path).replace_extension(extension).string();
}

keys::Key nodes_key_in(const std::string& option, const std::string& path) {
  const auto file = keys::read_key(path);
  if (!file) fail_with(Exit::usage, option + ": " + file.error().message);
  if (file->key.holder != keys::Holder::nodes)
    fail_with(Exit::usage, option + ": " + path + " is " + keys::what_is(file->key.holder) +
                               "; the house's own is needed, with which its nodes run");
  if (file->others_can_read)
    std::cerr << "gavel: others can read " << path << ", and run a node of the house; chmod 600 it\n";
  return file->key;
}

/// While a cluster changes its key, nodes take both, each at ports of its own.
keys::Key draw_key(const std::string& after) {
  const std::uint32_t door = after.empty() ? 1 : nodes_key_in("--after", after).open.door % keys::kDoors + 1;
  return keys::key_from(bus::random_bytes(keys::kKeyBytes), door);
}

void make_keys(const Context& context, const Wanted& wanted) {
  if (wanted.house.empty() == wanted.from.empty())
    fail_with(Exit::usage,
              wanted.house.empty()
                  ? "name the file to make, e.g. gavel keygen house.key, or the key that is there: --from house.key"
                  : "FILE draws a new key, and --from takes one that is there: give one of them");
  if (!wanted.after.empty() && wanted.house.empty())
    fail_with(Exit::usage, "--after is for a new key: name the file to make");
  const bool only_looks =
      wanted.operators.empty() && wanted.payments.empty() && wanted.web.empty() && wanted.everybody.empty();
  const auto any = keys::read_key(wanted.from);
  const auto house = !wanted.house.empty() ? draw_key(wanted.after)
                     : only_looks && any && any->key.holder != keys::Holder::nodes
                         ? any->key
                         : nodes_key_in("--from", wanted.from);
  std::vector<std::pair<std::string, keys::Holder>> files;
  if (!wanted.house.empty()) {
    files.emplace_back(wanted.house, keys::Holder::nodes);
    if (wanted.everybody.empty()) files.emplace_back(with_extension(wanted.house, ".pub"), keys::Holder::everybody);
    if (files.front().first == files.back().first && files.size() > 1)
      fail_with(Exit::usage, wanted.house + " would be the name of the public part: call the key house.key");
  }
  if (!wanted.everybody.empty()) files.emplace_back(wanted.everybody, keys::Holder::everybody);
  if (!wanted.operators.empty()) files.emplace_back(wanted.operators, keys::Holder::operators);
  if (!wanted.payments.empty()) files.emplace_back(wanted.payments, keys::Holder::payments);
  if (!wanted.web.empty()) files.emplace_back(wanted.web, keys::Holder::web);
  for (const auto& [path, holder] : files)  // all or nothing
    if (std::filesystem::exists(std::filesystem::symlink_status(path)))
      fail_with(Exit::usage, path + " is there already, and keys are never overwritten: give another name");

  Section section{"keys", {{"file", "FILE"}, {"holds", "HOLDS"}, {"fingerprint", "FINGERPRINT"}}, {}, ""};
  const auto name = keys::fingerprint(house.open);
  for (const auto& [path, holder] : files) {
    if (const auto written = keys::write_key(path, keys::share_of(house, holder)); !written)
      fail_with(Exit::internal, written.error().message);
    section.rows.push_back({{"file", path}, {"holds", keys::what_is(holder)}, {"fingerprint", name}});
  }
  if (files.empty())
    section.rows.push_back({{"file", wanted.from}, {"holds", keys::what_is(house.holder)}, {"fingerprint", name}});
  context.output().list(section);
}

}  // namespace

void add_keygen_command(CLI::App& app, Context& context) {
  auto* command =
      app.add_subcommand("keygen",
                         "Draw the key of a house, or take others from it\n\n"
                         "Examples:\n"
                         "  gavel keygen house.key                            and house.pub, for bidders\n"
                         "  gavel keygen --from house.key --operator ops.key  for who operates the cluster\n"
                         "  gavel keygen --from house.key --payment pay.key   for gavel-payment\n"
                         "  gavel keygen --from house.key --web web.key       for gavel-web\n"
                         "  gavel keygen new.key --after house.key            to change it while nodes run\n"
                         "  gavel keygen --from house.key                     its fingerprint");
  auto wanted = std::make_shared<Wanted>();
  command->add_option("FILE", wanted->house, "Where to write a new key; its public part goes beside it, as .pub");
  command->add_option("--after", wanted->after, "The house's present key, if the new one is to take its place")
      ->check(given)
      ->type_name("FILE");
  command->add_option("--from", wanted->from, "The house's key, to take others from")->check(given)->type_name("FILE");
  command->add_option("--operator", wanted->operators, "Write the operators' key there")
      ->check(given)
      ->type_name("FILE");
  command->add_option("--payment", wanted->payments, "Write the payment service's key there")
      ->check(given)
      ->type_name("FILE");
  command->add_option("--web", wanted->web, "Write the web servers' key there")->check(given)->type_name("FILE");
  command->add_option("--public", wanted->everybody, "Write the public part there")->check(given)->type_name("FILE");
  command->callback([&context, wanted] { context.action = [&context, wanted] { make_keys(context, *wanted); }; });
}

}  // namespace gavel::cli
