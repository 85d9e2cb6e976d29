#include "tools/mail/options.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iomanip>
#include <iostream>
#include <sstream>

#include "client/print/options.hpp"
#include "client/print/output.hpp"
#include "common/base/bounded_file.hpp"
#include "common/base/version.hpp"

namespace gavel::mail {
namespace {

constexpr const char* kAbout =
    "Send the e-mail of a Gavel cluster through an SMTP server, or write it to a folder.\n\n"
    "Examples:\n"
    "  gavel-mail --site http://127.0.0.1:7480 --folder mail\n"
    "  gavel-mail --site https://bid.example.org --from bids@example.org --key ops.key \\\n"
    "      --smtp smtp://mail.example.org:587 --smtp-user bids --smtp-password-file password\n"
    "  gavel-mail test you@example.org --from bids@example.org --smtp smtp://mail.example.org:587\n"
    "  gavel-mail templates /etc/gavel/mail\n\n"
    "It needs the operator key. If the cluster has no key, run it on a node's machine.\n"
    "Exit codes: 0 ok, 1 cannot use a file or folder, 2 usage, 3 the server rejected the test message,\n"
    "5 the test message could not be sent or no name in --node resolves, 7 not authorized.";

bool is_url(const std::string& text, const std::string& scheme) {
  const auto is_unsafe = [](char c) {
    return c <= ' ' || c > '~' || std::string_view("\"<>?#@\\").find(c) != std::string_view::npos;
  };
  const auto host = text.find("://") + 3;
  return (text.starts_with(scheme + "://") || text.starts_with(scheme + "s://")) && host < text.size() &&
         text[host] != '/' && text[host] != ':' && std::ranges::none_of(text, is_unsafe);
}

std::string check_site(const std::string& text) {
  return is_url(text, "http") ? "" : "expected the site's address, such as https://bid.example.org";
}

/// A server without a scheme uses the submission ports of RFC 8314.
std::string with_smtp_scheme(const std::string& server) {
  if (server.find('/') != std::string::npos) return server;
  if (server.ends_with(":465")) return "smtps://" + server;
  const bool has_port = server.find(':') != std::string::npos && !server.ends_with(']');
  return "smtp://" + server + (has_port ? "" : ":587");
}

std::string check_smtp(const std::string& text) {
  const std::string url = with_smtp_scheme(text);
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), curl_url_cleanup);
  return is_url(url, "smtp") && curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) == CURLUE_OK
             ? ""
             : "expected HOST:PORT, smtp://HOST:PORT (STARTTLS) or smtps://HOST:PORT, without a user or password";
}

/// Splits `Name <address>`. The name may be in quotes.
Mailbox sender_in(const std::string& text) {
  const auto open = text.find('<');
  if (open == std::string::npos || !text.ends_with('>')) return {"", text};
  std::string name = text.substr(0, open);
  name.erase(name.find_last_not_of(' ') + 1);
  if (name.starts_with('"') && name.ends_with('"')) std::istringstream(name) >> std::quoted(name);
  return {name, text.substr(open + 1, text.size() - open - 2)};
}

std::string check_sender(const std::string& text) {
  return is_address(sender_in(text).address)
             ? ""
             : "expected one sender, such as bids@example.org or Moor Auctions <bids@example.org>";
}

std::string check_email(const std::string& text) {
  return is_address(text) ? "" : "expected one e-mail address without a name, such as bids@example.org";
}

void add_mail_options(args::Command& app, Options& options, std::string& password_file) {
  const auto text = [&app](const char* name, std::string& value, const char* variable, const char* type,
                           const char* help) {
    return app.add_option(name, value, help)->envname(variable)->type_name(type);
  };
  text("--site", options.site, "GAVEL_MAIL_SITE", "URL", "Link to the site at this address")->check(check_site);
  text("--from", options.from, "GAVEL_MAIL_FROM", "ADDRESS",
       "Send from this address, or from \"Name <address>\" (required with --smtp)")
      ->check(check_sender);
  text("--smtp", options.smtp.url, "GAVEL_MAIL_SMTP", "URL",
       "Send through smtp://HOST:PORT with STARTTLS, or through smtps://HOST:PORT. Without a scheme, the port decides")
      ->check(check_smtp);
  text("--smtp-user", options.smtp.user, "GAVEL_MAIL_SMTP_USER", "NAME", "Log in to the SMTP server as this user");
  text("--smtp-password-file", password_file, "GAVEL_MAIL_SMTP_PASSWORD_FILE", "FILE",
       "Read the SMTP password from the first line of this file");
  text("--smtp-ca", options.smtp.ca_file, "GAVEL_MAIL_SMTP_CA", "FILE", "Trust the certificates in this PEM file");
  app.add_option_function<std::string>(
         "--smtp-timeout", [&options](const std::string& typed) { options.smtp.timeout = *cli::parse_timeout(typed); },
         "Give up one attempt after this time (default: 2 to 10 minutes for each step, as in RFC 5321)")
      ->envname("GAVEL_MAIL_SMTP_TIMEOUT")
      ->check(cli::timeout_given)
      ->type_name("DURATION");
  app.add_option("--connections", options.connections, "Send up to N messages at once when many are waiting")
      ->envname("GAVEL_MAIL_CONNECTIONS")
      ->check(args::Range(1, 64).description(""))
      ->capture_default_str()
      ->type_name("N");
  app.add_flag("--no-tls", options.smtp.without_tls, "Send unencrypted, for example to a relay on this machine")
      ->envname("GAVEL_MAIL_NO_TLS");
  text("--folder", options.folder, "GAVEL_MAIL_FOLDER", "DIR",
       "For tests: without --smtp, write .eml files to this folder, where they count as sent")
      ->check(cli::given);
  text("--templates", options.templates, "GAVEL_MAIL_TEMPLATES", "DIR",
       "Override built-in templates with the files in this directory");
  text("--language", options.language, "GAVEL_MAIL_LANGUAGE", "CODE",
       "Use this language if a person has none, or one without templates (default: that of the house's documents)");
  app.add_flag("--check-config", options.check_config, "Check the options and the files that they name, then exit");
}

/// Returns what is wrong, or an empty string.
std::string complete(Options& options, const std::string& password_file) {
  SmtpSettings& smtp = options.smtp;
  while (options.site.ends_with('/')) options.site.pop_back();
  if (options.action == Options::Action::run && options.site.empty())
    return "--site is required, because messages link to the site";
  const Mailbox sender = sender_in(options.from);
  options.from = sender.address;
  options.from_name = sender.name;
  if (smtp.url.empty()) {
    if (options.from.empty()) options.from = "gavel@localhost";
    if (!smtp.user.empty() || !password_file.empty()) return "an SMTP login requires --smtp";
    if (!options.folder.empty() || options.action == Options::Action::store_pdfs) return {};
    return "--smtp or --folder is required. Name your SMTP server, or a folder to which a test writes the messages";
  }
  if (options.from.empty()) return "--from is required with --smtp";
  if (smtp.without_tls && smtp.url != with_smtp_scheme(smtp.url))
    return "a server without a scheme requires TLS; remove --no-tls, or write smtp://HOST:PORT";
  smtp.url = with_smtp_scheme(smtp.url);
  if (smtp.timeout > std::chrono::minutes(30)) return "--smtp-timeout must not exceed 30m";
  if (smtp.user.empty() != password_file.empty()) return "--smtp-user and --smtp-password-file must be used together";
  if (smtp.without_tls && smtp.url.starts_with("smtps")) return "--no-tls cannot be used with smtps://";
  if (smtp.without_tls && !smtp.user.empty())
    return "--no-tls would send the password unencrypted; remove one of the two";
  if (!smtp.ca_file.empty() && !std::ifstream(smtp.ca_file)) return "cannot read " + smtp.ca_file;
  if (const auto fits = check_file_size(smtp.ca_file); !fits) return fits.error().message;
  if (password_file.empty()) return {};
  const auto bytes = read_bounded_file(password_file);
  if (!bytes) return "--smtp-password-file: " + bytes.error().message;
  std::istringstream file(*bytes);
  if (!std::getline(file, smtp.password)) return "cannot read a password from " + password_file;
  if (smtp.password.ends_with('\r')) smtp.password.pop_back();
  return {};
}

int refuse(const std::string& what) {
  std::cerr << "gavel-mail: " << cli::harmless(what) << "; see gavel-mail --help\n";
  return static_cast<int>(cli::Exit::usage);
}

}  // namespace

std::variant<int, Options> parse_options(int argc, char** argv) {
  Options options;
  std::string password_file;
  std::string directory;
  args::Command app(kAbout, "gavel-mail");
  app.set_version_flag("--version", std::string("gavel-mail ") + kVersion);
  app.fallthrough();
  add_mail_options(app, options, password_file);
  cli::add_global_options(app, options.settings);
  app.remove_option("--as");
  args::Command* test = app.add_subcommand("test", "Send a test message, without connecting to the cluster");
  test->add_option("ADDRESS", options.test_address, "Send to this address")->required()->check(check_email);
  args::Command* alert =
      app.add_subcommand("alert",
                         "Send an alert, without connecting to the cluster\n\n"
                         "Examples:\n"
                         "  gavel-mail alert you@example.org --subject 'Disk full' --text 'Free some space.'");
  alert->add_option("ADDRESS", options.alert.to, "Send to this address")
      ->envname("GAVEL_MAIL_ALERT_TO")
      ->required()
      ->check(check_email);
  alert->add_option("--subject", options.alert.subject, "Use this subject")
      ->envname("GAVEL_MAIL_ALERT_SUBJECT")
      ->required();
  alert->add_option("--text", options.alert.text, "Send this text")->envname("GAVEL_MAIL_ALERT_TEXT")->required();
  const args::Command* store_pdfs = app.add_subcommand(
      "store-pdfs", "Only store the PDF files of new documents, and let all messages wait in the cluster");
  args::Command* templates = app.add_subcommand("templates", "Write the built-in templates, so that you can edit them");
  templates->add_option("DIR", directory, "Write to this directory, and keep the files that exist")
      ->required()
      ->check(cli::given);
  if (const auto stop = app.parse(argc, argv)) return stop->is_error() ? refuse(cli::what_is_wrong(app, *stop)) : 0;
  if (&app.chosen() == templates) {
    options.action = Options::Action::write_templates;
    options.templates = directory;
    return options;
  }
  if (&app.chosen() == alert) options.action = Options::Action::alert;
  if (&app.chosen() == store_pdfs) options.action = Options::Action::store_pdfs;
  if (&app.chosen() == test) options.action = Options::Action::test;
  options.settings.stays = true;
  if (const std::string wrong = complete(options, password_file); !wrong.empty()) return refuse(wrong);
  return options;
}

}  // namespace gavel::mail
