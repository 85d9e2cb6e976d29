#include "client/house/serve/programs.hpp"

#include <future>
#include <thread>

#include "client/house/serve/caddy.hpp"
#include "client/house/serve/findings.hpp"
#include "client/house/serve/journals.hpp"
#include "client/house/serve/store_setting.hpp"
#include "common/bus/plaintext.hpp"
#include "common/keys/key_file.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::serve {
namespace {

constexpr std::uint16_t kFirstOpenPort = 1024;
constexpr Duration kLongestDiskWait = 10s;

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

void create_folder_for(const House& house, const char* role, fs::path folder) {
  if (!folder.has_filename()) folder = folder.parent_path();
  create_parents(folder);
  // A folder elsewhere may have other uses, so it keeps its owner.
  if (fs::create_directory(folder) || folder.parent_path() == house.root) give_to(house.user(role), folder);
}

/// A network disk that hangs must not keep the house from starting. The program that needs it reports the fault.
bool disk_responds(const fs::path& folder) {
  std::packaged_task<fs::space_info()> probe([folder] { return fs::space(folder); });
  const auto response = probe.get_future();  // An error is a response too.
  std::thread(std::move(probe)).detach();
  if (response.wait_for(kLongestDiskWait) == std::future_status::ready) return true;
  log("serve", "the disk of " + folder.string() + " does not respond, so the house starts without it; check its mount");
  return false;
}

std::string advice_to_check(const House& house) {
  return "See this machine's log, or run: gavel serve " + house.root.string() + " --check";
}

void create_folders(const House& house) {
  create_folder_for(house, "node", house.data());
  create_folder_for(house, "web", house.root / "search");
  // Mail reports a missing user or folder when it starts.
  if (const std::string folder = house.config.mail_folder(); !folder.empty())
    failure_of([&] { create_folder_for(house, "mail", house.root / folder); });
  const std::string trouble = failure_of([&] {
    house.config.validate("backups");
    if (disk_responds(house.backups())) create_folder_for(house, "node", house.backups());
  });
  if (!trouble.empty()) {
    log_warning("serve", "backups cannot start: " + trouble);
    raise_finding(house, wire::finding::kBackupFailed,
                  "backups cannot start; correct the cause and restart. " + advice_to_check(house), "start");
  }
  if (!house.config.has("site.domain")) return;
  create_folder_for(house, "caddy", house.root / "caddy");
  // Caddy reports a folder that it cannot use.
  if (const fs::path storage = house.root / house.config["site.certificates"];
      !is_within(storage, house.root / "caddy") && disk_responds(storage))
    failure_of([&] { create_folder_for(house, "caddy", storage); });
}

}  // namespace

keys::Key stored_cluster_key(const House& house) {
  keys::Key key = or_fail(keys::read_key(house.keys() / "cluster.key"), Exit::usage).key;
  if (key.holder != keys::Holder::nodes)
    fail_with(Exit::usage, "keys/cluster.key is " + keys::what_is(key.holder) + "; copy the cluster key from a backup");
  return key;
}

void write_run_folder(const House& house, const keys::Key& key) {
  const Config& config = house.config;
  fs::remove_all(house.run());
  fs::create_directory(house.run());
  if (house.user("node")) {
    fs::permissions(house.keys(), fs::perms::owner_all);
    for (const fs::path& folder : {house.root, house.run()})
      fs::permissions(folder, fs::perms::owner_all | fs::perms::group_exec | fs::perms::others_exec);
  }
  const auto share = [&key](keys::Holder holder) { return keys::text_of(keys::share_of(key, holder)); };
  const auto give = [&](const char* role, const char* name, const std::string& contents) {
    if (contents.empty()) return;
    write_file(house.run() / name, contents);
    give_to(house.user(role), house.run() / name);
  };
  give("node", "cluster.key", keys::text_of(key));
  for (const char* name : {"former.key", "setup-token"})
    if (house.has_secret(name)) give("node", name, read_small_file(house.keys() / name));
  give("node", "house.toml", config.text());
  give("node", "operator.key", share(keys::Holder::operators));
  give("node", "payment.key", share(keys::Holder::payments));
  give("node", "stripe.key", config["payment.stripe-key"]);
  give("node", "webhook.secret", config["payment.webhook-secret"]);
  give("node", "s3.env", s3_credentials(config));
  give("web", "web.key", share(keys::Holder::web));
  // Mail reports a missing user when it starts.
  failure_of([&] {
    give("mail", "mail.key", share(keys::Holder::operators));
    give("mail", "smtp-password", config["mail.password"]);
  });
  if (config.has("site.domain")) give("caddy", "caddy.json", caddy_config(house));
}

void prepare_programs(const House& house) {
  const Config& config = house.config;
  const keys::Key key = stored_cluster_key(house);
  create_folders(house);
  write_run_folder(house, key);
  if (config.has("site.domain")) carry_certificates_over(house);
  const auto share = [&key](keys::Holder holder) { return keys::text_of(keys::share_of(key, holder)); };
  write_file(house.keys() / "cluster.pub", share(keys::Holder::everybody));
  write_file(house.keys() / "operator.key", share(keys::Holder::operators));
  write_file(house.root / "env",
             "export GAVEL_CLUSTER=gavel GAVEL_NODE=" + for_shell(bus::to_text(config.address(Port::node))) +
                 " GAVEL_KEY=" + for_shell(house.keys() / "operator.key") + "\n");
}

void start_optional(const House& house, Supervisor& supervisor, const std::string& name,
                    Program (*make)(const House&)) {
  // The program's own error stays in the log, because it may quote a secret.
  const auto report = [&house, name] {
    raise_finding(house, wire::finding::kCannotStart,
                  "the " + name + " service cannot start, but bidding continues. " + advice_to_check(house), name);
  };
  Program program;
  if (const std::string trouble = failure_of([&] { program = make(house); }); !trouble.empty()) {
    report();
    fail_with(Exit::usage, "the " + name + " service is not started: " + trouble);
  }
  program.on_exit = [report](int /*code*/) {
    report();
    return true;
  };
  program.on_line = [&house, name](const std::string& line) {
    log(name, line);
    for (const char* greeting :
         {"gavel-mail sends through ", "gavel-mail writes messages ", "gavel-mail stores ", "serving cluster '"})
      if (line.find(greeting) != std::string::npos) clear_finding(house, wire::finding::kCannotStart, name);
  };
  supervisor.start(std::move(program));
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
  if (house.allow_plaintext) web.environment.push_back(std::string(bus::kAllowPlaintextVariable) + "=1");
  web.add(config.list("site.options"));
  return web;
}

Program mail_program(const House& house) {
  const Config& config = house.config;
  config.validate("mail");
  Program mail{"mail", {find_program("gavel-mail", "gavel-mail")}, house.user("mail")};
  mail.add({"--key", house.run() / "mail.key", "--site", config.site_url()});
  add_nodes(house, mail);
  if (config.has("mail.smtp")) mail.add({"--smtp", config["mail.smtp"]});
  if (const std::string folder = config.mail_folder(); !folder.empty()) mail.add({"--folder", house.root / folder});
  if (config.has("mail.from")) mail.add({"--from", config["mail.from"]});
  if (config.has("mail.user"))
    mail.add({"--smtp-user", config["mail.user"], "--smtp-password-file", house.run() / "smtp-password"});
  mail.add(config.list("mail.options"));
  if (config.holds_mail()) mail.add({"store-pdfs"});
  return mail;
}

Program caddy_program(const House& house) {
  Program caddy{
      "caddy", {find_program("caddy", "caddy"), "run", "--config", house.run() / "caddy.json"}, house.user("caddy")};
  // GOGC keeps its default. A higher value makes Caddy a little faster, but nearly doubles its memory in a rush.
  caddy.environment = {"HOME=" + (house.root / "caddy").string()};
  caddy.binds_low_ports =
      std::min(house.config.number("site.http-port"), house.config.number("site.https-port")) < kFirstOpenPort;
  caddy.http_probe = house.config.caddy_address("site.http-port");
  return caddy;
}

Program payment_program(const House& house) {
  const Config& config = house.config;
  config.validate("payment");
  const std::string mode = config.payment_mode();
  // Another provider would report a refund of a real payment as done, and return no money.
  if (fs::exists(journal_file(live_journals(house), "stripe-live")) && mode != "stripe-live" &&
      !config.has("payment.provider"))
    fail_with(Exit::usage,
              "this house has used a live Stripe key, and house.toml has none. Set payment.stripe-key, or set "
              "payment.provider to confirm the change");
  Program payment{"payment", {find_program("gavel-payment", "gavel-node")}};
  payment.add({"--data-dir", journal_file(live_journals(house), mode == "none" ? "simulator" : mode).parent_path()});
  payment.add({"--key", house.run() / "payment.key", "--listen", bus::to_text(config.address(Port::payment))});
  payment.add({"--http", bus::to_text(config.address(Port::payment_http)), "--site-url", config.site_url()});
  payment.add({"--provider", mode == "stripe-live" ? "stripe" : mode});
  if (mode.starts_with("stripe")) payment.add({"--stripe-key", house.run() / "stripe.key"});
  if (mode == "simulator" && !config.has_option("payment.options", "--approve")) payment.add({"--approve", "100"});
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
