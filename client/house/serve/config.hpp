// The settings file of a house, house.toml.
#pragma once

#include <map>

#include "client/house/serve/system.hpp"

namespace gavel::serve {

/// Offsets from `machine.port`. The node uses the first nine ports, and the last two are on loopback only.
enum class Port : std::uint8_t { node = 0, agent = 9, payment = 10, webhook_relay = 11, payment_http = 12 };

class Config {
 public:
  /// A file that explains every setting, and sets none.
  Config();
  /// Checks each value. `source` names the file in errors. An error in [mail], [payment] or [backups], or in a
  /// setting for alerts or the monitor, waits for validate(section), because bidding continues without those parts.
  Config(std::string text, std::string source);

  const std::string& text() const { return text_; }
  /// The setting SECTION.KEY, or its default.
  std::string operator[](const std::string& name) const;
  bool has(const std::string& name) const { return !(*this)[name].empty(); }
  Words list(const std::string& name) const;
  std::uint16_t number(const std::string& name) const;
  Duration duration(const std::string& name) const;
  /// Every setting that exists, as SECTION.KEY.
  static Words names();

  /// Changes one line, and keeps the comments. An empty value restores the default.
  void set(const std::string& name, const std::string& value);
  /// Checks that the settings that bidding needs fit together.
  void validate() const;
  /// Checks "mail", "payment" or "backups". Call it before you use that part, which must never run with a default in
  /// place of a mistyped setting. "alerts" includes machine.monitor-url. Alerts do run with their defaults.
  void validate(const std::string& section) const;
  /// Without the settings that describe only this machine.
  Config for_another_machine() const;
  /// The names of the settings that for_another_machine() removes.
  Words machine_settings() const;

  bus::Address address(Port port) const;
  bus::Address web_address() const;
  /// `port` is "site.http-port" or "site.https-port".
  bus::Address caddy_address(const std::string& port) const;
  /// The site's public address, without a slash at the end.
  std::string site_url() const;
  /// "none", "simulator", "stripe-test" or "stripe-live".
  std::string payment_mode() const;
  /// Where messages are written, relative to the house. Empty if they are sent, or if they wait.
  std::string mail_folder() const;
  /// Whether the house is public, and names neither an SMTP server nor a folder.
  bool holds_mail() const;
  /// Whether a list of options, such as site.options, contains this one.
  bool has_option(const std::string& name, const std::string& option) const;

 private:
  /// Returns the text without the lines for alerts or the monitor that are not valid TOML.
  std::string without_broken_alert_lines();
  bool is_public() const;
  bool has_smtp() const { return has("mail.smtp") || has_option("mail.options", "--smtp"); }
  void write_line(const std::string& name, const std::string& line);
  void require(bool holds, const std::string& rule) const;
  void require_with(const std::string& one, const std::string& other) const;

  std::string text_;
  std::string source_ = "house.toml";
  std::map<std::string, Words> values_;
  std::map<std::string, std::string> errors_;                         ///< The first in each section.
  std::map<std::string, std::pair<std::size_t, std::size_t>> lines_;  ///< The first and last line of each value.
};

}  // namespace gavel::serve
