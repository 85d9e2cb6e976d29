#include "client/serve/programs.hpp"

#include "client/serve/caddy.hpp"
#include "client/serve/findings.hpp"
#include "client/serve/journals.hpp"
#include "common/keys/key_file.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::serve {
namespace {

constexpr std::uint16_t kFirstOpenPort = 1024;

std::string for_shell(const std::string& text) {
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? "'\\''" : std::string(1, c);
  return out + "'";
}

/// The other machines keep a client working while this machine's node is down.
void add_nodes(const House& house, Program& program) {
  program.add({"--node", bus::to_text(house.config.address(Port::node))});
  for (const std::string& peer : house.peers()) program.add({"--node", peer});
}

void create_folders(const House& house) {
  const auto create = [&](const fs::path& folder, const char* role) {
    // A folder elsewhere may have other uses, so it keeps its owner.
    if (fs::create_directories(folder) || folder.parent_path() == house.root) give_to(house.user(role), folder);
  };
  create(house.data(), "node");
  create(house.backups(), "node");
  create(house.root / "mail", "mail");
  create(house.root / "search", "web");
  if (house.config.has("site.domain")) create(house.root / "caddy", "caddy");
  fs::remove_all(house.run());
  fs::create_directory(house.run());
  if (!house.user("node")) return;
  for (const fs::path& folder : {house.root, house.run()})
    fs::permissions(folder, fs::perms::owner_all | fs::perms::group_exec | fs::perms::others_exec);
  fs::permissions(house.keys(), fs::perms::owner_all);
}

}  // namespace

void prepare_programs(const House& house) {
  const Config& config = house.config;
  const keys::Key key = or_fail(keys::read_key(house.keys() / "cluster.key"), Exit::usage).key;
  if (key.holder != keys::Holder::nodes)
    fail_with(Exit::usage, "keys/cluster.key is " + keys::what_is(key.holder) + "; copy the cluster key from a backup");
  create_folders(house);
  const auto share = [&key](keys::Holder holder) { return keys::text_of(keys::share_of(key, holder)); };
  const auto give = [&](const char* role, const char* name, const std::string& contents) {
    if (contents.empty()) return;
    write_file(house.run() / name, contents);
    give_to(house.user(role), house.run() / name);
  };
  for (const char* name : {"cluster.key", "former.key", "setup-token"})
    if (house.has_secret(name)) give("node", name, read_file(house.keys() / name));
  give("node", "house.toml", config.text());
  give("node", "operator.key", share(keys::Holder::operators));
  give("node", "payment.key", share(keys::Holder::payments));
  give("node", "stripe.key", config["payment.stripe-key"]);
  give("node", "webhook.secret", config["payment.webhook-secret"]);
  if (config.has("files.access-key"))
    give("node", "s3.env",
         "AWS_ACCESS_KEY_ID=" + config["files.access-key"] + "\nAWS_SECRET_ACCESS_KEY=" + config["files.secret-key"] +
             "\n");
  give("web", "web.key", share(keys::Holder::web));
  give("mail", "mail.key", share(keys::Holder::operators));
  give("mail", "smtp-password", config["mail.password"]);
  if (config.has("site.domain")) give("caddy", "caddy.json", caddy_config(house));

  write_file(house.keys() / "cluster.pub", share(keys::Holder::everybody));
  write_file(house.keys() / "operator.key", share(keys::Holder::operators));
  write_file(house.root / "env",
             "export GAVEL_CLUSTER=gavel GAVEL_NODE=" + for_shell(bus::to_text(config.address(Port::node))) +
                 " GAVEL_KEY=" + for_shell(house.keys() / "operator.key") + "\n");
}

Program node_program(const House& house) {
  const Config& config = house.config;
  Program node{"node", {find_program("gavel-node", "gavel-node")}, house.user("node")};
  node.add({"--data-dir", house.node_data(), "--key", house.run() / "cluster.key", "--name", config["machine.name"]});
  node.add({"--listen", bus::to_text(config.address(Port::node)), "--no-beacon", "--payment", "auto"});
  for (const std::string& peer : house.peers()) node.add({"--join", peer});
  // A single node has no peer from which it could fetch its data again.
  if (config.list("machine.address").empty()) node.environment = {"GAVEL_IF_DAMAGED=stop"};
  node.environment.push_back("GAVEL_FINDINGS=" + findings_folder(house).string());
  if (house.has_secret("former.key")) node.add({"--former-key", house.run() / "former.key"});
  if (config.has("files.access-key")) node.add({"--s3-credentials", house.run() / "s3.env"});
  node.add(config.list("machine.options"));
  return node;
}

Program agent_program(const House& house) {
  Program agent{"agent", {find_program("gavel", "gavel"), "serve", house.root, "--agent"}, house.user("node")};
  const auto web = house.user("web");
  if (agent.user && web && web->uid != agent.user->uid && web->uid != 0)
    agent.environment = {std::string(kSeparateUsers) + "=1"};
  return agent;
}

Program web_program(const House& house) {
  const Config& config = house.config;
  Program web{"web", {find_program("gavel-web", "gavel-web")}, house.user("web")};
  web.binds_low_ports = config.web_address().port < kFirstOpenPort;
  web.add({"--key", house.run() / "web.key", "--listen", config["site.listen"]});
  web.add({"--webhooks", bus::to_text(config.address(Port::webhook_relay))});
  web.environment = {"GAVEL_SEARCH_INDEX=" + (house.root / "search").string()};
  add_nodes(house, web);
  if (config.has("site.domain")) web.add({"--proxy", address_towards(config.web_address())});
  if (config.has("site.certificate")) web.add({"--certificate", house.root / config["site.certificate"]});
  if (config.has("site.certificate-key")) web.add({"--certificate-key", house.root / config["site.certificate-key"]});
  web.add(config.list("site.options"));
  return web;
}

Program mail_program(const House& house) {
  const Config& config = house.config;
  Program mail{"mail", {find_program("gavel-mail", "gavel-mail")}, house.user("mail")};
  mail.add({"--key", house.run() / "mail.key", "--site", config.site_url()});
  add_nodes(house, mail);
  mail.add(config.has("mail.smtp") ? Words{"--smtp", config["mail.smtp"]} : Words{"--folder", house.root / "mail"});
  if (config.has("mail.from")) mail.add({"--from", config["mail.from"]});
  if (config.has("mail.user"))
    mail.add({"--smtp-user", config["mail.user"], "--smtp-password-file", house.run() / "smtp-password"});
  mail.add(config.list("mail.options"));
  return mail;
}

Program caddy_program(const House& house) {
  Program caddy{
      "caddy", {find_program("caddy", "caddy"), "run", "--config", house.run() / "caddy.json"}, house.user("caddy")};
  caddy.environment = {"HOME=" + (house.root / "caddy").string()};
  caddy.binds_low_ports =
      std::min(house.config.number("site.http-port"), house.config.number("site.https-port")) < kFirstOpenPort;
  return caddy;
}

Program payment_program(const House& house) {
  const Config& config = house.config;
  const std::string mode = config.payment_mode();
  Program payment{"payment", {find_program("gavel-payment", "gavel-node")}};
  payment.add({"--data-dir", journal_file(live_journals(house), mode == "none" ? "simulator" : mode).parent_path()});
  payment.add({"--key", house.run() / "payment.key", "--listen", bus::to_text(config.address(Port::payment))});
  payment.add({"--http", bus::to_text(config.address(Port::payment_http)), "--site-url", config.site_url()});
  if (mode.starts_with("stripe"))
    payment.add({"--provider", "stripe", "--stripe-key", house.run() / "stripe.key"});
  else
    payment.add({"--provider", mode, "--approve", "100"});
  if (config.has("payment.webhook-secret")) payment.add({"--stripe-webhook-secret", house.run() / "webhook.secret"});
  payment.add(config.list("payment.options"));
  return payment;
}

Program operator_command(const House& house, const std::string& name, const Words& words) {
  const cli::Settings settings = house.operator_settings();
  Program command{
      name,
      {find_program("gavel", "gavel"), "--node", settings.nodes.front(), "--key", settings.key, "--timeout", "60s"}};
  command.add(words);
  return command;
}

}  // namespace gavel::serve
