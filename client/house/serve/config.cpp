#include "client/house/serve/config.hpp"

#include <toml++/toml.h>

#include <algorithm>
#include <array>
#include <iomanip>
#include <sstream>

#include "client/print/output.hpp"
#include "common/base/bounded_file.hpp"
#include "common/base/duration_text.hpp"
#include "common/base/nearest.hpp"
#include "common/base/numbers.hpp"
#include "common/keys/stripe_key.hpp"
#include "common/unicode/decoding.hpp"
#include "common/wire/file_setting.hpp"

namespace gavel::serve {
namespace {

enum class Type : std::uint8_t { text, list, number, host_name, ip, ip_and_port, url, duration };

struct Setting {
  std::string_view name;
  Type type;
  std::string_view comment;  ///< Empty if the previous comment covers it.
  std::string_view example;
  bool example_is_default = false;
};

constexpr auto kSettings = std::to_array<Setting>({
    {"site.domain", Type::host_name, "Serve HTTPS at this name, with automatic certificates. This needs Caddy.",
     "bid.example.org"},
    {"site.authority", Type::text,
     "The ACME directory that issues them, or \"internal\" for Caddy's private authority.",
     "https://acme-v02.api.letsencrypt.org/directory", true},
    {"site.certificates", Type::text,
     "Where Caddy keeps them. Machines that share this folder share their certificates.", "caddy/storage", true},
    {"site.https-port", Type::number, "Caddy's ports. HTTP only redirects.", "443", true},
    {"site.http-port", Type::number, "", "80", true},
    {"site.listen", Type::ip_and_port, "The web server's own address. With a domain, only Caddy connects to it.",
     "127.0.0.1:7480", true},
    {"site.certificate", Type::text,
     "Instead of a domain: your own certificate files. A renewed certificate needs no restart.",
     "/etc/gavel/chain.pem"},
    {"site.certificate-key", Type::text, "", "/etc/gavel/key.pem"},
    {"site.url", Type::url, "The address in links. Set it if you use your own certificate or proxy.",
     "https://bid.example.org"},
    {"site.options", Type::list, "More options for gavel-web.", "--proxy 10.0.0.0/8"},
    {"mail.smtp", Type::text, "Send e-mail through this server. Without one, the messages of a public house wait.",
     "smtp://mail.example.org:587"},
    {"mail.from", Type::text, "", "bids@example.org"},
    {"mail.user", Type::text, "", "bids"},
    {"mail.password", Type::text, "", "..."},
    {"mail.folder", Type::text,
     "For tests without a server: write messages to this folder, where they count as sent. A local house uses "
     "\"mail\".",
     "mail"},
    {"mail.options", Type::list, "More options for gavel-mail.", "--language de"},
    {"payment.stripe-key", Type::text,
     "Take card payments through Stripe. Send its webhooks to /stripe/webhook on your site.", "sk_live_..."},
    {"payment.webhook-secret", Type::text, "", "whsec_..."},
    {"payment.provider", Type::text,
     "The default is \"stripe\" with a key, and \"none\" without one. For trials, \"stripe-test\" with a test key and "
     "\"simulator\" mark invoices as paid without moving money.",
     "simulator"},
    {"payment.options", Type::list, "More options for gavel-payment.", "--checkout-time 1h"},
    {"files.store", Type::text,
     "Move photographs and documents to this S3 bucket, or to a folder that all machines share.",
     "https://s3.example.com/photos"},
    {"files.region", Type::text, "", "us-east-1", true},
    {"files.access-key", Type::text, "", "..."},
    {"files.secret-key", Type::text, "", "..."},
    {"files.former-access-key", Type::text, "While the files move to another provider: the old bucket's keys.", "..."},
    {"files.former-secret-key", Type::text, "", "..."},
    {"backups.every", Type::duration, "Take a backup at this interval, or never with \"0\".", "24h", true},
    {"backups.keep", Type::number, "Keep this many recent backups, and one per day for this many days.", "14", true},
    {"backups.folder", Type::text, "Keep them in this folder.", "backups", true},
    {"alerts.after", Type::duration, "Send the admins an e-mail when a problem has lasted this long.", "5m", true},
    {"machine.name", Type::host_name, "The name of this machine's node.", "north"},
    {"machine.address", Type::ip,
     "Where the other machines reach this one. Gavel uses 13 TCP ports, starting with this one.", "127.0.0.1", true},
    {"machine.port", Type::number, "", "7400", true},
    {"machine.alias", Type::host_name, "A second domain, which points only to this machine.", "north.example.org"},
    {"machine.bind", Type::ip, "Let Caddy listen on this address only.", "192.0.2.5"},
    {"machine.options", Type::list, "More options for gavel-node.", "--metrics 127.0.0.1:9420"},
    {"machine.monitor-url", Type::url,
     "Request this address every few minutes while bidding works, so that an outside monitor notices an outage.",
     "https://monitor.example.org/ping/north"},
    {"machine.restic-repository", Type::text,
     "Copy each backup off site, to this restic repository. Gavel creates it, and prunes and checks it daily.\n"
     "# Also keep these three settings away from this machine. Without them, you cannot restore the copy.",
     "s3:https://s3.example.net/gavel-backups"},
    {"machine.restic-password", Type::text, "", "..."},
    {"machine.restic-environment", Type::list, "", "AWS_ACCESS_KEY_ID=... AWS_SECRET_ACCESS_KEY=..."},
    {"machine.backup-command", Type::text,
     "Run this shell command as the node's user after each backup. Stop it, or restic, after this time.",
     "/usr/local/bin/copy-gavel-backup"},
    {"machine.backup-command-timeout", Type::duration, "", "1h", true},
    {"users.node", Type::text,
     "When root starts the packaged gavel, the programs run as these users. Elsewhere, set \"node\" to do so.", "gavel",
     true},
    {"users.web", Type::text, "", "gavel-web", true},
    {"users.mail", Type::text, "", "gavel-mail", true},
    {"users.caddy", Type::text, "", "caddy", true},
});

const Setting& setting_named(const std::string& name, std::string_view place = {}) {
  for (const Setting& setting : kSettings)
    if (setting.name == name) return setting;
  const std::string meant = nearest(name, Config::names());
  fail_with(Exit::usage, std::string(place) + "unknown setting " + cli::harmless(name) +
                             (meant.empty() ? "" : "; did you mean " + meant + "?"));
}

/// Returns what the type expects, or nothing if the value fits. Errors never repeat a value, which may be a secret.
std::string expectation(Type type, const std::string& value) {
  if (std::ranges::any_of(value, [](unsigned char c) { return c < ' ' || c == 0x7f; })) return "one line of text";
  const auto address = bus::parse_address(type == Type::ip ? bus::to_text({value, 1}) : value);
  switch (type) {
    case Type::number: {
      const std::uint16_t number = number_in<std::uint16_t>(value).value_or(0);
      return number > 0 && number <= 65'500 ? "" : "a number from 1 to 65500";
    }
    case Type::host_name: {
      const bool fits = value.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") == std::string::npos;
      return fits && value.find_first_of(".-") != 0 ? "" : "a name of lowercase ASCII letters, digits, dots and dashes";
    }
    case Type::ip:
      return address && !bus::is_any(value) ? "" : "one IP address of this machine, without a port";
    case Type::ip_and_port:
      return address && address->port != 0 ? "" : "an IP address and a port";
    case Type::url:
      return value.starts_with("https://") || value.starts_with("http://") ? "" : "an HTTP or HTTPS address";
    case Type::duration:
      return read_duration(value) ? "" : "a duration";
    case Type::text:
    case Type::list:
      break;
  }
  return {};
}

std::string in_quotes(const std::string& value) {
  std::ostringstream out;
  out << std::quoted(value);
  return out.str();
}

std::string line_for(const Setting& setting, std::string_view value) {
  const std::string key = std::string(setting.name.substr(setting.name.find('.') + 1)) + " = ";
  const std::string text(value);
  if (setting.type != Type::list) return key + (setting.type == Type::number ? text : in_quotes(text));
  if (text.starts_with("[\"") || text.starts_with("['"))
    fail_with(Exit::usage, "cannot set " + std::string(setting.name) +
                               ": separate its items with spaces, without brackets or quotes");
  Words words;
  std::istringstream in(text);
  for (std::string word; in >> word;) words.push_back(in_quotes(word));
  return key + "[" + cli::joined(words) + "]";
}

[[noreturn]] void reject_value(const std::string& place, const Setting& setting, const std::string& expected) {
  fail_with(Exit::usage, place + std::string(setting.name) + " must be " + expected +
                             ", such as: " + line_for(setting, setting.example));
}

void check_value(const std::string& place, const Setting& setting, const std::string& value) {
  if (const auto expected = expectation(setting.type, value); !expected.empty()) reject_value(place, setting, expected);
}

Words words_of(const std::string& place, const Setting& setting, const toml::node& node) {
  if (setting.type == Type::number) return {std::to_string(node.is_integer() ? node.as_integer()->get() : 0)};
  if (setting.type != Type::list) {
    if (!node.is_string()) reject_value(place, setting, "text in quotes");
    return node.as_string()->get().empty() ? Words() : Words{node.as_string()->get()};
  }
  if (!node.is_array()) reject_value(place, setting, "a list");
  Words words;
  for (const toml::node& item : *node.as_array()) {
    if (!item.is_string()) reject_value(place, setting, "a list of texts in quotes");
    words.push_back(item.as_string()->get());
  }
  return words;
}

std::string heading_of(std::string_view name) { return "[" + std::string(name.substr(0, name.find('.'))) + "]"; }

bool is_optional_section(std::string_view section) {
  return section == "mail" || section == "payment" || section == "backups";
}

/// Whether the key is meant for alerts or the monitor, even if it is misspelled or in the wrong section of `file`.
bool is_alert_setting(const std::string& file, const std::string& section, const std::string& key) {
  const auto is_known = [](std::string_view name) { return name == "alerts.after" || name == "machine.monitor-url"; };
  for (const Setting& setting : kSettings) {
    const std::string_view home = setting.name.substr(0, setting.name.find('.'));
    if (setting.name.substr(home.size() + 1) != key) continue;
    if (is_known(setting.name) || home == section) return is_known(setting.name);
    // Without the heading [machine], its settings would be taken for slips in the section above it.
    const bool has_heading = ("\n" + file).find("\n" + heading_of(setting.name)) != std::string::npos;
    if (!has_heading && !is_optional_section(home) && key != "url") return false;
  }
  const std::string name = section + "." + key;
  return name.find("alert") != std::string::npos || name.find("monitor") != std::string::npos ||
         is_known(nearest(name, Config::names()));
}

/// The first word of a line of TOML, which is a key or the name of a section.
std::string leading_toml_word(const std::string& line) {
  const std::size_t begin = std::min(line.find_first_not_of(" \t["), line.size());
  return line.substr(begin, line.find_first_of(" \t\r]=:", begin) - begin);
}

bool is_toml_heading(const std::string& line) {
  const std::size_t begin = line.find_first_not_of(" \t");
  return begin != std::string::npos && line[begin] == '[';
}

/// 0 if the text is valid.
std::size_t first_invalid_toml_line(const std::string& text) {
  try {
    static_cast<void>(toml::parse(text));
    return 0;
  } catch (const toml::parse_error& error) {
    return error.source().begin.line;
  }
}

bool is_bare_toml_value(const std::string& line) {
  const std::string word = leading_toml_word(line);
  return word == "http" || word == "https" || (!word.empty() && (word.front() == '"' || word.front() == '\''));
}

/// After an unclosed bracket or quote, the parser blames a later line. This finds such a setting for alerts.
std::optional<std::size_t> unfinished_alert_line(const std::string& file, const Words& lines, std::size_t blamed) {
  std::string section;
  for (std::size_t i = 0; i < lines.size() && i + 1 < blamed; ++i) {
    const std::string word = leading_toml_word(lines[i]);
    if (is_toml_heading(lines[i]))
      section = word;
    else if (first_invalid_toml_line(lines[i]) != 0 && !word.empty() && !is_bare_toml_value(lines[i]) &&
             is_alert_setting(file, section, word))
      return i + 1;
  }
  return {};
}

}  // namespace

Config::Config()
    : text_(
          "# The settings of this auction house. To change one, remove its \"#\", edit it and restart gavel serve.\n"
          "# Keep this file private. Paths are relative to its folder.\n") {
  std::string heading;
  for (const Setting& setting : kSettings) {
    if (!setting.comment.empty()) text_ += '\n';
    if (heading != heading_of(setting.name)) {
      heading = heading_of(setting.name);
      text_.append(heading).append("\n");
    }
    if (!setting.comment.empty()) text_.append("# ").append(setting.comment).append("\n");
    text_.append("#").append(line_for(setting, setting.example)).append("\n");
  }
}

Config::Config(std::string text, std::string source) : text_(std::move(text)), source_(std::move(source)) {
  auto decoded = unicode::decode_text(text_);
  if (!decoded) fail_with(Exit::usage, source_ + ": " + decoded.error().message);
  text_ = *std::move(decoded);
  if (const auto shallow = check_toml_depth(text_); !shallow)
    fail_with(Exit::usage, source_ + ": " + shallow.error().message);
  const auto place_of = [this](const toml::source_region& at) {
    return source_ + ":" + std::to_string(at.begin.line) + ": ";
  };
  try {
    const toml::table file = toml::parse(without_broken_alert_lines());
    for (const auto& [section, table] : file) {
      if (!table.is_table()) {
        const std::string error = place_of(table.source()) + "put this setting below its section, such as [site]";
        if (!is_alert_setting(text_, "", std::string(section.str()))) fail_with(Exit::usage, error);
        errors_.emplace("alerts", error);
        continue;
      }
      for (const auto& [key, node] : *table.as_table()) {
        const std::string name = std::string(section.str()).append(".").append(key.str());
        const std::string place = place_of(node.source());
        lines_[name] = {node.source().begin.line, node.source().end.line};
        try {
          const Setting& setting = setting_named(name, place);
          const Words words = words_of(place, setting, node);
          for (const std::string& word : words) check_value(place, setting, word);
          values_[name] = words;
        } catch (const cli::Failure& failure) {
          const bool is_for_alerts = is_alert_setting(text_, std::string(section.str()), std::string(key.str()));
          if (!is_for_alerts && !is_optional_section(section.str())) throw;
          errors_.emplace(is_for_alerts ? "alerts" : section.str(), failure.message);
        }
      }
    }
  } catch (const toml::parse_error& error) {
    fail_with(Exit::usage, place_of(error.source()) + "invalid TOML: " + std::string(error.description()));
  }
}

std::string Config::without_broken_alert_lines() {
  Words lines;
  std::istringstream in(text_);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  for (std::string text = text_;;) {
    const std::size_t blamed = first_invalid_toml_line(text);
    const std::size_t number = blamed == 0 ? 0 : unfinished_alert_line(text_, lines, blamed).value_or(blamed);
    if (number == 0 || number > lines.size()) return text;
    std::string section;
    for (std::size_t i = 0; i < number; ++i)
      if (is_toml_heading(lines[i])) section = leading_toml_word(lines[i]);
    const std::string key = leading_toml_word(lines[number - 1]);
    const std::string place = source_ + ":" + std::to_string(number) + ": invalid TOML; ";
    if (is_toml_heading(lines[number - 1])) {
      if (section != "alerts") return text;
      errors_.emplace("alerts", place + "write the heading [alerts] once, with both brackets");
      for (std::size_t i = number; i < lines.size() && !is_toml_heading(lines[i]); ++i) {
        const std::string below = leading_toml_word(lines[i]);
        if (!below.empty() && !below.starts_with('#') && !is_alert_setting(text_, section, below)) return text;
        lines[i] = "#";
      }
    } else {
      if (key.empty() || key.starts_with('#') || !is_alert_setting(text_, section, key)) return text;
      errors_.emplace("alerts", place + "write the setting once, with its value in quotes");
      // The value may have slipped to the next line.
      const bool continues = number < lines.size() && is_bare_toml_value(lines[number]);
      lines_[section.append(".").append(key)] = {number, continues ? number + 1 : number};
      if (continues) lines[number] = "#";
    }
    lines[number - 1] = "#";
    text.clear();
    for (const std::string& line : lines) text.append(line).append("\n");
  }
}

Words Config::list(const std::string& name) const { return values_.contains(name) ? values_.at(name) : Words(); }

std::string Config::operator[](const std::string& name) const {
  if (const Words words = list(name); !words.empty()) return words.front();
  const Setting& setting = setting_named(name);
  return std::string(setting.example_is_default ? setting.example : "");
}

std::uint16_t Config::number(const std::string& name) const {
  return static_cast<std::uint16_t>(std::stoi((*this)[name]));
}

Duration Config::duration(const std::string& name) const { return or_fail(read_duration((*this)[name])); }

Words Config::names() {
  Words all;
  for (const Setting& setting : kSettings) all.emplace_back(setting.name);
  return all;
}

void Config::set(const std::string& name, const std::string& value) {
  const Setting& setting = setting_named(name);
  if (!value.empty()) check_value("", setting, value);
  if (value.empty() ? !lines_.contains(name) : list(name) == Words{value}) return;
  write_line(name, value.empty() ? "#" + line_for(setting, setting.example) : line_for(setting, value));
}

void Config::write_line(const std::string& name, const std::string& line) {
  Words lines;
  std::istringstream in(text_);
  for (std::string one; std::getline(in, one);) lines.push_back(one);
  const auto starts_with = [](const std::string& start) {
    return [start](const std::string& one) { return one.starts_with(start); };
  };
  auto place = std::ranges::find_if(lines, starts_with(heading_of(name)));
  if (const auto known = lines_.find(name); known != lines_.end()) {
    place = lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(known->second.first - 1),
                        lines.begin() + static_cast<std::ptrdiff_t>(std::min(known->second.second, lines.size())));
  } else if (place == lines.end()) {
    place = lines.insert(place, heading_of(name)) + 1;
  } else {
    const auto end = std::find_if(++place, lines.end(), starts_with("["));
    const auto example = std::find_if(place, end, starts_with("#" + line.substr(0, line.find('='))));
    if (example != end) place = lines.erase(example);
  }
  lines.insert(place, line);
  *this = Config(cli::joined(lines, "\n") + "\n", source_);
}

void Config::require(bool holds, const std::string& rule) const {
  if (!holds) fail_with(Exit::usage, source_ + ": " + rule);
}

void Config::require_with(const std::string& one, const std::string& other) const {
  require(!has(one) || has(other), one + " also needs " + other);
}

void Config::validate(const std::string& section) const {
  const Config& self = *this;
  if (errors_.contains(section)) fail_with(Exit::usage, errors_.at(section));
  if (section == "mail") {
    require_with("mail.smtp", "mail.from");
    require_with("mail.user", "mail.password");
    require_with("mail.password", "mail.user");
    require_with("mail.user", "mail.smtp");
  }
  if (section != "payment") return;
  require_with("payment.webhook-secret", "payment.stripe-key");
  const std::string key = self["payment.stripe-key"];
  const std::string provider = self["payment.provider"];
  require(key.empty() || key.starts_with("sk_") || key.starts_with("rk_"),
          "payment.stripe-key must start with sk_ or rk_");
  require(!has("payment.webhook-secret") || self["payment.webhook-secret"].starts_with("whsec_"),
          "payment.webhook-secret must start with whsec_");
  require(
      provider.empty() || (key.empty() ? provider == "simulator" || provider == "none" : is_stripe_provider(provider)),
      R"(payment.provider must be "stripe" or "stripe-test" with payment.stripe-key, and "simulator" or "none" )"
      "without it");
  if (const auto fits = check_stripe_mode(provider, key); !fits)
    fail_with(Exit::usage, "payment.stripe-key does not match payment.provider: " + fits.error().message);
}

void Config::validate() const {
  const Config& self = *this;
  require_with("site.certificate-key", "site.certificate");
  require_with("site.certificate", "site.url");
  require_with("machine.alias", "site.domain");
  require_with("files.access-key", "files.secret-key");
  require_with("files.former-access-key", "files.former-secret-key");
  require_with("files.former-access-key", "files.access-key");
  require(!has("site.domain") || !has("site.certificate"),
          "site.domain gets its own certificates; remove it or site.certificate");
  require(!has("site.domain") || bus::is_loopback(web_address().host),
          "with site.domain, site.listen must be a loopback address");
  require(has("site.url") || !bus::is_any(web_address().host),
          "site.listen covers all addresses, so links need site.url");
  require(self["site.authority"] == "internal" || self["site.authority"].starts_with("https://"),
          "site.authority must be \"internal\" or an HTTPS address");
  if (!has("files.store")) return;
  files::Location store{self["files.store"]};
  if (store.is_s3()) store.region = self["files.region"];
  require(problem_with(store).empty(), "files.store: " + problem_with(store));
}

Config Config::for_another_machine() const {
  Config other = *this;
  for (const std::string& name : machine_settings()) other.set(name, "");
  return other;
}

Words Config::machine_settings() const {
  Words names;
  for (const auto& [name, words] : values_)
    if (name.starts_with("machine.") && name != "machine.port" && !words.empty()) names.push_back(name);
  // An invalid address may still contain this machine's token.
  if (const char* url = "machine.monitor-url"; lines_.contains(url) && !values_.contains(url)) names.emplace_back(url);
  return names;
}

bus::Address Config::address(Port port) const {
  return {port < Port::webhook_relay ? (*this)["machine.address"] : "127.0.0.1",
          static_cast<std::uint16_t>(number("machine.port") + static_cast<int>(port))};
}

bus::Address Config::web_address() const { return or_fail(bus::parse_address((*this)["site.listen"])); }

bus::Address Config::caddy_address(const std::string& port) const {
  return {has("machine.bind") ? (*this)["machine.bind"] : "0.0.0.0", number(port)};
}

std::string Config::site_url() const {
  const Config& self = *this;
  if (const std::string url = self["site.url"]; !url.empty()) return url.substr(0, url.find_last_not_of('/') + 1);
  if (!has("site.domain")) return "http://" + self["site.listen"];
  return "https://" + self["site.domain"] + (number("site.https-port") == 443 ? "" : ":" + self["site.https-port"]);
}

std::string Config::payment_mode() const {
  if (!failure_of([this] { validate("payment"); }).empty()) return "none";
  if (has("payment.stripe-key"))
    return is_stripe_test_key((*this)["payment.stripe-key"]) ? "stripe-test" : "stripe-live";
  if (has("payment.provider")) return (*this)["payment.provider"];
  for (const char* option : {"--approve", "--checkout", "--allow-faults"})
    if (has_option("payment.options", option)) return "simulator";
  return "none";
}

bool Config::has_option(const std::string& name, const std::string& option) const {
  return std::ranges::any_of(list(name),
                             [&option](const std::string& word) { return word.substr(0, word.find('=')) == option; });
}

bool Config::is_public() const {
  // Another machine may be public even if this one is not, and all of them share one mail queue.
  return !list("machine.address").empty() || has("site.domain") || has("site.url") ||
         has_option("site.options", "--proxy") || !bus::is_loopback(web_address().host);
}

std::string Config::mail_folder() const {
  if (has_smtp()) return {};
  return has("mail.folder") || is_public() ? (*this)["mail.folder"] : "mail";
}

bool Config::holds_mail() const { return !has_smtp() && mail_folder().empty(); }

}  // namespace gavel::serve
